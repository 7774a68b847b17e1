-- A table of what the suppression `s` rests on beside the import :import, the oldest first. Each stops mail until
-- `ends_at`, and requested families until `spares_at`.
(SELECT id, key, value, value ->> 0 AS reason, coalesce(value ->> 1, 9223372036854775807) AS ends_at,
    coalesce(value ->> 2, value ->> 1, 9223372036854775807) AS spares_at
  FROM json_each(s.grounds) WHERE instr(key, :import || ' ') <> 1)
