-- Condition, a part of fault.sql: another address would have got this permanent refusal too. `code` is its error code,
-- and `said` the provider's text.
CASE
  -- The refusal of a recipient is stored behind their address, and that of the content begins with its code.
  WHEN code = 'refused_by_server' THEN said GLOB '5[0-9][0-9] *'
  -- Providers also use their general codes for an address that they do not take. Only their words tell.
  WHEN code IN ('validation_error', 'invalid_parameter', 'bad_request', 'unprocessable', 'request_refused') THEN
    1 IN (said LIKE '%`from`%', said LIKE '%sender%', said LIKE '%reply%to%', said LIKE '%cc`%')
    OR 1 NOT IN (
      said LIKE '%`to`%', said LIKE '%recipient%', said LIKE '%address%', said LIKE '%domain%', said LIKE '%@%',
      said LIKE '%invalid email%'
    )
  ELSE code NOT IN ('recipient_unknown', 'suppressed_by_provider')
END
