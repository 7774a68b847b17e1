-- Today's schema, as all migrations together make it. Written by a test:
-- SEALPOST_RENEW=1 cargo test --test paths schema_is_up_to_date

CREATE TABLE schema_migrations (
  version INTEGER NOT NULL PRIMARY KEY,
  name TEXT NOT NULL,
  sha256 TEXT NOT NULL,
  serves_from INTEGER NOT NULL,
  applied_at INTEGER NOT NULL
) STRICT;

CREATE TABLE outbox (
  -- The order of publication. Queues keep no order, so nothing else is promised by it.
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  -- Family prefix and random part; legal as a provider tag.
  id TEXT NOT NULL UNIQUE CHECK (length(id) BETWEEN 8 AND 64),
  family TEXT NOT NULL,
  -- NULL where the caller sent ready content.
  template TEXT,
  -- The version that sealed the mail, or the one that could not render it.
  template_version TEXT,
  revision INTEGER NOT NULL DEFAULT 0 CHECK (revision >= 0),
  resend INTEGER NOT NULL DEFAULT 0 CHECK (resend >= 0),
  fingerprint TEXT NOT NULL,
  fingerprint_version INTEGER NOT NULL,
  fingerprint_secret_id TEXT NOT NULL,
  recipient_hash TEXT NOT NULL,
  -- Goes to the provider with every attempt; never changes.
  idempotency_key TEXT NOT NULL UNIQUE,
  status TEXT NOT NULL CHECK (status IN (
    'pending', 'enqueued', 'processing', 'retry',
    'sent', 'failed', 'suppressed', 'expired', 'canceled', 'external', 'shadowed',
    'dead_letter', 'unknown')),
  -- Why the row is in this state: a code of ours.
  cause TEXT NOT NULL,
  -- Whose dead letter: the pipeline failed (ours to mend) or the recipient's mail was refused.
  dead_class TEXT CHECK (dead_class IN ('pipeline', 'recipient')),
  delivery TEXT,
  claim_token TEXT,
  claim_expires_at INTEGER,
  -- How often the row was claimed. It tells a late writer that the row has moved on.
  claim_count INTEGER NOT NULL DEFAULT 0,
  -- 1: its last claim ended without a settle, so it runs alone next time.
  suspect INTEGER NOT NULL DEFAULT 0 CHECK (suspect IN (0, 1)),
  -- 1: the current claim runs alone.
  lone_claim INTEGER NOT NULL DEFAULT 0 CHECK (lone_claim IN (0, 1)),
  -- How often a claim that ran alone ended without a settle.
  lone_deaths INTEGER NOT NULL DEFAULT 0,
  -- Tries that count against the family's limit.
  attempt_count INTEGER NOT NULL DEFAULT 0,
  publish_count INTEGER NOT NULL DEFAULT 0,
  -- The relay leaves the row alone until then. Every open row has one, so none can be forgotten.
  relay_at INTEGER,
  next_attempt_at INTEGER,
  not_before INTEGER,
  not_after INTEGER,
  -- Attempts that may have been accepted; kept by the triggers on attempts.
  doubts INTEGER NOT NULL DEFAULT 0,
  -- When the provider may first have seen the key: the provider window counts from here. Kept by the same triggers.
  window_anchor_at INTEGER,
  letter_bytes INTEGER NOT NULL CHECK (letter_bytes > 0),
  -- Set once. A row that has it and lacks its seal is never rendered again.
  request_sha256 TEXT,
  request_bytes INTEGER,
  provider TEXT,
  provider_scope TEXT,
  provider_message_id TEXT,
  -- A code, never a text from outside.
  last_error TEXT,
  created_at INTEGER NOT NULL,
  updated_at INTEGER NOT NULL,
  settled_at INTEGER,
  -- When everything but the row and its keys was removed. What stays is a tombstone: a replay in a year is a duplicate.
  pruned_at INTEGER,
  delivery_at INTEGER
  CONSTRAINT delivery_says_when CHECK ((delivery_at IS NULL) = (delivery IS NULL)),
  delivery_rank INTEGER
  CONSTRAINT delivery_has_a_rank CHECK ((delivery_rank IS NULL) = (delivery IS NULL)),
  delivery_detail TEXT
  CONSTRAINT delivery_follows_acceptance CHECK (delivery IS NULL OR (status = 'sent' AND delivery IN (
    'scheduled', 'sent', 'delayed', 'delivered', 'failed', 'suppressed', 'bounced', 'complained'))),
  resend_of TEXT
  CONSTRAINT resends_count CHECK (resend_of IS NULL OR resend > 0),
  resolved_at INTEGER
  CONSTRAINT only_unknown_rows_are_resolved CHECK (resolved_at IS NULL OR status IN ('unknown', 'sent')),
  look_up_at INTEGER,
  look_ups INTEGER NOT NULL DEFAULT 0,
  letter_gone INTEGER NOT NULL DEFAULT 0 CHECK (letter_gone IN (0, 1)),
  priority INTEGER NOT NULL DEFAULT 5 CHECK (priority BETWEEN 0 AND 9),
  bulk INTEGER NOT NULL DEFAULT 0 CHECK (bulk IN (0, 1)),
  domain_hash TEXT,
  send_id TEXT,
  replay_batch TEXT,
  request_id TEXT
  CONSTRAINT batches_are_sealed CHECK (request_id IS NULL OR request_sha256 IS NOT NULL),
  request_position INTEGER
  CONSTRAINT members_have_a_place CHECK ((request_position IS NULL) = (request_id IS NULL)),
  goes_alone INTEGER NOT NULL DEFAULT 0 CHECK (goes_alone IN (0, 1)),
  called_off_at INTEGER,
  claims_before INTEGER NOT NULL DEFAULT 0,
  kept_until INTEGER NOT NULL DEFAULT 0,
  app TEXT,
  via_emails INTEGER NOT NULL DEFAULT 0,
  batch_of TEXT,
  left_out TEXT,
  copy_of TEXT,
  app_tokens TEXT,
  search_text TEXT,
  published_at INTEGER,
  refusals TEXT,
  first_copy_provider TEXT,
  standalone_request TEXT,
  first_id TEXT,
  id_status TEXT,
  held_by TEXT,
  quota_turn_at INTEGER,
  fault TEXT,
  failing_since INTEGER,
  hidden_from TEXT,
  committed_at INTEGER,
  committed_seq INTEGER,
  timing_hash TEXT, copy_for TEXT,

  CONSTRAINT claim_belongs_to_processing CHECK ((status = 'processing') = (claim_token IS NOT NULL)),
  CONSTRAINT claim_has_an_end CHECK ((claim_token IS NULL) = (claim_expires_at IS NULL)),
  CONSTRAINT retry_has_a_time CHECK ((status = 'retry') = (next_attempt_at IS NOT NULL)),
  CONSTRAINT open_rows_are_watched CHECK
    ((status IN ('pending', 'enqueued', 'processing', 'retry')) = (relay_at IS NOT NULL)),
  CONSTRAINT settled_rows_say_when CHECK
    ((status IN ('sent', 'failed', 'suppressed', 'expired', 'canceled', 'external', 'shadowed')) = (settled_at IS NOT NULL)),
  CONSTRAINT sent_has_proof CHECK (status <> 'sent' OR provider_message_id IS NOT NULL),
  CONSTRAINT nothing_takes_sent_back CHECK (provider_message_id IS NULL OR status = 'sent'),
  CONSTRAINT doubt_is_never_called_failure CHECK
    (doubts = 0 OR status NOT IN ('failed', 'suppressed', 'expired', 'canceled', 'external', 'shadowed', 'dead_letter')),
  CONSTRAINT dead_letters_have_a_class CHECK ((status = 'dead_letter') = (dead_class IS NOT NULL)),
  CONSTRAINT seals_name_their_provider CHECK
    (request_sha256 IS NULL OR (provider IS NOT NULL AND provider_scope IS NOT NULL AND request_bytes IS NOT NULL)),
  CONSTRAINT only_settled_rows_are_pruned CHECK (pruned_at IS NULL OR settled_at IS NOT NULL),
  CONSTRAINT window_is_not_empty CHECK (not_before IS NULL OR not_after IS NULL OR not_before < not_after)
) STRICT;

CREATE INDEX outbox_admitted ON outbox (family, domain_hash, goes_alone)
  WHERE bulk = 1 AND status IN ('enqueued', 'processing');

CREATE INDEX outbox_app_limit ON outbox (app || coalesce(app_tokens, ''), bulk, priority, seq)
  WHERE status = 'retry' AND cause = 'app_limit';

CREATE INDEX outbox_batch_of ON outbox (batch_of) WHERE batch_of IS NOT NULL AND relay_at IS NOT NULL;

CREATE INDEX outbox_claimed ON outbox (claim_token) WHERE claim_token IS NOT NULL;

CREATE INDEX outbox_closing ON outbox (not_after)
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry') AND not_after IS NOT NULL;

CREATE INDEX outbox_copies ON outbox (copy_of) WHERE copy_of IS NOT NULL;

CREATE INDEX outbox_dead ON outbox (seq) WHERE status = 'dead_letter';

CREATE INDEX outbox_due ON outbox (relay_at, seq) WHERE relay_at IS NOT NULL;

CREATE INDEX outbox_due_bulk ON outbox (family, relay_at, seq)
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry');

CREATE INDEX outbox_due_domain ON outbox (family, domain_hash, relay_at, seq)
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry');

