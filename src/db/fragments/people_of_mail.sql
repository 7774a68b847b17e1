-- A JSON list of the hashes of all recipients of the mail `o`, each once.
(SELECT json_group_array(hash) FROM (SELECT o.recipient_hash AS hash
    UNION SELECT r.recipient_hash FROM outbox_recipients r WHERE r.outbox_id = o.id))
