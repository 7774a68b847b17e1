-- Undoes an import for the suppressions that are based on nothing else. They are deleted rather than lifted, because a
-- corrected import would skip lifted ones.
DELETE FROM suppressions AS s
WHERE {is_based_on_import} AND NOT EXISTS {other_suppression_sources}