CREATE INDEX outbox_due_single ON outbox (relay_at, seq)
  WHERE relay_at IS NOT NULL AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'));

CREATE INDEX outbox_emails ON outbox (app, seq) WHERE via_emails = 1 AND pruned_at IS NULL;

CREATE INDEX outbox_held ON outbox (family, seq) WHERE status = 'retry' AND cause = 'held';

CREATE TRIGGER outbox_id_of_copy AFTER UPDATE OF copy_of ON outbox BEGIN
  -- The copy of what has gone out is meant as a second mail, and keeps its own id. That of a dead letter never is. Only
  -- a copy that goes to the first recipient can take a mail's place.
  UPDATE outbox SET first_id = (SELECT coalesce(original.first_id, original.id)
    FROM outbox original LEFT JOIN outbox head ON head.id = original.first_id
    WHERE original.id = NEW.copy_of AND (NEW.copy_for IS NULL OR NEW.copy_for IN (original.copy_for, original.recipient_hash))
      AND (original.status = 'dead_letter' OR original.cause = 'replaced_by_copy'
        OR coalesce(head.id_status, original.status) NOT IN ('sent', 'external', 'shadowed')))
  WHERE seq = NEW.seq;
END;

CREATE TRIGGER outbox_id_of_resend AFTER UPDATE OF resolved_at ON outbox BEGIN
  UPDATE outbox SET first_id = coalesce(NEW.first_id, NEW.id) WHERE copy_of = NEW.id AND resend > 0;
END;

CREATE TRIGGER outbox_id_shared AFTER UPDATE OF first_id ON outbox WHEN NEW.first_id <> NEW.id BEGIN
  UPDATE outbox SET first_id = id, id_status = status WHERE id = NEW.first_id AND first_id IS NULL;
  -- An id that had ended is on its way again.
  UPDATE outbox SET id_status = NEW.status
  WHERE id = NEW.first_id AND id_status IN ('failed', 'suppressed', 'expired', 'canceled');
END;

CREATE TRIGGER outbox_kept_back AFTER UPDATE OF status ON outbox
WHEN NEW.status IN ('expired', 'suppressed') AND OLD.status <> NEW.status
BEGIN
  INSERT INTO tallies (name, family, value, request) VALUES (NEW.status, NEW.family, 1, NEW.id)
  ON CONFLICT (name, family) DO UPDATE SET value = value + 1, request = excluded.request;
END;

CREATE TRIGGER outbox_left_out AFTER UPDATE OF left_out ON outbox WHEN OLD.left_out IS NOT NEW.left_out BEGIN
  -- A list grows at the intake, when a request is given up, when one is frozen, and when a mail server refuses.
  UPDATE outbox_recipients SET cause = CASE
    WHEN cause IS NOT NULL THEN NULL
    WHEN EXISTS (SELECT 1 FROM outbox_recipient_counts c
      WHERE c.outbox_id = NEW.id AND c.recipient_hash = outbox_recipients.recipient_hash
        AND c.stopped_at IS NOT NULL) THEN 'recipient_limit'
    WHEN NEW.request_id IS NULL THEN 'copies_left_out'
    WHEN OLD.request_id IS NOT NULL THEN 'refused_by_server'
    -- The block may have ended since the Worker read it.
    WHEN EXISTS (SELECT 1 FROM suppressions s WHERE s.recipient_hash = outbox_recipients.recipient_hash
      AND s.family IN ('*', NEW.family)
      AND coalesce(s.lifted_at, s.until, NEW.updated_at) > NEW.updated_at - 60000) THEN 'recipient_suppressed'
    ELSE 'recipient_not_allowed'
  END
  WHERE outbox_id = NEW.id AND (cause IS NULL) = (position IN (SELECT value FROM json_each(NEW.left_out)));
END;

CREATE INDEX outbox_lines ON outbox (family || coalesce(held_by, ''), last_error IS NOT NULL, updated_at)
  WHERE status = 'retry' AND cause IN ('paused', 'provider_down', 'provider_refuses');

CREATE INDEX outbox_look_up ON outbox (look_up_at, seq) WHERE status = 'unknown' AND resolved_at IS NULL;

CREATE INDEX outbox_lost ON outbox (family, settled_at)
  WHERE status IN ('failed', 'expired', 'dead_letter') AND (dead_class IS 'pipeline' OR (fault GLOB 'address*') IS NOT 1);

CREATE UNIQUE INDEX outbox_message ON outbox (provider, provider_scope, provider_message_id)
  WHERE provider_message_id IS NOT NULL;

CREATE TRIGGER outbox_moved AFTER UPDATE OF status, claim_token, next_attempt_at ON outbox
WHEN (OLD.status <> NEW.status AND OLD.published_at IS NEW.published_at)
  OR OLD.claim_token IS NOT NEW.claim_token
  OR OLD.next_attempt_at IS NOT NEW.next_attempt_at
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, OLD.status, NEW.status, NEW.cause, NEW.updated_at);
  UPDATE events SET id_status = (SELECT iif(w.status = head.id_status, '', w.status)
    FROM outbox head CROSS JOIN outbox_weights w ON w.first_id = head.id
    WHERE head.id = NEW.first_id ORDER BY w.weight DESC LIMIT 1)
  WHERE NEW.first_id IS NOT NULL AND seq = last_insert_rowid();
  UPDATE outbox SET id_status = coalesce((SELECT nullif(id_status, '') FROM events WHERE seq = last_insert_rowid()), id_status)
  WHERE NEW.first_id IS NOT NULL AND id = NEW.first_id;
END;

CREATE TRIGGER outbox_news AFTER UPDATE OF delivery ON outbox
WHEN NEW.delivery IS NOT NULL AND OLD.delivery IS NOT NEW.delivery
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, NEW.status, NEW.status, 'delivery_' || NEW.delivery, NEW.updated_at);
END;

CREATE TRIGGER outbox_not_understood AFTER UPDATE OF status ON outbox
WHEN NEW.status = 'dead_letter' AND NEW.dead_class = 'pipeline' AND OLD.status <> 'dead_letter'
BEGIN
  INSERT INTO parking (hash, source, reason, body, body_bytes, origin, first_seen_at, last_seen_at)
  VALUES ('row-' || NEW.id, 'outbox', NEW.cause, '', 0, NEW.id, NEW.updated_at, NEW.updated_at)
  ON CONFLICT (hash) DO UPDATE SET reason = excluded.reason, times = times + 1,
    last_seen_at = excluded.last_seen_at, state = 'parked', closed_at = NULL;
END;

CREATE INDEX outbox_of_id ON outbox (first_id) WHERE first_id IS NOT NULL;

CREATE INDEX outbox_other_account ON outbox (provider, provider_scope, seq)
  WHERE status = 'retry' AND cause = 'provider_scope_changed';

CREATE INDEX outbox_owed ON outbox (max(created_at, kept_until, coalesce(not_before, 0)))
  WHERE relay_at IS NOT NULL AND claim_token IS NULL AND cause NOT IN ('held', 'paused', 'outside_hours', 'app_limit')
    AND (bulk = 0 OR doubts > 0 OR status = 'enqueued');

CREATE TRIGGER outbox_owed_again AFTER UPDATE OF cause ON outbox
WHEN NEW.relay_at IS NOT NULL AND (OLD.relay_at IS NULL OR (OLD.cause IN ('held', 'paused', 'outside_hours', 'app_limit')
  AND NEW.cause NOT IN ('held', 'paused', 'outside_hours', 'app_limit')))
BEGIN
  UPDATE outbox SET kept_until = NEW.updated_at WHERE seq = NEW.seq;
END;

CREATE INDEX outbox_paused ON outbox (family, seq) WHERE status = 'retry' AND cause = 'paused';

CREATE INDEX outbox_prunable ON outbox (settled_at) WHERE settled_at IS NOT NULL AND pruned_at IS NULL;

CREATE INDEX outbox_quota_backlog ON outbox (bulk, priority, seq DESC) WHERE status = 'retry' AND cause = 'quota_backlog';

CREATE TRIGGER outbox_rates_taken_back AFTER UPDATE OF status, delivery ON outbox
WHEN OLD.status = 'sent' AND (NEW.status <> 'sent'
  OR (OLD.delivery IN ('delivered', 'bounced', 'complained') AND OLD.delivery IS NOT NEW.delivery
    AND NOT EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = OLD.id)))
BEGIN
  INSERT INTO outbox_rates (day, family, sent, further, delivered, bounced, complained)
  SELECT day, OLD.family, -(NEW.status <> 'sent'),
    (SELECT min(1 - count(*), 0) FROM outbox_recipients
      WHERE outbox_id = OLD.id AND coalesce(cause, 'refused_by_server') = 'refused_by_server'),
    -(OLD.delivery IS 'delivered' OR OLD.delivery IS 'complained'),
    -(OLD.delivery IS 'bounced'), -(OLD.delivery IS 'complained')
  FROM (SELECT OLD.settled_at / 86400000 AS day UNION ALL SELECT -1)
  WHERE true
  ON CONFLICT (day, family) DO UPDATE
  SET sent = sent + excluded.sent, further = further + excluded.further, delivered = delivered + excluded.delivered,
    bounced = bounced + excluded.bounced, complained = complained + excluded.complained;
END;

CREATE INDEX outbox_recipient ON outbox (recipient_hash, seq);

