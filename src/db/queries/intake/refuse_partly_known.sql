-- Guard: refuses a batch of the Resend-compatible API if only some of its mails are already recorded. That means that
-- its idempotency key was used before, with fewer mails.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'batch'
FROM (SELECT count({known_mail}) AS known, count(*) AS mails FROM json_each(:intents) j)
WHERE known NOT IN (0, mails)
