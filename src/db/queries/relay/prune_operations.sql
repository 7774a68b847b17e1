-- Deletes the ids of operations that are too old to be repeated.
DELETE FROM operator_orders
WHERE id IN (SELECT id FROM operator_orders WHERE at <= :given_until ORDER BY at LIMIT :rows_max)
