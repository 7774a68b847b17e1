-- pending, enqueued, retry, processing (its claim ended), dead_letter -> canceled (unknown where it may
-- have been accepted). As operate/cancel, for the mails that a higher revision replaces.
WITH RECURSIVE mail (id) AS (SELECT page.id
  FROM (SELECT o.id, o.revision, max(o.revision) OVER (PARTITION BY j.value ->> 'fact') AS highest
    FROM json_each(:keys) j CROSS JOIN intent_keys known ON known.key = j.value ->> 'key'
      CROSS JOIN outbox o ON o.id = known.outbox_id) AS page
  WHERE page.revision < page.highest
  UNION SELECT again.id FROM mail JOIN outbox again ON again.resend_of = mail.id)
UPDATE outbox
SET status = iif(doubts > 0, 'unknown', 'canceled'), cause = 'canceled_by_producer', last_error = NULL,
  dead_class = NULL, settled_at = iif(doubts = 0, :now, NULL), claim_token = NULL, claim_expires_at = NULL,
  suspect = 0, lone_claim = 0, next_attempt_at = NULL, relay_at = NULL, updated_at = :now
WHERE id IN (SELECT o.id FROM mail CROSS JOIN outbox o ON o.id = mail.id
  WHERE coalesce(o.request_id = o.idempotency_key, 1)
    AND (o.status = 'dead_letter' OR (o.relay_at IS NOT NULL AND coalesce(o.claim_expires_at, 0) <= :now)))
