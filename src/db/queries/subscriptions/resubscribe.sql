-- Resubscribes a recipient to a family (kind of mail), by lifting the suppression that their own unsubscription
-- created. Other suppressions stay.
--
-- {subscriber} is one row with the recipient and the family, from parameters or from the mail that had the unsubscribe
-- link.
UPDATE suppressions
SET lifted_at = :now
FROM {subscriber} AS w
WHERE suppressions.recipient_hash = w.recipient_hash
  AND suppressions.family = w.family
  AND reason = 'unsubscribed'
  AND lifted_at IS NULL
