-- Returns a page of mails, newest first, from which `sealpost restore` counts those that its backup lacks.
SELECT seq, id, relay_at IS NOT NULL AS is_waiting FROM outbox WHERE seq < :before ORDER BY seq DESC LIMIT :rows_max
