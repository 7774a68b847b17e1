-- Writes the end of the suppressions that rest on this import alone into their history.
INSERT INTO suppression_history (recipient_hash, family, change, reason, at)
SELECT recipient_hash, family, 'lifted', reason, :now FROM suppressions s
WHERE {rests_on_import} AND NOT EXISTS {other_grounds}
