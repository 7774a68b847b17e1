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
  CONSTRAINT members_have_a_place CHECK ((request_position IS NULL) = (request_id IS NULL)), goes_alone INTEGER NOT NULL DEFAULT 0 CHECK (goes_alone IN (0, 1)), called_off_at INTEGER, claims_before INTEGER NOT NULL DEFAULT 0, kept_until INTEGER NOT NULL DEFAULT 0, app TEXT, via_emails INTEGER NOT NULL DEFAULT 0, batch_of TEXT, left_out TEXT, copy_of TEXT, app_tokens TEXT, search_text TEXT,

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
  error TEXT, provider_message_id TEXT, ruled_out_at INTEGER, request_id TEXT, reply TEXT,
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
  processed_at INTEGER, is_exact INTEGER NOT NULL DEFAULT 0, details TEXT, is_refusal INTEGER NOT NULL DEFAULT 0,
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
CREATE TABLE outbox_refusals (
  app TEXT NOT NULL,
  -- The code of the first wrong field, or else of the refusal. Never a text from outside.
  code TEXT NOT NULL,
  -- Mails, or requests that were not passed on.
  count INTEGER NOT NULL,
  first_at INTEGER NOT NULL,
  last_at INTEGER NOT NULL,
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
) STRICT;
CREATE TABLE outbox_changes (
  seq INTEGER PRIMARY KEY,
  name TEXT NOT NULL,
  -- The row's primary key, as a JSON list.
  key TEXT NOT NULL,
  bytes INTEGER NOT NULL
) STRICT;

-- schema_migrations: version, name, sha256, serves_from, applied_at
INSERT INTO schema_migrations VALUES (1, '0001_outbox', 'a530ef61710f1c9ef7e415d926735e3ea533d5f51e770d5f71a754f98ced5467', 1, 1798425721197);
INSERT INTO schema_migrations VALUES (2, '0002_hearing_back', 'ead6fd3bb5bc81424fafaad4c67b7a60297a8e7abe3d5c3821887c8766254491', 1, 1798425721197);
INSERT INTO schema_migrations VALUES (3, '0003_time_and_identity', '5addb77ae807fe60030c8a76a31c936b0410a2658089e08da9b6fdb5d637caee', 1, 1798425721197);
INSERT INTO schema_migrations VALUES (4, '0004_flows', '3d03b8377341ab5a222e184a7f8f4b83a93f6f7f9a41e8a303aad2d7c1332e84', 1, 1798425721197);
INSERT INTO schema_migrations VALUES (5, '0005_operate', '64463ef7d4fef757f1ce8bdaf81f8972475d5e00dd79d55f2af8c8053b36e938', 1, 1798425721197);
INSERT INTO schema_migrations VALUES (6, '0006_look_for', '210cf8cdebd80f396446525603d006642392967f39ba77afa6db6004875a2aca', 1, 1798425721197);
INSERT INTO schema_migrations VALUES (7, '0007_requests', '91ec0edbdb04ad6a44d3118d0748f88414edaf1439b35e475449af67f3624ed8', 7, 1798425721197);
INSERT INTO schema_migrations VALUES (8, '0008_whole_messages', 'fffd1b114fbe7e6f4870e0f73821d063f25c0281aeb16d6f11b228c83bad3cb2', 7, 1798425721197);
INSERT INTO schema_migrations VALUES (9, '0009_events_for_apps', '95ce18f33a2f7fdf454efe536a0a1ff36efcc25e4dad859263acb6ba77c69255', 7, 1798425721197);
INSERT INTO schema_migrations VALUES (10, '0010_fewer_writes', '6fe25788c7c70e0563ab7b54110ac5e4ff1a9495257cad54961754b22e500ea5', 7, 1798425721197);
INSERT INTO schema_migrations VALUES (11, '0011_support', '7104f8483df3737f6c649fbf80d85ea7afb8646b642e27562cb5e721b363747f', 7, 1798425721197);
INSERT INTO schema_migrations VALUES (12, '0012_owners_and_refusals', '587b77441c6213df8e87fc64975cb2ca63d4ee671e9e8ae2ec5596577b125aca', 7, 1798425721197);
INSERT INTO schema_migrations VALUES (13, '0013_refusals', 'b54fd0a9d8ebe461e175d6b8cb87277a02eed409ef06692c1add5c98b82fd361', 7, 1798425721197);
INSERT INTO schema_migrations VALUES (14, '0014_backups', 'e9f6f8367d4eab6405dca53fa5ad7583dfc5c99218ccffef64b4f161a6ba45ee', 7, 1798425721197);
INSERT INTO schema_migrations VALUES (15, '0015_support_answers', 'b270923cec00bffad26c2de88ccba636246cfe2780946cfd23ec23625b032e4f', 7, 1798425721197);

