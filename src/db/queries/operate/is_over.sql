-- Whether it is over.
SELECT 1 FROM operator_orders WHERE id = :id
