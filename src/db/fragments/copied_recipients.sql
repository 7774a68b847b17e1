-- Query: how many recipients of the mail `o` are already served by a copy that an operator made. For example, 1 if the
-- mail is for Ann and Bob, and a copy went to Ann.
--
-- A sole recipient has no row in `outbox_recipients`. Their hash is in the mail itself, and they count as position 0.
WITH served AS (
  -- {live_copies} lists the recipients of the copies of `o` that were sent or still may be.
  SELECT recipient_hash
  FROM ({live_copies})
  UNION ALL
  -- If this mail is itself a copy, an older Sealpost may have made a second one (`sibling`) for the same person.
  SELECT coalesce(sibling_recipient.recipient_hash, sibling.recipient_hash)
  FROM outbox original
  CROSS JOIN outbox sibling ON sibling.copy_of = original.id
  LEFT JOIN outbox_recipients sibling_recipient ON sibling_recipient.outbox_id = sibling.id
  WHERE original.id = o.copy_of
    AND sibling.id <> o.id
    -- Both copies stand in for the same mail, whose id is their `first_id`.
    AND sibling.first_id = o.first_id
    -- The original was closed by being copied, or had not ended when the other copy was made.
    AND (original.cause = 'replaced_by_copy' OR original.settled_at IS NULL OR original.settled_at > sibling.created_at)
    -- The other copy counts only once it has gone to all its recipients, because until then it may fail.
    AND sibling.status = 'sent'
    AND sibling.left_out IS NULL
)
-- Count the recipients of `o` who are among those served.
SELECT count(DISTINCT coalesce(recipient.position, 0))
FROM served
LEFT JOIN outbox_recipients recipient ON recipient.outbox_id = o.id
WHERE served.recipient_hash = coalesce(recipient.recipient_hash, o.recipient_hash)
