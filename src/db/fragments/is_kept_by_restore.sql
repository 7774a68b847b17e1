-- Condition: a restore keeps what has become of the mail `o`.
(
  {may_have_gone_out}
  -- It had ended when its recipient was erased. In the backup it may still wait, and could then not be erased again.
  OR EXISTS (SELECT 1 FROM outbox_kept_erasures e WHERE e.subject = o.recipient_hash AND e.at >= o.settled_at)
  -- An interrupted restore has kept it, and `o` is the older version from that one's backup.
  OR EXISTS (SELECT 1 FROM outbox_kept_mails k WHERE k.created_at = +o.created_at AND k.id = +o.id)
)
