-- Marks waiting mails and dead letters as `external` when a backfill (:intents) reports that another system has sent
-- them. Mails that operators sent in their place end the same way.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `relay_at` is when the relay next checks a mail. It is set only while the mail is waiting or being sent.
-- - `suspect` and the `lone_` columns track whether a mail crashes Workers.
WITH RECURSIVE {known_mails}
UPDATE outbox
SET
  status = 'external', cause = 'backfilled', last_error = NULL, dead_class = NULL, settled_at = :now,
  claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0, next_attempt_at = NULL, relay_at = NULL,
  updated_at = :now
WHERE id IN (
  SELECT o.id
  FROM mail
  CROSS JOIN outbox o ON o.id = mail.id
  WHERE o.doubts = 0
    AND (o.status = 'dead_letter' OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now))
    -- A mail stays unchanged if any mail of its provider request is being sent or may have been accepted. Otherwise the
    -- next claim discards the request, and its other mails continue without this one.
    AND NOT EXISTS (
      SELECT 1
      FROM outbox m
      WHERE m.request_id = o.request_id
        AND (m.doubts > 0 OR m.status IN ('sent', 'unknown') OR m.claim_expires_at > :now)
    )
)
