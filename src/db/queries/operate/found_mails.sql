-- These mails, as a search shows them.
SELECT {found_mail}
FROM json_each(:seqs) j CROSS JOIN outbox o ON o.seq = j.value
ORDER BY j.key
