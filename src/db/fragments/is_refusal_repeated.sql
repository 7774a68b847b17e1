-- Condition: Sealpost has accepted the mail of the row `refused` since. A later mail of its family to that person is
-- taken for its repetition. A plain row's must be committed earlier.
EXISTS (
  SELECT 1
  FROM (SELECT * FROM outbox WHERE recipient_hash = refused.recipient_hash ORDER BY seq DESC LIMIT 10) later
  WHERE family = refused.family AND created_at > refused.last_at AND (
    kind IN (1, 4, 5)
    OR EXISTS (SELECT 1 FROM events WHERE outbox_id = later.id AND cause = 'committed' AND at <= refused.last_at)
  )
)
