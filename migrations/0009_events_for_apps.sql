-- Events for the app: a feed, and a webhook. It only adds, so a Worker of schema 7 goes on working.

-- The row exists from the first read of the feed or the first run of the webhook. Without it, nothing here writes a row.
CREATE TABLE outbox_feed (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  -- All events for the app with a higher seq are kept.
  kept_after INTEGER NOT NULL,
  -- The webhook has taken the events up to this seq. NULL without a webhook.
  webhook_after INTEGER,
  -- The webhook leaves out events from before this time.
  webhook_since INTEGER
) STRICT;

-- An event that the app's endpoint has not accepted yet.
CREATE TABLE outbox_deliveries (
  event_seq INTEGER NOT NULL PRIMARY KEY,
  -- The name of the app whose endpoint gets it; empty for the common endpoint.
  endpoint TEXT NOT NULL,
  -- When the tries began.
  since INTEGER NOT NULL,
  -- Tries that failed.
  tries INTEGER NOT NULL DEFAULT 0,
  -- 0 before the first try, the end of the lease during a try, NULL once it is given up.
  next_try_at INTEGER,
  lease_token TEXT,
  -- A code, never a text from outside.
  last_error TEXT
) STRICT;

CREATE INDEX outbox_deliveries_due ON outbox_deliveries (endpoint, next_try_at);

CREATE INDEX outbox_deliveries_failing ON outbox_deliveries (since) WHERE last_error IS NOT NULL;

-- news: set in rows that are only for the app and no part of the mail's story. A word of receipts.news, or 'unsubscribed'.
ALTER TABLE events ADD COLUMN news TEXT;
-- receipt_id: the provider's event behind such a row.
ALTER TABLE events ADD COLUMN receipt_id TEXT;

-- details: personal data, as JSON. What the provider says beyond the type, such as a bounce's message or a clicked link.
ALTER TABLE receipts ADD COLUMN details TEXT;

CREATE TRIGGER outbox_feed_receipt AFTER UPDATE OF processed_at ON receipts
WHEN OLD.processed_at IS NULL AND NEW.processed_at IS NOT NULL AND NEW.news NOT IN ('scheduled', 'sent')
  AND EXISTS (SELECT 1 FROM outbox_feed)
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id)
  SELECT id, status, status, coalesce(NEW.detail, NEW.news), NEW.processed_at, NEW.news, NEW.event_id
  FROM outbox WHERE id = NEW.outbox_id;
END;

CREATE TRIGGER outbox_feed_unsubscribe AFTER INSERT ON suppression_history
WHEN NEW.change = 'suppressed' AND NEW.reason = 'unsubscribed' AND EXISTS (SELECT 1 FROM outbox_feed)
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, news)
  SELECT id, status, status, NEW.reason, NEW.at, NEW.reason FROM outbox WHERE id = NEW.outbox_id;
END;

CREATE TRIGGER outbox_details_go_with_the_letter AFTER DELETE ON letters BEGIN
  UPDATE receipts SET details = NULL WHERE outbox_id = OLD.outbox_id AND details IS NOT NULL;
END;
