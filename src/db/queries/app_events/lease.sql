-- Leases one endpoint's next deliveries, first those that were never tried.
UPDATE outbox_deliveries
SET next_try_at = :until, lease_token = :token
WHERE event_seq IN (SELECT event_seq FROM outbox_deliveries WHERE endpoint = :endpoint AND next_try_at <= :now
  ORDER BY next_try_at, event_seq LIMIT :rows_max)
