-- Returns those of :ids that belong to a stored mail. The ids come from queue messages that have used up their retries
-- and arrived in the dead-letter queue.
SELECT o.id FROM json_each(:ids) j JOIN outbox o ON o.id = j.value
