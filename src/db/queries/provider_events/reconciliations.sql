-- Lists the latest reconciliations. The daily reconciliation checks that no recorded mail is missing, and that sent
-- mails have provider events.
--
-- `recorded` counts the mails ever recorded, and `counted` those that exist or were deleted on purpose. `heard` counts
-- the day's sent mails that have an event or expect none, `strays` its events without a mail, and `owed` the due mails
-- that were still unsent or unknown.
SELECT day, at, recorded, counted, sent, heard, strays, owed
FROM reconciliations
ORDER BY day DESC
LIMIT :rows_max
