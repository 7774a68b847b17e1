-- The id of the mail that the intent `j` repeats, or NULL: that of its first known key.
(SELECT known.outbox_id FROM json_each(j.value, '$.keys') k
    CROSS JOIN intent_keys known ON known.key = k.value ->> 'key' ORDER BY k.key LIMIT 1)
