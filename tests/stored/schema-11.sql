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
  pruned_at INTEGER, delivery_at INTEGER
  CONSTRAINT delivery_says_when CHECK ((delivery_at IS NULL) = (delivery IS NULL)), delivery_rank INTEGER
  CONSTRAINT delivery_has_a_rank CHECK ((delivery_rank IS NULL) = (delivery IS NULL)), delivery_detail TEXT
  CONSTRAINT delivery_follows_acceptance CHECK (delivery IS NULL OR (status = 'sent' AND delivery IN (
    'scheduled', 'sent', 'delayed', 'delivered', 'failed', 'suppressed', 'bounced', 'complained'))), resend_of TEXT
  CONSTRAINT resends_count CHECK (resend_of IS NULL OR resend > 0), resolved_at INTEGER
  CONSTRAINT only_unknown_rows_are_resolved CHECK (resolved_at IS NULL OR status IN ('unknown', 'sent')), look_up_at INTEGER, look_ups INTEGER NOT NULL DEFAULT 0, letter_gone INTEGER NOT NULL DEFAULT 0 CHECK (letter_gone IN (0, 1)), priority INTEGER NOT NULL DEFAULT 5 CHECK (priority BETWEEN 0 AND 9), bulk INTEGER NOT NULL DEFAULT 0 CHECK (bulk IN (0, 1)), domain_hash TEXT, send_id TEXT, replay_batch TEXT, request_id TEXT
  CONSTRAINT batches_are_sealed CHECK (request_id IS NULL OR request_sha256 IS NOT NULL), request_position INTEGER
  CONSTRAINT members_have_a_place CHECK ((request_position IS NULL) = (request_id IS NULL)), goes_alone INTEGER NOT NULL DEFAULT 0 CHECK (goes_alone IN (0, 1)), called_off_at INTEGER, claims_before INTEGER NOT NULL DEFAULT 0, kept_until INTEGER NOT NULL DEFAULT 0, app TEXT, via_emails INTEGER NOT NULL DEFAULT 0, batch_of TEXT, left_out TEXT, copy_of TEXT,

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
CREATE TABLE intent_keys (
  key TEXT NOT NULL PRIMARY KEY,
  secret_id TEXT NOT NULL,
  outbox_id TEXT NOT NULL REFERENCES outbox (id)
) STRICT, WITHOUT ROWID;
CREATE TABLE letters (
  outbox_id TEXT NOT NULL PRIMARY KEY REFERENCES outbox (id),
  body TEXT NOT NULL
) STRICT;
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
  error TEXT, provider_message_id TEXT, ruled_out_at INTEGER, request_id TEXT,
  CONSTRAINT closed_attempts_have_an_outcome CHECK ((closed_at IS NULL) = (outcome IS NULL))
) STRICT, WITHOUT ROWID;
CREATE TABLE events (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  outbox_id TEXT NOT NULL,
  from_status TEXT,
  to_status TEXT NOT NULL,
  cause TEXT NOT NULL,
  at INTEGER NOT NULL
, replay_batch TEXT, news TEXT, receipt_id TEXT) STRICT;
CREATE TABLE suppressions (
  recipient_hash TEXT NOT NULL,
  -- '*' for every family.
  family TEXT NOT NULL,
  reason TEXT NOT NULL,
  until INTEGER,
  lifted_at INTEGER,
  created_at INTEGER NOT NULL, fact_at INTEGER, news_at INTEGER, outbox_id TEXT, spares_from INTEGER, complained_about TEXT,
  PRIMARY KEY (recipient_hash, family)
) STRICT, WITHOUT ROWID;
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
, set_by TEXT NOT NULL DEFAULT 'system' CHECK (set_by IN ('system', 'operator'))) STRICT, WITHOUT ROWID;
CREATE TABLE pace (
  name TEXT NOT NULL PRIMARY KEY,
  next_free_at INTEGER NOT NULL
) STRICT, WITHOUT ROWID;
CREATE TABLE parking (
  hash TEXT NOT NULL PRIMARY KEY,
  source TEXT NOT NULL,
  reason TEXT NOT NULL,
  body TEXT NOT NULL,
  body_bytes INTEGER NOT NULL,
  times INTEGER NOT NULL DEFAULT 1,
  first_seen_at INTEGER NOT NULL,
  last_seen_at INTEGER NOT NULL
, origin TEXT, state TEXT NOT NULL DEFAULT 'parked' CHECK (state IN ('parked', 'replayed', 'discarded')), closed_at INTEGER
  CONSTRAINT closed_entries_say_when CHECK ((closed_at IS NULL) = (state = 'parked'))) STRICT;
CREATE TABLE relay_health (
  id INTEGER NOT NULL PRIMARY KEY CHECK (id = 1),
  last_tick_at INTEGER NOT NULL,
  published INTEGER NOT NULL,
  settled INTEGER NOT NULL,
  remaining INTEGER NOT NULL,
  broker_error TEXT
) STRICT;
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
  processed_at INTEGER, is_exact INTEGER NOT NULL DEFAULT 0, details TEXT,
  CONSTRAINT receipts_name_a_mail CHECK (message_id IS NOT NULL OR tagged_id IS NOT NULL),
  CONSTRAINT only_matched_receipts_are_processed CHECK (processed_at IS NULL OR outbox_id IS NOT NULL)
) STRICT, WITHOUT ROWID;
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
, was TEXT, selection TEXT CHECK (selection IS NULL OR length(selection) <= 1000), chain TEXT CHECK (chain IS NULL OR length(chain) = 64)) STRICT;
CREATE TABLE letter_secrets (
  -- HMAC of family and tuple without the revision: one row per accepted secret, as in intent_keys.
  fact TEXT NOT NULL,
  outbox_id TEXT NOT NULL REFERENCES outbox (id),
  PRIMARY KEY (fact, outbox_id)
) STRICT, WITHOUT ROWID;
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
  refused TEXT, edits INTEGER NOT NULL DEFAULT 0,
  CONSTRAINT closed_letters_say_how CHECK ((closed_at IS NULL) = (outbox_id IS NULL AND refused IS NULL)),
  CONSTRAINT adopted_letters_are_emptied CHECK (outbox_id IS NULL OR (refused IS NULL AND intent = ''))
) STRICT;
CREATE TABLE alarms (
  code TEXT NOT NULL PRIMARY KEY,
  -- How many, or how late in ms.
  figure INTEGER NOT NULL,
  since INTEGER NOT NULL,
  seen_at INTEGER NOT NULL,
  -- When it was last said in the log; NULL where it was not yet.
  told_at INTEGER,
  -- The lowest figure since then: one that has doubled is news.
  told_figure INTEGER NOT NULL,
  -- 1 where the other system did not take it, then the time of the tick that brings it there once more.
  unheard INTEGER NOT NULL DEFAULT 0
) STRICT;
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
CREATE TABLE outbox_recipients (
  -- Only a mail with several recipients has rows here: one for each, the first included.
  outbox_id TEXT NOT NULL REFERENCES outbox (id),
  -- From 0, through to, cc and bcc.
  position INTEGER NOT NULL,
  is_to INTEGER NOT NULL CHECK (is_to IN (0, 1)),
  recipient_hash TEXT NOT NULL,
  domain_hash TEXT NOT NULL,
  PRIMARY KEY (outbox_id, position)
) STRICT, WITHOUT ROWID;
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
) STRICT;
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

-- schema_migrations: version, name, sha256, serves_from, applied_at
INSERT INTO schema_migrations VALUES (1, '0001_outbox', 'a530ef61710f1c9ef7e415d926735e3ea533d5f51e770d5f71a754f98ced5467', 1, 1798283634909);
INSERT INTO schema_migrations VALUES (2, '0002_hearing_back', 'ead6fd3bb5bc81424fafaad4c67b7a60297a8e7abe3d5c3821887c8766254491', 1, 1798283634909);
INSERT INTO schema_migrations VALUES (3, '0003_time_and_identity', '5addb77ae807fe60030c8a76a31c936b0410a2658089e08da9b6fdb5d637caee', 1, 1798283634909);
INSERT INTO schema_migrations VALUES (4, '0004_flows', '3d03b8377341ab5a222e184a7f8f4b83a93f6f7f9a41e8a303aad2d7c1332e84', 1, 1798283634909);
INSERT INTO schema_migrations VALUES (5, '0005_operate', '64463ef7d4fef757f1ce8bdaf81f8972475d5e00dd79d55f2af8c8053b36e938', 1, 1798283634909);
INSERT INTO schema_migrations VALUES (6, '0006_look_for', '210cf8cdebd80f396446525603d006642392967f39ba77afa6db6004875a2aca', 1, 1798283634909);
INSERT INTO schema_migrations VALUES (7, '0007_requests', '91ec0edbdb04ad6a44d3118d0748f88414edaf1439b35e475449af67f3624ed8', 7, 1798283634909);
INSERT INTO schema_migrations VALUES (8, '0008_whole_messages', 'fffd1b114fbe7e6f4870e0f73821d063f25c0281aeb16d6f11b228c83bad3cb2', 7, 1798283634909);
INSERT INTO schema_migrations VALUES (9, '0009_events_for_apps', '95ce18f33a2f7fdf454efe536a0a1ff36efcc25e4dad859263acb6ba77c69255', 7, 1798283634909);
INSERT INTO schema_migrations VALUES (10, '0010_fewer_writes', '6fe25788c7c70e0563ab7b54110ac5e4ff1a9495257cad54961754b22e500ea5', 7, 1798283634909);
INSERT INTO schema_migrations VALUES (11, '0011_support', '7104f8483df3737f6c649fbf80d85ea7afb8646b642e27562cb5e721b363747f', 7, 1798283634909);

