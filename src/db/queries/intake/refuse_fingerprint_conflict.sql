-- Refuses an app's request, before its mails are stored, if it reuses a deduplication key for a different mail. For
-- example, `order-7` was first used for a mail to Ann, and now comes with a mail to Bob. Each item `requested` of the
-- JSON list :intents is one requested mail.
--
-- - {fingerprint_conflict} compares `requested` with the stored mail that has its key, or else with an earlier item.
-- - Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
--   label.
INSERT INTO guards (broken)
SELECT 'fingerprint'
FROM json_each(:intents) requested
WHERE {fingerprint_conflict}
LIMIT 1
