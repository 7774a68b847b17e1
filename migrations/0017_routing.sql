-- What routing and the circuit breaker remember. The statements of schema 7 go on working.

-- The provider that was called. A mail's own `provider` changes when it moves.
ALTER TABLE attempts ADD COLUMN provider TEXT;

-- A JSON list that says how often each provider has refused the mail. Its next try takes the one with the fewest.
ALTER TABLE outbox ADD COLUMN refusals TEXT;

-- The mail whose answer began or renewed the pause. Its attempt has the provider's words.
ALTER TABLE pauses ADD COLUMN outbox_id TEXT;

-- Set if a health check may not show the fault: from then on a mail probes, even one that has another provider.
ALTER TABLE pauses ADD COLUMN mail_probes_at INTEGER;

CREATE TABLE outbox_streaks (
  -- It has a row from a refusal that says nothing about its cause until it accepts a mail.
  provider TEXT NOT NULL PRIMARY KEY,
  since INTEGER NOT NULL,
  -- A JSON list of the hashes of the first few recipients whose mails it has refused since.
  recipients TEXT NOT NULL
) STRICT, WITHOUT ROWID;
