-- Expression: while a provider is paused, the error with which the other one has last refused the mail `o`, or NULL.
-- It is empty if the address is the cause. `last_error` cannot tell, since each test of the pause replaces it. An
-- expired mail keeps its last refusal after the pause.
(
  SELECT CASE
    WHEN error NOT IN ('fallback_refused', 'refusal_unexplained', 'deferred_by_server') THEN error
    -- Only other mail can show that the account works.
    WHEN error = 'refusal_unexplained'
      AND NOT EXISTS (SELECT 1 FROM outbox INDEXED BY outbox_sent WHERE status = 'sent' AND settled_at > o.created_at)
      THEN error
    ELSE iif({is_refusal_of_set_up}, error, '')
  END
  FROM (
    -- `fallback_refused` is stored in place of the provider's code, so the refusal is judged as under the general one.
    SELECT
      error, reply AS said,
      iif(error <> 'fallback_refused', error, iif(provider = 'smtp', 'refused_by_server', 'request_refused')) AS code
    FROM attempts
    WHERE outbox_id = o.id AND (outcome = 'refused' OR error = 'domain_not_verified')
      AND (
        o.status = 'expired'
        OR (SELECT min(scope <> 'provider:' || attempts.provider) FROM pauses WHERE scope GLOB 'provider:*')
      )
    ORDER BY opened_at DESC
    LIMIT 1
  )
)
