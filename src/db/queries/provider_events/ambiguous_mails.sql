-- Mails to a recipient that a provider may have accepted without telling us their id; none where a mail to
-- this recipient has the id. The account does not matter: two versions may name it differently.
-- A body may have megabytes, so only its start is returned, from which the provider reads the subject.
-- A mail that was sent twice on purpose has one id in its row, so its attempts and receipts tell of the other copy.
-- It is left out once events have named another id for each of its unclear calls.
SELECT {sent_twice}, o.status,
  iif(o.first_copy_provider IS NULL, o.window_anchor_at,
    (SELECT min(opened_at) FROM attempts WHERE outbox_id = o.id)) AS first_call_at,
  (SELECT substr(r.body, 1, :body_chars_max) FROM provider_requests r
    WHERE r.id = o.request_id AND o.provider = :provider) AS body_start,
  o.first_copy_provider IS NOT NULL
    AND (EXISTS (SELECT 1 FROM attempts WHERE outbox_id = o.id AND provider_message_id = :message_id)
      OR EXISTS (SELECT 1 FROM receipts WHERE outbox_id = o.id AND message_id = :message_id)) AS has_the_id
FROM outbox o
WHERE o.id IN {mails_to_recipient} AND iif(o.first_copy_provider IS NULL,
    o.provider = :provider AND (o.doubts > 0 OR o.cause = 'verdict_not_sent') AND o.provider_message_id IS NULL,
    (SELECT count(*) FROM attempts a WHERE a.outbox_id = o.id
      AND coalesce(a.provider, o.first_copy_provider) = :provider
      AND (coalesce(a.outcome, 'ambiguous') = 'ambiguous' OR a.provider_message_id = :message_id))
    > (SELECT count(DISTINCT r.message_id) FROM receipts r
      WHERE r.outbox_id = o.id AND r.provider = :provider AND r.message_id <> :message_id
        AND NOT EXISTS (SELECT 1 FROM attempts WHERE outbox_id = o.id AND provider_message_id = r.message_id)))
  AND NOT EXISTS (SELECT 1 FROM outbox known
    WHERE known.id IN {mails_to_recipient} AND known.provider_message_id = :message_id)
ORDER BY o.seq DESC
LIMIT :rows_max
