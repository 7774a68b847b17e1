-- One state for an id, however often its mail was sent again. Triggers keep it, so it also holds for what an older Worker writes.
-- The statements of schema 7 go on working.

-- In the row that first_id names: that id's state after the last event of any of its mails.
ALTER TABLE outbox ADD COLUMN id_status TEXT;

CREATE VIEW outbox_weights AS
  -- An id has the state of its mail with the highest weight: one that was accepted, or else may have been, or else still may
  -- be, or else the last that ended. The lower 48 bits decide among equals.
  SELECT first_id, seq, status, copy_of, recipient_hash, (CASE
      WHEN delivery IN ('delivered', 'complained') THEN 7
      WHEN delivery IN ('failed', 'suppressed', 'bounced') THEN 5
      WHEN status IN ('sent', 'external') THEN 6
      WHEN status = 'unknown' THEN 4
      WHEN status = 'dead_letter' THEN 3
      WHEN settled_at IS NULL THEN 2
      ELSE cause <> 'replaced_by_copy' END << 48)
    + iif(settled_at IS NULL OR status = 'sent', seq,
      coalesce((SELECT max(e.seq) FROM events e WHERE e.outbox_id = outbox.id AND e.news IS NULL), 0)) AS weight
  FROM outbox;

CREATE TRIGGER outbox_id_shared AFTER UPDATE OF first_id ON outbox WHEN NEW.first_id <> NEW.id BEGIN
  UPDATE outbox SET first_id = id, id_status = status WHERE id = NEW.first_id AND first_id IS NULL;
  -- An id that had ended is on its way again.
  UPDATE outbox SET id_status = NEW.status
  WHERE id = NEW.first_id AND id_status IN ('failed', 'suppressed', 'expired', 'canceled');
END;

CREATE TRIGGER outbox_id_of_resend AFTER UPDATE OF resolved_at ON outbox BEGIN
  UPDATE outbox SET first_id = coalesce(NEW.first_id, NEW.id) WHERE resend_of = NEW.id;
END;

CREATE TRIGGER outbox_id_of_copy AFTER UPDATE OF copy_of ON outbox BEGIN
  -- The copy of what has gone out is meant as a second mail, and keeps its own id. That of a dead letter never is.
  UPDATE outbox SET first_id = (SELECT coalesce(original.first_id, original.id)
    FROM outbox original LEFT JOIN outbox head ON head.id = original.first_id
    WHERE original.id = NEW.copy_of AND (original.status = 'dead_letter' OR original.cause = 'replaced_by_copy'
      OR coalesce(head.id_status, original.status) NOT IN ('sent', 'external', 'shadowed')))
  WHERE seq = NEW.seq;
END;

DROP TRIGGER outbox_moved;

CREATE TRIGGER outbox_moved AFTER UPDATE OF status, claim_token, next_attempt_at ON outbox
WHEN (OLD.status <> NEW.status AND OLD.published_at IS NEW.published_at)
  OR OLD.claim_token IS NOT NEW.claim_token
  OR OLD.next_attempt_at IS NOT NEW.next_attempt_at
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, id_status)
  VALUES (NEW.id, OLD.status, NEW.status, NEW.cause, NEW.updated_at, iif(NEW.first_id IS NULL, NULL, ''));
END;

CREATE TRIGGER outbox_id_moved AFTER INSERT ON events WHEN NEW.id_status = '' BEGIN
  UPDATE events SET id_status = (SELECT iif(w.status = head.id_status, '', w.status)
    FROM outbox moved CROSS JOIN outbox head ON head.id = moved.first_id CROSS JOIN outbox_weights w ON w.first_id = head.id
    WHERE moved.id = NEW.outbox_id ORDER BY w.weight DESC LIMIT 1)
  WHERE seq = NEW.seq;
  UPDATE outbox SET id_status = coalesce((SELECT nullif(id_status, '') FROM events WHERE seq = NEW.seq), id_status)
  WHERE id = (SELECT first_id FROM outbox WHERE id = NEW.outbox_id);
END;

-- The resends and copies that are stored already.
WITH RECURSIVE link (id, original) AS (SELECT id, resend_of FROM outbox WHERE resend_of IS NOT NULL
  UNION ALL SELECT c.id, c.copy_of FROM outbox c CROSS JOIN outbox o ON o.id = c.copy_of
  WHERE c.copy_of IS NOT NULL AND o.status NOT IN ('sent', 'external', 'shadowed') AND o.cause <> 'first_was_sent'),
chain (id, first_id) AS (SELECT id, original FROM link WHERE original NOT IN (SELECT id FROM link)
  UNION ALL SELECT link.id, chain.first_id FROM chain JOIN link ON link.original = chain.id)
UPDATE outbox SET first_id = chain.first_id FROM chain WHERE outbox.id = chain.id;

UPDATE outbox SET id_status = (SELECT w.status FROM outbox_weights w WHERE w.first_id = outbox.id ORDER BY w.weight DESC LIMIT 1)
WHERE first_id > '' AND first_id = id;

-- The app is not told any more of their ends that another mail of the id outweighed at the time.
UPDATE events SET id_status = ''
WHERE outbox_id IN (SELECT id FROM outbox WHERE first_id > '') AND to_status <> 'sent' AND (cause = 'replaced_by_copy'
  OR EXISTS (SELECT 1 FROM (SELECT (SELECT past.to_status FROM events past
        WHERE past.outbox_id = other.id AND past.seq < events.seq ORDER BY past.seq DESC LIMIT 1) AS was
      FROM outbox own CROSS JOIN outbox other ON other.first_id = own.first_id AND other.id <> own.id
      WHERE own.id = events.outbox_id)
    WHERE was IN ('sent', 'unknown') OR (events.to_status NOT IN ('unknown', 'dead_letter')
      AND was IN ('pending', 'enqueued', 'processing', 'retry', 'dead_letter'))));

-- Earlier releases kept no note of an app's cancel after a purge, so what they purged cannot be brought back in bulk.
UPDATE outbox INDEXED BY outbox_undoable SET called_off_at = settled_at
WHERE (status = 'failed' OR cause = 'purged') AND pruned_at IS NULL AND status = 'canceled';
