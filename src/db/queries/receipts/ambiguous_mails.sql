-- Mails to a recipient that a provider may have accepted without telling us their id; none where a mail to
-- this recipient has the id. The account does not matter: two versions may name it differently.
-- A body may have megabytes, so only its start is returned, from which the provider reads the subject.
SELECT o.id, o.status, o.window_anchor_at AS first_call_at,
  (SELECT substr(r.body, 1, :body_chars_max) FROM provider_requests r WHERE r.id = o.request_id) AS body_start
FROM outbox o
WHERE o.id IN {mails_to_recipient} AND o.provider = :provider
  AND (o.doubts > 0 OR o.cause = 'verdict_not_sent') AND o.provider_message_id IS NULL
  AND NOT EXISTS (SELECT 1 FROM outbox known
    WHERE known.id IN {mails_to_recipient} AND known.provider_message_id = :message_id)
ORDER BY o.seq DESC
LIMIT :rows_max
