-- Expression: the list in which the mail `o` stands, which has not arrived: 'address' or 'set_up'. A person must look
-- at an unclear refusal, so that counts as 'set_up'. A bounce does only if it blames the set-up.
iif(
  CASE
    WHEN o.delivery = 'bounced' THEN o.fault GLOB 'set_up*'
    WHEN o.status IN ('sent', 'suppressed') THEN o.delivery = 'failed'
    ELSE NOT {blames_address}
  END,
  'set_up', 'address'
)
