-- Renews the state that an original shares with the mails sent in its place, after some of those have been put back.
UPDATE outbox
SET
  first_id = id,
  id_status = (SELECT w.status FROM outbox_weights w WHERE w.first_id = outbox.id ORDER BY w.weight DESC LIMIT 1)
WHERE id IN (SELECT first_id FROM {next_kept_mails})
