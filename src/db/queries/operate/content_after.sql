-- `sealpost forget`, which erases one person's data, searches all stored content for their address, newest first. Given
-- a page of :rows_max rows that begins at the rowid :first, this statement returns where the next page begins, or no
-- row after the last page.
--
-- `letters` holds each mail's content.
SELECT rowid AS place
FROM letters
WHERE rowid <= :first
ORDER BY rowid DESC
LIMIT 1 OFFSET :rows_max
