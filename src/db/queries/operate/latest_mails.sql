-- Lists the latest mails to one recipient, with the outcome for each person. `outbox` has a mail's first recipient, and
-- `outbox_recipients` all recipients of a mail with several.
--
-- {found_mail} is the columns of a search result: the ids, kind, times and state of the mail `o`.
SELECT {found_mail}, {recipient_outcomes}
FROM outbox o
WHERE seq IN (
  SELECT seq
  FROM (SELECT seq FROM outbox WHERE recipient_hash = :recipient_hash ORDER BY seq DESC LIMIT :rows_max)
  UNION ALL
  SELECT o.seq
  FROM outbox_recipients r
  JOIN outbox o ON o.id = r.outbox_id
  WHERE r.recipient_hash = :recipient_hash AND NOT r.is_erased
)
ORDER BY seq DESC
LIMIT :rows_max
