-- Several recipients, files in R2, the app of each mail, Resend's API, and complaints that spare requested mail.
-- It only adds, so a Worker of schema 7 goes on working.
-- The new tables begin with outbox_, because an app may share the database and have tables of its own.

-- app: the name of the token that recorded the mail.
ALTER TABLE outbox ADD COLUMN app TEXT;
-- via_emails: 1 if it came through Resend's API.
ALTER TABLE outbox ADD COLUMN via_emails INTEGER NOT NULL DEFAULT 0;
-- batch_of: the first mail of the batch that it came in. The mails of a batch are claimed together.
ALTER TABLE outbox ADD COLUMN batch_of TEXT;
-- left_out: the positions of the recipients that its frozen request leaves out, as a JSON list.
ALTER TABLE outbox ADD COLUMN left_out TEXT;

CREATE INDEX outbox_emails ON outbox (app, seq) WHERE via_emails = 1 AND pruned_at IS NULL;

CREATE INDEX outbox_batch_of ON outbox (batch_of) WHERE batch_of IS NOT NULL AND relay_at IS NOT NULL;

CREATE TABLE outbox_recipients (
  -- Only a mail with several recipients has rows here: one for each, the first included.
  outbox_id TEXT NOT NULL REFERENCES outbox (id),
  -- From 0, through to, cc and bcc.
  position INTEGER NOT NULL,
  is_to INTEGER NOT NULL CHECK (is_to IN (0, 1)),
  recipient_hash TEXT NOT NULL,
  domain_hash TEXT NOT NULL,
  PRIMARY KEY (outbox_id, position)
) STRICT, WITHOUT ROWID;

CREATE INDEX outbox_recipients_by_hash ON outbox_recipients (recipient_hash);

-- object: the key of the file's bytes in R2. NULL where `body` has them.
ALTER TABLE attachments ADD COLUMN object TEXT;

CREATE INDEX attachments_by_object ON attachments (object) WHERE object IS NOT NULL;

CREATE TABLE outbox_file_sweep (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  -- The key in R2 after which the next tick looks for objects that no row names.
  after_key TEXT NOT NULL
) STRICT;

-- is_exact: 1 if the provider says which recipient of several the event is about.
ALTER TABLE receipts ADD COLUMN is_exact INTEGER NOT NULL DEFAULT 0;

-- spares_from: from this time on only complaints are behind the suppression, so it spares requested families. NULL: never.
ALTER TABLE suppressions ADD COLUMN spares_from INTEGER;
-- complained_about: the families that it does not spare, separated by commas.
ALTER TABLE suppressions ADD COLUMN complained_about TEXT;

UPDATE suppressions
SET spares_from = 0, complained_about = (SELECT group_concat(DISTINCT o.family) FROM outbox o
  WHERE o.recipient_hash = suppressions.recipient_hash AND (o.delivery = 'complained' OR o.id = suppressions.outbox_id))
WHERE family = '*' AND reason = 'complained' AND outbox_id IS NOT NULL AND until IS NULL AND lifted_at IS NULL
  AND NOT EXISTS (SELECT 1 FROM suppression_history h
    WHERE h.recipient_hash = suppressions.recipient_hash AND h.family = '*' AND h.change = 'suppressed'
      AND (h.reason <> 'complained' OR h.outbox_id IS NULL)
      AND NOT EXISTS (SELECT 1 FROM suppression_history later
        WHERE later.recipient_hash = h.recipient_hash AND later.family = '*' AND later.change = 'lifted'
          AND later.seq > h.seq))
  AND NOT EXISTS (SELECT 1 FROM outbox o
    WHERE o.recipient_hash = suppressions.recipient_hash AND (o.delivery_detail = 'permanent'
      OR EXISTS (SELECT 1 FROM receipts r WHERE r.outbox_id = o.id AND r.detail = 'permanent')));
