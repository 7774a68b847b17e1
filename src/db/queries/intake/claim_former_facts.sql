-- Links the caller's mails to their facts as they are hashed now, where they were recorded under another owner.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT j.value ->> '$.facts[0]', before.id
FROM json_each(:intents) j, json_each(j.value, '$.former_facts') h CROSS JOIN letter_secrets kept ON kept.fact = h.value
  CROSS JOIN outbox before ON before.id = kept.outbox_id
WHERE {is_callers}
ON CONFLICT (fact, outbox_id) DO NOTHING
