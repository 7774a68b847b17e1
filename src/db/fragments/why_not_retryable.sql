-- Expression: a code for why an operator cannot retry the mail `o`, or NULL if they can. A dead letter (an unsent mail
-- that waits for an operator) can always be retried. A mail that failed, or that an operator canceled in bulk
-- ('purged'), can be retried unless it might arrive twice or is obsolete.
--
-- A unary plus keeps SQLite from using an index on that column.
CASE
  WHEN o.status = 'dead_letter' THEN NULL
  WHEN o.status <> 'failed' AND o.cause <> 'purged' THEN 'not_dead'
  -- The mail was canceled or replaced.
  WHEN o.called_off_at IS NOT NULL THEN 'called_off'
  -- Its content, in `letters`, has been deleted.
  WHEN NOT EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id) THEN 'letter_gone'
  -- The provider may have accepted it after all: it failed only by an operator's judgement, or it is part of a batch
  -- request that may have been accepted (NOT {may_end_alone}).
  WHEN o.cause = 'verdict_not_sent' OR NOT {may_end_alone} THEN 'was_unknown'
  -- Another mail has taken its place: an operator's copy (unless an operator has canceled that copy),
  WHEN EXISTS (SELECT 1 FROM outbox WHERE copy_of = o.id AND +cause <> 'canceled_by_operator')
    -- or an unfinished mail (`relay_at` is set) to which the app gave the same `id` (hashed in `send_id`),
    OR EXISTS (SELECT 1 FROM outbox WHERE send_id = o.send_id AND relay_at IS NOT NULL)
    -- or a newer, sent or unfinished mail to this person that stems from the same original (`first_id`).
    OR EXISTS (
      SELECT 1
      FROM outbox other
      WHERE other.first_id = o.first_id
        AND +other.recipient_hash = o.recipient_hash
        AND (other.seq > o.seq OR other.status = 'sent' OR coalesce(other.settled_at, other.resolved_at) IS NULL)
    )
    THEN 'already_sent_again'
  -- One of the next 100 mails to the recipient may replace it: one with the same `send_id`, or one of the same kind
  -- with a higher `revision`. The stored hashes do not show whether that revision corrects this very mail.
  WHEN EXISTS (
    SELECT 1
    FROM outbox later
    WHERE
      later.seq IN (
        SELECT seq
        FROM outbox
        WHERE recipient_hash = o.recipient_hash AND seq > o.seq
        ORDER BY seq
        LIMIT 100
      )
      AND (
        +later.send_id = o.send_id
        OR (
          +later.family = o.family
          AND later.revision > o.revision
          -- A revision from before the bulk cancellation does not count, because both mails would have been sent.
          AND (o.status = 'failed' OR +later.created_at >= o.settled_at)
        )
      )
  )
    THEN 'maybe_replaced'
END
