-- retry -> retry, due now, for as many held mails as their app has room for beside those that are on their way. A
-- limit may have vanished with a leaked token, so without one a mail needs one of the :tokens that its app had.
WITH owners AS MATERIALIZED (
  SELECT waiting.name, {limit_of_mail} AS position,
    EXISTS (SELECT 1 FROM json_each(coalesce(o.app_tokens, json_array(o.app)))
      WHERE value IN (SELECT value FROM json_each(:tokens))) AS has_token
  FROM {held_owners} waiting CROSS JOIN outbox o ON o.seq = waiting.seq),
rooms AS MATERIALIZED (
  SELECT owners.name, position, coalesce((SELECT min(:rows_max, (rule.value ->> 'per_day') - {used_today}) - (
      SELECT coalesce(sum({daily_weight}), 0) FROM outbox_daily_counts noted CROSS JOIN outbox o ON o.id = noted.name
      WHERE noted.kind = 'released' AND {limit_of_mail} = rule.key)
    FROM json_each(:limits) rule WHERE rule.key = owners.position), has_token * :rows_max) AS room
  FROM owners),
in_turn AS (
  SELECT o.seq, room, sum({daily_weight}) OVER (PARTITION BY rooms.position ORDER BY o.priority, o.seq
    ROWS BETWEEN UNBOUNDED PRECEDING AND 1 PRECEDING) AS ahead
  FROM rooms CROSS JOIN outbox o
    ON o.seq IN (SELECT seq FROM outbox_over_limit WHERE owner = rooms.name ORDER BY priority, seq LIMIT :rows_max)
  WHERE room > 0)
UPDATE outbox SET cause = 'released', next_attempt_at = :now, relay_at = min(relay_at, :now), updated_at = :now
WHERE EXISTS (SELECT 1 FROM outbox_over_limit WHERE owner > '')
  AND seq IN (SELECT seq FROM in_turn WHERE coalesce(ahead, 0) < room)
