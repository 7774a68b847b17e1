-- The FROM and WHERE that find the mails `o` whose secret (a one-time code or link) the `requested` mail must repeat.
--
-- Example: an app sends Ann the code 1234 under the deduplication key `signup-7`, and then submits a correction
-- `requested` under that key. If Ann has got or may still get the first mail, the correction must have the same code.
--
-- `secret_lookup_keys` lists the hashes of the key, `letter_secrets` maps them to mails, and `letters` holds each
-- mail's content.
FROM json_each(requested.value, '$.secret_lookup_keys') h
JOIN letter_secrets secret_link ON secret_link.fact = h.value
JOIN letters l ON l.outbox_id = secret_link.outbox_id
JOIN outbox o ON o.id = secret_link.outbox_id
WHERE o.recipient_hash = requested.value ->> 'recipient_hash'
  -- Skip mails that ended unsent (`shadowed` means recorded only as a trial). An operator's resend counts in any
  -- state, because its original may have arrived.
  AND (o.resend > 0 OR o.status NOT IN ('suppressed', 'expired', 'canceled', 'failed', 'shadowed'))
  AND l.body -> '$.secret' IS NOT NULL
