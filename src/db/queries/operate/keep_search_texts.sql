-- Gives mails their search text, unless their letter has been removed since it was read.
UPDATE outbox SET search_text = j.value ->> 1
FROM json_each(:texts) j
WHERE outbox.seq = j.value ->> 0 AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = outbox.id)
