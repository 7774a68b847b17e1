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
  CONSTRAINT members_have_a_place CHECK ((request_position IS NULL) = (request_id IS NULL)), goes_alone INTEGER NOT NULL DEFAULT 0 CHECK (goes_alone IN (0, 1)), called_off_at INTEGER, claims_before INTEGER NOT NULL DEFAULT 0, kept_until INTEGER NOT NULL DEFAULT 0, app TEXT, via_emails INTEGER NOT NULL DEFAULT 0, batch_of TEXT, left_out TEXT, copy_of TEXT, app_tokens TEXT, search_text TEXT, published_at INTEGER, refusals TEXT, first_copy_provider TEXT, standalone_request TEXT, first_id TEXT, id_status TEXT, held_by TEXT, quota_turn_at INTEGER, fault TEXT, failing_since INTEGER,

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
  error TEXT, provider_message_id TEXT, ruled_out_at INTEGER, request_id TEXT, reply TEXT, provider TEXT, fault TEXT,
  CONSTRAINT closed_attempts_have_an_outcome CHECK ((closed_at IS NULL) = (outcome IS NULL))
) STRICT, WITHOUT ROWID;
CREATE TABLE events (
  seq INTEGER PRIMARY KEY AUTOINCREMENT,
  outbox_id TEXT NOT NULL,
  from_status TEXT,
  to_status TEXT NOT NULL,
  cause TEXT NOT NULL,
  at INTEGER NOT NULL
, replay_batch TEXT, news TEXT, receipt_id TEXT, id_status TEXT, dated_at INTEGER) STRICT;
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
, set_by TEXT NOT NULL DEFAULT 'system' CHECK (set_by IN ('system', 'operator')), outbox_id TEXT, mail_probes_at INTEGER, mail_failed_at INTEGER, credentials_hash TEXT, earlier_reason TEXT) STRICT, WITHOUT ROWID;
CREATE TABLE pace (
  name TEXT NOT NULL PRIMARY KEY,
  next_free_at INTEGER NOT NULL
, next_call_at INTEGER) STRICT, WITHOUT ROWID;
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
, counts_after TEXT, counts_until TEXT, counts_due_at INTEGER, judged_at INTEGER, last_sent TEXT, last_delivered TEXT, own_tick_at INTEGER) STRICT;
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
  processed_at INTEGER, is_exact INTEGER NOT NULL DEFAULT 0, details TEXT, is_refusal INTEGER NOT NULL DEFAULT 0, fault TEXT,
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
, apps TEXT, began_at INTEGER, stops TEXT) STRICT;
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
, dated_until INTEGER NOT NULL DEFAULT 0) STRICT;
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
  last_at INTEGER NOT NULL, places TEXT NOT NULL DEFAULT '[]',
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
  last_at INTEGER NOT NULL, field TEXT NOT NULL DEFAULT '', is_failure INTEGER NOT NULL DEFAULT 0, fault TEXT NOT NULL DEFAULT 'unclear', first_at INTEGER,
  PRIMARY KEY (recipient_hash, app, family, code)
) STRICT;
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
  proven_after INTEGER,
  ended_at INTEGER,
  ending TEXT, has_returned INTEGER NOT NULL DEFAULT 0,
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
  is_to_be_posted INTEGER NOT NULL, stops TEXT,
  PRIMARY KEY (until, code)
) STRICT, WITHOUT ROWID;

-- schema_migrations: version, name, sha256, serves_from, applied_at
INSERT INTO schema_migrations VALUES (1, '0001_outbox', 'a530ef61710f1c9ef7e415d926735e3ea533d5f51e770d5f71a754f98ced5467', 1, 1799075815335);
INSERT INTO schema_migrations VALUES (2, '0002_hearing_back', 'ead6fd3bb5bc81424fafaad4c67b7a60297a8e7abe3d5c3821887c8766254491', 1, 1799075815335);
INSERT INTO schema_migrations VALUES (3, '0003_time_and_identity', '5addb77ae807fe60030c8a76a31c936b0410a2658089e08da9b6fdb5d637caee', 1, 1799075815335);
INSERT INTO schema_migrations VALUES (4, '0004_flows', '3d03b8377341ab5a222e184a7f8f4b83a93f6f7f9a41e8a303aad2d7c1332e84', 1, 1799075815335);
INSERT INTO schema_migrations VALUES (5, '0005_operate', '64463ef7d4fef757f1ce8bdaf81f8972475d5e00dd79d55f2af8c8053b36e938', 1, 1799075815335);
INSERT INTO schema_migrations VALUES (6, '0006_look_for', '210cf8cdebd80f396446525603d006642392967f39ba77afa6db6004875a2aca', 1, 1799075815335);
INSERT INTO schema_migrations VALUES (7, '0007_requests', '91ec0edbdb04ad6a44d3118d0748f88414edaf1439b35e475449af67f3624ed8', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (8, '0008_whole_messages', 'fffd1b114fbe7e6f4870e0f73821d063f25c0281aeb16d6f11b228c83bad3cb2', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (9, '0009_events_for_apps', '95ce18f33a2f7fdf454efe536a0a1ff36efcc25e4dad859263acb6ba77c69255', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (10, '0010_fewer_writes', '6fe25788c7c70e0563ab7b54110ac5e4ff1a9495257cad54961754b22e500ea5', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (11, '0011_support', '7104f8483df3737f6c649fbf80d85ea7afb8646b642e27562cb5e721b363747f', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (12, '0012_owners_and_refusals', '587b77441c6213df8e87fc64975cb2ca63d4ee671e9e8ae2ec5596577b125aca', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (13, '0013_refusals', 'b54fd0a9d8ebe461e175d6b8cb87277a02eed409ef06692c1add5c98b82fd361', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (14, '0014_backups', 'e9f6f8367d4eab6405dca53fa5ad7583dfc5c99218ccffef64b4f161a6ba45ee', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (15, '0015_support_answers', 'b270923cec00bffad26c2de88ccba636246cfe2780946cfd23ec23625b032e4f', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (16, '0016_fewer_rows', '8450111958d6bea7fdf50d242f4686d4e4e62261157650f0225de12aa8e76761', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (17, '0017_routing', '54c7aba1e5fac581e2c26ddd00bd107498c56c4fd1b6b98c6eeefce2fa53700c', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (18, '0018_first_copies_and_moves', '9c29f2c695462b50c9e31715928c4c225561f04caad92ed1d77b6f176d696c83', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (19, '0019_deletion', '81b0a8e6c39c683f12c4f643c6a9924c3f0d473e4855a0c0d7aed81f0d3809e8', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (20, '0020_recipient_limit', '7424db83b9fc7dc105172dc97d2ae51f6d72d9767fc66330439df593a6ca963e', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (21, '0021_daily_limit', '6d38273b2bf0713947676d5faf949cd95d12e1ddaa796e6c474295d623998669', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (22, '0022_waiting', 'c222aa41ec2b0f942738c9e35bd56236a29208c886bee5ac9d1f1a2c3a0767df', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (23, '0023_refusals_and_imports', 'e23a24eeead4b128b1984f83604bed2dd2418fbf41d3d2810064489bf4b9e659', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (24, '0024_first_ids', '64bc2ee0fb95a6af90ddeeb7485db38ce1ac17924eee238e1cc66ae192f6804f', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (25, '0025_events_of_ids', 'a9284d48b562a3fb98cfb7c88fa2f944aa14f86507462ccfbf7de99b6ec34537', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (26, '0026_one_state', 'cb7e0eedc22bf929aff2b65fcc4030c2d021af38c7972a089bfa6d9055578e28', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (27, '0027_sent_before_external', 'd0a3ad582715854847b3406b26576d2b3b9b53e861340466e52379e7ddd9c3fd', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (28, '0028_held_mails', 'e4f1fe06411c1285366b8aa08b20bb2eeeb8107cfd14e64cc78e5a24119838bc', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (29, '0029_refused_fields', 'df3402652af91c21556df60b98b08553e928e9f748ab3d7ba0a940c4fb426c6d', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (30, '0030_latest_events', '9a48cc8acf687b0033213bb15e2009cf8e4a12fd5d21b8515dc198ff0fb7c446', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (31, '0031_cheaper_events', 'e6602151da5bfc06d1b33471743b1cafd5af94a1f9087176e3ad52317835f9d5', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (32, '0032_quotas', 'eb64dcc59533ae8a92a09a28be895746a04ef2a03d8b0617ed1633cbf446f159', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (33, '0033_blame', '97a6b8769cee6944392eaaf51bb87d1d122d014a1be8726eeeae8f4ca03a7570', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (34, '0034_stopped_mail', '18c9cbaadafe518663defc709b2fe66fba6e971324db1b95b9e5a1da12a5fb48', 7, 1799075815335);
INSERT INTO schema_migrations VALUES (35, '0035_arrival', 'd7215c9b6cba8ba5f5715256bb7f0e6b2b20bf6b8e954c50c2471bd26d2983a0', 7, 1799075815335);

-- outbox: seq, id, family, template, template_version, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, dead_class, delivery, claim_token, claim_expires_at, claim_count, suspect, lone_claim, lone_deaths, attempt_count, publish_count, relay_at, next_attempt_at, not_before, not_after, doubts, window_anchor_at, letter_bytes, request_sha256, request_bytes, provider, provider_scope, provider_message_id, last_error, created_at, updated_at, settled_at, pruned_at, delivery_at, delivery_rank, delivery_detail, resend_of, resolved_at, look_up_at, look_ups, letter_gone, priority, bulk, domain_hash, send_id, replay_batch, request_id, request_position, goes_alone, called_off_at, claims_before, kept_until, app, via_emails, batch_of, left_out, copy_of, app_tokens, search_text, published_at, refusals, first_copy_provider, standalone_request, first_id, id_status, held_by, quota_turn_at, fault, failing_since
INSERT INTO outbox VALUES (1, 'ntc_dcya601688x12x6x5p0gsjwb', 'notice', NULL, NULL, 0, 0, '97f9d0f17f2e978897312a7ed9634387003210b8fe87b1b157d57c804f51278f', 1, 'k1', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136000531, 123, '25815e717752525ce155e22c85137af6c50ef0bd439befa92b959a45bfc946de', 325, 'resend', 'main', '38f01e08-910f-4d2f-a33c-196385ceab8c', NULL, 1799136000497, 1799913601590, 1799136000574, 1799744400525, 1799935201255, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, '25815e71', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (2, 'ntc_dcya601f6hcq8kwqjqac6pkc', 'notice', NULL, NULL, 0, 0, '282326a6d00242d93ea60865fb30176d6829da105b23df4541cc9d8d40907b6d', 1, 'k1', '965d92d20c251812b2cf072b378b32044bdb3ee9aad8df02300caebbac5656a0', 'sealpost-59a31e7de1cb8f4e336cc1394db1e08cd4b6f4034c78433bd0c1020057641c7c-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136000684, 113, '33d8bf76da07f688f446dabd39d8b53324af791dbc463ea0c750afb4f4e26932', 315, 'resend', 'main', '0bac4c66-ae28-4cd0-989f-9622c0141393', NULL, 1799136000677, 1799136000916, 1799136000805, 1799744400525, 1799136000913, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-59a31e7de1cb8f4e336cc1394db1e08cd4b6f4034c78433bd0c1020057641c7c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, '33d8bf76', NULL, NULL, NULL, NULL, 'address.full', NULL);
INSERT INTO outbox VALUES (3, 'ntc_dcya6066fzw8yffnjaa8w3dv', 'notice', NULL, NULL, 0, 0, '93541351d3d37aa2ca975b31c55f0238e891d7c876982713797f230981a42ae1', 1, 'k1', '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', 'sealpost-0334c6e8f7855f304efaa5b20da8c1b6542b18c62a9eaeca0b84b6e983026014-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136000954, 115, '7b731789344490f0f2270f0128e6b58f04ceb34302e0b4e8444ad54c9d76bb04', 317, 'resend', 'main', 'fb2e73ce-c512-44c0-bee1-38bed6adf7f9', NULL, 1799136000944, 1799136001082, 1799136001062, 1799744400525, 1799136001079, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0334c6e8f7855f304efaa5b20da8c1b6542b18c62a9eaeca0b84b6e983026014-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, '7b731789', NULL, NULL, NULL, NULL, 'address.full', NULL);
INSERT INTO outbox VALUES (4, 'rpx_dd2yq40vca09hyc526phc6c2', 'report_test', NULL, NULL, 0, 0, '54e735c93a4205381a9cbf2e6d47cd53947a25ab728cf7b25f3e00302352b1e3', 1, 'k1', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799744400623, 241, '00413d440a9e57278a396e604340af728f3d4f29ecdfe0dd8fb25921f64eff9a', 445, 'resend', 'main', NULL, 'security_error', 1799744400593, 1799773205164, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient@example.com the report "dead_recipient"', 1799744400608, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799773204397,"for_good":false,"deferrals":null}]', NULL, '00413d44', NULL, NULL, NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (5, 'rpx_dd2yq420wrmqgvks8szdck5r', 'report_test', NULL, NULL, 0, 0, 'f81fdbb05e21d338118afa7fa7ef60cbf540b402a165bf9ba00877dd2b0887cd', 1, 'k1', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799744400646, 255, '4cf92629fb705c802455ed4f7124be8b993265a6b6c2e7f2d4ec19cc1f0501f1', 459, 'resend', 'main', NULL, NULL, 1799744400611, 1799913973480, 1799913973480, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', 1799744400629, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799773204651,"for_good":false,"deferrals":null}]', NULL, '4cf92629', 'rpx_dd2yq420wrmqgvks8szdck5r', 'sent', NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (6, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'report_test', NULL, NULL, 0, 0, '61062114a49912dbe168f1ce82cd40c6176686f91cb83f244cc16994425d79a1', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799744400666, 253, 'e86f5f05b6115660097133bd7722065f0a11ad05c5c529e74e4729bf6bc28060', 457, 'resend', 'main', NULL, NULL, 1799744400636, 1799773205205, 1799773205205, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', 1799744400654, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799773204907,"for_good":false,"deferrals":null}]', NULL, 'e86f5f05', 'rpx_dd2yq4186p3wqsspt08bqf1a', 'sent', NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (7, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'report_test', NULL, NULL, 0, 0, 'ea95bc85c4daad7dd81f620b13968111b1a534ce2e1f7434302342abdd01e0da', 1, 'k1', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799744400687, 263, '54fdc8c5fb49599a2a1c3d62bcc445ee754a174712db8db3672be523aaeb6b55', 467, 'resend', 'main', NULL, NULL, 1799744400656, 1799920234710, 1799920234710, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', 0, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799773205164,"for_good":false,"deferrals":null}]', NULL, '54fdc8c5', 'rpx_dd2yq46vv9a235qp9k7cb64t', 'pending', NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (8, 'rpx_dd35r59szyamdh6rq5479hh1', 'report_test', NULL, NULL, 0, 0, '4208caa05ee63ce19791b7b87af45301f3616ddef4d7339f77fc90ac90c5dd6d', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-72bdd99071a48ec44f5932d1ebc0f1d5156eccc681ae0fecf92c52602268cb87-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799773205222, 253, '3bae3d653ba1db34e9ba7318d20e906b840044489ef02a7f851862a3820b0cd5', 457, 'resend', 'main', NULL, NULL, 1799773205205, 1799913976771, 1799913976771, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-72bdd99071a48ec44f5932d1ebc0f1d5156eccc681ae0fecf92c52602268cb87-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd2yq4186p3wqsspt08bqf1a', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799802006061,"for_good":false,"deferrals":null}]', NULL, '3bae3d65', 'rpx_dd2yq4186p3wqsspt08bqf1a', NULL, NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (9, 'ntc_dd3jy02zsv2xpspjvv8pesmg', 'notice', NULL, NULL, 0, 0, 'bce4efaefd6c7625e1310a56dc3435030f71837c6e7658d16c4cd7d3cec880d6', 1, 'k1', '60b5c00f7d9b3ef189e9b98d3936dd1319e5a93b71bde6e37986af26695eb420', 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827200123, 109, '9caf5d5dcd119af750d2ea43a7a0051e841f434cba2f8ce99109cdb31e3d7d3a', 311, 'resend', 'main', NULL, 'provider_window_closed', 1799827200005, 1799913601322, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown@example.com the mail "unknown"', 1799827200013, NULL, NULL, '9caf5d5d', NULL, NULL, NULL, NULL, NULL, 1799827200899);
INSERT INTO outbox VALUES (10, 'ntc_dd3jy02w526vmyrfj0t6r40p', 'notice', NULL, NULL, 0, 0, '43cd5d694be9706a8c19d417a8ab54ec1e6d10dc796b6d245d86a591d8562ba3', 1, 'k1', '948c4967e464bd6aea3d84c1a7d5d79d1b06825ec6f6fe6dcc4b2f3afd2fedb1', 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827200123, 129, '1dfc1678ef1f101b55425d603a38e49812c7423d3bc18c0a5a778b8f56241514', 331, 'resend', 'main', 'f895d20b-2202-4755-9725-76a7b96590fe', NULL, 1799827200005, 1799913601605, 1799913601605, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent@example.com the mail "unknown_then_sent"', 1799827200013, NULL, NULL, '1dfc1678', NULL, NULL, NULL, NULL, NULL, 1799827200899);
INSERT INTO outbox VALUES (11, 'ntc_dd3jy0352fb071gs2y5m2by3', 'notice', NULL, NULL, 0, 0, 'a0dfd36baa1f84001376ca9dc4afd008c2251c633c369378385fcd399a4cfcc4', 1, 'k1', '8a0b66fe631446237492bb7714f433bb8710fe4331fa8b1ed73a9a716dada763', 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 'failed', 'verdict_not_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 0, 1799827200123, 137, '9f681e47ba776c4fdd5c77d1e9761c63bad4bf4314c6852527ac372c1b355bb7', 339, 'resend', 'main', NULL, 'verdict_not_sent', 1799827200005, 1799913601635, 1799913601635, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-not-sent@example.com the mail "unknown_then_not_sent"', 1799827200013, NULL, NULL, '9f681e47', NULL, NULL, NULL, NULL, NULL, 1799827200899);
INSERT INTO outbox VALUES (12, 'ntc_dd3jy05w1n8vv019em51w5e2', 'notice', NULL, NULL, 0, 0, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827200123, 141, '732b94683ecb27d100d084037ab2b2c57df82d28c330c437ed088aed7f8a18de', 343, 'resend', 'main', NULL, 'provider_window_closed', 1799827200005, 1799913601643, NULL, NULL, NULL, NULL, NULL, NULL, 1799913601643, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent-again@example.com the mail "unknown_then_sent_again"', 1799827200013, NULL, NULL, '732b9468', 'ntc_dd3jy05w1n8vv019em51w5e2', 'sent', NULL, NULL, NULL, 1799827200899);
INSERT INTO outbox VALUES (13, 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'campaign', NULL, NULL, 0, 0, '1bf2a254c7181fe0d34246702a5c3f6e5634b59728b55b0ffd229b4fc1d4165f', 1, 'k1', '7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444', 'sealpost-aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827201146, 107, '40e2c9057e6be0ea76e3d12e301a6605d10c0573eee4f5fee58579fee5f1664b', 578, 'resend', 'main', '6da6da9f-ef2e-42fb-8a20-8a8d71cecc50', NULL, 1799827201004, 1799913601622, 1799913601622, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xccrnz43q5j0sn9m40fmbge4b0', 0, 0, NULL, 0, 1799827201036, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-one@example.com spring', 1799827201036, NULL, NULL, '40e2c905', NULL, NULL, NULL, NULL, NULL, 1799827201157);
INSERT INTO outbox VALUES (14, 'cmp_dd3jy0dzyfm7fcsbycydwk06', 'campaign', NULL, NULL, 0, 0, '9c9a7c23ef150d9444a082224f07923a9f223443d0a4446728405b70d5a7ee5e', 1, 'k1', '26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d', 'sealpost-c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827201146, 109, '40e2c9057e6be0ea76e3d12e301a6605d10c0573eee4f5fee58579fee5f1664b', 580, 'resend', 'main', NULL, 'provider_window_closed', 1799827201004, 1799913601322, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xccrnz43q5j0sn9m40fmbge4b0', 1, 0, NULL, 0, 1799827201036, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-other@example.com spring', 1799827201036, NULL, NULL, '40e2c905', NULL, NULL, NULL, NULL, NULL, 1799827201157);
INSERT INTO outbox VALUES (15, 'rpt_dd4810134k87dxxpe4pdaqdw', 'report', NULL, NULL, 0, 0, '5a9fef0d7ad76438dd5efed8e198095001c5aef373bddf3dd5c2829e700a0b47', 1, 'k2', '3144ba13184c3aa5624ed3507089bfaa4bee006feef5875a09b3b0a00e1799d8', 'sealpost-88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947-0', 'shadowed', 'shadow_mode', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 229, NULL, NULL, NULL, NULL, NULL, NULL, 1799913600403, 1799913600403, 1799913600403, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shadowed@example.com the report "shadowed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (16, 'ntc_dd481021sgms6cw9k0yggdp8', 'notice', NULL, NULL, 0, 0, 'fdaa82e5ab44b8a0759b3955c30d5ece3d93cae99db655383913900fa8a882b3', 1, 'k2', '952e3ac153df079790a689ec5073bb9c00b9b7ff7a84c0eb10d218e324e643dc', 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913600434, 117, '387664bebc941f7bcd0911011e5bd62d5fdda359bfcb958260020a9de7fcf8f2', 319, 'resend', 'main', 'b7633c9f-f991-4d35-ae95-c6390d78662b', NULL, 1799913600420, 1799913600460, 1799913600460, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 0, 0, NULL, 0, 0, 'club', 0, NULL, NULL, NULL, '["cc2585df"]', 'club-intent@example.com the mail "club_intent"', 0, NULL, NULL, '387664be', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (17, 'em_dd481069x0bq35yv3j1az9np', 'emails', NULL, NULL, 0, 0, '1e7f0e160d86875f9eb82672c18c2495f0af09352f4429964bee6eb0be652739', 1, 'k2', '3601ec454c371e9dcc8f2fdd8454e8da1be52ea57f78423114ba30f7392c708c', 'sealpost-em_dd481069x0bq35yv3j1az9np-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913600455, 151, 'd505ae28422bc6e643f3f06c768081a46607f5dff450b60937bea2a9adb8c596', 300, 'resend', 'main', '80dcc21f-cf09-493b-9167-bf6b985fe4da', NULL, 1799913600444, 1799913600692, 1799913600692, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd481069x0bq35yv3j1az9np-0', 0, 0, NULL, 0, 0, 'club', 1, NULL, NULL, NULL, '["cc2585df"]', 'club-email@example.com the mail "club_email"', 0, NULL, NULL, 'd505ae28', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (18, 'ntc_dd4810fcxatr29qkdpzy2vc2', 'notice', NULL, NULL, 0, 1, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913601775, 141, '20c95da53de12e1c5853d8f96d4b90daeafb82d84ec841078b5c1c261bc500c8', 343, 'resend', 'main', 'b2c47c8f-7c0c-4bc0-805f-a0a04af30923', NULL, 1799913601643, 1799913601786, 1799913601786, NULL, NULL, NULL, NULL, 'ntc_dd3jy05w1n8vv019em51w5e2', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '20c95da5', 'ntc_dd3jy05w1n8vv019em51w5e2', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (19, 'ntc_dd4810b9h0z62ar035e0zyf2', 'notice', NULL, NULL, 0, 0, 'd46c06958e36402b5d9c9e8805d45b2ddfcbafa9e023a24f0f32e416997dc767', 1, 'k2', '9f520f495c1c1e97ade7f3dab340faf9b48a528b0d59667d2f15e7857d827c93', 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913601901, 103, '9db73191c2dffba0a6d28ddd8aed924d0f36473440bf8b96c137283b78cb7119', 305, 'resend', 'main', 'b4f1cd7b-e58b-4c9f-b31a-64e1812863e1', NULL, 1799913601887, 1799913602040, 1799913602040, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent@example.com the mail "sent"', 0, NULL, NULL, '9db73191', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (20, 'ntc_dd4810cbd4f40vzdhx4e9nqw', 'notice', NULL, NULL, 0, 0, '1469386818d63f383efda5499f16ee7a5d4c86d8a77978da78479cbb869b80c4', 1, 'k2', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 'sent', 'accepted', NULL, 'scheduled', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913601915, 123, '7ec72cfc5cb5718d569fe4a0abdf06973f9032066451de973402d4eea97943b9', 325, 'resend', 'main', 'f6b9785e-6c8f-4402-aa0e-90b71ff86671', NULL, 1799913601895, 1799913602412, 1799913602298, NULL, 1799913602410, 0, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-scheduled@example.com the mail "sent_scheduled"', 0, NULL, NULL, '7ec72cfc', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (21, 'ntc_dd4810fr9x355tcnwb8tfvzv', 'notice', NULL, NULL, 0, 0, 'ab62562cc6f8b36d94929511826210c3402a699be2af182abafdd82a4c081419', 1, 'k2', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 'sent', 'accepted', NULL, 'sent', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913601929, 113, 'cc291515d57d1c54b955711183f31543ae1c85b66075184563e750fc71953604', 315, 'resend', 'main', '436f9cad-52be-4b7b-905e-fa89598867c1', NULL, 1799913601909, 1799913602648, 1799913602549, NULL, 1799913602646, 1, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-sent@example.com the mail "sent_sent"', 0, NULL, NULL, 'cc291515', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (22, 'ntc_dd4810cv4jmwjr6ds5zpsjw8', 'notice', NULL, NULL, 0, 0, 'a159584c4ef4168b3c19fa4f20912013ab9602ba14e9abf06e1a577732416688', 1, 'k2', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913601942, 119, '267e52510a1ad630d5518eab3a236328eeaf86525b36845acf6af02182c19f7e', 321, 'resend', 'main', 'fc1dcfe9-92d1-41b0-9e3a-47d223a45af1', NULL, 1799913601922, 1799913602881, 1799913602805, NULL, 1799913602878, 2, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delayed@example.com the mail "sent_delayed"', 0, NULL, NULL, '267e5251', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (23, 'ntc_dd481093a1e47a0a8zjwg2fs', 'notice', NULL, NULL, 0, 0, 'd7364433b83c517bc23e65f1c833b58a76fdd8c0e526a79d1bb8057635c54d8e', 1, 'k2', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913602053, 123, 'ed7e1fef037a0cd3159d1a63e2553fc86f563221da8ceca6cf0fe4e84ba6c2a0', 325, 'resend', 'main', '32520f5f-d67a-4c5d-acff-97391753cebf', NULL, 1799913601936, 1799913604185, 1799913604080, NULL, 1799913604183, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delivered@example.com the mail "sent_delivered"', 1799913601944, NULL, NULL, 'ed7e1fef', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (24, 'ntc_dd4810bd6pd42a41z3t6jszn', 'notice', NULL, NULL, 0, 0, '84eeb35cb7ee6eaa00aa5fd3c42e08cb4fb64735fcbaa9e25dc1364828bc683f', 1, 'k2', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 'sent', 'accepted', NULL, 'failed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913602053, 117, '11d5d6cc4c7e996e9c82c17ac2708597347602f873cd61e1a8b79864c1d6612e', 319, 'resend', 'main', '205728f7-2d90-4a59-9347-c9cdb3c64e7e', NULL, 1799913601947, 1799913604218, 1799913604080, NULL, 1799913604215, 4, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-failed@example.com the mail "sent_failed"', 1799913601951, NULL, NULL, '11d5d6cc', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (25, 'ntc_dd48108g212rqfztpmze80dk', 'notice', NULL, NULL, 0, 0, 'b1841ab78cf06a5dfa523e59ea3db216368a57e59523126e2d3841d505dfe963', 1, 'k2', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 'sent', 'accepted', NULL, 'suppressed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913602053, 125, 'bbd45f8fc523fbc14370441ed89de194fb8212edd1df9c2341d02f23a4d04cab', 327, 'resend', 'main', '9d1a690d-c35d-4624-840a-c918fc6133e7', NULL, 1799913601954, 1799913604250, 1799913604080, NULL, 1799913604248, 5, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-suppressed@example.com the mail "sent_suppressed"', 1799913601959, NULL, NULL, 'bbd45f8f', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (26, 'ntc_dd481083anhs9wknm5jhke4m', 'notice', NULL, NULL, 0, 0, 'ed52d25def269b909dc2d38108518c97976250903c59daee480f63f686d03652', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913602053, 119, 'd637c53ace349ac16819db5c1fc5f60c82792787ee25ffe15542616edb89a3e5', 321, 'resend', 'main', 'cca67541-b7d9-4f60-9803-c8d0c022aa43', NULL, 1799913601960, 1799913604288, 1799913604080, NULL, 1799913604285, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "sent_bounced"', 1799913601965, NULL, NULL, 'd637c53a', NULL, NULL, NULL, NULL, 'address.unknown', NULL);
INSERT INTO outbox VALUES (27, 'ntc_dd4810dyc29h4g3wvwxm6vtq', 'notice', NULL, NULL, 0, 0, '0ed67fb435cff8d8e02745e9a265204f12c4ef89b1346c0cc5090efaffa885fe', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 'sent', 'accepted', NULL, 'complained', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913602053, 125, '31a1804314dad8c99ddace83debf0ee255f729d306cee63fea0477bb42f28c36', 327, 'resend', 'main', 'c8fe430a-32bc-4596-9e31-158bbfe77157', NULL, 1799913601966, 1799913604322, 1799913604080, NULL, 1799913604320, 7, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "sent_complained"', 1799913601971, NULL, NULL, '31a18043', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (28, 'ntc_dd48111x42zgmzcxhswcyz4a', 'notice', NULL, NULL, 0, 0, '8fac583c00f0653a65a4cfbeb9c55e4e0fa447e360adccc1de48e9ee0b37ca64', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799913604343, 1799913604361, 1799913604361, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "suppressed"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (29, 'ntc_dd48116mmg9yc2sp5q1cye24', 'notice', NULL, NULL, 0, 0, '56436a858f5d4bf81963ac42aa179a7308758950de59aa85df6a830b48fb0f45', 1, 'k2', '717b226947327217d78859f83f0428908b679c5ef034367154232a8691c2cec7', 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913604517, 107, '04fe3db123c59b19125ccc97a569e8662be0bebae0c761471c3849313fc8d824', 309, 'resend', 'main', NULL, 'validation_error', 1799913604500, 1799913604533, 1799913604533, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed@example.com the mail "failed"', 0, NULL, NULL, '04fe3db1', NULL, NULL, NULL, NULL, 'address', NULL);
INSERT INTO outbox VALUES (30, 'ntc_dd48115r7e59bge3vc6t8e44', 'notice', NULL, NULL, 0, 0, 'af15246e4026d69b0bc347e95930ee40e3a8283cc04b21727076fa2edcf284a5', 1, 'k2', '31681278b47ec728cbc8f735c89836b21028bfa8c2f6fba1d266c34de8c934ad', 'sealpost-f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799910004620, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799913604622, 1799913604622, 1799913604622, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired@example.com the mail "expired"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (31, 'ntc_dd481160j7tj24yvfem1fcv9', 'notice', NULL, NULL, 0, 0, 'a2e30d57ae2aaefdd0cf3acb746fc00095789b2f4cce04f6dc1654570987b5d8', 1, 'k2', '33d4e9ca062131df3aa7e5a421717d5d3f456f7acd5b2c9c69b3e168aafd182f', 'sealpost-2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8-0', 'canceled', 'canceled_by_producer', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1800000004628, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799913604630, 1799913604643, 1799913604643, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'canceled@example.com the mail "canceled"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (32, 'ntc_dd48113wvrdgffewpd111c4j', 'notice', NULL, NULL, 0, 0, '', 0, 'k2', '72efe52a8f4b9607300f37b67890309f9ea9b06c0909805dc4f5d4559afb5d75', 'sealpost-165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce-0', 'external', 'backfilled', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL, 1799913604652, 1799913604652, 1799913604652, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'old-system', NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (33, 'ntc_dd48111ptaeax7qenveja5s9', 'notice', NULL, NULL, 0, 0, '191e250b76e8073b180efb7784754ab517e1f2a12113a61810bba4921870e944', 1, 'k2', 'fe1d186a523ac1c808660a33398a861cf2149e2c06c373145de5b55fbca44d4f', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913964814, 111, '5dc276f850506fd374f330ade1e7319ef2342a411c3a6f6128c929fc386a1b1c', 313, 'resend', 'main', '3ac03526-b54a-4f95-baea-47f7142202bd', NULL, 1799913604664, 1799913964823, 1799913964823, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'backlog', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 0, 0, NULL, 0, 1799913964704, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'replayed@example.com the mail "replayed"', NULL, NULL, NULL, '5dc276f8', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (34, 'ntc_dd48111agwzrmnf1fa6ja5we', 'notice', NULL, NULL, 0, 0, '4bfd75eb17c5bdd4e02d06bc5eb8359a58a3727eb441886267857722220787ac', 1, 'k2', '48fe98f20b2261184e9d62d89a121b82ffc2f058a9207bdcdd51d81290743b13', 'sealpost-882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2-0', 'dead_letter', 'letter_unreadable', 'pipeline', NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799913664674, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'letter_unreadable', 1799913604674, 1799913964814, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-pipeline@example.com the mail "dead_pipeline"', 1799913964704, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (35, 'ntc_dd483v5xchng2aw3mjsq194d', 'notice', NULL, NULL, 0, 0, 'fe49565e652603c74fbd7ea5c0f7da5f3424396e85c5d92417f692ae7e6568ee', 1, 'k2', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913964918, 113, '3dbac4497f6d708134197986db3b1e3bc5a887b2f418d8ea8d0e7cfe6eda482d', 315, 'resend', 'main', '08e6730c-0875-4a15-9820-fff462be73d2', NULL, 1799913964904, 1799913965081, 1799913965081, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, '3dbac449', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (36, 'rpt_dd483vfcyfqd61pd7hfteshv', 'report', NULL, NULL, 0, 0, 'eeb8ac8036c95ac2bbbef0210b9b45e5f4eae111ae6761e4181c87b84afccfb0', 1, 'k2', 'a110d5ce281dab49e1ed9f0161d5ccfdfc47b07438c200fad471432d2af7ccf5', 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913965177, 233, '7e86ca89f3217e0ef4261c659a7772f05775d45f2173d58f29d64e4e564941a4', 361, 'cloudflare', 'main', '5916f661-7e62-4d2a-b9cb-51a942c5d3ae', NULL, 1799913965153, 1799913965281, 1799913965281, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-sent@example.com the report "bound_sent"', 1799913965163, NULL, NULL, '7e86ca89', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (37, 'rpt_dd483vdg16waqc81y9z0zysq', 'report', NULL, NULL, 0, 0, 'c55eab58a04068e71278bfcecc919e2b214fc48bbce0bcd9da81dfa344ccc7ff', 1, 'k2', '28f29a8ea6f3f87193de2ac420b793e6e0b03810e98e566c3418097b0bd774f3', 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913965413, 239, '2f82953a0985330987383caa1259687d4ca86766429e5cae235b9567488eea78', 367, 'cloudflare', 'main', NULL, 'disconnected', 1799913965397, 1799913965537, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-unknown@example.com the report "bound_unknown"', 0, NULL, NULL, '2f82953a', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (38, 'drv_dd483vbmp5zpvpzhcsgt1857', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'b635b78e7e496d9c61a47325cf4975bbbb1e9b0265198ccdb23a9aae4d89c001', 1, 'k2', 'a83f75ceb65b5822e9f5b04febcb402d2a088187e44c58956cba519e00f9a074', 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913965782, 116, 'a04e3663aea70ac61790a0bfacb680ff3a7cca4a7c5db7f73c9ab22a8a75ef1b', 2437, 'resend', 'main', '3f02b1da-bc5e-426e-82ac-d90d801c03bb', NULL, 1799913965646, 1799913966275, 1799913966275, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada demo-visitor@example.com we received your demo request', 1799913965673, NULL, NULL, 'a04e3663', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (39, 'drt_dd483v87pg71gq6mkq06befp', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '49391d505a17dc5a64498b1a34c36840c55c4c1ce63b62535718c0481d75a0b0', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 275, NULL, NULL, NULL, NULL, NULL, NULL, 1799913965646, 1799914346569, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799914166446, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada, example ltd', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (40, 'plg_dd483vbbd6a8vk4eyxzrrdz4', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'bd84a515d642e10eb471ad57f8493ce7a9b0ae09f193a33ea0f2841b86f58578', 1, 'k2', '14dbec867eeed211c4c7d13c5a2f933b5c61702f1b7a36dba8979c29d2c8ec02', 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913965694, 208, '4fc4eda20433ed1c82e369424607fcde2d79c1c8ea2679ffc616db748868722f', 3620, 'resend', 'main', 'bbe190d8-507e-49ae-a7ed-49f764a79e1f', NULL, 1799913965676, 1799913965713, 1799913965713, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada pledged@example.com thank you for your pledge of eur 49.90', 0, NULL, NULL, '4fc4eda2', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (41, 'dec_dd483vfw07fkfr4yc84k2hn2', 'application_decision', 'application_decision', '907a37999852159f', 0, 0, '6d843e15c7b7cdc8d863580fba997701257ef885478b07d7134c75181fb8ea46', 1, 'k2', 'a13c4e64bb61edef04f0cb62e4ed0a7608c46b752a9dd0e07725503165c43ac6', 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913965751, 155, '57cfb7bf8cfde2032e7c3e17cccdff6c64e951d9ae98cd82211004b050e47962', 2318, 'resend', 'main', 'a035e255-5ef2-421c-b7b1-40ae22dbf7a3', NULL, 1799913965733, 1799913965770, 1799913965770, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada decided@example.com your application to mentoring was accepted', 1799913965742, NULL, NULL, '57cfb7bf', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (42, 'inv_dd483vc5e4me7dq348mdc6mg', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '90308edbcfe339f6345c0787197e2029e51db3885d08ad81e7cfcf5c3b9ee53e', 1, 'k2', '7fc93a3f690ec130c89c2aaf803fdf96359ab7e73d2e46c2166b6d65ee3bd4ec', 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913965767, 217, 'b39c0170293e595f90c4d2623087d4b0dd47e445dc130d015d95ed4491724557', 2875, 'resend', 'main', '4a871d57-e843-4327-ad3c-0a0281c5dd24', NULL, 1799913965743, 1799913966020, 1799913966020, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada invited@example.com grace invites you to mentoring', 0, NULL, NULL, 'b39c0170', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (43, 'ntc_dd483vhwt19nps2e4gwtcy61', 'notice', NULL, NULL, 0, 0, 'dab144a1ad30333476f0edd942da7f1dfa4a5898b159f932ec73816e0f4deebd', 1, 'k2', '7c1a6bd1f7131654506bafc264bd1b3fa884334d4ac46a4e9d3b0bb7cb25f920', 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913966357, 123, '4d966655374c14f8e2a53760362f7de1c2932b7b8b79ffda31788487979f5e7e', 325, 'resend', 'main', 'b8152dbf-aeda-410f-bf01-4bef10b05491', NULL, 1799913966336, 1799913966529, 1799913966529, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-adopted@example.com the mail "letter_adopted"', 1799913966347, NULL, NULL, '4d966655', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (44, 'ntc_dd483vnd80ah3g5ra776vsgm', 'notice', NULL, NULL, 0, 0, 'bc2582c8bd8dcce6d15f75e9839661386bb4236e400818f4271f5e08e7bd0c26', 1, 'k2', 'd1a62f1ff9bcc304fe05259b0cdf4d2b77c55a0dc5a7f5f164c207c62f77f949', 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913966664, 121, '857be5d277fbc5900b7c0fd224fe801cad5325ead700a55a3d7394771c3b509d', 323, 'resend', 'main', '005c4549-eb66-4f4e-bab9-c47d88835532', NULL, 1799913966647, 1799913966784, 1799913966784, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-mended@example.com the mail "letter_mended"', 1799913966656, NULL, NULL, '857be5d2', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (45, 'cmp_dd483vqfrw78fhjphe78cvre', 'campaign', NULL, NULL, 0, 0, '80417afbfe840726fface1972407408cabc47585a63d11408da71ed1980e2191', 1, 'k2', 'bccb60edd1240771a9af8f7b5607c5c95d312202b2151552d2ceb6bbf6a682f0', 'sealpost-a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913966989, 101, 'd8962a998563b581e616b818ef8f1d1c36ab08bd6c789b681da030e55192533c', 572, 'resend', 'main', '4939242c-814d-425c-a784-c5088523917f', NULL, 1799913966817, 1799913967549, 1799913967549, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_az1zpw27nyn7vn7rbh5r51epz8', 0, 0, NULL, 0, 1799913966876, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-one@example.com spring', 1799913966876, NULL, NULL, 'd8962a99', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (46, 'cmp_dd483vhg5q6x4ww9246g4jvv', 'campaign', NULL, NULL, 0, 0, 'b1b9d5d375ec20939296dac05728ae68decd331960af7e4280b2d563a42ae6fe', 1, 'k2', '46953b8016d2178adc0c5d51a07b1895c5b09b8372891809e784d828c0761560', 'sealpost-b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913966989, 103, 'd8962a998563b581e616b818ef8f1d1c36ab08bd6c789b681da030e55192533c', 574, 'resend', 'main', '00000001-814d-425c-a784-c5088523917f', NULL, 1799913966817, 1799913967549, 1799913967549, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_az1zpw27nyn7vn7rbh5r51epz8', 1, 0, NULL, 0, 1799913966876, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-other@example.com spring', 1799913966876, NULL, NULL, 'd8962a99', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (47, 'ann_dd483vk2axwrekfr02br2w0m', 'announcement', NULL, NULL, 0, 0, 'f539042e5100284449693a3fdf69239dc4c896aec3397b074223e03a7462d486', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913966989, 113, '56dd4eebb126470a35d7682c6d10b86eb88b9c096782bc53361cd6d2e5bd3ac0', 588, 'resend', 'main', '34335bf1-bb95-4f4f-96b2-b331b003b191', NULL, 1799913966839, 1799913967549, 1799913967549, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 0, 0, NULL, 0, 1799913966876, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "announced"', 1799913966876, NULL, NULL, '56dd4eeb', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (48, 'rnw_dd483vpm77wdwm71vc3ck62m', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799870766816, 1800043566816, 0, 1799913966989, 250, '5d991e0e90111cd699d5b6a4eb063cbec02672aa2e2ad20a877bb165b0e1bf97', 4126, 'resend', 'main', '546eb88b-2530-48f7-a81a-a0cbabe9acbd', NULL, 1799913966852, 1799913967549, 1799913967549, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 0, 0, NULL, 0, 1799913966876, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 1799913966876, NULL, NULL, '5d991e0e', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (49, 'ann_dd483vxa8myn2x9kgxqm6nc5', 'announcement', NULL, NULL, 0, 0, '588dc3e22d49e7cb86b67fdde5253552e133fc642df9069e102370e0f5cfd4eb', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 116, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799913967850, 1799913967982, 1799913967982, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799913967872, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "unsubscribed"', 1799913967872, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (50, 'ann_dd483w6dgpatkvhb4p6rcaxw', 'announcement', NULL, NULL, 0, 0, '08bb2f63d39a63b24dbdc987f24b64351c1705607a36ee3b8097898fc619f974', 1, 'k2', '91614f007ec22256b1171db6ade441db37ecd40865363601e2e854d9194abae3', 'sealpost-baf3d6541911679839c861660fab3cd88e038e243428cd5787f367f0472b0633-0', 'canceled', 'purged', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1800000368055, NULL, 0, NULL, 107, NULL, NULL, NULL, NULL, NULL, NULL, 1799913968057, 1799913968066, 1799913968066, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'purged@example.com the mail "purged"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (51, 'ntc_dd483w30rfkw5qgppck911rk', 'notice', NULL, NULL, 0, 0, 'f7335860dfe5e515d5ddff9d3aa3c9b52c0ead49be63720af919e57d59cb1a27', 1, 'k2', '86f2a05b7ab1511fd0c4eebf1f0e0eb2774c4f9a9859d148b917d9d8963b236d', 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913968110, 117, 'fffcb54f496900d1e79e96044cb99d200f10d13cf1fff67714f231657a6b8ccd', 319, 'resend', 'main', '3d2a9b50-5fe5-4820-9b10-ffa8ded7f987', NULL, 1799913968093, 1799913968128, 1799913968128, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-intent@example.com the mail "bare_intent"', 0, NULL, NULL, 'fffcb54f', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (52, 'em_dd483w0ak0ebbzgweey4p5zx', 'emails', NULL, NULL, 0, 0, 'a87f3734a54e175d0067dffc0531355450023e1f310ce00ca86d66e9fa1f4070', 1, 'k2', '288ab30697784ac19f77e6819107bcd71b06d21608baa9fd038930b67a93eed2', 'sealpost-em_dd483w0ak0ebbzgweey4p5zx-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913968127, 151, 'd27329b961eb32be225737d0bdced721e94a20bd436620440defd247e4069730', 300, 'resend', 'main', '22b072bc-a395-4751-a812-7384c029231f', NULL, 1799913968103, 1799913968379, 1799913968379, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483w0ak0ebbzgweey4p5zx-0', 0, 0, NULL, 0, 0, '9b828d53', 1, NULL, NULL, NULL, NULL, 'bare-email@example.com the mail "bare_email"', 0, NULL, NULL, 'd27329b9', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (53, 'em_dd483w69jr314293ddadkrsv', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', 'd3f077df9d72d4885be500944d3ebb4f9595e0b10da7aee125ddf9d3c906fc15', 'sealpost-em_dd483w69jr314293ddadkrsv-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913968240, 159, '61749d04e4a554a5ac7036eeab7a7a4c55100fa76fd08e90374806c323e24470', 308, 'resend', 'main', 'f1cbf8ab-7075-4c68-bb95-82f896c54d8a', NULL, 1799913968122, 1799913969144, 1799913969144, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_fn8zwpad898s9d3he6cedmbpg8', 0, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd483w69jr314293ddadkrsv', NULL, NULL, NULL, 'bare-batch-one@example.com the mail "bare_batch_one"', 1799913968132, NULL, NULL, '61749d04', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (54, 'em_dd483w4z117w3kkxdejcypvp', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', '72bf382cbf621c192912bd20a766dd2c23b5145b73f0cea14b00bf9733c4e9ef', 'sealpost-em_dd483w4z117w3kkxdejcypvp-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913968240, 163, '61749d04e4a554a5ac7036eeab7a7a4c55100fa76fd08e90374806c323e24470', 312, 'resend', 'main', '00000001-7075-4c68-bb95-82f896c54d8a', NULL, 1799913968122, 1799913969144, 1799913969144, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_fn8zwpad898s9d3he6cedmbpg8', 1, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd483w69jr314293ddadkrsv', NULL, NULL, NULL, 'bare-batch-other@example.com the mail "bare_batch_other"', 1799913968132, NULL, NULL, '61749d04', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (55, 'plg_dd483w0gjn7rpye8gbz31fjs', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '486497c0fcb3cdf90abaac216c6fb480083d5bf4a5b34c736cac72018e2451ad', 1, 'k2', '3f43cd60d0054b881cb5684c75b54c4cd751cb3df484d52407228879a2d69b35', 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913968153, 211, '5b77db9bde2521acf9a11fd3781e4e8329abd99f3b77d58155f09bf4798cfeb9', 3620, 'resend', 'main', 'a88e8a72-55fe-46b4-a71d-657757b5c0aa', NULL, 1799913968135, 1799913968167, 1799913968167, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-pledge@example.com thank you for your pledge of eur 5.00', 0, NULL, NULL, '5b77db9b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (56, 'drv_dd483w3az3gr6v5wscjr3d9y', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '36fade1d53e5d370b33564db69aba1381601bc0d473a78083a29d0c06426d876', 1, 'k2', 'b4427e0656ab23b9af820d75100b25672888bfedeeb92e98a1856f4d28f34956', 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913968240, 113, '87e2d49d4ae1ba914fc7e0458cb2762b92ff39f2c55d547b91c40459ce03412b', 2434, 'resend', 'main', 'e57b504e-8a57-4388-b319-3688a513b57c', NULL, 1799913968148, 1799913969144, 1799913969144, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-demo@example.com we received your demo request', 1799913968161, NULL, NULL, '87e2d49d', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (57, 'drt_dd483w1gy86w8tqg330chas7', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '23c40ed803ccf23fe555e7c41198b06aa85ddd69da1fb06762ee287f05431066', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799913968148, 1799914346569, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799914166446, '9b828d53', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (58, 'inv_dd483w7awd1gzwxdhzqhr72q', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '5974b1f8de316d5bab9545417773faa56aa02a791e5827e319f2c504ac425e9f', 1, 'k2', '2dbaf1c68121fdabaa7132ab36e69ae9620a115c6c05997f056895785a9461ff', 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913968184, 187, 'b573173878e998395cce642c16fef0c3cad2da5f4dab4aacc0aa8f095d58aa45', 2862, 'resend', 'main', '146e86d9-fe73-4a60-b35d-2a65ec4fe875', NULL, 1799913968164, 1799913968633, 1799913968633, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-invited@example.com grace invites you to mentoring', 1799913968177, NULL, NULL, 'b5731738', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (59, 'rnw_dd483w72x6zz85b3fxeq7q9a', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'a96eb11b0f77304969c3adc752ddabd73eb4cc9342b38995917ba0179007b769', 1, 'k2', 'a2c9745815428adfe4cd25778cd45c9198a37209d15d7a753902a36dcf5db9c3', 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799870768172, 1800043568172, 0, 1799913969266, 260, '988f5275d76952903c1013174d27082a19144d19cd21c75648afa49d57fb0631', 4226, 'resend', 'main', '314a341d-4727-446e-978d-cd8ff2590368', NULL, 1799913968176, 1799913969557, 1799913969557, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 0, 0, NULL, 0, 1799913969228, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal@example.com tea renews on 16 january 2027', 1799913969228, NULL, NULL, '988f5275', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (60, 'rnw_dd483w0r36gfv1qzza0j73m2', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '300c4a1573e6217b3b97e0b7ff945a94b718df084b7a2383af49ca63e7fdbe9e', 1, 'k2', '7baa890517e1a6e27c06edce7b693eefa453ca0c308bc5c5cdb1f129b57b4d7f', 'sealpost-264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800000368189, NULL, 1800000368189, 1800173168189, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799913968192, 1799913968192, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal-waiting@example.com tea renews on 18 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (61, 'ntc_dd483wbd1kvdkahky5qsgtk5', 'notice', NULL, NULL, 0, 0, 'cc17505c06de95627101c838e1d61b74874f3de53a97e1209238064a64f06be6', 1, 'k2', '04d0dc07348ffcdbbb4735803c7b255671ca4e5c749a379451db654ebe5ebf6a', 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913969590, 117, '220c316de7089c313b45673238ab17e91e820db9bd6c09832a7b3ee15b503376', 319, 'resend', 'main', 'ae03fc7a-881d-46b8-858d-cc04ed45c321', NULL, 1799913969574, 1799913969798, 1799913969798, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-intent@example.com the mail "shop_intent"', 0, NULL, NULL, '220c316d', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (62, 'em_dd483w9cak1cfrha4zg3kbpr', 'emails', NULL, NULL, 0, 0, 'edaa1d9cdaf8bca133497a0ac38532c606e3fda6adabe3078cbbe1c8c210b808', 1, 'k2', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 'sealpost-em_dd483w9cak1cfrha4zg3kbpr-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913969605, 151, 'e5d52d76b2f7158e0b7eeb2ae708b3ef96545818c0301e96da936102531d0dea', 300, 'resend', 'main', '1e48f736-03a6-4d30-83f9-a1162254b78c', NULL, 1799913969583, 1799913974846, 1799913970053, NULL, 1799913974844, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483w9cak1cfrha4zg3kbpr-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'shop-email@example.com the mail "shop_email"', 0, NULL, NULL, 'e5d52d76', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (63, 'em_dd483wfc63gcvsgktcmzpr75', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd5d3cb18158218521683e442164929b1d4ceb47d440aad8cc7434641b7e56b8e', 'sealpost-em_dd483wfc63gcvsgktcmzpr75-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913969720, 159, 'c3056362713b2e12bbb7ec4037337d8a9a581e13d17ed978a9b84ba219f96ff2', 308, 'resend', 'main', '086d194d-8ca3-460f-9e4d-7c55b1162174', NULL, 1799913969598, 1799913970963, 1799913970963, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_z2e1fjp4c86868yv5s2mf7x20r', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dd483wfc63gcvsgktcmzpr75', NULL, NULL, '["8d9001d3"]', 'shop-batch-one@example.com the mail "shop_batch_one"', 1799913969609, NULL, NULL, 'c3056362', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (64, 'em_dd483w9ce1x5esga32ds8zvk', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd0d232a0c2b76ef3a97811407d8ee7a838c3f62d354de391e5146e5c871d6251', 'sealpost-em_dd483w9ce1x5esga32ds8zvk-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913969720, 163, 'c3056362713b2e12bbb7ec4037337d8a9a581e13d17ed978a9b84ba219f96ff2', 312, 'resend', 'main', '00000001-8ca3-460f-9e4d-7c55b1162174', NULL, 1799913969598, 1799913970963, 1799913970963, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_z2e1fjp4c86868yv5s2mf7x20r', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dd483wfc63gcvsgktcmzpr75', NULL, NULL, '["8d9001d3"]', 'shop-batch-other@example.com the mail "shop_batch_other"', 1799913969609, NULL, NULL, 'c3056362', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (65, 'plg_dd483wa54ssfqswgdsnv42sr', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '51613814141dd44f87d2e88a980fc7c7a198023d38758a9c56788c6603bbec62', 1, 'k2', 'e6f89b0589e8fbe51b1ee11f1405c66b3705c202086a1a1c0e2cd6d27dad74de', 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913969627, 211, '13928580559337eef3ece7bc9d1e7525d259901a3f83071d153de626892a7d21', 3620, 'resend', 'main', '84701610-6526-48f7-9223-586dbb2de51b', NULL, 1799913969612, 1799913970166, 1799913970166, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-pledge@example.com thank you for your pledge of eur 5.00', 0, NULL, NULL, '13928580', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (66, 'drv_dd483w8380efcd15f3ykkqw0', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'db8c8e8a95ecf1ca8f12112c995b162f2db46e11645bbee5e033c993ccbf548d', 1, 'k2', '1fe18607302a6b0867b25b124c1b8d564704e22adba64b3c461ba3537a58a3f6', 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913969720, 113, 'b8dc75ae042ce1d59663f9954bc5fcad549ef6faf5be76a98e88a7f48b8891fa', 2434, 'resend', 'main', '73f44d9e-477d-40bb-a89c-ef4c57310cb4', NULL, 1799913969622, 1799913970963, 1799913970963, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-demo@example.com we received your demo request', 1799913969636, NULL, NULL, 'b8dc75ae', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (67, 'drt_dd483wevt0295878agzy1j3c', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '3e5804dbe2fe5a25455522664449d6737d7d61fb99738f64d231b0fc35e53a40', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799913969622, 1799914346569, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799914166446, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (68, 'inv_dd483w81ypd6c1afzv3q779x', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'b804f7cba191fa411b362c7ce53955f28cce828e05ea43873842e83407873361', 1, 'k2', 'd2f23ba930c7d0c63e0e23163d81ec3cc94e5a237ae28cb5bd32bf0444f1e6b0', 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913969652, 187, '00902a7587d5af934850c96f077e3ce81583b59ff322098ae86fc65c6e4ba1aa', 2862, 'resend', 'main', 'a8c202cd-c255-478c-b9f4-7af1aceb8d5a', NULL, 1799913969637, 1799913970308, 1799913970308, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-invited@example.com grace invites you to mentoring', 1799913969644, NULL, NULL, '00902a75', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (69, 'rnw_dd483w9vnkceeyd34edq1g1f', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '5a4067c03dae10a46ba5a099b61f6f22ec205d1c50a5d721867eabd8595e1486', 1, 'k2', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799870769643, 1800043569643, 0, 1799913971090, 260, '96b8c7eaa5176c0b7f3a2fe2fb27d9f945b9ccc3cbaef48dc566aa9412911060', 4226, 'resend', 'main', '3d622659-daf1-4143-8756-3abf5f4a1d4f', NULL, 1799913969646, 1799913974860, 1799913971217, NULL, 1799913974858, 3, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 0, 0, NULL, 0, 1799913971010, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal@example.com tea renews on 16 january 2027', 1799913971010, NULL, NULL, '96b8c7ea', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (70, 'rnw_dd483wezdyhsa5wrvk53ehnt', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '78e00cce48dc001a4eb7b5cd3e7326d0a0c6bb7620b3c72bb25f9450068bd936', 1, 'k2', 'cf996ec16a307597588ec4b104735400965c3c760d8e958c4994db2e2e61cf13', 'sealpost-19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800000369660, NULL, 1800000369660, 1800173169660, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799913969663, 1799913969663, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal-waiting@example.com tea renews on 18 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (71, 'ntc_dd483wtzsgxy6hcjb5af7jt3', 'notice', NULL, NULL, 0, 0, 'e275d4cacaeec5853af057c82c8944b230257e5a8b7bb41a4829c1406ae240b5', 1, 'k2', 'c595bb37d6ebbb7554d074d6d58bd41f1c1be26d1cc26b41c96d231467096447', 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913971358, 117, 'b68c63c8efdffc4f1c9d76fa846b432f0b886e63e0b227f80b149401cd91c982', 319, 'resend', 'main', 'e64f5ec0-b0c8-4b8f-8c09-02058954c197', NULL, 1799913971335, 1799913971728, 1799913971728, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-intent@example.com the mail "blog_intent"', 0, NULL, NULL, 'b68c63c8', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (72, 'em_dd483wzf8yzavfhm32ne04dz', 'emails', NULL, NULL, 0, 0, '859718f37534bd7b9e14c31da56f67d8695ea74e223ebd698ff7b6b20c318af7', 1, 'k2', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 'sealpost-em_dd483wzf8yzavfhm32ne04dz-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913971363, 151, 'c4f878e87886fddf9dcd75c296ad104ed3ff6dddc89ceaf625c6fa669afbca5e', 300, 'resend', 'main', '3e24e295-6c2f-41f9-9697-1139b4766194', NULL, 1799913971345, 1799913974831, 1799913971478, NULL, 1799913974829, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483wzf8yzavfhm32ne04dz-0', 0, 0, NULL, 0, 0, 'blog', 1, NULL, NULL, NULL, '["def53e95"]', 'blog-email@example.com the mail "blog_email"', 0, NULL, NULL, 'c4f878e8', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (73, 'em_dd483wtt3cy2a7aejbwbncb2', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'e8e4884b1c7730541ab53b70ac712983777323b31259b27b026555e4c8315b62', 'sealpost-em_dd483wtt3cy2a7aejbwbncb2-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913971478, 159, '0ee78f41fc22513dc742a045e810669dd3affa04e3440609bf6717b9c78dff91', 308, 'resend', 'main', '1579ece0-068e-4858-8fc2-2bdc0a9db14b', NULL, 1799913971353, 1799913972963, 1799913972963, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_rc0d6njbt3ye0kz0ccvadba96c', 0, 0, NULL, 0, 0, 'blog', 1, 'em_dd483wtt3cy2a7aejbwbncb2', NULL, NULL, '["def53e95"]', 'blog-batch-one@example.com the mail "blog_batch_one"', 1799913971368, NULL, NULL, '0ee78f41', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (74, 'em_dd483wtt3jwwhem6y3nrqc4g', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'fe82bbe48b91a6b880729d1e2b71a8fd9547b05236630e44fcf3ffcdae096408', 'sealpost-em_dd483wtt3jwwhem6y3nrqc4g-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913971478, 163, '0ee78f41fc22513dc742a045e810669dd3affa04e3440609bf6717b9c78dff91', 312, 'resend', 'main', '00000001-068e-4858-8fc2-2bdc0a9db14b', NULL, 1799913971353, 1799913972963, 1799913972963, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_rc0d6njbt3ye0kz0ccvadba96c', 1, 0, NULL, 0, 0, 'blog', 1, 'em_dd483wtt3cy2a7aejbwbncb2', NULL, NULL, '["def53e95"]', 'blog-batch-other@example.com the mail "blog_batch_other"', 1799913971368, NULL, NULL, '0ee78f41', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (75, 'plg_dd483wx1a53fr8dgpc7jaef0', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'de762456519410884ed149cf5acb3d98db3da8a6f05091d1ab976c126ca2d711', 1, 'k2', 'e60892fd54288dc2920851e5a25bba4da2bc844fcd28e7fc52bff12330fa427f', 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913972154, 211, '1c9252c6e611fc8523417f7ec3eb3dc97ee6782bc4844e895650ccd2e5dce8bb', 3620, 'resend', 'main', '70a50c83-d6e8-4f43-abe8-55b456e0ac44', NULL, 1799913971370, 1799913972167, 1799913972167, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-pledge@example.com thank you for your pledge of eur 5.00', 0, NULL, NULL, '1c9252c6', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (76, 'drv_dd483ws0kmaqnakr79ycny4c', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '677e6f7afed53090e64dd307fb9007796b4a104deb79c823001a2c9468214a89', 1, 'k2', '1ec86d3a0fa4f089a777259385c70161d0689f5f698aa5637a8c7c9edaf2ace3', 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913971478, 113, 'f45aa9ae64531a15f86f48b390eb32522d512fe1a3ff2f3a60b4acc6b9b0ed0a', 2434, 'resend', 'main', '4ab1e6fe-13d9-4e26-b0c0-684c327ee774', NULL, 1799913971385, 1799913972963, 1799913972963, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-demo@example.com we received your demo request', 1799913971395, NULL, NULL, 'f45aa9ae', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (77, 'drt_dd483wyrk5pxjve0nz81jkba', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '94d2642ddb9a9fb520fdbe3081c59b2dd03fa12349d9f50ade6f7d7ad8d7bb22', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799913971385, 1799914346569, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799914166446, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (78, 'inv_dd483wvt1454f49eby90gtsp', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'd97e3eb62a8f89f5b606bce0d806cd2caeb2c469744ee735bab178349fd1e3b8', 1, 'k2', 'e09d2a41db7122caa68a9a6546144eb8132e2f555d862aa11990562b555365b3', 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913971431, 187, 'caebd6f3878c82d640fdafd666217655ae727f3c551ab040dc86cc6c2d3f902c', 2862, 'resend', 'main', '2894438b-dea0-4302-973e-54ac9f1d72a5', NULL, 1799913971398, 1799913971983, 1799913971983, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-invited@example.com grace invites you to mentoring', 0, NULL, NULL, 'caebd6f3', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (79, 'rnw_dd483wxapfjmaqk3rcxacneb', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '2443546155ca6524289d202567469d961c34aa633788b58e93ac8f023f65f697', 1, 'k2', 'eb4b88b1654f9ba64429f37312cb5c38b5a75ac4991b989540655947fce0f4e2', 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799870771405, 1800043571405, 0, 1799913973212, 260, 'bcd0f34a17b05bd8313edeb2704c8fb934d582dd453a077912b0c24ab4b0bd3d', 4226, 'resend', 'main', 'fd3e60d0-b1b0-4063-9152-348861953540', NULL, 1799913971408, 1799913973224, 1799913973224, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 0, 0, NULL, 0, 1799913973101, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal@example.com tea renews on 16 january 2027', 1799913973101, NULL, NULL, 'bcd0f34a', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (80, 'rnw_dd483wyqvp2xrn23m4y4jnyt', 'renewal_notice', 'renewal_notice', NULL, 0, 0, 'f3fd9dedb8af6933e24c6e7633d5ff3e8759e8955b8bf8038821170f47d2e4bc', 1, 'k2', '5efc902527685c54752be194f9f1307b2208e8de64ef4654e2adc9171047e97b', 'sealpost-96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800000371423, NULL, 1800000371423, 1800173171423, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799913971429, 1799913971429, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal-waiting@example.com tea renews on 18 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (81, 'plg_dd483xcrxja9wy4pqp6xq3qv', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'd66f05b352252b4fa812374780824ce8045b2395bfd5f6c58f1a4915cc0cb84f', 1, 'k2', '5d4d6defd5dafd4415da679899a768a8379fab8251c9c8f406fc684bd0962b52', 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913974155, 211, 'f6fd540fbeacf0dc555844cf1fa9a069f54f03c5d55026e86f8593cdf1b31c13', 3620, 'resend', 'main', '044d0602-be6c-487a-8afd-d55f6c9d4744', NULL, 1799913973327, 1799913974169, 1799913974169, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'ada page-pledge@example.com thank you for your pledge of eur 7.00', 1799913973335, NULL, NULL, 'f6fd540f', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (82, 'em_dd483xfmx7b2740nbg6ffcw7', 'emails', NULL, NULL, 0, 0, '1d1890da2232e6f2f1fc184f5811607c1eab334bd9c43e335f33b4edbb1ef880', 1, 'k2', '9d1ab0303147100380d57df47a8e26faf8c9eba8ba5e6b2c5165fec40c2fc564', 'sealpost-em_dd483xfmx7b2740nbg6ffcw7-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973452, 157, '9b659a38ae729065d502c4b6e011f3b28f625834d40d25ca2ec7601f883dbcf5', 306, 'resend', 'main', '0ad00971-d853-4deb-9c62-c5a83ae6213e', NULL, 1799913973354, 1799913973989, 1799913973989, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_axj7qshxvzte97gtm05mn7cxew', 0, 0, NULL, 0, 0, 'store', 1, 'em_dd483xfmx7b2740nbg6ffcw7', NULL, NULL, '["824d80d7"]', 'after-refused@example.com the mail "after_refused"', 1799913973367, NULL, NULL, '9b659a38', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (83, 'em_dd483xfg8fqt2mbq4xgr5g1d', 'emails', NULL, NULL, 0, 0, '2c0d2b6d03d9553f2b4be09aa6387cc306c6e07d9076ac36c0133af4df87f8f6', 1, 'k2', 'e789f96a4a47b163b93199f4af3728aa999f8fe5fafa5ec6fdbb4eca42d11766', 'sealpost-em_dd483xfg8fqt2mbq4xgr5g1d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973452, 167, '9b659a38ae729065d502c4b6e011f3b28f625834d40d25ca2ec7601f883dbcf5', 316, 'resend', 'main', '00000001-d853-4deb-9c62-c5a83ae6213e', NULL, 1799913973354, 1799913973989, 1799913973989, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_axj7qshxvzte97gtm05mn7cxew', 1, 0, NULL, 0, 0, 'store', 1, 'em_dd483xfmx7b2740nbg6ffcw7', NULL, NULL, '["824d80d7"]', 'last-after-refused@example.com the mail "last_after_refused"', 1799913973367, NULL, NULL, '9b659a38', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (84, 'em_dd483x85kxznckyn1cy7j4r7', 'emails', NULL, NULL, 0, 0, '92ee28bb4adfdde22d76f704d099f9d078a4bd1d8703504e2852849bfa10e74f', 1, 'k2', 'b8a6cd3bffc9dadd4f89eea1ccb8ebf1a5f368a51ea34d0a0a85f7e1edb2c65e', 'sealpost-em_dd483x85kxznckyn1cy7j4r7-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973452, 159, '9b659a38ae729065d502c4b6e011f3b28f625834d40d25ca2ec7601f883dbcf5', 308, 'resend', 'main', '00000002-d853-4deb-9c62-c5a83ae6213e', NULL, 1799913973371, 1799913973989, 1799913973989, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_axj7qshxvzte97gtm05mn7cxew', 2, 0, NULL, 0, 0, 'shop', 1, 'em_dd483x85kxznckyn1cy7j4r7', NULL, NULL, '["8d9001d3"]', 'before-invalid@example.com the mail "before_invalid"', 1799913973381, NULL, NULL, '9b659a38', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (85, 'em_dd483xd2qmpgbjvra29f0q9x', 'emails', NULL, NULL, 0, 0, 'ec5ebf6cf7d6a18db6f7014413260f183093fae5e1cb1eb861560ac63fb20847', 1, 'k2', '8d7bd6606e40d7be9ec35beb0f49e2ff76efb86e9540e75e41f3b3c8fe5146dd', 'sealpost-em_dd483xd2qmpgbjvra29f0q9x-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973452, 157, '9b659a38ae729065d502c4b6e011f3b28f625834d40d25ca2ec7601f883dbcf5', 306, 'resend', 'main', '00000003-d853-4deb-9c62-c5a83ae6213e', NULL, 1799913973371, 1799913973989, 1799913973989, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_axj7qshxvzte97gtm05mn7cxew', 3, 0, NULL, 0, 0, 'shop', 1, 'em_dd483x85kxznckyn1cy7j4r7', NULL, NULL, '["8d9001d3"]', 'after-invalid@example.com the mail "after_invalid"', 1799913973381, NULL, NULL, '9b659a38', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (86, 'em_dd483xdksrn09fcbbq10mnyk', 'emails', NULL, NULL, 0, 0, '14618ce5bb749dc5066e724de970f94049ff19b4ae9071eebcc2e35c0a963611', 1, 'k2', 'c3d9bc0872eefb2061f9285f19b58d0aadc90c03437dcfa9c12dceb9fc10ddea', 'sealpost-em_dd483xdksrn09fcbbq10mnyk-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973401, 217, '81e609977b490a8ac97b4cc3f6903af1655ab294d66dfa330d0b456d0651572d', 347, 'resend', 'main', '1467b5ae-bc13-4137-8ba4-042e2b0ad177', NULL, 1799913973384, 1799913973481, 1799913973481, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483xdksrn09fcbbq10mnyk-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'two-replies@example.com the mail "two_replies"', 0, NULL, NULL, '81e60997', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (87, 'em_dd483xans7rp9vy7k0sgfn8t', 'emails', NULL, NULL, 0, 0, 'ef465fa159c352ee3351b526ffdfd7fc9c9d13263ed935c7555beaa9ea4be391', 1, 'k2', '779416ecbb396459e2fee4df71013158c4f9c5da80d582df2408e9daea22e8e6', 'sealpost-em_dd483xans7rp9vy7k0sgfn8t-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799985973391, NULL, 1799985973391, NULL, 0, NULL, 161, NULL, NULL, NULL, NULL, NULL, NULL, 1799913973392, 1799913973392, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-scheduled@example.com the mail "email_scheduled"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (88, 'em_dd483xbjdfmz769vxgvrtj21', 'emails', NULL, NULL, 0, 0, 'ea6e08ed8c4196dc9426ae74b6778c3aac26e5f1aa4fe24c55b295f71066bdd3', 1, 'k2', '052af59bc28a84975a44034e1e51b9914bfab863d9e0289b0a3a44295fd02ac7', 'sealpost-em_dd483xbjdfmz769vxgvrtj21-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973434, 165, '5030d63bfb91d9ed78b3b6c85cf6475bd2edaf319a3b2305f583c11394ce7b0c', 314, 'resend', 'main', 'e4fe60b4-dbbb-46b8-bee3-4c5272ba5e72', NULL, 1799913973409, 1799913973735, 1799913973735, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483xbjdfmz769vxgvrtj21-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-without-key@example.com the mail "email_without_key"', 0, NULL, NULL, '5030d63b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (89, 'ntc_dd483xe2g33kq8knsy02yt34', 'notice', NULL, NULL, 0, 0, '80ccba8a363437d24578ba450bfa1b4988658d70889a51c57ba8650ecfdbed45', 1, 'k2', '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973457, 284, '9b1b715ed881b2d551aa6e2b34a347a16771a3e657f83375c9ab4384df41f2f2', 377, 'resend', 'main', '76e31dde-b377-4154-be7d-11e201497e78', NULL, 1799913973423, 1799913974244, 1799913974244, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1,3]', NULL, NULL, 'several@example.com sent-bounced@example.com several-cc@example.com until-next-month@example.com several-bcc@example.com the mail "several"', 0, NULL, NULL, '9b1b715e', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (90, 'ntc_dd483x9yr5ge2kvhda1k7akg', 'notice', NULL, NULL, 0, 0, '5b25b762f837bded8981f852525d1341b81b800dc2d9075e6e5ea139b86c4ea7', 1, 'k2', 'a442fc8a4ce7b9eb7e030a97c6efe54070b6553368ef825d78f8f14f71cfefd4', 'sealpost-6eef5f4e58fe4e9346a317eba5491394707054ff1511e2d1e42bcd83603710bf-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973479, 110, '0e40f61d30fd260ec91baafb963c3e61dc71344cc9567e239a78156144708ce3', 312, 'resend', 'main', '69c64e4f-1966-4d8e-85e7-13b3b0881c1f', NULL, 1799913973459, 1799913974504, 1799913974504, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6eef5f4e58fe4e9346a317eba5491394707054ff1511e2d1e42bcd83603710bf-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, 'ntc_dd483wbd1kvdkahky5qsgtk5', '["8d9001d3"]', 'copy@example.com the mail "shop_intent"', NULL, NULL, NULL, '0e40f61d', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (91, 'rpx_dd483xezjn4yme3x1q3sza25', 'report_test', NULL, NULL, 0, 0, '783185ab0b3b1919cc5204da0b8df25a14c037f8c98c7e4748790c295f092248', 1, 'k2', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-85ec2ca0c7a3cf99aefd6788fda141c5c05f0fb03f87b80a2dc05129afa5285d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973503, 255, '16c65e7a9f055a48c80dfe8c3e8376b34ea7dcf470d45e228a20f550314b7b7d', 459, 'resend', 'main', 'c2fdb622-4673-4a70-885a-c340ee265aba', NULL, 1799913973480, 1799913974754, 1799913974754, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-85ec2ca0c7a3cf99aefd6788fda141c5c05f0fb03f87b80a2dc05129afa5285d-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd2yq420wrmqgvks8szdck5r', NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', NULL, NULL, NULL, '16c65e7a', 'rpx_dd2yq420wrmqgvks8szdck5r', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (92, 'rpt_dd483xg02w067sbtx349btfg', 'report', NULL, NULL, 0, 0, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913974990, 105, '8ac9c44dcc81fdd7c4240ce91032f706f4278587cff0ddcb5f87aac2a4fc3489', 197, 'cloudflare', 'main', NULL, 'disconnected', 1799913974873, 1799913976050, NULL, NULL, NULL, NULL, NULL, NULL, 1799913976050, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain@example.com the mail "chain"', 1799913974880, NULL, NULL, '8ac9c44d', 'rpt_dd483xg02w067sbtx349btfg', 'sent', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (93, 'rpt_dd483xs21cqym65wykvang0t', 'report', NULL, NULL, 0, 0, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913975632, 125, '49757f05490e6490b1651259380239f930fa100cd589e84d787f66ed281c14c3', 217, 'cloudflare', 'main', NULL, 'disconnected', 1799913975513, 1799913976578, NULL, NULL, NULL, NULL, NULL, NULL, 1799913976578, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-failed@example.com the mail "chain_to_failed"', 1799913975523, NULL, NULL, '49757f05', 'rpt_dd483xs21cqym65wykvang0t', 'unknown', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (94, 'rpt_dd483xvzs0ap7tzttvsa24ar', 'report', NULL, NULL, 0, 0, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913975834, 127, '8971c610aabcb1e5f9a18d36cc29702fe1817a53493269f886c29ca17b51fb5e', 219, 'cloudflare', 'main', NULL, 'disconnected', 1799913975717, 1799920234696, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234696, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-waiting@example.com the mail "chain_to_waiting"', 1799913975724, NULL, NULL, '8971c610', 'rpt_dd483xvzs0ap7tzttvsa24ar', 'unknown', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (95, 'rpt_dd483y1x86nrvfbp8e2t3ymm', 'report', NULL, NULL, 0, 1, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913976169, 105, '7ea7d955660f5fae2a7f376b6ce0c9328cf015328e8b8ff04650bc82d734becb', 197, 'cloudflare', 'main', NULL, 'disconnected', 1799913976050, 1799913976245, NULL, NULL, NULL, NULL, NULL, 'rpt_dd483xg02w067sbtx349btfg', 1799913976245, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '7ea7d955', 'rpt_dd483xg02w067sbtx349btfg', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (96, 'rpt_dd483y0qf39rzgjwsvcrj1bh', 'report', NULL, NULL, 0, 2, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913976367, 105, 'dfe6e0b782f8dbf27bcd6db82c1d74e991905fdd95e3a66d7d349d4f76e0455b', 197, 'cloudflare', 'main', '1c28c96f-10e2-4d82-af44-b441b4f684cb', NULL, 1799913976245, 1799913976434, 1799913976434, NULL, NULL, NULL, NULL, 'rpt_dd483y1x86nrvfbp8e2t3ymm', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'dfe6e0b7', 'rpt_dd483xg02w067sbtx349btfg', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (97, 'rpt_dd483y5qfarabbmne0nyaj0y', 'report', NULL, NULL, 0, 1, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913976692, 125, '1dccaaccada947f0048f55e89bd1cd878698d0aaf7a81770d663a90cfb3ab81e', 217, 'cloudflare', 'main', NULL, 'validation_error', 1799913976578, 1799913976702, 1799913976702, NULL, NULL, NULL, NULL, 'rpt_dd483xs21cqym65wykvang0t', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '1dccaacc', 'rpt_dd483xs21cqym65wykvang0t', NULL, NULL, NULL, 'unclear', NULL);
INSERT INTO outbox VALUES (98, 'rpx_dd483y1a11r7schvtsfzxf27', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-9d22360f5a4edb58b65e35cc1e59b8ed4ce4297b5d85390dab66db594357a8c6-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913976785, 253, 'a3f1c78c6fe9986ec252c8a5e4abb68c096a34f5de91bba4ee4e9b446d251e2e', 457, 'resend', 'main', NULL, 'validation_error', 1799913976771, 1799913976902, 1799913976902, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-9d22360f5a4edb58b65e35cc1e59b8ed4ce4297b5d85390dab66db594357a8c6-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd35r59szyamdh6rq5479hh1', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, 'a3f1c78c', 'rpx_dd2yq4186p3wqsspt08bqf1a', NULL, NULL, NULL, 'address', NULL);
INSERT INTO outbox VALUES (99, 'rpx_dd483y2f50e4wpz01gdn7yx2', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-4ddf93e6b0776a7f33aaa26a8cd41fe9f54c2453ac0d5492ecc4469e87de0087-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913976977, 253, 'a7b5e6105ffe7cc6fa6c91faad45641ad3b982ca2e06e00823d2a65982134700', 457, 'resend', 'main', 'c2c2eb3b-5027-4b6b-a549-27d5244cfed3', NULL, 1799913976964, 1799913977157, 1799913977157, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4ddf93e6b0776a7f33aaa26a8cd41fe9f54c2453ac0d5492ecc4469e87de0087-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd483y1a11r7schvtsfzxf27', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, 'a7b5e610', 'rpx_dd2yq4186p3wqsspt08bqf1a', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (100, 'rpx_dd483y8qcwfv0xmvg6awhvwx', 'report_test', NULL, NULL, 0, 0, '411c3f6b598ebe2c079822a20c65a9b6808d5d3de592a2b76239c2fb4029ecd3', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913977212, 153, 'c2cb48b96564fdc064a5cf4d27055e194abf9e49e923bf7d396aa4f040a85250', 345, 'resend', 'main', 'aac26e74-4e55-490b-bf58-d321e616df5e', NULL, 1799913977197, 1799913977412, 1799913977412, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_one"', 0, NULL, NULL, 'c2cb48b9', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (101, 'rpx_dd483yeyw2yn1tcmd24cn77v', 'report_test', NULL, NULL, 0, 0, 'be3ce81ca16aa13d2c98cba4b7438f964c201bed242bb1becf647de6e884e9b5', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913977447, 155, 'fff360021b12d37639339adfff2ad8360e67e53ddd7faab3c2c28f4fadd9535c', 347, 'resend', 'main', '5bf7c9f0-29ae-45ad-bf6c-85ccb0111988', NULL, 1799913977429, 1799913977667, 1799913977667, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_other"', 0, NULL, NULL, 'fff36002', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (102, 'rpx_dd483yb675yy66hd8n5z43ed', 'report_test', NULL, NULL, 0, 0, '273cce05a5a0e557ccd79efd5a9f824c60a2d661ae9ab2599c7755bc46e10b60', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0-0', 'suppressed', 'recipient_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 152, NULL, NULL, NULL, NULL, NULL, NULL, 1799913977763, 1799913977763, 1799913977763, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "over_limit"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (103, 'rpx_dd483yege2mq65aqee70sz0f', 'report_test', NULL, NULL, 0, 0, 'a4dd2402cb91084c5d332122225cd64152597324d711719a014a8667384c133a', 1, 'k2', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913977796, 159, '1fe622f2f683a8ba57d7c6cabf3d8eb6b9842611790fb63fa55dec0b6a7c0cf8', 351, 'resend', 'main', 'd7b811ba-d846-4ea2-94bf-eecceffded28', NULL, 1799913977781, 1799913977922, 1799913977922, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bcc-left-out@example.com archive@example.com the mail "bcc_left_out"', 0, NULL, NULL, '1fe622f2', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (104, 'rpx_dd483ynrqh33qsr7rz3ydcw7', 'report_test', NULL, NULL, 0, 0, '6c5a94f2088765e4ce3893b894b57fc9af97f16baf536f06e7475aa261da353c', 1, 'k2', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'sealpost-21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799949977195, NULL, 1799949977195, NULL, 0, NULL, 175, NULL, NULL, NULL, NULL, NULL, NULL, 1799913978014, 1799913978014, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-bcc-left-out@example.com archive@example.com the mail "waiting_bcc_left_out"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (105, 'em_dd483yga4vs8qx4gs2cmayyc', 'emails', NULL, NULL, 0, 0, 'bd014b38e66ade470c202cde774399ab0f5ff7b67330ed6b5a8557907f55ffcf', 1, 'k2', '7e5d67c5e4a84496359e209f159b81f4ab6bbdf55ed0da3d6832c4e330f94e07', 'sealpost-em_dd483yga4vs8qx4gs2cmayyc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913978047, 151, 'a3df01749f7e3cb587629f6f6014031e946afa42f80b40f7134f77b1f48161d3', 300, 'resend', 'main', 'cc0380b5-6f4b-48f5-a432-9c305ff5526a', NULL, 1799913978030, 1799913978177, 1799913978177, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483yga4vs8qx4gs2cmayyc-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-one@example.com the mail "capped_one"', 0, NULL, NULL, 'a3df0174', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (106, 'em_dd483yhc0nnghr6zkj0gq5mc', 'emails', NULL, NULL, 0, 0, 'b06b47b905efb43881725c21bd113dfb38d6feef0907b0a33a4c8b2321f6ac1c', 1, 'k2', '051071f9b148a5d1d046ca4194514135bc611428d8ee76c928087246a2d529c0', 'sealpost-em_dd483yhc0nnghr6zkj0gq5mc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913978279, 155, '7ea03a55a6d7320246617bc32e4f72cf8b1add9a586b983b1cef5cbad087b84b', 304, 'resend', 'main', '82409c68-1587-4758-b496-d6041e049376', NULL, 1799913978263, 1799913978432, 1799913978432, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483yhc0nnghr6zkj0gq5mc-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-other@example.com the mail "capped_other"', 0, NULL, NULL, '7ea03a55', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (107, 'em_dd483yk6z0cbnym6jrssm9wh', 'emails', NULL, NULL, 0, 0, 'e55baae63afb182524b38a6d5eee69a48ba34b3bd8eb97f553b019f08bfe038f', 1, 'k2', 'af1e96f97571286ac04909c6185c8ecd4f3ae626ed637f533cad40667274070d', 'sealpost-em_dd483yk6z0cbnym6jrssm9wh-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 155, NULL, NULL, NULL, NULL, NULL, NULL, 1799913978489, 1799913978489, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-email@example.com the mail "capped_email"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (108, 'ntc_dd483ygatwn18608r48650ge', 'notice', NULL, NULL, 0, 0, '9955a11e80f6d2118f20de3d30766a909c6ed10cb346e852964448a259f0c2f4', 1, 'k2', 'de4b3cea6af4cea7a087199d473a3b7bb15c6fa159d655c550a229913d25ff42', 'sealpost-9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, NULL, 1799913978512, 1799913978512, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 0, NULL, NULL, NULL, '["5a194219"]', 'capped-intent@example.com the mail "capped_intent"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (109, 'ntc_dd483ygbewb85p1v1rqd53cj', 'notice', NULL, NULL, 0, 0, 'e060b23367574a306c6cb68c276d3c39ccfbef9b16ae01cf1d6d892f9dce6005', 1, 'k2', '433f1df8171f150a9102f0f278b4ac7b807bb9aaea3daa28e341a0b66eba828b', 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913978544, 125, 'cf4c36691927a51e04fa9a24efded9856718611ff9e1fb541c5221c18c6ca535', 327, 'resend', 'main', 'e5b48186-5fe0-4028-9f66-d3f13a51f266', NULL, 1799913978528, 1799913978758, 1799913978686, NULL, 1799910378756, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'delivered-early@example.com the mail "delivered_early"', 0, NULL, NULL, 'cf4c3669', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (110, 'cmp_dd483ynbcnkp5daf4wv8803n', 'campaign', NULL, NULL, 0, 0, '40838aa20264f607e103922e7c122459e31da4b6523c284899d45f493c42fbff', 1, 'k2', '8dc01569b7ae757e6bb2c721c15d2ef0c55cd1fbd7a758df181225f890a8e1e6', 'sealpost-edd92dd044ed4daa4e18d81df87b1542e86cb32203ca524502d2be793bbe6016-0', 'retry', 'retried_by_operator', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800000378762, 1800000378762, 1800000378762, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799913978764, 1799913978793, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799913978793, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'requeued@example.com the mail "requeued"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (111, 'rpt_dd483yg3kbq9ymvzq4hkhff6', 'report', NULL, NULL, 0, 0, '90183e67d29ebc7d5ed73233372ab5c5d59e222a577a7816877f473db25fb591', 1, 'k2', '09260de7a52fbbd58f4de803f741e70da3dd18284b4f21cafaf4d3c86bbfb355', 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, 1799915778814, 1, 1799913978835, 125, '8cb145100aa0e5db97fa66dbbdd84de4a5a4d2275de627281726ebd799a064d3', 217, 'cloudflare', 'main', NULL, 'disconnected', 1799913978815, 1799913978888, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-expired@example.com the mail "unknown_expired"', 0, NULL, NULL, '8cb14510', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (112, 'ntc_dd483yrdwt20dthex43prjcg', 'notice', NULL, NULL, 0, 0, 'b5de8e97ef356c589f9a81b820c437ae5a29df8e23edc08d96844502f52653de', 1, 'k2', 'de95b15c083d6dcb137814a01cd86cd71d848d47bd766707b17d7aad922435fa', 'sealpost-e39b50cbdcff9e54d811bd17d4dfb71b82500e8280445f5b659cec7f43cb40c7-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979031, 133, 'cf9203a06fb06178bf8635f9004749cf1b316c2491f761497959592aaceee292', 335, 'resend', 'main', 'a8e705f2-f82d-4826-883c-2ddc57b35fb1', NULL, 1799913979010, 1799913979145, 1799913979087, NULL, 1799913979143, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e39b50cbdcff9e54d811bd17d4dfb71b82500e8280445f5b659cec7f43cb40c7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-then-copied@example.com the mail "bounced_then_copied"', 0, NULL, NULL, 'cf9203a0', NULL, NULL, NULL, NULL, 'set_up.authentication', NULL);
INSERT INTO outbox VALUES (113, 'ntc_dd483yy1ee5ppqg96cgaptgf', 'notice', NULL, NULL, 0, 0, 'b5de8e97ef356c589f9a81b820c437ae5a29df8e23edc08d96844502f52653de', 1, 'k2', 'de95b15c083d6dcb137814a01cd86cd71d848d47bd766707b17d7aad922435fa', 'sealpost-91edc87c3967e84ddcde9da494b2d4e86d91c87988cd117939a586a5a2ede39b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979187, 133, 'c7836ff05256f1e8e2b70384ae5ebefc5f834e4d96406e24600ca38910c5249d', 335, 'resend', 'main', 'c2b85fa9-a2e8-4a72-bfdc-de05a3ff8f9e', NULL, 1799913979164, 1799913979347, 1799913979347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-91edc87c3967e84ddcde9da494b2d4e86d91c87988cd117939a586a5a2ede39b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'ntc_dd483yrdwt20dthex43prjcg', NULL, 'bounced-then-copied@example.com the mail "bounced_then_copied"', NULL, NULL, NULL, 'c7836ff0', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (114, 'ntc_dd483ytfyp661n597t17w40c', 'notice', NULL, NULL, 0, 0, '0cffc6d02ee796117d9e57407d9fde17ac2af8a3445362ac2dddddfdeaa8934c', 1, 'k2', '2e48b14e508cfaceb3073fa02e1ea9d6c1ec76e7458facb4885aa7b68f332a15', 'sealpost-b7af8bba2320ba7a9d2c0b4e89ed419414b77499a1f594ac29097f43d760329e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979395, 131, 'e80fb69470cdcfff275a1dc8bbe03b37eff06998804511d21ff14b3b6c2235cd', 333, 'resend', 'main', '3ec3305a-4ea4-4e23-ae03-e591b6b4c2f9', NULL, 1799913979380, 1799913979618, 1799913979597, NULL, 1799913979617, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b7af8bba2320ba7a9d2c0b4e89ed419414b77499a1f594ac29097f43d760329e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-no-address@example.com the mail "bounced_no_address"', 0, NULL, NULL, 'e80fb694', NULL, NULL, NULL, NULL, 'address.unknown', NULL);
INSERT INTO outbox VALUES (115, 'ntc_dd483ywsppj8b1j3kmdhb69w', 'notice', NULL, NULL, 0, 0, '17c8ee3b48b6f56f8c54cf9f8cfb0fee483fef8250bf973d18ecfe3a92384c2c', 1, 'k2', '9b671474051f3cabf883baf0a4ac7fa0d5a16ed35db7df0bf772d33ff88beeb1', 'sealpost-3ab7b6dbc13b13a7a202dd110263bbed987ac511a55f8be654bf645876871981-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979652, 127, 'b20c5861b0ba5d17c7fcabdfbfbc8f554a31b812cb88de7cedfdf194292e759a', 329, 'resend', 'main', 'c3e62abb-c613-42f0-b6f3-7b9fd37a3018', NULL, 1799913979636, 1799913979871, 1799913979852, NULL, 1799913979869, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-3ab7b6dbc13b13a7a202dd110263bbed987ac511a55f8be654bf645876871981-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-disabled@example.com the mail "bounced_disabled"', 0, NULL, NULL, 'b20c5861', NULL, NULL, NULL, NULL, 'address.disabled', NULL);
INSERT INTO outbox VALUES (116, 'ntc_dd483yrcezan8mydmavrp3ep', 'notice', NULL, NULL, 0, 0, '9b75b4b0a3242bb8b8fbb20984a3befcb66fc48905b6140598d64849efab2ed6', 1, 'k2', '0611a1d7e1db92523094d3f8b786b4e5ee443326221d8d3c25e88aab54552763', 'sealpost-77620ac08193d0b620f378785408fe485655e75b89ec2eb15339cdc1a8585b57-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979904, 119, 'cd307e270e5cba9583513b57b5484c8e2240866ada13c12ebbf37221a40ff1b4', 321, 'resend', 'main', '9c226ec4-aae1-489c-b098-43d589453e84', NULL, 1799913979892, 1799913980125, 1799913980107, NULL, 1799913980123, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-77620ac08193d0b620f378785408fe485655e75b89ec2eb15339cdc1a8585b57-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-full@example.com the mail "bounced_full"', 0, NULL, NULL, 'cd307e27', NULL, NULL, NULL, NULL, 'address.full', NULL);
INSERT INTO outbox VALUES (117, 'ntc_dd483z4j9fxyer7sytxpwbnk', 'notice', NULL, NULL, 0, 0, 'a75ba60a468c23d6639dcdcd0430dcfcb5215e664d08d69f2376fdb59731b1d5', 1, 'k2', 'b94c147a4273809848ea904661c546daf9efc7f47c0b2f257ed0e5f3266483b7', 'sealpost-26f3b34449aa6672c8585d08ef232d16a3fe010446c763a3f91c7aa50daa7727-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913980157, 125, '36256079b09cdb2c2a327d0fb4aec4759498d9759767856b57c975e210add357', 327, 'resend', 'main', '0ad4d052-8379-454c-922a-9f0819b77767', NULL, 1799913980144, 1799913980378, 1799913980362, NULL, 1799913980377, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-26f3b34449aa6672c8585d08ef232d16a3fe010446c763a3f91c7aa50daa7727-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-unclear@example.com the mail "bounced_unclear"', 0, NULL, NULL, '36256079', NULL, NULL, NULL, NULL, 'unclear', NULL);
INSERT INTO outbox VALUES (118, 'ntc_dd483z6sb36hea9zd96rqgqx', 'notice', NULL, NULL, 0, 0, '8746fe66962901fde737adcd4af0ee350540686c9f8e0ae93f9104112251b5fb', 1, 'k2', '4cdbdfbb66c132295980495da171426f295bdd12d3b266bee8b7c318148e32c8', 'sealpost-12bae4195467dd6c65285ae7fd4db016066b0ff4c226ed7ad6dbbd19fb08eb7f-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913980411, 139, 'efe780d6b4d0d011461fa5a60c7848be6bbb7314f5a678d7abee937ce86df6a2', 341, 'resend', 'main', '8a004936-9baa-40da-8aea-011c2ff2615a', NULL, 1799913980396, 1799913980632, 1799913980617, NULL, 1799913980631, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-12bae4195467dd6c65285ae7fd4db016066b0ff4c226ed7ad6dbbd19fb08eb7f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-authentication@example.com the mail "bounced_authentication"', 0, NULL, NULL, 'efe780d6', NULL, NULL, NULL, NULL, 'set_up.authentication', NULL);
INSERT INTO outbox VALUES (119, 'ntc_dd483z0fn2hpr10pnkhvkm28', 'notice', NULL, NULL, 0, 0, '86433fc197360c4cedd2c7fb2856e91e8a648fee1efa11bb7f27861cc8f76e78', 1, 'k2', '569b1d4a8d11078e38bb58752f9e603d90eef1227b2c0ee6cd85c4604598ead5', 'sealpost-bea1e23f5999df67191945aa8fcdde5d7bb7ac2c5a1d6e677393f5ff3c311e1f-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913980663, 131, '4b78a90810dfcfd2bf090a330ed8e9b96f05561373b7359b0a54bce108a6f2c8', 333, 'resend', 'main', '0fc89d87-054e-4b24-8596-0b31279f59a4', NULL, 1799913980650, 1799913980990, 1799913980873, NULL, 1799913980988, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bea1e23f5999df67191945aa8fcdde5d7bb7ac2c5a1d6e677393f5ff3c311e1f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-reputation@example.com the mail "bounced_reputation"', 0, NULL, NULL, '4b78a908', NULL, NULL, NULL, NULL, 'set_up.reputation', NULL);
INSERT INTO outbox VALUES (120, 'ntc_dd483z924rxn44ykpdby9aem', 'notice', NULL, NULL, 0, 0, 'e450e96763655803d83935445451f3d8814c51607cff1545af2734dba62f300a', 1, 'k2', 'e3b47f48e3dcc187fa19164f381c5c4cd3bf2134221e64e310804de9fa6fd84e', 'sealpost-69936f7cd63247b878b316fb14067de933a5d2eaeea36df9378a031f1ab9ae03-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981025, 125, '342602eabdf78961358aa25b896ef8e32cefd7f0892970eac32ebd6fdbcb92b4', 327, 'resend', 'main', '36966c28-f936-4fe3-b1a0-c7b36d9dd8f8', NULL, 1799913981010, 1799913981144, 1799913981127, NULL, 1799913981142, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-69936f7cd63247b878b316fb14067de933a5d2eaeea36df9378a031f1ab9ae03-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-content@example.com the mail "bounced_content"', 0, NULL, NULL, '342602ea', NULL, NULL, NULL, NULL, 'set_up.content', NULL);
INSERT INTO outbox VALUES (121, 'ntc_dd483za1m2n3qs9te1accn97', 'notice', NULL, NULL, 0, 0, '535b724aad958a9b3428ca5b705ed7bc5f37e80043fffc7e93e67385c4f3a5a3', 1, 'k2', 'c36a5a366cfd331a2b9083d783062bf6ffc4f295b74a07bb4622b610fa0c327f', 'sealpost-d80051e8af043f4819b0633c077122959fccec20af5648df773204b0d353c6b0-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981176, 129, '6e80bdd7641f2fe550dd587c5e5ac08922deaf75a72000c1830ceeca7ba2c096', 331, 'resend', 'main', '517ea4a2-6114-436f-8014-ed802a8129ec', NULL, 1799913981162, 1799913981398, 1799913981382, NULL, 1799913981397, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d80051e8af043f4819b0633c077122959fccec20af5648df773204b0d353c6b0-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-too-large@example.com the mail "bounced_too_large"', 0, NULL, NULL, '6e80bdd7', NULL, NULL, NULL, NULL, 'set_up.too_large', NULL);
INSERT INTO outbox VALUES (122, 'ntc_dd483zd749png96ke82rdcve', 'notice', NULL, NULL, 0, 0, '17e3f8f29340fa84387c68ced66bdc2ffb030dbaa77e8845fb09532dea76c96f', 1, 'k2', 'c4d7ef1c770ba9697cc8b8021c38eb71928005d3410dba131add518c8bf00b2b', 'sealpost-72ff96c050ad8d031062ae9e3f5daeeacd736c51fd2ce1eef194c3de3935b7b4-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981435, 123, '5b3e81070cd3547a9650cd29aadbb48ee4b941d14566fdb028100ed8ac5edb5a', 325, 'resend', 'main', 'c2e49389-33c0-48ee-b488-85aba9e68040', NULL, 1799913981421, 1799913981653, 1799913981637, NULL, 1799913981652, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-72ff96c050ad8d031062ae9e3f5daeeacd736c51fd2ce1eef194c3de3935b7b4-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-listed@example.com the mail "bounced_listed"', 0, NULL, NULL, '5b3e8107', NULL, NULL, NULL, NULL, 'unclear.suppressed', NULL);
INSERT INTO outbox VALUES (123, 'ntc_dd483z8yzfv9fvvwq0rhph5n', 'notice', NULL, NULL, 0, 0, 'eb4b2743912c318e63639e1b707a33c3523ebc661032c7d887c1061866b71409', 1, 'k2', '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', 'sealpost-54fcd92a76f7e5906b643ec49b86425abf41ce7a5092dc8785797bfddc90df23-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981685, 115, '30b45008cf899462456b50c3f357a6dbc7cd5c8fd2f5c3a1e8ffa9782ea07e41', 317, 'resend', 'main', '3a7e4b12-4fa2-4bda-9615-cbc667905467', NULL, 1799913981672, 1799913981909, 1799913981892, NULL, 1799913981907, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-54fcd92a76f7e5906b643ec49b86425abf41ce7a5092dc8785797bfddc90df23-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'full-twice@example.com the mail "full_again"', 0, NULL, NULL, '30b45008', NULL, NULL, NULL, NULL, 'address.full', NULL);
INSERT INTO outbox VALUES (124, 'plg_dd483zbdmyksadyghxvbky9z', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '3d12aa1f18bd6bd5827ead9321a052e14bbbcfe36367df58c4f048a6b4b361aa', 1, 'k2', '0c30e20cc9a45ee4bed3f645debc7717921855745aaff725ccae16dcb827f435', 'sealpost-088fb33b3cf5cf322774c8af02c82823f18d4b00261042c47eea84a8cee6cd4a-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981941, 211, '084c67b1b2aa9c2ce2272392a53338e120c6d75ecc4ea445d5c6ed1ea2c1bca8', 3623, 'resend', 'main', 'ab09b52a-f8cb-4cdb-b150-cc78814c5cc2', NULL, 1799913981927, 1799913982056, 1799913981952, NULL, 1799913982054, 2, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'b69d5a9f14c360b7d95791b89651df08ec122ef012f07b1445f8496a10eb8745', NULL, NULL, 'sealpost-088fb33b3cf5cf322774c8af02c82823f18d4b00261042c47eea84a8cee6cd4a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada deferred-one@gmail.com thank you for your pledge of eur 10.00', 0, NULL, NULL, '084c67b1', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (125, 'plg_dd483zpfj33h7hvz8531bvd8', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '1583b57db3b4b8f95dba038f2f9643c786208e0dde2b26dd02593dc335ba5497', 1, 'k2', 'b87be90e5277121ab1e0f09c893e8d9942d67c8f993d24a3a8f1a83d8e276ad8', 'sealpost-d9176d3799836ba3985964fcaec22d44cbf61e100d462fd1d4181dec9009c995-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983942, 213, '40e72a7b1a880bcd38d25aa888f29bcf468e7c1254d7a4f15d87fe580774ca3e', 3625, 'resend', 'main', '5a10d11e-2ae5-4ca8-b119-f9c86df5c805', NULL, 1799913982061, 1799913983995, 1799913983952, NULL, 1799913983994, 2, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'b69d5a9f14c360b7d95791b89651df08ec122ef012f07b1445f8496a10eb8745', NULL, NULL, 'sealpost-d9176d3799836ba3985964fcaec22d44cbf61e100d462fd1d4181dec9009c995-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada deferred-other@gmail.com thank you for your pledge of eur 10.00', 0, NULL, NULL, '40e72a7b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (126, 'plg_dd48407gyvpk92jar58yvtjv', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '63e601a47785284f701bdaef36c36385c588ed79f041fde32782a4ed4889d465', 1, 'k2', 'c1fc4504a8f44cf41c9990e7a44f3370509670d17595869ab8b451a6436db33b', 'sealpost-b6efa101d3132e7d46d3cae928a333471a02cdc516a0bd4a2248167114a527a5-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913985940, 212, '90e36022ff5cabfa819646125565a9dcdf7c599749067edbe56018e335140524', 3624, 'resend', 'main', 'a462657e-d155-4802-b6da-c3b09e9273b8', NULL, 1799913984001, 1799913986057, 1799913985954, NULL, 1799913986055, 2, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'b69d5a9f14c360b7d95791b89651df08ec122ef012f07b1445f8496a10eb8745', NULL, NULL, 'sealpost-b6efa101d3132e7d46d3cae928a333471a02cdc516a0bd4a2248167114a527a5-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada deferred-last@gmail.com thank you for your pledge of eur 10.00', 0, NULL, NULL, '90e36022', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (127, 'ntc_dd4840k2a8ajhxwccd5caw6d', 'notice', NULL, NULL, 0, 0, '07ffd93fde6d6e7fc82d01292068ab850985fc9bfc61ea13cbf3318890264b00', 1, 'k2', '46675f2b215a002384aa8c69ad2be3bba3a62903a60dcac5c1ba608bf61e088b', 'sealpost-76af7c28315249feef57318e386627e15b3c9747c568281efa87b69233dbcdd9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913986087, 111, 'df269c24054602f37c8486267ee435764c14695e78850123b0df7f1437d4cdd9', 313, 'resend', 'main', '5c4e1b68-356d-4676-abed-3d515923ad2a', NULL, 1799913986064, 1799913986102, 1799913986102, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-76af7c28315249feef57318e386627e15b3c9747c568281efa87b69233dbcdd9-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'row-late@example.com the mail "row_late"', 0, NULL, NULL, 'df269c24', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (128, 'ntc_dd4840n3nbw8qv348jsk8dyh', 'notice', NULL, NULL, 0, 0, 'ade952cb672a4f3f02a8937b6755cc2879f932198dd76f033f4d26c004ca255a', 1, 'k2', '2d8eff1a0fbf237d12ec27ff2f94af5d8d35c2029e177af93aed4c752449f0c8', 'sealpost-214efb493d8cdc152db8923a7a9c10c44d563a72b50e36530735b384db149fff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913986205, 135, '7774468f081b748431f51b65a819cbbda9b980af28129ab2eba780eeb45f0e5a', 337, 'resend', 'main', 'c342dedc-3ea3-415a-8c57-9b86a66ed308', NULL, 1799913986189, 1799913986357, 1799913986357, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-214efb493d8cdc152db8923a7a9c10c44d563a72b50e36530735b384db149fff-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'row-without-reply-to@example.com the mail "row_without_reply_to"', 0, NULL, NULL, '7774468f', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (129, 'rpx_dd485dk9n5bttny2m3zbgtwf', 'report_test', NULL, NULL, 0, 0, '0c37eb6fc261aa0c7d31d4e8497129910e5b43457e1b9e12548c5fabae58c4e0', 1, 'k2', '5e0f985961ae6bb4c704e76008ea71ef18a25466d7670c2f9aa1aca449fb15f0', 'sealpost-578e24012cec1a73df1fcfdd177febbd0d07334c8ef8bf9492a9cd9f5a7e7db2-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799914106496, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, NULL, 1799914166499, 1799914166499, 1799914166499, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-one@example.com the mail "dismissed_one"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (130, 'rpx_dd485dmytp0pftch8skz2ty8', 'report_test', NULL, NULL, 0, 0, '69478676cfc671f37ac712a9f6f7a1eb21ad54a3780d8296fd42aee122858d1f', 1, 'k2', '18bfb395bd992f73d6ecf713f716a57b62ec048f75601c6615f28d52aa2d8ffc', 'sealpost-d3d2763536e78adf367f211d47eec840a83fe6be5561ef9eedc6203fa6b59081-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799914106496, 0, NULL, 125, NULL, NULL, NULL, NULL, NULL, NULL, 1799914166499, 1799914166499, 1799914166499, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-other@example.com the mail "dismissed_other"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (131, 'rpx_dd485dj220b20jea5y5hvjgs', 'report_test', NULL, NULL, 0, 0, 'f0983e8fa818084c00eb9b93bd6a5b236a93b4abc40010adce692eef935fe3a1', 1, 'k2', '9df703325dfdfd6ba094074d27818c1846786c00ae3b35309449ce83ac59b162', 'sealpost-d2225dbbfe1d11f466ba65bb4a9bc847e3fe5ff4e87531f298840b3a56c424a7-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799914106496, 0, NULL, 123, NULL, NULL, NULL, NULL, NULL, NULL, 1799914166499, 1799914166499, 1799914166499, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-last@example.com the mail "dismissed_last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (132, 'ntc_dd4879tmtmdzey10n9baaqt7', 'notice', NULL, NULL, 0, 0, '1c9301cfd1f1016e56c1f42d1b209512eeb336562345974e575bc6ff9217746b', 1, 'k2', 'f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 'failed', 'recipient_unknown', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914407184, 131, '8e37cc01de71a816093b3b5bce597116d703e21c9c27aa63efd305d13e8f8f47', 625, 'smtp', 'main', NULL, 'recipient_unknown', 1799914407049, 1799914407307, 1799914407307, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-address@example.com the mail "failed_for_address"', 1799914407068, NULL, NULL, '8e37cc01', NULL, NULL, NULL, NULL, 'address.unknown', NULL);
INSERT INTO outbox VALUES (133, 'ntc_dd4879wjhagwn1jwqyy6yj9t', 'notice', NULL, NULL, 0, 0, '59f641ff9b291b48f038e7bbe1978c8bb285c0cd886ac6326e05c4d900de8957', 1, 'k2', '67c103046e8d433bbab8cce22234f6052f422e6684afcae023700af184310963', 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', 'failed', 'refused_by_server', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914407522, 129, '910c410f83867be24ed23dd87c43609698f2c6d6c6778540376581a21d3b72f9', 621, 'smtp', 'main', NULL, 'refused_by_server', 1799914407404, 1799914407640, 1799914407640, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-set-up@example.com the mail "failed_for_set_up"', 1799914407411, NULL, NULL, '910c410f', NULL, NULL, NULL, NULL, 'set_up.content', NULL);
INSERT INTO outbox VALUES (134, 'ntc_dd487a6yhsnj9dpnkgs4x7kv', 'notice', NULL, NULL, 0, 0, 'ebbe1b9cdc2997b68c0fa26b49d42efc0b450110e4d18920408a9a14a91c466e', 1, 'k2', '48244e8d9509a52dc46fe0f1d4b70a8ea246dd3ed6aeca2f27d39f77f39e704d', 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 'failed', 'invalid_parameter', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914408606, 131, 'fa16915b175165247666981849cc1e409c7f3b7505287457ba6414a9b9b3cf40', 333, 'resend', 'main', NULL, 'invalid_parameter', 1799914408574, 1799914408628, 1799914408628, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-neither@example.com the mail "failed_for_neither"', 0, NULL, NULL, 'fa16915b', NULL, NULL, NULL, NULL, 'unclear', NULL);
INSERT INTO outbox VALUES (135, 'ntc_dd487aawa25wqrf8hrvgqkkh', 'notice', NULL, NULL, 0, 0, '6d747b1f1a98c5170a34738b00fa4567ce2e3f4604f0ac4498aa97ff68e4b26e', 1, 'k2', '582a486c0d123ec809418e20a1a82a61fc9d5c4aceabb055fea0179e693f40bb', 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914409168, 119, '7a90b0228fb958bd8f39675b85f08db4757e3769ce51012d9b3ca9902645a201', 321, 'resend', 'main', '3dea8ec5-f88c-457c-af89-8ccd3ed05820', NULL, 1799914409135, 1799914409189, 1799914409189, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'among-losses@example.com the mail "among_losses"', 0, NULL, NULL, '7a90b022', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (136, 'rpt_dd487aaxsvnzgknvdrj895pc', 'report', NULL, NULL, 0, 0, '14f9dd458ac57c1f04e3099790d8abb59c00176f1121e6309deff3924f76a1f3', 1, 'k2', 'f4a3c4791c376ecb089422ed8796a68ec565e423c2180cba6f316eb47a7a596c', 'sealpost-fd33cda208fe1bad0214fdecc657efb52415798026a547b58b47ec57335a7e48-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799914349291, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799914409294, 1799914409294, 1799914409294, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-on-arrival@example.com the mail "expired_on_arrival"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (137, 'rpt_dd487aeycjpk0hcanbvezxzw', 'report', NULL, NULL, 0, 0, 'fadfa0f5e0b7ee6674017f2eeefd9c2a1d2c60005e2c6440f25fdf06c4180958', 1, 'k2', 'cadd18a982b9f1ddcbcc313f99c830ed6922139e773a7ab41b61b47ca3ae6419', 'sealpost-0260269b4aea736f2a01aedf7ca599972e5da31c586e501a5ecc4454500aad40-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799914529302, 1799914589302, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'window_missed', 1799914409305, 1799914649440, 1799914649440, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-untried-one@example.com the mail "expired_untried_one"', 1799914649330, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (138, 'rpt_dd487a9z5c5838fmvga844rm', 'report', NULL, NULL, 0, 0, '1688b0afec22487ad8c833900070d4ff262dc416f99b850b761219db97651dd3', 1, 'k2', '2cbda532fd42116379eb20fbcb3dc6ba34d11ac317a89820abfa43234d879f02', 'sealpost-c182af50dd5613b14ab2d920323a064a94dfbe7ea91a2e42a6372f7ae49fec01-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799914529302, 1799914589302, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, 'window_missed', 1799914409305, 1799914649440, 1799914649440, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-untried-other@example.com the mail "expired_untried_other"', 1799914649330, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (139, 'rpt_dd48ak8aa6r0xa521ecy858p', 'report', NULL, NULL, 0, 0, 'a896336070153f32556152737ecd55a3bb921371593f9f4281e2bcc59e797dd2', 1, 'k2', '8b78db301af2cafef8ccb171f7012f60f442389f14193d4d12fdc2b1c9b63a35', 'sealpost-336a74267873fa54ff7f1f5b21f75d37ab8d453a53d3a1e1d30e99700181955c-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914829785, 119, '7a504d012d65fb24c61bb38a42347bc053f432a474622d58d973241749f554a4', 211, 'cloudflare', 'main', '83624947-3c1e-4f8c-9cd6-df6b45425abe', NULL, 1799914829658, 1799914829795, 1799914829795, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-336a74267873fa54ff7f1f5b21f75d37ab8d453a53d3a1e1d30e99700181955c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'after-losses@example.com the mail "after_losses"', 1799914829673, NULL, NULL, '7a504d01', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (140, 'ntc_dd48ak9j9t980cvc2x26ss89', 'notice', NULL, NULL, 0, 0, '3f9133045eeb33bd0ada2dc3886a56e4c2185e00659c98ccf046077a56667295', 1, 'k2', '5a042568175571ac8240fbc941e4f79afdecf4f187b53732c4d894b6290c6f0e', 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 'failed', 'domain_not_verified', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914829916, 170, '921d408b385c4c7b5352dc7f3a286c40bdf84d8d2077ed004bd9003efb376864', 332, 'resend', 'main', NULL, 'domain_not_verified', 1799914829901, 1799914829997, 1799914829997, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sender-refused@example.com the mail "sender_refused"', 0, NULL, NULL, '921d408b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (141, 'ntc_dd48c0qktp6je296jkp6b8v3', 'notice', NULL, NULL, 0, 0, '8aeb77b5b5e2d140e3a68592743ab7d9ffa3962b80d9ffb6c0ff623cee2fcc01', 1, 'k2', '836d702f62d9f1b62785cb8a017cb013b46ab9a1e7cd4eed639b470689212210', 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 'processing', 'claimed', NULL, NULL, 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919955737, 2, 0, 0, 0, 0, 2, 1799919957737, NULL, 1799915310508, NULL, 1, 1799919871749, 129, '1e8e257bc9679b776cce88da28b8cfec2dc8c3612a17c657ca0484cf9e724629', 331, 'resend', 'main', NULL, NULL, 1799915010508, 1799919871749, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 0, 0, NULL, 1, 1799919871619, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-one@example.com the mail "quota_backlog_one"', 1799916270924, NULL, NULL, '1e8e257b', NULL, NULL, NULL, 1799919871619, NULL, NULL);
INSERT INTO outbox VALUES (142, 'ntc_dd48c0g1pb0vswvr2njs7hhg', 'notice', NULL, NULL, 0, 0, '94395ce20319cee8f8a6d4b0ea81af6743f068e7383697914560558f6e793b28', 1, 'k2', '8ff75dbda523ebdd6279e3b5ee7f23aa3fef0abee42a1326b7302aa45449d649', 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 'processing', 'claimed', NULL, NULL, 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919955737, 2, 0, 0, 0, 0, 2, 1799919957737, NULL, 1799915310508, NULL, 1, 1799919871749, 133, 'c49bbcb5d08c1ee9da3532b8e398a07eea6a48e5c665b3fbd122cab971e52319', 335, 'resend', 'main', NULL, NULL, 1799915010508, 1799919871749, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 0, 0, NULL, 1, 1799919871619, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-other@example.com the mail "quota_backlog_other"', 1799916270924, NULL, NULL, 'c49bbcb5', NULL, NULL, NULL, 1799919871619, NULL, NULL);
INSERT INTO outbox VALUES (143, 'ntc_dd48c0p370g8n5ky9a493kdz', 'notice', NULL, NULL, 0, 0, 'a7bce281f5aaf51dde18ce17ff456b6ee9fa8bb4e1d8bc4b076a481d3b494058', 1, 'k2', '8fb1cf442330178663cc3b0ee99494f5b77a97bf71dbc7f9c5390d0d216bbc8d', 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 'processing', 'claimed', NULL, NULL, 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919955737, 2, 0, 0, 0, 0, 2, 1799919957737, NULL, 1799915310508, NULL, 1, 1799919871749, 131, 'aea579ababa4da76f9dd3c153b46273451287a72c240691d2f3fe8eda36c1e26', 333, 'resend', 'main', NULL, NULL, 1799915010508, 1799919871749, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 0, 0, NULL, 1, 1799919871619, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-last@example.com the mail "quota_backlog_last"', 1799916270924, NULL, NULL, 'aea579ab', NULL, NULL, NULL, 1799919871619, NULL, NULL);
INSERT INTO outbox VALUES (144, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'notice', NULL, NULL, 0, 0, 'e21190fe57a805e342a0330999b214e25ea5bbaff22561f316a3657048ee7e40', 1, 'k2', '2b1f345714194eb3b3329249b5963fd197edb0714585e65c16276b37086de393', 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 'processing', 'claimed', NULL, NULL, 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919955737, 3, 0, 0, 0, 0, 3, 1799919957737, NULL, NULL, NULL, 1, 1799919871749, 121, 'fe0e0ae5e9481af73e29eb64e3874b3e1fd0b7a40d3dbb69394fcebe08dbcdae', 323, 'resend', 'main', NULL, 'provider_day_quota', 1799915310534, 1799919871737, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 0, 0, NULL, 2, 1799919871619, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-refused@example.com the mail "quota_refused"', 0, NULL, NULL, 'fe0e0ae5', NULL, NULL, NULL, 1799919871619, NULL, NULL);
INSERT INTO outbox VALUES (145, 'ntc_dd48nvn7132c31pff5fjkex3', 'notice', NULL, NULL, 0, 0, 'a7473e743ce7c644a0ddf2789099127f5a514d0020b3360d5c3b080999affe77', 1, 'k2', '2227e0f73428e6c25dbd01d4bde6cb305da8ad882d347ec1f1e7294e864d88b4', 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799916270799, 131, '6ffb6ba35effc68661dbc77ebc419bdd9ac71b7363318e0fd9eda94f5cc53eaf', 333, 'resend', 'main', NULL, 'validation_error', 1799916270679, 1799916270810, 1799916270810, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-probe-failed@example.com the mail "quota_probe_failed"', 1799916270687, NULL, NULL, '6ffb6ba3', NULL, NULL, NULL, NULL, 'address', NULL);
INSERT INTO outbox VALUES (146, 'inv_dd48nvrx2jgk610wpdqmassb', 'invitation', 'invitation', NULL, 0, 0, 'd4fa9a123590d112922ad660975a0ac37c4c42bad6d6f7a815d498cdb4b0eb2d', 1, 'k2', '1fe46e57cddb3f59caffe94178b5879cadbf22da1a13b699897ca7a72b4844a6', 'sealpost-6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 226, NULL, NULL, NULL, NULL, NULL, NULL, 1799916271437, 1799916271574, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada in-paused-family@example.com grace invites you to mentoring', 1799916271458, NULL, NULL, NULL, NULL, NULL, '{"invitation":false}', NULL, NULL, NULL);
INSERT INTO outbox VALUES (147, 'ntc_dd48nvrvt7esf40wmpfah38e', 'notice', NULL, NULL, 0, 0, '261a98606a2ffb533d3aaf959ecfef08ce7f234ab2a4731f325167c139c16dfe', 1, 'k2', '9c057fa722e8a720888c22e1abc6c4f4ac0b103051aca9f3b76ac58f25667efc', 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 'processing', 'claimed', NULL, NULL, 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919955737, 1, 0, 0, 0, 0, 2, 1799919957737, NULL, NULL, NULL, 1, 1799919871749, 119, '3ff8eb9259cfe619f5d47544c4999abaf0961644fd398990acdab73ac34fe309', 321, 'resend', 'main', NULL, NULL, 1799916271583, 1799919871749, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-alone@example.com the mail "frozen_alone"', 1799919871635, NULL, NULL, '3ff8eb92', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (148, 'cmp_dd48nvx4m6zhd3q68jnfvnt8', 'campaign', NULL, NULL, 0, 0, 'b9ce4af796331034fbbcbdd729119861e80bf27bcbf3dcbdd0134ccf373b1e3e', 1, 'k2', 'd563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea', 'sealpost-8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526-0', 'processing', 'claimed', NULL, NULL, 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919955737, 1, 0, 0, 0, 0, 1, 1799919957737, NULL, NULL, NULL, 1, 1799919871749, 99, '97a46eff26b6eeefa4ff070827e5845cac46a5737bf95e4bc900296f75bd97f1', 570, 'resend', 'main', NULL, NULL, 1799916271594, 1799919871749, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_a9f0gneve083eqf7jm3s0y35k0', 0, 0, NULL, 0, 1799919871635, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-one@example.com spring', 1799919871635, NULL, NULL, '97a46eff', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (149, 'cmp_dd48nvrpxgxbhp5136kqjpm0', 'campaign', NULL, NULL, 0, 0, '88451749bd33ce136e7d32a38415000304409d4286a88acbfb7fa49c85184126', 1, 'k2', '01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214', 'sealpost-23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84-0', 'processing', 'claimed', NULL, NULL, 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919955737, 1, 0, 0, 0, 0, 1, 1799919957737, NULL, NULL, NULL, 1, 1799919871749, 101, '97a46eff26b6eeefa4ff070827e5845cac46a5737bf95e4bc900296f75bd97f1', 572, 'resend', 'main', NULL, NULL, 1799916271594, 1799919871749, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_a9f0gneve083eqf7jm3s0y35k0', 1, 0, NULL, 0, 1799919871635, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-other@example.com spring', 1799919871635, NULL, NULL, '97a46eff', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (150, 'ntc_dd49j02z0m4hdbq7x8am2bgj', 'notice', NULL, NULL, 0, 0, 'c38a7ef6e7c82389685dda72fc1a3ee70a94ea5656df24c68599f09be6713c2e', 1, 'k2', '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 'retry', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799920288426, 1799920288426, NULL, NULL, 1, 1799919872270, 117, '8d6a816695ddea2f58a8195f7f23b1f0aa9145a11a79299965cafbad3da80058', 319, 'resend', 'main', NULL, 'disconnected', 1799919872236, 1799919873295, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'answer-lost@example.com the mail "answer_lost"', 0, NULL, NULL, '8d6a8166', NULL, NULL, NULL, NULL, NULL, 1799919873295);
INSERT INTO outbox VALUES (151, 'ntc_dd49j02d7gdbgcq8g81zm69y', 'notice', NULL, NULL, 0, 0, 'a26ac509c4cb755856777426cdb112bc82aa13d41e371ab81c4ff531ecb06354', 1, 'k2', '1e2898bf193e5b395e2a2e27875bcdb9598fdfb70eaf892d352ffd43a9555eca', 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'retry', 'security_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799920470308, 1799920470308, NULL, NULL, 0, 1799919872286, 105, '913a2bf8cafa78ef310447b35db24cf19633c0c6b71bc49797d3dc84465c1b0a', 307, 'resend', 'main', NULL, 'security_error', 1799919872258, 1799919873548, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'retry@example.com the mail "retry"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799919873546,"for_good":false,"deferrals":null}]', NULL, '913a2bf8', NULL, NULL, NULL, NULL, 'set_up', 1799919873548);
INSERT INTO outbox VALUES (152, 'em_dd49j0fad4zefgn1qaac7pb1', 'emails', NULL, NULL, 0, 0, '9d915aaf593a0b402d00053a66380402a6cef777518845f416a9d0fba35c363b', 1, 'k2', 'fe3ccdf075827ae8d6ea54445ef39e6c04ff62c07e991950cb90ee9d324031e8', 'sealpost-em_dd49j0fad4zefgn1qaac7pb1-0', 'retry', 'internal_server_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799920304204, 1799920304204, NULL, NULL, 1, 1799919873613, 87792, '645d1177d1e0999b2579e3de18261d4210828c8528fb096621b805404a7168b0', 87929, 'resend', 'main', NULL, 'internal_server_error', 1799919873582, 1799919873804, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd49j0fad4zefgn1qaac7pb1-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'large-file@example.com the mail "large_file"', 1799919873600, NULL, NULL, '645d1177', NULL, NULL, NULL, NULL, NULL, 1799919873804);
INSERT INTO outbox VALUES (153, 'rpt_dd49j0fws9xa908th1r808d8', 'report', NULL, NULL, 0, 0, 'd55cb8f9cb7843177a317d0c83044944c6bb68fc01866619f90e5989c164e77d', 1, 'k2', 'bbbe3af5411b81ee8c215c198fa0bc596d49671a8eb1b7d60cefb154b71cd339', 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 237, 'd591b5d110071bc55d28ddd8ab75c7d10d0a7c496d1a5554610f17e55543fafe', 365, 'cloudflare', 'main', NULL, 'domain_not_verified', 1799919873832, 1799919874003, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-frozen@example.com the report "bound_frozen"', 1799919873839, NULL, NULL, 'd591b5d1', NULL, NULL, '{"report":false}', NULL, NULL, 1799919874003);
INSERT INTO outbox VALUES (154, 'ntc_dd49mtkt9r8bm58sxkdk8ejv', 'notice', NULL, NULL, 0, 0, '0f300e237a32f008c10fc015b1f9a591626c0f4a05a8fd4d62860086eba97767', 1, 'k2', '5c596361fc6cfe0ad8c0bd1f5f60fe59adefff64083e584e25d8d71e5b2c40f9', 'sealpost-d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920264575, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234575, 1799920234575, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting@example.com the mail "waiting"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (155, 'ntc_dd49mtmby177kayc4ascbyh2', 'notice', NULL, NULL, 0, 0, '0f9badf97010edc165d205525e7036f0781e9700cb3e73767d4fad3d18a907ec', 1, 'k2', '2b3755d85f318c1ebe822e523d68f454fcad32aadf5a4c734599c0dffe5ecc34', 'sealpost-08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800006634590, NULL, 1800006634590, NULL, 0, NULL, 129, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234593, 1799920234593, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', '75e9500562fe21e7c7dd8aabe3d09821375f4a7afbf5e642817406df70f2552c', NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-later@example.com the mail "waiting_for_later"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (156, 'ann_dd49mth9nvwsac87qna6pvb0', 'announcement', NULL, NULL, 0, 0, '8eeb3f33bb6e912d5e84b5c5d9b832846e60156df544066ba4b2f78f5d65d32e', 1, 'k2', '8885c6c9e30582c3915779fa045c90c70255779ac030a809de55e69cf6272f2d', 'sealpost-dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799920234605, NULL, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234605, 1799920234605, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-admission@example.com the mail "waiting_for_admission"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (157, 'rpx_dd49mthcbdhhd767mh3a0qpe', 'report_test', NULL, NULL, 0, 0, '401c00d7b2722f688384b1ca8be3a65d5423d0fe22b099d4b4f81a096ee4de19', 1, 'k2', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'sealpost-7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920264622, NULL, NULL, NULL, 0, NULL, 259, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234622, 1799920234622, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-with-attachment@example.com the report "waiting_with_attachment"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (158, 'rnw_dd49mtj8as7psbmtm7yk32vr', 'renewal_notice', 'renewal_notice', NULL, 1, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799920234640, NULL, 1799870766816, 1800043566816, 0, NULL, 17019, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234640, 1799920234640, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (159, 'ntc_dd49mtqdd5n7arezsd4jmp4d', 'notice', NULL, NULL, 0, 0, 'a5556952de496759ad30e903e28f6e0b2ee115bf8507da85bdd0b30756b4f7fc', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920264653, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234653, 1799920234653, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "waiting_to_suppressed"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (160, 'ntc_dd49mtq5qaj3gkddhw3pbcbm', 'notice', NULL, NULL, 0, 0, '721974ef52c4f183689291b2eb41c69512cd73ad63d77ce19327f82ac882662a', 1, 'k2', 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'sealpost-517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920264670, NULL, NULL, NULL, 0, NULL, 332, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234670, 1799920234670, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-several@example.com sent-bounced@example.com waiting-for-several-cc@example.com until-next-month@example.com waiting-for-several-bcc@example.com the mail "waiting_for_several"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (161, 'em_dd49mtk3a69cnkjfe11fq9gr', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', 'adf352e3de390144da5164ec50952d14588bb57732d9e1a2333f6dcac2cadb91', 'sealpost-em_dd49mtk3a69cnkjfe11fq9gr-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920264685, NULL, NULL, NULL, 0, NULL, 165, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234685, 1799920234685, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd49mtk3a69cnkjfe11fq9gr', NULL, NULL, '["def53e95"]', 'waiting-batch-one@example.com the mail "waiting_batch_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (162, 'em_dd49mtknj02r65pe877fp2mp', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', '9702278f737be651905e73f7b154518942d2fbd926570d83fccd00f84cb8ec85', 'sealpost-em_dd49mtknj02r65pe877fp2mp-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920264685, NULL, NULL, NULL, 0, NULL, 169, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234685, 1799920234685, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd49mtk3a69cnkjfe11fq9gr', NULL, NULL, '["def53e95"]', 'waiting-batch-other@example.com the mail "waiting_batch_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (163, 'rpt_dd49mtjbae561cecx4ee582y', 'report', NULL, NULL, 0, 1, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-1', 'pending', 'sent_again', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920264696, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234696, 1799920234696, NULL, NULL, NULL, NULL, NULL, 'rpt_dd483xvzs0ap7tzttvsa24ar', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'rpt_dd483xvzs0ap7tzttvsa24ar', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (164, 'rpx_dd49mtp0z8km586r6hy4secw', 'report_test', NULL, NULL, 0, 0, 'fea89fe6c096b727a3d5c9a00bf47e37b1af2fdb44088ee3d678a5f3f321bb37', 1, 'k2', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-182fce4d12bcc90b824ebea87c9d6a8e1afd5fcb209b2aa21422d4aa37ce099f-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920264710, NULL, NULL, NULL, 0, NULL, 263, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234710, 1799920234710, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd2yq46vv9a235qp9k7cb64t', NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', NULL, NULL, NULL, NULL, 'rpx_dd2yq46vv9a235qp9k7cb64t', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (165, 'ntc_dd49mtnd47ez6cgc16r24x76', 'notice', NULL, NULL, 0, 0, '4d8850dc22a4a92de3d70b5c91eff85482786233ab66f12240bc2e704268e337', 1, 'k2', 'f7aafcbb295394d8915eea51703727e8d1c306b0bad5e058483ef43728908cfa', 'sealpost-190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d-0', 'processing', 'claimed', NULL, NULL, 'clm_ygdn1jjx92r2n2a0hmj3bm5ss8', 1799920318851, 1, 0, 0, 0, 0, 1, 1799920320851, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234725, 1799920234851, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'claimed@example.com the mail "claimed"', 1799920234747, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (166, 'ntc_dd49mtkmmcaaw1j55mvy4zf2', 'notice', NULL, NULL, 0, 0, 'f826986884406f928d25a0d45dac1f6a083614447fc9edaf1f0019d60658711c', 1, 'k2', '1ac7ad28ccc4f925080ada92905f260ca573516f87ea420214098f2f18f99a71', 'sealpost-7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444-0', 'enqueued', 'published', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920834877, NULL, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799920234870, 1799920234877, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'published@example.com the mail "published"', 1799920234877, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (167, 'ntc_dd49mtth9pag05ss6pgd009t', 'notice', NULL, NULL, 0, 0, 'abe04108325653b713e0c36243034f7e40725d0ff3845bfb334419ec015e45c5', 1, 'k2', '840ddac67b1ee20c2ccf4bfac6f8ce48d2abea241f0a631ba44f60986294efe8', 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 'processing', 'claimed', NULL, NULL, 'lone_dk4y6aytbwa7ayw6tp5er2fb30', 1799920260311, 1, 0, 0, 0, 0, 1, 1799920262311, NULL, NULL, NULL, 1, 1799920235330, 121, '1a0575d5d7f9870dd777e1f1ab6e557f3b391c97dd84e2cbde636f878055f7cc', 323, 'resend', 'main', NULL, NULL, 1799920235297, 1799920235330, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-inline@example.com the mail "frozen_inline"', 0, NULL, NULL, '1a0575d5', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (168, 'ntc_dd49mty5rwzxnhs8hacd0n31', 'notice', NULL, NULL, 0, 0, 'cf07d8b483a232f3cdbb528669b466e5738dc052f8dbcc5f28b9f707f38e9200', 1, 'k2', '72f8519363f8283893f07d20f77287477881c6e4dc1f26f7503e7d889e8432e0', 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 'retry', 'deferred_by_server', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799920686627, 1799920686627, NULL, NULL, 0, 1799920235882, 133, '82f341bcfa47fc0fb3531cf33bb15d670b8aae751b1db3ae5cdf5c52c2c8457e', 629, 'smtp', 'main', NULL, 'deferred_by_server', 1799920235848, 1799920236011, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-address@example.com the mail "put_off_for_address"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1799920236008,"for_good":false,"deferrals":[1,1799920236008]}]', NULL, '82f341bc', NULL, NULL, NULL, NULL, 'address.full', 1799920236011);
INSERT INTO outbox VALUES (169, 'ntc_dd49mv0te0fpmvzj20xhqwma', 'notice', NULL, NULL, 0, 0, '74046b32064dab5af2c44c4bc6f89fb820f219f6315ce26c7f55d253b02898e6', 1, 'k2', 'e3b7ca22ac0f03b153d582638a88aec82a70055f9aded5eb56111489285ce55b', 'sealpost-4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae.1799920236258-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920536258, 1799920536258, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920236106, 1799920236258, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-set-up@example.com the mail "put_off_for_set_up"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1799920236258,"for_good":false,"deferrals":null}]', NULL, 'e324568a', NULL, NULL, NULL, NULL, 'set_up.policy', 1799920236258);
INSERT INTO outbox VALUES (170, 'ntc_dd49mv3fe5f70ty01t8kxf0v', 'notice', NULL, NULL, 0, 0, 'ee70c3f80a14980e0c22276d2a4c8bd290f27c5d5f1f45ba9037df2c105a55d9', 1, 'k2', 'a93ac99e355cce8da46bf6f002ff5acf122d1dbc320c679712190a64e3446e62', 'sealpost-96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91.1799920236514-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920536514, 1799920536514, NULL, NULL, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920236340, 1799920236514, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-neither@example.com the mail "put_off_for_neither"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1799920236514,"for_good":false,"deferrals":null}]', NULL, '9d024a84', NULL, NULL, NULL, NULL, 'unclear', 1799920236514);
INSERT INTO outbox VALUES (171, 'ntc_dd49mvb88ec69kt5gqyy2nz7', 'notice', NULL, NULL, 0, 0, '427bd991e59105001719d43cfb371b1af36e3853e44b32f476588e83c8fb42f7', 1, 'k2', '7bb5fe3e16f1cdb52f832bc86b8884d96ec0f65b41970e752f8b9911817bdb22', 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799920237426, 117, 'fd4a0eb9cf0caad0e24a6f2a3a164e9c235ac39cb1a85f87b5b428ea32e253eb', 319, 'resend', 'main', 'a01462f7-2870-4cca-8dc6-aa29a68438cf', NULL, 1799920237393, 1799920237436, 1799920237436, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'within-pace@example.net the mail "within_pace"', 0, NULL, NULL, 'fd4a0eb9', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (172, 'ntc_dd49mvephep83qxw79ydjgn4', 'notice', NULL, NULL, 0, 0, 'b3b9fc47ef1c4779b502baaee7ab2ddc4ab64d4b61c7ebb90acfda7006ce973d', 1, 'k2', 'b9453ac96c14ae8498c20ee61bc9aa632d35561da5fb58955266e8d67351f374', 'sealpost-b33a09b428d861ddf4807544eb6ff59b49fa253749e5afdeec9e193343b67703-0', 'retry', 'paced', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920855559, 1799920855559, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799920237540, 1799920237557, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'paced-one@example.net the mail "paced_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (173, 'ntc_dd49mva6ek406aysa2ttfqbg', 'notice', NULL, NULL, 0, 0, '9ffd80298ab378d11744b364b4a0f508c7ce9bb9c95213acf5bde2ae032fb193', 1, 'k2', '00109d8183fb13f4a0978cf56e469af9babd648d2c108ad7cb4d17c4acdf0eab', 'sealpost-966f88f2c48757a4156e62c741109778cde48f11100e7b50d3fdddd161cf4318-0', 'retry', 'paced', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920588002, 1799920588002, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, NULL, 1799920237667, 1799920237683, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'paced-other@example.net the mail "paced_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (174, 'ntc_dd49mvprb6cdyhntyzcz0aqb', 'notice', NULL, NULL, 0, 0, '1f6ee2a63d7cc57822f5ed2d26bf5d5f84d73f721148363f7fafa3902fe238a0', 1, 'k2', '05542748fad42f568468f900a46b5f17b54f90b1662d2d3646b31524ccde8b7b', 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 'retry', 'provider_rate_limited', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920270236, 1799920240236, NULL, NULL, 0, NULL, 119, '8793079915a1be7f9a653bcb1cd117fd59e6f85fb5fac7656b35f987527ada14', 321, 'resend', 'main', NULL, 'provider_rate_limited', 1799920238182, 1799920238239, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'rate-limited@example.com the mail "rate_limited"', 0, '[{"provider":"resend","rate_limits":1,"count":0,"last_at":null,"for_good":false,"deferrals":null}]', NULL, '87930799', NULL, NULL, NULL, NULL, NULL, 1799920238239);
INSERT INTO outbox VALUES (175, 'rpx_dd49mw9f3zsghks1en08b95y', 'report_test', NULL, NULL, 0, 0, '5113bd1e8eaf628eb7cbc23c6fca4135940cc10701a0400bb5b7fae080d36d02', 1, 'k2', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf.1799920241166-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920541163, 1799920541163, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920241113, 1799920241166, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-first@example.com the mail "streak_first"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799920241163,"for_good":false,"deferrals":null}]', NULL, 'cfd587ff', NULL, NULL, NULL, NULL, 'unclear', 1799920241166);
INSERT INTO outbox VALUES (176, 'rpx_dd49mwak83anah6hee1j6dsj', 'report_test', NULL, NULL, 0, 0, '4a39cda2100699ac739199d66b9a404f3cb5e5b4463fbe7542d5915e354c75e0', 1, 'k2', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5.1799920241419-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920541418, 1799920541418, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920241258, 1799920241419, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-second@example.com the mail "streak_second"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799920241418,"for_good":false,"deferrals":null}]', NULL, '3ec4f4aa', NULL, NULL, NULL, NULL, 'unclear', 1799920241419);
INSERT INTO outbox VALUES (177, 'rpx_dd49mw8c011y7semc4j4frzz', 'report_test', NULL, NULL, 0, 0, '50bce425e25e0c061c60ef9dff4402f7861f81b506df354d0db263c766806152', 1, 'k2', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a.1799920241674-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920541673, 1799920541673, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920241486, 1799920241674, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-third@example.com the mail "streak_third"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799920241673,"for_good":false,"deferrals":null}]', NULL, 'e1c961a8', NULL, NULL, NULL, NULL, 'unclear', 1799920241674);
INSERT INTO outbox VALUES (178, 'ntc_dd49mwk894b9g9jjzvp5z333', 'notice', NULL, NULL, 0, 0, '4be96a61b59b5439148a2af91110f798b3c30e3dad12cdb8f97d5464c5e4c78c', 1, 'k2', '7e9efc6785822c590e4953c8ed1df27df13378d2061a42e218bcac07ad56161c', 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799920242161-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799920243242, 113, '89db7b49b67a9c39500a2644e024bf6c6105136f807a5ae8f672883864b82fcc', 205, 'cloudflare', 'main', '8bd7f985-b426-4605-b4ed-c3819d60f497', NULL, 1799920242108, 1799920243251, 1799920243251, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799920242161-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'fell-back@example.com the mail "fell_back"', 0, NULL, NULL, '89db7b49', NULL, NULL, '{"provider:resend":false}', NULL, NULL, 1799920242161);
INSERT INTO outbox VALUES (179, 'ntc_dd49mws3crc832mcn8a4y9zf', 'notice', NULL, NULL, 0, 0, '8c98e08f7cf91f69ad7abf5007eb5a80618b14231e0f9f99fffa16079c23fbee', 1, 'k2', 'a31a3ea4f4d430fd0c22614b78c14f40fed9bdb292866efe7325b77ac814a5a8', 'sealpost-c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b.1799920243507-0', 'retry', 'provider_down', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920274507, 1799920244507, NULL, NULL, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'provider_day_quota', 1799920243318, 1799920243507, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'provider-down-tried@example.com the mail "provider_down_tried"', 1799920243325, NULL, NULL, '6d0133d0', NULL, NULL, '{"provider:cloudflare":false,"provider:resend":false}', NULL, NULL, 1799920243507);
INSERT INTO outbox VALUES (180, 'ntc_dd49mwvnth7x7n3mb1fkxv92', 'notice', NULL, NULL, 0, 0, '7f2e306a522ef226c3a5200ce2a079a5f7e8f83c8c1e626146dd57d2c29c6580', 1, 'k2', 'ceb3fe39e0d44bd27f6c3f741b46591eaa5eaef5a52ff7d0f746b34857796b63', 'sealpost-ab6628f985c4e5e02151dd4b380d4502d793766b836e0b5e4d6a906a094b8ac6-0', 'retry', 'provider_down', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920332161, 1799920302161, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799920243544, 1799920243662, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'provider-down-untried@example.com the mail "provider_down_untried"', 1799920243550, NULL, NULL, NULL, NULL, NULL, '{"provider:cloudflare":false,"provider:resend":false}', NULL, NULL, 1799920243662);
INSERT INTO outbox VALUES (181, 'cmp_dd49mwzfbme9aq597nj8fry5', 'campaign', NULL, NULL, 0, 0, 'ab8d01708ef3008335fdbc4f8c4013e17d4f4507312e5ac793171653b548f212', 1, 'k2', 'a48b7d90c886827845f4707b7e8e89af7fc04047927843f5ddf1536567a2f59c', 'sealpost-edc5c2ea50a1c82845ac049097a176edf9ec62967b005af6c52a37a046adc27f-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799920243772, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1799920243772, 1799920243772, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'pending-bulk-one@example.com the mail "pending_bulk_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (182, 'cmp_dd49mwy2bj8gpcbp39x67jp8', 'campaign', NULL, NULL, 0, 0, 'f55b391d1b10bbf13d6505c34588cff39e8d13fc94bda4cb2c41e6193251dda6', 1, 'k2', '6bab0ecae53274ee3a6cee7b5f9aa3ec64ef5b24d39a206a40045649db3c4dac', 'sealpost-8c884e6f850e593485352e82caf0df8956862811717b6e6d31b3d981519c8ecd-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799920243772, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799920243772, 1799920243772, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'pending-bulk-other@example.com the mail "pending_bulk_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);

-- intent_keys: key, secret_id, outbox_id
INSERT INTO intent_keys VALUES ('0050df34d4d7d437b30dc9d3dcc7f0a5aab176a7d803e8aee96a5b31fb151d2c', 'k1', 'ntc_dd48116mmg9yc2sp5q1cye24');
INSERT INTO intent_keys VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'k1', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO intent_keys VALUES ('016093da1c2ad958b4f19f30e7c3f0a54970b5026198d151e7b34daf6d242e51', 'k1', 'ntc_dd481021sgms6cw9k0yggdp8');
INSERT INTO intent_keys VALUES ('01d8508f1bc1072debd8038cf9e76ff447c15b05508f29fd67eeb7e536bcd8bb', 'k1', 'ntc_dd49j02z0m4hdbq7x8am2bgj');
INSERT INTO intent_keys VALUES ('0260269b4aea736f2a01aedf7ca599972e5da31c586e501a5ecc4454500aad40', 'k2', 'rpt_dd487aeycjpk0hcanbvezxzw');
INSERT INTO intent_keys VALUES ('0334c6e8f7855f304efaa5b20da8c1b6542b18c62a9eaeca0b84b6e983026014', 'k1', 'ntc_dcya6066fzw8yffnjaa8w3dv');
INSERT INTO intent_keys VALUES ('04218bb34b5c79308800ff79f9f52412b7414cedba467490e030794f49ca797e', 'k1', 'cmp_dd49mwy2bj8gpcbp39x67jp8');
INSERT INTO intent_keys VALUES ('0519a0b586e2153ea78fc7ee980bf2e38f4e290397b9a22181078b0dc5b47537', 'k2', 'rpx_dd2yq420wrmqgvks8szdck5r');
INSERT INTO intent_keys VALUES ('0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839', 'k2', 'ntc_dd481093a1e47a0a8zjwg2fs');
INSERT INTO intent_keys VALUES ('070a84ca578f7b424885a363025a6d51abfe8d1734609af1d5ff6f792f5704e5', 'k1', 'ntc_dd483yrcezan8mydmavrp3ep');
INSERT INTO intent_keys VALUES ('07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7', 'k2', 'rnw_dd49mtj8as7psbmtm7yk32vr');
INSERT INTO intent_keys VALUES ('082e95aa1a55e8912353cb87b61920948189bab41bf460068822b8193acea718', 'k1', 'ntc_dd49mws3crc832mcn8a4y9zf');
INSERT INTO intent_keys VALUES ('0835cee6f60c8f67abdf22a2011a90d9ec5aaf6b459d004b595659cad6598e00', 'k1', 'em_dd483wtt3cy2a7aejbwbncb2');
INSERT INTO intent_keys VALUES ('0881aa7f8197065111da959575d8dba269d82e186704d41b4ba6e7c547459917', 'k1', 'ntc_dd48113wvrdgffewpd111c4j');
INSERT INTO intent_keys VALUES ('088fb33b3cf5cf322774c8af02c82823f18d4b00261042c47eea84a8cee6cd4a', 'k2', 'plg_dd483zbdmyksadyghxvbky9z');
INSERT INTO intent_keys VALUES ('089c31a4697bb7f2ac65b2230e2f538571875af1db38f7f2f9f462c5c4a32366', 'k2', 'plg_dd483wx1a53fr8dgpc7jaef0');
INSERT INTO intent_keys VALUES ('08d6440669df7c46fe6df78a242a253745ad3c30ac29fdf38f4342d45636eaac', 'k1', 'ntc_dd483z6sb36hea9zd96rqgqx');
INSERT INTO intent_keys VALUES ('08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906', 'k2', 'ntc_dd49mtmby177kayc4ascbyh2');
INSERT INTO intent_keys VALUES ('0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22', 'k2', 'ntc_dd48108g212rqfztpmze80dk');
INSERT INTO intent_keys VALUES ('09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad', 'k2', 'ntc_dd483w30rfkw5qgppck911rk');
INSERT INTO intent_keys VALUES ('0a230c8fc1a8d39d356b37d1bb0f28a1470c23c2e48ee7d5a17b3b2935f1f9e9', 'k1', 'ntc_dd4840n3nbw8qv348jsk8dyh');
INSERT INTO intent_keys VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'k1', 'rnw_dd483w9vnkceeyd34edq1g1f');
INSERT INTO intent_keys VALUES ('0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b', 'k1', 'rpx_dd2yq46vv9a235qp9k7cb64t');
INSERT INTO intent_keys VALUES ('0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e', 'k2', 'ntc_dd481083anhs9wknm5jhke4m');
INSERT INTO intent_keys VALUES ('0dacfabc421a1e438e520ff7d9592bf82a9e6c7027bebabc47448c2623b89d6a', 'k2', 'em_dd49mtk3a69cnkjfe11fq9gr');
INSERT INTO intent_keys VALUES ('0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e', 'k2', 'ntc_dd483xe2g33kq8knsy02yt34');
INSERT INTO intent_keys VALUES ('0e6e3971761bdd037ac19ceb6191befb0ddfc3d8c722217d03963547ac232b60', 'k2', 'ntc_dd481021sgms6cw9k0yggdp8');
INSERT INTO intent_keys VALUES ('0fbe2819d5f546f3d77a4b7e5362754a251d8ebd9e65d698a31d044304b8caa9', 'k2', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO intent_keys VALUES ('107b11f3a46bd9e3fd9cef8c07bc9573d5aa128aeeae9e5905e60c46bcbf244e', 'k2', 'em_dd483yk6z0cbnym6jrssm9wh');
INSERT INTO intent_keys VALUES ('108c3738dbdbb9e249bda0e78066eafc8a19f864ad7e8c1456f4c0d387410cc8', 'k1', 'drv_dd483vbmp5zpvpzhcsgt1857');
INSERT INTO intent_keys VALUES ('11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07', 'k2', 'drt_dd483wevt0295878agzy1j3c');
INSERT INTO intent_keys VALUES ('128d6ffe63c5e0bc43c6fd82ee89c06a02afa25365bbb185fc347b15c0c7fb62', 'k1', 'em_dd483xfg8fqt2mbq4xgr5g1d');
INSERT INTO intent_keys VALUES ('12bae4195467dd6c65285ae7fd4db016066b0ff4c226ed7ad6dbbd19fb08eb7f', 'k2', 'ntc_dd483z6sb36hea9zd96rqgqx');
INSERT INTO intent_keys VALUES ('140469ca706bb38cbab6393f5af673d40215f77dd89373f5aa4c6b4b17941053', 'k1', 'em_dd483xans7rp9vy7k0sgfn8t');
INSERT INTO intent_keys VALUES ('146c69b680672e2c76e74698d2de7ae9351a27cb4646288f27a43b38e3e3f614', 'k1', 'ntc_dd49mtth9pag05ss6pgd009t');
INSERT INTO intent_keys VALUES ('14cb223a5db04e9f4c9060098fa60af023d83d0db344e3a6ab82a2e69235ecab', 'k1', 'em_dd483w9ce1x5esga32ds8zvk');
INSERT INTO intent_keys VALUES ('15b93434ff612f7849f3bb61286f6b4c30ee8d1437eaada491a549028830b4d1', 'k2', 'cmp_dd3jy0dzyfm7fcsbycydwk06');
INSERT INTO intent_keys VALUES ('16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62', 'k2', 'ntc_dd483ygbewb85p1v1rqd53cj');
INSERT INTO intent_keys VALUES ('165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce', 'k2', 'ntc_dd48113wvrdgffewpd111c4j');
INSERT INTO intent_keys VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'k2', 'rnw_dd483w9vnkceeyd34edq1g1f');
INSERT INTO intent_keys VALUES ('16f56eca9f6242d835bca14f41d31f985768be6d0358a5ec0a82bf40d2723de7', 'k1', 'em_dd483yhc0nnghr6zkj0gq5mc');
INSERT INTO intent_keys VALUES ('177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536', 'k1', 'rpx_dd2yq420wrmqgvks8szdck5r');
INSERT INTO intent_keys VALUES ('17a0c5c9a8057bfce9f5362a36a8c05ebd9dedd9be5f75c766223a9921b91ea1', 'k2', 'em_dd49mtknj02r65pe877fp2mp');
INSERT INTO intent_keys VALUES ('182fce4d12bcc90b824ebea87c9d6a8e1afd5fcb209b2aa21422d4aa37ce099f', 'k2', 'rpx_dd49mtp0z8km586r6hy4secw');
INSERT INTO intent_keys VALUES ('18b34b6b3e06736e2fb4a2753f4887d31c77d96c9376582a4ac5bc3cbfa79dfe', 'k1', 'drt_dd483wevt0295878agzy1j3c');
INSERT INTO intent_keys VALUES ('190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d', 'k2', 'ntc_dd49mtnd47ez6cgc16r24x76');
INSERT INTO intent_keys VALUES ('190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56', 'k2', 'ntc_dd48116mmg9yc2sp5q1cye24');
INSERT INTO intent_keys VALUES ('19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b', 'k2', 'rnw_dd483wezdyhsa5wrvk53ehnt');
INSERT INTO intent_keys VALUES ('1a92a92119d2a9c9c8b6e4acaf4ca882131176e1099711290321805a5d6c9f93', 'k1', 'inv_dd48nvrx2jgk610wpdqmassb');
INSERT INTO intent_keys VALUES ('1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe', 'k2', 'ntc_dd48111ptaeax7qenveja5s9');
INSERT INTO intent_keys VALUES ('1f90426f9ac64103e2a0eda10ac35615f2d3fd8575a9882a162327c4189fcdf2', 'k2', 'em_dd483w0ak0ebbzgweey4p5zx');
INSERT INTO intent_keys VALUES ('1fa455e422c7b7c94a257a3b87cdd34b6b99ed13c90456a1a58d267e851a294f', 'k2', 'em_dd483wfc63gcvsgktcmzpr75');
INSERT INTO intent_keys VALUES ('21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532', 'k2', 'rpx_dd483ynrqh33qsr7rz3ydcw7');
INSERT INTO intent_keys VALUES ('214efb493d8cdc152db8923a7a9c10c44d563a72b50e36530735b384db149fff', 'k2', 'ntc_dd4840n3nbw8qv348jsk8dyh');
INSERT INTO intent_keys VALUES ('21a4036c736d55ffe623f9b96ad83fdb09049b7143b146c16c5c6f163feb6fd3', 'k1', 'plg_dd483xcrxja9wy4pqp6xq3qv');
INSERT INTO intent_keys VALUES ('223afa16a31d599ea9b5bc269eef161c469c590cd0945a87a71c3876f5264514', 'k2', 'em_dd49mtk3a69cnkjfe11fq9gr');
INSERT INTO intent_keys VALUES ('224591336f9595dce99c376d3e58a92da7f4cca82e237d38a961ad701f2ec827', 'k1', 'rpt_dd48ak8aa6r0xa521ecy858p');
INSERT INTO intent_keys VALUES ('226ba78455e9c9d4e06061fc7350e10313d1fb266cb398d4414cf87b52cd5d0b', 'k1', 'ntc_dd48ak9j9t980cvc2x26ss89');
INSERT INTO intent_keys VALUES ('227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd', 'k2', 'ntc_dd48ak9j9t980cvc2x26ss89');
INSERT INTO intent_keys VALUES ('230db8e3ef80213cf13ef2aa998211ed8cbbe52e69eb013ce5fa4f1d8b8efe0a', 'k1', 'ann_dd483vxa8myn2x9kgxqm6nc5');
INSERT INTO intent_keys VALUES ('23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84', 'k2', 'cmp_dd48nvrpxgxbhp5136kqjpm0');
INSERT INTO intent_keys VALUES ('23a680ce136174800db0388dc823583a9132f90ecae4f409454d6747405541aa', 'k2', 'em_dd483yk6z0cbnym6jrssm9wh');
INSERT INTO intent_keys VALUES ('2456afe2462cc8d5585f5d3f8098d54c627629d62d604743f71eb2a382d281ba', 'k1', 'ntc_dd48111x42zgmzcxhswcyz4a');
INSERT INTO intent_keys VALUES ('263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12', 'k2', 'ntc_dd49j02d7gdbgcq8g81zm69y');
INSERT INTO intent_keys VALUES ('263dc3e0c43327c90555af3da453eb98757907381676459a9921bb2b465de565', 'k2', 'em_dd49mtknj02r65pe877fp2mp');
INSERT INTO intent_keys VALUES ('264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b', 'k2', 'rnw_dd483w0r36gfv1qzza0j73m2');
INSERT INTO intent_keys VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'k1', 'rnw_dd483w0r36gfv1qzza0j73m2');
INSERT INTO intent_keys VALUES ('26f3b34449aa6672c8585d08ef232d16a3fe010446c763a3f91c7aa50daa7727', 'k2', 'ntc_dd483z4j9fxyer7sytxpwbnk');
INSERT INTO intent_keys VALUES ('2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b', 'k2', 'dec_dd483vfw07fkfr4yc84k2hn2');
INSERT INTO intent_keys VALUES ('27e4e0730a9c484ded4cb9774a237ba1df052dc865b0dd1bca7e645a0a097cdc', 'k1', 'ntc_dd48c0p370g8n5ky9a493kdz');
INSERT INTO intent_keys VALUES ('2825639e697ec47f182959bb86f807160a1d8baca5097719d5ee2f71031a9b00', 'k1', 'ntc_dd481021sgms6cw9k0yggdp8');
INSERT INTO intent_keys VALUES ('28820acd566e583cb0eb897be28d804e5f90591d541ffc945e7e0c1c4d3415c0', 'k1', 'ntc_dd4879wjhagwn1jwqyy6yj9t');
INSERT INTO intent_keys VALUES ('29fe3f99e9f674761db1f6a4e63777d8ce050ce9657522fabe863c150d9b9bf3', 'k1', 'ntc_dd483vhwt19nps2e4gwtcy61');
INSERT INTO intent_keys VALUES ('2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f', 'k1', 'ntc_dd3jy0352fb071gs2y5m2by3');
INSERT INTO intent_keys VALUES ('2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49', 'k2', 'drt_dd483w1gy86w8tqg330chas7');
INSERT INTO intent_keys VALUES ('2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8', 'k2', 'ntc_dd481160j7tj24yvfem1fcv9');
INSERT INTO intent_keys VALUES ('2c57ae1c3ffe019b76ea49e1f455d96204a3d1e4cd9ca8c91e0d0ad53a43841f', 'k1', 'ntc_dd4840k2a8ajhxwccd5caw6d');
INSERT INTO intent_keys VALUES ('2d65001be747b65437db1bd62be44b4c0e1920506b1d33f7183eb3ca7bad91c3', 'k1', 'ntc_dd49mtmby177kayc4ascbyh2');
INSERT INTO intent_keys VALUES ('2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06', 'k2', 'ntc_dd4810cv4jmwjr6ds5zpsjw8');
INSERT INTO intent_keys VALUES ('2de565a4dfdfc0b4c793b0e4951591e2ba6db98f628506c3ab1944247d5a8d6c', 'k1', 'rpt_dd49j0fws9xa908th1r808d8');
INSERT INTO intent_keys VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'k1', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO intent_keys VALUES ('2f9b49d7dd320d9429debf334d85d08431784d03098c22fe00a7b86479ac9e7b', 'k1', 'plg_dd483vbbd6a8vk4eyxzrrdz4');
INSERT INTO intent_keys VALUES ('2fa0e4c124246e7a84df4e70c0dc1c719f7dce5852e5d68c41a7205ce0d07c90', 'k2', 'em_dd483wfc63gcvsgktcmzpr75');
INSERT INTO intent_keys VALUES ('2fab5fad3ad0b28e6682562249d9953fa7b27d87eb7e1c7b296427bc09e4935c', 'k1', 'ntc_dd483za1m2n3qs9te1accn97');
INSERT INTO intent_keys VALUES ('2fd218ae53c13457b89ed23ce4ec2d189b6ad3441485e1ec3f0378ae1ddd42ef', 'k1', 'rnw_dd483vpm77wdwm71vc3ck62m');
INSERT INTO intent_keys VALUES ('2fd4bb787361fd270cf743bb37493807c6938b4d7bec9c1bacfc54c970b0f44e', 'k1', 'em_dd481069x0bq35yv3j1az9np');
INSERT INTO intent_keys VALUES ('2fff56267a9f84ebcd9517b31e52efa69c3d1ee1a68489bd185ea912864a950b', 'k2', 'em_dd483yhc0nnghr6zkj0gq5mc');
INSERT INTO intent_keys VALUES ('30ed824bcb27572a2e87be94d676081b430f1b7778c74453d0badec3cd4e83d6', 'k1', 'rnw_dd49mtj8as7psbmtm7yk32vr');
INSERT INTO intent_keys VALUES ('3127529d4143f6ab50dc16751e366cfcccc7a3f30ed56ee02d17105db50790d7', 'k1', 'ntc_dd49mtqdd5n7arezsd4jmp4d');
INSERT INTO intent_keys VALUES ('319c3ca510fdb4bfee5d80be260285a69defc2c80f17884b8a27b8ddbf863091', 'k1', 'inv_dd483w7awd1gzwxdhzqhr72q');
INSERT INTO intent_keys VALUES ('32e6238438c7e3eb0671ac7b8de16a8c5516a196276c8751dd20595bb8fba295', 'k1', 'cmp_dd48nvx4m6zhd3q68jnfvnt8');
INSERT INTO intent_keys VALUES ('336a74267873fa54ff7f1f5b21f75d37ab8d453a53d3a1e1d30e99700181955c', 'k2', 'rpt_dd48ak8aa6r0xa521ecy858p');
INSERT INTO intent_keys VALUES ('343105dc25d75d5f3c3e6cd0ddc4490d91bf07c29ec52211256998d0f4da148f', 'k1', 'em_dd483xbjdfmz769vxgvrtj21');
INSERT INTO intent_keys VALUES ('3442e6dab2d9fad4167a23e9563760a0678474048c10f5cb354c95534814b74b', 'k1', 'em_dd483xd2qmpgbjvra29f0q9x');
INSERT INTO intent_keys VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'k1', 'rnw_dd483w72x6zz85b3fxeq7q9a');
INSERT INTO intent_keys VALUES ('355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532', 'k2', 'ntc_dd49mtth9pag05ss6pgd009t');
INSERT INTO intent_keys VALUES ('362e3e1601bedbad5b9677cb1b3f4f27411c1605675e86ef77032d425d0971bc', 'k1', 'rpt_dd483xs21cqym65wykvang0t');
INSERT INTO intent_keys VALUES ('3630b798676b380b7388d489fbe1e4303c9dba4797a702de2e16f088578c2b06', 'k1', 'em_dd483x85kxznckyn1cy7j4r7');
INSERT INTO intent_keys VALUES ('3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a', 'k2', 'rpx_dd49mw8c011y7semc4j4frzz');
INSERT INTO intent_keys VALUES ('383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db', 'k2', 'plg_dd483w0gjn7rpye8gbz31fjs');
INSERT INTO intent_keys VALUES ('384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1', 'k2', 'ntc_dd49mvprb6cdyhntyzcz0aqb');
INSERT INTO intent_keys VALUES ('384fe3319ebaa5329f71eb91f1c81566fa5638c09af3153232d40286a41bab29', 'k1', 'ntc_dd48111ptaeax7qenveja5s9');
INSERT INTO intent_keys VALUES ('39fc8d16e791c028b6ad8d9db5529e669dadb9228e90fe4f145f878f28a6c038', 'k2', 'em_dd49j0fad4zefgn1qaac7pb1');
INSERT INTO intent_keys VALUES ('3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f', 'k2', 'rpx_dd483y8qcwfv0xmvg6awhvwx');
INSERT INTO intent_keys VALUES ('3ab7b6dbc13b13a7a202dd110263bbed987ac511a55f8be654bf645876871981', 'k2', 'ntc_dd483ywsppj8b1j3kmdhb69w');
INSERT INTO intent_keys VALUES ('3ba810b9a3460145b3c2a3b3f601f90d36a1465a3e99cccd4aead922b2a9e1a4', 'k2', 'em_dd483wtt3cy2a7aejbwbncb2');
INSERT INTO intent_keys VALUES ('3be78a144f80b355f23550dbe5f148c5918ec3dd432e44fdc223682bb4a879b7', 'k1', 'ntc_dd49mv0te0fpmvzj20xhqwma');
INSERT INTO intent_keys VALUES ('3ef3e0b48b204599f0b5e6a59e8cb12d490c3bc1dcde3cdca80ca3bf92e1abc5', 'k2', 'rpx_dd35r59szyamdh6rq5479hh1');
INSERT INTO intent_keys VALUES ('3f03e6038f8dc9eb8cea8d52c4537293739c543bbb1a5aaeefb732b29b9220ca', 'k1', 'plg_dd483zbdmyksadyghxvbky9z');
INSERT INTO intent_keys VALUES ('3f84338601e066d43ad729e826b5968a622b27f5e5cc0f1b9aaf03c6811b41b2', 'k2', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO intent_keys VALUES ('408032fd2317503d3635032befd34da32fcde6531757de72c74fe692295b4bc7', 'k1', 'ntc_dd48nvrvt7esf40wmpfah38e');
INSERT INTO intent_keys VALUES ('40dbb61bb5661a2268513d239a9a8d6ec893b96d47a4e34ae53c0b9928bf5a7b', 'k1', 'rpx_dd483y2f50e4wpz01gdn7yx2');
INSERT INTO intent_keys VALUES ('41b1f050d9922400b58b2e7aafce9727a54479d03ee6a30a5615fd730f493ddb', 'k1', 'plg_dd483wx1a53fr8dgpc7jaef0');
INSERT INTO intent_keys VALUES ('4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7', 'k2', 'ntc_dd49j02z0m4hdbq7x8am2bgj');
INSERT INTO intent_keys VALUES ('430252b0115d7bff533b1dffcab624f21f8231fcefb3b9be664b9399a276ef98', 'k1', 'ntc_dd483x9yr5ge2kvhda1k7akg');
INSERT INTO intent_keys VALUES ('4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e', 'k2', 'inv_dd483vc5e4me7dq348mdc6mg');
INSERT INTO intent_keys VALUES ('44f85fb545fadd9454096757ace426d41884be3596a78e394b9df53974365a3e', 'k2', 'em_dd483wtt3jwwhem6y3nrqc4g');
INSERT INTO intent_keys VALUES ('45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2', 'k2', 'ntc_dd4810cbd4f40vzdhx4e9nqw');
INSERT INTO intent_keys VALUES ('455bad5485d24afad74c47793fdebeb0290e5b098630344b557540118960b3d5', 'k1', 'ntc_dd483v5xchng2aw3mjsq194d');
INSERT INTO intent_keys VALUES ('45af977fb1d6f77f8e8d7a8735981287260b13f8539da4bb8b20c94163a86390', 'k2', 'em_dd483wzf8yzavfhm32ne04dz');
INSERT INTO intent_keys VALUES ('4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae', 'k2', 'ntc_dd49mv0te0fpmvzj20xhqwma');
INSERT INTO intent_keys VALUES ('482fd87684f3369f17a70aa9ac55de7ac7e553df43d6b5c01eeb37ebe2edcc5b', 'k1', 'rpx_dd49mw9f3zsghks1en08b95y');
INSERT INTO intent_keys VALUES ('48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0', 'k2', 'plg_dd483wa54ssfqswgdsnv42sr');
INSERT INTO intent_keys VALUES ('492b1485d8c2d414fcc5b604f9bfb4b194274ce7a144dce52123f98e4041d80d', 'k2', 'em_dd483w69jr314293ddadkrsv');
INSERT INTO intent_keys VALUES ('4ac1a8c77e0c9f05f8f09be61edf57a094c048bd8ade0e56132c81cd9a5b6453', 'k1', 'ntc_dd483z0fn2hpr10pnkhvkm28');
INSERT INTO intent_keys VALUES ('4ad2f17fb4efc8c40f4feda1dc04f84b50df541e5e21f75f427272f0e613c7c2', 'k2', 'em_dd481069x0bq35yv3j1az9np');
INSERT INTO intent_keys VALUES ('4b4b6ec25056c22ce49ebd903314508a13e144ea71102e74bf9ba6a7b3b5dad7', 'k2', 'em_dd483w9ce1x5esga32ds8zvk');
INSERT INTO intent_keys VALUES ('4b63d8536d11f9966661b6ad8e0ccd34281993aaafa5f08a7daeaf25a0057c5a', 'k1', 'rpt_dd483vdg16waqc81y9z0zysq');
INSERT INTO intent_keys VALUES ('4bd549430509d49a7e4e71bd92a706d4a91bc874b0b57855e81ddba97c3c67ff', 'k1', 'ntc_dd49mtkmmcaaw1j55mvy4zf2');
INSERT INTO intent_keys VALUES ('4c1846009ca5d9d8e2132ac3e7fb642ac1a6854127260f0487e156db7e08f22d', 'k1', 'ntc_dd483w30rfkw5qgppck911rk');
INSERT INTO intent_keys VALUES ('4c5abffb15a1343d2d9f65605755d030f99d964240855bd262e3745dff32b5e0', 'k1', 'em_dd49j0fad4zefgn1qaac7pb1');
INSERT INTO intent_keys VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'k2', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO intent_keys VALUES ('4d217ec71ed506544e3dddbdb39595b15b5b4b0b6462dfa2dc063a7e36adb067', 'k1', 'rpx_dd483ynrqh33qsr7rz3ydcw7');
INSERT INTO intent_keys VALUES ('4ddf93e6b0776a7f33aaa26a8cd41fe9f54c2453ac0d5492ecc4469e87de0087', 'k2', 'rpx_dd483y2f50e4wpz01gdn7yx2');
INSERT INTO intent_keys VALUES ('4ebfdd529704583451dc547fc402b0d538eecd19b5ed98399e8b32110b16efaf', 'k2', 'em_dd483w4z117w3kkxdejcypvp');
INSERT INTO intent_keys VALUES ('4f0a608852f85a37638427ceab2b19a01cdf451323845471d667b363a77bfbe5', 'k1', 'rpx_dd49mw8c011y7semc4j4frzz');
INSERT INTO intent_keys VALUES ('5035e4e76b71ecd05f8b7e5b4ae227560806365cfc352d41b791e1e92be274fd', 'k1', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO intent_keys VALUES ('50ba53d74c670c226299b13b6a16964c5f1c8571cc72158668734361d95b4f8b', 'k1', 'ntc_dd48c0g1pb0vswvr2njs7hhg');
INSERT INTO intent_keys VALUES ('50ecca761d15e006cfb2ee7a16674d8befc8a95df219e24c384a62375224d159', 'k1', 'em_dd483w9cak1cfrha4zg3kbpr');
INSERT INTO intent_keys VALUES ('517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137', 'k2', 'ntc_dd49mtq5qaj3gkddhw3pbcbm');
INSERT INTO intent_keys VALUES ('52142d7b95947605cb8836f8d3bdbe3b0ea14d82b41c7506247b04c1c84d3894', 'k1', 'plg_dd483zpfj33h7hvz8531bvd8');
INSERT INTO intent_keys VALUES ('528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade', 'k2', 'ann_dd483vxa8myn2x9kgxqm6nc5');
INSERT INTO intent_keys VALUES ('52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6', 'k2', 'rpt_dd483xs21cqym65wykvang0t');
INSERT INTO intent_keys VALUES ('5359677b50cc39cb8b42322fa9407b5affbae6964ff8403f394d57f0cff23cf4', 'k1', 'ntc_dd4810cbd4f40vzdhx4e9nqw');
INSERT INTO intent_keys VALUES ('538fa4cae92d6198d2fc60bb34a4737e771ea5300807c82d25b9720b76a4fa06', 'k1', 'ntc_dd487a6yhsnj9dpnkgs4x7kv');
INSERT INTO intent_keys VALUES ('54fcd92a76f7e5906b643ec49b86425abf41ce7a5092dc8785797bfddc90df23', 'k2', 'ntc_dd483z8yzfv9fvvwq0rhph5n');
INSERT INTO intent_keys VALUES ('55146faf26e64c72a5da7663103cbe6c25b35ee17076d6c6524ab648d2162800', 'k1', 'ntc_dd481160j7tj24yvfem1fcv9');
INSERT INTO intent_keys VALUES ('5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5', 'k2', 'rpx_dd49mwak83anah6hee1j6dsj');
INSERT INTO intent_keys VALUES ('569bae4b9e9d61c6ad0128ad8a0a34d569aa2fe933f08f36b96a521c323621fd', 'k1', 'cmp_dd483vqfrw78fhjphe78cvre');
INSERT INTO intent_keys VALUES ('56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782', 'k2', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO intent_keys VALUES ('5731ad9ecd9d3acbdf622001f109b71830bd04e1ea0afd87182801f14e6dc70c', 'k1', 'em_dd483yga4vs8qx4gs2cmayyc');
INSERT INTO intent_keys VALUES ('578e24012cec1a73df1fcfdd177febbd0d07334c8ef8bf9492a9cd9f5a7e7db2', 'k2', 'rpx_dd485dk9n5bttny2m3zbgtwf');
INSERT INTO intent_keys VALUES ('57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0', 'k2', 'rpx_dd483yb675yy66hd8n5z43ed');
INSERT INTO intent_keys VALUES ('58703e70ed1d857891f6f4e5e08fc4f7127251435502cdc484358aaec5f2b7a1', 'k2', 'ntc_dd3jy02w526vmyrfj0t6r40p');
INSERT INTO intent_keys VALUES ('590d8a69c12f6ee84578bfaf36451bfa2d30186bd61a750f49af9cf0b2ad8c5b', 'k1', 'em_dd483wtt3jwwhem6y3nrqc4g');
INSERT INTO intent_keys VALUES ('59a31e7de1cb8f4e336cc1394db1e08cd4b6f4034c78433bd0c1020057641c7c', 'k1', 'ntc_dcya601f6hcq8kwqjqac6pkc');
INSERT INTO intent_keys VALUES ('59a901c7aa7d92cfbc5910044010740d1cfe5929987b17dfbf7265a0925778c7', 'k2', 'em_dd483yhc0nnghr6zkj0gq5mc');
INSERT INTO intent_keys VALUES ('5addc5455d245ee2c181184b0941679a9c71f482569b246a9b47da2ab56c232a', 'k1', 'ntc_dd487aawa25wqrf8hrvgqkkh');
INSERT INTO intent_keys VALUES ('5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619', 'k2', 'ntc_dd4879wjhagwn1jwqyy6yj9t');
INSERT INTO intent_keys VALUES ('5ba23a26316089bbc41d6887529eb5486367cb7b6bd76ad0bb33ad56b62a1e13', 'k1', 'ann_dd483vk2axwrekfr02br2w0m');
INSERT INTO intent_keys VALUES ('5c25e597a5c0c2c1154d0b108a6aa6738bbe5b0a814548f03a0f3b4c0d84cb9a', 'k1', 'ntc_dd483yy1ee5ppqg96cgaptgf');
INSERT INTO intent_keys VALUES ('5e29b54538275f2be6fa88f8309c168ca4e465a9a9e2cd199d3b73b9178ed8fb', 'k2', 'em_dd483x85kxznckyn1cy7j4r7');
INSERT INTO intent_keys VALUES ('5e5d66d216e273030604c285008fa73a908082a43e2682b4933dfdb542034d1b', 'k1', 'ntc_dd483wbd1kvdkahky5qsgtk5');
INSERT INTO intent_keys VALUES ('5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf', 'k2', 'rpx_dd49mw9f3zsghks1en08b95y');
INSERT INTO intent_keys VALUES ('5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb', 'k2', 'rnw_dd483w9vnkceeyd34edq1g1f');
INSERT INTO intent_keys VALUES ('5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129', 'k2', 'ntc_dd48ebhpfrfaqp0szwv29vfc');
INSERT INTO intent_keys VALUES ('5fa4a415cc2de1ca6843aa8c6bcba35894eb2bafa1c06be0fb4e79dafe589d31', 'k1', 'em_dd49mtk3a69cnkjfe11fq9gr');
INSERT INTO intent_keys VALUES ('5ffb9514bf6a4ec4250e2ba39518b91577dd7be02d82b1aceb2ace828f527a4e', 'k1', 'ntc_dd483xe2g33kq8knsy02yt34');
INSERT INTO intent_keys VALUES ('608a15b4269724829a0e1ec6d8385d1631471eaaef7e138beef06703673a4e83', 'k2', 'em_dd483xans7rp9vy7k0sgfn8t');
INSERT INTO intent_keys VALUES ('61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4', 'k2', 'plg_dd483xcrxja9wy4pqp6xq3qv');
INSERT INTO intent_keys VALUES ('63af7748a27b4de2b3af8c05e4708cf32aa93a4269eba4e867d59216248033e3', 'k1', 'em_dd49mtknj02r65pe877fp2mp');
INSERT INTO intent_keys VALUES ('641a708bd892a6b65749fdb68ab5f0921f8179a6136f68511865ef852562f4b0', 'k1', 'rpx_dd483y8qcwfv0xmvg6awhvwx');
INSERT INTO intent_keys VALUES ('646c5f44f771ff6a2eacfe6d27cdaab425d8ccb4dd3e63d1ca48290b470ec249', 'k2', 'drv_dd483ws0kmaqnakr79ycny4c');
INSERT INTO intent_keys VALUES ('651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2', 'k2', 'ntc_dd4810fr9x355tcnwb8tfvzv');
INSERT INTO intent_keys VALUES ('657cea2efee417920b6d0b8b8e1f5808feefcd08d067671471017d793cbdd677', 'k1', 'rnw_dd483w72x6zz85b3fxeq7q9a');
INSERT INTO intent_keys VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'k2', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO intent_keys VALUES ('67da6aefa1b2a99ab5add16c4436147b96a6d9ca5377284030c7b8d3d251316b', 'k1', 'drv_dd483w3az3gr6v5wscjr3d9y');
INSERT INTO intent_keys VALUES ('68e270b5311f3f5a254843ed21dc59a6f7e444d3f7ab1eb95c4d5b7aade2c67c', 'k1', 'ntc_dd4810cv4jmwjr6ds5zpsjw8');
INSERT INTO intent_keys VALUES ('69936f7cd63247b878b316fb14067de933a5d2eaeea36df9378a031f1ab9ae03', 'k2', 'ntc_dd483z924rxn44ykpdby9aem');
INSERT INTO intent_keys VALUES ('6aa9ae246b1ba1836631f3efb488191bc9ce488e0f550b18f5054ad495f92ca9', 'k1', 'ann_dd483w6dgpatkvhb4p6rcaxw');
INSERT INTO intent_keys VALUES ('6ad372be52c1154e7f4843747cfa86d287582e96ba5cb7019cd4db96080718bc', 'k2', 'em_dd483xdksrn09fcbbq10mnyk');
INSERT INTO intent_keys VALUES ('6b63061acae8ab0c440835bdb1abb0a37e5d7b82afc6189da106cdbefa353f5e', 'k1', 'ntc_dd483z924rxn44ykpdby9aem');
INSERT INTO intent_keys VALUES ('6bd238863cbb7555074fc0cbf00639e70bbf4961ffa5eea826a977938c27e5eb', 'k1', 'ntc_dd49mvephep83qxw79ydjgn4');
INSERT INTO intent_keys VALUES ('6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8', 'k2', 'ntc_dd4810bd6pd42a41z3t6jszn');
INSERT INTO intent_keys VALUES ('6cd85715dabe4922c4ce73b257f2e0fff2ac74669271f0090e5e89ade6941c88', 'k1', 'ntc_dd4879tmtmdzey10n9baaqt7');
INSERT INTO intent_keys VALUES ('6da32a1f5524b00d1dfc1990e3cc1477ce9b12ad9c0083ec41781d21aff7573c', 'k1', 'ntc_dd48nvn7132c31pff5fjkex3');
INSERT INTO intent_keys VALUES ('6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66', 'k2', 'inv_dd48nvrx2jgk610wpdqmassb');
INSERT INTO intent_keys VALUES ('6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee', 'k2', 'ntc_dd48c0qktp6je296jkp6b8v3');
INSERT INTO intent_keys VALUES ('6eef5f4e58fe4e9346a317eba5491394707054ff1511e2d1e42bcd83603710bf', 'k2', 'ntc_dd483x9yr5ge2kvhda1k7akg');
INSERT INTO intent_keys VALUES ('6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46', 'k2', 'ntc_dd48c0g1pb0vswvr2njs7hhg');
INSERT INTO intent_keys VALUES ('70228fc3a6897d8b3ea9019d7b15bab6c167fe22fc5e3eaa8c6eb002d550ec90', 'k1', 'rpx_dd49mwak83anah6hee1j6dsj');
INSERT INTO intent_keys VALUES ('702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b', 'k1', 'ntc_dd3jy05w1n8vv019em51w5e2');
INSERT INTO intent_keys VALUES ('70c56cbf0cc48b219482308f630ccc665f841137b13cce9f125fe7f1d8b4b026', 'k1', 'plg_dd483wa54ssfqswgdsnv42sr');
INSERT INTO intent_keys VALUES ('7136911e8052df339428e7e644c917aee908eea4accabc6db96dd22065bb7422', 'k1', 'em_dd49mtknj02r65pe877fp2mp');
INSERT INTO intent_keys VALUES ('717a4afc268d30930f2f61bdabc3f34cd1c41ac0c6d468dcee47d1c7f3636844', 'k2', 'em_dd49j0fad4zefgn1qaac7pb1');
INSERT INTO intent_keys VALUES ('72bdd99071a48ec44f5932d1ebc0f1d5156eccc681ae0fecf92c52602268cb87', 'k1', 'rpx_dd35r59szyamdh6rq5479hh1');
INSERT INTO intent_keys VALUES ('72ff96c050ad8d031062ae9e3f5daeeacd736c51fd2ce1eef194c3de3935b7b4', 'k2', 'ntc_dd483zd749png96ke82rdcve');
INSERT INTO intent_keys VALUES ('734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0', 'k2', 'inv_dd483wvt1454f49eby90gtsp');
INSERT INTO intent_keys VALUES ('740ec97a247981519adb058153c2c7851238c924333494f4a8af114d6607cd3a', 'k1', 'dec_dd483vfw07fkfr4yc84k2hn2');
INSERT INTO intent_keys VALUES ('7415d98307410bb4fda03eba3d3d221d8baf395194da057731cc93be05e03d25', 'k1', 'em_dd49mtk3a69cnkjfe11fq9gr');
INSERT INTO intent_keys VALUES ('743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d', 'k2', 'ntc_dd49mtqdd5n7arezsd4jmp4d');
INSERT INTO intent_keys VALUES ('74501b3be66e89922fd6d1625a283e598536d92c03ae3cf12f9efe79532cbdf8', 'k1', 'drv_dd483w8380efcd15f3ykkqw0');
INSERT INTO intent_keys VALUES ('75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881', 'k2', 'rpx_dd483yeyw2yn1tcmd24cn77v');
INSERT INTO intent_keys VALUES ('75768f49a05ca88b38ad7c9ae09f582e7947d03c833fcb057fc527f18e2e8a50', 'k1', 'ntc_dd481021sgms6cw9k0yggdp8');
INSERT INTO intent_keys VALUES ('759657f35d522cbdef76ef88c615d7e23206f9139d7a82bdeb94043ca2322901', 'k1', 'rpt_dd487aaxsvnzgknvdrj895pc');
INSERT INTO intent_keys VALUES ('76af7c28315249feef57318e386627e15b3c9747c568281efa87b69233dbcdd9', 'k2', 'ntc_dd4840k2a8ajhxwccd5caw6d');
INSERT INTO intent_keys VALUES ('77620ac08193d0b620f378785408fe485655e75b89ec2eb15339cdc1a8585b57', 'k2', 'ntc_dd483yrcezan8mydmavrp3ep');
INSERT INTO intent_keys VALUES ('77c51395754829406961321059c47dad1e8536c3e1e9017a0eec44ade0241bbe', 'k1', 'em_dd49j0fad4zefgn1qaac7pb1');
INSERT INTO intent_keys VALUES ('7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9', 'k2', 'rpx_dd49mthcbdhhd767mh3a0qpe');
INSERT INTO intent_keys VALUES ('7892f93c5692806d8f13c0f3fe01866fd767aa37b4fd7fce9d9bde4a0d4011e7', 'k1', 'ntc_dd483zd749png96ke82rdcve');
INSERT INTO intent_keys VALUES ('78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585', 'k2', 'ntc_dd49mvb88ec69kt5gqyy2nz7');
INSERT INTO intent_keys VALUES ('7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29', 'k2', 'ntc_dd4810dyc29h4g3wvwxm6vtq');
INSERT INTO intent_keys VALUES ('7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444', 'k2', 'ntc_dd49mtkmmcaaw1j55mvy4zf2');
INSERT INTO intent_keys VALUES ('7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a', 'k2', 'ntc_dd487a6yhsnj9dpnkgs4x7kv');
INSERT INTO intent_keys VALUES ('7c5f7e1d54c6477229d5f7ef4dd1f55e8ed9c0c774b8563878fb14aa95901e44', 'k2', 'em_dd483x85kxznckyn1cy7j4r7');
INSERT INTO intent_keys VALUES ('7cf6329c617023838fd878532095dde83d9345ccfdf89963574e80f43e50a133', 'k1', 'em_dd483xans7rp9vy7k0sgfn8t');
INSERT INTO intent_keys VALUES ('7d67c98086b47de5d04d5afde54593933cacfa35943b1fc3043d5f5d9b0d3ed1', 'k2', 'em_dd483yga4vs8qx4gs2cmayyc');
INSERT INTO intent_keys VALUES ('7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b', 'k2', 'ntc_dd48nvn7132c31pff5fjkex3');
INSERT INTO intent_keys VALUES ('7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2', 'k2', 'rpt_dd483yg3kbq9ymvzq4hkhff6');
INSERT INTO intent_keys VALUES ('7e0f6924ffeaecc2fe74da505cc77750fb3aa96ac236d466f7125fa6aa7bfb45', 'k1', 'inv_dd483w81ypd6c1afzv3q779x');
INSERT INTO intent_keys VALUES ('7ea9ba0c4d3909079de23f46b2e091c1d835c8d0a4a903b776b3cba38995886c', 'k1', 'ntc_dd49mwk894b9g9jjzvp5z333');
INSERT INTO intent_keys VALUES ('7f5b9fe92e57ec8f988ff4dc53055a7d5429e025bcc415ca4121a0cd0d9a5a8d', 'k2', 'em_dd481069x0bq35yv3j1az9np');
INSERT INTO intent_keys VALUES ('806a52982e57c07b293d7a4502325c91e60f1519f12cd2f9fc3f349e193bfb01', 'k1', 'ntc_dd49mtkt9r8bm58sxkdk8ejv');
INSERT INTO intent_keys VALUES ('80db42c0d0581eb8717718c354ceef0b4593acb3da953d8df9de712a0199a468', 'k1', 'ntc_dd483z4j9fxyer7sytxpwbnk');
INSERT INTO intent_keys VALUES ('81bcfef9b0d7013a69617176d0e12ca733b51daaf8c481af482ee2f374733c95', 'k1', 'inv_dd483wvt1454f49eby90gtsp');
INSERT INTO intent_keys VALUES ('81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32', 'k1', 'ntc_dd3jy02w526vmyrfj0t6r40p');
INSERT INTO intent_keys VALUES ('81f5b45248634684c3a4b46ded97d8c3e93bd1d4e5ffd33043f2ec063e80be45', 'k2', 'em_dd483wtt3cy2a7aejbwbncb2');
INSERT INTO intent_keys VALUES ('8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c', 'k1', 'ntc_dd3jy02zsv2xpspjvv8pesmg');
INSERT INTO intent_keys VALUES ('84905fffc6ef6fa372874c2aa0c4711deaa3fcf959e5d383b98dd67ed1045a98', 'k1', 'ntc_dd483ygbewb85p1v1rqd53cj');
INSERT INTO intent_keys VALUES ('85ec2ca0c7a3cf99aefd6788fda141c5c05f0fb03f87b80a2dc05129afa5285d', 'k2', 'rpx_dd483xezjn4yme3x1q3sza25');
INSERT INTO intent_keys VALUES ('8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659', 'k2', 'ntc_dd483wbd1kvdkahky5qsgtk5');
INSERT INTO intent_keys VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'k1', 'rnw_dd483wezdyhsa5wrvk53ehnt');
INSERT INTO intent_keys VALUES ('867dc00d1a21536537b036a25d90bba8e8792859bcf388951739350eb33797e9', 'k2', 'cmp_dd3jy0c8bqyw7e9dqkemt84z');
INSERT INTO intent_keys VALUES ('86fb2aa603d1c2e6c1c51c05d8a67a6f6617d281d75df89c225bfcf33d308da2', 'k2', 'ntc_dd3jy05w1n8vv019em51w5e2');
INSERT INTO intent_keys VALUES ('882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2', 'k2', 'ntc_dd48111agwzrmnf1fa6ja5we');
INSERT INTO intent_keys VALUES ('88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947', 'k2', 'rpt_dd4810134k87dxxpe4pdaqdw');
INSERT INTO intent_keys VALUES ('889d5c8d6452358a0c873ea516ab12b74123d163ce7adfddcc6c6d4ba61b7b8b', 'k1', 'em_dd483w69jr314293ddadkrsv');
INSERT INTO intent_keys VALUES ('892b171f12bf7da49f7a75bebb083220942b7f9d018a756431126d3f33caf59b', 'k1', 'ntc_dd483ygatwn18608r48650ge');
INSERT INTO intent_keys VALUES ('8a07f930058a09ecb57e90893db15889a5dee94da93879692aa97c4f9f2a044f', 'k1', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO intent_keys VALUES ('8adf88179098d196c1cb385ae3e0e4aa30545ce5249c338ab3191d9b73cf6924', 'k2', 'ntc_dd3jy02zsv2xpspjvv8pesmg');
INSERT INTO intent_keys VALUES ('8ae6c86dc0bf20d0ec9f050c1d693583c1fac61cccce8e992dab60752efb4df3', 'k1', 'em_dd483xdksrn09fcbbq10mnyk');
INSERT INTO intent_keys VALUES ('8b899537e5bff0e5b99175546b25d2d8120d2f79ede1e82b617bdabca1c9efe4', 'k1', 'ntc_dd48111agwzrmnf1fa6ja5we');
INSERT INTO intent_keys VALUES ('8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b', 'k2', 'drt_dd483wyrk5pxjve0nz81jkba');
INSERT INTO intent_keys VALUES ('8c3fba7ed2ce71a55b9a0b0b550a3f46e7962f220dc7a2843e331493317c4e3c', 'k1', 'ntc_dd49mvb88ec69kt5gqyy2nz7');
INSERT INTO intent_keys VALUES ('8c639c297a42102fe437c169e182c4e3a4edef5549e8e7b84b951e2704d3fe37', 'k1', 'plg_dd483w0gjn7rpye8gbz31fjs');
INSERT INTO intent_keys VALUES ('8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526', 'k2', 'cmp_dd48nvx4m6zhd3q68jnfvnt8');
INSERT INTO intent_keys VALUES ('8c884e6f850e593485352e82caf0df8956862811717b6e6d31b3d981519c8ecd', 'k2', 'cmp_dd49mwy2bj8gpcbp39x67jp8');
INSERT INTO intent_keys VALUES ('8cd7a4aef5b922bbccf12747f2b60cc421b824e5cd8b258c378e9ad2b1a63fc9', 'k2', 'em_dd483xfmx7b2740nbg6ffcw7');
INSERT INTO intent_keys VALUES ('8da753ffac618cbad123744f61cfd7ab7ebf422481cf4bbd30427064a27a3c9b', 'k1', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO intent_keys VALUES ('8f76a9b2d017dfaad375d661d27c75ce7cbddb5abe52afde2135b6f2116aa2c4', 'k1', 'ann_dd49mth9nvwsac87qna6pvb0');
INSERT INTO intent_keys VALUES ('8f9f735f62de944c526076539afcacee3aad3626c60d28a58b4c438da7c7264b', 'k1', 'rnw_dd483w9vnkceeyd34edq1g1f');
INSERT INTO intent_keys VALUES ('90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151', 'k2', 'rpt_dd483vdg16waqc81y9z0zysq');
INSERT INTO intent_keys VALUES ('91edc87c3967e84ddcde9da494b2d4e86d91c87988cd117939a586a5a2ede39b', 'k2', 'ntc_dd483yy1ee5ppqg96cgaptgf');
INSERT INTO intent_keys VALUES ('93a9e79477f2d4ffc162b3c536c679c5f7277c36383fc5b36c4fcde506621070', 'k1', 'ntc_dd49mty5rwzxnhs8hacd0n31');
INSERT INTO intent_keys VALUES ('958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935', 'k2', 'rpt_dd49j0fws9xa908th1r808d8');
INSERT INTO intent_keys VALUES ('95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69', 'k2', 'plg_dd483wx1a53fr8dgpc7jaef0');
INSERT INTO intent_keys VALUES ('96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91', 'k2', 'ntc_dd49mv3fe5f70ty01t8kxf0v');
INSERT INTO intent_keys VALUES ('96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a', 'k2', 'drv_dd483ws0kmaqnakr79ycny4c');
INSERT INTO intent_keys VALUES ('966f88f2c48757a4156e62c741109778cde48f11100e7b50d3fdddd161cf4318', 'k2', 'ntc_dd49mva6ek406aysa2ttfqbg');
INSERT INTO intent_keys VALUES ('967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df', 'k2', 'ann_dd483vk2axwrekfr02br2w0m');
INSERT INTO intent_keys VALUES ('9682c037c46e5e2ed9908e0d8e0b33268ffdc01ce6686fa5c63eb202e42c7439', 'k1', 'ntc_dd48ebhpfrfaqp0szwv29vfc');
INSERT INTO intent_keys VALUES ('96b69458e17d9d77c4e2353514f473893b6b8708f3fe94db7378ccaca96cf387', 'k1', 'ntc_dd483vnd80ah3g5ra776vsgm');
INSERT INTO intent_keys VALUES ('96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132', 'k2', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO intent_keys VALUES ('99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7', 'k2', 'ntc_dd487aawa25wqrf8hrvgqkkh');
INSERT INTO intent_keys VALUES ('9d22360f5a4edb58b65e35cc1e59b8ed4ce4297b5d85390dab66db594357a8c6', 'k2', 'rpx_dd483y1a11r7schvtsfzxf27');
INSERT INTO intent_keys VALUES ('9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c', 'k2', 'ntc_dd483ygatwn18608r48650ge');
INSERT INTO intent_keys VALUES ('9f75e0e8af2783f5683c63aac47e537306d7908b675e20bf78e19756bf2dd277', 'k2', 'em_dd483xd2qmpgbjvra29f0q9x');
INSERT INTO intent_keys VALUES ('9f8c67ee6aec08a586e0f595971efded76d0060afec5f1c55e2375c0cea25e24', 'k1', 'ntc_dd48108g212rqfztpmze80dk');
INSERT INTO intent_keys VALUES ('a04d9ddb31be1e3017b8e2668ca3cbc35e723c94cea7a430d41ae4b226c58f99', 'k1', 'ntc_dd4810fr9x355tcnwb8tfvzv');
INSERT INTO intent_keys VALUES ('a0ca50c8022ec33d135cccd67ee9497c2883eca53b616c0b26d7befec129d938', 'k1', 'ntc_dd48c0qktp6je296jkp6b8v3');
INSERT INTO intent_keys VALUES ('a198b97589a3547ac440a562fa3ae2f801dc96f41035661221013439c225aa9f', 'k1', 'em_dd483xdksrn09fcbbq10mnyk');
INSERT INTO intent_keys VALUES ('a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685', 'k2', 'rpt_dd483vfcyfqd61pd7hfteshv');
INSERT INTO intent_keys VALUES ('a4a09076a7fac8c2d15c22b7546f741e0adc13221be0a923f29d845d03b6d0a4', 'k1', 'rpt_dd483xg02w067sbtx349btfg');
INSERT INTO intent_keys VALUES ('a6276a7cd0d701caf89b31b03587c1e419b7583cf7cdf5183cdb51d0b2070b77', 'k2', 'em_dd483xd2qmpgbjvra29f0q9x');
INSERT INTO intent_keys VALUES ('a692b9672d4f990043cb0a71d2865f3c9515d49d683e6fa7742de1e2645c49e0', 'k1', 'ntc_dd483wtzsgxy6hcjb5af7jt3');
INSERT INTO intent_keys VALUES ('a6fab84ae54c1f42fee29cc42c12f2458c13a2c574c58b14d8815abc0efbbf2a', 'k1', 'rpx_dd483y1a11r7schvtsfzxf27');
INSERT INTO intent_keys VALUES ('a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c', 'k2', 'ntc_dd48111x42zgmzcxhswcyz4a');
INSERT INTO intent_keys VALUES ('a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1', 'k2', 'cmp_dd483vqfrw78fhjphe78cvre');
INSERT INTO intent_keys VALUES ('a7669d13c606fe52c36dd367be0f540558e276f60082def46c8521cb4a19a531', 'k1', 'em_dd483yga4vs8qx4gs2cmayyc');
INSERT INTO intent_keys VALUES ('a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc', 'k1', 'rpx_dd2yq4186p3wqsspt08bqf1a');
INSERT INTO intent_keys VALUES ('aa09e6b4368a4c5e240bc160affe86ec8e7df2866da86c9f242b1fa5d35d3d80', 'k1', 'em_dd483wzf8yzavfhm32ne04dz');
INSERT INTO intent_keys VALUES ('aa7de2d3ba8aeabb193c3081ad7b9e8d0a7e12f542d801bbf17434c2a75d0a20', 'k1', 'rpx_dd49mthcbdhhd767mh3a0qpe');
INSERT INTO intent_keys VALUES ('ab6628f985c4e5e02151dd4b380d4502d793766b836e0b5e4d6a906a094b8ac6', 'k2', 'ntc_dd49mwvnth7x7n3mb1fkxv92');
INSERT INTO intent_keys VALUES ('ac5764b9ffd2057a49e2ed08809324ad23614a9f8200fc6dfb24766ac31e59ac', 'k1', 'em_dd483xfmx7b2740nbg6ffcw7');
INSERT INTO intent_keys VALUES ('ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6', 'k2', 'ntc_dd49mwk894b9g9jjzvp5z333');
INSERT INTO intent_keys VALUES ('aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31', 'k1', 'cmp_dd3jy0c8bqyw7e9dqkemt84z');
INSERT INTO intent_keys VALUES ('af5d413041e8efb6a3640ec88b5b34052763fea3369210c8398c48a5e84891f4', 'k2', 'ntc_dd481021sgms6cw9k0yggdp8');
INSERT INTO intent_keys VALUES ('affdd29573295bd7f359b71ffc9c1d058adf94bbe6f95dbb7e335edca5521695', 'k1', 'ntc_dd483wtzsgxy6hcjb5af7jt3');
INSERT INTO intent_keys VALUES ('b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b', 'k2', 'drv_dd483vbmp5zpvpzhcsgt1857');
INSERT INTO intent_keys VALUES ('b190488a18dfe5626d6aab7b05f4818f18daff1be824f2ec510d3c5e8c420f75', 'k2', 'em_dd483xbjdfmz769vxgvrtj21');
INSERT INTO intent_keys VALUES ('b33a09b428d861ddf4807544eb6ff59b49fa253749e5afdeec9e193343b67703', 'k2', 'ntc_dd49mvephep83qxw79ydjgn4');
INSERT INTO intent_keys VALUES ('b340c8e466ed94b6c217fe7e40ed7246b516552e27d168f4fdc073d30419b2d4', 'k1', 'ntc_dd49mtq5qaj3gkddhw3pbcbm');
INSERT INTO intent_keys VALUES ('b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff', 'k2', 'ntc_dd483vhwt19nps2e4gwtcy61');
INSERT INTO intent_keys VALUES ('b3c06d3958c3e5a54a67c3e91424b1545ae4c1dc719fadcf00b36c2c0652bd14', 'k2', 'em_dd483xdksrn09fcbbq10mnyk');
INSERT INTO intent_keys VALUES ('b477fe84b128184270eb72408163fcbff3025ccba0680acff54bc56e5a3bea78', 'k1', 'cmp_dd48nvrpxgxbhp5136kqjpm0');
INSERT INTO intent_keys VALUES ('b4c105cdd0a53461c6d538af8ecaeab970683e7e246fd3ad7ab55a740a1161ec', 'k1', 'rnw_dd483w0r36gfv1qzza0j73m2');
INSERT INTO intent_keys VALUES ('b51d78befe98a2397f702ca6453b68252b0c3ff98974d0d31931c7133dd0a5a4', 'k2', 'em_dd483wzf8yzavfhm32ne04dz');
INSERT INTO intent_keys VALUES ('b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619', 'k2', 'plg_dd483vbbd6a8vk4eyxzrrdz4');
INSERT INTO intent_keys VALUES ('b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6', 'k2', 'rnw_dd483w72x6zz85b3fxeq7q9a');
INSERT INTO intent_keys VALUES ('b6efa101d3132e7d46d3cae928a333471a02cdc516a0bd4a2248167114a527a5', 'k2', 'plg_dd48407gyvpk92jar58yvtjv');
INSERT INTO intent_keys VALUES ('b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12', 'k2', 'ntc_dd48nvrvt7esf40wmpfah38e');
INSERT INTO intent_keys VALUES ('b7af8bba2320ba7a9d2c0b4e89ed419414b77499a1f594ac29097f43d760329e', 'k2', 'ntc_dd483ytfyp661n597t17w40c');
INSERT INTO intent_keys VALUES ('b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce', 'k2', 'ntc_dd483v5xchng2aw3mjsq194d');
INSERT INTO intent_keys VALUES ('b8fc1182bd61ad475b440bbd82b6907cf7daf341e06352c336a924c541905306', 'k2', 'rpx_dd2yq4186p3wqsspt08bqf1a');
INSERT INTO intent_keys VALUES ('b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66', 'k2', 'cmp_dd483vhg5q6x4ww9246g4jvv');
INSERT INTO intent_keys VALUES ('ba611950c4dc144109d0b28582069d0ea2fa13ec2cf524eab191dbf1528487c3', 'k2', 'rpx_dd2yq40vca09hyc526phc6c2');
INSERT INTO intent_keys VALUES ('baf3d6541911679839c861660fab3cd88e038e243428cd5787f367f0472b0633', 'k2', 'ann_dd483w6dgpatkvhb4p6rcaxw');
INSERT INTO intent_keys VALUES ('bb33dcae97e8cc029305d32d3baf56c6a717bf63287cf56b90955396a907822a', 'k1', 'em_dd483w0ak0ebbzgweey4p5zx');
INSERT INTO intent_keys VALUES ('bb4081ab4932b81b8b888d493c77ff195290dab697f46eb354bb128e620cff88', 'k1', 'ntc_dd49mvprb6cdyhntyzcz0aqb');
INSERT INTO intent_keys VALUES ('bb78a4616a5052dd8eedc6e46fb97685e64258f8c2316b2b3590ae4acea3acd9', 'k2', 'em_dd483wtt3jwwhem6y3nrqc4g');
INSERT INTO intent_keys VALUES ('bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a', 'k2', 'drv_dd483w3az3gr6v5wscjr3d9y');
INSERT INTO intent_keys VALUES ('bcd6407e17f9c5d89cdce5f25324a4fbfd5a0860ac3c04a889cce1b2f2db3806', 'k2', 'em_dd483w9ce1x5esga32ds8zvk');
INSERT INTO intent_keys VALUES ('bea1e23f5999df67191945aa8fcdde5d7bb7ac2c5a1d6e677393f5ff3c311e1f', 'k2', 'ntc_dd483z0fn2hpr10pnkhvkm28');
INSERT INTO intent_keys VALUES ('bed19ca0c0c9a208812c54af32ede2cb2fb6f4144f349619614f587a2270fa8a', 'k1', 'em_dd483xfg8fqt2mbq4xgr5g1d');
INSERT INTO intent_keys VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'k2', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO intent_keys VALUES ('c182af50dd5613b14ab2d920323a064a94dfbe7ea91a2e42a6372f7ae49fec01', 'k2', 'rpt_dd487a9z5c5838fmvga844rm');
INSERT INTO intent_keys VALUES ('c1e16f4c63da3dcfee53b5ad8d5a7457c05937c87b4f0ecbdd4e670657885ca6', 'k2', 'em_dd483xfg8fqt2mbq4xgr5g1d');
INSERT INTO intent_keys VALUES ('c20c4804bff032d0591e151a3f775e7c46777e871b088963ffedb4a6d4a65708', 'k2', 'em_dd483xans7rp9vy7k0sgfn8t');
INSERT INTO intent_keys VALUES ('c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b', 'k2', 'ntc_dd49mws3crc832mcn8a4y9zf');
INSERT INTO intent_keys VALUES ('c2d1d7e1c4d095afb8767c9bdeba7480fc4612dcd8d6020fe5796bef9a31ede3', 'k1', 'drv_dd483ws0kmaqnakr79ycny4c');
INSERT INTO intent_keys VALUES ('c3f4a74d150079b3f5b3bec16f071cb6008e9fe9356f0d1f0e048fea6a0657d4', 'k2', 'ntc_dd483wtzsgxy6hcjb5af7jt3');
INSERT INTO intent_keys VALUES ('c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc', 'k2', 'ntc_dd4810b9h0z62ar035e0zyf2');
INSERT INTO intent_keys VALUES ('c5e296d007614ad665e8859f5988d48216b0e1cc4be8f4deeb2f9d04edfedca5', 'k1', 'rpx_dd485dj220b20jea5y5hvjgs');
INSERT INTO intent_keys VALUES ('c6cccb95eff8171cd5da01f01279cd9e74981e8c091c2e15e6217afb01c70cf5', 'k1', 'em_dd483wzf8yzavfhm32ne04dz');
INSERT INTO intent_keys VALUES ('c71523051e563c084be440c565a10842661a934bd29958a3c6ca28f33c2ca592', 'k1', 'rpt_dd483yg3kbq9ymvzq4hkhff6');
INSERT INTO intent_keys VALUES ('c769c3dc618cbe6835dec1e60e4bca0ef08a0e041f5a79c91ab7fc8feeb8f299', 'k1', 'drt_dd483wyrk5pxjve0nz81jkba');
INSERT INTO intent_keys VALUES ('c82c6af348b88b61d1690c2ad3611947e05beca4330d480517506d838e965a80', 'k1', 'drt_dd483v87pg71gq6mkq06befp');
INSERT INTO intent_keys VALUES ('c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce', 'k1', 'cmp_dd3jy0dzyfm7fcsbycydwk06');
INSERT INTO intent_keys VALUES ('c9f2e7ba699285c60dc15b804c862f25782e3e628bf095dffeda73e780a77b8f', 'k1', 'inv_dd483wvt1454f49eby90gtsp');
INSERT INTO intent_keys VALUES ('ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005', 'k2', 'drt_dd483v87pg71gq6mkq06befp');
INSERT INTO intent_keys VALUES ('ca879364b23cdf4068c194cb78e6a055dee1d7475c2ef7121bb7bf1d066f947c', 'k2', 'rpx_dd2yq46vv9a235qp9k7cb64t');
INSERT INTO intent_keys VALUES ('cd615d05aedd3dbccb4796273d8b8a3ffaad2f0df6a8fa36c549ac059940ef4a', 'k1', 'rpx_dd483yeyw2yn1tcmd24cn77v');
INSERT INTO intent_keys VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'k2', 'rnw_dd483w0r36gfv1qzza0j73m2');
INSERT INTO intent_keys VALUES ('ce21b0e922fa4e2472a377e7e5bc5707162065cc57bb00d5f6cb5304967838b0', 'k2', 'em_dd483w9cak1cfrha4zg3kbpr');
INSERT INTO intent_keys VALUES ('ce3f8217688da0b3954501fe42ac452dab96aaf53d5c19b52c2414e42380962e', 'k1', 'ntc_dd49j02d7gdbgcq8g81zm69y');
INSERT INTO intent_keys VALUES ('cea291d3136cf048b6c286511e3a30b1536d60166da9a4b955e11154746975be', 'k1', 'ntc_dd483ywsppj8b1j3kmdhb69w');
INSERT INTO intent_keys VALUES ('cec9972a8b6349f1fcf0553116c997163a0909bdb045991e3ac55bc09a271176', 'k1', 'em_dd483x85kxznckyn1cy7j4r7');
INSERT INTO intent_keys VALUES ('cf12f8617c33c586dc7c488790682053d17e06c10dc4f32a49dc3f551af64710', 'k1', 'cmp_dd483vhg5q6x4ww9246g4jvv');
INSERT INTO intent_keys VALUES ('cf76bb15545c7146ff45cd6cb0384f943a98e960399c413009c905a3b35c9e52', 'k1', 'rpx_dd483xezjn4yme3x1q3sza25');
INSERT INTO intent_keys VALUES ('cfda964d7afc43318648a8df0a24c0c01a8e230a2287d7b0f858a3c07873ea7e', 'k1', 'rpx_dd483yege2mq65aqee70sz0f');
INSERT INTO intent_keys VALUES ('d16c11a59f882077e20053bf37a1ef434dc05a6fa5f3cafba5a59bf823b56c4c', 'k1', 'inv_dd483vc5e4me7dq348mdc6mg');
INSERT INTO intent_keys VALUES ('d1c818041efbba72c11d1778e2cb6165d29bfe263cf45e17a02cb38ab34818f0', 'k1', 'rpx_dd485dk9n5bttny2m3zbgtwf');
INSERT INTO intent_keys VALUES ('d2225dbbfe1d11f466ba65bb4a9bc847e3fe5ff4e87531f298840b3a56c424a7', 'k2', 'rpx_dd485dj220b20jea5y5hvjgs');
INSERT INTO intent_keys VALUES ('d2dfee31b08997cd8c78f1efdf293912caf6e4aff8baac9df3675b9cf5cc004b', 'k1', 'rpx_dd485dmytp0pftch8skz2ty8');
INSERT INTO intent_keys VALUES ('d312e6dfb21a6292728b71fac842ceebe803764d9d343e9d8f24a765fdb9f1ea', 'k1', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO intent_keys VALUES ('d399c2cf2fe42ee8443e7dc9c8d4d0801dbfd4010eab749f79bace5df064cc5c', 'k1', 'ntc_dd49mwvnth7x7n3mb1fkxv92');
INSERT INTO intent_keys VALUES ('d3d2763536e78adf367f211d47eec840a83fe6be5561ef9eedc6203fa6b59081', 'k2', 'rpx_dd485dmytp0pftch8skz2ty8');
INSERT INTO intent_keys VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'k1', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO intent_keys VALUES ('d60a0430c4c411495f77a5536bc014c69a5be75ae9b2fc55ab1852b0fda222cd', 'k1', 'em_dd483yk6z0cbnym6jrssm9wh');
INSERT INTO intent_keys VALUES ('d6b26fd39400f40abbdfdf515737cf228bd2992c3a5f899242268ead4705718d', 'k1', 'rpt_dd487a9z5c5838fmvga844rm');
INSERT INTO intent_keys VALUES ('d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c', 'k1', 'ntc_dcya601688x12x6x5p0gsjwb');
INSERT INTO intent_keys VALUES ('d80051e8af043f4819b0633c077122959fccec20af5648df773204b0d353c6b0', 'k2', 'ntc_dd483za1m2n3qs9te1accn97');
INSERT INTO intent_keys VALUES ('d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf', 'k2', 'rpt_dd483xg02w067sbtx349btfg');
INSERT INTO intent_keys VALUES ('d8ccd3545073c21a571f3b8cc749c148404f80955213133f95948a1d2c52d798', 'k1', 'em_dd483w4z117w3kkxdejcypvp');
INSERT INTO intent_keys VALUES ('d9176d3799836ba3985964fcaec22d44cbf61e100d462fd1d4181dec9009c995', 'k2', 'plg_dd483zpfj33h7hvz8531bvd8');
INSERT INTO intent_keys VALUES ('d98b676bf516ccbb4ee43eca1f5d735be145a5403139f8ddcbaf5d044cba3630', 'k1', 'drt_dd483w1gy86w8tqg330chas7');
INSERT INTO intent_keys VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'k2', 'rnw_dd483wezdyhsa5wrvk53ehnt');
INSERT INTO intent_keys VALUES ('d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3', 'k2', 'ntc_dd49mtkt9r8bm58sxkdk8ejv');
INSERT INTO intent_keys VALUES ('da0aa9080f4b9fcbbe964a80beb9c3c97fa30cac5f3192bfaffa32aa5b9951c0', 'k1', 'ntc_dd4810dyc29h4g3wvwxm6vtq');
INSERT INTO intent_keys VALUES ('da8b8378ca4c5d5eb5222fe4cdb1521c61e8e58d0b487a8d91823746825c986c', 'k1', 'drv_dd483ws0kmaqnakr79ycny4c');
INSERT INTO intent_keys VALUES ('daa7e80475479d462c4b29cce279fc3b7ebc20ad3c41d300f324c2fbc0613aee', 'k1', 'ntc_dd483z8yzfv9fvvwq0rhph5n');
INSERT INTO intent_keys VALUES ('dc09d94c0c9db1b624eb92afbd2c854700477905d016e5e707105af0c9deab7e', 'k2', 'inv_dd483wvt1454f49eby90gtsp');
INSERT INTO intent_keys VALUES ('dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28', 'k2', 'inv_dd483w81ypd6c1afzv3q779x');
INSERT INTO intent_keys VALUES ('dce3213c1a00538f93f26a9138f23b648e58f6d25a67db77582bc823a32f8bda', 'k1', 'rpt_dd483xvzs0ap7tzttvsa24ar');
INSERT INTO intent_keys VALUES ('ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d', 'k2', 'ntc_dd483wtzsgxy6hcjb5af7jt3');
INSERT INTO intent_keys VALUES ('ddf433eb2d531cb81d5afc481a49609aad8d39fc8921f2cf5eabcdc9ed1c1bf0', 'k1', 'rpx_dd483yb675yy66hd8n5z43ed');
INSERT INTO intent_keys VALUES ('de522a2e1bd7a2c6afc808199a8b961aabd7c97d02fe523ff148505fa58b087a', 'k1', 'plg_dd48407gyvpk92jar58yvtjv');
INSERT INTO intent_keys VALUES ('dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e', 'k2', 'ann_dd49mth9nvwsac87qna6pvb0');
INSERT INTO intent_keys VALUES ('dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4', 'k2', 'inv_dd483w7awd1gzwxdhzqhr72q');
INSERT INTO intent_keys VALUES ('e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a', 'k1', 'rpx_dd2yq40vca09hyc526phc6c2');
INSERT INTO intent_keys VALUES ('e0683954a28defe986ea4a2bf31f885d3836018f8c5d7a50dc0a575a66654036', 'k2', 'em_dd483xfg8fqt2mbq4xgr5g1d');
INSERT INTO intent_keys VALUES ('e188394995d4706d9b0fc13e10139ee25eae0f02008f1299c61265c1319cead7', 'k1', 'plg_dd483wx1a53fr8dgpc7jaef0');
INSERT INTO intent_keys VALUES ('e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e', 'k2', 'drv_dd483w8380efcd15f3ykkqw0');
INSERT INTO intent_keys VALUES ('e30f479a5f10624c36f02b2b5c3d61bba56c8bae0d8e31639e42fe1303ccaa19', 'k1', 'ntc_dd4810b9h0z62ar035e0zyf2');
INSERT INTO intent_keys VALUES ('e39b50cbdcff9e54d811bd17d4dfb71b82500e8280445f5b659cec7f43cb40c7', 'k2', 'ntc_dd483yrdwt20dthex43prjcg');
INSERT INTO intent_keys VALUES ('e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac', 'k2', 'ntc_dd49mty5rwzxnhs8hacd0n31');
INSERT INTO intent_keys VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'k1', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO intent_keys VALUES ('e778518488434eac2a488835b68c9b652fafa46156ab60e5c33cde81c5e580a0', 'k1', 'rpx_dd49mtp0z8km586r6hy4secw');
INSERT INTO intent_keys VALUES ('e7c7c54bd0c0e9673bd83ce9d95d94bc6a5cf97e7ce1ff417651d10351819ebb', 'k1', 'em_dd483xfmx7b2740nbg6ffcw7');
INSERT INTO intent_keys VALUES ('e7ebd823928509cd3590fb41e58be429be2dc0dfc91e3d6fe20f92f335842f34', 'k1', 'em_dd483w9ce1x5esga32ds8zvk');
INSERT INTO intent_keys VALUES ('e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416', 'k2', 'ntc_dd48c0p370g8n5ky9a493kdz');
INSERT INTO intent_keys VALUES ('e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50', 'k2', 'ntc_dd4879tmtmdzey10n9baaqt7');
INSERT INTO intent_keys VALUES ('ea49099adb1632fd8964c35aa4fe0ed652588357a101c2890fcc4089fd76a8ad', 'k1', 'em_dd483wtt3cy2a7aejbwbncb2');
INSERT INTO intent_keys VALUES ('ea5b5a41626696b84b3adecc0f74c69d2f7029c9ab0e15e6f267b963c3e00c83', 'k1', 'em_dd481069x0bq35yv3j1az9np');
INSERT INTO intent_keys VALUES ('ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5', 'k2', 'rnw_dd483vpm77wdwm71vc3ck62m');
INSERT INTO intent_keys VALUES ('eae3be27f5d43ff9562f898d599b2d3c4c09a54dba99ce327cb69d488b47d0dc', 'k1', 'em_dd483wfc63gcvsgktcmzpr75');
INSERT INTO intent_keys VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'k2', 'rnw_dd483w72x6zz85b3fxeq7q9a');
INSERT INTO intent_keys VALUES ('ebef718a3d4d53732cea76420b8391af9db3c9ab0571ff7f1829e40304ba82a0', 'k1', 'rpt_dd4810134k87dxxpe4pdaqdw');
INSERT INTO intent_keys VALUES ('ec2eef48a5340f337e59a68c7596b3b6842e5607f0c0cc46cdd39127ee19c937', 'k1', 'rpt_dd487aeycjpk0hcanbvezxzw');
INSERT INTO intent_keys VALUES ('ec3dae19d4e57cdab51f4a0b6a00be24b98fd9b493134d327845bc995241602f', 'k1', 'em_dd483wtt3jwwhem6y3nrqc4g');
INSERT INTO intent_keys VALUES ('ecfb38719188de907a9efdf93637545c8507c33d8e0eb63e87d73226320b9ccf', 'k2', 'ntc_dd3jy0352fb071gs2y5m2by3');
INSERT INTO intent_keys VALUES ('ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9', 'k2', 'rpx_dd483yege2mq65aqee70sz0f');
INSERT INTO intent_keys VALUES ('edc5c2ea50a1c82845ac049097a176edf9ec62967b005af6c52a37a046adc27f', 'k2', 'cmp_dd49mwzfbme9aq597nj8fry5');
INSERT INTO intent_keys VALUES ('edd92dd044ed4daa4e18d81df87b1542e86cb32203ca524502d2be793bbe6016', 'k2', 'cmp_dd483ynbcnkp5daf4wv8803n');
INSERT INTO intent_keys VALUES ('ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6', 'k2', 'ntc_dd483vnd80ah3g5ra776vsgm');
INSERT INTO intent_keys VALUES ('ee81213d3f52fc3b8988be68f19da89adff1be116b4a88aecbd3e1a3299bf115', 'k1', 'em_dd483w9cak1cfrha4zg3kbpr');
INSERT INTO intent_keys VALUES ('f019f1759bd34946881d3a263b7fbf46d6237b719754793792f0b1041c436678', 'k1', 'ntc_dd49mtnd47ez6cgc16r24x76');
INSERT INTO intent_keys VALUES ('f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743', 'k2', 'rpt_dd483xvzs0ap7tzttvsa24ar');
INSERT INTO intent_keys VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'k2', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO intent_keys VALUES ('f32966b47127bd62e46ade850fc5a832ba85ea63f110b3b28ea4018ecb5da535', 'k1', 'ntc_dd49mv3fe5f70ty01t8kxf0v');
INSERT INTO intent_keys VALUES ('f34406c6f0f33780c9de9ffea45b1627041273e69251aeb7d5fef16834cbf5a0', 'k2', 'em_dd483w9cak1cfrha4zg3kbpr');
INSERT INTO intent_keys VALUES ('f41919186ad7b8f004b1a25a0cd96ce71f8e6c8cc2d002d9f0a4ec7a03d21dfd', 'k1', 'em_dd483yhc0nnghr6zkj0gq5mc');
INSERT INTO intent_keys VALUES ('f549f3f6c8f53eb5e2d2b17342f2edbb2df68e2db3d30a3dc92d4bf261004f6f', 'k1', 'ntc_dd49mva6ek406aysa2ttfqbg');
INSERT INTO intent_keys VALUES ('f57b1765a77cb93d1e23c21fe7694dcdca3379084d3286350f9862a887d7a776', 'k2', 'em_dd483yga4vs8qx4gs2cmayyc');
INSERT INTO intent_keys VALUES ('f5995217fa2287177ce6588b5708cceb168399f18b80bd19e615f6831388bc16', 'k1', 'ntc_dd483ytfyp661n597t17w40c');
INSERT INTO intent_keys VALUES ('f5dade3e8cfefbf535246f2884db03e9f61cdf9bd53d65ce951672aa6469fecd', 'k2', 'em_dd483xfmx7b2740nbg6ffcw7');
INSERT INTO intent_keys VALUES ('f6d719df96948fe003ea731f17f66d1659cff16bd1df87bd5415724eb9527c6a', 'k1', 'ntc_dd481083anhs9wknm5jhke4m');
INSERT INTO intent_keys VALUES ('f750277000cd7ee395e96725419b46e07578eb35cae1735eb6b78a5c4464b664', 'k1', 'em_dd483yk6z0cbnym6jrssm9wh');
INSERT INTO intent_keys VALUES ('f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e', 'k2', 'ntc_dd48115r7e59bge3vc6t8e44');
INSERT INTO intent_keys VALUES ('f929e502c99288bae409519b85ab9b6ac4eeebbf7b7edd65d8e2dc5581c48ae1', 'k1', 'cmp_dd49mwzfbme9aq597nj8fry5');
INSERT INTO intent_keys VALUES ('f9d00fb763e841635c9aa9aacf4d76bd8446feee2c3a0008f88eb0ab450a3a0f', 'k2', 'drt_dd483wyrk5pxjve0nz81jkba');
INSERT INTO intent_keys VALUES ('f9e6cdd315258132d6854c60c5023d547179b0bd9961caca1e44999cbdb7bec6', 'k1', 'rnw_dd483wezdyhsa5wrvk53ehnt');
INSERT INTO intent_keys VALUES ('fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb', 'k2', 'ntc_dd481021sgms6cw9k0yggdp8');
INSERT INTO intent_keys VALUES ('fa2845d6acf65c5f10a20e174fa742233744d695f66dad59eb90279494658aff', 'k1', 'em_dd483wfc63gcvsgktcmzpr75');
INSERT INTO intent_keys VALUES ('fa5951414b9c649e87456334e8dc52bd5e951eb67c6dcda201655813bcc52bb6', 'k1', 'cmp_dd483ynbcnkp5daf4wv8803n');
INSERT INTO intent_keys VALUES ('fb24f6a6a73d26561f3f15de269e91204eaba6b1630494736af9632cb432dcac', 'k1', 'rpt_dd483vfcyfqd61pd7hfteshv');
INSERT INTO intent_keys VALUES ('fb5f349f00fa8630a52423f500a00d846699b056d117419dc5c626069192ba05', 'k1', 'em_dd483xd2qmpgbjvra29f0q9x');
INSERT INTO intent_keys VALUES ('fb94810c954d4c58a90c161b3b34863e5f3f03784d18b2417c0f5c397bf69c56', 'k1', 'ntc_dd481093a1e47a0a8zjwg2fs');
INSERT INTO intent_keys VALUES ('fcfcac0a0704c31bb45aea95aaaa8fdb72cdaa275b0c8308ff07ce2d20eca9fa', 'k1', 'ntc_dd483yrdwt20dthex43prjcg');
INSERT INTO intent_keys VALUES ('fd174ea9bfba7892a0e01f6589af09961250bc2efe6ba97744e1ac1693fb6234', 'k1', 'ntc_dd48115r7e59bge3vc6t8e44');
INSERT INTO intent_keys VALUES ('fd33cda208fe1bad0214fdecc657efb52415798026a547b58b47ec57335a7e48', 'k2', 'rpt_dd487aaxsvnzgknvdrj895pc');
INSERT INTO intent_keys VALUES ('fe047fe95317acf3ed2d00d0948957914c1dd77a1160f6899d42bac95f982599', 'k1', 'ntc_dd4810bd6pd42a41z3t6jszn');
INSERT INTO intent_keys VALUES ('ff5102c619f801678bb913ba0fe39aeee2aaba244b8daa124b3fd5d44bb0777f', 'k1', 'drt_dd483wyrk5pxjve0nz81jkba');

-- letters: outbox_id, body
INSERT INTO letters VALUES ('rpx_dd2yq40vca09hyc526phc6c2', '{"attachments":1,"content":{"subject":"The report \"dead_recipient\"","text":"See the attachment."},"to":{"email":"dead-recipient@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd2yq420wrmqgvks8szdck5r', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd2yq4186p3wqsspt08bqf1a', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd2yq46vv9a235qp9k7cb64t', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd35r59szyamdh6rq5479hh1', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd3jy02zsv2xpspjvv8pesmg', '{"content":{"subject":"The mail \"unknown\"","text":"Good news."},"to":{"email":"unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd3jy02w526vmyrfj0t6r40p', '{"content":{"subject":"The mail \"unknown_then_sent\"","text":"Good news."},"to":{"email":"unknown-then-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd3jy0352fb071gs2y5m2by3', '{"content":{"subject":"The mail \"unknown_then_not_sent\"","text":"Good news."},"to":{"email":"unknown-then-not-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd3jy05w1n8vv019em51w5e2', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd3jy0c8bqyw7e9dqkemt84z', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd3jy0dzyfm7fcsbycydwk06', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4810134k87dxxpe4pdaqdw', '{"attachments":1,"content":{"subject":"The report \"shadowed\"","text":"See the attachment."},"to":{"email":"shadowed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd481021sgms6cw9k0yggdp8', '{"content":{"subject":"The mail \"club_intent\"","text":"Good news."},"to":{"email":"club-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd481069x0bq35yv3j1az9np', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"club_email\"","text":"Good news."},"to":{"email":"club-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4810fcxatr29qkdpzy2vc2', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4810b9h0z62ar035e0zyf2', '{"content":{"subject":"The mail \"sent\"","text":"Good news."},"to":{"email":"sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4810cbd4f40vzdhx4e9nqw', '{"content":{"subject":"The mail \"sent_scheduled\"","text":"Good news."},"to":{"email":"sent-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4810fr9x355tcnwb8tfvzv', '{"content":{"subject":"The mail \"sent_sent\"","text":"Good news."},"to":{"email":"sent-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4810cv4jmwjr6ds5zpsjw8', '{"content":{"subject":"The mail \"sent_delayed\"","text":"Good news."},"to":{"email":"sent-delayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd481093a1e47a0a8zjwg2fs', '{"content":{"subject":"The mail \"sent_delivered\"","text":"Good news."},"to":{"email":"sent-delivered@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4810bd6pd42a41z3t6jszn', '{"content":{"subject":"The mail \"sent_failed\"","text":"Good news."},"to":{"email":"sent-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48108g212rqfztpmze80dk', '{"content":{"subject":"The mail \"sent_suppressed\"","text":"Good news."},"to":{"email":"sent-suppressed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd481083anhs9wknm5jhke4m', '{"content":{"subject":"The mail \"sent_bounced\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4810dyc29h4g3wvwxm6vtq', '{"content":{"subject":"The mail \"sent_complained\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48111x42zgmzcxhswcyz4a', '{"content":{"subject":"The mail \"suppressed\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48116mmg9yc2sp5q1cye24', '{"content":{"subject":"The mail \"failed\"","text":"Good news."},"to":{"email":"failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48115r7e59bge3vc6t8e44', '{"content":{"subject":"The mail \"expired\"","text":"Good news."},"to":{"email":"expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd481160j7tj24yvfem1fcv9', '{"content":{"subject":"The mail \"canceled\"","text":"Good news."},"to":{"email":"canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48111ptaeax7qenveja5s9', '{"content":{"subject":"The mail \"replayed\"","text":"Good news."},"to":{"email":"replayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48111agwzrmnf1fa6ja5we', '{}');
INSERT INTO letters VALUES ('rpt_dd483vfcyfqd61pd7hfteshv', '{"attachments":1,"content":{"subject":"The report \"bound_sent\"","text":"See the attachment."},"to":{"email":"bound-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483vdg16waqc81y9z0zysq', '{"attachments":1,"content":{"subject":"The report \"bound_unknown\"","text":"See the attachment."},"to":{"email":"bound-unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('drv_dd483vbmp5zpvpzhcsgt1857', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"demo-visitor@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd483v87pg71gq6mkq06befp', '{"data":{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234","submittedAt":"14 January 2027, 08:06 UTC"},"replyTo":{"email":"demo-visitor@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483vbbd6a8vk4eyxzrrdz4', '{"data":{"amount":"EUR 49.90","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_tyax7cxjqh7b4h4cexvd2mqhw4"},"to":{"email":"pledged@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('dec_dd483vfw07fkfr4yc84k2hn2', '{"data":{"applicantName":"Ada","decision":"accepted","message":"Welcome.","programme":"Mentoring"},"to":{"email":"decided@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('inv_dd483vc5e4me7dq348mdc6mg', '{"data":{"acceptUrl":"https://www.example.org/invitations/cf2b536d11276de05a2749f0d649d19c","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"invited@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483vhwt19nps2e4gwtcy61', '{"content":{"subject":"The mail \"letter_adopted\"","text":"Good news."},"to":{"email":"letter-adopted@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483vnd80ah3g5ra776vsgm', '{"content":{"subject":"The mail \"letter_mended\"","text":"Good news."},"to":{"email":"letter-mended@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd483vqfrw78fhjphe78cvre', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd483vhg5q6x4ww9246g4jvv', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd483vk2axwrekfr02br2w0m', '{"content":{"subject":"The mail \"announced\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483vpm77wdwm71vc3ck62m', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd483vxa8myn2x9kgxqm6nc5', '{"content":{"subject":"The mail \"unsubscribed\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd483w6dgpatkvhb4p6rcaxw', '{"content":{"subject":"The mail \"purged\"","text":"Good news."},"to":{"email":"purged@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483w30rfkw5qgppck911rk', '{"content":{"subject":"The mail \"bare_intent\"","text":"Good news."},"to":{"email":"bare-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483w0ak0ebbzgweey4p5zx', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_email\"","text":"Good news."},"to":{"email":"bare-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483w69jr314293ddadkrsv', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_one\"","text":"Good news."},"to":{"email":"bare-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483w4z117w3kkxdejcypvp', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_other\"","text":"Good news."},"to":{"email":"bare-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483w0gjn7rpye8gbz31fjs', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_jprheqt7tkk43sf8cjzt9bfkw4"},"to":{"email":"bare-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd483w3az3gr6v5wscjr3d9y', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"bare-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd483w1gy86w8tqg330chas7', '{"data":{"email":"bare-demo@example.com","name":"Ada","submittedAt":"14 January 2027, 08:06 UTC"},"replyTo":{"email":"bare-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd483w7awd1gzwxdhzqhr72q', '{"data":{"acceptUrl":"https://www.example.org/invitations/862bf418b2435085cfc904cd28a4bd88","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"bare-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483w72x6zz85b3fxeq7q9a', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"16 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal"},"to":{"email":"bare-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483w0r36gfv1qzza0j73m2', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"18 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal_waiting"},"to":{"email":"bare-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483wbd1kvdkahky5qsgtk5', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"shop-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483w9cak1cfrha4zg3kbpr', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_email\"","text":"Good news."},"to":{"email":"shop-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483wfc63gcvsgktcmzpr75', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_one\"","text":"Good news."},"to":{"email":"shop-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483w9ce1x5esga32ds8zvk', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_other\"","text":"Good news."},"to":{"email":"shop-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483wa54ssfqswgdsnv42sr', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_f8dh2sdd87471c81nn3tqenaf8"},"to":{"email":"shop-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd483w8380efcd15f3ykkqw0', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"shop-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd483wevt0295878agzy1j3c', '{"data":{"email":"shop-demo@example.com","name":"Ada","submittedAt":"14 January 2027, 08:06 UTC"},"replyTo":{"email":"shop-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd483w81ypd6c1afzv3q779x', '{"data":{"acceptUrl":"https://www.example.org/invitations/21ccff8237e0d671b765e1cd64535e10","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"shop-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483w9vnkceeyd34edq1g1f', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"16 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal"},"to":{"email":"shop-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483wezdyhsa5wrvk53ehnt', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"18 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal_waiting"},"to":{"email":"shop-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483wtzsgxy6hcjb5af7jt3', '{"content":{"subject":"The mail \"blog_intent\"","text":"Good news."},"to":{"email":"blog-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483wzf8yzavfhm32ne04dz', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_email\"","text":"Good news."},"to":{"email":"blog-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483wtt3cy2a7aejbwbncb2', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_one\"","text":"Good news."},"to":{"email":"blog-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483wtt3jwwhem6y3nrqc4g', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_other\"","text":"Good news."},"to":{"email":"blog-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483wx1a53fr8dgpc7jaef0', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_cb68bre957crhccb46mfc1vnv4"},"to":{"email":"blog-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd483ws0kmaqnakr79ycny4c', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"blog-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd483wyrk5pxjve0nz81jkba', '{"data":{"email":"blog-demo@example.com","name":"Ada","submittedAt":"14 January 2027, 08:06 UTC"},"replyTo":{"email":"blog-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd483wvt1454f49eby90gtsp', '{"data":{"acceptUrl":"https://www.example.org/invitations/0b7118b06fad9793602ec7b20be89ab3","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"blog-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483wxapfjmaqk3rcxacneb', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"16 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal"},"to":{"email":"blog-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483wyqvp2xrn23m4y4jnyt', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"18 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal_waiting"},"to":{"email":"blog-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483xcrxja9wy4pqp6xq3qv', '{"data":{"amount":"EUR 7.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_2p0bkcfwrgjm3cxetzkmhxc21r"},"to":{"email":"page-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('em_dd483xfmx7b2740nbg6ffcw7', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_refused\"","text":"Good news."},"to":{"email":"after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483xfg8fqt2mbq4xgr5g1d', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"last_after_refused\"","text":"Good news."},"to":{"email":"last-after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483x85kxznckyn1cy7j4r7', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"before_invalid\"","text":"Good news."},"to":{"email":"before-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483xd2qmpgbjvra29f0q9x', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_invalid\"","text":"Good news."},"to":{"email":"after-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483xdksrn09fcbbq10mnyk', '{"content":{"from":{"email":"mail@example.org"},"replyTo":[{"email":"a@example.org"},{"email":"b@example.org"}],"subject":"The mail \"two_replies\"","text":"Good news."},"to":{"email":"two-replies@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483xans7rp9vy7k0sgfn8t', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_scheduled\"","text":"Good news."},"to":{"email":"email-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483xbjdfmz769vxgvrtj21', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_without_key\"","text":"Good news."},"to":{"email":"email-without-key@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483xe2g33kq8knsy02yt34', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"several-bcc@example.com"}],"cc":[{"email":"several-cc@example.com"}],"content":{"subject":"The mail \"several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"several@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483x9yr5ge2kvhda1k7akg', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"copy@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483xezjn4yme3x1q3sza25', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483xg02w067sbtx349btfg', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483xs21cqym65wykvang0t', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483xvzs0ap7tzttvsa24ar', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483y1x86nrvfbp8e2t3ymm', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483y0qf39rzgjwsvcrj1bh', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483y5qfarabbmne0nyaj0y', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483y1a11r7schvtsfzxf27', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483y2f50e4wpz01gdn7yx2', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483y8qcwfv0xmvg6awhvwx', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_one\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483yeyw2yn1tcmd24cn77v', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_other\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483yb675yy66hd8n5z43ed', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"over_limit\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483yege2mq65aqee70sz0f', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"bcc_left_out\"","text":"Good news."},"to":{"email":"bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483ynrqh33qsr7rz3ydcw7', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"waiting_bcc_left_out\"","text":"Good news."},"to":{"email":"waiting-bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483yga4vs8qx4gs2cmayyc', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_one\"","text":"Good news."},"to":{"email":"capped-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483yhc0nnghr6zkj0gq5mc', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_other\"","text":"Good news."},"to":{"email":"capped-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483yk6z0cbnym6jrssm9wh', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_email\"","text":"Good news."},"to":{"email":"capped-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483ygatwn18608r48650ge', '{"content":{"subject":"The mail \"capped_intent\"","text":"Good news."},"to":{"email":"capped-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483ygbewb85p1v1rqd53cj', '{"content":{"subject":"The mail \"delivered_early\"","text":"Good news."},"to":{"email":"delivered-early@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd483ynbcnkp5daf4wv8803n', '{"content":{"subject":"The mail \"requeued\"","text":"Good news."},"to":{"email":"requeued@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483yg3kbq9ymvzq4hkhff6', '{"content":{"subject":"The mail \"unknown_expired\"","text":"Good news."},"to":{"email":"unknown-expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483yrdwt20dthex43prjcg', '{"content":{"subject":"The mail \"bounced_then_copied\"","text":"Good news."},"to":{"email":"bounced-then-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483yy1ee5ppqg96cgaptgf', '{"content":{"subject":"The mail \"bounced_then_copied\"","text":"Good news."},"to":{"email":"bounced-then-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483ytfyp661n597t17w40c', '{"content":{"subject":"The mail \"bounced_no_address\"","text":"Good news."},"to":{"email":"bounced-no-address@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483ywsppj8b1j3kmdhb69w', '{"content":{"subject":"The mail \"bounced_disabled\"","text":"Good news."},"to":{"email":"bounced-disabled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483yrcezan8mydmavrp3ep', '{"content":{"subject":"The mail \"bounced_full\"","text":"Good news."},"to":{"email":"bounced-full@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483z4j9fxyer7sytxpwbnk', '{"content":{"subject":"The mail \"bounced_unclear\"","text":"Good news."},"to":{"email":"bounced-unclear@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483z6sb36hea9zd96rqgqx', '{"content":{"subject":"The mail \"bounced_authentication\"","text":"Good news."},"to":{"email":"bounced-authentication@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483z0fn2hpr10pnkhvkm28', '{"content":{"subject":"The mail \"bounced_reputation\"","text":"Good news."},"to":{"email":"bounced-reputation@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483z924rxn44ykpdby9aem', '{"content":{"subject":"The mail \"bounced_content\"","text":"Good news."},"to":{"email":"bounced-content@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483za1m2n3qs9te1accn97', '{"content":{"subject":"The mail \"bounced_too_large\"","text":"Good news."},"to":{"email":"bounced-too-large@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483zd749png96ke82rdcve', '{"content":{"subject":"The mail \"bounced_listed\"","text":"Good news."},"to":{"email":"bounced-listed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483z8yzfv9fvvwq0rhph5n', '{"content":{"subject":"The mail \"full_again\"","text":"Good news."},"to":{"email":"full-twice@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483zbdmyksadyghxvbky9z', '{"data":{"amount":"EUR 10.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_dkxzgjc5nf06pq9fs3scy7ncfr"},"to":{"email":"deferred-one@gmail.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483zpfj33h7hvz8531bvd8', '{"data":{"amount":"EUR 10.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_dm7ewsgaj84gjdq1565dgd1a0r"},"to":{"email":"deferred-other@gmail.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd48407gyvpk92jar58yvtjv', '{"data":{"amount":"EUR 10.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_qccs215ek2dmeq4zk1zfkgpx3r"},"to":{"email":"deferred-last@gmail.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4840k2a8ajhxwccd5caw6d', '{"content":{"subject":"The mail \"row_late\"","text":"Good news."},"to":{"email":"row-late@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4840n3nbw8qv348jsk8dyh', '{"content":{"subject":"The mail \"row_without_reply_to\"","text":"Good news."},"to":{"email":"row-without-reply-to@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd485dk9n5bttny2m3zbgtwf', '{"content":{"subject":"The mail \"dismissed_one\"","text":"Good news."},"to":{"email":"dismissed-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd485dmytp0pftch8skz2ty8', '{"content":{"subject":"The mail \"dismissed_other\"","text":"Good news."},"to":{"email":"dismissed-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd485dj220b20jea5y5hvjgs', '{"content":{"subject":"The mail \"dismissed_last\"","text":"Good news."},"to":{"email":"dismissed-last@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4879tmtmdzey10n9baaqt7', '{"content":{"subject":"The mail \"failed_for_address\"","text":"Good news."},"to":{"email":"failed-for-address@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4879wjhagwn1jwqyy6yj9t', '{"content":{"subject":"The mail \"failed_for_set_up\"","text":"Good news."},"to":{"email":"failed-for-set-up@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd487a6yhsnj9dpnkgs4x7kv', '{"content":{"subject":"The mail \"failed_for_neither\"","text":"Good news."},"to":{"email":"failed-for-neither@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd487aawa25wqrf8hrvgqkkh', '{"content":{"subject":"The mail \"among_losses\"","text":"Good news."},"to":{"email":"among-losses@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd487aaxsvnzgknvdrj895pc', '{"content":{"subject":"The mail \"expired_on_arrival\"","text":"Good news."},"to":{"email":"expired-on-arrival@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd487aeycjpk0hcanbvezxzw', '{"content":{"subject":"The mail \"expired_untried_one\"","text":"Good news."},"to":{"email":"expired-untried-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd487a9z5c5838fmvga844rm', '{"content":{"subject":"The mail \"expired_untried_other\"","text":"Good news."},"to":{"email":"expired-untried-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd48ak8aa6r0xa521ecy858p', '{"content":{"subject":"The mail \"after_losses\"","text":"Good news."},"to":{"email":"after-losses@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48ak9j9t980cvc2x26ss89', '{"content":{"from":{"email":"mail@unverified.example.net"},"subject":"The mail \"sender_refused\"","text":"Good news."},"to":{"email":"sender-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48c0qktp6je296jkp6b8v3', '{"content":{"subject":"The mail \"quota_backlog_one\"","text":"Good news."},"to":{"email":"quota-backlog-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48c0g1pb0vswvr2njs7hhg', '{"content":{"subject":"The mail \"quota_backlog_other\"","text":"Good news."},"to":{"email":"quota-backlog-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48c0p370g8n5ky9a493kdz', '{"content":{"subject":"The mail \"quota_backlog_last\"","text":"Good news."},"to":{"email":"quota-backlog-last@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48ebhpfrfaqp0szwv29vfc', '{"content":{"subject":"The mail \"quota_refused\"","text":"Good news."},"to":{"email":"quota-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48nvn7132c31pff5fjkex3', '{"content":{"subject":"The mail \"quota_probe_failed\"","text":"Good news."},"to":{"email":"quota-probe-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd48nvrx2jgk610wpdqmassb', '{"data":{"acceptUrl":"https://www.example.org/invitations/a1f992b708f1e4072310d69c3f26b0fc","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"in-paused-family@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48nvrvt7esf40wmpfah38e', '{"content":{"subject":"The mail \"frozen_alone\"","text":"Good news."},"to":{"email":"frozen-alone@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd48nvx4m6zhd3q68jnfvnt8', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd48nvrpxgxbhp5136kqjpm0', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49j02z0m4hdbq7x8am2bgj', '{"content":{"subject":"The mail \"answer_lost\"","text":"Good news."},"to":{"email":"answer-lost@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49j02d7gdbgcq8g81zm69y', '{"content":{"subject":"The mail \"retry\"","text":"Good news."},"to":{"email":"retry@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd49j0fad4zefgn1qaac7pb1', '{"attachments":2,"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"large_file\"","text":"Good news."},"to":{"email":"large-file@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd49j0fws9xa908th1r808d8', '{"attachments":1,"content":{"subject":"The report \"bound_frozen\"","text":"See the attachment."},"to":{"email":"bound-frozen@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mtkt9r8bm58sxkdk8ejv', '{"content":{"subject":"The mail \"waiting\"","text":"Good news."},"to":{"email":"waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mtmby177kayc4ascbyh2', '{"content":{"subject":"The mail \"waiting_for_later\"","text":"Good news."},"to":{"email":"waiting-for-later@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd49mth9nvwsac87qna6pvb0', '{"content":{"subject":"The mail \"waiting_for_admission\"","text":"Good news."},"to":{"email":"waiting-for-admission@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49mthcbdhhd767mh3a0qpe', '{"attachments":1,"content":{"subject":"The report \"waiting_with_attachment\"","text":"See the attachment."},"to":{"email":"waiting-with-attachment@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd49mtj8as7psbmtm7yk32vr', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mtqdd5n7arezsd4jmp4d', '{"content":{"subject":"The mail \"waiting_to_suppressed\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mtq5qaj3gkddhw3pbcbm', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"waiting-for-several-bcc@example.com"}],"cc":[{"email":"waiting-for-several-cc@example.com"}],"content":{"subject":"The mail \"waiting_for_several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"waiting-for-several@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd49mtk3a69cnkjfe11fq9gr', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_one\"","text":"Good news."},"to":{"email":"waiting-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd49mtknj02r65pe877fp2mp', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_other\"","text":"Good news."},"to":{"email":"waiting-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd49mtjbae561cecx4ee582y', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49mtp0z8km586r6hy4secw', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mtnd47ez6cgc16r24x76', '{"content":{"subject":"The mail \"claimed\"","text":"Good news."},"to":{"email":"claimed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mtkmmcaaw1j55mvy4zf2', '{"content":{"subject":"The mail \"published\"","text":"Good news."},"to":{"email":"published@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mtth9pag05ss6pgd009t', '{"content":{"subject":"The mail \"frozen_inline\"","text":"Good news."},"to":{"email":"frozen-inline@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mty5rwzxnhs8hacd0n31', '{"content":{"subject":"The mail \"put_off_for_address\"","text":"Good news."},"to":{"email":"put-off-for-address@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mv0te0fpmvzj20xhqwma', '{"content":{"subject":"The mail \"put_off_for_set_up\"","text":"Good news."},"to":{"email":"put-off-for-set-up@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mv3fe5f70ty01t8kxf0v', '{"content":{"subject":"The mail \"put_off_for_neither\"","text":"Good news."},"to":{"email":"put-off-for-neither@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mvb88ec69kt5gqyy2nz7', '{"content":{"subject":"The mail \"within_pace\"","text":"Good news."},"to":{"email":"within-pace@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mvephep83qxw79ydjgn4', '{"content":{"subject":"The mail \"paced_one\"","text":"Good news."},"to":{"email":"paced-one@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mva6ek406aysa2ttfqbg', '{"content":{"subject":"The mail \"paced_other\"","text":"Good news."},"to":{"email":"paced-other@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mvprb6cdyhntyzcz0aqb', '{"content":{"subject":"The mail \"rate_limited\"","text":"Good news."},"to":{"email":"rate-limited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49mw9f3zsghks1en08b95y', '{"content":{"subject":"The mail \"streak_first\"","text":"Good news."},"to":{"email":"streak-first@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49mwak83anah6hee1j6dsj', '{"content":{"subject":"The mail \"streak_second\"","text":"Good news."},"to":{"email":"streak-second@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49mw8c011y7semc4j4frzz', '{"content":{"subject":"The mail \"streak_third\"","text":"Good news."},"to":{"email":"streak-third@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mwk894b9g9jjzvp5z333', '{"content":{"subject":"The mail \"fell_back\"","text":"Good news."},"to":{"email":"fell-back@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mws3crc832mcn8a4y9zf', '{"content":{"subject":"The mail \"provider_down_tried\"","text":"Good news."},"to":{"email":"provider-down-tried@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49mwvnth7x7n3mb1fkxv92', '{"content":{"subject":"The mail \"provider_down_untried\"","text":"Good news."},"to":{"email":"provider-down-untried@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd49mwzfbme9aq597nj8fry5', '{"content":{"subject":"The mail \"pending_bulk_one\"","text":"Good news."},"to":{"email":"pending-bulk-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd49mwy2bj8gpcbp39x67jp8', '{"content":{"subject":"The mail \"pending_bulk_other\"","text":"Good news."},"to":{"email":"pending-bulk-other@example.com"},"v":1}');

-- attempts: id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error, provider_message_id, ruled_out_at, request_id, reply, provider, fault
INSERT INTO attempts VALUES ('att_dd2yq40et0es2xfw5g90z25ke0', 'rpx_dd2yq420wrmqgvks8szdck5r', 'lone_1r9e37a5xs70270fwn96wj0nzc', 1799744400646, 1799744400893, 1799744400898, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd2yq40kqk1c3ghk2q4p7rg6km', 'rpx_dd2yq46vv9a235qp9k7cb64t', 'lone_j9zzyeg12bpw4cq1qr7ck75ex8', 1799744400687, 1799744401403, 1799744401408, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd2yq41cazmen8n33xmj6epvwg', 'rpx_dd2yq4186p3wqsspt08bqf1a', 'lone_spbxb863p8vsaycjnswhwen36g', 1799744400666, 1799744401148, 1799744401152, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd2yq43kakq6gyrbdypawe1e4r', 'rpx_dd2yq40vca09hyc526phc6c2', 'lone_wnyt5psttya6xvgrmjdm6zwyc0', 1799744400623, 1799744400638, 1799744400663, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd30fcaerhayxy50y31xz25dz4', 'rpx_dd2yq420wrmqgvks8szdck5r', 'clm_nmshjshwjsdwwacd5phddb5syg', 1799751601582, 1799751601846, 1799751602359, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd30fccqjv92jgt73rzfxbq3xc', 'rpx_dd2yq46vv9a235qp9k7cb64t', 'clm_nmshjshwjsdwwacd5phddb5syg', 1799751601582, 1799751602356, 1799751602359, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd30fcdrz73bkb5hvddzcqdvy4', 'rpx_dd2yq40vca09hyc526phc6c2', 'clm_nmshjshwjsdwwacd5phddb5syg', 1799751601582, 1799751601591, 1799751602359, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd30fce23yea19af0xe9gs3kar', 'rpx_dd2yq4186p3wqsspt08bqf1a', 'clm_nmshjshwjsdwwacd5phddb5syg', 1799751601582, 1799751602101, 1799751602359, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd327mhwq91zdacta4928zed5w', 'rpx_dd2yq420wrmqgvks8szdck5r', 'clm_y16rhbk5k2vmh0bbvfyezkv05g', 1799758802516, 1799758802780, 1799758803293, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd327mkbgf6kmq18d247tqgtxr', 'rpx_dd2yq40vca09hyc526phc6c2', 'clm_y16rhbk5k2vmh0bbvfyezkv05g', 1799758802516, 1799758802525, 1799758803293, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd327mmjd27fywqt39s9d9bnc0', 'rpx_dd2yq46vv9a235qp9k7cb64t', 'clm_y16rhbk5k2vmh0bbvfyezkv05g', 1799758802516, 1799758803290, 1799758803293, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd327mpbvapq92xj7q2800rey8', 'rpx_dd2yq4186p3wqsspt08bqf1a', 'clm_y16rhbk5k2vmh0bbvfyezkv05g', 1799758802516, 1799758803035, 1799758803293, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd33zwryzcw1ep6t20aar6cvg8', 'rpx_dd2yq40vca09hyc526phc6c2', 'clm_wm2h82czcx3g0v589zmw61yxvr', 1799766003446, 1799766003455, 1799766004223, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd33zws3zm05p89jne2x62w2n8', 'rpx_dd2yq420wrmqgvks8szdck5r', 'clm_wm2h82czcx3g0v589zmw61yxvr', 1799766003446, 1799766003710, 1799766004223, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd33zwsesrp847ma2dppn6h0t4', 'rpx_dd2yq46vv9a235qp9k7cb64t', 'clm_wm2h82czcx3g0v589zmw61yxvr', 1799766003446, 1799766004220, 1799766004223, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd33zwypcjffxbw144ngwm4d6w', 'rpx_dd2yq4186p3wqsspt08bqf1a', 'clm_wm2h82czcx3g0v589zmw61yxvr', 1799766003446, 1799766003965, 1799766004223, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd35r501vmx8fs3ttbksbxayqg', 'rpx_dd2yq4186p3wqsspt08bqf1a', 'clm_1wz4vtwfdng8tpnb51gxrdass4', 1799773204385, 1799773204904, 1799773205164, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd35r504ydchhbcdgws3ehwydg', 'rpx_dd2yq40vca09hyc526phc6c2', 'clm_1wz4vtwfdng8tpnb51gxrdass4', 1799773204385, 1799773204394, 1799773205164, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd35r50khh2m92kxvf10ntcarr', 'rpx_dd2yq420wrmqgvks8szdck5r', 'clm_1wz4vtwfdng8tpnb51gxrdass4', 1799773204385, 1799773204649, 1799773205164, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd35r57gjgz3pkreabpzb1g84r', 'rpx_dd2yq46vv9a235qp9k7cb64t', 'clm_1wz4vtwfdng8tpnb51gxrdass4', 1799773204385, 1799773205159, 1799773205164, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd35r58z7e5hb89kmyd2ty0qsr', 'rpx_dd35r59szyamdh6rq5479hh1', 'lone_4fbz4nvx75770y8djy6skv0xzg', 1799773205222, 1799773205414, 1799773205417, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-72bdd99071a48ec44f5932d1ebc0f1d5156eccc681ae0fecf92c52602268cb87-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd37gdbqg8dxm7b56fc5pccv50', 'rpx_dd35r59szyamdh6rq5479hh1', 'clm_dfjchdfenqs3r1swdr68c5z5br', 1799780405568, 1799780405576, 1799780405580, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-72bdd99071a48ec44f5932d1ebc0f1d5156eccc681ae0fecf92c52602268cb87-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd398nbkaqf9byny3gs26j0twg', 'rpx_dd35r59szyamdh6rq5479hh1', 'clm_54ygqmqefvad64m44z9sj0g9fc', 1799787605735, 1799787605742, 1799787605744, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-72bdd99071a48ec44f5932d1ebc0f1d5156eccc681ae0fecf92c52602268cb87-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3b0xfc560fv3sxh4ev70tqd0', 'rpx_dd35r59szyamdh6rq5479hh1', 'clm_xy52qp82f3sj71f7crrzkze43r', 1799794805893, 1799794805901, 1799794805903, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-72bdd99071a48ec44f5932d1ebc0f1d5156eccc681ae0fecf92c52602268cb87-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3cs5k6cvf5vzkgpe5w4hx7br', 'rpx_dd35r59szyamdh6rq5479hh1', 'clm_m9wcvhe5svfkwh25g8xkq0269g', 1799802006051, 1799802006058, 1799802006061, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-72bdd99071a48ec44f5932d1ebc0f1d5156eccc681ae0fecf92c52602268cb87-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3jy03bzvs7xw8bjwk60b4mh8', 'ntc_dd3jy05w1n8vv019em51w5e2', 'clm_06tnpt61c37f1h1ag1ezs5sss0', 1799827200123, 1799827200896, 1799827200899, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd3jy03vw3n6kpnx871eaa39p4', 'ntc_dd3jy0352fb071gs2y5m2by3', 'clm_06tnpt61c37f1h1ag1ezs5sss0', 1799827200123, 1799827200641, 1799827200899, 'ambiguous', NULL, 'disconnected', NULL, 1799913601635, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd3jy0560sn1gezv4degj8bt08', 'ntc_dd3jy02zsv2xpspjvv8pesmg', 'clm_06tnpt61c37f1h1ag1ezs5sss0', 1799827200123, 1799827200131, 1799827200899, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd3jy06p2f7ybmwswxq1vv1z28', 'ntc_dd3jy02w526vmyrfj0t6r40p', 'clm_06tnpt61c37f1h1ag1ezs5sss0', 1799827200123, 1799827200386, 1799827200899, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd3jy09pasa2jy4tk6qgp7p29w', 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'clm_knf6emr45hh56acz1ftj6jh0d0', 1799827201146, 1799827201153, 1799827201157, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_xccrnz43q5j0sn9m40fmbge4b0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd3jy0bjnq7zj0p5sqqwkv0eym', 'cmp_dd3jy0dzyfm7fcsbycydwk06', 'clm_knf6emr45hh56acz1ftj6jh0d0', 1799827201146, 1799827201153, 1799827201157, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_xccrnz43q5j0sn9m40fmbge4b0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd481049wg1fan7svaz435g0pc', 'ntc_dd481021sgms6cw9k0yggdp8', 'lone_9s6s46frb8qps68mk2xvd9j248', 1799913600434, 1799913600434, 1799913600460, 'accepted', 200, 'accepted', 'b7633c9f-f991-4d35-ae95-c6390d78662b', NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48107ccygvd3j25rasmdvne0', 'em_dd481069x0bq35yv3j1az9np', 'lone_ka52s4xjf3r294q1hbqyrxj5wm', 1799913600455, 1799913600689, 1799913600692, 'accepted', 200, 'accepted', '80dcc21f-cf09-493b-9167-bf6b985fe4da', NULL, 'sealpost-em_dd481069x0bq35yv3j1az9np-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48108e87b883zq1dysd45bwc', 'ntc_dd4810fr9x355tcnwb8tfvzv', 'lone_tq41bm058tq4y6mzmh782d6h10', 1799913601929, 1799913602547, 1799913602549, 'accepted', 200, 'accepted', '436f9cad-52be-4b7b-905e-fa89598867c1', NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48108x5fkd8p79g8ey8sx0sm', 'ntc_dd4810cbd4f40vzdhx4e9nqw', 'lone_yecbtafe1t50fv7094rxjkvd64', 1799913601915, 1799913602292, 1799913602298, 'accepted', 200, 'accepted', 'f6b9785e-6c8f-4402-aa0e-90b71ff86671', NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810b53n7rqmjhg0ghfactyc', 'ntc_dd4810b9h0z62ar035e0zyf2', 'lone_3ajs9f47q5gx4fmh02kfb2rr54', 1799913601901, 1799913602037, 1799913602040, 'accepted', 200, 'accepted', 'b4f1cd7b-e58b-4c9f-b31a-64e1812863e1', NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810bs86xr54rz6ya1kvvr1m', 'ntc_dd4810fcxatr29qkdpzy2vc2', 'clm_3s60wcssekgmgszres915dd72r', 1799913601775, 1799913601782, 1799913601786, 'accepted', 200, 'accepted', 'b2c47c8f-7c0c-4bc0-805f-a0a04af30923', NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810c5t7ytetwzfz1bae57k8', 'ntc_dd4810cv4jmwjr6ds5zpsjw8', 'lone_tzqfqbp5pfrsa7h3jv23mr6cvr', 1799913601942, 1799913602802, 1799913602805, 'accepted', 200, 'accepted', 'fc1dcfe9-92d1-41b0-9e3a-47d223a45af1', NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810k03mhweg127np118hnpr', 'ntc_dd4810bd6pd42a41z3t6jszn', 'clm_xvzncfr46d48p8b6pwdrexa1z4', 1799913602053, 1799913603312, 1799913604080, 'accepted', 200, 'accepted', '205728f7-2d90-4a59-9347-c9cdb3c64e7e', NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810ka5shqnjx1s9pbb6h5yw', 'ntc_dd481083anhs9wknm5jhke4m', 'clm_xvzncfr46d48p8b6pwdrexa1z4', 1799913602053, 1799913603822, 1799913604080, 'accepted', 200, 'accepted', 'cca67541-b7d9-4f60-9803-c8d0c022aa43', NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810n53nhn6wam0dgfqd8p7c', 'ntc_dd481093a1e47a0a8zjwg2fs', 'clm_xvzncfr46d48p8b6pwdrexa1z4', 1799913602053, 1799913603057, 1799913604080, 'accepted', 200, 'accepted', '32520f5f-d67a-4c5d-acff-97391753cebf', NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810np2nsc6mmxy2pqrjy1ar', 'ntc_dd48108g212rqfztpmze80dk', 'clm_xvzncfr46d48p8b6pwdrexa1z4', 1799913602053, 1799913603567, 1799913604080, 'accepted', 200, 'accepted', '9d1a690d-c35d-4624-840a-c918fc6133e7', NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810p7m23gjj25w015pkb1tc', 'ntc_dd4810dyc29h4g3wvwxm6vtq', 'clm_xvzncfr46d48p8b6pwdrexa1z4', 1799913602053, 1799913604077, 1799913604080, 'accepted', 200, 'accepted', 'c8fe430a-32bc-4596-9e31-158bbfe77157', NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48114r0p9d813t0jay4s7pdg', 'ntc_dd48116mmg9yc2sp5q1cye24', 'lone_wg1htq4w93cf6sgqjv98w3whcc', 1799913604517, 1799913604528, 1799913604533, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'Invalid `to` field: failed@example.com', 'resend', 'address');
INSERT INTO attempts VALUES ('att_dd483v291hwnjhbcd3vf2s8ngr', 'ntc_dd48111ptaeax7qenveja5s9', 'clm_6e87yexb6jzm8wt2gvw4s4z960', 1799913964814, 1799913964822, 1799913964823, 'accepted', 200, 'accepted', '3ac03526-b54a-4f95-baea-47f7142202bd', NULL, 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483v4qz92sc4881tsf83n2wr', 'ntc_dd483v5xchng2aw3mjsq194d', 'lone_5172py7r2zrh53h8j170mjaqyr', 1799913964918, 1799913965077, 1799913965081, 'accepted', 200, 'accepted', '08e6730c-0875-4a15-9820-fff462be73d2', NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483v8d36ah7q3eb14b4e24w0', 'rpt_dd483vfcyfqd61pd7hfteshv', 'lone_bwx1qdtbm4dpsdwkqa15mewpc8', 1799913965177, 1799913965277, 1799913965281, 'accepted', 200, 'accepted', '5916f661-7e62-4d2a-b9cb-51a942c5d3ae', NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', NULL, 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd483v9ffxg26py0j3v8e84fkw', 'plg_dd483vbbd6a8vk4eyxzrrdz4', 'clm_34hka8qhb71s3bxjdd50mgva7m', 1799913965694, 1799913965705, 1799913965713, 'accepted', 200, 'accepted', 'bbe190d8-507e-49ae-a7ed-49f764a79e1f', NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vb3sbh5q08bhgjm4e7a84', 'dec_dd483vfw07fkfr4yc84k2hn2', 'lone_f8v2ra3zepxsw3e945g1m3ncy0', 1799913965751, 1799913965761, 1799913965770, 'accepted', 200, 'accepted', 'a035e255-5ef2-421c-b7b1-40ae22dbf7a3', NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vbxepf91yyh8ksh7nnbwc', 'rpt_dd483vdg16waqc81y9z0zysq', 'lone_y8ekrfe9dd7x7nf99q43127hxc', 1799913965413, 1799913965532, 1799913965537, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd483vcg429wwhgvpytk4a9sec', 'drv_dd483vbmp5zpvpzhcsgt1857', 'clm_4p9qfqrrx13d822y5k44zdkdv8', 1799913965782, 1799913966271, 1799913966275, 'accepted', 200, 'accepted', '3f02b1da-bc5e-426e-82ac-d90d801c03bb', NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vfprwsymtf73hdaxacx2w', 'inv_dd483vc5e4me7dq348mdc6mg', 'lone_mpjxvt7wc265h4yhq3cy76tpaw', 1799913965767, 1799913966016, 1799913966020, 'accepted', 200, 'accepted', '4a871d57-e843-4327-ad3c-0a0281c5dd24', NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vhwn4vv25f4rsds18dkv8', 'ntc_dd483vnd80ah3g5ra776vsgm', 'lone_sggxpcgpxgmqff20z4gg3wbskr', 1799913966664, 1799913966781, 1799913966784, 'accepted', 200, 'accepted', '005c4549-eb66-4f4e-bab9-c47d88835532', NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vjpkg1s4g7r3p1j9b15pw', 'rnw_dd483vpm77wdwm71vc3ck62m', 'clm_4zs5nzq57w7ppc6egppqjth5sm', 1799913966989, 1799913967036, 1799913967549, 'accepted', 200, 'accepted', '546eb88b-2530-48f7-a81a-a0cbabe9acbd', NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vmghbsz9fn5r4bpka8y9r', 'ntc_dd483vhwt19nps2e4gwtcy61', 'lone_mezgfkzqzjjwzy16j82f9y2kgr', 1799913966357, 1799913966526, 1799913966529, 'accepted', 200, 'accepted', 'b8152dbf-aeda-410f-bf01-4bef10b05491', NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vmkrm4dnwndhddpm83pmc', 'cmp_dd483vhg5q6x4ww9246g4jvv', 'clm_4zs5nzq57w7ppc6egppqjth5sm', 1799913966989, 1799913967546, 1799913967549, 'accepted', 200, 'accepted', '00000001-814d-425c-a784-c5088523917f', NULL, 'bat_az1zpw27nyn7vn7rbh5r51epz8', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vn1xyat8fepdn836ps1jr', 'ann_dd483vk2axwrekfr02br2w0m', 'clm_4zs5nzq57w7ppc6egppqjth5sm', 1799913966989, 1799913967291, 1799913967549, 'accepted', 200, 'accepted', '34335bf1-bb95-4f4f-96b2-b331b003b191', NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483vpft8jrh2xqhf6026wq2g', 'cmp_dd483vqfrw78fhjphe78cvre', 'clm_4zs5nzq57w7ppc6egppqjth5sm', 1799913966989, 1799913967546, 1799913967549, 'accepted', 200, 'accepted', '4939242c-814d-425c-a784-c5088523917f', NULL, 'bat_az1zpw27nyn7vn7rbh5r51epz8', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w02q17hkdg7bz29dmh2xw', 'drv_dd483w3az3gr6v5wscjr3d9y', 'clm_efp8mtc4ttxyk4tq2neacyfwr8', 1799913968240, 1799913968885, 1799913969144, 'accepted', 200, 'accepted', 'e57b504e-8a57-4388-b319-3688a513b57c', NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w2dyjz624yyz06z3sb3j8', 'inv_dd483w7awd1gzwxdhzqhr72q', 'lone_2f1nk8q0s4mzn8za2ddh08rzgc', 1799913968184, 1799913968630, 1799913968633, 'accepted', 200, 'accepted', '146e86d9-fe73-4a60-b35d-2a65ec4fe875', NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w2em1jmbgwb0e7abxh488', 'plg_dd483w0gjn7rpye8gbz31fjs', 'clm_ed4e2c12wwk25n0pfav544fccc', 1799913968153, 1799913968163, 1799913968167, 'accepted', 200, 'accepted', 'a88e8a72-55fe-46b4-a71d-657757b5c0aa', NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w52f87505bqdh6rznx8h8', 'ntc_dd483w30rfkw5qgppck911rk', 'lone_3e3pqhrwrpm3k4y0r1j8ngr0s8', 1799913968110, 1799913968120, 1799913968128, 'accepted', 200, 'accepted', '3d2a9b50-5fe5-4820-9b10-ffa8ded7f987', NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w67y71jzj1a4wha1vmhnr', 'em_dd483w0ak0ebbzgweey4p5zx', 'lone_06epf7jmyqhwed2gkyj4dp035m', 1799913968127, 1799913968375, 1799913968379, 'accepted', 200, 'accepted', '22b072bc-a395-4751-a812-7384c029231f', NULL, 'sealpost-em_dd483w0ak0ebbzgweey4p5zx-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w6w37by57e81x74nvrhp8', 'em_dd483w4z117w3kkxdejcypvp', 'clm_efp8mtc4ttxyk4tq2neacyfwr8', 1799913968240, 1799913969140, 1799913969144, 'accepted', 200, 'accepted', '00000001-7075-4c68-bb95-82f896c54d8a', NULL, 'bat_fn8zwpad898s9d3he6cedmbpg8', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w6x7exbtrrcdxc0x5szrg', 'em_dd483w69jr314293ddadkrsv', 'clm_efp8mtc4ttxyk4tq2neacyfwr8', 1799913968240, 1799913969140, 1799913969144, 'accepted', 200, 'accepted', 'f1cbf8ab-7075-4c68-bb95-82f896c54d8a', NULL, 'bat_fn8zwpad898s9d3he6cedmbpg8', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w8ekdjjbj84p1w4p4g3ec', 'drv_dd483w8380efcd15f3ykkqw0', 'clm_ywcqfzp7513s2dja9fqqg07g14', 1799913969720, 1799913970960, 1799913970963, 'accepted', 200, 'accepted', '73f44d9e-477d-40bb-a89c-ef4c57310cb4', NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483w8vab8h8198gq31k7m1ac', 'plg_dd483wa54ssfqswgdsnv42sr', 'clm_ye256wghn32ya6ytmzhf1z3cg0', 1799913969627, 1799913970163, 1799913970166, 'accepted', 200, 'accepted', '84701610-6526-48f7-9223-586dbb2de51b', NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wccb8zzrehwa72afbh828', 'em_dd483w9ce1x5esga32ds8zvk', 'clm_ywcqfzp7513s2dja9fqqg07g14', 1799913969720, 1799913970560, 1799913970963, 'accepted', 200, 'accepted', '00000001-8ca3-460f-9e4d-7c55b1162174', NULL, 'bat_z2e1fjp4c86868yv5s2mf7x20r', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wcn2yrh3tmzpe5b70qc18', 'em_dd483wfc63gcvsgktcmzpr75', 'clm_ywcqfzp7513s2dja9fqqg07g14', 1799913969720, 1799913970560, 1799913970963, 'accepted', 200, 'accepted', '086d194d-8ca3-460f-9e4d-7c55b1162174', NULL, 'bat_z2e1fjp4c86868yv5s2mf7x20r', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wdpqnf6z452j62v2526g0', 'em_dd483w9cak1cfrha4zg3kbpr', 'lone_0smw3yd8esdmk2wh9mk3cg7zx8', 1799913969605, 1799913970050, 1799913970053, 'accepted', 200, 'accepted', '1e48f736-03a6-4d30-83f9-a1162254b78c', NULL, 'sealpost-em_dd483w9cak1cfrha4zg3kbpr-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wds6dv3mv94nbmsde0eyc', 'inv_dd483w81ypd6c1afzv3q779x', 'lone_rze8nx7x3yd0mjxpbjwb0dmzh0', 1799913969652, 1799913970305, 1799913970308, 'accepted', 200, 'accepted', 'a8c202cd-c255-478c-b9f4-7af1aceb8d5a', NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483we8629gtsr93y2z1ewvj4', 'rnw_dd483w72x6zz85b3fxeq7q9a', 'clm_v0dpe2ddtztasp98amc1pv6n3c', 1799913969266, 1799913969540, 1799913969557, 'accepted', 200, 'accepted', '314a341d-4727-446e-978d-cd8ff2590368', NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wevjddzxxst4b1naexd0r', 'ntc_dd483wbd1kvdkahky5qsgtk5', 'lone_m2b1kq3vjtrmx0xbjknyj2btyr', 1799913969590, 1799913969795, 1799913969798, 'accepted', 200, 'accepted', 'ae03fc7a-881d-46b8-858d-cc04ed45c321', NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wtjg3a8f0f1nrqvammr60', 'drv_dd483ws0kmaqnakr79ycny4c', 'clm_fsdde7kxtd0g4zd07yav6f8wdr', 1799913971478, 1799913972960, 1799913972963, 'accepted', 200, 'accepted', '4ab1e6fe-13d9-4e26-b0c0-684c327ee774', NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wtsdsaggw37v0msfcqhfm', 'ntc_dd483wtzsgxy6hcjb5af7jt3', 'lone_h0sdd0hwj0adwwjhkhe2c6e5cr', 1799913971358, 1799913971725, 1799913971728, 'accepted', 200, 'accepted', 'e64f5ec0-b0c8-4b8f-8c09-02058954c197', NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wv3x9ncc6ka4d7n3dg6g8', 'em_dd483wtt3cy2a7aejbwbncb2', 'clm_fsdde7kxtd0g4zd07yav6f8wdr', 1799913971478, 1799913972235, 1799913972963, 'accepted', 200, 'accepted', '1579ece0-068e-4858-8fc2-2bdc0a9db14b', NULL, 'bat_rc0d6njbt3ye0kz0ccvadba96c', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483ww903jsk4ms1485ekzxfc', 'rnw_dd483w9vnkceeyd34edq1g1f', 'clm_0n5nwfrk60jyh1gsjx19wsyn70', 1799913971090, 1799913971215, 1799913971217, 'accepted', 200, 'accepted', '3d622659-daf1-4143-8756-3abf5f4a1d4f', NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wwknamfxmd8cjczre4d58', 'em_dd483wzf8yzavfhm32ne04dz', 'lone_end3pq62rt8ce11dv52qvt9y5c', 1799913971363, 1799913971470, 1799913971478, 'accepted', 200, 'accepted', '3e24e295-6c2f-41f9-9697-1139b4766194', NULL, 'sealpost-em_dd483wzf8yzavfhm32ne04dz-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wx16t5a786256pbbye5ac', 'inv_dd483wvt1454f49eby90gtsp', 'lone_vn4x3j67w5wz6vs917rg32wpw0', 1799913971431, 1799913971980, 1799913971983, 'accepted', 200, 'accepted', '2894438b-dea0-4302-973e-54ac9f1d72a5', NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wyre1jhy6fjd5kebvycbw', 'em_dd483wtt3jwwhem6y3nrqc4g', 'clm_fsdde7kxtd0g4zd07yav6f8wdr', 1799913971478, 1799913972235, 1799913972963, 'accepted', 200, 'accepted', '00000001-068e-4858-8fc2-2bdc0a9db14b', NULL, 'bat_rc0d6njbt3ye0kz0ccvadba96c', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483wzdj33pfrd60g7yrzht58', 'plg_dd483wx1a53fr8dgpc7jaef0', 'clm_yf4p3h0cjs069grqxrwd4dchm8', 1799913972154, 1799913972164, 1799913972167, 'accepted', 200, 'accepted', '70a50c83-d6e8-4f43-abe8-55b456e0ac44', NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483x82ndde5kxh61b8vpfh74', 'ntc_dd483x9yr5ge2kvhda1k7akg', 'lone_6dw5797g975z39tr0fh0f5r198', 1799913973479, 1799913974496, 1799913974504, 'accepted', 200, 'accepted', '69c64e4f-1966-4d8e-85e7-13b3b0881c1f', NULL, 'sealpost-6eef5f4e58fe4e9346a317eba5491394707054ff1511e2d1e42bcd83603710bf-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483x84692svm2ejxnmembmkc', 'plg_dd483xcrxja9wy4pqp6xq3qv', 'clm_0h46rrec4ket8cp4jg5cxsxzer', 1799913974155, 1799913974166, 1799913974169, 'accepted', 200, 'accepted', '044d0602-be6c-487a-8afd-d55f6c9d4744', NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483x85hdc7hepe1xtbwjnawg', 'em_dd483xfmx7b2740nbg6ffcw7', 'clm_pb61fhsy0wjxn0k67k9mgyds60', 1799913973452, 1799913973986, 1799913973989, 'accepted', 200, 'accepted', '0ad00971-d853-4deb-9c62-c5a83ae6213e', NULL, 'bat_axj7qshxvzte97gtm05mn7cxew', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483x88c56fy7g2rcdyksg4yg', 'em_dd483xdksrn09fcbbq10mnyk', 'lone_k7d1yp08mpvgrvae170hc0whb8', 1799913973401, 1799913973476, 1799913973481, 'accepted', 200, 'accepted', '1467b5ae-bc13-4137-8ba4-042e2b0ad177', NULL, 'sealpost-em_dd483xdksrn09fcbbq10mnyk-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483x962959q49hjpnb3mw2qr', 'rpx_dd483xezjn4yme3x1q3sza25', 'lone_gnknd4hx57hw2s21mmxrxf35bm', 1799913973503, 1799913974751, 1799913974754, 'accepted', 200, 'accepted', 'c2fdb622-4673-4a70-885a-c340ee265aba', NULL, 'sealpost-85ec2ca0c7a3cf99aefd6788fda141c5c05f0fb03f87b80a2dc05129afa5285d-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483xbdjqhsmxw8102qgwv9sr', 'em_dd483x85kxznckyn1cy7j4r7', 'clm_pb61fhsy0wjxn0k67k9mgyds60', 1799913973452, 1799913973986, 1799913973989, 'accepted', 200, 'accepted', '00000002-d853-4deb-9c62-c5a83ae6213e', NULL, 'bat_axj7qshxvzte97gtm05mn7cxew', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483xdm6g0ybh5aqktdde9vg4', 'em_dd483xbjdfmz769vxgvrtj21', 'lone_hrzkyq2nfbrg4qc5rcx4gfj988', 1799913973434, 1799913973731, 1799913973735, 'accepted', 200, 'accepted', 'e4fe60b4-dbbb-46b8-bee3-4c5272ba5e72', NULL, 'sealpost-em_dd483xbjdfmz769vxgvrtj21-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483xdw6nd7zc5dje23w33zgc', 'rnw_dd483wxapfjmaqk3rcxacneb', 'clm_3ndwn8qw2r76sj06xsx9x3h490', 1799913973212, 1799913973221, 1799913973224, 'accepted', 200, 'accepted', 'fd3e60d0-b1b0-4063-9152-348861953540', NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483xe2kxj1aeaf0494aybdg4', 'em_dd483xfg8fqt2mbq4xgr5g1d', 'clm_pb61fhsy0wjxn0k67k9mgyds60', 1799913973452, 1799913973986, 1799913973989, 'accepted', 200, 'accepted', '00000001-d853-4deb-9c62-c5a83ae6213e', NULL, 'bat_axj7qshxvzte97gtm05mn7cxew', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483xf3w8mw28c8jzz41qheg0', 'ntc_dd483xe2g33kq8knsy02yt34', 'lone_jt9hgn7av5x4vrb6vvwwr331z0', 1799913973457, 1799913974241, 1799913974244, 'accepted', 200, 'accepted', '76e31dde-b377-4154-be7d-11e201497e78', NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483xfkg975h2hwhxtzb1kjhc', 'em_dd483xd2qmpgbjvra29f0q9x', 'clm_pb61fhsy0wjxn0k67k9mgyds60', 1799913973452, 1799913973986, 1799913973989, 'accepted', 200, 'accepted', '00000003-d853-4deb-9c62-c5a83ae6213e', NULL, 'bat_axj7qshxvzte97gtm05mn7cxew', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483xj6qnn0506h12tq5pz5k0', 'rpt_dd483xg02w067sbtx349btfg', 'clm_vg7bs52321tatxp5m66dh5kghg', 1799913974990, 1799913975386, 1799913975390, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd483xt1e6rjfb5nwdsk11nq64', 'rpt_dd483xs21cqym65wykvang0t', 'clm_3rvweccza2c57eg1r6ejmpv440', 1799913975632, 1799913975641, 1799913975645, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd483xxw1p7aypr9m64tfzj9z8', 'rpt_dd483xvzs0ap7tzttvsa24ar', 'clm_hj80ty0gamgxdh8yrmzh2esfs4', 1799913975834, 1799913975896, 1799913975900, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd483y1chfnrmx0ep212znqser', 'rpx_dd483y1a11r7schvtsfzxf27', 'lone_8jf5btw281n5g6f0x7az6axvmr', 1799913976785, 1799913976899, 1799913976902, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-9d22360f5a4edb58b65e35cc1e59b8ed4ce4297b5d85390dab66db594357a8c6-0', 'Invalid `to` field: dead-recipient-chain@example.com', 'resend', 'address');
INSERT INTO attempts VALUES ('att_dd483y39z2f9118kvkb8r737x4', 'rpt_dd483y5qfarabbmne0nyaj0y', 'clm_0kjryf9q1ck0vxpg45nr237vmm', 1799913976692, 1799913976699, 1799913976702, 'refused', 400, 'validation_error', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'E_VALIDATION_ERROR', 'cloudflare', 'unclear');
INSERT INTO attempts VALUES ('att_dd483y4mvffx73gtk61ma8zky8', 'rpt_dd483y1x86nrvfbp8e2t3ymm', 'clm_05jc03spg00jrr7y0q7fjw11qc', 1799913976169, 1799913976177, 1799913976181, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd483y5mqe8fe68z17w3ks01wm', 'rpx_dd483y2f50e4wpz01gdn7yx2', 'lone_b3hdzpkkrx23xrq6rkngan52n0', 1799913976977, 1799913977154, 1799913977157, 'accepted', 200, 'accepted', 'c2c2eb3b-5027-4b6b-a549-27d5244cfed3', NULL, 'sealpost-4ddf93e6b0776a7f33aaa26a8cd41fe9f54c2453ac0d5492ecc4469e87de0087-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483y65bh84dv8tx5hn6gx850', 'rpt_dd483y0qf39rzgjwsvcrj1bh', 'clm_h41d47s8x32vp7fpb8ae4334wc', 1799913976367, 1799913976432, 1799913976434, 'accepted', 200, 'accepted', '1c28c96f-10e2-4d82-af44-b441b4f684cb', NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', NULL, 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd483y8qmfb7hrrspejx1t7hsg', 'rpx_dd483yeyw2yn1tcmd24cn77v', 'lone_7gk42kzef742p9hxq58hz0j9jc', 1799913977447, 1799913977664, 1799913977667, 'accepted', 200, 'accepted', '5bf7c9f0-29ae-45ad-bf6c-85ccb0111988', NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483y9jqg8ddecd1531t3s8mr', 'rpx_dd483yege2mq65aqee70sz0f', 'lone_rfwf58qz9jktw83kx4hpt73atg', 1799913977796, 1799913977919, 1799913977922, 'accepted', 200, 'accepted', 'd7b811ba-d846-4ea2-94bf-eecceffded28', NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483yds981jv2eegt3sj79rzc', 'rpx_dd483y8qcwfv0xmvg6awhvwx', 'lone_2ft8ekd466jth0wagcw5fzg4tr', 1799913977212, 1799913977409, 1799913977412, 'accepted', 200, 'accepted', 'aac26e74-4e55-490b-bf58-d321e616df5e', NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483yg7vnpt6yd4a0dt86tey0', 'em_dd483yhc0nnghr6zkj0gq5mc', 'lone_qrkrc8y44a1avhq8rmgerj2wj4', 1799913978279, 1799913978429, 1799913978432, 'accepted', 200, 'accepted', '82409c68-1587-4758-b496-d6041e049376', NULL, 'sealpost-em_dd483yhc0nnghr6zkj0gq5mc-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483ygm9n2hnkh548vad83xcm', 'rpt_dd483yg3kbq9ymvzq4hkhff6', 'lone_2ab7v7qcxtrdx0ww0tpbfxwyd4', 1799913978835, 1799913978884, 1799913978888, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd483yh1h4yztpqxwxef31xzj8', 'em_dd483yga4vs8qx4gs2cmayyc', 'lone_ejn5132rmbcb77rp053ptes5d8', 1799913978047, 1799913978174, 1799913978177, 'accepted', 200, 'accepted', 'cc0380b5-6f4b-48f5-a432-9c305ff5526a', NULL, 'sealpost-em_dd483yga4vs8qx4gs2cmayyc-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483yk42mkzn01zy4whgnsgdc', 'ntc_dd483ygbewb85p1v1rqd53cj', 'lone_39z0acawdary2sgn0fgqpvwf4m', 1799913978544, 1799913978684, 1799913978686, 'accepted', 200, 'accepted', 'e5b48186-5fe0-4028-9f66-d3f13a51f266', NULL, 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483ytp24wj1kv9847bwe5t2g', 'ntc_dd483ytfyp661n597t17w40c', 'lone_vf146hf115h8smvytff5p910gr', 1799913979395, 1799913979594, 1799913979597, 'accepted', 200, 'accepted', '3ec3305a-4ea4-4e23-ae03-e591b6b4c2f9', NULL, 'sealpost-b7af8bba2320ba7a9d2c0b4e89ed419414b77499a1f594ac29097f43d760329e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483yttd2t22ttnf674g3v34g', 'ntc_dd483yrcezan8mydmavrp3ep', 'lone_xdrhq61f1dvggx518rjv0g9h6c', 1799913979904, 1799913980104, 1799913980107, 'accepted', 200, 'accepted', '9c226ec4-aae1-489c-b098-43d589453e84', NULL, 'sealpost-77620ac08193d0b620f378785408fe485655e75b89ec2eb15339cdc1a8585b57-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483ywr3qht62rnb1v3zv5aqc', 'ntc_dd483yy1ee5ppqg96cgaptgf', 'lone_hz2qb1athsb5pxqaqdt4twky24', 1799913979187, 1799913979339, 1799913979347, 'accepted', 200, 'accepted', 'c2b85fa9-a2e8-4a72-bfdc-de05a3ff8f9e', NULL, 'sealpost-91edc87c3967e84ddcde9da494b2d4e86d91c87988cd117939a586a5a2ede39b-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483yxbbfaeaabhhvrehaz5f8', 'ntc_dd483yrdwt20dthex43prjcg', 'lone_m1hc6z6tzgxyhh7bycq402wbq8', 1799913979031, 1799913979084, 1799913979087, 'accepted', 200, 'accepted', 'a8e705f2-f82d-4826-883c-2ddc57b35fb1', NULL, 'sealpost-e39b50cbdcff9e54d811bd17d4dfb71b82500e8280445f5b659cec7f43cb40c7-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483yy24nbz9ka05t9pmgn5xr', 'ntc_dd483ywsppj8b1j3kmdhb69w', 'lone_n3fdreaab93g1rgjeg30aeytam', 1799913979652, 1799913979849, 1799913979852, 'accepted', 200, 'accepted', 'c3e62abb-c613-42f0-b6f3-7b9fd37a3018', NULL, 'sealpost-3ab7b6dbc13b13a7a202dd110263bbed987ac511a55f8be654bf645876871981-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483z1fkbnac2va2061fydpj4', 'ntc_dd483z6sb36hea9zd96rqgqx', 'lone_vzqprcm6ha49kst4q8jvqpwh8g', 1799913980411, 1799913980614, 1799913980617, 'accepted', 200, 'accepted', '8a004936-9baa-40da-8aea-011c2ff2615a', NULL, 'sealpost-12bae4195467dd6c65285ae7fd4db016066b0ff4c226ed7ad6dbbd19fb08eb7f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483z4ahkrtctdw1xtwhxavwr', 'ntc_dd483z0fn2hpr10pnkhvkm28', 'lone_s2nmvnz0zbvzv0cm9c47sfsnx0', 1799913980663, 1799913980869, 1799913980873, 'accepted', 200, 'accepted', '0fc89d87-054e-4b24-8596-0b31279f59a4', NULL, 'sealpost-bea1e23f5999df67191945aa8fcdde5d7bb7ac2c5a1d6e677393f5ff3c311e1f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483z67t3ttt9dp6e482gnvx0', 'ntc_dd483z4j9fxyer7sytxpwbnk', 'lone_jq0y3dn0zr0r0qd3tqe476a1mw', 1799913980157, 1799913980359, 1799913980362, 'accepted', 200, 'accepted', '0ad4d052-8379-454c-922a-9f0819b77767', NULL, 'sealpost-26f3b34449aa6672c8585d08ef232d16a3fe010446c763a3f91c7aa50daa7727-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483z971g92r9nd24wnwq9cxg', 'ntc_dd483za1m2n3qs9te1accn97', 'lone_2vej07wprxrpjn7467da2dhzng', 1799913981176, 1799913981379, 1799913981382, 'accepted', 200, 'accepted', '517ea4a2-6114-436f-8014-ed802a8129ec', NULL, 'sealpost-d80051e8af043f4819b0633c077122959fccec20af5648df773204b0d353c6b0-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483z9d60cjdg68tzvwtrgmpm', 'ntc_dd483z924rxn44ykpdby9aem', 'lone_3w2515wv8tk4t417v24jnvmfw0', 1799913981025, 1799913981124, 1799913981127, 'accepted', 200, 'accepted', '36966c28-f936-4fe3-b1a0-c7b36d9dd8f8', NULL, 'sealpost-69936f7cd63247b878b316fb14067de933a5d2eaeea36df9378a031f1ab9ae03-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483zab139jzpxemcf50027gg', 'ntc_dd483z8yzfv9fvvwq0rhph5n', 'lone_6z3r2we3mhx0bxzacmvys05m00', 1799913981685, 1799913981889, 1799913981892, 'accepted', 200, 'accepted', '3a7e4b12-4fa2-4bda-9615-cbc667905467', NULL, 'sealpost-54fcd92a76f7e5906b643ec49b86425abf41ce7a5092dc8785797bfddc90df23-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483zct5y68fsep75yb4kdk80', 'ntc_dd483zd749png96ke82rdcve', 'lone_rw4z5jvr9c6tw6mnmpvbpaxyzc', 1799913981435, 1799913981634, 1799913981637, 'accepted', 200, 'accepted', 'c2e49389-33c0-48ee-b488-85aba9e68040', NULL, 'sealpost-72ff96c050ad8d031062ae9e3f5daeeacd736c51fd2ce1eef194c3de3935b7b4-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483ze0xwz48sc0zwt1tkr5sm', 'plg_dd483zbdmyksadyghxvbky9z', 'clm_j3xf70g241f2gv18sqrwr39194', 1799913981941, 1799913981949, 1799913981952, 'accepted', 200, 'accepted', 'ab09b52a-f8cb-4cdb-b150-cc78814c5cc2', NULL, 'sealpost-088fb33b3cf5cf322774c8af02c82823f18d4b00261042c47eea84a8cee6cd4a-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd483zjfc0sexwb8c54xa19jqm', 'plg_dd483zpfj33h7hvz8531bvd8', 'clm_mrvzddmm9nrtcfzmv3vg9x3djm', 1799913983942, 1799913983949, 1799913983952, 'accepted', 200, 'accepted', '5a10d11e-2ae5-4ca8-b119-f9c86df5c805', NULL, 'sealpost-d9176d3799836ba3985964fcaec22d44cbf61e100d462fd1d4181dec9009c995-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48400p7mac3j4ew6vvdctrpw', 'plg_dd48407gyvpk92jar58yvtjv', 'clm_e8kv35has7bwfj3y6e2my0x3hw', 1799913985940, 1799913985950, 1799913985954, 'accepted', 200, 'accepted', 'a462657e-d155-4802-b6da-c3b09e9273b8', NULL, 'sealpost-b6efa101d3132e7d46d3cae928a333471a02cdc516a0bd4a2248167114a527a5-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4840j0g3sfd5rhcj7vjrc48g', 'ntc_dd4840n3nbw8qv348jsk8dyh', 'lone_9yvsqq2h6wr89792hadanst48r', 1799913986205, 1799913986354, 1799913986357, 'accepted', 200, 'accepted', 'c342dedc-3ea3-415a-8c57-9b86a66ed308', NULL, 'sealpost-214efb493d8cdc152db8923a7a9c10c44d563a72b50e36530735b384db149fff-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4840mzbd5k6s4xq59sth691w', 'ntc_dd4840k2a8ajhxwccd5caw6d', 'lone_j886zwatjt1ppa8na8jf40pw2r', 1799913986087, 1799913986099, 1799913986102, 'accepted', 200, 'accepted', '5c4e1b68-356d-4676-abed-3d515923ad2a', NULL, 'sealpost-76af7c28315249feef57318e386627e15b3c9747c568281efa87b69233dbcdd9-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4879r52mnx8rha3py6f60aa8', 'ntc_dd4879tmtmdzey10n9baaqt7', 'clm_f59tyrkg3sndb5p50kxn26cdm0', 1799914407184, 1799914407193, 1799914407307, 'refused', 550, 'recipient_unknown', NULL, 1799914407184, 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 'failed-for-address@example.com: 550 5.1.1 User unknown', 'smtp', 'address.unknown');
INSERT INTO attempts VALUES ('att_dd4879rbj0hsmn85p4ypxfxv6m', 'ntc_dd4879wjhagwn1jwqyy6yj9t', 'clm_ex54fvtknzp33dpcx1qkpn3kam', 1799914407522, 1799914407531, 1799914407640, 'refused', 554, 'refused_by_server', NULL, NULL, 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', '554 5.7.1 Message rejected as spam', 'smtp', 'set_up.content');
INSERT INTO attempts VALUES ('att_dd487a71m9cmqpdv5k53539me8', 'ntc_dd487a6yhsnj9dpnkgs4x7kv', 'lone_aqxhjczbwnnr2nhfbwpmsysgf4', 1799914408606, 1799914408621, 1799914408628, 'refused', 422, 'invalid_parameter', NULL, NULL, 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 'Not this one.', 'resend', 'unclear');
INSERT INTO attempts VALUES ('att_dd487a92hs1n8ks32cwyzmr29r', 'ntc_dd487aawa25wqrf8hrvgqkkh', 'lone_r4mrrcs4p67ne1v6s49hpdr2xm', 1799914409168, 1799914409184, 1799914409189, 'accepted', 200, 'accepted', '3dea8ec5-f88c-457c-af89-8ccd3ed05820', NULL, 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48akad5rhpbvgkfv3kgsxahm', 'rpt_dd48ak8aa6r0xa521ecy858p', 'clm_e0fxbmexajyvq9vkcsy6a659e4', 1799914829785, 1799914829792, 1799914829795, 'accepted', 200, 'accepted', '83624947-3c1e-4f8c-9cd6-df6b45425abe', NULL, 'sealpost-336a74267873fa54ff7f1f5b21f75d37ab8d453a53d3a1e1d30e99700181955c-0', NULL, 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd48akcxe17y290ehzc05xjfqr', 'ntc_dd48ak9j9t980cvc2x26ss89', 'lone_r3qd6z11m0zztdnvmsxy0bg2b8', 1799914829916, 1799914829992, 1799914829997, 'refused', 403, 'domain_not_verified', NULL, NULL, 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 'The domain is not verified. Please, add and verify your domain on the provider''s page.', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48ebhzbk5p200f25z1efs5xw', 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'lone_yzbss2q5kv418e6f9qwes3d9gg', 1799915310562, 1799915310578, 1799915310585, 'throttled', 429, 'provider_day_quota', NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 'You have reached your daily email quota.', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48nvkab63q4x84zbe43mzx8g', 'ntc_dd48nvn7132c31pff5fjkex3', 'clm_mkf7q56hb0cq3yjb7j1s61f7eg', 1799916270799, 1799916270807, 1799916270810, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 'Invalid `to` field: quota-probe-failed@example.com', 'resend', 'address');
INSERT INTO attempts VALUES ('att_dd49hzrdad0gmk8kedcmmrakpg', 'cmp_dd48nvx4m6zhd3q68jnfvnt8', 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919871749, 1799919873033, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_a9f0gneve083eqf7jm3s0y35k0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49hzrhqc06jem86w86gj7hsc', 'cmp_dd48nvrpxgxbhp5136kqjpm0', 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919871749, 1799919873033, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_a9f0gneve083eqf7jm3s0y35k0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49hzsjvsgdwqqdh4vks2h3xr', 'ntc_dd48nvrvt7esf40wmpfah38e', 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919871749, 1799919872778, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49hzw1f651wzq6ajgn7q1ak8', 'ntc_dd48c0p370g8n5ky9a493kdz', 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919871749, 1799919872268, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49hzwmd430q7zwk8f6cprysr', 'ntc_dd48c0qktp6je296jkp6b8v3', 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919871749, 1799919871758, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49hzx123s2rf3fj5nj96q6tr', 'ntc_dd48c0g1pb0vswvr2njs7hhg', 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919871749, 1799919872013, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49hzxypqcb35rpfx3hc9ag18', 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'clm_rxkk4pk5metmgsan6vxnysq4zg', 1799919871749, 1799919872523, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49j02zv72r6znrr86tcv9dac', 'ntc_dd49j02z0m4hdbq7x8am2bgj', 'lone_1vd6d9xtame6ymenyfdn4yhdar', 1799919872270, 1799919873288, 1799919873295, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49j07z6y1h24xgcd70sjhr5g', 'ntc_dd49j02d7gdbgcq8g81zm69y', 'lone_f7egqe3w166xz2vfcnxrkjy9am', 1799919872286, 1799919873543, 1799919873548, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd49j0b12w3shj2dbstajqes5c', 'rpt_dd49j0fws9xa908th1r808d8', 'lone_752ea2zvm4ys0ea9am4tmc6cv0', 1799919873848, 1799919873998, 1799919874003, 'not_sent', 400, 'domain_not_verified', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'E_SENDER_DOMAIN_NOT_CONFIGURED', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd49j0e8369zf3d5j6fdzx634c', 'em_dd49j0fad4zefgn1qaac7pb1', 'lone_5k2ts9hk5bvz9gc6bettay3h0m', 1799919873613, 1799919873798, 1799919873804, 'ambiguous', 500, 'internal_server_error', NULL, NULL, 'sealpost-em_dd49j0fad4zefgn1qaac7pb1-0', 'An unexpected error occurred.', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49mtxn3c545frz4n6bf7at88', 'ntc_dd49mty5rwzxnhs8hacd0n31', 'lone_sxy114yjbexc44wnc0ad16hhsg', 1799920235882, 1799920235898, 1799920236011, 'refused', 452, 'deferred_by_server', NULL, 1799920235882, 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 'put-off-for-address@example.com: 452 4.2.2 Mailbox full', 'smtp', 'address.full');
INSERT INTO attempts VALUES ('att_dd49mty359v70qcamkh9d1j5yr', 'ntc_dd49mtth9pag05ss6pgd009t', 'lone_dk4y6aytbwa7ayw6tp5er2fb30', 1799920235330, 1799920235346, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49mv0k9vacpx0ggxcmb8p8m0', 'ntc_dd49mv0te0fpmvzj20xhqwma', 'lone_tzwg4fkz1n5na1ndajnkayte0m', 1799920236122, 1799920236153, 1799920236258, 'refused', 450, 'refusal_unexplained', NULL, 1799920236122, 'sealpost-4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae-0', 'put-off-for-set-up@example.com: 450 4.7.1 Sender address rejected: not verified yet', 'smtp', 'set_up.policy');
INSERT INTO attempts VALUES ('att_dd49mv7rnp6ahat8vjf0mkdw2c', 'ntc_dd49mv3fe5f70ty01t8kxf0v', 'lone_x31a7f9xf8jncrt1b3bpjjwrer', 1799920236359, 1799920236408, 1799920236514, 'refused', 450, 'refusal_unexplained', NULL, 1799920236359, 'sealpost-96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91-0', 'put-off-for-neither@example.com: 450 Not today', 'smtp', 'unclear');
INSERT INTO attempts VALUES ('att_dd49mvbjdm5p6dsvbcrmb5wm3m', 'ntc_dd49mvb88ec69kt5gqyy2nz7', 'lone_skh4w0wchh68j15df06d9sc5g0', 1799920237426, 1799920237426, 1799920237436, 'accepted', 200, 'accepted', 'a01462f7-2870-4cca-8dc6-aa29a68438cf', NULL, 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49mvhkhfvsrpcj95r8z4283c', 'ntc_dd49mvprb6cdyhntyzcz0aqb', 'lone_xwbwb2ym0hvs7j0z11b6y543pg', 1799920238216, 1799920238232, 1799920238239, 'throttled', 429, 'provider_rate_limited', NULL, NULL, 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 'Too many requests. You can only make 10 requests per second.', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49mwapw33rawkyk82ctx33er', 'rpx_dd49mwak83anah6hee1j6dsj', 'lone_h2e75v5a799gq17shqvz9za320', 1799920241273, 1799920241416, 1799920241419, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5-0', 'Not today.', 'resend', 'unclear');
INSERT INTO attempts VALUES ('att_dd49mwcrxxzbvt5b4qm1cyxfn4', 'rpx_dd49mw8c011y7semc4j4frzz', 'lone_pymbexkbg9aeez1zww0gjcy1nm', 1799920241500, 1799920241671, 1799920241674, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a-0', 'Not today.', 'resend', 'unclear');
INSERT INTO attempts VALUES ('att_dd49mwdjyzx92kkyqn3y8gf2zw', 'rpx_dd49mw9f3zsghks1en08b95y', 'lone_w1vtc2hv43smjhav06x1knyxxm', 1799920241146, 1799920241161, 1799920241166, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf-0', 'Not today.', 'resend', 'unclear');
INSERT INTO attempts VALUES ('att_dd49mwj56ygz58tpbp4ngh5t6w', 'ntc_dd49mwk894b9g9jjzvp5z333', 'lone_7cjjt165kv9pndm09x3195sf48', 1799920242139, 1799920242154, 1799920242161, 'not_sent', 401, 'invalid_api_key', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6-0', 'API key is invalid', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd49mwx4z4413hzn9z2pjjrpxr', 'ntc_dd49mwk894b9g9jjzvp5z333', 'clm_d3gyc9epmh4cws6sxsezrpv85g', 1799920243242, 1799920243248, 1799920243251, 'accepted', 200, 'accepted', '8bd7f985-b426-4605-b4ed-c3819d60f497', NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799920242161-0', NULL, 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd49mwzw52sv8er8feamzr56rg', 'ntc_dd49mws3crc832mcn8a4y9zf', 'clm_bftwbnncj4ht33yay07y330jc0', 1799920243434, 1799920243503, 1799920243507, 'throttled', 400, 'provider_day_quota', NULL, NULL, 'sealpost-c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b-0', 'E_DAILY_LIMIT_EXCEEDED', 'cloudflare', NULL);

-- events: seq, outbox_id, from_status, to_status, cause, at, replay_batch, news, receipt_id, id_status, dated_at
INSERT INTO events VALUES (2, 'ntc_dcya601688x12x6x5p0gsjwb', 'processing', 'sent', 'accepted', 1799136000574, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (5, 'ntc_dcya601f6hcq8kwqjqac6pkc', 'sent', 'sent', 'delivery_bounced', 1799136000916, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (9, 'ntc_dcya6066fzw8yffnjaa8w3dv', 'sent', 'sent', 'delivery_bounced', 1799136001082, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (11, 'rpx_dd2yq40vca09hyc526phc6c2', 'enqueued', 'processing', 'claimed', 1799744400604, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (12, 'rpx_dd2yq420wrmqgvks8szdck5r', 'enqueued', 'processing', 'claimed', 1799744400628, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (13, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'enqueued', 'processing', 'claimed', 1799744400651, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (14, 'rpx_dd2yq40vca09hyc526phc6c2', 'processing', 'retry', 'security_error', 1799744400663, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (15, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'pending', 'processing', 'claimed', 1799744400673, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (16, 'rpx_dd2yq420wrmqgvks8szdck5r', 'processing', 'retry', 'security_error', 1799744400898, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (17, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'processing', 'retry', 'security_error', 1799744401152, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (18, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'processing', 'retry', 'security_error', 1799744401408, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (19, 'rpx_dd2yq40vca09hyc526phc6c2', 'retry', 'enqueued', 'published', 1799751601470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (20, 'rpx_dd2yq420wrmqgvks8szdck5r', 'retry', 'enqueued', 'published', 1799751601470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (21, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'retry', 'enqueued', 'published', 1799751601470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (22, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'retry', 'enqueued', 'published', 1799751601470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (23, 'rpx_dd2yq40vca09hyc526phc6c2', 'enqueued', 'processing', 'claimed', 1799751601573, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (24, 'rpx_dd2yq420wrmqgvks8szdck5r', 'enqueued', 'processing', 'claimed', 1799751601573, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (25, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'enqueued', 'processing', 'claimed', 1799751601573, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (26, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'enqueued', 'processing', 'claimed', 1799751601573, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (27, 'rpx_dd2yq40vca09hyc526phc6c2', 'processing', 'retry', 'security_error', 1799751602359, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (28, 'rpx_dd2yq420wrmqgvks8szdck5r', 'processing', 'retry', 'security_error', 1799751602359, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (29, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'processing', 'retry', 'security_error', 1799751602359, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (30, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'processing', 'retry', 'security_error', 1799751602359, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (31, 'rpx_dd2yq40vca09hyc526phc6c2', 'retry', 'enqueued', 'published', 1799758802405, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (32, 'rpx_dd2yq420wrmqgvks8szdck5r', 'retry', 'enqueued', 'published', 1799758802405, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (33, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'retry', 'enqueued', 'published', 1799758802405, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (34, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'retry', 'enqueued', 'published', 1799758802405, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (35, 'rpx_dd2yq40vca09hyc526phc6c2', 'enqueued', 'processing', 'claimed', 1799758802507, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (36, 'rpx_dd2yq420wrmqgvks8szdck5r', 'enqueued', 'processing', 'claimed', 1799758802507, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (37, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'enqueued', 'processing', 'claimed', 1799758802507, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (38, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'enqueued', 'processing', 'claimed', 1799758802507, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (39, 'rpx_dd2yq40vca09hyc526phc6c2', 'processing', 'retry', 'security_error', 1799758803293, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (40, 'rpx_dd2yq420wrmqgvks8szdck5r', 'processing', 'retry', 'security_error', 1799758803293, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (41, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'processing', 'retry', 'security_error', 1799758803293, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (42, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'processing', 'retry', 'security_error', 1799758803293, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (43, 'rpx_dd2yq40vca09hyc526phc6c2', 'retry', 'enqueued', 'published', 1799766003335, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (44, 'rpx_dd2yq420wrmqgvks8szdck5r', 'retry', 'enqueued', 'published', 1799766003335, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (45, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'retry', 'enqueued', 'published', 1799766003335, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (46, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'retry', 'enqueued', 'published', 1799766003335, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (47, 'rpx_dd2yq40vca09hyc526phc6c2', 'enqueued', 'processing', 'claimed', 1799766003437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (48, 'rpx_dd2yq420wrmqgvks8szdck5r', 'enqueued', 'processing', 'claimed', 1799766003437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (49, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'enqueued', 'processing', 'claimed', 1799766003437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (50, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'enqueued', 'processing', 'claimed', 1799766003437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (51, 'rpx_dd2yq40vca09hyc526phc6c2', 'processing', 'retry', 'security_error', 1799766004223, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (52, 'rpx_dd2yq420wrmqgvks8szdck5r', 'processing', 'retry', 'security_error', 1799766004223, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (53, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'processing', 'retry', 'security_error', 1799766004223, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (54, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'processing', 'retry', 'security_error', 1799766004223, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (55, 'rpx_dd2yq40vca09hyc526phc6c2', 'retry', 'enqueued', 'published', 1799773204274, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (56, 'rpx_dd2yq420wrmqgvks8szdck5r', 'retry', 'enqueued', 'published', 1799773204274, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (57, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'retry', 'enqueued', 'published', 1799773204274, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (58, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'retry', 'enqueued', 'published', 1799773204274, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (59, 'rpx_dd2yq40vca09hyc526phc6c2', 'enqueued', 'processing', 'claimed', 1799773204376, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (60, 'rpx_dd2yq420wrmqgvks8szdck5r', 'enqueued', 'processing', 'claimed', 1799773204376, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (61, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'enqueued', 'processing', 'claimed', 1799773204376, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (62, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'enqueued', 'processing', 'claimed', 1799773204376, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (63, 'rpx_dd2yq40vca09hyc526phc6c2', 'processing', 'dead_letter', 'security_error', 1799773205164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (64, 'rpx_dd2yq420wrmqgvks8szdck5r', 'processing', 'dead_letter', 'security_error', 1799773205164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (65, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'processing', 'dead_letter', 'security_error', 1799773205164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (66, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'processing', 'dead_letter', 'security_error', 1799773205164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (67, 'rpx_dd35r59szyamdh6rq5479hh1', NULL, 'pending', 'recorded', 1799773205205, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (68, 'rpx_dd2yq4186p3wqsspt08bqf1a', 'dead_letter', 'canceled', 'replaced_by_copy', 1799773205205, NULL, NULL, NULL, 'pending', 1799773205205);
INSERT INTO events VALUES (69, 'rpx_dd35r59szyamdh6rq5479hh1', 'pending', 'enqueued', 'published', 1799773205215, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (70, 'rpx_dd35r59szyamdh6rq5479hh1', 'enqueued', 'processing', 'claimed', 1799773205214, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (71, 'rpx_dd35r59szyamdh6rq5479hh1', 'processing', 'retry', 'security_error', 1799773205417, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (72, 'rpx_dd35r59szyamdh6rq5479hh1', 'retry', 'enqueued', 'published', 1799780405458, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (73, 'rpx_dd35r59szyamdh6rq5479hh1', 'enqueued', 'processing', 'claimed', 1799780405560, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (74, 'rpx_dd35r59szyamdh6rq5479hh1', 'processing', 'retry', 'security_error', 1799780405580, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (75, 'rpx_dd35r59szyamdh6rq5479hh1', 'retry', 'enqueued', 'published', 1799787605625, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (76, 'rpx_dd35r59szyamdh6rq5479hh1', 'enqueued', 'processing', 'claimed', 1799787605728, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (77, 'rpx_dd35r59szyamdh6rq5479hh1', 'processing', 'retry', 'security_error', 1799787605744, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (78, 'rpx_dd35r59szyamdh6rq5479hh1', 'retry', 'enqueued', 'published', 1799794805783, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (79, 'rpx_dd35r59szyamdh6rq5479hh1', 'enqueued', 'processing', 'claimed', 1799794805885, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (80, 'rpx_dd35r59szyamdh6rq5479hh1', 'processing', 'retry', 'security_error', 1799794805903, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (81, 'rpx_dd35r59szyamdh6rq5479hh1', 'retry', 'enqueued', 'published', 1799802005942, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (82, 'rpx_dd35r59szyamdh6rq5479hh1', 'enqueued', 'processing', 'claimed', 1799802006044, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (83, 'rpx_dd35r59szyamdh6rq5479hh1', 'processing', 'dead_letter', 'security_error', 1799802006061, NULL, NULL, NULL, 'dead_letter', NULL);
INSERT INTO events VALUES (84, 'ntc_dd3jy02zsv2xpspjvv8pesmg', 'enqueued', 'processing', 'claimed', 1799827200115, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (85, 'ntc_dd3jy02w526vmyrfj0t6r40p', 'enqueued', 'processing', 'claimed', 1799827200115, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (86, 'ntc_dd3jy0352fb071gs2y5m2by3', 'enqueued', 'processing', 'claimed', 1799827200115, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (87, 'ntc_dd3jy05w1n8vv019em51w5e2', 'enqueued', 'processing', 'claimed', 1799827200115, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (88, 'ntc_dd3jy02zsv2xpspjvv8pesmg', 'processing', 'retry', 'disconnected', 1799827200899, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (89, 'ntc_dd3jy02w526vmyrfj0t6r40p', 'processing', 'retry', 'disconnected', 1799827200899, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (90, 'ntc_dd3jy0352fb071gs2y5m2by3', 'processing', 'retry', 'disconnected', 1799827200899, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (91, 'ntc_dd3jy05w1n8vv019em51w5e2', 'processing', 'retry', 'disconnected', 1799827200899, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (92, 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'enqueued', 'processing', 'claimed', 1799827201138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (93, 'cmp_dd3jy0dzyfm7fcsbycydwk06', 'enqueued', 'processing', 'claimed', 1799827201138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (94, 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'processing', 'retry', 'disconnected', 1799827201157, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (95, 'cmp_dd3jy0dzyfm7fcsbycydwk06', 'processing', 'retry', 'disconnected', 1799827201157, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (96, 'rpt_dd4810134k87dxxpe4pdaqdw', NULL, 'shadowed', 'shadow_mode', 1799913600403, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (97, 'ntc_dd481021sgms6cw9k0yggdp8', 'pending', 'processing', 'claimed', 1799913600434, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (98, 'em_dd481069x0bq35yv3j1az9np', 'pending', 'processing', 'claimed', 1799913600455, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (99, 'ntc_dd481021sgms6cw9k0yggdp8', 'processing', 'sent', 'accepted', 1799913600460, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (100, 'em_dd481069x0bq35yv3j1az9np', 'processing', 'sent', 'accepted', 1799913600692, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (101, 'ntc_dd3jy02zsv2xpspjvv8pesmg', 'retry', 'enqueued', 'published', 1799913601206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (102, 'ntc_dd3jy02w526vmyrfj0t6r40p', 'retry', 'enqueued', 'published', 1799913601206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (103, 'ntc_dd3jy0352fb071gs2y5m2by3', 'retry', 'enqueued', 'published', 1799913601206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (104, 'ntc_dd3jy05w1n8vv019em51w5e2', 'retry', 'enqueued', 'published', 1799913601206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (105, 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'retry', 'enqueued', 'published', 1799913601206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (106, 'cmp_dd3jy0dzyfm7fcsbycydwk06', 'retry', 'enqueued', 'published', 1799913601206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (107, 'ntc_dd3jy02zsv2xpspjvv8pesmg', 'enqueued', 'processing', 'claimed', 1799913601310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (108, 'ntc_dd3jy02w526vmyrfj0t6r40p', 'enqueued', 'processing', 'claimed', 1799913601310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (109, 'ntc_dd3jy0352fb071gs2y5m2by3', 'enqueued', 'processing', 'claimed', 1799913601310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (110, 'ntc_dd3jy05w1n8vv019em51w5e2', 'enqueued', 'processing', 'claimed', 1799913601310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (111, 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'enqueued', 'processing', 'claimed', 1799913601310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (112, 'cmp_dd3jy0dzyfm7fcsbycydwk06', 'enqueued', 'processing', 'claimed', 1799913601310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (113, 'ntc_dd3jy02zsv2xpspjvv8pesmg', 'processing', 'unknown', 'provider_window_closed', 1799913601322, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (114, 'ntc_dd3jy02w526vmyrfj0t6r40p', 'processing', 'unknown', 'provider_window_closed', 1799913601322, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (115, 'ntc_dd3jy0352fb071gs2y5m2by3', 'processing', 'unknown', 'provider_window_closed', 1799913601322, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (116, 'ntc_dd3jy05w1n8vv019em51w5e2', 'processing', 'unknown', 'provider_window_closed', 1799913601322, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (117, 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'processing', 'unknown', 'provider_window_closed', 1799913601322, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (118, 'cmp_dd3jy0dzyfm7fcsbycydwk06', 'processing', 'unknown', 'provider_window_closed', 1799913601322, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (119, 'ntc_dcya601688x12x6x5p0gsjwb', 'sent', 'sent', 'delivered', 1799913601590, NULL, 'delivered', 'msg_3', NULL, 1799935201255);
INSERT INTO events VALUES (120, 'ntc_dcya601688x12x6x5p0gsjwb', 'sent', 'sent', 'delivery_delivered', 1799913601590, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (121, 'ntc_dd3jy02w526vmyrfj0t6r40p', 'unknown', 'sent', 'verdict_sent', 1799913601605, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (122, 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'unknown', 'sent', 'verdict_sent', 1799913601622, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (123, 'ntc_dd3jy0352fb071gs2y5m2by3', 'unknown', 'failed', 'verdict_not_sent', 1799913601635, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (124, 'ntc_dd4810fcxatr29qkdpzy2vc2', NULL, 'pending', 'sent_again', 1799913601643, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (125, 'ntc_dd3jy05w1n8vv019em51w5e2', 'unknown', 'unknown', 'sent_again', 1799913601643, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (126, 'ntc_dd4810fcxatr29qkdpzy2vc2', 'pending', 'enqueued', 'published', 1799913601664, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (127, 'ntc_dd4810fcxatr29qkdpzy2vc2', 'enqueued', 'processing', 'claimed', 1799913601766, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (128, 'ntc_dd4810fcxatr29qkdpzy2vc2', 'processing', 'sent', 'accepted', 1799913601786, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (129, 'ntc_dd4810b9h0z62ar035e0zyf2', 'pending', 'processing', 'claimed', 1799913601893, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (130, 'ntc_dd4810cbd4f40vzdhx4e9nqw', 'pending', 'processing', 'claimed', 1799913601905, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (131, 'ntc_dd4810fr9x355tcnwb8tfvzv', 'pending', 'processing', 'claimed', 1799913601920, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (132, 'ntc_dd4810cv4jmwjr6ds5zpsjw8', 'pending', 'processing', 'claimed', 1799913601932, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (133, 'ntc_dd4810b9h0z62ar035e0zyf2', 'processing', 'sent', 'accepted', 1799913602040, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (134, 'ntc_dd481093a1e47a0a8zjwg2fs', 'enqueued', 'processing', 'claimed', 1799913602046, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (135, 'ntc_dd4810bd6pd42a41z3t6jszn', 'enqueued', 'processing', 'claimed', 1799913602046, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (136, 'ntc_dd48108g212rqfztpmze80dk', 'enqueued', 'processing', 'claimed', 1799913602046, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (137, 'ntc_dd481083anhs9wknm5jhke4m', 'enqueued', 'processing', 'claimed', 1799913602046, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (138, 'ntc_dd4810dyc29h4g3wvwxm6vtq', 'enqueued', 'processing', 'claimed', 1799913602046, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (139, 'ntc_dd4810cbd4f40vzdhx4e9nqw', 'processing', 'sent', 'accepted', 1799913602298, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (140, 'ntc_dd4810cbd4f40vzdhx4e9nqw', 'sent', 'sent', 'delivery_scheduled', 1799913602412, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (141, 'ntc_dd4810fr9x355tcnwb8tfvzv', 'processing', 'sent', 'accepted', 1799913602549, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (142, 'ntc_dd4810fr9x355tcnwb8tfvzv', 'sent', 'sent', 'delivery_sent', 1799913602648, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (143, 'ntc_dd4810cv4jmwjr6ds5zpsjw8', 'processing', 'sent', 'accepted', 1799913602805, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (144, 'ntc_dd4810cv4jmwjr6ds5zpsjw8', 'sent', 'sent', 'delayed', 1799913602881, NULL, 'delayed', 'msg_6', NULL, 1799913602878);
INSERT INTO events VALUES (145, 'ntc_dd4810cv4jmwjr6ds5zpsjw8', 'sent', 'sent', 'delivery_delayed', 1799913602881, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (146, 'ntc_dd481093a1e47a0a8zjwg2fs', 'processing', 'sent', 'accepted', 1799913604080, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (147, 'ntc_dd4810bd6pd42a41z3t6jszn', 'processing', 'sent', 'accepted', 1799913604080, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (148, 'ntc_dd48108g212rqfztpmze80dk', 'processing', 'sent', 'accepted', 1799913604080, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (149, 'ntc_dd481083anhs9wknm5jhke4m', 'processing', 'sent', 'accepted', 1799913604080, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (150, 'ntc_dd4810dyc29h4g3wvwxm6vtq', 'processing', 'sent', 'accepted', 1799913604080, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (151, 'ntc_dd481093a1e47a0a8zjwg2fs', 'sent', 'sent', 'delivered', 1799913604185, NULL, 'delivered', 'msg_7', NULL, 1799913604183);
INSERT INTO events VALUES (152, 'ntc_dd481093a1e47a0a8zjwg2fs', 'sent', 'sent', 'delivery_delivered', 1799913604185, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (153, 'ntc_dd4810bd6pd42a41z3t6jszn', 'sent', 'sent', 'delivery_failed', 1799913604218, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (154, 'ntc_dd4810bd6pd42a41z3t6jszn', 'sent', 'sent', 'failed', 1799913604218, NULL, 'failed', 'msg_8', NULL, 1799913604215);
INSERT INTO events VALUES (155, 'ntc_dd48108g212rqfztpmze80dk', 'sent', 'sent', 'delivery_suppressed', 1799913604250, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (156, 'ntc_dd48108g212rqfztpmze80dk', 'sent', 'sent', 'suppressed', 1799913604250, NULL, 'suppressed', 'msg_9', NULL, 1799913604248);
INSERT INTO events VALUES (157, 'ntc_dd481083anhs9wknm5jhke4m', 'sent', 'sent', 'delivery_bounced', 1799913604288, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (158, 'ntc_dd481083anhs9wknm5jhke4m', 'sent', 'sent', 'permanent', 1799913604288, NULL, 'bounced', 'msg_10', NULL, 1799913604285);
INSERT INTO events VALUES (159, 'ntc_dd4810dyc29h4g3wvwxm6vtq', 'sent', 'sent', 'delivery_complained', 1799913604322, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (160, 'ntc_dd4810dyc29h4g3wvwxm6vtq', 'sent', 'sent', 'complained', 1799913604322, NULL, 'complained', 'msg_11', NULL, 1799913604320);
INSERT INTO events VALUES (161, 'ntc_dd48111x42zgmzcxhswcyz4a', 'pending', 'processing', 'claimed', 1799913604351, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (162, 'ntc_dd48111x42zgmzcxhswcyz4a', 'processing', 'suppressed', 'recipient_suppressed', 1799913604361, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (163, 'ntc_dd48116mmg9yc2sp5q1cye24', 'pending', 'processing', 'claimed', 1799913604506, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (164, 'ntc_dd48116mmg9yc2sp5q1cye24', 'processing', 'failed', 'validation_error', 1799913604533, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (165, 'ntc_dd48115r7e59bge3vc6t8e44', NULL, 'expired', 'window_missed', 1799913604622, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (166, 'ntc_dd481160j7tj24yvfem1fcv9', 'pending', 'canceled', 'canceled_by_producer', 1799913604643, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (167, 'ntc_dd48113wvrdgffewpd111c4j', NULL, 'external', 'backfilled', 1799913604652, 'old-system', NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (168, 'ntc_dd48111ptaeax7qenveja5s9', NULL, 'pending', 'recorded', 1799913604664, 'backlog', NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (169, 'ntc_dd48111ptaeax7qenveja5s9', 'pending', 'enqueued', 'published', 1799913964704, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (170, 'ntc_dd48111ptaeax7qenveja5s9', 'enqueued', 'processing', 'claimed', 1799913964806, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (171, 'ntc_dd48111agwzrmnf1fa6ja5we', 'enqueued', 'processing', 'claimed', 1799913964806, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (172, 'ntc_dd48111agwzrmnf1fa6ja5we', 'processing', 'dead_letter', 'letter_unreadable', 1799913964814, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (173, 'ntc_dd48111ptaeax7qenveja5s9', 'processing', 'sent', 'accepted', 1799913964823, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (174, 'ntc_dd483v5xchng2aw3mjsq194d', 'pending', 'processing', 'claimed', 1799913964910, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (175, 'ntc_dd483v5xchng2aw3mjsq194d', 'processing', 'sent', 'accepted', 1799913965081, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (176, 'rpt_dd483vfcyfqd61pd7hfteshv', 'enqueued', 'processing', 'claimed', 1799913965162, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (177, 'rpt_dd483vfcyfqd61pd7hfteshv', 'processing', 'sent', 'accepted', 1799913965281, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (178, 'rpt_dd483vdg16waqc81y9z0zysq', 'pending', 'processing', 'claimed', 1799913965403, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (179, 'rpt_dd483vdg16waqc81y9z0zysq', 'processing', 'unknown', 'disconnected', 1799913965537, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (180, 'drt_dd483v87pg71gq6mkq06befp', NULL, 'pending', 'held', 1799913965646, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (181, 'plg_dd483vbbd6a8vk4eyxzrrdz4', 'pending', 'processing', 'claimed', 1799913965683, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (182, 'plg_dd483vbbd6a8vk4eyxzrrdz4', 'processing', 'sent', 'accepted', 1799913965713, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (183, 'dec_dd483vfw07fkfr4yc84k2hn2', 'enqueued', 'processing', 'claimed', 1799913965741, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (184, 'inv_dd483vc5e4me7dq348mdc6mg', 'pending', 'processing', 'claimed', 1799913965755, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (185, 'dec_dd483vfw07fkfr4yc84k2hn2', 'processing', 'sent', 'accepted', 1799913965770, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (186, 'drv_dd483vbmp5zpvpzhcsgt1857', 'enqueued', 'processing', 'claimed', 1799913965774, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (187, 'inv_dd483vc5e4me7dq348mdc6mg', 'processing', 'sent', 'accepted', 1799913966020, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (188, 'drv_dd483vbmp5zpvpzhcsgt1857', 'processing', 'sent', 'accepted', 1799913966275, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (189, 'ntc_dd483vhwt19nps2e4gwtcy61', 'enqueued', 'processing', 'claimed', 1799913966346, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (190, 'ntc_dd483vhwt19nps2e4gwtcy61', 'processing', 'sent', 'accepted', 1799913966529, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (191, 'ntc_dd483vnd80ah3g5ra776vsgm', 'enqueued', 'processing', 'claimed', 1799913966655, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (192, 'ntc_dd483vnd80ah3g5ra776vsgm', 'processing', 'sent', 'accepted', 1799913966784, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (193, 'cmp_dd483vqfrw78fhjphe78cvre', 'enqueued', 'processing', 'claimed', 1799913966978, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (194, 'cmp_dd483vhg5q6x4ww9246g4jvv', 'enqueued', 'processing', 'claimed', 1799913966978, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (195, 'ann_dd483vk2axwrekfr02br2w0m', 'enqueued', 'processing', 'claimed', 1799913966978, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (196, 'rnw_dd483vpm77wdwm71vc3ck62m', 'enqueued', 'processing', 'claimed', 1799913966978, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (197, 'cmp_dd483vqfrw78fhjphe78cvre', 'processing', 'sent', 'accepted', 1799913967549, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (198, 'cmp_dd483vhg5q6x4ww9246g4jvv', 'processing', 'sent', 'accepted', 1799913967549, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (199, 'ann_dd483vk2axwrekfr02br2w0m', 'processing', 'sent', 'accepted', 1799913967549, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (200, 'rnw_dd483vpm77wdwm71vc3ck62m', 'processing', 'sent', 'accepted', 1799913967549, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (201, 'ann_dd483vk2axwrekfr02br2w0m', 'sent', 'sent', 'unsubscribed', 1799913967843, NULL, 'unsubscribed', NULL, NULL, NULL);
INSERT INTO events VALUES (202, 'ann_dd483vxa8myn2x9kgxqm6nc5', 'enqueued', 'processing', 'claimed', 1799913967974, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (203, 'ann_dd483vxa8myn2x9kgxqm6nc5', 'processing', 'suppressed', 'recipient_suppressed', 1799913967982, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (204, 'ann_dd483w6dgpatkvhb4p6rcaxw', 'pending', 'canceled', 'purged', 1799913968066, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (205, 'ntc_dd483w30rfkw5qgppck911rk', 'pending', 'processing', 'claimed', 1799913968100, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (206, 'em_dd483w0ak0ebbzgweey4p5zx', 'pending', 'processing', 'claimed', 1799913968119, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (207, 'ntc_dd483w30rfkw5qgppck911rk', 'processing', 'sent', 'accepted', 1799913968128, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (208, 'plg_dd483w0gjn7rpye8gbz31fjs', 'pending', 'processing', 'claimed', 1799913968143, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (209, 'drt_dd483w1gy86w8tqg330chas7', NULL, 'pending', 'held', 1799913968148, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (210, 'plg_dd483w0gjn7rpye8gbz31fjs', 'processing', 'sent', 'accepted', 1799913968167, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (211, 'inv_dd483w7awd1gzwxdhzqhr72q', 'enqueued', 'processing', 'claimed', 1799913968173, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (212, 'em_dd483w69jr314293ddadkrsv', 'enqueued', 'processing', 'claimed', 1799913968233, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (213, 'em_dd483w4z117w3kkxdejcypvp', 'enqueued', 'processing', 'claimed', 1799913968233, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (214, 'drv_dd483w3az3gr6v5wscjr3d9y', 'enqueued', 'processing', 'claimed', 1799913968233, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (215, 'em_dd483w0ak0ebbzgweey4p5zx', 'processing', 'sent', 'accepted', 1799913968379, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (216, 'inv_dd483w7awd1gzwxdhzqhr72q', 'processing', 'sent', 'accepted', 1799913968633, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (217, 'em_dd483w69jr314293ddadkrsv', 'processing', 'sent', 'accepted', 1799913969144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (218, 'em_dd483w4z117w3kkxdejcypvp', 'processing', 'sent', 'accepted', 1799913969144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (219, 'drv_dd483w3az3gr6v5wscjr3d9y', 'processing', 'sent', 'accepted', 1799913969144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (220, 'rnw_dd483w72x6zz85b3fxeq7q9a', 'enqueued', 'processing', 'claimed', 1799913969257, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (221, 'rnw_dd483w72x6zz85b3fxeq7q9a', 'processing', 'sent', 'accepted', 1799913969557, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (222, 'ntc_dd483wbd1kvdkahky5qsgtk5', 'pending', 'processing', 'claimed', 1799913969581, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (223, 'em_dd483w9cak1cfrha4zg3kbpr', 'pending', 'processing', 'claimed', 1799913969594, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (224, 'plg_dd483wa54ssfqswgdsnv42sr', 'pending', 'processing', 'claimed', 1799913969618, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (225, 'drt_dd483wevt0295878agzy1j3c', NULL, 'pending', 'held', 1799913969622, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (226, 'inv_dd483w81ypd6c1afzv3q779x', 'enqueued', 'processing', 'claimed', 1799913969643, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (227, 'em_dd483wfc63gcvsgktcmzpr75', 'enqueued', 'processing', 'claimed', 1799913969712, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (228, 'em_dd483w9ce1x5esga32ds8zvk', 'enqueued', 'processing', 'claimed', 1799913969712, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (229, 'drv_dd483w8380efcd15f3ykkqw0', 'enqueued', 'processing', 'claimed', 1799913969712, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (230, 'ntc_dd483wbd1kvdkahky5qsgtk5', 'processing', 'sent', 'accepted', 1799913969798, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (231, 'em_dd483w9cak1cfrha4zg3kbpr', 'processing', 'sent', 'accepted', 1799913970053, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (232, 'plg_dd483wa54ssfqswgdsnv42sr', 'processing', 'sent', 'accepted', 1799913970166, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (233, 'inv_dd483w81ypd6c1afzv3q779x', 'processing', 'sent', 'accepted', 1799913970308, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (234, 'em_dd483wfc63gcvsgktcmzpr75', 'processing', 'sent', 'accepted', 1799913970963, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (235, 'em_dd483w9ce1x5esga32ds8zvk', 'processing', 'sent', 'accepted', 1799913970963, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (236, 'drv_dd483w8380efcd15f3ykkqw0', 'processing', 'sent', 'accepted', 1799913970963, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (237, 'rnw_dd483w9vnkceeyd34edq1g1f', 'enqueued', 'processing', 'claimed', 1799913971081, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (238, 'rnw_dd483w9vnkceeyd34edq1g1f', 'processing', 'sent', 'accepted', 1799913971217, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (239, 'ntc_dd483wtzsgxy6hcjb5af7jt3', 'pending', 'processing', 'claimed', 1799913971342, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (240, 'em_dd483wzf8yzavfhm32ne04dz', 'pending', 'processing', 'claimed', 1799913971351, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (241, 'plg_dd483wx1a53fr8dgpc7jaef0', 'pending', 'processing', 'claimed', 1799913971379, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (242, 'drt_dd483wyrk5pxjve0nz81jkba', NULL, 'pending', 'held', 1799913971385, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (243, 'inv_dd483wvt1454f49eby90gtsp', 'pending', 'processing', 'claimed', 1799913971406, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (244, 'em_dd483wtt3cy2a7aejbwbncb2', 'enqueued', 'processing', 'claimed', 1799913971469, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (245, 'em_dd483wtt3jwwhem6y3nrqc4g', 'enqueued', 'processing', 'claimed', 1799913971469, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (246, 'drv_dd483ws0kmaqnakr79ycny4c', 'enqueued', 'processing', 'claimed', 1799913971469, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (247, 'em_dd483wzf8yzavfhm32ne04dz', 'processing', 'sent', 'accepted', 1799913971478, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (248, 'ntc_dd483wtzsgxy6hcjb5af7jt3', 'processing', 'sent', 'accepted', 1799913971728, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (249, 'inv_dd483wvt1454f49eby90gtsp', 'processing', 'sent', 'accepted', 1799913971983, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (250, 'plg_dd483wx1a53fr8dgpc7jaef0', 'processing', 'sent', 'accepted', 1799913972167, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (251, 'em_dd483wtt3cy2a7aejbwbncb2', 'processing', 'sent', 'accepted', 1799913972963, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (252, 'em_dd483wtt3jwwhem6y3nrqc4g', 'processing', 'sent', 'accepted', 1799913972963, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (253, 'drv_dd483ws0kmaqnakr79ycny4c', 'processing', 'sent', 'accepted', 1799913972963, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (254, 'rnw_dd483wxapfjmaqk3rcxacneb', 'enqueued', 'processing', 'claimed', 1799913973203, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (255, 'rnw_dd483wxapfjmaqk3rcxacneb', 'processing', 'sent', 'accepted', 1799913973224, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (256, 'plg_dd483xcrxja9wy4pqp6xq3qv', 'enqueued', 'processing', 'claimed', 1799913973334, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (257, 'em_dd483xdksrn09fcbbq10mnyk', 'pending', 'processing', 'claimed', 1799913973389, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (258, 'em_dd483xbjdfmz769vxgvrtj21', 'pending', 'processing', 'claimed', 1799913973420, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (259, 'em_dd483xfmx7b2740nbg6ffcw7', 'enqueued', 'processing', 'claimed', 1799913973437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (260, 'em_dd483xfg8fqt2mbq4xgr5g1d', 'enqueued', 'processing', 'claimed', 1799913973437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (261, 'em_dd483x85kxznckyn1cy7j4r7', 'enqueued', 'processing', 'claimed', 1799913973437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (262, 'em_dd483xd2qmpgbjvra29f0q9x', 'enqueued', 'processing', 'claimed', 1799913973437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (263, 'ntc_dd483xe2g33kq8knsy02yt34', 'pending', 'processing', 'claimed', 1799913973442, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (264, 'ntc_dd483x9yr5ge2kvhda1k7akg', NULL, 'pending', 'recorded', 1799913973459, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (265, 'ntc_dd483x9yr5ge2kvhda1k7akg', 'pending', 'enqueued', 'published', 1799913973469, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (266, 'ntc_dd483x9yr5ge2kvhda1k7akg', 'enqueued', 'processing', 'claimed', 1799913973468, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (267, 'rpx_dd483xezjn4yme3x1q3sza25', NULL, 'pending', 'recorded', 1799913973480, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (268, 'rpx_dd2yq420wrmqgvks8szdck5r', 'dead_letter', 'canceled', 'replaced_by_copy', 1799913973480, NULL, NULL, NULL, 'pending', 1799913973480);
INSERT INTO events VALUES (269, 'em_dd483xdksrn09fcbbq10mnyk', 'processing', 'sent', 'accepted', 1799913973481, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (270, 'rpx_dd483xezjn4yme3x1q3sza25', 'pending', 'processing', 'claimed', 1799913973490, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (271, 'em_dd483xbjdfmz769vxgvrtj21', 'processing', 'sent', 'accepted', 1799913973735, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (272, 'em_dd483xfmx7b2740nbg6ffcw7', 'processing', 'sent', 'accepted', 1799913973989, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (273, 'em_dd483xfg8fqt2mbq4xgr5g1d', 'processing', 'sent', 'accepted', 1799913973989, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (274, 'em_dd483x85kxznckyn1cy7j4r7', 'processing', 'sent', 'accepted', 1799913973989, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (275, 'em_dd483xd2qmpgbjvra29f0q9x', 'processing', 'sent', 'accepted', 1799913973989, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (276, 'plg_dd483xcrxja9wy4pqp6xq3qv', 'processing', 'sent', 'accepted', 1799913974169, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (277, 'ntc_dd483xe2g33kq8knsy02yt34', 'processing', 'sent', 'accepted', 1799913974244, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (278, 'ntc_dd483x9yr5ge2kvhda1k7akg', 'processing', 'sent', 'accepted', 1799913974504, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (279, 'rpx_dd483xezjn4yme3x1q3sza25', 'processing', 'sent', 'accepted', 1799913974754, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (280, 'em_dd483wzf8yzavfhm32ne04dz', 'sent', 'sent', 'delivered', 1799913974831, NULL, 'delivered', 'msg_14', NULL, 1799913974829);
INSERT INTO events VALUES (281, 'em_dd483wzf8yzavfhm32ne04dz', 'sent', 'sent', 'delivery_delivered', 1799913974831, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (282, 'em_dd483w9cak1cfrha4zg3kbpr', 'sent', 'sent', 'clicked', 1799913974846, NULL, 'clicked', 'msg_15', NULL, 1799913974844);
INSERT INTO events VALUES (283, 'em_dd483w9cak1cfrha4zg3kbpr', 'sent', 'sent', 'delivery_delivered', 1799913974846, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (284, 'rnw_dd483w9vnkceeyd34edq1g1f', 'sent', 'sent', 'clicked', 1799913974860, NULL, 'clicked', 'msg_16', NULL, 1799913974858);
INSERT INTO events VALUES (285, 'rnw_dd483w9vnkceeyd34edq1g1f', 'sent', 'sent', 'delivery_delivered', 1799913974860, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (286, 'rpt_dd483xg02w067sbtx349btfg', 'enqueued', 'processing', 'claimed', 1799913974982, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (287, 'rpt_dd483xg02w067sbtx349btfg', 'processing', 'unknown', 'disconnected', 1799913975390, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (288, 'rpt_dd483xs21cqym65wykvang0t', 'enqueued', 'processing', 'claimed', 1799913975624, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (289, 'rpt_dd483xs21cqym65wykvang0t', 'processing', 'unknown', 'disconnected', 1799913975645, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (290, 'rpt_dd483xvzs0ap7tzttvsa24ar', 'enqueued', 'processing', 'claimed', 1799913975826, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (291, 'rpt_dd483xvzs0ap7tzttvsa24ar', 'processing', 'unknown', 'disconnected', 1799913975900, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (292, 'rpt_dd483y1x86nrvfbp8e2t3ymm', NULL, 'pending', 'sent_again', 1799913976050, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (293, 'rpt_dd483xg02w067sbtx349btfg', 'unknown', 'unknown', 'sent_again', 1799913976050, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (294, 'rpt_dd483y1x86nrvfbp8e2t3ymm', 'pending', 'enqueued', 'published', 1799913976060, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (295, 'rpt_dd483y1x86nrvfbp8e2t3ymm', 'enqueued', 'processing', 'claimed', 1799913976161, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (296, 'rpt_dd483y1x86nrvfbp8e2t3ymm', 'processing', 'unknown', 'disconnected', 1799913976181, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (297, 'rpt_dd483y0qf39rzgjwsvcrj1bh', NULL, 'pending', 'sent_again', 1799913976245, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (298, 'rpt_dd483y1x86nrvfbp8e2t3ymm', 'unknown', 'unknown', 'sent_again', 1799913976245, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (299, 'rpt_dd483y0qf39rzgjwsvcrj1bh', 'pending', 'enqueued', 'published', 1799913976257, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (300, 'rpt_dd483y0qf39rzgjwsvcrj1bh', 'enqueued', 'processing', 'claimed', 1799913976359, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (301, 'rpt_dd483y0qf39rzgjwsvcrj1bh', 'processing', 'sent', 'accepted', 1799913976434, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (302, 'rpt_dd483y5qfarabbmne0nyaj0y', NULL, 'pending', 'sent_again', 1799913976578, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (303, 'rpt_dd483xs21cqym65wykvang0t', 'unknown', 'unknown', 'sent_again', 1799913976578, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (304, 'rpt_dd483y5qfarabbmne0nyaj0y', 'pending', 'enqueued', 'published', 1799913976583, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (305, 'rpt_dd483y5qfarabbmne0nyaj0y', 'enqueued', 'processing', 'claimed', 1799913976684, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (306, 'rpt_dd483y5qfarabbmne0nyaj0y', 'processing', 'failed', 'validation_error', 1799913976702, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (307, 'rpx_dd483y1a11r7schvtsfzxf27', NULL, 'pending', 'recorded', 1799913976771, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (308, 'rpx_dd35r59szyamdh6rq5479hh1', 'dead_letter', 'canceled', 'replaced_by_copy', 1799913976771, NULL, NULL, NULL, 'pending', 1799913976771);
INSERT INTO events VALUES (309, 'rpx_dd483y1a11r7schvtsfzxf27', 'pending', 'enqueued', 'published', 1799913976778, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (310, 'rpx_dd483y1a11r7schvtsfzxf27', 'enqueued', 'processing', 'claimed', 1799913976777, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (311, 'rpx_dd483y1a11r7schvtsfzxf27', 'processing', 'failed', 'validation_error', 1799913976902, NULL, NULL, NULL, 'failed', NULL);
INSERT INTO events VALUES (312, 'rpx_dd483y2f50e4wpz01gdn7yx2', NULL, 'pending', 'recorded', 1799913976964, NULL, NULL, NULL, NULL, 1799913976964);
INSERT INTO events VALUES (313, 'rpx_dd483y2f50e4wpz01gdn7yx2', 'pending', 'enqueued', 'published', 1799913976970, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (314, 'rpx_dd483y2f50e4wpz01gdn7yx2', 'enqueued', 'processing', 'claimed', 1799913976969, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (315, 'rpx_dd483y2f50e4wpz01gdn7yx2', 'processing', 'sent', 'accepted', 1799913977157, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (316, 'rpx_dd483y8qcwfv0xmvg6awhvwx', 'pending', 'processing', 'claimed', 1799913977204, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (317, 'rpx_dd483y8qcwfv0xmvg6awhvwx', 'processing', 'sent', 'accepted', 1799913977412, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (318, 'rpx_dd483yeyw2yn1tcmd24cn77v', 'pending', 'processing', 'claimed', 1799913977437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (319, 'rpx_dd483yeyw2yn1tcmd24cn77v', 'processing', 'sent', 'accepted', 1799913977667, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (320, 'rpx_dd483yb675yy66hd8n5z43ed', 'pending', 'suppressed', 'recipient_limit', 1799913977763, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (321, 'rpx_dd483yege2mq65aqee70sz0f', 'pending', 'processing', 'claimed', 1799913977788, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (322, 'rpx_dd483yege2mq65aqee70sz0f', 'processing', 'sent', 'accepted', 1799913977922, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (323, 'em_dd483yga4vs8qx4gs2cmayyc', 'pending', 'processing', 'claimed', 1799913978036, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (324, 'em_dd483yga4vs8qx4gs2cmayyc', 'processing', 'sent', 'accepted', 1799913978177, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (325, 'em_dd483yhc0nnghr6zkj0gq5mc', 'pending', 'processing', 'claimed', 1799913978269, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (326, 'em_dd483yhc0nnghr6zkj0gq5mc', 'processing', 'sent', 'accepted', 1799913978432, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (327, 'em_dd483yk6z0cbnym6jrssm9wh', 'pending', 'retry', 'app_limit', 1799913978489, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (328, 'ntc_dd483ygatwn18608r48650ge', 'pending', 'retry', 'app_limit', 1799913978512, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (329, 'ntc_dd483ygbewb85p1v1rqd53cj', 'pending', 'processing', 'claimed', 1799913978534, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (330, 'ntc_dd483ygbewb85p1v1rqd53cj', 'processing', 'sent', 'accepted', 1799913978686, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (331, 'ntc_dd483ygbewb85p1v1rqd53cj', 'sent', 'sent', 'delivered', 1799913978758, NULL, 'delivered', 'msg_17', NULL, 1799913978687);
INSERT INTO events VALUES (332, 'ntc_dd483ygbewb85p1v1rqd53cj', 'sent', 'sent', 'delivery_delivered', 1799913978758, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (333, 'cmp_dd483ynbcnkp5daf4wv8803n', 'pending', 'canceled', 'purged', 1799913978775, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (334, 'cmp_dd483ynbcnkp5daf4wv8803n', 'canceled', 'retry', 'retried_by_operator', 1799913978793, NULL, NULL, NULL, NULL, 1799913978793);
INSERT INTO events VALUES (335, 'rpt_dd483yg3kbq9ymvzq4hkhff6', 'pending', 'processing', 'claimed', 1799913978820, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (336, 'rpt_dd483yg3kbq9ymvzq4hkhff6', 'processing', 'unknown', 'disconnected', 1799913978888, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (337, 'ntc_dd483yrdwt20dthex43prjcg', 'pending', 'processing', 'claimed', 1799913979022, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (338, 'ntc_dd483yrdwt20dthex43prjcg', 'processing', 'sent', 'accepted', 1799913979087, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (339, 'ntc_dd483yrdwt20dthex43prjcg', 'sent', 'sent', 'delivery_bounced', 1799913979145, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (340, 'ntc_dd483yrdwt20dthex43prjcg', 'sent', 'sent', 'permanent', 1799913979145, NULL, 'bounced', 'msg_18', NULL, 1799913979143);
INSERT INTO events VALUES (341, 'ntc_dd483yy1ee5ppqg96cgaptgf', NULL, 'pending', 'recorded', 1799913979164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (342, 'ntc_dd483yy1ee5ppqg96cgaptgf', 'pending', 'enqueued', 'published', 1799913979172, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (343, 'ntc_dd483yy1ee5ppqg96cgaptgf', 'enqueued', 'processing', 'claimed', 1799913979171, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (344, 'ntc_dd483yy1ee5ppqg96cgaptgf', 'processing', 'sent', 'accepted', 1799913979347, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (345, 'ntc_dd483ytfyp661n597t17w40c', 'pending', 'processing', 'claimed', 1799913979386, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (346, 'ntc_dd483ytfyp661n597t17w40c', 'processing', 'sent', 'accepted', 1799913979597, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (347, 'ntc_dd483ytfyp661n597t17w40c', 'sent', 'sent', 'delivery_bounced', 1799913979618, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (348, 'ntc_dd483ytfyp661n597t17w40c', 'sent', 'sent', 'permanent', 1799913979618, NULL, 'bounced', 'msg_19', NULL, 1799913979617);
INSERT INTO events VALUES (349, 'ntc_dd483ywsppj8b1j3kmdhb69w', 'pending', 'processing', 'claimed', 1799913979642, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (350, 'ntc_dd483ywsppj8b1j3kmdhb69w', 'processing', 'sent', 'accepted', 1799913979852, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (351, 'ntc_dd483ywsppj8b1j3kmdhb69w', 'sent', 'sent', 'delivery_bounced', 1799913979871, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (352, 'ntc_dd483ywsppj8b1j3kmdhb69w', 'sent', 'sent', 'permanent', 1799913979871, NULL, 'bounced', 'msg_20', NULL, 1799913979869);
INSERT INTO events VALUES (353, 'ntc_dd483yrcezan8mydmavrp3ep', 'pending', 'processing', 'claimed', 1799913979896, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (354, 'ntc_dd483yrcezan8mydmavrp3ep', 'processing', 'sent', 'accepted', 1799913980107, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (355, 'ntc_dd483yrcezan8mydmavrp3ep', 'sent', 'sent', 'delivery_bounced', 1799913980125, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (356, 'ntc_dd483yrcezan8mydmavrp3ep', 'sent', 'sent', 'permanent', 1799913980125, NULL, 'bounced', 'msg_21', NULL, 1799913980123);
INSERT INTO events VALUES (357, 'ntc_dd483z4j9fxyer7sytxpwbnk', 'pending', 'processing', 'claimed', 1799913980149, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (358, 'ntc_dd483z4j9fxyer7sytxpwbnk', 'processing', 'sent', 'accepted', 1799913980362, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (359, 'ntc_dd483z4j9fxyer7sytxpwbnk', 'sent', 'sent', 'delivery_bounced', 1799913980378, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (360, 'ntc_dd483z4j9fxyer7sytxpwbnk', 'sent', 'sent', 'permanent', 1799913980378, NULL, 'bounced', 'msg_22', NULL, 1799913980377);
INSERT INTO events VALUES (361, 'ntc_dd483z6sb36hea9zd96rqgqx', 'pending', 'processing', 'claimed', 1799913980402, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (362, 'ntc_dd483z6sb36hea9zd96rqgqx', 'processing', 'sent', 'accepted', 1799913980617, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (363, 'ntc_dd483z6sb36hea9zd96rqgqx', 'sent', 'sent', 'delivery_bounced', 1799913980632, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (364, 'ntc_dd483z6sb36hea9zd96rqgqx', 'sent', 'sent', 'permanent', 1799913980632, NULL, 'bounced', 'msg_23', NULL, 1799913980631);
INSERT INTO events VALUES (365, 'ntc_dd483z0fn2hpr10pnkhvkm28', 'pending', 'processing', 'claimed', 1799913980655, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (366, 'ntc_dd483z0fn2hpr10pnkhvkm28', 'processing', 'sent', 'accepted', 1799913980873, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (367, 'ntc_dd483z0fn2hpr10pnkhvkm28', 'sent', 'sent', 'delivery_bounced', 1799913980990, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (368, 'ntc_dd483z0fn2hpr10pnkhvkm28', 'sent', 'sent', 'permanent', 1799913980990, NULL, 'bounced', 'msg_24', NULL, 1799913980988);
INSERT INTO events VALUES (369, 'ntc_dd483z924rxn44ykpdby9aem', 'pending', 'processing', 'claimed', 1799913981017, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (370, 'ntc_dd483z924rxn44ykpdby9aem', 'processing', 'sent', 'accepted', 1799913981127, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (371, 'ntc_dd483z924rxn44ykpdby9aem', 'sent', 'sent', 'delivery_bounced', 1799913981144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (372, 'ntc_dd483z924rxn44ykpdby9aem', 'sent', 'sent', 'permanent', 1799913981144, NULL, 'bounced', 'msg_25', NULL, 1799913981142);
INSERT INTO events VALUES (373, 'ntc_dd483za1m2n3qs9te1accn97', 'pending', 'processing', 'claimed', 1799913981168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (374, 'ntc_dd483za1m2n3qs9te1accn97', 'processing', 'sent', 'accepted', 1799913981382, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (375, 'ntc_dd483za1m2n3qs9te1accn97', 'sent', 'sent', 'delivery_bounced', 1799913981398, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (376, 'ntc_dd483za1m2n3qs9te1accn97', 'sent', 'sent', 'permanent', 1799913981398, NULL, 'bounced', 'msg_26', NULL, 1799913981397);
INSERT INTO events VALUES (377, 'ntc_dd483zd749png96ke82rdcve', 'pending', 'processing', 'claimed', 1799913981426, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (378, 'ntc_dd483zd749png96ke82rdcve', 'processing', 'sent', 'accepted', 1799913981637, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (379, 'ntc_dd483zd749png96ke82rdcve', 'sent', 'sent', 'delivery_bounced', 1799913981653, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (380, 'ntc_dd483zd749png96ke82rdcve', 'sent', 'sent', 'permanent', 1799913981653, NULL, 'bounced', 'msg_27', NULL, 1799913981652);
INSERT INTO events VALUES (381, 'ntc_dd483z8yzfv9fvvwq0rhph5n', 'pending', 'processing', 'claimed', 1799913981677, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (382, 'ntc_dd483z8yzfv9fvvwq0rhph5n', 'processing', 'sent', 'accepted', 1799913981892, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (383, 'ntc_dd483z8yzfv9fvvwq0rhph5n', 'sent', 'sent', 'delivery_bounced', 1799913981909, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (384, 'ntc_dd483z8yzfv9fvvwq0rhph5n', 'sent', 'sent', 'permanent', 1799913981909, NULL, 'bounced', 'msg_28', NULL, 1799913981907);
INSERT INTO events VALUES (385, 'plg_dd483zbdmyksadyghxvbky9z', 'pending', 'processing', 'claimed', 1799913981933, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (386, 'plg_dd483zbdmyksadyghxvbky9z', 'processing', 'sent', 'accepted', 1799913981952, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (387, 'plg_dd483zbdmyksadyghxvbky9z', 'sent', 'sent', 'delayed', 1799913982056, NULL, 'delayed', 'msg_29', NULL, 1799913982054);
INSERT INTO events VALUES (388, 'plg_dd483zbdmyksadyghxvbky9z', 'sent', 'sent', 'delivery_delayed', 1799913982056, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (389, 'plg_dd483zpfj33h7hvz8531bvd8', 'pending', 'processing', 'claimed', 1799913982070, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (390, 'plg_dd483zpfj33h7hvz8531bvd8', 'processing', 'sent', 'accepted', 1799913983952, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (391, 'plg_dd483zpfj33h7hvz8531bvd8', 'sent', 'sent', 'delayed', 1799913983995, NULL, 'delayed', 'msg_30', NULL, 1799913983994);
INSERT INTO events VALUES (392, 'plg_dd483zpfj33h7hvz8531bvd8', 'sent', 'sent', 'delivery_delayed', 1799913983995, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (393, 'plg_dd48407gyvpk92jar58yvtjv', 'pending', 'processing', 'claimed', 1799913984009, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (394, 'plg_dd48407gyvpk92jar58yvtjv', 'processing', 'sent', 'accepted', 1799913985954, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (395, 'plg_dd48407gyvpk92jar58yvtjv', 'sent', 'sent', 'delayed', 1799913986057, NULL, 'delayed', 'msg_31', NULL, 1799913986055);
INSERT INTO events VALUES (396, 'plg_dd48407gyvpk92jar58yvtjv', 'sent', 'sent', 'delivery_delayed', 1799913986057, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (397, 'ntc_dd4840k2a8ajhxwccd5caw6d', 'pending', 'pending', 'committed', 1799913326061, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (398, 'ntc_dd4840k2a8ajhxwccd5caw6d', 'pending', 'pending', 'handed_over_late', 1799913986064, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (399, 'ntc_dd4840k2a8ajhxwccd5caw6d', 'pending', 'processing', 'claimed', 1799913986075, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (400, 'ntc_dd4840k2a8ajhxwccd5caw6d', 'processing', 'sent', 'accepted', 1799913986102, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (401, 'ntc_dd4840n3nbw8qv348jsk8dyh', 'pending', 'pending', 'reply_to_left_out', 1799913986189, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (402, 'ntc_dd4840n3nbw8qv348jsk8dyh', 'pending', 'processing', 'claimed', 1799913986196, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (403, 'ntc_dd4840n3nbw8qv348jsk8dyh', 'processing', 'sent', 'accepted', 1799913986357, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (404, 'drt_dd483v87pg71gq6mkq06befp', 'pending', 'enqueued', 'published', 1799914166446, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (405, 'drt_dd483w1gy86w8tqg330chas7', 'pending', 'enqueued', 'published', 1799914166446, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (406, 'drt_dd483wevt0295878agzy1j3c', 'pending', 'enqueued', 'published', 1799914166446, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (407, 'drt_dd483wyrk5pxjve0nz81jkba', 'pending', 'enqueued', 'published', 1799914166446, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (408, 'rpx_dd485dk9n5bttny2m3zbgtwf', NULL, 'expired', 'window_missed', 1799914166499, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (409, 'rpx_dd485dmytp0pftch8skz2ty8', NULL, 'expired', 'window_missed', 1799914166499, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (410, 'rpx_dd485dj220b20jea5y5hvjgs', NULL, 'expired', 'window_missed', 1799914166499, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (411, 'drt_dd483v87pg71gq6mkq06befp', 'enqueued', 'processing', 'claimed', 1799914346547, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (412, 'drt_dd483w1gy86w8tqg330chas7', 'enqueued', 'processing', 'claimed', 1799914346547, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (413, 'drt_dd483wevt0295878agzy1j3c', 'enqueued', 'processing', 'claimed', 1799914346547, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (414, 'drt_dd483wyrk5pxjve0nz81jkba', 'enqueued', 'processing', 'claimed', 1799914346547, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (415, 'drt_dd483v87pg71gq6mkq06befp', 'processing', 'retry', 'held', 1799914346569, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (416, 'drt_dd483w1gy86w8tqg330chas7', 'processing', 'retry', 'held', 1799914346569, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (417, 'drt_dd483wevt0295878agzy1j3c', 'processing', 'retry', 'held', 1799914346569, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (418, 'drt_dd483wyrk5pxjve0nz81jkba', 'processing', 'retry', 'held', 1799914346569, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (419, 'ntc_dd4879tmtmdzey10n9baaqt7', 'enqueued', 'processing', 'claimed', 1799914407171, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (420, 'ntc_dd4879tmtmdzey10n9baaqt7', 'processing', 'failed', 'recipient_unknown', 1799914407307, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (421, 'ntc_dd4879wjhagwn1jwqyy6yj9t', 'enqueued', 'processing', 'claimed', 1799914407513, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (422, 'ntc_dd4879wjhagwn1jwqyy6yj9t', 'processing', 'failed', 'refused_by_server', 1799914407640, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (423, 'ntc_dd487a6yhsnj9dpnkgs4x7kv', 'pending', 'processing', 'claimed', 1799914408588, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (424, 'ntc_dd487a6yhsnj9dpnkgs4x7kv', 'processing', 'failed', 'invalid_parameter', 1799914408628, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (425, 'ntc_dd487aawa25wqrf8hrvgqkkh', 'pending', 'processing', 'claimed', 1799914409149, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (426, 'ntc_dd487aawa25wqrf8hrvgqkkh', 'processing', 'sent', 'accepted', 1799914409189, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (427, 'rpt_dd487aaxsvnzgknvdrj895pc', NULL, 'expired', 'window_missed', 1799914409294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (428, 'rpt_dd487aeycjpk0hcanbvezxzw', 'enqueued', 'processing', 'claimed', 1799914649432, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (429, 'rpt_dd487a9z5c5838fmvga844rm', 'enqueued', 'processing', 'claimed', 1799914649432, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (430, 'rpt_dd487aeycjpk0hcanbvezxzw', 'processing', 'expired', 'window_missed', 1799914649440, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (431, 'rpt_dd487a9z5c5838fmvga844rm', 'processing', 'expired', 'window_missed', 1799914649440, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (432, 'rpt_dd48ak8aa6r0xa521ecy858p', 'enqueued', 'processing', 'claimed', 1799914829776, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (433, 'rpt_dd48ak8aa6r0xa521ecy858p', 'processing', 'sent', 'accepted', 1799914829795, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (434, 'ntc_dd48ak9j9t980cvc2x26ss89', 'pending', 'processing', 'claimed', 1799914829907, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (435, 'ntc_dd48ak9j9t980cvc2x26ss89', 'processing', 'failed', 'domain_not_verified', 1799914829997, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (436, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'pending', 'processing', 'claimed', 1799915310543, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (437, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'processing', 'retry', 'paused', 1799915310585, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (438, 'ntc_dd48nvn7132c31pff5fjkex3', 'enqueued', 'processing', 'claimed', 1799916270791, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (439, 'ntc_dd48nvn7132c31pff5fjkex3', 'processing', 'failed', 'validation_error', 1799916270810, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (440, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'retry', 'retry', 'pause_lifted', 1799916270815, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (441, 'ntc_dd48c0qktp6je296jkp6b8v3', 'enqueued', 'processing', 'claimed', 1799916270925, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (442, 'ntc_dd48c0g1pb0vswvr2njs7hhg', 'enqueued', 'processing', 'claimed', 1799916270925, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (443, 'ntc_dd48c0p370g8n5ky9a493kdz', 'enqueued', 'processing', 'claimed', 1799916270925, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (444, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'retry', 'processing', 'claimed', 1799916270925, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (445, 'ntc_dd48c0qktp6je296jkp6b8v3', 'processing', 'retry', 'quota_backlog', 1799916270933, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (446, 'ntc_dd48c0g1pb0vswvr2njs7hhg', 'processing', 'retry', 'quota_backlog', 1799916270933, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (447, 'ntc_dd48c0p370g8n5ky9a493kdz', 'processing', 'retry', 'quota_backlog', 1799916270933, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (448, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'processing', 'retry', 'quota_backlog', 1799916270933, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (449, 'inv_dd48nvrx2jgk610wpdqmassb', 'enqueued', 'processing', 'claimed', 1799916271562, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (450, 'inv_dd48nvrx2jgk610wpdqmassb', 'processing', 'retry', 'paused', 1799916271574, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (451, 'ntc_dd48c0qktp6je296jkp6b8v3', 'retry', 'retry', 'released', 1799919871619, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (452, 'ntc_dd48c0g1pb0vswvr2njs7hhg', 'retry', 'retry', 'released', 1799919871619, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (453, 'ntc_dd48c0p370g8n5ky9a493kdz', 'retry', 'retry', 'released', 1799919871619, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (454, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'retry', 'retry', 'released', 1799919871619, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (455, 'ntc_dd48c0qktp6je296jkp6b8v3', 'retry', 'enqueued', 'published', 1799919871641, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (456, 'ntc_dd48c0g1pb0vswvr2njs7hhg', 'retry', 'enqueued', 'published', 1799919871641, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (457, 'ntc_dd48c0p370g8n5ky9a493kdz', 'retry', 'enqueued', 'published', 1799919871641, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (458, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'retry', 'enqueued', 'published', 1799919871641, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (459, 'ntc_dd48c0qktp6je296jkp6b8v3', 'enqueued', 'processing', 'claimed', 1799919871737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (460, 'ntc_dd48c0g1pb0vswvr2njs7hhg', 'enqueued', 'processing', 'claimed', 1799919871737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (461, 'ntc_dd48c0p370g8n5ky9a493kdz', 'enqueued', 'processing', 'claimed', 1799919871737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (462, 'ntc_dd48ebhpfrfaqp0szwv29vfc', 'enqueued', 'processing', 'claimed', 1799919871737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (463, 'ntc_dd48nvrvt7esf40wmpfah38e', 'enqueued', 'processing', 'claimed', 1799919871737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (464, 'cmp_dd48nvx4m6zhd3q68jnfvnt8', 'enqueued', 'processing', 'claimed', 1799919871737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (465, 'cmp_dd48nvrpxgxbhp5136kqjpm0', 'enqueued', 'processing', 'claimed', 1799919871737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (466, 'ntc_dd49j02z0m4hdbq7x8am2bgj', 'pending', 'processing', 'claimed', 1799919872249, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (467, 'ntc_dd49j02d7gdbgcq8g81zm69y', 'pending', 'processing', 'claimed', 1799919872275, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (468, 'ntc_dd49j02z0m4hdbq7x8am2bgj', 'processing', 'retry', 'disconnected', 1799919873295, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (469, 'ntc_dd49j02d7gdbgcq8g81zm69y', 'processing', 'retry', 'security_error', 1799919873548, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (470, 'em_dd49j0fad4zefgn1qaac7pb1', 'enqueued', 'processing', 'claimed', 1799919873599, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (471, 'em_dd49j0fad4zefgn1qaac7pb1', 'processing', 'retry', 'internal_server_error', 1799919873804, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (472, 'rpt_dd49j0fws9xa908th1r808d8', 'enqueued', 'processing', 'claimed', 1799919873838, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (473, 'rpt_dd49j0fws9xa908th1r808d8', 'processing', 'retry', 'paused', 1799919874003, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (474, 'rpt_dd49mtjbae561cecx4ee582y', NULL, 'pending', 'sent_again', 1799920234696, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (475, 'rpt_dd483xvzs0ap7tzttvsa24ar', 'unknown', 'unknown', 'sent_again', 1799920234696, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (476, 'rpx_dd49mtp0z8km586r6hy4secw', NULL, 'pending', 'recorded', 1799920234710, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (477, 'rpx_dd2yq46vv9a235qp9k7cb64t', 'dead_letter', 'canceled', 'replaced_by_copy', 1799920234710, NULL, NULL, NULL, 'pending', 1799920234710);
INSERT INTO events VALUES (478, 'ntc_dd49mtnd47ez6cgc16r24x76', 'enqueued', 'processing', 'claimed', 1799920234851, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (479, 'ntc_dd49mtth9pag05ss6pgd009t', 'pending', 'processing', 'claimed', 1799920235311, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (480, 'ntc_dd49mty5rwzxnhs8hacd0n31', 'pending', 'processing', 'claimed', 1799920235862, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (481, 'ntc_dd49mty5rwzxnhs8hacd0n31', 'processing', 'retry', 'deferred_by_server', 1799920236011, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (482, 'ntc_dd49mv0te0fpmvzj20xhqwma', 'pending', 'processing', 'claimed', 1799920236113, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (483, 'ntc_dd49mv0te0fpmvzj20xhqwma', 'processing', 'retry', 'refusal_unexplained', 1799920236258, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (484, 'ntc_dd49mv0te0fpmvzj20xhqwma', 'retry', 'retry', 'request_given_up', 1799920236258, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (485, 'ntc_dd49mv3fe5f70ty01t8kxf0v', 'pending', 'processing', 'claimed', 1799920236350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (486, 'ntc_dd49mv3fe5f70ty01t8kxf0v', 'processing', 'retry', 'refusal_unexplained', 1799920236514, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (487, 'ntc_dd49mv3fe5f70ty01t8kxf0v', 'retry', 'retry', 'request_given_up', 1799920236514, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (488, 'ntc_dd49mvb88ec69kt5gqyy2nz7', 'pending', 'processing', 'claimed', 1799920237407, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (489, 'ntc_dd49mvb88ec69kt5gqyy2nz7', 'processing', 'sent', 'accepted', 1799920237436, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (490, 'ntc_dd49mvephep83qxw79ydjgn4', 'pending', 'processing', 'claimed', 1799920237546, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (491, 'ntc_dd49mvephep83qxw79ydjgn4', 'processing', 'retry', 'paced', 1799920237557, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (492, 'ntc_dd49mva6ek406aysa2ttfqbg', 'pending', 'processing', 'claimed', 1799920237673, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (493, 'ntc_dd49mva6ek406aysa2ttfqbg', 'processing', 'retry', 'paced', 1799920237683, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (494, 'ntc_dd49mvprb6cdyhntyzcz0aqb', 'pending', 'processing', 'claimed', 1799920238196, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (495, 'ntc_dd49mvprb6cdyhntyzcz0aqb', 'processing', 'retry', 'provider_rate_limited', 1799920238239, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (496, 'rpx_dd49mw9f3zsghks1en08b95y', 'pending', 'processing', 'claimed', 1799920241128, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (497, 'rpx_dd49mw9f3zsghks1en08b95y', 'processing', 'retry', 'refusal_unexplained', 1799920241166, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (498, 'rpx_dd49mw9f3zsghks1en08b95y', 'retry', 'retry', 'request_given_up', 1799920241166, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (499, 'rpx_dd49mwak83anah6hee1j6dsj', 'pending', 'processing', 'claimed', 1799920241265, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (500, 'rpx_dd49mwak83anah6hee1j6dsj', 'processing', 'retry', 'refusal_unexplained', 1799920241419, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (501, 'rpx_dd49mwak83anah6hee1j6dsj', 'retry', 'retry', 'request_given_up', 1799920241419, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (502, 'rpx_dd49mw8c011y7semc4j4frzz', 'pending', 'processing', 'claimed', 1799920241492, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (503, 'rpx_dd49mw8c011y7semc4j4frzz', 'processing', 'retry', 'refusal_unexplained', 1799920241674, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (504, 'rpx_dd49mw8c011y7semc4j4frzz', 'retry', 'retry', 'request_given_up', 1799920241674, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (505, 'ntc_dd49mwk894b9g9jjzvp5z333', 'pending', 'processing', 'claimed', 1799920242121, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (506, 'ntc_dd49mwk894b9g9jjzvp5z333', 'processing', 'retry', 'provider_down', 1799920242161, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (507, 'ntc_dd49mwk894b9g9jjzvp5z333', 'retry', 'retry', 'request_given_up', 1799920242161, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (508, 'ntc_dd49mwk894b9g9jjzvp5z333', 'retry', 'processing', 'claimed', 1799920243234, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (509, 'ntc_dd49mwk894b9g9jjzvp5z333', 'processing', 'sent', 'accepted', 1799920243251, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (510, 'ntc_dd49mws3crc832mcn8a4y9zf', 'enqueued', 'processing', 'claimed', 1799920243427, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (511, 'ntc_dd49mws3crc832mcn8a4y9zf', 'processing', 'retry', 'provider_down', 1799920243507, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (512, 'ntc_dd49mws3crc832mcn8a4y9zf', 'retry', 'retry', 'request_given_up', 1799920243507, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (513, 'ntc_dd49mwvnth7x7n3mb1fkxv92', 'enqueued', 'processing', 'claimed', 1799920243652, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (514, 'ntc_dd49mwvnth7x7n3mb1fkxv92', 'processing', 'retry', 'provider_down', 1799920243662, NULL, NULL, NULL, NULL, NULL);

-- suppressions: recipient_hash, family, reason, until, lifted_at, created_at, fact_at, news_at, outbox_id, spares_from, complained_about, grounds
INSERT INTO suppressions VALUES ('0611a1d7e1db92523094d3f8b786b4e5ee443326221d8d3c25e88aab54552763', '*', 'bounced', 1800518780125, NULL, 1799913980125, 1799913980123, NULL, 'ntc_dd483yrcezan8mydmavrp3ep', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'complained', NULL, NULL, 1799913604322, 1799913604320, 1799913604320, 'ntc_dd4810dyc29h4g3wvwxm6vtq', 0, 'notice', NULL);
INSERT INTO suppressions VALUES ('1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', '*', 'bounced', NULL, NULL, 1799913981909, 1799913981907, 1799913981907, 'ntc_dd483z8yzfv9fvvwq0rhph5n', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('278616d79f9a8c643e318c63cb01f425964fcbb9165b36aaa96713fd2c52cd72', '*', 'bounced', NULL, NULL, 1799913968086, 1799913968086, NULL, NULL, NULL, NULL, '{"former-provider bounced":["bounced",null,null]}');
INSERT INTO suppressions VALUES ('2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'manual', 1802505604476, 1799913604486, 1799913604478, 1799913604478, NULL, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('2e48b14e508cfaceb3073fa02e1ea9d6c1ec76e7458facb4885aa7b68f332a15', '*', 'bounced', NULL, NULL, 1799913979618, 1799913979617, 1799913979617, 'ntc_dd483ytfyp661n597t17w40c', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('965d92d20c251812b2cf072b378b32044bdb3ee9aad8df02300caebbac5656a0', '*', 'bounced', 1799740800916, NULL, 1799136000916, 1799136000913, NULL, 'ntc_dcya601f6hcq8kwqjqac6pkc', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9b671474051f3cabf883baf0a4ac7fa0d5a16ed35db7df0bf772d33ff88beeb1', '*', 'bounced', NULL, NULL, 1799913979871, 1799913979869, 1799913979869, 'ntc_dd483ywsppj8b1j3kmdhb69w', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'manual', 1802505604470, NULL, 1799913604472, 1799913604472, NULL, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('b94c147a4273809848ea904661c546daf9efc7f47c0b2f257ed0e5f3266483b7', '*', 'bounced', 1800518780378, NULL, 1799913980378, 1799913980377, NULL, 'ntc_dd483z4j9fxyer7sytxpwbnk', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'unsubscribed', NULL, NULL, 1799913967843, 1799913967843, NULL, 'ann_dd483vk2axwrekfr02br2w0m', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'bounced', NULL, NULL, 1799913604288, 1799913604285, 1799913604285, 'ntc_dd481083anhs9wknm5jhke4m', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', '*', 'bounced', NULL, NULL, 1799914407307, 1799914407307, 1799914407307, 'ntc_dd4879tmtmdzey10n9baaqt7', NULL, NULL, NULL);

-- pauses: scope, reason, until, strikes, probe_token, created_at, set_by, outbox_id, mail_probes_at, mail_failed_at, credentials_hash, earlier_reason
INSERT INTO pauses VALUES ('*', 'maintenance', 1799927444198, 1, NULL, 1799920244206, 'operator', NULL, NULL, NULL, NULL, NULL);
INSERT INTO pauses VALUES ('invitation', 'wrong_content', 1799934271416, 1, NULL, 1799916271424, 'operator', NULL, NULL, NULL, NULL, NULL);
INSERT INTO pauses VALUES ('provider:cloudflare', 'provider_day_quota', 1799920543507, 1, NULL, 1799920243507, 'system', 'ntc_dd49mws3crc832mcn8a4y9zf', 1799920663507, 1799920243507, 'bb537c21c2b4de9dcaf94ac636d73e0211ccc30b728eb720892d5d876e40a9bc', NULL);
INSERT INTO pauses VALUES ('provider:resend', 'invalid_api_key', 1799920302161, 1, NULL, 1799920242161, 'system', 'ntc_dd49mwk894b9g9jjzvp5z333', 1799920422157, 1799920242161, 'bb537c21c2b4de9dcaf94ac636d73e0211ccc30b728eb720892d5d876e40a9bc', NULL);
INSERT INTO pauses VALUES ('report', 'domain_not_verified', 1799920235862, 0, NULL, 1799919874003, 'system', 'rpt_dd49j0fws9xa908th1r808d8', 1799920054002, 1799919874003, 'bb537c21c2b4de9dcaf94ac636d73e0211ccc30b728eb720892d5d876e40a9bc', NULL);
INSERT INTO pauses VALUES ('report_test', 'refusal_unexplained', 1799920301674, 1, NULL, 1799920241674, 'system', 'rpx_dd49mw8c011y7semc4j4frzz', 1799920421673, 1799920241674, 'fcefa97286e18a446e73d0bc89071824d5fb78b56e12af9068357c58da353c07', NULL);

-- pace: name, next_free_at, next_call_at
INSERT INTO pace VALUES ('bulk-gives-way:resend', 1799920241736, NULL);
INSERT INTO pace VALUES ('cloudflare', 1799920243758, NULL);
INSERT INTO pace VALUES ('domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', 1799920243703, 1799920243703);
INSERT INTO pace VALUES ('domain:e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', 1799920297426, 1799920297426);
INSERT INTO pace VALUES ('resend', 1799920242409, NULL);
INSERT INTO pace VALUES ('smtp', 1799920236663, NULL);

-- parking: hash, source, reason, body, body_bytes, times, first_seen_at, last_seen_at, origin, state, closed_at
INSERT INTO parking VALUES ('b27bf8ee8583b1df6dad1191d7d4f3d98248a6ed787a1f8e8788721c4ea3133b', 'receipts', 'receipt_time_invalid', '', 239, 1, 1799827201258, 1799827201258, 'msg_3', 'replayed', 1799913601588);
INSERT INTO parking VALUES ('row-ntc_dd48111agwzrmnf1fa6ja5we', 'outbox', 'letter_unreadable', '', 0, 1, 1799913964814, 1799913964814, 'ntc_dd48111agwzrmnf1fa6ja5we', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-refused', 'letterbox', 'address_at_missing', '', 0, 1, 1799913966585, 1799913966585, 'letter-refused', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-discarded', 'letterbox', 'address_at_missing', '', 0, 1, 1799913966601, 1799913966601, 'letter-discarded', 'discarded', 1799913966628);
INSERT INTO parking VALUES ('box-letter-mended', 'letterbox', 'address_at_missing', '', 0, 1, 1799913966618, 1799913966618, 'letter-mended', 'replayed', 1799913966647);
INSERT INTO parking VALUES ('7edb72264a9479687ade70a6ca84e217b4df6ab97262b0fe472b1944db25406f', 'queue', 'envelope_unreadable', 'no envelope', 11, 1, 1799913966758, 1799913966758, NULL, 'parked', NULL);
INSERT INTO parking VALUES ('33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'queue', 'envelope_kind_unknown', '', 29, 1, 1799913966758, 1799913966758, NULL, 'discarded', 1799913966784);
INSERT INTO parking VALUES ('61eea00479a359c9258db7433bf40da2bab8916ae0770ccee909e3db0c97245c', 'receipts', 'receipt_type_unknown', '{"type":"email.of_a_new_kind","created_at":"2027-01-14T08:06:06.800Z","data":{"email_id":"b4f1cd7b-e58b-4c9f-b31a-64e1812863e1","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd4810b9h0z62ar035e0zyf2"}}}', 233, 1, 1799913966803, 1799913966803, 'msg_12', 'parked', NULL);
INSERT INTO parking VALUES ('f6db0ea5b1330a1d47780014196b148682647750cc0f50e99597f09042bf5a7c', 'receipts', 'receipt_time_invalid', '{"type":"email.delivered","created_at":"2027-01-15T14:06:06.811Z","data":{"email_id":"b4f1cd7b-e58b-4c9f-b31a-64e1812863e1","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd4810b9h0z62ar035e0zyf2"}}}', 229, 1, 1799913966813, 1799913966813, 'msg_13', 'parked', NULL);

-- relay_health: id, last_tick_at, published, settled, remaining, broker_error, counts_after, counts_until, counts_due_at, judged_at, last_sent, last_delivered, own_tick_at
INSERT INTO relay_health VALUES (1, 1799919871647, 7, 0, 0, NULL, '', NULL, 1800000001215, 1799919871647, '{"emails club":1799913600692,"notice club":1799913600460,"notice d1990f97":1799914409189,"application_decision d1990f97":1799913965770,"demo_request_visitor d1990f97":1799913966275,"invitation d1990f97":1799913966020,"notice ":1799913966784,"pledge_receipt d1990f97":1799913985954,"report d1990f97":1799914829795,"announcement d1990f97":1799913967549,"campaign d1990f97":1799913967549,"renewal_notice d1990f97":1799913967549,"demo_request_visitor 9b828d53":1799913969144,"emails 9b828d53":1799913969144,"invitation 9b828d53":1799913968633,"notice 9b828d53":1799913968128,"pledge_receipt 9b828d53":1799913968167,"demo_request_visitor shop":1799913970963,"emails shop":1799913973989,"invitation shop":1799913970308,"notice shop":1799913986357,"pledge_receipt shop":1799913970166,"renewal_notice 9b828d53":1799913969557,"renewal_notice shop":1799913971217,"demo_request_visitor blog":1799913972963,"emails blog":1799913972963,"invitation blog":1799913971983,"notice blog":1799913971728,"pledge_receipt blog":1799913972167,"renewal_notice blog":1799913973224,"emails store":1799913973989,"pledge_receipt ":1799913974169,"report_test d1990f97":1799913977922,"emails capped":1799913978432}', '{"resend":1799913978686}', 1799919871647);

-- receipts: event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, outbox_id, processed_at, is_exact, details, is_refusal, fault
INSERT INTO receipts VALUES ('msg_10', 'bounced', 'permanent', 1799913604285, 1799913604288, 'resend', 'main', 'cca67541-b7d9-4f60-9803-c8d0c022aa43', 'ntc_dd481083anhs9wknm5jhke4m', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 0, 'ntc_dd481083anhs9wknm5jhke4m', 1799913604288, 0, '{"message":"no such mailbox","subType":"General"}', 0, 'address.unknown');
INSERT INTO receipts VALUES ('msg_11', 'complained', NULL, 1799913604320, 1799913604322, 'resend', 'main', 'c8fe430a-32bc-4596-9e31-158bbfe77157', 'ntc_dd4810dyc29h4g3wvwxm6vtq', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 0, 'ntc_dd4810dyc29h4g3wvwxm6vtq', 1799913604322, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_14', 'delivered', NULL, 1799913974829, 1799913974831, 'resend', 'main', '3e24e295-6c2f-41f9-9697-1139b4766194', 'em_dd483wzf8yzavfhm32ne04dz', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 0, 'em_dd483wzf8yzavfhm32ne04dz', 1799913974831, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_15', 'clicked', NULL, 1799913974844, 1799913974846, 'resend', 'main', '1e48f736-03a6-4d30-83f9-a1162254b78c', 'em_dd483w9cak1cfrha4zg3kbpr', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 0, 'em_dd483w9cak1cfrha4zg3kbpr', 1799913974846, 0, '{"ipAddress":"192.0.2.1","link":"https://www.example.org/news","userAgent":"A browser"}', 0, NULL);
INSERT INTO receipts VALUES ('msg_16', 'clicked', NULL, 1799913974858, 1799913974860, 'resend', 'main', '3d622659-daf1-4143-8756-3abf5f4a1d4f', 'rnw_dd483w9vnkceeyd34edq1g1f', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 0, 'rnw_dd483w9vnkceeyd34edq1g1f', 1799913974860, 0, '{"link":"https://www.example.org/cancel/shop_renewal"}', 0, NULL);
INSERT INTO receipts VALUES ('msg_17', 'delivered', NULL, 1799910378756, 1799913978758, 'resend', 'main', 'e5b48186-5fe0-4028-9f66-d3f13a51f266', 'ntc_dd483ygbewb85p1v1rqd53cj', '433f1df8171f150a9102f0f278b4ac7b807bb9aaea3daa28e341a0b66eba828b', 0, 'ntc_dd483ygbewb85p1v1rqd53cj', 1799913978758, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_18', 'bounced', 'permanent', 1799913979143, 1799913979145, 'resend', 'main', 'a8e705f2-f82d-4826-883c-2ddc57b35fb1', 'ntc_dd483yrdwt20dthex43prjcg', 'de95b15c083d6dcb137814a01cd86cd71d848d47bd766707b17d7aad922435fa', 0, 'ntc_dd483yrdwt20dthex43prjcg', 1799913979145, 0, '{"diagnosticCode":"smtp; 550 5.7.26 Unauthenticated email is not accepted due to the domain''s DMARC policy","subType":"General"}', 1, 'set_up.authentication');
INSERT INTO receipts VALUES ('msg_19', 'bounced', 'permanent', 1799913979617, 1799913979618, 'resend', 'main', '3ec3305a-4ea4-4e23-ae03-e591b6b4c2f9', 'ntc_dd483ytfyp661n597t17w40c', '2e48b14e508cfaceb3073fa02e1ea9d6c1ec76e7458facb4885aa7b68f332a15', 0, 'ntc_dd483ytfyp661n597t17w40c', 1799913979618, 0, '{"diagnosticCode":"smtp; 550 5.1.1 User unknown","subType":"General"}', 1, 'address.unknown');
INSERT INTO receipts VALUES ('msg_20', 'bounced', 'permanent', 1799913979869, 1799913979871, 'resend', 'main', 'c3e62abb-c613-42f0-b6f3-7b9fd37a3018', 'ntc_dd483ywsppj8b1j3kmdhb69w', '9b671474051f3cabf883baf0a4ac7fa0d5a16ed35db7df0bf772d33ff88beeb1', 0, 'ntc_dd483ywsppj8b1j3kmdhb69w', 1799913979871, 0, '{"diagnosticCode":"smtp; 550 5.2.1 The email account that you tried to reach is disabled","subType":"General"}', 1, 'address.disabled');
INSERT INTO receipts VALUES ('msg_21', 'bounced', 'permanent', 1799913980123, 1799913980125, 'resend', 'main', '9c226ec4-aae1-489c-b098-43d589453e84', 'ntc_dd483yrcezan8mydmavrp3ep', '0611a1d7e1db92523094d3f8b786b4e5ee443326221d8d3c25e88aab54552763', 0, 'ntc_dd483yrcezan8mydmavrp3ep', 1799913980125, 0, '{"diagnosticCode":"smtp; 552 5.2.2 Mailbox full","subType":"General"}', 1, 'address.full');
INSERT INTO receipts VALUES ('msg_22', 'bounced', 'permanent', 1799913980377, 1799913980378, 'resend', 'main', '0ad4d052-8379-454c-922a-9f0819b77767', 'ntc_dd483z4j9fxyer7sytxpwbnk', 'b94c147a4273809848ea904661c546daf9efc7f47c0b2f257ed0e5f3266483b7', 0, 'ntc_dd483z4j9fxyer7sytxpwbnk', 1799913980378, 0, '{"diagnosticCode":"smtp; 550 Go away","subType":"General"}', 1, 'unclear');
INSERT INTO receipts VALUES ('msg_23', 'bounced', 'permanent', 1799913980631, 1799913980632, 'resend', 'main', '8a004936-9baa-40da-8aea-011c2ff2615a', 'ntc_dd483z6sb36hea9zd96rqgqx', '4cdbdfbb66c132295980495da171426f295bdd12d3b266bee8b7c318148e32c8', 0, 'ntc_dd483z6sb36hea9zd96rqgqx', 1799913980632, 0, '{"diagnosticCode":"smtp; 550 5.7.26 Unauthenticated email is not accepted due to the domain''s DMARC policy","subType":"General"}', 1, 'set_up.authentication');
INSERT INTO receipts VALUES ('msg_24', 'bounced', 'permanent', 1799913980988, 1799913980990, 'resend', 'main', '0fc89d87-054e-4b24-8596-0b31279f59a4', 'ntc_dd483z0fn2hpr10pnkhvkm28', '569b1d4a8d11078e38bb58752f9e603d90eef1227b2c0ee6cd85c4604598ead5', 0, 'ntc_dd483z0fn2hpr10pnkhvkm28', 1799913980990, 0, '{"diagnosticCode":"smtp; 554 5.7.1 Listed at a block list","subType":"General"}', 1, 'set_up.reputation');
INSERT INTO receipts VALUES ('msg_25', 'bounced', 'permanent', 1799913981142, 1799913981144, 'resend', 'main', '36966c28-f936-4fe3-b1a0-c7b36d9dd8f8', 'ntc_dd483z924rxn44ykpdby9aem', 'e3b47f48e3dcc187fa19164f381c5c4cd3bf2134221e64e310804de9fa6fd84e', 0, 'ntc_dd483z924rxn44ykpdby9aem', 1799913981144, 0, '{"diagnosticCode":"smtp; 552 5.7.0 Message looks like spam","subType":"General"}', 1, 'set_up.content');
INSERT INTO receipts VALUES ('msg_26', 'bounced', 'permanent', 1799913981397, 1799913981398, 'resend', 'main', '517ea4a2-6114-436f-8014-ed802a8129ec', 'ntc_dd483za1m2n3qs9te1accn97', 'c36a5a366cfd331a2b9083d783062bf6ffc4f295b74a07bb4622b610fa0c327f', 0, 'ntc_dd483za1m2n3qs9te1accn97', 1799913981398, 0, '{"diagnosticCode":"smtp; 552 5.3.4 Message size exceeds fixed limit","subType":"General"}', 1, 'set_up.too_large');
INSERT INTO receipts VALUES ('msg_27', 'bounced', 'permanent', 1799913981652, 1799913981653, 'resend', 'main', 'c2e49389-33c0-48ee-b488-85aba9e68040', 'ntc_dd483zd749png96ke82rdcve', 'c4d7ef1c770ba9697cc8b8021c38eb71928005d3410dba131add518c8bf00b2b', 0, 'ntc_dd483zd749png96ke82rdcve', 1799913981653, 0, '{"subType":"Suppressed"}', 1, 'unclear.suppressed');
INSERT INTO receipts VALUES ('msg_28', 'bounced', 'permanent', 1799913981907, 1799913981909, 'resend', 'main', '3a7e4b12-4fa2-4bda-9615-cbc667905467', 'ntc_dd483z8yzfv9fvvwq0rhph5n', '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', 0, 'ntc_dd483z8yzfv9fvvwq0rhph5n', 1799913981909, 0, '{"diagnosticCode":"smtp; 552 5.2.2 Mailbox full","subType":"General"}', 1, 'address.full');
INSERT INTO receipts VALUES ('msg_29', 'delayed', NULL, 1799913982054, 1799913982056, 'resend', 'main', 'ab09b52a-f8cb-4cdb-b150-cc78814c5cc2', 'plg_dd483zbdmyksadyghxvbky9z', '0c30e20cc9a45ee4bed3f645debc7717921855745aaff725ccae16dcb827f435', 0, 'plg_dd483zbdmyksadyghxvbky9z', 1799913982056, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_3', 'delivered', NULL, 1799935201255, 1799913601590, 'resend', 'main', '38f01e08-910f-4d2f-a33c-196385ceab8c', 'ntc_dcya601688x12x6x5p0gsjwb', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 0, 'ntc_dcya601688x12x6x5p0gsjwb', 1799913601590, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_30', 'delayed', NULL, 1799913983994, 1799913983995, 'resend', 'main', '5a10d11e-2ae5-4ca8-b119-f9c86df5c805', 'plg_dd483zpfj33h7hvz8531bvd8', 'b87be90e5277121ab1e0f09c893e8d9942d67c8f993d24a3a8f1a83d8e276ad8', 0, 'plg_dd483zpfj33h7hvz8531bvd8', 1799913983995, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_31', 'delayed', NULL, 1799913986055, 1799913986057, 'resend', 'main', 'a462657e-d155-4802-b6da-c3b09e9273b8', 'plg_dd48407gyvpk92jar58yvtjv', 'c1fc4504a8f44cf41c9990e7a44f3370509670d17595869ab8b451a6436db33b', 0, 'plg_dd48407gyvpk92jar58yvtjv', 1799913986057, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_32', 'delivered', NULL, 1799919874074, 1799919874077, 'resend', 'main', 'f0577755-355e-48f8-8ad4-d5b42fb12a91', NULL, '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 0, NULL, NULL, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_4', 'scheduled', NULL, 1799913602410, 1799913602412, 'resend', 'main', 'f6b9785e-6c8f-4402-aa0e-90b71ff86671', 'ntc_dd4810cbd4f40vzdhx4e9nqw', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 0, 'ntc_dd4810cbd4f40vzdhx4e9nqw', 1799913602412, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_5', 'sent', NULL, 1799913602646, 1799913602648, 'resend', 'main', '436f9cad-52be-4b7b-905e-fa89598867c1', 'ntc_dd4810fr9x355tcnwb8tfvzv', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 0, 'ntc_dd4810fr9x355tcnwb8tfvzv', 1799913602648, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_6', 'delayed', NULL, 1799913602878, 1799913602881, 'resend', 'main', 'fc1dcfe9-92d1-41b0-9e3a-47d223a45af1', 'ntc_dd4810cv4jmwjr6ds5zpsjw8', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 0, 'ntc_dd4810cv4jmwjr6ds5zpsjw8', 1799913602881, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_7', 'delivered', NULL, 1799913604183, 1799913604185, 'resend', 'main', '32520f5f-d67a-4c5d-acff-97391753cebf', 'ntc_dd481093a1e47a0a8zjwg2fs', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 0, 'ntc_dd481093a1e47a0a8zjwg2fs', 1799913604185, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_8', 'failed', NULL, 1799913604215, 1799913604218, 'resend', 'main', '205728f7-2d90-4a59-9347-c9cdb3c64e7e', 'ntc_dd4810bd6pd42a41z3t6jszn', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 0, 'ntc_dd4810bd6pd42a41z3t6jszn', 1799913604218, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_9', 'suppressed', NULL, 1799913604248, 1799913604250, 'resend', 'main', '9d1a690d-c35d-4624-840a-c918fc6133e7', 'ntc_dd48108g212rqfztpmze80dk', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 0, 'ntc_dd48108g212rqfztpmze80dk', 1799913604250, 0, NULL, 0, NULL);

-- suppression_history: seq, recipient_hash, family, change, reason, until, outbox_id, at
INSERT INTO suppression_history VALUES (1, '965d92d20c251812b2cf072b378b32044bdb3ee9aad8df02300caebbac5656a0', '*', 'suppressed', 'bounced', 1799740800916, 'ntc_dcya601f6hcq8kwqjqac6pkc', 1799136000916);
INSERT INTO suppression_history VALUES (2, '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', '*', 'suppressed', 'bounced', 1799740801082, 'ntc_dcya6066fzw8yffnjaa8w3dv', 1799136001082);
INSERT INTO suppression_history VALUES (3, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'suppressed', 'bounced', NULL, 'ntc_dd481083anhs9wknm5jhke4m', 1799913604288);
INSERT INTO suppression_history VALUES (4, '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'suppressed', 'complained', NULL, 'ntc_dd4810dyc29h4g3wvwxm6vtq', 1799913604322);
INSERT INTO suppression_history VALUES (5, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'suppressed', 'manual', 1802505604470, NULL, 1799913604472);
INSERT INTO suppression_history VALUES (6, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'suppressed', 'manual', 1802505604476, NULL, 1799913604478);
INSERT INTO suppression_history VALUES (7, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'lifted', 'manual', 1802505604476, NULL, 1799913604486);
INSERT INTO suppression_history VALUES (8, 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'suppressed', 'unsubscribed', NULL, 'ann_dd483vk2axwrekfr02br2w0m', 1799913967843);
INSERT INTO suppression_history VALUES (9, '278616d79f9a8c643e318c63cb01f425964fcbb9165b36aaa96713fd2c52cd72', '*', 'suppressed', 'bounced', NULL, NULL, 1799913968086);
INSERT INTO suppression_history VALUES (10, '2e48b14e508cfaceb3073fa02e1ea9d6c1ec76e7458facb4885aa7b68f332a15', '*', 'suppressed', 'bounced', NULL, 'ntc_dd483ytfyp661n597t17w40c', 1799913979618);
INSERT INTO suppression_history VALUES (11, '9b671474051f3cabf883baf0a4ac7fa0d5a16ed35db7df0bf772d33ff88beeb1', '*', 'suppressed', 'bounced', NULL, 'ntc_dd483ywsppj8b1j3kmdhb69w', 1799913979871);
INSERT INTO suppression_history VALUES (12, '0611a1d7e1db92523094d3f8b786b4e5ee443326221d8d3c25e88aab54552763', '*', 'suppressed', 'bounced', 1800518780125, 'ntc_dd483yrcezan8mydmavrp3ep', 1799913980125);
INSERT INTO suppression_history VALUES (13, 'b94c147a4273809848ea904661c546daf9efc7f47c0b2f257ed0e5f3266483b7', '*', 'suppressed', 'bounced', 1800518780378, 'ntc_dd483z4j9fxyer7sytxpwbnk', 1799913980378);
INSERT INTO suppression_history VALUES (14, '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', '*', 'suppressed', 'bounced', NULL, 'ntc_dd483z8yzfv9fvvwq0rhph5n', 1799913981909);
INSERT INTO suppression_history VALUES (15, 'f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', '*', 'suppressed', 'bounced', NULL, 'ntc_dd4879tmtmdzey10n9baaqt7', 1799914407307);

-- operator_log: seq, at, operator, action, subject, result, note, was, selection, chain
INSERT INTO operator_log VALUES (1, 1799773205205, '06e55b63', 'mail_sent_again', 'rpx_dd2yq4186p3wqsspt08bqf1a', 'same_address', NULL, 'dead_letter', NULL, '614b417373d5c4b117b8bae767c8c5c3e9eafe3915e7b8902cb3341f29180fa9');
INSERT INTO operator_log VALUES (2, 1799913601588, '06e55b63', 'parking_replayed', 'b27bf8ee8583b1df6dad1191d7d4f3d98248a6ed787a1f8e8788721c4ea3133b', 'replayed', 'its time has come', 'parked', NULL, 'eaa9b01a5a16de6cbc7bd930e1af12ecc6ea8502db1fc4c111024f02398172ed');
INSERT INTO operator_log VALUES (3, 1799913601605, '06e55b63', 'unknown_resolve', 'ntc_dd3jy02w526vmyrfj0t6r40p', 'sent', 'seen at the provider', 'unknown', NULL, 'a6b61641f223c5cfbf59010a11253fca39b249e594771ae7eff40fb67bedb2db');
INSERT INTO operator_log VALUES (4, 1799913601622, '06e55b63', 'unknown_resolve', 'cmp_dd3jy0c8bqyw7e9dqkemt84z', 'sent', 'seen at the provider', 'unknown', NULL, 'f6e9162189b378d6ec63cdd3d2ccb32f1e57e5cfca1bd0fe6887cee9964c1539');
INSERT INTO operator_log VALUES (5, 1799913601635, '06e55b63', 'unknown_resolve', 'ntc_dd3jy0352fb071gs2y5m2by3', 'not_sent', 'seen at the provider', 'unknown', NULL, 'ab3069166a76ae2c18a2e7c3580ab30b0311dcf082c299834a1fb1b3f80f0741');
INSERT INTO operator_log VALUES (6, 1799913601643, '06e55b63', 'unknown_resolve', 'ntc_dd3jy05w1n8vv019em51w5e2', 'send_again', 'seen at the provider', 'unknown', NULL, '67e7f273187f51c9967d0f4520ea3bebf5182b24b85b8b4c306f772648342d2e');
INSERT INTO operator_log VALUES (7, 1799913604472, '06e55b63', 'recipient_suppressed', '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'asked by phone', NULL, NULL, 'b4d9731f448e133abc780d0c842665ed2e4ebd0f3245f2eee40eff9cd0a5c56d');
INSERT INTO operator_log VALUES (8, 1799913604478, '06e55b63', 'recipient_suppressed', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked by phone', NULL, NULL, '65c59996eb5dd544a00363abed83a623531e89f19eb6f522714281284a0a4fa6');
INSERT INTO operator_log VALUES (9, 1799913604486, '06e55b63', 'suppression_lifted', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked again', 'manual', NULL, 'c3b5537df82ff515d1c8b90c3520b9103a96e0aab0dbe598186159562a0d3205');
INSERT INTO operator_log VALUES (10, 1799913965137, '06e55b63', 'person_forgotten', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'forgotten', 'asked by phone', NULL, NULL, '77d680d798bd0628f047527dcb9b5a53b5373e1b9e05a55a61612f3f50297023');
INSERT INTO operator_log VALUES (11, 1799913965634, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'af1f9fe14a52848dd56d5024ee321565c0dfe9b5f0b3d916bb428e20ebd22764');
INSERT INTO operator_log VALUES (12, 1799913966628, '06e55b63', 'parking_discarded', 'box-letter-discarded', 'discarded', 'not needed', 'parked', NULL, '2cd82d1f5553992733fd37f3d5dceb068641106925621318a5935fe0b1bbdd17');
INSERT INTO operator_log VALUES (13, 1799913966643, '06e55b63', 'parking_replayed', 'box-letter-mended', 'read_again', NULL, 'parked', NULL, 'aa0b7a98880a70676db408496f6c2d951c282111bd1c9e7429f5c5d065743220');
INSERT INTO operator_log VALUES (14, 1799913966784, '06e55b63', 'parking_discarded', '33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'discarded', 'it was a test', 'parked', NULL, '2a8e42d7706098ec2a9acf6025365207650ef3de1501b723b7009ef412e32066');
INSERT INTO operator_log VALUES (15, 1799913968066, '06e55b63', 'purged', 'ann_dd483w6dgpatkvhb4p6rcaxw', 'canceled', 'a wrong date', 'pending', '{"family":"announcement","limit":1000,"scope":"pending"}', 'de9572946444cf97dde13b4f57ef99e37d082be125b768bb20fbcc7d7b8ce07a');
INSERT INTO operator_log VALUES (16, 1799913968086, '06e55b63', 'suppressions_imported', 'bounced', '1', NULL, NULL, '{"families":["*"]}', 'ed8d174e2ec800e1ec29e69f26c1ddb76acc899c3586bb56975f9b7a39d731ae');
INSERT INTO operator_log VALUES (17, 1799913973459, '06e55b63', 'mail_sent_again', 'ntc_dd483wbd1kvdkahky5qsgtk5', 'other_address', NULL, 'sent', NULL, '64d9794fe590bc0003c277077f86a6e2302ae5bbd0b23840a34a4b5626fb09f7');
INSERT INTO operator_log VALUES (18, 1799913973480, '06e55b63', 'mail_sent_again', 'rpx_dd2yq420wrmqgvks8szdck5r', 'same_address', NULL, 'dead_letter', NULL, 'd2c9437a5688f6b72b94b1ce20c1b798f87d37e539abda3efc1514f6b886fab3');
INSERT INTO operator_log VALUES (19, 1799913975494, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '1b59f0adc9ba0ec0816bc9baa7bbf5119000ad71ca9eb5bb7d1cb90c12b9e606');
INSERT INTO operator_log VALUES (20, 1799913975703, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '1066fcc814ea646b0d6d65867b1de59dfff5f2bfec7e4d83f88706f94dfcc587');
INSERT INTO operator_log VALUES (21, 1799913976042, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '5e2f58bc12747e35e86141288b7b46df60696eacd73f580758b869caac9872ff');
INSERT INTO operator_log VALUES (22, 1799913976050, '06e55b63', 'unknown_resolve', 'rpt_dd483xg02w067sbtx349btfg', 'send_again', 'it has not arrived', 'unknown', NULL, 'f4fdc86e39e77b5da562dff0dad3edc12387c5a29d93372ddab1335a078cfb68');
INSERT INTO operator_log VALUES (23, 1799913976238, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'bf8b7801ba2bdb13b604f8de56b548a7235666cbaba71887cde3c69bef9e6b18');
INSERT INTO operator_log VALUES (24, 1799913976245, '06e55b63', 'unknown_resolve', 'rpt_dd483y1x86nrvfbp8e2t3ymm', 'send_again', 'it has not arrived', 'unknown', NULL, '63c8ba25a1ddc8dd2134b5918f648a6a32446b0ab8bd51dfcf13aadf5bc60b0b');
INSERT INTO operator_log VALUES (25, 1799913976578, '06e55b63', 'unknown_resolve', 'rpt_dd483xs21cqym65wykvang0t', 'send_again', 'it has not arrived', 'unknown', NULL, '83a6b9abe66ed5ac4210ecd9053d13f05030bacbfe1fec4691eeb9ad36bde51e');
INSERT INTO operator_log VALUES (26, 1799913976771, '06e55b63', 'mail_sent_again', 'rpx_dd35r59szyamdh6rq5479hh1', 'same_address', NULL, 'dead_letter', NULL, '6997818b8220f35d47289cb321203313545c8ab8f6c63c9ca10334dcd2f3da1c');
INSERT INTO operator_log VALUES (27, 1799913976964, '06e55b63', 'mail_sent_again', 'rpx_dd483y1a11r7schvtsfzxf27', 'same_address', NULL, 'failed', NULL, '385aff4223a69c4cf1aa7b8c0651c01fc9b4fd92391f41c8c401b63808affa77');
INSERT INTO operator_log VALUES (28, 1799913978775, '06e55b63', 'purged', 'cmp_dd483ynbcnkp5daf4wv8803n', 'canceled', 'a wrong date', 'pending', '{"family":"campaign","limit":1000,"scope":"pending"}', 'a82c4d8716ebe8b4647ae5b427ba3893cec1e732aece072e9dc2d1e70884e21f');
INSERT INTO operator_log VALUES (29, 1799913978793, '06e55b63', 'dead_letter_retried', 'cmp_dd483ynbcnkp5daf4wv8803n', 'retried', 'the date was right', 'canceled', '{"family":"campaign","scope":"purged"}', '76bb34e4b553866fc46327ea8b0999853bc508d59d1d8f1b0b5f03226e7008dd');
INSERT INTO operator_log VALUES (30, 1799913979002, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'dd59d883a86e157be7960cabc195a4ca10e20bc43285fa04e2f5a8b452b8f8a2');
INSERT INTO operator_log VALUES (31, 1799913979164, '06e55b63', 'mail_sent_again', 'ntc_dd483yrdwt20dthex43prjcg', 'same_address', 'the DMARC record is repaired', 'sent', NULL, '6876460841ea060f4b70536d84a3a3c4d3eff98116c67343fe84e6b47c070d21');
INSERT INTO operator_log VALUES (32, 1799914166482, '06e55b63', 'alarm_dismissed', 'requests_refused', 'dismissed', 'the app is being corrected', NULL, NULL, 'dceb111c83c5574016a1caaae689f4285e52fbe1ff15504ca9f395a4d0b464f9');
INSERT INTO operator_log VALUES (33, 1799914346580, '06e55b63', 'alarm_dismissed', 'mails_expired', 'dismissed', 'the app has sent them anew', NULL, NULL, '3e75554fdfc015d9019b3bf85f1613d45f663e100085d11e7335af7462d546c5');
INSERT INTO operator_log VALUES (34, 1799915010068, '06e55b63', 'alarm_dismissed', 'sender_refused', 'dismissed', 'the app has another sender now', NULL, NULL, '27ed4f1981f8f14b564814882f42d24f4fa99563549adf8e3a37df71d67bde82');
INSERT INTO operator_log VALUES (35, 1799916271424, '06e55b63', 'pause_set', 'invitation', 'wrong_content', 'a wrong link', NULL, '{"until":"2027-01-14T13:44:31.416Z"}', '3b8019a44d2d8205218bacc51febe99c51cca0b535dcc1b5e3d06ae7dd7b70c5');
INSERT INTO operator_log VALUES (36, 1799920234696, '06e55b63', 'unknown_resolve', 'rpt_dd483xvzs0ap7tzttvsa24ar', 'send_again', 'it has not arrived', 'unknown', NULL, NULL);
INSERT INTO operator_log VALUES (37, 1799920234710, '06e55b63', 'mail_sent_again', 'rpx_dd2yq46vv9a235qp9k7cb64t', 'same_address', NULL, 'dead_letter', NULL, NULL);
INSERT INTO operator_log VALUES (38, 1799920244206, '06e55b63', 'pause_set', '*', 'maintenance', NULL, NULL, '{"until":"2027-01-14T11:50:44.198Z"}', NULL);
INSERT INTO operator_log VALUES (39, 1799920244219, '06e55b63', 'pause_set', '*', 'reputation', NULL, 'maintenance', '{"until":"2027-01-14T10:50:44.213Z"}', NULL);

-- letter_secrets: fact, outbox_id
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd483vpm77wdwm71vc3ck62m');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd483vpm77wdwm71vc3ck62m');
INSERT INTO letter_secrets VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'rnw_dd483w0r36gfv1qzza0j73m2');
INSERT INTO letter_secrets VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'rnw_dd483w0r36gfv1qzza0j73m2');
INSERT INTO letter_secrets VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'rnw_dd483w72x6zz85b3fxeq7q9a');
INSERT INTO letter_secrets VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'rnw_dd483w72x6zz85b3fxeq7q9a');
INSERT INTO letter_secrets VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'rnw_dd483w9vnkceeyd34edq1g1f');
INSERT INTO letter_secrets VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'rnw_dd483w9vnkceeyd34edq1g1f');
INSERT INTO letter_secrets VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'rnw_dd483wezdyhsa5wrvk53ehnt');
INSERT INTO letter_secrets VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'rnw_dd483wezdyhsa5wrvk53ehnt');
INSERT INTO letter_secrets VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO letter_secrets VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO letter_secrets VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO letter_secrets VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'rnw_dd483wxapfjmaqk3rcxacneb');
INSERT INTO letter_secrets VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO letter_secrets VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO letter_secrets VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO letter_secrets VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'rnw_dd483wyqvp2xrn23m4y4jnyt');
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd49mtj8as7psbmtm7yk32vr');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd49mtj8as7psbmtm7yk32vr');

-- replays: seq, request, batch, mode, fresh, known, changed, at
INSERT INTO replays VALUES (1, 'ntc_dd48113wvrdgffewpd111c4j', 'old-system', 'backfill', 1, 0, 0, 1799913604652);
INSERT INTO replays VALUES (2, 'ntc_dd48111ptaeax7qenveja5s9', 'backlog', 'send', 1, 1, 0, 1799913604664);

-- tallies: name, family, value, request
INSERT INTO tallies VALUES ('duplicate', 'emails', 1, 'em_dd483xafthv1ywh3zvch9771');
INSERT INTO tallies VALUES ('duplicate', 'notice', 2, 'ntc_dd483xc59qecq6b4hbe6ywv1');
INSERT INTO tallies VALUES ('expired', 'notice', 1, 'ntc_dd48115r7e59bge3vc6t8e44');
INSERT INTO tallies VALUES ('expired', 'report', 3, 'rpt_dd487a9z5c5838fmvga844rm');
INSERT INTO tallies VALUES ('expired', 'report_test', 3, 'rpx_dd485dj220b20jea5y5hvjgs');
INSERT INTO tallies VALUES ('suppressed', 'announcement', 1, 'ann_dd483vxa8myn2x9kgxqm6nc5');
INSERT INTO tallies VALUES ('suppressed', 'notice', 1, 'ntc_dd48111x42zgmzcxhswcyz4a');
INSERT INTO tallies VALUES ('suppressed', 'report_test', 1, 'rpx_dd483yb675yy66hd8n5z43ed');

-- attachments: outbox_id, position, body, object
INSERT INTO attachments VALUES ('em_dd49j0fad4zefgn1qaac7pb1', 0, '{"filename":"large.txt","stored":{"bytes":65537,"key":"stored/em_dd49j0fad4zefgn1qaac7pb1/0","sha256":"ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"}}', 'stored/em_dd49j0fad4zefgn1qaac7pb1/0');
INSERT INTO attachments VALUES ('em_dd49j0fad4zefgn1qaac7pb1', 1, '{"content":"bm8gcGljdHVyZQ==","contentId":"logo","filename":"logo.png"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd4810134k87dxxpe4pdaqdw', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd483vdg16waqc81y9z0zysq', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd483vfcyfqd61pd7hfteshv', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd49j0fws9xa908th1r808d8', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd2yq40vca09hyc526phc6c2', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd2yq4186p3wqsspt08bqf1a', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd2yq420wrmqgvks8szdck5r', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd2yq46vv9a235qp9k7cb64t', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd35r59szyamdh6rq5479hh1', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd483xezjn4yme3x1q3sza25', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd483y1a11r7schvtsfzxf27', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd483y2f50e4wpz01gdn7yx2', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd49mthcbdhhd767mh3a0qpe', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd49mtp0z8km586r6hy4secw', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);

-- leads: email, name, organisation, phone, first_seen_at, last_seen_at
INSERT INTO leads VALUES ('demo-visitor@example.com', 'Ada', 'Example Ltd', '+49 30 1234', 1799913965646, 1799913965646);
INSERT INTO leads VALUES ('bare-demo@example.com', 'Ada', NULL, NULL, 1799913968148, 1799913968148);
INSERT INTO leads VALUES ('shop-demo@example.com', 'Ada', NULL, NULL, 1799913969622, 1799913969622);
INSERT INTO leads VALUES ('blog-demo@example.com', 'Ada', NULL, NULL, 1799913971385, 1799913971385);

-- form_submissions: id, form, email, fields, received_at, request
INSERT INTO form_submissions VALUES ('form-demo-visitor', 'demo_request', 'demo-visitor@example.com', '{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234"}', 1799913965646, 'req_f7xcg97ztp943q6aqx6vk6j620');
INSERT INTO form_submissions VALUES ('form-pledged', 'pledge', 'pledged@example.com', '{"amount":"49.90","beneficiary":"The library","currency":"EUR","email":"pledged@example.com","name":"Ada"}', 1799913965676, 'req_tyax7cxjqh7b4h4cexvd2mqhw4');
INSERT INTO form_submissions VALUES ('form-undecided', 'application', 'undecided@example.com', '{"email":"undecided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799913965691, 'req_z68zxwnpa48n174gsadb7tz6xm');
INSERT INTO form_submissions VALUES ('form-decided', 'application', 'decided@example.com', '{"email":"decided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799913965711, 'req_a6kgzt362j7309antsehcst5kc');
INSERT INTO form_submissions VALUES ('form-bare-pledge', 'pledge', 'bare-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"bare-pledge@example.com","name":"Ada"}', 1799913968135, 'req_jprheqt7tkk43sf8cjzt9bfkw4');
INSERT INTO form_submissions VALUES ('form-bare-demo', 'demo_request', 'bare-demo@example.com', '{"email":"bare-demo@example.com","name":"Ada"}', 1799913968148, 'req_j56yxxe9m3par7xwd37cwt1vb4');
INSERT INTO form_submissions VALUES ('form-shop-pledge', 'pledge', 'shop-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"shop-pledge@example.com","name":"Ada"}', 1799913969612, 'req_f8dh2sdd87471c81nn3tqenaf8');
INSERT INTO form_submissions VALUES ('form-shop-demo', 'demo_request', 'shop-demo@example.com', '{"email":"shop-demo@example.com","name":"Ada"}', 1799913969622, 'req_w8ydxkhrc1fsbpe8t5vka7gbyg');
INSERT INTO form_submissions VALUES ('form-blog-pledge', 'pledge', 'blog-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"blog-pledge@example.com","name":"Ada"}', 1799913971370, 'req_cb68bre957crhccb46mfc1vnv4');
INSERT INTO form_submissions VALUES ('form-blog-demo', 'demo_request', 'blog-demo@example.com', '{"email":"blog-demo@example.com","name":"Ada"}', 1799913971385, 'req_v3gfxed618jnpq7ct3p4dv44kw');
INSERT INTO form_submissions VALUES ('form-page-pledge', 'pledge', 'page-pledge@example.com', '{"amount":"7","beneficiary":"The library","currency":"EUR","email":"page-pledge@example.com","name":"Ada"}', 1799913973327, 'req_2p0bkcfwrgjm3cxetzkmhxc21r');
INSERT INTO form_submissions VALUES ('deferred-one', 'pledge', 'deferred-one@gmail.com', '{"amount":"10.00","beneficiary":"The library","currency":"EUR","email":"deferred-one@gmail.com","name":"Ada"}', 1799913981927, 'req_dkxzgjc5nf06pq9fs3scy7ncfr');
INSERT INTO form_submissions VALUES ('deferred-other', 'pledge', 'deferred-other@gmail.com', '{"amount":"10.00","beneficiary":"The library","currency":"EUR","email":"deferred-other@gmail.com","name":"Ada"}', 1799913982061, 'req_dm7ewsgaj84gjdq1565dgd1a0r');
INSERT INTO form_submissions VALUES ('deferred-last', 'pledge', 'deferred-last@gmail.com', '{"amount":"10.00","beneficiary":"The library","currency":"EUR","email":"deferred-last@gmail.com","name":"Ada"}', 1799913984001, 'req_qccs215ek2dmeq4zk1zfkgpx3r');

-- applications: seq, id, email, name, programme, message, received_at, decision, round, decided_at, outbox_id
INSERT INTO applications VALUES (1, 'form-undecided', 'undecided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799913965691, NULL, 0, NULL, NULL);
INSERT INTO applications VALUES (2, 'form-decided', 'decided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799913965711, 'accepted', 1, 1799913965733, 'dec_dd483vfw07fkfr4yc84k2hn2');

-- invitations: seq, id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id
INSERT INTO invitations VALUES (1, 'cf2b536d11276de05a2749f0d649d19c', 'programme-invited', 'Mentoring', 'invited@example.com', 'Ada', 'Grace', 1799913965743, 'inv_dd483vc5e4me7dq348mdc6mg');
INSERT INTO invitations VALUES (2, '862bf418b2435085cfc904cd28a4bd88', 'bare_programme', 'Mentoring', 'bare-invited@example.com', NULL, 'Grace', 1799913968164, 'inv_dd483w7awd1gzwxdhzqhr72q');
INSERT INTO invitations VALUES (3, '21ccff8237e0d671b765e1cd64535e10', 'shop_programme', 'Mentoring', 'shop-invited@example.com', NULL, 'Grace', 1799913969637, 'inv_dd483w81ypd6c1afzv3q779x');
INSERT INTO invitations VALUES (4, '0b7118b06fad9793602ec7b20be89ab3', 'blog/blog_programme', 'Mentoring', 'blog-invited@example.com', NULL, 'Grace', 1799913971398, 'inv_dd483wvt1454f49eby90gtsp');
INSERT INTO invitations VALUES (5, 'a1f992b708f1e4072310d69c3f26b0fc', 'programme-in_paused_family', 'Mentoring', 'in-paused-family@example.com', 'Ada', 'Grace', 1799916271437, 'inv_dd48nvrx2jgk610wpdqmassb');

-- pledges: id, email, name, amount, currency, beneficiary, recorded_at, outbox_id
INSERT INTO pledges VALUES ('form-pledged', 'pledged@example.com', 'Ada', '49.90', 'EUR', 'The library', 1799913965676, 'plg_dd483vbbd6a8vk4eyxzrrdz4');
INSERT INTO pledges VALUES ('form-bare-pledge', 'bare-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799913968135, 'plg_dd483w0gjn7rpye8gbz31fjs');
INSERT INTO pledges VALUES ('form-shop-pledge', 'shop-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799913969612, 'plg_dd483wa54ssfqswgdsnv42sr');
INSERT INTO pledges VALUES ('form-blog-pledge', 'blog-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799913971370, 'plg_dd483wx1a53fr8dgpc7jaef0');
INSERT INTO pledges VALUES ('form-page-pledge', 'page-pledge@example.com', 'Ada', '7', 'EUR', 'The library', 1799913973327, 'plg_dd483xcrxja9wy4pqp6xq3qv');
INSERT INTO pledges VALUES ('deferred-one', 'deferred-one@gmail.com', 'Ada', '10.00', 'EUR', 'The library', 1799913981927, 'plg_dd483zbdmyksadyghxvbky9z');
INSERT INTO pledges VALUES ('deferred-other', 'deferred-other@gmail.com', 'Ada', '10.00', 'EUR', 'The library', 1799913982061, 'plg_dd483zpfj33h7hvz8531bvd8');
INSERT INTO pledges VALUES ('deferred-last', 'deferred-last@gmail.com', 'Ada', '10.00', 'EUR', 'The library', 1799913984001, 'plg_dd48407gyvpk92jar58yvtjv');

-- letterbox: seq, id, intent, created_at, closed_at, outbox_id, secret, refused, edits
INSERT INTO letterbox VALUES (1, 'letter-adopted', '', 1799913966330, 1799913966336, 'ntc_dd483vhwt19nps2e4gwtcy61', NULL, NULL, 0);
INSERT INTO letterbox VALUES (2, 'letter-refused', '{"family":"notice","idempotencyKey":"letter_refused","to":"nobody","content":{"subject":"The mail \"letter_refused\"","text":"Good news."}}', 1799913966580, 1799913966585, NULL, NULL, 'address_at_missing', 0);
INSERT INTO letterbox VALUES (3, 'letter-discarded', '', 1799913966592, 1799913966601, NULL, NULL, 'address_at_missing', 1);
INSERT INTO letterbox VALUES (4, 'letter-mended', '', 1799913966608, 1799913966647, 'ntc_dd483vnd80ah3g5ra776vsgm', NULL, NULL, 1);
INSERT INTO letterbox VALUES (5, 'letter-waiting', '{"family":"notice","idempotencyKey":"letter_waiting","to":"letter-waiting@example.com","content":{"subject":"The mail \"letter_waiting\"","text":"Good news."}}', 1799920244225, NULL, NULL, NULL, NULL, 0);

-- alarms: code, figure, since, seen_at, told_at, told_figure, unheard, apps, began_at, stops
INSERT INTO alarms VALUES ('dead_letters', 3, 1799780405467, 1799913976793, 1799913964871, 3, 2, 'notice (letter_unreadable), report_test (security_error)', 1799780405467, NULL);
INSERT INTO alarms VALUES ('outcomes_unknown', 6, 1799913601374, 1799913978973, 1799913976013, 4, 2, 'report, campaign, notice', 1799913601374, NULL);
INSERT INTO alarms VALUES ('mails_dropped', 1, 1799913964720, 1799913964720, 1799913964720, 1, 2, NULL, 1799913964720, NULL);
INSERT INTO alarms VALUES ('input_parked', 4, 1799913966883, 1799913966883, 1799913966883, 4, 2, NULL, 1799913966883, NULL);
INSERT INTO alarms VALUES ('app_limit', 1, 1799913978830, 1799913978830, 1799913978830, 1, 2, 'capped', 1799913978830, NULL);
INSERT INTO alarms VALUES ('app_limit_near', 1, 1799913978830, 1799913978830, 1799913978830, 1, 2, 'capped', 1799913978830, NULL);
INSERT INTO alarms VALUES ('hand_over_late', 1, 1799914166454, 1799914166454, 1799914166454, 4, 2, 'notice from the app shop', 1799913326061, NULL);
INSERT INTO alarms VALUES ('mails_bounced', 4, 1799914166454, 1799914166454, 1799914166454, 4, 2, 'email through resend (mail_size)', 1799913980617, NULL);
INSERT INTO alarms VALUES ('bounces_high', 12, 1799914166454, 1799914166454, 1799914166454, 12, 2, NULL, 1799914166454, NULL);
INSERT INTO alarms VALUES ('results_missing', 57, 1799914346543, 1799915010038, 1799914649337, 4, 2, 'email through resend (no_events), email through resend (provider_late)', 1799913600460, NULL);
INSERT INTO alarms VALUES ('requests_refused', 6, 1799914649337, 1799916270936, 1799916270936, 4, 2, 'missing from the app shop (family_unknown), notice from the app blog (time_invalid), not_deployed from the app blog (family_unknown)', 1799914409287, '[["missing","shop","stall",1799914166482,null,null]]');
INSERT INTO alarms VALUES ('mails_expired', 3, 1799914649337, 1799914829629, 1799914829629, 4, 2, 'report (never tried), report (expired on arrival)', 1799914409294, NULL);
INSERT INTO alarms VALUES ('mails_failing', 2, 1799914649337, 1799914649337, 1799914649337, 4, 2, 'report (validation_error), notice (refused_by_server), notice (invalid_parameter)', 1799913976702, NULL);
INSERT INTO alarms VALUES ('mails_deferred', 3, 1799914649337, 1799914649337, 1799914649337, 4, 2, 'email to Gmail', 1799913981952, NULL);
INSERT INTO alarms VALUES ('webhook_fails', 9, 1799914649337, 1799914649337, 1799914649337, 9, 2, NULL, 1799914649337, NULL);
INSERT INTO alarms VALUES ('rows_late', 3600064, 1799916270936, 1799919871647, 1799916270936, 1, 2, 'notice (quota_backlog)', 1799915310508, NULL);
INSERT INTO alarms VALUES ('queue_stuck', 7, 1799919871647, 1799919871647, 1799919871647, 7, 2, NULL, 1799919871647, '[["*","","queue",1799919871647,null,null]]');

-- reconciliations: day, at, recorded, counted, sent, heard, strays, owed, accepted
INSERT INTO reconciliations VALUES (1799625600000, 1799744400525, 3, 3, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799712000000, 1799827201042, 14, 14, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799798400000, 1799913601215, 17, 17, 0, 0, 0, 6, NULL);

-- pauses_behind: scope, reason, until, created_at
INSERT INTO pauses_behind VALUES ('*', 'reputation', 1799923844213, 1799920244219);

-- operator_orders: id, at, changes
INSERT INTO operator_orders VALUES ('copy-of-a-dead-letter', 1799913973471, 2485);
INSERT INTO operator_orders VALUES ('copy-of-a-sent-mail', 1799913973445, 2466);
INSERT INTO operator_orders VALUES ('copy_dead', 1799773205202, 455);
INSERT INTO operator_orders VALUES ('copy_failed', 1799913976770, 2877);
INSERT INTO operator_orders VALUES ('copy_of_copy', 1799913976962, 2930);
INSERT INTO operator_orders VALUES ('copy_waiting', 1799920234707, 4538);
INSERT INTO operator_orders VALUES ('pause-invitations', 1799916271423, 4276);

-- samples: at, seen_at, late_ms, sent
INSERT INTO samples VALUES (1799751600000, 1799751601477, 7200884, 0);
INSERT INTO samples VALUES (1799758800000, 1799758802412, 14401819, 0);
INSERT INTO samples VALUES (1799766000000, 1799766003342, 21602749, 0);
INSERT INTO samples VALUES (1799773200000, 1799773204282, 28803689, 0);
INSERT INTO samples VALUES (1799780400000, 1799780405467, 7200262, 0);
INSERT INTO samples VALUES (1799787600000, 1799787605631, 14400426, 0);
INSERT INTO samples VALUES (1799794800000, 1799794805789, 21600584, 0);
INSERT INTO samples VALUES (1799802000000, 1799802005950, 28800745, 0);
INSERT INTO samples VALUES (1799827200000, 1799827201223, 1218, 0);
INSERT INTO samples VALUES (1799913600000, 1799914166454, 86401210, 86);
INSERT INTO samples VALUES (1799914200000, 1799914649575, 180097, 1);
INSERT INTO samples VALUES (1799914800000, 1799915010038, 0, 1);
INSERT INTO samples VALUES (1799916000000, 1799916270936, 0, 0);
INSERT INTO samples VALUES (1799919600000, 1799919871647, 3600064, 0);

-- provider_requests: id, mails, body, created_at
INSERT INTO provider_requests VALUES ('sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient@example.com","subject":"The report \"dead_recipient\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dd2yq40vca09hyc526phc6c2.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dd2yq40vca09hyc526phc6c2"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799744400623);
INSERT INTO provider_requests VALUES ('sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown@example.com","subject":"The mail \"unknown\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd3jy02zsv2xpspjvv8pesmg.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd3jy02zsv2xpspjvv8pesmg"}]}', 1799827200123);
INSERT INTO provider_requests VALUES ('sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown-then-sent-again@example.com","subject":"The mail \"unknown_then_sent_again\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd3jy05w1n8vv019em51w5e2.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd3jy05w1n8vv019em51w5e2"}]}', 1799827200123);
INSERT INTO provider_requests VALUES ('bat_xccrnz43q5j0sn9m40fmbge4b0', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd3jy0c8bqyw7e9dqkemt84z.Q6dS8bz9uNfhPa4WLFyStw?for=campaign.7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444.LB8XW8CHk_h9bETEV5hhag>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd3jy0c8bqyw7e9dqkemt84z.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd3jy0c8bqyw7e9dqkemt84z"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd3jy0dzyfm7fcsbycydwk06.l7m1KtZC6yv5MwYD8fqPoQ?for=campaign.26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d.JQGfLkLUJxCiO-lcRiIcVw>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd3jy0dzyfm7fcsbycydwk06.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd3jy0dzyfm7fcsbycydwk06"}]}]', 1799827201146);
INSERT INTO provider_requests VALUES ('sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-unknown@example.com","subject":"The report \"bound_unknown\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd483vdg16waqc81y9z0zysq.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799913965413);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd483xg02w067sbtx349btfg.stored"}}', 1799913974990);
INSERT INTO provider_requests VALUES ('sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-failed@example.com","subject":"The mail \"chain_to_failed\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd483xs21cqym65wykvang0t.stored"}}', 1799913975632);
INSERT INTO provider_requests VALUES ('sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-waiting@example.com","subject":"The mail \"chain_to_waiting\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd483xvzs0ap7tzttvsa24ar.stored"}}', 1799913975834);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd483y1x86nrvfbp8e2t3ymm.stored"}}', 1799913976169);
INSERT INTO provider_requests VALUES ('sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"unknown-expired@example.com","subject":"The mail \"unknown_expired\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd483yg3kbq9ymvzq4hkhff6.stored"}}', 1799913978835);
INSERT INTO provider_requests VALUES ('sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-refused@example.com","subject":"The mail \"quota_refused\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48ebhpfrfaqp0szwv29vfc.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48ebhpfrfaqp0szwv29vfc"}]}', 1799915310562);
INSERT INTO provider_requests VALUES ('sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-one@example.com","subject":"The mail \"quota_backlog_one\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48c0qktp6je296jkp6b8v3.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48c0qktp6je296jkp6b8v3"}]}', 1799919871749);
INSERT INTO provider_requests VALUES ('sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-other@example.com","subject":"The mail \"quota_backlog_other\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48c0g1pb0vswvr2njs7hhg.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48c0g1pb0vswvr2njs7hhg"}]}', 1799919871749);
INSERT INTO provider_requests VALUES ('sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-last@example.com","subject":"The mail \"quota_backlog_last\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48c0p370g8n5ky9a493kdz.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48c0p370g8n5ky9a493kdz"}]}', 1799919871749);
INSERT INTO provider_requests VALUES ('sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-alone@example.com","subject":"The mail \"frozen_alone\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48nvrvt7esf40wmpfah38e.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48nvrvt7esf40wmpfah38e"}]}', 1799919871749);
INSERT INTO provider_requests VALUES ('bat_a9f0gneve083eqf7jm3s0y35k0', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd48nvx4m6zhd3q68jnfvnt8.zI92eIg8AqnIjvIQc035Pg?for=campaign.d563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea.YmHiPyChYmYcM9K5Aqrfzg>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd48nvx4m6zhd3q68jnfvnt8.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd48nvx4m6zhd3q68jnfvnt8"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd48nvrpxgxbhp5136kqjpm0.P1YNZdXc1RKVnnQZ48ANRw?for=campaign.01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214.gi3LI42Vc53kXf3_zV181Q>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd48nvrpxgxbhp5136kqjpm0.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd48nvrpxgxbhp5136kqjpm0"}]}]', 1799919871749);
INSERT INTO provider_requests VALUES ('sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"answer-lost@example.com","subject":"The mail \"answer_lost\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd49j02z0m4hdbq7x8am2bgj.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd49j02z0m4hdbq7x8am2bgj"}]}', 1799919872270);
INSERT INTO provider_requests VALUES ('sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"retry@example.com","subject":"The mail \"retry\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd49j02d7gdbgcq8g81zm69y.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd49j02d7gdbgcq8g81zm69y"}]}', 1799919872286);
INSERT INTO provider_requests VALUES ('sealpost-em_dd49j0fad4zefgn1qaac7pb1-0', 1, '{"from":"mail@example.org","to":"large-file@example.com","subject":"The mail \"large_file\"","text":"Good news.","headers":{"Message-ID":"<em_dd49j0fad4zefgn1qaac7pb1.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"em_dd49j0fad4zefgn1qaac7pb1"}],"attachments":[{"filename":"large.txt","content":"\u0000file stored/em_dd49j0fad4zefgn1qaac7pb1/0 65537 ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"},{"filename":"logo.png","content_id":"logo","content":"bm8gcGljdHVyZQ=="}]}', 1799919873613);
INSERT INTO provider_requests VALUES ('sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-frozen@example.com","subject":"The report \"bound_frozen\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd49j0fws9xa908th1r808d8.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799919873848);
INSERT INTO provider_requests VALUES ('sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-inline@example.com","subject":"The mail \"frozen_inline\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd49mtth9pag05ss6pgd009t.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd49mtth9pag05ss6pgd009t"}]}', 1799920235330);
INSERT INTO provider_requests VALUES ('sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 1, '{"from":"mail@example.org","to":["put-off-for-address@example.com"],"cc":[],"bcc":[],"subject":"The mail \"put_off_for_address\"","id":"ntc_dd49mty5rwzxnhs8hacd0n31","environment":"stored","sender":"\"Sealpost\" <mail@example.org>","headers":{},"parts":[{"text":"Date: Thu, 14 Jan 2027 09:50:35 +0000\r\nFrom: \"Sealpost\" <mail@example.org>\r\nTo: <put-off-for-address@example.com>\r\nSubject: The mail \"put_off_for_address\"\r\nMessage-ID: <ntc_dd49mty5rwzxnhs8hacd0n31.stored@example.org>\r\nMIME-Version: 1.0\r\n"},{"text":"Content-Type: text/plain; charset=\"utf-8\"\r\nContent-Transfer-Encoding: 7bit\r\n\r\nGood news."}]}', 1799920235882);
INSERT INTO provider_requests VALUES ('sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"rate-limited@example.com","subject":"The mail \"rate_limited\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd49mvprb6cdyhntyzcz0aqb.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd49mvprb6cdyhntyzcz0aqb"}]}', 1799920238216);

-- outbox_recipients: outbox_id, position, is_to, recipient_hash, domain_hash
INSERT INTO outbox_recipients VALUES ('ntc_dd483xe2g33kq8knsy02yt34', 0, 1, '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd483xe2g33kq8knsy02yt34', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd483xe2g33kq8knsy02yt34', 2, 0, '21591367110f2b6c39ddb7ea607801b197b5f3624c7349a379ccdd87679ec0dc', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd483xe2g33kq8knsy02yt34', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd483xe2g33kq8knsy02yt34', 4, 0, '4560af80348976fcabc4a110a566762daeb7119defebcce404cd49a7398cbc1d', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49mtq5qaj3gkddhw3pbcbm', 0, 1, 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49mtq5qaj3gkddhw3pbcbm', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49mtq5qaj3gkddhw3pbcbm', 2, 0, '9da23ecc146941501036eac655ca5eba0d15145e7a52cc69d2602799e2f9b74c', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49mtq5qaj3gkddhw3pbcbm', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49mtq5qaj3gkddhw3pbcbm', 4, 0, 'bb2324affc804f8e0abf78d7955180730d70f5f7c3dec5aee7197286c21f3637', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483y8qcwfv0xmvg6awhvwx', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483y8qcwfv0xmvg6awhvwx', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483yb675yy66hd8n5z43ed', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483yb675yy66hd8n5z43ed', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483yege2mq65aqee70sz0f', 0, 1, '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483yege2mq65aqee70sz0f', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483yeyw2yn1tcmd24cn77v', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483yeyw2yn1tcmd24cn77v', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483ynrqh33qsr7rz3ydcw7', 0, 1, '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd483ynrqh33qsr7rz3ydcw7', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');

-- outbox_feed: id, kept_after, webhook_after, webhook_since, dated_until
INSERT INTO outbox_feed VALUES (1, 10, 514, 1799135700587, 514);

-- outbox_deliveries: event_seq, endpoint, since, tries, next_try_at, lease_token, last_error
INSERT INTO outbox_deliveries VALUES (247, 'blog', 1799913971488, 9, 1799921552195, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (248, 'blog', 1799913971738, 9, 1799922123115, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (249, 'blog', 1799913971991, 9, 1799921416803, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (250, 'blog', 1799913972174, 9, 1799921521058, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (251, 'blog', 1799913972971, 9, 1799922197184, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (252, 'blog', 1799913972971, 9, 1799921363320, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (253, 'blog', 1799913972971, 9, 1799921472414, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (255, 'blog', 1799913973231, 9, 1799922276668, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (280, 'blog', 1799913974835, 9, 1799921660423, NULL, 'http_500');

-- outbox_rates: day, family, sent, delivered, bounced, complained, timed, waited_ms, in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d
INSERT INTO outbox_rates VALUES (-1, 'announcement', 1, 0, 0, 0, 1, 710, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'application_decision', 1, 0, 0, 0, 1, 37, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'campaign', 3, 0, 0, 0, 2, 1464, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'demo_request_visitor', 4, 0, 0, 0, 4, 4544, 0, 0, 2, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'emails', 18, 2, 0, 0, 18, 12366, 5, 8, 12, 18, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (-1, 'invitation', 4, 0, 0, 0, 4, 2002, 0, 2, 4, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'notice', 40, 4, 14, 1, 39, 379167, 27, 29, 32, 33, 38, 38, 38, 38, 39, 39);
INSERT INTO outbox_rates VALUES (-1, 'pledge_receipt', 8, 0, 0, 0, 8, 6131, 3, 3, 6, 8, 8, 8, 8, 8, 8, 8);
INSERT INTO outbox_rates VALUES (-1, 'renewal_notice', 4, 1, 0, 0, 4, 5465, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'report', 3, 0, 0, 0, 3, 454, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3);
INSERT INTO outbox_rates VALUES (-1, 'report_test', 5, 0, 0, 0, 5, 2061, 4, 4, 4, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20823, 'notice', 3, 1, 2, 0, 3, 323, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3);
INSERT INTO outbox_rates VALUES (20832, 'announcement', 1, 0, 0, 0, 1, 710, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20832, 'application_decision', 1, 0, 0, 0, 1, 37, 1, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20832, 'campaign', 3, 0, 0, 0, 2, 1464, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20832, 'demo_request_visitor', 4, 0, 0, 0, 4, 4544, 0, 0, 2, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20832, 'emails', 18, 2, 0, 0, 18, 12366, 5, 8, 12, 18, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (20832, 'invitation', 4, 0, 0, 0, 4, 2002, 0, 2, 4, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20832, 'notice', 37, 3, 12, 1, 36, 378844, 24, 26, 29, 30, 35, 35, 35, 35, 36, 36);
INSERT INTO outbox_rates VALUES (20832, 'pledge_receipt', 8, 0, 0, 0, 8, 6131, 3, 3, 6, 8, 8, 8, 8, 8, 8, 8);
INSERT INTO outbox_rates VALUES (20832, 'renewal_notice', 4, 1, 0, 0, 4, 5465, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20832, 'report', 3, 0, 0, 0, 3, 454, 3, 3, 3, 3, 3, 3, 3, 3, 3, 3);
INSERT INTO outbox_rates VALUES (20832, 'report_test', 5, 0, 0, 0, 5, 2061, 4, 4, 4, 5, 5, 5, 5, 5, 5, 5);

-- outbox_rates_position: id, counted
INSERT INTO outbox_rates_position VALUES (1, 458);

-- outbox_refusals: app, code, count, first_at, last_at, places
INSERT INTO outbox_refusals VALUES ('blog', 'address_at_missing', 1, 1799914409287, 1799914409287, '[{"family":"notice","field":"to"}]');
INSERT INTO outbox_refusals VALUES ('blog', 'family_unknown', 1, 1799914409287, 1799914409287, '[{"family":"not_deployed","field":"family"}]');
INSERT INTO outbox_refusals VALUES ('blog', 'time_invalid', 1, 1799914409287, 1799914409287, '[{"family":"notice","field":"notBefore"}]');
INSERT INTO outbox_refusals VALUES ('d1990f97', 'time_invalid', 1, 1799913978810, 1799913978810, '[{"family":"notice","field":"notBefore"}]');
INSERT INTO outbox_refusals VALUES ('shop', 'address_at_missing', 1, 1799913973377, 1799913973377, '[{"family":"emails","field":""}]');
INSERT INTO outbox_refusals VALUES ('shop', 'family_unknown', 4, 1799913986424, 1799915010098, '[{"family":"missing","field":"family"}]');
INSERT INTO outbox_refusals VALUES ('store', 'sender_not_allowed', 1, 1799913973363, 1799913973363, '[{"family":"emails","field":""}]');

-- outbox_backup: id, reading, read_at, read_until, closed_by, loading, triggers, restored, moves
INSERT INTO outbox_backup VALUES (1, NULL, NULL, NULL, NULL, NULL, NULL, '[]', '[]');

-- outbox_streaks: provider, since, recipients, mails
INSERT INTO outbox_streaks VALUES ('resend', 1799920241163, '["e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414","bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a","0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6"]', 3);
INSERT INTO outbox_streaks VALUES ('smtp', 1799920236258, '["e3b7ca22ac0f03b153d582638a88aec82a70055f9aded5eb56111489285ce55b","a93ac99e355cce8da46bf6f002ff5acf122d1dbc320c679712190a64e3446e62"]', 2);

-- outbox_recipient_counts: outbox_id, recipient_hash, family, due_at, stopped_at
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd483y8qcwfv0xmvg6awhvwx', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799913977197, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd483yb675yy66hd8n5z43ed', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799913977763, 1799913977763);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd483yege2mq65aqee70sz0f', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'report_test', 1799913977781, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd483yeyw2yn1tcmd24cn77v', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799913977429, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd483ynrqh33qsr7rz3ydcw7', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'report_test', 1799949977195, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd49mthcbdhhd767mh3a0qpe', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'report_test', 1799920234622, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd49mw8c011y7semc4j4frzz', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'report_test', 1799920241486, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd49mw9f3zsghks1en08b95y', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'report_test', 1799920241113, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd49mwak83anah6hee1j6dsj', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'report_test', 1799920241258, NULL);

-- outbox_daily_counts: kind, day, name, used
INSERT INTO outbox_daily_counts VALUES ('app', 20832, '5a194219', 2);
INSERT INTO outbox_daily_counts VALUES ('app', 20832, 'capped', 2);
INSERT INTO outbox_daily_counts VALUES ('mail', 20832, 'em_dd483yga4vs8qx4gs2cmayyc', 0);
INSERT INTO outbox_daily_counts VALUES ('mail', 20832, 'em_dd483yhc0nnghr6zkj0gq5mc', 1);

-- outbox_refused_mails: recipient_hash, app, family, code, count, last_at, field, is_failure, fault, first_at
INSERT INTO outbox_refused_mails VALUES ('e33834a5c9dc5a8ed982de7b56bd270f93b5154dcb5196be6a9cdd60cc502f67', 'store', 'emails', 'sender_not_allowed', 1, 1799913973363, '', 1, 'set_up', 1799913973363);
INSERT INTO outbox_refused_mails VALUES ('8be680073d07ad5e86f93667d1fda855fad987d116315439ff4b045acf60cc84', 'd1990f97', 'notice', 'time_invalid', 1, 1799913978810, 'notBefore', 1, 'unclear', 1799913978810);
INSERT INTO outbox_refused_mails VALUES ('6717a6e72ca7508dad233341f09fef346a08412e528c25031967857db7b2ea56', 'shop', 'missing', 'family_unknown', 2, 1799915010090, 'family', 1, 'set_up', 1799913986424);
INSERT INTO outbox_refused_mails VALUES ('180e13611da4b35fa48954b9a87f6a53f04bbc25ac43d0011e4f261d863aa1a2', 'shop', 'missing', 'family_unknown', 2, 1799915010098, 'family', 1, 'set_up', 1799913986430);
INSERT INTO outbox_refused_mails VALUES ('3906c8f6c06241219adca74d78ec8f2f92fedc289aa01f9b1ff2d88d12a23d55', 'blog', 'notice', 'time_invalid', 1, 1799914409287, 'notBefore', 3, 'unclear', 1799914409287);
INSERT INTO outbox_refused_mails VALUES ('545148495873db650bb4a9a007d069a1ae3c1ce97af2821eeb9c3520170972d5', 'blog', 'not_deployed', 'family_unknown', 1, 1799914409287, 'family', 2, 'set_up', 1799914409287);

-- outbox_quotas: provider, mails, period_ms, refused_at, known_until, next_turn_at, counted_until
INSERT INTO outbox_quotas VALUES ('resend', 85, 86400000, 1799915310585, 1800433710585, 1799925292791, 1799919871619);

-- outbox_stalls: scope, app, code, family, reason, outbox_id, since, found_at, mails, is_seen_by_checks, proven_after, ended_at, ending, has_returned
INSERT INTO outbox_stalls VALUES ('dismissed:', '', 'mails_expired', '', '', NULL, 1799914346580, 1799914346580, 0, NULL, NULL, 1799914346580, 'dismissed', 0);
INSERT INTO outbox_stalls VALUES ('dismissed:', '', 'requests_refused', '', '', NULL, 1799914166482, 1799914166482, 0, NULL, NULL, 1799914166482, 'dismissed', 0);
INSERT INTO outbox_stalls VALUES ('dismissed:', '', 'sender_refused', '', '', NULL, 1799915010068, 1799915010068, 0, NULL, NULL, 1799915010068, 'dismissed', 0);
INSERT INTO outbox_stalls VALUES ('missing', 'shop', 'requests_refused', 'missing', 'family_unknown', NULL, 1799914166482, 1799916270936, 4, NULL, 1800000000000, NULL, NULL, 1);
INSERT INTO outbox_stalls VALUES ('provider:resend', '', 'mails_failing', 'report_test', 'security_error', 'rpx_dd2yq46vv9a235qp9k7cb64t', 1799744400663, 1799751601477, 4, NULL, NULL, 1799913601215, 'mail_accepted', 0);
INSERT INTO outbox_stalls VALUES ('sender:915fea6109b758628c74245925dd5af5b2b3e6428e58accf506a1c42a8f96b62', '', 'sender_refused', 'notice', 'domain_not_verified', 'ntc_dd48ak9j9t980cvc2x26ss89', 1799914829997, 1799915010038, 1, NULL, 1800000000000, 1799915010068, 'dismissed', 0);

-- outbox_ended_alarms: until, code, since, ending, concerned, late, waiting, expired, failed, unknown, is_to_be_posted, stops
INSERT INTO outbox_ended_alarms VALUES (1799913601374, 'mails_failing', 1799744400663, 'mail_accepted', 'all email through resend (security_error)', 0, 0, 0, 0, 6, 0, '[["provider:resend","","stall",1799744400663,1799913601215,1799913601374]]');
INSERT INTO outbox_ended_alarms VALUES (1799913964720, 'input_parked', 1799913601215, 'cleared', NULL, 0, 0, 0, 0, 0, 0, NULL);
INSERT INTO outbox_ended_alarms VALUES (1799913964871, 'queue_stuck', 1799913964720, 'cleared', NULL, 1, 0, 0, 0, 0, 0, '[["*","","queue",1799913964720,1799913964871,1799913964871]]');
INSERT INTO outbox_ended_alarms VALUES (1799914346543, 'requests_refused', 1799913973363, 'dismissed', 'missing from the app shop (family_unknown), emails from the app store (sender_not_allowed)', 0, 0, 0, 3, 0, 0, '[["missing","shop","stall",1799913986424,1799914346543,1799914346543]]');
INSERT INTO outbox_ended_alarms VALUES (1799914406616, 'mails_expired', 1799913604622, 'dismissed', 'report_test (expired on arrival), notice (expired on arrival)', 1, 0, 4, 2, 3, 0, NULL);
INSERT INTO outbox_ended_alarms VALUES (1799914406616, 'mails_failing', 1799913976702, 'cleared', 'report (validation_error)', 0, 0, 3, 2, 3, 0, NULL);
INSERT INTO outbox_ended_alarms VALUES (1799914406616, 'queue_stuck', 1799914346543, 'cleared', NULL, 0, 0, 0, 0, 0, 0, '[["*","","queue",1799914346543,1799914406616,1799914406616]]');
INSERT INTO outbox_ended_alarms VALUES (1799916270936, 'sender_refused', 1799914829997, 'dismissed', 'notice (domain_not_verified)', 0, 0, 0, 1, 0, 0, '[["sender:915fea6109b758628c74245925dd5af5b2b3e6428e58accf506a1c42a8f96b62","","stall",1799914829997,1799916270936,1799916270936]]');

-- sqlite_sequence: name, seq
INSERT INTO sqlite_sequence VALUES ('events', 514);
INSERT INTO sqlite_sequence VALUES ('suppression_history', 15);
INSERT INTO sqlite_sequence VALUES ('outbox', 182);
INSERT INTO sqlite_sequence VALUES ('operator_log', 39);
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
CREATE TRIGGER outbox_feed_unsubscribe AFTER INSERT ON suppression_history
WHEN NEW.change = 'suppressed' AND NEW.reason = 'unsubscribed' AND EXISTS (SELECT 1 FROM outbox_feed)
BEGIN
  INSERT INTO events (outbox_id, from_status, to_status, cause, at, news)
  SELECT id, status, status, NEW.reason, NEW.at, NEW.reason FROM outbox WHERE id = NEW.outbox_id;
END;
CREATE TRIGGER outbox_details_go_with_the_letter AFTER DELETE ON letters BEGIN
  UPDATE receipts SET details = NULL WHERE outbox_id = OLD.outbox_id AND details IS NOT NULL;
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
CREATE INDEX outbox_lines ON outbox (family || coalesce(held_by, ''), last_error IS NOT NULL, updated_at)
  WHERE status = 'retry' AND cause IN ('paused', 'provider_down', 'provider_refuses');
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
CREATE VIEW outbox_dating (step, mail_id, seq, now) AS
  -- An INSERT works like a procedure call, with a trigger for each `step`. Each call sees the dates that the
  -- earlier ones have set. An event is written again only if its own time would mislead.
  SELECT NULL, NULL, NULL, NULL WHERE false;
CREATE TRIGGER outbox_date_state INSTEAD OF INSERT ON outbox_dating WHEN NEW.step = 'state' BEGIN
  -- A new state comes after all earlier events, whatever the clocks say.
  UPDATE events SET dated_at = earlier.told_at + 1
  FROM (SELECT max(told_at) AS told_at FROM outbox_told WHERE mail_id = NEW.mail_id AND seq < NEW.seq) AS earlier
  WHERE seq = NEW.seq AND at <= earlier.told_at;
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
CREATE INDEX outbox_undoable_labels ON outbox (send_id)
  WHERE send_id IS NOT NULL AND (status = 'failed' OR cause = 'purged') AND called_off_at IS NULL AND pruned_at IS NULL;
CREATE TRIGGER outbox_label_readdressed AFTER INSERT ON outbox WHEN NEW.send_id IS NOT NULL BEGIN
  UPDATE outbox SET called_off_at = NEW.created_at
  WHERE send_id = NEW.send_id AND (status = 'failed' OR cause = 'purged') AND called_off_at IS NULL AND pruned_at IS NULL
    AND recipient_hash <> NEW.recipient_hash;
END;
CREATE INDEX outbox_unknown_until ON outbox (not_after, seq) WHERE status = 'unknown' AND resolved_at IS NULL;
CREATE INDEX outbox_unknown_prunable ON outbox (not_after)
  WHERE status = 'unknown' AND not_after IS NOT NULL AND letter_gone = 0;
CREATE INDEX outbox_unknown_ids ON outbox (seq) WHERE id_status = 'unknown';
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
CREATE INDEX outbox_quota_backlog ON outbox (bulk, priority, seq DESC) WHERE status = 'retry' AND cause = 'quota_backlog';
CREATE INDEX outbox_ends_to_post ON outbox_ended_alarms (until) WHERE is_to_be_posted = 1;
CREATE VIEW outbox_given_up AS SELECT * FROM outbox
  WHERE status IN ('failed', 'expired', 'dead_letter') AND (dead_class IS 'pipeline' OR (fault GLOB 'address*') IS NOT 1);
CREATE INDEX outbox_lost ON outbox (family, settled_at)
  WHERE status IN ('failed', 'expired', 'dead_letter') AND (dead_class IS 'pipeline' OR (fault GLOB 'address*') IS NOT 1);
CREATE INDEX outbox_refused_failures ON outbox_refused_mails (is_failure, fault, last_at) WHERE is_failure > 0;
CREATE INDEX receipts_for_set_up ON receipts (received_at)
  WHERE news = 'bounced' AND fault GLOB 'set_up*' AND outbox_id IS NOT NULL;
CREATE INDEX receipts_unclear ON receipts (received_at)
  WHERE news = 'bounced' AND (fault = 'unclear' OR fault = 'unclear.unstated' AND detail <> 'permanent')
    AND outbox_id IS NOT NULL;
CREATE INDEX events_late_hand_overs ON events (at) WHERE cause = 'handed_over_late';
CREATE TRIGGER outbox_earlier_release AFTER UPDATE OF last_tick_at ON relay_health
WHEN NEW.own_tick_at IS NOT NEW.last_tick_at
BEGIN
  DELETE FROM alarms WHERE code IN ('mails_bounced', 'mails_deferred', 'results_missing', 'hand_over_late');
  DELETE FROM outbox_stalls WHERE code IN ('mails_bounced', 'mails_deferred', 'results_missing', 'hand_over_late');
  DELETE FROM outbox_ended_alarms
  WHERE code IN ('mails_bounced', 'mails_deferred', 'results_missing', 'hand_over_late');
END;
