-- Condition: the mail `o` is about to use some of its app's daily sending quota.
--
-- The mail is waiting or being sent.
o.relay_at IS NOT NULL
-- It is free to go: :deliberate_wait_causes lists the reasons for holding a mail back on purpose.
AND o.cause NOT IN (SELECT value FROM json_each(:deliberate_wait_causes))
-- It has yet to be charged to today's quota.
AND {daily_used_before} IS NULL
-- A bulk mail's `cause` shows no such wait before it is queued, so check its family (kind of mail) instead.
-- The family must be neither held by the settings nor paused.
AND (
  o.bulk = 0
  OR (
    :is_held_by_family ->> ('$.' || o.family) = false
    AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = o.family)
  )
)
