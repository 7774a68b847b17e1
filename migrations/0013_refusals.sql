-- What Resend's API has refused, by app and code, since `first_at`. It only adds, so a Worker of schema 7 goes on working.
CREATE TABLE outbox_refusals (
  app TEXT NOT NULL,
  -- The code of the first wrong field, or else of the refusal. Never a text from outside.
  code TEXT NOT NULL,
  -- Mails, or requests that were not passed on.
  count INTEGER NOT NULL,
  first_at INTEGER NOT NULL,
  last_at INTEGER NOT NULL,
  PRIMARY KEY (app, code)
) STRICT, WITHOUT ROWID;
