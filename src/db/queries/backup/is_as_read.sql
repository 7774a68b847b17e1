-- Aborts the transaction if the backup state differs from the parameters, which the caller read earlier: a concurrent
-- backup, restore or move has then changed it. Any insert into `guards` fails.
INSERT INTO guards (broken)
SELECT 'backup' FROM outbox_backup
WHERE id = 1 AND (closed_by IS NOT :closed_by OR loading IS NOT :loading OR restored <> :restored OR moves <> :moves)
