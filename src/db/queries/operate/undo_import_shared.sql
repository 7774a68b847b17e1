-- Takes an import out of the suppressions that have other grounds. Each then stops what those stop together.
UPDATE suppressions AS s
SET reason = (SELECT reason FROM {other_grounds} ORDER BY ends_at DESC, id LIMIT 1),
  (until, spares_from, complained_about, grounds) = (
    SELECT nullif(max(ends_at), 9223372036854775807), nullif(max(spares_at), max(ends_at)),
      iif(max(spares_at) < max(ends_at), coalesce(s.complained_about, ''), s.complained_about),
      iif(max(key <> 'before'), json_group_object(key, json(value)), NULL)
    FROM {other_grounds})
WHERE {rests_on_import}
