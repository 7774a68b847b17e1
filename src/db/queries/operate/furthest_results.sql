-- Reads for each of several recipients of the mail :id the result of that mail, or of their copy.
SELECT {furthest_results} AS results FROM outbox o WHERE o.id = :id
