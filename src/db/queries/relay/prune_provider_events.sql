-- Deletes receipts by their own age. A complaint or permanent bounce without a mail is kept longer. The receipts of an
-- unknown mail are evidence, and are kept until it is resolved.
DELETE FROM receipts
WHERE event_id IN (SELECT event_id FROM receipts
  WHERE received_at <= :received_until
    AND (outbox_id IS NOT NULL OR received_at <= :grave_until OR NOT (news = 'complained' OR detail IS 'permanent'))
    AND NOT EXISTS (
      SELECT 1 FROM outbox o WHERE o.id = receipts.outbox_id AND o.status = 'unknown' AND o.resolved_at IS NULL)
  ORDER BY received_at LIMIT :rows_max)
