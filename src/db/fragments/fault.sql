-- Expression: where to look for the cure of the mail `o`, which did not arrive. It is 'set_up' if another address
-- would not have helped, and otherwise 'address'.
iif(
  CASE
    WHEN o.status = 'expired' THEN NOT {is_address_trouble}
    WHEN o.status <> 'failed' THEN o.delivery = 'failed'
    -- The refusal of a recipient is stored behind their address, and that of the content begins with its code.
    WHEN o.cause = 'refused_by_server' THEN {last_reply} GLOB '5[0-9][0-9] *'
    -- Providers also use their general codes for an address that they do not take.
    ELSE o.cause NOT IN (
      'recipient_unknown', 'suppressed_by_provider',
      'validation_error', 'invalid_parameter', 'bad_request', 'unprocessable', 'request_refused'
    )
  END,
  'set_up', 'address'
)
