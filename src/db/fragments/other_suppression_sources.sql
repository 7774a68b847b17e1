-- Subquery, used when an operator undoes the import (:import) of a list of addresses to block: the remaining sources of
-- the suppression `s`. For example, an address that was in two imported lists stays blocked when one is undone.
--
-- `s.grounds` is a JSON object of all sources, the oldest first. A key begins with "IMPORT_ID ", or is "before" for a
-- suppression that preceded the imports. A value is [reason, ends_at, spares_at], where either time may be null.
--
-- 9223372036854775807, the largest integer, stands for "no end".
(
  SELECT
    id, key, value, value ->> 0 AS reason,
    coalesce(value ->> 1, 9223372036854775807) AS ends_at,
    -- When the source stops blocking mail that recipients request themselves, such as password resets.
    coalesce(value ->> 2, value ->> 1, 9223372036854775807) AS spares_at
  FROM json_each(s.grounds)
  WHERE instr(key, :import || ' ') <> 1
)
