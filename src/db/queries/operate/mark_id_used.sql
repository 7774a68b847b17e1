-- Records that the dashboard session or the confirmed operation :id has ended, so that its id cannot be used again.
--
-- `operator_orders` holds the ids of completed operations and of ended sessions.
INSERT OR IGNORE INTO operator_orders (id, at) VALUES (:id, :now)
