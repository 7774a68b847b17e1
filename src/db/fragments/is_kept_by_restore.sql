-- Condition: what has become of the mail `o` outranks a backup's copy of it. That copy wins only if the mail still
-- waits and is known to be unsent, since sending it after all can be neither a second mail nor an unwanted one.
(
  o.status IN ('sent', 'external', 'shadowed', 'unknown') OR o.doubts > 0 OR o.called_off_at IS NOT NULL
  -- The app's key points to an original, so the mails that an operator sent in its place count for it.
  OR EXISTS (SELECT 1 FROM outbox m WHERE m.first_id = o.id AND (m.status IN ('sent', 'unknown') OR m.doubts > 0))
  OR o.settled_at IS NOT NULL AND NOT EXISTS (
    SELECT 1 FROM outbox m WHERE m.first_id = o.first_id AND (+m.relay_at IS NOT NULL OR +m.status = 'dead_letter')
  )
)
