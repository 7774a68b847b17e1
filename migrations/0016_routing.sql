-- Fewer rows for a mail, and what routing, the circuit breaker and moves remember. A Worker of schema 7 goes on working.

-- First, because it makes room in a full database. These mails are found through outbox_recipient.
DROP INDEX outbox_waiting;

-- Claimed mails are few, and outbox_claimed has them. Without them, neither a claim nor an attempt writes this index.
DROP INDEX outbox_owed;

DROP VIEW owed_mails;

CREATE INDEX outbox_owed ON outbox (max(created_at, kept_until, coalesce(not_before, 0)))
  WHERE relay_at IS NOT NULL AND claim_token IS NULL AND cause NOT IN ('held', 'paused', 'outside_hours')
    AND (bulk = 0 OR doubts > 0 OR status = 'enqueued');

CREATE VIEW owed_mails AS SELECT id, family, cause, last_error, window_anchor_at, updated_at,
    max(created_at, kept_until, coalesce(not_before, 0)) AS owed_since FROM outbox
  WHERE relay_at IS NOT NULL AND claim_token IS NULL AND cause NOT IN ('held', 'paused', 'outside_hours')
    AND (bulk = 0 OR doubts > 0 OR status = 'enqueued')
  UNION ALL SELECT id, family, cause, last_error, window_anchor_at, updated_at,
    max(created_at, kept_until, coalesce(not_before, 0)) FROM outbox
  WHERE claim_token > '' AND (bulk = 0 OR doubts > 0);

-- An ordinary mail's history begins with its recording and its publication, and its own row tells of both. This is 0
-- until then, and stays 0 if anything else happens first. It is NULL if `events` has the whole history.
ALTER TABLE outbox ADD COLUMN published_at INTEGER;

CREATE VIEW outbox_first_events (seq, outbox_id, from_status, to_status, cause, at) AS
  SELECT -2, id, NULL, 'pending', 'recorded', created_at FROM outbox WHERE published_at >= 0 AND pruned_at IS NULL
  UNION ALL SELECT -1, id, 'pending', 'enqueued', 'published', published_at FROM outbox
  WHERE published_at > 0 AND pruned_at IS NULL;

DROP TRIGGER outbox_recorded;

CREATE TRIGGER outbox_recorded AFTER INSERT ON outbox WHEN NEW.published_at IS NULL BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, replay_batch, at)
  VALUES (NEW.id, NULL, NEW.status, NEW.cause, NEW.replay_batch, NEW.created_at);
END;

DROP TRIGGER outbox_moved;

CREATE TRIGGER outbox_moved AFTER UPDATE OF status, claim_token, next_attempt_at ON outbox
WHEN (OLD.status <> NEW.status AND OLD.published_at IS NEW.published_at)
  OR OLD.claim_token IS NOT NEW.claim_token
  OR OLD.next_attempt_at IS NOT NEW.next_attempt_at
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, OLD.status, NEW.status, NEW.cause, NEW.updated_at);
END;

-- An acceptance changes neither column of a mail that is sent and has no doubts.
DROP TRIGGER attempts_closed;

CREATE TRIGGER attempts_closed AFTER UPDATE OF outcome, ruled_out_at ON attempts BEGIN
  UPDATE outbox SET
    doubts = (SELECT count(*) FROM attempts a WHERE a.outbox_id = NEW.outbox_id AND a.ruled_out_at IS NULL
      AND (a.outcome IS NULL OR a.outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))),
    window_anchor_at = (SELECT min(a.opened_at) FROM attempts a WHERE a.outbox_id = NEW.outbox_id
      AND a.request_id IS outbox.request_id
      AND (a.outcome IS NULL OR a.outcome NOT IN ('throttled', 'not_sent')))
  WHERE id = NEW.outbox_id AND NOT (NEW.outcome IS 'accepted' AND status = 'sent' AND doubts = 0);
END;

-- The provider that was called. A mail's own `provider` changes when it moves.
ALTER TABLE attempts ADD COLUMN provider TEXT;

-- A JSON list that says how often each provider has refused the mail. Its next try takes the one with the fewest.
ALTER TABLE outbox ADD COLUMN refusals TEXT;

-- The mail whose answer began or renewed the pause. Its attempt has the provider's words.
ALTER TABLE pauses ADD COLUMN outbox_id TEXT;

-- Set if a health check may not show the fault: from then on a mail probes, even one that has another provider.
ALTER TABLE pauses ADD COLUMN mail_probes_at INTEGER;

CREATE TABLE outbox_streaks (
  -- It has a row from a refusal that says nothing about its cause until it accepts a mail.
  provider TEXT NOT NULL PRIMARY KEY,
  since INTEGER NOT NULL,
  -- A JSON list of the hashes of the first few recipients whose mails it has refused since.
  recipients TEXT NOT NULL
) STRICT, WITHOUT ROWID;

-- Of a family with at_least_once: the provider that may have taken the first copy, once that request was given up.
ALTER TABLE outbox ADD COLUMN first_copy_provider TEXT;

-- A request that may have been accepted is given up only together with setting that column, and so only once.
DROP TRIGGER requests_stay;

CREATE TRIGGER requests_stay BEFORE UPDATE OF request_id, request_sha256 ON outbox
WHEN OLD.request_sha256 IS NOT NULL
  AND (NEW.request_id IS NOT OLD.request_id OR NEW.request_sha256 IS NOT OLD.request_sha256)
  AND (NEW.request_sha256 IS NOT NULL OR (OLD.doubts > 0 AND NEW.first_copy_provider IS NULL)
    OR (OLD.first_copy_provider IS NOT NULL
      AND EXISTS (SELECT 1 FROM possible_attempts a WHERE a.outbox_id = OLD.id AND a.request_id = OLD.request_id))
    OR EXISTS (SELECT 1 FROM outbox m WHERE m.request_id = OLD.request_id
      AND ((m.doubts > 0 AND m.id <> OLD.id) OR m.status IN ('sent', 'unknown'))))
BEGIN
  SELECT raise(ABORT, 'a request that may have been accepted');
END;

-- A JSON list of the moves that have left this database since it was last open.
ALTER TABLE outbox_backup ADD COLUMN moves TEXT NOT NULL DEFAULT '[]';

-- The start of request_sha256, if that request has no unsubscribe link that needs this row. Earlier releases never set it.
ALTER TABLE outbox ADD COLUMN standalone_request TEXT;

CREATE TABLE outbox_deletion (
  -- It has a row only once DELETE_AFTER_DAYS has been set.
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  -- When the pass through the outbox goes on, and after which mail.
  due_at INTEGER NOT NULL,
  after_seq INTEGER NOT NULL DEFAULT 0,
  -- Within a transaction: a JSON list of the ids of the mails that it deletes.
  chosen TEXT,
  -- How many mails were deleted, and the highest seq among them. The reconciliation does not take these for missing.
  deleted INTEGER NOT NULL DEFAULT 0,
  highest_seq INTEGER NOT NULL DEFAULT 0
) STRICT;

CREATE TABLE outbox_links (
  -- A deleted mail that may have gone out with an unsubscribe link which has only its id.
  outbox_id TEXT NOT NULL PRIMARY KEY,
  recipient_hash TEXT NOT NULL,
  family TEXT NOT NULL
) STRICT, WITHOUT ROWID;
