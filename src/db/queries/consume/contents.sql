-- Reads the content of the mails that the claim :token holds. For a mail that is already rendered, only the time zone
-- is needed, and whether it names its own sender. A mail with too many crashes is skipped, because reading it may be
-- what crashed the Workers.
--
-- - `letters` holds each mail's content.
-- - `lone_deaths` counts the crashes while the mail ran in isolation.
-- - `request_sha256` is NULL until the mail's provider request is frozen (stored for all attempts).
SELECT
  o.id,
  iif(o.request_sha256 IS NULL, l.body, NULL) AS content,
  iif(json_valid(l.body), CAST(l.body ->> '$.timeZone' AS TEXT), '') AS time_zone,
  iif(json_valid(l.body), coalesce(l.body ->> '$.content.from', l.body ->> '$.from') IS NOT NULL, 0) AS own_sender
FROM outbox o
LEFT JOIN letters l ON l.outbox_id = o.id
WHERE o.claim_token = :token AND o.lone_deaths < :isolated_crashes_max
