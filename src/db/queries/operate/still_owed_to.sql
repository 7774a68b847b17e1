-- Counts the mails to this person whose letters are still needed.
SELECT count(*) AS open FROM outbox WHERE id IN {mails_to_recipient} AND settled_at IS NULL
  AND resolved_at IS NULL
