-- Query: a page of the blocks in force that a bounce of one of our own mails has set or tightened from :from on, the
-- newest first. The page begins after (:after_at, :after_hash). With :domain, a hash, it has only that domain's blocks.
--
-- `is_liftable` is false if an operator or an import has blocked the address too, and that still holds. The row shows
-- only its latest source, so the history is asked. An imported complaint is a complaint like any other.
SELECT s.recipient_hash, s.reason, bounced.id AS bounced_id, s.created_at, bounced.settled_at AS sent_at,
  NOT EXISTS (
    SELECT 1 FROM suppression_history other
    WHERE other.recipient_hash = s.recipient_hash AND other.family = '*' AND other.change = 'suppressed'
      AND other.outbox_id IS NULL AND coalesce(other.until, :now + 1) > :now
      AND (other.reason <> 'complained' OR s.reason <> 'complained')
      AND NOT EXISTS (
        SELECT 1 FROM suppression_history lift
        WHERE lift.recipient_hash = s.recipient_hash AND lift.seq > other.seq AND lift.family = '*'
          AND lift.change = 'lifted'
      )
  ) AS is_liftable
FROM suppressions s INDEXED BY outbox_suppressions_by_age
-- The row of a complaint may name the mail that was complained about. Then the person's newest bounce is looked up.
LEFT JOIN outbox bounced ON bounced.id = coalesce(
  (
    SELECT id FROM outbox
    WHERE id = s.outbox_id AND (s.reason = 'bounced' OR delivery = 'bounced' OR cause = 'recipient_unknown')
  ),
  (
    SELECT id
    FROM (SELECT * FROM outbox WHERE recipient_hash = s.recipient_hash ORDER BY seq DESC LIMIT 100)
    WHERE s.reason = 'complained' AND (delivery_detail = 'permanent' OR cause = 'recipient_unknown')
    ORDER BY seq DESC
    LIMIT 1
  )
)
WHERE (s.created_at, s.recipient_hash) < (:after_at, :after_hash) AND s.created_at >= :from
  AND +s.family = '*' AND s.outbox_id IS NOT NULL AND {suppression_in_force}
  AND (
    s.reason = 'bounced'
    -- A complaint stays the row's reason, and the bounce has ended its exemption for requested mail.
    OR (s.reason = 'complained' AND s.spares_from IS NOT 0 AND s.complained_about IS NOT NULL
      AND bounced.id IS NOT NULL)
  )
  AND (:domain IS NULL OR :domain = coalesce(
    (SELECT domain_hash FROM outbox_recipients WHERE outbox_id = s.outbox_id AND recipient_hash = s.recipient_hash),
    bounced.domain_hash
  ))
ORDER BY s.created_at DESC, s.recipient_hash DESC
LIMIT :rows_max
