-- Chooses the next batch of rows that changed during a backup: those after :after, up to :rows_max rows or about
-- :bytes_max bytes. The batch's end is stored in `read_until` for the following statements of the transaction.
UPDATE outbox_backup
SET
  read_at = :now,
  read_until = coalesce(
    (
      SELECT max(seq)
      FROM (
        -- `bytes_before` is the total size of the earlier changes, so the first is included however large it is.
        SELECT seq, sum(bytes) OVER (ORDER BY seq) - bytes AS bytes_before
        FROM (SELECT seq, bytes FROM outbox_changes WHERE seq > :after ORDER BY seq LIMIT :rows_max)
      )
      WHERE bytes_before < :bytes_max
    ),
    -- If there are no changes, the end stays where it was.
    :after
  )
WHERE id = 1
