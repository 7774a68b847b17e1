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
INSERT INTO schema_migrations VALUES (1, '0001_outbox', 'a530ef61710f1c9ef7e415d926735e3ea533d5f51e770d5f71a754f98ced5467', 1, 1799187827620);
INSERT INTO schema_migrations VALUES (2, '0002_hearing_back', 'ead6fd3bb5bc81424fafaad4c67b7a60297a8e7abe3d5c3821887c8766254491', 1, 1799187827620);
INSERT INTO schema_migrations VALUES (3, '0003_time_and_identity', '5addb77ae807fe60030c8a76a31c936b0410a2658089e08da9b6fdb5d637caee', 1, 1799187827620);
INSERT INTO schema_migrations VALUES (4, '0004_flows', '3d03b8377341ab5a222e184a7f8f4b83a93f6f7f9a41e8a303aad2d7c1332e84', 1, 1799187827620);
INSERT INTO schema_migrations VALUES (5, '0005_operate', '64463ef7d4fef757f1ce8bdaf81f8972475d5e00dd79d55f2af8c8053b36e938', 1, 1799187827620);
INSERT INTO schema_migrations VALUES (6, '0006_look_for', '210cf8cdebd80f396446525603d006642392967f39ba77afa6db6004875a2aca', 1, 1799187827620);
INSERT INTO schema_migrations VALUES (7, '0007_requests', '91ec0edbdb04ad6a44d3118d0748f88414edaf1439b35e475449af67f3624ed8', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (8, '0008_whole_messages', 'fffd1b114fbe7e6f4870e0f73821d063f25c0281aeb16d6f11b228c83bad3cb2', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (9, '0009_events_for_apps', '95ce18f33a2f7fdf454efe536a0a1ff36efcc25e4dad859263acb6ba77c69255', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (10, '0010_fewer_writes', '6fe25788c7c70e0563ab7b54110ac5e4ff1a9495257cad54961754b22e500ea5', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (11, '0011_support', '7104f8483df3737f6c649fbf80d85ea7afb8646b642e27562cb5e721b363747f', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (12, '0012_owners_and_refusals', '587b77441c6213df8e87fc64975cb2ca63d4ee671e9e8ae2ec5596577b125aca', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (13, '0013_refusals', 'b54fd0a9d8ebe461e175d6b8cb87277a02eed409ef06692c1add5c98b82fd361', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (14, '0014_backups', 'e9f6f8367d4eab6405dca53fa5ad7583dfc5c99218ccffef64b4f161a6ba45ee', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (15, '0015_support_answers', 'b270923cec00bffad26c2de88ccba636246cfe2780946cfd23ec23625b032e4f', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (16, '0016_fewer_rows', '8450111958d6bea7fdf50d242f4686d4e4e62261157650f0225de12aa8e76761', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (17, '0017_routing', '54c7aba1e5fac581e2c26ddd00bd107498c56c4fd1b6b98c6eeefce2fa53700c', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (18, '0018_first_copies_and_moves', '9c29f2c695462b50c9e31715928c4c225561f04caad92ed1d77b6f176d696c83', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (19, '0019_deletion', '81b0a8e6c39c683f12c4f643c6a9924c3f0d473e4855a0c0d7aed81f0d3809e8', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (20, '0020_recipient_limit', '7424db83b9fc7dc105172dc97d2ae51f6d72d9767fc66330439df593a6ca963e', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (21, '0021_daily_limit', '6d38273b2bf0713947676d5faf949cd95d12e1ddaa796e6c474295d623998669', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (22, '0022_waiting', 'c222aa41ec2b0f942738c9e35bd56236a29208c886bee5ac9d1f1a2c3a0767df', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (23, '0023_refusals_and_imports', 'e23a24eeead4b128b1984f83604bed2dd2418fbf41d3d2810064489bf4b9e659', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (24, '0024_first_ids', '64bc2ee0fb95a6af90ddeeb7485db38ce1ac17924eee238e1cc66ae192f6804f', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (25, '0025_events_of_ids', 'a9284d48b562a3fb98cfb7c88fa2f944aa14f86507462ccfbf7de99b6ec34537', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (26, '0026_one_state', 'cb7e0eedc22bf929aff2b65fcc4030c2d021af38c7972a089bfa6d9055578e28', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (27, '0027_sent_before_external', 'd0a3ad582715854847b3406b26576d2b3b9b53e861340466e52379e7ddd9c3fd', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (28, '0028_held_mails', 'e4f1fe06411c1285366b8aa08b20bb2eeeb8107cfd14e64cc78e5a24119838bc', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (29, '0029_refused_fields', 'df3402652af91c21556df60b98b08553e928e9f748ab3d7ba0a940c4fb426c6d', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (30, '0030_latest_events', '9a48cc8acf687b0033213bb15e2009cf8e4a12fd5d21b8515dc198ff0fb7c446', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (31, '0031_cheaper_events', 'e6602151da5bfc06d1b33471743b1cafd5af94a1f9087176e3ad52317835f9d5', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (32, '0032_quotas', 'eb64dcc59533ae8a92a09a28be895746a04ef2a03d8b0617ed1633cbf446f159', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (33, '0033_blame', '97a6b8769cee6944392eaaf51bb87d1d122d014a1be8726eeeae8f4ca03a7570', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (34, '0034_stopped_mail', '18c9cbaadafe518663defc709b2fe66fba6e971324db1b95b9e5a1da12a5fb48', 7, 1799187827620);
INSERT INTO schema_migrations VALUES (35, '0035_arrival', 'd7215c9b6cba8ba5f5715256bb7f0e6b2b20bf6b8e954c50c2471bd26d2983a0', 7, 1799187827620);

-- outbox: seq, id, family, template, template_version, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, dead_class, delivery, claim_token, claim_expires_at, claim_count, suspect, lone_claim, lone_deaths, attempt_count, publish_count, relay_at, next_attempt_at, not_before, not_after, doubts, window_anchor_at, letter_bytes, request_sha256, request_bytes, provider, provider_scope, provider_message_id, last_error, created_at, updated_at, settled_at, pruned_at, delivery_at, delivery_rank, delivery_detail, resend_of, resolved_at, look_up_at, look_ups, letter_gone, priority, bulk, domain_hash, send_id, replay_batch, request_id, request_position, goes_alone, called_off_at, claims_before, kept_until, app, via_emails, batch_of, left_out, copy_of, app_tokens, search_text, published_at, refusals, first_copy_provider, standalone_request, first_id, id_status, held_by, quota_turn_at, fault, failing_since
INSERT INTO outbox VALUES (1, 'ntc_dcyz91cvsnwxe73g2xq6e101', 'notice', NULL, NULL, 0, 0, '97f9d0f17f2e978897312a7ed9634387003210b8fe87b1b157d57c804f51278f', 1, 'k1', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799222405485, 123, 'ae4c8e4b72dee87a597bd0c51bb34c89eb1a3b276fbe367cb1234d671935b980', 325, 'resend', 'main', '9cbf8bc0-228d-429d-a4c7-16689b8952d7', NULL, 1799222405271, 1800000013518, 1799222405799, 1799830807048, 1800021603667, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, 'ae4c8e4b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (2, 'ntc_dcyz91mv66dh37bh03g18pkk', 'notice', NULL, NULL, 0, 0, '282326a6d00242d93ea60865fb30176d6829da105b23df4541cc9d8d40907b6d', 1, 'k1', '965d92d20c251812b2cf072b378b32044bdb3ee9aad8df02300caebbac5656a0', 'sealpost-59a31e7de1cb8f4e336cc1394db1e08cd4b6f4034c78433bd0c1020057641c7c-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799222406134, 113, '27ca05213c72d64f2063e01670c4975e0fcc0aa3cabebc650d29514007c52b36', 315, 'resend', 'main', '3cdccad3-e244-4903-9ee1-d0d063a4ac5c', NULL, 1799222406031, 1799222406632, 1799222406305, 1799830807048, 1799222406612, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-59a31e7de1cb8f4e336cc1394db1e08cd4b6f4034c78433bd0c1020057641c7c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, '27ca0521', NULL, NULL, NULL, NULL, 'address.full', NULL);
INSERT INTO outbox VALUES (3, 'ntc_dcyz91k60a5rhbqv2ggs62pk', 'notice', NULL, NULL, 0, 0, '93541351d3d37aa2ca975b31c55f0238e891d7c876982713797f230981a42ae1', 1, 'k1', '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', 'sealpost-0334c6e8f7855f304efaa5b20da8c1b6542b18c62a9eaeca0b84b6e983026014-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799222407140, 115, '62afe92e8df3202565c16942dc7351b9250e67fe6a1d9638d04327f0a9fefc77', 317, 'resend', 'main', 'cf46215b-ef90-4730-acc5-582b156af8ed', NULL, 1799222406990, 1799222407860, 1799222407366, 1799830807048, 1799222407827, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0334c6e8f7855f304efaa5b20da8c1b6542b18c62a9eaeca0b84b6e983026014-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, '62afe92e', NULL, NULL, NULL, NULL, 'address.full', NULL);
INSERT INTO outbox VALUES (4, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'report_test', NULL, NULL, 0, 0, '54e735c93a4205381a9cbf2e6d47cd53947a25ab728cf7b25f3e00302352b1e3', 1, 'k1', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799830808610, 241, '1fe33206ac57084f689df45f244051b3bea14d36a8a7433c8c9f8f5abe3c66a8', 445, 'resend', 'main', NULL, 'security_error', 1799830808150, 1799859618479, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient@example.com the report "dead_recipient"', 1799830808327, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799859617690,"for_good":false,"deferrals":null}]', NULL, '1fe33206', NULL, NULL, NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (5, 'rpx_dd3kt63gyppckfq73gwzvppc', 'report_test', NULL, NULL, 0, 0, 'f81fdbb05e21d338118afa7fa7ef60cbf540b402a165bf9ba00877dd2b0887cd', 1, 'k1', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799830808912, 255, '70632c5842b2e20a3cb1300f63ca84d9fa637061acae69dc7720f0a1521f00a6', 459, 'resend', 'main', NULL, NULL, 1799830808395, 1800000402961, 1800000402961, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', 0, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799859617947,"for_good":false,"deferrals":null}]', NULL, '70632c58', 'rpx_dd3kt63gyppckfq73gwzvppc', 'sent', NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (6, 'rpx_dd3kt67egzdhm6dprxhccwde', 'report_test', NULL, NULL, 0, 0, '61062114a49912dbe168f1ce82cd40c6176686f91cb83f244cc16994425d79a1', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799830809295, 253, 'f199caee4528c481e921b6e9be702bb9803af7b527f341f403c7b22cc7f83fa0', 457, 'resend', 'main', NULL, NULL, 1799830808715, 1799859618872, 1799859618872, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', 0, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799859618206,"for_good":false,"deferrals":null}]', NULL, 'f199caee', 'rpx_dd3kt67egzdhm6dprxhccwde', 'sent', NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (7, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'report_test', NULL, NULL, 0, 0, 'ea95bc85c4daad7dd81f620b13968111b1a534ce2e1f7434302342abdd01e0da', 1, 'k1', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799830809558, 263, '616c17c0ecb98a448239f8f6e329d03a40c9d62c575e7e28c5f34371e1b29865', 467, 'resend', 'main', NULL, NULL, 1799830809139, 1800006696179, 1800006696179, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', 1799830809377, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799859618479,"for_good":false,"deferrals":null}]', NULL, '616c17c0', 'rpx_dd3kt6fxs1v8w53vz36etx80', 'pending', NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (8, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'report_test', NULL, NULL, 0, 0, '4208caa05ee63ce19791b7b87af45301f3616ddef4d7339f77fc90ac90c5dd6d', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-79aa29e3d3ee602a7c8f48f590ddf00930902e84e2084104513296be755519e3-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799859618986, 253, 'f7f071bfb19eb615ef533930858ca75f5676c4c63bc7d892d0b704b7350bc150', 457, 'resend', 'main', NULL, NULL, 1799859618872, 1800000409864, 1800000409864, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-79aa29e3d3ee602a7c8f48f590ddf00930902e84e2084104513296be755519e3-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd3kt67egzdhm6dprxhccwde', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799888424102,"for_good":false,"deferrals":null}]', NULL, 'f7f071bf', 'rpx_dd3kt67egzdhm6dprxhccwde', NULL, NULL, NULL, 'set_up', NULL);
INSERT INTO outbox VALUES (9, 'ntc_dd48101fqbva059v32fdhsk3', 'notice', NULL, NULL, 0, 0, 'bce4efaefd6c7625e1310a56dc3435030f71837c6e7658d16c4cd7d3cec880d6', 1, 'k1', '60b5c00f7d9b3ef189e9b98d3936dd1319e5a93b71bde6e37986af26695eb420', 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799913600429, 109, '65487b0567f8b34f9d12ccd96ec97f45f466ac1a3756b150b18ae9647d34b246', 311, 'resend', 'main', NULL, 'provider_window_closed', 1799913600101, 1800000009720, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown@example.com the mail "unknown"', 1799913600201, NULL, NULL, '65487b05', NULL, NULL, NULL, NULL, NULL, 1799913601378);
INSERT INTO outbox VALUES (10, 'ntc_dd48104req36c9j8xb5nkhcx', 'notice', NULL, NULL, 0, 0, '43cd5d694be9706a8c19d417a8ab54ec1e6d10dc796b6d245d86a591d8562ba3', 1, 'k1', '948c4967e464bd6aea3d84c1a7d5d79d1b06825ec6f6fe6dcc4b2f3afd2fedb1', 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799913600429, 129, 'cfdea72783829f2371ba6ebe00ce5af16d61a0585429e89b9bb6514714fbdd39', 331, 'resend', 'main', 'b65576b8-8ae1-4627-9048-fd95018bd134', NULL, 1799913600101, 1800000013640, 1800000013640, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent@example.com the mail "unknown_then_sent"', 1799913600201, NULL, NULL, 'cfdea727', NULL, NULL, NULL, NULL, NULL, 1799913601378);
INSERT INTO outbox VALUES (11, 'ntc_dd481064zgrax12a3dsaj38c', 'notice', NULL, NULL, 0, 0, 'a0dfd36baa1f84001376ca9dc4afd008c2251c633c369378385fcd399a4cfcc4', 1, 'k1', '8a0b66fe631446237492bb7714f433bb8710fe4331fa8b1ed73a9a716dada763', 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 'failed', 'verdict_not_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 0, 1799913600429, 137, '304f38114262a80fc5d1fe359d74729f74f863b9bfc681755e37fcf892848651', 339, 'resend', 'main', NULL, 'verdict_not_sent', 1799913600101, 1800000013762, 1800000013762, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-not-sent@example.com the mail "unknown_then_not_sent"', 1799913600201, NULL, NULL, '304f3811', NULL, NULL, NULL, NULL, NULL, 1799913601378);
INSERT INTO outbox VALUES (12, 'ntc_dd48100t9ph66j54m98dss7y', 'notice', NULL, NULL, 0, 0, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799913600429, 141, '114a1bd7f2c3875758711af092ed94aabe02cfb12ce846678f60f61d0ed646d4', 343, 'resend', 'main', NULL, 'provider_window_closed', 1799913600101, 1800000013923, NULL, NULL, NULL, NULL, NULL, NULL, 1800000013923, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent-again@example.com the mail "unknown_then_sent_again"', 1799913600201, NULL, NULL, '114a1bd7', 'ntc_dd48100t9ph66j54m98dss7y', 'sent', NULL, NULL, NULL, 1799913601378);
INSERT INTO outbox VALUES (13, 'cmp_dd4810c4cwdygr9724ft3qze', 'campaign', NULL, NULL, 0, 0, '1bf2a254c7181fe0d34246702a5c3f6e5634b59728b55b0ffd229b4fc1d4165f', 1, 'k1', '7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444', 'sealpost-aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799913602430, 107, 'f051a3114bf613864126c8a794aaccd22ba371d6dad28ddf09f9bc13c44eb633', 578, 'resend', 'main', '64d7c2b9-089d-4f83-981c-01bc0c970236', NULL, 1799913601689, 1800000013708, 1800000013708, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_qprfvkxvdbsmanaqy2xxdx71v0', 0, 0, NULL, 0, 1799913602051, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-one@example.com spring', 1799913602051, NULL, NULL, 'f051a311', NULL, NULL, NULL, NULL, NULL, 1799913602719);
INSERT INTO outbox VALUES (14, 'cmp_dd4810ebsgkd0x54rmf18m34', 'campaign', NULL, NULL, 0, 0, '9c9a7c23ef150d9444a082224f07923a9f223443d0a4446728405b70d5a7ee5e', 1, 'k1', '26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d', 'sealpost-c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799913602430, 109, 'f051a3114bf613864126c8a794aaccd22ba371d6dad28ddf09f9bc13c44eb633', 580, 'resend', 'main', NULL, 'provider_window_closed', 1799913601689, 1800000009720, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_qprfvkxvdbsmanaqy2xxdx71v0', 1, 0, NULL, 0, 1799913602051, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-other@example.com spring', 1799913602051, NULL, NULL, 'f051a311', NULL, NULL, NULL, NULL, NULL, 1799913602719);
INSERT INTO outbox VALUES (15, 'rpt_dd4x40tsscsq1xgrsg886d5a', 'report', NULL, NULL, 0, 0, '5a9fef0d7ad76438dd5efed8e198095001c5aef373bddf3dd5c2829e700a0b47', 1, 'k2', '3144ba13184c3aa5624ed3507089bfaa4bee006feef5875a09b3b0a00e1799d8', 'sealpost-88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947-0', 'shadowed', 'shadow_mode', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 229, NULL, NULL, NULL, NULL, NULL, NULL, 1800000003705, 1800000003705, 1800000003705, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shadowed@example.com the report "shadowed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (16, 'ntc_dd4x40y6cgj5v3ad1q3fpxbs', 'notice', NULL, NULL, 0, 0, 'fdaa82e5ab44b8a0759b3955c30d5ece3d93cae99db655383913900fa8a882b3', 1, 'k2', '952e3ac153df079790a689ec5073bb9c00b9b7ff7a84c0eb10d218e324e643dc', 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000004112, 117, '3b548796b30ea3976e42262a36962650684fbe952d35c05230aac88677a9833f', 319, 'resend', 'main', '46c098ca-e4a3-43c2-957c-ca87819ba6cb', NULL, 1800000003904, 1800000004380, 1800000004380, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 0, 0, NULL, 0, 0, 'club', 0, NULL, NULL, NULL, '["cc2585df"]', 'club-intent@example.com the mail "club_intent"', 0, NULL, NULL, '3b548796', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (17, 'em_dd4x412cmccm1cs9bqxc9xsq', 'emails', NULL, NULL, 0, 0, '1e7f0e160d86875f9eb82672c18c2495f0af09352f4429964bee6eb0be652739', 1, 'k2', '3601ec454c371e9dcc8f2fdd8454e8da1be52ea57f78423114ba30f7392c708c', 'sealpost-em_dd4x412cmccm1cs9bqxc9xsq-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000004334, 151, '7946d26bd9d4383be82e581672efa0535614b4e6a84a654d494a9fc2acf7e679', 300, 'resend', 'main', 'e6c48c5d-9430-4074-b8d9-585a6eee4594', NULL, 1800000004164, 1800000004647, 1800000004647, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4x412cmccm1cs9bqxc9xsq-0', 0, 0, NULL, 0, 0, 'club', 1, NULL, NULL, NULL, '["cc2585df"]', 'club-email@example.com the mail "club_email"', 0, NULL, NULL, '7946d26b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (18, 'ntc_dd4x4389p0as00q0bmfd0qpx', 'notice', NULL, NULL, 0, 1, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000014199, 141, '9edd602a29b21d67bf67e52ff05c5de194f6c7c4d46a97f20cacb6092d21022c', 343, 'resend', 'main', '2352683e-b8a0-4b97-9ad1-47138be97036', NULL, 1800000013923, 1800000014314, 1800000014314, NULL, NULL, NULL, NULL, 'ntc_dd48100t9ph66j54m98dss7y', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '9edd602a', 'ntc_dd48100t9ph66j54m98dss7y', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (19, 'ntc_dd4x43mcz79jmdwr89rfwnc1', 'notice', NULL, NULL, 0, 0, 'd46c06958e36402b5d9c9e8805d45b2ddfcbafa9e023a24f0f32e416997dc767', 1, 'k2', '9f520f495c1c1e97ade7f3dab340faf9b48a528b0d59667d2f15e7857d827c93', 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000014550, 103, 'fc6acf4125a866728c9bbbea73eb8bc24baf5759a992bf72d253078c20d8585c', 305, 'resend', 'main', '1ebb5546-f3d3-4607-a4f1-88e42ae76b9e', NULL, 1800000014409, 1800000014779, 1800000014779, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent@example.com the mail "sent"', 0, NULL, NULL, 'fc6acf41', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (20, 'ntc_dd4x43me16mp7ehgp5hdaht3', 'notice', NULL, NULL, 0, 0, '1469386818d63f383efda5499f16ee7a5d4c86d8a77978da78479cbb869b80c4', 1, 'k2', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 'sent', 'accepted', NULL, 'scheduled', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000014684, 123, 'cc2c5e8a16ab3486b14472e7a316e1a2225d2dc678a105b8092d6d3d5fed3d11', 325, 'resend', 'main', '676985e0-8970-4097-af97-7dd1802d9b0b', NULL, 1800000014503, 1800000015682, 1800000015002, NULL, 1800000015655, 0, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-scheduled@example.com the mail "sent_scheduled"', 0, NULL, NULL, 'cc2c5e8a', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (21, 'ntc_dd4x43hz2v83dzk57tn8tcvy', 'notice', NULL, NULL, 0, 0, 'ab62562cc6f8b36d94929511826210c3402a699be2af182abafdd82a4c081419', 1, 'k2', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 'sent', 'accepted', NULL, 'sent', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000014810, 113, '899664af0f3fb62e2dcf9172b2910d18494003eed20ae08a62b2d835735b18ff', 315, 'resend', 'main', '6d92fe47-562e-4fd5-aa32-96a712a3494f', NULL, 1800000014607, 1800000015907, 1800000015198, NULL, 1800000015902, 1, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-sent@example.com the mail "sent_sent"', 0, NULL, NULL, '899664af', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (22, 'ntc_dd4x43kzc47ke6dwn2szwhkw', 'notice', NULL, NULL, 0, 0, 'a159584c4ef4168b3c19fa4f20912013ab9602ba14e9abf06e1a577732416688', 1, 'k2', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000014989, 119, '32a25a0988755b0b4e8729b72e03024ee90c8ed56889e0d36f0eebfb5e96ed9a', 321, 'resend', 'main', '900810f2-5576-4969-8964-c477ef666c58', NULL, 1800000014763, 1800000016103, 1800000015434, NULL, 1800000016097, 2, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delayed@example.com the mail "sent_delayed"', 0, NULL, NULL, '32a25a09', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (23, 'ntc_dd4x43g1x9e29byb3qnyrvwa', 'notice', NULL, NULL, 0, 0, 'd7364433b83c517bc23e65f1c833b58a76fdd8c0e526a79d1bb8057635c54d8e', 1, 'k2', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000015082, 123, '24806081fcfa212f1d622e9d170771f5e822a9ed8d129dfa8578f4deb25c6b64', 325, 'resend', 'main', '162c08b3-4654-4554-9255-2bca083b1d71', NULL, 1800000014863, 1800000016350, 1800000015661, NULL, 1800000016345, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delivered@example.com the mail "sent_delivered"', 0, NULL, NULL, '24806081', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (24, 'ntc_dd4x43yda3te4dnnxph9vkh4', 'notice', NULL, NULL, 0, 0, '84eeb35cb7ee6eaa00aa5fd3c42e08cb4fb64735fcbaa9e25dc1364828bc683f', 1, 'k2', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 'sent', 'accepted', NULL, 'failed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000015429, 117, 'd2b4017e46fb3b3baa573d007d1ea6b95bb5d441245f47273fb968ae950f3fbc', 319, 'resend', 'main', 'f33f25d9-8dc4-4bef-8976-ef7817a8c73b', NULL, 1800000015051, 1800000016638, 1800000016221, NULL, 1800000016632, 4, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-failed@example.com the mail "sent_failed"', 1800000015254, NULL, NULL, 'd2b4017e', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (25, 'ntc_dd4x43xh2fttcsykjrazgysq', 'notice', NULL, NULL, 0, 0, 'b1841ab78cf06a5dfa523e59ea3db216368a57e59523126e2d3841d505dfe963', 1, 'k2', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 'sent', 'accepted', NULL, 'suppressed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000015429, 125, '8e0e0900bbddc33dd91d99a9d81d193277fc31e27c02c40c8634aa8186b758b2', 327, 'resend', 'main', 'b458fe0e-4911-4842-bdde-0069c8013b95', NULL, 1800000015255, 1800000016883, 1800000016221, NULL, 1800000016870, 5, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-suppressed@example.com the mail "sent_suppressed"', 1800000015330, NULL, NULL, '8e0e0900', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (26, 'ntc_dd4x43zyrk5gz6q939bj3gga', 'notice', NULL, NULL, 0, 0, 'ed52d25def269b909dc2d38108518c97976250903c59daee480f63f686d03652', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000016518, 119, '90e6e5ca1af4f9702770d0b05a5db77acac889486421384ea8f94326c48a497a', 321, 'resend', 'main', '2bd7d67e-0330-4874-b27c-3303f1f09479', NULL, 1800000015342, 1800000017361, 1800000016910, NULL, 1800000017339, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "sent_bounced"', 1800000015403, NULL, NULL, '90e6e5ca', NULL, NULL, NULL, NULL, 'address.unknown', NULL);
INSERT INTO outbox VALUES (27, 'ntc_dd4x43s7emkzv0earbpsn0ce', 'notice', NULL, NULL, 0, 0, '0ed67fb435cff8d8e02745e9a265204f12c4ef89b1346c0cc5090efaffa885fe', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 'sent', 'accepted', NULL, 'complained', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000016518, 125, '0e0aafd3558d7fbef8e97e99724033d07f1bdd06c0358b48e3d81357fdf4bdbc', 327, 'resend', 'main', 'af9b2ac4-8e44-4e87-b5af-c9f8f786654e', NULL, 1800000015408, 1800000017670, 1800000016910, NULL, 1800000017664, 7, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "sent_complained"', 1800000015477, NULL, NULL, '0e0aafd3', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (28, 'ntc_dd4x449zw5vcz1m6t54s5bma', 'notice', NULL, NULL, 0, 0, '8fac583c00f0653a65a4cfbeb9c55e4e0fa447e360adccc1de48e9ee0b37ca64', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1800000017840, 1800000018106, 1800000018106, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "suppressed"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (29, 'ntc_dd4x44nbvf2zkjxrtec2k83s', 'notice', NULL, NULL, 0, 0, '56436a858f5d4bf81963ac42aa179a7308758950de59aa85df6a830b48fb0f45', 1, 'k2', '717b226947327217d78859f83f0428908b679c5ef034367154232a8691c2cec7', 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000018682, 107, '24536e6f9de347fa45fe3484f6b62bf315f2b4cf7ffdd235cb22c1f106dd7265', 309, 'resend', 'main', NULL, 'validation_error', 1800000018531, 1800000018779, 1800000018779, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed@example.com the mail "failed"', 0, NULL, NULL, '24536e6f', NULL, NULL, NULL, NULL, 'address', NULL);
INSERT INTO outbox VALUES (30, 'ntc_dd4x44g7f010kxv65yjqc5sq', 'notice', NULL, NULL, 0, 0, '1e398142bd374e10e755012c545f9bc00952e612c69189ab2bab9f78e6c352f2', 1, 'k2', '31681278b47ec728cbc8f735c89836b21028bfa8c2f6fba1d266c34de8c934ad', 'sealpost-f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799996418869, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1800000018876, 1800000018876, 1800000018876, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired@example.com the mail "expired"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (31, 'ntc_dd4x44mnrhb89fgxpmybhgm9', 'notice', NULL, NULL, 0, 0, 'b2fb0b3e6e9f374399438c3603e4e71732a02cf3be1972810029f4547235f30e', 1, 'k2', '33d4e9ca062131df3aa7e5a421717d5d3f456f7acd5b2c9c69b3e168aafd182f', 'sealpost-2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8-0', 'canceled', 'canceled_by_producer', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1800086418977, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1800000018998, 1800000019108, 1800000019108, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'canceled@example.com the mail "canceled"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (32, 'ntc_dd4x44vq5nn26m36pvgpf46q', 'notice', NULL, NULL, 0, 0, '', 0, 'k2', '72efe52a8f4b9607300f37b67890309f9ea9b06c0909805dc4f5d4559afb5d75', 'sealpost-165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce-0', 'external', 'backfilled', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL, 1800000019216, 1800000019216, 1800000019216, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'old-system', NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (33, 'ntc_dd4x44va8e9qjewgcmm59q5g', 'notice', NULL, NULL, 0, 0, '191e250b76e8073b180efb7784754ab517e1f2a12113a61810bba4921870e944', 1, 'k2', 'fe1d186a523ac1c808660a33398a861cf2149e2c06c373145de5b55fbca44d4f', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000380062, 111, '6772c1fc2ff6e9b7df29ff3d08faefb99901a7b9d7203de5d172db718e23bacd', 313, 'resend', 'main', 'cb476426-12ba-4fd9-bc9d-d73cdf362981', NULL, 1800000019411, 1800000380230, 1800000380230, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'backlog', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 0, 0, NULL, 0, 1800000379848, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'replayed@example.com the mail "replayed"', NULL, NULL, NULL, '6772c1fc', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (34, 'ntc_dd4x44xj9j5p5ebjgs6pfy9x', 'notice', NULL, NULL, 0, 0, '4bfd75eb17c5bdd4e02d06bc5eb8359a58a3727eb441886267857722220787ac', 1, 'k2', '48fe98f20b2261184e9d62d89a121b82ffc2f058a9207bdcdd51d81290743b13', 'sealpost-882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2-0', 'dead_letter', 'letter_unreadable', 'pipeline', NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1800000079534, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'letter_unreadable', 1800000019534, 1800000380062, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-pipeline@example.com the mail "dead_pipeline"', 1800000379848, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (35, 'ntc_dd4x6z310y8b4kf3wg0c32fg', 'notice', NULL, NULL, 0, 0, 'fe49565e652603c74fbd7ea5c0f7da5f3424396e85c5d92417f692ae7e6568ee', 1, 'k2', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000380563, 113, '7a951af66669f806d81cb7d6b16d2436e9075a68dc5a18774edb7639e1624413', 315, 'resend', 'main', 'c35cd89d-5e3b-4ed2-9d28-5bd378e116a2', NULL, 1800000380391, 1800000380681, 1800000380681, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, '7a951af6', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (36, 'rpt_dd4x6z2hptvqf4hpr91s1vt0', 'report', NULL, NULL, 0, 0, 'eeb8ac8036c95ac2bbbef0210b9b45e5f4eae111ae6761e4181c87b84afccfb0', 1, 'k2', 'a110d5ce281dab49e1ed9f0161d5ccfdfc47b07438c200fad471432d2af7ccf5', 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000381269, 233, '640ed5cecab9d80454a7e65e65aaa29c3ba2d6557cdee7cadd0ac0d9a8312abf', 361, 'cloudflare', 'main', '8c3483b6-1f79-4616-8645-ece13109e270', NULL, 1800000380970, 1800000381484, 1800000381484, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-sent@example.com the report "bound_sent"', 1800000381060, NULL, NULL, '640ed5ce', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (37, 'rpt_dd4x6z8msfy0s3ayxsnfqyyv', 'report', NULL, NULL, 0, 0, 'c55eab58a04068e71278bfcecc919e2b214fc48bbce0bcd9da81dfa344ccc7ff', 1, 'k2', '28f29a8ea6f3f87193de2ac420b793e6e0b03810e98e566c3418097b0bd774f3', 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1800000381890, 239, 'af66a761ecd5874d19ef5c9b5ce1fd55b9b50936b1fbb8673dc3f13e2a96e681', 367, 'cloudflare', 'main', NULL, 'disconnected', 1800000381747, 1800000382034, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-unknown@example.com the report "bound_unknown"', 0, NULL, NULL, 'af66a761', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (38, 'drv_dd4x6zg0kap5db1vf5qfhj3w', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'b635b78e7e496d9c61a47325cf4975bbbb1e9b0265198ccdb23a9aae4d89c001', 1, 'k2', 'a83f75ceb65b5822e9f5b04febcb402d2a088187e44c58956cba519e00f9a074', 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000382917, 116, 'ac52f07c78b1b6d1ff4b77dc58a0318e718009641098395132ee2af770bf09a3', 2437, 'resend', 'main', '2e11483b-f98f-4362-b940-3621cd0af88b', NULL, 1800000382360, 1800000383411, 1800000383411, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada demo-visitor@example.com we received your demo request', 1800000382669, NULL, NULL, 'ac52f07c', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (39, 'drt_dd4x6znw4rvpy7ewz1e1dmke', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '10685d22c8a2d973c52427947ffe17635317c2693cfe5307fb5e813f5c1fd789', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 275, NULL, NULL, NULL, NULL, NULL, NULL, 1800000382360, 1800000412760, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1800000412642, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada, example ltd', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (40, 'plg_dd4x6zn6s8bct60n04zq0vdx', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'e681aaec749c6143f51cee1886701a59286f2d50be1332068f105a5dae580f7b', 1, 'k2', '14dbec867eeed211c4c7d13c5a2f933b5c61702f1b7a36dba8979c29d2c8ec02', 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000383071, 208, '5f8a2aa5471bb063963a8493a22719e3ed1f6b9921a4b1106c12676464b09ce6', 3620, 'resend', 'main', 'aff3579c-854e-4749-8752-398cc1514ca7', NULL, 1800000382618, 1800000383439, 1800000383439, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada pledged@example.com thank you for your pledge of eur 49.90', 0, NULL, NULL, '5f8a2aa5', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (41, 'dec_dd4x6zv1k80z1te61md6n5c8', 'application_decision', 'application_decision', '907a37999852159f', 0, 0, '6d843e15c7b7cdc8d863580fba997701257ef885478b07d7134c75181fb8ea46', 1, 'k2', 'a13c4e64bb61edef04f0cb62e4ed0a7608c46b752a9dd0e07725503165c43ac6', 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000383750, 155, '81302e597c6157143881db3eaba6420a27425ee05cfa0374c353846d14647321', 2318, 'resend', 'main', 'c9eeebee-1fe7-42ce-b3bc-e4f06422193f', NULL, 1800000383430, 1800000383954, 1800000383954, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada decided@example.com your application to mentoring was accepted', 0, NULL, NULL, '81302e59', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (42, 'inv_dd4x6zzb6p1pzgf8n7gxjtxc', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '90308edbcfe339f6345c0787197e2029e51db3885d08ad81e7cfcf5c3b9ee53e', 1, 'k2', '7fc93a3f690ec130c89c2aaf803fdf96359ab7e73d2e46c2166b6d65ee3bd4ec', 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000384204, 217, '59f7a77a489cb6ce3db5ebdaf3cc0b5ae3e8436d527f3c47c68d6436734b3cd0', 2875, 'resend', 'main', '1cffa5e2-af3f-40e0-b6c6-20b10c05265b', NULL, 1800000383618, 1800000384524, 1800000384524, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada invited@example.com grace invites you to mentoring', 0, NULL, NULL, '59f7a77a', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (43, 'ntc_dd4x7018npg9mqws4gat2h2f', 'notice', NULL, NULL, 0, 0, 'dab144a1ad30333476f0edd942da7f1dfa4a5898b159f932ec73816e0f4deebd', 1, 'k2', '7c1a6bd1f7131654506bafc264bd1b3fa884334d4ac46a4e9d3b0bb7cb25f920', 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000384933, 123, 'f4ab1d1791c595a7da4b90b67c30489aab202c2797ff60cef3ee4838730e0ec6', 325, 'resend', 'main', '6a587280-2c0a-43d2-ba02-3a416199b2c7', NULL, 1800000384828, 1800000385130, 1800000385130, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-adopted@example.com the mail "letter_adopted"', 0, NULL, NULL, 'f4ab1d17', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (44, 'ntc_dd4x70aax1ccrdg26ycv6att', 'notice', NULL, NULL, 0, 0, 'bc2582c8bd8dcce6d15f75e9839661386bb4236e400818f4271f5e08e7bd0c26', 1, 'k2', 'd1a62f1ff9bcc304fe05259b0cdf4d2b77c55a0dc5a7f5f164c207c62f77f949', 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000386134, 121, '0158c550b7415aa22b0fc93a3538d937a2cd34d9cb0a913de1d062d1881836cd', 323, 'resend', 'main', 'c7f8839a-0c00-4a49-b88b-2e7ea4926f36', NULL, 1800000385958, 1800000386326, 1800000386326, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-mended@example.com the mail "letter_mended"', 0, NULL, NULL, '0158c550', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (45, 'cmp_dd4x70jywv99txq1gqvt5msx', 'campaign', NULL, NULL, 0, 0, '80417afbfe840726fface1972407408cabc47585a63d11408da71ed1980e2191', 1, 'k2', 'bccb60edd1240771a9af8f7b5607c5c95d312202b2151552d2ceb6bbf6a682f0', 'sealpost-a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000387839, 101, 'b2a8c79c269f5a1f395b0b3fe01c9fd80d5021d792d8df1892e9747c1bee0e8b', 572, 'resend', 'main', 'ae1cf5dd-4d18-4f60-bd04-2445187e650e', NULL, 1800000386834, 1800000388730, 1800000388730, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_ahn6p5h1rk7mr80z2m7ewaqmy0', 0, 0, NULL, 0, 1800000387359, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-one@example.com spring', 1800000387359, NULL, NULL, 'b2a8c79c', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (46, 'cmp_dd4x70gnxaq6xp0f8v6vnm0m', 'campaign', NULL, NULL, 0, 0, 'b1b9d5d375ec20939296dac05728ae68decd331960af7e4280b2d563a42ae6fe', 1, 'k2', '46953b8016d2178adc0c5d51a07b1895c5b09b8372891809e784d828c0761560', 'sealpost-b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000387839, 103, 'b2a8c79c269f5a1f395b0b3fe01c9fd80d5021d792d8df1892e9747c1bee0e8b', 574, 'resend', 'main', '00000001-4d18-4f60-bd04-2445187e650e', NULL, 1800000386834, 1800000388730, 1800000388730, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_ahn6p5h1rk7mr80z2m7ewaqmy0', 1, 0, NULL, 0, 1800000387359, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-other@example.com spring', 1800000387359, NULL, NULL, 'b2a8c79c', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (47, 'ann_dd4x70yjsaqenbav3c86afpq', 'announcement', NULL, NULL, 0, 0, 'f539042e5100284449693a3fdf69239dc4c896aec3397b074223e03a7462d486', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000387839, 113, '5fe0be54152d84dcc50646a3926a3cd40860a111fd3899723745b88d74c0fbb1', 588, 'resend', 'main', 'd9a4b42e-60b2-454b-b0ed-50135fea3f6d', NULL, 1800000387006, 1800000388730, 1800000388730, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 0, 0, NULL, 0, 1800000387359, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "announced"', 1800000387359, NULL, NULL, '5fe0be54', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (48, 'rnw_dd4x70rh30p81j9rn6r8dsyd', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799957186815, 1800129986815, 0, 1800000387839, 250, '39c861257fe9f496de201d8c2e73d78d93fc30c72681083126a085efbca7c5ea', 4126, 'resend', 'main', '69db3d55-0b61-46c9-a6e3-1c82813ca1a3', NULL, 1800000387130, 1800000388730, 1800000388730, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 0, 0, NULL, 0, 1800000387359, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 1800000387359, NULL, NULL, '39c86125', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (49, 'ann_dd4x720tf8h1ykxv3s94m6kk', 'announcement', NULL, NULL, 0, 0, '588dc3e22d49e7cb86b67fdde5253552e133fc642df9069e102370e0f5cfd4eb', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 116, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1800000392117, 1800000392748, 1800000392748, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1800000392296, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "unsubscribed"', 1800000392296, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (50, 'ann_dd4x729cfgyz733t93v40m4v', 'announcement', NULL, NULL, 0, 0, '2bd57d19285dba79fb2a1b1f7036ecc56aec1df0283e952ec822ba79768956d8', 1, 'k2', '91614f007ec22256b1171db6ade441db37ecd40865363601e2e854d9194abae3', 'sealpost-baf3d6541911679839c861660fab3cd88e038e243428cd5787f367f0472b0633-0', 'canceled', 'purged', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1800086793076, NULL, 0, NULL, 107, NULL, NULL, NULL, NULL, NULL, NULL, 1800000393083, 1800000393108, 1800000393108, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'purged@example.com the mail "purged"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (51, 'ntc_dd4x729tvcxnt76rr8gvp79y', 'notice', NULL, NULL, 0, 0, 'f7335860dfe5e515d5ddff9d3aa3c9b52c0ead49be63720af919e57d59cb1a27', 1, 'k2', '86f2a05b7ab1511fd0c4eebf1f0e0eb2774c4f9a9859d148b917d9d8963b236d', 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000393284, 117, '6cc28663aaab7224f8a49257dd525bf502f34c92ce87561c625cad7c6e938543', 319, 'resend', 'main', 'bdcc7ea1-66c3-45d5-901c-4a1941cd372a', NULL, 1800000393207, 1800000393380, 1800000393380, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-intent@example.com the mail "bare_intent"', 0, NULL, NULL, '6cc28663', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (52, 'em_dd4x72dy88rrhnwgp64y9dgk', 'emails', NULL, NULL, 0, 0, 'a87f3734a54e175d0067dffc0531355450023e1f310ce00ca86d66e9fa1f4070', 1, 'k2', '288ab30697784ac19f77e6819107bcd71b06d21608baa9fd038930b67a93eed2', 'sealpost-em_dd4x72dy88rrhnwgp64y9dgk-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000393348, 151, '2bb2a6485f5d322a7e353befa20da6999c099db417a025a00f82aa943e26178c', 300, 'resend', 'main', '8a15b008-5b3a-417e-83af-861109b46263', NULL, 1800000393263, 1800000393613, 1800000393613, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4x72dy88rrhnwgp64y9dgk-0', 0, 0, NULL, 0, 0, '9b828d53', 1, NULL, NULL, NULL, NULL, 'bare-email@example.com the mail "bare_email"', 0, NULL, NULL, '2bb2a648', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (53, 'em_dd4x72azzqht8h3veadk1cjc', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', 'd3f077df9d72d4885be500944d3ebb4f9595e0b10da7aee125ddf9d3c906fc15', 'sealpost-em_dd4x72azzqht8h3veadk1cjc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000393538, 159, 'f2792dea8b5b0578694596c70378535190794fe741068709d5dcea85185a9e22', 308, 'resend', 'main', 'ba8c8cd4-094c-4a31-9c58-1f55a0fc72a8', NULL, 1800000393326, 1800000393873, 1800000393873, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_02ndtnd94a1ax23jnp2ycy6484', 0, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd4x72azzqht8h3veadk1cjc', NULL, NULL, NULL, 'bare-batch-one@example.com the mail "bare_batch_one"', 1800000393379, NULL, NULL, 'f2792dea', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (54, 'em_dd4x7288d57wz2y965gy01mg', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', '72bf382cbf621c192912bd20a766dd2c23b5145b73f0cea14b00bf9733c4e9ef', 'sealpost-em_dd4x7288d57wz2y965gy01mg-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000393538, 163, 'f2792dea8b5b0578694596c70378535190794fe741068709d5dcea85185a9e22', 312, 'resend', 'main', '00000001-094c-4a31-9c58-1f55a0fc72a8', NULL, 1800000393326, 1800000393873, 1800000393873, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_02ndtnd94a1ax23jnp2ycy6484', 1, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd4x72azzqht8h3veadk1cjc', NULL, NULL, NULL, 'bare-batch-other@example.com the mail "bare_batch_other"', 1800000393379, NULL, NULL, 'f2792dea', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (55, 'plg_dd4x72cz0h1nqdyh6szf7567', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '76cc92c8fb9f64fdd22f2445d306520d191606536422cd4d86ceef52f650cd35', 1, 'k2', '3f43cd60d0054b881cb5684c75b54c4cd751cb3df484d52407228879a2d69b35', 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000393454, 211, '2cb4c2dae8deb791063e2430df19a60cf1d94f70b146b24bbee30767218011be', 3620, 'resend', 'main', '729234e2-f4c7-43a2-92d7-e62509a599a0', NULL, 1800000393398, 1800000393549, 1800000393549, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-pledge@example.com thank you for your pledge of eur 5.00', 0, NULL, NULL, '2cb4c2da', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (56, 'drv_dd4x72fs5vw1ddryff8ytkkg', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '36fade1d53e5d370b33564db69aba1381601bc0d473a78083a29d0c06426d876', 1, 'k2', 'b4427e0656ab23b9af820d75100b25672888bfedeeb92e98a1856f4d28f34956', 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000394172, 113, 'de37052dbe58c82ac993706ea069e1d568a97f96d9782edc6155653aaeb035fc', 2434, 'resend', 'main', '084b51d4-b034-408c-9666-76c240e480c4', NULL, 1800000393429, 1800000394439, 1800000394439, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-demo@example.com we received your demo request', 1800000393518, NULL, NULL, 'de37052d', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (57, 'drt_dd4x72e7rq9km3qxqb074b54', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '78c333d5d2e1aba3ea9b714df56bfb7d65a9c3b31d71758fff88699a71ff16b6', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1800000393429, 1800000606065, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1800000605830, '9b828d53', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (58, 'inv_dd4x7294xaezye7537jgac4g', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '5974b1f8de316d5bab9545417773faa56aa02a791e5827e319f2c504ac425e9f', 1, 'k2', '2dbaf1c68121fdabaa7132ab36e69ae9620a115c6c05997f056895785a9461ff', 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000393634, 187, '4c9243535abcfe112d8a98fa8de8109b4bee2e57aea1ba5923dad978a465e143', 2862, 'resend', 'main', 'd7f9c83b-0521-4d21-86a1-d532c7944f75', NULL, 1800000393530, 1800000394117, 1800000394117, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-invited@example.com grace invites you to mentoring', 0, NULL, NULL, '4c924353', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (59, 'rnw_dd4x729g23165tc1qdn3sy8y', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '9038c2948e1a0deb511e60750ab97573c1c4ec31f0fb50d7470d8bf7f2b17b12', 1, 'k2', 'a2c9745815428adfe4cd25778cd45c9198a37209d15d7a753902a36dcf5db9c3', 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799957193591, 1800129993591, 0, 1800000395144, 260, '142062c88693c9dd6aee1eec6c00b62656b19d75abd40e0ca8a57183f745fbda', 4226, 'resend', 'main', 'faa234a7-c81f-42ce-9da4-e34eccd04e4e', NULL, 1800000393596, 1800000395678, 1800000395678, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 0, 0, NULL, 0, 1800000394665, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal@example.com tea renews on 17 january 2027', 1800000394665, NULL, NULL, '142062c8', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (60, 'rnw_dd4x72b1xf1f6pwv3r6jh2vk', 'renewal_notice', 'renewal_notice', NULL, 0, 0, 'c679fc23216da00ce87071e8ee85abd4f0ba2e6a85e2cda2a83d7c78842bbaa2', 1, 'k2', '7baa890517e1a6e27c06edce7b693eefa453ca0c308bc5c5cdb1f129b57b4d7f', 'sealpost-264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800086793673, NULL, 1800086793673, 1800259593673, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1800000393711, 1800000393711, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal-waiting@example.com tea renews on 19 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (61, 'ntc_dd4x73416zdw7nqkj6m30hwz', 'notice', NULL, NULL, 0, 0, 'cc17505c06de95627101c838e1d61b74874f3de53a97e1209238064a64f06be6', 1, 'k2', '04d0dc07348ffcdbbb4735803c7b255671ca4e5c749a379451db654ebe5ebf6a', 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000396246, 117, '7b967b74b35ca066ec1404f414b9ae782c7b2036ebfe68bd74386f04ae41157e', 319, 'resend', 'main', '88a11a1b-37bb-4299-9606-7df74eeec26b', NULL, 1800000396156, 1800000396335, 1800000396335, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-intent@example.com the mail "shop_intent"', 0, NULL, NULL, '7b967b74', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (62, 'em_dd4x733g7sn0745k9bmgf6e8', 'emails', NULL, NULL, 0, 0, 'edaa1d9cdaf8bca133497a0ac38532c606e3fda6adabe3078cbbe1c8c210b808', 1, 'k2', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 'sealpost-em_dd4x733g7sn0745k9bmgf6e8-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000396393, 151, '190b2bde65cae080611d3cb81ef056b26ca623cee84e68e7e35abc2695b248d8', 300, 'resend', 'main', 'cc2f6a55-8a16-4e79-961e-691457bb66f9', NULL, 1800000396217, 1800000404258, 1800000396753, NULL, 1800000404249, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4x733g7sn0745k9bmgf6e8-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'shop-email@example.com the mail "shop_email"', 0, NULL, NULL, '190b2bde', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (63, 'em_dd4x73104g7hvy8m14cvz242', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd5d3cb18158218521683e442164929b1d4ceb47d440aad8cc7434641b7e56b8e', 'sealpost-em_dd4x73104g7hvy8m14cvz242-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000396690, 159, 'de6a31a603d2607cfc91ffaaaa65fce075ec60ab3d145254462b9ce35bd267fb', 308, 'resend', 'main', 'd2179a4d-c50c-4357-a6ff-d6c41c20187b', NULL, 1800000396334, 1800000397069, 1800000397069, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_vtz3fen36m29can4f0r41y04t8', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dd4x73104g7hvy8m14cvz242', NULL, NULL, '["8d9001d3"]', 'shop-batch-one@example.com the mail "shop_batch_one"', 1800000396442, NULL, NULL, 'de6a31a6', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (64, 'em_dd4x731tv9js6tkyz45k8wny', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd0d232a0c2b76ef3a97811407d8ee7a838c3f62d354de391e5146e5c871d6251', 'sealpost-em_dd4x731tv9js6tkyz45k8wny-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000396690, 163, 'de6a31a603d2607cfc91ffaaaa65fce075ec60ab3d145254462b9ce35bd267fb', 312, 'resend', 'main', '00000001-c50c-4357-a6ff-d6c41c20187b', NULL, 1800000396334, 1800000397069, 1800000397069, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_vtz3fen36m29can4f0r41y04t8', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dd4x73104g7hvy8m14cvz242', NULL, NULL, '["8d9001d3"]', 'shop-batch-other@example.com the mail "shop_batch_other"', 1800000396442, NULL, NULL, 'de6a31a6', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (65, 'plg_dd4x731vww573jw4b16gr3dg', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '54b2ea6ef52b8e0c1ae01de4d9f95680bb49e2251d3b22d935ddc34408022827', 1, 'k2', 'e6f89b0589e8fbe51b1ee11f1405c66b3705c202086a1a1c0e2cd6d27dad74de', 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000396641, 211, 'b1c9d7ea48c233bbbbc4592d25ed7597a49350996a5f7084d2cb4acab37915de', 3620, 'resend', 'main', '10fa5f31-fa3e-4a8d-8857-d4d473575c62', NULL, 1800000396423, 1800000396862, 1800000396862, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-pledge@example.com thank you for your pledge of eur 5.00', 0, NULL, NULL, 'b1c9d7ea', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (66, 'drv_dd4x730ar5wr606whf994c73', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'db8c8e8a95ecf1ca8f12112c995b162f2db46e11645bbee5e033c993ccbf548d', 1, 'k2', '1fe18607302a6b0867b25b124c1b8d564704e22adba64b3c461ba3537a58a3f6', 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000397502, 113, '98be355bf7e969f63bad3021a11c53e17dfbb4109303065100990227ae11eeea', 2434, 'resend', 'main', 'f2770a5b-4e17-466d-ad52-5ac0360b16e1', NULL, 1800000396526, 1800000397661, 1800000397661, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-demo@example.com we received your demo request', 1800000396586, NULL, NULL, '98be355b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (67, 'drt_dd4x737w1jtzyj0e80eck30d', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '24c8af70f89b02ce0e0638b9f1c29a68c2ed266d30cc94fbd9afb2153d92d356', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1800000396526, 1800000606065, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1800000605830, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (68, 'inv_dd4x733zbdth28f36m74z2ww', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'b804f7cba191fa411b362c7ce53955f28cce828e05ea43873842e83407873361', 1, 'k2', 'd2f23ba930c7d0c63e0e23163d81ec3cc94e5a237ae28cb5bd32bf0444f1e6b0', 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000396954, 187, 'dfcf751e2e66a8b94e7e197e0dbdbaadd7653d864b285fd8838858709b82e87e', 2862, 'resend', 'main', 'e79efe18-c2ee-4904-9af7-b485dabb3a35', NULL, 1800000396588, 1800000397381, 1800000397381, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-invited@example.com grace invites you to mentoring', 0, NULL, NULL, 'dfcf751e', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (69, 'rnw_dd4x7354jf8er6z8y3xevamz', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '7c89677b32aae62b45907d2d2fc2fbccc7c18705a0e42c2961013e5c2fbf4483', 1, 'k2', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799957196805, 1800129996805, 0, 1800000398252, 260, 'faceb009a79c7a06046bdc55fcfb87bf6eeddac9fdb9311f9ebd7c4b298b4327', 4226, 'resend', 'main', '3043e30d-533b-461c-8c05-afd8796d4c62', NULL, 1800000396834, 1800000404338, 1800000398762, NULL, 1800000404324, 3, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 0, 0, NULL, 0, 1800000397922, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal@example.com tea renews on 17 january 2027', 1800000397922, NULL, NULL, 'faceb009', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (70, 'rnw_dd4x73bkd2xyzey32jw661px', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '2562cd617ce0fc36e1ef65db9e69fc9965c64be3ff8ab5c16877b0ee84a32ce8', 1, 'k2', 'cf996ec16a307597588ec4b104735400965c3c760d8e958c4994db2e2e61cf13', 'sealpost-19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800086797022, NULL, 1800086797022, 1800259597022, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1800000397043, 1800000397043, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal-waiting@example.com tea renews on 19 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (71, 'ntc_dd4x73hx0txhy0p37s2vaa34', 'notice', NULL, NULL, 0, 0, 'e275d4cacaeec5853af057c82c8944b230257e5a8b7bb41a4829c1406ae240b5', 1, 'k2', 'c595bb37d6ebbb7554d074d6d58bd41f1c1be26d1cc26b41c96d231467096447', 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000399029, 117, '9983fc17ce617733b86f2ca615bf62320f2f385d64edf0f18bd78bab245fbf70', 319, 'resend', 'main', '92b106a5-9a1d-4b55-8f3d-ac2a02997013', NULL, 1800000398922, 1800000399196, 1800000399196, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-intent@example.com the mail "blog_intent"', 0, NULL, NULL, '9983fc17', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (72, 'em_dd4x73k5d9xy75s3gmzm1ah0', 'emails', NULL, NULL, 0, 0, '859718f37534bd7b9e14c31da56f67d8695ea74e223ebd698ff7b6b20c318af7', 1, 'k2', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 'sealpost-em_dd4x73k5d9xy75s3gmzm1ah0-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000399137, 151, 'cb112790f3ea355cadaa8dec143449d15d105f8e9ddc261f9e344bb2dac7ce0a', 300, 'resend', 'main', 'a1d6bc05-f802-4f13-87cb-5bdf5f1c04e5', NULL, 1800000398982, 1800000404171, 1800000399506, NULL, 1800000404169, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4x73k5d9xy75s3gmzm1ah0-0', 0, 0, NULL, 0, 0, 'blog', 1, NULL, NULL, NULL, '["def53e95"]', 'blog-email@example.com the mail "blog_email"', 0, NULL, NULL, 'cb112790', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (73, 'em_dd4x73zj76yjb9n08gpf285e', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'e8e4884b1c7730541ab53b70ac712983777323b31259b27b026555e4c8315b62', 'sealpost-em_dd4x73zj76yjb9n08gpf285e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000399414, 159, '61f13773c20edc521b3cb7aa9ca04bb8901d1a8e6f7b27446a8bcc1063de9422', 308, 'resend', 'main', '17651b46-bd0f-4678-bdf5-196f0a6e0e78', NULL, 1800000399099, 1800000399790, 1800000399790, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_er0z9k386x3dejj6sfc5cmtz7m', 0, 0, NULL, 0, 0, 'blog', 1, 'em_dd4x73zj76yjb9n08gpf285e', NULL, NULL, '["def53e95"]', 'blog-batch-one@example.com the mail "blog_batch_one"', 1800000399200, NULL, NULL, '61f13773', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (74, 'em_dd4x73vbyn21c37w77nay0vn', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'fe82bbe48b91a6b880729d1e2b71a8fd9547b05236630e44fcf3ffcdae096408', 'sealpost-em_dd4x73vbyn21c37w77nay0vn-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000399414, 163, '61f13773c20edc521b3cb7aa9ca04bb8901d1a8e6f7b27446a8bcc1063de9422', 312, 'resend', 'main', '00000001-bd0f-4678-bdf5-196f0a6e0e78', NULL, 1800000399099, 1800000399790, 1800000399790, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_er0z9k386x3dejj6sfc5cmtz7m', 1, 0, NULL, 0, 0, 'blog', 1, 'em_dd4x73zj76yjb9n08gpf285e', NULL, NULL, '["def53e95"]', 'blog-batch-other@example.com the mail "blog_batch_other"', 1800000399200, NULL, NULL, '61f13773', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (75, 'plg_dd4x73rf9pvfhc7pxa4qz617', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '103d3b82c78ad597ca25d00f9664c7cd720ee066be8fd1f90810d0e106e8d360', 1, 'k2', 'e60892fd54288dc2920851e5a25bba4da2bc844fcd28e7fc52bff12330fa427f', 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000399484, 211, '23a1acd2c47abad46530a70c55c32655c86c630ab4c0360bf305d16c8f087ee4', 3620, 'resend', 'main', '8bf9d1e0-d3db-4452-a96f-c4948f469b6b', NULL, 1800000399219, 1800000399857, 1800000399857, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-pledge@example.com thank you for your pledge of eur 5.00', 1800000399348, NULL, NULL, '23a1acd2', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (76, 'drv_dd4x73v25brbytbpbtmrcpg3', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '677e6f7afed53090e64dd307fb9007796b4a104deb79c823001a2c9468214a89', 1, 'k2', '1ec86d3a0fa4f089a777259385c70161d0689f5f698aa5637a8c7c9edaf2ace3', 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000400278, 113, '3ca1a9fb926ef974d09d30a4531660b95296611807b4d656a604e4069de4d66c', 2434, 'resend', 'main', '4add31ad-b9ef-46aa-a7df-a83471871755', NULL, 1800000399363, 1800000400461, 1800000400461, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-demo@example.com we received your demo request', 1800000399562, NULL, NULL, '3ca1a9fb', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (77, 'drt_dd4x73vq0rr0jkdzhzd86h5t', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '7a6bb3f5d94e5b701252e0289e969a47fda8d16e7a97695cd2beff32f98a6e31', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1800000399363, 1800000606065, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1800000605830, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (78, 'inv_dd4x73te0w8s8c2xem4tec4x', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'd97e3eb62a8f89f5b606bce0d806cd2caeb2c469744ee735bab178349fd1e3b8', 1, 'k2', 'e09d2a41db7122caa68a9a6546144eb8132e2f555d862aa11990562b555365b3', 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000399834, 187, 'b7b32b923405dd4c4b1e63bccfdba46462e5bbf40c35f89d7a9c7fea6bf1f301', 2862, 'resend', 'main', 'e35a0693-9271-42ff-88b4-fe9bf35c969b', NULL, 1800000399564, 1800000400118, 1800000400118, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-invited@example.com grace invites you to mentoring', 1800000399744, NULL, NULL, 'b7b32b92', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (79, 'rnw_dd4x73swx99pxg3qc11qvs4j', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'f29f80bd93bbbb28a230a2fb57d548fba27077be442db10b0753c370ada25bf6', 1, 'k2', 'eb4b88b1654f9ba64429f37312cb5c38b5a75ac4991b989540655947fce0f4e2', 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799957199744, 1800129999744, 0, 1800000401058, 260, 'd778cfce0a5f738baec92b3ef1a7621a49b4741daf5155e21b3944e83c6f7043', 4226, 'resend', 'main', '4ca880d7-1a3e-400b-835d-43daf4559e86', NULL, 1800000399767, 1800000401314, 1800000401314, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 0, 0, NULL, 0, 1800000400724, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal@example.com tea renews on 17 january 2027', 1800000400724, NULL, NULL, 'd778cfce', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (80, 'rnw_dd4x73z8tmdjn1s7ys87rdwg', 'renewal_notice', 'renewal_notice', NULL, 0, 0, 'bc2d77868150eeb66d5bea35ca966c87a323c7c84073a5e1e8d7d2fddbae7056', 1, 'k2', '5efc902527685c54752be194f9f1307b2208e8de64ef4654e2adc9171047e97b', 'sealpost-96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800086799917, NULL, 1800086799917, 1800259599917, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1800000399950, 1800000399950, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal-waiting@example.com tea renews on 19 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (81, 'plg_dd4x74csgkmgbgb61yzqapax', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '3cf45f245284261c9aaf201690ee22f3f906fc91ba65031bedd62d46d8f03f91', 1, 'k2', '5d4d6defd5dafd4415da679899a768a8379fab8251c9c8f406fc684bd0962b52', 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000402078, 211, '7b3a7b2d3d94df455d4722d71418d04720d3f353853e40e2f0c909b58525158c', 3620, 'resend', 'main', 'd7c225af-d728-407c-a607-8be1d9da29b7', NULL, 1800000401977, 1800000402266, 1800000402266, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'ada page-pledge@example.com thank you for your pledge of eur 7.00', 1800000402010, NULL, NULL, '7b3a7b2d', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (82, 'em_dd4x74mwa2rseev1nrz4f3g0', 'emails', NULL, NULL, 0, 0, '1d1890da2232e6f2f1fc184f5811607c1eab334bd9c43e335f33b4edbb1ef880', 1, 'k2', '9d1ab0303147100380d57df47a8e26faf8c9eba8ba5e6b2c5165fec40c2fc564', 'sealpost-em_dd4x74mwa2rseev1nrz4f3g0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000402454, 157, 'b074550140af0077290e0362d444af21fcb304c1d0354522583d84e537ee2e9c', 306, 'resend', 'main', '10b589e9-3296-4bb2-9ba7-e8b2d9fd6d7c', NULL, 1800000402143, 1800000402576, 1800000402576, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_x4yfsgpyc58bdvjwe7s72k2xm4', 0, 0, NULL, 0, 0, 'store', 1, 'em_dd4x74mwa2rseev1nrz4f3g0', NULL, NULL, '["824d80d7"]', 'after-refused@example.com the mail "after_refused"', 1800000402279, NULL, NULL, 'b0745501', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (83, 'em_dd4x74mqt6naxgmmkc3tmdbv', 'emails', NULL, NULL, 0, 0, '2c0d2b6d03d9553f2b4be09aa6387cc306c6e07d9076ac36c0133af4df87f8f6', 1, 'k2', 'e789f96a4a47b163b93199f4af3728aa999f8fe5fafa5ec6fdbb4eca42d11766', 'sealpost-em_dd4x74mqt6naxgmmkc3tmdbv-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000402454, 167, 'b074550140af0077290e0362d444af21fcb304c1d0354522583d84e537ee2e9c', 316, 'resend', 'main', '00000001-3296-4bb2-9ba7-e8b2d9fd6d7c', NULL, 1800000402143, 1800000402576, 1800000402576, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_x4yfsgpyc58bdvjwe7s72k2xm4', 1, 0, NULL, 0, 0, 'store', 1, 'em_dd4x74mwa2rseev1nrz4f3g0', NULL, NULL, '["824d80d7"]', 'last-after-refused@example.com the mail "last_after_refused"', 1800000402279, NULL, NULL, 'b0745501', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (84, 'em_dd4x74j91p919r7aqntxtqk7', 'emails', NULL, NULL, 0, 0, '92ee28bb4adfdde22d76f704d099f9d078a4bd1d8703504e2852849bfa10e74f', 1, 'k2', 'b8a6cd3bffc9dadd4f89eea1ccb8ebf1a5f368a51ea34d0a0a85f7e1edb2c65e', 'sealpost-em_dd4x74j91p919r7aqntxtqk7-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000402838, 159, '12e615685ac72a11f66004d3c366b0ca4c3e1652037328a4552d2e3a45aec815', 308, 'resend', 'main', '21731bfa-df5b-4426-8c0a-85d0c43416f7', NULL, 1800000402278, 1800000403542, 1800000403542, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xe2xj6jmtr5h53cfsm2f3m1x9w', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dd4x74j91p919r7aqntxtqk7', NULL, NULL, '["8d9001d3"]', 'before-invalid@example.com the mail "before_invalid"', 1800000402422, NULL, NULL, '12e61568', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (85, 'em_dd4x74qb31e04ez5hhcvkhct', 'emails', NULL, NULL, 0, 0, 'ec5ebf6cf7d6a18db6f7014413260f183093fae5e1cb1eb861560ac63fb20847', 1, 'k2', '8d7bd6606e40d7be9ec35beb0f49e2ff76efb86e9540e75e41f3b3c8fe5146dd', 'sealpost-em_dd4x74qb31e04ez5hhcvkhct-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000402838, 157, '12e615685ac72a11f66004d3c366b0ca4c3e1652037328a4552d2e3a45aec815', 306, 'resend', 'main', '00000001-df5b-4426-8c0a-85d0c43416f7', NULL, 1800000402278, 1800000403542, 1800000403542, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_xe2xj6jmtr5h53cfsm2f3m1x9w', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dd4x74j91p919r7aqntxtqk7', NULL, NULL, '["8d9001d3"]', 'after-invalid@example.com the mail "after_invalid"', 1800000402422, NULL, NULL, '12e61568', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (86, 'em_dd4x74qbatex448k77d35hpn', 'emails', NULL, NULL, 0, 0, '14618ce5bb749dc5066e724de970f94049ff19b4ae9071eebcc2e35c0a963611', 1, 'k2', 'c3d9bc0872eefb2061f9285f19b58d0aadc90c03437dcfa9c12dceb9fc10ddea', 'sealpost-em_dd4x74qbatex448k77d35hpn-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000402581, 217, 'fddf14419f2a923fbf4148741e06f5c06253b33d94ded1fbb4185b1388f57622', 347, 'resend', 'main', '9b6707ac-cacb-4561-8653-a34619864625', NULL, 1800000402444, 1800000402909, 1800000402909, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4x74qbatex448k77d35hpn-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'two-replies@example.com the mail "two_replies"', 0, NULL, NULL, 'fddf1441', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (87, 'em_dd4x74g0v8yfdxpvj7sgn0cq', 'emails', NULL, NULL, 0, 0, 'ef465fa159c352ee3351b526ffdfd7fc9c9d13263ed935c7555beaa9ea4be391', 1, 'k2', '779416ecbb396459e2fee4df71013158c4f9c5da80d582df2408e9daea22e8e6', 'sealpost-em_dd4x74g0v8yfdxpvj7sgn0cq-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800072402542, NULL, 1800072402542, NULL, 0, NULL, 161, NULL, NULL, NULL, NULL, NULL, NULL, 1800000402542, 1800000402542, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-scheduled@example.com the mail "email_scheduled"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (88, 'em_dd4x74nqz2md23b6s3wgbwst', 'emails', NULL, NULL, 0, 0, 'ea6e08ed8c4196dc9426ae74b6778c3aac26e5f1aa4fe24c55b295f71066bdd3', 1, 'k2', '052af59bc28a84975a44034e1e51b9914bfab863d9e0289b0a3a44295fd02ac7', 'sealpost-em_dd4x74nqz2md23b6s3wgbwst-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000402751, 165, '2befb10f7fb85d5cd87e969a2cfb4b339fac58446c1d94f691ea438ac31f4e79', 314, 'resend', 'main', 'b1ed4b9e-641a-466a-a12a-aa099b669ca6', NULL, 1800000402603, 1800000403193, 1800000403193, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4x74nqz2md23b6s3wgbwst-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-without-key@example.com the mail "email_without_key"', 0, NULL, NULL, '2befb10f', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (89, 'ntc_dd4x74n3j3j9yvkqrwnpxegc', 'notice', NULL, NULL, 0, 0, '80ccba8a363437d24578ba450bfa1b4988658d70889a51c57ba8650ecfdbed45', 1, 'k2', '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000402874, 284, '22451d460a616e58c6c9bc16af594a25a68e09a8c19dd8425fd63d6e116147ac', 377, 'resend', 'main', '374db4d0-a986-4afa-85c7-625525450093', NULL, 1800000402722, 1800000403392, 1800000403392, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1,3]', NULL, NULL, 'several@example.com sent-bounced@example.com several-cc@example.com until-next-month@example.com several-bcc@example.com the mail "several"', 0, NULL, NULL, '22451d46', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (90, 'ntc_dd4x74kcxdfwvcdfm8fmcbvy', 'notice', NULL, NULL, 0, 0, '5b25b762f837bded8981f852525d1341b81b800dc2d9075e6e5ea139b86c4ea7', 1, 'k2', 'a442fc8a4ce7b9eb7e030a97c6efe54070b6553368ef825d78f8f14f71cfefd4', 'sealpost-2c5f2db24d7e92c8bd3ec67f609548d9602684c28a4c6545b92cc45c450a200a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000403001, 110, '2ea2f2e803fc2cb716bb9ed074800abb70dac12bf32e51b43ab31262e3804bb1', 312, 'resend', 'main', '1056a5dd-157e-47cd-ae9a-ea131e2a1d56', NULL, 1800000402890, 1800000403805, 1800000403805, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2c5f2db24d7e92c8bd3ec67f609548d9602684c28a4c6545b92cc45c450a200a-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, 'ntc_dd4x73416zdw7nqkj6m30hwz', '["8d9001d3"]', 'copy@example.com the mail "shop_intent"', NULL, NULL, NULL, '2ea2f2e8', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (91, 'rpx_dd4x74hhf3pt8nm06gq0xcmb', 'report_test', NULL, NULL, 0, 0, '783185ab0b3b1919cc5204da0b8df25a14c037f8c98c7e4748790c295f092248', 1, 'k2', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-46a5399d03603169715541b509cbcc94b21ff436a33531dbd93401dd3c5a5a2f-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000403267, 255, '91b4637b4e79d1a67595ec4fe83d235e4d34fc27664e3085c6f233f385e07da7', 459, 'resend', 'main', '797799f5-c901-4fc8-841e-fbc96ecf0552', NULL, 1800000402961, 1800000404050, 1800000404050, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-46a5399d03603169715541b509cbcc94b21ff436a33531dbd93401dd3c5a5a2f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd3kt63gyppckfq73gwzvppc', NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', NULL, NULL, NULL, '91b4637b', 'rpx_dd3kt63gyppckfq73gwzvppc', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (92, 'rpt_dd4x75632nxentwjjnjx2art', 'report', NULL, NULL, 0, 0, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1800000404753, 105, '99b34f28db10195178be9972c4e62385d999b71fae1be36752bf7f1062ffc490', 197, 'cloudflare', 'main', NULL, 'disconnected', 1800000404418, 1800000407031, NULL, NULL, NULL, NULL, NULL, NULL, 1800000407031, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain@example.com the mail "chain"', 1800000404470, NULL, NULL, '99b34f28', 'rpt_dd4x75632nxentwjjnjx2art', 'sent', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (93, 'rpt_dd4x75b9n1g5e7bt28yypsa9', 'report', NULL, NULL, 0, 0, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1800000405739, 125, 'ef9d5703890137243943955d9448d2be199961dae07a0f9cac10efa07beed335', 217, 'cloudflare', 'main', NULL, 'disconnected', 1800000405330, 1800000408557, NULL, NULL, NULL, NULL, NULL, NULL, 1800000408557, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-failed@example.com the mail "chain_to_failed"', 1800000405414, NULL, NULL, 'ef9d5703', 'rpt_dd4x75b9n1g5e7bt28yypsa9', 'unknown', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (94, 'rpt_dd4x75nkpr58dmy8gtb9y7pb', 'report', NULL, NULL, 0, 0, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1800000406498, 127, '56af0a2d02a904a6c01b15323ac016ec0afd351d1fd7056d9c2e7d15b5f7bde6', 219, 'cloudflare', 'main', NULL, 'disconnected', 1800000406253, 1800006696119, NULL, NULL, NULL, NULL, NULL, NULL, 1800006696119, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-waiting@example.com the mail "chain_to_waiting"', 1800000406283, NULL, NULL, '56af0a2d', 'rpt_dd4x75nkpr58dmy8gtb9y7pb', 'unknown', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (95, 'rpt_dd4x75tve2abd20kekfmxwek', 'report', NULL, NULL, 0, 1, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1800000407229, 105, 'c267f1634ee7518f150dfd2f9068ee0b1a3b1a9e72f4ae62287e24f2fe9da7d8', 197, 'cloudflare', 'main', NULL, 'disconnected', 1800000407031, 1800000407618, NULL, NULL, NULL, NULL, NULL, 'rpt_dd4x75632nxentwjjnjx2art', 1800000407618, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'c267f163', 'rpt_dd4x75632nxentwjjnjx2art', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (96, 'rpt_dd4x75vgpg485waknpjw2t16', 'report', NULL, NULL, 0, 2, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000407932, 105, 'c38b10e7fefc38437bc8b66a51ff851e4811dcd314b006995e9ee4a86c2e5500', 197, 'cloudflare', 'main', 'fff3db47-7655-4069-a9d8-aa0f95f304e5', NULL, 1800000407618, 1800000408093, 1800000408093, NULL, NULL, NULL, NULL, 'rpt_dd4x75tve2abd20kekfmxwek', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'c38b10e7', 'rpt_dd4x75632nxentwjjnjx2art', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (97, 'rpt_dd4x7637xegvgzjr6z05gy82', 'report', NULL, NULL, 0, 1, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000409026, 125, '882f6f0c4ee0b750556b8a8255919336e06c950adba4816793c76e1150b32246', 217, 'cloudflare', 'main', NULL, 'validation_error', 1800000408557, 1800000409475, 1800000409475, NULL, NULL, NULL, NULL, 'rpt_dd4x75b9n1g5e7bt28yypsa9', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '882f6f0c', 'rpt_dd4x75b9n1g5e7bt28yypsa9', NULL, NULL, NULL, 'unclear', NULL);
INSERT INTO outbox VALUES (98, 'rpx_dd4x76cphrk6mp45hrnc9ybq', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-5c8f8b6054572e8b13012932ca82fb228aa3c16624742532f79aed40018837d8-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000409950, 253, '0e685280e41d11af1e5d84dd2e556cc53a0aa3882d4909b690458ed5d1a6818e', 457, 'resend', 'main', NULL, 'validation_error', 1800000409864, 1800000410173, 1800000410173, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5c8f8b6054572e8b13012932ca82fb228aa3c16624742532f79aed40018837d8-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, '0e685280', 'rpx_dd3kt67egzdhm6dprxhccwde', NULL, NULL, NULL, 'address', NULL);
INSERT INTO outbox VALUES (99, 'rpx_dd4x76qjgp10tajm114c5rdh', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-304fd57155c1355b88c350963f1f66a5202a63a16f3f43eec6c71df375a6e9ea-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000410318, 253, '3a4c189ffc62341f1df9c0ae9a2821c8eb77dfe34db69f088de3cb21f83dac83', 457, 'resend', 'main', 'b6f8d633-7a7c-4548-9156-5f2aea2bde78', NULL, 1800000410265, 1800000410347, 1800000410347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-304fd57155c1355b88c350963f1f66a5202a63a16f3f43eec6c71df375a6e9ea-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd4x76cphrk6mp45hrnc9ybq', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, '3a4c189f', 'rpx_dd3kt67egzdhm6dprxhccwde', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (100, 'rpx_dd4x76hd0wfz9rydma09wmcz', 'report_test', NULL, NULL, 0, 0, '411c3f6b598ebe2c079822a20c65a9b6808d5d3de592a2b76239c2fb4029ecd3', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000410540, 153, 'd892d1d9a94e240fcbe24f03ae247d5f0be51c89585cdbfdf651211bd399ff48', 345, 'resend', 'main', '1c691f77-a634-4674-9186-28a36ad7f492', NULL, 1800000410459, 1800000410603, 1800000410603, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_one"', 0, NULL, NULL, 'd892d1d9', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (101, 'rpx_dd4x76j2x4dtmnhnhms1qdkm', 'report_test', NULL, NULL, 0, 0, 'be3ce81ca16aa13d2c98cba4b7438f964c201bed242bb1becf647de6e884e9b5', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000410729, 155, '670b5a2e076dd4fc71b47a83c18d0581e9e97cf673eb8281a27f4d3360df72fa', 347, 'resend', 'main', 'f895c426-3248-4fba-bde2-f65240d9487b', NULL, 1800000410687, 1800000410874, 1800000410874, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_other"', 0, NULL, NULL, '670b5a2e', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (102, 'rpx_dd4x76tdj6bkgnfhase96cyw', 'report_test', NULL, NULL, 0, 0, '273cce05a5a0e557ccd79efd5a9f824c60a2d661ae9ab2599c7755bc46e10b60', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0-0', 'suppressed', 'recipient_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 152, NULL, NULL, NULL, NULL, NULL, NULL, 1800000411013, 1800000411013, 1800000411013, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "over_limit"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (103, 'rpx_dd4x76rpge7y9n4yra3csr6w', 'report_test', NULL, NULL, 0, 0, 'a4dd2402cb91084c5d332122225cd64152597324d711719a014a8667384c133a', 1, 'k2', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000411137, 159, '2ca4cf659d68c55d1f72f4d36b019a4302860795295ff007549a5f4ae3a5aec0', 351, 'resend', 'main', 'ddb65e1f-3967-4608-98a0-3d3438e2ae79', NULL, 1800000411078, 1800000411185, 1800000411185, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bcc-left-out@example.com archive@example.com the mail "bcc_left_out"', 0, NULL, NULL, '2ca4cf65', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (104, 'rpx_dd4x76sn2k52tr4ec3vsrr4g', 'report_test', NULL, NULL, 0, 0, 'a21694e47e7738b48e974695c027191b4913d25056f1f6a4a91a6a613e32987e', 1, 'k2', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'sealpost-21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800036410457, NULL, 1800036410457, NULL, 0, NULL, 175, NULL, NULL, NULL, NULL, NULL, NULL, 1800000411281, 1800000411281, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-bcc-left-out@example.com archive@example.com the mail "waiting_bcc_left_out"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (105, 'em_dd4x76zc537ja3z9s72s7maa', 'emails', NULL, NULL, 0, 0, 'bd014b38e66ade470c202cde774399ab0f5ff7b67330ed6b5a8557907f55ffcf', 1, 'k2', '7e5d67c5e4a84496359e209f159b81f4ab6bbdf55ed0da3d6832c4e330f94e07', 'sealpost-em_dd4x76zc537ja3z9s72s7maa-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000411370, 151, '23dd0f5b0ca3502e247a604a79c7aa1934511ce4ba7b28c772f2494db9f75fef', 300, 'resend', 'main', '43238bae-ba8d-4f26-8dc1-19c58421b8d0', NULL, 1800000411327, 1800000411430, 1800000411430, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4x76zc537ja3z9s72s7maa-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-one@example.com the mail "capped_one"', 0, NULL, NULL, '23dd0f5b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (106, 'em_dd4x76rbwdtmsemc8yqe0xyx', 'emails', NULL, NULL, 0, 0, 'b06b47b905efb43881725c21bd113dfb38d6feef0907b0a33a4c8b2321f6ac1c', 1, 'k2', '051071f9b148a5d1d046ca4194514135bc611428d8ee76c928087246a2d529c0', 'sealpost-em_dd4x76rbwdtmsemc8yqe0xyx-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000411541, 155, 'bfd22703bb6dddeb1d4dcae04d513e434131cc4c817fe028704e9f0086c90154', 304, 'resend', 'main', 'eec8e6a8-b451-42ed-9a8f-26a3eab03a33', NULL, 1800000411502, 1800000411682, 1800000411682, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4x76rbwdtmsemc8yqe0xyx-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-other@example.com the mail "capped_other"', 0, NULL, NULL, 'bfd22703', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (107, 'em_dd4x76zprjgbjze74hyhtvqh', 'emails', NULL, NULL, 0, 0, 'e55baae63afb182524b38a6d5eee69a48ba34b3bd8eb97f553b019f08bfe038f', 1, 'k2', 'af1e96f97571286ac04909c6185c8ecd4f3ae626ed637f533cad40667274070d', 'sealpost-em_dd4x76zprjgbjze74hyhtvqh-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 155, NULL, NULL, NULL, NULL, NULL, NULL, 1800000411787, 1800000411787, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-email@example.com the mail "capped_email"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (108, 'ntc_dd4x76z8qktfp3dyfrm003jy', 'notice', NULL, NULL, 0, 0, '9955a11e80f6d2118f20de3d30766a909c6ed10cb346e852964448a259f0c2f4', 1, 'k2', 'de4b3cea6af4cea7a087199d473a3b7bb15c6fa159d655c550a229913d25ff42', 'sealpost-9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, NULL, 1800000411827, 1800000411827, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 0, NULL, NULL, NULL, '["5a194219"]', 'capped-intent@example.com the mail "capped_intent"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (109, 'ntc_dd4x76r5ke5wyvvc6xafppac', 'notice', NULL, NULL, 0, 0, 'e060b23367574a306c6cb68c276d3c39ccfbef9b16ae01cf1d6d892f9dce6005', 1, 'k2', '433f1df8171f150a9102f0f278b4ac7b807bb9aaea3daa28e341a0b66eba828b', 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000411916, 125, 'c3b48676cd9e0d9fdfc81ee6f3bc41a1cdf9ffd2faf6d151d51706a13edf67bc', 327, 'resend', 'main', 'fdeb820d-877d-45f6-b049-5d40bbba9439', NULL, 1800000411886, 1800000412058, 1800000411936, NULL, 1799996812055, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'delivered-early@example.com the mail "delivered_early"', 0, NULL, NULL, 'c3b48676', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (110, 'cmp_dd4x7713v8zh9hd0p5ma9esv', 'campaign', NULL, NULL, 0, 0, '4aa0a0f2b2864a1d46a88a81571e17f4bc885c76ff070f9de976b4d1a33fb1a2', 1, 'k2', '8dc01569b7ae757e6bb2c721c15d2ef0c55cd1fbd7a758df181225f890a8e1e6', 'sealpost-edd92dd044ed4daa4e18d81df87b1542e86cb32203ca524502d2be793bbe6016-0', 'retry', 'retried_by_operator', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800086812077, 1800086812077, 1800086812077, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1800000412104, 1800000412267, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1800000412267, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'requeued@example.com the mail "requeued"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (111, 'rpt_dd4x773nbrj77ah1stha6zj0', 'report', NULL, NULL, 0, 0, '127377c33f513f34c4848a25091117a3182cc2db656da707bdbe39be3147f02f', 1, 'k2', '09260de7a52fbbd58f4de803f741e70da3dd18284b4f21cafaf4d3c86bbfb355', 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, 1800002212403, 1, 1800000412537, 125, '80e6c5ca12373276b318df51d9ae2ad8b881a4e68d00c69b6d6810e0c43e0548', 217, 'cloudflare', 'main', NULL, 'disconnected', 1800000412416, 1800000412695, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-expired@example.com the mail "unknown_expired"', 0, NULL, NULL, '80e6c5ca', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (112, 'ntc_dd4x77cqzph9p8d2v0w6fadj', 'notice', NULL, NULL, 0, 0, 'b5de8e97ef356c589f9a81b820c437ae5a29df8e23edc08d96844502f52653de', 1, 'k2', 'de95b15c083d6dcb137814a01cd86cd71d848d47bd766707b17d7aad922435fa', 'sealpost-e39b50cbdcff9e54d811bd17d4dfb71b82500e8280445f5b659cec7f43cb40c7-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000413553, 133, '6affb7bd0fa0233015de05a9ad70e114e8573519b3346eed78315530d9a340f7', 335, 'resend', 'main', 'be423f04-59fa-44a0-a6b8-00505a64642e', NULL, 1800000413276, 1800000413886, 1800000413726, NULL, 1800000413877, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e39b50cbdcff9e54d811bd17d4dfb71b82500e8280445f5b659cec7f43cb40c7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-then-copied@example.com the mail "bounced_then_copied"', 0, NULL, NULL, '6affb7bd', NULL, NULL, NULL, NULL, 'set_up.authentication', NULL);
INSERT INTO outbox VALUES (113, 'ntc_dd4x77mh1v81n7vjkvhgw9bv', 'notice', NULL, NULL, 0, 0, 'b5de8e97ef356c589f9a81b820c437ae5a29df8e23edc08d96844502f52653de', 1, 'k2', 'de95b15c083d6dcb137814a01cd86cd71d848d47bd766707b17d7aad922435fa', 'sealpost-e4aad827abf1abd2bf48233b1847c215513bf8cc196541bff21c2d64ce586987-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000414221, 133, '299fe0e79023018297e34044f5aa0562a252b2de04a1e8d3aba214380d968360', 335, 'resend', 'main', '50493c7b-f04a-4bc3-b5dc-842e2172eb3c', NULL, 1800000414034, 1800000414705, 1800000414705, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e4aad827abf1abd2bf48233b1847c215513bf8cc196541bff21c2d64ce586987-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'ntc_dd4x77cqzph9p8d2v0w6fadj', NULL, 'bounced-then-copied@example.com the mail "bounced_then_copied"', NULL, NULL, NULL, '299fe0e7', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (114, 'ntc_dd4x77gp2cget7q0w4eyj14q', 'notice', NULL, NULL, 0, 0, '0cffc6d02ee796117d9e57407d9fde17ac2af8a3445362ac2dddddfdeaa8934c', 1, 'k2', '2e48b14e508cfaceb3073fa02e1ea9d6c1ec76e7458facb4885aa7b68f332a15', 'sealpost-b7af8bba2320ba7a9d2c0b4e89ed419414b77499a1f594ac29097f43d760329e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000415065, 131, '53ca653fcdc7063ffaf9899b819a1256d3fd3424a9f794fad49e6246d46f3acc', 333, 'resend', 'main', 'a42ec0fd-3fd2-43ea-a05b-bbf61e71242d', NULL, 1800000414922, 1800000415322, 1800000415168, NULL, 1800000415318, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b7af8bba2320ba7a9d2c0b4e89ed419414b77499a1f594ac29097f43d760329e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-no-address@example.com the mail "bounced_no_address"', 0, NULL, NULL, '53ca653f', NULL, NULL, NULL, NULL, 'address.unknown', NULL);
INSERT INTO outbox VALUES (115, 'ntc_dd4x77yt0wh3kmmm3q9vnzts', 'notice', NULL, NULL, 0, 0, '17c8ee3b48b6f56f8c54cf9f8cfb0fee483fef8250bf973d18ecfe3a92384c2c', 1, 'k2', '9b671474051f3cabf883baf0a4ac7fa0d5a16ed35db7df0bf772d33ff88beeb1', 'sealpost-3ab7b6dbc13b13a7a202dd110263bbed987ac511a55f8be654bf645876871981-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000415709, 127, '0a5295f08e925121be5112bddfa5bec3d2142f45c5aa422fe8d65ad4d7906d83', 329, 'resend', 'main', '2b97fc18-16d7-4aa7-a53e-2a901b93451b', NULL, 1800000415532, 1800000416055, 1800000415842, NULL, 1800000416043, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-3ab7b6dbc13b13a7a202dd110263bbed987ac511a55f8be654bf645876871981-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-disabled@example.com the mail "bounced_disabled"', 0, NULL, NULL, '0a5295f0', NULL, NULL, NULL, NULL, 'address.disabled', NULL);
INSERT INTO outbox VALUES (116, 'ntc_dd4x787f6sfmqg9c40kc4wcc', 'notice', NULL, NULL, 0, 0, '9b75b4b0a3242bb8b8fbb20984a3befcb66fc48905b6140598d64849efab2ed6', 1, 'k2', '0611a1d7e1db92523094d3f8b786b4e5ee443326221d8d3c25e88aab54552763', 'sealpost-77620ac08193d0b620f378785408fe485655e75b89ec2eb15339cdc1a8585b57-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000416345, 119, '6c1817743bbddef788f7a2809e95a40d9bdbe15a846d77a407061aa57ef6ec34', 321, 'resend', 'main', 'f4a777ad-8841-4fc8-a795-a4e70e18b9e8', NULL, 1800000416205, 1800000416641, 1800000416424, NULL, 1800000416622, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-77620ac08193d0b620f378785408fe485655e75b89ec2eb15339cdc1a8585b57-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-full@example.com the mail "bounced_full"', 0, NULL, NULL, '6c181774', NULL, NULL, NULL, NULL, 'address.full', NULL);
INSERT INTO outbox VALUES (117, 'ntc_dd4x78077bf9a918b033ve5b', 'notice', NULL, NULL, 0, 0, 'a75ba60a468c23d6639dcdcd0430dcfcb5215e664d08d69f2376fdb59731b1d5', 1, 'k2', 'b94c147a4273809848ea904661c546daf9efc7f47c0b2f257ed0e5f3266483b7', 'sealpost-26f3b34449aa6672c8585d08ef232d16a3fe010446c763a3f91c7aa50daa7727-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000416995, 125, '47600165f7caaffda17dbc282b84b01d2d0b98969053dbf1bb490f27ee37a488', 327, 'resend', 'main', '0360431f-02d7-4ced-b998-754dde2b24c9', NULL, 1800000416757, 1800000417336, 1800000417163, NULL, 1800000417334, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-26f3b34449aa6672c8585d08ef232d16a3fe010446c763a3f91c7aa50daa7727-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-unclear@example.com the mail "bounced_unclear"', 0, NULL, NULL, '47600165', NULL, NULL, NULL, NULL, 'unclear', NULL);
INSERT INTO outbox VALUES (118, 'ntc_dd4x78csbznfd73ne06c4j5b', 'notice', NULL, NULL, 0, 0, '8746fe66962901fde737adcd4af0ee350540686c9f8e0ae93f9104112251b5fb', 1, 'k2', '4cdbdfbb66c132295980495da171426f295bdd12d3b266bee8b7c318148e32c8', 'sealpost-12bae4195467dd6c65285ae7fd4db016066b0ff4c226ed7ad6dbbd19fb08eb7f-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000417661, 139, 'b6b6fe2e65fdc7682297186827bc5a38d4d76dd83d721e3927e496942d02fa9b', 341, 'resend', 'main', '78f5e5d7-caab-4fb8-b361-fdd5ed3f1648', NULL, 1800000417518, 1800000417916, 1800000417737, NULL, 1800000417904, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-12bae4195467dd6c65285ae7fd4db016066b0ff4c226ed7ad6dbbd19fb08eb7f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-authentication@example.com the mail "bounced_authentication"', 0, NULL, NULL, 'b6b6fe2e', NULL, NULL, NULL, NULL, 'set_up.authentication', NULL);
INSERT INTO outbox VALUES (119, 'ntc_dd4x78heqcdnqyqjry1h74ac', 'notice', NULL, NULL, 0, 0, '86433fc197360c4cedd2c7fb2856e91e8a648fee1efa11bb7f27861cc8f76e78', 1, 'k2', '569b1d4a8d11078e38bb58752f9e603d90eef1227b2c0ee6cd85c4604598ead5', 'sealpost-bea1e23f5999df67191945aa8fcdde5d7bb7ac2c5a1d6e677393f5ff3c311e1f-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000418257, 131, '19a4aab035496988c9ed0c18ac2008f50c6a3433ffa385ef45c977ede0b893cd', 333, 'resend', 'main', '2f7fab35-4196-4550-a5f6-435079a61afb', NULL, 1800000418153, 1800000418451, 1800000418306, NULL, 1800000418449, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bea1e23f5999df67191945aa8fcdde5d7bb7ac2c5a1d6e677393f5ff3c311e1f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-reputation@example.com the mail "bounced_reputation"', 0, NULL, NULL, '19a4aab0', NULL, NULL, NULL, NULL, 'set_up.reputation', NULL);
INSERT INTO outbox VALUES (120, 'ntc_dd4x78pc617gdcmf0dyba2a7', 'notice', NULL, NULL, 0, 0, 'e450e96763655803d83935445451f3d8814c51607cff1545af2734dba62f300a', 1, 'k2', 'e3b47f48e3dcc187fa19164f381c5c4cd3bf2134221e64e310804de9fa6fd84e', 'sealpost-69936f7cd63247b878b316fb14067de933a5d2eaeea36df9378a031f1ab9ae03-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000418733, 125, 'd110a346dd89cb1aef9fc08c1d959955db4f675feea6b15f0e1d3bb4dc654bd3', 327, 'resend', 'main', '2ef2661d-3497-4ae3-825c-181ad461c350', NULL, 1800000418567, 1800000418982, 1800000418842, NULL, 1800000418976, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-69936f7cd63247b878b316fb14067de933a5d2eaeea36df9378a031f1ab9ae03-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-content@example.com the mail "bounced_content"', 0, NULL, NULL, 'd110a346', NULL, NULL, NULL, NULL, 'set_up.content', NULL);
INSERT INTO outbox VALUES (121, 'ntc_dd4x78xaysmzj5bcmewwzc2a', 'notice', NULL, NULL, 0, 0, '535b724aad958a9b3428ca5b705ed7bc5f37e80043fffc7e93e67385c4f3a5a3', 1, 'k2', 'c36a5a366cfd331a2b9083d783062bf6ffc4f295b74a07bb4622b610fa0c327f', 'sealpost-d80051e8af043f4819b0633c077122959fccec20af5648df773204b0d353c6b0-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000419197, 129, 'd945a698744ad0e5f5a2bfd472b85aafefde0a620ecbfab309a9b0f63fed6283', 331, 'resend', 'main', 'a1729d38-70b3-41bd-a0fc-535ead9c4fc2', NULL, 1800000419112, 1800000419391, 1800000419252, NULL, 1800000419389, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d80051e8af043f4819b0633c077122959fccec20af5648df773204b0d353c6b0-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-too-large@example.com the mail "bounced_too_large"', 0, NULL, NULL, 'd945a698', NULL, NULL, NULL, NULL, 'set_up.too_large', NULL);
INSERT INTO outbox VALUES (122, 'ntc_dd4x78y29qk1t45f2n2nhewc', 'notice', NULL, NULL, 0, 0, '17e3f8f29340fa84387c68ced66bdc2ffb030dbaa77e8845fb09532dea76c96f', 1, 'k2', 'c4d7ef1c770ba9697cc8b8021c38eb71928005d3410dba131add518c8bf00b2b', 'sealpost-72ff96c050ad8d031062ae9e3f5daeeacd736c51fd2ce1eef194c3de3935b7b4-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000419529, 123, '64f1fe5b9dfebf91ece12996e8797144588870f6c40f98390136f50ef62063c7', 325, 'resend', 'main', '18288f17-7fae-4de3-b4f3-989770ab5417', NULL, 1800000419487, 1800000419698, 1800000419562, NULL, 1800000419693, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-72ff96c050ad8d031062ae9e3f5daeeacd736c51fd2ce1eef194c3de3935b7b4-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-listed@example.com the mail "bounced_listed"', 0, NULL, NULL, '64f1fe5b', NULL, NULL, NULL, NULL, 'unclear.suppressed', NULL);
INSERT INTO outbox VALUES (123, 'ntc_dd4x78t6e2gcy1m4v5ssza0y', 'notice', NULL, NULL, 0, 0, 'eb4b2743912c318e63639e1b707a33c3523ebc661032c7d887c1061866b71409', 1, 'k2', '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', 'sealpost-54fcd92a76f7e5906b643ec49b86425abf41ce7a5092dc8785797bfddc90df23-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000419869, 115, 'b748c7ebb939a0909bf88e1a8143059ea5dc9e89628a51dc4480fe9f98cd37e0', 317, 'resend', 'main', '1dff79d4-74e2-49ad-843e-9a66baaa3e4c', NULL, 1800000419779, 1800000420010, 1800000419916, NULL, 1800000420005, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-54fcd92a76f7e5906b643ec49b86425abf41ce7a5092dc8785797bfddc90df23-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'full-twice@example.com the mail "full_again"', 0, NULL, NULL, 'b748c7eb', NULL, NULL, NULL, NULL, 'address.full', NULL);
INSERT INTO outbox VALUES (124, 'ntc_dd4x790jqb8tjwxjenjt8fhv', 'notice', NULL, NULL, 0, 0, '4902fb17a0cfd03ace4d6758d2f598043b7e4f3b60360446cc558103f9f4a237', 1, 'k2', '6d26b5f1391e29a70c36bf9180d577c7dc170b6ea294d71f392ade5e7c062f92', 'sealpost-7ebf43c4ab7424c8be8a0320e15ee4517885f21ca4c11dfc629cfa55ca67c981-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000420169, 137, 'a6fbf6e2641cc3830cc84befd528451dff85f6d5738a6b8bb4daba371ccdc057', 339, 'resend', 'main', '8d83f6e0-c735-4710-99d0-85028ab05a28', NULL, 1800000420094, 1800000420331, 1800000420209, NULL, 1800000420326, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7ebf43c4ab7424c8be8a0320e15ee4517885f21ca4c11dfc629cfa55ca67c981-0', 0, 0, 1800000420383, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-then-canceled@example.com the mail "bounced_then_canceled"', 0, NULL, NULL, 'a6fbf6e2', NULL, NULL, NULL, NULL, 'set_up.authentication', NULL);
INSERT INTO outbox VALUES (125, 'ntc_dd4x7975r1n1dqgjntbczfcj', 'notice', NULL, NULL, 0, 0, 'f4bbed3e46a38047f37500d9cd8bae3f8e5ddb262008e1473dc4a6a98dbe8cbc', 1, 'k2', '1c905c25c386e425dba30d66611f55b2febf6bc3ef5581a848360d352cde13a0', 'sealpost-032b61b18a279855de1d724cce8f1e306cefab6671e419dbcca82b629d67a884-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000420497, 135, '55abc18e0caaf7119f8f0b8da3af411f5dea60f98527afda729e04a8e2202ed5', 337, 'resend', 'main', 'e76461b5-5c7b-4107-ada2-7ac77009e9c3', NULL, 1800000420399, 1800000420724, 1800000420585, NULL, 1800000420721, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-032b61b18a279855de1d724cce8f1e306cefab6671e419dbcca82b629d67a884-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bounced-then-blocked@example.com the mail "bounced_then_blocked"', 0, NULL, NULL, '55abc18e', NULL, NULL, NULL, NULL, 'address.unknown', NULL);
INSERT INTO outbox VALUES (126, 'plg_dd4x790sjpkyq8gdtz2x0ajj', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'fcc07a7b3c23b8d54fd48ec920dc61e61810813b31fc52ace1e283e81256d708', 1, 'k2', '0c30e20cc9a45ee4bed3f645debc7717921855745aaff725ccae16dcb827f435', 'sealpost-088fb33b3cf5cf322774c8af02c82823f18d4b00261042c47eea84a8cee6cd4a-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000420947, 211, '601bad15c83fe7bd246eacb7e0e2471f47e81328097aff8b92fc20ef7a057765', 3623, 'resend', 'main', '2c2e6ab8-97fb-407b-932a-aed3daf4ef75', NULL, 1800000420878, 1800000421138, 1800000421029, NULL, 1800000421133, 2, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'b69d5a9f14c360b7d95791b89651df08ec122ef012f07b1445f8496a10eb8745', NULL, NULL, 'sealpost-088fb33b3cf5cf322774c8af02c82823f18d4b00261042c47eea84a8cee6cd4a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada deferred-one@gmail.com thank you for your pledge of eur 10.00', 0, NULL, NULL, '601bad15', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (127, 'plg_dd4x79bx0c4s4gq7kbqg1c1n', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'f7016f6799a5b84d06450acb15c84cd561797bbd39ffbf81b1c491b744842966', 1, 'k2', 'b87be90e5277121ab1e0f09c893e8d9942d67c8f993d24a3a8f1a83d8e276ad8', 'sealpost-d9176d3799836ba3985964fcaec22d44cbf61e100d462fd1d4181dec9009c995-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000422921, 213, 'c2ae762b3c2939c2eb26c33ff8f6316ff23d5edfb281b6c681cad1594e321f78', 3625, 'resend', 'main', '7d170b8b-fd7d-40d8-b5c4-0d4822744f71', NULL, 1800000421179, 1800000423087, 1800000422993, NULL, 1800000423085, 2, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'b69d5a9f14c360b7d95791b89651df08ec122ef012f07b1445f8496a10eb8745', NULL, NULL, 'sealpost-d9176d3799836ba3985964fcaec22d44cbf61e100d462fd1d4181dec9009c995-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada deferred-other@gmail.com thank you for your pledge of eur 10.00', 1800000421231, NULL, NULL, 'c2ae762b', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (128, 'plg_dd4x79ta22gr3vhktbwyss97', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '579a8c2f2f7d430fc05cd913b4fdcddbeeec97272367aa17cfbbd2fac9daed23', 1, 'k2', 'c1fc4504a8f44cf41c9990e7a44f3370509670d17595869ab8b451a6436db33b', 'sealpost-b6efa101d3132e7d46d3cae928a333471a02cdc516a0bd4a2248167114a527a5-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000424916, 212, 'b43eee892896c35d0ffa0c5bce98982f480c2153f8fbc8a5f1f28405825eeeea', 3624, 'resend', 'main', 'dc46340c-cb93-4422-974d-3d07d61ce0ca', NULL, 1800000423139, 1800000425071, 1800000424994, NULL, 1800000425065, 2, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'b69d5a9f14c360b7d95791b89651df08ec122ef012f07b1445f8496a10eb8745', NULL, NULL, 'sealpost-b6efa101d3132e7d46d3cae928a333471a02cdc516a0bd4a2248167114a527a5-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada deferred-last@gmail.com thank you for your pledge of eur 10.00', 0, NULL, NULL, 'b43eee89', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (129, 'ntc_dd4x7a9g9mv1jqe56mts1h5y', 'notice', NULL, NULL, 0, 0, '07ffd93fde6d6e7fc82d01292068ab850985fc9bfc61ea13cbf3318890264b00', 1, 'k2', '46675f2b215a002384aa8c69ad2be3bba3a62903a60dcac5c1ba608bf61e088b', 'sealpost-76af7c28315249feef57318e386627e15b3c9747c568281efa87b69233dbcdd9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000425197, 111, '5d7d0a4994a7ba83895a18211a0b230d42ed7d7e15e5b20b7cfefb48cc8e9f02', 313, 'resend', 'main', '8ba56001-933f-497e-b448-09894232ee9b', NULL, 1800000425110, 1800000425233, 1800000425233, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-76af7c28315249feef57318e386627e15b3c9747c568281efa87b69233dbcdd9-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'row-late@example.com the mail "row_late"', 0, NULL, NULL, '5d7d0a49', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (130, 'ntc_dd4x7adw8tn4mxxmwsx6ct6m', 'notice', NULL, NULL, 0, 0, 'ade952cb672a4f3f02a8937b6755cc2879f932198dd76f033f4d26c004ca255a', 1, 'k2', '2d8eff1a0fbf237d12ec27ff2f94af5d8d35c2029e177af93aed4c752449f0c8', 'sealpost-214efb493d8cdc152db8923a7a9c10c44d563a72b50e36530735b384db149fff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000425486, 135, '0e8f307ec8ccda0586a1f5a2074fd88b55c8a2f3bfe506a4d1d58fa9a68f2fb4', 337, 'resend', 'main', '984158f0-e9cf-475a-8428-4d5894b27950', NULL, 1800000425350, 1800000425602, 1800000425602, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-214efb493d8cdc152db8923a7a9c10c44d563a72b50e36530735b384db149fff-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'row-without-reply-to@example.com the mail "row_without_reply_to"', 0, NULL, NULL, '0e8f307e', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (131, 'rpx_dd4x8qnthddrd23vyzh5wpcz', 'report_test', NULL, NULL, 0, 0, '6ae5aeaafaba313bc8d6c88b5aa8ec568bc5b3587800fcb08040f1b48ff1f157', 1, 'k2', '5e0f985961ae6bb4c704e76008ea71ef18a25466d7670c2f9aa1aca449fb15f0', 'sealpost-578e24012cec1a73df1fcfdd177febbd0d07334c8ef8bf9492a9cd9f5a7e7db2-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1800000546161, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, NULL, 1800000606174, 1800000606174, 1800000606174, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-one@example.com the mail "dismissed_one"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (132, 'rpx_dd4x8qp6dd6sv2qf8c1tycs7', 'report_test', NULL, NULL, 0, 0, '5c71cc6891c8ec55151bd42c97259c4ecfb9c07d875921a8b88c7416587efb88', 1, 'k2', '18bfb395bd992f73d6ecf713f716a57b62ec048f75601c6615f28d52aa2d8ffc', 'sealpost-d3d2763536e78adf367f211d47eec840a83fe6be5561ef9eedc6203fa6b59081-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1800000546161, 0, NULL, 125, NULL, NULL, NULL, NULL, NULL, NULL, 1800000606174, 1800000606174, 1800000606174, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-other@example.com the mail "dismissed_other"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (133, 'rpx_dd4x8qhb8efhx8esfv7sxqs6', 'report_test', NULL, NULL, 0, 0, 'b0cde268b4620ede16b7df340a809d071afc01eda7d28810c96eedbc47284e48', 1, 'k2', '9df703325dfdfd6ba094074d27818c1846786c00ae3b35309449ce83ac59b162', 'sealpost-d2225dbbfe1d11f466ba65bb4a9bc847e3fe5ff4e87531f298840b3a56c424a7-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1800000546161, 0, NULL, 123, NULL, NULL, NULL, NULL, NULL, NULL, 1800000606174, 1800000606174, 1800000606174, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-last@example.com the mail "dismissed_last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (134, 'ntc_dd4xam6aqqe0sfm700vkqkw4', 'notice', NULL, NULL, 0, 0, '1c9301cfd1f1016e56c1f42d1b209512eeb336562345974e575bc6ff9217746b', 1, 'k2', 'f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 'failed', 'recipient_unknown', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000848920, 131, '37c8dc0f0cb729b03d533cc080c968b010174d9b25c85f39018a44e81112968f', 625, 'smtp', 'main', NULL, 'recipient_unknown', 1800000848643, 1800000849127, 1800000849127, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-address@example.com the mail "failed_for_address"', 1800000848735, NULL, NULL, '37c8dc0f', NULL, NULL, NULL, NULL, 'address.unknown', NULL);
INSERT INTO outbox VALUES (135, 'ntc_dd4xamf58xbbenmgwhp1fwrt', 'notice', NULL, NULL, 0, 0, '59f641ff9b291b48f038e7bbe1978c8bb285c0cd886ac6326e05c4d900de8957', 1, 'k2', '67c103046e8d433bbab8cce22234f6052f422e6684afcae023700af184310963', 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', 'failed', 'refused_by_server', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000849430, 129, '9410513eaaff2be09a08a255201818dd8490f6b65c5a77413ccf7527df1aa028', 621, 'smtp', 'main', NULL, 'refused_by_server', 1800000849231, 1800000849623, 1800000849623, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-set-up@example.com the mail "failed_for_set_up"', 1800000849275, NULL, NULL, '9410513e', NULL, NULL, NULL, NULL, 'set_up.content', NULL);
INSERT INTO outbox VALUES (136, 'ntc_dd4xand7x33kszr3tcnvntvd', 'notice', NULL, NULL, 0, 0, 'ebbe1b9cdc2997b68c0fa26b49d42efc0b450110e4d18920408a9a14a91c466e', 1, 'k2', '48244e8d9509a52dc46fe0f1d4b70a8ea246dd3ed6aeca2f27d39f77f39e704d', 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 'failed', 'invalid_parameter', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000853575, 131, '49b25cd3f0ca8799795295048279b5097a437e80ff30d9da0609b53b9205ff55', 333, 'resend', 'main', NULL, 'invalid_parameter', 1800000853268, 1800000853788, 1800000853788, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-neither@example.com the mail "failed_for_neither"', 0, NULL, NULL, '49b25cd3', NULL, NULL, NULL, NULL, 'unclear', NULL);
INSERT INTO outbox VALUES (137, 'ntc_dd4xapacr2wz36q2mgrn1jw3', 'notice', NULL, NULL, 0, 0, '6d747b1f1a98c5170a34738b00fa4567ce2e3f4604f0ac4498aa97ff68e4b26e', 1, 'k2', '582a486c0d123ec809418e20a1a82a61fc9d5c4aceabb055fea0179e693f40bb', 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800000857524, 119, '8cf577a81f24bfbdc4e8bcdcae6954f5ada62956881456c2c433fc4ee3d513fd', 321, 'resend', 'main', '6dc230ca-a8b0-4a46-9c9d-a5c7acb7c4e6', NULL, 1800000857250, 1800000857712, 1800000857712, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'among-losses@example.com the mail "among_losses"', 0, NULL, NULL, '8cf577a8', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (138, 'rpt_dd4xapjvek7g7kv2z9xn7m6n', 'report', NULL, NULL, 0, 0, '5428560a5c83748a999f460fbf836350b042b630ec962c8ea68794738357cc56', 1, 'k2', 'f4a3c4791c376ecb089422ed8796a68ec565e423c2180cba6f316eb47a7a596c', 'sealpost-fd33cda208fe1bad0214fdecc657efb52415798026a547b58b47ec57335a7e48-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1800000798013, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1800000858031, 1800000858031, 1800000858031, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-on-arrival@example.com the mail "expired_on_arrival"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (139, 'rpt_dd4xapqsx7r595br2jrj4bpk', 'report', NULL, NULL, 0, 0, '6afd7be85c4c9784275550a4671ab2c4a37f9b8ca7f0cb2f66cf4fbc188edf8c', 1, 'k2', 'cadd18a982b9f1ddcbcc313f99c830ed6922139e773a7ab41b61b47ca3ae6419', 'sealpost-0260269b4aea736f2a01aedf7ca599972e5da31c586e501a5ecc4454500aad40-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1800000978101, 1800001038101, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'window_missed', 1800000858115, 1800001099147, 1800001099147, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-untried-one@example.com the mail "expired_untried_one"', 1800001098410, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (140, 'rpt_dd4xaphe4kkm1gsk2sa0gyyd', 'report', NULL, NULL, 0, 0, '8bf37804ccec459c195662313a147fb775dfb960c1317404ea626afbc1153f4e', 1, 'k2', '2cbda532fd42116379eb20fbcb3dc6ba34d11ac317a89820abfa43234d879f02', 'sealpost-c182af50dd5613b14ab2d920323a064a94dfbe7ea91a2e42a6372f7ae49fec01-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1800000978101, 1800001038101, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, 'window_missed', 1800000858115, 1800001099147, 1800001099147, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-untried-other@example.com the mail "expired_untried_other"', 1800001098410, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (141, 'rpt_dd4xe05vq8vw1w4vrhpx5x83', 'report', NULL, NULL, 0, 0, 'a896336070153f32556152737ecd55a3bb921371593f9f4281e2bcc59e797dd2', 1, 'k2', '8b78db301af2cafef8ccb171f7012f60f442389f14193d4d12fdc2b1c9b63a35', 'sealpost-336a74267873fa54ff7f1f5b21f75d37ab8d453a53d3a1e1d30e99700181955c-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800001281038, 119, 'f293a1bb5497df6b5d2f1a8c520c4be8773211b49a27b6758acaf670d51e1f13', 211, 'cloudflare', 'main', '9ab49f95-ce54-4886-8c66-13d507a60d1e', NULL, 1800001280858, 1800001281085, 1800001281085, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-336a74267873fa54ff7f1f5b21f75d37ab8d453a53d3a1e1d30e99700181955c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'after-losses@example.com the mail "after_losses"', 1800001280894, NULL, NULL, 'f293a1bb', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (142, 'ntc_dd4xe0aekpafmyq2hxm5kpwb', 'notice', NULL, NULL, 0, 0, '3f9133045eeb33bd0ada2dc3886a56e4c2185e00659c98ccf046077a56667295', 1, 'k2', '5a042568175571ac8240fbc941e4f79afdecf4f187b53732c4d894b6290c6f0e', 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 'failed', 'domain_not_verified', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800001281312, 170, '4733aa6d1f27295775f9f038721bf4fa3361269bf13a2831c0223b78c7de3558', 332, 'resend', 'main', NULL, 'domain_not_verified', 1800001281242, 1800001281356, 1800001281356, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sender-refused@example.com the mail "sender_refused"', 0, NULL, NULL, '4733aa6d', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (143, 'ntc_dd4xfdwznprxsr6c6qb7b7cd', 'notice', NULL, NULL, 0, 0, '8aeb77b5b5e2d140e3a68592743ab7d9ffa3962b80d9ffb6c0ff623cee2fcc01', 1, 'k2', '836d702f62d9f1b62785cb8a017cb013b46ab9a1e7cd4eed639b470689212210', 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 'processing', 'claimed', NULL, NULL, 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006413214, 2, 0, 0, 0, 0, 2, 1800006415214, NULL, 1800001763933, NULL, 1, 1800006329578, 129, 'a23ee5e7d2f028b3d962889722852fe0e62e60ddd48d1acf3d0d850660baeaa1', 331, 'resend', 'main', NULL, NULL, 1800001463933, 1800006329578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 0, 0, NULL, 1, 1800006328976, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-one@example.com the mail "quota_backlog_one"', 1800002725005, NULL, NULL, 'a23ee5e7', NULL, NULL, NULL, 1800006328976, NULL, NULL);
INSERT INTO outbox VALUES (144, 'ntc_dd4xfdveqkdzgzzgqmxap2h3', 'notice', NULL, NULL, 0, 0, '94395ce20319cee8f8a6d4b0ea81af6743f068e7383697914560558f6e793b28', 1, 'k2', '8ff75dbda523ebdd6279e3b5ee7f23aa3fef0abee42a1326b7302aa45449d649', 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 'processing', 'claimed', NULL, NULL, 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006413214, 2, 0, 0, 0, 0, 2, 1800006415214, NULL, 1800001763933, NULL, 1, 1800006329578, 133, '3d2fe475ba46ce1d9e2e73c99ffcfe9d1b969034abbe9bde7f1d0829b7f0ee67', 335, 'resend', 'main', NULL, NULL, 1800001463933, 1800006329578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 0, 0, NULL, 1, 1800006328976, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-other@example.com the mail "quota_backlog_other"', 1800002725005, NULL, NULL, '3d2fe475', NULL, NULL, NULL, 1800006328976, NULL, NULL);
INSERT INTO outbox VALUES (145, 'ntc_dd4xfdt1vjnmgrbdvenk44h2', 'notice', NULL, NULL, 0, 0, 'a7bce281f5aaf51dde18ce17ff456b6ee9fa8bb4e1d8bc4b076a481d3b494058', 1, 'k2', '8fb1cf442330178663cc3b0ee99494f5b77a97bf71dbc7f9c5390d0d216bbc8d', 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 'processing', 'claimed', NULL, NULL, 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006413214, 2, 0, 0, 0, 0, 2, 1800006415214, NULL, 1800001763933, NULL, 1, 1800006329578, 131, 'bf655c178e3498b02a2f2be0ce3854dcb9eeea63e8dd26387e46704a9df5c658', 333, 'resend', 'main', NULL, NULL, 1800001463933, 1800006329578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 0, 0, NULL, 1, 1800006328976, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-last@example.com the mail "quota_backlog_last"', 1800002725005, NULL, NULL, 'bf655c17', NULL, NULL, NULL, 1800006328976, NULL, NULL);
INSERT INTO outbox VALUES (146, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'notice', NULL, NULL, 0, 0, 'e21190fe57a805e342a0330999b214e25ea5bbaff22561f316a3657048ee7e40', 1, 'k2', '2b1f345714194eb3b3329249b5963fd197edb0714585e65c16276b37086de393', 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 'processing', 'claimed', NULL, NULL, 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006413214, 3, 0, 0, 0, 0, 3, 1800006415214, NULL, NULL, NULL, 1, 1800006329578, 121, '9ef0e16f02959cc2118533f73d6469fccb140271d9a5546a7f6fa7fa533af01b', 323, 'resend', 'main', NULL, 'provider_day_quota', 1800001764051, 1800006329214, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 0, 0, NULL, 2, 1800006328976, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-refused@example.com the mail "quota_refused"', 0, NULL, NULL, '9ef0e16f', NULL, NULL, NULL, 1800006328976, NULL, NULL);
INSERT INTO outbox VALUES (147, 'ntc_dd4xs94qnt764k7d7t3p8kj6', 'notice', NULL, NULL, 0, 0, 'a7473e743ce7c644a0ddf2789099127f5a514d0020b3360d5c3b080999affe77', 1, 'k2', '2227e0f73428e6c25dbd01d4bde6cb305da8ad882d347ec1f1e7294e864d88b4', 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800002724716, 131, '01ef19021b6a8e13bffbf48fd2d27314d0bec8f04349e1d31459141564d0889f', 333, 'resend', 'main', NULL, 'validation_error', 1800002724508, 1800002724785, 1800002724785, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-probe-failed@example.com the mail "quota_probe_failed"', 1800002724547, NULL, NULL, '01ef1902', NULL, NULL, NULL, NULL, 'address', NULL);
INSERT INTO outbox VALUES (148, 'inv_dd4xs9z7staapm16wgxn3dwf', 'invitation', 'invitation', NULL, 0, 0, 'd4fa9a123590d112922ad660975a0ac37c4c42bad6d6f7a815d498cdb4b0eb2d', 1, 'k2', '1fe46e57cddb3f59caffe94178b5879cadbf22da1a13b699897ca7a72b4844a6', 'sealpost-6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 226, NULL, NULL, NULL, NULL, NULL, NULL, 1800002727938, 1800002728448, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada in-paused-family@example.com grace invites you to mentoring', 1800002728182, NULL, NULL, NULL, NULL, NULL, '{"invitation":false}', NULL, NULL, NULL);
INSERT INTO outbox VALUES (149, 'ntc_dd4xsa2ervfy6r024mxk4r3b', 'notice', NULL, NULL, 0, 0, '261a98606a2ffb533d3aaf959ecfef08ce7f234ab2a4731f325167c139c16dfe', 1, 'k2', '9c057fa722e8a720888c22e1abc6c4f4ac0b103051aca9f3b76ac58f25667efc', 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 'processing', 'claimed', NULL, NULL, 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006413214, 1, 0, 0, 0, 0, 2, 1800006415214, NULL, NULL, NULL, 1, 1800006329578, 119, 'b023aa399a51b3e5aa3f8a1c57887264324fce6376c0708231c8015405b750b2', 321, 'resend', 'main', NULL, NULL, 1800002728705, 1800006329578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-alone@example.com the mail "frozen_alone"', 1800006329098, NULL, NULL, 'b023aa39', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (150, 'cmp_dd4xsa0zzx2jtdkhbxtpz24t', 'campaign', NULL, NULL, 0, 0, 'b9ce4af796331034fbbcbdd729119861e80bf27bcbf3dcbdd0134ccf373b1e3e', 1, 'k2', 'd563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea', 'sealpost-8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526-0', 'processing', 'claimed', NULL, NULL, 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006413214, 1, 0, 0, 0, 0, 1, 1800006415214, NULL, NULL, NULL, 1, 1800006329578, 99, 'f5a972658d8964dae68e2a93a528e9f5a44e05a8deb11c66fe4233acf3821fc3', 570, 'resend', 'main', NULL, NULL, 1800002728756, 1800006329578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_dywks2wk2z67k9abdz5t1yz5wc', 0, 0, NULL, 0, 1800006329098, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-one@example.com spring', 1800006329098, NULL, NULL, 'f5a97265', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (151, 'cmp_dd4xsa0rg1jjqr8e0gxzqyev', 'campaign', NULL, NULL, 0, 0, '88451749bd33ce136e7d32a38415000304409d4286a88acbfb7fa49c85184126', 1, 'k2', '01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214', 'sealpost-23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84-0', 'processing', 'claimed', NULL, NULL, 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006413214, 1, 0, 0, 0, 0, 1, 1800006415214, NULL, NULL, NULL, 1, 1800006329578, 101, 'f5a972658d8964dae68e2a93a528e9f5a44e05a8deb11c66fe4233acf3821fc3', 572, 'resend', 'main', NULL, NULL, 1800002728756, 1800006329578, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_dywks2wk2z67k9abdz5t1yz5wc', 1, 0, NULL, 0, 1800006329098, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-other@example.com spring', 1800006329098, NULL, NULL, 'f5a97265', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (152, 'ntc_dd4ynf0fwxszwgagtc0ytpjj', 'notice', NULL, NULL, 0, 0, 'c38a7ef6e7c82389685dda72fc1a3ee70a94ea5656df24c68599f09be6713c2e', 1, 'k2', '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 'retry', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1800006633059, 1800006633059, NULL, NULL, 1, 1800006332200, 117, 'ae42a79262898589a8074540a80e62666a879713bc95d46d891770b7ee703e6b', 319, 'resend', 'main', NULL, 'disconnected', 1800006332019, 1800006332315, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'answer-lost@example.com the mail "answer_lost"', 0, NULL, NULL, 'ae42a792', NULL, NULL, NULL, NULL, NULL, 1800006332315);
INSERT INTO outbox VALUES (153, 'ntc_dd4ynf6yb4eqdgg2jabe7wwe', 'notice', NULL, NULL, 0, 0, 'a26ac509c4cb755856777426cdb112bc82aa13d41e371ab81c4ff531ecb06354', 1, 'k2', '1e2898bf193e5b395e2a2e27875bcdb9598fdfb70eaf892d352ffd43a9555eca', 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'retry', 'security_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1800006807917, 1800006807917, NULL, NULL, 0, 1800006332338, 105, '8dd87c333fb910a5ed430da599b5499e8563b7860b857daa78e5fe5919c2ca9d', 307, 'resend', 'main', NULL, 'security_error', 1800006332125, 1800006332564, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'retry@example.com the mail "retry"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1800006332562,"for_good":false,"deferrals":null}]', NULL, '8dd87c33', NULL, NULL, NULL, NULL, 'set_up', 1800006332564);
INSERT INTO outbox VALUES (154, 'em_dd4ynf23pxv0jbs8jk8vngq6', 'emails', NULL, NULL, 0, 0, '9d915aaf593a0b402d00053a66380402a6cef777518845f416a9d0fba35c363b', 1, 'k2', 'fe3ccdf075827ae8d6ea54445ef39e6c04ff62c07e991950cb90ee9d324031e8', 'sealpost-em_dd4ynf23pxv0jbs8jk8vngq6-0', 'retry', 'internal_server_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1800006859020, 1800006859020, NULL, NULL, 1, 1800006332890, 87792, '1686ea79307d65ef6ea100946aa93d14985e14a396c35a2987cda059a5dbb668', 87929, 'resend', 'main', NULL, 'internal_server_error', 1800006332705, 1800006332978, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4ynf23pxv0jbs8jk8vngq6-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'large-file@example.com the mail "large_file"', 0, NULL, NULL, '1686ea79', NULL, NULL, NULL, NULL, NULL, 1800006332978);
INSERT INTO outbox VALUES (155, 'rpt_dd4ynf9me88nkkddnsne3qj6', 'report', NULL, NULL, 0, 0, 'd55cb8f9cb7843177a317d0c83044944c6bb68fc01866619f90e5989c164e77d', 1, 'k2', 'bbbe3af5411b81ee8c215c198fa0bc596d49671a8eb1b7d60cefb154b71cd339', 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800006423297, 1800006393297, NULL, NULL, 0, NULL, 237, '0436336ed55e58f932afe8a671857a1426e0f1eefa427b7791eea04e757e951d', 365, 'cloudflare', 'main', NULL, 'domain_not_verified', 1800006333105, 1800006333299, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-frozen@example.com the report "bound_frozen"', 0, NULL, NULL, '0436336e', NULL, NULL, '{"report":false}', NULL, NULL, 1800006333299);
INSERT INTO outbox VALUES (156, 'ntc_dd4yr9serdksyyw642f23pp2', 'notice', NULL, NULL, 0, 0, '0f300e237a32f008c10fc015b1f9a591626c0f4a05a8fd4d62860086eba97767', 1, 'k2', '5c596361fc6cfe0ad8c0bd1f5f60fe59adefff64083e584e25d8d71e5b2c40f9', 'sealpost-d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800006725575, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1800006695575, 1800006695575, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting@example.com the mail "waiting"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (157, 'ntc_dd4yr9rwekqzpt10k99146jp', 'notice', NULL, NULL, 0, 0, 'c040173d490e64a384dbd7754577c700ebe7f16bfcc3aa423252ade751e33ebd', 1, 'k2', '2b3755d85f318c1ebe822e523d68f454fcad32aadf5a4c734599c0dffe5ecc34', 'sealpost-08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800093095636, NULL, 1800093095636, NULL, 0, NULL, 129, NULL, NULL, NULL, NULL, NULL, NULL, 1800006695650, 1800006695650, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', '75e9500562fe21e7c7dd8aabe3d09821375f4a7afbf5e642817406df70f2552c', NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-later@example.com the mail "waiting_for_later"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (158, 'ann_dd4yr9ttdf3j1ryezytv25pq', 'announcement', NULL, NULL, 0, 0, '8eeb3f33bb6e912d5e84b5c5d9b832846e60156df544066ba4b2f78f5d65d32e', 1, 'k2', '8885c6c9e30582c3915779fa045c90c70255779ac030a809de55e69cf6272f2d', 'sealpost-dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800006695698, NULL, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1800006695698, 1800006695698, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-admission@example.com the mail "waiting_for_admission"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (159, 'rpx_dd4yr9xpg5pw6896x6ezsnbp', 'report_test', NULL, NULL, 0, 0, '401c00d7b2722f688384b1ca8be3a65d5423d0fe22b099d4b4f81a096ee4de19', 1, 'k2', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'sealpost-7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800006725764, NULL, NULL, NULL, 0, NULL, 259, NULL, NULL, NULL, NULL, NULL, NULL, 1800006695764, 1800006695764, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-with-attachment@example.com the report "waiting_with_attachment"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (160, 'rnw_dd4yr9rbh4gmz6wa33f16cgd', 'renewal_notice', 'renewal_notice', NULL, 1, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800006695840, NULL, 1799957186815, 1800129986815, 0, NULL, 17019, NULL, NULL, NULL, NULL, NULL, NULL, 1800006695840, 1800006695840, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (161, 'ntc_dd4yr9rh08n4npbzqfx2gby1', 'notice', NULL, NULL, 0, 0, 'a5556952de496759ad30e903e28f6e0b2ee115bf8507da85bdd0b30756b4f7fc', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800006725919, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1800006695919, 1800006695919, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "waiting_to_suppressed"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (162, 'ntc_dd4yr9vwp2237wsfw4bn4evg', 'notice', NULL, NULL, 0, 0, '721974ef52c4f183689291b2eb41c69512cd73ad63d77ce19327f82ac882662a', 1, 'k2', 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'sealpost-517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800006725991, NULL, NULL, NULL, 0, NULL, 332, NULL, NULL, NULL, NULL, NULL, NULL, 1800006695991, 1800006695991, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-several@example.com sent-bounced@example.com waiting-for-several-cc@example.com until-next-month@example.com waiting-for-several-bcc@example.com the mail "waiting_for_several"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (163, 'em_dd4yra79xd4m5ff9a2pzyygm', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', 'adf352e3de390144da5164ec50952d14588bb57732d9e1a2333f6dcac2cadb91', 'sealpost-em_dd4yra79xd4m5ff9a2pzyygm-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800006726040, NULL, NULL, NULL, 0, NULL, 165, NULL, NULL, NULL, NULL, NULL, NULL, 1800006696040, 1800006696040, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd4yra79xd4m5ff9a2pzyygm', NULL, NULL, '["def53e95"]', 'waiting-batch-one@example.com the mail "waiting_batch_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (164, 'em_dd4yra6ch45n0156fpybfgb0', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', '9702278f737be651905e73f7b154518942d2fbd926570d83fccd00f84cb8ec85', 'sealpost-em_dd4yra6ch45n0156fpybfgb0-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800006726040, NULL, NULL, NULL, 0, NULL, 169, NULL, NULL, NULL, NULL, NULL, NULL, 1800006696040, 1800006696040, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd4yra79xd4m5ff9a2pzyygm', NULL, NULL, '["def53e95"]', 'waiting-batch-other@example.com the mail "waiting_batch_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (165, 'rpt_dd4yra2nd5dxc91tkb89w3dh', 'report', NULL, NULL, 0, 1, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-1', 'pending', 'sent_again', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800006726119, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1800006696119, 1800006696119, NULL, NULL, NULL, NULL, NULL, 'rpt_dd4x75nkpr58dmy8gtb9y7pb', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'rpt_dd4x75nkpr58dmy8gtb9y7pb', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (166, 'rpx_dd4yra7ya8yf4aqm2ny4xgyw', 'report_test', NULL, NULL, 0, 0, 'fea89fe6c096b727a3d5c9a00bf47e37b1af2fdb44088ee3d678a5f3f321bb37', 1, 'k2', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-6821c81e97b46eba92415d622a46fa687bd32f4dda9574e20b96ae7960f65245-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800006726179, NULL, NULL, NULL, 0, NULL, 263, NULL, NULL, NULL, NULL, NULL, NULL, 1800006696179, 1800006696179, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd3kt6fxs1v8w53vz36etx80', NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', NULL, NULL, NULL, NULL, 'rpx_dd3kt6fxs1v8w53vz36etx80', NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (167, 'ntc_dd4yra4yr9znf16qtzb7ahe3', 'notice', NULL, NULL, 0, 0, '4d8850dc22a4a92de3d70b5c91eff85482786233ab66f12240bc2e704268e337', 1, 'k2', 'f7aafcbb295394d8915eea51703727e8d1c306b0bad5e058483ef43728908cfa', 'sealpost-190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d-0', 'processing', 'claimed', NULL, NULL, 'clm_4tkt5130sbezsgn7880bdy3dam', 1800006780574, 1, 0, 0, 0, 0, 1, 1800006782574, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1800006696283, 1800006696574, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'claimed@example.com the mail "claimed"', 1800006696450, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (168, 'ntc_dd4yra4chj0v0kv97e97bazm', 'notice', NULL, NULL, 0, 0, 'f826986884406f928d25a0d45dac1f6a083614447fc9edaf1f0019d60658711c', 1, 'k2', '1ac7ad28ccc4f925080ada92905f260ca573516f87ea420214098f2f18f99a71', 'sealpost-7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444-0', 'enqueued', 'published', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1800007296874, NULL, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1800006696820, 1800006696874, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'published@example.com the mail "published"', 1800006696874, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (169, 'ntc_dd4yrbf84bq4s6brvjs08c3p', 'notice', NULL, NULL, 0, 0, 'abe04108325653b713e0c36243034f7e40725d0ff3845bfb334419ec015e45c5', 1, 'k2', '840ddac67b1ee20c2ccf4bfac6f8ce48d2abea241f0a631ba44f60986294efe8', 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 'processing', 'claimed', NULL, NULL, 'lone_3xehhz6tqqz50r2zyy0jg7fy7c', 1800006726227, 1, 0, 0, 0, 0, 1, 1800006728227, NULL, NULL, NULL, 1, 1800006701404, 121, '3761ac59d8aa3fa78cddc8422b830038c001fbc7b296f7897613551032f2d82d', 323, 'resend', 'main', NULL, NULL, 1800006701109, 1800006701404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-inline@example.com the mail "frozen_inline"', 0, NULL, NULL, '3761ac59', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (170, 'ntc_dd4yrc4fxnaepahyw3ksxvkt', 'notice', NULL, NULL, 0, 0, 'cf07d8b483a232f3cdbb528669b466e5738dc052f8dbcc5f28b9f707f38e9200', 1, 'k2', '72f8519363f8283893f07d20f77287477881c6e4dc1f26f7503e7d889e8432e0', 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 'retry', 'deferred_by_server', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1800007052240, 1800007052240, NULL, NULL, 0, 1800006705270, 133, '8604f7c2e0060aa272d4d1e6fbe70dd5d46735d63fef19640e18e4130f9a7332', 629, 'smtp', 'main', NULL, 'deferred_by_server', 1800006704979, 1800006705602, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-address@example.com the mail "put_off_for_address"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1800006705575,"for_good":false,"deferrals":[1,1800006705575]}]', NULL, '8604f7c2', NULL, NULL, NULL, NULL, 'address.full', 1800006705602);
INSERT INTO outbox VALUES (171, 'ntc_dd4yrc98j4cmtxf93r977qdb', 'notice', NULL, NULL, 0, 0, '74046b32064dab5af2c44c4bc6f89fb820f219f6315ce26c7f55d253b02898e6', 1, 'k2', 'e3b7ca22ac0f03b153d582638a88aec82a70055f9aded5eb56111489285ce55b', 'sealpost-4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae.1800006706039-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800007006039, 1800007006039, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1800006705712, 1800006706039, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-set-up@example.com the mail "put_off_for_set_up"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1800006706039,"for_good":false,"deferrals":null}]', NULL, '7aa5b1f1', NULL, NULL, NULL, NULL, 'set_up.policy', 1800006706039);
INSERT INTO outbox VALUES (172, 'ntc_dd4yrcj3gx39gd696ttjm3s0', 'notice', NULL, NULL, 0, 0, 'ee70c3f80a14980e0c22276d2a4c8bd290f27c5d5f1f45ba9037df2c105a55d9', 1, 'k2', 'a93ac99e355cce8da46bf6f002ff5acf122d1dbc320c679712190a64e3446e62', 'sealpost-96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91.1800006706810-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800007006809, 1800007006809, NULL, NULL, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1800006706232, 1800006706810, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-neither@example.com the mail "put_off_for_neither"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1800006706809,"for_good":false,"deferrals":null}]', NULL, '219ce1e4', NULL, NULL, NULL, NULL, 'unclear', 1800006706810);
INSERT INTO outbox VALUES (173, 'ntc_dd4yrejq9g68rkawhz06rx1d', 'notice', NULL, NULL, 0, 0, '427bd991e59105001719d43cfb371b1af36e3853e44b32f476588e83c8fb42f7', 1, 'k2', '7bb5fe3e16f1cdb52f832bc86b8884d96ec0f65b41970e752f8b9911817bdb22', 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800006714358, 117, 'acb9bcdc8672435d9b7bcc1050e1e1a925c55c3357f5e7206d3e1abafb828c46', 319, 'resend', 'main', '6f8bcfcb-29c1-4a26-843d-22056d740975', NULL, 1800006714071, 1800006714459, 1800006714459, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'within-pace@example.net the mail "within_pace"', 0, NULL, NULL, 'acb9bcdc', NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (174, 'ntc_dd4yrejkx3qwg1g8nh61pckf', 'notice', NULL, NULL, 0, 0, 'b3b9fc47ef1c4779b502baaee7ab2ddc4ab64d4b61c7ebb90acfda7006ce973d', 1, 'k2', 'b9453ac96c14ae8498c20ee61bc9aa632d35561da5fb58955266e8d67351f374', 'sealpost-b33a09b428d861ddf4807544eb6ff59b49fa253749e5afdeec9e193343b67703-0', 'retry', 'paced', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800006839899, 1800006839899, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1800006714588, 1800006714764, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'paced-one@example.net the mail "paced_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (175, 'ntc_dd4yremm55mjxshy6y3h6kd2', 'notice', NULL, NULL, 0, 0, '9ffd80298ab378d11744b364b4a0f508c7ce9bb9c95213acf5bde2ae032fb193', 1, 'k2', '00109d8183fb13f4a0978cf56e469af9babd648d2c108ad7cb4d17c4acdf0eab', 'sealpost-966f88f2c48757a4156e62c741109778cde48f11100e7b50d3fdddd161cf4318-0', 'retry', 'paced', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800006965218, 1800006965218, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, NULL, 1800006714911, 1800006715066, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'paced-other@example.net the mail "paced_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (176, 'ntc_dd4yrfqkj32hv60sm3sfz38d', 'notice', NULL, NULL, 0, 0, '1f6ee2a63d7cc57822f5ed2d26bf5d5f84d73f721148363f7fafa3902fe238a0', 1, 'k2', '05542748fad42f568468f900a46b5f17b54f90b1662d2d3646b31524ccde8b7b', 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 'retry', 'provider_rate_limited', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800006751054, 1800006721054, NULL, NULL, 0, NULL, 119, 'f62703af37c82556280e6773ede5a397b6e0f60fe53bb7905165d777a6cfee16', 321, 'resend', 'main', NULL, 'provider_rate_limited', 1800006718609, 1800006719083, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'rate-limited@example.com the mail "rate_limited"', 0, '[{"provider":"resend","rate_limits":1,"count":0,"last_at":null,"for_good":false,"deferrals":null}]', NULL, 'f62703af', NULL, NULL, NULL, NULL, NULL, 1800006719083);
INSERT INTO outbox VALUES (177, 'rpx_dd4yrhrtrpmfmxgpnsje51aq', 'report_test', NULL, NULL, 0, 0, '5113bd1e8eaf628eb7cbc23c6fca4135940cc10701a0400bb5b7fae080d36d02', 1, 'k2', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf.1800006727610-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800007027594, 1800007027594, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1800006727280, 1800006727610, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-first@example.com the mail "streak_first"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1800006727594,"for_good":false,"deferrals":null}]', NULL, 'db382768', NULL, NULL, NULL, NULL, 'unclear', 1800006727610);
INSERT INTO outbox VALUES (178, 'rpx_dd4yrhrdfrb8fh588jr9jd3j', 'report_test', NULL, NULL, 0, 0, '4a39cda2100699ac739199d66b9a404f3cb5e5b4463fbe7542d5915e354c75e0', 1, 'k2', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5.1800006727945-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800007027945, 1800007027945, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1800006727723, 1800006727945, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-second@example.com the mail "streak_second"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1800006727945,"for_good":false,"deferrals":null}]', NULL, 'fdc9e95b', NULL, NULL, NULL, NULL, 'unclear', 1800006727945);
INSERT INTO outbox VALUES (179, 'rpx_dd4yrj01qes0zdst91d4b5ns', 'report_test', NULL, NULL, 0, 0, '50bce425e25e0c061c60ef9dff4402f7861f81b506df354d0db263c766806152', 1, 'k2', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a.1800006728222-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800007028221, 1800007028221, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1800006728071, 1800006728222, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-third@example.com the mail "streak_third"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1800006728221,"for_good":false,"deferrals":null}]', NULL, '9948ced7', NULL, NULL, NULL, NULL, 'unclear', 1800006728222);
INSERT INTO outbox VALUES (180, 'ntc_dd4yrjphagnfv91az4wyh33r', 'notice', NULL, NULL, 0, 0, '4be96a61b59b5439148a2af91110f798b3c30e3dad12cdb8f97d5464c5e4c78c', 1, 'k2', '7e9efc6785822c590e4953c8ed1df27df13378d2061a42e218bcac07ad56161c', 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1800006730994-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1800006733060, 113, '116c56196f65a227437134759a0f7af7fa60003b9ba1fb78d82cdda0d5aaa71f', 205, 'cloudflare', 'main', 'b634f7b4-66b8-4b9c-8298-125ad1958741', NULL, 1800006730451, 1800006733192, 1800006733192, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1800006730994-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'fell-back@example.com the mail "fell_back"', 0, NULL, NULL, '116c5619', NULL, NULL, '{"provider:resend":false}', NULL, NULL, 1800006730994);
INSERT INTO outbox VALUES (181, 'ntc_dd4yrkbyr1t668616eevrsy5', 'notice', NULL, NULL, 0, 0, '8c98e08f7cf91f69ad7abf5007eb5a80618b14231e0f9f99fffa16079c23fbee', 1, 'k2', 'a31a3ea4f4d430fd0c22614b78c14f40fed9bdb292866efe7325b77ac814a5a8', 'sealpost-c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b.1800006733744-0', 'retry', 'provider_down', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800006764743, 1800006734743, NULL, NULL, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'provider_day_quota', 1800006733424, 1800006733744, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'provider-down-tried@example.com the mail "provider_down_tried"', 1800006733503, NULL, NULL, 'd1a75765', NULL, NULL, '{"provider:cloudflare":false,"provider:resend":false}', NULL, NULL, 1800006733744);
INSERT INTO outbox VALUES (182, 'ntc_dd4yrkaw688v4nx2fnfdfhk4', 'notice', NULL, NULL, 0, 0, '7f2e306a522ef226c3a5200ce2a079a5f7e8f83c8c1e626146dd57d2c29c6580', 1, 'k2', 'ceb3fe39e0d44bd27f6c3f741b46591eaa5eaef5a52ff7d0f746b34857796b63', 'sealpost-ab6628f985c4e5e02151dd4b380d4502d793766b836e0b5e4d6a906a094b8ac6-0', 'retry', 'provider_down', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1800006820994, 1800006790994, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1800006733927, 1800006734172, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'provider-down-untried@example.com the mail "provider_down_untried"', 1800006733997, NULL, NULL, NULL, NULL, NULL, '{"provider:cloudflare":false,"provider:resend":false}', NULL, NULL, 1800006734172);
INSERT INTO outbox VALUES (183, 'cmp_dd4yrkn5fgm3tctdbv9t5jc4', 'campaign', NULL, NULL, 0, 0, 'ab8d01708ef3008335fdbc4f8c4013e17d4f4507312e5ac793171653b548f212', 1, 'k2', 'a48b7d90c886827845f4707b7e8e89af7fc04047927843f5ddf1536567a2f59c', 'sealpost-edc5c2ea50a1c82845ac049097a176edf9ec62967b005af6c52a37a046adc27f-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800006734362, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1800006734362, 1800006734362, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'pending-bulk-one@example.com the mail "pending_bulk_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (184, 'cmp_dd4yrkjmxehwanzmmannth4a', 'campaign', NULL, NULL, 0, 0, 'f55b391d1b10bbf13d6505c34588cff39e8d13fc94bda4cb2c41e6193251dda6', 1, 'k2', '6bab0ecae53274ee3a6cee7b5f9aa3ec64ef5b24d39a206a40045649db3c4dac', 'sealpost-8c884e6f850e593485352e82caf0df8956862811717b6e6d31b3d981519c8ecd-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800006734362, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1800006734362, 1800006734362, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'pending-bulk-other@example.com the mail "pending_bulk_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);

-- intent_keys: key, secret_id, outbox_id
INSERT INTO intent_keys VALUES ('0050df34d4d7d437b30dc9d3dcc7f0a5aab176a7d803e8aee96a5b31fb151d2c', 'k1', 'ntc_dd4x44nbvf2zkjxrtec2k83s');
INSERT INTO intent_keys VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'k1', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO intent_keys VALUES ('016093da1c2ad958b4f19f30e7c3f0a54970b5026198d151e7b34daf6d242e51', 'k1', 'ntc_dd4x40y6cgj5v3ad1q3fpxbs');
INSERT INTO intent_keys VALUES ('01d8508f1bc1072debd8038cf9e76ff447c15b05508f29fd67eeb7e536bcd8bb', 'k1', 'ntc_dd4ynf0fwxszwgagtc0ytpjj');
INSERT INTO intent_keys VALUES ('0260269b4aea736f2a01aedf7ca599972e5da31c586e501a5ecc4454500aad40', 'k2', 'rpt_dd4xapqsx7r595br2jrj4bpk');
INSERT INTO intent_keys VALUES ('032b61b18a279855de1d724cce8f1e306cefab6671e419dbcca82b629d67a884', 'k2', 'ntc_dd4x7975r1n1dqgjntbczfcj');
INSERT INTO intent_keys VALUES ('0334c6e8f7855f304efaa5b20da8c1b6542b18c62a9eaeca0b84b6e983026014', 'k1', 'ntc_dcyz91k60a5rhbqv2ggs62pk');
INSERT INTO intent_keys VALUES ('04218bb34b5c79308800ff79f9f52412b7414cedba467490e030794f49ca797e', 'k1', 'cmp_dd4yrkjmxehwanzmmannth4a');
INSERT INTO intent_keys VALUES ('0519a0b586e2153ea78fc7ee980bf2e38f4e290397b9a22181078b0dc5b47537', 'k2', 'rpx_dd3kt63gyppckfq73gwzvppc');
INSERT INTO intent_keys VALUES ('0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839', 'k2', 'ntc_dd4x43g1x9e29byb3qnyrvwa');
INSERT INTO intent_keys VALUES ('070a84ca578f7b424885a363025a6d51abfe8d1734609af1d5ff6f792f5704e5', 'k1', 'ntc_dd4x787f6sfmqg9c40kc4wcc');
INSERT INTO intent_keys VALUES ('07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7', 'k2', 'rnw_dd4yr9rbh4gmz6wa33f16cgd');
INSERT INTO intent_keys VALUES ('082e95aa1a55e8912353cb87b61920948189bab41bf460068822b8193acea718', 'k1', 'ntc_dd4yrkbyr1t668616eevrsy5');
INSERT INTO intent_keys VALUES ('0835cee6f60c8f67abdf22a2011a90d9ec5aaf6b459d004b595659cad6598e00', 'k1', 'em_dd4x73zj76yjb9n08gpf285e');
INSERT INTO intent_keys VALUES ('0881aa7f8197065111da959575d8dba269d82e186704d41b4ba6e7c547459917', 'k1', 'ntc_dd4x44vq5nn26m36pvgpf46q');
INSERT INTO intent_keys VALUES ('088fb33b3cf5cf322774c8af02c82823f18d4b00261042c47eea84a8cee6cd4a', 'k2', 'plg_dd4x790sjpkyq8gdtz2x0ajj');
INSERT INTO intent_keys VALUES ('089c31a4697bb7f2ac65b2230e2f538571875af1db38f7f2f9f462c5c4a32366', 'k2', 'plg_dd4x73rf9pvfhc7pxa4qz617');
INSERT INTO intent_keys VALUES ('08d6440669df7c46fe6df78a242a253745ad3c30ac29fdf38f4342d45636eaac', 'k1', 'ntc_dd4x78csbznfd73ne06c4j5b');
INSERT INTO intent_keys VALUES ('08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906', 'k2', 'ntc_dd4yr9rwekqzpt10k99146jp');
INSERT INTO intent_keys VALUES ('0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22', 'k2', 'ntc_dd4x43xh2fttcsykjrazgysq');
INSERT INTO intent_keys VALUES ('09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad', 'k2', 'ntc_dd4x729tvcxnt76rr8gvp79y');
INSERT INTO intent_keys VALUES ('0a230c8fc1a8d39d356b37d1bb0f28a1470c23c2e48ee7d5a17b3b2935f1f9e9', 'k1', 'ntc_dd4x7adw8tn4mxxmwsx6ct6m');
INSERT INTO intent_keys VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'k1', 'rnw_dd4x7354jf8er6z8y3xevamz');
INSERT INTO intent_keys VALUES ('0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b', 'k1', 'rpx_dd3kt6fxs1v8w53vz36etx80');
INSERT INTO intent_keys VALUES ('0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e', 'k2', 'ntc_dd4x43zyrk5gz6q939bj3gga');
INSERT INTO intent_keys VALUES ('0dacfabc421a1e438e520ff7d9592bf82a9e6c7027bebabc47448c2623b89d6a', 'k2', 'em_dd4yra79xd4m5ff9a2pzyygm');
INSERT INTO intent_keys VALUES ('0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e', 'k2', 'ntc_dd4x74n3j3j9yvkqrwnpxegc');
INSERT INTO intent_keys VALUES ('0e6e3971761bdd037ac19ceb6191befb0ddfc3d8c722217d03963547ac232b60', 'k2', 'ntc_dd4x40y6cgj5v3ad1q3fpxbs');
INSERT INTO intent_keys VALUES ('0fbe2819d5f546f3d77a4b7e5362754a251d8ebd9e65d698a31d044304b8caa9', 'k2', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO intent_keys VALUES ('107b11f3a46bd9e3fd9cef8c07bc9573d5aa128aeeae9e5905e60c46bcbf244e', 'k2', 'em_dd4x76zprjgbjze74hyhtvqh');
INSERT INTO intent_keys VALUES ('108c3738dbdbb9e249bda0e78066eafc8a19f864ad7e8c1456f4c0d387410cc8', 'k1', 'drv_dd4x6zg0kap5db1vf5qfhj3w');
INSERT INTO intent_keys VALUES ('11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07', 'k2', 'drt_dd4x737w1jtzyj0e80eck30d');
INSERT INTO intent_keys VALUES ('128d6ffe63c5e0bc43c6fd82ee89c06a02afa25365bbb185fc347b15c0c7fb62', 'k1', 'em_dd4x74mqt6naxgmmkc3tmdbv');
INSERT INTO intent_keys VALUES ('12bae4195467dd6c65285ae7fd4db016066b0ff4c226ed7ad6dbbd19fb08eb7f', 'k2', 'ntc_dd4x78csbznfd73ne06c4j5b');
INSERT INTO intent_keys VALUES ('140469ca706bb38cbab6393f5af673d40215f77dd89373f5aa4c6b4b17941053', 'k1', 'em_dd4x74g0v8yfdxpvj7sgn0cq');
INSERT INTO intent_keys VALUES ('146c69b680672e2c76e74698d2de7ae9351a27cb4646288f27a43b38e3e3f614', 'k1', 'ntc_dd4yrbf84bq4s6brvjs08c3p');
INSERT INTO intent_keys VALUES ('14cb223a5db04e9f4c9060098fa60af023d83d0db344e3a6ab82a2e69235ecab', 'k1', 'em_dd4x731tv9js6tkyz45k8wny');
INSERT INTO intent_keys VALUES ('15b93434ff612f7849f3bb61286f6b4c30ee8d1437eaada491a549028830b4d1', 'k2', 'cmp_dd4810ebsgkd0x54rmf18m34');
INSERT INTO intent_keys VALUES ('16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62', 'k2', 'ntc_dd4x76r5ke5wyvvc6xafppac');
INSERT INTO intent_keys VALUES ('165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce', 'k2', 'ntc_dd4x44vq5nn26m36pvgpf46q');
INSERT INTO intent_keys VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'k2', 'rnw_dd4x7354jf8er6z8y3xevamz');
INSERT INTO intent_keys VALUES ('16f56eca9f6242d835bca14f41d31f985768be6d0358a5ec0a82bf40d2723de7', 'k1', 'em_dd4x76rbwdtmsemc8yqe0xyx');
INSERT INTO intent_keys VALUES ('177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536', 'k1', 'rpx_dd3kt63gyppckfq73gwzvppc');
INSERT INTO intent_keys VALUES ('17a0c5c9a8057bfce9f5362a36a8c05ebd9dedd9be5f75c766223a9921b91ea1', 'k2', 'em_dd4yra6ch45n0156fpybfgb0');
INSERT INTO intent_keys VALUES ('18b34b6b3e06736e2fb4a2753f4887d31c77d96c9376582a4ac5bc3cbfa79dfe', 'k1', 'drt_dd4x737w1jtzyj0e80eck30d');
INSERT INTO intent_keys VALUES ('190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d', 'k2', 'ntc_dd4yra4yr9znf16qtzb7ahe3');
INSERT INTO intent_keys VALUES ('190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56', 'k2', 'ntc_dd4x44nbvf2zkjxrtec2k83s');
INSERT INTO intent_keys VALUES ('19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b', 'k2', 'rnw_dd4x73bkd2xyzey32jw661px');
INSERT INTO intent_keys VALUES ('1a92a92119d2a9c9c8b6e4acaf4ca882131176e1099711290321805a5d6c9f93', 'k1', 'inv_dd4xs9z7staapm16wgxn3dwf');
INSERT INTO intent_keys VALUES ('1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe', 'k2', 'ntc_dd4x44va8e9qjewgcmm59q5g');
INSERT INTO intent_keys VALUES ('1f90426f9ac64103e2a0eda10ac35615f2d3fd8575a9882a162327c4189fcdf2', 'k2', 'em_dd4x72dy88rrhnwgp64y9dgk');
INSERT INTO intent_keys VALUES ('1fa455e422c7b7c94a257a3b87cdd34b6b99ed13c90456a1a58d267e851a294f', 'k2', 'em_dd4x73104g7hvy8m14cvz242');
INSERT INTO intent_keys VALUES ('21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532', 'k2', 'rpx_dd4x76sn2k52tr4ec3vsrr4g');
INSERT INTO intent_keys VALUES ('214efb493d8cdc152db8923a7a9c10c44d563a72b50e36530735b384db149fff', 'k2', 'ntc_dd4x7adw8tn4mxxmwsx6ct6m');
INSERT INTO intent_keys VALUES ('21a4036c736d55ffe623f9b96ad83fdb09049b7143b146c16c5c6f163feb6fd3', 'k1', 'plg_dd4x74csgkmgbgb61yzqapax');
INSERT INTO intent_keys VALUES ('223afa16a31d599ea9b5bc269eef161c469c590cd0945a87a71c3876f5264514', 'k2', 'em_dd4yra79xd4m5ff9a2pzyygm');
INSERT INTO intent_keys VALUES ('224591336f9595dce99c376d3e58a92da7f4cca82e237d38a961ad701f2ec827', 'k1', 'rpt_dd4xe05vq8vw1w4vrhpx5x83');
INSERT INTO intent_keys VALUES ('226ba78455e9c9d4e06061fc7350e10313d1fb266cb398d4414cf87b52cd5d0b', 'k1', 'ntc_dd4xe0aekpafmyq2hxm5kpwb');
INSERT INTO intent_keys VALUES ('227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd', 'k2', 'ntc_dd4xe0aekpafmyq2hxm5kpwb');
INSERT INTO intent_keys VALUES ('230db8e3ef80213cf13ef2aa998211ed8cbbe52e69eb013ce5fa4f1d8b8efe0a', 'k1', 'ann_dd4x720tf8h1ykxv3s94m6kk');
INSERT INTO intent_keys VALUES ('23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84', 'k2', 'cmp_dd4xsa0rg1jjqr8e0gxzqyev');
INSERT INTO intent_keys VALUES ('23a680ce136174800db0388dc823583a9132f90ecae4f409454d6747405541aa', 'k2', 'em_dd4x76zprjgbjze74hyhtvqh');
INSERT INTO intent_keys VALUES ('2456afe2462cc8d5585f5d3f8098d54c627629d62d604743f71eb2a382d281ba', 'k1', 'ntc_dd4x449zw5vcz1m6t54s5bma');
INSERT INTO intent_keys VALUES ('263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12', 'k2', 'ntc_dd4ynf6yb4eqdgg2jabe7wwe');
INSERT INTO intent_keys VALUES ('263dc3e0c43327c90555af3da453eb98757907381676459a9921bb2b465de565', 'k2', 'em_dd4yra6ch45n0156fpybfgb0');
INSERT INTO intent_keys VALUES ('264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b', 'k2', 'rnw_dd4x72b1xf1f6pwv3r6jh2vk');
INSERT INTO intent_keys VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'k1', 'rnw_dd4x72b1xf1f6pwv3r6jh2vk');
INSERT INTO intent_keys VALUES ('26f3b34449aa6672c8585d08ef232d16a3fe010446c763a3f91c7aa50daa7727', 'k2', 'ntc_dd4x78077bf9a918b033ve5b');
INSERT INTO intent_keys VALUES ('2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b', 'k2', 'dec_dd4x6zv1k80z1te61md6n5c8');
INSERT INTO intent_keys VALUES ('27e4e0730a9c484ded4cb9774a237ba1df052dc865b0dd1bca7e645a0a097cdc', 'k1', 'ntc_dd4xfdt1vjnmgrbdvenk44h2');
INSERT INTO intent_keys VALUES ('2825639e697ec47f182959bb86f807160a1d8baca5097719d5ee2f71031a9b00', 'k1', 'ntc_dd4x40y6cgj5v3ad1q3fpxbs');
INSERT INTO intent_keys VALUES ('28820acd566e583cb0eb897be28d804e5f90591d541ffc945e7e0c1c4d3415c0', 'k1', 'ntc_dd4xamf58xbbenmgwhp1fwrt');
INSERT INTO intent_keys VALUES ('29fe3f99e9f674761db1f6a4e63777d8ce050ce9657522fabe863c150d9b9bf3', 'k1', 'ntc_dd4x7018npg9mqws4gat2h2f');
INSERT INTO intent_keys VALUES ('2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f', 'k1', 'ntc_dd481064zgrax12a3dsaj38c');
INSERT INTO intent_keys VALUES ('2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49', 'k2', 'drt_dd4x72e7rq9km3qxqb074b54');
INSERT INTO intent_keys VALUES ('2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8', 'k2', 'ntc_dd4x44mnrhb89fgxpmybhgm9');
INSERT INTO intent_keys VALUES ('2c57ae1c3ffe019b76ea49e1f455d96204a3d1e4cd9ca8c91e0d0ad53a43841f', 'k1', 'ntc_dd4x7a9g9mv1jqe56mts1h5y');
INSERT INTO intent_keys VALUES ('2c5f2db24d7e92c8bd3ec67f609548d9602684c28a4c6545b92cc45c450a200a', 'k2', 'ntc_dd4x74kcxdfwvcdfm8fmcbvy');
INSERT INTO intent_keys VALUES ('2d65001be747b65437db1bd62be44b4c0e1920506b1d33f7183eb3ca7bad91c3', 'k1', 'ntc_dd4yr9rwekqzpt10k99146jp');
INSERT INTO intent_keys VALUES ('2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06', 'k2', 'ntc_dd4x43kzc47ke6dwn2szwhkw');
INSERT INTO intent_keys VALUES ('2de565a4dfdfc0b4c793b0e4951591e2ba6db98f628506c3ab1944247d5a8d6c', 'k1', 'rpt_dd4ynf9me88nkkddnsne3qj6');
INSERT INTO intent_keys VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'k1', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO intent_keys VALUES ('2f9b49d7dd320d9429debf334d85d08431784d03098c22fe00a7b86479ac9e7b', 'k1', 'plg_dd4x6zn6s8bct60n04zq0vdx');
INSERT INTO intent_keys VALUES ('2fa0e4c124246e7a84df4e70c0dc1c719f7dce5852e5d68c41a7205ce0d07c90', 'k2', 'em_dd4x73104g7hvy8m14cvz242');
INSERT INTO intent_keys VALUES ('2fab5fad3ad0b28e6682562249d9953fa7b27d87eb7e1c7b296427bc09e4935c', 'k1', 'ntc_dd4x78xaysmzj5bcmewwzc2a');
INSERT INTO intent_keys VALUES ('2fd218ae53c13457b89ed23ce4ec2d189b6ad3441485e1ec3f0378ae1ddd42ef', 'k1', 'rnw_dd4x70rh30p81j9rn6r8dsyd');
INSERT INTO intent_keys VALUES ('2fd4bb787361fd270cf743bb37493807c6938b4d7bec9c1bacfc54c970b0f44e', 'k1', 'em_dd4x412cmccm1cs9bqxc9xsq');
INSERT INTO intent_keys VALUES ('2fff56267a9f84ebcd9517b31e52efa69c3d1ee1a68489bd185ea912864a950b', 'k2', 'em_dd4x76rbwdtmsemc8yqe0xyx');
INSERT INTO intent_keys VALUES ('304fd57155c1355b88c350963f1f66a5202a63a16f3f43eec6c71df375a6e9ea', 'k2', 'rpx_dd4x76qjgp10tajm114c5rdh');
INSERT INTO intent_keys VALUES ('30ed824bcb27572a2e87be94d676081b430f1b7778c74453d0badec3cd4e83d6', 'k1', 'rnw_dd4yr9rbh4gmz6wa33f16cgd');
INSERT INTO intent_keys VALUES ('3127529d4143f6ab50dc16751e366cfcccc7a3f30ed56ee02d17105db50790d7', 'k1', 'ntc_dd4yr9rh08n4npbzqfx2gby1');
INSERT INTO intent_keys VALUES ('319c3ca510fdb4bfee5d80be260285a69defc2c80f17884b8a27b8ddbf863091', 'k1', 'inv_dd4x7294xaezye7537jgac4g');
INSERT INTO intent_keys VALUES ('32e6238438c7e3eb0671ac7b8de16a8c5516a196276c8751dd20595bb8fba295', 'k1', 'cmp_dd4xsa0zzx2jtdkhbxtpz24t');
INSERT INTO intent_keys VALUES ('336a74267873fa54ff7f1f5b21f75d37ab8d453a53d3a1e1d30e99700181955c', 'k2', 'rpt_dd4xe05vq8vw1w4vrhpx5x83');
INSERT INTO intent_keys VALUES ('3442e6dab2d9fad4167a23e9563760a0678474048c10f5cb354c95534814b74b', 'k1', 'em_dd4x74qb31e04ez5hhcvkhct');
INSERT INTO intent_keys VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'k1', 'rnw_dd4x729g23165tc1qdn3sy8y');
INSERT INTO intent_keys VALUES ('355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532', 'k2', 'ntc_dd4yrbf84bq4s6brvjs08c3p');
INSERT INTO intent_keys VALUES ('362e3e1601bedbad5b9677cb1b3f4f27411c1605675e86ef77032d425d0971bc', 'k1', 'rpt_dd4x75b9n1g5e7bt28yypsa9');
INSERT INTO intent_keys VALUES ('3630b798676b380b7388d489fbe1e4303c9dba4797a702de2e16f088578c2b06', 'k1', 'em_dd4x74j91p919r7aqntxtqk7');
INSERT INTO intent_keys VALUES ('3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a', 'k2', 'rpx_dd4yrj01qes0zdst91d4b5ns');
INSERT INTO intent_keys VALUES ('383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db', 'k2', 'plg_dd4x72cz0h1nqdyh6szf7567');
INSERT INTO intent_keys VALUES ('384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1', 'k2', 'ntc_dd4yrfqkj32hv60sm3sfz38d');
INSERT INTO intent_keys VALUES ('384fe3319ebaa5329f71eb91f1c81566fa5638c09af3153232d40286a41bab29', 'k1', 'ntc_dd4x44va8e9qjewgcmm59q5g');
INSERT INTO intent_keys VALUES ('39fc8d16e791c028b6ad8d9db5529e669dadb9228e90fe4f145f878f28a6c038', 'k2', 'em_dd4ynf23pxv0jbs8jk8vngq6');
INSERT INTO intent_keys VALUES ('3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f', 'k2', 'rpx_dd4x76hd0wfz9rydma09wmcz');
INSERT INTO intent_keys VALUES ('3ab7b6dbc13b13a7a202dd110263bbed987ac511a55f8be654bf645876871981', 'k2', 'ntc_dd4x77yt0wh3kmmm3q9vnzts');
INSERT INTO intent_keys VALUES ('3b9d944d9b337fd324e02b149a63fb717abf6d0c36962b3ec0f79d9a59da7038', 'k1', 'ntc_dd4x77mh1v81n7vjkvhgw9bv');
INSERT INTO intent_keys VALUES ('3ba810b9a3460145b3c2a3b3f601f90d36a1465a3e99cccd4aead922b2a9e1a4', 'k2', 'em_dd4x73zj76yjb9n08gpf285e');
INSERT INTO intent_keys VALUES ('3be78a144f80b355f23550dbe5f148c5918ec3dd432e44fdc223682bb4a879b7', 'k1', 'ntc_dd4yrc98j4cmtxf93r977qdb');
INSERT INTO intent_keys VALUES ('3f03e6038f8dc9eb8cea8d52c4537293739c543bbb1a5aaeefb732b29b9220ca', 'k1', 'plg_dd4x790sjpkyq8gdtz2x0ajj');
INSERT INTO intent_keys VALUES ('3f84338601e066d43ad729e826b5968a622b27f5e5cc0f1b9aaf03c6811b41b2', 'k2', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO intent_keys VALUES ('408032fd2317503d3635032befd34da32fcde6531757de72c74fe692295b4bc7', 'k1', 'ntc_dd4xsa2ervfy6r024mxk4r3b');
INSERT INTO intent_keys VALUES ('41b1f050d9922400b58b2e7aafce9727a54479d03ee6a30a5615fd730f493ddb', 'k1', 'plg_dd4x73rf9pvfhc7pxa4qz617');
INSERT INTO intent_keys VALUES ('4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7', 'k2', 'ntc_dd4ynf0fwxszwgagtc0ytpjj');
INSERT INTO intent_keys VALUES ('4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e', 'k2', 'inv_dd4x6zzb6p1pzgf8n7gxjtxc');
INSERT INTO intent_keys VALUES ('44f85fb545fadd9454096757ace426d41884be3596a78e394b9df53974365a3e', 'k2', 'em_dd4x73vbyn21c37w77nay0vn');
INSERT INTO intent_keys VALUES ('45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2', 'k2', 'ntc_dd4x43me16mp7ehgp5hdaht3');
INSERT INTO intent_keys VALUES ('455bad5485d24afad74c47793fdebeb0290e5b098630344b557540118960b3d5', 'k1', 'ntc_dd4x6z310y8b4kf3wg0c32fg');
INSERT INTO intent_keys VALUES ('45af977fb1d6f77f8e8d7a8735981287260b13f8539da4bb8b20c94163a86390', 'k2', 'em_dd4x73k5d9xy75s3gmzm1ah0');
INSERT INTO intent_keys VALUES ('46a5399d03603169715541b509cbcc94b21ff436a33531dbd93401dd3c5a5a2f', 'k2', 'rpx_dd4x74hhf3pt8nm06gq0xcmb');
INSERT INTO intent_keys VALUES ('4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae', 'k2', 'ntc_dd4yrc98j4cmtxf93r977qdb');
INSERT INTO intent_keys VALUES ('482fd87684f3369f17a70aa9ac55de7ac7e553df43d6b5c01eeb37ebe2edcc5b', 'k1', 'rpx_dd4yrhrtrpmfmxgpnsje51aq');
INSERT INTO intent_keys VALUES ('48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0', 'k2', 'plg_dd4x731vww573jw4b16gr3dg');
INSERT INTO intent_keys VALUES ('492b1485d8c2d414fcc5b604f9bfb4b194274ce7a144dce52123f98e4041d80d', 'k2', 'em_dd4x72azzqht8h3veadk1cjc');
INSERT INTO intent_keys VALUES ('4ac1a8c77e0c9f05f8f09be61edf57a094c048bd8ade0e56132c81cd9a5b6453', 'k1', 'ntc_dd4x78heqcdnqyqjry1h74ac');
INSERT INTO intent_keys VALUES ('4ad2f17fb4efc8c40f4feda1dc04f84b50df541e5e21f75f427272f0e613c7c2', 'k2', 'em_dd4x412cmccm1cs9bqxc9xsq');
INSERT INTO intent_keys VALUES ('4b4b6ec25056c22ce49ebd903314508a13e144ea71102e74bf9ba6a7b3b5dad7', 'k2', 'em_dd4x731tv9js6tkyz45k8wny');
INSERT INTO intent_keys VALUES ('4b63d8536d11f9966661b6ad8e0ccd34281993aaafa5f08a7daeaf25a0057c5a', 'k1', 'rpt_dd4x6z8msfy0s3ayxsnfqyyv');
INSERT INTO intent_keys VALUES ('4bd549430509d49a7e4e71bd92a706d4a91bc874b0b57855e81ddba97c3c67ff', 'k1', 'ntc_dd4yra4chj0v0kv97e97bazm');
INSERT INTO intent_keys VALUES ('4c1846009ca5d9d8e2132ac3e7fb642ac1a6854127260f0487e156db7e08f22d', 'k1', 'ntc_dd4x729tvcxnt76rr8gvp79y');
INSERT INTO intent_keys VALUES ('4c5abffb15a1343d2d9f65605755d030f99d964240855bd262e3745dff32b5e0', 'k1', 'em_dd4ynf23pxv0jbs8jk8vngq6');
INSERT INTO intent_keys VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'k2', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO intent_keys VALUES ('4d217ec71ed506544e3dddbdb39595b15b5b4b0b6462dfa2dc063a7e36adb067', 'k1', 'rpx_dd4x76sn2k52tr4ec3vsrr4g');
INSERT INTO intent_keys VALUES ('4ebfdd529704583451dc547fc402b0d538eecd19b5ed98399e8b32110b16efaf', 'k2', 'em_dd4x7288d57wz2y965gy01mg');
INSERT INTO intent_keys VALUES ('4f0a608852f85a37638427ceab2b19a01cdf451323845471d667b363a77bfbe5', 'k1', 'rpx_dd4yrj01qes0zdst91d4b5ns');
INSERT INTO intent_keys VALUES ('5035e4e76b71ecd05f8b7e5b4ae227560806365cfc352d41b791e1e92be274fd', 'k1', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO intent_keys VALUES ('50ba53d74c670c226299b13b6a16964c5f1c8571cc72158668734361d95b4f8b', 'k1', 'ntc_dd4xfdveqkdzgzzgqmxap2h3');
INSERT INTO intent_keys VALUES ('50ecca761d15e006cfb2ee7a16674d8befc8a95df219e24c384a62375224d159', 'k1', 'em_dd4x733g7sn0745k9bmgf6e8');
INSERT INTO intent_keys VALUES ('517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137', 'k2', 'ntc_dd4yr9vwp2237wsfw4bn4evg');
INSERT INTO intent_keys VALUES ('52142d7b95947605cb8836f8d3bdbe3b0ea14d82b41c7506247b04c1c84d3894', 'k1', 'plg_dd4x79bx0c4s4gq7kbqg1c1n');
INSERT INTO intent_keys VALUES ('528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade', 'k2', 'ann_dd4x720tf8h1ykxv3s94m6kk');
INSERT INTO intent_keys VALUES ('52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6', 'k2', 'rpt_dd4x75b9n1g5e7bt28yypsa9');
INSERT INTO intent_keys VALUES ('5359677b50cc39cb8b42322fa9407b5affbae6964ff8403f394d57f0cff23cf4', 'k1', 'ntc_dd4x43me16mp7ehgp5hdaht3');
INSERT INTO intent_keys VALUES ('538fa4cae92d6198d2fc60bb34a4737e771ea5300807c82d25b9720b76a4fa06', 'k1', 'ntc_dd4xand7x33kszr3tcnvntvd');
INSERT INTO intent_keys VALUES ('54fcd92a76f7e5906b643ec49b86425abf41ce7a5092dc8785797bfddc90df23', 'k2', 'ntc_dd4x78t6e2gcy1m4v5ssza0y');
INSERT INTO intent_keys VALUES ('55146faf26e64c72a5da7663103cbe6c25b35ee17076d6c6524ab648d2162800', 'k1', 'ntc_dd4x44mnrhb89fgxpmybhgm9');
INSERT INTO intent_keys VALUES ('5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5', 'k2', 'rpx_dd4yrhrdfrb8fh588jr9jd3j');
INSERT INTO intent_keys VALUES ('5671142b16833695fe902dbf5d3583b7ee14ae2025ca3192371eb4915e428523', 'k2', 'em_dd4x74nqz2md23b6s3wgbwst');
INSERT INTO intent_keys VALUES ('569bae4b9e9d61c6ad0128ad8a0a34d569aa2fe933f08f36b96a521c323621fd', 'k1', 'cmp_dd4x70jywv99txq1gqvt5msx');
INSERT INTO intent_keys VALUES ('56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782', 'k2', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO intent_keys VALUES ('5731ad9ecd9d3acbdf622001f109b71830bd04e1ea0afd87182801f14e6dc70c', 'k1', 'em_dd4x76zc537ja3z9s72s7maa');
INSERT INTO intent_keys VALUES ('578e24012cec1a73df1fcfdd177febbd0d07334c8ef8bf9492a9cd9f5a7e7db2', 'k2', 'rpx_dd4x8qnthddrd23vyzh5wpcz');
INSERT INTO intent_keys VALUES ('57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0', 'k2', 'rpx_dd4x76tdj6bkgnfhase96cyw');
INSERT INTO intent_keys VALUES ('58703e70ed1d857891f6f4e5e08fc4f7127251435502cdc484358aaec5f2b7a1', 'k2', 'ntc_dd48104req36c9j8xb5nkhcx');
INSERT INTO intent_keys VALUES ('590d8a69c12f6ee84578bfaf36451bfa2d30186bd61a750f49af9cf0b2ad8c5b', 'k1', 'em_dd4x73vbyn21c37w77nay0vn');
INSERT INTO intent_keys VALUES ('59a31e7de1cb8f4e336cc1394db1e08cd4b6f4034c78433bd0c1020057641c7c', 'k1', 'ntc_dcyz91mv66dh37bh03g18pkk');
INSERT INTO intent_keys VALUES ('59a901c7aa7d92cfbc5910044010740d1cfe5929987b17dfbf7265a0925778c7', 'k2', 'em_dd4x76rbwdtmsemc8yqe0xyx');
INSERT INTO intent_keys VALUES ('5addc5455d245ee2c181184b0941679a9c71f482569b246a9b47da2ab56c232a', 'k1', 'ntc_dd4xapacr2wz36q2mgrn1jw3');
INSERT INTO intent_keys VALUES ('5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619', 'k2', 'ntc_dd4xamf58xbbenmgwhp1fwrt');
INSERT INTO intent_keys VALUES ('5ba23a26316089bbc41d6887529eb5486367cb7b6bd76ad0bb33ad56b62a1e13', 'k1', 'ann_dd4x70yjsaqenbav3c86afpq');
INSERT INTO intent_keys VALUES ('5c74f55f4076b2fc612a7a655d0ffe50c176ec6fa01594003b1b5bf9ed2e5c35', 'k1', 'ntc_dd4x7975r1n1dqgjntbczfcj');
INSERT INTO intent_keys VALUES ('5c8f8b6054572e8b13012932ca82fb228aa3c16624742532f79aed40018837d8', 'k2', 'rpx_dd4x76cphrk6mp45hrnc9ybq');
INSERT INTO intent_keys VALUES ('5e29b54538275f2be6fa88f8309c168ca4e465a9a9e2cd199d3b73b9178ed8fb', 'k2', 'em_dd4x74j91p919r7aqntxtqk7');
INSERT INTO intent_keys VALUES ('5e5d66d216e273030604c285008fa73a908082a43e2682b4933dfdb542034d1b', 'k1', 'ntc_dd4x73416zdw7nqkj6m30hwz');
INSERT INTO intent_keys VALUES ('5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf', 'k2', 'rpx_dd4yrhrtrpmfmxgpnsje51aq');
INSERT INTO intent_keys VALUES ('5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb', 'k2', 'rnw_dd4x7354jf8er6z8y3xevamz');
INSERT INTO intent_keys VALUES ('5f92a6f9f6fe70d9f476cfe7dde350f1d783845cb20a6110fa19bad80116d9a6', 'k1', 'rpx_dd4yra7ya8yf4aqm2ny4xgyw');
INSERT INTO intent_keys VALUES ('5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129', 'k2', 'ntc_dd4xhs426tg93h6trkr1hb6h');
INSERT INTO intent_keys VALUES ('5fa4a415cc2de1ca6843aa8c6bcba35894eb2bafa1c06be0fb4e79dafe589d31', 'k1', 'em_dd4yra79xd4m5ff9a2pzyygm');
INSERT INTO intent_keys VALUES ('5ffb9514bf6a4ec4250e2ba39518b91577dd7be02d82b1aceb2ace828f527a4e', 'k1', 'ntc_dd4x74n3j3j9yvkqrwnpxegc');
INSERT INTO intent_keys VALUES ('608a15b4269724829a0e1ec6d8385d1631471eaaef7e138beef06703673a4e83', 'k2', 'em_dd4x74g0v8yfdxpvj7sgn0cq');
INSERT INTO intent_keys VALUES ('61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4', 'k2', 'plg_dd4x74csgkmgbgb61yzqapax');
INSERT INTO intent_keys VALUES ('63af7748a27b4de2b3af8c05e4708cf32aa93a4269eba4e867d59216248033e3', 'k1', 'em_dd4yra6ch45n0156fpybfgb0');
INSERT INTO intent_keys VALUES ('641a708bd892a6b65749fdb68ab5f0921f8179a6136f68511865ef852562f4b0', 'k1', 'rpx_dd4x76hd0wfz9rydma09wmcz');
INSERT INTO intent_keys VALUES ('646c5f44f771ff6a2eacfe6d27cdaab425d8ccb4dd3e63d1ca48290b470ec249', 'k2', 'drv_dd4x73v25brbytbpbtmrcpg3');
INSERT INTO intent_keys VALUES ('651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2', 'k2', 'ntc_dd4x43hz2v83dzk57tn8tcvy');
INSERT INTO intent_keys VALUES ('657cea2efee417920b6d0b8b8e1f5808feefcd08d067671471017d793cbdd677', 'k1', 'rnw_dd4x729g23165tc1qdn3sy8y');
INSERT INTO intent_keys VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'k2', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO intent_keys VALUES ('67da6aefa1b2a99ab5add16c4436147b96a6d9ca5377284030c7b8d3d251316b', 'k1', 'drv_dd4x72fs5vw1ddryff8ytkkg');
INSERT INTO intent_keys VALUES ('6808fdf5bcaabd9c7dc86ac0d5f08e101731d48a0919945fa4ddcebbd5b47c48', 'k1', 'ntc_dd4x790jqb8tjwxjenjt8fhv');
INSERT INTO intent_keys VALUES ('6821c81e97b46eba92415d622a46fa687bd32f4dda9574e20b96ae7960f65245', 'k2', 'rpx_dd4yra7ya8yf4aqm2ny4xgyw');
INSERT INTO intent_keys VALUES ('68e270b5311f3f5a254843ed21dc59a6f7e444d3f7ab1eb95c4d5b7aade2c67c', 'k1', 'ntc_dd4x43kzc47ke6dwn2szwhkw');
INSERT INTO intent_keys VALUES ('69936f7cd63247b878b316fb14067de933a5d2eaeea36df9378a031f1ab9ae03', 'k2', 'ntc_dd4x78pc617gdcmf0dyba2a7');
INSERT INTO intent_keys VALUES ('6aa9ae246b1ba1836631f3efb488191bc9ce488e0f550b18f5054ad495f92ca9', 'k1', 'ann_dd4x729cfgyz733t93v40m4v');
INSERT INTO intent_keys VALUES ('6ad372be52c1154e7f4843747cfa86d287582e96ba5cb7019cd4db96080718bc', 'k2', 'em_dd4x74qbatex448k77d35hpn');
INSERT INTO intent_keys VALUES ('6b63061acae8ab0c440835bdb1abb0a37e5d7b82afc6189da106cdbefa353f5e', 'k1', 'ntc_dd4x78pc617gdcmf0dyba2a7');
INSERT INTO intent_keys VALUES ('6bd238863cbb7555074fc0cbf00639e70bbf4961ffa5eea826a977938c27e5eb', 'k1', 'ntc_dd4yrejkx3qwg1g8nh61pckf');
INSERT INTO intent_keys VALUES ('6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8', 'k2', 'ntc_dd4x43yda3te4dnnxph9vkh4');
INSERT INTO intent_keys VALUES ('6cd85715dabe4922c4ce73b257f2e0fff2ac74669271f0090e5e89ade6941c88', 'k1', 'ntc_dd4xam6aqqe0sfm700vkqkw4');
INSERT INTO intent_keys VALUES ('6da32a1f5524b00d1dfc1990e3cc1477ce9b12ad9c0083ec41781d21aff7573c', 'k1', 'ntc_dd4xs94qnt764k7d7t3p8kj6');
INSERT INTO intent_keys VALUES ('6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66', 'k2', 'inv_dd4xs9z7staapm16wgxn3dwf');
INSERT INTO intent_keys VALUES ('6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee', 'k2', 'ntc_dd4xfdwznprxsr6c6qb7b7cd');
INSERT INTO intent_keys VALUES ('6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46', 'k2', 'ntc_dd4xfdveqkdzgzzgqmxap2h3');
INSERT INTO intent_keys VALUES ('70228fc3a6897d8b3ea9019d7b15bab6c167fe22fc5e3eaa8c6eb002d550ec90', 'k1', 'rpx_dd4yrhrdfrb8fh588jr9jd3j');
INSERT INTO intent_keys VALUES ('702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b', 'k1', 'ntc_dd48100t9ph66j54m98dss7y');
INSERT INTO intent_keys VALUES ('70c56cbf0cc48b219482308f630ccc665f841137b13cce9f125fe7f1d8b4b026', 'k1', 'plg_dd4x731vww573jw4b16gr3dg');
INSERT INTO intent_keys VALUES ('7136911e8052df339428e7e644c917aee908eea4accabc6db96dd22065bb7422', 'k1', 'em_dd4yra6ch45n0156fpybfgb0');
INSERT INTO intent_keys VALUES ('717a4afc268d30930f2f61bdabc3f34cd1c41ac0c6d468dcee47d1c7f3636844', 'k2', 'em_dd4ynf23pxv0jbs8jk8vngq6');
INSERT INTO intent_keys VALUES ('72ff96c050ad8d031062ae9e3f5daeeacd736c51fd2ce1eef194c3de3935b7b4', 'k2', 'ntc_dd4x78y29qk1t45f2n2nhewc');
INSERT INTO intent_keys VALUES ('734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0', 'k2', 'inv_dd4x73te0w8s8c2xem4tec4x');
INSERT INTO intent_keys VALUES ('740ec97a247981519adb058153c2c7851238c924333494f4a8af114d6607cd3a', 'k1', 'dec_dd4x6zv1k80z1te61md6n5c8');
INSERT INTO intent_keys VALUES ('7415d98307410bb4fda03eba3d3d221d8baf395194da057731cc93be05e03d25', 'k1', 'em_dd4yra79xd4m5ff9a2pzyygm');
INSERT INTO intent_keys VALUES ('743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d', 'k2', 'ntc_dd4yr9rh08n4npbzqfx2gby1');
INSERT INTO intent_keys VALUES ('74501b3be66e89922fd6d1625a283e598536d92c03ae3cf12f9efe79532cbdf8', 'k1', 'drv_dd4x730ar5wr606whf994c73');
INSERT INTO intent_keys VALUES ('75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881', 'k2', 'rpx_dd4x76j2x4dtmnhnhms1qdkm');
INSERT INTO intent_keys VALUES ('75768f49a05ca88b38ad7c9ae09f582e7947d03c833fcb057fc527f18e2e8a50', 'k1', 'ntc_dd4x40y6cgj5v3ad1q3fpxbs');
INSERT INTO intent_keys VALUES ('759657f35d522cbdef76ef88c615d7e23206f9139d7a82bdeb94043ca2322901', 'k1', 'rpt_dd4xapjvek7g7kv2z9xn7m6n');
INSERT INTO intent_keys VALUES ('76af7c28315249feef57318e386627e15b3c9747c568281efa87b69233dbcdd9', 'k2', 'ntc_dd4x7a9g9mv1jqe56mts1h5y');
INSERT INTO intent_keys VALUES ('77620ac08193d0b620f378785408fe485655e75b89ec2eb15339cdc1a8585b57', 'k2', 'ntc_dd4x787f6sfmqg9c40kc4wcc');
INSERT INTO intent_keys VALUES ('77c51395754829406961321059c47dad1e8536c3e1e9017a0eec44ade0241bbe', 'k1', 'em_dd4ynf23pxv0jbs8jk8vngq6');
INSERT INTO intent_keys VALUES ('7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9', 'k2', 'rpx_dd4yr9xpg5pw6896x6ezsnbp');
INSERT INTO intent_keys VALUES ('7892f93c5692806d8f13c0f3fe01866fd767aa37b4fd7fce9d9bde4a0d4011e7', 'k1', 'ntc_dd4x78y29qk1t45f2n2nhewc');
INSERT INTO intent_keys VALUES ('78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585', 'k2', 'ntc_dd4yrejq9g68rkawhz06rx1d');
INSERT INTO intent_keys VALUES ('7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29', 'k2', 'ntc_dd4x43s7emkzv0earbpsn0ce');
INSERT INTO intent_keys VALUES ('79aa29e3d3ee602a7c8f48f590ddf00930902e84e2084104513296be755519e3', 'k1', 'rpx_dd3tv8qx02xg9vacsdh9rqw5');
INSERT INTO intent_keys VALUES ('7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444', 'k2', 'ntc_dd4yra4chj0v0kv97e97bazm');
INSERT INTO intent_keys VALUES ('7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a', 'k2', 'ntc_dd4xand7x33kszr3tcnvntvd');
INSERT INTO intent_keys VALUES ('7c5f7e1d54c6477229d5f7ef4dd1f55e8ed9c0c774b8563878fb14aa95901e44', 'k2', 'em_dd4x74j91p919r7aqntxtqk7');
INSERT INTO intent_keys VALUES ('7cf6329c617023838fd878532095dde83d9345ccfdf89963574e80f43e50a133', 'k1', 'em_dd4x74g0v8yfdxpvj7sgn0cq');
INSERT INTO intent_keys VALUES ('7d67c98086b47de5d04d5afde54593933cacfa35943b1fc3043d5f5d9b0d3ed1', 'k2', 'em_dd4x76zc537ja3z9s72s7maa');
INSERT INTO intent_keys VALUES ('7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b', 'k2', 'ntc_dd4xs94qnt764k7d7t3p8kj6');
INSERT INTO intent_keys VALUES ('7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2', 'k2', 'rpt_dd4x773nbrj77ah1stha6zj0');
INSERT INTO intent_keys VALUES ('7e0f6924ffeaecc2fe74da505cc77750fb3aa96ac236d466f7125fa6aa7bfb45', 'k1', 'inv_dd4x733zbdth28f36m74z2ww');
INSERT INTO intent_keys VALUES ('7ea9ba0c4d3909079de23f46b2e091c1d835c8d0a4a903b776b3cba38995886c', 'k1', 'ntc_dd4yrjphagnfv91az4wyh33r');
INSERT INTO intent_keys VALUES ('7ebf43c4ab7424c8be8a0320e15ee4517885f21ca4c11dfc629cfa55ca67c981', 'k2', 'ntc_dd4x790jqb8tjwxjenjt8fhv');
INSERT INTO intent_keys VALUES ('7f5b9fe92e57ec8f988ff4dc53055a7d5429e025bcc415ca4121a0cd0d9a5a8d', 'k2', 'em_dd4x412cmccm1cs9bqxc9xsq');
INSERT INTO intent_keys VALUES ('806a52982e57c07b293d7a4502325c91e60f1519f12cd2f9fc3f349e193bfb01', 'k1', 'ntc_dd4yr9serdksyyw642f23pp2');
INSERT INTO intent_keys VALUES ('80db42c0d0581eb8717718c354ceef0b4593acb3da953d8df9de712a0199a468', 'k1', 'ntc_dd4x78077bf9a918b033ve5b');
INSERT INTO intent_keys VALUES ('815a0d8a73410b38a2c7e775c7b4c00a5bc9233510f7bf278984e23e0b97a81e', 'k1', 'em_dd4x74nqz2md23b6s3wgbwst');
INSERT INTO intent_keys VALUES ('81bcfef9b0d7013a69617176d0e12ca733b51daaf8c481af482ee2f374733c95', 'k1', 'inv_dd4x73te0w8s8c2xem4tec4x');
INSERT INTO intent_keys VALUES ('81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32', 'k1', 'ntc_dd48104req36c9j8xb5nkhcx');
INSERT INTO intent_keys VALUES ('81f5b45248634684c3a4b46ded97d8c3e93bd1d4e5ffd33043f2ec063e80be45', 'k2', 'em_dd4x73zj76yjb9n08gpf285e');
INSERT INTO intent_keys VALUES ('8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c', 'k1', 'ntc_dd48101fqbva059v32fdhsk3');
INSERT INTO intent_keys VALUES ('84905fffc6ef6fa372874c2aa0c4711deaa3fcf959e5d383b98dd67ed1045a98', 'k1', 'ntc_dd4x76r5ke5wyvvc6xafppac');
INSERT INTO intent_keys VALUES ('8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659', 'k2', 'ntc_dd4x73416zdw7nqkj6m30hwz');
INSERT INTO intent_keys VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'k1', 'rnw_dd4x73bkd2xyzey32jw661px');
INSERT INTO intent_keys VALUES ('867dc00d1a21536537b036a25d90bba8e8792859bcf388951739350eb33797e9', 'k2', 'cmp_dd4810c4cwdygr9724ft3qze');
INSERT INTO intent_keys VALUES ('86fb2aa603d1c2e6c1c51c05d8a67a6f6617d281d75df89c225bfcf33d308da2', 'k2', 'ntc_dd48100t9ph66j54m98dss7y');
INSERT INTO intent_keys VALUES ('882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2', 'k2', 'ntc_dd4x44xj9j5p5ebjgs6pfy9x');
INSERT INTO intent_keys VALUES ('88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947', 'k2', 'rpt_dd4x40tsscsq1xgrsg886d5a');
INSERT INTO intent_keys VALUES ('889d5c8d6452358a0c873ea516ab12b74123d163ce7adfddcc6c6d4ba61b7b8b', 'k1', 'em_dd4x72azzqht8h3veadk1cjc');
INSERT INTO intent_keys VALUES ('892b171f12bf7da49f7a75bebb083220942b7f9d018a756431126d3f33caf59b', 'k1', 'ntc_dd4x76z8qktfp3dyfrm003jy');
INSERT INTO intent_keys VALUES ('8a07f930058a09ecb57e90893db15889a5dee94da93879692aa97c4f9f2a044f', 'k1', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO intent_keys VALUES ('8adf88179098d196c1cb385ae3e0e4aa30545ce5249c338ab3191d9b73cf6924', 'k2', 'ntc_dd48101fqbva059v32fdhsk3');
INSERT INTO intent_keys VALUES ('8ae6c86dc0bf20d0ec9f050c1d693583c1fac61cccce8e992dab60752efb4df3', 'k1', 'em_dd4x74qbatex448k77d35hpn');
INSERT INTO intent_keys VALUES ('8b899537e5bff0e5b99175546b25d2d8120d2f79ede1e82b617bdabca1c9efe4', 'k1', 'ntc_dd4x44xj9j5p5ebjgs6pfy9x');
INSERT INTO intent_keys VALUES ('8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b', 'k2', 'drt_dd4x73vq0rr0jkdzhzd86h5t');
INSERT INTO intent_keys VALUES ('8c3fba7ed2ce71a55b9a0b0b550a3f46e7962f220dc7a2843e331493317c4e3c', 'k1', 'ntc_dd4yrejq9g68rkawhz06rx1d');
INSERT INTO intent_keys VALUES ('8c639c297a42102fe437c169e182c4e3a4edef5549e8e7b84b951e2704d3fe37', 'k1', 'plg_dd4x72cz0h1nqdyh6szf7567');
INSERT INTO intent_keys VALUES ('8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526', 'k2', 'cmp_dd4xsa0zzx2jtdkhbxtpz24t');
INSERT INTO intent_keys VALUES ('8c884e6f850e593485352e82caf0df8956862811717b6e6d31b3d981519c8ecd', 'k2', 'cmp_dd4yrkjmxehwanzmmannth4a');
INSERT INTO intent_keys VALUES ('8cd7a4aef5b922bbccf12747f2b60cc421b824e5cd8b258c378e9ad2b1a63fc9', 'k2', 'em_dd4x74mwa2rseev1nrz4f3g0');
INSERT INTO intent_keys VALUES ('8da753ffac618cbad123744f61cfd7ab7ebf422481cf4bbd30427064a27a3c9b', 'k1', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO intent_keys VALUES ('8f76a9b2d017dfaad375d661d27c75ce7cbddb5abe52afde2135b6f2116aa2c4', 'k1', 'ann_dd4yr9ttdf3j1ryezytv25pq');
INSERT INTO intent_keys VALUES ('8f9f735f62de944c526076539afcacee3aad3626c60d28a58b4c438da7c7264b', 'k1', 'rnw_dd4x7354jf8er6z8y3xevamz');
INSERT INTO intent_keys VALUES ('90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151', 'k2', 'rpt_dd4x6z8msfy0s3ayxsnfqyyv');
INSERT INTO intent_keys VALUES ('93a9e79477f2d4ffc162b3c536c679c5f7277c36383fc5b36c4fcde506621070', 'k1', 'ntc_dd4yrc4fxnaepahyw3ksxvkt');
INSERT INTO intent_keys VALUES ('958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935', 'k2', 'rpt_dd4ynf9me88nkkddnsne3qj6');
INSERT INTO intent_keys VALUES ('95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69', 'k2', 'plg_dd4x73rf9pvfhc7pxa4qz617');
INSERT INTO intent_keys VALUES ('96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91', 'k2', 'ntc_dd4yrcj3gx39gd696ttjm3s0');
INSERT INTO intent_keys VALUES ('96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a', 'k2', 'drv_dd4x73v25brbytbpbtmrcpg3');
INSERT INTO intent_keys VALUES ('966f88f2c48757a4156e62c741109778cde48f11100e7b50d3fdddd161cf4318', 'k2', 'ntc_dd4yremm55mjxshy6y3h6kd2');
INSERT INTO intent_keys VALUES ('967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df', 'k2', 'ann_dd4x70yjsaqenbav3c86afpq');
INSERT INTO intent_keys VALUES ('9682c037c46e5e2ed9908e0d8e0b33268ffdc01ce6686fa5c63eb202e42c7439', 'k1', 'ntc_dd4xhs426tg93h6trkr1hb6h');
INSERT INTO intent_keys VALUES ('96b69458e17d9d77c4e2353514f473893b6b8708f3fe94db7378ccaca96cf387', 'k1', 'ntc_dd4x70aax1ccrdg26ycv6att');
INSERT INTO intent_keys VALUES ('96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132', 'k2', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO intent_keys VALUES ('99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7', 'k2', 'ntc_dd4xapacr2wz36q2mgrn1jw3');
INSERT INTO intent_keys VALUES ('9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c', 'k2', 'ntc_dd4x76z8qktfp3dyfrm003jy');
INSERT INTO intent_keys VALUES ('9f75e0e8af2783f5683c63aac47e537306d7908b675e20bf78e19756bf2dd277', 'k2', 'em_dd4x74qb31e04ez5hhcvkhct');
INSERT INTO intent_keys VALUES ('9f8c67ee6aec08a586e0f595971efded76d0060afec5f1c55e2375c0cea25e24', 'k1', 'ntc_dd4x43xh2fttcsykjrazgysq');
INSERT INTO intent_keys VALUES ('a04d9ddb31be1e3017b8e2668ca3cbc35e723c94cea7a430d41ae4b226c58f99', 'k1', 'ntc_dd4x43hz2v83dzk57tn8tcvy');
INSERT INTO intent_keys VALUES ('a0ca50c8022ec33d135cccd67ee9497c2883eca53b616c0b26d7befec129d938', 'k1', 'ntc_dd4xfdwznprxsr6c6qb7b7cd');
INSERT INTO intent_keys VALUES ('a198b97589a3547ac440a562fa3ae2f801dc96f41035661221013439c225aa9f', 'k1', 'em_dd4x74qbatex448k77d35hpn');
INSERT INTO intent_keys VALUES ('a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685', 'k2', 'rpt_dd4x6z2hptvqf4hpr91s1vt0');
INSERT INTO intent_keys VALUES ('a4a09076a7fac8c2d15c22b7546f741e0adc13221be0a923f29d845d03b6d0a4', 'k1', 'rpt_dd4x75632nxentwjjnjx2art');
INSERT INTO intent_keys VALUES ('a6276a7cd0d701caf89b31b03587c1e419b7583cf7cdf5183cdb51d0b2070b77', 'k2', 'em_dd4x74qb31e04ez5hhcvkhct');
INSERT INTO intent_keys VALUES ('a692b9672d4f990043cb0a71d2865f3c9515d49d683e6fa7742de1e2645c49e0', 'k1', 'ntc_dd4x73hx0txhy0p37s2vaa34');
INSERT INTO intent_keys VALUES ('a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c', 'k2', 'ntc_dd4x449zw5vcz1m6t54s5bma');
INSERT INTO intent_keys VALUES ('a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1', 'k2', 'cmp_dd4x70jywv99txq1gqvt5msx');
INSERT INTO intent_keys VALUES ('a7669d13c606fe52c36dd367be0f540558e276f60082def46c8521cb4a19a531', 'k1', 'em_dd4x76zc537ja3z9s72s7maa');
INSERT INTO intent_keys VALUES ('a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc', 'k1', 'rpx_dd3kt67egzdhm6dprxhccwde');
INSERT INTO intent_keys VALUES ('aa09e6b4368a4c5e240bc160affe86ec8e7df2866da86c9f242b1fa5d35d3d80', 'k1', 'em_dd4x73k5d9xy75s3gmzm1ah0');
INSERT INTO intent_keys VALUES ('aa7de2d3ba8aeabb193c3081ad7b9e8d0a7e12f542d801bbf17434c2a75d0a20', 'k1', 'rpx_dd4yr9xpg5pw6896x6ezsnbp');
INSERT INTO intent_keys VALUES ('ab6628f985c4e5e02151dd4b380d4502d793766b836e0b5e4d6a906a094b8ac6', 'k2', 'ntc_dd4yrkaw688v4nx2fnfdfhk4');
INSERT INTO intent_keys VALUES ('ac5764b9ffd2057a49e2ed08809324ad23614a9f8200fc6dfb24766ac31e59ac', 'k1', 'em_dd4x74mwa2rseev1nrz4f3g0');
INSERT INTO intent_keys VALUES ('ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6', 'k2', 'ntc_dd4yrjphagnfv91az4wyh33r');
INSERT INTO intent_keys VALUES ('aec2b1f29763afb098ce86147bc2462edc5f2b3b7a55965bc8a84747be8182be', 'k2', 'rpx_dd3tv8qx02xg9vacsdh9rqw5');
INSERT INTO intent_keys VALUES ('aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31', 'k1', 'cmp_dd4810c4cwdygr9724ft3qze');
INSERT INTO intent_keys VALUES ('af5d413041e8efb6a3640ec88b5b34052763fea3369210c8398c48a5e84891f4', 'k2', 'ntc_dd4x40y6cgj5v3ad1q3fpxbs');
INSERT INTO intent_keys VALUES ('affdd29573295bd7f359b71ffc9c1d058adf94bbe6f95dbb7e335edca5521695', 'k1', 'ntc_dd4x73hx0txhy0p37s2vaa34');
INSERT INTO intent_keys VALUES ('b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b', 'k2', 'drv_dd4x6zg0kap5db1vf5qfhj3w');
INSERT INTO intent_keys VALUES ('b33a09b428d861ddf4807544eb6ff59b49fa253749e5afdeec9e193343b67703', 'k2', 'ntc_dd4yrejkx3qwg1g8nh61pckf');
INSERT INTO intent_keys VALUES ('b340c8e466ed94b6c217fe7e40ed7246b516552e27d168f4fdc073d30419b2d4', 'k1', 'ntc_dd4yr9vwp2237wsfw4bn4evg');
INSERT INTO intent_keys VALUES ('b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff', 'k2', 'ntc_dd4x7018npg9mqws4gat2h2f');
INSERT INTO intent_keys VALUES ('b3c06d3958c3e5a54a67c3e91424b1545ae4c1dc719fadcf00b36c2c0652bd14', 'k2', 'em_dd4x74qbatex448k77d35hpn');
INSERT INTO intent_keys VALUES ('b477fe84b128184270eb72408163fcbff3025ccba0680acff54bc56e5a3bea78', 'k1', 'cmp_dd4xsa0rg1jjqr8e0gxzqyev');
INSERT INTO intent_keys VALUES ('b4c105cdd0a53461c6d538af8ecaeab970683e7e246fd3ad7ab55a740a1161ec', 'k1', 'rnw_dd4x72b1xf1f6pwv3r6jh2vk');
INSERT INTO intent_keys VALUES ('b51d78befe98a2397f702ca6453b68252b0c3ff98974d0d31931c7133dd0a5a4', 'k2', 'em_dd4x73k5d9xy75s3gmzm1ah0');
INSERT INTO intent_keys VALUES ('b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619', 'k2', 'plg_dd4x6zn6s8bct60n04zq0vdx');
INSERT INTO intent_keys VALUES ('b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6', 'k2', 'rnw_dd4x729g23165tc1qdn3sy8y');
INSERT INTO intent_keys VALUES ('b6efa101d3132e7d46d3cae928a333471a02cdc516a0bd4a2248167114a527a5', 'k2', 'plg_dd4x79ta22gr3vhktbwyss97');
INSERT INTO intent_keys VALUES ('b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12', 'k2', 'ntc_dd4xsa2ervfy6r024mxk4r3b');
INSERT INTO intent_keys VALUES ('b7af8bba2320ba7a9d2c0b4e89ed419414b77499a1f594ac29097f43d760329e', 'k2', 'ntc_dd4x77gp2cget7q0w4eyj14q');
INSERT INTO intent_keys VALUES ('b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce', 'k2', 'ntc_dd4x6z310y8b4kf3wg0c32fg');
INSERT INTO intent_keys VALUES ('b8fc1182bd61ad475b440bbd82b6907cf7daf341e06352c336a924c541905306', 'k2', 'rpx_dd3kt67egzdhm6dprxhccwde');
INSERT INTO intent_keys VALUES ('b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66', 'k2', 'cmp_dd4x70gnxaq6xp0f8v6vnm0m');
INSERT INTO intent_keys VALUES ('ba611950c4dc144109d0b28582069d0ea2fa13ec2cf524eab191dbf1528487c3', 'k2', 'rpx_dd3kt665y8zqjvx9bdyyxezx');
INSERT INTO intent_keys VALUES ('baf3d6541911679839c861660fab3cd88e038e243428cd5787f367f0472b0633', 'k2', 'ann_dd4x729cfgyz733t93v40m4v');
INSERT INTO intent_keys VALUES ('bb33dcae97e8cc029305d32d3baf56c6a717bf63287cf56b90955396a907822a', 'k1', 'em_dd4x72dy88rrhnwgp64y9dgk');
INSERT INTO intent_keys VALUES ('bb4081ab4932b81b8b888d493c77ff195290dab697f46eb354bb128e620cff88', 'k1', 'ntc_dd4yrfqkj32hv60sm3sfz38d');
INSERT INTO intent_keys VALUES ('bb78a4616a5052dd8eedc6e46fb97685e64258f8c2316b2b3590ae4acea3acd9', 'k2', 'em_dd4x73vbyn21c37w77nay0vn');
INSERT INTO intent_keys VALUES ('bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a', 'k2', 'drv_dd4x72fs5vw1ddryff8ytkkg');
INSERT INTO intent_keys VALUES ('bcd6407e17f9c5d89cdce5f25324a4fbfd5a0860ac3c04a889cce1b2f2db3806', 'k2', 'em_dd4x731tv9js6tkyz45k8wny');
INSERT INTO intent_keys VALUES ('be5133b52e224c2742f1b51166cc8bd3e8f4e62ed14e885bf2dbbec25c6185ac', 'k1', 'ntc_dd4x74kcxdfwvcdfm8fmcbvy');
INSERT INTO intent_keys VALUES ('bea1e23f5999df67191945aa8fcdde5d7bb7ac2c5a1d6e677393f5ff3c311e1f', 'k2', 'ntc_dd4x78heqcdnqyqjry1h74ac');
INSERT INTO intent_keys VALUES ('bed19ca0c0c9a208812c54af32ede2cb2fb6f4144f349619614f587a2270fa8a', 'k1', 'em_dd4x74mqt6naxgmmkc3tmdbv');
INSERT INTO intent_keys VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'k2', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO intent_keys VALUES ('c182af50dd5613b14ab2d920323a064a94dfbe7ea91a2e42a6372f7ae49fec01', 'k2', 'rpt_dd4xaphe4kkm1gsk2sa0gyyd');
INSERT INTO intent_keys VALUES ('c1e16f4c63da3dcfee53b5ad8d5a7457c05937c87b4f0ecbdd4e670657885ca6', 'k2', 'em_dd4x74mqt6naxgmmkc3tmdbv');
INSERT INTO intent_keys VALUES ('c20c4804bff032d0591e151a3f775e7c46777e871b088963ffedb4a6d4a65708', 'k2', 'em_dd4x74g0v8yfdxpvj7sgn0cq');
INSERT INTO intent_keys VALUES ('c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b', 'k2', 'ntc_dd4yrkbyr1t668616eevrsy5');
INSERT INTO intent_keys VALUES ('c2d1d7e1c4d095afb8767c9bdeba7480fc4612dcd8d6020fe5796bef9a31ede3', 'k1', 'drv_dd4x73v25brbytbpbtmrcpg3');
INSERT INTO intent_keys VALUES ('c3f4a74d150079b3f5b3bec16f071cb6008e9fe9356f0d1f0e048fea6a0657d4', 'k2', 'ntc_dd4x73hx0txhy0p37s2vaa34');
INSERT INTO intent_keys VALUES ('c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc', 'k2', 'ntc_dd4x43mcz79jmdwr89rfwnc1');
INSERT INTO intent_keys VALUES ('c5e296d007614ad665e8859f5988d48216b0e1cc4be8f4deeb2f9d04edfedca5', 'k1', 'rpx_dd4x8qhb8efhx8esfv7sxqs6');
INSERT INTO intent_keys VALUES ('c6cccb95eff8171cd5da01f01279cd9e74981e8c091c2e15e6217afb01c70cf5', 'k1', 'em_dd4x73k5d9xy75s3gmzm1ah0');
INSERT INTO intent_keys VALUES ('c71523051e563c084be440c565a10842661a934bd29958a3c6ca28f33c2ca592', 'k1', 'rpt_dd4x773nbrj77ah1stha6zj0');
INSERT INTO intent_keys VALUES ('c769c3dc618cbe6835dec1e60e4bca0ef08a0e041f5a79c91ab7fc8feeb8f299', 'k1', 'drt_dd4x73vq0rr0jkdzhzd86h5t');
INSERT INTO intent_keys VALUES ('c82c6af348b88b61d1690c2ad3611947e05beca4330d480517506d838e965a80', 'k1', 'drt_dd4x6znw4rvpy7ewz1e1dmke');
INSERT INTO intent_keys VALUES ('c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce', 'k1', 'cmp_dd4810ebsgkd0x54rmf18m34');
INSERT INTO intent_keys VALUES ('c9f2e7ba699285c60dc15b804c862f25782e3e628bf095dffeda73e780a77b8f', 'k1', 'inv_dd4x73te0w8s8c2xem4tec4x');
INSERT INTO intent_keys VALUES ('ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005', 'k2', 'drt_dd4x6znw4rvpy7ewz1e1dmke');
INSERT INTO intent_keys VALUES ('ca879364b23cdf4068c194cb78e6a055dee1d7475c2ef7121bb7bf1d066f947c', 'k2', 'rpx_dd3kt6fxs1v8w53vz36etx80');
INSERT INTO intent_keys VALUES ('cd615d05aedd3dbccb4796273d8b8a3ffaad2f0df6a8fa36c549ac059940ef4a', 'k1', 'rpx_dd4x76j2x4dtmnhnhms1qdkm');
INSERT INTO intent_keys VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'k2', 'rnw_dd4x72b1xf1f6pwv3r6jh2vk');
INSERT INTO intent_keys VALUES ('ce21b0e922fa4e2472a377e7e5bc5707162065cc57bb00d5f6cb5304967838b0', 'k2', 'em_dd4x733g7sn0745k9bmgf6e8');
INSERT INTO intent_keys VALUES ('ce3f8217688da0b3954501fe42ac452dab96aaf53d5c19b52c2414e42380962e', 'k1', 'ntc_dd4ynf6yb4eqdgg2jabe7wwe');
INSERT INTO intent_keys VALUES ('cea291d3136cf048b6c286511e3a30b1536d60166da9a4b955e11154746975be', 'k1', 'ntc_dd4x77yt0wh3kmmm3q9vnzts');
INSERT INTO intent_keys VALUES ('cec9972a8b6349f1fcf0553116c997163a0909bdb045991e3ac55bc09a271176', 'k1', 'em_dd4x74j91p919r7aqntxtqk7');
INSERT INTO intent_keys VALUES ('cf12f8617c33c586dc7c488790682053d17e06c10dc4f32a49dc3f551af64710', 'k1', 'cmp_dd4x70gnxaq6xp0f8v6vnm0m');
INSERT INTO intent_keys VALUES ('cfda964d7afc43318648a8df0a24c0c01a8e230a2287d7b0f858a3c07873ea7e', 'k1', 'rpx_dd4x76rpge7y9n4yra3csr6w');
INSERT INTO intent_keys VALUES ('d06c26a77b311bb2f7eb8a57cb80a44b331773fd53c0a83eb8907d588e6ad2bd', 'k1', 'rpx_dd4x76qjgp10tajm114c5rdh');
INSERT INTO intent_keys VALUES ('d16c11a59f882077e20053bf37a1ef434dc05a6fa5f3cafba5a59bf823b56c4c', 'k1', 'inv_dd4x6zzb6p1pzgf8n7gxjtxc');
INSERT INTO intent_keys VALUES ('d1c818041efbba72c11d1778e2cb6165d29bfe263cf45e17a02cb38ab34818f0', 'k1', 'rpx_dd4x8qnthddrd23vyzh5wpcz');
INSERT INTO intent_keys VALUES ('d2225dbbfe1d11f466ba65bb4a9bc847e3fe5ff4e87531f298840b3a56c424a7', 'k2', 'rpx_dd4x8qhb8efhx8esfv7sxqs6');
INSERT INTO intent_keys VALUES ('d2dfee31b08997cd8c78f1efdf293912caf6e4aff8baac9df3675b9cf5cc004b', 'k1', 'rpx_dd4x8qp6dd6sv2qf8c1tycs7');
INSERT INTO intent_keys VALUES ('d312e6dfb21a6292728b71fac842ceebe803764d9d343e9d8f24a765fdb9f1ea', 'k1', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO intent_keys VALUES ('d32fbe7f83df4df771ebae04f31e3956d1829e204829a1ef7fec1c1f20124d13', 'k1', 'rpx_dd4x76cphrk6mp45hrnc9ybq');
INSERT INTO intent_keys VALUES ('d399c2cf2fe42ee8443e7dc9c8d4d0801dbfd4010eab749f79bace5df064cc5c', 'k1', 'ntc_dd4yrkaw688v4nx2fnfdfhk4');
INSERT INTO intent_keys VALUES ('d3d2763536e78adf367f211d47eec840a83fe6be5561ef9eedc6203fa6b59081', 'k2', 'rpx_dd4x8qp6dd6sv2qf8c1tycs7');
INSERT INTO intent_keys VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'k1', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO intent_keys VALUES ('d60a0430c4c411495f77a5536bc014c69a5be75ae9b2fc55ab1852b0fda222cd', 'k1', 'em_dd4x76zprjgbjze74hyhtvqh');
INSERT INTO intent_keys VALUES ('d6b26fd39400f40abbdfdf515737cf228bd2992c3a5f899242268ead4705718d', 'k1', 'rpt_dd4xaphe4kkm1gsk2sa0gyyd');
INSERT INTO intent_keys VALUES ('d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c', 'k1', 'ntc_dcyz91cvsnwxe73g2xq6e101');
INSERT INTO intent_keys VALUES ('d80051e8af043f4819b0633c077122959fccec20af5648df773204b0d353c6b0', 'k2', 'ntc_dd4x78xaysmzj5bcmewwzc2a');
INSERT INTO intent_keys VALUES ('d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf', 'k2', 'rpt_dd4x75632nxentwjjnjx2art');
INSERT INTO intent_keys VALUES ('d8ccd3545073c21a571f3b8cc749c148404f80955213133f95948a1d2c52d798', 'k1', 'em_dd4x7288d57wz2y965gy01mg');
INSERT INTO intent_keys VALUES ('d9176d3799836ba3985964fcaec22d44cbf61e100d462fd1d4181dec9009c995', 'k2', 'plg_dd4x79bx0c4s4gq7kbqg1c1n');
INSERT INTO intent_keys VALUES ('d98b676bf516ccbb4ee43eca1f5d735be145a5403139f8ddcbaf5d044cba3630', 'k1', 'drt_dd4x72e7rq9km3qxqb074b54');
INSERT INTO intent_keys VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'k2', 'rnw_dd4x73bkd2xyzey32jw661px');
INSERT INTO intent_keys VALUES ('d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3', 'k2', 'ntc_dd4yr9serdksyyw642f23pp2');
INSERT INTO intent_keys VALUES ('da0aa9080f4b9fcbbe964a80beb9c3c97fa30cac5f3192bfaffa32aa5b9951c0', 'k1', 'ntc_dd4x43s7emkzv0earbpsn0ce');
INSERT INTO intent_keys VALUES ('da8b8378ca4c5d5eb5222fe4cdb1521c61e8e58d0b487a8d91823746825c986c', 'k1', 'drv_dd4x73v25brbytbpbtmrcpg3');
INSERT INTO intent_keys VALUES ('daa7e80475479d462c4b29cce279fc3b7ebc20ad3c41d300f324c2fbc0613aee', 'k1', 'ntc_dd4x78t6e2gcy1m4v5ssza0y');
INSERT INTO intent_keys VALUES ('dc09d94c0c9db1b624eb92afbd2c854700477905d016e5e707105af0c9deab7e', 'k2', 'inv_dd4x73te0w8s8c2xem4tec4x');
INSERT INTO intent_keys VALUES ('dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28', 'k2', 'inv_dd4x733zbdth28f36m74z2ww');
INSERT INTO intent_keys VALUES ('dce3213c1a00538f93f26a9138f23b648e58f6d25a67db77582bc823a32f8bda', 'k1', 'rpt_dd4x75nkpr58dmy8gtb9y7pb');
INSERT INTO intent_keys VALUES ('ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d', 'k2', 'ntc_dd4x73hx0txhy0p37s2vaa34');
INSERT INTO intent_keys VALUES ('ddf433eb2d531cb81d5afc481a49609aad8d39fc8921f2cf5eabcdc9ed1c1bf0', 'k1', 'rpx_dd4x76tdj6bkgnfhase96cyw');
INSERT INTO intent_keys VALUES ('de522a2e1bd7a2c6afc808199a8b961aabd7c97d02fe523ff148505fa58b087a', 'k1', 'plg_dd4x79ta22gr3vhktbwyss97');
INSERT INTO intent_keys VALUES ('dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e', 'k2', 'ann_dd4yr9ttdf3j1ryezytv25pq');
INSERT INTO intent_keys VALUES ('dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4', 'k2', 'inv_dd4x7294xaezye7537jgac4g');
INSERT INTO intent_keys VALUES ('e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a', 'k1', 'rpx_dd3kt665y8zqjvx9bdyyxezx');
INSERT INTO intent_keys VALUES ('e0683954a28defe986ea4a2bf31f885d3836018f8c5d7a50dc0a575a66654036', 'k2', 'em_dd4x74mqt6naxgmmkc3tmdbv');
INSERT INTO intent_keys VALUES ('e188394995d4706d9b0fc13e10139ee25eae0f02008f1299c61265c1319cead7', 'k1', 'plg_dd4x73rf9pvfhc7pxa4qz617');
INSERT INTO intent_keys VALUES ('e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e', 'k2', 'drv_dd4x730ar5wr606whf994c73');
INSERT INTO intent_keys VALUES ('e30f479a5f10624c36f02b2b5c3d61bba56c8bae0d8e31639e42fe1303ccaa19', 'k1', 'ntc_dd4x43mcz79jmdwr89rfwnc1');
INSERT INTO intent_keys VALUES ('e39b50cbdcff9e54d811bd17d4dfb71b82500e8280445f5b659cec7f43cb40c7', 'k2', 'ntc_dd4x77cqzph9p8d2v0w6fadj');
INSERT INTO intent_keys VALUES ('e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac', 'k2', 'ntc_dd4yrc4fxnaepahyw3ksxvkt');
INSERT INTO intent_keys VALUES ('e4aad827abf1abd2bf48233b1847c215513bf8cc196541bff21c2d64ce586987', 'k2', 'ntc_dd4x77mh1v81n7vjkvhgw9bv');
INSERT INTO intent_keys VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'k1', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO intent_keys VALUES ('e7c7c54bd0c0e9673bd83ce9d95d94bc6a5cf97e7ce1ff417651d10351819ebb', 'k1', 'em_dd4x74mwa2rseev1nrz4f3g0');
INSERT INTO intent_keys VALUES ('e7ebd823928509cd3590fb41e58be429be2dc0dfc91e3d6fe20f92f335842f34', 'k1', 'em_dd4x731tv9js6tkyz45k8wny');
INSERT INTO intent_keys VALUES ('e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416', 'k2', 'ntc_dd4xfdt1vjnmgrbdvenk44h2');
INSERT INTO intent_keys VALUES ('e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50', 'k2', 'ntc_dd4xam6aqqe0sfm700vkqkw4');
INSERT INTO intent_keys VALUES ('ea49099adb1632fd8964c35aa4fe0ed652588357a101c2890fcc4089fd76a8ad', 'k1', 'em_dd4x73zj76yjb9n08gpf285e');
INSERT INTO intent_keys VALUES ('ea5b5a41626696b84b3adecc0f74c69d2f7029c9ab0e15e6f267b963c3e00c83', 'k1', 'em_dd4x412cmccm1cs9bqxc9xsq');
INSERT INTO intent_keys VALUES ('ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5', 'k2', 'rnw_dd4x70rh30p81j9rn6r8dsyd');
INSERT INTO intent_keys VALUES ('eae3be27f5d43ff9562f898d599b2d3c4c09a54dba99ce327cb69d488b47d0dc', 'k1', 'em_dd4x73104g7hvy8m14cvz242');
INSERT INTO intent_keys VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'k2', 'rnw_dd4x729g23165tc1qdn3sy8y');
INSERT INTO intent_keys VALUES ('ebef718a3d4d53732cea76420b8391af9db3c9ab0571ff7f1829e40304ba82a0', 'k1', 'rpt_dd4x40tsscsq1xgrsg886d5a');
INSERT INTO intent_keys VALUES ('ec2eef48a5340f337e59a68c7596b3b6842e5607f0c0cc46cdd39127ee19c937', 'k1', 'rpt_dd4xapqsx7r595br2jrj4bpk');
INSERT INTO intent_keys VALUES ('ec3dae19d4e57cdab51f4a0b6a00be24b98fd9b493134d327845bc995241602f', 'k1', 'em_dd4x73vbyn21c37w77nay0vn');
INSERT INTO intent_keys VALUES ('ecfb38719188de907a9efdf93637545c8507c33d8e0eb63e87d73226320b9ccf', 'k2', 'ntc_dd481064zgrax12a3dsaj38c');
INSERT INTO intent_keys VALUES ('ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9', 'k2', 'rpx_dd4x76rpge7y9n4yra3csr6w');
INSERT INTO intent_keys VALUES ('edc5c2ea50a1c82845ac049097a176edf9ec62967b005af6c52a37a046adc27f', 'k2', 'cmp_dd4yrkn5fgm3tctdbv9t5jc4');
INSERT INTO intent_keys VALUES ('edd92dd044ed4daa4e18d81df87b1542e86cb32203ca524502d2be793bbe6016', 'k2', 'cmp_dd4x7713v8zh9hd0p5ma9esv');
INSERT INTO intent_keys VALUES ('ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6', 'k2', 'ntc_dd4x70aax1ccrdg26ycv6att');
INSERT INTO intent_keys VALUES ('ee81213d3f52fc3b8988be68f19da89adff1be116b4a88aecbd3e1a3299bf115', 'k1', 'em_dd4x733g7sn0745k9bmgf6e8');
INSERT INTO intent_keys VALUES ('f019f1759bd34946881d3a263b7fbf46d6237b719754793792f0b1041c436678', 'k1', 'ntc_dd4yra4yr9znf16qtzb7ahe3');
INSERT INTO intent_keys VALUES ('f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743', 'k2', 'rpt_dd4x75nkpr58dmy8gtb9y7pb');
INSERT INTO intent_keys VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'k2', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO intent_keys VALUES ('f32966b47127bd62e46ade850fc5a832ba85ea63f110b3b28ea4018ecb5da535', 'k1', 'ntc_dd4yrcj3gx39gd696ttjm3s0');
INSERT INTO intent_keys VALUES ('f34406c6f0f33780c9de9ffea45b1627041273e69251aeb7d5fef16834cbf5a0', 'k2', 'em_dd4x733g7sn0745k9bmgf6e8');
INSERT INTO intent_keys VALUES ('f41919186ad7b8f004b1a25a0cd96ce71f8e6c8cc2d002d9f0a4ec7a03d21dfd', 'k1', 'em_dd4x76rbwdtmsemc8yqe0xyx');
INSERT INTO intent_keys VALUES ('f549f3f6c8f53eb5e2d2b17342f2edbb2df68e2db3d30a3dc92d4bf261004f6f', 'k1', 'ntc_dd4yremm55mjxshy6y3h6kd2');
INSERT INTO intent_keys VALUES ('f57b1765a77cb93d1e23c21fe7694dcdca3379084d3286350f9862a887d7a776', 'k2', 'em_dd4x76zc537ja3z9s72s7maa');
INSERT INTO intent_keys VALUES ('f5995217fa2287177ce6588b5708cceb168399f18b80bd19e615f6831388bc16', 'k1', 'ntc_dd4x77gp2cget7q0w4eyj14q');
INSERT INTO intent_keys VALUES ('f5dade3e8cfefbf535246f2884db03e9f61cdf9bd53d65ce951672aa6469fecd', 'k2', 'em_dd4x74mwa2rseev1nrz4f3g0');
INSERT INTO intent_keys VALUES ('f6d719df96948fe003ea731f17f66d1659cff16bd1df87bd5415724eb9527c6a', 'k1', 'ntc_dd4x43zyrk5gz6q939bj3gga');
INSERT INTO intent_keys VALUES ('f750277000cd7ee395e96725419b46e07578eb35cae1735eb6b78a5c4464b664', 'k1', 'em_dd4x76zprjgbjze74hyhtvqh');
INSERT INTO intent_keys VALUES ('f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e', 'k2', 'ntc_dd4x44g7f010kxv65yjqc5sq');
INSERT INTO intent_keys VALUES ('f929e502c99288bae409519b85ab9b6ac4eeebbf7b7edd65d8e2dc5581c48ae1', 'k1', 'cmp_dd4yrkn5fgm3tctdbv9t5jc4');
INSERT INTO intent_keys VALUES ('f9d00fb763e841635c9aa9aacf4d76bd8446feee2c3a0008f88eb0ab450a3a0f', 'k2', 'drt_dd4x73vq0rr0jkdzhzd86h5t');
INSERT INTO intent_keys VALUES ('f9e6cdd315258132d6854c60c5023d547179b0bd9961caca1e44999cbdb7bec6', 'k1', 'rnw_dd4x73bkd2xyzey32jw661px');
INSERT INTO intent_keys VALUES ('fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb', 'k2', 'ntc_dd4x40y6cgj5v3ad1q3fpxbs');
INSERT INTO intent_keys VALUES ('fa2845d6acf65c5f10a20e174fa742233744d695f66dad59eb90279494658aff', 'k1', 'em_dd4x73104g7hvy8m14cvz242');
INSERT INTO intent_keys VALUES ('fa5951414b9c649e87456334e8dc52bd5e951eb67c6dcda201655813bcc52bb6', 'k1', 'cmp_dd4x7713v8zh9hd0p5ma9esv');
INSERT INTO intent_keys VALUES ('fb24f6a6a73d26561f3f15de269e91204eaba6b1630494736af9632cb432dcac', 'k1', 'rpt_dd4x6z2hptvqf4hpr91s1vt0');
INSERT INTO intent_keys VALUES ('fb5f349f00fa8630a52423f500a00d846699b056d117419dc5c626069192ba05', 'k1', 'em_dd4x74qb31e04ez5hhcvkhct');
INSERT INTO intent_keys VALUES ('fb94810c954d4c58a90c161b3b34863e5f3f03784d18b2417c0f5c397bf69c56', 'k1', 'ntc_dd4x43g1x9e29byb3qnyrvwa');
INSERT INTO intent_keys VALUES ('fcfcac0a0704c31bb45aea95aaaa8fdb72cdaa275b0c8308ff07ce2d20eca9fa', 'k1', 'ntc_dd4x77cqzph9p8d2v0w6fadj');
INSERT INTO intent_keys VALUES ('fd174ea9bfba7892a0e01f6589af09961250bc2efe6ba97744e1ac1693fb6234', 'k1', 'ntc_dd4x44g7f010kxv65yjqc5sq');
INSERT INTO intent_keys VALUES ('fd33cda208fe1bad0214fdecc657efb52415798026a547b58b47ec57335a7e48', 'k2', 'rpt_dd4xapjvek7g7kv2z9xn7m6n');
INSERT INTO intent_keys VALUES ('fe047fe95317acf3ed2d00d0948957914c1dd77a1160f6899d42bac95f982599', 'k1', 'ntc_dd4x43yda3te4dnnxph9vkh4');
INSERT INTO intent_keys VALUES ('ff5102c619f801678bb913ba0fe39aeee2aaba244b8daa124b3fd5d44bb0777f', 'k1', 'drt_dd4x73vq0rr0jkdzhzd86h5t');
INSERT INTO intent_keys VALUES ('ffe351c5124e5153c6018b85b1ec0b2ddee2473e36fde340d1a07692da07191f', 'k1', 'rpx_dd4x74hhf3pt8nm06gq0xcmb');

-- letters: outbox_id, body
INSERT INTO letters VALUES ('rpx_dd3kt665y8zqjvx9bdyyxezx', '{"attachments":1,"content":{"subject":"The report \"dead_recipient\"","text":"See the attachment."},"to":{"email":"dead-recipient@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd3kt63gyppckfq73gwzvppc', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd3kt67egzdhm6dprxhccwde', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd3kt6fxs1v8w53vz36etx80', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd3tv8qx02xg9vacsdh9rqw5', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48101fqbva059v32fdhsk3', '{"content":{"subject":"The mail \"unknown\"","text":"Good news."},"to":{"email":"unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48104req36c9j8xb5nkhcx', '{"content":{"subject":"The mail \"unknown_then_sent\"","text":"Good news."},"to":{"email":"unknown-then-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd481064zgrax12a3dsaj38c', '{"content":{"subject":"The mail \"unknown_then_not_sent\"","text":"Good news."},"to":{"email":"unknown-then-not-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48100t9ph66j54m98dss7y', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4810c4cwdygr9724ft3qze', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4810ebsgkd0x54rmf18m34', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x40tsscsq1xgrsg886d5a', '{"attachments":1,"content":{"subject":"The report \"shadowed\"","text":"See the attachment."},"to":{"email":"shadowed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x40y6cgj5v3ad1q3fpxbs', '{"content":{"subject":"The mail \"club_intent\"","text":"Good news."},"to":{"email":"club-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x412cmccm1cs9bqxc9xsq', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"club_email\"","text":"Good news."},"to":{"email":"club-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x4389p0as00q0bmfd0qpx', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43mcz79jmdwr89rfwnc1', '{"content":{"subject":"The mail \"sent\"","text":"Good news."},"to":{"email":"sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43me16mp7ehgp5hdaht3', '{"content":{"subject":"The mail \"sent_scheduled\"","text":"Good news."},"to":{"email":"sent-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43hz2v83dzk57tn8tcvy', '{"content":{"subject":"The mail \"sent_sent\"","text":"Good news."},"to":{"email":"sent-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43kzc47ke6dwn2szwhkw', '{"content":{"subject":"The mail \"sent_delayed\"","text":"Good news."},"to":{"email":"sent-delayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43g1x9e29byb3qnyrvwa', '{"content":{"subject":"The mail \"sent_delivered\"","text":"Good news."},"to":{"email":"sent-delivered@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43yda3te4dnnxph9vkh4', '{"content":{"subject":"The mail \"sent_failed\"","text":"Good news."},"to":{"email":"sent-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43xh2fttcsykjrazgysq', '{"content":{"subject":"The mail \"sent_suppressed\"","text":"Good news."},"to":{"email":"sent-suppressed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43zyrk5gz6q939bj3gga', '{"content":{"subject":"The mail \"sent_bounced\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x43s7emkzv0earbpsn0ce', '{"content":{"subject":"The mail \"sent_complained\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x449zw5vcz1m6t54s5bma', '{"content":{"subject":"The mail \"suppressed\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x44nbvf2zkjxrtec2k83s', '{"content":{"subject":"The mail \"failed\"","text":"Good news."},"to":{"email":"failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x44g7f010kxv65yjqc5sq', '{"content":{"subject":"The mail \"expired\"","text":"Good news."},"to":{"email":"expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x44mnrhb89fgxpmybhgm9', '{"content":{"subject":"The mail \"canceled\"","text":"Good news."},"to":{"email":"canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x44va8e9qjewgcmm59q5g', '{"content":{"subject":"The mail \"replayed\"","text":"Good news."},"to":{"email":"replayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x44xj9j5p5ebjgs6pfy9x', '{}');
INSERT INTO letters VALUES ('rpt_dd4x6z2hptvqf4hpr91s1vt0', '{"attachments":1,"content":{"subject":"The report \"bound_sent\"","text":"See the attachment."},"to":{"email":"bound-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x6z8msfy0s3ayxsnfqyyv', '{"attachments":1,"content":{"subject":"The report \"bound_unknown\"","text":"See the attachment."},"to":{"email":"bound-unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('drv_dd4x6zg0kap5db1vf5qfhj3w', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"demo-visitor@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd4x6znw4rvpy7ewz1e1dmke', '{"data":{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234","submittedAt":"15 January 2027, 08:06 UTC"},"replyTo":{"email":"demo-visitor@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd4x6zn6s8bct60n04zq0vdx', '{"data":{"amount":"EUR 49.90","beneficiary":"The library","donorName":"Ada","pledgedOn":"15 January 2027","reference":"req_yjgfx6ybgcq9647v8fhprrdnw8"},"to":{"email":"pledged@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('dec_dd4x6zv1k80z1te61md6n5c8', '{"data":{"applicantName":"Ada","decision":"accepted","message":"Welcome.","programme":"Mentoring"},"to":{"email":"decided@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('inv_dd4x6zzb6p1pzgf8n7gxjtxc', '{"data":{"acceptUrl":"https://www.example.org/invitations/cf2b536d11276de05a2749f0d649d19c","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"invited@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x7018npg9mqws4gat2h2f', '{"content":{"subject":"The mail \"letter_adopted\"","text":"Good news."},"to":{"email":"letter-adopted@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x70aax1ccrdg26ycv6att', '{"content":{"subject":"The mail \"letter_mended\"","text":"Good news."},"to":{"email":"letter-mended@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4x70jywv99txq1gqvt5msx', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4x70gnxaq6xp0f8v6vnm0m', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd4x70yjsaqenbav3c86afpq', '{"content":{"subject":"The mail \"announced\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd4x70rh30p81j9rn6r8dsyd', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd4x720tf8h1ykxv3s94m6kk', '{"content":{"subject":"The mail \"unsubscribed\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd4x729cfgyz733t93v40m4v', '{"content":{"subject":"The mail \"purged\"","text":"Good news."},"to":{"email":"purged@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x729tvcxnt76rr8gvp79y', '{"content":{"subject":"The mail \"bare_intent\"","text":"Good news."},"to":{"email":"bare-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x72dy88rrhnwgp64y9dgk', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_email\"","text":"Good news."},"to":{"email":"bare-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x72azzqht8h3veadk1cjc', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_one\"","text":"Good news."},"to":{"email":"bare-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x7288d57wz2y965gy01mg', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_other\"","text":"Good news."},"to":{"email":"bare-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd4x72cz0h1nqdyh6szf7567', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"15 January 2027","reference":"req_tm4ccs38ge6jtygt99c7wmhc14"},"to":{"email":"bare-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd4x72fs5vw1ddryff8ytkkg', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"bare-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd4x72e7rq9km3qxqb074b54', '{"data":{"email":"bare-demo@example.com","name":"Ada","submittedAt":"15 January 2027, 08:06 UTC"},"replyTo":{"email":"bare-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd4x7294xaezye7537jgac4g', '{"data":{"acceptUrl":"https://www.example.org/invitations/862bf418b2435085cfc904cd28a4bd88","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"bare-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd4x729g23165tc1qdn3sy8y', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"17 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal"},"to":{"email":"bare-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd4x72b1xf1f6pwv3r6jh2vk', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"19 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal_waiting"},"to":{"email":"bare-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x73416zdw7nqkj6m30hwz', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"shop-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x733g7sn0745k9bmgf6e8', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_email\"","text":"Good news."},"to":{"email":"shop-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x73104g7hvy8m14cvz242', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_one\"","text":"Good news."},"to":{"email":"shop-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x731tv9js6tkyz45k8wny', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_other\"","text":"Good news."},"to":{"email":"shop-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd4x731vww573jw4b16gr3dg', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"15 January 2027","reference":"req_91verxfz0gwk13hhywrtfd19zg"},"to":{"email":"shop-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd4x730ar5wr606whf994c73', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"shop-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd4x737w1jtzyj0e80eck30d', '{"data":{"email":"shop-demo@example.com","name":"Ada","submittedAt":"15 January 2027, 08:06 UTC"},"replyTo":{"email":"shop-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd4x733zbdth28f36m74z2ww', '{"data":{"acceptUrl":"https://www.example.org/invitations/21ccff8237e0d671b765e1cd64535e10","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"shop-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd4x7354jf8er6z8y3xevamz', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"17 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal"},"to":{"email":"shop-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd4x73bkd2xyzey32jw661px', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"19 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal_waiting"},"to":{"email":"shop-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x73hx0txhy0p37s2vaa34', '{"content":{"subject":"The mail \"blog_intent\"","text":"Good news."},"to":{"email":"blog-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x73k5d9xy75s3gmzm1ah0', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_email\"","text":"Good news."},"to":{"email":"blog-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x73zj76yjb9n08gpf285e', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_one\"","text":"Good news."},"to":{"email":"blog-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x73vbyn21c37w77nay0vn', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_other\"","text":"Good news."},"to":{"email":"blog-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd4x73rf9pvfhc7pxa4qz617', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"15 January 2027","reference":"req_0gbg08m4ewgw4atqw79my1rrvm"},"to":{"email":"blog-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd4x73v25brbytbpbtmrcpg3', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"blog-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd4x73vq0rr0jkdzhzd86h5t', '{"data":{"email":"blog-demo@example.com","name":"Ada","submittedAt":"15 January 2027, 08:06 UTC"},"replyTo":{"email":"blog-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd4x73te0w8s8c2xem4tec4x', '{"data":{"acceptUrl":"https://www.example.org/invitations/0b7118b06fad9793602ec7b20be89ab3","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"blog-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd4x73swx99pxg3qc11qvs4j', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"17 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal"},"to":{"email":"blog-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd4x73z8tmdjn1s7ys87rdwg', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"19 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal_waiting"},"to":{"email":"blog-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd4x74csgkmgbgb61yzqapax', '{"data":{"amount":"EUR 7.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"15 January 2027","reference":"req_vcprj1z3q0bgzv08y2e1fga1p4"},"to":{"email":"page-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x74mwa2rseev1nrz4f3g0', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_refused\"","text":"Good news."},"to":{"email":"after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x74mqt6naxgmmkc3tmdbv', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"last_after_refused\"","text":"Good news."},"to":{"email":"last-after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x74j91p919r7aqntxtqk7', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"before_invalid\"","text":"Good news."},"to":{"email":"before-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x74qb31e04ez5hhcvkhct', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_invalid\"","text":"Good news."},"to":{"email":"after-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x74qbatex448k77d35hpn', '{"content":{"from":{"email":"mail@example.org"},"replyTo":[{"email":"a@example.org"},{"email":"b@example.org"}],"subject":"The mail \"two_replies\"","text":"Good news."},"to":{"email":"two-replies@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x74g0v8yfdxpvj7sgn0cq', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_scheduled\"","text":"Good news."},"to":{"email":"email-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x74nqz2md23b6s3wgbwst', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_without_key\"","text":"Good news."},"to":{"email":"email-without-key@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x74n3j3j9yvkqrwnpxegc', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"several-bcc@example.com"}],"cc":[{"email":"several-cc@example.com"}],"content":{"subject":"The mail \"several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"several@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x74kcxdfwvcdfm8fmcbvy', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"copy@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x74hhf3pt8nm06gq0xcmb', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x75632nxentwjjnjx2art', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x75b9n1g5e7bt28yypsa9', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x75nkpr58dmy8gtb9y7pb', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x75tve2abd20kekfmxwek', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x75vgpg485waknpjw2t16', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x7637xegvgzjr6z05gy82', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x76cphrk6mp45hrnc9ybq', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x76qjgp10tajm114c5rdh', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x76hd0wfz9rydma09wmcz', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_one\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x76j2x4dtmnhnhms1qdkm', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_other\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x76tdj6bkgnfhase96cyw', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"over_limit\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x76rpge7y9n4yra3csr6w', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"bcc_left_out\"","text":"Good news."},"to":{"email":"bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x76sn2k52tr4ec3vsrr4g', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"waiting_bcc_left_out\"","text":"Good news."},"to":{"email":"waiting-bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x76zc537ja3z9s72s7maa', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_one\"","text":"Good news."},"to":{"email":"capped-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x76rbwdtmsemc8yqe0xyx', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_other\"","text":"Good news."},"to":{"email":"capped-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4x76zprjgbjze74hyhtvqh', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_email\"","text":"Good news."},"to":{"email":"capped-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x76z8qktfp3dyfrm003jy', '{"content":{"subject":"The mail \"capped_intent\"","text":"Good news."},"to":{"email":"capped-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x76r5ke5wyvvc6xafppac', '{"content":{"subject":"The mail \"delivered_early\"","text":"Good news."},"to":{"email":"delivered-early@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4x7713v8zh9hd0p5ma9esv', '{"content":{"subject":"The mail \"requeued\"","text":"Good news."},"to":{"email":"requeued@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4x773nbrj77ah1stha6zj0', '{"content":{"subject":"The mail \"unknown_expired\"","text":"Good news."},"to":{"email":"unknown-expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x77cqzph9p8d2v0w6fadj', '{"content":{"subject":"The mail \"bounced_then_copied\"","text":"Good news."},"to":{"email":"bounced-then-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x77mh1v81n7vjkvhgw9bv', '{"content":{"subject":"The mail \"bounced_then_copied\"","text":"Good news."},"to":{"email":"bounced-then-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x77gp2cget7q0w4eyj14q', '{"content":{"subject":"The mail \"bounced_no_address\"","text":"Good news."},"to":{"email":"bounced-no-address@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x77yt0wh3kmmm3q9vnzts', '{"content":{"subject":"The mail \"bounced_disabled\"","text":"Good news."},"to":{"email":"bounced-disabled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x787f6sfmqg9c40kc4wcc', '{"content":{"subject":"The mail \"bounced_full\"","text":"Good news."},"to":{"email":"bounced-full@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x78077bf9a918b033ve5b', '{"content":{"subject":"The mail \"bounced_unclear\"","text":"Good news."},"to":{"email":"bounced-unclear@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x78csbznfd73ne06c4j5b', '{"content":{"subject":"The mail \"bounced_authentication\"","text":"Good news."},"to":{"email":"bounced-authentication@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x78heqcdnqyqjry1h74ac', '{"content":{"subject":"The mail \"bounced_reputation\"","text":"Good news."},"to":{"email":"bounced-reputation@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x78pc617gdcmf0dyba2a7', '{"content":{"subject":"The mail \"bounced_content\"","text":"Good news."},"to":{"email":"bounced-content@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x78xaysmzj5bcmewwzc2a', '{"content":{"subject":"The mail \"bounced_too_large\"","text":"Good news."},"to":{"email":"bounced-too-large@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x78y29qk1t45f2n2nhewc', '{"content":{"subject":"The mail \"bounced_listed\"","text":"Good news."},"to":{"email":"bounced-listed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x78t6e2gcy1m4v5ssza0y', '{"content":{"subject":"The mail \"full_again\"","text":"Good news."},"to":{"email":"full-twice@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x790jqb8tjwxjenjt8fhv', '{"content":{"subject":"The mail \"bounced_then_canceled\"","text":"Good news."},"to":{"email":"bounced-then-canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x7975r1n1dqgjntbczfcj', '{"content":{"subject":"The mail \"bounced_then_blocked\"","text":"Good news."},"to":{"email":"bounced-then-blocked@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd4x790sjpkyq8gdtz2x0ajj', '{"data":{"amount":"EUR 10.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"15 January 2027","reference":"req_axw6knemet0qzshhkcvg73nabr"},"to":{"email":"deferred-one@gmail.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd4x79bx0c4s4gq7kbqg1c1n', '{"data":{"amount":"EUR 10.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"15 January 2027","reference":"req_9h1wrxffp2cc2ezjqjeqfdbgaw"},"to":{"email":"deferred-other@gmail.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd4x79ta22gr3vhktbwyss97', '{"data":{"amount":"EUR 10.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"15 January 2027","reference":"req_jhagjmfwc9ctbff94arfnreevc"},"to":{"email":"deferred-last@gmail.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x7a9g9mv1jqe56mts1h5y', '{"content":{"subject":"The mail \"row_late\"","text":"Good news."},"to":{"email":"row-late@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4x7adw8tn4mxxmwsx6ct6m', '{"content":{"subject":"The mail \"row_without_reply_to\"","text":"Good news."},"to":{"email":"row-without-reply-to@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x8qnthddrd23vyzh5wpcz', '{"content":{"subject":"The mail \"dismissed_one\"","text":"Good news."},"to":{"email":"dismissed-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x8qp6dd6sv2qf8c1tycs7', '{"content":{"subject":"The mail \"dismissed_other\"","text":"Good news."},"to":{"email":"dismissed-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4x8qhb8efhx8esfv7sxqs6', '{"content":{"subject":"The mail \"dismissed_last\"","text":"Good news."},"to":{"email":"dismissed-last@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xam6aqqe0sfm700vkqkw4', '{"content":{"subject":"The mail \"failed_for_address\"","text":"Good news."},"to":{"email":"failed-for-address@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xamf58xbbenmgwhp1fwrt', '{"content":{"subject":"The mail \"failed_for_set_up\"","text":"Good news."},"to":{"email":"failed-for-set-up@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xand7x33kszr3tcnvntvd', '{"content":{"subject":"The mail \"failed_for_neither\"","text":"Good news."},"to":{"email":"failed-for-neither@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xapacr2wz36q2mgrn1jw3', '{"content":{"subject":"The mail \"among_losses\"","text":"Good news."},"to":{"email":"among-losses@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4xapjvek7g7kv2z9xn7m6n', '{"content":{"subject":"The mail \"expired_on_arrival\"","text":"Good news."},"to":{"email":"expired-on-arrival@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4xapqsx7r595br2jrj4bpk', '{"content":{"subject":"The mail \"expired_untried_one\"","text":"Good news."},"to":{"email":"expired-untried-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4xaphe4kkm1gsk2sa0gyyd', '{"content":{"subject":"The mail \"expired_untried_other\"","text":"Good news."},"to":{"email":"expired-untried-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4xe05vq8vw1w4vrhpx5x83', '{"content":{"subject":"The mail \"after_losses\"","text":"Good news."},"to":{"email":"after-losses@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xe0aekpafmyq2hxm5kpwb', '{"content":{"from":{"email":"mail@unverified.example.net"},"subject":"The mail \"sender_refused\"","text":"Good news."},"to":{"email":"sender-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xfdwznprxsr6c6qb7b7cd', '{"content":{"subject":"The mail \"quota_backlog_one\"","text":"Good news."},"to":{"email":"quota-backlog-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xfdveqkdzgzzgqmxap2h3', '{"content":{"subject":"The mail \"quota_backlog_other\"","text":"Good news."},"to":{"email":"quota-backlog-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xfdt1vjnmgrbdvenk44h2', '{"content":{"subject":"The mail \"quota_backlog_last\"","text":"Good news."},"to":{"email":"quota-backlog-last@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xhs426tg93h6trkr1hb6h', '{"content":{"subject":"The mail \"quota_refused\"","text":"Good news."},"to":{"email":"quota-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xs94qnt764k7d7t3p8kj6', '{"content":{"subject":"The mail \"quota_probe_failed\"","text":"Good news."},"to":{"email":"quota-probe-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd4xs9z7staapm16wgxn3dwf', '{"data":{"acceptUrl":"https://www.example.org/invitations/a1f992b708f1e4072310d69c3f26b0fc","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"in-paused-family@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4xsa2ervfy6r024mxk4r3b', '{"content":{"subject":"The mail \"frozen_alone\"","text":"Good news."},"to":{"email":"frozen-alone@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4xsa0zzx2jtdkhbxtpz24t', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4xsa0rg1jjqr8e0gxzqyev', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4ynf0fwxszwgagtc0ytpjj', '{"content":{"subject":"The mail \"answer_lost\"","text":"Good news."},"to":{"email":"answer-lost@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4ynf6yb4eqdgg2jabe7wwe', '{"content":{"subject":"The mail \"retry\"","text":"Good news."},"to":{"email":"retry@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4ynf23pxv0jbs8jk8vngq6', '{"attachments":2,"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"large_file\"","text":"Good news."},"to":{"email":"large-file@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4ynf9me88nkkddnsne3qj6', '{"attachments":1,"content":{"subject":"The report \"bound_frozen\"","text":"See the attachment."},"to":{"email":"bound-frozen@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yr9serdksyyw642f23pp2', '{"content":{"subject":"The mail \"waiting\"","text":"Good news."},"to":{"email":"waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yr9rwekqzpt10k99146jp', '{"content":{"subject":"The mail \"waiting_for_later\"","text":"Good news."},"to":{"email":"waiting-for-later@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd4yr9ttdf3j1ryezytv25pq', '{"content":{"subject":"The mail \"waiting_for_admission\"","text":"Good news."},"to":{"email":"waiting-for-admission@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4yr9xpg5pw6896x6ezsnbp', '{"attachments":1,"content":{"subject":"The report \"waiting_with_attachment\"","text":"See the attachment."},"to":{"email":"waiting-with-attachment@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd4yr9rbh4gmz6wa33f16cgd', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yr9rh08n4npbzqfx2gby1', '{"content":{"subject":"The mail \"waiting_to_suppressed\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yr9vwp2237wsfw4bn4evg', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"waiting-for-several-bcc@example.com"}],"cc":[{"email":"waiting-for-several-cc@example.com"}],"content":{"subject":"The mail \"waiting_for_several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"waiting-for-several@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4yra79xd4m5ff9a2pzyygm', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_one\"","text":"Good news."},"to":{"email":"waiting-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4yra6ch45n0156fpybfgb0', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_other\"","text":"Good news."},"to":{"email":"waiting-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4yra2nd5dxc91tkb89w3dh', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4yra7ya8yf4aqm2ny4xgyw', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yra4yr9znf16qtzb7ahe3', '{"content":{"subject":"The mail \"claimed\"","text":"Good news."},"to":{"email":"claimed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yra4chj0v0kv97e97bazm', '{"content":{"subject":"The mail \"published\"","text":"Good news."},"to":{"email":"published@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrbf84bq4s6brvjs08c3p', '{"content":{"subject":"The mail \"frozen_inline\"","text":"Good news."},"to":{"email":"frozen-inline@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrc4fxnaepahyw3ksxvkt', '{"content":{"subject":"The mail \"put_off_for_address\"","text":"Good news."},"to":{"email":"put-off-for-address@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrc98j4cmtxf93r977qdb', '{"content":{"subject":"The mail \"put_off_for_set_up\"","text":"Good news."},"to":{"email":"put-off-for-set-up@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrcj3gx39gd696ttjm3s0', '{"content":{"subject":"The mail \"put_off_for_neither\"","text":"Good news."},"to":{"email":"put-off-for-neither@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrejq9g68rkawhz06rx1d', '{"content":{"subject":"The mail \"within_pace\"","text":"Good news."},"to":{"email":"within-pace@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrejkx3qwg1g8nh61pckf', '{"content":{"subject":"The mail \"paced_one\"","text":"Good news."},"to":{"email":"paced-one@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yremm55mjxshy6y3h6kd2', '{"content":{"subject":"The mail \"paced_other\"","text":"Good news."},"to":{"email":"paced-other@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrfqkj32hv60sm3sfz38d', '{"content":{"subject":"The mail \"rate_limited\"","text":"Good news."},"to":{"email":"rate-limited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4yrhrtrpmfmxgpnsje51aq', '{"content":{"subject":"The mail \"streak_first\"","text":"Good news."},"to":{"email":"streak-first@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4yrhrdfrb8fh588jr9jd3j', '{"content":{"subject":"The mail \"streak_second\"","text":"Good news."},"to":{"email":"streak-second@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4yrj01qes0zdst91d4b5ns', '{"content":{"subject":"The mail \"streak_third\"","text":"Good news."},"to":{"email":"streak-third@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrjphagnfv91az4wyh33r', '{"content":{"subject":"The mail \"fell_back\"","text":"Good news."},"to":{"email":"fell-back@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrkbyr1t668616eevrsy5', '{"content":{"subject":"The mail \"provider_down_tried\"","text":"Good news."},"to":{"email":"provider-down-tried@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4yrkaw688v4nx2fnfdfhk4', '{"content":{"subject":"The mail \"provider_down_untried\"","text":"Good news."},"to":{"email":"provider-down-untried@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4yrkn5fgm3tctdbv9t5jc4', '{"content":{"subject":"The mail \"pending_bulk_one\"","text":"Good news."},"to":{"email":"pending-bulk-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4yrkjmxehwanzmmannth4a', '{"content":{"subject":"The mail \"pending_bulk_other\"","text":"Good news."},"to":{"email":"pending-bulk-other@example.com"},"v":1}');

-- attempts: id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error, provider_message_id, ruled_out_at, request_id, reply, provider, fault
INSERT INTO attempts VALUES ('att_dd3kt66va4dtf3090n45ysze48', 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'lone_zanny30hgqt5khe6z0cmwk6k6g', 1799830808610, 1799830808827, 1799830809227, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3kt67j5849erg62hcsv6vj14', 'rpx_dd3kt63gyppckfq73gwzvppc', 'lone_jw5qpehff009eg1kah9x8p6y54', 1799830808912, 1799830809111, 1799830809667, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3kt69rndkxr9w59rja37g984', 'rpx_dd3kt6fxs1v8w53vz36etx80', 'lone_y8wkz8c4nxq8z0y2wdwsptk7eg', 1799830809558, 1799830809775, 1799830809879, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3kt6ea51h1d2zadaqb8wekgc', 'rpx_dd3kt67egzdhm6dprxhccwde', 'lone_bmq8gp2edapjqbyyma9by1z6nw', 1799830809295, 1799830809520, 1799830809803, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3njeraymd89jz9xxnfrv52mw', 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'clm_fvq9n2faet0x8zbxa584zfmgb0', 1799838011045, 1799838011122, 1799838012410, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3njetcpzh2ngzjbpt1gyqqa4', 'rpx_dd3kt63gyppckfq73gwzvppc', 'clm_fvq9n2faet0x8zbxa584zfmgb0', 1799838011045, 1799838011377, 1799838012410, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3njevvmwqt0j3mfda6csngbw', 'rpx_dd3kt67egzdhm6dprxhccwde', 'clm_fvq9n2faet0x8zbxa584zfmgb0', 1799838011045, 1799838011632, 1799838012410, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3njeymfbhqwhs9rpp070k5e4', 'rpx_dd3kt6fxs1v8w53vz36etx80', 'clm_fvq9n2faet0x8zbxa584zfmgb0', 1799838011045, 1799838011887, 1799838012410, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3qaqcs079nf08m29cdyt0910', 'rpx_dd3kt6fxs1v8w53vz36etx80', 'clm_qd7dc2ymacdnhh6t1w7hytqe0g', 1799845213299, 1799845214205, 1799845214566, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3qaqdwjpta6bbepq1mh2adc8', 'rpx_dd3kt63gyppckfq73gwzvppc', 'clm_qd7dc2ymacdnhh6t1w7hytqe0g', 1799845213299, 1799845213695, 1799845214566, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3qaqeg6fg1k6pggt977d4m7c', 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'clm_qd7dc2ymacdnhh6t1w7hytqe0g', 1799845213299, 1799845213440, 1799845214566, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3qaqf2a3s2evm6jetjkj0w9c', 'rpx_dd3kt67egzdhm6dprxhccwde', 'clm_qd7dc2ymacdnhh6t1w7hytqe0g', 1799845213299, 1799845213950, 1799845214566, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3s2zsgmg4acpjwcdmqcpc9qm', 'rpx_dd3kt63gyppckfq73gwzvppc', 'clm_29pyfz88s038wcrbs8w7p8b40w', 1799852415263, 1799852415602, 1799852416158, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3s2ztgd7rw9zg67jfn1aqctg', 'rpx_dd3kt67egzdhm6dprxhccwde', 'clm_29pyfz88s038wcrbs8w7p8b40w', 1799852415263, 1799852415857, 1799852416158, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3s2zz6hrmpkdm6gsmkj0rhy8', 'rpx_dd3kt6fxs1v8w53vz36etx80', 'clm_29pyfz88s038wcrbs8w7p8b40w', 1799852415263, 1799852416112, 1799852416158, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3s2zzz9k85htecrgzgzg5xgg', 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'clm_29pyfz88s038wcrbs8w7p8b40w', 1799852415263, 1799852415347, 1799852416158, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3tv88qws2b9xdkey502x1dw0', 'rpx_dd3kt63gyppckfq73gwzvppc', 'clm_nbw9dy92dx3cjgg958kqkhde2w', 1799859617243, 1799859617929, 1799859618479, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3tv88zrwj920bwjvwdat9z04', 'rpx_dd3kt6fxs1v8w53vz36etx80', 'clm_nbw9dy92dx3cjgg958kqkhde2w', 1799859617243, 1799859618439, 1799859618479, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3tv89stw0kwpv7x0bstryy10', 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'clm_nbw9dy92dx3cjgg958kqkhde2w', 1799859617243, 1799859617674, 1799859618479, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3tv8cm2ccrmhwc4nvnzrynag', 'rpx_dd3kt67egzdhm6dprxhccwde', 'clm_nbw9dy92dx3cjgg958kqkhde2w', 1799859617243, 1799859618184, 1799859618479, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3tv8p6gb8nvcwtzp1kd08t2w', 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'lone_qr6z7ynkc7keec61b2taj1zcwg', 1799859618986, 1799859619069, 1799859619146, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-79aa29e3d3ee602a7c8f48f590ddf00930902e84e2084104513296be755519e3-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3wkh62780s6y1ytxq6sb6pb0', 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'clm_tkj0bdzexmkdzbavn4c5zq13x4', 1799866820023, 1799866820453, 1799866820457, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-79aa29e3d3ee602a7c8f48f590ddf00930902e84e2084104513296be755519e3-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd3ybscjmytgfn2b4xj5epzhb0', 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'clm_98d2v5kwjrgd98fc31y02y7rs4', 1799874021327, 1799874021591, 1799874021626, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-79aa29e3d3ee602a7c8f48f590ddf00930902e84e2084104513296be755519e3-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd4041pmqj5f231fbwvnqd1dwc', 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'clm_6v5qxz75t1f72gh3kjh0zcq19r', 1799881222379, 1799881222672, 1799881222690, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-79aa29e3d3ee602a7c8f48f590ddf00930902e84e2084104513296be755519e3-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd41w9z3259fk2ce8zeaqy0ks8', 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'clm_nyd5n2fgksccwqv9zzh14tp930', 1799888423606, 1799888424087, 1799888424102, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-79aa29e3d3ee602a7c8f48f590ddf00930902e84e2084104513296be755519e3-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd481010qa7spr3xbba64nx388', 'ntc_dd481064zgrax12a3dsaj38c', 'clm_rbnd98qhj3gq48wvk1xg09zgpg', 1799913600429, 1799913601059, 1799913601378, 'ambiguous', NULL, 'disconnected', NULL, 1800000013762, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48104etq3h8aytrw1bqggz4w', 'ntc_dd48104req36c9j8xb5nkhcx', 'clm_rbnd98qhj3gq48wvk1xg09zgpg', 1799913600429, 1799913600804, 1799913601378, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48104w0y31e56x7f28rwv85r', 'ntc_dd48101fqbva059v32fdhsk3', 'clm_rbnd98qhj3gq48wvk1xg09zgpg', 1799913600429, 1799913600549, 1799913601378, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd48106xj7ymtfdembcmw0g8rr', 'ntc_dd48100t9ph66j54m98dss7y', 'clm_rbnd98qhj3gq48wvk1xg09zgpg', 1799913600429, 1799913601314, 1799913601378, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810j6154hsbdda2qt85zyrc', 'cmp_dd4810ebsgkd0x54rmf18m34', 'clm_z0b0gg8q851qvxbn56c6vawvzg', 1799913602430, 1799913602698, 1799913602719, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_qprfvkxvdbsmanaqy2xxdx71v0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4810neer1zqv3am94s0f6388', 'cmp_dd4810c4cwdygr9724ft3qze', 'clm_z0b0gg8q851qvxbn56c6vawvzg', 1799913602430, 1799913602698, 1799913602719, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_qprfvkxvdbsmanaqy2xxdx71v0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x4110ngcdekncgf8rhtbphm', 'em_dd4x412cmccm1cs9bqxc9xsq', 'lone_80f36tpagy2xwx71shzwatwmcm', 1800000004334, 1800000004527, 1800000004647, 'accepted', 200, 'accepted', 'e6c48c5d-9430-4074-b8d9-585a6eee4594', NULL, 'sealpost-em_dd4x412cmccm1cs9bqxc9xsq-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x4155f1nzkkt5rjeanfj23m', 'ntc_dd4x40y6cgj5v3ad1q3fpxbs', 'lone_6v1crhkkme4np1gz7p98pf92j8', 1800000004112, 1800000004272, 1800000004380, 'accepted', 200, 'accepted', '46c098ca-e4a3-43c2-957c-ca87819ba6cb', NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x43g8ym0hfg0gtzr8tt8zp0', 'ntc_dd4x43me16mp7ehgp5hdaht3', 'lone_2692vp1bzqmaqq30xwemsmkdvw', 1800000014684, 1800000014872, 1800000015002, 'accepted', 200, 'accepted', '676985e0-8970-4097-af97-7dd1802d9b0b', NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x43hg0kfxj1r7qay88knnkg', 'ntc_dd4x4389p0as00q0bmfd0qpx', 'clm_437czkp0h5gd730hy5catc7z00', 1800000014199, 1800000014300, 1800000014314, 'accepted', 200, 'accepted', '2352683e-b8a0-4b97-9ad1-47138be97036', NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x43mpyask746mtvtsfaeyp0', 'ntc_dd4x43mcz79jmdwr89rfwnc1', 'lone_nkth7e6pf6qejdjzhsrd5c2350', 1800000014550, 1800000014617, 1800000014779, 'accepted', 200, 'accepted', '1ebb5546-f3d3-4607-a4f1-88e42ae76b9e', NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x43p6zh75ed29qesner3p6g', 'ntc_dd4x43hz2v83dzk57tn8tcvy', 'lone_854dnvxg2fzj5gdtcv2t1rgy50', 1800000014810, 1800000015127, 1800000015198, 'accepted', 200, 'accepted', '6d92fe47-562e-4fd5-aa32-96a712a3494f', NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x43qnejapfmrbtjjjjy73x4', 'ntc_dd4x43kzc47ke6dwn2szwhkw', 'lone_bpgmf1akkmnyr0vdq3bmvrcegg', 1800000014989, 1800000015382, 1800000015434, 'accepted', 200, 'accepted', '900810f2-5576-4969-8964-c477ef666c58', NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x43rcpjgskydnk8kza0v9r0', 'ntc_dd4x43yda3te4dnnxph9vkh4', 'clm_2atapfk0qmdxzw4ywrq8qrvq4c', 1800000015429, 1800000015892, 1800000016221, 'accepted', 200, 'accepted', 'f33f25d9-8dc4-4bef-8976-ef7817a8c73b', NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x43tzemajyqv03n1xe913xw', 'ntc_dd4x43g1x9e29byb3qnyrvwa', 'lone_223s80fk92csr5d9qsmsvymee0', 1800000015082, 1800000015637, 1800000015661, 'accepted', 200, 'accepted', '162c08b3-4654-4554-9255-2bca083b1d71', NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x43zk80ty27xcfa2smp5jnw', 'ntc_dd4x43xh2fttcsykjrazgysq', 'clm_2atapfk0qmdxzw4ywrq8qrvq4c', 1800000015429, 1800000016147, 1800000016221, 'accepted', 200, 'accepted', 'b458fe0e-4911-4842-bdde-0069c8013b95', NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x442xt1fv7ye7pvjezbkz24', 'ntc_dd4x43zyrk5gz6q939bj3gga', 'clm_2sjq96hdbqee412428xkx9m5w4', 1800000016518, 1800000016609, 1800000016910, 'accepted', 200, 'accepted', '2bd7d67e-0330-4874-b27c-3303f1f09479', NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x4434zewn5b4fhcga2kxnz4', 'ntc_dd4x43s7emkzv0earbpsn0ce', 'clm_2sjq96hdbqee412428xkx9m5w4', 1800000016518, 1800000016864, 1800000016910, 'accepted', 200, 'accepted', 'af9b2ac4-8e44-4e87-b5af-c9f8f786654e', NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x44pr2evhq1sx6wctj1pw8g', 'ntc_dd4x44nbvf2zkjxrtec2k83s', 'lone_pt1kznkv8y25nxvd5rx9wr9gg0', 1800000018682, 1800000018770, 1800000018779, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'Invalid `to` field: failed@example.com', 'resend', 'address');
INSERT INTO attempts VALUES ('att_dd4x6z1yhk5a76fkcd9a48sntm', 'ntc_dd4x44va8e9qjewgcmm59q5g', 'clm_bmf0dm2ne0mzravscedecdqg0c', 1800000380062, 1800000380151, 1800000380230, 'accepted', 200, 'accepted', 'cb476426-12ba-4fd9-bc9d-d73cdf362981', NULL, 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x6z70k6n4qpw68npxqrr1t8', 'ntc_dd4x6z310y8b4kf3wg0c32fg', 'lone_26f1r9xw97ap42b95nygvye9tr', 1800000380563, 1800000380655, 1800000380681, 'accepted', 200, 'accepted', 'c35cd89d-5e3b-4ed2-9d28-5bd378e116a2', NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x6zaf7h1ky68cvqfsvpvv78', 'rpt_dd4x6z8msfy0s3ayxsnfqyyv', 'lone_jndtczfrhz1888b5282bk00he8', 1800000381890, 1800000381977, 1800000382034, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4x6zd00d6vbh60a3ysjrs05g', 'rpt_dd4x6z2hptvqf4hpr91s1vt0', 'lone_ye6ps1bewbxwzh3w8mnxmxda9c', 1800000381269, 1800000381447, 1800000381484, 'accepted', 200, 'accepted', '8c3483b6-1f79-4616-8645-ece13109e270', NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', NULL, 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4x6zjtq4n7ypk2q40k3vwbfg', 'drv_dd4x6zg0kap5db1vf5qfhj3w', 'clm_h0hh9g5z6zdfajn5ebv4a1map8', 1800000382917, 1800000383063, 1800000383411, 'accepted', 200, 'accepted', '2e11483b-f98f-4362-b940-3621cd0af88b', NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x6zth7bfvkhyr73s9xvgyzr', 'plg_dd4x6zn6s8bct60n04zq0vdx', 'clm_h83rnhxjv0qjgwc600q1rkec5w', 1800000383071, 1800000383334, 1800000383439, 'accepted', 200, 'accepted', 'aff3579c-854e-4749-8752-398cc1514ca7', NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x6zv9h4z0hazn7j9r02d0a0', 'dec_dd4x6zv1k80z1te61md6n5c8', 'lone_s8xsb8q8naxyr32gcaynynsabc', 1800000383750, 1800000383898, 1800000383954, 'accepted', 200, 'accepted', 'c9eeebee-1fe7-42ce-b3bc-e4f06422193f', NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x7002e3z3ttqr9zxj7z2a98', 'inv_dd4x6zzb6p1pzgf8n7gxjtxc', 'lone_gyxtv5zv72ntapf9kht3p0m9h0', 1800000384204, 1800000384439, 1800000384524, 'accepted', 200, 'accepted', '1cffa5e2-af3f-40e0-b6c6-20b10c05265b', NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x702dt3k2a6cvnz0pfb0hk0', 'ntc_dd4x7018npg9mqws4gat2h2f', 'lone_j4qgzbc2xk57wecfj6hsw12z6m', 1800000384933, 1800000384980, 1800000385130, 'accepted', 200, 'accepted', '6a587280-2c0a-43d2-ba02-3a416199b2c7', NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x70gxw6h5thyj577p5ny6n4', 'ntc_dd4x70aax1ccrdg26ycv6att', 'lone_3jq5229rdwctdk2tbd9ybtf6fr', 1800000386134, 1800000386222, 1800000386326, 'accepted', 200, 'accepted', 'c7f8839a-0c00-4a49-b88b-2e7ea4926f36', NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x70sn63799632bm895n45c8', 'cmp_dd4x70jywv99txq1gqvt5msx', 'clm_1ypsbvwewn0jgtk0aw8kqjjf7c', 1800000387839, 1800000388717, 1800000388730, 'accepted', 200, 'accepted', 'ae1cf5dd-4d18-4f60-bd04-2445187e650e', NULL, 'bat_ahn6p5h1rk7mr80z2m7ewaqmy0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x70x4nwvd8h0xj0e995cgxc', 'rnw_dd4x70rh30p81j9rn6r8dsyd', 'clm_1ypsbvwewn0jgtk0aw8kqjjf7c', 1800000387839, 1800000388207, 1800000388730, 'accepted', 200, 'accepted', '69db3d55-0b61-46c9-a6e3-1c82813ca1a3', NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x70yb7dtjvhrpyfketfd8t4', 'ann_dd4x70yjsaqenbav3c86afpq', 'clm_1ypsbvwewn0jgtk0aw8kqjjf7c', 1800000387839, 1800000388462, 1800000388730, 'accepted', 200, 'accepted', 'd9a4b42e-60b2-454b-b0ed-50135fea3f6d', NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x70yryc4p741883ajs2rg0m', 'cmp_dd4x70gnxaq6xp0f8v6vnm0m', 'clm_1ypsbvwewn0jgtk0aw8kqjjf7c', 1800000387839, 1800000388717, 1800000388730, 'accepted', 200, 'accepted', '00000001-4d18-4f60-bd04-2445187e650e', NULL, 'bat_ahn6p5h1rk7mr80z2m7ewaqmy0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x728nzztdcnm50bqneqr0zr', 'em_dd4x7288d57wz2y965gy01mg', 'clm_e4xvrymnhb5gr6emyc2maw58hc', 1800000393538, 1800000393827, 1800000393873, 'accepted', 200, 'accepted', '00000001-094c-4a31-9c58-1f55a0fc72a8', NULL, 'bat_02ndtnd94a1ax23jnp2ycy6484', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x72bd4v5xgksewbm5knfvjw', 'em_dd4x72azzqht8h3veadk1cjc', 'clm_e4xvrymnhb5gr6emyc2maw58hc', 1800000393538, 1800000393827, 1800000393873, 'accepted', 200, 'accepted', 'ba8c8cd4-094c-4a31-9c58-1f55a0fc72a8', NULL, 'bat_02ndtnd94a1ax23jnp2ycy6484', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x72c68cvem6knsn2edpb60m', 'ntc_dd4x729tvcxnt76rr8gvp79y', 'lone_5k83zaymw0m3b13d0g9vcpcndc', 1800000393284, 1800000393317, 1800000393380, 'accepted', 200, 'accepted', 'bdcc7ea1-66c3-45d5-901c-4a1941cd372a', NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x72d7f7j6gytgvvtkt42pw0', 'plg_dd4x72cz0h1nqdyh6szf7567', 'clm_qm3bmkt4a7dxkb655hb3pb6mh4', 1800000393454, 1800000393496, 1800000393549, 'accepted', 200, 'accepted', '729234e2-f4c7-43a2-92d7-e62509a599a0', NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x72e3brwh3gw7gh5mt5637c', 'inv_dd4x7294xaezye7537jgac4g', 'lone_zg0x451ecbfpy9p5zvcr6fwc60', 1800000393634, 1800000394082, 1800000394117, 'accepted', 200, 'accepted', 'd7f9c83b-0521-4d21-86a1-d532c7944f75', NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x72f6tn52nnkvcr4wmn6pp8', 'em_dd4x72dy88rrhnwgp64y9dgk', 'lone_skh3w3m1n050s3px6dqxf9d5j4', 1800000393348, 1800000393572, 1800000393613, 'accepted', 200, 'accepted', '8a15b008-5b3a-417e-83af-861109b46263', NULL, 'sealpost-em_dd4x72dy88rrhnwgp64y9dgk-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x72pes13rsxct583gsbdvc4', 'drv_dd4x72fs5vw1ddryff8ytkkg', 'clm_1vqw1na33czhbc9z8sdfbkn96g', 1800000394172, 1800000394427, 1800000394439, 'accepted', 200, 'accepted', '084b51d4-b034-408c-9666-76c240e480c4', NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x72x5jmnzcj4vrh2wacwfr4', 'rnw_dd4x729g23165tc1qdn3sy8y', 'clm_h0t7s9fxh4vct6d3dmnn9ca1jc', 1800000395144, 1800000395461, 1800000395678, 'accepted', 200, 'accepted', 'faa234a7-c81f-42ce-9da4-e34eccd04e4e', NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x731pq35b59w1y3znhwxrbc', 'inv_dd4x733zbdth28f36m74z2ww', 'lone_kmev6fn61vkyk5816rpqbddrwm', 1800000396954, 1800000397109, 1800000397381, 'accepted', 200, 'accepted', 'e79efe18-c2ee-4904-9af7-b485dabb3a35', NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x732ztc84r7rt22hz0kw6zr', 'em_dd4x733g7sn0745k9bmgf6e8', 'lone_y93xe0k1wgq315rnj5r6h5z4y0', 1800000396393, 1800000396553, 1800000396753, 'accepted', 200, 'accepted', 'cc2f6a55-8a16-4e79-961e-691457bb66f9', NULL, 'sealpost-em_dd4x733g7sn0745k9bmgf6e8-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x733cb0qds6yf1axav4medg', 'em_dd4x731tv9js6tkyz45k8wny', 'clm_3m5r0jyjdfbs254jz530j15gj4', 1800000396690, 1800000396838, 1800000397069, 'accepted', 200, 'accepted', '00000001-c50c-4357-a6ff-d6c41c20187b', NULL, 'bat_vtz3fen36m29can4f0r41y04t8', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x734tp01y6h9c6n6585rkcr', 'plg_dd4x731vww573jw4b16gr3dg', 'clm_1af1dq3tz5e75tzj23sgzxmhvw', 1800000396641, 1800000396774, 1800000396862, 'accepted', 200, 'accepted', '10fa5f31-fa3e-4a8d-8857-d4d473575c62', NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x737chy4x25axz6815sq7dr', 'em_dd4x73104g7hvy8m14cvz242', 'clm_3m5r0jyjdfbs254jz530j15gj4', 1800000396690, 1800000396838, 1800000397069, 'accepted', 200, 'accepted', 'd2179a4d-c50c-4357-a6ff-d6c41c20187b', NULL, 'bat_vtz3fen36m29can4f0r41y04t8', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x737vqp0sve8f8gyrfwn0br', 'ntc_dd4x73416zdw7nqkj6m30hwz', 'lone_879wffm3sxs7v47eg5yg3m3cyc', 1800000396246, 1800000396298, 1800000396335, 'accepted', 200, 'accepted', '88a11a1b-37bb-4299-9606-7df74eeec26b', NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x73dz685grxckb175b16m70', 'drv_dd4x730ar5wr606whf994c73', 'clm_4b5gfz96h6rn9pzard8rpcknv4', 1800000397502, 1800000397596, 1800000397661, 'accepted', 200, 'accepted', 'f2770a5b-4e17-466d-ad52-5ac0360b16e1', NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x73k8bxxm0h7tc0shzsf2bg', 'rnw_dd4x7354jf8er6z8y3xevamz', 'clm_b320p48618nm4gq7y1w3d8e9qr', 1800000398252, 1800000398474, 1800000398762, 'accepted', 200, 'accepted', '3043e30d-533b-461c-8c05-afd8796d4c62', NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x73tey2qh29777ygefs6hkr', 'ntc_dd4x73hx0txhy0p37s2vaa34', 'lone_3hj3qxpcd0yrby3wfga50b4he8', 1800000399029, 1800000399100, 1800000399196, 'accepted', 200, 'accepted', '92b106a5-9a1d-4b55-8f3d-ac2a02997013', NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x73wa92m3arbk83wcqvdyqw', 'em_dd4x73k5d9xy75s3gmzm1ah0', 'lone_pa91ph4s3kc1t475yyvbwtbwvr', 1800000399137, 1800000399355, 1800000399506, 'accepted', 200, 'accepted', 'a1d6bc05-f802-4f13-87cb-5bdf5f1c04e5', NULL, 'sealpost-em_dd4x73k5d9xy75s3gmzm1ah0-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x73wdv99rer13606d1c0wz0', 'inv_dd4x73te0w8s8c2xem4tec4x', 'lone_gjbh51trjtkfpnvhptrpheb834', 1800000399834, 1800000399925, 1800000400118, 'accepted', 200, 'accepted', 'e35a0693-9271-42ff-88b4-fe9bf35c969b', NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x73y9kf8yrgefcz8f1519vc', 'em_dd4x73vbyn21c37w77nay0vn', 'clm_1mvzyskgxm7hqeww9p8zp1aph8', 1800000399414, 1800000399610, 1800000399790, 'accepted', 200, 'accepted', '00000001-bd0f-4678-bdf5-196f0a6e0e78', NULL, 'bat_er0z9k386x3dejj6sfc5cmtz7m', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x73yma9f1e7rttcmqrcc9er', 'plg_dd4x73rf9pvfhc7pxa4qz617', 'clm_heb7eedfj91y4zmprxwff01kpr', 1800000399484, 1800000399610, 1800000399857, 'accepted', 200, 'accepted', '8bf9d1e0-d3db-4452-a96f-c4948f469b6b', NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x73ztc7jegvsdpgdhz003n0', 'em_dd4x73zj76yjb9n08gpf285e', 'clm_1mvzyskgxm7hqeww9p8zp1aph8', 1800000399414, 1800000399610, 1800000399790, 'accepted', 200, 'accepted', '17651b46-bd0f-4678-bdf5-196f0a6e0e78', NULL, 'bat_er0z9k386x3dejj6sfc5cmtz7m', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x7418z8pseryd1n58hdth4r', 'drv_dd4x73v25brbytbpbtmrcpg3', 'clm_ncr6f3ajhj42qhek5smn9zbqgm', 1800000400278, 1800000400439, 1800000400461, 'accepted', 200, 'accepted', '4add31ad-b9ef-46aa-a7df-a83471871755', NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74bav8r5gmb4fd5sa3z2jr', 'rnw_dd4x73swx99pxg3qc11qvs4j', 'clm_ywv2ve9w7h19qgg38s8c3cnr8r', 1800000401058, 1800000401283, 1800000401314, 'accepted', 200, 'accepted', '4ca880d7-1a3e-400b-835d-43daf4559e86', NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74ghcc2nr844w3drm7pfbg', 'em_dd4x74qbatex448k77d35hpn', 'lone_4bzt1snt6r8yqq7mjcg59zybr4', 1800000402581, 1800000402769, 1800000402909, 'accepted', 200, 'accepted', '9b6707ac-cacb-4561-8653-a34619864625', NULL, 'sealpost-em_dd4x74qbatex448k77d35hpn-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74jx8jaxsz344xsdhvnxwc', 'ntc_dd4x74n3j3j9yvkqrwnpxegc', 'lone_rc10jq91ys7xzfhyds6cfhvse8', 1800000402874, 1800000403279, 1800000403392, 'accepted', 200, 'accepted', '374db4d0-a986-4afa-85c7-625525450093', NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74kz4s903c02a6a96cv4n8', 'em_dd4x74qb31e04ez5hhcvkhct', 'clm_343kx9nyzadhyshnmxx5w97wf8', 1800000402838, 1800000403534, 1800000403542, 'accepted', 200, 'accepted', '00000001-df5b-4426-8c0a-85d0c43416f7', NULL, 'bat_xe2xj6jmtr5h53cfsm2f3m1x9w', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74n4kkyrcvz0qpx1gbkpvc', 'plg_dd4x74csgkmgbgb61yzqapax', 'clm_w3p9km6g54waanwtxmsg7jagpg', 1800000402078, 1800000402147, 1800000402266, 'accepted', 200, 'accepted', 'd7c225af-d728-407c-a607-8be1d9da29b7', NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74n72tt53tm64bvjk1da0r', 'em_dd4x74mqt6naxgmmkc3tmdbv', 'clm_qmwj3j3v7gjkbdn66z63rdp678', 1800000402454, 1800000402514, 1800000402576, 'accepted', 200, 'accepted', '00000001-3296-4bb2-9ba7-e8b2d9fd6d7c', NULL, 'bat_x4yfsgpyc58bdvjwe7s72k2xm4', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74p1rgwgya5hh5hmkf0750', 'em_dd4x74mwa2rseev1nrz4f3g0', 'clm_qmwj3j3v7gjkbdn66z63rdp678', 1800000402454, 1800000402514, 1800000402576, 'accepted', 200, 'accepted', '10b589e9-3296-4bb2-9ba7-e8b2d9fd6d7c', NULL, 'bat_x4yfsgpyc58bdvjwe7s72k2xm4', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74pxc5fepmyxw7dvx5mq90', 'em_dd4x74j91p919r7aqntxtqk7', 'clm_343kx9nyzadhyshnmxx5w97wf8', 1800000402838, 1800000403534, 1800000403542, 'accepted', 200, 'accepted', '21731bfa-df5b-4426-8c0a-85d0c43416f7', NULL, 'bat_xe2xj6jmtr5h53cfsm2f3m1x9w', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74qg4tys9yp4da8q4jv9pr', 'em_dd4x74nqz2md23b6s3wgbwst', 'lone_d69g3csw3kab1rs5fmzkerf6w8', 1800000402751, 1800000403024, 1800000403193, 'accepted', 200, 'accepted', 'b1ed4b9e-641a-466a-a12a-aa099b669ca6', NULL, 'sealpost-em_dd4x74nqz2md23b6s3wgbwst-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74wm1pwaaz7gxrhpw4se9g', 'rpx_dd4x74hhf3pt8nm06gq0xcmb', 'lone_q93apxzp8bjyek23e1yys28ahw', 1800000403267, 1800000404044, 1800000404050, 'accepted', 200, 'accepted', '797799f5-c901-4fc8-841e-fbc96ecf0552', NULL, 'sealpost-46a5399d03603169715541b509cbcc94b21ff436a33531dbd93401dd3c5a5a2f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x74ykyng8wf4grk2p2r850r', 'ntc_dd4x74kcxdfwvcdfm8fmcbvy', 'lone_ac4qj22r2wb0vnm6r8qc4z8ntm', 1800000403001, 1800000403789, 1800000403805, 'accepted', 200, 'accepted', '1056a5dd-157e-47cd-ae9a-ea131e2a1d56', NULL, 'sealpost-2c5f2db24d7e92c8bd3ec67f609548d9602684c28a4c6545b92cc45c450a200a-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x7541je4hhf0dnzsec77pj8', 'rpt_dd4x75632nxentwjjnjx2art', 'clm_v3ch2v7h6pts8yaq2th6jns9r4', 1800000404753, 1800000404935, 1800000404942, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4x75f6r84sc3a9z5btfynttc', 'rpt_dd4x75b9n1g5e7bt28yypsa9', 'clm_3rfv8f8dmkma3k6engknx94chr', 1800000405739, 1800000405956, 1800000405990, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4x75h20vmyh161h3j7dw6kn4', 'rpt_dd4x75nkpr58dmy8gtb9y7pb', 'clm_havtg6k9184pdsas2ky5wnt86g', 1800000406498, 1800000406602, 1800000406606, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4x75xz4a9sapfnn0axd9d7z0', 'rpt_dd4x75vgpg485waknpjw2t16', 'clm_6az489x9nn2jj2w8zgr0wybh14', 1800000407932, 1800000408090, 1800000408093, 'accepted', 200, 'accepted', 'fff3db47-7655-4069-a9d8-aa0f95f304e5', NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', NULL, 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4x75z3sr5rxgst5ea4cz2vqg', 'rpt_dd4x75tve2abd20kekfmxwek', 'clm_cvj0ssx8dttfcmc8tc82k6skgg', 1800000407229, 1800000407308, 1800000407317, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4x76837zkk92g862wanvgqvc', 'rpx_dd4x76cphrk6mp45hrnc9ybq', 'lone_aab697adwc8a960ptms8w855cw', 1800000409950, 1800000409982, 1800000410173, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-5c8f8b6054572e8b13012932ca82fb228aa3c16624742532f79aed40018837d8-0', 'Invalid `to` field: dead-recipient-chain@example.com', 'resend', 'address');
INSERT INTO attempts VALUES ('att_dd4x76963sz2x16d3sv6s0jnjm', 'rpt_dd4x7637xegvgzjr6z05gy82', 'clm_14m4m7hf6f3nqjechnp8k3f0qm', 1800000409026, 1800000409354, 1800000409475, 'refused', 400, 'validation_error', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'E_VALIDATION_ERROR', 'cloudflare', 'unclear');
INSERT INTO attempts VALUES ('att_dd4x76gf4tyajpqs91qhqb2r4m', 'rpx_dd4x76j2x4dtmnhnhms1qdkm', 'lone_35m618ctp6d4708cw2308178kg', 1800000410729, 1800000410854, 1800000410874, 'accepted', 200, 'accepted', 'f895c426-3248-4fba-bde2-f65240d9487b', NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x76q1pdehdxgt0dqbvpaw7c', 'rpx_dd4x76hd0wfz9rydma09wmcz', 'lone_vca90fdcg8znvrk9a5wfhna2cc', 1800000410540, 1800000410599, 1800000410603, 'accepted', 200, 'accepted', '1c691f77-a634-4674-9186-28a36ad7f492', NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x76qswtxz121dntpp7kq90g', 'rpx_dd4x76qjgp10tajm114c5rdh', 'lone_37687npy140mz5sadv0hkc0c8m', 1800000410318, 1800000410344, 1800000410347, 'accepted', 200, 'accepted', 'b6f8d633-7a7c-4548-9156-5f2aea2bde78', NULL, 'sealpost-304fd57155c1355b88c350963f1f66a5202a63a16f3f43eec6c71df375a6e9ea-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x76sjq7k18can2qgqfepdnc', 'ntc_dd4x76r5ke5wyvvc6xafppac', 'lone_3v8nm5njdpm6v95jqgg5b0yyt8', 1800000411916, 1800000411934, 1800000411936, 'accepted', 200, 'accepted', 'fdeb820d-877d-45f6-b049-5d40bbba9439', NULL, 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x76w6btn1smsh9zdevprfbw', 'em_dd4x76rbwdtmsemc8yqe0xyx', 'lone_gtgdak4wmgz7r6kydyqa3brze0', 1800000411541, 1800000411679, 1800000411682, 'accepted', 200, 'accepted', 'eec8e6a8-b451-42ed-9a8f-26a3eab03a33', NULL, 'sealpost-em_dd4x76rbwdtmsemc8yqe0xyx-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x76xc8tdeq6fw7scrv96x9c', 'em_dd4x76zc537ja3z9s72s7maa', 'lone_x539pttc3btr27detb16423na8', 1800000411370, 1800000411424, 1800000411430, 'accepted', 200, 'accepted', '43238bae-ba8d-4f26-8dc1-19c58421b8d0', NULL, 'sealpost-em_dd4x76zc537ja3z9s72s7maa-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x76yxtf0bkc0d0pq8jkq6cc', 'rpx_dd4x76rpge7y9n4yra3csr6w', 'lone_v9rdvaqj1kae7ndpy6mh3a1rdm', 1800000411137, 1800000411169, 1800000411185, 'accepted', 200, 'accepted', 'ddb65e1f-3967-4608-98a0-3d3438e2ae79', NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x776fb0exek3a5sjsnqcn2m', 'rpt_dd4x773nbrj77ah1stha6zj0', 'lone_18cq1ze6e89n6k6j77mq38cgzw', 1800000412537, 1800000412619, 1800000412695, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 'Network connection lost.', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4x77d0e6w9nxnz8v6rkkxhrw', 'ntc_dd4x77cqzph9p8d2v0w6fadj', 'lone_x0ewrd8djbvz4g6x2g8qh1w668', 1800000413553, 1800000413699, 1800000413726, 'accepted', 200, 'accepted', 'be423f04-59fa-44a0-a6b8-00505a64642e', NULL, 'sealpost-e39b50cbdcff9e54d811bd17d4dfb71b82500e8280445f5b659cec7f43cb40c7-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x77qq1wb5ybb598d0b9zgjg', 'ntc_dd4x77mh1v81n7vjkvhgw9bv', 'lone_tmbta2gtyb8q13e6jrttvgajfm', 1800000414221, 1800000414313, 1800000414705, 'accepted', 200, 'accepted', '50493c7b-f04a-4bc3-b5dc-842e2172eb3c', NULL, 'sealpost-e4aad827abf1abd2bf48233b1847c215513bf8cc196541bff21c2d64ce586987-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x77xn4ykkk6adrf0mwpych4', 'ntc_dd4x77gp2cget7q0w4eyj14q', 'lone_wr8mf5cg334gyf45fxxyhxjkc4', 1800000415065, 1800000415153, 1800000415168, 'accepted', 200, 'accepted', 'a42ec0fd-3fd2-43ea-a05b-bbf61e71242d', NULL, 'sealpost-b7af8bba2320ba7a9d2c0b4e89ed419414b77499a1f594ac29097f43d760329e-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x77xndsg5h817dphjkc8210', 'ntc_dd4x77yt0wh3kmmm3q9vnzts', 'lone_t7385qhj03gsycrwmmd1kxqjmm', 1800000415709, 1800000415815, 1800000415842, 'accepted', 200, 'accepted', '2b97fc18-16d7-4aa7-a53e-2a901b93451b', NULL, 'sealpost-3ab7b6dbc13b13a7a202dd110263bbed987ac511a55f8be654bf645876871981-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x780a9nmwhcccj2p11g7bdr', 'ntc_dd4x78077bf9a918b033ve5b', 'lone_jgdkzqhx4z046j5ehy1khmk188', 1800000416995, 1800000417126, 1800000417163, 'accepted', 200, 'accepted', '0360431f-02d7-4ced-b998-754dde2b24c9', NULL, 'sealpost-26f3b34449aa6672c8585d08ef232d16a3fe010446c763a3f91c7aa50daa7727-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x782g0b5bhhgkb2fjyehbdm', 'ntc_dd4x787f6sfmqg9c40kc4wcc', 'lone_13kw5fqv3dr46srh1gsy1eec2m', 1800000416345, 1800000416411, 1800000416424, 'accepted', 200, 'accepted', 'f4a777ad-8841-4fc8-a795-a4e70e18b9e8', NULL, 'sealpost-77620ac08193d0b620f378785408fe485655e75b89ec2eb15339cdc1a8585b57-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x78ccjb8fvgcaxptmw4bq58', 'ntc_dd4x78csbznfd73ne06c4j5b', 'lone_qrakhqrnwjhw95jt2kx4mz9scc', 1800000417661, 1800000417729, 1800000417737, 'accepted', 200, 'accepted', '78f5e5d7-caab-4fb8-b361-fdd5ed3f1648', NULL, 'sealpost-12bae4195467dd6c65285ae7fd4db016066b0ff4c226ed7ad6dbbd19fb08eb7f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x78hpsgeptb2q6sawqp3518', 'ntc_dd4x78pc617gdcmf0dyba2a7', 'lone_q3xgnds286m1ds4b5ang88a9q8', 1800000418733, 1800000418831, 1800000418842, 'accepted', 200, 'accepted', '2ef2661d-3497-4ae3-825c-181ad461c350', NULL, 'sealpost-69936f7cd63247b878b316fb14067de933a5d2eaeea36df9378a031f1ab9ae03-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x78pz84rjcb4mvs9a4c33km', 'ntc_dd4x78heqcdnqyqjry1h74ac', 'lone_8cxhjsxwxpwe2ch2jgekq9rycw', 1800000418257, 1800000418300, 1800000418306, 'accepted', 200, 'accepted', '2f7fab35-4196-4550-a5f6-435079a61afb', NULL, 'sealpost-bea1e23f5999df67191945aa8fcdde5d7bb7ac2c5a1d6e677393f5ff3c311e1f-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x78xpwkpda8x6byf8ngjbqw', 'ntc_dd4x78t6e2gcy1m4v5ssza0y', 'lone_hgq8vna5k2sdjg5vw2kew3c6bw', 1800000419869, 1800000419913, 1800000419916, 'accepted', 200, 'accepted', '1dff79d4-74e2-49ad-843e-9a66baaa3e4c', NULL, 'sealpost-54fcd92a76f7e5906b643ec49b86425abf41ce7a5092dc8785797bfddc90df23-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x78xzhgrbh8mppy108q0bdm', 'ntc_dd4x78y29qk1t45f2n2nhewc', 'lone_07x82ys9evvpff5ce81wf1fz5c', 1800000419529, 1800000419548, 1800000419562, 'accepted', 200, 'accepted', '18288f17-7fae-4de3-b4f3-989770ab5417', NULL, 'sealpost-72ff96c050ad8d031062ae9e3f5daeeacd736c51fd2ce1eef194c3de3935b7b4-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x78ymm0843qcxsxh8h6p9fr', 'ntc_dd4x78xaysmzj5bcmewwzc2a', 'lone_dxwfezwg8paxszygfx8sdfscp8', 1800000419197, 1800000419237, 1800000419252, 'accepted', 200, 'accepted', 'a1729d38-70b3-41bd-a0fc-535ead9c4fc2', NULL, 'sealpost-d80051e8af043f4819b0633c077122959fccec20af5648df773204b0d353c6b0-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x792zrqyqb7c9fjp4nxa6h4', 'ntc_dd4x790jqb8tjwxjenjt8fhv', 'lone_jfz32ywxs2g2psnrdfpezr7bc8', 1800000420169, 1800000420204, 1800000420209, 'accepted', 200, 'accepted', '8d83f6e0-c735-4710-99d0-85028ab05a28', NULL, 'sealpost-7ebf43c4ab7424c8be8a0320e15ee4517885f21ca4c11dfc629cfa55ca67c981-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x794tk4wtqznsgp3pfx1y4w', 'ntc_dd4x7975r1n1dqgjntbczfcj', 'lone_kyde2wrttkgcwbmstx9h1hvdar', 1800000420497, 1800000420572, 1800000420585, 'accepted', 200, 'accepted', 'e76461b5-5c7b-4107-ada2-7ac77009e9c3', NULL, 'sealpost-032b61b18a279855de1d724cce8f1e306cefab6671e419dbcca82b629d67a884-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x7962k8mfc567gk9e1e2wfm', 'plg_dd4x790sjpkyq8gdtz2x0ajj', 'clm_t2g7vmxn3mg48aw8n313neg538', 1800000420947, 1800000420980, 1800000421029, 'accepted', 200, 'accepted', '2c2e6ab8-97fb-407b-932a-aed3daf4ef75', NULL, 'sealpost-088fb33b3cf5cf322774c8af02c82823f18d4b00261042c47eea84a8cee6cd4a-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x79d30pgpefyjvvcyknfvgw', 'plg_dd4x79bx0c4s4gq7kbqg1c1n', 'clm_1jkpqvqm90874y9dz8nkk0pg8w', 1800000422921, 1800000422985, 1800000422993, 'accepted', 200, 'accepted', '7d170b8b-fd7d-40d8-b5c4-0d4822744f71', NULL, 'sealpost-d9176d3799836ba3985964fcaec22d44cbf61e100d462fd1d4181dec9009c995-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x79y7h31mqdj8fgnb4ey020', 'plg_dd4x79ta22gr3vhktbwyss97', 'clm_3s8v03gh7a6t72wp1n71msr8gr', 1800000424916, 1800000424987, 1800000424994, 'accepted', 200, 'accepted', 'dc46340c-cb93-4422-974d-3d07d61ce0ca', NULL, 'sealpost-b6efa101d3132e7d46d3cae928a333471a02cdc516a0bd4a2248167114a527a5-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x7acxs4wt9fey1r23nfpzpm', 'ntc_dd4x7adw8tn4mxxmwsx6ct6m', 'lone_sb5fy4j4s9bxfqgafwyx504gvw', 1800000425486, 1800000425586, 1800000425602, 'accepted', 200, 'accepted', '984158f0-e9cf-475a-8428-4d5894b27950', NULL, 'sealpost-214efb493d8cdc152db8923a7a9c10c44d563a72b50e36530735b384db149fff-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4x7aetaje5gydawnf34hr0ec', 'ntc_dd4x7a9g9mv1jqe56mts1h5y', 'lone_ct87bx57tjxmyf41qppktf8hsm', 1800000425197, 1800000425221, 1800000425233, 'accepted', 200, 'accepted', '8ba56001-933f-497e-b448-09894232ee9b', NULL, 'sealpost-76af7c28315249feef57318e386627e15b3c9747c568281efa87b69233dbcdd9-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4xam0e67ec1gdb4qfjhs3kc4', 'ntc_dd4xam6aqqe0sfm700vkqkw4', 'clm_qbkdg0qme9xssgtxr12ger1t94', 1800000848920, 1800000848975, 1800000849127, 'refused', 550, 'recipient_unknown', NULL, 1800000848920, 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 'failed-for-address@example.com: 550 5.1.1 User unknown', 'smtp', 'address.unknown');
INSERT INTO attempts VALUES ('att_dd4xamee3tsfj3jwqv7xs2y6er', 'ntc_dd4xamf58xbbenmgwhp1fwrt', 'clm_44j98kysyzz7tgkkx2j0gc74qm', 1800000849430, 1800000849483, 1800000849623, 'refused', 554, 'refused_by_server', NULL, NULL, 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', '554 5.7.1 Message rejected as spam', 'smtp', 'set_up.content');
INSERT INTO attempts VALUES ('att_dd4xan99p0x5jpae5440yfjatw', 'ntc_dd4xand7x33kszr3tcnvntvd', 'lone_dprgecvcs9terxpzw62t9qhef0', 1800000853575, 1800000853719, 1800000853788, 'refused', 422, 'invalid_parameter', NULL, NULL, 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 'Not this one.', 'resend', 'unclear');
INSERT INTO attempts VALUES ('att_dd4xap8nkg50dbmbafep4a4a40', 'ntc_dd4xapacr2wz36q2mgrn1jw3', 'lone_bxzdajeb4qc18h7t3m5nk29x5m', 1800000857524, 1800000857673, 1800000857712, 'accepted', 200, 'accepted', '6dc230ca-a8b0-4a46-9c9d-a5c7acb7c4e6', NULL, 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4xe0dt5es77wk7ja3y5chgrg', 'ntc_dd4xe0aekpafmyq2hxm5kpwb', 'lone_5m6fncdrtf7r6rst3xt9yfzdh8', 1800001281312, 1800001281344, 1800001281356, 'refused', 403, 'domain_not_verified', NULL, NULL, 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 'The domain is not verified. Please, add and verify your domain on the provider''s page.', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4xe0fqe7z6352xp2cpxyxr38', 'rpt_dd4xe05vq8vw1w4vrhpx5x83', 'clm_mewqth8r62zrf1crywa8gm77rg', 1800001281038, 1800001281073, 1800001281085, 'accepted', 200, 'accepted', '9ab49f95-ce54-4886-8c66-13d507a60d1e', NULL, 'sealpost-336a74267873fa54ff7f1f5b21f75d37ab8d453a53d3a1e1d30e99700181955c-0', NULL, 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4xhs2vw1w2cc5ad20xgvy5tc', 'ntc_dd4xhs426tg93h6trkr1hb6h', 'lone_hhjj4y7wg8n44mkp69jm88g9m0', 1800001764224, 1800001764337, 1800001764356, 'throttled', 429, 'provider_day_quota', NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 'You have reached your daily email quota.', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4xs948kjjax8d6vgw72a91f8', 'ntc_dd4xs94qnt764k7d7t3p8kj6', 'clm_3hkynzcer311ebqmga707sybsc', 1800002724716, 1800002724777, 1800002724785, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 'Invalid `to` field: quota-probe-failed@example.com', 'resend', 'address');
INSERT INTO attempts VALUES ('att_dd4yne96rh7t9t725bdx4wn3xm', 'ntc_dd4xfdveqkdzgzzgqmxap2h3', 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006329578, 1800006330185, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4yneara0zc0v07jmnfxwkkvm', 'ntc_dd4xhs426tg93h6trkr1hb6h', 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006329578, 1800006330695, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4ynecdbcjyecp6fshnm9g8ac', 'ntc_dd4xsa2ervfy6r024mxk4r3b', 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006329578, 1800006330950, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4ynecehybjec5z8y1q67nz4w', 'cmp_dd4xsa0zzx2jtdkhbxtpz24t', 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006329578, 1800006331205, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_dywks2wk2z67k9abdz5t1yz5wc', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4yned6wfd1rmjdw9xyzr7a5g', 'ntc_dd4xfdwznprxsr6c6qb7b7cd', 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006329578, 1800006329930, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4yneehynbd1ak3pjzre9xatc', 'cmp_dd4xsa0rg1jjqr8e0gxzqyev', 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006329578, 1800006331205, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_dywks2wk2z67k9abdz5t1yz5wc', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4ynef6kzvnxwtgcrnzh6q0y0', 'ntc_dd4xfdt1vjnmgrbdvenk44h2', 'clm_nw2td2v69yjys3ekppdf7gy404', 1800006329578, 1800006330440, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4ynf1ahnfhmcwq9nzqrejxpr', 'ntc_dd4ynf0fwxszwgagtc0ytpjj', 'lone_v9xfn420xxnz269eg8nmrxkan8', 1800006332200, 1800006332283, 1800006332315, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4ynf5f907b4g8f57jcz0evj8', 'ntc_dd4ynf6yb4eqdgg2jabe7wwe', 'lone_a9c1mybbczg0y7ct44me8hg4q0', 1800006332338, 1800006332538, 1800006332564, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'We may have found a security issue with the request.', 'resend', 'set_up');
INSERT INTO attempts VALUES ('att_dd4ynf5nng4y6wkz9wyb5tbhmg', 'em_dd4ynf23pxv0jbs8jk8vngq6', 'lone_dgrzfrerd3zne8r37wrqsy9w30', 1800006332890, 1800006332938, 1800006332978, 'ambiguous', 500, 'internal_server_error', NULL, NULL, 'sealpost-em_dd4ynf23pxv0jbs8jk8vngq6-0', 'An unexpected error occurred.', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4ynfawedggp3ev9nhvycf38m', 'rpt_dd4ynf9me88nkkddnsne3qj6', 'lone_dncv4y9nqevxc36zj265gqy98w', 1800006333187, 1800006333243, 1800006333299, 'not_sent', 400, 'domain_not_verified', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'E_SENDER_DOMAIN_NOT_CONFIGURED', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4yrbewen5kaa43x9yd32sdt8', 'ntc_dd4yrbf84bq4s6brvjs08c3p', 'lone_3xehhz6tqqz50r2zyy0jg7fy7c', 1800006701404, 1800006701552, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4yrcbfgdyvhpx3tmy6szj3w0', 'ntc_dd4yrc98j4cmtxf93r977qdb', 'lone_n9qx4tszx03dhn23gwwdbhggxc', 1800006705859, 1800006705924, 1800006706039, 'refused', 450, 'refusal_unexplained', NULL, 1800006705859, 'sealpost-4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae-0', 'put-off-for-set-up@example.com: 450 4.7.1 Sender address rejected: not verified yet', 'smtp', 'set_up.policy');
INSERT INTO attempts VALUES ('att_dd4yrcdf7fpj48vg5h8s9yjv8m', 'ntc_dd4yrc4fxnaepahyw3ksxvkt', 'lone_wdxqtrzhp6qz0js78c8rcnpnn8', 1800006705270, 1800006705406, 1800006705602, 'refused', 452, 'deferred_by_server', NULL, 1800006705270, 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 'put-off-for-address@example.com: 452 4.2.2 Mailbox full', 'smtp', 'address.full');
INSERT INTO attempts VALUES ('att_dd4yrcpwda1hpjxbg84j3ps090', 'ntc_dd4yrcj3gx39gd696ttjm3s0', 'lone_4wc2gbrfzqsb0vez784e66fg9m', 1800006706510, 1800006706661, 1800006706810, 'refused', 450, 'refusal_unexplained', NULL, 1800006706510, 'sealpost-96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91-0', 'put-off-for-neither@example.com: 450 Not today', 'smtp', 'unclear');
INSERT INTO attempts VALUES ('att_dd4yrej6r6fqyhpp53fs2n6tvw', 'ntc_dd4yrejq9g68rkawhz06rx1d', 'lone_4afhy49zpk1q9ma13v7y9wm628', 1800006714358, 1800006714358, 1800006714459, 'accepted', 200, 'accepted', '6f8bcfcb-29c1-4a26-843d-22056d740975', NULL, 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', NULL, 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4yrfgqcz80msb6hwpnfzn77r', 'ntc_dd4yrfqkj32hv60sm3sfz38d', 'lone_c1t0th2b6wc0m2tmgxc7mzrb94', 1800006718883, 1800006719023, 1800006719083, 'throttled', 429, 'provider_rate_limited', NULL, NULL, 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 'Too many requests. You can only make 10 requests per second.', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4yrhtbrrd7aq0kbrd3v2dk10', 'rpx_dd4yrhrtrpmfmxgpnsje51aq', 'lone_1p6jekjyq6xsz2cb399fyksn3w', 1800006727491, 1800006727583, 1800006727610, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf-0', 'Not today.', 'resend', 'unclear');
INSERT INTO attempts VALUES ('att_dd4yrhz7m257rjh6ap2yyyrbx8', 'rpx_dd4yrhrdfrb8fh588jr9jd3j', 'lone_rdjn00mber42x1rfhmvh55b8yw', 1800006727846, 1800006727917, 1800006727945, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5-0', 'Not today.', 'resend', 'unclear');
INSERT INTO attempts VALUES ('att_dd4yrj7t862f7hm2r352r6c480', 'rpx_dd4yrj01qes0zdst91d4b5ns', 'lone_1rg79kv8pqdd1z2n5fzab9zkbc', 1800006728170, 1800006728212, 1800006728222, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a-0', 'Not today.', 'resend', 'unclear');
INSERT INTO attempts VALUES ('att_dd4yrjkwv81van6xasdezq13gw', 'ntc_dd4yrjphagnfv91az4wyh33r', 'lone_q6ekh02r1ah31fjhv3xwjff28g', 1800006730758, 1800006730920, 1800006730994, 'not_sent', 401, 'invalid_api_key', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6-0', 'API key is invalid', 'resend', NULL);
INSERT INTO attempts VALUES ('att_dd4yrk95ggq4mw78ffaq0t31z8', 'ntc_dd4yrkbyr1t668616eevrsy5', 'clm_r6hy4ryk4tbkf165863a3t7mxw', 1800006733650, 1800006733692, 1800006733744, 'throttled', 400, 'provider_day_quota', NULL, NULL, 'sealpost-c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b-0', 'E_DAILY_LIMIT_EXCEEDED', 'cloudflare', NULL);
INSERT INTO attempts VALUES ('att_dd4yrkcdr4b11t0jqbszazwyqw', 'ntc_dd4yrjphagnfv91az4wyh33r', 'clm_gfwcrqe836k2j2yaxfrpsx2a6g', 1800006733060, 1800006733158, 1800006733192, 'accepted', 200, 'accepted', 'b634f7b4-66b8-4b9c-8298-125ad1958741', NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1800006730994-0', NULL, 'cloudflare', NULL);

-- events: seq, outbox_id, from_status, to_status, cause, at, replay_batch, news, receipt_id, id_status, dated_at
INSERT INTO events VALUES (2, 'ntc_dcyz91cvsnwxe73g2xq6e101', 'processing', 'sent', 'accepted', 1799222405799, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (5, 'ntc_dcyz91mv66dh37bh03g18pkk', 'sent', 'sent', 'delivery_bounced', 1799222406632, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (9, 'ntc_dcyz91k60a5rhbqv2ggs62pk', 'sent', 'sent', 'delivery_bounced', 1799222407860, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (11, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'enqueued', 'processing', 'claimed', 1799830808291, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (12, 'rpx_dd3kt63gyppckfq73gwzvppc', 'pending', 'processing', 'claimed', 1799830808670, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (13, 'rpx_dd3kt67egzdhm6dprxhccwde', 'pending', 'processing', 'claimed', 1799830809070, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (14, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'enqueued', 'processing', 'claimed', 1799830809375, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (15, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'processing', 'retry', 'security_error', 1799830809227, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (16, 'rpx_dd3kt63gyppckfq73gwzvppc', 'processing', 'retry', 'security_error', 1799830809667, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (17, 'rpx_dd3kt67egzdhm6dprxhccwde', 'processing', 'retry', 'security_error', 1799830809803, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (18, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'processing', 'retry', 'security_error', 1799830809879, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (19, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'retry', 'enqueued', 'published', 1799838010839, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (20, 'rpx_dd3kt63gyppckfq73gwzvppc', 'retry', 'enqueued', 'published', 1799838010839, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (21, 'rpx_dd3kt67egzdhm6dprxhccwde', 'retry', 'enqueued', 'published', 1799838010839, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (22, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'retry', 'enqueued', 'published', 1799838010839, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (23, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'enqueued', 'processing', 'claimed', 1799838010967, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (24, 'rpx_dd3kt63gyppckfq73gwzvppc', 'enqueued', 'processing', 'claimed', 1799838010967, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (25, 'rpx_dd3kt67egzdhm6dprxhccwde', 'enqueued', 'processing', 'claimed', 1799838010967, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (26, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'enqueued', 'processing', 'claimed', 1799838010967, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (27, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'processing', 'retry', 'security_error', 1799838012410, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (28, 'rpx_dd3kt63gyppckfq73gwzvppc', 'processing', 'retry', 'security_error', 1799838012410, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (29, 'rpx_dd3kt67egzdhm6dprxhccwde', 'processing', 'retry', 'security_error', 1799838012410, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (30, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'processing', 'retry', 'security_error', 1799838012410, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (31, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'retry', 'enqueued', 'published', 1799845213056, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (32, 'rpx_dd3kt63gyppckfq73gwzvppc', 'retry', 'enqueued', 'published', 1799845213056, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (33, 'rpx_dd3kt67egzdhm6dprxhccwde', 'retry', 'enqueued', 'published', 1799845213056, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (34, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'retry', 'enqueued', 'published', 1799845213056, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (35, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'enqueued', 'processing', 'claimed', 1799845213158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (36, 'rpx_dd3kt63gyppckfq73gwzvppc', 'enqueued', 'processing', 'claimed', 1799845213158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (37, 'rpx_dd3kt67egzdhm6dprxhccwde', 'enqueued', 'processing', 'claimed', 1799845213158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (38, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'enqueued', 'processing', 'claimed', 1799845213158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (39, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'processing', 'retry', 'security_error', 1799845214566, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (40, 'rpx_dd3kt63gyppckfq73gwzvppc', 'processing', 'retry', 'security_error', 1799845214566, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (41, 'rpx_dd3kt67egzdhm6dprxhccwde', 'processing', 'retry', 'security_error', 1799845214566, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (42, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'processing', 'retry', 'security_error', 1799845214566, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (43, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'retry', 'enqueued', 'published', 1799852415075, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (44, 'rpx_dd3kt63gyppckfq73gwzvppc', 'retry', 'enqueued', 'published', 1799852415075, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (45, 'rpx_dd3kt67egzdhm6dprxhccwde', 'retry', 'enqueued', 'published', 1799852415075, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (46, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'retry', 'enqueued', 'published', 1799852415075, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (47, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'enqueued', 'processing', 'claimed', 1799852415179, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (48, 'rpx_dd3kt63gyppckfq73gwzvppc', 'enqueued', 'processing', 'claimed', 1799852415179, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (49, 'rpx_dd3kt67egzdhm6dprxhccwde', 'enqueued', 'processing', 'claimed', 1799852415179, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (50, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'enqueued', 'processing', 'claimed', 1799852415179, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (51, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'processing', 'retry', 'security_error', 1799852416158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (52, 'rpx_dd3kt63gyppckfq73gwzvppc', 'processing', 'retry', 'security_error', 1799852416158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (53, 'rpx_dd3kt67egzdhm6dprxhccwde', 'processing', 'retry', 'security_error', 1799852416158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (54, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'processing', 'retry', 'security_error', 1799852416158, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (55, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'retry', 'enqueued', 'published', 1799859616681, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (56, 'rpx_dd3kt63gyppckfq73gwzvppc', 'retry', 'enqueued', 'published', 1799859616681, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (57, 'rpx_dd3kt67egzdhm6dprxhccwde', 'retry', 'enqueued', 'published', 1799859616681, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (58, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'retry', 'enqueued', 'published', 1799859616681, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (59, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'enqueued', 'processing', 'claimed', 1799859616811, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (60, 'rpx_dd3kt63gyppckfq73gwzvppc', 'enqueued', 'processing', 'claimed', 1799859616811, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (61, 'rpx_dd3kt67egzdhm6dprxhccwde', 'enqueued', 'processing', 'claimed', 1799859616811, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (62, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'enqueued', 'processing', 'claimed', 1799859616811, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (63, 'rpx_dd3kt665y8zqjvx9bdyyxezx', 'processing', 'dead_letter', 'security_error', 1799859618479, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (64, 'rpx_dd3kt63gyppckfq73gwzvppc', 'processing', 'dead_letter', 'security_error', 1799859618479, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (65, 'rpx_dd3kt67egzdhm6dprxhccwde', 'processing', 'dead_letter', 'security_error', 1799859618479, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (66, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'processing', 'dead_letter', 'security_error', 1799859618479, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (67, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', NULL, 'pending', 'recorded', 1799859618872, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (68, 'rpx_dd3kt67egzdhm6dprxhccwde', 'dead_letter', 'canceled', 'replaced_by_copy', 1799859618872, NULL, NULL, NULL, 'pending', 1799859618872);
INSERT INTO events VALUES (69, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'pending', 'processing', 'claimed', 1799859618898, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (70, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'processing', 'retry', 'security_error', 1799859619146, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (71, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'retry', 'enqueued', 'published', 1799866819479, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (72, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'enqueued', 'processing', 'claimed', 1799866819593, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (73, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'processing', 'retry', 'security_error', 1799866820457, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (74, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'retry', 'enqueued', 'published', 1799874020959, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (75, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'enqueued', 'processing', 'claimed', 1799874021063, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (76, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'processing', 'retry', 'security_error', 1799874021626, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (77, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'retry', 'enqueued', 'published', 1799881221963, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (78, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'enqueued', 'processing', 'claimed', 1799881222086, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (79, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'processing', 'retry', 'security_error', 1799881222690, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (80, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'retry', 'enqueued', 'published', 1799888423015, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (81, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'enqueued', 'processing', 'claimed', 1799888423125, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (82, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'processing', 'dead_letter', 'security_error', 1799888424102, NULL, NULL, NULL, 'dead_letter', NULL);
INSERT INTO events VALUES (83, 'ntc_dd48101fqbva059v32fdhsk3', 'enqueued', 'processing', 'claimed', 1799913600309, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (84, 'ntc_dd48104req36c9j8xb5nkhcx', 'enqueued', 'processing', 'claimed', 1799913600309, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (85, 'ntc_dd481064zgrax12a3dsaj38c', 'enqueued', 'processing', 'claimed', 1799913600309, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (86, 'ntc_dd48100t9ph66j54m98dss7y', 'enqueued', 'processing', 'claimed', 1799913600309, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (87, 'ntc_dd48101fqbva059v32fdhsk3', 'processing', 'retry', 'disconnected', 1799913601378, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (88, 'ntc_dd48104req36c9j8xb5nkhcx', 'processing', 'retry', 'disconnected', 1799913601378, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (89, 'ntc_dd481064zgrax12a3dsaj38c', 'processing', 'retry', 'disconnected', 1799913601378, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (90, 'ntc_dd48100t9ph66j54m98dss7y', 'processing', 'retry', 'disconnected', 1799913601378, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (91, 'cmp_dd4810c4cwdygr9724ft3qze', 'enqueued', 'processing', 'claimed', 1799913602161, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (92, 'cmp_dd4810ebsgkd0x54rmf18m34', 'enqueued', 'processing', 'claimed', 1799913602161, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (93, 'cmp_dd4810c4cwdygr9724ft3qze', 'processing', 'retry', 'disconnected', 1799913602719, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (94, 'cmp_dd4810ebsgkd0x54rmf18m34', 'processing', 'retry', 'disconnected', 1799913602719, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (95, 'rpt_dd4x40tsscsq1xgrsg886d5a', NULL, 'shadowed', 'shadow_mode', 1800000003705, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (96, 'ntc_dd4x40y6cgj5v3ad1q3fpxbs', 'pending', 'processing', 'claimed', 1800000004112, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (97, 'em_dd4x412cmccm1cs9bqxc9xsq', 'pending', 'processing', 'claimed', 1800000004334, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (98, 'ntc_dd4x40y6cgj5v3ad1q3fpxbs', 'processing', 'sent', 'accepted', 1800000004380, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (99, 'em_dd4x412cmccm1cs9bqxc9xsq', 'processing', 'sent', 'accepted', 1800000004647, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (100, 'ntc_dd48101fqbva059v32fdhsk3', 'retry', 'enqueued', 'published', 1800000009350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (101, 'ntc_dd48104req36c9j8xb5nkhcx', 'retry', 'enqueued', 'published', 1800000009350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (102, 'ntc_dd481064zgrax12a3dsaj38c', 'retry', 'enqueued', 'published', 1800000009350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (103, 'ntc_dd48100t9ph66j54m98dss7y', 'retry', 'enqueued', 'published', 1800000009350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (104, 'cmp_dd4810c4cwdygr9724ft3qze', 'retry', 'enqueued', 'published', 1800000009350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (105, 'cmp_dd4810ebsgkd0x54rmf18m34', 'retry', 'enqueued', 'published', 1800000009350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (106, 'ntc_dd48101fqbva059v32fdhsk3', 'enqueued', 'processing', 'claimed', 1800000009554, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (107, 'ntc_dd48104req36c9j8xb5nkhcx', 'enqueued', 'processing', 'claimed', 1800000009554, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (108, 'ntc_dd481064zgrax12a3dsaj38c', 'enqueued', 'processing', 'claimed', 1800000009554, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (109, 'ntc_dd48100t9ph66j54m98dss7y', 'enqueued', 'processing', 'claimed', 1800000009554, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (110, 'cmp_dd4810c4cwdygr9724ft3qze', 'enqueued', 'processing', 'claimed', 1800000009554, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (111, 'cmp_dd4810ebsgkd0x54rmf18m34', 'enqueued', 'processing', 'claimed', 1800000009554, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (112, 'ntc_dd48101fqbva059v32fdhsk3', 'processing', 'unknown', 'provider_window_closed', 1800000009720, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (113, 'ntc_dd48104req36c9j8xb5nkhcx', 'processing', 'unknown', 'provider_window_closed', 1800000009720, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (114, 'ntc_dd481064zgrax12a3dsaj38c', 'processing', 'unknown', 'provider_window_closed', 1800000009720, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (115, 'ntc_dd48100t9ph66j54m98dss7y', 'processing', 'unknown', 'provider_window_closed', 1800000009720, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (116, 'cmp_dd4810c4cwdygr9724ft3qze', 'processing', 'unknown', 'provider_window_closed', 1800000009720, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (117, 'cmp_dd4810ebsgkd0x54rmf18m34', 'processing', 'unknown', 'provider_window_closed', 1800000009720, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (118, 'ntc_dcyz91cvsnwxe73g2xq6e101', 'sent', 'sent', 'delivered', 1800000013518, NULL, 'delivered', 'msg_3', NULL, 1800021603667);
INSERT INTO events VALUES (119, 'ntc_dcyz91cvsnwxe73g2xq6e101', 'sent', 'sent', 'delivery_delivered', 1800000013518, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (120, 'ntc_dd48104req36c9j8xb5nkhcx', 'unknown', 'sent', 'verdict_sent', 1800000013640, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (121, 'cmp_dd4810c4cwdygr9724ft3qze', 'unknown', 'sent', 'verdict_sent', 1800000013708, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (122, 'ntc_dd481064zgrax12a3dsaj38c', 'unknown', 'failed', 'verdict_not_sent', 1800000013762, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (123, 'ntc_dd4x4389p0as00q0bmfd0qpx', NULL, 'pending', 'sent_again', 1800000013923, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (124, 'ntc_dd48100t9ph66j54m98dss7y', 'unknown', 'unknown', 'sent_again', 1800000013923, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (125, 'ntc_dd4x4389p0as00q0bmfd0qpx', 'pending', 'enqueued', 'published', 1800000013983, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (126, 'ntc_dd4x4389p0as00q0bmfd0qpx', 'enqueued', 'processing', 'claimed', 1800000014091, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (127, 'ntc_dd4x4389p0as00q0bmfd0qpx', 'processing', 'sent', 'accepted', 1800000014314, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (128, 'ntc_dd4x43mcz79jmdwr89rfwnc1', 'pending', 'processing', 'claimed', 1800000014482, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (129, 'ntc_dd4x43me16mp7ehgp5hdaht3', 'pending', 'processing', 'claimed', 1800000014575, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (130, 'ntc_dd4x43hz2v83dzk57tn8tcvy', 'pending', 'processing', 'claimed', 1800000014737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (131, 'ntc_dd4x43mcz79jmdwr89rfwnc1', 'processing', 'sent', 'accepted', 1800000014779, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (132, 'ntc_dd4x43kzc47ke6dwn2szwhkw', 'pending', 'processing', 'claimed', 1800000014836, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (133, 'ntc_dd4x43g1x9e29byb3qnyrvwa', 'pending', 'processing', 'claimed', 1800000015026, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (134, 'ntc_dd4x43me16mp7ehgp5hdaht3', 'processing', 'sent', 'accepted', 1800000015002, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (135, 'ntc_dd4x43hz2v83dzk57tn8tcvy', 'processing', 'sent', 'accepted', 1800000015198, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (136, 'ntc_dd4x43yda3te4dnnxph9vkh4', 'enqueued', 'processing', 'claimed', 1800000015355, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (137, 'ntc_dd4x43xh2fttcsykjrazgysq', 'enqueued', 'processing', 'claimed', 1800000015355, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (138, 'ntc_dd4x43kzc47ke6dwn2szwhkw', 'processing', 'sent', 'accepted', 1800000015434, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (139, 'ntc_dd4x43g1x9e29byb3qnyrvwa', 'processing', 'sent', 'accepted', 1800000015661, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (140, 'ntc_dd4x43me16mp7ehgp5hdaht3', 'sent', 'sent', 'delivery_scheduled', 1800000015682, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (141, 'ntc_dd4x43hz2v83dzk57tn8tcvy', 'sent', 'sent', 'delivery_sent', 1800000015907, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (142, 'ntc_dd4x43kzc47ke6dwn2szwhkw', 'sent', 'sent', 'delayed', 1800000016103, NULL, 'delayed', 'msg_6', NULL, 1800000016097);
INSERT INTO events VALUES (143, 'ntc_dd4x43kzc47ke6dwn2szwhkw', 'sent', 'sent', 'delivery_delayed', 1800000016103, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (144, 'ntc_dd4x43yda3te4dnnxph9vkh4', 'processing', 'sent', 'accepted', 1800000016221, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (145, 'ntc_dd4x43xh2fttcsykjrazgysq', 'processing', 'sent', 'accepted', 1800000016221, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (146, 'ntc_dd4x43g1x9e29byb3qnyrvwa', 'sent', 'sent', 'delivered', 1800000016350, NULL, 'delivered', 'msg_7', NULL, 1800000016345);
INSERT INTO events VALUES (147, 'ntc_dd4x43g1x9e29byb3qnyrvwa', 'sent', 'sent', 'delivery_delivered', 1800000016350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (148, 'ntc_dd4x43zyrk5gz6q939bj3gga', 'enqueued', 'processing', 'claimed', 1800000016427, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (149, 'ntc_dd4x43s7emkzv0earbpsn0ce', 'enqueued', 'processing', 'claimed', 1800000016427, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (150, 'ntc_dd4x43yda3te4dnnxph9vkh4', 'sent', 'sent', 'delivery_failed', 1800000016638, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (151, 'ntc_dd4x43yda3te4dnnxph9vkh4', 'sent', 'sent', 'failed', 1800000016638, NULL, 'failed', 'msg_8', NULL, 1800000016632);
INSERT INTO events VALUES (152, 'ntc_dd4x43xh2fttcsykjrazgysq', 'sent', 'sent', 'delivery_suppressed', 1800000016883, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (153, 'ntc_dd4x43xh2fttcsykjrazgysq', 'sent', 'sent', 'suppressed', 1800000016883, NULL, 'suppressed', 'msg_9', NULL, 1800000016870);
INSERT INTO events VALUES (154, 'ntc_dd4x43zyrk5gz6q939bj3gga', 'processing', 'sent', 'accepted', 1800000016910, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (155, 'ntc_dd4x43s7emkzv0earbpsn0ce', 'processing', 'sent', 'accepted', 1800000016910, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (156, 'ntc_dd4x43zyrk5gz6q939bj3gga', 'sent', 'sent', 'delivery_bounced', 1800000017361, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (157, 'ntc_dd4x43zyrk5gz6q939bj3gga', 'sent', 'sent', 'permanent', 1800000017361, NULL, 'bounced', 'msg_10', NULL, 1800000017339);
INSERT INTO events VALUES (158, 'ntc_dd4x43s7emkzv0earbpsn0ce', 'sent', 'sent', 'delivery_complained', 1800000017670, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (159, 'ntc_dd4x43s7emkzv0earbpsn0ce', 'sent', 'sent', 'complained', 1800000017670, NULL, 'complained', 'msg_11', NULL, 1800000017664);
INSERT INTO events VALUES (160, 'ntc_dd4x449zw5vcz1m6t54s5bma', 'pending', 'processing', 'claimed', 1800000017966, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (161, 'ntc_dd4x449zw5vcz1m6t54s5bma', 'processing', 'suppressed', 'recipient_suppressed', 1800000018106, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (162, 'ntc_dd4x44nbvf2zkjxrtec2k83s', 'pending', 'processing', 'claimed', 1800000018594, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (163, 'ntc_dd4x44nbvf2zkjxrtec2k83s', 'processing', 'failed', 'validation_error', 1800000018779, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (164, 'ntc_dd4x44g7f010kxv65yjqc5sq', NULL, 'expired', 'window_missed', 1800000018876, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (165, 'ntc_dd4x44mnrhb89fgxpmybhgm9', 'pending', 'canceled', 'canceled_by_producer', 1800000019108, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (166, 'ntc_dd4x44vq5nn26m36pvgpf46q', NULL, 'external', 'backfilled', 1800000019216, 'old-system', NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (167, 'ntc_dd4x44va8e9qjewgcmm59q5g', NULL, 'pending', 'recorded', 1800000019411, 'backlog', NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (168, 'ntc_dd4x44va8e9qjewgcmm59q5g', 'pending', 'enqueued', 'published', 1800000379848, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (169, 'ntc_dd4x44va8e9qjewgcmm59q5g', 'enqueued', 'processing', 'claimed', 1800000379972, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (170, 'ntc_dd4x44xj9j5p5ebjgs6pfy9x', 'enqueued', 'processing', 'claimed', 1800000379972, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (171, 'ntc_dd4x44xj9j5p5ebjgs6pfy9x', 'processing', 'dead_letter', 'letter_unreadable', 1800000380062, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (172, 'ntc_dd4x44va8e9qjewgcmm59q5g', 'processing', 'sent', 'accepted', 1800000380230, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (173, 'ntc_dd4x6z310y8b4kf3wg0c32fg', 'pending', 'processing', 'claimed', 1800000380470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (174, 'ntc_dd4x6z310y8b4kf3wg0c32fg', 'processing', 'sent', 'accepted', 1800000380681, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (175, 'rpt_dd4x6z2hptvqf4hpr91s1vt0', 'enqueued', 'processing', 'claimed', 1800000381057, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (176, 'rpt_dd4x6z2hptvqf4hpr91s1vt0', 'processing', 'sent', 'accepted', 1800000381484, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (177, 'rpt_dd4x6z8msfy0s3ayxsnfqyyv', 'pending', 'processing', 'claimed', 1800000381802, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (178, 'rpt_dd4x6z8msfy0s3ayxsnfqyyv', 'processing', 'unknown', 'disconnected', 1800000382034, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (179, 'drt_dd4x6znw4rvpy7ewz1e1dmke', NULL, 'pending', 'held', 1800000382360, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (180, 'drv_dd4x6zg0kap5db1vf5qfhj3w', 'enqueued', 'processing', 'claimed', 1800000382771, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (181, 'plg_dd4x6zn6s8bct60n04zq0vdx', 'pending', 'processing', 'claimed', 1800000382798, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (182, 'drv_dd4x6zg0kap5db1vf5qfhj3w', 'processing', 'sent', 'accepted', 1800000383411, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (183, 'plg_dd4x6zn6s8bct60n04zq0vdx', 'processing', 'sent', 'accepted', 1800000383439, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (184, 'dec_dd4x6zv1k80z1te61md6n5c8', 'pending', 'processing', 'claimed', 1800000383601, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (185, 'dec_dd4x6zv1k80z1te61md6n5c8', 'processing', 'sent', 'accepted', 1800000383954, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (186, 'inv_dd4x6zzb6p1pzgf8n7gxjtxc', 'pending', 'processing', 'claimed', 1800000383968, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (187, 'inv_dd4x6zzb6p1pzgf8n7gxjtxc', 'processing', 'sent', 'accepted', 1800000384524, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (188, 'ntc_dd4x7018npg9mqws4gat2h2f', 'pending', 'processing', 'claimed', 1800000384871, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (189, 'ntc_dd4x7018npg9mqws4gat2h2f', 'processing', 'sent', 'accepted', 1800000385130, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (190, 'ntc_dd4x70aax1ccrdg26ycv6att', 'pending', 'processing', 'claimed', 1800000386045, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (191, 'ntc_dd4x70aax1ccrdg26ycv6att', 'processing', 'sent', 'accepted', 1800000386326, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (192, 'cmp_dd4x70jywv99txq1gqvt5msx', 'enqueued', 'processing', 'claimed', 1800000387470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (193, 'cmp_dd4x70gnxaq6xp0f8v6vnm0m', 'enqueued', 'processing', 'claimed', 1800000387470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (194, 'ann_dd4x70yjsaqenbav3c86afpq', 'enqueued', 'processing', 'claimed', 1800000387470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (195, 'rnw_dd4x70rh30p81j9rn6r8dsyd', 'enqueued', 'processing', 'claimed', 1800000387470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (196, 'cmp_dd4x70jywv99txq1gqvt5msx', 'processing', 'sent', 'accepted', 1800000388730, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (197, 'cmp_dd4x70gnxaq6xp0f8v6vnm0m', 'processing', 'sent', 'accepted', 1800000388730, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (198, 'ann_dd4x70yjsaqenbav3c86afpq', 'processing', 'sent', 'accepted', 1800000388730, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (199, 'rnw_dd4x70rh30p81j9rn6r8dsyd', 'processing', 'sent', 'accepted', 1800000388730, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (200, 'ann_dd4x70yjsaqenbav3c86afpq', 'sent', 'sent', 'unsubscribed', 1800000392051, NULL, 'unsubscribed', NULL, NULL, NULL);
INSERT INTO events VALUES (201, 'ann_dd4x720tf8h1ykxv3s94m6kk', 'enqueued', 'processing', 'claimed', 1800000392400, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (202, 'ann_dd4x720tf8h1ykxv3s94m6kk', 'processing', 'suppressed', 'recipient_suppressed', 1800000392748, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (203, 'ann_dd4x729cfgyz733t93v40m4v', 'pending', 'canceled', 'purged', 1800000393108, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (204, 'ntc_dd4x729tvcxnt76rr8gvp79y', 'pending', 'processing', 'claimed', 1800000393251, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (205, 'em_dd4x72dy88rrhnwgp64y9dgk', 'pending', 'processing', 'claimed', 1800000393306, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (206, 'ntc_dd4x729tvcxnt76rr8gvp79y', 'processing', 'sent', 'accepted', 1800000393380, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (207, 'plg_dd4x72cz0h1nqdyh6szf7567', 'pending', 'processing', 'claimed', 1800000393412, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (208, 'drt_dd4x72e7rq9km3qxqb074b54', NULL, 'pending', 'held', 1800000393429, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (209, 'em_dd4x72azzqht8h3veadk1cjc', 'enqueued', 'processing', 'claimed', 1800000393482, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (210, 'em_dd4x7288d57wz2y965gy01mg', 'enqueued', 'processing', 'claimed', 1800000393482, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (211, 'plg_dd4x72cz0h1nqdyh6szf7567', 'processing', 'sent', 'accepted', 1800000393549, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (212, 'inv_dd4x7294xaezye7537jgac4g', 'pending', 'processing', 'claimed', 1800000393584, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (213, 'em_dd4x72dy88rrhnwgp64y9dgk', 'processing', 'sent', 'accepted', 1800000393613, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (214, 'em_dd4x72azzqht8h3veadk1cjc', 'processing', 'sent', 'accepted', 1800000393873, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (215, 'em_dd4x7288d57wz2y965gy01mg', 'processing', 'sent', 'accepted', 1800000393873, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (216, 'drv_dd4x72fs5vw1ddryff8ytkkg', 'enqueued', 'processing', 'claimed', 1800000394104, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (217, 'inv_dd4x7294xaezye7537jgac4g', 'processing', 'sent', 'accepted', 1800000394117, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (218, 'drv_dd4x72fs5vw1ddryff8ytkkg', 'processing', 'sent', 'accepted', 1800000394439, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (219, 'rnw_dd4x729g23165tc1qdn3sy8y', 'enqueued', 'processing', 'claimed', 1800000394826, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (220, 'rnw_dd4x729g23165tc1qdn3sy8y', 'processing', 'sent', 'accepted', 1800000395678, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (221, 'ntc_dd4x73416zdw7nqkj6m30hwz', 'pending', 'processing', 'claimed', 1800000396194, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (222, 'em_dd4x733g7sn0745k9bmgf6e8', 'pending', 'processing', 'claimed', 1800000396315, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (223, 'ntc_dd4x73416zdw7nqkj6m30hwz', 'processing', 'sent', 'accepted', 1800000396335, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (224, 'drt_dd4x737w1jtzyj0e80eck30d', NULL, 'pending', 'held', 1800000396526, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (225, 'plg_dd4x731vww573jw4b16gr3dg', 'pending', 'processing', 'claimed', 1800000396508, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (226, 'em_dd4x73104g7hvy8m14cvz242', 'enqueued', 'processing', 'claimed', 1800000396542, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (227, 'em_dd4x731tv9js6tkyz45k8wny', 'enqueued', 'processing', 'claimed', 1800000396542, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (228, 'em_dd4x733g7sn0745k9bmgf6e8', 'processing', 'sent', 'accepted', 1800000396753, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (229, 'inv_dd4x733zbdth28f36m74z2ww', 'pending', 'processing', 'claimed', 1800000396798, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (230, 'plg_dd4x731vww573jw4b16gr3dg', 'processing', 'sent', 'accepted', 1800000396862, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (231, 'em_dd4x73104g7hvy8m14cvz242', 'processing', 'sent', 'accepted', 1800000397069, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (232, 'em_dd4x731tv9js6tkyz45k8wny', 'processing', 'sent', 'accepted', 1800000397069, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (233, 'inv_dd4x733zbdth28f36m74z2ww', 'processing', 'sent', 'accepted', 1800000397381, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (234, 'drv_dd4x730ar5wr606whf994c73', 'enqueued', 'processing', 'claimed', 1800000397407, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (235, 'drv_dd4x730ar5wr606whf994c73', 'processing', 'sent', 'accepted', 1800000397661, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (236, 'rnw_dd4x7354jf8er6z8y3xevamz', 'enqueued', 'processing', 'claimed', 1800000398029, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (237, 'rnw_dd4x7354jf8er6z8y3xevamz', 'processing', 'sent', 'accepted', 1800000398762, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (238, 'ntc_dd4x73hx0txhy0p37s2vaa34', 'pending', 'processing', 'claimed', 1800000398958, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (239, 'em_dd4x73k5d9xy75s3gmzm1ah0', 'pending', 'processing', 'claimed', 1800000399078, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (240, 'ntc_dd4x73hx0txhy0p37s2vaa34', 'processing', 'sent', 'accepted', 1800000399196, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (241, 'em_dd4x73zj76yjb9n08gpf285e', 'enqueued', 'processing', 'claimed', 1800000399310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (242, 'em_dd4x73vbyn21c37w77nay0vn', 'enqueued', 'processing', 'claimed', 1800000399310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (243, 'plg_dd4x73rf9pvfhc7pxa4qz617', 'enqueued', 'processing', 'claimed', 1800000399346, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (244, 'drt_dd4x73vq0rr0jkdzhzd86h5t', NULL, 'pending', 'held', 1800000399363, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (245, 'em_dd4x73k5d9xy75s3gmzm1ah0', 'processing', 'sent', 'accepted', 1800000399506, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (246, 'inv_dd4x73te0w8s8c2xem4tec4x', 'enqueued', 'processing', 'claimed', 1800000399742, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (247, 'em_dd4x73zj76yjb9n08gpf285e', 'processing', 'sent', 'accepted', 1800000399790, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (248, 'em_dd4x73vbyn21c37w77nay0vn', 'processing', 'sent', 'accepted', 1800000399790, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (249, 'plg_dd4x73rf9pvfhc7pxa4qz617', 'processing', 'sent', 'accepted', 1800000399857, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (250, 'drv_dd4x73v25brbytbpbtmrcpg3', 'enqueued', 'processing', 'claimed', 1800000400117, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (251, 'inv_dd4x73te0w8s8c2xem4tec4x', 'processing', 'sent', 'accepted', 1800000400118, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (252, 'drv_dd4x73v25brbytbpbtmrcpg3', 'processing', 'sent', 'accepted', 1800000400461, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (253, 'rnw_dd4x73swx99pxg3qc11qvs4j', 'enqueued', 'processing', 'claimed', 1800000400833, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (254, 'rnw_dd4x73swx99pxg3qc11qvs4j', 'processing', 'sent', 'accepted', 1800000401314, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (255, 'plg_dd4x74csgkmgbgb61yzqapax', 'enqueued', 'processing', 'claimed', 1800000402008, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (256, 'plg_dd4x74csgkmgbgb61yzqapax', 'processing', 'sent', 'accepted', 1800000402266, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (257, 'em_dd4x74mwa2rseev1nrz4f3g0', 'enqueued', 'processing', 'claimed', 1800000402393, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (258, 'em_dd4x74mqt6naxgmmkc3tmdbv', 'enqueued', 'processing', 'claimed', 1800000402393, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (259, 'em_dd4x74qbatex448k77d35hpn', 'pending', 'processing', 'claimed', 1800000402529, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (260, 'em_dd4x74mwa2rseev1nrz4f3g0', 'processing', 'sent', 'accepted', 1800000402576, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (261, 'em_dd4x74mqt6naxgmmkc3tmdbv', 'processing', 'sent', 'accepted', 1800000402576, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (262, 'em_dd4x74nqz2md23b6s3wgbwst', 'pending', 'processing', 'claimed', 1800000402710, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (263, 'em_dd4x74j91p919r7aqntxtqk7', 'enqueued', 'processing', 'claimed', 1800000402749, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (264, 'em_dd4x74qb31e04ez5hhcvkhct', 'enqueued', 'processing', 'claimed', 1800000402749, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (265, 'ntc_dd4x74n3j3j9yvkqrwnpxegc', 'pending', 'processing', 'claimed', 1800000402778, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (266, 'ntc_dd4x74kcxdfwvcdfm8fmcbvy', NULL, 'pending', 'recorded', 1800000402890, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (267, 'ntc_dd4x74kcxdfwvcdfm8fmcbvy', 'pending', 'processing', 'claimed', 1800000402937, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (268, 'em_dd4x74qbatex448k77d35hpn', 'processing', 'sent', 'accepted', 1800000402909, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (269, 'rpx_dd4x74hhf3pt8nm06gq0xcmb', NULL, 'pending', 'recorded', 1800000402961, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (270, 'rpx_dd3kt63gyppckfq73gwzvppc', 'dead_letter', 'canceled', 'replaced_by_copy', 1800000402961, NULL, NULL, NULL, 'pending', 1800000402961);
INSERT INTO events VALUES (271, 'rpx_dd4x74hhf3pt8nm06gq0xcmb', 'pending', 'processing', 'claimed', 1800000403120, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (272, 'em_dd4x74nqz2md23b6s3wgbwst', 'processing', 'sent', 'accepted', 1800000403193, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (273, 'ntc_dd4x74n3j3j9yvkqrwnpxegc', 'processing', 'sent', 'accepted', 1800000403392, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (274, 'em_dd4x74j91p919r7aqntxtqk7', 'processing', 'sent', 'accepted', 1800000403542, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (275, 'em_dd4x74qb31e04ez5hhcvkhct', 'processing', 'sent', 'accepted', 1800000403542, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (276, 'ntc_dd4x74kcxdfwvcdfm8fmcbvy', 'processing', 'sent', 'accepted', 1800000403805, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (277, 'rpx_dd4x74hhf3pt8nm06gq0xcmb', 'processing', 'sent', 'accepted', 1800000404050, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (278, 'em_dd4x73k5d9xy75s3gmzm1ah0', 'sent', 'sent', 'delivered', 1800000404171, NULL, 'delivered', 'msg_14', NULL, 1800000404169);
INSERT INTO events VALUES (279, 'em_dd4x73k5d9xy75s3gmzm1ah0', 'sent', 'sent', 'delivery_delivered', 1800000404171, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (280, 'em_dd4x733g7sn0745k9bmgf6e8', 'sent', 'sent', 'clicked', 1800000404258, NULL, 'clicked', 'msg_15', NULL, 1800000404249);
INSERT INTO events VALUES (281, 'em_dd4x733g7sn0745k9bmgf6e8', 'sent', 'sent', 'delivery_delivered', 1800000404258, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (282, 'rnw_dd4x7354jf8er6z8y3xevamz', 'sent', 'sent', 'clicked', 1800000404338, NULL, 'clicked', 'msg_16', NULL, 1800000404324);
INSERT INTO events VALUES (283, 'rnw_dd4x7354jf8er6z8y3xevamz', 'sent', 'sent', 'delivery_delivered', 1800000404338, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (284, 'rpt_dd4x75632nxentwjjnjx2art', 'enqueued', 'processing', 'claimed', 1800000404571, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (285, 'rpt_dd4x75632nxentwjjnjx2art', 'processing', 'unknown', 'disconnected', 1800000404942, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (286, 'rpt_dd4x75b9n1g5e7bt28yypsa9', 'enqueued', 'processing', 'claimed', 1800000405521, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (287, 'rpt_dd4x75b9n1g5e7bt28yypsa9', 'processing', 'unknown', 'disconnected', 1800000405990, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (288, 'rpt_dd4x75nkpr58dmy8gtb9y7pb', 'enqueued', 'processing', 'claimed', 1800000406393, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (289, 'rpt_dd4x75nkpr58dmy8gtb9y7pb', 'processing', 'unknown', 'disconnected', 1800000406606, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (290, 'rpt_dd4x75tve2abd20kekfmxwek', NULL, 'pending', 'sent_again', 1800000407031, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (291, 'rpt_dd4x75632nxentwjjnjx2art', 'unknown', 'unknown', 'sent_again', 1800000407031, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (292, 'rpt_dd4x75tve2abd20kekfmxwek', 'pending', 'enqueued', 'published', 1800000407046, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (293, 'rpt_dd4x75tve2abd20kekfmxwek', 'enqueued', 'processing', 'claimed', 1800000407150, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (294, 'rpt_dd4x75tve2abd20kekfmxwek', 'processing', 'unknown', 'disconnected', 1800000407317, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (295, 'rpt_dd4x75vgpg485waknpjw2t16', NULL, 'pending', 'sent_again', 1800000407618, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (296, 'rpt_dd4x75tve2abd20kekfmxwek', 'unknown', 'unknown', 'sent_again', 1800000407618, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (297, 'rpt_dd4x75vgpg485waknpjw2t16', 'pending', 'enqueued', 'published', 1800000407667, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (298, 'rpt_dd4x75vgpg485waknpjw2t16', 'enqueued', 'processing', 'claimed', 1800000407774, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (299, 'rpt_dd4x75vgpg485waknpjw2t16', 'processing', 'sent', 'accepted', 1800000408093, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (300, 'rpt_dd4x7637xegvgzjr6z05gy82', NULL, 'pending', 'sent_again', 1800000408557, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (301, 'rpt_dd4x75b9n1g5e7bt28yypsa9', 'unknown', 'unknown', 'sent_again', 1800000408557, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (302, 'rpt_dd4x7637xegvgzjr6z05gy82', 'pending', 'enqueued', 'published', 1800000408591, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (303, 'rpt_dd4x7637xegvgzjr6z05gy82', 'enqueued', 'processing', 'claimed', 1800000408698, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (304, 'rpt_dd4x7637xegvgzjr6z05gy82', 'processing', 'failed', 'validation_error', 1800000409475, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (305, 'rpx_dd4x76cphrk6mp45hrnc9ybq', NULL, 'pending', 'recorded', 1800000409864, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (306, 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'dead_letter', 'canceled', 'replaced_by_copy', 1800000409864, NULL, NULL, NULL, 'pending', 1800000409864);
INSERT INTO events VALUES (307, 'rpx_dd4x76cphrk6mp45hrnc9ybq', 'pending', 'processing', 'claimed', 1800000409917, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (308, 'rpx_dd4x76cphrk6mp45hrnc9ybq', 'processing', 'failed', 'validation_error', 1800000410173, NULL, NULL, NULL, 'failed', NULL);
INSERT INTO events VALUES (309, 'rpx_dd4x76qjgp10tajm114c5rdh', NULL, 'pending', 'recorded', 1800000410265, NULL, NULL, NULL, NULL, 1800000410265);
INSERT INTO events VALUES (310, 'rpx_dd4x76qjgp10tajm114c5rdh', 'pending', 'processing', 'claimed', 1800000410291, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (311, 'rpx_dd4x76qjgp10tajm114c5rdh', 'processing', 'sent', 'accepted', 1800000410347, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (312, 'rpx_dd4x76hd0wfz9rydma09wmcz', 'pending', 'processing', 'claimed', 1800000410506, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (313, 'rpx_dd4x76hd0wfz9rydma09wmcz', 'processing', 'sent', 'accepted', 1800000410603, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (314, 'rpx_dd4x76j2x4dtmnhnhms1qdkm', 'pending', 'processing', 'claimed', 1800000410709, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (315, 'rpx_dd4x76j2x4dtmnhnhms1qdkm', 'processing', 'sent', 'accepted', 1800000410874, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (316, 'rpx_dd4x76tdj6bkgnfhase96cyw', 'pending', 'suppressed', 'recipient_limit', 1800000411013, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (317, 'rpx_dd4x76rpge7y9n4yra3csr6w', 'pending', 'processing', 'claimed', 1800000411105, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (318, 'rpx_dd4x76rpge7y9n4yra3csr6w', 'processing', 'sent', 'accepted', 1800000411185, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (319, 'em_dd4x76zc537ja3z9s72s7maa', 'pending', 'processing', 'claimed', 1800000411343, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (320, 'em_dd4x76zc537ja3z9s72s7maa', 'processing', 'sent', 'accepted', 1800000411430, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (321, 'em_dd4x76rbwdtmsemc8yqe0xyx', 'pending', 'processing', 'claimed', 1800000411517, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (322, 'em_dd4x76rbwdtmsemc8yqe0xyx', 'processing', 'sent', 'accepted', 1800000411682, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (323, 'em_dd4x76zprjgbjze74hyhtvqh', 'pending', 'retry', 'app_limit', 1800000411787, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (324, 'ntc_dd4x76z8qktfp3dyfrm003jy', 'pending', 'retry', 'app_limit', 1800000411827, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (325, 'ntc_dd4x76r5ke5wyvvc6xafppac', 'pending', 'processing', 'claimed', 1800000411898, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (326, 'ntc_dd4x76r5ke5wyvvc6xafppac', 'processing', 'sent', 'accepted', 1800000411936, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (327, 'ntc_dd4x76r5ke5wyvvc6xafppac', 'sent', 'sent', 'delivered', 1800000412058, NULL, 'delivered', 'msg_17', NULL, 1800000411937);
INSERT INTO events VALUES (328, 'ntc_dd4x76r5ke5wyvvc6xafppac', 'sent', 'sent', 'delivery_delivered', 1800000412058, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (329, 'cmp_dd4x7713v8zh9hd0p5ma9esv', 'pending', 'canceled', 'purged', 1800000412153, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (330, 'cmp_dd4x7713v8zh9hd0p5ma9esv', 'canceled', 'retry', 'retried_by_operator', 1800000412267, NULL, NULL, NULL, NULL, 1800000412267);
INSERT INTO events VALUES (331, 'rpt_dd4x773nbrj77ah1stha6zj0', 'pending', 'processing', 'claimed', 1800000412454, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (332, 'drt_dd4x6znw4rvpy7ewz1e1dmke', 'pending', 'enqueued', 'published', 1800000412642, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (333, 'drt_dd4x6znw4rvpy7ewz1e1dmke', 'enqueued', 'processing', 'claimed', 1800000412694, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (334, 'rpt_dd4x773nbrj77ah1stha6zj0', 'processing', 'unknown', 'disconnected', 1800000412695, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (335, 'drt_dd4x6znw4rvpy7ewz1e1dmke', 'processing', 'retry', 'held', 1800000412760, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (336, 'ntc_dd4x77cqzph9p8d2v0w6fadj', 'pending', 'processing', 'claimed', 1800000413407, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (337, 'ntc_dd4x77cqzph9p8d2v0w6fadj', 'processing', 'sent', 'accepted', 1800000413726, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (338, 'ntc_dd4x77cqzph9p8d2v0w6fadj', 'sent', 'sent', 'delivery_bounced', 1800000413886, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (339, 'ntc_dd4x77cqzph9p8d2v0w6fadj', 'sent', 'sent', 'permanent', 1800000413886, NULL, 'bounced', 'msg_18', NULL, 1800000413877);
INSERT INTO events VALUES (340, 'ntc_dd4x77mh1v81n7vjkvhgw9bv', NULL, 'pending', 'recorded', 1800000414034, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (341, 'ntc_dd4x77mh1v81n7vjkvhgw9bv', 'pending', 'processing', 'claimed', 1800000414129, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (342, 'ntc_dd4x77mh1v81n7vjkvhgw9bv', 'processing', 'sent', 'accepted', 1800000414705, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (343, 'ntc_dd4x77gp2cget7q0w4eyj14q', 'pending', 'processing', 'claimed', 1800000414977, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (344, 'ntc_dd4x77gp2cget7q0w4eyj14q', 'processing', 'sent', 'accepted', 1800000415168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (345, 'ntc_dd4x77gp2cget7q0w4eyj14q', 'sent', 'sent', 'delivery_bounced', 1800000415322, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (346, 'ntc_dd4x77gp2cget7q0w4eyj14q', 'sent', 'sent', 'permanent', 1800000415322, NULL, 'bounced', 'msg_19', NULL, 1800000415318);
INSERT INTO events VALUES (347, 'ntc_dd4x77yt0wh3kmmm3q9vnzts', 'pending', 'processing', 'claimed', 1800000415603, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (348, 'ntc_dd4x77yt0wh3kmmm3q9vnzts', 'processing', 'sent', 'accepted', 1800000415842, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (349, 'ntc_dd4x77yt0wh3kmmm3q9vnzts', 'sent', 'sent', 'delivery_bounced', 1800000416055, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (350, 'ntc_dd4x77yt0wh3kmmm3q9vnzts', 'sent', 'sent', 'permanent', 1800000416055, NULL, 'bounced', 'msg_20', NULL, 1800000416043);
INSERT INTO events VALUES (351, 'ntc_dd4x787f6sfmqg9c40kc4wcc', 'pending', 'processing', 'claimed', 1800000416279, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (352, 'ntc_dd4x787f6sfmqg9c40kc4wcc', 'processing', 'sent', 'accepted', 1800000416424, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (353, 'ntc_dd4x787f6sfmqg9c40kc4wcc', 'sent', 'sent', 'delivery_bounced', 1800000416641, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (354, 'ntc_dd4x787f6sfmqg9c40kc4wcc', 'sent', 'sent', 'permanent', 1800000416641, NULL, 'bounced', 'msg_21', NULL, 1800000416622);
INSERT INTO events VALUES (355, 'ntc_dd4x78077bf9a918b033ve5b', 'pending', 'processing', 'claimed', 1800000416864, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (356, 'ntc_dd4x78077bf9a918b033ve5b', 'processing', 'sent', 'accepted', 1800000417163, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (357, 'ntc_dd4x78077bf9a918b033ve5b', 'sent', 'sent', 'delivery_bounced', 1800000417336, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (358, 'ntc_dd4x78077bf9a918b033ve5b', 'sent', 'sent', 'permanent', 1800000417336, NULL, 'bounced', 'msg_22', NULL, 1800000417334);
INSERT INTO events VALUES (359, 'ntc_dd4x78csbznfd73ne06c4j5b', 'pending', 'processing', 'claimed', 1800000417593, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (360, 'ntc_dd4x78csbznfd73ne06c4j5b', 'processing', 'sent', 'accepted', 1800000417737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (361, 'ntc_dd4x78csbznfd73ne06c4j5b', 'sent', 'sent', 'delivery_bounced', 1800000417916, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (362, 'ntc_dd4x78csbznfd73ne06c4j5b', 'sent', 'sent', 'permanent', 1800000417916, NULL, 'bounced', 'msg_23', NULL, 1800000417904);
INSERT INTO events VALUES (363, 'ntc_dd4x78heqcdnqyqjry1h74ac', 'pending', 'processing', 'claimed', 1800000418214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (364, 'ntc_dd4x78heqcdnqyqjry1h74ac', 'processing', 'sent', 'accepted', 1800000418306, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (365, 'ntc_dd4x78heqcdnqyqjry1h74ac', 'sent', 'sent', 'delivery_bounced', 1800000418451, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (366, 'ntc_dd4x78heqcdnqyqjry1h74ac', 'sent', 'sent', 'permanent', 1800000418451, NULL, 'bounced', 'msg_24', NULL, 1800000418449);
INSERT INTO events VALUES (367, 'ntc_dd4x78pc617gdcmf0dyba2a7', 'pending', 'processing', 'claimed', 1800000418635, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (368, 'ntc_dd4x78pc617gdcmf0dyba2a7', 'processing', 'sent', 'accepted', 1800000418842, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (369, 'ntc_dd4x78pc617gdcmf0dyba2a7', 'sent', 'sent', 'delivery_bounced', 1800000418982, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (370, 'ntc_dd4x78pc617gdcmf0dyba2a7', 'sent', 'sent', 'permanent', 1800000418982, NULL, 'bounced', 'msg_25', NULL, 1800000418976);
INSERT INTO events VALUES (371, 'ntc_dd4x78xaysmzj5bcmewwzc2a', 'pending', 'processing', 'claimed', 1800000419157, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (372, 'ntc_dd4x78xaysmzj5bcmewwzc2a', 'processing', 'sent', 'accepted', 1800000419252, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (373, 'ntc_dd4x78xaysmzj5bcmewwzc2a', 'sent', 'sent', 'delivery_bounced', 1800000419391, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (374, 'ntc_dd4x78xaysmzj5bcmewwzc2a', 'sent', 'sent', 'permanent', 1800000419391, NULL, 'bounced', 'msg_26', NULL, 1800000419389);
INSERT INTO events VALUES (375, 'ntc_dd4x78y29qk1t45f2n2nhewc', 'pending', 'processing', 'claimed', 1800000419510, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (376, 'ntc_dd4x78y29qk1t45f2n2nhewc', 'processing', 'sent', 'accepted', 1800000419562, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (377, 'ntc_dd4x78y29qk1t45f2n2nhewc', 'sent', 'sent', 'delivery_bounced', 1800000419698, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (378, 'ntc_dd4x78y29qk1t45f2n2nhewc', 'sent', 'sent', 'permanent', 1800000419698, NULL, 'bounced', 'msg_27', NULL, 1800000419693);
INSERT INTO events VALUES (379, 'ntc_dd4x78t6e2gcy1m4v5ssza0y', 'pending', 'processing', 'claimed', 1800000419825, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (380, 'ntc_dd4x78t6e2gcy1m4v5ssza0y', 'processing', 'sent', 'accepted', 1800000419916, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (381, 'ntc_dd4x78t6e2gcy1m4v5ssza0y', 'sent', 'sent', 'delivery_bounced', 1800000420010, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (382, 'ntc_dd4x78t6e2gcy1m4v5ssza0y', 'sent', 'sent', 'permanent', 1800000420010, NULL, 'bounced', 'msg_28', NULL, 1800000420005);
INSERT INTO events VALUES (383, 'ntc_dd4x790jqb8tjwxjenjt8fhv', 'pending', 'processing', 'claimed', 1800000420134, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (384, 'ntc_dd4x790jqb8tjwxjenjt8fhv', 'processing', 'sent', 'accepted', 1800000420209, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (385, 'ntc_dd4x790jqb8tjwxjenjt8fhv', 'sent', 'sent', 'delivery_bounced', 1800000420331, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (386, 'ntc_dd4x790jqb8tjwxjenjt8fhv', 'sent', 'sent', 'permanent', 1800000420331, NULL, 'bounced', 'msg_29', NULL, 1800000420326);
INSERT INTO events VALUES (387, 'ntc_dd4x7975r1n1dqgjntbczfcj', 'pending', 'processing', 'claimed', 1800000420422, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (388, 'ntc_dd4x7975r1n1dqgjntbczfcj', 'processing', 'sent', 'accepted', 1800000420585, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (389, 'ntc_dd4x7975r1n1dqgjntbczfcj', 'sent', 'sent', 'delivery_bounced', 1800000420724, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (390, 'ntc_dd4x7975r1n1dqgjntbczfcj', 'sent', 'sent', 'permanent', 1800000420724, NULL, 'bounced', 'msg_30', NULL, 1800000420721);
INSERT INTO events VALUES (391, 'plg_dd4x790sjpkyq8gdtz2x0ajj', 'pending', 'processing', 'claimed', 1800000420913, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (392, 'plg_dd4x790sjpkyq8gdtz2x0ajj', 'processing', 'sent', 'accepted', 1800000421029, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (393, 'plg_dd4x790sjpkyq8gdtz2x0ajj', 'sent', 'sent', 'delayed', 1800000421138, NULL, 'delayed', 'msg_31', NULL, 1800000421133);
INSERT INTO events VALUES (394, 'plg_dd4x790sjpkyq8gdtz2x0ajj', 'sent', 'sent', 'delivery_delayed', 1800000421138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (395, 'plg_dd4x79bx0c4s4gq7kbqg1c1n', 'enqueued', 'processing', 'claimed', 1800000421230, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (396, 'plg_dd4x79bx0c4s4gq7kbqg1c1n', 'processing', 'sent', 'accepted', 1800000422993, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (397, 'plg_dd4x79bx0c4s4gq7kbqg1c1n', 'sent', 'sent', 'delayed', 1800000423087, NULL, 'delayed', 'msg_32', NULL, 1800000423085);
INSERT INTO events VALUES (398, 'plg_dd4x79bx0c4s4gq7kbqg1c1n', 'sent', 'sent', 'delivery_delayed', 1800000423087, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (399, 'plg_dd4x79ta22gr3vhktbwyss97', 'pending', 'processing', 'claimed', 1800000423206, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (400, 'plg_dd4x79ta22gr3vhktbwyss97', 'processing', 'sent', 'accepted', 1800000424994, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (401, 'plg_dd4x79ta22gr3vhktbwyss97', 'sent', 'sent', 'delayed', 1800000425071, NULL, 'delayed', 'msg_33', NULL, 1800000425065);
INSERT INTO events VALUES (402, 'plg_dd4x79ta22gr3vhktbwyss97', 'sent', 'sent', 'delivery_delayed', 1800000425071, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (403, 'ntc_dd4x7a9g9mv1jqe56mts1h5y', 'pending', 'pending', 'committed', 1799999765101, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (404, 'ntc_dd4x7a9g9mv1jqe56mts1h5y', 'pending', 'pending', 'handed_over_late', 1800000425110, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (405, 'ntc_dd4x7a9g9mv1jqe56mts1h5y', 'pending', 'processing', 'claimed', 1800000425173, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (406, 'ntc_dd4x7a9g9mv1jqe56mts1h5y', 'processing', 'sent', 'accepted', 1800000425233, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (407, 'ntc_dd4x7adw8tn4mxxmwsx6ct6m', 'pending', 'pending', 'reply_to_left_out', 1800000425350, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (408, 'ntc_dd4x7adw8tn4mxxmwsx6ct6m', 'pending', 'processing', 'claimed', 1800000425385, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (409, 'ntc_dd4x7adw8tn4mxxmwsx6ct6m', 'processing', 'sent', 'accepted', 1800000425602, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (410, 'drt_dd4x72e7rq9km3qxqb074b54', 'pending', 'enqueued', 'published', 1800000605830, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (411, 'drt_dd4x737w1jtzyj0e80eck30d', 'pending', 'enqueued', 'published', 1800000605830, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (412, 'drt_dd4x73vq0rr0jkdzhzd86h5t', 'pending', 'enqueued', 'published', 1800000605830, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (413, 'drt_dd4x72e7rq9km3qxqb074b54', 'enqueued', 'processing', 'claimed', 1800000605932, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (414, 'drt_dd4x737w1jtzyj0e80eck30d', 'enqueued', 'processing', 'claimed', 1800000605932, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (415, 'drt_dd4x73vq0rr0jkdzhzd86h5t', 'enqueued', 'processing', 'claimed', 1800000605932, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (416, 'drt_dd4x72e7rq9km3qxqb074b54', 'processing', 'retry', 'held', 1800000606065, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (417, 'drt_dd4x737w1jtzyj0e80eck30d', 'processing', 'retry', 'held', 1800000606065, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (418, 'drt_dd4x73vq0rr0jkdzhzd86h5t', 'processing', 'retry', 'held', 1800000606065, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (419, 'rpx_dd4x8qnthddrd23vyzh5wpcz', NULL, 'expired', 'window_missed', 1800000606174, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (420, 'rpx_dd4x8qp6dd6sv2qf8c1tycs7', NULL, 'expired', 'window_missed', 1800000606174, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (421, 'rpx_dd4x8qhb8efhx8esfv7sxqs6', NULL, 'expired', 'window_missed', 1800000606174, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (422, 'ntc_dd4xam6aqqe0sfm700vkqkw4', 'enqueued', 'processing', 'claimed', 1800000848844, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (423, 'ntc_dd4xam6aqqe0sfm700vkqkw4', 'processing', 'failed', 'recipient_unknown', 1800000849127, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (424, 'ntc_dd4xamf58xbbenmgwhp1fwrt', 'enqueued', 'processing', 'claimed', 1800000849377, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (425, 'ntc_dd4xamf58xbbenmgwhp1fwrt', 'processing', 'failed', 'refused_by_server', 1800000849623, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (426, 'ntc_dd4xand7x33kszr3tcnvntvd', 'pending', 'processing', 'claimed', 1800000853394, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (427, 'ntc_dd4xand7x33kszr3tcnvntvd', 'processing', 'failed', 'invalid_parameter', 1800000853788, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (428, 'ntc_dd4xapacr2wz36q2mgrn1jw3', 'pending', 'processing', 'claimed', 1800000857370, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (429, 'ntc_dd4xapacr2wz36q2mgrn1jw3', 'processing', 'sent', 'accepted', 1800000857712, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (430, 'rpt_dd4xapjvek7g7kv2z9xn7m6n', NULL, 'expired', 'window_missed', 1800000858031, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (431, 'rpt_dd4xapqsx7r595br2jrj4bpk', 'enqueued', 'processing', 'claimed', 1800001098524, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (432, 'rpt_dd4xaphe4kkm1gsk2sa0gyyd', 'enqueued', 'processing', 'claimed', 1800001098524, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (433, 'rpt_dd4xapqsx7r595br2jrj4bpk', 'processing', 'expired', 'window_missed', 1800001099147, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (434, 'rpt_dd4xaphe4kkm1gsk2sa0gyyd', 'processing', 'expired', 'window_missed', 1800001099147, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (435, 'rpt_dd4xe05vq8vw1w4vrhpx5x83', 'enqueued', 'processing', 'claimed', 1800001280997, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (436, 'rpt_dd4xe05vq8vw1w4vrhpx5x83', 'processing', 'sent', 'accepted', 1800001281085, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (437, 'ntc_dd4xe0aekpafmyq2hxm5kpwb', 'pending', 'processing', 'claimed', 1800001281280, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (438, 'ntc_dd4xe0aekpafmyq2hxm5kpwb', 'processing', 'failed', 'domain_not_verified', 1800001281356, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (439, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'pending', 'processing', 'claimed', 1800001764100, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (440, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'processing', 'retry', 'paused', 1800001764356, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (441, 'ntc_dd4xs94qnt764k7d7t3p8kj6', 'enqueued', 'processing', 'claimed', 1800002724655, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (442, 'ntc_dd4xs94qnt764k7d7t3p8kj6', 'processing', 'failed', 'validation_error', 1800002724785, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (443, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'retry', 'retry', 'pause_lifted', 1800002724811, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (444, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'retry', 'processing', 'claimed', 1800002724978, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (445, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'processing', 'retry', 'quota_backlog', 1800002725037, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (446, 'ntc_dd4xfdwznprxsr6c6qb7b7cd', 'enqueued', 'processing', 'claimed', 1800002725197, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (447, 'ntc_dd4xfdveqkdzgzzgqmxap2h3', 'enqueued', 'processing', 'claimed', 1800002725197, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (448, 'ntc_dd4xfdt1vjnmgrbdvenk44h2', 'enqueued', 'processing', 'claimed', 1800002725197, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (449, 'ntc_dd4xfdwznprxsr6c6qb7b7cd', 'processing', 'retry', 'quota_backlog', 1800002725434, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (450, 'ntc_dd4xfdveqkdzgzzgqmxap2h3', 'processing', 'retry', 'quota_backlog', 1800002725434, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (451, 'ntc_dd4xfdt1vjnmgrbdvenk44h2', 'processing', 'retry', 'quota_backlog', 1800002725434, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (452, 'inv_dd4xs9z7staapm16wgxn3dwf', 'enqueued', 'processing', 'claimed', 1800002728288, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (453, 'inv_dd4xs9z7staapm16wgxn3dwf', 'processing', 'retry', 'paused', 1800002728448, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (454, 'ntc_dd4xfdwznprxsr6c6qb7b7cd', 'retry', 'retry', 'released', 1800006328976, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (455, 'ntc_dd4xfdveqkdzgzzgqmxap2h3', 'retry', 'retry', 'released', 1800006328976, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (456, 'ntc_dd4xfdt1vjnmgrbdvenk44h2', 'retry', 'retry', 'released', 1800006328976, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (457, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'retry', 'retry', 'released', 1800006328976, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (458, 'ntc_dd4xfdwznprxsr6c6qb7b7cd', 'retry', 'enqueued', 'published', 1800006329141, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (459, 'ntc_dd4xfdveqkdzgzzgqmxap2h3', 'retry', 'enqueued', 'published', 1800006329141, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (460, 'ntc_dd4xfdt1vjnmgrbdvenk44h2', 'retry', 'enqueued', 'published', 1800006329141, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (461, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'retry', 'enqueued', 'published', 1800006329141, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (462, 'ntc_dd4xfdwznprxsr6c6qb7b7cd', 'enqueued', 'processing', 'claimed', 1800006329214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (463, 'ntc_dd4xfdveqkdzgzzgqmxap2h3', 'enqueued', 'processing', 'claimed', 1800006329214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (464, 'ntc_dd4xfdt1vjnmgrbdvenk44h2', 'enqueued', 'processing', 'claimed', 1800006329214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (465, 'ntc_dd4xhs426tg93h6trkr1hb6h', 'enqueued', 'processing', 'claimed', 1800006329214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (466, 'ntc_dd4xsa2ervfy6r024mxk4r3b', 'enqueued', 'processing', 'claimed', 1800006329214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (467, 'cmp_dd4xsa0zzx2jtdkhbxtpz24t', 'enqueued', 'processing', 'claimed', 1800006329214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (468, 'cmp_dd4xsa0rg1jjqr8e0gxzqyev', 'enqueued', 'processing', 'claimed', 1800006329214, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (469, 'ntc_dd4ynf0fwxszwgagtc0ytpjj', 'pending', 'processing', 'claimed', 1800006332104, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (470, 'ntc_dd4ynf6yb4eqdgg2jabe7wwe', 'pending', 'processing', 'claimed', 1800006332230, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (471, 'ntc_dd4ynf0fwxszwgagtc0ytpjj', 'processing', 'retry', 'disconnected', 1800006332315, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (472, 'ntc_dd4ynf6yb4eqdgg2jabe7wwe', 'processing', 'retry', 'security_error', 1800006332564, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (473, 'em_dd4ynf23pxv0jbs8jk8vngq6', 'pending', 'processing', 'claimed', 1800006332806, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (474, 'em_dd4ynf23pxv0jbs8jk8vngq6', 'processing', 'retry', 'internal_server_error', 1800006332978, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (475, 'rpt_dd4ynf9me88nkkddnsne3qj6', 'pending', 'processing', 'claimed', 1800006333130, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (476, 'rpt_dd4ynf9me88nkkddnsne3qj6', 'processing', 'retry', 'paused', 1800006333299, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (477, 'rpt_dd4yra2nd5dxc91tkb89w3dh', NULL, 'pending', 'sent_again', 1800006696119, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (478, 'rpt_dd4x75nkpr58dmy8gtb9y7pb', 'unknown', 'unknown', 'sent_again', 1800006696119, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (479, 'rpx_dd4yra7ya8yf4aqm2ny4xgyw', NULL, 'pending', 'recorded', 1800006696179, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (480, 'rpx_dd3kt6fxs1v8w53vz36etx80', 'dead_letter', 'canceled', 'replaced_by_copy', 1800006696179, NULL, NULL, NULL, 'pending', 1800006696179);
INSERT INTO events VALUES (481, 'ntc_dd4yra4yr9znf16qtzb7ahe3', 'enqueued', 'processing', 'claimed', 1800006696574, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (482, 'ntc_dd4yrbf84bq4s6brvjs08c3p', 'pending', 'processing', 'claimed', 1800006701227, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (483, 'ntc_dd4yrc4fxnaepahyw3ksxvkt', 'pending', 'processing', 'claimed', 1800006705078, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (484, 'ntc_dd4yrc4fxnaepahyw3ksxvkt', 'processing', 'retry', 'deferred_by_server', 1800006705602, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (485, 'ntc_dd4yrc98j4cmtxf93r977qdb', 'pending', 'processing', 'claimed', 1800006705794, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (486, 'ntc_dd4yrc98j4cmtxf93r977qdb', 'processing', 'retry', 'refusal_unexplained', 1800006706039, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (487, 'ntc_dd4yrc98j4cmtxf93r977qdb', 'retry', 'retry', 'request_given_up', 1800006706039, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (488, 'ntc_dd4yrcj3gx39gd696ttjm3s0', 'pending', 'processing', 'claimed', 1800006706359, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (489, 'ntc_dd4yrcj3gx39gd696ttjm3s0', 'processing', 'retry', 'refusal_unexplained', 1800006706810, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (490, 'ntc_dd4yrcj3gx39gd696ttjm3s0', 'retry', 'retry', 'request_given_up', 1800006706810, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (491, 'ntc_dd4yrejq9g68rkawhz06rx1d', 'pending', 'processing', 'claimed', 1800006714165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (492, 'ntc_dd4yrejq9g68rkawhz06rx1d', 'processing', 'sent', 'accepted', 1800006714459, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (493, 'ntc_dd4yrejkx3qwg1g8nh61pckf', 'pending', 'processing', 'claimed', 1800006714661, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (494, 'ntc_dd4yrejkx3qwg1g8nh61pckf', 'processing', 'retry', 'paced', 1800006714764, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (495, 'ntc_dd4yremm55mjxshy6y3h6kd2', 'pending', 'processing', 'claimed', 1800006714962, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (496, 'ntc_dd4yremm55mjxshy6y3h6kd2', 'processing', 'retry', 'paced', 1800006715066, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (497, 'ntc_dd4yrfqkj32hv60sm3sfz38d', 'pending', 'processing', 'claimed', 1800006718714, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (498, 'ntc_dd4yrfqkj32hv60sm3sfz38d', 'processing', 'retry', 'provider_rate_limited', 1800006719083, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (499, 'rpx_dd4yrhrtrpmfmxgpnsje51aq', 'pending', 'processing', 'claimed', 1800006727382, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (500, 'rpx_dd4yrhrtrpmfmxgpnsje51aq', 'processing', 'retry', 'refusal_unexplained', 1800006727610, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (501, 'rpx_dd4yrhrtrpmfmxgpnsje51aq', 'retry', 'retry', 'request_given_up', 1800006727610, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (502, 'rpx_dd4yrhrdfrb8fh588jr9jd3j', 'pending', 'processing', 'claimed', 1800006727774, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (503, 'rpx_dd4yrhrdfrb8fh588jr9jd3j', 'processing', 'retry', 'refusal_unexplained', 1800006727945, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (504, 'rpx_dd4yrhrdfrb8fh588jr9jd3j', 'retry', 'retry', 'request_given_up', 1800006727945, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (505, 'rpx_dd4yrj01qes0zdst91d4b5ns', 'pending', 'processing', 'claimed', 1800006728127, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (506, 'rpx_dd4yrj01qes0zdst91d4b5ns', 'processing', 'retry', 'refusal_unexplained', 1800006728222, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (507, 'rpx_dd4yrj01qes0zdst91d4b5ns', 'retry', 'retry', 'request_given_up', 1800006728222, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (508, 'ntc_dd4yrjphagnfv91az4wyh33r', 'pending', 'processing', 'claimed', 1800006730590, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (509, 'ntc_dd4yrjphagnfv91az4wyh33r', 'processing', 'retry', 'provider_down', 1800006730994, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (510, 'ntc_dd4yrjphagnfv91az4wyh33r', 'retry', 'retry', 'request_given_up', 1800006730994, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (511, 'ntc_dd4yrjphagnfv91az4wyh33r', 'retry', 'processing', 'claimed', 1800006732954, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (512, 'ntc_dd4yrjphagnfv91az4wyh33r', 'processing', 'sent', 'accepted', 1800006733192, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (513, 'ntc_dd4yrkbyr1t668616eevrsy5', 'enqueued', 'processing', 'claimed', 1800006733607, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (514, 'ntc_dd4yrkbyr1t668616eevrsy5', 'processing', 'retry', 'provider_down', 1800006733744, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (515, 'ntc_dd4yrkbyr1t668616eevrsy5', 'retry', 'retry', 'request_given_up', 1800006733744, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (516, 'ntc_dd4yrkaw688v4nx2fnfdfhk4', 'enqueued', 'processing', 'claimed', 1800006734104, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (517, 'ntc_dd4yrkaw688v4nx2fnfdfhk4', 'processing', 'retry', 'provider_down', 1800006734172, NULL, NULL, NULL, NULL, NULL);

-- suppressions: recipient_hash, family, reason, until, lifted_at, created_at, fact_at, news_at, outbox_id, spares_from, complained_about, grounds
INSERT INTO suppressions VALUES ('0611a1d7e1db92523094d3f8b786b4e5ee443326221d8d3c25e88aab54552763', '*', 'bounced', 1800605216641, NULL, 1800000416641, 1800000416622, NULL, 'ntc_dd4x787f6sfmqg9c40kc4wcc', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'complained', NULL, NULL, 1800000017670, 1800000017664, 1800000017664, 'ntc_dd4x43s7emkzv0earbpsn0ce', 0, 'notice', NULL);
INSERT INTO suppressions VALUES ('1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', '*', 'bounced', NULL, NULL, 1800000420010, 1800000420005, 1800000420005, 'ntc_dd4x78t6e2gcy1m4v5ssza0y', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('1c905c25c386e425dba30d66611f55b2febf6bc3ef5581a848360d352cde13a0', '*', 'bounced', NULL, NULL, 1800000420724, 1800000420721, 1800000420721, 'ntc_dd4x7975r1n1dqgjntbczfcj', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('278616d79f9a8c643e318c63cb01f425964fcbb9165b36aaa96713fd2c52cd72', '*', 'bounced', NULL, NULL, 1800000393174, 1800000393174, NULL, NULL, NULL, NULL, '{"former-provider bounced":["bounced",null,null]}');
INSERT INTO suppressions VALUES ('2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'manual', 1802592018284, 1800000018364, 1800000018292, 1800000018292, NULL, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('2e48b14e508cfaceb3073fa02e1ea9d6c1ec76e7458facb4885aa7b68f332a15', '*', 'bounced', NULL, NULL, 1800000415322, 1800000415318, 1800000415318, 'ntc_dd4x77gp2cget7q0w4eyj14q', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('965d92d20c251812b2cf072b378b32044bdb3ee9aad8df02300caebbac5656a0', '*', 'bounced', 1799827206632, NULL, 1799222406632, 1799222406612, NULL, 'ntc_dcyz91mv66dh37bh03g18pkk', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9b671474051f3cabf883baf0a4ac7fa0d5a16ed35db7df0bf772d33ff88beeb1', '*', 'bounced', NULL, NULL, 1800000416055, 1800000416043, 1800000416043, 'ntc_dd4x77yt0wh3kmmm3q9vnzts', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'manual', 1802592018195, NULL, 1800000018211, 1800000018211, NULL, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('b94c147a4273809848ea904661c546daf9efc7f47c0b2f257ed0e5f3266483b7', '*', 'bounced', 1800605217336, NULL, 1800000417336, 1800000417334, NULL, 'ntc_dd4x78077bf9a918b033ve5b', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'unsubscribed', NULL, NULL, 1800000392051, 1800000392051, NULL, 'ann_dd4x70yjsaqenbav3c86afpq', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'bounced', NULL, NULL, 1800000017361, 1800000017339, 1800000017339, 'ntc_dd4x43zyrk5gz6q939bj3gga', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', '*', 'bounced', NULL, NULL, 1800000849127, 1800000849127, 1800000849127, 'ntc_dd4xam6aqqe0sfm700vkqkw4', NULL, NULL, NULL);

-- pauses: scope, reason, until, strikes, probe_token, created_at, set_by, outbox_id, mail_probes_at, mail_failed_at, credentials_hash, earlier_reason
INSERT INTO pauses VALUES ('*', 'maintenance', 1800013937626, 1, NULL, 1800006737671, 'operator', NULL, NULL, NULL, NULL, NULL);
INSERT INTO pauses VALUES ('invitation', 'wrong_content', 1800020727796, 1, NULL, 1800002727843, 'operator', NULL, NULL, NULL, NULL, NULL);
INSERT INTO pauses VALUES ('provider:cloudflare', 'provider_day_quota', 1800007033744, 1, NULL, 1800006733744, 'system', 'ntc_dd4yrkbyr1t668616eevrsy5', 1800007153743, 1800006733744, 'eb14e9374b223b9c216553735b88df0f81c4a32a81b6cfa8d0e2a5d5f4f3f04d', NULL);
INSERT INTO pauses VALUES ('provider:resend', 'invalid_api_key', 1800006790994, 1, NULL, 1800006730994, 'system', 'ntc_dd4yrjphagnfv91az4wyh33r', 1800006910970, 1800006730994, 'eb14e9374b223b9c216553735b88df0f81c4a32a81b6cfa8d0e2a5d5f4f3f04d', NULL);
INSERT INTO pauses VALUES ('report', 'domain_not_verified', 1800006705078, 0, NULL, 1800006333299, 'system', 'rpt_dd4ynf9me88nkkddnsne3qj6', 1800006513297, 1800006333299, 'eb14e9374b223b9c216553735b88df0f81c4a32a81b6cfa8d0e2a5d5f4f3f04d', NULL);
INSERT INTO pauses VALUES ('report_test', 'refusal_unexplained', 1800006788222, 1, NULL, 1800006728222, 'system', 'rpx_dd4yrj01qes0zdst91d4b5ns', 1800006908221, 1800006728222, 'db3914d562a3d2b580c625e2f5bc8d92716d3a586ec8a53a05e9042c5d9feac7', NULL);

-- pace: name, next_free_at, next_call_at
INSERT INTO pace VALUES ('bulk-gives-way:resend', 1800006722554, NULL);
INSERT INTO pace VALUES ('cloudflare', 1800006733947, NULL);
INSERT INTO pace VALUES ('domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', 1800006733892, 1800006733892);
INSERT INTO pace VALUES ('domain:e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', 1800006774358, 1800006774358);
INSERT INTO pace VALUES ('resend', 1800006731175, NULL);
INSERT INTO pace VALUES ('smtp', 1800006706916, NULL);

-- parking: hash, source, reason, body, body_bytes, times, first_seen_at, last_seen_at, origin, state, closed_at
INSERT INTO parking VALUES ('0ffbe9739146d1d703db88adecc48c683186e68a37465be1a8d4f39b0d3848d7', 'receipts', 'receipt_time_invalid', '', 239, 1, 1799913603687, 1799913603687, 'msg_3', 'replayed', 1800000013509);
INSERT INTO parking VALUES ('row-ntc_dd4x44xj9j5p5ebjgs6pfy9x', 'outbox', 'letter_unreadable', '', 0, 1, 1800000380062, 1800000380062, 'ntc_dd4x44xj9j5p5ebjgs6pfy9x', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-refused', 'letterbox', 'address_at_missing', '', 0, 1, 1800000385375, 1800000385375, 'letter-refused', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-discarded', 'letterbox', 'address_at_missing', '', 0, 1, 1800000385535, 1800000385535, 'letter-discarded', 'discarded', 1800000385772);
INSERT INTO parking VALUES ('box-letter-mended', 'letterbox', 'address_at_missing', '', 0, 1, 1800000385685, 1800000385685, 'letter-mended', 'replayed', 1800000385958);
INSERT INTO parking VALUES ('7edb72264a9479687ade70a6ca84e217b4df6ab97262b0fe472b1944db25406f', 'queue', 'envelope_unreadable', 'no envelope', 11, 1, 1800000386162, 1800000386162, NULL, 'parked', NULL);
INSERT INTO parking VALUES ('33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'queue', 'envelope_kind_unknown', '', 29, 1, 1800000386162, 1800000386162, NULL, 'discarded', 1800000386590);
INSERT INTO parking VALUES ('bb79f4c4494352ea56cdfa0705d9e5c8e255e141267b94ddb8bba51d9c23bb16', 'receipts', 'receipt_type_unknown', '{"type":"email.of_a_new_kind","created_at":"2027-01-15T08:06:26.733Z","data":{"email_id":"1ebb5546-f3d3-4607-a4f1-88e42ae76b9e","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd4x43mcz79jmdwr89rfwnc1"}}}', 233, 1, 1800000386741, 1800000386741, 'msg_12', 'parked', NULL);
INSERT INTO parking VALUES ('8fbac498b742a85865e8066bf55730b6303043976b74eb2b8b11ce6266b86a18', 'receipts', 'receipt_time_invalid', '{"type":"email.delivered","created_at":"2027-01-16T14:06:26.788Z","data":{"email_id":"1ebb5546-f3d3-4607-a4f1-88e42ae76b9e","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd4x43mcz79jmdwr89rfwnc1"}}}', 229, 1, 1800000386806, 1800000386806, 'msg_13', 'parked', NULL);

-- relay_health: id, last_tick_at, published, settled, remaining, broker_error, counts_after, counts_until, counts_due_at, judged_at, last_sent, last_delivered, own_tick_at
INSERT INTO relay_health VALUES (1, 1800006329173, 7, 0, 0, NULL, '', NULL, 1800086409440, 1800006329173, '{"emails club":1800000004647,"notice club":1800000004380,"notice d1990f97":1800000857712,"application_decision d1990f97":1800000383954,"demo_request_visitor d1990f97":1800000383411,"invitation d1990f97":1800000384524,"notice ":1800000386326,"pledge_receipt d1990f97":1800000424994,"report d1990f97":1800001281085,"announcement d1990f97":1800000388730,"campaign d1990f97":1800000388730,"renewal_notice d1990f97":1800000388730,"demo_request_visitor 9b828d53":1800000394439,"emails 9b828d53":1800000393873,"invitation 9b828d53":1800000394117,"notice 9b828d53":1800000393380,"pledge_receipt 9b828d53":1800000393549,"renewal_notice 9b828d53":1800000395678,"demo_request_visitor shop":1800000397661,"emails shop":1800000403542,"invitation shop":1800000397381,"notice shop":1800000425602,"pledge_receipt shop":1800000396862,"demo_request_visitor blog":1800000400461,"emails blog":1800000399790,"invitation blog":1800000400118,"notice blog":1800000399196,"pledge_receipt blog":1800000399857,"renewal_notice shop":1800000398762,"emails store":1800000402576,"pledge_receipt ":1800000402266,"renewal_notice blog":1800000401314,"report_test d1990f97":1800000411185,"emails capped":1800000411682}', '{"resend":1800000411936}', 1800006329173);

-- receipts: event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, outbox_id, processed_at, is_exact, details, is_refusal, fault
INSERT INTO receipts VALUES ('msg_10', 'bounced', 'permanent', 1800000017339, 1800000017361, 'resend', 'main', '2bd7d67e-0330-4874-b27c-3303f1f09479', 'ntc_dd4x43zyrk5gz6q939bj3gga', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 0, 'ntc_dd4x43zyrk5gz6q939bj3gga', 1800000017361, 0, '{"message":"no such mailbox","subType":"General"}', 0, 'address.unknown');
INSERT INTO receipts VALUES ('msg_11', 'complained', NULL, 1800000017664, 1800000017670, 'resend', 'main', 'af9b2ac4-8e44-4e87-b5af-c9f8f786654e', 'ntc_dd4x43s7emkzv0earbpsn0ce', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 0, 'ntc_dd4x43s7emkzv0earbpsn0ce', 1800000017670, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_14', 'delivered', NULL, 1800000404169, 1800000404171, 'resend', 'main', 'a1d6bc05-f802-4f13-87cb-5bdf5f1c04e5', 'em_dd4x73k5d9xy75s3gmzm1ah0', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 0, 'em_dd4x73k5d9xy75s3gmzm1ah0', 1800000404171, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_15', 'clicked', NULL, 1800000404249, 1800000404258, 'resend', 'main', 'cc2f6a55-8a16-4e79-961e-691457bb66f9', 'em_dd4x733g7sn0745k9bmgf6e8', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 0, 'em_dd4x733g7sn0745k9bmgf6e8', 1800000404258, 0, '{"ipAddress":"192.0.2.1","link":"https://www.example.org/news","userAgent":"A browser"}', 0, NULL);
INSERT INTO receipts VALUES ('msg_16', 'clicked', NULL, 1800000404324, 1800000404338, 'resend', 'main', '3043e30d-533b-461c-8c05-afd8796d4c62', 'rnw_dd4x7354jf8er6z8y3xevamz', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 0, 'rnw_dd4x7354jf8er6z8y3xevamz', 1800000404338, 0, '{"link":"https://www.example.org/cancel/shop_renewal"}', 0, NULL);
INSERT INTO receipts VALUES ('msg_17', 'delivered', NULL, 1799996812055, 1800000412058, 'resend', 'main', 'fdeb820d-877d-45f6-b049-5d40bbba9439', 'ntc_dd4x76r5ke5wyvvc6xafppac', '433f1df8171f150a9102f0f278b4ac7b807bb9aaea3daa28e341a0b66eba828b', 0, 'ntc_dd4x76r5ke5wyvvc6xafppac', 1800000412058, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_18', 'bounced', 'permanent', 1800000413877, 1800000413886, 'resend', 'main', 'be423f04-59fa-44a0-a6b8-00505a64642e', 'ntc_dd4x77cqzph9p8d2v0w6fadj', 'de95b15c083d6dcb137814a01cd86cd71d848d47bd766707b17d7aad922435fa', 0, 'ntc_dd4x77cqzph9p8d2v0w6fadj', 1800000413886, 0, '{"diagnosticCode":"smtp; 550 5.7.26 Unauthenticated email is not accepted due to the domain''s DMARC policy","subType":"General"}', 1, 'set_up.authentication');
INSERT INTO receipts VALUES ('msg_19', 'bounced', 'permanent', 1800000415318, 1800000415322, 'resend', 'main', 'a42ec0fd-3fd2-43ea-a05b-bbf61e71242d', 'ntc_dd4x77gp2cget7q0w4eyj14q', '2e48b14e508cfaceb3073fa02e1ea9d6c1ec76e7458facb4885aa7b68f332a15', 0, 'ntc_dd4x77gp2cget7q0w4eyj14q', 1800000415322, 0, '{"diagnosticCode":"smtp; 550 5.1.1 User unknown","subType":"General"}', 1, 'address.unknown');
INSERT INTO receipts VALUES ('msg_20', 'bounced', 'permanent', 1800000416043, 1800000416055, 'resend', 'main', '2b97fc18-16d7-4aa7-a53e-2a901b93451b', 'ntc_dd4x77yt0wh3kmmm3q9vnzts', '9b671474051f3cabf883baf0a4ac7fa0d5a16ed35db7df0bf772d33ff88beeb1', 0, 'ntc_dd4x77yt0wh3kmmm3q9vnzts', 1800000416055, 0, '{"diagnosticCode":"smtp; 550 5.2.1 The email account that you tried to reach is disabled","subType":"General"}', 1, 'address.disabled');
INSERT INTO receipts VALUES ('msg_21', 'bounced', 'permanent', 1800000416622, 1800000416641, 'resend', 'main', 'f4a777ad-8841-4fc8-a795-a4e70e18b9e8', 'ntc_dd4x787f6sfmqg9c40kc4wcc', '0611a1d7e1db92523094d3f8b786b4e5ee443326221d8d3c25e88aab54552763', 0, 'ntc_dd4x787f6sfmqg9c40kc4wcc', 1800000416641, 0, '{"diagnosticCode":"smtp; 552 5.2.2 Mailbox full","subType":"General"}', 1, 'address.full');
INSERT INTO receipts VALUES ('msg_22', 'bounced', 'permanent', 1800000417334, 1800000417336, 'resend', 'main', '0360431f-02d7-4ced-b998-754dde2b24c9', 'ntc_dd4x78077bf9a918b033ve5b', 'b94c147a4273809848ea904661c546daf9efc7f47c0b2f257ed0e5f3266483b7', 0, 'ntc_dd4x78077bf9a918b033ve5b', 1800000417336, 0, '{"diagnosticCode":"smtp; 550 Go away","subType":"General"}', 1, 'unclear');
INSERT INTO receipts VALUES ('msg_23', 'bounced', 'permanent', 1800000417904, 1800000417916, 'resend', 'main', '78f5e5d7-caab-4fb8-b361-fdd5ed3f1648', 'ntc_dd4x78csbznfd73ne06c4j5b', '4cdbdfbb66c132295980495da171426f295bdd12d3b266bee8b7c318148e32c8', 0, 'ntc_dd4x78csbznfd73ne06c4j5b', 1800000417916, 0, '{"diagnosticCode":"smtp; 550 5.7.26 Unauthenticated email is not accepted due to the domain''s DMARC policy","subType":"General"}', 1, 'set_up.authentication');
INSERT INTO receipts VALUES ('msg_24', 'bounced', 'permanent', 1800000418449, 1800000418451, 'resend', 'main', '2f7fab35-4196-4550-a5f6-435079a61afb', 'ntc_dd4x78heqcdnqyqjry1h74ac', '569b1d4a8d11078e38bb58752f9e603d90eef1227b2c0ee6cd85c4604598ead5', 0, 'ntc_dd4x78heqcdnqyqjry1h74ac', 1800000418451, 0, '{"diagnosticCode":"smtp; 554 5.7.1 Listed at a block list","subType":"General"}', 1, 'set_up.reputation');
INSERT INTO receipts VALUES ('msg_25', 'bounced', 'permanent', 1800000418976, 1800000418982, 'resend', 'main', '2ef2661d-3497-4ae3-825c-181ad461c350', 'ntc_dd4x78pc617gdcmf0dyba2a7', 'e3b47f48e3dcc187fa19164f381c5c4cd3bf2134221e64e310804de9fa6fd84e', 0, 'ntc_dd4x78pc617gdcmf0dyba2a7', 1800000418982, 0, '{"diagnosticCode":"smtp; 552 5.7.0 Message looks like spam","subType":"General"}', 1, 'set_up.content');
INSERT INTO receipts VALUES ('msg_26', 'bounced', 'permanent', 1800000419389, 1800000419391, 'resend', 'main', 'a1729d38-70b3-41bd-a0fc-535ead9c4fc2', 'ntc_dd4x78xaysmzj5bcmewwzc2a', 'c36a5a366cfd331a2b9083d783062bf6ffc4f295b74a07bb4622b610fa0c327f', 0, 'ntc_dd4x78xaysmzj5bcmewwzc2a', 1800000419391, 0, '{"diagnosticCode":"smtp; 552 5.3.4 Message size exceeds fixed limit","subType":"General"}', 1, 'set_up.too_large');
INSERT INTO receipts VALUES ('msg_27', 'bounced', 'permanent', 1800000419693, 1800000419698, 'resend', 'main', '18288f17-7fae-4de3-b4f3-989770ab5417', 'ntc_dd4x78y29qk1t45f2n2nhewc', 'c4d7ef1c770ba9697cc8b8021c38eb71928005d3410dba131add518c8bf00b2b', 0, 'ntc_dd4x78y29qk1t45f2n2nhewc', 1800000419698, 0, '{"subType":"Suppressed"}', 1, 'unclear.suppressed');
INSERT INTO receipts VALUES ('msg_28', 'bounced', 'permanent', 1800000420005, 1800000420010, 'resend', 'main', '1dff79d4-74e2-49ad-843e-9a66baaa3e4c', 'ntc_dd4x78t6e2gcy1m4v5ssza0y', '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', 0, 'ntc_dd4x78t6e2gcy1m4v5ssza0y', 1800000420010, 0, '{"diagnosticCode":"smtp; 552 5.2.2 Mailbox full","subType":"General"}', 1, 'address.full');
INSERT INTO receipts VALUES ('msg_29', 'bounced', 'permanent', 1800000420326, 1800000420331, 'resend', 'main', '8d83f6e0-c735-4710-99d0-85028ab05a28', 'ntc_dd4x790jqb8tjwxjenjt8fhv', '6d26b5f1391e29a70c36bf9180d577c7dc170b6ea294d71f392ade5e7c062f92', 0, 'ntc_dd4x790jqb8tjwxjenjt8fhv', 1800000420331, 0, '{"diagnosticCode":"smtp; 550 5.7.26 Unauthenticated email is not accepted due to the domain''s DMARC policy","subType":"General"}', 1, 'set_up.authentication');
INSERT INTO receipts VALUES ('msg_3', 'delivered', NULL, 1800021603667, 1800000013518, 'resend', 'main', '9cbf8bc0-228d-429d-a4c7-16689b8952d7', 'ntc_dcyz91cvsnwxe73g2xq6e101', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 0, 'ntc_dcyz91cvsnwxe73g2xq6e101', 1800000013518, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_30', 'bounced', 'permanent', 1800000420721, 1800000420724, 'resend', 'main', 'e76461b5-5c7b-4107-ada2-7ac77009e9c3', 'ntc_dd4x7975r1n1dqgjntbczfcj', '1c905c25c386e425dba30d66611f55b2febf6bc3ef5581a848360d352cde13a0', 0, 'ntc_dd4x7975r1n1dqgjntbczfcj', 1800000420724, 0, '{"diagnosticCode":"smtp; 550 5.1.1 User unknown","subType":"General"}', 1, 'address.unknown');
INSERT INTO receipts VALUES ('msg_31', 'delayed', NULL, 1800000421133, 1800000421138, 'resend', 'main', '2c2e6ab8-97fb-407b-932a-aed3daf4ef75', 'plg_dd4x790sjpkyq8gdtz2x0ajj', '0c30e20cc9a45ee4bed3f645debc7717921855745aaff725ccae16dcb827f435', 0, 'plg_dd4x790sjpkyq8gdtz2x0ajj', 1800000421138, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_32', 'delayed', NULL, 1800000423085, 1800000423087, 'resend', 'main', '7d170b8b-fd7d-40d8-b5c4-0d4822744f71', 'plg_dd4x79bx0c4s4gq7kbqg1c1n', 'b87be90e5277121ab1e0f09c893e8d9942d67c8f993d24a3a8f1a83d8e276ad8', 0, 'plg_dd4x79bx0c4s4gq7kbqg1c1n', 1800000423087, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_33', 'delayed', NULL, 1800000425065, 1800000425071, 'resend', 'main', 'dc46340c-cb93-4422-974d-3d07d61ce0ca', 'plg_dd4x79ta22gr3vhktbwyss97', 'c1fc4504a8f44cf41c9990e7a44f3370509670d17595869ab8b451a6436db33b', 0, 'plg_dd4x79ta22gr3vhktbwyss97', 1800000425071, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_34', 'delivered', NULL, 1800006333461, 1800006333468, 'resend', 'main', 'ed0d4117-246a-4ad6-a579-f1e9a1adc3d3', NULL, '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 0, NULL, NULL, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_4', 'scheduled', NULL, 1800000015655, 1800000015682, 'resend', 'main', '676985e0-8970-4097-af97-7dd1802d9b0b', 'ntc_dd4x43me16mp7ehgp5hdaht3', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 0, 'ntc_dd4x43me16mp7ehgp5hdaht3', 1800000015682, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_5', 'sent', NULL, 1800000015902, 1800000015907, 'resend', 'main', '6d92fe47-562e-4fd5-aa32-96a712a3494f', 'ntc_dd4x43hz2v83dzk57tn8tcvy', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 0, 'ntc_dd4x43hz2v83dzk57tn8tcvy', 1800000015907, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_6', 'delayed', NULL, 1800000016097, 1800000016103, 'resend', 'main', '900810f2-5576-4969-8964-c477ef666c58', 'ntc_dd4x43kzc47ke6dwn2szwhkw', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 0, 'ntc_dd4x43kzc47ke6dwn2szwhkw', 1800000016103, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_7', 'delivered', NULL, 1800000016345, 1800000016350, 'resend', 'main', '162c08b3-4654-4554-9255-2bca083b1d71', 'ntc_dd4x43g1x9e29byb3qnyrvwa', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 0, 'ntc_dd4x43g1x9e29byb3qnyrvwa', 1800000016350, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_8', 'failed', NULL, 1800000016632, 1800000016638, 'resend', 'main', 'f33f25d9-8dc4-4bef-8976-ef7817a8c73b', 'ntc_dd4x43yda3te4dnnxph9vkh4', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 0, 'ntc_dd4x43yda3te4dnnxph9vkh4', 1800000016638, 0, NULL, 0, NULL);
INSERT INTO receipts VALUES ('msg_9', 'suppressed', NULL, 1800000016870, 1800000016883, 'resend', 'main', 'b458fe0e-4911-4842-bdde-0069c8013b95', 'ntc_dd4x43xh2fttcsykjrazgysq', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 0, 'ntc_dd4x43xh2fttcsykjrazgysq', 1800000016883, 0, NULL, 0, NULL);

-- suppression_history: seq, recipient_hash, family, change, reason, until, outbox_id, at
INSERT INTO suppression_history VALUES (1, '965d92d20c251812b2cf072b378b32044bdb3ee9aad8df02300caebbac5656a0', '*', 'suppressed', 'bounced', 1799827206632, 'ntc_dcyz91mv66dh37bh03g18pkk', 1799222406632);
INSERT INTO suppression_history VALUES (2, '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', '*', 'suppressed', 'bounced', 1799827207860, 'ntc_dcyz91k60a5rhbqv2ggs62pk', 1799222407860);
INSERT INTO suppression_history VALUES (3, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'suppressed', 'bounced', NULL, 'ntc_dd4x43zyrk5gz6q939bj3gga', 1800000017361);
INSERT INTO suppression_history VALUES (4, '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'suppressed', 'complained', NULL, 'ntc_dd4x43s7emkzv0earbpsn0ce', 1800000017670);
INSERT INTO suppression_history VALUES (5, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'suppressed', 'manual', 1802592018195, NULL, 1800000018211);
INSERT INTO suppression_history VALUES (6, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'suppressed', 'manual', 1802592018284, NULL, 1800000018292);
INSERT INTO suppression_history VALUES (7, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'lifted', 'manual', 1802592018284, NULL, 1800000018364);
INSERT INTO suppression_history VALUES (8, 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'suppressed', 'unsubscribed', NULL, 'ann_dd4x70yjsaqenbav3c86afpq', 1800000392051);
INSERT INTO suppression_history VALUES (9, '278616d79f9a8c643e318c63cb01f425964fcbb9165b36aaa96713fd2c52cd72', '*', 'suppressed', 'bounced', NULL, NULL, 1800000393174);
INSERT INTO suppression_history VALUES (10, '2e48b14e508cfaceb3073fa02e1ea9d6c1ec76e7458facb4885aa7b68f332a15', '*', 'suppressed', 'bounced', NULL, 'ntc_dd4x77gp2cget7q0w4eyj14q', 1800000415322);
INSERT INTO suppression_history VALUES (11, '9b671474051f3cabf883baf0a4ac7fa0d5a16ed35db7df0bf772d33ff88beeb1', '*', 'suppressed', 'bounced', NULL, 'ntc_dd4x77yt0wh3kmmm3q9vnzts', 1800000416055);
INSERT INTO suppression_history VALUES (12, '0611a1d7e1db92523094d3f8b786b4e5ee443326221d8d3c25e88aab54552763', '*', 'suppressed', 'bounced', 1800605216641, 'ntc_dd4x787f6sfmqg9c40kc4wcc', 1800000416641);
INSERT INTO suppression_history VALUES (13, 'b94c147a4273809848ea904661c546daf9efc7f47c0b2f257ed0e5f3266483b7', '*', 'suppressed', 'bounced', 1800605217336, 'ntc_dd4x78077bf9a918b033ve5b', 1800000417336);
INSERT INTO suppression_history VALUES (14, '1c20b0484746aae69e4171d9d94b6c2e9272781817c4fb258013fcb6a42bd2a8', '*', 'suppressed', 'bounced', NULL, 'ntc_dd4x78t6e2gcy1m4v5ssza0y', 1800000420010);
INSERT INTO suppression_history VALUES (15, '1c905c25c386e425dba30d66611f55b2febf6bc3ef5581a848360d352cde13a0', '*', 'suppressed', 'bounced', NULL, 'ntc_dd4x7975r1n1dqgjntbczfcj', 1800000420724);
INSERT INTO suppression_history VALUES (16, '1c905c25c386e425dba30d66611f55b2febf6bc3ef5581a848360d352cde13a0', '*', 'suppressed', 'manual', NULL, NULL, 1800000420832);
INSERT INTO suppression_history VALUES (17, 'f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', '*', 'suppressed', 'bounced', NULL, 'ntc_dd4xam6aqqe0sfm700vkqkw4', 1800000849127);

-- operator_log: seq, at, operator, action, subject, result, note, was, selection, chain
INSERT INTO operator_log VALUES (1, 1799859618872, '06e55b63', 'mail_sent_again', 'rpx_dd3kt67egzdhm6dprxhccwde', 'same_address', NULL, 'dead_letter', NULL, '267f906eba6a4ec9ed2e9b4af9da763d3b12a08c6f658fc8841de14308f78b0c');
INSERT INTO operator_log VALUES (2, 1800000013509, '06e55b63', 'parking_replayed', '0ffbe9739146d1d703db88adecc48c683186e68a37465be1a8d4f39b0d3848d7', 'replayed', 'its time has come', 'parked', NULL, '2c2cac1e3ac7d83ce700385ddac6cba0a1f41a7cf5d739b3a9992e92b1088620');
INSERT INTO operator_log VALUES (3, 1800000013640, '06e55b63', 'unknown_resolve', 'ntc_dd48104req36c9j8xb5nkhcx', 'sent', 'seen at the provider', 'unknown', NULL, '567739f329986c4f9f8d313c50bc6663b0b77158ca95000afb3cd825d2e29031');
INSERT INTO operator_log VALUES (4, 1800000013708, '06e55b63', 'unknown_resolve', 'cmp_dd4810c4cwdygr9724ft3qze', 'sent', 'seen at the provider', 'unknown', NULL, '56a1568c438b78569d57cb4bb2a9e0beaab369697372b2490772d4537a25c3c7');
INSERT INTO operator_log VALUES (5, 1800000013762, '06e55b63', 'unknown_resolve', 'ntc_dd481064zgrax12a3dsaj38c', 'not_sent', 'seen at the provider', 'unknown', NULL, '982712124248fdeb2f1983b981f30ceb54d9d8cf29c5b18dd74b4caf91ac69e7');
INSERT INTO operator_log VALUES (6, 1800000013923, '06e55b63', 'unknown_resolve', 'ntc_dd48100t9ph66j54m98dss7y', 'send_again', 'seen at the provider', 'unknown', NULL, '846e9792caa54e88788c9364b02d90ae0371bda902c5461ccd5be8692902d6b6');
INSERT INTO operator_log VALUES (7, 1800000018211, '06e55b63', 'recipient_suppressed', '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'asked by phone', NULL, NULL, '560b19797ef2d8b97301620016f9803a744da53001bc6521afd39f4c4dd2c2df');
INSERT INTO operator_log VALUES (8, 1800000018292, '06e55b63', 'recipient_suppressed', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked by phone', NULL, NULL, '867311fec09bb6d9ffb857d1f77f47bd1006b58144b5fd08b4db361c1bd338f1');
INSERT INTO operator_log VALUES (9, 1800000018364, '06e55b63', 'suppression_lifted', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked again', 'manual', NULL, 'a529c2ada62d287a102db5870572e0f339d9c0277191c5de47188516bf9d4f02');
INSERT INTO operator_log VALUES (10, 1800000380818, '06e55b63', 'person_forgotten', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'forgotten', 'asked by phone', NULL, NULL, '788357efe7ff1095af0da42883530412138418035874b86b5434b1d9bb36d8b0');
INSERT INTO operator_log VALUES (11, 1800000382187, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '0f13130786f69ead872b7d94c2e49e58b01f2493b0a0388235c8be35b75f9c53');
INSERT INTO operator_log VALUES (12, 1800000385772, '06e55b63', 'parking_discarded', 'box-letter-discarded', 'discarded', 'not needed', 'parked', NULL, '0dc09fb3b44083e203d910dd0837001e3223724c78ae96c074ba07e28f02b897');
INSERT INTO operator_log VALUES (13, 1800000385915, '06e55b63', 'parking_replayed', 'box-letter-mended', 'read_again', NULL, 'parked', NULL, 'ef34ef2230a171adc77d8f03b6822bd0a4bb68f911d918717d9fbdf6605a0d12');
INSERT INTO operator_log VALUES (14, 1800000386590, '06e55b63', 'parking_discarded', '33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'discarded', 'it was a test', 'parked', NULL, '6bc8b153054520ed404d7c892dbd25bbfe0da95ddad6b331ec9f39bd8bd65c3f');
INSERT INTO operator_log VALUES (15, 1800000393108, '06e55b63', 'purged', 'ann_dd4x729cfgyz733t93v40m4v', 'canceled', 'a wrong date', 'pending', '{"family":"announcement","limit":1000,"scope":"pending"}', '466f47ee3c24131db9c84ff41ace1d415216517ee16ce0089e4c436aed83ef53');
INSERT INTO operator_log VALUES (16, 1800000393174, '06e55b63', 'suppressions_imported', 'bounced', '1', NULL, NULL, '{"families":["*"]}', '92f68fab402bf0d9cfde762dd1e98e45f5c9c15970de6298e5fa7cfd3f1bb0ab');
INSERT INTO operator_log VALUES (17, 1800000402890, '06e55b63', 'mail_sent_again', 'ntc_dd4x73416zdw7nqkj6m30hwz', 'other_address', NULL, 'sent', NULL, '6420667a1dddef92069d9d9d3777fe4066e6024d05f7cb2d6932173a4168ba41');
INSERT INTO operator_log VALUES (18, 1800000402961, '06e55b63', 'mail_sent_again', 'rpx_dd3kt63gyppckfq73gwzvppc', 'same_address', NULL, 'dead_letter', NULL, 'b6efe2f8e8fe50b6ffdbbf559f834df5e7273e8e11a236d141569a8a094e9f72');
INSERT INTO operator_log VALUES (19, 1800000405266, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '93891c3bc6c141a5454f799ff2e9b5b1450bc128978021fcea1c2a1ce4d3d10f');
INSERT INTO operator_log VALUES (20, 1800000406154, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'e5eb5521a789821838740a38708e27e52da95f61211e3e258c90451f3388f377');
INSERT INTO operator_log VALUES (21, 1800000406934, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '040acd40c38366217e972f3506675be909ce2de6c598a1f80f737935768c565d');
INSERT INTO operator_log VALUES (22, 1800000407031, '06e55b63', 'unknown_resolve', 'rpt_dd4x75632nxentwjjnjx2art', 'send_again', 'it has not arrived', 'unknown', NULL, 'd7b67b66df1cbad41f1a66e0e5269d09e5ea7d87385131ed48f0075ddb465273');
INSERT INTO operator_log VALUES (23, 1800000407573, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '091a898dea123602d1627885920ef1c97db12fe87c14c2fb3266d869b73e2134');
INSERT INTO operator_log VALUES (24, 1800000407618, '06e55b63', 'unknown_resolve', 'rpt_dd4x75tve2abd20kekfmxwek', 'send_again', 'it has not arrived', 'unknown', NULL, '137c5493eb139f705ecb0be75d87217b1a0609cbea5d432c0c5b52837786f714');
INSERT INTO operator_log VALUES (25, 1800000408557, '06e55b63', 'unknown_resolve', 'rpt_dd4x75b9n1g5e7bt28yypsa9', 'send_again', 'it has not arrived', 'unknown', NULL, '1e12221c3dfdac515d088b284c963339d54dded89a168f6004fafe6e6784d2f2');
INSERT INTO operator_log VALUES (26, 1800000409864, '06e55b63', 'mail_sent_again', 'rpx_dd3tv8qx02xg9vacsdh9rqw5', 'same_address', NULL, 'dead_letter', NULL, '1addadff0b21beaa6e53b869b5138c241679cbc955b15d2b8cd87784de5d3058');
INSERT INTO operator_log VALUES (27, 1800000410265, '06e55b63', 'mail_sent_again', 'rpx_dd4x76cphrk6mp45hrnc9ybq', 'same_address', NULL, 'failed', NULL, '6aa3d1b4dd2aa3ac9416f58d4a8cd7e954b5060b877bd040f1af8539f440a16c');
INSERT INTO operator_log VALUES (28, 1800000412153, '06e55b63', 'purged', 'cmp_dd4x7713v8zh9hd0p5ma9esv', 'canceled', 'a wrong date', 'pending', '{"family":"campaign","limit":1000,"scope":"pending"}', '68decef217a5d080e7131d8095543a5d08b6d4b5bf74be04a0ddaf0bf40c8e5d');
INSERT INTO operator_log VALUES (29, 1800000412267, '06e55b63', 'dead_letter_retried', 'cmp_dd4x7713v8zh9hd0p5ma9esv', 'retried', 'the date was right', 'canceled', '{"family":"campaign","scope":"purged"}', '3d1243b70e5c4fcf6f269f4b22793b51c40c0ead6e90b29ced1ebc5ca8c07f2b');
INSERT INTO operator_log VALUES (30, 1800000413206, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'a9d434be233d61ef93a5942b933077ce21e4b3520ae4e9959982e67fffd7b09a');
INSERT INTO operator_log VALUES (31, 1800000414034, '06e55b63', 'mail_sent_again', 'ntc_dd4x77cqzph9p8d2v0w6fadj', 'same_address', 'the DMARC record is repaired', 'sent', NULL, '03e57dca97ec78a257918c3d87bdea35ac27ce8b26087e88fabc93faeb092894');
INSERT INTO operator_log VALUES (32, 1800000606067, '06e55b63', 'alarm_dismissed', 'requests_refused', 'dismissed', 'the app is being corrected', NULL, NULL, '7f6ed57f261676bd9869e5c4cf5a32179eac16cde42d88297cf38455d38ccd1b');
INSERT INTO operator_log VALUES (33, 1800000786590, '06e55b63', 'alarm_dismissed', 'mails_expired', 'dismissed', 'the app has sent them anew', NULL, NULL, 'ea4dd7f9835c8fc8042e756e0b90be987c65a3857d61a13e0ca149ebcbaac91c');
INSERT INTO operator_log VALUES (34, 1800001461739, '06e55b63', 'alarm_dismissed', 'sender_refused', 'dismissed', 'the app has another sender now', NULL, NULL, 'b6b4f74bd30b35f3902576013dad24c60eb21f49bd9c2e65db4a5d923b50d384');
INSERT INTO operator_log VALUES (35, 1800002727843, '06e55b63', 'pause_set', 'invitation', 'wrong_content', 'a wrong link', NULL, '{"until":"2027-01-15T13:45:27.796Z"}', '83f4c5d67e65c66baadcac09a19b8f4611888758c45585e3290f6ce791447ba2');
INSERT INTO operator_log VALUES (36, 1800006696119, '06e55b63', 'unknown_resolve', 'rpt_dd4x75nkpr58dmy8gtb9y7pb', 'send_again', 'it has not arrived', 'unknown', NULL, NULL);
INSERT INTO operator_log VALUES (37, 1800006696179, '06e55b63', 'mail_sent_again', 'rpx_dd3kt6fxs1v8w53vz36etx80', 'same_address', NULL, 'dead_letter', NULL, NULL);
INSERT INTO operator_log VALUES (38, 1800006737671, '06e55b63', 'pause_set', '*', 'maintenance', NULL, NULL, '{"until":"2027-01-15T11:52:17.626Z"}', NULL);
INSERT INTO operator_log VALUES (39, 1800006737768, '06e55b63', 'pause_set', '*', 'reputation', NULL, 'maintenance', '{"until":"2027-01-15T10:52:17.744Z"}', NULL);

-- letter_secrets: fact, outbox_id
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd4x70rh30p81j9rn6r8dsyd');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd4x70rh30p81j9rn6r8dsyd');
INSERT INTO letter_secrets VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'rnw_dd4x729g23165tc1qdn3sy8y');
INSERT INTO letter_secrets VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'rnw_dd4x729g23165tc1qdn3sy8y');
INSERT INTO letter_secrets VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'rnw_dd4x72b1xf1f6pwv3r6jh2vk');
INSERT INTO letter_secrets VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'rnw_dd4x72b1xf1f6pwv3r6jh2vk');
INSERT INTO letter_secrets VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'rnw_dd4x7354jf8er6z8y3xevamz');
INSERT INTO letter_secrets VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'rnw_dd4x7354jf8er6z8y3xevamz');
INSERT INTO letter_secrets VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'rnw_dd4x73bkd2xyzey32jw661px');
INSERT INTO letter_secrets VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'rnw_dd4x73bkd2xyzey32jw661px');
INSERT INTO letter_secrets VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO letter_secrets VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO letter_secrets VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO letter_secrets VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'rnw_dd4x73swx99pxg3qc11qvs4j');
INSERT INTO letter_secrets VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO letter_secrets VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO letter_secrets VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO letter_secrets VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'rnw_dd4x73z8tmdjn1s7ys87rdwg');
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd4yr9rbh4gmz6wa33f16cgd');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd4yr9rbh4gmz6wa33f16cgd');

-- replays: seq, request, batch, mode, fresh, known, changed, at
INSERT INTO replays VALUES (1, 'ntc_dd4x44vq5nn26m36pvgpf46q', 'old-system', 'backfill', 1, 0, 0, 1800000019216);
INSERT INTO replays VALUES (2, 'ntc_dd4x44va8e9qjewgcmm59q5g', 'backlog', 'send', 1, 1, 0, 1800000019411);

-- tallies: name, family, value, request
INSERT INTO tallies VALUES ('duplicate', 'emails', 1, 'em_dd4x74945896kd5vfg4ydqjr');
INSERT INTO tallies VALUES ('duplicate', 'notice', 2, 'ntc_dd4x748cx5mm22yv8pa7p8cw');
INSERT INTO tallies VALUES ('expired', 'notice', 1, 'ntc_dd4x44g7f010kxv65yjqc5sq');
INSERT INTO tallies VALUES ('expired', 'report', 3, 'rpt_dd4xaphe4kkm1gsk2sa0gyyd');
INSERT INTO tallies VALUES ('expired', 'report_test', 3, 'rpx_dd4x8qhb8efhx8esfv7sxqs6');
INSERT INTO tallies VALUES ('suppressed', 'announcement', 1, 'ann_dd4x720tf8h1ykxv3s94m6kk');
INSERT INTO tallies VALUES ('suppressed', 'notice', 1, 'ntc_dd4x449zw5vcz1m6t54s5bma');
INSERT INTO tallies VALUES ('suppressed', 'report_test', 1, 'rpx_dd4x76tdj6bkgnfhase96cyw');
INSERT INTO tallies VALUES ('sweep', 'blog', 0, '1800000420850');
INSERT INTO tallies VALUES ('sweep', 'store', 1800006737587, '1800006737587');

-- attachments: outbox_id, position, body, object
INSERT INTO attachments VALUES ('em_dd4ynf23pxv0jbs8jk8vngq6', 0, '{"filename":"large.txt","stored":{"bytes":65537,"key":"stored/em_dd4ynf23pxv0jbs8jk8vngq6/0","sha256":"ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"}}', 'stored/em_dd4ynf23pxv0jbs8jk8vngq6/0');
INSERT INTO attachments VALUES ('em_dd4ynf23pxv0jbs8jk8vngq6', 1, '{"content":"bm8gcGljdHVyZQ==","contentId":"logo","filename":"logo.png"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd4x40tsscsq1xgrsg886d5a', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd4x6z2hptvqf4hpr91s1vt0', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd4x6z8msfy0s3ayxsnfqyyv', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd4ynf9me88nkkddnsne3qj6', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd3kt63gyppckfq73gwzvppc', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd3kt665y8zqjvx9bdyyxezx', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd3kt67egzdhm6dprxhccwde', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd3kt6fxs1v8w53vz36etx80', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd3tv8qx02xg9vacsdh9rqw5', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd4x74hhf3pt8nm06gq0xcmb', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd4x76cphrk6mp45hrnc9ybq', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd4x76qjgp10tajm114c5rdh', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd4yr9xpg5pw6896x6ezsnbp', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd4yra7ya8yf4aqm2ny4xgyw', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);

-- leads: email, name, organisation, phone, first_seen_at, last_seen_at
INSERT INTO leads VALUES ('demo-visitor@example.com', 'Ada', 'Example Ltd', '+49 30 1234', 1800000382360, 1800000382360);
INSERT INTO leads VALUES ('bare-demo@example.com', 'Ada', NULL, NULL, 1800000393429, 1800000393429);
INSERT INTO leads VALUES ('shop-demo@example.com', 'Ada', NULL, NULL, 1800000396526, 1800000396526);
INSERT INTO leads VALUES ('blog-demo@example.com', 'Ada', NULL, NULL, 1800000399363, 1800000399363);

-- form_submissions: id, form, email, fields, received_at, request
INSERT INTO form_submissions VALUES ('form-demo-visitor', 'demo_request', 'demo-visitor@example.com', '{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234"}', 1800000382360, 'req_5a72qkd4jwc21evd1xvfjfhpm4');
INSERT INTO form_submissions VALUES ('form-pledged', 'pledge', 'pledged@example.com', '{"amount":"49.90","beneficiary":"The library","currency":"EUR","email":"pledged@example.com","name":"Ada"}', 1800000382618, 'req_yjgfx6ybgcq9647v8fhprrdnw8');
INSERT INTO form_submissions VALUES ('form-undecided', 'application', 'undecided@example.com', '{"email":"undecided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1800000382881, 'req_kykphg84r1rtj1cacpeyrtqf0c');
INSERT INTO form_submissions VALUES ('form-decided', 'application', 'decided@example.com', '{"email":"decided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1800000383175, 'req_4x5vsef3ym3pdcrvfzj3z2c3fm');
INSERT INTO form_submissions VALUES ('form-bare-pledge', 'pledge', 'bare-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"bare-pledge@example.com","name":"Ada"}', 1800000393398, 'req_tm4ccs38ge6jtygt99c7wmhc14');
INSERT INTO form_submissions VALUES ('form-bare-demo', 'demo_request', 'bare-demo@example.com', '{"email":"bare-demo@example.com","name":"Ada"}', 1800000393429, 'req_q9b25md7nesryzm1hav8s0an7r');
INSERT INTO form_submissions VALUES ('form-shop-pledge', 'pledge', 'shop-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"shop-pledge@example.com","name":"Ada"}', 1800000396423, 'req_91verxfz0gwk13hhywrtfd19zg');
INSERT INTO form_submissions VALUES ('form-shop-demo', 'demo_request', 'shop-demo@example.com', '{"email":"shop-demo@example.com","name":"Ada"}', 1800000396526, 'req_p43a1sr295hywsyt7m2ncrk7e8');
INSERT INTO form_submissions VALUES ('form-blog-pledge', 'pledge', 'blog-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"blog-pledge@example.com","name":"Ada"}', 1800000399219, 'req_0gbg08m4ewgw4atqw79my1rrvm');
INSERT INTO form_submissions VALUES ('form-blog-demo', 'demo_request', 'blog-demo@example.com', '{"email":"blog-demo@example.com","name":"Ada"}', 1800000399363, 'req_28rzwexy5w5vwb8scx75tnk5a0');
INSERT INTO form_submissions VALUES ('form-page-pledge', 'pledge', 'page-pledge@example.com', '{"amount":"7","beneficiary":"The library","currency":"EUR","email":"page-pledge@example.com","name":"Ada"}', 1800000401977, 'req_vcprj1z3q0bgzv08y2e1fga1p4');
INSERT INTO form_submissions VALUES ('deferred-one', 'pledge', 'deferred-one@gmail.com', '{"amount":"10.00","beneficiary":"The library","currency":"EUR","email":"deferred-one@gmail.com","name":"Ada"}', 1800000420878, 'req_axw6knemet0qzshhkcvg73nabr');
INSERT INTO form_submissions VALUES ('deferred-other', 'pledge', 'deferred-other@gmail.com', '{"amount":"10.00","beneficiary":"The library","currency":"EUR","email":"deferred-other@gmail.com","name":"Ada"}', 1800000421179, 'req_9h1wrxffp2cc2ezjqjeqfdbgaw');
INSERT INTO form_submissions VALUES ('deferred-last', 'pledge', 'deferred-last@gmail.com', '{"amount":"10.00","beneficiary":"The library","currency":"EUR","email":"deferred-last@gmail.com","name":"Ada"}', 1800000423139, 'req_jhagjmfwc9ctbff94arfnreevc');

-- applications: seq, id, email, name, programme, message, received_at, decision, round, decided_at, outbox_id
INSERT INTO applications VALUES (1, 'form-undecided', 'undecided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1800000382881, NULL, 0, NULL, NULL);
INSERT INTO applications VALUES (2, 'form-decided', 'decided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1800000383175, 'accepted', 1, 1800000383430, 'dec_dd4x6zv1k80z1te61md6n5c8');

-- invitations: seq, id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id
INSERT INTO invitations VALUES (1, 'cf2b536d11276de05a2749f0d649d19c', 'programme-invited', 'Mentoring', 'invited@example.com', 'Ada', 'Grace', 1800000383618, 'inv_dd4x6zzb6p1pzgf8n7gxjtxc');
INSERT INTO invitations VALUES (2, '862bf418b2435085cfc904cd28a4bd88', 'bare_programme', 'Mentoring', 'bare-invited@example.com', NULL, 'Grace', 1800000393530, 'inv_dd4x7294xaezye7537jgac4g');
INSERT INTO invitations VALUES (3, '21ccff8237e0d671b765e1cd64535e10', 'shop_programme', 'Mentoring', 'shop-invited@example.com', NULL, 'Grace', 1800000396588, 'inv_dd4x733zbdth28f36m74z2ww');
INSERT INTO invitations VALUES (4, '0b7118b06fad9793602ec7b20be89ab3', 'blog/blog_programme', 'Mentoring', 'blog-invited@example.com', NULL, 'Grace', 1800000399564, 'inv_dd4x73te0w8s8c2xem4tec4x');
INSERT INTO invitations VALUES (5, 'a1f992b708f1e4072310d69c3f26b0fc', 'programme-in_paused_family', 'Mentoring', 'in-paused-family@example.com', 'Ada', 'Grace', 1800002727938, 'inv_dd4xs9z7staapm16wgxn3dwf');

-- pledges: id, email, name, amount, currency, beneficiary, recorded_at, outbox_id
INSERT INTO pledges VALUES ('form-pledged', 'pledged@example.com', 'Ada', '49.90', 'EUR', 'The library', 1800000382618, 'plg_dd4x6zn6s8bct60n04zq0vdx');
INSERT INTO pledges VALUES ('form-bare-pledge', 'bare-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1800000393398, 'plg_dd4x72cz0h1nqdyh6szf7567');
INSERT INTO pledges VALUES ('form-shop-pledge', 'shop-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1800000396423, 'plg_dd4x731vww573jw4b16gr3dg');
INSERT INTO pledges VALUES ('form-blog-pledge', 'blog-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1800000399219, 'plg_dd4x73rf9pvfhc7pxa4qz617');
INSERT INTO pledges VALUES ('form-page-pledge', 'page-pledge@example.com', 'Ada', '7', 'EUR', 'The library', 1800000401977, 'plg_dd4x74csgkmgbgb61yzqapax');
INSERT INTO pledges VALUES ('deferred-one', 'deferred-one@gmail.com', 'Ada', '10.00', 'EUR', 'The library', 1800000420878, 'plg_dd4x790sjpkyq8gdtz2x0ajj');
INSERT INTO pledges VALUES ('deferred-other', 'deferred-other@gmail.com', 'Ada', '10.00', 'EUR', 'The library', 1800000421179, 'plg_dd4x79bx0c4s4gq7kbqg1c1n');
INSERT INTO pledges VALUES ('deferred-last', 'deferred-last@gmail.com', 'Ada', '10.00', 'EUR', 'The library', 1800000423139, 'plg_dd4x79ta22gr3vhktbwyss97');

-- letterbox: seq, id, intent, created_at, closed_at, outbox_id, secret, refused, edits
INSERT INTO letterbox VALUES (1, 'letter-adopted', '', 1800000384752, 1800000384828, 'ntc_dd4x7018npg9mqws4gat2h2f', NULL, NULL, 0);
INSERT INTO letterbox VALUES (2, 'letter-refused', '{"family":"notice","idempotencyKey":"letter_refused","to":"nobody","content":{"subject":"The mail \"letter_refused\"","text":"Good news."}}', 1800000385325, 1800000385375, NULL, NULL, 'address_at_missing', 0);
INSERT INTO letterbox VALUES (3, 'letter-discarded', '', 1800000385451, 1800000385535, NULL, NULL, 'address_at_missing', 1);
INSERT INTO letterbox VALUES (4, 'letter-mended', '', 1800000385602, 1800000385958, 'ntc_dd4x70aax1ccrdg26ycv6att', NULL, NULL, 1);
INSERT INTO letterbox VALUES (5, 'letter-waiting', '{"family":"notice","idempotencyKey":"letter_waiting","to":"letter-waiting@example.com","content":{"subject":"The mail \"letter_waiting\"","text":"Good news."}}', 1800006737809, NULL, NULL, NULL, NULL, 0);

-- alarms: code, figure, since, seen_at, told_at, told_figure, unheard, apps, began_at, stops
INSERT INTO alarms VALUES ('dead_letters', 3, 1799866819540, 1800000410035, 1800000387453, 5, 2, 'notice (letter_unreadable), report_test (security_error)', 1799866819540, NULL);
INSERT INTO alarms VALUES ('outcomes_unknown', 6, 1800000010736, 1800000412818, 1800000387453, 3, 2, 'report, campaign, notice', 1800000010736, NULL);
INSERT INTO alarms VALUES ('mails_dropped', 1, 1800000379986, 1800000379986, 1800000379986, 2, 2, 'email that the provider has dropped', 1800000379986, NULL);
INSERT INTO alarms VALUES ('input_parked', 4, 1800000387453, 1800000387453, 1800000387453, 4, 2, NULL, 1800000387453, NULL);
INSERT INTO alarms VALUES ('app_limit', 1, 1800000412818, 1800000412818, 1800000412818, 2, 2, 'capped', 1800000412818, NULL);
INSERT INTO alarms VALUES ('app_limit_near', 1, 1800000412818, 1800000412818, 1800000412818, 2, 2, 'capped', 1800000412818, NULL);
INSERT INTO alarms VALUES ('hand_over_late', 1, 1800000605886, 1800002725105, 1800002725105, 2, 2, 'the app blog, notice from the app shop', 1799999765101, '[["*","blog","sweep",1800000420850,null,null]]');
INSERT INTO alarms VALUES ('mails_bounced', 4, 1800000605886, 1800000605886, 1800000605886, 4, 2, 'email through resend (mail_size)', 1800000417737, NULL);
INSERT INTO alarms VALUES ('bounces_high', 14, 1800000605886, 1800000605886, 1800000605886, 159090, 2, NULL, 1800000605886, NULL);
INSERT INTO alarms VALUES ('results_missing', 108, 1800000786394, 1800006329173, 1800001461517, 156, 2, 'notice, all email (expired), d1990f97 (expired), email to one domain (expired), email to one domain, all email, d1990f97, notice (bounced), emails (no_result), email through resend (no_events), d1990f97 (no_result), email to one domain (no_result), email through resend (provider_late), all email (no_result)', 1800000003904, '[["emails","","result",1800000396334,null,null,[11,12,10,11,1800000411502,1800000411502,0,"no_result","em_dd4x76rbwdtmsemc8yqe0xyx","","no_result"]],["notice","","result",1800000384828,null,null,[12,12,26,3,1800002724508,1800001281242,1800000857250,"failed","ntc_dd4xe0aekpafmyq2hxm5kpwb","","bounced"]],["domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7","","result",1800000399564,null,null,[11,12,2,5,1800002724508,1800000978101,0,"expired","rpt_dd4xapqsx7r595br2jrj4bpk","","no_result expired"]],["*","d1990f97","result",1800000380391,null,null,[11,12,3,5,1800002724508,1800000978101,1800000423139,"expired","rpt_dd4xapqsx7r595br2jrj4bpk","","no_result expired"]],["*","","result",1800000003904,null,null,[11,12,10,5,1800002724508,1800000978101,1800000018876,"expired","rpt_dd4xapqsx7r595br2jrj4bpk","","no_result expired"]]]');
INSERT INTO alarms VALUES ('requests_refused', 6, 1800001098466, 1800002725105, 1800002725105, 6, 2, 'missing from the app shop (family_unknown), notice from the app blog (time_invalid), not_deployed from the app blog (family_unknown)', 1800000857986, '[["missing","shop","stall",1800000606067,null,null]]');
INSERT INTO alarms VALUES ('mails_expired', 3, 1800001098466, 1800001280608, 1800001280608, 3, 2, 'report (never tried), report (expired on arrival)', 1800000858031, NULL);
INSERT INTO alarms VALUES ('mails_failing', 2, 1800001098466, 1800001098466, 1800001098466, 3, 2, 'report (validation_error), notice (refused_by_server), notice (invalid_parameter)', 1800000409475, NULL);
INSERT INTO alarms VALUES ('mails_deferred', 3, 1800001098466, 1800001098466, 1800001098466, 3, 2, 'email to Gmail', 1800000421029, NULL);
INSERT INTO alarms VALUES ('webhook_fails', 9, 1800001098466, 1800001098466, 1800001098466, 9, 2, NULL, 1800001098466, NULL);
INSERT INTO alarms VALUES ('queue_stuck', 7, 1800002725105, 1800006329173, 1800002725105, 10, 2, NULL, 1800002725105, '[["*","","queue",1800002725105,null,null]]');

-- reconciliations: day, at, recorded, counted, sent, heard, strays, owed, accepted
INSERT INTO reconciliations VALUES (1799712000000, 1799830807048, 3, 3, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799798400000, 1799913602137, 14, 14, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799884800000, 1800000009440, 17, 17, 0, 0, 0, 6, NULL);

-- pauses_behind: scope, reason, until, created_at
INSERT INTO pauses_behind VALUES ('*', 'reputation', 1800010337744, 1800006737768);

-- operator_orders: id, at, changes
INSERT INTO operator_orders VALUES ('copy-of-a-dead-letter', 1800000402939, 2490);
INSERT INTO operator_orders VALUES ('copy-of-a-sent-mail', 1800000402810, 2466);
INSERT INTO operator_orders VALUES ('copy_dead', 1799859618859, 452);
INSERT INTO operator_orders VALUES ('copy_failed', 1800000409860, 2865);
INSERT INTO operator_orders VALUES ('copy_of_copy', 1800000410252, 2911);
INSERT INTO operator_orders VALUES ('copy_waiting', 1800006696148, 4547);
INSERT INTO operator_orders VALUES ('pause-invitations', 1800002727842, 4288);

-- samples: at, seen_at, late_ms, sent
INSERT INTO samples VALUES (1799838000000, 1799838010935, 7202785, 0);
INSERT INTO samples VALUES (1799845200000, 1799845213191, 14405041, 0);
INSERT INTO samples VALUES (1799852400000, 1799852415226, 21607076, 0);
INSERT INTO samples VALUES (1799859600000, 1799859616771, 28808621, 0);
INSERT INTO samples VALUES (1799866800000, 1799866819540, 7200668, 0);
INSERT INTO samples VALUES (1799874000000, 1799874021006, 14402134, 0);
INSERT INTO samples VALUES (1799881200000, 1799881222050, 21603178, 0);
INSERT INTO samples VALUES (1799888400000, 1799888423095, 28804223, 0);
INSERT INTO samples VALUES (1799913600000, 1799913603361, 3260, 0);
INSERT INTO samples VALUES (1800000000000, 1800000414446, 86409339, 70);
INSERT INTO samples VALUES (1800000600000, 1800001100182, 120365, 19);
INSERT INTO samples VALUES (1800001200000, 1800001461517, 0, 1);
INSERT INTO samples VALUES (1800002400000, 1800002725105, 961172, 0);
INSERT INTO samples VALUES (1800006000000, 1800006329173, 3600468, 0);

-- provider_requests: id, mails, body, created_at
INSERT INTO provider_requests VALUES ('sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient@example.com","subject":"The report \"dead_recipient\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dd3kt665y8zqjvx9bdyyxezx.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dd3kt665y8zqjvx9bdyyxezx"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799830808610);
INSERT INTO provider_requests VALUES ('sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown@example.com","subject":"The mail \"unknown\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48101fqbva059v32fdhsk3.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48101fqbva059v32fdhsk3"}]}', 1799913600429);
INSERT INTO provider_requests VALUES ('sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown-then-sent-again@example.com","subject":"The mail \"unknown_then_sent_again\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48100t9ph66j54m98dss7y.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48100t9ph66j54m98dss7y"}]}', 1799913600429);
INSERT INTO provider_requests VALUES ('bat_qprfvkxvdbsmanaqy2xxdx71v0', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd4810c4cwdygr9724ft3qze.j4TtQiASq7aGWhdsd_0Nig?for=campaign.7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444.Bn7Fmztb7ywH_2LD-WOC2w>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd4810c4cwdygr9724ft3qze.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd4810c4cwdygr9724ft3qze"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd4810ebsgkd0x54rmf18m34.n-WEh59CymkUKX118FcAqg?for=campaign.26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d.iKNggQ_fghZ3A8jh0-Yi-A>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd4810ebsgkd0x54rmf18m34.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd4810ebsgkd0x54rmf18m34"}]}]', 1799913602430);
INSERT INTO provider_requests VALUES ('sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-unknown@example.com","subject":"The report \"bound_unknown\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd4x6z8msfy0s3ayxsnfqyyv.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1800000381890);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4x75632nxentwjjnjx2art.stored"}}', 1800000404753);
INSERT INTO provider_requests VALUES ('sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-failed@example.com","subject":"The mail \"chain_to_failed\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4x75b9n1g5e7bt28yypsa9.stored"}}', 1800000405739);
INSERT INTO provider_requests VALUES ('sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-waiting@example.com","subject":"The mail \"chain_to_waiting\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4x75nkpr58dmy8gtb9y7pb.stored"}}', 1800000406498);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4x75tve2abd20kekfmxwek.stored"}}', 1800000407229);
INSERT INTO provider_requests VALUES ('sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"unknown-expired@example.com","subject":"The mail \"unknown_expired\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4x773nbrj77ah1stha6zj0.stored"}}', 1800000412537);
INSERT INTO provider_requests VALUES ('sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-refused@example.com","subject":"The mail \"quota_refused\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4xhs426tg93h6trkr1hb6h.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4xhs426tg93h6trkr1hb6h"}]}', 1800001764224);
INSERT INTO provider_requests VALUES ('sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-one@example.com","subject":"The mail \"quota_backlog_one\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4xfdwznprxsr6c6qb7b7cd.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4xfdwznprxsr6c6qb7b7cd"}]}', 1800006329578);
INSERT INTO provider_requests VALUES ('sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-other@example.com","subject":"The mail \"quota_backlog_other\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4xfdveqkdzgzzgqmxap2h3.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4xfdveqkdzgzzgqmxap2h3"}]}', 1800006329578);
INSERT INTO provider_requests VALUES ('sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-last@example.com","subject":"The mail \"quota_backlog_last\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4xfdt1vjnmgrbdvenk44h2.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4xfdt1vjnmgrbdvenk44h2"}]}', 1800006329578);
INSERT INTO provider_requests VALUES ('sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-alone@example.com","subject":"The mail \"frozen_alone\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4xsa2ervfy6r024mxk4r3b.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4xsa2ervfy6r024mxk4r3b"}]}', 1800006329578);
INSERT INTO provider_requests VALUES ('bat_dywks2wk2z67k9abdz5t1yz5wc', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd4xsa0zzx2jtdkhbxtpz24t.7WnZ98UJ1OI3w4wzIAhDfA?for=campaign.d563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea.qkUvYpPHVov2_qQwghlegw>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd4xsa0zzx2jtdkhbxtpz24t.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd4xsa0zzx2jtdkhbxtpz24t"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd4xsa0rg1jjqr8e0gxzqyev.SXgcOutKzUno0L4sAHi-ZQ?for=campaign.01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214.J3dEPEZ1cahAe1P8uLYrrA>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd4xsa0rg1jjqr8e0gxzqyev.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd4xsa0rg1jjqr8e0gxzqyev"}]}]', 1800006329578);
INSERT INTO provider_requests VALUES ('sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"answer-lost@example.com","subject":"The mail \"answer_lost\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4ynf0fwxszwgagtc0ytpjj.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4ynf0fwxszwgagtc0ytpjj"}]}', 1800006332200);
INSERT INTO provider_requests VALUES ('sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"retry@example.com","subject":"The mail \"retry\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4ynf6yb4eqdgg2jabe7wwe.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4ynf6yb4eqdgg2jabe7wwe"}]}', 1800006332338);
INSERT INTO provider_requests VALUES ('sealpost-em_dd4ynf23pxv0jbs8jk8vngq6-0', 1, '{"from":"mail@example.org","to":"large-file@example.com","subject":"The mail \"large_file\"","text":"Good news.","headers":{"Message-ID":"<em_dd4ynf23pxv0jbs8jk8vngq6.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"em_dd4ynf23pxv0jbs8jk8vngq6"}],"attachments":[{"filename":"large.txt","content":"\u0000file stored/em_dd4ynf23pxv0jbs8jk8vngq6/0 65537 ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"},{"filename":"logo.png","content_id":"logo","content":"bm8gcGljdHVyZQ=="}]}', 1800006332890);
INSERT INTO provider_requests VALUES ('sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-frozen@example.com","subject":"The report \"bound_frozen\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd4ynf9me88nkkddnsne3qj6.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1800006333187);
INSERT INTO provider_requests VALUES ('sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-inline@example.com","subject":"The mail \"frozen_inline\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4yrbf84bq4s6brvjs08c3p.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4yrbf84bq4s6brvjs08c3p"}]}', 1800006701404);
INSERT INTO provider_requests VALUES ('sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 1, '{"from":"mail@example.org","to":["put-off-for-address@example.com"],"cc":[],"bcc":[],"subject":"The mail \"put_off_for_address\"","id":"ntc_dd4yrc4fxnaepahyw3ksxvkt","environment":"stored","sender":"\"Sealpost\" <mail@example.org>","headers":{},"parts":[{"text":"Date: Fri, 15 Jan 2027 09:51:45 +0000\r\nFrom: \"Sealpost\" <mail@example.org>\r\nTo: <put-off-for-address@example.com>\r\nSubject: The mail \"put_off_for_address\"\r\nMessage-ID: <ntc_dd4yrc4fxnaepahyw3ksxvkt.stored@example.org>\r\nMIME-Version: 1.0\r\n"},{"text":"Content-Type: text/plain; charset=\"utf-8\"\r\nContent-Transfer-Encoding: 7bit\r\n\r\nGood news."}]}', 1800006705270);
INSERT INTO provider_requests VALUES ('sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"rate-limited@example.com","subject":"The mail \"rate_limited\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd4yrfqkj32hv60sm3sfz38d.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd4yrfqkj32hv60sm3sfz38d"}]}', 1800006718883);

-- outbox_recipients: outbox_id, position, is_to, recipient_hash, domain_hash
INSERT INTO outbox_recipients VALUES ('ntc_dd4x74n3j3j9yvkqrwnpxegc', 0, 1, '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4x74n3j3j9yvkqrwnpxegc', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4x74n3j3j9yvkqrwnpxegc', 2, 0, '21591367110f2b6c39ddb7ea607801b197b5f3624c7349a379ccdd87679ec0dc', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4x74n3j3j9yvkqrwnpxegc', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4x74n3j3j9yvkqrwnpxegc', 4, 0, '4560af80348976fcabc4a110a566762daeb7119defebcce404cd49a7398cbc1d', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4yr9vwp2237wsfw4bn4evg', 0, 1, 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4yr9vwp2237wsfw4bn4evg', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4yr9vwp2237wsfw4bn4evg', 2, 0, '9da23ecc146941501036eac655ca5eba0d15145e7a52cc69d2602799e2f9b74c', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4yr9vwp2237wsfw4bn4evg', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd4yr9vwp2237wsfw4bn4evg', 4, 0, 'bb2324affc804f8e0abf78d7955180730d70f5f7c3dec5aee7197286c21f3637', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76hd0wfz9rydma09wmcz', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76hd0wfz9rydma09wmcz', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76j2x4dtmnhnhms1qdkm', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76j2x4dtmnhnhms1qdkm', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76rpge7y9n4yra3csr6w', 0, 1, '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76rpge7y9n4yra3csr6w', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76sn2k52tr4ec3vsrr4g', 0, 1, '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76sn2k52tr4ec3vsrr4g', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76tdj6bkgnfhase96cyw', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4x76tdj6bkgnfhase96cyw', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');

-- outbox_feed: id, kept_after, webhook_after, webhook_since, dated_until
INSERT INTO outbox_feed VALUES (1, 10, 517, 1799222105958, 517);

-- outbox_deliveries: event_seq, endpoint, since, tries, next_try_at, lease_token, last_error
INSERT INTO outbox_deliveries VALUES (240, 'blog', 1800000399252, 9, 1800008225207, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (245, 'blog', 1800000399641, 9, 1800007990905, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (247, 'blog', 1800000399935, 9, 1800008245768, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (248, 'blog', 1800000399935, 9, 1800008034715, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (249, 'blog', 1800000400018, 9, 1800007627839, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (251, 'blog', 1800000400338, 10, 1800008980674, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (252, 'blog', 1800000400525, 9, 1800007665599, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (254, 'blog', 1800000401581, 9, 1800007890537, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (278, 'blog', 1800000404191, 9, 1800008144624, NULL, 'http_500');

-- outbox_rates: day, family, sent, delivered, bounced, complained, timed, waited_ms, in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d
INSERT INTO outbox_rates VALUES (-1, 'announcement', 1, 0, 0, 0, 1, 1724, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'application_decision', 1, 0, 0, 0, 1, 524, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'campaign', 3, 0, 0, 0, 2, 3792, 0, 0, 0, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'demo_request_visitor', 4, 0, 0, 0, 4, 4294, 0, 0, 0, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'emails', 18, 2, 0, 0, 18, 10571, 2, 7, 16, 18, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (-1, 'invitation', 4, 0, 0, 0, 4, 2840, 0, 0, 4, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'notice', 42, 4, 16, 1, 41, 378659, 13, 29, 37, 40, 40, 40, 40, 40, 41, 41);
INSERT INTO outbox_rates VALUES (-1, 'pledge_receipt', 8, 0, 0, 0, 8, 6158, 2, 4, 6, 8, 8, 8, 8, 8, 8, 8);
INSERT INTO outbox_rates VALUES (-1, 'renewal_notice', 4, 1, 0, 0, 4, 7157, 0, 0, 0, 3, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'report', 3, 0, 0, 0, 3, 1216, 1, 2, 3, 3, 3, 3, 3, 3, 3, 3);
INSERT INTO outbox_rates VALUES (-1, 'report_test', 5, 0, 0, 0, 5, 1609, 4, 4, 4, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20824, 'notice', 3, 1, 2, 0, 3, 1178, 0, 2, 3, 3, 3, 3, 3, 3, 3, 3);
INSERT INTO outbox_rates VALUES (20833, 'announcement', 1, 0, 0, 0, 1, 1724, 0, 0, 0, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20833, 'application_decision', 1, 0, 0, 0, 1, 524, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20833, 'campaign', 3, 0, 0, 0, 2, 3792, 0, 0, 0, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20833, 'demo_request_visitor', 4, 0, 0, 0, 4, 4294, 0, 0, 0, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20833, 'emails', 18, 2, 0, 0, 18, 10571, 2, 7, 16, 18, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (20833, 'invitation', 4, 0, 0, 0, 4, 2840, 0, 0, 4, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20833, 'notice', 39, 3, 14, 1, 38, 377481, 13, 27, 34, 37, 37, 37, 37, 37, 38, 38);
INSERT INTO outbox_rates VALUES (20833, 'pledge_receipt', 8, 0, 0, 0, 8, 6158, 2, 4, 6, 8, 8, 8, 8, 8, 8, 8);
INSERT INTO outbox_rates VALUES (20833, 'renewal_notice', 4, 1, 0, 0, 4, 7157, 0, 0, 0, 3, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20833, 'report', 3, 0, 0, 0, 3, 1216, 1, 2, 3, 3, 3, 3, 3, 3, 3, 3);
INSERT INTO outbox_rates VALUES (20833, 'report_test', 5, 0, 0, 0, 5, 1609, 4, 4, 4, 5, 5, 5, 5, 5, 5, 5);

-- outbox_rates_position: id, counted
INSERT INTO outbox_rates_position VALUES (1, 461);

-- outbox_refusals: app, code, count, first_at, last_at, places
INSERT INTO outbox_refusals VALUES ('blog', 'address_at_missing', 1, 1800000857986, 1800000857986, '[{"family":"notice","field":"to"}]');
INSERT INTO outbox_refusals VALUES ('blog', 'family_unknown', 1, 1800000857986, 1800000857986, '[{"family":"not_deployed","field":"family"}]');
INSERT INTO outbox_refusals VALUES ('blog', 'time_invalid', 1, 1800000857986, 1800000857986, '[{"family":"notice","field":"notBefore"}]');
INSERT INTO outbox_refusals VALUES ('d1990f97', 'time_invalid', 1, 1800000412381, 1800000412381, '[{"family":"notice","field":"notBefore"}]');
INSERT INTO outbox_refusals VALUES ('shop', 'address_at_missing', 1, 1800000402361, 1800000402361, '[{"family":"emails","field":""}]');
INSERT INTO outbox_refusals VALUES ('shop', 'family_unknown', 4, 1800000425714, 1800001461929, '[{"family":"missing","field":"family"}]');
INSERT INTO outbox_refusals VALUES ('store', 'sender_not_allowed', 1, 1800000402241, 1800000402241, '[{"family":"emails","field":""}]');

-- outbox_backup: id, reading, read_at, read_until, closed_by, loading, triggers, restored, moves
INSERT INTO outbox_backup VALUES (1, NULL, NULL, NULL, NULL, NULL, NULL, '[]', '[]');

-- outbox_streaks: provider, since, recipients, mails
INSERT INTO outbox_streaks VALUES ('resend', 1800006727594, '["e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414","bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a","0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6"]', 3);
INSERT INTO outbox_streaks VALUES ('smtp', 1800006706039, '["e3b7ca22ac0f03b153d582638a88aec82a70055f9aded5eb56111489285ce55b","a93ac99e355cce8da46bf6f002ff5acf122d1dbc320c679712190a64e3446e62"]', 2);

-- outbox_recipient_counts: outbox_id, recipient_hash, family, due_at, stopped_at
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4x76hd0wfz9rydma09wmcz', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1800000410459, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4x76j2x4dtmnhnhms1qdkm', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1800000410687, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4x76rpge7y9n4yra3csr6w', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'report_test', 1800000411078, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4x76sn2k52tr4ec3vsrr4g', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'report_test', 1800036410457, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4x76tdj6bkgnfhase96cyw', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1800000411013, 1800000411013);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4yr9xpg5pw6896x6ezsnbp', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'report_test', 1800006695764, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4yrhrdfrb8fh588jr9jd3j', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'report_test', 1800006727723, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4yrhrtrpmfmxgpnsje51aq', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'report_test', 1800006727280, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4yrj01qes0zdst91d4b5ns', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'report_test', 1800006728071, NULL);

-- outbox_daily_counts: kind, day, name, used
INSERT INTO outbox_daily_counts VALUES ('app', 20833, '5a194219', 2);
INSERT INTO outbox_daily_counts VALUES ('app', 20833, 'capped', 2);
INSERT INTO outbox_daily_counts VALUES ('mail', 20833, 'em_dd4x76rbwdtmsemc8yqe0xyx', 1);
INSERT INTO outbox_daily_counts VALUES ('mail', 20833, 'em_dd4x76zc537ja3z9s72s7maa', 0);

-- outbox_refused_mails: recipient_hash, app, family, code, count, last_at, field, is_failure, fault, first_at
INSERT INTO outbox_refused_mails VALUES ('e33834a5c9dc5a8ed982de7b56bd270f93b5154dcb5196be6a9cdd60cc502f67', 'store', 'emails', 'sender_not_allowed', 1, 1800000402241, '', 1, 'set_up', 1800000402241);
INSERT INTO outbox_refused_mails VALUES ('8be680073d07ad5e86f93667d1fda855fad987d116315439ff4b045acf60cc84', 'd1990f97', 'notice', 'time_invalid', 1, 1800000412381, 'notBefore', 1, 'unclear', 1800000412381);
INSERT INTO outbox_refused_mails VALUES ('6717a6e72ca7508dad233341f09fef346a08412e528c25031967857db7b2ea56', 'shop', 'missing', 'family_unknown', 2, 1800001461904, 'family', 1, 'set_up', 1800000425714);
INSERT INTO outbox_refused_mails VALUES ('180e13611da4b35fa48954b9a87f6a53f04bbc25ac43d0011e4f261d863aa1a2', 'shop', 'missing', 'family_unknown', 2, 1800001461929, 'family', 1, 'set_up', 1800000425739);
INSERT INTO outbox_refused_mails VALUES ('3906c8f6c06241219adca74d78ec8f2f92fedc289aa01f9b1ff2d88d12a23d55', 'blog', 'notice', 'time_invalid', 1, 1800000857986, 'notBefore', 3, 'unclear', 1800000857986);
INSERT INTO outbox_refused_mails VALUES ('545148495873db650bb4a9a007d069a1ae3c1ce97af2821eeb9c3520170972d5', 'blog', 'not_deployed', 'family_unknown', 1, 1800000857986, 'family', 2, 'set_up', 1800000857986);

-- outbox_quotas: provider, mails, period_ms, refused_at, known_until, next_turn_at, counted_until
INSERT INTO outbox_quotas VALUES ('resend', 87, 86400000, 1800001764356, 1800520164356, 1800011625524, 1800006328976);

-- outbox_stalls: scope, app, code, family, reason, outbox_id, since, found_at, mails, is_seen_by_checks, proven_after, ended_at, ending, has_returned
INSERT INTO outbox_stalls VALUES ('dismissed:', '', 'mails_expired', '', '', NULL, 1800000786590, 1800000786590, 0, NULL, NULL, 1800000786590, 'dismissed', 0);
INSERT INTO outbox_stalls VALUES ('dismissed:', '', 'requests_refused', '', '', NULL, 1800000606067, 1800000606067, 0, NULL, NULL, 1800000606067, 'dismissed', 0);
INSERT INTO outbox_stalls VALUES ('dismissed:', '', 'sender_refused', '', '', NULL, 1800001461739, 1800001461739, 0, NULL, NULL, 1800001461739, 'dismissed', 0);
INSERT INTO outbox_stalls VALUES ('missing', 'shop', 'requests_refused', 'missing', 'family_unknown', NULL, 1800000606067, 1800002725105, 4, NULL, 1800086400000, NULL, NULL, 1);
INSERT INTO outbox_stalls VALUES ('provider:resend', '', 'mails_failing', 'report_test', 'security_error', 'rpx_dd3kt6fxs1v8w53vz36etx80', 1799830809227, 1799838010935, 4, NULL, NULL, 1800000009440, 'mail_accepted', 0);
INSERT INTO outbox_stalls VALUES ('sender:915fea6109b758628c74245925dd5af5b2b3e6428e58accf506a1c42a8f96b62', '', 'sender_refused', 'notice', 'domain_not_verified', 'ntc_dd4xe0aekpafmyq2hxm5kpwb', 1800001281356, 1800001461517, 1, NULL, 1800086400000, 1800001461739, 'dismissed', 0);

-- outbox_ended_alarms: until, code, since, ending, concerned, late, waiting, expired, failed, unknown, is_to_be_posted, stops
INSERT INTO outbox_ended_alarms VALUES (1800000010736, 'mails_failing', 1799830809227, 'mail_accepted', 'all email through resend (security_error)', 0, 0, 0, 0, 6, 0, '[["provider:resend","","stall",1799830809227,1800000009440,1800000010736]]');
INSERT INTO outbox_ended_alarms VALUES (1800000379986, 'input_parked', 1800000009440, 'cleared', NULL, 0, 0, 0, 0, 0, 0, NULL);
INSERT INTO outbox_ended_alarms VALUES (1800000786394, 'requests_refused', 1800000402241, 'dismissed', 'missing from the app shop (family_unknown), emails from the app store (sender_not_allowed)', 0, 0, 0, 3, 0, 0, '[["missing","shop","stall",1800000425714,1800000786394,1800000786394]]');
INSERT INTO outbox_ended_alarms VALUES (1800000846779, 'mails_expired', 1800000018876, 'dismissed', 'report_test (expired on arrival), notice (expired on arrival)', 1, 0, 4, 2, 3, 0, NULL);
INSERT INTO outbox_ended_alarms VALUES (1800000846779, 'mails_failing', 1800000409475, 'cleared', 'report (validation_error)', 0, 0, 3, 2, 3, 0, NULL);
INSERT INTO outbox_ended_alarms VALUES (1800002725105, 'sender_refused', 1800001281356, 'dismissed', 'notice (domain_not_verified)', 0, 0, 0, 1, 0, 0, '[["sender:915fea6109b758628c74245925dd5af5b2b3e6428e58accf506a1c42a8f96b62","","stall",1800001281356,1800002725105,1800002725105]]');

-- sqlite_sequence: name, seq
INSERT INTO sqlite_sequence VALUES ('events', 517);
INSERT INTO sqlite_sequence VALUES ('suppression_history', 17);
INSERT INTO sqlite_sequence VALUES ('outbox', 184);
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
