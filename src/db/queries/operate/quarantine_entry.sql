-- Reads a quarantine entry with its body. The body of a refused mail request that an app inserted into `letterbox`
-- stays in that table's column `intent`, and is read as a BLOB because an app may have written invalid text.
--
-- `parking` is the quarantine for unreadable input. For an entry from `letterbox`, `origin` is the id of its row there.
SELECT
  -- `body_gone` tells a removed body from one that was always empty. `times` counts how often the input arrived.
  hash, source, reason, origin, body_bytes, body = '' AND body_bytes > 0 AS body_gone, times, first_seen_at,
  last_seen_at, state, closed_at,
  CAST(
    CASE
      source WHEN 'letterbox' THEN coalesce((SELECT intent FROM letterbox WHERE id = parking.origin), '') ELSE body
    END AS BLOB
  ) AS body
FROM parking
WHERE hash = :hash
