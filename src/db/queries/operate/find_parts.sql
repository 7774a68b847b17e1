-- The newest mails from :lowest_seq on whose search text has all :words, and those without one, which bring their
-- letter. A word's two spellings are a key and its value. Those of the longest spare most rows the subquery.
SELECT {stored_mail}, o.seq,
  iif({has_search_text}, NULL, (SELECT {listed_content} FROM letters l WHERE l.outbox_id = o.id)) AS content,
  {has_search_text} AS is_match
FROM outbox o
WHERE o.seq >= :lowest_seq AND o.pruned_at IS NULL AND {passes_filter}
  AND CASE WHEN NOT {has_search_text} THEN 1
    WHEN instr(o.search_text, :longest) OR (:respelled <> :longest AND instr(o.search_text, :respelled))
    THEN NOT EXISTS (SELECT 1 FROM json_each(:words) word
      WHERE instr(o.search_text, word.key) = 0 AND instr(o.search_text, word.value) = 0) END
  AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
ORDER BY o.seq DESC
LIMIT :rows_max
