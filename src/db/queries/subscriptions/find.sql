-- Returns the family that an unsubscribe link is for, and whether unsubscribe.sql would change nothing. There is no row
-- if the link's mail cannot be found.
--
-- {subscriber} is one row with the recipient and the family, from parameters or from the mail that had the unsubscribe
-- link.
SELECT
  family,
  EXISTS (
    SELECT 1
    FROM suppressions s
    WHERE s.recipient_hash = subscriber.recipient_hash AND s.family = subscriber.family
      AND s.lifted_at IS NULL AND s.until IS NULL
  ) AS has_ended
FROM {subscriber} subscriber
