-- Undoes an import for the suppressions (blocks on mail to an address) that are based on nothing else. They are deleted
-- rather than lifted, because a corrected import would skip lifted ones.
--
-- - {is_based_on_import} is true if the import being undone is a source of the suppression `s`, and `s` is not lifted.
-- - {other_suppression_sources} lists its remaining sources: other imports, or a block from before the imports.
DELETE FROM suppressions AS s
WHERE {is_based_on_import} AND NOT EXISTS {other_suppression_sources}
