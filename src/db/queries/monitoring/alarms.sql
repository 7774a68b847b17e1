-- Lists the active alarms, with the details that their messages need. For example, the alarm 'sending_paused' comes
-- with the reason for the pause, and the mail whose failure began it.
WITH paused AS (
  -- The pauses that Sealpost began by itself, each with the code of its alarm. `scope` is what is paused: all mail
  -- ('*'), one provider ('provider:NAME'), or one family.
  SELECT
    iif(scope LIKE 'provider:%', 'provider_down', 'sending_paused') AS code,
    -- {rate_reasons} lists the reasons of pauses for too many bounces or complaints.
    reason, created_at, outbox_id, scope, reason IN {rate_reasons} AS is_for_reputation,
    -- A full pause that needs a person comes first, then a partial one, then one that ends by itself.
    iif({is_partial_pause}, 1, 2 * (reason IN (SELECT value FROM json_each(:transient_reasons)))) AS place
  FROM pauses
  -- `strikes` is 0 once an operator has lifted the pause.
  WHERE set_by = 'system' AND strikes > 0
),
causes AS (
  -- The pauses and the stalls. They are few, so `+code` keeps SQLite from building an index on them.
  SELECT code, scope, reason, outbox_id, 0 AS mails, is_for_reputation, place, created_at FROM paused
  UNION ALL
  SELECT code, family, reason, outbox_id, mails, 0, 0, found_at FROM outbox_stalls WHERE ended_at IS NULL
)
SELECT
  -- `figure` is the measured value, such as a count or a delay. `told_at` is when the alarm was last reported.
  code, figure, since, coalesce(began_at, since) AS began_at, told_at,
  -- Whether the alarm is to be reported now, in which case `told_at` has already been set to :now.
  coalesce(told_at = :now, 0) AS is_new,
  -- The state of the post to ALARM_URL: 0 if nothing is left to post, 1 if it failed, and 2 if it is yet to be made.
  unheard,
  -- {apps_over_quota} lists the apps that have mails waiting for their daily quota.
  CASE code
    WHEN 'app_limit' THEN (SELECT replace(group_concat(DISTINCT app), ',', ', ') FROM {apps_over_quota})
    -- The app whose mail has met the provider's quota.
    WHEN 'sending_paused' THEN (
      SELECT o.app FROM paused CROSS JOIN outbox o ON o.id = paused.outbox_id WHERE reason = 'provider_day_quota'
    )
    ELSE apps
  END AS apps,
  (SELECT iif(is_for_reputation, NULL, reason) {main_cause}) AS reason,
  (SELECT outbox_id {main_cause}) AS outbox_id,
  (SELECT scope {main_cause}) AS scope,
  (SELECT family FROM outbox WHERE id = (SELECT outbox_id {main_cause})) AS family,
  (SELECT group_concat(scope) FROM paused WHERE paused.code = alarms.code) AS paused_scopes,
  iif(
    -- Only a post needs the number of held mails.
    code = 'sending_paused' AND unheard > 0 AND :is_for_a_post,
    (
      SELECT count(*)
      FROM (
        SELECT 1 FROM outbox INDEXED BY outbox_waiting
        WHERE status = 'retry' AND next_attempt_at IS NOT NULL
          AND cause IN (SELECT reason FROM paused UNION SELECT 'paused' UNION SELECT 'provider_refuses')
        LIMIT 1000
      )
    ),
    (SELECT coalesce(max(mails), 0) FROM causes WHERE +code = alarms.code)
  ) AS mails,
  (
    -- For example "newsletter (bounces_high), digest (complaints_high)".
    SELECT group_concat(scope || ' (' || reason || ')', ', ')
    FROM paused
    WHERE paused.code = alarms.code AND is_for_reputation
  ) AS paused_families
FROM alarms
-- A row of `alarms` reflects the last periodic check (`seen_at`), so it can outlast the pause or the stall that raised
-- it. Such an alarm is therefore listed only while a cause remains that existed at that check.
WHERE code NOT IN
    ('sending_paused', 'provider_down', 'provider_fails', 'mails_failing', 'sender_refused', 'requests_refused')
  OR EXISTS (SELECT 1 FROM causes WHERE +code = alarms.code AND created_at <= alarms.seen_at)
ORDER BY since, code
LIMIT 100
