-- Stores the figures that count_day.sql has computed, unless that day or a later one is already reconciled. The daily
-- reconciliation checks that no recorded mail is missing, and that sent mails have provider events.
--
-- `recorded` counts the mails ever recorded, and `counted` those that exist or were deleted on purpose. `heard` counts
-- the day's sent mails that have an event or expect none, `strays` its events without a mail, and `owed` the due mails
-- that were still unsent or unknown.
INSERT INTO reconciliations (day, at, recorded, counted, sent, heard, strays, owed)
SELECT :day, :at, :recorded, :counted, :sent, :heard, :strays, :owed
WHERE NOT EXISTS (SELECT 1 FROM reconciliations WHERE day >= :day)
