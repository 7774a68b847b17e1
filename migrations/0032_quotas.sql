-- Lets a mail wait only for the limits that are its own, and keeps a trouble until evidence ends it.

-- In a domain's bucket: when its next call is allowed. After a batch, `next_free_at` is later, by its other mails.
ALTER TABLE pace ADD COLUMN next_call_at INTEGER;

-- A hash of the credentials with which a mail met the fault.
ALTER TABLE pauses ADD COLUMN credentials_hash TEXT;

-- The pass that prunes outbox_recipient_counts: the ids that bound its last page, and when the next pass is due.
ALTER TABLE relay_health ADD COLUMN counts_after TEXT;
ALTER TABLE relay_health ADD COLUMN counts_until TEXT;
ALTER TABLE relay_health ADD COLUMN counts_due_at INTEGER;

CREATE TABLE outbox_quotas (
  -- It has a row once it has refused a mail for a quota.
  provider TEXT NOT NULL PRIMARY KEY,
  -- How many mails it had accepted in the period before its last refusal.
  mails INTEGER NOT NULL,
  period_ms INTEGER NOT NULL,
  refused_at INTEGER NOT NULL,
  -- When this is no longer believed.
  known_until INTEGER NOT NULL,
  -- The backlog's next turn. The other mails that were sent by `counted_until` have already put it off.
  next_turn_at INTEGER NOT NULL,
  counted_until INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

-- The latest turn that the mail was given in such a backlog.
ALTER TABLE outbox ADD COLUMN quota_turn_at INTEGER;

CREATE INDEX outbox_quota_backlog ON outbox (bulk, priority, seq DESC) WHERE status = 'retry' AND cause = 'quota_backlog';

-- When the relay last judged whether mail flows.
ALTER TABLE relay_health ADD COLUMN judged_at INTEGER;

-- When the trouble began, which is before its alarm was raised.
ALTER TABLE alarms ADD COLUMN began_at INTEGER;

-- Whether the refusal counts towards a stall.
ALTER TABLE outbox_refused_mails ADD COLUMN is_failure INTEGER NOT NULL DEFAULT 0;

-- `Stall` describes the columns. `found_at` is when it was first stored.
CREATE TABLE outbox_stalls (
  scope TEXT NOT NULL,
  app TEXT NOT NULL,
  code TEXT NOT NULL,
  family TEXT NOT NULL,
  reason TEXT NOT NULL,
  outbox_id TEXT,
  since INTEGER NOT NULL,
  found_at INTEGER NOT NULL,
  mails INTEGER NOT NULL,
  is_seen_by_checks INTEGER,
  proven_after INTEGER,
  ended_at INTEGER,
  ending TEXT,
  PRIMARY KEY (scope, app, code)
) STRICT, WITHOUT ROWID;

-- A raised alarm goes on, until the provider of the last attempt accepts a mail.
INSERT INTO outbox_stalls (scope, app, code, family, reason, since, found_at, mails)
SELECT 'provider:' || provider, '', code, family, coalesce(last_error, code), seen_at, since, figure
FROM alarms
CROSS JOIN outbox ON seq = (SELECT seq FROM outbox WHERE provider IS NOT NULL ORDER BY seq DESC LIMIT 1)
WHERE code IN ('provider_fails', 'mails_failing');

-- `EndedAlarm` describes the columns.
CREATE TABLE outbox_ended_alarms (
  until INTEGER NOT NULL,
  code TEXT NOT NULL,
  since INTEGER NOT NULL,
  ending TEXT NOT NULL,
  concerned TEXT,
  late INTEGER NOT NULL,
  waiting INTEGER NOT NULL,
  expired INTEGER NOT NULL,
  failed INTEGER NOT NULL,
  unknown INTEGER NOT NULL,
  is_to_be_posted INTEGER NOT NULL,
  PRIMARY KEY (until, code)
) STRICT, WITHOUT ROWID;

CREATE INDEX outbox_ends_to_post ON outbox_ended_alarms (until) WHERE is_to_be_posted = 1;
