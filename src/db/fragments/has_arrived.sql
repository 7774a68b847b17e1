-- Condition: the mail `m` is known to have arrived, or another system has sent it.
(
  m.status = 'external'
  OR m.delivery IN ('delivered', 'complained')
  -- `delivery` keeps a failure even if the mail is reported as delivered afterwards. A delivery before the failure
  -- proves nothing, because some servers accept a mail and then return it. Nor does one to another of several
  -- recipients.
  OR (
    m.delivery IN ('failed', 'suppressed', 'bounced')
    AND EXISTS (
      SELECT 1 FROM receipts later
      WHERE later.outbox_id = m.id AND later.at >= m.delivery_at AND +later.news = 'delivered'
    )
    AND NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = m.id)
  )
)
