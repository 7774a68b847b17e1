-- Returns a row if :id belongs to a dashboard session that has been signed out, or to an operation that has already
-- run.
--
-- `operator_orders` holds the ids of completed operations and of ended sessions.
SELECT 1 FROM operator_orders WHERE id = :id
