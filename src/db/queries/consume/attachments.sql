-- The attachments of the mails in consume/contents that are not frozen yet. Each is a row of its own, because together
-- they may be longer than a Durable Object allows for one value.
SELECT a.outbox_id, a.position, a.body FROM outbox o CROSS JOIN attachments a ON a.outbox_id = o.id
WHERE o.claim_token = :token AND o.lone_deaths < :isolated_crashes_max AND o.request_sha256 IS NULL
