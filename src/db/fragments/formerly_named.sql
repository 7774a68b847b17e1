-- The id of the caller's open mail that has the send's name of the intent `j`, hashed under another owner.
SELECT before.id FROM json_each(j.value, '$.former_send_ids') h
    CROSS JOIN outbox before ON before.send_id = h.value AND before.relay_at IS NOT NULL
  WHERE {is_callers}
