-- Condition, a part of fault.sql: another address would have got this refusal too. `code` is its error code, and `said`
-- the provider's text. A mail server's refusal of a recipient is stored behind their address, and any other begins with
-- its code.
CASE
  WHEN code = 'refused_by_server' THEN said GLOB '5[0-9][0-9] *'
  WHEN code = 'refusal_unexplained' AND {says_mailbox_full} THEN false
  -- Such a refusal may be about our account. The status 5.7.x stands for a policy (RFC 3463), as with a block list.
  WHEN code = 'refusal_unexplained' AND 1 IN (
    said LIKE '% send%', said LIKE '% from %', said LIKE '%authoriz%', said LIKE '% limit%', said LIKE '% quota%',
    said LIKE '% 5.7.%'
  ) THEN true
  -- Providers also use their general codes for an address that they do not take. Only their words tell.
  WHEN code IN (
    'validation_error', 'invalid_parameter', 'bad_request', 'unprocessable', 'request_refused', 'refusal_unexplained'
  ) THEN
    1 IN (said LIKE '%`from`%', said LIKE '%sender%', said LIKE '%reply%to%', said LIKE '%cc`%')
    OR 1 NOT IN (
      said LIKE '%`to`%', said LIKE '%recipient%', said LIKE '%address%', said LIKE '%domain%', said LIKE '%@%',
      said LIKE '%invalid email%'
    )
  ELSE code NOT IN ('recipient_unknown', 'suppressed_by_provider', 'deferred_by_server')
END
