-- Condition: the provider event `r` is certainly about the recipient that it names. For example, if a mail to Ann with
-- Bob in `cc` bounces for Bob, some providers still name Ann, because they just repeat the mail's `to`.
--
-- `left_out` lists the positions of the recipients who are excluded from the mail.
(
  -- The provider always names the affected recipient.
  r.is_exact
  -- The mail has a single recipient.
  OR NOT EXISTS (SELECT 1 FROM outbox_recipients several WHERE several.outbox_id = r.outbox_id)
  -- The named person got the mail, and either nobody else did, or `to` has another address, so the event does not
  -- merely repeat `to`.
  OR (
    -- `got` ranges over the recipients to whom the mail was sent. max() of a condition means "for any of them".
    SELECT coalesce(
      max(got.recipient_hash = r.recipient_hash)
      AND (count(DISTINCT got.recipient_hash) = 1 OR max(got.is_to AND got.recipient_hash <> r.recipient_hash)),
      0
    )
    FROM outbox sent
    CROSS JOIN outbox_recipients got ON got.outbox_id = sent.id
    WHERE sent.id = r.outbox_id AND got.position NOT IN (SELECT value FROM json_each(sent.left_out))
  )
)
