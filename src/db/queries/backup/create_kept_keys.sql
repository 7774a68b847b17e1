-- Creates the table in which a restore keeps the rows of `intent_keys`.
CREATE TABLE IF NOT EXISTS outbox_kept_keys (key TEXT PRIMARY KEY, secret_id TEXT, outbox_id TEXT, fingerprint TEXT)
WITHOUT ROWID
