-- Returns a row if the day that begins at :day has been reconciled. The daily reconciliation checks that no recorded
-- mail is missing, and that sent mails have provider events.
SELECT 1 FROM reconciliations WHERE day = :day
