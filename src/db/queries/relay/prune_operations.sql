-- Deletes the ids stored by :given_until, whose operations are too old to be repeated and whose sessions have expired.
--
-- `operator_orders` holds the ids of completed operations and of ended sessions.
DELETE FROM operator_orders
WHERE id IN (SELECT id FROM operator_orders WHERE at <= :given_until ORDER BY at LIMIT :rows_max)
