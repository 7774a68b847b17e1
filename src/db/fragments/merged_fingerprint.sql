-- Expression: if a request with the key of `requested` was merged into another's mail, the fingerprint that it had.
-- Otherwise NULL.
(
  SELECT max(merged.fingerprint)
  FROM intent_keys merged
  WHERE merged.key IN (
    SELECT value ->> 'key' FROM json_each(requested.value, '$.keys')
    UNION ALL SELECT value FROM json_each(requested.value, '$.spellings')
  )
)
