-- These mails with as much of their letters as a list needs.
SELECT {stored_mail}, {content_size} > :data_bytes_max AS is_cut, {listed_content} AS content
FROM json_each(:ids) j CROSS JOIN outbox o ON o.id = j.value LEFT JOIN letters l ON l.outbox_id = o.id
ORDER BY j.key