CREATE TRIGGER outbox_recorded AFTER INSERT ON outbox WHEN NEW.published_at IS NULL BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, replay_batch, at)
  VALUES (NEW.id, NULL, NEW.status, NEW.cause, NEW.replay_batch, NEW.created_at);
END;

CREATE TRIGGER outbox_recorded_too_late AFTER INSERT ON outbox WHEN NEW.status = 'expired'
BEGIN
  INSERT INTO tallies (name, family, value, request) VALUES (NEW.status, NEW.family, 1, NEW.id)
  ON CONFLICT (name, family) DO UPDATE SET value = value + 1, request = excluded.request;
END;

CREATE INDEX outbox_request ON outbox (request_id, settled_at) WHERE request_id IS NOT NULL;

CREATE INDEX outbox_resolved ON outbox (resolved_at) WHERE resolved_at IS NOT NULL AND letter_gone = 0;

CREATE TRIGGER outbox_resolved_by AFTER UPDATE OF resolved_at ON outbox
WHEN OLD.resolved_at IS NULL AND NEW.resolved_at IS NOT NULL
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, NEW.status, NEW.status, NEW.cause, NEW.updated_at);
END;

CREATE TRIGGER outbox_search_text_ends AFTER UPDATE OF pruned_at, letter_gone ON outbox
WHEN NEW.search_text IS NOT NULL AND (NEW.pruned_at IS NOT NULL OR NEW.letter_gone = 1)
BEGIN
  UPDATE outbox SET search_text = NULL WHERE seq = NEW.seq;
END;

CREATE INDEX outbox_send_id ON outbox (send_id) WHERE send_id IS NOT NULL AND relay_at IS NOT NULL;

CREATE INDEX outbox_sent ON outbox (settled_at, seq, family) WHERE status = 'sent';

CREATE INDEX outbox_tries ON outbox (next_attempt_at) WHERE status = 'retry';

CREATE INDEX outbox_undelivered ON outbox (settled_at, seq)
  WHERE status = 'sent' AND pruned_at IS NULL AND (delivery IS NULL OR delivery IN ('scheduled', 'sent', 'delayed'));

CREATE TRIGGER outbox_understood AFTER UPDATE OF status ON outbox
WHEN OLD.status = 'dead_letter' AND NEW.status <> 'dead_letter'
BEGIN
  UPDATE parking SET state = 'replayed', closed_at = NEW.updated_at
  WHERE hash = 'row-' || NEW.id AND state = 'parked';
END;

CREATE INDEX outbox_undoable ON outbox (seq) WHERE (status = 'failed' OR cause = 'purged') AND pruned_at IS NULL;

CREATE INDEX outbox_unknown ON outbox (seq) WHERE status = 'unknown' AND resolved_at IS NULL;

CREATE INDEX outbox_unknown_ids ON outbox (seq) WHERE id_status = 'unknown';

CREATE INDEX outbox_unknown_prunable ON outbox (not_after)
  WHERE status = 'unknown' AND not_after IS NOT NULL AND letter_gone = 0;

CREATE INDEX outbox_unknown_until ON outbox (not_after, seq) WHERE status = 'unknown' AND resolved_at IS NULL;

CREATE INDEX outbox_unreached ON outbox (settled_at, seq)
  WHERE (status IN ('failed', 'suppressed', 'expired') OR delivery IN ('failed', 'suppressed', 'bounced')
    OR cause = 'replaced_by_copy');

CREATE INDEX outbox_unreadable ON outbox (family, template, seq) WHERE status = 'dead_letter' AND dead_class = 'pipeline';

CREATE INDEX outbox_waiting ON outbox (cause, family) WHERE status = 'retry' AND next_attempt_at IS NOT NULL;

CREATE TRIGGER requests_given_up AFTER UPDATE OF request_sha256 ON outbox
WHEN OLD.request_sha256 IS NOT NULL AND NEW.request_sha256 IS NULL
BEGIN
  DELETE FROM provider_requests WHERE id = OLD.request_id;
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, NEW.status, NEW.status, 'request_given_up', NEW.updated_at);
END;

CREATE TRIGGER requests_over AFTER UPDATE OF settled_at, letter_gone ON outbox
WHEN NEW.request_id IS NOT NULL AND ((OLD.settled_at IS NULL AND NEW.settled_at IS NOT NULL) OR NEW.letter_gone > OLD.letter_gone)
BEGIN
  DELETE FROM provider_requests WHERE id = NEW.request_id AND NOT EXISTS
    (SELECT 1 FROM outbox m WHERE m.request_id = NEW.request_id AND m.settled_at IS NULL AND m.letter_gone = 0);
END;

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

CREATE TABLE intent_keys (
  key TEXT NOT NULL PRIMARY KEY,
  secret_id TEXT NOT NULL,
  outbox_id TEXT NOT NULL REFERENCES outbox (id)
, fingerprint TEXT) STRICT, WITHOUT ROWID;

CREATE TABLE letters (
  outbox_id TEXT NOT NULL PRIMARY KEY REFERENCES outbox (id),
  body TEXT NOT NULL
) STRICT;

CREATE TRIGGER outbox_details_go_with_the_letter AFTER DELETE ON letters BEGIN
  UPDATE receipts SET details = NULL WHERE outbox_id = OLD.outbox_id AND details IS NOT NULL;
END;

CREATE TRIGGER outbox_replies_go_with_the_letter AFTER DELETE ON letters BEGIN
  UPDATE attempts SET reply = NULL WHERE outbox_id = OLD.outbox_id AND reply IS NOT NULL;
END;

CREATE TABLE attempts (
  id TEXT NOT NULL PRIMARY KEY,
  outbox_id TEXT NOT NULL REFERENCES outbox (id),
  claim_token TEXT NOT NULL,
  opened_at INTEGER NOT NULL,
  -- The pace's slot: the call is not made before.
  planned_at INTEGER NOT NULL,
  closed_at INTEGER,
  outcome TEXT CHECK (outcome IN (
    'accepted', 'refused', 'throttled', 'not_sent', 'ambiguous', 'in_progress', 'payload_conflict')),
  http_status INTEGER,
  error TEXT,
  provider_message_id TEXT,
  ruled_out_at INTEGER,
  request_id TEXT,
  reply TEXT,
  provider TEXT, fault TEXT,
  CONSTRAINT closed_attempts_have_an_outcome CHECK ((closed_at IS NULL) = (outcome IS NULL))
) STRICT, WITHOUT ROWID;

CREATE TRIGGER attempts_closed AFTER UPDATE OF outcome, ruled_out_at ON attempts BEGIN
  UPDATE outbox SET
    doubts = (SELECT count(*) FROM attempts a WHERE a.outbox_id = NEW.outbox_id AND a.ruled_out_at IS NULL
      AND (a.outcome IS NULL OR a.outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))),
    window_anchor_at = (SELECT min(a.opened_at) FROM attempts a WHERE a.outbox_id = NEW.outbox_id
      AND a.request_id IS outbox.request_id
      AND (a.outcome IS NULL OR a.outcome NOT IN ('throttled', 'not_sent')))
  WHERE id = NEW.outbox_id AND NOT (NEW.outcome IS 'accepted' AND status = 'sent' AND doubts = 0);
END;

CREATE TRIGGER attempts_keep_to_the_batch BEFORE INSERT ON attempts
WHEN (SELECT o.request_id FROM outbox o WHERE o.id = NEW.outbox_id) IS NOT NEW.request_id
BEGIN
  SELECT raise(ABORT, 'an attempt beside the batch');
END;

CREATE INDEX attempts_of_row ON attempts (outbox_id, opened_at);

CREATE TRIGGER attempts_opened AFTER INSERT ON attempts BEGIN
  UPDATE outbox SET
    doubts = (SELECT count(*) FROM attempts a WHERE a.outbox_id = NEW.outbox_id AND a.ruled_out_at IS NULL
      AND (a.outcome IS NULL OR a.outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))),
    window_anchor_at = (SELECT min(a.opened_at) FROM attempts a WHERE a.outbox_id = NEW.outbox_id
      AND a.request_id IS outbox.request_id
      AND (a.outcome IS NULL OR a.outcome NOT IN ('throttled', 'not_sent')))
  WHERE id = NEW.outbox_id;
END;

CREATE TABLE events (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  outbox_id TEXT NOT NULL,
  from_status TEXT,
  to_status TEXT NOT NULL,
  cause TEXT NOT NULL,
  at INTEGER NOT NULL
,
  replay_batch TEXT,
  news TEXT,
  receipt_id TEXT,
  id_status TEXT, dated_at INTEGER) STRICT;

CREATE INDEX events_late_hand_overs ON events (at) WHERE cause = 'handed_over_late';

CREATE INDEX events_of_row ON events (outbox_id, seq);

CREATE INDEX events_settled ON events (seq) WHERE from_status = 'processing' AND to_status IN ('sent', 'failed');

CREATE TABLE suppressions (
  recipient_hash TEXT NOT NULL,
  -- '*' for every family.
  family TEXT NOT NULL,
  reason TEXT NOT NULL,
  until INTEGER,
  lifted_at INTEGER,
  created_at INTEGER NOT NULL,
  fact_at INTEGER,
  news_at INTEGER,
  outbox_id TEXT,
  spares_from INTEGER,
  complained_about TEXT, grounds TEXT,
  PRIMARY KEY (recipient_hash, family)
) STRICT, WITHOUT ROWID;

