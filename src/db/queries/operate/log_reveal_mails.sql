-- Logs in one line that an operator views the recipients and subjects of the mails :ids. It lists them by `seq`,
-- because 100 ids would not fit into the 1000 characters of `selection`.
--
-- `letters` holds each mail's content.
INSERT INTO operator_log (at, operator, action, subject, result, selection, note)
SELECT :now, :operator, 'mails_revealed', 'mails', 'shown', substr(json_object('seqs', json(seqs)), 1, 1000), :note
FROM (
  SELECT json_group_array(o.seq) AS seqs
  FROM json_each(:ids) j
  CROSS JOIN outbox o ON o.id = j.value
  WHERE EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)
) AS shown
WHERE seqs <> '[]'
