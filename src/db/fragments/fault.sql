-- Expression: where to look for the cure of the mail `o`, which has not arrived. It is 'set_up' if another address
-- would not have helped, and otherwise 'address'. This is the only list of the faults that are about an address.
iif(
  iif(o.status IN ('sent', 'suppressed'), o.delivery = 'failed', (
    SELECT CASE
      WHEN o.status = 'failed' OR {is_refused_alone} THEN {is_refusal_of_set_up}
      ELSE 1 NOT IN (code IS 'unclear_delivery', {says_mailbox_full} IS TRUE, {fallback_refusal} IS '')
    END
    FROM (SELECT iif(o.status = 'failed', o.cause, {last_error}) AS code, {last_reply} AS said)
  )),
  'set_up', 'address'
)
