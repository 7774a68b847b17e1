-- Deletes the rows of `operator_orders` up to the time :given_until, during the periodic cleanup. The table keeps the
-- ids of completed operations and signed-out dashboard sessions from being used again. Ids of that age have expired
-- anyway.
DELETE FROM operator_orders
WHERE id IN (SELECT id FROM operator_orders WHERE at <= :given_until ORDER BY at LIMIT :rows_max)
