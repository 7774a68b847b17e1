-- Lists the stalls with one of :codes: the open ones, and those that have ended.
SELECT
  scope, app, code, family, reason, outbox_id, since, mails, is_seen_by_checks, recent_until, ended_at,
  ending, has_returned
FROM outbox_stalls
WHERE instr(:codes, json_quote(code))
