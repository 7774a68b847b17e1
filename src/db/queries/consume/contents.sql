-- The letters of the mails that a claim holds. For a frozen mail only the time zone is needed, and whether it names its
-- own sender. A mail with too many crashes in isolation is left out, because reading it may be what crashed the
-- Workers.
SELECT o.id, iif(o.request_sha256 IS NULL, l.body, NULL) AS content,
  iif(json_valid(l.body), CAST(l.body ->> '$.timeZone' AS TEXT), '') AS time_zone,
  iif(json_valid(l.body), coalesce(l.body ->> '$.content.from', l.body ->> '$.from') IS NOT NULL, 0) AS own_sender
FROM outbox o LEFT JOIN letters l ON l.outbox_id = o.id
WHERE o.claim_token = :token AND o.lone_deaths < :isolated_crashes_max
