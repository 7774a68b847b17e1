-- The start of an ORDER BY that says which mail goes first: bulk mail last, and otherwise by its family's priority,
-- which is 0 for an urgent one. The index `outbox_app_limit` has the same order.
bulk, priority
