-- Condition: the mail `o` went out or may have, here or through the system that Sealpost replaces.
(
  o.status IN ('sent', 'external', 'shadowed', 'unknown') OR o.doubts > 0
  -- An original counts if a mail that an operator sent in its place does, because the app's key points to the original.
  OR EXISTS (SELECT 1 FROM outbox m WHERE m.first_id = o.id AND (m.status IN ('sent', 'unknown') OR m.doubts > 0))
)
