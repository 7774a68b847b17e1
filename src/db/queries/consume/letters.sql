-- What the mails that a claim holds are to say. Of one that is frozen only the zone is needed, and whose
-- sender it has. One that ended too many workers brings nothing: that may be what ended them. Attachments are
-- JSON already: a list of them is their texts with commas between.
SELECT o.id, iif(o.request_sha256 IS NULL, l.body, NULL) AS letter,
  iif(json_valid(l.body), CAST(l.body ->> '$.timeZone' AS TEXT), '') AS time_zone,
  iif(json_valid(l.body), l.body ->> '$.content.from' IS NOT NULL, 0) AS own_sender,
  iif(o.request_sha256 IS NULL, (SELECT '[' || group_concat(a.body, ',') || ']'
    FROM (SELECT body FROM attachments WHERE outbox_id = o.id ORDER BY position) a), NULL) AS attachments
FROM outbox o LEFT JOIN letters l ON l.outbox_id = o.id
WHERE o.claim_token = :token AND o.lone_deaths < :lone_deaths_max
