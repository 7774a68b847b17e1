-- Condition: the mail `o` was not sent because a person wanted it so: its recipient by unsubscribing, or an operator by
-- a block or a setting. A block for a bounce or a spam report is nobody's order.
(
  o.cause IN ('unsubscribed', 'recipient_not_allowed', 'recipient_limit')
  -- Quiet hours would have lasted until its deadline, or it was replayed after that.
  OR o.status = 'expired' AND (o.not_after > o.settled_at OR o.replay_batch IS NOT NULL AND o.not_after <= o.created_at)
  OR o.cause IN ('recipient_suppressed', 'recipient_left_out') AND NOT EXISTS (
    SELECT 1 FROM suppressions
    WHERE recipient_hash = {blocked_person} AND family IN ('*', 'with-unsubscribe', o.family)
      AND reason IN ('bounced', 'complained')
  )
  -- It would have left them out anyway.
  OR o.cause = 'recipient_left_out' AND EXISTS (
    SELECT 1 FROM suppressions
    WHERE recipient_hash = o.recipient_hash AND family IN ('*', o.family) AND lifted_at IS NULL AND until IS NULL
      AND reason NOT IN ('bounced', 'complained')
  )
)
