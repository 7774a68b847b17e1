-- Undoes the import of a list of addresses to block. This statement handles each block `s` that has other sources too,
-- such as a second import, and rebuilds it from those. For example, an address that was blocked until Friday, and then
-- for good by the import, is blocked until Friday again.
--
-- A block has two ends. At `until` it ends altogether. From `spares_from` it already lets requested mail through: mail
-- that the person asks for. So somebody who reported a newsletter as spam can still get a password reset.
--
-- The JSON object `grounds` has an entry for each source. {other_suppression_sources} lists those that remain, with:
--
-- - `key`, `value`: the entry itself. The key names an import, or is 'before' for a block that preceded all imports.
-- - `ends_at`, `spares_at`: the source's own two ends. The block gets the latest of each. 9223372036854775807, the
--   largest integer, means never.
UPDATE suppressions AS s
SET
  -- The longest-lasting source supplies the reason.
  reason = (SELECT reason FROM {other_suppression_sources} ORDER BY ends_at DESC, id LIMIT 1),
  (until, spares_from, complained_about, grounds) = (
    SELECT
      -- A block without an end is stored as NULL.
      nullif(blocked_until, 9223372036854775807) AS until,
      -- NULL means that requested mail is not spared early, but blocked as long as any other.
      nullif(requested_blocked_until, blocked_until) AS spares_from,
      -- `complained_about` lists the kinds of mail that the person reported as spam, which stay blocked even if
      -- requested. A block that spares requested mail must have this list, so it gets an empty one if it has none.
      CASE
        WHEN requested_blocked_until < blocked_until AND s.complained_about IS NULL THEN ''
        ELSE s.complained_about
      END,
      -- The sources are kept only while an import is left that could be undone.
      iif(has_imports, entries, NULL) AS grounds
    FROM (
      SELECT
        max(ends_at) AS blocked_until,
        max(spares_at) AS requested_blocked_until,
        -- max() of a condition means "for any source".
        max(key <> 'before') AS has_imports,
        json_group_object(key, json(value)) AS entries
      FROM {other_suppression_sources}
    )
  )
-- {is_based_on_import} is true if the import being undone is a source of `s`, and nobody has lifted that block.
WHERE {is_based_on_import}
