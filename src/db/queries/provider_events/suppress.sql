-- Runs when provider events arrive, and blocks (suppresses) the recipients of spam complaints and permanent bounces.
-- The block covers every family.
--
-- - If Ann's address is dead, she gets no more mail at all. So it is if the provider gives no reason for the bounce.
-- - If it bounces for another reason, such as a full mailbox, she gets none until :week_ends_at. If a mail that leaves
--   after that block bounces too, and none has arrived since, she gets no more.
-- - If Bob complains, some mail is exempt, such as a password reset that he asks for. `spares_from` is when the
--   exemption begins (0 for at once, NULL for never). `complained_about` lists the families that he has reported, which
--   decide what is exempt. One of :with_link gets the prefix 'with-unsubscribe:', which outlasts the family.
--
-- {blocking_events} selects the new complaints and permanent bounces that can be trusted.
WITH reports AS (
  SELECT *, NOT is_complaint AND (
    coalesce(fault, 'unclear.unstated') IN ('address.unknown', 'address.disabled', 'unclear.unstated')
    OR EXISTS (
      SELECT 1 FROM suppressions earlier
      WHERE earlier.recipient_hash = report.recipient_hash AND earlier.family = '*' AND earlier.reason = 'bounced'
        AND coalesce(earlier.lifted_at, earlier.until) <= report.accepted_at
        AND NOT EXISTS (
          SELECT 1
          FROM (
            SELECT delivery, settled_at FROM outbox WHERE recipient_hash = earlier.recipient_hash
            ORDER BY seq DESC LIMIT 20
          ) later
          WHERE later.delivery = 'delivered' AND later.settled_at > earlier.created_at
          UNION ALL
          SELECT 1 FROM outbox_recipients
          WHERE recipient_hash = earlier.recipient_hash AND delivery = 'delivered' AND delivery_at > earlier.created_at
        )
    )
  ) AS is_dead
  FROM ({blocking_events}) AS report
  WHERE recipient_hash IS NOT NULL
    -- An operator's lift also holds for the earlier bounces that are reported after it.
    AND (is_complaint OR NOT EXISTS (
      SELECT 1 FROM suppression_history lift
      WHERE lift.recipient_hash = report.recipient_hash AND lift.family = '*' AND lift.change = 'lifted'
        AND lift.reason = 'bounced' AND lift.at > report.at
    ))
),
new_blocks AS (
  SELECT
    recipient_hash,
    max(is_complaint) AS has_complaint,
    min(is_complaint) AS has_only_complaints,
    max(is_dead) AS is_dead,
    max(at) AS latest_at,
    min(outbox_id) AS outbox_id,
    group_concat(DISTINCT iif(family IN (SELECT value FROM json_each(:with_link)), 'with-unsubscribe:', '') || family)
      FILTER (WHERE is_complaint) AS families
  FROM reports
  GROUP BY recipient_hash
)
-- `fact_at` is when the block's cause occurred, and `news_at` is the time of the latest event applied to it. A week's
-- block has no `news_at`, so that a complaint or a dead address still counts if it is reported late.
INSERT INTO suppressions (
  recipient_hash, outbox_id, family, reason, until, created_at, fact_at, news_at, spares_from, complained_about
)
SELECT
  recipient_hash, outbox_id,
  '*' AS family,
  iif(has_complaint, 'complained', 'bounced') AS reason,
  iif(has_complaint OR is_dead, NULL, :week_ends_at) AS until,
  :now AS created_at,
  latest_at AS fact_at,
  iif(has_complaint OR is_dead, latest_at, NULL) AS news_at,
  iif(has_complaint AND NOT is_dead, iif(has_only_complaints, 0, :week_ends_at), NULL) AS spares_from,
  iif(has_complaint AND NOT is_dead, families, NULL) AS complained_about
FROM new_blocks
-- `WHERE true` lets SQLite parse ON CONFLICT after a SELECT.
WHERE true
-- The recipient already has a block. Bare column names refer to that old block, and `excluded` to the new one. An
-- operator may have lifted the old block (`lifted_at`) or given it an end (`until`), and events can arrive late.
--
-- - {is_newer_event} is true if this event is newer than all those applied to the old block.
-- - {suppression_in_force} is true if the old block has neither ended nor been lifted.
ON CONFLICT (recipient_hash, family) DO UPDATE
SET
  -- A complaint outranks other reasons while the block is not lifted. Otherwise the newer event decides.
  reason = CASE
    WHEN lifted_at IS NULL AND reason = 'complained' THEN reason
    WHEN {is_newer_event} OR (lifted_at IS NULL AND excluded.reason = 'complained') THEN excluded.reason
    ELSE reason
  END,
  -- These five columns change only for a newer event, which renews a block that was lifted or given an end. So a
  -- repeated or older event cannot undo an operator's change. No block in force is shortened: max() of a NULL is NULL.
  --
  -- A bounce that ends a complaint's exemption renews the date too, by which an operator can take it back.
  created_at = iif(
    {is_newer_event}
      AND (lifted_at IS NOT NULL OR until IS NOT NULL OR (excluded.reason = 'bounced' AND spares_from IS NOT NULL)),
    :now, created_at
  ),
  outbox_id = iif({is_newer_event}, excluded.outbox_id, outbox_id),
  until = iif({is_newer_event}, iif({suppression_in_force}, max(until, excluded.until), excluded.until), until),
  lifted_at = iif({is_newer_event}, NULL, lifted_at),
  fact_at = iif({is_newer_event}, excluded.fact_at, fact_at),
  -- When the exemption begins:
  --
  --   New events      Old block                        Exemption
  --   any             not in force                     as for a first block
  --   a dead address  in force                         never
  --   a week's block  in force                         if it had one, after that week
  --   a complaint     in force, with an exemption      as before
  --   a complaint     in force, without an exemption   at its old `until`, if it had one
  --
  -- The last case keeps a complaint from weakening a block. If Bob was to get no mail at all until Friday, his
  -- password resets stay blocked until Friday.
  spares_from = CASE
    WHEN NOT {suppression_in_force} THEN excluded.spares_from
    WHEN excluded.until IS NOT NULL THEN max(spares_from, excluded.until)
    ELSE max(coalesce(spares_from, until), excluded.spares_from)
  END,
  -- A complaint adds its families to the list of a block in force, and otherwise starts a new list. A bounce keeps the
  -- list, which applies again if an operator takes the bounce back.
  complained_about = CASE
    WHEN {suppression_in_force} AND excluded.complained_about IS NULL THEN complained_about
    WHEN {suppression_in_force} AND complained_about IS NOT NULL
      THEN complained_about || ',' || excluded.complained_about
    ELSE excluded.complained_about
  END,
  news_at = coalesce(max(coalesce(news_at, 0), excluded.news_at), news_at)
-- A week's block changes only an older block, and only one that stops less.
WHERE excluded.until IS NULL OR (
  excluded.fact_at > coalesce(fact_at, 0)
  AND NOT ({suppression_in_force} AND spares_from IS NULL AND coalesce(until >= excluded.until, true))
)
