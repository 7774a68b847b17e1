-- Guard: refuses a batch of Resend's API of which only some mails are known. Its key was used with fewer mails.
INSERT INTO guards (broken)
SELECT 'batch'
FROM (SELECT count({known_mail}) AS known, count(*) AS mails FROM json_each(:intents) j)
WHERE known NOT IN (0, mails)
