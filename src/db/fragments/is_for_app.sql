-- Condition: the row `e` of `events` is reported to the app, by feed or webhook. `id_status` overrides the mail's own
-- state if several mails share the app's id. `AppEventType::of` must have a type for each matching row.
--
-- In `events`, `news` is the type of a provider event or unsubscription, and NULL for a change of state.
(
  e.news IS NOT NULL
  OR (
    e.from_status IS NOT e.to_status
    AND coalesce(e.id_status, e.to_status) IN (
      'sent', 'failed', 'suppressed', 'unknown', 'dead_letter', 'expired', 'canceled'
    )
  )
)
