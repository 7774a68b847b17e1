-- Subquery for erasing a person's data: each mail (`id`) that has the person as a recipient, with the `hash` of the
-- address that it has for them, whether that is in `to`, and whether an erasure has taken them out.
--
-- That address is :recipient_hash, or one that an operator's copy has linked to it. Suppose A went to ann@exmaple.org,
-- and its copies B and C to ann@example.og and ann@example.org. Each of the three addresses then finds all three mails.
-- The link holds only among those mails, because a mistyped address may be somebody else's.
(
  WITH RECURSIVE linked (id, hash) AS (
    -- {mails_to_recipient} lists the ids of the mails that have the person (:recipient_hash) as a recipient.
    SELECT id, :recipient_hash FROM {mails_to_recipient}
    UNION
    -- From a copy to its original. {corrected_recipient} is the person's address there.
    SELECT copy.copy_of, coalesce(iif(copy.recipient_hash = linked.hash, {corrected_recipient}, NULL), linked.hash)
    FROM linked
    CROSS JOIN outbox copy ON copy.id = linked.id
    WHERE copy.copy_of IS NOT NULL
    UNION
    -- From a mail to its copies.
    SELECT copy.id, iif({corrected_recipient} = linked.hash, copy.recipient_hash, linked.hash)
    FROM linked
    CROSS JOIN outbox copy ON copy.copy_of = linked.id
  )
  -- The walk also passes copies that are only for other people. A mail's sole recipient has no row in
  -- `outbox_recipients`. A unary plus keeps SQLite from using an index on that column.
  SELECT linked.id, linked.hash, coalesce(place.is_to, 1) AS is_to, coalesce(place.is_erased, 0) AS is_erased
  FROM linked
  CROSS JOIN outbox addressed ON addressed.id = linked.id
  LEFT JOIN outbox_recipients place ON place.outbox_id = linked.id AND +place.recipient_hash = linked.hash
  WHERE place.outbox_id IS NOT NULL OR +addressed.recipient_hash = linked.hash
)
