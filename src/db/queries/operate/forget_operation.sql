-- Forgets the id of an operation that changed nothing but this table, so that its repetition is evaluated anew.
DELETE FROM operator_orders WHERE id = :id AND total_changes() = changes + 1
