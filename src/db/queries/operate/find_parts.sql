-- The newest mails from :lowest_seq on whose search text has all :words, and those without one, which bring their
-- letter. :longest is one of the words: it spares most rows the subquery.
SELECT {stored_mail}, o.seq,
  iif(o.search_text IS NULL, (SELECT {listed_letter} FROM letters l WHERE l.outbox_id = o.id), NULL) AS letter,
  o.search_text IS NOT NULL AS is_match
FROM outbox o
WHERE o.seq >= :lowest_seq AND o.pruned_at IS NULL AND coalesce(instr(o.search_text, :longest), 1) > 0
  AND NOT EXISTS (SELECT 1 FROM json_each(:words) word WHERE instr(o.search_text, word.value) = 0)
  AND {passes_filter} AND EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
ORDER BY o.seq DESC
LIMIT :rows_max
