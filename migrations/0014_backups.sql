-- Backups and restores. It only adds, so a Worker of schema 7 goes on working. Neither table is part of a backup.
CREATE TABLE outbox_backup (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  -- The backup that is being taken, when it was last read, and the last of outbox_changes in that read.
  reading TEXT,
  read_at INTEGER,
  read_until INTEGER,
  -- The backup that closed the database, and so has all that ever happened in it.
  closed_by TEXT,
  -- The backup that is being restored, and the definitions of the triggers that are dropped meanwhile, as a JSON list.
  loading TEXT,
  triggers TEXT,
  -- A JSON list of the backups after which this database has sent mail again.
  restored TEXT NOT NULL DEFAULT '[]'
) STRICT;

INSERT INTO outbox_backup (id) VALUES (1);

-- The rows that have changed while a backup is taken. The triggers that fill it exist only during that time.
CREATE TABLE outbox_changes (
  seq INTEGER PRIMARY KEY,
  name TEXT NOT NULL,
  -- The row's primary key, as a JSON list.
  key TEXT NOT NULL,
  bytes INTEGER NOT NULL
) STRICT;

-- A closed database has a serves_from that no program reaches. Nobody would ever read a letter that an app wrote into it.
CREATE TRIGGER outbox_backup_closes_letterbox BEFORE INSERT ON letterbox
WHEN (SELECT serves_from FROM schema_migrations WHERE version = 1) > 1
BEGIN
  SELECT raise(ABORT, 'the database of Sealpost is closed for a move or a restore');
END;
