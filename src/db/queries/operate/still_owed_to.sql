-- Counts the mails to this person whose letters are still needed.
SELECT count(*) AS open FROM outbox WHERE recipient_hash = :recipient_hash AND settled_at IS NULL
  AND resolved_at IS NULL
