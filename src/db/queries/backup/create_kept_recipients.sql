-- Creates the table in which a restore keeps the rows of `outbox_recipients`. Without them, a kept mail's bounce
-- for a `cc` would be taken for one of the first recipient.
CREATE TABLE IF NOT EXISTS outbox_kept_recipients (
  outbox_id TEXT, position INTEGER, is_to INTEGER, recipient_hash TEXT, domain_hash TEXT, {recipient_result},
  PRIMARY KEY (outbox_id, position)
) WITHOUT ROWID
