-- dead_letter, failed, canceled by a purge -> retry, or the final state that was decided. The mail gets a new budget
-- of tries. It keeps its frozen request, and shows its last error until the next attempt.
UPDATE outbox SET
  status = decided.status, cause = decided.cause, dead_class = NULL, updated_at = :now,
  last_error = iif(decided.status = 'retry', last_error, decided.cause),
  settled_at = iif(decided.status = 'retry', NULL, :now),
  next_attempt_at = iif(decided.status = 'retry', max(:now, coalesce(not_before, 0)), NULL),
  relay_at = iif(decided.status = 'retry', max(:now, coalesce(not_before, 0)), NULL),
  attempt_count = 0, claims_before = claim_count, lone_deaths = 0, suspect = 0
FROM (SELECT d.value ->> 'id' AS id, d.value ->> 'status' AS status, d.value ->> 'why' AS cause
  FROM json_each(:decisions) d CROSS JOIN outbox o ON o.id = d.value ->> 'id'
  WHERE d.value ->> 'status' IS NOT NULL AND o.status = d.value ->> 'was' AND {why_it_stays} IS NULL) AS decided
WHERE outbox.id = decided.id
RETURNING id
