-- Claims the dequeued mails that are due and unclaimed, the most urgent first. The mails of one frozen request are
-- claimed together or not at all, and a mail brings the others of its batch along. A repetition finds what the first
-- run claimed, and claims no more. A possible poison message (`is_poison`) is claimed only with :alone; `lone_deaths`
-- counts its crashes in isolation. Mails of priority 0 go first only for half of the calls, so that a flood of urgent
-- mails starves no other. Files in the store have :bytes_max of their own, so that they keep no other mail out.
WITH mails AS MATERIALIZED (
  SELECT o.id, o.priority, o.seq, coalesce(o.request_id, o.id) AS unit,
    coalesce(o.request_bytes, o.letter_bytes) AS bytes, {stored_bytes} AS stored,
    -- A hundred mails that go out together are one call.
    iif(o.goes_alone = 0 AND (o.batch_of IS NOT NULL OR o.family IN (SELECT value FROM json_each(:batch_families))),
      1, 100) AS hundredths,
    o.suspect = 1 OR o.status = 'processing' AS is_poison,
    max(coalesce(o.claim_expires_at, 0), coalesce(o.next_attempt_at, 0), coalesce(o.not_before, 0)) <= :now AS is_due
  FROM (SELECT value AS id FROM json_each(:ids)
      UNION SELECT id FROM outbox WHERE request_id IN (
        SELECT x.request_id FROM json_each(:ids) j JOIN outbox x ON x.id = j.value
        WHERE x.relay_at IS NOT NULL AND x.request_id IS NOT NULL)
      UNION SELECT id FROM outbox WHERE relay_at IS NOT NULL AND +request_id IS NULL AND goes_alone = 0
        AND batch_of IN (SELECT x.batch_of FROM json_each(:ids) j JOIN outbox x ON x.id = j.value
          WHERE NOT :alone)) AS wanted
    JOIN outbox o ON o.id = wanted.id
  WHERE o.relay_at IS NOT NULL),
units AS (
  SELECT unit, min(priority) AS priority, min(seq) AS seq, sum(bytes - stored) AS bytes, sum(stored) AS stored,
    sum(hundredths) AS hundredths, count(*) AS mails
  FROM mails GROUP BY unit HAVING min(is_due) AND max(is_poison) = :alone),
ranked AS (
  SELECT *, priority = 0 AND sum(hundredths) OVER (ORDER BY priority, seq) - hundredths >= 50 * :calls_max AS yields,
    stored = 0 OR sum(stored) OVER (ORDER BY priority, seq) <= max(stored, :bytes_max) AS files_fit FROM units),
in_turn AS (
  SELECT unit, row_number() OVER turn AS place, sum(bytes) OVER turn AS bytes,
    sum(hundredths) OVER turn AS hundredths, sum(mails) OVER turn AS mails
  FROM ranked WHERE files_fit WINDOW turn AS (ORDER BY yields, priority, seq))
UPDATE outbox SET
  status = 'processing', cause = 'claimed', claim_token = :token, claim_expires_at = :expires_at,
  claim_count = claim_count + 1,
  lone_deaths = lone_deaths + (status = 'processing' AND lone_claim = 1), lone_claim = :alone, suspect = 0,
  next_attempt_at = NULL, relay_at = :relay_at, updated_at = :now,
  -- A bulk mail can be here before it is marked as published: it is owed from now on.
  kept_until = iif(bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry'), :now, kept_until)
WHERE id IN (SELECT mails.id FROM in_turn JOIN mails ON mails.unit = in_turn.unit
    WHERE place = 1 OR (in_turn.bytes <= :bytes_max AND in_turn.mails <= :mails_max AND in_turn.hundredths <= 100 *
      iif((SELECT max(is_poison AND is_due) FROM mails), :calls_beside_poison, :calls_max)))
  AND NOT EXISTS (SELECT 1 FROM outbox WHERE claim_token = :token) AND (:slot_by IS NULL OR {rate_limit_has_room})
