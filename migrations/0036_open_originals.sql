-- Ends the mails that would go out by themselves although a copy has taken their place, so that no claim has to look
-- for copies. A mail whose copies serve only some of its recipients becomes a dead letter.
WITH RECURSIVE unsent AS (
  SELECT id, seq, copy_of, first_id, recipient_hash, relay_at, updated_at
  FROM outbox INDEXED BY outbox_of_id
  WHERE first_id > '' AND doubts = 0 AND (relay_at IS NOT NULL OR dead_class = 'pipeline')
),
descendants (id, copy_id) AS (
  SELECT unsent.id, copy.id FROM unsent CROSS JOIN outbox copy ON copy.copy_of = unsent.id
  UNION ALL
  SELECT descendants.id, copy.id FROM descendants CROSS JOIN outbox copy ON copy.copy_of = descendants.copy_id
),
replacements (id, copy_id) AS (
  -- Its own copies that were sent or still may be.
  SELECT descendants.id, copy.id
  FROM descendants CROSS JOIN outbox copy ON copy.id = descendants.copy_id
  WHERE copy.status NOT IN ('failed', 'suppressed', 'expired', 'canceled', 'shadowed')
  UNION ALL
  -- Another copy of the same dead letter that is further on its way, or as far and newer.
  SELECT unsent.id, sibling.id
  FROM unsent
  CROSS JOIN outbox original ON original.id = unsent.copy_of
  CROSS JOIN outbox sibling ON sibling.copy_of = original.id
  WHERE +sibling.first_id = unsent.first_id AND sibling.left_out IS NULL
    AND (original.cause = 'replaced_by_copy' OR original.settled_at IS NULL OR original.settled_at > sibling.created_at)
    AND (
      sibling.status = 'sent'
      OR (sibling.relay_at IS NOT NULL AND (sibling.doubts > 0 OR unsent.relay_at IS NULL OR +sibling.seq > unsent.seq))
    )
),
served AS MATERIALIZED (
  -- A sole recipient has no row in `outbox_recipients`.
  SELECT unsent.id AS mail_id, max(unsent.updated_at, max(copy.created_at)) AS at,
    count(DISTINCT coalesce(own.position, 0)) >= (SELECT count(*) FROM outbox_recipients WHERE outbox_id = unsent.id)
      AS is_whole
  FROM replacements
  CROSS JOIN unsent ON unsent.id = replacements.id
  CROSS JOIN outbox copy ON copy.id = replacements.copy_id
  LEFT JOIN outbox_recipients own ON own.outbox_id = unsent.id
  LEFT JOIN outbox_recipients other ON other.outbox_id = copy.id
  WHERE coalesce(own.recipient_hash, unsent.recipient_hash) = coalesce(other.recipient_hash, copy.recipient_hash)
  GROUP BY unsent.id
)
UPDATE outbox
SET
  status = iif(is_whole, 'canceled', 'dead_letter'), cause = iif(is_whole, 'replaced_by_copy', 'partly_sent_again'),
  dead_class = iif(is_whole, NULL, 'pipeline'), settled_at = iif(is_whole, at, NULL), updated_at = at, last_error = NULL,
  claim_token = NULL, claim_expires_at = NULL, suspect = 0, lone_claim = 0, next_attempt_at = NULL, relay_at = NULL
FROM served
WHERE outbox.id = served.mail_id;

-- Every Worker that this schema serves skips the alarms whose codes it does not know.
DROP TRIGGER outbox_earlier_release;

-- Only that trigger read `own_tick_at`. DROP COLUMN would rewrite the whole schema, and fail for a broken view of an
-- app that shares the database.
CREATE TABLE outbox_migrating AS
SELECT id, last_tick_at, published, settled, remaining, broker_error, counts_after, counts_until, counts_due_at,
  judged_at, last_sent, last_delivered
FROM relay_health;

DROP TABLE relay_health;

CREATE TABLE relay_health (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  last_tick_at INTEGER NOT NULL,
  published INTEGER NOT NULL,
  settled INTEGER NOT NULL,
  remaining INTEGER NOT NULL,
  broker_error TEXT,
  counts_after TEXT,
  counts_until TEXT,
  counts_due_at INTEGER,
  judged_at INTEGER,
  last_sent TEXT,
  last_delivered TEXT
) STRICT;

INSERT INTO relay_health SELECT * FROM outbox_migrating;

DROP TABLE outbox_migrating;

-- No statement reads it.
DROP INDEX outbox_failing;
