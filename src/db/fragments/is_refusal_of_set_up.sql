-- Condition, a part of fault.sql: another address would have got this refusal too. `code` is its error code, and `said`
-- the provider's text.
CASE
  WHEN code IN ('recipient_unknown', 'suppressed_by_provider', 'deferred_by_server') THEN false
  -- The refusal of a recipient is stored behind their address, and that of the content begins with its code.
  WHEN code = 'refused_by_server' AND said NOT GLOB '5[0-9][0-9] *' THEN false
  -- Such a text must name the address, and nothing of ours. The status x.7.x stands for a policy (RFC 3463).
  WHEN code IN ('refused_by_server', 'refusal_unexplained') THEN NOT {says_mailbox_full} AND (
    1 NOT IN (
      said LIKE '%recipient%', said LIKE '% address%', said LIKE '% mailbox%', said LIKE '%domain not found%',
      said LIKE '%invalid domain%', said LIKE '% mx %', said LIKE '%not exist%'
    )
    OR 1 IN (
      said LIKE '% send%', said LIKE '% from%', said LIKE '%reply%to%', said LIKE '% ip %', said LIKE '%authoriz%',
      said LIKE '% block%', said LIKE '% limit%', said LIKE '% quota%', said GLOB '* [45].7.*'
    )
  )
  -- Providers also use their general codes for an address that they do not take. Only their words tell.
  WHEN code IN ('validation_error', 'invalid_parameter', 'bad_request', 'unprocessable', 'request_refused') THEN
    1 IN (said LIKE '%`from`%', said LIKE '%from %', said LIKE '%sender%', said LIKE '%reply%to%', said LIKE '%cc`%')
    OR 1 NOT IN (
      said LIKE '%`to`%', said LIKE '%recipient%', said LIKE '%address%', said LIKE '%domain%', said LIKE '%@%',
      said LIKE '%invalid email%'
    )
  ELSE true
END
