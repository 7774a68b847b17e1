-- Expression: where to look for the cure of the mail `o`, which has not arrived. It is 'set_up' if another address
-- would not have helped, and otherwise 'address'. This is the only list of the faults that are about an address.
iif(
  CASE
    WHEN o.status IN ('sent', 'suppressed') THEN o.delivery = 'failed'
    -- The status 5.7.x stands for a server's policy (RFC 3463), as with a block list.
    WHEN o.status = 'expired'
      AND (SELECT said LIKE '% 5.7.%' AND said NOT LIKE '%recipient%' FROM (SELECT {last_reply} AS said)) THEN true
    WHEN o.status <> 'failed' THEN NOT (
      {is_address_trouble}
      OR o.last_error IS 'unclear_delivery'
      OR (SELECT {says_mailbox_full} FROM (SELECT coalesce({last_reply}, '') AS said))
    )
    ELSE (SELECT {is_refusal_of_set_up} FROM (SELECT o.cause AS code, {last_reply} AS said))
  END,
  'set_up', 'address'
)
