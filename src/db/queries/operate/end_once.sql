-- Records that this id, such as a dashboard session's, is over.
INSERT OR IGNORE INTO operator_orders (id, at) VALUES (:id, :now)
