-- Resubscribes a recipient to a family, by lifting the suppression that their own unsubscription created. Other
-- suppressions stay.
UPDATE suppressions
SET lifted_at = :now
FROM {subscriber} AS w
WHERE suppressions.recipient_hash = w.recipient_hash
  AND suppressions.family = w.family
  AND reason = 'unsubscribed'
  AND lifted_at IS NULL
