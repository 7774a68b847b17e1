-- Condition: the app hears of the row `e` of `events`. `AppEventType::of` has a type for each such row. A dead
-- letter that ends because a copy takes its place is still on its way, as far as the app is concerned, and it has not
-- failed while one of its copies has not.
(e.news IS NOT NULL OR (e.from_status IS NOT e.to_status AND e.cause <> 'replaced_by_copy'
  AND (e.to_status = 'sent' OR (e.to_status IN ('failed', 'suppressed', 'unknown', 'dead_letter', 'expired', 'canceled')
    AND NOT {is_beside_live_copy}))))
