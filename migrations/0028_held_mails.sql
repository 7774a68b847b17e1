-- Mails that a pause holds sleep until it ends. The statements of schema 7 go on working.

-- The pauses that applied when the mail was last held: a JSON object from each scope to whether its pause was partial.
ALTER TABLE outbox ADD COLUMN held_by TEXT;

-- Mails of one family that the same pauses hold form a line. Those that have never failed stand first.
CREATE INDEX outbox_lines ON outbox (family || coalesce(held_by, ''), last_error IS NOT NULL, updated_at)
  WHERE status = 'retry' AND cause IN ('paused', 'provider_down', 'provider_refuses');

CREATE VIEW outbox_in_line AS SELECT family || coalesce(held_by, '') AS line, last_error IS NOT NULL AS has_failed,
    updated_at, seq, family, held_by, bulk, priority, request_id, created_at, next_attempt_at, relay_at
  FROM outbox WHERE status = 'retry' AND cause IN ('paused', 'provider_down', 'provider_refuses');
