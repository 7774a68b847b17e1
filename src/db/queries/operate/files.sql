-- Lists the attachments of a mail with their sizes, for an operator.
SELECT
  position, body ->> 'filename' AS name, body ->> 'contentType' AS content_type,
  body ->> 'contentId' IS NOT NULL AS inline,
  -- A file in the file store has its size recorded. Otherwise, four characters of base64 are three bytes.
  coalesce(
    body ->> '$.stored.bytes',
    iif(json_type(body, '$.content') = 'text', length(rtrim(body ->> 'content', '=')) * 3 / 4, NULL)
  ) AS bytes,
  -- A Durable Object keeps long content outside its row, where SQL cannot measure it, so it is returned for Rust to
  -- measure.
  iif(json_type(body, '$.content') = 'object', body -> 'content', NULL) AS long_content
FROM attachments
WHERE outbox_id = :id AND iif(json_valid(body), json_type(body, '$.filename') = 'text', 0)
ORDER BY position
