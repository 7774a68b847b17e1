-- Counts the mails whose data `forget` could not erase for a person: unfinished mails to them, unfinished mails to
-- others that mention them, and finished mails in a batch request that may still be sent for other mails.
SELECT
  count(*) FILTER (WHERE NOT is_finished AND is_own) AS unfinished,
  count(*) FILTER (WHERE NOT is_finished AND NOT is_own) AS mentions,
  count(*) FILTER (WHERE is_finished AND is_stored) AS shared
FROM (
  SELECT
    coalesce(o.settled_at, o.resolved_at) IS NOT NULL AS is_finished,
    o.id IN {mails_to_recipient} AS is_own, {is_in_stored_request} AS is_stored
  FROM outbox o
  WHERE o.id IN {mails_about_person}
) AS mail
