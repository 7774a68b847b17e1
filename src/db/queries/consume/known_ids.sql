-- Returns those of :ids that belong to a recorded mail, for the consumer of the dead-letter queue.
SELECT o.id FROM json_each(:ids) j JOIN outbox o ON o.id = j.value
