-- Condition: this row of `suppressions` is the one that an operator has asked to lift at :now.
recipient_hash = :recipient_hash
AND family = :family
AND {suppression_in_force}
-- With :created_at, it is only the suppression created at that time, never a newer one.
AND (:created_at IS NULL OR created_at = :created_at)
-- A request that reaches the database late must not undo a bounce or a complaint that has arrived since. `news_at` is
-- the time of the row's latest event, by the provider's clock.
AND NOT EXISTS (SELECT 1 FROM receipts r INDEXED BY receipts_old WHERE r.received_at > :now AND r.at = news_at)
