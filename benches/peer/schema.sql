-- The schema of the minimal outbox with which the benchmarks compare Sealpost. `key` is the app's idempotency key, and
-- `message_id` is the id that the provider returned.
CREATE TABLE mails (
  id TEXT NOT NULL PRIMARY KEY,
  key TEXT NOT NULL UNIQUE,
  recipient TEXT NOT NULL,
  subject TEXT NOT NULL,
  text TEXT NOT NULL,
  status TEXT NOT NULL DEFAULT 'pending',
  tries INTEGER NOT NULL DEFAULT 0,
  message_id TEXT,
  created_at INTEGER NOT NULL
);