-- outbox: seq, id, family, template, template_version, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, dead_class, delivery, claim_token, claim_expires_at, claim_count, suspect, lone_claim, lone_deaths, attempt_count, publish_count, relay_at, next_attempt_at, not_before, not_after, doubts, window_anchor_at, letter_bytes, request_sha256, request_bytes, provider, provider_scope, provider_message_id, last_error, created_at, updated_at, settled_at, pruned_at, delivery_at, delivery_rank, delivery_detail, resend_of, resolved_at, look_up_at, look_ups, letter_gone, priority, bulk, domain_hash, send_id, replay_batch, request_id, request_position, goes_alone, called_off_at, claims_before, kept_until, app, via_emails, batch_of, left_out, copy_of
INSERT INTO outbox VALUES (1, 'ntc_dcrcb2t113gj5rrse68t21sa', 'notice', NULL, NULL, 0, 0, '97f9d0f17f2e978897312a7ed9634387003210b8fe87b1b157d57c804f51278f', 1, 'k1', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1798358412521, 123, '3d6762b940b2f4f208e1c75f4ef92edc76a5c0038ae3f44efe417dd673ab05e7', 325, 'resend', 'main', '43d4b3b9-5682-4099-bc08-6f9af15f7a50', NULL, 1798358411872, 1799136074700, 1798358412739, 1799049610106, 1799186439577, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (2, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'notice', NULL, NULL, 0, 0, 'bce4efaefd6c7625e1310a56dc3435030f71837c6e7658d16c4cd7d3cec880d6', 1, 'k1', '60b5c00f7d9b3ef189e9b98d3936dd1319e5a93b71bde6e37986af26695eb420', 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799049612904, 109, '14cf049942ecfe4dcd0c3afc6669529582246a76449a647a4ce7f32c586aba1a', 311, 'resend', 'main', NULL, 'provider_window_closed', 1799049611938, 1799136071247, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (3, 'ntc_dcxn3378fqe5030v423k1vq2', 'notice', NULL, NULL, 0, 0, '43cd5d694be9706a8c19d417a8ab54ec1e6d10dc796b6d245d86a591d8562ba3', 1, 'k1', '948c4967e464bd6aea3d84c1a7d5d79d1b06825ec6f6fe6dcc4b2f3afd2fedb1', 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799049613970, 129, '216c5aa7d62384a2951f3b344246f339e99d61338613122e2224b20650793b46', 331, 'resend', 'main', 'cf857918-948b-401f-bce9-0fdd2b4df182', NULL, 1799049612153, 1799136075027, 1799136075027, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (4, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'notice', NULL, NULL, 0, 0, 'a0dfd36baa1f84001376ca9dc4afd008c2251c633c369378385fcd399a4cfcc4', 1, 'k1', '8a0b66fe631446237492bb7714f433bb8710fe4331fa8b1ed73a9a716dada763', 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 'failed', 'verdict_not_sent', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 0, 1799049613970, 137, '9cda53d69367ff3757f6929863db983781cecb655470cdd9c5d405e0370fe243', 339, 'resend', 'main', NULL, 'verdict_not_sent', 1799049612597, 1799136075572, 1799136075572, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (5, 'ntc_dcxn33dn8sx4283me8ay32h6', 'notice', NULL, NULL, 0, 0, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799049613970, 141, '425e4063a51646b32a408d3ea60f44596cdb3460e6d4948f63ad075ba5fec226', 343, 'resend', 'main', NULL, 'provider_window_closed', 1799049613650, 1799136075837, NULL, NULL, NULL, NULL, NULL, NULL, 1799136075837, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (6, 'rpx_dcxn33egxd4023qzaz92p61j', 'report_test', NULL, NULL, 0, 0, '54e735c93a4205381a9cbf2e6d47cd53947a25ab728cf7b25f3e00302352b1e3', 1, 'k1', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799049614901, 241, '0fadb32569b3e19c947848f3f64b27ed45cbde10f0aa070ff4e979e2373430b5', 445, 'resend', 'main', NULL, 'security_error', 1799049613848, 1799078433376, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (7, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'report_test', NULL, NULL, 0, 0, 'f81fdbb05e21d338118afa7fa7ef60cbf540b402a165bf9ba00877dd2b0887cd', 1, 'k1', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799049614901, 255, '36721dabea91bae49531489e8ff4836f01b0265718eb3d6190a49cf6daf4ecc5', 459, 'resend', 'main', NULL, 'security_error', 1799049614030, 1799078433376, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (8, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'campaign', NULL, NULL, 0, 0, '1bf2a254c7181fe0d34246702a5c3f6e5634b59728b55b0ffd229b4fc1d4165f', 1, 'k1', '7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444', 'sealpost-aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799049616335, 107, 'e4cf2f2331df5b7c605d56828e755b2bee0450bfa53199d8625324fe421843ae', 477, 'resend', 'main', '518ec1b8-8c1f-4462-a2a2-27c74bf899f8', NULL, 1799049614974, 1799136075268, 1799136075268, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w', 0, 0, NULL, 0, 1799049615866, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (9, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'campaign', NULL, NULL, 0, 0, '9c9a7c23ef150d9444a082224f07923a9f223443d0a4446728405b70d5a7ee5e', 1, 'k1', '26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d', 'sealpost-c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799049616335, 109, 'e4cf2f2331df5b7c605d56828e755b2bee0450bfa53199d8625324fe421843ae', 479, 'resend', 'main', NULL, 'provider_window_closed', 1799049614974, 1799136071247, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w', 1, 0, NULL, 0, 1799049615866, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (10, 'rpt_dcya6em50c42kbtc4hxn44e9', 'report', NULL, NULL, 0, 0, '5a9fef0d7ad76438dd5efed8e198095001c5aef373bddf3dd5c2829e700a0b47', 1, 'k2', '3144ba13184c3aa5624ed3507089bfaa4bee006feef5875a09b3b0a00e1799d8', 'sealpost-88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947-0', 'shadowed', 'shadow_mode', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 229, NULL, NULL, NULL, NULL, NULL, NULL, 1799136058236, 1799136058236, 1799136058236, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (11, 'ntc_dcya6eq3ed3cxztjd51m9q32', 'notice', NULL, NULL, 0, 0, 'fdaa82e5ab44b8a0759b3955c30d5ece3d93cae99db655383913900fa8a882b3', 1, 'k2', '952e3ac153df079790a689ec5073bb9c00b9b7ff7a84c0eb10d218e324e643dc', 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136059232, 117, '92fe94504d873a96998591fee4116d159da0e39db059159e4dd93c795298ea88', 319, 'resend', 'main', '4a7ea41d-aa0c-4c37-bf68-69690e062aa8', NULL, 1799136058517, 1799136059503, 1799136059503, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 0, 0, NULL, 0, 0, 'club', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (12, 'em_dcya6eky25htkvaeey7h0d99', 'emails', NULL, NULL, 0, 0, '1e7f0e160d86875f9eb82672c18c2495f0af09352f4429964bee6eb0be652739', 1, 'k2', '3601ec454c371e9dcc8f2fdd8454e8da1be52ea57f78423114ba30f7392c708c', 'sealpost-em_dcya6eky25htkvaeey7h0d99-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136059330, 151, 'a7e5a6e9dc1de0ac33d5fcba9e33462cf0b313b4b2bd1a1ddc7ca7e7153a35f2', 300, 'resend', 'main', 'b6326a4e-22c7-4bba-9439-74cdd43ba7ac', NULL, 1799136058841, 1799136060008, 1799136060008, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dcya6eky25htkvaeey7h0d99-0', 0, 0, NULL, 0, 0, 'club', 1, NULL, NULL, NULL);
INSERT INTO outbox VALUES (13, 'ntc_dcya6jx9f4ffmrq179pydhff', 'notice', NULL, NULL, 0, 1, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136076242, 141, '5e5dbec9c8768607c5a08b1c9439587d528c1c92274a301ce3092cd93ebcaa31', 343, 'resend', 'main', 'e032aeca-caa0-4340-bd72-a4a25fa2a329', NULL, 1799136075837, 1799136076422, 1799136076422, NULL, NULL, NULL, NULL, 'ntc_dcxn33dn8sx4283me8ay32h6', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (14, 'ntc_dcya6k11ev4ry2w86r45dynt', 'notice', NULL, NULL, 0, 0, 'd46c06958e36402b5d9c9e8805d45b2ddfcbafa9e023a24f0f32e416997dc767', 1, 'k2', '9f520f495c1c1e97ade7f3dab340faf9b48a528b0d59667d2f15e7857d827c93', 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136077109, 103, '59e00763a92ae8ecf996a77c396ca4de0974b451e7b14eeb5e790c40cb729f89', 305, 'resend', 'main', '2023eedd-e035-40bd-887b-4b44d4e2fc34', NULL, 1799136076774, 1799136077351, 1799136077351, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (15, 'ntc_dcya6k4gq6kwcgk9am8ky5cb', 'notice', NULL, NULL, 0, 0, '1469386818d63f383efda5499f16ee7a5d4c86d8a77978da78479cbb869b80c4', 1, 'k2', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 'sent', 'accepted', NULL, 'scheduled', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136077998, 123, 'e381be3ffe67407968dccdf0085cee8ce1541302582ced0a0b45ae68bd36d47f', 325, 'resend', 'main', '423881fc-dca7-4350-a074-9a9ea07047ab', NULL, 1799136076992, 1799136079653, 1799136078844, NULL, 1799136079343, 0, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (16, 'ntc_dcya6ke0cgdxqv6mqbnhptj3', 'notice', NULL, NULL, 0, 0, 'ab62562cc6f8b36d94929511826210c3402a699be2af182abafdd82a4c081419', 1, 'k2', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 'sent', 'accepted', NULL, 'sent', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136077998, 113, 'a77dc36b4600c050c5d4ef25d2290e8adfb6ba9cdb9c3ebcb0e2f7792d417d08', 315, 'resend', 'main', '6d4cff24-3c07-46f1-844c-bfa615b82a61', NULL, 1799136077161, 1799136080308, 1799136078844, NULL, 1799136080237, 1, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (17, 'ntc_dcya6kfxa29qgn4tv43yy5cw', 'notice', NULL, NULL, 0, 0, 'a159584c4ef4168b3c19fa4f20912013ab9602ba14e9abf06e1a577732416688', 1, 'k2', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136077998, 119, 'f3b14b8de9d324b7985d150e140efd321038304529df7f6ff842a41fa5c05480', 321, 'resend', 'main', '5489a4d5-4ca1-41d9-9913-c0d21a0c2085', NULL, 1799136077348, 1799136080938, 1799136078844, NULL, 1799136080932, 2, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (18, 'ntc_dcya6kba7q425epk12n2bqmd', 'notice', NULL, NULL, 0, 0, 'd7364433b83c517bc23e65f1c833b58a76fdd8c0e526a79d1bb8057635c54d8e', 1, 'k2', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136077998, 123, '6bfe11b8a098b4bdeae375ec0019f14e404d5d4adec7983354c022580e417437', 325, 'resend', 'main', '4090ac6b-c7f2-4274-b755-6017f87190ca', NULL, 1799136077620, 1799136081368, 1799136078844, NULL, 1799136081324, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (19, 'ntc_dcya6k8ybdzn19g2ag7hzv6d', 'notice', NULL, NULL, 0, 0, '84eeb35cb7ee6eaa00aa5fd3c42e08cb4fb64735fcbaa9e25dc1364828bc683f', 1, 'k2', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 'sent', 'accepted', NULL, 'failed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136079424, 117, 'f0cdc8a9f59b941c0f2329b1136e39b722e98a37b4430260024af5ce7636c8ac', 319, 'resend', 'main', 'ca45414d-48db-4706-9b6c-6b5f8b7f4cb2', NULL, 1799136077840, 1799136081906, 1799136080333, NULL, 1799136081891, 4, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (20, 'ntc_dcya6kkcv7pnrcq8w40y9v80', 'notice', NULL, NULL, 0, 0, 'b1841ab78cf06a5dfa523e59ea3db216368a57e59523126e2d3841d505dfe963', 1, 'k2', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 'sent', 'accepted', NULL, 'suppressed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136079424, 125, '5db6768b082ea6589959891616567bb50f51135b1a9597141a513e604a644847', 327, 'resend', 'main', 'a7cc3130-3b20-48b7-bad3-d3cf8ff09e70', NULL, 1799136078096, 1799136082522, 1799136080333, NULL, 1799136082498, 5, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (21, 'ntc_dcya6kqah83cayrxng0gb396', 'notice', NULL, NULL, 0, 0, 'ed52d25def269b909dc2d38108518c97976250903c59daee480f63f686d03652', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136079424, 119, 'cbe6603d048f4d8809da89a77d131bc4b98ec243e0dccf2ac6c1e37751f3c787', 321, 'resend', 'main', '6c208096-88dd-4b39-ba37-7ff1cae42709', NULL, 1799136078303, 1799136083047, 1799136080333, NULL, 1799136083003, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (22, 'ntc_dcya6kqbnytectd6mdan21ph', 'notice', NULL, NULL, 0, 0, '0ed67fb435cff8d8e02745e9a265204f12c4ef89b1346c0cc5090efaffa885fe', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 'sent', 'accepted', NULL, 'complained', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136079424, 125, 'eabc79a6335bd13837eea4293574a040d2ee22d3016813a6df1bd45a45792f87', 327, 'resend', 'main', '9e02896a-3fc0-4784-8720-8dfd2ea3b17d', NULL, 1799136078418, 1799136083509, 1799136080333, NULL, 1799136083407, 7, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (23, 'ntc_dcya6mragfn6d41r5atewqjt', 'notice', NULL, NULL, 0, 0, '8fac583c00f0653a65a4cfbeb9c55e4e0fa447e360adccc1de48e9ee0b37ca64', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799136083863, 1799136084178, 1799136084178, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (24, 'ntc_dcya6n1dwd4t9txcr55g3xe3', 'notice', NULL, NULL, 0, 0, '56436a858f5d4bf81963ac42aa179a7308758950de59aa85df6a830b48fb0f45', 1, 'k2', '717b226947327217d78859f83f0428908b679c5ef034367154232a8691c2cec7', 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136085107, 107, '56e60460d945ee3536a6cf4432ccfd00447010c070c008c77b58d61baff3b66f', 309, 'resend', 'main', NULL, 'validation_error', 1799136084819, 1799136085283, 1799136085283, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (25, 'ntc_dcya6naah2mr276kskdjny5m', 'notice', NULL, NULL, 0, 0, 'a1e62a9c3f45a15c8de6f043319c1abbe18f2f495273f8094589c9f67d3067dc', 1, 'k2', '31681278b47ec728cbc8f735c89836b21028bfa8c2f6fba1d266c34de8c934ad', 'sealpost-f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799132485513, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799136085568, 1799136085568, 1799136085568, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (26, 'ntc_dcya6n94y7xyahrcvyb5hj9a', 'notice', NULL, NULL, 0, 0, '7210d33400fd9e63dde5ccc95de6d08d286256a02b387f9f9b61c1cb56181ece', 1, 'k2', '33d4e9ca062131df3aa7e5a421717d5d3f456f7acd5b2c9c69b3e168aafd182f', 'sealpost-2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8-0', 'canceled', 'canceled_by_producer', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1799222485736, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799136085743, 1799136086024, 1799136086024, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (27, 'ntc_dcya6nk1xsmtyqpmc4eg7h45', 'notice', NULL, NULL, 0, 0, '', 0, 'k2', '72efe52a8f4b9607300f37b67890309f9ea9b06c0909805dc4f5d4559afb5d75', 'sealpost-165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce-0', 'external', 'backfilled', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL, 1799136086188, 1799136086188, 1799136086188, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'old-system', NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (28, 'ntc_dcya6nq36rhk87vkxdfv4wd1', 'notice', NULL, NULL, 0, 0, '191e250b76e8073b180efb7784754ab517e1f2a12113a61810bba4921870e944', 1, 'k2', 'fe1d186a523ac1c808660a33398a861cf2149e2c06c373145de5b55fbca44d4f', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136447230, 111, '4da20f36c77945fad09137e4afc43515bbf1c97f99211f7335971989a9b31e82', 313, 'resend', 'main', 'a8733c27-a52e-4f44-bf28-51a0294cdd89', NULL, 1799136086370, 1799136447521, 1799136447521, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'backlog', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 0, 0, NULL, 0, 1799136446988, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (29, 'ntc_dcya6np4t568m75wz5s7mcgs', 'notice', NULL, NULL, 0, 0, '4bfd75eb17c5bdd4e02d06bc5eb8359a58a3727eb441886267857722220787ac', 1, 'k2', '48fe98f20b2261184e9d62d89a121b82ffc2f058a9207bdcdd51d81290743b13', 'sealpost-882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2-0', 'dead_letter', 'letter_unreadable', 'pipeline', NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799136146602, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'letter_unreadable', 1799136086602, 1799136447230, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (30, 'ntc_dcya9ft74yy9ew8n4hvvm9dq', 'notice', NULL, NULL, 0, 0, 'fe49565e652603c74fbd7ea5c0f7da5f3424396e85c5d92417f692ae7e6568ee', 1, 'k2', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136448265, 113, '640bd458544f03a4a1c5a9c1747e37c9bc265f443e432de612df15c6b2d3f8fc', 315, 'resend', 'main', '68c3432f-69b0-41a6-ac7b-db8e59a1fa5f', NULL, 1799136447797, 1799136448417, 1799136448417, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (31, 'rpt_dcya9g7v3tgf0wft755kprgp', 'report', NULL, NULL, 0, 0, 'eeb8ac8036c95ac2bbbef0210b9b45e5f4eae111ae6761e4181c87b84afccfb0', 1, 'k2', 'a110d5ce281dab49e1ed9f0161d5ccfdfc47b07438c200fad471432d2af7ccf5', 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136449301, 233, 'ebc7a3dc7cce4db54ecb851b691bc33823fbf734e0a2bf0a6bbdf5a40db26e5b', 346, 'cloudflare', 'main', 'c83f6c29-6a67-497a-8892-acc6271b8386', NULL, 1799136448980, 1799136449420, 1799136449420, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (32, 'rpt_dcya9gcvsvhxcyxxc12nrqf7', 'report', NULL, NULL, 0, 0, 'c55eab58a04068e71278bfcecc919e2b214fc48bbce0bcd9da81dfa344ccc7ff', 1, 'k2', '28f29a8ea6f3f87193de2ac420b793e6e0b03810e98e566c3418097b0bd774f3', 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799136450073, 239, '711add32469978a627385327979d95bdb26c2748e666f0ffd84fce5980c46993', 352, 'cloudflare', 'main', NULL, 'disconnected', 1799136449645, 1799136450274, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (33, 'drv_dcya9ghvt6t4p3432eh6tz0d', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'b635b78e7e496d9c61a47325cf4975bbbb1e9b0265198ccdb23a9aae4d89c001', 1, 'k2', 'a83f75ceb65b5822e9f5b04febcb402d2a088187e44c58956cba519e00f9a074', 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136451243, 116, '94a771f6d1acfb314a011482ad0353c069a69a24e6ed7702b49bc39b913c3bf9', 2437, 'resend', 'main', 'a243c678-013f-4eb1-a0b7-7160965088e4', NULL, 1799136450796, 1799136451314, 1799136451314, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (34, 'drt_dcya9ggcqq86nzqrnwjtggmd', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '1909f9e3031d3f655ded5f4d66671869859653944098d3c9c48917e1f088f0f3', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799143680417, 1799143680417, NULL, NULL, 0, NULL, 274, NULL, NULL, NULL, NULL, NULL, NULL, 1799136450796, 1799140080418, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799140080276, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (35, 'plg_dcya9gv2kdzwqft0g3b8es8m', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '8bc46cd27d66d58aa493878fd3fc79277d4eca7aed94b4a16d6da7b05679ad15', 1, 'k2', '14dbec867eeed211c4c7d13c5a2f933b5c61702f1b7a36dba8979c29d2c8ec02', 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136451798, 207, '55f710ef1f9a68cd24119059c13ace1bd2e2f9261494392f0e413426b006cd55', 3569, 'resend', 'main', '415e641e-b7f0-4257-beeb-8ab0f23af68c', NULL, 1799136451080, 1799136452016, 1799136452016, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (36, 'dec_dcya9gx6sxknv3acvz30j1yr', 'application_decision', 'application_decision', '907a37999852159f', 0, 0, '6d843e15c7b7cdc8d863580fba997701257ef885478b07d7134c75181fb8ea46', 1, 'k2', 'a13c4e64bb61edef04f0cb62e4ed0a7608c46b752a9dd0e07725503165c43ac6', 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136452539, 155, '3cd743bcc2171a64ade8fdb7def68a9ad4954ec934dab4a374e8ddf3daa1303a', 2318, 'resend', 'main', 'ff18d295-0204-4c89-91a7-56103e3dd1eb', NULL, 1799136451718, 1799136452876, 1799136452876, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (37, 'inv_dcya9gyyfs5g419r8s3aj57t', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '90308edbcfe339f6345c0787197e2029e51db3885d08ad81e7cfcf5c3b9ee53e', 1, 'k2', '7fc93a3f690ec130c89c2aaf803fdf96359ab7e73d2e46c2166b6d65ee3bd4ec', 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136452539, 217, '7d6ae00450b8c7f87d13419e2f032c97e5f57c3b0b67a19c59ce20fa7bde97b7', 2875, 'resend', 'main', 'f04fcfd0-9ed7-4a58-ae0d-868237f551ad', NULL, 1799136451966, 1799136452876, 1799136452876, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (38, 'ntc_dcya9hdjvxjhc6jywf69049k', 'notice', NULL, NULL, 0, 0, 'dab144a1ad30333476f0edd942da7f1dfa4a5898b159f932ec73816e0f4deebd', 1, 'k2', '7c1a6bd1f7131654506bafc264bd1b3fa884334d4ac46a4e9d3b0bb7cb25f920', 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136453890, 123, 'e2290233191ad6875290b804535e2b6db5408b19a83292ef13b6e1f02a6f9877', 325, 'resend', 'main', 'a400fb17-1154-42be-98a8-34737b870ae2', NULL, 1799136453487, 1799136454110, 1799136454110, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (39, 'ntc_dcya9hxbrrf08j3013w8qk27', 'notice', NULL, NULL, 0, 0, 'bc2582c8bd8dcce6d15f75e9839661386bb4236e400818f4271f5e08e7bd0c26', 1, 'k2', 'd1a62f1ff9bcc304fe05259b0cdf4d2b77c55a0dc5a7f5f164c207c62f77f949', 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136455865, 121, '4bcec92979ed30cd6f1578c066ca7d75f98247e9c7ec42faf061ad005213b757', 323, 'resend', 'main', '29f0844c-a7c7-4576-bb55-9168607a860f', NULL, 1799136455639, 1799136455896, 1799136455896, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (40, 'cmp_dcya9j2380pe0bjt3sce1eez', 'campaign', NULL, NULL, 0, 0, '80417afbfe840726fface1972407408cabc47585a63d11408da71ed1980e2191', 1, 'k2', 'bccb60edd1240771a9af8f7b5607c5c95d312202b2151552d2ceb6bbf6a682f0', 'sealpost-a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136457549, 101, 'b0ef7da45730a5ee96870372d8a0d067392137135500b3f14823df73f964f83b', 471, 'resend', 'main', 'ec0c328f-95fb-439f-a6fa-f1370c463cb9', NULL, 1799136456521, 1799136458032, 1799136458032, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1ke3m1qbnqth38eejwkbecs91w', 0, 0, NULL, 0, 1799136457331, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (41, 'cmp_dcya9j4vyjrb3ay4vfv8kan6', 'campaign', NULL, NULL, 0, 0, 'b1b9d5d375ec20939296dac05728ae68decd331960af7e4280b2d563a42ae6fe', 1, 'k2', '46953b8016d2178adc0c5d51a07b1895c5b09b8372891809e784d828c0761560', 'sealpost-b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136457549, 103, 'b0ef7da45730a5ee96870372d8a0d067392137135500b3f14823df73f964f83b', 473, 'resend', 'main', '00000001-95fb-439f-a6fa-f1370c463cb9', NULL, 1799136456521, 1799136458032, 1799136458032, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1ke3m1qbnqth38eejwkbecs91w', 1, 0, NULL, 0, 1799136457331, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (42, 'ann_dcya9j29msp4z6zgg3e52929', 'announcement', NULL, NULL, 0, 0, 'f539042e5100284449693a3fdf69239dc4c896aec3397b074223e03a7462d486', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136457549, 113, '89c64cc437511ba023d4fbc567ce38b4f13381af1c057d48abf47f1aee3092c4', 483, 'resend', 'main', '5c80da74-0b5a-4846-b4d9-509c87d6f72c', NULL, 1799136456861, 1799136458032, 1799136458032, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 0, 0, NULL, 0, 1799136457331, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (43, 'rnw_dcya9j3f6n5b43dhdbbfk6vz', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799093256502, 1799266056502, 0, 1799136457549, 250, '6ae08b52b2d1f9ccb5b390c2f897171f2372043243be3561c1382dcf519d4a7a', 4077, 'resend', 'main', '832484b3-9fe5-4f63-b4ca-80882bd0747e', NULL, 1799136456976, 1799136458032, 1799136458032, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 0, 0, NULL, 0, 1799136457331, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (44, 'ann_dcya9ke6fz42w9138vz09t1e', 'announcement', NULL, NULL, 0, 0, '588dc3e22d49e7cb86b67fdde5253552e133fc642df9069e102370e0f5cfd4eb', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 116, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799136461032, 1799136461438, 1799136461438, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799136461278, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (45, 'ntc_dcya9kfwkf40bz1c8q15s5aw', 'notice', NULL, NULL, 0, 0, 'f7335860dfe5e515d5ddff9d3aa3c9b52c0ead49be63720af919e57d59cb1a27', 1, 'k2', '86f2a05b7ab1511fd0c4eebf1f0e0eb2774c4f9a9859d148b917d9d8963b236d', 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136462294, 117, 'c247ae9176fb9b6a200ee6180580135be28d3cbd716598f37f7875f48ea401eb', 319, 'resend', 'main', 'bf480e4b-b6b6-4079-8104-d4a80fe19002', NULL, 1799136461849, 1799136462730, 1799136462730, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (46, 'em_dcya9kjn0f62hp05dnq732te', 'emails', NULL, NULL, 0, 0, 'a87f3734a54e175d0067dffc0531355450023e1f310ce00ca86d66e9fa1f4070', 1, 'k2', '288ab30697784ac19f77e6819107bcd71b06d21608baa9fd038930b67a93eed2', 'sealpost-em_dcya9kjn0f62hp05dnq732te-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136462333, 151, 'e2735dd3f7d01ab8d9adbd737d55ad0ce3d1d7a1572e0ca4f83ac3ccbf028d3f', 300, 'resend', 'main', '7472cc69-2864-42e4-a90b-18486fe86c79', NULL, 1799136462041, 1799136462545, 1799136462545, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dcya9kjn0f62hp05dnq732te-0', 0, 0, NULL, 0, 0, '9b828d53', 1, NULL, NULL, NULL);
INSERT INTO outbox VALUES (47, 'em_dcya9kndv6mwn3km78xd5kcw', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', 'd3f077df9d72d4885be500944d3ebb4f9595e0b10da7aee125ddf9d3c906fc15', 'sealpost-em_dcya9kndv6mwn3km78xd5kcw-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136463509, 159, '98bfd70d27dd2225a06773596a65e4a0e0689a0c39c56ae29878d58e9b620bc8', 308, 'resend', 'main', '444f7dd7-be1c-455a-bbf7-2444a84822c5', NULL, 1799136462268, 1799136464228, 1799136464228, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_egw6wm787813bz2f9aj5d1392c', 0, 0, NULL, 0, 0, '9b828d53', 1, 'em_dcya9kndv6mwn3km78xd5kcw', NULL, NULL);
INSERT INTO outbox VALUES (48, 'em_dcya9knegfrk4fenqfa0w7za', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', '72bf382cbf621c192912bd20a766dd2c23b5145b73f0cea14b00bf9733c4e9ef', 'sealpost-em_dcya9knegfrk4fenqfa0w7za-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136463509, 163, '98bfd70d27dd2225a06773596a65e4a0e0689a0c39c56ae29878d58e9b620bc8', 312, 'resend', 'main', '00000001-be1c-455a-bbf7-2444a84822c5', NULL, 1799136462268, 1799136464228, 1799136464228, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_egw6wm787813bz2f9aj5d1392c', 1, 0, NULL, 0, 0, '9b828d53', 1, 'em_dcya9kndv6mwn3km78xd5kcw', NULL, NULL);
INSERT INTO outbox VALUES (49, 'plg_dcya9kphejpazjpt99sypwfs', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'eccacbb4b814f87e6f14a0b85c0aa3397f5e958d1a524f66fd947595867b7684', 1, 'k2', '3f43cd60d0054b881cb5684c75b54c4cd751cb3df484d52407228879a2d69b35', 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136463509, 210, '7ae0679b754215d32c5a1c2b08a4b07cb264ed8289c05379aef3d20cd23e5061', 3569, 'resend', 'main', '4cd07412-bc92-4053-bcdc-db3025e7e7fc', NULL, 1799136462483, 1799136464228, 1799136464228, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (50, 'drv_dcya9kne6c74tagv2pb3cwxt', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '36fade1d53e5d370b33564db69aba1381601bc0d473a78083a29d0c06426d876', 1, 'k2', 'b4427e0656ab23b9af820d75100b25672888bfedeeb92e98a1856f4d28f34956', 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136463509, 113, 'ee26fca636af7a1a0867eb9f37b586880e5cfe51db26a525dbb2f2cda7faf0fc', 2434, 'resend', 'main', 'f6f895d8-d1c4-4926-9fe0-25d6204ce822', NULL, 1799136462661, 1799136464228, 1799136464228, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (51, 'drt_dcya9kjzgmx53avsab1kbcyw', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '3a8aa3823e3030e54b92c34443d12e1bfb17e0c0645e275e7873f3b0db12d065', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799143680417, 1799143680417, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799136462661, 1799140080418, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799140080276, '9b828d53', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (52, 'inv_dcya9knghpc0dww7r7fcz8c4', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '5974b1f8de316d5bab9545417773faa56aa02a791e5827e319f2c504ac425e9f', 1, 'k2', '2dbaf1c68121fdabaa7132ab36e69ae9620a115c6c05997f056895785a9461ff', 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136463509, 187, '132ebdd29da8dec180d284a72ab941f06ecb69bb0d57b7b1ce96edeb4e0de96a', 2862, 'resend', 'main', 'fd285b72-a9a1-4e2b-b2be-cdc6bd5c0d28', NULL, 1799136462891, 1799136464228, 1799136464228, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (53, 'rnw_dcya9kv046nmpx74mq37425j', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '831828e29e9ee2be59a5a8800cb63c1776b492860d806f08e13e7e4ce5cf1b3b', 1, 'k2', 'a2c9745815428adfe4cd25778cd45c9198a37209d15d7a753902a36dcf5db9c3', 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799093263212, 1799266063212, 0, 1799136465172, 259, '49f3c5102c7127c59e4ebec204bfdaf9da33ee8c3b746ce9808c445588f1c13e', 4171, 'resend', 'main', '11566d56-9e45-4810-a86b-621e81364d05', NULL, 1799136463277, 1799136465382, 1799136465382, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 0, 0, NULL, 0, 1799136464866, '9b828d53', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (54, 'rnw_dcya9kws8res6txzwr91yxz1', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '3598816025f9d439defaa4913ac0831018249030f429ca44c75273a98843e4f3', 1, 'k2', '7baa890517e1a6e27c06edce7b693eefa453ca0c308bc5c5cdb1f129b57b4d7f', 'sealpost-264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799222863464, NULL, 1799222863464, 1799395663464, 0, NULL, 275, NULL, NULL, NULL, NULL, NULL, NULL, 1799136463578, 1799136463578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (55, 'ntc_dcya9mfhts6qfwghmt4btsba', 'notice', NULL, NULL, 0, 0, 'cc17505c06de95627101c838e1d61b74874f3de53a97e1209238064a64f06be6', 1, 'k2', '04d0dc07348ffcdbbb4735803c7b255671ca4e5c749a379451db654ebe5ebf6a', 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136466331, 117, '2be1af76b98dce9aff100ece0fe0a36563b37c15f1262538c95c344cf04f390e', 319, 'resend', 'main', 'e12c7766-4b7e-4477-849e-d0776ced7090', NULL, 1799136465994, 1799136466716, 1799136466716, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (56, 'em_dcya9mnp7srf7skyfg0dwhzy', 'emails', NULL, NULL, 0, 0, 'edaa1d9cdaf8bca133497a0ac38532c606e3fda6adabe3078cbbe1c8c210b808', 1, 'k2', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 'sealpost-em_dcya9mnp7srf7skyfg0dwhzy-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136466261, 151, 'd4342b929181f1894672e68cabe4171cc54a9d8e35637988ee24f17f24f66a99', 300, 'resend', 'main', '674e48cc-f291-44b8-9bc5-73b56e6a18b0', NULL, 1799136466089, 1799136478337, 1799136466473, NULL, 1799136478320, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dcya9mnp7srf7skyfg0dwhzy-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL);
INSERT INTO outbox VALUES (57, 'em_dcya9mmwqeepjetpjm9q9z4f', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd5d3cb18158218521683e442164929b1d4ceb47d440aad8cc7434641b7e56b8e', 'sealpost-em_dcya9mmwqeepjetpjm9q9z4f-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136467381, 159, '885572abb38523a2bbf342566f01f0816a4045816e6d1db974dce7a0a008c805', 308, 'resend', 'main', '4122861f-27a1-4524-806f-156256066a21', NULL, 1799136466220, 1799136467907, 1799136467907, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_42063ymejeab9ap45mb8q1w6f8', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dcya9mmwqeepjetpjm9q9z4f', NULL, NULL);
INSERT INTO outbox VALUES (58, 'em_dcya9mq28795mgk2z977n1by', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd0d232a0c2b76ef3a97811407d8ee7a838c3f62d354de391e5146e5c871d6251', 'sealpost-em_dcya9mq28795mgk2z977n1by-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136467381, 163, '885572abb38523a2bbf342566f01f0816a4045816e6d1db974dce7a0a008c805', 312, 'resend', 'main', '00000001-27a1-4524-806f-156256066a21', NULL, 1799136466220, 1799136467907, 1799136467907, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_42063ymejeab9ap45mb8q1w6f8', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dcya9mmwqeepjetpjm9q9z4f', NULL, NULL);
INSERT INTO outbox VALUES (59, 'plg_dcya9mgwmm6198qayhra99ar', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '0b082bdf40b9ad76c612e3064d25992b6cea5293acfe3f89305df47cd53883f6', 1, 'k2', 'e6f89b0589e8fbe51b1ee11f1405c66b3705c202086a1a1c0e2cd6d27dad74de', 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136467381, 210, '09fae338a371e897accae8a106bb5d6d131e319079d9fbc425ce7f7ca036d446', 3569, 'resend', 'main', 'facc3c9f-eb5c-4ad1-b0f3-18bfdb774df1', NULL, 1799136466589, 1799136467907, 1799136467907, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (60, 'drv_dcya9mpkcfykr19xkn6s5q56', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'db8c8e8a95ecf1ca8f12112c995b162f2db46e11645bbee5e033c993ccbf548d', 1, 'k2', '1fe18607302a6b0867b25b124c1b8d564704e22adba64b3c461ba3537a58a3f6', 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136467381, 113, '9390296fab3f54f156c91e8a68cb6c69d2b7632c99786f5dc82648db32080291', 2434, 'resend', 'main', 'be1dc1c3-da61-4e4b-8c05-c7f857b1c3c5', NULL, 1799136466894, 1799136467907, 1799136467907, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (61, 'drt_dcya9mqq56xbg6hdpb4w1dw4', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '90bfe4076da2064aacdf9b561cffb9aba7e01d0b650168da0325717dd9355ee9', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799143680417, 1799143680417, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799136466894, 1799140080418, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799140080276, 'shop', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (62, 'inv_dcya9mt7eew427vaxg3r3s1w', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'b804f7cba191fa411b362c7ce53955f28cce828e05ea43873842e83407873361', 1, 'k2', 'd2f23ba930c7d0c63e0e23163d81ec3cc94e5a237ae28cb5bd32bf0444f1e6b0', 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136468342, 187, '4ad99e1b89bd17c4416a1f0441b84cdc16a8fef78abca55b74001cb3e7205bbd', 2862, 'resend', 'main', 'b4dc29af-921c-4cd4-8132-9b8c4b22f7ce', NULL, 1799136467214, 1799136468470, 1799136468470, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (63, 'rnw_dcya9mrt8c28qrenz7v4mbad', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'ef11c3cfdd6491a655b521f617b35e63ced9e68f9a4916c18146280b346c887e', 1, 'k2', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799093267443, 1799266067443, 0, 1799136469160, 259, 'fae3ae4a6e7747287da37958b9207312b25f9fe8a81589888c14abdb5daad0cb', 4171, 'resend', 'main', '9bd94bc9-a48c-4a4e-8168-0aa96c057658', NULL, 1799136467490, 1799136478625, 1799136469457, NULL, 1799136478584, 3, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 0, 0, NULL, 0, 1799136468901, 'shop', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (64, 'rnw_dcya9mtmvdmxn0xc6ts80g6c', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '01ccbfe60668e7e3662ce0fe81971baf59cd21d74b05dde9688a83819ece55b4', 1, 'k2', 'cf996ec16a307597588ec4b104735400965c3c760d8e958c4994db2e2e61cf13', 'sealpost-19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799222867670, NULL, 1799222867670, 1799395667670, 0, NULL, 275, NULL, NULL, NULL, NULL, NULL, NULL, 1799136467743, 1799136467743, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (65, 'ntc_dcya9np8t7z9mr5hwqffs5v2', 'notice', NULL, NULL, 0, 0, 'e275d4cacaeec5853af057c82c8944b230257e5a8b7bb41a4829c1406ae240b5', 1, 'k2', 'c595bb37d6ebbb7554d074d6d58bd41f1c1be26d1cc26b41c96d231467096447', 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136470582, 117, '3828c6324a19301e819e16c6ceb169e9700b126aee4d75673f992cd2b1711d70', 319, 'resend', 'main', '99e853cf-d627-4ef6-8050-d27260f3df70', NULL, 1799136470294, 1799136470788, 1799136470788, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (66, 'em_dcya9nhkbf3gszmm3g44znkr', 'emails', NULL, NULL, 0, 0, '859718f37534bd7b9e14c31da56f67d8695ea74e223ebd698ff7b6b20c318af7', 1, 'k2', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 'sealpost-em_dcya9nhkbf3gszmm3g44znkr-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136470728, 151, '4b62ba290a09bf6f7e467894b6c2c87699de1ff98847da5c1ca9c0e7102cad6b', 300, 'resend', 'main', '134199dc-0a8f-425b-88df-46a11a0b1f39', NULL, 1799136470442, 1799136478200, 1799136470989, NULL, 1799136478172, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dcya9nhkbf3gszmm3g44znkr-0', 0, 0, NULL, 0, 0, 'blog', 1, NULL, NULL, NULL);
INSERT INTO outbox VALUES (67, 'em_dcya9njtzfek1sxjmx8hb8a9', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'e8e4884b1c7730541ab53b70ac712983777323b31259b27b026555e4c8315b62', 'sealpost-em_dcya9njtzfek1sxjmx8hb8a9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136471293, 159, '2ceb907246f8a181a8b25a41e0596abddf6912a65280ede5afef1d29f132ec42', 308, 'resend', 'main', '9dee8213-4ed6-4028-aa66-1604012e4e55', NULL, 1799136470673, 1799136471797, 1799136471797, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_tpwcyq97wfb98t1pxhb599n99w', 0, 0, NULL, 0, 0, 'blog', 1, 'em_dcya9njtzfek1sxjmx8hb8a9', NULL, NULL);
INSERT INTO outbox VALUES (68, 'em_dcya9nh2vd0jq2ar9129qe7h', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'fe82bbe48b91a6b880729d1e2b71a8fd9547b05236630e44fcf3ffcdae096408', 'sealpost-em_dcya9nh2vd0jq2ar9129qe7h-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136471293, 163, '2ceb907246f8a181a8b25a41e0596abddf6912a65280ede5afef1d29f132ec42', 312, 'resend', 'main', '00000001-4ed6-4028-aa66-1604012e4e55', NULL, 1799136470673, 1799136471797, 1799136471797, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_tpwcyq97wfb98t1pxhb599n99w', 1, 0, NULL, 0, 0, 'blog', 1, 'em_dcya9njtzfek1sxjmx8hb8a9', NULL, NULL);
INSERT INTO outbox VALUES (69, 'plg_dcya9njekmnvr7nk3d989934', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'f19a90204c5fc9aac8c4b91aca5f173aeef4ac6273922dfc7c94ef39ff0ba018', 1, 'k2', 'e60892fd54288dc2920851e5a25bba4da2bc844fcd28e7fc52bff12330fa427f', 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136471293, 210, 'c6c019d5e0a29dc32c0558209d470d17c8a10a49ae7f2ba5a39f74fd335433e2', 3569, 'resend', 'main', '0f2465a9-a30f-4239-986e-7dd6fa6d5f84', NULL, 1799136470911, 1799136471797, 1799136471797, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (70, 'drv_dcya9nwjq365smm72xwawp3r', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '677e6f7afed53090e64dd307fb9007796b4a104deb79c823001a2c9468214a89', 1, 'k2', '1ec86d3a0fa4f089a777259385c70161d0689f5f698aa5637a8c7c9edaf2ace3', 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136472285, 113, '76407766bf481d82919cbb864041b53b4d47bbdc961b8801842c834144ac86b9', 2434, 'resend', 'main', '61bb7332-49f9-49c8-9d1b-c598333a1116', NULL, 1799136471166, 1799136472664, 1799136472664, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (71, 'drt_dcya9nttqc0vrp3mpjamrzn4', 'demo_request_team', 'demo_request_team', NULL, 0, 0, 'a6b53462d8f0270da47a1ddc331b7165bbc2bbc2b44f3b42ffad2093ce9c8c7b', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799143680417, 1799143680417, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799136471166, 1799140080418, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799140080276, 'blog', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (72, 'inv_dcya9ns2z9e0gk0reb3vsn5a', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'd97e3eb62a8f89f5b606bce0d806cd2caeb2c469744ee735bab178349fd1e3b8', 1, 'k2', 'e09d2a41db7122caa68a9a6546144eb8132e2f555d862aa11990562b555365b3', 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136472285, 187, '8590d162d76a3ad859649616724a2ae31e53566883661fed71491adfc5bf8ddd', 2862, 'resend', 'main', '33b14f06-1bbd-4a82-921a-8c94515e5baf', NULL, 1799136471389, 1799136472664, 1799136472664, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (73, 'rnw_dcya9nzwbbxzvjwq5xmf3q2w', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'ee7b52f497102b1e556e3ed9f70c01624833d3579a85fd1b820e634476f78717', 1, 'k2', 'eb4b88b1654f9ba64429f37312cb5c38b5a75ac4991b989540655947fce0f4e2', 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799093271523, 1799266071523, 0, 1799136473398, 259, '3944dc23881925a63d2901043e78c8c516030024dbea5a06dbfdfd65b305c58d', 4171, 'resend', 'main', 'c53c084a-32e1-4190-8b8e-792297357717', NULL, 1799136471538, 1799136473640, 1799136473640, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 0, 0, NULL, 0, 1799136473104, 'blog', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (74, 'rnw_dcya9nw0zj4drg7d5ay4xhqs', 'renewal_notice', 'renewal_notice', NULL, 0, 0, 'd62916ab46c646b551a155f736f5d697b8caae1ef824275adf47ae00002331b9', 1, 'k2', '5efc902527685c54752be194f9f1307b2208e8de64ef4654e2adc9171047e97b', 'sealpost-96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799222871816, NULL, 1799222871816, 1799395671816, 0, NULL, 275, NULL, NULL, NULL, NULL, NULL, NULL, 1799136471888, 1799136471888, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (75, 'plg_dcya9ph2wfd6h8zdxpm0j4v3', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '64e5e790a3270d0648e3c1478cddb1b737793e89d1df29b5ee58aa222b2e5a18', 1, 'k2', '5d4d6defd5dafd4415da679899a768a8379fab8251c9c8f406fc684bd0962b52', 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136475013, 210, '99cb84808830e695821794881b44100303315165df4e6b412f8f41f9d33aec7e', 3569, 'resend', 'main', '3f8410bb-2b21-417f-a169-9ef5ba7e169a', NULL, 1799136474688, 1799136475193, 1799136475193, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (76, 'em_dcya9ph708q9jp6g9tatr23r', 'emails', NULL, NULL, 0, 0, '5a03d0945caccd791aa733dfb78813df36b94b729d58c8f6687df6417b9bb2b6', 1, 'k2', '9d1ab0303147100380d57df47a8e26faf8c9eba8ba5e6b2c5165fec40c2fc564', 'sealpost-em_dcya9ph708q9jp6g9tatr23r-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136475754, 157, '39cb14562938a72c0637c3579692fa2ffa51722cf4af43db392bbfd2bbd92497', 306, 'resend', 'main', '8e5e48e9-87c6-48c3-9f79-06d424c78645', NULL, 1799136474984, 1799136476111, 1799136476111, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_61pfzte4e25ynx30tw8jwa6f10', 0, 0, NULL, 0, 0, 'store', 1, 'em_dcya9ph708q9jp6g9tatr23r', NULL, NULL);
INSERT INTO outbox VALUES (77, 'em_dcya9pkrwtdjqs1m9mvwmp08', 'emails', NULL, NULL, 0, 0, '5a03d0945caccd791aa733dfb78813df36b94b729d58c8f6687df6417b9bb2b6', 1, 'k2', 'e789f96a4a47b163b93199f4af3728aa999f8fe5fafa5ec6fdbb4eca42d11766', 'sealpost-em_dcya9pkrwtdjqs1m9mvwmp08-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136475754, 167, '39cb14562938a72c0637c3579692fa2ffa51722cf4af43db392bbfd2bbd92497', 316, 'resend', 'main', '00000001-87c6-48c3-9f79-06d424c78645', NULL, 1799136474984, 1799136476111, 1799136476111, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_61pfzte4e25ynx30tw8jwa6f10', 1, 0, NULL, 0, 0, 'store', 1, 'em_dcya9ph708q9jp6g9tatr23r', NULL, NULL);
INSERT INTO outbox VALUES (78, 'em_dcya9prpwg91f7rgat19ytjc', 'emails', NULL, NULL, 0, 0, '5ea98893ddfa01f8584725968f383c281eac428f6663df8262450c4f32866bdb', 1, 'k2', 'b8a6cd3bffc9dadd4f89eea1ccb8ebf1a5f368a51ea34d0a0a85f7e1edb2c65e', 'sealpost-em_dcya9prpwg91f7rgat19ytjc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136475754, 159, '39cb14562938a72c0637c3579692fa2ffa51722cf4af43db392bbfd2bbd92497', 308, 'resend', 'main', '00000002-87c6-48c3-9f79-06d424c78645', NULL, 1799136475110, 1799136476111, 1799136476111, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_61pfzte4e25ynx30tw8jwa6f10', 2, 0, NULL, 0, 0, 'shop', 1, 'em_dcya9prpwg91f7rgat19ytjc', NULL, NULL);
INSERT INTO outbox VALUES (79, 'em_dcya9prfm2deat3489v6caz1', 'emails', NULL, NULL, 0, 0, '5ea98893ddfa01f8584725968f383c281eac428f6663df8262450c4f32866bdb', 1, 'k2', '8d7bd6606e40d7be9ec35beb0f49e2ff76efb86e9540e75e41f3b3c8fe5146dd', 'sealpost-em_dcya9prfm2deat3489v6caz1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136475754, 157, '39cb14562938a72c0637c3579692fa2ffa51722cf4af43db392bbfd2bbd92497', 306, 'resend', 'main', '00000003-87c6-48c3-9f79-06d424c78645', NULL, 1799136475110, 1799136476111, 1799136476111, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_61pfzte4e25ynx30tw8jwa6f10', 3, 0, NULL, 0, 0, 'shop', 1, 'em_dcya9prpwg91f7rgat19ytjc', NULL, NULL);
INSERT INTO outbox VALUES (80, 'em_dcya9ptybs8pcm9n5jksaqnb', 'emails', NULL, NULL, 0, 0, '14618ce5bb749dc5066e724de970f94049ff19b4ae9071eebcc2e35c0a963611', 1, 'k2', 'c3d9bc0872eefb2061f9285f19b58d0aadc90c03437dcfa9c12dceb9fc10ddea', 'sealpost-em_dcya9ptybs8pcm9n5jksaqnb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136475617, 217, '95a861c8c26fe9d9c986747d91a3dbc2767eb418559a7bf4ecfc9a3f63fea59f', 347, 'resend', 'main', '44aaa60e-e2ae-4586-bf28-b12f511a88a6', NULL, 1799136475350, 1799136475948, 1799136475948, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dcya9ptybs8pcm9n5jksaqnb-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL);
INSERT INTO outbox VALUES (81, 'em_dcya9pzdbdwdrv2asvbt3eab', 'emails', NULL, NULL, 0, 0, 'ef465fa159c352ee3351b526ffdfd7fc9c9d13263ed935c7555beaa9ea4be391', 1, 'k2', '779416ecbb396459e2fee4df71013158c4f9c5da80d582df2408e9daea22e8e6', 'sealpost-em_dcya9pzdbdwdrv2asvbt3eab-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799208475543, NULL, 1799208475543, NULL, 0, NULL, 161, NULL, NULL, NULL, NULL, NULL, NULL, 1799136475544, 1799136475544, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL);
INSERT INTO outbox VALUES (82, 'em_dcya9pr8mnbe0nanac1vs9e1', 'emails', NULL, NULL, 0, 0, 'ea6e08ed8c4196dc9426ae74b6778c3aac26e5f1aa4fe24c55b295f71066bdd3', 1, 'k2', '052af59bc28a84975a44034e1e51b9914bfab863d9e0289b0a3a44295fd02ac7', 'sealpost-em_dcya9pr8mnbe0nanac1vs9e1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136476817, 165, '44a9b4bae7f262d0be8cf45d8431727702afad9da004396de6448b59c0210db6', 314, 'resend', 'main', '23fd8f4c-c71d-440e-ba64-67138f87c9ac', NULL, 1799136475734, 1799136477453, 1799136477453, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dcya9pr8mnbe0nanac1vs9e1-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL);
INSERT INTO outbox VALUES (83, 'ntc_dcya9pvyxfawnvg79basm1wp', 'notice', NULL, NULL, 0, 0, '80ccba8a363437d24578ba450bfa1b4988658d70889a51c57ba8650ecfdbed45', 1, 'k2', '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136476817, 284, 'd9ef47f0ae1589f7e0fe4ab54be8b656466f3e323be4e15ab00624f350edc673', 377, 'resend', 'main', 'f2cec4c6-3e4d-4cc2-b75d-4e812fdc0daf', NULL, 1799136475923, 1799136477453, 1799136477453, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1,3]', NULL);
INSERT INTO outbox VALUES (84, 'ntc_dcya9q476ssjm1cbbrm3z7vv', 'notice', NULL, NULL, 0, 0, '5b25b762f837bded8981f852525d1341b81b800dc2d9075e6e5ea139b86c4ea7', 1, 'k2', 'a442fc8a4ce7b9eb7e030a97c6efe54070b6553368ef825d78f8f14f71cfefd4', 'sealpost-aaf6c9009a7ee4cd8f64835ddf8c8974647cc5a3b1d52b17515dacfc143c244e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136476817, 110, '5412553392a6b057f808cdc72ae2d704d3ac915e2657bc70c77fb498f7e29544', 312, 'resend', 'main', '2f190ca7-49aa-45bc-9e47-fea019940b4b', NULL, 1799136476482, 1799136477453, 1799136477453, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-aaf6c9009a7ee4cd8f64835ddf8c8974647cc5a3b1d52b17515dacfc143c244e-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, 'ntc_dcya9mfhts6qfwghmt4btsba');
INSERT INTO outbox VALUES (85, 'rpx_dcya9q7g7x2w3rx756fw36vc', 'report_test', NULL, NULL, 0, 0, '783185ab0b3b1919cc5204da0b8df25a14c037f8c98c7e4748790c295f092248', 1, 'k2', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-33a7de942362421e2c8980efb5a71f8a516477458905b0d787feaaf0a57aa410-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136477797, 255, '536fc2b3378d7ffe1cc54989d49b8290bac281c1578ec99f77d9f9e94423175f', 459, 'resend', 'main', '482cfa08-f993-405f-928e-de9bdab94d48', NULL, 1799136476650, 1799136477912, 1799136477912, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-33a7de942362421e2c8980efb5a71f8a516477458905b0d787feaaf0a57aa410-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dcxn33m3x25aeqy0zxn334aj');
INSERT INTO outbox VALUES (86, 'inv_dcya9qq4j4dctk635w8hnswz', 'invitation', 'invitation', NULL, 0, 0, 'd4fa9a123590d112922ad660975a0ac37c4c42bad6d6f7a815d498cdb4b0eb2d', 1, 'k2', '1fe46e57cddb3f59caffe94178b5879cadbf22da1a13b699897ca7a72b4844a6', 'sealpost-6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799154478666, 1799154478666, NULL, NULL, 0, NULL, 226, NULL, NULL, NULL, NULL, NULL, NULL, 1799136478840, 1799136479260, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (87, 'ntc_dcya9qv1ypy85g5xzdp2czx9', 'notice', NULL, NULL, 0, 0, '261a98606a2ffb533d3aaf959ecfef08ce7f234ab2a4731f325167c139c16dfe', 1, 'k2', '9c057fa722e8a720888c22e1abc6c4f4ac0b103051aca9f3b76ac58f25667efc', 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 'processing', 'claimed', NULL, NULL, 'clm_h2my1qr0mdxxsj2c14zptvyfac', 1799140153345, 1, 0, 0, 0, 0, 2, 1799140155345, NULL, NULL, NULL, 1, 1799140080418, 119, 'e1dc1e7815af81bed15f0ffe4df3aef4886b489bec32abc7a012485512ce6d72', 321, 'resend', 'main', NULL, NULL, 1799136479574, 1799140080418, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (88, 'cmp_dcya9qsbwpy2btpstjpfsmav', 'campaign', NULL, NULL, 0, 0, 'b9ce4af796331034fbbcbdd729119861e80bf27bcbf3dcbdd0134ccf373b1e3e', 1, 'k2', 'd563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea', 'sealpost-8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526-0', 'processing', 'claimed', NULL, NULL, 'clm_h2my1qr0mdxxsj2c14zptvyfac', 1799140153345, 1, 0, 0, 0, 0, 1, 1799140155345, NULL, NULL, NULL, 1, 1799140080418, 99, '26dccac8fc7537848969e50d1422386bf0f98ad48f99b982eada605ee6502069', 469, 'resend', 'main', NULL, NULL, 1799136479746, 1799140080418, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_b8xgjzwagxw8c4t6xx5bmdpv4g', 0, 0, NULL, 0, 1799140080276, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (89, 'cmp_dcya9qrfhv2d5xk8m9xaynbb', 'campaign', NULL, NULL, 0, 0, '88451749bd33ce136e7d32a38415000304409d4286a88acbfb7fa49c85184126', 1, 'k2', '01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214', 'sealpost-23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84-0', 'processing', 'claimed', NULL, NULL, 'clm_h2my1qr0mdxxsj2c14zptvyfac', 1799140153345, 1, 0, 0, 0, 0, 1, 1799140155345, NULL, NULL, NULL, 1, 1799140080418, 101, '26dccac8fc7537848969e50d1422386bf0f98ad48f99b982eada605ee6502069', 471, 'resend', 'main', NULL, NULL, 1799136479746, 1799140080418, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_b8xgjzwagxw8c4t6xx5bmdpv4g', 1, 0, NULL, 0, 1799140080276, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (90, 'ntc_dcyb5yvh706vy8hzt8jxy4p6', 'notice', NULL, NULL, 0, 0, 'c38a7ef6e7c82389685dda72fc1a3ee70a94ea5656df24c68599f09be6713c2e', 1, 'k2', '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 'retry', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799140418398, 1799140418398, NULL, NULL, 1, 1799140092407, 117, '31a413f975ca5e414907e1da33d40b9f06c3711c97422dd464ac34993b7e5a19', 319, 'resend', 'main', NULL, 'disconnected', 1799140091636, 1799140092758, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (91, 'ntc_dcyb5z6fhkna1457jdr9wf7e', 'notice', NULL, NULL, 0, 0, 'a26ac509c4cb755856777426cdb112bc82aa13d41e371ab81c4ff531ecb06354', 1, 'k2', '1e2898bf193e5b395e2a2e27875bcdb9598fdfb70eaf892d352ffd43a9555eca', 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'retry', 'security_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799140586577, 1799140586577, NULL, NULL, 0, 1799140093311, 105, '9fccbc02569d82023089be6b9b1668be45e850c89f638e8fdf620060e37462c9', 307, 'resend', 'main', NULL, 'security_error', 1799140092097, 1799140093602, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (92, 'em_dcyb5zp5623n5kdxxy63q27h', 'emails', NULL, NULL, 0, 0, '9d915aaf593a0b402d00053a66380402a6cef777518845f416a9d0fba35c363b', 1, 'k2', 'fe3ccdf075827ae8d6ea54445ef39e6c04ff62c07e991950cb90ee9d324031e8', 'sealpost-em_dcyb5zp5623n5kdxxy63q27h-0', 'retry', 'internal_server_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799140651422, 1799140651422, NULL, NULL, 1, 1799140095266, 87792, '46c0ebae60f59b59d40101ec86939287ceae1262f65c946149edea5e4b66f45b', 87929, 'resend', 'main', NULL, 'internal_server_error', 1799140094115, 1799140095777, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dcyb5zp5623n5kdxxy63q27h-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL);
INSERT INTO outbox VALUES (93, 'rpt_dcyb6018w321a55za6mka09h', 'report', NULL, NULL, 0, 0, 'd55cb8f9cb7843177a317d0c83044944c6bb68fc01866619f90e5989c164e77d', 1, 'k2', 'bbbe3af5411b81ee8c215c198fa0bc596d49671a8eb1b7d60cefb154b71cd339', 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799140156875, 1799140156875, NULL, NULL, 0, NULL, 237, 'b0d57accab2f34d257172a3e35d3b91ef905eed85dd0727d91f3bff89632dccf', 350, 'cloudflare', 'main', NULL, 'domain_not_verified', 1799140096158, 1799140096703, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (94, 'ntc_dcyb8taf0bk8r8bm5y3jyk6n', 'notice', NULL, NULL, 0, 0, '0f300e237a32f008c10fc015b1f9a591626c0f4a05a8fd4d62860086eba97767', 1, 'k2', '5c596361fc6cfe0ad8c0bd1f5f60fe59adefff64083e584e25d8d71e5b2c40f9', 'sealpost-d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799140487913, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799140457913, 1799140457913, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (95, 'ntc_dcyb8tqabwb4s0wv2vcv1bqe', 'notice', NULL, NULL, 0, 0, '926e4ce951bfc2c3a054fe97b2fa3137d6ce0686a96a53b7a2e6642841f36f3a', 1, 'k2', '2b3755d85f318c1ebe822e523d68f454fcad32aadf5a4c734599c0dffe5ecc34', 'sealpost-08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799226858020, NULL, 1799226858020, NULL, 0, NULL, 129, NULL, NULL, NULL, NULL, NULL, NULL, 1799140458042, 1799140458042, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', '75e9500562fe21e7c7dd8aabe3d09821375f4a7afbf5e642817406df70f2552c', NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (96, 'ann_dcyb8tjfrbeqh97nrcde58ac', 'announcement', NULL, NULL, 0, 0, '8eeb3f33bb6e912d5e84b5c5d9b832846e60156df544066ba4b2f78f5d65d32e', 1, 'k2', '8885c6c9e30582c3915779fa045c90c70255779ac030a809de55e69cf6272f2d', 'sealpost-dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799140458206, NULL, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799140458206, 1799140458206, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (97, 'rpx_dcyb8tj7d3hnbrkyt07sqb70', 'report_test', NULL, NULL, 0, 0, '401c00d7b2722f688384b1ca8be3a65d5423d0fe22b099d4b4f81a096ee4de19', 1, 'k2', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'sealpost-7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799140488535, NULL, NULL, NULL, 0, NULL, 259, NULL, NULL, NULL, NULL, NULL, NULL, 1799140458535, 1799140458535, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (98, 'rnw_dcyb8tnyf7vk5a747f63dzdv', 'renewal_notice', 'renewal_notice', NULL, 1, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799140458711, NULL, 1799093256502, 1799266056502, 0, NULL, 17019, NULL, NULL, NULL, NULL, NULL, NULL, 1799140458711, 1799140458711, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (99, 'ntc_dcyb8tma6c9gzccz88h1k5dq', 'notice', NULL, NULL, 0, 0, 'a5556952de496759ad30e903e28f6e0b2ee115bf8507da85bdd0b30756b4f7fc', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799140488858, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799140458858, 1799140458858, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (100, 'ntc_dcyb8tx41zbjhgtdtpkv0zct', 'notice', NULL, NULL, 0, 0, '721974ef52c4f183689291b2eb41c69512cd73ad63d77ce19327f82ac882662a', 1, 'k2', 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'sealpost-517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799140489024, NULL, NULL, NULL, 0, NULL, 332, NULL, NULL, NULL, NULL, NULL, NULL, 1799140459024, 1799140459024, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (101, 'em_dcyb8tz1150ze928vmmztkay', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', 'adf352e3de390144da5164ec50952d14588bb57732d9e1a2333f6dcac2cadb91', 'sealpost-em_dcyb8tz1150ze928vmmztkay-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799140489136, NULL, NULL, NULL, 0, NULL, 165, NULL, NULL, NULL, NULL, NULL, NULL, 1799140459136, 1799140459136, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dcyb8tz1150ze928vmmztkay', NULL, NULL);
INSERT INTO outbox VALUES (102, 'em_dcyb8trtf6vscf4mxchm0wa4', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', '9702278f737be651905e73f7b154518942d2fbd926570d83fccd00f84cb8ec85', 'sealpost-em_dcyb8trtf6vscf4mxchm0wa4-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799140489136, NULL, NULL, NULL, 0, NULL, 169, NULL, NULL, NULL, NULL, NULL, NULL, 1799140459136, 1799140459136, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dcyb8tz1150ze928vmmztkay', NULL, NULL);
INSERT INTO outbox VALUES (103, 'ntc_dcyb8txkajfkwrbtd0ybzzth', 'notice', NULL, NULL, 0, 0, '4d8850dc22a4a92de3d70b5c91eff85482786233ab66f12240bc2e704268e337', 1, 'k2', 'f7aafcbb295394d8915eea51703727e8d1c306b0bad5e058483ef43728908cfa', 'sealpost-190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d-0', 'processing', 'claimed', NULL, NULL, 'clm_71z1bk8q166ekesnp4kjn035xc', 1799140532454, 1, 0, 0, 0, 0, 1, 1799140534454, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799140459242, 1799140459454, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (104, 'ntc_dcyb8tsa1f2y0n7t28zqmaw7', 'notice', NULL, NULL, 0, 0, 'f826986884406f928d25a0d45dac1f6a083614447fc9edaf1f0019d60658711c', 1, 'k2', '1ac7ad28ccc4f925080ada92905f260ca573516f87ea420214098f2f18f99a71', 'sealpost-7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444-0', 'enqueued', 'published', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799141059690, NULL, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799140459638, 1799140459690, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL);

-- intent_keys: key, secret_id, outbox_id
INSERT INTO intent_keys VALUES ('0050df34d4d7d437b30dc9d3dcc7f0a5aab176a7d803e8aee96a5b31fb151d2c', 'k1', 'ntc_dcya6n1dwd4t9txcr55g3xe3');
INSERT INTO intent_keys VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'k1', 'rnw_dcya9nw0zj4drg7d5ay4xhqs');
INSERT INTO intent_keys VALUES ('01d8508f1bc1072debd8038cf9e76ff447c15b05508f29fd67eeb7e536bcd8bb', 'k1', 'ntc_dcyb5yvh706vy8hzt8jxy4p6');
INSERT INTO intent_keys VALUES ('0519a0b586e2153ea78fc7ee980bf2e38f4e290397b9a22181078b0dc5b47537', 'k2', 'rpx_dcxn33m3x25aeqy0zxn334aj');
INSERT INTO intent_keys VALUES ('0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839', 'k2', 'ntc_dcya6kba7q425epk12n2bqmd');
INSERT INTO intent_keys VALUES ('07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7', 'k2', 'rnw_dcyb8tnyf7vk5a747f63dzdv');
INSERT INTO intent_keys VALUES ('0881aa7f8197065111da959575d8dba269d82e186704d41b4ba6e7c547459917', 'k1', 'ntc_dcya6nk1xsmtyqpmc4eg7h45');
INSERT INTO intent_keys VALUES ('08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906', 'k2', 'ntc_dcyb8tqabwb4s0wv2vcv1bqe');
INSERT INTO intent_keys VALUES ('0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22', 'k2', 'ntc_dcya6kkcv7pnrcq8w40y9v80');
INSERT INTO intent_keys VALUES ('09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad', 'k2', 'ntc_dcya9kfwkf40bz1c8q15s5aw');
INSERT INTO intent_keys VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'k1', 'rnw_dcya9mrt8c28qrenz7v4mbad');
INSERT INTO intent_keys VALUES ('0cebd6ac812940e3204e0167e394176125f389017dd09968ae664bf09102d0ab', 'k1', 'ntc_dcya9q476ssjm1cbbrm3z7vv');
INSERT INTO intent_keys VALUES ('0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e', 'k2', 'ntc_dcya6kqah83cayrxng0gb396');
INSERT INTO intent_keys VALUES ('0dacfabc421a1e438e520ff7d9592bf82a9e6c7027bebabc47448c2623b89d6a', 'k2', 'em_dcyb8tz1150ze928vmmztkay');
INSERT INTO intent_keys VALUES ('0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e', 'k2', 'ntc_dcya9pvyxfawnvg79basm1wp');
INSERT INTO intent_keys VALUES ('108c3738dbdbb9e249bda0e78066eafc8a19f864ad7e8c1456f4c0d387410cc8', 'k1', 'drv_dcya9ghvt6t4p3432eh6tz0d');
INSERT INTO intent_keys VALUES ('11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07', 'k2', 'drt_dcya9mqq56xbg6hdpb4w1dw4');
INSERT INTO intent_keys VALUES ('128d6ffe63c5e0bc43c6fd82ee89c06a02afa25365bbb185fc347b15c0c7fb62', 'k1', 'em_dcya9pkrwtdjqs1m9mvwmp08');
INSERT INTO intent_keys VALUES ('140469ca706bb38cbab6393f5af673d40215f77dd89373f5aa4c6b4b17941053', 'k1', 'em_dcya9pzdbdwdrv2asvbt3eab');
INSERT INTO intent_keys VALUES ('14cb223a5db04e9f4c9060098fa60af023d83d0db344e3a6ab82a2e69235ecab', 'k1', 'em_dcya9mq28795mgk2z977n1by');
INSERT INTO intent_keys VALUES ('15b93434ff612f7849f3bb61286f6b4c30ee8d1437eaada491a549028830b4d1', 'k2', 'cmp_dcxn33kq1zsmbgnxyp1seyrf');
INSERT INTO intent_keys VALUES ('165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce', 'k2', 'ntc_dcya6nk1xsmtyqpmc4eg7h45');
INSERT INTO intent_keys VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'k2', 'rnw_dcya9mrt8c28qrenz7v4mbad');
INSERT INTO intent_keys VALUES ('177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536', 'k1', 'rpx_dcxn33m3x25aeqy0zxn334aj');
INSERT INTO intent_keys VALUES ('17a0c5c9a8057bfce9f5362a36a8c05ebd9dedd9be5f75c766223a9921b91ea1', 'k2', 'em_dcyb8trtf6vscf4mxchm0wa4');
INSERT INTO intent_keys VALUES ('18b34b6b3e06736e2fb4a2753f4887d31c77d96c9376582a4ac5bc3cbfa79dfe', 'k1', 'drt_dcya9mqq56xbg6hdpb4w1dw4');
INSERT INTO intent_keys VALUES ('190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d', 'k2', 'ntc_dcyb8txkajfkwrbtd0ybzzth');
INSERT INTO intent_keys VALUES ('190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56', 'k2', 'ntc_dcya6n1dwd4t9txcr55g3xe3');
INSERT INTO intent_keys VALUES ('19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b', 'k2', 'rnw_dcya9mtmvdmxn0xc6ts80g6c');
INSERT INTO intent_keys VALUES ('1a92a92119d2a9c9c8b6e4acaf4ca882131176e1099711290321805a5d6c9f93', 'k1', 'inv_dcya9qq4j4dctk635w8hnswz');
INSERT INTO intent_keys VALUES ('1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe', 'k2', 'ntc_dcya6nq36rhk87vkxdfv4wd1');
INSERT INTO intent_keys VALUES ('1f90426f9ac64103e2a0eda10ac35615f2d3fd8575a9882a162327c4189fcdf2', 'k2', 'em_dcya9kjn0f62hp05dnq732te');
INSERT INTO intent_keys VALUES ('1fa455e422c7b7c94a257a3b87cdd34b6b99ed13c90456a1a58d267e851a294f', 'k2', 'em_dcya9mmwqeepjetpjm9q9z4f');
INSERT INTO intent_keys VALUES ('21a4036c736d55ffe623f9b96ad83fdb09049b7143b146c16c5c6f163feb6fd3', 'k1', 'plg_dcya9ph2wfd6h8zdxpm0j4v3');
INSERT INTO intent_keys VALUES ('230db8e3ef80213cf13ef2aa998211ed8cbbe52e69eb013ce5fa4f1d8b8efe0a', 'k1', 'ann_dcya9ke6fz42w9138vz09t1e');
INSERT INTO intent_keys VALUES ('23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84', 'k2', 'cmp_dcya9qrfhv2d5xk8m9xaynbb');
INSERT INTO intent_keys VALUES ('2456afe2462cc8d5585f5d3f8098d54c627629d62d604743f71eb2a382d281ba', 'k1', 'ntc_dcya6mragfn6d41r5atewqjt');
INSERT INTO intent_keys VALUES ('263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12', 'k2', 'ntc_dcyb5z6fhkna1457jdr9wf7e');
INSERT INTO intent_keys VALUES ('264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b', 'k2', 'rnw_dcya9kws8res6txzwr91yxz1');
INSERT INTO intent_keys VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'k1', 'rnw_dcya9kws8res6txzwr91yxz1');
INSERT INTO intent_keys VALUES ('2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b', 'k2', 'dec_dcya9gx6sxknv3acvz30j1yr');
INSERT INTO intent_keys VALUES ('2825639e697ec47f182959bb86f807160a1d8baca5097719d5ee2f71031a9b00', 'k1', 'ntc_dcya6eq3ed3cxztjd51m9q32');
INSERT INTO intent_keys VALUES ('29fe3f99e9f674761db1f6a4e63777d8ce050ce9657522fabe863c150d9b9bf3', 'k1', 'ntc_dcya9hdjvxjhc6jywf69049k');
INSERT INTO intent_keys VALUES ('2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f', 'k1', 'ntc_dcxn334d3zebd4p06vhfw0cn');
INSERT INTO intent_keys VALUES ('2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49', 'k2', 'drt_dcya9kjzgmx53avsab1kbcyw');
INSERT INTO intent_keys VALUES ('2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8', 'k2', 'ntc_dcya6n94y7xyahrcvyb5hj9a');
INSERT INTO intent_keys VALUES ('2d65001be747b65437db1bd62be44b4c0e1920506b1d33f7183eb3ca7bad91c3', 'k1', 'ntc_dcyb8tqabwb4s0wv2vcv1bqe');
INSERT INTO intent_keys VALUES ('2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06', 'k2', 'ntc_dcya6kfxa29qgn4tv43yy5cw');
INSERT INTO intent_keys VALUES ('2de565a4dfdfc0b4c793b0e4951591e2ba6db98f628506c3ab1944247d5a8d6c', 'k1', 'rpt_dcyb6018w321a55za6mka09h');
INSERT INTO intent_keys VALUES ('2f9b49d7dd320d9429debf334d85d08431784d03098c22fe00a7b86479ac9e7b', 'k1', 'plg_dcya9gv2kdzwqft0g3b8es8m');
INSERT INTO intent_keys VALUES ('2fd218ae53c13457b89ed23ce4ec2d189b6ad3441485e1ec3f0378ae1ddd42ef', 'k1', 'rnw_dcya9j3f6n5b43dhdbbfk6vz');
INSERT INTO intent_keys VALUES ('2fd4bb787361fd270cf743bb37493807c6938b4d7bec9c1bacfc54c970b0f44e', 'k1', 'em_dcya6eky25htkvaeey7h0d99');
INSERT INTO intent_keys VALUES ('30ed824bcb27572a2e87be94d676081b430f1b7778c74453d0badec3cd4e83d6', 'k1', 'rnw_dcyb8tnyf7vk5a747f63dzdv');
INSERT INTO intent_keys VALUES ('3127529d4143f6ab50dc16751e366cfcccc7a3f30ed56ee02d17105db50790d7', 'k1', 'ntc_dcyb8tma6c9gzccz88h1k5dq');
INSERT INTO intent_keys VALUES ('319c3ca510fdb4bfee5d80be260285a69defc2c80f17884b8a27b8ddbf863091', 'k1', 'inv_dcya9knghpc0dww7r7fcz8c4');
INSERT INTO intent_keys VALUES ('31e4ec77f3e48f4bf40b2c3253b836fd3a759506814d1c347fab300871310cc8', 'k2', 'em_dcya9pr8mnbe0nanac1vs9e1');
INSERT INTO intent_keys VALUES ('32e6238438c7e3eb0671ac7b8de16a8c5516a196276c8751dd20595bb8fba295', 'k1', 'cmp_dcya9qsbwpy2btpstjpfsmav');
INSERT INTO intent_keys VALUES ('33a7de942362421e2c8980efb5a71f8a516477458905b0d787feaaf0a57aa410', 'k2', 'rpx_dcya9q7g7x2w3rx756fw36vc');
INSERT INTO intent_keys VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'k1', 'rnw_dcya9kv046nmpx74mq37425j');
INSERT INTO intent_keys VALUES ('3630b798676b380b7388d489fbe1e4303c9dba4797a702de2e16f088578c2b06', 'k1', 'em_dcya9prpwg91f7rgat19ytjc');
INSERT INTO intent_keys VALUES ('383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db', 'k2', 'plg_dcya9kphejpazjpt99sypwfs');
INSERT INTO intent_keys VALUES ('384fe3319ebaa5329f71eb91f1c81566fa5638c09af3153232d40286a41bab29', 'k1', 'ntc_dcya6nq36rhk87vkxdfv4wd1');
INSERT INTO intent_keys VALUES ('39fc8d16e791c028b6ad8d9db5529e669dadb9228e90fe4f145f878f28a6c038', 'k2', 'em_dcyb5zp5623n5kdxxy63q27h');
INSERT INTO intent_keys VALUES ('408032fd2317503d3635032befd34da32fcde6531757de72c74fe692295b4bc7', 'k1', 'ntc_dcya9qv1ypy85g5xzdp2czx9');
INSERT INTO intent_keys VALUES ('41b1f050d9922400b58b2e7aafce9727a54479d03ee6a30a5615fd730f493ddb', 'k1', 'plg_dcya9njekmnvr7nk3d989934');
INSERT INTO intent_keys VALUES ('4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7', 'k2', 'ntc_dcyb5yvh706vy8hzt8jxy4p6');
INSERT INTO intent_keys VALUES ('4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e', 'k2', 'inv_dcya9gyyfs5g419r8s3aj57t');
INSERT INTO intent_keys VALUES ('44f85fb545fadd9454096757ace426d41884be3596a78e394b9df53974365a3e', 'k2', 'em_dcya9nh2vd0jq2ar9129qe7h');
INSERT INTO intent_keys VALUES ('45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2', 'k2', 'ntc_dcya6k4gq6kwcgk9am8ky5cb');
INSERT INTO intent_keys VALUES ('455bad5485d24afad74c47793fdebeb0290e5b098630344b557540118960b3d5', 'k1', 'ntc_dcya9ft74yy9ew8n4hvvm9dq');
INSERT INTO intent_keys VALUES ('45af977fb1d6f77f8e8d7a8735981287260b13f8539da4bb8b20c94163a86390', 'k2', 'em_dcya9nhkbf3gszmm3g44znkr');
INSERT INTO intent_keys VALUES ('48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0', 'k2', 'plg_dcya9mgwmm6198qayhra99ar');
INSERT INTO intent_keys VALUES ('492b1485d8c2d414fcc5b604f9bfb4b194274ce7a144dce52123f98e4041d80d', 'k2', 'em_dcya9kndv6mwn3km78xd5kcw');
INSERT INTO intent_keys VALUES ('4ad2f17fb4efc8c40f4feda1dc04f84b50df541e5e21f75f427272f0e613c7c2', 'k2', 'em_dcya6eky25htkvaeey7h0d99');
INSERT INTO intent_keys VALUES ('4b63d8536d11f9966661b6ad8e0ccd34281993aaafa5f08a7daeaf25a0057c5a', 'k1', 'rpt_dcya9gcvsvhxcyxxc12nrqf7');
INSERT INTO intent_keys VALUES ('4bd549430509d49a7e4e71bd92a706d4a91bc874b0b57855e81ddba97c3c67ff', 'k1', 'ntc_dcyb8tsa1f2y0n7t28zqmaw7');
INSERT INTO intent_keys VALUES ('4c1846009ca5d9d8e2132ac3e7fb642ac1a6854127260f0487e156db7e08f22d', 'k1', 'ntc_dcya9kfwkf40bz1c8q15s5aw');
INSERT INTO intent_keys VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'k2', 'rnw_dcya9nzwbbxzvjwq5xmf3q2w');
INSERT INTO intent_keys VALUES ('4ebfdd529704583451dc547fc402b0d538eecd19b5ed98399e8b32110b16efaf', 'k2', 'em_dcya9knegfrk4fenqfa0w7za');
INSERT INTO intent_keys VALUES ('50ecca761d15e006cfb2ee7a16674d8befc8a95df219e24c384a62375224d159', 'k1', 'em_dcya9mnp7srf7skyfg0dwhzy');
INSERT INTO intent_keys VALUES ('517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137', 'k2', 'ntc_dcyb8tx41zbjhgtdtpkv0zct');
INSERT INTO intent_keys VALUES ('528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade', 'k2', 'ann_dcya9ke6fz42w9138vz09t1e');
INSERT INTO intent_keys VALUES ('5359677b50cc39cb8b42322fa9407b5affbae6964ff8403f394d57f0cff23cf4', 'k1', 'ntc_dcya6k4gq6kwcgk9am8ky5cb');
INSERT INTO intent_keys VALUES ('55146faf26e64c72a5da7663103cbe6c25b35ee17076d6c6524ab648d2162800', 'k1', 'ntc_dcya6n94y7xyahrcvyb5hj9a');
INSERT INTO intent_keys VALUES ('569bae4b9e9d61c6ad0128ad8a0a34d569aa2fe933f08f36b96a521c323621fd', 'k1', 'cmp_dcya9j2380pe0bjt3sce1eez');
INSERT INTO intent_keys VALUES ('56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782', 'k2', 'rnw_dcya9nzwbbxzvjwq5xmf3q2w');
INSERT INTO intent_keys VALUES ('58703e70ed1d857891f6f4e5e08fc4f7127251435502cdc484358aaec5f2b7a1', 'k2', 'ntc_dcxn3378fqe5030v423k1vq2');
INSERT INTO intent_keys VALUES ('5ba23a26316089bbc41d6887529eb5486367cb7b6bd76ad0bb33ad56b62a1e13', 'k1', 'ann_dcya9j29msp4z6zgg3e52929');
INSERT INTO intent_keys VALUES ('5e5d66d216e273030604c285008fa73a908082a43e2682b4933dfdb542034d1b', 'k1', 'ntc_dcya9mfhts6qfwghmt4btsba');
INSERT INTO intent_keys VALUES ('5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb', 'k2', 'rnw_dcya9mrt8c28qrenz7v4mbad');
INSERT INTO intent_keys VALUES ('5fa4a415cc2de1ca6843aa8c6bcba35894eb2bafa1c06be0fb4e79dafe589d31', 'k1', 'em_dcyb8tz1150ze928vmmztkay');
INSERT INTO intent_keys VALUES ('5ffb9514bf6a4ec4250e2ba39518b91577dd7be02d82b1aceb2ace828f527a4e', 'k1', 'ntc_dcya9pvyxfawnvg79basm1wp');
INSERT INTO intent_keys VALUES ('61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4', 'k2', 'plg_dcya9ph2wfd6h8zdxpm0j4v3');
INSERT INTO intent_keys VALUES ('651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2', 'k2', 'ntc_dcya6ke0cgdxqv6mqbnhptj3');
INSERT INTO intent_keys VALUES ('657cea2efee417920b6d0b8b8e1f5808feefcd08d067671471017d793cbdd677', 'k1', 'rnw_dcya9kv046nmpx74mq37425j');
INSERT INTO intent_keys VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'k2', 'rnw_dcya9nw0zj4drg7d5ay4xhqs');
INSERT INTO intent_keys VALUES ('67da6aefa1b2a99ab5add16c4436147b96a6d9ca5377284030c7b8d3d251316b', 'k1', 'drv_dcya9kne6c74tagv2pb3cwxt');
INSERT INTO intent_keys VALUES ('68e270b5311f3f5a254843ed21dc59a6f7e444d3f7ab1eb95c4d5b7aade2c67c', 'k1', 'ntc_dcya6kfxa29qgn4tv43yy5cw');
INSERT INTO intent_keys VALUES ('6ad372be52c1154e7f4843747cfa86d287582e96ba5cb7019cd4db96080718bc', 'k2', 'em_dcya9ptybs8pcm9n5jksaqnb');
INSERT INTO intent_keys VALUES ('6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8', 'k2', 'ntc_dcya6k8ybdzn19g2ag7hzv6d');
INSERT INTO intent_keys VALUES ('6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66', 'k2', 'inv_dcya9qq4j4dctk635w8hnswz');
INSERT INTO intent_keys VALUES ('702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b', 'k1', 'ntc_dcxn33dn8sx4283me8ay32h6');
INSERT INTO intent_keys VALUES ('70c56cbf0cc48b219482308f630ccc665f841137b13cce9f125fe7f1d8b4b026', 'k1', 'plg_dcya9mgwmm6198qayhra99ar');
INSERT INTO intent_keys VALUES ('7136911e8052df339428e7e644c917aee908eea4accabc6db96dd22065bb7422', 'k1', 'em_dcyb8trtf6vscf4mxchm0wa4');
INSERT INTO intent_keys VALUES ('734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0', 'k2', 'inv_dcya9ns2z9e0gk0reb3vsn5a');
INSERT INTO intent_keys VALUES ('740ec97a247981519adb058153c2c7851238c924333494f4a8af114d6607cd3a', 'k1', 'dec_dcya9gx6sxknv3acvz30j1yr');
INSERT INTO intent_keys VALUES ('743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d', 'k2', 'ntc_dcyb8tma6c9gzccz88h1k5dq');
INSERT INTO intent_keys VALUES ('74501b3be66e89922fd6d1625a283e598536d92c03ae3cf12f9efe79532cbdf8', 'k1', 'drv_dcya9mpkcfykr19xkn6s5q56');
INSERT INTO intent_keys VALUES ('751fbed8e405e7a9ce00ccaa1ba54d9ca0ba18ae0c38fcb8e60ca832dd606699', 'k1', 'rpx_dcya9q7g7x2w3rx756fw36vc');
INSERT INTO intent_keys VALUES ('75768f49a05ca88b38ad7c9ae09f582e7947d03c833fcb057fc527f18e2e8a50', 'k1', 'ntc_dcya6eq3ed3cxztjd51m9q32');
INSERT INTO intent_keys VALUES ('77c51395754829406961321059c47dad1e8536c3e1e9017a0eec44ade0241bbe', 'k1', 'em_dcyb5zp5623n5kdxxy63q27h');
INSERT INTO intent_keys VALUES ('7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9', 'k2', 'rpx_dcyb8tj7d3hnbrkyt07sqb70');
INSERT INTO intent_keys VALUES ('7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29', 'k2', 'ntc_dcya6kqbnytectd6mdan21ph');
INSERT INTO intent_keys VALUES ('7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444', 'k2', 'ntc_dcyb8tsa1f2y0n7t28zqmaw7');
INSERT INTO intent_keys VALUES ('7c5f7e1d54c6477229d5f7ef4dd1f55e8ed9c0c774b8563878fb14aa95901e44', 'k2', 'em_dcya9prpwg91f7rgat19ytjc');
INSERT INTO intent_keys VALUES ('7e0f6924ffeaecc2fe74da505cc77750fb3aa96ac236d466f7125fa6aa7bfb45', 'k1', 'inv_dcya9mt7eew427vaxg3r3s1w');
INSERT INTO intent_keys VALUES ('806a52982e57c07b293d7a4502325c91e60f1519f12cd2f9fc3f349e193bfb01', 'k1', 'ntc_dcyb8taf0bk8r8bm5y3jyk6n');
INSERT INTO intent_keys VALUES ('81bcfef9b0d7013a69617176d0e12ca733b51daaf8c481af482ee2f374733c95', 'k1', 'inv_dcya9ns2z9e0gk0reb3vsn5a');
INSERT INTO intent_keys VALUES ('81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32', 'k1', 'ntc_dcxn3378fqe5030v423k1vq2');
INSERT INTO intent_keys VALUES ('81f5b45248634684c3a4b46ded97d8c3e93bd1d4e5ffd33043f2ec063e80be45', 'k2', 'em_dcya9njtzfek1sxjmx8hb8a9');
INSERT INTO intent_keys VALUES ('8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c', 'k1', 'ntc_dcxn32yzv62pb8nq4r3y2gw2');
INSERT INTO intent_keys VALUES ('8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659', 'k2', 'ntc_dcya9mfhts6qfwghmt4btsba');
INSERT INTO intent_keys VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'k1', 'rnw_dcya9mtmvdmxn0xc6ts80g6c');
INSERT INTO intent_keys VALUES ('867dc00d1a21536537b036a25d90bba8e8792859bcf388951739350eb33797e9', 'k2', 'cmp_dcxn33n6wftw2jz21d1frk3e');
INSERT INTO intent_keys VALUES ('86fb2aa603d1c2e6c1c51c05d8a67a6f6617d281d75df89c225bfcf33d308da2', 'k2', 'ntc_dcxn33dn8sx4283me8ay32h6');
INSERT INTO intent_keys VALUES ('882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2', 'k2', 'ntc_dcya6np4t568m75wz5s7mcgs');
INSERT INTO intent_keys VALUES ('88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947', 'k2', 'rpt_dcya6em50c42kbtc4hxn44e9');
INSERT INTO intent_keys VALUES ('889d5c8d6452358a0c873ea516ab12b74123d163ce7adfddcc6c6d4ba61b7b8b', 'k1', 'em_dcya9kndv6mwn3km78xd5kcw');
INSERT INTO intent_keys VALUES ('8adf88179098d196c1cb385ae3e0e4aa30545ce5249c338ab3191d9b73cf6924', 'k2', 'ntc_dcxn32yzv62pb8nq4r3y2gw2');
INSERT INTO intent_keys VALUES ('8b899537e5bff0e5b99175546b25d2d8120d2f79ede1e82b617bdabca1c9efe4', 'k1', 'ntc_dcya6np4t568m75wz5s7mcgs');
INSERT INTO intent_keys VALUES ('8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b', 'k2', 'drt_dcya9nttqc0vrp3mpjamrzn4');
INSERT INTO intent_keys VALUES ('8c639c297a42102fe437c169e182c4e3a4edef5549e8e7b84b951e2704d3fe37', 'k1', 'plg_dcya9kphejpazjpt99sypwfs');
INSERT INTO intent_keys VALUES ('8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526', 'k2', 'cmp_dcya9qsbwpy2btpstjpfsmav');
INSERT INTO intent_keys VALUES ('8cd7a4aef5b922bbccf12747f2b60cc421b824e5cd8b258c378e9ad2b1a63fc9', 'k2', 'em_dcya9ph708q9jp6g9tatr23r');
INSERT INTO intent_keys VALUES ('8da753ffac618cbad123744f61cfd7ab7ebf422481cf4bbd30427064a27a3c9b', 'k1', 'rnw_dcya9nzwbbxzvjwq5xmf3q2w');
INSERT INTO intent_keys VALUES ('8f76a9b2d017dfaad375d661d27c75ce7cbddb5abe52afde2135b6f2116aa2c4', 'k1', 'ann_dcyb8tjfrbeqh97nrcde58ac');
INSERT INTO intent_keys VALUES ('8f9f735f62de944c526076539afcacee3aad3626c60d28a58b4c438da7c7264b', 'k1', 'rnw_dcya9mrt8c28qrenz7v4mbad');
INSERT INTO intent_keys VALUES ('90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151', 'k2', 'rpt_dcya9gcvsvhxcyxxc12nrqf7');
INSERT INTO intent_keys VALUES ('958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935', 'k2', 'rpt_dcyb6018w321a55za6mka09h');
INSERT INTO intent_keys VALUES ('95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69', 'k2', 'plg_dcya9njekmnvr7nk3d989934');
INSERT INTO intent_keys VALUES ('96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a', 'k2', 'drv_dcya9nwjq365smm72xwawp3r');
INSERT INTO intent_keys VALUES ('967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df', 'k2', 'ann_dcya9j29msp4z6zgg3e52929');
INSERT INTO intent_keys VALUES ('96b69458e17d9d77c4e2353514f473893b6b8708f3fe94db7378ccaca96cf387', 'k1', 'ntc_dcya9hxbrrf08j3013w8qk27');
INSERT INTO intent_keys VALUES ('96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132', 'k2', 'rnw_dcya9nw0zj4drg7d5ay4xhqs');
INSERT INTO intent_keys VALUES ('9f75e0e8af2783f5683c63aac47e537306d7908b675e20bf78e19756bf2dd277', 'k2', 'em_dcya9prfm2deat3489v6caz1');
INSERT INTO intent_keys VALUES ('9f8c67ee6aec08a586e0f595971efded76d0060afec5f1c55e2375c0cea25e24', 'k1', 'ntc_dcya6kkcv7pnrcq8w40y9v80');
INSERT INTO intent_keys VALUES ('a04d9ddb31be1e3017b8e2668ca3cbc35e723c94cea7a430d41ae4b226c58f99', 'k1', 'ntc_dcya6ke0cgdxqv6mqbnhptj3');
INSERT INTO intent_keys VALUES ('a198b97589a3547ac440a562fa3ae2f801dc96f41035661221013439c225aa9f', 'k1', 'em_dcya9ptybs8pcm9n5jksaqnb');
INSERT INTO intent_keys VALUES ('a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685', 'k2', 'rpt_dcya9g7v3tgf0wft755kprgp');
INSERT INTO intent_keys VALUES ('a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c', 'k2', 'ntc_dcya6mragfn6d41r5atewqjt');
INSERT INTO intent_keys VALUES ('a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1', 'k2', 'cmp_dcya9j2380pe0bjt3sce1eez');
INSERT INTO intent_keys VALUES ('aa09e6b4368a4c5e240bc160affe86ec8e7df2866da86c9f242b1fa5d35d3d80', 'k1', 'em_dcya9nhkbf3gszmm3g44znkr');
INSERT INTO intent_keys VALUES ('aa7de2d3ba8aeabb193c3081ad7b9e8d0a7e12f542d801bbf17434c2a75d0a20', 'k1', 'rpx_dcyb8tj7d3hnbrkyt07sqb70');
INSERT INTO intent_keys VALUES ('aaf6c9009a7ee4cd8f64835ddf8c8974647cc5a3b1d52b17515dacfc143c244e', 'k2', 'ntc_dcya9q476ssjm1cbbrm3z7vv');
INSERT INTO intent_keys VALUES ('ac5764b9ffd2057a49e2ed08809324ad23614a9f8200fc6dfb24766ac31e59ac', 'k1', 'em_dcya9ph708q9jp6g9tatr23r');
INSERT INTO intent_keys VALUES ('aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31', 'k1', 'cmp_dcxn33n6wftw2jz21d1frk3e');
INSERT INTO intent_keys VALUES ('af5d413041e8efb6a3640ec88b5b34052763fea3369210c8398c48a5e84891f4', 'k2', 'ntc_dcya6eq3ed3cxztjd51m9q32');
INSERT INTO intent_keys VALUES ('affdd29573295bd7f359b71ffc9c1d058adf94bbe6f95dbb7e335edca5521695', 'k1', 'ntc_dcya9np8t7z9mr5hwqffs5v2');
INSERT INTO intent_keys VALUES ('b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b', 'k2', 'drv_dcya9ghvt6t4p3432eh6tz0d');
INSERT INTO intent_keys VALUES ('b340c8e466ed94b6c217fe7e40ed7246b516552e27d168f4fdc073d30419b2d4', 'k1', 'ntc_dcyb8tx41zbjhgtdtpkv0zct');
INSERT INTO intent_keys VALUES ('b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff', 'k2', 'ntc_dcya9hdjvxjhc6jywf69049k');
INSERT INTO intent_keys VALUES ('b477fe84b128184270eb72408163fcbff3025ccba0680acff54bc56e5a3bea78', 'k1', 'cmp_dcya9qrfhv2d5xk8m9xaynbb');
INSERT INTO intent_keys VALUES ('b4c105cdd0a53461c6d538af8ecaeab970683e7e246fd3ad7ab55a740a1161ec', 'k1', 'rnw_dcya9kws8res6txzwr91yxz1');
INSERT INTO intent_keys VALUES ('b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619', 'k2', 'plg_dcya9gv2kdzwqft0g3b8es8m');
INSERT INTO intent_keys VALUES ('b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6', 'k2', 'rnw_dcya9kv046nmpx74mq37425j');
INSERT INTO intent_keys VALUES ('b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12', 'k2', 'ntc_dcya9qv1ypy85g5xzdp2czx9');
INSERT INTO intent_keys VALUES ('b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce', 'k2', 'ntc_dcya9ft74yy9ew8n4hvvm9dq');
INSERT INTO intent_keys VALUES ('b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66', 'k2', 'cmp_dcya9j4vyjrb3ay4vfv8kan6');
INSERT INTO intent_keys VALUES ('ba611950c4dc144109d0b28582069d0ea2fa13ec2cf524eab191dbf1528487c3', 'k2', 'rpx_dcxn33egxd4023qzaz92p61j');
INSERT INTO intent_keys VALUES ('bb33dcae97e8cc029305d32d3baf56c6a717bf63287cf56b90955396a907822a', 'k1', 'em_dcya9kjn0f62hp05dnq732te');
INSERT INTO intent_keys VALUES ('bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a', 'k2', 'drv_dcya9kne6c74tagv2pb3cwxt');
INSERT INTO intent_keys VALUES ('bcd6407e17f9c5d89cdce5f25324a4fbfd5a0860ac3c04a889cce1b2f2db3806', 'k2', 'em_dcya9mq28795mgk2z977n1by');
INSERT INTO intent_keys VALUES ('c20c4804bff032d0591e151a3f775e7c46777e871b088963ffedb4a6d4a65708', 'k2', 'em_dcya9pzdbdwdrv2asvbt3eab');
INSERT INTO intent_keys VALUES ('c2d1d7e1c4d095afb8767c9bdeba7480fc4612dcd8d6020fe5796bef9a31ede3', 'k1', 'drv_dcya9nwjq365smm72xwawp3r');
INSERT INTO intent_keys VALUES ('c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc', 'k2', 'ntc_dcya6k11ev4ry2w86r45dynt');
INSERT INTO intent_keys VALUES ('c769c3dc618cbe6835dec1e60e4bca0ef08a0e041f5a79c91ab7fc8feeb8f299', 'k1', 'drt_dcya9nttqc0vrp3mpjamrzn4');
INSERT INTO intent_keys VALUES ('c82c6af348b88b61d1690c2ad3611947e05beca4330d480517506d838e965a80', 'k1', 'drt_dcya9ggcqq86nzqrnwjtggmd');
INSERT INTO intent_keys VALUES ('c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce', 'k1', 'cmp_dcxn33kq1zsmbgnxyp1seyrf');
INSERT INTO intent_keys VALUES ('ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005', 'k2', 'drt_dcya9ggcqq86nzqrnwjtggmd');
INSERT INTO intent_keys VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'k2', 'rnw_dcya9kws8res6txzwr91yxz1');
INSERT INTO intent_keys VALUES ('ce21b0e922fa4e2472a377e7e5bc5707162065cc57bb00d5f6cb5304967838b0', 'k2', 'em_dcya9mnp7srf7skyfg0dwhzy');
INSERT INTO intent_keys VALUES ('ce3f8217688da0b3954501fe42ac452dab96aaf53d5c19b52c2414e42380962e', 'k1', 'ntc_dcyb5z6fhkna1457jdr9wf7e');
INSERT INTO intent_keys VALUES ('cf12f8617c33c586dc7c488790682053d17e06c10dc4f32a49dc3f551af64710', 'k1', 'cmp_dcya9j4vyjrb3ay4vfv8kan6');
INSERT INTO intent_keys VALUES ('d16c11a59f882077e20053bf37a1ef434dc05a6fa5f3cafba5a59bf823b56c4c', 'k1', 'inv_dcya9gyyfs5g419r8s3aj57t');
INSERT INTO intent_keys VALUES ('d312e6dfb21a6292728b71fac842ceebe803764d9d343e9d8f24a765fdb9f1ea', 'k1', 'rnw_dcya9nw0zj4drg7d5ay4xhqs');
INSERT INTO intent_keys VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'k1', 'rnw_dcya9nzwbbxzvjwq5xmf3q2w');
INSERT INTO intent_keys VALUES ('d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c', 'k1', 'ntc_dcrcb2t113gj5rrse68t21sa');
INSERT INTO intent_keys VALUES ('d8ccd3545073c21a571f3b8cc749c148404f80955213133f95948a1d2c52d798', 'k1', 'em_dcya9knegfrk4fenqfa0w7za');
INSERT INTO intent_keys VALUES ('d98b676bf516ccbb4ee43eca1f5d735be145a5403139f8ddcbaf5d044cba3630', 'k1', 'drt_dcya9kjzgmx53avsab1kbcyw');
INSERT INTO intent_keys VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'k2', 'rnw_dcya9mtmvdmxn0xc6ts80g6c');
INSERT INTO intent_keys VALUES ('d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3', 'k2', 'ntc_dcyb8taf0bk8r8bm5y3jyk6n');
INSERT INTO intent_keys VALUES ('da0aa9080f4b9fcbbe964a80beb9c3c97fa30cac5f3192bfaffa32aa5b9951c0', 'k1', 'ntc_dcya6kqbnytectd6mdan21ph');
INSERT INTO intent_keys VALUES ('dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28', 'k2', 'inv_dcya9mt7eew427vaxg3r3s1w');
INSERT INTO intent_keys VALUES ('ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d', 'k2', 'ntc_dcya9np8t7z9mr5hwqffs5v2');
INSERT INTO intent_keys VALUES ('dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e', 'k2', 'ann_dcyb8tjfrbeqh97nrcde58ac');
INSERT INTO intent_keys VALUES ('dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4', 'k2', 'inv_dcya9knghpc0dww7r7fcz8c4');
INSERT INTO intent_keys VALUES ('e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a', 'k1', 'rpx_dcxn33egxd4023qzaz92p61j');
INSERT INTO intent_keys VALUES ('e0683954a28defe986ea4a2bf31f885d3836018f8c5d7a50dc0a575a66654036', 'k2', 'em_dcya9pkrwtdjqs1m9mvwmp08');
INSERT INTO intent_keys VALUES ('e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e', 'k2', 'drv_dcya9mpkcfykr19xkn6s5q56');
INSERT INTO intent_keys VALUES ('e30f479a5f10624c36f02b2b5c3d61bba56c8bae0d8e31639e42fe1303ccaa19', 'k1', 'ntc_dcya6k11ev4ry2w86r45dynt');
INSERT INTO intent_keys VALUES ('ea49099adb1632fd8964c35aa4fe0ed652588357a101c2890fcc4089fd76a8ad', 'k1', 'em_dcya9njtzfek1sxjmx8hb8a9');
INSERT INTO intent_keys VALUES ('ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5', 'k2', 'rnw_dcya9j3f6n5b43dhdbbfk6vz');
INSERT INTO intent_keys VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'k2', 'rnw_dcya9kv046nmpx74mq37425j');
INSERT INTO intent_keys VALUES ('ebef718a3d4d53732cea76420b8391af9db3c9ab0571ff7f1829e40304ba82a0', 'k1', 'rpt_dcya6em50c42kbtc4hxn44e9');
INSERT INTO intent_keys VALUES ('ec3dae19d4e57cdab51f4a0b6a00be24b98fd9b493134d327845bc995241602f', 'k1', 'em_dcya9nh2vd0jq2ar9129qe7h');
INSERT INTO intent_keys VALUES ('ecfb38719188de907a9efdf93637545c8507c33d8e0eb63e87d73226320b9ccf', 'k2', 'ntc_dcxn334d3zebd4p06vhfw0cn');
INSERT INTO intent_keys VALUES ('ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6', 'k2', 'ntc_dcya9hxbrrf08j3013w8qk27');
INSERT INTO intent_keys VALUES ('f019f1759bd34946881d3a263b7fbf46d6237b719754793792f0b1041c436678', 'k1', 'ntc_dcyb8txkajfkwrbtd0ybzzth');
INSERT INTO intent_keys VALUES ('f6d719df96948fe003ea731f17f66d1659cff16bd1df87bd5415724eb9527c6a', 'k1', 'ntc_dcya6kqah83cayrxng0gb396');
INSERT INTO intent_keys VALUES ('f86270f48a0bd9b9f3e8b2f259788802ac9dfe95cb4584911a927adec4754bbf', 'k1', 'em_dcya9pr8mnbe0nanac1vs9e1');
INSERT INTO intent_keys VALUES ('f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e', 'k2', 'ntc_dcya6naah2mr276kskdjny5m');
INSERT INTO intent_keys VALUES ('f9e6cdd315258132d6854c60c5023d547179b0bd9961caca1e44999cbdb7bec6', 'k1', 'rnw_dcya9mtmvdmxn0xc6ts80g6c');
INSERT INTO intent_keys VALUES ('fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb', 'k2', 'ntc_dcya6eq3ed3cxztjd51m9q32');
INSERT INTO intent_keys VALUES ('fa2845d6acf65c5f10a20e174fa742233744d695f66dad59eb90279494658aff', 'k1', 'em_dcya9mmwqeepjetpjm9q9z4f');
INSERT INTO intent_keys VALUES ('fb24f6a6a73d26561f3f15de269e91204eaba6b1630494736af9632cb432dcac', 'k1', 'rpt_dcya9g7v3tgf0wft755kprgp');
INSERT INTO intent_keys VALUES ('fb5f349f00fa8630a52423f500a00d846699b056d117419dc5c626069192ba05', 'k1', 'em_dcya9prfm2deat3489v6caz1');
INSERT INTO intent_keys VALUES ('fb94810c954d4c58a90c161b3b34863e5f3f03784d18b2417c0f5c397bf69c56', 'k1', 'ntc_dcya6kba7q425epk12n2bqmd');
INSERT INTO intent_keys VALUES ('fd174ea9bfba7892a0e01f6589af09961250bc2efe6ba97744e1ac1693fb6234', 'k1', 'ntc_dcya6naah2mr276kskdjny5m');
INSERT INTO intent_keys VALUES ('fe047fe95317acf3ed2d00d0948957914c1dd77a1160f6899d42bac95f982599', 'k1', 'ntc_dcya6k8ybdzn19g2ag7hzv6d');

-- letters: outbox_id, body
INSERT INTO letters VALUES ('ntc_dcxn32yzv62pb8nq4r3y2gw2', '{"content":{"subject":"The mail \"unknown\"","text":"Good news."},"to":{"email":"unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn3378fqe5030v423k1vq2', '{"content":{"subject":"The mail \"unknown_then_sent\"","text":"Good news."},"to":{"email":"unknown-then-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn334d3zebd4p06vhfw0cn', '{"content":{"subject":"The mail \"unknown_then_not_sent\"","text":"Good news."},"to":{"email":"unknown-then-not-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn33dn8sx4283me8ay32h6', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dcxn33egxd4023qzaz92p61j', '{"attachments":1,"content":{"subject":"The report \"dead_recipient\"","text":"See the attachment."},"to":{"email":"dead-recipient@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dcxn33m3x25aeqy0zxn334aj', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcxn33n6wftw2jz21d1frk3e', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcxn33kq1zsmbgnxyp1seyrf', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dcya6em50c42kbtc4hxn44e9', '{"attachments":1,"content":{"subject":"The report \"shadowed\"","text":"See the attachment."},"to":{"email":"shadowed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6eq3ed3cxztjd51m9q32', '{"content":{"subject":"The mail \"club_intent\"","text":"Good news."},"to":{"email":"club-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya6eky25htkvaeey7h0d99', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"club_email\"","text":"Good news."},"to":{"email":"club-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6jx9f4ffmrq179pydhff', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6k11ev4ry2w86r45dynt', '{"content":{"subject":"The mail \"sent\"","text":"Good news."},"to":{"email":"sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6k4gq6kwcgk9am8ky5cb', '{"content":{"subject":"The mail \"sent_scheduled\"","text":"Good news."},"to":{"email":"sent-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6ke0cgdxqv6mqbnhptj3', '{"content":{"subject":"The mail \"sent_sent\"","text":"Good news."},"to":{"email":"sent-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6kfxa29qgn4tv43yy5cw', '{"content":{"subject":"The mail \"sent_delayed\"","text":"Good news."},"to":{"email":"sent-delayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6kba7q425epk12n2bqmd', '{"content":{"subject":"The mail \"sent_delivered\"","text":"Good news."},"to":{"email":"sent-delivered@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6k8ybdzn19g2ag7hzv6d', '{"content":{"subject":"The mail \"sent_failed\"","text":"Good news."},"to":{"email":"sent-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6kkcv7pnrcq8w40y9v80', '{"content":{"subject":"The mail \"sent_suppressed\"","text":"Good news."},"to":{"email":"sent-suppressed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6kqah83cayrxng0gb396', '{"content":{"subject":"The mail \"sent_bounced\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6kqbnytectd6mdan21ph', '{"content":{"subject":"The mail \"sent_complained\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6mragfn6d41r5atewqjt', '{"content":{"subject":"The mail \"suppressed\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6n1dwd4t9txcr55g3xe3', '{"content":{"subject":"The mail \"failed\"","text":"Good news."},"to":{"email":"failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6naah2mr276kskdjny5m', '{"content":{"subject":"The mail \"expired\"","text":"Good news."},"to":{"email":"expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6n94y7xyahrcvyb5hj9a', '{"content":{"subject":"The mail \"canceled\"","text":"Good news."},"to":{"email":"canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6nq36rhk87vkxdfv4wd1', '{"content":{"subject":"The mail \"replayed\"","text":"Good news."},"to":{"email":"replayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya6np4t568m75wz5s7mcgs', '{}');
INSERT INTO letters VALUES ('rpt_dcya9g7v3tgf0wft755kprgp', '{"attachments":1,"content":{"subject":"The report \"bound_sent\"","text":"See the attachment."},"to":{"email":"bound-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dcya9gcvsvhxcyxxc12nrqf7', '{"attachments":1,"content":{"subject":"The report \"bound_unknown\"","text":"See the attachment."},"to":{"email":"bound-unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('drv_dcya9ghvt6t4p3432eh6tz0d', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"demo-visitor@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dcya9ggcqq86nzqrnwjtggmd', '{"data":{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234","submittedAt":"5 January 2027, 08:07 UTC"},"replyTo":{"email":"demo-visitor@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dcya9gv2kdzwqft0g3b8es8m', '{"data":{"amount":"EUR 49.90","beneficiary":"The library","donorName":"Ada","pledgedOn":"5 January 2027","reference":"req_0w624pb4ttn79jh69y0a2ymvcg"},"to":{"email":"pledged@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('dec_dcya9gx6sxknv3acvz30j1yr', '{"data":{"applicantName":"Ada","decision":"accepted","message":"Welcome.","programme":"Mentoring"},"to":{"email":"decided@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('inv_dcya9gyyfs5g419r8s3aj57t', '{"data":{"acceptUrl":"https://www.example.org/invitations/cf2b536d11276de05a2749f0d649d19c","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"invited@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya9hdjvxjhc6jywf69049k', '{"content":{"subject":"The mail \"letter_adopted\"","text":"Good news."},"to":{"email":"letter-adopted@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya9hxbrrf08j3013w8qk27', '{"content":{"subject":"The mail \"letter_mended\"","text":"Good news."},"to":{"email":"letter-mended@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcya9j2380pe0bjt3sce1eez', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcya9j4vyjrb3ay4vfv8kan6', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dcya9j29msp4z6zgg3e52929', '{"content":{"subject":"The mail \"announced\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcya9j3f6n5b43dhdbbfk6vz', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dcya9ke6fz42w9138vz09t1e', '{"content":{"subject":"The mail \"unsubscribed\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya9kfwkf40bz1c8q15s5aw', '{"content":{"subject":"The mail \"bare_intent\"","text":"Good news."},"to":{"email":"bare-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9kjn0f62hp05dnq732te', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_email\"","text":"Good news."},"to":{"email":"bare-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9kndv6mwn3km78xd5kcw', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_one\"","text":"Good news."},"to":{"email":"bare-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9knegfrk4fenqfa0w7za', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_other\"","text":"Good news."},"to":{"email":"bare-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dcya9kphejpazjpt99sypwfs', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"5 January 2027","reference":"req_c734k9746ffq1g09dxw0t8hanw"},"to":{"email":"bare-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dcya9kne6c74tagv2pb3cwxt', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"bare-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dcya9kjzgmx53avsab1kbcyw', '{"data":{"email":"bare-demo@example.com","name":"Ada","submittedAt":"5 January 2027, 08:07 UTC"},"replyTo":{"email":"bare-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dcya9knghpc0dww7r7fcz8c4', '{"data":{"acceptUrl":"https://www.example.org/invitations/862bf418b2435085cfc904cd28a4bd88","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"bare-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcya9kv046nmpx74mq37425j', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"7 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal"},"to":{"email":"bare-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcya9kws8res6txzwr91yxz1', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"9 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal_waiting"},"to":{"email":"bare-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya9mfhts6qfwghmt4btsba', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"shop-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9mnp7srf7skyfg0dwhzy', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_email\"","text":"Good news."},"to":{"email":"shop-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9mmwqeepjetpjm9q9z4f', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_one\"","text":"Good news."},"to":{"email":"shop-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9mq28795mgk2z977n1by', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_other\"","text":"Good news."},"to":{"email":"shop-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dcya9mgwmm6198qayhra99ar', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"5 January 2027","reference":"req_pxgezf3p82zyv0pt8ypm1vf8j8"},"to":{"email":"shop-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dcya9mpkcfykr19xkn6s5q56', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"shop-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dcya9mqq56xbg6hdpb4w1dw4', '{"data":{"email":"shop-demo@example.com","name":"Ada","submittedAt":"5 January 2027, 08:07 UTC"},"replyTo":{"email":"shop-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dcya9mt7eew427vaxg3r3s1w', '{"data":{"acceptUrl":"https://www.example.org/invitations/21ccff8237e0d671b765e1cd64535e10","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"shop-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcya9mrt8c28qrenz7v4mbad', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"7 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal"},"to":{"email":"shop-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcya9mtmvdmxn0xc6ts80g6c', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"9 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal_waiting"},"to":{"email":"shop-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya9np8t7z9mr5hwqffs5v2', '{"content":{"subject":"The mail \"blog_intent\"","text":"Good news."},"to":{"email":"blog-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9nhkbf3gszmm3g44znkr', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_email\"","text":"Good news."},"to":{"email":"blog-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9njtzfek1sxjmx8hb8a9', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_one\"","text":"Good news."},"to":{"email":"blog-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9nh2vd0jq2ar9129qe7h', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_other\"","text":"Good news."},"to":{"email":"blog-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dcya9njekmnvr7nk3d989934', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"5 January 2027","reference":"req_ajgsa49we1zyzt48bycdmjvj7r"},"to":{"email":"blog-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dcya9nwjq365smm72xwawp3r', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"blog-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dcya9nttqc0vrp3mpjamrzn4', '{"data":{"email":"blog-demo@example.com","name":"Ada","submittedAt":"5 January 2027, 08:07 UTC"},"replyTo":{"email":"blog-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dcya9ns2z9e0gk0reb3vsn5a', '{"data":{"acceptUrl":"https://www.example.org/invitations/0b7118b06fad9793602ec7b20be89ab3","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"blog-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcya9nzwbbxzvjwq5xmf3q2w', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"7 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal"},"to":{"email":"blog-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcya9nw0zj4drg7d5ay4xhqs', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"9 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal_waiting"},"to":{"email":"blog-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dcya9ph2wfd6h8zdxpm0j4v3', '{"data":{"amount":"EUR 7.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"5 January 2027","reference":"req_2szzp4sfn3270qmx71ffht6p1g"},"to":{"email":"page-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9ph708q9jp6g9tatr23r', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_refused\"","text":"Good news."},"to":{"email":"after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9pkrwtdjqs1m9mvwmp08', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"last_after_refused\"","text":"Good news."},"to":{"email":"last-after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9prpwg91f7rgat19ytjc', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"before_invalid\"","text":"Good news."},"to":{"email":"before-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9prfm2deat3489v6caz1', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_invalid\"","text":"Good news."},"to":{"email":"after-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9ptybs8pcm9n5jksaqnb', '{"content":{"from":{"email":"mail@example.org"},"replyTo":[{"email":"a@example.org"},{"email":"b@example.org"}],"subject":"The mail \"two_replies\"","text":"Good news."},"to":{"email":"two-replies@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9pzdbdwdrv2asvbt3eab', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_scheduled\"","text":"Good news."},"to":{"email":"email-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcya9pr8mnbe0nanac1vs9e1', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_without_key\"","text":"Good news."},"to":{"email":"email-without-key@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya9pvyxfawnvg79basm1wp', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"several-bcc@example.com"}],"cc":[{"email":"several-cc@example.com"}],"content":{"subject":"The mail \"several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"several@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya9q476ssjm1cbbrm3z7vv', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"copy@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dcya9q7g7x2w3rx756fw36vc', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dcya9qq4j4dctk635w8hnswz', '{"data":{"acceptUrl":"https://www.example.org/invitations/a1f992b708f1e4072310d69c3f26b0fc","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"in-paused-family@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcya9qv1ypy85g5xzdp2czx9', '{"content":{"subject":"The mail \"frozen_alone\"","text":"Good news."},"to":{"email":"frozen-alone@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcya9qsbwpy2btpstjpfsmav', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcya9qrfhv2d5xk8m9xaynbb', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyb5yvh706vy8hzt8jxy4p6', '{"content":{"subject":"The mail \"answer_lost\"","text":"Good news."},"to":{"email":"answer-lost@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyb5z6fhkna1457jdr9wf7e', '{"content":{"subject":"The mail \"retry\"","text":"Good news."},"to":{"email":"retry@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcyb5zp5623n5kdxxy63q27h', '{"attachments":2,"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"large_file\"","text":"Good news."},"to":{"email":"large-file@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dcyb6018w321a55za6mka09h', '{"attachments":1,"content":{"subject":"The report \"bound_frozen\"","text":"See the attachment."},"to":{"email":"bound-frozen@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyb8taf0bk8r8bm5y3jyk6n', '{"content":{"subject":"The mail \"waiting\"","text":"Good news."},"to":{"email":"waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyb8tqabwb4s0wv2vcv1bqe', '{"content":{"subject":"The mail \"waiting_for_later\"","text":"Good news."},"to":{"email":"waiting-for-later@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dcyb8tjfrbeqh97nrcde58ac', '{"content":{"subject":"The mail \"waiting_for_admission\"","text":"Good news."},"to":{"email":"waiting-for-admission@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dcyb8tj7d3hnbrkyt07sqb70', '{"attachments":1,"content":{"subject":"The report \"waiting_with_attachment\"","text":"See the attachment."},"to":{"email":"waiting-with-attachment@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcyb8tnyf7vk5a747f63dzdv', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyb8tma6c9gzccz88h1k5dq', '{"content":{"subject":"The mail \"waiting_to_suppressed\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyb8tx41zbjhgtdtpkv0zct', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"waiting-for-several-bcc@example.com"}],"cc":[{"email":"waiting-for-several-cc@example.com"}],"content":{"subject":"The mail \"waiting_for_several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"waiting-for-several@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcyb8tz1150ze928vmmztkay', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_one\"","text":"Good news."},"to":{"email":"waiting-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcyb8trtf6vscf4mxchm0wa4', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_other\"","text":"Good news."},"to":{"email":"waiting-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyb8txkajfkwrbtd0ybzzth', '{"content":{"subject":"The mail \"claimed\"","text":"Good news."},"to":{"email":"claimed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyb8tsa1f2y0n7t28zqmaw7', '{"content":{"subject":"The mail \"published\"","text":"Good news."},"to":{"email":"published@example.com"},"v":1}');

-- attempts: id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error, provider_message_id, ruled_out_at, request_id
INSERT INTO attempts VALUES ('att_dcxn33204b8ae5x4wt9731et68', 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'clm_028p12jspqpah2bst5crv0cmqc', 1799049612904, 1799049613352, 1799049613390, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcxn33a3pc6eqgcbrtjvf2qdww', 'ntc_dcxn33dn8sx4283me8ay32h6', 'clm_4s7rcdgtndt475q606tfd40bn8', 1799049613970, 1799049614466, 1799049614513, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcxn33bpga4918mzt4g2bj07mw', 'ntc_dcxn3378fqe5030v423k1vq2', 'clm_4s7rcdgtndt475q606tfd40bn8', 1799049613970, 1799049614066, 1799049614513, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcxn33df4hj4ncg6rze6jagy90', 'ntc_dcxn334d3zebd4p06vhfw0cn', 'clm_4s7rcdgtndt475q606tfd40bn8', 1799049613970, 1799049614266, 1799049614513, 'ambiguous', NULL, 'disconnected', NULL, 1799136075572, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcxn33jd2bgvs2g8v27sp69068', 'rpx_dcxn33m3x25aeqy0zxn334aj', 'clm_vrep49dcxawbad1t3grwagmwe4', 1799049614901, 1799049615228, 1799049615804, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0');
INSERT INTO attempts VALUES ('att_dcxn33ns97cxbkfhgrmwdxg4rw', 'rpx_dcxn33egxd4023qzaz92p61j', 'clm_vrep49dcxawbad1t3grwagmwe4', 1799049614901, 1799049615028, 1799049615804, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcxn3424g3kt61wzmzbyg5fkv4', 'cmp_dcxn33n6wftw2jz21d1frk3e', 'clm_yazkhdyd2qz5b2radjbktd96n4', 1799049616335, 1799049616456, 1799049616555, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxn345w7tcb0b9bcry7zmc45c', 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'clm_yazkhdyd2qz5b2radjbktd96n4', 1799049616335, 1799049616456, 1799049616555, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxpvcg1a47b6d173zg7ar6wvm', 'cmp_dcxn33n6wftw2jz21d1frk3e', 'clm_v18eypkfempgk0vhkc0pwdrsp4', 1799056818206, 1799056819711, 1799056819728, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxpvcggfzga2fkf0twm6tfa3w', 'ntc_dcxn334d3zebd4p06vhfw0cn', 'clm_v18eypkfempgk0vhkc0pwdrsp4', 1799056818206, 1799056819311, 1799056819728, 'ambiguous', NULL, 'disconnected', NULL, 1799136075572, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcxpvckcwb4yztesvy2sxv98n8', 'rpx_dcxn33m3x25aeqy0zxn334aj', 'clm_v18eypkfempgk0vhkc0pwdrsp4', 1799056818206, 1799056818711, 1799056819728, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0');
INSERT INTO attempts VALUES ('att_dcxpvcns8dcprnbwt0by1q83hg', 'rpx_dcxn33egxd4023qzaz92p61j', 'clm_v18eypkfempgk0vhkc0pwdrsp4', 1799056818206, 1799056818511, 1799056819728, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcxpvcq7ev7nz2sr764fmvkvfm', 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'clm_v18eypkfempgk0vhkc0pwdrsp4', 1799056818206, 1799056818911, 1799056819728, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcxpvcqnj9dwrjax9erc8bztzr', 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'clm_v18eypkfempgk0vhkc0pwdrsp4', 1799056818206, 1799056819711, 1799056819728, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxpvcqy4tkkp1x7xp5w2g38vc', 'ntc_dcxn3378fqe5030v423k1vq2', 'clm_v18eypkfempgk0vhkc0pwdrsp4', 1799056818206, 1799056819111, 1799056819728, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcxpvcqz7babfyqsmr0d6esf1c', 'ntc_dcxn33dn8sx4283me8ay32h6', 'clm_v18eypkfempgk0vhkc0pwdrsp4', 1799056818206, 1799056819511, 1799056819728, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcxrkn0qez77ta9jm3zs3nwpag', 'cmp_dcxn33n6wftw2jz21d1frk3e', 'clm_0ag0gynkwp3rmtqz0eatk4anjw', 1799064020274, 1799064021602, 1799064021621, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxrkn2jjcn1y6ntnpy9qzpz5w', 'ntc_dcxn3378fqe5030v423k1vq2', 'clm_0ag0gynkwp3rmtqz0eatk4anjw', 1799064020274, 1799064021002, 1799064021621, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcxrkn2v9a37amdd5wfvgj67bw', 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'clm_0ag0gynkwp3rmtqz0eatk4anjw', 1799064020274, 1799064021602, 1799064021621, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxrkn3mcmx3dsysks3fh303ng', 'ntc_dcxn33dn8sx4283me8ay32h6', 'clm_0ag0gynkwp3rmtqz0eatk4anjw', 1799064020274, 1799064021402, 1799064021621, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcxrkn4aqd234tvqmb0eds9wbg', 'ntc_dcxn334d3zebd4p06vhfw0cn', 'clm_0ag0gynkwp3rmtqz0eatk4anjw', 1799064020274, 1799064021202, 1799064021621, 'ambiguous', NULL, 'disconnected', NULL, 1799136075572, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcxrkn6abnxj97f4mdjta3jzg0', 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'clm_0ag0gynkwp3rmtqz0eatk4anjw', 1799064020274, 1799064020802, 1799064021621, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcxrkn73ywk7xbsahcw60je370', 'rpx_dcxn33m3x25aeqy0zxn334aj', 'clm_0ag0gynkwp3rmtqz0eatk4anjw', 1799064020274, 1799064020602, 1799064021621, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0');
INSERT INTO attempts VALUES ('att_dcxrkn7cxzvv7cdxs2f9hesq70', 'rpx_dcxn33egxd4023qzaz92p61j', 'clm_0ag0gynkwp3rmtqz0eatk4anjw', 1799064020274, 1799064020402, 1799064021621, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcxtbxhteae6er0bv9madj13n8', 'cmp_dcxn33n6wftw2jz21d1frk3e', 'clm_hnqgy5q6h1m7jrpzxn31nv18ag', 1799071223132, 1799071224617, 1799071226000, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxtbxn3pzm6ncpnxhp1d3b3ng', 'rpx_dcxn33egxd4023qzaz92p61j', 'clm_hnqgy5q6h1m7jrpzxn31nv18ag', 1799071223132, 1799071223417, 1799071226000, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcxtbxn8tpx5jqfrbrjetnbyg0', 'ntc_dcxn33dn8sx4283me8ay32h6', 'clm_hnqgy5q6h1m7jrpzxn31nv18ag', 1799071223132, 1799071224417, 1799071226000, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcxtbxnnhkmhcj07ha1xaevvb8', 'ntc_dcxn334d3zebd4p06vhfw0cn', 'clm_hnqgy5q6h1m7jrpzxn31nv18ag', 1799071223132, 1799071224217, 1799071226000, 'ambiguous', NULL, 'disconnected', NULL, 1799136075572, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcxtbxpv70524m0hp1e90yv1h8', 'ntc_dcxn3378fqe5030v423k1vq2', 'clm_hnqgy5q6h1m7jrpzxn31nv18ag', 1799071223132, 1799071224017, 1799071226000, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcxtbxpyj3wmye0keh4xq5fsq0', 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'clm_hnqgy5q6h1m7jrpzxn31nv18ag', 1799071223132, 1799071224617, 1799071226000, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxtbxqewa7zpk9enpvtvjzh9w', 'rpx_dcxn33m3x25aeqy0zxn334aj', 'clm_hnqgy5q6h1m7jrpzxn31nv18ag', 1799071223132, 1799071223617, 1799071226000, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0');
INSERT INTO attempts VALUES ('att_dcxtbxqzn7b2cthfgps2weaa4g', 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'clm_hnqgy5q6h1m7jrpzxn31nv18ag', 1799071223132, 1799071223817, 1799071226000, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcxw4788arxqn7wj3s372cwncr', 'rpx_dcxn33egxd4023qzaz92p61j', 'clm_d8tqgrhc4ttgf6vsm1y6rg5knw', 1799078429770, 1799078430270, 1799078433376, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcxw478npv50g86ahayzszhfx0', 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'clm_d8tqgrhc4ttgf6vsm1y6rg5knw', 1799078429770, 1799078430670, 1799078433376, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcxw478y3fv4r5hqfznmvpkn78', 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'clm_d8tqgrhc4ttgf6vsm1y6rg5knw', 1799078429770, 1799078431470, 1799078433376, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxw47afvmztbtz0ypsx3rb86r', 'cmp_dcxn33n6wftw2jz21d1frk3e', 'clm_d8tqgrhc4ttgf6vsm1y6rg5knw', 1799078429770, 1799078431470, 1799078433376, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_6qvzfc84esn28f3nvv1v9dkq9w');
INSERT INTO attempts VALUES ('att_dcxw47c71mv2hp4w3w0pr6xjcm', 'ntc_dcxn334d3zebd4p06vhfw0cn', 'clm_d8tqgrhc4ttgf6vsm1y6rg5knw', 1799078429770, 1799078431070, 1799078433376, 'ambiguous', NULL, 'disconnected', NULL, 1799136075572, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcxw47d8bfbxb595bryj5gbx1m', 'ntc_dcxn3378fqe5030v423k1vq2', 'clm_d8tqgrhc4ttgf6vsm1y6rg5knw', 1799078429770, 1799078430870, 1799078433376, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcxw47dwjzznxgyjjdac0trx7g', 'ntc_dcxn33dn8sx4283me8ay32h6', 'clm_d8tqgrhc4ttgf6vsm1y6rg5knw', 1799078429770, 1799078431270, 1799078433376, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcxw47fvcprdbxzh8vjbvhrnvr', 'rpx_dcxn33m3x25aeqy0zxn334aj', 'clm_d8tqgrhc4ttgf6vsm1y6rg5knw', 1799078429770, 1799078430470, 1799078433376, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0');
INSERT INTO attempts VALUES ('att_dcya6eswyvvw3n4zeaepy2c62r', 'ntc_dcya6eq3ed3cxztjd51m9q32', 'clm_nha68e0rac403zn67p3pjge0p8', 1799136059232, 1799136059441, 1799136059503, 'accepted', 200, 'accepted', '4a7ea41d-aa0c-4c37-bf68-69690e062aa8', NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0');
INSERT INTO attempts VALUES ('att_dcya6eytkb55vm4cqfxgpnj92w', 'em_dcya6eky25htkvaeey7h0d99', 'clm_2cgk7z36z9nq88mz61hzf3cg7w', 1799136059330, 1799136059687, 1799136060008, 'accepted', 200, 'accepted', 'b6326a4e-22c7-4bba-9439-74cdd43ba7ac', NULL, 'sealpost-em_dcya6eky25htkvaeey7h0d99-0');
INSERT INTO attempts VALUES ('att_dcya6k4ctr1hw33r11dd1e5k20', 'ntc_dcya6jx9f4ffmrq179pydhff', 'clm_61a5m5ept61zjfhrjvga92d4z4', 1799136076242, 1799136076344, 1799136076422, 'accepted', 200, 'accepted', 'e032aeca-caa0-4340-bd72-a4a25fa2a329', NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1');
INSERT INTO attempts VALUES ('att_dcya6kbabkr74w4dggcyaqz76c', 'ntc_dcya6kfxa29qgn4tv43yy5cw', 'clm_jc7rc1ay23qr12njc9ezy2bf5c', 1799136077998, 1799136078626, 1799136078844, 'accepted', 200, 'accepted', '5489a4d5-4ca1-41d9-9913-c0d21a0c2085', NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0');
INSERT INTO attempts VALUES ('att_dcya6kcd2mpvd4wj3y6bqfj5p4', 'ntc_dcya6ke0cgdxqv6mqbnhptj3', 'clm_jc7rc1ay23qr12njc9ezy2bf5c', 1799136077998, 1799136078426, 1799136078844, 'accepted', 200, 'accepted', '6d4cff24-3c07-46f1-844c-bfa615b82a61', NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0');
INSERT INTO attempts VALUES ('att_dcya6kcxj6kphv5xa0wv1s66zc', 'ntc_dcya6k4gq6kwcgk9am8ky5cb', 'clm_jc7rc1ay23qr12njc9ezy2bf5c', 1799136077998, 1799136078226, 1799136078844, 'accepted', 200, 'accepted', '423881fc-dca7-4350-a074-9a9ea07047ab', NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0');
INSERT INTO attempts VALUES ('att_dcya6kd6cgzmvekf8gqdvt853g', 'ntc_dcya6kba7q425epk12n2bqmd', 'clm_jc7rc1ay23qr12njc9ezy2bf5c', 1799136077998, 1799136078826, 1799136078844, 'accepted', 200, 'accepted', '4090ac6b-c7f2-4274-b755-6017f87190ca', NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0');
INSERT INTO attempts VALUES ('att_dcya6kdp18s70csyy7tg78t69w', 'ntc_dcya6k11ev4ry2w86r45dynt', 'clm_bep4p23hvank9xhre07wpmwa04', 1799136077109, 1799136077218, 1799136077351, 'accepted', 200, 'accepted', '2023eedd-e035-40bd-887b-4b44d4e2fc34', NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0');
INSERT INTO attempts VALUES ('att_dcya6kvna34tn9n8dj3nwz6cjw', 'ntc_dcya6kqah83cayrxng0gb396', 'clm_01c6bw82md0d04px0yvqqqkypc', 1799136079424, 1799136080009, 1799136080333, 'accepted', 200, 'accepted', '6c208096-88dd-4b39-ba37-7ff1cae42709', NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0');
INSERT INTO attempts VALUES ('att_dcya6kxkb8q45vfs8472479wv0', 'ntc_dcya6kkcv7pnrcq8w40y9v80', 'clm_01c6bw82md0d04px0yvqqqkypc', 1799136079424, 1799136079809, 1799136080333, 'accepted', 200, 'accepted', 'a7cc3130-3b20-48b7-bad3-d3cf8ff09e70', NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0');
INSERT INTO attempts VALUES ('att_dcya6ky4ev33k0dbvy11p1jnr8', 'ntc_dcya6kqbnytectd6mdan21ph', 'clm_01c6bw82md0d04px0yvqqqkypc', 1799136079424, 1799136080209, 1799136080333, 'accepted', 200, 'accepted', '9e02896a-3fc0-4784-8720-8dfd2ea3b17d', NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0');
INSERT INTO attempts VALUES ('att_dcya6kzdyb7smvfxmqgq3m0rtc', 'ntc_dcya6k8ybdzn19g2ag7hzv6d', 'clm_01c6bw82md0d04px0yvqqqkypc', 1799136079424, 1799136079609, 1799136080333, 'accepted', 200, 'accepted', 'ca45414d-48db-4706-9b6c-6b5f8b7f4cb2', NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0');
INSERT INTO attempts VALUES ('att_dcya6n8pbgy6zzyj50wns37z40', 'ntc_dcya6n1dwd4t9txcr55g3xe3', 'clm_mn5k0jm7wb0gkcagvg2j496w1c', 1799136085107, 1799136085179, 1799136085283, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0');
INSERT INTO attempts VALUES ('att_dcya9fyhhwsc1yvajbp11eza8m', 'ntc_dcya6nq36rhk87vkxdfv4wd1', 'clm_yqhdpfk5mbmyy6p5h1wb3zdh1w', 1799136447230, 1799136447318, 1799136447521, 'accepted', 200, 'accepted', 'a8733c27-a52e-4f44-bf28-51a0294cdd89', NULL, 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0');
INSERT INTO attempts VALUES ('att_dcya9g4aesnzg4r54e9c0erzrc', 'ntc_dcya9ft74yy9ew8n4hvvm9dq', 'clm_rssqazz0d8pq34ggj1skkzw4hc', 1799136448265, 1799136448390, 1799136448417, 'accepted', 200, 'accepted', '68c3432f-69b0-41a6-ac7b-db8e59a1fa5f', NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0');
INSERT INTO attempts VALUES ('att_dcya9gam956h9v8n9c7f50tear', 'rpt_dcya9g7v3tgf0wft755kprgp', 'clm_0zbpa5gezxvn66ytc49shahfv8', 1799136449301, 1799136449349, 1799136449420, 'accepted', 200, 'accepted', 'c83f6c29-6a67-497a-8892-acc6271b8386', NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0');
INSERT INTO attempts VALUES ('att_dcya9gqfg1g6b1a9wh5ajf1n9w', 'rpt_dcya9gcvsvhxcyxxc12nrqf7', 'clm_exvtmt7jxmazzk3d377apbfq80', 1799136450073, 1799136450236, 1799136450274, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0');
INSERT INTO attempts VALUES ('att_dcya9gy7zbnex4devw8mb28kxm', 'plg_dcya9gv2kdzwqft0g3b8es8m', 'clm_1w4x687gdzz2bz5c53wspnwspg', 1799136451798, 1799136451909, 1799136452016, 'accepted', 200, 'accepted', '415e641e-b7f0-4257-beeb-8ab0f23af68c', NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0');
INSERT INTO attempts VALUES ('att_dcya9gyzsyrcjqyp29ed4d9y2m', 'drv_dcya9ghvt6t4p3432eh6tz0d', 'clm_thgkjhp83ana3s6h6ym5jspj5w', 1799136451243, 1799136451304, 1799136451314, 'accepted', 200, 'accepted', 'a243c678-013f-4eb1-a0b7-7160965088e4', NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0');
INSERT INTO attempts VALUES ('att_dcya9h4ttxst295nq220akpz90', 'dec_dcya9gx6sxknv3acvz30j1yr', 'clm_5q36anw85d0p00p07zs8mmrfww', 1799136452539, 1799136452643, 1799136452876, 'accepted', 200, 'accepted', 'ff18d295-0204-4c89-91a7-56103e3dd1eb', NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0');
INSERT INTO attempts VALUES ('att_dcya9h5thw3z8aaynehmy2b06c', 'inv_dcya9gyyfs5g419r8s3aj57t', 'clm_5q36anw85d0p00p07zs8mmrfww', 1799136452539, 1799136452843, 1799136452876, 'accepted', 200, 'accepted', 'f04fcfd0-9ed7-4a58-ae0d-868237f551ad', NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0');
INSERT INTO attempts VALUES ('att_dcya9hbnschny7951s62kc8e4w', 'ntc_dcya9hdjvxjhc6jywf69049k', 'clm_xpm9xvfbs5xek2spb7ndhgx9jr', 1799136453890, 1799136454034, 1799136454110, 'accepted', 200, 'accepted', 'a400fb17-1154-42be-98a8-34737b870ae2', NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0');
INSERT INTO attempts VALUES ('att_dcya9htmygasrtcwsbbx7ayaw8', 'ntc_dcya9hxbrrf08j3013w8qk27', 'clm_kcm5ygcmk6fzqr0f2ac73dt9q4', 1799136455865, 1799136455889, 1799136455896, 'accepted', 200, 'accepted', '29f0844c-a7c7-4576-bb55-9168607a860f', NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0');
INSERT INTO attempts VALUES ('att_dcya9jbys7ah2p2nzys9pc6szg', 'cmp_dcya9j2380pe0bjt3sce1eez', 'clm_aq5rv4axv55wq4zhexq80et1gg', 1799136457549, 1799136458010, 1799136458032, 'accepted', 200, 'accepted', 'ec0c328f-95fb-439f-a6fa-f1370c463cb9', NULL, 'bat_1ke3m1qbnqth38eejwkbecs91w');
INSERT INTO attempts VALUES ('att_dcya9jd4p1p09t9c9n5kpax91g', 'rnw_dcya9j3f6n5b43dhdbbfk6vz', 'clm_aq5rv4axv55wq4zhexq80et1gg', 1799136457549, 1799136457610, 1799136458032, 'accepted', 200, 'accepted', '832484b3-9fe5-4f63-b4ca-80882bd0747e', NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0');
INSERT INTO attempts VALUES ('att_dcya9jebjcw88xm7eh2e1gcy78', 'cmp_dcya9j4vyjrb3ay4vfv8kan6', 'clm_aq5rv4axv55wq4zhexq80et1gg', 1799136457549, 1799136458010, 1799136458032, 'accepted', 200, 'accepted', '00000001-95fb-439f-a6fa-f1370c463cb9', NULL, 'bat_1ke3m1qbnqth38eejwkbecs91w');
INSERT INTO attempts VALUES ('att_dcya9jerbfsqctg2aqm2451yd0', 'ann_dcya9j29msp4z6zgg3e52929', 'clm_aq5rv4axv55wq4zhexq80et1gg', 1799136457549, 1799136457810, 1799136458032, 'accepted', 200, 'accepted', '5c80da74-0b5a-4846-b4d9-509c87d6f72c', NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0');
INSERT INTO attempts VALUES ('att_dcya9kjg0a3rhm3ab9s8hxva2r', 'ntc_dcya9kfwkf40bz1c8q15s5aw', 'clm_93a2q4y8vn9kp3npnn8rh16bpm', 1799136462294, 1799136462675, 1799136462730, 'accepted', 200, 'accepted', 'bf480e4b-b6b6-4079-8104-d4a80fe19002', NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0');
INSERT INTO attempts VALUES ('att_dcya9kn3cc9rqaynxhbxt3809c', 'em_dcya9kjn0f62hp05dnq732te', 'clm_tnx0wfvczebwhaw4anxxcfw4ag', 1799136462333, 1799136462475, 1799136462545, 'accepted', 200, 'accepted', '7472cc69-2864-42e4-a90b-18486fe86c79', NULL, 'sealpost-em_dcya9kjn0f62hp05dnq732te-0');
INSERT INTO attempts VALUES ('att_dcya9krfgpfshfnkbz291wfzzw', 'plg_dcya9kphejpazjpt99sypwfs', 'clm_1y5yssm6g4ycctx5y0p4pvpk10', 1799136463509, 1799136463798, 1799136464228, 'accepted', 200, 'accepted', '4cd07412-bc92-4053-bcdc-db3025e7e7fc', NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0');
INSERT INTO attempts VALUES ('att_dcya9kv6jcja7habhz1ryhhff0', 'em_dcya9kndv6mwn3km78xd5kcw', 'clm_1y5yssm6g4ycctx5y0p4pvpk10', 1799136463509, 1799136464198, 1799136464228, 'accepted', 200, 'accepted', '444f7dd7-be1c-455a-bbf7-2444a84822c5', NULL, 'bat_egw6wm787813bz2f9aj5d1392c');
INSERT INTO attempts VALUES ('att_dcya9kyhfjc2w97d3q8rmwq8kr', 'inv_dcya9knghpc0dww7r7fcz8c4', 'clm_1y5yssm6g4ycctx5y0p4pvpk10', 1799136463509, 1799136463998, 1799136464228, 'accepted', 200, 'accepted', 'fd285b72-a9a1-4e2b-b2be-cdc6bd5c0d28', NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0');
INSERT INTO attempts VALUES ('att_dcya9kyny24f4m2e265wqd8kr0', 'em_dcya9knegfrk4fenqfa0w7za', 'clm_1y5yssm6g4ycctx5y0p4pvpk10', 1799136463509, 1799136464198, 1799136464228, 'accepted', 200, 'accepted', '00000001-be1c-455a-bbf7-2444a84822c5', NULL, 'bat_egw6wm787813bz2f9aj5d1392c');
INSERT INTO attempts VALUES ('att_dcya9kz8vt6hek535fgjc0a0nc', 'drv_dcya9kne6c74tagv2pb3cwxt', 'clm_1y5yssm6g4ycctx5y0p4pvpk10', 1799136463509, 1799136463598, 1799136464228, 'accepted', 200, 'accepted', 'f6f895d8-d1c4-4926-9fe0-25d6204ce822', NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0');
INSERT INTO attempts VALUES ('att_dcya9mek8j16dyb68ck9fm79a4', 'rnw_dcya9kv046nmpx74mq37425j', 'clm_ne7zv4z1182dvzrtcpsbkrmjtg', 1799136465172, 1799136465366, 1799136465382, 'accepted', 200, 'accepted', '11566d56-9e45-4810-a86b-621e81364d05', NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0');
INSERT INTO attempts VALUES ('att_dcya9mp8f3k7hkgmppz18yyccr', 'ntc_dcya9mfhts6qfwghmt4btsba', 'clm_xkqcn0vtz6jt9n24cs0z5hre6r', 1799136466331, 1799136466583, 1799136466716, 'accepted', 200, 'accepted', 'e12c7766-4b7e-4477-849e-d0776ced7090', NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0');
INSERT INTO attempts VALUES ('att_dcya9mq6b6zxedp0ht428858cg', 'em_dcya9mnp7srf7skyfg0dwhzy', 'clm_w313h7n9skxmzw6q543t6zznf8', 1799136466261, 1799136466383, 1799136466473, 'accepted', 200, 'accepted', '674e48cc-f291-44b8-9bc5-73b56e6a18b0', NULL, 'sealpost-em_dcya9mnp7srf7skyfg0dwhzy-0');
INSERT INTO attempts VALUES ('att_dcya9mt8qtpw1zr8wzyvtjek8m', 'drv_dcya9mpkcfykr19xkn6s5q56', 'clm_ajkajwgq6wfvfymdyjys8cvkvc', 1799136467381, 1799136467464, 1799136467907, 'accepted', 200, 'accepted', 'be1dc1c3-da61-4e4b-8c05-c7f857b1c3c5', NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0');
INSERT INTO attempts VALUES ('att_dcya9mv30pgt4kjqwfb53nttx4', 'em_dcya9mq28795mgk2z977n1by', 'clm_ajkajwgq6wfvfymdyjys8cvkvc', 1799136467381, 1799136467864, 1799136467907, 'accepted', 200, 'accepted', '00000001-27a1-4524-806f-156256066a21', NULL, 'bat_42063ymejeab9ap45mb8q1w6f8');
INSERT INTO attempts VALUES ('att_dcya9mxqaxv615axez783r7498', 'em_dcya9mmwqeepjetpjm9q9z4f', 'clm_ajkajwgq6wfvfymdyjys8cvkvc', 1799136467381, 1799136467864, 1799136467907, 'accepted', 200, 'accepted', '4122861f-27a1-4524-806f-156256066a21', NULL, 'bat_42063ymejeab9ap45mb8q1w6f8');
INSERT INTO attempts VALUES ('att_dcya9myt0acnr0187g9s6wy3dc', 'plg_dcya9mgwmm6198qayhra99ar', 'clm_ajkajwgq6wfvfymdyjys8cvkvc', 1799136467381, 1799136467664, 1799136467907, 'accepted', 200, 'accepted', 'facc3c9f-eb5c-4ad1-b0f3-18bfdb774df1', NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0');
INSERT INTO attempts VALUES ('att_dcya9n15afd7rn1bgh9vb7qk7w', 'inv_dcya9mt7eew427vaxg3r3s1w', 'clm_bddwdcrnzmw3vnh28mf3gen9vm', 1799136468342, 1799136468457, 1799136468470, 'accepted', 200, 'accepted', 'b4dc29af-921c-4cd4-8132-9b8c4b22f7ce', NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0');
INSERT INTO attempts VALUES ('att_dcya9naqzhsq5921g9nmn5pk8c', 'rnw_dcya9mrt8c28qrenz7v4mbad', 'clm_81627mgerd7epr23q1pwcr7hw0', 1799136469160, 1799136469260, 1799136469457, 'accepted', 200, 'accepted', '9bd94bc9-a48c-4a4e-8168-0aa96c057658', NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0');
INSERT INTO attempts VALUES ('att_dcya9nksgxv1cjm1aem0c1ctpg', 'em_dcya9nhkbf3gszmm3g44znkr', 'clm_9gkfmahtv9vba4gpa0yckcc7em', 1799136470728, 1799136470919, 1799136470989, 'accepted', 200, 'accepted', '134199dc-0a8f-425b-88df-46a11a0b1f39', NULL, 'sealpost-em_dcya9nhkbf3gszmm3g44znkr-0');
INSERT INTO attempts VALUES ('att_dcya9nnhq6pcpc8k963209amf4', 'ntc_dcya9np8t7z9mr5hwqffs5v2', 'clm_zyhe118nej0jy1b5cqcmeccg3g', 1799136470582, 1799136470675, 1799136470788, 'accepted', 200, 'accepted', '99e853cf-d627-4ef6-8050-d27260f3df70', NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0');
INSERT INTO attempts VALUES ('att_dcya9ny8ew75qjdnnwww0cnhf8', 'em_dcya9njtzfek1sxjmx8hb8a9', 'clm_ehne4ctyaj3vs2rw5y4xqnnypc', 1799136471293, 1799136471664, 1799136471797, 'accepted', 200, 'accepted', '9dee8213-4ed6-4028-aa66-1604012e4e55', NULL, 'bat_tpwcyq97wfb98t1pxhb599n99w');
INSERT INTO attempts VALUES ('att_dcya9nyjsetqyz0300wxbn4rc0', 'em_dcya9nh2vd0jq2ar9129qe7h', 'clm_ehne4ctyaj3vs2rw5y4xqnnypc', 1799136471293, 1799136471664, 1799136471797, 'accepted', 200, 'accepted', '00000001-4ed6-4028-aa66-1604012e4e55', NULL, 'bat_tpwcyq97wfb98t1pxhb599n99w');
INSERT INTO attempts VALUES ('att_dcya9nz8hgv2xvm2aw35m17838', 'plg_dcya9njekmnvr7nk3d989934', 'clm_ehne4ctyaj3vs2rw5y4xqnnypc', 1799136471293, 1799136471464, 1799136471797, 'accepted', 200, 'accepted', '0f2465a9-a30f-4239-986e-7dd6fa6d5f84', NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0');
INSERT INTO attempts VALUES ('att_dcya9p0s861n260dpccn119gn0', 'inv_dcya9ns2z9e0gk0reb3vsn5a', 'clm_rsfdkn5q4qpbc9gj5pk97x1rnr', 1799136472285, 1799136472634, 1799136472664, 'accepted', 200, 'accepted', '33b14f06-1bbd-4a82-921a-8c94515e5baf', NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0');
INSERT INTO attempts VALUES ('att_dcya9p70w6kk1tqy7k9fw45w4c', 'drv_dcya9nwjq365smm72xwawp3r', 'clm_rsfdkn5q4qpbc9gj5pk97x1rnr', 1799136472285, 1799136472434, 1799136472664, 'accepted', 200, 'accepted', '61bb7332-49f9-49c8-9d1b-c598333a1116', NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0');
INSERT INTO attempts VALUES ('att_dcya9pbfkxq4ajakkgtfwqmt74', 'rnw_dcya9nzwbbxzvjwq5xmf3q2w', 'clm_5c4exz3ghr68baf4h7psymq9zw', 1799136473398, 1799136473571, 1799136473640, 'accepted', 200, 'accepted', 'c53c084a-32e1-4190-8b8e-792297357717', NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0');
INSERT INTO attempts VALUES ('att_dcya9pr9e5d85gkj7vfqkdzprw', 'plg_dcya9ph2wfd6h8zdxpm0j4v3', 'clm_xtn5bqkb8mgys5jm81vqhm0v1r', 1799136475013, 1799136475168, 1799136475193, 'accepted', 200, 'accepted', '3f8410bb-2b21-417f-a169-9ef5ba7e169a', NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0');
INSERT INTO attempts VALUES ('att_dcya9psdq7yavghz0p0s3x6ax4', 'em_dcya9ph708q9jp6g9tatr23r', 'clm_fqfj7yj29dwffebmnpac46p3xg', 1799136475754, 1799136475992, 1799136476111, 'accepted', 200, 'accepted', '8e5e48e9-87c6-48c3-9f79-06d424c78645', NULL, 'bat_61pfzte4e25ynx30tw8jwa6f10');
INSERT INTO attempts VALUES ('att_dcya9ptd6k46kt0kr9wffaxqnw', 'em_dcya9prfm2deat3489v6caz1', 'clm_fqfj7yj29dwffebmnpac46p3xg', 1799136475754, 1799136475992, 1799136476111, 'accepted', 200, 'accepted', '00000003-87c6-48c3-9f79-06d424c78645', NULL, 'bat_61pfzte4e25ynx30tw8jwa6f10');
INSERT INTO attempts VALUES ('att_dcya9pwesdxp96mv2dwmgng9bg', 'em_dcya9ptybs8pcm9n5jksaqnb', 'clm_r8cgpd8ecerqmyajd84027kvpc', 1799136475617, 1799136475792, 1799136475948, 'accepted', 200, 'accepted', '44aaa60e-e2ae-4586-bf28-b12f511a88a6', NULL, 'sealpost-em_dcya9ptybs8pcm9n5jksaqnb-0');
INSERT INTO attempts VALUES ('att_dcya9pwrs96hbn6863k2rk59w8', 'em_dcya9prpwg91f7rgat19ytjc', 'clm_fqfj7yj29dwffebmnpac46p3xg', 1799136475754, 1799136475992, 1799136476111, 'accepted', 200, 'accepted', '00000002-87c6-48c3-9f79-06d424c78645', NULL, 'bat_61pfzte4e25ynx30tw8jwa6f10');
INSERT INTO attempts VALUES ('att_dcya9pznst3tfrpsvrpax9jvz4', 'em_dcya9pkrwtdjqs1m9mvwmp08', 'clm_fqfj7yj29dwffebmnpac46p3xg', 1799136475754, 1799136475992, 1799136476111, 'accepted', 200, 'accepted', '00000001-87c6-48c3-9f79-06d424c78645', NULL, 'bat_61pfzte4e25ynx30tw8jwa6f10');
INSERT INTO attempts VALUES ('att_dcya9q1wvhxxcsn0nw8jxgdn7m', 'ntc_dcya9q476ssjm1cbbrm3z7vv', 'clm_g2tgx16ez6cvxxn4xk5vafkrn0', 1799136476817, 1799136477411, 1799136477453, 'accepted', 200, 'accepted', '2f190ca7-49aa-45bc-9e47-fea019940b4b', NULL, 'sealpost-aaf6c9009a7ee4cd8f64835ddf8c8974647cc5a3b1d52b17515dacfc143c244e-0');
INSERT INTO attempts VALUES ('att_dcya9q2dakj22n95kb9x0mwhpm', 'ntc_dcya9pvyxfawnvg79basm1wp', 'clm_g2tgx16ez6cvxxn4xk5vafkrn0', 1799136476817, 1799136477211, 1799136477453, 'accepted', 200, 'accepted', 'f2cec4c6-3e4d-4cc2-b75d-4e812fdc0daf', NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0');
INSERT INTO attempts VALUES ('att_dcya9q2nz0rn0dmnmntmsegy54', 'em_dcya9pr8mnbe0nanac1vs9e1', 'clm_g2tgx16ez6cvxxn4xk5vafkrn0', 1799136476817, 1799136477011, 1799136477453, 'accepted', 200, 'accepted', '23fd8f4c-c71d-440e-ba64-67138f87c9ac', NULL, 'sealpost-em_dcya9pr8mnbe0nanac1vs9e1-0');
INSERT INTO attempts VALUES ('att_dcya9q9c6y1dj6ps0ape099fc4', 'rpx_dcya9q7g7x2w3rx756fw36vc', 'clm_q7acmpc7r61t2dwvrrxdh5wvyg', 1799136477797, 1799136477900, 1799136477912, 'accepted', 200, 'accepted', '482cfa08-f993-405f-928e-de9bdab94d48', NULL, 'sealpost-33a7de942362421e2c8980efb5a71f8a516477458905b0d787feaaf0a57aa410-0');
INSERT INTO attempts VALUES ('att_dcyb5w0kvppake4qe1qeyxdecm', 'cmp_dcya9qrfhv2d5xk8m9xaynbb', 'clm_h2my1qr0mdxxsj2c14zptvyfac', 1799140080418, 1799140080690, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_b8xgjzwagxw8c4t6xx5bmdpv4g');
INSERT INTO attempts VALUES ('att_dcyb5w2gbnqyp3cjzy27my1qzw', 'ntc_dcya9qv1ypy85g5xzdp2czx9', 'clm_h2my1qr0mdxxsj2c14zptvyfac', 1799140080418, 1799140080490, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0');
INSERT INTO attempts VALUES ('att_dcyb5w6hefv30fs80z9ssgej38', 'cmp_dcya9qsbwpy2btpstjpfsmav', 'clm_h2my1qr0mdxxsj2c14zptvyfac', 1799140080418, 1799140080690, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_b8xgjzwagxw8c4t6xx5bmdpv4g');
INSERT INTO attempts VALUES ('att_dcyb5z4textbtpgr56cm6pp3jg', 'ntc_dcyb5yvh706vy8hzt8jxy4p6', 'clm_9s3xeefp3zqyabvmk1ypqvhjmw', 1799140092407, 1799140092590, 1799140092758, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0');
INSERT INTO attempts VALUES ('att_dcyb5za2fv0sq5n2nvetpbm0v4', 'ntc_dcyb5z6fhkna1457jdr9wf7e', 'clm_00jfxnm2zngqm3s4bdaw6haxt4', 1799140093311, 1799140093497, 1799140093602, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0');
INSERT INTO attempts VALUES ('att_dcyb5zx9j3r7cg8dvzxrn614rc', 'em_dcyb5zp5623n5kdxxy63q27h', 'clm_w5a0cwgb78e58grg66aqp750t8', 1799140095266, 1799140095503, 1799140095777, 'ambiguous', 500, 'internal_server_error', NULL, NULL, 'sealpost-em_dcyb5zp5623n5kdxxy63q27h-0');
INSERT INTO attempts VALUES ('att_dcyb602jc23j3jyzmzejmj0a2m', 'rpt_dcyb6018w321a55za6mka09h', 'clm_bsfb3km7nhz3t3yk3q4g0mg59g', 1799140096515, 1799140096579, 1799140096703, 'not_sent', 400, 'domain_not_verified', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0');

-- events: seq, outbox_id, from_status, to_status, cause, at, replay_batch, news, receipt_id
INSERT INTO events VALUES (4, 'ntc_dcrcb2t113gj5rrse68t21sa', 'processing', 'sent', 'accepted', 1798358412739, NULL, NULL, NULL);
INSERT INTO events VALUES (5, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', NULL, 'pending', 'recorded', 1799049611938, NULL, NULL, NULL);
INSERT INTO events VALUES (6, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'pending', 'enqueued', 'published', 1799049612077, NULL, NULL, NULL);
INSERT INTO events VALUES (7, 'ntc_dcxn3378fqe5030v423k1vq2', NULL, 'pending', 'recorded', 1799049612153, NULL, NULL, NULL);
INSERT INTO events VALUES (8, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'enqueued', 'processing', 'claimed', 1799049612238, NULL, NULL, NULL);
INSERT INTO events VALUES (9, 'ntc_dcxn3378fqe5030v423k1vq2', 'pending', 'enqueued', 'published', 1799049612364, NULL, NULL, NULL);
INSERT INTO events VALUES (10, 'ntc_dcxn334d3zebd4p06vhfw0cn', NULL, 'pending', 'recorded', 1799049612597, NULL, NULL, NULL);
INSERT INTO events VALUES (11, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'pending', 'enqueued', 'published', 1799049613178, NULL, NULL, NULL);
INSERT INTO events VALUES (12, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'processing', 'retry', 'disconnected', 1799049613390, NULL, NULL, NULL);
INSERT INTO events VALUES (13, 'ntc_dcxn33dn8sx4283me8ay32h6', NULL, 'pending', 'recorded', 1799049613650, NULL, NULL, NULL);
INSERT INTO events VALUES (14, 'ntc_dcxn33dn8sx4283me8ay32h6', 'pending', 'enqueued', 'published', 1799049613730, NULL, NULL, NULL);
INSERT INTO events VALUES (15, 'rpx_dcxn33egxd4023qzaz92p61j', NULL, 'pending', 'recorded', 1799049613848, NULL, NULL, NULL);
INSERT INTO events VALUES (16, 'ntc_dcxn3378fqe5030v423k1vq2', 'enqueued', 'processing', 'claimed', 1799049613873, NULL, NULL, NULL);
INSERT INTO events VALUES (17, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'enqueued', 'processing', 'claimed', 1799049613873, NULL, NULL, NULL);
INSERT INTO events VALUES (18, 'ntc_dcxn33dn8sx4283me8ay32h6', 'enqueued', 'processing', 'claimed', 1799049613873, NULL, NULL, NULL);
INSERT INTO events VALUES (19, 'rpx_dcxn33egxd4023qzaz92p61j', 'pending', 'enqueued', 'published', 1799049613926, NULL, NULL, NULL);
INSERT INTO events VALUES (20, 'rpx_dcxn33m3x25aeqy0zxn334aj', NULL, 'pending', 'recorded', 1799049614030, NULL, NULL, NULL);
INSERT INTO events VALUES (21, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'pending', 'enqueued', 'published', 1799049614136, NULL, NULL, NULL);
INSERT INTO events VALUES (22, 'ntc_dcxn3378fqe5030v423k1vq2', 'processing', 'retry', 'disconnected', 1799049614513, NULL, NULL, NULL);
INSERT INTO events VALUES (23, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'processing', 'retry', 'disconnected', 1799049614513, NULL, NULL, NULL);
INSERT INTO events VALUES (24, 'ntc_dcxn33dn8sx4283me8ay32h6', 'processing', 'retry', 'disconnected', 1799049614513, NULL, NULL, NULL);
INSERT INTO events VALUES (25, 'rpx_dcxn33egxd4023qzaz92p61j', 'enqueued', 'processing', 'claimed', 1799049614773, NULL, NULL, NULL);
INSERT INTO events VALUES (26, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'enqueued', 'processing', 'claimed', 1799049614773, NULL, NULL, NULL);
INSERT INTO events VALUES (27, 'cmp_dcxn33n6wftw2jz21d1frk3e', NULL, 'pending', 'recorded', 1799049614974, NULL, NULL, NULL);
INSERT INTO events VALUES (28, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', NULL, 'pending', 'recorded', 1799049614974, NULL, NULL, NULL);
INSERT INTO events VALUES (29, 'rpx_dcxn33egxd4023qzaz92p61j', 'processing', 'retry', 'security_error', 1799049615804, NULL, NULL, NULL);
INSERT INTO events VALUES (30, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'processing', 'retry', 'security_error', 1799049615804, NULL, NULL, NULL);
INSERT INTO events VALUES (31, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'pending', 'enqueued', 'published', 1799049615866, NULL, NULL, NULL);
INSERT INTO events VALUES (32, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'pending', 'enqueued', 'published', 1799049615866, NULL, NULL, NULL);
INSERT INTO events VALUES (33, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'enqueued', 'processing', 'claimed', 1799049616212, NULL, NULL, NULL);
INSERT INTO events VALUES (34, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'enqueued', 'processing', 'claimed', 1799049616212, NULL, NULL, NULL);
INSERT INTO events VALUES (35, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'processing', 'retry', 'disconnected', 1799049616555, NULL, NULL, NULL);
INSERT INTO events VALUES (36, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'processing', 'retry', 'disconnected', 1799049616555, NULL, NULL, NULL);
INSERT INTO events VALUES (37, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'retry', 'enqueued', 'published', 1799056817756, NULL, NULL, NULL);
INSERT INTO events VALUES (38, 'ntc_dcxn3378fqe5030v423k1vq2', 'retry', 'enqueued', 'published', 1799056817756, NULL, NULL, NULL);
INSERT INTO events VALUES (39, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'retry', 'enqueued', 'published', 1799056817756, NULL, NULL, NULL);
INSERT INTO events VALUES (40, 'ntc_dcxn33dn8sx4283me8ay32h6', 'retry', 'enqueued', 'published', 1799056817756, NULL, NULL, NULL);
INSERT INTO events VALUES (41, 'rpx_dcxn33egxd4023qzaz92p61j', 'retry', 'enqueued', 'published', 1799056817756, NULL, NULL, NULL);
INSERT INTO events VALUES (42, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'retry', 'enqueued', 'published', 1799056817756, NULL, NULL, NULL);
INSERT INTO events VALUES (43, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'retry', 'enqueued', 'published', 1799056817756, NULL, NULL, NULL);
INSERT INTO events VALUES (44, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'retry', 'enqueued', 'published', 1799056817756, NULL, NULL, NULL);
INSERT INTO events VALUES (45, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'enqueued', 'processing', 'claimed', 1799056817861, NULL, NULL, NULL);
INSERT INTO events VALUES (46, 'ntc_dcxn3378fqe5030v423k1vq2', 'enqueued', 'processing', 'claimed', 1799056817861, NULL, NULL, NULL);
INSERT INTO events VALUES (47, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'enqueued', 'processing', 'claimed', 1799056817861, NULL, NULL, NULL);
INSERT INTO events VALUES (48, 'ntc_dcxn33dn8sx4283me8ay32h6', 'enqueued', 'processing', 'claimed', 1799056817861, NULL, NULL, NULL);
INSERT INTO events VALUES (49, 'rpx_dcxn33egxd4023qzaz92p61j', 'enqueued', 'processing', 'claimed', 1799056817861, NULL, NULL, NULL);
INSERT INTO events VALUES (50, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'enqueued', 'processing', 'claimed', 1799056817861, NULL, NULL, NULL);
INSERT INTO events VALUES (51, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'enqueued', 'processing', 'claimed', 1799056817861, NULL, NULL, NULL);
INSERT INTO events VALUES (52, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'enqueued', 'processing', 'claimed', 1799056817861, NULL, NULL, NULL);
INSERT INTO events VALUES (53, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'processing', 'retry', 'disconnected', 1799056819728, NULL, NULL, NULL);
INSERT INTO events VALUES (54, 'ntc_dcxn3378fqe5030v423k1vq2', 'processing', 'retry', 'disconnected', 1799056819728, NULL, NULL, NULL);
INSERT INTO events VALUES (55, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'processing', 'retry', 'disconnected', 1799056819728, NULL, NULL, NULL);
INSERT INTO events VALUES (56, 'ntc_dcxn33dn8sx4283me8ay32h6', 'processing', 'retry', 'disconnected', 1799056819728, NULL, NULL, NULL);
INSERT INTO events VALUES (57, 'rpx_dcxn33egxd4023qzaz92p61j', 'processing', 'retry', 'security_error', 1799056819728, NULL, NULL, NULL);
INSERT INTO events VALUES (58, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'processing', 'retry', 'security_error', 1799056819728, NULL, NULL, NULL);
INSERT INTO events VALUES (59, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'processing', 'retry', 'disconnected', 1799056819728, NULL, NULL, NULL);
INSERT INTO events VALUES (60, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'processing', 'retry', 'disconnected', 1799056819728, NULL, NULL, NULL);
INSERT INTO events VALUES (61, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'retry', 'enqueued', 'published', 1799064020038, NULL, NULL, NULL);
INSERT INTO events VALUES (62, 'ntc_dcxn3378fqe5030v423k1vq2', 'retry', 'enqueued', 'published', 1799064020038, NULL, NULL, NULL);
INSERT INTO events VALUES (63, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'retry', 'enqueued', 'published', 1799064020038, NULL, NULL, NULL);
INSERT INTO events VALUES (64, 'ntc_dcxn33dn8sx4283me8ay32h6', 'retry', 'enqueued', 'published', 1799064020038, NULL, NULL, NULL);
INSERT INTO events VALUES (65, 'rpx_dcxn33egxd4023qzaz92p61j', 'retry', 'enqueued', 'published', 1799064020038, NULL, NULL, NULL);
INSERT INTO events VALUES (66, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'retry', 'enqueued', 'published', 1799064020038, NULL, NULL, NULL);
INSERT INTO events VALUES (67, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'retry', 'enqueued', 'published', 1799064020038, NULL, NULL, NULL);
INSERT INTO events VALUES (68, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'retry', 'enqueued', 'published', 1799064020038, NULL, NULL, NULL);
INSERT INTO events VALUES (69, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'enqueued', 'processing', 'claimed', 1799064020145, NULL, NULL, NULL);
INSERT INTO events VALUES (70, 'ntc_dcxn3378fqe5030v423k1vq2', 'enqueued', 'processing', 'claimed', 1799064020145, NULL, NULL, NULL);
INSERT INTO events VALUES (71, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'enqueued', 'processing', 'claimed', 1799064020145, NULL, NULL, NULL);
INSERT INTO events VALUES (72, 'ntc_dcxn33dn8sx4283me8ay32h6', 'enqueued', 'processing', 'claimed', 1799064020145, NULL, NULL, NULL);
INSERT INTO events VALUES (73, 'rpx_dcxn33egxd4023qzaz92p61j', 'enqueued', 'processing', 'claimed', 1799064020145, NULL, NULL, NULL);
INSERT INTO events VALUES (74, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'enqueued', 'processing', 'claimed', 1799064020145, NULL, NULL, NULL);
INSERT INTO events VALUES (75, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'enqueued', 'processing', 'claimed', 1799064020145, NULL, NULL, NULL);
INSERT INTO events VALUES (76, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'enqueued', 'processing', 'claimed', 1799064020145, NULL, NULL, NULL);
INSERT INTO events VALUES (77, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'processing', 'retry', 'disconnected', 1799064021621, NULL, NULL, NULL);
INSERT INTO events VALUES (78, 'ntc_dcxn3378fqe5030v423k1vq2', 'processing', 'retry', 'disconnected', 1799064021621, NULL, NULL, NULL);
INSERT INTO events VALUES (79, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'processing', 'retry', 'disconnected', 1799064021621, NULL, NULL, NULL);
INSERT INTO events VALUES (80, 'ntc_dcxn33dn8sx4283me8ay32h6', 'processing', 'retry', 'disconnected', 1799064021621, NULL, NULL, NULL);
INSERT INTO events VALUES (81, 'rpx_dcxn33egxd4023qzaz92p61j', 'processing', 'retry', 'security_error', 1799064021621, NULL, NULL, NULL);
INSERT INTO events VALUES (82, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'processing', 'retry', 'security_error', 1799064021621, NULL, NULL, NULL);
INSERT INTO events VALUES (83, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'processing', 'retry', 'disconnected', 1799064021621, NULL, NULL, NULL);
INSERT INTO events VALUES (84, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'processing', 'retry', 'disconnected', 1799064021621, NULL, NULL, NULL);
INSERT INTO events VALUES (85, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'retry', 'enqueued', 'published', 1799071222509, NULL, NULL, NULL);
INSERT INTO events VALUES (86, 'ntc_dcxn3378fqe5030v423k1vq2', 'retry', 'enqueued', 'published', 1799071222509, NULL, NULL, NULL);
INSERT INTO events VALUES (87, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'retry', 'enqueued', 'published', 1799071222509, NULL, NULL, NULL);
INSERT INTO events VALUES (88, 'ntc_dcxn33dn8sx4283me8ay32h6', 'retry', 'enqueued', 'published', 1799071222509, NULL, NULL, NULL);
INSERT INTO events VALUES (89, 'rpx_dcxn33egxd4023qzaz92p61j', 'retry', 'enqueued', 'published', 1799071222509, NULL, NULL, NULL);
INSERT INTO events VALUES (90, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'retry', 'enqueued', 'published', 1799071222509, NULL, NULL, NULL);
INSERT INTO events VALUES (91, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'retry', 'enqueued', 'published', 1799071222509, NULL, NULL, NULL);
INSERT INTO events VALUES (92, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'retry', 'enqueued', 'published', 1799071222509, NULL, NULL, NULL);
INSERT INTO events VALUES (93, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'enqueued', 'processing', 'claimed', 1799071222698, NULL, NULL, NULL);
INSERT INTO events VALUES (94, 'ntc_dcxn3378fqe5030v423k1vq2', 'enqueued', 'processing', 'claimed', 1799071222698, NULL, NULL, NULL);
INSERT INTO events VALUES (95, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'enqueued', 'processing', 'claimed', 1799071222698, NULL, NULL, NULL);
INSERT INTO events VALUES (96, 'ntc_dcxn33dn8sx4283me8ay32h6', 'enqueued', 'processing', 'claimed', 1799071222698, NULL, NULL, NULL);
INSERT INTO events VALUES (97, 'rpx_dcxn33egxd4023qzaz92p61j', 'enqueued', 'processing', 'claimed', 1799071222698, NULL, NULL, NULL);
INSERT INTO events VALUES (98, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'enqueued', 'processing', 'claimed', 1799071222698, NULL, NULL, NULL);
INSERT INTO events VALUES (99, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'enqueued', 'processing', 'claimed', 1799071222698, NULL, NULL, NULL);
INSERT INTO events VALUES (100, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'enqueued', 'processing', 'claimed', 1799071222698, NULL, NULL, NULL);
INSERT INTO events VALUES (101, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'processing', 'retry', 'disconnected', 1799071226000, NULL, NULL, NULL);
INSERT INTO events VALUES (102, 'ntc_dcxn3378fqe5030v423k1vq2', 'processing', 'retry', 'disconnected', 1799071226000, NULL, NULL, NULL);
INSERT INTO events VALUES (103, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'processing', 'retry', 'disconnected', 1799071226000, NULL, NULL, NULL);
INSERT INTO events VALUES (104, 'ntc_dcxn33dn8sx4283me8ay32h6', 'processing', 'retry', 'disconnected', 1799071226000, NULL, NULL, NULL);
INSERT INTO events VALUES (105, 'rpx_dcxn33egxd4023qzaz92p61j', 'processing', 'retry', 'security_error', 1799071226000, NULL, NULL, NULL);
INSERT INTO events VALUES (106, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'processing', 'retry', 'security_error', 1799071226000, NULL, NULL, NULL);
INSERT INTO events VALUES (107, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'processing', 'retry', 'disconnected', 1799071226000, NULL, NULL, NULL);
INSERT INTO events VALUES (108, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'processing', 'retry', 'disconnected', 1799071226000, NULL, NULL, NULL);
INSERT INTO events VALUES (109, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'retry', 'enqueued', 'published', 1799078428662, NULL, NULL, NULL);
INSERT INTO events VALUES (110, 'ntc_dcxn3378fqe5030v423k1vq2', 'retry', 'enqueued', 'published', 1799078428662, NULL, NULL, NULL);
INSERT INTO events VALUES (111, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'retry', 'enqueued', 'published', 1799078428662, NULL, NULL, NULL);
INSERT INTO events VALUES (112, 'ntc_dcxn33dn8sx4283me8ay32h6', 'retry', 'enqueued', 'published', 1799078428662, NULL, NULL, NULL);
INSERT INTO events VALUES (113, 'rpx_dcxn33egxd4023qzaz92p61j', 'retry', 'enqueued', 'published', 1799078428662, NULL, NULL, NULL);
INSERT INTO events VALUES (114, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'retry', 'enqueued', 'published', 1799078428662, NULL, NULL, NULL);
INSERT INTO events VALUES (115, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'retry', 'enqueued', 'published', 1799078428662, NULL, NULL, NULL);
INSERT INTO events VALUES (116, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'retry', 'enqueued', 'published', 1799078428662, NULL, NULL, NULL);
INSERT INTO events VALUES (117, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'enqueued', 'processing', 'claimed', 1799078429053, NULL, NULL, NULL);
INSERT INTO events VALUES (118, 'ntc_dcxn3378fqe5030v423k1vq2', 'enqueued', 'processing', 'claimed', 1799078429053, NULL, NULL, NULL);
INSERT INTO events VALUES (119, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'enqueued', 'processing', 'claimed', 1799078429053, NULL, NULL, NULL);
INSERT INTO events VALUES (120, 'ntc_dcxn33dn8sx4283me8ay32h6', 'enqueued', 'processing', 'claimed', 1799078429053, NULL, NULL, NULL);
INSERT INTO events VALUES (121, 'rpx_dcxn33egxd4023qzaz92p61j', 'enqueued', 'processing', 'claimed', 1799078429053, NULL, NULL, NULL);
INSERT INTO events VALUES (122, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'enqueued', 'processing', 'claimed', 1799078429053, NULL, NULL, NULL);
INSERT INTO events VALUES (123, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'enqueued', 'processing', 'claimed', 1799078429053, NULL, NULL, NULL);
INSERT INTO events VALUES (124, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'enqueued', 'processing', 'claimed', 1799078429053, NULL, NULL, NULL);
INSERT INTO events VALUES (125, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'processing', 'retry', 'disconnected', 1799078433376, NULL, NULL, NULL);
INSERT INTO events VALUES (126, 'ntc_dcxn3378fqe5030v423k1vq2', 'processing', 'retry', 'disconnected', 1799078433376, NULL, NULL, NULL);
INSERT INTO events VALUES (127, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'processing', 'retry', 'disconnected', 1799078433376, NULL, NULL, NULL);
INSERT INTO events VALUES (128, 'ntc_dcxn33dn8sx4283me8ay32h6', 'processing', 'retry', 'disconnected', 1799078433376, NULL, NULL, NULL);
INSERT INTO events VALUES (129, 'rpx_dcxn33egxd4023qzaz92p61j', 'processing', 'dead_letter', 'security_error', 1799078433376, NULL, NULL, NULL);
INSERT INTO events VALUES (130, 'rpx_dcxn33m3x25aeqy0zxn334aj', 'processing', 'dead_letter', 'security_error', 1799078433376, NULL, NULL, NULL);
INSERT INTO events VALUES (131, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'processing', 'retry', 'disconnected', 1799078433376, NULL, NULL, NULL);
INSERT INTO events VALUES (132, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'processing', 'retry', 'disconnected', 1799078433376, NULL, NULL, NULL);
INSERT INTO events VALUES (133, 'rpt_dcya6em50c42kbtc4hxn44e9', NULL, 'shadowed', 'shadow_mode', 1799136058236, NULL, NULL, NULL);
INSERT INTO events VALUES (134, 'ntc_dcya6eq3ed3cxztjd51m9q32', NULL, 'pending', 'recorded', 1799136058517, NULL, NULL, NULL);
INSERT INTO events VALUES (135, 'ntc_dcya6eq3ed3cxztjd51m9q32', 'pending', 'enqueued', 'published', 1799136058800, NULL, NULL, NULL);
INSERT INTO events VALUES (136, 'em_dcya6eky25htkvaeey7h0d99', NULL, 'pending', 'recorded', 1799136058841, NULL, NULL, NULL);
INSERT INTO events VALUES (137, 'ntc_dcya6eq3ed3cxztjd51m9q32', 'enqueued', 'processing', 'claimed', 1799136058895, NULL, NULL, NULL);
INSERT INTO events VALUES (138, 'em_dcya6eky25htkvaeey7h0d99', 'pending', 'enqueued', 'published', 1799136059004, NULL, NULL, NULL);
INSERT INTO events VALUES (139, 'em_dcya6eky25htkvaeey7h0d99', 'enqueued', 'processing', 'claimed', 1799136058973, NULL, NULL, NULL);
INSERT INTO events VALUES (140, 'ntc_dcya6eq3ed3cxztjd51m9q32', 'processing', 'sent', 'accepted', 1799136059503, NULL, NULL, NULL);
INSERT INTO events VALUES (141, 'em_dcya6eky25htkvaeey7h0d99', 'processing', 'sent', 'accepted', 1799136060008, NULL, NULL, NULL);
INSERT INTO events VALUES (142, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'retry', 'enqueued', 'published', 1799136070553, NULL, NULL, NULL);
INSERT INTO events VALUES (143, 'ntc_dcxn3378fqe5030v423k1vq2', 'retry', 'enqueued', 'published', 1799136070553, NULL, NULL, NULL);
INSERT INTO events VALUES (144, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'retry', 'enqueued', 'published', 1799136070553, NULL, NULL, NULL);
INSERT INTO events VALUES (145, 'ntc_dcxn33dn8sx4283me8ay32h6', 'retry', 'enqueued', 'published', 1799136070553, NULL, NULL, NULL);
INSERT INTO events VALUES (146, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'retry', 'enqueued', 'published', 1799136070553, NULL, NULL, NULL);
INSERT INTO events VALUES (147, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'retry', 'enqueued', 'published', 1799136070553, NULL, NULL, NULL);
INSERT INTO events VALUES (148, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'enqueued', 'processing', 'claimed', 1799136070836, NULL, NULL, NULL);
INSERT INTO events VALUES (149, 'ntc_dcxn3378fqe5030v423k1vq2', 'enqueued', 'processing', 'claimed', 1799136070836, NULL, NULL, NULL);
INSERT INTO events VALUES (150, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'enqueued', 'processing', 'claimed', 1799136070836, NULL, NULL, NULL);
INSERT INTO events VALUES (151, 'ntc_dcxn33dn8sx4283me8ay32h6', 'enqueued', 'processing', 'claimed', 1799136070836, NULL, NULL, NULL);
INSERT INTO events VALUES (152, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'enqueued', 'processing', 'claimed', 1799136070836, NULL, NULL, NULL);
INSERT INTO events VALUES (153, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'enqueued', 'processing', 'claimed', 1799136070836, NULL, NULL, NULL);
INSERT INTO events VALUES (154, 'ntc_dcxn32yzv62pb8nq4r3y2gw2', 'processing', 'unknown', 'provider_window_closed', 1799136071247, NULL, NULL, NULL);
INSERT INTO events VALUES (155, 'ntc_dcxn3378fqe5030v423k1vq2', 'processing', 'unknown', 'provider_window_closed', 1799136071247, NULL, NULL, NULL);
INSERT INTO events VALUES (156, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'processing', 'unknown', 'provider_window_closed', 1799136071247, NULL, NULL, NULL);
INSERT INTO events VALUES (157, 'ntc_dcxn33dn8sx4283me8ay32h6', 'processing', 'unknown', 'provider_window_closed', 1799136071247, NULL, NULL, NULL);
INSERT INTO events VALUES (158, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'processing', 'unknown', 'provider_window_closed', 1799136071247, NULL, NULL, NULL);
INSERT INTO events VALUES (159, 'cmp_dcxn33kq1zsmbgnxyp1seyrf', 'processing', 'unknown', 'provider_window_closed', 1799136071247, NULL, NULL, NULL);
INSERT INTO events VALUES (160, 'ntc_dcrcb2t113gj5rrse68t21sa', 'sent', 'sent', 'delivered', 1799136074700, NULL, 'delivered', 'msg_1');
INSERT INTO events VALUES (161, 'ntc_dcrcb2t113gj5rrse68t21sa', 'sent', 'sent', 'delivery_delivered', 1799136074700, NULL, NULL, NULL);
INSERT INTO events VALUES (162, 'ntc_dcxn3378fqe5030v423k1vq2', 'unknown', 'sent', 'verdict_sent', 1799136075027, NULL, NULL, NULL);
INSERT INTO events VALUES (163, 'cmp_dcxn33n6wftw2jz21d1frk3e', 'unknown', 'sent', 'verdict_sent', 1799136075268, NULL, NULL, NULL);
INSERT INTO events VALUES (164, 'ntc_dcxn334d3zebd4p06vhfw0cn', 'unknown', 'failed', 'verdict_not_sent', 1799136075572, NULL, NULL, NULL);
INSERT INTO events VALUES (165, 'ntc_dcya6jx9f4ffmrq179pydhff', NULL, 'pending', 'sent_again', 1799136075837, NULL, NULL, NULL);
INSERT INTO events VALUES (166, 'ntc_dcxn33dn8sx4283me8ay32h6', 'unknown', 'unknown', 'sent_again', 1799136075837, NULL, NULL, NULL);
INSERT INTO events VALUES (167, 'ntc_dcya6jx9f4ffmrq179pydhff', 'pending', 'enqueued', 'published', 1799136075937, NULL, NULL, NULL);
INSERT INTO events VALUES (168, 'ntc_dcya6jx9f4ffmrq179pydhff', 'enqueued', 'processing', 'claimed', 1799136076138, NULL, NULL, NULL);
INSERT INTO events VALUES (169, 'ntc_dcya6jx9f4ffmrq179pydhff', 'processing', 'sent', 'accepted', 1799136076422, NULL, NULL, NULL);
INSERT INTO events VALUES (170, 'ntc_dcya6k11ev4ry2w86r45dynt', NULL, 'pending', 'recorded', 1799136076774, NULL, NULL, NULL);
INSERT INTO events VALUES (171, 'ntc_dcya6k11ev4ry2w86r45dynt', 'pending', 'enqueued', 'published', 1799136076912, NULL, NULL, NULL);
INSERT INTO events VALUES (172, 'ntc_dcya6k4gq6kwcgk9am8ky5cb', NULL, 'pending', 'recorded', 1799136076992, NULL, NULL, NULL);
INSERT INTO events VALUES (173, 'ntc_dcya6k11ev4ry2w86r45dynt', 'enqueued', 'processing', 'claimed', 1799136077000, NULL, NULL, NULL);
INSERT INTO events VALUES (174, 'ntc_dcya6k4gq6kwcgk9am8ky5cb', 'pending', 'enqueued', 'published', 1799136077088, NULL, NULL, NULL);
INSERT INTO events VALUES (175, 'ntc_dcya6ke0cgdxqv6mqbnhptj3', NULL, 'pending', 'recorded', 1799136077161, NULL, NULL, NULL);
INSERT INTO events VALUES (176, 'ntc_dcya6ke0cgdxqv6mqbnhptj3', 'pending', 'enqueued', 'published', 1799136077290, NULL, NULL, NULL);
INSERT INTO events VALUES (177, 'ntc_dcya6kfxa29qgn4tv43yy5cw', NULL, 'pending', 'recorded', 1799136077348, NULL, NULL, NULL);
INSERT INTO events VALUES (178, 'ntc_dcya6k11ev4ry2w86r45dynt', 'processing', 'sent', 'accepted', 1799136077351, NULL, NULL, NULL);
INSERT INTO events VALUES (179, 'ntc_dcya6kfxa29qgn4tv43yy5cw', 'pending', 'enqueued', 'published', 1799136077545, NULL, NULL, NULL);
INSERT INTO events VALUES (180, 'ntc_dcya6kba7q425epk12n2bqmd', NULL, 'pending', 'recorded', 1799136077620, NULL, NULL, NULL);
INSERT INTO events VALUES (181, 'ntc_dcya6kba7q425epk12n2bqmd', 'pending', 'enqueued', 'published', 1799136077711, NULL, NULL, NULL);
INSERT INTO events VALUES (182, 'ntc_dcya6k4gq6kwcgk9am8ky5cb', 'enqueued', 'processing', 'claimed', 1799136077769, NULL, NULL, NULL);
INSERT INTO events VALUES (183, 'ntc_dcya6ke0cgdxqv6mqbnhptj3', 'enqueued', 'processing', 'claimed', 1799136077769, NULL, NULL, NULL);
INSERT INTO events VALUES (184, 'ntc_dcya6kfxa29qgn4tv43yy5cw', 'enqueued', 'processing', 'claimed', 1799136077769, NULL, NULL, NULL);
INSERT INTO events VALUES (185, 'ntc_dcya6kba7q425epk12n2bqmd', 'enqueued', 'processing', 'claimed', 1799136077769, NULL, NULL, NULL);
INSERT INTO events VALUES (186, 'ntc_dcya6k8ybdzn19g2ag7hzv6d', NULL, 'pending', 'recorded', 1799136077840, NULL, NULL, NULL);
INSERT INTO events VALUES (187, 'ntc_dcya6k8ybdzn19g2ag7hzv6d', 'pending', 'enqueued', 'published', 1799136077974, NULL, NULL, NULL);
INSERT INTO events VALUES (188, 'ntc_dcya6kkcv7pnrcq8w40y9v80', NULL, 'pending', 'recorded', 1799136078096, NULL, NULL, NULL);
INSERT INTO events VALUES (189, 'ntc_dcya6kkcv7pnrcq8w40y9v80', 'pending', 'enqueued', 'published', 1799136078187, NULL, NULL, NULL);
INSERT INTO events VALUES (190, 'ntc_dcya6kqah83cayrxng0gb396', NULL, 'pending', 'recorded', 1799136078303, NULL, NULL, NULL);
INSERT INTO events VALUES (191, 'ntc_dcya6kqah83cayrxng0gb396', 'pending', 'enqueued', 'published', 1799136078366, NULL, NULL, NULL);
INSERT INTO events VALUES (192, 'ntc_dcya6kqbnytectd6mdan21ph', NULL, 'pending', 'recorded', 1799136078418, NULL, NULL, NULL);
INSERT INTO events VALUES (193, 'ntc_dcya6kqbnytectd6mdan21ph', 'pending', 'enqueued', 'published', 1799136078542, NULL, NULL, NULL);
INSERT INTO events VALUES (194, 'ntc_dcya6k4gq6kwcgk9am8ky5cb', 'processing', 'sent', 'accepted', 1799136078844, NULL, NULL, NULL);
INSERT INTO events VALUES (195, 'ntc_dcya6ke0cgdxqv6mqbnhptj3', 'processing', 'sent', 'accepted', 1799136078844, NULL, NULL, NULL);
INSERT INTO events VALUES (196, 'ntc_dcya6kfxa29qgn4tv43yy5cw', 'processing', 'sent', 'accepted', 1799136078844, NULL, NULL, NULL);
INSERT INTO events VALUES (197, 'ntc_dcya6kba7q425epk12n2bqmd', 'processing', 'sent', 'accepted', 1799136078844, NULL, NULL, NULL);
INSERT INTO events VALUES (198, 'ntc_dcya6k8ybdzn19g2ag7hzv6d', 'enqueued', 'processing', 'claimed', 1799136079238, NULL, NULL, NULL);
INSERT INTO events VALUES (199, 'ntc_dcya6kkcv7pnrcq8w40y9v80', 'enqueued', 'processing', 'claimed', 1799136079238, NULL, NULL, NULL);
INSERT INTO events VALUES (200, 'ntc_dcya6kqah83cayrxng0gb396', 'enqueued', 'processing', 'claimed', 1799136079238, NULL, NULL, NULL);
INSERT INTO events VALUES (201, 'ntc_dcya6kqbnytectd6mdan21ph', 'enqueued', 'processing', 'claimed', 1799136079238, NULL, NULL, NULL);
INSERT INTO events VALUES (202, 'ntc_dcya6k4gq6kwcgk9am8ky5cb', 'sent', 'sent', 'delivery_scheduled', 1799136079653, NULL, NULL, NULL);
INSERT INTO events VALUES (203, 'ntc_dcya6ke0cgdxqv6mqbnhptj3', 'sent', 'sent', 'delivery_sent', 1799136080308, NULL, NULL, NULL);
INSERT INTO events VALUES (204, 'ntc_dcya6k8ybdzn19g2ag7hzv6d', 'processing', 'sent', 'accepted', 1799136080333, NULL, NULL, NULL);
INSERT INTO events VALUES (205, 'ntc_dcya6kkcv7pnrcq8w40y9v80', 'processing', 'sent', 'accepted', 1799136080333, NULL, NULL, NULL);
INSERT INTO events VALUES (206, 'ntc_dcya6kqah83cayrxng0gb396', 'processing', 'sent', 'accepted', 1799136080333, NULL, NULL, NULL);
INSERT INTO events VALUES (207, 'ntc_dcya6kqbnytectd6mdan21ph', 'processing', 'sent', 'accepted', 1799136080333, NULL, NULL, NULL);
INSERT INTO events VALUES (208, 'ntc_dcya6kfxa29qgn4tv43yy5cw', 'sent', 'sent', 'delayed', 1799136080938, NULL, 'delayed', 'msg_4');
INSERT INTO events VALUES (209, 'ntc_dcya6kfxa29qgn4tv43yy5cw', 'sent', 'sent', 'delivery_delayed', 1799136080938, NULL, NULL, NULL);
INSERT INTO events VALUES (210, 'ntc_dcya6kba7q425epk12n2bqmd', 'sent', 'sent', 'delivered', 1799136081368, NULL, 'delivered', 'msg_5');
INSERT INTO events VALUES (211, 'ntc_dcya6kba7q425epk12n2bqmd', 'sent', 'sent', 'delivery_delivered', 1799136081368, NULL, NULL, NULL);
INSERT INTO events VALUES (212, 'ntc_dcya6k8ybdzn19g2ag7hzv6d', 'sent', 'sent', 'delivery_failed', 1799136081906, NULL, NULL, NULL);
INSERT INTO events VALUES (213, 'ntc_dcya6k8ybdzn19g2ag7hzv6d', 'sent', 'sent', 'failed', 1799136081906, NULL, 'failed', 'msg_6');
INSERT INTO events VALUES (214, 'ntc_dcya6kkcv7pnrcq8w40y9v80', 'sent', 'sent', 'delivery_suppressed', 1799136082522, NULL, NULL, NULL);
INSERT INTO events VALUES (215, 'ntc_dcya6kkcv7pnrcq8w40y9v80', 'sent', 'sent', 'suppressed', 1799136082522, NULL, 'suppressed', 'msg_7');
INSERT INTO events VALUES (216, 'ntc_dcya6kqah83cayrxng0gb396', 'sent', 'sent', 'delivery_bounced', 1799136083047, NULL, NULL, NULL);
INSERT INTO events VALUES (217, 'ntc_dcya6kqah83cayrxng0gb396', 'sent', 'sent', 'permanent', 1799136083047, NULL, 'bounced', 'msg_8');
INSERT INTO events VALUES (218, 'ntc_dcya6kqbnytectd6mdan21ph', 'sent', 'sent', 'delivery_complained', 1799136083509, NULL, NULL, NULL);
INSERT INTO events VALUES (219, 'ntc_dcya6kqbnytectd6mdan21ph', 'sent', 'sent', 'complained', 1799136083509, NULL, 'complained', 'msg_9');
INSERT INTO events VALUES (220, 'ntc_dcya6mragfn6d41r5atewqjt', NULL, 'pending', 'recorded', 1799136083863, NULL, NULL, NULL);
INSERT INTO events VALUES (221, 'ntc_dcya6mragfn6d41r5atewqjt', 'pending', 'enqueued', 'published', 1799136083966, NULL, NULL, NULL);
INSERT INTO events VALUES (222, 'ntc_dcya6mragfn6d41r5atewqjt', 'enqueued', 'processing', 'claimed', 1799136084093, NULL, NULL, NULL);
INSERT INTO events VALUES (223, 'ntc_dcya6mragfn6d41r5atewqjt', 'processing', 'suppressed', 'recipient_suppressed', 1799136084178, NULL, NULL, NULL);
INSERT INTO events VALUES (224, 'ntc_dcya6n1dwd4t9txcr55g3xe3', NULL, 'pending', 'recorded', 1799136084819, NULL, NULL, NULL);
INSERT INTO events VALUES (225, 'ntc_dcya6n1dwd4t9txcr55g3xe3', 'pending', 'enqueued', 'published', 1799136084906, NULL, NULL, NULL);
INSERT INTO events VALUES (226, 'ntc_dcya6n1dwd4t9txcr55g3xe3', 'enqueued', 'processing', 'claimed', 1799136085033, NULL, NULL, NULL);
INSERT INTO events VALUES (227, 'ntc_dcya6n1dwd4t9txcr55g3xe3', 'processing', 'failed', 'validation_error', 1799136085283, NULL, NULL, NULL);
INSERT INTO events VALUES (228, 'ntc_dcya6naah2mr276kskdjny5m', NULL, 'expired', 'window_missed', 1799136085568, NULL, NULL, NULL);
INSERT INTO events VALUES (229, 'ntc_dcya6n94y7xyahrcvyb5hj9a', NULL, 'pending', 'recorded', 1799136085743, NULL, NULL, NULL);
INSERT INTO events VALUES (230, 'ntc_dcya6n94y7xyahrcvyb5hj9a', 'pending', 'canceled', 'canceled_by_producer', 1799136086024, NULL, NULL, NULL);
INSERT INTO events VALUES (231, 'ntc_dcya6nk1xsmtyqpmc4eg7h45', NULL, 'external', 'backfilled', 1799136086188, 'old-system', NULL, NULL);
INSERT INTO events VALUES (232, 'ntc_dcya6nq36rhk87vkxdfv4wd1', NULL, 'pending', 'recorded', 1799136086370, 'backlog', NULL, NULL);
INSERT INTO events VALUES (233, 'ntc_dcya6np4t568m75wz5s7mcgs', NULL, 'pending', 'recorded', 1799136086602, NULL, NULL, NULL);
INSERT INTO events VALUES (234, 'ntc_dcya6nq36rhk87vkxdfv4wd1', 'pending', 'enqueued', 'published', 1799136446988, NULL, NULL, NULL);
INSERT INTO events VALUES (235, 'ntc_dcya6np4t568m75wz5s7mcgs', 'pending', 'enqueued', 'published', 1799136446988, NULL, NULL, NULL);
INSERT INTO events VALUES (236, 'ntc_dcya6nq36rhk87vkxdfv4wd1', 'enqueued', 'processing', 'claimed', 1799136447141, NULL, NULL, NULL);
INSERT INTO events VALUES (237, 'ntc_dcya6np4t568m75wz5s7mcgs', 'enqueued', 'processing', 'claimed', 1799136447141, NULL, NULL, NULL);
INSERT INTO events VALUES (238, 'ntc_dcya6np4t568m75wz5s7mcgs', 'processing', 'dead_letter', 'letter_unreadable', 1799136447230, NULL, NULL, NULL);
INSERT INTO events VALUES (239, 'ntc_dcya6nq36rhk87vkxdfv4wd1', 'processing', 'sent', 'accepted', 1799136447521, NULL, NULL, NULL);
INSERT INTO events VALUES (240, 'ntc_dcya9ft74yy9ew8n4hvvm9dq', NULL, 'pending', 'recorded', 1799136447797, NULL, NULL, NULL);
INSERT INTO events VALUES (241, 'ntc_dcya9ft74yy9ew8n4hvvm9dq', 'pending', 'enqueued', 'published', 1799136447950, NULL, NULL, NULL);
INSERT INTO events VALUES (242, 'ntc_dcya9ft74yy9ew8n4hvvm9dq', 'enqueued', 'processing', 'claimed', 1799136448140, NULL, NULL, NULL);
INSERT INTO events VALUES (243, 'ntc_dcya9ft74yy9ew8n4hvvm9dq', 'processing', 'sent', 'accepted', 1799136448417, NULL, NULL, NULL);
INSERT INTO events VALUES (244, 'rpt_dcya9g7v3tgf0wft755kprgp', NULL, 'pending', 'recorded', 1799136448980, NULL, NULL, NULL);
INSERT INTO events VALUES (245, 'rpt_dcya9g7v3tgf0wft755kprgp', 'pending', 'enqueued', 'published', 1799136449126, NULL, NULL, NULL);
INSERT INTO events VALUES (246, 'rpt_dcya9g7v3tgf0wft755kprgp', 'enqueued', 'processing', 'claimed', 1799136449252, NULL, NULL, NULL);
INSERT INTO events VALUES (247, 'rpt_dcya9g7v3tgf0wft755kprgp', 'processing', 'sent', 'accepted', 1799136449420, NULL, NULL, NULL);
INSERT INTO events VALUES (248, 'rpt_dcya9gcvsvhxcyxxc12nrqf7', NULL, 'pending', 'recorded', 1799136449645, NULL, NULL, NULL);
INSERT INTO events VALUES (249, 'rpt_dcya9gcvsvhxcyxxc12nrqf7', 'pending', 'enqueued', 'published', 1799136449766, NULL, NULL, NULL);
INSERT INTO events VALUES (250, 'rpt_dcya9gcvsvhxcyxxc12nrqf7', 'enqueued', 'processing', 'claimed', 1799136449886, NULL, NULL, NULL);
INSERT INTO events VALUES (251, 'rpt_dcya9gcvsvhxcyxxc12nrqf7', 'processing', 'unknown', 'disconnected', 1799136450274, NULL, NULL, NULL);
INSERT INTO events VALUES (252, 'drv_dcya9ghvt6t4p3432eh6tz0d', NULL, 'pending', 'recorded', 1799136450796, NULL, NULL, NULL);
INSERT INTO events VALUES (253, 'drt_dcya9ggcqq86nzqrnwjtggmd', NULL, 'pending', 'held', 1799136450796, NULL, NULL, NULL);
INSERT INTO events VALUES (254, 'drv_dcya9ghvt6t4p3432eh6tz0d', 'pending', 'enqueued', 'published', 1799136451008, NULL, NULL, NULL);
INSERT INTO events VALUES (255, 'plg_dcya9gv2kdzwqft0g3b8es8m', NULL, 'pending', 'recorded', 1799136451080, NULL, NULL, NULL);
INSERT INTO events VALUES (256, 'drv_dcya9ghvt6t4p3432eh6tz0d', 'enqueued', 'processing', 'claimed', 1799136451157, NULL, NULL, NULL);
INSERT INTO events VALUES (257, 'plg_dcya9gv2kdzwqft0g3b8es8m', 'pending', 'enqueued', 'published', 1799136451245, NULL, NULL, NULL);
INSERT INTO events VALUES (258, 'drv_dcya9ghvt6t4p3432eh6tz0d', 'processing', 'sent', 'accepted', 1799136451314, NULL, NULL, NULL);
INSERT INTO events VALUES (259, 'plg_dcya9gv2kdzwqft0g3b8es8m', 'enqueued', 'processing', 'claimed', 1799136451686, NULL, NULL, NULL);
INSERT INTO events VALUES (260, 'dec_dcya9gx6sxknv3acvz30j1yr', NULL, 'pending', 'recorded', 1799136451718, NULL, NULL, NULL);
INSERT INTO events VALUES (261, 'dec_dcya9gx6sxknv3acvz30j1yr', 'pending', 'enqueued', 'published', 1799136451862, NULL, NULL, NULL);
INSERT INTO events VALUES (262, 'plg_dcya9gv2kdzwqft0g3b8es8m', 'processing', 'sent', 'accepted', 1799136452016, NULL, NULL, NULL);
INSERT INTO events VALUES (263, 'inv_dcya9gyyfs5g419r8s3aj57t', NULL, 'pending', 'recorded', 1799136451966, NULL, NULL, NULL);
INSERT INTO events VALUES (264, 'inv_dcya9gyyfs5g419r8s3aj57t', 'pending', 'enqueued', 'published', 1799136452234, NULL, NULL, NULL);
INSERT INTO events VALUES (265, 'dec_dcya9gx6sxknv3acvz30j1yr', 'enqueued', 'processing', 'claimed', 1799136452433, NULL, NULL, NULL);
INSERT INTO events VALUES (266, 'inv_dcya9gyyfs5g419r8s3aj57t', 'enqueued', 'processing', 'claimed', 1799136452433, NULL, NULL, NULL);
INSERT INTO events VALUES (267, 'dec_dcya9gx6sxknv3acvz30j1yr', 'processing', 'sent', 'accepted', 1799136452876, NULL, NULL, NULL);
INSERT INTO events VALUES (268, 'inv_dcya9gyyfs5g419r8s3aj57t', 'processing', 'sent', 'accepted', 1799136452876, NULL, NULL, NULL);
INSERT INTO events VALUES (269, 'ntc_dcya9hdjvxjhc6jywf69049k', NULL, 'pending', 'recorded', 1799136453487, NULL, NULL, NULL);
INSERT INTO events VALUES (270, 'ntc_dcya9hdjvxjhc6jywf69049k', 'pending', 'enqueued', 'published', 1799136453684, NULL, NULL, NULL);
INSERT INTO events VALUES (271, 'ntc_dcya9hdjvxjhc6jywf69049k', 'enqueued', 'processing', 'claimed', 1799136453745, NULL, NULL, NULL);
INSERT INTO events VALUES (272, 'ntc_dcya9hdjvxjhc6jywf69049k', 'processing', 'sent', 'accepted', 1799136454110, NULL, NULL, NULL);
INSERT INTO events VALUES (273, 'ntc_dcya9hxbrrf08j3013w8qk27', NULL, 'pending', 'recorded', 1799136455639, NULL, NULL, NULL);
INSERT INTO events VALUES (274, 'ntc_dcya9hxbrrf08j3013w8qk27', 'pending', 'enqueued', 'published', 1799136455720, NULL, NULL, NULL);
INSERT INTO events VALUES (275, 'ntc_dcya9hxbrrf08j3013w8qk27', 'enqueued', 'processing', 'claimed', 1799136455841, NULL, NULL, NULL);
INSERT INTO events VALUES (276, 'ntc_dcya9hxbrrf08j3013w8qk27', 'processing', 'sent', 'accepted', 1799136455896, NULL, NULL, NULL);
INSERT INTO events VALUES (277, 'cmp_dcya9j2380pe0bjt3sce1eez', NULL, 'pending', 'recorded', 1799136456521, NULL, NULL, NULL);
INSERT INTO events VALUES (278, 'cmp_dcya9j4vyjrb3ay4vfv8kan6', NULL, 'pending', 'recorded', 1799136456521, NULL, NULL, NULL);
INSERT INTO events VALUES (279, 'ann_dcya9j29msp4z6zgg3e52929', NULL, 'pending', 'recorded', 1799136456861, NULL, NULL, NULL);
INSERT INTO events VALUES (280, 'rnw_dcya9j3f6n5b43dhdbbfk6vz', NULL, 'pending', 'recorded', 1799136456976, NULL, NULL, NULL);
INSERT INTO events VALUES (281, 'cmp_dcya9j2380pe0bjt3sce1eez', 'pending', 'enqueued', 'published', 1799136457331, NULL, NULL, NULL);
INSERT INTO events VALUES (282, 'cmp_dcya9j4vyjrb3ay4vfv8kan6', 'pending', 'enqueued', 'published', 1799136457331, NULL, NULL, NULL);
INSERT INTO events VALUES (283, 'ann_dcya9j29msp4z6zgg3e52929', 'pending', 'enqueued', 'published', 1799136457331, NULL, NULL, NULL);
INSERT INTO events VALUES (284, 'rnw_dcya9j3f6n5b43dhdbbfk6vz', 'pending', 'enqueued', 'published', 1799136457331, NULL, NULL, NULL);
INSERT INTO events VALUES (285, 'cmp_dcya9j2380pe0bjt3sce1eez', 'enqueued', 'processing', 'claimed', 1799136457452, NULL, NULL, NULL);
INSERT INTO events VALUES (286, 'cmp_dcya9j4vyjrb3ay4vfv8kan6', 'enqueued', 'processing', 'claimed', 1799136457452, NULL, NULL, NULL);
INSERT INTO events VALUES (287, 'ann_dcya9j29msp4z6zgg3e52929', 'enqueued', 'processing', 'claimed', 1799136457452, NULL, NULL, NULL);
INSERT INTO events VALUES (288, 'rnw_dcya9j3f6n5b43dhdbbfk6vz', 'enqueued', 'processing', 'claimed', 1799136457452, NULL, NULL, NULL);
INSERT INTO events VALUES (289, 'cmp_dcya9j2380pe0bjt3sce1eez', 'processing', 'sent', 'accepted', 1799136458032, NULL, NULL, NULL);
INSERT INTO events VALUES (290, 'cmp_dcya9j4vyjrb3ay4vfv8kan6', 'processing', 'sent', 'accepted', 1799136458032, NULL, NULL, NULL);
INSERT INTO events VALUES (291, 'ann_dcya9j29msp4z6zgg3e52929', 'processing', 'sent', 'accepted', 1799136458032, NULL, NULL, NULL);
INSERT INTO events VALUES (292, 'rnw_dcya9j3f6n5b43dhdbbfk6vz', 'processing', 'sent', 'accepted', 1799136458032, NULL, NULL, NULL);
INSERT INTO events VALUES (293, 'ann_dcya9j29msp4z6zgg3e52929', 'sent', 'sent', 'unsubscribed', 1799136460948, NULL, 'unsubscribed', NULL);
INSERT INTO events VALUES (294, 'ann_dcya9ke6fz42w9138vz09t1e', NULL, 'pending', 'recorded', 1799136461032, NULL, NULL, NULL);
INSERT INTO events VALUES (295, 'ann_dcya9ke6fz42w9138vz09t1e', 'pending', 'enqueued', 'published', 1799136461278, NULL, NULL, NULL);
INSERT INTO events VALUES (296, 'ann_dcya9ke6fz42w9138vz09t1e', 'enqueued', 'processing', 'claimed', 1799136461380, NULL, NULL, NULL);
INSERT INTO events VALUES (297, 'ann_dcya9ke6fz42w9138vz09t1e', 'processing', 'suppressed', 'recipient_suppressed', 1799136461438, NULL, NULL, NULL);
INSERT INTO events VALUES (298, 'ntc_dcya9kfwkf40bz1c8q15s5aw', NULL, 'pending', 'recorded', 1799136461849, NULL, NULL, NULL);
INSERT INTO events VALUES (299, 'ntc_dcya9kfwkf40bz1c8q15s5aw', 'pending', 'enqueued', 'published', 1799136461964, NULL, NULL, NULL);
INSERT INTO events VALUES (300, 'em_dcya9kjn0f62hp05dnq732te', NULL, 'pending', 'recorded', 1799136462041, NULL, NULL, NULL);
INSERT INTO events VALUES (301, 'ntc_dcya9kfwkf40bz1c8q15s5aw', 'enqueued', 'processing', 'claimed', 1799136462093, NULL, NULL, NULL);
INSERT INTO events VALUES (302, 'em_dcya9kjn0f62hp05dnq732te', 'pending', 'enqueued', 'published', 1799136462210, NULL, NULL, NULL);
INSERT INTO events VALUES (303, 'em_dcya9kjn0f62hp05dnq732te', 'enqueued', 'processing', 'claimed', 1799136462191, NULL, NULL, NULL);
INSERT INTO events VALUES (304, 'em_dcya9kndv6mwn3km78xd5kcw', NULL, 'pending', 'recorded', 1799136462268, NULL, NULL, NULL);
INSERT INTO events VALUES (305, 'em_dcya9knegfrk4fenqfa0w7za', NULL, 'pending', 'recorded', 1799136462268, NULL, NULL, NULL);
INSERT INTO events VALUES (306, 'em_dcya9kndv6mwn3km78xd5kcw', 'pending', 'enqueued', 'published', 1799136462389, NULL, NULL, NULL);
INSERT INTO events VALUES (307, 'em_dcya9knegfrk4fenqfa0w7za', 'pending', 'enqueued', 'published', 1799136462389, NULL, NULL, NULL);
INSERT INTO events VALUES (308, 'plg_dcya9kphejpazjpt99sypwfs', NULL, 'pending', 'recorded', 1799136462483, NULL, NULL, NULL);
INSERT INTO events VALUES (309, 'em_dcya9kjn0f62hp05dnq732te', 'processing', 'sent', 'accepted', 1799136462545, NULL, NULL, NULL);
INSERT INTO events VALUES (310, 'plg_dcya9kphejpazjpt99sypwfs', 'pending', 'enqueued', 'published', 1799136462627, NULL, NULL, NULL);
INSERT INTO events VALUES (311, 'drv_dcya9kne6c74tagv2pb3cwxt', NULL, 'pending', 'recorded', 1799136462661, NULL, NULL, NULL);
INSERT INTO events VALUES (312, 'drt_dcya9kjzgmx53avsab1kbcyw', NULL, 'pending', 'held', 1799136462661, NULL, NULL, NULL);
INSERT INTO events VALUES (313, 'ntc_dcya9kfwkf40bz1c8q15s5aw', 'processing', 'sent', 'accepted', 1799136462730, NULL, NULL, NULL);
INSERT INTO events VALUES (314, 'drv_dcya9kne6c74tagv2pb3cwxt', 'pending', 'enqueued', 'published', 1799136462843, NULL, NULL, NULL);
INSERT INTO events VALUES (315, 'inv_dcya9knghpc0dww7r7fcz8c4', NULL, 'pending', 'recorded', 1799136462891, NULL, NULL, NULL);
INSERT INTO events VALUES (316, 'inv_dcya9knghpc0dww7r7fcz8c4', 'pending', 'enqueued', 'published', 1799136463210, NULL, NULL, NULL);
INSERT INTO events VALUES (317, 'rnw_dcya9kv046nmpx74mq37425j', NULL, 'pending', 'recorded', 1799136463277, NULL, NULL, NULL);
INSERT INTO events VALUES (318, 'em_dcya9kndv6mwn3km78xd5kcw', 'enqueued', 'processing', 'claimed', 1799136463377, NULL, NULL, NULL);
INSERT INTO events VALUES (319, 'em_dcya9knegfrk4fenqfa0w7za', 'enqueued', 'processing', 'claimed', 1799136463377, NULL, NULL, NULL);
INSERT INTO events VALUES (320, 'plg_dcya9kphejpazjpt99sypwfs', 'enqueued', 'processing', 'claimed', 1799136463377, NULL, NULL, NULL);
INSERT INTO events VALUES (321, 'drv_dcya9kne6c74tagv2pb3cwxt', 'enqueued', 'processing', 'claimed', 1799136463377, NULL, NULL, NULL);
INSERT INTO events VALUES (322, 'inv_dcya9knghpc0dww7r7fcz8c4', 'enqueued', 'processing', 'claimed', 1799136463377, NULL, NULL, NULL);
INSERT INTO events VALUES (323, 'rnw_dcya9kws8res6txzwr91yxz1', NULL, 'pending', 'recorded', 1799136463578, NULL, NULL, NULL);
INSERT INTO events VALUES (324, 'em_dcya9kndv6mwn3km78xd5kcw', 'processing', 'sent', 'accepted', 1799136464228, NULL, NULL, NULL);
INSERT INTO events VALUES (325, 'em_dcya9knegfrk4fenqfa0w7za', 'processing', 'sent', 'accepted', 1799136464228, NULL, NULL, NULL);
INSERT INTO events VALUES (326, 'plg_dcya9kphejpazjpt99sypwfs', 'processing', 'sent', 'accepted', 1799136464228, NULL, NULL, NULL);
INSERT INTO events VALUES (327, 'drv_dcya9kne6c74tagv2pb3cwxt', 'processing', 'sent', 'accepted', 1799136464228, NULL, NULL, NULL);
INSERT INTO events VALUES (328, 'inv_dcya9knghpc0dww7r7fcz8c4', 'processing', 'sent', 'accepted', 1799136464228, NULL, NULL, NULL);
INSERT INTO events VALUES (329, 'rnw_dcya9kv046nmpx74mq37425j', 'pending', 'enqueued', 'published', 1799136464866, NULL, NULL, NULL);
INSERT INTO events VALUES (330, 'rnw_dcya9kv046nmpx74mq37425j', 'enqueued', 'processing', 'claimed', 1799136464977, NULL, NULL, NULL);
INSERT INTO events VALUES (331, 'rnw_dcya9kv046nmpx74mq37425j', 'processing', 'sent', 'accepted', 1799136465382, NULL, NULL, NULL);
INSERT INTO events VALUES (332, 'ntc_dcya9mfhts6qfwghmt4btsba', NULL, 'pending', 'recorded', 1799136465994, NULL, NULL, NULL);
INSERT INTO events VALUES (333, 'ntc_dcya9mfhts6qfwghmt4btsba', 'pending', 'enqueued', 'published', 1799136466065, NULL, NULL, NULL);
INSERT INTO events VALUES (334, 'em_dcya9mnp7srf7skyfg0dwhzy', NULL, 'pending', 'recorded', 1799136466089, NULL, NULL, NULL);
INSERT INTO events VALUES (335, 'em_dcya9mnp7srf7skyfg0dwhzy', 'pending', 'enqueued', 'published', 1799136466157, NULL, NULL, NULL);
INSERT INTO events VALUES (336, 'em_dcya9mnp7srf7skyfg0dwhzy', 'enqueued', 'processing', 'claimed', 1799136466138, NULL, NULL, NULL);
INSERT INTO events VALUES (337, 'ntc_dcya9mfhts6qfwghmt4btsba', 'enqueued', 'processing', 'claimed', 1799136466191, NULL, NULL, NULL);
INSERT INTO events VALUES (338, 'em_dcya9mmwqeepjetpjm9q9z4f', NULL, 'pending', 'recorded', 1799136466220, NULL, NULL, NULL);
INSERT INTO events VALUES (339, 'em_dcya9mq28795mgk2z977n1by', NULL, 'pending', 'recorded', 1799136466220, NULL, NULL, NULL);
INSERT INTO events VALUES (340, 'em_dcya9mmwqeepjetpjm9q9z4f', 'pending', 'enqueued', 'published', 1799136466382, NULL, NULL, NULL);
INSERT INTO events VALUES (341, 'em_dcya9mq28795mgk2z977n1by', 'pending', 'enqueued', 'published', 1799136466382, NULL, NULL, NULL);
INSERT INTO events VALUES (342, 'em_dcya9mnp7srf7skyfg0dwhzy', 'processing', 'sent', 'accepted', 1799136466473, NULL, NULL, NULL);
INSERT INTO events VALUES (343, 'plg_dcya9mgwmm6198qayhra99ar', NULL, 'pending', 'recorded', 1799136466589, NULL, NULL, NULL);
INSERT INTO events VALUES (344, 'ntc_dcya9mfhts6qfwghmt4btsba', 'processing', 'sent', 'accepted', 1799136466716, NULL, NULL, NULL);
INSERT INTO events VALUES (345, 'plg_dcya9mgwmm6198qayhra99ar', 'pending', 'enqueued', 'published', 1799136466846, NULL, NULL, NULL);
INSERT INTO events VALUES (346, 'drv_dcya9mpkcfykr19xkn6s5q56', NULL, 'pending', 'recorded', 1799136466894, NULL, NULL, NULL);
INSERT INTO events VALUES (347, 'drt_dcya9mqq56xbg6hdpb4w1dw4', NULL, 'pending', 'held', 1799136466894, NULL, NULL, NULL);
INSERT INTO events VALUES (348, 'drv_dcya9mpkcfykr19xkn6s5q56', 'pending', 'enqueued', 'published', 1799136467098, NULL, NULL, NULL);
INSERT INTO events VALUES (349, 'em_dcya9mmwqeepjetpjm9q9z4f', 'enqueued', 'processing', 'claimed', 1799136467296, NULL, NULL, NULL);
INSERT INTO events VALUES (350, 'em_dcya9mq28795mgk2z977n1by', 'enqueued', 'processing', 'claimed', 1799136467296, NULL, NULL, NULL);
INSERT INTO events VALUES (351, 'plg_dcya9mgwmm6198qayhra99ar', 'enqueued', 'processing', 'claimed', 1799136467296, NULL, NULL, NULL);
INSERT INTO events VALUES (352, 'drv_dcya9mpkcfykr19xkn6s5q56', 'enqueued', 'processing', 'claimed', 1799136467296, NULL, NULL, NULL);
INSERT INTO events VALUES (353, 'inv_dcya9mt7eew427vaxg3r3s1w', NULL, 'pending', 'recorded', 1799136467214, NULL, NULL, NULL);
INSERT INTO events VALUES (354, 'inv_dcya9mt7eew427vaxg3r3s1w', 'pending', 'enqueued', 'published', 1799136467442, NULL, NULL, NULL);
INSERT INTO events VALUES (355, 'rnw_dcya9mrt8c28qrenz7v4mbad', NULL, 'pending', 'recorded', 1799136467490, NULL, NULL, NULL);
INSERT INTO events VALUES (356, 'rnw_dcya9mtmvdmxn0xc6ts80g6c', NULL, 'pending', 'recorded', 1799136467743, NULL, NULL, NULL);
INSERT INTO events VALUES (357, 'em_dcya9mmwqeepjetpjm9q9z4f', 'processing', 'sent', 'accepted', 1799136467907, NULL, NULL, NULL);
INSERT INTO events VALUES (358, 'em_dcya9mq28795mgk2z977n1by', 'processing', 'sent', 'accepted', 1799136467907, NULL, NULL, NULL);
INSERT INTO events VALUES (359, 'plg_dcya9mgwmm6198qayhra99ar', 'processing', 'sent', 'accepted', 1799136467907, NULL, NULL, NULL);
INSERT INTO events VALUES (360, 'drv_dcya9mpkcfykr19xkn6s5q56', 'processing', 'sent', 'accepted', 1799136467907, NULL, NULL, NULL);
INSERT INTO events VALUES (361, 'inv_dcya9mt7eew427vaxg3r3s1w', 'enqueued', 'processing', 'claimed', 1799136468226, NULL, NULL, NULL);
INSERT INTO events VALUES (362, 'inv_dcya9mt7eew427vaxg3r3s1w', 'processing', 'sent', 'accepted', 1799136468470, NULL, NULL, NULL);
INSERT INTO events VALUES (363, 'rnw_dcya9mrt8c28qrenz7v4mbad', 'pending', 'enqueued', 'published', 1799136468901, NULL, NULL, NULL);
INSERT INTO events VALUES (364, 'rnw_dcya9mrt8c28qrenz7v4mbad', 'enqueued', 'processing', 'claimed', 1799136469023, NULL, NULL, NULL);
INSERT INTO events VALUES (365, 'rnw_dcya9mrt8c28qrenz7v4mbad', 'processing', 'sent', 'accepted', 1799136469457, NULL, NULL, NULL);
INSERT INTO events VALUES (366, 'ntc_dcya9np8t7z9mr5hwqffs5v2', NULL, 'pending', 'recorded', 1799136470294, NULL, NULL, NULL);
INSERT INTO events VALUES (367, 'ntc_dcya9np8t7z9mr5hwqffs5v2', 'pending', 'enqueued', 'published', 1799136470382, NULL, NULL, NULL);
INSERT INTO events VALUES (368, 'em_dcya9nhkbf3gszmm3g44znkr', NULL, 'pending', 'recorded', 1799136470442, NULL, NULL, NULL);
INSERT INTO events VALUES (369, 'ntc_dcya9np8t7z9mr5hwqffs5v2', 'enqueued', 'processing', 'claimed', 1799136470488, NULL, NULL, NULL);
INSERT INTO events VALUES (370, 'em_dcya9nhkbf3gszmm3g44znkr', 'pending', 'processing', 'claimed', 1799136470536, NULL, NULL, NULL);
INSERT INTO events VALUES (371, 'em_dcya9njtzfek1sxjmx8hb8a9', NULL, 'pending', 'recorded', 1799136470673, NULL, NULL, NULL);
INSERT INTO events VALUES (372, 'em_dcya9nh2vd0jq2ar9129qe7h', NULL, 'pending', 'recorded', 1799136470673, NULL, NULL, NULL);
INSERT INTO events VALUES (373, 'ntc_dcya9np8t7z9mr5hwqffs5v2', 'processing', 'sent', 'accepted', 1799136470788, NULL, NULL, NULL);
INSERT INTO events VALUES (374, 'em_dcya9njtzfek1sxjmx8hb8a9', 'pending', 'enqueued', 'published', 1799136470819, NULL, NULL, NULL);
INSERT INTO events VALUES (375, 'em_dcya9nh2vd0jq2ar9129qe7h', 'pending', 'enqueued', 'published', 1799136470819, NULL, NULL, NULL);
INSERT INTO events VALUES (376, 'plg_dcya9njekmnvr7nk3d989934', NULL, 'pending', 'recorded', 1799136470911, NULL, NULL, NULL);
INSERT INTO events VALUES (377, 'em_dcya9nhkbf3gszmm3g44znkr', 'processing', 'sent', 'accepted', 1799136470989, NULL, NULL, NULL);
INSERT INTO events VALUES (378, 'plg_dcya9njekmnvr7nk3d989934', 'pending', 'enqueued', 'published', 1799136471074, NULL, NULL, NULL);
INSERT INTO events VALUES (379, 'em_dcya9njtzfek1sxjmx8hb8a9', 'enqueued', 'processing', 'claimed', 1799136471120, NULL, NULL, NULL);
INSERT INTO events VALUES (380, 'em_dcya9nh2vd0jq2ar9129qe7h', 'enqueued', 'processing', 'claimed', 1799136471120, NULL, NULL, NULL);
INSERT INTO events VALUES (381, 'plg_dcya9njekmnvr7nk3d989934', 'enqueued', 'processing', 'claimed', 1799136471120, NULL, NULL, NULL);
INSERT INTO events VALUES (382, 'drv_dcya9nwjq365smm72xwawp3r', NULL, 'pending', 'recorded', 1799136471166, NULL, NULL, NULL);
INSERT INTO events VALUES (383, 'drt_dcya9nttqc0vrp3mpjamrzn4', NULL, 'pending', 'held', 1799136471166, NULL, NULL, NULL);
INSERT INTO events VALUES (384, 'drv_dcya9nwjq365smm72xwawp3r', 'pending', 'enqueued', 'published', 1799136471346, NULL, NULL, NULL);
INSERT INTO events VALUES (385, 'inv_dcya9ns2z9e0gk0reb3vsn5a', NULL, 'pending', 'recorded', 1799136471389, NULL, NULL, NULL);
INSERT INTO events VALUES (386, 'inv_dcya9ns2z9e0gk0reb3vsn5a', 'pending', 'enqueued', 'published', 1799136471520, NULL, NULL, NULL);
INSERT INTO events VALUES (387, 'rnw_dcya9nzwbbxzvjwq5xmf3q2w', NULL, 'pending', 'recorded', 1799136471538, NULL, NULL, NULL);
INSERT INTO events VALUES (388, 'em_dcya9njtzfek1sxjmx8hb8a9', 'processing', 'sent', 'accepted', 1799136471797, NULL, NULL, NULL);
INSERT INTO events VALUES (389, 'em_dcya9nh2vd0jq2ar9129qe7h', 'processing', 'sent', 'accepted', 1799136471797, NULL, NULL, NULL);
INSERT INTO events VALUES (390, 'plg_dcya9njekmnvr7nk3d989934', 'processing', 'sent', 'accepted', 1799136471797, NULL, NULL, NULL);
INSERT INTO events VALUES (391, 'rnw_dcya9nw0zj4drg7d5ay4xhqs', NULL, 'pending', 'recorded', 1799136471888, NULL, NULL, NULL);
INSERT INTO events VALUES (392, 'drv_dcya9nwjq365smm72xwawp3r', 'enqueued', 'processing', 'claimed', 1799136472135, NULL, NULL, NULL);
INSERT INTO events VALUES (393, 'inv_dcya9ns2z9e0gk0reb3vsn5a', 'enqueued', 'processing', 'claimed', 1799136472135, NULL, NULL, NULL);
INSERT INTO events VALUES (394, 'drv_dcya9nwjq365smm72xwawp3r', 'processing', 'sent', 'accepted', 1799136472664, NULL, NULL, NULL);
INSERT INTO events VALUES (395, 'inv_dcya9ns2z9e0gk0reb3vsn5a', 'processing', 'sent', 'accepted', 1799136472664, NULL, NULL, NULL);
INSERT INTO events VALUES (396, 'rnw_dcya9nzwbbxzvjwq5xmf3q2w', 'pending', 'enqueued', 'published', 1799136473104, NULL, NULL, NULL);
INSERT INTO events VALUES (397, 'rnw_dcya9nzwbbxzvjwq5xmf3q2w', 'enqueued', 'processing', 'claimed', 1799136473224, NULL, NULL, NULL);
INSERT INTO events VALUES (398, 'rnw_dcya9nzwbbxzvjwq5xmf3q2w', 'processing', 'sent', 'accepted', 1799136473640, NULL, NULL, NULL);
INSERT INTO events VALUES (399, 'plg_dcya9ph2wfd6h8zdxpm0j4v3', NULL, 'pending', 'recorded', 1799136474688, NULL, NULL, NULL);
INSERT INTO events VALUES (400, 'plg_dcya9ph2wfd6h8zdxpm0j4v3', 'pending', 'enqueued', 'published', 1799136474730, NULL, NULL, NULL);
INSERT INTO events VALUES (401, 'plg_dcya9ph2wfd6h8zdxpm0j4v3', 'enqueued', 'processing', 'claimed', 1799136474857, NULL, NULL, NULL);
INSERT INTO events VALUES (402, 'em_dcya9ph708q9jp6g9tatr23r', NULL, 'pending', 'recorded', 1799136474984, NULL, NULL, NULL);
INSERT INTO events VALUES (403, 'em_dcya9pkrwtdjqs1m9mvwmp08', NULL, 'pending', 'recorded', 1799136474984, NULL, NULL, NULL);
INSERT INTO events VALUES (404, 'em_dcya9ph708q9jp6g9tatr23r', 'pending', 'enqueued', 'published', 1799136475047, NULL, NULL, NULL);
INSERT INTO events VALUES (405, 'em_dcya9pkrwtdjqs1m9mvwmp08', 'pending', 'enqueued', 'published', 1799136475047, NULL, NULL, NULL);
INSERT INTO events VALUES (406, 'em_dcya9prpwg91f7rgat19ytjc', NULL, 'pending', 'recorded', 1799136475110, NULL, NULL, NULL);
INSERT INTO events VALUES (407, 'em_dcya9prfm2deat3489v6caz1', NULL, 'pending', 'recorded', 1799136475110, NULL, NULL, NULL);
INSERT INTO events VALUES (408, 'plg_dcya9ph2wfd6h8zdxpm0j4v3', 'processing', 'sent', 'accepted', 1799136475193, NULL, NULL, NULL);
INSERT INTO events VALUES (409, 'em_dcya9prpwg91f7rgat19ytjc', 'pending', 'enqueued', 'published', 1799136475218, NULL, NULL, NULL);
INSERT INTO events VALUES (410, 'em_dcya9prfm2deat3489v6caz1', 'pending', 'enqueued', 'published', 1799136475218, NULL, NULL, NULL);
INSERT INTO events VALUES (411, 'em_dcya9ptybs8pcm9n5jksaqnb', NULL, 'pending', 'recorded', 1799136475350, NULL, NULL, NULL);
INSERT INTO events VALUES (412, 'em_dcya9ptybs8pcm9n5jksaqnb', 'pending', 'processing', 'claimed', 1799136475441, NULL, NULL, NULL);
INSERT INTO events VALUES (413, 'em_dcya9pzdbdwdrv2asvbt3eab', NULL, 'pending', 'recorded', 1799136475544, NULL, NULL, NULL);
INSERT INTO events VALUES (414, 'em_dcya9ph708q9jp6g9tatr23r', 'enqueued', 'processing', 'claimed', 1799136475590, NULL, NULL, NULL);
INSERT INTO events VALUES (415, 'em_dcya9pkrwtdjqs1m9mvwmp08', 'enqueued', 'processing', 'claimed', 1799136475590, NULL, NULL, NULL);
INSERT INTO events VALUES (416, 'em_dcya9prpwg91f7rgat19ytjc', 'enqueued', 'processing', 'claimed', 1799136475590, NULL, NULL, NULL);
INSERT INTO events VALUES (417, 'em_dcya9prfm2deat3489v6caz1', 'enqueued', 'processing', 'claimed', 1799136475590, NULL, NULL, NULL);
INSERT INTO events VALUES (418, 'em_dcya9pr8mnbe0nanac1vs9e1', NULL, 'pending', 'recorded', 1799136475734, NULL, NULL, NULL);
INSERT INTO events VALUES (419, 'em_dcya9pr8mnbe0nanac1vs9e1', 'pending', 'enqueued', 'published', 1799136475864, NULL, NULL, NULL);
INSERT INTO events VALUES (420, 'ntc_dcya9pvyxfawnvg79basm1wp', NULL, 'pending', 'recorded', 1799136475923, NULL, NULL, NULL);
INSERT INTO events VALUES (421, 'em_dcya9ptybs8pcm9n5jksaqnb', 'processing', 'sent', 'accepted', 1799136475948, NULL, NULL, NULL);
INSERT INTO events VALUES (422, 'ntc_dcya9pvyxfawnvg79basm1wp', 'pending', 'enqueued', 'published', 1799136476044, NULL, NULL, NULL);
INSERT INTO events VALUES (423, 'em_dcya9ph708q9jp6g9tatr23r', 'processing', 'sent', 'accepted', 1799136476111, NULL, NULL, NULL);
INSERT INTO events VALUES (424, 'em_dcya9pkrwtdjqs1m9mvwmp08', 'processing', 'sent', 'accepted', 1799136476111, NULL, NULL, NULL);
INSERT INTO events VALUES (425, 'em_dcya9prpwg91f7rgat19ytjc', 'processing', 'sent', 'accepted', 1799136476111, NULL, NULL, NULL);
INSERT INTO events VALUES (426, 'em_dcya9prfm2deat3489v6caz1', 'processing', 'sent', 'accepted', 1799136476111, NULL, NULL, NULL);
INSERT INTO events VALUES (427, 'ntc_dcya9q476ssjm1cbbrm3z7vv', NULL, 'pending', 'recorded', 1799136476482, NULL, NULL, NULL);
INSERT INTO events VALUES (428, 'ntc_dcya9q476ssjm1cbbrm3z7vv', 'pending', 'enqueued', 'published', 1799136476579, NULL, NULL, NULL);
INSERT INTO events VALUES (429, 'em_dcya9pr8mnbe0nanac1vs9e1', 'enqueued', 'processing', 'claimed', 1799136476622, NULL, NULL, NULL);
INSERT INTO events VALUES (430, 'ntc_dcya9pvyxfawnvg79basm1wp', 'enqueued', 'processing', 'claimed', 1799136476622, NULL, NULL, NULL);
INSERT INTO events VALUES (431, 'ntc_dcya9q476ssjm1cbbrm3z7vv', 'enqueued', 'processing', 'claimed', 1799136476622, NULL, NULL, NULL);
INSERT INTO events VALUES (432, 'rpx_dcya9q7g7x2w3rx756fw36vc', NULL, 'pending', 'recorded', 1799136476650, NULL, NULL, NULL);
INSERT INTO events VALUES (433, 'rpx_dcya9q7g7x2w3rx756fw36vc', 'pending', 'enqueued', 'published', 1799136476776, NULL, NULL, NULL);
INSERT INTO events VALUES (434, 'em_dcya9pr8mnbe0nanac1vs9e1', 'processing', 'sent', 'accepted', 1799136477453, NULL, NULL, NULL);
INSERT INTO events VALUES (435, 'ntc_dcya9pvyxfawnvg79basm1wp', 'processing', 'sent', 'accepted', 1799136477453, NULL, NULL, NULL);
INSERT INTO events VALUES (436, 'ntc_dcya9q476ssjm1cbbrm3z7vv', 'processing', 'sent', 'accepted', 1799136477453, NULL, NULL, NULL);
INSERT INTO events VALUES (437, 'rpx_dcya9q7g7x2w3rx756fw36vc', 'enqueued', 'processing', 'claimed', 1799136477693, NULL, NULL, NULL);
INSERT INTO events VALUES (438, 'rpx_dcya9q7g7x2w3rx756fw36vc', 'processing', 'sent', 'accepted', 1799136477912, NULL, NULL, NULL);
INSERT INTO events VALUES (439, 'em_dcya9nhkbf3gszmm3g44znkr', 'sent', 'sent', 'delivered', 1799136478200, NULL, 'delivered', 'msg_12');
INSERT INTO events VALUES (440, 'em_dcya9nhkbf3gszmm3g44znkr', 'sent', 'sent', 'delivery_delivered', 1799136478200, NULL, NULL, NULL);
INSERT INTO events VALUES (441, 'em_dcya9mnp7srf7skyfg0dwhzy', 'sent', 'sent', 'clicked', 1799136478337, NULL, 'clicked', 'msg_13');
INSERT INTO events VALUES (442, 'em_dcya9mnp7srf7skyfg0dwhzy', 'sent', 'sent', 'delivery_delivered', 1799136478337, NULL, NULL, NULL);
INSERT INTO events VALUES (443, 'rnw_dcya9mrt8c28qrenz7v4mbad', 'sent', 'sent', 'clicked', 1799136478625, NULL, 'clicked', 'msg_14');
INSERT INTO events VALUES (444, 'rnw_dcya9mrt8c28qrenz7v4mbad', 'sent', 'sent', 'delivery_delivered', 1799136478625, NULL, NULL, NULL);
INSERT INTO events VALUES (445, 'inv_dcya9qq4j4dctk635w8hnswz', NULL, 'pending', 'recorded', 1799136478840, NULL, NULL, NULL);
INSERT INTO events VALUES (446, 'inv_dcya9qq4j4dctk635w8hnswz', 'pending', 'enqueued', 'published', 1799136479043, NULL, NULL, NULL);
INSERT INTO events VALUES (447, 'inv_dcya9qq4j4dctk635w8hnswz', 'enqueued', 'processing', 'claimed', 1799136479172, NULL, NULL, NULL);
INSERT INTO events VALUES (448, 'inv_dcya9qq4j4dctk635w8hnswz', 'processing', 'retry', 'paused', 1799136479260, NULL, NULL, NULL);
INSERT INTO events VALUES (449, 'ntc_dcya9qv1ypy85g5xzdp2czx9', NULL, 'pending', 'recorded', 1799136479574, NULL, NULL, NULL);
INSERT INTO events VALUES (450, 'cmp_dcya9qsbwpy2btpstjpfsmav', NULL, 'pending', 'recorded', 1799136479746, NULL, NULL, NULL);
INSERT INTO events VALUES (451, 'cmp_dcya9qrfhv2d5xk8m9xaynbb', NULL, 'pending', 'recorded', 1799136479746, NULL, NULL, NULL);
INSERT INTO events VALUES (452, 'drt_dcya9ggcqq86nzqrnwjtggmd', 'pending', 'enqueued', 'published', 1799140080276, NULL, NULL, NULL);
INSERT INTO events VALUES (453, 'drt_dcya9kjzgmx53avsab1kbcyw', 'pending', 'enqueued', 'published', 1799140080276, NULL, NULL, NULL);
INSERT INTO events VALUES (454, 'drt_dcya9mqq56xbg6hdpb4w1dw4', 'pending', 'enqueued', 'published', 1799140080276, NULL, NULL, NULL);
INSERT INTO events VALUES (455, 'drt_dcya9nttqc0vrp3mpjamrzn4', 'pending', 'enqueued', 'published', 1799140080276, NULL, NULL, NULL);
INSERT INTO events VALUES (456, 'ntc_dcya9qv1ypy85g5xzdp2czx9', 'pending', 'enqueued', 'published', 1799140080276, NULL, NULL, NULL);
INSERT INTO events VALUES (457, 'cmp_dcya9qsbwpy2btpstjpfsmav', 'pending', 'enqueued', 'published', 1799140080276, NULL, NULL, NULL);
INSERT INTO events VALUES (458, 'cmp_dcya9qrfhv2d5xk8m9xaynbb', 'pending', 'enqueued', 'published', 1799140080276, NULL, NULL, NULL);
INSERT INTO events VALUES (459, 'drt_dcya9ggcqq86nzqrnwjtggmd', 'enqueued', 'processing', 'claimed', 1799140080345, NULL, NULL, NULL);
INSERT INTO events VALUES (460, 'drt_dcya9kjzgmx53avsab1kbcyw', 'enqueued', 'processing', 'claimed', 1799140080345, NULL, NULL, NULL);
INSERT INTO events VALUES (461, 'drt_dcya9mqq56xbg6hdpb4w1dw4', 'enqueued', 'processing', 'claimed', 1799140080345, NULL, NULL, NULL);
INSERT INTO events VALUES (462, 'drt_dcya9nttqc0vrp3mpjamrzn4', 'enqueued', 'processing', 'claimed', 1799140080345, NULL, NULL, NULL);
INSERT INTO events VALUES (463, 'ntc_dcya9qv1ypy85g5xzdp2czx9', 'enqueued', 'processing', 'claimed', 1799140080345, NULL, NULL, NULL);
INSERT INTO events VALUES (464, 'cmp_dcya9qsbwpy2btpstjpfsmav', 'enqueued', 'processing', 'claimed', 1799140080345, NULL, NULL, NULL);
INSERT INTO events VALUES (465, 'cmp_dcya9qrfhv2d5xk8m9xaynbb', 'enqueued', 'processing', 'claimed', 1799140080345, NULL, NULL, NULL);
INSERT INTO events VALUES (466, 'drt_dcya9ggcqq86nzqrnwjtggmd', 'processing', 'retry', 'held', 1799140080418, NULL, NULL, NULL);
INSERT INTO events VALUES (467, 'drt_dcya9kjzgmx53avsab1kbcyw', 'processing', 'retry', 'held', 1799140080418, NULL, NULL, NULL);
INSERT INTO events VALUES (468, 'drt_dcya9mqq56xbg6hdpb4w1dw4', 'processing', 'retry', 'held', 1799140080418, NULL, NULL, NULL);
INSERT INTO events VALUES (469, 'drt_dcya9nttqc0vrp3mpjamrzn4', 'processing', 'retry', 'held', 1799140080418, NULL, NULL, NULL);
INSERT INTO events VALUES (470, 'ntc_dcyb5yvh706vy8hzt8jxy4p6', NULL, 'pending', 'recorded', 1799140091636, NULL, NULL, NULL);
INSERT INTO events VALUES (471, 'ntc_dcyb5yvh706vy8hzt8jxy4p6', 'pending', 'enqueued', 'published', 1799140092009, NULL, NULL, NULL);
INSERT INTO events VALUES (472, 'ntc_dcyb5z6fhkna1457jdr9wf7e', NULL, 'pending', 'recorded', 1799140092097, NULL, NULL, NULL);
INSERT INTO events VALUES (473, 'ntc_dcyb5yvh706vy8hzt8jxy4p6', 'enqueued', 'processing', 'claimed', 1799140092146, NULL, NULL, NULL);
INSERT INTO events VALUES (474, 'ntc_dcyb5z6fhkna1457jdr9wf7e', 'pending', 'enqueued', 'published', 1799140092258, NULL, NULL, NULL);
INSERT INTO events VALUES (475, 'ntc_dcyb5yvh706vy8hzt8jxy4p6', 'processing', 'retry', 'disconnected', 1799140092758, NULL, NULL, NULL);
INSERT INTO events VALUES (476, 'ntc_dcyb5z6fhkna1457jdr9wf7e', 'enqueued', 'processing', 'claimed', 1799140093089, NULL, NULL, NULL);
INSERT INTO events VALUES (477, 'ntc_dcyb5z6fhkna1457jdr9wf7e', 'processing', 'retry', 'security_error', 1799140093602, NULL, NULL, NULL);
INSERT INTO events VALUES (478, 'em_dcyb5zp5623n5kdxxy63q27h', NULL, 'pending', 'recorded', 1799140094115, NULL, NULL, NULL);
INSERT INTO events VALUES (479, 'em_dcyb5zp5623n5kdxxy63q27h', 'pending', 'enqueued', 'published', 1799140094960, NULL, NULL, NULL);
INSERT INTO events VALUES (480, 'em_dcyb5zp5623n5kdxxy63q27h', 'enqueued', 'processing', 'claimed', 1799140094896, NULL, NULL, NULL);
INSERT INTO events VALUES (481, 'em_dcyb5zp5623n5kdxxy63q27h', 'processing', 'retry', 'internal_server_error', 1799140095777, NULL, NULL, NULL);
INSERT INTO events VALUES (482, 'rpt_dcyb6018w321a55za6mka09h', NULL, 'pending', 'recorded', 1799140096158, NULL, NULL, NULL);
INSERT INTO events VALUES (483, 'rpt_dcyb6018w321a55za6mka09h', 'pending', 'enqueued', 'published', 1799140096294, NULL, NULL, NULL);
INSERT INTO events VALUES (484, 'rpt_dcyb6018w321a55za6mka09h', 'enqueued', 'processing', 'claimed', 1799140096425, NULL, NULL, NULL);
INSERT INTO events VALUES (485, 'rpt_dcyb6018w321a55za6mka09h', 'processing', 'retry', 'paused', 1799140096703, NULL, NULL, NULL);
INSERT INTO events VALUES (486, 'ntc_dcyb8taf0bk8r8bm5y3jyk6n', NULL, 'pending', 'recorded', 1799140457913, NULL, NULL, NULL);
INSERT INTO events VALUES (487, 'ntc_dcyb8tqabwb4s0wv2vcv1bqe', NULL, 'pending', 'recorded', 1799140458042, NULL, NULL, NULL);
INSERT INTO events VALUES (488, 'ann_dcyb8tjfrbeqh97nrcde58ac', NULL, 'pending', 'recorded', 1799140458206, NULL, NULL, NULL);
INSERT INTO events VALUES (489, 'rpx_dcyb8tj7d3hnbrkyt07sqb70', NULL, 'pending', 'recorded', 1799140458535, NULL, NULL, NULL);
INSERT INTO events VALUES (490, 'rnw_dcyb8tnyf7vk5a747f63dzdv', NULL, 'pending', 'recorded', 1799140458711, NULL, NULL, NULL);
INSERT INTO events VALUES (491, 'ntc_dcyb8tma6c9gzccz88h1k5dq', NULL, 'pending', 'recorded', 1799140458858, NULL, NULL, NULL);
INSERT INTO events VALUES (492, 'ntc_dcyb8tx41zbjhgtdtpkv0zct', NULL, 'pending', 'recorded', 1799140459024, NULL, NULL, NULL);
INSERT INTO events VALUES (493, 'em_dcyb8tz1150ze928vmmztkay', NULL, 'pending', 'recorded', 1799140459136, NULL, NULL, NULL);
INSERT INTO events VALUES (494, 'em_dcyb8trtf6vscf4mxchm0wa4', NULL, 'pending', 'recorded', 1799140459136, NULL, NULL, NULL);
INSERT INTO events VALUES (495, 'ntc_dcyb8txkajfkwrbtd0ybzzth', NULL, 'pending', 'recorded', 1799140459242, NULL, NULL, NULL);
INSERT INTO events VALUES (496, 'ntc_dcyb8txkajfkwrbtd0ybzzth', 'pending', 'enqueued', 'published', 1799140459352, NULL, NULL, NULL);
INSERT INTO events VALUES (497, 'ntc_dcyb8txkajfkwrbtd0ybzzth', 'enqueued', 'processing', 'claimed', 1799140459454, NULL, NULL, NULL);
INSERT INTO events VALUES (498, 'ntc_dcyb8tsa1f2y0n7t28zqmaw7', NULL, 'pending', 'recorded', 1799140459638, NULL, NULL, NULL);
INSERT INTO events VALUES (499, 'ntc_dcyb8tsa1f2y0n7t28zqmaw7', 'pending', 'enqueued', 'published', 1799140459690, NULL, NULL, NULL);

-- suppressions: recipient_hash, family, reason, until, lifted_at, created_at, fact_at, news_at, outbox_id, spares_from, complained_about
INSERT INTO suppressions VALUES ('19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'complained', NULL, NULL, 1799136083509, 1799136083407, 1799136083407, 'ntc_dcya6kqbnytectd6mdan21ph', 0, 'notice');
INSERT INTO suppressions VALUES ('2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'manual', 1801728084524, 1799136084708, 1799136084569, 1799136084569, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'manual', 1801728084432, NULL, 1799136084467, 1799136084467, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'unsubscribed', NULL, NULL, 1799136460948, 1799136460948, NULL, 'ann_dcya9j29msp4z6zgg3e52929', NULL, NULL);
INSERT INTO suppressions VALUES ('dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'bounced', NULL, NULL, 1799136083047, 1799136083003, 1799136083003, 'ntc_dcya6kqah83cayrxng0gb396', NULL, NULL);

-- pauses: scope, reason, until, strikes, probe_token, created_at, set_by
INSERT INTO pauses VALUES ('*', 'maintenance', 1799147669741, 1, NULL, 1799140470006, 'operator');
INSERT INTO pauses VALUES ('invitation', 'wrong_content', 1799154478666, 1, NULL, 1799136478693, 'operator');
INSERT INTO pauses VALUES ('report', 'domain_not_verified', 1799140156703, 1, NULL, 1799140096703, 'system');

-- pace: name, next_free_at
INSERT INTO pace VALUES ('resend', 1799140095630);
INSERT INTO pace VALUES ('cloudflare', 1799140096706);
INSERT INTO pace VALUES ('domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', 1799140096779);

-- parking: hash, source, reason, body, body_bytes, times, first_seen_at, last_seen_at, origin, state, closed_at
INSERT INTO parking VALUES ('9f782537bae9360cd37d6fc38c14348f2b22a014da8b2464acefd764813d1b71', 'receipts', 'receipt_time_invalid', '', 239, 1, 1799078440860, 1799078440860, 'msg_1', 'replayed', 1799136074631);
INSERT INTO parking VALUES ('row-ntc_dcya6np4t568m75wz5s7mcgs', 'outbox', 'letter_unreadable', '', 0, 1, 1799136447230, 1799136447230, 'ntc_dcya6np4t568m75wz5s7mcgs', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-refused', 'letterbox', 'address_at_missing', '', 0, 1, 1799136454540, 1799136454540, 'letter-refused', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-discarded', 'letterbox', 'address_at_missing', '', 0, 1, 1799136454770, 1799136454770, 'letter-discarded', 'discarded', 1799136455297);
INSERT INTO parking VALUES ('box-letter-mended', 'letterbox', 'address_at_missing', '', 0, 1, 1799136455075, 1799136455075, 'letter-mended', 'replayed', 1799136455639);
INSERT INTO parking VALUES ('7edb72264a9479687ade70a6ca84e217b4df6ab97262b0fe472b1944db25406f', 'queue', 'envelope_unreadable', 'no envelope', 11, 1, 1799136455832, 1799136455832, NULL, 'parked', NULL);
INSERT INTO parking VALUES ('33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'queue', 'envelope_kind_unknown', '', 29, 1, 1799136455832, 1799136455832, NULL, 'discarded', 1799136456171);
INSERT INTO parking VALUES ('36f3a9271dbc52f1f4e3d4ed35d792a8b4395bb410edf63125fe4294a4fe207b', 'receipts', 'receipt_type_unknown', '{"type":"email.of_a_new_kind","created_at":"2027-01-05T08:07:36.316Z","data":{"email_id":"2023eedd-e035-40bd-887b-4b44d4e2fc34","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dcya6k11ev4ry2w86r45dynt"}}}', 233, 1, 1799136456342, 1799136456342, 'msg_10', 'parked', NULL);
INSERT INTO parking VALUES ('a01e6253494151fe80017cfb3d22ff13042b5420cbba8781597a4458a756577d', 'receipts', 'receipt_time_invalid', '{"type":"email.delivered","created_at":"2027-01-06T14:07:36.443Z","data":{"email_id":"2023eedd-e035-40bd-887b-4b44d4e2fc34","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dcya6k11ev4ry2w86r45dynt"}}}', 229, 1, 1799136456477, 1799136456477, 'msg_11', 'parked', NULL);

-- relay_health: id, last_tick_at, published, settled, remaining, broker_error
INSERT INTO relay_health VALUES (1, 1799140080383, 7, 0, 0, NULL);

-- receipts: event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, outbox_id, processed_at, is_exact, details
INSERT INTO receipts VALUES ('msg_1', 'delivered', NULL, 1799186439577, 1799136074700, 'resend', 'main', '43d4b3b9-5682-4099-bc08-6f9af15f7a50', 'ntc_dcrcb2t113gj5rrse68t21sa', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 0, 'ntc_dcrcb2t113gj5rrse68t21sa', 1799136074700, 0, NULL);
INSERT INTO receipts VALUES ('msg_12', 'delivered', NULL, 1799136478172, 1799136478200, 'resend', 'main', '134199dc-0a8f-425b-88df-46a11a0b1f39', 'em_dcya9nhkbf3gszmm3g44znkr', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 0, 'em_dcya9nhkbf3gszmm3g44znkr', 1799136478200, 0, NULL);
INSERT INTO receipts VALUES ('msg_13', 'clicked', NULL, 1799136478320, 1799136478337, 'resend', 'main', '674e48cc-f291-44b8-9bc5-73b56e6a18b0', 'em_dcya9mnp7srf7skyfg0dwhzy', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 0, 'em_dcya9mnp7srf7skyfg0dwhzy', 1799136478337, 0, '{"ipAddress":"192.0.2.1","link":"https://www.example.org/news","userAgent":"A browser"}');
INSERT INTO receipts VALUES ('msg_14', 'clicked', NULL, 1799136478584, 1799136478625, 'resend', 'main', '9bd94bc9-a48c-4a4e-8168-0aa96c057658', 'rnw_dcya9mrt8c28qrenz7v4mbad', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 0, 'rnw_dcya9mrt8c28qrenz7v4mbad', 1799136478625, 0, '{"link":"https://www.example.org/cancel/shop_renewal"}');
INSERT INTO receipts VALUES ('msg_15', 'delivered', NULL, 1799140097440, 1799140097536, 'resend', 'main', '24c456d0-735b-4b66-bc26-57f4be2ae0b4', NULL, '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 0, NULL, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_2', 'scheduled', NULL, 1799136079343, 1799136079653, 'resend', 'main', '423881fc-dca7-4350-a074-9a9ea07047ab', 'ntc_dcya6k4gq6kwcgk9am8ky5cb', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 0, 'ntc_dcya6k4gq6kwcgk9am8ky5cb', 1799136079653, 0, NULL);
INSERT INTO receipts VALUES ('msg_3', 'sent', NULL, 1799136080237, 1799136080308, 'resend', 'main', '6d4cff24-3c07-46f1-844c-bfa615b82a61', 'ntc_dcya6ke0cgdxqv6mqbnhptj3', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 0, 'ntc_dcya6ke0cgdxqv6mqbnhptj3', 1799136080308, 0, NULL);
INSERT INTO receipts VALUES ('msg_4', 'delayed', NULL, 1799136080932, 1799136080938, 'resend', 'main', '5489a4d5-4ca1-41d9-9913-c0d21a0c2085', 'ntc_dcya6kfxa29qgn4tv43yy5cw', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 0, 'ntc_dcya6kfxa29qgn4tv43yy5cw', 1799136080938, 0, NULL);
INSERT INTO receipts VALUES ('msg_5', 'delivered', NULL, 1799136081324, 1799136081368, 'resend', 'main', '4090ac6b-c7f2-4274-b755-6017f87190ca', 'ntc_dcya6kba7q425epk12n2bqmd', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 0, 'ntc_dcya6kba7q425epk12n2bqmd', 1799136081368, 0, NULL);
INSERT INTO receipts VALUES ('msg_6', 'failed', NULL, 1799136081891, 1799136081906, 'resend', 'main', 'ca45414d-48db-4706-9b6c-6b5f8b7f4cb2', 'ntc_dcya6k8ybdzn19g2ag7hzv6d', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 0, 'ntc_dcya6k8ybdzn19g2ag7hzv6d', 1799136081906, 0, NULL);
INSERT INTO receipts VALUES ('msg_7', 'suppressed', NULL, 1799136082498, 1799136082522, 'resend', 'main', 'a7cc3130-3b20-48b7-bad3-d3cf8ff09e70', 'ntc_dcya6kkcv7pnrcq8w40y9v80', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 0, 'ntc_dcya6kkcv7pnrcq8w40y9v80', 1799136082522, 0, NULL);
INSERT INTO receipts VALUES ('msg_8', 'bounced', 'permanent', 1799136083003, 1799136083047, 'resend', 'main', '6c208096-88dd-4b39-ba37-7ff1cae42709', 'ntc_dcya6kqah83cayrxng0gb396', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 0, 'ntc_dcya6kqah83cayrxng0gb396', 1799136083047, 0, '{"message":"no such mailbox","subType":"General"}');
INSERT INTO receipts VALUES ('msg_9', 'complained', NULL, 1799136083407, 1799136083509, 'resend', 'main', '9e02896a-3fc0-4784-8720-8dfd2ea3b17d', 'ntc_dcya6kqbnytectd6mdan21ph', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 0, 'ntc_dcya6kqbnytectd6mdan21ph', 1799136083509, 0, NULL);

-- suppression_history: seq, recipient_hash, family, change, reason, until, outbox_id, at
INSERT INTO suppression_history VALUES (1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'suppressed', 'bounced', NULL, 'ntc_dcya6kqah83cayrxng0gb396', 1799136083047);
INSERT INTO suppression_history VALUES (2, '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'suppressed', 'complained', NULL, 'ntc_dcya6kqbnytectd6mdan21ph', 1799136083509);
INSERT INTO suppression_history VALUES (3, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'suppressed', 'manual', 1801728084432, NULL, 1799136084467);
INSERT INTO suppression_history VALUES (4, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'suppressed', 'manual', 1801728084524, NULL, 1799136084569);
INSERT INTO suppression_history VALUES (5, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'lifted', 'manual', 1801728084524, NULL, 1799136084708);
INSERT INTO suppression_history VALUES (6, 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'suppressed', 'unsubscribed', NULL, 'ann_dcya9j29msp4z6zgg3e52929', 1799136460948);

-- operator_log: seq, at, operator, action, subject, result, note, was, selection, chain
INSERT INTO operator_log VALUES (1, 1799136074631, '06e55b63', 'parking_replayed', '9f782537bae9360cd37d6fc38c14348f2b22a014da8b2464acefd764813d1b71', 'replayed', 'its time has come', 'parked', NULL, '460e07119fa63a82b48896dcfd7c276c28f2b85338f731734325b897b86e7d9f');
INSERT INTO operator_log VALUES (2, 1799136075027, '06e55b63', 'unknown_resolve', 'ntc_dcxn3378fqe5030v423k1vq2', 'sent', 'seen at the provider', 'unknown', NULL, '2db4a957e6798b87d8423494bf00692c4afa8711bdb0d84f187f73cff3706cef');
INSERT INTO operator_log VALUES (3, 1799136075268, '06e55b63', 'unknown_resolve', 'cmp_dcxn33n6wftw2jz21d1frk3e', 'sent', 'seen at the provider', 'unknown', NULL, '576ce8040a83f3eecf90bdf0f52c0b540d19f6a479b085dea76c7f0cf81eb6b0');
INSERT INTO operator_log VALUES (4, 1799136075572, '06e55b63', 'unknown_resolve', 'ntc_dcxn334d3zebd4p06vhfw0cn', 'not_sent', 'seen at the provider', 'unknown', NULL, '5d48fc68f8b906b5139b9b8e6b8c38f7bcca10f1e4bd636573da1e94e3dfaccd');
INSERT INTO operator_log VALUES (5, 1799136075837, '06e55b63', 'unknown_resolve', 'ntc_dcxn33dn8sx4283me8ay32h6', 'send_again', 'seen at the provider', 'unknown', NULL, '33b9051578e94ab664a56389d09ecc50cc85326da23494f879228b21c166b426');
INSERT INTO operator_log VALUES (6, 1799136084467, '06e55b63', 'recipient_suppressed', '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'asked by phone', NULL, NULL, 'bfe472714320a27dcae9ff6ba438a26db5e09ecaba9c4f1cb3fe3f6f8150d893');
INSERT INTO operator_log VALUES (7, 1799136084569, '06e55b63', 'recipient_suppressed', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked by phone', NULL, NULL, '18b29a1e28b2b4ee102fedb4676281c16e5a524a9adb65df7599646d05b1cf05');
INSERT INTO operator_log VALUES (8, 1799136084708, '06e55b63', 'suppression_lifted', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked again', 'manual', NULL, 'e4211a542ee5f94d48d86018d914909d3bb4bc480eb2c394568a86d9aed20427');
INSERT INTO operator_log VALUES (9, 1799136448726, '06e55b63', 'person_forgotten', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'forgotten', 'asked by phone', NULL, NULL, '75c7c31de7f653c807baa56c06f90e59cc5f5a51a47e1db0dfe9ab8ad6edcf52');
INSERT INTO operator_log VALUES (10, 1799136450607, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'fdfbecc7c092ddbb5b47d2f9bf62474436618b8ef7ed63730fc7e4c155a31b18');
INSERT INTO operator_log VALUES (11, 1799136455297, '06e55b63', 'parking_discarded', 'box-letter-discarded', 'discarded', 'not needed', 'parked', NULL, '24e8be70a3eff24208869e6c22fbc57b350aff1804b9eb4dead9fdaaa5b0ae05');
INSERT INTO operator_log VALUES (12, 1799136455526, '06e55b63', 'parking_replayed', 'box-letter-mended', 'read_again', NULL, 'parked', NULL, '34be1aa64ab354c94f6583b39660aa10d0e452f718f0a509f80c756c88accc38');
INSERT INTO operator_log VALUES (13, 1799136456171, '06e55b63', 'parking_discarded', '33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'discarded', 'it was a test', 'parked', NULL, 'ae384d7e5e29037614fa22450f37628e557d44146f44deeda4638cfdfb102c00');
INSERT INTO operator_log VALUES (14, 1799136476482, '06e55b63', 'mail_sent_again', 'ntc_dcya9mfhts6qfwghmt4btsba', 'other_address', NULL, 'sent', NULL, '27d118da1c75dc5661a14ebe2fb3848c882167c6f2d97e27afb7e24c445d4038');
INSERT INTO operator_log VALUES (15, 1799136476650, '06e55b63', 'mail_sent_again', 'rpx_dcxn33m3x25aeqy0zxn334aj', 'same_address', NULL, 'dead_letter', NULL, 'a20222729bc04933b1e3b89806a40a3837d5181a2282e10bbb2c1db6bed1d6f5');
INSERT INTO operator_log VALUES (16, 1799136478693, '06e55b63', 'pause_set', 'invitation', 'wrong_content', 'a wrong link', NULL, '{"until":"2027-01-05T13:07:58.666Z"}', '55bc329470f68b4077323f21bd6b056a7390c4a237732b94e0a8f80ec8e37c3a');
INSERT INTO operator_log VALUES (17, 1799140470006, '06e55b63', 'pause_set', '*', 'maintenance', NULL, NULL, '{"until":"2027-01-05T11:14:29.741Z"}', NULL);
INSERT INTO operator_log VALUES (18, 1799140470233, '06e55b63', 'pause_set', '*', 'reputation', NULL, 'maintenance', '{"until":"2027-01-05T10:14:30.179Z"}', NULL);

-- letter_secrets: fact, outbox_id
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dcya9j3f6n5b43dhdbbfk6vz');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dcya9j3f6n5b43dhdbbfk6vz');
INSERT INTO letter_secrets VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'rnw_dcya9kv046nmpx74mq37425j');
INSERT INTO letter_secrets VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'rnw_dcya9kv046nmpx74mq37425j');
INSERT INTO letter_secrets VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'rnw_dcya9kws8res6txzwr91yxz1');
INSERT INTO letter_secrets VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'rnw_dcya9kws8res6txzwr91yxz1');
INSERT INTO letter_secrets VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'rnw_dcya9mrt8c28qrenz7v4mbad');
INSERT INTO letter_secrets VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'rnw_dcya9mrt8c28qrenz7v4mbad');
INSERT INTO letter_secrets VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'rnw_dcya9mtmvdmxn0xc6ts80g6c');
INSERT INTO letter_secrets VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'rnw_dcya9mtmvdmxn0xc6ts80g6c');
INSERT INTO letter_secrets VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'rnw_dcya9nw0zj4drg7d5ay4xhqs');
INSERT INTO letter_secrets VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'rnw_dcya9nw0zj4drg7d5ay4xhqs');
INSERT INTO letter_secrets VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'rnw_dcya9nzwbbxzvjwq5xmf3q2w');
INSERT INTO letter_secrets VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'rnw_dcya9nzwbbxzvjwq5xmf3q2w');
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dcyb8tnyf7vk5a747f63dzdv');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dcyb8tnyf7vk5a747f63dzdv');

-- replays: seq, request, batch, mode, fresh, known, changed, at
INSERT INTO replays VALUES (1, 'ntc_dcya6nk1xsmtyqpmc4eg7h45', 'old-system', 'backfill', 1, 0, 0, 1799136086188);
INSERT INTO replays VALUES (2, 'ntc_dcya6nq36rhk87vkxdfv4wd1', 'backlog', 'send', 1, 1, 0, 1799136086370);

-- tallies: name, family, value, request
INSERT INTO tallies VALUES ('duplicate', 'emails', 1, 'em_dcya9pqm3kee0emm1z9hs026');
INSERT INTO tallies VALUES ('duplicate', 'notice', 2, 'ntc_dcya9pq96nczw9nkg0e3t97q');
INSERT INTO tallies VALUES ('expired', 'notice', 1, 'ntc_dcya6naah2mr276kskdjny5m');
INSERT INTO tallies VALUES ('suppressed', 'announcement', 1, 'ann_dcya9ke6fz42w9138vz09t1e');
INSERT INTO tallies VALUES ('suppressed', 'notice', 1, 'ntc_dcya6mragfn6d41r5atewqjt');

-- attachments: outbox_id, position, body, object
INSERT INTO attachments VALUES ('em_dcyb5zp5623n5kdxxy63q27h', 0, '{"filename":"large.txt","stored":{"bytes":65537,"key":"stored/em_dcyb5zp5623n5kdxxy63q27h/0","sha256":"ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"}}', 'stored/em_dcyb5zp5623n5kdxxy63q27h/0');
INSERT INTO attachments VALUES ('em_dcyb5zp5623n5kdxxy63q27h', 1, '{"content":"bm8gcGljdHVyZQ==","contentId":"logo","filename":"logo.png"}', NULL);
INSERT INTO attachments VALUES ('rpt_dcya6em50c42kbtc4hxn44e9', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dcya9g7v3tgf0wft755kprgp', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dcya9gcvsvhxcyxxc12nrqf7', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dcyb6018w321a55za6mka09h', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dcxn33egxd4023qzaz92p61j', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dcxn33m3x25aeqy0zxn334aj', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dcya9q7g7x2w3rx756fw36vc', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dcyb8tj7d3hnbrkyt07sqb70', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);

-- leads: email, name, organisation, phone, first_seen_at, last_seen_at
INSERT INTO leads VALUES ('demo-visitor@example.com', 'Ada', 'Example Ltd', '+49 30 1234', 1799136450796, 1799136450796);
INSERT INTO leads VALUES ('bare-demo@example.com', 'Ada', NULL, NULL, 1799136462661, 1799136462661);
INSERT INTO leads VALUES ('shop-demo@example.com', 'Ada', NULL, NULL, 1799136466894, 1799136466894);
INSERT INTO leads VALUES ('blog-demo@example.com', 'Ada', NULL, NULL, 1799136471166, 1799136471166);

-- form_submissions: id, form, email, fields, received_at, request
INSERT INTO form_submissions VALUES ('form-demo-visitor', 'demo_request', 'demo-visitor@example.com', '{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234"}', 1799136450796, 'req_ybk0f00wtjd5s6mpe3tx20xfsc');
INSERT INTO form_submissions VALUES ('form-pledged', 'pledge', 'pledged@example.com', '{"amount":"49.90","beneficiary":"The library","currency":"EUR","email":"pledged@example.com","name":"Ada"}', 1799136451080, 'req_0w624pb4ttn79jh69y0a2ymvcg');
INSERT INTO form_submissions VALUES ('form-undecided', 'application', 'undecided@example.com', '{"email":"undecided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799136451265, 'req_9ybeey1jk2xe51fr1b5fa2g0jg');
INSERT INTO form_submissions VALUES ('form-decided', 'application', 'decided@example.com', '{"email":"decided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799136451418, 'req_8wwk6215bgf0pq71v191nr1jh0');
INSERT INTO form_submissions VALUES ('form-bare-pledge', 'pledge', 'bare-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"bare-pledge@example.com","name":"Ada"}', 1799136462483, 'req_c734k9746ffq1g09dxw0t8hanw');
INSERT INTO form_submissions VALUES ('form-bare-demo', 'demo_request', 'bare-demo@example.com', '{"email":"bare-demo@example.com","name":"Ada"}', 1799136462661, 'req_1arxf26zn14844qc0qa31ay4r4');
INSERT INTO form_submissions VALUES ('form-shop-pledge', 'pledge', 'shop-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"shop-pledge@example.com","name":"Ada"}', 1799136466589, 'req_pxgezf3p82zyv0pt8ypm1vf8j8');
INSERT INTO form_submissions VALUES ('form-shop-demo', 'demo_request', 'shop-demo@example.com', '{"email":"shop-demo@example.com","name":"Ada"}', 1799136466894, 'req_s53w7j1q6ahbd10h6rj6bta9g4');
INSERT INTO form_submissions VALUES ('form-blog-pledge', 'pledge', 'blog-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"blog-pledge@example.com","name":"Ada"}', 1799136470911, 'req_ajgsa49we1zyzt48bycdmjvj7r');
INSERT INTO form_submissions VALUES ('form-blog-demo', 'demo_request', 'blog-demo@example.com', '{"email":"blog-demo@example.com","name":"Ada"}', 1799136471166, 'req_wq6m76egxcy0k15mv9hawh6t4g');
INSERT INTO form_submissions VALUES ('form-page-pledge', 'pledge', 'page-pledge@example.com', '{"amount":"7","beneficiary":"The library","currency":"EUR","email":"page-pledge@example.com","name":"Ada"}', 1799136474688, 'req_2szzp4sfn3270qmx71ffht6p1g');

-- applications: seq, id, email, name, programme, message, received_at, decision, round, decided_at, outbox_id
INSERT INTO applications VALUES (1, 'form-undecided', 'undecided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799136451265, NULL, 0, NULL, NULL);
INSERT INTO applications VALUES (2, 'form-decided', 'decided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799136451418, 'accepted', 1, 1799136451718, 'dec_dcya9gx6sxknv3acvz30j1yr');

-- invitations: seq, id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id
INSERT INTO invitations VALUES (1, 'cf2b536d11276de05a2749f0d649d19c', 'programme-invited', 'Mentoring', 'invited@example.com', 'Ada', 'Grace', 1799136451966, 'inv_dcya9gyyfs5g419r8s3aj57t');
INSERT INTO invitations VALUES (2, '862bf418b2435085cfc904cd28a4bd88', 'bare_programme', 'Mentoring', 'bare-invited@example.com', NULL, 'Grace', 1799136462891, 'inv_dcya9knghpc0dww7r7fcz8c4');
INSERT INTO invitations VALUES (3, '21ccff8237e0d671b765e1cd64535e10', 'shop_programme', 'Mentoring', 'shop-invited@example.com', NULL, 'Grace', 1799136467214, 'inv_dcya9mt7eew427vaxg3r3s1w');
INSERT INTO invitations VALUES (4, '0b7118b06fad9793602ec7b20be89ab3', 'blog/blog_programme', 'Mentoring', 'blog-invited@example.com', NULL, 'Grace', 1799136471389, 'inv_dcya9ns2z9e0gk0reb3vsn5a');
INSERT INTO invitations VALUES (5, 'a1f992b708f1e4072310d69c3f26b0fc', 'programme-in_paused_family', 'Mentoring', 'in-paused-family@example.com', 'Ada', 'Grace', 1799136478840, 'inv_dcya9qq4j4dctk635w8hnswz');

-- pledges: id, email, name, amount, currency, beneficiary, recorded_at, outbox_id
INSERT INTO pledges VALUES ('form-pledged', 'pledged@example.com', 'Ada', '49.90', 'EUR', 'The library', 1799136451080, 'plg_dcya9gv2kdzwqft0g3b8es8m');
INSERT INTO pledges VALUES ('form-bare-pledge', 'bare-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799136462483, 'plg_dcya9kphejpazjpt99sypwfs');
INSERT INTO pledges VALUES ('form-shop-pledge', 'shop-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799136466589, 'plg_dcya9mgwmm6198qayhra99ar');
INSERT INTO pledges VALUES ('form-blog-pledge', 'blog-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799136470911, 'plg_dcya9njekmnvr7nk3d989934');
INSERT INTO pledges VALUES ('form-page-pledge', 'page-pledge@example.com', 'Ada', '7', 'EUR', 'The library', 1799136474688, 'plg_dcya9ph2wfd6h8zdxpm0j4v3');

-- letterbox: seq, id, intent, created_at, closed_at, outbox_id, secret, refused, edits
INSERT INTO letterbox VALUES (1, 'letter-adopted', '', 1799136453372, 1799136453487, 'ntc_dcya9hdjvxjhc6jywf69049k', NULL, NULL, 0);
INSERT INTO letterbox VALUES (2, 'letter-refused', '{"family":"notice","idempotencyKey":"letter_refused","to":"nobody","content":{"subject":"The mail \"letter_refused\"","text":"Good news."}}', 1799136454444, 1799136454540, NULL, NULL, 'address_at_missing', 0);
INSERT INTO letterbox VALUES (3, 'letter-discarded', '', 1799136454658, 1799136454770, NULL, NULL, 'address_at_missing', 1);
INSERT INTO letterbox VALUES (4, 'letter-mended', '', 1799136454972, 1799136455639, 'ntc_dcya9hxbrrf08j3013w8qk27', NULL, NULL, 1);
INSERT INTO letterbox VALUES (5, 'letter-waiting', '{"family":"notice","idempotencyKey":"letter_waiting","to":"letter-waiting@example.com","content":{"subject":"The mail \"letter_waiting\"","text":"Good news."}}', 1799140470356, NULL, NULL, NULL, NULL, 0);

-- alarms: code, figure, since, seen_at, told_at, told_figure, unheard
INSERT INTO alarms VALUES ('outcomes_unknown', 3, 1799136072018, 1799140080383, 1799136072018, 2, 2);
INSERT INTO alarms VALUES ('mails_dropped', 1, 1799136447086, 1799140080383, 1799136447086, 1, 2);
INSERT INTO alarms VALUES ('input_parked', 4, 1799136457574, 1799140080383, 1799136457574, 4, 2);
INSERT INTO alarms VALUES ('dead_letters', 1, 1799136457574, 1799140080383, 1799136457574, 1, 2);
INSERT INTO alarms VALUES ('rows_late', 3600809, 1799140080383, 1799140080383, 1799140080383, 3600809, 2);
INSERT INTO alarms VALUES ('webhook_fails', 9, 1799140080383, 1799140080383, 1799140080383, 9, 2);
INSERT INTO alarms VALUES ('sending_paused', 1, 1799140096703, 1799140096703, 1799140096703, 1, 2);

-- reconciliations: day, at, recorded, counted, sent, heard, strays, owed, accepted
INSERT INTO reconciliations VALUES (1798934400000, 1799049610106, 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799020800000, 1799136070700, 12, 12, 0, 0, 0, 6, NULL);

-- pauses_behind: scope, reason, until, created_at
INSERT INTO pauses_behind VALUES ('*', 'reputation', 1799144070179, 1799140470233);

-- operator_orders: id, at, changes
INSERT INTO operator_orders VALUES ('copy-of-a-dead-letter', 1799136476621, 2560);
INSERT INTO operator_orders VALUES ('copy-of-a-sent-mail', 1799136476292, 2540);
INSERT INTO operator_orders VALUES ('pause-invitations', 1799136478693, 2655);

-- samples: at, seen_at, late_ms, sent
INSERT INTO samples VALUES (1799049600000, 1799049617222, 5284, 0);
INSERT INTO samples VALUES (1799056800000, 1799056817817, 7205879, 0);
INSERT INTO samples VALUES (1799064000000, 1799064020178, 14408240, 0);
INSERT INTO samples VALUES (1799071200000, 1799071222880, 21610942, 0);
INSERT INTO samples VALUES (1799078400000, 1799078430249, 28818311, 0);
INSERT INTO samples VALUES (1799136000000, 1799136473845, 86458762, 51);
INSERT INTO samples VALUES (1799139600000, 1799140080383, 3600809, 0);

-- provider_requests: id, mails, body, created_at
INSERT INTO provider_requests VALUES ('sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown@example.com","subject":"The mail \"unknown\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcxn32yzv62pb8nq4r3y2gw2.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcxn32yzv62pb8nq4r3y2gw2"}]}', 1799049612904);
INSERT INTO provider_requests VALUES ('sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown-then-sent-again@example.com","subject":"The mail \"unknown_then_sent_again\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcxn33dn8sx4283me8ay32h6.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcxn33dn8sx4283me8ay32h6"}]}', 1799049613970);
INSERT INTO provider_requests VALUES ('sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient@example.com","subject":"The report \"dead_recipient\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dcxn33egxd4023qzaz92p61j.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dcxn33egxd4023qzaz92p61j"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799049614901);
INSERT INTO provider_requests VALUES ('sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient-copied@example.com","subject":"The report \"dead_recipient_copied\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dcxn33m3x25aeqy0zxn334aj.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dcxn33m3x25aeqy0zxn334aj"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799049614901);
INSERT INTO provider_requests VALUES ('bat_6qvzfc84esn28f3nvv1v9dkq9w', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dcxn33n6wftw2jz21d1frk3e.7dF_uIudenel1oMk_ppmlQ>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dcxn33n6wftw2jz21d1frk3e.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dcxn33n6wftw2jz21d1frk3e"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dcxn33kq1zsmbgnxyp1seyrf.0LmZ4WGyftkApjMHAOWd9g>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dcxn33kq1zsmbgnxyp1seyrf.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dcxn33kq1zsmbgnxyp1seyrf"}]}]', 1799049616335);
INSERT INTO provider_requests VALUES ('sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-unknown@example.com","subject":"The report \"bound_unknown\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dcya9gcvsvhxcyxxc12nrqf7.stored"},"attachments":[{"filename":"report.csv","type":"text/csv","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799136450073);
INSERT INTO provider_requests VALUES ('sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-alone@example.com","subject":"The mail \"frozen_alone\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcya9qv1ypy85g5xzdp2czx9.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcya9qv1ypy85g5xzdp2czx9"}]}', 1799140080418);
INSERT INTO provider_requests VALUES ('bat_b8xgjzwagxw8c4t6xx5bmdpv4g', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dcya9qsbwpy2btpstjpfsmav.FP7auN_t7SvONpmtnV842g>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dcya9qsbwpy2btpstjpfsmav.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dcya9qsbwpy2btpstjpfsmav"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dcya9qrfhv2d5xk8m9xaynbb.HKPGjOPdiZXYrAJjOVuxlQ>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dcya9qrfhv2d5xk8m9xaynbb.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dcya9qrfhv2d5xk8m9xaynbb"}]}]', 1799140080418);
INSERT INTO provider_requests VALUES ('sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"answer-lost@example.com","subject":"The mail \"answer_lost\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcyb5yvh706vy8hzt8jxy4p6.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcyb5yvh706vy8hzt8jxy4p6"}]}', 1799140092407);
INSERT INTO provider_requests VALUES ('sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"retry@example.com","subject":"The mail \"retry\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcyb5z6fhkna1457jdr9wf7e.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcyb5z6fhkna1457jdr9wf7e"}]}', 1799140093311);
INSERT INTO provider_requests VALUES ('sealpost-em_dcyb5zp5623n5kdxxy63q27h-0', 1, '{"from":"mail@example.org","to":"large-file@example.com","subject":"The mail \"large_file\"","text":"Good news.","headers":{"Message-ID":"<em_dcyb5zp5623n5kdxxy63q27h.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"em_dcyb5zp5623n5kdxxy63q27h"}],"attachments":[{"filename":"large.txt","content":"\u0000file stored/em_dcyb5zp5623n5kdxxy63q27h/0 65537 ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"},{"filename":"logo.png","content_id":"logo","content":"bm8gcGljdHVyZQ=="}]}', 1799140095266);
INSERT INTO provider_requests VALUES ('sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-frozen@example.com","subject":"The report \"bound_frozen\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dcyb6018w321a55za6mka09h.stored"},"attachments":[{"filename":"report.csv","type":"text/csv","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799140096515);

-- outbox_recipients: outbox_id, position, is_to, recipient_hash, domain_hash
INSERT INTO outbox_recipients VALUES ('ntc_dcya9pvyxfawnvg79basm1wp', 0, 1, '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcya9pvyxfawnvg79basm1wp', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcya9pvyxfawnvg79basm1wp', 2, 0, '21591367110f2b6c39ddb7ea607801b197b5f3624c7349a379ccdd87679ec0dc', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcya9pvyxfawnvg79basm1wp', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcya9pvyxfawnvg79basm1wp', 4, 0, '4560af80348976fcabc4a110a566762daeb7119defebcce404cd49a7398cbc1d', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcyb8tx41zbjhgtdtpkv0zct', 0, 1, 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcyb8tx41zbjhgtdtpkv0zct', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcyb8tx41zbjhgtdtpkv0zct', 2, 0, '9da23ecc146941501036eac655ca5eba0d15145e7a52cc69d2602799e2f9b74c', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcyb8tx41zbjhgtdtpkv0zct', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dcyb8tx41zbjhgtdtpkv0zct', 4, 0, 'bb2324affc804f8e0abf78d7955180730d70f5f7c3dec5aee7197286c21f3637', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');

-- outbox_feed: id, kept_after, webhook_after, webhook_since
INSERT INTO outbox_feed VALUES (1, 4, 499, 1798358112945);

-- outbox_deliveries: event_seq, endpoint, since, tries, next_try_at, lease_token, last_error
INSERT INTO outbox_deliveries VALUES (373, 'blog', 1799136470937, 4, 1799140527599, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (377, 'blog', 1799136471246, 4, 1799140537068, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (388, 'blog', 1799136471952, 3, 1799140493510, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (389, 'blog', 1799136471952, 4, 1799140528123, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (390, 'blog', 1799136471952, 4, 1799140522796, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (394, 'blog', 1799136472760, 3, 1799140492375, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (395, 'blog', 1799136472760, 4, 1799140503115, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (398, 'blog', 1799136473693, 4, 1799140501043, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (439, 'blog', 1799136478221, 4, 1799140509273, NULL, 'http_500');

-- outbox_rates: day, family, sent, delivered, bounced, complained, timed, waited_ms, in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d
INSERT INTO outbox_rates VALUES (-1, 'announcement', 1, 0, 0, 0, 1, 1171, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'application_decision', 1, 0, 0, 0, 1, 1158, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'campaign', 3, 0, 0, 0, 2, 3022, 0, 0, 0, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'demo_request_visitor', 4, 0, 0, 0, 4, 4596, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'emails', 16, 2, 0, 0, 16, 18717, 0, 1, 4, 16, 16, 16, 16, 16, 16, 16);
INSERT INTO outbox_rates VALUES (-1, 'invitation', 4, 0, 0, 0, 4, 4778, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'notice', 22, 3, 1, 1, 21, 385194, 0, 2, 11, 17, 20, 20, 20, 20, 21, 21);
INSERT INTO outbox_rates VALUES (-1, 'pledge_receipt', 5, 0, 0, 0, 5, 5390, 0, 0, 3, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (-1, 'renewal_notice', 4, 1, 0, 0, 4, 7230, 0, 0, 0, 2, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'report', 1, 0, 0, 0, 1, 440, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'report_test', 1, 0, 0, 0, 1, 1262, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20814, 'notice', 1, 1, 0, 0, 1, 867, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20823, 'announcement', 1, 0, 0, 0, 1, 1171, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20823, 'application_decision', 1, 0, 0, 0, 1, 1158, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20823, 'campaign', 3, 0, 0, 0, 2, 3022, 0, 0, 0, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20823, 'demo_request_visitor', 4, 0, 0, 0, 4, 4596, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20823, 'emails', 16, 2, 0, 0, 16, 18717, 0, 1, 4, 16, 16, 16, 16, 16, 16, 16);
INSERT INTO outbox_rates VALUES (20823, 'invitation', 4, 0, 0, 0, 4, 4778, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20823, 'notice', 21, 2, 1, 1, 20, 384327, 0, 2, 10, 16, 19, 19, 19, 19, 20, 20);
INSERT INTO outbox_rates VALUES (20823, 'pledge_receipt', 5, 0, 0, 0, 5, 5390, 0, 0, 3, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20823, 'renewal_notice', 4, 1, 0, 0, 4, 7230, 0, 0, 0, 2, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20823, 'report', 1, 0, 0, 0, 1, 440, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20823, 'report_test', 1, 0, 0, 0, 1, 1262, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1);

-- outbox_rates_position: id, counted
INSERT INTO outbox_rates_position VALUES (1, 465);

-- sqlite_sequence: name, seq
INSERT INTO sqlite_sequence VALUES ('events', 499);
INSERT INTO sqlite_sequence VALUES ('suppression_history', 6);
INSERT INTO sqlite_sequence VALUES ('outbox', 104);
INSERT INTO sqlite_sequence VALUES ('operator_log', 18);
INSERT INTO sqlite_sequence VALUES ('replays', 2);
INSERT INTO sqlite_sequence VALUES ('applications', 2);
INSERT INTO sqlite_sequence VALUES ('invitations', 5);
INSERT INTO sqlite_sequence VALUES ('letterbox', 5);

CREATE INDEX outbox_due ON outbox (relay_at, seq) WHERE relay_at IS NOT NULL;
CREATE INDEX outbox_prunable ON outbox (settled_at) WHERE settled_at IS NOT NULL AND pruned_at IS NULL;
CREATE INDEX outbox_unreadable ON outbox (family, template, seq) WHERE status = 'dead_letter' AND dead_class = 'pipeline';
CREATE UNIQUE INDEX outbox_message ON outbox (provider, provider_scope, provider_message_id)
  WHERE provider_message_id IS NOT NULL;
CREATE INDEX attempts_of_row ON attempts (outbox_id, opened_at);
CREATE INDEX events_of_row ON events (outbox_id, seq);
CREATE TRIGGER outbox_moved AFTER UPDATE OF status, claim_token, next_attempt_at ON outbox
WHEN OLD.status <> NEW.status
  OR OLD.claim_token IS NOT NEW.claim_token
  OR OLD.next_attempt_at IS NOT NEW.next_attempt_at
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, OLD.status, NEW.status, NEW.cause, NEW.updated_at);
END;
CREATE UNIQUE INDEX outbox_resends ON outbox (resend_of) WHERE resend_of IS NOT NULL;
CREATE INDEX outbox_unknown ON outbox (seq) WHERE status = 'unknown' AND resolved_at IS NULL;
CREATE INDEX outbox_dead ON outbox (seq) WHERE status = 'dead_letter';
CREATE INDEX outbox_look_up ON outbox (look_up_at, seq) WHERE status = 'unknown' AND resolved_at IS NULL;
CREATE INDEX outbox_resolved ON outbox (resolved_at) WHERE resolved_at IS NOT NULL AND letter_gone = 0;
CREATE INDEX receipts_of_row ON receipts (outbox_id, at) WHERE outbox_id IS NOT NULL;
CREATE INDEX receipts_unprocessed ON receipts (outbox_id) WHERE outbox_id IS NOT NULL AND processed_at IS NULL;
CREATE INDEX receipts_waiting ON receipts (message_id) WHERE outbox_id IS NULL;
CREATE INDEX receipts_waiting_since ON receipts (received_at) WHERE outbox_id IS NULL;
CREATE INDEX receipts_old ON receipts (received_at);
CREATE INDEX suppression_history_of ON suppression_history (recipient_hash, seq);
CREATE TRIGGER suppressions_made AFTER INSERT ON suppressions BEGIN
  INSERT INTO suppression_history (recipient_hash, family, change, reason, until, outbox_id, at)
  VALUES (NEW.recipient_hash, NEW.family, 'suppressed', NEW.reason, NEW.until, NEW.outbox_id, NEW.created_at);
END;
CREATE TRIGGER suppressions_changed AFTER UPDATE ON suppressions
WHEN OLD.lifted_at IS NOT NEW.lifted_at OR OLD.until IS NOT NEW.until OR OLD.reason <> NEW.reason
BEGIN
  INSERT INTO suppression_history (recipient_hash, family, change, reason, until, outbox_id, at)
  VALUES (NEW.recipient_hash, NEW.family, CASE WHEN NEW.lifted_at IS NULL THEN 'suppressed' ELSE 'lifted' END,
    NEW.reason, NEW.until, NEW.outbox_id, coalesce(NEW.lifted_at, NEW.created_at));
END;
CREATE INDEX parking_open ON parking (first_seen_at, hash) WHERE state = 'parked';
CREATE INDEX operator_log_of ON operator_log (subject, seq);
CREATE TRIGGER outbox_news AFTER UPDATE OF delivery ON outbox
WHEN NEW.delivery IS NOT NULL AND OLD.delivery IS NOT NEW.delivery
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, NEW.status, NEW.status, 'delivery_' || NEW.delivery, NEW.updated_at);
END;
CREATE TRIGGER outbox_resolved_by AFTER UPDATE OF resolved_at ON outbox
WHEN OLD.resolved_at IS NULL AND NEW.resolved_at IS NOT NULL
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, NEW.status, NEW.status, NEW.cause, NEW.updated_at);
END;
CREATE TRIGGER outbox_not_understood AFTER UPDATE OF status ON outbox
WHEN NEW.status = 'dead_letter' AND NEW.dead_class = 'pipeline' AND OLD.status <> 'dead_letter'
BEGIN
  INSERT INTO parking (hash, source, reason, body, body_bytes, origin, first_seen_at, last_seen_at)
  VALUES ('row-' || NEW.id, 'outbox', NEW.cause, '', 0, NEW.id, NEW.updated_at, NEW.updated_at)
  ON CONFLICT (hash) DO UPDATE SET reason = excluded.reason, times = times + 1,
    last_seen_at = excluded.last_seen_at, state = 'parked', closed_at = NULL;
END;
CREATE TRIGGER outbox_understood AFTER UPDATE OF status ON outbox
WHEN OLD.status = 'dead_letter' AND NEW.status <> 'dead_letter'
BEGIN
  UPDATE parking SET state = 'replayed', closed_at = NEW.updated_at
  WHERE hash = 'row-' || NEW.id AND state = 'parked';
END;
CREATE INDEX parking_closed ON parking (closed_at, hash) WHERE state <> 'parked';
CREATE INDEX outbox_due_single ON outbox (relay_at, seq)
  WHERE relay_at IS NOT NULL AND (bulk = 0 OR doubts > 0 OR status IN ('enqueued', 'processing'));
CREATE INDEX outbox_due_bulk ON outbox (family, relay_at, seq)
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry');
CREATE INDEX outbox_paused ON outbox (family, seq) WHERE status = 'retry' AND cause = 'paused';
CREATE INDEX pace_full ON pace (next_free_at);
CREATE INDEX outbox_send_id ON outbox (send_id) WHERE send_id IS NOT NULL AND relay_at IS NOT NULL;
CREATE INDEX letter_secrets_of_row ON letter_secrets (outbox_id);
CREATE INDEX replays_of ON replays (batch, seq);
CREATE TRIGGER outbox_recorded AFTER INSERT ON outbox BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, replay_batch, at)
  VALUES (NEW.id, NULL, NEW.status, NEW.cause, NEW.replay_batch, NEW.created_at);
END;
CREATE INDEX parking_bodies ON parking (last_seen_at, hash) WHERE state = 'parked' AND source = 'receipts' AND body <> '';
CREATE INDEX outbox_admitted ON outbox (family, domain_hash, goes_alone)
  WHERE bulk = 1 AND status IN ('enqueued', 'processing');
CREATE TRIGGER attempts_keep_to_the_batch BEFORE INSERT ON attempts
WHEN (SELECT o.request_id FROM outbox o WHERE o.id = NEW.outbox_id) IS NOT NEW.request_id
BEGIN
  SELECT raise(ABORT, 'an attempt beside the batch');
END;
CREATE TRIGGER attempts_opened AFTER INSERT ON attempts BEGIN
  UPDATE outbox SET
    doubts = (SELECT count(*) FROM attempts a WHERE a.outbox_id = NEW.outbox_id AND a.ruled_out_at IS NULL
      AND (a.outcome IS NULL OR a.outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))),
    window_anchor_at = (SELECT min(a.opened_at) FROM attempts a WHERE a.outbox_id = NEW.outbox_id
      AND a.request_id IS outbox.request_id
      AND (a.outcome IS NULL OR a.outcome NOT IN ('throttled', 'not_sent')))
  WHERE id = NEW.outbox_id;
END;
CREATE TRIGGER attempts_closed AFTER UPDATE OF outcome, ruled_out_at ON attempts BEGIN
  UPDATE outbox SET
    doubts = (SELECT count(*) FROM attempts a WHERE a.outbox_id = NEW.outbox_id AND a.ruled_out_at IS NULL
      AND (a.outcome IS NULL OR a.outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))),
    window_anchor_at = (SELECT min(a.opened_at) FROM attempts a WHERE a.outbox_id = NEW.outbox_id
      AND a.request_id IS outbox.request_id
      AND (a.outcome IS NULL OR a.outcome NOT IN ('throttled', 'not_sent')))
  WHERE id = NEW.outbox_id;
END;
CREATE INDEX form_submissions_of ON form_submissions (email, received_at);
CREATE INDEX applications_undecided ON applications (seq) WHERE decision IS NULL;
CREATE INDEX invitations_of ON invitations (programme_id, seq);
CREATE INDEX letterbox_waiting ON letterbox (seq) WHERE closed_at IS NULL;
CREATE INDEX letterbox_unknown ON letterbox (closed_at) WHERE refused = 'family_unknown';
CREATE TRIGGER letter_refused AFTER UPDATE OF refused ON letterbox WHEN NEW.refused IS NOT NULL
BEGIN
  INSERT INTO parking (hash, source, reason, body, body_bytes, origin, first_seen_at, last_seen_at)
  VALUES ('box-' || NEW.id, 'letterbox', NEW.refused, '', 0, NEW.id, NEW.closed_at, NEW.closed_at)
  ON CONFLICT (hash) DO UPDATE SET reason = excluded.reason, times = times + 1,
    last_seen_at = excluded.last_seen_at, state = 'parked', closed_at = NULL;
END;
CREATE TRIGGER letter_adopted AFTER UPDATE OF outbox_id ON letterbox WHEN NEW.outbox_id IS NOT NULL
BEGIN
  UPDATE parking SET state = 'replayed', closed_at = NEW.closed_at WHERE hash = 'box-' || NEW.id AND state = 'parked';
END;
CREATE TRIGGER letter_discarded AFTER UPDATE OF state ON parking WHEN NEW.source = 'letterbox' AND NEW.state = 'discarded'
BEGIN
  UPDATE letterbox SET intent = '' WHERE id = NEW.origin AND outbox_id IS NULL;
END;
CREATE INDEX outbox_undelivered ON outbox (settled_at, seq)
  WHERE status = 'sent' AND pruned_at IS NULL AND (delivery IS NULL OR delivery IN ('scheduled', 'sent', 'delayed'));
CREATE INDEX outbox_unreached ON outbox (settled_at, seq)
  WHERE (status IN ('failed', 'suppressed', 'expired') OR delivery IN ('failed', 'suppressed', 'bounced'));
CREATE INDEX outbox_recipient ON outbox (recipient_hash, seq);
CREATE INDEX operator_log_unlinked ON operator_log (seq) WHERE chain IS NULL;
CREATE TRIGGER operator_log_stays BEFORE UPDATE ON operator_log
WHEN OLD.chain IS NOT NULL OR NEW.seq IS NOT OLD.seq OR NEW.at IS NOT OLD.at OR NEW.operator IS NOT OLD.operator
  OR NEW.action IS NOT OLD.action OR NEW.subject IS NOT OLD.subject OR NEW.result IS NOT OLD.result
  OR NEW.note IS NOT OLD.note OR NEW.was IS NOT OLD.was OR NEW.selection IS NOT OLD.selection
BEGIN
  SELECT raise(IGNORE);
END;
CREATE INDEX operator_orders_old ON operator_orders (at);
CREATE INDEX outbox_held ON outbox (family, seq) WHERE status = 'retry' AND cause = 'held';
CREATE INDEX outbox_other_account ON outbox (provider, provider_scope, seq)
  WHERE status = 'retry' AND cause = 'provider_scope_changed';
CREATE INDEX outbox_due_domain ON outbox (family, domain_hash, relay_at, seq)
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry');
CREATE INDEX outbox_owed ON outbox (max(created_at, kept_until, coalesce(not_before, 0)))
  WHERE relay_at IS NOT NULL AND cause NOT IN ('held', 'paused', 'outside_hours')
    AND (bulk = 0 OR doubts > 0 OR status = 'enqueued');
CREATE TRIGGER outbox_owed_again AFTER UPDATE OF cause ON outbox
WHEN NEW.relay_at IS NOT NULL AND (OLD.relay_at IS NULL
  OR (OLD.cause IN ('held', 'paused', 'outside_hours') AND NEW.cause NOT IN ('held', 'paused', 'outside_hours')))
BEGIN
  UPDATE outbox SET kept_until = NEW.updated_at WHERE seq = NEW.seq;
END;
CREATE INDEX events_settled ON events (seq) WHERE from_status = 'processing' AND to_status IN ('sent', 'failed');
CREATE TRIGGER outbox_recorded_too_late AFTER INSERT ON outbox WHEN NEW.status = 'expired'
BEGIN
  INSERT INTO tallies (name, family, value, request) VALUES (NEW.status, NEW.family, 1, NEW.id)
  ON CONFLICT (name, family) DO UPDATE SET value = value + 1, request = excluded.request;
END;
CREATE TRIGGER outbox_kept_back AFTER UPDATE OF status ON outbox
WHEN NEW.status IN ('expired', 'suppressed') AND OLD.status <> NEW.status
BEGIN
  INSERT INTO tallies (name, family, value, request) VALUES (NEW.status, NEW.family, 1, NEW.id)
  ON CONFLICT (name, family) DO UPDATE SET value = value + 1, request = excluded.request;
END;
CREATE TRIGGER letter_edited AFTER UPDATE OF intent ON letterbox WHEN NEW.intent IS NOT OLD.intent AND NEW.outbox_id IS NULL
BEGIN
  UPDATE letterbox SET edits = edits + 1 WHERE seq = NEW.seq;
END;
CREATE TRIGGER letter_ids_end_where_they_end BEFORE INSERT ON letterbox WHEN length(CAST(NEW.id AS BLOB)) <> length(NEW.id)
BEGIN
  SELECT raise(ABORT, 'the id of a letter holds a NUL');
END;
CREATE INDEX outbox_sent ON outbox (settled_at, seq, family) WHERE status = 'sent';
CREATE INDEX outbox_tries ON outbox (next_attempt_at) WHERE status = 'retry';
CREATE INDEX outbox_failing ON outbox (last_error)
  WHERE relay_at IS NOT NULL AND attempt_count >= 3 AND last_error IS NOT NULL;
CREATE INDEX invitations_by_email ON invitations (email);
CREATE INDEX outbox_request ON outbox (request_id, settled_at) WHERE request_id IS NOT NULL;
CREATE INDEX outbox_claimed ON outbox (claim_token) WHERE claim_token IS NOT NULL;
CREATE TRIGGER requests_stay BEFORE UPDATE OF request_id, request_sha256 ON outbox
WHEN OLD.request_sha256 IS NOT NULL
  AND (NEW.request_id IS NOT OLD.request_id OR NEW.request_sha256 IS NOT OLD.request_sha256)
  AND (NEW.request_sha256 IS NOT NULL OR OLD.doubts > 0 OR EXISTS (SELECT 1 FROM outbox m
    WHERE m.request_id = OLD.request_id AND (m.doubts > 0 OR m.status IN ('sent', 'unknown'))))
BEGIN
  SELECT raise(ABORT, 'a request that may have been accepted');
END;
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
CREATE VIEW bulk_waiting AS SELECT * FROM outbox
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry');
CREATE INDEX outbox_closing ON outbox (not_after)
  WHERE relay_at IS NOT NULL AND bulk = 1 AND doubts = 0 AND status IN ('pending', 'retry') AND not_after IS NOT NULL;
CREATE VIEW open_mails AS SELECT *, max(created_at, kept_until, coalesce(not_before, 0)) AS owed_since,
  max(created_at, kept_until, coalesce(not_before, 0), coalesce(next_attempt_at, 0)) AS due_since
  FROM outbox WHERE relay_at IS NOT NULL;
CREATE VIEW owed_mails AS SELECT *, max(created_at, kept_until, coalesce(not_before, 0)) AS owed_since FROM outbox
  WHERE relay_at IS NOT NULL AND cause NOT IN ('held', 'paused', 'outside_hours')
    AND (bulk = 0 OR doubts > 0 OR status = 'enqueued');
CREATE VIEW paused_mails AS SELECT * FROM outbox WHERE status = 'retry' AND cause = 'paused';
CREATE VIEW possible_attempts AS SELECT * FROM attempts
  WHERE ruled_out_at IS NULL AND (outcome IS NULL OR outcome IN ('accepted', 'ambiguous', 'in_progress', 'payload_conflict'));
CREATE VIEW unreached_mails AS SELECT * FROM outbox
  WHERE (status IN ('failed', 'suppressed', 'expired') OR delivery IN ('failed', 'suppressed', 'bounced'));
CREATE INDEX outbox_emails ON outbox (app, seq) WHERE via_emails = 1 AND pruned_at IS NULL;
CREATE INDEX outbox_batch_of ON outbox (batch_of) WHERE batch_of IS NOT NULL AND relay_at IS NOT NULL;
CREATE INDEX outbox_recipients_by_hash ON outbox_recipients (recipient_hash);
CREATE INDEX attachments_by_object ON attachments (object) WHERE object IS NOT NULL;
CREATE INDEX outbox_deliveries_due ON outbox_deliveries (endpoint, next_try_at);
CREATE INDEX outbox_deliveries_failing ON outbox_deliveries (since) WHERE last_error IS NOT NULL;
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
CREATE INDEX outbox_waiting ON outbox (recipient_hash, family) WHERE settled_at IS NULL;
CREATE TRIGGER outbox_feed_ordinary_receipt AFTER INSERT ON receipts
WHEN NEW.processed_at IS NOT NULL AND NEW.news NOT IN ('scheduled', 'sent') AND EXISTS (SELECT 1 FROM outbox_feed)
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, news, receipt_id)
  SELECT id, status, status, coalesce(NEW.detail, NEW.news), NEW.processed_at, NEW.news, NEW.event_id
  FROM outbox WHERE id = NEW.outbox_id;
END;
CREATE INDEX outbox_copies ON outbox (copy_of) WHERE copy_of IS NOT NULL;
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
