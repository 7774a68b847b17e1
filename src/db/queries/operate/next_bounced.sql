-- Selects the next mails when an operator sends again what has bounced for a fault of the set-up, or by a server's
-- mistake. The newest come first, so that a run never meets its own copies if they bounce too. :after_seq is the
-- previous page's last mail.
--
-- `why_not_retryable` is NULL if the mail can be sent again.
WITH in_scope AS NOT MATERIALIZED (
  SELECT *
  FROM unreached_mails o
  WHERE +pruned_at IS NULL
    AND settled_at >= :ended_from
    AND (:family IS NULL OR +family = :family)
    AND {is_of_app}
    AND +created_at BETWEEN :recorded_from AND :recorded_until
    AND CASE
      WHEN delivery = 'bounced' AND fault GLOB 'set_up*' THEN true
      -- The provider's own list has dropped it, on which such a bounce may have put the person.
      WHEN delivery = 'suppressed' OR fault = 'unclear.suppressed' OR cause = 'suppressed_by_provider'
        THEN EXISTS (
          SELECT 1
          FROM (
            SELECT * FROM outbox WHERE recipient_hash = o.recipient_hash AND seq < o.seq ORDER BY seq DESC LIMIT 100
          )
          WHERE delivery = 'bounced' AND fault GLOB 'set_up*'
        )
        OR EXISTS (SELECT 1 FROM ({lifted_bounces}) WHERE bounced_at <= o.settled_at)
      -- It has caused a block that is lifted now, or was stopped by one.
      WHEN delivery_detail = 'permanent' OR cause = 'recipient_unknown'
        THEN EXISTS (SELECT 1 FROM ({lifted_bounces}) WHERE lifted_at >= o.settled_at)
      WHEN cause = 'recipient_suppressed'
        THEN EXISTS (SELECT 1 FROM ({lifted_bounces}) WHERE o.settled_at BETWEEN bounced_at AND lifted_at)
    END
),
judged AS NOT MATERIALIZED (
  SELECT id, seq, settled_at, copy_of, recipient_hash, coalesce({why_not_owed}, CASE
      -- Another recipient, or the other of two copies, may have arrived.
      WHEN o.status = 'sent' AND EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id)
        THEN 'several_recipients'
      WHEN o.first_copy_provider IS NOT NULL OR o.resend_of IS NOT NULL THEN 'was_unknown'
      WHEN {may_be_replaced} THEN 'maybe_replaced'
      -- A person who has asked for another link or code needs only the newest.
      WHEN {is_urgent} AND EXISTS (
        SELECT 1 FROM (SELECT * FROM outbox WHERE recipient_hash = o.recipient_hash AND seq > o.seq LIMIT 100) newer
        WHERE newer.family = o.family AND newer.copy_of IS NULL
          AND (
            newer.status NOT IN ('failed', 'suppressed', 'expired', 'canceled') OR newer.cause = 'recipient_suppressed'
          )
      ) THEN 'maybe_replaced'
    END) AS why_not_retryable
  FROM in_scope o
)
SELECT id, seq, why_not_retryable
FROM judged mail
WHERE (settled_at, seq) < (
    iif(:after_seq = 0, :ended_until, (SELECT settled_at FROM outbox WHERE seq = :after_seq)),
    iif(:after_seq = 0, 9223372036854775807, :after_seq)
  )
  -- A copy that was dropped or stopped is left to its original, if this run is going to send that to the same person.
  AND NOT EXISTS (
    SELECT 1 FROM judged original
    WHERE original.id = mail.copy_of AND +original.recipient_hash = mail.recipient_hash
      AND original.why_not_retryable IS NULL
  )
ORDER BY settled_at DESC, seq DESC
LIMIT :rows_max
