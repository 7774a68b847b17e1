-- Condition: the app hears of the row `e` of `events`. `AppEventType::of` has a type for each such row.
(e.news IS NOT NULL OR (e.from_status IS NOT e.to_status AND coalesce(e.id_status, e.to_status)
  IN ('sent', 'failed', 'suppressed', 'unknown', 'dead_letter', 'expired', 'canceled')))
