-- Lists a sample of the mails that have failed or expired, or are unknown, as `Unsent`.
--
-- :spans lists pairs of times. Each family gets its newest :rows_max mails in each span, so that a flood hides
-- neither another family's mails nor those that are old enough to be judged.
WITH RECURSIVE {losing_families}
SELECT
  {unsent_columns}, coalesce(o.settled_at, o.updated_at) AS ended_at, max(o.created_at, o.kept_until) AS owed_since,
  o.status AS fate,
  -- The deadline has taken the place of the cause.
  iif(o.cause = 'window_missed', coalesce({last_wait}, ''), o.cause) AS cause,
  o.replay_batch IS NOT NULL AS is_replayed,
  EXISTS (SELECT 1 {from_reported_mail} AND reported.seq <> o.seq) AS is_repeated
FROM (
  SELECT mail.seq
  FROM losing
  CROSS JOIN json_each(:spans) span
  CROSS JOIN outbox mail ON mail.seq IN (
    SELECT seq FROM outbox_given_up
    WHERE family = name AND settled_at <= span.value ->> 1
      -- Mails from before :day_ago matter only if their family has sent nothing since.
      AND settled_at > max(span.value ->> 0, :day_ago * EXISTS (
        SELECT 1 FROM outbox_rates r WHERE r.day IN (:day - 1, :day) AND r.family = name AND sent > 0
      ))
    ORDER BY settled_at DESC LIMIT :rows_max
  )
  -- Those whose address is blamed matter only while nothing is accepted.
  UNION
  SELECT seq FROM (
    SELECT seq, status FROM unreached_mails WHERE settled_at > {last_accepted_at} ORDER BY settled_at LIMIT :rows_max
  )
  WHERE status IN ('failed', 'expired')
  UNION
  SELECT * FROM (
    SELECT seq FROM outbox INDEXED BY outbox_unknown_until
    WHERE status = 'unknown' AND resolved_at IS NULL AND not_after > :day_ago ORDER BY not_after DESC LIMIT :rows_max
  )
  UNION
  SELECT * FROM (
    SELECT seq FROM outbox INDEXED BY outbox_unknown_until
    WHERE status = 'unknown' AND resolved_at IS NULL AND not_after IS NULL ORDER BY seq DESC LIMIT :rows_max
  )
)
CROSS JOIN outbox o USING (seq)
