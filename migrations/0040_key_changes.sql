-- A hash of what the fingerprint leaves out: language, time zone and due time.
ALTER TABLE outbox ADD COLUMN timing_hash TEXT;

CREATE TABLE outbox_key_changes (
  -- The last request to replace or cancel the mails of a key, under the key's hash with revision 0.
  key TEXT NOT NULL PRIMARY KEY,
  -- A JSON list of that key's other hashes, such as those of its other spellings.
  other_keys TEXT NOT NULL,
  committed_at INTEGER NOT NULL,
  committed_seq INTEGER NOT NULL,
  -- A mail that came without an order is earlier if it was asked for by this time.
  unordered_until INTEGER NOT NULL,
  request_hash TEXT NOT NULL,
  -- Whether its app may offer it again, because it was refused or a restore has dropped its mail.
  is_open INTEGER NOT NULL CHECK (is_open IN (0, 1)),
  -- The mail that a replacement has brought, or that it equals.
  mail_id TEXT,
  -- The last mail before it that has left or may have.
  left_id TEXT,
  -- A JSON list of the mails that it ends.
  ended_ids TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX outbox_key_changes_by_age ON outbox_key_changes (committed_at);
