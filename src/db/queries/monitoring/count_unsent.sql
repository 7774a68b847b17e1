-- Counts the mails that have ended since :since without being sent, although they are still wanted, among the newest
-- :rows_max that have not arrived.
SELECT
  count(*) AS mails_read,
  count(*) FILTER (
    WHERE CASE WHEN status = 'sent' OR status <> 'suppressed' AND {is_stopped_on_purpose} THEN false ELSE {is_owed} END
  ) AS mails
FROM (SELECT seq FROM unreached_mails WHERE settled_at >= :since ORDER BY settled_at DESC LIMIT :rows_max)
CROSS JOIN outbox o USING (seq)
