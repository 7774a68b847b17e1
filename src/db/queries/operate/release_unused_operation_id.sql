-- Deletes the id that operation_once.sql stored if the operation changed nothing, so that the operator can try again
-- under that id. The column `changes` has total_changes() from before the operation, and the 1 is the id's own insert.
--
-- `operator_orders` holds the ids of completed operations and of ended sessions.
DELETE FROM operator_orders WHERE id = :id AND total_changes() = operator_orders.changes + 1
