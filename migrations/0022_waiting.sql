-- What the guards need to hold back less. The statements of schema 7 go on working.

-- Its second condition always holds. It keeps statements that have a better index from choosing this one.
CREATE INDEX outbox_waiting ON outbox (cause, family) WHERE status = 'retry' AND next_attempt_at IS NOT NULL;

-- How many different mails were refused in the streak, retries included.
ALTER TABLE outbox_streaks ADD COLUMN mails INTEGER NOT NULL DEFAULT 0;

-- When a mail last met the pause's fault. Health checks do not change it.
ALTER TABLE pauses ADD COLUMN mail_failed_at INTEGER;

-- Bulk mails reach their share of per_day first, so they stand last in its line.
DROP INDEX outbox_app_limit;

CREATE INDEX outbox_app_limit ON outbox (app || coalesce(app_tokens, ''), bulk, priority, seq)
  WHERE status = 'retry' AND cause = 'app_limit';

DROP VIEW outbox_over_limit;

CREATE VIEW outbox_over_limit AS SELECT app || coalesce(app_tokens, '') AS owner, bulk, priority, seq, id, family, created_at
  FROM outbox WHERE status = 'retry' AND cause = 'app_limit';
