-- The mail that an operator had sent again as this one. Unlike with resend_of, the two are mails in their own right.
ALTER TABLE outbox ADD COLUMN copy_of TEXT;

CREATE INDEX outbox_copies ON outbox (copy_of) WHERE copy_of IS NOT NULL;

CREATE TABLE outbox_rates (
  -- The UTC day on which the provider accepted the mails, in days since 1970. The day -1 has the sums of all days.
  day INTEGER NOT NULL,
  family TEXT NOT NULL,
  sent INTEGER NOT NULL DEFAULT 0,
  -- Those that were complained about are among them.
  delivered INTEGER NOT NULL DEFAULT 0,
  bounced INTEGER NOT NULL DEFAULT 0,
  complained INTEGER NOT NULL DEFAULT 0,
  -- The mails whose time until acceptance is known, the sum of those times, and how many took at most so long.
  timed INTEGER NOT NULL DEFAULT 0,
  waited_ms INTEGER NOT NULL DEFAULT 0,
  in_250ms INTEGER NOT NULL DEFAULT 0,
  in_500ms INTEGER NOT NULL DEFAULT 0,
  in_1s INTEGER NOT NULL DEFAULT 0,
  in_2s INTEGER NOT NULL DEFAULT 0,
  in_5s INTEGER NOT NULL DEFAULT 0,
  in_15s INTEGER NOT NULL DEFAULT 0,
  in_1m INTEGER NOT NULL DEFAULT 0,
  in_5m INTEGER NOT NULL DEFAULT 0,
  in_1h INTEGER NOT NULL DEFAULT 0,
  in_1d INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (day, family)
) STRICT, WITHOUT ROWID;

CREATE TABLE outbox_rates_position (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  -- outbox_rates has counted the rows of `events` up to this seq. Each tick adds the new ones, so a mail writes no row for it.
  counted INTEGER NOT NULL
) STRICT;

-- A row of `events` does not say what its mail was counted as before. So the rare change that takes a count back does that here.
CREATE TRIGGER outbox_rates_taken_back AFTER UPDATE OF status, delivery ON outbox
WHEN OLD.status = 'sent' AND (NEW.status <> 'sent'
  OR (OLD.delivery IN ('delivered', 'bounced', 'complained') AND OLD.delivery IS NOT NEW.delivery))
BEGIN
  INSERT INTO outbox_rates (day, family, sent, delivered, bounced, complained)
  SELECT day, OLD.family, -(NEW.status <> 'sent'), -(OLD.delivery IS 'delivered' OR OLD.delivery IS 'complained'),
    -(OLD.delivery IS 'bounced'), -(OLD.delivery IS 'complained')
  FROM (SELECT OLD.settled_at / 86400000 AS day UNION ALL SELECT -1)
  WHERE true
  ON CONFLICT (day, family) DO UPDATE SET sent = sent + excluded.sent, delivered = delivered + excluded.delivered,
    bounced = bounced + excluded.bounced, complained = complained + excluded.complained;
END;

-- The mails so far are counted from their rows, which outlast the retention.
INSERT INTO outbox_rates
SELECT iif(span.is_day, day, -1), family, count(*), sum(delivery IS 'delivered' OR delivery IS 'complained'),
  sum(delivery IS 'bounced'), sum(delivery IS 'complained'), count(ms), coalesce(sum(ms), 0),
  sum(ms <= 250 IS 1), sum(ms <= 500 IS 1), sum(ms <= 1000 IS 1), sum(ms <= 2000 IS 1), sum(ms <= 5000 IS 1),
  sum(ms <= 15000 IS 1), sum(ms <= 60000 IS 1), sum(ms <= 300000 IS 1), sum(ms <= 3600000 IS 1), sum(ms <= 86400000 IS 1)
FROM (SELECT settled_at / 86400000 AS day, family, delivery,
    iif(cause = 'accepted', max(0, settled_at - max(created_at, coalesce(not_before, 0))), NULL) AS ms
  FROM outbox WHERE status = 'sent') CROSS JOIN (SELECT 1 AS is_day UNION ALL SELECT 0) AS span
GROUP BY 1, 2;

INSERT INTO outbox_rates_position (id, counted) SELECT 1, coalesce(max(seq), 0) FROM events;
