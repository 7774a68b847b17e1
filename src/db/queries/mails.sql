-- Reads the columns from which Rust decides a mail's next step, for the mails :ids and those that the claim :token
-- holds, the most urgent first.
--
-- - `doubts` counts the attempts that the provider may have accepted.
-- - `first_copy_provider` is set if the mail is sent a second time on purpose (`at_least_once`).
-- - `lone_deaths` counts the crashes while the mail ran in isolation.
-- - `window_anchor_at` is when the provider may first have seen the request.
-- - `first_id` links an original mail and the mails that operators sent in its place.
-- - `left_out` lists the positions of the recipients who are excluded from the mail.
-- - A unary plus keeps SQLite from using an index on that column.
SELECT
  o.id, o.seq, o.family, o.template, o.recipient_hash, o.domain_hash, o.idempotency_key, o.status, o.cause,
  o.delivery,
  iif(o.claim_token IS :token, NULL, o.claim_expires_at) AS claim_expires_at,
  o.next_attempt_at, o.not_before, o.not_after, o.called_off_at, o.resolved_at, o.bulk, o.goes_alone,
  -- An expired claim in isolation (`lone_claim`) counts as a crash at once.
  o.lone_deaths + (o.status = 'processing' AND o.lone_claim = 1 AND o.claim_token IS NOT :token) AS lone_deaths,
  o.attempt_count,
  -- Earlier claims that ended without a counted attempt. They lengthen the backoff.
  max(0, o.claim_count - o.claims_before - o.attempt_count - 1) AS idle_claims,
  o.claim_count, o.last_error, {ambiguous_attempts} AS doubts, o.first_copy_provider, o.refusals, o.window_anchor_at,
  o.request_id, o.request_position, o.request_sha256, o.provider, o.provider_scope, o.batch_of, o.left_out,
  (
    SELECT nullif(
      json_group_array(
        json_object(
          'hash', r.recipient_hash, 'domain_hash', r.domain_hash, 'is_to', json(iif(r.is_to, 'true', 'false'))
        )
      ),
      '[]'
    )
    FROM (SELECT * FROM outbox_recipients WHERE outbox_id = o.id ORDER BY position) r
  ) AS recipients,
  -- Whether an `unknown` mail that this one repeats has turned out to be sent.
  EXISTS (
    SELECT 1
    FROM outbox e
    WHERE e.first_id = o.first_id
      AND +e.recipient_hash = o.recipient_hash
      AND +e.seq < o.seq
      AND +e.resolved_at IS NOT NULL
      AND +e.status = 'sent'
  ) AS earlier_was_sent,
  -- How many of the recipients have got, or may still get, an operator's copy of this mail.
  (
    SELECT count(DISTINCT coalesce(own.position, 0))
    FROM (
      SELECT recipient_hash
      FROM ({live_copies})
      UNION ALL
      -- Earlier releases made several copies of a dead letter for one person. Such a sibling counts once it was sent to
      -- all its recipients, because until then it may still fail.
      SELECT coalesce(named.recipient_hash, again.recipient_hash)
      FROM outbox mail
      CROSS JOIN outbox again ON again.copy_of = mail.id
      LEFT JOIN outbox_recipients named ON named.outbox_id = again.id
      WHERE mail.id = o.copy_of
        AND again.id <> o.id
        AND again.first_id = o.first_id
        AND (mail.cause = 'replaced_by_copy' OR coalesce(mail.settled_at > again.created_at, 1))
        AND again.status = 'sent'
        AND again.left_out IS NULL
    ) AS live
    LEFT JOIN outbox_recipients own ON own.outbox_id = o.id
    WHERE live.recipient_hash = coalesce(own.recipient_hash, o.recipient_hash)
  ) AS copied_recipients
FROM outbox o
WHERE o.id IN (SELECT value FROM json_each(:ids)) OR o.claim_token = :token
ORDER BY o.priority, o.seq
