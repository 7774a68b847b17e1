-- Expression: the uncompressed size in bytes of a mail's stored content `l.body`.
--
-- Compressed content is a JSON object whose first member has that size, as in `"bytes":52000`. The `?` matches the
-- opening brace, the number starts at character 10, and CAST ignores whatever follows the digits.
iif(l.body GLOB '?"bytes":*', CAST(substr(l.body, 10, 10) AS INTEGER), length(CAST(l.body AS BLOB)))
