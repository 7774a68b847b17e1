-- Deletes the suppressions that rest on this import alone. A lifted row would keep a corrected import out.
DELETE FROM suppressions AS s WHERE {rests_on_import} AND NOT EXISTS {other_grounds}