CREATE TRIGGER outbox_suppression_confirmed BEFORE INSERT ON suppressions WHEN NEW.grounds IS NULL
BEGIN
  UPDATE suppressions SET grounds = NULL
  WHERE recipient_hash = NEW.recipient_hash AND family = NEW.family AND grounds IS NOT NULL;
END;

CREATE INDEX outbox_suppressions_by_age ON suppressions (created_at, recipient_hash, family);

CREATE TRIGGER suppressions_changed AFTER UPDATE ON suppressions
WHEN OLD.lifted_at IS NOT NEW.lifted_at OR OLD.until IS NOT NEW.until OR OLD.reason <> NEW.reason
BEGIN
  INSERT INTO suppression_history (recipient_hash, family, change, reason, until, outbox_id, at)
  VALUES (NEW.recipient_hash, NEW.family, CASE WHEN NEW.lifted_at IS NULL THEN 'suppressed' ELSE 'lifted' END,
    NEW.reason, NEW.until, NEW.outbox_id, coalesce(NEW.lifted_at, NEW.created_at));
END;

CREATE TRIGGER suppressions_made AFTER INSERT ON suppressions BEGIN
  INSERT INTO suppression_history (recipient_hash, family, change, reason, until, outbox_id, at)
  VALUES (NEW.recipient_hash, NEW.family, 'suppressed', NEW.reason, NEW.until, NEW.outbox_id, NEW.created_at);
END;

CREATE TABLE pauses (
  -- '*' for everything, or a family.
  scope TEXT NOT NULL PRIMARY KEY,
  reason TEXT NOT NULL,
  until INTEGER NOT NULL,
  -- How often in a row the pause was renewed: it grows the next one.
  strikes INTEGER NOT NULL DEFAULT 1,
  -- The claim that may try a single mail while everybody else still waits.
  probe_token TEXT,
  created_at INTEGER NOT NULL
,
  set_by TEXT NOT NULL DEFAULT 'system' CHECK (set_by IN ('system', 'operator')),
  outbox_id TEXT,
  mail_probes_at INTEGER,
  mail_failed_at INTEGER,
  credentials_hash TEXT, earlier_reason TEXT) STRICT, WITHOUT ROWID;

CREATE TABLE pace (
  name TEXT NOT NULL PRIMARY KEY,
  next_free_at INTEGER NOT NULL
, next_call_at INTEGER) STRICT, WITHOUT ROWID;

CREATE INDEX pace_full ON pace (next_free_at);

CREATE TABLE parking (
  hash TEXT NOT NULL PRIMARY KEY,
  source TEXT NOT NULL,
  reason TEXT NOT NULL,
  body TEXT NOT NULL,
  body_bytes INTEGER NOT NULL,
  times INTEGER NOT NULL DEFAULT 1,
  first_seen_at INTEGER NOT NULL,
  last_seen_at INTEGER NOT NULL
,
  origin TEXT,
  state TEXT NOT NULL DEFAULT 'parked' CHECK (state IN ('parked', 'replayed', 'discarded')),
  closed_at INTEGER
  CONSTRAINT closed_entries_say_when CHECK ((closed_at IS NULL) = (state = 'parked'))) STRICT;

CREATE TRIGGER letter_discarded AFTER UPDATE OF state ON parking WHEN NEW.source = 'letterbox' AND NEW.state = 'discarded'
BEGIN
  UPDATE letterbox SET intent = '' WHERE id = NEW.origin AND outbox_id IS NULL;
END;

CREATE INDEX parking_bodies ON parking (last_seen_at, hash) WHERE state = 'parked' AND source = 'receipts' AND body <> '';

CREATE INDEX parking_closed ON parking (closed_at, hash) WHERE state <> 'parked';

CREATE INDEX parking_open ON parking (first_seen_at, hash) WHERE state = 'parked';

CREATE TABLE guards (
  broken TEXT NOT NULL CONSTRAINT guard CHECK (broken IS NULL)
) STRICT;

CREATE TABLE receipts (
  -- The event's id: the same for every repetition and replay of it.
  event_id TEXT NOT NULL PRIMARY KEY CHECK (length(event_id) BETWEEN 1 AND 256),
  news TEXT NOT NULL CHECK (news IN ('scheduled', 'sent', 'delayed', 'delivered', 'opened', 'clicked',
    'failed', 'suppressed', 'bounced', 'complained')),
  -- Of a bounce: its kind.
  detail TEXT CHECK (detail IN ('permanent', 'transient', 'undetermined')),
  -- When it happened, by the provider's clock.
  at INTEGER NOT NULL,
  received_at INTEGER NOT NULL,
  provider TEXT NOT NULL,
  provider_scope TEXT NOT NULL,
  message_id TEXT,
  -- The outbox id that the mail carries.
  tagged_id TEXT,
  -- The one recipient that it names; NULL where it names none or several.
  recipient_hash TEXT,
  -- 1: it names nobody, so the row's one recipient is meant.
  of_the_row INTEGER NOT NULL DEFAULT 0 CHECK (of_the_row IN (0, 1)),
  -- The row it belongs to; NULL while it waits for one.
  outbox_id TEXT REFERENCES outbox (id),
  -- When its effects were written: in the same transaction as this.
  processed_at INTEGER,
  is_exact INTEGER NOT NULL DEFAULT 0,
  details TEXT,
  is_refusal INTEGER NOT NULL DEFAULT 0, fault TEXT,
  CONSTRAINT receipts_name_a_mail CHECK (message_id IS NOT NULL OR tagged_id IS NOT NULL),
  CONSTRAINT only_matched_receipts_are_processed CHECK (processed_at IS NULL OR outbox_id IS NOT NULL)
) STRICT, WITHOUT ROWID;

CREATE TRIGGER outbox_feed_ordinary_receipt AFTER INSERT ON receipts
WHEN NEW.processed_at IS NOT NULL AND NEW.news NOT IN ('scheduled', 'sent') AND EXISTS (SELECT 1 FROM outbox_feed)
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id, dated_at)
  SELECT id, status, status, coalesce(NEW.detail, NEW.news), NEW.processed_at, NEW.news, NEW.event_id, NEW.at
  FROM outbox WHERE id = NEW.outbox_id;
END;

CREATE TRIGGER outbox_feed_receipt AFTER UPDATE OF processed_at ON receipts
WHEN OLD.processed_at IS NULL AND NEW.processed_at IS NOT NULL AND NEW.news NOT IN ('scheduled', 'sent')
  AND EXISTS (SELECT 1 FROM outbox_feed)
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id, dated_at)
  SELECT id, status, status, coalesce(NEW.detail, NEW.news), NEW.processed_at, NEW.news, NEW.event_id, NEW.at
  FROM outbox WHERE id = NEW.outbox_id;
END;

CREATE INDEX receipts_for_set_up ON receipts (received_at)
  WHERE news = 'bounced' AND fault GLOB 'set_up*' AND outbox_id IS NOT NULL;

CREATE INDEX receipts_of_row ON receipts (outbox_id, at) WHERE outbox_id IS NOT NULL;

CREATE INDEX receipts_old ON receipts (received_at);

CREATE INDEX receipts_unclear ON receipts (received_at)
  WHERE news = 'bounced' AND (fault = 'unclear' OR fault = 'unclear.unstated' AND detail <> 'permanent')
    AND outbox_id IS NOT NULL;

CREATE INDEX receipts_unprocessed ON receipts (outbox_id) WHERE outbox_id IS NOT NULL AND processed_at IS NULL;

CREATE INDEX receipts_waiting ON receipts (message_id) WHERE outbox_id IS NULL;

CREATE INDEX receipts_waiting_since ON receipts (received_at) WHERE outbox_id IS NULL;

CREATE TABLE suppression_history (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  recipient_hash TEXT NOT NULL,
  family TEXT NOT NULL,
  change TEXT NOT NULL CHECK (change IN ('suppressed', 'lifted')),
  reason TEXT NOT NULL,
  until INTEGER,
  outbox_id TEXT,
  at INTEGER NOT NULL
) STRICT;

CREATE TRIGGER outbox_feed_unsubscribe AFTER INSERT ON suppression_history
WHEN NEW.change = 'suppressed' AND NEW.reason = 'unsubscribed' AND EXISTS (SELECT 1 FROM outbox_feed)
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, news)
  SELECT id, status, status, NEW.reason, NEW.at, NEW.reason FROM outbox WHERE id = NEW.outbox_id;
END;

CREATE INDEX suppression_history_of ON suppression_history (recipient_hash, seq);

CREATE TABLE operator_log (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  at INTEGER NOT NULL,
  -- Which token it was: the beginning of its hash.
  operator TEXT NOT NULL,
  action TEXT NOT NULL,
  -- The row, the entry, the recipient's hash.
  subject TEXT NOT NULL,
  result TEXT NOT NULL,
  note TEXT CHECK (note IS NULL OR length(note) <= 1000)
,
  was TEXT,
  selection TEXT CHECK (selection IS NULL OR length(selection) <= 1000),
  chain TEXT CHECK (chain IS NULL OR length(chain) = 64)) STRICT;

CREATE INDEX operator_log_of ON operator_log (subject, seq);

CREATE TRIGGER operator_log_stays BEFORE UPDATE ON operator_log
WHEN OLD.chain IS NOT NULL OR NEW.seq IS NOT OLD.seq OR NEW.at IS NOT OLD.at OR NEW.operator IS NOT OLD.operator
  OR NEW.action IS NOT OLD.action OR NEW.subject IS NOT OLD.subject OR NEW.result IS NOT OLD.result
  OR NEW.note IS NOT OLD.note OR NEW.was IS NOT OLD.was OR NEW.selection IS NOT OLD.selection
