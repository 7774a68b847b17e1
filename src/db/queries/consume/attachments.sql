-- Reads the attachments of the mails that the claim :token holds and still has to render. Each is a row of its own,
-- because together they may exceed a Durable Object's limit for one value. A mail that keeps crashing Workers is
-- skipped.
--
-- - `lone_deaths` counts the crashes while the mail ran in isolation.
-- - `request_sha256` is NULL until the mail's provider request is frozen (stored for all attempts).
SELECT a.outbox_id, a.position, a.body
FROM outbox o
CROSS JOIN attachments a ON a.outbox_id = o.id
WHERE o.claim_token = :token AND o.lone_deaths < :isolated_crashes_max AND o.request_sha256 IS NULL
