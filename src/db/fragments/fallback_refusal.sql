-- Expression: while a provider is paused, the error with which the other one has last refused the mail `o`, or NULL.
-- It is empty if the address is the cause. `last_error` cannot tell, since each test of the pause replaces it.
(
  SELECT CASE error
    WHEN 'deferred_by_server' THEN ''
    WHEN 'fallback_refused' THEN iif({is_refusal_of_set_up}, error, '')
    -- Its words must blame the address, and other mail must have been accepted meanwhile.
    WHEN 'refusal_unexplained' THEN iif(
      1 IN (said LIKE '%recipient%', said LIKE '%illegal%', said LIKE '%invalid%address%')
        AND 1 NOT IN (said LIKE '%from%', said LIKE '%sender%', said LIKE '%authoriz%', said LIKE '%limit%')
        AND EXISTS (SELECT 1 FROM outbox INDEXED BY outbox_sent WHERE status = 'sent' AND settled_at > o.created_at),
      '', error
    )
    ELSE error
  END
  FROM (
    -- `fallback_refused` is stored in place of the provider's code, so the refusal is judged as under the general one.
    SELECT error, iif(provider = 'smtp', 'refused_by_server', 'request_refused') AS code, reply AS said
    FROM attempts
    WHERE outbox_id = o.id AND (outcome = 'refused' OR error = 'domain_not_verified')
      AND (SELECT min(scope <> 'provider:' || attempts.provider) FROM pauses WHERE scope GLOB 'provider:*')
    ORDER BY opened_at DESC
    LIMIT 1
  )
)
