-- Query: a row for each recipient of the newest :mails_max mails that a family sent in `period`, from which its bounce
-- or complaint rate is computed. `period.code` says which of the two. `person` is NULL unless that result is theirs.
-- One that may be anybody's counts for the first recipient.
SELECT CASE iif(period.code = 'bounces_high', 'bounced', 'complained')
  WHEN iif(o.delivery_detail IS 'transient', NULL, o.delivery) THEN o.recipient_hash
  WHEN iif(o.position = 0 AND mail.delivery_detail IS NOT 'transient', o.unclear, NULL) THEN o.recipient_hash
END AS person
FROM (
  SELECT seq, delivery_detail
  FROM outbox INDEXED BY outbox_sent
  WHERE status = 'sent' AND settled_at >= period.since AND family = period.family
    -- The mail's first attempt (`window_anchor_at`) came after an operator last lifted the family's pause.
    AND coalesce(window_anchor_at, settled_at) > period.lifted_at
  ORDER BY settled_at DESC
  LIMIT :mails_max
) mail
CROSS JOIN outbox_people o ON o.seq = mail.seq
WHERE o.status = 'sent'
