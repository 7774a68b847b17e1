-- The place of the letter that follows the next :rows_max, the newest first.
SELECT rowid AS place FROM letters WHERE rowid <= :first ORDER BY rowid DESC LIMIT 1 OFFSET :rows_max
