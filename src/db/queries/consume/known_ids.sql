-- Which of these mails exist.
SELECT o.id FROM json_each(:ids) j JOIN outbox o ON o.id = j.value
