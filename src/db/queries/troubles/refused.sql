-- Lists the mails that Sealpost has refused, as `Unsent`: the newest :rows_max for each of :lists, which is a
-- `RefusalKind`, a blame and a span of time. Harmless refusals are in no list, so they hide nothing.
SELECT
  family, app, recipient_hash AS person, false AS is_bulk, fault, count AS times, last_at AS due_at,
  last_at AS owed_since, last_at AS updated_at, last_at AS ended_at, first_at AS failing_since, code AS cause, field,
  CASE WHEN kind IN (2, 4) THEN 'row_for_now' WHEN kind IN (3, 5) THEN 'row_for_good' ELSE 'request' END
    AS fate,
  kind IN (4, 5) AS is_change,
  {is_refusal_repeated} AS is_repeated
FROM (
  -- An app without such refusals reads no further. A limit of -1 is none.
  SELECT value FROM json_each(:lists)
  LIMIT -EXISTS (SELECT 1 FROM outbox_refused_mails INDEXED BY outbox_refused_failures WHERE kind > 0)
) list
CROSS JOIN outbox_refused_mails refused ON refused.rowid IN (
  SELECT rowid FROM outbox_refused_mails INDEXED BY outbox_refused_failures
  WHERE kind > 0 AND kind = list.value ->> 0 AND fault = list.value ->> 1
    AND last_at > list.value ->> 2 AND last_at <= list.value ->> 3
  ORDER BY last_at DESC LIMIT :rows_max
)
