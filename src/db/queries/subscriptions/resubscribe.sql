-- Lifts the recipient's own unsubscription, found by a mail's id or by hash and family. Other suppressions stay.
UPDATE suppressions
SET lifted_at = :now
FROM {subscriber} AS w
WHERE suppressions.recipient_hash = w.recipient_hash AND suppressions.family = w.family AND reason = 'unsubscribed'
  AND lifted_at IS NULL
