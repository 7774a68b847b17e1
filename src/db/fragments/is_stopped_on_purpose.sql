-- Condition: the mail `o` was not sent because a person wanted it so: its recipient by unsubscribing, or an operator by
-- a block or a setting. A block for a bounce or a spam report is nobody's order, and nor is another recipient's block.
(
  o.cause IN ('unsubscribed', 'recipient_not_allowed', 'recipient_limit')
  -- Quiet hours would have lasted until its deadline, or it was replayed after that.
  OR o.status = 'expired' AND (o.not_after > o.settled_at OR o.replay_batch IS NOT NULL AND o.not_after <= o.created_at)
  -- It would stop at such an order now.
  OR o.cause IN ('recipient_suppressed', 'recipient_left_out') AND EXISTS (
    SELECT 1 FROM suppressions
    WHERE recipient_hash = o.recipient_hash AND family IN ('*', o.family) AND lifted_at IS NULL AND until IS NULL
      AND reason NOT IN ('bounced', 'complained')
  )
  -- While it was on its way, there were only such orders. For a `cc` whom another's block has stopped, only its end
  -- counts.
  OR o.cause IN ('recipient_suppressed', 'recipient_left_out') AND (
    SELECT min(reason NOT IN ('bounced', 'complained'))
    FROM suppression_history block
    WHERE recipient_hash = o.recipient_hash AND change = 'suppressed'
      -- A family with an unsubscribe link has no `cc`.
      AND family IN ('*', o.family, iif(o.cause = 'recipient_left_out', NULL, 'with-unsubscribe'))
      AND at <= o.settled_at AND coalesce(until > iif(o.cause = 'recipient_left_out', o.settled_at, o.created_at), true)
      AND NOT EXISTS (
        SELECT 1 FROM suppression_history later
        WHERE later.recipient_hash = block.recipient_hash AND later.seq > block.seq AND later.family = block.family
          AND later.at < iif(o.cause = 'recipient_left_out', o.settled_at, o.created_at)
      )
  ) IS true
)
