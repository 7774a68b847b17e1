-- Chooses how many changes the statements after it read.
UPDATE outbox_backup
SET read_at = :now, read_until = coalesce((SELECT max(seq)
  FROM (SELECT seq, sum(bytes) OVER (ORDER BY seq) - bytes AS bytes_before
    FROM (SELECT seq, bytes FROM outbox_changes WHERE seq > :after ORDER BY seq LIMIT :rows_max))
  WHERE bytes_before < :bytes_max), :after)
WHERE id = 1
