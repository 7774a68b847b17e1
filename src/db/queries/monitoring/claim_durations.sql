-- How long each of the newest claims took that ended in a sent or failed mail, in ms. NULL if its beginning is pruned.
SELECT s.at - (SELECT claimed.at FROM events claimed
    WHERE claimed.outbox_id = s.outbox_id AND claimed.seq < s.seq AND claimed.to_status = 'processing'
    ORDER BY claimed.seq DESC LIMIT 1) AS ms
FROM events s INDEXED BY events_settled
WHERE from_status = 'processing' AND to_status IN ('sent', 'failed') AND seq > 0
ORDER BY seq DESC LIMIT :rows_max
