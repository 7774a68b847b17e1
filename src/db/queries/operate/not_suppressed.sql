-- Guard: refuses an operator's copy of a mail (the one item of :intents) if all its `to` recipients are suppressed.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
INSERT INTO guards (broken)
SELECT 'suppressed'
FROM json_each(:intents) j
WHERE {suppression_stops_intent}
