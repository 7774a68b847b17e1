-- Claims mails for a Worker that has received their :ids from the queue. A claim is a lock, identified by :token, that
-- keeps other Workers from sending the mails until :expires_at. Three rules decide which due mails are claimed:
--
-- - Budget: mails are taken, the most urgent first, up to :calls_max provider calls, :mails_max mails and :bytes_max
--   bytes. For example, 3 calls are enough for 3 single mails, or for 2 and a batch of 100.
-- - Batches: mails that share a stored provider request form a `unit`, which is claimed whole or not at all. Any other
--   mail is a unit by itself.
-- - Isolation: a mail that may have crashed its last Worker (`is_poison`) must not take others down with it. With
--   :alone, only such mails are claimed, and without it only the others.
--
-- `relay_at` is when to queue a mail again, so `relay_at IS NOT NULL` means that the mail is unfinished.
WITH mails AS MATERIALIZED (
  -- Step 1: list the mails :ids and the rest of their batches, with what each costs of the budget.
  SELECT
    o.id, o.priority, o.seq,
    coalesce(o.request_id, o.id) AS unit,
    -- Before rendering, the size is that of content and attachments (`letter_bytes`).
    coalesce(o.request_bytes, o.letter_bytes) AS bytes,
    -- `stored`: how many of those bytes are attachments in the file store. Base64 makes them 4/3 as large.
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
    -- The unrendered mails that the app submitted in the same batch (`batch_of`).
    SELECT id
    FROM outbox
    WHERE relay_at IS NOT NULL
      -- The unary plus keeps SQLite from using an index on this column.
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
  -- Step 2: add up the costs of each unit.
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
    -- Urgent units (priority 0) go first until they fill half of :calls_max, at 50 hundredths for each call. Further
    -- urgent units (`is_surplus`) go last.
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
-- Step 5: lock the mails of the units that fit the budget.
UPDATE outbox
SET
  status = 'processing', cause = 'claimed', claim_token = :token, claim_expires_at = :expires_at,
  claim_count = claim_count + 1,
  -- `lone_claim` marks an isolated run. If the previous one never finished, count a crash in `lone_deaths`.
  lone_deaths = lone_deaths + (status = 'processing' AND lone_claim = 1),
  lone_claim = :alone, suspect = 0, next_attempt_at = NULL, relay_at = :relay_at, updated_at = :now,
  -- Monitoring measures a bulk mail's delay from `kept_until`, when it was queued. Set that here if the queueing has
  -- not been recorded yet, unless the provider may have accepted an earlier attempt (`doubts`).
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
        -- If a poison mail is due, a lower limit leaves the Worker capacity to run it separately.
        AND running_totals.hundredths <= 100 * iif(
          (SELECT max(is_poison AND is_due) FROM mails), :calls_beside_poison, :calls_max
        )
      )
  )
  -- If this statement is repeated after a lost response, it claims nothing more.
  AND NOT EXISTS (SELECT 1 FROM outbox WHERE claim_token = :token)
  -- With :slot_by, the Worker wants the mails only if it can call the provider by that time.
  AND (
    :slot_by IS NULL
    OR (
      -- Each rate limit named in :lanes must allow a call by then, apart from those reserved for urgent mail.
      NOT EXISTS (
        SELECT 1
        FROM json_each(:lanes) lane
        CROSS JOIN pace p ON p.name = lane.value
        WHERE p.next_free_at > :slot_by AND p.name NOT LIKE 'urgent:%'
      )
      -- Few mails may be claimed already, since they use up the next calls. `> ''` finds all claims through an index.
      AND (SELECT count(*) FROM (SELECT 1 FROM outbox WHERE claim_token > '' LIMIT :claimed_max)) < :claimed_max
    )
  )
