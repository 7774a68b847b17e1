-- A mail that was sent twice on purpose has not failed because a provider dropped one copy, if the other was accepted
-- in its place or was delivered. Such an event counts only as that copy's acceptance, before all other events.
UPDATE receipts SET news = 'sent', at = (SELECT created_at FROM outbox WHERE id = receipts.outbox_id)
WHERE outbox_id IS NOT NULL AND processed_at IS NULL AND news IN ('failed', 'suppressed')
  AND EXISTS (SELECT 1 FROM outbox o WHERE o.id = receipts.outbox_id AND o.first_copy_provider IS NOT NULL
    AND (EXISTS (SELECT 1 FROM attempts a
        WHERE a.outbox_id = o.id AND a.request_id = o.request_id AND a.provider_message_id <> receipts.message_id)
      OR EXISTS (SELECT 1 FROM receipts other
        WHERE other.outbox_id = o.id AND other.news = 'delivered' AND other.message_id <> receipts.message_id)))
