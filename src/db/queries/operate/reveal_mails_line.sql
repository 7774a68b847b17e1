-- Logs in one line that recipients and subjects are revealed. It names the mails by seq, as 100 ids would not fit.
INSERT INTO operator_log (at, operator, action, subject, result, selection, note)
SELECT :now, :operator, 'mails_revealed', 'mails', 'shown', substr(json_object('seqs', json(seqs)), 1, 1000), :note
FROM (SELECT json_group_array(o.seq) AS seqs FROM json_each(:ids) j CROSS JOIN outbox o ON o.id = j.value
  WHERE EXISTS (SELECT 1 FROM letters WHERE outbox_id = o.id)) AS shown
WHERE seqs <> '[]'
