-- Guard: stores an operation's id. The second time, the primary key refuses the transaction.
INSERT INTO operator_orders (id, at, changes) VALUES (:id, :now, total_changes())
