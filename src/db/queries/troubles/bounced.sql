-- Lists the mails of the newest bounces since :day_ago that blame the set-up, as `Accepted`.
SELECT {accepted_columns}, {is_owed} AS is_owed
FROM (
  SELECT DISTINCT outbox_id FROM (
    SELECT outbox_id FROM receipts INDEXED BY receipts_for_set_up
    WHERE news = 'bounced' AND fault GLOB 'set_up*' AND outbox_id IS NOT NULL AND received_at > :day_ago
    ORDER BY received_at DESC LIMIT :rows_max
  )
) r
CROSS JOIN outbox_missed_by o ON o.id = r.outbox_id
-- A later event may have disproved the bounce.
WHERE +o.delivery = 'bounced' AND +o.fault GLOB 'set_up*'
