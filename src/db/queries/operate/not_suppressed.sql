-- Refuses an operator's copy of a mail if nobody in its `to` may be mailed. :intents is a JSON list with one item
-- `requested`, the request for that copy.
--
-- Any row inserted into `guards` violates a constraint, which aborts the transaction.
--
-- {suppression_stops_intent} is true if every `to` address is blocked for this kind of mail, for example after a
-- bounce.
INSERT INTO guards (broken)
SELECT 'suppressed'
FROM json_each(:intents) requested
WHERE {suppression_stops_intent}
