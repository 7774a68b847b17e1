-- Expression: while a provider is paused, the error with which the other one has last refused the mail `o`, or NULL.
-- It is empty if the address is the cause. `last_error` cannot tell, since each test of the pause replaces it.
(
  SELECT iif(error = 'domain_not_verified' OR {is_refusal_of_set_up}, error, '')
  FROM (
    -- A refusal by the fallback does not keep its own code, so it is judged as under the general one.
    SELECT error, iif(provider = 'smtp', 'refused_by_server', 'request_refused') AS code, reply AS said
    FROM attempts
    WHERE outbox_id = o.id AND error IN ('fallback_refused', 'domain_not_verified')
      AND (SELECT min(scope <> 'provider:' || attempts.provider) FROM pauses WHERE scope GLOB 'provider:*')
    ORDER BY opened_at DESC
    LIMIT 1
  )
)
