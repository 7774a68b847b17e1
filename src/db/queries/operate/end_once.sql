-- What is over stays over.
INSERT OR IGNORE INTO operator_orders (id, at) VALUES (:id, :now)
