-- Frees the :id of an operator's operation that changed nothing, so that the operator can try again under that id.
--
-- To run at most once, an operation begins its transaction by inserting its id into `operator_orders`. That row's
-- `changes` is SQLite's running count of changed rows, total_changes(), from just before the insert. This statement
-- ends the transaction. If the count has grown by only 1, that insert was the only change.
DELETE FROM operator_orders WHERE id = :id AND total_changes() = operator_orders.changes + 1
