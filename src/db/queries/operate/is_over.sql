-- Returns a row if this id is recorded as over.
SELECT 1 FROM operator_orders WHERE id = :id
