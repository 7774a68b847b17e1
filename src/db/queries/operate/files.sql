-- The files of a mail. Rust measures the content, because a Durable Object keeps a long one outside its row.
SELECT body ->> 'filename' AS name, body ->> 'contentType' AS content_type, body ->> 'contentId' IS NOT NULL AS inline,
  body ->> '$.stored.bytes' AS stored_bytes, body -> 'content' AS content
FROM attachments
WHERE outbox_id = :id AND iif(json_valid(body), json_type(body, '$.filename') = 'text', 0)
ORDER BY position
