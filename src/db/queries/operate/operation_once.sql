-- Makes an operator's operation run at most once, by storing its id. A repetition violates the primary key, which
-- aborts the transaction. `changes` lets release_unused_operation_id.sql detect that nothing has changed.
--
-- `operator_orders` holds the ids of completed operations and of ended sessions.
INSERT INTO operator_orders (id, at, changes)
VALUES (:id, :now, total_changes())
