-- Finds the last accepted mail of each of :subjects, among the newest :rows_max after its time `read_after`.
WITH found AS MATERIALIZED (
  SELECT
    subject.*,
    (
      SELECT settled_at
      FROM (
        SELECT settled_at, seq, family FROM outbox INDEXED BY outbox_sent
        WHERE status = 'sent' AND settled_at > subject.read_after ORDER BY settled_at DESC LIMIT :rows_max
      ) AS sent
      WHERE (
          subject.scope IN (family, {provider_of_family})
          -- The stall of a provider that has been replaced ends with any mail.
          OR (subject.scope LIKE 'provider:%' AND subject.scope NOT IN (SELECT value FROM json_each(:providers)))
        )
        -- A late finding about an unknown mail does not show that the provider works now.
        AND (
          SELECT subject.app IN ('', o.app) AND o.cause NOT IN ('verdict_sent', 'look_up_found')
          FROM outbox o WHERE o.seq = sent.seq
        )
      LIMIT 1
    ) AS accepted_at
  FROM (SELECT value ->> 0 AS scope, value ->> 1 AS app, value ->> 2 AS read_after FROM json_each(:subjects)) subject
)
SELECT
  scope, app, accepted_at,
  coalesce(
    accepted_at,
    (
      SELECT settled_at FROM outbox INDEXED BY outbox_sent
      WHERE status = 'sent' AND settled_at > read_after ORDER BY settled_at DESC LIMIT 1 OFFSET :rows_max - 1
    ),
    read_after
  ) AS unread_until
FROM found