BEGIN
  SELECT raise(IGNORE);
END;

CREATE INDEX operator_log_unlinked ON operator_log (seq) WHERE chain IS NULL;

CREATE TABLE letter_secrets (
  -- HMAC of family and tuple without the revision: one row per accepted secret, as in intent_keys.
  fact TEXT NOT NULL,
  outbox_id TEXT NOT NULL REFERENCES outbox (id),
  PRIMARY KEY (fact, outbox_id)
) STRICT, WITHOUT ROWID;

CREATE INDEX letter_secrets_of_row ON letter_secrets (outbox_id);

CREATE TABLE replays (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  -- The id that its first intent would get: a repetition of the request finds what it wrote before.
  request TEXT NOT NULL UNIQUE,
  batch TEXT NOT NULL CHECK (length(batch) BETWEEN 1 AND 64),
  mode TEXT NOT NULL CHECK (mode IN ('send', 'backfill')),
  fresh INTEGER NOT NULL,
  known INTEGER NOT NULL,
  changed INTEGER NOT NULL,
  at INTEGER NOT NULL
) STRICT;

CREATE INDEX replays_of ON replays (batch, seq);

CREATE TABLE tallies (
  name TEXT NOT NULL,
  family TEXT NOT NULL,
  value INTEGER NOT NULL,
  -- The request that was counted last: its repetition counts nothing.
  request TEXT NOT NULL,
  PRIMARY KEY (name, family)
) STRICT, WITHOUT ROWID;

CREATE TABLE attachments (
  outbox_id TEXT NOT NULL REFERENCES outbox (id),
  position INTEGER NOT NULL,
  -- JSON: file name, content type, content in base64.
  body TEXT NOT NULL, object TEXT,
  PRIMARY KEY (outbox_id, position)
) STRICT, WITHOUT ROWID;

CREATE INDEX attachments_by_object ON attachments (object) WHERE object IS NOT NULL;

CREATE TABLE leads (
  -- In lower case.
  email TEXT NOT NULL PRIMARY KEY,
  name TEXT NOT NULL,
  organisation TEXT,
  phone TEXT,
  first_seen_at INTEGER NOT NULL,
  last_seen_at INTEGER NOT NULL
) STRICT;

CREATE TABLE form_submissions (
  id TEXT NOT NULL PRIMARY KEY,
  form TEXT NOT NULL CHECK (form IN ('application', 'demo_request', 'pledge')),
  email TEXT NOT NULL,
  -- JSON: what was sent, member by member in one order.
  fields TEXT NOT NULL,
  received_at INTEGER NOT NULL,
  -- Random, one for each request: one whose answer was lost finds what it wrote itself.
  request TEXT NOT NULL
) STRICT;

CREATE INDEX form_submissions_of ON form_submissions (email, received_at);

CREATE TABLE applications (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  id TEXT NOT NULL UNIQUE REFERENCES form_submissions (id),
  email TEXT NOT NULL,
  name TEXT NOT NULL,
  programme TEXT NOT NULL,
  message TEXT,
  received_at INTEGER NOT NULL,
  decision TEXT CHECK (decision IN ('accepted', 'declined', 'waitlisted')),
  -- How many decisions there were: one that is reversed is another letter.
  round INTEGER NOT NULL DEFAULT 0,
  decided_at INTEGER,
  -- The mail of the last decision.
  outbox_id TEXT,
  CONSTRAINT decisions_are_whole CHECK ((decision IS NULL) = (round = 0) AND (decision IS NULL) = (decided_at IS NULL)
    AND (decision IS NULL) = (outbox_id IS NULL))
) STRICT;

CREATE INDEX applications_undecided ON applications (seq) WHERE decision IS NULL;

CREATE TABLE invitations (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  -- Made from programme and address by a secret: one person is invited to one programme once, and nobody can guess it.
  id TEXT NOT NULL UNIQUE,
  programme_id TEXT NOT NULL,
  programme TEXT NOT NULL,
  email TEXT NOT NULL,
  name TEXT,
  inviter_name TEXT NOT NULL,
  invited_at INTEGER NOT NULL,
  -- The last mail of this invitation.
  outbox_id TEXT NOT NULL
) STRICT;

CREATE INDEX invitations_by_email ON invitations (email);

CREATE INDEX invitations_of ON invitations (programme_id, seq);

CREATE TABLE pledges (
  id TEXT NOT NULL PRIMARY KEY REFERENCES form_submissions (id),
  email TEXT NOT NULL,
  name TEXT NOT NULL,
  -- Decimal digits and perhaps a point, as it was entered; never a floating-point number.
  amount TEXT NOT NULL,
  -- ISO 4217.
  currency TEXT NOT NULL,
  beneficiary TEXT NOT NULL,
  recorded_at INTEGER NOT NULL,
  -- The receipt.
  outbox_id TEXT NOT NULL
) STRICT;

CREATE TABLE letterbox (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  -- Chosen by the app, so that its statement can be repeated.
  id TEXT NOT NULL UNIQUE CONSTRAINT ids_can_be_named CHECK (length(id) BETWEEN 8 AND 64 AND id NOT GLOB '*[^A-Za-z0-9_-]*'),
  -- Personal data: JSON, one intent as POST /v1/intents takes it. Emptied once it is adopted, or discarded.
  intent TEXT NOT NULL CONSTRAINT letters_are_bounded CHECK (length(CAST(intent AS BLOB)) <= 4000000),
  -- Unix ms, by the app's clock. Nothing is decided by it.
  created_at INTEGER NOT NULL,
  -- When it was adopted or refused (Unix ms); NULL while it waits.
  closed_at INTEGER,
  -- The row that its fact has; NULL where it was refused.
  outbox_id TEXT,
  -- Whose codes and links its mail says: 'stored' for its own, 'reused' for those of an earlier one; NULL where it has none.
  secret TEXT CHECK (secret IN ('stored', 'reused')),
  -- Why it was refused: a code. It stands in parking then, under 'box-' and its id.
  refused TEXT,
  edits INTEGER NOT NULL DEFAULT 0,
  CONSTRAINT closed_letters_say_how CHECK ((closed_at IS NULL) = (outbox_id IS NULL AND refused IS NULL)),
  CONSTRAINT adopted_letters_are_emptied CHECK (outbox_id IS NULL OR (refused IS NULL AND intent = ''))
) STRICT;

CREATE TRIGGER letter_adopted AFTER UPDATE OF outbox_id ON letterbox WHEN NEW.outbox_id IS NOT NULL
BEGIN
  UPDATE parking SET state = 'replayed', closed_at = NEW.closed_at WHERE hash = 'box-' || NEW.id AND state = 'parked';
END;

CREATE TRIGGER letter_edited AFTER UPDATE OF intent ON letterbox WHEN NEW.intent IS NOT OLD.intent AND NEW.outbox_id IS NULL
BEGIN
  UPDATE letterbox SET edits = edits + 1 WHERE seq = NEW.seq;
END;

CREATE TRIGGER letter_ids_end_where_they_end BEFORE INSERT ON letterbox WHEN length(CAST(NEW.id AS BLOB)) <> length(NEW.id)
BEGIN
  SELECT raise(ABORT, 'the id of a letter holds a NUL');
END;

CREATE TRIGGER letter_refused AFTER UPDATE OF refused ON letterbox WHEN NEW.refused IS NOT NULL
BEGIN
  INSERT INTO parking (hash, source, reason, body, body_bytes, origin, first_seen_at, last_seen_at)
  VALUES ('box-' || NEW.id, 'letterbox', NEW.refused, '', 0, NEW.id, NEW.closed_at, NEW.closed_at)
  ON CONFLICT (hash) DO UPDATE SET reason = excluded.reason, times = times + 1,
    last_seen_at = excluded.last_seen_at, state = 'parked', closed_at = NULL;
END;

CREATE INDEX letterbox_unknown ON letterbox (closed_at) WHERE refused = 'family_unknown';

CREATE INDEX letterbox_waiting ON letterbox (seq) WHERE closed_at IS NULL;

CREATE TRIGGER outbox_backup_closes_letterbox BEFORE INSERT ON letterbox
WHEN (SELECT serves_from FROM schema_migrations WHERE version = 1) > 1
BEGIN
  SELECT raise(ABORT, 'the database of Sealpost is closed for a move or a restore');
END;

CREATE TABLE alarms (
  code TEXT NOT NULL PRIMARY KEY,
  -- How many, or how late in ms.
  figure INTEGER NOT NULL,
  since INTEGER NOT NULL,
  seen_at INTEGER NOT NULL,
  -- When it was last said in the log; NULL where it was not yet.
  reported_at INTEGER,
  -- The lowest figure since then: one that has doubled is news.
  reported_size INTEGER NOT NULL,
  -- 1 where the other system did not take it, then the time of the tick that brings it there once more.
  post_state INTEGER NOT NULL DEFAULT 0
,
  causes TEXT,
  began_at INTEGER, stops TEXT) STRICT;

