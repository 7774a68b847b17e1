-- Drops the kept mails that this transaction has put back.
DELETE FROM outbox_kept_mails WHERE (created_at, id) IN (SELECT created_at, id FROM {next_kept_mails})
