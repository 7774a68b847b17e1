-- Selects the next mails when an operator sends again what has bounced for a fault of the set-up, or by a server's
-- mistake, and what has gone without somebody. The newest come first, so that a run never meets its own copies if they
-- bounce too. :after_seq is the previous page's last mail.
--
-- `recipients` lists the hashes of those who are to get it. Without any, `why_not_retryable` says why.
WITH in_scope AS NOT MATERIALIZED (
  SELECT o.*, mail.settled_at AS ended_at, mail.seq AS mail_seq, mail.id AS mail_id
  FROM unreached_mails mail
  CROSS JOIN outbox_people o ON o.seq = mail.seq
  WHERE +mail.pruned_at IS NULL AND NOT o.is_erased
    AND mail.settled_at >= :ended_from
    AND (:family IS NULL OR +mail.family = :family)
    AND (SELECT {is_of_app} FROM outbox WHERE seq = mail.seq)
    AND +mail.created_at BETWEEN :recorded_from AND :recorded_until
    -- The undo of an incident takes only the people whose blocks of that span and domain were lifted.
    AND (:bounced_from IS NULL OR (
      EXISTS (
        SELECT 1 FROM suppressions
        WHERE recipient_hash = {blocked_person} AND family = '*'
          AND +created_at BETWEEN :bounced_from AND :bounced_until
          -- What they missed before belongs to another incident.
          AND (outbox_id = mail.id OR max(coalesce(o.delivery_at, 0), mail.settled_at) >= :bounced_from)
      )
      AND EXISTS (SELECT 1 FROM ({lifted_bounces}) WHERE lifted_at >= :bounced_from)
      AND (:domain IS NULL OR :domain = iif(o.cause = 'recipient_left_out', mail.domain_hash, o.domain_hash))
    ))
    AND CASE
      -- It has not gone out, and cannot as a whole, since another recipient has a copy.
      WHEN mail.status <> 'sent' AND o.cause <> 'recipient_suppressed'
        AND EXISTS (SELECT 1 FROM outbox WHERE copy_of = o.id AND copy_for NOT IN ('', o.person))
        THEN NOT {is_not_meant}
      WHEN o.delivery = 'bounced' AND o.fault GLOB 'set_up*' THEN true
      -- The provider has refused somebody in `cc` or `bcc`, so it went without them all.
      WHEN o.cause = 'copies_left_out' THEN true
      -- The provider's own list has dropped it, on which such a bounce may have put the person.
      WHEN o.delivery = 'suppressed' OR o.fault = 'unclear.suppressed' OR o.cause = 'suppressed_by_provider'
        THEN EXISTS (
          SELECT 1
          FROM (
            SELECT * FROM outbox WHERE recipient_hash = o.recipient_hash AND seq < o.seq ORDER BY seq DESC LIMIT 100
          )
          WHERE delivery = 'bounced' AND fault GLOB 'set_up*'
        )
        OR EXISTS (
          SELECT 1 FROM outbox_recipients
          WHERE recipient_hash = o.recipient_hash AND delivery = 'bounced' AND fault GLOB 'set_up*'
            AND delivery_at <= coalesce(o.delivery_at, o.settled_at)
        )
        OR EXISTS (SELECT 1 FROM ({lifted_bounces}) WHERE bounced_at <= o.settled_at)
      -- It has caused a block that is lifted now.
      WHEN o.delivery_detail = 'permanent' OR o.cause = 'recipient_unknown'
        THEN EXISTS (SELECT 1 FROM ({lifted_bounces}) WHERE lifted_at >= o.settled_at)
      -- A block has stopped it that is gone, or of which only a spam report is left.
      WHEN o.cause IN ('recipient_suppressed', 'recipient_left_out') THEN NOT {is_not_meant} AND (
        NOT EXISTS (
          SELECT 1 FROM suppressions
          WHERE recipient_hash = {blocked_person} AND family = '*' AND reason IN ('bounced', 'complained')
            AND {suppression_in_force}
        )
        OR EXISTS (SELECT 1 FROM ({lifted_bounces}) WHERE o.settled_at BETWEEN bounced_at AND lifted_at)
      )
    END
),
judged AS NOT MATERIALIZED (
  SELECT mail_id AS id, mail_seq AS seq, ended_at, copy_of, recipient_hash, coalesce({why_not_owed}, CASE
      -- The other of two copies may have arrived.
      WHEN o.first_copy_provider IS NOT NULL OR o.resend > 0 OR o.cause = 'verdict_not_sent'
        THEN 'was_unknown'
      WHEN {may_be_replaced} THEN 'maybe_replaced'
      -- A person who has asked for another link or code needs only the newest.
      WHEN {is_urgent} AND EXISTS (
        SELECT 1 FROM (SELECT * FROM outbox WHERE recipient_hash = o.recipient_hash AND seq > o.seq LIMIT 100) newer
        WHERE newer.family = o.family AND newer.copy_of IS NULL
          AND (
            newer.status NOT IN ('failed', 'suppressed', 'expired', 'canceled') OR newer.cause = 'recipient_suppressed'
          )
      ) THEN 'maybe_replaced'
    END) AS why
  FROM in_scope o
)
SELECT id, seq, iif(count(why) = count(*), max(why), NULL) AS why_not_retryable,
  json_group_array(DISTINCT recipient_hash) FILTER (WHERE why IS NULL) AS recipients
FROM judged person
WHERE (ended_at, seq) < (
    iif(:after_seq = 0, :ended_until, (SELECT settled_at FROM outbox WHERE seq = :after_seq)),
    iif(:after_seq = 0, 9223372036854775807, :after_seq)
  )
  -- A copy that was dropped or stopped is left to its original, if this run is going to send that to the same address.
  AND NOT EXISTS (
    SELECT 1 FROM judged original
    WHERE original.id = person.copy_of AND +original.recipient_hash = person.recipient_hash AND original.why IS NULL
  )
GROUP BY ended_at, seq
ORDER BY ended_at DESC, seq DESC
LIMIT :rows_max
