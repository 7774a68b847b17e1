-- Condition: the provider event `r` is certainly about the recipient that it names. For example, if a mail to Ann with
-- Bob in `cc` bounces for Bob, some providers still name Ann, because they just repeat the mail's `to`.
--
-- `left_out` lists the positions of the recipients who are excluded from the mail.
(
  -- The provider always names the affected recipient.
  r.is_exact
  -- The mail has a single recipient.
  OR NOT EXISTS (SELECT 1 FROM outbox_recipients recipient WHERE recipient.outbox_id = r.outbox_id)
  -- The named person got the mail, and either nobody else did, or `to` has another address, so the event does not
  -- merely repeat `to`.
  OR (
    -- `included` ranges over the recipients to whom the mail was sent. max() of a condition means "for any of them".
    SELECT coalesce(
      max(included.recipient_hash = r.recipient_hash)
      AND (
        count(DISTINCT included.recipient_hash) = 1
        OR max(included.is_to AND included.recipient_hash <> r.recipient_hash)
      ),
      0
    )
    FROM outbox sent
    CROSS JOIN outbox_recipients included ON included.outbox_id = sent.id
    WHERE sent.id = r.outbox_id AND included.position NOT IN (SELECT value FROM json_each(sent.left_out))
  )
)