-- outbox: seq, id, family, template, template_version, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, dead_class, delivery, claim_token, claim_expires_at, claim_count, suspect, lone_claim, lone_deaths, attempt_count, publish_count, relay_at, next_attempt_at, not_before, not_after, doubts, window_anchor_at, letter_bytes, request_sha256, request_bytes, provider, provider_scope, provider_message_id, last_error, created_at, updated_at, settled_at, pruned_at, delivery_at, delivery_rank, delivery_detail, resend_of, resolved_at, look_up_at, look_ups, letter_gone, priority, bulk, domain_hash, send_id, replay_batch, request_id, request_position, goes_alone, called_off_at, claims_before, kept_until, app, via_emails, batch_of, left_out, copy_of, app_tokens, search_text
INSERT INTO outbox VALUES (1, 'ntc_dcsph1680fjd9h09k65tssy8', 'notice', NULL, NULL, 0, 0, '97f9d0f17f2e978897312a7ed9634387003210b8fe87b1b157d57c804f51278f', 1, 'k1', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1798531204547, 123, 'f5c9b474993bcb9ba675a40eac521df99537e56ead00461a5b63b0b14c30a3fd', 325, 'resend', 'main', 'e4b698b8-51a9-4291-a5ec-bb1d44b7c14c', NULL, 1798531204104, 1799308808994, 1798531204688, 1799222403271, 1799359212242, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (2, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'notice', NULL, NULL, 0, 0, 'bce4efaefd6c7625e1310a56dc3435030f71837c6e7658d16c4cd7d3cec880d6', 1, 'k1', '60b5c00f7d9b3ef189e9b98d3936dd1319e5a93b71bde6e37986af26695eb420', 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799222403906, 109, '82a4d882b3e72c555445c3e2ed64fbb3a01bbe0ff0a52b8e600bb1fd7ec47049', 311, 'resend', 'main', NULL, 'provider_window_closed', 1799222403677, 1799308807744, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown@example.com the mail "unknown"');
INSERT INTO outbox VALUES (3, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'notice', NULL, NULL, 0, 0, '43cd5d694be9706a8c19d417a8ab54ec1e6d10dc796b6d245d86a591d8562ba3', 1, 'k1', '948c4967e464bd6aea3d84c1a7d5d79d1b06825ec6f6fe6dcc4b2f3afd2fedb1', 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799222403906, 129, '78bb2f03ef9307372dcaa5c9cbb48d4499bbb5b16a54f908ebd5a97c37e543b1', 331, 'resend', 'main', '2e1be911-455f-4f05-b453-195c052c289a', NULL, 1799222403734, 1799308809085, 1799308809085, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent@example.com the mail "unknown_then_sent"');
INSERT INTO outbox VALUES (4, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'notice', NULL, NULL, 0, 0, 'a0dfd36baa1f84001376ca9dc4afd008c2251c633c369378385fcd399a4cfcc4', 1, 'k1', '8a0b66fe631446237492bb7714f433bb8710fe4331fa8b1ed73a9a716dada763', 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 'failed', 'verdict_not_sent', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 0, 1799222403906, 137, '1c7a5bd1aa38bea6072a7f39177f869772e7cd80a6cec26e140f6f200dd9527c', 339, 'resend', 'main', NULL, 'verdict_not_sent', 1799222403776, 1799308809225, 1799308809225, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-not-sent@example.com the mail "unknown_then_not_sent"');
INSERT INTO outbox VALUES (5, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'notice', NULL, NULL, 0, 0, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799222404601, 141, '790a9fa3ff9f14262b447ac7404dec8991996059f7dc5e41396e9300e58b335b', 343, 'resend', 'main', NULL, 'provider_window_closed', 1799222403823, 1799308809269, NULL, NULL, NULL, NULL, NULL, NULL, 1799308809269, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent-again@example.com the mail "unknown_then_sent_again"');
INSERT INTO outbox VALUES (6, 'rpx_dcyz90zg4har8z5cph8608hp', 'report_test', NULL, NULL, 0, 0, '54e735c93a4205381a9cbf2e6d47cd53947a25ab728cf7b25f3e00302352b1e3', 1, 'k1', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799222404601, 241, '5bde7f2dfea4f29cc9ba1c295807b4d16dbaeaa39355f9eb598cddb40238e220', 445, 'resend', 'main', NULL, 'security_error', 1799222403924, 1799251211981, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient@example.com the report "dead_recipient"');
INSERT INTO outbox VALUES (7, 'rpx_dcyz9145qc41frmc899mprxn', 'report_test', NULL, NULL, 0, 0, 'f81fdbb05e21d338118afa7fa7ef60cbf540b402a165bf9ba00877dd2b0887cd', 1, 'k1', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799222404601, 255, '5dac32e6343dd2cfceb16746ef2c5abbf789b3ee5a31ebeff368ba3e8a9d4333', 459, 'resend', 'main', NULL, NULL, 1799222404032, 1799309188045, 1799309188045, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"');
INSERT INTO outbox VALUES (8, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'campaign', NULL, NULL, 0, 0, '1bf2a254c7181fe0d34246702a5c3f6e5634b59728b55b0ffd229b4fc1d4165f', 1, 'k1', '7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444', 'sealpost-aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799222405396, 107, '1de95e690cc736b81186d4be34c3fd0b6106df3278781e8e61ddad65b4f19092', 477, 'resend', 'main', '567c7051-12f6-40b2-837e-ab685b27a9a8', NULL, 1799222405095, 1799308809164, 1799308809164, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', 0, 0, NULL, 0, 1799222405267, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-one@example.com spring');
INSERT INTO outbox VALUES (9, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'campaign', NULL, NULL, 0, 0, '9c9a7c23ef150d9444a082224f07923a9f223443d0a4446728405b70d5a7ee5e', 1, 'k1', '26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d', 'sealpost-c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1799222405396, 109, '1de95e690cc736b81186d4be34c3fd0b6106df3278781e8e61ddad65b4f19092', 479, 'resend', 'main', NULL, 'provider_window_closed', 1799222405095, 1799308807744, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', 1, 0, NULL, 0, 1799222405267, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-other@example.com spring');
INSERT INTO outbox VALUES (10, 'rpt_dczmc0ydj1j6c4d25absvsj4', 'report', NULL, NULL, 0, 0, '5a9fef0d7ad76438dd5efed8e198095001c5aef373bddf3dd5c2829e700a0b47', 1, 'k2', '3144ba13184c3aa5624ed3507089bfaa4bee006feef5875a09b3b0a00e1799d8', 'sealpost-88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947-0', 'shadowed', 'shadow_mode', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 229, NULL, NULL, NULL, NULL, NULL, NULL, 1799308803184, 1799308803184, 1799308803184, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shadowed@example.com the report "shadowed"');
INSERT INTO outbox VALUES (11, 'ntc_dczmc0yb801m6s3s73t8dajd', 'notice', NULL, NULL, 0, 0, 'fdaa82e5ab44b8a0759b3955c30d5ece3d93cae99db655383913900fa8a882b3', 1, 'k2', '952e3ac153df079790a689ec5073bb9c00b9b7ff7a84c0eb10d218e324e643dc', 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308803572, 117, '32a82aa625c0047d3ba25e7b7228a98fa57d50965da1eb59a38fc6cbf908f53f', 319, 'resend', 'main', '3070358d-b9b4-48e5-894e-7ce8807e8b0b', NULL, 1799308803288, 1799308803744, 1799308803744, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 0, 0, NULL, 0, 0, 'club', 0, NULL, NULL, NULL, '["cc2585df"]', 'club-intent@example.com the mail "club_intent"');
INSERT INTO outbox VALUES (12, 'em_dczmc0tfbtxnhn9rfnbychcw', 'emails', NULL, NULL, 0, 0, '1e7f0e160d86875f9eb82672c18c2495f0af09352f4429964bee6eb0be652739', 1, 'k2', '3601ec454c371e9dcc8f2fdd8454e8da1be52ea57f78423114ba30f7392c708c', 'sealpost-em_dczmc0tfbtxnhn9rfnbychcw-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308803488, 151, '794f19803075c362abb4720b1f9e48015bc2c5eaac00e8ed3e68c4d950a18cec', 300, 'resend', 'main', '7d83d9b5-1eec-4ed3-a666-8bc9f2241c3c', NULL, 1799308803389, 1799308803576, 1799308803576, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dczmc0tfbtxnhn9rfnbychcw-0', 0, 0, NULL, 0, 0, 'club', 1, NULL, NULL, NULL, '["cc2585df"]', 'club-email@example.com the mail "club_email"');
INSERT INTO outbox VALUES (13, 'ntc_dczmc2ammyx6ppcec1a32def', 'notice', NULL, NULL, 0, 1, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308809417, 141, 'fd7b05e7ada42e60b982a0a413ce72bdc535c38a89b962c79ac1c1dd1f93625e', 343, 'resend', 'main', '6c8753a6-48d8-45e5-a892-68e1acc98b2f', NULL, 1799308809269, 1799308809497, 1799308809497, NULL, NULL, NULL, NULL, 'ntc_dcyz90zrsmv58znh2wr68mt0', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (14, 'ntc_dczmc2dm7sgyss3seskphzds', 'notice', NULL, NULL, 0, 0, 'd46c06958e36402b5d9c9e8805d45b2ddfcbafa9e023a24f0f32e416997dc767', 1, 'k2', '9f520f495c1c1e97ade7f3dab340faf9b48a528b0d59667d2f15e7857d827c93', 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308809836, 103, 'fb71215f0b8629422a34d75df97e164c55a2d8343faf64b9650a735b9ebf1654', 305, 'resend', 'main', '21c80319-ae17-43e0-8c9c-63ff29b6e169', NULL, 1799308809649, 1799308810144, 1799308810144, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent@example.com the mail "sent"');
INSERT INTO outbox VALUES (15, 'ntc_dczmc2bqgd4m9tpcfgp424yy', 'notice', NULL, NULL, 0, 0, '1469386818d63f383efda5499f16ee7a5d4c86d8a77978da78479cbb869b80c4', 1, 'k2', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 'sent', 'accepted', NULL, 'scheduled', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308809836, 123, '1e636f1dc584bf58797e5abb99bf2a429cd7a7c609ec4af93dff1a407f2887b8', 325, 'resend', 'main', 'b4d23819-656e-4640-b117-c3a67ad8b899', NULL, 1799308809717, 1799308810471, 1799308810144, NULL, 1799308810419, 0, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-scheduled@example.com the mail "sent_scheduled"');
INSERT INTO outbox VALUES (16, 'ntc_dczmc2f07s63f3d0x9tys99c', 'notice', NULL, NULL, 0, 0, 'ab62562cc6f8b36d94929511826210c3402a699be2af182abafdd82a4c081419', 1, 'k2', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 'sent', 'accepted', NULL, 'sent', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308810354, 113, 'a21eb34281842b5d6e94a9187033fd70e97e68120afa5667a55ce5c10be74d5a', 315, 'resend', 'main', 'ff2149a1-0a6c-4894-b064-a22c62153ef1', NULL, 1799308809771, 1799308811801, 1799308811621, NULL, 1799308811796, 1, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-sent@example.com the mail "sent_sent"');
INSERT INTO outbox VALUES (17, 'ntc_dczmc2ccrnghw9eyperjcgrv', 'notice', NULL, NULL, 0, 0, 'a159584c4ef4168b3c19fa4f20912013ab9602ba14e9abf06e1a577732416688', 1, 'k2', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308810354, 119, '33505467436e1e6bd7258ab0367da9da6b30d25e2a18597a5a49d5f81b8bfcb7', 321, 'resend', 'main', 'c67a85b5-659c-4591-8711-870ac6c8ef0b', NULL, 1799308809833, 1799308811949, 1799308811621, NULL, 1799308811944, 2, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delayed@example.com the mail "sent_delayed"');
INSERT INTO outbox VALUES (18, 'ntc_dczmc29gnpc5y1evfmgna8kq', 'notice', NULL, NULL, 0, 0, 'd7364433b83c517bc23e65f1c833b58a76fdd8c0e526a79d1bb8057635c54d8e', 1, 'k2', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308810354, 123, 'a1900afa4db1772091b268b70e0a4ba340476ab50b22e9aac1eb863b81dca8cd', 325, 'resend', 'main', 'd1433a81-2c14-4abb-8fae-95ced8e7a915', NULL, 1799308809885, 1799308812085, 1799308811621, NULL, 1799308812078, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delivered@example.com the mail "sent_delivered"');
INSERT INTO outbox VALUES (19, 'ntc_dczmc2cvvhnn8nqfyb2bg214', 'notice', NULL, NULL, 0, 0, '84eeb35cb7ee6eaa00aa5fd3c42e08cb4fb64735fcbaa9e25dc1364828bc683f', 1, 'k2', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 'sent', 'accepted', NULL, 'failed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308810354, 117, '1452ee97f9844f600064b0cf53b55e212f622565e67b17e6db955e673cdbefed', 319, 'resend', 'main', 'de4eea1f-1e97-4972-8f7e-db2f1c0c7989', NULL, 1799308809938, 1799308812213, 1799308811621, NULL, 1799308812208, 4, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-failed@example.com the mail "sent_failed"');
INSERT INTO outbox VALUES (20, 'ntc_dczmc2pcn9m0d7zqpqp06yex', 'notice', NULL, NULL, 0, 0, 'b1841ab78cf06a5dfa523e59ea3db216368a57e59523126e2d3841d505dfe963', 1, 'k2', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 'sent', 'accepted', NULL, 'suppressed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308810354, 125, '76eae8900ecd57a0939a2f155dfcc3a85aa3a53dc0913abff9ed68258ef9c1fd', 327, 'resend', 'main', 'ebfe5b8b-7749-4934-885e-7e7bbcb65b56', NULL, 1799308810001, 1799308812378, 1799308811621, NULL, 1799308812361, 5, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-suppressed@example.com the mail "sent_suppressed"');
INSERT INTO outbox VALUES (21, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 'notice', NULL, NULL, 0, 0, 'ed52d25def269b909dc2d38108518c97976250903c59daee480f63f686d03652', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308810354, 119, 'b5bd39b16ef939b7840542ec83c9ba252dc545d6efcf6c303e6baa2801012d13', 321, 'resend', 'main', 'ba12cdfa-7643-4840-a4a3-bea9462a4247', NULL, 1799308810092, 1799308812541, 1799308811621, NULL, 1799308812532, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "sent_bounced"');
INSERT INTO outbox VALUES (22, 'ntc_dczmc2qn4r7w3t747s14gjve', 'notice', NULL, NULL, 0, 0, '0ed67fb435cff8d8e02745e9a265204f12c4ef89b1346c0cc5090efaffa885fe', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 'sent', 'accepted', NULL, 'complained', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308810354, 125, 'bda637ebb00924866cf2224c8374578cc5e2e5b270273bfa8f7e453fb4a0e284', 327, 'resend', 'main', 'aa08b5c8-c627-4873-87f5-3315b9cb9fcf', NULL, 1799308810172, 1799308812702, 1799308811621, NULL, 1799308812681, 7, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "sent_complained"');
INSERT INTO outbox VALUES (23, 'ntc_dczmc3651en6hgxs7xprangh', 'notice', NULL, NULL, 0, 0, '8fac583c00f0653a65a4cfbeb9c55e4e0fa447e360adccc1de48e9ee0b37ca64', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799308812805, 1799308812992, 1799308812992, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "suppressed"');
INSERT INTO outbox VALUES (24, 'ntc_dczmc39k3rxpzeg06wf84azb', 'notice', NULL, NULL, 0, 0, '56436a858f5d4bf81963ac42aa179a7308758950de59aa85df6a830b48fb0f45', 1, 'k2', '717b226947327217d78859f83f0428908b679c5ef034367154232a8691c2cec7', 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799308813386, 107, '730c5b422f53ccc7193d23747797b6073b73277c11761b91f7915db74d234af9', 309, 'resend', 'main', NULL, 'validation_error', 1799308813221, 1799308813440, 1799308813440, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed@example.com the mail "failed"');
INSERT INTO outbox VALUES (25, 'ntc_dczmc38pdyze7pvea51z3wg9', 'notice', NULL, NULL, 0, 0, '6adabc74a169e1b693a60f6ad253752842ab02bad15a25380f77fe5d30a57699', 1, 'k2', '31681278b47ec728cbc8f735c89836b21028bfa8c2f6fba1d266c34de8c934ad', 'sealpost-f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799305213556, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799308813574, 1799308813574, 1799308813574, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired@example.com the mail "expired"');
INSERT INTO outbox VALUES (26, 'ntc_dczmc3de2zbbe9rbd9xja2y5', 'notice', NULL, NULL, 0, 0, '6327137c3f48623eabfd6a454132b6db80103d9ce6ba2d25088fbd834bb3c230', 1, 'k2', '33d4e9ca062131df3aa7e5a421717d5d3f456f7acd5b2c9c69b3e168aafd182f', 'sealpost-2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8-0', 'canceled', 'canceled_by_producer', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1799395213616, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799308813625, 1799308813689, 1799308813689, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'canceled@example.com the mail "canceled"');
INSERT INTO outbox VALUES (27, 'ntc_dczmc3fjhw35chybhpr1sn33', 'notice', NULL, NULL, 0, 0, '', 0, 'k2', '72efe52a8f4b9607300f37b67890309f9ea9b06c0909805dc4f5d4559afb5d75', 'sealpost-165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce-0', 'external', 'backfilled', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL, 1799308813749, 1799308813749, 1799308813749, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'old-system', NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (28, 'ntc_dczmc3ct10gek9erthnyg13r', 'notice', NULL, NULL, 0, 0, '191e250b76e8073b180efb7784754ab517e1f2a12113a61810bba4921870e944', 1, 'k2', 'fe1d186a523ac1c808660a33398a861cf2149e2c06c373145de5b55fbca44d4f', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309174214, 111, '188320a8c086d88ab2d4bc0cfb29b9db954b9f37ff788a3b3aa97f72158fe8a6', 313, 'resend', 'main', '6595d9ae-7686-424c-a86d-298666ef11e7', NULL, 1799308813834, 1799309174289, 1799309174289, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'backlog', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 0, 0, NULL, 0, 1799309174053, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'replayed@example.com the mail "replayed"');
INSERT INTO outbox VALUES (29, 'ntc_dczmc3e7861hsbdbhr8engsa', 'notice', NULL, NULL, 0, 0, '4bfd75eb17c5bdd4e02d06bc5eb8359a58a3727eb441886267857722220787ac', 1, 'k2', '48fe98f20b2261184e9d62d89a121b82ffc2f058a9207bdcdd51d81290743b13', 'sealpost-882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2-0', 'dead_letter', 'letter_unreadable', 'pipeline', NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799308873901, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'letter_unreadable', 1799308813901, 1799309174214, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-pipeline@example.com the mail "dead_pipeline"');
INSERT INTO outbox VALUES (30, 'ntc_dczmexh8vpt24hzd99bpd9ee', 'notice', NULL, NULL, 0, 0, 'fe49565e652603c74fbd7ea5c0f7da5f3424396e85c5d92417f692ae7e6568ee', 1, 'k2', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309174707, 113, '3aa73baeac731329b1e1a425634c598b3e021b900e325257113abf3384536ccf', 315, 'resend', 'main', 'e0ea92ed-e298-4eed-bcfb-f6a54521f725', NULL, 1799309174524, 1799309174764, 1799309174764, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (31, 'rpt_dczmexkdw1t4x9wxqe4che1w', 'report', NULL, NULL, 0, 0, 'eeb8ac8036c95ac2bbbef0210b9b45e5f4eae111ae6761e4181c87b84afccfb0', 1, 'k2', 'a110d5ce281dab49e1ed9f0161d5ccfdfc47b07438c200fad471432d2af7ccf5', 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309175093, 233, '5cb4efe9f9378b675236502badc4698283a0dbec6f9688630ffd677ebd200715', 346, 'cloudflare', 'main', '83e9feed-a530-434f-b561-c824c326b059', NULL, 1799309174930, 1799309175144, 1799309175144, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-sent@example.com the report "bound_sent"');
INSERT INTO outbox VALUES (32, 'rpt_dczmexzj30qbaden4ptdjp4v', 'report', NULL, NULL, 0, 0, 'c55eab58a04068e71278bfcecc919e2b214fc48bbce0bcd9da81dfa344ccc7ff', 1, 'k2', '28f29a8ea6f3f87193de2ac420b793e6e0b03810e98e566c3418097b0bd774f3', 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799309175531, 239, '3d51445bed27d1fe65680fa9093d8618c84a53c59d4991a41f0bfec7d2cc1a8e', 352, 'cloudflare', 'main', NULL, 'disconnected', 1799309175290, 1799309175652, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-unknown@example.com the report "bound_unknown"');
INSERT INTO outbox VALUES (33, 'drv_dczmext6qcmgybxk2q38x18c', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'b635b78e7e496d9c61a47325cf4975bbbb1e9b0265198ccdb23a9aae4d89c001', 1, 'k2', 'a83f75ceb65b5822e9f5b04febcb402d2a088187e44c58956cba519e00f9a074', 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309176129, 116, '0f1fb47c24e6780a62d51c47680a93f5af9934770f499384aed0cfb4628aa43e', 2437, 'resend', 'main', '01410dd0-c466-4595-88f2-188d57460b98', NULL, 1799309175848, 1799309176450, 1799309176450, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada demo-visitor@example.com we received your demo request');
INSERT INTO outbox VALUES (34, 'drt_dczmexyd6nrnj72dchvkc9sw', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '74f24a1eff9a489167edd4fb9cd8b87689b5bbcd95c4ebe8fcb71271454b1874', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799316391685, 1799316391685, NULL, NULL, 0, NULL, 274, NULL, NULL, NULL, NULL, NULL, NULL, 1799309175848, 1799312791686, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799312791540, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada, example ltd');
INSERT INTO outbox VALUES (35, 'plg_dczmexw2j7fehjj78zf50j71', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '435b771ec94a375dbae5fffc793f52f787be758756d5d64185d0d20c100ac983', 1, 'k2', '14dbec867eeed211c4c7d13c5a2f933b5c61702f1b7a36dba8979c29d2c8ec02', 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309176129, 207, '5beb2bf09fb58d57c071a698ef3a1a2d8480c16c2747223019a16034d7a16a70', 3569, 'resend', 'main', '12c61624-a93a-4083-9485-f6c2592b3de8', NULL, 1799309175961, 1799309176450, 1799309176450, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada pledged@example.com thank you for your pledge of eur 49.90');
INSERT INTO outbox VALUES (36, 'dec_dczmey2760kv58wv116zxmg4', 'application_decision', 'application_decision', '907a37999852159f', 0, 0, '6d843e15c7b7cdc8d863580fba997701257ef885478b07d7134c75181fb8ea46', 1, 'k2', 'a13c4e64bb61edef04f0cb62e4ed0a7608c46b752a9dd0e07725503165c43ac6', 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309176717, 155, 'c9cb312f4795ddd1433254d78efe2faf20bae2f4e7e622a8df918a72010cd56f', 2318, 'resend', 'main', 'e4714043-7280-490b-a397-d5d5478e6df6', NULL, 1799309176190, 1799309176988, 1799309176988, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada decided@example.com your application to mentoring was accepted');
INSERT INTO outbox VALUES (37, 'inv_dczmey4y3h64pj4qy2r7qa8f', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '90308edbcfe339f6345c0787197e2029e51db3885d08ad81e7cfcf5c3b9ee53e', 1, 'k2', '7fc93a3f690ec130c89c2aaf803fdf96359ab7e73d2e46c2166b6d65ee3bd4ec', 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309176717, 217, '8a3ba36d5d2f0f7dbaf799e3be32650af52cf681bf4cdaab763658f671cfbd0d', 2875, 'resend', 'main', '32897fe7-3c8d-4016-ada8-10e489006174', NULL, 1799309176249, 1799309176988, 1799309176988, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada invited@example.com grace invites you to mentoring');
INSERT INTO outbox VALUES (38, 'ntc_dczmey91ybk5mgq8evw8mmac', 'notice', NULL, NULL, 0, 0, 'dab144a1ad30333476f0edd942da7f1dfa4a5898b159f932ec73816e0f4deebd', 1, 'k2', '7c1a6bd1f7131654506bafc264bd1b3fa884334d4ac46a4e9d3b0bb7cb25f920', 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309177340, 123, '17aa845eedded85831e2d703df2f5a8f34729c24828b9d5ffadd43e693bee79a', 325, 'resend', 'main', '4c9c4c6f-0b54-46bb-91b5-4b3e1e3908b8', NULL, 1799309177176, 1799309177380, 1799309177380, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-adopted@example.com the mail "letter_adopted"');
INSERT INTO outbox VALUES (39, 'ntc_dczmeyc65zw4hcyg312hfajm', 'notice', NULL, NULL, 0, 0, 'bc2582c8bd8dcce6d15f75e9839661386bb4236e400818f4271f5e08e7bd0c26', 1, 'k2', 'd1a62f1ff9bcc304fe05259b0cdf4d2b77c55a0dc5a7f5f164c207c62f77f949', 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309178020, 121, 'b21b0e8a8a460f67523ee204a1c1b606fc487380d5f1fc75f30c6ebe8bbd7520', 323, 'resend', 'main', '0b6f428b-2c30-4a0b-ab90-1ec926ba06ba', NULL, 1799309177833, 1799309178072, 1799309178072, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-mended@example.com the mail "letter_mended"');
INSERT INTO outbox VALUES (40, 'cmp_dczmeyk59a45edk7nypwseqa', 'campaign', NULL, NULL, 0, 0, '80417afbfe840726fface1972407408cabc47585a63d11408da71ed1980e2191', 1, 'k2', 'bccb60edd1240771a9af8f7b5607c5c95d312202b2151552d2ceb6bbf6a682f0', 'sealpost-a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309179062, 101, '305e3aef8a4c15ca166136533a14eb0779c9cc965280bea11db0164395f66356', 471, 'resend', 'main', '0506c42d-4441-4c02-bc0c-264c8cba3d5e', NULL, 1799309178615, 1799309179506, 1799309179506, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_ryf1g8perj104khbjyt5h760dg', 0, 0, NULL, 0, 1799309178923, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-one@example.com spring');
INSERT INTO outbox VALUES (41, 'cmp_dczmeyks1924m91byv5kcqva', 'campaign', NULL, NULL, 0, 0, 'b1b9d5d375ec20939296dac05728ae68decd331960af7e4280b2d563a42ae6fe', 1, 'k2', '46953b8016d2178adc0c5d51a07b1895c5b09b8372891809e784d828c0761560', 'sealpost-b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309179062, 103, '305e3aef8a4c15ca166136533a14eb0779c9cc965280bea11db0164395f66356', 473, 'resend', 'main', '00000001-4441-4c02-bc0c-264c8cba3d5e', NULL, 1799309178615, 1799309179506, 1799309179506, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_ryf1g8perj104khbjyt5h760dg', 1, 0, NULL, 0, 1799309178923, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-other@example.com spring');
INSERT INTO outbox VALUES (42, 'ann_dczmeyn26a5j1veq5s9hstxs', 'announcement', NULL, NULL, 0, 0, 'f539042e5100284449693a3fdf69239dc4c896aec3397b074223e03a7462d486', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309179062, 113, '38e2c2b21f6a23928565a64807d9250c29276027756d7c1ba23a589083d0e6db', 483, 'resend', 'main', '266d9394-3bd2-4dd7-b64f-8217996d7fef', NULL, 1799309178749, 1799309179506, 1799309179506, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 0, 0, NULL, 0, 1799309178923, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "announced"');
INSERT INTO outbox VALUES (43, 'rnw_dczmeynn8j12v0wbae813r49', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799265978612, 1799438778612, 0, 1799309179062, 250, '4a3783e0946b0d20a1712aab370701781827f736b5501b6ea9ee420d607f59df', 4077, 'resend', 'main', '935f70c5-dbbe-4b99-bf99-5e2e77679422', NULL, 1799309178828, 1799309179506, 1799309179506, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 0, 0, NULL, 0, 1799309178923, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon');
INSERT INTO outbox VALUES (44, 'ann_dczmez0as9xd2dk8nwwnhmb7', 'announcement', NULL, NULL, 0, 0, '588dc3e22d49e7cb86b67fdde5253552e133fc642df9069e102370e0f5cfd4eb', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 116, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799309180589, 1799309180841, 1799309180841, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799309180681, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "unsubscribed"');
INSERT INTO outbox VALUES (45, 'ntc_dczmezdwy87z35ezc7yk6w92', 'notice', NULL, NULL, 0, 0, 'f7335860dfe5e515d5ddff9d3aa3c9b52c0ead49be63720af919e57d59cb1a27', 1, 'k2', '86f2a05b7ab1511fd0c4eebf1f0e0eb2774c4f9a9859d148b917d9d8963b236d', 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309181459, 117, '0ae9cf7d3b151740f7e74bab2386845610191d692d8e5f2c5b080b30f02bc692', 319, 'resend', 'main', '34a767c0-2f45-45ca-b26b-9afa06369dc4', NULL, 1799309181160, 1799309181683, 1799309181683, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-intent@example.com the mail "bare_intent"');
INSERT INTO outbox VALUES (46, 'em_dczmezc7r1k5j18vtkkjgsbf', 'emails', NULL, NULL, 0, 0, 'a87f3734a54e175d0067dffc0531355450023e1f310ce00ca86d66e9fa1f4070', 1, 'k2', '288ab30697784ac19f77e6819107bcd71b06d21608baa9fd038930b67a93eed2', 'sealpost-em_dczmezc7r1k5j18vtkkjgsbf-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309181371, 151, 'ce5e0d76108039824a88863f23c2b1d955df4d1c65a18990d5aa416b7919c7d0', 300, 'resend', 'main', '1e52ccff-e6ca-4784-a1a9-ceed4fdcae57', NULL, 1799309181205, 1799309181488, 1799309181488, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dczmezc7r1k5j18vtkkjgsbf-0', 0, 0, NULL, 0, 0, '9b828d53', 1, NULL, NULL, NULL, NULL, 'bare-email@example.com the mail "bare_email"');
INSERT INTO outbox VALUES (47, 'em_dczmez915dtjse2yzh77vcg0', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', 'd3f077df9d72d4885be500944d3ebb4f9595e0b10da7aee125ddf9d3c906fc15', 'sealpost-em_dczmez915dtjse2yzh77vcg0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309181973, 159, 'bbf82d70d318cbaf7d1c22527698c50938803e6f6076d7bc857b52df2351af62', 308, 'resend', 'main', '1bfd3ae0-4666-443c-8365-bb179a6fd5c0', NULL, 1799309181297, 1799309182636, 1799309182636, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xvmcr2r10mmwb3tdmgrq7jeeq8', 0, 0, NULL, 0, 0, '9b828d53', 1, 'em_dczmez915dtjse2yzh77vcg0', NULL, NULL, NULL, 'bare-batch-one@example.com the mail "bare_batch_one"');
INSERT INTO outbox VALUES (48, 'em_dczmeze52zc3h2eab5npxzmz', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', '72bf382cbf621c192912bd20a766dd2c23b5145b73f0cea14b00bf9733c4e9ef', 'sealpost-em_dczmeze52zc3h2eab5npxzmz-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309181973, 163, 'bbf82d70d318cbaf7d1c22527698c50938803e6f6076d7bc857b52df2351af62', 312, 'resend', 'main', '00000001-4666-443c-8365-bb179a6fd5c0', NULL, 1799309181297, 1799309182636, 1799309182636, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xvmcr2r10mmwb3tdmgrq7jeeq8', 1, 0, NULL, 0, 0, '9b828d53', 1, 'em_dczmez915dtjse2yzh77vcg0', NULL, NULL, NULL, 'bare-batch-other@example.com the mail "bare_batch_other"');
INSERT INTO outbox VALUES (49, 'plg_dczmez88trbfwm5b2d9ahdsg', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '104ff5d885c07d58d000a887ea3ad4b97c5b2c9bbe101a8a5ce3daddfd212925', 1, 'k2', '3f43cd60d0054b881cb5684c75b54c4cd751cb3df484d52407228879a2d69b35', 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309181973, 210, '85d2cfbd58331870c8bfddc0decced2d962033a2f1281ca6d82757e4385b0f67', 3569, 'resend', 'main', '8cfa8b32-d1fb-4a4a-9860-e61447a91c39', NULL, 1799309181449, 1799309182636, 1799309182636, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-pledge@example.com thank you for your pledge of eur 5.00');
INSERT INTO outbox VALUES (50, 'drv_dczmezbve1c1qpnrntx79wca', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '36fade1d53e5d370b33564db69aba1381601bc0d473a78083a29d0c06426d876', 1, 'k2', 'b4427e0656ab23b9af820d75100b25672888bfedeeb92e98a1856f4d28f34956', 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309181973, 113, '0cd9e1e993c57d1b22326c4215a49d8f687fdc5af22c68b47ba83d3612f3dab4', 2434, 'resend', 'main', 'cf715552-655c-4eeb-beef-3826ed4b5cc3', NULL, 1799309181513, 1799309182636, 1799309182636, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-demo@example.com we received your demo request');
INSERT INTO outbox VALUES (51, 'drt_dczmezakqmem4ypq4fqx9276', 'demo_request_team', 'demo_request_team', NULL, 0, 0, 'df34b99851cf78907cb99a7d78b5ae244d007db9d26d5d8ccdc5bfce5ee387a6', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799316391685, 1799316391685, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799309181513, 1799312791686, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799312791540, '9b828d53', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada');
INSERT INTO outbox VALUES (52, 'inv_dczmezf03weh1mjtcr704wj6', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '5974b1f8de316d5bab9545417773faa56aa02a791e5827e319f2c504ac425e9f', 1, 'k2', '2dbaf1c68121fdabaa7132ab36e69ae9620a115c6c05997f056895785a9461ff', 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309181973, 187, '9db019c3797f4a5d795ace27b640d06fdfa90dccfc902ee4261bbde473b6fa59', 2862, 'resend', 'main', '49f09b46-b584-4731-9f9f-ef0fea268b60', NULL, 1799309181650, 1799309182636, 1799309182636, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-invited@example.com grace invites you to mentoring');
INSERT INTO outbox VALUES (53, 'rnw_dczmezcxt1wwx9sneb7163nq', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'fc794467885100e7771cb2e2a9d6981ff9f0bc2fc2046961076453e051262580', 1, 'k2', 'a2c9745815428adfe4cd25778cd45c9198a37209d15d7a753902a36dcf5db9c3', 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799265981745, 1799438781745, 0, 1799309183109, 259, '91d1243cdd325338d6a2e41187799c5ff8fd69c66a2473b10ef894889e071327', 4171, 'resend', 'main', '0420c472-e59d-4a4c-a655-abad78cc273a', NULL, 1799309181775, 1799309183166, 1799309183166, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 0, 0, NULL, 0, 1799309182965, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal@example.com tea renews on 9 january 2027');
INSERT INTO outbox VALUES (54, 'rnw_dczmezdd5vxwv5sascbcsxt1', 'renewal_notice', 'renewal_notice', NULL, 0, 0, 'fde41e0ea0dabc9923a06e8e822aa9f4b96b5d87634a9917f4eab753ed5924e0', 1, 'k2', '7baa890517e1a6e27c06edce7b693eefa453ca0c308bc5c5cdb1f129b57b4d7f', 'sealpost-264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799395581836, NULL, 1799395581836, 1799568381836, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799309181841, 1799309181841, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal-waiting@example.com tea renews on 11 january 2027');
INSERT INTO outbox VALUES (55, 'ntc_dczmezwxfy6ffsnrep1nzhe8', 'notice', NULL, NULL, 0, 0, 'cc17505c06de95627101c838e1d61b74874f3de53a97e1209238064a64f06be6', 1, 'k2', '04d0dc07348ffcdbbb4735803c7b255671ca4e5c749a379451db654ebe5ebf6a', 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309183566, 117, 'f2da51827dba58b8f7870ef56c31f6c39d995449c12fcb75d14e788b29745a03', 319, 'resend', 'main', 'cdd816af-2f2b-48c7-9034-beec9779ab19', NULL, 1799309183393, 1799309183814, 1799309183814, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-intent@example.com the mail "shop_intent"');
INSERT INTO outbox VALUES (56, 'em_dczmezzev7mpa7gwrvgg7qz8', 'emails', NULL, NULL, 0, 0, 'edaa1d9cdaf8bca133497a0ac38532c606e3fda6adabe3078cbbe1c8c210b808', 1, 'k2', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 'sealpost-em_dczmezzev7mpa7gwrvgg7qz8-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309183548, 151, '07539850fee2f65dc3da6bad766e5e56b42c215cee9de9107d7809fa25e4b1d8', 300, 'resend', 'main', 'd6b5a3fc-09ec-429a-a94a-700363569cee', NULL, 1799309183453, 1799309190813, 1799309183668, NULL, 1799309190805, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dczmezzev7mpa7gwrvgg7qz8-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'shop-email@example.com the mail "shop_email"');
INSERT INTO outbox VALUES (57, 'em_dczmezwajy6455wfymxktfh0', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd5d3cb18158218521683e442164929b1d4ceb47d440aad8cc7434641b7e56b8e', 'sealpost-em_dczmezwajy6455wfymxktfh0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309184076, 159, '7709093f621176de9c3d965bf1b1cab9845a48b6e11de44f68902977055866d0', 308, 'resend', 'main', '52b3dca3-f204-4f05-a114-09a03667ccc4', NULL, 1799309183503, 1799309184733, 1799309184733, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_dyxaba6hacw6ksbac24vwx13pc', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dczmezwajy6455wfymxktfh0', NULL, NULL, '["8d9001d3"]', 'shop-batch-one@example.com the mail "shop_batch_one"');
INSERT INTO outbox VALUES (58, 'em_dczmezxb786j40dvbwgyxh59', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd0d232a0c2b76ef3a97811407d8ee7a838c3f62d354de391e5146e5c871d6251', 'sealpost-em_dczmezxb786j40dvbwgyxh59-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309184076, 163, '7709093f621176de9c3d965bf1b1cab9845a48b6e11de44f68902977055866d0', 312, 'resend', 'main', '00000001-f204-4f05-a114-09a03667ccc4', NULL, 1799309183503, 1799309184733, 1799309184733, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_dyxaba6hacw6ksbac24vwx13pc', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dczmezwajy6455wfymxktfh0', NULL, NULL, '["8d9001d3"]', 'shop-batch-other@example.com the mail "shop_batch_other"');
INSERT INTO outbox VALUES (59, 'plg_dczmezw78knpm3vbcp93ss4n', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'aa512afd3b758ef23aa1e36ed7ff7e2ac493cd76faa1c4204cc9b2b3155b1259', 1, 'k2', 'e6f89b0589e8fbe51b1ee11f1405c66b3705c202086a1a1c0e2cd6d27dad74de', 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309184076, 210, '0dd1557b6ad20899f6bb24df0d242f45cc0605782619122bdd11d6dcadc0c8ef', 3569, 'resend', 'main', '6297d2f3-e677-4e92-8ce1-1125f2312670', NULL, 1799309183576, 1799309184733, 1799309184733, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-pledge@example.com thank you for your pledge of eur 5.00');
INSERT INTO outbox VALUES (60, 'drv_dczmezza07vk2z6jfb5kf2en', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'db8c8e8a95ecf1ca8f12112c995b162f2db46e11645bbee5e033c993ccbf548d', 1, 'k2', '1fe18607302a6b0867b25b124c1b8d564704e22adba64b3c461ba3537a58a3f6', 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309184076, 113, '9b9954f956c152dea446a2ec3f142a5337249eac26f4d1f658f6b7f14ca41411', 2434, 'resend', 'main', 'cbcb435f-8520-4d32-9ffc-8a42604377d3', NULL, 1799309183651, 1799309184733, 1799309184733, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-demo@example.com we received your demo request');
INSERT INTO outbox VALUES (61, 'drt_dczmezy3pwmpndpy2zqs7fh0', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '1e91bc970bf89187b914368f8197277cc89d0ffe0101dac5928ee20fafa0517e', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799316391685, 1799316391685, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799309183651, 1799312791686, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799312791540, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'team@example.com demo request from ada');
INSERT INTO outbox VALUES (62, 'inv_dczmezsgc2tej90899nteqsa', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'b804f7cba191fa411b362c7ce53955f28cce828e05ea43873842e83407873361', 1, 'k2', 'd2f23ba930c7d0c63e0e23163d81ec3cc94e5a237ae28cb5bd32bf0444f1e6b0', 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309184076, 187, '924875886ced8f3131a61599728a7d2d00194236936c715a09e8af8956e7ed73', 2862, 'resend', 'main', '8cb4dc7c-2bea-4db7-a517-04948318791c', NULL, 1799309183725, 1799309184733, 1799309184733, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-invited@example.com grace invites you to mentoring');
INSERT INTO outbox VALUES (63, 'rnw_dczmezsyhstjj45v2vwe1s9j', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '131cfa6bd8008f53fafc32da90d5d90e9823f5daa2f990f38fd475583ed6c93c', 1, 'k2', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799265983772, 1799438783772, 0, 1799309185100, 259, '6c21ba1ade46a72f189f7ff84421f17b44fce0fea9bdf30d267f41fe1009e579', 4171, 'resend', 'main', '7ede371f-a33e-411e-903f-a4fc03e3e9b3', NULL, 1799309183791, 1799309190921, 1799309185136, NULL, 1799309190897, 3, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 0, 0, NULL, 0, 1799309184965, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal@example.com tea renews on 9 january 2027');
INSERT INTO outbox VALUES (64, 'rnw_dczmezty7nz61kz53ggx94dg', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '80fd197bba34adf4d8d406eff7972161d355ae72b93174db65368362e5fec45c', 1, 'k2', 'cf996ec16a307597588ec4b104735400965c3c760d8e958c4994db2e2e61cf13', 'sealpost-19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799395583867, NULL, 1799395583867, 1799568383867, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799309183881, 1799309183881, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal-waiting@example.com tea renews on 11 january 2027');
INSERT INTO outbox VALUES (65, 'ntc_dczmf098g0tpxk3s5b6v8qy2', 'notice', NULL, NULL, 0, 0, 'e275d4cacaeec5853af057c82c8944b230257e5a8b7bb41a4829c1406ae240b5', 1, 'k2', 'c595bb37d6ebbb7554d074d6d58bd41f1c1be26d1cc26b41c96d231467096447', 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309185524, 117, 'e3c95e1088a119c1d75bba23353b1557ac8bbbed542cc8ea385885a13fc85aab', 319, 'resend', 'main', '259a2d5d-2386-4ec8-adc5-e94a4da05180', NULL, 1799309185370, 1799309185960, 1799309185960, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-intent@example.com the mail "blog_intent"');
INSERT INTO outbox VALUES (66, 'em_dczmf0cbjsnb6jh7ryj3bvnm', 'emails', NULL, NULL, 0, 0, '859718f37534bd7b9e14c31da56f67d8695ea74e223ebd698ff7b6b20c318af7', 1, 'k2', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 'sealpost-em_dczmf0cbjsnb6jh7ryj3bvnm-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309185482, 151, '04a08c7070b5e6443cf1e75cf06d38cee2132a069eb17dd10b096d56534a9826', 300, 'resend', 'main', '9f0cd462-8684-4e27-ac30-6995005f255f', NULL, 1799309185402, 1799309190729, 1799309185553, NULL, 1799309190720, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dczmf0cbjsnb6jh7ryj3bvnm-0', 0, 0, NULL, 0, 0, 'blog', 1, NULL, NULL, NULL, '["def53e95"]', 'blog-email@example.com the mail "blog_email"');
INSERT INTO outbox VALUES (67, 'em_dczmf09sybcrgzhx2zbfx8vm', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'e8e4884b1c7730541ab53b70ac712983777323b31259b27b026555e4c8315b62', 'sealpost-em_dczmf09sybcrgzhx2zbfx8vm-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309185524, 159, '87a4893c8a68a82fd13cc4556fb50f823e06e1ab1a802d3d5f741a0d1efd92ee', 308, 'resend', 'main', 'd1643a36-782e-4ebf-a991-df3d4837e10a', NULL, 1799309185457, 1799309185960, 1799309185960, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xkw11tz5jestz8qmbx9sfvn9qw', 0, 0, NULL, 0, 0, 'blog', 1, 'em_dczmf09sybcrgzhx2zbfx8vm', NULL, NULL, '["def53e95"]', 'blog-batch-one@example.com the mail "blog_batch_one"');
INSERT INTO outbox VALUES (68, 'em_dczmf08xddtzysv0t2j905ck', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'fe82bbe48b91a6b880729d1e2b71a8fd9547b05236630e44fcf3ffcdae096408', 'sealpost-em_dczmf08xddtzysv0t2j905ck-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309185524, 163, '87a4893c8a68a82fd13cc4556fb50f823e06e1ab1a802d3d5f741a0d1efd92ee', 312, 'resend', 'main', '00000001-782e-4ebf-a991-df3d4837e10a', NULL, 1799309185457, 1799309185960, 1799309185960, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xkw11tz5jestz8qmbx9sfvn9qw', 1, 0, NULL, 0, 0, 'blog', 1, 'em_dczmf09sybcrgzhx2zbfx8vm', NULL, NULL, '["def53e95"]', 'blog-batch-other@example.com the mail "blog_batch_other"');
INSERT INTO outbox VALUES (69, 'plg_dczmf0cexjkepexadmn45f5w', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'c981263d18dd079291e214639ae5da51d033bdbacf89582a24aae3c928bc1b4b', 1, 'k2', 'e60892fd54288dc2920851e5a25bba4da2bc844fcd28e7fc52bff12330fa427f', 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309186200, 210, 'c1d0634a51e1db97b894f397d30ca1f24fbc3d2adbcc40580a09a8958f725d06', 3569, 'resend', 'main', '58a5c080-43f0-4350-889f-782ce5dffda6', NULL, 1799309185539, 1799309186756, 1799309186756, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-pledge@example.com thank you for your pledge of eur 5.00');
INSERT INTO outbox VALUES (70, 'drv_dczmf0b82az74213bktysxm6', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '677e6f7afed53090e64dd307fb9007796b4a104deb79c823001a2c9468214a89', 1, 'k2', '1ec86d3a0fa4f089a777259385c70161d0689f5f698aa5637a8c7c9edaf2ace3', 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309186200, 113, 'edf27d6069cb43d819cb4029cd42233b4ea60d7677991d4a94599d2817b23f65', 2434, 'resend', 'main', '0ac83d19-5f96-4307-ac97-34f59b9e1eaf', NULL, 1799309185581, 1799309186756, 1799309186756, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-demo@example.com we received your demo request');
INSERT INTO outbox VALUES (71, 'drt_dczmf0dy2zp5r8w0xeyxdd30', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '0cd72470b622ebfc0afd1ca945541e39bf63798b7626f8ed905fcf334943b136', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799316391685, 1799316391685, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799309185581, 1799312791686, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799312791540, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'team@example.com demo request from ada');
INSERT INTO outbox VALUES (72, 'inv_dczmf0ej2fhmq8fn9vszkq7t', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'd97e3eb62a8f89f5b606bce0d806cd2caeb2c469744ee735bab178349fd1e3b8', 1, 'k2', 'e09d2a41db7122caa68a9a6546144eb8132e2f555d862aa11990562b555365b3', 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309186200, 187, 'ff58427dff0b365415f9af95ac62ad31c567af3e22fe258e5485d1c219dea82b', 2862, 'resend', 'main', '38c9366d-bea3-4fb4-b4c6-ab3e483a4132', NULL, 1799309185655, 1799309186756, 1799309186756, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-invited@example.com grace invites you to mentoring');
INSERT INTO outbox VALUES (73, 'rnw_dczmf0cvv74g8ztpg4rnkqpq', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '31e8b07b417e9853761e677c4c9107fcee00223e416363880a44f1034346171f', 1, 'k2', 'eb4b88b1654f9ba64429f37312cb5c38b5a75ac4991b989540655947fce0f4e2', 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799265985737, 1799438785737, 0, 1799309187053, 259, '84cad7c8c5035ac0ea48c8cc58afb1e4b4030094731d24825b87e13f288cf92c', 4171, 'resend', 'main', '5edd5e99-f97a-43ea-a73c-88437ad8757e', NULL, 1799309185741, 1799309187112, 1799309187112, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 0, 0, NULL, 0, 1799309186901, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal@example.com tea renews on 9 january 2027');
INSERT INTO outbox VALUES (74, 'rnw_dczmf0czjez4dy3st3n2fwab', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '186eaf4d8ade0436196eebcba3e1117230834a574deaa4ddac383d59eb4cd15f', 1, 'k2', '5efc902527685c54752be194f9f1307b2208e8de64ef4654e2adc9171047e97b', 'sealpost-96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799395585808, NULL, 1799395585808, 1799568385808, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799309185843, 1799309185843, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal-waiting@example.com tea renews on 11 january 2027');
INSERT INTO outbox VALUES (75, 'plg_dczmf0yczr75t2qkakzmwb4a', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '990bb025aa6892614c2404f0800af16f947ab28f102daa2a3cf0211dfdd6acaf', 1, 'k2', '5d4d6defd5dafd4415da679899a768a8379fab8251c9c8f406fc684bd0962b52', 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309187708, 210, '8e749553b831ca50d5a70802418237830b06f359e833f0a7362ecdf1d2e0c6b1', 3569, 'resend', 'main', '0a10d777-28fb-4448-b2a3-950e231db80f', NULL, 1799309187541, 1799309188544, 1799309188544, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'ada page-pledge@example.com thank you for your pledge of eur 7.00');
INSERT INTO outbox VALUES (76, 'em_dczmf0xfgd127cxbf8164k5m', 'emails', NULL, NULL, 0, 0, '1d1890da2232e6f2f1fc184f5811607c1eab334bd9c43e335f33b4edbb1ef880', 1, 'k2', '9d1ab0303147100380d57df47a8e26faf8c9eba8ba5e6b2c5165fec40c2fc564', 'sealpost-em_dczmf0xfgd127cxbf8164k5m-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 157, '5088041c053dde30da71311acc01218c72777597bdc60303d3af3789039c5575', 306, 'resend', 'main', '5a87958c-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 1799309187665, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', 0, 0, NULL, 0, 0, 'store', 1, 'em_dczmf0xfgd127cxbf8164k5m', NULL, NULL, '["824d80d7"]', 'after-refused@example.com the mail "after_refused"');
INSERT INTO outbox VALUES (77, 'em_dczmf0yg9af7kjswvyrstw31', 'emails', NULL, NULL, 0, 0, '2c0d2b6d03d9553f2b4be09aa6387cc306c6e07d9076ac36c0133af4df87f8f6', 1, 'k2', 'e789f96a4a47b163b93199f4af3728aa999f8fe5fafa5ec6fdbb4eca42d11766', 'sealpost-em_dczmf0yg9af7kjswvyrstw31-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 167, '5088041c053dde30da71311acc01218c72777597bdc60303d3af3789039c5575', 316, 'resend', 'main', '00000001-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 1799309187665, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', 1, 0, NULL, 0, 0, 'store', 1, 'em_dczmf0xfgd127cxbf8164k5m', NULL, NULL, '["824d80d7"]', 'last-after-refused@example.com the mail "last_after_refused"');
INSERT INTO outbox VALUES (78, 'em_dczmf0zy6znar58tjkpam7j2', 'emails', NULL, NULL, 0, 0, '92ee28bb4adfdde22d76f704d099f9d078a4bd1d8703504e2852849bfa10e74f', 1, 'k2', 'b8a6cd3bffc9dadd4f89eea1ccb8ebf1a5f368a51ea34d0a0a85f7e1edb2c65e', 'sealpost-em_dczmf0zy6znar58tjkpam7j2-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 159, '5088041c053dde30da71311acc01218c72777597bdc60303d3af3789039c5575', 308, 'resend', 'main', '00000002-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 1799309187734, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', 2, 0, NULL, 0, 0, 'shop', 1, 'em_dczmf0zy6znar58tjkpam7j2', NULL, NULL, '["8d9001d3"]', 'before-invalid@example.com the mail "before_invalid"');
INSERT INTO outbox VALUES (79, 'em_dczmf0xypg9qrrjhj22aqwaj', 'emails', NULL, NULL, 0, 0, 'ec5ebf6cf7d6a18db6f7014413260f183093fae5e1cb1eb861560ac63fb20847', 1, 'k2', '8d7bd6606e40d7be9ec35beb0f49e2ff76efb86e9540e75e41f3b3c8fe5146dd', 'sealpost-em_dczmf0xypg9qrrjhj22aqwaj-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 157, '5088041c053dde30da71311acc01218c72777597bdc60303d3af3789039c5575', 306, 'resend', 'main', '00000003-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 1799309187734, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', 3, 0, NULL, 0, 0, 'shop', 1, 'em_dczmf0zy6znar58tjkpam7j2', NULL, NULL, '["8d9001d3"]', 'after-invalid@example.com the mail "after_invalid"');
INSERT INTO outbox VALUES (80, 'em_dczmf0xy59a2rvcejq6mb7qr', 'emails', NULL, NULL, 0, 0, '14618ce5bb749dc5066e724de970f94049ff19b4ae9071eebcc2e35c0a963611', 1, 'k2', 'c3d9bc0872eefb2061f9285f19b58d0aadc90c03437dcfa9c12dceb9fc10ddea', 'sealpost-em_dczmf0xy59a2rvcejq6mb7qr-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 217, '5088041c053dde30da71311acc01218c72777597bdc60303d3af3789039c5575', 347, 'resend', 'main', '00000004-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 1799309187789, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', 4, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'two-replies@example.com the mail "two_replies"');
INSERT INTO outbox VALUES (81, 'em_dczmf0rmv0txhqe4ve8q18h0', 'emails', NULL, NULL, 0, 0, 'ef465fa159c352ee3351b526ffdfd7fc9c9d13263ed935c7555beaa9ea4be391', 1, 'k2', '779416ecbb396459e2fee4df71013158c4f9c5da80d582df2408e9daea22e8e6', 'sealpost-em_dczmf0rmv0txhqe4ve8q18h0-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799381187829, NULL, 1799381187829, NULL, 0, NULL, 161, NULL, NULL, NULL, NULL, NULL, NULL, 1799309187829, 1799309187829, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-scheduled@example.com the mail "email_scheduled"');
INSERT INTO outbox VALUES (82, 'em_dczmf0vtmtabvpd9nmjqan0z', 'emails', NULL, NULL, 0, 0, 'ea6e08ed8c4196dc9426ae74b6778c3aac26e5f1aa4fe24c55b295f71066bdd3', 1, 'k2', '052af59bc28a84975a44034e1e51b9914bfab863d9e0289b0a3a44295fd02ac7', 'sealpost-em_dczmf0vtmtabvpd9nmjqan0z-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 165, '5088041c053dde30da71311acc01218c72777597bdc60303d3af3789039c5575', 314, 'resend', 'main', '00000005-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 1799309187885, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', 5, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-without-key@example.com the mail "email_without_key"');
INSERT INTO outbox VALUES (83, 'ntc_dczmf0zvb468wzdmq5hr5we6', 'notice', NULL, NULL, 0, 0, '80ccba8a363437d24578ba450bfa1b4988658d70889a51c57ba8650ecfdbed45', 1, 'k2', '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 284, 'f8d6fb4071b86a0bd8ac0a333f2d3f7956436b57f698a19aa927340d8826d707', 377, 'resend', 'main', '2c162545-9514-4d9b-a854-ef1219e87a6f', NULL, 1799309187930, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1,3]', NULL, NULL, 'several@example.com sent-bounced@example.com several-cc@example.com until-next-month@example.com several-bcc@example.com the mail "several"');
INSERT INTO outbox VALUES (84, 'ntc_dczmf0v3j8pj6wez58nbh1rn', 'notice', NULL, NULL, 0, 0, '5b25b762f837bded8981f852525d1341b81b800dc2d9075e6e5ea139b86c4ea7', 1, 'k2', 'a442fc8a4ce7b9eb7e030a97c6efe54070b6553368ef825d78f8f14f71cfefd4', 'sealpost-9628c195a2cc3c8078f5ae95074994afb3ed1536aafc15d31e6b2b1607e1079a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 110, '419aa3fadb50885f53cccd276f5f5d919f6e285b0e468310476f27ac0cc40ea5', 312, 'resend', 'main', '4ab50078-96db-4e99-908e-343840249e63', NULL, 1799309187992, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-9628c195a2cc3c8078f5ae95074994afb3ed1536aafc15d31e6b2b1607e1079a-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, 'ntc_dczmezwxfy6ffsnrep1nzhe8', '["8d9001d3"]', 'copy@example.com the mail "shop_intent"');
INSERT INTO outbox VALUES (85, 'rpx_dczmf17acf283t36v1rj8ydz', 'report_test', NULL, NULL, 0, 0, '783185ab0b3b1919cc5204da0b8df25a14c037f8c98c7e4748790c295f092248', 1, 'k2', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-d638e2692f22ee9079a55f6ad2d88cc2c044b4413886023966d472220657a123-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799309188741, 255, 'de22a587985758f18fd81f8084678f6accf3860e1854cccc5e3736bb7439562d', 459, 'resend', 'main', '7fc75d0b-9f2e-40c5-8ab9-4c0a916e35a7', NULL, 1799309188045, 1799309190404, 1799309190404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d638e2692f22ee9079a55f6ad2d88cc2c044b4413886023966d472220657a123-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dcyz9145qc41frmc899mprxn', NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"');
INSERT INTO outbox VALUES (86, 'inv_dczmf1p8vhaw1948ky6fhp9d', 'invitation', 'invitation', NULL, 0, 0, 'd4fa9a123590d112922ad660975a0ac37c4c42bad6d6f7a815d498cdb4b0eb2d', 1, 'k2', '1fe46e57cddb3f59caffe94178b5879cadbf22da1a13b699897ca7a72b4844a6', 'sealpost-6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799327190944, 1799327190944, NULL, NULL, 0, NULL, 226, NULL, NULL, NULL, NULL, NULL, NULL, 1799309190989, 1799309191172, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada in-paused-family@example.com grace invites you to mentoring');
INSERT INTO outbox VALUES (87, 'ntc_dczmf1zr1q7yt5xfffn20ywf', 'notice', NULL, NULL, 0, 0, '261a98606a2ffb533d3aaf959ecfef08ce7f234ab2a4731f325167c139c16dfe', 1, 'k2', '9c057fa722e8a720888c22e1abc6c4f4ac0b103051aca9f3b76ac58f25667efc', 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 'processing', 'claimed', NULL, NULL, 'clm_vsx4a5f44dff85e31657zexmkm', 1799312864656, 1, 0, 0, 0, 0, 2, 1799312866656, NULL, NULL, NULL, 1, 1799312791686, 119, '31ed1072278896185876db34f8b5596624cb7ef6ac963dab444ea1329c6ca03d', 321, 'resend', 'main', NULL, NULL, 1799309191360, 1799312791686, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-alone@example.com the mail "frozen_alone"');
INSERT INTO outbox VALUES (88, 'cmp_dczmf1sp460gmz06fsswexr0', 'campaign', NULL, NULL, 0, 0, 'b9ce4af796331034fbbcbdd729119861e80bf27bcbf3dcbdd0134ccf373b1e3e', 1, 'k2', 'd563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea', 'sealpost-8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526-0', 'processing', 'claimed', NULL, NULL, 'clm_vsx4a5f44dff85e31657zexmkm', 1799312864656, 1, 0, 0, 0, 0, 1, 1799312866656, NULL, NULL, NULL, 1, 1799312791686, 99, '32c2f0b8d89d8a5290feddb55c02b58f8342ecb7f325cc41ebe72fc9a1351e43', 469, 'resend', 'main', NULL, NULL, 1799309191417, 1799312791686, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_0x5k6psrx72dzc5fpw8k1ygwsc', 0, 0, NULL, 0, 1799312791540, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-one@example.com spring');
INSERT INTO outbox VALUES (89, 'cmp_dczmf1rhqsp619tbh5crsn5a', 'campaign', NULL, NULL, 0, 0, '88451749bd33ce136e7d32a38415000304409d4286a88acbfb7fa49c85184126', 1, 'k2', '01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214', 'sealpost-23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84-0', 'processing', 'claimed', NULL, NULL, 'clm_vsx4a5f44dff85e31657zexmkm', 1799312864656, 1, 0, 0, 0, 0, 1, 1799312866656, NULL, NULL, NULL, 1, 1799312791686, 101, '32c2f0b8d89d8a5290feddb55c02b58f8342ecb7f325cc41ebe72fc9a1351e43', 471, 'resend', 'main', NULL, NULL, 1799309191417, 1799312791686, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_0x5k6psrx72dzc5fpw8k1ygwsc', 1, 0, NULL, 0, 1799312791540, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-other@example.com spring');
INSERT INTO outbox VALUES (90, 'ntc_dcznb6rm94kfykxcnzgayn6f', 'notice', NULL, NULL, 0, 0, 'c38a7ef6e7c82389685dda72fc1a3ee70a94ea5656df24c68599f09be6713c2e', 1, 'k2', '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 'retry', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799313327377, 1799313327377, NULL, NULL, 1, 1799312795428, 117, 'd82f552bb26eb820eeda063a06c24120c9369c2cc3ef182f6160a97c52551062', 319, 'resend', 'main', NULL, 'disconnected', 1799312795185, 1799312795669, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'answer-lost@example.com the mail "answer_lost"');
INSERT INTO outbox VALUES (91, 'ntc_dcznb6wkxa1mybcncn22y3y6', 'notice', NULL, NULL, 0, 0, 'a26ac509c4cb755856777426cdb112bc82aa13d41e371ab81c4ff531ecb06354', 1, 'k2', '1e2898bf193e5b395e2a2e27875bcdb9598fdfb70eaf892d352ffd43a9555eca', 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'retry', 'security_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799313145434, 1799313145434, NULL, NULL, 0, 1799312795428, 105, '3e4a77f9945caaf0ab97de1a9bc9f82b0465d5288cfbf921d2405193c854a65c', 307, 'resend', 'main', NULL, 'security_error', 1799312795278, 1799312795669, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'retry@example.com the mail "retry"');
INSERT INTO outbox VALUES (92, 'em_dcznb6tz431tea2qjkm88fpw', 'emails', NULL, NULL, 0, 0, '9d915aaf593a0b402d00053a66380402a6cef777518845f416a9d0fba35c363b', 1, 'k2', 'fe3ccdf075827ae8d6ea54445ef39e6c04ff62c07e991950cb90ee9d324031e8', 'sealpost-em_dcznb6tz431tea2qjkm88fpw-0', 'retry', 'internal_server_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799313276650, 1799313276650, NULL, NULL, 1, 1799312796137, 87792, '97331d013a784961df3d0fa2c57504103ae0f0e14fbbdf7f3f7a2f5dbe1fb003', 87929, 'resend', 'main', NULL, 'internal_server_error', 1799312795871, 1799312796232, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dcznb6tz431tea2qjkm88fpw-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'large-file@example.com the mail "large_file"');
INSERT INTO outbox VALUES (93, 'rpt_dcznb742st6zk8nqfaym1rm3', 'report', NULL, NULL, 0, 0, 'd55cb8f9cb7843177a317d0c83044944c6bb68fc01866619f90e5989c164e77d', 1, 'k2', 'bbbe3af5411b81ee8c215c198fa0bc596d49671a8eb1b7d60cefb154b71cd339', 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799312859789, 1799312859789, NULL, NULL, 0, NULL, 237, '073d953d9715736bfb48aed669fa72ccbb0266837331199f6e12cd333a8d05dc', 350, 'cloudflare', 'main', NULL, 'domain_not_verified', 1799312796299, 1799312796672, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-frozen@example.com the report "bound_frozen"');
INSERT INTO outbox VALUES (94, 'ntc_dczne1anmszs95rtx935ba84', 'notice', NULL, NULL, 0, 0, '0f300e237a32f008c10fc015b1f9a591626c0f4a05a8fd4d62860086eba97767', 1, 'k2', '5c596361fc6cfe0ad8c0bd1f5f60fe59adefff64083e584e25d8d71e5b2c40f9', 'sealpost-d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799313187066, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157066, 1799313157066, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting@example.com the mail "waiting"');
INSERT INTO outbox VALUES (95, 'ntc_dczne1ffrqwff5j31nh138ea', 'notice', NULL, NULL, 0, 0, '0968f5c0ca393be2b4c0949b1bd30e091b2052d3cb14ff61c540d8ef9d669277', 1, 'k2', '2b3755d85f318c1ebe822e523d68f454fcad32aadf5a4c734599c0dffe5ecc34', 'sealpost-08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799399557117, NULL, 1799399557117, NULL, 0, NULL, 129, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157130, 1799313157130, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', '75e9500562fe21e7c7dd8aabe3d09821375f4a7afbf5e642817406df70f2552c', NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-later@example.com the mail "waiting_for_later"');
INSERT INTO outbox VALUES (96, 'ann_dczne1e2fa4st23b7434wnam', 'announcement', NULL, NULL, 0, 0, '8eeb3f33bb6e912d5e84b5c5d9b832846e60156df544066ba4b2f78f5d65d32e', 1, 'k2', '8885c6c9e30582c3915779fa045c90c70255779ac030a809de55e69cf6272f2d', 'sealpost-dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799313157200, NULL, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157200, 1799313157200, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-admission@example.com the mail "waiting_for_admission"');
INSERT INTO outbox VALUES (97, 'rpx_dczne1dre6bmq62wv7fe1mes', 'report_test', NULL, NULL, 0, 0, '401c00d7b2722f688384b1ca8be3a65d5423d0fe22b099d4b4f81a096ee4de19', 1, 'k2', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'sealpost-7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799313187334, NULL, NULL, NULL, 0, NULL, 259, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157334, 1799313157334, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-with-attachment@example.com the report "waiting_with_attachment"');
INSERT INTO outbox VALUES (98, 'rnw_dczne1afaq1ds9kjx44pvpby', 'renewal_notice', 'renewal_notice', NULL, 1, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799313157427, NULL, 1799265978612, 1799438778612, 0, NULL, 17019, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157427, 1799313157427, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon');
INSERT INTO outbox VALUES (99, 'ntc_dczne1f2adv3r4ccybqj517m', 'notice', NULL, NULL, 0, 0, 'a5556952de496759ad30e903e28f6e0b2ee115bf8507da85bdd0b30756b4f7fc', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799313187498, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157498, 1799313157498, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "waiting_to_suppressed"');
INSERT INTO outbox VALUES (100, 'ntc_dczne1eynv96jprtxdgw27pt', 'notice', NULL, NULL, 0, 0, '721974ef52c4f183689291b2eb41c69512cd73ad63d77ce19327f82ac882662a', 1, 'k2', 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'sealpost-517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799313187564, NULL, NULL, NULL, 0, NULL, 332, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157564, 1799313157564, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-several@example.com sent-bounced@example.com waiting-for-several-cc@example.com until-next-month@example.com waiting-for-several-bcc@example.com the mail "waiting_for_several"');
INSERT INTO outbox VALUES (101, 'em_dczne1bf885gpxh75esf945s', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', 'adf352e3de390144da5164ec50952d14588bb57732d9e1a2333f6dcac2cadb91', 'sealpost-em_dczne1bf885gpxh75esf945s-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799313187631, NULL, NULL, NULL, 0, NULL, 165, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157631, 1799313157631, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dczne1bf885gpxh75esf945s', NULL, NULL, '["def53e95"]', 'waiting-batch-one@example.com the mail "waiting_batch_one"');
INSERT INTO outbox VALUES (102, 'em_dczne1ffep9kj6mbxheebvgp', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', '9702278f737be651905e73f7b154518942d2fbd926570d83fccd00f84cb8ec85', 'sealpost-em_dczne1ffep9kj6mbxheebvgp-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799313187631, NULL, NULL, NULL, 0, NULL, 169, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157631, 1799313157631, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dczne1bf885gpxh75esf945s', NULL, NULL, '["def53e95"]', 'waiting-batch-other@example.com the mail "waiting_batch_other"');
INSERT INTO outbox VALUES (103, 'ntc_dczne1cttw3tgge9b7p2pqf5', 'notice', NULL, NULL, 0, 0, '4d8850dc22a4a92de3d70b5c91eff85482786233ab66f12240bc2e704268e337', 1, 'k2', 'f7aafcbb295394d8915eea51703727e8d1c306b0bad5e058483ef43728908cfa', 'sealpost-190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d-0', 'processing', 'claimed', NULL, NULL, 'clm_70m85d6njwkzg7mp5rknnemwac', 1799313230857, 1, 0, 0, 0, 0, 1, 1799313232857, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157698, 1799313157857, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'claimed@example.com the mail "claimed"');
INSERT INTO outbox VALUES (104, 'ntc_dczne1cqhg6w23046zp76tnq', 'notice', NULL, NULL, 0, 0, 'f826986884406f928d25a0d45dac1f6a083614447fc9edaf1f0019d60658711c', 1, 'k2', '1ac7ad28ccc4f925080ada92905f260ca573516f87ea420214098f2f18f99a71', 'sealpost-7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444-0', 'enqueued', 'published', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799313758038, NULL, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799313157981, 1799313158038, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'published@example.com the mail "published"');

-- intent_keys: key, secret_id, outbox_id
INSERT INTO intent_keys VALUES ('0050df34d4d7d437b30dc9d3dcc7f0a5aab176a7d803e8aee96a5b31fb151d2c', 'k1', 'ntc_dczmc39k3rxpzeg06wf84azb');
INSERT INTO intent_keys VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'k1', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO intent_keys VALUES ('016093da1c2ad958b4f19f30e7c3f0a54970b5026198d151e7b34daf6d242e51', 'k1', 'ntc_dczmc0yb801m6s3s73t8dajd');
INSERT INTO intent_keys VALUES ('01d8508f1bc1072debd8038cf9e76ff447c15b05508f29fd67eeb7e536bcd8bb', 'k1', 'ntc_dcznb6rm94kfykxcnzgayn6f');
INSERT INTO intent_keys VALUES ('0519a0b586e2153ea78fc7ee980bf2e38f4e290397b9a22181078b0dc5b47537', 'k2', 'rpx_dcyz9145qc41frmc899mprxn');
INSERT INTO intent_keys VALUES ('0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839', 'k2', 'ntc_dczmc29gnpc5y1evfmgna8kq');
INSERT INTO intent_keys VALUES ('07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7', 'k2', 'rnw_dczne1afaq1ds9kjx44pvpby');
INSERT INTO intent_keys VALUES ('0835cee6f60c8f67abdf22a2011a90d9ec5aaf6b459d004b595659cad6598e00', 'k1', 'em_dczmf09sybcrgzhx2zbfx8vm');
INSERT INTO intent_keys VALUES ('0881aa7f8197065111da959575d8dba269d82e186704d41b4ba6e7c547459917', 'k1', 'ntc_dczmc3fjhw35chybhpr1sn33');
INSERT INTO intent_keys VALUES ('089c31a4697bb7f2ac65b2230e2f538571875af1db38f7f2f9f462c5c4a32366', 'k2', 'plg_dczmf0cexjkepexadmn45f5w');
INSERT INTO intent_keys VALUES ('08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906', 'k2', 'ntc_dczne1ffrqwff5j31nh138ea');
INSERT INTO intent_keys VALUES ('0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22', 'k2', 'ntc_dczmc2pcn9m0d7zqpqp06yex');
INSERT INTO intent_keys VALUES ('09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad', 'k2', 'ntc_dczmezdwy87z35ezc7yk6w92');
INSERT INTO intent_keys VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'k1', 'rnw_dczmezsyhstjj45v2vwe1s9j');
INSERT INTO intent_keys VALUES ('0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e', 'k2', 'ntc_dczmc2myzzqyvkrzpzv4wpqh');
INSERT INTO intent_keys VALUES ('0dacfabc421a1e438e520ff7d9592bf82a9e6c7027bebabc47448c2623b89d6a', 'k2', 'em_dczne1bf885gpxh75esf945s');
INSERT INTO intent_keys VALUES ('0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e', 'k2', 'ntc_dczmf0zvb468wzdmq5hr5we6');
INSERT INTO intent_keys VALUES ('0e6e3971761bdd037ac19ceb6191befb0ddfc3d8c722217d03963547ac232b60', 'k2', 'ntc_dczmc0yb801m6s3s73t8dajd');
INSERT INTO intent_keys VALUES ('0fbe2819d5f546f3d77a4b7e5362754a251d8ebd9e65d698a31d044304b8caa9', 'k2', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO intent_keys VALUES ('108c3738dbdbb9e249bda0e78066eafc8a19f864ad7e8c1456f4c0d387410cc8', 'k1', 'drv_dczmext6qcmgybxk2q38x18c');
INSERT INTO intent_keys VALUES ('11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07', 'k2', 'drt_dczmezy3pwmpndpy2zqs7fh0');
INSERT INTO intent_keys VALUES ('128d6ffe63c5e0bc43c6fd82ee89c06a02afa25365bbb185fc347b15c0c7fb62', 'k1', 'em_dczmf0yg9af7kjswvyrstw31');
INSERT INTO intent_keys VALUES ('140469ca706bb38cbab6393f5af673d40215f77dd89373f5aa4c6b4b17941053', 'k1', 'em_dczmf0rmv0txhqe4ve8q18h0');
INSERT INTO intent_keys VALUES ('14cb223a5db04e9f4c9060098fa60af023d83d0db344e3a6ab82a2e69235ecab', 'k1', 'em_dczmezxb786j40dvbwgyxh59');
INSERT INTO intent_keys VALUES ('15b93434ff612f7849f3bb61286f6b4c30ee8d1437eaada491a549028830b4d1', 'k2', 'cmp_dcyz91bfjcxb9eac49he4ryq');
INSERT INTO intent_keys VALUES ('165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce', 'k2', 'ntc_dczmc3fjhw35chybhpr1sn33');
INSERT INTO intent_keys VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'k2', 'rnw_dczmezsyhstjj45v2vwe1s9j');
INSERT INTO intent_keys VALUES ('177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536', 'k1', 'rpx_dcyz9145qc41frmc899mprxn');
INSERT INTO intent_keys VALUES ('17a0c5c9a8057bfce9f5362a36a8c05ebd9dedd9be5f75c766223a9921b91ea1', 'k2', 'em_dczne1ffep9kj6mbxheebvgp');
INSERT INTO intent_keys VALUES ('18b34b6b3e06736e2fb4a2753f4887d31c77d96c9376582a4ac5bc3cbfa79dfe', 'k1', 'drt_dczmezy3pwmpndpy2zqs7fh0');
INSERT INTO intent_keys VALUES ('190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d', 'k2', 'ntc_dczne1cttw3tgge9b7p2pqf5');
INSERT INTO intent_keys VALUES ('190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56', 'k2', 'ntc_dczmc39k3rxpzeg06wf84azb');
INSERT INTO intent_keys VALUES ('19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b', 'k2', 'rnw_dczmezty7nz61kz53ggx94dg');
INSERT INTO intent_keys VALUES ('1a92a92119d2a9c9c8b6e4acaf4ca882131176e1099711290321805a5d6c9f93', 'k1', 'inv_dczmf1p8vhaw1948ky6fhp9d');
INSERT INTO intent_keys VALUES ('1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe', 'k2', 'ntc_dczmc3ct10gek9erthnyg13r');
INSERT INTO intent_keys VALUES ('1f90426f9ac64103e2a0eda10ac35615f2d3fd8575a9882a162327c4189fcdf2', 'k2', 'em_dczmezc7r1k5j18vtkkjgsbf');
INSERT INTO intent_keys VALUES ('1fa455e422c7b7c94a257a3b87cdd34b6b99ed13c90456a1a58d267e851a294f', 'k2', 'em_dczmezwajy6455wfymxktfh0');
INSERT INTO intent_keys VALUES ('21a4036c736d55ffe623f9b96ad83fdb09049b7143b146c16c5c6f163feb6fd3', 'k1', 'plg_dczmf0yczr75t2qkakzmwb4a');
INSERT INTO intent_keys VALUES ('223afa16a31d599ea9b5bc269eef161c469c590cd0945a87a71c3876f5264514', 'k2', 'em_dczne1bf885gpxh75esf945s');
INSERT INTO intent_keys VALUES ('230db8e3ef80213cf13ef2aa998211ed8cbbe52e69eb013ce5fa4f1d8b8efe0a', 'k1', 'ann_dczmez0as9xd2dk8nwwnhmb7');
INSERT INTO intent_keys VALUES ('23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84', 'k2', 'cmp_dczmf1rhqsp619tbh5crsn5a');
INSERT INTO intent_keys VALUES ('2456afe2462cc8d5585f5d3f8098d54c627629d62d604743f71eb2a382d281ba', 'k1', 'ntc_dczmc3651en6hgxs7xprangh');
INSERT INTO intent_keys VALUES ('263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12', 'k2', 'ntc_dcznb6wkxa1mybcncn22y3y6');
INSERT INTO intent_keys VALUES ('263dc3e0c43327c90555af3da453eb98757907381676459a9921bb2b465de565', 'k2', 'em_dczne1ffep9kj6mbxheebvgp');
INSERT INTO intent_keys VALUES ('264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b', 'k2', 'rnw_dczmezdd5vxwv5sascbcsxt1');
INSERT INTO intent_keys VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'k1', 'rnw_dczmezdd5vxwv5sascbcsxt1');
INSERT INTO intent_keys VALUES ('2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b', 'k2', 'dec_dczmey2760kv58wv116zxmg4');
INSERT INTO intent_keys VALUES ('2825639e697ec47f182959bb86f807160a1d8baca5097719d5ee2f71031a9b00', 'k1', 'ntc_dczmc0yb801m6s3s73t8dajd');
INSERT INTO intent_keys VALUES ('29fe3f99e9f674761db1f6a4e63777d8ce050ce9657522fabe863c150d9b9bf3', 'k1', 'ntc_dczmey91ybk5mgq8evw8mmac');
INSERT INTO intent_keys VALUES ('2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f', 'k1', 'ntc_dcyz90ytmwm26ax0f4fxx0mv');
INSERT INTO intent_keys VALUES ('2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49', 'k2', 'drt_dczmezakqmem4ypq4fqx9276');
INSERT INTO intent_keys VALUES ('2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8', 'k2', 'ntc_dczmc3de2zbbe9rbd9xja2y5');
INSERT INTO intent_keys VALUES ('2d65001be747b65437db1bd62be44b4c0e1920506b1d33f7183eb3ca7bad91c3', 'k1', 'ntc_dczne1ffrqwff5j31nh138ea');
INSERT INTO intent_keys VALUES ('2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06', 'k2', 'ntc_dczmc2ccrnghw9eyperjcgrv');
INSERT INTO intent_keys VALUES ('2de565a4dfdfc0b4c793b0e4951591e2ba6db98f628506c3ab1944247d5a8d6c', 'k1', 'rpt_dcznb742st6zk8nqfaym1rm3');
INSERT INTO intent_keys VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'k1', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO intent_keys VALUES ('2f9b49d7dd320d9429debf334d85d08431784d03098c22fe00a7b86479ac9e7b', 'k1', 'plg_dczmexw2j7fehjj78zf50j71');
INSERT INTO intent_keys VALUES ('2fa0e4c124246e7a84df4e70c0dc1c719f7dce5852e5d68c41a7205ce0d07c90', 'k2', 'em_dczmezwajy6455wfymxktfh0');
INSERT INTO intent_keys VALUES ('2fd218ae53c13457b89ed23ce4ec2d189b6ad3441485e1ec3f0378ae1ddd42ef', 'k1', 'rnw_dczmeynn8j12v0wbae813r49');
INSERT INTO intent_keys VALUES ('2fd4bb787361fd270cf743bb37493807c6938b4d7bec9c1bacfc54c970b0f44e', 'k1', 'em_dczmc0tfbtxnhn9rfnbychcw');
INSERT INTO intent_keys VALUES ('30ed824bcb27572a2e87be94d676081b430f1b7778c74453d0badec3cd4e83d6', 'k1', 'rnw_dczne1afaq1ds9kjx44pvpby');
INSERT INTO intent_keys VALUES ('3127529d4143f6ab50dc16751e366cfcccc7a3f30ed56ee02d17105db50790d7', 'k1', 'ntc_dczne1f2adv3r4ccybqj517m');
INSERT INTO intent_keys VALUES ('319c3ca510fdb4bfee5d80be260285a69defc2c80f17884b8a27b8ddbf863091', 'k1', 'inv_dczmezf03weh1mjtcr704wj6');
INSERT INTO intent_keys VALUES ('32e6238438c7e3eb0671ac7b8de16a8c5516a196276c8751dd20595bb8fba295', 'k1', 'cmp_dczmf1sp460gmz06fsswexr0');
INSERT INTO intent_keys VALUES ('3442e6dab2d9fad4167a23e9563760a0678474048c10f5cb354c95534814b74b', 'k1', 'em_dczmf0xypg9qrrjhj22aqwaj');
INSERT INTO intent_keys VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'k1', 'rnw_dczmezcxt1wwx9sneb7163nq');
INSERT INTO intent_keys VALUES ('3630b798676b380b7388d489fbe1e4303c9dba4797a702de2e16f088578c2b06', 'k1', 'em_dczmf0zy6znar58tjkpam7j2');
INSERT INTO intent_keys VALUES ('383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db', 'k2', 'plg_dczmez88trbfwm5b2d9ahdsg');
INSERT INTO intent_keys VALUES ('384fe3319ebaa5329f71eb91f1c81566fa5638c09af3153232d40286a41bab29', 'k1', 'ntc_dczmc3ct10gek9erthnyg13r');
INSERT INTO intent_keys VALUES ('39fc8d16e791c028b6ad8d9db5529e669dadb9228e90fe4f145f878f28a6c038', 'k2', 'em_dcznb6tz431tea2qjkm88fpw');
INSERT INTO intent_keys VALUES ('3ba810b9a3460145b3c2a3b3f601f90d36a1465a3e99cccd4aead922b2a9e1a4', 'k2', 'em_dczmf09sybcrgzhx2zbfx8vm');
INSERT INTO intent_keys VALUES ('3f84338601e066d43ad729e826b5968a622b27f5e5cc0f1b9aaf03c6811b41b2', 'k2', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO intent_keys VALUES ('408032fd2317503d3635032befd34da32fcde6531757de72c74fe692295b4bc7', 'k1', 'ntc_dczmf1zr1q7yt5xfffn20ywf');
INSERT INTO intent_keys VALUES ('41b1f050d9922400b58b2e7aafce9727a54479d03ee6a30a5615fd730f493ddb', 'k1', 'plg_dczmf0cexjkepexadmn45f5w');
INSERT INTO intent_keys VALUES ('4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7', 'k2', 'ntc_dcznb6rm94kfykxcnzgayn6f');
INSERT INTO intent_keys VALUES ('4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e', 'k2', 'inv_dczmey4y3h64pj4qy2r7qa8f');
INSERT INTO intent_keys VALUES ('44f85fb545fadd9454096757ace426d41884be3596a78e394b9df53974365a3e', 'k2', 'em_dczmf08xddtzysv0t2j905ck');
INSERT INTO intent_keys VALUES ('45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2', 'k2', 'ntc_dczmc2bqgd4m9tpcfgp424yy');
INSERT INTO intent_keys VALUES ('455bad5485d24afad74c47793fdebeb0290e5b098630344b557540118960b3d5', 'k1', 'ntc_dczmexh8vpt24hzd99bpd9ee');
INSERT INTO intent_keys VALUES ('45af977fb1d6f77f8e8d7a8735981287260b13f8539da4bb8b20c94163a86390', 'k2', 'em_dczmf0cbjsnb6jh7ryj3bvnm');
INSERT INTO intent_keys VALUES ('48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0', 'k2', 'plg_dczmezw78knpm3vbcp93ss4n');
INSERT INTO intent_keys VALUES ('492b1485d8c2d414fcc5b604f9bfb4b194274ce7a144dce52123f98e4041d80d', 'k2', 'em_dczmez915dtjse2yzh77vcg0');
INSERT INTO intent_keys VALUES ('4ad2f17fb4efc8c40f4feda1dc04f84b50df541e5e21f75f427272f0e613c7c2', 'k2', 'em_dczmc0tfbtxnhn9rfnbychcw');
INSERT INTO intent_keys VALUES ('4b4b6ec25056c22ce49ebd903314508a13e144ea71102e74bf9ba6a7b3b5dad7', 'k2', 'em_dczmezxb786j40dvbwgyxh59');
INSERT INTO intent_keys VALUES ('4b63d8536d11f9966661b6ad8e0ccd34281993aaafa5f08a7daeaf25a0057c5a', 'k1', 'rpt_dczmexzj30qbaden4ptdjp4v');
INSERT INTO intent_keys VALUES ('4bd549430509d49a7e4e71bd92a706d4a91bc874b0b57855e81ddba97c3c67ff', 'k1', 'ntc_dczne1cqhg6w23046zp76tnq');
INSERT INTO intent_keys VALUES ('4c1846009ca5d9d8e2132ac3e7fb642ac1a6854127260f0487e156db7e08f22d', 'k1', 'ntc_dczmezdwy87z35ezc7yk6w92');
INSERT INTO intent_keys VALUES ('4c5abffb15a1343d2d9f65605755d030f99d964240855bd262e3745dff32b5e0', 'k1', 'em_dcznb6tz431tea2qjkm88fpw');
INSERT INTO intent_keys VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'k2', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO intent_keys VALUES ('4ebfdd529704583451dc547fc402b0d538eecd19b5ed98399e8b32110b16efaf', 'k2', 'em_dczmeze52zc3h2eab5npxzmz');
INSERT INTO intent_keys VALUES ('5035e4e76b71ecd05f8b7e5b4ae227560806365cfc352d41b791e1e92be274fd', 'k1', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO intent_keys VALUES ('50ecca761d15e006cfb2ee7a16674d8befc8a95df219e24c384a62375224d159', 'k1', 'em_dczmezzev7mpa7gwrvgg7qz8');
INSERT INTO intent_keys VALUES ('517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137', 'k2', 'ntc_dczne1eynv96jprtxdgw27pt');
INSERT INTO intent_keys VALUES ('528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade', 'k2', 'ann_dczmez0as9xd2dk8nwwnhmb7');
INSERT INTO intent_keys VALUES ('5359677b50cc39cb8b42322fa9407b5affbae6964ff8403f394d57f0cff23cf4', 'k1', 'ntc_dczmc2bqgd4m9tpcfgp424yy');
INSERT INTO intent_keys VALUES ('55146faf26e64c72a5da7663103cbe6c25b35ee17076d6c6524ab648d2162800', 'k1', 'ntc_dczmc3de2zbbe9rbd9xja2y5');
INSERT INTO intent_keys VALUES ('569bae4b9e9d61c6ad0128ad8a0a34d569aa2fe933f08f36b96a521c323621fd', 'k1', 'cmp_dczmeyk59a45edk7nypwseqa');
INSERT INTO intent_keys VALUES ('56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782', 'k2', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO intent_keys VALUES ('58703e70ed1d857891f6f4e5e08fc4f7127251435502cdc484358aaec5f2b7a1', 'k2', 'ntc_dcyz90w1a107txsmkyhh3dkk');
INSERT INTO intent_keys VALUES ('590d8a69c12f6ee84578bfaf36451bfa2d30186bd61a750f49af9cf0b2ad8c5b', 'k1', 'em_dczmf08xddtzysv0t2j905ck');
INSERT INTO intent_keys VALUES ('5ba23a26316089bbc41d6887529eb5486367cb7b6bd76ad0bb33ad56b62a1e13', 'k1', 'ann_dczmeyn26a5j1veq5s9hstxs');
INSERT INTO intent_keys VALUES ('5e29b54538275f2be6fa88f8309c168ca4e465a9a9e2cd199d3b73b9178ed8fb', 'k2', 'em_dczmf0zy6znar58tjkpam7j2');
INSERT INTO intent_keys VALUES ('5e5d66d216e273030604c285008fa73a908082a43e2682b4933dfdb542034d1b', 'k1', 'ntc_dczmezwxfy6ffsnrep1nzhe8');
INSERT INTO intent_keys VALUES ('5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb', 'k2', 'rnw_dczmezsyhstjj45v2vwe1s9j');
INSERT INTO intent_keys VALUES ('5fa4a415cc2de1ca6843aa8c6bcba35894eb2bafa1c06be0fb4e79dafe589d31', 'k1', 'em_dczne1bf885gpxh75esf945s');
INSERT INTO intent_keys VALUES ('5ffb9514bf6a4ec4250e2ba39518b91577dd7be02d82b1aceb2ace828f527a4e', 'k1', 'ntc_dczmf0zvb468wzdmq5hr5we6');
INSERT INTO intent_keys VALUES ('608a15b4269724829a0e1ec6d8385d1631471eaaef7e138beef06703673a4e83', 'k2', 'em_dczmf0rmv0txhqe4ve8q18h0');
INSERT INTO intent_keys VALUES ('61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4', 'k2', 'plg_dczmf0yczr75t2qkakzmwb4a');
INSERT INTO intent_keys VALUES ('63af7748a27b4de2b3af8c05e4708cf32aa93a4269eba4e867d59216248033e3', 'k1', 'em_dczne1ffep9kj6mbxheebvgp');
INSERT INTO intent_keys VALUES ('646c5f44f771ff6a2eacfe6d27cdaab425d8ccb4dd3e63d1ca48290b470ec249', 'k2', 'drv_dczmf0b82az74213bktysxm6');
INSERT INTO intent_keys VALUES ('651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2', 'k2', 'ntc_dczmc2f07s63f3d0x9tys99c');
INSERT INTO intent_keys VALUES ('657cea2efee417920b6d0b8b8e1f5808feefcd08d067671471017d793cbdd677', 'k1', 'rnw_dczmezcxt1wwx9sneb7163nq');
INSERT INTO intent_keys VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'k2', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO intent_keys VALUES ('67da6aefa1b2a99ab5add16c4436147b96a6d9ca5377284030c7b8d3d251316b', 'k1', 'drv_dczmezbve1c1qpnrntx79wca');
INSERT INTO intent_keys VALUES ('68e270b5311f3f5a254843ed21dc59a6f7e444d3f7ab1eb95c4d5b7aade2c67c', 'k1', 'ntc_dczmc2ccrnghw9eyperjcgrv');
INSERT INTO intent_keys VALUES ('6ad372be52c1154e7f4843747cfa86d287582e96ba5cb7019cd4db96080718bc', 'k2', 'em_dczmf0xy59a2rvcejq6mb7qr');
INSERT INTO intent_keys VALUES ('6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8', 'k2', 'ntc_dczmc2cvvhnn8nqfyb2bg214');
INSERT INTO intent_keys VALUES ('6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66', 'k2', 'inv_dczmf1p8vhaw1948ky6fhp9d');
INSERT INTO intent_keys VALUES ('702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b', 'k1', 'ntc_dcyz90zrsmv58znh2wr68mt0');
INSERT INTO intent_keys VALUES ('70c56cbf0cc48b219482308f630ccc665f841137b13cce9f125fe7f1d8b4b026', 'k1', 'plg_dczmezw78knpm3vbcp93ss4n');
INSERT INTO intent_keys VALUES ('711b77446d6ee9abe2e8b9df3fb802ecfb555305ae7a17596a665e9fa3cff751', 'k2', 'em_dczmf0vtmtabvpd9nmjqan0z');
INSERT INTO intent_keys VALUES ('7136911e8052df339428e7e644c917aee908eea4accabc6db96dd22065bb7422', 'k1', 'em_dczne1ffep9kj6mbxheebvgp');
INSERT INTO intent_keys VALUES ('717a4afc268d30930f2f61bdabc3f34cd1c41ac0c6d468dcee47d1c7f3636844', 'k2', 'em_dcznb6tz431tea2qjkm88fpw');
INSERT INTO intent_keys VALUES ('734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0', 'k2', 'inv_dczmf0ej2fhmq8fn9vszkq7t');
INSERT INTO intent_keys VALUES ('740ec97a247981519adb058153c2c7851238c924333494f4a8af114d6607cd3a', 'k1', 'dec_dczmey2760kv58wv116zxmg4');
INSERT INTO intent_keys VALUES ('7415d98307410bb4fda03eba3d3d221d8baf395194da057731cc93be05e03d25', 'k1', 'em_dczne1bf885gpxh75esf945s');
INSERT INTO intent_keys VALUES ('743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d', 'k2', 'ntc_dczne1f2adv3r4ccybqj517m');
INSERT INTO intent_keys VALUES ('74501b3be66e89922fd6d1625a283e598536d92c03ae3cf12f9efe79532cbdf8', 'k1', 'drv_dczmezza07vk2z6jfb5kf2en');
INSERT INTO intent_keys VALUES ('75768f49a05ca88b38ad7c9ae09f582e7947d03c833fcb057fc527f18e2e8a50', 'k1', 'ntc_dczmc0yb801m6s3s73t8dajd');
INSERT INTO intent_keys VALUES ('77c51395754829406961321059c47dad1e8536c3e1e9017a0eec44ade0241bbe', 'k1', 'em_dcznb6tz431tea2qjkm88fpw');
INSERT INTO intent_keys VALUES ('7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9', 'k2', 'rpx_dczne1dre6bmq62wv7fe1mes');
INSERT INTO intent_keys VALUES ('7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29', 'k2', 'ntc_dczmc2qn4r7w3t747s14gjve');
INSERT INTO intent_keys VALUES ('7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444', 'k2', 'ntc_dczne1cqhg6w23046zp76tnq');
INSERT INTO intent_keys VALUES ('7c5f7e1d54c6477229d5f7ef4dd1f55e8ed9c0c774b8563878fb14aa95901e44', 'k2', 'em_dczmf0zy6znar58tjkpam7j2');
INSERT INTO intent_keys VALUES ('7cf6329c617023838fd878532095dde83d9345ccfdf89963574e80f43e50a133', 'k1', 'em_dczmf0rmv0txhqe4ve8q18h0');
INSERT INTO intent_keys VALUES ('7e0f6924ffeaecc2fe74da505cc77750fb3aa96ac236d466f7125fa6aa7bfb45', 'k1', 'inv_dczmezsgc2tej90899nteqsa');
INSERT INTO intent_keys VALUES ('7f5b9fe92e57ec8f988ff4dc53055a7d5429e025bcc415ca4121a0cd0d9a5a8d', 'k2', 'em_dczmc0tfbtxnhn9rfnbychcw');
INSERT INTO intent_keys VALUES ('806a52982e57c07b293d7a4502325c91e60f1519f12cd2f9fc3f349e193bfb01', 'k1', 'ntc_dczne1anmszs95rtx935ba84');
INSERT INTO intent_keys VALUES ('81bcfef9b0d7013a69617176d0e12ca733b51daaf8c481af482ee2f374733c95', 'k1', 'inv_dczmf0ej2fhmq8fn9vszkq7t');
INSERT INTO intent_keys VALUES ('81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32', 'k1', 'ntc_dcyz90w1a107txsmkyhh3dkk');
INSERT INTO intent_keys VALUES ('81f5b45248634684c3a4b46ded97d8c3e93bd1d4e5ffd33043f2ec063e80be45', 'k2', 'em_dczmf09sybcrgzhx2zbfx8vm');
INSERT INTO intent_keys VALUES ('8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c', 'k1', 'ntc_dcyz90xjf5ak9fs8xhq0pdz6');
INSERT INTO intent_keys VALUES ('8313ee0cc108c39fcb46baf85b695fceeec67acf1f36b5dcf9cde325e9600860', 'k1', 'rpx_dczmf17acf283t36v1rj8ydz');
INSERT INTO intent_keys VALUES ('8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659', 'k2', 'ntc_dczmezwxfy6ffsnrep1nzhe8');
INSERT INTO intent_keys VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'k1', 'rnw_dczmezty7nz61kz53ggx94dg');
INSERT INTO intent_keys VALUES ('867dc00d1a21536537b036a25d90bba8e8792859bcf388951739350eb33797e9', 'k2', 'cmp_dcyz91fejpt5v0bayb8j8jeh');
INSERT INTO intent_keys VALUES ('86fb2aa603d1c2e6c1c51c05d8a67a6f6617d281d75df89c225bfcf33d308da2', 'k2', 'ntc_dcyz90zrsmv58znh2wr68mt0');
INSERT INTO intent_keys VALUES ('882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2', 'k2', 'ntc_dczmc3e7861hsbdbhr8engsa');
INSERT INTO intent_keys VALUES ('88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947', 'k2', 'rpt_dczmc0ydj1j6c4d25absvsj4');
INSERT INTO intent_keys VALUES ('889d5c8d6452358a0c873ea516ab12b74123d163ce7adfddcc6c6d4ba61b7b8b', 'k1', 'em_dczmez915dtjse2yzh77vcg0');
INSERT INTO intent_keys VALUES ('8a07f930058a09ecb57e90893db15889a5dee94da93879692aa97c4f9f2a044f', 'k1', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO intent_keys VALUES ('8adf88179098d196c1cb385ae3e0e4aa30545ce5249c338ab3191d9b73cf6924', 'k2', 'ntc_dcyz90xjf5ak9fs8xhq0pdz6');
INSERT INTO intent_keys VALUES ('8ae6c86dc0bf20d0ec9f050c1d693583c1fac61cccce8e992dab60752efb4df3', 'k1', 'em_dczmf0xy59a2rvcejq6mb7qr');
INSERT INTO intent_keys VALUES ('8b899537e5bff0e5b99175546b25d2d8120d2f79ede1e82b617bdabca1c9efe4', 'k1', 'ntc_dczmc3e7861hsbdbhr8engsa');
INSERT INTO intent_keys VALUES ('8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b', 'k2', 'drt_dczmf0dy2zp5r8w0xeyxdd30');
INSERT INTO intent_keys VALUES ('8c639c297a42102fe437c169e182c4e3a4edef5549e8e7b84b951e2704d3fe37', 'k1', 'plg_dczmez88trbfwm5b2d9ahdsg');
INSERT INTO intent_keys VALUES ('8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526', 'k2', 'cmp_dczmf1sp460gmz06fsswexr0');
INSERT INTO intent_keys VALUES ('8cd7a4aef5b922bbccf12747f2b60cc421b824e5cd8b258c378e9ad2b1a63fc9', 'k2', 'em_dczmf0xfgd127cxbf8164k5m');
INSERT INTO intent_keys VALUES ('8da753ffac618cbad123744f61cfd7ab7ebf422481cf4bbd30427064a27a3c9b', 'k1', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO intent_keys VALUES ('8f76a9b2d017dfaad375d661d27c75ce7cbddb5abe52afde2135b6f2116aa2c4', 'k1', 'ann_dczne1e2fa4st23b7434wnam');
INSERT INTO intent_keys VALUES ('8f9f735f62de944c526076539afcacee3aad3626c60d28a58b4c438da7c7264b', 'k1', 'rnw_dczmezsyhstjj45v2vwe1s9j');
INSERT INTO intent_keys VALUES ('90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151', 'k2', 'rpt_dczmexzj30qbaden4ptdjp4v');
INSERT INTO intent_keys VALUES ('958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935', 'k2', 'rpt_dcznb742st6zk8nqfaym1rm3');
INSERT INTO intent_keys VALUES ('95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69', 'k2', 'plg_dczmf0cexjkepexadmn45f5w');
INSERT INTO intent_keys VALUES ('9628c195a2cc3c8078f5ae95074994afb3ed1536aafc15d31e6b2b1607e1079a', 'k2', 'ntc_dczmf0v3j8pj6wez58nbh1rn');
INSERT INTO intent_keys VALUES ('96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a', 'k2', 'drv_dczmf0b82az74213bktysxm6');
INSERT INTO intent_keys VALUES ('967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df', 'k2', 'ann_dczmeyn26a5j1veq5s9hstxs');
INSERT INTO intent_keys VALUES ('96b69458e17d9d77c4e2353514f473893b6b8708f3fe94db7378ccaca96cf387', 'k1', 'ntc_dczmeyc65zw4hcyg312hfajm');
INSERT INTO intent_keys VALUES ('96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132', 'k2', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO intent_keys VALUES ('9f75e0e8af2783f5683c63aac47e537306d7908b675e20bf78e19756bf2dd277', 'k2', 'em_dczmf0xypg9qrrjhj22aqwaj');
INSERT INTO intent_keys VALUES ('9f8c67ee6aec08a586e0f595971efded76d0060afec5f1c55e2375c0cea25e24', 'k1', 'ntc_dczmc2pcn9m0d7zqpqp06yex');
INSERT INTO intent_keys VALUES ('a04d9ddb31be1e3017b8e2668ca3cbc35e723c94cea7a430d41ae4b226c58f99', 'k1', 'ntc_dczmc2f07s63f3d0x9tys99c');
INSERT INTO intent_keys VALUES ('a198b97589a3547ac440a562fa3ae2f801dc96f41035661221013439c225aa9f', 'k1', 'em_dczmf0xy59a2rvcejq6mb7qr');
INSERT INTO intent_keys VALUES ('a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685', 'k2', 'rpt_dczmexkdw1t4x9wxqe4che1w');
INSERT INTO intent_keys VALUES ('a6276a7cd0d701caf89b31b03587c1e419b7583cf7cdf5183cdb51d0b2070b77', 'k2', 'em_dczmf0xypg9qrrjhj22aqwaj');
INSERT INTO intent_keys VALUES ('a692b9672d4f990043cb0a71d2865f3c9515d49d683e6fa7742de1e2645c49e0', 'k1', 'ntc_dczmf098g0tpxk3s5b6v8qy2');
INSERT INTO intent_keys VALUES ('a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c', 'k2', 'ntc_dczmc3651en6hgxs7xprangh');
INSERT INTO intent_keys VALUES ('a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1', 'k2', 'cmp_dczmeyk59a45edk7nypwseqa');
INSERT INTO intent_keys VALUES ('aa09e6b4368a4c5e240bc160affe86ec8e7df2866da86c9f242b1fa5d35d3d80', 'k1', 'em_dczmf0cbjsnb6jh7ryj3bvnm');
INSERT INTO intent_keys VALUES ('aa7de2d3ba8aeabb193c3081ad7b9e8d0a7e12f542d801bbf17434c2a75d0a20', 'k1', 'rpx_dczne1dre6bmq62wv7fe1mes');
INSERT INTO intent_keys VALUES ('ac5764b9ffd2057a49e2ed08809324ad23614a9f8200fc6dfb24766ac31e59ac', 'k1', 'em_dczmf0xfgd127cxbf8164k5m');
INSERT INTO intent_keys VALUES ('ad495bc0a4880a950f2cc46ea5cbdb871394cb87b2119638412e8b9ffca275e8', 'k1', 'ntc_dczmf0v3j8pj6wez58nbh1rn');
INSERT INTO intent_keys VALUES ('aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31', 'k1', 'cmp_dcyz91fejpt5v0bayb8j8jeh');
INSERT INTO intent_keys VALUES ('af5d413041e8efb6a3640ec88b5b34052763fea3369210c8398c48a5e84891f4', 'k2', 'ntc_dczmc0yb801m6s3s73t8dajd');
INSERT INTO intent_keys VALUES ('affdd29573295bd7f359b71ffc9c1d058adf94bbe6f95dbb7e335edca5521695', 'k1', 'ntc_dczmf098g0tpxk3s5b6v8qy2');
INSERT INTO intent_keys VALUES ('b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b', 'k2', 'drv_dczmext6qcmgybxk2q38x18c');
INSERT INTO intent_keys VALUES ('b29f2e5dc6d5baca95093282decae167284745146b9a7004f71115ba41b83774', 'k1', 'em_dczmf0vtmtabvpd9nmjqan0z');
INSERT INTO intent_keys VALUES ('b340c8e466ed94b6c217fe7e40ed7246b516552e27d168f4fdc073d30419b2d4', 'k1', 'ntc_dczne1eynv96jprtxdgw27pt');
INSERT INTO intent_keys VALUES ('b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff', 'k2', 'ntc_dczmey91ybk5mgq8evw8mmac');
INSERT INTO intent_keys VALUES ('b3c06d3958c3e5a54a67c3e91424b1545ae4c1dc719fadcf00b36c2c0652bd14', 'k2', 'em_dczmf0xy59a2rvcejq6mb7qr');
INSERT INTO intent_keys VALUES ('b477fe84b128184270eb72408163fcbff3025ccba0680acff54bc56e5a3bea78', 'k1', 'cmp_dczmf1rhqsp619tbh5crsn5a');
INSERT INTO intent_keys VALUES ('b4c105cdd0a53461c6d538af8ecaeab970683e7e246fd3ad7ab55a740a1161ec', 'k1', 'rnw_dczmezdd5vxwv5sascbcsxt1');
INSERT INTO intent_keys VALUES ('b51d78befe98a2397f702ca6453b68252b0c3ff98974d0d31931c7133dd0a5a4', 'k2', 'em_dczmf0cbjsnb6jh7ryj3bvnm');
INSERT INTO intent_keys VALUES ('b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619', 'k2', 'plg_dczmexw2j7fehjj78zf50j71');
INSERT INTO intent_keys VALUES ('b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6', 'k2', 'rnw_dczmezcxt1wwx9sneb7163nq');
INSERT INTO intent_keys VALUES ('b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12', 'k2', 'ntc_dczmf1zr1q7yt5xfffn20ywf');
INSERT INTO intent_keys VALUES ('b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce', 'k2', 'ntc_dczmexh8vpt24hzd99bpd9ee');
INSERT INTO intent_keys VALUES ('b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66', 'k2', 'cmp_dczmeyks1924m91byv5kcqva');
INSERT INTO intent_keys VALUES ('ba611950c4dc144109d0b28582069d0ea2fa13ec2cf524eab191dbf1528487c3', 'k2', 'rpx_dcyz90zg4har8z5cph8608hp');
INSERT INTO intent_keys VALUES ('bb33dcae97e8cc029305d32d3baf56c6a717bf63287cf56b90955396a907822a', 'k1', 'em_dczmezc7r1k5j18vtkkjgsbf');
INSERT INTO intent_keys VALUES ('bb78a4616a5052dd8eedc6e46fb97685e64258f8c2316b2b3590ae4acea3acd9', 'k2', 'em_dczmf08xddtzysv0t2j905ck');
INSERT INTO intent_keys VALUES ('bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a', 'k2', 'drv_dczmezbve1c1qpnrntx79wca');
INSERT INTO intent_keys VALUES ('bcd6407e17f9c5d89cdce5f25324a4fbfd5a0860ac3c04a889cce1b2f2db3806', 'k2', 'em_dczmezxb786j40dvbwgyxh59');
INSERT INTO intent_keys VALUES ('bed19ca0c0c9a208812c54af32ede2cb2fb6f4144f349619614f587a2270fa8a', 'k1', 'em_dczmf0yg9af7kjswvyrstw31');
INSERT INTO intent_keys VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'k2', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO intent_keys VALUES ('c1e16f4c63da3dcfee53b5ad8d5a7457c05937c87b4f0ecbdd4e670657885ca6', 'k2', 'em_dczmf0yg9af7kjswvyrstw31');
INSERT INTO intent_keys VALUES ('c20c4804bff032d0591e151a3f775e7c46777e871b088963ffedb4a6d4a65708', 'k2', 'em_dczmf0rmv0txhqe4ve8q18h0');
INSERT INTO intent_keys VALUES ('c2d1d7e1c4d095afb8767c9bdeba7480fc4612dcd8d6020fe5796bef9a31ede3', 'k1', 'drv_dczmf0b82az74213bktysxm6');
INSERT INTO intent_keys VALUES ('c3f4a74d150079b3f5b3bec16f071cb6008e9fe9356f0d1f0e048fea6a0657d4', 'k2', 'ntc_dczmf098g0tpxk3s5b6v8qy2');
INSERT INTO intent_keys VALUES ('c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc', 'k2', 'ntc_dczmc2dm7sgyss3seskphzds');
INSERT INTO intent_keys VALUES ('c6cccb95eff8171cd5da01f01279cd9e74981e8c091c2e15e6217afb01c70cf5', 'k1', 'em_dczmf0cbjsnb6jh7ryj3bvnm');
INSERT INTO intent_keys VALUES ('c769c3dc618cbe6835dec1e60e4bca0ef08a0e041f5a79c91ab7fc8feeb8f299', 'k1', 'drt_dczmf0dy2zp5r8w0xeyxdd30');
INSERT INTO intent_keys VALUES ('c82c6af348b88b61d1690c2ad3611947e05beca4330d480517506d838e965a80', 'k1', 'drt_dczmexyd6nrnj72dchvkc9sw');
INSERT INTO intent_keys VALUES ('c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce', 'k1', 'cmp_dcyz91bfjcxb9eac49he4ryq');
INSERT INTO intent_keys VALUES ('c9f2e7ba699285c60dc15b804c862f25782e3e628bf095dffeda73e780a77b8f', 'k1', 'inv_dczmf0ej2fhmq8fn9vszkq7t');
INSERT INTO intent_keys VALUES ('ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005', 'k2', 'drt_dczmexyd6nrnj72dchvkc9sw');
INSERT INTO intent_keys VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'k2', 'rnw_dczmezdd5vxwv5sascbcsxt1');
INSERT INTO intent_keys VALUES ('ce21b0e922fa4e2472a377e7e5bc5707162065cc57bb00d5f6cb5304967838b0', 'k2', 'em_dczmezzev7mpa7gwrvgg7qz8');
INSERT INTO intent_keys VALUES ('ce3f8217688da0b3954501fe42ac452dab96aaf53d5c19b52c2414e42380962e', 'k1', 'ntc_dcznb6wkxa1mybcncn22y3y6');
INSERT INTO intent_keys VALUES ('cec9972a8b6349f1fcf0553116c997163a0909bdb045991e3ac55bc09a271176', 'k1', 'em_dczmf0zy6znar58tjkpam7j2');
INSERT INTO intent_keys VALUES ('cf12f8617c33c586dc7c488790682053d17e06c10dc4f32a49dc3f551af64710', 'k1', 'cmp_dczmeyks1924m91byv5kcqva');
INSERT INTO intent_keys VALUES ('d16c11a59f882077e20053bf37a1ef434dc05a6fa5f3cafba5a59bf823b56c4c', 'k1', 'inv_dczmey4y3h64pj4qy2r7qa8f');
INSERT INTO intent_keys VALUES ('d312e6dfb21a6292728b71fac842ceebe803764d9d343e9d8f24a765fdb9f1ea', 'k1', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO intent_keys VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'k1', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO intent_keys VALUES ('d638e2692f22ee9079a55f6ad2d88cc2c044b4413886023966d472220657a123', 'k2', 'rpx_dczmf17acf283t36v1rj8ydz');
INSERT INTO intent_keys VALUES ('d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c', 'k1', 'ntc_dcsph1680fjd9h09k65tssy8');
INSERT INTO intent_keys VALUES ('d8ccd3545073c21a571f3b8cc749c148404f80955213133f95948a1d2c52d798', 'k1', 'em_dczmeze52zc3h2eab5npxzmz');
INSERT INTO intent_keys VALUES ('d98b676bf516ccbb4ee43eca1f5d735be145a5403139f8ddcbaf5d044cba3630', 'k1', 'drt_dczmezakqmem4ypq4fqx9276');
INSERT INTO intent_keys VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'k2', 'rnw_dczmezty7nz61kz53ggx94dg');
INSERT INTO intent_keys VALUES ('d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3', 'k2', 'ntc_dczne1anmszs95rtx935ba84');
INSERT INTO intent_keys VALUES ('da0aa9080f4b9fcbbe964a80beb9c3c97fa30cac5f3192bfaffa32aa5b9951c0', 'k1', 'ntc_dczmc2qn4r7w3t747s14gjve');
INSERT INTO intent_keys VALUES ('da8b8378ca4c5d5eb5222fe4cdb1521c61e8e58d0b487a8d91823746825c986c', 'k1', 'drv_dczmf0b82az74213bktysxm6');
INSERT INTO intent_keys VALUES ('dc09d94c0c9db1b624eb92afbd2c854700477905d016e5e707105af0c9deab7e', 'k2', 'inv_dczmf0ej2fhmq8fn9vszkq7t');
INSERT INTO intent_keys VALUES ('dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28', 'k2', 'inv_dczmezsgc2tej90899nteqsa');
INSERT INTO intent_keys VALUES ('ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d', 'k2', 'ntc_dczmf098g0tpxk3s5b6v8qy2');
INSERT INTO intent_keys VALUES ('dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e', 'k2', 'ann_dczne1e2fa4st23b7434wnam');
INSERT INTO intent_keys VALUES ('dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4', 'k2', 'inv_dczmezf03weh1mjtcr704wj6');
INSERT INTO intent_keys VALUES ('e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a', 'k1', 'rpx_dcyz90zg4har8z5cph8608hp');
INSERT INTO intent_keys VALUES ('e0683954a28defe986ea4a2bf31f885d3836018f8c5d7a50dc0a575a66654036', 'k2', 'em_dczmf0yg9af7kjswvyrstw31');
INSERT INTO intent_keys VALUES ('e188394995d4706d9b0fc13e10139ee25eae0f02008f1299c61265c1319cead7', 'k1', 'plg_dczmf0cexjkepexadmn45f5w');
INSERT INTO intent_keys VALUES ('e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e', 'k2', 'drv_dczmezza07vk2z6jfb5kf2en');
INSERT INTO intent_keys VALUES ('e30f479a5f10624c36f02b2b5c3d61bba56c8bae0d8e31639e42fe1303ccaa19', 'k1', 'ntc_dczmc2dm7sgyss3seskphzds');
INSERT INTO intent_keys VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'k1', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO intent_keys VALUES ('e7c7c54bd0c0e9673bd83ce9d95d94bc6a5cf97e7ce1ff417651d10351819ebb', 'k1', 'em_dczmf0xfgd127cxbf8164k5m');
INSERT INTO intent_keys VALUES ('e7ebd823928509cd3590fb41e58be429be2dc0dfc91e3d6fe20f92f335842f34', 'k1', 'em_dczmezxb786j40dvbwgyxh59');
INSERT INTO intent_keys VALUES ('ea49099adb1632fd8964c35aa4fe0ed652588357a101c2890fcc4089fd76a8ad', 'k1', 'em_dczmf09sybcrgzhx2zbfx8vm');
INSERT INTO intent_keys VALUES ('ea5b5a41626696b84b3adecc0f74c69d2f7029c9ab0e15e6f267b963c3e00c83', 'k1', 'em_dczmc0tfbtxnhn9rfnbychcw');
INSERT INTO intent_keys VALUES ('ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5', 'k2', 'rnw_dczmeynn8j12v0wbae813r49');
INSERT INTO intent_keys VALUES ('eae3be27f5d43ff9562f898d599b2d3c4c09a54dba99ce327cb69d488b47d0dc', 'k1', 'em_dczmezwajy6455wfymxktfh0');
INSERT INTO intent_keys VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'k2', 'rnw_dczmezcxt1wwx9sneb7163nq');
INSERT INTO intent_keys VALUES ('ebef718a3d4d53732cea76420b8391af9db3c9ab0571ff7f1829e40304ba82a0', 'k1', 'rpt_dczmc0ydj1j6c4d25absvsj4');
INSERT INTO intent_keys VALUES ('ec3dae19d4e57cdab51f4a0b6a00be24b98fd9b493134d327845bc995241602f', 'k1', 'em_dczmf08xddtzysv0t2j905ck');
INSERT INTO intent_keys VALUES ('ecfb38719188de907a9efdf93637545c8507c33d8e0eb63e87d73226320b9ccf', 'k2', 'ntc_dcyz90ytmwm26ax0f4fxx0mv');
INSERT INTO intent_keys VALUES ('ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6', 'k2', 'ntc_dczmeyc65zw4hcyg312hfajm');
INSERT INTO intent_keys VALUES ('ee81213d3f52fc3b8988be68f19da89adff1be116b4a88aecbd3e1a3299bf115', 'k1', 'em_dczmezzev7mpa7gwrvgg7qz8');
INSERT INTO intent_keys VALUES ('f019f1759bd34946881d3a263b7fbf46d6237b719754793792f0b1041c436678', 'k1', 'ntc_dczne1cttw3tgge9b7p2pqf5');
INSERT INTO intent_keys VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'k2', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO intent_keys VALUES ('f34406c6f0f33780c9de9ffea45b1627041273e69251aeb7d5fef16834cbf5a0', 'k2', 'em_dczmezzev7mpa7gwrvgg7qz8');
INSERT INTO intent_keys VALUES ('f5dade3e8cfefbf535246f2884db03e9f61cdf9bd53d65ce951672aa6469fecd', 'k2', 'em_dczmf0xfgd127cxbf8164k5m');
INSERT INTO intent_keys VALUES ('f6d719df96948fe003ea731f17f66d1659cff16bd1df87bd5415724eb9527c6a', 'k1', 'ntc_dczmc2myzzqyvkrzpzv4wpqh');
INSERT INTO intent_keys VALUES ('f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e', 'k2', 'ntc_dczmc38pdyze7pvea51z3wg9');
INSERT INTO intent_keys VALUES ('f9d00fb763e841635c9aa9aacf4d76bd8446feee2c3a0008f88eb0ab450a3a0f', 'k2', 'drt_dczmf0dy2zp5r8w0xeyxdd30');
INSERT INTO intent_keys VALUES ('f9e6cdd315258132d6854c60c5023d547179b0bd9961caca1e44999cbdb7bec6', 'k1', 'rnw_dczmezty7nz61kz53ggx94dg');
INSERT INTO intent_keys VALUES ('fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb', 'k2', 'ntc_dczmc0yb801m6s3s73t8dajd');
INSERT INTO intent_keys VALUES ('fa2845d6acf65c5f10a20e174fa742233744d695f66dad59eb90279494658aff', 'k1', 'em_dczmezwajy6455wfymxktfh0');
INSERT INTO intent_keys VALUES ('fb24f6a6a73d26561f3f15de269e91204eaba6b1630494736af9632cb432dcac', 'k1', 'rpt_dczmexkdw1t4x9wxqe4che1w');
INSERT INTO intent_keys VALUES ('fb5f349f00fa8630a52423f500a00d846699b056d117419dc5c626069192ba05', 'k1', 'em_dczmf0xypg9qrrjhj22aqwaj');
INSERT INTO intent_keys VALUES ('fb94810c954d4c58a90c161b3b34863e5f3f03784d18b2417c0f5c397bf69c56', 'k1', 'ntc_dczmc29gnpc5y1evfmgna8kq');
INSERT INTO intent_keys VALUES ('fd174ea9bfba7892a0e01f6589af09961250bc2efe6ba97744e1ac1693fb6234', 'k1', 'ntc_dczmc38pdyze7pvea51z3wg9');
INSERT INTO intent_keys VALUES ('fe047fe95317acf3ed2d00d0948957914c1dd77a1160f6899d42bac95f982599', 'k1', 'ntc_dczmc2cvvhnn8nqfyb2bg214');
INSERT INTO intent_keys VALUES ('ff5102c619f801678bb913ba0fe39aeee2aaba244b8daa124b3fd5d44bb0777f', 'k1', 'drt_dczmf0dy2zp5r8w0xeyxdd30');

-- letters: outbox_id, body
INSERT INTO letters VALUES ('ntc_dcyz90xjf5ak9fs8xhq0pdz6', '{"content":{"subject":"The mail \"unknown\"","text":"Good news."},"to":{"email":"unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyz90w1a107txsmkyhh3dkk', '{"content":{"subject":"The mail \"unknown_then_sent\"","text":"Good news."},"to":{"email":"unknown-then-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyz90ytmwm26ax0f4fxx0mv', '{"content":{"subject":"The mail \"unknown_then_not_sent\"","text":"Good news."},"to":{"email":"unknown-then-not-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcyz90zrsmv58znh2wr68mt0', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dcyz90zg4har8z5cph8608hp', '{"attachments":1,"content":{"subject":"The report \"dead_recipient\"","text":"See the attachment."},"to":{"email":"dead-recipient@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dcyz9145qc41frmc899mprxn', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcyz91fejpt5v0bayb8j8jeh', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcyz91bfjcxb9eac49he4ryq', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dczmc0ydj1j6c4d25absvsj4', '{"attachments":1,"content":{"subject":"The report \"shadowed\"","text":"See the attachment."},"to":{"email":"shadowed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc0yb801m6s3s73t8dajd', '{"content":{"subject":"The mail \"club_intent\"","text":"Good news."},"to":{"email":"club-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmc0tfbtxnhn9rfnbychcw', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"club_email\"","text":"Good news."},"to":{"email":"club-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2ammyx6ppcec1a32def', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2dm7sgyss3seskphzds', '{"content":{"subject":"The mail \"sent\"","text":"Good news."},"to":{"email":"sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2bqgd4m9tpcfgp424yy', '{"content":{"subject":"The mail \"sent_scheduled\"","text":"Good news."},"to":{"email":"sent-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2f07s63f3d0x9tys99c', '{"content":{"subject":"The mail \"sent_sent\"","text":"Good news."},"to":{"email":"sent-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2ccrnghw9eyperjcgrv', '{"content":{"subject":"The mail \"sent_delayed\"","text":"Good news."},"to":{"email":"sent-delayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc29gnpc5y1evfmgna8kq', '{"content":{"subject":"The mail \"sent_delivered\"","text":"Good news."},"to":{"email":"sent-delivered@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2cvvhnn8nqfyb2bg214', '{"content":{"subject":"The mail \"sent_failed\"","text":"Good news."},"to":{"email":"sent-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2pcn9m0d7zqpqp06yex', '{"content":{"subject":"The mail \"sent_suppressed\"","text":"Good news."},"to":{"email":"sent-suppressed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2myzzqyvkrzpzv4wpqh', '{"content":{"subject":"The mail \"sent_bounced\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc2qn4r7w3t747s14gjve', '{"content":{"subject":"The mail \"sent_complained\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc3651en6hgxs7xprangh', '{"content":{"subject":"The mail \"suppressed\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc39k3rxpzeg06wf84azb', '{"content":{"subject":"The mail \"failed\"","text":"Good news."},"to":{"email":"failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc38pdyze7pvea51z3wg9', '{"content":{"subject":"The mail \"expired\"","text":"Good news."},"to":{"email":"expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc3de2zbbe9rbd9xja2y5', '{"content":{"subject":"The mail \"canceled\"","text":"Good news."},"to":{"email":"canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc3ct10gek9erthnyg13r', '{"content":{"subject":"The mail \"replayed\"","text":"Good news."},"to":{"email":"replayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc3e7861hsbdbhr8engsa', '{}');
INSERT INTO letters VALUES ('rpt_dczmexkdw1t4x9wxqe4che1w', '{"attachments":1,"content":{"subject":"The report \"bound_sent\"","text":"See the attachment."},"to":{"email":"bound-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dczmexzj30qbaden4ptdjp4v', '{"attachments":1,"content":{"subject":"The report \"bound_unknown\"","text":"See the attachment."},"to":{"email":"bound-unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('drv_dczmext6qcmgybxk2q38x18c', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"demo-visitor@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dczmexyd6nrnj72dchvkc9sw', '{"data":{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234","submittedAt":"7 January 2027, 08:06 UTC"},"replyTo":{"email":"demo-visitor@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dczmexw2j7fehjj78zf50j71', '{"data":{"amount":"EUR 49.90","beneficiary":"The library","donorName":"Ada","pledgedOn":"7 January 2027","reference":"req_z7nv65k48fv8k74jg7h2gfc910"},"to":{"email":"pledged@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('dec_dczmey2760kv58wv116zxmg4', '{"data":{"applicantName":"Ada","decision":"accepted","message":"Welcome.","programme":"Mentoring"},"to":{"email":"decided@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('inv_dczmey4y3h64pj4qy2r7qa8f', '{"data":{"acceptUrl":"https://www.example.org/invitations/cf2b536d11276de05a2749f0d649d19c","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"invited@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmey91ybk5mgq8evw8mmac', '{"content":{"subject":"The mail \"letter_adopted\"","text":"Good news."},"to":{"email":"letter-adopted@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmeyc65zw4hcyg312hfajm', '{"content":{"subject":"The mail \"letter_mended\"","text":"Good news."},"to":{"email":"letter-mended@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dczmeyk59a45edk7nypwseqa', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dczmeyks1924m91byv5kcqva', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dczmeyn26a5j1veq5s9hstxs', '{"content":{"subject":"The mail \"announced\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dczmeynn8j12v0wbae813r49', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dczmez0as9xd2dk8nwwnhmb7', '{"content":{"subject":"The mail \"unsubscribed\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmezdwy87z35ezc7yk6w92', '{"content":{"subject":"The mail \"bare_intent\"","text":"Good news."},"to":{"email":"bare-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmezc7r1k5j18vtkkjgsbf', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_email\"","text":"Good news."},"to":{"email":"bare-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmez915dtjse2yzh77vcg0', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_one\"","text":"Good news."},"to":{"email":"bare-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmeze52zc3h2eab5npxzmz', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_other\"","text":"Good news."},"to":{"email":"bare-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dczmez88trbfwm5b2d9ahdsg', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"7 January 2027","reference":"req_7e93fdv309sh59984qee9m4qf4"},"to":{"email":"bare-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dczmezbve1c1qpnrntx79wca', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"bare-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dczmezakqmem4ypq4fqx9276', '{"data":{"email":"bare-demo@example.com","name":"Ada","submittedAt":"7 January 2027, 08:06 UTC"},"replyTo":{"email":"bare-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dczmezf03weh1mjtcr704wj6', '{"data":{"acceptUrl":"https://www.example.org/invitations/862bf418b2435085cfc904cd28a4bd88","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"bare-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dczmezcxt1wwx9sneb7163nq', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"9 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal"},"to":{"email":"bare-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dczmezdd5vxwv5sascbcsxt1', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"11 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal_waiting"},"to":{"email":"bare-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmezwxfy6ffsnrep1nzhe8', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"shop-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmezzev7mpa7gwrvgg7qz8', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_email\"","text":"Good news."},"to":{"email":"shop-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmezwajy6455wfymxktfh0', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_one\"","text":"Good news."},"to":{"email":"shop-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmezxb786j40dvbwgyxh59', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_other\"","text":"Good news."},"to":{"email":"shop-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dczmezw78knpm3vbcp93ss4n', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"7 January 2027","reference":"req_5w38gjmaq8rx1jqnnh53bmtyf0"},"to":{"email":"shop-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dczmezza07vk2z6jfb5kf2en', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"shop-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dczmezy3pwmpndpy2zqs7fh0', '{"data":{"email":"shop-demo@example.com","name":"Ada","submittedAt":"7 January 2027, 08:06 UTC"},"replyTo":{"email":"shop-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dczmezsgc2tej90899nteqsa', '{"data":{"acceptUrl":"https://www.example.org/invitations/21ccff8237e0d671b765e1cd64535e10","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"shop-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dczmezsyhstjj45v2vwe1s9j', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"9 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal"},"to":{"email":"shop-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dczmezty7nz61kz53ggx94dg', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"11 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal_waiting"},"to":{"email":"shop-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmf098g0tpxk3s5b6v8qy2', '{"content":{"subject":"The mail \"blog_intent\"","text":"Good news."},"to":{"email":"blog-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf0cbjsnb6jh7ryj3bvnm', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_email\"","text":"Good news."},"to":{"email":"blog-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf09sybcrgzhx2zbfx8vm', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_one\"","text":"Good news."},"to":{"email":"blog-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf08xddtzysv0t2j905ck', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_other\"","text":"Good news."},"to":{"email":"blog-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dczmf0cexjkepexadmn45f5w', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"7 January 2027","reference":"req_4vd5kp0v1bct4dcsz35qzt45xr"},"to":{"email":"blog-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dczmf0b82az74213bktysxm6', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"blog-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dczmf0dy2zp5r8w0xeyxdd30', '{"data":{"email":"blog-demo@example.com","name":"Ada","submittedAt":"7 January 2027, 08:06 UTC"},"replyTo":{"email":"blog-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dczmf0ej2fhmq8fn9vszkq7t', '{"data":{"acceptUrl":"https://www.example.org/invitations/0b7118b06fad9793602ec7b20be89ab3","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"blog-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dczmf0cvv74g8ztpg4rnkqpq', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"9 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal"},"to":{"email":"blog-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dczmf0czjez4dy3st3n2fwab', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"11 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal_waiting"},"to":{"email":"blog-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dczmf0yczr75t2qkakzmwb4a', '{"data":{"amount":"EUR 7.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"7 January 2027","reference":"req_8edxag6v5ehbqtg733bsjmhvkc"},"to":{"email":"page-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf0xfgd127cxbf8164k5m', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_refused\"","text":"Good news."},"to":{"email":"after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf0yg9af7kjswvyrstw31', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"last_after_refused\"","text":"Good news."},"to":{"email":"last-after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf0zy6znar58tjkpam7j2', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"before_invalid\"","text":"Good news."},"to":{"email":"before-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf0xypg9qrrjhj22aqwaj', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_invalid\"","text":"Good news."},"to":{"email":"after-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf0xy59a2rvcejq6mb7qr', '{"content":{"from":{"email":"mail@example.org"},"replyTo":[{"email":"a@example.org"},{"email":"b@example.org"}],"subject":"The mail \"two_replies\"","text":"Good news."},"to":{"email":"two-replies@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf0rmv0txhqe4ve8q18h0', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_scheduled\"","text":"Good news."},"to":{"email":"email-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczmf0vtmtabvpd9nmjqan0z', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_without_key\"","text":"Good news."},"to":{"email":"email-without-key@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmf0zvb468wzdmq5hr5we6', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"several-bcc@example.com"}],"cc":[{"email":"several-cc@example.com"}],"content":{"subject":"The mail \"several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"several@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmf0v3j8pj6wez58nbh1rn', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"copy@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dczmf17acf283t36v1rj8ydz', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dczmf1p8vhaw1948ky6fhp9d', '{"data":{"acceptUrl":"https://www.example.org/invitations/a1f992b708f1e4072310d69c3f26b0fc","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"in-paused-family@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmf1zr1q7yt5xfffn20ywf', '{"content":{"subject":"The mail \"frozen_alone\"","text":"Good news."},"to":{"email":"frozen-alone@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dczmf1sp460gmz06fsswexr0', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dczmf1rhqsp619tbh5crsn5a', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcznb6rm94kfykxcnzgayn6f', '{"content":{"subject":"The mail \"answer_lost\"","text":"Good news."},"to":{"email":"answer-lost@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcznb6wkxa1mybcncn22y3y6', '{"content":{"subject":"The mail \"retry\"","text":"Good news."},"to":{"email":"retry@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dcznb6tz431tea2qjkm88fpw', '{"attachments":2,"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"large_file\"","text":"Good news."},"to":{"email":"large-file@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dcznb742st6zk8nqfaym1rm3', '{"attachments":1,"content":{"subject":"The report \"bound_frozen\"","text":"See the attachment."},"to":{"email":"bound-frozen@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczne1anmszs95rtx935ba84', '{"content":{"subject":"The mail \"waiting\"","text":"Good news."},"to":{"email":"waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczne1ffrqwff5j31nh138ea', '{"content":{"subject":"The mail \"waiting_for_later\"","text":"Good news."},"to":{"email":"waiting-for-later@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dczne1e2fa4st23b7434wnam', '{"content":{"subject":"The mail \"waiting_for_admission\"","text":"Good news."},"to":{"email":"waiting-for-admission@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dczne1dre6bmq62wv7fe1mes', '{"attachments":1,"content":{"subject":"The report \"waiting_with_attachment\"","text":"See the attachment."},"to":{"email":"waiting-with-attachment@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dczne1afaq1ds9kjx44pvpby', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczne1f2adv3r4ccybqj517m', '{"content":{"subject":"The mail \"waiting_to_suppressed\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczne1eynv96jprtxdgw27pt', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"waiting-for-several-bcc@example.com"}],"cc":[{"email":"waiting-for-several-cc@example.com"}],"content":{"subject":"The mail \"waiting_for_several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"waiting-for-several@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczne1bf885gpxh75esf945s', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_one\"","text":"Good news."},"to":{"email":"waiting-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dczne1ffep9kj6mbxheebvgp', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_other\"","text":"Good news."},"to":{"email":"waiting-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczne1cttw3tgge9b7p2pqf5', '{"content":{"subject":"The mail \"claimed\"","text":"Good news."},"to":{"email":"claimed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczne1cqhg6w23046zp76tnq', '{"content":{"subject":"The mail \"published\"","text":"Good news."},"to":{"email":"published@example.com"},"v":1}');

-- attempts: id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error, provider_message_id, ruled_out_at, request_id, reply
INSERT INTO attempts VALUES ('att_dcyz90shb13pe3kwrpsses8sbc', 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'clm_js2kvs8td3k7ad96t1jn4x1aqg', 1799222403906, 1799222403959, 1799222404366, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL);
INSERT INTO attempts VALUES ('att_dcyz90v25sbvjrw1262z3vdrm8', 'ntc_dcyz90w1a107txsmkyhh3dkk', 'clm_js2kvs8td3k7ad96t1jn4x1aqg', 1799222403906, 1799222404159, 1799222404366, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL);
INSERT INTO attempts VALUES ('att_dcyz90xttdkdfrp6gj6xg7fck4', 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'clm_js2kvs8td3k7ad96t1jn4x1aqg', 1799222403906, 1799222404359, 1799222404366, 'ambiguous', NULL, 'disconnected', NULL, 1799308809225, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL);
INSERT INTO attempts VALUES ('att_dcyz910ptzj7ezf1dw0rbyck50', 'rpx_dcyz90zg4har8z5cph8608hp', 'clm_066g6grpqv8ptqpk8gkvywmyfc', 1799222404601, 1799222404637, 1799222405041, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcyz910v7yw661rdh5zpyfjmxg', 'rpx_dcyz9145qc41frmc899mprxn', 'clm_066g6grpqv8ptqpk8gkvywmyfc', 1799222404601, 1799222404837, 1799222405041, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcyz91131vxkc69gczn7av425c', 'ntc_dcyz90zrsmv58znh2wr68mt0', 'clm_066g6grpqv8ptqpk8gkvywmyfc', 1799222404601, 1799222405037, 1799222405041, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL);
INSERT INTO attempts VALUES ('att_dcyz919c2ve5whrzdzvdbe5d60', 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'clm_cjz19c1dv1xwjxcgdc07g4r9mr', 1799222405396, 1799222405421, 1799222405448, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcyz91b2xy7rhb4n5h5exd84dw', 'cmp_dcyz91bfjcxb9eac49he4ryq', 'clm_cjz19c1dv1xwjxcgdc07g4r9mr', 1799222405396, 1799222405421, 1799222405448, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz11995he69qtt9d60t3cczn4', 'rpx_dcyz9145qc41frmc899mprxn', 'clm_s30hqnjcrxhhr1ssx4za12pym8', 1799229605960, 1799229606196, 1799229607220, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcz119b5z30f1b5zqhyzbw2nrg', 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'clm_s30hqnjcrxhhr1ssx4za12pym8', 1799229605960, 1799229606796, 1799229607220, 'ambiguous', NULL, 'disconnected', NULL, 1799308809225, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL);
INSERT INTO attempts VALUES ('att_dcz119b6n2yb8s13reraag7z50', 'ntc_dcyz90w1a107txsmkyhh3dkk', 'clm_s30hqnjcrxhhr1ssx4za12pym8', 1799229605960, 1799229606596, 1799229607220, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL);
INSERT INTO attempts VALUES ('att_dcz119ch225yr6b1z4s1jd0nvm', 'rpx_dcyz90zg4har8z5cph8608hp', 'clm_s30hqnjcrxhhr1ssx4za12pym8', 1799229605960, 1799229605996, 1799229607220, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcz119ck2qmgk7c6wsw4kraazc', 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'clm_s30hqnjcrxhhr1ssx4za12pym8', 1799229605960, 1799229606396, 1799229607220, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL);
INSERT INTO attempts VALUES ('att_dcz119dj59qxcvpk4gn3hn6f84', 'ntc_dcyz90zrsmv58znh2wr68mt0', 'clm_s30hqnjcrxhhr1ssx4za12pym8', 1799229605960, 1799229606996, 1799229607220, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL);
INSERT INTO attempts VALUES ('att_dcz119evyhdk7j8sm2y222j544', 'cmp_dcyz91bfjcxb9eac49he4ryq', 'clm_s30hqnjcrxhhr1ssx4za12pym8', 1799229605960, 1799229607196, 1799229607220, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz119fv9ep7r4x6jtkpnfjerw', 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'clm_s30hqnjcrxhhr1ssx4za12pym8', 1799229605960, 1799229607196, 1799229607220, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz2shtw20gfbp77mtbhj67qy0', 'ntc_dcyz90w1a107txsmkyhh3dkk', 'clm_s8nrvxp5gxa84f0mzdang1tmac', 1799236807588, 1799236808243, 1799236808862, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL);
INSERT INTO attempts VALUES ('att_dcz2shv1pcv6hfy16dpcz05h8r', 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'clm_s8nrvxp5gxa84f0mzdang1tmac', 1799236807588, 1799236808443, 1799236808862, 'ambiguous', NULL, 'disconnected', NULL, 1799308809225, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL);
INSERT INTO attempts VALUES ('att_dcz2shwn5bafyh6hpexnyvzn2r', 'rpx_dcyz90zg4har8z5cph8608hp', 'clm_s8nrvxp5gxa84f0mzdang1tmac', 1799236807588, 1799236807643, 1799236808862, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcz2shwryc6q6y387yx577bskm', 'ntc_dcyz90zrsmv58znh2wr68mt0', 'clm_s8nrvxp5gxa84f0mzdang1tmac', 1799236807588, 1799236808643, 1799236808862, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL);
INSERT INTO attempts VALUES ('att_dcz2shwtetezfpanvzsdpx8b4w', 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'clm_s8nrvxp5gxa84f0mzdang1tmac', 1799236807588, 1799236808843, 1799236808862, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz2shx6f2f12pt1rv0f6ek7q0', 'cmp_dcyz91bfjcxb9eac49he4ryq', 'clm_s8nrvxp5gxa84f0mzdang1tmac', 1799236807588, 1799236808843, 1799236808862, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz2shxe38y7p2m1d742p6qm98', 'rpx_dcyz9145qc41frmc899mprxn', 'clm_s8nrvxp5gxa84f0mzdang1tmac', 1799236807588, 1799236807843, 1799236808862, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcz2shy721qf428fhyrwnsx46g', 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'clm_s8nrvxp5gxa84f0mzdang1tmac', 1799236807588, 1799236808043, 1799236808862, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL);
INSERT INTO attempts VALUES ('att_dcz4ht83x3neh9jt7qjdgpqpac', 'cmp_dcyz91bfjcxb9eac49he4ryq', 'clm_df2a9njhk6p8h1pgxngbaehm1r', 1799244009146, 1799244010380, 1799244010384, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz4ht97kdanzme5v1032bxq2g', 'ntc_dcyz90w1a107txsmkyhh3dkk', 'clm_df2a9njhk6p8h1pgxngbaehm1r', 1799244009146, 1799244009780, 1799244010384, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL);
INSERT INTO attempts VALUES ('att_dcz4htbdmttt492y5j50d4xppg', 'ntc_dcyz90zrsmv58znh2wr68mt0', 'clm_df2a9njhk6p8h1pgxngbaehm1r', 1799244009146, 1799244010180, 1799244010384, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL);
INSERT INTO attempts VALUES ('att_dcz4htc8cy7nr54chd4dz6dhpw', 'rpx_dcyz90zg4har8z5cph8608hp', 'clm_df2a9njhk6p8h1pgxngbaehm1r', 1799244009146, 1799244009180, 1799244010384, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcz4htca7qdb7b93f45vaaj8kw', 'rpx_dcyz9145qc41frmc899mprxn', 'clm_df2a9njhk6p8h1pgxngbaehm1r', 1799244009146, 1799244009380, 1799244010384, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcz4htd6bs2yt03bfw498vxmkw', 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'clm_df2a9njhk6p8h1pgxngbaehm1r', 1799244009146, 1799244009580, 1799244010384, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL);
INSERT INTO attempts VALUES ('att_dcz4htf7jk5htve20gz9gsq95w', 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'clm_df2a9njhk6p8h1pgxngbaehm1r', 1799244009146, 1799244009980, 1799244010384, 'ambiguous', NULL, 'disconnected', NULL, 1799308809225, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL);
INSERT INTO attempts VALUES ('att_dcz4htfj26f8jeq0h15pzytdfg', 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'clm_df2a9njhk6p8h1pgxngbaehm1r', 1799244009146, 1799244010380, 1799244010384, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz6a2g01a15ndrqht9h5nnp9m', 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'clm_5bpcyphh2j8kvadr8h8vb136n8', 1799251210733, 1799251211163, 1799251211981, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL);
INSERT INTO attempts VALUES ('att_dcz6a2gkd19z72159dhmq8etqg', 'rpx_dcyz9145qc41frmc899mprxn', 'clm_5bpcyphh2j8kvadr8h8vb136n8', 1799251210733, 1799251210963, 1799251211981, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcz6a2gv0t4nrjn875p38fcd30', 'rpx_dcyz90zg4har8z5cph8608hp', 'clm_5bpcyphh2j8kvadr8h8vb136n8', 1799251210733, 1799251210763, 1799251211981, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcz6a2hrpy61egpvjv16ck0ggc', 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'clm_5bpcyphh2j8kvadr8h8vb136n8', 1799251210733, 1799251211963, 1799251211981, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz6a2nq4p86b2t2bea03sj6rg', 'cmp_dcyz91bfjcxb9eac49he4ryq', 'clm_5bpcyphh2j8kvadr8h8vb136n8', 1799251210733, 1799251211963, 1799251211981, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_mpenggcf2mn5cpr1wjakf5jh5m', NULL);
INSERT INTO attempts VALUES ('att_dcz6a2q0ttvv0nzyfa33zq64fm', 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'clm_5bpcyphh2j8kvadr8h8vb136n8', 1799251210733, 1799251211563, 1799251211981, 'ambiguous', NULL, 'disconnected', NULL, 1799308809225, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL);
INSERT INTO attempts VALUES ('att_dcz6a2q7pt5jdkb13adzdqae1g', 'ntc_dcyz90w1a107txsmkyhh3dkk', 'clm_5bpcyphh2j8kvadr8h8vb136n8', 1799251210733, 1799251211363, 1799251211981, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL);
INSERT INTO attempts VALUES ('att_dcz6a2q964m055r8y2t0mqkndg', 'ntc_dcyz90zrsmv58znh2wr68mt0', 'clm_5bpcyphh2j8kvadr8h8vb136n8', 1799251210733, 1799251211763, 1799251211981, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc0wfntqcxnh4rp2t9cec0w', 'em_dczmc0tfbtxnhn9rfnbychcw', 'clm_j21w23vkx4zq8ycma65kv7za8w', 1799308803488, 1799308803537, 1799308803576, 'accepted', 200, 'accepted', '7d83d9b5-1eec-4ed3-a666-8bc9f2241c3c', NULL, 'sealpost-em_dczmc0tfbtxnhn9rfnbychcw-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc0x4x72hby3rxrsgd0wm9m', 'ntc_dczmc0yb801m6s3s73t8dajd', 'clm_zyv8afpg7bt229x3mv8cd83sar', 1799308803572, 1799308803737, 1799308803744, 'accepted', 200, 'accepted', '3070358d-b9b4-48e5-894e-7ce8807e8b0b', NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc28exdrz04kqcta747g0xm', 'ntc_dczmc2dm7sgyss3seskphzds', 'clm_en2c4a2ym18d4yzzpwkfd25k68', 1799308809836, 1799308809891, 1799308810144, 'accepted', 200, 'accepted', '21c80319-ae17-43e0-8c9c-63ff29b6e169', NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc2948da1h9fs845crg6ptc', 'ntc_dczmc2bqgd4m9tpcfgp424yy', 'clm_en2c4a2ym18d4yzzpwkfd25k68', 1799308809836, 1799308810091, 1799308810144, 'accepted', 200, 'accepted', 'b4d23819-656e-4640-b117-c3a67ad8b899', NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc2bp8qvee7g6t88qbyrngc', 'ntc_dczmc2ammyx6ppcec1a32def', 'clm_xbrcyaqzck8kgxsb3ea7tc79h8', 1799308809417, 1799308809442, 1799308809497, 'accepted', 200, 'accepted', '6c8753a6-48d8-45e5-a892-68e1acc98b2f', NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', NULL);
INSERT INTO attempts VALUES ('att_dczmc2g7my9a5ed5fy6r8hnmk8', 'ntc_dczmc2ccrnghw9eyperjcgrv', 'clm_qk49cq86r205bhhnhs5evj95bg', 1799308810354, 1799308810594, 1799308811621, 'accepted', 200, 'accepted', 'c67a85b5-659c-4591-8711-870ac6c8ef0b', NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc2gazwtp8a15y5gzc8vymm', 'ntc_dczmc2qn4r7w3t747s14gjve', 'clm_qk49cq86r205bhhnhs5evj95bg', 1799308810354, 1799308811594, 1799308811621, 'accepted', 200, 'accepted', 'aa08b5c8-c627-4873-87f5-3315b9cb9fcf', NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc2hsgr1a5wv80kc6nyxsmw', 'ntc_dczmc2cvvhnn8nqfyb2bg214', 'clm_qk49cq86r205bhhnhs5evj95bg', 1799308810354, 1799308810994, 1799308811621, 'accepted', 200, 'accepted', 'de4eea1f-1e97-4972-8f7e-db2f1c0c7989', NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc2j5brrh8fhbv8wy03ecqc', 'ntc_dczmc2f07s63f3d0x9tys99c', 'clm_qk49cq86r205bhhnhs5evj95bg', 1799308810354, 1799308810394, 1799308811621, 'accepted', 200, 'accepted', 'ff2149a1-0a6c-4894-b064-a22c62153ef1', NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc2jtt663zhf8a9zh0xv9r8', 'ntc_dczmc2pcn9m0d7zqpqp06yex', 'clm_qk49cq86r205bhhnhs5evj95bg', 1799308810354, 1799308811194, 1799308811621, 'accepted', 200, 'accepted', 'ebfe5b8b-7749-4934-885e-7e7bbcb65b56', NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc2k2t1fvcksqz3200rakzg', 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 'clm_qk49cq86r205bhhnhs5evj95bg', 1799308810354, 1799308811394, 1799308811621, 'accepted', 200, 'accepted', 'ba12cdfa-7643-4840-a4a3-bea9462a4247', NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc2qyvj11bhw2c57r45s2gg', 'ntc_dczmc29gnpc5y1evfmgna8kq', 'clm_qk49cq86r205bhhnhs5evj95bg', 1799308810354, 1799308810794, 1799308811621, 'accepted', 200, 'accepted', 'd1433a81-2c14-4abb-8fae-95ced8e7a915', NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', NULL);
INSERT INTO attempts VALUES ('att_dczmc3chvrsgrdfc7gx1fdpghr', 'ntc_dczmc39k3rxpzeg06wf84azb', 'clm_2cy4crae1s2t2z2pkq1z5g8pdc', 1799308813386, 1799308813425, 1799308813440, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'Invalid `to` field: failed@example.com');
INSERT INTO attempts VALUES ('att_dczmexgqhmpzmr04f09k7rb3e8', 'ntc_dczmc3ct10gek9erthnyg13r', 'clm_2a2a4dx9awtwckg7p58hw04k7r', 1799309174214, 1799309174269, 1799309174289, 'accepted', 200, 'accepted', '6595d9ae-7686-424c-a86d-298666ef11e7', NULL, 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', NULL);
INSERT INTO attempts VALUES ('att_dczmexhs65wms0aqywbmnv81xm', 'ntc_dczmexh8vpt24hzd99bpd9ee', 'clm_ackbdkc82zxv6p9b4c37atc6c0', 1799309174707, 1799309174750, 1799309174764, 'accepted', 200, 'accepted', 'e0ea92ed-e298-4eed-bcfb-f6a54521f725', NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', NULL);
INSERT INTO attempts VALUES ('att_dczmexw7kvg77b67f9t7t21knw', 'rpt_dczmexkdw1t4x9wxqe4che1w', 'clm_wdvjhmgbbvxg72wrvkb02b2a10', 1799309175093, 1799309175113, 1799309175144, 'accepted', 200, 'accepted', '83e9feed-a530-434f-b561-c824c326b059', NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', NULL);
INSERT INTO attempts VALUES ('att_dczmexz5mje6406bffeq7r0sqc', 'rpt_dczmexzj30qbaden4ptdjp4v', 'clm_h646sejhdf21k8ryktrbjqvg9w', 1799309175531, 1799309175621, 1799309175652, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'Network connection lost.');
INSERT INTO attempts VALUES ('att_dczmey4savbdvn8809s8w3drmc', 'inv_dczmey4y3h64pj4qy2r7qa8f', 'clm_y2b8cz9fm628p5m4p1xp27ee34', 1799309176717, 1799309176961, 1799309176988, 'accepted', 200, 'accepted', '32897fe7-3c8d-4016-ada8-10e489006174', NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', NULL);
INSERT INTO attempts VALUES ('att_dczmey5r4hx833ygwwvpxf6n00', 'drv_dczmext6qcmgybxk2q38x18c', 'clm_f8htq49hab8ayxmb1ha9vj4skw', 1799309176129, 1799309176206, 1799309176450, 'accepted', 200, 'accepted', '01410dd0-c466-4595-88f2-188d57460b98', NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', NULL);
INSERT INTO attempts VALUES ('att_dczmey5xh23k6pmxcaa1ptvjtr', 'dec_dczmey2760kv58wv116zxmg4', 'clm_y2b8cz9fm628p5m4p1xp27ee34', 1799309176717, 1799309176761, 1799309176988, 'accepted', 200, 'accepted', 'e4714043-7280-490b-a397-d5d5478e6df6', NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', NULL);
INSERT INTO attempts VALUES ('att_dczmey6a56h7m54t6zms7t159m', 'plg_dczmexw2j7fehjj78zf50j71', 'clm_f8htq49hab8ayxmb1ha9vj4skw', 1799309176129, 1799309176406, 1799309176450, 'accepted', 200, 'accepted', '12c61624-a93a-4083-9485-f6c2592b3de8', NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', NULL);
INSERT INTO attempts VALUES ('att_dczmeyevdjdhbzrs4r8zs9y5eg', 'ntc_dczmey91ybk5mgq8evw8mmac', 'clm_34gz76bsnfgn7rk5vktyzzqy68', 1799309177340, 1799309177367, 1799309177380, 'accepted', 200, 'accepted', '4c9c4c6f-0b54-46bb-91b5-4b3e1e3908b8', NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', NULL);
INSERT INTO attempts VALUES ('att_dczmeyqd5vh46bvffvn774444c', 'ntc_dczmeyc65zw4hcyg312hfajm', 'clm_3d92wg1av7ybpzm7j2246cfvvw', 1799309178020, 1799309178063, 1799309178072, 'accepted', 200, 'accepted', '0b6f428b-2c30-4a0b-ab90-1ec926ba06ba', NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', NULL);
INSERT INTO attempts VALUES ('att_dczmeyst2f5s9fd0r94n6z0dgr', 'rnw_dczmeynn8j12v0wbae813r49', 'clm_gkc72cdnz60h4hf6h3yscqshdc', 1799309179062, 1799309179098, 1799309179506, 'accepted', 200, 'accepted', '935f70c5-dbbe-4b99-bf99-5e2e77679422', NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', NULL);
INSERT INTO attempts VALUES ('att_dczmeywedr9devzm2sxttwzcmm', 'cmp_dczmeyks1924m91byv5kcqva', 'clm_gkc72cdnz60h4hf6h3yscqshdc', 1799309179062, 1799309179498, 1799309179506, 'accepted', 200, 'accepted', '00000001-4441-4c02-bc0c-264c8cba3d5e', NULL, 'bat_ryf1g8perj104khbjyt5h760dg', NULL);
INSERT INTO attempts VALUES ('att_dczmeywmz464v9thd60dece6jc', 'cmp_dczmeyk59a45edk7nypwseqa', 'clm_gkc72cdnz60h4hf6h3yscqshdc', 1799309179062, 1799309179498, 1799309179506, 'accepted', 200, 'accepted', '0506c42d-4441-4c02-bc0c-264c8cba3d5e', NULL, 'bat_ryf1g8perj104khbjyt5h760dg', NULL);
INSERT INTO attempts VALUES ('att_dczmeyypk1vsndvzj6p4ryy9y4', 'ann_dczmeyn26a5j1veq5s9hstxs', 'clm_gkc72cdnz60h4hf6h3yscqshdc', 1799309179062, 1799309179298, 1799309179506, 'accepted', 200, 'accepted', '266d9394-3bd2-4dd7-b64f-8217996d7fef', NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', NULL);
INSERT INTO attempts VALUES ('att_dczmez96wweg7qy4xh7be7seeg', 'drv_dczmezbve1c1qpnrntx79wca', 'clm_hrfnxk1n0ed0efq3yv3bm2v9rm', 1799309181973, 1799309182024, 1799309182636, 'accepted', 200, 'accepted', 'cf715552-655c-4eeb-beef-3826ed4b5cc3', NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', NULL);
INSERT INTO attempts VALUES ('att_dczmez98a71wp6zqd4avvv4m5r', 'em_dczmez915dtjse2yzh77vcg0', 'clm_hrfnxk1n0ed0efq3yv3bm2v9rm', 1799309181973, 1799309182624, 1799309182636, 'accepted', 200, 'accepted', '1bfd3ae0-4666-443c-8365-bb179a6fd5c0', NULL, 'bat_xvmcr2r10mmwb3tdmgrq7jeeq8', NULL);
INSERT INTO attempts VALUES ('att_dczmez9tc35xq2btrhs7zx5xdg', 'em_dczmezc7r1k5j18vtkkjgsbf', 'clm_qr5hbs9f7bsnr11b2gxhh6wtm0', 1799309181371, 1799309181475, 1799309181488, 'accepted', 200, 'accepted', '1e52ccff-e6ca-4784-a1a9-ceed4fdcae57', NULL, 'sealpost-em_dczmezc7r1k5j18vtkkjgsbf-0', NULL);
INSERT INTO attempts VALUES ('att_dczmezbefz2n06fay8z3dc6e50', 'ntc_dczmezdwy87z35ezc7yk6w92', 'clm_415zkf1cqqrwpea73594z543mm', 1799309181459, 1799309181675, 1799309181683, 'accepted', 200, 'accepted', '34a767c0-2f45-45ca-b26b-9afa06369dc4', NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', NULL);
INSERT INTO attempts VALUES ('att_dczmezcnafcpx37r7b0xc6rnw0', 'inv_dczmezf03weh1mjtcr704wj6', 'clm_hrfnxk1n0ed0efq3yv3bm2v9rm', 1799309181973, 1799309182424, 1799309182636, 'accepted', 200, 'accepted', '49f09b46-b584-4731-9f9f-ef0fea268b60', NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', NULL);
INSERT INTO attempts VALUES ('att_dczmezd7mpk3916jd34r8k20h8', 'em_dczmeze52zc3h2eab5npxzmz', 'clm_hrfnxk1n0ed0efq3yv3bm2v9rm', 1799309181973, 1799309182624, 1799309182636, 'accepted', 200, 'accepted', '00000001-4666-443c-8365-bb179a6fd5c0', NULL, 'bat_xvmcr2r10mmwb3tdmgrq7jeeq8', NULL);
INSERT INTO attempts VALUES ('att_dczmezesmjb7hk52xfaew9k2zr', 'plg_dczmez88trbfwm5b2d9ahdsg', 'clm_hrfnxk1n0ed0efq3yv3bm2v9rm', 1799309181973, 1799309182224, 1799309182636, 'accepted', 200, 'accepted', '8cfa8b32-d1fb-4a4a-9860-e61447a91c39', NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', NULL);
INSERT INTO attempts VALUES ('att_dczmezxp40hfptb987v8pz2c54', 'ntc_dczmezwxfy6ffsnrep1nzhe8', 'clm_e1tv3jdbmvbdv0dkaqnzacn6q0', 1799309183566, 1799309183808, 1799309183814, 'accepted', 200, 'accepted', 'cdd816af-2f2b-48c7-9034-beec9779ab19', NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', NULL);
INSERT INTO attempts VALUES ('att_dczmezyagzs20ba4bm9s3qgr24', 'em_dczmezzev7mpa7gwrvgg7qz8', 'clm_bpvdhtcngvrc80b27c76geh6x4', 1799309183548, 1799309183608, 1799309183668, 'accepted', 200, 'accepted', 'd6b5a3fc-09ec-429a-a94a-700363569cee', NULL, 'sealpost-em_dczmezzev7mpa7gwrvgg7qz8-0', NULL);
INSERT INTO attempts VALUES ('att_dczmezykjw819pdrqfcdtdvtd4', 'rnw_dczmezcxt1wwx9sneb7163nq', 'clm_pnkgsc9k4axn32xxtt6r377sjm', 1799309183109, 1799309183133, 1799309183166, 'accepted', 200, 'accepted', '0420c472-e59d-4a4c-a655-abad78cc273a', NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf03phr649tesbwg6vre974', 'inv_dczmezsgc2tej90899nteqsa', 'clm_8sakhbq6n1dep3zvg8w2xa3qeg', 1799309184076, 1799309184495, 1799309184733, 'accepted', 200, 'accepted', '8cb4dc7c-2bea-4db7-a517-04948318791c', NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf056x4hyyf9skj9g1xe4pr', 'drv_dczmezza07vk2z6jfb5kf2en', 'clm_8sakhbq6n1dep3zvg8w2xa3qeg', 1799309184076, 1799309184095, 1799309184733, 'accepted', 200, 'accepted', 'cbcb435f-8520-4d32-9ffc-8a42604377d3', NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf060pgz5bvxa9dr34rwrac', 'plg_dczmezw78knpm3vbcp93ss4n', 'clm_8sakhbq6n1dep3zvg8w2xa3qeg', 1799309184076, 1799309184295, 1799309184733, 'accepted', 200, 'accepted', '6297d2f3-e677-4e92-8ce1-1125f2312670', NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf06bbxdbq8xxe21913ad14', 'em_dczmezxb786j40dvbwgyxh59', 'clm_8sakhbq6n1dep3zvg8w2xa3qeg', 1799309184076, 1799309184695, 1799309184733, 'accepted', 200, 'accepted', '00000001-f204-4f05-a114-09a03667ccc4', NULL, 'bat_dyxaba6hacw6ksbac24vwx13pc', NULL);
INSERT INTO attempts VALUES ('att_dczmf07jh3rz3e1fpm3a7tzyj0', 'em_dczmezwajy6455wfymxktfh0', 'clm_8sakhbq6n1dep3zvg8w2xa3qeg', 1799309184076, 1799309184695, 1799309184733, 'accepted', 200, 'accepted', '52b3dca3-f204-4f05-a114-09a03667ccc4', NULL, 'bat_dyxaba6hacw6ksbac24vwx13pc', NULL);
INSERT INTO attempts VALUES ('att_dczmf0841jkbbr30wvxxchzdeg', 'rnw_dczmezsyhstjj45v2vwe1s9j', 'clm_6kzc10pwgem1y91j6aphdx5brr', 1799309185100, 1799309185124, 1799309185136, 'accepted', 200, 'accepted', '7ede371f-a33e-411e-903f-a4fc03e3e9b3', NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf08vzjsbhy3r9y353rq9aw', 'em_dczmf08xddtzysv0t2j905ck', 'clm_hzpxe19e46hy1vrb4bn9wm9hh0', 1799309185524, 1799309185936, 1799309185960, 'accepted', 200, 'accepted', '00000001-782e-4ebf-a991-df3d4837e10a', NULL, 'bat_xkw11tz5jestz8qmbx9sfvn9qw', NULL);
INSERT INTO attempts VALUES ('att_dczmf09j81xf0p1k85fn54a9z4', 'em_dczmf0cbjsnb6jh7ryj3bvnm', 'clm_e7ss381f34m6a5s8hzc302s89w', 1799309185482, 1799309185536, 1799309185553, 'accepted', 200, 'accepted', '9f0cd462-8684-4e27-ac30-6995005f255f', NULL, 'sealpost-em_dczmf0cbjsnb6jh7ryj3bvnm-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf0ab757qaapmdcg20pxmem', 'ntc_dczmf098g0tpxk3s5b6v8qy2', 'clm_hzpxe19e46hy1vrb4bn9wm9hh0', 1799309185524, 1799309185736, 1799309185960, 'accepted', 200, 'accepted', '259a2d5d-2386-4ec8-adc5-e94a4da05180', NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf0bb1078b1zkh3xq56dnar', 'em_dczmf09sybcrgzhx2zbfx8vm', 'clm_hzpxe19e46hy1vrb4bn9wm9hh0', 1799309185524, 1799309185936, 1799309185960, 'accepted', 200, 'accepted', 'd1643a36-782e-4ebf-a991-df3d4837e10a', NULL, 'bat_xkw11tz5jestz8qmbx9sfvn9qw', NULL);
INSERT INTO attempts VALUES ('att_dczmf0h5ph0qz83bywbgbmfzxc', 'plg_dczmf0cexjkepexadmn45f5w', 'clm_40q5cbf4j3d4ch82hygtwjje08', 1799309186200, 1799309186536, 1799309186756, 'accepted', 200, 'accepted', '58a5c080-43f0-4350-889f-782ce5dffda6', NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf0mnnmr23ptfynf53j1m9m', 'drv_dczmf0b82az74213bktysxm6', 'clm_40q5cbf4j3d4ch82hygtwjje08', 1799309186200, 1799309186336, 1799309186756, 'accepted', 200, 'accepted', '0ac83d19-5f96-4307-ac97-34f59b9e1eaf', NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf0q0t5sv95yawbw734dq70', 'inv_dczmf0ej2fhmq8fn9vszkq7t', 'clm_40q5cbf4j3d4ch82hygtwjje08', 1799309186200, 1799309186736, 1799309186756, 'accepted', 200, 'accepted', '38c9366d-bea3-4fb4-b4c6-ab3e483a4132', NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf0s5smazex61whp9c3sazg', 'rnw_dczmf0cvv74g8ztpg4rnkqpq', 'clm_jb19bydmcxps006c2cdaw1y6xc', 1799309187053, 1799309187103, 1799309187112, 'accepted', 200, 'accepted', '5edd5e99-f97a-43ea-a73c-88437ad8757e', NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf0y45wprm1vbwynmaq802w', 'plg_dczmf0yczr75t2qkakzmwb4a', 'clm_xt73wj15jkhd89mwn16gek19zc', 1799309187708, 1799309188536, 1799309188544, 'accepted', 200, 'accepted', '0a10d777-28fb-4448-b2a3-950e231db80f', NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf1166s8hp7nkw7d7kfcz0w', 'em_dczmf0xfgd127cxbf8164k5m', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309188974, 1799309190404, 'accepted', 200, 'accepted', '5a87958c-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', NULL);
INSERT INTO attempts VALUES ('att_dczmf11kcexydkxbjmpkdejm24', 'em_dczmf0zy6znar58tjkpam7j2', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309188974, 1799309190404, 'accepted', 200, 'accepted', '00000002-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', NULL);
INSERT INTO attempts VALUES ('att_dczmf12cpd5vpsd3gj1546cf6w', 'em_dczmf0yg9af7kjswvyrstw31', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309188974, 1799309190404, 'accepted', 200, 'accepted', '00000001-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', NULL);
INSERT INTO attempts VALUES ('att_dczmf149smxa8575nv1kqqfyp4', 'em_dczmf0xypg9qrrjhj22aqwaj', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309188974, 1799309190404, 'accepted', 200, 'accepted', '00000003-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', NULL);
INSERT INTO attempts VALUES ('att_dczmf14npvytvjtdzc7vvnvd4c', 'ntc_dczmf0zvb468wzdmq5hr5we6', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309190174, 1799309190404, 'accepted', 200, 'accepted', '2c162545-9514-4d9b-a854-ef1219e87a6f', NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf1539vfkbsbx7t2178n104', 'ntc_dczmf0v3j8pj6wez58nbh1rn', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309190374, 1799309190404, 'accepted', 200, 'accepted', '4ab50078-96db-4e99-908e-343840249e63', NULL, 'sealpost-9628c195a2cc3c8078f5ae95074994afb3ed1536aafc15d31e6b2b1607e1079a-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf168xabkwzy1ha4chykajm', 'em_dczmf0xy59a2rvcejq6mb7qr', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309188974, 1799309190404, 'accepted', 200, 'accepted', '00000004-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', NULL);
INSERT INTO attempts VALUES ('att_dczmf173mz3nmg25wcx2jmgaxr', 'rpx_dczmf17acf283t36v1rj8ydz', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309188774, 1799309190404, 'accepted', 200, 'accepted', '7fc75d0b-9f2e-40c5-8ab9-4c0a916e35a7', NULL, 'sealpost-d638e2692f22ee9079a55f6ad2d88cc2c044b4413886023966d472220657a123-0', NULL);
INSERT INTO attempts VALUES ('att_dczmf17jhhqy5deh0akr2n4q3c', 'em_dczmf0vtmtabvpd9nmjqan0z', 'clm_mjpwm1d6wtgftx270t03rpsvyc', 1799309188741, 1799309188974, 1799309190404, 'accepted', 200, 'accepted', '00000005-e6fc-42a7-95e6-4f0a4866c1f4', NULL, 'bat_1hytscsqe86kjvb5883zd5g4tr', NULL);
INSERT INTO attempts VALUES ('att_dcznb5sgfcxjqn7aghxca9mk4g', 'ntc_dczmf1zr1q7yt5xfffn20ywf', 'clm_vsx4a5f44dff85e31657zexmkm', 1799312791686, 1799312791715, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', NULL);
INSERT INTO attempts VALUES ('att_dcznb5w2smgnvkbymrzgerf65c', 'cmp_dczmf1rhqsp619tbh5crsn5a', 'clm_vsx4a5f44dff85e31657zexmkm', 1799312791686, 1799312791915, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_0x5k6psrx72dzc5fpw8k1ygwsc', NULL);
INSERT INTO attempts VALUES ('att_dcznb5wf36sa822fn2xb3hk40w', 'cmp_dczmf1sp460gmz06fsswexr0', 'clm_vsx4a5f44dff85e31657zexmkm', 1799312791686, 1799312791915, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_0x5k6psrx72dzc5fpw8k1ygwsc', NULL);
INSERT INTO attempts VALUES ('att_dcznb6s8fcj924sber98sh65r4', 'ntc_dcznb6rm94kfykxcnzgayn6f', 'clm_f1zr0cacp4v402y352etdjmq20', 1799312795428, 1799312795452, 1799312795669, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', NULL);
INSERT INTO attempts VALUES ('att_dcznb6th3qqamb5vh4ff7z08t0', 'ntc_dcznb6wkxa1mybcncn22y3y6', 'clm_f1zr0cacp4v402y352etdjmq20', 1799312795428, 1799312795652, 1799312795669, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'We may have found a security issue with the request.');
INSERT INTO attempts VALUES ('att_dcznb71yyqcsysf96f6bgq8wd4', 'em_dcznb6tz431tea2qjkm88fpw', 'clm_8vv1aq1absh2yr8y29b3mbkhyg', 1799312796137, 1799312796202, 1799312796232, 'ambiguous', 500, 'internal_server_error', NULL, NULL, 'sealpost-em_dcznb6tz431tea2qjkm88fpw-0', 'An unexpected error occurred.');
INSERT INTO attempts VALUES ('att_dcznb74g9nfj9bzg9ytcmm83fw', 'rpt_dcznb742st6zk8nqfaym1rm3', 'clm_bqj6whrkjgmpdghx3f4vk0e5xg', 1799312796574, 1799312796663, 1799312796672, 'not_sent', 400, 'domain_not_verified', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'E_SENDER_DOMAIN_NOT_CONFIGURED');

-- events: seq, outbox_id, from_status, to_status, cause, at, replay_batch, news, receipt_id
INSERT INTO events VALUES (4, 'ntc_dcsph1680fjd9h09k65tssy8', 'processing', 'sent', 'accepted', 1798531204688, NULL, NULL, NULL);
INSERT INTO events VALUES (5, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', NULL, 'pending', 'recorded', 1799222403677, NULL, NULL, NULL);
INSERT INTO events VALUES (6, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'pending', 'enqueued', 'published', 1799222403716, NULL, NULL, NULL);
INSERT INTO events VALUES (7, 'ntc_dcyz90w1a107txsmkyhh3dkk', NULL, 'pending', 'recorded', 1799222403734, NULL, NULL, NULL);
INSERT INTO events VALUES (8, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'pending', 'enqueued', 'published', 1799222403754, NULL, NULL, NULL);
INSERT INTO events VALUES (9, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', NULL, 'pending', 'recorded', 1799222403776, NULL, NULL, NULL);
INSERT INTO events VALUES (10, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'pending', 'enqueued', 'published', 1799222403792, NULL, NULL, NULL);
INSERT INTO events VALUES (11, 'ntc_dcyz90zrsmv58znh2wr68mt0', NULL, 'pending', 'recorded', 1799222403823, NULL, NULL, NULL);
INSERT INTO events VALUES (12, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'enqueued', 'processing', 'claimed', 1799222403826, NULL, NULL, NULL);
INSERT INTO events VALUES (13, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'enqueued', 'processing', 'claimed', 1799222403826, NULL, NULL, NULL);
INSERT INTO events VALUES (14, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'enqueued', 'processing', 'claimed', 1799222403826, NULL, NULL, NULL);
INSERT INTO events VALUES (15, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'pending', 'enqueued', 'published', 1799222403857, NULL, NULL, NULL);
INSERT INTO events VALUES (16, 'rpx_dcyz90zg4har8z5cph8608hp', NULL, 'pending', 'recorded', 1799222403924, NULL, NULL, NULL);
INSERT INTO events VALUES (17, 'rpx_dcyz90zg4har8z5cph8608hp', 'pending', 'enqueued', 'published', 1799222403959, NULL, NULL, NULL);
INSERT INTO events VALUES (18, 'rpx_dcyz9145qc41frmc899mprxn', NULL, 'pending', 'recorded', 1799222404032, NULL, NULL, NULL);
INSERT INTO events VALUES (19, 'rpx_dcyz9145qc41frmc899mprxn', 'pending', 'enqueued', 'published', 1799222404074, NULL, NULL, NULL);
INSERT INTO events VALUES (20, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'processing', 'retry', 'disconnected', 1799222404366, NULL, NULL, NULL);
INSERT INTO events VALUES (21, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'processing', 'retry', 'disconnected', 1799222404366, NULL, NULL, NULL);
INSERT INTO events VALUES (22, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'processing', 'retry', 'disconnected', 1799222404366, NULL, NULL, NULL);
INSERT INTO events VALUES (23, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'enqueued', 'processing', 'claimed', 1799222404564, NULL, NULL, NULL);
INSERT INTO events VALUES (24, 'rpx_dcyz90zg4har8z5cph8608hp', 'enqueued', 'processing', 'claimed', 1799222404564, NULL, NULL, NULL);
INSERT INTO events VALUES (25, 'rpx_dcyz9145qc41frmc899mprxn', 'enqueued', 'processing', 'claimed', 1799222404564, NULL, NULL, NULL);
INSERT INTO events VALUES (26, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'processing', 'retry', 'disconnected', 1799222405041, NULL, NULL, NULL);
INSERT INTO events VALUES (27, 'rpx_dcyz90zg4har8z5cph8608hp', 'processing', 'retry', 'security_error', 1799222405041, NULL, NULL, NULL);
INSERT INTO events VALUES (28, 'rpx_dcyz9145qc41frmc899mprxn', 'processing', 'retry', 'security_error', 1799222405041, NULL, NULL, NULL);
INSERT INTO events VALUES (29, 'cmp_dcyz91fejpt5v0bayb8j8jeh', NULL, 'pending', 'recorded', 1799222405095, NULL, NULL, NULL);
INSERT INTO events VALUES (30, 'cmp_dcyz91bfjcxb9eac49he4ryq', NULL, 'pending', 'recorded', 1799222405095, NULL, NULL, NULL);
INSERT INTO events VALUES (31, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'pending', 'enqueued', 'published', 1799222405267, NULL, NULL, NULL);
INSERT INTO events VALUES (32, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'pending', 'enqueued', 'published', 1799222405267, NULL, NULL, NULL);
INSERT INTO events VALUES (33, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'enqueued', 'processing', 'claimed', 1799222405365, NULL, NULL, NULL);
INSERT INTO events VALUES (34, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'enqueued', 'processing', 'claimed', 1799222405365, NULL, NULL, NULL);
INSERT INTO events VALUES (35, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'processing', 'retry', 'disconnected', 1799222405448, NULL, NULL, NULL);
INSERT INTO events VALUES (36, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'processing', 'retry', 'disconnected', 1799222405448, NULL, NULL, NULL);
INSERT INTO events VALUES (37, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'retry', 'enqueued', 'published', 1799229605801, NULL, NULL, NULL);
INSERT INTO events VALUES (38, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'retry', 'enqueued', 'published', 1799229605801, NULL, NULL, NULL);
INSERT INTO events VALUES (39, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'retry', 'enqueued', 'published', 1799229605801, NULL, NULL, NULL);
INSERT INTO events VALUES (40, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'retry', 'enqueued', 'published', 1799229605801, NULL, NULL, NULL);
INSERT INTO events VALUES (41, 'rpx_dcyz90zg4har8z5cph8608hp', 'retry', 'enqueued', 'published', 1799229605801, NULL, NULL, NULL);
INSERT INTO events VALUES (42, 'rpx_dcyz9145qc41frmc899mprxn', 'retry', 'enqueued', 'published', 1799229605801, NULL, NULL, NULL);
INSERT INTO events VALUES (43, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'retry', 'enqueued', 'published', 1799229605801, NULL, NULL, NULL);
INSERT INTO events VALUES (44, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'retry', 'enqueued', 'published', 1799229605801, NULL, NULL, NULL);
INSERT INTO events VALUES (45, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'enqueued', 'processing', 'claimed', 1799229605919, NULL, NULL, NULL);
INSERT INTO events VALUES (46, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'enqueued', 'processing', 'claimed', 1799229605919, NULL, NULL, NULL);
INSERT INTO events VALUES (47, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'enqueued', 'processing', 'claimed', 1799229605919, NULL, NULL, NULL);
INSERT INTO events VALUES (48, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'enqueued', 'processing', 'claimed', 1799229605919, NULL, NULL, NULL);
INSERT INTO events VALUES (49, 'rpx_dcyz90zg4har8z5cph8608hp', 'enqueued', 'processing', 'claimed', 1799229605919, NULL, NULL, NULL);
INSERT INTO events VALUES (50, 'rpx_dcyz9145qc41frmc899mprxn', 'enqueued', 'processing', 'claimed', 1799229605919, NULL, NULL, NULL);
INSERT INTO events VALUES (51, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'enqueued', 'processing', 'claimed', 1799229605919, NULL, NULL, NULL);
INSERT INTO events VALUES (52, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'enqueued', 'processing', 'claimed', 1799229605919, NULL, NULL, NULL);
INSERT INTO events VALUES (53, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'processing', 'retry', 'disconnected', 1799229607220, NULL, NULL, NULL);
INSERT INTO events VALUES (54, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'processing', 'retry', 'disconnected', 1799229607220, NULL, NULL, NULL);
INSERT INTO events VALUES (55, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'processing', 'retry', 'disconnected', 1799229607220, NULL, NULL, NULL);
INSERT INTO events VALUES (56, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'processing', 'retry', 'disconnected', 1799229607220, NULL, NULL, NULL);
INSERT INTO events VALUES (57, 'rpx_dcyz90zg4har8z5cph8608hp', 'processing', 'retry', 'security_error', 1799229607220, NULL, NULL, NULL);
INSERT INTO events VALUES (58, 'rpx_dcyz9145qc41frmc899mprxn', 'processing', 'retry', 'security_error', 1799229607220, NULL, NULL, NULL);
INSERT INTO events VALUES (59, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'processing', 'retry', 'disconnected', 1799229607220, NULL, NULL, NULL);
INSERT INTO events VALUES (60, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'processing', 'retry', 'disconnected', 1799229607220, NULL, NULL, NULL);
INSERT INTO events VALUES (61, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'retry', 'enqueued', 'published', 1799236807430, NULL, NULL, NULL);
INSERT INTO events VALUES (62, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'retry', 'enqueued', 'published', 1799236807430, NULL, NULL, NULL);
INSERT INTO events VALUES (63, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'retry', 'enqueued', 'published', 1799236807430, NULL, NULL, NULL);
INSERT INTO events VALUES (64, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'retry', 'enqueued', 'published', 1799236807430, NULL, NULL, NULL);
INSERT INTO events VALUES (65, 'rpx_dcyz90zg4har8z5cph8608hp', 'retry', 'enqueued', 'published', 1799236807430, NULL, NULL, NULL);
INSERT INTO events VALUES (66, 'rpx_dcyz9145qc41frmc899mprxn', 'retry', 'enqueued', 'published', 1799236807430, NULL, NULL, NULL);
INSERT INTO events VALUES (67, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'retry', 'enqueued', 'published', 1799236807430, NULL, NULL, NULL);
INSERT INTO events VALUES (68, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'retry', 'enqueued', 'published', 1799236807430, NULL, NULL, NULL);
INSERT INTO events VALUES (69, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'enqueued', 'processing', 'claimed', 1799236807532, NULL, NULL, NULL);
INSERT INTO events VALUES (70, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'enqueued', 'processing', 'claimed', 1799236807532, NULL, NULL, NULL);
INSERT INTO events VALUES (71, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'enqueued', 'processing', 'claimed', 1799236807532, NULL, NULL, NULL);
INSERT INTO events VALUES (72, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'enqueued', 'processing', 'claimed', 1799236807532, NULL, NULL, NULL);
INSERT INTO events VALUES (73, 'rpx_dcyz90zg4har8z5cph8608hp', 'enqueued', 'processing', 'claimed', 1799236807532, NULL, NULL, NULL);
INSERT INTO events VALUES (74, 'rpx_dcyz9145qc41frmc899mprxn', 'enqueued', 'processing', 'claimed', 1799236807532, NULL, NULL, NULL);
INSERT INTO events VALUES (75, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'enqueued', 'processing', 'claimed', 1799236807532, NULL, NULL, NULL);
INSERT INTO events VALUES (76, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'enqueued', 'processing', 'claimed', 1799236807532, NULL, NULL, NULL);
INSERT INTO events VALUES (77, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'processing', 'retry', 'disconnected', 1799236808862, NULL, NULL, NULL);
INSERT INTO events VALUES (78, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'processing', 'retry', 'disconnected', 1799236808862, NULL, NULL, NULL);
INSERT INTO events VALUES (79, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'processing', 'retry', 'disconnected', 1799236808862, NULL, NULL, NULL);
INSERT INTO events VALUES (80, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'processing', 'retry', 'disconnected', 1799236808862, NULL, NULL, NULL);
INSERT INTO events VALUES (81, 'rpx_dcyz90zg4har8z5cph8608hp', 'processing', 'retry', 'security_error', 1799236808862, NULL, NULL, NULL);
INSERT INTO events VALUES (82, 'rpx_dcyz9145qc41frmc899mprxn', 'processing', 'retry', 'security_error', 1799236808862, NULL, NULL, NULL);
INSERT INTO events VALUES (83, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'processing', 'retry', 'disconnected', 1799236808862, NULL, NULL, NULL);
INSERT INTO events VALUES (84, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'processing', 'retry', 'disconnected', 1799236808862, NULL, NULL, NULL);
INSERT INTO events VALUES (85, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'retry', 'enqueued', 'published', 1799244009004, NULL, NULL, NULL);
INSERT INTO events VALUES (86, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'retry', 'enqueued', 'published', 1799244009004, NULL, NULL, NULL);
INSERT INTO events VALUES (87, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'retry', 'enqueued', 'published', 1799244009004, NULL, NULL, NULL);
INSERT INTO events VALUES (88, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'retry', 'enqueued', 'published', 1799244009004, NULL, NULL, NULL);
INSERT INTO events VALUES (89, 'rpx_dcyz90zg4har8z5cph8608hp', 'retry', 'enqueued', 'published', 1799244009004, NULL, NULL, NULL);
INSERT INTO events VALUES (90, 'rpx_dcyz9145qc41frmc899mprxn', 'retry', 'enqueued', 'published', 1799244009004, NULL, NULL, NULL);
INSERT INTO events VALUES (91, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'retry', 'enqueued', 'published', 1799244009004, NULL, NULL, NULL);
INSERT INTO events VALUES (92, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'retry', 'enqueued', 'published', 1799244009004, NULL, NULL, NULL);
INSERT INTO events VALUES (93, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'enqueued', 'processing', 'claimed', 1799244009111, NULL, NULL, NULL);
INSERT INTO events VALUES (94, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'enqueued', 'processing', 'claimed', 1799244009111, NULL, NULL, NULL);
INSERT INTO events VALUES (95, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'enqueued', 'processing', 'claimed', 1799244009111, NULL, NULL, NULL);
INSERT INTO events VALUES (96, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'enqueued', 'processing', 'claimed', 1799244009111, NULL, NULL, NULL);
INSERT INTO events VALUES (97, 'rpx_dcyz90zg4har8z5cph8608hp', 'enqueued', 'processing', 'claimed', 1799244009111, NULL, NULL, NULL);
INSERT INTO events VALUES (98, 'rpx_dcyz9145qc41frmc899mprxn', 'enqueued', 'processing', 'claimed', 1799244009111, NULL, NULL, NULL);
INSERT INTO events VALUES (99, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'enqueued', 'processing', 'claimed', 1799244009111, NULL, NULL, NULL);
INSERT INTO events VALUES (100, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'enqueued', 'processing', 'claimed', 1799244009111, NULL, NULL, NULL);
INSERT INTO events VALUES (101, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'processing', 'retry', 'disconnected', 1799244010384, NULL, NULL, NULL);
INSERT INTO events VALUES (102, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'processing', 'retry', 'disconnected', 1799244010384, NULL, NULL, NULL);
INSERT INTO events VALUES (103, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'processing', 'retry', 'disconnected', 1799244010384, NULL, NULL, NULL);
INSERT INTO events VALUES (104, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'processing', 'retry', 'disconnected', 1799244010384, NULL, NULL, NULL);
INSERT INTO events VALUES (105, 'rpx_dcyz90zg4har8z5cph8608hp', 'processing', 'retry', 'security_error', 1799244010384, NULL, NULL, NULL);
INSERT INTO events VALUES (106, 'rpx_dcyz9145qc41frmc899mprxn', 'processing', 'retry', 'security_error', 1799244010384, NULL, NULL, NULL);
INSERT INTO events VALUES (107, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'processing', 'retry', 'disconnected', 1799244010384, NULL, NULL, NULL);
INSERT INTO events VALUES (108, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'processing', 'retry', 'disconnected', 1799244010384, NULL, NULL, NULL);
INSERT INTO events VALUES (109, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'retry', 'enqueued', 'published', 1799251210601, NULL, NULL, NULL);
INSERT INTO events VALUES (110, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'retry', 'enqueued', 'published', 1799251210601, NULL, NULL, NULL);
INSERT INTO events VALUES (111, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'retry', 'enqueued', 'published', 1799251210601, NULL, NULL, NULL);
INSERT INTO events VALUES (112, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'retry', 'enqueued', 'published', 1799251210601, NULL, NULL, NULL);
INSERT INTO events VALUES (113, 'rpx_dcyz90zg4har8z5cph8608hp', 'retry', 'enqueued', 'published', 1799251210601, NULL, NULL, NULL);
INSERT INTO events VALUES (114, 'rpx_dcyz9145qc41frmc899mprxn', 'retry', 'enqueued', 'published', 1799251210601, NULL, NULL, NULL);
INSERT INTO events VALUES (115, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'retry', 'enqueued', 'published', 1799251210601, NULL, NULL, NULL);
INSERT INTO events VALUES (116, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'retry', 'enqueued', 'published', 1799251210601, NULL, NULL, NULL);
INSERT INTO events VALUES (117, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'enqueued', 'processing', 'claimed', 1799251210702, NULL, NULL, NULL);
INSERT INTO events VALUES (118, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'enqueued', 'processing', 'claimed', 1799251210702, NULL, NULL, NULL);
INSERT INTO events VALUES (119, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'enqueued', 'processing', 'claimed', 1799251210702, NULL, NULL, NULL);
INSERT INTO events VALUES (120, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'enqueued', 'processing', 'claimed', 1799251210702, NULL, NULL, NULL);
INSERT INTO events VALUES (121, 'rpx_dcyz90zg4har8z5cph8608hp', 'enqueued', 'processing', 'claimed', 1799251210702, NULL, NULL, NULL);
INSERT INTO events VALUES (122, 'rpx_dcyz9145qc41frmc899mprxn', 'enqueued', 'processing', 'claimed', 1799251210702, NULL, NULL, NULL);
INSERT INTO events VALUES (123, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'enqueued', 'processing', 'claimed', 1799251210702, NULL, NULL, NULL);
INSERT INTO events VALUES (124, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'enqueued', 'processing', 'claimed', 1799251210702, NULL, NULL, NULL);
INSERT INTO events VALUES (125, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'processing', 'retry', 'disconnected', 1799251211981, NULL, NULL, NULL);
INSERT INTO events VALUES (126, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'processing', 'retry', 'disconnected', 1799251211981, NULL, NULL, NULL);
INSERT INTO events VALUES (127, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'processing', 'retry', 'disconnected', 1799251211981, NULL, NULL, NULL);
INSERT INTO events VALUES (128, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'processing', 'retry', 'disconnected', 1799251211981, NULL, NULL, NULL);
INSERT INTO events VALUES (129, 'rpx_dcyz90zg4har8z5cph8608hp', 'processing', 'dead_letter', 'security_error', 1799251211981, NULL, NULL, NULL);
INSERT INTO events VALUES (130, 'rpx_dcyz9145qc41frmc899mprxn', 'processing', 'dead_letter', 'security_error', 1799251211981, NULL, NULL, NULL);
INSERT INTO events VALUES (131, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'processing', 'retry', 'disconnected', 1799251211981, NULL, NULL, NULL);
INSERT INTO events VALUES (132, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'processing', 'retry', 'disconnected', 1799251211981, NULL, NULL, NULL);
INSERT INTO events VALUES (133, 'rpt_dczmc0ydj1j6c4d25absvsj4', NULL, 'shadowed', 'shadow_mode', 1799308803184, NULL, NULL, NULL);
INSERT INTO events VALUES (134, 'ntc_dczmc0yb801m6s3s73t8dajd', NULL, 'pending', 'recorded', 1799308803288, NULL, NULL, NULL);
INSERT INTO events VALUES (135, 'ntc_dczmc0yb801m6s3s73t8dajd', 'pending', 'enqueued', 'published', 1799308803353, NULL, NULL, NULL);
INSERT INTO events VALUES (136, 'em_dczmc0tfbtxnhn9rfnbychcw', NULL, 'pending', 'recorded', 1799308803389, NULL, NULL, NULL);
INSERT INTO events VALUES (137, 'em_dczmc0tfbtxnhn9rfnbychcw', 'pending', 'processing', 'claimed', 1799308803404, NULL, NULL, NULL);
INSERT INTO events VALUES (138, 'ntc_dczmc0yb801m6s3s73t8dajd', 'enqueued', 'processing', 'claimed', 1799308803520, NULL, NULL, NULL);
INSERT INTO events VALUES (139, 'em_dczmc0tfbtxnhn9rfnbychcw', 'processing', 'sent', 'accepted', 1799308803576, NULL, NULL, NULL);
INSERT INTO events VALUES (140, 'ntc_dczmc0yb801m6s3s73t8dajd', 'processing', 'sent', 'accepted', 1799308803744, NULL, NULL, NULL);
INSERT INTO events VALUES (141, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'retry', 'enqueued', 'published', 1799308807468, NULL, NULL, NULL);
INSERT INTO events VALUES (142, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'retry', 'enqueued', 'published', 1799308807468, NULL, NULL, NULL);
INSERT INTO events VALUES (143, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'retry', 'enqueued', 'published', 1799308807468, NULL, NULL, NULL);
INSERT INTO events VALUES (144, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'retry', 'enqueued', 'published', 1799308807468, NULL, NULL, NULL);
INSERT INTO events VALUES (145, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'retry', 'enqueued', 'published', 1799308807468, NULL, NULL, NULL);
INSERT INTO events VALUES (146, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'retry', 'enqueued', 'published', 1799308807468, NULL, NULL, NULL);
INSERT INTO events VALUES (147, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'enqueued', 'processing', 'claimed', 1799308807596, NULL, NULL, NULL);
INSERT INTO events VALUES (148, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'enqueued', 'processing', 'claimed', 1799308807596, NULL, NULL, NULL);
INSERT INTO events VALUES (149, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'enqueued', 'processing', 'claimed', 1799308807596, NULL, NULL, NULL);
INSERT INTO events VALUES (150, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'enqueued', 'processing', 'claimed', 1799308807596, NULL, NULL, NULL);
INSERT INTO events VALUES (151, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'enqueued', 'processing', 'claimed', 1799308807596, NULL, NULL, NULL);
INSERT INTO events VALUES (152, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'enqueued', 'processing', 'claimed', 1799308807596, NULL, NULL, NULL);
INSERT INTO events VALUES (153, 'ntc_dcyz90xjf5ak9fs8xhq0pdz6', 'processing', 'unknown', 'provider_window_closed', 1799308807744, NULL, NULL, NULL);
INSERT INTO events VALUES (154, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'processing', 'unknown', 'provider_window_closed', 1799308807744, NULL, NULL, NULL);
INSERT INTO events VALUES (155, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'processing', 'unknown', 'provider_window_closed', 1799308807744, NULL, NULL, NULL);
INSERT INTO events VALUES (156, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'processing', 'unknown', 'provider_window_closed', 1799308807744, NULL, NULL, NULL);
INSERT INTO events VALUES (157, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'processing', 'unknown', 'provider_window_closed', 1799308807744, NULL, NULL, NULL);
INSERT INTO events VALUES (158, 'cmp_dcyz91bfjcxb9eac49he4ryq', 'processing', 'unknown', 'provider_window_closed', 1799308807744, NULL, NULL, NULL);
INSERT INTO events VALUES (159, 'ntc_dcsph1680fjd9h09k65tssy8', 'sent', 'sent', 'delivered', 1799308808994, NULL, 'delivered', 'msg_1');
INSERT INTO events VALUES (160, 'ntc_dcsph1680fjd9h09k65tssy8', 'sent', 'sent', 'delivery_delivered', 1799308808994, NULL, NULL, NULL);
INSERT INTO events VALUES (161, 'ntc_dcyz90w1a107txsmkyhh3dkk', 'unknown', 'sent', 'verdict_sent', 1799308809085, NULL, NULL, NULL);
INSERT INTO events VALUES (162, 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'unknown', 'sent', 'verdict_sent', 1799308809164, NULL, NULL, NULL);
INSERT INTO events VALUES (163, 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'unknown', 'failed', 'verdict_not_sent', 1799308809225, NULL, NULL, NULL);
INSERT INTO events VALUES (164, 'ntc_dczmc2ammyx6ppcec1a32def', NULL, 'pending', 'sent_again', 1799308809269, NULL, NULL, NULL);
INSERT INTO events VALUES (165, 'ntc_dcyz90zrsmv58znh2wr68mt0', 'unknown', 'unknown', 'sent_again', 1799308809269, NULL, NULL, NULL);
INSERT INTO events VALUES (166, 'ntc_dczmc2ammyx6ppcec1a32def', 'pending', 'enqueued', 'published', 1799308809289, NULL, NULL, NULL);
INSERT INTO events VALUES (167, 'ntc_dczmc2ammyx6ppcec1a32def', 'enqueued', 'processing', 'claimed', 1799308809391, NULL, NULL, NULL);
INSERT INTO events VALUES (168, 'ntc_dczmc2ammyx6ppcec1a32def', 'processing', 'sent', 'accepted', 1799308809497, NULL, NULL, NULL);
INSERT INTO events VALUES (169, 'ntc_dczmc2dm7sgyss3seskphzds', NULL, 'pending', 'recorded', 1799308809649, NULL, NULL, NULL);
INSERT INTO events VALUES (170, 'ntc_dczmc2dm7sgyss3seskphzds', 'pending', 'enqueued', 'published', 1799308809673, NULL, NULL, NULL);
INSERT INTO events VALUES (171, 'ntc_dczmc2bqgd4m9tpcfgp424yy', NULL, 'pending', 'recorded', 1799308809717, NULL, NULL, NULL);
INSERT INTO events VALUES (172, 'ntc_dczmc2bqgd4m9tpcfgp424yy', 'pending', 'enqueued', 'published', 1799308809753, NULL, NULL, NULL);
INSERT INTO events VALUES (173, 'ntc_dczmc2f07s63f3d0x9tys99c', NULL, 'pending', 'recorded', 1799308809771, NULL, NULL, NULL);
INSERT INTO events VALUES (174, 'ntc_dczmc2dm7sgyss3seskphzds', 'enqueued', 'processing', 'claimed', 1799308809781, NULL, NULL, NULL);
INSERT INTO events VALUES (175, 'ntc_dczmc2bqgd4m9tpcfgp424yy', 'enqueued', 'processing', 'claimed', 1799308809781, NULL, NULL, NULL);
INSERT INTO events VALUES (176, 'ntc_dczmc2f07s63f3d0x9tys99c', 'pending', 'enqueued', 'published', 1799308809824, NULL, NULL, NULL);
INSERT INTO events VALUES (177, 'ntc_dczmc2ccrnghw9eyperjcgrv', NULL, 'pending', 'recorded', 1799308809833, NULL, NULL, NULL);
INSERT INTO events VALUES (178, 'ntc_dczmc2ccrnghw9eyperjcgrv', 'pending', 'enqueued', 'published', 1799308809869, NULL, NULL, NULL);
INSERT INTO events VALUES (179, 'ntc_dczmc29gnpc5y1evfmgna8kq', NULL, 'pending', 'recorded', 1799308809885, NULL, NULL, NULL);
INSERT INTO events VALUES (180, 'ntc_dczmc29gnpc5y1evfmgna8kq', 'pending', 'enqueued', 'published', 1799308809918, NULL, NULL, NULL);
INSERT INTO events VALUES (181, 'ntc_dczmc2cvvhnn8nqfyb2bg214', NULL, 'pending', 'recorded', 1799308809938, NULL, NULL, NULL);
INSERT INTO events VALUES (182, 'ntc_dczmc2cvvhnn8nqfyb2bg214', 'pending', 'enqueued', 'published', 1799308809977, NULL, NULL, NULL);
INSERT INTO events VALUES (183, 'ntc_dczmc2pcn9m0d7zqpqp06yex', NULL, 'pending', 'recorded', 1799308810001, NULL, NULL, NULL);
INSERT INTO events VALUES (184, 'ntc_dczmc2pcn9m0d7zqpqp06yex', 'pending', 'enqueued', 'published', 1799308810069, NULL, NULL, NULL);
INSERT INTO events VALUES (185, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', NULL, 'pending', 'recorded', 1799308810092, NULL, NULL, NULL);
INSERT INTO events VALUES (186, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 'pending', 'enqueued', 'published', 1799308810133, NULL, NULL, NULL);
INSERT INTO events VALUES (187, 'ntc_dczmc2dm7sgyss3seskphzds', 'processing', 'sent', 'accepted', 1799308810144, NULL, NULL, NULL);
INSERT INTO events VALUES (188, 'ntc_dczmc2bqgd4m9tpcfgp424yy', 'processing', 'sent', 'accepted', 1799308810144, NULL, NULL, NULL);
INSERT INTO events VALUES (189, 'ntc_dczmc2qn4r7w3t747s14gjve', NULL, 'pending', 'recorded', 1799308810172, NULL, NULL, NULL);
INSERT INTO events VALUES (190, 'ntc_dczmc2qn4r7w3t747s14gjve', 'pending', 'enqueued', 'published', 1799308810214, NULL, NULL, NULL);
INSERT INTO events VALUES (191, 'ntc_dczmc2f07s63f3d0x9tys99c', 'enqueued', 'processing', 'claimed', 1799308810314, NULL, NULL, NULL);
INSERT INTO events VALUES (192, 'ntc_dczmc2ccrnghw9eyperjcgrv', 'enqueued', 'processing', 'claimed', 1799308810314, NULL, NULL, NULL);
INSERT INTO events VALUES (193, 'ntc_dczmc29gnpc5y1evfmgna8kq', 'enqueued', 'processing', 'claimed', 1799308810314, NULL, NULL, NULL);
INSERT INTO events VALUES (194, 'ntc_dczmc2cvvhnn8nqfyb2bg214', 'enqueued', 'processing', 'claimed', 1799308810314, NULL, NULL, NULL);
INSERT INTO events VALUES (195, 'ntc_dczmc2pcn9m0d7zqpqp06yex', 'enqueued', 'processing', 'claimed', 1799308810314, NULL, NULL, NULL);
INSERT INTO events VALUES (196, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 'enqueued', 'processing', 'claimed', 1799308810314, NULL, NULL, NULL);
INSERT INTO events VALUES (197, 'ntc_dczmc2qn4r7w3t747s14gjve', 'enqueued', 'processing', 'claimed', 1799308810314, NULL, NULL, NULL);
INSERT INTO events VALUES (198, 'ntc_dczmc2bqgd4m9tpcfgp424yy', 'sent', 'sent', 'delivery_scheduled', 1799308810471, NULL, NULL, NULL);
INSERT INTO events VALUES (199, 'ntc_dczmc2f07s63f3d0x9tys99c', 'processing', 'sent', 'accepted', 1799308811621, NULL, NULL, NULL);
INSERT INTO events VALUES (200, 'ntc_dczmc2ccrnghw9eyperjcgrv', 'processing', 'sent', 'accepted', 1799308811621, NULL, NULL, NULL);
INSERT INTO events VALUES (201, 'ntc_dczmc29gnpc5y1evfmgna8kq', 'processing', 'sent', 'accepted', 1799308811621, NULL, NULL, NULL);
INSERT INTO events VALUES (202, 'ntc_dczmc2cvvhnn8nqfyb2bg214', 'processing', 'sent', 'accepted', 1799308811621, NULL, NULL, NULL);
INSERT INTO events VALUES (203, 'ntc_dczmc2pcn9m0d7zqpqp06yex', 'processing', 'sent', 'accepted', 1799308811621, NULL, NULL, NULL);
INSERT INTO events VALUES (204, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 'processing', 'sent', 'accepted', 1799308811621, NULL, NULL, NULL);
INSERT INTO events VALUES (205, 'ntc_dczmc2qn4r7w3t747s14gjve', 'processing', 'sent', 'accepted', 1799308811621, NULL, NULL, NULL);
INSERT INTO events VALUES (206, 'ntc_dczmc2f07s63f3d0x9tys99c', 'sent', 'sent', 'delivery_sent', 1799308811801, NULL, NULL, NULL);
INSERT INTO events VALUES (207, 'ntc_dczmc2ccrnghw9eyperjcgrv', 'sent', 'sent', 'delayed', 1799308811949, NULL, 'delayed', 'msg_4');
INSERT INTO events VALUES (208, 'ntc_dczmc2ccrnghw9eyperjcgrv', 'sent', 'sent', 'delivery_delayed', 1799308811949, NULL, NULL, NULL);
INSERT INTO events VALUES (209, 'ntc_dczmc29gnpc5y1evfmgna8kq', 'sent', 'sent', 'delivered', 1799308812085, NULL, 'delivered', 'msg_5');
INSERT INTO events VALUES (210, 'ntc_dczmc29gnpc5y1evfmgna8kq', 'sent', 'sent', 'delivery_delivered', 1799308812085, NULL, NULL, NULL);
INSERT INTO events VALUES (211, 'ntc_dczmc2cvvhnn8nqfyb2bg214', 'sent', 'sent', 'delivery_failed', 1799308812213, NULL, NULL, NULL);
INSERT INTO events VALUES (212, 'ntc_dczmc2cvvhnn8nqfyb2bg214', 'sent', 'sent', 'failed', 1799308812213, NULL, 'failed', 'msg_6');
INSERT INTO events VALUES (213, 'ntc_dczmc2pcn9m0d7zqpqp06yex', 'sent', 'sent', 'delivery_suppressed', 1799308812378, NULL, NULL, NULL);
INSERT INTO events VALUES (214, 'ntc_dczmc2pcn9m0d7zqpqp06yex', 'sent', 'sent', 'suppressed', 1799308812378, NULL, 'suppressed', 'msg_7');
INSERT INTO events VALUES (215, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 'sent', 'sent', 'delivery_bounced', 1799308812541, NULL, NULL, NULL);
INSERT INTO events VALUES (216, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 'sent', 'sent', 'permanent', 1799308812541, NULL, 'bounced', 'msg_8');
INSERT INTO events VALUES (217, 'ntc_dczmc2qn4r7w3t747s14gjve', 'sent', 'sent', 'delivery_complained', 1799308812702, NULL, NULL, NULL);
INSERT INTO events VALUES (218, 'ntc_dczmc2qn4r7w3t747s14gjve', 'sent', 'sent', 'complained', 1799308812702, NULL, 'complained', 'msg_9');
INSERT INTO events VALUES (219, 'ntc_dczmc3651en6hgxs7xprangh', NULL, 'pending', 'recorded', 1799308812805, NULL, NULL, NULL);
INSERT INTO events VALUES (220, 'ntc_dczmc3651en6hgxs7xprangh', 'pending', 'enqueued', 'published', 1799308812853, NULL, NULL, NULL);
INSERT INTO events VALUES (221, 'ntc_dczmc3651en6hgxs7xprangh', 'enqueued', 'processing', 'claimed', 1799308812960, NULL, NULL, NULL);
INSERT INTO events VALUES (222, 'ntc_dczmc3651en6hgxs7xprangh', 'processing', 'suppressed', 'recipient_suppressed', 1799308812992, NULL, NULL, NULL);
INSERT INTO events VALUES (223, 'ntc_dczmc39k3rxpzeg06wf84azb', NULL, 'pending', 'recorded', 1799308813221, NULL, NULL, NULL);
INSERT INTO events VALUES (224, 'ntc_dczmc39k3rxpzeg06wf84azb', 'pending', 'enqueued', 'published', 1799308813245, NULL, NULL, NULL);
INSERT INTO events VALUES (225, 'ntc_dczmc39k3rxpzeg06wf84azb', 'enqueued', 'processing', 'claimed', 1799308813347, NULL, NULL, NULL);
INSERT INTO events VALUES (226, 'ntc_dczmc39k3rxpzeg06wf84azb', 'processing', 'failed', 'validation_error', 1799308813440, NULL, NULL, NULL);
INSERT INTO events VALUES (227, 'ntc_dczmc38pdyze7pvea51z3wg9', NULL, 'expired', 'window_missed', 1799308813574, NULL, NULL, NULL);
INSERT INTO events VALUES (228, 'ntc_dczmc3de2zbbe9rbd9xja2y5', NULL, 'pending', 'recorded', 1799308813625, NULL, NULL, NULL);
INSERT INTO events VALUES (229, 'ntc_dczmc3de2zbbe9rbd9xja2y5', 'pending', 'canceled', 'canceled_by_producer', 1799308813689, NULL, NULL, NULL);
INSERT INTO events VALUES (230, 'ntc_dczmc3fjhw35chybhpr1sn33', NULL, 'external', 'backfilled', 1799308813749, 'old-system', NULL, NULL);
INSERT INTO events VALUES (231, 'ntc_dczmc3ct10gek9erthnyg13r', NULL, 'pending', 'recorded', 1799308813834, 'backlog', NULL, NULL);
INSERT INTO events VALUES (232, 'ntc_dczmc3e7861hsbdbhr8engsa', NULL, 'pending', 'recorded', 1799308813901, NULL, NULL, NULL);
INSERT INTO events VALUES (233, 'ntc_dczmc3ct10gek9erthnyg13r', 'pending', 'enqueued', 'published', 1799309174053, NULL, NULL, NULL);
INSERT INTO events VALUES (234, 'ntc_dczmc3e7861hsbdbhr8engsa', 'pending', 'enqueued', 'published', 1799309174053, NULL, NULL, NULL);
INSERT INTO events VALUES (235, 'ntc_dczmc3ct10gek9erthnyg13r', 'enqueued', 'processing', 'claimed', 1799309174159, NULL, NULL, NULL);
INSERT INTO events VALUES (236, 'ntc_dczmc3e7861hsbdbhr8engsa', 'enqueued', 'processing', 'claimed', 1799309174159, NULL, NULL, NULL);
INSERT INTO events VALUES (237, 'ntc_dczmc3e7861hsbdbhr8engsa', 'processing', 'dead_letter', 'letter_unreadable', 1799309174214, NULL, NULL, NULL);
INSERT INTO events VALUES (238, 'ntc_dczmc3ct10gek9erthnyg13r', 'processing', 'sent', 'accepted', 1799309174289, NULL, NULL, NULL);
INSERT INTO events VALUES (239, 'ntc_dczmexh8vpt24hzd99bpd9ee', NULL, 'pending', 'recorded', 1799309174524, NULL, NULL, NULL);
INSERT INTO events VALUES (240, 'ntc_dczmexh8vpt24hzd99bpd9ee', 'pending', 'enqueued', 'published', 1799309174549, NULL, NULL, NULL);
INSERT INTO events VALUES (241, 'ntc_dczmexh8vpt24hzd99bpd9ee', 'enqueued', 'processing', 'claimed', 1799309174664, NULL, NULL, NULL);
INSERT INTO events VALUES (242, 'ntc_dczmexh8vpt24hzd99bpd9ee', 'processing', 'sent', 'accepted', 1799309174764, NULL, NULL, NULL);
INSERT INTO events VALUES (243, 'rpt_dczmexkdw1t4x9wxqe4che1w', NULL, 'pending', 'recorded', 1799309174930, NULL, NULL, NULL);
INSERT INTO events VALUES (244, 'rpt_dczmexkdw1t4x9wxqe4che1w', 'pending', 'enqueued', 'published', 1799309174962, NULL, NULL, NULL);
INSERT INTO events VALUES (245, 'rpt_dczmexkdw1t4x9wxqe4che1w', 'enqueued', 'processing', 'claimed', 1799309175072, NULL, NULL, NULL);
INSERT INTO events VALUES (246, 'rpt_dczmexkdw1t4x9wxqe4che1w', 'processing', 'sent', 'accepted', 1799309175144, NULL, NULL, NULL);
INSERT INTO events VALUES (247, 'rpt_dczmexzj30qbaden4ptdjp4v', NULL, 'pending', 'recorded', 1799309175290, NULL, NULL, NULL);
INSERT INTO events VALUES (248, 'rpt_dczmexzj30qbaden4ptdjp4v', 'pending', 'enqueued', 'published', 1799309175329, NULL, NULL, NULL);
INSERT INTO events VALUES (249, 'rpt_dczmexzj30qbaden4ptdjp4v', 'enqueued', 'processing', 'claimed', 1799309175440, NULL, NULL, NULL);
INSERT INTO events VALUES (250, 'rpt_dczmexzj30qbaden4ptdjp4v', 'processing', 'unknown', 'disconnected', 1799309175652, NULL, NULL, NULL);
INSERT INTO events VALUES (251, 'drv_dczmext6qcmgybxk2q38x18c', NULL, 'pending', 'recorded', 1799309175848, NULL, NULL, NULL);
INSERT INTO events VALUES (252, 'drt_dczmexyd6nrnj72dchvkc9sw', NULL, 'pending', 'held', 1799309175848, NULL, NULL, NULL);
INSERT INTO events VALUES (253, 'drv_dczmext6qcmgybxk2q38x18c', 'pending', 'enqueued', 'published', 1799309175941, NULL, NULL, NULL);
INSERT INTO events VALUES (254, 'plg_dczmexw2j7fehjj78zf50j71', NULL, 'pending', 'recorded', 1799309175961, NULL, NULL, NULL);
INSERT INTO events VALUES (255, 'plg_dczmexw2j7fehjj78zf50j71', 'pending', 'enqueued', 'published', 1799309176013, NULL, NULL, NULL);
INSERT INTO events VALUES (256, 'drv_dczmext6qcmgybxk2q38x18c', 'enqueued', 'processing', 'claimed', 1799309176052, NULL, NULL, NULL);
INSERT INTO events VALUES (257, 'plg_dczmexw2j7fehjj78zf50j71', 'enqueued', 'processing', 'claimed', 1799309176052, NULL, NULL, NULL);
INSERT INTO events VALUES (258, 'dec_dczmey2760kv58wv116zxmg4', NULL, 'pending', 'recorded', 1799309176190, NULL, NULL, NULL);
INSERT INTO events VALUES (259, 'dec_dczmey2760kv58wv116zxmg4', 'pending', 'enqueued', 'published', 1799309176233, NULL, NULL, NULL);
INSERT INTO events VALUES (260, 'inv_dczmey4y3h64pj4qy2r7qa8f', NULL, 'pending', 'recorded', 1799309176249, NULL, NULL, NULL);
INSERT INTO events VALUES (261, 'inv_dczmey4y3h64pj4qy2r7qa8f', 'pending', 'enqueued', 'published', 1799309176281, NULL, NULL, NULL);
INSERT INTO events VALUES (262, 'drv_dczmext6qcmgybxk2q38x18c', 'processing', 'sent', 'accepted', 1799309176450, NULL, NULL, NULL);
INSERT INTO events VALUES (263, 'plg_dczmexw2j7fehjj78zf50j71', 'processing', 'sent', 'accepted', 1799309176450, NULL, NULL, NULL);
INSERT INTO events VALUES (264, 'dec_dczmey2760kv58wv116zxmg4', 'enqueued', 'processing', 'claimed', 1799309176672, NULL, NULL, NULL);
INSERT INTO events VALUES (265, 'inv_dczmey4y3h64pj4qy2r7qa8f', 'enqueued', 'processing', 'claimed', 1799309176672, NULL, NULL, NULL);
INSERT INTO events VALUES (266, 'dec_dczmey2760kv58wv116zxmg4', 'processing', 'sent', 'accepted', 1799309176988, NULL, NULL, NULL);
INSERT INTO events VALUES (267, 'inv_dczmey4y3h64pj4qy2r7qa8f', 'processing', 'sent', 'accepted', 1799309176988, NULL, NULL, NULL);
INSERT INTO events VALUES (268, 'ntc_dczmey91ybk5mgq8evw8mmac', NULL, 'pending', 'recorded', 1799309177176, NULL, NULL, NULL);
INSERT INTO events VALUES (269, 'ntc_dczmey91ybk5mgq8evw8mmac', 'pending', 'enqueued', 'published', 1799309177211, NULL, NULL, NULL);
INSERT INTO events VALUES (270, 'ntc_dczmey91ybk5mgq8evw8mmac', 'enqueued', 'processing', 'claimed', 1799309177313, NULL, NULL, NULL);
INSERT INTO events VALUES (271, 'ntc_dczmey91ybk5mgq8evw8mmac', 'processing', 'sent', 'accepted', 1799309177380, NULL, NULL, NULL);
INSERT INTO events VALUES (272, 'ntc_dczmeyc65zw4hcyg312hfajm', NULL, 'pending', 'recorded', 1799309177833, NULL, NULL, NULL);
INSERT INTO events VALUES (273, 'ntc_dczmeyc65zw4hcyg312hfajm', 'pending', 'enqueued', 'published', 1799309177870, NULL, NULL, NULL);
INSERT INTO events VALUES (274, 'ntc_dczmeyc65zw4hcyg312hfajm', 'enqueued', 'processing', 'claimed', 1799309177977, NULL, NULL, NULL);
INSERT INTO events VALUES (275, 'ntc_dczmeyc65zw4hcyg312hfajm', 'processing', 'sent', 'accepted', 1799309178072, NULL, NULL, NULL);
INSERT INTO events VALUES (276, 'cmp_dczmeyk59a45edk7nypwseqa', NULL, 'pending', 'recorded', 1799309178615, NULL, NULL, NULL);
INSERT INTO events VALUES (277, 'cmp_dczmeyks1924m91byv5kcqva', NULL, 'pending', 'recorded', 1799309178615, NULL, NULL, NULL);
INSERT INTO events VALUES (278, 'ann_dczmeyn26a5j1veq5s9hstxs', NULL, 'pending', 'recorded', 1799309178749, NULL, NULL, NULL);
INSERT INTO events VALUES (279, 'rnw_dczmeynn8j12v0wbae813r49', NULL, 'pending', 'recorded', 1799309178828, NULL, NULL, NULL);
INSERT INTO events VALUES (280, 'cmp_dczmeyk59a45edk7nypwseqa', 'pending', 'enqueued', 'published', 1799309178923, NULL, NULL, NULL);
INSERT INTO events VALUES (281, 'cmp_dczmeyks1924m91byv5kcqva', 'pending', 'enqueued', 'published', 1799309178923, NULL, NULL, NULL);
INSERT INTO events VALUES (282, 'ann_dczmeyn26a5j1veq5s9hstxs', 'pending', 'enqueued', 'published', 1799309178923, NULL, NULL, NULL);
INSERT INTO events VALUES (283, 'rnw_dczmeynn8j12v0wbae813r49', 'pending', 'enqueued', 'published', 1799309178923, NULL, NULL, NULL);
INSERT INTO events VALUES (284, 'cmp_dczmeyk59a45edk7nypwseqa', 'enqueued', 'processing', 'claimed', 1799309179025, NULL, NULL, NULL);
INSERT INTO events VALUES (285, 'cmp_dczmeyks1924m91byv5kcqva', 'enqueued', 'processing', 'claimed', 1799309179025, NULL, NULL, NULL);
INSERT INTO events VALUES (286, 'ann_dczmeyn26a5j1veq5s9hstxs', 'enqueued', 'processing', 'claimed', 1799309179025, NULL, NULL, NULL);
INSERT INTO events VALUES (287, 'rnw_dczmeynn8j12v0wbae813r49', 'enqueued', 'processing', 'claimed', 1799309179025, NULL, NULL, NULL);
INSERT INTO events VALUES (288, 'cmp_dczmeyk59a45edk7nypwseqa', 'processing', 'sent', 'accepted', 1799309179506, NULL, NULL, NULL);
INSERT INTO events VALUES (289, 'cmp_dczmeyks1924m91byv5kcqva', 'processing', 'sent', 'accepted', 1799309179506, NULL, NULL, NULL);
INSERT INTO events VALUES (290, 'ann_dczmeyn26a5j1veq5s9hstxs', 'processing', 'sent', 'accepted', 1799309179506, NULL, NULL, NULL);
INSERT INTO events VALUES (291, 'rnw_dczmeynn8j12v0wbae813r49', 'processing', 'sent', 'accepted', 1799309179506, NULL, NULL, NULL);
INSERT INTO events VALUES (292, 'ann_dczmeyn26a5j1veq5s9hstxs', 'sent', 'sent', 'unsubscribed', 1799309180555, NULL, 'unsubscribed', NULL);
INSERT INTO events VALUES (293, 'ann_dczmez0as9xd2dk8nwwnhmb7', NULL, 'pending', 'recorded', 1799309180589, NULL, NULL, NULL);
INSERT INTO events VALUES (294, 'ann_dczmez0as9xd2dk8nwwnhmb7', 'pending', 'enqueued', 'published', 1799309180681, NULL, NULL, NULL);
INSERT INTO events VALUES (295, 'ann_dczmez0as9xd2dk8nwwnhmb7', 'enqueued', 'processing', 'claimed', 1799309180800, NULL, NULL, NULL);
INSERT INTO events VALUES (296, 'ann_dczmez0as9xd2dk8nwwnhmb7', 'processing', 'suppressed', 'recipient_suppressed', 1799309180841, NULL, NULL, NULL);
INSERT INTO events VALUES (297, 'ntc_dczmezdwy87z35ezc7yk6w92', NULL, 'pending', 'recorded', 1799309181160, NULL, NULL, NULL);
INSERT INTO events VALUES (298, 'ntc_dczmezdwy87z35ezc7yk6w92', 'pending', 'enqueued', 'published', 1799309181192, NULL, NULL, NULL);
INSERT INTO events VALUES (299, 'em_dczmezc7r1k5j18vtkkjgsbf', NULL, 'pending', 'recorded', 1799309181205, NULL, NULL, NULL);
INSERT INTO events VALUES (300, 'em_dczmezc7r1k5j18vtkkjgsbf', 'pending', 'enqueued', 'published', 1799309181272, NULL, NULL, NULL);
INSERT INTO events VALUES (301, 'em_dczmezc7r1k5j18vtkkjgsbf', 'enqueued', 'processing', 'claimed', 1799309181266, NULL, NULL, NULL);
INSERT INTO events VALUES (302, 'em_dczmez915dtjse2yzh77vcg0', NULL, 'pending', 'recorded', 1799309181297, NULL, NULL, NULL);
INSERT INTO events VALUES (303, 'em_dczmeze52zc3h2eab5npxzmz', NULL, 'pending', 'recorded', 1799309181297, NULL, NULL, NULL);
INSERT INTO events VALUES (304, 'ntc_dczmezdwy87z35ezc7yk6w92', 'enqueued', 'processing', 'claimed', 1799309181321, NULL, NULL, NULL);
INSERT INTO events VALUES (305, 'em_dczmez915dtjse2yzh77vcg0', 'pending', 'enqueued', 'published', 1799309181402, NULL, NULL, NULL);
INSERT INTO events VALUES (306, 'em_dczmeze52zc3h2eab5npxzmz', 'pending', 'enqueued', 'published', 1799309181402, NULL, NULL, NULL);
INSERT INTO events VALUES (307, 'plg_dczmez88trbfwm5b2d9ahdsg', NULL, 'pending', 'recorded', 1799309181449, NULL, NULL, NULL);
INSERT INTO events VALUES (308, 'plg_dczmez88trbfwm5b2d9ahdsg', 'pending', 'enqueued', 'published', 1799309181487, NULL, NULL, NULL);
INSERT INTO events VALUES (309, 'em_dczmezc7r1k5j18vtkkjgsbf', 'processing', 'sent', 'accepted', 1799309181488, NULL, NULL, NULL);
INSERT INTO events VALUES (310, 'drv_dczmezbve1c1qpnrntx79wca', NULL, 'pending', 'recorded', 1799309181513, NULL, NULL, NULL);
INSERT INTO events VALUES (311, 'drt_dczmezakqmem4ypq4fqx9276', NULL, 'pending', 'held', 1799309181513, NULL, NULL, NULL);
INSERT INTO events VALUES (312, 'drv_dczmezbve1c1qpnrntx79wca', 'pending', 'enqueued', 'published', 1799309181639, NULL, NULL, NULL);
INSERT INTO events VALUES (313, 'inv_dczmezf03weh1mjtcr704wj6', NULL, 'pending', 'recorded', 1799309181650, NULL, NULL, NULL);
INSERT INTO events VALUES (314, 'ntc_dczmezdwy87z35ezc7yk6w92', 'processing', 'sent', 'accepted', 1799309181683, NULL, NULL, NULL);
INSERT INTO events VALUES (315, 'inv_dczmezf03weh1mjtcr704wj6', 'pending', 'enqueued', 'published', 1799309181729, NULL, NULL, NULL);
INSERT INTO events VALUES (316, 'rnw_dczmezcxt1wwx9sneb7163nq', NULL, 'pending', 'recorded', 1799309181775, NULL, NULL, NULL);
INSERT INTO events VALUES (317, 'rnw_dczmezdd5vxwv5sascbcsxt1', NULL, 'pending', 'recorded', 1799309181841, NULL, NULL, NULL);
INSERT INTO events VALUES (318, 'em_dczmez915dtjse2yzh77vcg0', 'enqueued', 'processing', 'claimed', 1799309181921, NULL, NULL, NULL);
INSERT INTO events VALUES (319, 'em_dczmeze52zc3h2eab5npxzmz', 'enqueued', 'processing', 'claimed', 1799309181921, NULL, NULL, NULL);
INSERT INTO events VALUES (320, 'plg_dczmez88trbfwm5b2d9ahdsg', 'enqueued', 'processing', 'claimed', 1799309181921, NULL, NULL, NULL);
INSERT INTO events VALUES (321, 'drv_dczmezbve1c1qpnrntx79wca', 'enqueued', 'processing', 'claimed', 1799309181921, NULL, NULL, NULL);
INSERT INTO events VALUES (322, 'inv_dczmezf03weh1mjtcr704wj6', 'enqueued', 'processing', 'claimed', 1799309181921, NULL, NULL, NULL);
INSERT INTO events VALUES (323, 'em_dczmez915dtjse2yzh77vcg0', 'processing', 'sent', 'accepted', 1799309182636, NULL, NULL, NULL);
INSERT INTO events VALUES (324, 'em_dczmeze52zc3h2eab5npxzmz', 'processing', 'sent', 'accepted', 1799309182636, NULL, NULL, NULL);
INSERT INTO events VALUES (325, 'plg_dczmez88trbfwm5b2d9ahdsg', 'processing', 'sent', 'accepted', 1799309182636, NULL, NULL, NULL);
INSERT INTO events VALUES (326, 'drv_dczmezbve1c1qpnrntx79wca', 'processing', 'sent', 'accepted', 1799309182636, NULL, NULL, NULL);
INSERT INTO events VALUES (327, 'inv_dczmezf03weh1mjtcr704wj6', 'processing', 'sent', 'accepted', 1799309182636, NULL, NULL, NULL);
INSERT INTO events VALUES (328, 'rnw_dczmezcxt1wwx9sneb7163nq', 'pending', 'enqueued', 'published', 1799309182965, NULL, NULL, NULL);
INSERT INTO events VALUES (329, 'rnw_dczmezcxt1wwx9sneb7163nq', 'enqueued', 'processing', 'claimed', 1799309183084, NULL, NULL, NULL);
INSERT INTO events VALUES (330, 'rnw_dczmezcxt1wwx9sneb7163nq', 'processing', 'sent', 'accepted', 1799309183166, NULL, NULL, NULL);
INSERT INTO events VALUES (331, 'ntc_dczmezwxfy6ffsnrep1nzhe8', NULL, 'pending', 'recorded', 1799309183393, NULL, NULL, NULL);
INSERT INTO events VALUES (332, 'ntc_dczmezwxfy6ffsnrep1nzhe8', 'pending', 'enqueued', 'published', 1799309183432, NULL, NULL, NULL);
INSERT INTO events VALUES (333, 'em_dczmezzev7mpa7gwrvgg7qz8', NULL, 'pending', 'recorded', 1799309183453, NULL, NULL, NULL);
INSERT INTO events VALUES (334, 'em_dczmezzev7mpa7gwrvgg7qz8', 'pending', 'enqueued', 'published', 1799309183489, NULL, NULL, NULL);
INSERT INTO events VALUES (335, 'em_dczmezzev7mpa7gwrvgg7qz8', 'enqueued', 'processing', 'claimed', 1799309183488, NULL, NULL, NULL);
INSERT INTO events VALUES (336, 'em_dczmezwajy6455wfymxktfh0', NULL, 'pending', 'recorded', 1799309183503, NULL, NULL, NULL);
INSERT INTO events VALUES (337, 'em_dczmezxb786j40dvbwgyxh59', NULL, 'pending', 'recorded', 1799309183503, NULL, NULL, NULL);
INSERT INTO events VALUES (338, 'ntc_dczmezwxfy6ffsnrep1nzhe8', 'enqueued', 'processing', 'claimed', 1799309183533, NULL, NULL, NULL);
INSERT INTO events VALUES (339, 'em_dczmezwajy6455wfymxktfh0', 'pending', 'enqueued', 'published', 1799309183557, NULL, NULL, NULL);
INSERT INTO events VALUES (340, 'em_dczmezxb786j40dvbwgyxh59', 'pending', 'enqueued', 'published', 1799309183557, NULL, NULL, NULL);
INSERT INTO events VALUES (341, 'plg_dczmezw78knpm3vbcp93ss4n', NULL, 'pending', 'recorded', 1799309183576, NULL, NULL, NULL);
INSERT INTO events VALUES (342, 'plg_dczmezw78knpm3vbcp93ss4n', 'pending', 'enqueued', 'published', 1799309183625, NULL, NULL, NULL);
INSERT INTO events VALUES (343, 'drv_dczmezza07vk2z6jfb5kf2en', NULL, 'pending', 'recorded', 1799309183651, NULL, NULL, NULL);
INSERT INTO events VALUES (344, 'drt_dczmezy3pwmpndpy2zqs7fh0', NULL, 'pending', 'held', 1799309183651, NULL, NULL, NULL);
INSERT INTO events VALUES (345, 'em_dczmezzev7mpa7gwrvgg7qz8', 'processing', 'sent', 'accepted', 1799309183668, NULL, NULL, NULL);
INSERT INTO events VALUES (346, 'drv_dczmezza07vk2z6jfb5kf2en', 'pending', 'enqueued', 'published', 1799309183710, NULL, NULL, NULL);
INSERT INTO events VALUES (347, 'inv_dczmezsgc2tej90899nteqsa', NULL, 'pending', 'recorded', 1799309183725, NULL, NULL, NULL);
INSERT INTO events VALUES (348, 'inv_dczmezsgc2tej90899nteqsa', 'pending', 'enqueued', 'published', 1799309183758, NULL, NULL, NULL);
INSERT INTO events VALUES (349, 'rnw_dczmezsyhstjj45v2vwe1s9j', NULL, 'pending', 'recorded', 1799309183791, NULL, NULL, NULL);
INSERT INTO events VALUES (350, 'ntc_dczmezwxfy6ffsnrep1nzhe8', 'processing', 'sent', 'accepted', 1799309183814, NULL, NULL, NULL);
INSERT INTO events VALUES (351, 'rnw_dczmezty7nz61kz53ggx94dg', NULL, 'pending', 'recorded', 1799309183881, NULL, NULL, NULL);
INSERT INTO events VALUES (352, 'em_dczmezwajy6455wfymxktfh0', 'enqueued', 'processing', 'claimed', 1799309184044, NULL, NULL, NULL);
INSERT INTO events VALUES (353, 'em_dczmezxb786j40dvbwgyxh59', 'enqueued', 'processing', 'claimed', 1799309184044, NULL, NULL, NULL);
INSERT INTO events VALUES (354, 'plg_dczmezw78knpm3vbcp93ss4n', 'enqueued', 'processing', 'claimed', 1799309184044, NULL, NULL, NULL);
INSERT INTO events VALUES (355, 'drv_dczmezza07vk2z6jfb5kf2en', 'enqueued', 'processing', 'claimed', 1799309184044, NULL, NULL, NULL);
INSERT INTO events VALUES (356, 'inv_dczmezsgc2tej90899nteqsa', 'enqueued', 'processing', 'claimed', 1799309184044, NULL, NULL, NULL);
INSERT INTO events VALUES (357, 'em_dczmezwajy6455wfymxktfh0', 'processing', 'sent', 'accepted', 1799309184733, NULL, NULL, NULL);
INSERT INTO events VALUES (358, 'em_dczmezxb786j40dvbwgyxh59', 'processing', 'sent', 'accepted', 1799309184733, NULL, NULL, NULL);
INSERT INTO events VALUES (359, 'plg_dczmezw78knpm3vbcp93ss4n', 'processing', 'sent', 'accepted', 1799309184733, NULL, NULL, NULL);
INSERT INTO events VALUES (360, 'drv_dczmezza07vk2z6jfb5kf2en', 'processing', 'sent', 'accepted', 1799309184733, NULL, NULL, NULL);
INSERT INTO events VALUES (361, 'inv_dczmezsgc2tej90899nteqsa', 'processing', 'sent', 'accepted', 1799309184733, NULL, NULL, NULL);
INSERT INTO events VALUES (362, 'rnw_dczmezsyhstjj45v2vwe1s9j', 'pending', 'enqueued', 'published', 1799309184965, NULL, NULL, NULL);
INSERT INTO events VALUES (363, 'rnw_dczmezsyhstjj45v2vwe1s9j', 'enqueued', 'processing', 'claimed', 1799309185076, NULL, NULL, NULL);
INSERT INTO events VALUES (364, 'rnw_dczmezsyhstjj45v2vwe1s9j', 'processing', 'sent', 'accepted', 1799309185136, NULL, NULL, NULL);
INSERT INTO events VALUES (365, 'ntc_dczmf098g0tpxk3s5b6v8qy2', NULL, 'pending', 'recorded', 1799309185370, NULL, NULL, NULL);
INSERT INTO events VALUES (366, 'ntc_dczmf098g0tpxk3s5b6v8qy2', 'pending', 'enqueued', 'published', 1799309185389, NULL, NULL, NULL);
INSERT INTO events VALUES (367, 'em_dczmf0cbjsnb6jh7ryj3bvnm', NULL, 'pending', 'recorded', 1799309185402, NULL, NULL, NULL);
INSERT INTO events VALUES (368, 'em_dczmf0cbjsnb6jh7ryj3bvnm', 'pending', 'enqueued', 'published', 1799309185449, NULL, NULL, NULL);
INSERT INTO events VALUES (369, 'em_dczmf0cbjsnb6jh7ryj3bvnm', 'enqueued', 'processing', 'claimed', 1799309185428, NULL, NULL, NULL);
INSERT INTO events VALUES (370, 'em_dczmf09sybcrgzhx2zbfx8vm', NULL, 'pending', 'recorded', 1799309185457, NULL, NULL, NULL);
INSERT INTO events VALUES (371, 'em_dczmf08xddtzysv0t2j905ck', NULL, 'pending', 'recorded', 1799309185457, NULL, NULL, NULL);
INSERT INTO events VALUES (372, 'em_dczmf09sybcrgzhx2zbfx8vm', 'pending', 'enqueued', 'published', 1799309185493, NULL, NULL, NULL);
INSERT INTO events VALUES (373, 'em_dczmf08xddtzysv0t2j905ck', 'pending', 'enqueued', 'published', 1799309185493, NULL, NULL, NULL);
INSERT INTO events VALUES (374, 'ntc_dczmf098g0tpxk3s5b6v8qy2', 'enqueued', 'processing', 'claimed', 1799309185500, NULL, NULL, NULL);
INSERT INTO events VALUES (375, 'em_dczmf09sybcrgzhx2zbfx8vm', 'enqueued', 'processing', 'claimed', 1799309185500, NULL, NULL, NULL);
INSERT INTO events VALUES (376, 'em_dczmf08xddtzysv0t2j905ck', 'enqueued', 'processing', 'claimed', 1799309185500, NULL, NULL, NULL);
INSERT INTO events VALUES (377, 'plg_dczmf0cexjkepexadmn45f5w', NULL, 'pending', 'recorded', 1799309185539, NULL, NULL, NULL);
INSERT INTO events VALUES (378, 'em_dczmf0cbjsnb6jh7ryj3bvnm', 'processing', 'sent', 'accepted', 1799309185553, NULL, NULL, NULL);
INSERT INTO events VALUES (379, 'plg_dczmf0cexjkepexadmn45f5w', 'pending', 'enqueued', 'published', 1799309185566, NULL, NULL, NULL);
INSERT INTO events VALUES (380, 'drv_dczmf0b82az74213bktysxm6', NULL, 'pending', 'recorded', 1799309185581, NULL, NULL, NULL);
INSERT INTO events VALUES (381, 'drt_dczmf0dy2zp5r8w0xeyxdd30', NULL, 'pending', 'held', 1799309185581, NULL, NULL, NULL);
INSERT INTO events VALUES (382, 'drv_dczmf0b82az74213bktysxm6', 'pending', 'enqueued', 'published', 1799309185623, NULL, NULL, NULL);
INSERT INTO events VALUES (383, 'inv_dczmf0ej2fhmq8fn9vszkq7t', NULL, 'pending', 'recorded', 1799309185655, NULL, NULL, NULL);
INSERT INTO events VALUES (384, 'inv_dczmf0ej2fhmq8fn9vszkq7t', 'pending', 'enqueued', 'published', 1799309185711, NULL, NULL, NULL);
INSERT INTO events VALUES (385, 'rnw_dczmf0cvv74g8ztpg4rnkqpq', NULL, 'pending', 'recorded', 1799309185741, NULL, NULL, NULL);
INSERT INTO events VALUES (386, 'rnw_dczmf0czjez4dy3st3n2fwab', NULL, 'pending', 'recorded', 1799309185843, NULL, NULL, NULL);
INSERT INTO events VALUES (387, 'ntc_dczmf098g0tpxk3s5b6v8qy2', 'processing', 'sent', 'accepted', 1799309185960, NULL, NULL, NULL);
INSERT INTO events VALUES (388, 'em_dczmf09sybcrgzhx2zbfx8vm', 'processing', 'sent', 'accepted', 1799309185960, NULL, NULL, NULL);
INSERT INTO events VALUES (389, 'em_dczmf08xddtzysv0t2j905ck', 'processing', 'sent', 'accepted', 1799309185960, NULL, NULL, NULL);
INSERT INTO events VALUES (390, 'plg_dczmf0cexjkepexadmn45f5w', 'enqueued', 'processing', 'claimed', 1799309186129, NULL, NULL, NULL);
INSERT INTO events VALUES (391, 'drv_dczmf0b82az74213bktysxm6', 'enqueued', 'processing', 'claimed', 1799309186129, NULL, NULL, NULL);
INSERT INTO events VALUES (392, 'inv_dczmf0ej2fhmq8fn9vszkq7t', 'enqueued', 'processing', 'claimed', 1799309186129, NULL, NULL, NULL);
INSERT INTO events VALUES (393, 'plg_dczmf0cexjkepexadmn45f5w', 'processing', 'sent', 'accepted', 1799309186756, NULL, NULL, NULL);
INSERT INTO events VALUES (394, 'drv_dczmf0b82az74213bktysxm6', 'processing', 'sent', 'accepted', 1799309186756, NULL, NULL, NULL);
INSERT INTO events VALUES (395, 'inv_dczmf0ej2fhmq8fn9vszkq7t', 'processing', 'sent', 'accepted', 1799309186756, NULL, NULL, NULL);
INSERT INTO events VALUES (396, 'rnw_dczmf0cvv74g8ztpg4rnkqpq', 'pending', 'enqueued', 'published', 1799309186901, NULL, NULL, NULL);
INSERT INTO events VALUES (397, 'rnw_dczmf0cvv74g8ztpg4rnkqpq', 'enqueued', 'processing', 'claimed', 1799309187003, NULL, NULL, NULL);
INSERT INTO events VALUES (398, 'rnw_dczmf0cvv74g8ztpg4rnkqpq', 'processing', 'sent', 'accepted', 1799309187112, NULL, NULL, NULL);
INSERT INTO events VALUES (399, 'plg_dczmf0yczr75t2qkakzmwb4a', NULL, 'pending', 'recorded', 1799309187541, NULL, NULL, NULL);
INSERT INTO events VALUES (400, 'plg_dczmf0yczr75t2qkakzmwb4a', 'pending', 'enqueued', 'published', 1799309187566, NULL, NULL, NULL);
INSERT INTO events VALUES (401, 'em_dczmf0xfgd127cxbf8164k5m', NULL, 'pending', 'recorded', 1799309187665, NULL, NULL, NULL);
INSERT INTO events VALUES (402, 'em_dczmf0yg9af7kjswvyrstw31', NULL, 'pending', 'recorded', 1799309187665, NULL, NULL, NULL);
INSERT INTO events VALUES (403, 'plg_dczmf0yczr75t2qkakzmwb4a', 'enqueued', 'processing', 'claimed', 1799309187674, NULL, NULL, NULL);
INSERT INTO events VALUES (404, 'em_dczmf0xfgd127cxbf8164k5m', 'pending', 'enqueued', 'published', 1799309187710, NULL, NULL, NULL);
INSERT INTO events VALUES (405, 'em_dczmf0yg9af7kjswvyrstw31', 'pending', 'enqueued', 'published', 1799309187710, NULL, NULL, NULL);
INSERT INTO events VALUES (406, 'em_dczmf0zy6znar58tjkpam7j2', NULL, 'pending', 'recorded', 1799309187734, NULL, NULL, NULL);
INSERT INTO events VALUES (407, 'em_dczmf0xypg9qrrjhj22aqwaj', NULL, 'pending', 'recorded', 1799309187734, NULL, NULL, NULL);
INSERT INTO events VALUES (408, 'em_dczmf0zy6znar58tjkpam7j2', 'pending', 'enqueued', 'published', 1799309187777, NULL, NULL, NULL);
INSERT INTO events VALUES (409, 'em_dczmf0xypg9qrrjhj22aqwaj', 'pending', 'enqueued', 'published', 1799309187777, NULL, NULL, NULL);
INSERT INTO events VALUES (410, 'em_dczmf0xy59a2rvcejq6mb7qr', NULL, 'pending', 'recorded', 1799309187789, NULL, NULL, NULL);
INSERT INTO events VALUES (411, 'em_dczmf0xy59a2rvcejq6mb7qr', 'pending', 'enqueued', 'published', 1799309187813, NULL, NULL, NULL);
INSERT INTO events VALUES (412, 'em_dczmf0rmv0txhqe4ve8q18h0', NULL, 'pending', 'recorded', 1799309187829, NULL, NULL, NULL);
INSERT INTO events VALUES (413, 'em_dczmf0vtmtabvpd9nmjqan0z', NULL, 'pending', 'recorded', 1799309187885, NULL, NULL, NULL);
INSERT INTO events VALUES (414, 'em_dczmf0vtmtabvpd9nmjqan0z', 'pending', 'enqueued', 'published', 1799309187910, NULL, NULL, NULL);
INSERT INTO events VALUES (415, 'ntc_dczmf0zvb468wzdmq5hr5we6', NULL, 'pending', 'recorded', 1799309187930, NULL, NULL, NULL);
INSERT INTO events VALUES (416, 'ntc_dczmf0zvb468wzdmq5hr5we6', 'pending', 'enqueued', 'published', 1799309187969, NULL, NULL, NULL);
INSERT INTO events VALUES (417, 'ntc_dczmf0v3j8pj6wez58nbh1rn', NULL, 'pending', 'recorded', 1799309187992, NULL, NULL, NULL);
INSERT INTO events VALUES (418, 'ntc_dczmf0v3j8pj6wez58nbh1rn', 'pending', 'enqueued', 'published', 1799309188013, NULL, NULL, NULL);
INSERT INTO events VALUES (419, 'rpx_dczmf17acf283t36v1rj8ydz', NULL, 'pending', 'recorded', 1799309188045, NULL, NULL, NULL);
INSERT INTO events VALUES (420, 'rpx_dcyz9145qc41frmc899mprxn', 'dead_letter', 'canceled', 'replaced_by_copy', 1799309188045, NULL, NULL, NULL);
INSERT INTO events VALUES (421, 'rpx_dczmf17acf283t36v1rj8ydz', 'pending', 'enqueued', 'published', 1799309188065, NULL, NULL, NULL);
INSERT INTO events VALUES (422, 'plg_dczmf0yczr75t2qkakzmwb4a', 'processing', 'sent', 'accepted', 1799309188544, NULL, NULL, NULL);
INSERT INTO events VALUES (423, 'em_dczmf0xfgd127cxbf8164k5m', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (424, 'em_dczmf0yg9af7kjswvyrstw31', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (425, 'em_dczmf0zy6znar58tjkpam7j2', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (426, 'em_dczmf0xypg9qrrjhj22aqwaj', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (427, 'em_dczmf0xy59a2rvcejq6mb7qr', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (428, 'em_dczmf0vtmtabvpd9nmjqan0z', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (429, 'ntc_dczmf0zvb468wzdmq5hr5we6', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (430, 'ntc_dczmf0v3j8pj6wez58nbh1rn', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (431, 'rpx_dczmf17acf283t36v1rj8ydz', 'enqueued', 'processing', 'claimed', 1799309188708, NULL, NULL, NULL);
INSERT INTO events VALUES (432, 'em_dczmf0xfgd127cxbf8164k5m', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (433, 'em_dczmf0yg9af7kjswvyrstw31', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (434, 'em_dczmf0zy6znar58tjkpam7j2', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (435, 'em_dczmf0xypg9qrrjhj22aqwaj', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (436, 'em_dczmf0xy59a2rvcejq6mb7qr', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (437, 'em_dczmf0vtmtabvpd9nmjqan0z', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (438, 'ntc_dczmf0zvb468wzdmq5hr5we6', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (439, 'ntc_dczmf0v3j8pj6wez58nbh1rn', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (440, 'rpx_dczmf17acf283t36v1rj8ydz', 'processing', 'sent', 'accepted', 1799309190404, NULL, NULL, NULL);
INSERT INTO events VALUES (441, 'em_dczmf0cbjsnb6jh7ryj3bvnm', 'sent', 'sent', 'delivered', 1799309190729, NULL, 'delivered', 'msg_12');
INSERT INTO events VALUES (442, 'em_dczmf0cbjsnb6jh7ryj3bvnm', 'sent', 'sent', 'delivery_delivered', 1799309190729, NULL, NULL, NULL);
INSERT INTO events VALUES (443, 'em_dczmezzev7mpa7gwrvgg7qz8', 'sent', 'sent', 'clicked', 1799309190813, NULL, 'clicked', 'msg_13');
INSERT INTO events VALUES (444, 'em_dczmezzev7mpa7gwrvgg7qz8', 'sent', 'sent', 'delivery_delivered', 1799309190813, NULL, NULL, NULL);
INSERT INTO events VALUES (445, 'rnw_dczmezsyhstjj45v2vwe1s9j', 'sent', 'sent', 'clicked', 1799309190921, NULL, 'clicked', 'msg_14');
INSERT INTO events VALUES (446, 'rnw_dczmezsyhstjj45v2vwe1s9j', 'sent', 'sent', 'delivery_delivered', 1799309190921, NULL, NULL, NULL);
INSERT INTO events VALUES (447, 'inv_dczmf1p8vhaw1948ky6fhp9d', NULL, 'pending', 'recorded', 1799309190989, NULL, NULL, NULL);
INSERT INTO events VALUES (448, 'inv_dczmf1p8vhaw1948ky6fhp9d', 'pending', 'enqueued', 'published', 1799309191031, NULL, NULL, NULL);
INSERT INTO events VALUES (449, 'inv_dczmf1p8vhaw1948ky6fhp9d', 'enqueued', 'processing', 'claimed', 1799309191129, NULL, NULL, NULL);
INSERT INTO events VALUES (450, 'inv_dczmf1p8vhaw1948ky6fhp9d', 'processing', 'retry', 'paused', 1799309191172, NULL, NULL, NULL);
INSERT INTO events VALUES (451, 'ntc_dczmf1zr1q7yt5xfffn20ywf', NULL, 'pending', 'recorded', 1799309191360, NULL, NULL, NULL);
INSERT INTO events VALUES (452, 'cmp_dczmf1sp460gmz06fsswexr0', NULL, 'pending', 'recorded', 1799309191417, NULL, NULL, NULL);
INSERT INTO events VALUES (453, 'cmp_dczmf1rhqsp619tbh5crsn5a', NULL, 'pending', 'recorded', 1799309191417, NULL, NULL, NULL);
INSERT INTO events VALUES (454, 'drt_dczmexyd6nrnj72dchvkc9sw', 'pending', 'enqueued', 'published', 1799312791540, NULL, NULL, NULL);
INSERT INTO events VALUES (455, 'drt_dczmezakqmem4ypq4fqx9276', 'pending', 'enqueued', 'published', 1799312791540, NULL, NULL, NULL);
INSERT INTO events VALUES (456, 'drt_dczmezy3pwmpndpy2zqs7fh0', 'pending', 'enqueued', 'published', 1799312791540, NULL, NULL, NULL);
INSERT INTO events VALUES (457, 'drt_dczmf0dy2zp5r8w0xeyxdd30', 'pending', 'enqueued', 'published', 1799312791540, NULL, NULL, NULL);
INSERT INTO events VALUES (458, 'ntc_dczmf1zr1q7yt5xfffn20ywf', 'pending', 'enqueued', 'published', 1799312791540, NULL, NULL, NULL);
INSERT INTO events VALUES (459, 'cmp_dczmf1sp460gmz06fsswexr0', 'pending', 'enqueued', 'published', 1799312791540, NULL, NULL, NULL);
INSERT INTO events VALUES (460, 'cmp_dczmf1rhqsp619tbh5crsn5a', 'pending', 'enqueued', 'published', 1799312791540, NULL, NULL, NULL);
INSERT INTO events VALUES (461, 'drt_dczmexyd6nrnj72dchvkc9sw', 'enqueued', 'processing', 'claimed', 1799312791656, NULL, NULL, NULL);
INSERT INTO events VALUES (462, 'drt_dczmezakqmem4ypq4fqx9276', 'enqueued', 'processing', 'claimed', 1799312791656, NULL, NULL, NULL);
INSERT INTO events VALUES (463, 'drt_dczmezy3pwmpndpy2zqs7fh0', 'enqueued', 'processing', 'claimed', 1799312791656, NULL, NULL, NULL);
INSERT INTO events VALUES (464, 'drt_dczmf0dy2zp5r8w0xeyxdd30', 'enqueued', 'processing', 'claimed', 1799312791656, NULL, NULL, NULL);
INSERT INTO events VALUES (465, 'ntc_dczmf1zr1q7yt5xfffn20ywf', 'enqueued', 'processing', 'claimed', 1799312791656, NULL, NULL, NULL);
INSERT INTO events VALUES (466, 'cmp_dczmf1sp460gmz06fsswexr0', 'enqueued', 'processing', 'claimed', 1799312791656, NULL, NULL, NULL);
INSERT INTO events VALUES (467, 'cmp_dczmf1rhqsp619tbh5crsn5a', 'enqueued', 'processing', 'claimed', 1799312791656, NULL, NULL, NULL);
INSERT INTO events VALUES (468, 'drt_dczmexyd6nrnj72dchvkc9sw', 'processing', 'retry', 'held', 1799312791686, NULL, NULL, NULL);
INSERT INTO events VALUES (469, 'drt_dczmezakqmem4ypq4fqx9276', 'processing', 'retry', 'held', 1799312791686, NULL, NULL, NULL);
INSERT INTO events VALUES (470, 'drt_dczmezy3pwmpndpy2zqs7fh0', 'processing', 'retry', 'held', 1799312791686, NULL, NULL, NULL);
INSERT INTO events VALUES (471, 'drt_dczmf0dy2zp5r8w0xeyxdd30', 'processing', 'retry', 'held', 1799312791686, NULL, NULL, NULL);
INSERT INTO events VALUES (472, 'ntc_dcznb6rm94kfykxcnzgayn6f', NULL, 'pending', 'recorded', 1799312795185, NULL, NULL, NULL);
INSERT INTO events VALUES (473, 'ntc_dcznb6rm94kfykxcnzgayn6f', 'pending', 'enqueued', 'published', 1799312795262, NULL, NULL, NULL);
INSERT INTO events VALUES (474, 'ntc_dcznb6wkxa1mybcncn22y3y6', NULL, 'pending', 'recorded', 1799312795278, NULL, NULL, NULL);
INSERT INTO events VALUES (475, 'ntc_dcznb6wkxa1mybcncn22y3y6', 'pending', 'enqueued', 'published', 1799312795316, NULL, NULL, NULL);
INSERT INTO events VALUES (476, 'ntc_dcznb6rm94kfykxcnzgayn6f', 'enqueued', 'processing', 'claimed', 1799312795369, NULL, NULL, NULL);
INSERT INTO events VALUES (477, 'ntc_dcznb6wkxa1mybcncn22y3y6', 'enqueued', 'processing', 'claimed', 1799312795369, NULL, NULL, NULL);
INSERT INTO events VALUES (478, 'ntc_dcznb6rm94kfykxcnzgayn6f', 'processing', 'retry', 'disconnected', 1799312795669, NULL, NULL, NULL);
INSERT INTO events VALUES (479, 'ntc_dcznb6wkxa1mybcncn22y3y6', 'processing', 'retry', 'security_error', 1799312795669, NULL, NULL, NULL);
INSERT INTO events VALUES (480, 'em_dcznb6tz431tea2qjkm88fpw', NULL, 'pending', 'recorded', 1799312795871, NULL, NULL, NULL);
INSERT INTO events VALUES (481, 'em_dcznb6tz431tea2qjkm88fpw', 'pending', 'processing', 'claimed', 1799312796025, NULL, NULL, NULL);
INSERT INTO events VALUES (482, 'em_dcznb6tz431tea2qjkm88fpw', 'processing', 'retry', 'internal_server_error', 1799312796232, NULL, NULL, NULL);
INSERT INTO events VALUES (483, 'rpt_dcznb742st6zk8nqfaym1rm3', NULL, 'pending', 'recorded', 1799312796299, NULL, NULL, NULL);
INSERT INTO events VALUES (484, 'rpt_dcznb742st6zk8nqfaym1rm3', 'pending', 'enqueued', 'published', 1799312796373, NULL, NULL, NULL);
INSERT INTO events VALUES (485, 'rpt_dcznb742st6zk8nqfaym1rm3', 'enqueued', 'processing', 'claimed', 1799312796484, NULL, NULL, NULL);
INSERT INTO events VALUES (486, 'rpt_dcznb742st6zk8nqfaym1rm3', 'processing', 'retry', 'paused', 1799312796672, NULL, NULL, NULL);
INSERT INTO events VALUES (487, 'ntc_dczne1anmszs95rtx935ba84', NULL, 'pending', 'recorded', 1799313157066, NULL, NULL, NULL);
INSERT INTO events VALUES (488, 'ntc_dczne1ffrqwff5j31nh138ea', NULL, 'pending', 'recorded', 1799313157130, NULL, NULL, NULL);
INSERT INTO events VALUES (489, 'ann_dczne1e2fa4st23b7434wnam', NULL, 'pending', 'recorded', 1799313157200, NULL, NULL, NULL);
INSERT INTO events VALUES (490, 'rpx_dczne1dre6bmq62wv7fe1mes', NULL, 'pending', 'recorded', 1799313157334, NULL, NULL, NULL);
INSERT INTO events VALUES (491, 'rnw_dczne1afaq1ds9kjx44pvpby', NULL, 'pending', 'recorded', 1799313157427, NULL, NULL, NULL);
INSERT INTO events VALUES (492, 'ntc_dczne1f2adv3r4ccybqj517m', NULL, 'pending', 'recorded', 1799313157498, NULL, NULL, NULL);
INSERT INTO events VALUES (493, 'ntc_dczne1eynv96jprtxdgw27pt', NULL, 'pending', 'recorded', 1799313157564, NULL, NULL, NULL);
INSERT INTO events VALUES (494, 'em_dczne1bf885gpxh75esf945s', NULL, 'pending', 'recorded', 1799313157631, NULL, NULL, NULL);
INSERT INTO events VALUES (495, 'em_dczne1ffep9kj6mbxheebvgp', NULL, 'pending', 'recorded', 1799313157631, NULL, NULL, NULL);
INSERT INTO events VALUES (496, 'ntc_dczne1cttw3tgge9b7p2pqf5', NULL, 'pending', 'recorded', 1799313157698, NULL, NULL, NULL);
INSERT INTO events VALUES (497, 'ntc_dczne1cttw3tgge9b7p2pqf5', 'pending', 'enqueued', 'published', 1799313157733, NULL, NULL, NULL);
INSERT INTO events VALUES (498, 'ntc_dczne1cttw3tgge9b7p2pqf5', 'enqueued', 'processing', 'claimed', 1799313157857, NULL, NULL, NULL);
INSERT INTO events VALUES (499, 'ntc_dczne1cqhg6w23046zp76tnq', NULL, 'pending', 'recorded', 1799313157981, NULL, NULL, NULL);
INSERT INTO events VALUES (500, 'ntc_dczne1cqhg6w23046zp76tnq', 'pending', 'enqueued', 'published', 1799313158038, NULL, NULL, NULL);

-- suppressions: recipient_hash, family, reason, until, lifted_at, created_at, fact_at, news_at, outbox_id, spares_from, complained_about
INSERT INTO suppressions VALUES ('19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'complained', NULL, NULL, 1799308812702, 1799308812681, 1799308812681, 'ntc_dczmc2qn4r7w3t747s14gjve', 0, 'notice');
INSERT INTO suppressions VALUES ('2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'manual', 1801900813108, 1799308813165, 1799308813113, 1799308813113, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'manual', 1801900813069, NULL, 1799308813081, 1799308813081, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'unsubscribed', NULL, NULL, 1799309180555, 1799309180555, NULL, 'ann_dczmeyn26a5j1veq5s9hstxs', NULL, NULL);
INSERT INTO suppressions VALUES ('dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'bounced', NULL, NULL, 1799308812541, 1799308812532, 1799308812532, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', NULL, NULL);

-- pauses: scope, reason, until, strikes, probe_token, created_at, set_by
INSERT INTO pauses VALUES ('*', 'maintenance', 1799320361520, 1, NULL, 1799313161660, 'operator');
INSERT INTO pauses VALUES ('invitation', 'wrong_content', 1799327190944, 1, NULL, 1799309190953, 'operator');
INSERT INTO pauses VALUES ('report', 'domain_not_verified', 1799312856672, 1, NULL, 1799312796672, 'system');

-- pace: name, next_free_at
INSERT INTO pace VALUES ('resend', 1799312796329);
INSERT INTO pace VALUES ('cloudflare', 1799312796790);
INSERT INTO pace VALUES ('domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', 1799312796863);

-- parking: hash, source, reason, body, body_bytes, times, first_seen_at, last_seen_at, origin, state, closed_at
INSERT INTO parking VALUES ('7fa22d97c1a02df945d94f662ad88d6928a8fa207020e95bfcb9da59cf268d1e', 'receipts', 'receipt_time_invalid', '', 239, 1, 1799251212270, 1799251212270, 'msg_1', 'replayed', 1799308808974);
INSERT INTO parking VALUES ('row-ntc_dczmc3e7861hsbdbhr8engsa', 'outbox', 'letter_unreadable', '', 0, 1, 1799309174214, 1799309174214, 'ntc_dczmc3e7861hsbdbhr8engsa', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-refused', 'letterbox', 'address_at_missing', '', 0, 1, 1799309177512, 1799309177512, 'letter-refused', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-discarded', 'letterbox', 'address_at_missing', '', 0, 1, 1799309177608, 1799309177608, 'letter-discarded', 'discarded', 1799309177741);
INSERT INTO parking VALUES ('box-letter-mended', 'letterbox', 'address_at_missing', '', 0, 1, 1799309177684, 1799309177684, 'letter-mended', 'replayed', 1799309177833);
INSERT INTO parking VALUES ('7edb72264a9479687ade70a6ca84e217b4df6ab97262b0fe472b1944db25406f', 'queue', 'envelope_unreadable', 'no envelope', 11, 1, 1799309178229, 1799309178229, NULL, 'parked', NULL);
INSERT INTO parking VALUES ('33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'queue', 'envelope_kind_unknown', '', 29, 1, 1799309178229, 1799309178229, NULL, 'discarded', 1799309178389);
INSERT INTO parking VALUES ('15bd9908d9241f5c2c16a64ffe457dd45b791331655c542c32df675088f83179', 'receipts', 'receipt_type_unknown', '{"type":"email.of_a_new_kind","created_at":"2027-01-07T08:06:18.469Z","data":{"email_id":"21c80319-ae17-43e0-8c9c-63ff29b6e169","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dczmc2dm7sgyss3seskphzds"}}}', 233, 1, 1799309178495, 1799309178495, 'msg_10', 'parked', NULL);
INSERT INTO parking VALUES ('165e687f0d5ac8d4b15bd9dbe3cc982a32603cebf739928ad28d2a3b721bc3c0', 'receipts', 'receipt_time_invalid', '{"type":"email.delivered","created_at":"2027-01-08T14:06:18.560Z","data":{"email_id":"21c80319-ae17-43e0-8c9c-63ff29b6e169","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dczmc2dm7sgyss3seskphzds"}}}', 229, 1, 1799309178572, 1799309178572, 'msg_11', 'parked', NULL);

-- relay_health: id, last_tick_at, published, settled, remaining, broker_error
INSERT INTO relay_health VALUES (1, 1799312791560, 7, 0, 0, NULL);

-- receipts: event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, outbox_id, processed_at, is_exact, details, is_refusal
INSERT INTO receipts VALUES ('msg_1', 'delivered', NULL, 1799359212242, 1799308808994, 'resend', 'main', 'e4b698b8-51a9-4291-a5ec-bb1d44b7c14c', 'ntc_dcsph1680fjd9h09k65tssy8', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 0, 'ntc_dcsph1680fjd9h09k65tssy8', 1799308808994, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_12', 'delivered', NULL, 1799309190720, 1799309190729, 'resend', 'main', '9f0cd462-8684-4e27-ac30-6995005f255f', 'em_dczmf0cbjsnb6jh7ryj3bvnm', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 0, 'em_dczmf0cbjsnb6jh7ryj3bvnm', 1799309190729, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_13', 'clicked', NULL, 1799309190805, 1799309190813, 'resend', 'main', 'd6b5a3fc-09ec-429a-a94a-700363569cee', 'em_dczmezzev7mpa7gwrvgg7qz8', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 0, 'em_dczmezzev7mpa7gwrvgg7qz8', 1799309190813, 0, '{"ipAddress":"192.0.2.1","link":"https://www.example.org/news","userAgent":"A browser"}', 0);
INSERT INTO receipts VALUES ('msg_14', 'clicked', NULL, 1799309190897, 1799309190921, 'resend', 'main', '7ede371f-a33e-411e-903f-a4fc03e3e9b3', 'rnw_dczmezsyhstjj45v2vwe1s9j', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 0, 'rnw_dczmezsyhstjj45v2vwe1s9j', 1799309190921, 0, '{"link":"https://www.example.org/cancel/shop_renewal"}', 0);
INSERT INTO receipts VALUES ('msg_15', 'delivered', NULL, 1799312796900, 1799312796931, 'resend', 'main', 'c9365077-90bb-49f4-ac5d-d9c4e804190f', NULL, '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 0, NULL, NULL, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_2', 'scheduled', NULL, 1799308810419, 1799308810471, 'resend', 'main', 'b4d23819-656e-4640-b117-c3a67ad8b899', 'ntc_dczmc2bqgd4m9tpcfgp424yy', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 0, 'ntc_dczmc2bqgd4m9tpcfgp424yy', 1799308810471, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_3', 'sent', NULL, 1799308811796, 1799308811801, 'resend', 'main', 'ff2149a1-0a6c-4894-b064-a22c62153ef1', 'ntc_dczmc2f07s63f3d0x9tys99c', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 0, 'ntc_dczmc2f07s63f3d0x9tys99c', 1799308811801, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_4', 'delayed', NULL, 1799308811944, 1799308811949, 'resend', 'main', 'c67a85b5-659c-4591-8711-870ac6c8ef0b', 'ntc_dczmc2ccrnghw9eyperjcgrv', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 0, 'ntc_dczmc2ccrnghw9eyperjcgrv', 1799308811949, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_5', 'delivered', NULL, 1799308812078, 1799308812085, 'resend', 'main', 'd1433a81-2c14-4abb-8fae-95ced8e7a915', 'ntc_dczmc29gnpc5y1evfmgna8kq', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 0, 'ntc_dczmc29gnpc5y1evfmgna8kq', 1799308812085, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_6', 'failed', NULL, 1799308812208, 1799308812213, 'resend', 'main', 'de4eea1f-1e97-4972-8f7e-db2f1c0c7989', 'ntc_dczmc2cvvhnn8nqfyb2bg214', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 0, 'ntc_dczmc2cvvhnn8nqfyb2bg214', 1799308812213, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_7', 'suppressed', NULL, 1799308812361, 1799308812378, 'resend', 'main', 'ebfe5b8b-7749-4934-885e-7e7bbcb65b56', 'ntc_dczmc2pcn9m0d7zqpqp06yex', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 0, 'ntc_dczmc2pcn9m0d7zqpqp06yex', 1799308812378, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_8', 'bounced', 'permanent', 1799308812532, 1799308812541, 'resend', 'main', 'ba12cdfa-7643-4840-a4a3-bea9462a4247', 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 0, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 1799308812541, 0, '{"message":"no such mailbox","subType":"General"}', 0);
INSERT INTO receipts VALUES ('msg_9', 'complained', NULL, 1799308812681, 1799308812702, 'resend', 'main', 'aa08b5c8-c627-4873-87f5-3315b9cb9fcf', 'ntc_dczmc2qn4r7w3t747s14gjve', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 0, 'ntc_dczmc2qn4r7w3t747s14gjve', 1799308812702, 0, NULL, 0);

-- suppression_history: seq, recipient_hash, family, change, reason, until, outbox_id, at
INSERT INTO suppression_history VALUES (1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'suppressed', 'bounced', NULL, 'ntc_dczmc2myzzqyvkrzpzv4wpqh', 1799308812541);
INSERT INTO suppression_history VALUES (2, '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'suppressed', 'complained', NULL, 'ntc_dczmc2qn4r7w3t747s14gjve', 1799308812702);
INSERT INTO suppression_history VALUES (3, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'suppressed', 'manual', 1801900813069, NULL, 1799308813081);
INSERT INTO suppression_history VALUES (4, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'suppressed', 'manual', 1801900813108, NULL, 1799308813113);
INSERT INTO suppression_history VALUES (5, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'lifted', 'manual', 1801900813108, NULL, 1799308813165);
INSERT INTO suppression_history VALUES (6, 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'suppressed', 'unsubscribed', NULL, 'ann_dczmeyn26a5j1veq5s9hstxs', 1799309180555);

-- operator_log: seq, at, operator, action, subject, result, note, was, selection, chain
INSERT INTO operator_log VALUES (1, 1799308808974, '06e55b63', 'parking_replayed', '7fa22d97c1a02df945d94f662ad88d6928a8fa207020e95bfcb9da59cf268d1e', 'replayed', 'its time has come', 'parked', NULL, '8f212c55705733d3932027fe4105b36b11c50353b89a25673fef2764fec6896b');
INSERT INTO operator_log VALUES (2, 1799308809085, '06e55b63', 'unknown_resolve', 'ntc_dcyz90w1a107txsmkyhh3dkk', 'sent', 'seen at the provider', 'unknown', NULL, 'aeb580cc71ae14a052bb5dcfcb6c844b8de3c99d7da5df22762265ef48f7ea12');
INSERT INTO operator_log VALUES (3, 1799308809164, '06e55b63', 'unknown_resolve', 'cmp_dcyz91fejpt5v0bayb8j8jeh', 'sent', 'seen at the provider', 'unknown', NULL, 'ad543cdd2b0ddaab3e3755673540ae412ae5caf767a6e20313252108e61eab50');
INSERT INTO operator_log VALUES (4, 1799308809225, '06e55b63', 'unknown_resolve', 'ntc_dcyz90ytmwm26ax0f4fxx0mv', 'not_sent', 'seen at the provider', 'unknown', NULL, '7eeb6331b76214153b486c9c8d59c490f8326adbde057cac6993450f50c8de6a');
INSERT INTO operator_log VALUES (5, 1799308809269, '06e55b63', 'unknown_resolve', 'ntc_dcyz90zrsmv58znh2wr68mt0', 'send_again', 'seen at the provider', 'unknown', NULL, 'a88c6603ad6e5582066a66dd828cec72be28898928a2b6d197328a44204320dd');
INSERT INTO operator_log VALUES (6, 1799308813081, '06e55b63', 'recipient_suppressed', '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'asked by phone', NULL, NULL, 'f7802896fa6b386eb76253ba873f605bee601b986bffcb10a89e022822d9a87f');
INSERT INTO operator_log VALUES (7, 1799308813113, '06e55b63', 'recipient_suppressed', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked by phone', NULL, NULL, '09886aef61023c4adc69abbc3c465e3322393c3fb9244b35faa723bb007748f4');
INSERT INTO operator_log VALUES (8, 1799308813165, '06e55b63', 'suppression_lifted', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked again', 'manual', NULL, '520916c3bd5616a93d2492fadd649b11a05f4d4a3078f5f2ef3c6bc2210e840d');
INSERT INTO operator_log VALUES (9, 1799309174880, '06e55b63', 'person_forgotten', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'forgotten', 'asked by phone', NULL, NULL, '2c78be25c0ae79349f12581094f2a4e4b1e3b4dbe57bf9a071d7e416631ec0ec');
INSERT INTO operator_log VALUES (10, 1799309175740, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'bfce8427191b457e10e21f8a95459587a556eab5d39c8cd19c967fdd19952af2');
INSERT INTO operator_log VALUES (11, 1799309177741, '06e55b63', 'parking_discarded', 'box-letter-discarded', 'discarded', 'not needed', 'parked', NULL, 'fb30f574d0d0f0782b578eb4ebfa33890de2a91f815e439d1e76608d4de5b423');
INSERT INTO operator_log VALUES (12, 1799309177793, '06e55b63', 'parking_replayed', 'box-letter-mended', 'read_again', NULL, 'parked', NULL, '49ea099dfa10380ba8a40da89f01d54c2bbaec0d23fa32a08d3555dcf56412d8');
INSERT INTO operator_log VALUES (13, 1799309178389, '06e55b63', 'parking_discarded', '33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'discarded', 'it was a test', 'parked', NULL, 'cf896b361cd2d303c9023d40f16d6fd0c0cb45ac46f50ca879d5b6b0c2828e57');
INSERT INTO operator_log VALUES (14, 1799309187992, '06e55b63', 'mail_sent_again', 'ntc_dczmezwxfy6ffsnrep1nzhe8', 'other_address', NULL, 'sent', NULL, '7119ff279acd3dda0cc624b2fc53f6d2a67799d0b950cb92f6baad20e6c93783');
INSERT INTO operator_log VALUES (15, 1799309188045, '06e55b63', 'mail_sent_again', 'rpx_dcyz9145qc41frmc899mprxn', 'same_address', NULL, 'dead_letter', NULL, 'ec8b4fd803f3874e8159d1ee55f7fec0d2ce374d483abacfea724b7d8ceed815');
INSERT INTO operator_log VALUES (16, 1799309190953, '06e55b63', 'pause_set', 'invitation', 'wrong_content', 'a wrong link', NULL, '{"until":"2027-01-07T13:06:30.944Z"}', '726b9b0ccc124cc956de21963a2f5968261c0a18c64c5408d5f6cd8d21f84012');
INSERT INTO operator_log VALUES (17, 1799313161660, '06e55b63', 'pause_set', '*', 'maintenance', NULL, NULL, '{"until":"2027-01-07T11:12:41.520Z"}', NULL);
INSERT INTO operator_log VALUES (18, 1799313161754, '06e55b63', 'pause_set', '*', 'reputation', NULL, 'maintenance', '{"until":"2027-01-07T10:12:41.736Z"}', NULL);

-- letter_secrets: fact, outbox_id
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dczmeynn8j12v0wbae813r49');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dczmeynn8j12v0wbae813r49');
INSERT INTO letter_secrets VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'rnw_dczmezcxt1wwx9sneb7163nq');
INSERT INTO letter_secrets VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'rnw_dczmezcxt1wwx9sneb7163nq');
INSERT INTO letter_secrets VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'rnw_dczmezdd5vxwv5sascbcsxt1');
INSERT INTO letter_secrets VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'rnw_dczmezdd5vxwv5sascbcsxt1');
INSERT INTO letter_secrets VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'rnw_dczmezsyhstjj45v2vwe1s9j');
INSERT INTO letter_secrets VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'rnw_dczmezsyhstjj45v2vwe1s9j');
INSERT INTO letter_secrets VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'rnw_dczmezty7nz61kz53ggx94dg');
INSERT INTO letter_secrets VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'rnw_dczmezty7nz61kz53ggx94dg');
INSERT INTO letter_secrets VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO letter_secrets VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO letter_secrets VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO letter_secrets VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'rnw_dczmf0cvv74g8ztpg4rnkqpq');
INSERT INTO letter_secrets VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO letter_secrets VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO letter_secrets VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO letter_secrets VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'rnw_dczmf0czjez4dy3st3n2fwab');
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dczne1afaq1ds9kjx44pvpby');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dczne1afaq1ds9kjx44pvpby');

-- replays: seq, request, batch, mode, fresh, known, changed, at
INSERT INTO replays VALUES (1, 'ntc_dczmc3fjhw35chybhpr1sn33', 'old-system', 'backfill', 1, 0, 0, 1799308813749);
INSERT INTO replays VALUES (2, 'ntc_dczmc3ct10gek9erthnyg13r', 'backlog', 'send', 1, 1, 0, 1799308813834);

-- tallies: name, family, value, request
INSERT INTO tallies VALUES ('duplicate', 'emails', 1, 'em_dczmf0v6gw9394qaxz59x9sh');
INSERT INTO tallies VALUES ('duplicate', 'notice', 2, 'ntc_dczmf0vn6sxg6r7a8a2h8bbj');
INSERT INTO tallies VALUES ('expired', 'notice', 1, 'ntc_dczmc38pdyze7pvea51z3wg9');
INSERT INTO tallies VALUES ('suppressed', 'announcement', 1, 'ann_dczmez0as9xd2dk8nwwnhmb7');
INSERT INTO tallies VALUES ('suppressed', 'notice', 1, 'ntc_dczmc3651en6hgxs7xprangh');

-- attachments: outbox_id, position, body, object
INSERT INTO attachments VALUES ('em_dcznb6tz431tea2qjkm88fpw', 0, '{"filename":"large.txt","stored":{"bytes":65537,"key":"stored/em_dcznb6tz431tea2qjkm88fpw/0","sha256":"ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"}}', 'stored/em_dcznb6tz431tea2qjkm88fpw/0');
INSERT INTO attachments VALUES ('em_dcznb6tz431tea2qjkm88fpw', 1, '{"content":"bm8gcGljdHVyZQ==","contentId":"logo","filename":"logo.png"}', NULL);
INSERT INTO attachments VALUES ('rpt_dczmc0ydj1j6c4d25absvsj4', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dczmexkdw1t4x9wxqe4che1w', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dczmexzj30qbaden4ptdjp4v', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dcznb742st6zk8nqfaym1rm3', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dcyz90zg4har8z5cph8608hp', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dcyz9145qc41frmc899mprxn', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dczmf17acf283t36v1rj8ydz', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dczne1dre6bmq62wv7fe1mes', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);

-- leads: email, name, organisation, phone, first_seen_at, last_seen_at
INSERT INTO leads VALUES ('demo-visitor@example.com', 'Ada', 'Example Ltd', '+49 30 1234', 1799309175848, 1799309175848);
INSERT INTO leads VALUES ('bare-demo@example.com', 'Ada', NULL, NULL, 1799309181513, 1799309181513);
INSERT INTO leads VALUES ('shop-demo@example.com', 'Ada', NULL, NULL, 1799309183651, 1799309183651);
INSERT INTO leads VALUES ('blog-demo@example.com', 'Ada', NULL, NULL, 1799309185581, 1799309185581);

-- form_submissions: id, form, email, fields, received_at, request
INSERT INTO form_submissions VALUES ('form-demo-visitor', 'demo_request', 'demo-visitor@example.com', '{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234"}', 1799309175848, 'req_wqx2gwvz3rtb8k84wgcs2sns94');
INSERT INTO form_submissions VALUES ('form-pledged', 'pledge', 'pledged@example.com', '{"amount":"49.90","beneficiary":"The library","currency":"EUR","email":"pledged@example.com","name":"Ada"}', 1799309175961, 'req_z7nv65k48fv8k74jg7h2gfc910');
INSERT INTO form_submissions VALUES ('form-undecided', 'application', 'undecided@example.com', '{"email":"undecided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799309176029, 'req_1t8ssyf9ttxa42j3pnzh2rx24r');
INSERT INTO form_submissions VALUES ('form-decided', 'application', 'decided@example.com', '{"email":"decided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799309176103, 'req_y10ydddk91c7j4xdjvb25cj0tw');
INSERT INTO form_submissions VALUES ('form-bare-pledge', 'pledge', 'bare-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"bare-pledge@example.com","name":"Ada"}', 1799309181449, 'req_7e93fdv309sh59984qee9m4qf4');
INSERT INTO form_submissions VALUES ('form-bare-demo', 'demo_request', 'bare-demo@example.com', '{"email":"bare-demo@example.com","name":"Ada"}', 1799309181513, 'req_rhwfpjnd7sfhyjnpfcb78jb71m');
INSERT INTO form_submissions VALUES ('form-shop-pledge', 'pledge', 'shop-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"shop-pledge@example.com","name":"Ada"}', 1799309183576, 'req_5w38gjmaq8rx1jqnnh53bmtyf0');
INSERT INTO form_submissions VALUES ('form-shop-demo', 'demo_request', 'shop-demo@example.com', '{"email":"shop-demo@example.com","name":"Ada"}', 1799309183651, 'req_fw6y6ftry7xbyj7kdfarhsje38');
INSERT INTO form_submissions VALUES ('form-blog-pledge', 'pledge', 'blog-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"blog-pledge@example.com","name":"Ada"}', 1799309185539, 'req_4vd5kp0v1bct4dcsz35qzt45xr');
INSERT INTO form_submissions VALUES ('form-blog-demo', 'demo_request', 'blog-demo@example.com', '{"email":"blog-demo@example.com","name":"Ada"}', 1799309185581, 'req_58r1abgbraw3k1as0nk3r4z91w');
INSERT INTO form_submissions VALUES ('form-page-pledge', 'pledge', 'page-pledge@example.com', '{"amount":"7","beneficiary":"The library","currency":"EUR","email":"page-pledge@example.com","name":"Ada"}', 1799309187541, 'req_8edxag6v5ehbqtg733bsjmhvkc');

-- applications: seq, id, email, name, programme, message, received_at, decision, round, decided_at, outbox_id
INSERT INTO applications VALUES (1, 'form-undecided', 'undecided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799309176029, NULL, 0, NULL, NULL);
INSERT INTO applications VALUES (2, 'form-decided', 'decided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799309176103, 'accepted', 1, 1799309176190, 'dec_dczmey2760kv58wv116zxmg4');

-- invitations: seq, id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id
INSERT INTO invitations VALUES (1, 'cf2b536d11276de05a2749f0d649d19c', 'programme-invited', 'Mentoring', 'invited@example.com', 'Ada', 'Grace', 1799309176249, 'inv_dczmey4y3h64pj4qy2r7qa8f');
INSERT INTO invitations VALUES (2, '862bf418b2435085cfc904cd28a4bd88', 'bare_programme', 'Mentoring', 'bare-invited@example.com', NULL, 'Grace', 1799309181650, 'inv_dczmezf03weh1mjtcr704wj6');
INSERT INTO invitations VALUES (3, '21ccff8237e0d671b765e1cd64535e10', 'shop_programme', 'Mentoring', 'shop-invited@example.com', NULL, 'Grace', 1799309183725, 'inv_dczmezsgc2tej90899nteqsa');
INSERT INTO invitations VALUES (4, '0b7118b06fad9793602ec7b20be89ab3', 'blog/blog_programme', 'Mentoring', 'blog-invited@example.com', NULL, 'Grace', 1799309185655, 'inv_dczmf0ej2fhmq8fn9vszkq7t');
INSERT INTO invitations VALUES (5, 'a1f992b708f1e4072310d69c3f26b0fc', 'programme-in_paused_family', 'Mentoring', 'in-paused-family@example.com', 'Ada', 'Grace', 1799309190989, 'inv_dczmf1p8vhaw1948ky6fhp9d');

-- pledges: id, email, name, amount, currency, beneficiary, recorded_at, outbox_id
INSERT INTO pledges VALUES ('form-pledged', 'pledged@example.com', 'Ada', '49.90', 'EUR', 'The library', 1799309175961, 'plg_dczmexw2j7fehjj78zf50j71');
INSERT INTO pledges VALUES ('form-bare-pledge', 'bare-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799309181449, 'plg_dczmez88trbfwm5b2d9ahdsg');
INSERT INTO pledges VALUES ('form-shop-pledge', 'shop-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799309183576, 'plg_dczmezw78knpm3vbcp93ss4n');
INSERT INTO pledges VALUES ('form-blog-pledge', 'blog-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799309185539, 'plg_dczmf0cexjkepexadmn45f5w');
INSERT INTO pledges VALUES ('form-page-pledge', 'page-pledge@example.com', 'Ada', '7', 'EUR', 'The library', 1799309187541, 'plg_dczmf0yczr75t2qkakzmwb4a');

-- letterbox: seq, id, intent, created_at, closed_at, outbox_id, secret, refused, edits
INSERT INTO letterbox VALUES (1, 'letter-adopted', '', 1799309177144, 1799309177176, 'ntc_dczmey91ybk5mgq8evw8mmac', NULL, NULL, 0);
INSERT INTO letterbox VALUES (2, 'letter-refused', '{"family":"notice","idempotencyKey":"letter_refused","to":"nobody","content":{"subject":"The mail \"letter_refused\"","text":"Good news."}}', 1799309177468, 1799309177512, NULL, NULL, 'address_at_missing', 0);
INSERT INTO letterbox VALUES (3, 'letter-discarded', '', 1799309177572, 1799309177608, NULL, NULL, 'address_at_missing', 1);
INSERT INTO letterbox VALUES (4, 'letter-mended', '', 1799309177649, 1799309177833, 'ntc_dczmeyc65zw4hcyg312hfajm', NULL, NULL, 1);
INSERT INTO letterbox VALUES (5, 'letter-waiting', '{"family":"notice","idempotencyKey":"letter_waiting","to":"letter-waiting@example.com","content":{"subject":"The mail \"letter_waiting\"","text":"Good news."}}', 1799313161808, NULL, NULL, NULL, NULL, 0);

-- alarms: code, figure, since, seen_at, told_at, told_figure, unheard
INSERT INTO alarms VALUES ('outcomes_unknown', 3, 1799308808033, 1799312791560, 1799308808033, 2, 2);
INSERT INTO alarms VALUES ('mails_dropped', 1, 1799309174081, 1799312791560, 1799309174081, 1, 2);
INSERT INTO alarms VALUES ('dead_letters', 1, 1799309174364, 1799312791560, 1799309174364, 1, 2);
INSERT INTO alarms VALUES ('input_parked', 4, 1799309178985, 1799312791560, 1799309178985, 4, 2);
INSERT INTO alarms VALUES ('rows_late', 3600200, 1799312791560, 1799312791560, 1799312791560, 3600200, 2);
INSERT INTO alarms VALUES ('webhook_fails', 9, 1799312791560, 1799312791560, 1799312791560, 9, 2);
INSERT INTO alarms VALUES ('sending_paused', 1, 1799312796672, 1799312796672, 1799312796672, 1, 2);

-- reconciliations: day, at, recorded, counted, sent, heard, strays, owed, accepted
INSERT INTO reconciliations VALUES (1799107200000, 1799222403271, 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799193600000, 1799308807544, 12, 12, 0, 0, 0, 6, NULL);

-- pauses_behind: scope, reason, until, created_at
INSERT INTO pauses_behind VALUES ('*', 'reputation', 1799316761736, 1799313161754);

-- operator_orders: id, at, changes
INSERT INTO operator_orders VALUES ('copy-of-a-dead-letter', 1799309188026, 2546);
INSERT INTO operator_orders VALUES ('copy-of-a-sent-mail', 1799309187985, 2536);
INSERT INTO operator_orders VALUES ('pause-invitations', 1799309190953, 2713);

-- samples: at, seen_at, late_ms, sent
INSERT INTO samples VALUES (1799222400000, 1799222405597, 1920, 0);
INSERT INTO samples VALUES (1799229600000, 1799229605837, 7202160, 0);
INSERT INTO samples VALUES (1799236800000, 1799236807466, 14403789, 0);
INSERT INTO samples VALUES (1799244000000, 1799244009024, 21605347, 0);
INSERT INTO samples VALUES (1799251200000, 1799251210635, 28806958, 0);
INSERT INTO samples VALUES (1799308800000, 1799309187217, 86403867, 51);
INSERT INTO samples VALUES (1799312400000, 1799312791560, 3600200, 0);

-- provider_requests: id, mails, body, created_at
INSERT INTO provider_requests VALUES ('sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown@example.com","subject":"The mail \"unknown\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcyz90xjf5ak9fs8xhq0pdz6.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcyz90xjf5ak9fs8xhq0pdz6"}]}', 1799222403906);
INSERT INTO provider_requests VALUES ('sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient@example.com","subject":"The report \"dead_recipient\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dcyz90zg4har8z5cph8608hp.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dcyz90zg4har8z5cph8608hp"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799222404601);
INSERT INTO provider_requests VALUES ('sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown-then-sent-again@example.com","subject":"The mail \"unknown_then_sent_again\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcyz90zrsmv58znh2wr68mt0.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcyz90zrsmv58znh2wr68mt0"}]}', 1799222404601);
INSERT INTO provider_requests VALUES ('bat_mpenggcf2mn5cpr1wjakf5jh5m', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dcyz91fejpt5v0bayb8j8jeh.ff-rJ1DPIJ2bxLIg_lxrvA>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dcyz91fejpt5v0bayb8j8jeh.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dcyz91fejpt5v0bayb8j8jeh"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dcyz91bfjcxb9eac49he4ryq.AqyXvFwCJgf77iOoT-koog>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dcyz91bfjcxb9eac49he4ryq.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dcyz91bfjcxb9eac49he4ryq"}]}]', 1799222405396);
INSERT INTO provider_requests VALUES ('sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-unknown@example.com","subject":"The report \"bound_unknown\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dczmexzj30qbaden4ptdjp4v.stored"},"attachments":[{"filename":"report.csv","type":"text/csv","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799309175531);
INSERT INTO provider_requests VALUES ('sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-alone@example.com","subject":"The mail \"frozen_alone\"","text":"Good news.","headers":{"Message-ID":"<ntc_dczmf1zr1q7yt5xfffn20ywf.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dczmf1zr1q7yt5xfffn20ywf"}]}', 1799312791686);
INSERT INTO provider_requests VALUES ('bat_0x5k6psrx72dzc5fpw8k1ygwsc', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dczmf1sp460gmz06fsswexr0.dGknq1t3oiev4JfvPUgjQA>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dczmf1sp460gmz06fsswexr0.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dczmf1sp460gmz06fsswexr0"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dczmf1rhqsp619tbh5crsn5a.3uH9mpMVHbgGsEU_mLS2gw>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dczmf1rhqsp619tbh5crsn5a.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dczmf1rhqsp619tbh5crsn5a"}]}]', 1799312791686);
INSERT INTO provider_requests VALUES ('sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"answer-lost@example.com","subject":"The mail \"answer_lost\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcznb6rm94kfykxcnzgayn6f.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcznb6rm94kfykxcnzgayn6f"}]}', 1799312795428);
INSERT INTO provider_requests VALUES ('sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"retry@example.com","subject":"The mail \"retry\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcznb6wkxa1mybcncn22y3y6.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcznb6wkxa1mybcncn22y3y6"}]}', 1799312795428);
INSERT INTO provider_requests VALUES ('sealpost-em_dcznb6tz431tea2qjkm88fpw-0', 1, '{"from":"mail@example.org","to":"large-file@example.com","subject":"The mail \"large_file\"","text":"Good news.","headers":{"Message-ID":"<em_dcznb6tz431tea2qjkm88fpw.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"em_dcznb6tz431tea2qjkm88fpw"}],"attachments":[{"filename":"large.txt","content":"\u0000file stored/em_dcznb6tz431tea2qjkm88fpw/0 65537 ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"},{"filename":"logo.png","content_id":"logo","content":"bm8gcGljdHVyZQ=="}]}', 1799312796137);
INSERT INTO provider_requests VALUES ('sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-frozen@example.com","subject":"The report \"bound_frozen\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dcznb742st6zk8nqfaym1rm3.stored"},"attachments":[{"filename":"report.csv","type":"text/csv","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799312796574);

-- outbox_recipients: outbox_id, position, is_to, recipient_hash, domain_hash
INSERT INTO outbox_recipients VALUES ('ntc_dczmf0zvb468wzdmq5hr5we6', 0, 1, '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczmf0zvb468wzdmq5hr5we6', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczmf0zvb468wzdmq5hr5we6', 2, 0, '21591367110f2b6c39ddb7ea607801b197b5f3624c7349a379ccdd87679ec0dc', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczmf0zvb468wzdmq5hr5we6', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczmf0zvb468wzdmq5hr5we6', 4, 0, '4560af80348976fcabc4a110a566762daeb7119defebcce404cd49a7398cbc1d', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczne1eynv96jprtxdgw27pt', 0, 1, 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczne1eynv96jprtxdgw27pt', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczne1eynv96jprtxdgw27pt', 2, 0, '9da23ecc146941501036eac655ca5eba0d15145e7a52cc69d2602799e2f9b74c', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczne1eynv96jprtxdgw27pt', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dczne1eynv96jprtxdgw27pt', 4, 0, 'bb2324affc804f8e0abf78d7955180730d70f5f7c3dec5aee7197286c21f3637', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');

-- outbox_feed: id, kept_after, webhook_after, webhook_since
INSERT INTO outbox_feed VALUES (1, 4, 500, 1798530904743);

-- outbox_deliveries: event_seq, endpoint, since, tries, next_try_at, lease_token, last_error
INSERT INTO outbox_deliveries VALUES (378, 'blog', 1799309185614, 3, 1799313189243, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (387, 'blog', 1799309185996, 3, 1799313178331, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (388, 'blog', 1799309185996, 3, 1799313179687, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (389, 'blog', 1799309185996, 3, 1799313189654, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (393, 'blog', 1799309186774, 3, 1799313195230, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (394, 'blog', 1799309186774, 3, 1799313181995, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (395, 'blog', 1799309186774, 3, 1799313179252, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (398, 'blog', 1799309187141, 3, 1799313181042, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (441, 'blog', 1799309190765, 3, 1799313195125, NULL, 'http_500');

-- outbox_rates: day, family, sent, delivered, bounced, complained, timed, waited_ms, in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d
INSERT INTO outbox_rates VALUES (-1, 'announcement', 1, 0, 0, 0, 1, 757, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'application_decision', 1, 0, 0, 0, 1, 798, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'campaign', 3, 0, 0, 0, 2, 1782, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'demo_request_visitor', 4, 0, 0, 0, 4, 3982, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'emails', 16, 2, 0, 0, 16, 22932, 3, 4, 6, 10, 16, 16, 16, 16, 16, 16);
INSERT INTO outbox_rates VALUES (-1, 'invitation', 4, 0, 0, 0, 4, 3834, 0, 0, 2, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'notice', 22, 3, 1, 1, 21, 381403, 4, 8, 11, 18, 20, 20, 20, 20, 21, 21);
INSERT INTO outbox_rates VALUES (-1, 'pledge_receipt', 5, 0, 0, 0, 5, 5053, 0, 1, 1, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (-1, 'renewal_notice', 4, 1, 0, 0, 4, 4785, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'report', 1, 0, 0, 0, 1, 214, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'report_test', 1, 0, 0, 0, 1, 2359, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20816, 'notice', 1, 1, 0, 0, 1, 584, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20825, 'announcement', 1, 0, 0, 0, 1, 757, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20825, 'application_decision', 1, 0, 0, 0, 1, 798, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20825, 'campaign', 3, 0, 0, 0, 2, 1782, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20825, 'demo_request_visitor', 4, 0, 0, 0, 4, 3982, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20825, 'emails', 16, 2, 0, 0, 16, 22932, 3, 4, 6, 10, 16, 16, 16, 16, 16, 16);
INSERT INTO outbox_rates VALUES (20825, 'invitation', 4, 0, 0, 0, 4, 3834, 0, 0, 2, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20825, 'notice', 21, 2, 1, 1, 20, 380819, 4, 8, 10, 17, 19, 19, 19, 19, 20, 20);
INSERT INTO outbox_rates VALUES (20825, 'pledge_receipt', 5, 0, 0, 0, 5, 5053, 0, 1, 1, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20825, 'renewal_notice', 4, 1, 0, 0, 4, 4785, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20825, 'report', 1, 0, 0, 0, 1, 214, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20825, 'report_test', 1, 0, 0, 0, 1, 2359, 0, 0, 0, 0, 1, 1, 1, 1, 1, 1);

-- outbox_rates_position: id, counted
INSERT INTO outbox_rates_position VALUES (1, 460);

-- outbox_refusals: app, code, count, first_at, last_at
INSERT INTO outbox_refusals VALUES ('shop', 'address_at_missing', 1, 1799309187775, 1799309187775);
INSERT INTO outbox_refusals VALUES ('store', 'sender_not_allowed', 1, 1799309187692, 1799309187692);

-- outbox_backup: id, reading, read_at, read_until, closed_by, loading, triggers, restored
INSERT INTO outbox_backup VALUES (1, NULL, NULL, NULL, NULL, NULL, NULL, '[]');

-- sqlite_sequence: name, seq
INSERT INTO sqlite_sequence VALUES ('events', 500);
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
CREATE TRIGGER outbox_backup_closes_letterbox BEFORE INSERT ON letterbox
WHEN (SELECT serves_from FROM schema_migrations WHERE version = 1) > 1
BEGIN
  SELECT raise(ABORT, 'the database of Sealpost is closed for a move or a restore');
END;
CREATE TRIGGER outbox_search_text_ends AFTER UPDATE OF pruned_at, letter_gone ON outbox
WHEN NEW.search_text IS NOT NULL AND (NEW.pruned_at IS NOT NULL OR NEW.letter_gone = 1)
BEGIN
  UPDATE outbox SET search_text = NULL WHERE seq = NEW.seq;
END;
CREATE TRIGGER outbox_replies_go_with_the_letter AFTER DELETE ON letters BEGIN
  UPDATE attempts SET reply = NULL WHERE outbox_id = OLD.outbox_id AND reply IS NOT NULL;
END;
