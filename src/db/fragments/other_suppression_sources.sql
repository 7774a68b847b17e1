-- Subquery for undoing the import :import: the other sources of the suppression `s`, the oldest first.
--
-- `grounds` is a JSON object that maps "IMPORT_ID REASON", or "before" for the state before the imports, to [reason,
-- until, spares_from]. Each source blocks mail until `ends_at`, and `requested` families until `spares_at`.
--
-- 9223372036854775807, the largest integer, stands for "no end".
(
  SELECT
    id, key, value, value ->> 0 AS reason,
    coalesce(value ->> 1, 9223372036854775807) AS ends_at,
    coalesce(value ->> 2, value ->> 1, 9223372036854775807) AS spares_at
  FROM json_each(s.grounds)
  WHERE instr(key, :import || ' ') <> 1
)
