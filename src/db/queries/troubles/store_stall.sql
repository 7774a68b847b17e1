-- Stores a stall that has begun, changed or ended.
INSERT INTO outbox_stalls (
  scope, app, code, family, reason, outbox_id, since, mails, is_seen_by_checks, recent_until, ended_at, ending,
  found_at, has_returned
)
VALUES (
  :scope, :app, :code, :family, :reason, :outbox_id, :since, :mails, :is_seen_by_checks, :recent_until,
  :ended_at, :ending, :now, :has_returned
)
ON CONFLICT (scope, app, code) DO UPDATE
SET
  family = :family, reason = :reason, outbox_id = :outbox_id, since = :since, mails = :mails,
  is_seen_by_checks = :is_seen_by_checks, recent_until = :recent_until, ended_at = :ended_at, ending = :ending,
  found_at = iif(ended_at IS NULL, found_at, :now), has_returned = :has_returned
-- Another tick or an operator may have ended it since it was read. Only a later stall replaces one that has ended.
WHERE iif(ended_at IS NULL, since = :since, ended_at <= :since)
