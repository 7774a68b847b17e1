-- Refused mails can be found, and an import can be taken back. The statements of schema 7 go on working.

-- The recipients of mails whose request was refused. The rowid is the order in which they make room for newer ones.
CREATE TABLE outbox_refused_mails (
  recipient_hash TEXT NOT NULL,
  app TEXT NOT NULL,
  -- Empty unless it is a family of the project. Like the code, it is never a text from outside.
  family TEXT NOT NULL,
  code TEXT NOT NULL,
  count INTEGER NOT NULL,
  last_at INTEGER NOT NULL,
  PRIMARY KEY (recipient_hash, app, family, code)
) STRICT;

CREATE INDEX outbox_refused_mails_by_age ON outbox_refused_mails (last_at);

CREATE INDEX outbox_suppressions_by_age ON suppressions (created_at, recipient_hash, family);

-- What a suppression rests on while imports can be taken out of it, as a JSON object of [reason, until, spares_from]:
-- one member for each import and reason, and `before` for what was there before them.
ALTER TABLE suppressions ADD COLUMN grounds TEXT;

-- Whatever else suppresses the person makes those imports final. It also fires for an upsert that changes nothing.
CREATE TRIGGER outbox_suppression_confirmed BEFORE INSERT ON suppressions WHEN NEW.grounds IS NULL
BEGIN
  UPDATE suppressions SET grounds = NULL
  WHERE recipient_hash = NEW.recipient_hash AND family = NEW.family AND grounds IS NOT NULL;
END;
