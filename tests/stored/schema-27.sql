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
  CONSTRAINT members_have_a_place CHECK ((request_position IS NULL) = (request_id IS NULL)), goes_alone INTEGER NOT NULL DEFAULT 0 CHECK (goes_alone IN (0, 1)), called_off_at INTEGER, claims_before INTEGER NOT NULL DEFAULT 0, kept_until INTEGER NOT NULL DEFAULT 0, app TEXT, via_emails INTEGER NOT NULL DEFAULT 0, batch_of TEXT, left_out TEXT, copy_of TEXT, app_tokens TEXT, search_text TEXT, published_at INTEGER, refusals TEXT, first_copy_provider TEXT, standalone_request TEXT, first_id TEXT, id_status TEXT,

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
  error TEXT, provider_message_id TEXT, ruled_out_at INTEGER, request_id TEXT, reply TEXT, provider TEXT,
  CONSTRAINT closed_attempts_have_an_outcome CHECK ((closed_at IS NULL) = (outcome IS NULL))
) STRICT, WITHOUT ROWID;
CREATE TABLE events (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  outbox_id TEXT NOT NULL,
  from_status TEXT,
  to_status TEXT NOT NULL,
  cause TEXT NOT NULL,
  at INTEGER NOT NULL
, replay_batch TEXT, news TEXT, receipt_id TEXT, id_status TEXT) STRICT;
CREATE TABLE suppressions (
  recipient_hash TEXT NOT NULL,
  -- '*' for every family.
  family TEXT NOT NULL,
  reason TEXT NOT NULL,
  until INTEGER,
  lifted_at INTEGER,
  created_at INTEGER NOT NULL, fact_at INTEGER, news_at INTEGER, outbox_id TEXT, spares_from INTEGER, complained_about TEXT, grounds TEXT,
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
, set_by TEXT NOT NULL DEFAULT 'system' CHECK (set_by IN ('system', 'operator')), outbox_id TEXT, mail_probes_at INTEGER, mail_failed_at INTEGER) STRICT, WITHOUT ROWID;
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
, apps TEXT) STRICT;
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
, moves TEXT NOT NULL DEFAULT '[]') STRICT;
CREATE TABLE outbox_changes (
  seq INTEGER PRIMARY KEY,
  name TEXT NOT NULL,
  -- The row's primary key, as a JSON list.
  key TEXT NOT NULL,
  bytes INTEGER NOT NULL
) STRICT;
CREATE TABLE outbox_streaks (
  -- It has a row from a refusal that says nothing about its cause until it accepts a mail.
  provider TEXT NOT NULL PRIMARY KEY,
  since INTEGER NOT NULL,
  -- A JSON list of the hashes of the first few recipients whose mails it has refused since.
  recipients TEXT NOT NULL
, mails INTEGER NOT NULL DEFAULT 0) STRICT, WITHOUT ROWID;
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
CREATE TABLE outbox_refused_mails (
  recipient_hash TEXT NOT NULL,
  app TEXT NOT NULL,
  -- Empty unless it is a family of the project. Like the code, it is never a text from outside.
  family TEXT NOT NULL,
  code TEXT NOT NULL,
  count INTEGER NOT NULL,
  last_at INTEGER NOT NULL,
  PRIMARY KEY (recipient_hash, app, family, code)
) STRICT;

-- schema_migrations: version, name, sha256, serves_from, applied_at
INSERT INTO schema_migrations VALUES (1, '0001_outbox', 'a530ef61710f1c9ef7e415d926735e3ea533d5f51e770d5f71a754f98ced5467', 1, 1798709409772);
INSERT INTO schema_migrations VALUES (2, '0002_hearing_back', 'ead6fd3bb5bc81424fafaad4c67b7a60297a8e7abe3d5c3821887c8766254491', 1, 1798709409772);
INSERT INTO schema_migrations VALUES (3, '0003_time_and_identity', '5addb77ae807fe60030c8a76a31c936b0410a2658089e08da9b6fdb5d637caee', 1, 1798709409772);
INSERT INTO schema_migrations VALUES (4, '0004_flows', '3d03b8377341ab5a222e184a7f8f4b83a93f6f7f9a41e8a303aad2d7c1332e84', 1, 1798709409772);
INSERT INTO schema_migrations VALUES (5, '0005_operate', '64463ef7d4fef757f1ce8bdaf81f8972475d5e00dd79d55f2af8c8053b36e938', 1, 1798709409772);
INSERT INTO schema_migrations VALUES (6, '0006_look_for', '210cf8cdebd80f396446525603d006642392967f39ba77afa6db6004875a2aca', 1, 1798709409772);
INSERT INTO schema_migrations VALUES (7, '0007_requests', '91ec0edbdb04ad6a44d3118d0748f88414edaf1439b35e475449af67f3624ed8', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (8, '0008_whole_messages', 'fffd1b114fbe7e6f4870e0f73821d063f25c0281aeb16d6f11b228c83bad3cb2', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (9, '0009_events_for_apps', '95ce18f33a2f7fdf454efe536a0a1ff36efcc25e4dad859263acb6ba77c69255', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (10, '0010_fewer_writes', '6fe25788c7c70e0563ab7b54110ac5e4ff1a9495257cad54961754b22e500ea5', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (11, '0011_support', '7104f8483df3737f6c649fbf80d85ea7afb8646b642e27562cb5e721b363747f', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (12, '0012_owners_and_refusals', '587b77441c6213df8e87fc64975cb2ca63d4ee671e9e8ae2ec5596577b125aca', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (13, '0013_refusals', 'b54fd0a9d8ebe461e175d6b8cb87277a02eed409ef06692c1add5c98b82fd361', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (14, '0014_backups', 'e9f6f8367d4eab6405dca53fa5ad7583dfc5c99218ccffef64b4f161a6ba45ee', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (15, '0015_support_answers', 'b270923cec00bffad26c2de88ccba636246cfe2780946cfd23ec23625b032e4f', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (16, '0016_fewer_rows', '8450111958d6bea7fdf50d242f4686d4e4e62261157650f0225de12aa8e76761', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (17, '0017_routing', '54c7aba1e5fac581e2c26ddd00bd107498c56c4fd1b6b98c6eeefce2fa53700c', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (18, '0018_first_copies_and_moves', '9c29f2c695462b50c9e31715928c4c225561f04caad92ed1d77b6f176d696c83', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (19, '0019_deletion', '81b0a8e6c39c683f12c4f643c6a9924c3f0d473e4855a0c0d7aed81f0d3809e8', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (20, '0020_recipient_limit', '7424db83b9fc7dc105172dc97d2ae51f6d72d9767fc66330439df593a6ca963e', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (21, '0021_daily_limit', '6d38273b2bf0713947676d5faf949cd95d12e1ddaa796e6c474295d623998669', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (22, '0022_waiting', 'c222aa41ec2b0f942738c9e35bd56236a29208c886bee5ac9d1f1a2c3a0767df', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (23, '0023_refusals_and_imports', 'e23a24eeead4b128b1984f83604bed2dd2418fbf41d3d2810064489bf4b9e659', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (24, '0024_first_ids', '64bc2ee0fb95a6af90ddeeb7485db38ce1ac17924eee238e1cc66ae192f6804f', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (25, '0025_events_of_ids', 'a9284d48b562a3fb98cfb7c88fa2f944aa14f86507462ccfbf7de99b6ec34537', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (26, '0026_one_state', 'cb7e0eedc22bf929aff2b65fcc4030c2d021af38c7972a089bfa6d9055578e28', 7, 1798709409772);
INSERT INTO schema_migrations VALUES (27, '0027_sent_before_external', 'd0a3ad582715854847b3406b26576d2b3b9b53e861340466e52379e7ddd9c3fd', 7, 1798709409772);

-- outbox: seq, id, family, template, template_version, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, dead_class, delivery, claim_token, claim_expires_at, claim_count, suspect, lone_claim, lone_deaths, attempt_count, publish_count, relay_at, next_attempt_at, not_before, not_after, doubts, window_anchor_at, letter_bytes, request_sha256, request_bytes, provider, provider_scope, provider_message_id, last_error, created_at, updated_at, settled_at, pruned_at, delivery_at, delivery_rank, delivery_detail, resend_of, resolved_at, look_up_at, look_ups, letter_gone, priority, bulk, domain_hash, send_id, replay_batch, request_id, request_position, goes_alone, called_off_at, claims_before, kept_until, app, via_emails, batch_of, left_out, copy_of, app_tokens, search_text, published_at, refusals, first_copy_provider, standalone_request, first_id, id_status
INSERT INTO outbox VALUES (1, 'ntc_dcvnt01d8kgscmkr83cmzswp', 'notice', NULL, NULL, 0, 0, '97f9d0f17f2e978897312a7ed9634387003210b8fe87b1b157d57c804f51278f', 1, 'k1', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1798790400871, 123, 'a9988378c953f75f75c39b96526e010635ffd06c0bdef8c09c51763a85b1d4e4', 325, 'resend', 'main', '828e6bd1-2fbb-43bd-896b-096e4ab36b38', NULL, 1798790400706, 1799568002865, 1798790400899, 1799481600766, 1799618411582, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 1798790400750, NULL, NULL, 'a9988378', NULL, NULL);
INSERT INTO outbox VALUES (2, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'notice', NULL, NULL, 0, 0, 'bce4efaefd6c7625e1310a56dc3435030f71837c6e7658d16c4cd7d3cec880d6', 1, 'k1', '60b5c00f7d9b3ef189e9b98d3936dd1319e5a93b71bde6e37986af26695eb420', 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 10, 0, 0, 0, 9, 10, NULL, NULL, NULL, NULL, 9, 1799481600982, 109, '298cb773e79859d8d843962a0deb28e6b94d8ee912449614b3e8512488d5673f', 311, 'resend', 'main', NULL, 'provider_window_closed', 1799481600839, 1799568002432, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown@example.com the mail "unknown"', 1799481600850, NULL, NULL, '298cb773', NULL, NULL);
INSERT INTO outbox VALUES (3, 'ntc_dd0yj0681pea2fhe2q82p138', 'notice', NULL, NULL, 0, 0, '43cd5d694be9706a8c19d417a8ab54ec1e6d10dc796b6d245d86a591d8562ba3', 1, 'k1', '948c4967e464bd6aea3d84c1a7d5d79d1b06825ec6f6fe6dcc4b2f3afd2fedb1', 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 10, 0, 0, 0, 9, 10, NULL, NULL, NULL, NULL, 9, 1799481600982, 129, 'e7c3c9ff45a6895dc065fe78ca5d7c17b57e6ac5e31a39d0c5fa4c23321f4752', 331, 'resend', 'main', '087547c1-67be-4a14-8fac-85a06aa93a29', NULL, 1799481600856, 1799568002937, 1799568002937, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent@example.com the mail "unknown_then_sent"', 1799481600865, NULL, NULL, 'e7c3c9ff', NULL, NULL);
INSERT INTO outbox VALUES (4, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'notice', NULL, NULL, 0, 0, 'a0dfd36baa1f84001376ca9dc4afd008c2251c633c369378385fcd399a4cfcc4', 1, 'k1', '8a0b66fe631446237492bb7714f433bb8710fe4331fa8b1ed73a9a716dada763', 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 'failed', 'verdict_not_sent', NULL, NULL, NULL, NULL, 10, 0, 0, 0, 9, 10, NULL, NULL, NULL, NULL, 0, 1799481600982, 137, '4eb81c9fa8870077be1e026d7335101c7e32648c4a73ccb535fbb7357034cafb', 339, 'resend', 'main', NULL, 'verdict_not_sent', 1799481600871, 1799568003082, 1799568003082, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-not-sent@example.com the mail "unknown_then_not_sent"', 1799481600878, NULL, NULL, '4eb81c9f', NULL, NULL);
INSERT INTO outbox VALUES (5, 'ntc_dd0yj01r65m72xny8a10d8kj', 'notice', NULL, NULL, 0, 0, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 10, 0, 0, 0, 9, 10, NULL, NULL, NULL, NULL, 9, 1799481600982, 141, '4558ad7afc8c2fd3ccb93cbde1ebbd69b88d217f2390f1eb24af4dabc00e0961', 343, 'resend', 'main', NULL, 'provider_window_closed', 1799481600887, 1799568003141, NULL, NULL, NULL, NULL, NULL, NULL, 1799568003141, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent-again@example.com the mail "unknown_then_sent_again"', 1799481600895, NULL, NULL, '4558ad7a', 'ntc_dd0yj01r65m72xny8a10d8kj', 'sent');
INSERT INTO outbox VALUES (6, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'report_test', NULL, NULL, 0, 0, '54e735c93a4205381a9cbf2e6d47cd53947a25ab728cf7b25f3e00302352b1e3', 1, 'k1', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799481600982, 241, 'f1b9e5800ac48e6fab61299f0cdde9f1691945ff8375d1a496c2c736f0744d74', 445, 'resend', 'main', NULL, 'security_error', 1799481600903, 1799510411451, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient@example.com the report "dead_recipient"', 1799481600913, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799510409846,"for_good":false,"deferrals":null}]', NULL, 'f1b9e580', NULL, NULL);
INSERT INTO outbox VALUES (7, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'report_test', NULL, NULL, 0, 0, 'f81fdbb05e21d338118afa7fa7ef60cbf540b402a165bf9ba00877dd2b0887cd', 1, 'k1', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799481600982, 255, '0c2be5fe514fe409226126980344d4126c6814ba347581c6e5ec999f0df7017a', 459, 'resend', 'main', NULL, NULL, 1799481600920, 1799568375011, 1799568375011, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', 1799481600929, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799510410046,"for_good":false,"deferrals":null}]', NULL, '0c2be5fe', 'rpx_dd0yj053e8ahv82kfa9t71w8', 'sent');
INSERT INTO outbox VALUES (8, 'rpx_dd0yj055csspscjx69gd2dmw', 'report_test', NULL, NULL, 0, 0, '61062114a49912dbe168f1ce82cd40c6176686f91cb83f244cc16994425d79a1', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799481600982, 253, '0f1be920a9508df66277c87552e29f5e4e33e6ee0f481522855738b9ed595042', 457, 'resend', 'main', NULL, NULL, 1799481600935, 1799510411617, 1799510411617, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', 1799481600944, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799510410248,"for_good":false,"deferrals":null}]', NULL, '0f1be920', 'rpx_dd0yj055csspscjx69gd2dmw', 'sent');
INSERT INTO outbox VALUES (9, 'rpx_dd0yj00jak3fd899wk30mz0v', 'report_test', NULL, NULL, 0, 0, 'ea95bc85c4daad7dd81f620b13968111b1a534ce2e1f7434302342abdd01e0da', 1, 'k1', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799481603507, 263, '1bda34588704f4945b804e12e8a80e8e3154b92c0ed48b1a2626eb8efdd68426', 467, 'resend', 'main', NULL, NULL, 1799481600947, 1799572342751, 1799572342751, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', 1799481600960, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799510410449,"for_good":false,"deferrals":null}]', NULL, '1bda3458', 'rpx_dd0yj00jak3fd899wk30mz0v', 'pending');
INSERT INTO outbox VALUES (10, 'cmp_dd0yj0kam5y9tm738r81eehb', 'campaign', NULL, NULL, 0, 0, '1bf2a254c7181fe0d34246702a5c3f6e5634b59728b55b0ffd229b4fc1d4165f', 1, 'k1', '7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444', 'sealpost-aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 9, 0, 0, 0, 7, 9, NULL, NULL, NULL, NULL, 7, 1799481603848, 107, 'dce3b78e9d48904f2f5f3ea8ae29b77e8b2eb1784bf46bad154a251dfd71f1f3', 578, 'resend', 'main', '4e0a0ff9-c7ae-4f5a-a283-8ca57f5701b4', NULL, 1799481602318, 1799568003013, 1799568003013, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', 0, 0, NULL, 0, 1799568002310, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-one@example.com spring', 1799481603571, NULL, NULL, 'dce3b78e', NULL, NULL);
INSERT INTO outbox VALUES (11, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'campaign', NULL, NULL, 0, 0, '9c9a7c23ef150d9444a082224f07923a9f223443d0a4446728405b70d5a7ee5e', 1, 'k1', '26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d', 'sealpost-c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 9, 0, 0, 0, 7, 9, NULL, NULL, NULL, NULL, 7, 1799481603848, 109, 'dce3b78e9d48904f2f5f3ea8ae29b77e8b2eb1784bf46bad154a251dfd71f1f3', 580, 'resend', 'main', NULL, 'provider_window_closed', 1799481602318, 1799568002432, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', 1, 0, NULL, 0, 1799568002310, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-other@example.com spring', 1799481603571, NULL, NULL, 'dce3b78e', NULL, NULL);
INSERT INTO outbox VALUES (12, 'rpx_dd15k2x59e219tp9k7r3gbka', 'report_test', NULL, NULL, 0, 0, '4208caa05ee63ce19791b7b87af45301f3616ddef4d7339f77fc90ac90c5dd6d', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-080d840eff7150b4a0965ea1b576f77be9ff887cfd11dfffc541f0d42237e5fc-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799510411742, 253, '56e4d1c14ef39e5f8453210fe038b3d3d826153e73aa65aa592d15df5ace6b4f', 457, 'resend', 'main', NULL, NULL, 1799510411617, 1799568378753, 1799568378753, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-080d840eff7150b4a0965ea1b576f77be9ff887cfd11dfffc541f0d42237e5fc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd0yj055csspscjx69gd2dmw', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799539215446,"for_good":false,"deferrals":null}]', NULL, '56e4d1c1', 'rpx_dd0yj055csspscjx69gd2dmw', NULL);
INSERT INTO outbox VALUES (13, 'rpt_dd1kn003xby3knsqmyzchfe1', 'report', NULL, NULL, 0, 0, '5a9fef0d7ad76438dd5efed8e198095001c5aef373bddf3dd5c2829e700a0b47', 1, 'k2', '3144ba13184c3aa5624ed3507089bfaa4bee006feef5875a09b3b0a00e1799d8', 'sealpost-88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947-0', 'shadowed', 'shadow_mode', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 229, NULL, NULL, NULL, NULL, NULL, NULL, 1799568000865, 1799568000865, 1799568000865, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shadowed@example.com the report "shadowed"', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (14, 'ntc_dd1kn07gbptsx285bkrtmrwd', 'notice', NULL, NULL, 0, 0, 'fdaa82e5ab44b8a0759b3955c30d5ece3d93cae99db655383913900fa8a882b3', 1, 'k2', '952e3ac153df079790a689ec5073bb9c00b9b7ff7a84c0eb10d218e324e643dc', 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568001035, 117, 'f362d479e2a38a07a10cac1e3d32884a9c8d637d4689394716632c937f0f19bd', 319, 'resend', 'main', 'a3328758-8c1d-478a-9dde-782cdaeeef39', NULL, 1799568000900, 1799568001199, 1799568001199, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 0, 0, NULL, 0, 0, 'club', 0, NULL, NULL, NULL, '["cc2585df"]', 'club-intent@example.com the mail "club_intent"', 1799568000921, NULL, NULL, 'f362d479', NULL, NULL);
INSERT INTO outbox VALUES (15, 'em_dd1kn03ggc74yzy7411ykepb', 'emails', NULL, NULL, 0, 0, '1e7f0e160d86875f9eb82672c18c2495f0af09352f4429964bee6eb0be652739', 1, 'k2', '3601ec454c371e9dcc8f2fdd8454e8da1be52ea57f78423114ba30f7392c708c', 'sealpost-em_dd1kn03ggc74yzy7411ykepb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568000967, 151, 'c95fbf2a54bfb413908a30562bf6d3c9ab761fa2fbf1b19c418e2d4089a06cd5', 300, 'resend', 'main', '91d6b76f-8ea6-48ec-8509-cfc02728e6d1', NULL, 1799568000930, 1799568000996, 1799568000996, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1kn03ggc74yzy7411ykepb-0', 0, 0, NULL, 0, 0, 'club', 1, NULL, NULL, NULL, '["cc2585df"]', 'club-email@example.com the mail "club_email"', 1799568000941, NULL, NULL, 'c95fbf2a', NULL, NULL);
INSERT INTO outbox VALUES (16, 'ntc_dd1kn0x6q7kk43ffanwrhzf0', 'notice', NULL, NULL, 0, 1, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568003348, 141, '95dffec9a424d918380683519c2e07f505f623f7e88ca395dfebc1c7053fed8d', 343, 'resend', 'main', '3c11483e-19b2-435c-8c84-d7fb0b8c4c4e', NULL, 1799568003141, 1799568003376, 1799568003376, NULL, NULL, NULL, NULL, 'ntc_dd0yj01r65m72xny8a10d8kj', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '95dffec9', 'ntc_dd0yj01r65m72xny8a10d8kj', NULL);
INSERT INTO outbox VALUES (17, 'ntc_dd1kn0zccdpvnk4h95hgckaq', 'notice', NULL, NULL, 0, 0, 'd46c06958e36402b5d9c9e8805d45b2ddfcbafa9e023a24f0f32e416997dc767', 1, 'k2', '9f520f495c1c1e97ade7f3dab340faf9b48a528b0d59667d2f15e7857d827c93', 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568003659, 103, '18bc81875f99d32400813e34087bd87e90f8d0fb85fc18899185def4af8eb62f', 305, 'resend', 'main', 'b83960a3-10b0-4125-9151-559bd88185d3', NULL, 1799568003505, 1799568004476, 1799568004476, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent@example.com the mail "sent"', 1799568003533, NULL, NULL, '18bc8187', NULL, NULL);
INSERT INTO outbox VALUES (18, 'ntc_dd1kn0x463p9rm67mwmgsy0t', 'notice', NULL, NULL, 0, 0, '1469386818d63f383efda5499f16ee7a5d4c86d8a77978da78479cbb869b80c4', 1, 'k2', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 'sent', 'accepted', NULL, 'scheduled', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568003659, 123, 'cf0cbc0dd7ef7ad384f883703329f06ac90440b6d27c3585623e4de7b4b91157', 325, 'resend', 'main', 'd9f2f1ae-8058-406e-a434-23dd93f4528b', NULL, 1799568003537, 1799568004556, 1799568004476, NULL, 1799568004552, 0, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-scheduled@example.com the mail "sent_scheduled"', 1799568003553, NULL, NULL, 'cf0cbc0d', NULL, NULL);
INSERT INTO outbox VALUES (19, 'ntc_dd1kn0w9azn7dx82qga0d305', 'notice', NULL, NULL, 0, 0, 'ab62562cc6f8b36d94929511826210c3402a699be2af182abafdd82a4c081419', 1, 'k2', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 'sent', 'accepted', NULL, 'sent', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568003659, 113, '490aa07c3fc5a451a2456b56960d0527e15e27ebba0dc50759be77e126387f73', 315, 'resend', 'main', '8a701545-d7a2-4759-a1f9-2b43906724fc', NULL, 1799568003567, 1799568004597, 1799568004476, NULL, 1799568004595, 1, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-sent@example.com the mail "sent_sent"', 1799568003577, NULL, NULL, '490aa07c', NULL, NULL);
INSERT INTO outbox VALUES (20, 'ntc_dd1kn0yjgv340qm2xv7k8hvs', 'notice', NULL, NULL, 0, 0, 'a159584c4ef4168b3c19fa4f20912013ab9602ba14e9abf06e1a577732416688', 1, 'k2', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568003659, 119, '0aecf8e9d1edeea9fbed3442b2cba2010201164a5ac1e6a392d37bb510e83b20', 321, 'resend', 'main', '78afaf48-2cd8-4a82-b31e-2731014c46f3', NULL, 1799568003589, 1799568004660, 1799568004476, NULL, 1799568004656, 2, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delayed@example.com the mail "sent_delayed"', 1799568003600, NULL, NULL, '0aecf8e9', NULL, NULL);
INSERT INTO outbox VALUES (21, 'ntc_dd1kn0xjps81prgtms7y3xt0', 'notice', NULL, NULL, 0, 0, 'd7364433b83c517bc23e65f1c833b58a76fdd8c0e526a79d1bb8057635c54d8e', 1, 'k2', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568003659, 123, 'ea855968100111232ac6785656d9080da525ba2d8e7daba52186a92f94adf4d6', 325, 'resend', 'main', '3222ab4d-f6df-41d2-9dbd-57723b302026', NULL, 1799568003609, 1799568004711, 1799568004476, NULL, 1799568004707, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delivered@example.com the mail "sent_delivered"', 1799568003636, NULL, NULL, 'ea855968', NULL, NULL);
INSERT INTO outbox VALUES (22, 'ntc_dd1kn0v8dm7b33e16rjck1vz', 'notice', NULL, NULL, 0, 0, '84eeb35cb7ee6eaa00aa5fd3c42e08cb4fb64735fcbaa9e25dc1364828bc683f', 1, 'k2', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 'sent', 'accepted', NULL, 'failed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568004623, 117, '5345300876476c9eeffaefa1d7c5e0894a901a7230470f4a45b1604fd7d65da2', 319, 'resend', 'main', 'a41c741c-eb22-4306-aec4-40523b658efd', NULL, 1799568003643, 1799568005329, 1799568005277, NULL, 1799568005325, 4, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-failed@example.com the mail "sent_failed"', 1799568003669, NULL, NULL, '53453008', NULL, NULL);
INSERT INTO outbox VALUES (23, 'ntc_dd1kn0z1rn0jqx0349ypnck4', 'notice', NULL, NULL, 0, 0, 'b1841ab78cf06a5dfa523e59ea3db216368a57e59523126e2d3841d505dfe963', 1, 'k2', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 'sent', 'accepted', NULL, 'suppressed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568004623, 125, '87c1dca5cc61c00fff9d6683c7828294d2732cda2585d69e0887a4c551a55703', 327, 'resend', 'main', 'ba1847ee-f0d1-4045-9bda-3c8b7ffd5998', NULL, 1799568003675, 1799568005401, 1799568005277, NULL, 1799568005398, 5, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-suppressed@example.com the mail "sent_suppressed"', 1799568003688, NULL, NULL, '87c1dca5', NULL, NULL);
INSERT INTO outbox VALUES (24, 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 'notice', NULL, NULL, 0, 0, 'ed52d25def269b909dc2d38108518c97976250903c59daee480f63f686d03652', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568004623, 119, '93c05bf242b2c71349f0b9678d5c105b67fd4d20a280b51e4f2f2946c03405b2', 321, 'resend', 'main', 'ff553afe-86a0-4fff-8140-371eb2f76054', NULL, 1799568003697, 1799568005465, 1799568005277, NULL, 1799568005461, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "sent_bounced"', 1799568003708, NULL, NULL, '93c05bf2', NULL, NULL);
INSERT INTO outbox VALUES (25, 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 'notice', NULL, NULL, 0, 0, '0ed67fb435cff8d8e02745e9a265204f12c4ef89b1346c0cc5090efaffa885fe', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 'sent', 'accepted', NULL, 'complained', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568004623, 125, '5962a12d29f4662d5a114cfc0b420402c1142ff4c15d054e3c40d4bc26be615c', 327, 'resend', 'main', '4f4b18b8-fcdd-4f09-93ff-7f732bd66ea8', NULL, 1799568003715, 1799568005530, 1799568005277, NULL, 1799568005527, 7, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "sent_complained"', 1799568003722, NULL, NULL, '5962a12d', NULL, NULL);
INSERT INTO outbox VALUES (26, 'ntc_dd1kn18dtex67wdkxrkf8b68', 'notice', NULL, NULL, 0, 0, '8fac583c00f0653a65a4cfbeb9c55e4e0fa447e360adccc1de48e9ee0b37ca64', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799568005570, 1799568005692, 1799568005692, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "suppressed"', 1799568005581, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (27, 'ntc_dd1kn1ecx8sac57j0916vg6r', 'notice', NULL, NULL, 0, 0, '56436a858f5d4bf81963ac42aa179a7308758950de59aa85df6a830b48fb0f45', 1, 'k2', '717b226947327217d78859f83f0428908b679c5ef034367154232a8691c2cec7', 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568005894, 107, '02bfab990d5e1791e7c82f295e4bc10522111492f3129a549110aab19c998ee2', 309, 'resend', 'main', NULL, 'validation_error', 1799568005773, 1799568005911, 1799568005911, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed@example.com the mail "failed"', 1799568005782, NULL, NULL, '02bfab99', NULL, NULL);
INSERT INTO outbox VALUES (28, 'ntc_dd1kn1qmwa4hkztp9tbze9ja', 'notice', NULL, NULL, 0, 0, 'b8e6d6048fed50275d57712fa50a5fc68bb069aea7ff1f87f1a614776010066d', 1, 'k2', '31681278b47ec728cbc8f735c89836b21028bfa8c2f6fba1d266c34de8c934ad', 'sealpost-f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799564406020, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799568006023, 1799568006023, 1799568006023, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired@example.com the mail "expired"', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (29, 'ntc_dd1kn1hqxtep9pvxgv6gan20', 'notice', NULL, NULL, 0, 0, '0e1637b5ab4aab78663a4400058fd3caca3a67d07709f0f5001d50cdbc14cd27', 1, 'k2', '33d4e9ca062131df3aa7e5a421717d5d3f456f7acd5b2c9c69b3e168aafd182f', 'sealpost-2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8-0', 'canceled', 'canceled_by_producer', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1799654406039, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799568006044, 1799568006068, 1799568006068, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'canceled@example.com the mail "canceled"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (30, 'ntc_dd1kn1h1w3qvah392b94jhhx', 'notice', NULL, NULL, 0, 0, '', 0, 'k2', '72efe52a8f4b9607300f37b67890309f9ea9b06c0909805dc4f5d4559afb5d75', 'sealpost-165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce-0', 'external', 'backfilled', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL, 1799568006090, 1799568006090, 1799568006090, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'old-system', NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (31, 'ntc_dd1kn1hcs2gwa1v6zs8tgef9', 'notice', NULL, NULL, 0, 0, '191e250b76e8073b180efb7784754ab517e1f2a12113a61810bba4921870e944', 1, 'k2', 'fe1d186a523ac1c808660a33398a861cf2149e2c06c373145de5b55fbca44d4f', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568366302, 111, '2a4a3f35c761f61328167e251e156771ff6def0ef2e886a4dfa6b55cf98f7296', 313, 'resend', 'main', '7bad8381-3606-439d-a2cc-19235477422e', NULL, 1799568006124, 1799568366318, 1799568366318, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'backlog', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 0, 0, NULL, 0, 1799568366186, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'replayed@example.com the mail "replayed"', NULL, NULL, NULL, '2a4a3f35', NULL, NULL);
INSERT INTO outbox VALUES (32, 'ntc_dd1kn1mb265k23nn9ejy7myt', 'notice', NULL, NULL, 0, 0, '4bfd75eb17c5bdd4e02d06bc5eb8359a58a3727eb441886267857722220787ac', 1, 'k2', '48fe98f20b2261184e9d62d89a121b82ffc2f058a9207bdcdd51d81290743b13', 'sealpost-882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2-0', 'dead_letter', 'letter_unreadable', 'pipeline', NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799568066144, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'letter_unreadable', 1799568006144, 1799568366302, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-pipeline@example.com the mail "dead_pipeline"', 1799568366186, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (33, 'ntc_dd1kqvhfdkmtda5gf8k21943', 'notice', NULL, NULL, 0, 0, 'fe49565e652603c74fbd7ea5c0f7da5f3424396e85c5d92417f692ae7e6568ee', 1, 'k2', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568366532, 113, 'f6936cca809c4458da88a5737ee7554a3f113d3306c0c6f485ce36222a59343d', 315, 'resend', 'main', '1d483601-e56d-4385-afd5-5a3090a49dad', NULL, 1799568366405, 1799568366552, 1799568366552, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 1799568366417, NULL, NULL, 'f6936cca', NULL, NULL);
INSERT INTO outbox VALUES (34, 'rpt_dd1kqvk7hs3603jcbkvbd65x', 'report', NULL, NULL, 0, 0, 'eeb8ac8036c95ac2bbbef0210b9b45e5f4eae111ae6761e4181c87b84afccfb0', 1, 'k2', 'a110d5ce281dab49e1ed9f0161d5ccfdfc47b07438c200fad471432d2af7ccf5', 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568366826, 233, '201bbbc2af87aada0b27d13de4124c1354b7ee157d20ec5661138802e6ee92de', 361, 'cloudflare', 'main', 'd35bba0e-f365-4def-8148-6916aea968b6', NULL, 1799568366687, 1799568366847, 1799568366847, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-sent@example.com the report "bound_sent"', 1799568366703, NULL, NULL, '201bbbc2', NULL, NULL);
INSERT INTO outbox VALUES (35, 'rpt_dd1kqvnk424ckkf19c14amy5', 'report', NULL, NULL, 0, 0, 'c55eab58a04068e71278bfcecc919e2b214fc48bbce0bcd9da81dfa344ccc7ff', 1, 'k2', '28f29a8ea6f3f87193de2ac420b793e6e0b03810e98e566c3418097b0bd774f3', 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799568367071, 239, '5798b14e1ff677e9e03095fb1969f49da42aa3b7f587f777102636a93eabf32e', 367, 'cloudflare', 'main', NULL, 'disconnected', 1799568366946, 1799568367084, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-unknown@example.com the report "bound_unknown"', 1799568366957, NULL, NULL, '5798b14e', NULL, NULL);
INSERT INTO outbox VALUES (36, 'drv_dd1kqvy0hk0hwbnxtyrsws17', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'b635b78e7e496d9c61a47325cf4975bbbb1e9b0265198ccdb23a9aae4d89c001', 1, 'k2', 'a83f75ceb65b5822e9f5b04febcb402d2a088187e44c58956cba519e00f9a074', 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568367392, 116, '4b5c65abcb6e6645868097da78f10aaed92f7d1c4346d1cb8b64aa930a1b47a9', 2437, 'resend', 'main', '8c2aeb96-3df2-4b2c-8393-d5fe0af954ee', NULL, 1799568367214, 1799568367826, 1799568367826, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada demo-visitor@example.com we received your demo request', 1799568367256, NULL, NULL, '4b5c65ab', NULL, NULL);
INSERT INTO outbox VALUES (37, 'drt_dd1kqvv5nrafqqperv754tc9', 'demo_request_team', 'demo_request_team', NULL, 0, 0, 'ab424642c25f133adce55638aa5899a08521ce5aa220f80fd43a7bbafd134129', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799575580842, 1799575580842, NULL, NULL, 0, NULL, 275, NULL, NULL, NULL, NULL, NULL, NULL, 1799568367214, 1799571980843, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799571980729, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada, example ltd', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (38, 'plg_dd1kqvzcsndjnq1624dyxrvb', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'cd4cba56d4327e6fcc7a585ce854c7a1e08ad954e741185160d05deaf231d146', 1, 'k2', '14dbec867eeed211c4c7d13c5a2f933b5c61702f1b7a36dba8979c29d2c8ec02', 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568367392, 208, 'fff70ef66ecadf33c96291bf5fdbff4b44015b2781b49f25437a513f0ca710b8', 3571, 'resend', 'main', '993e2978-db95-4d29-ba47-e0f918324d8a', NULL, 1799568367261, 1799568367826, 1799568367826, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada pledged@example.com thank you for your pledge of eur 49.90', 1799568367283, NULL, NULL, 'fff70ef6', NULL, NULL);
INSERT INTO outbox VALUES (39, 'dec_dd1kqvze0w2r91wank3wzn93', 'application_decision', 'application_decision', '907a37999852159f', 0, 0, '6d843e15c7b7cdc8d863580fba997701257ef885478b07d7134c75181fb8ea46', 1, 'k2', 'a13c4e64bb61edef04f0cb62e4ed0a7608c46b752a9dd0e07725503165c43ac6', 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568367392, 155, '3d9fe5f1ce7688e256c5523ef76076425f0aed3e50393b2fcf886942f371c50c', 2318, 'resend', 'main', '69607f66-d6bd-478e-8adf-121fdd0df32d', NULL, 1799568367330, 1799568367826, 1799568367826, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada decided@example.com your application to mentoring was accepted', 1799568367345, NULL, NULL, '3d9fe5f1', NULL, NULL);
INSERT INTO outbox VALUES (40, 'inv_dd1kqvzaqm839npef1hvnh6n', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '90308edbcfe339f6345c0787197e2029e51db3885d08ad81e7cfcf5c3b9ee53e', 1, 'k2', '7fc93a3f690ec130c89c2aaf803fdf96359ab7e73d2e46c2166b6d65ee3bd4ec', 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568367960, 217, '718c10b533195b766a23dd8126dde126fa1e903495f74e66788b5f538f767f6f', 2875, 'resend', 'main', 'cbf1cf50-6670-4dc6-8fe5-71cacc2c2e70', NULL, 1799568367353, 1799568368024, 1799568368024, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada invited@example.com grace invites you to mentoring', 1799568367372, NULL, NULL, '718c10b5', NULL, NULL);
INSERT INTO outbox VALUES (41, 'ntc_dd1kqw2d7403cbypmegwyv1x', 'notice', NULL, NULL, 0, 0, 'dab144a1ad30333476f0edd942da7f1dfa4a5898b159f932ec73816e0f4deebd', 1, 'k2', '7c1a6bd1f7131654506bafc264bd1b3fa884334d4ac46a4e9d3b0bb7cb25f920', 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568368231, 123, '096f60f06f16be33941771fbcb203bf8ab5de49b78c2ab66d7d332690721216a', 325, 'resend', 'main', '56ebff41-2531-4f28-8a1d-fbed7ee1a642', NULL, 1799568368106, 1799568368246, 1799568368246, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-adopted@example.com the mail "letter_adopted"', 1799568368119, NULL, NULL, '096f60f0', NULL, NULL);
INSERT INTO outbox VALUES (42, 'ntc_dd1kqw29gyjet4kmwkr7skhh', 'notice', NULL, NULL, 0, 0, 'bc2582c8bd8dcce6d15f75e9839661386bb4236e400818f4271f5e08e7bd0c26', 1, 'k2', 'd1a62f1ff9bcc304fe05259b0cdf4d2b77c55a0dc5a7f5f164c207c62f77f949', 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568368565, 121, '6ad8277a832c2f9b16347e8c3a2c45f363728a235a7f383d8e1b97ae5aaa44f6', 323, 'resend', 'main', 'ae032371-673b-4662-8b79-bb3e1ea57f81', NULL, 1799568368446, 1799568368574, 1799568368574, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-mended@example.com the mail "letter_mended"', 1799568368455, NULL, NULL, '6ad8277a', NULL, NULL);
INSERT INTO outbox VALUES (43, 'cmp_dd1kqw2sjk2x5tycrdmb3335', 'campaign', NULL, NULL, 0, 0, '80417afbfe840726fface1972407408cabc47585a63d11408da71ed1980e2191', 1, 'k2', 'bccb60edd1240771a9af8f7b5607c5c95d312202b2151552d2ceb6bbf6a682f0', 'sealpost-a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568368826, 101, '238a82b8f3e850b53d8cf89b4dec86f6d887914a2e032fe59064ecd1f9f1c346', 572, 'resend', 'main', '40689950-b90f-45b7-a68c-c6933fda1294', NULL, 1799568368636, 1799568369238, 1799568369238, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_22xch1nenehvq5cfd77j0t3jhg', 0, 0, NULL, 0, 1799568368714, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-one@example.com spring', 1799568368714, NULL, NULL, '238a82b8', NULL, NULL);
INSERT INTO outbox VALUES (44, 'cmp_dd1kqw6pq2a4t0sd4nj1qtdv', 'campaign', NULL, NULL, 0, 0, 'b1b9d5d375ec20939296dac05728ae68decd331960af7e4280b2d563a42ae6fe', 1, 'k2', '46953b8016d2178adc0c5d51a07b1895c5b09b8372891809e784d828c0761560', 'sealpost-b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568368826, 103, '238a82b8f3e850b53d8cf89b4dec86f6d887914a2e032fe59064ecd1f9f1c346', 574, 'resend', 'main', '00000001-b90f-45b7-a68c-c6933fda1294', NULL, 1799568368636, 1799568369238, 1799568369238, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_22xch1nenehvq5cfd77j0t3jhg', 1, 0, NULL, 0, 1799568368714, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-other@example.com spring', 1799568368714, NULL, NULL, '238a82b8', NULL, NULL);
INSERT INTO outbox VALUES (45, 'ann_dd1kqw7z7kzb85ewnt3e8z6r', 'announcement', NULL, NULL, 0, 0, 'f539042e5100284449693a3fdf69239dc4c896aec3397b074223e03a7462d486', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568368826, 113, 'e8fc0b501e9eee90a5c9b8f7b5b67d741342fd3718280dd7d1cc8cd2a87547d5', 588, 'resend', 'main', '0399cae6-6dc0-4819-8caa-09d2fc5e7909', NULL, 1799568368665, 1799568369238, 1799568369238, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 0, 0, NULL, 0, 1799568368714, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "announced"', 1799568368714, NULL, NULL, 'e8fc0b50', NULL, NULL);
INSERT INTO outbox VALUES (46, 'rnw_dd1kqw3347b0wwwk7sdt8nx5', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799525168634, 1799697968634, 0, 1799568368826, 250, '2b0225518535269ecd29d072b176b8a56987de8472b6036c1f0677f0ef86f720', 4077, 'resend', 'main', 'ee4c9ba8-5403-4148-aae0-61b9467b8e79', NULL, 1799568368683, 1799568369238, 1799568369238, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 0, 0, NULL, 0, 1799568368714, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 1799568368714, NULL, NULL, '2b022551', NULL, NULL);
INSERT INTO outbox VALUES (47, 'ann_dd1kqwdjkvm3cr21wzsjacrs', 'announcement', NULL, NULL, 0, 0, '588dc3e22d49e7cb86b67fdde5253552e133fc642df9069e102370e0f5cfd4eb', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 116, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799568369599, 1799568369732, 1799568369732, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799568369623, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "unsubscribed"', 1799568369623, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (48, 'ann_dd1kqwexqmyhtbft9vxvp92s', 'announcement', NULL, NULL, 0, 0, '6ae25afdd564b43a5b8d52864ced441700a21f9ead50091f87c68b2384c353ad', 1, 'k2', '91614f007ec22256b1171db6ade441db37ecd40865363601e2e854d9194abae3', 'sealpost-baf3d6541911679839c861660fab3cd88e038e243428cd5787f367f0472b0633-0', 'canceled', 'purged', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1799654769793, NULL, 0, NULL, 107, NULL, NULL, NULL, NULL, NULL, NULL, 1799568369795, 1799568369810, 1799568369810, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'purged@example.com the mail "purged"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (49, 'ntc_dd1kqwarx38pq2bfhvdfzv8h', 'notice', NULL, NULL, 0, 0, 'f7335860dfe5e515d5ddff9d3aa3c9b52c0ead49be63720af919e57d59cb1a27', 1, 'k2', '86f2a05b7ab1511fd0c4eebf1f0e0eb2774c4f9a9859d148b917d9d8963b236d', 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568369971, 117, 'c43d05545526ac2f452617d43c7f2b64592c734558e06f409741e72f4cd924d6', 319, 'resend', 'main', '92846200-e56b-4b23-8928-c269f32172f7', NULL, 1799568369838, 1799568370898, 1799568370898, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-intent@example.com the mail "bare_intent"', 1799568369848, NULL, NULL, 'c43d0554', NULL, NULL);
INSERT INTO outbox VALUES (50, 'em_dd1kqwf8hnk8ehd7amcj3we3', 'emails', NULL, NULL, 0, 0, 'a87f3734a54e175d0067dffc0531355450023e1f310ce00ca86d66e9fa1f4070', 1, 'k2', '288ab30697784ac19f77e6819107bcd71b06d21608baa9fd038930b67a93eed2', 'sealpost-em_dd1kqwf8hnk8ehd7amcj3we3-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568369875, 151, '4b913947eed04f996a9f7b18c90d9fe5aaf74b3bf0e51cc5c1fd840ccfbbe316', 300, 'resend', 'main', '13e8e532-69d3-4534-ac26-16c62964c104', NULL, 1799568369854, 1799568369907, 1799568369907, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1kqwf8hnk8ehd7amcj3we3-0', 0, 0, NULL, 0, 0, '9b828d53', 1, NULL, NULL, NULL, NULL, 'bare-email@example.com the mail "bare_email"', 1799568369860, NULL, NULL, '4b913947', NULL, NULL);
INSERT INTO outbox VALUES (51, 'em_dd1kqwcjegc57j7281nfdnt7', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', 'd3f077df9d72d4885be500944d3ebb4f9595e0b10da7aee125ddf9d3c906fc15', 'sealpost-em_dd1kqwcjegc57j7281nfdnt7-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568369971, 159, '24d472d659f7f8016ea4dfeb25cc55156175c811b69ce61def7cbe5a900ebd20', 308, 'resend', 'main', '1f14b050-5480-4740-9f8e-e633fdc3c16d', NULL, 1799568369866, 1799568370898, 1799568370898, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_9zs0bfk83nrxtebvjkxcbtgmp8', 0, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd1kqwcjegc57j7281nfdnt7', NULL, NULL, NULL, 'bare-batch-one@example.com the mail "bare_batch_one"', 1799568369878, NULL, NULL, '24d472d6', NULL, NULL);
INSERT INTO outbox VALUES (52, 'em_dd1kqwasytdmqfc4kre0rezy', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', '72bf382cbf621c192912bd20a766dd2c23b5145b73f0cea14b00bf9733c4e9ef', 'sealpost-em_dd1kqwasytdmqfc4kre0rezy-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568369971, 163, '24d472d659f7f8016ea4dfeb25cc55156175c811b69ce61def7cbe5a900ebd20', 312, 'resend', 'main', '00000001-5480-4740-9f8e-e633fdc3c16d', NULL, 1799568369866, 1799568370898, 1799568370898, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_9zs0bfk83nrxtebvjkxcbtgmp8', 1, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd1kqwcjegc57j7281nfdnt7', NULL, NULL, NULL, 'bare-batch-other@example.com the mail "bare_batch_other"', 1799568369878, NULL, NULL, '24d472d6', NULL, NULL);
INSERT INTO outbox VALUES (53, 'plg_dd1kqwbs3gxrs88teweftjdw', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '2fd5e7ef91e869fa297f0a25407dfd53109066264e6dee773985ae032df90091', 1, 'k2', '3f43cd60d0054b881cb5684c75b54c4cd751cb3df484d52407228879a2d69b35', 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568369971, 211, '0c24f0d9d83d2fc2cf1115da9fcc53258e92e7f3754faeafb34d5e57f2df706e', 3571, 'resend', 'main', '066fe9e6-0b6c-4522-988c-ea4a8e0d84ab', NULL, 1799568369884, 1799568370898, 1799568370898, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-pledge@example.com thank you for your pledge of eur 5.00', 1799568369896, NULL, NULL, '0c24f0d9', NULL, NULL);
INSERT INTO outbox VALUES (54, 'drv_dd1kqw8dytdxzarm3pwjy3rw', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '36fade1d53e5d370b33564db69aba1381601bc0d473a78083a29d0c06426d876', 1, 'k2', 'b4427e0656ab23b9af820d75100b25672888bfedeeb92e98a1856f4d28f34956', 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568369971, 113, 'a5279908a698714a98370050c22091cfb0a5bf291a7f85a968f49142a2716f40', 2434, 'resend', 'main', '6dd626c2-a662-47fb-b4ad-c958b9a2d6a9', NULL, 1799568369902, 1799568370898, 1799568370898, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-demo@example.com we received your demo request', 1799568369914, NULL, NULL, 'a5279908', NULL, NULL);
INSERT INTO outbox VALUES (55, 'drt_dd1kqwdxqcztk3hscnt2ab3j', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '21c97e83678d01b8d78c20b21e3bdbe02cc9ebd13c828280ce946fe558fca593', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799575580842, 1799575580842, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799568369902, 1799571980843, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799571980729, '9b828d53', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (56, 'inv_dd1kqwcdf8z0zb3nycvw0vz5', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '5974b1f8de316d5bab9545417773faa56aa02a791e5827e319f2c504ac425e9f', 1, 'k2', '2dbaf1c68121fdabaa7132ab36e69ae9620a115c6c05997f056895785a9461ff', 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568369971, 187, 'fca305792f408a71a8572f7817231c71a2a18f3dbe6d93498326aad3ba5bcb62', 2862, 'resend', 'main', '3d3d67d1-061a-4a7e-bd82-b8b47a5ae48d', NULL, 1799568369917, 1799568370898, 1799568370898, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-invited@example.com grace invites you to mentoring', 1799568369940, NULL, NULL, 'fca30579', NULL, NULL);
INSERT INTO outbox VALUES (57, 'rnw_dd1kqwca23vmhb7cv3tq7jg9', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'd6cd3a6cc0423d997ec227dac1558feccfbae521de691ce53be0f0209df61b11', 1, 'k2', 'a2c9745815428adfe4cd25778cd45c9198a37209d15d7a753902a36dcf5db9c3', 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799525169940, 1799697969940, 0, 1799568371142, 260, 'b67502f0d343d3569a40261f3e8784cf7ce597c16094daa27e506fcb1cebc95c', 4177, 'resend', 'main', '687e666f-1a59-4465-92fe-85f4b8b0a8b0', NULL, 1799568369945, 1799568371295, 1799568371295, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 0, 0, NULL, 0, 1799568371032, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal@example.com tea renews on 12 january 2027', 1799568371032, NULL, NULL, 'b67502f0', NULL, NULL);
INSERT INTO outbox VALUES (58, 'rnw_dd1kqwbadbwbefxp551jmyxt', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '003ed9cd8a3a74906d584e4f5fc67cbcfd298d1aafe670097f6db34e18daa2e2', 1, 'k2', '7baa890517e1a6e27c06edce7b693eefa453ca0c308bc5c5cdb1f129b57b4d7f', 'sealpost-264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799654769961, NULL, 1799654769961, 1799827569961, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799568369968, 1799568369968, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal-waiting@example.com tea renews on 14 january 2027', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (59, 'ntc_dd1kqwyzc9zpvbq8y84fxrpq', 'notice', NULL, NULL, 0, 0, 'cc17505c06de95627101c838e1d61b74874f3de53a97e1209238064a64f06be6', 1, 'k2', '04d0dc07348ffcdbbb4735803c7b255671ca4e5c749a379451db654ebe5ebf6a', 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568371490, 117, 'ddb4e5a59c423467f3f96faae28a7e6b8343bb9472525f165dad5049a4ae13d7', 319, 'resend', 'main', '6d5bc34f-66e8-4abc-9c1c-ec0188e9ba64', NULL, 1799568371369, 1799568372494, 1799568372494, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-intent@example.com the mail "shop_intent"', 1799568371374, NULL, NULL, 'ddb4e5a5', NULL, NULL);
INSERT INTO outbox VALUES (60, 'em_dd1kqwsbpkpy4snw1pw922er', 'emails', NULL, NULL, 0, 0, 'edaa1d9cdaf8bca133497a0ac38532c606e3fda6adabe3078cbbe1c8c210b808', 1, 'k2', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 'sealpost-em_dd1kqwsbpkpy4snw1pw922er-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568371393, 151, '21533a0ad26131d311e1bc8396c08cc44059d46e8fb0613505affc75a98ac8bc', 300, 'resend', 'main', 'e22095f2-dcc9-4d95-a346-d635860cc45d', NULL, 1799568371377, 1799568377233, 1799568371496, NULL, 1799568377228, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1kqwsbpkpy4snw1pw922er-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'shop-email@example.com the mail "shop_email"', 1799568371384, NULL, NULL, '21533a0a', NULL, NULL);
INSERT INTO outbox VALUES (61, 'em_dd1kqwrbdca8d2mh16639jh8', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd5d3cb18158218521683e442164929b1d4ceb47d440aad8cc7434641b7e56b8e', 'sealpost-em_dd1kqwrbdca8d2mh16639jh8-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568371490, 159, 'bafb4e1c581997b32cd71fa827abf3117292612372a3fe2bf6b167ec31015588', 308, 'resend', 'main', '4936e924-955b-47f6-a94b-ff74a39032c7', NULL, 1799568371386, 1799568372494, 1799568372494, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_jc8yc5g67br2mvpppn41ncfdsw', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dd1kqwrbdca8d2mh16639jh8', NULL, NULL, '["8d9001d3"]', 'shop-batch-one@example.com the mail "shop_batch_one"', 1799568371401, NULL, NULL, 'bafb4e1c', NULL, NULL);
INSERT INTO outbox VALUES (62, 'em_dd1kqwx2hn9bjxcs36dxr5xd', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd0d232a0c2b76ef3a97811407d8ee7a838c3f62d354de391e5146e5c871d6251', 'sealpost-em_dd1kqwx2hn9bjxcs36dxr5xd-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568371490, 163, 'bafb4e1c581997b32cd71fa827abf3117292612372a3fe2bf6b167ec31015588', 312, 'resend', 'main', '00000001-955b-47f6-a94b-ff74a39032c7', NULL, 1799568371386, 1799568372494, 1799568372494, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_jc8yc5g67br2mvpppn41ncfdsw', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dd1kqwrbdca8d2mh16639jh8', NULL, NULL, '["8d9001d3"]', 'shop-batch-other@example.com the mail "shop_batch_other"', 1799568371401, NULL, NULL, 'bafb4e1c', NULL, NULL);
INSERT INTO outbox VALUES (63, 'plg_dd1kqwxxdc3tvdhr7vbnyv3h', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'a9817a6ed25fde3d2705ce017dc5bfc8b887bf6a916c799fba5c26e11e2ad0cd', 1, 'k2', 'e6f89b0589e8fbe51b1ee11f1405c66b3705c202086a1a1c0e2cd6d27dad74de', 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568371490, 211, '3f99fc088539db42f8ebe568a8a6bf502db2070eb1b6d6c3283fd0df84cf6c83', 3571, 'resend', 'main', 'f230c503-0215-4255-8eac-ec610cb3a057', NULL, 1799568371405, 1799568372494, 1799568372494, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-pledge@example.com thank you for your pledge of eur 5.00', 1799568371411, NULL, NULL, '3f99fc08', NULL, NULL);
INSERT INTO outbox VALUES (64, 'drv_dd1kqwzvvq6wrnm1m9h91gr4', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'db8c8e8a95ecf1ca8f12112c995b162f2db46e11645bbee5e033c993ccbf548d', 1, 'k2', '1fe18607302a6b0867b25b124c1b8d564704e22adba64b3c461ba3537a58a3f6', 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568371490, 113, '711f95f034834d1cedefbd4dac281d67b36101013a285a28abbe571cdf3b5ad4', 2434, 'resend', 'main', '97622ca5-7ba8-4112-a316-19e9a4d93b4b', NULL, 1799568371413, 1799568372494, 1799568372494, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-demo@example.com we received your demo request', 1799568371422, NULL, NULL, '711f95f0', NULL, NULL);
INSERT INTO outbox VALUES (65, 'drt_dd1kqwsabyv8086pkycp27vq', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '187649b3990128ae393cfaa590c8f0618d6e9733a8bab59f5e9860e078107231', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799575580842, 1799575580842, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799568371413, 1799571980843, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799571980729, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (66, 'inv_dd1kqwsc28gv4gwd80a1rthd', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'b804f7cba191fa411b362c7ce53955f28cce828e05ea43873842e83407873361', 1, 'k2', 'd2f23ba930c7d0c63e0e23163d81ec3cc94e5a237ae28cb5bd32bf0444f1e6b0', 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568371490, 187, '02d799ac3ae5dd08fb92d5c1939cc204850b198e958d62b2cf80f080d2d83e8f', 2862, 'resend', 'main', 'f85c4d3f-2ae7-4904-9952-ddaf9239e2fc', NULL, 1799568371431, 1799568372494, 1799568372494, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-invited@example.com grace invites you to mentoring', 1799568371439, NULL, NULL, '02d799ac', NULL, NULL);
INSERT INTO outbox VALUES (67, 'rnw_dd1kqwtkh7fvxrsj17z3txrs', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'a1f6ec4e7c7e8bf8a8df21fc8c51d21b4649a8f6e465ba0e0d6055fa94177753', 1, 'k2', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799525171440, 1799697971440, 0, 1799568372747, 260, 'f01e46445182acdd73c49fc06e059683ba1b28403d204c18d4de381d5c5a6a0b', 4177, 'resend', 'main', 'c5bb8eca-47cb-450a-a22f-083d6d3f9722', NULL, 1799568371446, 1799568377260, 1799568372895, NULL, 1799568377256, 3, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 0, 0, NULL, 0, 1799568372637, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal@example.com tea renews on 12 january 2027', 1799568372637, NULL, NULL, 'f01e4644', NULL, NULL);
INSERT INTO outbox VALUES (68, 'rnw_dd1kqwz257dpxagz4j7v64pn', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '170113d97b6a32b89373cdc42c702185b9b6d1b7e876832241d37a9d4e736677', 1, 'k2', 'cf996ec16a307597588ec4b104735400965c3c760d8e958c4994db2e2e61cf13', 'sealpost-19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799654771458, NULL, 1799654771458, 1799827571458, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799568371461, 1799568371461, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal-waiting@example.com tea renews on 14 january 2027', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (69, 'ntc_dd1kqx2mra8kwnr4mmwpy4dz', 'notice', NULL, NULL, 0, 0, 'e275d4cacaeec5853af057c82c8944b230257e5a8b7bb41a4829c1406ae240b5', 1, 'k2', 'c595bb37d6ebbb7554d074d6d58bd41f1c1be26d1cc26b41c96d231467096447', 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568373111, 117, '78c4044c1558a3e9ab6bb7fbba4246f3efd56493b4d62c3c60a7f0649c3f6880', 319, 'resend', 'main', '54d69e4b-9f30-46e3-86f2-b5c12da54ccc', NULL, 1799568372979, 1799568374301, 1799568374301, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-intent@example.com the mail "blog_intent"', 1799568372987, NULL, NULL, '78c4044c', NULL, NULL);
INSERT INTO outbox VALUES (70, 'em_dd1kqx3majan1p2nt2cqehe3', 'emails', NULL, NULL, 0, 0, '859718f37534bd7b9e14c31da56f67d8695ea74e223ebd698ff7b6b20c318af7', 1, 'k2', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 'sealpost-em_dd1kqx3majan1p2nt2cqehe3-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568373012, 151, 'bbf2eea54464118dc5444c4b09844906bab58fe60243d4fe5577df3017f82cc6', 300, 'resend', 'main', 'def35e8e-7232-4a85-ba7e-afc7e0419d4a', NULL, 1799568372992, 1799568377204, 1799568373127, NULL, 1799568377201, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1kqx3majan1p2nt2cqehe3-0', 0, 0, NULL, 0, 0, 'blog', 1, NULL, NULL, NULL, '["def53e95"]', 'blog-email@example.com the mail "blog_email"', 0, NULL, NULL, 'bbf2eea5', NULL, NULL);
INSERT INTO outbox VALUES (71, 'em_dd1kqxbwfrr66s9adhn6vy4b', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'e8e4884b1c7730541ab53b70ac712983777323b31259b27b026555e4c8315b62', 'sealpost-em_dd1kqxbwfrr66s9adhn6vy4b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568373111, 159, '1748bf8f0e2f3fb559520431d0cc2b6eae297450843c2373b2cfd6e1fbeb41ec', 308, 'resend', 'main', '93c3c8dd-0cf7-4d60-8fff-130ba1c61742', NULL, 1799568373008, 1799568374301, 1799568374301, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_kdysfpqspn69bpfxdve5d53hn0', 0, 0, NULL, 0, 0, 'blog', 1, 'em_dd1kqxbwfrr66s9adhn6vy4b', NULL, NULL, '["def53e95"]', 'blog-batch-one@example.com the mail "blog_batch_one"', 1799568373023, NULL, NULL, '1748bf8f', NULL, NULL);
INSERT INTO outbox VALUES (72, 'em_dd1kqx9xa5wj89kttzhnbc68', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'fe82bbe48b91a6b880729d1e2b71a8fd9547b05236630e44fcf3ffcdae096408', 'sealpost-em_dd1kqx9xa5wj89kttzhnbc68-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568373111, 163, '1748bf8f0e2f3fb559520431d0cc2b6eae297450843c2373b2cfd6e1fbeb41ec', 312, 'resend', 'main', '00000001-0cf7-4d60-8fff-130ba1c61742', NULL, 1799568373008, 1799568374301, 1799568374301, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_kdysfpqspn69bpfxdve5d53hn0', 1, 0, NULL, 0, 0, 'blog', 1, 'em_dd1kqxbwfrr66s9adhn6vy4b', NULL, NULL, '["def53e95"]', 'blog-batch-other@example.com the mail "blog_batch_other"', 1799568373023, NULL, NULL, '1748bf8f', NULL, NULL);
INSERT INTO outbox VALUES (73, 'plg_dd1kqx8924ff6kgasfaqy8vw', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '42a0a2a0290c21ba0011bb769d2e5e66ee6be3174a19c117511b1f50dd8788c3', 1, 'k2', 'e60892fd54288dc2920851e5a25bba4da2bc844fcd28e7fc52bff12330fa427f', 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568373111, 211, 'cd3bfb8e3f843a4f8cc3f2076dd7a713e1094c4b7ff6db2a59a3ba8aeee9c4b7', 3571, 'resend', 'main', 'fb5a2b2e-f680-4ac0-955c-5e1f0a40fca9', NULL, 1799568373028, 1799568374301, 1799568374301, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-pledge@example.com thank you for your pledge of eur 5.00', 1799568373040, NULL, NULL, 'cd3bfb8e', NULL, NULL);
INSERT INTO outbox VALUES (74, 'drv_dd1kqxanjry7c14mj1ea2fsq', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '677e6f7afed53090e64dd307fb9007796b4a104deb79c823001a2c9468214a89', 1, 'k2', '1ec86d3a0fa4f089a777259385c70161d0689f5f698aa5637a8c7c9edaf2ace3', 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568373111, 113, 'e597bdb8f9daa0dcf4f56aa472bf03a76891a2b51cb1461509a55555a87119db', 2434, 'resend', 'main', '3c85be1d-bb34-4a50-9860-e2fb7c845567', NULL, 1799568373045, 1799568374301, 1799568374301, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-demo@example.com we received your demo request', 1799568373055, NULL, NULL, 'e597bdb8', NULL, NULL);
INSERT INTO outbox VALUES (75, 'drt_dd1kqx9ngr8g1111z3yfz38c', 'demo_request_team', 'demo_request_team', NULL, 0, 0, 'f6b1d7294168381f28ee55ac7e321664ef849aec74106b32165b361262ccd325', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799575580842, 1799575580842, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799568373045, 1799571980843, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799571980729, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (76, 'inv_dd1kqxbgedbnp9cjp3hax2at', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'd97e3eb62a8f89f5b606bce0d806cd2caeb2c469744ee735bab178349fd1e3b8', 1, 'k2', 'e09d2a41db7122caa68a9a6546144eb8132e2f555d862aa11990562b555365b3', 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568373111, 187, '06ae8c3277c5c410a8de1ce6143bb65504ecd5bba8e4baf99ea8f12b82845af3', 2862, 'resend', 'main', '790f7ab0-2f0e-4742-aca1-df64f49a11f0', NULL, 1799568373065, 1799568374301, 1799568374301, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-invited@example.com grace invites you to mentoring', 1799568373084, NULL, NULL, '06ae8c32', NULL, NULL);
INSERT INTO outbox VALUES (77, 'rnw_dd1kqxececfxzpkszb19zcwq', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '609eab76ff6d610e163ddf901d83a8fe761ac16bf413af18ec2e986b9650cffa', 1, 'k2', 'eb4b88b1654f9ba64429f37312cb5c38b5a75ac4991b989540655947fce0f4e2', 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799525173086, 1799697973086, 0, 1799568374585, 260, 'f13225891535fd06b73e1db2ce375007ab4a84c5e47a51b71fdd3023170df03a', 4177, 'resend', 'main', 'a5fcac36-ad62-4ec1-b9e5-e9ec5457ba61', NULL, 1799568373097, 1799568374599, 1799568374599, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 0, 0, NULL, 0, 1799568374474, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal@example.com tea renews on 12 january 2027', 1799568374474, NULL, NULL, 'f1322589', NULL, NULL);
INSERT INTO outbox VALUES (78, 'rnw_dd1kqxar4rb3s75yh0btndk9', 'renewal_notice', 'renewal_notice', NULL, 0, 0, 'ced198a1af21bee71450d634b438908bd4d8c33850a97f81252a34781b0c1d8c', 1, 'k2', '5efc902527685c54752be194f9f1307b2208e8de64ef4654e2adc9171047e97b', 'sealpost-96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799654773159, NULL, 1799654773159, 1799827573159, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799568373164, 1799568373164, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal-waiting@example.com tea renews on 14 january 2027', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (79, 'plg_dd1kqxn02ac3n2k0tdfrjt4k', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '658f8f778f13f6de45eb9c6edbfa9fced61ad01fd02e369eb6d0675cd04528a1', 1, 'k2', '5d4d6defd5dafd4415da679899a768a8379fab8251c9c8f406fc684bd0962b52', 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568374900, 211, 'dfaae8382f6e8746555da7c612f8ce5d1d22d1f37a80a64378a232c8bad36ee4', 3571, 'resend', 'main', 'f1e3f5e4-6ac7-4f07-ac08-92a0b9133cc4', NULL, 1799568374749, 1799568376295, 1799568376295, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'ada page-pledge@example.com thank you for your pledge of eur 7.00', 1799568374760, NULL, NULL, 'dfaae838', NULL, NULL);
INSERT INTO outbox VALUES (80, 'em_dd1kqxgxaa8a8s0dgakm4chj', 'emails', NULL, NULL, 0, 0, '1d1890da2232e6f2f1fc184f5811607c1eab334bd9c43e335f33b4edbb1ef880', 1, 'k2', '9d1ab0303147100380d57df47a8e26faf8c9eba8ba5e6b2c5165fec40c2fc564', 'sealpost-em_dd1kqxgxaa8a8s0dgakm4chj-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568374900, 157, '51250c40663a31dead5718858f214acc582e1436242f2cbbf0430ee79b615774', 306, 'resend', 'main', '38694f3d-283d-41c3-8c12-db3f2592834d', NULL, 1799568374784, 1799568376295, 1799568376295, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1zzvfvhavn7w71a9htevdzq9jw', 0, 0, NULL, 0, 0, 'store', 1, 'em_dd1kqxgxaa8a8s0dgakm4chj', NULL, NULL, '["824d80d7"]', 'after-refused@example.com the mail "after_refused"', 1799568374803, NULL, NULL, '51250c40', NULL, NULL);
INSERT INTO outbox VALUES (81, 'em_dd1kqxp28n9gg73sp5rc5cfs', 'emails', NULL, NULL, 0, 0, '2c0d2b6d03d9553f2b4be09aa6387cc306c6e07d9076ac36c0133af4df87f8f6', 1, 'k2', 'e789f96a4a47b163b93199f4af3728aa999f8fe5fafa5ec6fdbb4eca42d11766', 'sealpost-em_dd1kqxp28n9gg73sp5rc5cfs-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568374900, 167, '51250c40663a31dead5718858f214acc582e1436242f2cbbf0430ee79b615774', 316, 'resend', 'main', '00000001-283d-41c3-8c12-db3f2592834d', NULL, 1799568374784, 1799568376295, 1799568376295, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1zzvfvhavn7w71a9htevdzq9jw', 1, 0, NULL, 0, 0, 'store', 1, 'em_dd1kqxgxaa8a8s0dgakm4chj', NULL, NULL, '["824d80d7"]', 'last-after-refused@example.com the mail "last_after_refused"', 1799568374803, NULL, NULL, '51250c40', NULL, NULL);
INSERT INTO outbox VALUES (82, 'em_dd1kqxjetvsav7kekqkjyjex', 'emails', NULL, NULL, 0, 0, '92ee28bb4adfdde22d76f704d099f9d078a4bd1d8703504e2852849bfa10e74f', 1, 'k2', 'b8a6cd3bffc9dadd4f89eea1ccb8ebf1a5f368a51ea34d0a0a85f7e1edb2c65e', 'sealpost-em_dd1kqxjetvsav7kekqkjyjex-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568374900, 159, '51250c40663a31dead5718858f214acc582e1436242f2cbbf0430ee79b615774', 308, 'resend', 'main', '00000002-283d-41c3-8c12-db3f2592834d', NULL, 1799568374812, 1799568376295, 1799568376295, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1zzvfvhavn7w71a9htevdzq9jw', 2, 0, NULL, 0, 0, 'shop', 1, 'em_dd1kqxjetvsav7kekqkjyjex', NULL, NULL, '["8d9001d3"]', 'before-invalid@example.com the mail "before_invalid"', 1799568374833, NULL, NULL, '51250c40', NULL, NULL);
INSERT INTO outbox VALUES (83, 'em_dd1kqxng6h7jya9v3h963np4', 'emails', NULL, NULL, 0, 0, 'ec5ebf6cf7d6a18db6f7014413260f183093fae5e1cb1eb861560ac63fb20847', 1, 'k2', '8d7bd6606e40d7be9ec35beb0f49e2ff76efb86e9540e75e41f3b3c8fe5146dd', 'sealpost-em_dd1kqxng6h7jya9v3h963np4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568374900, 157, '51250c40663a31dead5718858f214acc582e1436242f2cbbf0430ee79b615774', 306, 'resend', 'main', '00000003-283d-41c3-8c12-db3f2592834d', NULL, 1799568374812, 1799568376295, 1799568376295, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1zzvfvhavn7w71a9htevdzq9jw', 3, 0, NULL, 0, 0, 'shop', 1, 'em_dd1kqxjetvsav7kekqkjyjex', NULL, NULL, '["8d9001d3"]', 'after-invalid@example.com the mail "after_invalid"', 1799568374833, NULL, NULL, '51250c40', NULL, NULL);
INSERT INTO outbox VALUES (84, 'em_dd1kqxgb8p3tkdej5q17t5z8', 'emails', NULL, NULL, 0, 0, '14618ce5bb749dc5066e724de970f94049ff19b4ae9071eebcc2e35c0a963611', 1, 'k2', 'c3d9bc0872eefb2061f9285f19b58d0aadc90c03437dcfa9c12dceb9fc10ddea', 'sealpost-em_dd1kqxgb8p3tkdej5q17t5z8-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568374867, 217, '6e36fe0546e1b3d3b50c0921742ed58ed8bc36fc2c28c14fb5853faa3b727bcd', 347, 'resend', 'main', '0bcefdcf-24aa-4dc4-83bb-7a15b55796e4', NULL, 1799568374840, 1799568374911, 1799568374911, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1kqxgb8p3tkdej5q17t5z8-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'two-replies@example.com the mail "two_replies"', 1799568374850, NULL, NULL, '6e36fe05', NULL, NULL);
INSERT INTO outbox VALUES (85, 'em_dd1kqxh12dcq5fqv02ecd14c', 'emails', NULL, NULL, 0, 0, 'ef465fa159c352ee3351b526ffdfd7fc9c9d13263ed935c7555beaa9ea4be391', 1, 'k2', '779416ecbb396459e2fee4df71013158c4f9c5da80d582df2408e9daea22e8e6', 'sealpost-em_dd1kqxh12dcq5fqv02ecd14c-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799640374856, NULL, 1799640374856, NULL, 0, NULL, 161, NULL, NULL, NULL, NULL, NULL, NULL, 1799568374857, 1799568374857, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-scheduled@example.com the mail "email_scheduled"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (86, 'em_dd1kqxpmpfntqxwp0e9h7x5q', 'emails', NULL, NULL, 0, 0, 'ea6e08ed8c4196dc9426ae74b6778c3aac26e5f1aa4fe24c55b295f71066bdd3', 1, 'k2', '052af59bc28a84975a44034e1e51b9914bfab863d9e0289b0a3a44295fd02ac7', 'sealpost-em_dd1kqxpmpfntqxwp0e9h7x5q-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568376433, 165, 'eb76ed8f5710448db5ddf1eb4a2bf1e6e51c0be26a7e887855bdd1dac6325ce7', 314, 'resend', 'main', 'adc3be30-a4ba-4ebf-b6ae-1cf9b03aed58', NULL, 1799568374884, 1799568377100, 1799568377100, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1kqxpmpfntqxwp0e9h7x5q-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-without-key@example.com the mail "email_without_key"', 1799568374914, NULL, NULL, 'eb76ed8f', NULL, NULL);
INSERT INTO outbox VALUES (87, 'ntc_dd1kqxpssrb7arg67pagcamf', 'notice', NULL, NULL, 0, 0, '80ccba8a363437d24578ba450bfa1b4988658d70889a51c57ba8650ecfdbed45', 1, 'k2', '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568376433, 284, '6d97c4b68529472d69817089caf4d74ad04413aefd8b3b024099edb3e18ef913', 377, 'resend', 'main', 'caf559e8-72d4-45e5-afbf-9ec92fff585d', NULL, 1799568374927, 1799568377100, 1799568377100, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1,3]', NULL, NULL, 'several@example.com sent-bounced@example.com several-cc@example.com until-next-month@example.com several-bcc@example.com the mail "several"', 1799568374974, NULL, NULL, '6d97c4b6', NULL, NULL);
INSERT INTO outbox VALUES (88, 'ntc_dd1kqxkm1k07n2xrj5nw537c', 'notice', NULL, NULL, 0, 0, '5b25b762f837bded8981f852525d1341b81b800dc2d9075e6e5ea139b86c4ea7', 1, 'k2', 'a442fc8a4ce7b9eb7e030a97c6efe54070b6553368ef825d78f8f14f71cfefd4', 'sealpost-a2ca4c4278a251c38dc27dbd87b4b2b71df40fe529a5c9efb73aec14edb1384c-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568376433, 110, 'd08a1cc646571f0bd7dc016737dc7482078c54fa86959307ce15abacff896034', 312, 'resend', 'main', '1ba054b3-8e4a-46a8-b8ee-23c0ab2a7185', NULL, 1799568374989, 1799568377100, 1799568377100, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a2ca4c4278a251c38dc27dbd87b4b2b71df40fe529a5c9efb73aec14edb1384c-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, 'ntc_dd1kqwyzc9zpvbq8y84fxrpq', '["8d9001d3"]', 'copy@example.com the mail "shop_intent"', NULL, NULL, NULL, 'd08a1cc6', NULL, NULL);
INSERT INTO outbox VALUES (89, 'rpx_dd1kqxy46ttv8jkqm370r78b', 'report_test', NULL, NULL, 0, 0, '783185ab0b3b1919cc5204da0b8df25a14c037f8c98c7e4748790c295f092248', 1, 'k2', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-6d6524420fa5a3e71797d4bee26e1789db9b57eebf2e7eb64aba185112abac11-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568376433, 255, '5b2e8816d388406188c811680f519c0076fba4b122f5e11b3e1c282598a4490d', 459, 'resend', 'main', 'd0fb3319-8420-4af1-9005-33c49af648fb', NULL, 1799568375011, 1799568377100, 1799568377100, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6d6524420fa5a3e71797d4bee26e1789db9b57eebf2e7eb64aba185112abac11-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd0yj053e8ahv82kfa9t71w8', NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', NULL, NULL, NULL, '5b2e8816', 'rpx_dd0yj053e8ahv82kfa9t71w8', NULL);
INSERT INTO outbox VALUES (90, 'rpt_dd1kqybx2r0ewdjav4tz06yf', 'report', NULL, NULL, 0, 0, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799568377398, 105, '166e8397f8a2eb26718a2eb4b7f4ee25ba34390ec4ddaf58fbb93486cef54bee', 197, 'cloudflare', 'main', NULL, 'disconnected', 1799568377277, 1799568377977, NULL, NULL, NULL, NULL, NULL, NULL, 1799568377977, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain@example.com the mail "chain"', 1799568377288, NULL, NULL, '166e8397', 'rpt_dd1kqybx2r0ewdjav4tz06yf', 'sent');
INSERT INTO outbox VALUES (91, 'rpt_dd1kqyfcazn2b2wrr63mj8va', 'report', NULL, NULL, 0, 0, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799568377634, 125, '7c2c1d8a4b82b73bda19709223e2ed0278fb096396bec70d8fa9948d533df6a8', 217, 'cloudflare', 'main', NULL, 'disconnected', 1799568377515, 1799568378518, NULL, NULL, NULL, NULL, NULL, NULL, 1799568378518, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-failed@example.com the mail "chain_to_failed"', 1799568377523, NULL, NULL, '7c2c1d8a', 'rpt_dd1kqyfcazn2b2wrr63mj8va', 'unknown');
INSERT INTO outbox VALUES (92, 'rpt_dd1kqyf0fysak409mdy88egw', 'report', NULL, NULL, 0, 0, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799568377867, 127, 'd2a14541543da3e9c354bf7fa16b18f8100a6d30b7e22f60a53b59b152bf0fe9', 219, 'cloudflare', 'main', NULL, 'disconnected', 1799568377747, 1799572342734, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342734, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-waiting@example.com the mail "chain_to_waiting"', 1799568377755, NULL, NULL, 'd2a14541', 'rpt_dd1kqyf0fysak409mdy88egw', 'unknown');
INSERT INTO outbox VALUES (93, 'rpt_dd1kqyebbe15eajtkb2fqasf', 'report', NULL, NULL, 0, 1, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799568378108, 105, '39e05839e1a7078078fa7f306c6750ed90c1536f0a58631fa60cfa01490917b4', 197, 'cloudflare', 'main', NULL, 'disconnected', 1799568377977, 1799568378240, NULL, NULL, NULL, NULL, NULL, 'rpt_dd1kqybx2r0ewdjav4tz06yf', 1799568378240, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '39e05839', 'rpt_dd1kqybx2r0ewdjav4tz06yf', NULL);
INSERT INTO outbox VALUES (94, 'rpt_dd1kqynbp8ppyxj40qbys1pa', 'report', NULL, NULL, 0, 2, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568378376, 105, 'e9159a6b885deac5d68fcd6a22d0425d086c5f405edc1e4f61231639ddbefba4', 197, 'cloudflare', 'main', '031d2c2e-592d-4e20-853a-a398b0e88542', NULL, 1799568378240, 1799568378399, 1799568378399, NULL, NULL, NULL, NULL, 'rpt_dd1kqyebbe15eajtkb2fqasf', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'e9159a6b', 'rpt_dd1kqybx2r0ewdjav4tz06yf', NULL);
INSERT INTO outbox VALUES (95, 'rpt_dd1kqyqbtvrej0tn0qt8cp2s', 'report', NULL, NULL, 0, 1, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568378638, 125, '665c5f9afefdbaf0bd5c014ad2353f818b06434833aa47ebcb38b8fd04c56a6b', 217, 'cloudflare', 'main', NULL, 'validation_error', 1799568378518, 1799568378652, 1799568378652, NULL, NULL, NULL, NULL, 'rpt_dd1kqyfcazn2b2wrr63mj8va', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '665c5f9a', 'rpt_dd1kqyfcazn2b2wrr63mj8va', NULL);
INSERT INTO outbox VALUES (96, 'rpx_dd1kqyg6v9h17dqgwhb36sc5', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-d140113ebd3b94937c62883830d391106a495d848bbfdbb8740f5296826b6ee0-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568378881, 253, 'adfd90ee1cbf0f5338e291ac17a88ab119bebe0c5147994aa0240138bce19441', 457, 'resend', 'main', NULL, 'validation_error', 1799568378753, 1799568378895, 1799568378895, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d140113ebd3b94937c62883830d391106a495d848bbfdbb8740f5296826b6ee0-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd15k2x59e219tp9k7r3gbka', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, 'adfd90ee', 'rpx_dd0yj055csspscjx69gd2dmw', NULL);
INSERT INTO outbox VALUES (97, 'rpx_dd1kqysfewq7wy3jc9r7wvt9', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-a258f22c18cdcb7ad36f9fe543c1e9e40969671f90e8ca471e01c7754db5c8e2-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568379143, 253, '1d08c6d807ed0a5913f57500b860c05a43e195655c8248ad045ccacd9d2e9266', 457, 'resend', 'main', 'fed184a6-9c63-4a89-a297-acb4dbab6cef', NULL, 1799568379009, 1799568379169, 1799568379169, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a258f22c18cdcb7ad36f9fe543c1e9e40969671f90e8ca471e01c7754db5c8e2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd1kqyg6v9h17dqgwhb36sc5', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, '1d08c6d8', 'rpx_dd0yj055csspscjx69gd2dmw', NULL);
INSERT INTO outbox VALUES (98, 'rpx_dd1kqys0s15ctp1et9q8gth3', 'report_test', NULL, NULL, 0, 0, '411c3f6b598ebe2c079822a20c65a9b6808d5d3de592a2b76239c2fb4029ecd3', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568379387, 153, '6f6c23ce119536e428e572300db62586c17376313a157d71dddfd7d7fec099e9', 345, 'resend', 'main', 'a9e5320c-1bff-49b8-b09a-2dc655ac096d', NULL, 1799568379265, 1799568379402, 1799568379402, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_one"', 1799568379278, NULL, NULL, '6f6c23ce', NULL, NULL);
INSERT INTO outbox VALUES (99, 'rpx_dd1kqyv76mexnvzbpbbmbzt0', 'report_test', NULL, NULL, 0, 0, 'be3ce81ca16aa13d2c98cba4b7438f964c201bed242bb1becf647de6e884e9b5', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568379638, 155, '4281c2e825329de21e5af66ae87ffa4bbd3262d4cc133412ed09b06750205c6b', 347, 'resend', 'main', 'e779e620-ba36-4c6b-8873-4620dd4397fa', NULL, 1799568379512, 1799568379652, 1799568379652, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_other"', 1799568379524, NULL, NULL, '4281c2e8', NULL, NULL);
INSERT INTO outbox VALUES (100, 'rpx_dd1kqyzs1vzz211g13tzka0b', 'report_test', NULL, NULL, 0, 0, '273cce05a5a0e557ccd79efd5a9f824c60a2d661ae9ab2599c7755bc46e10b60', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0-0', 'suppressed', 'recipient_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 152, NULL, NULL, NULL, NULL, NULL, NULL, 1799568379763, 1799568379763, 1799568379763, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "over_limit"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (101, 'rpx_dd1kqyxkdhka9rhcmbptsx2e', 'report_test', NULL, NULL, 0, 0, 'a4dd2402cb91084c5d332122225cd64152597324d711719a014a8667384c133a', 1, 'k2', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568379931, 159, 'bcde910b5ed12d7801f1852785b13f3089239b10065c7a5601cab564377f38d6', 351, 'resend', 'main', '6a98aa1a-ce7d-4927-8ab3-3bc630153c60', NULL, 1799568379794, 1799568379955, 1799568379955, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bcc-left-out@example.com archive@example.com the mail "bcc_left_out"', 1799568379810, NULL, NULL, 'bcde910b', NULL, NULL);
INSERT INTO outbox VALUES (102, 'rpx_dd1kqz266afytetqgdt8ckbj', 'report_test', NULL, NULL, 0, 0, 'bded0e1f31363511bcb2e9796b97bdb3eb0afc950b31b37586700db7ce8c1042', 1, 'k2', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'sealpost-21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799604379263, NULL, 1799604379263, NULL, 0, NULL, 175, NULL, NULL, NULL, NULL, NULL, NULL, 1799568380055, 1799568380055, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-bcc-left-out@example.com archive@example.com the mail "waiting_bcc_left_out"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (103, 'em_dd1kqz1r2zk4ny71ybsk54da', 'emails', NULL, NULL, 0, 0, 'bd014b38e66ade470c202cde774399ab0f5ff7b67330ed6b5a8557907f55ffcf', 1, 'k2', '7e5d67c5e4a84496359e209f159b81f4ab6bbdf55ed0da3d6832c4e330f94e07', 'sealpost-em_dd1kqz1r2zk4ny71ybsk54da-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568380109, 151, 'ebfa8cf2ffaa14fe1f448143fc864853fe3e730d1ba289324f6ad453448d017d', 300, 'resend', 'main', '04019c71-0c39-4234-95d4-87885fe5ecbf', NULL, 1799568380083, 1799568380152, 1799568380152, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1kqz1r2zk4ny71ybsk54da-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-one@example.com the mail "capped_one"', 1799568380094, NULL, NULL, 'ebfa8cf2', NULL, NULL);
INSERT INTO outbox VALUES (104, 'em_dd1kqz6nxy85hsa7ptmc0dwa', 'emails', NULL, NULL, 0, 0, 'b06b47b905efb43881725c21bd113dfb38d6feef0907b0a33a4c8b2321f6ac1c', 1, 'k2', '051071f9b148a5d1d046ca4194514135bc611428d8ee76c928087246a2d529c0', 'sealpost-em_dd1kqz6nxy85hsa7ptmc0dwa-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799568380249, 155, '5f77d6808fb9941b32d63617ac44fea02f4af67e637553e466507cab5057811c', 304, 'resend', 'main', '63426ae2-380b-4ded-8742-6188013c0519', NULL, 1799568380227, 1799568380371, 1799568380371, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1kqz6nxy85hsa7ptmc0dwa-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-other@example.com the mail "capped_other"', 1799568380237, NULL, NULL, '5f77d680', NULL, NULL);
INSERT INTO outbox VALUES (105, 'em_dd1kqz2h6mqdnk18pxafsb33', 'emails', NULL, NULL, 0, 0, 'e55baae63afb182524b38a6d5eee69a48ba34b3bd8eb97f553b019f08bfe038f', 1, 'k2', 'af1e96f97571286ac04909c6185c8ecd4f3ae626ed637f533cad40667274070d', 'sealpost-em_dd1kqz2h6mqdnk18pxafsb33-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 155, NULL, NULL, NULL, NULL, NULL, NULL, 1799568380482, 1799568380482, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-email@example.com the mail "capped_email"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (106, 'ntc_dd1kqz02zsxp6k94ext6bqpn', 'notice', NULL, NULL, 0, 0, '9955a11e80f6d2118f20de3d30766a909c6ed10cb346e852964448a259f0c2f4', 1, 'k2', 'de4b3cea6af4cea7a087199d473a3b7bb15c6fa159d655c550a229913d25ff42', 'sealpost-9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, NULL, 1799568380502, 1799568380502, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 0, NULL, NULL, NULL, '["5a194219"]', 'capped-intent@example.com the mail "capped_intent"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (107, 'inv_dd1kqz1fsh3je6kg8j50q67n', 'invitation', 'invitation', NULL, 0, 0, 'd4fa9a123590d112922ad660975a0ac37c4c42bad6d6f7a815d498cdb4b0eb2d', 1, 'k2', '1fe46e57cddb3f59caffe94178b5879cadbf22da1a13b699897ca7a72b4844a6', 'sealpost-6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799586380520, 1799586380520, NULL, NULL, 0, NULL, 226, NULL, NULL, NULL, NULL, NULL, NULL, 1799568380529, 1799568380654, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada in-paused-family@example.com grace invites you to mentoring', 1799568380542, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (108, 'ntc_dd1kqz2rtdhph8w8apdg0yg5', 'notice', NULL, NULL, 0, 0, '261a98606a2ffb533d3aaf959ecfef08ce7f234ab2a4731f325167c139c16dfe', 1, 'k2', '9c057fa722e8a720888c22e1abc6c4f4ac0b103051aca9f3b76ac58f25667efc', 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 'processing', 'claimed', NULL, NULL, 'clm_9462wb8fyhhvyfq883p6bcjef8', 1799572053833, 1, 0, 0, 0, 0, 2, 1799572055833, NULL, NULL, NULL, 1, 1799571980843, 119, 'c8a7e21c4831ceee258428b8855d13bb0ca02dcbb27385d466e1285e6d8d5b39', 321, 'resend', 'main', NULL, NULL, 1799568380683, 1799571980843, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-alone@example.com the mail "frozen_alone"', 1799571980729, NULL, NULL, 'c8a7e21c', NULL, NULL);
INSERT INTO outbox VALUES (109, 'cmp_dd1kqz5txkh9hqz1akrfyane', 'campaign', NULL, NULL, 0, 0, 'b9ce4af796331034fbbcbdd729119861e80bf27bcbf3dcbdd0134ccf373b1e3e', 1, 'k2', 'd563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea', 'sealpost-8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526-0', 'processing', 'claimed', NULL, NULL, 'clm_9462wb8fyhhvyfq883p6bcjef8', 1799572053833, 1, 0, 0, 0, 0, 1, 1799572055833, NULL, NULL, NULL, 1, 1799571980843, 99, 'b6d1c70babaff3c7819609178b7aa006afee8871e22eed3a447caec7ddb4f33e', 570, 'resend', 'main', NULL, NULL, 1799568380693, 1799571980843, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_h5jafthk256m9nw6dk15d3d8tm', 0, 0, NULL, 0, 1799571980729, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-one@example.com spring', 1799571980729, NULL, NULL, 'b6d1c70b', NULL, NULL);
INSERT INTO outbox VALUES (110, 'cmp_dd1kqz2czjkjzw41pd2qdegr', 'campaign', NULL, NULL, 0, 0, '88451749bd33ce136e7d32a38415000304409d4286a88acbfb7fa49c85184126', 1, 'k2', '01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214', 'sealpost-23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84-0', 'processing', 'claimed', NULL, NULL, 'clm_9462wb8fyhhvyfq883p6bcjef8', 1799572053833, 1, 0, 0, 0, 0, 1, 1799572055833, NULL, NULL, NULL, 1, 1799571980843, 101, 'b6d1c70babaff3c7819609178b7aa006afee8871e22eed3a447caec7ddb4f33e', 572, 'resend', 'main', NULL, NULL, 1799568380693, 1799571980843, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_h5jafthk256m9nw6dk15d3d8tm', 1, 0, NULL, 0, 1799571980729, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-other@example.com spring', 1799571980729, NULL, NULL, 'b6d1c70b', NULL, NULL);
INSERT INTO outbox VALUES (111, 'ntc_dd1mm3a0wgvchsse0rb2cjb0', 'notice', NULL, NULL, 0, 0, 'c38a7ef6e7c82389685dda72fc1a3ee70a94ea5656df24c68599f09be6713c2e', 1, 'k2', '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 'retry', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799572453426, 1799572453426, NULL, NULL, 1, 1799571981737, 117, '20d9b6f7250b797bd641c625637529c0a1cbecd19d334e28fd982580638c9a9e', 319, 'resend', 'main', NULL, 'disconnected', 1799571981591, 1799571981954, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'answer-lost@example.com the mail "answer_lost"', 1799571981616, NULL, NULL, '20d9b6f7', NULL, NULL);
INSERT INTO outbox VALUES (112, 'ntc_dd1mm3e38ga1ghgx1de0cx2q', 'notice', NULL, NULL, 0, 0, 'a26ac509c4cb755856777426cdb112bc82aa13d41e371ab81c4ff531ecb06354', 1, 'k2', '1e2898bf193e5b395e2a2e27875bcdb9598fdfb70eaf892d352ffd43a9555eca', 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'retry', 'security_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799572555962, 1799572555962, NULL, NULL, 0, 1799571981737, 105, '3ad41d4b69ff66d0e4e33eec74cc122e73ce92f2c2c865c9eef156f46fae641c', 307, 'resend', 'main', NULL, 'security_error', 1799571981626, 1799571981954, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'retry@example.com the mail "retry"', 1799571981635, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799571981952,"for_good":false,"deferrals":null}]', NULL, '3ad41d4b', NULL, NULL);
INSERT INTO outbox VALUES (113, 'em_dd1mm3g0t7za1m9syjz35gdc', 'emails', NULL, NULL, 0, 0, '9d915aaf593a0b402d00053a66380402a6cef777518845f416a9d0fba35c363b', 1, 'k2', 'fe3ccdf075827ae8d6ea54445ef39e6c04ff62c07e991950cb90ee9d324031e8', 'sealpost-em_dd1mm3g0t7za1m9syjz35gdc-0', 'retry', 'internal_server_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799572302700, 1799572302700, NULL, NULL, 1, 1799571982045, 87792, 'a1b6d697cf10e845190cf317047111b9bf193ecd14c37a28b9c0873756301eb9', 87929, 'resend', 'main', NULL, 'internal_server_error', 1799571982004, 1799571982157, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd1mm3g0t7za1m9syjz35gdc-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'large-file@example.com the mail "large_file"', 1799571982028, NULL, NULL, 'a1b6d697', NULL, NULL);
INSERT INTO outbox VALUES (114, 'rpt_dd1mm3j1bdajbcagdz66f73w', 'report', NULL, NULL, 0, 0, 'd55cb8f9cb7843177a317d0c83044944c6bb68fc01866619f90e5989c164e77d', 1, 'k2', 'bbbe3af5411b81ee8c215c198fa0bc596d49671a8eb1b7d60cefb154b71cd339', 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572042417, 1799572042417, NULL, NULL, 0, NULL, 237, 'c67663f0184a4443170caa5c5e04a37dd79632f5e54c54663d03ea580b5f079a', 365, 'cloudflare', 'main', NULL, 'domain_not_verified', 1799571982278, 1799571982418, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-frozen@example.com the report "bound_frozen"', 1799571982285, NULL, NULL, 'c67663f0', NULL, NULL);
INSERT INTO outbox VALUES (115, 'ntc_dd1mpxk5abempvsmdk5bj28z', 'notice', NULL, NULL, 0, 0, '0f300e237a32f008c10fc015b1f9a591626c0f4a05a8fd4d62860086eba97767', 1, 'k2', '5c596361fc6cfe0ad8c0bd1f5f60fe59adefff64083e584e25d8d71e5b2c40f9', 'sealpost-d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572372552, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342552, 1799572342552, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting@example.com the mail "waiting"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (116, 'ntc_dd1mpxgh8fhx7jhz4vv4bkp7', 'notice', NULL, NULL, 0, 0, 'c42fefd4db17dd10deab1bde9d7bd58d7513bd61d86c12201bf3989ee59cb38b', 1, 'k2', '2b3755d85f318c1ebe822e523d68f454fcad32aadf5a4c734599c0dffe5ecc34', 'sealpost-08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799658742558, NULL, 1799658742558, NULL, 0, NULL, 129, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342561, 1799572342561, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', '75e9500562fe21e7c7dd8aabe3d09821375f4a7afbf5e642817406df70f2552c', NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-later@example.com the mail "waiting_for_later"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (117, 'ann_dd1mpxpp24rfk2myx7c8kahk', 'announcement', NULL, NULL, 0, 0, '8eeb3f33bb6e912d5e84b5c5d9b832846e60156df544066ba4b2f78f5d65d32e', 1, 'k2', '8885c6c9e30582c3915779fa045c90c70255779ac030a809de55e69cf6272f2d', 'sealpost-dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799572342576, NULL, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342576, 1799572342576, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-admission@example.com the mail "waiting_for_admission"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (118, 'rpx_dd1mpxmg4vaprmz0fjzxk638', 'report_test', NULL, NULL, 0, 0, '401c00d7b2722f688384b1ca8be3a65d5423d0fe22b099d4b4f81a096ee4de19', 1, 'k2', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'sealpost-7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572372603, NULL, NULL, NULL, 0, NULL, 259, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342603, 1799572342603, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-with-attachment@example.com the report "waiting_with_attachment"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (119, 'rnw_dd1mpxq40c3662a41t7sdkdy', 'renewal_notice', 'renewal_notice', NULL, 1, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799572342630, NULL, 1799525168634, 1799697968634, 0, NULL, 17019, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342630, 1799572342630, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (120, 'ntc_dd1mpxgy3wcqys5qbsrf0b1h', 'notice', NULL, NULL, 0, 0, 'a5556952de496759ad30e903e28f6e0b2ee115bf8507da85bdd0b30756b4f7fc', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572372660, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342660, 1799572342660, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "waiting_to_suppressed"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (121, 'ntc_dd1mpxhebm6xxf1zg733bs26', 'notice', NULL, NULL, 0, 0, '721974ef52c4f183689291b2eb41c69512cd73ad63d77ce19327f82ac882662a', 1, 'k2', 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'sealpost-517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572372673, NULL, NULL, NULL, 0, NULL, 332, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342673, 1799572342673, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-several@example.com sent-bounced@example.com waiting-for-several-cc@example.com until-next-month@example.com waiting-for-several-bcc@example.com the mail "waiting_for_several"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (122, 'em_dd1mpxg46bq95jfdy3v779yk', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', 'adf352e3de390144da5164ec50952d14588bb57732d9e1a2333f6dcac2cadb91', 'sealpost-em_dd1mpxg46bq95jfdy3v779yk-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572372691, NULL, NULL, NULL, 0, NULL, 165, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342691, 1799572342691, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd1mpxg46bq95jfdy3v779yk', NULL, NULL, '["def53e95"]', 'waiting-batch-one@example.com the mail "waiting_batch_one"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (123, 'em_dd1mpxh9p1wcg7xkg3j4d9ha', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', '9702278f737be651905e73f7b154518942d2fbd926570d83fccd00f84cb8ec85', 'sealpost-em_dd1mpxh9p1wcg7xkg3j4d9ha-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572372691, NULL, NULL, NULL, 0, NULL, 169, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342691, 1799572342691, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd1mpxg46bq95jfdy3v779yk', NULL, NULL, '["def53e95"]', 'waiting-batch-other@example.com the mail "waiting_batch_other"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (124, 'rpt_dd1mpxgbjc2h68gyay5djpjb', 'report', NULL, NULL, 0, 1, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-1', 'pending', 'sent_again', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572372734, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342734, 1799572342734, NULL, NULL, NULL, NULL, NULL, 'rpt_dd1kqyf0fysak409mdy88egw', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'rpt_dd1kqyf0fysak409mdy88egw', NULL);
INSERT INTO outbox VALUES (125, 'rpx_dd1mpxmyqm5zjpky5vddddjg', 'report_test', NULL, NULL, 0, 0, 'fea89fe6c096b727a3d5c9a00bf47e37b1af2fdb44088ee3d678a5f3f321bb37', 1, 'k2', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-32cdc7003332b7e727354642f98dc71af201d0688f5fd1417efc79c1d09864f4-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572372751, NULL, NULL, NULL, 0, NULL, 263, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342751, 1799572342751, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd0yj00jak3fd899wk30mz0v', NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', NULL, NULL, NULL, NULL, 'rpx_dd0yj00jak3fd899wk30mz0v', NULL);
INSERT INTO outbox VALUES (126, 'ntc_dd1mpxg5hgqn1tyc9qsdcajj', 'notice', NULL, NULL, 0, 0, '4d8850dc22a4a92de3d70b5c91eff85482786233ab66f12240bc2e704268e337', 1, 'k2', 'f7aafcbb295394d8915eea51703727e8d1c306b0bad5e058483ef43728908cfa', 'sealpost-190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d-0', 'processing', 'claimed', NULL, NULL, 'clm_ezhjxeczjg5abe9gewax62f374', 1799572415885, 1, 0, 0, 0, 0, 1, 1799572417885, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342774, 1799572342885, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'claimed@example.com the mail "claimed"', 1799572342784, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (127, 'ntc_dd1mpxgqngc9z0nc0ttxdev7', 'notice', NULL, NULL, 0, 0, 'f826986884406f928d25a0d45dac1f6a083614447fc9edaf1f0019d60658711c', 1, 'k2', '1ac7ad28ccc4f925080ada92905f260ca573516f87ea420214098f2f18f99a71', 'sealpost-7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444-0', 'enqueued', 'published', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799572942928, NULL, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799572342918, 1799572342928, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'published@example.com the mail "published"', 1799572342928, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (128, 'ntc_dd1mpxt746vs4btvkeg9xbqq', 'notice', NULL, NULL, 0, 0, '427bd991e59105001719d43cfb371b1af36e3853e44b32f476588e83c8fb42f7', 1, 'k2', '7bb5fe3e16f1cdb52f832bc86b8884d96ec0f65b41970e752f8b9911817bdb22', 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799572343829, 117, 'e9300b53ada35898f47df1af8bf5bb6bb1f306078cc8ec379a00430a375311d9', 319, 'resend', 'main', '025e681d-a5bb-4734-b365-b87b268efd92', NULL, 1799572343672, 1799572343845, 1799572343845, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'within-pace@example.net the mail "within_pace"', 1799572343699, NULL, NULL, 'e9300b53', NULL, NULL);
INSERT INTO outbox VALUES (129, 'ntc_dd1mpxwaskvpmv0bdy1v2czr', 'notice', NULL, NULL, 0, 0, 'b3b9fc47ef1c4779b502baaee7ab2ddc4ab64d4b61c7ebb90acfda7006ce973d', 1, 'k2', 'b9453ac96c14ae8498c20ee61bc9aa632d35561da5fb58955266e8d67351f374', 'sealpost-b33a09b428d861ddf4807544eb6ff59b49fa253749e5afdeec9e193343b67703-0', 'retry', 'paced', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572983101, 1799572983101, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799572343959, 1799572344087, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'paced-one@example.net the mail "paced_one"', 1799572343972, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (130, 'ntc_dd1mpy73tpr4p92kchyjhc74', 'notice', NULL, NULL, 0, 0, '9ffd80298ab378d11744b364b4a0f508c7ce9bb9c95213acf5bde2ae032fb193', 1, 'k2', '00109d8183fb13f4a0978cf56e469af9babd648d2c108ad7cb4d17c4acdf0eab', 'sealpost-966f88f2c48757a4156e62c741109778cde48f11100e7b50d3fdddd161cf4318-0', 'retry', 'paced', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572607944, 1799572607944, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, NULL, 1799572344206, 1799572344329, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'paced-other@example.net the mail "paced_other"', 1799572344217, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (131, 'ntc_dd1mpybf2za5kp4mwc23ag05', 'notice', NULL, NULL, 0, 0, '1f6ee2a63d7cc57822f5ed2d26bf5d5f84d73f721148363f7fafa3902fe238a0', 1, 'k2', '05542748fad42f568468f900a46b5f17b54f90b1662d2d3646b31524ccde8b7b', 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 'retry', 'provider_rate_limited', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572639890, 1799572639890, NULL, NULL, 0, NULL, 119, 'ce9b4938f2248a93487867ca8332e97be2581a3d84eb703caffd7e64f375a54e', 321, 'resend', 'main', NULL, 'provider_rate_limited', 1799572345185, 1799572345365, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'rate-limited@example.com the mail "rate_limited"', 1799572345220, '[{"provider":"resend","rate_limits":1,"count":0,"last_at":null,"for_good":false,"deferrals":null}]', NULL, 'ce9b4938', NULL, NULL);
INSERT INTO outbox VALUES (132, 'rpx_dd1mpz80ndp3ez32yj7xgkwe', 'report_test', NULL, NULL, 0, 0, '5113bd1e8eaf628eb7cbc23c6fca4135940cc10701a0400bb5b7fae080d36d02', 1, 'k2', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf.1799572349325-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572649323, 1799572649323, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799572349143, 1799572349325, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-first@example.com the mail "streak_first"', 1799572349177, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799572349323,"for_good":false,"deferrals":null}]', NULL, 'f50865ec', NULL, NULL);
INSERT INTO outbox VALUES (133, 'rpx_dd1mpzbyc5f6afygr0ndzama', 'report_test', NULL, NULL, 0, 0, '4a39cda2100699ac739199d66b9a404f3cb5e5b4463fbe7542d5915e354c75e0', 1, 'k2', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5.1799572349610-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572649609, 1799572649609, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799572349438, 1799572349610, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-second@example.com the mail "streak_second"', 1799572349456, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799572349609,"for_good":false,"deferrals":null}]', NULL, '20eddd44', NULL, NULL);
INSERT INTO outbox VALUES (134, 'rpx_dd1mpzfnyzahvf4scyy6y4h2', 'report_test', NULL, NULL, 0, 0, '50bce425e25e0c061c60ef9dff4402f7861f81b506df354d0db263c766806152', 1, 'k2', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a.1799572349872-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572649871, 1799572649871, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799572349710, 1799572349872, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-third@example.com the mail "streak_third"', 1799572349728, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799572349871,"for_good":false,"deferrals":null}]', NULL, '12a487bb', NULL, NULL);
INSERT INTO outbox VALUES (135, 'ntc_dd1mpzjzyphs2wb095k3y68q', 'notice', NULL, NULL, 0, 0, '4be96a61b59b5439148a2af91110f798b3c30e3dad12cdb8f97d5464c5e4c78c', 1, 'k2', '7e9efc6785822c590e4953c8ed1df27df13378d2061a42e218bcac07ad56161c', 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799572351171-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799572352304, 113, '10205e3a10754e2e4a4f0ac36810873668539774b6bf6865de299b76bc26a7e1', 205, 'cloudflare', 'main', 'fc89b449-33fe-412d-997f-6ebdde9a8647', NULL, 1799572350995, 1799572352318, 1799572352318, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799572351171-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'fell-back@example.com the mail "fell_back"', 1799572351028, NULL, NULL, '10205e3a', NULL, NULL);
INSERT INTO outbox VALUES (136, 'ntc_dd1mq0365j86v79gxwdqn02w', 'notice', NULL, NULL, 0, 0, '8c98e08f7cf91f69ad7abf5007eb5a80618b14231e0f9f99fffa16079c23fbee', 1, 'k2', 'a31a3ea4f4d430fd0c22614b78c14f40fed9bdb292866efe7325b77ac814a5a8', 'sealpost-c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b.1799572352565-0', 'retry', 'provider_down', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572383565, 1799572353565, NULL, NULL, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'provider_day_quota', 1799572352412, 1799572352565, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'provider-down-tried@example.com the mail "provider_down_tried"', 1799572352427, NULL, NULL, '419a44d5', NULL, NULL);
INSERT INTO outbox VALUES (137, 'ntc_dd1mq05wefsq6a7h5zq3djqg', 'notice', NULL, NULL, 0, 0, '7f2e306a522ef226c3a5200ce2a079a5f7e8f83c8c1e626146dd57d2c29c6580', 1, 'k2', 'ceb3fe39e0d44bd27f6c3f741b46591eaa5eaef5a52ff7d0f746b34857796b63', 'sealpost-ab6628f985c4e5e02151dd4b380d4502d793766b836e0b5e4d6a906a094b8ac6-0', 'retry', 'provider_down', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799572441171, 1799572411171, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799572352677, 1799572352804, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'provider-down-untried@example.com the mail "provider_down_untried"', 1799572352689, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (138, 'cmp_dd1mq010xqdtkcnh34tnn1gg', 'campaign', NULL, NULL, 0, 0, 'ab8d01708ef3008335fdbc4f8c4013e17d4f4507312e5ac793171653b548f212', 1, 'k2', 'a48b7d90c886827845f4707b7e8e89af7fc04047927843f5ddf1536567a2f59c', 'sealpost-edc5c2ea50a1c82845ac049097a176edf9ec62967b005af6c52a37a046adc27f-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799572352836, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1799572352836, 1799572352836, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'pending-bulk-one@example.com the mail "pending_bulk_one"', 0, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (139, 'cmp_dd1mq03v6jaj1ms1q1x4xvch', 'campaign', NULL, NULL, 0, 0, 'f55b391d1b10bbf13d6505c34588cff39e8d13fc94bda4cb2c41e6193251dda6', 1, 'k2', '6bab0ecae53274ee3a6cee7b5f9aa3ec64ef5b24d39a206a40045649db3c4dac', 'sealpost-8c884e6f850e593485352e82caf0df8956862811717b6e6d31b3d981519c8ecd-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799572352836, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799572352836, 1799572352836, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'pending-bulk-other@example.com the mail "pending_bulk_other"', 0, NULL, NULL, NULL, NULL, NULL);

-- intent_keys: key, secret_id, outbox_id
INSERT INTO intent_keys VALUES ('0050df34d4d7d437b30dc9d3dcc7f0a5aab176a7d803e8aee96a5b31fb151d2c', 'k1', 'ntc_dd1kn1ecx8sac57j0916vg6r');
INSERT INTO intent_keys VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'k1', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO intent_keys VALUES ('016093da1c2ad958b4f19f30e7c3f0a54970b5026198d151e7b34daf6d242e51', 'k1', 'ntc_dd1kn07gbptsx285bkrtmrwd');
INSERT INTO intent_keys VALUES ('01d8508f1bc1072debd8038cf9e76ff447c15b05508f29fd67eeb7e536bcd8bb', 'k1', 'ntc_dd1mm3a0wgvchsse0rb2cjb0');
INSERT INTO intent_keys VALUES ('034decf8f6d2203957bc5145e48956eab15402dde6bc36f059931dc353fc48f7', 'k1', 'em_dd1kqxpmpfntqxwp0e9h7x5q');
INSERT INTO intent_keys VALUES ('04218bb34b5c79308800ff79f9f52412b7414cedba467490e030794f49ca797e', 'k1', 'cmp_dd1mq03v6jaj1ms1q1x4xvch');
INSERT INTO intent_keys VALUES ('0519a0b586e2153ea78fc7ee980bf2e38f4e290397b9a22181078b0dc5b47537', 'k2', 'rpx_dd0yj053e8ahv82kfa9t71w8');
INSERT INTO intent_keys VALUES ('06378986d13b06d16b60d571fd59105515b10fa44dd76357ed786467aa34471a', 'k1', 'rpx_dd1mpxmyqm5zjpky5vddddjg');
INSERT INTO intent_keys VALUES ('0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839', 'k2', 'ntc_dd1kn0xjps81prgtms7y3xt0');
INSERT INTO intent_keys VALUES ('07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7', 'k2', 'rnw_dd1mpxq40c3662a41t7sdkdy');
INSERT INTO intent_keys VALUES ('080d840eff7150b4a0965ea1b576f77be9ff887cfd11dfffc541f0d42237e5fc', 'k1', 'rpx_dd15k2x59e219tp9k7r3gbka');
INSERT INTO intent_keys VALUES ('082e95aa1a55e8912353cb87b61920948189bab41bf460068822b8193acea718', 'k1', 'ntc_dd1mq0365j86v79gxwdqn02w');
INSERT INTO intent_keys VALUES ('0835cee6f60c8f67abdf22a2011a90d9ec5aaf6b459d004b595659cad6598e00', 'k1', 'em_dd1kqxbwfrr66s9adhn6vy4b');
INSERT INTO intent_keys VALUES ('0881aa7f8197065111da959575d8dba269d82e186704d41b4ba6e7c547459917', 'k1', 'ntc_dd1kn1h1w3qvah392b94jhhx');
INSERT INTO intent_keys VALUES ('089c31a4697bb7f2ac65b2230e2f538571875af1db38f7f2f9f462c5c4a32366', 'k2', 'plg_dd1kqx8924ff6kgasfaqy8vw');
INSERT INTO intent_keys VALUES ('08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906', 'k2', 'ntc_dd1mpxgh8fhx7jhz4vv4bkp7');
INSERT INTO intent_keys VALUES ('0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22', 'k2', 'ntc_dd1kn0z1rn0jqx0349ypnck4');
INSERT INTO intent_keys VALUES ('09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad', 'k2', 'ntc_dd1kqwarx38pq2bfhvdfzv8h');
INSERT INTO intent_keys VALUES ('0b774e7fc73de1911d74ff544d9fd45ec4ec18d1c47b7131a0069dd30c593f90', 'k1', 'rpx_dd1kqysfewq7wy3jc9r7wvt9');
INSERT INTO intent_keys VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'k1', 'rnw_dd1kqwtkh7fvxrsj17z3txrs');
INSERT INTO intent_keys VALUES ('0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b', 'k1', 'rpx_dd0yj00jak3fd899wk30mz0v');
INSERT INTO intent_keys VALUES ('0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e', 'k2', 'ntc_dd1kn0tx2fjqbckpjz5c5w7a');
INSERT INTO intent_keys VALUES ('0dacfabc421a1e438e520ff7d9592bf82a9e6c7027bebabc47448c2623b89d6a', 'k2', 'em_dd1mpxg46bq95jfdy3v779yk');
INSERT INTO intent_keys VALUES ('0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e', 'k2', 'ntc_dd1kqxpssrb7arg67pagcamf');
INSERT INTO intent_keys VALUES ('0e6e3971761bdd037ac19ceb6191befb0ddfc3d8c722217d03963547ac232b60', 'k2', 'ntc_dd1kn07gbptsx285bkrtmrwd');
INSERT INTO intent_keys VALUES ('0fbe2819d5f546f3d77a4b7e5362754a251d8ebd9e65d698a31d044304b8caa9', 'k2', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO intent_keys VALUES ('107b11f3a46bd9e3fd9cef8c07bc9573d5aa128aeeae9e5905e60c46bcbf244e', 'k2', 'em_dd1kqz2h6mqdnk18pxafsb33');
INSERT INTO intent_keys VALUES ('108c3738dbdbb9e249bda0e78066eafc8a19f864ad7e8c1456f4c0d387410cc8', 'k1', 'drv_dd1kqvy0hk0hwbnxtyrsws17');
INSERT INTO intent_keys VALUES ('11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07', 'k2', 'drt_dd1kqwsabyv8086pkycp27vq');
INSERT INTO intent_keys VALUES ('128d6ffe63c5e0bc43c6fd82ee89c06a02afa25365bbb185fc347b15c0c7fb62', 'k1', 'em_dd1kqxp28n9gg73sp5rc5cfs');
INSERT INTO intent_keys VALUES ('140469ca706bb38cbab6393f5af673d40215f77dd89373f5aa4c6b4b17941053', 'k1', 'em_dd1kqxh12dcq5fqv02ecd14c');
INSERT INTO intent_keys VALUES ('14cb223a5db04e9f4c9060098fa60af023d83d0db344e3a6ab82a2e69235ecab', 'k1', 'em_dd1kqwx2hn9bjxcs36dxr5xd');
INSERT INTO intent_keys VALUES ('15b93434ff612f7849f3bb61286f6b4c30ee8d1437eaada491a549028830b4d1', 'k2', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf');
INSERT INTO intent_keys VALUES ('165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce', 'k2', 'ntc_dd1kn1h1w3qvah392b94jhhx');
INSERT INTO intent_keys VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'k2', 'rnw_dd1kqwtkh7fvxrsj17z3txrs');
INSERT INTO intent_keys VALUES ('16f56eca9f6242d835bca14f41d31f985768be6d0358a5ec0a82bf40d2723de7', 'k1', 'em_dd1kqz6nxy85hsa7ptmc0dwa');
INSERT INTO intent_keys VALUES ('177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536', 'k1', 'rpx_dd0yj053e8ahv82kfa9t71w8');
INSERT INTO intent_keys VALUES ('17a0c5c9a8057bfce9f5362a36a8c05ebd9dedd9be5f75c766223a9921b91ea1', 'k2', 'em_dd1mpxh9p1wcg7xkg3j4d9ha');
INSERT INTO intent_keys VALUES ('18b34b6b3e06736e2fb4a2753f4887d31c77d96c9376582a4ac5bc3cbfa79dfe', 'k1', 'drt_dd1kqwsabyv8086pkycp27vq');
INSERT INTO intent_keys VALUES ('190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d', 'k2', 'ntc_dd1mpxg5hgqn1tyc9qsdcajj');
INSERT INTO intent_keys VALUES ('190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56', 'k2', 'ntc_dd1kn1ecx8sac57j0916vg6r');
INSERT INTO intent_keys VALUES ('19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b', 'k2', 'rnw_dd1kqwz257dpxagz4j7v64pn');
INSERT INTO intent_keys VALUES ('1a92a92119d2a9c9c8b6e4acaf4ca882131176e1099711290321805a5d6c9f93', 'k1', 'inv_dd1kqz1fsh3je6kg8j50q67n');
INSERT INTO intent_keys VALUES ('1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe', 'k2', 'ntc_dd1kn1hcs2gwa1v6zs8tgef9');
INSERT INTO intent_keys VALUES ('1f90426f9ac64103e2a0eda10ac35615f2d3fd8575a9882a162327c4189fcdf2', 'k2', 'em_dd1kqwf8hnk8ehd7amcj3we3');
INSERT INTO intent_keys VALUES ('1fa455e422c7b7c94a257a3b87cdd34b6b99ed13c90456a1a58d267e851a294f', 'k2', 'em_dd1kqwrbdca8d2mh16639jh8');
INSERT INTO intent_keys VALUES ('21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532', 'k2', 'rpx_dd1kqz266afytetqgdt8ckbj');
INSERT INTO intent_keys VALUES ('21a4036c736d55ffe623f9b96ad83fdb09049b7143b146c16c5c6f163feb6fd3', 'k1', 'plg_dd1kqxn02ac3n2k0tdfrjt4k');
INSERT INTO intent_keys VALUES ('223afa16a31d599ea9b5bc269eef161c469c590cd0945a87a71c3876f5264514', 'k2', 'em_dd1mpxg46bq95jfdy3v779yk');
INSERT INTO intent_keys VALUES ('230db8e3ef80213cf13ef2aa998211ed8cbbe52e69eb013ce5fa4f1d8b8efe0a', 'k1', 'ann_dd1kqwdjkvm3cr21wzsjacrs');
INSERT INTO intent_keys VALUES ('23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84', 'k2', 'cmp_dd1kqz2czjkjzw41pd2qdegr');
INSERT INTO intent_keys VALUES ('23a680ce136174800db0388dc823583a9132f90ecae4f409454d6747405541aa', 'k2', 'em_dd1kqz2h6mqdnk18pxafsb33');
INSERT INTO intent_keys VALUES ('2456afe2462cc8d5585f5d3f8098d54c627629d62d604743f71eb2a382d281ba', 'k1', 'ntc_dd1kn18dtex67wdkxrkf8b68');
INSERT INTO intent_keys VALUES ('263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12', 'k2', 'ntc_dd1mm3e38ga1ghgx1de0cx2q');
INSERT INTO intent_keys VALUES ('263dc3e0c43327c90555af3da453eb98757907381676459a9921bb2b465de565', 'k2', 'em_dd1mpxh9p1wcg7xkg3j4d9ha');
INSERT INTO intent_keys VALUES ('264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b', 'k2', 'rnw_dd1kqwbadbwbefxp551jmyxt');
INSERT INTO intent_keys VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'k1', 'rnw_dd1kqwbadbwbefxp551jmyxt');
INSERT INTO intent_keys VALUES ('2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b', 'k2', 'dec_dd1kqvze0w2r91wank3wzn93');
INSERT INTO intent_keys VALUES ('2825639e697ec47f182959bb86f807160a1d8baca5097719d5ee2f71031a9b00', 'k1', 'ntc_dd1kn07gbptsx285bkrtmrwd');
INSERT INTO intent_keys VALUES ('29fe3f99e9f674761db1f6a4e63777d8ce050ce9657522fabe863c150d9b9bf3', 'k1', 'ntc_dd1kqw2d7403cbypmegwyv1x');
INSERT INTO intent_keys VALUES ('2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f', 'k1', 'ntc_dd0yj015wm8ry88vr6d26bw9');
INSERT INTO intent_keys VALUES ('2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49', 'k2', 'drt_dd1kqwdxqcztk3hscnt2ab3j');
INSERT INTO intent_keys VALUES ('2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8', 'k2', 'ntc_dd1kn1hqxtep9pvxgv6gan20');
INSERT INTO intent_keys VALUES ('2d65001be747b65437db1bd62be44b4c0e1920506b1d33f7183eb3ca7bad91c3', 'k1', 'ntc_dd1mpxgh8fhx7jhz4vv4bkp7');
INSERT INTO intent_keys VALUES ('2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06', 'k2', 'ntc_dd1kn0yjgv340qm2xv7k8hvs');
INSERT INTO intent_keys VALUES ('2de565a4dfdfc0b4c793b0e4951591e2ba6db98f628506c3ab1944247d5a8d6c', 'k1', 'rpt_dd1mm3j1bdajbcagdz66f73w');
INSERT INTO intent_keys VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'k1', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO intent_keys VALUES ('2f9b49d7dd320d9429debf334d85d08431784d03098c22fe00a7b86479ac9e7b', 'k1', 'plg_dd1kqvzcsndjnq1624dyxrvb');
INSERT INTO intent_keys VALUES ('2fa0e4c124246e7a84df4e70c0dc1c719f7dce5852e5d68c41a7205ce0d07c90', 'k2', 'em_dd1kqwrbdca8d2mh16639jh8');
INSERT INTO intent_keys VALUES ('2fd218ae53c13457b89ed23ce4ec2d189b6ad3441485e1ec3f0378ae1ddd42ef', 'k1', 'rnw_dd1kqw3347b0wwwk7sdt8nx5');
INSERT INTO intent_keys VALUES ('2fd4bb787361fd270cf743bb37493807c6938b4d7bec9c1bacfc54c970b0f44e', 'k1', 'em_dd1kn03ggc74yzy7411ykepb');
INSERT INTO intent_keys VALUES ('2fff56267a9f84ebcd9517b31e52efa69c3d1ee1a68489bd185ea912864a950b', 'k2', 'em_dd1kqz6nxy85hsa7ptmc0dwa');
INSERT INTO intent_keys VALUES ('30ed824bcb27572a2e87be94d676081b430f1b7778c74453d0badec3cd4e83d6', 'k1', 'rnw_dd1mpxq40c3662a41t7sdkdy');
INSERT INTO intent_keys VALUES ('3127529d4143f6ab50dc16751e366cfcccc7a3f30ed56ee02d17105db50790d7', 'k1', 'ntc_dd1mpxgy3wcqys5qbsrf0b1h');
INSERT INTO intent_keys VALUES ('319c3ca510fdb4bfee5d80be260285a69defc2c80f17884b8a27b8ddbf863091', 'k1', 'inv_dd1kqwcdf8z0zb3nycvw0vz5');
INSERT INTO intent_keys VALUES ('32cdc7003332b7e727354642f98dc71af201d0688f5fd1417efc79c1d09864f4', 'k2', 'rpx_dd1mpxmyqm5zjpky5vddddjg');
INSERT INTO intent_keys VALUES ('32e6238438c7e3eb0671ac7b8de16a8c5516a196276c8751dd20595bb8fba295', 'k1', 'cmp_dd1kqz5txkh9hqz1akrfyane');
INSERT INTO intent_keys VALUES ('3442e6dab2d9fad4167a23e9563760a0678474048c10f5cb354c95534814b74b', 'k1', 'em_dd1kqxng6h7jya9v3h963np4');
INSERT INTO intent_keys VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'k1', 'rnw_dd1kqwca23vmhb7cv3tq7jg9');
INSERT INTO intent_keys VALUES ('362e3e1601bedbad5b9677cb1b3f4f27411c1605675e86ef77032d425d0971bc', 'k1', 'rpt_dd1kqyfcazn2b2wrr63mj8va');
INSERT INTO intent_keys VALUES ('3630b798676b380b7388d489fbe1e4303c9dba4797a702de2e16f088578c2b06', 'k1', 'em_dd1kqxjetvsav7kekqkjyjex');
INSERT INTO intent_keys VALUES ('3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a', 'k2', 'rpx_dd1mpzfnyzahvf4scyy6y4h2');
INSERT INTO intent_keys VALUES ('383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db', 'k2', 'plg_dd1kqwbs3gxrs88teweftjdw');
INSERT INTO intent_keys VALUES ('384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1', 'k2', 'ntc_dd1mpybf2za5kp4mwc23ag05');
INSERT INTO intent_keys VALUES ('384fe3319ebaa5329f71eb91f1c81566fa5638c09af3153232d40286a41bab29', 'k1', 'ntc_dd1kn1hcs2gwa1v6zs8tgef9');
INSERT INTO intent_keys VALUES ('39fc8d16e791c028b6ad8d9db5529e669dadb9228e90fe4f145f878f28a6c038', 'k2', 'em_dd1mm3g0t7za1m9syjz35gdc');
INSERT INTO intent_keys VALUES ('3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f', 'k2', 'rpx_dd1kqys0s15ctp1et9q8gth3');
INSERT INTO intent_keys VALUES ('3ba753fbcf0a78a66f16a05212bf9d4d0038461108dffce32824171287b8946b', 'k2', 'em_dd1kqxpmpfntqxwp0e9h7x5q');
INSERT INTO intent_keys VALUES ('3ba810b9a3460145b3c2a3b3f601f90d36a1465a3e99cccd4aead922b2a9e1a4', 'k2', 'em_dd1kqxbwfrr66s9adhn6vy4b');
INSERT INTO intent_keys VALUES ('3f84338601e066d43ad729e826b5968a622b27f5e5cc0f1b9aaf03c6811b41b2', 'k2', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO intent_keys VALUES ('408032fd2317503d3635032befd34da32fcde6531757de72c74fe692295b4bc7', 'k1', 'ntc_dd1kqz2rtdhph8w8apdg0yg5');
INSERT INTO intent_keys VALUES ('41b1f050d9922400b58b2e7aafce9727a54479d03ee6a30a5615fd730f493ddb', 'k1', 'plg_dd1kqx8924ff6kgasfaqy8vw');
INSERT INTO intent_keys VALUES ('4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7', 'k2', 'ntc_dd1mm3a0wgvchsse0rb2cjb0');
INSERT INTO intent_keys VALUES ('4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e', 'k2', 'inv_dd1kqvzaqm839npef1hvnh6n');
INSERT INTO intent_keys VALUES ('44f85fb545fadd9454096757ace426d41884be3596a78e394b9df53974365a3e', 'k2', 'em_dd1kqx9xa5wj89kttzhnbc68');
INSERT INTO intent_keys VALUES ('45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2', 'k2', 'ntc_dd1kn0x463p9rm67mwmgsy0t');
INSERT INTO intent_keys VALUES ('455bad5485d24afad74c47793fdebeb0290e5b098630344b557540118960b3d5', 'k1', 'ntc_dd1kqvhfdkmtda5gf8k21943');
INSERT INTO intent_keys VALUES ('45af977fb1d6f77f8e8d7a8735981287260b13f8539da4bb8b20c94163a86390', 'k2', 'em_dd1kqx3majan1p2nt2cqehe3');
INSERT INTO intent_keys VALUES ('482fd87684f3369f17a70aa9ac55de7ac7e553df43d6b5c01eeb37ebe2edcc5b', 'k1', 'rpx_dd1mpz80ndp3ez32yj7xgkwe');
INSERT INTO intent_keys VALUES ('48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0', 'k2', 'plg_dd1kqwxxdc3tvdhr7vbnyv3h');
INSERT INTO intent_keys VALUES ('492b1485d8c2d414fcc5b604f9bfb4b194274ce7a144dce52123f98e4041d80d', 'k2', 'em_dd1kqwcjegc57j7281nfdnt7');
INSERT INTO intent_keys VALUES ('4ad2f17fb4efc8c40f4feda1dc04f84b50df541e5e21f75f427272f0e613c7c2', 'k2', 'em_dd1kn03ggc74yzy7411ykepb');
INSERT INTO intent_keys VALUES ('4b4b6ec25056c22ce49ebd903314508a13e144ea71102e74bf9ba6a7b3b5dad7', 'k2', 'em_dd1kqwx2hn9bjxcs36dxr5xd');
INSERT INTO intent_keys VALUES ('4b63d8536d11f9966661b6ad8e0ccd34281993aaafa5f08a7daeaf25a0057c5a', 'k1', 'rpt_dd1kqvnk424ckkf19c14amy5');
INSERT INTO intent_keys VALUES ('4bd549430509d49a7e4e71bd92a706d4a91bc874b0b57855e81ddba97c3c67ff', 'k1', 'ntc_dd1mpxgqngc9z0nc0ttxdev7');
INSERT INTO intent_keys VALUES ('4c1846009ca5d9d8e2132ac3e7fb642ac1a6854127260f0487e156db7e08f22d', 'k1', 'ntc_dd1kqwarx38pq2bfhvdfzv8h');
INSERT INTO intent_keys VALUES ('4c5abffb15a1343d2d9f65605755d030f99d964240855bd262e3745dff32b5e0', 'k1', 'em_dd1mm3g0t7za1m9syjz35gdc');
INSERT INTO intent_keys VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'k2', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO intent_keys VALUES ('4d217ec71ed506544e3dddbdb39595b15b5b4b0b6462dfa2dc063a7e36adb067', 'k1', 'rpx_dd1kqz266afytetqgdt8ckbj');
INSERT INTO intent_keys VALUES ('4ebfdd529704583451dc547fc402b0d538eecd19b5ed98399e8b32110b16efaf', 'k2', 'em_dd1kqwasytdmqfc4kre0rezy');
INSERT INTO intent_keys VALUES ('4f0a608852f85a37638427ceab2b19a01cdf451323845471d667b363a77bfbe5', 'k1', 'rpx_dd1mpzfnyzahvf4scyy6y4h2');
INSERT INTO intent_keys VALUES ('5035e4e76b71ecd05f8b7e5b4ae227560806365cfc352d41b791e1e92be274fd', 'k1', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO intent_keys VALUES ('50ecca761d15e006cfb2ee7a16674d8befc8a95df219e24c384a62375224d159', 'k1', 'em_dd1kqwsbpkpy4snw1pw922er');
INSERT INTO intent_keys VALUES ('517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137', 'k2', 'ntc_dd1mpxhebm6xxf1zg733bs26');
INSERT INTO intent_keys VALUES ('528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade', 'k2', 'ann_dd1kqwdjkvm3cr21wzsjacrs');
INSERT INTO intent_keys VALUES ('52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6', 'k2', 'rpt_dd1kqyfcazn2b2wrr63mj8va');
INSERT INTO intent_keys VALUES ('5359677b50cc39cb8b42322fa9407b5affbae6964ff8403f394d57f0cff23cf4', 'k1', 'ntc_dd1kn0x463p9rm67mwmgsy0t');
INSERT INTO intent_keys VALUES ('55146faf26e64c72a5da7663103cbe6c25b35ee17076d6c6524ab648d2162800', 'k1', 'ntc_dd1kn1hqxtep9pvxgv6gan20');
INSERT INTO intent_keys VALUES ('5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5', 'k2', 'rpx_dd1mpzbyc5f6afygr0ndzama');
INSERT INTO intent_keys VALUES ('569bae4b9e9d61c6ad0128ad8a0a34d569aa2fe933f08f36b96a521c323621fd', 'k1', 'cmp_dd1kqw2sjk2x5tycrdmb3335');
INSERT INTO intent_keys VALUES ('56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782', 'k2', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO intent_keys VALUES ('5731ad9ecd9d3acbdf622001f109b71830bd04e1ea0afd87182801f14e6dc70c', 'k1', 'em_dd1kqz1r2zk4ny71ybsk54da');
INSERT INTO intent_keys VALUES ('57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0', 'k2', 'rpx_dd1kqyzs1vzz211g13tzka0b');
INSERT INTO intent_keys VALUES ('58703e70ed1d857891f6f4e5e08fc4f7127251435502cdc484358aaec5f2b7a1', 'k2', 'ntc_dd0yj0681pea2fhe2q82p138');
INSERT INTO intent_keys VALUES ('590d8a69c12f6ee84578bfaf36451bfa2d30186bd61a750f49af9cf0b2ad8c5b', 'k1', 'em_dd1kqx9xa5wj89kttzhnbc68');
INSERT INTO intent_keys VALUES ('59a901c7aa7d92cfbc5910044010740d1cfe5929987b17dfbf7265a0925778c7', 'k2', 'em_dd1kqz6nxy85hsa7ptmc0dwa');
INSERT INTO intent_keys VALUES ('5ba23a26316089bbc41d6887529eb5486367cb7b6bd76ad0bb33ad56b62a1e13', 'k1', 'ann_dd1kqw7z7kzb85ewnt3e8z6r');
INSERT INTO intent_keys VALUES ('5e29b54538275f2be6fa88f8309c168ca4e465a9a9e2cd199d3b73b9178ed8fb', 'k2', 'em_dd1kqxjetvsav7kekqkjyjex');
INSERT INTO intent_keys VALUES ('5e5d66d216e273030604c285008fa73a908082a43e2682b4933dfdb542034d1b', 'k1', 'ntc_dd1kqwyzc9zpvbq8y84fxrpq');
INSERT INTO intent_keys VALUES ('5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf', 'k2', 'rpx_dd1mpz80ndp3ez32yj7xgkwe');
INSERT INTO intent_keys VALUES ('5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb', 'k2', 'rnw_dd1kqwtkh7fvxrsj17z3txrs');
INSERT INTO intent_keys VALUES ('5fa4a415cc2de1ca6843aa8c6bcba35894eb2bafa1c06be0fb4e79dafe589d31', 'k1', 'em_dd1mpxg46bq95jfdy3v779yk');
INSERT INTO intent_keys VALUES ('5ffb9514bf6a4ec4250e2ba39518b91577dd7be02d82b1aceb2ace828f527a4e', 'k1', 'ntc_dd1kqxpssrb7arg67pagcamf');
INSERT INTO intent_keys VALUES ('608a15b4269724829a0e1ec6d8385d1631471eaaef7e138beef06703673a4e83', 'k2', 'em_dd1kqxh12dcq5fqv02ecd14c');
INSERT INTO intent_keys VALUES ('61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4', 'k2', 'plg_dd1kqxn02ac3n2k0tdfrjt4k');
INSERT INTO intent_keys VALUES ('63af7748a27b4de2b3af8c05e4708cf32aa93a4269eba4e867d59216248033e3', 'k1', 'em_dd1mpxh9p1wcg7xkg3j4d9ha');
INSERT INTO intent_keys VALUES ('641a708bd892a6b65749fdb68ab5f0921f8179a6136f68511865ef852562f4b0', 'k1', 'rpx_dd1kqys0s15ctp1et9q8gth3');
INSERT INTO intent_keys VALUES ('646c5f44f771ff6a2eacfe6d27cdaab425d8ccb4dd3e63d1ca48290b470ec249', 'k2', 'drv_dd1kqxanjry7c14mj1ea2fsq');
INSERT INTO intent_keys VALUES ('651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2', 'k2', 'ntc_dd1kn0w9azn7dx82qga0d305');
INSERT INTO intent_keys VALUES ('657cea2efee417920b6d0b8b8e1f5808feefcd08d067671471017d793cbdd677', 'k1', 'rnw_dd1kqwca23vmhb7cv3tq7jg9');
INSERT INTO intent_keys VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'k2', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO intent_keys VALUES ('67da6aefa1b2a99ab5add16c4436147b96a6d9ca5377284030c7b8d3d251316b', 'k1', 'drv_dd1kqw8dytdxzarm3pwjy3rw');
INSERT INTO intent_keys VALUES ('68e270b5311f3f5a254843ed21dc59a6f7e444d3f7ab1eb95c4d5b7aade2c67c', 'k1', 'ntc_dd1kn0yjgv340qm2xv7k8hvs');
INSERT INTO intent_keys VALUES ('6aa9ae246b1ba1836631f3efb488191bc9ce488e0f550b18f5054ad495f92ca9', 'k1', 'ann_dd1kqwexqmyhtbft9vxvp92s');
INSERT INTO intent_keys VALUES ('6ad372be52c1154e7f4843747cfa86d287582e96ba5cb7019cd4db96080718bc', 'k2', 'em_dd1kqxgb8p3tkdej5q17t5z8');
INSERT INTO intent_keys VALUES ('6bd238863cbb7555074fc0cbf00639e70bbf4961ffa5eea826a977938c27e5eb', 'k1', 'ntc_dd1mpxwaskvpmv0bdy1v2czr');
INSERT INTO intent_keys VALUES ('6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8', 'k2', 'ntc_dd1kn0v8dm7b33e16rjck1vz');
INSERT INTO intent_keys VALUES ('6d6524420fa5a3e71797d4bee26e1789db9b57eebf2e7eb64aba185112abac11', 'k2', 'rpx_dd1kqxy46ttv8jkqm370r78b');
INSERT INTO intent_keys VALUES ('6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66', 'k2', 'inv_dd1kqz1fsh3je6kg8j50q67n');
INSERT INTO intent_keys VALUES ('70228fc3a6897d8b3ea9019d7b15bab6c167fe22fc5e3eaa8c6eb002d550ec90', 'k1', 'rpx_dd1mpzbyc5f6afygr0ndzama');
INSERT INTO intent_keys VALUES ('702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b', 'k1', 'ntc_dd0yj01r65m72xny8a10d8kj');
INSERT INTO intent_keys VALUES ('70c56cbf0cc48b219482308f630ccc665f841137b13cce9f125fe7f1d8b4b026', 'k1', 'plg_dd1kqwxxdc3tvdhr7vbnyv3h');
INSERT INTO intent_keys VALUES ('7136911e8052df339428e7e644c917aee908eea4accabc6db96dd22065bb7422', 'k1', 'em_dd1mpxh9p1wcg7xkg3j4d9ha');
INSERT INTO intent_keys VALUES ('717a4afc268d30930f2f61bdabc3f34cd1c41ac0c6d468dcee47d1c7f3636844', 'k2', 'em_dd1mm3g0t7za1m9syjz35gdc');
INSERT INTO intent_keys VALUES ('734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0', 'k2', 'inv_dd1kqxbgedbnp9cjp3hax2at');
INSERT INTO intent_keys VALUES ('740ec97a247981519adb058153c2c7851238c924333494f4a8af114d6607cd3a', 'k1', 'dec_dd1kqvze0w2r91wank3wzn93');
INSERT INTO intent_keys VALUES ('7415d98307410bb4fda03eba3d3d221d8baf395194da057731cc93be05e03d25', 'k1', 'em_dd1mpxg46bq95jfdy3v779yk');
INSERT INTO intent_keys VALUES ('743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d', 'k2', 'ntc_dd1mpxgy3wcqys5qbsrf0b1h');
INSERT INTO intent_keys VALUES ('74501b3be66e89922fd6d1625a283e598536d92c03ae3cf12f9efe79532cbdf8', 'k1', 'drv_dd1kqwzvvq6wrnm1m9h91gr4');
INSERT INTO intent_keys VALUES ('75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881', 'k2', 'rpx_dd1kqyv76mexnvzbpbbmbzt0');
INSERT INTO intent_keys VALUES ('75768f49a05ca88b38ad7c9ae09f582e7947d03c833fcb057fc527f18e2e8a50', 'k1', 'ntc_dd1kn07gbptsx285bkrtmrwd');
INSERT INTO intent_keys VALUES ('77c51395754829406961321059c47dad1e8536c3e1e9017a0eec44ade0241bbe', 'k1', 'em_dd1mm3g0t7za1m9syjz35gdc');
INSERT INTO intent_keys VALUES ('7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9', 'k2', 'rpx_dd1mpxmg4vaprmz0fjzxk638');
INSERT INTO intent_keys VALUES ('78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585', 'k2', 'ntc_dd1mpxt746vs4btvkeg9xbqq');
INSERT INTO intent_keys VALUES ('795e1f20f0589fbe4be6a638a9829b9974051f44f3a80cb035a7610d3d75f4ec', 'k1', 'rpx_dd1kqyg6v9h17dqgwhb36sc5');
INSERT INTO intent_keys VALUES ('7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29', 'k2', 'ntc_dd1kn0y5k32gzk9rjw1fj7d1');
INSERT INTO intent_keys VALUES ('7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444', 'k2', 'ntc_dd1mpxgqngc9z0nc0ttxdev7');
INSERT INTO intent_keys VALUES ('7c5f7e1d54c6477229d5f7ef4dd1f55e8ed9c0c774b8563878fb14aa95901e44', 'k2', 'em_dd1kqxjetvsav7kekqkjyjex');
INSERT INTO intent_keys VALUES ('7cf6329c617023838fd878532095dde83d9345ccfdf89963574e80f43e50a133', 'k1', 'em_dd1kqxh12dcq5fqv02ecd14c');
INSERT INTO intent_keys VALUES ('7d67c98086b47de5d04d5afde54593933cacfa35943b1fc3043d5f5d9b0d3ed1', 'k2', 'em_dd1kqz1r2zk4ny71ybsk54da');
INSERT INTO intent_keys VALUES ('7e0f6924ffeaecc2fe74da505cc77750fb3aa96ac236d466f7125fa6aa7bfb45', 'k1', 'inv_dd1kqwsc28gv4gwd80a1rthd');
INSERT INTO intent_keys VALUES ('7ea9ba0c4d3909079de23f46b2e091c1d835c8d0a4a903b776b3cba38995886c', 'k1', 'ntc_dd1mpzjzyphs2wb095k3y68q');
INSERT INTO intent_keys VALUES ('7f5b9fe92e57ec8f988ff4dc53055a7d5429e025bcc415ca4121a0cd0d9a5a8d', 'k2', 'em_dd1kn03ggc74yzy7411ykepb');
INSERT INTO intent_keys VALUES ('806a52982e57c07b293d7a4502325c91e60f1519f12cd2f9fc3f349e193bfb01', 'k1', 'ntc_dd1mpxk5abempvsmdk5bj28z');
INSERT INTO intent_keys VALUES ('81bcfef9b0d7013a69617176d0e12ca733b51daaf8c481af482ee2f374733c95', 'k1', 'inv_dd1kqxbgedbnp9cjp3hax2at');
INSERT INTO intent_keys VALUES ('81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32', 'k1', 'ntc_dd0yj0681pea2fhe2q82p138');
INSERT INTO intent_keys VALUES ('81f5b45248634684c3a4b46ded97d8c3e93bd1d4e5ffd33043f2ec063e80be45', 'k2', 'em_dd1kqxbwfrr66s9adhn6vy4b');
INSERT INTO intent_keys VALUES ('8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c', 'k1', 'ntc_dd0yj065sydtdxbbkx26k0vh');
INSERT INTO intent_keys VALUES ('8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659', 'k2', 'ntc_dd1kqwyzc9zpvbq8y84fxrpq');
INSERT INTO intent_keys VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'k1', 'rnw_dd1kqwz257dpxagz4j7v64pn');
INSERT INTO intent_keys VALUES ('867dc00d1a21536537b036a25d90bba8e8792859bcf388951739350eb33797e9', 'k2', 'cmp_dd0yj0kam5y9tm738r81eehb');
INSERT INTO intent_keys VALUES ('86fb2aa603d1c2e6c1c51c05d8a67a6f6617d281d75df89c225bfcf33d308da2', 'k2', 'ntc_dd0yj01r65m72xny8a10d8kj');
INSERT INTO intent_keys VALUES ('882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2', 'k2', 'ntc_dd1kn1mb265k23nn9ejy7myt');
INSERT INTO intent_keys VALUES ('88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947', 'k2', 'rpt_dd1kn003xby3knsqmyzchfe1');
INSERT INTO intent_keys VALUES ('889d5c8d6452358a0c873ea516ab12b74123d163ce7adfddcc6c6d4ba61b7b8b', 'k1', 'em_dd1kqwcjegc57j7281nfdnt7');
INSERT INTO intent_keys VALUES ('892b171f12bf7da49f7a75bebb083220942b7f9d018a756431126d3f33caf59b', 'k1', 'ntc_dd1kqz02zsxp6k94ext6bqpn');
INSERT INTO intent_keys VALUES ('8a07f930058a09ecb57e90893db15889a5dee94da93879692aa97c4f9f2a044f', 'k1', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO intent_keys VALUES ('8adf88179098d196c1cb385ae3e0e4aa30545ce5249c338ab3191d9b73cf6924', 'k2', 'ntc_dd0yj065sydtdxbbkx26k0vh');
INSERT INTO intent_keys VALUES ('8ae6c86dc0bf20d0ec9f050c1d693583c1fac61cccce8e992dab60752efb4df3', 'k1', 'em_dd1kqxgb8p3tkdej5q17t5z8');
INSERT INTO intent_keys VALUES ('8b899537e5bff0e5b99175546b25d2d8120d2f79ede1e82b617bdabca1c9efe4', 'k1', 'ntc_dd1kn1mb265k23nn9ejy7myt');
INSERT INTO intent_keys VALUES ('8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b', 'k2', 'drt_dd1kqx9ngr8g1111z3yfz38c');
INSERT INTO intent_keys VALUES ('8c3fba7ed2ce71a55b9a0b0b550a3f46e7962f220dc7a2843e331493317c4e3c', 'k1', 'ntc_dd1mpxt746vs4btvkeg9xbqq');
INSERT INTO intent_keys VALUES ('8c639c297a42102fe437c169e182c4e3a4edef5549e8e7b84b951e2704d3fe37', 'k1', 'plg_dd1kqwbs3gxrs88teweftjdw');
INSERT INTO intent_keys VALUES ('8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526', 'k2', 'cmp_dd1kqz5txkh9hqz1akrfyane');
INSERT INTO intent_keys VALUES ('8c884e6f850e593485352e82caf0df8956862811717b6e6d31b3d981519c8ecd', 'k2', 'cmp_dd1mq03v6jaj1ms1q1x4xvch');
INSERT INTO intent_keys VALUES ('8cd7a4aef5b922bbccf12747f2b60cc421b824e5cd8b258c378e9ad2b1a63fc9', 'k2', 'em_dd1kqxgxaa8a8s0dgakm4chj');
INSERT INTO intent_keys VALUES ('8da753ffac618cbad123744f61cfd7ab7ebf422481cf4bbd30427064a27a3c9b', 'k1', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO intent_keys VALUES ('8f76a9b2d017dfaad375d661d27c75ce7cbddb5abe52afde2135b6f2116aa2c4', 'k1', 'ann_dd1mpxpp24rfk2myx7c8kahk');
INSERT INTO intent_keys VALUES ('8f9f735f62de944c526076539afcacee3aad3626c60d28a58b4c438da7c7264b', 'k1', 'rnw_dd1kqwtkh7fvxrsj17z3txrs');
INSERT INTO intent_keys VALUES ('90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151', 'k2', 'rpt_dd1kqvnk424ckkf19c14amy5');
INSERT INTO intent_keys VALUES ('958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935', 'k2', 'rpt_dd1mm3j1bdajbcagdz66f73w');
INSERT INTO intent_keys VALUES ('95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69', 'k2', 'plg_dd1kqx8924ff6kgasfaqy8vw');
INSERT INTO intent_keys VALUES ('96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a', 'k2', 'drv_dd1kqxanjry7c14mj1ea2fsq');
INSERT INTO intent_keys VALUES ('966f88f2c48757a4156e62c741109778cde48f11100e7b50d3fdddd161cf4318', 'k2', 'ntc_dd1mpy73tpr4p92kchyjhc74');
INSERT INTO intent_keys VALUES ('967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df', 'k2', 'ann_dd1kqw7z7kzb85ewnt3e8z6r');
INSERT INTO intent_keys VALUES ('96b69458e17d9d77c4e2353514f473893b6b8708f3fe94db7378ccaca96cf387', 'k1', 'ntc_dd1kqw29gyjet4kmwkr7skhh');
INSERT INTO intent_keys VALUES ('96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132', 'k2', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO intent_keys VALUES ('9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c', 'k2', 'ntc_dd1kqz02zsxp6k94ext6bqpn');
INSERT INTO intent_keys VALUES ('9f75e0e8af2783f5683c63aac47e537306d7908b675e20bf78e19756bf2dd277', 'k2', 'em_dd1kqxng6h7jya9v3h963np4');
INSERT INTO intent_keys VALUES ('9f8c67ee6aec08a586e0f595971efded76d0060afec5f1c55e2375c0cea25e24', 'k1', 'ntc_dd1kn0z1rn0jqx0349ypnck4');
INSERT INTO intent_keys VALUES ('a04d9ddb31be1e3017b8e2668ca3cbc35e723c94cea7a430d41ae4b226c58f99', 'k1', 'ntc_dd1kn0w9azn7dx82qga0d305');
INSERT INTO intent_keys VALUES ('a198b97589a3547ac440a562fa3ae2f801dc96f41035661221013439c225aa9f', 'k1', 'em_dd1kqxgb8p3tkdej5q17t5z8');
INSERT INTO intent_keys VALUES ('a258f22c18cdcb7ad36f9fe543c1e9e40969671f90e8ca471e01c7754db5c8e2', 'k2', 'rpx_dd1kqysfewq7wy3jc9r7wvt9');
INSERT INTO intent_keys VALUES ('a2ca4c4278a251c38dc27dbd87b4b2b71df40fe529a5c9efb73aec14edb1384c', 'k2', 'ntc_dd1kqxkm1k07n2xrj5nw537c');
INSERT INTO intent_keys VALUES ('a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685', 'k2', 'rpt_dd1kqvk7hs3603jcbkvbd65x');
INSERT INTO intent_keys VALUES ('a4a09076a7fac8c2d15c22b7546f741e0adc13221be0a923f29d845d03b6d0a4', 'k1', 'rpt_dd1kqybx2r0ewdjav4tz06yf');
INSERT INTO intent_keys VALUES ('a6276a7cd0d701caf89b31b03587c1e419b7583cf7cdf5183cdb51d0b2070b77', 'k2', 'em_dd1kqxng6h7jya9v3h963np4');
INSERT INTO intent_keys VALUES ('a692b9672d4f990043cb0a71d2865f3c9515d49d683e6fa7742de1e2645c49e0', 'k1', 'ntc_dd1kqx2mra8kwnr4mmwpy4dz');
INSERT INTO intent_keys VALUES ('a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c', 'k2', 'ntc_dd1kn18dtex67wdkxrkf8b68');
INSERT INTO intent_keys VALUES ('a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1', 'k2', 'cmp_dd1kqw2sjk2x5tycrdmb3335');
INSERT INTO intent_keys VALUES ('a7669d13c606fe52c36dd367be0f540558e276f60082def46c8521cb4a19a531', 'k1', 'em_dd1kqz1r2zk4ny71ybsk54da');
INSERT INTO intent_keys VALUES ('a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc', 'k1', 'rpx_dd0yj055csspscjx69gd2dmw');
INSERT INTO intent_keys VALUES ('aa09e6b4368a4c5e240bc160affe86ec8e7df2866da86c9f242b1fa5d35d3d80', 'k1', 'em_dd1kqx3majan1p2nt2cqehe3');
INSERT INTO intent_keys VALUES ('aa7de2d3ba8aeabb193c3081ad7b9e8d0a7e12f542d801bbf17434c2a75d0a20', 'k1', 'rpx_dd1mpxmg4vaprmz0fjzxk638');
INSERT INTO intent_keys VALUES ('ab6628f985c4e5e02151dd4b380d4502d793766b836e0b5e4d6a906a094b8ac6', 'k2', 'ntc_dd1mq05wefsq6a7h5zq3djqg');
INSERT INTO intent_keys VALUES ('ac5764b9ffd2057a49e2ed08809324ad23614a9f8200fc6dfb24766ac31e59ac', 'k1', 'em_dd1kqxgxaa8a8s0dgakm4chj');
INSERT INTO intent_keys VALUES ('ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6', 'k2', 'ntc_dd1mpzjzyphs2wb095k3y68q');
INSERT INTO intent_keys VALUES ('acb64c160164d449e6a04f578d3cff2013e634e978a8b768fa8663b69ed1f3ec', 'k1', 'rpx_dd1kqxy46ttv8jkqm370r78b');
INSERT INTO intent_keys VALUES ('aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31', 'k1', 'cmp_dd0yj0kam5y9tm738r81eehb');
INSERT INTO intent_keys VALUES ('af5d413041e8efb6a3640ec88b5b34052763fea3369210c8398c48a5e84891f4', 'k2', 'ntc_dd1kn07gbptsx285bkrtmrwd');
INSERT INTO intent_keys VALUES ('affdd29573295bd7f359b71ffc9c1d058adf94bbe6f95dbb7e335edca5521695', 'k1', 'ntc_dd1kqx2mra8kwnr4mmwpy4dz');
INSERT INTO intent_keys VALUES ('b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b', 'k2', 'drv_dd1kqvy0hk0hwbnxtyrsws17');
INSERT INTO intent_keys VALUES ('b33a09b428d861ddf4807544eb6ff59b49fa253749e5afdeec9e193343b67703', 'k2', 'ntc_dd1mpxwaskvpmv0bdy1v2czr');
INSERT INTO intent_keys VALUES ('b340c8e466ed94b6c217fe7e40ed7246b516552e27d168f4fdc073d30419b2d4', 'k1', 'ntc_dd1mpxhebm6xxf1zg733bs26');
INSERT INTO intent_keys VALUES ('b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff', 'k2', 'ntc_dd1kqw2d7403cbypmegwyv1x');
INSERT INTO intent_keys VALUES ('b3c06d3958c3e5a54a67c3e91424b1545ae4c1dc719fadcf00b36c2c0652bd14', 'k2', 'em_dd1kqxgb8p3tkdej5q17t5z8');
INSERT INTO intent_keys VALUES ('b477fe84b128184270eb72408163fcbff3025ccba0680acff54bc56e5a3bea78', 'k1', 'cmp_dd1kqz2czjkjzw41pd2qdegr');
INSERT INTO intent_keys VALUES ('b4c105cdd0a53461c6d538af8ecaeab970683e7e246fd3ad7ab55a740a1161ec', 'k1', 'rnw_dd1kqwbadbwbefxp551jmyxt');
INSERT INTO intent_keys VALUES ('b51d78befe98a2397f702ca6453b68252b0c3ff98974d0d31931c7133dd0a5a4', 'k2', 'em_dd1kqx3majan1p2nt2cqehe3');
INSERT INTO intent_keys VALUES ('b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619', 'k2', 'plg_dd1kqvzcsndjnq1624dyxrvb');
INSERT INTO intent_keys VALUES ('b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6', 'k2', 'rnw_dd1kqwca23vmhb7cv3tq7jg9');
INSERT INTO intent_keys VALUES ('b6dc30145f8f4afd2f34b86e2c5fa17ec463cd5bd7d31873ac659826da90940c', 'k2', 'rpx_dd15k2x59e219tp9k7r3gbka');
INSERT INTO intent_keys VALUES ('b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12', 'k2', 'ntc_dd1kqz2rtdhph8w8apdg0yg5');
INSERT INTO intent_keys VALUES ('b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce', 'k2', 'ntc_dd1kqvhfdkmtda5gf8k21943');
INSERT INTO intent_keys VALUES ('b8fc1182bd61ad475b440bbd82b6907cf7daf341e06352c336a924c541905306', 'k2', 'rpx_dd0yj055csspscjx69gd2dmw');
INSERT INTO intent_keys VALUES ('b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66', 'k2', 'cmp_dd1kqw6pq2a4t0sd4nj1qtdv');
INSERT INTO intent_keys VALUES ('ba611950c4dc144109d0b28582069d0ea2fa13ec2cf524eab191dbf1528487c3', 'k2', 'rpx_dd0yj03v83z7erdvhskc6ddm');
INSERT INTO intent_keys VALUES ('baf3d6541911679839c861660fab3cd88e038e243428cd5787f367f0472b0633', 'k2', 'ann_dd1kqwexqmyhtbft9vxvp92s');
INSERT INTO intent_keys VALUES ('bb33dcae97e8cc029305d32d3baf56c6a717bf63287cf56b90955396a907822a', 'k1', 'em_dd1kqwf8hnk8ehd7amcj3we3');
INSERT INTO intent_keys VALUES ('bb4081ab4932b81b8b888d493c77ff195290dab697f46eb354bb128e620cff88', 'k1', 'ntc_dd1mpybf2za5kp4mwc23ag05');
INSERT INTO intent_keys VALUES ('bb78a4616a5052dd8eedc6e46fb97685e64258f8c2316b2b3590ae4acea3acd9', 'k2', 'em_dd1kqx9xa5wj89kttzhnbc68');
INSERT INTO intent_keys VALUES ('bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a', 'k2', 'drv_dd1kqw8dytdxzarm3pwjy3rw');
INSERT INTO intent_keys VALUES ('bcd6407e17f9c5d89cdce5f25324a4fbfd5a0860ac3c04a889cce1b2f2db3806', 'k2', 'em_dd1kqwx2hn9bjxcs36dxr5xd');
INSERT INTO intent_keys VALUES ('bed19ca0c0c9a208812c54af32ede2cb2fb6f4144f349619614f587a2270fa8a', 'k1', 'em_dd1kqxp28n9gg73sp5rc5cfs');
INSERT INTO intent_keys VALUES ('bef76ca6bb55c46f140b2d607604397151aef928d5856aed68e823d32b1cbdf8', 'k1', 'ntc_dd1kqxkm1k07n2xrj5nw537c');
INSERT INTO intent_keys VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'k2', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO intent_keys VALUES ('c1e16f4c63da3dcfee53b5ad8d5a7457c05937c87b4f0ecbdd4e670657885ca6', 'k2', 'em_dd1kqxp28n9gg73sp5rc5cfs');
INSERT INTO intent_keys VALUES ('c20c4804bff032d0591e151a3f775e7c46777e871b088963ffedb4a6d4a65708', 'k2', 'em_dd1kqxh12dcq5fqv02ecd14c');
INSERT INTO intent_keys VALUES ('c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b', 'k2', 'ntc_dd1mq0365j86v79gxwdqn02w');
INSERT INTO intent_keys VALUES ('c2d1d7e1c4d095afb8767c9bdeba7480fc4612dcd8d6020fe5796bef9a31ede3', 'k1', 'drv_dd1kqxanjry7c14mj1ea2fsq');
INSERT INTO intent_keys VALUES ('c3f4a74d150079b3f5b3bec16f071cb6008e9fe9356f0d1f0e048fea6a0657d4', 'k2', 'ntc_dd1kqx2mra8kwnr4mmwpy4dz');
INSERT INTO intent_keys VALUES ('c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc', 'k2', 'ntc_dd1kn0zccdpvnk4h95hgckaq');
INSERT INTO intent_keys VALUES ('c6cccb95eff8171cd5da01f01279cd9e74981e8c091c2e15e6217afb01c70cf5', 'k1', 'em_dd1kqx3majan1p2nt2cqehe3');
INSERT INTO intent_keys VALUES ('c769c3dc618cbe6835dec1e60e4bca0ef08a0e041f5a79c91ab7fc8feeb8f299', 'k1', 'drt_dd1kqx9ngr8g1111z3yfz38c');
INSERT INTO intent_keys VALUES ('c82c6af348b88b61d1690c2ad3611947e05beca4330d480517506d838e965a80', 'k1', 'drt_dd1kqvv5nrafqqperv754tc9');
INSERT INTO intent_keys VALUES ('c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce', 'k1', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf');
INSERT INTO intent_keys VALUES ('c9f2e7ba699285c60dc15b804c862f25782e3e628bf095dffeda73e780a77b8f', 'k1', 'inv_dd1kqxbgedbnp9cjp3hax2at');
INSERT INTO intent_keys VALUES ('ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005', 'k2', 'drt_dd1kqvv5nrafqqperv754tc9');
INSERT INTO intent_keys VALUES ('ca879364b23cdf4068c194cb78e6a055dee1d7475c2ef7121bb7bf1d066f947c', 'k2', 'rpx_dd0yj00jak3fd899wk30mz0v');
INSERT INTO intent_keys VALUES ('cd615d05aedd3dbccb4796273d8b8a3ffaad2f0df6a8fa36c549ac059940ef4a', 'k1', 'rpx_dd1kqyv76mexnvzbpbbmbzt0');
INSERT INTO intent_keys VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'k2', 'rnw_dd1kqwbadbwbefxp551jmyxt');
INSERT INTO intent_keys VALUES ('ce21b0e922fa4e2472a377e7e5bc5707162065cc57bb00d5f6cb5304967838b0', 'k2', 'em_dd1kqwsbpkpy4snw1pw922er');
INSERT INTO intent_keys VALUES ('ce3f8217688da0b3954501fe42ac452dab96aaf53d5c19b52c2414e42380962e', 'k1', 'ntc_dd1mm3e38ga1ghgx1de0cx2q');
INSERT INTO intent_keys VALUES ('cec9972a8b6349f1fcf0553116c997163a0909bdb045991e3ac55bc09a271176', 'k1', 'em_dd1kqxjetvsav7kekqkjyjex');
INSERT INTO intent_keys VALUES ('cf12f8617c33c586dc7c488790682053d17e06c10dc4f32a49dc3f551af64710', 'k1', 'cmp_dd1kqw6pq2a4t0sd4nj1qtdv');
INSERT INTO intent_keys VALUES ('cfda964d7afc43318648a8df0a24c0c01a8e230a2287d7b0f858a3c07873ea7e', 'k1', 'rpx_dd1kqyxkdhka9rhcmbptsx2e');
INSERT INTO intent_keys VALUES ('d140113ebd3b94937c62883830d391106a495d848bbfdbb8740f5296826b6ee0', 'k2', 'rpx_dd1kqyg6v9h17dqgwhb36sc5');
INSERT INTO intent_keys VALUES ('d16c11a59f882077e20053bf37a1ef434dc05a6fa5f3cafba5a59bf823b56c4c', 'k1', 'inv_dd1kqvzaqm839npef1hvnh6n');
INSERT INTO intent_keys VALUES ('d312e6dfb21a6292728b71fac842ceebe803764d9d343e9d8f24a765fdb9f1ea', 'k1', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO intent_keys VALUES ('d399c2cf2fe42ee8443e7dc9c8d4d0801dbfd4010eab749f79bace5df064cc5c', 'k1', 'ntc_dd1mq05wefsq6a7h5zq3djqg');
INSERT INTO intent_keys VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'k1', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO intent_keys VALUES ('d60a0430c4c411495f77a5536bc014c69a5be75ae9b2fc55ab1852b0fda222cd', 'k1', 'em_dd1kqz2h6mqdnk18pxafsb33');
INSERT INTO intent_keys VALUES ('d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c', 'k1', 'ntc_dcvnt01d8kgscmkr83cmzswp');
INSERT INTO intent_keys VALUES ('d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf', 'k2', 'rpt_dd1kqybx2r0ewdjav4tz06yf');
INSERT INTO intent_keys VALUES ('d8ccd3545073c21a571f3b8cc749c148404f80955213133f95948a1d2c52d798', 'k1', 'em_dd1kqwasytdmqfc4kre0rezy');
INSERT INTO intent_keys VALUES ('d98b676bf516ccbb4ee43eca1f5d735be145a5403139f8ddcbaf5d044cba3630', 'k1', 'drt_dd1kqwdxqcztk3hscnt2ab3j');
INSERT INTO intent_keys VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'k2', 'rnw_dd1kqwz257dpxagz4j7v64pn');
INSERT INTO intent_keys VALUES ('d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3', 'k2', 'ntc_dd1mpxk5abempvsmdk5bj28z');
INSERT INTO intent_keys VALUES ('da0aa9080f4b9fcbbe964a80beb9c3c97fa30cac5f3192bfaffa32aa5b9951c0', 'k1', 'ntc_dd1kn0y5k32gzk9rjw1fj7d1');
INSERT INTO intent_keys VALUES ('da8b8378ca4c5d5eb5222fe4cdb1521c61e8e58d0b487a8d91823746825c986c', 'k1', 'drv_dd1kqxanjry7c14mj1ea2fsq');
INSERT INTO intent_keys VALUES ('dc09d94c0c9db1b624eb92afbd2c854700477905d016e5e707105af0c9deab7e', 'k2', 'inv_dd1kqxbgedbnp9cjp3hax2at');
INSERT INTO intent_keys VALUES ('dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28', 'k2', 'inv_dd1kqwsc28gv4gwd80a1rthd');
INSERT INTO intent_keys VALUES ('dce3213c1a00538f93f26a9138f23b648e58f6d25a67db77582bc823a32f8bda', 'k1', 'rpt_dd1kqyf0fysak409mdy88egw');
INSERT INTO intent_keys VALUES ('ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d', 'k2', 'ntc_dd1kqx2mra8kwnr4mmwpy4dz');
INSERT INTO intent_keys VALUES ('ddf433eb2d531cb81d5afc481a49609aad8d39fc8921f2cf5eabcdc9ed1c1bf0', 'k1', 'rpx_dd1kqyzs1vzz211g13tzka0b');
INSERT INTO intent_keys VALUES ('dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e', 'k2', 'ann_dd1mpxpp24rfk2myx7c8kahk');
INSERT INTO intent_keys VALUES ('dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4', 'k2', 'inv_dd1kqwcdf8z0zb3nycvw0vz5');
INSERT INTO intent_keys VALUES ('e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a', 'k1', 'rpx_dd0yj03v83z7erdvhskc6ddm');
INSERT INTO intent_keys VALUES ('e0683954a28defe986ea4a2bf31f885d3836018f8c5d7a50dc0a575a66654036', 'k2', 'em_dd1kqxp28n9gg73sp5rc5cfs');
INSERT INTO intent_keys VALUES ('e188394995d4706d9b0fc13e10139ee25eae0f02008f1299c61265c1319cead7', 'k1', 'plg_dd1kqx8924ff6kgasfaqy8vw');
INSERT INTO intent_keys VALUES ('e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e', 'k2', 'drv_dd1kqwzvvq6wrnm1m9h91gr4');
INSERT INTO intent_keys VALUES ('e30f479a5f10624c36f02b2b5c3d61bba56c8bae0d8e31639e42fe1303ccaa19', 'k1', 'ntc_dd1kn0zccdpvnk4h95hgckaq');
INSERT INTO intent_keys VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'k1', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO intent_keys VALUES ('e7c7c54bd0c0e9673bd83ce9d95d94bc6a5cf97e7ce1ff417651d10351819ebb', 'k1', 'em_dd1kqxgxaa8a8s0dgakm4chj');
INSERT INTO intent_keys VALUES ('e7ebd823928509cd3590fb41e58be429be2dc0dfc91e3d6fe20f92f335842f34', 'k1', 'em_dd1kqwx2hn9bjxcs36dxr5xd');
INSERT INTO intent_keys VALUES ('ea49099adb1632fd8964c35aa4fe0ed652588357a101c2890fcc4089fd76a8ad', 'k1', 'em_dd1kqxbwfrr66s9adhn6vy4b');
INSERT INTO intent_keys VALUES ('ea5b5a41626696b84b3adecc0f74c69d2f7029c9ab0e15e6f267b963c3e00c83', 'k1', 'em_dd1kn03ggc74yzy7411ykepb');
INSERT INTO intent_keys VALUES ('ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5', 'k2', 'rnw_dd1kqw3347b0wwwk7sdt8nx5');
INSERT INTO intent_keys VALUES ('eae3be27f5d43ff9562f898d599b2d3c4c09a54dba99ce327cb69d488b47d0dc', 'k1', 'em_dd1kqwrbdca8d2mh16639jh8');
INSERT INTO intent_keys VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'k2', 'rnw_dd1kqwca23vmhb7cv3tq7jg9');
INSERT INTO intent_keys VALUES ('ebef718a3d4d53732cea76420b8391af9db3c9ab0571ff7f1829e40304ba82a0', 'k1', 'rpt_dd1kn003xby3knsqmyzchfe1');
INSERT INTO intent_keys VALUES ('ec3dae19d4e57cdab51f4a0b6a00be24b98fd9b493134d327845bc995241602f', 'k1', 'em_dd1kqx9xa5wj89kttzhnbc68');
INSERT INTO intent_keys VALUES ('ecfb38719188de907a9efdf93637545c8507c33d8e0eb63e87d73226320b9ccf', 'k2', 'ntc_dd0yj015wm8ry88vr6d26bw9');
INSERT INTO intent_keys VALUES ('ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9', 'k2', 'rpx_dd1kqyxkdhka9rhcmbptsx2e');
INSERT INTO intent_keys VALUES ('edc5c2ea50a1c82845ac049097a176edf9ec62967b005af6c52a37a046adc27f', 'k2', 'cmp_dd1mq010xqdtkcnh34tnn1gg');
INSERT INTO intent_keys VALUES ('ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6', 'k2', 'ntc_dd1kqw29gyjet4kmwkr7skhh');
INSERT INTO intent_keys VALUES ('ee81213d3f52fc3b8988be68f19da89adff1be116b4a88aecbd3e1a3299bf115', 'k1', 'em_dd1kqwsbpkpy4snw1pw922er');
INSERT INTO intent_keys VALUES ('f019f1759bd34946881d3a263b7fbf46d6237b719754793792f0b1041c436678', 'k1', 'ntc_dd1mpxg5hgqn1tyc9qsdcajj');
INSERT INTO intent_keys VALUES ('f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743', 'k2', 'rpt_dd1kqyf0fysak409mdy88egw');
INSERT INTO intent_keys VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'k2', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO intent_keys VALUES ('f34406c6f0f33780c9de9ffea45b1627041273e69251aeb7d5fef16834cbf5a0', 'k2', 'em_dd1kqwsbpkpy4snw1pw922er');
INSERT INTO intent_keys VALUES ('f41919186ad7b8f004b1a25a0cd96ce71f8e6c8cc2d002d9f0a4ec7a03d21dfd', 'k1', 'em_dd1kqz6nxy85hsa7ptmc0dwa');
INSERT INTO intent_keys VALUES ('f549f3f6c8f53eb5e2d2b17342f2edbb2df68e2db3d30a3dc92d4bf261004f6f', 'k1', 'ntc_dd1mpy73tpr4p92kchyjhc74');
INSERT INTO intent_keys VALUES ('f57b1765a77cb93d1e23c21fe7694dcdca3379084d3286350f9862a887d7a776', 'k2', 'em_dd1kqz1r2zk4ny71ybsk54da');
INSERT INTO intent_keys VALUES ('f5dade3e8cfefbf535246f2884db03e9f61cdf9bd53d65ce951672aa6469fecd', 'k2', 'em_dd1kqxgxaa8a8s0dgakm4chj');
INSERT INTO intent_keys VALUES ('f6d719df96948fe003ea731f17f66d1659cff16bd1df87bd5415724eb9527c6a', 'k1', 'ntc_dd1kn0tx2fjqbckpjz5c5w7a');
INSERT INTO intent_keys VALUES ('f750277000cd7ee395e96725419b46e07578eb35cae1735eb6b78a5c4464b664', 'k1', 'em_dd1kqz2h6mqdnk18pxafsb33');
INSERT INTO intent_keys VALUES ('f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e', 'k2', 'ntc_dd1kn1qmwa4hkztp9tbze9ja');
INSERT INTO intent_keys VALUES ('f929e502c99288bae409519b85ab9b6ac4eeebbf7b7edd65d8e2dc5581c48ae1', 'k1', 'cmp_dd1mq010xqdtkcnh34tnn1gg');
INSERT INTO intent_keys VALUES ('f9d00fb763e841635c9aa9aacf4d76bd8446feee2c3a0008f88eb0ab450a3a0f', 'k2', 'drt_dd1kqx9ngr8g1111z3yfz38c');
INSERT INTO intent_keys VALUES ('f9e6cdd315258132d6854c60c5023d547179b0bd9961caca1e44999cbdb7bec6', 'k1', 'rnw_dd1kqwz257dpxagz4j7v64pn');
INSERT INTO intent_keys VALUES ('fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb', 'k2', 'ntc_dd1kn07gbptsx285bkrtmrwd');
INSERT INTO intent_keys VALUES ('fa2845d6acf65c5f10a20e174fa742233744d695f66dad59eb90279494658aff', 'k1', 'em_dd1kqwrbdca8d2mh16639jh8');
INSERT INTO intent_keys VALUES ('fb24f6a6a73d26561f3f15de269e91204eaba6b1630494736af9632cb432dcac', 'k1', 'rpt_dd1kqvk7hs3603jcbkvbd65x');
INSERT INTO intent_keys VALUES ('fb5f349f00fa8630a52423f500a00d846699b056d117419dc5c626069192ba05', 'k1', 'em_dd1kqxng6h7jya9v3h963np4');
INSERT INTO intent_keys VALUES ('fb94810c954d4c58a90c161b3b34863e5f3f03784d18b2417c0f5c397bf69c56', 'k1', 'ntc_dd1kn0xjps81prgtms7y3xt0');
INSERT INTO intent_keys VALUES ('fd174ea9bfba7892a0e01f6589af09961250bc2efe6ba97744e1ac1693fb6234', 'k1', 'ntc_dd1kn1qmwa4hkztp9tbze9ja');
INSERT INTO intent_keys VALUES ('fe047fe95317acf3ed2d00d0948957914c1dd77a1160f6899d42bac95f982599', 'k1', 'ntc_dd1kn0v8dm7b33e16rjck1vz');
INSERT INTO intent_keys VALUES ('ff5102c619f801678bb913ba0fe39aeee2aaba244b8daa124b3fd5d44bb0777f', 'k1', 'drt_dd1kqx9ngr8g1111z3yfz38c');

-- letters: outbox_id, body
INSERT INTO letters VALUES ('ntc_dd0yj065sydtdxbbkx26k0vh', '{"content":{"subject":"The mail \"unknown\"","text":"Good news."},"to":{"email":"unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0yj0681pea2fhe2q82p138', '{"content":{"subject":"The mail \"unknown_then_sent\"","text":"Good news."},"to":{"email":"unknown-then-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0yj015wm8ry88vr6d26bw9', '{"content":{"subject":"The mail \"unknown_then_not_sent\"","text":"Good news."},"to":{"email":"unknown-then-not-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0yj01r65m72xny8a10d8kj', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0yj03v83z7erdvhskc6ddm', '{"attachments":1,"content":{"subject":"The report \"dead_recipient\"","text":"See the attachment."},"to":{"email":"dead-recipient@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0yj053e8ahv82kfa9t71w8', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0yj055csspscjx69gd2dmw', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0yj00jak3fd899wk30mz0v', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd0yj0kam5y9tm738r81eehb', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd0yj0gjrj3p3k0cq1cnp3cf', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd15k2x59e219tp9k7r3gbka', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1kn003xby3knsqmyzchfe1', '{"attachments":1,"content":{"subject":"The report \"shadowed\"","text":"See the attachment."},"to":{"email":"shadowed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn07gbptsx285bkrtmrwd', '{"content":{"subject":"The mail \"club_intent\"","text":"Good news."},"to":{"email":"club-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kn03ggc74yzy7411ykepb', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"club_email\"","text":"Good news."},"to":{"email":"club-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0x6q7kk43ffanwrhzf0', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0zccdpvnk4h95hgckaq', '{"content":{"subject":"The mail \"sent\"","text":"Good news."},"to":{"email":"sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0x463p9rm67mwmgsy0t', '{"content":{"subject":"The mail \"sent_scheduled\"","text":"Good news."},"to":{"email":"sent-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0w9azn7dx82qga0d305', '{"content":{"subject":"The mail \"sent_sent\"","text":"Good news."},"to":{"email":"sent-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0yjgv340qm2xv7k8hvs', '{"content":{"subject":"The mail \"sent_delayed\"","text":"Good news."},"to":{"email":"sent-delayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0xjps81prgtms7y3xt0', '{"content":{"subject":"The mail \"sent_delivered\"","text":"Good news."},"to":{"email":"sent-delivered@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0v8dm7b33e16rjck1vz', '{"content":{"subject":"The mail \"sent_failed\"","text":"Good news."},"to":{"email":"sent-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0z1rn0jqx0349ypnck4', '{"content":{"subject":"The mail \"sent_suppressed\"","text":"Good news."},"to":{"email":"sent-suppressed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0tx2fjqbckpjz5c5w7a', '{"content":{"subject":"The mail \"sent_bounced\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn0y5k32gzk9rjw1fj7d1', '{"content":{"subject":"The mail \"sent_complained\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn18dtex67wdkxrkf8b68', '{"content":{"subject":"The mail \"suppressed\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn1ecx8sac57j0916vg6r', '{"content":{"subject":"The mail \"failed\"","text":"Good news."},"to":{"email":"failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn1qmwa4hkztp9tbze9ja', '{"content":{"subject":"The mail \"expired\"","text":"Good news."},"to":{"email":"expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn1hqxtep9pvxgv6gan20', '{"content":{"subject":"The mail \"canceled\"","text":"Good news."},"to":{"email":"canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn1hcs2gwa1v6zs8tgef9', '{"content":{"subject":"The mail \"replayed\"","text":"Good news."},"to":{"email":"replayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kn1mb265k23nn9ejy7myt', '{}');
INSERT INTO letters VALUES ('rpt_dd1kqvk7hs3603jcbkvbd65x', '{"attachments":1,"content":{"subject":"The report \"bound_sent\"","text":"See the attachment."},"to":{"email":"bound-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1kqvnk424ckkf19c14amy5', '{"attachments":1,"content":{"subject":"The report \"bound_unknown\"","text":"See the attachment."},"to":{"email":"bound-unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('drv_dd1kqvy0hk0hwbnxtyrsws17', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"demo-visitor@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd1kqvv5nrafqqperv754tc9', '{"data":{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234","submittedAt":"10 January 2027, 08:06 UTC"},"replyTo":{"email":"demo-visitor@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd1kqvzcsndjnq1624dyxrvb', '{"data":{"amount":"EUR 49.90","beneficiary":"The library","donorName":"Ada","pledgedOn":"10 January 2027","reference":"req_7k8s7v0jbrvpb2vkeavgsxqfp0"},"to":{"email":"pledged@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('dec_dd1kqvze0w2r91wank3wzn93', '{"data":{"applicantName":"Ada","decision":"accepted","message":"Welcome.","programme":"Mentoring"},"to":{"email":"decided@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('inv_dd1kqvzaqm839npef1hvnh6n', '{"data":{"acceptUrl":"https://www.example.org/invitations/cf2b536d11276de05a2749f0d649d19c","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"invited@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqw2d7403cbypmegwyv1x', '{"content":{"subject":"The mail \"letter_adopted\"","text":"Good news."},"to":{"email":"letter-adopted@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqw29gyjet4kmwkr7skhh', '{"content":{"subject":"The mail \"letter_mended\"","text":"Good news."},"to":{"email":"letter-mended@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd1kqw2sjk2x5tycrdmb3335', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd1kqw6pq2a4t0sd4nj1qtdv', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd1kqw7z7kzb85ewnt3e8z6r', '{"content":{"subject":"The mail \"announced\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd1kqw3347b0wwwk7sdt8nx5', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd1kqwdjkvm3cr21wzsjacrs', '{"content":{"subject":"The mail \"unsubscribed\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd1kqwexqmyhtbft9vxvp92s', '{"content":{"subject":"The mail \"purged\"","text":"Good news."},"to":{"email":"purged@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqwarx38pq2bfhvdfzv8h', '{"content":{"subject":"The mail \"bare_intent\"","text":"Good news."},"to":{"email":"bare-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqwf8hnk8ehd7amcj3we3', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_email\"","text":"Good news."},"to":{"email":"bare-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqwcjegc57j7281nfdnt7', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_one\"","text":"Good news."},"to":{"email":"bare-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqwasytdmqfc4kre0rezy', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_other\"","text":"Good news."},"to":{"email":"bare-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd1kqwbs3gxrs88teweftjdw', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"10 January 2027","reference":"req_q9451qje1wj4mnt81g1px8r2jg"},"to":{"email":"bare-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd1kqw8dytdxzarm3pwjy3rw', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"bare-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd1kqwdxqcztk3hscnt2ab3j', '{"data":{"email":"bare-demo@example.com","name":"Ada","submittedAt":"10 January 2027, 08:06 UTC"},"replyTo":{"email":"bare-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd1kqwcdf8z0zb3nycvw0vz5', '{"data":{"acceptUrl":"https://www.example.org/invitations/862bf418b2435085cfc904cd28a4bd88","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"bare-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd1kqwca23vmhb7cv3tq7jg9', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"12 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal"},"to":{"email":"bare-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd1kqwbadbwbefxp551jmyxt', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"14 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal_waiting"},"to":{"email":"bare-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqwyzc9zpvbq8y84fxrpq', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"shop-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqwsbpkpy4snw1pw922er', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_email\"","text":"Good news."},"to":{"email":"shop-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqwrbdca8d2mh16639jh8', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_one\"","text":"Good news."},"to":{"email":"shop-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqwx2hn9bjxcs36dxr5xd', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_other\"","text":"Good news."},"to":{"email":"shop-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd1kqwxxdc3tvdhr7vbnyv3h', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"10 January 2027","reference":"req_84e3ggakrecq8a4zgbdvq3jfw4"},"to":{"email":"shop-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd1kqwzvvq6wrnm1m9h91gr4', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"shop-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd1kqwsabyv8086pkycp27vq', '{"data":{"email":"shop-demo@example.com","name":"Ada","submittedAt":"10 January 2027, 08:06 UTC"},"replyTo":{"email":"shop-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd1kqwsc28gv4gwd80a1rthd', '{"data":{"acceptUrl":"https://www.example.org/invitations/21ccff8237e0d671b765e1cd64535e10","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"shop-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd1kqwtkh7fvxrsj17z3txrs', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"12 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal"},"to":{"email":"shop-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd1kqwz257dpxagz4j7v64pn', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"14 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal_waiting"},"to":{"email":"shop-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqx2mra8kwnr4mmwpy4dz', '{"content":{"subject":"The mail \"blog_intent\"","text":"Good news."},"to":{"email":"blog-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqx3majan1p2nt2cqehe3', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_email\"","text":"Good news."},"to":{"email":"blog-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqxbwfrr66s9adhn6vy4b', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_one\"","text":"Good news."},"to":{"email":"blog-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqx9xa5wj89kttzhnbc68', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_other\"","text":"Good news."},"to":{"email":"blog-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd1kqx8924ff6kgasfaqy8vw', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"10 January 2027","reference":"req_q13fa5dj6ac3gnf8k5j6687fg4"},"to":{"email":"blog-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd1kqxanjry7c14mj1ea2fsq', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"blog-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd1kqx9ngr8g1111z3yfz38c', '{"data":{"email":"blog-demo@example.com","name":"Ada","submittedAt":"10 January 2027, 08:06 UTC"},"replyTo":{"email":"blog-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd1kqxbgedbnp9cjp3hax2at', '{"data":{"acceptUrl":"https://www.example.org/invitations/0b7118b06fad9793602ec7b20be89ab3","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"blog-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd1kqxececfxzpkszb19zcwq', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"12 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal"},"to":{"email":"blog-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd1kqxar4rb3s75yh0btndk9', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"14 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal_waiting"},"to":{"email":"blog-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd1kqxn02ac3n2k0tdfrjt4k', '{"data":{"amount":"EUR 7.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"10 January 2027","reference":"req_1czz0px3p71c1fk4r46p0ykdw8"},"to":{"email":"page-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqxgxaa8a8s0dgakm4chj', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_refused\"","text":"Good news."},"to":{"email":"after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqxp28n9gg73sp5rc5cfs', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"last_after_refused\"","text":"Good news."},"to":{"email":"last-after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqxjetvsav7kekqkjyjex', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"before_invalid\"","text":"Good news."},"to":{"email":"before-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqxng6h7jya9v3h963np4', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_invalid\"","text":"Good news."},"to":{"email":"after-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqxgb8p3tkdej5q17t5z8', '{"content":{"from":{"email":"mail@example.org"},"replyTo":[{"email":"a@example.org"},{"email":"b@example.org"}],"subject":"The mail \"two_replies\"","text":"Good news."},"to":{"email":"two-replies@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqxh12dcq5fqv02ecd14c', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_scheduled\"","text":"Good news."},"to":{"email":"email-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqxpmpfntqxwp0e9h7x5q', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_without_key\"","text":"Good news."},"to":{"email":"email-without-key@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqxpssrb7arg67pagcamf', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"several-bcc@example.com"}],"cc":[{"email":"several-cc@example.com"}],"content":{"subject":"The mail \"several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"several@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqxkm1k07n2xrj5nw537c', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"copy@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1kqxy46ttv8jkqm370r78b', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1kqybx2r0ewdjav4tz06yf', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1kqyfcazn2b2wrr63mj8va', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1kqyf0fysak409mdy88egw', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1kqyebbe15eajtkb2fqasf', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1kqynbp8ppyxj40qbys1pa', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1kqyqbtvrej0tn0qt8cp2s', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1kqyg6v9h17dqgwhb36sc5', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1kqysfewq7wy3jc9r7wvt9', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1kqys0s15ctp1et9q8gth3', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_one\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1kqyv76mexnvzbpbbmbzt0', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_other\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1kqyzs1vzz211g13tzka0b', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"over_limit\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1kqyxkdhka9rhcmbptsx2e', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"bcc_left_out\"","text":"Good news."},"to":{"email":"bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1kqz266afytetqgdt8ckbj', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"waiting_bcc_left_out\"","text":"Good news."},"to":{"email":"waiting-bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqz1r2zk4ny71ybsk54da', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_one\"","text":"Good news."},"to":{"email":"capped-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqz6nxy85hsa7ptmc0dwa', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_other\"","text":"Good news."},"to":{"email":"capped-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1kqz2h6mqdnk18pxafsb33', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_email\"","text":"Good news."},"to":{"email":"capped-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqz02zsxp6k94ext6bqpn', '{"content":{"subject":"The mail \"capped_intent\"","text":"Good news."},"to":{"email":"capped-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd1kqz1fsh3je6kg8j50q67n', '{"data":{"acceptUrl":"https://www.example.org/invitations/a1f992b708f1e4072310d69c3f26b0fc","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"in-paused-family@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1kqz2rtdhph8w8apdg0yg5', '{"content":{"subject":"The mail \"frozen_alone\"","text":"Good news."},"to":{"email":"frozen-alone@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd1kqz5txkh9hqz1akrfyane', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd1kqz2czjkjzw41pd2qdegr', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mm3a0wgvchsse0rb2cjb0', '{"content":{"subject":"The mail \"answer_lost\"","text":"Good news."},"to":{"email":"answer-lost@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mm3e38ga1ghgx1de0cx2q', '{"content":{"subject":"The mail \"retry\"","text":"Good news."},"to":{"email":"retry@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1mm3g0t7za1m9syjz35gdc', '{"attachments":2,"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"large_file\"","text":"Good news."},"to":{"email":"large-file@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1mm3j1bdajbcagdz66f73w', '{"attachments":1,"content":{"subject":"The report \"bound_frozen\"","text":"See the attachment."},"to":{"email":"bound-frozen@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpxk5abempvsmdk5bj28z', '{"content":{"subject":"The mail \"waiting\"","text":"Good news."},"to":{"email":"waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpxgh8fhx7jhz4vv4bkp7', '{"content":{"subject":"The mail \"waiting_for_later\"","text":"Good news."},"to":{"email":"waiting-for-later@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd1mpxpp24rfk2myx7c8kahk', '{"content":{"subject":"The mail \"waiting_for_admission\"","text":"Good news."},"to":{"email":"waiting-for-admission@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1mpxmg4vaprmz0fjzxk638', '{"attachments":1,"content":{"subject":"The report \"waiting_with_attachment\"","text":"See the attachment."},"to":{"email":"waiting-with-attachment@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd1mpxq40c3662a41t7sdkdy', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpxgy3wcqys5qbsrf0b1h', '{"content":{"subject":"The mail \"waiting_to_suppressed\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpxhebm6xxf1zg733bs26', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"waiting-for-several-bcc@example.com"}],"cc":[{"email":"waiting-for-several-cc@example.com"}],"content":{"subject":"The mail \"waiting_for_several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"waiting-for-several@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1mpxg46bq95jfdy3v779yk', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_one\"","text":"Good news."},"to":{"email":"waiting-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd1mpxh9p1wcg7xkg3j4d9ha', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_other\"","text":"Good news."},"to":{"email":"waiting-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd1mpxgbjc2h68gyay5djpjb', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1mpxmyqm5zjpky5vddddjg', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpxg5hgqn1tyc9qsdcajj', '{"content":{"subject":"The mail \"claimed\"","text":"Good news."},"to":{"email":"claimed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpxgqngc9z0nc0ttxdev7', '{"content":{"subject":"The mail \"published\"","text":"Good news."},"to":{"email":"published@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpxt746vs4btvkeg9xbqq', '{"content":{"subject":"The mail \"within_pace\"","text":"Good news."},"to":{"email":"within-pace@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpxwaskvpmv0bdy1v2czr', '{"content":{"subject":"The mail \"paced_one\"","text":"Good news."},"to":{"email":"paced-one@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpy73tpr4p92kchyjhc74', '{"content":{"subject":"The mail \"paced_other\"","text":"Good news."},"to":{"email":"paced-other@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpybf2za5kp4mwc23ag05', '{"content":{"subject":"The mail \"rate_limited\"","text":"Good news."},"to":{"email":"rate-limited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1mpz80ndp3ez32yj7xgkwe', '{"content":{"subject":"The mail \"streak_first\"","text":"Good news."},"to":{"email":"streak-first@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1mpzbyc5f6afygr0ndzama', '{"content":{"subject":"The mail \"streak_second\"","text":"Good news."},"to":{"email":"streak-second@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd1mpzfnyzahvf4scyy6y4h2', '{"content":{"subject":"The mail \"streak_third\"","text":"Good news."},"to":{"email":"streak-third@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mpzjzyphs2wb095k3y68q', '{"content":{"subject":"The mail \"fell_back\"","text":"Good news."},"to":{"email":"fell-back@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mq0365j86v79gxwdqn02w', '{"content":{"subject":"The mail \"provider_down_tried\"","text":"Good news."},"to":{"email":"provider-down-tried@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd1mq05wefsq6a7h5zq3djqg', '{"content":{"subject":"The mail \"provider_down_untried\"","text":"Good news."},"to":{"email":"provider-down-untried@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd1mq010xqdtkcnh34tnn1gg', '{"content":{"subject":"The mail \"pending_bulk_one\"","text":"Good news."},"to":{"email":"pending-bulk-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd1mq03v6jaj1ms1q1x4xvch', '{"content":{"subject":"The mail \"pending_bulk_other\"","text":"Good news."},"to":{"email":"pending-bulk-other@example.com"},"v":1}');

-- attempts: id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error, provider_message_id, ruled_out_at, request_id, reply, provider
INSERT INTO attempts VALUES ('att_dd0yj01brwy06db2gcxdjbz96w', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_ctkap6pvxcaq5p59gatwj49n7w', 1799481600982, 1799481602007, 1799481602215, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0yj01pz7kvmazdm2xmfx8740', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_ctkap6pvxcaq5p59gatwj49n7w', 1799481600982, 1799481601607, 1799481602215, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0yj022f0rngd13ghzkvd71dr', 'rpx_dd0yj055csspscjx69gd2dmw', 'clm_ctkap6pvxcaq5p59gatwj49n7w', 1799481600982, 1799481601407, 1799481602215, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd0yj027d9rpm2zv7t9zf4axmc', 'rpx_dd0yj053e8ahv82kfa9t71w8', 'clm_ctkap6pvxcaq5p59gatwj49n7w', 1799481600982, 1799481601207, 1799481602215, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd0yj032n7h7bnf0by7txb3b44', 'rpx_dd0yj03v83z7erdvhskc6ddm', 'clm_ctkap6pvxcaq5p59gatwj49n7w', 1799481600982, 1799481601007, 1799481602215, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd0yj038k9d386szs6ff81z1ew', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_ctkap6pvxcaq5p59gatwj49n7w', 1799481600982, 1799481601807, 1799481602215, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0yj06esyz1t3jrrg2hb6m1xw', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_ctkap6pvxcaq5p59gatwj49n7w', 1799481600982, 1799481602207, 1799481602215, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0yj0tsaeth6ar8pphnam6w2m', 'rpx_dd0yj00jak3fd899wk30mz0v', 'clm_s7jrcmb4evvpe1xnmsw0b95k90', 1799481603507, 1799481603573, 1799481603619, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd0yj0x4rmk26p6qenj3yk5scm', 'cmp_dd0yj0kam5y9tm738r81eehb', 'clm_0n92rjrrcgk1tm641jv7zmt8rc', 1799481603848, 1799481603866, 1799481603900, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0yj0ymt8szh771qjhxbn4p54', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'clm_0n92rjrrcgk1tm641jv7zmt8rc', 1799481603848, 1799481603866, 1799481603900, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd10a912nvf18hm04r9a77ffdw', 'rpx_dd0yj00jak3fd899wk30mz0v', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488804849, 1799488805854, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd10a92b1q8p20krtjsmfms6tg', 'rpx_dd0yj053e8ahv82kfa9t71w8', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488804449, 1799488805854, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd10a93mkqh6nasfzcr4ncgbbg', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488805049, 1799488805854, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd10a9446sb0yh1xh0174gx6z8', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488805449, 1799488805854, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd10a948000xrb3n8y196bwq5c', 'cmp_dd0yj0kam5y9tm738r81eehb', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488805849, 1799488805854, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd10a94g3sdg9jjbtssfh87qpr', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488805249, 1799488805854, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd10a95c98dcd0sw20222a1jdm', 'rpx_dd0yj03v83z7erdvhskc6ddm', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488804249, 1799488805854, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd10a95q3cn0xk7amsw9ve2xkg', 'rpx_dd0yj055csspscjx69gd2dmw', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488804649, 1799488805854, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd10a95ts52x3be0frpxygabx4', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488805649, 1799488805854, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd10a97bm36kq5sf4f91ag77c4', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'clm_ppssykvf0x7qjf827xkcvmscew', 1799488804237, 1799488805849, 1799488805854, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd122hh8h0bak841y1jpmspme8', 'cmp_dd0yj0kam5y9tm738r81eehb', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496007649, 1799496007666, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd122hht32p74f74sfhyeschq8', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496007049, 1799496007666, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd122hhtsme5basb69z55hjw3r', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496007649, 1799496007666, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd122hkb67cfw34jpm3ygv4e54', 'rpx_dd0yj03v83z7erdvhskc6ddm', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496006049, 1799496007666, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd122hkgqsttfrc3kpt4zg69zm', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496007249, 1799496007666, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd122hm5z0ryj00wafy3dm4y6g', 'rpx_dd0yj055csspscjx69gd2dmw', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496006449, 1799496007666, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd122hn9a7ekzhjdwpq4e2yvp4', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496007449, 1799496007666, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd122hpbd9s82kmvey61qnqbcg', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496006849, 1799496007666, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd122hq5371hdkj7f2vhrtvfr4', 'rpx_dd0yj053e8ahv82kfa9t71w8', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496006249, 1799496007666, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd122hqvbcxmq8v7vwer67brx8', 'rpx_dd0yj00jak3fd899wk30mz0v', 'clm_rmhcs21nbanh48crbkagggabbw', 1799496006037, 1799496006649, 1799496007666, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd13tss3jthdnhywxcr9qkk4ec', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503209359, 1799503209567, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd13tstqbjzb041tb426xpan0c', 'cmp_dd0yj0kam5y9tm738r81eehb', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503209559, 1799503209567, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd13tsxf0ng373x3wsj5jgy8xg', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503209559, 1799503209567, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd13tsy78dqay7dwk5h1wvdzbr', 'rpx_dd0yj03v83z7erdvhskc6ddm', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503207959, 1799503209567, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd13tsy9fwav3x49666y4fyxb4', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503208759, 1799503209567, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd13tsycq1zpag64yg78sqvh8m', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503209159, 1799503209567, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd13tsyhyf0jxr6jzw2q14pmfc', 'rpx_dd0yj053e8ahv82kfa9t71w8', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503208159, 1799503209567, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd13tsypfvw62vda0sgsgq5s80', 'rpx_dd0yj055csspscjx69gd2dmw', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503208359, 1799503209567, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd13tsz8mk21jw381v8gt25gmw', 'rpx_dd0yj00jak3fd899wk30mz0v', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503208559, 1799503209567, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd13tsza3t1e59t5051ma20npg', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_rkpyvwjbryd9ywfxpnmcw9a0cc', 1799503207945, 1799503208959, 1799503209567, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd15k2871q7y8ep1s1hnxcvr30', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510411042, 1799510411451, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd15k288rcschn64pef3qnv04r', 'rpx_dd0yj03v83z7erdvhskc6ddm', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510409842, 1799510411451, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd15k28dzs3nnqpmxpv2nej4g4', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510411442, 1799510411451, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd15k28qthksc2699wxekwnr14', 'rpx_dd0yj053e8ahv82kfa9t71w8', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510410042, 1799510411451, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd15k2bbq0h1wywg5egan2pkng', 'rpx_dd0yj00jak3fd899wk30mz0v', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510410442, 1799510411451, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd15k2bnx298d4eed97xxv2bxw', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510411242, 1799510411451, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd15k2cp7wbyhaakgf3cqtnysr', 'cmp_dd0yj0kam5y9tm738r81eehb', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510411442, 1799510411451, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd15k2dkpa96mb9mvq387ppsyg', 'rpx_dd0yj055csspscjx69gd2dmw', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510410242, 1799510411451, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd15k2ecagnh42qdqgex9cqhxc', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510410642, 1799510411451, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd15k2fwaj02026ks4xwe4r89m', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_qca0nfqr5qkw937r7s5w0wa8fg', 1799510409828, 1799510410842, 1799510411451, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd15k2t8yhhcnwg1dgjjb3k420', 'rpx_dd15k2x59e219tp9k7r3gbka', 'clm_js2r8k6kvktnnndr4h9bhq5dvg', 1799510411742, 1799510411842, 1799510411850, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-080d840eff7150b4a0965ea1b576f77be9ff887cfd11dfffc541f0d42237e5fc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd17bb1c8wrkebq66k6b60cfz0', 'rpx_dd15k2x59e219tp9k7r3gbka', 'clm_vx1rdzswgw4jnwv687xxsyr2mg', 1799517612008, 1799517612019, 1799517613024, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-080d840eff7150b4a0965ea1b576f77be9ff887cfd11dfffc541f0d42237e5fc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd17bb2v8jp2se9b23v2amnhar', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_vx1rdzswgw4jnwv687xxsyr2mg', 1799517612008, 1799517612219, 1799517613024, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd17bb333xckr9s5h00hsjrnz0', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_vx1rdzswgw4jnwv687xxsyr2mg', 1799517612008, 1799517612619, 1799517613024, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd17bb4wtknfvkscxy4z6p7bsc', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_vx1rdzswgw4jnwv687xxsyr2mg', 1799517612008, 1799517612419, 1799517613024, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd17bb6v1r6sj0cngvcd19q6am', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'clm_vx1rdzswgw4jnwv687xxsyr2mg', 1799517612008, 1799517613019, 1799517613024, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd17bb7j1swm68gnpwfbsqdpxc', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_vx1rdzswgw4jnwv687xxsyr2mg', 1799517612008, 1799517612819, 1799517613024, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd17bb7p1076p52kac221xt4k8', 'cmp_dd0yj0kam5y9tm738r81eehb', 'clm_vx1rdzswgw4jnwv687xxsyr2mg', 1799517612008, 1799517613019, 1799517613024, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd193k8s3fw1fccj2tqf5vsfzw', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_bf9xth6a3yz5f5fh4fgqdk1c1m', 1799524813191, 1799524813603, 1799524814208, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd193kaed2h0shrpq38285c288', 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'clm_bf9xth6a3yz5f5fh4fgqdk1c1m', 1799524813191, 1799524814203, 1799524814208, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd193kb8e0y77wstt8e7h0xgfr', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_bf9xth6a3yz5f5fh4fgqdk1c1m', 1799524813191, 1799524814003, 1799524814208, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd193kb8qjxtpx8xfnczf0k0ac', 'cmp_dd0yj0kam5y9tm738r81eehb', 'clm_bf9xth6a3yz5f5fh4fgqdk1c1m', 1799524813191, 1799524814203, 1799524814208, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_hdmwwp4dkp1yzecaq471ww4awg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd193kek39vgp11231mgxa2ns0', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_bf9xth6a3yz5f5fh4fgqdk1c1m', 1799524813191, 1799524813803, 1799524814208, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd193kesnkhjx5xtmembkcj788', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_bf9xth6a3yz5f5fh4fgqdk1c1m', 1799524813191, 1799524813403, 1799524814208, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd193kfeqckr8svtt4jmvr1yxc', 'rpx_dd15k2x59e219tp9k7r3gbka', 'clm_bf9xth6a3yz5f5fh4fgqdk1c1m', 1799524813191, 1799524813203, 1799524814208, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-080d840eff7150b4a0965ea1b576f77be9ff887cfd11dfffc541f0d42237e5fc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd1avvg44sxj3k6bmvyd285qyr', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_kx7rb6423h209mrx7v6e08ex7c', 1799532014361, 1799532015173, 1799532015178, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1avvhnkraf6kr4wet2hv7f6m', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_kx7rb6423h209mrx7v6e08ex7c', 1799532014361, 1799532014973, 1799532015178, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1avvjbkt9817mevwq9r9rcdc', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_kx7rb6423h209mrx7v6e08ex7c', 1799532014361, 1799532014773, 1799532015178, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1avvjz1885r39jp520rcsdg0', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_kx7rb6423h209mrx7v6e08ex7c', 1799532014361, 1799532014573, 1799532015178, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1avvmyg85xzsk8prd4bcq3t8', 'rpx_dd15k2x59e219tp9k7r3gbka', 'clm_kx7rb6423h209mrx7v6e08ex7c', 1799532014361, 1799532014373, 1799532015178, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-080d840eff7150b4a0965ea1b576f77be9ff887cfd11dfffc541f0d42237e5fc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd1cm3skzn615zej96xfhyxf3r', 'ntc_dd0yj01r65m72xny8a10d8kj', 'clm_qdp97yfa0m9sfwnnmmkra1cbtw', 1799539215424, 1799539216243, 1799539216246, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1cm3sqpjwm7m1td39t3rgn10', 'rpx_dd15k2x59e219tp9k7r3gbka', 'clm_qdp97yfa0m9sfwnnmmkra1cbtw', 1799539215424, 1799539215443, 1799539216246, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-080d840eff7150b4a0965ea1b576f77be9ff887cfd11dfffc541f0d42237e5fc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd1cm3szdfkqc5jyhd6jpr233w', 'ntc_dd0yj0681pea2fhe2q82p138', 'clm_qdp97yfa0m9sfwnnmmkra1cbtw', 1799539215424, 1799539215843, 1799539216246, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1cm3vnx22h9qpvtzddmamm10', 'ntc_dd0yj065sydtdxbbkx26k0vh', 'clm_qdp97yfa0m9sfwnnmmkra1cbtw', 1799539215424, 1799539215643, 1799539216246, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1cm3zvymjdrf16v7txdbnra0', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'clm_qdp97yfa0m9sfwnnmmkra1cbtw', 1799539215424, 1799539216043, 1799539216246, 'ambiguous', NULL, 'disconnected', NULL, 1799568003082, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn0110et792efdpd9w61x0w', 'em_dd1kn03ggc74yzy7411ykepb', 'clm_xc0rgk6q83agbhaj71bwqw5xcg', 1799568000967, 1799568000988, 1799568000996, 'accepted', 200, 'accepted', '91d6b76f-8ea6-48ec-8509-cfc02728e6d1', NULL, 'sealpost-em_dd1kn03ggc74yzy7411ykepb-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn0cpysx18wg4praaz0varr', 'ntc_dd1kn07gbptsx285bkrtmrwd', 'clm_9dwprc9b0epqwzq42t5wm0z4dc', 1799568001035, 1799568001188, 1799568001199, 'accepted', 200, 'accepted', 'a3328758-8c1d-478a-9dde-782cdaeeef39', NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn0s6mmv9cz153xa6vtbvvg', 'ntc_dd1kn0zccdpvnk4h95hgckaq', 'clm_9yass6h9jn5ce85gj1ejhx0ej0', 1799568003659, 1799568003672, 1799568004476, 'accepted', 200, 'accepted', 'b83960a3-10b0-4125-9151-559bd88185d3', NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn0trz3m0nkz1aqzhgeymhg', 'ntc_dd1kn0xjps81prgtms7y3xt0', 'clm_9yass6h9jn5ce85gj1ejhx0ej0', 1799568003659, 1799568004472, 1799568004476, 'accepted', 200, 'accepted', '3222ab4d-f6df-41d2-9dbd-57723b302026', NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn0w844vbqzgpp76fkfa1cr', 'ntc_dd1kn0x6q7kk43ffanwrhzf0', 'clm_9ep8zmccfe65e9wkbtnn3sc8er', 1799568003348, 1799568003366, 1799568003376, 'accepted', 200, 'accepted', '3c11483e-19b2-435c-8c84-d7fb0b8c4c4e', NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn0xbqq484qnzh8g1s84d3w', 'ntc_dd1kn0w9azn7dx82qga0d305', 'clm_9yass6h9jn5ce85gj1ejhx0ej0', 1799568003659, 1799568004072, 1799568004476, 'accepted', 200, 'accepted', '8a701545-d7a2-4759-a1f9-2b43906724fc', NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn0ybb1h8jsmbb6a9smkw4r', 'ntc_dd1kn0x463p9rm67mwmgsy0t', 'clm_9yass6h9jn5ce85gj1ejhx0ej0', 1799568003659, 1799568003872, 1799568004476, 'accepted', 200, 'accepted', 'd9f2f1ae-8058-406e-a434-23dd93f4528b', NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn0zvbyd531eas8d8e9hk7r', 'ntc_dd1kn0yjgv340qm2xv7k8hvs', 'clm_9yass6h9jn5ce85gj1ejhx0ej0', 1799568003659, 1799568004272, 1799568004476, 'accepted', 200, 'accepted', '78afaf48-2cd8-4a82-b31e-2731014c46f3', NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn1290me0g173mddyha33tm', 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 'clm_6gdd4kq4pevqkjyjtcbjaqadym', 1799568004623, 1799568005072, 1799568005277, 'accepted', 200, 'accepted', 'ff553afe-86a0-4fff-8140-371eb2f76054', NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn13005r8w4cxeq8e7w3esw', 'ntc_dd1kn0v8dm7b33e16rjck1vz', 'clm_6gdd4kq4pevqkjyjtcbjaqadym', 1799568004623, 1799568004672, 1799568005277, 'accepted', 200, 'accepted', 'a41c741c-eb22-4306-aec4-40523b658efd', NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn1362yczm5tmpb80d3qmsw', 'ntc_dd1kn0z1rn0jqx0349ypnck4', 'clm_6gdd4kq4pevqkjyjtcbjaqadym', 1799568004623, 1799568004872, 1799568005277, 'accepted', 200, 'accepted', 'ba1847ee-f0d1-4045-9bda-3c8b7ffd5998', NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn17fafcw9yx6rqvt5abxb0', 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 'clm_6gdd4kq4pevqkjyjtcbjaqadym', 1799568004623, 1799568005272, 1799568005277, 'accepted', 200, 'accepted', '4f4b18b8-fcdd-4f09-93ff-7f732bd66ea8', NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kn1djrkpy26p0vev06e9ht4', 'ntc_dd1kn1ecx8sac57j0916vg6r', 'clm_46538vk6vfgcwdejpt03qz24fm', 1799568005894, 1799568005904, 1799568005911, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'Invalid `to` field: failed@example.com', 'resend');
INSERT INTO attempts VALUES ('att_dd1kqvj53e52b16k2ywjdfr4jr', 'ntc_dd1kn1hcs2gwa1v6zs8tgef9', 'clm_kryz19aw3bzajp5e87axvbyjer', 1799568366302, 1799568366315, 1799568366318, 'accepted', 200, 'accepted', '7bad8381-3606-439d-a2cc-19235477422e', NULL, 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqvmkdy7gym21yqyqcq48pg', 'ntc_dd1kqvhfdkmtda5gf8k21943', 'clm_ng4v3k4ar7fq7sgr3wj9f9g83c', 1799568366532, 1799568366543, 1799568366552, 'accepted', 200, 'accepted', '1d483601-e56d-4385-afd5-5a3090a49dad', NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqvnq8dtz60dz650x2vg2vm', 'rpt_dd1kqvk7hs3603jcbkvbd65x', 'clm_j7rs94j4n1xt61wspd8vs83q68', 1799568366826, 1799568366840, 1799568366847, 'accepted', 200, 'accepted', 'd35bba0e-f365-4def-8148-6916aea968b6', NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', NULL, 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1kqvsjeqe60hw84t95vmbej0', 'dec_dd1kqvze0w2r91wank3wzn93', 'clm_8mf5p7fasth8v54x63s6s880p8', 1799568367392, 1799568367820, 1799568367826, 'accepted', 200, 'accepted', '69607f66-d6bd-478e-8adf-121fdd0df32d', NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqvwrtsbhb00e9sh7kasatc', 'inv_dd1kqvzaqm839npef1hvnh6n', 'clm_4fxavpvkh8w2rt5kt0jt245ht4', 1799568367960, 1799568368020, 1799568368024, 'accepted', 200, 'accepted', 'cbf1cf50-6670-4dc6-8fe5-71cacc2c2e70', NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqvy38h5r3wg3w2ds07ywm4', 'drv_dd1kqvy0hk0hwbnxtyrsws17', 'clm_8mf5p7fasth8v54x63s6s880p8', 1799568367392, 1799568367420, 1799568367826, 'accepted', 200, 'accepted', '8c2aeb96-3df2-4b2c-8393-d5fe0af954ee', NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqvytcw70yag27mnfgwb11w', 'rpt_dd1kqvnk424ckkf19c14amy5', 'clm_v42nkzgbgbztp6hehra6hpcnk8', 1799568367071, 1799568367081, 1799568367084, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1kqvz1k6dh3025cqz7na261c', 'plg_dd1kqvzcsndjnq1624dyxrvb', 'clm_8mf5p7fasth8v54x63s6s880p8', 1799568367392, 1799568367620, 1799568367826, 'accepted', 200, 'accepted', '993e2978-db95-4d29-ba47-e0f918324d8a', NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqw2ppg5vk2cdr2qc9j51cw', 'ann_dd1kqw7z7kzb85ewnt3e8z6r', 'clm_3z4cj71rs7mptr2as6yz4xvrsg', 1799568368826, 1799568369034, 1799568369238, 'accepted', 200, 'accepted', '0399cae6-6dc0-4819-8caa-09d2fc5e7909', NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqw493sbw4kf02ctxnc2q3w', 'cmp_dd1kqw6pq2a4t0sd4nj1qtdv', 'clm_3z4cj71rs7mptr2as6yz4xvrsg', 1799568368826, 1799568369234, 1799568369238, 'accepted', 200, 'accepted', '00000001-b90f-45b7-a68c-c6933fda1294', NULL, 'bat_22xch1nenehvq5cfd77j0t3jhg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqw49ss4x1e7x1974ears5c', 'rnw_dd1kqw3347b0wwwk7sdt8nx5', 'clm_3z4cj71rs7mptr2as6yz4xvrsg', 1799568368826, 1799568368834, 1799568369238, 'accepted', 200, 'accepted', 'ee4c9ba8-5403-4148-aae0-61b9467b8e79', NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqw4rnfrqcam7x1zn1yb1ag', 'ntc_dd1kqw29gyjet4kmwkr7skhh', 'clm_23a4c37577kwxp2qfmvd4nh8xm', 1799568368565, 1799568368570, 1799568368574, 'accepted', 200, 'accepted', 'ae032371-673b-4662-8b79-bb3e1ea57f81', NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqw5bp1yx0gk8vvpt8yaxd4', 'cmp_dd1kqw2sjk2x5tycrdmb3335', 'clm_3z4cj71rs7mptr2as6yz4xvrsg', 1799568368826, 1799568369234, 1799568369238, 'accepted', 200, 'accepted', '40689950-b90f-45b7-a68c-c6933fda1294', NULL, 'bat_22xch1nenehvq5cfd77j0t3jhg', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqw7vs6jyatm9s1hpn43x0r', 'ntc_dd1kqw2d7403cbypmegwyv1x', 'clm_f2k2h5c9z6zvc5nhweze688dj0', 1799568368231, 1799568368241, 1799568368246, 'accepted', 200, 'accepted', '56ebff41-2531-4f28-8a1d-fbed7ee1a642', NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwabt82gkw8xkamffewmdm', 'inv_dd1kqwcdf8z0zb3nycvw0vz5', 'clm_8z9ddj245fkrdnwyrzv5eqkw48', 1799568369971, 1799568370491, 1799568370898, 'accepted', 200, 'accepted', '3d3d67d1-061a-4a7e-bd82-b8b47a5ae48d', NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwasrr41fhxgnfc17x44ag', 'em_dd1kqwf8hnk8ehd7amcj3we3', 'clm_tvctdy6cjr32sj4dksq4ka6ea8', 1799568369875, 1799568369891, 1799568369907, 'accepted', 200, 'accepted', '13e8e532-69d3-4534-ac26-16c62964c104', NULL, 'sealpost-em_dd1kqwf8hnk8ehd7amcj3we3-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwaz6yxfm0wapyda9qwpp0', 'ntc_dd1kqwarx38pq2bfhvdfzv8h', 'clm_8z9ddj245fkrdnwyrzv5eqkw48', 1799568369971, 1799568370691, 1799568370898, 'accepted', 200, 'accepted', '92846200-e56b-4b23-8928-c269f32172f7', NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwc959wxgv5zd9s163xw60', 'em_dd1kqwasytdmqfc4kre0rezy', 'clm_8z9ddj245fkrdnwyrzv5eqkw48', 1799568369971, 1799568370891, 1799568370898, 'accepted', 200, 'accepted', '00000001-5480-4740-9f8e-e633fdc3c16d', NULL, 'bat_9zs0bfk83nrxtebvjkxcbtgmp8', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwceqn8dpeasx19dk1mydm', 'plg_dd1kqwbs3gxrs88teweftjdw', 'clm_8z9ddj245fkrdnwyrzv5eqkw48', 1799568369971, 1799568370291, 1799568370898, 'accepted', 200, 'accepted', '066fe9e6-0b6c-4522-988c-ea4a8e0d84ab', NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwdbz229bec98pktzw87xc', 'em_dd1kqwcjegc57j7281nfdnt7', 'clm_8z9ddj245fkrdnwyrzv5eqkw48', 1799568369971, 1799568370891, 1799568370898, 'accepted', 200, 'accepted', '1f14b050-5480-4740-9f8e-e633fdc3c16d', NULL, 'bat_9zs0bfk83nrxtebvjkxcbtgmp8', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwfsg8qrvbvb7c127mng1w', 'drv_dd1kqw8dytdxzarm3pwjy3rw', 'clm_8z9ddj245fkrdnwyrzv5eqkw48', 1799568369971, 1799568370091, 1799568370898, 'accepted', 200, 'accepted', '6dd626c2-a662-47fb-b4ad-c958b9a2d6a9', NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwr36qer3zhqybh013kb84', 'ntc_dd1kqwyzc9zpvbq8y84fxrpq', 'clm_mxdrbbj7y7aqgq5s0edm6xtfwr', 1799568371490, 1799568371891, 1799568372494, 'accepted', 200, 'accepted', '6d5bc34f-66e8-4abc-9c1c-ec0188e9ba64', NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwvjrxpvankebrcaq2f9q4', 'inv_dd1kqwsc28gv4gwd80a1rthd', 'clm_mxdrbbj7y7aqgq5s0edm6xtfwr', 1799568371490, 1799568371691, 1799568372494, 'accepted', 200, 'accepted', 'f85c4d3f-2ae7-4904-9952-ddaf9239e2fc', NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwvzbjvxwwb2gyj27x6ner', 'drv_dd1kqwzvvq6wrnm1m9h91gr4', 'clm_mxdrbbj7y7aqgq5s0edm6xtfwr', 1799568371490, 1799568372091, 1799568372494, 'accepted', 200, 'accepted', '97622ca5-7ba8-4112-a316-19e9a4d93b4b', NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwwa4wg7bhrpzy4n8ygdy4', 'em_dd1kqwrbdca8d2mh16639jh8', 'clm_mxdrbbj7y7aqgq5s0edm6xtfwr', 1799568371490, 1799568372491, 1799568372494, 'accepted', 200, 'accepted', '4936e924-955b-47f6-a94b-ff74a39032c7', NULL, 'bat_jc8yc5g67br2mvpppn41ncfdsw', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwxkq9tr15ae8sjvdzz508', 'em_dd1kqwsbpkpy4snw1pw922er', 'clm_wdge6t2vt2gdgsyw91xnn348qw', 1799568371393, 1799568371491, 1799568371496, 'accepted', 200, 'accepted', 'e22095f2-dcc9-4d95-a346-d635860cc45d', NULL, 'sealpost-em_dd1kqwsbpkpy4snw1pw922er-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwy2tkb2ddzant9xvkv7qr', 'rnw_dd1kqwca23vmhb7cv3tq7jg9', 'clm_ym36jwwzvwreqwwr53znh5b3j8', 1799568371142, 1799568371291, 1799568371295, 'accepted', 200, 'accepted', '687e666f-1a59-4465-92fe-85f4b8b0a8b0', NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwya4gera4598xxf4ept10', 'em_dd1kqwx2hn9bjxcs36dxr5xd', 'clm_mxdrbbj7y7aqgq5s0edm6xtfwr', 1799568371490, 1799568372491, 1799568372494, 'accepted', 200, 'accepted', '00000001-955b-47f6-a94b-ff74a39032c7', NULL, 'bat_jc8yc5g67br2mvpppn41ncfdsw', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqwzny9rq5d1rg563z5qyrg', 'plg_dd1kqwxxdc3tvdhr7vbnyv3h', 'clm_mxdrbbj7y7aqgq5s0edm6xtfwr', 1799568371490, 1799568372291, 1799568372494, 'accepted', 200, 'accepted', 'f230c503-0215-4255-8eac-ec610cb3a057', NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqx161bsw3348kgjgnkw2kw', 'rnw_dd1kqwtkh7fvxrsj17z3txrs', 'clm_2dhctpqmsqprv6we9kjch7hy9m', 1799568372747, 1799568372891, 1799568372895, 'accepted', 200, 'accepted', 'c5bb8eca-47cb-450a-a22f-083d6d3f9722', NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxa1py94q18e1x2t0tryq8', 'em_dd1kqx9xa5wj89kttzhnbc68', 'clm_7eh1ppsb2hctpv7q3r8km2zjng', 1799568373111, 1799568373691, 1799568374301, 'accepted', 200, 'accepted', '00000001-0cf7-4d60-8fff-130ba1c61742', NULL, 'bat_kdysfpqspn69bpfxdve5d53hn0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxank7m041h5ecmy4kyf04', 'ntc_dd1kqx2mra8kwnr4mmwpy4dz', 'clm_7eh1ppsb2hctpv7q3r8km2zjng', 1799568373111, 1799568373491, 1799568374301, 'accepted', 200, 'accepted', '54d69e4b-9f30-46e3-86f2-b5c12da54ccc', NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxbh8rsqcdmr9mengd3ct8', 'em_dd1kqxbwfrr66s9adhn6vy4b', 'clm_7eh1ppsb2hctpv7q3r8km2zjng', 1799568373111, 1799568373691, 1799568374301, 'accepted', 200, 'accepted', '93c3c8dd-0cf7-4d60-8fff-130ba1c61742', NULL, 'bat_kdysfpqspn69bpfxdve5d53hn0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxbzrt3ks20790nftr8byc', 'em_dd1kqx3majan1p2nt2cqehe3', 'clm_fw20bk8skv8g3s31hk59p69k3m', 1799568373012, 1799568373091, 1799568373127, 'accepted', 200, 'accepted', 'def35e8e-7232-4a85-ba7e-afc7e0419d4a', NULL, 'sealpost-em_dd1kqx3majan1p2nt2cqehe3-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxds15yy1tfpkgk7dnc2a8', 'inv_dd1kqxbgedbnp9cjp3hax2at', 'clm_7eh1ppsb2hctpv7q3r8km2zjng', 1799568373111, 1799568373291, 1799568374301, 'accepted', 200, 'accepted', '790f7ab0-2f0e-4742-aca1-df64f49a11f0', NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxeg7h34q4ak1p4eykd8r4', 'drv_dd1kqxanjry7c14mj1ea2fsq', 'clm_7eh1ppsb2hctpv7q3r8km2zjng', 1799568373111, 1799568374091, 1799568374301, 'accepted', 200, 'accepted', '3c85be1d-bb34-4a50-9860-e2fb7c845567', NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxfaqnfzsr1ss879fwrdjm', 'plg_dd1kqx8924ff6kgasfaqy8vw', 'clm_7eh1ppsb2hctpv7q3r8km2zjng', 1799568373111, 1799568374291, 1799568374301, 'accepted', 200, 'accepted', 'fb5a2b2e-f680-4ac0-955c-5e1f0a40fca9', NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxgap5mapncb9bkz5yngag', 'em_dd1kqxp28n9gg73sp5rc5cfs', 'clm_vm88m4my96ft7hd3jpwhazp600', 1799568374900, 1799568375085, 1799568376295, 'accepted', 200, 'accepted', '00000001-283d-41c3-8c12-db3f2592834d', NULL, 'bat_1zzvfvhavn7w71a9htevdzq9jw', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxjcjv42knxz3gt1ve3h7g', 'em_dd1kqxng6h7jya9v3h963np4', 'clm_vm88m4my96ft7hd3jpwhazp600', 1799568374900, 1799568375085, 1799568376295, 'accepted', 200, 'accepted', '00000003-283d-41c3-8c12-db3f2592834d', NULL, 'bat_1zzvfvhavn7w71a9htevdzq9jw', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxmenk59devyjzzt8et228', 'rnw_dd1kqxececfxzpkszb19zcwq', 'clm_1cwfx437kg2xj385qzyrd8qtvc', 1799568374585, 1799568374594, 1799568374599, 'accepted', 200, 'accepted', 'a5fcac36-ad62-4ec1-b9e5-e9ec5457ba61', NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxmpdvpdwwahtzv9pwn0tc', 'em_dd1kqxgxaa8a8s0dgakm4chj', 'clm_vm88m4my96ft7hd3jpwhazp600', 1799568374900, 1799568375085, 1799568376295, 'accepted', 200, 'accepted', '38694f3d-283d-41c3-8c12-db3f2592834d', NULL, 'bat_1zzvfvhavn7w71a9htevdzq9jw', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxne0hrqnx871gy6bhr0t4', 'plg_dd1kqxn02ac3n2k0tdfrjt4k', 'clm_vm88m4my96ft7hd3jpwhazp600', 1799568374900, 1799568376291, 1799568376295, 'accepted', 200, 'accepted', 'f1e3f5e4-6ac7-4f07-ac08-92a0b9133cc4', NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxp0zhc4x2esv2seff2n8g', 'em_dd1kqxjetvsav7kekqkjyjex', 'clm_vm88m4my96ft7hd3jpwhazp600', 1799568374900, 1799568375085, 1799568376295, 'accepted', 200, 'accepted', '00000002-283d-41c3-8c12-db3f2592834d', NULL, 'bat_1zzvfvhavn7w71a9htevdzq9jw', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqxpx5tk8ehnhs60qm3b944', 'em_dd1kqxgb8p3tkdej5q17t5z8', 'clm_wj1qywm1p8m88z6mvyp77vawgg', 1799568374867, 1799568374885, 1799568374911, 'accepted', 200, 'accepted', '0bcefdcf-24aa-4dc4-83bb-7a15b55796e4', NULL, 'sealpost-em_dd1kqxgb8p3tkdej5q17t5z8-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqy033k4ege6qv4pftfe52r', 'em_dd1kqxpmpfntqxwp0e9h7x5q', 'clm_5q71nbh6pn78dnz0t51bw2x6g8', 1799568376433, 1799568376691, 1799568377100, 'accepted', 200, 'accepted', 'adc3be30-a4ba-4ebf-b6ae-1cf9b03aed58', NULL, 'sealpost-em_dd1kqxpmpfntqxwp0e9h7x5q-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqy1k4b9sgqq2egtbdx608m', 'rpx_dd1kqxy46ttv8jkqm370r78b', 'clm_5q71nbh6pn78dnz0t51bw2x6g8', 1799568376433, 1799568376491, 1799568377100, 'accepted', 200, 'accepted', 'd0fb3319-8420-4af1-9005-33c49af648fb', NULL, 'sealpost-6d6524420fa5a3e71797d4bee26e1789db9b57eebf2e7eb64aba185112abac11-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqy35bypf9tn9rb5nzk7trw', 'ntc_dd1kqxkm1k07n2xrj5nw537c', 'clm_5q71nbh6pn78dnz0t51bw2x6g8', 1799568376433, 1799568377091, 1799568377100, 'accepted', 200, 'accepted', '1ba054b3-8e4a-46a8-b8ee-23c0ab2a7185', NULL, 'sealpost-a2ca4c4278a251c38dc27dbd87b4b2b71df40fe529a5c9efb73aec14edb1384c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqy531sn6mwqkqesjf0ymjr', 'ntc_dd1kqxpssrb7arg67pagcamf', 'clm_5q71nbh6pn78dnz0t51bw2x6g8', 1799568376433, 1799568376891, 1799568377100, 'accepted', 200, 'accepted', 'caf559e8-72d4-45e5-afbf-9ec92fff585d', NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqyam61h9gb249gs91m172m', 'rpt_dd1kqyfcazn2b2wrr63mj8va', 'clm_4kxwkk3z2r672zqvhgnxqpky9c', 1799568377634, 1799568377643, 1799568377647, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1kqyesf0rw1shv89b4c32bq8', 'rpt_dd1kqyf0fysak409mdy88egw', 'clm_98tvztztvb50dknkm5xajz1vjr', 1799568377867, 1799568377877, 1799568377881, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1kqyfgw0hdfthpb40q0hb77g', 'rpt_dd1kqybx2r0ewdjav4tz06yf', 'clm_0qy30c5yjpq4gnfzfatwbfasmr', 1799568377398, 1799568377407, 1799568377410, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1kqyjh3jkz7d4chngmt1a80r', 'rpt_dd1kqyqbtvrej0tn0qt8cp2s', 'clm_7qbzgqk23g7j7emkftd38sx2h0', 1799568378638, 1799568378648, 1799568378652, 'refused', 400, 'validation_error', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'E_VALIDATION_ERROR', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1kqyk6ygxry3xsev8vsthw80', 'rpx_dd1kqyg6v9h17dqgwhb36sc5', 'clm_38r7ne6276f6gshe2b9ff8sfjw', 1799568378881, 1799568378891, 1799568378895, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-d140113ebd3b94937c62883830d391106a495d848bbfdbb8740f5296826b6ee0-0', 'Invalid `to` field: dead-recipient-chain@example.com', 'resend');
INSERT INTO attempts VALUES ('att_dd1kqykr7ms130zs5bas98nrg4', 'rpt_dd1kqynbp8ppyxj40qbys1pa', 'clm_eqzx4fcm3cqhh481mgxvynnwgm', 1799568378376, 1799568378387, 1799568378399, 'accepted', 200, 'accepted', '031d2c2e-592d-4e20-853a-a398b0e88542', NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', NULL, 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1kqypa138qhrs2waaqmcd8mw', 'rpt_dd1kqyebbe15eajtkb2fqasf', 'clm_xbk0eyh2jcw84qcazf7yrnv3ec', 1799568378108, 1799568378119, 1799568378123, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1kqyrhpvbr8g94eyn4xv9bw4', 'rpx_dd1kqys0s15ctp1et9q8gth3', 'clm_xhg9ft1n5v9rvy06ce2ymnk744', 1799568379387, 1799568379395, 1799568379402, 'accepted', 200, 'accepted', 'a9e5320c-1bff-49b8-b09a-2dc655ac096d', NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqyshwqsn11wew01vm64h6c', 'rpx_dd1kqyv76mexnvzbpbbmbzt0', 'clm_v4pqmvc4gjcjtxj46sgq84fsnr', 1799568379638, 1799568379649, 1799568379652, 'accepted', 200, 'accepted', 'e779e620-ba36-4c6b-8873-4620dd4397fa', NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqysnv257va11vkv0jxn7hw', 'rpx_dd1kqysfewq7wy3jc9r7wvt9', 'clm_rd7yaksenr0b1xk3wh60nk5exw', 1799568379143, 1799568379164, 1799568379169, 'accepted', 200, 'accepted', 'fed184a6-9c63-4a89-a297-acb4dbab6cef', NULL, 'sealpost-a258f22c18cdcb7ad36f9fe543c1e9e40969671f90e8ca471e01c7754db5c8e2-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqyy5tpwjg23zbys8xh2we0', 'rpx_dd1kqyxkdhka9rhcmbptsx2e', 'clm_3wdg7thrzfsns3x13zprh9q42r', 1799568379931, 1799568379950, 1799568379955, 'accepted', 200, 'accepted', '6a98aa1a-ce7d-4927-8ab3-3bc630153c60', NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqz29yt4fjcychjmcgz8jt0', 'em_dd1kqz6nxy85hsa7ptmc0dwa', 'clm_w814jk36d82zw5jjjwbd9np6g4', 1799568380249, 1799568380350, 1799568380371, 'accepted', 200, 'accepted', '63426ae2-380b-4ded-8742-6188013c0519', NULL, 'sealpost-em_dd1kqz6nxy85hsa7ptmc0dwa-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1kqz75h245stmmkh5kstq8cc', 'em_dd1kqz1r2zk4ny71ybsk54da', 'clm_jxajm0h46agy2nzdepmwh5n4m4', 1799568380109, 1799568380150, 1799568380152, 'accepted', 200, 'accepted', '04019c71-0c39-4234-95d4-87885fe5ecbf', NULL, 'sealpost-em_dd1kqz1r2zk4ny71ybsk54da-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1mm32e6h9hweeqw6k8cm27hw', 'cmp_dd1kqz2czjkjzw41pd2qdegr', 'clm_9462wb8fyhhvyfq883p6bcjef8', 1799571980843, 1799571981052, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_h5jafthk256m9nw6dk15d3d8tm', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1mm355emz985dm8dq2wjfcfc', 'ntc_dd1kqz2rtdhph8w8apdg0yg5', 'clm_9462wb8fyhhvyfq883p6bcjef8', 1799571980843, 1799571980852, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1mm36tdpy3vye9qcwvg86ns0', 'cmp_dd1kqz5txkh9hqz1akrfyane', 'clm_9462wb8fyhhvyfq883p6bcjef8', 1799571980843, 1799571981052, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_h5jafthk256m9nw6dk15d3d8tm', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1mm3842xc8yek1hnddj6eymc', 'ntc_dd1mm3a0wgvchsse0rb2cjb0', 'clm_nmt5f2rg0vczhcp90z67f4bhnm', 1799571981737, 1799571981748, 1799571981954, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1mm3bkx7jmdykpna9az0y6tc', 'ntc_dd1mm3e38ga1ghgx1de0cx2q', 'clm_nmt5f2rg0vczhcp90z67f4bhnm', 1799571981737, 1799571981948, 1799571981954, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd1mm3hd0f30064kz6zx0tfbcm', 'rpt_dd1mm3j1bdajbcagdz66f73w', 'clm_gp5appwkjey2p3exxh8acgzeqg', 1799571982401, 1799571982414, 1799571982418, 'not_sent', 400, 'domain_not_verified', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'E_SENDER_DOMAIN_NOT_CONFIGURED', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1mm3k2ab3r9ke6ax0pd7wvm8', 'em_dd1mm3g0t7za1m9syjz35gdc', 'clm_7zt6m43m0xq97yayxy7rykqyeg', 1799571982045, 1799571982148, 1799571982157, 'ambiguous', 500, 'internal_server_error', NULL, NULL, 'sealpost-em_dd1mm3g0t7za1m9syjz35gdc-0', 'An unexpected error occurred.', 'resend');
INSERT INTO attempts VALUES ('att_dd1mpxvb42e1n4t70fy5dwmx3c', 'ntc_dd1mpxt746vs4btvkeg9xbqq', 'clm_5sna2g6st619srd8rkcnrspcdg', 1799572343829, 1799572343829, 1799572343845, 'accepted', 200, 'accepted', '025e681d-a5bb-4734-b365-b87b268efd92', NULL, 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd1mpybb0pbnw52b4xm6jp0v2g', 'ntc_dd1mpybf2za5kp4mwc23ag05', 'clm_04ztd35y2ebwx8v1w1e8nvq1nm', 1799572345347, 1799572345359, 1799572345365, 'throttled', 429, 'provider_rate_limited', NULL, NULL, 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 'Too many requests. You can only make 10 requests per second.', 'resend');
INSERT INTO attempts VALUES ('att_dd1mpz99ge90nehw53t71ek45r', 'rpx_dd1mpzfnyzahvf4scyy6y4h2', 'clm_s7qdqgzafh2rtqwf31m10ddynr', 1799572349847, 1799572349862, 1799572349872, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd1mpza0jx35t2hj4rd8ah0e00', 'rpx_dd1mpzbyc5f6afygr0ndzama', 'clm_nc10zarbex01gy9x8cyfq088p4', 1799572349580, 1799572349602, 1799572349610, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd1mpzf2axy7rnyzgnm4693md0', 'rpx_dd1mpz80ndp3ez32yj7xgkwe', 'clm_9f0q60hj2e1jeqyb5e1s5cn7p4', 1799572349298, 1799572349311, 1799572349325, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd1mpzsd8ynavrtxeerwbprevw', 'ntc_dd1mpzjzyphs2wb095k3y68q', 'clm_vxa30xgs1mjaz9jwjjd35c9x8g', 1799572351152, 1799572351163, 1799572351171, 'not_sent', 401, 'invalid_api_key', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6-0', 'API key is invalid', 'resend');
INSERT INTO attempts VALUES ('att_dd1mq03psc43rkbdwcxybvdh0c', 'ntc_dd1mq0365j86v79gxwdqn02w', 'clm_zfbq0tp0bjd6061rmb4h938v3w', 1799572352543, 1799572352557, 1799572352565, 'throttled', 400, 'provider_day_quota', NULL, NULL, 'sealpost-c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b-0', 'E_DAILY_LIMIT_EXCEEDED', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd1mq046hte4enkm5dwpvr6b98', 'ntc_dd1mpzjzyphs2wb095k3y68q', 'clm_qtxbsvbdtk65vg1pwwdsvcs9zc', 1799572352304, 1799572352311, 1799572352318, 'accepted', 200, 'accepted', 'fc89b449-33fe-412d-997f-6ebdde9a8647', NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799572351171-0', NULL, 'cloudflare');

-- events: seq, outbox_id, from_status, to_status, cause, at, replay_batch, news, receipt_id, id_status
INSERT INTO events VALUES (2, 'ntc_dcvnt01d8kgscmkr83cmzswp', 'processing', 'sent', 'accepted', 1798790400899, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (3, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799481600952, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (4, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799481600952, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (5, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799481600952, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (6, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799481600952, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (7, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'enqueued', 'processing', 'claimed', 1799481600952, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (8, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'enqueued', 'processing', 'claimed', 1799481600952, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (9, 'rpx_dd0yj055csspscjx69gd2dmw', 'enqueued', 'processing', 'claimed', 1799481600952, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (10, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799481602215, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (11, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799481602215, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (12, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799481602215, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (13, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799481602215, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (14, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'processing', 'retry', 'security_error', 1799481602215, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (15, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'processing', 'retry', 'security_error', 1799481602215, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (16, 'rpx_dd0yj055csspscjx69gd2dmw', 'processing', 'retry', 'security_error', 1799481602215, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (17, 'rpx_dd0yj00jak3fd899wk30mz0v', 'enqueued', 'processing', 'claimed', 1799481603441, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (18, 'rpx_dd0yj00jak3fd899wk30mz0v', 'processing', 'retry', 'security_error', 1799481603619, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (19, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799481603826, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (20, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799481603826, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (21, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'retry', 'disconnected', 1799481603900, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (22, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'retry', 'disconnected', 1799481603900, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (23, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (24, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (25, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (26, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (27, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (28, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (29, 'rpx_dd0yj055csspscjx69gd2dmw', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (30, 'rpx_dd0yj00jak3fd899wk30mz0v', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (31, 'cmp_dd0yj0kam5y9tm738r81eehb', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (32, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'retry', 'enqueued', 'published', 1799488804122, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (33, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (34, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (35, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (36, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (37, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (38, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (39, 'rpx_dd0yj055csspscjx69gd2dmw', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (40, 'rpx_dd0yj00jak3fd899wk30mz0v', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (41, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (42, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799488804224, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (43, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (44, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (45, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (46, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (47, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'processing', 'retry', 'security_error', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (48, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'processing', 'retry', 'security_error', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (49, 'rpx_dd0yj055csspscjx69gd2dmw', 'processing', 'retry', 'security_error', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (50, 'rpx_dd0yj00jak3fd899wk30mz0v', 'processing', 'retry', 'security_error', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (51, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'retry', 'disconnected', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (52, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'retry', 'disconnected', 1799488805854, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (53, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (54, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (55, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (56, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (57, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (58, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (59, 'rpx_dd0yj055csspscjx69gd2dmw', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (60, 'rpx_dd0yj00jak3fd899wk30mz0v', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (61, 'cmp_dd0yj0kam5y9tm738r81eehb', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (62, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'retry', 'enqueued', 'published', 1799496005923, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (63, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (64, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (65, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (66, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (67, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (68, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (69, 'rpx_dd0yj055csspscjx69gd2dmw', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (70, 'rpx_dd0yj00jak3fd899wk30mz0v', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (71, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (72, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799496006025, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (73, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (74, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (75, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (76, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (77, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'processing', 'retry', 'security_error', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (78, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'processing', 'retry', 'security_error', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (79, 'rpx_dd0yj055csspscjx69gd2dmw', 'processing', 'retry', 'security_error', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (80, 'rpx_dd0yj00jak3fd899wk30mz0v', 'processing', 'retry', 'security_error', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (81, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'retry', 'disconnected', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (82, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'retry', 'disconnected', 1799496007666, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (83, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (84, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (85, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (86, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (87, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (88, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (89, 'rpx_dd0yj055csspscjx69gd2dmw', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (90, 'rpx_dd0yj00jak3fd899wk30mz0v', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (91, 'cmp_dd0yj0kam5y9tm738r81eehb', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (92, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'retry', 'enqueued', 'published', 1799503207829, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (93, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (94, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (95, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (96, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (97, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (98, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (99, 'rpx_dd0yj055csspscjx69gd2dmw', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (100, 'rpx_dd0yj00jak3fd899wk30mz0v', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (101, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (102, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799503207931, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (103, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (104, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (105, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (106, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (107, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'processing', 'retry', 'security_error', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (108, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'processing', 'retry', 'security_error', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (109, 'rpx_dd0yj055csspscjx69gd2dmw', 'processing', 'retry', 'security_error', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (110, 'rpx_dd0yj00jak3fd899wk30mz0v', 'processing', 'retry', 'security_error', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (111, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'retry', 'disconnected', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (112, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'retry', 'disconnected', 1799503209567, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (113, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (114, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (115, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (116, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (117, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (118, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (119, 'rpx_dd0yj055csspscjx69gd2dmw', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (120, 'rpx_dd0yj00jak3fd899wk30mz0v', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (121, 'cmp_dd0yj0kam5y9tm738r81eehb', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (122, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'retry', 'enqueued', 'published', 1799510409711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (123, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (124, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (125, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (126, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (127, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (128, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (129, 'rpx_dd0yj055csspscjx69gd2dmw', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (130, 'rpx_dd0yj00jak3fd899wk30mz0v', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (131, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (132, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799510409813, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (133, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (134, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (135, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (136, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (137, 'rpx_dd0yj03v83z7erdvhskc6ddm', 'processing', 'dead_letter', 'security_error', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (138, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'processing', 'dead_letter', 'security_error', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (139, 'rpx_dd0yj055csspscjx69gd2dmw', 'processing', 'dead_letter', 'security_error', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (140, 'rpx_dd0yj00jak3fd899wk30mz0v', 'processing', 'dead_letter', 'security_error', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (141, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'retry', 'disconnected', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (142, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'retry', 'disconnected', 1799510411451, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (143, 'rpx_dd15k2x59e219tp9k7r3gbka', NULL, 'pending', 'recorded', 1799510411617, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (144, 'rpx_dd0yj055csspscjx69gd2dmw', 'dead_letter', 'canceled', 'replaced_by_copy', 1799510411617, NULL, NULL, NULL, 'pending');
INSERT INTO events VALUES (145, 'rpx_dd15k2x59e219tp9k7r3gbka', 'pending', 'enqueued', 'published', 1799510411630, NULL, NULL, NULL, 'enqueued');
INSERT INTO events VALUES (146, 'rpx_dd15k2x59e219tp9k7r3gbka', 'enqueued', 'processing', 'claimed', 1799510411732, NULL, NULL, NULL, 'processing');
INSERT INTO events VALUES (147, 'rpx_dd15k2x59e219tp9k7r3gbka', 'processing', 'retry', 'security_error', 1799510411850, NULL, NULL, NULL, 'retry');
INSERT INTO events VALUES (148, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799517611894, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (149, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799517611894, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (150, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799517611894, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (151, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799517611894, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (152, 'cmp_dd0yj0kam5y9tm738r81eehb', 'retry', 'enqueued', 'published', 1799517611894, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (153, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'retry', 'enqueued', 'published', 1799517611894, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (154, 'rpx_dd15k2x59e219tp9k7r3gbka', 'retry', 'enqueued', 'published', 1799517611894, NULL, NULL, NULL, 'enqueued');
INSERT INTO events VALUES (155, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799517611997, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (156, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799517611997, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (157, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799517611997, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (158, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799517611997, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (159, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799517611997, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (160, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799517611997, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (161, 'rpx_dd15k2x59e219tp9k7r3gbka', 'enqueued', 'processing', 'claimed', 1799517611997, NULL, NULL, NULL, 'processing');
INSERT INTO events VALUES (162, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799517613024, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (163, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799517613024, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (164, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799517613024, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (165, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799517613024, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (166, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'retry', 'disconnected', 1799517613024, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (167, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'retry', 'disconnected', 1799517613024, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (168, 'rpx_dd15k2x59e219tp9k7r3gbka', 'processing', 'retry', 'security_error', 1799517613024, NULL, NULL, NULL, 'retry');
INSERT INTO events VALUES (169, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799524813077, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (170, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799524813077, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (171, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799524813077, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (172, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799524813077, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (173, 'cmp_dd0yj0kam5y9tm738r81eehb', 'retry', 'enqueued', 'published', 1799524813077, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (174, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'retry', 'enqueued', 'published', 1799524813077, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (175, 'rpx_dd15k2x59e219tp9k7r3gbka', 'retry', 'enqueued', 'published', 1799524813077, NULL, NULL, NULL, 'enqueued');
INSERT INTO events VALUES (176, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799524813179, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (177, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799524813179, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (178, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799524813179, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (179, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799524813179, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (180, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799524813179, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (181, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799524813179, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (182, 'rpx_dd15k2x59e219tp9k7r3gbka', 'enqueued', 'processing', 'claimed', 1799524813179, NULL, NULL, NULL, 'processing');
INSERT INTO events VALUES (183, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799524814208, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (184, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799524814208, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (185, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799524814208, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (186, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799524814208, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (187, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'retry', 'disconnected', 1799524814208, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (188, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'retry', 'disconnected', 1799524814208, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (189, 'rpx_dd15k2x59e219tp9k7r3gbka', 'processing', 'retry', 'security_error', 1799524814208, NULL, NULL, NULL, 'retry');
INSERT INTO events VALUES (190, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799532014246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (191, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799532014246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (192, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799532014246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (193, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799532014246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (194, 'cmp_dd0yj0kam5y9tm738r81eehb', 'retry', 'enqueued', 'published', 1799532014246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (195, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'retry', 'enqueued', 'published', 1799532014246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (196, 'rpx_dd15k2x59e219tp9k7r3gbka', 'retry', 'enqueued', 'published', 1799532014246, NULL, NULL, NULL, 'enqueued');
INSERT INTO events VALUES (197, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799532014348, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (198, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799532014348, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (199, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799532014348, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (200, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799532014348, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (201, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799532014348, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (202, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799532014348, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (203, 'rpx_dd15k2x59e219tp9k7r3gbka', 'enqueued', 'processing', 'claimed', 1799532014348, NULL, NULL, NULL, 'processing');
INSERT INTO events VALUES (204, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'retry', 'outside_hours', 1799532014361, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (205, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'retry', 'outside_hours', 1799532014361, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (206, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799532015178, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (207, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799532015178, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (208, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799532015178, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (209, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799532015178, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (210, 'rpx_dd15k2x59e219tp9k7r3gbka', 'processing', 'retry', 'security_error', 1799532015178, NULL, NULL, NULL, 'retry');
INSERT INTO events VALUES (211, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799539215303, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (212, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799539215303, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (213, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799539215303, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (214, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799539215303, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (215, 'rpx_dd15k2x59e219tp9k7r3gbka', 'retry', 'enqueued', 'published', 1799539215303, NULL, NULL, NULL, 'enqueued');
INSERT INTO events VALUES (216, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799539215405, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (217, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799539215405, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (218, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799539215405, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (219, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799539215405, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (220, 'rpx_dd15k2x59e219tp9k7r3gbka', 'enqueued', 'processing', 'claimed', 1799539215405, NULL, NULL, NULL, 'processing');
INSERT INTO events VALUES (221, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'retry', 'disconnected', 1799539216246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (222, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'retry', 'disconnected', 1799539216246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (223, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'retry', 'disconnected', 1799539216246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (224, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'retry', 'disconnected', 1799539216246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (225, 'rpx_dd15k2x59e219tp9k7r3gbka', 'processing', 'dead_letter', 'security_error', 1799539216246, NULL, NULL, NULL, 'dead_letter');
INSERT INTO events VALUES (226, 'rpt_dd1kn003xby3knsqmyzchfe1', NULL, 'shadowed', 'shadow_mode', 1799568000865, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (227, 'em_dd1kn03ggc74yzy7411ykepb', 'enqueued', 'processing', 'claimed', 1799568000939, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (228, 'em_dd1kn03ggc74yzy7411ykepb', 'processing', 'sent', 'accepted', 1799568000996, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (229, 'ntc_dd1kn07gbptsx285bkrtmrwd', 'enqueued', 'processing', 'claimed', 1799568001026, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (230, 'ntc_dd1kn07gbptsx285bkrtmrwd', 'processing', 'sent', 'accepted', 1799568001199, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (231, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'retry', 'enqueued', 'published', 1799568002310, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (232, 'ntc_dd0yj0681pea2fhe2q82p138', 'retry', 'enqueued', 'published', 1799568002310, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (233, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'retry', 'enqueued', 'published', 1799568002310, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (234, 'ntc_dd0yj01r65m72xny8a10d8kj', 'retry', 'enqueued', 'published', 1799568002310, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (235, 'cmp_dd0yj0kam5y9tm738r81eehb', 'retry', 'enqueued', 'published', 1799568002310, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (236, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'retry', 'enqueued', 'published', 1799568002310, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (237, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'enqueued', 'processing', 'claimed', 1799568002414, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (238, 'ntc_dd0yj0681pea2fhe2q82p138', 'enqueued', 'processing', 'claimed', 1799568002414, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (239, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'enqueued', 'processing', 'claimed', 1799568002414, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (240, 'ntc_dd0yj01r65m72xny8a10d8kj', 'enqueued', 'processing', 'claimed', 1799568002414, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (241, 'cmp_dd0yj0kam5y9tm738r81eehb', 'enqueued', 'processing', 'claimed', 1799568002414, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (242, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'enqueued', 'processing', 'claimed', 1799568002414, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (243, 'ntc_dd0yj065sydtdxbbkx26k0vh', 'processing', 'unknown', 'provider_window_closed', 1799568002432, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (244, 'ntc_dd0yj0681pea2fhe2q82p138', 'processing', 'unknown', 'provider_window_closed', 1799568002432, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (245, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'processing', 'unknown', 'provider_window_closed', 1799568002432, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (246, 'ntc_dd0yj01r65m72xny8a10d8kj', 'processing', 'unknown', 'provider_window_closed', 1799568002432, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (247, 'cmp_dd0yj0kam5y9tm738r81eehb', 'processing', 'unknown', 'provider_window_closed', 1799568002432, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (248, 'cmp_dd0yj0gjrj3p3k0cq1cnp3cf', 'processing', 'unknown', 'provider_window_closed', 1799568002432, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (249, 'ntc_dcvnt01d8kgscmkr83cmzswp', 'sent', 'sent', 'delivered', 1799568002865, NULL, 'delivered', 'msg_1', NULL);
INSERT INTO events VALUES (250, 'ntc_dcvnt01d8kgscmkr83cmzswp', 'sent', 'sent', 'delivery_delivered', 1799568002865, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (251, 'ntc_dd0yj0681pea2fhe2q82p138', 'unknown', 'sent', 'verdict_sent', 1799568002937, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (252, 'cmp_dd0yj0kam5y9tm738r81eehb', 'unknown', 'sent', 'verdict_sent', 1799568003013, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (253, 'ntc_dd0yj015wm8ry88vr6d26bw9', 'unknown', 'failed', 'verdict_not_sent', 1799568003082, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (254, 'ntc_dd1kn0x6q7kk43ffanwrhzf0', NULL, 'pending', 'sent_again', 1799568003141, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (255, 'ntc_dd0yj01r65m72xny8a10d8kj', 'unknown', 'unknown', 'sent_again', 1799568003141, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (256, 'ntc_dd1kn0x6q7kk43ffanwrhzf0', 'pending', 'enqueued', 'published', 1799568003223, NULL, NULL, NULL, '');
INSERT INTO events VALUES (257, 'ntc_dd1kn0x6q7kk43ffanwrhzf0', 'enqueued', 'processing', 'claimed', 1799568003327, NULL, NULL, NULL, '');
INSERT INTO events VALUES (258, 'ntc_dd1kn0x6q7kk43ffanwrhzf0', 'processing', 'sent', 'accepted', 1799568003376, NULL, NULL, NULL, 'sent');
INSERT INTO events VALUES (259, 'ntc_dd1kn0zccdpvnk4h95hgckaq', 'enqueued', 'processing', 'claimed', 1799568003642, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (260, 'ntc_dd1kn0x463p9rm67mwmgsy0t', 'enqueued', 'processing', 'claimed', 1799568003642, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (261, 'ntc_dd1kn0w9azn7dx82qga0d305', 'enqueued', 'processing', 'claimed', 1799568003642, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (262, 'ntc_dd1kn0yjgv340qm2xv7k8hvs', 'enqueued', 'processing', 'claimed', 1799568003642, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (263, 'ntc_dd1kn0xjps81prgtms7y3xt0', 'enqueued', 'processing', 'claimed', 1799568003642, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (264, 'ntc_dd1kn0zccdpvnk4h95hgckaq', 'processing', 'sent', 'accepted', 1799568004476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (265, 'ntc_dd1kn0x463p9rm67mwmgsy0t', 'processing', 'sent', 'accepted', 1799568004476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (266, 'ntc_dd1kn0w9azn7dx82qga0d305', 'processing', 'sent', 'accepted', 1799568004476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (267, 'ntc_dd1kn0yjgv340qm2xv7k8hvs', 'processing', 'sent', 'accepted', 1799568004476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (268, 'ntc_dd1kn0xjps81prgtms7y3xt0', 'processing', 'sent', 'accepted', 1799568004476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (269, 'ntc_dd1kn0x463p9rm67mwmgsy0t', 'sent', 'sent', 'delivery_scheduled', 1799568004556, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (270, 'ntc_dd1kn0w9azn7dx82qga0d305', 'sent', 'sent', 'delivery_sent', 1799568004597, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (271, 'ntc_dd1kn0v8dm7b33e16rjck1vz', 'enqueued', 'processing', 'claimed', 1799568004604, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (272, 'ntc_dd1kn0z1rn0jqx0349ypnck4', 'enqueued', 'processing', 'claimed', 1799568004604, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (273, 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 'enqueued', 'processing', 'claimed', 1799568004604, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (274, 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 'enqueued', 'processing', 'claimed', 1799568004604, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (275, 'ntc_dd1kn0yjgv340qm2xv7k8hvs', 'sent', 'sent', 'delayed', 1799568004660, NULL, 'delayed', 'msg_4', NULL);
INSERT INTO events VALUES (276, 'ntc_dd1kn0yjgv340qm2xv7k8hvs', 'sent', 'sent', 'delivery_delayed', 1799568004660, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (277, 'ntc_dd1kn0xjps81prgtms7y3xt0', 'sent', 'sent', 'delivered', 1799568004711, NULL, 'delivered', 'msg_5', NULL);
INSERT INTO events VALUES (278, 'ntc_dd1kn0xjps81prgtms7y3xt0', 'sent', 'sent', 'delivery_delivered', 1799568004711, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (279, 'ntc_dd1kn0v8dm7b33e16rjck1vz', 'processing', 'sent', 'accepted', 1799568005277, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (280, 'ntc_dd1kn0z1rn0jqx0349ypnck4', 'processing', 'sent', 'accepted', 1799568005277, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (281, 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 'processing', 'sent', 'accepted', 1799568005277, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (282, 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 'processing', 'sent', 'accepted', 1799568005277, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (283, 'ntc_dd1kn0v8dm7b33e16rjck1vz', 'sent', 'sent', 'delivery_failed', 1799568005329, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (284, 'ntc_dd1kn0v8dm7b33e16rjck1vz', 'sent', 'sent', 'failed', 1799568005329, NULL, 'failed', 'msg_6', NULL);
INSERT INTO events VALUES (285, 'ntc_dd1kn0z1rn0jqx0349ypnck4', 'sent', 'sent', 'delivery_suppressed', 1799568005401, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (286, 'ntc_dd1kn0z1rn0jqx0349ypnck4', 'sent', 'sent', 'suppressed', 1799568005401, NULL, 'suppressed', 'msg_7', NULL);
INSERT INTO events VALUES (287, 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 'sent', 'sent', 'delivery_bounced', 1799568005465, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (288, 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 'sent', 'sent', 'permanent', 1799568005465, NULL, 'bounced', 'msg_8', NULL);
INSERT INTO events VALUES (289, 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 'sent', 'sent', 'delivery_complained', 1799568005530, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (290, 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 'sent', 'sent', 'complained', 1799568005530, NULL, 'complained', 'msg_9', NULL);
INSERT INTO events VALUES (291, 'ntc_dd1kn18dtex67wdkxrkf8b68', 'enqueued', 'processing', 'claimed', 1799568005683, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (292, 'ntc_dd1kn18dtex67wdkxrkf8b68', 'processing', 'suppressed', 'recipient_suppressed', 1799568005692, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (293, 'ntc_dd1kn1ecx8sac57j0916vg6r', 'enqueued', 'processing', 'claimed', 1799568005883, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (294, 'ntc_dd1kn1ecx8sac57j0916vg6r', 'processing', 'failed', 'validation_error', 1799568005911, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (295, 'ntc_dd1kn1qmwa4hkztp9tbze9ja', NULL, 'expired', 'window_missed', 1799568006023, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (296, 'ntc_dd1kn1hqxtep9pvxgv6gan20', 'pending', 'canceled', 'canceled_by_producer', 1799568006068, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (297, 'ntc_dd1kn1h1w3qvah392b94jhhx', NULL, 'external', 'backfilled', 1799568006090, 'old-system', NULL, NULL, NULL);
INSERT INTO events VALUES (298, 'ntc_dd1kn1hcs2gwa1v6zs8tgef9', NULL, 'pending', 'recorded', 1799568006124, 'backlog', NULL, NULL, NULL);
INSERT INTO events VALUES (299, 'ntc_dd1kn1hcs2gwa1v6zs8tgef9', 'pending', 'enqueued', 'published', 1799568366186, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (300, 'ntc_dd1kn1hcs2gwa1v6zs8tgef9', 'enqueued', 'processing', 'claimed', 1799568366288, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (301, 'ntc_dd1kn1mb265k23nn9ejy7myt', 'enqueued', 'processing', 'claimed', 1799568366288, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (302, 'ntc_dd1kn1mb265k23nn9ejy7myt', 'processing', 'dead_letter', 'letter_unreadable', 1799568366302, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (303, 'ntc_dd1kn1hcs2gwa1v6zs8tgef9', 'processing', 'sent', 'accepted', 1799568366318, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (304, 'ntc_dd1kqvhfdkmtda5gf8k21943', 'enqueued', 'processing', 'claimed', 1799568366520, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (305, 'ntc_dd1kqvhfdkmtda5gf8k21943', 'processing', 'sent', 'accepted', 1799568366552, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (306, 'rpt_dd1kqvk7hs3603jcbkvbd65x', 'enqueued', 'processing', 'claimed', 1799568366806, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (307, 'rpt_dd1kqvk7hs3603jcbkvbd65x', 'processing', 'sent', 'accepted', 1799568366847, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (308, 'rpt_dd1kqvnk424ckkf19c14amy5', 'enqueued', 'processing', 'claimed', 1799568367061, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (309, 'rpt_dd1kqvnk424ckkf19c14amy5', 'processing', 'unknown', 'disconnected', 1799568367084, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (310, 'drt_dd1kqvv5nrafqqperv754tc9', NULL, 'pending', 'held', 1799568367214, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (311, 'drv_dd1kqvy0hk0hwbnxtyrsws17', 'enqueued', 'processing', 'claimed', 1799568367363, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (312, 'plg_dd1kqvzcsndjnq1624dyxrvb', 'enqueued', 'processing', 'claimed', 1799568367363, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (313, 'dec_dd1kqvze0w2r91wank3wzn93', 'enqueued', 'processing', 'claimed', 1799568367363, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (314, 'drv_dd1kqvy0hk0hwbnxtyrsws17', 'processing', 'sent', 'accepted', 1799568367826, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (315, 'plg_dd1kqvzcsndjnq1624dyxrvb', 'processing', 'sent', 'accepted', 1799568367826, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (316, 'dec_dd1kqvze0w2r91wank3wzn93', 'processing', 'sent', 'accepted', 1799568367826, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (317, 'inv_dd1kqvzaqm839npef1hvnh6n', 'enqueued', 'processing', 'claimed', 1799568367948, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (318, 'inv_dd1kqvzaqm839npef1hvnh6n', 'processing', 'sent', 'accepted', 1799568368024, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (319, 'ntc_dd1kqw2d7403cbypmegwyv1x', 'enqueued', 'processing', 'claimed', 1799568368221, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (320, 'ntc_dd1kqw2d7403cbypmegwyv1x', 'processing', 'sent', 'accepted', 1799568368246, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (321, 'ntc_dd1kqw29gyjet4kmwkr7skhh', 'enqueued', 'processing', 'claimed', 1799568368560, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (322, 'ntc_dd1kqw29gyjet4kmwkr7skhh', 'processing', 'sent', 'accepted', 1799568368574, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (323, 'cmp_dd1kqw2sjk2x5tycrdmb3335', 'enqueued', 'processing', 'claimed', 1799568368816, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (324, 'cmp_dd1kqw6pq2a4t0sd4nj1qtdv', 'enqueued', 'processing', 'claimed', 1799568368816, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (325, 'ann_dd1kqw7z7kzb85ewnt3e8z6r', 'enqueued', 'processing', 'claimed', 1799568368816, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (326, 'rnw_dd1kqw3347b0wwwk7sdt8nx5', 'enqueued', 'processing', 'claimed', 1799568368816, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (327, 'cmp_dd1kqw2sjk2x5tycrdmb3335', 'processing', 'sent', 'accepted', 1799568369238, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (328, 'cmp_dd1kqw6pq2a4t0sd4nj1qtdv', 'processing', 'sent', 'accepted', 1799568369238, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (329, 'ann_dd1kqw7z7kzb85ewnt3e8z6r', 'processing', 'sent', 'accepted', 1799568369238, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (330, 'rnw_dd1kqw3347b0wwwk7sdt8nx5', 'processing', 'sent', 'accepted', 1799568369238, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (331, 'ann_dd1kqw7z7kzb85ewnt3e8z6r', 'sent', 'sent', 'unsubscribed', 1799568369589, NULL, 'unsubscribed', NULL, NULL);
INSERT INTO events VALUES (332, 'ann_dd1kqwdjkvm3cr21wzsjacrs', 'enqueued', 'processing', 'claimed', 1799568369724, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (333, 'ann_dd1kqwdjkvm3cr21wzsjacrs', 'processing', 'suppressed', 'recipient_suppressed', 1799568369732, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (334, 'ann_dd1kqwexqmyhtbft9vxvp92s', 'pending', 'canceled', 'purged', 1799568369810, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (335, 'em_dd1kqwf8hnk8ehd7amcj3we3', 'enqueued', 'processing', 'claimed', 1799568369859, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (336, 'drt_dd1kqwdxqcztk3hscnt2ab3j', NULL, 'pending', 'held', 1799568369902, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (337, 'em_dd1kqwf8hnk8ehd7amcj3we3', 'processing', 'sent', 'accepted', 1799568369907, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (338, 'ntc_dd1kqwarx38pq2bfhvdfzv8h', 'enqueued', 'processing', 'claimed', 1799568369950, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (339, 'em_dd1kqwcjegc57j7281nfdnt7', 'enqueued', 'processing', 'claimed', 1799568369950, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (340, 'em_dd1kqwasytdmqfc4kre0rezy', 'enqueued', 'processing', 'claimed', 1799568369950, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (341, 'plg_dd1kqwbs3gxrs88teweftjdw', 'enqueued', 'processing', 'claimed', 1799568369950, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (342, 'drv_dd1kqw8dytdxzarm3pwjy3rw', 'enqueued', 'processing', 'claimed', 1799568369950, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (343, 'inv_dd1kqwcdf8z0zb3nycvw0vz5', 'enqueued', 'processing', 'claimed', 1799568369950, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (344, 'ntc_dd1kqwarx38pq2bfhvdfzv8h', 'processing', 'sent', 'accepted', 1799568370898, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (345, 'em_dd1kqwcjegc57j7281nfdnt7', 'processing', 'sent', 'accepted', 1799568370898, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (346, 'em_dd1kqwasytdmqfc4kre0rezy', 'processing', 'sent', 'accepted', 1799568370898, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (347, 'plg_dd1kqwbs3gxrs88teweftjdw', 'processing', 'sent', 'accepted', 1799568370898, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (348, 'drv_dd1kqw8dytdxzarm3pwjy3rw', 'processing', 'sent', 'accepted', 1799568370898, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (349, 'inv_dd1kqwcdf8z0zb3nycvw0vz5', 'processing', 'sent', 'accepted', 1799568370898, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (350, 'rnw_dd1kqwca23vmhb7cv3tq7jg9', 'enqueued', 'processing', 'claimed', 1799568371134, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (351, 'rnw_dd1kqwca23vmhb7cv3tq7jg9', 'processing', 'sent', 'accepted', 1799568371295, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (352, 'em_dd1kqwsbpkpy4snw1pw922er', 'enqueued', 'processing', 'claimed', 1799568371383, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (353, 'drt_dd1kqwsabyv8086pkycp27vq', NULL, 'pending', 'held', 1799568371413, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (354, 'ntc_dd1kqwyzc9zpvbq8y84fxrpq', 'enqueued', 'processing', 'claimed', 1799568371476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (355, 'em_dd1kqwrbdca8d2mh16639jh8', 'enqueued', 'processing', 'claimed', 1799568371476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (356, 'em_dd1kqwx2hn9bjxcs36dxr5xd', 'enqueued', 'processing', 'claimed', 1799568371476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (357, 'plg_dd1kqwxxdc3tvdhr7vbnyv3h', 'enqueued', 'processing', 'claimed', 1799568371476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (358, 'drv_dd1kqwzvvq6wrnm1m9h91gr4', 'enqueued', 'processing', 'claimed', 1799568371476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (359, 'inv_dd1kqwsc28gv4gwd80a1rthd', 'enqueued', 'processing', 'claimed', 1799568371476, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (360, 'em_dd1kqwsbpkpy4snw1pw922er', 'processing', 'sent', 'accepted', 1799568371496, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (361, 'ntc_dd1kqwyzc9zpvbq8y84fxrpq', 'processing', 'sent', 'accepted', 1799568372494, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (362, 'em_dd1kqwrbdca8d2mh16639jh8', 'processing', 'sent', 'accepted', 1799568372494, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (363, 'em_dd1kqwx2hn9bjxcs36dxr5xd', 'processing', 'sent', 'accepted', 1799568372494, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (364, 'plg_dd1kqwxxdc3tvdhr7vbnyv3h', 'processing', 'sent', 'accepted', 1799568372494, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (365, 'drv_dd1kqwzvvq6wrnm1m9h91gr4', 'processing', 'sent', 'accepted', 1799568372494, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (366, 'inv_dd1kqwsc28gv4gwd80a1rthd', 'processing', 'sent', 'accepted', 1799568372494, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (367, 'rnw_dd1kqwtkh7fvxrsj17z3txrs', 'enqueued', 'processing', 'claimed', 1799568372740, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (368, 'rnw_dd1kqwtkh7fvxrsj17z3txrs', 'processing', 'sent', 'accepted', 1799568372895, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (369, 'em_dd1kqx3majan1p2nt2cqehe3', 'pending', 'processing', 'claimed', 1799568373000, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (370, 'drt_dd1kqx9ngr8g1111z3yfz38c', NULL, 'pending', 'held', 1799568373045, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (371, 'ntc_dd1kqx2mra8kwnr4mmwpy4dz', 'enqueued', 'processing', 'claimed', 1799568373087, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (372, 'em_dd1kqxbwfrr66s9adhn6vy4b', 'enqueued', 'processing', 'claimed', 1799568373087, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (373, 'em_dd1kqx9xa5wj89kttzhnbc68', 'enqueued', 'processing', 'claimed', 1799568373087, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (374, 'plg_dd1kqx8924ff6kgasfaqy8vw', 'enqueued', 'processing', 'claimed', 1799568373087, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (375, 'drv_dd1kqxanjry7c14mj1ea2fsq', 'enqueued', 'processing', 'claimed', 1799568373087, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (376, 'inv_dd1kqxbgedbnp9cjp3hax2at', 'enqueued', 'processing', 'claimed', 1799568373087, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (377, 'em_dd1kqx3majan1p2nt2cqehe3', 'processing', 'sent', 'accepted', 1799568373127, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (378, 'ntc_dd1kqx2mra8kwnr4mmwpy4dz', 'processing', 'sent', 'accepted', 1799568374301, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (379, 'em_dd1kqxbwfrr66s9adhn6vy4b', 'processing', 'sent', 'accepted', 1799568374301, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (380, 'em_dd1kqx9xa5wj89kttzhnbc68', 'processing', 'sent', 'accepted', 1799568374301, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (381, 'plg_dd1kqx8924ff6kgasfaqy8vw', 'processing', 'sent', 'accepted', 1799568374301, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (382, 'drv_dd1kqxanjry7c14mj1ea2fsq', 'processing', 'sent', 'accepted', 1799568374301, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (383, 'inv_dd1kqxbgedbnp9cjp3hax2at', 'processing', 'sent', 'accepted', 1799568374301, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (384, 'rnw_dd1kqxececfxzpkszb19zcwq', 'enqueued', 'processing', 'claimed', 1799568374576, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (385, 'rnw_dd1kqxececfxzpkszb19zcwq', 'processing', 'sent', 'accepted', 1799568374599, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (386, 'em_dd1kqxgb8p3tkdej5q17t5z8', 'enqueued', 'processing', 'claimed', 1799568374849, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (387, 'plg_dd1kqxn02ac3n2k0tdfrjt4k', 'enqueued', 'processing', 'claimed', 1799568374863, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (388, 'em_dd1kqxgxaa8a8s0dgakm4chj', 'enqueued', 'processing', 'claimed', 1799568374863, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (389, 'em_dd1kqxp28n9gg73sp5rc5cfs', 'enqueued', 'processing', 'claimed', 1799568374863, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (390, 'em_dd1kqxjetvsav7kekqkjyjex', 'enqueued', 'processing', 'claimed', 1799568374863, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (391, 'em_dd1kqxng6h7jya9v3h963np4', 'enqueued', 'processing', 'claimed', 1799568374863, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (392, 'em_dd1kqxgb8p3tkdej5q17t5z8', 'processing', 'sent', 'accepted', 1799568374911, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (393, 'ntc_dd1kqxkm1k07n2xrj5nw537c', NULL, 'pending', 'recorded', 1799568374989, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (394, 'ntc_dd1kqxkm1k07n2xrj5nw537c', 'pending', 'enqueued', 'published', 1799568375001, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (395, 'rpx_dd1kqxy46ttv8jkqm370r78b', NULL, 'pending', 'recorded', 1799568375011, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (396, 'rpx_dd0yj053e8ahv82kfa9t71w8', 'dead_letter', 'canceled', 'replaced_by_copy', 1799568375011, NULL, NULL, NULL, 'pending');
INSERT INTO events VALUES (397, 'rpx_dd1kqxy46ttv8jkqm370r78b', 'pending', 'enqueued', 'published', 1799568375020, NULL, NULL, NULL, 'enqueued');
INSERT INTO events VALUES (398, 'plg_dd1kqxn02ac3n2k0tdfrjt4k', 'processing', 'sent', 'accepted', 1799568376295, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (399, 'em_dd1kqxgxaa8a8s0dgakm4chj', 'processing', 'sent', 'accepted', 1799568376295, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (400, 'em_dd1kqxp28n9gg73sp5rc5cfs', 'processing', 'sent', 'accepted', 1799568376295, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (401, 'em_dd1kqxjetvsav7kekqkjyjex', 'processing', 'sent', 'accepted', 1799568376295, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (402, 'em_dd1kqxng6h7jya9v3h963np4', 'processing', 'sent', 'accepted', 1799568376295, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (403, 'em_dd1kqxpmpfntqxwp0e9h7x5q', 'enqueued', 'processing', 'claimed', 1799568376418, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (404, 'ntc_dd1kqxpssrb7arg67pagcamf', 'enqueued', 'processing', 'claimed', 1799568376418, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (405, 'ntc_dd1kqxkm1k07n2xrj5nw537c', 'enqueued', 'processing', 'claimed', 1799568376418, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (406, 'rpx_dd1kqxy46ttv8jkqm370r78b', 'enqueued', 'processing', 'claimed', 1799568376418, NULL, NULL, NULL, 'processing');
INSERT INTO events VALUES (407, 'em_dd1kqxpmpfntqxwp0e9h7x5q', 'processing', 'sent', 'accepted', 1799568377100, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (408, 'ntc_dd1kqxpssrb7arg67pagcamf', 'processing', 'sent', 'accepted', 1799568377100, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (409, 'ntc_dd1kqxkm1k07n2xrj5nw537c', 'processing', 'sent', 'accepted', 1799568377100, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (410, 'rpx_dd1kqxy46ttv8jkqm370r78b', 'processing', 'sent', 'accepted', 1799568377100, NULL, NULL, NULL, 'sent');
INSERT INTO events VALUES (411, 'em_dd1kqx3majan1p2nt2cqehe3', 'sent', 'sent', 'delivered', 1799568377204, NULL, 'delivered', 'msg_12', NULL);
INSERT INTO events VALUES (412, 'em_dd1kqx3majan1p2nt2cqehe3', 'sent', 'sent', 'delivery_delivered', 1799568377204, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (413, 'em_dd1kqwsbpkpy4snw1pw922er', 'sent', 'sent', 'clicked', 1799568377233, NULL, 'clicked', 'msg_13', NULL);
INSERT INTO events VALUES (414, 'em_dd1kqwsbpkpy4snw1pw922er', 'sent', 'sent', 'delivery_delivered', 1799568377233, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (415, 'rnw_dd1kqwtkh7fvxrsj17z3txrs', 'sent', 'sent', 'clicked', 1799568377260, NULL, 'clicked', 'msg_14', NULL);
INSERT INTO events VALUES (416, 'rnw_dd1kqwtkh7fvxrsj17z3txrs', 'sent', 'sent', 'delivery_delivered', 1799568377260, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (417, 'rpt_dd1kqybx2r0ewdjav4tz06yf', 'enqueued', 'processing', 'claimed', 1799568377389, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (418, 'rpt_dd1kqybx2r0ewdjav4tz06yf', 'processing', 'unknown', 'disconnected', 1799568377410, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (419, 'rpt_dd1kqyfcazn2b2wrr63mj8va', 'enqueued', 'processing', 'claimed', 1799568377625, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (420, 'rpt_dd1kqyfcazn2b2wrr63mj8va', 'processing', 'unknown', 'disconnected', 1799568377647, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (421, 'rpt_dd1kqyf0fysak409mdy88egw', 'enqueued', 'processing', 'claimed', 1799568377857, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (422, 'rpt_dd1kqyf0fysak409mdy88egw', 'processing', 'unknown', 'disconnected', 1799568377881, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (423, 'rpt_dd1kqyebbe15eajtkb2fqasf', NULL, 'pending', 'sent_again', 1799568377977, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (424, 'rpt_dd1kqybx2r0ewdjav4tz06yf', 'unknown', 'unknown', 'sent_again', 1799568377977, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (425, 'rpt_dd1kqyebbe15eajtkb2fqasf', 'pending', 'enqueued', 'published', 1799568377995, NULL, NULL, NULL, '');
INSERT INTO events VALUES (426, 'rpt_dd1kqyebbe15eajtkb2fqasf', 'enqueued', 'processing', 'claimed', 1799568378097, NULL, NULL, NULL, '');
INSERT INTO events VALUES (427, 'rpt_dd1kqyebbe15eajtkb2fqasf', 'processing', 'unknown', 'disconnected', 1799568378123, NULL, NULL, NULL, '');
INSERT INTO events VALUES (428, 'rpt_dd1kqynbp8ppyxj40qbys1pa', NULL, 'pending', 'sent_again', 1799568378240, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (429, 'rpt_dd1kqyebbe15eajtkb2fqasf', 'unknown', 'unknown', 'sent_again', 1799568378240, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (430, 'rpt_dd1kqynbp8ppyxj40qbys1pa', 'pending', 'enqueued', 'published', 1799568378262, NULL, NULL, NULL, '');
INSERT INTO events VALUES (431, 'rpt_dd1kqynbp8ppyxj40qbys1pa', 'enqueued', 'processing', 'claimed', 1799568378364, NULL, NULL, NULL, '');
INSERT INTO events VALUES (432, 'rpt_dd1kqynbp8ppyxj40qbys1pa', 'processing', 'sent', 'accepted', 1799568378399, NULL, NULL, NULL, 'sent');
INSERT INTO events VALUES (433, 'rpt_dd1kqyqbtvrej0tn0qt8cp2s', NULL, 'pending', 'sent_again', 1799568378518, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (434, 'rpt_dd1kqyfcazn2b2wrr63mj8va', 'unknown', 'unknown', 'sent_again', 1799568378518, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (435, 'rpt_dd1kqyqbtvrej0tn0qt8cp2s', 'pending', 'enqueued', 'published', 1799568378526, NULL, NULL, NULL, '');
INSERT INTO events VALUES (436, 'rpt_dd1kqyqbtvrej0tn0qt8cp2s', 'enqueued', 'processing', 'claimed', 1799568378628, NULL, NULL, NULL, '');
INSERT INTO events VALUES (437, 'rpt_dd1kqyqbtvrej0tn0qt8cp2s', 'processing', 'failed', 'validation_error', 1799568378652, NULL, NULL, NULL, '');
INSERT INTO events VALUES (438, 'rpx_dd1kqyg6v9h17dqgwhb36sc5', NULL, 'pending', 'recorded', 1799568378753, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (439, 'rpx_dd15k2x59e219tp9k7r3gbka', 'dead_letter', 'canceled', 'replaced_by_copy', 1799568378753, NULL, NULL, NULL, 'pending');
INSERT INTO events VALUES (440, 'rpx_dd1kqyg6v9h17dqgwhb36sc5', 'pending', 'enqueued', 'published', 1799568378769, NULL, NULL, NULL, 'enqueued');
INSERT INTO events VALUES (441, 'rpx_dd1kqyg6v9h17dqgwhb36sc5', 'enqueued', 'processing', 'claimed', 1799568378871, NULL, NULL, NULL, 'processing');
INSERT INTO events VALUES (442, 'rpx_dd1kqyg6v9h17dqgwhb36sc5', 'processing', 'failed', 'validation_error', 1799568378895, NULL, NULL, NULL, 'failed');
INSERT INTO events VALUES (443, 'rpx_dd1kqysfewq7wy3jc9r7wvt9', NULL, 'pending', 'recorded', 1799568379009, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (444, 'rpx_dd1kqysfewq7wy3jc9r7wvt9', 'pending', 'enqueued', 'published', 1799568379019, NULL, NULL, NULL, 'enqueued');
INSERT INTO events VALUES (445, 'rpx_dd1kqysfewq7wy3jc9r7wvt9', 'enqueued', 'processing', 'claimed', 1799568379122, NULL, NULL, NULL, 'processing');
INSERT INTO events VALUES (446, 'rpx_dd1kqysfewq7wy3jc9r7wvt9', 'processing', 'sent', 'accepted', 1799568379169, NULL, NULL, NULL, 'sent');
INSERT INTO events VALUES (447, 'rpx_dd1kqys0s15ctp1et9q8gth3', 'enqueued', 'processing', 'claimed', 1799568379379, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (448, 'rpx_dd1kqys0s15ctp1et9q8gth3', 'processing', 'sent', 'accepted', 1799568379402, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (449, 'rpx_dd1kqyv76mexnvzbpbbmbzt0', 'enqueued', 'processing', 'claimed', 1799568379627, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (450, 'rpx_dd1kqyv76mexnvzbpbbmbzt0', 'processing', 'sent', 'accepted', 1799568379652, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (451, 'rpx_dd1kqyzs1vzz211g13tzka0b', 'pending', 'suppressed', 'recipient_limit', 1799568379763, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (452, 'rpx_dd1kqyxkdhka9rhcmbptsx2e', 'enqueued', 'processing', 'claimed', 1799568379912, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (453, 'rpx_dd1kqyxkdhka9rhcmbptsx2e', 'processing', 'sent', 'accepted', 1799568379955, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (454, 'em_dd1kqz1r2zk4ny71ybsk54da', 'enqueued', 'processing', 'claimed', 1799568380092, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (455, 'em_dd1kqz1r2zk4ny71ybsk54da', 'processing', 'sent', 'accepted', 1799568380152, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (456, 'em_dd1kqz6nxy85hsa7ptmc0dwa', 'enqueued', 'processing', 'claimed', 1799568380236, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (457, 'em_dd1kqz6nxy85hsa7ptmc0dwa', 'processing', 'sent', 'accepted', 1799568380371, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (458, 'em_dd1kqz2h6mqdnk18pxafsb33', 'pending', 'retry', 'app_limit', 1799568380482, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (459, 'ntc_dd1kqz02zsxp6k94ext6bqpn', 'pending', 'retry', 'app_limit', 1799568380502, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (460, 'inv_dd1kqz1fsh3je6kg8j50q67n', 'enqueued', 'processing', 'claimed', 1799568380644, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (461, 'inv_dd1kqz1fsh3je6kg8j50q67n', 'processing', 'retry', 'paused', 1799568380654, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (462, 'drt_dd1kqvv5nrafqqperv754tc9', 'pending', 'enqueued', 'published', 1799571980729, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (463, 'drt_dd1kqwdxqcztk3hscnt2ab3j', 'pending', 'enqueued', 'published', 1799571980729, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (464, 'drt_dd1kqwsabyv8086pkycp27vq', 'pending', 'enqueued', 'published', 1799571980729, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (465, 'drt_dd1kqx9ngr8g1111z3yfz38c', 'pending', 'enqueued', 'published', 1799571980729, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (466, 'drt_dd1kqvv5nrafqqperv754tc9', 'enqueued', 'processing', 'claimed', 1799571980833, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (467, 'drt_dd1kqwdxqcztk3hscnt2ab3j', 'enqueued', 'processing', 'claimed', 1799571980833, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (468, 'drt_dd1kqwsabyv8086pkycp27vq', 'enqueued', 'processing', 'claimed', 1799571980833, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (469, 'drt_dd1kqx9ngr8g1111z3yfz38c', 'enqueued', 'processing', 'claimed', 1799571980833, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (470, 'ntc_dd1kqz2rtdhph8w8apdg0yg5', 'enqueued', 'processing', 'claimed', 1799571980833, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (471, 'cmp_dd1kqz5txkh9hqz1akrfyane', 'enqueued', 'processing', 'claimed', 1799571980833, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (472, 'cmp_dd1kqz2czjkjzw41pd2qdegr', 'enqueued', 'processing', 'claimed', 1799571980833, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (473, 'drt_dd1kqvv5nrafqqperv754tc9', 'processing', 'retry', 'held', 1799571980843, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (474, 'drt_dd1kqwdxqcztk3hscnt2ab3j', 'processing', 'retry', 'held', 1799571980843, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (475, 'drt_dd1kqwsabyv8086pkycp27vq', 'processing', 'retry', 'held', 1799571980843, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (476, 'drt_dd1kqx9ngr8g1111z3yfz38c', 'processing', 'retry', 'held', 1799571980843, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (477, 'ntc_dd1mm3a0wgvchsse0rb2cjb0', 'enqueued', 'processing', 'claimed', 1799571981721, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (478, 'ntc_dd1mm3e38ga1ghgx1de0cx2q', 'enqueued', 'processing', 'claimed', 1799571981721, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (479, 'ntc_dd1mm3a0wgvchsse0rb2cjb0', 'processing', 'retry', 'disconnected', 1799571981954, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (480, 'ntc_dd1mm3e38ga1ghgx1de0cx2q', 'processing', 'retry', 'security_error', 1799571981954, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (481, 'em_dd1mm3g0t7za1m9syjz35gdc', 'enqueued', 'processing', 'claimed', 1799571982027, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (482, 'em_dd1mm3g0t7za1m9syjz35gdc', 'processing', 'retry', 'internal_server_error', 1799571982157, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (483, 'rpt_dd1mm3j1bdajbcagdz66f73w', 'enqueued', 'processing', 'claimed', 1799571982387, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (484, 'rpt_dd1mm3j1bdajbcagdz66f73w', 'processing', 'retry', 'paused', 1799571982418, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (485, 'rpt_dd1mpxgbjc2h68gyay5djpjb', NULL, 'pending', 'sent_again', 1799572342734, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (486, 'rpt_dd1kqyf0fysak409mdy88egw', 'unknown', 'unknown', 'sent_again', 1799572342734, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (487, 'rpx_dd1mpxmyqm5zjpky5vddddjg', NULL, 'pending', 'recorded', 1799572342751, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (488, 'rpx_dd0yj00jak3fd899wk30mz0v', 'dead_letter', 'canceled', 'replaced_by_copy', 1799572342751, NULL, NULL, NULL, 'pending');
INSERT INTO events VALUES (489, 'ntc_dd1mpxg5hgqn1tyc9qsdcajj', 'enqueued', 'processing', 'claimed', 1799572342885, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (490, 'ntc_dd1mpxt746vs4btvkeg9xbqq', 'enqueued', 'processing', 'claimed', 1799572343806, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (491, 'ntc_dd1mpxt746vs4btvkeg9xbqq', 'processing', 'sent', 'accepted', 1799572343845, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (492, 'ntc_dd1mpxwaskvpmv0bdy1v2czr', 'enqueued', 'processing', 'claimed', 1799572344074, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (493, 'ntc_dd1mpxwaskvpmv0bdy1v2czr', 'processing', 'retry', 'paced', 1799572344087, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (494, 'ntc_dd1mpy73tpr4p92kchyjhc74', 'enqueued', 'processing', 'claimed', 1799572344319, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (495, 'ntc_dd1mpy73tpr4p92kchyjhc74', 'processing', 'retry', 'paced', 1799572344329, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (496, 'ntc_dd1mpybf2za5kp4mwc23ag05', 'enqueued', 'processing', 'claimed', 1799572345327, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (497, 'ntc_dd1mpybf2za5kp4mwc23ag05', 'processing', 'retry', 'provider_rate_limited', 1799572345365, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (498, 'rpx_dd1mpz80ndp3ez32yj7xgkwe', 'enqueued', 'processing', 'claimed', 1799572349281, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (499, 'rpx_dd1mpz80ndp3ez32yj7xgkwe', 'processing', 'retry', 'refusal_unexplained', 1799572349325, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (500, 'rpx_dd1mpz80ndp3ez32yj7xgkwe', 'retry', 'retry', 'request_given_up', 1799572349325, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (501, 'rpx_dd1mpzbyc5f6afygr0ndzama', 'enqueued', 'processing', 'claimed', 1799572349558, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (502, 'rpx_dd1mpzbyc5f6afygr0ndzama', 'processing', 'retry', 'refusal_unexplained', 1799572349610, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (503, 'rpx_dd1mpzbyc5f6afygr0ndzama', 'retry', 'retry', 'request_given_up', 1799572349610, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (504, 'rpx_dd1mpzfnyzahvf4scyy6y4h2', 'enqueued', 'processing', 'claimed', 1799572349831, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (505, 'rpx_dd1mpzfnyzahvf4scyy6y4h2', 'processing', 'retry', 'refusal_unexplained', 1799572349872, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (506, 'rpx_dd1mpzfnyzahvf4scyy6y4h2', 'retry', 'retry', 'request_given_up', 1799572349872, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (507, 'ntc_dd1mpzjzyphs2wb095k3y68q', 'enqueued', 'processing', 'claimed', 1799572351136, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (508, 'ntc_dd1mpzjzyphs2wb095k3y68q', 'processing', 'retry', 'provider_down', 1799572351171, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (509, 'ntc_dd1mpzjzyphs2wb095k3y68q', 'retry', 'retry', 'request_given_up', 1799572351171, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (510, 'ntc_dd1mpzjzyphs2wb095k3y68q', 'retry', 'processing', 'claimed', 1799572352296, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (511, 'ntc_dd1mpzjzyphs2wb095k3y68q', 'processing', 'sent', 'accepted', 1799572352318, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (512, 'ntc_dd1mq0365j86v79gxwdqn02w', 'enqueued', 'processing', 'claimed', 1799572352529, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (513, 'ntc_dd1mq0365j86v79gxwdqn02w', 'processing', 'retry', 'provider_down', 1799572352565, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (514, 'ntc_dd1mq0365j86v79gxwdqn02w', 'retry', 'retry', 'request_given_up', 1799572352565, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (515, 'ntc_dd1mq05wefsq6a7h5zq3djqg', 'enqueued', 'processing', 'claimed', 1799572352791, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (516, 'ntc_dd1mq05wefsq6a7h5zq3djqg', 'processing', 'retry', 'provider_down', 1799572352804, NULL, NULL, NULL, NULL);

-- suppressions: recipient_hash, family, reason, until, lifted_at, created_at, fact_at, news_at, outbox_id, spares_from, complained_about, grounds
INSERT INTO suppressions VALUES ('19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'complained', NULL, NULL, 1799568005530, 1799568005527, 1799568005527, 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 0, 'notice', NULL);
INSERT INTO suppressions VALUES ('278616d79f9a8c643e318c63cb01f425964fcbb9165b36aaa96713fd2c52cd72', '*', 'bounced', NULL, NULL, 1799568369830, 1799568369830, NULL, NULL, NULL, NULL, '{"former-provider bounced":["bounced",null,null]}');
INSERT INTO suppressions VALUES ('2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'manual', 1802160005735, 1799568005757, 1799568005738, 1799568005738, NULL, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'manual', 1802160005712, NULL, 1799568005716, 1799568005716, NULL, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'unsubscribed', NULL, NULL, 1799568369589, 1799568369589, NULL, 'ann_dd1kqw7z7kzb85ewnt3e8z6r', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'bounced', NULL, NULL, 1799568005465, 1799568005461, 1799568005461, 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', NULL, NULL, NULL);

-- pauses: scope, reason, until, strikes, probe_token, created_at, set_by, outbox_id, mail_probes_at, mail_failed_at
INSERT INTO pauses VALUES ('*', 'maintenance', 1799579553861, 1, NULL, 1799572353893, 'operator', NULL, NULL, NULL);
INSERT INTO pauses VALUES ('invitation', 'wrong_content', 1799586380520, 1, NULL, 1799568380522, 'operator', NULL, NULL, NULL);
INSERT INTO pauses VALUES ('provider:cloudflare', 'provider_day_quota', 1799572652565, 1, NULL, 1799572352565, 'system', 'ntc_dd1mq0365j86v79gxwdqn02w', 1799572772565, 1799572352565);
INSERT INTO pauses VALUES ('provider:resend', 'invalid_api_key', 1799572411171, 1, NULL, 1799572351171, 'system', 'ntc_dd1mpzjzyphs2wb095k3y68q', 1799572531169, 1799572351171);
INSERT INTO pauses VALUES ('report', 'domain_not_verified', 1799572042418, 1, NULL, 1799571982418, 'system', 'rpt_dd1mm3j1bdajbcagdz66f73w', 1799572162417, 1799571982418);
INSERT INTO pauses VALUES ('report_test', 'refusal_unexplained', 1799572409872, 1, NULL, 1799572349872, 'system', 'rpx_dd1mpzfnyzahvf4scyy6y4h2', 1799572529871, 1799572349872);

-- pace: name, next_free_at
INSERT INTO pace VALUES ('resend', 1799572351290);
INSERT INTO pace VALUES ('cloudflare', 1799572352684);
INSERT INTO pace VALUES ('domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', 1799572352757);
INSERT INTO pace VALUES ('domain:e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', 1799572403829);

-- parking: hash, source, reason, body, body_bytes, times, first_seen_at, last_seen_at, origin, state, closed_at
INSERT INTO parking VALUES ('127ea60948bae495c52a20ce51a398a1016311e46f3c43ac097b4979e479ae1b', 'receipts', 'receipt_time_invalid', '', 239, 1, 1799510411586, 1799510411586, 'msg_1', 'replayed', 1799568002855);
INSERT INTO parking VALUES ('row-ntc_dd1kn1mb265k23nn9ejy7myt', 'outbox', 'letter_unreadable', '', 0, 1, 1799568366302, 1799568366302, 'ntc_dd1kn1mb265k23nn9ejy7myt', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-refused', 'letterbox', 'address_at_missing', '', 0, 1, 1799568368361, 1799568368361, 'letter-refused', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-discarded', 'letterbox', 'address_at_missing', '', 0, 1, 1799568368383, 1799568368383, 'letter-discarded', 'discarded', 1799568368429);
INSERT INTO parking VALUES ('box-letter-mended', 'letterbox', 'address_at_missing', '', 0, 1, 1799568368404, 1799568368404, 'letter-mended', 'replayed', 1799568368446);
INSERT INTO parking VALUES ('7edb72264a9479687ade70a6ca84e217b4df6ab97262b0fe472b1944db25406f', 'queue', 'envelope_unreadable', 'no envelope', 11, 1, 1799568368557, 1799568368557, NULL, 'parked', NULL);
INSERT INTO parking VALUES ('33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'queue', 'envelope_kind_unknown', '', 29, 1, 1799568368557, 1799568368557, NULL, 'discarded', 1799568368598);
INSERT INTO parking VALUES ('ce34c13072fc978c59eba7ae4bf08dbd7bdaa949f142f6a50c99ff366864f07e', 'receipts', 'receipt_type_unknown', '{"type":"email.of_a_new_kind","created_at":"2027-01-10T08:06:08.610Z","data":{"email_id":"b83960a3-10b0-4125-9151-559bd88185d3","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd1kn0zccdpvnk4h95hgckaq"}}}', 233, 1, 1799568368613, 1799568368613, 'msg_10', 'parked', NULL);
INSERT INTO parking VALUES ('47e82e75a314d3b7e28d00a6c9b1a8c05530911e55880959f4e3c5a633cbcc28', 'receipts', 'receipt_time_invalid', '{"type":"email.delivered","created_at":"2027-01-11T14:06:08.628Z","data":{"email_id":"b83960a3-10b0-4125-9151-559bd88185d3","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd1kn0zccdpvnk4h95hgckaq"}}}', 229, 1, 1799568368630, 1799568368630, 'msg_11', 'parked', NULL);

-- relay_health: id, last_tick_at, published, settled, remaining, broker_error
INSERT INTO relay_health VALUES (1, 1799571980740, 7, 0, 0, NULL);

-- receipts: event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, outbox_id, processed_at, is_exact, details, is_refusal
INSERT INTO receipts VALUES ('msg_1', 'delivered', NULL, 1799618411582, 1799568002865, 'resend', 'main', '828e6bd1-2fbb-43bd-896b-096e4ab36b38', 'ntc_dcvnt01d8kgscmkr83cmzswp', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 0, 'ntc_dcvnt01d8kgscmkr83cmzswp', 1799568002865, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_12', 'delivered', NULL, 1799568377201, 1799568377204, 'resend', 'main', 'def35e8e-7232-4a85-ba7e-afc7e0419d4a', 'em_dd1kqx3majan1p2nt2cqehe3', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 0, 'em_dd1kqx3majan1p2nt2cqehe3', 1799568377204, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_13', 'clicked', NULL, 1799568377228, 1799568377233, 'resend', 'main', 'e22095f2-dcc9-4d95-a346-d635860cc45d', 'em_dd1kqwsbpkpy4snw1pw922er', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 0, 'em_dd1kqwsbpkpy4snw1pw922er', 1799568377233, 0, '{"ipAddress":"192.0.2.1","link":"https://www.example.org/news","userAgent":"A browser"}', 0);
INSERT INTO receipts VALUES ('msg_14', 'clicked', NULL, 1799568377256, 1799568377260, 'resend', 'main', 'c5bb8eca-47cb-450a-a22f-083d6d3f9722', 'rnw_dd1kqwtkh7fvxrsj17z3txrs', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 0, 'rnw_dd1kqwtkh7fvxrsj17z3txrs', 1799568377260, 0, '{"link":"https://www.example.org/cancel/shop_renewal"}', 0);
INSERT INTO receipts VALUES ('msg_15', 'delivered', NULL, 1799571982523, 1799571982526, 'resend', 'main', '528484cb-b92e-4096-b730-844f2b836859', NULL, '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 0, NULL, NULL, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_2', 'scheduled', NULL, 1799568004552, 1799568004556, 'resend', 'main', 'd9f2f1ae-8058-406e-a434-23dd93f4528b', 'ntc_dd1kn0x463p9rm67mwmgsy0t', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 0, 'ntc_dd1kn0x463p9rm67mwmgsy0t', 1799568004556, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_3', 'sent', NULL, 1799568004595, 1799568004597, 'resend', 'main', '8a701545-d7a2-4759-a1f9-2b43906724fc', 'ntc_dd1kn0w9azn7dx82qga0d305', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 0, 'ntc_dd1kn0w9azn7dx82qga0d305', 1799568004597, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_4', 'delayed', NULL, 1799568004656, 1799568004660, 'resend', 'main', '78afaf48-2cd8-4a82-b31e-2731014c46f3', 'ntc_dd1kn0yjgv340qm2xv7k8hvs', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 0, 'ntc_dd1kn0yjgv340qm2xv7k8hvs', 1799568004660, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_5', 'delivered', NULL, 1799568004707, 1799568004711, 'resend', 'main', '3222ab4d-f6df-41d2-9dbd-57723b302026', 'ntc_dd1kn0xjps81prgtms7y3xt0', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 0, 'ntc_dd1kn0xjps81prgtms7y3xt0', 1799568004711, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_6', 'failed', NULL, 1799568005325, 1799568005329, 'resend', 'main', 'a41c741c-eb22-4306-aec4-40523b658efd', 'ntc_dd1kn0v8dm7b33e16rjck1vz', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 0, 'ntc_dd1kn0v8dm7b33e16rjck1vz', 1799568005329, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_7', 'suppressed', NULL, 1799568005398, 1799568005401, 'resend', 'main', 'ba1847ee-f0d1-4045-9bda-3c8b7ffd5998', 'ntc_dd1kn0z1rn0jqx0349ypnck4', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 0, 'ntc_dd1kn0z1rn0jqx0349ypnck4', 1799568005401, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_8', 'bounced', 'permanent', 1799568005461, 1799568005465, 'resend', 'main', 'ff553afe-86a0-4fff-8140-371eb2f76054', 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 0, 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 1799568005465, 0, '{"message":"no such mailbox","subType":"General"}', 0);
INSERT INTO receipts VALUES ('msg_9', 'complained', NULL, 1799568005527, 1799568005530, 'resend', 'main', '4f4b18b8-fcdd-4f09-93ff-7f732bd66ea8', 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 0, 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 1799568005530, 0, NULL, 0);

-- suppression_history: seq, recipient_hash, family, change, reason, until, outbox_id, at
INSERT INTO suppression_history VALUES (1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'suppressed', 'bounced', NULL, 'ntc_dd1kn0tx2fjqbckpjz5c5w7a', 1799568005465);
INSERT INTO suppression_history VALUES (2, '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'suppressed', 'complained', NULL, 'ntc_dd1kn0y5k32gzk9rjw1fj7d1', 1799568005530);
INSERT INTO suppression_history VALUES (3, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'suppressed', 'manual', 1802160005712, NULL, 1799568005716);
INSERT INTO suppression_history VALUES (4, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'suppressed', 'manual', 1802160005735, NULL, 1799568005738);
INSERT INTO suppression_history VALUES (5, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'lifted', 'manual', 1802160005735, NULL, 1799568005757);
INSERT INTO suppression_history VALUES (6, 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'suppressed', 'unsubscribed', NULL, 'ann_dd1kqw7z7kzb85ewnt3e8z6r', 1799568369589);
INSERT INTO suppression_history VALUES (7, '278616d79f9a8c643e318c63cb01f425964fcbb9165b36aaa96713fd2c52cd72', '*', 'suppressed', 'bounced', NULL, NULL, 1799568369830);

-- operator_log: seq, at, operator, action, subject, result, note, was, selection, chain
INSERT INTO operator_log VALUES (1, 1799510411617, '06e55b63', 'mail_sent_again', 'rpx_dd0yj055csspscjx69gd2dmw', 'same_address', NULL, 'dead_letter', NULL, 'bc52891e57d3f5f300294f1cade3d0a06c98e7c5baf9e012aa6bf5e33e1db765');
INSERT INTO operator_log VALUES (2, 1799568002855, '06e55b63', 'parking_replayed', '127ea60948bae495c52a20ce51a398a1016311e46f3c43ac097b4979e479ae1b', 'replayed', 'its time has come', 'parked', NULL, 'f6fef516bcb7535b6bf7d736cf7449e3e02b96acc07f3e99993ad3afbe1c55a9');
INSERT INTO operator_log VALUES (3, 1799568002937, '06e55b63', 'unknown_resolve', 'ntc_dd0yj0681pea2fhe2q82p138', 'sent', 'seen at the provider', 'unknown', NULL, 'be025cc6cd88c8544bec22649ebd0761212bbe6d877b5967ffe67f5239f3fe45');
INSERT INTO operator_log VALUES (4, 1799568003013, '06e55b63', 'unknown_resolve', 'cmp_dd0yj0kam5y9tm738r81eehb', 'sent', 'seen at the provider', 'unknown', NULL, '58f001be421222d327c4566b5aa86261ecc3042d7d43275f9dfc2fdfff850521');
INSERT INTO operator_log VALUES (5, 1799568003082, '06e55b63', 'unknown_resolve', 'ntc_dd0yj015wm8ry88vr6d26bw9', 'not_sent', 'seen at the provider', 'unknown', NULL, '0d3e3c1a5137aee8c409ed04fd3b95d43902c2e6979cbd9cf8fd583063629f4e');
INSERT INTO operator_log VALUES (6, 1799568003141, '06e55b63', 'unknown_resolve', 'ntc_dd0yj01r65m72xny8a10d8kj', 'send_again', 'seen at the provider', 'unknown', NULL, '49f42d9eec648e1e987f89996a2cdb1a343eaa44bfc0da804f18f485ee6a9ca5');
INSERT INTO operator_log VALUES (7, 1799568005716, '06e55b63', 'recipient_suppressed', '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'asked by phone', NULL, NULL, '2b089f53f67a10e3f5f51847613c9e5f21df0fef7ce003eb3d50f5fd4a8b4ce2');
INSERT INTO operator_log VALUES (8, 1799568005738, '06e55b63', 'recipient_suppressed', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked by phone', NULL, NULL, 'cff646f85d18f27dac4a45cf1f631f551059e2e932224cc0db2460a6c0ed2380');
INSERT INTO operator_log VALUES (9, 1799568005757, '06e55b63', 'suppression_lifted', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked again', 'manual', NULL, 'f2c3ff230167e59382a6356118604844ccef05cf649101ac586b3d929b996e8c');
INSERT INTO operator_log VALUES (10, 1799568366664, '06e55b63', 'person_forgotten', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'forgotten', 'asked by phone', NULL, NULL, '7dc4b7fe94e034b137c0e2e8f39856d1f76ee108abfc8f6ea5e834917027c5b9');
INSERT INTO operator_log VALUES (11, 1799568367195, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '3f5f7e9a38a8e83ab397189410c8d10e3d7474f635b32c9786c610bdc2e2cf54');
INSERT INTO operator_log VALUES (12, 1799568368429, '06e55b63', 'parking_discarded', 'box-letter-discarded', 'discarded', 'not needed', 'parked', NULL, '40d40fc469216dae5ee7a5d8d3c45d602520f2b50c2035e009dae8cec47190d5');
INSERT INTO operator_log VALUES (13, 1799568368439, '06e55b63', 'parking_replayed', 'box-letter-mended', 'read_again', NULL, 'parked', NULL, 'dec665a068dd2ea22cd70f727eda2a30e29e325cc930c5308bebc294694d71c7');
INSERT INTO operator_log VALUES (14, 1799568368598, '06e55b63', 'parking_discarded', '33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'discarded', 'it was a test', 'parked', NULL, '466f74a5a3d1a5de4570a6f2a4afd08b76a0cac6d9e54514e4914551f3df78de');
INSERT INTO operator_log VALUES (15, 1799568369810, '06e55b63', 'purged', 'ann_dd1kqwexqmyhtbft9vxvp92s', 'canceled', 'a wrong date', 'pending', '{"family":"announcement","limit":1000,"scope":"pending"}', 'b5f2a8755dda6fb7df684c087ce89156a1585424809f4fcafef2128d114309dd');
INSERT INTO operator_log VALUES (16, 1799568369830, '06e55b63', 'suppressions_imported', 'bounced', '1', NULL, NULL, '{"families":["*"]}', '6589324e184615cfc597c058273eb21dda77e60a050b47691353e2c7dbb6f37f');
INSERT INTO operator_log VALUES (17, 1799568374989, '06e55b63', 'mail_sent_again', 'ntc_dd1kqwyzc9zpvbq8y84fxrpq', 'other_address', NULL, 'sent', NULL, '51720823c680367f8a48ab85a2ba47c01d448facace580dbd7130b2f51c87253');
INSERT INTO operator_log VALUES (18, 1799568375011, '06e55b63', 'mail_sent_again', 'rpx_dd0yj053e8ahv82kfa9t71w8', 'same_address', NULL, 'dead_letter', NULL, '9b00aad9f06df4e53b7388a07660198a8f1bd998ae73c0577a4ff42deedad73c');
INSERT INTO operator_log VALUES (19, 1799568377488, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '46ab69d1457e5412c2f5717d5f98d6b256ce1817e5ab397b4ac43a83c86852ad');
INSERT INTO operator_log VALUES (20, 1799568377718, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '1697dba78ae5a5d2a25cbe35c9fe95ae0f2f95b38382892c4551d47b7d95465c');
INSERT INTO operator_log VALUES (21, 1799568377953, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '2c7deaddec241e542d9e833176bd091095214cce1e2e585a5c5a8b08a3586330');
INSERT INTO operator_log VALUES (22, 1799568377977, '06e55b63', 'unknown_resolve', 'rpt_dd1kqybx2r0ewdjav4tz06yf', 'send_again', 'it has not arrived', 'unknown', NULL, 'f99aa8883246f63594c86d598c45aaa7a5d160e597a4d4591fe980374aeb5fd0');
INSERT INTO operator_log VALUES (23, 1799568378224, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'a6b1abf8f01d13f715d54106577700f90103c89945b2c43d698970d318e9bb2e');
INSERT INTO operator_log VALUES (24, 1799568378240, '06e55b63', 'unknown_resolve', 'rpt_dd1kqyebbe15eajtkb2fqasf', 'send_again', 'it has not arrived', 'unknown', NULL, '13240fe3b09343d072cda0b7bc48847b1bf1d7eed5c52e3413c79e8971137fe4');
INSERT INTO operator_log VALUES (25, 1799568378518, '06e55b63', 'unknown_resolve', 'rpt_dd1kqyfcazn2b2wrr63mj8va', 'send_again', 'it has not arrived', 'unknown', NULL, '1c3bd7bba972306bcaeb4b2cc68c190d77260a71b0c49cbbbc4dbe9a5671ddc5');
INSERT INTO operator_log VALUES (26, 1799568378753, '06e55b63', 'mail_sent_again', 'rpx_dd15k2x59e219tp9k7r3gbka', 'same_address', NULL, 'dead_letter', NULL, '98d57a10c5917907e9bb3584859dd301e8ad9359100bcb27ddcf34d4049eb291');
INSERT INTO operator_log VALUES (27, 1799568379009, '06e55b63', 'mail_sent_again', 'rpx_dd1kqyg6v9h17dqgwhb36sc5', 'same_address', NULL, 'failed', NULL, '756b0c6a8003722aac6da049497c2149ccdc2606878ddc6b033584088d15cd96');
INSERT INTO operator_log VALUES (28, 1799568380522, '06e55b63', 'pause_set', 'invitation', 'wrong_content', 'a wrong link', NULL, '{"until":"2027-01-10T13:06:20.520Z"}', 'd3f75995bcba0e2ea7482ef30ca3515926e5d4f4b88565076b7e9a261b4e83c7');
INSERT INTO operator_log VALUES (29, 1799572342734, '06e55b63', 'unknown_resolve', 'rpt_dd1kqyf0fysak409mdy88egw', 'send_again', 'it has not arrived', 'unknown', NULL, NULL);
INSERT INTO operator_log VALUES (30, 1799572342751, '06e55b63', 'mail_sent_again', 'rpx_dd0yj00jak3fd899wk30mz0v', 'same_address', NULL, 'dead_letter', NULL, NULL);
INSERT INTO operator_log VALUES (31, 1799572353893, '06e55b63', 'pause_set', '*', 'maintenance', NULL, NULL, '{"until":"2027-01-10T11:12:33.861Z"}', NULL);
INSERT INTO operator_log VALUES (32, 1799572353918, '06e55b63', 'pause_set', '*', 'reputation', NULL, 'maintenance', '{"until":"2027-01-10T10:12:33.914Z"}', NULL);

-- letter_secrets: fact, outbox_id
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd1kqw3347b0wwwk7sdt8nx5');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd1kqw3347b0wwwk7sdt8nx5');
INSERT INTO letter_secrets VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'rnw_dd1kqwbadbwbefxp551jmyxt');
INSERT INTO letter_secrets VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'rnw_dd1kqwbadbwbefxp551jmyxt');
INSERT INTO letter_secrets VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'rnw_dd1kqwca23vmhb7cv3tq7jg9');
INSERT INTO letter_secrets VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'rnw_dd1kqwca23vmhb7cv3tq7jg9');
INSERT INTO letter_secrets VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'rnw_dd1kqwtkh7fvxrsj17z3txrs');
INSERT INTO letter_secrets VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'rnw_dd1kqwtkh7fvxrsj17z3txrs');
INSERT INTO letter_secrets VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'rnw_dd1kqwz257dpxagz4j7v64pn');
INSERT INTO letter_secrets VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'rnw_dd1kqwz257dpxagz4j7v64pn');
INSERT INTO letter_secrets VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO letter_secrets VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO letter_secrets VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO letter_secrets VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'rnw_dd1kqxar4rb3s75yh0btndk9');
INSERT INTO letter_secrets VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO letter_secrets VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO letter_secrets VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO letter_secrets VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'rnw_dd1kqxececfxzpkszb19zcwq');
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd1mpxq40c3662a41t7sdkdy');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd1mpxq40c3662a41t7sdkdy');

-- replays: seq, request, batch, mode, fresh, known, changed, at
INSERT INTO replays VALUES (1, 'ntc_dd1kn1h1w3qvah392b94jhhx', 'old-system', 'backfill', 1, 0, 0, 1799568006090);
INSERT INTO replays VALUES (2, 'ntc_dd1kn1hcs2gwa1v6zs8tgef9', 'backlog', 'send', 1, 1, 0, 1799568006124);

-- tallies: name, family, value, request
INSERT INTO tallies VALUES ('duplicate', 'emails', 1, 'em_dd1kqxhbjcpnzbwh9jcfvant');
INSERT INTO tallies VALUES ('duplicate', 'notice', 2, 'ntc_dd1kqxn9cchbq29fv5pdsgyw');
INSERT INTO tallies VALUES ('expired', 'notice', 1, 'ntc_dd1kn1qmwa4hkztp9tbze9ja');
INSERT INTO tallies VALUES ('suppressed', 'announcement', 1, 'ann_dd1kqwdjkvm3cr21wzsjacrs');
INSERT INTO tallies VALUES ('suppressed', 'notice', 1, 'ntc_dd1kn18dtex67wdkxrkf8b68');
INSERT INTO tallies VALUES ('suppressed', 'report_test', 1, 'rpx_dd1kqyzs1vzz211g13tzka0b');

-- attachments: outbox_id, position, body, object
INSERT INTO attachments VALUES ('em_dd1mm3g0t7za1m9syjz35gdc', 0, '{"filename":"large.txt","stored":{"bytes":65537,"key":"stored/em_dd1mm3g0t7za1m9syjz35gdc/0","sha256":"ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"}}', 'stored/em_dd1mm3g0t7za1m9syjz35gdc/0');
INSERT INTO attachments VALUES ('em_dd1mm3g0t7za1m9syjz35gdc', 1, '{"content":"bm8gcGljdHVyZQ==","contentId":"logo","filename":"logo.png"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd1kn003xby3knsqmyzchfe1', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd1kqvk7hs3603jcbkvbd65x', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd1kqvnk424ckkf19c14amy5', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd1mm3j1bdajbcagdz66f73w', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd0yj00jak3fd899wk30mz0v', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd0yj03v83z7erdvhskc6ddm', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd0yj053e8ahv82kfa9t71w8', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd0yj055csspscjx69gd2dmw', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd15k2x59e219tp9k7r3gbka', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd1kqxy46ttv8jkqm370r78b', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd1kqyg6v9h17dqgwhb36sc5', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd1kqysfewq7wy3jc9r7wvt9', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd1mpxmg4vaprmz0fjzxk638', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd1mpxmyqm5zjpky5vddddjg', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);

-- leads: email, name, organisation, phone, first_seen_at, last_seen_at
INSERT INTO leads VALUES ('demo-visitor@example.com', 'Ada', 'Example Ltd', '+49 30 1234', 1799568367214, 1799568367214);
INSERT INTO leads VALUES ('bare-demo@example.com', 'Ada', NULL, NULL, 1799568369902, 1799568369902);
INSERT INTO leads VALUES ('shop-demo@example.com', 'Ada', NULL, NULL, 1799568371413, 1799568371413);
INSERT INTO leads VALUES ('blog-demo@example.com', 'Ada', NULL, NULL, 1799568373045, 1799568373045);

-- form_submissions: id, form, email, fields, received_at, request
INSERT INTO form_submissions VALUES ('form-demo-visitor', 'demo_request', 'demo-visitor@example.com', '{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234"}', 1799568367214, 'req_jy36dr7jppfr5mkt6baqxhb1xr');
INSERT INTO form_submissions VALUES ('form-pledged', 'pledge', 'pledged@example.com', '{"amount":"49.90","beneficiary":"The library","currency":"EUR","email":"pledged@example.com","name":"Ada"}', 1799568367261, 'req_7k8s7v0jbrvpb2vkeavgsxqfp0');
INSERT INTO form_submissions VALUES ('form-undecided', 'application', 'undecided@example.com', '{"email":"undecided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799568367288, 'req_b5fcz9na34a1gpb0crgrf30dn8');
INSERT INTO form_submissions VALUES ('form-decided', 'application', 'decided@example.com', '{"email":"decided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799568367306, 'req_ww31wfkdg65vsfz1jgdqw6djsc');
INSERT INTO form_submissions VALUES ('form-bare-pledge', 'pledge', 'bare-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"bare-pledge@example.com","name":"Ada"}', 1799568369884, 'req_q9451qje1wj4mnt81g1px8r2jg');
INSERT INTO form_submissions VALUES ('form-bare-demo', 'demo_request', 'bare-demo@example.com', '{"email":"bare-demo@example.com","name":"Ada"}', 1799568369902, 'req_dmd3s0mdx2019ztfpc94prxt30');
INSERT INTO form_submissions VALUES ('form-shop-pledge', 'pledge', 'shop-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"shop-pledge@example.com","name":"Ada"}', 1799568371405, 'req_84e3ggakrecq8a4zgbdvq3jfw4');
INSERT INTO form_submissions VALUES ('form-shop-demo', 'demo_request', 'shop-demo@example.com', '{"email":"shop-demo@example.com","name":"Ada"}', 1799568371413, 'req_97zgcdaxm1mwfzwtm5pnyp6r48');
INSERT INTO form_submissions VALUES ('form-blog-pledge', 'pledge', 'blog-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"blog-pledge@example.com","name":"Ada"}', 1799568373028, 'req_q13fa5dj6ac3gnf8k5j6687fg4');
INSERT INTO form_submissions VALUES ('form-blog-demo', 'demo_request', 'blog-demo@example.com', '{"email":"blog-demo@example.com","name":"Ada"}', 1799568373045, 'req_f6jbwmz5s3gr0fgnyqwvyaqtng');
INSERT INTO form_submissions VALUES ('form-page-pledge', 'pledge', 'page-pledge@example.com', '{"amount":"7","beneficiary":"The library","currency":"EUR","email":"page-pledge@example.com","name":"Ada"}', 1799568374749, 'req_1czz0px3p71c1fk4r46p0ykdw8');

-- applications: seq, id, email, name, programme, message, received_at, decision, round, decided_at, outbox_id
INSERT INTO applications VALUES (1, 'form-undecided', 'undecided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799568367288, NULL, 0, NULL, NULL);
INSERT INTO applications VALUES (2, 'form-decided', 'decided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799568367306, 'accepted', 1, 1799568367330, 'dec_dd1kqvze0w2r91wank3wzn93');

-- invitations: seq, id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id
INSERT INTO invitations VALUES (1, 'cf2b536d11276de05a2749f0d649d19c', 'programme-invited', 'Mentoring', 'invited@example.com', 'Ada', 'Grace', 1799568367353, 'inv_dd1kqvzaqm839npef1hvnh6n');
INSERT INTO invitations VALUES (2, '862bf418b2435085cfc904cd28a4bd88', 'bare_programme', 'Mentoring', 'bare-invited@example.com', NULL, 'Grace', 1799568369917, 'inv_dd1kqwcdf8z0zb3nycvw0vz5');
INSERT INTO invitations VALUES (3, '21ccff8237e0d671b765e1cd64535e10', 'shop_programme', 'Mentoring', 'shop-invited@example.com', NULL, 'Grace', 1799568371431, 'inv_dd1kqwsc28gv4gwd80a1rthd');
INSERT INTO invitations VALUES (4, '0b7118b06fad9793602ec7b20be89ab3', 'blog/blog_programme', 'Mentoring', 'blog-invited@example.com', NULL, 'Grace', 1799568373065, 'inv_dd1kqxbgedbnp9cjp3hax2at');
INSERT INTO invitations VALUES (5, 'a1f992b708f1e4072310d69c3f26b0fc', 'programme-in_paused_family', 'Mentoring', 'in-paused-family@example.com', 'Ada', 'Grace', 1799568380529, 'inv_dd1kqz1fsh3je6kg8j50q67n');

-- pledges: id, email, name, amount, currency, beneficiary, recorded_at, outbox_id
INSERT INTO pledges VALUES ('form-pledged', 'pledged@example.com', 'Ada', '49.90', 'EUR', 'The library', 1799568367261, 'plg_dd1kqvzcsndjnq1624dyxrvb');
INSERT INTO pledges VALUES ('form-bare-pledge', 'bare-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799568369884, 'plg_dd1kqwbs3gxrs88teweftjdw');
INSERT INTO pledges VALUES ('form-shop-pledge', 'shop-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799568371405, 'plg_dd1kqwxxdc3tvdhr7vbnyv3h');
INSERT INTO pledges VALUES ('form-blog-pledge', 'blog-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799568373028, 'plg_dd1kqx8924ff6kgasfaqy8vw');
INSERT INTO pledges VALUES ('form-page-pledge', 'page-pledge@example.com', 'Ada', '7', 'EUR', 'The library', 1799568374749, 'plg_dd1kqxn02ac3n2k0tdfrjt4k');

-- letterbox: seq, id, intent, created_at, closed_at, outbox_id, secret, refused, edits
INSERT INTO letterbox VALUES (1, 'letter-adopted', '', 1799568368098, 1799568368106, 'ntc_dd1kqw2d7403cbypmegwyv1x', NULL, NULL, 0);
INSERT INTO letterbox VALUES (2, 'letter-refused', '{"family":"notice","idempotencyKey":"letter_refused","to":"nobody","content":{"subject":"The mail \"letter_refused\"","text":"Good news."}}', 1799568368353, 1799568368361, NULL, NULL, 'address_at_missing', 0);
INSERT INTO letterbox VALUES (3, 'letter-discarded', '', 1799568368375, 1799568368383, NULL, NULL, 'address_at_missing', 1);
INSERT INTO letterbox VALUES (4, 'letter-mended', '', 1799568368392, 1799568368446, 'ntc_dd1kqw29gyjet4kmwkr7skhh', NULL, NULL, 1);
INSERT INTO letterbox VALUES (5, 'letter-waiting', '{"family":"notice","idempotencyKey":"letter_waiting","to":"letter-waiting@example.com","content":{"subject":"The mail \"letter_waiting\"","text":"Good news."}}', 1799572353938, NULL, NULL, NULL, NULL, 0);

-- alarms: code, figure, since, seen_at, told_at, told_figure, unheard, apps
INSERT INTO alarms VALUES ('dead_letters', 3, 1799517611904, 1799571980740, 1799517611904, 3, 2, NULL);
INSERT INTO alarms VALUES ('outcomes_unknown', 4, 1799568002501, 1799571980740, 1799568377444, 4, 2, NULL);
INSERT INTO alarms VALUES ('mails_dropped', 1, 1799568366199, 1799571980740, 1799568366199, 1, 2, NULL);
INSERT INTO alarms VALUES ('input_parked', 4, 1799568368733, 1799571980740, 1799568368733, 4, 2, NULL);
INSERT INTO alarms VALUES ('rows_late', 3600057, 1799571980740, 1799571980740, 1799571980740, 3600057, 2, NULL);
INSERT INTO alarms VALUES ('app_limit_near', 1, 1799571980740, 1799571980740, 1799571980740, 1, 2, 'capped');
INSERT INTO alarms VALUES ('app_limit', 1, 1799571980740, 1799571980740, 1799571980740, 1, 2, NULL);
INSERT INTO alarms VALUES ('webhook_fails', 9, 1799571980740, 1799571980740, 1799571980740, 9, 2, NULL);
INSERT INTO alarms VALUES ('sending_paused', 1, 1799571982418, 1799571982418, 1799571982418, 1, 2, NULL);

-- reconciliations: day, at, recorded, counted, sent, heard, strays, owed, accepted
INSERT INTO reconciliations VALUES (1799366400000, 1799481600766, 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799452800000, 1799568002321, 15, 15, 0, 0, 0, 6, NULL);

-- pauses_behind: scope, reason, until, created_at
INSERT INTO pauses_behind VALUES ('*', 'reputation', 1799575953914, 1799572353918);

-- operator_orders: id, at, changes
INSERT INTO operator_orders VALUES ('copy-of-a-dead-letter', 1799568375008, 2978);
INSERT INTO operator_orders VALUES ('copy-of-a-sent-mail', 1799568374982, 2967);
INSERT INTO operator_orders VALUES ('copy_dead', 1799510411596, 734);
INSERT INTO operator_orders VALUES ('copy_failed', 1799568378751, 3393);
INSERT INTO operator_orders VALUES ('copy_of_copy', 1799568379006, 3451);
INSERT INTO operator_orders VALUES ('copy_waiting', 1799572342749, 3929);
INSERT INTO operator_orders VALUES ('pause-invitations', 1799568380522, 3652);

-- samples: at, seen_at, late_ms, sent
INSERT INTO samples VALUES (1799481600000, 1799481604028, 3189, 0);
INSERT INTO samples VALUES (1799488800000, 1799488804133, 7203294, 0);
INSERT INTO samples VALUES (1799496000000, 1799496005934, 14405095, 0);
INSERT INTO samples VALUES (1799503200000, 1799503207841, 21607002, 0);
INSERT INTO samples VALUES (1799510400000, 1799510409723, 28808884, 0);
INSERT INTO samples VALUES (1799517600000, 1799517611904, 36011065, 0);
INSERT INTO samples VALUES (1799524800000, 1799524813087, 43212248, 0);
INSERT INTO samples VALUES (1799532000000, 1799532014257, 50413418, 0);
INSERT INTO samples VALUES (1799539200000, 1799539215314, 57614475, 0);
INSERT INTO samples VALUES (1799568000000, 1799568378957, 86401482, 62);
INSERT INTO samples VALUES (1799571600000, 1799571980740, 3600057, 0);

-- provider_requests: id, mails, body, created_at
INSERT INTO provider_requests VALUES ('sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient@example.com","subject":"The report \"dead_recipient\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dd0yj03v83z7erdvhskc6ddm.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dd0yj03v83z7erdvhskc6ddm"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799481600982);
INSERT INTO provider_requests VALUES ('sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown@example.com","subject":"The mail \"unknown\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd0yj065sydtdxbbkx26k0vh.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd0yj065sydtdxbbkx26k0vh"}]}', 1799481600982);
INSERT INTO provider_requests VALUES ('sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown-then-sent-again@example.com","subject":"The mail \"unknown_then_sent_again\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd0yj01r65m72xny8a10d8kj.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd0yj01r65m72xny8a10d8kj"}]}', 1799481600982);
INSERT INTO provider_requests VALUES ('bat_hdmwwp4dkp1yzecaq471ww4awg', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd0yj0kam5y9tm738r81eehb.Xm-ZvJ9PNw5wpFJ5LJHFug?for=campaign.7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444.mZETvVwxxQ5VFYHMeaIt3A>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd0yj0kam5y9tm738r81eehb.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd0yj0kam5y9tm738r81eehb"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd0yj0gjrj3p3k0cq1cnp3cf.ciBySBvLCWhNFrf5E6Wqhg?for=campaign.26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d.GkCq4pPCa-9Dd-XGeAHwqA>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd0yj0gjrj3p3k0cq1cnp3cf.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd0yj0gjrj3p3k0cq1cnp3cf"}]}]', 1799481603848);
INSERT INTO provider_requests VALUES ('sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-unknown@example.com","subject":"The report \"bound_unknown\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd1kqvnk424ckkf19c14amy5.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799568367071);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd1kqybx2r0ewdjav4tz06yf.stored"}}', 1799568377398);
INSERT INTO provider_requests VALUES ('sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-failed@example.com","subject":"The mail \"chain_to_failed\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd1kqyfcazn2b2wrr63mj8va.stored"}}', 1799568377634);
INSERT INTO provider_requests VALUES ('sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-waiting@example.com","subject":"The mail \"chain_to_waiting\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd1kqyf0fysak409mdy88egw.stored"}}', 1799568377867);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd1kqyebbe15eajtkb2fqasf.stored"}}', 1799568378108);
INSERT INTO provider_requests VALUES ('sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-alone@example.com","subject":"The mail \"frozen_alone\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd1kqz2rtdhph8w8apdg0yg5.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd1kqz2rtdhph8w8apdg0yg5"}]}', 1799571980843);
INSERT INTO provider_requests VALUES ('bat_h5jafthk256m9nw6dk15d3d8tm', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd1kqz5txkh9hqz1akrfyane.UFAb4-IQ4PP1eGMTryhJ7A?for=campaign.d563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea.osCFz-U8yfLgIFyJ0dQZPQ>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd1kqz5txkh9hqz1akrfyane.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd1kqz5txkh9hqz1akrfyane"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd1kqz2czjkjzw41pd2qdegr.I-39urR5lmngDzrxPNI8ig?for=campaign.01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214.Q0634okxrCXG75PTMVwcoQ>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd1kqz2czjkjzw41pd2qdegr.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd1kqz2czjkjzw41pd2qdegr"}]}]', 1799571980843);
INSERT INTO provider_requests VALUES ('sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"answer-lost@example.com","subject":"The mail \"answer_lost\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd1mm3a0wgvchsse0rb2cjb0.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd1mm3a0wgvchsse0rb2cjb0"}]}', 1799571981737);
INSERT INTO provider_requests VALUES ('sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"retry@example.com","subject":"The mail \"retry\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd1mm3e38ga1ghgx1de0cx2q.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd1mm3e38ga1ghgx1de0cx2q"}]}', 1799571981737);
INSERT INTO provider_requests VALUES ('sealpost-em_dd1mm3g0t7za1m9syjz35gdc-0', 1, '{"from":"mail@example.org","to":"large-file@example.com","subject":"The mail \"large_file\"","text":"Good news.","headers":{"Message-ID":"<em_dd1mm3g0t7za1m9syjz35gdc.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"em_dd1mm3g0t7za1m9syjz35gdc"}],"attachments":[{"filename":"large.txt","content":"\u0000file stored/em_dd1mm3g0t7za1m9syjz35gdc/0 65537 ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"},{"filename":"logo.png","content_id":"logo","content":"bm8gcGljdHVyZQ=="}]}', 1799571982045);
INSERT INTO provider_requests VALUES ('sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-frozen@example.com","subject":"The report \"bound_frozen\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd1mm3j1bdajbcagdz66f73w.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799571982401);
INSERT INTO provider_requests VALUES ('sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"rate-limited@example.com","subject":"The mail \"rate_limited\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd1mpybf2za5kp4mwc23ag05.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd1mpybf2za5kp4mwc23ag05"}]}', 1799572345347);

-- outbox_recipients: outbox_id, position, is_to, recipient_hash, domain_hash
INSERT INTO outbox_recipients VALUES ('ntc_dd1kqxpssrb7arg67pagcamf', 0, 1, '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1kqxpssrb7arg67pagcamf', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1kqxpssrb7arg67pagcamf', 2, 0, '21591367110f2b6c39ddb7ea607801b197b5f3624c7349a379ccdd87679ec0dc', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1kqxpssrb7arg67pagcamf', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1kqxpssrb7arg67pagcamf', 4, 0, '4560af80348976fcabc4a110a566762daeb7119defebcce404cd49a7398cbc1d', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1mpxhebm6xxf1zg733bs26', 0, 1, 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1mpxhebm6xxf1zg733bs26', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1mpxhebm6xxf1zg733bs26', 2, 0, '9da23ecc146941501036eac655ca5eba0d15145e7a52cc69d2602799e2f9b74c', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1mpxhebm6xxf1zg733bs26', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd1mpxhebm6xxf1zg733bs26', 4, 0, 'bb2324affc804f8e0abf78d7955180730d70f5f7c3dec5aee7197286c21f3637', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqys0s15ctp1et9q8gth3', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqys0s15ctp1et9q8gth3', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqyv76mexnvzbpbbmbzt0', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqyv76mexnvzbpbbmbzt0', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqyxkdhka9rhcmbptsx2e', 0, 1, '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqyxkdhka9rhcmbptsx2e', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqyzs1vzz211g13tzka0b', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqyzs1vzz211g13tzka0b', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqz266afytetqgdt8ckbj', 0, 1, '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd1kqz266afytetqgdt8ckbj', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');

-- outbox_feed: id, kept_after, webhook_after, webhook_since
INSERT INTO outbox_feed VALUES (1, 2, 516, 1798790100914);

-- outbox_deliveries: event_seq, endpoint, since, tries, next_try_at, lease_token, last_error
INSERT INTO outbox_deliveries VALUES (377, 'blog', 1799568373171, 4, 1799572406732, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (378, 'blog', 1799568374327, 4, 1799572400304, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (379, 'blog', 1799568374327, 3, 1799572371561, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (380, 'blog', 1799568374327, 3, 1799572368262, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (381, 'blog', 1799568374327, 3, 1799572375525, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (382, 'blog', 1799568374327, 3, 1799572369613, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (383, 'blog', 1799568374327, 4, 1799572403706, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (385, 'blog', 1799568374612, 3, 1799572377495, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (411, 'blog', 1799568377214, 3, 1799572367684, NULL, 'http_500');

-- outbox_rates: day, family, sent, delivered, bounced, complained, timed, waited_ms, in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d
INSERT INTO outbox_rates VALUES (-1, 'announcement', 1, 0, 0, 0, 1, 573, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'application_decision', 1, 0, 0, 0, 1, 496, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'campaign', 3, 0, 0, 0, 2, 1204, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'demo_request_visitor', 4, 0, 0, 0, 4, 3945, 0, 0, 2, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'emails', 18, 2, 0, 0, 18, 15727, 7, 7, 7, 17, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (-1, 'invitation', 4, 0, 0, 0, 4, 3951, 0, 0, 2, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'notice', 22, 3, 1, 1, 21, 380078, 5, 6, 11, 18, 20, 20, 20, 20, 21, 21);
INSERT INTO outbox_rates VALUES (-1, 'pledge_receipt', 5, 0, 0, 0, 5, 5487, 0, 0, 1, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (-1, 'renewal_notice', 4, 1, 0, 0, 4, 4856, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'report', 2, 0, 0, 0, 2, 319, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'report_test', 5, 0, 0, 0, 5, 2687, 4, 4, 4, 4, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20819, 'notice', 1, 1, 0, 0, 1, 193, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20828, 'announcement', 1, 0, 0, 0, 1, 573, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20828, 'application_decision', 1, 0, 0, 0, 1, 496, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20828, 'campaign', 3, 0, 0, 0, 2, 1204, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20828, 'demo_request_visitor', 4, 0, 0, 0, 4, 3945, 0, 0, 2, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20828, 'emails', 18, 2, 0, 0, 18, 15727, 7, 7, 7, 17, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (20828, 'invitation', 4, 0, 0, 0, 4, 3951, 0, 0, 2, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20828, 'notice', 21, 2, 1, 1, 20, 379885, 4, 5, 10, 17, 19, 19, 19, 19, 20, 20);
INSERT INTO outbox_rates VALUES (20828, 'pledge_receipt', 5, 0, 0, 0, 5, 5487, 0, 0, 1, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20828, 'renewal_notice', 4, 1, 0, 0, 4, 4856, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20828, 'report', 2, 0, 0, 0, 2, 319, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20828, 'report_test', 5, 0, 0, 0, 5, 2687, 4, 4, 4, 4, 5, 5, 5, 5, 5, 5);

-- outbox_rates_position: id, counted
INSERT INTO outbox_rates_position VALUES (1, 465);

-- outbox_refusals: app, code, count, first_at, last_at
INSERT INTO outbox_refusals VALUES ('shop', 'address_at_missing', 1, 1799568374827, 1799568374827);
INSERT INTO outbox_refusals VALUES ('store', 'sender_not_allowed', 1, 1799568374797, 1799568374797);

-- outbox_backup: id, reading, read_at, read_until, closed_by, loading, triggers, restored, moves
INSERT INTO outbox_backup VALUES (1, NULL, NULL, NULL, NULL, NULL, NULL, '[]', '[]');

-- outbox_streaks: provider, since, recipients, mails
INSERT INTO outbox_streaks VALUES ('resend', 1799572349323, '["e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414","bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a","0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6"]', 3);

-- outbox_recipient_counts: outbox_id, recipient_hash, family, due_at, stopped_at
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd0yj00jak3fd899wk30mz0v', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'report_test', 1799481600947, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd0yj03v83z7erdvhskc6ddm', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'report_test', 1799481600903, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd0yj053e8ahv82kfa9t71w8', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'report_test', 1799481600920, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd0yj055csspscjx69gd2dmw', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'report_test', 1799481600935, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1kqys0s15ctp1et9q8gth3', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799568379265, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1kqyv76mexnvzbpbbmbzt0', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799568379512, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1kqyxkdhka9rhcmbptsx2e', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'report_test', 1799568379794, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1kqyzs1vzz211g13tzka0b', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799568379763, 1799568379763);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1kqz266afytetqgdt8ckbj', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'report_test', 1799604379263, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1mpxmg4vaprmz0fjzxk638', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'report_test', 1799572342603, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1mpz80ndp3ez32yj7xgkwe', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'report_test', 1799572349143, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1mpzbyc5f6afygr0ndzama', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'report_test', 1799572349438, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd1mpzfnyzahvf4scyy6y4h2', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'report_test', 1799572349710, NULL);

-- outbox_daily_counts: kind, day, name, used
INSERT INTO outbox_daily_counts VALUES ('app', 20828, '5a194219', 2);
INSERT INTO outbox_daily_counts VALUES ('app', 20828, 'capped', 2);
INSERT INTO outbox_daily_counts VALUES ('mail', 20828, 'em_dd1kqz1r2zk4ny71ybsk54da', 0);
INSERT INTO outbox_daily_counts VALUES ('mail', 20828, 'em_dd1kqz6nxy85hsa7ptmc0dwa', 1);

-- outbox_refused_mails: recipient_hash, app, family, code, count, last_at
INSERT INTO outbox_refused_mails VALUES ('e33834a5c9dc5a8ed982de7b56bd270f93b5154dcb5196be6a9cdd60cc502f67', 'store', 'emails', 'sender_not_allowed', 1, 1799568374797);

-- sqlite_sequence: name, seq
INSERT INTO sqlite_sequence VALUES ('events', 516);
INSERT INTO sqlite_sequence VALUES ('suppression_history', 7);
INSERT INTO sqlite_sequence VALUES ('outbox', 139);
INSERT INTO sqlite_sequence VALUES ('operator_log', 32);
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
CREATE INDEX outbox_owed ON outbox (max(created_at, kept_until, coalesce(not_before, 0)))
  WHERE relay_at IS NOT NULL AND claim_token IS NULL AND cause NOT IN ('held', 'paused', 'outside_hours', 'app_limit')
    AND (bulk = 0 OR doubts > 0 OR status = 'enqueued');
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
CREATE TRIGGER outbox_recorded AFTER INSERT ON outbox WHEN NEW.published_at IS NULL BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, replay_batch, at)
  VALUES (NEW.id, NULL, NEW.status, NEW.cause, NEW.replay_batch, NEW.created_at);
END;
CREATE TRIGGER attempts_closed AFTER UPDATE OF outcome, ruled_out_at ON attempts BEGIN
  UPDATE outbox SET
    doubts = (SELECT count(*) FROM attempts a WHERE a.outbox_id = NEW.outbox_id AND a.ruled_out_at IS NULL
      AND (a.outcome IS NULL OR a.outcome IN ('ambiguous', 'in_progress', 'payload_conflict'))),
    window_anchor_at = (SELECT min(a.opened_at) FROM attempts a WHERE a.outbox_id = NEW.outbox_id
      AND a.request_id IS outbox.request_id
      AND (a.outcome IS NULL OR a.outcome NOT IN ('throttled', 'not_sent')))
  WHERE id = NEW.outbox_id AND NOT (NEW.outcome IS 'accepted' AND status = 'sent' AND doubts = 0);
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
CREATE INDEX outbox_recipient_counted ON outbox_recipient_counts (recipient_hash, family, due_at)
  WHERE stopped_at IS NULL;
CREATE INDEX outbox_recipient_stopped ON outbox_recipient_counts (family, stopped_at) WHERE stopped_at IS NOT NULL;
CREATE VIEW outbox_limit_checks (id, family, hashes, replaces, due_at, mails, window_ms, now) AS
  SELECT NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL WHERE false;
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
CREATE TRIGGER outbox_owed_again AFTER UPDATE OF cause ON outbox
WHEN NEW.relay_at IS NOT NULL AND (OLD.relay_at IS NULL OR (OLD.cause IN ('held', 'paused', 'outside_hours', 'app_limit')
  AND NEW.cause NOT IN ('held', 'paused', 'outside_hours', 'app_limit')))
BEGIN
  UPDATE outbox SET kept_until = NEW.updated_at WHERE seq = NEW.seq;
END;
CREATE INDEX outbox_waiting ON outbox (cause, family) WHERE status = 'retry' AND next_attempt_at IS NOT NULL;
CREATE INDEX outbox_app_limit ON outbox (app || coalesce(app_tokens, ''), bulk, priority, seq)
  WHERE status = 'retry' AND cause = 'app_limit';
CREATE VIEW outbox_over_limit AS SELECT app || coalesce(app_tokens, '') AS owner, bulk, priority, seq, id, family, created_at
  FROM outbox WHERE status = 'retry' AND cause = 'app_limit';
CREATE INDEX outbox_refused_mails_by_age ON outbox_refused_mails (last_at);
CREATE INDEX outbox_suppressions_by_age ON suppressions (created_at, recipient_hash, family);
CREATE TRIGGER outbox_suppression_confirmed BEFORE INSERT ON suppressions WHEN NEW.grounds IS NULL
BEGIN
  UPDATE suppressions SET grounds = NULL
  WHERE recipient_hash = NEW.recipient_hash AND family = NEW.family AND grounds IS NOT NULL;
END;
CREATE INDEX outbox_of_id ON outbox (first_id) WHERE first_id IS NOT NULL;
CREATE INDEX outbox_undoable ON outbox (seq) WHERE (status = 'failed' OR cause = 'purged') AND pruned_at IS NULL;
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
