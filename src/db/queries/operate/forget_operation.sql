-- Forgets the id of an order that changed nothing but this table: its repetition is judged anew.
DELETE FROM operator_orders WHERE id = :id AND total_changes() = changes + 1
