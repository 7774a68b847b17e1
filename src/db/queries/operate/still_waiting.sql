-- Counts the mails that `sealpost try-now` has yet to make due, after try_now.sql has handled one page. Mails that are
-- scheduled for later, or would only have to wait again, are skipped.
--
-- {mails_to_try_now} selects the next :rows_max such mails that pass the operator's filters.
SELECT count(*) AS remaining
FROM ({mails_to_try_now})
