-- The files of a mail. Four characters of base64 are three bytes. A Durable Object keeps a long content outside
-- its row, where SQL cannot measure it, so only such a content is returned.
SELECT position, body ->> 'filename' AS name, body ->> 'contentType' AS content_type,
  body ->> 'contentId' IS NOT NULL AS inline,
  coalesce(body ->> '$.stored.bytes',
    iif(json_type(body, '$.content') = 'text', length(rtrim(body ->> 'content', '=')) * 3 / 4, NULL)) AS bytes,
  iif(json_type(body, '$.content') = 'object', body -> 'content', NULL) AS long_content
FROM attachments
WHERE outbox_id = :id AND iif(json_valid(body), json_type(body, '$.filename') = 'text', 0)
ORDER BY position
