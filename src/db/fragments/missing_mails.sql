-- Query: the newest mails since :since that have not arrived by now, although they were accepted, or else due, by
-- :until. Each part has at most :scan_max, and is read only if the table `reading` has a row. Bulk mails are left out,
-- but take places among the :entries_max of an index that are read.
--
-- `known_at` is when a mail's fate was last reported.
SELECT
  seq, family, coalesce(app, '') AS app, {domain_scope} AS domain, recipient_hash AS person, {due_at} AS at,
  coalesce(iif(delivery = 'delayed', NULL, delivery_at), settled_at, {due_at}) AS known_at
FROM reading
CROSS JOIN outbox_missed_by o ON o.seq IN (
  SELECT * FROM (
    SELECT seq FROM (
      SELECT seq, bulk FROM unreached_mails WHERE settled_at > :since AND settled_at <= :until
      ORDER BY settled_at DESC LIMIT :entries_max
    )
    WHERE bulk = 0 LIMIT :scan_max
  )
  UNION ALL
  -- These may have been due long before they ended.
  SELECT * FROM (SELECT seq FROM unreached_mails WHERE settled_at > :until ORDER BY settled_at LIMIT :scan_max)
  UNION ALL
  SELECT * FROM (
    SELECT seq FROM (
      SELECT seq, bulk FROM outbox INDEXED BY outbox_undelivered
      WHERE status = 'sent' AND pruned_at IS NULL AND (delivery IS NULL OR delivery IN ('scheduled', 'sent', 'delayed'))
        AND settled_at > :since AND settled_at <= :until
      ORDER BY settled_at DESC LIMIT :entries_max
    )
    WHERE bulk = 0 LIMIT :scan_max * EXISTS (SELECT 1 FROM reporting)
  )
  UNION ALL
  -- These wait, or are dead letters. They are trouble by themselves, unless their address is blamed.
  SELECT seq
  FROM (
    SELECT id FROM (
      SELECT id, owed_since FROM owed_mails WHERE owed_since > :since AND owed_since <= :until
      ORDER BY owed_since DESC LIMIT :scan_max
    )
    UNION ALL
    SELECT * FROM (SELECT id FROM outbox WHERE status = 'dead_letter' AND seq > 0 ORDER BY seq DESC LIMIT :scan_max)
  )
  CROSS JOIN outbox o USING (id)
  WHERE {blames_address}
)
WHERE bulk = 0 AND at > :since AND iif(status = 'sent', settled_at, at) <= :until
  AND NOT {counts_as_arrived}
  -- An order about its first recipient may leave the others owed.
  AND (
    NOT {is_stopped_on_purpose}
    OR o.cause = 'recipient_suppressed' AND EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id)
  )
ORDER BY at DESC, seq DESC
LIMIT :missing_max
