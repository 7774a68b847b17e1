-- The columns of an event as the feed and the webhook report it to an app. The statement must join the event `e`, its
-- mail `o`, its provider event `r` and the mail's content `l`.
--
-- - In `events`, `news` is the type of a provider event or unsubscription, and NULL for a change of state.
-- - `first_id` links an original mail and the mails that operators sent in its place.
e.seq, e.outbox_id,
-- The event type, or else the new state of the id that the app was given.
coalesce(e.news, nullif(e.id_status, ''), e.to_status) AS word,
e.news IS NOT NULL AS is_provider_event, e.cause,
coalesce(r.at, e.at) AS at,
r.recipient_hash, r.details, {stored_mail}, o.created_at,
-- A mail that an operator sent in place of another is reported under the original's id.
coalesce(o.first_id, o.id) AS email_id,
-- HTML and text are read only if the provider may quote them, and only up to 40000 bytes, so that a hundred events stay
-- below 4 MB.
iif(
  json_valid(l.body),
  iif(
    e.news IN ('bounced', 'failed', 'suppressed') AND {content_size} <= 40000,
    l.body,
    json_remove(l.body, '$.content.html', '$.content.text')
  ),
  NULL
) AS content,
-- Whether the event may be about any of several recipients. The ELSE covers a pruned provider event.
CASE
  WHEN e.receipt_id IS NULL THEN 0
  WHEN r.event_id IS NOT NULL THEN NOT {event_is_about_one}
  ELSE EXISTS (SELECT 1 FROM outbox_recipients several WHERE several.outbox_id = o.id)
END AS recipient_unclear
