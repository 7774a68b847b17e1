-- Lists the senders of the mails that were accepted since the last judgement, if a sender has stalled. Mails of its
-- family are read first.
WITH stalled AS MATERIALIZED (SELECT family FROM outbox_stalls WHERE scope GLOB 'sender:*' AND ended_at IS NULL)
SELECT o.family, coalesce(o.app, '') AS app, {own_sender} AS sender, max(o.settled_at) AS at
FROM (
  SELECT seq
  FROM (
    SELECT settled_at, seq, family FROM outbox INDEXED BY outbox_sent
    WHERE status = 'sent' AND settled_at > {news_after}
    ORDER BY settled_at DESC LIMIT 2000 * EXISTS (SELECT 1 FROM stalled)
  )
  ORDER BY family IN (SELECT family FROM stalled) DESC, settled_at DESC
  LIMIT 200
)
CROSS JOIN outbox o USING (seq)
GROUP BY 1, 2, 3
