-- When the provider of these mails has room in its pace.
SELECT max(:now, coalesce((SELECT p.next_free_at FROM json_each(:ids) j
    JOIN outbox o ON o.id = j.value JOIN pace p ON p.name = {asked_provider} LIMIT 1), 0)) AS first_slot_at
