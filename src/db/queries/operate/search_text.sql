-- Runs an operator's text search: returns the newest mails from :lowest_seq on whose search text contains all :words. A
-- mail without a usable search text is returned with its content, for Rust to check. :words is a JSON object that maps
-- each word to its alternative spelling.
--
-- `letters` holds each mail's content.
SELECT
  {stored_mail}, o.seq,
  iif({has_search_text}, NULL, (SELECT {listed_content} FROM letters l WHERE l.outbox_id = o.id)) AS content,
  {has_search_text} AS is_match
FROM outbox o
WHERE o.seq >= :lowest_seq
  AND o.pruned_at IS NULL
  AND {passes_filter}
  AND CASE
    WHEN NOT {has_search_text} THEN 1
    -- Testing the two spellings of the longest word first saves the subquery for most rows.
    WHEN instr(o.search_text, :longest) OR (:respelled <> :longest AND instr(o.search_text, :respelled))
      THEN NOT EXISTS (
        SELECT 1
        FROM json_each(:words) word
        WHERE instr(o.search_text, word.key) = 0 AND instr(o.search_text, word.value) = 0
      )
  END
  AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
ORDER BY o.seq DESC
LIMIT :rows_max
