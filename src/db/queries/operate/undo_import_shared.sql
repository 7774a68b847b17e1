-- Undoes an import for the suppressions that have other sources too. Each is recomputed to block what its remaining
-- sources block together, with the reason of the longest-lasting one.
--
-- - From `spares_from` on, a suppression lets `requested` families, such as password resets, through.
-- - `grounds` records which imports a suppression is based on, so that an import can be undone.
-- - 9223372036854775807, the largest integer, stands for "no end".
UPDATE suppressions AS s
SET
  reason = (SELECT reason FROM {other_suppression_sources} ORDER BY ends_at DESC, id LIMIT 1),
  (until, spares_from, complained_about, grounds) = (
    SELECT
      nullif(max(ends_at), 9223372036854775807),
      -- NULL if `requested` families are blocked for as long as the others.
      nullif(max(spares_at), max(ends_at)),
      iif(max(spares_at) < max(ends_at), coalesce(s.complained_about, ''), s.complained_about),
      -- If only the state from 'before' the imports remains, there is nothing left to undo.
      iif(max(key <> 'before'), json_group_object(key, json(value)), NULL)
    FROM {other_suppression_sources}
  )
WHERE {is_based_on_import}
