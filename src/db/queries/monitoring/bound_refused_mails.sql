-- Keeps the newest :rows_max recipients of refused mails.
DELETE FROM outbox_refused_mails WHERE rowid <= (SELECT max(rowid) FROM outbox_refused_mails) - :rows_max
