-- A mail that Sealpost has sent outweighs one that another system has sent (`external`), whatever its delivery.
-- Otherwise a delivery could change the state of an id, and the app would get no event for that.
-- The statements of schema 7 go on working.

DROP VIEW outbox_weights;

CREATE VIEW outbox_weights AS
  -- An id has the state of its mail with the highest weight: one that was accepted, or else may have been, or else still may
  -- be, or else the last that ended. The lower 48 bits decide among equals.
  SELECT first_id, seq, status, copy_of, recipient_hash, (CASE
      WHEN delivery IN ('delivered', 'complained') THEN 8
      WHEN delivery IN ('failed', 'suppressed', 'bounced') THEN 6
      WHEN status = 'sent' THEN 7
      WHEN status = 'external' THEN 5
      WHEN status = 'unknown' THEN 4
      WHEN status = 'dead_letter' THEN 3
      WHEN settled_at IS NULL THEN 2
      ELSE cause <> 'replaced_by_copy' END << 48)
    + iif(settled_at IS NULL OR status = 'sent', seq,
      coalesce((SELECT max(e.seq) FROM events e WHERE e.outbox_id = outbox.id AND e.news IS NULL), 0)) AS weight
  FROM outbox;

-- The stored state of an id must follow, or the next change of any of its mails would report `sent` again.
UPDATE outbox SET id_status = 'sent'
WHERE first_id > '' AND first_id = id AND id_status = 'external'
  AND EXISTS (SELECT 1 FROM outbox mail WHERE mail.first_id = outbox.id AND mail.status = 'sent');
