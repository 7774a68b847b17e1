-- Condition: the provider event `r`, such as a bounce, is certainly about the recipient that it names.
--
-- Some providers just repeat the mail's `to` in an event, whoever was affected. For a bounce that names Ann:
--
-- - The mail went to Ann alone: certain.
-- - It went to Ann, with Bob in `cc`: uncertain, because a bounce for Bob would name Ann too.
-- - It had Ann and Bob in `to`: certain, because repeating `to` would have named both.
(
  -- This provider always names the affected recipient.
  r.is_exact
  -- The mail has a single recipient: only mails with several have rows in this table.
  OR NOT EXISTS (SELECT 1 FROM outbox_recipients recipient WHERE recipient.outbox_id = r.outbox_id)
  -- Otherwise the named person must be among those to whom the mail went (`included`), and either be the only one or
  -- have somebody else in `to`. max() of a condition means "for any of them", and coalesce() turns NULL into false.
  OR (
    SELECT coalesce(
      max(included.recipient_hash = r.recipient_hash)
      AND (
        count(DISTINCT included.recipient_hash) = 1
        OR max(included.is_to AND included.recipient_hash <> r.recipient_hash)
      ),
      0
    )
    FROM outbox_recipients included
    WHERE included.outbox_id = r.outbox_id AND included.cause IS NULL
  )
)
