-- The second time, the id of an order refuses the transaction.
INSERT INTO operator_orders (id, at, changes) VALUES (:id, :now, total_changes())
