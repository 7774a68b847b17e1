-- Lists the mails of the newest bounces since :day_ago that may be the set-up's fault, as `Accepted`. Those that blame
-- it have a sample of their own, so that a newsletter's out-of-office replies do not hide them.
SELECT {accepted_columns}, {why_not_owed} IS NULL AS is_owed
FROM (
  SELECT * FROM (
    SELECT outbox_id FROM receipts INDEXED BY receipts_for_set_up
    WHERE news = 'bounced' AND fault GLOB 'set_up*' AND outbox_id IS NOT NULL AND received_at > :day_ago
    ORDER BY received_at DESC LIMIT :rows_max
  )
  UNION
  SELECT * FROM (
    SELECT outbox_id FROM receipts INDEXED BY receipts_unclear
    WHERE news = 'bounced' AND (fault = 'unclear' OR fault = 'unclear.unstated' AND detail <> 'permanent')
      AND outbox_id IS NOT NULL AND received_at > :day_ago
    ORDER BY received_at DESC LIMIT :rows_max
  )
) r
CROSS JOIN outbox o ON o.id = r.outbox_id
-- A later event may have disproved the bounce.
WHERE +o.delivery = 'bounced'
