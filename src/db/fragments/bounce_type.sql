-- Expression: why the recipient's side did not take the mail `o`, as a `BounceType`, or NULL.
CASE
  WHEN o.delivery = 'bounced' THEN iif(
    (
      SELECT min({says_mailbox_full})
      FROM (SELECT coalesce(details, '') AS said FROM receipts WHERE outbox_id = o.id AND detail = o.delivery_detail)
    ),
    'mailbox_full', coalesce(o.delivery_detail, 'undetermined')
  )
  -- An SMTP server refuses at once, so such a mail fails or waits, and has no delivery.
  WHEN o.status = 'failed' AND o.cause = 'recipient_unknown' THEN 'permanent'
  WHEN o.status = 'failed' AND o.cause = 'refused_by_server' THEN (
    -- Several lines are about several recipients, whose reasons may differ.
    SELECT iif({says_mailbox_full} AND said NOT LIKE '%' || char(10) || '%@%: 5%', 'mailbox_full', 'undetermined')
    FROM (SELECT o.cause AS code, {last_reply} AS said)
    -- All of fault.sql would nest the searches deeper than libSQL's parser allows.
    WHERE {is_refusal_of_set_up} IS NOT TRUE
  )
  WHEN o.status IN ('retry', 'dead_letter', 'expired') AND {is_refused_alone} THEN (
    SELECT iif({says_mailbox_full}, 'mailbox_full', iif(o.last_error = 'deferred_by_server', 'transient', NULL))
    FROM (SELECT {last_reply} AS said)
  )
END
