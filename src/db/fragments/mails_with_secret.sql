-- The FROM and WHERE that find the mails `o` whose secret (a one-time code or link) the `requested` mail may repeat.
--
-- Example: an app sends Ann the code 1234 under the deduplication key `signup-7`, and then submits a revision
-- `requested` under that key without a code. The revision gets 1234.
--
-- `inherits_from` lists the hashes of the key, and is empty unless `requested` is such a revision. `letter_secrets`
-- maps them to mails, and `letters` holds each mail's content.
FROM json_each(requested.value, '$.inherits_from') h
CROSS JOIN letter_secrets secret_link ON secret_link.fact = h.value
CROSS JOIN letters l ON l.outbox_id = secret_link.outbox_id
CROSS JOIN outbox o ON o.id = secret_link.outbox_id
WHERE o.recipient_hash = requested.value ->> 'recipient_hash' AND l.body -> '$.secret' IS NOT NULL
