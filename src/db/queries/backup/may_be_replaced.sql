-- Keeps a restore, or a move from another database, from overwriting a database that is in use: one that holds data and
-- still accepts mail. `serves_from` equals :closed once it has stopped accepting mail.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
--
-- {holds_data} is true if there is any mail, mail request, blocked address, form or unsubscribe link.
INSERT INTO guards (broken)
SELECT 'in use'
WHERE (SELECT serves_from FROM schema_migrations WHERE version = 1) <> :closed AND {holds_data}
