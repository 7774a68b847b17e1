-- Condition on a row of `pauses`: it is partial, and has begun in a stall that has its alarm, or had it ten minutes
-- ago. A mail server that fails after it has the message causes both, and so does a sandbox.
(
  {is_partial_pause}
  AND EXISTS (
    SELECT 1 FROM outbox_stalls s
    WHERE (s.code = 'provider_fails' OR s.reason = 'testing_recipient')
      AND (s.scope = pauses.scope OR s.scope LIKE 'provider:%')
      AND coalesce(s.ended_at, :now) > :now - 600000
  )
  AND NOT EXISTS (SELECT 1 FROM alarms WHERE code = 'sending_paused')
)
