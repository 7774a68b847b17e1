-- Claims mails for a Worker that has received their :ids from the queue. The claim has :token, and lasts until
-- :expires_at. Three rules decide which due mails are claimed:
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
    o.id, o.bulk, o.priority, o.seq,
    coalesce(o.request_id, o.id) AS unit,
    -- Before rendering, the size is that of content and attachments (`letter_bytes`).
    coalesce(o.request_bytes, o.letter_bytes) AS bytes,
    -- How many of those bytes are attachments in the file store. Base64 makes them 4/3 as large.
    (
      SELECT total((a.body ->> '$.stored.bytes') * 4 / 3)
      FROM attachments a
      WHERE a.outbox_id = o.id AND a.object IS NOT NULL AND json_valid(a.body)
    ) AS file_bytes,
    -- The mail's cost in percent of a provider call: 1 if it is batched, since a hundred share a call, and else 100.
    iif(
      o.goes_alone = 0 AND (
        -- :batching has `Config::is_batched` for each family that can be batched at its own provider. While that is
        -- paused, its mails go to the fallback one by one.
        iif(o.batch_of IS NULL, :batching -> o.family ->> 'alone', :batching -> o.family ->> 'in_app_batch')
        AND NOT EXISTS (SELECT 1 FROM pauses WHERE scope = :batching -> o.family ->> 'scope')
      )
      -- Of the mails that a pause holds, at most one makes a call.
      OR EXISTS (SELECT 1 FROM pauses WHERE scope IN ('*', o.family) AND (o.bulk OR NOT {is_partial_pause})),
      1, 100
    ) AS call_percent,
    -- A crashed Worker leaves its mails 'processing', and they become due when its claim expires. `suspect` preserves
    -- that sign of a crash once the status has changed.
    o.suspect = 1 OR o.status = 'processing' AS is_poison,
    max(
      coalesce(o.claim_expires_at, 0), coalesce(o.next_attempt_at, 0), coalesce(o.not_before, 0)
    ) <= :now AS is_due
  FROM (
    SELECT id FROM ({ids_with_batches})
    -- The queue's consumer also takes the mails whose own messages would come late, or not at all.
    UNION SELECT id FROM ({mails_behind_a_mailing}) WHERE :takes_others
    UNION {woken_mails} AND :takes_others
  ) AS candidate
  JOIN outbox o ON o.id = candidate.id
  WHERE o.relay_at IS NOT NULL
),
units AS (
  -- Step 2: add up the costs of each unit.
  SELECT
    unit,
    min(bulk) AS bulk,
    min(priority) AS priority,
    min(seq) AS seq,
    sum(bytes - file_bytes) AS database_bytes,
    sum(file_bytes) AS file_bytes,
    min(100, sum(call_percent)) AS call_percent,
    count(*) AS mails
  FROM mails
  GROUP BY unit
  -- All mails of the unit must be due (min), and any poison mail (max) makes the whole unit poison. :alone is 1 to
  -- select the poison units, and 0 for the others.
  HAVING min(is_due) AND max(is_poison) = :alone
),
ranked AS (
  -- Step 3: keep urgent or large mails from starving the others.
  SELECT
    *,
    -- Urgent units (priority 0) go first. But once those before a unit have used half of the calls, it follows
    -- the ordinary mails.
    -- With 4 calls and 10 urgent single mails, the order is 2 urgent mails, the ordinary mails, and the other 8.
    priority = 0 AND sum(call_percent) OVER by_urgency - call_percent >= 100 * :calls_max / 2 AS is_over_urgent_share,
    -- Attachments in the file store have a separate budget of :bytes_max. A unit fits if it has none, or if the running
    -- total is within the budget. max() also admits the first unit with files, whose total is its own size. Otherwise
    -- a mail with files larger than the budget would never be sent.
    file_bytes = 0 OR sum(file_bytes) OVER by_urgency <= max(file_bytes, :bytes_max) AS files_fit
  FROM units
  WINDOW by_urgency AS (ORDER BY {sending_order}, seq)
),
running_totals AS (
  -- Step 4: compute running totals in the order of claiming.
  SELECT
    unit,
    row_number() OVER claim_order AS place,
    sum(database_bytes) OVER claim_order AS total_bytes,
    sum(call_percent) OVER claim_order AS total_call_percent,
    sum(mails) OVER claim_order AS total_mails
  FROM ranked
  WHERE files_fit
  WINDOW claim_order AS (ORDER BY bulk, is_over_urgent_share, priority, seq)
)
-- Step 5: lock the mails of the units that fit the budget.
UPDATE outbox
SET
  status = 'processing', cause = 'claimed', claim_token = :token, claim_expires_at = :expires_at,
  claim_count = claim_count + 1,
  -- `lone_claim` records that a claim was made with :alone. If the previous one was, and left the mail 'processing',
  -- the Worker has crashed even in isolation. `lone_deaths` counts those crashes, and after too many the mail is given
  -- up.
  --
  -- A Worker that the database has failed leaves the same traces. So if the database has failed a tick or such a
  -- Worker since that claim began, the mail is not to blame, and its count begins anew.
  lone_deaths = CASE
    WHEN status <> 'processing' OR lone_claim = 0 THEN lone_deaths
    WHEN (
      SELECT next_tick_by < :now OR missed_at >= outbox.claim_expires_at - (:expires_at - :now)
      FROM relay_health WHERE id = 1
    ) THEN 0
    ELSE lone_deaths + 1
  END,
  lone_claim = :alone, suspect = 0, next_attempt_at = NULL, relay_at = :relay_at, updated_at = :now,
  -- Bulk mail, such as a newsletter, waits on purpose, so monitoring counts it as late only from `kept_until`. That is
  -- normally set when the mail is marked as queued, but a fast Worker can claim it first. A mail that the provider may
  -- already have accepted (`doubts`) gets no such grace.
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
        total_bytes <= :bytes_max
        AND total_mails <= :mails_max
        -- If a poison mail is due, a lower limit leaves the Worker capacity to run it separately.
        AND total_call_percent <= 100 * iif(
          (SELECT max(is_poison AND is_due) FROM mails), :calls_beside_poison, :calls_max
        )
      )
  )
  -- If this statement is repeated after a lost response, it claims nothing more.
  AND NOT EXISTS (SELECT 1 FROM outbox WHERE claim_token = :token)
  -- A request that tries to send its new mails at once, without the queue, passes :slot_by unless one is urgent.
  -- It then gets the mails only if the provider's rate limit allows a call by that time.
  AND (:slot_by IS NULL OR ({has_slot_in_time}))
