-- Lets a mail wait only for the limits that are its own.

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
