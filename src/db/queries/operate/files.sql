-- The files of a mail without their content. Four characters of base64 are three bytes.
SELECT body ->> 'filename' AS name, body ->> 'contentType' AS content_type, body ->> 'contentId' IS NOT NULL AS inline,
  coalesce(body ->> '$.stored.bytes', length(rtrim(body ->> 'content', '=')) * 3 / 4) AS bytes
FROM attachments
WHERE outbox_id = :id AND iif(json_valid(body), json_type(body, '$.filename') = 'text', 0)
ORDER BY position
