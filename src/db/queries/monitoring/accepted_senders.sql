-- Lists the senders of mails that were accepted after :news_after. Mails of :families are read first.
SELECT o.family, {own_sender} AS sender, max(o.settled_at) AS accepted_at
FROM (
  SELECT seq
  FROM (
    SELECT settled_at, seq, family FROM outbox INDEXED BY outbox_sent
    WHERE status = 'sent' AND settled_at > :news_after ORDER BY settled_at DESC LIMIT 2000
  )
  ORDER BY family IN (SELECT value FROM json_each(:families)) DESC, settled_at DESC
  LIMIT 200
)
CROSS JOIN outbox o USING (seq)
GROUP BY 1, 2
