-- Lists the newest :rows_max changes of a recipient's suppressions (blocks on mail to an address), the oldest first.
SELECT family, change, reason, until, outbox_id, at
FROM (SELECT * FROM suppression_history WHERE recipient_hash = :recipient_hash ORDER BY seq DESC LIMIT :rows_max)
ORDER BY seq
