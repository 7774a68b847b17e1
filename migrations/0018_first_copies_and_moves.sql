-- What a second copy and a move remember. The statements of schema 7 go on working.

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
