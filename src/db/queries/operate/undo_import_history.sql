-- Records in the history that the suppressions (blocks on mail to an address) based only on an undone import have
-- ended. It runs before undo_import_alone.sql deletes them, because no trigger records a deletion.
--
-- - {is_based_on_import} is true if the import being undone is a source of the suppression `s`, and `s` is not lifted.
-- - {other_suppression_sources} lists its remaining sources: other imports, or a block from before the imports.
INSERT INTO suppression_history (recipient_hash, family, change, reason, at)
SELECT recipient_hash, family, 'lifted', reason, :now
FROM suppressions s
WHERE {is_based_on_import} AND NOT EXISTS {other_suppression_sources}
