-- Reads the mails that a text search has matched (:seqs), in that order, with the columns of a search result.
--
-- {found_mail} is the columns of a search result: the ids, kind, times and state of the mail `o`.
SELECT {found_mail}
FROM json_each(:seqs) j
CROSS JOIN outbox o ON o.seq = j.value
ORDER BY j.key
