-- Expression: the mail content `l` reduced for a list, without HTML and text. If the content is larger than
-- :data_bytes_max, the template data is dropped too, except for its `secret`.
iif(
  json_valid(l.body),
  json_remove(
    iif(
      {content_size} > :data_bytes_max,
      json_replace(l.body, '$.data', json_object('secret', l.body -> '$.data.secret')),
      l.body
    ),
    '$.content.html', '$.content.text'
  ),
  NULL
)
