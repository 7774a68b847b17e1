-- Stores the recipients of just inserted mails that have more than one. Each item `j` of :recipients is [mail id, list
-- of recipients]. `is_to` is false for `cc` and `bcc`. A duplicate mail was not inserted into `outbox`, so the join
-- drops it.
--
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
INSERT INTO outbox_recipients (outbox_id, position, is_to, recipient_hash, domain_hash)
SELECT o.id, r.key, r.value ->> 'is_to', r.value ->> 'hash', r.value ->> 'domain_hash'
FROM json_each(:recipients) j
CROSS JOIN outbox o ON o.id = j.value ->> 0, json_each(j.value, '$[1]') r
WHERE true
ON CONFLICT (outbox_id, position) DO NOTHING
