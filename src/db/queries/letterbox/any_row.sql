-- Returns a row if letters wait in the letterbox.
SELECT 1 AS waiting FROM letterbox INDEXED BY letterbox_waiting WHERE closed_at IS NULL AND seq > 0 LIMIT 1