CREATE TABLE reconciliations (
  day INTEGER NOT NULL PRIMARY KEY,
  at INTEGER NOT NULL,
  -- Rows that were ever recorded, and rows that are there. None is ever removed: the two are the same.
  recorded INTEGER NOT NULL,
  counted INTEGER NOT NULL,
  -- Mails that the provider took on that day, and those of them of which it said anything afterwards.
  sent INTEGER NOT NULL,
  heard INTEGER NOT NULL,
  -- News of that day that belongs to no row.
  strays INTEGER NOT NULL,
  -- Mails that should have gone out by the end of that day, and had not, or nobody knew.
  owed INTEGER NOT NULL,
  -- So many missing rows a person has looked into; nothing brings them back, and the alarm is about others.
  accepted INTEGER
) STRICT;

CREATE TABLE pauses_behind (
  scope TEXT NOT NULL,
  reason TEXT NOT NULL,
  until INTEGER NOT NULL,
  created_at INTEGER NOT NULL,
  PRIMARY KEY (scope, reason)
) STRICT, WITHOUT ROWID;

CREATE TABLE operator_orders (
  id TEXT NOT NULL PRIMARY KEY,
  at INTEGER NOT NULL,
  -- Changes that its connection had made before: an order that adds none was refused, and its id is free again.
  changes INTEGER
) STRICT, WITHOUT ROWID;

CREATE INDEX operator_orders_old ON operator_orders (at);

CREATE TABLE samples (
  at INTEGER NOT NULL PRIMARY KEY,
  seen_at INTEGER NOT NULL,
  late_ms INTEGER NOT NULL,
  sent INTEGER NOT NULL
) STRICT;

CREATE TABLE provider_requests (
  -- Goes to the provider with every attempt as the idempotency key: that of its mail, or of a list a random one.
  id TEXT NOT NULL PRIMARY KEY,
  -- How many mails it carries. More than one go as a list.
  mails INTEGER NOT NULL CHECK (mails BETWEEN 1 AND 100),
  -- Personal data: the bytes of every attempt. The row goes with the last mail that may need them.
  body TEXT NOT NULL,
  created_at INTEGER NOT NULL
) STRICT;

CREATE VIEW bulk_waiting AS SELECT * FROM outbox
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry');

CREATE VIEW open_mails AS SELECT *, max(created_at, kept_until, coalesce(not_before, 0)) AS owed_since,
  max(created_at, kept_until, coalesce(not_before, 0), coalesce(next_attempt_at, 0)) AS due_since
  FROM outbox WHERE relay_at IS NOT NULL;

CREATE VIEW paused_mails AS SELECT * FROM outbox WHERE status = 'retry' AND cause = 'paused';

CREATE VIEW possible_attempts AS SELECT * FROM attempts
  WHERE ruled_out_at IS NULL AND (outcome IS NULL OR outcome IN ('accepted', 'ambiguous', 'in_progress', 'payload_conflict'));

CREATE TABLE outbox_recipients (
  -- Only a mail with several recipients has rows here: one for each, the first included.
  outbox_id TEXT NOT NULL REFERENCES outbox (id),
  -- From 0, through to, cc and bcc.
  position INTEGER NOT NULL,
  is_to INTEGER NOT NULL CHECK (is_to IN (0, 1)),
  recipient_hash TEXT NOT NULL,
  domain_hash TEXT NOT NULL,
  delivery TEXT,
  delivery_at INTEGER,
  delivery_detail TEXT,
  fault TEXT,
  cause TEXT,
  unclear TEXT,
  is_erased INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (outbox_id, position)
) STRICT, WITHOUT ROWID;

CREATE TRIGGER outbox_rates_of_person AFTER UPDATE OF delivery, unclear ON outbox_recipients BEGIN
  -- A failure that may be anybody's counts once, with the first recipient. Such a delivery counts for all without a result.
  INSERT INTO outbox_rates (day, family, delivered, bounced, complained)
  SELECT iif(is_day, o.settled_at / 86400000, -1), o.family, change.*
  FROM (
    SELECT sum(sign * (own IN ('delivered', 'complained') OR shared IN ('delivered', 'complained'))) AS delivered,
      sum(sign * ('bounced' IN (own, shared))) AS bounced, sum(sign * ('complained' IN (own, shared))) AS complained
    FROM (
      SELECT sign, coalesce(delivery, '') AS own, CASE
        WHEN iif(unclear = 'delivered', coalesce(NEW.cause, delivery) IS NULL, unclear > '' AND NEW.position = 0) THEN unclear
        ELSE ''
      END AS shared
      FROM (SELECT 1 AS sign, NEW.delivery AS delivery, NEW.unclear AS unclear UNION ALL SELECT -1, OLD.delivery, OLD.unclear)
    )
  ) change
  CROSS JOIN outbox o ON o.id = NEW.outbox_id
  CROSS JOIN (SELECT 1 AS is_day UNION ALL SELECT 0)
  WHERE (change.delivered, change.bounced, change.complained) <> (0, 0, 0) AND +o.status = 'sent'
  ON CONFLICT (day, family) DO UPDATE SET delivered = delivered + excluded.delivered,
    bounced = bounced + excluded.bounced, complained = complained + excluded.complained;
END;

CREATE INDEX outbox_recipients_by_hash ON outbox_recipients (recipient_hash);

CREATE TABLE outbox_file_sweep (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  -- The key in R2 after which the next tick looks for objects that no row names.
  after_key TEXT NOT NULL
) STRICT;

CREATE TABLE outbox_feed (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  -- All events for the app with a higher seq are kept.
  kept_after INTEGER NOT NULL,
  -- The webhook has taken the events up to this seq. NULL without a webhook.
  webhook_after INTEGER,
  -- The webhook leaves out events from before this time.
  webhook_since INTEGER
,
  dated_until INTEGER NOT NULL DEFAULT 0) STRICT;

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
  further INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (day, family)
) STRICT, WITHOUT ROWID;

CREATE TABLE outbox_rates_position (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  -- outbox_rates has counted the rows of `events` up to this seq. Each tick adds the new ones, so a mail writes no row for it.
  counted INTEGER NOT NULL
) STRICT;

CREATE TABLE outbox_refusals (
  app TEXT NOT NULL,
  -- The code of the first wrong field, or else of the refusal. Never a text from outside.
  code TEXT NOT NULL,
  -- Mails, or requests that were not passed on.
  count INTEGER NOT NULL,
  first_at INTEGER NOT NULL,
  last_at INTEGER NOT NULL,
  places TEXT NOT NULL DEFAULT '[]',
  PRIMARY KEY (app, code)
) STRICT, WITHOUT ROWID;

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
,
  moves TEXT NOT NULL DEFAULT '[]') STRICT;

CREATE TABLE outbox_changes (
  seq INTEGER PRIMARY KEY,
  name TEXT NOT NULL,
  -- The row's primary key, as a JSON list.
  key TEXT NOT NULL,
  bytes INTEGER NOT NULL
) STRICT;

CREATE VIEW owed_mails AS SELECT id, family, cause, last_error, window_anchor_at, updated_at,
    max(created_at, kept_until, coalesce(not_before, 0)) AS owed_since FROM outbox
  WHERE relay_at IS NOT NULL AND claim_token IS NULL AND cause NOT IN ('held', 'paused', 'outside_hours', 'app_limit')
    AND (bulk = 0 OR doubts > 0 OR status = 'enqueued')
  UNION ALL SELECT id, family, cause, last_error, window_anchor_at, updated_at,
    max(created_at, kept_until, coalesce(not_before, 0)) FROM outbox
  WHERE claim_token > '' AND (bulk = 0 OR doubts > 0);

CREATE VIEW outbox_first_events (seq, outbox_id, from_status, to_status, cause, at) AS
  SELECT -2, id, NULL, 'pending', 'recorded', created_at FROM outbox WHERE published_at >= 0 AND pruned_at IS NULL
  UNION ALL SELECT -1, id, 'pending', 'enqueued', 'published', published_at FROM outbox
  WHERE published_at > 0 AND pruned_at IS NULL;

CREATE TABLE outbox_streaks (
  -- It has a row from a refusal that says nothing about its cause until it accepts a mail.
  provider TEXT NOT NULL PRIMARY KEY,
  since INTEGER NOT NULL,
  -- A JSON list of the hashes of the first few recipients whose mails it has refused since.
  recipients TEXT NOT NULL
,
  mails INTEGER NOT NULL DEFAULT 0) STRICT, WITHOUT ROWID;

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

CREATE TABLE outbox_recipient_counts (
  -- Only a mail that was recorded under a limit has rows here: one for each person.
  outbox_id TEXT NOT NULL,
  recipient_hash TEXT NOT NULL,
  family TEXT NOT NULL,
  -- The time for which the app asked, however much later the mail goes out.
  due_at INTEGER NOT NULL,
  -- When the limit kept the mail from this person. Such a row does not count.
  stopped_at INTEGER,
  PRIMARY KEY (outbox_id, recipient_hash)
) STRICT, WITHOUT ROWID;

CREATE INDEX outbox_recipient_counted ON outbox_recipient_counts (recipient_hash, family, due_at)
  WHERE stopped_at IS NULL;

CREATE INDEX outbox_recipient_stopped ON outbox_recipient_counts (family, stopped_at) WHERE stopped_at IS NOT NULL;

