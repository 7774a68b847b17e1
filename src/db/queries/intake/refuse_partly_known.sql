-- Refuses a batch sent to the Resend-compatible API if some, but not all, of its mails are already stored. A batch has
-- one idempotency key, so that key must have been used before for a shorter batch. Each item `requested` of the JSON
-- list :intents is one requested mail.
--
-- - {mail_by_key} is the id of the stored mail with the same deduplication key as `requested`, or NULL.
-- - Any row inserted into `guards` violates a constraint, which aborts the transaction. The inserted word is only a
--   label.
INSERT INTO guards (broken)
SELECT 'batch'
FROM (SELECT count({mail_by_key}) AS known, count(*) AS mails FROM json_each(:intents) requested)
WHERE known NOT IN (0, mails)
