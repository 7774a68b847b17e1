-- From whom the mail's content was hidden when it was stored, which no later setting undoes: 'operators' or 'everybody'.
ALTER TABLE outbox ADD COLUMN hidden_from TEXT;

-- For the key of a request that was merged into another's mail by its `id`: that request's own fingerprint.
ALTER TABLE intent_keys ADD COLUMN fingerprint TEXT;

-- An `id` joins only mails to the same people, so another person's mail says nothing about an earlier one.
DROP TRIGGER outbox_label_readdressed;
DROP INDEX outbox_undoable_labels;

-- The next tick is missed if it has not come by then.
ALTER TABLE relay_health ADD COLUMN next_tick_by INTEGER;
-- When a tick last found that earlier ones were missed, and how many had been missed lately.
ALTER TABLE relay_health ADD COLUMN missed_at INTEGER;
ALTER TABLE relay_health ADD COLUMN missed_ticks INTEGER;

-- An import of unsubscribers without a family has stored a row for each family that had an unsubscribe link. Its line
-- in the log lists them. With several it has certainly named none, so its people get the row that covers later families
-- too. With one family it may have named that one.
INSERT INTO suppressions (recipient_hash, family, reason, until, created_at, fact_at, grounds)
SELECT
  s.recipient_hash, 'with-unsubscribe', 'unsubscribed', iif(count(s.until) = count(*), max(s.until), NULL),
  min(s.created_at), min(s.created_at),
  -- The same command takes it back. No block has preceded it.
  nullif(json_remove(min(s.grounds), '$.before'), '{}')
FROM operator_log logged
CROSS JOIN suppressions s INDEXED BY outbox_suppressions_by_age ON s.created_at = logged.at
WHERE logged.subject = 'unsubscribed' AND logged.action = 'suppressions_imported'
  AND iif(json_valid(logged.selection), json_array_length(logged.selection, '$.families'), 2) > 1
  AND s.reason = 'unsubscribed' AND s.outbox_id IS NULL AND instr(logged.selection, json_quote(s.family)) > 0
GROUP BY s.recipient_hash;

-- It takes the place of the rows that rest on nothing but those imports. A lifted one stays, and frees its family.
DELETE FROM suppressions
WHERE (recipient_hash, family) IN (
  SELECT s.recipient_hash, s.family
  FROM operator_log logged
  CROSS JOIN suppressions s INDEXED BY outbox_suppressions_by_age ON s.created_at = logged.at
  CROSS JOIN suppressions wide ON wide.recipient_hash = s.recipient_hash AND wide.family = 'with-unsubscribe'
  WHERE logged.subject = 'unsubscribed' AND logged.action = 'suppressions_imported'
    AND json_array_length(iif(json_valid(logged.selection), logged.selection, '{}'), '$.families') > 1
    AND s.reason = 'unsubscribed' AND s.outbox_id IS NULL AND instr(logged.selection, json_quote(s.family)) > 0
    AND s.lifted_at IS NULL AND s.grounds IS wide.grounds
);
