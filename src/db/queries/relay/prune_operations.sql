-- Ids of orders that nobody repeats any more.
DELETE FROM operator_orders
WHERE id IN (SELECT id FROM operator_orders WHERE at <= :given_until ORDER BY at LIMIT :rows_max)
