-- Query: how many recipients of the mail `o` would get it twice if it were sent now, because an operator has sent them
-- a copy. For example, 1 if the mail is for Ann and Bob, and a copy went to Ann.
--
-- Operators copy a mail that is stuck. That cancels it, but older releases left it open, so that it could still be
-- retried or copied again. Their databases can therefore have two cases:
--
-- 1. `o` is the stuck mail, and is retried although it has a copy.
-- 2. The stuck mail (`original`) was copied twice. `o` is one copy, and `sibling` is the other.
--
-- A sole recipient has no row in `outbox_recipients`, so each coalesce() falls back to the hash in the mail itself, or
-- to position 0.
WITH served AS (
  -- Case 1. {live_copies} lists the recipients of the copies of `o` that were sent or still may be.
  SELECT recipient_hash
  FROM ({live_copies})
  UNION ALL
  -- Case 2.
  SELECT coalesce(sibling_recipient.recipient_hash, sibling.recipient_hash)
  FROM outbox original
  CROSS JOIN outbox sibling ON sibling.copy_of = original.id
  LEFT JOIN outbox_recipients sibling_recipient ON sibling_recipient.outbox_id = sibling.id
  WHERE original.id = o.copy_of
    AND sibling.id <> o.id
    -- Both copies replace the same unsent mail, whose id is their `first_id`. A copy of a mail that did go out is meant
    -- as a second mail, and does not get that id.
    AND sibling.first_id = o.first_id
    -- The original was still open when it was copied: the copying canceled it ('replaced_by_copy'), or it has no end
    -- time (`settled_at`), or it ended only after the sibling was made.
    AND (original.cause = 'replaced_by_copy' OR original.settled_at IS NULL OR original.settled_at > sibling.created_at)
    -- The sibling counts only once it has been sent with no recipient left out, because until then it may fail.
    AND sibling.status = 'sent'
    AND sibling.left_out IS NULL
)
-- Count the recipients of `o` who are among those served.
SELECT count(DISTINCT coalesce(recipient.position, 0))
FROM served
LEFT JOIN outbox_recipients recipient ON recipient.outbox_id = o.id
WHERE served.recipient_hash = coalesce(recipient.recipient_hash, o.recipient_hash)
