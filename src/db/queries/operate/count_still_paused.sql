-- After an operator lifts the pause of :lifted_scope, a large backlog resumes in several steps. This counts the mails
-- that have yet to resume, up to :rows_max, except those that another pause holds.
WITH RECURSIVE {lines}
SELECT count(*) AS remaining
FROM (
  SELECT 1 FROM lines CROSS JOIN outbox_in_line mail ON mail.line = lines.line
  UNION ALL
  -- A quota's backlog resumes too, once no quota is known any more (quota/release.sql).
  SELECT 1 FROM {quota_backlog} AND NOT EXISTS (SELECT 1 FROM outbox_quotas WHERE known_until > :now)
  LIMIT :rows_max
)
