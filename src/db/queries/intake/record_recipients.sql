-- Stores the recipients of new mails that have several. Those of a duplicate find no row with its id, and are dropped.
INSERT INTO outbox_recipients (outbox_id, position, is_to, recipient_hash, domain_hash)
SELECT o.id, r.key, r.value ->> 'is_to', r.value ->> 'hash', r.value ->> 'domain_hash'
FROM json_each(:recipients) j CROSS JOIN outbox o ON o.id = j.value ->> 0, json_each(j.value, '$[1]') r
WHERE true
ON CONFLICT (outbox_id, position) DO NOTHING