CREATE TRIGGER outbox_limit_checked INSTEAD OF INSERT ON outbox_limit_checks BEGIN
  -- A mail that is moved to another time starts anew.
  DELETE FROM outbox_recipient_counts WHERE outbox_id = NEW.id;
  -- Mails that ended without going out give their places back.
  DELETE FROM outbox_recipient_counts
  WHERE recipient_hash IN (SELECT value FROM json_each(NEW.hashes)) AND family = NEW.family AND stopped_at IS NULL
    AND due_at > NEW.due_at - NEW.window_ms AND due_at < NEW.due_at + NEW.window_ms
    AND NOT EXISTS (SELECT 1 FROM outbox o
      WHERE o.id = outbox_id AND o.status NOT IN ('canceled', 'expired', 'suppressed'));
  -- Scheduled mails come in any order, so a full window may lie before this mail, after it, or around it.
  INSERT INTO outbox_recipient_counts (outbox_id, recipient_hash, family, due_at, stopped_at)
  SELECT NEW.id, person.value, NEW.family, NEW.due_at, (SELECT NEW.now
    FROM (SELECT lead(c.due_at, NEW.mails - 1) OVER (ORDER BY c.due_at) - c.due_at AS span_ms
      FROM outbox_recipient_counts c
      WHERE c.recipient_hash = person.value AND c.family = NEW.family AND c.stopped_at IS NULL
        AND c.due_at > NEW.due_at - NEW.window_ms AND c.due_at < NEW.due_at + NEW.window_ms
        AND c.outbox_id NOT IN (SELECT value FROM json_each(NEW.replaces)))
    WHERE span_ms < NEW.window_ms)
  FROM json_each(NEW.hashes) person;
  -- It ends if nobody in `to` is left. The only recipient of a mail has no row in outbox_recipients.
  UPDATE outbox
  SET status = 'suppressed', cause = 'recipient_limit', relay_at = NULL, next_attempt_at = NULL, left_out = NULL,
    settled_at = NEW.now, updated_at = NEW.now
  WHERE id = NEW.id AND NOT EXISTS (SELECT 1 FROM outbox_recipient_counts c
    LEFT JOIN outbox_recipients r ON r.outbox_id = c.outbox_id AND r.recipient_hash = c.recipient_hash
    WHERE c.outbox_id = NEW.id AND c.stopped_at IS NULL AND r.is_to IS NOT 0);
  UPDATE outbox
  SET left_out = (SELECT nullif(json_group_array(r.position), '[]') FROM outbox_recipients r
    CROSS JOIN outbox_recipient_counts c ON c.outbox_id = r.outbox_id AND c.recipient_hash = r.recipient_hash
    WHERE r.outbox_id = NEW.id AND c.stopped_at IS NOT NULL)
  WHERE json_array_length(NEW.hashes) > 1 AND id = NEW.id AND settled_at IS NULL;
END;

CREATE VIEW outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now) AS
  SELECT NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL WHERE false;

CREATE TABLE outbox_daily_counts (
  -- app: how much an app has `used`. It has a row under its name and one under each token, so either may change.
  -- mail: a mail that is counted, and how much was `used` before it.
  -- released: a mail that the relay has released, and that is not counted yet. Its day is 0.
  kind TEXT NOT NULL CHECK (kind IN ('app', 'mail', 'released')),
  -- Days since 1970, in UTC.
  day INTEGER NOT NULL,
  name TEXT NOT NULL,
  used INTEGER NOT NULL,
  PRIMARY KEY (kind, day, name)
) STRICT, WITHOUT ROWID;

CREATE VIEW outbox_over_limit AS SELECT app || coalesce(app_tokens, '') AS owner, bulk, priority, seq, id, family, created_at
  FROM outbox WHERE status = 'retry' AND cause = 'app_limit';

CREATE TABLE outbox_refused_mails (
  recipient_hash TEXT NOT NULL,
  app TEXT NOT NULL,
  -- Empty unless it is a family of the project. Like the code, it is never a text from outside.
  family TEXT NOT NULL,
  code TEXT NOT NULL,
  count INTEGER NOT NULL,
  last_at INTEGER NOT NULL,
  field TEXT NOT NULL DEFAULT '',
  kind INTEGER NOT NULL DEFAULT 0,
  fault TEXT NOT NULL DEFAULT 'unclear', first_at INTEGER,
  PRIMARY KEY (recipient_hash, app, family, code)
) STRICT;

CREATE INDEX outbox_refused_failures ON outbox_refused_mails (kind, fault, last_at) WHERE kind > 0;

CREATE INDEX outbox_refused_mails_by_age ON outbox_refused_mails (last_at);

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

CREATE VIEW outbox_in_line AS SELECT family || coalesce(held_by, '') AS line, last_error IS NOT NULL AS has_failed,
    updated_at, seq, family, held_by, bulk, priority, request_id, created_at, next_attempt_at, relay_at
  FROM outbox WHERE status = 'retry' AND cause IN ('paused', 'provider_down', 'provider_refuses');

CREATE VIEW outbox_told AS
  -- For each mail, the events of its id that tell apps a result: a state, or a value of `delivery`.
  SELECT mail.id AS mail_id, e.seq, e.news,
    iif(e.news IN ('opened', 'clicked'), 'delivered', coalesce(e.news, e.id_status, e.to_status)) AS result,
    coalesce(e.dated_at, (SELECT at FROM receipts WHERE event_id = e.receipt_id), e.at) AS told_at
  FROM outbox mail
  LEFT JOIN outbox related ON related.first_id = mail.first_id
  CROSS JOIN events e ON e.outbox_id = coalesce(related.id, mail.id)
  WHERE e.news <> 'unsubscribed' OR e.dated_at IS NOT NULL OR (e.from_status IS NOT e.to_status
    AND coalesce(e.id_status, e.to_status) IN ('sent', 'failed', 'suppressed', 'unknown', 'dead_letter', 'expired', 'canceled'));

CREATE VIEW outbox_polled AS
  -- For each mail, the result that polling its id shows. `since` stands in for the date of an event that is not stored.
  SELECT mail.id AS mail_id, shown.id, shown.status, shown.cause, shown.delivery_detail, shown.pruned_at,
    coalesce(nullif(shown.delivery, 'scheduled'), shown.status) AS result,
    iif(shown.delivery NOT IN ('scheduled', 'sent'), shown.delivery_at, coalesce(shown.settled_at, shown.updated_at)) AS since
  FROM outbox mail
  CROSS JOIN outbox shown ON shown.seq = iif(mail.first_id IS NULL, mail.seq,
    (SELECT seq FROM outbox_weights WHERE first_id = mail.first_id ORDER BY weight DESC LIMIT 1));

CREATE TRIGGER outbox_date_report INSTEAD OF INSERT ON outbox_dating WHEN NEW.step = 'report' BEGIN
  -- A provider's event that agrees with polling must come after those that do not, and any other before one that does.
  UPDATE events SET dated_at = iif(agrees, other_at + 1, agreeing_at - 1)
  FROM (
    SELECT max(told.seq = NEW.seq AND told.result = polled.result) AS agrees,
      coalesce(max(told_at) FILTER (WHERE told.result = polled.result), polled.since) AS agreeing_at,
      -- After the retention, the app may hold events of any past date that are deleted here.
      max(coalesce(max(told_at) FILTER (WHERE told.result <> polled.result), 0),
        iif(polled.pruned_at IS NULL, 0, NEW.now - 1)) AS other_at
    FROM outbox_polled polled CROSS JOIN outbox_told told
    WHERE polled.mail_id = NEW.mail_id AND told.mail_id = NEW.mail_id
      -- Later events that disagree are about to be dated themselves.
      AND (told.seq <= NEW.seq OR told.result = polled.result)
  )
  WHERE seq = NEW.seq AND iif(agrees, agreeing_at <= other_at, dated_at >= agreeing_at);
END;

CREATE TRIGGER outbox_date_requeue INSTEAD OF INSERT ON outbox_dating WHEN NEW.step = 'requeue' BEGIN
  -- Apps are told that a mail waits only if they were last told that it had ended. A new copy does not change the state
  -- of an id that is unknown or a dead letter.
  UPDATE events
  SET dated_at = max(at, (SELECT max(told_at) + 1 FROM outbox_told WHERE mail_id = NEW.mail_id AND seq < NEW.seq))
  FROM (
    SELECT result FROM outbox_told WHERE mail_id = NEW.mail_id AND seq < NEW.seq AND news IS NULL ORDER BY seq DESC LIMIT 1
  )
  WHERE seq = NEW.seq AND (result IN ('failed', 'suppressed', 'expired', 'canceled')
    OR (result IN ('unknown', 'dead_letter') AND from_status IS NOT NULL));
END;

CREATE TRIGGER outbox_date_state INSTEAD OF INSERT ON outbox_dating WHEN NEW.step = 'state' BEGIN
  -- A new state comes after all earlier events, whatever the clocks say.
  UPDATE events SET dated_at = earlier.told_at + 1
  FROM (SELECT max(told_at) AS told_at FROM outbox_told WHERE mail_id = NEW.mail_id AND seq < NEW.seq) AS earlier
  WHERE seq = NEW.seq AND at <= earlier.told_at;
END;

CREATE VIEW outbox_dating (step, mail_id, seq, now) AS
  -- An INSERT works like a procedure call, with a trigger for each `step`. Each call sees the dates that the
  -- earlier ones have set. An event is written again only if its own time would mislead.
  SELECT NULL, NULL, NULL, NULL WHERE false;

