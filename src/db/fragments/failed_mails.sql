-- Query: mails that wait after an error or behind a pause, and the newest that have ended unsent after :ended_after, or
-- if that is NULL, since the last judgement. On a good day every source is empty.
SELECT
  o.id, o.family, o.recipient_hash, o.provider, o.status, o.cause, o.last_error, o.updated_at, o.window_anchor_at,
  o.created_at, o.delivery, o.attempt_count, o.doubts, pause.reason AS pause_reason,
  max(o.created_at, coalesce(o.not_before, 0), coalesce(pause.created_at, o.kept_until)) AS due_at,
  CASE
    WHEN o.relay_at IS NULL THEN 'ended'
    WHEN pause.scope IS NULL OR {is_partial_pause} THEN 'waits'
    ELSE iif(pause.scope = '*', 'held_with_all', 'held')
  END AS fate
FROM (
  SELECT id
  FROM (SELECT id, owed_since FROM owed_mails WHERE owed_since <= :now ORDER BY owed_since LIMIT 200)
  UNION
  SELECT o.id
  FROM pauses
  CROSS JOIN json_each(:families) name ON scope IN ('*', name.value)
  CROSS JOIN outbox o ON o.seq IN (SELECT seq FROM paused_mails WHERE family = name.value ORDER BY seq LIMIT 20)
  WHERE set_by = 'system'
  UNION
  SELECT id
  FROM (
    SELECT id, status, bulk FROM unreached_mails WHERE settled_at > coalesce(:ended_after, {news_after})
    ORDER BY settled_at DESC LIMIT 200
  )
  -- The last error of an expired bulk mail may be many turns old. troubles/losses.sql has those mails.
  WHERE status = 'failed' OR (status = 'expired' AND bulk = 0)
  UNION
  SELECT id
  FROM (
    SELECT id, updated_at FROM outbox WHERE status = 'unknown' AND resolved_at IS NULL AND seq > 0
    ORDER BY seq DESC LIMIT 20
  )
  WHERE updated_at > coalesce(:ended_after, {news_after})
)
CROSS JOIN outbox o USING (id)
LEFT JOIN pauses pause
  ON (o.relay_at IS NOT NULL OR {is_partial_pause}) AND pause.scope IN ('*', o.family) AND pause.strikes > 0
WHERE (o.last_error IS NOT NULL OR o.held_by IS NOT NULL OR o.relay_at IS NULL OR o.cause = 'provider_rate_limited')
  -- A pause that needs a person is a trouble of its own.
  AND (
    pause.scope IS NULL
    OR (pause.set_by = 'system' AND pause.reason IN (SELECT value FROM json_each(:transient_reasons)))
  )
