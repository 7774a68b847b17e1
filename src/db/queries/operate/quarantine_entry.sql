-- Reads a quarantine entry with its body. The body of a refused mail request that an app inserted into `letterbox`
-- stays in that table's column `intent`, and is read as a BLOB because an app may have written invalid text.
--
-- `parking` is the quarantine for unreadable input. For an entry from `letterbox`, `origin` is the id of its row there.
SELECT
  -- {quarantine_entry} is the columns that describe an entry to an operator, without its body.
  {quarantine_entry},
  CAST(
    CASE source
      WHEN 'letterbox' THEN coalesce((SELECT intent FROM letterbox WHERE id = parking.origin), '')
      ELSE body
    END AS BLOB
  ) AS body
FROM parking
WHERE hash = :hash
