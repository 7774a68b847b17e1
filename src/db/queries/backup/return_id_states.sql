-- Renews the state of each id, some of whose mails have been put back.
UPDATE outbox SET {renew_id_status} WHERE id IN (SELECT first_id FROM {next_kept_mails})
