-- Condition: the mail `o` is in no frozen batch request, or in one that was certainly not accepted.
(coalesce(o.request_id = o.idempotency_key, 1) OR NOT EXISTS (SELECT 1 FROM outbox mate
      WHERE mate.request_id = o.request_id AND (mate.doubts > 0 OR mate.status IN ('sent', 'unknown'))))
