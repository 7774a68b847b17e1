-- Claims the dequeued mails :ids for one consumer, so that no other sends them until :expires_at. It takes the mails
-- that are due and unclaimed, the most urgent first, up to the limits of one invocation.
--
-- A mail whose last claim ended without a result may have crashed its Worker (`is_poison`). Such mails are claimed only
-- with :alone, which runs them in isolation (`lone_claim`) and claims no others.
--
-- - `letter_bytes` is the size of the content and its attachments.
-- - `pace` holds each rate limit bucket with the time of its next free slot.
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `lone_deaths` counts the crashes while the mail ran in isolation.
-- - `suspect` marks a mail that may have crashed a Worker.
-- - `> ''` matches every value, and makes SQLite search an index instead of scanning.
-- - A unary plus keeps SQLite from using an index on that column.
WITH mails AS MATERIALIZED (
  -- Step 1: collect the candidates.
  SELECT
    o.id, o.priority, o.seq,
    coalesce(o.request_id, o.id) AS unit,
    coalesce(o.request_bytes, o.letter_bytes) AS bytes,
    -- The part of the size that is in the file store, as base64.
    (
      SELECT total((a.body ->> '$.stored.bytes') * 4 / 3)
      FROM attachments a
      WHERE a.outbox_id = o.id AND a.object IS NOT NULL AND json_valid(a.body)
    ) AS stored,
    -- The cost in hundredths of a provider call: a hundred mails can share one batch call.
    iif(
      o.goes_alone = 0 AND (o.batch_of IS NOT NULL OR o.family IN (SELECT value FROM json_each(:batch_families))),
      1, 100
    ) AS hundredths,
    o.suspect = 1 OR o.status = 'processing' AS is_poison,
    max(
      coalesce(o.claim_expires_at, 0), coalesce(o.next_attempt_at, 0), coalesce(o.not_before, 0)
    ) <= :now AS is_due
  FROM (
    SELECT value AS id
    FROM json_each(:ids)
    UNION
    -- The other mails of the same frozen (stored) requests.
    SELECT id
    FROM outbox
    WHERE request_id IN (
      SELECT x.request_id
      FROM json_each(:ids) j
      JOIN outbox x ON x.id = j.value
      WHERE x.relay_at IS NOT NULL AND x.request_id IS NOT NULL
    )
    UNION
    -- The other mails that the app submitted in the same batch.
    SELECT id
    FROM outbox
    WHERE relay_at IS NOT NULL
      AND +request_id IS NULL
      AND goes_alone = 0
      AND batch_of IN (SELECT x.batch_of FROM json_each(:ids) j JOIN outbox x ON x.id = j.value WHERE NOT :alone)
  ) AS wanted
  JOIN outbox o ON o.id = wanted.id
  WHERE o.relay_at IS NOT NULL
),
units AS (
  -- Step 2: group them into units. The mails of one frozen request are claimed together or not at all.
  SELECT
    unit,
    min(priority) AS priority,
    min(seq) AS seq,
    sum(bytes - stored) AS bytes,
    sum(stored) AS stored,
    sum(hundredths) AS hundredths,
    count(*) AS mails
  FROM mails
  GROUP BY unit
  HAVING min(is_due) AND max(is_poison) = :alone
),
ranked AS (
  -- Step 3: keep urgent or large mails from starving the others.
  SELECT
    *,
    -- Priority 0 goes first only for half of the calls (50 hundredths each), and then yields.
    priority = 0 AND sum(hundredths) OVER (ORDER BY priority, seq) - hundredths >= 50 * :calls_max AS yields,
    -- Files in the store have a separate budget of :bytes_max.
    stored = 0 OR sum(stored) OVER (ORDER BY priority, seq) <= max(stored, :bytes_max) AS files_fit
  FROM units
),
in_turn AS (
  -- Step 4: compute running totals in the order of claiming.
  SELECT
    unit,
    row_number() OVER turn AS place,
    sum(bytes) OVER turn AS bytes,
    sum(hundredths) OVER turn AS hundredths,
    sum(mails) OVER turn AS mails
  FROM ranked
  WHERE files_fit
  WINDOW turn AS (ORDER BY yields, priority, seq)
)
UPDATE outbox
SET
  status = 'processing', cause = 'claimed', claim_token = :token, claim_expires_at = :expires_at,
  claim_count = claim_count + 1,
  lone_deaths = lone_deaths + (status = 'processing' AND lone_claim = 1),
  lone_claim = :alone, suspect = 0, next_attempt_at = NULL, relay_at = :relay_at, updated_at = :now,
  -- A bulk mail can arrive before it is marked as queued. Its lateness counts from now.
  kept_until = iif(bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry'), :now, kept_until)
WHERE
  id IN (
    SELECT mails.id
    FROM in_turn
    JOIN mails ON mails.unit = in_turn.unit
    WHERE
      -- The first unit is claimed whatever its size, and the others while the totals fit.
      place = 1
      OR (
        in_turn.bytes <= :bytes_max
        AND in_turn.mails <= :mails_max
        -- :calls_beside_poison leaves capacity for the isolated run of a possible poison mail.
        AND in_turn.hundredths <= 100 * iif(
          (SELECT max(is_poison AND is_due) FROM mails), :calls_beside_poison, :calls_max
        )
      )
  )
  -- If this statement is repeated after a lost response, it claims nothing more.
  AND NOT EXISTS (SELECT 1 FROM outbox WHERE claim_token = :token)
  -- With :slot_by, every non-urgent bucket in :lanes must have a slot by then, and fewer than :claimed_max mails may be
  -- claimed already, because they are about to use the next slots.
  AND (
    :slot_by IS NULL
    OR (
      NOT EXISTS (
        SELECT 1
        FROM json_each(:lanes) lane
        CROSS JOIN pace p ON p.name = lane.value
        WHERE p.next_free_at > :slot_by AND p.name NOT LIKE 'urgent:%'
      )
      AND (SELECT count(*) FROM (SELECT 1 FROM outbox WHERE claim_token > '' LIMIT :claimed_max)) < :claimed_max
    )
  )
