-- Reads the mails that a text search has matched (:seqs), in that order, with the columns of a search result.
SELECT {found_mail}
FROM json_each(:seqs) j
CROSS JOIN outbox o ON o.seq = j.value
ORDER BY j.key
