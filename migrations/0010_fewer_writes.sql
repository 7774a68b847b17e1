-- An index is written whenever a statement sets a column that it names. relay_at is set at every step of a mail, and
-- settled_at once. A Worker of schema 7 goes on working: it finds these mails through outbox_recipient.
DROP INDEX outbox_waiting;

CREATE INDEX outbox_waiting ON outbox (recipient_hash, family) WHERE settled_at IS NULL;

-- An ordinary event is stored as processed.
CREATE TRIGGER outbox_feed_ordinary_receipt AFTER INSERT ON receipts
WHEN NEW.processed_at IS NOT NULL AND NEW.news NOT IN ('scheduled', 'sent') AND EXISTS (SELECT 1 FROM outbox_feed)
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id)
  SELECT id, status, status, coalesce(NEW.detail, NEW.news), NEW.processed_at, NEW.news, NEW.event_id
  FROM outbox WHERE id = NEW.outbox_id;
END;
