-- Returns the reason of a suppression that still blocks the family, or all families ('*'), after a recipient has
-- resubscribed. An unsubscription from all families with a link no longer does.
--
-- - {subscriber} is one row with the recipient and the family, from parameters or from the mail that had the
--   unsubscribe link.
-- - {suppression_in_force} is true if the suppression has neither expired nor been lifted.
SELECT s.reason
FROM {subscriber} subscriber
CROSS JOIN suppressions s ON s.recipient_hash = subscriber.recipient_hash
  AND s.family IN ('*', 'with-unsubscribe', subscriber.family)
WHERE {suppression_in_force} AND (s.family, s.reason) <> ('with-unsubscribe', 'unsubscribed')
LIMIT 1
