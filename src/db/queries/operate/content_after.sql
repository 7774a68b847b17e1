-- Returns the rowid at which the next page of contents_to_search.sql begins, or no row after the last page. This is a
-- step of `forget`, which erases one person's data.
--
-- `letters` holds each mail's content.
SELECT rowid AS place
FROM letters
WHERE rowid <= :first
ORDER BY rowid DESC
LIMIT 1 OFFSET :rows_max