CREATE TRIGGER outbox_restate INSTEAD OF INSERT ON outbox_dating WHEN NEW.step = 'restate' BEGIN
  -- A sent mail can return to an earlier result, as when its resend is accepted after it has bounced. That result is
  -- then told again. Only such an event has both `news` and `id_status`.
  INSERT INTO events (outbox_id, from_status, to_status, id_status, cause, at, news, receipt_id, dated_at)
  SELECT id, status, status, status, iif(result = 'sent', cause, coalesce(delivery_detail, result)), NEW.now, result,
    (SELECT event_id FROM receipts WHERE outbox_id = latest.id AND at = since AND news = nullif(result, 'sent')),
    max(NEW.now, other_at + 1)
  FROM (
    SELECT polled.*, max(told.seq) AS last_seq, max(told_at) FILTER (WHERE told.result = polled.result) AS agreeing_at,
      max(told_at) FILTER (WHERE told.result <> polled.result) AS other_at
    FROM outbox_polled polled CROSS JOIN outbox_told told
    WHERE polled.mail_id = NEW.mail_id AND told.mail_id = NEW.mail_id
  ) AS latest
  -- Events after NEW.seq have yet to be dated, and this step then runs again.
  WHERE status = 'sent' AND last_seq <= NEW.seq AND coalesce(agreeing_at, since) <= other_at;
END;

CREATE TABLE outbox_quotas (
  -- It has a row once it has refused a mail for a quota.
  provider TEXT NOT NULL PRIMARY KEY,
  -- How many mails it had accepted in the period before its last refusal.
  mails INTEGER NOT NULL,
  period_ms INTEGER NOT NULL,
  refused_at INTEGER NOT NULL,
  -- When this is no longer believed.
  known_until INTEGER NOT NULL,
  -- The backlog's next turn. The other mails that were sent by `counted_until` have already put it off.
  next_turn_at INTEGER NOT NULL,
  counted_until INTEGER NOT NULL
) STRICT, WITHOUT ROWID;

CREATE TABLE outbox_stalls (
  scope TEXT NOT NULL,
  app TEXT NOT NULL,
  code TEXT NOT NULL,
  family TEXT NOT NULL,
  reason TEXT NOT NULL,
  outbox_id TEXT,
  since INTEGER NOT NULL,
  found_at INTEGER NOT NULL,
  mails INTEGER NOT NULL,
  is_seen_by_checks INTEGER,
  recent_until INTEGER,
  ended_at INTEGER,
  ending TEXT,
  has_returned INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (scope, app, code)
) STRICT, WITHOUT ROWID;

CREATE TABLE outbox_ended_alarms (
  until INTEGER NOT NULL,
  code TEXT NOT NULL,
  since INTEGER NOT NULL,
  ending TEXT NOT NULL,
  concerned TEXT,
  late INTEGER NOT NULL,
  waiting INTEGER NOT NULL,
  expired INTEGER NOT NULL,
  failed INTEGER NOT NULL,
  unknown INTEGER NOT NULL,
  is_to_be_posted INTEGER NOT NULL,
  stops TEXT,
  missing INTEGER NOT NULL DEFAULT 0,
  PRIMARY KEY (until, code)
) STRICT, WITHOUT ROWID;

CREATE INDEX outbox_ends_to_post ON outbox_ended_alarms (until) WHERE is_to_be_posted = 1;

CREATE VIEW outbox_given_up AS SELECT * FROM outbox
  WHERE status IN ('failed', 'expired', 'dead_letter') AND (dead_class IS 'pipeline' OR (fault GLOB 'address*') IS NOT 1);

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
,
  next_tick_by INTEGER,
  missed_at INTEGER, missed_ticks INTEGER) STRICT;

CREATE TABLE outbox_key_changes (
  -- The last request to replace or cancel the mails of a key, under the key's hash with revision 0.
  key TEXT NOT NULL PRIMARY KEY,
  -- A JSON list of that key's other hashes, such as those of its other spellings.
  other_keys TEXT NOT NULL,
  committed_at INTEGER NOT NULL,
  committed_seq INTEGER NOT NULL,
  -- A mail that came without an order is earlier if it was asked for by this time.
  unordered_until INTEGER NOT NULL,
  request_hash TEXT NOT NULL,
  -- Whether its app may offer it again, because it was refused or a restore has dropped its mail.
  is_open INTEGER NOT NULL CHECK (is_open IN (0, 1)),
  -- The mail that a replacement has brought, or that it equals.
  mail_id TEXT,
  -- The last mail before it that has left or may have.
  left_id TEXT,
  -- A JSON list of the mails that it ends.
  ended_ids TEXT NOT NULL
) STRICT, WITHOUT ROWID;

CREATE INDEX outbox_key_changes_by_age ON outbox_key_changes (committed_at);

CREATE VIEW unreached_mails AS SELECT * FROM outbox
  WHERE (status IN ('failed', 'suppressed', 'expired') OR delivery IN ('failed', 'suppressed', 'bounced')
    OR cause = 'replaced_by_copy');

CREATE VIEW outbox_people AS
  -- Each mail once for each recipient, as if it were theirs alone: the columns before `o.*` hide the mail's of the same
  -- name. `person` is the same in a mail and in the copies that stand for her, whatever their addresses.
  SELECT coalesce(r.position, 0) AS position, coalesce(r.recipient_hash, o.recipient_hash) AS recipient_hash,
    coalesce(nullif(o.copy_for, ''), r.recipient_hash, o.recipient_hash) AS person,
    coalesce(r.domain_hash, o.domain_hash) AS domain_hash,
    o.left_out IS NOT NULL AND (r.position IS NULL OR r.cause IS NOT NULL) AS is_left_out,
    r.unclear, coalesce(r.unclear <> 'delivered' AND r.delivery IS NULL AND r.cause IS NULL, 0) AS is_unclear,
    coalesce(r.is_erased, 0) AS is_erased,
    iif(o.left_out IS NOT NULL AND iif(r.position IS NULL, true, r.cause IS NOT NULL AND r.delivery IS NOT 'bounced'),
      'suppressed', o.status) AS status,
    CASE
      WHEN r.cause IS NOT NULL THEN r.cause
      WHEN r.position IS NULL AND o.left_out IS NOT NULL THEN 'recipient_not_allowed'
      -- It has gone to nobody in `cc` or `bcc`, since nobody was left in `to`.
      WHEN NOT r.is_to AND o.cause = 'recipient_suppressed' THEN 'recipient_left_out'
      ELSE o.cause
    END AS cause,
    CASE
      WHEN r.position IS NULL THEN iif(o.left_out IS NULL, o.delivery, NULL)
      WHEN r.cause IS NULL OR r.delivery = 'bounced' THEN r.delivery
    END AS delivery,
    iif(r.position IS NULL, o.delivery_at, r.delivery_at) AS delivery_at,
    iif(r.position IS NULL, o.delivery_detail, r.delivery_detail) AS delivery_detail,
    iif(r.position IS NULL OR o.status <> 'sent', o.fault, r.fault) AS fault,
    o.*
  FROM outbox o
  LEFT JOIN outbox_recipients r ON r.outbox_id = o.id;

CREATE VIEW outbox_missed_by AS
  -- Each mail once, with the hashes of the recipient whose failure or delay it shows, or else of the first.
  SELECT coalesce(r.recipient_hash, o.recipient_hash) AS recipient_hash,
    coalesce(r.domain_hash, o.domain_hash) AS domain_hash, r.cause AS left_out_for, o.*
  FROM outbox o
  LEFT JOIN outbox_recipients r ON r.outbox_id = o.id AND r.position = iif(
    o.delivery IN ('delayed', 'suppressed', 'bounced'),
    (SELECT min(position) FROM outbox_recipients WHERE outbox_id = o.id AND delivery = o.delivery), NULL);

CREATE VIEW outbox_new_results (id, person, is_worst, delivery, at, rank, detail, fault, now) AS
  -- An INSERT stores a result. `person` is a recipient's hash, '' for the only recipient, or NULL if it is unclear.
  SELECT NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL WHERE false;

CREATE TRIGGER outbox_store_result INSTEAD OF INSERT ON outbox_new_results BEGIN
  UPDATE outbox
  SET delivery = NEW.delivery, delivery_at = NEW.at, delivery_rank = NEW.rank, delivery_detail = NEW.detail,
    fault = NEW.fault, updated_at = NEW.now
  WHERE NEW.is_worst AND id = NEW.id AND ((delivery, delivery_at, delivery_detail) IS NOT (NEW.delivery, NEW.at, NEW.detail)
    OR (NEW.fault GLOB 'set_up*' AND fault NOT GLOB 'set_up*'));
  UPDATE outbox_recipients SET delivery = NEW.delivery, delivery_at = NEW.at, delivery_detail = NEW.detail, fault = NEW.fault
  WHERE NEW.person <> '' AND outbox_id = NEW.id AND recipient_hash = NEW.person
    AND (delivery, delivery_at, delivery_detail, fault) IS NOT (NEW.delivery, NEW.at, NEW.detail, NEW.fault);
  UPDATE outbox_recipients SET unclear = NEW.delivery
  WHERE NEW.person IS NULL AND outbox_id = NEW.id AND unclear IS NOT NEW.delivery
    AND NEW.delivery IN ('delivered', 'suppressed', 'bounced', 'complained');
END;

CREATE TABLE outbox_sweeps (
  app TEXT NOT NULL PRIMARY KEY,
  -- When it first announced or reported a sweep. NULL if its sweeps are not watched.
  watched_since INTEGER,
  swept_at INTEGER,
  -- The usual time between two of its reports.
  interval_ms INTEGER,
  -- The first and the last time that the mark of a table has shut it out.
  shut_out_since INTEGER,
  shut_out_at INTEGER
) STRICT, WITHOUT ROWID;
