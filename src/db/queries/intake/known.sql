-- Which intents are recorded already.
SELECT DISTINCT j.key AS position
FROM json_each(:intents) j, json_each(j.value, '$.keys') k JOIN intent_keys known ON known.key = k.value ->> 'key'
