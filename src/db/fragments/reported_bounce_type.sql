-- Expression: the bounce type that goes with the state that a search shows for the mail `o`. If an operator has sent a
-- replacement, that is its type.
iif(
  o.first_id IS NULL AND o.delivery IS NOT 'bounced' AND (o.status = 'sent' OR o.last_error IS NULL), NULL,
  (
    SELECT (SELECT {bounce_type} FROM outbox o WHERE o.seq = shown_seq)
    FROM (SELECT coalesce((SELECT reported.seq {from_reported_mail}), o.seq) AS shown_seq)
  )
)
