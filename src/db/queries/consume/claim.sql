-- Claims mails for a Worker that has received their :ids from the queue. A claim is a lock, identified by :token, that
-- keeps other Workers from sending the mails until :expires_at. Due mails are claimed, the most urgent first, up to
-- :calls_max provider calls, :mails_max mails and :bytes_max bytes.
--
-- A mail whose last claim ended without a result may have crashed its Worker (`is_poison`). Such mails are claimed only
-- when :alone is true, and then no others are, so that another crash harms no other mail.
--
-- - `relay_at` is set only while a mail is unfinished (waiting or being sent). It is when to queue the mail again.
-- - `> ''` matches every value, and makes SQLite search an index instead of scanning.
-- - A unary plus keeps SQLite from using an index on that column.
WITH mails AS MATERIALIZED (
  -- Step 1: collect the candidates.
  SELECT
    o.id, o.priority, o.seq,
    -- A rendered mail has a stored provider request, which several mails share if it is a batch.
    coalesce(o.request_id, o.id) AS unit,
    -- Before rendering, the size is that of content and attachments (`letter_bytes`).
    coalesce(o.request_bytes, o.letter_bytes) AS bytes,
    -- The part of the size that is in the file store, as base64.
    (
      SELECT total((a.body ->> '$.stored.bytes') * 4 / 3)
      FROM attachments a
      WHERE a.outbox_id = o.id AND a.object IS NOT NULL AND json_valid(a.body)
    ) AS stored,
    -- The cost in hundredths of a provider call: a hundred mails can share one batch call.
    iif(
      -- A mail is batched if it was submitted in a batch or its kind of mail uses batches, unless it `goes_alone`.
      o.goes_alone = 0 AND (o.batch_of IS NOT NULL OR o.family IN (SELECT value FROM json_each(:batch_families))),
      1, 100
    ) AS hundredths,
    -- Both `suspect` and a due mail that is still 'processing' mean that the last claim ended without a result.
    o.suspect = 1 OR o.status = 'processing' AS is_poison,
    max(
      coalesce(o.claim_expires_at, 0), coalesce(o.next_attempt_at, 0), coalesce(o.not_before, 0)
    ) <= :now AS is_due
  FROM (
    SELECT value AS id
    FROM json_each(:ids)
    UNION
    -- The other mails of the same stored requests.
    SELECT id
    FROM outbox
    WHERE request_id IN (
      SELECT requested.request_id
      FROM json_each(:ids) j
      JOIN outbox requested ON requested.id = j.value
      WHERE requested.relay_at IS NOT NULL AND requested.request_id IS NOT NULL
    )
    UNION
    -- The other mails that the app submitted in the same batch.
    SELECT id
    FROM outbox
    WHERE relay_at IS NOT NULL
      AND +request_id IS NULL
      AND goes_alone = 0
      AND batch_of IN (
        SELECT requested.batch_of
        FROM json_each(:ids) j
        JOIN outbox requested ON requested.id = j.value
        WHERE NOT :alone
      )
  ) AS candidate
  JOIN outbox o ON o.id = candidate.id
  WHERE o.relay_at IS NOT NULL
),
units AS (
  -- Step 2: group them into units. The mails of one stored request are claimed together or not at all.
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
  -- All mails of the unit must be due, and one poison mail makes the whole unit poison.
  HAVING min(is_due) AND max(is_poison) = :alone
),
ranked AS (
  -- Step 3: keep urgent or large mails from starving the others.
  SELECT
    *,
    -- Urgent units (priority 0) go first until they fill half of :calls_max. The rest (`is_surplus`) go last.
    priority = 0 AND sum(hundredths) OVER (ORDER BY priority, seq) - hundredths >= 50 * :calls_max AS is_surplus,
    -- Attachments in the file store have a separate budget of :bytes_max. The first unit with such files always fits.
    stored = 0 OR sum(stored) OVER (ORDER BY priority, seq) <= max(stored, :bytes_max) AS files_fit
  FROM units
),
running_totals AS (
  -- Step 4: compute running totals in the order of claiming.
  SELECT
    unit,
    row_number() OVER claim_order AS place,
    sum(bytes) OVER claim_order AS bytes,
    sum(hundredths) OVER claim_order AS hundredths,
    sum(mails) OVER claim_order AS mails
  FROM ranked
  WHERE files_fit
  WINDOW claim_order AS (ORDER BY is_surplus, priority, seq)
)
UPDATE outbox
SET
  status = 'processing', cause = 'claimed', claim_token = :token, claim_expires_at = :expires_at,
  claim_count = claim_count + 1,
  -- `lone_claim` marks an isolated run, and `lone_deaths` counts those that crashed.
  lone_deaths = lone_deaths + (status = 'processing' AND lone_claim = 1),
  lone_claim = :alone, suspect = 0, next_attempt_at = NULL, relay_at = :relay_at, updated_at = :now,
  -- A bulk mail waits for its turn on purpose, so monitoring counts its delay only from `kept_until`, the time when it
  -- was queued. If its queue message arrives before that time is stored, store it here. The delay is not reset if the
  -- provider may have accepted an earlier attempt (`doubts` > 0).
  kept_until = iif(bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry'), :now, kept_until)
WHERE
  id IN (
    SELECT mails.id
    FROM running_totals
    JOIN mails ON mails.unit = running_totals.unit
    WHERE
      -- The first unit is claimed whatever its size, and the others while the totals fit.
      place = 1
      OR (
        running_totals.bytes <= :bytes_max
        AND running_totals.mails <= :mails_max
        -- :calls_beside_poison leaves capacity for the isolated run of a possible poison mail.
        AND running_totals.hundredths <= 100 * iif(
          (SELECT max(is_poison AND is_due) FROM mails), :calls_beside_poison, :calls_max
        )
      )
  )
  -- If this statement is repeated after a lost response, it claims nothing more.
  AND NOT EXISTS (SELECT 1 FROM outbox WHERE claim_token = :token)
  -- :slot_by is set if the Worker wants the mails only if it can call the provider by that time. Two things must hold:
  -- - Each rate limit in :lanes allows a call by then (`pace.next_free_at`). The shares reserved for urgent mail
  --   ('urgent:…') are ignored.
  -- - Fewer than :claimed_max mails are claimed already, because those will use up the next calls.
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
