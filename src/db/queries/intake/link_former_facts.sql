-- Links the calling app's earlier mails to the current hashes of their facts, before :intents are recorded. The hashes
-- change with the app's name or settings, and a new revision must still find the codes that were sent earlier.
--
-- `letter_secrets` links a fact (a key without its revision) to the mails that carry its one-time codes or links.
INSERT INTO letter_secrets (fact, outbox_id)
SELECT j.value ->> '$.facts[0]', before.id
FROM json_each(:intents) j, json_each(j.value, '$.former_facts') h
CROSS JOIN letter_secrets kept ON kept.fact = h.value
CROSS JOIN outbox before ON before.id = kept.outbox_id
WHERE {is_callers}
ON CONFLICT (fact, outbox_id) DO NOTHING
