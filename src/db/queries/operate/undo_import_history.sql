-- Records in the history that the suppressions based only on an undone import have ended. It runs before
-- undo_import_alone.sql deletes them, because no trigger records a deletion.
INSERT INTO suppression_history (recipient_hash, family, change, reason, at)
SELECT recipient_hash, family, 'lifted', reason, :now
FROM suppressions s
WHERE {is_based_on_import} AND NOT EXISTS {other_suppression_sources}
