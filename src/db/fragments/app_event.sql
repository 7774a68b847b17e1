-- The columns of an event, such as "sent" or "bounced", for an app that polls for events or gets them by webhook. The
-- including statement must join:
--
-- - `e`, the row of `events`. Its `news` is NULL for a change of state, and otherwise a type such as 'bounced'.
-- - `o`, the mail, and `l`, its content.
-- - `r`, the provider's report that caused the event, if any. `e.receipt_id` refers to it.
e.seq, e.outbox_id,
-- {event_type} is the columns that say what happened, such as 'sent' or 'bounced'.
{event_type}, e.cause,
-- A report can arrive late, so its own time is preferred to the time at which it was logged.
coalesce(r.at, e.at) AS at,
-- app_events/date.sql moves the date where that time would make an outdated event the latest.
coalesce(e.dated_at, r.at, e.at) AS dated_at,
-- {stored_mail} is the mail's id, template and other columns needed to display it.
r.recipient_hash, r.details, r.fault, {stored_mail}, o.created_at,
-- A mail that an operator sent in place of another is reported under the original's id (`first_id`).
coalesce(o.first_id, o.id) AS email_id,
iif(
  coalesce(o.first_id, o.id) = o.id, o.copy_of, (SELECT root.copy_of FROM outbox root WHERE root.id = o.first_id)
) IS NOT NULL AS is_further_copy,
-- The provider's error message may quote a one-time code from the mail, which has to be masked. So HTML and text are
-- read only for events with such a message, and only up to 40000 bytes, which keeps a hundred events below 4 MB.
CASE
  WHEN json_valid(l.body) IS NOT true THEN NULL
  -- {content_size} is the content's uncompressed size in bytes.
  WHEN e.news IN ('bounced', 'failed', 'suppressed') AND {content_size} <= 40000 THEN l.body
  ELSE json_remove(l.body, '$.content.html', '$.content.text')
END AS content,
-- `recipient_unclear` is true if the event may be about any of several recipients. Some providers name the mail's `to`
-- in a bounce even if it was the `cc` that bounced. The cases are:
--
-- 1. No report caused the event, so there is no such doubt.
-- 2. The report is stored, and {recipient_is_certain} says whether it must be about the recipient that it names.
-- 3. The report has been deleted for its age. The event is then unclear for every mail with several recipients. Only
--    those mails have rows in `outbox_recipients`.
CASE
  WHEN e.receipt_id IS NULL THEN 0
  WHEN r.event_id IS NOT NULL THEN NOT {recipient_is_certain}
  ELSE EXISTS (SELECT 1 FROM outbox_recipients recipient WHERE recipient.outbox_id = o.id)
END AS recipient_unclear
