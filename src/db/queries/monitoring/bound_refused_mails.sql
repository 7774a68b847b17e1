-- Limits `outbox_refused_mails`, which records the recipients of mails that the API refused, to its newest :rows_max
-- rows. It runs after each insert.
DELETE FROM outbox_refused_mails
WHERE rowid <= (SELECT max(rowid) FROM outbox_refused_mails) - :rows_max
