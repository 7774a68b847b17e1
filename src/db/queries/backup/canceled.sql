-- Returns which of the mails in :ids have been canceled or replaced, so that `sealpost restore` can warn that it would
-- bring them back. `called_off_at` marks a cancellation that did not change the mail's status.
--
-- `is_purged`: the mail was canceled only by an operator's mass cancellation (a purge).
SELECT o.id, o.cause = 'purged' AND o.called_off_at IS NULL AS is_purged
FROM json_each(:ids) j
CROSS JOIN outbox o ON o.id = j.value
WHERE (
  o.status = 'canceled' OR (o.called_off_at IS NOT NULL AND o.status <> 'sent')
  -- A canceled mail that may already have been sent has the status 'unknown'. The "producer" is the app.
  OR o.cause IN ('canceled_by_producer', 'canceled_by_operator')
)
-- The restore keeps the end of a mail whose recipient was erased afterwards.
AND NOT EXISTS (
  SELECT 1 FROM operator_log WHERE subject = o.recipient_hash AND action = 'person_forgotten' AND at >= o.settled_at
)
