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
  CONSTRAINT members_have_a_place CHECK ((request_position IS NULL) = (request_id IS NULL)), goes_alone INTEGER NOT NULL DEFAULT 0 CHECK (goes_alone IN (0, 1)), called_off_at INTEGER, claims_before INTEGER NOT NULL DEFAULT 0, kept_until INTEGER NOT NULL DEFAULT 0, app TEXT, via_emails INTEGER NOT NULL DEFAULT 0, batch_of TEXT, left_out TEXT, copy_of TEXT, app_tokens TEXT, search_text TEXT, published_at INTEGER, refusals TEXT, first_copy_provider TEXT, standalone_request TEXT,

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
, set_by TEXT NOT NULL DEFAULT 'system' CHECK (set_by IN ('system', 'operator')), outbox_id TEXT, mail_probes_at INTEGER) STRICT, WITHOUT ROWID;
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
) STRICT, WITHOUT ROWID;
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

-- schema_migrations: version, name, sha256, serves_from, applied_at
INSERT INTO schema_migrations VALUES (1, '0001_outbox', 'a530ef61710f1c9ef7e415d926735e3ea533d5f51e770d5f71a754f98ced5467', 1, 1798551225916);
INSERT INTO schema_migrations VALUES (2, '0002_hearing_back', 'ead6fd3bb5bc81424fafaad4c67b7a60297a8e7abe3d5c3821887c8766254491', 1, 1798551225916);
INSERT INTO schema_migrations VALUES (3, '0003_time_and_identity', '5addb77ae807fe60030c8a76a31c936b0410a2658089e08da9b6fdb5d637caee', 1, 1798551225916);
INSERT INTO schema_migrations VALUES (4, '0004_flows', '3d03b8377341ab5a222e184a7f8f4b83a93f6f7f9a41e8a303aad2d7c1332e84', 1, 1798551225916);
INSERT INTO schema_migrations VALUES (5, '0005_operate', '64463ef7d4fef757f1ce8bdaf81f8972475d5e00dd79d55f2af8c8053b36e938', 1, 1798551225916);
INSERT INTO schema_migrations VALUES (6, '0006_look_for', '210cf8cdebd80f396446525603d006642392967f39ba77afa6db6004875a2aca', 1, 1798551225916);
INSERT INTO schema_migrations VALUES (7, '0007_requests', '91ec0edbdb04ad6a44d3118d0748f88414edaf1439b35e475449af67f3624ed8', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (8, '0008_whole_messages', 'fffd1b114fbe7e6f4870e0f73821d063f25c0281aeb16d6f11b228c83bad3cb2', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (9, '0009_events_for_apps', '95ce18f33a2f7fdf454efe536a0a1ff36efcc25e4dad859263acb6ba77c69255', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (10, '0010_fewer_writes', '6fe25788c7c70e0563ab7b54110ac5e4ff1a9495257cad54961754b22e500ea5', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (11, '0011_support', '7104f8483df3737f6c649fbf80d85ea7afb8646b642e27562cb5e721b363747f', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (12, '0012_owners_and_refusals', '587b77441c6213df8e87fc64975cb2ca63d4ee671e9e8ae2ec5596577b125aca', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (13, '0013_refusals', 'b54fd0a9d8ebe461e175d6b8cb87277a02eed409ef06692c1add5c98b82fd361', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (14, '0014_backups', 'e9f6f8367d4eab6405dca53fa5ad7583dfc5c99218ccffef64b4f161a6ba45ee', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (15, '0015_support_answers', 'b270923cec00bffad26c2de88ccba636246cfe2780946cfd23ec23625b032e4f', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (16, '0016_fewer_rows', '8450111958d6bea7fdf50d242f4686d4e4e62261157650f0225de12aa8e76761', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (17, '0017_routing', '54c7aba1e5fac581e2c26ddd00bd107498c56c4fd1b6b98c6eeefce2fa53700c', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (18, '0018_first_copies_and_moves', '9c29f2c695462b50c9e31715928c4c225561f04caad92ed1d77b6f176d696c83', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (19, '0019_deletion', '81b0a8e6c39c683f12c4f643c6a9924c3f0d473e4855a0c0d7aed81f0d3809e8', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (20, '0020_recipient_limit', '7424db83b9fc7dc105172dc97d2ae51f6d72d9767fc66330439df593a6ca963e', 7, 1798551225916);
INSERT INTO schema_migrations VALUES (21, '0021_daily_limit', '6d38273b2bf0713947676d5faf949cd95d12e1ddaa796e6c474295d623998669', 7, 1798551225916);

-- outbox: seq, id, family, template, template_version, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, dead_class, delivery, claim_token, claim_expires_at, claim_count, suspect, lone_claim, lone_deaths, attempt_count, publish_count, relay_at, next_attempt_at, not_before, not_after, doubts, window_anchor_at, letter_bytes, request_sha256, request_bytes, provider, provider_scope, provider_message_id, last_error, created_at, updated_at, settled_at, pruned_at, delivery_at, delivery_rank, delivery_detail, resend_of, resolved_at, look_up_at, look_ups, letter_gone, priority, bulk, domain_hash, send_id, replay_batch, request_id, request_position, goes_alone, called_off_at, claims_before, kept_until, app, via_emails, batch_of, left_out, copy_of, app_tokens, search_text, published_at, refusals, first_copy_provider, standalone_request
INSERT INTO outbox VALUES (1, 'ntc_dctbm0deqxhgapg1qjqy9d9q', 'notice', NULL, NULL, 0, 0, '97f9d0f17f2e978897312a7ed9634387003210b8fe87b1b157d57c804f51278f', 1, 'k1', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1798617602048, 123, 'e99d6226d2492e9b2518f19ac0efca98a5fa1a7c856b7c4909075bc8ad755a7e', 325, 'resend', 'main', '401e0671-01af-4158-9cf5-a3c098f70109', NULL, 1798617601811, 1799395205522, 1798617602114, 1799308801710, 1799445612789, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 1798617601890, NULL, NULL, 'e99d6226');
INSERT INTO outbox VALUES (2, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'notice', NULL, NULL, 0, 0, 'bce4efaefd6c7625e1310a56dc3435030f71837c6e7658d16c4cd7d3cec880d6', 1, 'k1', '60b5c00f7d9b3ef189e9b98d3936dd1319e5a93b71bde6e37986af26695eb420', 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 10, 0, 0, 0, 9, 10, NULL, NULL, NULL, NULL, 9, 1799308802150, 109, 'a829a0fc9c6a225a4e5dd5c15792c2ed60fec2b47c3a2f8982009365913f6ec2', 311, 'resend', 'main', NULL, 'provider_window_closed', 1799308801924, 1799395204687, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown@example.com the mail "unknown"', 1799308801951, NULL, NULL, 'a829a0fc');
INSERT INTO outbox VALUES (3, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'notice', NULL, NULL, 0, 0, '43cd5d694be9706a8c19d417a8ab54ec1e6d10dc796b6d245d86a591d8562ba3', 1, 'k1', '948c4967e464bd6aea3d84c1a7d5d79d1b06825ec6f6fe6dcc4b2f3afd2fedb1', 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 10, 0, 0, 0, 9, 10, NULL, NULL, NULL, NULL, 9, 1799308802150, 129, '26a251c13deb44a836ace5c4a35c7e9cbecd48cec07d3c640d25967b44eaf79e', 331, 'resend', 'main', 'f0594529-26d3-49aa-8cea-2a5a08c993ac', NULL, 1799308801966, 1799395205600, 1799395205600, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent@example.com the mail "unknown_then_sent"', 1799308801993, NULL, NULL, '26a251c1');
INSERT INTO outbox VALUES (4, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'notice', NULL, NULL, 0, 0, 'a0dfd36baa1f84001376ca9dc4afd008c2251c633c369378385fcd399a4cfcc4', 1, 'k1', '8a0b66fe631446237492bb7714f433bb8710fe4331fa8b1ed73a9a716dada763', 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 'failed', 'verdict_not_sent', NULL, NULL, NULL, NULL, 10, 0, 0, 0, 9, 10, NULL, NULL, NULL, NULL, 0, 1799308802150, 137, '3a968f0a48e52a386de7635f77457b3350c011080b0806d39d902f9cb74d3dd2', 339, 'resend', 'main', NULL, 'verdict_not_sent', 1799308802012, 1799395205737, 1799395205737, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-not-sent@example.com the mail "unknown_then_not_sent"', 1799308802034, NULL, NULL, '3a968f0a');
INSERT INTO outbox VALUES (5, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'notice', NULL, NULL, 0, 0, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 10, 0, 0, 0, 9, 10, NULL, NULL, NULL, NULL, 9, 1799308802878, 141, 'ef7a56c3fcb6f64517776566ae7b78d36fa901a50ffe36f0707981f7268dde5e', 343, 'resend', 'main', NULL, 'provider_window_closed', 1799308802050, 1799395205781, NULL, NULL, NULL, NULL, NULL, NULL, 1799395205781, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent-again@example.com the mail "unknown_then_sent_again"', 1799308802093, NULL, NULL, 'ef7a56c3');
INSERT INTO outbox VALUES (6, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'report_test', NULL, NULL, 0, 0, '54e735c93a4205381a9cbf2e6d47cd53947a25ab728cf7b25f3e00302352b1e3', 1, 'k1', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799308802878, 241, 'd2073407c2ceacad8752c0202477e7e678e9142ee00a98c152cefe239e63d1e0', 445, 'resend', 'main', NULL, 'security_error', 1799308802111, 1799337612553, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient@example.com the report "dead_recipient"', 1799308802188, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799337610953,"for_good":false,"deferrals":null}]', NULL, 'd2073407');
INSERT INTO outbox VALUES (7, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'report_test', NULL, NULL, 0, 0, 'f81fdbb05e21d338118afa7fa7ef60cbf540b402a165bf9ba00877dd2b0887cd', 1, 'k1', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799308802878, 255, 'fd4c8db447220f20cea48d2f7aa937a21243f52389d32122437ea4fa331b28a7', 459, 'resend', 'main', NULL, NULL, 1799308802194, 1799395582024, 1799395582024, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', 1799308802221, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799337611165,"for_good":false,"deferrals":null}]', NULL, 'fd4c8db4');
INSERT INTO outbox VALUES (8, 'rpx_dczmc0jp4ebn3152307ar66g', 'report_test', NULL, NULL, 0, 0, '61062114a49912dbe168f1ce82cd40c6176686f91cb83f244cc16994425d79a1', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799308802878, 253, '06b4f08614d402317b7640487d70ac3488b98dd3ba99594eb4264ba831930124', 457, 'resend', 'main', NULL, NULL, 1799308802241, 1799337612875, 1799337612875, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', 1799308802276, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799337611357,"for_good":false,"deferrals":null}]', NULL, '06b4f086');
INSERT INTO outbox VALUES (9, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'report_test', NULL, NULL, 0, 0, 'ea95bc85c4daad7dd81f620b13968111b1a534ce2e1f7434302342abdd01e0da', 1, 'k1', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799308802878, 263, 'cb0235f63607dcbcb02614d792cfb80f952552684446da2fd6617c5e2337d234', 467, 'resend', 'main', NULL, NULL, 1799308802283, 1799399555813, 1799399555813, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', 1799308802316, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799337611551,"for_good":false,"deferrals":null}]', NULL, 'cb0235f6');
INSERT INTO outbox VALUES (10, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'campaign', NULL, NULL, 0, 0, '1bf2a254c7181fe0d34246702a5c3f6e5634b59728b55b0ffd229b4fc1d4165f', 1, 'k1', '7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444', 'sealpost-aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 9, 0, 0, 0, 7, 9, NULL, NULL, NULL, NULL, 7, 1799308804076, 107, 'd9ab89be88daf7f9df1e3847e3697eb4db794a5bb242925064d64a03482e5b5a', 477, 'resend', 'main', '4dbd7bb4-4bbe-4c40-88a0-154c37ed4698', NULL, 1799308803846, 1799395205665, 1799395205665, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', 0, 0, NULL, 0, 1799395204424, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-one@example.com spring', 1799308803938, NULL, NULL, NULL);
INSERT INTO outbox VALUES (11, 'cmp_dczmc0v2dnkjx460g1sej125', 'campaign', NULL, NULL, 0, 0, '9c9a7c23ef150d9444a082224f07923a9f223443d0a4446728405b70d5a7ee5e', 1, 'k1', '26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d', 'sealpost-c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 9, 0, 0, 0, 7, 9, NULL, NULL, NULL, NULL, 7, 1799308804076, 109, 'd9ab89be88daf7f9df1e3847e3697eb4db794a5bb242925064d64a03482e5b5a', 479, 'resend', 'main', NULL, 'provider_window_closed', 1799308803846, 1799395204687, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', 1, 0, NULL, 0, 1799395204424, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-other@example.com spring', 1799308803938, NULL, NULL, NULL);
INSERT INTO outbox VALUES (12, 'rpx_dczvd33a00pejpmy5ag4epvq', 'report_test', NULL, NULL, 0, 0, '4208caa05ee63ce19791b7b87af45301f3616ddef4d7339f77fc90ac90c5dd6d', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-df599a92e8f0357edbcd3ca403c75db4d217ce4fcbb3a21d2cdc01053ec214f3-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799337613043, 253, '522b8d3e1a15e8e5a471e2d544ed767fd90cb826d48b6d064f8add340fc125e3', 457, 'resend', 'main', NULL, NULL, 1799337612875, 1799395588153, 1799395588153, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-df599a92e8f0357edbcd3ca403c75db4d217ce4fcbb3a21d2cdc01053ec214f3-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dczmc0jp4ebn3152307ar66g', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799366417424,"for_good":false,"deferrals":null}]', NULL, '522b8d3e');
INSERT INTO outbox VALUES (13, 'rpt_dd09f0cq5g5egqkq4fcm6a8h', 'report', NULL, NULL, 0, 0, '5a9fef0d7ad76438dd5efed8e198095001c5aef373bddf3dd5c2829e700a0b47', 1, 'k2', '3144ba13184c3aa5624ed3507089bfaa4bee006feef5875a09b3b0a00e1799d8', 'sealpost-88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947-0', 'shadowed', 'shadow_mode', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 229, NULL, NULL, NULL, NULL, NULL, NULL, 1799395201895, 1799395201895, 1799395201895, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shadowed@example.com the report "shadowed"', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (14, 'ntc_dd09f0f1kmtv4g44ag4s9yqf', 'notice', NULL, NULL, 0, 0, 'fdaa82e5ab44b8a0759b3955c30d5ece3d93cae99db655383913900fa8a882b3', 1, 'k2', '952e3ac153df079790a689ec5073bb9c00b9b7ff7a84c0eb10d218e324e643dc', 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395202240, 117, '988aaae10c187b591890cc783f1b46c560f99c300ec5b9891a83c01f53af740a', 319, 'resend', 'main', 'e0435311-6890-4a34-82b5-2e24adc63dc5', NULL, 1799395201980, 1799395202534, 1799395202534, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 0, 0, NULL, 0, 0, 'club', 0, NULL, NULL, NULL, '["cc2585df"]', 'club-intent@example.com the mail "club_intent"', 1799395202043, NULL, NULL, '988aaae1');
INSERT INTO outbox VALUES (15, 'em_dd09f0kgehzcw9k346k1zcm2', 'emails', NULL, NULL, 0, 0, '1e7f0e160d86875f9eb82672c18c2495f0af09352f4429964bee6eb0be652739', 1, 'k2', '3601ec454c371e9dcc8f2fdd8454e8da1be52ea57f78423114ba30f7392c708c', 'sealpost-em_dd09f0kgehzcw9k346k1zcm2-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395202217, 151, '469d69f74e06fe80fc10428ece3af43aa6a9a791455425e8968eb4798a3ccba9', 300, 'resend', 'main', 'b97f3cde-8796-49e1-9899-b487ebdd86ce', NULL, 1799395202073, 1799395202330, 1799395202330, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd09f0kgehzcw9k346k1zcm2-0', 0, 0, NULL, 0, 0, 'club', 1, NULL, NULL, NULL, '["cc2585df"]', 'club-email@example.com the mail "club_email"', 0, NULL, NULL, '469d69f7');
INSERT INTO outbox VALUES (16, 'ntc_dd09f1fg1v7ahbxyf44qmf0e', 'notice', NULL, NULL, 0, 1, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395205941, 141, 'f01fcfcaa5440e68bd29d397c3db4845743783348191d37637001f5cb572ecab', 343, 'resend', 'main', 'dc2e7b27-fb60-466c-b968-a0d418895713', NULL, 1799395205781, 1799395206006, 1799395206006, NULL, NULL, NULL, NULL, 'ntc_dczmc0q2hv7e42dkcks6ctgj', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'f01fcfca');
INSERT INTO outbox VALUES (17, 'ntc_dd09f1netmc46zf7bgjsh9q7', 'notice', NULL, NULL, 0, 0, 'd46c06958e36402b5d9c9e8805d45b2ddfcbafa9e023a24f0f32e416997dc767', 1, 'k2', '9f520f495c1c1e97ade7f3dab340faf9b48a528b0d59667d2f15e7857d827c93', 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206357, 103, 'c05d3bcfcc2c56865d9766723663c56bd523b29c8b0b4717ea485d0296f78251', 305, 'resend', 'main', 'edec00a9-d0e6-4f83-abc1-155412304b18', NULL, 1799395206130, 1799395206682, 1799395206682, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent@example.com the mail "sent"', 1799395206165, NULL, NULL, 'c05d3bcf');
INSERT INTO outbox VALUES (18, 'ntc_dd09f1h049sen4v81agnbstc', 'notice', NULL, NULL, 0, 0, '1469386818d63f383efda5499f16ee7a5d4c86d8a77978da78479cbb869b80c4', 1, 'k2', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 'sent', 'accepted', NULL, 'scheduled', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206357, 123, 'b5108cfbd4b62865073eadc057e7fba08101c9b9b1432715c4356a4276fad404', 325, 'resend', 'main', 'd3c745a3-b50b-4fbf-ad3a-b21a90d2d334', NULL, 1799395206190, 1799395206933, 1799395206682, NULL, 1799395206908, 0, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-scheduled@example.com the mail "sent_scheduled"', 1799395206241, NULL, NULL, 'b5108cfb');
INSERT INTO outbox VALUES (19, 'ntc_dd09f1qjckmxfbm98x7ht2fx', 'notice', NULL, NULL, 0, 0, 'ab62562cc6f8b36d94929511826210c3402a699be2af182abafdd82a4c081419', 1, 'k2', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 'sent', 'accepted', NULL, 'sent', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206919, 113, '1fac7a6073f5b39c7ccb038f443708980e05285c7c7d8dc521942882f8023eee', 315, 'resend', 'main', '682d4368-1846-4076-908b-9a81254ab068', NULL, 1799395206269, 1799395208361, 1799395208199, NULL, 1799395208352, 1, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-sent@example.com the mail "sent_sent"', 1799395206313, NULL, NULL, '1fac7a60');
INSERT INTO outbox VALUES (20, 'ntc_dd09f1h40j3r1dy083nv68wn', 'notice', NULL, NULL, 0, 0, 'a159584c4ef4168b3c19fa4f20912013ab9602ba14e9abf06e1a577732416688', 1, 'k2', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206919, 119, '8b71107b2f2353adebebd0e5669830dd18087dc21a2341c4042e841eb7390acf', 321, 'resend', 'main', '434d8fd0-d365-40bf-a441-0bb9a32ed2a4', NULL, 1799395206338, 1799395208522, 1799395208199, NULL, 1799395208512, 2, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delayed@example.com the mail "sent_delayed"', 1799395206382, NULL, NULL, '8b71107b');
INSERT INTO outbox VALUES (21, 'ntc_dd09f1jrxnkx8m1jyvnz81nz', 'notice', NULL, NULL, 0, 0, 'd7364433b83c517bc23e65f1c833b58a76fdd8c0e526a79d1bb8057635c54d8e', 1, 'k2', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206919, 123, 'ad702157cb3fcea8429d59fbb1c833dfbe7de8aaa8d874a4d81a127c049044c1', 325, 'resend', 'main', 'f5e89968-d1af-4fb2-964d-e944a89cb4eb', NULL, 1799395206411, 1799395208640, 1799395208199, NULL, 1799395208632, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delivered@example.com the mail "sent_delivered"', 1799395206441, NULL, NULL, 'ad702157');
INSERT INTO outbox VALUES (22, 'ntc_dd09f1pnb4p3n0ketm1zp0tb', 'notice', NULL, NULL, 0, 0, '84eeb35cb7ee6eaa00aa5fd3c42e08cb4fb64735fcbaa9e25dc1364828bc683f', 1, 'k2', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 'sent', 'accepted', NULL, 'failed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206919, 117, '471a911568abb70f8db054666f977e309e5ce16843a4aeef68aa1d61305a0467', 319, 'resend', 'main', '6df3ff93-3884-4e2e-9e09-1158b0745beb', NULL, 1799395206462, 1799395208762, 1799395208199, NULL, 1799395208753, 4, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-failed@example.com the mail "sent_failed"', 1799395206501, NULL, NULL, '471a9115');
INSERT INTO outbox VALUES (23, 'ntc_dd09f1he2cxsm78awt55g9c6', 'notice', NULL, NULL, 0, 0, 'b1841ab78cf06a5dfa523e59ea3db216368a57e59523126e2d3841d505dfe963', 1, 'k2', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 'sent', 'accepted', NULL, 'suppressed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206919, 125, 'd6c9e40ab4f376d1af5a03f8c08769ba190eeb1f5d0d8a3bc57c56c3c5610f80', 327, 'resend', 'main', 'a7305778-20b8-4ac5-ab60-827ef02bb262', NULL, 1799395206522, 1799395209025, 1799395208199, NULL, 1799395209021, 5, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-suppressed@example.com the mail "sent_suppressed"', 1799395206550, NULL, NULL, 'd6c9e40a');
INSERT INTO outbox VALUES (24, 'ntc_dd09f1naf5f5aq5yvfsd57z7', 'notice', NULL, NULL, 0, 0, 'ed52d25def269b909dc2d38108518c97976250903c59daee480f63f686d03652', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206919, 119, '59decf2fef3013a56d8cddda23845cbb463a3b9439cd548e646dc64c5d9ce7ac', 321, 'resend', 'main', 'e7add398-f91d-45d9-a48e-5444440c2e4d', NULL, 1799395206563, 1799395209197, 1799395208199, NULL, 1799395209194, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "sent_bounced"', 1799395206606, NULL, NULL, '59decf2f');
INSERT INTO outbox VALUES (25, 'ntc_dd09f1nbjfxh9rp94qxn78kt', 'notice', NULL, NULL, 0, 0, '0ed67fb435cff8d8e02745e9a265204f12c4ef89b1346c0cc5090efaffa885fe', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 'sent', 'accepted', NULL, 'complained', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395206919, 125, '33ddffcde5450cdea302be72a8054bfa5d67ec6da3532363f73c84a819dc2efb', 327, 'resend', 'main', '2f94c9aa-76d1-41ff-9d8b-e8229bbbc962', NULL, 1799395206622, 1799395209307, 1799395208199, NULL, 1799395209304, 7, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "sent_complained"', 1799395206654, NULL, NULL, '33ddffcd');
INSERT INTO outbox VALUES (26, 'ntc_dd09f2e7sathp8d4tw9s114r', 'notice', NULL, NULL, 0, 0, '8fac583c00f0653a65a4cfbeb9c55e4e0fa447e360adccc1de48e9ee0b37ca64', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799395209389, 1799395209545, 1799395209545, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "suppressed"', 1799395209418, NULL, NULL, NULL);
INSERT INTO outbox VALUES (27, 'ntc_dd09f2ad0qjf7as6zz84cj37', 'notice', NULL, NULL, 0, 0, '56436a858f5d4bf81963ac42aa179a7308758950de59aa85df6a830b48fb0f45', 1, 'k2', '717b226947327217d78859f83f0428908b679c5ef034367154232a8691c2cec7', 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395209925, 107, '477ac53aa3e96d6df64c1f5044b0db4b4866851694efb6519a417b3857afdb8b', 309, 'resend', 'main', NULL, 'validation_error', 1799395209768, 1799395209959, 1799395209959, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed@example.com the mail "failed"', 1799395209783, NULL, NULL, '477ac53a');
INSERT INTO outbox VALUES (28, 'ntc_dd09f2m84wa99cch9yk5eemw', 'notice', NULL, NULL, 0, 0, 'a8a6f44fd23ec2d2aba9e7a7d8733a1adc51c63c64a9c04d356a996fd7126ba8', 1, 'k2', '31681278b47ec728cbc8f735c89836b21028bfa8c2f6fba1d266c34de8c934ad', 'sealpost-f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799391610056, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799395210059, 1799395210059, 1799395210059, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired@example.com the mail "expired"', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (29, 'ntc_dd09f2hd8090kez110p1dfzg', 'notice', NULL, NULL, 0, 0, '860d43b7b5872a810088c33883391ed858a6746da0a76074cb199fb8ceac81f2', 1, 'k2', '33d4e9ca062131df3aa7e5a421717d5d3f456f7acd5b2c9c69b3e168aafd182f', 'sealpost-2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8-0', 'canceled', 'canceled_by_producer', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1799481610082, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799395210093, 1799395210138, 1799395210138, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'canceled@example.com the mail "canceled"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (30, 'ntc_dd09f2q7kaz322ww97dphbey', 'notice', NULL, NULL, 0, 0, '', 0, 'k2', '72efe52a8f4b9607300f37b67890309f9ea9b06c0909805dc4f5d4559afb5d75', 'sealpost-165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce-0', 'external', 'backfilled', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL, 1799395210174, 1799395210174, 1799395210174, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'old-system', NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (31, 'ntc_dd09f2n2gxy22513xfebk524', 'notice', NULL, NULL, 0, 0, '191e250b76e8073b180efb7784754ab517e1f2a12113a61810bba4921870e944', 1, 'k2', 'fe1d186a523ac1c808660a33398a861cf2149e2c06c373145de5b55fbca44d4f', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395570553, 111, 'e27dec931c1ec9f3cdea188b574a6c829e4f2918b9f887ebb9d235d8e950cbf3', 313, 'resend', 'main', 'cb8bf382-612b-4e83-8984-d2369e813c60', NULL, 1799395210239, 1799395570585, 1799395570585, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'backlog', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 0, 0, NULL, 0, 1799395570423, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'replayed@example.com the mail "replayed"', NULL, NULL, NULL, 'e27dec93');
INSERT INTO outbox VALUES (32, 'ntc_dd09f2mh49zey5zb2xs3hbd5', 'notice', NULL, NULL, 0, 0, '4bfd75eb17c5bdd4e02d06bc5eb8359a58a3727eb441886267857722220787ac', 1, 'k2', '48fe98f20b2261184e9d62d89a121b82ffc2f058a9207bdcdd51d81290743b13', 'sealpost-882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2-0', 'dead_letter', 'letter_unreadable', 'pipeline', NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799395270299, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'letter_unreadable', 1799395210299, 1799395570553, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-pipeline@example.com the mail "dead_pipeline"', 1799395570423, NULL, NULL, NULL);
INSERT INTO outbox VALUES (33, 'ntc_dd09hwjgn1pewdc7cvggzdjq', 'notice', NULL, NULL, 0, 0, 'fe49565e652603c74fbd7ea5c0f7da5f3424396e85c5d92417f692ae7e6568ee', 1, 'k2', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395570970, 113, '2d01c1d91feda96376980b7dfda43a2e61a4a3fa0d5c315a1f92a782754549ce', 315, 'resend', 'main', '400872c1-36e5-4810-aaf7-6d50277b9628', NULL, 1799395570826, 1799395571004, 1799395571004, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 1799395570846, NULL, NULL, '2d01c1d9');
INSERT INTO outbox VALUES (34, 'rpt_dd09hwr457zjyv04qmeqf9jn', 'report', NULL, NULL, 0, 0, 'eeb8ac8036c95ac2bbbef0210b9b45e5f4eae111ae6761e4181c87b84afccfb0', 1, 'k2', 'a110d5ce281dab49e1ed9f0161d5ccfdfc47b07438c200fad471432d2af7ccf5', 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395571354, 233, '174fd29a378784da81f37c4ac1557fd682f35f09a29bc47981912d55d161d137', 361, 'cloudflare', 'main', '8bd5a3f2-ab3d-439b-b47d-a966dc77a68f', NULL, 1799395571191, 1799395571409, 1799395571409, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-sent@example.com the report "bound_sent"', 1799395571231, NULL, NULL, '174fd29a');
INSERT INTO outbox VALUES (35, 'rpt_dd09hwy9h169yhdvp2vhxs0t', 'report', NULL, NULL, 0, 0, 'c55eab58a04068e71278bfcecc919e2b214fc48bbce0bcd9da81dfa344ccc7ff', 1, 'k2', '28f29a8ea6f3f87193de2ac420b793e6e0b03810e98e566c3418097b0bd774f3', 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799395571687, 239, '7177c9227bca44f0ce3beee8d00fe3d1147d742d72ed9cdbdc7dd7eebe338f2b', 367, 'cloudflare', 'main', NULL, 'disconnected', 1799395571539, 1799395571738, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-unknown@example.com the report "bound_unknown"', 1799395571562, NULL, NULL, '7177c922');
INSERT INTO outbox VALUES (36, 'drv_dd09hwtw21c9mwekcbmzybad', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'b635b78e7e496d9c61a47325cf4975bbbb1e9b0265198ccdb23a9aae4d89c001', 1, 'k2', 'a83f75ceb65b5822e9f5b04febcb402d2a088187e44c58956cba519e00f9a074', 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395572189, 116, '5e9b48fa59f645a6f97cafc65230a21c840ce64287e8d538b197b78c2e22fa29', 2437, 'resend', 'main', '3afc134d-e988-495c-b40c-08d783e8ac30', NULL, 1799395571945, 1799395572452, 1799395572452, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada demo-visitor@example.com we received your demo request', 1799395572022, NULL, NULL, '5e9b48fa');
INSERT INTO outbox VALUES (37, 'drt_dd09hwxx858bcm9hw12fd3mt', 'demo_request_team', 'demo_request_team', NULL, 0, 0, 'f3709895d15553dc0fa54508e3c87d25108ec9b8194188c3b16f171bc3850aae', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799402791347, 1799402791347, NULL, NULL, 0, NULL, 274, NULL, NULL, NULL, NULL, NULL, NULL, 1799395571945, 1799399191347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799399191186, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada, example ltd', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (38, 'plg_dd09hx50dw5spj1m8rrg25ta', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '4fc8ef338062c7361a641cc956a59e30c8ee6232115dc09b07c2dd48edbd2abf', 1, 'k2', '14dbec867eeed211c4c7d13c5a2f933b5c61702f1b7a36dba8979c29d2c8ec02', 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395572189, 207, 'e0478372f4d17c5a67cbb1331d703b463ceade26d388128afb57c49570c2d2a5', 3569, 'resend', 'main', '0a0ff3bd-ab47-40b0-b1aa-dcb142bb206a', NULL, 1799395572060, 1799395572452, 1799395572452, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada pledged@example.com thank you for your pledge of eur 49.90', 1799395572096, NULL, NULL, 'e0478372');
INSERT INTO outbox VALUES (39, 'dec_dd09hx40kvhntd5eh4nhb2dw', 'application_decision', 'application_decision', '907a37999852159f', 0, 0, '6d843e15c7b7cdc8d863580fba997701257ef885478b07d7134c75181fb8ea46', 1, 'k2', 'a13c4e64bb61edef04f0cb62e4ed0a7608c46b752a9dd0e07725503165c43ac6', 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395572597, 155, 'ed290c3bee2026799afc91e02cf77368f468b962ec369f3ad7ee2a8b09c0bbc0', 2318, 'resend', 'main', 'd4c7d75f-cb63-44e9-8002-b85fa7f92c5c', NULL, 1799395572283, 1799395572849, 1799395572849, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada decided@example.com your application to mentoring was accepted', 1799395572310, NULL, NULL, 'ed290c3b');
INSERT INTO outbox VALUES (40, 'inv_dd09hx0g843150pcwmc1efk0', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '90308edbcfe339f6345c0787197e2029e51db3885d08ad81e7cfcf5c3b9ee53e', 1, 'k2', '7fc93a3f690ec130c89c2aaf803fdf96359ab7e73d2e46c2166b6d65ee3bd4ec', 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395572597, 217, 'b799106442133e1b6cfdde2599225fa7b251d12a25cec7e1a80430ca76c26b35', 2875, 'resend', 'main', 'f6295708-f1c6-4a98-ba5a-428b8868fdf6', NULL, 1799395572322, 1799395572849, 1799395572849, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada invited@example.com grace invites you to mentoring', 1799395572369, NULL, NULL, 'b7991064');
INSERT INTO outbox VALUES (41, 'ntc_dd09hx4vmnt11w1esex3p4wk', 'notice', NULL, NULL, 0, 0, 'dab144a1ad30333476f0edd942da7f1dfa4a5898b159f932ec73816e0f4deebd', 1, 'k2', '7c1a6bd1f7131654506bafc264bd1b3fa884334d4ac46a4e9d3b0bb7cb25f920', 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395573138, 123, '5da40984321df614afe2061b29eeaf5399ecbf962177f06036d7ce94f9e34692', 325, 'resend', 'main', '0e74bfc7-2843-404b-88cb-656999c32f61', NULL, 1799395572967, 1799395573166, 1799395573166, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-adopted@example.com the mail "letter_adopted"', 1799395573011, NULL, NULL, '5da40984');
INSERT INTO outbox VALUES (42, 'ntc_dd09hxctdgahb4h09k76bagf', 'notice', NULL, NULL, 0, 0, 'bc2582c8bd8dcce6d15f75e9839661386bb4236e400818f4271f5e08e7bd0c26', 1, 'k2', 'd1a62f1ff9bcc304fe05259b0cdf4d2b77c55a0dc5a7f5f164c207c62f77f949', 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395573685, 121, '572a9c6361b49a68e4270745c659a1b024964b0d8becbb13b532674d71dc867c', 323, 'resend', 'main', 'bead1319-4024-45e4-ae43-cb832ddc9978', NULL, 1799395573520, 1799395573721, 1799395573721, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-mended@example.com the mail "letter_mended"', 1799395573546, NULL, NULL, '572a9c63');
INSERT INTO outbox VALUES (43, 'cmp_dd09hx984pwepxka5r2vqbnm', 'campaign', NULL, NULL, 0, 0, '80417afbfe840726fface1972407408cabc47585a63d11408da71ed1980e2191', 1, 'k2', 'bccb60edd1240771a9af8f7b5607c5c95d312202b2151552d2ceb6bbf6a682f0', 'sealpost-a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395574294, 101, '2e982183ab6a554b85025b7e42afec22022ddeb47ee39b6b7c6c53f8eb445e8a', 471, 'resend', 'main', '9943a10c-bdb0-42a7-b5da-d32931afa881', NULL, 1799395573958, 1799395574725, 1799395574725, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_byewrm5b7918wg2ckvxevvka18', 0, 0, NULL, 0, 1799395574166, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-one@example.com spring', 1799395574166, NULL, NULL, NULL);
INSERT INTO outbox VALUES (44, 'cmp_dd09hxc8bty23c3ascwsq33m', 'campaign', NULL, NULL, 0, 0, 'b1b9d5d375ec20939296dac05728ae68decd331960af7e4280b2d563a42ae6fe', 1, 'k2', '46953b8016d2178adc0c5d51a07b1895c5b09b8372891809e784d828c0761560', 'sealpost-b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395574294, 103, '2e982183ab6a554b85025b7e42afec22022ddeb47ee39b6b7c6c53f8eb445e8a', 473, 'resend', 'main', '00000001-bdb0-42a7-b5da-d32931afa881', NULL, 1799395573958, 1799395574725, 1799395574725, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_byewrm5b7918wg2ckvxevvka18', 1, 0, NULL, 0, 1799395574166, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-other@example.com spring', 1799395574166, NULL, NULL, NULL);
INSERT INTO outbox VALUES (45, 'ann_dd09hxj3jbxmr14zjan454y6', 'announcement', NULL, NULL, 0, 0, 'f539042e5100284449693a3fdf69239dc4c896aec3397b074223e03a7462d486', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395574294, 113, 'b276ecd4d53884a3967d3951691bdff98141eede8f9c4f9888efc1db740c31ef', 483, 'resend', 'main', 'd6f20957-a690-49d3-a186-721f67f0aece', NULL, 1799395574042, 1799395574725, 1799395574725, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 0, 0, NULL, 0, 1799395574166, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "announced"', 1799395574166, NULL, NULL, NULL);
INSERT INTO outbox VALUES (46, 'rnw_dd09hxk1841ak0pr3gd08dxb', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799352373952, 1799525173952, 0, 1799395574294, 250, '3cb425495a702baa483103a63c6098387d3dc8311f37ff37d30f666ac60a7d61', 4077, 'resend', 'main', '1bbab5ce-6b69-455d-8e97-5dbc4189bd7a', NULL, 1799395574102, 1799395574725, 1799395574725, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 0, 0, NULL, 0, 1799395574166, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 1799395574166, NULL, NULL, '3cb42549');
INSERT INTO outbox VALUES (47, 'ann_dd09hxs9hjhf8s7qwa9zgng4', 'announcement', NULL, NULL, 0, 0, '588dc3e22d49e7cb86b67fdde5253552e133fc642df9069e102370e0f5cfd4eb', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 116, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799395575499, 1799395575743, 1799395575743, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799395575571, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "unsubscribed"', 1799395575571, NULL, NULL, NULL);
INSERT INTO outbox VALUES (48, 'ntc_dd09hxrz3jpfssrkq3eqac62', 'notice', NULL, NULL, 0, 0, 'f7335860dfe5e515d5ddff9d3aa3c9b52c0ead49be63720af919e57d59cb1a27', 1, 'k2', '86f2a05b7ab1511fd0c4eebf1f0e0eb2774c4f9a9859d148b917d9d8963b236d', 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395576043, 117, '782ddb22407de2cc3974a177fe8876be478212296aedcdd93f487fc17282cf1c', 319, 'resend', 'main', '632a97de-dca3-4fc8-acdc-877a8cf43b06', NULL, 1799395575888, 1799395576414, 1799395576414, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-intent@example.com the mail "bare_intent"', 1799395575907, NULL, NULL, '782ddb22');
INSERT INTO outbox VALUES (49, 'em_dd09hxsq5y2nvw9pm94ya3s9', 'emails', NULL, NULL, 0, 0, 'a87f3734a54e175d0067dffc0531355450023e1f310ce00ca86d66e9fa1f4070', 1, 'k2', '288ab30697784ac19f77e6819107bcd71b06d21608baa9fd038930b67a93eed2', 'sealpost-em_dd09hxsq5y2nvw9pm94ya3s9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395575977, 151, '94c0f27a58651f09fbd69171c6b8029dd3f3b4f93dac15596c3bfe0966be8782', 300, 'resend', 'main', '7fc883fb-ddce-4e54-9f80-00d1677f0dcb', NULL, 1799395575931, 1799395576051, 1799395576051, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd09hxsq5y2nvw9pm94ya3s9-0', 0, 0, NULL, 0, 0, '9b828d53', 1, NULL, NULL, NULL, NULL, 'bare-email@example.com the mail "bare_email"', 0, NULL, NULL, '94c0f27a');
INSERT INTO outbox VALUES (50, 'em_dd09hxrhthvtd9mk6evgxf9m', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', 'd3f077df9d72d4885be500944d3ebb4f9595e0b10da7aee125ddf9d3c906fc15', 'sealpost-em_dd09hxrhthvtd9mk6evgxf9m-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395576043, 159, 'c4bddd1357e7c500b8a1e0491871833744eb403cb9c4fa18a7ff68ef043b3e47', 308, 'resend', 'main', '8c16eb26-db77-40bc-a348-c2708af7b336', NULL, 1799395575962, 1799395576414, 1799395576414, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_49sk814sjh7xrm0mqcrt7z4a4m', 0, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd09hxrhthvtd9mk6evgxf9m', NULL, NULL, NULL, 'bare-batch-one@example.com the mail "bare_batch_one"', 1799395575998, NULL, NULL, 'c4bddd13');
INSERT INTO outbox VALUES (51, 'em_dd09hxt7v8tev68tf2jgsdsx', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', '72bf382cbf621c192912bd20a766dd2c23b5145b73f0cea14b00bf9733c4e9ef', 'sealpost-em_dd09hxt7v8tev68tf2jgsdsx-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395576043, 163, 'c4bddd1357e7c500b8a1e0491871833744eb403cb9c4fa18a7ff68ef043b3e47', 312, 'resend', 'main', '00000001-db77-40bc-a348-c2708af7b336', NULL, 1799395575962, 1799395576414, 1799395576414, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_49sk814sjh7xrm0mqcrt7z4a4m', 1, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd09hxrhthvtd9mk6evgxf9m', NULL, NULL, NULL, 'bare-batch-other@example.com the mail "bare_batch_other"', 1799395575998, NULL, NULL, 'c4bddd13');
INSERT INTO outbox VALUES (52, 'plg_dd09hy7sdm26490dj6jjyb7n', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '2ed9b810a18188d2faf85e5121ec2a36a17752d8087cad6afa6955922f650167', 1, 'k2', '3f43cd60d0054b881cb5684c75b54c4cd751cb3df484d52407228879a2d69b35', 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395576598, 210, '360c8d652267e1b822fb552694df5da312e56c70db2fbbb416b055d878246ec7', 3569, 'resend', 'main', '004cfd0e-68b0-42ec-bf4d-5fe66040b076', NULL, 1799395576015, 1799395577212, 1799395577212, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-pledge@example.com thank you for your pledge of eur 5.00', 1799395576073, NULL, NULL, '360c8d65');
INSERT INTO outbox VALUES (53, 'drv_dd09hy58s0c0jzdskhfr8csx', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '36fade1d53e5d370b33564db69aba1381601bc0d473a78083a29d0c06426d876', 1, 'k2', 'b4427e0656ab23b9af820d75100b25672888bfedeeb92e98a1856f4d28f34956', 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395576598, 113, 'a603072a31b9c9a609673df7184f742b2abc779f780ad2b10f4a3734ae40dfd4', 2434, 'resend', 'main', '77226321-4e5d-4d9c-8575-55e70b981d65', NULL, 1799395576091, 1799395577212, 1799395577212, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-demo@example.com we received your demo request', 1799395576129, NULL, NULL, 'a603072a');
INSERT INTO outbox VALUES (54, 'drt_dd09hy6f0j51ayv5vczxxm1s', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '3709d30bf3f71937fd7b66ee59b2af069e320723c91287c80db913e1ef5a2658', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799402791347, 1799402791347, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799395576091, 1799399191347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799399191186, '9b828d53', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (55, 'inv_dd09hy2emw0httjdtmej1mrg', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '5974b1f8de316d5bab9545417773faa56aa02a791e5827e319f2c504ac425e9f', 1, 'k2', '2dbaf1c68121fdabaa7132ab36e69ae9620a115c6c05997f056895785a9461ff', 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395576598, 187, '2089dc61f2893a5b06c73692e616711bbec49c0a7829030d3c7abf97e5f0e9dc', 2862, 'resend', 'main', '9148d18c-2901-4646-9e8f-89847025d405', NULL, 1799395576138, 1799395577212, 1799395577212, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-invited@example.com grace invites you to mentoring', 1799395576167, NULL, NULL, '2089dc61');
INSERT INTO outbox VALUES (56, 'rnw_dd09hy73qt9spc1sfdnfn4mv', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'ba39d4ad496ec691bac89f5b5be72c2b6900f25570015a9479bfc51450f6e6ea', 1, 'k2', 'a2c9745815428adfe4cd25778cd45c9198a37209d15d7a753902a36dcf5db9c3', 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799352376168, 1799525176168, 0, 1799395577504, 260, '904a6c8f782db5366332c2a8352ebd827866eb2a146b1283d49609a6ea2049bb', 4177, 'resend', 'main', '49cd0d7e-39ea-4f1b-912e-2fb7ca5aaa39', NULL, 1799395576182, 1799395577552, 1799395577552, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 0, 0, NULL, 0, 1799395577369, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal@example.com tea renews on 10 january 2027', 1799395577369, NULL, NULL, '904a6c8f');
INSERT INTO outbox VALUES (57, 'rnw_dd09hy1js6sk9xnvg8gcpd2d', 'renewal_notice', 'renewal_notice', NULL, 0, 0, 'a0b12bb6a47340dd18dc415e9656e87f6dbc302e5561473b7358c4dbb494d84c', 1, 'k2', '7baa890517e1a6e27c06edce7b693eefa453ca0c308bc5c5cdb1f129b57b4d7f', 'sealpost-264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799481976219, NULL, 1799481976219, 1799654776219, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799395576228, 1799395576228, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal-waiting@example.com tea renews on 12 january 2027', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (58, 'ntc_dd09hy8c5692narb9s1bbwa4', 'notice', NULL, NULL, 0, 0, 'cc17505c06de95627101c838e1d61b74874f3de53a97e1209238064a64f06be6', 1, 'k2', '04d0dc07348ffcdbbb4735803c7b255671ca4e5c749a379451db654ebe5ebf6a', 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395577845, 117, 'fd042fb498635796f080e7735826e7ce3df214dfcaa8ae9721e0c1b86ffb6003', 319, 'resend', 'main', 'e2931230-944f-4402-830c-24559a1fdd3c', NULL, 1799395577665, 1799395578222, 1799395578222, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-intent@example.com the mail "shop_intent"', 1799395577686, NULL, NULL, 'fd042fb4');
INSERT INTO outbox VALUES (59, 'em_dd09hye58s9m6psqnnxsd292', 'emails', NULL, NULL, 0, 0, 'edaa1d9cdaf8bca133497a0ac38532c606e3fda6adabe3078cbbe1c8c210b808', 1, 'k2', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 'sealpost-em_dd09hye58s9m6psqnnxsd292-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395577765, 151, '237db9565f3d7951cfaf5b8873fd4015a19007dea1d3136a8da5be2031809763', 300, 'resend', 'main', '8ca4b91d-813a-4a8e-a150-111941cdcbf5', NULL, 1799395577694, 1799395584798, 1799395577849, NULL, 1799395584788, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd09hye58s9m6psqnnxsd292-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'shop-email@example.com the mail "shop_email"', 0, NULL, NULL, '237db956');
INSERT INTO outbox VALUES (60, 'em_dd09hy81gpvs8wnsbm0wr51b', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd5d3cb18158218521683e442164929b1d4ceb47d440aad8cc7434641b7e56b8e', 'sealpost-em_dd09hy81gpvs8wnsbm0wr51b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395577845, 159, '9f51b5074c88cdb2b793cf0b5c14f270f5af5daa760f9b7505fd76f6d3000087', 308, 'resend', 'main', '5c1215c0-9323-4b76-85e3-d879dd186c0e', NULL, 1799395577737, 1799395578222, 1799395578222, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xeeg9t5pbq8a4mgrdadps47vq0', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dd09hy81gpvs8wnsbm0wr51b', NULL, NULL, '["8d9001d3"]', 'shop-batch-one@example.com the mail "shop_batch_one"', 1799395577782, NULL, NULL, '9f51b507');
INSERT INTO outbox VALUES (61, 'em_dd09hy8zwhtya4wgkjqkcgm5', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd0d232a0c2b76ef3a97811407d8ee7a838c3f62d354de391e5146e5c871d6251', 'sealpost-em_dd09hy8zwhtya4wgkjqkcgm5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395577845, 163, '9f51b5074c88cdb2b793cf0b5c14f270f5af5daa760f9b7505fd76f6d3000087', 312, 'resend', 'main', '00000001-9323-4b76-85e3-d879dd186c0e', NULL, 1799395577737, 1799395578222, 1799395578222, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xeeg9t5pbq8a4mgrdadps47vq0', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dd09hy81gpvs8wnsbm0wr51b', NULL, NULL, '["8d9001d3"]', 'shop-batch-other@example.com the mail "shop_batch_other"', 1799395577782, NULL, NULL, '9f51b507');
INSERT INTO outbox VALUES (62, 'plg_dd09hybsfy8y6kw3brc18cr5', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'cd88f97bfb997369157f89edb5e421b2be96b34d32593dccd71ba0759693f63b', 1, 'k2', 'e6f89b0589e8fbe51b1ee11f1405c66b3705c202086a1a1c0e2cd6d27dad74de', 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395578406, 210, '6ae876a08423de57329b016aea31716d12f612f4323f550e6f508c8ec090d920', 3569, 'resend', 'main', 'c1a87f5c-d265-40c5-a289-311c70864680', NULL, 1799395577810, 1799395579016, 1799395579016, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-pledge@example.com thank you for your pledge of eur 5.00', 1799395577851, NULL, NULL, '6ae876a0');
INSERT INTO outbox VALUES (63, 'drv_dd09hybvz8gg9nb35kk1j6zj', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'db8c8e8a95ecf1ca8f12112c995b162f2db46e11645bbee5e033c993ccbf548d', 1, 'k2', '1fe18607302a6b0867b25b124c1b8d564704e22adba64b3c461ba3537a58a3f6', 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395578406, 113, 'dc8457540dfca2d6ff1e0149b89b5cd78ad6d8c420c4b6c9b5a60a397e0fa7ed', 2434, 'resend', 'main', '42e7d041-6483-4252-b606-bda0b03cb350', NULL, 1799395577861, 1799395579016, 1799395579016, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-demo@example.com we received your demo request', 1799395577910, NULL, NULL, 'dc845754');
INSERT INTO outbox VALUES (64, 'drt_dd09hy89t5srdtwxdcxeytj5', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '63364eab2eec54d0b5736d30985171a9de68e5a63f432aac5fb354527211b876', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799402791347, 1799402791347, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799395577861, 1799399191347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799399191186, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (65, 'inv_dd09hyczc62rvrrs1vvxrzqz', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'b804f7cba191fa411b362c7ce53955f28cce828e05ea43873842e83407873361', 1, 'k2', 'd2f23ba930c7d0c63e0e23163d81ec3cc94e5a237ae28cb5bd32bf0444f1e6b0', 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395578406, 187, '361ca8bae82bb98470ba2a89006ae386a6ffbc7c11e90a3d7f638073c442ebda', 2862, 'resend', 'main', '58c18350-480e-408b-92cb-11f6dbe924ee', NULL, 1799395577925, 1799395579016, 1799395579016, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-invited@example.com grace invites you to mentoring', 1799395577948, NULL, NULL, '361ca8ba');
INSERT INTO outbox VALUES (66, 'rnw_dd09hyfbhxaj4z00vc3x0dda', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'd474a3e7057487a8e45cadf23d2b5075046e593f50876104da6613ec749596c5', 1, 'k2', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799352377950, 1799525177950, 0, 1799395579281, 260, '22db5d550c308f7575c8e4dd671ed6d22b1f3ecdb0dc1a6a38ad0abe46c4b53e', 4177, 'resend', 'main', '3660b368-83b8-4bd1-b6bc-ec3beb855cbc', NULL, 1799395577966, 1799395584866, 1799395579323, NULL, 1799395584852, 3, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 0, 0, NULL, 0, 1799395579145, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal@example.com tea renews on 10 january 2027', 1799395579145, NULL, NULL, '22db5d55');
INSERT INTO outbox VALUES (67, 'rnw_dd09hymkcsqtgg83zdcgx9y3', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '932eddc4b43424c020f2c5c6d14a658c33cbf6a0811c59363efa117306cbce92', 1, 'k2', 'cf996ec16a307597588ec4b104735400965c3c760d8e958c4994db2e2e61cf13', 'sealpost-19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799481978000, NULL, 1799481978000, 1799654778000, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799395578011, 1799395578011, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal-waiting@example.com tea renews on 12 january 2027', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (68, 'ntc_dd09hyv82n17kegpb81y3er6', 'notice', NULL, NULL, 0, 0, 'e275d4cacaeec5853af057c82c8944b230257e5a8b7bb41a4829c1406ae240b5', 1, 'k2', 'c595bb37d6ebbb7554d074d6d58bd41f1c1be26d1cc26b41c96d231467096447', 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395579677, 117, '25fa4b5f6244fd331408d8c5a0fab0c79f346669ec7658c257fbc4f82a32ba44', 319, 'resend', 'main', '24e54089-dc48-4495-a14c-363c651734fa', NULL, 1799395579479, 1799395579988, 1799395579988, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-intent@example.com the mail "blog_intent"', 1799395579494, NULL, NULL, '25fa4b5f');
INSERT INTO outbox VALUES (69, 'em_dd09hyt6ycwsr2j0g643z07a', 'emails', NULL, NULL, 0, 0, '859718f37534bd7b9e14c31da56f67d8695ea74e223ebd698ff7b6b20c318af7', 1, 'k2', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 'sealpost-em_dd09hyt6ycwsr2j0g643z07a-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395579557, 151, '1ab32f6d77090c044cf840484bcc0dd4869f1ebf3f69f2f980332864dbc4d621', 300, 'resend', 'main', 'd1406a69-de72-4a8f-959e-07c74ce9587c', NULL, 1799395579514, 1799395584732, 1799395579628, NULL, 1799395584728, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd09hyt6ycwsr2j0g643z07a-0', 0, 0, NULL, 0, 0, 'blog', 1, NULL, NULL, NULL, '["def53e95"]', 'blog-email@example.com the mail "blog_email"', 0, NULL, NULL, '1ab32f6d');
INSERT INTO outbox VALUES (70, 'em_dd09hyt1t5618xkksbpngf0d', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'e8e4884b1c7730541ab53b70ac712983777323b31259b27b026555e4c8315b62', 'sealpost-em_dd09hyt1t5618xkksbpngf0d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395579677, 159, '70b1101c5206241a110d6aa57740735496df04666dcb8f2d0d6ce96b2ff10a04', 308, 'resend', 'main', 'bb66b881-0a05-491e-a76c-d2f55d9bb458', NULL, 1799395579546, 1799395579988, 1799395579988, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_nzs6tsrhda3zppq0hegjb9phk8', 0, 0, NULL, 0, 0, 'blog', 1, 'em_dd09hyt1t5618xkksbpngf0d', NULL, NULL, '["def53e95"]', 'blog-batch-one@example.com the mail "blog_batch_one"', 1799395579579, NULL, NULL, '70b1101c');
INSERT INTO outbox VALUES (71, 'em_dd09hytr66q00n2kbbghks88', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'fe82bbe48b91a6b880729d1e2b71a8fd9547b05236630e44fcf3ffcdae096408', 'sealpost-em_dd09hytr66q00n2kbbghks88-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395579677, 163, '70b1101c5206241a110d6aa57740735496df04666dcb8f2d0d6ce96b2ff10a04', 312, 'resend', 'main', '00000001-0a05-491e-a76c-d2f55d9bb458', NULL, 1799395579546, 1799395579988, 1799395579988, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_nzs6tsrhda3zppq0hegjb9phk8', 1, 0, NULL, 0, 0, 'blog', 1, 'em_dd09hyt1t5618xkksbpngf0d', NULL, NULL, '["def53e95"]', 'blog-batch-other@example.com the mail "blog_batch_other"', 1799395579579, NULL, NULL, '70b1101c');
INSERT INTO outbox VALUES (72, 'plg_dd09hysehrjhmtmbqggdx6hb', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'f3930bfeb931e9a1f3578b810c4906b8d9cc9c668ff2106f429d2c3b942c1c00', 1, 'k2', 'e60892fd54288dc2920851e5a25bba4da2bc844fcd28e7fc52bff12330fa427f', 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395580184, 210, '9471618a54aad1fc23171bc084a10721e359f0ffd0aed7da8ecd64ffdace2b81', 3569, 'resend', 'main', '36323fca-1f31-4dca-9a01-f02fcf16291a', NULL, 1799395579593, 1799395581012, 1799395581012, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-pledge@example.com thank you for your pledge of eur 5.00', 1799395579638, NULL, NULL, '9471618a');
INSERT INTO outbox VALUES (73, 'drv_dd09hyxtdb8d1jgpza055man', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '677e6f7afed53090e64dd307fb9007796b4a104deb79c823001a2c9468214a89', 1, 'k2', '1ec86d3a0fa4f089a777259385c70161d0689f5f698aa5637a8c7c9edaf2ace3', 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395580184, 113, 'ca021251fb389741c9a219491da76f4e0ec24f1f6994e3816077e4b93251517c', 2434, 'resend', 'main', '9a290e66-a65e-406a-b0fb-7c989a9613df', NULL, 1799395579653, 1799395581012, 1799395581012, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-demo@example.com we received your demo request', 1799395579759, NULL, NULL, 'ca021251');
INSERT INTO outbox VALUES (74, 'drt_dd09hytrez0ee9nc5c4xjqd5', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '11320baa770a8f56fbd0a12271921360c2e3fb466cee5e1a963edb44534b66a2', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799402791347, 1799402791347, NULL, NULL, 0, NULL, 194, NULL, NULL, NULL, NULL, NULL, NULL, 1799395579653, 1799399191347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799399191186, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (75, 'inv_dd09hyx6smxfhgabys0yxnfa', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'd97e3eb62a8f89f5b606bce0d806cd2caeb2c469744ee735bab178349fd1e3b8', 1, 'k2', 'e09d2a41db7122caa68a9a6546144eb8132e2f555d862aa11990562b555365b3', 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395580184, 187, '5f2996e32c83a7dff97d22fa8940cb39c23e7c4f8046a47732792f11657a0c07', 2862, 'resend', 'main', 'ceb7fdbb-693e-4dad-bca9-e1166b1f07a4', NULL, 1799395579766, 1799395581012, 1799395581012, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-invited@example.com grace invites you to mentoring', 1799395579802, NULL, NULL, '5f2996e3');
INSERT INTO outbox VALUES (76, 'rnw_dd09hyrp5jh8dsg6kzkh3n76', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '74c00d170f4e42e627921e9d9c5700037fa3a55e8659ab77594db3d6a66b73f3', 1, 'k2', 'eb4b88b1654f9ba64429f37312cb5c38b5a75ac4991b989540655947fce0f4e2', 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799352379803, 1799525179803, 0, 1799395581254, 260, '19e603abd306b62795b4f5bafc700556025782c35ae8f238e8adbb2c2aaf4007', 4177, 'resend', 'main', '0d85d556-248d-469c-bed2-fb8d426e3ebb', NULL, 1799395579819, 1799395581278, 1799395581278, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 0, 0, NULL, 0, 1799395581134, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal@example.com tea renews on 10 january 2027', 1799395581134, NULL, NULL, '19e603ab');
INSERT INTO outbox VALUES (77, 'rnw_dd09hyzfby0srbxfwfky7d0r', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '9a535890feada3bf52ba6a88a5943fad26e51e70ac63ccee6d6f53f801c83985', 1, 'k2', '5efc902527685c54752be194f9f1307b2208e8de64ef4654e2adc9171047e97b', 'sealpost-96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799481979888, NULL, 1799481979888, 1799654779888, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799395579898, 1799395579898, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal-waiting@example.com tea renews on 12 january 2027', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (78, 'plg_dd09hze3p030eqcw3pj29kaj', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '111c2c9a880203a9632d513cb115a435cd5792d203f422aa16f66352be2ab64b', 1, 'k2', '5d4d6defd5dafd4415da679899a768a8379fab8251c9c8f406fc684bd0962b52', 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395581773, 210, '2e4c9e602eaaccf81f524662454ab311aa201597d58c8d03788f40720d54ea5a', 3569, 'resend', 'main', '3f2cee06-b033-4f9f-b9fa-b88ba720569f', NULL, 1799395581605, 1799395583026, 1799395583026, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'ada page-pledge@example.com thank you for your pledge of eur 7.00', 1799395581630, NULL, NULL, '2e4c9e60');
INSERT INTO outbox VALUES (79, 'em_dd09hze435j20q5p13362w7c', 'emails', NULL, NULL, 0, 0, '1d1890da2232e6f2f1fc184f5811607c1eab334bd9c43e335f33b4edbb1ef880', 1, 'k2', '9d1ab0303147100380d57df47a8e26faf8c9eba8ba5e6b2c5165fec40c2fc564', 'sealpost-em_dd09hze435j20q5p13362w7c-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395581773, 157, '7552ac9c78cdb012cf2aeefa28c8de142426098f178977170766a1df4bb007a4', 306, 'resend', 'main', '01bbf2dc-080b-468b-b837-9b96a2da6d09', NULL, 1799395581674, 1799395583026, 1799395583026, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_91s846mwcgmjnjn3ddm7kmh8c0', 0, 0, NULL, 0, 0, 'store', 1, 'em_dd09hze435j20q5p13362w7c', NULL, NULL, '["824d80d7"]', 'after-refused@example.com the mail "after_refused"', 1799395581700, NULL, NULL, '7552ac9c');
INSERT INTO outbox VALUES (80, 'em_dd09hzc205rawrwdw5z7kccy', 'emails', NULL, NULL, 0, 0, '2c0d2b6d03d9553f2b4be09aa6387cc306c6e07d9076ac36c0133af4df87f8f6', 1, 'k2', 'e789f96a4a47b163b93199f4af3728aa999f8fe5fafa5ec6fdbb4eca42d11766', 'sealpost-em_dd09hzc205rawrwdw5z7kccy-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395581773, 167, '7552ac9c78cdb012cf2aeefa28c8de142426098f178977170766a1df4bb007a4', 316, 'resend', 'main', '00000001-080b-468b-b837-9b96a2da6d09', NULL, 1799395581674, 1799395583026, 1799395583026, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_91s846mwcgmjnjn3ddm7kmh8c0', 1, 0, NULL, 0, 0, 'store', 1, 'em_dd09hze435j20q5p13362w7c', NULL, NULL, '["824d80d7"]', 'last-after-refused@example.com the mail "last_after_refused"', 1799395581700, NULL, NULL, '7552ac9c');
INSERT INTO outbox VALUES (81, 'em_dd09hzay7qadpr8ap5ftx8ms', 'emails', NULL, NULL, 0, 0, '92ee28bb4adfdde22d76f704d099f9d078a4bd1d8703504e2852849bfa10e74f', 1, 'k2', 'b8a6cd3bffc9dadd4f89eea1ccb8ebf1a5f368a51ea34d0a0a85f7e1edb2c65e', 'sealpost-em_dd09hzay7qadpr8ap5ftx8ms-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395583186, 159, 'b1ea14455f6d599f8a20c15a451b0a1ea5b037412737aa7ca83e39da48e026bb', 308, 'resend', 'main', '145f6646-15a7-440f-a6b0-36428208fade', NULL, 1799395581710, 1799395584429, 1799395584429, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1pkgmyka3farr8kzw9862cqp6r', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dd09hzay7qadpr8ap5ftx8ms', NULL, NULL, '["8d9001d3"]', 'before-invalid@example.com the mail "before_invalid"', 1799395581741, NULL, NULL, 'b1ea1445');
INSERT INTO outbox VALUES (82, 'em_dd09hzfm0ske1ha408k8d2z2', 'emails', NULL, NULL, 0, 0, 'ec5ebf6cf7d6a18db6f7014413260f183093fae5e1cb1eb861560ac63fb20847', 1, 'k2', '8d7bd6606e40d7be9ec35beb0f49e2ff76efb86e9540e75e41f3b3c8fe5146dd', 'sealpost-em_dd09hzfm0ske1ha408k8d2z2-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395583186, 157, 'b1ea14455f6d599f8a20c15a451b0a1ea5b037412737aa7ca83e39da48e026bb', 306, 'resend', 'main', '00000001-15a7-440f-a6b0-36428208fade', NULL, 1799395581710, 1799395584429, 1799395584429, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1pkgmyka3farr8kzw9862cqp6r', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dd09hzay7qadpr8ap5ftx8ms', NULL, NULL, '["8d9001d3"]', 'after-invalid@example.com the mail "after_invalid"', 1799395581741, NULL, NULL, 'b1ea1445');
INSERT INTO outbox VALUES (83, 'em_dd09hzcps56wtmchc9kwfmxh', 'emails', NULL, NULL, 0, 0, '14618ce5bb749dc5066e724de970f94049ff19b4ae9071eebcc2e35c0a963611', 1, 'k2', 'c3d9bc0872eefb2061f9285f19b58d0aadc90c03437dcfa9c12dceb9fc10ddea', 'sealpost-em_dd09hzcps56wtmchc9kwfmxh-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395581825, 217, '4cd899805631b0208fe0ec7800399342d4e2312bb6895ffb29f751481b9adf78', 347, 'resend', 'main', '5fbf8fb0-5f1c-45ec-a03d-194ef99789e0', NULL, 1799395581754, 1799395583212, 1799395583212, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd09hzcps56wtmchc9kwfmxh-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'two-replies@example.com the mail "two_replies"', 1799395581787, NULL, NULL, '4cd89980');
INSERT INTO outbox VALUES (84, 'em_dd09hzcq58pxc9x0xz6nbvd5', 'emails', NULL, NULL, 0, 0, 'ef465fa159c352ee3351b526ffdfd7fc9c9d13263ed935c7555beaa9ea4be391', 1, 'k2', '779416ecbb396459e2fee4df71013158c4f9c5da80d582df2408e9daea22e8e6', 'sealpost-em_dd09hzcq58pxc9x0xz6nbvd5-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799467581813, NULL, 1799467581813, NULL, 0, NULL, 161, NULL, NULL, NULL, NULL, NULL, NULL, 1799395581813, 1799395581813, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-scheduled@example.com the mail "email_scheduled"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (85, 'em_dd09hz8wpwq4jhjncgcbsbfz', 'emails', NULL, NULL, 0, 0, 'ea6e08ed8c4196dc9426ae74b6778c3aac26e5f1aa4fe24c55b295f71066bdd3', 1, 'k2', '052af59bc28a84975a44034e1e51b9914bfab863d9e0289b0a3a44295fd02ac7', 'sealpost-em_dd09hz8wpwq4jhjncgcbsbfz-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395583186, 165, 'b1ea14455f6d599f8a20c15a451b0a1ea5b037412737aa7ca83e39da48e026bb', 314, 'resend', 'main', '00000002-15a7-440f-a6b0-36428208fade', NULL, 1799395581864, 1799395584429, 1799395584429, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_1pkgmyka3farr8kzw9862cqp6r', 2, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-without-key@example.com the mail "email_without_key"', 1799395581895, NULL, NULL, 'b1ea1445');
INSERT INTO outbox VALUES (86, 'ntc_dd09hzf7g5mj0fsp3zfjk5nz', 'notice', NULL, NULL, 0, 0, '80ccba8a363437d24578ba450bfa1b4988658d70889a51c57ba8650ecfdbed45', 1, 'k2', '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395583186, 284, 'dffccf08adfd0bcb15f844b0470865e6f05a8b5bbb952a1a03967a62b9a26caa', 377, 'resend', 'main', '78841073-46b5-446a-831a-80b9db00a0a6', NULL, 1799395581906, 1799395584429, 1799395584429, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1,3]', NULL, NULL, 'several@example.com sent-bounced@example.com several-cc@example.com until-next-month@example.com several-bcc@example.com the mail "several"', 1799395581954, NULL, NULL, 'dffccf08');
INSERT INTO outbox VALUES (87, 'ntc_dd09hz95t7s5dpbsarramg3m', 'notice', NULL, NULL, 0, 0, '5b25b762f837bded8981f852525d1341b81b800dc2d9075e6e5ea139b86c4ea7', 1, 'k2', 'a442fc8a4ce7b9eb7e030a97c6efe54070b6553368ef825d78f8f14f71cfefd4', 'sealpost-8f30a841d44a6eaa1d06e36de30724e32f79570189a67d9963c4b1d6c78b5719-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395583186, 110, '7297dd44c4bbb335c2a2850850f4b7900c503e2e8d8b11761ea5dde9da3f3030', 312, 'resend', 'main', '1fb25d5e-cdb4-4641-9b20-26b5b940113f', NULL, 1799395581989, 1799395584429, 1799395584429, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8f30a841d44a6eaa1d06e36de30724e32f79570189a67d9963c4b1d6c78b5719-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, 'ntc_dd09hy8c5692narb9s1bbwa4', '["8d9001d3"]', 'copy@example.com the mail "shop_intent"', NULL, NULL, NULL, '7297dd44');
INSERT INTO outbox VALUES (88, 'rpx_dd09hzjmb1emp2hjx9mh86dq', 'report_test', NULL, NULL, 0, 0, '783185ab0b3b1919cc5204da0b8df25a14c037f8c98c7e4748790c295f092248', 1, 'k2', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-aab6310c293ecbf65cb347e09a171225db4ea829b92120c3c0fc0338777f78a9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395583186, 255, '82becc35943722778b8eed574289888691480166c384c7c5227b84db00c708f7', 459, 'resend', 'main', '0014d524-dd5f-46ed-8ba3-95c85597cca4', NULL, 1799395582024, 1799395584429, 1799395584429, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-aab6310c293ecbf65cb347e09a171225db4ea829b92120c3c0fc0338777f78a9-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dczmc0jxx9cfk6dmh88f91bk', NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', NULL, NULL, NULL, '82becc35');
INSERT INTO outbox VALUES (89, 'rpt_dd09j02tsfyqh5cp1gg2wn4p', 'report', NULL, NULL, 0, 0, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799395585140, 105, '9c995539f3b74b36ab3283c595a52a833582bc74bfec116d8b1ffa58aa3c5959', 197, 'cloudflare', 'main', NULL, 'disconnected', 1799395584942, 1799395586544, NULL, NULL, NULL, NULL, NULL, NULL, 1799395586544, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain@example.com the mail "chain"', 1799395584986, NULL, NULL, '9c995539');
INSERT INTO outbox VALUES (90, 'rpt_dd09j08gpkaerp76ynp8ze5j', 'report', NULL, NULL, 0, 0, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799395585673, 125, '253e03e6467f152da5a2694d95fb142469c7001a5df8fac73102ff7a5ef8c4b9', 217, 'cloudflare', 'main', NULL, 'disconnected', 1799395585435, 1799395587428, NULL, NULL, NULL, NULL, NULL, NULL, 1799395587428, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-failed@example.com the mail "chain_to_failed"', 1799395585478, NULL, NULL, '253e03e6');
INSERT INTO outbox VALUES (91, 'rpt_dd09j0p5qv567g0hhgr9nk8s', 'report', NULL, NULL, 0, 0, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799395586245, 127, 'ffa81eee7be192b3e9df2b461b85b0a528cc286b557cd6ba701155d789ae8d56', 219, 'cloudflare', 'main', NULL, 'disconnected', 1799395586060, 1799399555737, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555737, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-waiting@example.com the mail "chain_to_waiting"', 1799395586079, NULL, NULL, 'ffa81eee');
INSERT INTO outbox VALUES (92, 'rpt_dd09j0j0ewfz2j9rjgz0txre', 'report', NULL, NULL, 0, 1, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799395586681, 105, 'f85cda2eab416ed1e91eb502e586117a8283eecb4fd576f64ea91af0db2aeb87', 197, 'cloudflare', 'main', NULL, 'disconnected', 1799395586544, 1799395586954, NULL, NULL, NULL, NULL, NULL, 'rpt_dd09j02tsfyqh5cp1gg2wn4p', 1799395586954, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'f85cda2e');
INSERT INTO outbox VALUES (93, 'rpt_dd09j0kmrz5z4s7jgxdh7f47', 'report', NULL, NULL, 0, 2, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395587149, 105, 'adddd175b9968b120a63dcb7bb0f993db64e8f6475b2ba2d63588d1a89f45468', 197, 'cloudflare', 'main', '1a34aa06-a337-4de8-b802-8bbb0f542bc7', NULL, 1799395586954, 1799395587219, 1799395587219, NULL, NULL, NULL, NULL, 'rpt_dd09j0j0ewfz2j9rjgz0txre', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'adddd175');
INSERT INTO outbox VALUES (94, 'rpt_dd09j0sze1fegtaab62jvk7x', 'report', NULL, NULL, 0, 1, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395587591, 125, '8e5b3821afe90e5abbb9dbe65149e917a922c661d3c83668198e113c5fa5bccd', 217, 'cloudflare', 'main', NULL, 'validation_error', 1799395587428, 1799395587725, 1799395587725, NULL, NULL, NULL, NULL, 'rpt_dd09j08gpkaerp76ynp8ze5j', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '8e5b3821');
INSERT INTO outbox VALUES (95, 'rpx_dd09j12ht93xkajn3sepw6hf', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-0d0739ffc589f6fbed1d58976427ea3c629e1b1da6644a0c77bea7042c264baf-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395588313, 253, 'a96e46b9c69868cb83a1978b1f33bc7b7ad7b7222452a278a66005a466009ebc', 457, 'resend', 'main', NULL, 'validation_error', 1799395588153, 1799395588363, 1799395588363, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d0739ffc589f6fbed1d58976427ea3c629e1b1da6644a0c77bea7042c264baf-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dczvd33a00pejpmy5ag4epvq', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, 'a96e46b9');
INSERT INTO outbox VALUES (96, 'rpx_dd09j104dp387axx3ny74mys', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-7df777efdbc866e2809739d6453f6d01387ebc1f5c8195dde1f3d2ec80b37646-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395588815, 253, '81e1d01bb0437a143c32d298d7ba1e2c112b12d4f046b2665f69d2aea78445aa', 457, 'resend', 'main', '1226f44b-7791-4a60-a5dd-9abc8b3649a0', NULL, 1799395588578, 1799395588937, 1799395588937, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7df777efdbc866e2809739d6453f6d01387ebc1f5c8195dde1f3d2ec80b37646-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd09j12ht93xkajn3sepw6hf', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, '81e1d01b');
INSERT INTO outbox VALUES (97, 'rpx_dd09j1bye3fs1jm27ndvmddm', 'report_test', NULL, NULL, 0, 0, '411c3f6b598ebe2c079822a20c65a9b6808d5d3de592a2b76239c2fb4029ecd3', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395589261, 153, '5729a4824332cd0107fa73a12ca8ec5905975315f6f057b2a703cdbad854819d', 345, 'resend', 'main', '1e38962b-b29c-483a-ac7a-143599348ebe', NULL, 1799395589105, 1799395589292, 1799395589292, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_one"', 1799395589138, NULL, NULL, '5729a482');
INSERT INTO outbox VALUES (98, 'rpx_dd09j19xzqtam74ppxvvnf9v', 'report_test', NULL, NULL, 0, 0, 'be3ce81ca16aa13d2c98cba4b7438f964c201bed242bb1becf647de6e884e9b5', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395589596, 155, '65ce589dc0c350e06a533e9b2b2737a288f284adb3789b69f846760da612c4e0', 347, 'resend', 'main', '37807510-b427-4aad-bc28-48ff55c4c7f4', NULL, 1799395589439, 1799395589643, 1799395589643, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_other"', 1799395589471, NULL, NULL, '65ce589d');
INSERT INTO outbox VALUES (99, 'rpx_dd09j1b0fnaqgyh8sb86k1qv', 'report_test', NULL, NULL, 0, 0, '273cce05a5a0e557ccd79efd5a9f824c60a2d661ae9ab2599c7755bc46e10b60', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0-0', 'suppressed', 'recipient_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 152, NULL, NULL, NULL, NULL, NULL, NULL, 1799395589761, 1799395589761, 1799395589761, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "over_limit"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (100, 'rpx_dd09j19a38ysx585j2s6mvyh', 'report_test', NULL, NULL, 0, 0, 'a4dd2402cb91084c5d332122225cd64152597324d711719a014a8667384c133a', 1, 'k2', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395589983, 159, '01192391831c07be24a18b83f488570a325cd62c3b02dac27442d54d14f3b734', 321, 'resend', 'main', '5d7377d2-c7e6-44db-8a03-6acc0d650d0b', NULL, 1799395589841, 1799395590017, 1799395590017, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1]', NULL, NULL, 'bcc-left-out@example.com archive@example.com the mail "bcc_left_out"', 1799395589862, NULL, NULL, '01192391');
INSERT INTO outbox VALUES (101, 'rpx_dd09j1hbwfyw1zkspwgv1y4g', 'report_test', NULL, NULL, 0, 0, '5e90f18f58ac99430f3a26bed409d598671d23c6c5d3012bdb012c9c5f846ca2', 1, 'k2', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'sealpost-21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799431589085, NULL, 1799431589085, NULL, 0, NULL, 175, NULL, NULL, NULL, NULL, NULL, NULL, 1799395590174, 1799395590174, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1]', NULL, NULL, 'waiting-bcc-left-out@example.com archive@example.com the mail "waiting_bcc_left_out"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (102, 'em_dd09j1g1495p8v8g2cat6qdc', 'emails', NULL, NULL, 0, 0, 'bd014b38e66ade470c202cde774399ab0f5ff7b67330ed6b5a8557907f55ffcf', 1, 'k2', '7e5d67c5e4a84496359e209f159b81f4ab6bbdf55ed0da3d6832c4e330f94e07', 'sealpost-em_dd09j1g1495p8v8g2cat6qdc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395590297, 151, '691f7714d4d13f575ac7a0b55ad7a12dc11d84c0896e5e77a2d3b1914b9b5561', 300, 'resend', 'main', '9434af59-fc9d-4f5c-942c-1867bfa462d4', NULL, 1799395590245, 1799395590337, 1799395590337, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd09j1g1495p8v8g2cat6qdc-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-one@example.com the mail "capped_one"', 0, NULL, NULL, '691f7714');
INSERT INTO outbox VALUES (103, 'em_dd09j1k4zxc0kq4w48jeexjc', 'emails', NULL, NULL, 0, 0, 'b06b47b905efb43881725c21bd113dfb38d6feef0907b0a33a4c8b2321f6ac1c', 1, 'k2', '051071f9b148a5d1d046ca4194514135bc611428d8ee76c928087246a2d529c0', 'sealpost-em_dd09j1k4zxc0kq4w48jeexjc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799395590521, 155, 'f72fe6dd219433310adba294b0a53d4d89bd97f962aa0993d992ba1f79acdbe7', 304, 'resend', 'main', '6556714f-b2d4-4da6-b389-a49a3bb09240', NULL, 1799395590466, 1799395590566, 1799395590566, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd09j1k4zxc0kq4w48jeexjc-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-other@example.com the mail "capped_other"', 0, NULL, NULL, 'f72fe6dd');
INSERT INTO outbox VALUES (104, 'em_dd09j1m59bx97x0bx14pwb8m', 'emails', NULL, NULL, 0, 0, 'e55baae63afb182524b38a6d5eee69a48ba34b3bd8eb97f553b019f08bfe038f', 1, 'k2', 'af1e96f97571286ac04909c6185c8ecd4f3ae626ed637f533cad40667274070d', 'sealpost-em_dd09j1m59bx97x0bx14pwb8m-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 155, NULL, NULL, NULL, NULL, NULL, NULL, 1799395590670, 1799395590670, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-email@example.com the mail "capped_email"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (105, 'ntc_dd09j1gywf0jkqta2bgjgmez', 'notice', NULL, NULL, 0, 0, '9955a11e80f6d2118f20de3d30766a909c6ed10cb346e852964448a259f0c2f4', 1, 'k2', 'de4b3cea6af4cea7a087199d473a3b7bb15c6fa159d655c550a229913d25ff42', 'sealpost-9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, NULL, 1799395590737, 1799395590737, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 0, NULL, NULL, NULL, '["5a194219"]', 'capped-intent@example.com the mail "capped_intent"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (106, 'inv_dd09j1m2tktbvswv6eed7b5q', 'invitation', 'invitation', NULL, 0, 0, 'd4fa9a123590d112922ad660975a0ac37c4c42bad6d6f7a815d498cdb4b0eb2d', 1, 'k2', '1fe46e57cddb3f59caffe94178b5879cadbf22da1a13b699897ca7a72b4844a6', 'sealpost-6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799413590794, 1799413590794, NULL, NULL, 0, NULL, 226, NULL, NULL, NULL, NULL, NULL, NULL, 1799395590822, 1799395590981, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada in-paused-family@example.com grace invites you to mentoring', 1799395590854, NULL, NULL, NULL);
INSERT INTO outbox VALUES (107, 'ntc_dd09j1st7xtcrvmmegbgktjw', 'notice', NULL, NULL, 0, 0, '261a98606a2ffb533d3aaf959ecfef08ce7f234ab2a4731f325167c139c16dfe', 1, 'k2', '9c057fa722e8a720888c22e1abc6c4f4ac0b103051aca9f3b76ac58f25667efc', 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 'processing', 'claimed', NULL, NULL, 'clm_96tq5315935aak550kh2dqzrg8', 1799399264293, 1, 0, 0, 0, 0, 2, 1799399266293, NULL, NULL, NULL, 1, 1799399191347, 119, '2e874cbe2f87fe711f542a44fcf943370577a660cf7868e1bdfbb9af58b372f5', 321, 'resend', 'main', NULL, NULL, 1799395591051, 1799399191347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-alone@example.com the mail "frozen_alone"', 1799399191186, NULL, NULL, '2e874cbe');
INSERT INTO outbox VALUES (108, 'cmp_dd09j1tkr15p5tdz3fmpmwdb', 'campaign', NULL, NULL, 0, 0, 'b9ce4af796331034fbbcbdd729119861e80bf27bcbf3dcbdd0134ccf373b1e3e', 1, 'k2', 'd563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea', 'sealpost-8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526-0', 'processing', 'claimed', NULL, NULL, 'clm_96tq5315935aak550kh2dqzrg8', 1799399264293, 1, 0, 0, 0, 0, 1, 1799399266293, NULL, NULL, NULL, 1, 1799399191347, 99, '12e9a66b425221eae877b17d8843d1aec87dfaba76e5aea3bdb82134b689d2bb', 469, 'resend', 'main', NULL, NULL, 1799395591090, 1799399191347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_zs7t983r8m9hpxzm95j8vzqdgm', 0, 0, NULL, 0, 1799399191186, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-one@example.com spring', 1799399191186, NULL, NULL, NULL);
INSERT INTO outbox VALUES (109, 'cmp_dd09j1r3m1y4hjch6x6pwqqm', 'campaign', NULL, NULL, 0, 0, '88451749bd33ce136e7d32a38415000304409d4286a88acbfb7fa49c85184126', 1, 'k2', '01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214', 'sealpost-23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84-0', 'processing', 'claimed', NULL, NULL, 'clm_96tq5315935aak550kh2dqzrg8', 1799399264293, 1, 0, 0, 0, 0, 1, 1799399266293, NULL, NULL, NULL, 1, 1799399191347, 101, '12e9a66b425221eae877b17d8843d1aec87dfaba76e5aea3bdb82134b689d2bb', 471, 'resend', 'main', NULL, NULL, 1799395591090, 1799399191347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_zs7t983r8m9hpxzm95j8vzqdgm', 1, 0, NULL, 0, 1799399191186, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-other@example.com spring', 1799399191186, NULL, NULL, NULL);
INSERT INTO outbox VALUES (110, 'ntc_dd0ae68553b2h5rkmjx7anyt', 'notice', NULL, NULL, 0, 0, 'c38a7ef6e7c82389685dda72fc1a3ee70a94ea5656df24c68599f09be6713c2e', 1, 'k2', '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 'retry', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799399761161, 1799399761161, NULL, NULL, 1, 1799399193701, 117, '07dd3628eb49c62296b595de96f5aa48411ba22b41c78278772d1f45ca271c69', 319, 'resend', 'main', NULL, 'disconnected', 1799399193438, 1799399193968, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'answer-lost@example.com the mail "answer_lost"', 1799399193502, NULL, NULL, '07dd3628');
INSERT INTO outbox VALUES (111, 'ntc_dd0ae6aqty79hngqjvj3rgk7', 'notice', NULL, NULL, 0, 0, 'a26ac509c4cb755856777426cdb112bc82aa13d41e371ab81c4ff531ecb06354', 1, 'k2', '1e2898bf193e5b395e2a2e27875bcdb9598fdfb70eaf892d352ffd43a9555eca', 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'retry', 'security_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799399507690, 1799399507690, NULL, NULL, 0, 1799399193701, 105, '7d7dfa7ee14c0c3710c5a22321feabbf80b248ede5feffba82c8f76516b5844e', 307, 'resend', 'main', NULL, 'security_error', 1799399193537, 1799399193968, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'retry@example.com the mail "retry"', 1799399193568, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799399193958,"for_good":false,"deferrals":null}]', NULL, '7d7dfa7e');
INSERT INTO outbox VALUES (112, 'em_dd0ae6gpvyyzdptvwvapp4gj', 'emails', NULL, NULL, 0, 0, '9d915aaf593a0b402d00053a66380402a6cef777518845f416a9d0fba35c363b', 1, 'k2', 'fe3ccdf075827ae8d6ea54445ef39e6c04ff62c07e991950cb90ee9d324031e8', 'sealpost-em_dd0ae6gpvyyzdptvwvapp4gj-0', 'retry', 'internal_server_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799399567140, 1799399567140, NULL, NULL, 1, 1799399194219, 87792, '67cbfe76253421bab6c0d8ea20d72fa85257df322d3d8bc26d83fbac5f0829ca', 87929, 'resend', 'main', NULL, 'internal_server_error', 1799399194106, 1799399194293, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd0ae6gpvyyzdptvwvapp4gj-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'large-file@example.com the mail "large_file"', 1799399194173, NULL, NULL, '67cbfe76');
INSERT INTO outbox VALUES (113, 'rpt_dd0ae6jfk60xbye72b2w3kjb', 'report', NULL, NULL, 0, 0, 'd55cb8f9cb7843177a317d0c83044944c6bb68fc01866619f90e5989c164e77d', 1, 'k2', 'bbbe3af5411b81ee8c215c198fa0bc596d49671a8eb1b7d60cefb154b71cd339', 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799399254714, 1799399254714, NULL, NULL, 0, NULL, 237, 'ec048608e16423c02fcf15d554a5c8a86e0222741763addddf48308c8c37122f', 365, 'cloudflare', 'main', NULL, 'domain_not_verified', 1799399194434, 1799399194715, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-frozen@example.com the report "bound_frozen"', 1799399194478, NULL, NULL, 'ec048608');
INSERT INTO outbox VALUES (114, 'ntc_dd0ah0ymvchfqmt47rqgbesr', 'notice', NULL, NULL, 0, 0, '0f300e237a32f008c10fc015b1f9a591626c0f4a05a8fd4d62860086eba97767', 1, 'k2', '5c596361fc6cfe0ad8c0bd1f5f60fe59adefff64083e584e25d8d71e5b2c40f9', 'sealpost-d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799399585023, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555023, 1799399555023, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting@example.com the mail "waiting"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (115, 'ntc_dd0ah0v387fzh666b0bm37hf', 'notice', NULL, NULL, 0, 0, '900ba97a799ab069855251f833385f7283689fb0c2d7f0e391c57f6af01114a2', 1, 'k2', '2b3755d85f318c1ebe822e523d68f454fcad32aadf5a4c734599c0dffe5ecc34', 'sealpost-08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799485955047, NULL, 1799485955047, NULL, 0, NULL, 129, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555060, 1799399555060, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', '75e9500562fe21e7c7dd8aabe3d09821375f4a7afbf5e642817406df70f2552c', NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-later@example.com the mail "waiting_for_later"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (116, 'ann_dd0ah0tge1zn6rrgvhyn46q3', 'announcement', NULL, NULL, 0, 0, '8eeb3f33bb6e912d5e84b5c5d9b832846e60156df544066ba4b2f78f5d65d32e', 1, 'k2', '8885c6c9e30582c3915779fa045c90c70255779ac030a809de55e69cf6272f2d', 'sealpost-dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799399555102, NULL, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555102, 1799399555102, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-admission@example.com the mail "waiting_for_admission"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (117, 'rpx_dd0ah0r8tzk3qmwg4dxyympp', 'report_test', NULL, NULL, 0, 0, '401c00d7b2722f688384b1ca8be3a65d5423d0fe22b099d4b4f81a096ee4de19', 1, 'k2', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'sealpost-7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799399585220, NULL, NULL, NULL, 0, NULL, 259, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555220, 1799399555220, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-with-attachment@example.com the report "waiting_with_attachment"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (118, 'rnw_dd0ah0tyjb8vdwxf8rsf2ykj', 'renewal_notice', 'renewal_notice', NULL, 1, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799399555300, NULL, 1799352373952, 1799525173952, 0, NULL, 17019, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555300, 1799399555300, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (119, 'ntc_dd0ah0w8shcr0hpb4rvn0qra', 'notice', NULL, NULL, 0, 0, 'a5556952de496759ad30e903e28f6e0b2ee115bf8507da85bdd0b30756b4f7fc', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799399585385, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555385, 1799399555385, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "waiting_to_suppressed"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (120, 'ntc_dd0ah0vvst57kes7gj3e7j91', 'notice', NULL, NULL, 0, 0, '721974ef52c4f183689291b2eb41c69512cd73ad63d77ce19327f82ac882662a', 1, 'k2', 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'sealpost-517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799399585457, NULL, NULL, NULL, 0, NULL, 332, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555457, 1799399555457, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-several@example.com sent-bounced@example.com waiting-for-several-cc@example.com until-next-month@example.com waiting-for-several-bcc@example.com the mail "waiting_for_several"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (121, 'em_dd0ah0tjpfshz4a895rft2m4', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', 'adf352e3de390144da5164ec50952d14588bb57732d9e1a2333f6dcac2cadb91', 'sealpost-em_dd0ah0tjpfshz4a895rft2m4-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799399585560, NULL, NULL, NULL, 0, NULL, 165, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555560, 1799399555560, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd0ah0tjpfshz4a895rft2m4', NULL, NULL, '["def53e95"]', 'waiting-batch-one@example.com the mail "waiting_batch_one"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (122, 'em_dd0ah0szdx32vtjb73w2k07z', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', '9702278f737be651905e73f7b154518942d2fbd926570d83fccd00f84cb8ec85', 'sealpost-em_dd0ah0szdx32vtjb73w2k07z-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799399585560, NULL, NULL, NULL, 0, NULL, 169, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555560, 1799399555560, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd0ah0tjpfshz4a895rft2m4', NULL, NULL, '["def53e95"]', 'waiting-batch-other@example.com the mail "waiting_batch_other"', 0, NULL, NULL, NULL);
INSERT INTO outbox VALUES (123, 'rpt_dd0ah0twa244nde691qvhg2y', 'report', NULL, NULL, 0, 1, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-1', 'pending', 'sent_again', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799399585737, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555737, 1799399555737, NULL, NULL, NULL, NULL, NULL, 'rpt_dd09j0p5qv567g0hhgr9nk8s', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (124, 'rpx_dd0ah0z70d2zg7p8jhx79k6a', 'report_test', NULL, NULL, 0, 0, 'fea89fe6c096b727a3d5c9a00bf47e37b1af2fdb44088ee3d678a5f3f321bb37', 1, 'k2', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-3a7f1e63a5ea83504267950cff307bf5d60f5053096f8de17236bd6c77b90b01-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799399585813, NULL, NULL, NULL, 0, NULL, 263, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555813, 1799399555813, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dczmc0ncqebbsqd37ctsvwsy', NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (125, 'ntc_dd0ah0xwt27f5c4693z7eyy9', 'notice', NULL, NULL, 0, 0, '4d8850dc22a4a92de3d70b5c91eff85482786233ab66f12240bc2e704268e337', 1, 'k2', 'f7aafcbb295394d8915eea51703727e8d1c306b0bad5e058483ef43728908cfa', 'sealpost-190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d-0', 'processing', 'claimed', NULL, NULL, 'clm_hwcdp2e5yrt7d7fqa0g9haa9tm', 1799399629033, 1, 0, 0, 0, 0, 1, 1799399631033, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799399555898, 1799399556033, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'claimed@example.com the mail "claimed"', 1799399555929, NULL, NULL, NULL);
INSERT INTO outbox VALUES (126, 'ntc_dd0ah126b93d4w574rkwfxkd', 'notice', NULL, NULL, 0, 0, 'f826986884406f928d25a0d45dac1f6a083614447fc9edaf1f0019d60658711c', 1, 'k2', '1ac7ad28ccc4f925080ada92905f260ca573516f87ea420214098f2f18f99a71', 'sealpost-7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444-0', 'enqueued', 'published', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799400156130, NULL, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799399556105, 1799399556130, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'published@example.com the mail "published"', 1799399556130, NULL, NULL, NULL);
INSERT INTO outbox VALUES (127, 'rpx_dd0ah1q8n04tv7p25b5gc1vq', 'report_test', NULL, NULL, 0, 0, '5113bd1e8eaf628eb7cbc23c6fca4135940cc10701a0400bb5b7fae080d36d02', 1, 'k2', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf.1799399558350-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799399858341, 1799399858341, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799399558069, 1799399558350, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-first@example.com the mail "streak_first"', 1799399558130, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799399558341,"for_good":false,"deferrals":null}]', NULL, '0e88a11a');
INSERT INTO outbox VALUES (128, 'rpx_dd0ah1mvygexyy66z9q3wdq7', 'report_test', NULL, NULL, 0, 0, '4a39cda2100699ac739199d66b9a404f3cb5e5b4463fbe7542d5915e354c75e0', 1, 'k2', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5.1799399558661-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799399858661, 1799399858661, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799399558478, 1799399558661, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-second@example.com the mail "streak_second"', 1799399558498, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799399558661,"for_good":false,"deferrals":null}]', NULL, '27b18181');
INSERT INTO outbox VALUES (129, 'rpx_dd0ah1h171m9ajk96cjg7x5d', 'report_test', NULL, NULL, 0, 0, '50bce425e25e0c061c60ef9dff4402f7861f81b506df354d0db263c766806152', 1, 'k2', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a.1799399559018-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799399859017, 1799399859017, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799399558799, 1799399559018, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-third@example.com the mail "streak_third"', 1799399558837, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799399559017,"for_good":false,"deferrals":null}]', NULL, 'fb3c5f14');
INSERT INTO outbox VALUES (130, 'ntc_dd0ah2f6zak0169rsrm3t1q6', 'notice', NULL, NULL, 0, 0, '4be96a61b59b5439148a2af91110f798b3c30e3dad12cdb8f97d5464c5e4c78c', 1, 'k2', '7e9efc6785822c590e4953c8ed1df27df13378d2061a42e218bcac07ad56161c', 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799399561397-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799399562573, 113, 'cd4b7e06cc066aaaf42a98418d85f72fb33d400fcbb28f028c1728c1e317effd', 205, 'cloudflare', 'main', 'bbfe8f2d-b78c-4248-b3d6-83dd65ee0d86', NULL, 1799399561103, 1799399562626, 1799399562626, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799399561397-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'fell-back@example.com the mail "fell_back"', 1799399561183, NULL, NULL, 'cd4b7e06');

-- intent_keys: key, secret_id, outbox_id
INSERT INTO intent_keys VALUES ('0050df34d4d7d437b30dc9d3dcc7f0a5aab176a7d803e8aee96a5b31fb151d2c', 'k1', 'ntc_dd09f2ad0qjf7as6zz84cj37');
INSERT INTO intent_keys VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'k1', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO intent_keys VALUES ('016093da1c2ad958b4f19f30e7c3f0a54970b5026198d151e7b34daf6d242e51', 'k1', 'ntc_dd09f0f1kmtv4g44ag4s9yqf');
INSERT INTO intent_keys VALUES ('01d8508f1bc1072debd8038cf9e76ff447c15b05508f29fd67eeb7e536bcd8bb', 'k1', 'ntc_dd0ae68553b2h5rkmjx7anyt');
INSERT INTO intent_keys VALUES ('0519a0b586e2153ea78fc7ee980bf2e38f4e290397b9a22181078b0dc5b47537', 'k2', 'rpx_dczmc0jxx9cfk6dmh88f91bk');
INSERT INTO intent_keys VALUES ('0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839', 'k2', 'ntc_dd09f1jrxnkx8m1jyvnz81nz');
INSERT INTO intent_keys VALUES ('07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7', 'k2', 'rnw_dd0ah0tyjb8vdwxf8rsf2ykj');
INSERT INTO intent_keys VALUES ('0835cee6f60c8f67abdf22a2011a90d9ec5aaf6b459d004b595659cad6598e00', 'k1', 'em_dd09hyt1t5618xkksbpngf0d');
INSERT INTO intent_keys VALUES ('0881aa7f8197065111da959575d8dba269d82e186704d41b4ba6e7c547459917', 'k1', 'ntc_dd09f2q7kaz322ww97dphbey');
INSERT INTO intent_keys VALUES ('089c31a4697bb7f2ac65b2230e2f538571875af1db38f7f2f9f462c5c4a32366', 'k2', 'plg_dd09hysehrjhmtmbqggdx6hb');
INSERT INTO intent_keys VALUES ('08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906', 'k2', 'ntc_dd0ah0v387fzh666b0bm37hf');
INSERT INTO intent_keys VALUES ('0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22', 'k2', 'ntc_dd09f1he2cxsm78awt55g9c6');
INSERT INTO intent_keys VALUES ('09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad', 'k2', 'ntc_dd09hxrz3jpfssrkq3eqac62');
INSERT INTO intent_keys VALUES ('0b27a52a28d49ef127e85dee1cdd5b87f379bbaff19ab578d19b8d37f5d35c00', 'k1', 'rpx_dd09hzjmb1emp2hjx9mh86dq');
INSERT INTO intent_keys VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'k1', 'rnw_dd09hyfbhxaj4z00vc3x0dda');
INSERT INTO intent_keys VALUES ('0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b', 'k1', 'rpx_dczmc0ncqebbsqd37ctsvwsy');
INSERT INTO intent_keys VALUES ('0d0739ffc589f6fbed1d58976427ea3c629e1b1da6644a0c77bea7042c264baf', 'k2', 'rpx_dd09j12ht93xkajn3sepw6hf');
INSERT INTO intent_keys VALUES ('0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e', 'k2', 'ntc_dd09f1naf5f5aq5yvfsd57z7');
INSERT INTO intent_keys VALUES ('0dacfabc421a1e438e520ff7d9592bf82a9e6c7027bebabc47448c2623b89d6a', 'k2', 'em_dd0ah0tjpfshz4a895rft2m4');
INSERT INTO intent_keys VALUES ('0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e', 'k2', 'ntc_dd09hzf7g5mj0fsp3zfjk5nz');
INSERT INTO intent_keys VALUES ('0e6e3971761bdd037ac19ceb6191befb0ddfc3d8c722217d03963547ac232b60', 'k2', 'ntc_dd09f0f1kmtv4g44ag4s9yqf');
INSERT INTO intent_keys VALUES ('0fbe2819d5f546f3d77a4b7e5362754a251d8ebd9e65d698a31d044304b8caa9', 'k2', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO intent_keys VALUES ('107b11f3a46bd9e3fd9cef8c07bc9573d5aa128aeeae9e5905e60c46bcbf244e', 'k2', 'em_dd09j1m59bx97x0bx14pwb8m');
INSERT INTO intent_keys VALUES ('108c3738dbdbb9e249bda0e78066eafc8a19f864ad7e8c1456f4c0d387410cc8', 'k1', 'drv_dd09hwtw21c9mwekcbmzybad');
INSERT INTO intent_keys VALUES ('11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07', 'k2', 'drt_dd09hy89t5srdtwxdcxeytj5');
INSERT INTO intent_keys VALUES ('128d6ffe63c5e0bc43c6fd82ee89c06a02afa25365bbb185fc347b15c0c7fb62', 'k1', 'em_dd09hzc205rawrwdw5z7kccy');
INSERT INTO intent_keys VALUES ('140469ca706bb38cbab6393f5af673d40215f77dd89373f5aa4c6b4b17941053', 'k1', 'em_dd09hzcq58pxc9x0xz6nbvd5');
INSERT INTO intent_keys VALUES ('14cb223a5db04e9f4c9060098fa60af023d83d0db344e3a6ab82a2e69235ecab', 'k1', 'em_dd09hy8zwhtya4wgkjqkcgm5');
INSERT INTO intent_keys VALUES ('15b93434ff612f7849f3bb61286f6b4c30ee8d1437eaada491a549028830b4d1', 'k2', 'cmp_dczmc0v2dnkjx460g1sej125');
INSERT INTO intent_keys VALUES ('165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce', 'k2', 'ntc_dd09f2q7kaz322ww97dphbey');
INSERT INTO intent_keys VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'k2', 'rnw_dd09hyfbhxaj4z00vc3x0dda');
INSERT INTO intent_keys VALUES ('16f56eca9f6242d835bca14f41d31f985768be6d0358a5ec0a82bf40d2723de7', 'k1', 'em_dd09j1k4zxc0kq4w48jeexjc');
INSERT INTO intent_keys VALUES ('177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536', 'k1', 'rpx_dczmc0jxx9cfk6dmh88f91bk');
INSERT INTO intent_keys VALUES ('17a0c5c9a8057bfce9f5362a36a8c05ebd9dedd9be5f75c766223a9921b91ea1', 'k2', 'em_dd0ah0szdx32vtjb73w2k07z');
INSERT INTO intent_keys VALUES ('18b34b6b3e06736e2fb4a2753f4887d31c77d96c9376582a4ac5bc3cbfa79dfe', 'k1', 'drt_dd09hy89t5srdtwxdcxeytj5');
INSERT INTO intent_keys VALUES ('190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d', 'k2', 'ntc_dd0ah0xwt27f5c4693z7eyy9');
INSERT INTO intent_keys VALUES ('190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56', 'k2', 'ntc_dd09f2ad0qjf7as6zz84cj37');
INSERT INTO intent_keys VALUES ('19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b', 'k2', 'rnw_dd09hymkcsqtgg83zdcgx9y3');
INSERT INTO intent_keys VALUES ('1a92a92119d2a9c9c8b6e4acaf4ca882131176e1099711290321805a5d6c9f93', 'k1', 'inv_dd09j1m2tktbvswv6eed7b5q');
INSERT INTO intent_keys VALUES ('1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe', 'k2', 'ntc_dd09f2n2gxy22513xfebk524');
INSERT INTO intent_keys VALUES ('1f90426f9ac64103e2a0eda10ac35615f2d3fd8575a9882a162327c4189fcdf2', 'k2', 'em_dd09hxsq5y2nvw9pm94ya3s9');
INSERT INTO intent_keys VALUES ('1fa455e422c7b7c94a257a3b87cdd34b6b99ed13c90456a1a58d267e851a294f', 'k2', 'em_dd09hy81gpvs8wnsbm0wr51b');
INSERT INTO intent_keys VALUES ('21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532', 'k2', 'rpx_dd09j1hbwfyw1zkspwgv1y4g');
INSERT INTO intent_keys VALUES ('21a4036c736d55ffe623f9b96ad83fdb09049b7143b146c16c5c6f163feb6fd3', 'k1', 'plg_dd09hze3p030eqcw3pj29kaj');
INSERT INTO intent_keys VALUES ('223afa16a31d599ea9b5bc269eef161c469c590cd0945a87a71c3876f5264514', 'k2', 'em_dd0ah0tjpfshz4a895rft2m4');
INSERT INTO intent_keys VALUES ('230db8e3ef80213cf13ef2aa998211ed8cbbe52e69eb013ce5fa4f1d8b8efe0a', 'k1', 'ann_dd09hxs9hjhf8s7qwa9zgng4');
INSERT INTO intent_keys VALUES ('23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84', 'k2', 'cmp_dd09j1r3m1y4hjch6x6pwqqm');
INSERT INTO intent_keys VALUES ('23a680ce136174800db0388dc823583a9132f90ecae4f409454d6747405541aa', 'k2', 'em_dd09j1m59bx97x0bx14pwb8m');
INSERT INTO intent_keys VALUES ('2456afe2462cc8d5585f5d3f8098d54c627629d62d604743f71eb2a382d281ba', 'k1', 'ntc_dd09f2e7sathp8d4tw9s114r');
INSERT INTO intent_keys VALUES ('25daabcb3417bffb2ce76c91daa79b69b79d415f815f52a051500609ed08c269', 'k1', 'rpx_dd0ah0z70d2zg7p8jhx79k6a');
INSERT INTO intent_keys VALUES ('263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12', 'k2', 'ntc_dd0ae6aqty79hngqjvj3rgk7');
INSERT INTO intent_keys VALUES ('263dc3e0c43327c90555af3da453eb98757907381676459a9921bb2b465de565', 'k2', 'em_dd0ah0szdx32vtjb73w2k07z');
INSERT INTO intent_keys VALUES ('264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b', 'k2', 'rnw_dd09hy1js6sk9xnvg8gcpd2d');
INSERT INTO intent_keys VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'k1', 'rnw_dd09hy1js6sk9xnvg8gcpd2d');
INSERT INTO intent_keys VALUES ('2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b', 'k2', 'dec_dd09hx40kvhntd5eh4nhb2dw');
INSERT INTO intent_keys VALUES ('2825639e697ec47f182959bb86f807160a1d8baca5097719d5ee2f71031a9b00', 'k1', 'ntc_dd09f0f1kmtv4g44ag4s9yqf');
INSERT INTO intent_keys VALUES ('29fe3f99e9f674761db1f6a4e63777d8ce050ce9657522fabe863c150d9b9bf3', 'k1', 'ntc_dd09hx4vmnt11w1esex3p4wk');
INSERT INTO intent_keys VALUES ('2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f', 'k1', 'ntc_dczmc0m92d6dyzs6kbqevbhb');
INSERT INTO intent_keys VALUES ('2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49', 'k2', 'drt_dd09hy6f0j51ayv5vczxxm1s');
INSERT INTO intent_keys VALUES ('2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8', 'k2', 'ntc_dd09f2hd8090kez110p1dfzg');
INSERT INTO intent_keys VALUES ('2d65001be747b65437db1bd62be44b4c0e1920506b1d33f7183eb3ca7bad91c3', 'k1', 'ntc_dd0ah0v387fzh666b0bm37hf');
INSERT INTO intent_keys VALUES ('2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06', 'k2', 'ntc_dd09f1h40j3r1dy083nv68wn');
INSERT INTO intent_keys VALUES ('2de565a4dfdfc0b4c793b0e4951591e2ba6db98f628506c3ab1944247d5a8d6c', 'k1', 'rpt_dd0ae6jfk60xbye72b2w3kjb');
INSERT INTO intent_keys VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'k1', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO intent_keys VALUES ('2f9b49d7dd320d9429debf334d85d08431784d03098c22fe00a7b86479ac9e7b', 'k1', 'plg_dd09hx50dw5spj1m8rrg25ta');
INSERT INTO intent_keys VALUES ('2fa0e4c124246e7a84df4e70c0dc1c719f7dce5852e5d68c41a7205ce0d07c90', 'k2', 'em_dd09hy81gpvs8wnsbm0wr51b');
INSERT INTO intent_keys VALUES ('2fd218ae53c13457b89ed23ce4ec2d189b6ad3441485e1ec3f0378ae1ddd42ef', 'k1', 'rnw_dd09hxk1841ak0pr3gd08dxb');
INSERT INTO intent_keys VALUES ('2fd4bb787361fd270cf743bb37493807c6938b4d7bec9c1bacfc54c970b0f44e', 'k1', 'em_dd09f0kgehzcw9k346k1zcm2');
INSERT INTO intent_keys VALUES ('2fff56267a9f84ebcd9517b31e52efa69c3d1ee1a68489bd185ea912864a950b', 'k2', 'em_dd09j1k4zxc0kq4w48jeexjc');
INSERT INTO intent_keys VALUES ('30ed824bcb27572a2e87be94d676081b430f1b7778c74453d0badec3cd4e83d6', 'k1', 'rnw_dd0ah0tyjb8vdwxf8rsf2ykj');
INSERT INTO intent_keys VALUES ('3127529d4143f6ab50dc16751e366cfcccc7a3f30ed56ee02d17105db50790d7', 'k1', 'ntc_dd0ah0w8shcr0hpb4rvn0qra');
INSERT INTO intent_keys VALUES ('319c3ca510fdb4bfee5d80be260285a69defc2c80f17884b8a27b8ddbf863091', 'k1', 'inv_dd09hy2emw0httjdtmej1mrg');
INSERT INTO intent_keys VALUES ('32e6238438c7e3eb0671ac7b8de16a8c5516a196276c8751dd20595bb8fba295', 'k1', 'cmp_dd09j1tkr15p5tdz3fmpmwdb');
INSERT INTO intent_keys VALUES ('3442e6dab2d9fad4167a23e9563760a0678474048c10f5cb354c95534814b74b', 'k1', 'em_dd09hzfm0ske1ha408k8d2z2');
INSERT INTO intent_keys VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'k1', 'rnw_dd09hy73qt9spc1sfdnfn4mv');
INSERT INTO intent_keys VALUES ('362e3e1601bedbad5b9677cb1b3f4f27411c1605675e86ef77032d425d0971bc', 'k1', 'rpt_dd09j08gpkaerp76ynp8ze5j');
INSERT INTO intent_keys VALUES ('3630b798676b380b7388d489fbe1e4303c9dba4797a702de2e16f088578c2b06', 'k1', 'em_dd09hzay7qadpr8ap5ftx8ms');
INSERT INTO intent_keys VALUES ('3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a', 'k2', 'rpx_dd0ah1h171m9ajk96cjg7x5d');
INSERT INTO intent_keys VALUES ('383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db', 'k2', 'plg_dd09hy7sdm26490dj6jjyb7n');
INSERT INTO intent_keys VALUES ('384fe3319ebaa5329f71eb91f1c81566fa5638c09af3153232d40286a41bab29', 'k1', 'ntc_dd09f2n2gxy22513xfebk524');
INSERT INTO intent_keys VALUES ('39fc8d16e791c028b6ad8d9db5529e669dadb9228e90fe4f145f878f28a6c038', 'k2', 'em_dd0ae6gpvyyzdptvwvapp4gj');
INSERT INTO intent_keys VALUES ('3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f', 'k2', 'rpx_dd09j1bye3fs1jm27ndvmddm');
INSERT INTO intent_keys VALUES ('3a7f1e63a5ea83504267950cff307bf5d60f5053096f8de17236bd6c77b90b01', 'k2', 'rpx_dd0ah0z70d2zg7p8jhx79k6a');
INSERT INTO intent_keys VALUES ('3ba810b9a3460145b3c2a3b3f601f90d36a1465a3e99cccd4aead922b2a9e1a4', 'k2', 'em_dd09hyt1t5618xkksbpngf0d');
INSERT INTO intent_keys VALUES ('3f84338601e066d43ad729e826b5968a622b27f5e5cc0f1b9aaf03c6811b41b2', 'k2', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO intent_keys VALUES ('408032fd2317503d3635032befd34da32fcde6531757de72c74fe692295b4bc7', 'k1', 'ntc_dd09j1st7xtcrvmmegbgktjw');
INSERT INTO intent_keys VALUES ('41b1f050d9922400b58b2e7aafce9727a54479d03ee6a30a5615fd730f493ddb', 'k1', 'plg_dd09hysehrjhmtmbqggdx6hb');
INSERT INTO intent_keys VALUES ('4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7', 'k2', 'ntc_dd0ae68553b2h5rkmjx7anyt');
INSERT INTO intent_keys VALUES ('4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e', 'k2', 'inv_dd09hx0g843150pcwmc1efk0');
INSERT INTO intent_keys VALUES ('44f85fb545fadd9454096757ace426d41884be3596a78e394b9df53974365a3e', 'k2', 'em_dd09hytr66q00n2kbbghks88');
INSERT INTO intent_keys VALUES ('45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2', 'k2', 'ntc_dd09f1h049sen4v81agnbstc');
INSERT INTO intent_keys VALUES ('455bad5485d24afad74c47793fdebeb0290e5b098630344b557540118960b3d5', 'k1', 'ntc_dd09hwjgn1pewdc7cvggzdjq');
INSERT INTO intent_keys VALUES ('45af977fb1d6f77f8e8d7a8735981287260b13f8539da4bb8b20c94163a86390', 'k2', 'em_dd09hyt6ycwsr2j0g643z07a');
INSERT INTO intent_keys VALUES ('482fd87684f3369f17a70aa9ac55de7ac7e553df43d6b5c01eeb37ebe2edcc5b', 'k1', 'rpx_dd0ah1q8n04tv7p25b5gc1vq');
INSERT INTO intent_keys VALUES ('48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0', 'k2', 'plg_dd09hybsfy8y6kw3brc18cr5');
INSERT INTO intent_keys VALUES ('492b1485d8c2d414fcc5b604f9bfb4b194274ce7a144dce52123f98e4041d80d', 'k2', 'em_dd09hxrhthvtd9mk6evgxf9m');
INSERT INTO intent_keys VALUES ('4ad2f17fb4efc8c40f4feda1dc04f84b50df541e5e21f75f427272f0e613c7c2', 'k2', 'em_dd09f0kgehzcw9k346k1zcm2');
INSERT INTO intent_keys VALUES ('4b4b6ec25056c22ce49ebd903314508a13e144ea71102e74bf9ba6a7b3b5dad7', 'k2', 'em_dd09hy8zwhtya4wgkjqkcgm5');
INSERT INTO intent_keys VALUES ('4b63d8536d11f9966661b6ad8e0ccd34281993aaafa5f08a7daeaf25a0057c5a', 'k1', 'rpt_dd09hwy9h169yhdvp2vhxs0t');
INSERT INTO intent_keys VALUES ('4bd549430509d49a7e4e71bd92a706d4a91bc874b0b57855e81ddba97c3c67ff', 'k1', 'ntc_dd0ah126b93d4w574rkwfxkd');
INSERT INTO intent_keys VALUES ('4c1846009ca5d9d8e2132ac3e7fb642ac1a6854127260f0487e156db7e08f22d', 'k1', 'ntc_dd09hxrz3jpfssrkq3eqac62');
INSERT INTO intent_keys VALUES ('4c5abffb15a1343d2d9f65605755d030f99d964240855bd262e3745dff32b5e0', 'k1', 'em_dd0ae6gpvyyzdptvwvapp4gj');
INSERT INTO intent_keys VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'k2', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO intent_keys VALUES ('4d217ec71ed506544e3dddbdb39595b15b5b4b0b6462dfa2dc063a7e36adb067', 'k1', 'rpx_dd09j1hbwfyw1zkspwgv1y4g');
INSERT INTO intent_keys VALUES ('4ebfdd529704583451dc547fc402b0d538eecd19b5ed98399e8b32110b16efaf', 'k2', 'em_dd09hxt7v8tev68tf2jgsdsx');
INSERT INTO intent_keys VALUES ('4f0a608852f85a37638427ceab2b19a01cdf451323845471d667b363a77bfbe5', 'k1', 'rpx_dd0ah1h171m9ajk96cjg7x5d');
INSERT INTO intent_keys VALUES ('5035e4e76b71ecd05f8b7e5b4ae227560806365cfc352d41b791e1e92be274fd', 'k1', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO intent_keys VALUES ('50ecca761d15e006cfb2ee7a16674d8befc8a95df219e24c384a62375224d159', 'k1', 'em_dd09hye58s9m6psqnnxsd292');
INSERT INTO intent_keys VALUES ('517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137', 'k2', 'ntc_dd0ah0vvst57kes7gj3e7j91');
INSERT INTO intent_keys VALUES ('528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade', 'k2', 'ann_dd09hxs9hjhf8s7qwa9zgng4');
INSERT INTO intent_keys VALUES ('52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6', 'k2', 'rpt_dd09j08gpkaerp76ynp8ze5j');
INSERT INTO intent_keys VALUES ('5359677b50cc39cb8b42322fa9407b5affbae6964ff8403f394d57f0cff23cf4', 'k1', 'ntc_dd09f1h049sen4v81agnbstc');
INSERT INTO intent_keys VALUES ('55146faf26e64c72a5da7663103cbe6c25b35ee17076d6c6524ab648d2162800', 'k1', 'ntc_dd09f2hd8090kez110p1dfzg');
INSERT INTO intent_keys VALUES ('5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5', 'k2', 'rpx_dd0ah1mvygexyy66z9q3wdq7');
INSERT INTO intent_keys VALUES ('569bae4b9e9d61c6ad0128ad8a0a34d569aa2fe933f08f36b96a521c323621fd', 'k1', 'cmp_dd09hx984pwepxka5r2vqbnm');
INSERT INTO intent_keys VALUES ('56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782', 'k2', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO intent_keys VALUES ('5731ad9ecd9d3acbdf622001f109b71830bd04e1ea0afd87182801f14e6dc70c', 'k1', 'em_dd09j1g1495p8v8g2cat6qdc');
INSERT INTO intent_keys VALUES ('57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0', 'k2', 'rpx_dd09j1b0fnaqgyh8sb86k1qv');
INSERT INTO intent_keys VALUES ('58703e70ed1d857891f6f4e5e08fc4f7127251435502cdc484358aaec5f2b7a1', 'k2', 'ntc_dczmc0cmepy8ry0m10k0t63s');
INSERT INTO intent_keys VALUES ('590d8a69c12f6ee84578bfaf36451bfa2d30186bd61a750f49af9cf0b2ad8c5b', 'k1', 'em_dd09hytr66q00n2kbbghks88');
INSERT INTO intent_keys VALUES ('59a901c7aa7d92cfbc5910044010740d1cfe5929987b17dfbf7265a0925778c7', 'k2', 'em_dd09j1k4zxc0kq4w48jeexjc');
INSERT INTO intent_keys VALUES ('5ba23a26316089bbc41d6887529eb5486367cb7b6bd76ad0bb33ad56b62a1e13', 'k1', 'ann_dd09hxj3jbxmr14zjan454y6');
INSERT INTO intent_keys VALUES ('5e29b54538275f2be6fa88f8309c168ca4e465a9a9e2cd199d3b73b9178ed8fb', 'k2', 'em_dd09hzay7qadpr8ap5ftx8ms');
INSERT INTO intent_keys VALUES ('5e5d66d216e273030604c285008fa73a908082a43e2682b4933dfdb542034d1b', 'k1', 'ntc_dd09hy8c5692narb9s1bbwa4');
INSERT INTO intent_keys VALUES ('5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf', 'k2', 'rpx_dd0ah1q8n04tv7p25b5gc1vq');
INSERT INTO intent_keys VALUES ('5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb', 'k2', 'rnw_dd09hyfbhxaj4z00vc3x0dda');
INSERT INTO intent_keys VALUES ('5fa4a415cc2de1ca6843aa8c6bcba35894eb2bafa1c06be0fb4e79dafe589d31', 'k1', 'em_dd0ah0tjpfshz4a895rft2m4');
INSERT INTO intent_keys VALUES ('5ffb9514bf6a4ec4250e2ba39518b91577dd7be02d82b1aceb2ace828f527a4e', 'k1', 'ntc_dd09hzf7g5mj0fsp3zfjk5nz');
INSERT INTO intent_keys VALUES ('608a15b4269724829a0e1ec6d8385d1631471eaaef7e138beef06703673a4e83', 'k2', 'em_dd09hzcq58pxc9x0xz6nbvd5');
INSERT INTO intent_keys VALUES ('61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4', 'k2', 'plg_dd09hze3p030eqcw3pj29kaj');
INSERT INTO intent_keys VALUES ('63af7748a27b4de2b3af8c05e4708cf32aa93a4269eba4e867d59216248033e3', 'k1', 'em_dd0ah0szdx32vtjb73w2k07z');
INSERT INTO intent_keys VALUES ('641a708bd892a6b65749fdb68ab5f0921f8179a6136f68511865ef852562f4b0', 'k1', 'rpx_dd09j1bye3fs1jm27ndvmddm');
INSERT INTO intent_keys VALUES ('646c5f44f771ff6a2eacfe6d27cdaab425d8ccb4dd3e63d1ca48290b470ec249', 'k2', 'drv_dd09hyxtdb8d1jgpza055man');
INSERT INTO intent_keys VALUES ('651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2', 'k2', 'ntc_dd09f1qjckmxfbm98x7ht2fx');
INSERT INTO intent_keys VALUES ('657cea2efee417920b6d0b8b8e1f5808feefcd08d067671471017d793cbdd677', 'k1', 'rnw_dd09hy73qt9spc1sfdnfn4mv');
INSERT INTO intent_keys VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'k2', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO intent_keys VALUES ('67da6aefa1b2a99ab5add16c4436147b96a6d9ca5377284030c7b8d3d251316b', 'k1', 'drv_dd09hy58s0c0jzdskhfr8csx');
INSERT INTO intent_keys VALUES ('68e270b5311f3f5a254843ed21dc59a6f7e444d3f7ab1eb95c4d5b7aade2c67c', 'k1', 'ntc_dd09f1h40j3r1dy083nv68wn');
INSERT INTO intent_keys VALUES ('6ad372be52c1154e7f4843747cfa86d287582e96ba5cb7019cd4db96080718bc', 'k2', 'em_dd09hzcps56wtmchc9kwfmxh');
INSERT INTO intent_keys VALUES ('6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8', 'k2', 'ntc_dd09f1pnb4p3n0ketm1zp0tb');
INSERT INTO intent_keys VALUES ('6c736c9d99340fc58d58f8f87a8cbfbb6e016159375a6944708365dc4c7d619d', 'k2', 'em_dd09hz8wpwq4jhjncgcbsbfz');
INSERT INTO intent_keys VALUES ('6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66', 'k2', 'inv_dd09j1m2tktbvswv6eed7b5q');
INSERT INTO intent_keys VALUES ('70228fc3a6897d8b3ea9019d7b15bab6c167fe22fc5e3eaa8c6eb002d550ec90', 'k1', 'rpx_dd0ah1mvygexyy66z9q3wdq7');
INSERT INTO intent_keys VALUES ('702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b', 'k1', 'ntc_dczmc0q2hv7e42dkcks6ctgj');
INSERT INTO intent_keys VALUES ('70c56cbf0cc48b219482308f630ccc665f841137b13cce9f125fe7f1d8b4b026', 'k1', 'plg_dd09hybsfy8y6kw3brc18cr5');
INSERT INTO intent_keys VALUES ('7136911e8052df339428e7e644c917aee908eea4accabc6db96dd22065bb7422', 'k1', 'em_dd0ah0szdx32vtjb73w2k07z');
INSERT INTO intent_keys VALUES ('717a4afc268d30930f2f61bdabc3f34cd1c41ac0c6d468dcee47d1c7f3636844', 'k2', 'em_dd0ae6gpvyyzdptvwvapp4gj');
INSERT INTO intent_keys VALUES ('734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0', 'k2', 'inv_dd09hyx6smxfhgabys0yxnfa');
INSERT INTO intent_keys VALUES ('740ec97a247981519adb058153c2c7851238c924333494f4a8af114d6607cd3a', 'k1', 'dec_dd09hx40kvhntd5eh4nhb2dw');
INSERT INTO intent_keys VALUES ('7415d98307410bb4fda03eba3d3d221d8baf395194da057731cc93be05e03d25', 'k1', 'em_dd0ah0tjpfshz4a895rft2m4');
INSERT INTO intent_keys VALUES ('743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d', 'k2', 'ntc_dd0ah0w8shcr0hpb4rvn0qra');
INSERT INTO intent_keys VALUES ('74501b3be66e89922fd6d1625a283e598536d92c03ae3cf12f9efe79532cbdf8', 'k1', 'drv_dd09hybvz8gg9nb35kk1j6zj');
INSERT INTO intent_keys VALUES ('75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881', 'k2', 'rpx_dd09j19xzqtam74ppxvvnf9v');
INSERT INTO intent_keys VALUES ('75768f49a05ca88b38ad7c9ae09f582e7947d03c833fcb057fc527f18e2e8a50', 'k1', 'ntc_dd09f0f1kmtv4g44ag4s9yqf');
INSERT INTO intent_keys VALUES ('77c51395754829406961321059c47dad1e8536c3e1e9017a0eec44ade0241bbe', 'k1', 'em_dd0ae6gpvyyzdptvwvapp4gj');
INSERT INTO intent_keys VALUES ('7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9', 'k2', 'rpx_dd0ah0r8tzk3qmwg4dxyympp');
INSERT INTO intent_keys VALUES ('7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29', 'k2', 'ntc_dd09f1nbjfxh9rp94qxn78kt');
INSERT INTO intent_keys VALUES ('7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444', 'k2', 'ntc_dd0ah126b93d4w574rkwfxkd');
INSERT INTO intent_keys VALUES ('7c5f7e1d54c6477229d5f7ef4dd1f55e8ed9c0c774b8563878fb14aa95901e44', 'k2', 'em_dd09hzay7qadpr8ap5ftx8ms');
INSERT INTO intent_keys VALUES ('7cf6329c617023838fd878532095dde83d9345ccfdf89963574e80f43e50a133', 'k1', 'em_dd09hzcq58pxc9x0xz6nbvd5');
INSERT INTO intent_keys VALUES ('7d67c98086b47de5d04d5afde54593933cacfa35943b1fc3043d5f5d9b0d3ed1', 'k2', 'em_dd09j1g1495p8v8g2cat6qdc');
INSERT INTO intent_keys VALUES ('7df777efdbc866e2809739d6453f6d01387ebc1f5c8195dde1f3d2ec80b37646', 'k2', 'rpx_dd09j104dp387axx3ny74mys');
INSERT INTO intent_keys VALUES ('7e0f6924ffeaecc2fe74da505cc77750fb3aa96ac236d466f7125fa6aa7bfb45', 'k1', 'inv_dd09hyczc62rvrrs1vvxrzqz');
INSERT INTO intent_keys VALUES ('7ea9ba0c4d3909079de23f46b2e091c1d835c8d0a4a903b776b3cba38995886c', 'k1', 'ntc_dd0ah2f6zak0169rsrm3t1q6');
INSERT INTO intent_keys VALUES ('7f5b9fe92e57ec8f988ff4dc53055a7d5429e025bcc415ca4121a0cd0d9a5a8d', 'k2', 'em_dd09f0kgehzcw9k346k1zcm2');
INSERT INTO intent_keys VALUES ('806a52982e57c07b293d7a4502325c91e60f1519f12cd2f9fc3f349e193bfb01', 'k1', 'ntc_dd0ah0ymvchfqmt47rqgbesr');
INSERT INTO intent_keys VALUES ('81908039c9c8e253315b14c464ff1915ab1695a22c5e9d39aaf1d4af15fb506b', 'k1', 'rpx_dd09j104dp387axx3ny74mys');
INSERT INTO intent_keys VALUES ('81bcfef9b0d7013a69617176d0e12ca733b51daaf8c481af482ee2f374733c95', 'k1', 'inv_dd09hyx6smxfhgabys0yxnfa');
INSERT INTO intent_keys VALUES ('81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32', 'k1', 'ntc_dczmc0cmepy8ry0m10k0t63s');
INSERT INTO intent_keys VALUES ('81f5b45248634684c3a4b46ded97d8c3e93bd1d4e5ffd33043f2ec063e80be45', 'k2', 'em_dd09hyt1t5618xkksbpngf0d');
INSERT INTO intent_keys VALUES ('8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c', 'k1', 'ntc_dczmc0d0mb9yejvxc04jtej6');
INSERT INTO intent_keys VALUES ('8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659', 'k2', 'ntc_dd09hy8c5692narb9s1bbwa4');
INSERT INTO intent_keys VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'k1', 'rnw_dd09hymkcsqtgg83zdcgx9y3');
INSERT INTO intent_keys VALUES ('867dc00d1a21536537b036a25d90bba8e8792859bcf388951739350eb33797e9', 'k2', 'cmp_dczmc0yaxbbmx2cqabpsc4eg');
INSERT INTO intent_keys VALUES ('86fb2aa603d1c2e6c1c51c05d8a67a6f6617d281d75df89c225bfcf33d308da2', 'k2', 'ntc_dczmc0q2hv7e42dkcks6ctgj');
INSERT INTO intent_keys VALUES ('882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2', 'k2', 'ntc_dd09f2mh49zey5zb2xs3hbd5');
INSERT INTO intent_keys VALUES ('88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947', 'k2', 'rpt_dd09f0cq5g5egqkq4fcm6a8h');
INSERT INTO intent_keys VALUES ('889d5c8d6452358a0c873ea516ab12b74123d163ce7adfddcc6c6d4ba61b7b8b', 'k1', 'em_dd09hxrhthvtd9mk6evgxf9m');
INSERT INTO intent_keys VALUES ('892b171f12bf7da49f7a75bebb083220942b7f9d018a756431126d3f33caf59b', 'k1', 'ntc_dd09j1gywf0jkqta2bgjgmez');
INSERT INTO intent_keys VALUES ('8a07f930058a09ecb57e90893db15889a5dee94da93879692aa97c4f9f2a044f', 'k1', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO intent_keys VALUES ('8adf88179098d196c1cb385ae3e0e4aa30545ce5249c338ab3191d9b73cf6924', 'k2', 'ntc_dczmc0d0mb9yejvxc04jtej6');
INSERT INTO intent_keys VALUES ('8ae6c86dc0bf20d0ec9f050c1d693583c1fac61cccce8e992dab60752efb4df3', 'k1', 'em_dd09hzcps56wtmchc9kwfmxh');
INSERT INTO intent_keys VALUES ('8b899537e5bff0e5b99175546b25d2d8120d2f79ede1e82b617bdabca1c9efe4', 'k1', 'ntc_dd09f2mh49zey5zb2xs3hbd5');
INSERT INTO intent_keys VALUES ('8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b', 'k2', 'drt_dd09hytrez0ee9nc5c4xjqd5');
INSERT INTO intent_keys VALUES ('8c639c297a42102fe437c169e182c4e3a4edef5549e8e7b84b951e2704d3fe37', 'k1', 'plg_dd09hy7sdm26490dj6jjyb7n');
INSERT INTO intent_keys VALUES ('8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526', 'k2', 'cmp_dd09j1tkr15p5tdz3fmpmwdb');
INSERT INTO intent_keys VALUES ('8cd7a4aef5b922bbccf12747f2b60cc421b824e5cd8b258c378e9ad2b1a63fc9', 'k2', 'em_dd09hze435j20q5p13362w7c');
INSERT INTO intent_keys VALUES ('8da753ffac618cbad123744f61cfd7ab7ebf422481cf4bbd30427064a27a3c9b', 'k1', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO intent_keys VALUES ('8f30a841d44a6eaa1d06e36de30724e32f79570189a67d9963c4b1d6c78b5719', 'k2', 'ntc_dd09hz95t7s5dpbsarramg3m');
INSERT INTO intent_keys VALUES ('8f76a9b2d017dfaad375d661d27c75ce7cbddb5abe52afde2135b6f2116aa2c4', 'k1', 'ann_dd0ah0tge1zn6rrgvhyn46q3');
INSERT INTO intent_keys VALUES ('8f9f735f62de944c526076539afcacee3aad3626c60d28a58b4c438da7c7264b', 'k1', 'rnw_dd09hyfbhxaj4z00vc3x0dda');
INSERT INTO intent_keys VALUES ('90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151', 'k2', 'rpt_dd09hwy9h169yhdvp2vhxs0t');
INSERT INTO intent_keys VALUES ('912583e23f1172e0fafd551a2de3b37af31eb5783204dca9e5e46e25c7fbe39e', 'k1', 'em_dd09hz8wpwq4jhjncgcbsbfz');
INSERT INTO intent_keys VALUES ('958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935', 'k2', 'rpt_dd0ae6jfk60xbye72b2w3kjb');
INSERT INTO intent_keys VALUES ('95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69', 'k2', 'plg_dd09hysehrjhmtmbqggdx6hb');
INSERT INTO intent_keys VALUES ('96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a', 'k2', 'drv_dd09hyxtdb8d1jgpza055man');
INSERT INTO intent_keys VALUES ('967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df', 'k2', 'ann_dd09hxj3jbxmr14zjan454y6');
INSERT INTO intent_keys VALUES ('96b69458e17d9d77c4e2353514f473893b6b8708f3fe94db7378ccaca96cf387', 'k1', 'ntc_dd09hxctdgahb4h09k76bagf');
INSERT INTO intent_keys VALUES ('96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132', 'k2', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO intent_keys VALUES ('99598a90f1ecbbb0431f596b93c2c5367439ddc3985f6652737cad08b604b5f2', 'k1', 'rpx_dd09j12ht93xkajn3sepw6hf');
INSERT INTO intent_keys VALUES ('9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c', 'k2', 'ntc_dd09j1gywf0jkqta2bgjgmez');
INSERT INTO intent_keys VALUES ('9f75e0e8af2783f5683c63aac47e537306d7908b675e20bf78e19756bf2dd277', 'k2', 'em_dd09hzfm0ske1ha408k8d2z2');
INSERT INTO intent_keys VALUES ('9f8c67ee6aec08a586e0f595971efded76d0060afec5f1c55e2375c0cea25e24', 'k1', 'ntc_dd09f1he2cxsm78awt55g9c6');
INSERT INTO intent_keys VALUES ('a04d9ddb31be1e3017b8e2668ca3cbc35e723c94cea7a430d41ae4b226c58f99', 'k1', 'ntc_dd09f1qjckmxfbm98x7ht2fx');
INSERT INTO intent_keys VALUES ('a198b97589a3547ac440a562fa3ae2f801dc96f41035661221013439c225aa9f', 'k1', 'em_dd09hzcps56wtmchc9kwfmxh');
INSERT INTO intent_keys VALUES ('a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685', 'k2', 'rpt_dd09hwr457zjyv04qmeqf9jn');
INSERT INTO intent_keys VALUES ('a4a09076a7fac8c2d15c22b7546f741e0adc13221be0a923f29d845d03b6d0a4', 'k1', 'rpt_dd09j02tsfyqh5cp1gg2wn4p');
INSERT INTO intent_keys VALUES ('a6276a7cd0d701caf89b31b03587c1e419b7583cf7cdf5183cdb51d0b2070b77', 'k2', 'em_dd09hzfm0ske1ha408k8d2z2');
INSERT INTO intent_keys VALUES ('a692b9672d4f990043cb0a71d2865f3c9515d49d683e6fa7742de1e2645c49e0', 'k1', 'ntc_dd09hyv82n17kegpb81y3er6');
INSERT INTO intent_keys VALUES ('a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c', 'k2', 'ntc_dd09f2e7sathp8d4tw9s114r');
INSERT INTO intent_keys VALUES ('a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1', 'k2', 'cmp_dd09hx984pwepxka5r2vqbnm');
INSERT INTO intent_keys VALUES ('a7669d13c606fe52c36dd367be0f540558e276f60082def46c8521cb4a19a531', 'k1', 'em_dd09j1g1495p8v8g2cat6qdc');
INSERT INTO intent_keys VALUES ('a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc', 'k1', 'rpx_dczmc0jp4ebn3152307ar66g');
INSERT INTO intent_keys VALUES ('aa09e6b4368a4c5e240bc160affe86ec8e7df2866da86c9f242b1fa5d35d3d80', 'k1', 'em_dd09hyt6ycwsr2j0g643z07a');
INSERT INTO intent_keys VALUES ('aa7de2d3ba8aeabb193c3081ad7b9e8d0a7e12f542d801bbf17434c2a75d0a20', 'k1', 'rpx_dd0ah0r8tzk3qmwg4dxyympp');
INSERT INTO intent_keys VALUES ('aab6310c293ecbf65cb347e09a171225db4ea829b92120c3c0fc0338777f78a9', 'k2', 'rpx_dd09hzjmb1emp2hjx9mh86dq');
INSERT INTO intent_keys VALUES ('ac5764b9ffd2057a49e2ed08809324ad23614a9f8200fc6dfb24766ac31e59ac', 'k1', 'em_dd09hze435j20q5p13362w7c');
INSERT INTO intent_keys VALUES ('ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6', 'k2', 'ntc_dd0ah2f6zak0169rsrm3t1q6');
INSERT INTO intent_keys VALUES ('aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31', 'k1', 'cmp_dczmc0yaxbbmx2cqabpsc4eg');
INSERT INTO intent_keys VALUES ('af5d413041e8efb6a3640ec88b5b34052763fea3369210c8398c48a5e84891f4', 'k2', 'ntc_dd09f0f1kmtv4g44ag4s9yqf');
INSERT INTO intent_keys VALUES ('affdd29573295bd7f359b71ffc9c1d058adf94bbe6f95dbb7e335edca5521695', 'k1', 'ntc_dd09hyv82n17kegpb81y3er6');
INSERT INTO intent_keys VALUES ('b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b', 'k2', 'drv_dd09hwtw21c9mwekcbmzybad');
INSERT INTO intent_keys VALUES ('b340c8e466ed94b6c217fe7e40ed7246b516552e27d168f4fdc073d30419b2d4', 'k1', 'ntc_dd0ah0vvst57kes7gj3e7j91');
INSERT INTO intent_keys VALUES ('b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff', 'k2', 'ntc_dd09hx4vmnt11w1esex3p4wk');
INSERT INTO intent_keys VALUES ('b3c06d3958c3e5a54a67c3e91424b1545ae4c1dc719fadcf00b36c2c0652bd14', 'k2', 'em_dd09hzcps56wtmchc9kwfmxh');
INSERT INTO intent_keys VALUES ('b477fe84b128184270eb72408163fcbff3025ccba0680acff54bc56e5a3bea78', 'k1', 'cmp_dd09j1r3m1y4hjch6x6pwqqm');
INSERT INTO intent_keys VALUES ('b4c105cdd0a53461c6d538af8ecaeab970683e7e246fd3ad7ab55a740a1161ec', 'k1', 'rnw_dd09hy1js6sk9xnvg8gcpd2d');
INSERT INTO intent_keys VALUES ('b51d78befe98a2397f702ca6453b68252b0c3ff98974d0d31931c7133dd0a5a4', 'k2', 'em_dd09hyt6ycwsr2j0g643z07a');
INSERT INTO intent_keys VALUES ('b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619', 'k2', 'plg_dd09hx50dw5spj1m8rrg25ta');
INSERT INTO intent_keys VALUES ('b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6', 'k2', 'rnw_dd09hy73qt9spc1sfdnfn4mv');
INSERT INTO intent_keys VALUES ('b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12', 'k2', 'ntc_dd09j1st7xtcrvmmegbgktjw');
INSERT INTO intent_keys VALUES ('b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce', 'k2', 'ntc_dd09hwjgn1pewdc7cvggzdjq');
INSERT INTO intent_keys VALUES ('b8fc1182bd61ad475b440bbd82b6907cf7daf341e06352c336a924c541905306', 'k2', 'rpx_dczmc0jp4ebn3152307ar66g');
INSERT INTO intent_keys VALUES ('b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66', 'k2', 'cmp_dd09hxc8bty23c3ascwsq33m');
INSERT INTO intent_keys VALUES ('ba611950c4dc144109d0b28582069d0ea2fa13ec2cf524eab191dbf1528487c3', 'k2', 'rpx_dczmc0kvn3pvdgpbjxwkg21h');
INSERT INTO intent_keys VALUES ('bb33dcae97e8cc029305d32d3baf56c6a717bf63287cf56b90955396a907822a', 'k1', 'em_dd09hxsq5y2nvw9pm94ya3s9');
INSERT INTO intent_keys VALUES ('bb78a4616a5052dd8eedc6e46fb97685e64258f8c2316b2b3590ae4acea3acd9', 'k2', 'em_dd09hytr66q00n2kbbghks88');
INSERT INTO intent_keys VALUES ('bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a', 'k2', 'drv_dd09hy58s0c0jzdskhfr8csx');
INSERT INTO intent_keys VALUES ('bcd6407e17f9c5d89cdce5f25324a4fbfd5a0860ac3c04a889cce1b2f2db3806', 'k2', 'em_dd09hy8zwhtya4wgkjqkcgm5');
INSERT INTO intent_keys VALUES ('bed19ca0c0c9a208812c54af32ede2cb2fb6f4144f349619614f587a2270fa8a', 'k1', 'em_dd09hzc205rawrwdw5z7kccy');
INSERT INTO intent_keys VALUES ('bf2b650fc996ce0182eb36946f8b10fabecd2c03b38a5d555815cfe915057508', 'k2', 'rpx_dczvd33a00pejpmy5ag4epvq');
INSERT INTO intent_keys VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'k2', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO intent_keys VALUES ('c1e16f4c63da3dcfee53b5ad8d5a7457c05937c87b4f0ecbdd4e670657885ca6', 'k2', 'em_dd09hzc205rawrwdw5z7kccy');
INSERT INTO intent_keys VALUES ('c20c4804bff032d0591e151a3f775e7c46777e871b088963ffedb4a6d4a65708', 'k2', 'em_dd09hzcq58pxc9x0xz6nbvd5');
INSERT INTO intent_keys VALUES ('c2d1d7e1c4d095afb8767c9bdeba7480fc4612dcd8d6020fe5796bef9a31ede3', 'k1', 'drv_dd09hyxtdb8d1jgpza055man');
INSERT INTO intent_keys VALUES ('c3f4a74d150079b3f5b3bec16f071cb6008e9fe9356f0d1f0e048fea6a0657d4', 'k2', 'ntc_dd09hyv82n17kegpb81y3er6');
INSERT INTO intent_keys VALUES ('c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc', 'k2', 'ntc_dd09f1netmc46zf7bgjsh9q7');
INSERT INTO intent_keys VALUES ('c6cccb95eff8171cd5da01f01279cd9e74981e8c091c2e15e6217afb01c70cf5', 'k1', 'em_dd09hyt6ycwsr2j0g643z07a');
INSERT INTO intent_keys VALUES ('c769c3dc618cbe6835dec1e60e4bca0ef08a0e041f5a79c91ab7fc8feeb8f299', 'k1', 'drt_dd09hytrez0ee9nc5c4xjqd5');
INSERT INTO intent_keys VALUES ('c82c6af348b88b61d1690c2ad3611947e05beca4330d480517506d838e965a80', 'k1', 'drt_dd09hwxx858bcm9hw12fd3mt');
INSERT INTO intent_keys VALUES ('c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce', 'k1', 'cmp_dczmc0v2dnkjx460g1sej125');
INSERT INTO intent_keys VALUES ('c9f2e7ba699285c60dc15b804c862f25782e3e628bf095dffeda73e780a77b8f', 'k1', 'inv_dd09hyx6smxfhgabys0yxnfa');
INSERT INTO intent_keys VALUES ('ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005', 'k2', 'drt_dd09hwxx858bcm9hw12fd3mt');
INSERT INTO intent_keys VALUES ('ca879364b23cdf4068c194cb78e6a055dee1d7475c2ef7121bb7bf1d066f947c', 'k2', 'rpx_dczmc0ncqebbsqd37ctsvwsy');
INSERT INTO intent_keys VALUES ('cbbd5cd6a48ccfa7ecf07b30304daa8450c3bdac88497b937cbc83e62cb7d391', 'k1', 'ntc_dd09hz95t7s5dpbsarramg3m');
INSERT INTO intent_keys VALUES ('cd615d05aedd3dbccb4796273d8b8a3ffaad2f0df6a8fa36c549ac059940ef4a', 'k1', 'rpx_dd09j19xzqtam74ppxvvnf9v');
INSERT INTO intent_keys VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'k2', 'rnw_dd09hy1js6sk9xnvg8gcpd2d');
INSERT INTO intent_keys VALUES ('ce21b0e922fa4e2472a377e7e5bc5707162065cc57bb00d5f6cb5304967838b0', 'k2', 'em_dd09hye58s9m6psqnnxsd292');
INSERT INTO intent_keys VALUES ('ce3f8217688da0b3954501fe42ac452dab96aaf53d5c19b52c2414e42380962e', 'k1', 'ntc_dd0ae6aqty79hngqjvj3rgk7');
INSERT INTO intent_keys VALUES ('cec9972a8b6349f1fcf0553116c997163a0909bdb045991e3ac55bc09a271176', 'k1', 'em_dd09hzay7qadpr8ap5ftx8ms');
INSERT INTO intent_keys VALUES ('cf12f8617c33c586dc7c488790682053d17e06c10dc4f32a49dc3f551af64710', 'k1', 'cmp_dd09hxc8bty23c3ascwsq33m');
INSERT INTO intent_keys VALUES ('cfda964d7afc43318648a8df0a24c0c01a8e230a2287d7b0f858a3c07873ea7e', 'k1', 'rpx_dd09j19a38ysx585j2s6mvyh');
INSERT INTO intent_keys VALUES ('d16c11a59f882077e20053bf37a1ef434dc05a6fa5f3cafba5a59bf823b56c4c', 'k1', 'inv_dd09hx0g843150pcwmc1efk0');
INSERT INTO intent_keys VALUES ('d312e6dfb21a6292728b71fac842ceebe803764d9d343e9d8f24a765fdb9f1ea', 'k1', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO intent_keys VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'k1', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO intent_keys VALUES ('d60a0430c4c411495f77a5536bc014c69a5be75ae9b2fc55ab1852b0fda222cd', 'k1', 'em_dd09j1m59bx97x0bx14pwb8m');
INSERT INTO intent_keys VALUES ('d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c', 'k1', 'ntc_dctbm0deqxhgapg1qjqy9d9q');
INSERT INTO intent_keys VALUES ('d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf', 'k2', 'rpt_dd09j02tsfyqh5cp1gg2wn4p');
INSERT INTO intent_keys VALUES ('d8ccd3545073c21a571f3b8cc749c148404f80955213133f95948a1d2c52d798', 'k1', 'em_dd09hxt7v8tev68tf2jgsdsx');
INSERT INTO intent_keys VALUES ('d98b676bf516ccbb4ee43eca1f5d735be145a5403139f8ddcbaf5d044cba3630', 'k1', 'drt_dd09hy6f0j51ayv5vczxxm1s');
INSERT INTO intent_keys VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'k2', 'rnw_dd09hymkcsqtgg83zdcgx9y3');
INSERT INTO intent_keys VALUES ('d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3', 'k2', 'ntc_dd0ah0ymvchfqmt47rqgbesr');
INSERT INTO intent_keys VALUES ('da0aa9080f4b9fcbbe964a80beb9c3c97fa30cac5f3192bfaffa32aa5b9951c0', 'k1', 'ntc_dd09f1nbjfxh9rp94qxn78kt');
INSERT INTO intent_keys VALUES ('da8b8378ca4c5d5eb5222fe4cdb1521c61e8e58d0b487a8d91823746825c986c', 'k1', 'drv_dd09hyxtdb8d1jgpza055man');
INSERT INTO intent_keys VALUES ('dc09d94c0c9db1b624eb92afbd2c854700477905d016e5e707105af0c9deab7e', 'k2', 'inv_dd09hyx6smxfhgabys0yxnfa');
INSERT INTO intent_keys VALUES ('dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28', 'k2', 'inv_dd09hyczc62rvrrs1vvxrzqz');
INSERT INTO intent_keys VALUES ('dce3213c1a00538f93f26a9138f23b648e58f6d25a67db77582bc823a32f8bda', 'k1', 'rpt_dd09j0p5qv567g0hhgr9nk8s');
INSERT INTO intent_keys VALUES ('ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d', 'k2', 'ntc_dd09hyv82n17kegpb81y3er6');
INSERT INTO intent_keys VALUES ('ddf433eb2d531cb81d5afc481a49609aad8d39fc8921f2cf5eabcdc9ed1c1bf0', 'k1', 'rpx_dd09j1b0fnaqgyh8sb86k1qv');
INSERT INTO intent_keys VALUES ('df599a92e8f0357edbcd3ca403c75db4d217ce4fcbb3a21d2cdc01053ec214f3', 'k1', 'rpx_dczvd33a00pejpmy5ag4epvq');
INSERT INTO intent_keys VALUES ('dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e', 'k2', 'ann_dd0ah0tge1zn6rrgvhyn46q3');
INSERT INTO intent_keys VALUES ('dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4', 'k2', 'inv_dd09hy2emw0httjdtmej1mrg');
INSERT INTO intent_keys VALUES ('e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a', 'k1', 'rpx_dczmc0kvn3pvdgpbjxwkg21h');
INSERT INTO intent_keys VALUES ('e0683954a28defe986ea4a2bf31f885d3836018f8c5d7a50dc0a575a66654036', 'k2', 'em_dd09hzc205rawrwdw5z7kccy');
INSERT INTO intent_keys VALUES ('e188394995d4706d9b0fc13e10139ee25eae0f02008f1299c61265c1319cead7', 'k1', 'plg_dd09hysehrjhmtmbqggdx6hb');
INSERT INTO intent_keys VALUES ('e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e', 'k2', 'drv_dd09hybvz8gg9nb35kk1j6zj');
INSERT INTO intent_keys VALUES ('e30f479a5f10624c36f02b2b5c3d61bba56c8bae0d8e31639e42fe1303ccaa19', 'k1', 'ntc_dd09f1netmc46zf7bgjsh9q7');
INSERT INTO intent_keys VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'k1', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO intent_keys VALUES ('e7c7c54bd0c0e9673bd83ce9d95d94bc6a5cf97e7ce1ff417651d10351819ebb', 'k1', 'em_dd09hze435j20q5p13362w7c');
INSERT INTO intent_keys VALUES ('e7ebd823928509cd3590fb41e58be429be2dc0dfc91e3d6fe20f92f335842f34', 'k1', 'em_dd09hy8zwhtya4wgkjqkcgm5');
INSERT INTO intent_keys VALUES ('ea49099adb1632fd8964c35aa4fe0ed652588357a101c2890fcc4089fd76a8ad', 'k1', 'em_dd09hyt1t5618xkksbpngf0d');
INSERT INTO intent_keys VALUES ('ea5b5a41626696b84b3adecc0f74c69d2f7029c9ab0e15e6f267b963c3e00c83', 'k1', 'em_dd09f0kgehzcw9k346k1zcm2');
INSERT INTO intent_keys VALUES ('ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5', 'k2', 'rnw_dd09hxk1841ak0pr3gd08dxb');
INSERT INTO intent_keys VALUES ('eae3be27f5d43ff9562f898d599b2d3c4c09a54dba99ce327cb69d488b47d0dc', 'k1', 'em_dd09hy81gpvs8wnsbm0wr51b');
INSERT INTO intent_keys VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'k2', 'rnw_dd09hy73qt9spc1sfdnfn4mv');
INSERT INTO intent_keys VALUES ('ebef718a3d4d53732cea76420b8391af9db3c9ab0571ff7f1829e40304ba82a0', 'k1', 'rpt_dd09f0cq5g5egqkq4fcm6a8h');
INSERT INTO intent_keys VALUES ('ec3dae19d4e57cdab51f4a0b6a00be24b98fd9b493134d327845bc995241602f', 'k1', 'em_dd09hytr66q00n2kbbghks88');
INSERT INTO intent_keys VALUES ('ecfb38719188de907a9efdf93637545c8507c33d8e0eb63e87d73226320b9ccf', 'k2', 'ntc_dczmc0m92d6dyzs6kbqevbhb');
INSERT INTO intent_keys VALUES ('ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9', 'k2', 'rpx_dd09j19a38ysx585j2s6mvyh');
INSERT INTO intent_keys VALUES ('ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6', 'k2', 'ntc_dd09hxctdgahb4h09k76bagf');
INSERT INTO intent_keys VALUES ('ee81213d3f52fc3b8988be68f19da89adff1be116b4a88aecbd3e1a3299bf115', 'k1', 'em_dd09hye58s9m6psqnnxsd292');
INSERT INTO intent_keys VALUES ('f019f1759bd34946881d3a263b7fbf46d6237b719754793792f0b1041c436678', 'k1', 'ntc_dd0ah0xwt27f5c4693z7eyy9');
INSERT INTO intent_keys VALUES ('f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743', 'k2', 'rpt_dd09j0p5qv567g0hhgr9nk8s');
INSERT INTO intent_keys VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'k2', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO intent_keys VALUES ('f34406c6f0f33780c9de9ffea45b1627041273e69251aeb7d5fef16834cbf5a0', 'k2', 'em_dd09hye58s9m6psqnnxsd292');
INSERT INTO intent_keys VALUES ('f41919186ad7b8f004b1a25a0cd96ce71f8e6c8cc2d002d9f0a4ec7a03d21dfd', 'k1', 'em_dd09j1k4zxc0kq4w48jeexjc');
INSERT INTO intent_keys VALUES ('f57b1765a77cb93d1e23c21fe7694dcdca3379084d3286350f9862a887d7a776', 'k2', 'em_dd09j1g1495p8v8g2cat6qdc');
INSERT INTO intent_keys VALUES ('f5dade3e8cfefbf535246f2884db03e9f61cdf9bd53d65ce951672aa6469fecd', 'k2', 'em_dd09hze435j20q5p13362w7c');
INSERT INTO intent_keys VALUES ('f6d719df96948fe003ea731f17f66d1659cff16bd1df87bd5415724eb9527c6a', 'k1', 'ntc_dd09f1naf5f5aq5yvfsd57z7');
INSERT INTO intent_keys VALUES ('f750277000cd7ee395e96725419b46e07578eb35cae1735eb6b78a5c4464b664', 'k1', 'em_dd09j1m59bx97x0bx14pwb8m');
INSERT INTO intent_keys VALUES ('f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e', 'k2', 'ntc_dd09f2m84wa99cch9yk5eemw');
INSERT INTO intent_keys VALUES ('f9d00fb763e841635c9aa9aacf4d76bd8446feee2c3a0008f88eb0ab450a3a0f', 'k2', 'drt_dd09hytrez0ee9nc5c4xjqd5');
INSERT INTO intent_keys VALUES ('f9e6cdd315258132d6854c60c5023d547179b0bd9961caca1e44999cbdb7bec6', 'k1', 'rnw_dd09hymkcsqtgg83zdcgx9y3');
INSERT INTO intent_keys VALUES ('fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb', 'k2', 'ntc_dd09f0f1kmtv4g44ag4s9yqf');
INSERT INTO intent_keys VALUES ('fa2845d6acf65c5f10a20e174fa742233744d695f66dad59eb90279494658aff', 'k1', 'em_dd09hy81gpvs8wnsbm0wr51b');
INSERT INTO intent_keys VALUES ('fb24f6a6a73d26561f3f15de269e91204eaba6b1630494736af9632cb432dcac', 'k1', 'rpt_dd09hwr457zjyv04qmeqf9jn');
INSERT INTO intent_keys VALUES ('fb5f349f00fa8630a52423f500a00d846699b056d117419dc5c626069192ba05', 'k1', 'em_dd09hzfm0ske1ha408k8d2z2');
INSERT INTO intent_keys VALUES ('fb94810c954d4c58a90c161b3b34863e5f3f03784d18b2417c0f5c397bf69c56', 'k1', 'ntc_dd09f1jrxnkx8m1jyvnz81nz');
INSERT INTO intent_keys VALUES ('fd174ea9bfba7892a0e01f6589af09961250bc2efe6ba97744e1ac1693fb6234', 'k1', 'ntc_dd09f2m84wa99cch9yk5eemw');
INSERT INTO intent_keys VALUES ('fe047fe95317acf3ed2d00d0948957914c1dd77a1160f6899d42bac95f982599', 'k1', 'ntc_dd09f1pnb4p3n0ketm1zp0tb');
INSERT INTO intent_keys VALUES ('ff5102c619f801678bb913ba0fe39aeee2aaba244b8daa124b3fd5d44bb0777f', 'k1', 'drt_dd09hytrez0ee9nc5c4xjqd5');

-- letters: outbox_id, body
INSERT INTO letters VALUES ('ntc_dczmc0d0mb9yejvxc04jtej6', '{"content":{"subject":"The mail \"unknown\"","text":"Good news."},"to":{"email":"unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc0cmepy8ry0m10k0t63s', '{"content":{"subject":"The mail \"unknown_then_sent\"","text":"Good news."},"to":{"email":"unknown-then-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc0m92d6dyzs6kbqevbhb', '{"content":{"subject":"The mail \"unknown_then_not_sent\"","text":"Good news."},"to":{"email":"unknown-then-not-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dczmc0q2hv7e42dkcks6ctgj', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dczmc0kvn3pvdgpbjxwkg21h', '{"attachments":1,"content":{"subject":"The report \"dead_recipient\"","text":"See the attachment."},"to":{"email":"dead-recipient@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dczmc0jxx9cfk6dmh88f91bk', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dczmc0jp4ebn3152307ar66g', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dczmc0ncqebbsqd37ctsvwsy', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dczmc0yaxbbmx2cqabpsc4eg', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dczmc0v2dnkjx460g1sej125', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dczvd33a00pejpmy5ag4epvq', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd09f0cq5g5egqkq4fcm6a8h', '{"attachments":1,"content":{"subject":"The report \"shadowed\"","text":"See the attachment."},"to":{"email":"shadowed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f0f1kmtv4g44ag4s9yqf', '{"content":{"subject":"The mail \"club_intent\"","text":"Good news."},"to":{"email":"club-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09f0kgehzcw9k346k1zcm2', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"club_email\"","text":"Good news."},"to":{"email":"club-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1fg1v7ahbxyf44qmf0e', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1netmc46zf7bgjsh9q7', '{"content":{"subject":"The mail \"sent\"","text":"Good news."},"to":{"email":"sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1h049sen4v81agnbstc', '{"content":{"subject":"The mail \"sent_scheduled\"","text":"Good news."},"to":{"email":"sent-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1qjckmxfbm98x7ht2fx', '{"content":{"subject":"The mail \"sent_sent\"","text":"Good news."},"to":{"email":"sent-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1h40j3r1dy083nv68wn', '{"content":{"subject":"The mail \"sent_delayed\"","text":"Good news."},"to":{"email":"sent-delayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1jrxnkx8m1jyvnz81nz', '{"content":{"subject":"The mail \"sent_delivered\"","text":"Good news."},"to":{"email":"sent-delivered@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1pnb4p3n0ketm1zp0tb', '{"content":{"subject":"The mail \"sent_failed\"","text":"Good news."},"to":{"email":"sent-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1he2cxsm78awt55g9c6', '{"content":{"subject":"The mail \"sent_suppressed\"","text":"Good news."},"to":{"email":"sent-suppressed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1naf5f5aq5yvfsd57z7', '{"content":{"subject":"The mail \"sent_bounced\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f1nbjfxh9rp94qxn78kt', '{"content":{"subject":"The mail \"sent_complained\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f2e7sathp8d4tw9s114r', '{"content":{"subject":"The mail \"suppressed\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f2ad0qjf7as6zz84cj37', '{"content":{"subject":"The mail \"failed\"","text":"Good news."},"to":{"email":"failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f2m84wa99cch9yk5eemw', '{"content":{"subject":"The mail \"expired\"","text":"Good news."},"to":{"email":"expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f2hd8090kez110p1dfzg', '{"content":{"subject":"The mail \"canceled\"","text":"Good news."},"to":{"email":"canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f2n2gxy22513xfebk524', '{"content":{"subject":"The mail \"replayed\"","text":"Good news."},"to":{"email":"replayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09f2mh49zey5zb2xs3hbd5', '{}');
INSERT INTO letters VALUES ('rpt_dd09hwr457zjyv04qmeqf9jn', '{"attachments":1,"content":{"subject":"The report \"bound_sent\"","text":"See the attachment."},"to":{"email":"bound-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd09hwy9h169yhdvp2vhxs0t', '{"attachments":1,"content":{"subject":"The report \"bound_unknown\"","text":"See the attachment."},"to":{"email":"bound-unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('drv_dd09hwtw21c9mwekcbmzybad', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"demo-visitor@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd09hwxx858bcm9hw12fd3mt', '{"data":{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234","submittedAt":"8 January 2027, 08:06 UTC"},"replyTo":{"email":"demo-visitor@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd09hx50dw5spj1m8rrg25ta', '{"data":{"amount":"EUR 49.90","beneficiary":"The library","donorName":"Ada","pledgedOn":"8 January 2027","reference":"req_1375005vbda3t9p9m6x3bf6fy8"},"to":{"email":"pledged@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('dec_dd09hx40kvhntd5eh4nhb2dw', '{"data":{"applicantName":"Ada","decision":"accepted","message":"Welcome.","programme":"Mentoring"},"to":{"email":"decided@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('inv_dd09hx0g843150pcwmc1efk0', '{"data":{"acceptUrl":"https://www.example.org/invitations/cf2b536d11276de05a2749f0d649d19c","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"invited@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09hx4vmnt11w1esex3p4wk', '{"content":{"subject":"The mail \"letter_adopted\"","text":"Good news."},"to":{"email":"letter-adopted@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09hxctdgahb4h09k76bagf', '{"content":{"subject":"The mail \"letter_mended\"","text":"Good news."},"to":{"email":"letter-mended@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd09hx984pwepxka5r2vqbnm', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd09hxc8bty23c3ascwsq33m', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd09hxj3jbxmr14zjan454y6', '{"content":{"subject":"The mail \"announced\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd09hxk1841ak0pr3gd08dxb', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd09hxs9hjhf8s7qwa9zgng4', '{"content":{"subject":"The mail \"unsubscribed\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09hxrz3jpfssrkq3eqac62', '{"content":{"subject":"The mail \"bare_intent\"","text":"Good news."},"to":{"email":"bare-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hxsq5y2nvw9pm94ya3s9', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_email\"","text":"Good news."},"to":{"email":"bare-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hxrhthvtd9mk6evgxf9m', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_one\"","text":"Good news."},"to":{"email":"bare-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hxt7v8tev68tf2jgsdsx', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_other\"","text":"Good news."},"to":{"email":"bare-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd09hy7sdm26490dj6jjyb7n', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"8 January 2027","reference":"req_yak5kbs2tyfssrmkpy1bx17t70"},"to":{"email":"bare-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd09hy58s0c0jzdskhfr8csx', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"bare-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd09hy6f0j51ayv5vczxxm1s', '{"data":{"email":"bare-demo@example.com","name":"Ada","submittedAt":"8 January 2027, 08:06 UTC"},"replyTo":{"email":"bare-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd09hy2emw0httjdtmej1mrg', '{"data":{"acceptUrl":"https://www.example.org/invitations/862bf418b2435085cfc904cd28a4bd88","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"bare-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd09hy73qt9spc1sfdnfn4mv', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"10 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal"},"to":{"email":"bare-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd09hy1js6sk9xnvg8gcpd2d', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"12 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal_waiting"},"to":{"email":"bare-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09hy8c5692narb9s1bbwa4', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"shop-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hye58s9m6psqnnxsd292', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_email\"","text":"Good news."},"to":{"email":"shop-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hy81gpvs8wnsbm0wr51b', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_one\"","text":"Good news."},"to":{"email":"shop-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hy8zwhtya4wgkjqkcgm5', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_other\"","text":"Good news."},"to":{"email":"shop-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd09hybsfy8y6kw3brc18cr5', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"8 January 2027","reference":"req_9szzmke5wfd1d3s93tbehms5j0"},"to":{"email":"shop-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd09hybvz8gg9nb35kk1j6zj', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"shop-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd09hy89t5srdtwxdcxeytj5', '{"data":{"email":"shop-demo@example.com","name":"Ada","submittedAt":"8 January 2027, 08:06 UTC"},"replyTo":{"email":"shop-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd09hyczc62rvrrs1vvxrzqz', '{"data":{"acceptUrl":"https://www.example.org/invitations/21ccff8237e0d671b765e1cd64535e10","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"shop-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd09hyfbhxaj4z00vc3x0dda', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"10 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal"},"to":{"email":"shop-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd09hymkcsqtgg83zdcgx9y3', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"12 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal_waiting"},"to":{"email":"shop-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09hyv82n17kegpb81y3er6', '{"content":{"subject":"The mail \"blog_intent\"","text":"Good news."},"to":{"email":"blog-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hyt6ycwsr2j0g643z07a', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_email\"","text":"Good news."},"to":{"email":"blog-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hyt1t5618xkksbpngf0d', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_one\"","text":"Good news."},"to":{"email":"blog-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hytr66q00n2kbbghks88', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_other\"","text":"Good news."},"to":{"email":"blog-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd09hysehrjhmtmbqggdx6hb', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"8 January 2027","reference":"req_sdyw5w4b67yc8trhw34weqt6mw"},"to":{"email":"blog-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd09hyxtdb8d1jgpza055man', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"blog-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd09hytrez0ee9nc5c4xjqd5', '{"data":{"email":"blog-demo@example.com","name":"Ada","submittedAt":"8 January 2027, 08:06 UTC"},"replyTo":{"email":"blog-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd09hyx6smxfhgabys0yxnfa', '{"data":{"acceptUrl":"https://www.example.org/invitations/0b7118b06fad9793602ec7b20be89ab3","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"blog-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd09hyrp5jh8dsg6kzkh3n76', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"10 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal"},"to":{"email":"blog-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd09hyzfby0srbxfwfky7d0r', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"12 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal_waiting"},"to":{"email":"blog-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd09hze3p030eqcw3pj29kaj', '{"data":{"amount":"EUR 7.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"8 January 2027","reference":"req_xb1aapy34m289bnd4dkajr86v0"},"to":{"email":"page-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hze435j20q5p13362w7c', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_refused\"","text":"Good news."},"to":{"email":"after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hzc205rawrwdw5z7kccy', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"last_after_refused\"","text":"Good news."},"to":{"email":"last-after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hzay7qadpr8ap5ftx8ms', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"before_invalid\"","text":"Good news."},"to":{"email":"before-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hzfm0ske1ha408k8d2z2', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_invalid\"","text":"Good news."},"to":{"email":"after-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hzcps56wtmchc9kwfmxh', '{"content":{"from":{"email":"mail@example.org"},"replyTo":[{"email":"a@example.org"},{"email":"b@example.org"}],"subject":"The mail \"two_replies\"","text":"Good news."},"to":{"email":"two-replies@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hzcq58pxc9x0xz6nbvd5', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_scheduled\"","text":"Good news."},"to":{"email":"email-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09hz8wpwq4jhjncgcbsbfz', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_without_key\"","text":"Good news."},"to":{"email":"email-without-key@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09hzf7g5mj0fsp3zfjk5nz', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"several-bcc@example.com"}],"cc":[{"email":"several-cc@example.com"}],"content":{"subject":"The mail \"several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"several@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09hz95t7s5dpbsarramg3m', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"copy@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd09hzjmb1emp2hjx9mh86dq', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd09j02tsfyqh5cp1gg2wn4p', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd09j08gpkaerp76ynp8ze5j', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd09j0p5qv567g0hhgr9nk8s', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd09j0j0ewfz2j9rjgz0txre', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd09j0kmrz5z4s7jgxdh7f47', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd09j0sze1fegtaab62jvk7x', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd09j12ht93xkajn3sepw6hf', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd09j104dp387axx3ny74mys', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd09j1bye3fs1jm27ndvmddm', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_one\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd09j19xzqtam74ppxvvnf9v', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_other\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd09j1b0fnaqgyh8sb86k1qv', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"over_limit\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd09j19a38ysx585j2s6mvyh', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"bcc_left_out\"","text":"Good news."},"to":{"email":"bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd09j1hbwfyw1zkspwgv1y4g', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"waiting_bcc_left_out\"","text":"Good news."},"to":{"email":"waiting-bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09j1g1495p8v8g2cat6qdc', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_one\"","text":"Good news."},"to":{"email":"capped-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09j1k4zxc0kq4w48jeexjc', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_other\"","text":"Good news."},"to":{"email":"capped-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd09j1m59bx97x0bx14pwb8m', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_email\"","text":"Good news."},"to":{"email":"capped-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09j1gywf0jkqta2bgjgmez', '{"content":{"subject":"The mail \"capped_intent\"","text":"Good news."},"to":{"email":"capped-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd09j1m2tktbvswv6eed7b5q', '{"data":{"acceptUrl":"https://www.example.org/invitations/a1f992b708f1e4072310d69c3f26b0fc","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"in-paused-family@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd09j1st7xtcrvmmegbgktjw', '{"content":{"subject":"The mail \"frozen_alone\"","text":"Good news."},"to":{"email":"frozen-alone@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd09j1tkr15p5tdz3fmpmwdb', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd09j1r3m1y4hjch6x6pwqqm', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ae68553b2h5rkmjx7anyt', '{"content":{"subject":"The mail \"answer_lost\"","text":"Good news."},"to":{"email":"answer-lost@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ae6aqty79hngqjvj3rgk7', '{"content":{"subject":"The mail \"retry\"","text":"Good news."},"to":{"email":"retry@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd0ae6gpvyyzdptvwvapp4gj', '{"attachments":2,"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"large_file\"","text":"Good news."},"to":{"email":"large-file@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd0ae6jfk60xbye72b2w3kjb', '{"attachments":1,"content":{"subject":"The report \"bound_frozen\"","text":"See the attachment."},"to":{"email":"bound-frozen@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ah0ymvchfqmt47rqgbesr', '{"content":{"subject":"The mail \"waiting\"","text":"Good news."},"to":{"email":"waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ah0v387fzh666b0bm37hf', '{"content":{"subject":"The mail \"waiting_for_later\"","text":"Good news."},"to":{"email":"waiting-for-later@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd0ah0tge1zn6rrgvhyn46q3', '{"content":{"subject":"The mail \"waiting_for_admission\"","text":"Good news."},"to":{"email":"waiting-for-admission@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0ah0r8tzk3qmwg4dxyympp', '{"attachments":1,"content":{"subject":"The report \"waiting_with_attachment\"","text":"See the attachment."},"to":{"email":"waiting-with-attachment@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd0ah0tyjb8vdwxf8rsf2ykj', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ah0w8shcr0hpb4rvn0qra', '{"content":{"subject":"The mail \"waiting_to_suppressed\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ah0vvst57kes7gj3e7j91', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"waiting-for-several-bcc@example.com"}],"cc":[{"email":"waiting-for-several-cc@example.com"}],"content":{"subject":"The mail \"waiting_for_several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"waiting-for-several@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd0ah0tjpfshz4a895rft2m4', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_one\"","text":"Good news."},"to":{"email":"waiting-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd0ah0szdx32vtjb73w2k07z', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_other\"","text":"Good news."},"to":{"email":"waiting-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd0ah0twa244nde691qvhg2y', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0ah0z70d2zg7p8jhx79k6a', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ah0xwt27f5c4693z7eyy9', '{"content":{"subject":"The mail \"claimed\"","text":"Good news."},"to":{"email":"claimed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ah126b93d4w574rkwfxkd', '{"content":{"subject":"The mail \"published\"","text":"Good news."},"to":{"email":"published@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0ah1q8n04tv7p25b5gc1vq', '{"content":{"subject":"The mail \"streak_first\"","text":"Good news."},"to":{"email":"streak-first@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0ah1mvygexyy66z9q3wdq7', '{"content":{"subject":"The mail \"streak_second\"","text":"Good news."},"to":{"email":"streak-second@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd0ah1h171m9ajk96cjg7x5d', '{"content":{"subject":"The mail \"streak_third\"","text":"Good news."},"to":{"email":"streak-third@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd0ah2f6zak0169rsrm3t1q6', '{"content":{"subject":"The mail \"fell_back\"","text":"Good news."},"to":{"email":"fell-back@example.com"},"v":1}');

-- attempts: id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error, provider_message_id, ruled_out_at, request_id, reply, provider
INSERT INTO attempts VALUES ('att_dczmc0j8wexq0fgd7t55k3ghkw', 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'clm_qxaqgxbxtxb31q4xdr2df2f83c', 1799308802878, 1799308802944, 1799308803752, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczmc0kec4qm4ym1qqvng7rfrr', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_9ezpcnctt92qescgprg54ejx2g', 1799308802150, 1799308802623, 1799308802637, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczmc0kgtwcp08tkp23awhr3ww', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_9ezpcnctt92qescgprg54ejx2g', 1799308802150, 1799308802423, 1799308802637, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczmc0kt3k7acvhy356tk1eh90', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_9ezpcnctt92qescgprg54ejx2g', 1799308802150, 1799308802223, 1799308802637, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczmc0ky00zdpnbktf18nbpzb0', 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'clm_qxaqgxbxtxb31q4xdr2df2f83c', 1799308802878, 1799308803144, 1799308803752, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczmc0nve8ewfzw2pw5c2v3v58', 'rpx_dczmc0jp4ebn3152307ar66g', 'clm_qxaqgxbxtxb31q4xdr2df2f83c', 1799308802878, 1799308803344, 1799308803752, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczmc0pv5pkrmvn8qd7nghj5zc', 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'clm_qxaqgxbxtxb31q4xdr2df2f83c', 1799308802878, 1799308803544, 1799308803752, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczmc0pvv4npta3npxdza9mqzg', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_qxaqgxbxtxb31q4xdr2df2f83c', 1799308802878, 1799308803744, 1799308803752, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczmc11j9jzb1xer5ve8aksgg0', 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'clm_gm0r2hrae1nw24m48dv1jvwxsr', 1799308804076, 1799308804098, 1799308804113, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczmc166bn3wy98km0w5fd0j74', 'cmp_dczmc0v2dnkjx460g1sej125', 'clm_gm0r2hrae1nw24m48dv1jvwxsr', 1799308804076, 1799308804098, 1799308804113, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczp490awqk5wham74xccr87am', 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316004897, 1799316006304, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczp490p5sk1bgej6xw1421qar', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316006097, 1799316006304, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczp4911fcrs3b39k4tg9j9cn0', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316005497, 1799316006304, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczp492q89w49mn2pamhxtw3f8', 'cmp_dczmc0v2dnkjx460g1sej125', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316006297, 1799316006304, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczp493q3kzncers4svbffft0g', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316005697, 1799316006304, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczp494x8wzkywb8sc96619m5r', 'rpx_dczmc0jp4ebn3152307ar66g', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316005097, 1799316006304, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczp495nqn3efgjytpqm0wk8gm', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316005897, 1799316006304, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczp496kv5n7bq7r3g0p4jd9ng', 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316004697, 1799316006304, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczp4970nx2nv718vnws9bv4qr', 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316005297, 1799316006304, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczp497spnwp5ewxxxyxw71haw', 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'clm_tbpy6zp7p5pgakn8mjwxz0cny8', 1799316004676, 1799316006297, 1799316006304, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczqwhgd5esag1g61r3k416014', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323207663, 1799323208280, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczqwhhbw7x18bc4fkhz9zyk7m', 'cmp_dczmc0v2dnkjx460g1sej125', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323208263, 1799323208280, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczqwhjgcqncjwg4e29t65xmqc', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323208063, 1799323208280, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczqwhjyq7ey88xgep6keck8g8', 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323207263, 1799323208280, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczqwhkkrjpw2rmhshmqfbr6y4', 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323206863, 1799323208280, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczqwhmgsad9fa8rbbr3bz8yy8', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323207863, 1799323208280, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczqwhnkvq6na1vnj5f9qpzqqg', 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323208263, 1799323208280, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczqwhp11759vcndhw46y0qfeg', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323207463, 1799323208280, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczqwhp5q1zk7g28wn7ghgd974', 'rpx_dczmc0jp4ebn3152307ar66g', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323207063, 1799323208280, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczqwhqtkq5z9ekrgs76m77h7m', 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'clm_cfbqrbefsrq9aegcr8mys9mfz4', 1799323206634, 1799323206663, 1799323208280, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczsmt0d1nztxmekrt4ak912e4', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330410266, 1799330410491, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczsmt0pne0x9k8zpmsqj5254g', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330410066, 1799330410491, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczsmt1gfd8z5wn7jqtrczsmz0', 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330410466, 1799330410491, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczsmt2f1sh333a8ksxhs9rc80', 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330409466, 1799330410491, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczsmt3xt547sv3m5ktbrcnss4', 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330408866, 1799330410491, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczsmt44aq5x270z584726c738', 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330409066, 1799330410491, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczsmt4dnmhfs5s90qtmrgz9a4', 'rpx_dczmc0jp4ebn3152307ar66g', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330409266, 1799330410491, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczsmt54mvmw1bf3nb1t2mrfzw', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330409866, 1799330410491, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczsmt744dyhyxxnkkwnhkhqhc', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330409666, 1799330410491, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczsmt7yhzb2pmmqnc26nftzn8', 'cmp_dczmc0v2dnkjx460g1sej125', 'clm_n9pqtt1theb21dxjtac6p37e14', 1799330408758, 1799330410466, 1799330410491, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczvd2hng8xesrjh9ae7t0ahxm', 'cmp_dczmc0v2dnkjx460g1sej125', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337612543, 1799337612553, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczvd2hw7ny3sq7ksc58m825bg', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337612343, 1799337612553, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczvd2kb8kdynydeany2g4nce0', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337611743, 1799337612553, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczvd2ke5njy8m1n9r1sv27g08', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337611943, 1799337612553, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczvd2kjsr7zqejd7ysqctcbbw', 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337611143, 1799337612553, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczvd2kvdfmfzxm8rwdm3jp818', 'rpx_dczmc0jp4ebn3152307ar66g', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337611343, 1799337612553, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczvd2mxvm6v8w0jjfhvysejr4', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337612143, 1799337612553, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczvd2ny2dm7fjcnxc710yb52m', 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337611543, 1799337612553, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczvd2qczw999m7h415tj3q40c', 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337612543, 1799337612553, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczvd2qqn5pr5kshx16130ds30', 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'clm_qxffedqatzzwq1rzd2s8srqpq4', 1799337610894, 1799337610943, 1799337612553, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczvd39gv3nwpjh0sr54pw8m60', 'rpx_dczvd33a00pejpmy5ag4epvq', 'clm_dg6z5gwj60jkck6csjdszkwm2m', 1799337613043, 1799337613081, 1799337613100, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-df599a92e8f0357edbcd3ca403c75db4d217ce4fcbb3a21d2cdc01053ec214f3-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczx5b99k02jcrvpg67acwq6eg', 'cmp_dczmc0v2dnkjx460g1sej125', 'clm_kye7pzceff9tkfgrcbae78ac84', 1799344813479, 1799344814554, 1799344814558, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczx5bbj0gdd4qbf5dvk1f8xpm', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_kye7pzceff9tkfgrcbae78ac84', 1799344813479, 1799344813754, 1799344814558, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczx5bcy79szsgqk6mby7e2024', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_kye7pzceff9tkfgrcbae78ac84', 1799344813479, 1799344814154, 1799344814558, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczx5bd3t5kgv6b2csvchmzn9c', 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'clm_kye7pzceff9tkfgrcbae78ac84', 1799344813479, 1799344814554, 1799344814558, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczx5bdqcjdje76xw5yh96evhw', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_kye7pzceff9tkfgrcbae78ac84', 1799344813479, 1799344814354, 1799344814558, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczx5bemmpd8rjjat1rsdpr090', 'rpx_dczvd33a00pejpmy5ag4epvq', 'clm_kye7pzceff9tkfgrcbae78ac84', 1799344813479, 1799344813554, 1799344814558, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-df599a92e8f0357edbcd3ca403c75db4d217ce4fcbb3a21d2cdc01053ec214f3-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczx5bewbas16cscnrzzrqz6gc', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_kye7pzceff9tkfgrcbae78ac84', 1799344813479, 1799344813954, 1799344814558, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczyxkh1vz2xybgx6zr02whcp8', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_6ysh20amjezddkm7ya677hfzy8', 1799352014859, 1799352015105, 1799352015917, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczyxkkstjax665jse7vc5rjmw', 'rpx_dczvd33a00pejpmy5ag4epvq', 'clm_6ysh20amjezddkm7ya677hfzy8', 1799352014859, 1799352014905, 1799352015917, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-df599a92e8f0357edbcd3ca403c75db4d217ce4fcbb3a21d2cdc01053ec214f3-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dczyxkn15n1f7t8f642yfxz7wg', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_6ysh20amjezddkm7ya677hfzy8', 1799352014859, 1799352015705, 1799352015917, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczyxknew46czrey7j6redxfer', 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'clm_6ysh20amjezddkm7ya677hfzy8', 1799352014859, 1799352015905, 1799352015917, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczyxkp9f9qjp1qy4kwad9v05r', 'cmp_dczmc0v2dnkjx460g1sej125', 'clm_6ysh20amjezddkm7ya677hfzy8', 1799352014859, 1799352015905, 1799352015917, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_chtrczmk12c7ndy41mv58xet7g', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczyxkpqascg93rer4djw5g8mm', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_6ysh20amjezddkm7ya677hfzy8', 1799352014859, 1799352015305, 1799352015917, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dczyxkqj3e0z3g5r46m7r2jc04', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_6ysh20amjezddkm7ya677hfzy8', 1799352014859, 1799352015505, 1799352015917, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd00nw07js0r2n010wbz5nfnkc', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_qn5fzxe0yh7r379yz7t5km6nx0', 1799359216235, 1799359216860, 1799359217070, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd00nw1h6fjfvxcjmvxe6ph7ew', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_qn5fzxe0yh7r379yz7t5km6nx0', 1799359216235, 1799359217060, 1799359217070, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd00nw3t929jre196ywnyj1n4g', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_qn5fzxe0yh7r379yz7t5km6nx0', 1799359216235, 1799359216660, 1799359217070, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd00nw6tqdn4zxeqjw23y9kmc4', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_qn5fzxe0yh7r379yz7t5km6nx0', 1799359216235, 1799359216460, 1799359217070, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd00nw7r8ratq93b4jrsgj0jtg', 'rpx_dczvd33a00pejpmy5ag4epvq', 'clm_qn5fzxe0yh7r379yz7t5km6nx0', 1799359216235, 1799359216260, 1799359217070, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-df599a92e8f0357edbcd3ca403c75db4d217ce4fcbb3a21d2cdc01053ec214f3-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd02e49y8jra4e8zcrge6yt4gr', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'clm_ea5zwdtvjcjeea09k426bsd6t4', 1799366417363, 1799366417818, 1799366418222, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd02e4bn7ccf0jzjnygphjk1n8', 'ntc_dczmc0d0mb9yejvxc04jtej6', 'clm_ea5zwdtvjcjeea09k426bsd6t4', 1799366417363, 1799366417618, 1799366418222, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd02e4cs4656aj1q1b1dqcqddg', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'clm_ea5zwdtvjcjeea09k426bsd6t4', 1799366417363, 1799366418218, 1799366418222, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd02e4d7paksmf8gdaxar65cs8', 'rpx_dczvd33a00pejpmy5ag4epvq', 'clm_ea5zwdtvjcjeea09k426bsd6t4', 1799366417363, 1799366417418, 1799366418222, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-df599a92e8f0357edbcd3ca403c75db4d217ce4fcbb3a21d2cdc01053ec214f3-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd02e4dy60vnxp7cvxbxqspccg', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'clm_ea5zwdtvjcjeea09k426bsd6t4', 1799366417363, 1799366418018, 1799366418222, 'ambiguous', NULL, 'disconnected', NULL, 1799395205737, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f0kxe271rs0wqrqpnqc9vm', 'em_dd09f0kgehzcw9k346k1zcm2', 'clm_t8ftt9xkarmsyszga3g1qd5k8c', 1799395202217, 1799395202316, 1799395202330, 'accepted', 200, 'accepted', 'b97f3cde-8796-49e1-9899-b487ebdd86ce', NULL, 'sealpost-em_dd09f0kgehzcw9k346k1zcm2-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f0mvmgrmvshwpygc106dz8', 'ntc_dd09f0f1kmtv4g44ag4s9yqf', 'clm_0znq4901kan2e0x6nx30khed7m', 1799395202240, 1799395202516, 1799395202534, 'accepted', 200, 'accepted', 'e0435311-6890-4a34-82b5-2e24adc63dc5', NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f18ghdd4bpcxrd4kyghbxc', 'ntc_dd09f1fg1v7ahbxyf44qmf0e', 'clm_fv3gnfv7qq22abba3tfk5qjmrm', 1799395205941, 1799395205971, 1799395206006, 'accepted', 200, 'accepted', 'dc2e7b27-fb60-466c-b968-a0d418895713', NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1g99qamvx593dqz2t6zkc', 'ntc_dd09f1nbjfxh9rp94qxn78kt', 'clm_pdtpntfsb973qcjrtzmaztjft4', 1799395206919, 1799395208192, 1799395208199, 'accepted', 200, 'accepted', '2f94c9aa-76d1-41ff-9d8b-e8229bbbc962', NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1h8b8kg7m0vpeetqd22d4', 'ntc_dd09f1h049sen4v81agnbstc', 'clm_fy4hxwb5xgqszzqznatxhaw928', 1799395206357, 1799395206638, 1799395206682, 'accepted', 200, 'accepted', 'd3c745a3-b50b-4fbf-ad3a-b21a90d2d334', NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1j0tfwkhr22t03jsvtk4r', 'ntc_dd09f1netmc46zf7bgjsh9q7', 'clm_fy4hxwb5xgqszzqznatxhaw928', 1799395206357, 1799395206438, 1799395206682, 'accepted', 200, 'accepted', 'edec00a9-d0e6-4f83-abc1-155412304b18', NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1jca2f6c6z6b6mww6g6dm', 'ntc_dd09f1naf5f5aq5yvfsd57z7', 'clm_pdtpntfsb973qcjrtzmaztjft4', 1799395206919, 1799395207992, 1799395208199, 'accepted', 200, 'accepted', 'e7add398-f91d-45d9-a48e-5444440c2e4d', NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1jsyxndm75xy0nhnczwbm', 'ntc_dd09f1he2cxsm78awt55g9c6', 'clm_pdtpntfsb973qcjrtzmaztjft4', 1799395206919, 1799395207792, 1799395208199, 'accepted', 200, 'accepted', 'a7305778-20b8-4ac5-ab60-827ef02bb262', NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1jvrrvjg6qmw3p4qexgy8', 'ntc_dd09f1jrxnkx8m1jyvnz81nz', 'clm_pdtpntfsb973qcjrtzmaztjft4', 1799395206919, 1799395207392, 1799395208199, 'accepted', 200, 'accepted', 'f5e89968-d1af-4fb2-964d-e944a89cb4eb', NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1m29nc61ayv64f8fyraxr', 'ntc_dd09f1h40j3r1dy083nv68wn', 'clm_pdtpntfsb973qcjrtzmaztjft4', 1799395206919, 1799395207192, 1799395208199, 'accepted', 200, 'accepted', '434d8fd0-d365-40bf-a441-0bb9a32ed2a4', NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1p83xxzr3xs3nn9wh5e4c', 'ntc_dd09f1qjckmxfbm98x7ht2fx', 'clm_pdtpntfsb973qcjrtzmaztjft4', 1799395206919, 1799395206992, 1799395208199, 'accepted', 200, 'accepted', '682d4368-1846-4076-908b-9a81254ab068', NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f1qbrp805z9q3q8k4zq4ec', 'ntc_dd09f1pnb4p3n0ketm1zp0tb', 'clm_pdtpntfsb973qcjrtzmaztjft4', 1799395206919, 1799395207592, 1799395208199, 'accepted', 200, 'accepted', '6df3ff93-3884-4e2e-9e09-1158b0745beb', NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09f2912yras3wrr2t1ecc3n0', 'ntc_dd09f2ad0qjf7as6zz84cj37', 'clm_a44yxfqsy55k9a4hby6fexdstc', 1799395209925, 1799395209954, 1799395209959, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'Invalid `to` field: failed@example.com', 'resend');
INSERT INTO attempts VALUES ('att_dd09hwkt5kq5y9xb9m3vwg9r8g', 'ntc_dd09hwjgn1pewdc7cvggzdjq', 'clm_6djw5tm7kp4pkcsjvra4gh9g2m', 1799395570970, 1799395570991, 1799395571004, 'accepted', 200, 'accepted', '400872c1-36e5-4810-aaf7-6d50277b9628', NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hwnye70ck6qttep4gkqn5c', 'ntc_dd09f2n2gxy22513xfebk524', 'clm_vt78vkbyf1bnnyznfdpxp9c654', 1799395570553, 1799395570577, 1799395570585, 'accepted', 200, 'accepted', 'cb8bf382-612b-4e83-8984-d2369e813c60', NULL, 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hwrraf2f3qsrffdz45mnv4', 'rpt_dd09hwr457zjyv04qmeqf9jn', 'clm_vx1brbk8eqv2dfey5aqpj6ee08', 1799395571354, 1799395571369, 1799395571409, 'accepted', 200, 'accepted', '8bd5a3f2-ab3d-439b-b47d-a966dc77a68f', NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', NULL, 'cloudflare');
INSERT INTO attempts VALUES ('att_dd09hwzgyra1vn850qdjg6k96r', 'rpt_dd09hwy9h169yhdvp2vhxs0t', 'clm_tzqgmzt5ney7j0gvevgs2cnmjm', 1799395571687, 1799395571709, 1799395571738, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd09hx0nb8zv383gdg2ftfbdb0', 'drv_dd09hwtw21c9mwekcbmzybad', 'clm_hqm4vmvddcmsdsmqtsqzbb883g', 1799395572189, 1799395572245, 1799395572452, 'accepted', 200, 'accepted', '3afc134d-e988-495c-b40c-08d783e8ac30', NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hx60j1sy53z11e15ths42c', 'plg_dd09hx50dw5spj1m8rrg25ta', 'clm_hqm4vmvddcmsdsmqtsqzbb883g', 1799395572189, 1799395572445, 1799395572452, 'accepted', 200, 'accepted', '0a0ff3bd-ab47-40b0-b1aa-dcb142bb206a', NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hx6x908g9m0ycppdhgk13g', 'inv_dd09hx0g843150pcwmc1efk0', 'clm_yzrw63z55ppyrsyfr5yvv8bmfc', 1799395572597, 1799395572845, 1799395572849, 'accepted', 200, 'accepted', 'f6295708-f1c6-4a98-ba5a-428b8868fdf6', NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hx7s7fgv68jejhnzd8e77w', 'dec_dd09hx40kvhntd5eh4nhb2dw', 'clm_yzrw63z55ppyrsyfr5yvv8bmfc', 1799395572597, 1799395572645, 1799395572849, 'accepted', 200, 'accepted', 'd4c7d75f-cb63-44e9-8002-b85fa7f92c5c', NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hxeb2ztjyrd11p0s7p3dv4', 'ntc_dd09hx4vmnt11w1esex3p4wk', 'clm_v4sq7qm51fn4gtywwfdynyjfr4', 1799395573138, 1799395573159, 1799395573166, 'accepted', 200, 'accepted', '0e74bfc7-2843-404b-88cb-656999c32f61', NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hxfdm0hq8v3gtt79zfvdpg', 'ntc_dd09hxctdgahb4h09k76bagf', 'clm_gq6a77zkx6ndvn0e5vr4eq15x4', 1799395573685, 1799395573706, 1799395573721, 'accepted', 200, 'accepted', 'bead1319-4024-45e4-ae43-cb832ddc9978', NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hxh5zernt5yh0pt0zh4qmr', 'ann_dd09hxj3jbxmr14zjan454y6', 'clm_pavdgtsahh8wwg7pncc1neke78', 1799395574294, 1799395574518, 1799395574725, 'accepted', 200, 'accepted', 'd6f20957-a690-49d3-a186-721f67f0aece', NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hxhx0xh27q5f7y8cnx8np0', 'rnw_dd09hxk1841ak0pr3gd08dxb', 'clm_pavdgtsahh8wwg7pncc1neke78', 1799395574294, 1799395574318, 1799395574725, 'accepted', 200, 'accepted', '1bbab5ce-6b69-455d-8e97-5dbc4189bd7a', NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hxj036tvbt56tc5fyasxf0', 'cmp_dd09hx984pwepxka5r2vqbnm', 'clm_pavdgtsahh8wwg7pncc1neke78', 1799395574294, 1799395574718, 1799395574725, 'accepted', 200, 'accepted', '9943a10c-bdb0-42a7-b5da-d32931afa881', NULL, 'bat_byewrm5b7918wg2ckvxevvka18', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hxqkg84dy742g4eqqnvv7g', 'cmp_dd09hxc8bty23c3ascwsq33m', 'clm_pavdgtsahh8wwg7pncc1neke78', 1799395574294, 1799395574718, 1799395574725, 'accepted', 200, 'accepted', '00000001-bdb0-42a7-b5da-d32931afa881', NULL, 'bat_byewrm5b7918wg2ckvxevvka18', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hxs5m7n0t1b6n7dctq0af0', 'em_dd09hxsq5y2nvw9pm94ya3s9', 'clm_2x8fyzx48vfd8b69kn25dp61fg', 1799395575977, 1799395576006, 1799395576051, 'accepted', 200, 'accepted', '7fc883fb-ddce-4e54-9f80-00d1677f0dcb', NULL, 'sealpost-em_dd09hxsq5y2nvw9pm94ya3s9-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hy3x3m98tbdqyb53gwvw6r', 'inv_dd09hy2emw0httjdtmej1mrg', 'clm_zq1j1fq6agtjnsj1n001jhmny4', 1799395576598, 1799395577206, 1799395577212, 'accepted', 200, 'accepted', '9148d18c-2901-4646-9e8f-89847025d405', NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hy4b7w63szbp908w77j4t8', 'plg_dd09hy7sdm26490dj6jjyb7n', 'clm_zq1j1fq6agtjnsj1n001jhmny4', 1799395576598, 1799395577006, 1799395577212, 'accepted', 200, 'accepted', '004cfd0e-68b0-42ec-bf4d-5fe66040b076', NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hy51nng2n1r5668p00hmc0', 'em_dd09hxt7v8tev68tf2jgsdsx', 'clm_fxpzg8maynsafmqrv23qntgtgw', 1799395576043, 1799395576406, 1799395576414, 'accepted', 200, 'accepted', '00000001-db77-40bc-a348-c2708af7b336', NULL, 'bat_49sk814sjh7xrm0mqcrt7z4a4m', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hy6xv40cb1qskcrf2s0f3m', 'ntc_dd09hxrz3jpfssrkq3eqac62', 'clm_fxpzg8maynsafmqrv23qntgtgw', 1799395576043, 1799395576206, 1799395576414, 'accepted', 200, 'accepted', '632a97de-dca3-4fc8-acdc-877a8cf43b06', NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hy7fjpqvpyxf5vsmbt808r', 'drv_dd09hy58s0c0jzdskhfr8csx', 'clm_zq1j1fq6agtjnsj1n001jhmny4', 1799395576598, 1799395576806, 1799395577212, 'accepted', 200, 'accepted', '77226321-4e5d-4d9c-8575-55e70b981d65', NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hy7qpyec1hzb14zabb8h7c', 'em_dd09hxrhthvtd9mk6evgxf9m', 'clm_fxpzg8maynsafmqrv23qntgtgw', 1799395576043, 1799395576406, 1799395576414, 'accepted', 200, 'accepted', '8c16eb26-db77-40bc-a348-c2708af7b336', NULL, 'bat_49sk814sjh7xrm0mqcrt7z4a4m', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hy84antyd6ttfs63gm4x44', 'em_dd09hy8zwhtya4wgkjqkcgm5', 'clm_y4bs5a922gx37q0zrheezy6zm8', 1799395577845, 1799395578206, 1799395578222, 'accepted', 200, 'accepted', '00000001-9323-4b76-85e3-d879dd186c0e', NULL, 'bat_xeeg9t5pbq8a4mgrdadps47vq0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyaay6tcfhx3ds7gk39q98', 'rnw_dd09hy73qt9spc1sfdnfn4mv', 'clm_2vadt5g28008jh2emg7tsj862m', 1799395577504, 1799395577537, 1799395577552, 'accepted', 200, 'accepted', '49cd0d7e-39ea-4f1b-912e-2fb7ca5aaa39', NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyc37tv8x54cs16c6p81xr', 'em_dd09hy81gpvs8wnsbm0wr51b', 'clm_y4bs5a922gx37q0zrheezy6zm8', 1799395577845, 1799395578206, 1799395578222, 'accepted', 200, 'accepted', '5c1215c0-9323-4b76-85e3-d879dd186c0e', NULL, 'bat_xeeg9t5pbq8a4mgrdadps47vq0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyc6szah9ejn6m9m9y825c', 'em_dd09hye58s9m6psqnnxsd292', 'clm_gaszq828bgcskesc0q07skda74', 1799395577765, 1799395577806, 1799395577849, 'accepted', 200, 'accepted', '8ca4b91d-813a-4a8e-a150-111941cdcbf5', NULL, 'sealpost-em_dd09hye58s9m6psqnnxsd292-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyfyv70x3fyab1kvkj8d24', 'ntc_dd09hy8c5692narb9s1bbwa4', 'clm_y4bs5a922gx37q0zrheezy6zm8', 1799395577845, 1799395578006, 1799395578222, 'accepted', 200, 'accepted', 'e2931230-944f-4402-830c-24559a1fdd3c', NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyg3wz50xqmm02a86n3krm', 'drv_dd09hybvz8gg9nb35kk1j6zj', 'clm_87x6s8hfxe7rn6s6p8vvpr6n4c', 1799395578406, 1799395578806, 1799395579016, 'accepted', 200, 'accepted', '42e7d041-6483-4252-b606-bda0b03cb350', NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hynxjn7290p3cez5qt6p9r', 'plg_dd09hybsfy8y6kw3brc18cr5', 'clm_87x6s8hfxe7rn6s6p8vvpr6n4c', 1799395578406, 1799395579006, 1799395579016, 'accepted', 200, 'accepted', 'c1a87f5c-d265-40c5-a289-311c70864680', NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyq4cy06hj28xccgb2q57w', 'inv_dd09hyczc62rvrrs1vvxrzqz', 'clm_87x6s8hfxe7rn6s6p8vvpr6n4c', 1799395578406, 1799395578606, 1799395579016, 'accepted', 200, 'accepted', '58c18350-480e-408b-92cb-11f6dbe924ee', NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyra4qgd22nh3389qgwja4', 'em_dd09hyt1t5618xkksbpngf0d', 'clm_y6ehfk1hds7q6ymzcpe8zedw2c', 1799395579677, 1799395579984, 1799395579988, 'accepted', 200, 'accepted', 'bb66b881-0a05-491e-a76c-d2f55d9bb458', NULL, 'bat_nzs6tsrhda3zppq0hegjb9phk8', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyst0eyea8yfy6yn994fmw', 'em_dd09hytr66q00n2kbbghks88', 'clm_y6ehfk1hds7q6ymzcpe8zedw2c', 1799395579677, 1799395579984, 1799395579988, 'accepted', 200, 'accepted', '00000001-0a05-491e-a76c-d2f55d9bb458', NULL, 'bat_nzs6tsrhda3zppq0hegjb9phk8', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyvdjne8p215qj0cbn1e2r', 'ntc_dd09hyv82n17kegpb81y3er6', 'clm_y6ehfk1hds7q6ymzcpe8zedw2c', 1799395579677, 1799395579784, 1799395579988, 'accepted', 200, 'accepted', '24e54089-dc48-4495-a14c-363c651734fa', NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyvwwaqtwj6kz32zh58018', 'rnw_dd09hyfbhxaj4z00vc3x0dda', 'clm_2362fwe0wkv0x5x8gpdd5g4530', 1799395579281, 1799395579313, 1799395579323, 'accepted', 200, 'accepted', '3660b368-83b8-4bd1-b6bc-ec3beb855cbc', NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hyy2qsrchjry3aw45m0bfm', 'em_dd09hyt6ycwsr2j0g643z07a', 'clm_57fd38et87d0p0hedsvx815hvg', 1799395579557, 1799395579584, 1799395579628, 'accepted', 200, 'accepted', 'd1406a69-de72-4a8f-959e-07c74ce9587c', NULL, 'sealpost-em_dd09hyt6ycwsr2j0g643z07a-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hz171qqy2sm5kfy1t1n6kr', 'drv_dd09hyxtdb8d1jgpza055man', 'clm_1448n9na6wnqpybmy8nwrkw9gm', 1799395580184, 1799395580806, 1799395581012, 'accepted', 200, 'accepted', '9a290e66-a65e-406a-b0fb-7c989a9613df', NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hz2vwmtbw8gsj7ms7xx0mm', 'plg_dd09hysehrjhmtmbqggdx6hb', 'clm_1448n9na6wnqpybmy8nwrkw9gm', 1799395580184, 1799395581006, 1799395581012, 'accepted', 200, 'accepted', '36323fca-1f31-4dca-9a01-f02fcf16291a', NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hz58p6bzfnjnqbvzdv914r', 'inv_dd09hyx6smxfhgabys0yxnfa', 'clm_1448n9na6wnqpybmy8nwrkw9gm', 1799395580184, 1799395580384, 1799395581012, 'accepted', 200, 'accepted', 'ceb7fdbb-693e-4dad-bca9-e1166b1f07a4', NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzahymnadnj26r7eyrn8rc', 'em_dd09hzcps56wtmchc9kwfmxh', 'clm_xgw4xrehfsmrqcd25b8q24fw7r', 1799395581825, 1799395583206, 1799395583212, 'accepted', 200, 'accepted', '5fbf8fb0-5f1c-45ec-a03d-194ef99789e0', NULL, 'sealpost-em_dd09hzcps56wtmchc9kwfmxh-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzajyagtsyt1stwd1p976c', 'plg_dd09hze3p030eqcw3pj29kaj', 'clm_4qnpta8tgwjn22n4q0yx5n0yrw', 1799395581773, 1799395583006, 1799395583026, 'accepted', 200, 'accepted', '3f2cee06-b033-4f9f-b9fa-b88ba720569f', NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzb3zmtmpq6yp4t0q31jr0', 'em_dd09hzc205rawrwdw5z7kccy', 'clm_4qnpta8tgwjn22n4q0yx5n0yrw', 1799395581773, 1799395581813, 1799395583026, 'accepted', 200, 'accepted', '00000001-080b-468b-b837-9b96a2da6d09', NULL, 'bat_91s846mwcgmjnjn3ddm7kmh8c0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hze3m0nsq3906xhnyxg1dw', 'em_dd09hze435j20q5p13362w7c', 'clm_4qnpta8tgwjn22n4q0yx5n0yrw', 1799395581773, 1799395581813, 1799395583026, 'accepted', 200, 'accepted', '01bbf2dc-080b-468b-b837-9b96a2da6d09', NULL, 'bat_91s846mwcgmjnjn3ddm7kmh8c0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzfvha3f66a9y7qj8send8', 'rnw_dd09hyrp5jh8dsg6kzkh3n76', 'clm_r7yqzf5fyvx6a8ab818rzt73em', 1799395581254, 1799395581272, 1799395581278, 'accepted', 200, 'accepted', '0d85d556-248d-469c-bed2-fb8d426e3ebb', NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzs08kmdnwsc0v20cz87fc', 'ntc_dd09hz95t7s5dpbsarramg3m', 'clm_cswnj9c5c6jzyp1erbc89ahc8c', 1799395583186, 1799395584406, 1799395584429, 'accepted', 200, 'accepted', '1fb25d5e-cdb4-4641-9b20-26b5b940113f', NULL, 'sealpost-8f30a841d44a6eaa1d06e36de30724e32f79570189a67d9963c4b1d6c78b5719-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzsfkzm8rfbnk00rerxqnc', 'em_dd09hzay7qadpr8ap5ftx8ms', 'clm_cswnj9c5c6jzyp1erbc89ahc8c', 1799395583186, 1799395583606, 1799395584429, 'accepted', 200, 'accepted', '145f6646-15a7-440f-a6b0-36428208fade', NULL, 'bat_1pkgmyka3farr8kzw9862cqp6r', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzt55hfttqppweearzfbmc', 'rpx_dd09hzjmb1emp2hjx9mh86dq', 'clm_cswnj9c5c6jzyp1erbc89ahc8c', 1799395583186, 1799395583406, 1799395584429, 'accepted', 200, 'accepted', '0014d524-dd5f-46ed-8ba3-95c85597cca4', NULL, 'sealpost-aab6310c293ecbf65cb347e09a171225db4ea829b92120c3c0fc0338777f78a9-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzt5r1d6gsntd6rhhpsbrr', 'em_dd09hz8wpwq4jhjncgcbsbfz', 'clm_cswnj9c5c6jzyp1erbc89ahc8c', 1799395583186, 1799395583606, 1799395584429, 'accepted', 200, 'accepted', '00000002-15a7-440f-a6b0-36428208fade', NULL, 'bat_1pkgmyka3farr8kzw9862cqp6r', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzwps4wvnv3z6sd7ma86kr', 'em_dd09hzfm0ske1ha408k8d2z2', 'clm_cswnj9c5c6jzyp1erbc89ahc8c', 1799395583186, 1799395583606, 1799395584429, 'accepted', 200, 'accepted', '00000001-15a7-440f-a6b0-36428208fade', NULL, 'bat_1pkgmyka3farr8kzw9862cqp6r', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09hzz2q3he3gbjw1ghkkskac', 'ntc_dd09hzf7g5mj0fsp3zfjk5nz', 'clm_cswnj9c5c6jzyp1erbc89ahc8c', 1799395583186, 1799395584206, 1799395584429, 'accepted', 200, 'accepted', '78841073-46b5-446a-831a-80b9db00a0a6', NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09j087fgax9dak4jg0cwbsqc', 'rpt_dd09j08gpkaerp76ynp8ze5j', 'clm_w6ew0g39qvh74w449qt7r5gtdw', 1799395585673, 1799395585765, 1799395585773, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd09j0be395xp3xbb9m516b908', 'rpt_dd09j02tsfyqh5cp1gg2wn4p', 'clm_h6skfcxyd1c6n7g243n3ftbz9w', 1799395585140, 1799395585182, 1799395585186, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd09j0gq1mpewqn9haskabynmm', 'rpt_dd09j0p5qv567g0hhgr9nk8s', 'clm_fy18ar0pb90etjjmkn0n82thdw', 1799395586245, 1799395586295, 1799395586303, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd09j0jcxf29m6kr7n6tkgqd10', 'rpt_dd09j0j0ewfz2j9rjgz0txre', 'clm_2szfxcke22b3fmpj72wzecrax8', 1799395586681, 1799395586704, 1799395586712, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd09j0v4zbxxpjz78t8ys4cp5g', 'rpt_dd09j0kmrz5z4s7jgxdh7f47', 'clm_261myg5s8wcmc0qsx9y031we24', 1799395587149, 1799395587173, 1799395587219, 'accepted', 200, 'accepted', '1a34aa06-a337-4de8-b802-8bbb0f542bc7', NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', NULL, 'cloudflare');
INSERT INTO attempts VALUES ('att_dd09j0z83vevtx1qcnbq29hr6r', 'rpt_dd09j0sze1fegtaab62jvk7x', 'clm_j1n3yybq3nnzc58mr8gda2t6yc', 1799395587591, 1799395587621, 1799395587725, 'refused', 400, 'validation_error', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'E_VALIDATION_ERROR', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd09j126egdzhds3qmkqatsk0w', 'rpx_dd09j104dp387axx3ny74mys', 'clm_ex9a5b35ztakpkavsffv2n398w', 1799395588815, 1799395588930, 1799395588937, 'accepted', 200, 'accepted', '1226f44b-7791-4a60-a5dd-9abc8b3649a0', NULL, 'sealpost-7df777efdbc866e2809739d6453f6d01387ebc1f5c8195dde1f3d2ec80b37646-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09j14dz6ktk5wycxs9g5s7e8', 'rpx_dd09j12ht93xkajn3sepw6hf', 'clm_b6kfz62sadhhpxkv1qp4df0f2c', 1799395588313, 1799395588353, 1799395588363, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-0d0739ffc589f6fbed1d58976427ea3c629e1b1da6644a0c77bea7042c264baf-0', 'Invalid `to` field: dead-recipient-chain@example.com', 'resend');
INSERT INTO attempts VALUES ('att_dd09j18xq0qv7e3hbywaph5h8w', 'rpx_dd09j19a38ysx585j2s6mvyh', 'clm_xn87mm45tpmr7qfwkd72d96bpw', 1799395589983, 1799395589997, 1799395590017, 'accepted', 200, 'accepted', '5d7377d2-c7e6-44db-8a03-6acc0d650d0b', NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09j1a4rjtjrkkgfexda0np24', 'rpx_dd09j1bye3fs1jm27ndvmddm', 'clm_v5v2zvy5mwqh4wmgw28jf8ajxm', 1799395589261, 1799395589282, 1799395589292, 'accepted', 200, 'accepted', '1e38962b-b29c-483a-ac7a-143599348ebe', NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09j1bsdzhhh17ze1vn25qny8', 'rpx_dd09j19xzqtam74ppxvvnf9v', 'clm_7rgtr9hwm58dr6azswj1qgp7kr', 1799395589596, 1799395589610, 1799395589643, 'accepted', 200, 'accepted', '37807510-b427-4aad-bc28-48ff55c4c7f4', NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09j1hv709r6e1yzevs79sxz8', 'em_dd09j1k4zxc0kq4w48jeexjc', 'clm_0rpye0ak2kc9mxyyj0xxbqryec', 1799395590521, 1799395590557, 1799395590566, 'accepted', 200, 'accepted', '6556714f-b2d4-4da6-b389-a49a3bb09240', NULL, 'sealpost-em_dd09j1k4zxc0kq4w48jeexjc-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd09j1j6kytbrq5j1sybqhgy2r', 'em_dd09j1g1495p8v8g2cat6qdc', 'clm_yeptkkd2fgdwzqfcnsy0cfr0a8', 1799395590297, 1799395590328, 1799395590337, 'accepted', 200, 'accepted', '9434af59-fc9d-4f5c-942c-1867bfa462d4', NULL, 'sealpost-em_dd09j1g1495p8v8g2cat6qdc-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0ae5rxtgtpd0ss9njjs098mg', 'cmp_dd09j1tkr15p5tdz3fmpmwdb', 'clm_96tq5315935aak550kh2dqzrg8', 1799399191347, 1799399191600, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_zs7t983r8m9hpxzm95j8vzqdgm', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0ae5vz4c86b7n3xwt152ha9g', 'cmp_dd09j1r3m1y4hjch6x6pwqqm', 'clm_96tq5315935aak550kh2dqzrg8', 1799399191347, 1799399191600, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_zs7t983r8m9hpxzm95j8vzqdgm', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0ae5y79n3t9r2etf169f1jrm', 'ntc_dd09j1st7xtcrvmmegbgktjw', 'clm_96tq5315935aak550kh2dqzrg8', 1799399191347, 1799399191400, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0ae6cmvw5ch6m031vkhcndz0', 'ntc_dd0ae6aqty79hngqjvj3rgk7', 'clm_r5bap7v7xxwdd3eandknnt7p60', 1799399193701, 1799399193954, 1799399193968, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd0ae6e453837japxzg07awa60', 'ntc_dd0ae68553b2h5rkmjx7anyt', 'clm_r5bap7v7xxwdd3eandknnt7p60', 1799399193701, 1799399193754, 1799399193968, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd0ae6htpn3a1ap9n4y4hbjffr', 'em_dd0ae6gpvyyzdptvwvapp4gj', 'clm_cyryzb9vj5kasw66q4xppbsp18', 1799399194219, 1799399194259, 1799399194293, 'ambiguous', 500, 'internal_server_error', NULL, NULL, 'sealpost-em_dd0ae6gpvyyzdptvwvapp4gj-0', 'An unexpected error occurred.', 'resend');
INSERT INTO attempts VALUES ('att_dd0ae6p7tsm8mwsxqv3pag626m', 'rpt_dd0ae6jfk60xbye72b2w3kjb', 'clm_ryq7909fjvk6ftyp05j1kv9bvg', 1799399194644, 1799399194689, 1799399194715, 'not_sent', 400, 'domain_not_verified', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'E_SENDER_DOMAIN_NOT_CONFIGURED', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd0ah1g28t6m6dea52mbcp6h4g', 'rpx_dd0ah1q8n04tv7p25b5gc1vq', 'clm_7cvfxckrfsqr6jesjzj6r824g0', 1799399558276, 1799399558302, 1799399558350, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd0ah1h7kha3hkpm5evxw2xm9r', 'rpx_dd0ah1mvygexyy66z9q3wdq7', 'clm_05x6s3cqaazf4hcjn77cs6fa7g', 1799399558622, 1799399558642, 1799399558661, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd0ah1m41ypb2xay97hkahp13m', 'rpx_dd0ah1h171m9ajk96cjg7x5d', 'clm_ge7j5kw3hn1nrv1zj4c7m89zdw', 1799399558959, 1799399558978, 1799399559018, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd0ah28fh0brmp28v1dqtjjm04', 'ntc_dd0ah2f6zak0169rsrm3t1q6', 'clm_v2xt6wybhrw5b807cmpn28hzyw', 1799399561335, 1799399561363, 1799399561397, 'not_sent', 401, 'invalid_api_key', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6-0', 'API key is invalid', 'resend');
INSERT INTO attempts VALUES ('att_dd0ah2ndp37fwpy3xyqp2pska4', 'ntc_dd0ah2f6zak0169rsrm3t1q6', 'clm_1b6pyktzq2hct5atxkqr73dxjw', 1799399562573, 1799399562609, 1799399562626, 'accepted', 200, 'accepted', 'bbfe8f2d-b78c-4248-b3d6-83dd65ee0d86', NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799399561397-0', NULL, 'cloudflare');

-- events: seq, outbox_id, from_status, to_status, cause, at, replay_batch, news, receipt_id
INSERT INTO events VALUES (2, 'ntc_dctbm0deqxhgapg1qjqy9d9q', 'processing', 'sent', 'accepted', 1798617602114, NULL, NULL, NULL);
INSERT INTO events VALUES (3, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799308802066, NULL, NULL, NULL);
INSERT INTO events VALUES (4, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799308802066, NULL, NULL, NULL);
INSERT INTO events VALUES (5, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799308802066, NULL, NULL, NULL);
INSERT INTO events VALUES (6, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799308802637, NULL, NULL, NULL);
INSERT INTO events VALUES (7, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799308802637, NULL, NULL, NULL);
INSERT INTO events VALUES (8, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799308802637, NULL, NULL, NULL);
INSERT INTO events VALUES (9, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799308802801, NULL, NULL, NULL);
INSERT INTO events VALUES (10, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'enqueued', 'processing', 'claimed', 1799308802801, NULL, NULL, NULL);
INSERT INTO events VALUES (11, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'enqueued', 'processing', 'claimed', 1799308802801, NULL, NULL, NULL);
INSERT INTO events VALUES (12, 'rpx_dczmc0jp4ebn3152307ar66g', 'enqueued', 'processing', 'claimed', 1799308802801, NULL, NULL, NULL);
INSERT INTO events VALUES (13, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'enqueued', 'processing', 'claimed', 1799308802801, NULL, NULL, NULL);
INSERT INTO events VALUES (14, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799308803752, NULL, NULL, NULL);
INSERT INTO events VALUES (15, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'processing', 'retry', 'security_error', 1799308803752, NULL, NULL, NULL);
INSERT INTO events VALUES (16, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'processing', 'retry', 'security_error', 1799308803752, NULL, NULL, NULL);
INSERT INTO events VALUES (17, 'rpx_dczmc0jp4ebn3152307ar66g', 'processing', 'retry', 'security_error', 1799308803752, NULL, NULL, NULL);
INSERT INTO events VALUES (18, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'processing', 'retry', 'security_error', 1799308803752, NULL, NULL, NULL);
INSERT INTO events VALUES (19, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799308804045, NULL, NULL, NULL);
INSERT INTO events VALUES (20, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799308804045, NULL, NULL, NULL);
INSERT INTO events VALUES (21, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'retry', 'disconnected', 1799308804113, NULL, NULL, NULL);
INSERT INTO events VALUES (22, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'retry', 'disconnected', 1799308804113, NULL, NULL, NULL);
INSERT INTO events VALUES (23, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (24, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (25, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (26, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (27, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (28, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (29, 'rpx_dczmc0jp4ebn3152307ar66g', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (30, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (31, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (32, 'cmp_dczmc0v2dnkjx460g1sej125', 'retry', 'enqueued', 'published', 1799316004552, NULL, NULL, NULL);
INSERT INTO events VALUES (33, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (34, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (35, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (36, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (37, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (38, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (39, 'rpx_dczmc0jp4ebn3152307ar66g', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (40, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (41, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (42, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799316004650, NULL, NULL, NULL);
INSERT INTO events VALUES (43, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (44, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (45, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (46, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (47, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'processing', 'retry', 'security_error', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (48, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'processing', 'retry', 'security_error', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (49, 'rpx_dczmc0jp4ebn3152307ar66g', 'processing', 'retry', 'security_error', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (50, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'processing', 'retry', 'security_error', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (51, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'retry', 'disconnected', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (52, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'retry', 'disconnected', 1799316006304, NULL, NULL, NULL);
INSERT INTO events VALUES (53, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (54, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (55, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (56, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (57, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (58, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (59, 'rpx_dczmc0jp4ebn3152307ar66g', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (60, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (61, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (62, 'cmp_dczmc0v2dnkjx460g1sej125', 'retry', 'enqueued', 'published', 1799323206500, NULL, NULL, NULL);
INSERT INTO events VALUES (63, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (64, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (65, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (66, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (67, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (68, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (69, 'rpx_dczmc0jp4ebn3152307ar66g', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (70, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (71, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (72, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799323206604, NULL, NULL, NULL);
INSERT INTO events VALUES (73, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (74, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (75, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (76, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (77, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'processing', 'retry', 'security_error', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (78, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'processing', 'retry', 'security_error', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (79, 'rpx_dczmc0jp4ebn3152307ar66g', 'processing', 'retry', 'security_error', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (80, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'processing', 'retry', 'security_error', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (81, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'retry', 'disconnected', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (82, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'retry', 'disconnected', 1799323208280, NULL, NULL, NULL);
INSERT INTO events VALUES (83, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (84, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (85, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (86, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (87, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (88, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (89, 'rpx_dczmc0jp4ebn3152307ar66g', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (90, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (91, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (92, 'cmp_dczmc0v2dnkjx460g1sej125', 'retry', 'enqueued', 'published', 1799330408538, NULL, NULL, NULL);
INSERT INTO events VALUES (93, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (94, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (95, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (96, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (97, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (98, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (99, 'rpx_dczmc0jp4ebn3152307ar66g', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (100, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (101, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (102, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799330408649, NULL, NULL, NULL);
INSERT INTO events VALUES (103, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (104, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (105, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (106, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (107, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'processing', 'retry', 'security_error', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (108, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'processing', 'retry', 'security_error', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (109, 'rpx_dczmc0jp4ebn3152307ar66g', 'processing', 'retry', 'security_error', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (110, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'processing', 'retry', 'security_error', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (111, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'retry', 'disconnected', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (112, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'retry', 'disconnected', 1799330410491, NULL, NULL, NULL);
INSERT INTO events VALUES (113, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (114, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (115, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (116, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (117, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (118, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (119, 'rpx_dczmc0jp4ebn3152307ar66g', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (120, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (121, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (122, 'cmp_dczmc0v2dnkjx460g1sej125', 'retry', 'enqueued', 'published', 1799337610744, NULL, NULL, NULL);
INSERT INTO events VALUES (123, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (124, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (125, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (126, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (127, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (128, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (129, 'rpx_dczmc0jp4ebn3152307ar66g', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (130, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (131, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (132, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799337610844, NULL, NULL, NULL);
INSERT INTO events VALUES (133, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (134, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (135, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (136, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (137, 'rpx_dczmc0kvn3pvdgpbjxwkg21h', 'processing', 'dead_letter', 'security_error', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (138, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'processing', 'dead_letter', 'security_error', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (139, 'rpx_dczmc0jp4ebn3152307ar66g', 'processing', 'dead_letter', 'security_error', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (140, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'processing', 'dead_letter', 'security_error', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (141, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'retry', 'disconnected', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (142, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'retry', 'disconnected', 1799337612553, NULL, NULL, NULL);
INSERT INTO events VALUES (143, 'rpx_dczvd33a00pejpmy5ag4epvq', NULL, 'pending', 'recorded', 1799337612875, NULL, NULL, NULL);
INSERT INTO events VALUES (144, 'rpx_dczmc0jp4ebn3152307ar66g', 'dead_letter', 'canceled', 'replaced_by_copy', 1799337612875, NULL, NULL, NULL);
INSERT INTO events VALUES (145, 'rpx_dczvd33a00pejpmy5ag4epvq', 'pending', 'enqueued', 'published', 1799337612902, NULL, NULL, NULL);
INSERT INTO events VALUES (146, 'rpx_dczvd33a00pejpmy5ag4epvq', 'enqueued', 'processing', 'claimed', 1799337613004, NULL, NULL, NULL);
INSERT INTO events VALUES (147, 'rpx_dczvd33a00pejpmy5ag4epvq', 'processing', 'retry', 'security_error', 1799337613100, NULL, NULL, NULL);
INSERT INTO events VALUES (148, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799344813296, NULL, NULL, NULL);
INSERT INTO events VALUES (149, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799344813296, NULL, NULL, NULL);
INSERT INTO events VALUES (150, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799344813296, NULL, NULL, NULL);
INSERT INTO events VALUES (151, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799344813296, NULL, NULL, NULL);
INSERT INTO events VALUES (152, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'retry', 'enqueued', 'published', 1799344813296, NULL, NULL, NULL);
INSERT INTO events VALUES (153, 'cmp_dczmc0v2dnkjx460g1sej125', 'retry', 'enqueued', 'published', 1799344813296, NULL, NULL, NULL);
INSERT INTO events VALUES (154, 'rpx_dczvd33a00pejpmy5ag4epvq', 'retry', 'enqueued', 'published', 1799344813296, NULL, NULL, NULL);
INSERT INTO events VALUES (155, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799344813404, NULL, NULL, NULL);
INSERT INTO events VALUES (156, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799344813404, NULL, NULL, NULL);
INSERT INTO events VALUES (157, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799344813404, NULL, NULL, NULL);
INSERT INTO events VALUES (158, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799344813404, NULL, NULL, NULL);
INSERT INTO events VALUES (159, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799344813404, NULL, NULL, NULL);
INSERT INTO events VALUES (160, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799344813404, NULL, NULL, NULL);
INSERT INTO events VALUES (161, 'rpx_dczvd33a00pejpmy5ag4epvq', 'enqueued', 'processing', 'claimed', 1799344813404, NULL, NULL, NULL);
INSERT INTO events VALUES (162, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799344814558, NULL, NULL, NULL);
INSERT INTO events VALUES (163, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799344814558, NULL, NULL, NULL);
INSERT INTO events VALUES (164, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799344814558, NULL, NULL, NULL);
INSERT INTO events VALUES (165, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799344814558, NULL, NULL, NULL);
INSERT INTO events VALUES (166, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'retry', 'disconnected', 1799344814558, NULL, NULL, NULL);
INSERT INTO events VALUES (167, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'retry', 'disconnected', 1799344814558, NULL, NULL, NULL);
INSERT INTO events VALUES (168, 'rpx_dczvd33a00pejpmy5ag4epvq', 'processing', 'retry', 'security_error', 1799344814558, NULL, NULL, NULL);
INSERT INTO events VALUES (169, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799352014706, NULL, NULL, NULL);
INSERT INTO events VALUES (170, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799352014706, NULL, NULL, NULL);
INSERT INTO events VALUES (171, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799352014706, NULL, NULL, NULL);
INSERT INTO events VALUES (172, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799352014706, NULL, NULL, NULL);
INSERT INTO events VALUES (173, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'retry', 'enqueued', 'published', 1799352014706, NULL, NULL, NULL);
INSERT INTO events VALUES (174, 'cmp_dczmc0v2dnkjx460g1sej125', 'retry', 'enqueued', 'published', 1799352014706, NULL, NULL, NULL);
INSERT INTO events VALUES (175, 'rpx_dczvd33a00pejpmy5ag4epvq', 'retry', 'enqueued', 'published', 1799352014706, NULL, NULL, NULL);
INSERT INTO events VALUES (176, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799352014813, NULL, NULL, NULL);
INSERT INTO events VALUES (177, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799352014813, NULL, NULL, NULL);
INSERT INTO events VALUES (178, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799352014813, NULL, NULL, NULL);
INSERT INTO events VALUES (179, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799352014813, NULL, NULL, NULL);
INSERT INTO events VALUES (180, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799352014813, NULL, NULL, NULL);
INSERT INTO events VALUES (181, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799352014813, NULL, NULL, NULL);
INSERT INTO events VALUES (182, 'rpx_dczvd33a00pejpmy5ag4epvq', 'enqueued', 'processing', 'claimed', 1799352014813, NULL, NULL, NULL);
INSERT INTO events VALUES (183, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799352015917, NULL, NULL, NULL);
INSERT INTO events VALUES (184, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799352015917, NULL, NULL, NULL);
INSERT INTO events VALUES (185, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799352015917, NULL, NULL, NULL);
INSERT INTO events VALUES (186, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799352015917, NULL, NULL, NULL);
INSERT INTO events VALUES (187, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'retry', 'disconnected', 1799352015917, NULL, NULL, NULL);
INSERT INTO events VALUES (188, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'retry', 'disconnected', 1799352015917, NULL, NULL, NULL);
INSERT INTO events VALUES (189, 'rpx_dczvd33a00pejpmy5ag4epvq', 'processing', 'retry', 'security_error', 1799352015917, NULL, NULL, NULL);
INSERT INTO events VALUES (190, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799359216088, NULL, NULL, NULL);
INSERT INTO events VALUES (191, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799359216088, NULL, NULL, NULL);
INSERT INTO events VALUES (192, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799359216088, NULL, NULL, NULL);
INSERT INTO events VALUES (193, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799359216088, NULL, NULL, NULL);
INSERT INTO events VALUES (194, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'retry', 'enqueued', 'published', 1799359216088, NULL, NULL, NULL);
INSERT INTO events VALUES (195, 'cmp_dczmc0v2dnkjx460g1sej125', 'retry', 'enqueued', 'published', 1799359216088, NULL, NULL, NULL);
INSERT INTO events VALUES (196, 'rpx_dczvd33a00pejpmy5ag4epvq', 'retry', 'enqueued', 'published', 1799359216088, NULL, NULL, NULL);
INSERT INTO events VALUES (197, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799359216189, NULL, NULL, NULL);
INSERT INTO events VALUES (198, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799359216189, NULL, NULL, NULL);
INSERT INTO events VALUES (199, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799359216189, NULL, NULL, NULL);
INSERT INTO events VALUES (200, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799359216189, NULL, NULL, NULL);
INSERT INTO events VALUES (201, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799359216189, NULL, NULL, NULL);
INSERT INTO events VALUES (202, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799359216189, NULL, NULL, NULL);
INSERT INTO events VALUES (203, 'rpx_dczvd33a00pejpmy5ag4epvq', 'enqueued', 'processing', 'claimed', 1799359216189, NULL, NULL, NULL);
INSERT INTO events VALUES (204, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'retry', 'outside_hours', 1799359216235, NULL, NULL, NULL);
INSERT INTO events VALUES (205, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'retry', 'outside_hours', 1799359216235, NULL, NULL, NULL);
INSERT INTO events VALUES (206, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799359217070, NULL, NULL, NULL);
INSERT INTO events VALUES (207, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799359217070, NULL, NULL, NULL);
INSERT INTO events VALUES (208, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799359217070, NULL, NULL, NULL);
INSERT INTO events VALUES (209, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799359217070, NULL, NULL, NULL);
INSERT INTO events VALUES (210, 'rpx_dczvd33a00pejpmy5ag4epvq', 'processing', 'retry', 'security_error', 1799359217070, NULL, NULL, NULL);
INSERT INTO events VALUES (211, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799366417201, NULL, NULL, NULL);
INSERT INTO events VALUES (212, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799366417201, NULL, NULL, NULL);
INSERT INTO events VALUES (213, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799366417201, NULL, NULL, NULL);
INSERT INTO events VALUES (214, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799366417201, NULL, NULL, NULL);
INSERT INTO events VALUES (215, 'rpx_dczvd33a00pejpmy5ag4epvq', 'retry', 'enqueued', 'published', 1799366417201, NULL, NULL, NULL);
INSERT INTO events VALUES (216, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799366417308, NULL, NULL, NULL);
INSERT INTO events VALUES (217, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799366417308, NULL, NULL, NULL);
INSERT INTO events VALUES (218, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799366417308, NULL, NULL, NULL);
INSERT INTO events VALUES (219, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799366417308, NULL, NULL, NULL);
INSERT INTO events VALUES (220, 'rpx_dczvd33a00pejpmy5ag4epvq', 'enqueued', 'processing', 'claimed', 1799366417308, NULL, NULL, NULL);
INSERT INTO events VALUES (221, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'retry', 'disconnected', 1799366418222, NULL, NULL, NULL);
INSERT INTO events VALUES (222, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'retry', 'disconnected', 1799366418222, NULL, NULL, NULL);
INSERT INTO events VALUES (223, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'retry', 'disconnected', 1799366418222, NULL, NULL, NULL);
INSERT INTO events VALUES (224, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'retry', 'disconnected', 1799366418222, NULL, NULL, NULL);
INSERT INTO events VALUES (225, 'rpx_dczvd33a00pejpmy5ag4epvq', 'processing', 'dead_letter', 'security_error', 1799366418222, NULL, NULL, NULL);
INSERT INTO events VALUES (226, 'rpt_dd09f0cq5g5egqkq4fcm6a8h', NULL, 'shadowed', 'shadow_mode', 1799395201895, NULL, NULL, NULL);
INSERT INTO events VALUES (227, 'em_dd09f0kgehzcw9k346k1zcm2', 'pending', 'processing', 'claimed', 1799395202101, NULL, NULL, NULL);
INSERT INTO events VALUES (228, 'ntc_dd09f0f1kmtv4g44ag4s9yqf', 'enqueued', 'processing', 'claimed', 1799395202171, NULL, NULL, NULL);
INSERT INTO events VALUES (229, 'em_dd09f0kgehzcw9k346k1zcm2', 'processing', 'sent', 'accepted', 1799395202330, NULL, NULL, NULL);
INSERT INTO events VALUES (230, 'ntc_dd09f0f1kmtv4g44ag4s9yqf', 'processing', 'sent', 'accepted', 1799395202534, NULL, NULL, NULL);
INSERT INTO events VALUES (231, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'retry', 'enqueued', 'published', 1799395204424, NULL, NULL, NULL);
INSERT INTO events VALUES (232, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'retry', 'enqueued', 'published', 1799395204424, NULL, NULL, NULL);
INSERT INTO events VALUES (233, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'retry', 'enqueued', 'published', 1799395204424, NULL, NULL, NULL);
INSERT INTO events VALUES (234, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'retry', 'enqueued', 'published', 1799395204424, NULL, NULL, NULL);
INSERT INTO events VALUES (235, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'retry', 'enqueued', 'published', 1799395204424, NULL, NULL, NULL);
INSERT INTO events VALUES (236, 'cmp_dczmc0v2dnkjx460g1sej125', 'retry', 'enqueued', 'published', 1799395204424, NULL, NULL, NULL);
INSERT INTO events VALUES (237, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'enqueued', 'processing', 'claimed', 1799395204536, NULL, NULL, NULL);
INSERT INTO events VALUES (238, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'enqueued', 'processing', 'claimed', 1799395204536, NULL, NULL, NULL);
INSERT INTO events VALUES (239, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'enqueued', 'processing', 'claimed', 1799395204536, NULL, NULL, NULL);
INSERT INTO events VALUES (240, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'enqueued', 'processing', 'claimed', 1799395204536, NULL, NULL, NULL);
INSERT INTO events VALUES (241, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'enqueued', 'processing', 'claimed', 1799395204536, NULL, NULL, NULL);
INSERT INTO events VALUES (242, 'cmp_dczmc0v2dnkjx460g1sej125', 'enqueued', 'processing', 'claimed', 1799395204536, NULL, NULL, NULL);
INSERT INTO events VALUES (243, 'ntc_dczmc0d0mb9yejvxc04jtej6', 'processing', 'unknown', 'provider_window_closed', 1799395204687, NULL, NULL, NULL);
INSERT INTO events VALUES (244, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'processing', 'unknown', 'provider_window_closed', 1799395204687, NULL, NULL, NULL);
INSERT INTO events VALUES (245, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'processing', 'unknown', 'provider_window_closed', 1799395204687, NULL, NULL, NULL);
INSERT INTO events VALUES (246, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'processing', 'unknown', 'provider_window_closed', 1799395204687, NULL, NULL, NULL);
INSERT INTO events VALUES (247, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'processing', 'unknown', 'provider_window_closed', 1799395204687, NULL, NULL, NULL);
INSERT INTO events VALUES (248, 'cmp_dczmc0v2dnkjx460g1sej125', 'processing', 'unknown', 'provider_window_closed', 1799395204687, NULL, NULL, NULL);
INSERT INTO events VALUES (249, 'ntc_dctbm0deqxhgapg1qjqy9d9q', 'sent', 'sent', 'delivered', 1799395205522, NULL, 'delivered', 'msg_1');
INSERT INTO events VALUES (250, 'ntc_dctbm0deqxhgapg1qjqy9d9q', 'sent', 'sent', 'delivery_delivered', 1799395205522, NULL, NULL, NULL);
INSERT INTO events VALUES (251, 'ntc_dczmc0cmepy8ry0m10k0t63s', 'unknown', 'sent', 'verdict_sent', 1799395205600, NULL, NULL, NULL);
INSERT INTO events VALUES (252, 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'unknown', 'sent', 'verdict_sent', 1799395205665, NULL, NULL, NULL);
INSERT INTO events VALUES (253, 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'unknown', 'failed', 'verdict_not_sent', 1799395205737, NULL, NULL, NULL);
INSERT INTO events VALUES (254, 'ntc_dd09f1fg1v7ahbxyf44qmf0e', NULL, 'pending', 'sent_again', 1799395205781, NULL, NULL, NULL);
INSERT INTO events VALUES (255, 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'unknown', 'unknown', 'sent_again', 1799395205781, NULL, NULL, NULL);
INSERT INTO events VALUES (256, 'ntc_dd09f1fg1v7ahbxyf44qmf0e', 'pending', 'enqueued', 'published', 1799395205807, NULL, NULL, NULL);
INSERT INTO events VALUES (257, 'ntc_dd09f1fg1v7ahbxyf44qmf0e', 'enqueued', 'processing', 'claimed', 1799395205909, NULL, NULL, NULL);
INSERT INTO events VALUES (258, 'ntc_dd09f1fg1v7ahbxyf44qmf0e', 'processing', 'sent', 'accepted', 1799395206006, NULL, NULL, NULL);
INSERT INTO events VALUES (259, 'ntc_dd09f1netmc46zf7bgjsh9q7', 'enqueued', 'processing', 'claimed', 1799395206275, NULL, NULL, NULL);
INSERT INTO events VALUES (260, 'ntc_dd09f1h049sen4v81agnbstc', 'enqueued', 'processing', 'claimed', 1799395206275, NULL, NULL, NULL);
INSERT INTO events VALUES (261, 'ntc_dd09f1netmc46zf7bgjsh9q7', 'processing', 'sent', 'accepted', 1799395206682, NULL, NULL, NULL);
INSERT INTO events VALUES (262, 'ntc_dd09f1h049sen4v81agnbstc', 'processing', 'sent', 'accepted', 1799395206682, NULL, NULL, NULL);
INSERT INTO events VALUES (263, 'ntc_dd09f1qjckmxfbm98x7ht2fx', 'enqueued', 'processing', 'claimed', 1799395206846, NULL, NULL, NULL);
INSERT INTO events VALUES (264, 'ntc_dd09f1h40j3r1dy083nv68wn', 'enqueued', 'processing', 'claimed', 1799395206846, NULL, NULL, NULL);
INSERT INTO events VALUES (265, 'ntc_dd09f1jrxnkx8m1jyvnz81nz', 'enqueued', 'processing', 'claimed', 1799395206846, NULL, NULL, NULL);
INSERT INTO events VALUES (266, 'ntc_dd09f1pnb4p3n0ketm1zp0tb', 'enqueued', 'processing', 'claimed', 1799395206846, NULL, NULL, NULL);
INSERT INTO events VALUES (267, 'ntc_dd09f1he2cxsm78awt55g9c6', 'enqueued', 'processing', 'claimed', 1799395206846, NULL, NULL, NULL);
INSERT INTO events VALUES (268, 'ntc_dd09f1naf5f5aq5yvfsd57z7', 'enqueued', 'processing', 'claimed', 1799395206846, NULL, NULL, NULL);
INSERT INTO events VALUES (269, 'ntc_dd09f1nbjfxh9rp94qxn78kt', 'enqueued', 'processing', 'claimed', 1799395206846, NULL, NULL, NULL);
INSERT INTO events VALUES (270, 'ntc_dd09f1h049sen4v81agnbstc', 'sent', 'sent', 'delivery_scheduled', 1799395206933, NULL, NULL, NULL);
INSERT INTO events VALUES (271, 'ntc_dd09f1qjckmxfbm98x7ht2fx', 'processing', 'sent', 'accepted', 1799395208199, NULL, NULL, NULL);
INSERT INTO events VALUES (272, 'ntc_dd09f1h40j3r1dy083nv68wn', 'processing', 'sent', 'accepted', 1799395208199, NULL, NULL, NULL);
INSERT INTO events VALUES (273, 'ntc_dd09f1jrxnkx8m1jyvnz81nz', 'processing', 'sent', 'accepted', 1799395208199, NULL, NULL, NULL);
INSERT INTO events VALUES (274, 'ntc_dd09f1pnb4p3n0ketm1zp0tb', 'processing', 'sent', 'accepted', 1799395208199, NULL, NULL, NULL);
INSERT INTO events VALUES (275, 'ntc_dd09f1he2cxsm78awt55g9c6', 'processing', 'sent', 'accepted', 1799395208199, NULL, NULL, NULL);
INSERT INTO events VALUES (276, 'ntc_dd09f1naf5f5aq5yvfsd57z7', 'processing', 'sent', 'accepted', 1799395208199, NULL, NULL, NULL);
INSERT INTO events VALUES (277, 'ntc_dd09f1nbjfxh9rp94qxn78kt', 'processing', 'sent', 'accepted', 1799395208199, NULL, NULL, NULL);
INSERT INTO events VALUES (278, 'ntc_dd09f1qjckmxfbm98x7ht2fx', 'sent', 'sent', 'delivery_sent', 1799395208361, NULL, NULL, NULL);
INSERT INTO events VALUES (279, 'ntc_dd09f1h40j3r1dy083nv68wn', 'sent', 'sent', 'delayed', 1799395208522, NULL, 'delayed', 'msg_4');
INSERT INTO events VALUES (280, 'ntc_dd09f1h40j3r1dy083nv68wn', 'sent', 'sent', 'delivery_delayed', 1799395208522, NULL, NULL, NULL);
INSERT INTO events VALUES (281, 'ntc_dd09f1jrxnkx8m1jyvnz81nz', 'sent', 'sent', 'delivered', 1799395208640, NULL, 'delivered', 'msg_5');
INSERT INTO events VALUES (282, 'ntc_dd09f1jrxnkx8m1jyvnz81nz', 'sent', 'sent', 'delivery_delivered', 1799395208640, NULL, NULL, NULL);
INSERT INTO events VALUES (283, 'ntc_dd09f1pnb4p3n0ketm1zp0tb', 'sent', 'sent', 'delivery_failed', 1799395208762, NULL, NULL, NULL);
INSERT INTO events VALUES (284, 'ntc_dd09f1pnb4p3n0ketm1zp0tb', 'sent', 'sent', 'failed', 1799395208762, NULL, 'failed', 'msg_6');
INSERT INTO events VALUES (285, 'ntc_dd09f1he2cxsm78awt55g9c6', 'sent', 'sent', 'delivery_suppressed', 1799395209025, NULL, NULL, NULL);
INSERT INTO events VALUES (286, 'ntc_dd09f1he2cxsm78awt55g9c6', 'sent', 'sent', 'suppressed', 1799395209025, NULL, 'suppressed', 'msg_7');
INSERT INTO events VALUES (287, 'ntc_dd09f1naf5f5aq5yvfsd57z7', 'sent', 'sent', 'delivery_bounced', 1799395209197, NULL, NULL, NULL);
INSERT INTO events VALUES (288, 'ntc_dd09f1naf5f5aq5yvfsd57z7', 'sent', 'sent', 'permanent', 1799395209197, NULL, 'bounced', 'msg_8');
INSERT INTO events VALUES (289, 'ntc_dd09f1nbjfxh9rp94qxn78kt', 'sent', 'sent', 'delivery_complained', 1799395209307, NULL, NULL, NULL);
INSERT INTO events VALUES (290, 'ntc_dd09f1nbjfxh9rp94qxn78kt', 'sent', 'sent', 'complained', 1799395209307, NULL, 'complained', 'msg_9');
INSERT INTO events VALUES (291, 'ntc_dd09f2e7sathp8d4tw9s114r', 'enqueued', 'processing', 'claimed', 1799395209521, NULL, NULL, NULL);
INSERT INTO events VALUES (292, 'ntc_dd09f2e7sathp8d4tw9s114r', 'processing', 'suppressed', 'recipient_suppressed', 1799395209545, NULL, NULL, NULL);
INSERT INTO events VALUES (293, 'ntc_dd09f2ad0qjf7as6zz84cj37', 'enqueued', 'processing', 'claimed', 1799395209896, NULL, NULL, NULL);
INSERT INTO events VALUES (294, 'ntc_dd09f2ad0qjf7as6zz84cj37', 'processing', 'failed', 'validation_error', 1799395209959, NULL, NULL, NULL);
INSERT INTO events VALUES (295, 'ntc_dd09f2m84wa99cch9yk5eemw', NULL, 'expired', 'window_missed', 1799395210059, NULL, NULL, NULL);
INSERT INTO events VALUES (296, 'ntc_dd09f2hd8090kez110p1dfzg', 'pending', 'canceled', 'canceled_by_producer', 1799395210138, NULL, NULL, NULL);
INSERT INTO events VALUES (297, 'ntc_dd09f2q7kaz322ww97dphbey', NULL, 'external', 'backfilled', 1799395210174, 'old-system', NULL, NULL);
INSERT INTO events VALUES (298, 'ntc_dd09f2n2gxy22513xfebk524', NULL, 'pending', 'recorded', 1799395210239, 'backlog', NULL, NULL);
INSERT INTO events VALUES (299, 'ntc_dd09f2n2gxy22513xfebk524', 'pending', 'enqueued', 'published', 1799395570423, NULL, NULL, NULL);
INSERT INTO events VALUES (300, 'ntc_dd09f2n2gxy22513xfebk524', 'enqueued', 'processing', 'claimed', 1799395570529, NULL, NULL, NULL);
INSERT INTO events VALUES (301, 'ntc_dd09f2mh49zey5zb2xs3hbd5', 'enqueued', 'processing', 'claimed', 1799395570529, NULL, NULL, NULL);
INSERT INTO events VALUES (302, 'ntc_dd09f2mh49zey5zb2xs3hbd5', 'processing', 'dead_letter', 'letter_unreadable', 1799395570553, NULL, NULL, NULL);
INSERT INTO events VALUES (303, 'ntc_dd09f2n2gxy22513xfebk524', 'processing', 'sent', 'accepted', 1799395570585, NULL, NULL, NULL);
INSERT INTO events VALUES (304, 'ntc_dd09hwjgn1pewdc7cvggzdjq', 'enqueued', 'processing', 'claimed', 1799395570948, NULL, NULL, NULL);
INSERT INTO events VALUES (305, 'ntc_dd09hwjgn1pewdc7cvggzdjq', 'processing', 'sent', 'accepted', 1799395571004, NULL, NULL, NULL);
INSERT INTO events VALUES (306, 'rpt_dd09hwr457zjyv04qmeqf9jn', 'enqueued', 'processing', 'claimed', 1799395571337, NULL, NULL, NULL);
INSERT INTO events VALUES (307, 'rpt_dd09hwr457zjyv04qmeqf9jn', 'processing', 'sent', 'accepted', 1799395571409, NULL, NULL, NULL);
INSERT INTO events VALUES (308, 'rpt_dd09hwy9h169yhdvp2vhxs0t', 'enqueued', 'processing', 'claimed', 1799395571665, NULL, NULL, NULL);
INSERT INTO events VALUES (309, 'rpt_dd09hwy9h169yhdvp2vhxs0t', 'processing', 'unknown', 'disconnected', 1799395571738, NULL, NULL, NULL);
INSERT INTO events VALUES (310, 'drt_dd09hwxx858bcm9hw12fd3mt', NULL, 'pending', 'held', 1799395571945, NULL, NULL, NULL);
INSERT INTO events VALUES (311, 'drv_dd09hwtw21c9mwekcbmzybad', 'enqueued', 'processing', 'claimed', 1799395572132, NULL, NULL, NULL);
INSERT INTO events VALUES (312, 'plg_dd09hx50dw5spj1m8rrg25ta', 'enqueued', 'processing', 'claimed', 1799395572132, NULL, NULL, NULL);
INSERT INTO events VALUES (313, 'drv_dd09hwtw21c9mwekcbmzybad', 'processing', 'sent', 'accepted', 1799395572452, NULL, NULL, NULL);
INSERT INTO events VALUES (314, 'plg_dd09hx50dw5spj1m8rrg25ta', 'processing', 'sent', 'accepted', 1799395572452, NULL, NULL, NULL);
INSERT INTO events VALUES (315, 'dec_dd09hx40kvhntd5eh4nhb2dw', 'enqueued', 'processing', 'claimed', 1799395572573, NULL, NULL, NULL);
INSERT INTO events VALUES (316, 'inv_dd09hx0g843150pcwmc1efk0', 'enqueued', 'processing', 'claimed', 1799395572573, NULL, NULL, NULL);
INSERT INTO events VALUES (317, 'dec_dd09hx40kvhntd5eh4nhb2dw', 'processing', 'sent', 'accepted', 1799395572849, NULL, NULL, NULL);
INSERT INTO events VALUES (318, 'inv_dd09hx0g843150pcwmc1efk0', 'processing', 'sent', 'accepted', 1799395572849, NULL, NULL, NULL);
INSERT INTO events VALUES (319, 'ntc_dd09hx4vmnt11w1esex3p4wk', 'enqueued', 'processing', 'claimed', 1799395573117, NULL, NULL, NULL);
INSERT INTO events VALUES (320, 'ntc_dd09hx4vmnt11w1esex3p4wk', 'processing', 'sent', 'accepted', 1799395573166, NULL, NULL, NULL);
INSERT INTO events VALUES (321, 'ntc_dd09hxctdgahb4h09k76bagf', 'enqueued', 'processing', 'claimed', 1799395573664, NULL, NULL, NULL);
INSERT INTO events VALUES (322, 'ntc_dd09hxctdgahb4h09k76bagf', 'processing', 'sent', 'accepted', 1799395573721, NULL, NULL, NULL);
INSERT INTO events VALUES (323, 'cmp_dd09hx984pwepxka5r2vqbnm', 'enqueued', 'processing', 'claimed', 1799395574269, NULL, NULL, NULL);
INSERT INTO events VALUES (324, 'cmp_dd09hxc8bty23c3ascwsq33m', 'enqueued', 'processing', 'claimed', 1799395574269, NULL, NULL, NULL);
INSERT INTO events VALUES (325, 'ann_dd09hxj3jbxmr14zjan454y6', 'enqueued', 'processing', 'claimed', 1799395574269, NULL, NULL, NULL);
INSERT INTO events VALUES (326, 'rnw_dd09hxk1841ak0pr3gd08dxb', 'enqueued', 'processing', 'claimed', 1799395574269, NULL, NULL, NULL);
INSERT INTO events VALUES (327, 'cmp_dd09hx984pwepxka5r2vqbnm', 'processing', 'sent', 'accepted', 1799395574725, NULL, NULL, NULL);
INSERT INTO events VALUES (328, 'cmp_dd09hxc8bty23c3ascwsq33m', 'processing', 'sent', 'accepted', 1799395574725, NULL, NULL, NULL);
INSERT INTO events VALUES (329, 'ann_dd09hxj3jbxmr14zjan454y6', 'processing', 'sent', 'accepted', 1799395574725, NULL, NULL, NULL);
INSERT INTO events VALUES (330, 'rnw_dd09hxk1841ak0pr3gd08dxb', 'processing', 'sent', 'accepted', 1799395574725, NULL, NULL, NULL);
INSERT INTO events VALUES (331, 'ann_dd09hxj3jbxmr14zjan454y6', 'sent', 'sent', 'unsubscribed', 1799395575469, NULL, 'unsubscribed', NULL);
INSERT INTO events VALUES (332, 'ann_dd09hxs9hjhf8s7qwa9zgng4', 'enqueued', 'processing', 'claimed', 1799395575673, NULL, NULL, NULL);
INSERT INTO events VALUES (333, 'ann_dd09hxs9hjhf8s7qwa9zgng4', 'processing', 'suppressed', 'recipient_suppressed', 1799395575743, NULL, NULL, NULL);
INSERT INTO events VALUES (334, 'em_dd09hxsq5y2nvw9pm94ya3s9', 'pending', 'processing', 'claimed', 1799395575947, NULL, NULL, NULL);
INSERT INTO events VALUES (335, 'ntc_dd09hxrz3jpfssrkq3eqac62', 'enqueued', 'processing', 'claimed', 1799395576013, NULL, NULL, NULL);
INSERT INTO events VALUES (336, 'em_dd09hxrhthvtd9mk6evgxf9m', 'enqueued', 'processing', 'claimed', 1799395576013, NULL, NULL, NULL);
INSERT INTO events VALUES (337, 'em_dd09hxt7v8tev68tf2jgsdsx', 'enqueued', 'processing', 'claimed', 1799395576013, NULL, NULL, NULL);
INSERT INTO events VALUES (338, 'em_dd09hxsq5y2nvw9pm94ya3s9', 'processing', 'sent', 'accepted', 1799395576051, NULL, NULL, NULL);
INSERT INTO events VALUES (339, 'drt_dd09hy6f0j51ayv5vczxxm1s', NULL, 'pending', 'held', 1799395576091, NULL, NULL, NULL);
INSERT INTO events VALUES (340, 'ntc_dd09hxrz3jpfssrkq3eqac62', 'processing', 'sent', 'accepted', 1799395576414, NULL, NULL, NULL);
INSERT INTO events VALUES (341, 'em_dd09hxrhthvtd9mk6evgxf9m', 'processing', 'sent', 'accepted', 1799395576414, NULL, NULL, NULL);
INSERT INTO events VALUES (342, 'em_dd09hxt7v8tev68tf2jgsdsx', 'processing', 'sent', 'accepted', 1799395576414, NULL, NULL, NULL);
INSERT INTO events VALUES (343, 'plg_dd09hy7sdm26490dj6jjyb7n', 'enqueued', 'processing', 'claimed', 1799395576569, NULL, NULL, NULL);
INSERT INTO events VALUES (344, 'drv_dd09hy58s0c0jzdskhfr8csx', 'enqueued', 'processing', 'claimed', 1799395576569, NULL, NULL, NULL);
INSERT INTO events VALUES (345, 'inv_dd09hy2emw0httjdtmej1mrg', 'enqueued', 'processing', 'claimed', 1799395576569, NULL, NULL, NULL);
INSERT INTO events VALUES (346, 'plg_dd09hy7sdm26490dj6jjyb7n', 'processing', 'sent', 'accepted', 1799395577212, NULL, NULL, NULL);
INSERT INTO events VALUES (347, 'drv_dd09hy58s0c0jzdskhfr8csx', 'processing', 'sent', 'accepted', 1799395577212, NULL, NULL, NULL);
INSERT INTO events VALUES (348, 'inv_dd09hy2emw0httjdtmej1mrg', 'processing', 'sent', 'accepted', 1799395577212, NULL, NULL, NULL);
INSERT INTO events VALUES (349, 'rnw_dd09hy73qt9spc1sfdnfn4mv', 'enqueued', 'processing', 'claimed', 1799395577471, NULL, NULL, NULL);
INSERT INTO events VALUES (350, 'rnw_dd09hy73qt9spc1sfdnfn4mv', 'processing', 'sent', 'accepted', 1799395577552, NULL, NULL, NULL);
INSERT INTO events VALUES (351, 'em_dd09hye58s9m6psqnnxsd292', 'pending', 'processing', 'claimed', 1799395577724, NULL, NULL, NULL);
INSERT INTO events VALUES (352, 'ntc_dd09hy8c5692narb9s1bbwa4', 'enqueued', 'processing', 'claimed', 1799395577794, NULL, NULL, NULL);
INSERT INTO events VALUES (353, 'em_dd09hy81gpvs8wnsbm0wr51b', 'enqueued', 'processing', 'claimed', 1799395577794, NULL, NULL, NULL);
INSERT INTO events VALUES (354, 'em_dd09hy8zwhtya4wgkjqkcgm5', 'enqueued', 'processing', 'claimed', 1799395577794, NULL, NULL, NULL);
INSERT INTO events VALUES (355, 'em_dd09hye58s9m6psqnnxsd292', 'processing', 'sent', 'accepted', 1799395577849, NULL, NULL, NULL);
INSERT INTO events VALUES (356, 'drt_dd09hy89t5srdtwxdcxeytj5', NULL, 'pending', 'held', 1799395577861, NULL, NULL, NULL);
INSERT INTO events VALUES (357, 'ntc_dd09hy8c5692narb9s1bbwa4', 'processing', 'sent', 'accepted', 1799395578222, NULL, NULL, NULL);
INSERT INTO events VALUES (358, 'em_dd09hy81gpvs8wnsbm0wr51b', 'processing', 'sent', 'accepted', 1799395578222, NULL, NULL, NULL);
INSERT INTO events VALUES (359, 'em_dd09hy8zwhtya4wgkjqkcgm5', 'processing', 'sent', 'accepted', 1799395578222, NULL, NULL, NULL);
INSERT INTO events VALUES (360, 'plg_dd09hybsfy8y6kw3brc18cr5', 'enqueued', 'processing', 'claimed', 1799395578375, NULL, NULL, NULL);
INSERT INTO events VALUES (361, 'drv_dd09hybvz8gg9nb35kk1j6zj', 'enqueued', 'processing', 'claimed', 1799395578375, NULL, NULL, NULL);
INSERT INTO events VALUES (362, 'inv_dd09hyczc62rvrrs1vvxrzqz', 'enqueued', 'processing', 'claimed', 1799395578375, NULL, NULL, NULL);
INSERT INTO events VALUES (363, 'plg_dd09hybsfy8y6kw3brc18cr5', 'processing', 'sent', 'accepted', 1799395579016, NULL, NULL, NULL);
INSERT INTO events VALUES (364, 'drv_dd09hybvz8gg9nb35kk1j6zj', 'processing', 'sent', 'accepted', 1799395579016, NULL, NULL, NULL);
INSERT INTO events VALUES (365, 'inv_dd09hyczc62rvrrs1vvxrzqz', 'processing', 'sent', 'accepted', 1799395579016, NULL, NULL, NULL);
INSERT INTO events VALUES (366, 'rnw_dd09hyfbhxaj4z00vc3x0dda', 'enqueued', 'processing', 'claimed', 1799395579249, NULL, NULL, NULL);
INSERT INTO events VALUES (367, 'rnw_dd09hyfbhxaj4z00vc3x0dda', 'processing', 'sent', 'accepted', 1799395579323, NULL, NULL, NULL);
INSERT INTO events VALUES (368, 'em_dd09hyt6ycwsr2j0g643z07a', 'pending', 'processing', 'claimed', 1799395579529, NULL, NULL, NULL);
INSERT INTO events VALUES (369, 'ntc_dd09hyv82n17kegpb81y3er6', 'enqueued', 'processing', 'claimed', 1799395579601, NULL, NULL, NULL);
INSERT INTO events VALUES (370, 'em_dd09hyt1t5618xkksbpngf0d', 'enqueued', 'processing', 'claimed', 1799395579601, NULL, NULL, NULL);
INSERT INTO events VALUES (371, 'em_dd09hytr66q00n2kbbghks88', 'enqueued', 'processing', 'claimed', 1799395579601, NULL, NULL, NULL);
INSERT INTO events VALUES (372, 'em_dd09hyt6ycwsr2j0g643z07a', 'processing', 'sent', 'accepted', 1799395579628, NULL, NULL, NULL);
INSERT INTO events VALUES (373, 'drt_dd09hytrez0ee9nc5c4xjqd5', NULL, 'pending', 'held', 1799395579653, NULL, NULL, NULL);
INSERT INTO events VALUES (374, 'ntc_dd09hyv82n17kegpb81y3er6', 'processing', 'sent', 'accepted', 1799395579988, NULL, NULL, NULL);
INSERT INTO events VALUES (375, 'em_dd09hyt1t5618xkksbpngf0d', 'processing', 'sent', 'accepted', 1799395579988, NULL, NULL, NULL);
INSERT INTO events VALUES (376, 'em_dd09hytr66q00n2kbbghks88', 'processing', 'sent', 'accepted', 1799395579988, NULL, NULL, NULL);
INSERT INTO events VALUES (377, 'plg_dd09hysehrjhmtmbqggdx6hb', 'enqueued', 'processing', 'claimed', 1799395580151, NULL, NULL, NULL);
INSERT INTO events VALUES (378, 'drv_dd09hyxtdb8d1jgpza055man', 'enqueued', 'processing', 'claimed', 1799395580151, NULL, NULL, NULL);
INSERT INTO events VALUES (379, 'inv_dd09hyx6smxfhgabys0yxnfa', 'enqueued', 'processing', 'claimed', 1799395580151, NULL, NULL, NULL);
INSERT INTO events VALUES (380, 'plg_dd09hysehrjhmtmbqggdx6hb', 'processing', 'sent', 'accepted', 1799395581012, NULL, NULL, NULL);
INSERT INTO events VALUES (381, 'drv_dd09hyxtdb8d1jgpza055man', 'processing', 'sent', 'accepted', 1799395581012, NULL, NULL, NULL);
INSERT INTO events VALUES (382, 'inv_dd09hyx6smxfhgabys0yxnfa', 'processing', 'sent', 'accepted', 1799395581012, NULL, NULL, NULL);
INSERT INTO events VALUES (383, 'rnw_dd09hyrp5jh8dsg6kzkh3n76', 'enqueued', 'processing', 'claimed', 1799395581235, NULL, NULL, NULL);
INSERT INTO events VALUES (384, 'rnw_dd09hyrp5jh8dsg6kzkh3n76', 'processing', 'sent', 'accepted', 1799395581278, NULL, NULL, NULL);
INSERT INTO events VALUES (385, 'plg_dd09hze3p030eqcw3pj29kaj', 'enqueued', 'processing', 'claimed', 1799395581733, NULL, NULL, NULL);
INSERT INTO events VALUES (386, 'em_dd09hze435j20q5p13362w7c', 'enqueued', 'processing', 'claimed', 1799395581733, NULL, NULL, NULL);
INSERT INTO events VALUES (387, 'em_dd09hzc205rawrwdw5z7kccy', 'enqueued', 'processing', 'claimed', 1799395581733, NULL, NULL, NULL);
INSERT INTO events VALUES (388, 'em_dd09hzcps56wtmchc9kwfmxh', 'enqueued', 'processing', 'claimed', 1799395581785, NULL, NULL, NULL);
INSERT INTO events VALUES (389, 'ntc_dd09hz95t7s5dpbsarramg3m', NULL, 'pending', 'recorded', 1799395581989, NULL, NULL, NULL);
INSERT INTO events VALUES (390, 'ntc_dd09hz95t7s5dpbsarramg3m', 'pending', 'enqueued', 'published', 1799395582006, NULL, NULL, NULL);
INSERT INTO events VALUES (391, 'rpx_dd09hzjmb1emp2hjx9mh86dq', NULL, 'pending', 'recorded', 1799395582024, NULL, NULL, NULL);
INSERT INTO events VALUES (392, 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'dead_letter', 'canceled', 'replaced_by_copy', 1799395582024, NULL, NULL, NULL);
INSERT INTO events VALUES (393, 'rpx_dd09hzjmb1emp2hjx9mh86dq', 'pending', 'enqueued', 'published', 1799395582054, NULL, NULL, NULL);
INSERT INTO events VALUES (394, 'plg_dd09hze3p030eqcw3pj29kaj', 'processing', 'sent', 'accepted', 1799395583026, NULL, NULL, NULL);
INSERT INTO events VALUES (395, 'em_dd09hze435j20q5p13362w7c', 'processing', 'sent', 'accepted', 1799395583026, NULL, NULL, NULL);
INSERT INTO events VALUES (396, 'em_dd09hzc205rawrwdw5z7kccy', 'processing', 'sent', 'accepted', 1799395583026, NULL, NULL, NULL);
INSERT INTO events VALUES (397, 'em_dd09hzay7qadpr8ap5ftx8ms', 'enqueued', 'processing', 'claimed', 1799395583161, NULL, NULL, NULL);
INSERT INTO events VALUES (398, 'em_dd09hzfm0ske1ha408k8d2z2', 'enqueued', 'processing', 'claimed', 1799395583161, NULL, NULL, NULL);
INSERT INTO events VALUES (399, 'em_dd09hz8wpwq4jhjncgcbsbfz', 'enqueued', 'processing', 'claimed', 1799395583161, NULL, NULL, NULL);
INSERT INTO events VALUES (400, 'ntc_dd09hzf7g5mj0fsp3zfjk5nz', 'enqueued', 'processing', 'claimed', 1799395583161, NULL, NULL, NULL);
INSERT INTO events VALUES (401, 'ntc_dd09hz95t7s5dpbsarramg3m', 'enqueued', 'processing', 'claimed', 1799395583161, NULL, NULL, NULL);
INSERT INTO events VALUES (402, 'rpx_dd09hzjmb1emp2hjx9mh86dq', 'enqueued', 'processing', 'claimed', 1799395583161, NULL, NULL, NULL);
INSERT INTO events VALUES (403, 'em_dd09hzcps56wtmchc9kwfmxh', 'processing', 'sent', 'accepted', 1799395583212, NULL, NULL, NULL);
INSERT INTO events VALUES (404, 'em_dd09hzay7qadpr8ap5ftx8ms', 'processing', 'sent', 'accepted', 1799395584429, NULL, NULL, NULL);
INSERT INTO events VALUES (405, 'em_dd09hzfm0ske1ha408k8d2z2', 'processing', 'sent', 'accepted', 1799395584429, NULL, NULL, NULL);
INSERT INTO events VALUES (406, 'em_dd09hz8wpwq4jhjncgcbsbfz', 'processing', 'sent', 'accepted', 1799395584429, NULL, NULL, NULL);
INSERT INTO events VALUES (407, 'ntc_dd09hzf7g5mj0fsp3zfjk5nz', 'processing', 'sent', 'accepted', 1799395584429, NULL, NULL, NULL);
INSERT INTO events VALUES (408, 'ntc_dd09hz95t7s5dpbsarramg3m', 'processing', 'sent', 'accepted', 1799395584429, NULL, NULL, NULL);
INSERT INTO events VALUES (409, 'rpx_dd09hzjmb1emp2hjx9mh86dq', 'processing', 'sent', 'accepted', 1799395584429, NULL, NULL, NULL);
INSERT INTO events VALUES (410, 'em_dd09hyt6ycwsr2j0g643z07a', 'sent', 'sent', 'delivered', 1799395584732, NULL, 'delivered', 'msg_12');
INSERT INTO events VALUES (411, 'em_dd09hyt6ycwsr2j0g643z07a', 'sent', 'sent', 'delivery_delivered', 1799395584732, NULL, NULL, NULL);
INSERT INTO events VALUES (412, 'em_dd09hye58s9m6psqnnxsd292', 'sent', 'sent', 'clicked', 1799395584798, NULL, 'clicked', 'msg_13');
INSERT INTO events VALUES (413, 'em_dd09hye58s9m6psqnnxsd292', 'sent', 'sent', 'delivery_delivered', 1799395584798, NULL, NULL, NULL);
INSERT INTO events VALUES (414, 'rnw_dd09hyfbhxaj4z00vc3x0dda', 'sent', 'sent', 'clicked', 1799395584866, NULL, 'clicked', 'msg_14');
INSERT INTO events VALUES (415, 'rnw_dd09hyfbhxaj4z00vc3x0dda', 'sent', 'sent', 'delivery_delivered', 1799395584866, NULL, NULL, NULL);
INSERT INTO events VALUES (416, 'rpt_dd09j02tsfyqh5cp1gg2wn4p', 'enqueued', 'processing', 'claimed', 1799395585089, NULL, NULL, NULL);
INSERT INTO events VALUES (417, 'rpt_dd09j02tsfyqh5cp1gg2wn4p', 'processing', 'unknown', 'disconnected', 1799395585186, NULL, NULL, NULL);
INSERT INTO events VALUES (418, 'rpt_dd09j08gpkaerp76ynp8ze5j', 'enqueued', 'processing', 'claimed', 1799395585581, NULL, NULL, NULL);
INSERT INTO events VALUES (419, 'rpt_dd09j08gpkaerp76ynp8ze5j', 'processing', 'unknown', 'disconnected', 1799395585773, NULL, NULL, NULL);
INSERT INTO events VALUES (420, 'rpt_dd09j0p5qv567g0hhgr9nk8s', 'enqueued', 'processing', 'claimed', 1799395586195, NULL, NULL, NULL);
INSERT INTO events VALUES (421, 'rpt_dd09j0p5qv567g0hhgr9nk8s', 'processing', 'unknown', 'disconnected', 1799395586303, NULL, NULL, NULL);
INSERT INTO events VALUES (422, 'rpt_dd09j0j0ewfz2j9rjgz0txre', NULL, 'pending', 'sent_again', 1799395586544, NULL, NULL, NULL);
INSERT INTO events VALUES (423, 'rpt_dd09j02tsfyqh5cp1gg2wn4p', 'unknown', 'unknown', 'sent_again', 1799395586544, NULL, NULL, NULL);
INSERT INTO events VALUES (424, 'rpt_dd09j0j0ewfz2j9rjgz0txre', 'pending', 'enqueued', 'published', 1799395586556, NULL, NULL, NULL);
INSERT INTO events VALUES (425, 'rpt_dd09j0j0ewfz2j9rjgz0txre', 'enqueued', 'processing', 'claimed', 1799395586657, NULL, NULL, NULL);
INSERT INTO events VALUES (426, 'rpt_dd09j0j0ewfz2j9rjgz0txre', 'processing', 'unknown', 'disconnected', 1799395586712, NULL, NULL, NULL);
INSERT INTO events VALUES (427, 'rpt_dd09j0kmrz5z4s7jgxdh7f47', NULL, 'pending', 'sent_again', 1799395586954, NULL, NULL, NULL);
INSERT INTO events VALUES (428, 'rpt_dd09j0j0ewfz2j9rjgz0txre', 'unknown', 'unknown', 'sent_again', 1799395586954, NULL, NULL, NULL);
INSERT INTO events VALUES (429, 'rpt_dd09j0kmrz5z4s7jgxdh7f47', 'pending', 'enqueued', 'published', 1799395587013, NULL, NULL, NULL);
INSERT INTO events VALUES (430, 'rpt_dd09j0kmrz5z4s7jgxdh7f47', 'enqueued', 'processing', 'claimed', 1799395587125, NULL, NULL, NULL);
INSERT INTO events VALUES (431, 'rpt_dd09j0kmrz5z4s7jgxdh7f47', 'processing', 'sent', 'accepted', 1799395587219, NULL, NULL, NULL);
INSERT INTO events VALUES (432, 'rpt_dd09j0sze1fegtaab62jvk7x', NULL, 'pending', 'sent_again', 1799395587428, NULL, NULL, NULL);
INSERT INTO events VALUES (433, 'rpt_dd09j08gpkaerp76ynp8ze5j', 'unknown', 'unknown', 'sent_again', 1799395587428, NULL, NULL, NULL);
INSERT INTO events VALUES (434, 'rpt_dd09j0sze1fegtaab62jvk7x', 'pending', 'enqueued', 'published', 1799395587451, NULL, NULL, NULL);
INSERT INTO events VALUES (435, 'rpt_dd09j0sze1fegtaab62jvk7x', 'enqueued', 'processing', 'claimed', 1799395587561, NULL, NULL, NULL);
INSERT INTO events VALUES (436, 'rpt_dd09j0sze1fegtaab62jvk7x', 'processing', 'failed', 'validation_error', 1799395587725, NULL, NULL, NULL);
INSERT INTO events VALUES (437, 'rpx_dd09j12ht93xkajn3sepw6hf', NULL, 'pending', 'recorded', 1799395588153, NULL, NULL, NULL);
INSERT INTO events VALUES (438, 'rpx_dczvd33a00pejpmy5ag4epvq', 'dead_letter', 'canceled', 'replaced_by_copy', 1799395588153, NULL, NULL, NULL);
INSERT INTO events VALUES (439, 'rpx_dd09j12ht93xkajn3sepw6hf', 'pending', 'enqueued', 'published', 1799395588171, NULL, NULL, NULL);
INSERT INTO events VALUES (440, 'rpx_dd09j12ht93xkajn3sepw6hf', 'enqueued', 'processing', 'claimed', 1799395588273, NULL, NULL, NULL);
INSERT INTO events VALUES (441, 'rpx_dd09j12ht93xkajn3sepw6hf', 'processing', 'failed', 'validation_error', 1799395588363, NULL, NULL, NULL);
INSERT INTO events VALUES (442, 'rpx_dd09j104dp387axx3ny74mys', NULL, 'pending', 'recorded', 1799395588578, NULL, NULL, NULL);
INSERT INTO events VALUES (443, 'rpx_dd09j104dp387axx3ny74mys', 'pending', 'enqueued', 'published', 1799395588598, NULL, NULL, NULL);
INSERT INTO events VALUES (444, 'rpx_dd09j104dp387axx3ny74mys', 'enqueued', 'processing', 'claimed', 1799395588700, NULL, NULL, NULL);
INSERT INTO events VALUES (445, 'rpx_dd09j104dp387axx3ny74mys', 'processing', 'sent', 'accepted', 1799395588937, NULL, NULL, NULL);
INSERT INTO events VALUES (446, 'rpx_dd09j1bye3fs1jm27ndvmddm', 'enqueued', 'processing', 'claimed', 1799395589240, NULL, NULL, NULL);
INSERT INTO events VALUES (447, 'rpx_dd09j1bye3fs1jm27ndvmddm', 'processing', 'sent', 'accepted', 1799395589292, NULL, NULL, NULL);
INSERT INTO events VALUES (448, 'rpx_dd09j19xzqtam74ppxvvnf9v', 'enqueued', 'processing', 'claimed', 1799395589577, NULL, NULL, NULL);
INSERT INTO events VALUES (449, 'rpx_dd09j19xzqtam74ppxvvnf9v', 'processing', 'sent', 'accepted', 1799395589643, NULL, NULL, NULL);
INSERT INTO events VALUES (450, 'rpx_dd09j1b0fnaqgyh8sb86k1qv', 'pending', 'suppressed', 'recipient_limit', 1799395589761, NULL, NULL, NULL);
INSERT INTO events VALUES (451, 'rpx_dd09j19a38ysx585j2s6mvyh', 'enqueued', 'processing', 'claimed', 1799395589969, NULL, NULL, NULL);
INSERT INTO events VALUES (452, 'rpx_dd09j19a38ysx585j2s6mvyh', 'processing', 'sent', 'accepted', 1799395590017, NULL, NULL, NULL);
INSERT INTO events VALUES (453, 'em_dd09j1g1495p8v8g2cat6qdc', 'pending', 'processing', 'claimed', 1799395590266, NULL, NULL, NULL);
INSERT INTO events VALUES (454, 'em_dd09j1g1495p8v8g2cat6qdc', 'processing', 'sent', 'accepted', 1799395590337, NULL, NULL, NULL);
INSERT INTO events VALUES (455, 'em_dd09j1k4zxc0kq4w48jeexjc', 'pending', 'processing', 'claimed', 1799395590485, NULL, NULL, NULL);
INSERT INTO events VALUES (456, 'em_dd09j1k4zxc0kq4w48jeexjc', 'processing', 'sent', 'accepted', 1799395590566, NULL, NULL, NULL);
INSERT INTO events VALUES (457, 'em_dd09j1m59bx97x0bx14pwb8m', 'pending', 'retry', 'app_limit', 1799395590670, NULL, NULL, NULL);
INSERT INTO events VALUES (458, 'ntc_dd09j1gywf0jkqta2bgjgmez', 'pending', 'retry', 'app_limit', 1799395590737, NULL, NULL, NULL);
INSERT INTO events VALUES (459, 'inv_dd09j1m2tktbvswv6eed7b5q', 'enqueued', 'processing', 'claimed', 1799395590957, NULL, NULL, NULL);
INSERT INTO events VALUES (460, 'inv_dd09j1m2tktbvswv6eed7b5q', 'processing', 'retry', 'paused', 1799395590981, NULL, NULL, NULL);
INSERT INTO events VALUES (461, 'drt_dd09hwxx858bcm9hw12fd3mt', 'pending', 'enqueued', 'published', 1799399191186, NULL, NULL, NULL);
INSERT INTO events VALUES (462, 'drt_dd09hy6f0j51ayv5vczxxm1s', 'pending', 'enqueued', 'published', 1799399191186, NULL, NULL, NULL);
INSERT INTO events VALUES (463, 'drt_dd09hy89t5srdtwxdcxeytj5', 'pending', 'enqueued', 'published', 1799399191186, NULL, NULL, NULL);
INSERT INTO events VALUES (464, 'drt_dd09hytrez0ee9nc5c4xjqd5', 'pending', 'enqueued', 'published', 1799399191186, NULL, NULL, NULL);
INSERT INTO events VALUES (465, 'drt_dd09hwxx858bcm9hw12fd3mt', 'enqueued', 'processing', 'claimed', 1799399191293, NULL, NULL, NULL);
INSERT INTO events VALUES (466, 'drt_dd09hy6f0j51ayv5vczxxm1s', 'enqueued', 'processing', 'claimed', 1799399191293, NULL, NULL, NULL);
INSERT INTO events VALUES (467, 'drt_dd09hy89t5srdtwxdcxeytj5', 'enqueued', 'processing', 'claimed', 1799399191293, NULL, NULL, NULL);
INSERT INTO events VALUES (468, 'drt_dd09hytrez0ee9nc5c4xjqd5', 'enqueued', 'processing', 'claimed', 1799399191293, NULL, NULL, NULL);
INSERT INTO events VALUES (469, 'ntc_dd09j1st7xtcrvmmegbgktjw', 'enqueued', 'processing', 'claimed', 1799399191293, NULL, NULL, NULL);
INSERT INTO events VALUES (470, 'cmp_dd09j1tkr15p5tdz3fmpmwdb', 'enqueued', 'processing', 'claimed', 1799399191293, NULL, NULL, NULL);
INSERT INTO events VALUES (471, 'cmp_dd09j1r3m1y4hjch6x6pwqqm', 'enqueued', 'processing', 'claimed', 1799399191293, NULL, NULL, NULL);
INSERT INTO events VALUES (472, 'drt_dd09hwxx858bcm9hw12fd3mt', 'processing', 'retry', 'held', 1799399191347, NULL, NULL, NULL);
INSERT INTO events VALUES (473, 'drt_dd09hy6f0j51ayv5vczxxm1s', 'processing', 'retry', 'held', 1799399191347, NULL, NULL, NULL);
INSERT INTO events VALUES (474, 'drt_dd09hy89t5srdtwxdcxeytj5', 'processing', 'retry', 'held', 1799399191347, NULL, NULL, NULL);
INSERT INTO events VALUES (475, 'drt_dd09hytrez0ee9nc5c4xjqd5', 'processing', 'retry', 'held', 1799399191347, NULL, NULL, NULL);
INSERT INTO events VALUES (476, 'ntc_dd0ae68553b2h5rkmjx7anyt', 'enqueued', 'processing', 'claimed', 1799399193615, NULL, NULL, NULL);
INSERT INTO events VALUES (477, 'ntc_dd0ae6aqty79hngqjvj3rgk7', 'enqueued', 'processing', 'claimed', 1799399193615, NULL, NULL, NULL);
INSERT INTO events VALUES (478, 'ntc_dd0ae68553b2h5rkmjx7anyt', 'processing', 'retry', 'disconnected', 1799399193968, NULL, NULL, NULL);
INSERT INTO events VALUES (479, 'ntc_dd0ae6aqty79hngqjvj3rgk7', 'processing', 'retry', 'security_error', 1799399193968, NULL, NULL, NULL);
INSERT INTO events VALUES (480, 'em_dd0ae6gpvyyzdptvwvapp4gj', 'enqueued', 'processing', 'claimed', 1799399194166, NULL, NULL, NULL);
INSERT INTO events VALUES (481, 'em_dd0ae6gpvyyzdptvwvapp4gj', 'processing', 'retry', 'internal_server_error', 1799399194293, NULL, NULL, NULL);
INSERT INTO events VALUES (482, 'rpt_dd0ae6jfk60xbye72b2w3kjb', 'enqueued', 'processing', 'claimed', 1799399194580, NULL, NULL, NULL);
INSERT INTO events VALUES (483, 'rpt_dd0ae6jfk60xbye72b2w3kjb', 'processing', 'retry', 'paused', 1799399194715, NULL, NULL, NULL);
INSERT INTO events VALUES (484, 'rpt_dd0ah0twa244nde691qvhg2y', NULL, 'pending', 'sent_again', 1799399555737, NULL, NULL, NULL);
INSERT INTO events VALUES (485, 'rpt_dd09j0p5qv567g0hhgr9nk8s', 'unknown', 'unknown', 'sent_again', 1799399555737, NULL, NULL, NULL);
INSERT INTO events VALUES (486, 'rpx_dd0ah0z70d2zg7p8jhx79k6a', NULL, 'pending', 'recorded', 1799399555813, NULL, NULL, NULL);
INSERT INTO events VALUES (487, 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'dead_letter', 'canceled', 'replaced_by_copy', 1799399555813, NULL, NULL, NULL);
INSERT INTO events VALUES (488, 'ntc_dd0ah0xwt27f5c4693z7eyy9', 'enqueued', 'processing', 'claimed', 1799399556033, NULL, NULL, NULL);
INSERT INTO events VALUES (489, 'rpx_dd0ah1q8n04tv7p25b5gc1vq', 'enqueued', 'processing', 'claimed', 1799399558235, NULL, NULL, NULL);
INSERT INTO events VALUES (490, 'rpx_dd0ah1q8n04tv7p25b5gc1vq', 'processing', 'retry', 'refusal_unexplained', 1799399558350, NULL, NULL, NULL);
INSERT INTO events VALUES (491, 'rpx_dd0ah1q8n04tv7p25b5gc1vq', 'retry', 'retry', 'request_given_up', 1799399558350, NULL, NULL, NULL);
INSERT INTO events VALUES (492, 'rpx_dd0ah1mvygexyy66z9q3wdq7', 'enqueued', 'processing', 'claimed', 1799399558602, NULL, NULL, NULL);
INSERT INTO events VALUES (493, 'rpx_dd0ah1mvygexyy66z9q3wdq7', 'processing', 'retry', 'refusal_unexplained', 1799399558661, NULL, NULL, NULL);
INSERT INTO events VALUES (494, 'rpx_dd0ah1mvygexyy66z9q3wdq7', 'retry', 'retry', 'request_given_up', 1799399558661, NULL, NULL, NULL);
INSERT INTO events VALUES (495, 'rpx_dd0ah1h171m9ajk96cjg7x5d', 'enqueued', 'processing', 'claimed', 1799399558939, NULL, NULL, NULL);
INSERT INTO events VALUES (496, 'rpx_dd0ah1h171m9ajk96cjg7x5d', 'processing', 'retry', 'refusal_unexplained', 1799399559018, NULL, NULL, NULL);
INSERT INTO events VALUES (497, 'rpx_dd0ah1h171m9ajk96cjg7x5d', 'retry', 'retry', 'request_given_up', 1799399559018, NULL, NULL, NULL);
INSERT INTO events VALUES (498, 'ntc_dd0ah2f6zak0169rsrm3t1q6', 'enqueued', 'processing', 'claimed', 1799399561296, NULL, NULL, NULL);
INSERT INTO events VALUES (499, 'ntc_dd0ah2f6zak0169rsrm3t1q6', 'processing', 'retry', 'provider_down', 1799399561397, NULL, NULL, NULL);
INSERT INTO events VALUES (500, 'ntc_dd0ah2f6zak0169rsrm3t1q6', 'retry', 'retry', 'request_given_up', 1799399561397, NULL, NULL, NULL);
INSERT INTO events VALUES (501, 'ntc_dd0ah2f6zak0169rsrm3t1q6', 'retry', 'processing', 'claimed', 1799399562536, NULL, NULL, NULL);
INSERT INTO events VALUES (502, 'ntc_dd0ah2f6zak0169rsrm3t1q6', 'processing', 'sent', 'accepted', 1799399562626, NULL, NULL, NULL);

-- suppressions: recipient_hash, family, reason, until, lifted_at, created_at, fact_at, news_at, outbox_id, spares_from, complained_about
INSERT INTO suppressions VALUES ('19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'complained', NULL, NULL, 1799395209307, 1799395209304, 1799395209304, 'ntc_dd09f1nbjfxh9rp94qxn78kt', 0, 'notice');
INSERT INTO suppressions VALUES ('2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'manual', 1801987209644, 1799395209698, 1799395209649, 1799395209649, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'manual', 1801987209611, NULL, 1799395209618, 1799395209618, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'unsubscribed', NULL, NULL, 1799395575469, 1799395575469, NULL, 'ann_dd09hxj3jbxmr14zjan454y6', NULL, NULL);
INSERT INTO suppressions VALUES ('dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'bounced', NULL, NULL, 1799395209197, 1799395209194, 1799395209194, 'ntc_dd09f1naf5f5aq5yvfsd57z7', NULL, NULL);

-- pauses: scope, reason, until, strikes, probe_token, created_at, set_by, outbox_id, mail_probes_at
INSERT INTO pauses VALUES ('*', 'maintenance', 1799406764533, 1, NULL, 1799399564603, 'operator', NULL, NULL);
INSERT INTO pauses VALUES ('invitation', 'wrong_content', 1799413590794, 1, NULL, 1799395590798, 'operator', NULL, NULL);
INSERT INTO pauses VALUES ('provider:resend', 'invalid_api_key', 1799399621397, 1, NULL, 1799399561397, 'system', 'ntc_dd0ah2f6zak0169rsrm3t1q6', 1799399741386);
INSERT INTO pauses VALUES ('report', 'domain_not_verified', 1799399254715, 1, NULL, 1799399194715, 'system', 'rpt_dd0ae6jfk60xbye72b2w3kjb', 1799399374714);
INSERT INTO pauses VALUES ('report_test', 'refusal_unexplained', 1799399619018, 1, NULL, 1799399559018, 'system', 'rpx_dd0ah1h171m9ajk96cjg7x5d', 1799399739017);

-- pace: name, next_free_at
INSERT INTO pace VALUES ('resend', 1799399561490);
INSERT INTO pace VALUES ('cloudflare', 1799399562736);
INSERT INTO pace VALUES ('domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', 1799399562809);

-- parking: hash, source, reason, body, body_bytes, times, first_seen_at, last_seen_at, origin, state, closed_at
INSERT INTO parking VALUES ('23b3e56902b1bc7dd7f0566a787ee40ba9f735fe536550aaf4f0925c80785a2f', 'receipts', 'receipt_time_invalid', '', 239, 1, 1799337612799, 1799337612799, 'msg_1', 'replayed', 1799395205510);
INSERT INTO parking VALUES ('row-ntc_dd09f2mh49zey5zb2xs3hbd5', 'outbox', 'letter_unreadable', '', 0, 1, 1799395570553, 1799395570553, 'ntc_dd09f2mh49zey5zb2xs3hbd5', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-refused', 'letterbox', 'address_at_missing', '', 0, 1, 1799395573242, 1799395573242, 'letter-refused', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-discarded', 'letterbox', 'address_at_missing', '', 0, 1, 1799395573324, 1799395573324, 'letter-discarded', 'discarded', 1799395573454);
INSERT INTO parking VALUES ('box-letter-mended', 'letterbox', 'address_at_missing', '', 0, 1, 1799395573398, 1799395573398, 'letter-mended', 'replayed', 1799395573520);
INSERT INTO parking VALUES ('7edb72264a9479687ade70a6ca84e217b4df6ab97262b0fe472b1944db25406f', 'queue', 'envelope_unreadable', 'no envelope', 11, 1, 1799395573653, 1799395573653, NULL, 'parked', NULL);
INSERT INTO parking VALUES ('33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'queue', 'envelope_kind_unknown', '', 29, 1, 1799395573653, 1799395573653, NULL, 'discarded', 1799395573814);
INSERT INTO parking VALUES ('533081a77cbc47b78ebc358d8f109a4eeefb260abe1d39a759a1c37a8e224589', 'receipts', 'receipt_type_unknown', '{"type":"email.of_a_new_kind","created_at":"2027-01-08T08:06:13.866Z","data":{"email_id":"edec00a9-d0e6-4f83-abc1-155412304b18","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd09f1netmc46zf7bgjsh9q7"}}}', 233, 1, 1799395573874, 1799395573874, 'msg_10', 'parked', NULL);
INSERT INTO parking VALUES ('8a7d04eb3b29c5981f4c8a60c3ccf77b8026e5f690e715469b42d7bd4b1cdf96', 'receipts', 'receipt_time_invalid', '{"type":"email.delivered","created_at":"2027-01-09T14:06:13.920Z","data":{"email_id":"edec00a9-d0e6-4f83-abc1-155412304b18","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd09f1netmc46zf7bgjsh9q7"}}}', 229, 1, 1799395573931, 1799395573931, 'msg_11', 'parked', NULL);

-- relay_health: id, last_tick_at, published, settled, remaining, broker_error
INSERT INTO relay_health VALUES (1, 1799399191213, 7, 0, 0, NULL);

-- receipts: event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, outbox_id, processed_at, is_exact, details, is_refusal
INSERT INTO receipts VALUES ('msg_1', 'delivered', NULL, 1799445612789, 1799395205522, 'resend', 'main', '401e0671-01af-4158-9cf5-a3c098f70109', 'ntc_dctbm0deqxhgapg1qjqy9d9q', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 0, 'ntc_dctbm0deqxhgapg1qjqy9d9q', 1799395205522, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_12', 'delivered', NULL, 1799395584728, 1799395584732, 'resend', 'main', 'd1406a69-de72-4a8f-959e-07c74ce9587c', 'em_dd09hyt6ycwsr2j0g643z07a', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 0, 'em_dd09hyt6ycwsr2j0g643z07a', 1799395584732, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_13', 'clicked', NULL, 1799395584788, 1799395584798, 'resend', 'main', '8ca4b91d-813a-4a8e-a150-111941cdcbf5', 'em_dd09hye58s9m6psqnnxsd292', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 0, 'em_dd09hye58s9m6psqnnxsd292', 1799395584798, 0, '{"ipAddress":"192.0.2.1","link":"https://www.example.org/news","userAgent":"A browser"}', 0);
INSERT INTO receipts VALUES ('msg_14', 'clicked', NULL, 1799395584852, 1799395584866, 'resend', 'main', '3660b368-83b8-4bd1-b6bc-ec3beb855cbc', 'rnw_dd09hyfbhxaj4z00vc3x0dda', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 0, 'rnw_dd09hyfbhxaj4z00vc3x0dda', 1799395584866, 0, '{"link":"https://www.example.org/cancel/shop_renewal"}', 0);
INSERT INTO receipts VALUES ('msg_15', 'delivered', NULL, 1799399194921, 1799399194931, 'resend', 'main', '22a59b1c-a9d9-442b-bc58-96289955ee57', NULL, '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 0, NULL, NULL, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_2', 'scheduled', NULL, 1799395206908, 1799395206933, 'resend', 'main', 'd3c745a3-b50b-4fbf-ad3a-b21a90d2d334', 'ntc_dd09f1h049sen4v81agnbstc', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 0, 'ntc_dd09f1h049sen4v81agnbstc', 1799395206933, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_3', 'sent', NULL, 1799395208352, 1799395208361, 'resend', 'main', '682d4368-1846-4076-908b-9a81254ab068', 'ntc_dd09f1qjckmxfbm98x7ht2fx', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 0, 'ntc_dd09f1qjckmxfbm98x7ht2fx', 1799395208361, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_4', 'delayed', NULL, 1799395208512, 1799395208522, 'resend', 'main', '434d8fd0-d365-40bf-a441-0bb9a32ed2a4', 'ntc_dd09f1h40j3r1dy083nv68wn', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 0, 'ntc_dd09f1h40j3r1dy083nv68wn', 1799395208522, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_5', 'delivered', NULL, 1799395208632, 1799395208640, 'resend', 'main', 'f5e89968-d1af-4fb2-964d-e944a89cb4eb', 'ntc_dd09f1jrxnkx8m1jyvnz81nz', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 0, 'ntc_dd09f1jrxnkx8m1jyvnz81nz', 1799395208640, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_6', 'failed', NULL, 1799395208753, 1799395208762, 'resend', 'main', '6df3ff93-3884-4e2e-9e09-1158b0745beb', 'ntc_dd09f1pnb4p3n0ketm1zp0tb', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 0, 'ntc_dd09f1pnb4p3n0ketm1zp0tb', 1799395208762, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_7', 'suppressed', NULL, 1799395209021, 1799395209025, 'resend', 'main', 'a7305778-20b8-4ac5-ab60-827ef02bb262', 'ntc_dd09f1he2cxsm78awt55g9c6', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 0, 'ntc_dd09f1he2cxsm78awt55g9c6', 1799395209025, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_8', 'bounced', 'permanent', 1799395209194, 1799395209197, 'resend', 'main', 'e7add398-f91d-45d9-a48e-5444440c2e4d', 'ntc_dd09f1naf5f5aq5yvfsd57z7', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 0, 'ntc_dd09f1naf5f5aq5yvfsd57z7', 1799395209197, 0, '{"message":"no such mailbox","subType":"General"}', 0);
INSERT INTO receipts VALUES ('msg_9', 'complained', NULL, 1799395209304, 1799395209307, 'resend', 'main', '2f94c9aa-76d1-41ff-9d8b-e8229bbbc962', 'ntc_dd09f1nbjfxh9rp94qxn78kt', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 0, 'ntc_dd09f1nbjfxh9rp94qxn78kt', 1799395209307, 0, NULL, 0);

-- suppression_history: seq, recipient_hash, family, change, reason, until, outbox_id, at
INSERT INTO suppression_history VALUES (1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'suppressed', 'bounced', NULL, 'ntc_dd09f1naf5f5aq5yvfsd57z7', 1799395209197);
INSERT INTO suppression_history VALUES (2, '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'suppressed', 'complained', NULL, 'ntc_dd09f1nbjfxh9rp94qxn78kt', 1799395209307);
INSERT INTO suppression_history VALUES (3, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'suppressed', 'manual', 1801987209611, NULL, 1799395209618);
INSERT INTO suppression_history VALUES (4, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'suppressed', 'manual', 1801987209644, NULL, 1799395209649);
INSERT INTO suppression_history VALUES (5, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'lifted', 'manual', 1801987209644, NULL, 1799395209698);
INSERT INTO suppression_history VALUES (6, 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'suppressed', 'unsubscribed', NULL, 'ann_dd09hxj3jbxmr14zjan454y6', 1799395575469);

-- operator_log: seq, at, operator, action, subject, result, note, was, selection, chain
INSERT INTO operator_log VALUES (1, 1799337612875, '06e55b63', 'mail_sent_again', 'rpx_dczmc0jp4ebn3152307ar66g', 'same_address', NULL, 'dead_letter', NULL, 'c2952c94b253a5b7c5e45cd267db321470ae978202030db1c4b447d0aae635ee');
INSERT INTO operator_log VALUES (2, 1799395205510, '06e55b63', 'parking_replayed', '23b3e56902b1bc7dd7f0566a787ee40ba9f735fe536550aaf4f0925c80785a2f', 'replayed', 'its time has come', 'parked', NULL, 'c9266632ce78b8abe42ab3053dfdbf755ce7be914402437b4d217d04b3fc2f19');
INSERT INTO operator_log VALUES (3, 1799395205600, '06e55b63', 'unknown_resolve', 'ntc_dczmc0cmepy8ry0m10k0t63s', 'sent', 'seen at the provider', 'unknown', NULL, '50e6848b70936b1629200a134a2a04f52e3c15f0699b33447fd5bfa4cd6f0159');
INSERT INTO operator_log VALUES (4, 1799395205665, '06e55b63', 'unknown_resolve', 'cmp_dczmc0yaxbbmx2cqabpsc4eg', 'sent', 'seen at the provider', 'unknown', NULL, 'a6e038563870ddf452babae07e455e1c4bcc381baf20393bf24824174245a62c');
INSERT INTO operator_log VALUES (5, 1799395205737, '06e55b63', 'unknown_resolve', 'ntc_dczmc0m92d6dyzs6kbqevbhb', 'not_sent', 'seen at the provider', 'unknown', NULL, 'ffee56119693c75089e317c981b04e7b8844573f02bd4953f2eae2336e1733de');
INSERT INTO operator_log VALUES (6, 1799395205781, '06e55b63', 'unknown_resolve', 'ntc_dczmc0q2hv7e42dkcks6ctgj', 'send_again', 'seen at the provider', 'unknown', NULL, 'ceb5dd470e19851f2c24d5f6af43ed5526a54496da5b92c76b0808c769a18e0a');
INSERT INTO operator_log VALUES (7, 1799395209618, '06e55b63', 'recipient_suppressed', '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'asked by phone', NULL, NULL, '85b5b93b5419bf7358954f631b5b1f6bb52d4cb6b14357c4acc865198ac660de');
INSERT INTO operator_log VALUES (8, 1799395209649, '06e55b63', 'recipient_suppressed', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked by phone', NULL, NULL, '2cf31d7217e319a665cf9bfe21932cece12f43ec4b6069e5b15aa59a0cb78f87');
INSERT INTO operator_log VALUES (9, 1799395209698, '06e55b63', 'suppression_lifted', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked again', 'manual', NULL, 'b89c4cd884370c4de8d8b550cf90054c5c8a372b46a1bc04ec66b801507f8191');
INSERT INTO operator_log VALUES (10, 1799395571138, '06e55b63', 'person_forgotten', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'forgotten', 'asked by phone', NULL, NULL, '613692dcb9c8c74daf3deaf901f5a1ce24adb3bfb19b41ad4536c6efa574d8c1');
INSERT INTO operator_log VALUES (11, 1799395571877, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '07d1032050a60a80836d9a40e781c4bc3d4cdf7c644431a94248acbb889aeaf2');
INSERT INTO operator_log VALUES (12, 1799395573454, '06e55b63', 'parking_discarded', 'box-letter-discarded', 'discarded', 'not needed', 'parked', NULL, '53e26da6b508fe79ab2316076d4619c750b558fa57efab1ea82dbbf3ab4be5d5');
INSERT INTO operator_log VALUES (13, 1799395573485, '06e55b63', 'parking_replayed', 'box-letter-mended', 'read_again', NULL, 'parked', NULL, 'd88a54776ee4900959f09c3de7d7c575cf5f41ff4e2a1e4be60f00bc5c747d1a');
INSERT INTO operator_log VALUES (14, 1799395573814, '06e55b63', 'parking_discarded', '33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'discarded', 'it was a test', 'parked', NULL, 'f41d48c740e9cd3e75e8fdf6f7e28174ce47b2a291b9d29230758bc009a6308a');
INSERT INTO operator_log VALUES (15, 1799395581989, '06e55b63', 'mail_sent_again', 'ntc_dd09hy8c5692narb9s1bbwa4', 'other_address', NULL, 'sent', NULL, '7e284d5b72135c7b14771fc23cb364badebb7b587eb8895e02100cf4c5d4f787');
INSERT INTO operator_log VALUES (16, 1799395582024, '06e55b63', 'mail_sent_again', 'rpx_dczmc0jxx9cfk6dmh88f91bk', 'same_address', NULL, 'dead_letter', NULL, '473909046f3534035653efda2ac2658102050b436b681fab8a5f8336c94f2d96');
INSERT INTO operator_log VALUES (17, 1799395585394, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '19725526343dba660993401520f5e7427fe443a14586cd9248c2b9948904cd1e');
INSERT INTO operator_log VALUES (18, 1799395585982, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'df45a93bf13abd5118a9adc9381c0f73d31b2fa36e67bdd8058bba28fab4a05f');
INSERT INTO operator_log VALUES (19, 1799395586489, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'f56c3d2abfa9b1ad9f118bffa930f2efa7f3f1d8f855053d87c7b27d848c7d61');
INSERT INTO operator_log VALUES (20, 1799395586544, '06e55b63', 'unknown_resolve', 'rpt_dd09j02tsfyqh5cp1gg2wn4p', 'send_again', 'it has not arrived', 'unknown', NULL, '38c339f17f588ff5443279b114499f6ddaf303c1ee715f0b2c701b9f60c55f03');
INSERT INTO operator_log VALUES (21, 1799395586926, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'f24877254915cd8d77848d3668968d016e5b7e11d6086284e516e491e47211e4');
INSERT INTO operator_log VALUES (22, 1799395586954, '06e55b63', 'unknown_resolve', 'rpt_dd09j0j0ewfz2j9rjgz0txre', 'send_again', 'it has not arrived', 'unknown', NULL, 'db8702ff65441587fc6f652cb9dbe7186a14835e500a95e1b373eb9fc38efe18');
INSERT INTO operator_log VALUES (23, 1799395587428, '06e55b63', 'unknown_resolve', 'rpt_dd09j08gpkaerp76ynp8ze5j', 'send_again', 'it has not arrived', 'unknown', NULL, 'cb4abbcc3db8b140de38a31439d81d6f7029eb37a10a2ef8e96f67fb2f45f535');
INSERT INTO operator_log VALUES (24, 1799395588153, '06e55b63', 'mail_sent_again', 'rpx_dczvd33a00pejpmy5ag4epvq', 'same_address', NULL, 'dead_letter', NULL, '80515372907cca678158a77f578e8fbb118736be9d89f27369351408f487abc4');
INSERT INTO operator_log VALUES (25, 1799395588578, '06e55b63', 'mail_sent_again', 'rpx_dd09j12ht93xkajn3sepw6hf', 'same_address', NULL, 'failed', NULL, '9dccec3993be4421020b928734c4ac3276f5bc03a1bbbe9e414d5185ecf1ed98');
INSERT INTO operator_log VALUES (26, 1799395590798, '06e55b63', 'pause_set', 'invitation', 'wrong_content', 'a wrong link', NULL, '{"until":"2027-01-08T13:06:30.794Z"}', 'f3f44d443f63f8b655a1fb45e06338dbd3d6e115473a321064557385e5daeac1');
INSERT INTO operator_log VALUES (27, 1799399555737, '06e55b63', 'unknown_resolve', 'rpt_dd09j0p5qv567g0hhgr9nk8s', 'send_again', 'it has not arrived', 'unknown', NULL, NULL);
INSERT INTO operator_log VALUES (28, 1799399555813, '06e55b63', 'mail_sent_again', 'rpx_dczmc0ncqebbsqd37ctsvwsy', 'same_address', NULL, 'dead_letter', NULL, NULL);
INSERT INTO operator_log VALUES (29, 1799399564603, '06e55b63', 'pause_set', '*', 'maintenance', NULL, NULL, '{"until":"2027-01-08T11:12:44.533Z"}', NULL);
INSERT INTO operator_log VALUES (30, 1799399564643, '06e55b63', 'pause_set', '*', 'reputation', NULL, 'maintenance', '{"until":"2027-01-08T10:12:44.635Z"}', NULL);

-- letter_secrets: fact, outbox_id
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd09hxk1841ak0pr3gd08dxb');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd09hxk1841ak0pr3gd08dxb');
INSERT INTO letter_secrets VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'rnw_dd09hy1js6sk9xnvg8gcpd2d');
INSERT INTO letter_secrets VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'rnw_dd09hy1js6sk9xnvg8gcpd2d');
INSERT INTO letter_secrets VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'rnw_dd09hy73qt9spc1sfdnfn4mv');
INSERT INTO letter_secrets VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'rnw_dd09hy73qt9spc1sfdnfn4mv');
INSERT INTO letter_secrets VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'rnw_dd09hyfbhxaj4z00vc3x0dda');
INSERT INTO letter_secrets VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'rnw_dd09hyfbhxaj4z00vc3x0dda');
INSERT INTO letter_secrets VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'rnw_dd09hymkcsqtgg83zdcgx9y3');
INSERT INTO letter_secrets VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'rnw_dd09hymkcsqtgg83zdcgx9y3');
INSERT INTO letter_secrets VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO letter_secrets VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO letter_secrets VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO letter_secrets VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'rnw_dd09hyrp5jh8dsg6kzkh3n76');
INSERT INTO letter_secrets VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO letter_secrets VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO letter_secrets VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO letter_secrets VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'rnw_dd09hyzfby0srbxfwfky7d0r');
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd0ah0tyjb8vdwxf8rsf2ykj');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd0ah0tyjb8vdwxf8rsf2ykj');

-- replays: seq, request, batch, mode, fresh, known, changed, at
INSERT INTO replays VALUES (1, 'ntc_dd09f2q7kaz322ww97dphbey', 'old-system', 'backfill', 1, 0, 0, 1799395210174);
INSERT INTO replays VALUES (2, 'ntc_dd09f2n2gxy22513xfebk524', 'backlog', 'send', 1, 1, 0, 1799395210239);

-- tallies: name, family, value, request
INSERT INTO tallies VALUES ('duplicate', 'emails', 1, 'em_dd09hzfxjpksxgktzega45y5');
INSERT INTO tallies VALUES ('duplicate', 'notice', 2, 'ntc_dd09hzaend9v5gdwghvpjcv1');
INSERT INTO tallies VALUES ('expired', 'notice', 1, 'ntc_dd09f2m84wa99cch9yk5eemw');
INSERT INTO tallies VALUES ('suppressed', 'announcement', 1, 'ann_dd09hxs9hjhf8s7qwa9zgng4');
INSERT INTO tallies VALUES ('suppressed', 'notice', 1, 'ntc_dd09f2e7sathp8d4tw9s114r');
INSERT INTO tallies VALUES ('suppressed', 'report_test', 1, 'rpx_dd09j1b0fnaqgyh8sb86k1qv');

-- attachments: outbox_id, position, body, object
INSERT INTO attachments VALUES ('em_dd0ae6gpvyyzdptvwvapp4gj', 0, '{"filename":"large.txt","stored":{"bytes":65537,"key":"stored/em_dd0ae6gpvyyzdptvwvapp4gj/0","sha256":"ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"}}', 'stored/em_dd0ae6gpvyyzdptvwvapp4gj/0');
INSERT INTO attachments VALUES ('em_dd0ae6gpvyyzdptvwvapp4gj', 1, '{"content":"bm8gcGljdHVyZQ==","contentId":"logo","filename":"logo.png"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd09f0cq5g5egqkq4fcm6a8h', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd09hwr457zjyv04qmeqf9jn', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd09hwy9h169yhdvp2vhxs0t', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd0ae6jfk60xbye72b2w3kjb', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dczmc0jp4ebn3152307ar66g', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dczmc0jxx9cfk6dmh88f91bk', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dczmc0kvn3pvdgpbjxwkg21h', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dczmc0ncqebbsqd37ctsvwsy', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dczvd33a00pejpmy5ag4epvq', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd09hzjmb1emp2hjx9mh86dq', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd09j104dp387axx3ny74mys', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd09j12ht93xkajn3sepw6hf', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd0ah0r8tzk3qmwg4dxyympp', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd0ah0z70d2zg7p8jhx79k6a', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);

-- leads: email, name, organisation, phone, first_seen_at, last_seen_at
INSERT INTO leads VALUES ('demo-visitor@example.com', 'Ada', 'Example Ltd', '+49 30 1234', 1799395571945, 1799395571945);
INSERT INTO leads VALUES ('bare-demo@example.com', 'Ada', NULL, NULL, 1799395576091, 1799395576091);
INSERT INTO leads VALUES ('shop-demo@example.com', 'Ada', NULL, NULL, 1799395577861, 1799395577861);
INSERT INTO leads VALUES ('blog-demo@example.com', 'Ada', NULL, NULL, 1799395579653, 1799395579653);

-- form_submissions: id, form, email, fields, received_at, request
INSERT INTO form_submissions VALUES ('form-demo-visitor', 'demo_request', 'demo-visitor@example.com', '{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234"}', 1799395571945, 'req_pwcmgvs39jpj7xdch8gbzj7nkr');
INSERT INTO form_submissions VALUES ('form-pledged', 'pledge', 'pledged@example.com', '{"amount":"49.90","beneficiary":"The library","currency":"EUR","email":"pledged@example.com","name":"Ada"}', 1799395572060, 'req_1375005vbda3t9p9m6x3bf6fy8');
INSERT INTO form_submissions VALUES ('form-undecided', 'application', 'undecided@example.com', '{"email":"undecided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799395572105, 'req_7gw0zvq6d2zqww1tbc79facj8c');
INSERT INTO form_submissions VALUES ('form-decided', 'application', 'decided@example.com', '{"email":"decided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799395572148, 'req_5abzvqgbj3r98kkvzk77nqvne0');
INSERT INTO form_submissions VALUES ('form-bare-pledge', 'pledge', 'bare-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"bare-pledge@example.com","name":"Ada"}', 1799395576015, 'req_yak5kbs2tyfssrmkpy1bx17t70');
INSERT INTO form_submissions VALUES ('form-bare-demo', 'demo_request', 'bare-demo@example.com', '{"email":"bare-demo@example.com","name":"Ada"}', 1799395576091, 'req_1qpzwxr7ka1ptk0dn6hh22fcec');
INSERT INTO form_submissions VALUES ('form-shop-pledge', 'pledge', 'shop-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"shop-pledge@example.com","name":"Ada"}', 1799395577810, 'req_9szzmke5wfd1d3s93tbehms5j0');
INSERT INTO form_submissions VALUES ('form-shop-demo', 'demo_request', 'shop-demo@example.com', '{"email":"shop-demo@example.com","name":"Ada"}', 1799395577861, 'req_6n6ntt29vyghsv23dsa75bspmg');
INSERT INTO form_submissions VALUES ('form-blog-pledge', 'pledge', 'blog-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"blog-pledge@example.com","name":"Ada"}', 1799395579593, 'req_sdyw5w4b67yc8trhw34weqt6mw');
INSERT INTO form_submissions VALUES ('form-blog-demo', 'demo_request', 'blog-demo@example.com', '{"email":"blog-demo@example.com","name":"Ada"}', 1799395579653, 'req_7q6mte24zqhzg9tdjm7y2p9p1w');
INSERT INTO form_submissions VALUES ('form-page-pledge', 'pledge', 'page-pledge@example.com', '{"amount":"7","beneficiary":"The library","currency":"EUR","email":"page-pledge@example.com","name":"Ada"}', 1799395581605, 'req_xb1aapy34m289bnd4dkajr86v0');

-- applications: seq, id, email, name, programme, message, received_at, decision, round, decided_at, outbox_id
INSERT INTO applications VALUES (1, 'form-undecided', 'undecided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799395572105, NULL, 0, NULL, NULL);
INSERT INTO applications VALUES (2, 'form-decided', 'decided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799395572148, 'accepted', 1, 1799395572283, 'dec_dd09hx40kvhntd5eh4nhb2dw');

-- invitations: seq, id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id
INSERT INTO invitations VALUES (1, 'cf2b536d11276de05a2749f0d649d19c', 'programme-invited', 'Mentoring', 'invited@example.com', 'Ada', 'Grace', 1799395572322, 'inv_dd09hx0g843150pcwmc1efk0');
INSERT INTO invitations VALUES (2, '862bf418b2435085cfc904cd28a4bd88', 'bare_programme', 'Mentoring', 'bare-invited@example.com', NULL, 'Grace', 1799395576138, 'inv_dd09hy2emw0httjdtmej1mrg');
INSERT INTO invitations VALUES (3, '21ccff8237e0d671b765e1cd64535e10', 'shop_programme', 'Mentoring', 'shop-invited@example.com', NULL, 'Grace', 1799395577925, 'inv_dd09hyczc62rvrrs1vvxrzqz');
INSERT INTO invitations VALUES (4, '0b7118b06fad9793602ec7b20be89ab3', 'blog/blog_programme', 'Mentoring', 'blog-invited@example.com', NULL, 'Grace', 1799395579766, 'inv_dd09hyx6smxfhgabys0yxnfa');
INSERT INTO invitations VALUES (5, 'a1f992b708f1e4072310d69c3f26b0fc', 'programme-in_paused_family', 'Mentoring', 'in-paused-family@example.com', 'Ada', 'Grace', 1799395590822, 'inv_dd09j1m2tktbvswv6eed7b5q');

-- pledges: id, email, name, amount, currency, beneficiary, recorded_at, outbox_id
INSERT INTO pledges VALUES ('form-pledged', 'pledged@example.com', 'Ada', '49.90', 'EUR', 'The library', 1799395572060, 'plg_dd09hx50dw5spj1m8rrg25ta');
INSERT INTO pledges VALUES ('form-bare-pledge', 'bare-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799395576015, 'plg_dd09hy7sdm26490dj6jjyb7n');
INSERT INTO pledges VALUES ('form-shop-pledge', 'shop-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799395577810, 'plg_dd09hybsfy8y6kw3brc18cr5');
INSERT INTO pledges VALUES ('form-blog-pledge', 'blog-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799395579593, 'plg_dd09hysehrjhmtmbqggdx6hb');
INSERT INTO pledges VALUES ('form-page-pledge', 'page-pledge@example.com', 'Ada', '7', 'EUR', 'The library', 1799395581605, 'plg_dd09hze3p030eqcw3pj29kaj');

-- letterbox: seq, id, intent, created_at, closed_at, outbox_id, secret, refused, edits
INSERT INTO letterbox VALUES (1, 'letter-adopted', '', 1799395572941, 1799395572967, 'ntc_dd09hx4vmnt11w1esex3p4wk', NULL, NULL, 0);
INSERT INTO letterbox VALUES (2, 'letter-refused', '{"family":"notice","idempotencyKey":"letter_refused","to":"nobody","content":{"subject":"The mail \"letter_refused\"","text":"Good news."}}', 1799395573213, 1799395573242, NULL, NULL, 'address_at_missing', 0);
INSERT INTO letterbox VALUES (3, 'letter-discarded', '', 1799395573289, 1799395573324, NULL, NULL, 'address_at_missing', 1);
INSERT INTO letterbox VALUES (4, 'letter-mended', '', 1799395573361, 1799395573520, 'ntc_dd09hxctdgahb4h09k76bagf', NULL, NULL, 1);
INSERT INTO letterbox VALUES (5, 'letter-waiting', '{"family":"notice","idempotencyKey":"letter_waiting","to":"letter-waiting@example.com","content":{"subject":"The mail \"letter_waiting\"","text":"Good news."}}', 1799399564675, NULL, NULL, NULL, NULL, 0);

-- alarms: code, figure, since, seen_at, told_at, told_figure, unheard, apps
INSERT INTO alarms VALUES ('dead_letters', 3, 1799344813341, 1799399191213, 1799344813341, 3, 2, NULL);
INSERT INTO alarms VALUES ('outcomes_unknown', 4, 1799395204877, 1799399191213, 1799395585290, 4, 2, NULL);
INSERT INTO alarms VALUES ('mails_dropped', 1, 1799395570456, 1799399191213, 1799395570456, 1, 2, NULL);
INSERT INTO alarms VALUES ('input_parked', 4, 1799395574189, 1799399191213, 1799395574189, 4, 2, NULL);
INSERT INTO alarms VALUES ('rows_late', 3600162, 1799399191213, 1799399191213, 1799399191213, 3600162, 2, NULL);
INSERT INTO alarms VALUES ('app_limit_near', 1, 1799399191213, 1799399191213, 1799399191213, 1, 2, 'capped');
INSERT INTO alarms VALUES ('app_limit', 1, 1799399191213, 1799399191213, 1799399191213, 1, 2, NULL);
INSERT INTO alarms VALUES ('webhook_fails', 9, 1799399191213, 1799399191213, 1799399191213, 9, 2, NULL);
INSERT INTO alarms VALUES ('sending_paused', 1, 1799399194715, 1799399194715, 1799399194715, 1, 2, NULL);

-- reconciliations: day, at, recorded, counted, sent, heard, strays, owed, accepted
INSERT INTO reconciliations VALUES (1799193600000, 1799308801710, 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799280000000, 1799395204474, 15, 15, 0, 0, 0, 6, NULL);

-- pauses_behind: scope, reason, until, created_at
INSERT INTO pauses_behind VALUES ('*', 'reputation', 1799403164635, 1799399564643);

-- operator_orders: id, at, changes
INSERT INTO operator_orders VALUES ('copy-of-a-dead-letter', 1799395582017, 2869);
INSERT INTO operator_orders VALUES ('copy-of-a-sent-mail', 1799395581977, 2859);
INSERT INTO operator_orders VALUES ('copy_dead', 1799337612831, 727);
INSERT INTO operator_orders VALUES ('copy_failed', 1799395588150, 3289);
INSERT INTO operator_orders VALUES ('copy_of_copy', 1799395588570, 3336);
INSERT INTO operator_orders VALUES ('copy_waiting', 1799399555791, 3809);
INSERT INTO operator_orders VALUES ('pause-invitations', 1799395590798, 3533);

-- samples: at, seen_at, late_ms, sent
INSERT INTO samples VALUES (1799308800000, 1799308804341, 2417, 0);
INSERT INTO samples VALUES (1799316000000, 1799316004574, 7202650, 0);
INSERT INTO samples VALUES (1799323200000, 1799323206527, 14404603, 0);
INSERT INTO samples VALUES (1799330400000, 1799330408569, 21606645, 0);
INSERT INTO samples VALUES (1799337600000, 1799337610785, 28808861, 0);
INSERT INTO samples VALUES (1799344800000, 1799344813341, 36011417, 0);
INSERT INTO samples VALUES (1799352000000, 1799352014751, 43212827, 0);
INSERT INTO samples VALUES (1799359200000, 1799359216120, 50414196, 0);
INSERT INTO samples VALUES (1799366400000, 1799366417239, 57615315, 0);
INSERT INTO samples VALUES (1799395200000, 1799395588462, 86402550, 62);
INSERT INTO samples VALUES (1799398800000, 1799399191213, 3600162, 0);

-- provider_requests: id, mails, body, created_at
INSERT INTO provider_requests VALUES ('sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown@example.com","subject":"The mail \"unknown\"","text":"Good news.","headers":{"Message-ID":"<ntc_dczmc0d0mb9yejvxc04jtej6.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dczmc0d0mb9yejvxc04jtej6"}]}', 1799308802150);
INSERT INTO provider_requests VALUES ('sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient@example.com","subject":"The report \"dead_recipient\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dczmc0kvn3pvdgpbjxwkg21h.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dczmc0kvn3pvdgpbjxwkg21h"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799308802878);
INSERT INTO provider_requests VALUES ('sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown-then-sent-again@example.com","subject":"The mail \"unknown_then_sent_again\"","text":"Good news.","headers":{"Message-ID":"<ntc_dczmc0q2hv7e42dkcks6ctgj.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dczmc0q2hv7e42dkcks6ctgj"}]}', 1799308802878);
INSERT INTO provider_requests VALUES ('bat_chtrczmk12c7ndy41mv58xet7g', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dczmc0yaxbbmx2cqabpsc4eg.v8ZqvxIw9RlwOvBMVxGO4Q>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dczmc0yaxbbmx2cqabpsc4eg.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dczmc0yaxbbmx2cqabpsc4eg"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dczmc0v2dnkjx460g1sej125.LJyXAOofBicR3EwXYB5svA>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dczmc0v2dnkjx460g1sej125.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dczmc0v2dnkjx460g1sej125"}]}]', 1799308804076);
INSERT INTO provider_requests VALUES ('sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-unknown@example.com","subject":"The report \"bound_unknown\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd09hwy9h169yhdvp2vhxs0t.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799395571687);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd09j02tsfyqh5cp1gg2wn4p.stored"}}', 1799395585140);
INSERT INTO provider_requests VALUES ('sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-failed@example.com","subject":"The mail \"chain_to_failed\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd09j08gpkaerp76ynp8ze5j.stored"}}', 1799395585673);
INSERT INTO provider_requests VALUES ('sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-waiting@example.com","subject":"The mail \"chain_to_waiting\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd09j0p5qv567g0hhgr9nk8s.stored"}}', 1799395586245);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd09j0j0ewfz2j9rjgz0txre.stored"}}', 1799395586681);
INSERT INTO provider_requests VALUES ('sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-alone@example.com","subject":"The mail \"frozen_alone\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd09j1st7xtcrvmmegbgktjw.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd09j1st7xtcrvmmegbgktjw"}]}', 1799399191347);
INSERT INTO provider_requests VALUES ('bat_zs7t983r8m9hpxzm95j8vzqdgm', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd09j1tkr15p5tdz3fmpmwdb.D_xUbm3Of41Gvy3e-5e0vg>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd09j1tkr15p5tdz3fmpmwdb.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd09j1tkr15p5tdz3fmpmwdb"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd09j1r3m1y4hjch6x6pwqqm.Wp4H-GWHf9L4JiKRL54i8w>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd09j1r3m1y4hjch6x6pwqqm.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd09j1r3m1y4hjch6x6pwqqm"}]}]', 1799399191347);
INSERT INTO provider_requests VALUES ('sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"answer-lost@example.com","subject":"The mail \"answer_lost\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd0ae68553b2h5rkmjx7anyt.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd0ae68553b2h5rkmjx7anyt"}]}', 1799399193701);
INSERT INTO provider_requests VALUES ('sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"retry@example.com","subject":"The mail \"retry\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd0ae6aqty79hngqjvj3rgk7.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd0ae6aqty79hngqjvj3rgk7"}]}', 1799399193701);
INSERT INTO provider_requests VALUES ('sealpost-em_dd0ae6gpvyyzdptvwvapp4gj-0', 1, '{"from":"mail@example.org","to":"large-file@example.com","subject":"The mail \"large_file\"","text":"Good news.","headers":{"Message-ID":"<em_dd0ae6gpvyyzdptvwvapp4gj.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"em_dd0ae6gpvyyzdptvwvapp4gj"}],"attachments":[{"filename":"large.txt","content":"\u0000file stored/em_dd0ae6gpvyyzdptvwvapp4gj/0 65537 ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"},{"filename":"logo.png","content_id":"logo","content":"bm8gcGljdHVyZQ=="}]}', 1799399194219);
INSERT INTO provider_requests VALUES ('sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-frozen@example.com","subject":"The report \"bound_frozen\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd0ae6jfk60xbye72b2w3kjb.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799399194644);

-- outbox_recipients: outbox_id, position, is_to, recipient_hash, domain_hash
INSERT INTO outbox_recipients VALUES ('ntc_dd09hzf7g5mj0fsp3zfjk5nz', 0, 1, '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd09hzf7g5mj0fsp3zfjk5nz', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd09hzf7g5mj0fsp3zfjk5nz', 2, 0, '21591367110f2b6c39ddb7ea607801b197b5f3624c7349a379ccdd87679ec0dc', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd09hzf7g5mj0fsp3zfjk5nz', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd09hzf7g5mj0fsp3zfjk5nz', 4, 0, '4560af80348976fcabc4a110a566762daeb7119defebcce404cd49a7398cbc1d', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd0ah0vvst57kes7gj3e7j91', 0, 1, 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd0ah0vvst57kes7gj3e7j91', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd0ah0vvst57kes7gj3e7j91', 2, 0, '9da23ecc146941501036eac655ca5eba0d15145e7a52cc69d2602799e2f9b74c', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd0ah0vvst57kes7gj3e7j91', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd0ah0vvst57kes7gj3e7j91', 4, 0, 'bb2324affc804f8e0abf78d7955180730d70f5f7c3dec5aee7197286c21f3637', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j19a38ysx585j2s6mvyh', 0, 1, '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j19a38ysx585j2s6mvyh', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j19xzqtam74ppxvvnf9v', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j19xzqtam74ppxvvnf9v', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j1b0fnaqgyh8sb86k1qv', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j1b0fnaqgyh8sb86k1qv', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j1bye3fs1jm27ndvmddm', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j1bye3fs1jm27ndvmddm', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j1hbwfyw1zkspwgv1y4g', 0, 1, '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd09j1hbwfyw1zkspwgv1y4g', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');

-- outbox_feed: id, kept_after, webhook_after, webhook_since
INSERT INTO outbox_feed VALUES (1, 2, 502, 1798617302158);

-- outbox_deliveries: event_seq, endpoint, since, tries, next_try_at, lease_token, last_error
INSERT INTO outbox_deliveries VALUES (372, 'blog', 1799395579725, 4, 1799399620035, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (374, 'blog', 1799395580005, 4, 1799399605318, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (375, 'blog', 1799395580005, 4, 1799399617293, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (376, 'blog', 1799395580005, 4, 1799399631456, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (380, 'blog', 1799395581037, 4, 1799399623546, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (381, 'blog', 1799395581037, 4, 1799399618018, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (382, 'blog', 1799395581037, 4, 1799399631366, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (384, 'blog', 1799395581301, 4, 1799399610385, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (410, 'blog', 1799395584754, 3, 1799399584101, NULL, 'http_500');

-- outbox_rates: day, family, sent, delivered, bounced, complained, timed, waited_ms, in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d
INSERT INTO outbox_rates VALUES (-1, 'announcement', 1, 0, 0, 0, 1, 683, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'application_decision', 1, 0, 0, 0, 1, 566, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'campaign', 3, 0, 0, 0, 2, 1534, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'demo_request_visitor', 4, 0, 0, 0, 4, 4142, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'emails', 18, 2, 0, 0, 18, 15761, 5, 12, 12, 15, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (-1, 'invitation', 4, 0, 0, 0, 4, 3938, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'notice', 22, 3, 1, 1, 21, 381811, 4, 6, 11, 18, 20, 20, 20, 20, 21, 21);
INSERT INTO outbox_rates VALUES (-1, 'pledge_receipt', 5, 0, 0, 0, 5, 5635, 0, 1, 1, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (-1, 'renewal_notice', 4, 1, 0, 0, 4, 4809, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'report', 2, 0, 0, 0, 2, 483, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'report_test', 5, 0, 0, 0, 5, 3331, 3, 4, 4, 4, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20817, 'notice', 1, 1, 0, 0, 1, 303, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20826, 'announcement', 1, 0, 0, 0, 1, 683, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20826, 'application_decision', 1, 0, 0, 0, 1, 566, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20826, 'campaign', 3, 0, 0, 0, 2, 1534, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20826, 'demo_request_visitor', 4, 0, 0, 0, 4, 4142, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20826, 'emails', 18, 2, 0, 0, 18, 15761, 5, 12, 12, 15, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (20826, 'invitation', 4, 0, 0, 0, 4, 3938, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20826, 'notice', 21, 2, 1, 1, 20, 381508, 4, 5, 10, 17, 19, 19, 19, 19, 20, 20);
INSERT INTO outbox_rates VALUES (20826, 'pledge_receipt', 5, 0, 0, 0, 5, 5635, 0, 1, 1, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20826, 'renewal_notice', 4, 1, 0, 0, 4, 4809, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20826, 'report', 2, 0, 0, 0, 2, 483, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20826, 'report_test', 5, 0, 0, 0, 5, 3331, 3, 4, 4, 4, 5, 5, 5, 5, 5, 5);

-- outbox_rates_position: id, counted
INSERT INTO outbox_rates_position VALUES (1, 464);

-- outbox_refusals: app, code, count, first_at, last_at
INSERT INTO outbox_refusals VALUES ('shop', 'address_at_missing', 1, 1799395581729, 1799395581729);
INSERT INTO outbox_refusals VALUES ('store', 'sender_not_allowed', 1, 1799395581697, 1799395581697);

-- outbox_backup: id, reading, read_at, read_until, closed_by, loading, triggers, restored, moves
INSERT INTO outbox_backup VALUES (1, NULL, NULL, NULL, NULL, NULL, NULL, '[]', '[]');

-- outbox_streaks: provider, since, recipients
INSERT INTO outbox_streaks VALUES ('resend', 1799399558341, '["e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414","bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a","0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6"]');

-- outbox_recipient_counts: outbox_id, recipient_hash, family, due_at, stopped_at
INSERT INTO outbox_recipient_counts VALUES ('rpx_dczmc0jp4ebn3152307ar66g', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'report_test', 1799308802241, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dczmc0jxx9cfk6dmh88f91bk', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'report_test', 1799308802194, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dczmc0kvn3pvdgpbjxwkg21h', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'report_test', 1799308802111, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dczmc0ncqebbsqd37ctsvwsy', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'report_test', 1799308802283, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j19a38ysx585j2s6mvyh', '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'report_test', 1799395589841, 1799395589841);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j19a38ysx585j2s6mvyh', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'report_test', 1799395589841, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j19xzqtam74ppxvvnf9v', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799395589439, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j19xzqtam74ppxvvnf9v', '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'report_test', 1799395589439, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j1b0fnaqgyh8sb86k1qv', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799395589761, 1799395589761);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j1b0fnaqgyh8sb86k1qv', '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'report_test', 1799395589761, 1799395589761);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j1bye3fs1jm27ndvmddm', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799395589105, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j1bye3fs1jm27ndvmddm', '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'report_test', 1799395589105, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j1hbwfyw1zkspwgv1y4g', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'report_test', 1799431589085, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd09j1hbwfyw1zkspwgv1y4g', '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'report_test', 1799431589085, 1799395590174);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd0ah0r8tzk3qmwg4dxyympp', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'report_test', 1799399555220, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd0ah1h171m9ajk96cjg7x5d', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'report_test', 1799399558799, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd0ah1mvygexyy66z9q3wdq7', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'report_test', 1799399558478, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd0ah1q8n04tv7p25b5gc1vq', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'report_test', 1799399558069, NULL);

-- outbox_daily_counts: kind, day, name, used
INSERT INTO outbox_daily_counts VALUES ('app', 20826, '5a194219', 2);
INSERT INTO outbox_daily_counts VALUES ('app', 20826, 'capped', 2);
INSERT INTO outbox_daily_counts VALUES ('mail', 20826, 'em_dd09j1g1495p8v8g2cat6qdc', 0);
INSERT INTO outbox_daily_counts VALUES ('mail', 20826, 'em_dd09j1k4zxc0kq4w48jeexjc', 1);

-- sqlite_sequence: name, seq
INSERT INTO sqlite_sequence VALUES ('events', 502);
INSERT INTO sqlite_sequence VALUES ('suppression_history', 6);
INSERT INTO sqlite_sequence VALUES ('outbox', 130);
INSERT INTO sqlite_sequence VALUES ('operator_log', 30);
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
CREATE TRIGGER outbox_moved AFTER UPDATE OF status, claim_token, next_attempt_at ON outbox
WHEN (OLD.status <> NEW.status AND OLD.published_at IS NEW.published_at)
  OR OLD.claim_token IS NOT NEW.claim_token
  OR OLD.next_attempt_at IS NOT NEW.next_attempt_at
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at)
  VALUES (NEW.id, OLD.status, NEW.status, NEW.cause, NEW.updated_at);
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
CREATE INDEX outbox_app_limit ON outbox (app || coalesce(app_tokens, ''), priority, seq)
  WHERE status = 'retry' AND cause = 'app_limit';
CREATE VIEW outbox_over_limit AS SELECT app || coalesce(app_tokens, '') AS owner, priority, seq, id, family, created_at
  FROM outbox WHERE status = 'retry' AND cause = 'app_limit';
CREATE TRIGGER outbox_owed_again AFTER UPDATE OF cause ON outbox
WHEN NEW.relay_at IS NOT NULL AND (OLD.relay_at IS NULL OR (OLD.cause IN ('held', 'paused', 'outside_hours', 'app_limit')
  AND NEW.cause NOT IN ('held', 'paused', 'outside_hours', 'app_limit')))
BEGIN
  UPDATE outbox SET kept_until = NEW.updated_at WHERE seq = NEW.seq;
END;
