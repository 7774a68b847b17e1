-- Undoes the import of a list of addresses to block, where a block `s` has other sources too. The block is rebuilt from
-- those. For example, an address that was blocked until Friday, and then for good by the import, is blocked until
-- Friday again.
--
-- The JSON object `grounds` has an entry for each source. {other_suppression_sources} lists those that remain, with:
--
-- - `key`, `value`: the entry itself.
-- - `ends_at`: when the source stops blocking mail. 9223372036854775807, the largest integer, means never.
-- - `spares_at`: when it stops blocking mail that the person asks for, such as a password reset. That may be earlier.
UPDATE suppressions AS s
SET
  -- The longest-lasting source supplies the reason.
  reason = (SELECT reason FROM {other_suppression_sources} ORDER BY ends_at DESC, id LIMIT 1),
  (until, spares_from, complained_about, grounds) = (
    SELECT
      nullif(blocked_until, 9223372036854775807) AS until,
      -- Mail that the person asks for is exempt from this time on. There is no exemption if it is blocked to the end.
      nullif(requested_blocked_until, blocked_until) AS spares_from,
      -- An exemption needs a list of the kinds of mail that stay blocked, even if that is empty.
      CASE
        WHEN requested_blocked_until < blocked_until AND s.complained_about IS NULL THEN ''
        ELSE s.complained_about
      END,
      iif(has_imports, entries, NULL) AS grounds
    FROM (
      SELECT
        max(ends_at) AS blocked_until,
        max(spares_at) AS requested_blocked_until,
        -- Every entry is an import, except the block from 'before' them.
        max(key <> 'before') AS has_imports,
        json_group_object(key, json(value)) AS entries
      FROM {other_suppression_sources}
    )
  )
-- {is_based_on_import} is true if the import being undone is a source of the suppression `s`, and `s` is not lifted.
WHERE {is_based_on_import}
