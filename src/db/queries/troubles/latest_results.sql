-- Lists the latest mails of each subject of which many may be missing, as `Latest`: at most :rows_max that have arrived
-- and as many that have not, from a time in which all were read.
--
-- The sample is read only if a share may have grown: since the last judgement, a missing mail has been reported or has
-- become older than :until, or :missing_min have been among those after :busy_since, where older arrivals drop out. For
-- a subject that an alarm watches, it is also read once in :review_ms while anything happens.
WITH watched AS MATERIALIZED (
  SELECT stop.value ->> 0 AS scope, stop.value ->> 1 AS app, stop.value ->> 3 AS since
  FROM alarms CROSS JOIN json_each(alarms.stops) stop
  WHERE stop.value ->> 2 = 'result' AND stop.value ->> 4 IS NULL
),
reporting AS MATERIALIZED ({reporting_providers}),
-- This has a row only if the sample is read.
reading AS MATERIALIZED (
  SELECT fresh_after
  FROM (
    SELECT {news_after} AS news_after, {news_after} - (:now - :busy_since) AS fresh_after,
      coalesce((SELECT judged_at FROM relay_health WHERE id = 1), 0) AS judged_at
  )
  WHERE CASE
    WHEN EXISTS (SELECT 1 FROM watched)
        AND judged_at / :review_ms <> :now / :review_ms
        AND (SELECT at FROM events WHERE seq > 0 ORDER BY seq DESC LIMIT 1) > fresh_after - :review_ms
      OR EXISTS (SELECT 1 FROM owed_mails WHERE owed_since > fresh_after AND owed_since <= :until)
      OR (
        SELECT max(is_reported OR iif(status = 'sent', settled_at, {due_at}) > :until - (:now - judged_at))
          OR :missing_min <= count(DISTINCT seq)
            FILTER (WHERE iif(status = 'sent', settled_at, {due_at}) > :busy_since - (:now - judged_at))
        FROM (
          SELECT * FROM (
            SELECT seq, settled_at > news_after AS is_reported FROM unreached_mails
            WHERE settled_at > fresh_after ORDER BY settled_at DESC LIMIT :scan_max
          )
          UNION ALL
          SELECT * FROM (
            SELECT seq, false FROM outbox INDEXED BY outbox_undelivered
            WHERE status = 'sent' AND pruned_at IS NULL
              AND (delivery IS NULL OR delivery IN ('scheduled', 'sent', 'delayed'))
              AND settled_at > fresh_after AND settled_at <= :until
            ORDER BY settled_at DESC LIMIT :scan_max * EXISTS (SELECT 1 FROM reporting)
          )
          -- A bounce may come hours after its mail.
          UNION ALL
          SELECT (SELECT seq FROM outbox WHERE id = outbox_id), true
          FROM (
            SELECT outbox_id, news FROM receipts INDEXED BY receipts_old
            WHERE received_at > news_after ORDER BY received_at DESC LIMIT :scan_max
          )
          WHERE news IN ('failed', 'suppressed', 'bounced')
        )
        CROSS JOIN outbox o USING (seq)
        WHERE bulk = 0 AND NOT {counts_as_arrived} AND iif(status = 'sent', settled_at, {due_at}) <= :until
      )
    THEN true
  END
),
missing AS MATERIALIZED ({missing_mails}),
subjects AS MATERIALIZED (
  SELECT scope, app, min(at) AS first_at, max(is_watched) AS is_watched
  FROM (
    SELECT
      CASE kind.value WHEN 'family' THEN family WHEN 'domain' THEN domain ELSE '*' END AS scope,
      iif(kind.value = 'app', app, '') AS app, at, known_at, false AS is_watched,
      -- At a domain, people count, unless it is the sender's own.
      iif(kind.value = 'domain' AND instr(domain, '.') = 0, person, seq) AS counted
    FROM missing CROSS JOIN json_each('["all", "app", "family", "domain"]') kind
    WHERE kind.value <> 'app' OR app <> ''
    UNION ALL
    SELECT scope, app, since, 0, true, NULL FROM watched
  )
  CROSS JOIN reading
  GROUP BY scope, app
  HAVING max(is_watched) OR count(DISTINCT counted) >= :missing_min AND max(known_at) > fresh_after
  ORDER BY is_watched DESC, count(*) DESC
  LIMIT :subjects_max
),
-- The time in which a subject's arrivals are looked for. A family has had none after its last acceptance, however many
-- mails others have sent since.
spans AS MATERIALIZED (
  SELECT *, min(first_at, :busy_since) AS from_at, CASE
    WHEN scope = '*' OR scope GLOB 'domain:*' THEN :until
    ELSE min(:until, (SELECT coalesce(max(value), 0) FROM json_each({last_sent}) WHERE key GLOB scope || ' *'))
  END AS to_at
  FROM subjects
  -- A mistyped domain has never taken mail. A name, unlike a hash, is that of a real one.
  WHERE CASE
    WHEN is_watched OR scope NOT GLOB 'domain:*' OR substr(scope, 8) IN (SELECT value FROM json_each(:domains))
      THEN true
    ELSE EXISTS (
      SELECT 1 FROM outbox o
      WHERE seq > (SELECT max(seq) FROM outbox) - :sent_max AND +domain_hash = substr(scope, 8) AND {counts_as_arrived}
    )
  END
),
arrivals AS MATERIALIZED (
  SELECT *, (
    SELECT json_group_array(seq) FROM (
      SELECT seq
      FROM (
        SELECT seq, CASE
          WHEN bulk = 0 AND iif(s.app = '', s.scope = '*' OR s.scope IN (o.family, {domain_scope}), s.app = o.app)
            THEN {counts_as_arrived}
        END AS is_its_arrival
        FROM outbox o INDEXED BY outbox_sent
        WHERE status = 'sent' AND settled_at >= from_at AND settled_at <= to_at ORDER BY settled_at DESC LIMIT :sent_max
      )
      WHERE is_its_arrival
      LIMIT :rows_max
    )
  ) AS arrived
  FROM spans s
),
-- Arrivals from before `read_from`, or before the last of a full list, may have been overlooked. That must raise no
-- alarm, but nor may it end one.
complete AS MATERIALIZED (
  SELECT
    s.*, coalesce({due_at}, 0) AS last_at, coalesce(o.seq, 0) AS last_seq,
    CASE WHEN is_watched OR o.seq IS NOT NULL THEN 0 ELSE coalesce((
      SELECT settled_at FROM outbox INDEXED BY outbox_sent
      WHERE status = 'sent' AND settled_at >= from_at AND settled_at <= to_at
      ORDER BY settled_at DESC LIMIT 1 OFFSET :sent_max
    ), 0) END AS read_from
  FROM arrivals s
  LEFT JOIN outbox o ON o.seq = (SELECT value FROM json_each(s.arrived) WHERE key = :rows_max - 1)
),
compared AS MATERIALIZED (
  SELECT *, (
    SELECT json_group_array(seq) FROM (
      -- Mails that count once take one place, or one person's would push everybody else's out.
      SELECT seq, max(at) AS newest_at
      FROM (
        SELECT seq, at, iif(
          family IN (SELECT value FROM json_each(:urgent_families)) OR (s.scope = domain AND instr(domain, '.') = 0),
          person, seq
        ) AS counted
        FROM missing
        WHERE at >= read_from AND (at, seq) > (last_at, last_seq)
          AND iif(s.app = '', s.scope IN ('*', family, domain), s.app = missing.app)
      )
      GROUP BY counted
      ORDER BY newest_at DESC, seq DESC LIMIT :rows_max
    )
  ) AS missed
  FROM complete s
)
SELECT
  s.scope, s.app, o.seq, o.id, o.family, coalesce(o.app, '') AS own_app, o.recipient_hash AS person,
  substr({domain_scope}, 8) AS domain, o.fault, o.status = 'sent' AS is_accepted, o.settled_at AS ended_at,
  {due_at} AS at,
  CASE
    WHEN {counts_as_arrived} THEN 'arrived'
    WHEN o.left_out_for = 'recipient_suppressed' THEN 'blocked'
    WHEN o.delivery = 'suppressed' OR o.fault = 'unclear.suppressed' THEN 'on_providers_list'
    WHEN o.status = 'suppressed' THEN 'blocked'
    WHEN o.delivery = 'failed' THEN 'dropped'
    WHEN o.delivery = 'bounced' THEN 'bounced'
    WHEN o.status = 'failed' AND {blames_address} THEN 'address_refused'
    WHEN o.delivery = 'delayed' OR (o.status <> 'sent' AND {blames_address}) THEN 'put_off'
    WHEN o.status = 'sent' THEN 'no_result'
    ELSE o.status
  END AS result
FROM compared s
CROSS JOIN outbox_missed_by o ON o.seq IN (
  SELECT value FROM json_each(s.missed) UNION ALL SELECT value FROM json_each(s.arrived)
)
WHERE (is_watched OR json_array_length(s.missed) >= :missing_min)
  -- A copy counts in place of its original.
  AND CASE WHEN {counts_as_arrived} THEN true ELSE {is_owed} END
ORDER BY s.scope, s.app, at DESC, o.seq DESC
