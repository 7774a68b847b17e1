-- Stores an app's change as the last of its key, with what follows from it, unless the key has had a later one. A
-- replacement has the :id of its new mail, and a cancellation or a refused row has none.
INSERT INTO outbox_key_changes (key, {change_columns})
WITH noted AS MATERIALIZED (
  SELECT change.* FROM json_each(:first_keys) k CROSS JOIN outbox_key_changes change ON change.key = k.value
),
found (id) AS (
  -- A key with a fingerprint was merged into another's mail, which is not its own to end.
  SELECT known.outbox_id
  FROM (SELECT value FROM json_each(:first_keys) UNION ALL SELECT value FROM json_each(:revision_keys)) k
  CROSS JOIN intent_keys known ON known.key = k.value
  WHERE known.fingerprint IS NULL
  UNION
  SELECT existing.id
  FROM json_each(:shared_keys) k
  CROSS JOIN intent_keys known ON known.key = k.value
  CROSS JOIN outbox existing ON existing.id = known.outbox_id
  WHERE known.fingerprint IS NULL AND {belongs_to_caller}
  UNION
  SELECT left_id FROM noted
  UNION
  SELECT value FROM json_each(:known_ids)
),
mails AS MATERIALIZED (
  SELECT
    o.id, o.seq, o.revision,
    coalesce(
      (o.committed_at, o.committed_seq) <= (:at, :seq),
      coalesce((SELECT min(at) FROM events WHERE outbox_id = o.id AND cause = 'committed'), o.created_at)
        <= :unordered_until
    ) AS is_earlier,
    o.fingerprint IN (SELECT value FROM json_each(:fingerprints))
      -- A stored mail may have no `timing_hash`.
      AND coalesce(o.timing_hash = :timing_hash, o.not_before IS :not_before) AS is_equal,
    -- It waits for the same time, also if somebody has moved it.
    reported.status IN ('pending', 'enqueued', 'retry') AND o.timing_hash IS NOT NULL
      AND o.not_before IS :not_before AS waits_alike,
    reported.status IN ('processing', 'sent', 'unknown', 'external', 'shadowed') OR reported.doubts > 0 AS may_have_left
  FROM found
  CROSS JOIN outbox o ON o.id = found.id
  CROSS JOIN outbox reported ON reported.seq = {reported_mail_seq}
),
last_left AS MATERIALIZED (SELECT id FROM mails WHERE may_have_left ORDER BY seq DESC LIMIT 1),
kept (id) AS MATERIALIZED (
  -- A replacement gives way to a later plain row, and to a mail that the person is about to get or has got last.
  SELECT coalesce(
    (
      SELECT id FROM mails
      WHERE :id IS NOT NULL
        AND iif(is_earlier, is_equal AND (waits_alike OR id IN (SELECT id FROM last_left)), revision = 0)
      ORDER BY is_earlier, seq DESC LIMIT 1
    ),
    :id
  )
)
SELECT
  stored.value, (SELECT json_group_array(value) FROM json_each(:first_keys) WHERE value <> stored.value),
  :at, :seq, :unordered_until, :request_hash, :is_open, kept.id, (SELECT id FROM last_left),
  (SELECT json_group_array(id) FROM mails WHERE is_earlier AND id IS NOT kept.id)
FROM kept
CROSS JOIN json_each(:stored_keys) stored
WHERE NOT EXISTS (
  SELECT 1 FROM noted
  WHERE iif(
    request_hash = :request_hash,
    -- It is a repetition, unless the row may be offered again.
    NOT is_open AND (committed_at, committed_seq) >= (:at, :seq),
    -- Of two changes with the same order, the one that arrives later wins.
    (committed_at, committed_seq) > (:at, :seq)
  )
)
ON CONFLICT (key) DO UPDATE SET ({change_columns}) = (
  excluded.other_keys, excluded.committed_at, excluded.committed_seq, excluded.unordered_until, excluded.request_hash,
  excluded.is_open, excluded.mail_id, excluded.left_id, excluded.ended_ids
)
