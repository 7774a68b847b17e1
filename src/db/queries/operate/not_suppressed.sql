-- Guard: refuses to send a mail again that a suppression keeps from everybody in its `to`.
INSERT INTO guards (broken) SELECT 'suppressed' FROM json_each(:intents) j WHERE {suppression_stops_intent}
