-- Reads the columns from which Rust decides whether to send, postpone or end a mail. It covers the mails :ids, and
-- those that the calling Worker has claimed with :token, the most urgent first.
SELECT
  o.id, o.seq, o.family, o.template, o.recipient_hash, o.domain_hash, o.idempotency_key, o.status, o.cause,
  o.delivery,
  -- The caller's own claim does not keep it from sending, so only another Worker's is reported.
  iif(o.claim_token IS :token, NULL, o.claim_expires_at) AS claim_expires_at,
  o.next_attempt_at, o.not_before, o.not_after,
  max(o.created_at, coalesce(o.not_before, 0)) AS first_due_at, o.quota_turn_at,
  o.held_by IS NOT NULL AS was_held, o.held_by IS json_object() AS was_woken,
  -- When a cancellation was requested, and when an operator resent the mail because its outcome was unknown.
  -- {takes_verdict} is true again if that resend has ended unsent.
  o.called_off_at, iif({takes_verdict}, NULL, o.resolved_at) AS resolved_at,
  -- Whether it is part of a mass mailing, and whether it must stay out of batch calls.
  o.bulk, o.goes_alone,
  -- How many Workers have crashed while they held only this mail. `consume/claim.sql` counts them.
  o.lone_deaths,
  o.attempt_count,
  -- Some failures, such as a rate limit, are not counted in `attempt_count`, but must still lengthen the retry delay.
  -- No column counts them, so they are what is left of all the mail's claims after subtracting:
  -- - `claims_before`: the claims that must not lengthen the delay, as when the mail merely had to wait.
  -- - `attempt_count`: the claims that used up one of the mail's limited attempts.
  -- - 1: the current claim.
  max(0, o.claim_count - o.claims_before - o.attempt_count - 1) AS uncounted_attempts,
  o.claim_count, o.last_error,
  -- {ambiguous_attempts} counts the attempts with the mail's current request that may have been accepted.
  {ambiguous_attempts} AS doubts,
  -- The setting `at_least_once` sends the mail again after such an attempt, preferring a duplicate to a loss. This is
  -- then the provider that may have sent it the first time.
  o.first_copy_provider,
  -- How often each provider has refused the mail.
  o.refusals,
  -- The stored request that every retry repeats: when the provider may first have seen it, which request it is, and
  -- the provider and account that it is for.
  o.window_anchor_at, o.request_id, o.request_position, o.request_sha256, o.provider, o.provider_scope,
  -- The first mail of the batch in which the app submitted this one.
  o.batch_of,
  -- The positions of the recipients who are excluded from the mail.
  o.left_out,
  (
    -- All recipients in order, or NULL for a mail that has only one.
    SELECT nullif(
      json_group_array(
        json_object('hash', recipient_hash, 'domain_hash', domain_hash, 'is_to', json(iif(is_to, 'true', 'false')))
      ),
      '[]'
    )
    FROM (SELECT * FROM outbox_recipients WHERE outbox_id = o.id ORDER BY position)
  ) AS recipients,
  -- Whether this mail has become needless: an operator sent it because the outcome of `earlier` was unknown, and
  -- `earlier` has since proved to be sent. An original and its replacements share a `first_id`.
  EXISTS (
    SELECT 1
    FROM outbox earlier
    WHERE earlier.first_id = o.first_id
      -- A unary plus keeps SQLite from using an index on that column.
      AND +earlier.recipient_hash = o.recipient_hash
      AND +earlier.seq < o.seq
      AND +earlier.resolved_at IS NOT NULL
      AND +earlier.status = 'sent'
  ) AS earlier_was_sent
FROM outbox o
WHERE o.id IN (SELECT value FROM json_each(:ids)) OR o.claim_token = :token
ORDER BY {sending_order}, o.seq
