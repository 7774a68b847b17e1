-- Expression: a mail's JSON content `l.body`, without HTML and text, for showing in a list of mails. If the content is
-- larger than :data_bytes_max, the template data is dropped too, except for its `secret` (one-time codes and links),
-- which Rust needs in order to mask those values in the subject.
--
-- {content_size} is the content's uncompressed size in bytes.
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
