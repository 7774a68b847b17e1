-- Ends a recipient's waiting mails of a family when they unsubscribe from it. A mail becomes `suppressed`, or `unknown`
-- if it may have been accepted. Only their newest :rows_max mails are checked, and a mail that a Worker is sending is
-- left to that Worker.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `suspect` and the `lone_` columns track whether a mail crashes Workers.
-- - `request_id` differs from `idempotency_key` only for a mail in a batch request.
UPDATE outbox
SET
  status = iif(doubts > 0, 'unknown', 'suppressed'),
  cause = 'unsubscribed', last_error = 'unsubscribed',
  settled_at = iif(doubts = 0, :now, NULL),
  claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0, next_attempt_at = NULL, relay_at = NULL,
  updated_at = :now
WHERE id IN (
  SELECT o.id
  FROM {subscriber} known
  CROSS JOIN outbox o
    ON o.seq IN (
      SELECT seq
      FROM outbox
      WHERE recipient_hash = known.recipient_hash
      ORDER BY seq DESC
      LIMIT :rows_max
    )
  WHERE o.family = known.family
    AND o.relay_at IS NOT NULL
    AND coalesce(o.claim_expires_at, 0) <= :now
    -- A batch request in doubt must be repeated for its other mails (`must_be_repeated_for_others` in Rust).
    AND NOT (o.bulk = 0 AND o.doubts > 0 AND o.request_id <> o.idempotency_key)
    -- A mail with several recipients is left to the consumer too.
    AND NOT EXISTS (SELECT 1 FROM outbox_recipients r WHERE r.outbox_id = o.id)
)
RETURNING id, status
