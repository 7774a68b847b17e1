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
      -- `until`: the latest end, or NULL for never.
      nullif(max(ends_at), 9223372036854775807),
      -- `spares_from`: when mail that the person asks for becomes exempt, or NULL if it is blocked to the end.
      nullif(max(spares_at), max(ends_at)),
      -- `complained_about`: the kinds of mail that the exemption leaves blocked. With an exemption, it must be set.
      iif(max(spares_at) < max(ends_at), coalesce(s.complained_about, ''), s.complained_about),
      -- `grounds`: the remaining entries, or NULL if only the block from 'before' all imports is left.
      iif(max(key <> 'before'), json_group_object(key, json(value)), NULL)
    FROM {other_suppression_sources}
  )
-- {is_based_on_import} is true if the import being undone is a source of the suppression `s`, and `s` is not lifted.
WHERE {is_based_on_import}
