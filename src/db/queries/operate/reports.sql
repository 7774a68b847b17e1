-- Lists for an operator the newest texts from providers and mail servers about a mail: the responses to its attempts,
-- and the details of events such as bounces. SMTP bounces are left out, because they only repeat a line of the
-- response.
--
-- The list also lacks the response to a batch, which may quote another person's mail, and events that arrived before
-- Sealpost knew their mail.
--
-- `receipts` holds the provider events: reports about a mail, such as a delivery or a bounce. `news` is their type.
SELECT at, kind, provider, reply, details, fault
FROM (
  SELECT closed_at AS at, 'attempt' AS kind, provider, reply, NULL AS details, fault
  FROM attempts
  WHERE outbox_id = :id AND reply IS NOT NULL
  UNION ALL
  -- `at` comes from the provider's clock, so it is capped at the time when the event arrived.
  SELECT min(at, received_at), news, provider, NULL, details, fault
  FROM receipts
  WHERE outbox_id = :id AND details IS NOT NULL AND news NOT IN ('opened', 'clicked') AND provider <> 'smtp'
    -- record_left_out.sql writes these in Sealpost's own words.
    AND event_id IS NOT outbox_id || '.' || recipient_hash
) AS report
ORDER BY at DESC
LIMIT :rows_max
