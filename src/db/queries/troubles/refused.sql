-- Lists the mails that Sealpost has refused, as `Unsent`: the newest :rows_max for each of :lists, which is a
-- `RefusalKind`, a blame and a span of time. Harmless refusals are in no list, so they hide nothing.
SELECT
  family, app, recipient_hash AS person, false AS is_bulk, fault, count AS times, last_at AS due_at,
  last_at AS owed_since, last_at AS updated_at, last_at AS ended_at, first_at AS failing_since, code AS cause, field,
  CASE WHEN is_failure IN (2, 4) THEN 'row_for_now' WHEN is_failure IN (3, 5) THEN 'row_for_good' ELSE 'request' END
    AS fate,
  is_failure IN (4, 5) AS is_change,
  -- A later mail of its family to that person is taken for its repetition. A plain row's must be committed earlier.
  EXISTS (
    SELECT 1
    FROM (SELECT * FROM outbox WHERE recipient_hash = refused.recipient_hash ORDER BY seq DESC LIMIT 10) later
    WHERE family = refused.family AND created_at > refused.last_at AND (
      is_failure IN (1, 4, 5)
      OR EXISTS (SELECT 1 FROM events WHERE outbox_id = later.id AND cause = 'committed' AND at <= refused.last_at)
    )
  ) AS is_repeated
FROM (
  -- An app without such refusals reads no further. A limit of -1 is none.
  SELECT value FROM json_each(:lists)
  LIMIT -EXISTS (SELECT 1 FROM outbox_refused_mails INDEXED BY outbox_refused_failures WHERE is_failure > 0)
) list
CROSS JOIN outbox_refused_mails refused ON refused.rowid IN (
  SELECT rowid FROM outbox_refused_mails INDEXED BY outbox_refused_failures
  WHERE is_failure > 0 AND is_failure = list.value ->> 0 AND fault = list.value ->> 1
    AND last_at > list.value ->> 2 AND last_at <= list.value ->> 3
  ORDER BY last_at DESC LIMIT :rows_max
)
