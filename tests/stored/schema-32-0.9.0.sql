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
  CONSTRAINT members_have_a_place CHECK ((request_position IS NULL) = (request_id IS NULL)), goes_alone INTEGER NOT NULL DEFAULT 0 CHECK (goes_alone IN (0, 1)), called_off_at INTEGER, claims_before INTEGER NOT NULL DEFAULT 0, kept_until INTEGER NOT NULL DEFAULT 0, app TEXT, via_emails INTEGER NOT NULL DEFAULT 0, batch_of TEXT, left_out TEXT, copy_of TEXT, app_tokens TEXT, search_text TEXT, published_at INTEGER, refusals TEXT, first_copy_provider TEXT, standalone_request TEXT, first_id TEXT, id_status TEXT, held_by TEXT, quota_turn_at INTEGER,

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
, set_by TEXT NOT NULL DEFAULT 'system' CHECK (set_by IN ('system', 'operator')), outbox_id TEXT, mail_probes_at INTEGER, mail_failed_at INTEGER, credentials_hash TEXT) STRICT, WITHOUT ROWID;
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
, counts_after TEXT, counts_until TEXT, counts_due_at INTEGER, judged_at INTEGER) STRICT;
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
, apps TEXT, began_at INTEGER) STRICT;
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
  last_at INTEGER NOT NULL, field TEXT NOT NULL DEFAULT '', is_failure INTEGER NOT NULL DEFAULT 0,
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
  ending TEXT,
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
  PRIMARY KEY (until, code)
) STRICT, WITHOUT ROWID;

-- schema_migrations: version, name, sha256, serves_from, applied_at
INSERT INTO schema_migrations VALUES (1, '0001_outbox', 'a530ef61710f1c9ef7e415d926735e3ea533d5f51e770d5f71a754f98ced5467', 1, 1799034822607);
INSERT INTO schema_migrations VALUES (2, '0002_hearing_back', 'ead6fd3bb5bc81424fafaad4c67b7a60297a8e7abe3d5c3821887c8766254491', 1, 1799034822607);
INSERT INTO schema_migrations VALUES (3, '0003_time_and_identity', '5addb77ae807fe60030c8a76a31c936b0410a2658089e08da9b6fdb5d637caee', 1, 1799034822607);
INSERT INTO schema_migrations VALUES (4, '0004_flows', '3d03b8377341ab5a222e184a7f8f4b83a93f6f7f9a41e8a303aad2d7c1332e84', 1, 1799034822607);
INSERT INTO schema_migrations VALUES (5, '0005_operate', '64463ef7d4fef757f1ce8bdaf81f8972475d5e00dd79d55f2af8c8053b36e938', 1, 1799034822607);
INSERT INTO schema_migrations VALUES (6, '0006_look_for', '210cf8cdebd80f396446525603d006642392967f39ba77afa6db6004875a2aca', 1, 1799034822607);
INSERT INTO schema_migrations VALUES (7, '0007_requests', '91ec0edbdb04ad6a44d3118d0748f88414edaf1439b35e475449af67f3624ed8', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (8, '0008_whole_messages', 'fffd1b114fbe7e6f4870e0f73821d063f25c0281aeb16d6f11b228c83bad3cb2', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (9, '0009_events_for_apps', '95ce18f33a2f7fdf454efe536a0a1ff36efcc25e4dad859263acb6ba77c69255', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (10, '0010_fewer_writes', '6fe25788c7c70e0563ab7b54110ac5e4ff1a9495257cad54961754b22e500ea5', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (11, '0011_support', '7104f8483df3737f6c649fbf80d85ea7afb8646b642e27562cb5e721b363747f', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (12, '0012_owners_and_refusals', '587b77441c6213df8e87fc64975cb2ca63d4ee671e9e8ae2ec5596577b125aca', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (13, '0013_refusals', 'b54fd0a9d8ebe461e175d6b8cb87277a02eed409ef06692c1add5c98b82fd361', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (14, '0014_backups', 'e9f6f8367d4eab6405dca53fa5ad7583dfc5c99218ccffef64b4f161a6ba45ee', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (15, '0015_support_answers', 'b270923cec00bffad26c2de88ccba636246cfe2780946cfd23ec23625b032e4f', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (16, '0016_fewer_rows', '8450111958d6bea7fdf50d242f4686d4e4e62261157650f0225de12aa8e76761', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (17, '0017_routing', '54c7aba1e5fac581e2c26ddd00bd107498c56c4fd1b6b98c6eeefce2fa53700c', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (18, '0018_first_copies_and_moves', '9c29f2c695462b50c9e31715928c4c225561f04caad92ed1d77b6f176d696c83', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (19, '0019_deletion', '81b0a8e6c39c683f12c4f643c6a9924c3f0d473e4855a0c0d7aed81f0d3809e8', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (20, '0020_recipient_limit', '7424db83b9fc7dc105172dc97d2ae51f6d72d9767fc66330439df593a6ca963e', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (21, '0021_daily_limit', '6d38273b2bf0713947676d5faf949cd95d12e1ddaa796e6c474295d623998669', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (22, '0022_waiting', 'c222aa41ec2b0f942738c9e35bd56236a29208c886bee5ac9d1f1a2c3a0767df', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (23, '0023_refusals_and_imports', 'e23a24eeead4b128b1984f83604bed2dd2418fbf41d3d2810064489bf4b9e659', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (24, '0024_first_ids', '64bc2ee0fb95a6af90ddeeb7485db38ce1ac17924eee238e1cc66ae192f6804f', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (25, '0025_events_of_ids', 'a9284d48b562a3fb98cfb7c88fa2f944aa14f86507462ccfbf7de99b6ec34537', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (26, '0026_one_state', 'cb7e0eedc22bf929aff2b65fcc4030c2d021af38c7972a089bfa6d9055578e28', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (27, '0027_sent_before_external', 'd0a3ad582715854847b3406b26576d2b3b9b53e861340466e52379e7ddd9c3fd', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (28, '0028_held_mails', 'e4f1fe06411c1285366b8aa08b20bb2eeeb8107cfd14e64cc78e5a24119838bc', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (29, '0029_refused_fields', 'df3402652af91c21556df60b98b08553e928e9f748ab3d7ba0a940c4fb426c6d', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (30, '0030_latest_events', '9a48cc8acf687b0033213bb15e2009cf8e4a12fd5d21b8515dc198ff0fb7c446', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (31, '0031_cheaper_events', 'e6602151da5bfc06d1b33471743b1cafd5af94a1f9087176e3ad52317835f9d5', 7, 1799034822607);
INSERT INTO schema_migrations VALUES (32, '0032_quotas', 'eb64dcc59533ae8a92a09a28be895746a04ef2a03d8b0617ed1633cbf446f159', 7, 1799034822607);

-- outbox: seq, id, family, template, template_version, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, dead_class, delivery, claim_token, claim_expires_at, claim_count, suspect, lone_claim, lone_deaths, attempt_count, publish_count, relay_at, next_attempt_at, not_before, not_after, doubts, window_anchor_at, letter_bytes, request_sha256, request_bytes, provider, provider_scope, provider_message_id, last_error, created_at, updated_at, settled_at, pruned_at, delivery_at, delivery_rank, delivery_detail, resend_of, resolved_at, look_up_at, look_ups, letter_gone, priority, bulk, domain_hash, send_id, replay_batch, request_id, request_position, goes_alone, called_off_at, claims_before, kept_until, app, via_emails, batch_of, left_out, copy_of, app_tokens, search_text, published_at, refusals, first_copy_provider, standalone_request, first_id, id_status, held_by, quota_turn_at
INSERT INTO outbox VALUES (1, 'ntc_dcya60besj79nvy1wq02hnny', 'notice', NULL, NULL, 0, 0, '97f9d0f17f2e978897312a7ed9634387003210b8fe87b1b157d57c804f51278f', 1, 'k1', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799136001678, 123, 'db1bf666b5809bd7426b4751c79e6a55e1c01f33c03637735c7977b21c17e2f8', 325, 'resend', 'main', 'aa8c46ee-57e1-4fed-ae0a-00108464d0fc', NULL, 1799136001582, 1799913606624, 1799136001837, 1799744401150, 1799935201557, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, 'db1bf666', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (2, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'report_test', NULL, NULL, 0, 0, '54e735c93a4205381a9cbf2e6d47cd53947a25ab728cf7b25f3e00302352b1e3', 1, 'k1', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799744401482, 241, '550cf81a0560ca3cbd33a90afff33479949173b9f84944f281fff17c9ff8af2d', 445, 'resend', 'main', NULL, 'security_error', 1799744401357, 1799773205971, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient@example.com the report "dead_recipient"', 1799744401421, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799773205374,"for_good":false,"deferrals":null}]', NULL, '550cf81a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (3, 'rpx_dd2yq49vngfmnbcvma31an23', 'report_test', NULL, NULL, 0, 0, 'f81fdbb05e21d338118afa7fa7ef60cbf540b402a165bf9ba00877dd2b0887cd', 1, 'k1', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799744401553, 255, 'e4bf2d40426d11ce1337c0c0bd399ef49e41147bbcdc668c0d49943c1705ff8d', 459, 'resend', 'main', NULL, NULL, 1799744401410, 1799913983340, 1799913983340, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', 1799744401507, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799773205575,"for_good":false,"deferrals":null}]', NULL, 'e4bf2d40', 'rpx_dd2yq49vngfmnbcvma31an23', 'sent', NULL, NULL);
INSERT INTO outbox VALUES (4, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'report_test', NULL, NULL, 0, 0, '61062114a49912dbe168f1ce82cd40c6176686f91cb83f244cc16994425d79a1', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799744401633, 253, '5aee9d16ee2e462dfe9b23b9fa00dbdbe14607aacf0a7f0fab9b82ec7a7eaf07', 457, 'resend', 'main', NULL, NULL, 1799744401526, 1799773206120, 1799773206120, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', 1799744401588, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799773205800,"for_good":false,"deferrals":null}]', NULL, '5aee9d16', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'sent', NULL, NULL);
INSERT INTO outbox VALUES (5, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'report_test', NULL, NULL, 0, 0, 'ea95bc85c4daad7dd81f620b13968111b1a534ce2e1f7434302342abdd01e0da', 1, 'k1', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799744401719, 263, 'd25d68ed54bc70c41a909201b6ddfb9f30ca4249bc161319211ba4611d3621fd', 467, 'resend', 'main', NULL, NULL, 1799744401604, 1799920071863, 1799920071863, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', 1799744401679, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799773205971,"for_good":false,"deferrals":null}]', NULL, 'd25d68ed', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'pending', NULL, NULL);
INSERT INTO outbox VALUES (6, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'report_test', NULL, NULL, 0, 0, '4208caa05ee63ce19791b7b87af45301f3616ddef4d7339f77fc90ac90c5dd6d', 1, 'k1', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-5ea31943a936242e0228c64e71a379a790683af7205a62b3cb323c37747a6764-0', 'canceled', 'replaced_by_copy', NULL, NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1799773206195, 253, '8e164d522816e57e2a98c715889f4458e14b198e08f35dd67d141b2a79363f48', 457, 'resend', 'main', NULL, NULL, 1799773206120, 1799913988382, 1799913988382, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5ea31943a936242e0228c64e71a379a790683af7205a62b3cb323c37747a6764-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, '[{"provider":"resend","rate_limits":0,"count":5,"last_at":1799802007447,"for_good":false,"deferrals":null}]', NULL, '8e164d52', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', NULL, NULL, NULL);
INSERT INTO outbox VALUES (7, 'ntc_dd3jy072qeqtxfe8gxdqdvgp', 'notice', NULL, NULL, 0, 0, 'bce4efaefd6c7625e1310a56dc3435030f71837c6e7658d16c4cd7d3cec880d6', 1, 'k1', '60b5c00f7d9b3ef189e9b98d3936dd1319e5a93b71bde6e37986af26695eb420', 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827200162, 109, '866ef976177edaf92a85751ed41ef14b2adf46b66c1e72178b914137df1c7727', 311, 'resend', 'main', NULL, 'provider_window_closed', 1799827200013, 1799913605165, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown@example.com the mail "unknown"', 1799827200042, NULL, NULL, '866ef976', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (8, 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'notice', NULL, NULL, 0, 0, '43cd5d694be9706a8c19d417a8ab54ec1e6d10dc796b6d245d86a591d8562ba3', 1, 'k1', '948c4967e464bd6aea3d84c1a7d5d79d1b06825ec6f6fe6dcc4b2f3afd2fedb1', 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827200162, 129, '33a5f3207ca8f8f7509e53a3d8bc13efe2f7d6bc355cb8c17abf651ca0f0a8a0', 331, 'resend', 'main', '33c700de-c008-4e39-8a21-85d56f68e725', NULL, 1799827200013, 1799913606702, 1799913606702, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent@example.com the mail "unknown_then_sent"', 1799827200042, NULL, NULL, '33a5f320', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (9, 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'notice', NULL, NULL, 0, 0, 'a0dfd36baa1f84001376ca9dc4afd008c2251c633c369378385fcd399a4cfcc4', 1, 'k1', '8a0b66fe631446237492bb7714f433bb8710fe4331fa8b1ed73a9a716dada763', 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 'failed', 'verdict_not_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 0, 1799827200162, 137, '653ff7efb6455e924e0c4cd5684adc54c1cc510bfbf85d69801ea4edca9d6be6', 339, 'resend', 'main', NULL, 'verdict_not_sent', 1799827200013, 1799913606906, 1799913606906, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-not-sent@example.com the mail "unknown_then_not_sent"', 1799827200042, NULL, NULL, '653ff7ef', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (10, 'ntc_dd3jy02h75r35refmb65edzv', 'notice', NULL, NULL, 0, 0, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827200162, 141, 'aaec8e507f56a098a7799b65004c9a05bfbe1143bfb67d3021616ac6a137f175', 343, 'resend', 'main', NULL, 'provider_window_closed', 1799827200013, 1799913606985, NULL, NULL, NULL, NULL, NULL, NULL, 1799913606985, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-then-sent-again@example.com the mail "unknown_then_sent_again"', 1799827200042, NULL, NULL, 'aaec8e50', 'ntc_dd3jy02h75r35refmb65edzv', 'sent', NULL, NULL);
INSERT INTO outbox VALUES (11, 'cmp_dd3jy04kfk89gm7964resg7c', 'campaign', NULL, NULL, 0, 0, '1bf2a254c7181fe0d34246702a5c3f6e5634b59728b55b0ffd229b4fc1d4165f', 1, 'k1', '7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444', 'sealpost-aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827201263, 107, '80c8361d1ca08044cc24ce650b2956f633ed053fdde4e61fa7a821709c352f60', 578, 'resend', 'main', 'c7dadf04-9be6-4bb0-826f-e4faf1bb0900', NULL, 1799827200982, 1799913606806, 1799913606806, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_faqj40gd9y0p6p7xxxg01rjrw4', 0, 0, NULL, 0, 1799827201132, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-one@example.com spring', 1799827201132, NULL, NULL, '80c8361d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (12, 'cmp_dd3jy07qv2pqkzmg04xgfvsy', 'campaign', NULL, NULL, 0, 0, '9c9a7c23ef150d9444a082224f07923a9f223443d0a4446728405b70d5a7ee5e', 1, 'k1', '26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d', 'sealpost-c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 2, NULL, NULL, NULL, NULL, 1, 1799827201263, 109, '80c8361d1ca08044cc24ce650b2956f633ed053fdde4e61fa7a821709c352f60', 580, 'resend', 'main', NULL, 'provider_window_closed', 1799827200982, 1799913605165, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_faqj40gd9y0p6p7xxxg01rjrw4', 1, 0, NULL, 0, 1799827201132, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shared-unknown-other@example.com spring', 1799827201132, NULL, NULL, '80c8361d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (13, 'rpt_dd4810hyn7c0enc37ev1tjjj', 'report', NULL, NULL, 0, 0, '5a9fef0d7ad76438dd5efed8e198095001c5aef373bddf3dd5c2829e700a0b47', 1, 'k2', '3144ba13184c3aa5624ed3507089bfaa4bee006feef5875a09b3b0a00e1799d8', 'sealpost-88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947-0', 'shadowed', 'shadow_mode', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 229, NULL, NULL, NULL, NULL, NULL, NULL, 1799913602095, 1799913602095, 1799913602095, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'shadowed@example.com the report "shadowed"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (14, 'ntc_dd4810jv5500dtyx3s4ab4sy', 'notice', NULL, NULL, 0, 0, 'fdaa82e5ab44b8a0759b3955c30d5ece3d93cae99db655383913900fa8a882b3', 1, 'k2', '952e3ac153df079790a689ec5073bb9c00b9b7ff7a84c0eb10d218e324e643dc', 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913602282, 117, 'aee6439ea4b603c1b4b6c9550b4bbe1c698e69da71a5a98f420bb68f8e86f310', 319, 'resend', 'main', '2221e12b-3e9d-4cde-b085-f44ff59512ef', NULL, 1799913602225, 1799913602406, 1799913602406, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', 0, 0, NULL, 0, 0, 'club', 0, NULL, NULL, NULL, '["cc2585df"]', 'club-intent@example.com the mail "club_intent"', 0, NULL, NULL, 'aee6439e', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (15, 'em_dd4810pxaz977e8c9c55q75f', 'emails', NULL, NULL, 0, 0, '1e7f0e160d86875f9eb82672c18c2495f0af09352f4429964bee6eb0be652739', 1, 'k2', '3601ec454c371e9dcc8f2fdd8454e8da1be52ea57f78423114ba30f7392c708c', 'sealpost-em_dd4810pxaz977e8c9c55q75f-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913602385, 151, '9c0ac8305138c881baa6d754ef0e262f02ab887123ca624d59ae1468b7e014de', 300, 'resend', 'main', '55725067-e60c-47ed-b1b8-ba9b3ad3dff4', NULL, 1799913602302, 1799913602527, 1799913602527, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4810pxaz977e8c9c55q75f-0', 0, 0, NULL, 0, 0, 'club', 1, NULL, NULL, NULL, '["cc2585df"]', 'club-email@example.com the mail "club_email"', 0, NULL, NULL, '9c0ac830', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (16, 'ntc_dd4811jj8qp5e2379aqkj6e5', 'notice', NULL, NULL, 0, 1, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913607248, 141, '94a16c8702739069b694b75defc7de0177193140478850c86dd25a8cc388d10a', 343, 'resend', 'main', '53443dcb-6c9c-4230-b2ad-4ef670f8a409', NULL, 1799913606985, 1799913607363, 1799913607363, NULL, NULL, NULL, NULL, 'ntc_dd3jy02h75r35refmb65edzv', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '94a16c87', 'ntc_dd3jy02h75r35refmb65edzv', NULL, NULL, NULL);
INSERT INTO outbox VALUES (17, 'ntc_dd4811xz1etg74may7fzy2ep', 'notice', NULL, NULL, 0, 0, 'd46c06958e36402b5d9c9e8805d45b2ddfcbafa9e023a24f0f32e416997dc767', 1, 'k2', '9f520f495c1c1e97ade7f3dab340faf9b48a528b0d59667d2f15e7857d827c93', 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913607529, 103, '2e4a0a8d5f918f5cb3d48679f44d76089dd58abca289d0a46294a9b80e726a87', 305, 'resend', 'main', 'f23f6b99-4455-4997-969b-2d0ea4e950cd', NULL, 1799913607451, 1799913607601, 1799913607601, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent@example.com the mail "sent"', 0, NULL, NULL, '2e4a0a8d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (18, 'ntc_dd4811tg30k5xc4q8mkqk4fk', 'notice', NULL, NULL, 0, 0, '1469386818d63f383efda5499f16ee7a5d4c86d8a77978da78479cbb869b80c4', 1, 'k2', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 'sent', 'accepted', NULL, 'scheduled', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913607626, 123, '56b143621ec208b3dc668dc31b684000ff2f4d70d0ae8a4c22cc4e49dc4c1422', 325, 'resend', 'main', '378c5458-dfc1-4206-9b2c-d1fa81794a47', NULL, 1799913607513, 1799913608495, 1799913607841, NULL, 1799913608482, 0, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-scheduled@example.com the mail "sent_scheduled"', 0, NULL, NULL, '56b14362', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (19, 'ntc_dd4811yr3gcpj0t9ktcqn7kd', 'notice', NULL, NULL, 0, 0, 'ab62562cc6f8b36d94929511826210c3402a699be2af182abafdd82a4c081419', 1, 'k2', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 'sent', 'accepted', NULL, 'sent', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913607753, 113, '5ca89c0a5bc8acf153823ae1f571c71db36772ac09d6e78b26b92f492fa623f7', 315, 'resend', 'main', 'a615f92e-e043-4331-90af-f351883f6a21', NULL, 1799913607588, 1799913608616, 1799913608067, NULL, 1799913608607, 1, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-sent@example.com the mail "sent_sent"', 0, NULL, NULL, '5ca89c0a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (20, 'ntc_dd4811tx7fhd6hrckt147jqb', 'notice', NULL, NULL, 0, 0, 'a159584c4ef4168b3c19fa4f20912013ab9602ba14e9abf06e1a577732416688', 1, 'k2', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913607878, 119, '27406597107ac7adb3c3955fe472235c274893d583da3474d069e2c8872f9c78', 321, 'resend', 'main', '5aa64a8a-0223-4df4-b231-096073457f57', NULL, 1799913607685, 1799913608715, 1799913608217, NULL, 1799913608706, 2, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delayed@example.com the mail "sent_delayed"', 0, NULL, NULL, '27406597', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (21, 'ntc_dd4811xkzcq821y4amq13jc9', 'notice', NULL, NULL, 0, 0, 'd7364433b83c517bc23e65f1c833b58a76fdd8c0e526a79d1bb8057635c54d8e', 1, 'k2', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913608005, 123, '43926571ba1d83e04bc39474762f2ca9014400d40c06faecb4c8144ceb17110a', 325, 'resend', 'main', 'cc1e06d3-9972-4654-8f31-97ba0979432c', NULL, 1799913607839, 1799913608842, 1799913608409, NULL, 1799913608819, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-delivered@example.com the mail "sent_delivered"', 0, NULL, NULL, '43926571', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (22, 'ntc_dd4811vkftwsqyc86hqtehwv', 'notice', NULL, NULL, 0, 0, '84eeb35cb7ee6eaa00aa5fd3c42e08cb4fb64735fcbaa9e25dc1364828bc683f', 1, 'k2', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 'sent', 'accepted', NULL, 'failed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913608232, 117, 'a15d503cbb151c42d242725cc1d1eb9db6a6d7c0eb1c173e331df206891d66e0', 319, 'resend', 'main', '13d395a7-2a9b-4be1-8a43-7b155402089b', NULL, 1799913607935, 1799913609017, 1799913608803, NULL, 1799913609002, 4, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-failed@example.com the mail "sent_failed"', 1799913608037, NULL, NULL, 'a15d503c', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (23, 'ntc_dd4812786b9mqtebe21c4qr6', 'notice', NULL, NULL, 0, 0, 'b1841ab78cf06a5dfa523e59ea3db216368a57e59523126e2d3841d505dfe963', 1, 'k2', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 'sent', 'accepted', NULL, 'suppressed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913608232, 125, 'f0cd19a42d5feaffe2243919e9e6a1bcaa58c155eb0158f4b8a7402f724c567d', 327, 'resend', 'main', 'f4dd6de1-6601-4cd4-96e6-0f542f6d73b1', NULL, 1799913608047, 1799913609210, 1799913608803, NULL, 1799913609199, 5, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-suppressed@example.com the mail "sent_suppressed"', 1799913608109, NULL, NULL, 'f0cd19a4', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (24, 'ntc_dd4812220z0045qrpj0pk3wn', 'notice', NULL, NULL, 0, 0, 'ed52d25def269b909dc2d38108518c97976250903c59daee480f63f686d03652', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913609041, 119, '45cc6f525d5a03180f53c8a525e4222e1d597d70d9158ec3db52c4caae49ae26', 321, 'resend', 'main', '393ea2cf-66de-45a6-9e5a-9ddf9ccba0e1', NULL, 1799913608124, 1799913609528, 1799913609326, NULL, 1799913609519, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "sent_bounced"', 1799913608186, NULL, NULL, '45cc6f52', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (25, 'ntc_dd481244mt68r9pxk3r3psvm', 'notice', NULL, NULL, 0, 0, '0ed67fb435cff8d8e02745e9a265204f12c4ef89b1346c0cc5090efaffa885fe', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 'sent', 'accepted', NULL, 'complained', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913609041, 125, 'caa2bbac02ed8fa672de8026fdda25704c41927d3543d00e9c47ab005376672c', 327, 'resend', 'main', '2573732a-83f3-455f-b640-ac59dd942203', NULL, 1799913608204, 1799913609657, 1799913609326, NULL, 1799913609644, 7, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "sent_complained"', 1799913608298, NULL, NULL, 'caa2bbac', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (26, 'ntc_dd48128yzz6xzfepq2qh9zs9', 'notice', NULL, NULL, 0, 0, '8fac583c00f0653a65a4cfbeb9c55e4e0fa447e360adccc1de48e9ee0b37ca64', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799913609744, 1799913609833, 1799913609833, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-bounced@example.com the mail "suppressed"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (27, 'ntc_dd4812hj89gx4yqqghe2w5fn', 'notice', NULL, NULL, 0, 0, '56436a858f5d4bf81963ac42aa179a7308758950de59aa85df6a830b48fb0f45', 1, 'k2', '717b226947327217d78859f83f0428908b679c5ef034367154232a8691c2cec7', 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913610171, 107, '80b6e4617e0f35b66f38c69bae738e0d37eefca714b735600017db179b8fc046', 309, 'resend', 'main', NULL, 'validation_error', 1799913610090, 1799913610225, 1799913610225, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed@example.com the mail "failed"', 0, NULL, NULL, '80b6e461', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (28, 'ntc_dd4812jbr8tqp4g14zyc9h2d', 'notice', NULL, NULL, 0, 0, 'c50a086f9c6689b9f3f92e8ea8dbf56cd260031407128d84db9e9bc4eccb039b', 1, 'k2', '31681278b47ec728cbc8f735c89836b21028bfa8c2f6fba1d266c34de8c934ad', 'sealpost-f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799910010306, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799913610326, 1799913610326, 1799913610326, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired@example.com the mail "expired"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (29, 'ntc_dd4812mk64hd003ccg8kg3ay', 'notice', NULL, NULL, 0, 0, '3682bfaf94f1d1a3d590f66a2fdc4e5cf3e64b2b4e247fa32c4288a9df8fada9', 1, 'k2', '33d4e9ca062131df3aa7e5a421717d5d3f456f7acd5b2c9c69b3e168aafd182f', 'sealpost-2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8-0', 'canceled', 'canceled_by_producer', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1800000010351, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799913610361, 1799913610437, 1799913610437, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'canceled@example.com the mail "canceled"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (30, 'ntc_dd4812mpfpg8sg07586sc5p4', 'notice', NULL, NULL, 0, 0, '', 0, 'k2', '72efe52a8f4b9607300f37b67890309f9ea9b06c0909805dc4f5d4559afb5d75', 'sealpost-165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce-0', 'external', 'backfilled', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL, 1799913610477, 1799913610477, 1799913610477, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'old-system', NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (31, 'ntc_dd4812jaxs9v177fvc5gt1rr', 'notice', NULL, NULL, 0, 0, '191e250b76e8073b180efb7784754ab517e1f2a12113a61810bba4921870e944', 1, 'k2', 'fe1d186a523ac1c808660a33398a861cf2149e2c06c373145de5b55fbca44d4f', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913970945, 111, '68c32adfc888839a4aa649ca2bdbeb9d42007af1165fb1821df25d68e7528e56', 313, 'resend', 'main', '0b366290-4b87-4167-9df1-744b530456ba', NULL, 1799913610537, 1799913971057, 1799913971057, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'backlog', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 0, 0, NULL, 0, 1799913970736, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'replayed@example.com the mail "replayed"', NULL, NULL, NULL, '68c32adf', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (32, 'ntc_dd4812hmvrv5t4ymjcc18v9f', 'notice', NULL, NULL, 0, 0, '4bfd75eb17c5bdd4e02d06bc5eb8359a58a3727eb441886267857722220787ac', 1, 'k2', '48fe98f20b2261184e9d62d89a121b82ffc2f058a9207bdcdd51d81290743b13', 'sealpost-882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2-0', 'dead_letter', 'letter_unreadable', 'pipeline', NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799913670594, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'letter_unreadable', 1799913610594, 1799913970945, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dead-pipeline@example.com the mail "dead_pipeline"', 1799913970736, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (33, 'ntc_dd483wz0x9jz6p7hm3s39fdc', 'notice', NULL, NULL, 0, 0, 'fe49565e652603c74fbd7ea5c0f7da5f3424396e85c5d92417f692ae7e6568ee', 1, 'k2', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913971160, 113, '7c7252415dd09ca8e2977a2dba1b12b25eae0aefeeaf8164f219d9376c1df9d2', 315, 'resend', 'main', '5bd7160e-b75b-41c0-9ea8-2a2bfd7a2cb4', NULL, 1799913971052, 1799913971261, 1799913971261, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, 0, NULL, NULL, '7c725241', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (34, 'rpt_dd483wycmgs2ap7xj96tdv6p', 'report', NULL, NULL, 0, 0, 'eeb8ac8036c95ac2bbbef0210b9b45e5f4eae111ae6761e4181c87b84afccfb0', 1, 'k2', 'a110d5ce281dab49e1ed9f0161d5ccfdfc47b07438c200fad471432d2af7ccf5', 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913971562, 233, '36317155821aaf9326ce3463353e549e82a265834404d2a84f9a7fd64204f8ef', 361, 'cloudflare', 'main', '6d37cc59-d7e2-4f27-8bc0-c43779c8e928', NULL, 1799913971444, 1799913971668, 1799913971668, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-sent@example.com the report "bound_sent"', 1799913971484, NULL, NULL, '36317155', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (35, 'rpt_dd483wv2hb857jwx1jgwpj6w', 'report', NULL, NULL, 0, 0, 'c55eab58a04068e71278bfcecc919e2b214fc48bbce0bcd9da81dfa344ccc7ff', 1, 'k2', '28f29a8ea6f3f87193de2ac420b793e6e0b03810e98e566c3418097b0bd774f3', 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913971853, 239, '83e539fd6621a58b74e42fdfe03e4a5de52a942f511828906413afec80be390c', 367, 'cloudflare', 'main', NULL, 'disconnected', 1799913971794, 1799913971903, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-unknown@example.com the report "bound_unknown"', 1799913971814, NULL, NULL, '83e539fd', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (36, 'drv_dd483x4548cpbyjrs51vd3v2', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'b635b78e7e496d9c61a47325cf4975bbbb1e9b0265198ccdb23a9aae4d89c001', 1, 'k2', 'a83f75ceb65b5822e9f5b04febcb402d2a088187e44c58956cba519e00f9a074', 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913972554, 116, '01b1394bf33909b05a9727cf7a5c9a4b2f021a73fb837c18dd0f17bd08873bfc', 2437, 'resend', 'main', 'ae475d81-d09d-44ca-86de-b748658d4c79', NULL, 1799913972102, 1799913972784, 1799913972784, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada demo-visitor@example.com we received your demo request', 1799913972321, NULL, NULL, '01b1394b', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (37, 'drt_dd483x572hs0krhfy5405nep', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '49391d505a17dc5a64498b1a34c36840c55c4c1ce63b62535718c0481d75a0b0', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 275, NULL, NULL, NULL, NULL, NULL, NULL, 1799913972102, 1799914171867, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799914171660, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada, example ltd', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (38, 'plg_dd483x0sgb3zwmechdtg9d20', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'fbcfd15db686105f66af25dff62835034258482f5d3d911b437829579cb3d19a', 1, 'k2', '14dbec867eeed211c4c7d13c5a2f933b5c61702f1b7a36dba8979c29d2c8ec02', 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913972425, 208, '8f4c14edb73fd58296e7add558e0320777dad3714bb7c51be4491328dbbc2401', 3571, 'resend', 'main', '9974c996-2e7a-4624-be8b-8f9b6ab5b7fc', NULL, 1799913972304, 1799913972656, 1799913972656, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada pledged@example.com thank you for your pledge of eur 49.90', 1799913972381, NULL, NULL, '8f4c14ed', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (39, 'dec_dd483x6htcj07nr3cgc49dh0', 'application_decision', 'application_decision', '907a37999852159f', 0, 0, '6d843e15c7b7cdc8d863580fba997701257ef885478b07d7134c75181fb8ea46', 1, 'k2', 'a13c4e64bb61edef04f0cb62e4ed0a7608c46b752a9dd0e07725503165c43ac6', 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913972766, 155, 'e7990667a58113b694adeb1e52712e5da17d66a0debb68c9088a3a6d000346bb', 2318, 'resend', 'main', '42705831-3a95-48ad-9925-0001f6d0a595', NULL, 1799913972645, 1799913972944, 1799913972944, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada decided@example.com your application to mentoring was accepted', 0, NULL, NULL, 'e7990667', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (40, 'inv_dd483x7vj1jdh8atenbm7yyv', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '90308edbcfe339f6345c0787197e2029e51db3885d08ad81e7cfcf5c3b9ee53e', 1, 'k2', '7fc93a3f690ec130c89c2aaf803fdf96359ab7e73d2e46c2166b6d65ee3bd4ec', 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913972913, 217, '2150991a53ba826729c8c5de38336236c0424b923ea52d88a172f138b4b2dafb', 2875, 'resend', 'main', '6df23095-63f4-4e89-b292-76ae729c15d3', NULL, 1799913972704, 1799913973103, 1799913973103, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada invited@example.com grace invites you to mentoring', 0, NULL, NULL, '2150991a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (41, 'ntc_dd483xdrgpmagv0ec87txq1g', 'notice', NULL, NULL, 0, 0, 'dab144a1ad30333476f0edd942da7f1dfa4a5898b159f932ec73816e0f4deebd', 1, 'k2', '7c1a6bd1f7131654506bafc264bd1b3fa884334d4ac46a4e9d3b0bb7cb25f920', 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973336, 123, '5b9e37800490ec9cced94739e8abd8af48d3d27b848d653b114493bf1ca402a6', 325, 'resend', 'main', 'c71b26c7-ec36-43ca-9e45-d6fd46c2754c', NULL, 1799913973239, 1799913973404, 1799913973404, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-adopted@example.com the mail "letter_adopted"', 1799913973292, NULL, NULL, '5b9e3780', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (42, 'ntc_dd483xdcg4dknm8yw2t5x6wn', 'notice', NULL, NULL, 0, 0, 'bc2582c8bd8dcce6d15f75e9839661386bb4236e400818f4271f5e08e7bd0c26', 1, 'k2', 'd1a62f1ff9bcc304fe05259b0cdf4d2b77c55a0dc5a7f5f164c207c62f77f949', 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913973853, 121, '723e6898e035c09d52b3131bb861a6b7b805c5368a7c3a3b26a28a5dcc7e5dd8', 323, 'resend', 'main', 'fb6202fc-30aa-45c7-899e-24eefc61faa4', NULL, 1799913973780, 1799913973901, 1799913973901, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'letter-mended@example.com the mail "letter_mended"', 1799913973811, NULL, NULL, '723e6898', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (43, 'cmp_dd483xmvm20y8pdaq6cd0aa3', 'campaign', NULL, NULL, 0, 0, '80417afbfe840726fface1972407408cabc47585a63d11408da71ed1980e2191', 1, 'k2', 'bccb60edd1240771a9af8f7b5607c5c95d312202b2151552d2ceb6bbf6a682f0', 'sealpost-a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913974629, 101, 'e67bf163433d5a7bc47edd5877614f33506e9ec1e9d1ad86c833cfa1cce00d68', 572, 'resend', 'main', 'b93f9524-ccc3-452e-a700-49a761e4d374', NULL, 1799913974235, 1799913975077, 1799913975077, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_phz6y2n454ryxdw2x082935yr0', 0, 0, NULL, 0, 1799913974493, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-one@example.com spring', 1799913974493, NULL, NULL, 'e67bf163', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (44, 'cmp_dd483xnj8jt0n1gjvxag3b81', 'campaign', NULL, NULL, 0, 0, 'b1b9d5d375ec20939296dac05728ae68decd331960af7e4280b2d563a42ae6fe', 1, 'k2', '46953b8016d2178adc0c5d51a07b1895c5b09b8372891809e784d828c0761560', 'sealpost-b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913974629, 103, 'e67bf163433d5a7bc47edd5877614f33506e9ec1e9d1ad86c833cfa1cce00d68', 574, 'resend', 'main', '00000001-ccc3-452e-a700-49a761e4d374', NULL, 1799913974235, 1799913975077, 1799913975077, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_phz6y2n454ryxdw2x082935yr0', 1, 0, NULL, 0, 1799913974493, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'campaign-other@example.com spring', 1799913974493, NULL, NULL, 'e67bf163', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (45, 'ann_dd483xmpmpc9trhp2a6jtckz', 'announcement', NULL, NULL, 0, 0, 'f539042e5100284449693a3fdf69239dc4c896aec3397b074223e03a7462d486', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913974629, 113, 'c2e8eb5a32bbeb8418068514cb88b38f4705cb1a5da65d6b82f09a6853843584', 588, 'resend', 'main', 'f791764a-7d37-425a-a048-a0f7eaafd02a', NULL, 1799913974354, 1799913975077, 1799913975077, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 0, 0, NULL, 0, 1799913974493, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "announced"', 1799913974493, NULL, NULL, 'c2e8eb5a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (46, 'rnw_dd483xm7tq6vse2cf4v066xa', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799870774218, 1800043574218, 0, 1799913974629, 250, 'e7275ffcbcf4a086fa3bb738743c0064589eb41dc192204471910618d69de000', 4077, 'resend', 'main', '21a0455f-6337-4835-b172-822ed1febad6', NULL, 1799913974395, 1799913975077, 1799913975077, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 0, 0, NULL, 0, 1799913974493, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 1799913974493, NULL, NULL, 'e7275ffc', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (47, 'ann_dd483y1g3ccf501hhma1266h', 'announcement', NULL, NULL, 0, 0, '588dc3e22d49e7cb86b67fdde5253552e133fc642df9069e102370e0f5cfd4eb', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 116, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799913976316, 1799913976531, 1799913976531, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799913976409, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'announced@example.com the mail "unsubscribed"', 1799913976409, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (48, 'ann_dd483y54k73v6nfm8cp91c19', 'announcement', NULL, NULL, 0, 0, '00fb5e36d2285c7600180986df198025aae885d8184524f27fe05ad24202b93e', 1, 'k2', '91614f007ec22256b1171db6ade441db37ecd40865363601e2e854d9194abae3', 'sealpost-baf3d6541911679839c861660fab3cd88e038e243428cd5787f367f0472b0633-0', 'canceled', 'purged', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1800000376753, NULL, 0, NULL, 107, NULL, NULL, NULL, NULL, NULL, NULL, 1799913976758, 1799913976778, 1799913976778, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'purged@example.com the mail "purged"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (49, 'ntc_dd483y36vtcxpetgsxretytr', 'notice', NULL, NULL, 0, 0, 'f7335860dfe5e515d5ddff9d3aa3c9b52c0ead49be63720af919e57d59cb1a27', 1, 'k2', '86f2a05b7ab1511fd0c4eebf1f0e0eb2774c4f9a9859d148b917d9d8963b236d', 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913976904, 117, '4722f388082d03cff7e0eadfda49e2e21ee6ae47b6edbd3512555d095eb9777b', 319, 'resend', 'main', 'd632f604-f693-44df-9df7-c11e04b46068', NULL, 1799913976855, 1799913976974, 1799913976974, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-intent@example.com the mail "bare_intent"', 0, NULL, NULL, '4722f388', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (50, 'em_dd483y1rezyag8jcrtr9pf4x', 'emails', NULL, NULL, 0, 0, 'a87f3734a54e175d0067dffc0531355450023e1f310ce00ca86d66e9fa1f4070', 1, 'k2', '288ab30697784ac19f77e6819107bcd71b06d21608baa9fd038930b67a93eed2', 'sealpost-em_dd483y1rezyag8jcrtr9pf4x-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913976942, 151, 'f098612ec8fba345288f84b2a06e384d35d51f3f51d761ba888e27a8a991323b', 300, 'resend', 'main', '1180f4bc-1d33-4d6e-a1c0-deb91dd9a9d6', NULL, 1799913976883, 1799913977150, 1799913977150, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483y1rezyag8jcrtr9pf4x-0', 0, 0, NULL, 0, 0, '9b828d53', 1, NULL, NULL, NULL, NULL, 'bare-email@example.com the mail "bare_email"', 0, NULL, NULL, 'f098612e', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (51, 'em_dd483y7w3b2m1hdpmv08f6ch', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', 'd3f077df9d72d4885be500944d3ebb4f9595e0b10da7aee125ddf9d3c906fc15', 'sealpost-em_dd483y7w3b2m1hdpmv08f6ch-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913977097, 159, '12ebe017d16dbf5631bfa55d58b89a06ecacf15f46c6596608a0d8b33e87bbd6', 308, 'resend', 'main', '7c37d6ac-5f5a-4184-9736-12f2526689ae', NULL, 1799913976924, 1799913977543, 1799913977543, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_7wshzmaw3rda51ae83v3p21f94', 0, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd483y7w3b2m1hdpmv08f6ch', NULL, NULL, NULL, 'bare-batch-one@example.com the mail "bare_batch_one"', 1799913976959, NULL, NULL, '12ebe017', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (52, 'em_dd483y45sxckhv7s6w9bb262', 'emails', NULL, NULL, 0, 0, '206788508033e45d9a8c443f8653609b91897f761c7d03411fb9095154428c00', 1, 'k2', '72bf382cbf621c192912bd20a766dd2c23b5145b73f0cea14b00bf9733c4e9ef', 'sealpost-em_dd483y45sxckhv7s6w9bb262-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913977097, 163, '12ebe017d16dbf5631bfa55d58b89a06ecacf15f46c6596608a0d8b33e87bbd6', 312, 'resend', 'main', '00000001-5f5a-4184-9736-12f2526689ae', NULL, 1799913976924, 1799913977543, 1799913977543, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_7wshzmaw3rda51ae83v3p21f94', 1, 0, NULL, 0, 0, '9b828d53', 1, 'em_dd483y7w3b2m1hdpmv08f6ch', NULL, NULL, NULL, 'bare-batch-other@example.com the mail "bare_batch_other"', 1799913976959, NULL, NULL, '12ebe017', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (53, 'plg_dd483y0bk0sy6hc1r0e1fbxp', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '28e01f9bfa2aaef72885221d8d2e8e9b6f9297428249a0b26151d72eae22e0ca', 1, 'k2', '3f43cd60d0054b881cb5684c75b54c4cd751cb3df484d52407228879a2d69b35', 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913977040, 211, 'c5a8514d582df17ae2e46732360f4fb738139336b646da1507ddef22b92c694c', 3571, 'resend', 'main', '75f80c2b-2152-483c-b835-12cd084fa68b', NULL, 1799913976966, 1799913977338, 1799913977338, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-pledge@example.com thank you for your pledge of eur 5.00', 1799913977001, NULL, NULL, 'c5a8514d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (54, 'drv_dd483yfcjbr52q1q76gqt63r', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '36fade1d53e5d370b33564db69aba1381601bc0d473a78083a29d0c06426d876', 1, 'k2', 'b4427e0656ab23b9af820d75100b25672888bfedeeb92e98a1856f4d28f34956', 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913977717, 113, '710355e502190b6072ab3e801451b8ba6228e51e7e4bc0cf7a677fe029ba810c', 2434, 'resend', 'main', '608ffad2-152c-492f-8aaf-2321af67b6d6', NULL, 1799913977008, 1799913978138, 1799913978138, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-demo@example.com we received your demo request', 1799913977070, NULL, NULL, '710355e5', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (55, 'drt_dd483yarz5nwddf6w7hdz2yn', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '23c40ed803ccf23fe555e7c41198b06aa85ddd69da1fb06762ee287f05431066', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799913977008, 1799914171867, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799914171660, '9b828d53', 0, NULL, NULL, NULL, NULL, 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (56, 'inv_dd483y8yv3vt1m5nv4z621sk', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, '5974b1f8de316d5bab9545417773faa56aa02a791e5827e319f2c504ac425e9f', 1, 'k2', '2dbaf1c68121fdabaa7132ab36e69ae9620a115c6c05997f056895785a9461ff', 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913977162, 187, '9e06ffaded1d1a1867e147c88609bde23e7bf3ad2ed120ff04f94d1474409b45', 2862, 'resend', 'main', '27b3243e-6752-498b-b40d-26eaf81ec9b9', NULL, 1799913977080, 1799913977750, 1799913977750, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', 0, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'bare-invited@example.com grace invites you to mentoring', 1799913977130, NULL, NULL, '9e06ffad', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (57, 'rnw_dd483yf7tpxdcd25zta2e9j0', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, 'a96eb11b0f77304969c3adc752ddabd73eb4cc9342b38995917ba0179007b769', 1, 'k2', 'a2c9745815428adfe4cd25778cd45c9198a37209d15d7a753902a36dcf5db9c3', 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799870777126, 1800043577126, 0, 1799913978455, 260, '1187890345523f719eebc220062ae74711539ecc7fcd25d405b8ff48a32ae5ac', 4177, 'resend', 'main', '07ebf6fc-4e6e-4830-84cf-89ce6488c317', NULL, 1799913977141, 1799913978495, 1799913978495, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', 0, 0, NULL, 0, 1799913978302, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal@example.com tea renews on 16 january 2027', 1799913978302, NULL, NULL, '11878903', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (58, 'rnw_dd483y9mtbb4m33hwwfrdt6k', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '300c4a1573e6217b3b97e0b7ff945a94b718df084b7a2383af49ca63e7fdbe9e', 1, 'k2', '7baa890517e1a6e27c06edce7b693eefa453ca0c308bc5c5cdb1f129b57b4d7f', 'sealpost-264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800000377189, NULL, 1800000377189, 1800173177189, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799913977202, 1799913977202, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, '9b828d53', 0, NULL, NULL, NULL, NULL, 'ada bare-renewal-waiting@example.com tea renews on 18 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (59, 'ntc_dd483yq43vj96gj5rpm1g0ch', 'notice', NULL, NULL, 0, 0, 'cc17505c06de95627101c838e1d61b74874f3de53a97e1209238064a64f06be6', 1, 'k2', '04d0dc07348ffcdbbb4735803c7b255671ca4e5c749a379451db654ebe5ebf6a', 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913978776, 117, 'c02ab3a0f6ea16d104a5b63d36a9983c9590e78b1c31932a369388ee5e7c8bc0', 319, 'resend', 'main', 'c1ece253-27ba-4a59-9141-abdd3cf558bc', NULL, 1799913978731, 1799913978886, 1799913978886, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-intent@example.com the mail "shop_intent"', 0, NULL, NULL, 'c02ab3a0', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (60, 'em_dd483ykj861wegy0bhmp82e6', 'emails', NULL, NULL, 0, 0, 'edaa1d9cdaf8bca133497a0ac38532c606e3fda6adabe3078cbbe1c8c210b808', 1, 'k2', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 'sealpost-em_dd483ykj861wegy0bhmp82e6-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913978847, 151, '27fdd8b45edf30d4dd2a966251ac6d54c64990a22b033b1d5edc1469db02bdc5', 300, 'resend', 'main', '97b33c51-c93a-4b06-a1ec-0fc81cdc7d78', NULL, 1799913978766, 1799913985296, 1799913979060, NULL, 1799913985284, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483ykj861wegy0bhmp82e6-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'shop-email@example.com the mail "shop_email"', 0, NULL, NULL, '27fdd8b4', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (61, 'em_dd483yjppe67nydad2vzvgd8', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd5d3cb18158218521683e442164929b1d4ceb47d440aad8cc7434641b7e56b8e', 'sealpost-em_dd483yjppe67nydad2vzvgd8-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979077, 159, '2860f19daf2564b32c0333f21271d02d8cf8675874547416d9f986cda06c1e42', 308, 'resend', 'main', 'e5ce5de9-ec29-4646-aac0-a689c7c0956c', NULL, 1799913978820, 1799913979536, 1799913979536, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_69rk13c00dpc0k1tkcp08y4w94', 0, 0, NULL, 0, 0, 'shop', 1, 'em_dd483yjppe67nydad2vzvgd8', NULL, NULL, '["8d9001d3"]', 'shop-batch-one@example.com the mail "shop_batch_one"', 1799913978884, NULL, NULL, '2860f19d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (62, 'em_dd483yqk7x8bgqcpkdd5a3cx', 'emails', NULL, NULL, 0, 0, '2e6a9288282d994e0312013ab3c7d8eadda851bf13e51a9995231fbb9541e817', 1, 'k2', 'd0d232a0c2b76ef3a97811407d8ee7a838c3f62d354de391e5146e5c871d6251', 'sealpost-em_dd483yqk7x8bgqcpkdd5a3cx-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979077, 163, '2860f19daf2564b32c0333f21271d02d8cf8675874547416d9f986cda06c1e42', 312, 'resend', 'main', '00000001-ec29-4646-aac0-a689c7c0956c', NULL, 1799913978820, 1799913979536, 1799913979536, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_69rk13c00dpc0k1tkcp08y4w94', 1, 0, NULL, 0, 0, 'shop', 1, 'em_dd483yjppe67nydad2vzvgd8', NULL, NULL, '["8d9001d3"]', 'shop-batch-other@example.com the mail "shop_batch_other"', 1799913978884, NULL, NULL, '2860f19d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (63, 'plg_dd483ym5f8p9paa7ctd451d1', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '664efadf7bcc153fb2ae179d9a00cf5287a99c1d18ffded7787d365543133c3b', 1, 'k2', 'e6f89b0589e8fbe51b1ee11f1405c66b3705c202086a1a1c0e2cd6d27dad74de', 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913978971, 211, '7fb8add566d2ce427bdeea3f54ac1663e105cb7c79743e939a0ce842ff128aa8', 3571, 'resend', 'main', 'bc3bff41-5566-41e1-a66b-feaec68bd0ca', NULL, 1799913978875, 1799913979339, 1799913979339, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-pledge@example.com thank you for your pledge of eur 5.00', 0, NULL, NULL, '7fb8add5', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (64, 'drv_dd483yk1pp6tdhyra64gt6w7', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, 'db8c8e8a95ecf1ca8f12112c995b162f2db46e11645bbee5e033c993ccbf548d', 1, 'k2', '1fe18607302a6b0867b25b124c1b8d564704e22adba64b3c461ba3537a58a3f6', 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979740, 113, '553049bede035c0e1581d84230f76704990734b6446a2da5408a1306a43da53e', 2434, 'resend', 'main', '5bd877ad-6ee9-462c-a968-d74649f55346', NULL, 1799913978933, 1799913980136, 1799913980136, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-demo@example.com we received your demo request', 1799913979020, NULL, NULL, '553049be', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (65, 'drt_dd483ym24jymkt5zbd1gt852', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '3e5804dbe2fe5a25455522664449d6737d7d61fb99738f64d231b0fc35e53a40', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799913978933, 1799914171867, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799914171660, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (66, 'inv_dd483ywfkaneg7nj3kwg5ncr', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'b804f7cba191fa411b362c7ce53955f28cce828e05ea43873842e83407873361', 1, 'k2', 'd2f23ba930c7d0c63e0e23163d81ec3cc94e5a237ae28cb5bd32bf0444f1e6b0', 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913979155, 187, 'c6ad1f6e2dff4b32bdcd215996577b98997eacee121722d556c0d6aee332293d', 2862, 'resend', 'main', 'c1319355-c1ff-40f7-bc2a-a1e77ff45502', NULL, 1799913979030, 1799913979756, 1799913979756, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'shop-invited@example.com grace invites you to mentoring', 0, NULL, NULL, 'c6ad1f6e', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (67, 'rnw_dd483yt1amar3n7mkcrry2db', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '5a4067c03dae10a46ba5a099b61f6f22ec205d1c50a5d721867eabd8595e1486', 1, 'k2', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799870779092, 1800043579092, 0, 1799913980301, 260, '2ae83214e55ae5ba68e9191716cdc71ecc89899cbaa2df1790632716538ff60d', 4177, 'resend', 'main', '2effc9eb-01be-4016-b389-ca16897558bf', NULL, 1799913979114, 1799913985367, 1799913980402, NULL, 1799913985360, 3, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', 0, 0, NULL, 0, 1799913980277, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal@example.com tea renews on 16 january 2027', 1799913980277, NULL, NULL, '2ae83214', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (68, 'rnw_dd483ytetrcc27magxwzmj8d', 'renewal_notice', 'renewal_notice', NULL, 0, 0, '78e00cce48dc001a4eb7b5cd3e7326d0a0c6bb7620b3c72bb25f9450068bd936', 1, 'k2', 'cf996ec16a307597588ec4b104735400965c3c760d8e958c4994db2e2e61cf13', 'sealpost-19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800000379180, NULL, 1800000379180, 1800173179180, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799913979197, 1799913979197, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, NULL, '["8d9001d3"]', 'ada shop-renewal-waiting@example.com tea renews on 18 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (69, 'ntc_dd483z1qrx6rcm8z52h0rneg', 'notice', NULL, NULL, 0, 0, 'e275d4cacaeec5853af057c82c8944b230257e5a8b7bb41a4829c1406ae240b5', 1, 'k2', 'c595bb37d6ebbb7554d074d6d58bd41f1c1be26d1cc26b41c96d231467096447', 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913980775, 117, 'f9fed3a4651d6a23333aef723885ab1964c62ecd482a06584eb3e8626ce91d0f', 319, 'resend', 'main', '9519309e-2a5f-4d4f-9013-34c6fab3395b', NULL, 1799913980698, 1799913980876, 1799913980876, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-intent@example.com the mail "blog_intent"', 0, NULL, NULL, 'f9fed3a4', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (70, 'em_dd483z7m0bnyx3zf2gx5r5dk', 'emails', NULL, NULL, 0, 0, '859718f37534bd7b9e14c31da56f67d8695ea74e223ebd698ff7b6b20c318af7', 1, 'k2', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 'sealpost-em_dd483z7m0bnyx3zf2gx5r5dk-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913980825, 151, '0b43702c87e1382eacaf0a70e91e80b7c83a187673d1a3c032e5a5a5dd6f62b7', 300, 'resend', 'main', '8400b940-1826-4495-8c95-0357ac2f4499', NULL, 1799913980744, 1799913985230, 1799913981094, NULL, 1799913985218, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483z7m0bnyx3zf2gx5r5dk-0', 0, 0, NULL, 0, 0, 'blog', 1, NULL, NULL, NULL, '["def53e95"]', 'blog-email@example.com the mail "blog_email"', 0, NULL, NULL, '0b43702c', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (71, 'em_dd483z2rt78bskk0kft7z8rh', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'e8e4884b1c7730541ab53b70ac712983777323b31259b27b026555e4c8315b62', 'sealpost-em_dd483z2rt78bskk0kft7z8rh-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981045, 159, 'ee2ada2df9c945cf070fa50275acf83f26350dd9f23c3b54688697f558164b90', 308, 'resend', 'main', 'ae693bae-3a91-4afc-b5f3-a5a827a823f4', NULL, 1799913980798, 1799913981533, 1799913981533, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_5hp8waw8z4ajncygbstmg8qder', 0, 0, NULL, 0, 0, 'blog', 1, 'em_dd483z2rt78bskk0kft7z8rh', NULL, NULL, '["def53e95"]', 'blog-batch-one@example.com the mail "blog_batch_one"', 1799913980870, NULL, NULL, 'ee2ada2d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (72, 'em_dd483z67yhzkbrfprvtsrtha', 'emails', NULL, NULL, 0, 0, 'df504002ce3ab959471e1b18089a3b5888beb501bda0e996191f8793d9c70233', 1, 'k2', 'fe82bbe48b91a6b880729d1e2b71a8fd9547b05236630e44fcf3ffcdae096408', 'sealpost-em_dd483z67yhzkbrfprvtsrtha-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981045, 163, 'ee2ada2df9c945cf070fa50275acf83f26350dd9f23c3b54688697f558164b90', 312, 'resend', 'main', '00000001-3a91-4afc-b5f3-a5a827a823f4', NULL, 1799913980798, 1799913981533, 1799913981533, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_5hp8waw8z4ajncygbstmg8qder', 1, 0, NULL, 0, 0, 'blog', 1, 'em_dd483z2rt78bskk0kft7z8rh', NULL, NULL, '["def53e95"]', 'blog-batch-other@example.com the mail "blog_batch_other"', 1799913980870, NULL, NULL, 'ee2ada2d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (73, 'plg_dd483z001en9zgb39cxggq2v', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, 'eee78c64706479c2f6b4706c6e081a8d5df9471a5b3aa6a7da8d4e75287a387f', 1, 'k2', 'e60892fd54288dc2920851e5a25bba4da2bc844fcd28e7fc52bff12330fa427f', 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913980956, 211, '44cc6fed939521f6c1fdf9abb28a17781f108c509ae5b6ec69d0fb8f96dec04f', 3571, 'resend', 'main', '62cee0d1-b432-42cc-8955-b5da4eaa1eec', NULL, 1799913980861, 1799913981343, 1799913981343, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-pledge@example.com thank you for your pledge of eur 5.00', 0, NULL, NULL, '44cc6fed', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (74, 'drv_dd483z3f2w2qtc4rrett1f8z', 'demo_request_visitor', 'demo_request_visitor', 'd12fc782f404c743', 0, 0, '677e6f7afed53090e64dd307fb9007796b4a104deb79c823001a2c9468214a89', 1, 'k2', '1ec86d3a0fa4f089a777259385c70161d0689f5f698aa5637a8c7c9edaf2ace3', 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981713, 113, '2db32b447ea3978fd7181a583cad8470c0bd589438c5f600f859a834caf5d12f', 2434, 'resend', 'main', '72bb795f-e351-4ad7-8f2c-6553b75fc1eb', NULL, 1799913980920, 1799913982135, 1799913982135, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-demo@example.com we received your demo request', 1799913981017, NULL, NULL, '2db32b44', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (75, 'drt_dd483z088kg6gddcwq302xqd', 'demo_request_team', 'demo_request_team', NULL, 0, 0, '94d2642ddb9a9fb520fdbe3081c59b2dd03fa12349d9f50ade6f7d7ad8d7bb22', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 195, NULL, NULL, NULL, NULL, NULL, NULL, 1799913980920, 1799914171867, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799914171660, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'team@example.com demo request from ada', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (76, 'inv_dd483z8xf99gh2e8t52g502a', 'invitation', 'invitation', 'a47569c8f1959564', 0, 0, 'd97e3eb62a8f89f5b606bce0d806cd2caeb2c469744ee735bab178349fd1e3b8', 1, 'k2', 'e09d2a41db7122caa68a9a6546144eb8132e2f555d862aa11990562b555365b3', 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913981133, 187, '626c84584c781769f37d64aef3ba81c3f28da6f8224e888dd9577917c67b1a33', 2862, 'resend', 'main', 'b70260fd-4d34-485c-a0b5-d405b8dc1bf7', NULL, 1799913981002, 1799913981738, 1799913981738, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', 0, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'blog-invited@example.com grace invites you to mentoring', 0, NULL, NULL, '626c8458', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (77, 'rnw_dd483zaj4nx7dmcjjw42cvnr', 'renewal_notice', 'renewal_notice', '78e60b675b21afc1', 0, 0, '2443546155ca6524289d202567469d961c34aa633788b58e93ac8f023f65f697', 1, 'k2', 'eb4b88b1654f9ba64429f37312cb5c38b5a75ac4991b989540655947fce0f4e2', 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799870781076, 1800043581076, 0, 1799913982446, 260, '26f9d73093e13be2e777f606341456f3dd4d4d3ab479964f7d8e00d04bb2261c', 4177, 'resend', 'main', 'ac6569be-d014-4c5f-bb27-de6f8baa46ca', NULL, 1799913981093, 1799913982498, 1799913982498, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', 0, 0, NULL, 0, 1799913982300, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal@example.com tea renews on 16 january 2027', 1799913982300, NULL, NULL, '26f9d730', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (78, 'rnw_dd483zb38n4rvgj48ay1fje5', 'renewal_notice', 'renewal_notice', NULL, 0, 0, 'f3fd9dedb8af6933e24c6e7633d5ff3e8759e8955b8bf8038821170f47d2e4bc', 1, 'k2', '5efc902527685c54752be194f9f1307b2208e8de64ef4654e2adc9171047e97b', 'sealpost-96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800000381168, NULL, 1800000381168, 1800173181168, 0, NULL, 276, NULL, NULL, NULL, NULL, NULL, NULL, 1799913981187, 1799913981187, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 0, NULL, NULL, NULL, '["def53e95"]', 'ada blog-renewal-waiting@example.com tea renews on 18 january 2027', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (79, 'plg_dd483zhrzzfrawryfs9bwfc2', 'pledge_receipt', 'pledge_receipt', '3d93f9a8e144600c', 0, 0, '01975db1a5f88a106a51ff4de298f5b303b299be95241823c3b5956d281489d1', 1, 'k2', '5d4d6defd5dafd4415da679899a768a8379fab8251c9c8f406fc684bd0962b52', 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913982926, 211, '96bc64d8f5cb1ca1b8e3acd6859dd7940562311baa450117c10feb215eea01e6', 3571, 'resend', 'main', '65b22bfe-5f3c-406b-881b-ac080b3f1005', NULL, 1799913982856, 1799913983356, 1799913983356, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', 0, 0, NULL, 0, 0, NULL, 0, NULL, NULL, NULL, NULL, 'ada page-pledge@example.com thank you for your pledge of eur 7.00', 1799913982884, NULL, NULL, '96bc64d8', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (80, 'em_dd483zhbr8ta636x4t4wzmv8', 'emails', NULL, NULL, 0, 0, '1d1890da2232e6f2f1fc184f5811607c1eab334bd9c43e335f33b4edbb1ef880', 1, 'k2', '9d1ab0303147100380d57df47a8e26faf8c9eba8ba5e6b2c5165fec40c2fc564', 'sealpost-em_dd483zhbr8ta636x4t4wzmv8-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983213, 157, 'd0c2704af423efbb838bf1cc56b687c458eef1009873c954a6f2100af887c86f', 306, 'resend', 'main', '6e153023-9d91-465b-8cd6-02db00e931d2', NULL, 1799913982960, 1799913983936, 1799913983936, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_dyj6xwwx3339mxd9m84d00rxn8', 0, 0, NULL, 0, 0, 'store', 1, 'em_dd483zhbr8ta636x4t4wzmv8', NULL, NULL, '["824d80d7"]', 'after-refused@example.com the mail "after_refused"', 1799913982997, NULL, NULL, 'd0c2704a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (81, 'em_dd483zhbeg46f5wwjw3ax5vn', 'emails', NULL, NULL, 0, 0, '2c0d2b6d03d9553f2b4be09aa6387cc306c6e07d9076ac36c0133af4df87f8f6', 1, 'k2', 'e789f96a4a47b163b93199f4af3728aa999f8fe5fafa5ec6fdbb4eca42d11766', 'sealpost-em_dd483zhbeg46f5wwjw3ax5vn-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983213, 167, 'd0c2704af423efbb838bf1cc56b687c458eef1009873c954a6f2100af887c86f', 316, 'resend', 'main', '00000001-9d91-465b-8cd6-02db00e931d2', NULL, 1799913982960, 1799913983936, 1799913983936, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_dyj6xwwx3339mxd9m84d00rxn8', 1, 0, NULL, 0, 0, 'store', 1, 'em_dd483zhbr8ta636x4t4wzmv8', NULL, NULL, '["824d80d7"]', 'last-after-refused@example.com the mail "last_after_refused"', 1799913982997, NULL, NULL, 'd0c2704a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (82, 'em_dd483zzayz1r6n7vyj84e2rd', 'emails', NULL, NULL, 0, 0, '92ee28bb4adfdde22d76f704d099f9d078a4bd1d8703504e2852849bfa10e74f', 1, 'k2', 'b8a6cd3bffc9dadd4f89eea1ccb8ebf1a5f368a51ea34d0a0a85f7e1edb2c65e', 'sealpost-em_dd483zzayz1r6n7vyj84e2rd-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983213, 159, 'd0c2704af423efbb838bf1cc56b687c458eef1009873c954a6f2100af887c86f', 308, 'resend', 'main', '00000002-9d91-465b-8cd6-02db00e931d2', NULL, 1799913983014, 1799913983936, 1799913983936, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_dyj6xwwx3339mxd9m84d00rxn8', 2, 0, NULL, 0, 0, 'shop', 1, 'em_dd483zzayz1r6n7vyj84e2rd', NULL, NULL, '["8d9001d3"]', 'before-invalid@example.com the mail "before_invalid"', 1799913983065, NULL, NULL, 'd0c2704a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (83, 'em_dd483zyh3ct8mmktv9e7bd01', 'emails', NULL, NULL, 0, 0, 'ec5ebf6cf7d6a18db6f7014413260f183093fae5e1cb1eb861560ac63fb20847', 1, 'k2', '8d7bd6606e40d7be9ec35beb0f49e2ff76efb86e9540e75e41f3b3c8fe5146dd', 'sealpost-em_dd483zyh3ct8mmktv9e7bd01-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983213, 157, 'd0c2704af423efbb838bf1cc56b687c458eef1009873c954a6f2100af887c86f', 306, 'resend', 'main', '00000003-9d91-465b-8cd6-02db00e931d2', NULL, 1799913983014, 1799913983936, 1799913983936, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_dyj6xwwx3339mxd9m84d00rxn8', 3, 0, NULL, 0, 0, 'shop', 1, 'em_dd483zzayz1r6n7vyj84e2rd', NULL, NULL, '["8d9001d3"]', 'after-invalid@example.com the mail "after_invalid"', 1799913983065, NULL, NULL, 'd0c2704a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (84, 'em_dd483zyrrh4ndk6f023xq2x4', 'emails', NULL, NULL, 0, 0, '14618ce5bb749dc5066e724de970f94049ff19b4ae9071eebcc2e35c0a963611', 1, 'k2', 'c3d9bc0872eefb2061f9285f19b58d0aadc90c03437dcfa9c12dceb9fc10ddea', 'sealpost-em_dd483zyrrh4ndk6f023xq2x4-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983120, 217, 'cdf8bb172ead44379cdb523d11d9fc191e8053d9bc8fd1a7e22295053e8dc8f2', 347, 'resend', 'main', '78f7ee2a-aeea-4eab-8537-db4dcfc985da', NULL, 1799913983076, 1799913983537, 1799913983537, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483zyrrh4ndk6f023xq2x4-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'two-replies@example.com the mail "two_replies"', 0, NULL, NULL, 'cdf8bb17', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (85, 'em_dd483zzfnakktbe35aqemmq4', 'emails', NULL, NULL, 0, 0, 'ef465fa159c352ee3351b526ffdfd7fc9c9d13263ed935c7555beaa9ea4be391', 1, 'k2', '779416ecbb396459e2fee4df71013158c4f9c5da80d582df2408e9daea22e8e6', 'sealpost-em_dd483zzfnakktbe35aqemmq4-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799985983104, NULL, 1799985983104, NULL, 0, NULL, 161, NULL, NULL, NULL, NULL, NULL, NULL, 1799913983105, 1799913983105, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-scheduled@example.com the mail "email_scheduled"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (86, 'em_dd483zvs5cphpb62n5e05190', 'emails', NULL, NULL, 0, 0, 'ea6e08ed8c4196dc9426ae74b6778c3aac26e5f1aa4fe24c55b295f71066bdd3', 1, 'k2', '052af59bc28a84975a44034e1e51b9914bfab863d9e0289b0a3a44295fd02ac7', 'sealpost-em_dd483zvs5cphpb62n5e05190-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983188, 165, 'bcc133dc827800b118929144766a795ef6642f90e9c6b34d44ac3adf6a0f9f09', 314, 'resend', 'main', '18e86bba-f323-4909-baf9-59025e7345b9', NULL, 1799913983146, 1799913983737, 1799913983737, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd483zvs5cphpb62n5e05190-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'email-without-key@example.com the mail "email_without_key"', 0, NULL, NULL, 'bcc133dc', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (87, 'ntc_dd483zykzmhb6rhckm7zy7ky', 'notice', NULL, NULL, 0, 0, '80ccba8a363437d24578ba450bfa1b4988658d70889a51c57ba8650ecfdbed45', 1, 'k2', '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983249, 284, 'e036613cc4e1b672fea4fe7689ee334ebf3b16df8964fa09544ebd3b87144edd', 377, 'resend', 'main', '6d621553-8255-4850-a106-8a34cb3e7dda', NULL, 1799913983173, 1799913984152, 1799913984152, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, '[1,3]', NULL, NULL, 'several@example.com sent-bounced@example.com several-cc@example.com until-next-month@example.com several-bcc@example.com the mail "several"', 0, NULL, NULL, 'e036613c', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (88, 'ntc_dd483zwwtx40pe78cgdz96bd', 'notice', NULL, NULL, 0, 0, '5b25b762f837bded8981f852525d1341b81b800dc2d9075e6e5ea139b86c4ea7', 1, 'k2', 'a442fc8a4ce7b9eb7e030a97c6efe54070b6553368ef825d78f8f14f71cfefd4', 'sealpost-3aad7aa237cf49b95f13dd9aa00d7b490aa62ebaf655824c936e4171fd6fb673-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913985096, 110, 'ffebc68bd006b5cca639d5fc2cdd1db22c1a8a1900726f0bdc5aabfc13c9b698', 312, 'resend', 'main', '075fe0a9-d3ca-45a1-a301-c8fa1b8bcc34', NULL, 1799913983259, 1799913985138, 1799913985138, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-3aad7aa237cf49b95f13dd9aa00d7b490aa62ebaf655824c936e4171fd6fb673-0', 0, 0, NULL, 0, 0, 'shop', 0, NULL, NULL, 'ntc_dd483yq43vj96gj5rpm1g0ch', '["8d9001d3"]', 'copy@example.com the mail "shop_intent"', NULL, NULL, NULL, 'ffebc68b', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (89, 'rpx_dd483zzxhd13g2g2wpjm1t6j', 'report_test', NULL, NULL, 0, 0, '783185ab0b3b1919cc5204da0b8df25a14c037f8c98c7e4748790c295f092248', 1, 'k2', '5a94b04d92ee4687d0a788c08f1af775e374afe8d73b0fff81126e9d673528e1', 'sealpost-a69985d3d466576204a5d2684b789c251aba4dc48fde231419826f472b197cde-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913983427, 255, '562010bb09a829ae3d56a66f3c60e636b7deb6cbee1d9973610cc2d9f7f6451e', 459, 'resend', 'main', '0bdc02e1-9448-4fae-a323-dd0d795bb11f', NULL, 1799913983340, 1799913984333, 1799913984333, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a69985d3d466576204a5d2684b789c251aba4dc48fde231419826f472b197cde-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd2yq49vngfmnbcvma31an23', NULL, 'dead-recipient-copied@example.com the report "dead_recipient_copied"', NULL, NULL, NULL, '562010bb', 'rpx_dd2yq49vngfmnbcvma31an23', NULL, NULL, NULL);
INSERT INTO outbox VALUES (90, 'rpt_dd4840caqb3f63mkttz6bch4', 'report', NULL, NULL, 0, 0, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913985571, 105, 'e2257709e59c74ed593941c4e29496bbd7c5bf53e4904e59d74a67aeca31bcb0', 197, 'cloudflare', 'main', NULL, 'disconnected', 1799913985418, 1799913986968, NULL, NULL, NULL, NULL, NULL, NULL, 1799913986968, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain@example.com the mail "chain"', 1799913985439, NULL, NULL, 'e2257709', 'rpt_dd4840caqb3f63mkttz6bch4', 'sent', NULL, NULL);
INSERT INTO outbox VALUES (91, 'rpt_dd4840bd0gwx9jmbf5fffevh', 'report', NULL, NULL, 0, 0, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913986116, 125, '446ef2a617f3c629267617be736de81240e50c44dd882d616ac7d2522c4151b3', 217, 'cloudflare', 'main', NULL, 'disconnected', 1799913985946, 1799913987963, NULL, NULL, NULL, NULL, NULL, NULL, 1799913987963, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-failed@example.com the mail "chain_to_failed"', 1799913985987, NULL, NULL, '446ef2a6', 'rpt_dd4840bd0gwx9jmbf5fffevh', 'unknown', NULL, NULL);
INSERT INTO outbox VALUES (92, 'rpt_dd4840mnefw4rmvp2zbtj2nn', 'report', NULL, NULL, 0, 0, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913986619, 127, 'b46703eed3b6d3f3be2ce36ee699f846ee5b690e42d2a6c2fafb5902a28ff09a', 219, 'cloudflare', 'main', NULL, 'disconnected', 1799913986429, 1799920071822, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071822, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'chain-to-waiting@example.com the mail "chain_to_waiting"', 1799913986493, NULL, NULL, 'b46703ee', 'rpt_dd4840mnefw4rmvp2zbtj2nn', 'unknown', NULL, NULL);
INSERT INTO outbox VALUES (93, 'rpt_dd4840h1mdj1qy1rn71tzcae', 'report', NULL, NULL, 0, 1, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799913987158, 105, '3d65a923bda6018b338b1f13b485dcff56a04138985b2ea18e40580b00d74cf1', 197, 'cloudflare', 'main', NULL, 'disconnected', 1799913986968, 1799913987512, NULL, NULL, NULL, NULL, NULL, 'rpt_dd4840caqb3f63mkttz6bch4', 1799913987512, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '3d65a923', 'rpt_dd4840caqb3f63mkttz6bch4', NULL, NULL, NULL);
INSERT INTO outbox VALUES (94, 'rpt_dd4840rzbxdsz5bxej1fknxe', 'report', NULL, NULL, 0, 2, 'a0336b901e942443a060c38a80a1d9ddae237922b835247d6ee453c0fff6d20e', 1, 'k2', '18bd050a437d8bbd012afaf91c6ee0e61d0192d14af392668143a6ee5849770c', 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913987691, 105, '77da482f2a6c5fa423c48e7ce34b4f4c3e8334c6681ce676d875fb80eb2dead9', 197, 'cloudflare', 'main', 'cdceaf1e-9ecc-4dcb-bd2f-f4a986e74707', NULL, 1799913987512, 1799913987751, 1799913987751, NULL, NULL, NULL, NULL, 'rpt_dd4840h1mdj1qy1rn71tzcae', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '77da482f', 'rpt_dd4840caqb3f63mkttz6bch4', NULL, NULL, NULL);
INSERT INTO outbox VALUES (95, 'rpt_dd4840vhbsx79j52dpb0rrqx', 'report', NULL, NULL, 0, 1, 'aa7cf85dda8ace9448a7247036ea1a8dda380770e743109b11d61c96b9f3796c', 1, 'k2', '04516a04982d3bcd5dc725698ad8de4ccc499d5094bf82d46a536ccc53b5e0d1', 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913988116, 125, '7e08d43272416b192a0a7b9269792323268d0616fec9c2e61383cb46e31ebd76', 217, 'cloudflare', 'main', NULL, 'validation_error', 1799913987963, 1799913988158, 1799913988158, NULL, NULL, NULL, NULL, 'rpt_dd4840bd0gwx9jmbf5fffevh', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, '7e08d432', 'rpt_dd4840bd0gwx9jmbf5fffevh', NULL, NULL, NULL);
INSERT INTO outbox VALUES (96, 'rpx_dd48417ny87rv27h1wqrxbxb', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-08f0b467af89b3b8f8aa12d6d4084462f53dd7fc8e6c38ac1aafb0128ab16042-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913988438, 253, 'e6d90630e11e700ff32f20dbb92b1359374e23582bc4efb1e5e34671db7410a7', 457, 'resend', 'main', NULL, 'validation_error', 1799913988382, 1799913988568, 1799913988568, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-08f0b467af89b3b8f8aa12d6d4084462f53dd7fc8e6c38ac1aafb0128ab16042-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd35r5n0qa905mf7npv6pgfm', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, 'e6d90630', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', NULL, NULL, NULL);
INSERT INTO outbox VALUES (97, 'rpx_dd48417w09mgw89rvxb7nyxh', 'report_test', NULL, NULL, 0, 0, '0da1abe9ec2287480d25236bf7f5cbbfb619ae685aa6eabf30ea82304671a934', 1, 'k2', '7b4f265e23c9b93049fe9d41e03ef41447412a481b19d8247493e335b5d9bef1', 'sealpost-339863715cbdf5ac2190654de4f3d33348ea4e9edcd9b486c5731066127107bf-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913988720, 253, '0e3181d63a4f8e5bbeb10b83875f561ca088eebb6f6558d1a320ae19ed0f0439', 457, 'resend', 'main', '753c0465-940b-4e08-97df-26e1111dd9cc', NULL, 1799913988673, 1799913988761, 1799913988761, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-339863715cbdf5ac2190654de4f3d33348ea4e9edcd9b486c5731066127107bf-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd48417ny87rv27h1wqrxbxb', NULL, 'dead-recipient-chain@example.com the report "dead_recipient_chain"', NULL, NULL, NULL, '0e3181d6', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', NULL, NULL, NULL);
INSERT INTO outbox VALUES (98, 'rpx_dd48414hb5mqa8p9xf1d7z8n', 'report_test', NULL, NULL, 0, 0, '411c3f6b598ebe2c079822a20c65a9b6808d5d3de592a2b76239c2fb4029ecd3', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913988916, 153, '654ee3297100410a1f24efa41555ff0ad3d3e61e1480b90801f7231b7277fffd', 345, 'resend', 'main', 'fe9ada25-56ab-44e5-b315-25d6c7595e1f', NULL, 1799913988848, 1799913988962, 1799913988962, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_one"', 0, NULL, NULL, '654ee329', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (99, 'rpx_dd4841e6qnwzgewetxv69fz6', 'report_test', NULL, NULL, 0, 0, 'be3ce81ca16aa13d2c98cba4b7438f964c201bed242bb1becf647de6e884e9b5', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913989082, 155, '48375679d17e11b4e0c1cc907be709bda2992ed8b4dac6ee12a757ee63d6a1c7', 347, 'resend', 'main', 'f3085ac5-20a7-4c3f-8bfc-2f4b000fad0c', NULL, 1799913989026, 1799913989165, 1799913989165, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "counted_other"', 0, NULL, NULL, '48375679', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (100, 'rpx_dd48418a8db2znpbsh40pa7d', 'report_test', NULL, NULL, 0, 0, '273cce05a5a0e557ccd79efd5a9f824c60a2d661ae9ab2599c7755bc46e10b60', 1, 'k2', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'sealpost-57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0-0', 'suppressed', 'recipient_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 152, NULL, NULL, NULL, NULL, NULL, NULL, 1799913989257, 1799913989257, 1799913989257, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'counted@example.com archive@example.com the mail "over_limit"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (101, 'rpx_dd4841dk061xfsn1w7rcp6cj', 'report_test', NULL, NULL, 0, 0, 'a4dd2402cb91084c5d332122225cd64152597324d711719a014a8667384c133a', 1, 'k2', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913989467, 159, '4d854d5a2eb524af14643f85a5e17489fe62b8a8d6534b975f3f862f508be65c', 351, 'resend', 'main', '26f84b52-3ea3-4ab3-b110-17ea87e72740', NULL, 1799913989387, 1799913989515, 1799913989515, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bcc-left-out@example.com archive@example.com the mail "bcc_left_out"', 0, NULL, NULL, '4d854d5a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (102, 'rpx_dd4841bd3v4je3apxq0vkh57', 'report_test', NULL, NULL, 0, 0, '47c4aa7c073603cc2c946634b57c2092bb29e8a30c6c88be6ab723e85bd1a0ee', 1, 'k2', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'sealpost-21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799949988840, NULL, 1799949988840, NULL, 0, NULL, 175, NULL, NULL, NULL, NULL, NULL, NULL, 1799913989608, 1799913989608, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-bcc-left-out@example.com archive@example.com the mail "waiting_bcc_left_out"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (103, 'em_dd4841bhz35v7e9dfeaeanbk', 'emails', NULL, NULL, 0, 0, 'bd014b38e66ade470c202cde774399ab0f5ff7b67330ed6b5a8557907f55ffcf', 1, 'k2', '7e5d67c5e4a84496359e209f159b81f4ab6bbdf55ed0da3d6832c4e330f94e07', 'sealpost-em_dd4841bhz35v7e9dfeaeanbk-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913989758, 151, 'b87a78679b9c7f4c8e8e50de678a931ad0e2b9b31a558b242a709fbeb3c9d649', 300, 'resend', 'main', '63fc6fde-a61c-4097-9d3f-0e7d5c113f41', NULL, 1799913989693, 1799913989800, 1799913989800, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4841bhz35v7e9dfeaeanbk-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-one@example.com the mail "capped_one"', 0, NULL, NULL, 'b87a7867', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (104, 'em_dd4841fsqx3g3x9fqee5236z', 'emails', NULL, NULL, 0, 0, 'b06b47b905efb43881725c21bd113dfb38d6feef0907b0a33a4c8b2321f6ac1c', 1, 'k2', '051071f9b148a5d1d046ca4194514135bc611428d8ee76c928087246a2d529c0', 'sealpost-em_dd4841fsqx3g3x9fqee5236z-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913989962, 155, '1bac3225b8f142b25145768efc1db04273d65ee47aafdbd658f56cf17f4555f6', 304, 'resend', 'main', '9f4659d4-87fe-425d-b885-0f46fe9354a4', NULL, 1799913989904, 1799913990023, 1799913990023, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd4841fsqx3g3x9fqee5236z-0', 0, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-other@example.com the mail "capped_other"', 0, NULL, NULL, '1bac3225', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (105, 'em_dd4841pegyqjz89m519kwpa5', 'emails', NULL, NULL, 0, 0, 'e55baae63afb182524b38a6d5eee69a48ba34b3bd8eb97f553b019f08bfe038f', 1, 'k2', 'af1e96f97571286ac04909c6185c8ecd4f3ae626ed637f533cad40667274070d', 'sealpost-em_dd4841pegyqjz89m519kwpa5-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 155, NULL, NULL, NULL, NULL, NULL, NULL, 1799913990098, 1799913990098, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 1, NULL, NULL, NULL, '["5a194219"]', 'capped-email@example.com the mail "capped_email"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (106, 'ntc_dd4841j4918gp4qtryz0krcr', 'notice', NULL, NULL, 0, 0, '9955a11e80f6d2118f20de3d30766a909c6ed10cb346e852964448a259f0c2f4', 1, 'k2', 'de4b3cea6af4cea7a087199d473a3b7bb15c6fa159d655c550a229913d25ff42', 'sealpost-9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c-0', 'retry', 'app_limit', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, NULL, 1799913990201, 1799913990201, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'capped', 0, NULL, NULL, NULL, '["5a194219"]', 'capped-intent@example.com the mail "capped_intent"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (107, 'ntc_dd4841q0zh6tmsrtrfnvv53k', 'notice', NULL, NULL, 0, 0, 'e060b23367574a306c6cb68c276d3c39ccfbef9b16ae01cf1d6d892f9dce6005', 1, 'k2', '433f1df8171f150a9102f0f278b4ac7b807bb9aaea3daa28e341a0b66eba828b', 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799913990400, 125, '6f48ea6f03acda1827f8bcb988bc6ebf42386310a277df1cf2e35dc2e41e97d7', 327, 'resend', 'main', 'b653cb45-c3f3-42fb-94ea-3d78d68a2867', NULL, 1799913990320, 1799913990584, 1799913990468, NULL, 1799910390572, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'delivered-early@example.com the mail "delivered_early"', 0, NULL, NULL, '6f48ea6f', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (108, 'cmp_dd4841qhtfm0pvtkbh5n91ve', 'campaign', NULL, NULL, 0, 0, '28435661183cf1a5a1a639333bfde18d48467086e4d20b813ae74df98b2d9a46', 1, 'k2', '8dc01569b7ae757e6bb2c721c15d2ef0c55cd1fbd7a758df181225f890a8e1e6', 'sealpost-edd92dd044ed4daa4e18d81df87b1542e86cb32203ca524502d2be793bbe6016-0', 'retry', 'retried_by_operator', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800000390616, 1800000390616, 1800000390616, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799913990625, 1799913990749, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799913990749, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'requeued@example.com the mail "requeued"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (109, 'rpt_dd4841j1ejg6my8neh6kd2mr', 'report', NULL, NULL, 0, 0, 'd3965d0dba5f4cc7f808ea11a6bb6dbc9e593b68ec92028be485150b607e4e5e', 1, 'k2', '09260de7a52fbbd58f4de803f741e70da3dd18284b4f21cafaf4d3c86bbfb355', 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, 1799915790912, 1, 1799913990989, 125, '23342ce1e67e48c45d1db5141043b7872050bfe6857d1311edded576429632eb', 217, 'cloudflare', 'main', NULL, 'disconnected', 1799913990919, 1799913991210, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'unknown-expired@example.com the mail "unknown_expired"', 0, NULL, NULL, '23342ce1', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (110, 'rpx_dd4841radze4cqq2ne3a7q1t', 'report_test', NULL, NULL, 0, 0, 'b6a77324c2d8c4d606651304697ec146d46e957acfa27a6afb12890fa2c36959', 1, 'k2', '5e0f985961ae6bb4c704e76008ea71ef18a25466d7670c2f9aa1aca449fb15f0', 'sealpost-578e24012cec1a73df1fcfdd177febbd0d07334c8ef8bf9492a9cd9f5a7e7db2-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799913931395, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, NULL, 1799913991412, 1799913991412, 1799913991412, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-one@example.com the mail "dismissed_one"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (111, 'rpx_dd4841ta8jembgg0ep0d23gv', 'report_test', NULL, NULL, 0, 0, '286d9363e8ea17fac9929e9a588a5615ef8bfc403ef378bb081fd1955874edc7', 1, 'k2', '18bfb395bd992f73d6ecf713f716a57b62ec048f75601c6615f28d52aa2d8ffc', 'sealpost-d3d2763536e78adf367f211d47eec840a83fe6be5561ef9eedc6203fa6b59081-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799913931395, 0, NULL, 125, NULL, NULL, NULL, NULL, NULL, NULL, 1799913991412, 1799913991412, 1799913991412, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-other@example.com the mail "dismissed_other"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (112, 'rpx_dd4841wdh5hmvs1v830d3mwg', 'report_test', NULL, NULL, 0, 0, '261b39f44ce36db5b345f3971d7c066f0a82ad16818f9430cd18c66ab3fc067e', 1, 'k2', '9df703325dfdfd6ba094074d27818c1846786c00ae3b35309449ce83ac59b162', 'sealpost-d2225dbbfe1d11f466ba65bb4a9bc847e3fe5ff4e87531f298840b3a56c424a7-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799913931395, 0, NULL, 123, NULL, NULL, NULL, NULL, NULL, NULL, 1799913991412, 1799913991412, 1799913991412, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'dismissed-last@example.com the mail "dismissed_last"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (113, 'ntc_dd485yh88t9032b9jk2cr34w', 'notice', NULL, NULL, 0, 0, '1c9301cfd1f1016e56c1f42d1b209512eeb336562345974e575bc6ff9217746b', 1, 'k2', 'f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 'failed', 'recipient_unknown', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914234427, 131, 'a35808d44ab787fe85aad2a10c28319ca46f7ff5e689452f4b40ea8f8e447ad5', 625, 'smtp', 'main', NULL, 'recipient_unknown', 1799914234111, 1799914234657, 1799914234657, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-address@example.com the mail "failed_for_address"', 1799914234223, NULL, NULL, 'a35808d4', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (114, 'ntc_dd485yjd7dh1074w7sq08hw7', 'notice', NULL, NULL, 0, 0, '59f641ff9b291b48f038e7bbe1978c8bb285c0cd886ac6326e05c4d900de8957', 1, 'k2', '67c103046e8d433bbab8cce22234f6052f422e6684afcae023700af184310963', 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', 'failed', 'refused_by_server', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914234940, 129, 'cda385b54f849efa2f9d6ee5e3bbd87345a215f553d7ec65014a4cd1ec090ca3', 621, 'smtp', 'main', NULL, 'refused_by_server', 1799914234768, 1799914235125, 1799914235125, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-set-up@example.com the mail "failed_for_set_up"', 1799914234808, NULL, NULL, 'cda385b5', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (115, 'ntc_dd485zh6px03js8ktrm3g61n', 'notice', NULL, NULL, 0, 0, 'ebbe1b9cdc2997b68c0fa26b49d42efc0b450110e4d18920408a9a14a91c466e', 1, 'k2', '48244e8d9509a52dc46fe0f1d4b70a8ea246dd3ed6aeca2f27d39f77f39e704d', 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 'failed', 'invalid_parameter', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914238570, 131, '91648107ae9dbc6d942f624179f8ddf33d52ec77e05a10942b264351133f7854', 333, 'resend', 'main', NULL, 'invalid_parameter', 1799914238403, 1799914238673, 1799914238673, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'failed-for-neither@example.com the mail "failed_for_neither"', 0, NULL, NULL, '91648107', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (116, 'ntc_dd48600hrr7sjh30fepctk6y', 'notice', NULL, NULL, 0, 0, '6d747b1f1a98c5170a34738b00fa4567ce2e3f4604f0ac4498aa97ff68e4b26e', 1, 'k2', '582a486c0d123ec809418e20a1a82a61fc9d5c4aceabb055fea0179e693f40bb', 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914240519, 119, '4a41a63e754ad68ed0c40c1614e66420443de0839996660cfb68b876d7375eab', 321, 'resend', 'main', 'ab202877-4d74-4bd5-8135-2f628f80b3a3', NULL, 1799914240403, 1799914240615, 1799914240615, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'among-losses@example.com the mail "among_losses"', 0, NULL, NULL, '4a41a63e', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (117, 'rpt_dd48607p1zzgrnazn8a1nd8n', 'report', NULL, NULL, 0, 0, '4fc4a5682647c2c06bc93332732f1a9dd3fb8eb6d8ff8073ccf661855f31be3d', 1, 'k2', 'f4a3c4791c376ecb089422ed8796a68ec565e423c2180cba6f316eb47a7a596c', 'sealpost-fd33cda208fe1bad0214fdecc657efb52415798026a547b58b47ec57335a7e48-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799914180800, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799914240813, 1799914240813, 1799914240813, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-on-arrival@example.com the mail "expired_on_arrival"', NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (118, 'rpt_dd4860713rx4vjdcccnn00ph', 'report', NULL, NULL, 0, 0, '6d665462bf124c494f7e19bd95bbf112f2283163ba9ce6603ddfd3909cd4589c', 1, 'k2', 'cadd18a982b9f1ddcbcc313f99c830ed6922139e773a7ab41b61b47ca3ae6419', 'sealpost-0260269b4aea736f2a01aedf7ca599972e5da31c586e501a5ecc4454500aad40-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799914360840, 1799914420840, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'window_missed', 1799914240851, 1799914481125, 1799914481125, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-untried-one@example.com the mail "expired_untried_one"', 1799914480961, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (119, 'rpt_dd486003395dmfr80bnb9vwe', 'report', NULL, NULL, 0, 0, 'c8d19ee5b597e37ddb6f16ce0cc2cba338087613cf9dbcab8bb8e98a8956c7ce', 1, 'k2', '2cbda532fd42116379eb20fbcb3dc6ba34d11ac317a89820abfa43234d879f02', 'sealpost-c182af50dd5613b14ab2d920323a064a94dfbe7ea91a2e42a6372f7ae49fec01-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799914360840, 1799914420840, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, 'window_missed', 1799914240851, 1799914481125, 1799914481125, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'expired-untried-other@example.com the mail "expired_untried_other"', 1799914480961, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (120, 'ntc_dd4899d49bky12p17ngc74pt', 'notice', NULL, NULL, 0, 0, '3f9133045eeb33bd0ada2dc3886a56e4c2185e00659c98ccf046077a56667295', 1, 'k2', '5a042568175571ac8240fbc941e4f79afdecf4f187b53732c4d894b6290c6f0e', 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 'failed', 'domain_not_verified', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799914661945, 170, 'b2b88c38f9622ddb9b3f9abf2b8f78df045f75f288c6b514c7944ee2fb358f2a', 332, 'resend', 'main', NULL, 'domain_not_verified', 1799914661863, 1799914662008, 1799914662008, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sender-refused@example.com the mail "sender_refused"', 0, NULL, NULL, 'b2b88c38', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (121, 'ntc_dd48apzf0ch59nne0cg7nsv1', 'notice', NULL, NULL, 0, 0, '8aeb77b5b5e2d140e3a68592743ab7d9ffa3962b80d9ffb6c0ff623cee2fcc01', 1, 'k2', '836d702f62d9f1b62785cb8a017cb013b46ab9a1e7cd4eed639b470689212210', 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 'processing', 'claimed', NULL, NULL, 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919790943, 2, 0, 0, 0, 0, 2, 1799919792943, NULL, 1799915143810, NULL, 1, 1799919707010, 129, '0c30f96a6150f77420ff7bee12be85824bff0446a5e7d7f86cde942f7230d758', 331, 'resend', 'main', NULL, NULL, 1799914843810, 1799919707010, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 0, 0, NULL, 1, 1799919706773, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-one@example.com the mail "quota_backlog_one"', 1799916104584, NULL, NULL, '0c30f96a', NULL, NULL, NULL, 1799919706773);
INSERT INTO outbox VALUES (122, 'ntc_dd48apv1kag1y02gg4pgyf9q', 'notice', NULL, NULL, 0, 0, '94395ce20319cee8f8a6d4b0ea81af6743f068e7383697914560558f6e793b28', 1, 'k2', '8ff75dbda523ebdd6279e3b5ee7f23aa3fef0abee42a1326b7302aa45449d649', 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 'processing', 'claimed', NULL, NULL, 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919790943, 2, 0, 0, 0, 0, 2, 1799919792943, NULL, 1799915143810, NULL, 1, 1799919707010, 133, '7c9ae8c33db0df2c53be1cb1aebac196cab5b0ac2787d29779f6057a4015c6cc', 335, 'resend', 'main', NULL, NULL, 1799914843810, 1799919707010, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 0, 0, NULL, 1, 1799919706773, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-other@example.com the mail "quota_backlog_other"', 1799916104584, NULL, NULL, '7c9ae8c3', NULL, NULL, NULL, 1799919706773);
INSERT INTO outbox VALUES (123, 'ntc_dd48apsbpayzqg2bdr0vmxzt', 'notice', NULL, NULL, 0, 0, 'a7bce281f5aaf51dde18ce17ff456b6ee9fa8bb4e1d8bc4b076a481d3b494058', 1, 'k2', '8fb1cf442330178663cc3b0ee99494f5b77a97bf71dbc7f9c5390d0d216bbc8d', 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 'processing', 'claimed', NULL, NULL, 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919790943, 2, 0, 0, 0, 0, 2, 1799919792943, NULL, 1799915143810, NULL, 1, 1799919707010, 131, '2ae3fd500c9da249a001c20fe2424a42217301591e1b9cc28a06078b188c0f98', 333, 'resend', 'main', NULL, NULL, 1799914843810, 1799919707010, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 0, 0, NULL, 1, 1799919706773, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-backlog-last@example.com the mail "quota_backlog_last"', 1799916104584, NULL, NULL, '2ae3fd50', NULL, NULL, NULL, 1799919706773);
INSERT INTO outbox VALUES (124, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'notice', NULL, NULL, 0, 0, 'e21190fe57a805e342a0330999b214e25ea5bbaff22561f316a3657048ee7e40', 1, 'k2', '2b1f345714194eb3b3329249b5963fd197edb0714585e65c16276b37086de393', 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 'processing', 'claimed', NULL, NULL, 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919790943, 3, 0, 0, 0, 0, 3, 1799919792943, NULL, NULL, NULL, 1, 1799919707010, 121, 'c80688ba802ad5bb205f904e512a11ecebb42272c3e4984098785995cb5585c3', 323, 'resend', 'main', NULL, 'provider_day_quota', 1799915143901, 1799919706943, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 0, 0, NULL, 2, 1799919706773, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-refused@example.com the mail "quota_refused"', 0, NULL, NULL, 'c80688ba', NULL, NULL, NULL, 1799919706773);
INSERT INTO outbox VALUES (125, 'ntc_dd48mj6pp58vpkbz5xp1d0sz', 'notice', NULL, NULL, 0, 0, 'a7473e743ce7c644a0ddf2789099127f5a514d0020b3360d5c3b080999affe77', 1, 'k2', '2227e0f73428e6c25dbd01d4bde6cb305da8ad882d347ec1f1e7294e864d88b4', 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799916104392, 131, 'bcaf47f5e8f02c6a8b0790590a21f294347ce8327e3403f6f768e89624559ad5', 333, 'resend', 'main', NULL, 'validation_error', 1799916104211, 1799916104421, 1799916104421, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'quota-probe-failed@example.com the mail "quota_probe_failed"', 1799916104258, NULL, NULL, 'bcaf47f5', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (126, 'inv_dd48mjg7ya4tbdt4awefwvbw', 'invitation', 'invitation', NULL, 0, 0, 'd4fa9a123590d112922ad660975a0ac37c4c42bad6d6f7a815d498cdb4b0eb2d', 1, 'k2', '1fe46e57cddb3f59caffe94178b5879cadbf22da1a13b699897ca7a72b4844a6', 'sealpost-6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 253370764800000, 253370764800000, NULL, NULL, 0, NULL, 226, NULL, NULL, NULL, NULL, NULL, NULL, 1799916106234, 1799916106518, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'ada in-paused-family@example.com grace invites you to mentoring', 1799916106361, NULL, NULL, NULL, NULL, NULL, '{"invitation":false}', NULL);
INSERT INTO outbox VALUES (127, 'ntc_dd48mjpyj8js9jzbn07hejxr', 'notice', NULL, NULL, 0, 0, '261a98606a2ffb533d3aaf959ecfef08ce7f234ab2a4731f325167c139c16dfe', 1, 'k2', '9c057fa722e8a720888c22e1abc6c4f4ac0b103051aca9f3b76ac58f25667efc', 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 'processing', 'claimed', NULL, NULL, 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919790943, 1, 0, 0, 0, 0, 2, 1799919792943, NULL, NULL, NULL, 1, 1799919707010, 119, 'e4286034d77422432ca57a752be0111f0e5f5c5a3fe4329ff8f2012cb9bfac58', 321, 'resend', 'main', NULL, NULL, 1799916106660, 1799919707010, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-alone@example.com the mail "frozen_alone"', 1799919706836, NULL, NULL, 'e4286034', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (128, 'cmp_dd48mjhpdazha8wrhbx3ddv6', 'campaign', NULL, NULL, 0, 0, 'b9ce4af796331034fbbcbdd729119861e80bf27bcbf3dcbdd0134ccf373b1e3e', 1, 'k2', 'd563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea', 'sealpost-8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526-0', 'processing', 'claimed', NULL, NULL, 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919790943, 1, 0, 0, 0, 0, 1, 1799919792943, NULL, NULL, NULL, 1, 1799919707010, 99, 'c808efc190c6a243160670ef9f4ea455497cd839be51b7a27e2d0045522d6a4a', 570, 'resend', 'main', NULL, NULL, 1799916106695, 1799919707010, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_8cdqa2xsrk83naad727t3z4jsc', 0, 0, NULL, 0, 1799919706836, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-one@example.com spring', 1799919706836, NULL, NULL, 'c808efc1', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (129, 'cmp_dd48mjg20r71b8yskdx3q8t1', 'campaign', NULL, NULL, 0, 0, '88451749bd33ce136e7d32a38415000304409d4286a88acbfb7fa49c85184126', 1, 'k2', '01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214', 'sealpost-23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84-0', 'processing', 'claimed', NULL, NULL, 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919790943, 1, 0, 0, 0, 0, 1, 1799919792943, NULL, NULL, NULL, 1, 1799919707010, 101, 'c808efc190c6a243160670ef9f4ea455497cd839be51b7a27e2d0045522d6a4a', 572, 'resend', 'main', NULL, NULL, 1799916106695, 1799919707010, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_8cdqa2xsrk83naad727t3z4jsc', 1, 0, NULL, 0, 1799919706836, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-other@example.com spring', 1799919706836, NULL, NULL, 'c808efc1', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (130, 'ntc_dd49gq656v99mvqh70n85m7j', 'notice', NULL, NULL, 0, 0, 'c38a7ef6e7c82389685dda72fc1a3ee70a94ea5656df24c68599f09be6713c2e', 1, 'k2', '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 'retry', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799920093106, 1799920093106, NULL, NULL, 1, 1799919708921, 117, '828d1af464d66dcdd3ba51f0a2e6b66d7f878ccb67122b03b4c0dbc28b10afcd', 319, 'resend', 'main', NULL, 'disconnected', 1799919708793, 1799919709012, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'answer-lost@example.com the mail "answer_lost"', 0, NULL, NULL, '828d1af4', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (131, 'ntc_dd49gq4m7k2m0kc83pvc114c', 'notice', NULL, NULL, 0, 0, 'a26ac509c4cb755856777426cdb112bc82aa13d41e371ab81c4ff531ecb06354', 1, 'k2', '1e2898bf193e5b395e2a2e27875bcdb9598fdfb70eaf892d352ffd43a9555eca', 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'retry', 'security_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799920118781, 1799920118781, NULL, NULL, 0, 1799919708980, 105, '1253fbe586a62fdeeb6171a16f12da0ef9a70d608fe1843422e8e5807c682779', 307, 'resend', 'main', NULL, 'security_error', 1799919708861, 1799919709202, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'retry@example.com the mail "retry"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799919709195,"for_good":false,"deferrals":null}]', NULL, '1253fbe5', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (132, 'em_dd49gq8p9awnznyenwjn0tjv', 'emails', NULL, NULL, 0, 0, '9d915aaf593a0b402d00053a66380402a6cef777518845f416a9d0fba35c363b', 1, 'k2', 'fe3ccdf075827ae8d6ea54445ef39e6c04ff62c07e991950cb90ee9d324031e8', 'sealpost-em_dd49gq8p9awnznyenwjn0tjv-0', 'retry', 'internal_server_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799920112157, 1799920112157, NULL, NULL, 1, 1799919709432, 87792, '395bc97959e4c9e327a1de18ab744f71fa16021001298d38e246a0fb7410a86e', 87929, 'resend', 'main', NULL, 'internal_server_error', 1799919709306, 1799919709484, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-em_dd49gq8p9awnznyenwjn0tjv-0', 0, 0, NULL, 0, 0, 'shop', 1, NULL, NULL, NULL, '["8d9001d3"]', 'large-file@example.com the mail "large_file"', 0, NULL, NULL, '395bc979', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (133, 'rpt_dd49gqanm42waj0qaxrcpb1r', 'report', NULL, NULL, 0, 0, 'd55cb8f9cb7843177a317d0c83044944c6bb68fc01866619f90e5989c164e77d', 1, 'k2', 'bbbe3af5411b81ee8c215c198fa0bc596d49671a8eb1b7d60cefb154b71cd339', 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799919799839, 1799919769839, NULL, NULL, 0, NULL, 237, '10b650c7e235330a247286e0476f66ce90c10154be788aab6b39cda24708e25f', 365, 'cloudflare', 'main', NULL, 'domain_not_verified', 1799919709614, 1799919709841, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'bound-frozen@example.com the report "bound_frozen"', 1799919709660, NULL, NULL, '10b650c7', NULL, NULL, '{"report":false}', NULL);
INSERT INTO outbox VALUES (134, 'ntc_dd49khrsbr96njjz2qfd4jvd', 'notice', NULL, NULL, 0, 0, '0f300e237a32f008c10fc015b1f9a591626c0f4a05a8fd4d62860086eba97767', 1, 'k2', '5c596361fc6cfe0ad8c0bd1f5f60fe59adefff64083e584e25d8d71e5b2c40f9', 'sealpost-d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920101416, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071416, 1799920071416, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting@example.com the mail "waiting"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (135, 'ntc_dd49khw00j1jff9hcqta9j2t', 'notice', NULL, NULL, 0, 0, 'de2c72c32bc9ae8be5da11341c3eaf7e57e6c22b00383ed1c2be58b130ed8816', 1, 'k2', '2b3755d85f318c1ebe822e523d68f454fcad32aadf5a4c734599c0dffe5ecc34', 'sealpost-08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1800006471460, NULL, 1800006471460, NULL, 0, NULL, 129, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071474, 1799920071474, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', '75e9500562fe21e7c7dd8aabe3d09821375f4a7afbf5e642817406df70f2552c', NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-later@example.com the mail "waiting_for_later"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (136, 'ann_dd49khx0mmtara0gc95hgyzq', 'announcement', NULL, NULL, 0, 0, '8eeb3f33bb6e912d5e84b5c5d9b832846e60156df544066ba4b2f78f5d65d32e', 1, 'k2', '8885c6c9e30582c3915779fa045c90c70255779ac030a809de55e69cf6272f2d', 'sealpost-dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799920071525, NULL, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071525, 1799920071525, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-admission@example.com the mail "waiting_for_admission"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (137, 'rpx_dd49khvhdtgr0x0z7sntagzs', 'report_test', NULL, NULL, 0, 0, '401c00d7b2722f688384b1ca8be3a65d5423d0fe22b099d4b4f81a096ee4de19', 1, 'k2', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'sealpost-7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920101597, NULL, NULL, NULL, 0, NULL, 259, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071597, 1799920071597, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-with-attachment@example.com the report "waiting_with_attachment"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (138, 'rnw_dd49khxkwsa27sk7v0x2ytgy', 'renewal_notice', 'renewal_notice', NULL, 1, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799920071655, NULL, 1799870774218, 1800043574218, 0, NULL, 17019, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071655, 1799920071655, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'one-time-code@example.com tea renews on soon', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (139, 'ntc_dd49khxvzwrmsccnmyf6wxn0', 'notice', NULL, NULL, 0, 0, 'a5556952de496759ad30e903e28f6e0b2ee115bf8507da85bdd0b30756b4f7fc', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920101712, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071712, 1799920071712, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'sent-complained@example.com the mail "waiting_to_suppressed"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (140, 'ntc_dd49khs889tgdt43tthpbhxn', 'notice', NULL, NULL, 0, 0, '721974ef52c4f183689291b2eb41c69512cd73ad63d77ce19327f82ac882662a', 1, 'k2', 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'sealpost-517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920101756, NULL, NULL, NULL, 0, NULL, 332, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071756, 1799920071756, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'waiting-for-several@example.com sent-bounced@example.com waiting-for-several-cc@example.com until-next-month@example.com waiting-for-several-bcc@example.com the mail "waiting_for_several"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (141, 'em_dd49khsx7q5m35x2m8vnvc85', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', 'adf352e3de390144da5164ec50952d14588bb57732d9e1a2333f6dcac2cadb91', 'sealpost-em_dd49khsx7q5m35x2m8vnvc85-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920101788, NULL, NULL, NULL, 0, NULL, 165, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071788, 1799920071788, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd49khsx7q5m35x2m8vnvc85', NULL, NULL, '["def53e95"]', 'waiting-batch-one@example.com the mail "waiting_batch_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (142, 'em_dd49khw3qywbffv8xe0rbjfj', 'emails', NULL, NULL, 0, 0, '601843dcb4e81055e03f332c967fc7dd9c7bc449d5687cae7a71b65411fdccdf', 1, 'k2', '9702278f737be651905e73f7b154518942d2fbd926570d83fccd00f84cb8ec85', 'sealpost-em_dd49khw3qywbffv8xe0rbjfj-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920101788, NULL, NULL, NULL, 0, NULL, 169, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071788, 1799920071788, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'blog', 1, 'em_dd49khsx7q5m35x2m8vnvc85', NULL, NULL, '["def53e95"]', 'waiting-batch-other@example.com the mail "waiting_batch_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (143, 'rpt_dd49khrk4tb1bv8w1vtjt9fj', 'report', NULL, NULL, 0, 1, 'f814e83e656b6ce13ac7aac17580ea4e38b5487d585e395b1fa50ee090cc6d4b', 1, 'k2', '7bc1702cef2f73739888ab4d694324040f4df11ee2f7141a7ce9622793708f07', 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-1', 'pending', 'sent_again', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920101822, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071822, 1799920071822, NULL, NULL, NULL, NULL, NULL, 'rpt_dd4840mnefw4rmvp2zbtj2nn', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 'rpt_dd4840mnefw4rmvp2zbtj2nn', NULL, NULL, NULL);
INSERT INTO outbox VALUES (144, 'rpx_dd49khx1rhjx46b555h32vq2', 'report_test', NULL, NULL, 0, 0, 'fea89fe6c096b727a3d5c9a00bf47e37b1af2fdb44088ee3d678a5f3f321bb37', 1, 'k2', 'febcc04bd67b3ab78dbbedb4f62f45fb5a0d32ecd8679755a35d9a84c8d676ea', 'sealpost-2e5da4f4e0dfecd0ae7eb9f305e2b854a0c1b897b96cc44bc43180b821294298-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920101863, NULL, NULL, NULL, 0, NULL, 263, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071863, 1799920071863, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', NULL, 'dead-recipient-to-waiting@example.com the report "dead_recipient_to_waiting"', NULL, NULL, NULL, NULL, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', NULL, NULL, NULL);
INSERT INTO outbox VALUES (145, 'ntc_dd49khrj8d960e94rwrff697', 'notice', NULL, NULL, 0, 0, '4d8850dc22a4a92de3d70b5c91eff85482786233ab66f12240bc2e704268e337', 1, 'k2', 'f7aafcbb295394d8915eea51703727e8d1c306b0bad5e058483ef43728908cfa', 'sealpost-190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d-0', 'processing', 'claimed', NULL, NULL, 'clm_cevd0k0fap32p9avd8h6zpnz1r', 1799920156070, 1, 0, 0, 0, 0, 1, 1799920158070, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799920071910, 1799920072070, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'claimed@example.com the mail "claimed"', 1799920071966, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (146, 'ntc_dd49kj3eqhemq6gwj32jb9x5', 'notice', NULL, NULL, 0, 0, 'f826986884406f928d25a0d45dac1f6a083614447fc9edaf1f0019d60658711c', 1, 'k2', '1ac7ad28ccc4f925080ada92905f260ca573516f87ea420214098f2f18f99a71', 'sealpost-7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444-0', 'enqueued', 'published', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799920672181, NULL, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799920072157, 1799920072181, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'published@example.com the mail "published"', 1799920072181, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (147, 'ntc_dd49kj9tx8w9f5ccvcnac946', 'notice', NULL, NULL, 0, 0, 'abe04108325653b713e0c36243034f7e40725d0ff3845bfb334419ec015e45c5', 1, 'k2', '840ddac67b1ee20c2ccf4bfac6f8ce48d2abea241f0a631ba44f60986294efe8', 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 'processing', 'claimed', NULL, NULL, 'lone_rsdg1s8ysdq3ag065t3j9x75n8', 1799920099066, 1, 0, 0, 0, 0, 1, 1799920101066, NULL, NULL, NULL, 1, 1799920074149, 121, 'dda5030d8a64a3203e8315eb98a6178660b7bfc4d68cbf6bfb25ea092fcfa0cd', 323, 'resend', 'main', NULL, NULL, 1799920073989, 1799920074149, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'frozen-inline@example.com the mail "frozen_inline"', 0, NULL, NULL, 'dda5030d', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (148, 'ntc_dd49kk1ys51zc4asszgxxcr1', 'notice', NULL, NULL, 0, 0, 'cf07d8b483a232f3cdbb528669b466e5738dc052f8dbcc5f28b9f707f38e9200', 1, 'k2', '72f8519363f8283893f07d20f77287477881c6e4dc1f26f7503e7d889e8432e0', 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 'retry', 'deferred_by_server', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799920509893, 1799920509893, NULL, NULL, 0, 1799920076401, 133, 'c478f17699733b6c734f59c4709f88fab172bbea692345d0a095a3c13e473dce', 629, 'smtp', 'main', NULL, 'deferred_by_server', 1799920076219, 1799920076626, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-address@example.com the mail "put_off_for_address"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1799920076618,"for_good":false,"deferrals":[1,1799920076618]}]', NULL, 'c478f176', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (149, 'ntc_dd49kk7432vr2v1shhwgjjne', 'notice', NULL, NULL, 0, 0, '74046b32064dab5af2c44c4bc6f89fb820f219f6315ce26c7f55d253b02898e6', 1, 'k2', 'e3b7ca22ac0f03b153d582638a88aec82a70055f9aded5eb56111489285ce55b', 'sealpost-4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae.1799920076906-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920376905, 1799920376905, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920076701, 1799920076906, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-set-up@example.com the mail "put_off_for_set_up"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1799920076905,"for_good":false,"deferrals":null}]', NULL, '0ffeefd9', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (150, 'ntc_dd49kkcq63t27q0e1tmzhr7n', 'notice', NULL, NULL, 0, 0, 'ee70c3f80a14980e0c22276d2a4c8bd290f27c5d5f1f45ba9037df2c105a55d9', 1, 'k2', 'a93ac99e355cce8da46bf6f002ff5acf122d1dbc320c679712190a64e3446e62', 'sealpost-96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91.1799920077291-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920377290, 1799920377290, NULL, NULL, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920077027, 1799920077291, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'put-off-for-neither@example.com the mail "put_off_for_neither"', 0, '[{"provider":"smtp","rate_limits":0,"count":1,"last_at":1799920077290,"for_good":false,"deferrals":null}]', NULL, '2a151982', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (151, 'ntc_dd49km0188t327nq68xngb3t', 'notice', NULL, NULL, 0, 0, '427bd991e59105001719d43cfb371b1af36e3853e44b32f476588e83c8fb42f7', 1, 'k2', '7bb5fe3e16f1cdb52f832bc86b8884d96ec0f65b41970e752f8b9911817bdb22', 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799920080323, 117, '73d39e18f9347663480f0daab94b01cf84d5232eb6952cb152b9b41338c888ce', 319, 'resend', 'main', '810b7d79-a1e6-47f4-9dce-0851b999975d', NULL, 1799920080155, 1799920080368, 1799920080368, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'within-pace@example.net the mail "within_pace"', 0, NULL, NULL, '73d39e18', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (152, 'ntc_dd49km2kz0h0kn51y7r168ea', 'notice', NULL, NULL, 0, 0, 'b3b9fc47ef1c4779b502baaee7ab2ddc4ab64d4b61c7ebb90acfda7006ce973d', 1, 'k2', 'b9453ac96c14ae8498c20ee61bc9aa632d35561da5fb58955266e8d67351f374', 'sealpost-b33a09b428d861ddf4807544eb6ff59b49fa253749e5afdeec9e193343b67703-0', 'retry', 'paced', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920384101, 1799920384101, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799920080501, 1799920080608, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'paced-one@example.net the mail "paced_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (153, 'ntc_dd49km2k7ybme0rrckaasqt4', 'notice', NULL, NULL, 0, 0, '9ffd80298ab378d11744b364b4a0f508c7ce9bb9c95213acf5bde2ae032fb193', 1, 'k2', '00109d8183fb13f4a0978cf56e469af9babd648d2c108ad7cb4d17c4acdf0eab', 'sealpost-966f88f2c48757a4156e62c741109778cde48f11100e7b50d3fdddd161cf4318-0', 'retry', 'paced', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920711593, 1799920711593, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, NULL, 1799920080754, 1799920080861, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'paced-other@example.net the mail "paced_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (154, 'ntc_dd49kmx7bxvjsntz1ddyjrj3', 'notice', NULL, NULL, 0, 0, '1f6ee2a63d7cc57822f5ed2d26bf5d5f84d73f721148363f7fafa3902fe238a0', 1, 'k2', '05542748fad42f568468f900a46b5f17b54f90b1662d2d3646b31524ccde8b7b', 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 'retry', 'provider_rate_limited', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920115321, 1799920085321, NULL, NULL, 0, NULL, 119, 'db72434779160f09ed6abfb2e7416c9abb34ff2cc9b74e6a08511ca269f6ac30', 321, 'resend', 'main', NULL, 'provider_rate_limited', 1799920083053, 1799920083347, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 0, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'rate-limited@example.com the mail "rate_limited"', 0, '[{"provider":"resend","rate_limits":1,"count":0,"last_at":null,"for_good":false,"deferrals":null}]', NULL, 'db724347', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (155, 'rpx_dd49kpe58w7abjvjnt7y8dj9', 'report_test', NULL, NULL, 0, 0, '5113bd1e8eaf628eb7cbc23c6fca4135940cc10701a0400bb5b7fae080d36d02', 1, 'k2', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf.1799920089520-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920389501, 1799920389501, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920089302, 1799920089520, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-first@example.com the mail "streak_first"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799920089501,"for_good":false,"deferrals":null}]', NULL, '5bb7573a', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (156, 'rpx_dd49kp8v6epvbskkgqvjbvdb', 'report_test', NULL, NULL, 0, 0, '4a39cda2100699ac739199d66b9a404f3cb5e5b4463fbe7542d5915e354c75e0', 1, 'k2', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5.1799920089754-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920389754, 1799920389754, NULL, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920089606, 1799920089754, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-second@example.com the mail "streak_second"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799920089754,"for_good":false,"deferrals":null}]', NULL, '067b5532', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (157, 'rpx_dd49kp9qpg5rh9d2x4zd66h0', 'report_test', NULL, NULL, 0, 0, '50bce425e25e0c061c60ef9dff4402f7861f81b506df354d0db263c766806152', 1, 'k2', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a.1799920089984-0', 'retry', 'refusal_unexplained', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920389978, 1799920389978, NULL, NULL, 0, NULL, 119, NULL, NULL, NULL, NULL, NULL, 'refusal_unexplained', 1799920089845, 1799920089984, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'streak-third@example.com the mail "streak_third"', 0, '[{"provider":"resend","rate_limits":0,"count":1,"last_at":1799920089978,"for_good":false,"deferrals":null}]', NULL, 'c0b59880', NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (158, 'ntc_dd49kpvhk84bejw4cweycjhy', 'notice', NULL, NULL, 0, 0, '4be96a61b59b5439148a2af91110f798b3c30e3dad12cdb8f97d5464c5e4c78c', 1, 'k2', '7e9efc6785822c590e4953c8ed1df27df13378d2061a42e218bcac07ad56161c', 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799920091541-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 2, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799920093633, 113, '7d2b95db455f7beafc02e7892fdffc11f5bac7022feb33bea0a53aba820cbfc1', 205, 'cloudflare', 'main', '389ce09f-00d0-4e4f-a126-3704b7e0f4f4', NULL, 1799920091265, 1799920093673, 1799920093673, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799920091541-0', 0, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'fell-back@example.com the mail "fell_back"', 0, NULL, NULL, '7d2b95db', NULL, NULL, '{"provider:resend":false}', NULL);
INSERT INTO outbox VALUES (159, 'ntc_dd49kq9f81433jmyy0k3htq0', 'notice', NULL, NULL, 0, 0, '8c98e08f7cf91f69ad7abf5007eb5a80618b14231e0f9f99fffa16079c23fbee', 1, 'k2', 'a31a3ea4f4d430fd0c22614b78c14f40fed9bdb292866efe7325b77ac814a5a8', 'sealpost-c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b.1799920094037-0', 'retry', 'provider_down', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920125037, 1799920095037, NULL, NULL, 0, NULL, 133, NULL, NULL, NULL, NULL, NULL, 'provider_day_quota', 1799920093817, 1799920094037, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'provider-down-tried@example.com the mail "provider_down_tried"', 1799920093850, NULL, NULL, 'de761264', NULL, NULL, '{"provider:cloudflare":false,"provider:resend":false}', NULL);
INSERT INTO outbox VALUES (160, 'ntc_dd49kqgphxz1jt2zsfbc8sec', 'notice', NULL, NULL, 0, 0, '7f2e306a522ef226c3a5200ce2a079a5f7e8f83c8c1e626146dd57d2c29c6580', 1, 'k2', 'ceb3fe39e0d44bd27f6c3f741b46591eaa5eaef5a52ff7d0f746b34857796b63', 'sealpost-ab6628f985c4e5e02151dd4b380d4502d793766b836e0b5e4d6a906a094b8ac6-0', 'retry', 'provider_down', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799920181541, 1799920151541, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799920094143, 1799920094320, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 1, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'provider-down-untried@example.com the mail "provider_down_untried"', 1799920094178, NULL, NULL, NULL, NULL, NULL, '{"provider:cloudflare":false,"provider:resend":false}', NULL);
INSERT INTO outbox VALUES (161, 'cmp_dd49kqh7a0r6xa4r6x5b16b8', 'campaign', NULL, NULL, 0, 0, 'ab8d01708ef3008335fdbc4f8c4013e17d4f4507312e5ac793171653b548f212', 1, 'k2', 'a48b7d90c886827845f4707b7e8e89af7fc04047927843f5ddf1536567a2f59c', 'sealpost-edc5c2ea50a1c82845ac049097a176edf9ec62967b005af6c52a37a046adc27f-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799920094469, NULL, NULL, NULL, 0, NULL, 127, NULL, NULL, NULL, NULL, NULL, NULL, 1799920094469, 1799920094469, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'pending-bulk-one@example.com the mail "pending_bulk_one"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);
INSERT INTO outbox VALUES (162, 'cmp_dd49kqkqa9w1m4qtmvgwhchj', 'campaign', NULL, NULL, 0, 0, 'f55b391d1b10bbf13d6505c34588cff39e8d13fc94bda4cb2c41e6193251dda6', 1, 'k2', '6bab0ecae53274ee3a6cee7b5f9aa3ec64ef5b24d39a206a40045649db3c4dac', 'sealpost-8c884e6f850e593485352e82caf0df8956862811717b6e6d31b3d981519c8ecd-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799920094469, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799920094469, 1799920094469, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0, 'd1990f97', 0, NULL, NULL, NULL, NULL, 'pending-bulk-other@example.com the mail "pending_bulk_other"', 0, NULL, NULL, NULL, NULL, NULL, NULL, NULL);

-- intent_keys: key, secret_id, outbox_id
INSERT INTO intent_keys VALUES ('0050df34d4d7d437b30dc9d3dcc7f0a5aab176a7d803e8aee96a5b31fb151d2c', 'k1', 'ntc_dd4812hj89gx4yqqghe2w5fn');
INSERT INTO intent_keys VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'k1', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO intent_keys VALUES ('016093da1c2ad958b4f19f30e7c3f0a54970b5026198d151e7b34daf6d242e51', 'k1', 'ntc_dd4810jv5500dtyx3s4ab4sy');
INSERT INTO intent_keys VALUES ('01d8508f1bc1072debd8038cf9e76ff447c15b05508f29fd67eeb7e536bcd8bb', 'k1', 'ntc_dd49gq656v99mvqh70n85m7j');
INSERT INTO intent_keys VALUES ('0260269b4aea736f2a01aedf7ca599972e5da31c586e501a5ecc4454500aad40', 'k2', 'rpt_dd4860713rx4vjdcccnn00ph');
INSERT INTO intent_keys VALUES ('04218bb34b5c79308800ff79f9f52412b7414cedba467490e030794f49ca797e', 'k1', 'cmp_dd49kqkqa9w1m4qtmvgwhchj');
INSERT INTO intent_keys VALUES ('0519a0b586e2153ea78fc7ee980bf2e38f4e290397b9a22181078b0dc5b47537', 'k2', 'rpx_dd2yq49vngfmnbcvma31an23');
INSERT INTO intent_keys VALUES ('0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839', 'k2', 'ntc_dd4811xkzcq821y4amq13jc9');
INSERT INTO intent_keys VALUES ('07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7', 'k2', 'rnw_dd49khxkwsa27sk7v0x2ytgy');
INSERT INTO intent_keys VALUES ('082e95aa1a55e8912353cb87b61920948189bab41bf460068822b8193acea718', 'k1', 'ntc_dd49kq9f81433jmyy0k3htq0');
INSERT INTO intent_keys VALUES ('0835cee6f60c8f67abdf22a2011a90d9ec5aaf6b459d004b595659cad6598e00', 'k1', 'em_dd483z2rt78bskk0kft7z8rh');
INSERT INTO intent_keys VALUES ('0881aa7f8197065111da959575d8dba269d82e186704d41b4ba6e7c547459917', 'k1', 'ntc_dd4812mpfpg8sg07586sc5p4');
INSERT INTO intent_keys VALUES ('089c31a4697bb7f2ac65b2230e2f538571875af1db38f7f2f9f462c5c4a32366', 'k2', 'plg_dd483z001en9zgb39cxggq2v');
INSERT INTO intent_keys VALUES ('08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906', 'k2', 'ntc_dd49khw00j1jff9hcqta9j2t');
INSERT INTO intent_keys VALUES ('08f0b467af89b3b8f8aa12d6d4084462f53dd7fc8e6c38ac1aafb0128ab16042', 'k2', 'rpx_dd48417ny87rv27h1wqrxbxb');
INSERT INTO intent_keys VALUES ('0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22', 'k2', 'ntc_dd4812786b9mqtebe21c4qr6');
INSERT INTO intent_keys VALUES ('09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad', 'k2', 'ntc_dd483y36vtcxpetgsxretytr');
INSERT INTO intent_keys VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'k1', 'rnw_dd483yt1amar3n7mkcrry2db');
INSERT INTO intent_keys VALUES ('0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b', 'k1', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx');
INSERT INTO intent_keys VALUES ('0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e', 'k2', 'ntc_dd4812220z0045qrpj0pk3wn');
INSERT INTO intent_keys VALUES ('0dacfabc421a1e438e520ff7d9592bf82a9e6c7027bebabc47448c2623b89d6a', 'k2', 'em_dd49khsx7q5m35x2m8vnvc85');
INSERT INTO intent_keys VALUES ('0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e', 'k2', 'ntc_dd483zykzmhb6rhckm7zy7ky');
INSERT INTO intent_keys VALUES ('0e6e3971761bdd037ac19ceb6191befb0ddfc3d8c722217d03963547ac232b60', 'k2', 'ntc_dd4810jv5500dtyx3s4ab4sy');
INSERT INTO intent_keys VALUES ('0fbe2819d5f546f3d77a4b7e5362754a251d8ebd9e65d698a31d044304b8caa9', 'k2', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO intent_keys VALUES ('107b11f3a46bd9e3fd9cef8c07bc9573d5aa128aeeae9e5905e60c46bcbf244e', 'k2', 'em_dd4841pegyqjz89m519kwpa5');
INSERT INTO intent_keys VALUES ('108c3738dbdbb9e249bda0e78066eafc8a19f864ad7e8c1456f4c0d387410cc8', 'k1', 'drv_dd483x4548cpbyjrs51vd3v2');
INSERT INTO intent_keys VALUES ('11df3d4ce64bf3b9f435ea74185df5768ce5f7555b88c37e03d9f471dcd2ab07', 'k2', 'drt_dd483ym24jymkt5zbd1gt852');
INSERT INTO intent_keys VALUES ('128d6ffe63c5e0bc43c6fd82ee89c06a02afa25365bbb185fc347b15c0c7fb62', 'k1', 'em_dd483zhbeg46f5wwjw3ax5vn');
INSERT INTO intent_keys VALUES ('140469ca706bb38cbab6393f5af673d40215f77dd89373f5aa4c6b4b17941053', 'k1', 'em_dd483zzfnakktbe35aqemmq4');
INSERT INTO intent_keys VALUES ('146c69b680672e2c76e74698d2de7ae9351a27cb4646288f27a43b38e3e3f614', 'k1', 'ntc_dd49kj9tx8w9f5ccvcnac946');
INSERT INTO intent_keys VALUES ('14cb223a5db04e9f4c9060098fa60af023d83d0db344e3a6ab82a2e69235ecab', 'k1', 'em_dd483yqk7x8bgqcpkdd5a3cx');
INSERT INTO intent_keys VALUES ('15b93434ff612f7849f3bb61286f6b4c30ee8d1437eaada491a549028830b4d1', 'k2', 'cmp_dd3jy07qv2pqkzmg04xgfvsy');
INSERT INTO intent_keys VALUES ('16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62', 'k2', 'ntc_dd4841q0zh6tmsrtrfnvv53k');
INSERT INTO intent_keys VALUES ('165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce', 'k2', 'ntc_dd4812mpfpg8sg07586sc5p4');
INSERT INTO intent_keys VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'k2', 'rnw_dd483yt1amar3n7mkcrry2db');
INSERT INTO intent_keys VALUES ('16f56eca9f6242d835bca14f41d31f985768be6d0358a5ec0a82bf40d2723de7', 'k1', 'em_dd4841fsqx3g3x9fqee5236z');
INSERT INTO intent_keys VALUES ('177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536', 'k1', 'rpx_dd2yq49vngfmnbcvma31an23');
INSERT INTO intent_keys VALUES ('17a0c5c9a8057bfce9f5362a36a8c05ebd9dedd9be5f75c766223a9921b91ea1', 'k2', 'em_dd49khw3qywbffv8xe0rbjfj');
INSERT INTO intent_keys VALUES ('18b34b6b3e06736e2fb4a2753f4887d31c77d96c9376582a4ac5bc3cbfa79dfe', 'k1', 'drt_dd483ym24jymkt5zbd1gt852');
INSERT INTO intent_keys VALUES ('190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d', 'k2', 'ntc_dd49khrj8d960e94rwrff697');
INSERT INTO intent_keys VALUES ('190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56', 'k2', 'ntc_dd4812hj89gx4yqqghe2w5fn');
INSERT INTO intent_keys VALUES ('19644d2635ff0be976d5424590d2a5f08fe8e622fd6abb9d7ed4dd2c46f9fc0b', 'k2', 'rnw_dd483ytetrcc27magxwzmj8d');
INSERT INTO intent_keys VALUES ('1a92a92119d2a9c9c8b6e4acaf4ca882131176e1099711290321805a5d6c9f93', 'k1', 'inv_dd48mjg7ya4tbdt4awefwvbw');
INSERT INTO intent_keys VALUES ('1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe', 'k2', 'ntc_dd4812jaxs9v177fvc5gt1rr');
INSERT INTO intent_keys VALUES ('1f90426f9ac64103e2a0eda10ac35615f2d3fd8575a9882a162327c4189fcdf2', 'k2', 'em_dd483y1rezyag8jcrtr9pf4x');
INSERT INTO intent_keys VALUES ('1fa455e422c7b7c94a257a3b87cdd34b6b99ed13c90456a1a58d267e851a294f', 'k2', 'em_dd483yjppe67nydad2vzvgd8');
INSERT INTO intent_keys VALUES ('21400730172e24c586c35a77422db80c4263c56af518c31c0b7fb969fe74f532', 'k2', 'rpx_dd4841bd3v4je3apxq0vkh57');
INSERT INTO intent_keys VALUES ('21a4036c736d55ffe623f9b96ad83fdb09049b7143b146c16c5c6f163feb6fd3', 'k1', 'plg_dd483zhrzzfrawryfs9bwfc2');
INSERT INTO intent_keys VALUES ('223afa16a31d599ea9b5bc269eef161c469c590cd0945a87a71c3876f5264514', 'k2', 'em_dd49khsx7q5m35x2m8vnvc85');
INSERT INTO intent_keys VALUES ('226ba78455e9c9d4e06061fc7350e10313d1fb266cb398d4414cf87b52cd5d0b', 'k1', 'ntc_dd4899d49bky12p17ngc74pt');
INSERT INTO intent_keys VALUES ('227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd', 'k2', 'ntc_dd4899d49bky12p17ngc74pt');
INSERT INTO intent_keys VALUES ('230db8e3ef80213cf13ef2aa998211ed8cbbe52e69eb013ce5fa4f1d8b8efe0a', 'k1', 'ann_dd483y1g3ccf501hhma1266h');
INSERT INTO intent_keys VALUES ('23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84', 'k2', 'cmp_dd48mjg20r71b8yskdx3q8t1');
INSERT INTO intent_keys VALUES ('23a680ce136174800db0388dc823583a9132f90ecae4f409454d6747405541aa', 'k2', 'em_dd4841pegyqjz89m519kwpa5');
INSERT INTO intent_keys VALUES ('2456afe2462cc8d5585f5d3f8098d54c627629d62d604743f71eb2a382d281ba', 'k1', 'ntc_dd48128yzz6xzfepq2qh9zs9');
INSERT INTO intent_keys VALUES ('263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12', 'k2', 'ntc_dd49gq4m7k2m0kc83pvc114c');
INSERT INTO intent_keys VALUES ('263dc3e0c43327c90555af3da453eb98757907381676459a9921bb2b465de565', 'k2', 'em_dd49khw3qywbffv8xe0rbjfj');
INSERT INTO intent_keys VALUES ('264fc6d811faaef7a045e6a5e13b87227b20b33e879c007b1ce986d5bacf1a7b', 'k2', 'rnw_dd483y9mtbb4m33hwwfrdt6k');
INSERT INTO intent_keys VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'k1', 'rnw_dd483y9mtbb4m33hwwfrdt6k');
INSERT INTO intent_keys VALUES ('2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b', 'k2', 'dec_dd483x6htcj07nr3cgc49dh0');
INSERT INTO intent_keys VALUES ('27e4e0730a9c484ded4cb9774a237ba1df052dc865b0dd1bca7e645a0a097cdc', 'k1', 'ntc_dd48apsbpayzqg2bdr0vmxzt');
INSERT INTO intent_keys VALUES ('2825639e697ec47f182959bb86f807160a1d8baca5097719d5ee2f71031a9b00', 'k1', 'ntc_dd4810jv5500dtyx3s4ab4sy');
INSERT INTO intent_keys VALUES ('28820acd566e583cb0eb897be28d804e5f90591d541ffc945e7e0c1c4d3415c0', 'k1', 'ntc_dd485yjd7dh1074w7sq08hw7');
INSERT INTO intent_keys VALUES ('29fe3f99e9f674761db1f6a4e63777d8ce050ce9657522fabe863c150d9b9bf3', 'k1', 'ntc_dd483xdrgpmagv0ec87txq1g');
INSERT INTO intent_keys VALUES ('2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f', 'k1', 'ntc_dd3jy05bk2yzbtp1fxym3nw8');
INSERT INTO intent_keys VALUES ('2c52f2e74805af4e64448f3147c43077dcde7e4dabc2d48aceae35ec8a7eef49', 'k2', 'drt_dd483yarz5nwddf6w7hdz2yn');
INSERT INTO intent_keys VALUES ('2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8', 'k2', 'ntc_dd4812mk64hd003ccg8kg3ay');
INSERT INTO intent_keys VALUES ('2d65001be747b65437db1bd62be44b4c0e1920506b1d33f7183eb3ca7bad91c3', 'k1', 'ntc_dd49khw00j1jff9hcqta9j2t');
INSERT INTO intent_keys VALUES ('2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06', 'k2', 'ntc_dd4811tx7fhd6hrckt147jqb');
INSERT INTO intent_keys VALUES ('2de565a4dfdfc0b4c793b0e4951591e2ba6db98f628506c3ab1944247d5a8d6c', 'k1', 'rpt_dd49gqanm42waj0qaxrcpb1r');
INSERT INTO intent_keys VALUES ('2e5da4f4e0dfecd0ae7eb9f305e2b854a0c1b897b96cc44bc43180b821294298', 'k2', 'rpx_dd49khx1rhjx46b555h32vq2');
INSERT INTO intent_keys VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'k1', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO intent_keys VALUES ('2f9b49d7dd320d9429debf334d85d08431784d03098c22fe00a7b86479ac9e7b', 'k1', 'plg_dd483x0sgb3zwmechdtg9d20');
INSERT INTO intent_keys VALUES ('2fa0e4c124246e7a84df4e70c0dc1c719f7dce5852e5d68c41a7205ce0d07c90', 'k2', 'em_dd483yjppe67nydad2vzvgd8');
INSERT INTO intent_keys VALUES ('2fd218ae53c13457b89ed23ce4ec2d189b6ad3441485e1ec3f0378ae1ddd42ef', 'k1', 'rnw_dd483xm7tq6vse2cf4v066xa');
INSERT INTO intent_keys VALUES ('2fd4bb787361fd270cf743bb37493807c6938b4d7bec9c1bacfc54c970b0f44e', 'k1', 'em_dd4810pxaz977e8c9c55q75f');
INSERT INTO intent_keys VALUES ('2fff56267a9f84ebcd9517b31e52efa69c3d1ee1a68489bd185ea912864a950b', 'k2', 'em_dd4841fsqx3g3x9fqee5236z');
INSERT INTO intent_keys VALUES ('30ed824bcb27572a2e87be94d676081b430f1b7778c74453d0badec3cd4e83d6', 'k1', 'rnw_dd49khxkwsa27sk7v0x2ytgy');
INSERT INTO intent_keys VALUES ('3127529d4143f6ab50dc16751e366cfcccc7a3f30ed56ee02d17105db50790d7', 'k1', 'ntc_dd49khxvzwrmsccnmyf6wxn0');
INSERT INTO intent_keys VALUES ('319c3ca510fdb4bfee5d80be260285a69defc2c80f17884b8a27b8ddbf863091', 'k1', 'inv_dd483y8yv3vt1m5nv4z621sk');
INSERT INTO intent_keys VALUES ('32e6238438c7e3eb0671ac7b8de16a8c5516a196276c8751dd20595bb8fba295', 'k1', 'cmp_dd48mjhpdazha8wrhbx3ddv6');
INSERT INTO intent_keys VALUES ('339863715cbdf5ac2190654de4f3d33348ea4e9edcd9b486c5731066127107bf', 'k2', 'rpx_dd48417w09mgw89rvxb7nyxh');
INSERT INTO intent_keys VALUES ('3442e6dab2d9fad4167a23e9563760a0678474048c10f5cb354c95534814b74b', 'k1', 'em_dd483zyh3ct8mmktv9e7bd01');
INSERT INTO intent_keys VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'k1', 'rnw_dd483yf7tpxdcd25zta2e9j0');
INSERT INTO intent_keys VALUES ('355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532', 'k2', 'ntc_dd49kj9tx8w9f5ccvcnac946');
INSERT INTO intent_keys VALUES ('362e3e1601bedbad5b9677cb1b3f4f27411c1605675e86ef77032d425d0971bc', 'k1', 'rpt_dd4840bd0gwx9jmbf5fffevh');
INSERT INTO intent_keys VALUES ('3630b798676b380b7388d489fbe1e4303c9dba4797a702de2e16f088578c2b06', 'k1', 'em_dd483zzayz1r6n7vyj84e2rd');
INSERT INTO intent_keys VALUES ('3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a', 'k2', 'rpx_dd49kp9qpg5rh9d2x4zd66h0');
INSERT INTO intent_keys VALUES ('383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db', 'k2', 'plg_dd483y0bk0sy6hc1r0e1fbxp');
INSERT INTO intent_keys VALUES ('384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1', 'k2', 'ntc_dd49kmx7bxvjsntz1ddyjrj3');
INSERT INTO intent_keys VALUES ('384fe3319ebaa5329f71eb91f1c81566fa5638c09af3153232d40286a41bab29', 'k1', 'ntc_dd4812jaxs9v177fvc5gt1rr');
INSERT INTO intent_keys VALUES ('39fc8d16e791c028b6ad8d9db5529e669dadb9228e90fe4f145f878f28a6c038', 'k2', 'em_dd49gq8p9awnznyenwjn0tjv');
INSERT INTO intent_keys VALUES ('3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f', 'k2', 'rpx_dd48414hb5mqa8p9xf1d7z8n');
INSERT INTO intent_keys VALUES ('3aad7aa237cf49b95f13dd9aa00d7b490aa62ebaf655824c936e4171fd6fb673', 'k2', 'ntc_dd483zwwtx40pe78cgdz96bd');
INSERT INTO intent_keys VALUES ('3ba810b9a3460145b3c2a3b3f601f90d36a1465a3e99cccd4aead922b2a9e1a4', 'k2', 'em_dd483z2rt78bskk0kft7z8rh');
INSERT INTO intent_keys VALUES ('3be78a144f80b355f23550dbe5f148c5918ec3dd432e44fdc223682bb4a879b7', 'k1', 'ntc_dd49kk7432vr2v1shhwgjjne');
INSERT INTO intent_keys VALUES ('3f84338601e066d43ad729e826b5968a622b27f5e5cc0f1b9aaf03c6811b41b2', 'k2', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO intent_keys VALUES ('408032fd2317503d3635032befd34da32fcde6531757de72c74fe692295b4bc7', 'k1', 'ntc_dd48mjpyj8js9jzbn07hejxr');
INSERT INTO intent_keys VALUES ('41b1f050d9922400b58b2e7aafce9727a54479d03ee6a30a5615fd730f493ddb', 'k1', 'plg_dd483z001en9zgb39cxggq2v');
INSERT INTO intent_keys VALUES ('4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7', 'k2', 'ntc_dd49gq656v99mvqh70n85m7j');
INSERT INTO intent_keys VALUES ('4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e', 'k2', 'inv_dd483x7vj1jdh8atenbm7yyv');
INSERT INTO intent_keys VALUES ('44f85fb545fadd9454096757ace426d41884be3596a78e394b9df53974365a3e', 'k2', 'em_dd483z67yhzkbrfprvtsrtha');
INSERT INTO intent_keys VALUES ('45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2', 'k2', 'ntc_dd4811tg30k5xc4q8mkqk4fk');
INSERT INTO intent_keys VALUES ('455bad5485d24afad74c47793fdebeb0290e5b098630344b557540118960b3d5', 'k1', 'ntc_dd483wz0x9jz6p7hm3s39fdc');
INSERT INTO intent_keys VALUES ('45af977fb1d6f77f8e8d7a8735981287260b13f8539da4bb8b20c94163a86390', 'k2', 'em_dd483z7m0bnyx3zf2gx5r5dk');
INSERT INTO intent_keys VALUES ('4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae', 'k2', 'ntc_dd49kk7432vr2v1shhwgjjne');
INSERT INTO intent_keys VALUES ('482fd87684f3369f17a70aa9ac55de7ac7e553df43d6b5c01eeb37ebe2edcc5b', 'k1', 'rpx_dd49kpe58w7abjvjnt7y8dj9');
INSERT INTO intent_keys VALUES ('48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0', 'k2', 'plg_dd483ym5f8p9paa7ctd451d1');
INSERT INTO intent_keys VALUES ('492b1485d8c2d414fcc5b604f9bfb4b194274ce7a144dce52123f98e4041d80d', 'k2', 'em_dd483y7w3b2m1hdpmv08f6ch');
INSERT INTO intent_keys VALUES ('4ad2f17fb4efc8c40f4feda1dc04f84b50df541e5e21f75f427272f0e613c7c2', 'k2', 'em_dd4810pxaz977e8c9c55q75f');
INSERT INTO intent_keys VALUES ('4b4b6ec25056c22ce49ebd903314508a13e144ea71102e74bf9ba6a7b3b5dad7', 'k2', 'em_dd483yqk7x8bgqcpkdd5a3cx');
INSERT INTO intent_keys VALUES ('4b63d8536d11f9966661b6ad8e0ccd34281993aaafa5f08a7daeaf25a0057c5a', 'k1', 'rpt_dd483wv2hb857jwx1jgwpj6w');
INSERT INTO intent_keys VALUES ('4bd549430509d49a7e4e71bd92a706d4a91bc874b0b57855e81ddba97c3c67ff', 'k1', 'ntc_dd49kj3eqhemq6gwj32jb9x5');
INSERT INTO intent_keys VALUES ('4c1846009ca5d9d8e2132ac3e7fb642ac1a6854127260f0487e156db7e08f22d', 'k1', 'ntc_dd483y36vtcxpetgsxretytr');
INSERT INTO intent_keys VALUES ('4c5abffb15a1343d2d9f65605755d030f99d964240855bd262e3745dff32b5e0', 'k1', 'em_dd49gq8p9awnznyenwjn0tjv');
INSERT INTO intent_keys VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'k2', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO intent_keys VALUES ('4d217ec71ed506544e3dddbdb39595b15b5b4b0b6462dfa2dc063a7e36adb067', 'k1', 'rpx_dd4841bd3v4je3apxq0vkh57');
INSERT INTO intent_keys VALUES ('4ebfdd529704583451dc547fc402b0d538eecd19b5ed98399e8b32110b16efaf', 'k2', 'em_dd483y45sxckhv7s6w9bb262');
INSERT INTO intent_keys VALUES ('4f0a608852f85a37638427ceab2b19a01cdf451323845471d667b363a77bfbe5', 'k1', 'rpx_dd49kp9qpg5rh9d2x4zd66h0');
INSERT INTO intent_keys VALUES ('5035e4e76b71ecd05f8b7e5b4ae227560806365cfc352d41b791e1e92be274fd', 'k1', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO intent_keys VALUES ('50ba53d74c670c226299b13b6a16964c5f1c8571cc72158668734361d95b4f8b', 'k1', 'ntc_dd48apv1kag1y02gg4pgyf9q');
INSERT INTO intent_keys VALUES ('50ecca761d15e006cfb2ee7a16674d8befc8a95df219e24c384a62375224d159', 'k1', 'em_dd483ykj861wegy0bhmp82e6');
INSERT INTO intent_keys VALUES ('517eb671ffbcdeefb5d1b441eb568426c12289c996aa55badeb3857b37e43137', 'k2', 'ntc_dd49khs889tgdt43tthpbhxn');
INSERT INTO intent_keys VALUES ('528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade', 'k2', 'ann_dd483y1g3ccf501hhma1266h');
INSERT INTO intent_keys VALUES ('52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6', 'k2', 'rpt_dd4840bd0gwx9jmbf5fffevh');
INSERT INTO intent_keys VALUES ('5359677b50cc39cb8b42322fa9407b5affbae6964ff8403f394d57f0cff23cf4', 'k1', 'ntc_dd4811tg30k5xc4q8mkqk4fk');
INSERT INTO intent_keys VALUES ('538fa4cae92d6198d2fc60bb34a4737e771ea5300807c82d25b9720b76a4fa06', 'k1', 'ntc_dd485zh6px03js8ktrm3g61n');
INSERT INTO intent_keys VALUES ('55146faf26e64c72a5da7663103cbe6c25b35ee17076d6c6524ab648d2162800', 'k1', 'ntc_dd4812mk64hd003ccg8kg3ay');
INSERT INTO intent_keys VALUES ('5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5', 'k2', 'rpx_dd49kp8v6epvbskkgqvjbvdb');
INSERT INTO intent_keys VALUES ('569bae4b9e9d61c6ad0128ad8a0a34d569aa2fe933f08f36b96a521c323621fd', 'k1', 'cmp_dd483xmvm20y8pdaq6cd0aa3');
INSERT INTO intent_keys VALUES ('56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782', 'k2', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO intent_keys VALUES ('5731ad9ecd9d3acbdf622001f109b71830bd04e1ea0afd87182801f14e6dc70c', 'k1', 'em_dd4841bhz35v7e9dfeaeanbk');
INSERT INTO intent_keys VALUES ('578e24012cec1a73df1fcfdd177febbd0d07334c8ef8bf9492a9cd9f5a7e7db2', 'k2', 'rpx_dd4841radze4cqq2ne3a7q1t');
INSERT INTO intent_keys VALUES ('57d5c90855852d4e0f59b408d7433e0e8aac73db30c55f2f98b6b0c3c394d9b0', 'k2', 'rpx_dd48418a8db2znpbsh40pa7d');
INSERT INTO intent_keys VALUES ('58703e70ed1d857891f6f4e5e08fc4f7127251435502cdc484358aaec5f2b7a1', 'k2', 'ntc_dd3jy07t8eqce8t8s5pfy76w');
INSERT INTO intent_keys VALUES ('590d8a69c12f6ee84578bfaf36451bfa2d30186bd61a750f49af9cf0b2ad8c5b', 'k1', 'em_dd483z67yhzkbrfprvtsrtha');
INSERT INTO intent_keys VALUES ('59a901c7aa7d92cfbc5910044010740d1cfe5929987b17dfbf7265a0925778c7', 'k2', 'em_dd4841fsqx3g3x9fqee5236z');
INSERT INTO intent_keys VALUES ('5addc5455d245ee2c181184b0941679a9c71f482569b246a9b47da2ab56c232a', 'k1', 'ntc_dd48600hrr7sjh30fepctk6y');
INSERT INTO intent_keys VALUES ('5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619', 'k2', 'ntc_dd485yjd7dh1074w7sq08hw7');
INSERT INTO intent_keys VALUES ('5ba23a26316089bbc41d6887529eb5486367cb7b6bd76ad0bb33ad56b62a1e13', 'k1', 'ann_dd483xmpmpc9trhp2a6jtckz');
INSERT INTO intent_keys VALUES ('5d4c4cd3b2c49b742081e83bda6b5b95200fd2e5443976eb81e90f8dd98fea85', 'k1', 'rpx_dd483zzxhd13g2g2wpjm1t6j');
INSERT INTO intent_keys VALUES ('5e29b54538275f2be6fa88f8309c168ca4e465a9a9e2cd199d3b73b9178ed8fb', 'k2', 'em_dd483zzayz1r6n7vyj84e2rd');
INSERT INTO intent_keys VALUES ('5e5d66d216e273030604c285008fa73a908082a43e2682b4933dfdb542034d1b', 'k1', 'ntc_dd483yq43vj96gj5rpm1g0ch');
INSERT INTO intent_keys VALUES ('5ea31943a936242e0228c64e71a379a790683af7205a62b3cb323c37747a6764', 'k1', 'rpx_dd35r5n0qa905mf7npv6pgfm');
INSERT INTO intent_keys VALUES ('5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf', 'k2', 'rpx_dd49kpe58w7abjvjnt7y8dj9');
INSERT INTO intent_keys VALUES ('5efa858a211ba7a719d9669e86672123473260219ade4a01e3b63bd58608e16c', 'k1', 'rpx_dd48417w09mgw89rvxb7nyxh');
INSERT INTO intent_keys VALUES ('5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb', 'k2', 'rnw_dd483yt1amar3n7mkcrry2db');
INSERT INTO intent_keys VALUES ('5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129', 'k2', 'ntc_dd48d1x050cfw8nfg97q0f6y');
INSERT INTO intent_keys VALUES ('5fa4a415cc2de1ca6843aa8c6bcba35894eb2bafa1c06be0fb4e79dafe589d31', 'k1', 'em_dd49khsx7q5m35x2m8vnvc85');
INSERT INTO intent_keys VALUES ('5ffb9514bf6a4ec4250e2ba39518b91577dd7be02d82b1aceb2ace828f527a4e', 'k1', 'ntc_dd483zykzmhb6rhckm7zy7ky');
INSERT INTO intent_keys VALUES ('608a15b4269724829a0e1ec6d8385d1631471eaaef7e138beef06703673a4e83', 'k2', 'em_dd483zzfnakktbe35aqemmq4');
INSERT INTO intent_keys VALUES ('61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4', 'k2', 'plg_dd483zhrzzfrawryfs9bwfc2');
INSERT INTO intent_keys VALUES ('63af7748a27b4de2b3af8c05e4708cf32aa93a4269eba4e867d59216248033e3', 'k1', 'em_dd49khw3qywbffv8xe0rbjfj');
INSERT INTO intent_keys VALUES ('641a708bd892a6b65749fdb68ab5f0921f8179a6136f68511865ef852562f4b0', 'k1', 'rpx_dd48414hb5mqa8p9xf1d7z8n');
INSERT INTO intent_keys VALUES ('646c5f44f771ff6a2eacfe6d27cdaab425d8ccb4dd3e63d1ca48290b470ec249', 'k2', 'drv_dd483z3f2w2qtc4rrett1f8z');
INSERT INTO intent_keys VALUES ('651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2', 'k2', 'ntc_dd4811yr3gcpj0t9ktcqn7kd');
INSERT INTO intent_keys VALUES ('657cea2efee417920b6d0b8b8e1f5808feefcd08d067671471017d793cbdd677', 'k1', 'rnw_dd483yf7tpxdcd25zta2e9j0');
INSERT INTO intent_keys VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'k2', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO intent_keys VALUES ('67da6aefa1b2a99ab5add16c4436147b96a6d9ca5377284030c7b8d3d251316b', 'k1', 'drv_dd483yfcjbr52q1q76gqt63r');
INSERT INTO intent_keys VALUES ('68e270b5311f3f5a254843ed21dc59a6f7e444d3f7ab1eb95c4d5b7aade2c67c', 'k1', 'ntc_dd4811tx7fhd6hrckt147jqb');
INSERT INTO intent_keys VALUES ('6aa9ae246b1ba1836631f3efb488191bc9ce488e0f550b18f5054ad495f92ca9', 'k1', 'ann_dd483y54k73v6nfm8cp91c19');
INSERT INTO intent_keys VALUES ('6ad372be52c1154e7f4843747cfa86d287582e96ba5cb7019cd4db96080718bc', 'k2', 'em_dd483zyrrh4ndk6f023xq2x4');
INSERT INTO intent_keys VALUES ('6bd238863cbb7555074fc0cbf00639e70bbf4961ffa5eea826a977938c27e5eb', 'k1', 'ntc_dd49km2kz0h0kn51y7r168ea');
INSERT INTO intent_keys VALUES ('6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8', 'k2', 'ntc_dd4811vkftwsqyc86hqtehwv');
INSERT INTO intent_keys VALUES ('6cd85715dabe4922c4ce73b257f2e0fff2ac74669271f0090e5e89ade6941c88', 'k1', 'ntc_dd485yh88t9032b9jk2cr34w');
INSERT INTO intent_keys VALUES ('6da32a1f5524b00d1dfc1990e3cc1477ce9b12ad9c0083ec41781d21aff7573c', 'k1', 'ntc_dd48mj6pp58vpkbz5xp1d0sz');
INSERT INTO intent_keys VALUES ('6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66', 'k2', 'inv_dd48mjg7ya4tbdt4awefwvbw');
INSERT INTO intent_keys VALUES ('6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee', 'k2', 'ntc_dd48apzf0ch59nne0cg7nsv1');
INSERT INTO intent_keys VALUES ('6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46', 'k2', 'ntc_dd48apv1kag1y02gg4pgyf9q');
INSERT INTO intent_keys VALUES ('70228fc3a6897d8b3ea9019d7b15bab6c167fe22fc5e3eaa8c6eb002d550ec90', 'k1', 'rpx_dd49kp8v6epvbskkgqvjbvdb');
INSERT INTO intent_keys VALUES ('702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b', 'k1', 'ntc_dd3jy02h75r35refmb65edzv');
INSERT INTO intent_keys VALUES ('70c56cbf0cc48b219482308f630ccc665f841137b13cce9f125fe7f1d8b4b026', 'k1', 'plg_dd483ym5f8p9paa7ctd451d1');
INSERT INTO intent_keys VALUES ('7136911e8052df339428e7e644c917aee908eea4accabc6db96dd22065bb7422', 'k1', 'em_dd49khw3qywbffv8xe0rbjfj');
INSERT INTO intent_keys VALUES ('717a4afc268d30930f2f61bdabc3f34cd1c41ac0c6d468dcee47d1c7f3636844', 'k2', 'em_dd49gq8p9awnznyenwjn0tjv');
INSERT INTO intent_keys VALUES ('734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0', 'k2', 'inv_dd483z8xf99gh2e8t52g502a');
INSERT INTO intent_keys VALUES ('740ec97a247981519adb058153c2c7851238c924333494f4a8af114d6607cd3a', 'k1', 'dec_dd483x6htcj07nr3cgc49dh0');
INSERT INTO intent_keys VALUES ('7415d98307410bb4fda03eba3d3d221d8baf395194da057731cc93be05e03d25', 'k1', 'em_dd49khsx7q5m35x2m8vnvc85');
INSERT INTO intent_keys VALUES ('743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d', 'k2', 'ntc_dd49khxvzwrmsccnmyf6wxn0');
INSERT INTO intent_keys VALUES ('74501b3be66e89922fd6d1625a283e598536d92c03ae3cf12f9efe79532cbdf8', 'k1', 'drv_dd483yk1pp6tdhyra64gt6w7');
INSERT INTO intent_keys VALUES ('75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881', 'k2', 'rpx_dd4841e6qnwzgewetxv69fz6');
INSERT INTO intent_keys VALUES ('75768f49a05ca88b38ad7c9ae09f582e7947d03c833fcb057fc527f18e2e8a50', 'k1', 'ntc_dd4810jv5500dtyx3s4ab4sy');
INSERT INTO intent_keys VALUES ('759657f35d522cbdef76ef88c615d7e23206f9139d7a82bdeb94043ca2322901', 'k1', 'rpt_dd48607p1zzgrnazn8a1nd8n');
INSERT INTO intent_keys VALUES ('77c51395754829406961321059c47dad1e8536c3e1e9017a0eec44ade0241bbe', 'k1', 'em_dd49gq8p9awnznyenwjn0tjv');
INSERT INTO intent_keys VALUES ('7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9', 'k2', 'rpx_dd49khvhdtgr0x0z7sntagzs');
INSERT INTO intent_keys VALUES ('78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585', 'k2', 'ntc_dd49km0188t327nq68xngb3t');
INSERT INTO intent_keys VALUES ('7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29', 'k2', 'ntc_dd481244mt68r9pxk3r3psvm');
INSERT INTO intent_keys VALUES ('7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444', 'k2', 'ntc_dd49kj3eqhemq6gwj32jb9x5');
INSERT INTO intent_keys VALUES ('7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a', 'k2', 'ntc_dd485zh6px03js8ktrm3g61n');
INSERT INTO intent_keys VALUES ('7c5f7e1d54c6477229d5f7ef4dd1f55e8ed9c0c774b8563878fb14aa95901e44', 'k2', 'em_dd483zzayz1r6n7vyj84e2rd');
INSERT INTO intent_keys VALUES ('7cf6329c617023838fd878532095dde83d9345ccfdf89963574e80f43e50a133', 'k1', 'em_dd483zzfnakktbe35aqemmq4');
INSERT INTO intent_keys VALUES ('7d67c98086b47de5d04d5afde54593933cacfa35943b1fc3043d5f5d9b0d3ed1', 'k2', 'em_dd4841bhz35v7e9dfeaeanbk');
INSERT INTO intent_keys VALUES ('7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b', 'k2', 'ntc_dd48mj6pp58vpkbz5xp1d0sz');
INSERT INTO intent_keys VALUES ('7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2', 'k2', 'rpt_dd4841j1ejg6my8neh6kd2mr');
INSERT INTO intent_keys VALUES ('7e0f6924ffeaecc2fe74da505cc77750fb3aa96ac236d466f7125fa6aa7bfb45', 'k1', 'inv_dd483ywfkaneg7nj3kwg5ncr');
INSERT INTO intent_keys VALUES ('7ea9ba0c4d3909079de23f46b2e091c1d835c8d0a4a903b776b3cba38995886c', 'k1', 'ntc_dd49kpvhk84bejw4cweycjhy');
INSERT INTO intent_keys VALUES ('7f5b9fe92e57ec8f988ff4dc53055a7d5429e025bcc415ca4121a0cd0d9a5a8d', 'k2', 'em_dd4810pxaz977e8c9c55q75f');
INSERT INTO intent_keys VALUES ('806a52982e57c07b293d7a4502325c91e60f1519f12cd2f9fc3f349e193bfb01', 'k1', 'ntc_dd49khrsbr96njjz2qfd4jvd');
INSERT INTO intent_keys VALUES ('81bcfef9b0d7013a69617176d0e12ca733b51daaf8c481af482ee2f374733c95', 'k1', 'inv_dd483z8xf99gh2e8t52g502a');
INSERT INTO intent_keys VALUES ('81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32', 'k1', 'ntc_dd3jy07t8eqce8t8s5pfy76w');
INSERT INTO intent_keys VALUES ('81f5b45248634684c3a4b46ded97d8c3e93bd1d4e5ffd33043f2ec063e80be45', 'k2', 'em_dd483z2rt78bskk0kft7z8rh');
INSERT INTO intent_keys VALUES ('8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c', 'k1', 'ntc_dd3jy072qeqtxfe8gxdqdvgp');
INSERT INTO intent_keys VALUES ('84905fffc6ef6fa372874c2aa0c4711deaa3fcf959e5d383b98dd67ed1045a98', 'k1', 'ntc_dd4841q0zh6tmsrtrfnvv53k');
INSERT INTO intent_keys VALUES ('8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659', 'k2', 'ntc_dd483yq43vj96gj5rpm1g0ch');
INSERT INTO intent_keys VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'k1', 'rnw_dd483ytetrcc27magxwzmj8d');
INSERT INTO intent_keys VALUES ('867dc00d1a21536537b036a25d90bba8e8792859bcf388951739350eb33797e9', 'k2', 'cmp_dd3jy04kfk89gm7964resg7c');
INSERT INTO intent_keys VALUES ('86fb2aa603d1c2e6c1c51c05d8a67a6f6617d281d75df89c225bfcf33d308da2', 'k2', 'ntc_dd3jy02h75r35refmb65edzv');
INSERT INTO intent_keys VALUES ('882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2', 'k2', 'ntc_dd4812hmvrv5t4ymjcc18v9f');
INSERT INTO intent_keys VALUES ('88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947', 'k2', 'rpt_dd4810hyn7c0enc37ev1tjjj');
INSERT INTO intent_keys VALUES ('889d5c8d6452358a0c873ea516ab12b74123d163ce7adfddcc6c6d4ba61b7b8b', 'k1', 'em_dd483y7w3b2m1hdpmv08f6ch');
INSERT INTO intent_keys VALUES ('892b171f12bf7da49f7a75bebb083220942b7f9d018a756431126d3f33caf59b', 'k1', 'ntc_dd4841j4918gp4qtryz0krcr');
INSERT INTO intent_keys VALUES ('8a07f930058a09ecb57e90893db15889a5dee94da93879692aa97c4f9f2a044f', 'k1', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO intent_keys VALUES ('8adf88179098d196c1cb385ae3e0e4aa30545ce5249c338ab3191d9b73cf6924', 'k2', 'ntc_dd3jy072qeqtxfe8gxdqdvgp');
INSERT INTO intent_keys VALUES ('8ae6c86dc0bf20d0ec9f050c1d693583c1fac61cccce8e992dab60752efb4df3', 'k1', 'em_dd483zyrrh4ndk6f023xq2x4');
INSERT INTO intent_keys VALUES ('8b899537e5bff0e5b99175546b25d2d8120d2f79ede1e82b617bdabca1c9efe4', 'k1', 'ntc_dd4812hmvrv5t4ymjcc18v9f');
INSERT INTO intent_keys VALUES ('8bfbccbba57ff896e11910fcc354ead500f60d58ac63aa623d1cab668a7b853b', 'k2', 'drt_dd483z088kg6gddcwq302xqd');
INSERT INTO intent_keys VALUES ('8c3fba7ed2ce71a55b9a0b0b550a3f46e7962f220dc7a2843e331493317c4e3c', 'k1', 'ntc_dd49km0188t327nq68xngb3t');
INSERT INTO intent_keys VALUES ('8c639c297a42102fe437c169e182c4e3a4edef5549e8e7b84b951e2704d3fe37', 'k1', 'plg_dd483y0bk0sy6hc1r0e1fbxp');
INSERT INTO intent_keys VALUES ('8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526', 'k2', 'cmp_dd48mjhpdazha8wrhbx3ddv6');
INSERT INTO intent_keys VALUES ('8c884e6f850e593485352e82caf0df8956862811717b6e6d31b3d981519c8ecd', 'k2', 'cmp_dd49kqkqa9w1m4qtmvgwhchj');
INSERT INTO intent_keys VALUES ('8cd7a4aef5b922bbccf12747f2b60cc421b824e5cd8b258c378e9ad2b1a63fc9', 'k2', 'em_dd483zhbr8ta636x4t4wzmv8');
INSERT INTO intent_keys VALUES ('8da753ffac618cbad123744f61cfd7ab7ebf422481cf4bbd30427064a27a3c9b', 'k1', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO intent_keys VALUES ('8f76a9b2d017dfaad375d661d27c75ce7cbddb5abe52afde2135b6f2116aa2c4', 'k1', 'ann_dd49khx0mmtara0gc95hgyzq');
INSERT INTO intent_keys VALUES ('8f9f735f62de944c526076539afcacee3aad3626c60d28a58b4c438da7c7264b', 'k1', 'rnw_dd483yt1amar3n7mkcrry2db');
INSERT INTO intent_keys VALUES ('90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151', 'k2', 'rpt_dd483wv2hb857jwx1jgwpj6w');
INSERT INTO intent_keys VALUES ('93945059bd1782d3de406db71b87b044788b35735874979b8464ba86ce3a3661', 'k1', 'rpx_dd49khx1rhjx46b555h32vq2');
INSERT INTO intent_keys VALUES ('93a9e79477f2d4ffc162b3c536c679c5f7277c36383fc5b36c4fcde506621070', 'k1', 'ntc_dd49kk1ys51zc4asszgxxcr1');
INSERT INTO intent_keys VALUES ('958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935', 'k2', 'rpt_dd49gqanm42waj0qaxrcpb1r');
INSERT INTO intent_keys VALUES ('95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69', 'k2', 'plg_dd483z001en9zgb39cxggq2v');
INSERT INTO intent_keys VALUES ('96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91', 'k2', 'ntc_dd49kkcq63t27q0e1tmzhr7n');
INSERT INTO intent_keys VALUES ('9636021035631f5c019eb0f34b3d11378fd1a568435cba0be9961efdcf66fd4d', 'k1', 'rpx_dd48417ny87rv27h1wqrxbxb');
INSERT INTO intent_keys VALUES ('96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a', 'k2', 'drv_dd483z3f2w2qtc4rrett1f8z');
INSERT INTO intent_keys VALUES ('966f88f2c48757a4156e62c741109778cde48f11100e7b50d3fdddd161cf4318', 'k2', 'ntc_dd49km2k7ybme0rrckaasqt4');
INSERT INTO intent_keys VALUES ('967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df', 'k2', 'ann_dd483xmpmpc9trhp2a6jtckz');
INSERT INTO intent_keys VALUES ('9682c037c46e5e2ed9908e0d8e0b33268ffdc01ce6686fa5c63eb202e42c7439', 'k1', 'ntc_dd48d1x050cfw8nfg97q0f6y');
INSERT INTO intent_keys VALUES ('96b69458e17d9d77c4e2353514f473893b6b8708f3fe94db7378ccaca96cf387', 'k1', 'ntc_dd483xdcg4dknm8yw2t5x6wn');
INSERT INTO intent_keys VALUES ('96ff757d67851821d8e28be22b5999dcf925ddd61872bc88f1eb4cab3a7ce132', 'k2', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO intent_keys VALUES ('99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7', 'k2', 'ntc_dd48600hrr7sjh30fepctk6y');
INSERT INTO intent_keys VALUES ('9dd750840a1823264ecda609b9797b7f340113a703b6f9cd8ec02ec3c6a3799c', 'k2', 'ntc_dd4841j4918gp4qtryz0krcr');
INSERT INTO intent_keys VALUES ('9f75e0e8af2783f5683c63aac47e537306d7908b675e20bf78e19756bf2dd277', 'k2', 'em_dd483zyh3ct8mmktv9e7bd01');
INSERT INTO intent_keys VALUES ('9f8c67ee6aec08a586e0f595971efded76d0060afec5f1c55e2375c0cea25e24', 'k1', 'ntc_dd4812786b9mqtebe21c4qr6');
INSERT INTO intent_keys VALUES ('a04d9ddb31be1e3017b8e2668ca3cbc35e723c94cea7a430d41ae4b226c58f99', 'k1', 'ntc_dd4811yr3gcpj0t9ktcqn7kd');
INSERT INTO intent_keys VALUES ('a0ca50c8022ec33d135cccd67ee9497c2883eca53b616c0b26d7befec129d938', 'k1', 'ntc_dd48apzf0ch59nne0cg7nsv1');
INSERT INTO intent_keys VALUES ('a198b97589a3547ac440a562fa3ae2f801dc96f41035661221013439c225aa9f', 'k1', 'em_dd483zyrrh4ndk6f023xq2x4');
INSERT INTO intent_keys VALUES ('a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685', 'k2', 'rpt_dd483wycmgs2ap7xj96tdv6p');
INSERT INTO intent_keys VALUES ('a4a09076a7fac8c2d15c22b7546f741e0adc13221be0a923f29d845d03b6d0a4', 'k1', 'rpt_dd4840caqb3f63mkttz6bch4');
INSERT INTO intent_keys VALUES ('a6276a7cd0d701caf89b31b03587c1e419b7583cf7cdf5183cdb51d0b2070b77', 'k2', 'em_dd483zyh3ct8mmktv9e7bd01');
INSERT INTO intent_keys VALUES ('a692b9672d4f990043cb0a71d2865f3c9515d49d683e6fa7742de1e2645c49e0', 'k1', 'ntc_dd483z1qrx6rcm8z52h0rneg');
INSERT INTO intent_keys VALUES ('a69985d3d466576204a5d2684b789c251aba4dc48fde231419826f472b197cde', 'k2', 'rpx_dd483zzxhd13g2g2wpjm1t6j');
INSERT INTO intent_keys VALUES ('a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c', 'k2', 'ntc_dd48128yzz6xzfepq2qh9zs9');
INSERT INTO intent_keys VALUES ('a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1', 'k2', 'cmp_dd483xmvm20y8pdaq6cd0aa3');
INSERT INTO intent_keys VALUES ('a7669d13c606fe52c36dd367be0f540558e276f60082def46c8521cb4a19a531', 'k1', 'em_dd4841bhz35v7e9dfeaeanbk');
INSERT INTO intent_keys VALUES ('a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc', 'k1', 'rpx_dd2yq4akgfjkj8fa6nxmbnak');
INSERT INTO intent_keys VALUES ('aa09e6b4368a4c5e240bc160affe86ec8e7df2866da86c9f242b1fa5d35d3d80', 'k1', 'em_dd483z7m0bnyx3zf2gx5r5dk');
INSERT INTO intent_keys VALUES ('aa7de2d3ba8aeabb193c3081ad7b9e8d0a7e12f542d801bbf17434c2a75d0a20', 'k1', 'rpx_dd49khvhdtgr0x0z7sntagzs');
INSERT INTO intent_keys VALUES ('ab6628f985c4e5e02151dd4b380d4502d793766b836e0b5e4d6a906a094b8ac6', 'k2', 'ntc_dd49kqgphxz1jt2zsfbc8sec');
INSERT INTO intent_keys VALUES ('ac5764b9ffd2057a49e2ed08809324ad23614a9f8200fc6dfb24766ac31e59ac', 'k1', 'em_dd483zhbr8ta636x4t4wzmv8');
INSERT INTO intent_keys VALUES ('ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6', 'k2', 'ntc_dd49kpvhk84bejw4cweycjhy');
INSERT INTO intent_keys VALUES ('aee777e79351a078330716336d7a561a3b7352a8233505be0888d033f9e93f31', 'k1', 'cmp_dd3jy04kfk89gm7964resg7c');
INSERT INTO intent_keys VALUES ('af5d413041e8efb6a3640ec88b5b34052763fea3369210c8398c48a5e84891f4', 'k2', 'ntc_dd4810jv5500dtyx3s4ab4sy');
INSERT INTO intent_keys VALUES ('affdd29573295bd7f359b71ffc9c1d058adf94bbe6f95dbb7e335edca5521695', 'k1', 'ntc_dd483z1qrx6rcm8z52h0rneg');
INSERT INTO intent_keys VALUES ('b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b', 'k2', 'drv_dd483x4548cpbyjrs51vd3v2');
INSERT INTO intent_keys VALUES ('b08b0d89c948c31de45cde9cd465cc57feb16d7974ff739e6180471e8b8b2592', 'k2', 'em_dd483zvs5cphpb62n5e05190');
INSERT INTO intent_keys VALUES ('b33a09b428d861ddf4807544eb6ff59b49fa253749e5afdeec9e193343b67703', 'k2', 'ntc_dd49km2kz0h0kn51y7r168ea');
INSERT INTO intent_keys VALUES ('b340c8e466ed94b6c217fe7e40ed7246b516552e27d168f4fdc073d30419b2d4', 'k1', 'ntc_dd49khs889tgdt43tthpbhxn');
INSERT INTO intent_keys VALUES ('b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff', 'k2', 'ntc_dd483xdrgpmagv0ec87txq1g');
INSERT INTO intent_keys VALUES ('b3c06d3958c3e5a54a67c3e91424b1545ae4c1dc719fadcf00b36c2c0652bd14', 'k2', 'em_dd483zyrrh4ndk6f023xq2x4');
INSERT INTO intent_keys VALUES ('b477fe84b128184270eb72408163fcbff3025ccba0680acff54bc56e5a3bea78', 'k1', 'cmp_dd48mjg20r71b8yskdx3q8t1');
INSERT INTO intent_keys VALUES ('b4c105cdd0a53461c6d538af8ecaeab970683e7e246fd3ad7ab55a740a1161ec', 'k1', 'rnw_dd483y9mtbb4m33hwwfrdt6k');
INSERT INTO intent_keys VALUES ('b51d78befe98a2397f702ca6453b68252b0c3ff98974d0d31931c7133dd0a5a4', 'k2', 'em_dd483z7m0bnyx3zf2gx5r5dk');
INSERT INTO intent_keys VALUES ('b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619', 'k2', 'plg_dd483x0sgb3zwmechdtg9d20');
INSERT INTO intent_keys VALUES ('b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6', 'k2', 'rnw_dd483yf7tpxdcd25zta2e9j0');
INSERT INTO intent_keys VALUES ('b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12', 'k2', 'ntc_dd48mjpyj8js9jzbn07hejxr');
INSERT INTO intent_keys VALUES ('b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce', 'k2', 'ntc_dd483wz0x9jz6p7hm3s39fdc');
INSERT INTO intent_keys VALUES ('b8fc1182bd61ad475b440bbd82b6907cf7daf341e06352c336a924c541905306', 'k2', 'rpx_dd2yq4akgfjkj8fa6nxmbnak');
INSERT INTO intent_keys VALUES ('b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66', 'k2', 'cmp_dd483xnj8jt0n1gjvxag3b81');
INSERT INTO intent_keys VALUES ('ba611950c4dc144109d0b28582069d0ea2fa13ec2cf524eab191dbf1528487c3', 'k2', 'rpx_dd2yq4bxw9gwrynttt9hfh22');
INSERT INTO intent_keys VALUES ('baf3d6541911679839c861660fab3cd88e038e243428cd5787f367f0472b0633', 'k2', 'ann_dd483y54k73v6nfm8cp91c19');
INSERT INTO intent_keys VALUES ('bb33dcae97e8cc029305d32d3baf56c6a717bf63287cf56b90955396a907822a', 'k1', 'em_dd483y1rezyag8jcrtr9pf4x');
INSERT INTO intent_keys VALUES ('bb4081ab4932b81b8b888d493c77ff195290dab697f46eb354bb128e620cff88', 'k1', 'ntc_dd49kmx7bxvjsntz1ddyjrj3');
INSERT INTO intent_keys VALUES ('bb78a4616a5052dd8eedc6e46fb97685e64258f8c2316b2b3590ae4acea3acd9', 'k2', 'em_dd483z67yhzkbrfprvtsrtha');
INSERT INTO intent_keys VALUES ('bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a', 'k2', 'drv_dd483yfcjbr52q1q76gqt63r');
INSERT INTO intent_keys VALUES ('bcd6407e17f9c5d89cdce5f25324a4fbfd5a0860ac3c04a889cce1b2f2db3806', 'k2', 'em_dd483yqk7x8bgqcpkdd5a3cx');
INSERT INTO intent_keys VALUES ('bed19ca0c0c9a208812c54af32ede2cb2fb6f4144f349619614f587a2270fa8a', 'k1', 'em_dd483zhbeg46f5wwjw3ax5vn');
INSERT INTO intent_keys VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'k2', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO intent_keys VALUES ('c182af50dd5613b14ab2d920323a064a94dfbe7ea91a2e42a6372f7ae49fec01', 'k2', 'rpt_dd486003395dmfr80bnb9vwe');
INSERT INTO intent_keys VALUES ('c1e16f4c63da3dcfee53b5ad8d5a7457c05937c87b4f0ecbdd4e670657885ca6', 'k2', 'em_dd483zhbeg46f5wwjw3ax5vn');
INSERT INTO intent_keys VALUES ('c20c4804bff032d0591e151a3f775e7c46777e871b088963ffedb4a6d4a65708', 'k2', 'em_dd483zzfnakktbe35aqemmq4');
INSERT INTO intent_keys VALUES ('c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b', 'k2', 'ntc_dd49kq9f81433jmyy0k3htq0');
INSERT INTO intent_keys VALUES ('c2d1d7e1c4d095afb8767c9bdeba7480fc4612dcd8d6020fe5796bef9a31ede3', 'k1', 'drv_dd483z3f2w2qtc4rrett1f8z');
INSERT INTO intent_keys VALUES ('c3f4a74d150079b3f5b3bec16f071cb6008e9fe9356f0d1f0e048fea6a0657d4', 'k2', 'ntc_dd483z1qrx6rcm8z52h0rneg');
INSERT INTO intent_keys VALUES ('c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc', 'k2', 'ntc_dd4811xz1etg74may7fzy2ep');
INSERT INTO intent_keys VALUES ('c5e296d007614ad665e8859f5988d48216b0e1cc4be8f4deeb2f9d04edfedca5', 'k1', 'rpx_dd4841wdh5hmvs1v830d3mwg');
INSERT INTO intent_keys VALUES ('c6cccb95eff8171cd5da01f01279cd9e74981e8c091c2e15e6217afb01c70cf5', 'k1', 'em_dd483z7m0bnyx3zf2gx5r5dk');
INSERT INTO intent_keys VALUES ('c71523051e563c084be440c565a10842661a934bd29958a3c6ca28f33c2ca592', 'k1', 'rpt_dd4841j1ejg6my8neh6kd2mr');
INSERT INTO intent_keys VALUES ('c769c3dc618cbe6835dec1e60e4bca0ef08a0e041f5a79c91ab7fc8feeb8f299', 'k1', 'drt_dd483z088kg6gddcwq302xqd');
INSERT INTO intent_keys VALUES ('c82c6af348b88b61d1690c2ad3611947e05beca4330d480517506d838e965a80', 'k1', 'drt_dd483x572hs0krhfy5405nep');
INSERT INTO intent_keys VALUES ('c8a6c61c0c075cd76bcb03ddb356402c34f73ccde69385aa2212143234fbe5ce', 'k1', 'cmp_dd3jy07qv2pqkzmg04xgfvsy');
INSERT INTO intent_keys VALUES ('c9f2e7ba699285c60dc15b804c862f25782e3e628bf095dffeda73e780a77b8f', 'k1', 'inv_dd483z8xf99gh2e8t52g502a');
INSERT INTO intent_keys VALUES ('ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005', 'k2', 'drt_dd483x572hs0krhfy5405nep');
INSERT INTO intent_keys VALUES ('ca879364b23cdf4068c194cb78e6a055dee1d7475c2ef7121bb7bf1d066f947c', 'k2', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx');
INSERT INTO intent_keys VALUES ('cd615d05aedd3dbccb4796273d8b8a3ffaad2f0df6a8fa36c549ac059940ef4a', 'k1', 'rpx_dd4841e6qnwzgewetxv69fz6');
INSERT INTO intent_keys VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'k2', 'rnw_dd483y9mtbb4m33hwwfrdt6k');
INSERT INTO intent_keys VALUES ('ce21b0e922fa4e2472a377e7e5bc5707162065cc57bb00d5f6cb5304967838b0', 'k2', 'em_dd483ykj861wegy0bhmp82e6');
INSERT INTO intent_keys VALUES ('ce3f8217688da0b3954501fe42ac452dab96aaf53d5c19b52c2414e42380962e', 'k1', 'ntc_dd49gq4m7k2m0kc83pvc114c');
INSERT INTO intent_keys VALUES ('cec9972a8b6349f1fcf0553116c997163a0909bdb045991e3ac55bc09a271176', 'k1', 'em_dd483zzayz1r6n7vyj84e2rd');
INSERT INTO intent_keys VALUES ('cf12f8617c33c586dc7c488790682053d17e06c10dc4f32a49dc3f551af64710', 'k1', 'cmp_dd483xnj8jt0n1gjvxag3b81');
INSERT INTO intent_keys VALUES ('cfda964d7afc43318648a8df0a24c0c01a8e230a2287d7b0f858a3c07873ea7e', 'k1', 'rpx_dd4841dk061xfsn1w7rcp6cj');
INSERT INTO intent_keys VALUES ('d16c11a59f882077e20053bf37a1ef434dc05a6fa5f3cafba5a59bf823b56c4c', 'k1', 'inv_dd483x7vj1jdh8atenbm7yyv');
INSERT INTO intent_keys VALUES ('d1c818041efbba72c11d1778e2cb6165d29bfe263cf45e17a02cb38ab34818f0', 'k1', 'rpx_dd4841radze4cqq2ne3a7q1t');
INSERT INTO intent_keys VALUES ('d2225dbbfe1d11f466ba65bb4a9bc847e3fe5ff4e87531f298840b3a56c424a7', 'k2', 'rpx_dd4841wdh5hmvs1v830d3mwg');
INSERT INTO intent_keys VALUES ('d2dfee31b08997cd8c78f1efdf293912caf6e4aff8baac9df3675b9cf5cc004b', 'k1', 'rpx_dd4841ta8jembgg0ep0d23gv');
INSERT INTO intent_keys VALUES ('d312e6dfb21a6292728b71fac842ceebe803764d9d343e9d8f24a765fdb9f1ea', 'k1', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO intent_keys VALUES ('d399c2cf2fe42ee8443e7dc9c8d4d0801dbfd4010eab749f79bace5df064cc5c', 'k1', 'ntc_dd49kqgphxz1jt2zsfbc8sec');
INSERT INTO intent_keys VALUES ('d3d2763536e78adf367f211d47eec840a83fe6be5561ef9eedc6203fa6b59081', 'k2', 'rpx_dd4841ta8jembgg0ep0d23gv');
INSERT INTO intent_keys VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'k1', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO intent_keys VALUES ('d5bcae4892ec1d748d21eb57dd5f37dbed305d984b3d010a425c2be6082ca9d2', 'k1', 'ntc_dd483zwwtx40pe78cgdz96bd');
INSERT INTO intent_keys VALUES ('d60a0430c4c411495f77a5536bc014c69a5be75ae9b2fc55ab1852b0fda222cd', 'k1', 'em_dd4841pegyqjz89m519kwpa5');
INSERT INTO intent_keys VALUES ('d6b26fd39400f40abbdfdf515737cf228bd2992c3a5f899242268ead4705718d', 'k1', 'rpt_dd486003395dmfr80bnb9vwe');
INSERT INTO intent_keys VALUES ('d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c', 'k1', 'ntc_dcya60besj79nvy1wq02hnny');
INSERT INTO intent_keys VALUES ('d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf', 'k2', 'rpt_dd4840caqb3f63mkttz6bch4');
INSERT INTO intent_keys VALUES ('d8ccd3545073c21a571f3b8cc749c148404f80955213133f95948a1d2c52d798', 'k1', 'em_dd483y45sxckhv7s6w9bb262');
INSERT INTO intent_keys VALUES ('d98b676bf516ccbb4ee43eca1f5d735be145a5403139f8ddcbaf5d044cba3630', 'k1', 'drt_dd483yarz5nwddf6w7hdz2yn');
INSERT INTO intent_keys VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'k2', 'rnw_dd483ytetrcc27magxwzmj8d');
INSERT INTO intent_keys VALUES ('d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3', 'k2', 'ntc_dd49khrsbr96njjz2qfd4jvd');
INSERT INTO intent_keys VALUES ('da0aa9080f4b9fcbbe964a80beb9c3c97fa30cac5f3192bfaffa32aa5b9951c0', 'k1', 'ntc_dd481244mt68r9pxk3r3psvm');
INSERT INTO intent_keys VALUES ('da8b8378ca4c5d5eb5222fe4cdb1521c61e8e58d0b487a8d91823746825c986c', 'k1', 'drv_dd483z3f2w2qtc4rrett1f8z');
INSERT INTO intent_keys VALUES ('dc09d94c0c9db1b624eb92afbd2c854700477905d016e5e707105af0c9deab7e', 'k2', 'inv_dd483z8xf99gh2e8t52g502a');
INSERT INTO intent_keys VALUES ('dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28', 'k2', 'inv_dd483ywfkaneg7nj3kwg5ncr');
INSERT INTO intent_keys VALUES ('dce3213c1a00538f93f26a9138f23b648e58f6d25a67db77582bc823a32f8bda', 'k1', 'rpt_dd4840mnefw4rmvp2zbtj2nn');
INSERT INTO intent_keys VALUES ('ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d', 'k2', 'ntc_dd483z1qrx6rcm8z52h0rneg');
INSERT INTO intent_keys VALUES ('ddf433eb2d531cb81d5afc481a49609aad8d39fc8921f2cf5eabcdc9ed1c1bf0', 'k1', 'rpx_dd48418a8db2znpbsh40pa7d');
INSERT INTO intent_keys VALUES ('dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e', 'k2', 'ann_dd49khx0mmtara0gc95hgyzq');
INSERT INTO intent_keys VALUES ('dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4', 'k2', 'inv_dd483y8yv3vt1m5nv4z621sk');
INSERT INTO intent_keys VALUES ('e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a', 'k1', 'rpx_dd2yq4bxw9gwrynttt9hfh22');
INSERT INTO intent_keys VALUES ('e0683954a28defe986ea4a2bf31f885d3836018f8c5d7a50dc0a575a66654036', 'k2', 'em_dd483zhbeg46f5wwjw3ax5vn');
INSERT INTO intent_keys VALUES ('e188394995d4706d9b0fc13e10139ee25eae0f02008f1299c61265c1319cead7', 'k1', 'plg_dd483z001en9zgb39cxggq2v');
INSERT INTO intent_keys VALUES ('e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e', 'k2', 'drv_dd483yk1pp6tdhyra64gt6w7');
INSERT INTO intent_keys VALUES ('e30f479a5f10624c36f02b2b5c3d61bba56c8bae0d8e31639e42fe1303ccaa19', 'k1', 'ntc_dd4811xz1etg74may7fzy2ep');
INSERT INTO intent_keys VALUES ('e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac', 'k2', 'ntc_dd49kk1ys51zc4asszgxxcr1');
INSERT INTO intent_keys VALUES ('e4a4c2e92e14efe3795a82b4ca93f73a3d97352b272083897fca1ec4da177f0f', 'k1', 'em_dd483zvs5cphpb62n5e05190');
INSERT INTO intent_keys VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'k1', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO intent_keys VALUES ('e7c7c54bd0c0e9673bd83ce9d95d94bc6a5cf97e7ce1ff417651d10351819ebb', 'k1', 'em_dd483zhbr8ta636x4t4wzmv8');
INSERT INTO intent_keys VALUES ('e7ebd823928509cd3590fb41e58be429be2dc0dfc91e3d6fe20f92f335842f34', 'k1', 'em_dd483yqk7x8bgqcpkdd5a3cx');
INSERT INTO intent_keys VALUES ('e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416', 'k2', 'ntc_dd48apsbpayzqg2bdr0vmxzt');
INSERT INTO intent_keys VALUES ('e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50', 'k2', 'ntc_dd485yh88t9032b9jk2cr34w');
INSERT INTO intent_keys VALUES ('ea49099adb1632fd8964c35aa4fe0ed652588357a101c2890fcc4089fd76a8ad', 'k1', 'em_dd483z2rt78bskk0kft7z8rh');
INSERT INTO intent_keys VALUES ('ea5b5a41626696b84b3adecc0f74c69d2f7029c9ab0e15e6f267b963c3e00c83', 'k1', 'em_dd4810pxaz977e8c9c55q75f');
INSERT INTO intent_keys VALUES ('ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5', 'k2', 'rnw_dd483xm7tq6vse2cf4v066xa');
INSERT INTO intent_keys VALUES ('eae3be27f5d43ff9562f898d599b2d3c4c09a54dba99ce327cb69d488b47d0dc', 'k1', 'em_dd483yjppe67nydad2vzvgd8');
INSERT INTO intent_keys VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'k2', 'rnw_dd483yf7tpxdcd25zta2e9j0');
INSERT INTO intent_keys VALUES ('ebef718a3d4d53732cea76420b8391af9db3c9ab0571ff7f1829e40304ba82a0', 'k1', 'rpt_dd4810hyn7c0enc37ev1tjjj');
INSERT INTO intent_keys VALUES ('ec2eef48a5340f337e59a68c7596b3b6842e5607f0c0cc46cdd39127ee19c937', 'k1', 'rpt_dd4860713rx4vjdcccnn00ph');
INSERT INTO intent_keys VALUES ('ec3dae19d4e57cdab51f4a0b6a00be24b98fd9b493134d327845bc995241602f', 'k1', 'em_dd483z67yhzkbrfprvtsrtha');
INSERT INTO intent_keys VALUES ('ecfb38719188de907a9efdf93637545c8507c33d8e0eb63e87d73226320b9ccf', 'k2', 'ntc_dd3jy05bk2yzbtp1fxym3nw8');
INSERT INTO intent_keys VALUES ('ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9', 'k2', 'rpx_dd4841dk061xfsn1w7rcp6cj');
INSERT INTO intent_keys VALUES ('edc5c2ea50a1c82845ac049097a176edf9ec62967b005af6c52a37a046adc27f', 'k2', 'cmp_dd49kqh7a0r6xa4r6x5b16b8');
INSERT INTO intent_keys VALUES ('edd92dd044ed4daa4e18d81df87b1542e86cb32203ca524502d2be793bbe6016', 'k2', 'cmp_dd4841qhtfm0pvtkbh5n91ve');
INSERT INTO intent_keys VALUES ('ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6', 'k2', 'ntc_dd483xdcg4dknm8yw2t5x6wn');
INSERT INTO intent_keys VALUES ('ee81213d3f52fc3b8988be68f19da89adff1be116b4a88aecbd3e1a3299bf115', 'k1', 'em_dd483ykj861wegy0bhmp82e6');
INSERT INTO intent_keys VALUES ('f019f1759bd34946881d3a263b7fbf46d6237b719754793792f0b1041c436678', 'k1', 'ntc_dd49khrj8d960e94rwrff697');
INSERT INTO intent_keys VALUES ('f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743', 'k2', 'rpt_dd4840mnefw4rmvp2zbtj2nn');
INSERT INTO intent_keys VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'k2', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO intent_keys VALUES ('f32966b47127bd62e46ade850fc5a832ba85ea63f110b3b28ea4018ecb5da535', 'k1', 'ntc_dd49kkcq63t27q0e1tmzhr7n');
INSERT INTO intent_keys VALUES ('f34406c6f0f33780c9de9ffea45b1627041273e69251aeb7d5fef16834cbf5a0', 'k2', 'em_dd483ykj861wegy0bhmp82e6');
INSERT INTO intent_keys VALUES ('f41919186ad7b8f004b1a25a0cd96ce71f8e6c8cc2d002d9f0a4ec7a03d21dfd', 'k1', 'em_dd4841fsqx3g3x9fqee5236z');
INSERT INTO intent_keys VALUES ('f501d1ba5501a10ec90d75d7ea54991ee5cbf7e1f9243cd7de9c9bd0fefed16e', 'k2', 'rpx_dd35r5n0qa905mf7npv6pgfm');
INSERT INTO intent_keys VALUES ('f549f3f6c8f53eb5e2d2b17342f2edbb2df68e2db3d30a3dc92d4bf261004f6f', 'k1', 'ntc_dd49km2k7ybme0rrckaasqt4');
INSERT INTO intent_keys VALUES ('f57b1765a77cb93d1e23c21fe7694dcdca3379084d3286350f9862a887d7a776', 'k2', 'em_dd4841bhz35v7e9dfeaeanbk');
INSERT INTO intent_keys VALUES ('f5dade3e8cfefbf535246f2884db03e9f61cdf9bd53d65ce951672aa6469fecd', 'k2', 'em_dd483zhbr8ta636x4t4wzmv8');
INSERT INTO intent_keys VALUES ('f6d719df96948fe003ea731f17f66d1659cff16bd1df87bd5415724eb9527c6a', 'k1', 'ntc_dd4812220z0045qrpj0pk3wn');
INSERT INTO intent_keys VALUES ('f750277000cd7ee395e96725419b46e07578eb35cae1735eb6b78a5c4464b664', 'k1', 'em_dd4841pegyqjz89m519kwpa5');
INSERT INTO intent_keys VALUES ('f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e', 'k2', 'ntc_dd4812jbr8tqp4g14zyc9h2d');
INSERT INTO intent_keys VALUES ('f929e502c99288bae409519b85ab9b6ac4eeebbf7b7edd65d8e2dc5581c48ae1', 'k1', 'cmp_dd49kqh7a0r6xa4r6x5b16b8');
INSERT INTO intent_keys VALUES ('f9d00fb763e841635c9aa9aacf4d76bd8446feee2c3a0008f88eb0ab450a3a0f', 'k2', 'drt_dd483z088kg6gddcwq302xqd');
INSERT INTO intent_keys VALUES ('f9e6cdd315258132d6854c60c5023d547179b0bd9961caca1e44999cbdb7bec6', 'k1', 'rnw_dd483ytetrcc27magxwzmj8d');
INSERT INTO intent_keys VALUES ('fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb', 'k2', 'ntc_dd4810jv5500dtyx3s4ab4sy');
INSERT INTO intent_keys VALUES ('fa2845d6acf65c5f10a20e174fa742233744d695f66dad59eb90279494658aff', 'k1', 'em_dd483yjppe67nydad2vzvgd8');
INSERT INTO intent_keys VALUES ('fa5951414b9c649e87456334e8dc52bd5e951eb67c6dcda201655813bcc52bb6', 'k1', 'cmp_dd4841qhtfm0pvtkbh5n91ve');
INSERT INTO intent_keys VALUES ('fb24f6a6a73d26561f3f15de269e91204eaba6b1630494736af9632cb432dcac', 'k1', 'rpt_dd483wycmgs2ap7xj96tdv6p');
INSERT INTO intent_keys VALUES ('fb5f349f00fa8630a52423f500a00d846699b056d117419dc5c626069192ba05', 'k1', 'em_dd483zyh3ct8mmktv9e7bd01');
INSERT INTO intent_keys VALUES ('fb94810c954d4c58a90c161b3b34863e5f3f03784d18b2417c0f5c397bf69c56', 'k1', 'ntc_dd4811xkzcq821y4amq13jc9');
INSERT INTO intent_keys VALUES ('fd174ea9bfba7892a0e01f6589af09961250bc2efe6ba97744e1ac1693fb6234', 'k1', 'ntc_dd4812jbr8tqp4g14zyc9h2d');
INSERT INTO intent_keys VALUES ('fd33cda208fe1bad0214fdecc657efb52415798026a547b58b47ec57335a7e48', 'k2', 'rpt_dd48607p1zzgrnazn8a1nd8n');
INSERT INTO intent_keys VALUES ('fe047fe95317acf3ed2d00d0948957914c1dd77a1160f6899d42bac95f982599', 'k1', 'ntc_dd4811vkftwsqyc86hqtehwv');
INSERT INTO intent_keys VALUES ('ff5102c619f801678bb913ba0fe39aeee2aaba244b8daa124b3fd5d44bb0777f', 'k1', 'drt_dd483z088kg6gddcwq302xqd');

-- letters: outbox_id, body
INSERT INTO letters VALUES ('rpx_dd2yq4bxw9gwrynttt9hfh22', '{"attachments":1,"content":{"subject":"The report \"dead_recipient\"","text":"See the attachment."},"to":{"email":"dead-recipient@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd2yq49vngfmnbcvma31an23', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd2yq4akgfjkj8fa6nxmbnak', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd2yq4e8pg9b3fsvy7qv5rtx', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd35r5n0qa905mf7npv6pgfm', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd3jy072qeqtxfe8gxdqdvgp', '{"content":{"subject":"The mail \"unknown\"","text":"Good news."},"to":{"email":"unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd3jy07t8eqce8t8s5pfy76w', '{"content":{"subject":"The mail \"unknown_then_sent\"","text":"Good news."},"to":{"email":"unknown-then-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd3jy05bk2yzbtp1fxym3nw8', '{"content":{"subject":"The mail \"unknown_then_not_sent\"","text":"Good news."},"to":{"email":"unknown-then-not-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd3jy02h75r35refmb65edzv', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd3jy04kfk89gm7964resg7c', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd3jy07qv2pqkzmg04xgfvsy', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"shared-unknown-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4810hyn7c0enc37ev1tjjj', '{"attachments":1,"content":{"subject":"The report \"shadowed\"","text":"See the attachment."},"to":{"email":"shadowed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4810jv5500dtyx3s4ab4sy', '{"content":{"subject":"The mail \"club_intent\"","text":"Good news."},"to":{"email":"club-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4810pxaz977e8c9c55q75f', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"club_email\"","text":"Good news."},"to":{"email":"club-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4811jj8qp5e2379aqkj6e5', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4811xz1etg74may7fzy2ep', '{"content":{"subject":"The mail \"sent\"","text":"Good news."},"to":{"email":"sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4811tg30k5xc4q8mkqk4fk', '{"content":{"subject":"The mail \"sent_scheduled\"","text":"Good news."},"to":{"email":"sent-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4811yr3gcpj0t9ktcqn7kd', '{"content":{"subject":"The mail \"sent_sent\"","text":"Good news."},"to":{"email":"sent-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4811tx7fhd6hrckt147jqb', '{"content":{"subject":"The mail \"sent_delayed\"","text":"Good news."},"to":{"email":"sent-delayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4811xkzcq821y4amq13jc9', '{"content":{"subject":"The mail \"sent_delivered\"","text":"Good news."},"to":{"email":"sent-delivered@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4811vkftwsqyc86hqtehwv', '{"content":{"subject":"The mail \"sent_failed\"","text":"Good news."},"to":{"email":"sent-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4812786b9mqtebe21c4qr6', '{"content":{"subject":"The mail \"sent_suppressed\"","text":"Good news."},"to":{"email":"sent-suppressed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4812220z0045qrpj0pk3wn', '{"content":{"subject":"The mail \"sent_bounced\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd481244mt68r9pxk3r3psvm', '{"content":{"subject":"The mail \"sent_complained\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48128yzz6xzfepq2qh9zs9', '{"content":{"subject":"The mail \"suppressed\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4812hj89gx4yqqghe2w5fn', '{"content":{"subject":"The mail \"failed\"","text":"Good news."},"to":{"email":"failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4812jbr8tqp4g14zyc9h2d', '{"content":{"subject":"The mail \"expired\"","text":"Good news."},"to":{"email":"expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4812mk64hd003ccg8kg3ay', '{"content":{"subject":"The mail \"canceled\"","text":"Good news."},"to":{"email":"canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4812jaxs9v177fvc5gt1rr', '{"content":{"subject":"The mail \"replayed\"","text":"Good news."},"to":{"email":"replayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4812hmvrv5t4ymjcc18v9f', '{}');
INSERT INTO letters VALUES ('rpt_dd483wycmgs2ap7xj96tdv6p', '{"attachments":1,"content":{"subject":"The report \"bound_sent\"","text":"See the attachment."},"to":{"email":"bound-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd483wv2hb857jwx1jgwpj6w', '{"attachments":1,"content":{"subject":"The report \"bound_unknown\"","text":"See the attachment."},"to":{"email":"bound-unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('drv_dd483x4548cpbyjrs51vd3v2', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"demo-visitor@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd483x572hs0krhfy5405nep', '{"data":{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234","submittedAt":"14 January 2027, 08:06 UTC"},"replyTo":{"email":"demo-visitor@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483x0sgb3zwmechdtg9d20', '{"data":{"amount":"EUR 49.90","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_k7fgswy4nc4fbq55jf06m7a1gw"},"to":{"email":"pledged@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('dec_dd483x6htcj07nr3cgc49dh0', '{"data":{"applicantName":"Ada","decision":"accepted","message":"Welcome.","programme":"Mentoring"},"to":{"email":"decided@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('inv_dd483x7vj1jdh8atenbm7yyv', '{"data":{"acceptUrl":"https://www.example.org/invitations/cf2b536d11276de05a2749f0d649d19c","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"invited@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483xdrgpmagv0ec87txq1g', '{"content":{"subject":"The mail \"letter_adopted\"","text":"Good news."},"to":{"email":"letter-adopted@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483xdcg4dknm8yw2t5x6wn', '{"content":{"subject":"The mail \"letter_mended\"","text":"Good news."},"to":{"email":"letter-mended@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd483xmvm20y8pdaq6cd0aa3', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd483xnj8jt0n1gjvxag3b81', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd483xmpmpc9trhp2a6jtckz', '{"content":{"subject":"The mail \"announced\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483xm7tq6vse2cf4v066xa', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd483y1g3ccf501hhma1266h', '{"content":{"subject":"The mail \"unsubscribed\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd483y54k73v6nfm8cp91c19', '{"content":{"subject":"The mail \"purged\"","text":"Good news."},"to":{"email":"purged@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483y36vtcxpetgsxretytr', '{"content":{"subject":"The mail \"bare_intent\"","text":"Good news."},"to":{"email":"bare-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483y1rezyag8jcrtr9pf4x', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_email\"","text":"Good news."},"to":{"email":"bare-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483y7w3b2m1hdpmv08f6ch', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_one\"","text":"Good news."},"to":{"email":"bare-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483y45sxckhv7s6w9bb262', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"bare_batch_other\"","text":"Good news."},"to":{"email":"bare-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483y0bk0sy6hc1r0e1fbxp', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_qbr7qt15kzqmrd53xv4rkvwxfw"},"to":{"email":"bare-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd483yfcjbr52q1q76gqt63r', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"bare-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd483yarz5nwddf6w7hdz2yn', '{"data":{"email":"bare-demo@example.com","name":"Ada","submittedAt":"14 January 2027, 08:06 UTC"},"replyTo":{"email":"bare-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd483y8yv3vt1m5nv4z621sk', '{"data":{"acceptUrl":"https://www.example.org/invitations/862bf418b2435085cfc904cd28a4bd88","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"bare-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483yf7tpxdcd25zta2e9j0', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"16 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal"},"to":{"email":"bare-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483y9mtbb4m33hwwfrdt6k', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"18 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/bare_renewal_waiting"},"to":{"email":"bare-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483yq43vj96gj5rpm1g0ch', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"shop-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483ykj861wegy0bhmp82e6', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_email\"","text":"Good news."},"to":{"email":"shop-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483yjppe67nydad2vzvgd8', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_one\"","text":"Good news."},"to":{"email":"shop-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483yqk7x8bgqcpkdd5a3cx', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"shop_batch_other\"","text":"Good news."},"to":{"email":"shop-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483ym5f8p9paa7ctd451d1', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_0afdvedvh3byv0tktpjvtmfg90"},"to":{"email":"shop-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd483yk1pp6tdhyra64gt6w7', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"shop-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd483ym24jymkt5zbd1gt852', '{"data":{"email":"shop-demo@example.com","name":"Ada","submittedAt":"14 January 2027, 08:06 UTC"},"replyTo":{"email":"shop-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd483ywfkaneg7nj3kwg5ncr', '{"data":{"acceptUrl":"https://www.example.org/invitations/21ccff8237e0d671b765e1cd64535e10","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"shop-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483yt1amar3n7mkcrry2db', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"16 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal"},"to":{"email":"shop-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483ytetrcc27magxwzmj8d', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"18 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/shop_renewal_waiting"},"to":{"email":"shop-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483z1qrx6rcm8z52h0rneg', '{"content":{"subject":"The mail \"blog_intent\"","text":"Good news."},"to":{"email":"blog-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483z7m0bnyx3zf2gx5r5dk', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_email\"","text":"Good news."},"to":{"email":"blog-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483z2rt78bskk0kft7z8rh', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_one\"","text":"Good news."},"to":{"email":"blog-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483z67yhzkbrfprvtsrtha', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"blog_batch_other\"","text":"Good news."},"to":{"email":"blog-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483z001en9zgb39cxggq2v', '{"data":{"amount":"EUR 5.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_x99sh1v4sebncmmjc9d6r7wy8r"},"to":{"email":"blog-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drv_dd483z3f2w2qtc4rrett1f8z', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"blog-demo@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dd483z088kg6gddcwq302xqd', '{"data":{"email":"blog-demo@example.com","name":"Ada","submittedAt":"14 January 2027, 08:06 UTC"},"replyTo":{"email":"blog-demo@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd483z8xf99gh2e8t52g502a', '{"data":{"acceptUrl":"https://www.example.org/invitations/0b7118b06fad9793602ec7b20be89ab3","inviterName":"Grace","programme":"Mentoring"},"to":{"email":"blog-invited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483zaj4nx7dmcjjw42cvnr', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"16 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal"},"to":{"email":"blog-renewal@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd483zb38n4rvgj48ay1fje5', '{"data":{"amount":"EUR 9","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"18 January 2027"},"secret":{"cancelUrl":"https://www.example.org/cancel/blog_renewal_waiting"},"to":{"email":"blog-renewal-waiting@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('plg_dd483zhrzzfrawryfs9bwfc2', '{"data":{"amount":"EUR 7.00","beneficiary":"The library","donorName":"Ada","pledgedOn":"14 January 2027","reference":"req_3bpagd07nqxs18xh23fwansm54"},"to":{"email":"page-pledge@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('em_dd483zhbr8ta636x4t4wzmv8', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_refused\"","text":"Good news."},"to":{"email":"after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483zhbeg46f5wwjw3ax5vn', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"last_after_refused\"","text":"Good news."},"to":{"email":"last-after-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483zzayz1r6n7vyj84e2rd', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"before_invalid\"","text":"Good news."},"to":{"email":"before-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483zyh3ct8mmktv9e7bd01', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"after_invalid\"","text":"Good news."},"to":{"email":"after-invalid@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483zyrrh4ndk6f023xq2x4', '{"content":{"from":{"email":"mail@example.org"},"replyTo":[{"email":"a@example.org"},{"email":"b@example.org"}],"subject":"The mail \"two_replies\"","text":"Good news."},"to":{"email":"two-replies@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483zzfnakktbe35aqemmq4', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_scheduled\"","text":"Good news."},"to":{"email":"email-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd483zvs5cphpb62n5e05190', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"email_without_key\"","text":"Good news."},"to":{"email":"email-without-key@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483zykzmhb6rhckm7zy7ky', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"several-bcc@example.com"}],"cc":[{"email":"several-cc@example.com"}],"content":{"subject":"The mail \"several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"several@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd483zwwtx40pe78cgdz96bd', '{"content":{"subject":"The mail \"shop_intent\"","text":"Good news."},"to":{"email":"copy@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd483zzxhd13g2g2wpjm1t6j', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_copied\"","text":"See the attachment."},"to":{"email":"dead-recipient-copied@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4840caqb3f63mkttz6bch4', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4840bd0gwx9jmbf5fffevh', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4840mnefw4rmvp2zbtj2nn', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4840h1mdj1qy1rn71tzcae', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4840rzbxdsz5bxej1fknxe', '{"content":{"subject":"The mail \"chain\"","text":"Good news."},"to":{"email":"chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4840vhbsx79j52dpb0rrqx', '{"content":{"subject":"The mail \"chain_to_failed\"","text":"Good news."},"to":{"email":"chain-to-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd48417ny87rv27h1wqrxbxb', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd48417w09mgw89rvxb7nyxh', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_chain\"","text":"See the attachment."},"to":{"email":"dead-recipient-chain@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd48414hb5mqa8p9xf1d7z8n', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_one\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4841e6qnwzgewetxv69fz6', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"counted_other\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd48418a8db2znpbsh40pa7d', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"over_limit\"","text":"Good news."},"to":{"email":"counted@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4841dk061xfsn1w7rcp6cj', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"bcc_left_out\"","text":"Good news."},"to":{"email":"bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4841bd3v4je3apxq0vkh57', '{"bcc":[{"email":"archive@example.com"}],"content":{"subject":"The mail \"waiting_bcc_left_out\"","text":"Good news."},"to":{"email":"waiting-bcc-left-out@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4841bhz35v7e9dfeaeanbk', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_one\"","text":"Good news."},"to":{"email":"capped-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4841fsqx3g3x9fqee5236z', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_other\"","text":"Good news."},"to":{"email":"capped-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd4841pegyqjz89m519kwpa5', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"capped_email\"","text":"Good news."},"to":{"email":"capped-email@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4841j4918gp4qtryz0krcr', '{"content":{"subject":"The mail \"capped_intent\"","text":"Good news."},"to":{"email":"capped-intent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4841q0zh6tmsrtrfnvv53k', '{"content":{"subject":"The mail \"delivered_early\"","text":"Good news."},"to":{"email":"delivered-early@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd4841qhtfm0pvtkbh5n91ve', '{"content":{"subject":"The mail \"requeued\"","text":"Good news."},"to":{"email":"requeued@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4841j1ejg6my8neh6kd2mr', '{"content":{"subject":"The mail \"unknown_expired\"","text":"Good news."},"to":{"email":"unknown-expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4841radze4cqq2ne3a7q1t', '{"content":{"subject":"The mail \"dismissed_one\"","text":"Good news."},"to":{"email":"dismissed-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4841ta8jembgg0ep0d23gv', '{"content":{"subject":"The mail \"dismissed_other\"","text":"Good news."},"to":{"email":"dismissed-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd4841wdh5hmvs1v830d3mwg', '{"content":{"subject":"The mail \"dismissed_last\"","text":"Good news."},"to":{"email":"dismissed-last@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd485yh88t9032b9jk2cr34w', '{"content":{"subject":"The mail \"failed_for_address\"","text":"Good news."},"to":{"email":"failed-for-address@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd485yjd7dh1074w7sq08hw7', '{"content":{"subject":"The mail \"failed_for_set_up\"","text":"Good news."},"to":{"email":"failed-for-set-up@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd485zh6px03js8ktrm3g61n', '{"content":{"subject":"The mail \"failed_for_neither\"","text":"Good news."},"to":{"email":"failed-for-neither@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48600hrr7sjh30fepctk6y', '{"content":{"subject":"The mail \"among_losses\"","text":"Good news."},"to":{"email":"among-losses@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd48607p1zzgrnazn8a1nd8n', '{"content":{"subject":"The mail \"expired_on_arrival\"","text":"Good news."},"to":{"email":"expired-on-arrival@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd4860713rx4vjdcccnn00ph', '{"content":{"subject":"The mail \"expired_untried_one\"","text":"Good news."},"to":{"email":"expired-untried-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd486003395dmfr80bnb9vwe', '{"content":{"subject":"The mail \"expired_untried_other\"","text":"Good news."},"to":{"email":"expired-untried-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd4899d49bky12p17ngc74pt', '{"content":{"from":{"email":"mail@unverified.example.net"},"subject":"The mail \"sender_refused\"","text":"Good news."},"to":{"email":"sender-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48apzf0ch59nne0cg7nsv1', '{"content":{"subject":"The mail \"quota_backlog_one\"","text":"Good news."},"to":{"email":"quota-backlog-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48apv1kag1y02gg4pgyf9q', '{"content":{"subject":"The mail \"quota_backlog_other\"","text":"Good news."},"to":{"email":"quota-backlog-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48apsbpayzqg2bdr0vmxzt', '{"content":{"subject":"The mail \"quota_backlog_last\"","text":"Good news."},"to":{"email":"quota-backlog-last@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48d1x050cfw8nfg97q0f6y', '{"content":{"subject":"The mail \"quota_refused\"","text":"Good news."},"to":{"email":"quota-refused@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48mj6pp58vpkbz5xp1d0sz', '{"content":{"subject":"The mail \"quota_probe_failed\"","text":"Good news."},"to":{"email":"quota-probe-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dd48mjg7ya4tbdt4awefwvbw', '{"data":{"acceptUrl":"https://www.example.org/invitations/a1f992b708f1e4072310d69c3f26b0fc","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"in-paused-family@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd48mjpyj8js9jzbn07hejxr', '{"content":{"subject":"The mail \"frozen_alone\"","text":"Good news."},"to":{"email":"frozen-alone@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd48mjhpdazha8wrhbx3ddv6', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd48mjg20r71b8yskdx3q8t1', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49gq656v99mvqh70n85m7j', '{"content":{"subject":"The mail \"answer_lost\"","text":"Good news."},"to":{"email":"answer-lost@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49gq4m7k2m0kc83pvc114c', '{"content":{"subject":"The mail \"retry\"","text":"Good news."},"to":{"email":"retry@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd49gq8p9awnznyenwjn0tjv', '{"attachments":2,"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"large_file\"","text":"Good news."},"to":{"email":"large-file@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd49gqanm42waj0qaxrcpb1r', '{"attachments":1,"content":{"subject":"The report \"bound_frozen\"","text":"See the attachment."},"to":{"email":"bound-frozen@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49khrsbr96njjz2qfd4jvd', '{"content":{"subject":"The mail \"waiting\"","text":"Good news."},"to":{"email":"waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49khw00j1jff9hcqta9j2t', '{"content":{"subject":"The mail \"waiting_for_later\"","text":"Good news."},"to":{"email":"waiting-for-later@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dd49khx0mmtara0gc95hgyzq', '{"content":{"subject":"The mail \"waiting_for_admission\"","text":"Good news."},"to":{"email":"waiting-for-admission@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49khvhdtgr0x0z7sntagzs', '{"attachments":1,"content":{"subject":"The report \"waiting_with_attachment\"","text":"See the attachment."},"to":{"email":"waiting-with-attachment@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dd49khxkwsa27sk7v0x2ytgy', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49khxvzwrmsccnmyf6wxn0', '{"content":{"subject":"The mail \"waiting_to_suppressed\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49khs889tgdt43tthpbhxn', '{"bcc":[{"email":"until-next-month@example.com"},{"email":"waiting-for-several-bcc@example.com"}],"cc":[{"email":"waiting-for-several-cc@example.com"}],"content":{"subject":"The mail \"waiting_for_several\"","text":"Good news."},"moreTo":[{"email":"sent-bounced@example.com"}],"to":{"email":"waiting-for-several@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd49khsx7q5m35x2m8vnvc85', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_one\"","text":"Good news."},"to":{"email":"waiting-batch-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('em_dd49khw3qywbffv8xe0rbjfj', '{"content":{"from":{"email":"mail@example.org"},"subject":"The mail \"waiting_batch_other\"","text":"Good news."},"to":{"email":"waiting-batch-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dd49khrk4tb1bv8w1vtjt9fj', '{"content":{"subject":"The mail \"chain_to_waiting\"","text":"Good news."},"to":{"email":"chain-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49khx1rhjx46b555h32vq2', '{"attachments":1,"content":{"subject":"The report \"dead_recipient_to_waiting\"","text":"See the attachment."},"to":{"email":"dead-recipient-to-waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49khrj8d960e94rwrff697', '{"content":{"subject":"The mail \"claimed\"","text":"Good news."},"to":{"email":"claimed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kj3eqhemq6gwj32jb9x5', '{"content":{"subject":"The mail \"published\"","text":"Good news."},"to":{"email":"published@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kj9tx8w9f5ccvcnac946', '{"content":{"subject":"The mail \"frozen_inline\"","text":"Good news."},"to":{"email":"frozen-inline@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kk1ys51zc4asszgxxcr1', '{"content":{"subject":"The mail \"put_off_for_address\"","text":"Good news."},"to":{"email":"put-off-for-address@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kk7432vr2v1shhwgjjne', '{"content":{"subject":"The mail \"put_off_for_set_up\"","text":"Good news."},"to":{"email":"put-off-for-set-up@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kkcq63t27q0e1tmzhr7n', '{"content":{"subject":"The mail \"put_off_for_neither\"","text":"Good news."},"to":{"email":"put-off-for-neither@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49km0188t327nq68xngb3t', '{"content":{"subject":"The mail \"within_pace\"","text":"Good news."},"to":{"email":"within-pace@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49km2kz0h0kn51y7r168ea', '{"content":{"subject":"The mail \"paced_one\"","text":"Good news."},"to":{"email":"paced-one@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49km2k7ybme0rrckaasqt4', '{"content":{"subject":"The mail \"paced_other\"","text":"Good news."},"to":{"email":"paced-other@example.net"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kmx7bxvjsntz1ddyjrj3', '{"content":{"subject":"The mail \"rate_limited\"","text":"Good news."},"to":{"email":"rate-limited@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49kpe58w7abjvjnt7y8dj9', '{"content":{"subject":"The mail \"streak_first\"","text":"Good news."},"to":{"email":"streak-first@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49kp8v6epvbskkgqvjbvdb', '{"content":{"subject":"The mail \"streak_second\"","text":"Good news."},"to":{"email":"streak-second@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dd49kp9qpg5rh9d2x4zd66h0', '{"content":{"subject":"The mail \"streak_third\"","text":"Good news."},"to":{"email":"streak-third@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kpvhk84bejw4cweycjhy', '{"content":{"subject":"The mail \"fell_back\"","text":"Good news."},"to":{"email":"fell-back@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kq9f81433jmyy0k3htq0', '{"content":{"subject":"The mail \"provider_down_tried\"","text":"Good news."},"to":{"email":"provider-down-tried@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dd49kqgphxz1jt2zsfbc8sec', '{"content":{"subject":"The mail \"provider_down_untried\"","text":"Good news."},"to":{"email":"provider-down-untried@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd49kqh7a0r6xa4r6x5b16b8', '{"content":{"subject":"The mail \"pending_bulk_one\"","text":"Good news."},"to":{"email":"pending-bulk-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dd49kqkqa9w1m4qtmvgwhchj', '{"content":{"subject":"The mail \"pending_bulk_other\"","text":"Good news."},"to":{"email":"pending-bulk-other@example.com"},"v":1}');

-- attempts: id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error, provider_message_id, ruled_out_at, request_id, reply, provider
INSERT INTO attempts VALUES ('att_dd2yq48ajy2yfqax6jxnzyq43g', 'rpx_dd2yq49vngfmnbcvma31an23', 'lone_vc9kytpeefhbyb93qbe9kszmvc', 1799744401553, 1799744401757, 1799744401764, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd2yq49y85m2t1egp2sw9qbvs4', 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'lone_cvrmqxm3ta5cz3qpktc326q650', 1799744401482, 1799744401557, 1799744401708, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd2yq4cfxcx1bgas9kyh6h5s0w', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'lone_he9kn8d8zyqvbxejgqf0e3k310', 1799744401633, 1799744401957, 1799744401961, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd2yq4ec1zc1qe5dx62r0n43ew', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'lone_seht5agajxn7w9dz029jha4m88', 1799744401719, 1799744402157, 1799744402173, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd30fcmb03ps5tes7e7rqrxqhm', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'clm_b3mfgckwjre33hg73mnp6s0qjr', 1799751602445, 1799751602871, 1799751603088, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd30fcmrrsxhzz7xn0qsnam13r', 'rpx_dd2yq49vngfmnbcvma31an23', 'clm_b3mfgckwjre33hg73mnp6s0qjr', 1799751602445, 1799751602671, 1799751603088, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd30fcpyges03m9jxecm74h62c', 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'clm_b3mfgckwjre33hg73mnp6s0qjr', 1799751602445, 1799751602471, 1799751603088, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd30fcq8xmsgd706810eg7xrdc', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'clm_b3mfgckwjre33hg73mnp6s0qjr', 1799751602445, 1799751603071, 1799751603088, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd327mrmp3bymmdmax97w0rz80', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'clm_v8eqxyddwc2sgrfveqava02pkg', 1799758803435, 1799758804072, 1799758804077, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd327ms298gf7cknc1275f4vvw', 'rpx_dd2yq49vngfmnbcvma31an23', 'clm_v8eqxyddwc2sgrfveqava02pkg', 1799758803435, 1799758803672, 1799758804077, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd327mtqh63xxg37rxcgyysk7c', 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'clm_v8eqxyddwc2sgrfveqava02pkg', 1799758803435, 1799758803472, 1799758804077, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd327mvy27qa0bjqsf46n08yg4', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'clm_v8eqxyddwc2sgrfveqava02pkg', 1799758803435, 1799758803872, 1799758804077, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd33zx2fsrs9m9awcxf7f28ybw', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'clm_esc6abdggag41wptmdrtgct3bm', 1799766004350, 1799766004789, 1799766004998, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd33zx3v77w4xvgsy506nac6g0', 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'clm_esc6abdggag41wptmdrtgct3bm', 1799766004350, 1799766004389, 1799766004998, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd33zx5x3pvm280s7afqx3jzsr', 'rpx_dd2yq49vngfmnbcvma31an23', 'clm_esc6abdggag41wptmdrtgct3bm', 1799766004350, 1799766004589, 1799766004998, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd33zx7j1gemq490s3snqvc2mm', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'clm_esc6abdggag41wptmdrtgct3bm', 1799766004350, 1799766004989, 1799766004998, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd35r5amewbsmzsdka7pee140g', 'rpx_dd2yq49vngfmnbcvma31an23', 'clm_b2javj2xg8h1fzetz20e8v6950', 1799773205331, 1799773205567, 1799773205971, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-177e81756b9e00fdb3e32ca91c8c8af1ae1f3ab743a24ac36d061254eebff536-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd35r5b0apgqn6vxzkfztcsx5g', 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'clm_b2javj2xg8h1fzetz20e8v6950', 1799773205331, 1799773205367, 1799773205971, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd35r5bd2x47thyhyns9t2wzmr', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'clm_b2javj2xg8h1fzetz20e8v6950', 1799773205331, 1799773205767, 1799773205971, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-a8b5637a4364788432510e7f51627879e7338a1a8f4c9e043fce38baca71a8bc-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd35r5byqg1gcj03vq1cfda1s4', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'clm_b2javj2xg8h1fzetz20e8v6950', 1799773205331, 1799773205967, 1799773205971, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-0cabe7d8cd1495283190d5cb69bccea9be0c5d71d4bf7a24d9279fb93d049b7b-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd35r5mafc6emmswryx93cpytc', 'rpx_dd35r5n0qa905mf7npv6pgfm', 'lone_3jqd12g47f7tejmcwedgfm26a4', 1799773206195, 1799773206245, 1799773206260, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-5ea31943a936242e0228c64e71a379a790683af7205a62b3cb323c37747a6764-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd37gdmdzj7eqn9ddgvscqtz3r', 'rpx_dd35r5n0qa905mf7npv6pgfm', 'clm_50r3qk79q04bw9cv4drgphj8m0', 1799780406549, 1799780406598, 1799780406603, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-5ea31943a936242e0228c64e71a379a790683af7205a62b3cb323c37747a6764-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd398np6ehdf33zzw467cna57g', 'rpx_dd35r5n0qa905mf7npv6pgfm', 'clm_kef9j220f9zetk9a8nxga46z2g', 1799787606814, 1799787606828, 1799787606838, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-5ea31943a936242e0228c64e71a379a790683af7205a62b3cb323c37747a6764-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd3b0xtm2702nmb8khzy80bhdw', 'rpx_dd35r5n0qa905mf7npv6pgfm', 'clm_entwrm3jbccpft64wxzwpjg81g', 1799794807104, 1799794807133, 1799794807137, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-5ea31943a936242e0228c64e71a379a790683af7205a62b3cb323c37747a6764-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd3cs5t4ak79x3h4yq8mh69dtc', 'rpx_dd35r5n0qa905mf7npv6pgfm', 'clm_7fapqzvvejq2xc39zqawshb9dm', 1799802007414, 1799802007443, 1799802007448, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-5ea31943a936242e0228c64e71a379a790683af7205a62b3cb323c37747a6764-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd3jy01r6q03fx7m03khgn3zn4', 'ntc_dd3jy02h75r35refmb65edzv', 'clm_y62ejw4b3r6wwnv45jv46psfkw', 1799827200162, 1799827200780, 1799827200791, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd3jy02ma9a3h8jx5sgdtbmsn4', 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'clm_y62ejw4b3r6wwnv45jv46psfkw', 1799827200162, 1799827200580, 1799827200791, 'ambiguous', NULL, 'disconnected', NULL, 1799913606906, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd3jy054btkex0bntaznmc2snc', 'ntc_dd3jy072qeqtxfe8gxdqdvgp', 'clm_y62ejw4b3r6wwnv45jv46psfkw', 1799827200162, 1799827200180, 1799827200791, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd3jy05xadmdfxzmbvsr8k9kvm', 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'clm_y62ejw4b3r6wwnv45jv46psfkw', 1799827200162, 1799827200380, 1799827200791, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd3jy08vnkn40z0d4z3ncse77w', 'cmp_dd3jy04kfk89gm7964resg7c', 'clm_xg8afy901zn9rp38g9jxrkqs58', 1799827201263, 1799827201286, 1799827201297, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_faqj40gd9y0p6p7xxxg01rjrw4', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd3jy0c1dsf86xjw93jx8fmzgw', 'cmp_dd3jy07qv2pqkzmg04xgfvsy', 'clm_xg8afy901zn9rp38g9jxrkqs58', 1799827201263, 1799827201286, 1799827201297, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'bat_faqj40gd9y0p6p7xxxg01rjrw4', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4810j75bw2nmfwy4mph80jd0', 'ntc_dd4810jv5500dtyx3s4ab4sy', 'lone_4z16y5bytpdn8bx7s25gw0236w', 1799913602282, 1799913602317, 1799913602406, 'accepted', 200, 'accepted', '2221e12b-3e9d-4cde-b085-f44ff59512ef', NULL, 'sealpost-fa24649d899eb4108f3b14fdba3e467e18cd0695d27f893d988a38f9aeba20bb-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4810pnhg8vqtancc49k6dc4r', 'em_dd4810pxaz977e8c9c55q75f', 'lone_9smy45y2jjxec2s07ke6vcfamw', 1799913602385, 1799913602517, 1799913602527, 'accepted', 200, 'accepted', '55725067-e60c-47ed-b1b8-ba9b3ad3dff4', NULL, 'sealpost-em_dd4810pxaz977e8c9c55q75f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4811syww6by50388tyjkydhm', 'ntc_dd4811tg30k5xc4q8mkqk4fk', 'lone_7rxw6hymz1pe9xb79rysdkrdx0', 1799913607626, 1799913607772, 1799913607841, 'accepted', 200, 'accepted', '378c5458-dfc1-4206-9b2c-d1fa81794a47', NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4811tra36f3ffrcn47z2pgg0', 'ntc_dd4811jj8qp5e2379aqkj6e5', 'clm_cfm0yzfrc7fe0xke2b13tc5h80', 1799913607248, 1799913607314, 1799913607363, 'accepted', 200, 'accepted', '53443dcb-6c9c-4230-b2ad-4ef670f8a409', NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4811vww058tmge3matydzv0g', 'ntc_dd4811yr3gcpj0t9ktcqn7kd', 'lone_mfcbh82vc69b6aepkmzs1phsmr', 1799913607753, 1799913607972, 1799913608067, 'accepted', 200, 'accepted', 'a615f92e-e043-4331-90af-f351883f6a21', NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4811xbwfsx1v63sdwf055j0m', 'ntc_dd4811tx7fhd6hrckt147jqb', 'lone_khqw95w2b2wnhetbz5bb805n00', 1799913607878, 1799913608172, 1799913608217, 'accepted', 200, 'accepted', '5aa64a8a-0223-4df4-b231-096073457f57', NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4811z32hgd9f7vjc5cbb05c0', 'ntc_dd4811xz1etg74may7fzy2ep', 'lone_pdq3vt42k6mxw7f3y3h9fyvmnc', 1799913607529, 1799913607572, 1799913607601, 'accepted', 200, 'accepted', 'f23f6b99-4455-4997-969b-2d0ea4e950cd', NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd48121j9n9cj092s43xvhv07g', 'ntc_dd4812786b9mqtebe21c4qr6', 'clm_7msa4tk3q9tyqr8gad0dc790q0', 1799913608232, 1799913608772, 1799913608803, 'accepted', 200, 'accepted', 'f4dd6de1-6601-4cd4-96e6-0f542f6d73b1', NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4812380csnz46gx5qd2km9kc', 'ntc_dd4811xkzcq821y4amq13jc9', 'lone_hkj0yevb27ezqvevdctrg28xvg', 1799913608005, 1799913608372, 1799913608409, 'accepted', 200, 'accepted', 'cc1e06d3-9972-4654-8f31-97ba0979432c', NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd48127ch9922h4e16a5p0y5gc', 'ntc_dd4811vkftwsqyc86hqtehwv', 'clm_7msa4tk3q9tyqr8gad0dc790q0', 1799913608232, 1799913608572, 1799913608803, 'accepted', 200, 'accepted', '13d395a7-2a9b-4be1-8a43-7b155402089b', NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd481289gmxt20a171qmsq4cp0', 'ntc_dd481244mt68r9pxk3r3psvm', 'clm_tqjq1b17wr3vwkbsakabqy27bm', 1799913609041, 1799913609272, 1799913609326, 'accepted', 200, 'accepted', '2573732a-83f3-455f-b640-ac59dd942203', NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4812fhbj34nddesf78z842p4', 'ntc_dd4812220z0045qrpj0pk3wn', 'clm_tqjq1b17wr3vwkbsakabqy27bm', 1799913609041, 1799913609072, 1799913609326, 'accepted', 200, 'accepted', '393ea2cf-66de-45a6-9e5a-9ddf9ccba0e1', NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4812hepbjh4e1kbvg40x60p0', 'ntc_dd4812hj89gx4yqqghe2w5fn', 'lone_xw8q7t5v57m88rx8sq40bpmwyr', 1799913610171, 1799913610215, 1799913610225, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'Invalid `to` field: failed@example.com', 'resend');
INSERT INTO attempts VALUES ('att_dd483wgef0m3b5185r8cctx3f4', 'ntc_dd4812jaxs9v177fvc5gt1rr', 'clm_tb7f8crd623gy8tacrbenzg39g', 1799913970945, 1799913971041, 1799913971057, 'accepted', 200, 'accepted', '0b366290-4b87-4167-9df1-744b530456ba', NULL, 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483wshzjnxsrpwc53t1s28sm', 'rpt_dd483wv2hb857jwx1jgwpj6w', 'lone_r54acjsvt1s7kntx8b71brnkqg', 1799913971853, 1799913971893, 1799913971903, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd483wv6vfnxpbn9g9x36xapym', 'rpt_dd483wycmgs2ap7xj96tdv6p', 'lone_1sgeyfh2z06y801ngn5kc4pqzg', 1799913971562, 1799913971635, 1799913971668, 'accepted', 200, 'accepted', '6d37cc59-d7e2-4f27-8bc0-c43779c8e928', NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', NULL, 'cloudflare');
INSERT INTO attempts VALUES ('att_dd483ww2a09a0xawms99vfhf00', 'ntc_dd483wz0x9jz6p7hm3s39fdc', 'lone_kv8bvxn3n6hwc85v2nx6987trg', 1799913971160, 1799913971241, 1799913971261, 'accepted', 200, 'accepted', '5bd7160e-b75b-41c0-9ea8-2a2bfd7a2cb4', NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483x0bvz3sbgx4tfqkjgh3aw', 'drv_dd483x4548cpbyjrs51vd3v2', 'clm_paccn6b7rxc4jdj18e4pjq9ezm', 1799913972554, 1799913972682, 1799913972784, 'accepted', 200, 'accepted', 'ae475d81-d09d-44ca-86de-b748658d4c79', NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483x3a32absgn4qgdzaytzr0', 'dec_dd483x6htcj07nr3cgc49dh0', 'lone_bv4fpbjcrhkmg4z8t4a9dfvy1w', 1799913972766, 1799913972882, 1799913972944, 'accepted', 200, 'accepted', '42705831-3a95-48ad-9925-0001f6d0a595', NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483x5qeq4n9jesvx7rmf89q4', 'inv_dd483x7vj1jdh8atenbm7yyv', 'lone_9wgn52qmbwenbwbgcfrf1za4nw', 1799913972913, 1799913973082, 1799913973103, 'accepted', 200, 'accepted', '6df23095-63f4-4e89-b292-76ae729c15d3', NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483x5ywg19dr1a86k98jk3am', 'plg_dd483x0sgb3zwmechdtg9d20', 'lone_gceac1wwf33wxz4338xqzed830', 1799913972425, 1799913972482, 1799913972656, 'accepted', 200, 'accepted', '9974c996-2e7a-4624-be8b-8f9b6ab5b7fc', NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483x89ndx2mpb2azx96dgtbg', 'ntc_dd483xdcg4dknm8yw2t5x6wn', 'lone_59hsxck7ycpf4y9gvyqb49p5bc', 1799913973853, 1799913973896, 1799913973901, 'accepted', 200, 'accepted', 'fb6202fc-30aa-45c7-899e-24eefc61faa4', NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483x939k04nh1dvam2s1capm', 'ntc_dd483xdrgpmagv0ec87txq1g', 'lone_pzk0fdhea9e7fxjrz7dcp86ad0', 1799913973336, 1799913973388, 1799913973404, 'accepted', 200, 'accepted', 'c71b26c7-ec36-43ca-9e45-d6fd46c2754c', NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483xgs0hnd7ge6n1smte5ghr', 'cmp_dd483xnj8jt0n1gjvxag3b81', 'clm_34x5gatze5q6bhfpwwdn4qey5r', 1799913974629, 1799913975052, 1799913975077, 'accepted', 200, 'accepted', '00000001-ccc3-452e-a700-49a761e4d374', NULL, 'bat_phz6y2n454ryxdw2x082935yr0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483xksnrn76w2k83pct521b4', 'cmp_dd483xmvm20y8pdaq6cd0aa3', 'clm_34x5gatze5q6bhfpwwdn4qey5r', 1799913974629, 1799913975052, 1799913975077, 'accepted', 200, 'accepted', 'b93f9524-ccc3-452e-a700-49a761e4d374', NULL, 'bat_phz6y2n454ryxdw2x082935yr0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483xmsmvkd507ha44x3zcy9g', 'ann_dd483xmpmpc9trhp2a6jtckz', 'clm_34x5gatze5q6bhfpwwdn4qey5r', 1799913974629, 1799913974852, 1799913975077, 'accepted', 200, 'accepted', 'f791764a-7d37-425a-a048-a0f7eaafd02a', NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483xpvwq6hsrh5h0gyr4ne68', 'rnw_dd483xm7tq6vse2cf4v066xa', 'clm_34x5gatze5q6bhfpwwdn4qey5r', 1799913974629, 1799913974652, 1799913975077, 'accepted', 200, 'accepted', '21a0455f-6337-4835-b172-822ed1febad6', NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483y5z34c79wj7axyadtcm58', 'em_dd483y1rezyag8jcrtr9pf4x', 'lone_44fa4nar4kgk9hc4sxsghcgfg0', 1799913976942, 1799913977129, 1799913977150, 'accepted', 200, 'accepted', '1180f4bc-1d33-4d6e-a1c0-deb91dd9a9d6', NULL, 'sealpost-em_dd483y1rezyag8jcrtr9pf4x-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483y6sz4ssgb8svca6z5c7zr', 'ntc_dd483y36vtcxpetgsxretytr', 'lone_z606e5x4kkrt9qjhpg3kgh69ac', 1799913976904, 1799913976929, 1799913976974, 'accepted', 200, 'accepted', 'd632f604-f693-44df-9df7-c11e04b46068', NULL, 'sealpost-09c9f6e7831cbd75887fc2a7338a20806490cd52fc2a89537f3d3adfa491ffad-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483y9da0js4g9nx9f0b6m1qw', 'drv_dd483yfcjbr52q1q76gqt63r', 'clm_03r180dkehh5r7f3qvp5tdgg54', 1799913977717, 1799913978129, 1799913978138, 'accepted', 200, 'accepted', '608ffad2-152c-492f-8aaf-2321af67b6d6', NULL, 'sealpost-bc0714d4af9e7907ba2905847ea3b7e5fa2f827419bf1c9c79eb2d8ddb1f5d6a-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483y9x486103a4h7rny18a6r', 'inv_dd483y8yv3vt1m5nv4z621sk', 'lone_5atv5zybc52ct4hh5320dxntm4', 1799913977162, 1799913977729, 1799913977750, 'accepted', 200, 'accepted', '27b3243e-6752-498b-b40d-26eaf81ec9b9', NULL, 'sealpost-dff0f831aeba5e43a27f9326384094f8662682cf4267d34c9620ddeddf93add4-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yc6ykftknqmzh42xd0b7m', 'em_dd483y7w3b2m1hdpmv08f6ch', 'clm_yvj05sbm3tv9z5rh0fd8b5y48c', 1799913977097, 1799913977529, 1799913977543, 'accepted', 200, 'accepted', '7c37d6ac-5f5a-4184-9736-12f2526689ae', NULL, 'bat_7wshzmaw3rda51ae83v3p21f94', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483ycr3ttbc4xycvcvt1b698', 'em_dd483y45sxckhv7s6w9bb262', 'clm_yvj05sbm3tv9z5rh0fd8b5y48c', 1799913977097, 1799913977529, 1799913977543, 'accepted', 200, 'accepted', '00000001-5f5a-4184-9736-12f2526689ae', NULL, 'bat_7wshzmaw3rda51ae83v3p21f94', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yff32de40by33cgyp72j0', 'plg_dd483y0bk0sy6hc1r0e1fbxp', 'lone_yb728rr38bykw56q1hwbwbafsm', 1799913977040, 1799913977329, 1799913977338, 'accepted', 200, 'accepted', '75f80c2b-2152-483c-b835-12cd084fa68b', NULL, 'sealpost-383fd6b4922ace96343b75b19631dcb83808fd3b127f20e4933404d2cf51e2db-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yg0ksn41hxrhdzz29hye0', 'rnw_dd483yf7tpxdcd25zta2e9j0', 'clm_cm69zwvnv09f9xp52mzppfex0m', 1799913978455, 1799913978476, 1799913978495, 'accepted', 200, 'accepted', '07ebf6fc-4e6e-4830-84cf-89ce6488c317', NULL, 'sealpost-b65ebed1e6f4150f75aad3868c0bb87a247f31df1cf321cccf433696235894e6-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yj44nggxja4jc02p0cmbw', 'em_dd483ykj861wegy0bhmp82e6', 'lone_eatzcahch94qvbynjjeeb99pf0', 1799913978847, 1799913979002, 1799913979060, 'accepted', 200, 'accepted', '97b33c51-c93a-4b06-a1ec-0fc81cdc7d78', NULL, 'sealpost-em_dd483ykj861wegy0bhmp82e6-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483ymwz40c5an3e0s7m2w10r', 'plg_dd483ym5f8p9paa7ctd451d1', 'lone_0t8a2a5mcq0za633s511vr4bmc', 1799913978971, 1799913979329, 1799913979339, 'accepted', 200, 'accepted', 'bc3bff41-5566-41e1-a66b-feaec68bd0ca', NULL, 'sealpost-48d1177f7b682a30c6cc40e52b3ec4fddc8b6e83b1392dba5bb42ed302bb6fe0-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yqpbr0bcy3y25v8vcbntg', 'ntc_dd483yq43vj96gj5rpm1g0ch', 'lone_t7cagdfjyb2amftvk0hcmvjd6w', 1799913978776, 1799913978802, 1799913978886, 'accepted', 200, 'accepted', 'c1ece253-27ba-4a59-9141-abdd3cf558bc', NULL, 'sealpost-8620c17094b002bcaa9ae9ea759c64dd9f8bb408f00c60cc875dafe2911e0659-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yw25jw8z0c3tsfx0pfxmw', 'em_dd483yjppe67nydad2vzvgd8', 'clm_b1smjbz7w6yj8g8h9x4zja617c', 1799913979077, 1799913979529, 1799913979536, 'accepted', 200, 'accepted', 'e5ce5de9-ec29-4646-aac0-a689c7c0956c', NULL, 'bat_69rk13c00dpc0k1tkcp08y4w94', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yxkzmwtt8cjs23maqbwym', 'drv_dd483yk1pp6tdhyra64gt6w7', 'clm_2908ednk5pc3b2j2j32r356skm', 1799913979740, 1799913980129, 1799913980136, 'accepted', 200, 'accepted', '5bd877ad-6ee9-462c-a968-d74649f55346', NULL, 'sealpost-e236ca694a10baa350f6f57e7393126eb9d97802d0787bf4238490c8b3daec5e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yz5c5kt8hgrd9cb59c7wm', 'inv_dd483ywfkaneg7nj3kwg5ncr', 'lone_dv3k2y5wkgrz1ba0zxypyvt3qr', 1799913979155, 1799913979729, 1799913979756, 'accepted', 200, 'accepted', 'c1319355-c1ff-40f7-bc2a-a1e77ff45502', NULL, 'sealpost-dcacdbf3f0807fcebbf0e4e5c81d247776a2af7f45aadc027d06392909ad1d28-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483yzg79gdgn1a6cnx7e6xc0', 'em_dd483yqk7x8bgqcpkdd5a3cx', 'clm_b1smjbz7w6yj8g8h9x4zja617c', 1799913979077, 1799913979529, 1799913979536, 'accepted', 200, 'accepted', '00000001-ec29-4646-aac0-a689c7c0956c', NULL, 'bat_69rk13c00dpc0k1tkcp08y4w94', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483z0ejnamspwhenre109b0w', 'em_dd483z7m0bnyx3zf2gx5r5dk', 'lone_xtdnc8d1xteg1f5n4prk9kg2cm', 1799913980825, 1799913981010, 1799913981094, 'accepted', 200, 'accepted', '8400b940-1826-4495-8c95-0357ac2f4499', NULL, 'sealpost-em_dd483z7m0bnyx3zf2gx5r5dk-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483z5jjc04x02r17a28cn364', 'plg_dd483z001en9zgb39cxggq2v', 'lone_5rjfkqs7jm349wascxdvnhf68c', 1799913980956, 1799913981329, 1799913981343, 'accepted', 200, 'accepted', '62cee0d1-b432-42cc-8955-b5da4eaa1eec', NULL, 'sealpost-95934468f97d07b010cd05ecf7252673861454d74340b81043745b551a62dd69-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483z64r374wjv1qdt33e2ft4', 'rnw_dd483yt1amar3n7mkcrry2db', 'clm_q8sx9daf1x6d7sk1390vkskcyw', 1799913980301, 1799913980329, 1799913980402, 'accepted', 200, 'accepted', '2effc9eb-01be-4016-b389-ca16897558bf', NULL, 'sealpost-5f64ad7798e13bed1db8f105f0267ee737fd74b396c9684caea573c631be23bb-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483z7j7zzs2xw6hdda4sezbc', 'ntc_dd483z1qrx6rcm8z52h0rneg', 'lone_07nzknat69bh0br08jt5hmprkr', 1799913980775, 1799913980810, 1799913980876, 'accepted', 200, 'accepted', '9519309e-2a5f-4d4f-9013-34c6fab3395b', NULL, 'sealpost-ddb9f7db0e0a89c97bbf33417e41f9dc69750a495dcf53b26b331c88cde9665d-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483z84bj359rnxg1bbbq3tx0', 'drv_dd483z3f2w2qtc4rrett1f8z', 'clm_ad09ncwnb8tbmgwxn8pcf0nb3r', 1799913981713, 1799913982129, 1799913982135, 'accepted', 200, 'accepted', '72bb795f-e351-4ad7-8f2c-6553b75fc1eb', NULL, 'sealpost-96629966eb84f6dac4e821f0448f6b4494318a01d831405b8f902abdfc2a7d9a-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483za4k7kms9a60p05ag8fs8', 'inv_dd483z8xf99gh2e8t52g502a', 'lone_rg1d8fmfcrmj8h35g8js27skjm', 1799913981133, 1799913981729, 1799913981738, 'accepted', 200, 'accepted', 'b70260fd-4d34-485c-a0b5-d405b8dc1bf7', NULL, 'sealpost-734b00e4f8b9383e14b5da6e593c7c3f7f8da1c6c9f7e25a9846ae1903cf3ea0-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zcsd5vw959bfjzm2tjgkc', 'em_dd483z2rt78bskk0kft7z8rh', 'clm_e0j7c7ryc6rs0ct1kc3pr2d0gg', 1799913981045, 1799913981529, 1799913981533, 'accepted', 200, 'accepted', 'ae693bae-3a91-4afc-b5f3-a5a827a823f4', NULL, 'bat_5hp8waw8z4ajncygbstmg8qder', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zd347gzwd9y2mmr5fe4r8', 'em_dd483z67yhzkbrfprvtsrtha', 'clm_e0j7c7ryc6rs0ct1kc3pr2d0gg', 1799913981045, 1799913981529, 1799913981533, 'accepted', 200, 'accepted', '00000001-3a91-4afc-b5f3-a5a827a823f4', NULL, 'bat_5hp8waw8z4ajncygbstmg8qder', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zj32jbanwb2kkzyydy3p8', 'plg_dd483zhrzzfrawryfs9bwfc2', 'lone_kqjxc417hwksn6315w8v8bkmxw', 1799913982926, 1799913983329, 1799913983356, 'accepted', 200, 'accepted', '65b22bfe-5f3c-406b-881b-ac080b3f1005', NULL, 'sealpost-61d978153571af8753a5e5a2b7706edb7f5e464f385a325ce77c538364ae74a4-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zksmgz2c1vwhnp2gf1r2r', 'rnw_dd483zaj4nx7dmcjjw42cvnr', 'clm_6wr08rgtne55xgy1rvb1gegppm', 1799913982446, 1799913982477, 1799913982498, 'accepted', 200, 'accepted', 'ac6569be-d014-4c5f-bb27-de6f8baa46ca', NULL, 'sealpost-56bf13eeb094438c621301c5f4e51d94e5c2d545eeff53d1c15416caeb196782-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zrsq4x4q4a5rf9278bjnm', 'em_dd483zhbr8ta636x4t4wzmv8', 'clm_1v40fm6f8q9fhkqt5eec5zxzrc', 1799913983213, 1799913983929, 1799913983936, 'accepted', 200, 'accepted', '6e153023-9d91-465b-8cd6-02db00e931d2', NULL, 'bat_dyj6xwwx3339mxd9m84d00rxn8', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zt21qgqqp4r85gjkb99fc', 'rpx_dd483zzxhd13g2g2wpjm1t6j', 'lone_0p11gbzst5506gec9frr8r4480', 1799913983427, 1799913984329, 1799913984333, 'accepted', 200, 'accepted', '0bdc02e1-9448-4fae-a323-dd0d795bb11f', NULL, 'sealpost-a69985d3d466576204a5d2684b789c251aba4dc48fde231419826f472b197cde-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zxp4q6bx5cszptdsmmjd4', 'em_dd483zyh3ct8mmktv9e7bd01', 'clm_1v40fm6f8q9fhkqt5eec5zxzrc', 1799913983213, 1799913983929, 1799913983936, 'accepted', 200, 'accepted', '00000003-9d91-465b-8cd6-02db00e931d2', NULL, 'bat_dyj6xwwx3339mxd9m84d00rxn8', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zye760d92429jnr8frqx4', 'em_dd483zzayz1r6n7vyj84e2rd', 'clm_1v40fm6f8q9fhkqt5eec5zxzrc', 1799913983213, 1799913983929, 1799913983936, 'accepted', 200, 'accepted', '00000002-9d91-465b-8cd6-02db00e931d2', NULL, 'bat_dyj6xwwx3339mxd9m84d00rxn8', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zzb4ggte5daz95renhq7c', 'ntc_dd483zykzmhb6rhckm7zy7ky', 'lone_w9grf8k67rm5r3yzrntpwrzgs8', 1799913983249, 1799913984129, 1799913984152, 'accepted', 200, 'accepted', '6d621553-8255-4850-a106-8a34cb3e7dda', NULL, 'sealpost-0df809a8ec17cb58ac7144a9de05058581f7002e874aca3a641c6d10c5c4940e-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zzbn0bbt8n2w8hqkehtpm', 'em_dd483zhbeg46f5wwjw3ax5vn', 'clm_1v40fm6f8q9fhkqt5eec5zxzrc', 1799913983213, 1799913983929, 1799913983936, 'accepted', 200, 'accepted', '00000001-9d91-465b-8cd6-02db00e931d2', NULL, 'bat_dyj6xwwx3339mxd9m84d00rxn8', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zzbyecd06h2ys3n19e840', 'em_dd483zvs5cphpb62n5e05190', 'lone_1vze4qgsxawx6acqnwwaz0h2rg', 1799913983188, 1799913983729, 1799913983737, 'accepted', 200, 'accepted', '18e86bba-f323-4909-baf9-59025e7345b9', NULL, 'sealpost-em_dd483zvs5cphpb62n5e05190-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd483zzg98k2cfw075zk42er0g', 'em_dd483zyrrh4ndk6f023xq2x4', 'lone_ta4k1kgmpsgw92p9gm8ydp14m4', 1799913983120, 1799913983529, 1799913983537, 'accepted', 200, 'accepted', '78f7ee2a-aeea-4eab-8537-db4dcfc985da', NULL, 'sealpost-em_dd483zyrrh4ndk6f023xq2x4-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd484001fvf675c5np7tvtytxc', 'ntc_dd483zwwtx40pe78cgdz96bd', 'clm_j2xrz1t7vxdxq3yyd7jvsp5ft8', 1799913985096, 1799913985130, 1799913985138, 'accepted', 200, 'accepted', '075fe0a9-d3ca-45a1-a301-c8fa1b8bcc34', NULL, 'sealpost-3aad7aa237cf49b95f13dd9aa00d7b490aa62ebaf655824c936e4171fd6fb673-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4840ej3ka3pfh7ssf4k4v1c4', 'rpt_dd4840caqb3f63mkttz6bch4', 'clm_kj7rxm0d2hj2s320m9f1759tyc', 1799913985571, 1799913985597, 1799913985622, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd4840g6cnqxq8q858na8ycfwm', 'rpt_dd4840bd0gwx9jmbf5fffevh', 'clm_knqw2qyttw1s3rqzt8hje38b00', 1799913986116, 1799913986142, 1799913986159, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd4840mgn0j93zrf1a4cbspb7m', 'rpt_dd4840mnefw4rmvp2zbtj2nn', 'clm_9bzmcz4rgt2j4scgq9z7jn8xa0', 1799913986619, 1799913986637, 1799913986668, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd4840se2zk92zbeysscgv87j0', 'rpt_dd4840rzbxdsz5bxej1fknxe', 'clm_gvtwvvqx15bzyk18am9w19xhcr', 1799913987691, 1799913987721, 1799913987751, 'accepted', 200, 'accepted', 'cdceaf1e-9ecc-4dcb-bd2f-f4a986e74707', NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-2', NULL, 'cloudflare');
INSERT INTO attempts VALUES ('att_dd4840zx00r4p73zrqkjbfs0qw', 'rpt_dd4840h1mdj1qy1rn71tzcae', 'clm_jmxms6eqaxstvmsh7a6ps0b2gc', 1799913987158, 1799913987206, 1799913987217, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd48411htv8p83ry0t0xt9dtc4', 'rpx_dd48417w09mgw89rvxb7nyxh', 'lone_dq2devgjwpjp18qwakp26z6zkc', 1799913988720, 1799913988754, 1799913988761, 'accepted', 200, 'accepted', '753c0465-940b-4e08-97df-26e1111dd9cc', NULL, 'sealpost-339863715cbdf5ac2190654de4f3d33348ea4e9edcd9b486c5731066127107bf-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4841214c2mkj37e4wj06erzg', 'rpx_dd48417ny87rv27h1wqrxbxb', 'lone_e1saqzdw4ff1d4qc65fap899qm', 1799913988438, 1799913988466, 1799913988568, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-08f0b467af89b3b8f8aa12d6d4084462f53dd7fc8e6c38ac1aafb0128ab16042-0', 'Invalid `to` field: dead-recipient-chain@example.com', 'resend');
INSERT INTO attempts VALUES ('att_dd48412ksdwxb1rqjy4qgyjhag', 'rpx_dd48414hb5mqa8p9xf1d7z8n', 'lone_f08y2hvgcj8dg6n6b8xenzv7q0', 1799913988916, 1799913988955, 1799913988962, 'accepted', 200, 'accepted', 'fe9ada25-56ab-44e5-b315-25d6c7595e1f', NULL, 'sealpost-3a23a7b0bca59d4f87660b29db0118cc7b514a16ab0ec9ffe7df4ab9289e5f7f-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd48416m6kp6qq9sd9rpy913s0', 'rpt_dd4840vhbsx79j52dpb0rrqx', 'clm_3xg0qr4pt8shfqx1q26f41a7b8', 1799913988116, 1799913988148, 1799913988158, 'refused', 400, 'validation_error', NULL, NULL, 'sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-1', 'E_VALIDATION_ERROR', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd4841afc8zsfts22swmmnhcww', 'rpx_dd4841e6qnwzgewetxv69fz6', 'lone_skn47rb68x2znq67jaqj3q5dg0', 1799913989082, 1799913989155, 1799913989165, 'accepted', 200, 'accepted', 'f3085ac5-20a7-4c3f-8bfc-2f4b000fad0c', NULL, 'sealpost-75016a0600861f79d7b269c2071288f5b717c7fd3e47dda9401c46fb1346d881-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4841an4pwsckhws2gez518e4', 'em_dd4841fsqx3g3x9fqee5236z', 'lone_yv8f9h7b69krrqddjnkb4rkh1g', 1799913989962, 1799913989999, 1799913990023, 'accepted', 200, 'accepted', '9f4659d4-87fe-425d-b885-0f46fe9354a4', NULL, 'sealpost-em_dd4841fsqx3g3x9fqee5236z-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4841dk6p5afwtbn7y9djbarw', 'em_dd4841bhz35v7e9dfeaeanbk', 'lone_4zhwy33qjay3c60kg728byay5c', 1799913989758, 1799913989795, 1799913989800, 'accepted', 200, 'accepted', '63fc6fde-a61c-4097-9d3f-0e7d5c113f41', NULL, 'sealpost-em_dd4841bhz35v7e9dfeaeanbk-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4841fwd9489tkae8qqrxq6q4', 'rpx_dd4841dk061xfsn1w7rcp6cj', 'lone_34yd679banwjd1n5y0src0fhaw', 1799913989467, 1799913989509, 1799913989515, 'accepted', 200, 'accepted', '26f84b52-3ea3-4ab3-b110-17ea87e72740', NULL, 'sealpost-ed5e3ad69da1096b39cc57a5d3bf9c63352cdf954f080e6edd65a86226523ee9-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd4841k54amwkpa0zw4e0pkx8g', 'rpt_dd4841j1ejg6my8neh6kd2mr', 'lone_t4p4fcmzgnedjb00d2b04wvav4', 1799913990989, 1799913991037, 1799913991210, 'ambiguous', 400, 'disconnected', NULL, NULL, 'sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 'Network connection lost.', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd4841ngy3qmkgws3ey96bw4rw', 'ntc_dd4841q0zh6tmsrtrfnvv53k', 'lone_9dbw6ff30j5vrkbde5fccyhh2m', 1799913990400, 1799913990451, 1799913990468, 'accepted', 200, 'accepted', 'b653cb45-c3f3-42fb-94ea-3d78d68a2867', NULL, 'sealpost-16435a39642a2050f5c38db7814df4e9fa76543f11613a70a5da0a4f22ab3e62-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd485yhprtms8z050ssjjwcfn0', 'ntc_dd485yjd7dh1074w7sq08hw7', 'clm_e8wfpabe68t3js77cvytq82n3g', 1799914234940, 1799914234968, 1799914235125, 'refused', 554, 'refused_by_server', NULL, NULL, 'sealpost-5b13095c3cb15be1a4f9e4773c09d9b9568ce7754a586f949ced780d9242b619-0', '554 5.7.1 Message rejected as spam', 'smtp');
INSERT INTO attempts VALUES ('att_dd485yhpsjk474fv2bntm66pcw', 'ntc_dd485yh88t9032b9jk2cr34w', 'clm_a3jq1c363kzgskccgrmwmfr7s4', 1799914234427, 1799914234480, 1799914234657, 'refused', 550, 'recipient_unknown', NULL, 1799914234427, 'sealpost-e9f3d9c681d02a42839e4e061c2b84fcb65e34bcf3faa71701f3528d764a5d50-0', 'failed-for-address@example.com: 550 5.1.1 User unknown', 'smtp');
INSERT INTO attempts VALUES ('att_dd485zkvxq96mkmdsgefk90pk4', 'ntc_dd485zh6px03js8ktrm3g61n', 'lone_kzk0g2a46gps4w66edpb3cy4jm', 1799914238570, 1799914238640, 1799914238673, 'refused', 422, 'invalid_parameter', NULL, NULL, 'sealpost-7a74d995c9fdcf2181b68be4ba6fc781e87533188cd117212ffb4ea9de46583a-0', 'Not this one.', 'resend');
INSERT INTO attempts VALUES ('att_dd48603r5ygamk5agdz7dq9pt0', 'ntc_dd48600hrr7sjh30fepctk6y', 'lone_r4r58xrfh2vbs9n6ya17afznm8', 1799914240519, 1799914240585, 1799914240615, 'accepted', 200, 'accepted', 'ab202877-4d74-4bd5-8135-2f628f80b3a3', NULL, 'sealpost-99bdac806f92b7fdbfd2575cb112fa6476097eb04fbb3058f628fe7a09c66ac7-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd489982wjyx8ad53dfchx66mw', 'ntc_dd4899d49bky12p17ngc74pt', 'lone_cvar3m2b9p5qcc8jz8ca4mynfw', 1799914661945, 1799914661996, 1799914662008, 'refused', 403, 'domain_not_verified', NULL, NULL, 'sealpost-227117d9432da750a12661c70a7a597e21c03cd179cab05d924bb203a51150dd-0', 'The domain is not verified. Please, add and verify your domain on the provider''s page.', 'resend');
INSERT INTO attempts VALUES ('att_dd48d256reqnmy9cpb5ek8kn0w', 'ntc_dd48d1x050cfw8nfg97q0f6y', 'lone_mse5w22x133848g7kej06r9g6c', 1799915144017, 1799915144096, 1799915144110, 'throttled', 429, 'provider_day_quota', NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 'You have reached your daily email quota.', 'resend');
INSERT INTO attempts VALUES ('att_dd48mj0nqj4a52822nmbnyxmyg', 'ntc_dd48mj6pp58vpkbz5xp1d0sz', 'clm_cr89e9hw81s3wp6ne0dxns728w', 1799916104392, 1799916104416, 1799916104421, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-7d6e50ec6117129ce197aa7ece4327cb5d54e455c02b28bd646bce34411d879b-0', 'Invalid `to` field: quota-probe-failed@example.com', 'resend');
INSERT INTO attempts VALUES ('att_dd49gpqjy09q83rzekznqgb7w8', 'ntc_dd48apzf0ch59nne0cg7nsv1', 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919707010, 1799919707066, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49gprhgjss49ajhj7c1x9dhw', 'cmp_dd48mjg20r71b8yskdx3q8t1', 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919707010, 1799919708066, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_8cdqa2xsrk83naad727t3z4jsc', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49gprnbh9zc0w3dyvc3mxj90', 'ntc_dd48d1x050cfw8nfg97q0f6y', 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919707010, 1799919707666, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49gps9fdbb8jcycpj3fgmt7r', 'cmp_dd48mjhpdazha8wrhbx3ddv6', 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919707010, 1799919708066, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_8cdqa2xsrk83naad727t3z4jsc', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49gpswk3cdkg9yj99vm3m5sc', 'ntc_dd48mjpyj8js9jzbn07hejxr', 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919707010, 1799919707866, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49gpv0w3np1qc50v1rp21ffw', 'ntc_dd48apsbpayzqg2bdr0vmxzt', 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919707010, 1799919707466, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49gpvszggqrtz10cbjt7xdq8', 'ntc_dd48apv1kag1y02gg4pgyf9q', 'clm_qrn2k7g6agsva98nqmdspem02m', 1799919707010, 1799919707266, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49gq3854bnhdsmek7q6cx414', 'ntc_dd49gq656v99mvqh70n85m7j', 'lone_tyrqjbkc7k6q8y92jff1gejadr', 1799919708921, 1799919708986, 1799919709012, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49gq4hq71rtfffpcct2x5w50', 'ntc_dd49gq4m7k2m0kc83pvc114c', 'lone_ngkbysgatjchkvv92352y9nd6m', 1799919708980, 1799919709186, 1799919709202, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'We may have found a security issue with the request.', 'resend');
INSERT INTO attempts VALUES ('att_dd49gqd8nkgyv2h2091a7hbyxc', 'em_dd49gq8p9awnznyenwjn0tjv', 'lone_v1srdm4yb89cpvvjbjvbnshf10', 1799919709432, 1799919709469, 1799919709484, 'ambiguous', 500, 'internal_server_error', NULL, NULL, 'sealpost-em_dd49gq8p9awnznyenwjn0tjv-0', 'An unexpected error occurred.', 'resend');
INSERT INTO attempts VALUES ('att_dd49gqfqa68pvc0755wctn3108', 'rpt_dd49gqanm42waj0qaxrcpb1r', 'clm_rrbn73cv71a7yz3qyj9pnjw6pm', 1799919709804, 1799919709829, 1799919709841, 'not_sent', 400, 'domain_not_verified', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'E_SENDER_DOMAIN_NOT_CONFIGURED', 'cloudflare');
INSERT INTO attempts VALUES ('att_dd49kjqkgdmyp7dfbf485zd85c', 'ntc_dd49kj9tx8w9f5ccvcnac946', 'lone_rsdg1s8ysdq3ag065t3j9x75n8', 1799920074149, 1799920074227, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49kk00tz20g9036zxytshyjg', 'ntc_dd49kk1ys51zc4asszgxxcr1', 'lone_jg24k18abv7jdbbg5y3hs3xk5c', 1799920076401, 1799920076481, 1799920076626, 'refused', 452, 'deferred_by_server', NULL, 1799920076401, 'sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 'put-off-for-address@example.com: 452 4.2.2 Mailbox full', 'smtp');
INSERT INTO attempts VALUES ('att_dd49kk3jvjx0xsezj2t1yvs7c0', 'ntc_dd49kk7432vr2v1shhwgjjne', 'lone_hj6jepajpshq4m17asx3tqxht0', 1799920076761, 1799920076795, 1799920076906, 'refused', 450, 'refusal_unexplained', NULL, 1799920076761, 'sealpost-4779d2c8ed24ebc57ea68c7f63298d105c8a196a8ffc047408418411a3bcaeae-0', 'put-off-for-set-up@example.com: 450 4.7.1 Sender address rejected: not verified yet', 'smtp');
INSERT INTO attempts VALUES ('att_dd49kk8xbnz7w8a6k8q5bhz3p0', 'ntc_dd49kkcq63t27q0e1tmzhr7n', 'lone_50h3ptsw3xsajyetcxya4jdy1c', 1799920077114, 1799920077168, 1799920077291, 'refused', 450, 'refusal_unexplained', NULL, 1799920077114, 'sealpost-96202408e8002e9d71c6ddf49cc48d41767b64e201e85d8d134eef5b54d15f91-0', 'put-off-for-neither@example.com: 450 Not today', 'smtp');
INSERT INTO attempts VALUES ('att_dd49km70pmdqh4pq95am7xb1x0', 'ntc_dd49km0188t327nq68xngb3t', 'lone_nxtk10t9gex6pqwj6mcph41wyg', 1799920080323, 1799920080323, 1799920080368, 'accepted', 200, 'accepted', '810b7d79-a1e6-47f4-9dce-0851b999975d', NULL, 'sealpost-78987f583778a51f38fa5edb50b66bb2564d237fb8f5f3da12f835c0217b0585-0', NULL, 'resend');
INSERT INTO attempts VALUES ('att_dd49kmwx1fxy8ad3br9fcwt7fr', 'ntc_dd49kmx7bxvjsntz1ddyjrj3', 'lone_304az3qr4bvxhcwhp3nrhew60g', 1799920083228, 1799920083304, 1799920083347, 'throttled', 429, 'provider_rate_limited', NULL, NULL, 'sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 'Too many requests. You can only make 10 requests per second.', 'resend');
INSERT INTO attempts VALUES ('att_dd49kpex3xbrc0c2f66vqmqx7c', 'rpx_dd49kpe58w7abjvjnt7y8dj9', 'lone_kjt936hmdkdhamnf280y96c6bg', 1799920089434, 1799920089483, 1799920089520, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5edda554f2d81d932999be035f234475bbf6a36ec3a1539d56960e77734a71cf-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd49kpfdyr4bpahc0z91msz69c', 'rpx_dd49kp8v6epvbskkgqvjbvdb', 'lone_q1qjfpk249afzdj4wrhad3pds8', 1799920089696, 1799920089749, 1799920089754, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-5562b976848d7864be82e7222f12701ef8814bc76484b769e50391957f8076e5-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd49kpfw1ryjrk8pe7qae22e28', 'rpx_dd49kp9qpg5rh9d2x4zd66h0', 'lone_pyw8ameknw11ej0frwbtk1da9c', 1799920089925, 1799920089967, 1799920089984, 'refused', 400, 'refusal_unexplained', NULL, NULL, 'sealpost-3715328eddfb28fe5e1e4ed23b97d4cd261b8e11dfc95498ba5c73b27669ad0a-0', 'Not today.', 'resend');
INSERT INTO attempts VALUES ('att_dd49kpw0amwt9mb1zx8cj957bw', 'ntc_dd49kpvhk84bejw4cweycjhy', 'lone_d1kwc56072chwmm17emdbpng3c', 1799920091435, 1799920091523, 1799920091541, 'not_sent', 401, 'invalid_api_key', NULL, NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6-0', 'API key is invalid', 'resend');
INSERT INTO attempts VALUES ('att_dd49kq8kjgb0cm3k541js0rg8g', 'ntc_dd49kpvhk84bejw4cweycjhy', 'clm_mq7a2tss9yvf21ctmrmfsvr9jm', 1799920093633, 1799920093656, 1799920093673, 'accepted', 200, 'accepted', '389ce09f-00d0-4e4f-a126-3704b7e0f4f4', NULL, 'sealpost-ac8135ff6dfa4c505386302209d9f2c9eceb7a943ca05f96f0189afec0b8aeb6.1799920091541-0', NULL, 'cloudflare');
INSERT INTO attempts VALUES ('att_dd49kqdjja2ta3kr2kjtv5fq48', 'ntc_dd49kq9f81433jmyy0k3htq0', 'clm_r517eq8x7p6dpt3d32rw89xygm', 1799920093993, 1799920094032, 1799920094037, 'throttled', 400, 'provider_day_quota', NULL, NULL, 'sealpost-c2a309a774938b91ed61c5220a47ef7273584a908ee86efa44061362ad02df4b-0', 'E_DAILY_LIMIT_EXCEEDED', 'cloudflare');

-- events: seq, outbox_id, from_status, to_status, cause, at, replay_batch, news, receipt_id, id_status, dated_at
INSERT INTO events VALUES (2, 'ntc_dcya60besj79nvy1wq02hnny', 'processing', 'sent', 'accepted', 1799136001837, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (3, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'enqueued', 'processing', 'claimed', 1799744401397, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (4, 'rpx_dd2yq49vngfmnbcvma31an23', 'enqueued', 'processing', 'claimed', 1799744401504, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (5, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'enqueued', 'processing', 'claimed', 1799744401581, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (6, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'enqueued', 'processing', 'claimed', 1799744401677, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (7, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'processing', 'retry', 'security_error', 1799744401708, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (8, 'rpx_dd2yq49vngfmnbcvma31an23', 'processing', 'retry', 'security_error', 1799744401764, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (9, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'processing', 'retry', 'security_error', 1799744401961, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (10, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'processing', 'retry', 'security_error', 1799744402173, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (11, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'retry', 'enqueued', 'published', 1799751602317, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (12, 'rpx_dd2yq49vngfmnbcvma31an23', 'retry', 'enqueued', 'published', 1799751602317, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (13, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'retry', 'enqueued', 'published', 1799751602317, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (14, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'retry', 'enqueued', 'published', 1799751602317, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (15, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'enqueued', 'processing', 'claimed', 1799751602418, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (16, 'rpx_dd2yq49vngfmnbcvma31an23', 'enqueued', 'processing', 'claimed', 1799751602418, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (17, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'enqueued', 'processing', 'claimed', 1799751602418, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (18, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'enqueued', 'processing', 'claimed', 1799751602418, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (19, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'processing', 'retry', 'security_error', 1799751603088, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (20, 'rpx_dd2yq49vngfmnbcvma31an23', 'processing', 'retry', 'security_error', 1799751603088, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (21, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'processing', 'retry', 'security_error', 1799751603088, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (22, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'processing', 'retry', 'security_error', 1799751603088, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (23, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'retry', 'enqueued', 'published', 1799758803294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (24, 'rpx_dd2yq49vngfmnbcvma31an23', 'retry', 'enqueued', 'published', 1799758803294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (25, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'retry', 'enqueued', 'published', 1799758803294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (26, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'retry', 'enqueued', 'published', 1799758803294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (27, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'enqueued', 'processing', 'claimed', 1799758803397, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (28, 'rpx_dd2yq49vngfmnbcvma31an23', 'enqueued', 'processing', 'claimed', 1799758803397, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (29, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'enqueued', 'processing', 'claimed', 1799758803397, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (30, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'enqueued', 'processing', 'claimed', 1799758803397, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (31, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'processing', 'retry', 'security_error', 1799758804077, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (32, 'rpx_dd2yq49vngfmnbcvma31an23', 'processing', 'retry', 'security_error', 1799758804077, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (33, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'processing', 'retry', 'security_error', 1799758804077, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (34, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'processing', 'retry', 'security_error', 1799758804077, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (35, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'retry', 'enqueued', 'published', 1799766004208, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (36, 'rpx_dd2yq49vngfmnbcvma31an23', 'retry', 'enqueued', 'published', 1799766004208, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (37, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'retry', 'enqueued', 'published', 1799766004208, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (38, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'retry', 'enqueued', 'published', 1799766004208, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (39, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'enqueued', 'processing', 'claimed', 1799766004310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (40, 'rpx_dd2yq49vngfmnbcvma31an23', 'enqueued', 'processing', 'claimed', 1799766004310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (41, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'enqueued', 'processing', 'claimed', 1799766004310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (42, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'enqueued', 'processing', 'claimed', 1799766004310, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (43, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'processing', 'retry', 'security_error', 1799766004998, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (44, 'rpx_dd2yq49vngfmnbcvma31an23', 'processing', 'retry', 'security_error', 1799766004998, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (45, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'processing', 'retry', 'security_error', 1799766004998, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (46, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'processing', 'retry', 'security_error', 1799766004998, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (47, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'retry', 'enqueued', 'published', 1799773205184, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (48, 'rpx_dd2yq49vngfmnbcvma31an23', 'retry', 'enqueued', 'published', 1799773205184, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (49, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'retry', 'enqueued', 'published', 1799773205184, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (50, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'retry', 'enqueued', 'published', 1799773205184, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (51, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'enqueued', 'processing', 'claimed', 1799773205294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (52, 'rpx_dd2yq49vngfmnbcvma31an23', 'enqueued', 'processing', 'claimed', 1799773205294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (53, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'enqueued', 'processing', 'claimed', 1799773205294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (54, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'enqueued', 'processing', 'claimed', 1799773205294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (55, 'rpx_dd2yq4bxw9gwrynttt9hfh22', 'processing', 'dead_letter', 'security_error', 1799773205971, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (56, 'rpx_dd2yq49vngfmnbcvma31an23', 'processing', 'dead_letter', 'security_error', 1799773205971, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (57, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'processing', 'dead_letter', 'security_error', 1799773205971, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (58, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'processing', 'dead_letter', 'security_error', 1799773205971, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (59, 'rpx_dd35r5n0qa905mf7npv6pgfm', NULL, 'pending', 'recorded', 1799773206120, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (60, 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'dead_letter', 'canceled', 'replaced_by_copy', 1799773206120, NULL, NULL, NULL, 'pending', 1799773206120);
INSERT INTO events VALUES (61, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'pending', 'enqueued', 'published', 1799773206147, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (62, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'enqueued', 'processing', 'claimed', 1799773206145, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (63, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'processing', 'retry', 'security_error', 1799773206260, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (64, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'retry', 'enqueued', 'published', 1799780406389, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (65, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'enqueued', 'processing', 'claimed', 1799780406499, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (66, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'processing', 'retry', 'security_error', 1799780406603, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (67, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'retry', 'enqueued', 'published', 1799787606697, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (68, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'enqueued', 'processing', 'claimed', 1799787606800, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (69, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'processing', 'retry', 'security_error', 1799787606838, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (70, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'retry', 'enqueued', 'published', 1799794806972, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (71, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'enqueued', 'processing', 'claimed', 1799794807074, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (72, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'processing', 'retry', 'security_error', 1799794807137, NULL, NULL, NULL, 'retry', NULL);
INSERT INTO events VALUES (73, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'retry', 'enqueued', 'published', 1799802007282, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (74, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'enqueued', 'processing', 'claimed', 1799802007385, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (75, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'processing', 'dead_letter', 'security_error', 1799802007448, NULL, NULL, NULL, 'dead_letter', NULL);
INSERT INTO events VALUES (76, 'ntc_dd3jy072qeqtxfe8gxdqdvgp', 'enqueued', 'processing', 'claimed', 1799827200144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (77, 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'enqueued', 'processing', 'claimed', 1799827200144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (78, 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'enqueued', 'processing', 'claimed', 1799827200144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (79, 'ntc_dd3jy02h75r35refmb65edzv', 'enqueued', 'processing', 'claimed', 1799827200144, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (80, 'ntc_dd3jy072qeqtxfe8gxdqdvgp', 'processing', 'retry', 'disconnected', 1799827200791, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (81, 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'processing', 'retry', 'disconnected', 1799827200791, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (82, 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'processing', 'retry', 'disconnected', 1799827200791, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (83, 'ntc_dd3jy02h75r35refmb65edzv', 'processing', 'retry', 'disconnected', 1799827200791, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (84, 'cmp_dd3jy04kfk89gm7964resg7c', 'enqueued', 'processing', 'claimed', 1799827201238, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (85, 'cmp_dd3jy07qv2pqkzmg04xgfvsy', 'enqueued', 'processing', 'claimed', 1799827201238, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (86, 'cmp_dd3jy04kfk89gm7964resg7c', 'processing', 'retry', 'disconnected', 1799827201297, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (87, 'cmp_dd3jy07qv2pqkzmg04xgfvsy', 'processing', 'retry', 'disconnected', 1799827201297, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (88, 'rpt_dd4810hyn7c0enc37ev1tjjj', NULL, 'shadowed', 'shadow_mode', 1799913602095, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (89, 'ntc_dd4810jv5500dtyx3s4ab4sy', 'pending', 'processing', 'claimed', 1799913602282, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (90, 'em_dd4810pxaz977e8c9c55q75f', 'pending', 'processing', 'claimed', 1799913602385, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (91, 'ntc_dd4810jv5500dtyx3s4ab4sy', 'processing', 'sent', 'accepted', 1799913602406, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (92, 'em_dd4810pxaz977e8c9c55q75f', 'processing', 'sent', 'accepted', 1799913602527, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (93, 'ntc_dd3jy072qeqtxfe8gxdqdvgp', 'retry', 'enqueued', 'published', 1799913604969, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (94, 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'retry', 'enqueued', 'published', 1799913604969, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (95, 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'retry', 'enqueued', 'published', 1799913604969, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (96, 'ntc_dd3jy02h75r35refmb65edzv', 'retry', 'enqueued', 'published', 1799913604969, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (97, 'cmp_dd3jy04kfk89gm7964resg7c', 'retry', 'enqueued', 'published', 1799913604969, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (98, 'cmp_dd3jy07qv2pqkzmg04xgfvsy', 'retry', 'enqueued', 'published', 1799913604969, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (99, 'ntc_dd3jy072qeqtxfe8gxdqdvgp', 'enqueued', 'processing', 'claimed', 1799913605089, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (100, 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'enqueued', 'processing', 'claimed', 1799913605089, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (101, 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'enqueued', 'processing', 'claimed', 1799913605089, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (102, 'ntc_dd3jy02h75r35refmb65edzv', 'enqueued', 'processing', 'claimed', 1799913605089, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (103, 'cmp_dd3jy04kfk89gm7964resg7c', 'enqueued', 'processing', 'claimed', 1799913605089, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (104, 'cmp_dd3jy07qv2pqkzmg04xgfvsy', 'enqueued', 'processing', 'claimed', 1799913605089, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (105, 'ntc_dd3jy072qeqtxfe8gxdqdvgp', 'processing', 'unknown', 'provider_window_closed', 1799913605165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (106, 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'processing', 'unknown', 'provider_window_closed', 1799913605165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (107, 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'processing', 'unknown', 'provider_window_closed', 1799913605165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (108, 'ntc_dd3jy02h75r35refmb65edzv', 'processing', 'unknown', 'provider_window_closed', 1799913605165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (109, 'cmp_dd3jy04kfk89gm7964resg7c', 'processing', 'unknown', 'provider_window_closed', 1799913605165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (110, 'cmp_dd3jy07qv2pqkzmg04xgfvsy', 'processing', 'unknown', 'provider_window_closed', 1799913605165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (111, 'ntc_dcya60besj79nvy1wq02hnny', 'sent', 'sent', 'delivered', 1799913606624, NULL, 'delivered', 'msg_1', NULL, 1799935201557);
INSERT INTO events VALUES (112, 'ntc_dcya60besj79nvy1wq02hnny', 'sent', 'sent', 'delivery_delivered', 1799913606624, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (113, 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'unknown', 'sent', 'verdict_sent', 1799913606702, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (114, 'cmp_dd3jy04kfk89gm7964resg7c', 'unknown', 'sent', 'verdict_sent', 1799913606806, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (115, 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'unknown', 'failed', 'verdict_not_sent', 1799913606906, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (116, 'ntc_dd4811jj8qp5e2379aqkj6e5', NULL, 'pending', 'sent_again', 1799913606985, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (117, 'ntc_dd3jy02h75r35refmb65edzv', 'unknown', 'unknown', 'sent_again', 1799913606985, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (118, 'ntc_dd4811jj8qp5e2379aqkj6e5', 'pending', 'enqueued', 'published', 1799913607064, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (119, 'ntc_dd4811jj8qp5e2379aqkj6e5', 'enqueued', 'processing', 'claimed', 1799913607170, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (120, 'ntc_dd4811jj8qp5e2379aqkj6e5', 'processing', 'sent', 'accepted', 1799913607363, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (121, 'ntc_dd4811xz1etg74may7fzy2ep', 'pending', 'processing', 'claimed', 1799913607486, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (122, 'ntc_dd4811tg30k5xc4q8mkqk4fk', 'pending', 'processing', 'claimed', 1799913607572, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (123, 'ntc_dd4811xz1etg74may7fzy2ep', 'processing', 'sent', 'accepted', 1799913607601, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (124, 'ntc_dd4811yr3gcpj0t9ktcqn7kd', 'pending', 'processing', 'claimed', 1799913607658, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (125, 'ntc_dd4811tx7fhd6hrckt147jqb', 'pending', 'processing', 'claimed', 1799913607817, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (126, 'ntc_dd4811tg30k5xc4q8mkqk4fk', 'processing', 'sent', 'accepted', 1799913607841, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (127, 'ntc_dd4811xkzcq821y4amq13jc9', 'pending', 'processing', 'claimed', 1799913607909, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (128, 'ntc_dd4811yr3gcpj0t9ktcqn7kd', 'processing', 'sent', 'accepted', 1799913608067, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (129, 'ntc_dd4811vkftwsqyc86hqtehwv', 'enqueued', 'processing', 'claimed', 1799913608142, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (130, 'ntc_dd4812786b9mqtebe21c4qr6', 'enqueued', 'processing', 'claimed', 1799913608142, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (131, 'ntc_dd4811tx7fhd6hrckt147jqb', 'processing', 'sent', 'accepted', 1799913608217, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (132, 'ntc_dd4811xkzcq821y4amq13jc9', 'processing', 'sent', 'accepted', 1799913608409, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (133, 'ntc_dd4811tg30k5xc4q8mkqk4fk', 'sent', 'sent', 'delivery_scheduled', 1799913608495, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (134, 'ntc_dd4811yr3gcpj0t9ktcqn7kd', 'sent', 'sent', 'delivery_sent', 1799913608616, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (135, 'ntc_dd4811tx7fhd6hrckt147jqb', 'sent', 'sent', 'delayed', 1799913608715, NULL, 'delayed', 'msg_4', NULL, 1799913608706);
INSERT INTO events VALUES (136, 'ntc_dd4811tx7fhd6hrckt147jqb', 'sent', 'sent', 'delivery_delayed', 1799913608715, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (137, 'ntc_dd4811vkftwsqyc86hqtehwv', 'processing', 'sent', 'accepted', 1799913608803, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (138, 'ntc_dd4812786b9mqtebe21c4qr6', 'processing', 'sent', 'accepted', 1799913608803, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (139, 'ntc_dd4811xkzcq821y4amq13jc9', 'sent', 'sent', 'delivered', 1799913608842, NULL, 'delivered', 'msg_5', NULL, 1799913608819);
INSERT INTO events VALUES (140, 'ntc_dd4811xkzcq821y4amq13jc9', 'sent', 'sent', 'delivery_delivered', 1799913608842, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (141, 'ntc_dd4812220z0045qrpj0pk3wn', 'enqueued', 'processing', 'claimed', 1799913609009, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (142, 'ntc_dd481244mt68r9pxk3r3psvm', 'enqueued', 'processing', 'claimed', 1799913609009, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (143, 'ntc_dd4811vkftwsqyc86hqtehwv', 'sent', 'sent', 'delivery_failed', 1799913609017, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (144, 'ntc_dd4811vkftwsqyc86hqtehwv', 'sent', 'sent', 'failed', 1799913609017, NULL, 'failed', 'msg_6', NULL, 1799913609002);
INSERT INTO events VALUES (145, 'ntc_dd4812786b9mqtebe21c4qr6', 'sent', 'sent', 'delivery_suppressed', 1799913609210, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (146, 'ntc_dd4812786b9mqtebe21c4qr6', 'sent', 'sent', 'suppressed', 1799913609210, NULL, 'suppressed', 'msg_7', NULL, 1799913609199);
INSERT INTO events VALUES (147, 'ntc_dd4812220z0045qrpj0pk3wn', 'processing', 'sent', 'accepted', 1799913609326, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (148, 'ntc_dd481244mt68r9pxk3r3psvm', 'processing', 'sent', 'accepted', 1799913609326, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (149, 'ntc_dd4812220z0045qrpj0pk3wn', 'sent', 'sent', 'delivery_bounced', 1799913609528, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (150, 'ntc_dd4812220z0045qrpj0pk3wn', 'sent', 'sent', 'permanent', 1799913609528, NULL, 'bounced', 'msg_8', NULL, 1799913609519);
INSERT INTO events VALUES (151, 'ntc_dd481244mt68r9pxk3r3psvm', 'sent', 'sent', 'delivery_complained', 1799913609657, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (152, 'ntc_dd481244mt68r9pxk3r3psvm', 'sent', 'sent', 'complained', 1799913609657, NULL, 'complained', 'msg_9', NULL, 1799913609644);
INSERT INTO events VALUES (153, 'ntc_dd48128yzz6xzfepq2qh9zs9', 'pending', 'processing', 'claimed', 1799913609783, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (154, 'ntc_dd48128yzz6xzfepq2qh9zs9', 'processing', 'suppressed', 'recipient_suppressed', 1799913609833, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (155, 'ntc_dd4812hj89gx4yqqghe2w5fn', 'pending', 'processing', 'claimed', 1799913610126, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (156, 'ntc_dd4812hj89gx4yqqghe2w5fn', 'processing', 'failed', 'validation_error', 1799913610225, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (157, 'ntc_dd4812jbr8tqp4g14zyc9h2d', NULL, 'expired', 'window_missed', 1799913610326, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (158, 'ntc_dd4812mk64hd003ccg8kg3ay', 'pending', 'canceled', 'canceled_by_producer', 1799913610437, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (159, 'ntc_dd4812mpfpg8sg07586sc5p4', NULL, 'external', 'backfilled', 1799913610477, 'old-system', NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (160, 'ntc_dd4812jaxs9v177fvc5gt1rr', NULL, 'pending', 'recorded', 1799913610537, 'backlog', NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (161, 'ntc_dd4812jaxs9v177fvc5gt1rr', 'pending', 'enqueued', 'published', 1799913970736, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (162, 'ntc_dd4812jaxs9v177fvc5gt1rr', 'enqueued', 'processing', 'claimed', 1799913970849, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (163, 'ntc_dd4812hmvrv5t4ymjcc18v9f', 'enqueued', 'processing', 'claimed', 1799913970849, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (164, 'ntc_dd4812hmvrv5t4ymjcc18v9f', 'processing', 'dead_letter', 'letter_unreadable', 1799913970945, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (165, 'ntc_dd4812jaxs9v177fvc5gt1rr', 'processing', 'sent', 'accepted', 1799913971057, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (166, 'ntc_dd483wz0x9jz6p7hm3s39fdc', 'pending', 'processing', 'claimed', 1799913971085, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (167, 'ntc_dd483wz0x9jz6p7hm3s39fdc', 'processing', 'sent', 'accepted', 1799913971261, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (168, 'rpt_dd483wycmgs2ap7xj96tdv6p', 'enqueued', 'processing', 'claimed', 1799913971480, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (169, 'rpt_dd483wycmgs2ap7xj96tdv6p', 'processing', 'sent', 'accepted', 1799913971668, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (170, 'rpt_dd483wv2hb857jwx1jgwpj6w', 'enqueued', 'processing', 'claimed', 1799913971812, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (171, 'rpt_dd483wv2hb857jwx1jgwpj6w', 'processing', 'unknown', 'disconnected', 1799913971903, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (172, 'drt_dd483x572hs0krhfy5405nep', NULL, 'pending', 'held', 1799913972102, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (173, 'plg_dd483x0sgb3zwmechdtg9d20', 'enqueued', 'processing', 'claimed', 1799913972367, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (174, 'drv_dd483x4548cpbyjrs51vd3v2', 'enqueued', 'processing', 'claimed', 1799913972470, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (175, 'plg_dd483x0sgb3zwmechdtg9d20', 'processing', 'sent', 'accepted', 1799913972656, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (176, 'dec_dd483x6htcj07nr3cgc49dh0', 'pending', 'processing', 'claimed', 1799913972673, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (177, 'drv_dd483x4548cpbyjrs51vd3v2', 'processing', 'sent', 'accepted', 1799913972784, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (178, 'inv_dd483x7vj1jdh8atenbm7yyv', 'pending', 'processing', 'claimed', 1799913972812, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (179, 'dec_dd483x6htcj07nr3cgc49dh0', 'processing', 'sent', 'accepted', 1799913972944, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (180, 'inv_dd483x7vj1jdh8atenbm7yyv', 'processing', 'sent', 'accepted', 1799913973103, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (181, 'ntc_dd483xdrgpmagv0ec87txq1g', 'enqueued', 'processing', 'claimed', 1799913973284, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (182, 'ntc_dd483xdrgpmagv0ec87txq1g', 'processing', 'sent', 'accepted', 1799913973404, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (183, 'ntc_dd483xdcg4dknm8yw2t5x6wn', 'enqueued', 'processing', 'claimed', 1799913973809, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (184, 'ntc_dd483xdcg4dknm8yw2t5x6wn', 'processing', 'sent', 'accepted', 1799913973901, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (185, 'cmp_dd483xmvm20y8pdaq6cd0aa3', 'enqueued', 'processing', 'claimed', 1799913974597, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (186, 'cmp_dd483xnj8jt0n1gjvxag3b81', 'enqueued', 'processing', 'claimed', 1799913974597, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (187, 'ann_dd483xmpmpc9trhp2a6jtckz', 'enqueued', 'processing', 'claimed', 1799913974597, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (188, 'rnw_dd483xm7tq6vse2cf4v066xa', 'enqueued', 'processing', 'claimed', 1799913974597, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (189, 'cmp_dd483xmvm20y8pdaq6cd0aa3', 'processing', 'sent', 'accepted', 1799913975077, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (190, 'cmp_dd483xnj8jt0n1gjvxag3b81', 'processing', 'sent', 'accepted', 1799913975077, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (191, 'ann_dd483xmpmpc9trhp2a6jtckz', 'processing', 'sent', 'accepted', 1799913975077, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (192, 'rnw_dd483xm7tq6vse2cf4v066xa', 'processing', 'sent', 'accepted', 1799913975077, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (193, 'ann_dd483xmpmpc9trhp2a6jtckz', 'sent', 'sent', 'unsubscribed', 1799913976296, NULL, 'unsubscribed', NULL, NULL, NULL);
INSERT INTO events VALUES (194, 'ann_dd483y1g3ccf501hhma1266h', 'enqueued', 'processing', 'claimed', 1799913976514, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (195, 'ann_dd483y1g3ccf501hhma1266h', 'processing', 'suppressed', 'recipient_suppressed', 1799913976531, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (196, 'ann_dd483y54k73v6nfm8cp91c19', 'pending', 'canceled', 'purged', 1799913976778, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (197, 'ntc_dd483y36vtcxpetgsxretytr', 'pending', 'processing', 'claimed', 1799913976879, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (198, 'em_dd483y1rezyag8jcrtr9pf4x', 'pending', 'processing', 'claimed', 1799913976910, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (199, 'ntc_dd483y36vtcxpetgsxretytr', 'processing', 'sent', 'accepted', 1799913976974, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (200, 'plg_dd483y0bk0sy6hc1r0e1fbxp', 'enqueued', 'processing', 'claimed', 1799913976993, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (201, 'drt_dd483yarz5nwddf6w7hdz2yn', NULL, 'pending', 'held', 1799913977008, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (202, 'em_dd483y7w3b2m1hdpmv08f6ch', 'enqueued', 'processing', 'claimed', 1799913977057, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (203, 'em_dd483y45sxckhv7s6w9bb262', 'enqueued', 'processing', 'claimed', 1799913977057, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (204, 'inv_dd483y8yv3vt1m5nv4z621sk', 'enqueued', 'processing', 'claimed', 1799913977128, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (205, 'em_dd483y1rezyag8jcrtr9pf4x', 'processing', 'sent', 'accepted', 1799913977150, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (206, 'plg_dd483y0bk0sy6hc1r0e1fbxp', 'processing', 'sent', 'accepted', 1799913977338, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (207, 'em_dd483y7w3b2m1hdpmv08f6ch', 'processing', 'sent', 'accepted', 1799913977543, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (208, 'em_dd483y45sxckhv7s6w9bb262', 'processing', 'sent', 'accepted', 1799913977543, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (209, 'drv_dd483yfcjbr52q1q76gqt63r', 'enqueued', 'processing', 'claimed', 1799913977686, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (210, 'inv_dd483y8yv3vt1m5nv4z621sk', 'processing', 'sent', 'accepted', 1799913977750, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (211, 'drv_dd483yfcjbr52q1q76gqt63r', 'processing', 'sent', 'accepted', 1799913978138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (212, 'rnw_dd483yf7tpxdcd25zta2e9j0', 'enqueued', 'processing', 'claimed', 1799913978431, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (213, 'rnw_dd483yf7tpxdcd25zta2e9j0', 'processing', 'sent', 'accepted', 1799913978495, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (214, 'ntc_dd483yq43vj96gj5rpm1g0ch', 'pending', 'processing', 'claimed', 1799913978749, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (215, 'em_dd483ykj861wegy0bhmp82e6', 'pending', 'processing', 'claimed', 1799913978797, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (216, 'ntc_dd483yq43vj96gj5rpm1g0ch', 'processing', 'sent', 'accepted', 1799913978886, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (217, 'plg_dd483ym5f8p9paa7ctd451d1', 'pending', 'processing', 'claimed', 1799913978920, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (218, 'drt_dd483ym24jymkt5zbd1gt852', NULL, 'pending', 'held', 1799913978933, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (219, 'em_dd483yjppe67nydad2vzvgd8', 'enqueued', 'processing', 'claimed', 1799913978992, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (220, 'em_dd483yqk7x8bgqcpkdd5a3cx', 'enqueued', 'processing', 'claimed', 1799913978992, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (221, 'em_dd483ykj861wegy0bhmp82e6', 'processing', 'sent', 'accepted', 1799913979060, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (222, 'inv_dd483ywfkaneg7nj3kwg5ncr', 'pending', 'processing', 'claimed', 1799913979100, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (223, 'plg_dd483ym5f8p9paa7ctd451d1', 'processing', 'sent', 'accepted', 1799913979339, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (224, 'em_dd483yjppe67nydad2vzvgd8', 'processing', 'sent', 'accepted', 1799913979536, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (225, 'em_dd483yqk7x8bgqcpkdd5a3cx', 'processing', 'sent', 'accepted', 1799913979536, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (226, 'drv_dd483yk1pp6tdhyra64gt6w7', 'enqueued', 'processing', 'claimed', 1799913979702, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (227, 'inv_dd483ywfkaneg7nj3kwg5ncr', 'processing', 'sent', 'accepted', 1799913979756, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (228, 'drv_dd483yk1pp6tdhyra64gt6w7', 'processing', 'sent', 'accepted', 1799913980136, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (229, 'rnw_dd483yt1amar3n7mkcrry2db', 'enqueued', 'processing', 'claimed', 1799913980284, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (230, 'rnw_dd483yt1amar3n7mkcrry2db', 'processing', 'sent', 'accepted', 1799913980402, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (231, 'ntc_dd483z1qrx6rcm8z52h0rneg', 'pending', 'processing', 'claimed', 1799913980739, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (232, 'em_dd483z7m0bnyx3zf2gx5r5dk', 'pending', 'processing', 'claimed', 1799913980786, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (233, 'ntc_dd483z1qrx6rcm8z52h0rneg', 'processing', 'sent', 'accepted', 1799913980876, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (234, 'plg_dd483z001en9zgb39cxggq2v', 'pending', 'processing', 'claimed', 1799913980917, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (235, 'drt_dd483z088kg6gddcwq302xqd', NULL, 'pending', 'held', 1799913980920, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (236, 'em_dd483z2rt78bskk0kft7z8rh', 'enqueued', 'processing', 'claimed', 1799913980971, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (237, 'em_dd483z67yhzkbrfprvtsrtha', 'enqueued', 'processing', 'claimed', 1799913980971, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (238, 'inv_dd483z8xf99gh2e8t52g502a', 'pending', 'processing', 'claimed', 1799913981062, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (239, 'em_dd483z7m0bnyx3zf2gx5r5dk', 'processing', 'sent', 'accepted', 1799913981094, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (240, 'plg_dd483z001en9zgb39cxggq2v', 'processing', 'sent', 'accepted', 1799913981343, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (241, 'em_dd483z2rt78bskk0kft7z8rh', 'processing', 'sent', 'accepted', 1799913981533, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (242, 'em_dd483z67yhzkbrfprvtsrtha', 'processing', 'sent', 'accepted', 1799913981533, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (243, 'drv_dd483z3f2w2qtc4rrett1f8z', 'enqueued', 'processing', 'claimed', 1799913981683, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (244, 'inv_dd483z8xf99gh2e8t52g502a', 'processing', 'sent', 'accepted', 1799913981738, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (245, 'drv_dd483z3f2w2qtc4rrett1f8z', 'processing', 'sent', 'accepted', 1799913982135, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (246, 'rnw_dd483zaj4nx7dmcjjw42cvnr', 'enqueued', 'processing', 'claimed', 1799913982415, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (247, 'rnw_dd483zaj4nx7dmcjjw42cvnr', 'processing', 'sent', 'accepted', 1799913982498, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (248, 'plg_dd483zhrzzfrawryfs9bwfc2', 'enqueued', 'processing', 'claimed', 1799913982877, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (249, 'em_dd483zyrrh4ndk6f023xq2x4', 'pending', 'processing', 'claimed', 1799913983098, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (250, 'em_dd483zvs5cphpb62n5e05190', 'pending', 'processing', 'claimed', 1799913983164, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (251, 'em_dd483zhbr8ta636x4t4wzmv8', 'enqueued', 'processing', 'claimed', 1799913983168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (252, 'em_dd483zhbeg46f5wwjw3ax5vn', 'enqueued', 'processing', 'claimed', 1799913983168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (253, 'em_dd483zzayz1r6n7vyj84e2rd', 'enqueued', 'processing', 'claimed', 1799913983168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (254, 'em_dd483zyh3ct8mmktv9e7bd01', 'enqueued', 'processing', 'claimed', 1799913983168, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (255, 'ntc_dd483zykzmhb6rhckm7zy7ky', 'pending', 'processing', 'claimed', 1799913983224, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (256, 'ntc_dd483zwwtx40pe78cgdz96bd', NULL, 'pending', 'recorded', 1799913983259, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (257, 'ntc_dd483zwwtx40pe78cgdz96bd', 'pending', 'enqueued', 'published', 1799913983289, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (258, 'rpx_dd483zzxhd13g2g2wpjm1t6j', NULL, 'pending', 'recorded', 1799913983340, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (259, 'rpx_dd2yq49vngfmnbcvma31an23', 'dead_letter', 'canceled', 'replaced_by_copy', 1799913983340, NULL, NULL, NULL, 'pending', 1799913983340);
INSERT INTO events VALUES (260, 'plg_dd483zhrzzfrawryfs9bwfc2', 'processing', 'sent', 'accepted', 1799913983356, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (261, 'rpx_dd483zzxhd13g2g2wpjm1t6j', 'pending', 'enqueued', 'published', 1799913983387, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (262, 'rpx_dd483zzxhd13g2g2wpjm1t6j', 'enqueued', 'processing', 'claimed', 1799913983385, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (263, 'em_dd483zyrrh4ndk6f023xq2x4', 'processing', 'sent', 'accepted', 1799913983537, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (264, 'em_dd483zvs5cphpb62n5e05190', 'processing', 'sent', 'accepted', 1799913983737, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (265, 'em_dd483zhbr8ta636x4t4wzmv8', 'processing', 'sent', 'accepted', 1799913983936, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (266, 'em_dd483zhbeg46f5wwjw3ax5vn', 'processing', 'sent', 'accepted', 1799913983936, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (267, 'em_dd483zzayz1r6n7vyj84e2rd', 'processing', 'sent', 'accepted', 1799913983936, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (268, 'em_dd483zyh3ct8mmktv9e7bd01', 'processing', 'sent', 'accepted', 1799913983936, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (269, 'ntc_dd483zwwtx40pe78cgdz96bd', 'enqueued', 'processing', 'claimed', 1799913984085, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (270, 'ntc_dd483zykzmhb6rhckm7zy7ky', 'processing', 'sent', 'accepted', 1799913984152, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (271, 'rpx_dd483zzxhd13g2g2wpjm1t6j', 'processing', 'sent', 'accepted', 1799913984333, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (272, 'ntc_dd483zwwtx40pe78cgdz96bd', 'processing', 'sent', 'accepted', 1799913985138, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (273, 'em_dd483z7m0bnyx3zf2gx5r5dk', 'sent', 'sent', 'delivered', 1799913985230, NULL, 'delivered', 'msg_12', NULL, 1799913985218);
INSERT INTO events VALUES (274, 'em_dd483z7m0bnyx3zf2gx5r5dk', 'sent', 'sent', 'delivery_delivered', 1799913985230, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (275, 'em_dd483ykj861wegy0bhmp82e6', 'sent', 'sent', 'clicked', 1799913985296, NULL, 'clicked', 'msg_13', NULL, 1799913985284);
INSERT INTO events VALUES (276, 'em_dd483ykj861wegy0bhmp82e6', 'sent', 'sent', 'delivery_delivered', 1799913985296, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (277, 'rnw_dd483yt1amar3n7mkcrry2db', 'sent', 'sent', 'clicked', 1799913985367, NULL, 'clicked', 'msg_14', NULL, 1799913985360);
INSERT INTO events VALUES (278, 'rnw_dd483yt1amar3n7mkcrry2db', 'sent', 'sent', 'delivery_delivered', 1799913985367, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (279, 'rpt_dd4840caqb3f63mkttz6bch4', 'enqueued', 'processing', 'claimed', 1799913985545, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (280, 'rpt_dd4840caqb3f63mkttz6bch4', 'processing', 'unknown', 'disconnected', 1799913985622, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (281, 'rpt_dd4840bd0gwx9jmbf5fffevh', 'enqueued', 'processing', 'claimed', 1799913986090, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (282, 'rpt_dd4840bd0gwx9jmbf5fffevh', 'processing', 'unknown', 'disconnected', 1799913986159, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (283, 'rpt_dd4840mnefw4rmvp2zbtj2nn', 'enqueued', 'processing', 'claimed', 1799913986601, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (284, 'rpt_dd4840mnefw4rmvp2zbtj2nn', 'processing', 'unknown', 'disconnected', 1799913986668, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (285, 'rpt_dd4840h1mdj1qy1rn71tzcae', NULL, 'pending', 'sent_again', 1799913986968, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (286, 'rpt_dd4840caqb3f63mkttz6bch4', 'unknown', 'unknown', 'sent_again', 1799913986968, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (287, 'rpt_dd4840h1mdj1qy1rn71tzcae', 'pending', 'enqueued', 'published', 1799913987007, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (288, 'rpt_dd4840h1mdj1qy1rn71tzcae', 'enqueued', 'processing', 'claimed', 1799913987110, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (289, 'rpt_dd4840h1mdj1qy1rn71tzcae', 'processing', 'unknown', 'disconnected', 1799913987217, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (290, 'rpt_dd4840rzbxdsz5bxej1fknxe', NULL, 'pending', 'sent_again', 1799913987512, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (291, 'rpt_dd4840h1mdj1qy1rn71tzcae', 'unknown', 'unknown', 'sent_again', 1799913987512, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (292, 'rpt_dd4840rzbxdsz5bxej1fknxe', 'pending', 'enqueued', 'published', 1799913987557, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (293, 'rpt_dd4840rzbxdsz5bxej1fknxe', 'enqueued', 'processing', 'claimed', 1799913987661, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (294, 'rpt_dd4840rzbxdsz5bxej1fknxe', 'processing', 'sent', 'accepted', 1799913987751, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (295, 'rpt_dd4840vhbsx79j52dpb0rrqx', NULL, 'pending', 'sent_again', 1799913987963, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (296, 'rpt_dd4840bd0gwx9jmbf5fffevh', 'unknown', 'unknown', 'sent_again', 1799913987963, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (297, 'rpt_dd4840vhbsx79j52dpb0rrqx', 'pending', 'enqueued', 'published', 1799913987978, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (298, 'rpt_dd4840vhbsx79j52dpb0rrqx', 'enqueued', 'processing', 'claimed', 1799913988084, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (299, 'rpt_dd4840vhbsx79j52dpb0rrqx', 'processing', 'failed', 'validation_error', 1799913988158, NULL, NULL, NULL, '', NULL);
INSERT INTO events VALUES (300, 'rpx_dd48417ny87rv27h1wqrxbxb', NULL, 'pending', 'recorded', 1799913988382, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (301, 'rpx_dd35r5n0qa905mf7npv6pgfm', 'dead_letter', 'canceled', 'replaced_by_copy', 1799913988382, NULL, NULL, NULL, 'pending', 1799913988382);
INSERT INTO events VALUES (302, 'rpx_dd48417ny87rv27h1wqrxbxb', 'pending', 'processing', 'claimed', 1799913988410, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (303, 'rpx_dd48417ny87rv27h1wqrxbxb', 'processing', 'failed', 'validation_error', 1799913988568, NULL, NULL, NULL, 'failed', NULL);
INSERT INTO events VALUES (304, 'rpx_dd48417w09mgw89rvxb7nyxh', NULL, 'pending', 'recorded', 1799913988673, NULL, NULL, NULL, NULL, 1799913988673);
INSERT INTO events VALUES (305, 'rpx_dd48417w09mgw89rvxb7nyxh', 'pending', 'enqueued', 'published', 1799913988690, NULL, NULL, NULL, 'enqueued', NULL);
INSERT INTO events VALUES (306, 'rpx_dd48417w09mgw89rvxb7nyxh', 'enqueued', 'processing', 'claimed', 1799913988685, NULL, NULL, NULL, 'processing', NULL);
INSERT INTO events VALUES (307, 'rpx_dd48417w09mgw89rvxb7nyxh', 'processing', 'sent', 'accepted', 1799913988761, NULL, NULL, NULL, 'sent', NULL);
INSERT INTO events VALUES (308, 'rpx_dd48414hb5mqa8p9xf1d7z8n', 'pending', 'processing', 'claimed', 1799913988877, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (309, 'rpx_dd48414hb5mqa8p9xf1d7z8n', 'processing', 'sent', 'accepted', 1799913988962, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (310, 'rpx_dd4841e6qnwzgewetxv69fz6', 'pending', 'processing', 'claimed', 1799913989055, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (311, 'rpx_dd4841e6qnwzgewetxv69fz6', 'processing', 'sent', 'accepted', 1799913989165, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (312, 'rpx_dd48418a8db2znpbsh40pa7d', 'pending', 'suppressed', 'recipient_limit', 1799913989257, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (313, 'rpx_dd4841dk061xfsn1w7rcp6cj', 'pending', 'processing', 'claimed', 1799913989425, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (314, 'rpx_dd4841dk061xfsn1w7rcp6cj', 'processing', 'sent', 'accepted', 1799913989515, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (315, 'em_dd4841bhz35v7e9dfeaeanbk', 'pending', 'processing', 'claimed', 1799913989720, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (316, 'em_dd4841bhz35v7e9dfeaeanbk', 'processing', 'sent', 'accepted', 1799913989800, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (317, 'em_dd4841fsqx3g3x9fqee5236z', 'pending', 'processing', 'claimed', 1799913989924, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (318, 'em_dd4841fsqx3g3x9fqee5236z', 'processing', 'sent', 'accepted', 1799913990023, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (319, 'em_dd4841pegyqjz89m519kwpa5', 'pending', 'retry', 'app_limit', 1799913990098, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (320, 'ntc_dd4841j4918gp4qtryz0krcr', 'pending', 'retry', 'app_limit', 1799913990201, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (321, 'ntc_dd4841q0zh6tmsrtrfnvv53k', 'pending', 'processing', 'claimed', 1799913990348, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (322, 'ntc_dd4841q0zh6tmsrtrfnvv53k', 'processing', 'sent', 'accepted', 1799913990468, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (323, 'ntc_dd4841q0zh6tmsrtrfnvv53k', 'sent', 'sent', 'delivered', 1799913990584, NULL, 'delivered', 'msg_15', NULL, 1799913990469);
INSERT INTO events VALUES (324, 'ntc_dd4841q0zh6tmsrtrfnvv53k', 'sent', 'sent', 'delivery_delivered', 1799913990584, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (325, 'cmp_dd4841qhtfm0pvtkbh5n91ve', 'pending', 'canceled', 'purged', 1799913990670, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (326, 'cmp_dd4841qhtfm0pvtkbh5n91ve', 'canceled', 'retry', 'retried_by_operator', 1799913990749, NULL, NULL, NULL, NULL, 1799913990749);
INSERT INTO events VALUES (327, 'rpt_dd4841j1ejg6my8neh6kd2mr', 'pending', 'processing', 'claimed', 1799913990941, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (328, 'rpt_dd4841j1ejg6my8neh6kd2mr', 'processing', 'unknown', 'disconnected', 1799913991210, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (329, 'rpx_dd4841radze4cqq2ne3a7q1t', NULL, 'expired', 'window_missed', 1799913991412, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (330, 'rpx_dd4841ta8jembgg0ep0d23gv', NULL, 'expired', 'window_missed', 1799913991412, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (331, 'rpx_dd4841wdh5hmvs1v830d3mwg', NULL, 'expired', 'window_missed', 1799913991412, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (332, 'drt_dd483x572hs0krhfy5405nep', 'pending', 'enqueued', 'published', 1799914171660, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (333, 'drt_dd483yarz5nwddf6w7hdz2yn', 'pending', 'enqueued', 'published', 1799914171660, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (334, 'drt_dd483ym24jymkt5zbd1gt852', 'pending', 'enqueued', 'published', 1799914171660, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (335, 'drt_dd483z088kg6gddcwq302xqd', 'pending', 'enqueued', 'published', 1799914171660, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (336, 'drt_dd483x572hs0krhfy5405nep', 'enqueued', 'processing', 'claimed', 1799914171763, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (337, 'drt_dd483yarz5nwddf6w7hdz2yn', 'enqueued', 'processing', 'claimed', 1799914171763, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (338, 'drt_dd483ym24jymkt5zbd1gt852', 'enqueued', 'processing', 'claimed', 1799914171763, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (339, 'drt_dd483z088kg6gddcwq302xqd', 'enqueued', 'processing', 'claimed', 1799914171763, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (340, 'drt_dd483x572hs0krhfy5405nep', 'processing', 'retry', 'held', 1799914171867, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (341, 'drt_dd483yarz5nwddf6w7hdz2yn', 'processing', 'retry', 'held', 1799914171867, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (342, 'drt_dd483ym24jymkt5zbd1gt852', 'processing', 'retry', 'held', 1799914171867, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (343, 'drt_dd483z088kg6gddcwq302xqd', 'processing', 'retry', 'held', 1799914171867, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (344, 'ntc_dd485yh88t9032b9jk2cr34w', 'enqueued', 'processing', 'claimed', 1799914234340, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (345, 'ntc_dd485yh88t9032b9jk2cr34w', 'processing', 'failed', 'recipient_unknown', 1799914234657, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (346, 'ntc_dd485yjd7dh1074w7sq08hw7', 'enqueued', 'processing', 'claimed', 1799914234911, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (347, 'ntc_dd485yjd7dh1074w7sq08hw7', 'processing', 'failed', 'refused_by_server', 1799914235125, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (348, 'ntc_dd485zh6px03js8ktrm3g61n', 'pending', 'processing', 'claimed', 1799914238476, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (349, 'ntc_dd485zh6px03js8ktrm3g61n', 'processing', 'failed', 'invalid_parameter', 1799914238673, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (350, 'ntc_dd48600hrr7sjh30fepctk6y', 'pending', 'processing', 'claimed', 1799914240441, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (351, 'ntc_dd48600hrr7sjh30fepctk6y', 'processing', 'sent', 'accepted', 1799914240615, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (352, 'rpt_dd48607p1zzgrnazn8a1nd8n', NULL, 'expired', 'window_missed', 1799914240813, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (353, 'rpt_dd4860713rx4vjdcccnn00ph', 'enqueued', 'processing', 'claimed', 1799914481078, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (354, 'rpt_dd486003395dmfr80bnb9vwe', 'enqueued', 'processing', 'claimed', 1799914481078, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (355, 'rpt_dd4860713rx4vjdcccnn00ph', 'processing', 'expired', 'window_missed', 1799914481125, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (356, 'rpt_dd486003395dmfr80bnb9vwe', 'processing', 'expired', 'window_missed', 1799914481125, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (357, 'ntc_dd4899d49bky12p17ngc74pt', 'pending', 'processing', 'claimed', 1799914661894, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (358, 'ntc_dd4899d49bky12p17ngc74pt', 'processing', 'failed', 'domain_not_verified', 1799914662008, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (359, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'pending', 'processing', 'claimed', 1799915143923, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (360, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'processing', 'retry', 'paused', 1799915144110, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (361, 'ntc_dd48mj6pp58vpkbz5xp1d0sz', 'enqueued', 'processing', 'claimed', 1799916104363, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (362, 'ntc_dd48mj6pp58vpkbz5xp1d0sz', 'processing', 'failed', 'validation_error', 1799916104421, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (363, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'retry', 'retry', 'pause_lifted', 1799916104436, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (364, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'retry', 'processing', 'claimed', 1799916104574, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (365, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'processing', 'retry', 'quota_backlog', 1799916104608, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (366, 'ntc_dd48apzf0ch59nne0cg7nsv1', 'enqueued', 'processing', 'claimed', 1799916104748, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (367, 'ntc_dd48apv1kag1y02gg4pgyf9q', 'enqueued', 'processing', 'claimed', 1799916104748, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (368, 'ntc_dd48apsbpayzqg2bdr0vmxzt', 'enqueued', 'processing', 'claimed', 1799916104748, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (369, 'ntc_dd48apzf0ch59nne0cg7nsv1', 'processing', 'retry', 'quota_backlog', 1799916104788, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (370, 'ntc_dd48apv1kag1y02gg4pgyf9q', 'processing', 'retry', 'quota_backlog', 1799916104788, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (371, 'ntc_dd48apsbpayzqg2bdr0vmxzt', 'processing', 'retry', 'quota_backlog', 1799916104788, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (372, 'inv_dd48mjg7ya4tbdt4awefwvbw', 'enqueued', 'processing', 'claimed', 1799916106466, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (373, 'inv_dd48mjg7ya4tbdt4awefwvbw', 'processing', 'retry', 'paused', 1799916106518, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (374, 'ntc_dd48apzf0ch59nne0cg7nsv1', 'retry', 'retry', 'released', 1799919706773, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (375, 'ntc_dd48apv1kag1y02gg4pgyf9q', 'retry', 'retry', 'released', 1799919706773, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (376, 'ntc_dd48apsbpayzqg2bdr0vmxzt', 'retry', 'retry', 'released', 1799919706773, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (377, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'retry', 'retry', 'released', 1799919706773, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (378, 'ntc_dd48apzf0ch59nne0cg7nsv1', 'retry', 'enqueued', 'published', 1799919706865, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (379, 'ntc_dd48apv1kag1y02gg4pgyf9q', 'retry', 'enqueued', 'published', 1799919706865, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (380, 'ntc_dd48apsbpayzqg2bdr0vmxzt', 'retry', 'enqueued', 'published', 1799919706865, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (381, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'retry', 'enqueued', 'published', 1799919706865, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (382, 'ntc_dd48apzf0ch59nne0cg7nsv1', 'enqueued', 'processing', 'claimed', 1799919706943, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (383, 'ntc_dd48apv1kag1y02gg4pgyf9q', 'enqueued', 'processing', 'claimed', 1799919706943, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (384, 'ntc_dd48apsbpayzqg2bdr0vmxzt', 'enqueued', 'processing', 'claimed', 1799919706943, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (385, 'ntc_dd48d1x050cfw8nfg97q0f6y', 'enqueued', 'processing', 'claimed', 1799919706943, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (386, 'ntc_dd48mjpyj8js9jzbn07hejxr', 'enqueued', 'processing', 'claimed', 1799919706943, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (387, 'cmp_dd48mjhpdazha8wrhbx3ddv6', 'enqueued', 'processing', 'claimed', 1799919706943, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (388, 'cmp_dd48mjg20r71b8yskdx3q8t1', 'enqueued', 'processing', 'claimed', 1799919706943, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (389, 'ntc_dd49gq656v99mvqh70n85m7j', 'pending', 'processing', 'claimed', 1799919708835, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (390, 'ntc_dd49gq4m7k2m0kc83pvc114c', 'pending', 'processing', 'claimed', 1799919708940, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (391, 'ntc_dd49gq656v99mvqh70n85m7j', 'processing', 'retry', 'disconnected', 1799919709012, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (392, 'ntc_dd49gq4m7k2m0kc83pvc114c', 'processing', 'retry', 'security_error', 1799919709202, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (393, 'em_dd49gq8p9awnznyenwjn0tjv', 'pending', 'processing', 'claimed', 1799919709374, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (394, 'em_dd49gq8p9awnznyenwjn0tjv', 'processing', 'retry', 'internal_server_error', 1799919709484, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (395, 'rpt_dd49gqanm42waj0qaxrcpb1r', 'enqueued', 'processing', 'claimed', 1799919709764, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (396, 'rpt_dd49gqanm42waj0qaxrcpb1r', 'processing', 'retry', 'paused', 1799919709841, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (397, 'rpt_dd49khrk4tb1bv8w1vtjt9fj', NULL, 'pending', 'sent_again', 1799920071822, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (398, 'rpt_dd4840mnefw4rmvp2zbtj2nn', 'unknown', 'unknown', 'sent_again', 1799920071822, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (399, 'rpx_dd49khx1rhjx46b555h32vq2', NULL, 'pending', 'recorded', 1799920071863, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (400, 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'dead_letter', 'canceled', 'replaced_by_copy', 1799920071863, NULL, NULL, NULL, 'pending', 1799920071863);
INSERT INTO events VALUES (401, 'ntc_dd49khrj8d960e94rwrff697', 'enqueued', 'processing', 'claimed', 1799920072070, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (402, 'ntc_dd49kj9tx8w9f5ccvcnac946', 'pending', 'processing', 'claimed', 1799920074066, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (403, 'ntc_dd49kk1ys51zc4asszgxxcr1', 'pending', 'processing', 'claimed', 1799920076294, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (404, 'ntc_dd49kk1ys51zc4asszgxxcr1', 'processing', 'retry', 'deferred_by_server', 1799920076626, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (405, 'ntc_dd49kk7432vr2v1shhwgjjne', 'pending', 'processing', 'claimed', 1799920076726, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (406, 'ntc_dd49kk7432vr2v1shhwgjjne', 'processing', 'retry', 'refusal_unexplained', 1799920076906, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (407, 'ntc_dd49kk7432vr2v1shhwgjjne', 'retry', 'retry', 'request_given_up', 1799920076906, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (408, 'ntc_dd49kkcq63t27q0e1tmzhr7n', 'pending', 'processing', 'claimed', 1799920077059, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (409, 'ntc_dd49kkcq63t27q0e1tmzhr7n', 'processing', 'retry', 'refusal_unexplained', 1799920077291, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (410, 'ntc_dd49kkcq63t27q0e1tmzhr7n', 'retry', 'retry', 'request_given_up', 1799920077291, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (411, 'ntc_dd49km0188t327nq68xngb3t', 'pending', 'processing', 'claimed', 1799920080238, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (412, 'ntc_dd49km0188t327nq68xngb3t', 'processing', 'sent', 'accepted', 1799920080368, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (413, 'ntc_dd49km2kz0h0kn51y7r168ea', 'pending', 'processing', 'claimed', 1799920080539, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (414, 'ntc_dd49km2kz0h0kn51y7r168ea', 'processing', 'retry', 'paced', 1799920080608, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (415, 'ntc_dd49km2k7ybme0rrckaasqt4', 'pending', 'processing', 'claimed', 1799920080800, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (416, 'ntc_dd49km2k7ybme0rrckaasqt4', 'processing', 'retry', 'paced', 1799920080861, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (417, 'ntc_dd49kmx7bxvjsntz1ddyjrj3', 'pending', 'processing', 'claimed', 1799920083127, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (418, 'ntc_dd49kmx7bxvjsntz1ddyjrj3', 'processing', 'retry', 'provider_rate_limited', 1799920083347, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (419, 'rpx_dd49kpe58w7abjvjnt7y8dj9', 'pending', 'processing', 'claimed', 1799920089365, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (420, 'rpx_dd49kpe58w7abjvjnt7y8dj9', 'processing', 'retry', 'refusal_unexplained', 1799920089520, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (421, 'rpx_dd49kpe58w7abjvjnt7y8dj9', 'retry', 'retry', 'request_given_up', 1799920089520, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (422, 'rpx_dd49kp8v6epvbskkgqvjbvdb', 'pending', 'processing', 'claimed', 1799920089642, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (423, 'rpx_dd49kp8v6epvbskkgqvjbvdb', 'processing', 'retry', 'refusal_unexplained', 1799920089754, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (424, 'rpx_dd49kp8v6epvbskkgqvjbvdb', 'retry', 'retry', 'request_given_up', 1799920089754, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (425, 'rpx_dd49kp9qpg5rh9d2x4zd66h0', 'pending', 'processing', 'claimed', 1799920089882, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (426, 'rpx_dd49kp9qpg5rh9d2x4zd66h0', 'processing', 'retry', 'refusal_unexplained', 1799920089984, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (427, 'rpx_dd49kp9qpg5rh9d2x4zd66h0', 'retry', 'retry', 'request_given_up', 1799920089984, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (428, 'ntc_dd49kpvhk84bejw4cweycjhy', 'pending', 'processing', 'claimed', 1799920091334, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (429, 'ntc_dd49kpvhk84bejw4cweycjhy', 'processing', 'retry', 'provider_down', 1799920091541, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (430, 'ntc_dd49kpvhk84bejw4cweycjhy', 'retry', 'retry', 'request_given_up', 1799920091541, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (431, 'ntc_dd49kpvhk84bejw4cweycjhy', 'retry', 'processing', 'claimed', 1799920093607, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (432, 'ntc_dd49kpvhk84bejw4cweycjhy', 'processing', 'sent', 'accepted', 1799920093673, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (433, 'ntc_dd49kq9f81433jmyy0k3htq0', 'enqueued', 'processing', 'claimed', 1799920093953, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (434, 'ntc_dd49kq9f81433jmyy0k3htq0', 'processing', 'retry', 'provider_down', 1799920094037, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (435, 'ntc_dd49kq9f81433jmyy0k3htq0', 'retry', 'retry', 'request_given_up', 1799920094037, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (436, 'ntc_dd49kqgphxz1jt2zsfbc8sec', 'enqueued', 'processing', 'claimed', 1799920094283, NULL, NULL, NULL, NULL, NULL);
INSERT INTO events VALUES (437, 'ntc_dd49kqgphxz1jt2zsfbc8sec', 'processing', 'retry', 'provider_down', 1799920094320, NULL, NULL, NULL, NULL, NULL);

-- suppressions: recipient_hash, family, reason, until, lifted_at, created_at, fact_at, news_at, outbox_id, spares_from, complained_about, grounds
INSERT INTO suppressions VALUES ('19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'complained', NULL, NULL, 1799913609657, 1799913609644, 1799913609644, 'ntc_dd481244mt68r9pxk3r3psvm', 0, 'notice', NULL);
INSERT INTO suppressions VALUES ('278616d79f9a8c643e318c63cb01f425964fcbb9165b36aaa96713fd2c52cd72', '*', 'bounced', NULL, NULL, 1799913976822, 1799913976822, NULL, NULL, NULL, NULL, '{"former-provider bounced":["bounced",null,null]}');
INSERT INTO suppressions VALUES ('2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'manual', 1802505609960, 1799913610048, 1799913609985, 1799913609985, NULL, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'manual', 1802505609936, NULL, 1799913609945, 1799913609945, NULL, NULL, NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'unsubscribed', NULL, NULL, 1799913976296, 1799913976296, NULL, 'ann_dd483xmpmpc9trhp2a6jtckz', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'bounced', NULL, NULL, 1799913609528, 1799913609519, 1799913609519, 'ntc_dd4812220z0045qrpj0pk3wn', NULL, NULL, NULL);
INSERT INTO suppressions VALUES ('f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', '*', 'bounced', NULL, NULL, 1799914234657, 1799914234657, 1799914234657, 'ntc_dd485yh88t9032b9jk2cr34w', NULL, NULL, NULL);

-- pauses: scope, reason, until, strikes, probe_token, created_at, set_by, outbox_id, mail_probes_at, mail_failed_at, credentials_hash
INSERT INTO pauses VALUES ('*', 'maintenance', 1799927296175, 1, NULL, 1799920096208, 'operator', NULL, NULL, NULL, NULL);
INSERT INTO pauses VALUES ('invitation', 'wrong_content', 1799934106163, 1, NULL, 1799916106194, 'operator', NULL, NULL, NULL, NULL);
INSERT INTO pauses VALUES ('provider:cloudflare', 'provider_day_quota', 1799920394037, 1, NULL, 1799920094037, 'system', 'ntc_dd49kq9f81433jmyy0k3htq0', 1799920514037, 1799920094037, 'bfa1822010af39607b8c87bb86b719760be47aa917fccffc63bffb51e63e04b6');
INSERT INTO pauses VALUES ('provider:resend', 'invalid_api_key', 1799920151541, 1, NULL, 1799920091541, 'system', 'ntc_dd49kpvhk84bejw4cweycjhy', 1799920271536, 1799920091541, 'bfa1822010af39607b8c87bb86b719760be47aa917fccffc63bffb51e63e04b6');
INSERT INTO pauses VALUES ('report', 'domain_not_verified', 1799920076294, 0, NULL, 1799919709841, 'system', 'rpt_dd49gqanm42waj0qaxrcpb1r', 1799919889839, 1799919709841, 'bfa1822010af39607b8c87bb86b719760be47aa917fccffc63bffb51e63e04b6');
INSERT INTO pauses VALUES ('report_test', 'refusal_unexplained', 1799920149984, 1, NULL, 1799920089984, 'system', 'rpx_dd49kp9qpg5rh9d2x4zd66h0', 1799920269978, 1799920089984, 'aea7a9cb80c4ecf4a28cb56b05fc64c6ed8877a34d1524593e7aa8f90487c411');

-- pace: name, next_free_at, next_call_at
INSERT INTO pace VALUES ('bulk-gives-way:resend', 1799920086821, NULL);
INSERT INTO pace VALUES ('cloudflare', 1799920094159, NULL);
INSERT INTO pace VALUES ('domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', 1799920094232, 1799920094232);
INSERT INTO pace VALUES ('domain:e0fadc7ecd9ba29121d423986dd7a5dc1626d9a4a6cb08d89b5272331cb081a3', 1799920140323, 1799920140323);
INSERT INTO pace VALUES ('resend', 1799920091650, NULL);
INSERT INTO pace VALUES ('smtp', 1799920077295, NULL);

-- parking: hash, source, reason, body, body_bytes, times, first_seen_at, last_seen_at, origin, state, closed_at
INSERT INTO parking VALUES ('943fe36de7500b65ca7fdb13774bdbc99766d7288034ae8cb268d12207fc1e4a', 'receipts', 'receipt_time_invalid', '', 239, 1, 1799827201575, 1799827201575, 'msg_1', 'replayed', 1799913606612);
INSERT INTO parking VALUES ('row-ntc_dd4812hmvrv5t4ymjcc18v9f', 'outbox', 'letter_unreadable', '', 0, 1, 1799913970945, 1799913970945, 'ntc_dd4812hmvrv5t4ymjcc18v9f', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-refused', 'letterbox', 'address_at_missing', '', 0, 1, 1799913973560, 1799913973560, 'letter-refused', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-discarded', 'letterbox', 'address_at_missing', '', 0, 1, 1799913973624, 1799913973624, 'letter-discarded', 'discarded', 1799913973730);
INSERT INTO parking VALUES ('box-letter-mended', 'letterbox', 'address_at_missing', '', 0, 1, 1799913973691, 1799913973691, 'letter-mended', 'replayed', 1799913973780);
INSERT INTO parking VALUES ('7edb72264a9479687ade70a6ca84e217b4df6ab97262b0fe472b1944db25406f', 'queue', 'envelope_unreadable', 'no envelope', 11, 1, 1799913973913, 1799913973913, NULL, 'parked', NULL);
INSERT INTO parking VALUES ('33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'queue', 'envelope_kind_unknown', '', 29, 1, 1799913973913, 1799913973913, NULL, 'discarded', 1799913974070);
INSERT INTO parking VALUES ('c897583fa5a8f66e3af7d4ddded911f7f1e6a505339be8b867d52ebc040cf631', 'receipts', 'receipt_type_unknown', '{"type":"email.of_a_new_kind","created_at":"2027-01-14T08:06:14.128Z","data":{"email_id":"f23f6b99-4455-4997-969b-2d0ea4e950cd","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd4811xz1etg74may7fzy2ep"}}}', 233, 1, 1799913974137, 1799913974137, 'msg_10', 'parked', NULL);
INSERT INTO parking VALUES ('8fa469840d7934d7a20beda0bbfee74a35a350d22c8b08a90ed9de108cd29922', 'receipts', 'receipt_time_invalid', '{"type":"email.delivered","created_at":"2027-01-15T14:06:14.189Z","data":{"email_id":"f23f6b99-4455-4997-969b-2d0ea4e950cd","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dd4811xz1etg74may7fzy2ep"}}}', 229, 1, 1799913974198, 1799913974198, 'msg_11', 'parked', NULL);

-- relay_health: id, last_tick_at, published, settled, remaining, broker_error, counts_after, counts_until, counts_due_at, judged_at
INSERT INTO relay_health VALUES (1, 1799919706892, 7, 0, 0, NULL, '', NULL, 1800000004999, 1799919706892);

-- receipts: event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, outbox_id, processed_at, is_exact, details, is_refusal
INSERT INTO receipts VALUES ('msg_1', 'delivered', NULL, 1799935201557, 1799913606624, 'resend', 'main', 'aa8c46ee-57e1-4fed-ae0a-00108464d0fc', 'ntc_dcya60besj79nvy1wq02hnny', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 0, 'ntc_dcya60besj79nvy1wq02hnny', 1799913606624, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_12', 'delivered', NULL, 1799913985218, 1799913985230, 'resend', 'main', '8400b940-1826-4495-8c95-0357ac2f4499', 'em_dd483z7m0bnyx3zf2gx5r5dk', '5fe9f000e1167fa31bc208019c935c80a7ed612f0b169df35173c5c49d58c862', 0, 'em_dd483z7m0bnyx3zf2gx5r5dk', 1799913985230, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_13', 'clicked', NULL, 1799913985284, 1799913985296, 'resend', 'main', '97b33c51-c93a-4b06-a1ec-0fc81cdc7d78', 'em_dd483ykj861wegy0bhmp82e6', '286c10974f6b26ec0d6ba7ee85b6706b7acce17574c47a3bf4ba9fa0441489f2', 0, 'em_dd483ykj861wegy0bhmp82e6', 1799913985296, 0, '{"ipAddress":"192.0.2.1","link":"https://www.example.org/news","userAgent":"A browser"}', 0);
INSERT INTO receipts VALUES ('msg_14', 'clicked', NULL, 1799913985360, 1799913985367, 'resend', 'main', '2effc9eb-01be-4016-b389-ca16897558bf', 'rnw_dd483yt1amar3n7mkcrry2db', 'b9b57d3e9acdc41a58ad7cd26993612de201c4adbff9169e67e31c81ddbbf7a9', 0, 'rnw_dd483yt1amar3n7mkcrry2db', 1799913985367, 0, '{"link":"https://www.example.org/cancel/shop_renewal"}', 0);
INSERT INTO receipts VALUES ('msg_15', 'delivered', NULL, 1799910390572, 1799913990584, 'resend', 'main', 'b653cb45-c3f3-42fb-94ea-3d78d68a2867', 'ntc_dd4841q0zh6tmsrtrfnvv53k', '433f1df8171f150a9102f0f278b4ac7b807bb9aaea3daa28e341a0b66eba828b', 0, 'ntc_dd4841q0zh6tmsrtrfnvv53k', 1799913990584, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_16', 'delivered', NULL, 1799919709973, 1799919710001, 'resend', 'main', 'cb7b0028-3d48-4f1f-98ba-3acfdfb0e68d', NULL, '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 0, NULL, NULL, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_2', 'scheduled', NULL, 1799913608482, 1799913608495, 'resend', 'main', '378c5458-dfc1-4206-9b2c-d1fa81794a47', 'ntc_dd4811tg30k5xc4q8mkqk4fk', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 0, 'ntc_dd4811tg30k5xc4q8mkqk4fk', 1799913608495, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_3', 'sent', NULL, 1799913608607, 1799913608616, 'resend', 'main', 'a615f92e-e043-4331-90af-f351883f6a21', 'ntc_dd4811yr3gcpj0t9ktcqn7kd', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 0, 'ntc_dd4811yr3gcpj0t9ktcqn7kd', 1799913608616, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_4', 'delayed', NULL, 1799913608706, 1799913608715, 'resend', 'main', '5aa64a8a-0223-4df4-b231-096073457f57', 'ntc_dd4811tx7fhd6hrckt147jqb', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 0, 'ntc_dd4811tx7fhd6hrckt147jqb', 1799913608715, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_5', 'delivered', NULL, 1799913608819, 1799913608842, 'resend', 'main', 'cc1e06d3-9972-4654-8f31-97ba0979432c', 'ntc_dd4811xkzcq821y4amq13jc9', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 0, 'ntc_dd4811xkzcq821y4amq13jc9', 1799913608842, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_6', 'failed', NULL, 1799913609002, 1799913609017, 'resend', 'main', '13d395a7-2a9b-4be1-8a43-7b155402089b', 'ntc_dd4811vkftwsqyc86hqtehwv', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 0, 'ntc_dd4811vkftwsqyc86hqtehwv', 1799913609017, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_7', 'suppressed', NULL, 1799913609199, 1799913609210, 'resend', 'main', 'f4dd6de1-6601-4cd4-96e6-0f542f6d73b1', 'ntc_dd4812786b9mqtebe21c4qr6', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 0, 'ntc_dd4812786b9mqtebe21c4qr6', 1799913609210, 0, NULL, 0);
INSERT INTO receipts VALUES ('msg_8', 'bounced', 'permanent', 1799913609519, 1799913609528, 'resend', 'main', '393ea2cf-66de-45a6-9e5a-9ddf9ccba0e1', 'ntc_dd4812220z0045qrpj0pk3wn', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 0, 'ntc_dd4812220z0045qrpj0pk3wn', 1799913609528, 0, '{"message":"no such mailbox","subType":"General"}', 0);
INSERT INTO receipts VALUES ('msg_9', 'complained', NULL, 1799913609644, 1799913609657, 'resend', 'main', '2573732a-83f3-455f-b640-ac59dd942203', 'ntc_dd481244mt68r9pxk3r3psvm', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 0, 'ntc_dd481244mt68r9pxk3r3psvm', 1799913609657, 0, NULL, 0);

-- suppression_history: seq, recipient_hash, family, change, reason, until, outbox_id, at
INSERT INTO suppression_history VALUES (1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'suppressed', 'bounced', NULL, 'ntc_dd4812220z0045qrpj0pk3wn', 1799913609528);
INSERT INTO suppression_history VALUES (2, '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'suppressed', 'complained', NULL, 'ntc_dd481244mt68r9pxk3r3psvm', 1799913609657);
INSERT INTO suppression_history VALUES (3, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'suppressed', 'manual', 1802505609936, NULL, 1799913609945);
INSERT INTO suppression_history VALUES (4, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'suppressed', 'manual', 1802505609960, NULL, 1799913609985);
INSERT INTO suppression_history VALUES (5, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'lifted', 'manual', 1802505609960, NULL, 1799913610048);
INSERT INTO suppression_history VALUES (6, 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'suppressed', 'unsubscribed', NULL, 'ann_dd483xmpmpc9trhp2a6jtckz', 1799913976296);
INSERT INTO suppression_history VALUES (7, '278616d79f9a8c643e318c63cb01f425964fcbb9165b36aaa96713fd2c52cd72', '*', 'suppressed', 'bounced', NULL, NULL, 1799913976822);
INSERT INTO suppression_history VALUES (8, 'f6a86ea3329312f8632ac99a2ded2a551a0bb3f4535cfa591d6b5db935166726', '*', 'suppressed', 'bounced', NULL, 'ntc_dd485yh88t9032b9jk2cr34w', 1799914234657);

-- operator_log: seq, at, operator, action, subject, result, note, was, selection, chain
INSERT INTO operator_log VALUES (1, 1799773206120, '06e55b63', 'mail_sent_again', 'rpx_dd2yq4akgfjkj8fa6nxmbnak', 'same_address', NULL, 'dead_letter', NULL, 'ad5bee04a981940d5e00bded929a3354051f6adeed85b267d64e092b4afa283b');
INSERT INTO operator_log VALUES (2, 1799913606612, '06e55b63', 'parking_replayed', '943fe36de7500b65ca7fdb13774bdbc99766d7288034ae8cb268d12207fc1e4a', 'replayed', 'its time has come', 'parked', NULL, '5ebca9ec61a990011454e18ffe557359f68b8fd9fec5dcbf326d6e11e13d97cf');
INSERT INTO operator_log VALUES (3, 1799913606702, '06e55b63', 'unknown_resolve', 'ntc_dd3jy07t8eqce8t8s5pfy76w', 'sent', 'seen at the provider', 'unknown', NULL, '16cfba0109639a816b8c93ffa74531df61c9aa30cf2a94cb341c803c3a676bd5');
INSERT INTO operator_log VALUES (4, 1799913606806, '06e55b63', 'unknown_resolve', 'cmp_dd3jy04kfk89gm7964resg7c', 'sent', 'seen at the provider', 'unknown', NULL, '8f8df3b72322ec8f88697ced835047ff73bc4712c491a0a985ee74972e693c23');
INSERT INTO operator_log VALUES (5, 1799913606906, '06e55b63', 'unknown_resolve', 'ntc_dd3jy05bk2yzbtp1fxym3nw8', 'not_sent', 'seen at the provider', 'unknown', NULL, 'e32a41dd869a684889cd5ca3c683d7297238f6fcf373de8fc51d9f2904495c85');
INSERT INTO operator_log VALUES (6, 1799913606985, '06e55b63', 'unknown_resolve', 'ntc_dd3jy02h75r35refmb65edzv', 'send_again', 'seen at the provider', 'unknown', NULL, 'df2a4809105ecd2287a98bbfca902348e9e43a39e4a2e155c922f591bcff8e52');
INSERT INTO operator_log VALUES (7, 1799913609945, '06e55b63', 'recipient_suppressed', '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'asked by phone', NULL, NULL, 'ea5c5aa3aaf45adbc304419ec7d2fec9dee1a3776e71c529a2c9e2c3bf3919cd');
INSERT INTO operator_log VALUES (8, 1799913609985, '06e55b63', 'recipient_suppressed', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked by phone', NULL, NULL, 'de98d36dc966630f238dc2e8f7f53bc14b52d201bc44c4022a3ad9264876a2cc');
INSERT INTO operator_log VALUES (9, 1799913610048, '06e55b63', 'suppression_lifted', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked again', 'manual', NULL, 'd32248f757b29f6ee06b8390d4eff0ebc928899c79998f99e4caa5e08560743d');
INSERT INTO operator_log VALUES (10, 1799913971366, '06e55b63', 'person_forgotten', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'forgotten', 'asked by phone', NULL, NULL, '9076f33c0583b1e773783afdb5cada69797b5658476e8dbd106a359892240511');
INSERT INTO operator_log VALUES (11, 1799913972052, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'b241eaeafd66e7ce36ad4ca649970132fa31285660a751c49247a2c26bf745e5');
INSERT INTO operator_log VALUES (12, 1799913973730, '06e55b63', 'parking_discarded', 'box-letter-discarded', 'discarded', 'not needed', 'parked', NULL, '64448ca27b6f77fe318541b3cb732a99d73f342613e8e67a2adcf607907cd112');
INSERT INTO operator_log VALUES (13, 1799913973757, '06e55b63', 'parking_replayed', 'box-letter-mended', 'read_again', NULL, 'parked', NULL, '6800a54c5b14c0258ad6d4d894e58eb7fc50af641ad9d8ccfc5ff02f9adc31fe');
INSERT INTO operator_log VALUES (14, 1799913974070, '06e55b63', 'parking_discarded', '33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'discarded', 'it was a test', 'parked', NULL, '7a4758ad2852ba57f39e91f5f7750b9007a3ed61412a5bf77f751fe561be7730');
INSERT INTO operator_log VALUES (15, 1799913976778, '06e55b63', 'purged', 'ann_dd483y54k73v6nfm8cp91c19', 'canceled', 'a wrong date', 'pending', '{"family":"announcement","limit":1000,"scope":"pending"}', '283e19efa0d9db750f94ac9c57a5418e677e6968b903ea2a18a8eb96dc43f5f8');
INSERT INTO operator_log VALUES (16, 1799913976822, '06e55b63', 'suppressions_imported', 'bounced', '1', NULL, NULL, '{"families":["*"]}', '1a223ff0dca5a6456c373968fec6232d242f1859ea65cb2958337d0843d38547');
INSERT INTO operator_log VALUES (17, 1799913983259, '06e55b63', 'mail_sent_again', 'ntc_dd483yq43vj96gj5rpm1g0ch', 'other_address', NULL, 'sent', NULL, 'b724acbf53c406df527c62e87b1fb911cb7017f1415e441cee563b9c2745750d');
INSERT INTO operator_log VALUES (18, 1799913983340, '06e55b63', 'mail_sent_again', 'rpx_dd2yq49vngfmnbcvma31an23', 'same_address', NULL, 'dead_letter', NULL, 'b9743493450ae2d8bed18dbf7ca5a9a27bbdabdee305de481cc931d84ccf78ed');
INSERT INTO operator_log VALUES (19, 1799913985907, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '5be8eb630a6b891316e41a2505785b7ede48b20d9f18387f405f81db8039954c');
INSERT INTO operator_log VALUES (20, 1799913986390, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '6d26f5835859a637005d916fe0ae72d6e834c17651540f189d81fce86dfe04b3');
INSERT INTO operator_log VALUES (21, 1799913986930, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '3355a4ed359ecf9b54c61211b1afccdfb008ff88fb98c826f91818f504d0a786');
INSERT INTO operator_log VALUES (22, 1799913986968, '06e55b63', 'unknown_resolve', 'rpt_dd4840caqb3f63mkttz6bch4', 'send_again', 'it has not arrived', 'unknown', NULL, '11d50d8964b1e8312c2b4b9d92963e9a8b6664bd2d4643b73668db2ab0888161');
INSERT INTO operator_log VALUES (23, 1799913987474, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'bedfac58b011e2b635fae030aae631cbf6e8e8a846931a997ef69b1f3c3dd919');
INSERT INTO operator_log VALUES (24, 1799913987512, '06e55b63', 'unknown_resolve', 'rpt_dd4840h1mdj1qy1rn71tzcae', 'send_again', 'it has not arrived', 'unknown', NULL, '5a2f42560f60215ef4169e72d09c69c367f2fa6657d4916bed7a794cfe3e8e83');
INSERT INTO operator_log VALUES (25, 1799913987963, '06e55b63', 'unknown_resolve', 'rpt_dd4840bd0gwx9jmbf5fffevh', 'send_again', 'it has not arrived', 'unknown', NULL, '15b2cce088753fbfe468d7180d30b6277f6dce1f6133c92ddcb51e0edca8bf37');
INSERT INTO operator_log VALUES (26, 1799913988382, '06e55b63', 'mail_sent_again', 'rpx_dd35r5n0qa905mf7npv6pgfm', 'same_address', NULL, 'dead_letter', NULL, '92b5ca8f06c48a23db63a76e334701f4578ef1caf17b23a32e61e066416b16b0');
INSERT INTO operator_log VALUES (27, 1799913988673, '06e55b63', 'mail_sent_again', 'rpx_dd48417ny87rv27h1wqrxbxb', 'same_address', NULL, 'failed', NULL, '29897628d5483dbd064c70385bdcd61574fa2b14d3cf5b2dbe97c0af41012ec5');
INSERT INTO operator_log VALUES (28, 1799913990670, '06e55b63', 'purged', 'cmp_dd4841qhtfm0pvtkbh5n91ve', 'canceled', 'a wrong date', 'pending', '{"family":"campaign","limit":1000,"scope":"pending"}', '5fa850b867d7ba33d6dc0893e712cfe4dab1663f47c092be94b7b9e9b81c3665');
INSERT INTO operator_log VALUES (29, 1799913990749, '06e55b63', 'dead_letter_retried', 'cmp_dd4841qhtfm0pvtkbh5n91ve', 'retried', 'the date was right', 'canceled', '{"family":"campaign","scope":"purged"}', '7acb18624f556d30120b5667f327e843360edbebea8a77e463a6e48695968cca');
INSERT INTO operator_log VALUES (30, 1799913991353, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, '29aa32c9e6151b36fe64d23cb22c5da6153243cc9dfc3a1b667bb7f3dfc0e6a0');
INSERT INTO operator_log VALUES (31, 1799914171969, '06e55b63', 'alarm_dismissed', 'mails_expired', 'dismissed', 'the app has sent them anew', NULL, NULL, '30bc71f84c514a21169023b4c9c4d43471cb74705f9db92d90678292443e258f');
INSERT INTO operator_log VALUES (32, 1799914842236, '06e55b63', 'alarm_dismissed', 'sender_refused', 'dismissed', 'the app has another sender now', NULL, NULL, 'deec3d9b29581cf7fe25cc4796ffb3d79383db6cb0b23de4a384d423df573bb7');
INSERT INTO operator_log VALUES (33, 1799916106194, '06e55b63', 'pause_set', 'invitation', 'wrong_content', 'a wrong link', NULL, '{"until":"2027-01-14T13:41:46.163Z"}', 'fa66416ddf99b8b91f3be5a2301512f38ea3de5693b80f979a3e85427d57440e');
INSERT INTO operator_log VALUES (34, 1799920071822, '06e55b63', 'unknown_resolve', 'rpt_dd4840mnefw4rmvp2zbtj2nn', 'send_again', 'it has not arrived', 'unknown', NULL, NULL);
INSERT INTO operator_log VALUES (35, 1799920071863, '06e55b63', 'mail_sent_again', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 'same_address', NULL, 'dead_letter', NULL, NULL);
INSERT INTO operator_log VALUES (36, 1799920096208, '06e55b63', 'pause_set', '*', 'maintenance', NULL, NULL, '{"until":"2027-01-14T11:48:16.175Z"}', NULL);
INSERT INTO operator_log VALUES (37, 1799920096262, '06e55b63', 'pause_set', '*', 'reputation', NULL, 'maintenance', '{"until":"2027-01-14T10:48:16.236Z"}', NULL);

-- letter_secrets: fact, outbox_id
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd483xm7tq6vse2cf4v066xa');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd483xm7tq6vse2cf4v066xa');
INSERT INTO letter_secrets VALUES ('26f160c0638e117c8c9c65b816e2b16de015a8cf6dd26c490562129ebb8f82ae', 'rnw_dd483y9mtbb4m33hwwfrdt6k');
INSERT INTO letter_secrets VALUES ('cde32fb521a5cc30c287f4a73d58ec836493074ccafa4067522d594e4f0a600a', 'rnw_dd483y9mtbb4m33hwwfrdt6k');
INSERT INTO letter_secrets VALUES ('34db368093ff77bc617bc553281ca7e82248d6151ebfb90fea29def809a761f1', 'rnw_dd483yf7tpxdcd25zta2e9j0');
INSERT INTO letter_secrets VALUES ('eb7c36f6ed1f2e941659c23f8f1c1066d470088854782790b26b8143bccf25aa', 'rnw_dd483yf7tpxdcd25zta2e9j0');
INSERT INTO letter_secrets VALUES ('0c713aa1dd7af1edb28d6a8f3fd50c362721a4fe39d9a4f1a16eed620d2d339a', 'rnw_dd483yt1amar3n7mkcrry2db');
INSERT INTO letter_secrets VALUES ('16ed221f81b54ec21f02403f8695e74eac1c31fe211de9b7750de455f75cd745', 'rnw_dd483yt1amar3n7mkcrry2db');
INSERT INTO letter_secrets VALUES ('867bd17dbfa5710c7a839fa1fc850705640858d6e7f604c9aa1436bd8c4007c7', 'rnw_dd483ytetrcc27magxwzmj8d');
INSERT INTO letter_secrets VALUES ('d9c6a997c4a47c06b6fd096d79653cb326301621a898a0edf118fe755b9cb342', 'rnw_dd483ytetrcc27magxwzmj8d');
INSERT INTO letter_secrets VALUES ('4c97d56ba4a4cc3fba824715b948806b5135c10aad983f1a1c923dbb83a2ba84', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO letter_secrets VALUES ('c01154da23fd251b8a14950d07b856e4960268e05d1b4a4dc191f0f1e3f0b3cc', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO letter_secrets VALUES ('d3e949c3f952d037e24ec11ea2e41464f205346374ee3ce4240049cbeaf43ced', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO letter_secrets VALUES ('e59f48f3e2a8dd659c5b986e4ef027d68f5a867a15be8036f288e2045742dd21', 'rnw_dd483zaj4nx7dmcjjw42cvnr');
INSERT INTO letter_secrets VALUES ('013e71a9cc1122d1c68f4e948af49dcd88dd412bae420ce436c1dedca60d5a5a', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO letter_secrets VALUES ('2f502af5335695091b7d59d233bfad662245a73fddf28d90bc5568c13904e5d2', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO letter_secrets VALUES ('67a5b53847e0157f9e691e07d68ee4e431634e78d426a2c7639d22f866b60460', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO letter_secrets VALUES ('f2644aeba4b7c22390157b9d71d3ba0b0bdc5d1c713567cca49d001ed4232a88', 'rnw_dd483zb38n4rvgj48ay1fje5');
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dd49khxkwsa27sk7v0x2ytgy');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dd49khxkwsa27sk7v0x2ytgy');

-- replays: seq, request, batch, mode, fresh, known, changed, at
INSERT INTO replays VALUES (1, 'ntc_dd4812mpfpg8sg07586sc5p4', 'old-system', 'backfill', 1, 0, 0, 1799913610477);
INSERT INTO replays VALUES (2, 'ntc_dd4812jaxs9v177fvc5gt1rr', 'backlog', 'send', 1, 1, 0, 1799913610537);

-- tallies: name, family, value, request
INSERT INTO tallies VALUES ('duplicate', 'emails', 1, 'em_dd483zjskt2qkxbbvbkn7qs5');
INSERT INTO tallies VALUES ('duplicate', 'notice', 2, 'ntc_dd483zmx9ww875k4fhm3k3wz');
INSERT INTO tallies VALUES ('expired', 'notice', 1, 'ntc_dd4812jbr8tqp4g14zyc9h2d');
INSERT INTO tallies VALUES ('expired', 'report', 3, 'rpt_dd486003395dmfr80bnb9vwe');
INSERT INTO tallies VALUES ('expired', 'report_test', 3, 'rpx_dd4841wdh5hmvs1v830d3mwg');
INSERT INTO tallies VALUES ('suppressed', 'announcement', 1, 'ann_dd483y1g3ccf501hhma1266h');
INSERT INTO tallies VALUES ('suppressed', 'notice', 1, 'ntc_dd48128yzz6xzfepq2qh9zs9');
INSERT INTO tallies VALUES ('suppressed', 'report_test', 1, 'rpx_dd48418a8db2znpbsh40pa7d');

-- attachments: outbox_id, position, body, object
INSERT INTO attachments VALUES ('em_dd49gq8p9awnznyenwjn0tjv', 0, '{"filename":"large.txt","stored":{"bytes":65537,"key":"stored/em_dd49gq8p9awnznyenwjn0tjv/0","sha256":"ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"}}', 'stored/em_dd49gq8p9awnznyenwjn0tjv/0');
INSERT INTO attachments VALUES ('em_dd49gq8p9awnznyenwjn0tjv', 1, '{"content":"bm8gcGljdHVyZQ==","contentId":"logo","filename":"logo.png"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd4810hyn7c0enc37ev1tjjj', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd483wv2hb857jwx1jgwpj6w', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd483wycmgs2ap7xj96tdv6p', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpt_dd49gqanm42waj0qaxrcpb1r', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd2yq49vngfmnbcvma31an23', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd2yq4akgfjkj8fa6nxmbnak', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd2yq4bxw9gwrynttt9hfh22', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd35r5n0qa905mf7npv6pgfm', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd483zzxhd13g2g2wpjm1t6j', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd48417ny87rv27h1wqrxbxb', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd48417w09mgw89rvxb7nyxh', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd49khvhdtgr0x0z7sntagzs', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);
INSERT INTO attachments VALUES ('rpx_dd49khx1rhjx46b555h32vq2', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}', NULL);

-- leads: email, name, organisation, phone, first_seen_at, last_seen_at
INSERT INTO leads VALUES ('demo-visitor@example.com', 'Ada', 'Example Ltd', '+49 30 1234', 1799913972102, 1799913972102);
INSERT INTO leads VALUES ('bare-demo@example.com', 'Ada', NULL, NULL, 1799913977008, 1799913977008);
INSERT INTO leads VALUES ('shop-demo@example.com', 'Ada', NULL, NULL, 1799913978933, 1799913978933);
INSERT INTO leads VALUES ('blog-demo@example.com', 'Ada', NULL, NULL, 1799913980920, 1799913980920);

-- form_submissions: id, form, email, fields, received_at, request
INSERT INTO form_submissions VALUES ('form-demo-visitor', 'demo_request', 'demo-visitor@example.com', '{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234"}', 1799913972102, 'req_89w3jwc6sqxsjaw6358rg4764r');
INSERT INTO form_submissions VALUES ('form-pledged', 'pledge', 'pledged@example.com', '{"amount":"49.90","beneficiary":"The library","currency":"EUR","email":"pledged@example.com","name":"Ada"}', 1799913972304, 'req_k7fgswy4nc4fbq55jf06m7a1gw');
INSERT INTO form_submissions VALUES ('form-undecided', 'application', 'undecided@example.com', '{"email":"undecided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799913972396, 'req_pzf5e9qhrme2465qxfme3ndpkc');
INSERT INTO form_submissions VALUES ('form-decided', 'application', 'decided@example.com', '{"email":"decided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799913972476, 'req_3fabmrzfk5rs49cjas4yf93r84');
INSERT INTO form_submissions VALUES ('form-bare-pledge', 'pledge', 'bare-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"bare-pledge@example.com","name":"Ada"}', 1799913976966, 'req_qbr7qt15kzqmrd53xv4rkvwxfw');
INSERT INTO form_submissions VALUES ('form-bare-demo', 'demo_request', 'bare-demo@example.com', '{"email":"bare-demo@example.com","name":"Ada"}', 1799913977008, 'req_82vnrrffdh6vczemqwtz65sjjg');
INSERT INTO form_submissions VALUES ('form-shop-pledge', 'pledge', 'shop-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"shop-pledge@example.com","name":"Ada"}', 1799913978875, 'req_0afdvedvh3byv0tktpjvtmfg90');
INSERT INTO form_submissions VALUES ('form-shop-demo', 'demo_request', 'shop-demo@example.com', '{"email":"shop-demo@example.com","name":"Ada"}', 1799913978933, 'req_zp9j8vm36c302kx2t16jm25aqg');
INSERT INTO form_submissions VALUES ('form-blog-pledge', 'pledge', 'blog-pledge@example.com', '{"amount":"5","beneficiary":"The library","currency":"EUR","email":"blog-pledge@example.com","name":"Ada"}', 1799913980861, 'req_x99sh1v4sebncmmjc9d6r7wy8r');
INSERT INTO form_submissions VALUES ('form-blog-demo', 'demo_request', 'blog-demo@example.com', '{"email":"blog-demo@example.com","name":"Ada"}', 1799913980920, 'req_a5qr1zw3f2k3cz5bzymd10cms4');
INSERT INTO form_submissions VALUES ('form-page-pledge', 'pledge', 'page-pledge@example.com', '{"amount":"7","beneficiary":"The library","currency":"EUR","email":"page-pledge@example.com","name":"Ada"}', 1799913982856, 'req_3bpagd07nqxs18xh23fwansm54');

-- applications: seq, id, email, name, programme, message, received_at, decision, round, decided_at, outbox_id
INSERT INTO applications VALUES (1, 'form-undecided', 'undecided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799913972396, NULL, 0, NULL, NULL);
INSERT INTO applications VALUES (2, 'form-decided', 'decided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799913972476, 'accepted', 1, 1799913972645, 'dec_dd483x6htcj07nr3cgc49dh0');

-- invitations: seq, id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id
INSERT INTO invitations VALUES (1, 'cf2b536d11276de05a2749f0d649d19c', 'programme-invited', 'Mentoring', 'invited@example.com', 'Ada', 'Grace', 1799913972704, 'inv_dd483x7vj1jdh8atenbm7yyv');
INSERT INTO invitations VALUES (2, '862bf418b2435085cfc904cd28a4bd88', 'bare_programme', 'Mentoring', 'bare-invited@example.com', NULL, 'Grace', 1799913977080, 'inv_dd483y8yv3vt1m5nv4z621sk');
INSERT INTO invitations VALUES (3, '21ccff8237e0d671b765e1cd64535e10', 'shop_programme', 'Mentoring', 'shop-invited@example.com', NULL, 'Grace', 1799913979030, 'inv_dd483ywfkaneg7nj3kwg5ncr');
INSERT INTO invitations VALUES (4, '0b7118b06fad9793602ec7b20be89ab3', 'blog/blog_programme', 'Mentoring', 'blog-invited@example.com', NULL, 'Grace', 1799913981002, 'inv_dd483z8xf99gh2e8t52g502a');
INSERT INTO invitations VALUES (5, 'a1f992b708f1e4072310d69c3f26b0fc', 'programme-in_paused_family', 'Mentoring', 'in-paused-family@example.com', 'Ada', 'Grace', 1799916106234, 'inv_dd48mjg7ya4tbdt4awefwvbw');

-- pledges: id, email, name, amount, currency, beneficiary, recorded_at, outbox_id
INSERT INTO pledges VALUES ('form-pledged', 'pledged@example.com', 'Ada', '49.90', 'EUR', 'The library', 1799913972304, 'plg_dd483x0sgb3zwmechdtg9d20');
INSERT INTO pledges VALUES ('form-bare-pledge', 'bare-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799913976966, 'plg_dd483y0bk0sy6hc1r0e1fbxp');
INSERT INTO pledges VALUES ('form-shop-pledge', 'shop-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799913978875, 'plg_dd483ym5f8p9paa7ctd451d1');
INSERT INTO pledges VALUES ('form-blog-pledge', 'blog-pledge@example.com', 'Ada', '5', 'EUR', 'The library', 1799913980861, 'plg_dd483z001en9zgb39cxggq2v');
INSERT INTO pledges VALUES ('form-page-pledge', 'page-pledge@example.com', 'Ada', '7', 'EUR', 'The library', 1799913982856, 'plg_dd483zhrzzfrawryfs9bwfc2');

-- letterbox: seq, id, intent, created_at, closed_at, outbox_id, secret, refused, edits
INSERT INTO letterbox VALUES (1, 'letter-adopted', '', 1799913973213, 1799913973239, 'ntc_dd483xdrgpmagv0ec87txq1g', NULL, NULL, 0);
INSERT INTO letterbox VALUES (2, 'letter-refused', '{"family":"notice","idempotencyKey":"letter_refused","to":"nobody","content":{"subject":"The mail \"letter_refused\"","text":"Good news."}}', 1799913973540, 1799913973560, NULL, NULL, 'address_at_missing', 0);
INSERT INTO letterbox VALUES (3, 'letter-discarded', '', 1799913973582, 1799913973624, NULL, NULL, 'address_at_missing', 1);
INSERT INTO letterbox VALUES (4, 'letter-mended', '', 1799913973655, 1799913973780, 'ntc_dd483xdcg4dknm8yw2t5x6wn', NULL, NULL, 1);
INSERT INTO letterbox VALUES (5, 'letter-waiting', '{"family":"notice","idempotencyKey":"letter_waiting","to":"letter-waiting@example.com","content":{"subject":"The mail \"letter_waiting\"","text":"Good news."}}', 1799920096301, NULL, NULL, NULL, NULL, 0);

-- alarms: code, figure, since, seen_at, told_at, told_figure, unheard, apps, began_at
INSERT INTO alarms VALUES ('dead_letters', 3, 1799780406411, 1799913988474, 1799913974518, 3, 2, 'notice (letter_unreadable), report_test (security_error)', 1799780406411);
INSERT INTO alarms VALUES ('outcomes_unknown', 6, 1799913605446, 1799914171696, 1799913986803, 4, 2, 'report, notice, campaign', 1799913605446);
INSERT INTO alarms VALUES ('mails_dropped', 1, 1799913970785, 1799913970785, 1799913970785, 1, 2, NULL, 1799913970785);
INSERT INTO alarms VALUES ('input_parked', 4, 1799913974518, 1799913974518, 1799913974518, 4, 2, NULL, 1799913974518);
INSERT INTO alarms VALUES ('app_limit', 1, 1799913991057, 1799913991057, 1799913991057, 1, 2, 'capped', 1799913991057);
INSERT INTO alarms VALUES ('app_limit_near', 1, 1799913991057, 1799913991057, 1799913991057, 1, 2, 'capped', 1799913991057);
INSERT INTO alarms VALUES ('requests_refused', 5, 1799914480984, 1799916104652, 1799916104652, 120, 2, 'missing from the app shop (family_unknown), emails from the app store (sender_not_allowed), notice from the app blog (time_invalid), not_deployed from the app blog (family_unknown)', 1799913982974);
INSERT INTO alarms VALUES ('mails_expired', 1, 1799914480984, 1799914480984, 1799914480984, 5, 2, 'report (expired on arrival)', 1799914240813);
INSERT INTO alarms VALUES ('mails_failing', 1, 1799914480984, 1799919706892, 1799914480984, 5, 2, 'notice (invalid_parameter), notice (refused_by_server)', 1799913988158);
INSERT INTO alarms VALUES ('webhook_fails', 9, 1799914661677, 1799914661677, 1799914661677, 9, 2, NULL, 1799914661677);
INSERT INTO alarms VALUES ('rows_late', 3600232, 1799916104652, 1799919706892, 1799916104652, 1, 2, 'notice, notice (quota_backlog)', 1799915143810);
INSERT INTO alarms VALUES ('queue_stuck', 7, 1799916104652, 1799919706892, 1799919706892, 7, 2, NULL, 1799916104652);

-- reconciliations: day, at, recorded, counted, sent, heard, strays, owed, accepted
INSERT INTO reconciliations VALUES (1799625600000, 1799744401150, 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799712000000, 1799827201173, 12, 12, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1799798400000, 1799913604999, 15, 15, 0, 0, 0, 6, NULL);

-- pauses_behind: scope, reason, until, created_at
INSERT INTO pauses_behind VALUES ('*', 'reputation', 1799923696236, 1799920096262);

-- operator_orders: id, at, changes
INSERT INTO operator_orders VALUES ('copy-of-a-dead-letter', 1799913983302, 2400);
INSERT INTO operator_orders VALUES ('copy-of-a-sent-mail', 1799913983237, 2388);
INSERT INTO operator_orders VALUES ('copy_dead', 1799773206101, 377);
INSERT INTO operator_orders VALUES ('copy_failed', 1799913988378, 2793);
INSERT INTO operator_orders VALUES ('copy_of_copy', 1799913988669, 2840);
INSERT INTO operator_orders VALUES ('copy_waiting', 1799920071847, 3858);
INSERT INTO operator_orders VALUES ('pause-invitations', 1799916106191, 3596);

-- samples: at, seen_at, late_ms, sent
INSERT INTO samples VALUES (1799751600000, 1799751602338, 7200981, 0);
INSERT INTO samples VALUES (1799758800000, 1799758803317, 14401960, 0);
INSERT INTO samples VALUES (1799766000000, 1799766004235, 21602878, 0);
INSERT INTO samples VALUES (1799773200000, 1799773205212, 28803855, 0);
INSERT INTO samples VALUES (1799780400000, 1799780406411, 7200291, 0);
INSERT INTO samples VALUES (1799787600000, 1799787606717, 14400597, 0);
INSERT INTO samples VALUES (1799794800000, 1799794806997, 21600877, 0);
INSERT INTO samples VALUES (1799802000000, 1799802007309, 28801189, 0);
INSERT INTO samples VALUES (1799827200000, 1799827201390, 1377, 0);
INSERT INTO samples VALUES (1799913600000, 1799914171696, 86404986, 69);
INSERT INTO samples VALUES (1799914200000, 1799914661677, 120144, 1);
INSERT INTO samples VALUES (1799914800000, 1799914842100, 0, 0);
INSERT INTO samples VALUES (1799916000000, 1799916104652, 960842, 0);
INSERT INTO samples VALUES (1799919600000, 1799919706892, 3600232, 0);

-- provider_requests: id, mails, body, created_at
INSERT INTO provider_requests VALUES ('sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient@example.com","subject":"The report \"dead_recipient\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dd2yq4bxw9gwrynttt9hfh22.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dd2yq4bxw9gwrynttt9hfh22"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799744401482);
INSERT INTO provider_requests VALUES ('sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown@example.com","subject":"The mail \"unknown\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd3jy072qeqtxfe8gxdqdvgp.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd3jy072qeqtxfe8gxdqdvgp"}]}', 1799827200162);
INSERT INTO provider_requests VALUES ('sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown-then-sent-again@example.com","subject":"The mail \"unknown_then_sent_again\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd3jy02h75r35refmb65edzv.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd3jy02h75r35refmb65edzv"}]}', 1799827200162);
INSERT INTO provider_requests VALUES ('bat_faqj40gd9y0p6p7xxxg01rjrw4', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd3jy04kfk89gm7964resg7c.dlmBg48VM46-T_WCMM0fuw?for=campaign.7748c99c4925995864aa783bd0ef2c8920db7d8642f38fb8d2ff7562deba4444.B2c0uwzrvUaFEv73BRuLCg>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd3jy04kfk89gm7964resg7c.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd3jy04kfk89gm7964resg7c"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"shared-unknown-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd3jy07qv2pqkzmg04xgfvsy.Tqtp1F2l2mUj1nll_Sos9Q?for=campaign.26db15c8a09da371fd7f545212e147e6d694783711693bc42e632f3e5de4c26d.rp1SVuc_bnJX7XvIRQF2dQ>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd3jy07qv2pqkzmg04xgfvsy.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd3jy07qv2pqkzmg04xgfvsy"}]}]', 1799827201263);
INSERT INTO provider_requests VALUES ('sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-unknown@example.com","subject":"The report \"bound_unknown\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd483wv2hb857jwx1jgwpj6w.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799913971853);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4840caqb3f63mkttz6bch4.stored"}}', 1799913985571);
INSERT INTO provider_requests VALUES ('sealpost-52eb619144f9c9b3e7af10043606b5cb90d63514f39723834120033b51ef69a6-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-failed@example.com","subject":"The mail \"chain_to_failed\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4840bd0gwx9jmbf5fffevh.stored"}}', 1799913986116);
INSERT INTO provider_requests VALUES ('sealpost-f12fb4405c3e5467250058a5dbd9426d9534bd647d2e427c24a1c5c97a98d743-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain-to-waiting@example.com","subject":"The mail \"chain_to_waiting\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4840mnefw4rmvp2zbtj2nn.stored"}}', 1799913986619);
INSERT INTO provider_requests VALUES ('sealpost-d8ca75695c9eab371d665b9bcce5d6ad8ed78f18bad50c2c0fa8976d245ebdaf-1', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"chain@example.com","subject":"The mail \"chain\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4840h1mdj1qy1rn71tzcae.stored"}}', 1799913987158);
INSERT INTO provider_requests VALUES ('sealpost-7d952f1bcc0d14e8a12579bb2a2f754f789b0339826e5575ea39edb2593ac3e2-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"unknown-expired@example.com","subject":"The mail \"unknown_expired\"","text":"Good news.","headers":{"X-Sealpost-Id":"rpt_dd4841j1ejg6my8neh6kd2mr.stored"}}', 1799913990989);
INSERT INTO provider_requests VALUES ('sealpost-5f9f7032bd514af042053d6bc8d26e2acccfd1be78758a3a9568782b53e7c129-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-refused@example.com","subject":"The mail \"quota_refused\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48d1x050cfw8nfg97q0f6y.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48d1x050cfw8nfg97q0f6y"}]}', 1799915144017);
INSERT INTO provider_requests VALUES ('sealpost-6e3278ef566961ebd14adb07d728e496948011802599c61b963c86c203aefaee-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-one@example.com","subject":"The mail \"quota_backlog_one\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48apzf0ch59nne0cg7nsv1.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48apzf0ch59nne0cg7nsv1"}]}', 1799919707010);
INSERT INTO provider_requests VALUES ('sealpost-6f6e64f505cdf452cf6730f95b50bc09bf9aad5b132d293ba4950d3e00303c46-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-other@example.com","subject":"The mail \"quota_backlog_other\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48apv1kag1y02gg4pgyf9q.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48apv1kag1y02gg4pgyf9q"}]}', 1799919707010);
INSERT INTO provider_requests VALUES ('sealpost-e89e878f242cc48c35e568b2444203116b3dd01fde3d3743ede9f63390111416-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"quota-backlog-last@example.com","subject":"The mail \"quota_backlog_last\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48apsbpayzqg2bdr0vmxzt.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48apsbpayzqg2bdr0vmxzt"}]}', 1799919707010);
INSERT INTO provider_requests VALUES ('sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-alone@example.com","subject":"The mail \"frozen_alone\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd48mjpyj8js9jzbn07hejxr.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd48mjpyj8js9jzbn07hejxr"}]}', 1799919707010);
INSERT INTO provider_requests VALUES ('bat_8cdqa2xsrk83naad727t3z4jsc', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd48mjhpdazha8wrhbx3ddv6.JqDinAsd2ghlP0d-lSQOaw?for=campaign.d563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea.0iEh0REAr17jdZSX2tmbLA>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd48mjhpdazha8wrhbx3ddv6.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd48mjhpdazha8wrhbx3ddv6"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dd48mjg20r71b8yskdx3q8t1.2X0DGH3gv7GjaaiS0k6i3A?for=campaign.01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214._sLxSAqI2y0qWEN2kzHpuw>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dd48mjg20r71b8yskdx3q8t1.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dd48mjg20r71b8yskdx3q8t1"}]}]', 1799919707010);
INSERT INTO provider_requests VALUES ('sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"answer-lost@example.com","subject":"The mail \"answer_lost\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd49gq656v99mvqh70n85m7j.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd49gq656v99mvqh70n85m7j"}]}', 1799919708921);
INSERT INTO provider_requests VALUES ('sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"retry@example.com","subject":"The mail \"retry\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd49gq4m7k2m0kc83pvc114c.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd49gq4m7k2m0kc83pvc114c"}]}', 1799919708980);
INSERT INTO provider_requests VALUES ('sealpost-em_dd49gq8p9awnznyenwjn0tjv-0', 1, '{"from":"mail@example.org","to":"large-file@example.com","subject":"The mail \"large_file\"","text":"Good news.","headers":{"Message-ID":"<em_dd49gq8p9awnznyenwjn0tjv.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"em_dd49gq8p9awnznyenwjn0tjv"}],"attachments":[{"filename":"large.txt","content":"\u0000file stored/em_dd49gq8p9awnznyenwjn0tjv/0 65537 ed6659f1302b805168bbd1b4ec01d4e72abc7e09252955747c4742593b87a722"},{"filename":"logo.png","content_id":"logo","content":"bm8gcGljdHVyZQ=="}]}', 1799919709432);
INSERT INTO provider_requests VALUES ('sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-frozen@example.com","subject":"The report \"bound_frozen\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dd49gqanm42waj0qaxrcpb1r.stored"},"attachments":[{"filename":"report.csv","type":"text/csv; charset=utf-8","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799919709804);
INSERT INTO provider_requests VALUES ('sealpost-355d07a535ed3ec0e7ba7384dee8ae8776c4c5dc0b965d5d224e31feaaa83532-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-inline@example.com","subject":"The mail \"frozen_inline\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd49kj9tx8w9f5ccvcnac946.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd49kj9tx8w9f5ccvcnac946"}]}', 1799920074149);
INSERT INTO provider_requests VALUES ('sealpost-e4169c0954f38fc65db28e27f08cca574d31ac8b49145508c1990ccf3869fcac-0', 1, '{"from":"mail@example.org","to":["put-off-for-address@example.com"],"cc":[],"bcc":[],"subject":"The mail \"put_off_for_address\"","id":"ntc_dd49kk1ys51zc4asszgxxcr1","environment":"stored","sender":"\"Sealpost\" <mail@example.org>","headers":{},"parts":[{"text":"Date: Thu, 14 Jan 2027 09:47:56 +0000\r\nFrom: \"Sealpost\" <mail@example.org>\r\nTo: <put-off-for-address@example.com>\r\nSubject: The mail \"put_off_for_address\"\r\nMessage-ID: <ntc_dd49kk1ys51zc4asszgxxcr1.stored@example.org>\r\nMIME-Version: 1.0\r\n"},{"text":"Content-Type: text/plain; charset=\"utf-8\"\r\nContent-Transfer-Encoding: 7bit\r\n\r\nGood news."}]}', 1799920076401);
INSERT INTO provider_requests VALUES ('sealpost-384e5d1ffc2a74cf55828661023ae233a2025e3155be989b4325365a0b870eb1-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"rate-limited@example.com","subject":"The mail \"rate_limited\"","text":"Good news.","headers":{"Message-ID":"<ntc_dd49kmx7bxvjsntz1ddyjrj3.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dd49kmx7bxvjsntz1ddyjrj3"}]}', 1799920083228);

-- outbox_recipients: outbox_id, position, is_to, recipient_hash, domain_hash
INSERT INTO outbox_recipients VALUES ('ntc_dd483zykzmhb6rhckm7zy7ky', 0, 1, '191b080a4b5e6d8b2b3c6076b215f6a152e51881d6f99cbce584260d9fb64cab', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd483zykzmhb6rhckm7zy7ky', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd483zykzmhb6rhckm7zy7ky', 2, 0, '21591367110f2b6c39ddb7ea607801b197b5f3624c7349a379ccdd87679ec0dc', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd483zykzmhb6rhckm7zy7ky', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd483zykzmhb6rhckm7zy7ky', 4, 0, '4560af80348976fcabc4a110a566762daeb7119defebcce404cd49a7398cbc1d', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49khs889tgdt43tthpbhxn', 0, 1, 'ca1cb2b78cd404c574da7aec3a5690ade0bb11b92bd850f4c4f3d006dde7c2e1', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49khs889tgdt43tthpbhxn', 1, 1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49khs889tgdt43tthpbhxn', 2, 0, '9da23ecc146941501036eac655ca5eba0d15145e7a52cc69d2602799e2f9b74c', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49khs889tgdt43tthpbhxn', 3, 0, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('ntc_dd49khs889tgdt43tthpbhxn', 4, 0, 'bb2324affc804f8e0abf78d7955180730d70f5f7c3dec5aee7197286c21f3637', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd48414hb5mqa8p9xf1d7z8n', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd48414hb5mqa8p9xf1d7z8n', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd48418a8db2znpbsh40pa7d', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd48418a8db2znpbsh40pa7d', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4841bd3v4je3apxq0vkh57', 0, 1, '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4841bd3v4je3apxq0vkh57', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4841dk061xfsn1w7rcp6cj', 0, 1, '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4841dk061xfsn1w7rcp6cj', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4841e6qnwzgewetxv69fz6', 0, 1, '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');
INSERT INTO outbox_recipients VALUES ('rpx_dd4841e6qnwzgewetxv69fz6', 1, 0, '269de1b1a7f24d10a1e1c0abaa0f09d09c26f68e35450baa69eb59e748470ad5', 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7');

-- outbox_feed: id, kept_after, webhook_after, webhook_since, dated_until
INSERT INTO outbox_feed VALUES (1, 2, 437, 1799135701891, 437);

-- outbox_deliveries: event_seq, endpoint, since, tries, next_try_at, lease_token, last_error
INSERT INTO outbox_deliveries VALUES (233, 'blog', 1799913980941, 8, 1799920553885, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (239, 'blog', 1799913981167, 8, 1799920917012, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (240, 'blog', 1799913981365, 8, 1799920502253, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (241, 'blog', 1799913981553, 8, 1799920755269, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (242, 'blog', 1799913981553, 8, 1799920394451, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (244, 'blog', 1799913981770, 8, 1799920578430, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (245, 'blog', 1799913982157, 8, 1799920534823, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (247, 'blog', 1799913982532, 8, 1799920553442, NULL, 'http_500');
INSERT INTO outbox_deliveries VALUES (273, 'blog', 1799913985246, 7, 1799920279382, NULL, 'http_500');

-- outbox_rates: day, family, sent, delivered, bounced, complained, timed, waited_ms, in_250ms, in_500ms, in_1s, in_2s, in_5s, in_15s, in_1m, in_5m, in_1h, in_1d
INSERT INTO outbox_rates VALUES (-1, 'announcement', 1, 0, 0, 0, 1, 723, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'application_decision', 1, 0, 0, 0, 1, 299, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (-1, 'campaign', 3, 0, 0, 0, 2, 1684, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'demo_request_visitor', 4, 0, 0, 0, 4, 4230, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'emails', 18, 2, 0, 0, 18, 10350, 3, 7, 18, 18, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (-1, 'invitation', 4, 0, 0, 0, 4, 2531, 0, 1, 4, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'notice', 24, 4, 1, 1, 23, 371506, 10, 14, 19, 22, 22, 22, 22, 22, 23, 23);
INSERT INTO outbox_rates VALUES (-1, 'pledge_receipt', 5, 0, 0, 0, 5, 2170, 0, 5, 5, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (-1, 'renewal_notice', 4, 1, 0, 0, 4, 4729, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (-1, 'report', 2, 0, 0, 0, 2, 463, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (-1, 'report_test', 5, 0, 0, 0, 5, 1462, 4, 4, 5, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20823, 'notice', 1, 1, 0, 0, 1, 255, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20832, 'announcement', 1, 0, 0, 0, 1, 723, 0, 0, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20832, 'application_decision', 1, 0, 0, 0, 1, 299, 0, 1, 1, 1, 1, 1, 1, 1, 1, 1);
INSERT INTO outbox_rates VALUES (20832, 'campaign', 3, 0, 0, 0, 2, 1684, 0, 0, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20832, 'demo_request_visitor', 4, 0, 0, 0, 4, 4230, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20832, 'emails', 18, 2, 0, 0, 18, 10350, 3, 7, 18, 18, 18, 18, 18, 18, 18, 18);
INSERT INTO outbox_rates VALUES (20832, 'invitation', 4, 0, 0, 0, 4, 2531, 0, 1, 4, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20832, 'notice', 23, 3, 1, 1, 22, 371251, 10, 13, 18, 21, 21, 21, 21, 21, 22, 22);
INSERT INTO outbox_rates VALUES (20832, 'pledge_receipt', 5, 0, 0, 0, 5, 2170, 0, 5, 5, 5, 5, 5, 5, 5, 5, 5);
INSERT INTO outbox_rates VALUES (20832, 'renewal_notice', 4, 1, 0, 0, 4, 4729, 0, 0, 1, 4, 4, 4, 4, 4, 4, 4);
INSERT INTO outbox_rates VALUES (20832, 'report', 2, 0, 0, 0, 2, 463, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2);
INSERT INTO outbox_rates VALUES (20832, 'report_test', 5, 0, 0, 0, 5, 1462, 4, 4, 5, 5, 5, 5, 5, 5, 5, 5);

-- outbox_rates_position: id, counted
INSERT INTO outbox_rates_position VALUES (1, 381);

-- outbox_refusals: app, code, count, first_at, last_at, places
INSERT INTO outbox_refusals VALUES ('blog', 'address_at_missing', 1, 1799914240780, 1799914240780, '[{"family":"notice","field":"to"}]');
INSERT INTO outbox_refusals VALUES ('blog', 'family_unknown', 1, 1799914240780, 1799914240780, '[{"family":"not_deployed","field":"family"}]');
INSERT INTO outbox_refusals VALUES ('blog', 'time_invalid', 1, 1799914240780, 1799914240780, '[{"family":"notice","field":"notBefore"}]');
INSERT INTO outbox_refusals VALUES ('d1990f97', 'time_invalid', 1, 1799913990873, 1799913990873, '[{"family":"notice","field":"notBefore"}]');
INSERT INTO outbox_refusals VALUES ('shop', 'address_at_missing', 1, 1799913983046, 1799913983046, '[{"family":"emails","field":""}]');
INSERT INTO outbox_refusals VALUES ('shop', 'family_unknown', 2, 1799914842389, 1799914842403, '[{"family":"missing","field":"family"}]');
INSERT INTO outbox_refusals VALUES ('store', 'sender_not_allowed', 1, 1799913982974, 1799913982974, '[{"family":"emails","field":""}]');

-- outbox_backup: id, reading, read_at, read_until, closed_by, loading, triggers, restored, moves
INSERT INTO outbox_backup VALUES (1, NULL, NULL, NULL, NULL, NULL, NULL, '[]', '[]');

-- outbox_streaks: provider, since, recipients, mails
INSERT INTO outbox_streaks VALUES ('resend', 1799920089501, '["e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414","bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a","0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6"]', 3);
INSERT INTO outbox_streaks VALUES ('smtp', 1799920076905, '["e3b7ca22ac0f03b153d582638a88aec82a70055f9aded5eb56111489285ce55b","a93ac99e355cce8da46bf6f002ff5acf122d1dbc320c679712190a64e3446e62"]', 2);

-- outbox_recipient_counts: outbox_id, recipient_hash, family, due_at, stopped_at
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd48414hb5mqa8p9xf1d7z8n', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799913988848, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd48418a8db2znpbsh40pa7d', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799913989257, 1799913989257);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4841bd3v4je3apxq0vkh57', '01513ccdac53295baab7f83b463d06c5924abea1118b16524877bbd62553b403', 'report_test', 1799949988840, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4841dk061xfsn1w7rcp6cj', '4108865bb6e2bd9d7259df86d6c15d8acaaae4607257cc4443a51e2474738a02', 'report_test', 1799913989387, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd4841e6qnwzgewetxv69fz6', '0d048e8cb3e0719fa8253537d46e0c583841242f99a7a324df9f87110e593abf', 'report_test', 1799913989026, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd49khvhdtgr0x0z7sntagzs', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'report_test', 1799920071597, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd49kp8v6epvbskkgqvjbvdb', 'bf14b1934cadd083ac4aa9234ed8554db7f8ba1417208ddcb1e339f591600d7a', 'report_test', 1799920089606, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd49kp9qpg5rh9d2x4zd66h0', '0cb4ced3bd5f07f483f8ff5dcb6f0517437c74cf3974950f5fb007d49b6a93c6', 'report_test', 1799920089845, NULL);
INSERT INTO outbox_recipient_counts VALUES ('rpx_dd49kpe58w7abjvjnt7y8dj9', 'e3d431b9a4cd5437e42bfb43efce2d12db057dc607769be24852a563d6e7e414', 'report_test', 1799920089302, NULL);

-- outbox_daily_counts: kind, day, name, used
INSERT INTO outbox_daily_counts VALUES ('app', 20832, '5a194219', 2);
INSERT INTO outbox_daily_counts VALUES ('app', 20832, 'capped', 2);
INSERT INTO outbox_daily_counts VALUES ('mail', 20832, 'em_dd4841bhz35v7e9dfeaeanbk', 0);
INSERT INTO outbox_daily_counts VALUES ('mail', 20832, 'em_dd4841fsqx3g3x9fqee5236z', 1);

-- outbox_refused_mails: recipient_hash, app, family, code, count, last_at, field, is_failure
INSERT INTO outbox_refused_mails VALUES ('e33834a5c9dc5a8ed982de7b56bd270f93b5154dcb5196be6a9cdd60cc502f67', 'store', 'emails', 'sender_not_allowed', 1, 1799913982974, '', 1);
INSERT INTO outbox_refused_mails VALUES ('8be680073d07ad5e86f93667d1fda855fad987d116315439ff4b045acf60cc84', 'd1990f97', 'notice', 'time_invalid', 1, 1799913990873, 'notBefore', 1);
INSERT INTO outbox_refused_mails VALUES ('3906c8f6c06241219adca74d78ec8f2f92fedc289aa01f9b1ff2d88d12a23d55', 'blog', 'notice', 'time_invalid', 1, 1799914240780, 'notBefore', 3);
INSERT INTO outbox_refused_mails VALUES ('545148495873db650bb4a9a007d069a1ae3c1ce97af2821eeb9c3520170972d5', 'blog', 'not_deployed', 'family_unknown', 1, 1799914240780, 'family', 2);
INSERT INTO outbox_refused_mails VALUES ('6717a6e72ca7508dad233341f09fef346a08412e528c25031967857db7b2ea56', 'shop', 'missing', 'family_unknown', 1, 1799914842389, 'family', 1);
INSERT INTO outbox_refused_mails VALUES ('180e13611da4b35fa48954b9a87f6a53f04bbc25ac43d0011e4f261d863aa1a2', 'shop', 'missing', 'family_unknown', 1, 1799914842403, 'family', 1);

-- outbox_quotas: provider, mails, period_ms, refused_at, known_until, next_turn_at, counted_until
INSERT INTO outbox_quotas VALUES ('resend', 68, 86400000, 1799915144110, 1800433544110, 1799926483241, 1799919706773);

-- outbox_stalls: scope, app, code, family, reason, outbox_id, since, found_at, mails, is_seen_by_checks, proven_after, ended_at, ending
INSERT INTO outbox_stalls VALUES ('dismissed:', '', 'mails_expired', '', '', NULL, 1799914171969, 1799914171969, 0, NULL, NULL, 1799914171969, 'dismissed');
INSERT INTO outbox_stalls VALUES ('dismissed:', '', 'sender_refused', '', '', NULL, 1799914842236, 1799914842236, 0, NULL, NULL, 1799914842236, 'dismissed');
INSERT INTO outbox_stalls VALUES ('missing', 'shop', 'requests_refused', 'missing', 'family_unknown', NULL, 1799914842389, 1799916104652, 2, NULL, 1800000000000, NULL, NULL);
INSERT INTO outbox_stalls VALUES ('provider:resend', '', 'mails_failing', 'report_test', 'security_error', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 1799744401482, 1799751602338, 4, NULL, NULL, 1799913604999, 'mail_accepted');
INSERT INTO outbox_stalls VALUES ('report_test', '', 'mails_failing', 'report_test', 'security_error', 'rpx_dd2yq4e8pg9b3fsvy7qv5rtx', 1799744401482, 1799751602338, 4, NULL, NULL, 1799913985471, 'mail_accepted');
INSERT INTO outbox_stalls VALUES ('sender:915fea6109b758628c74245925dd5af5b2b3e6428e58accf506a1c42a8f96b62', '', 'sender_refused', 'notice', 'domain_not_verified', 'ntc_dd4899d49bky12p17ngc74pt', 1799914662008, 1799914842100, 1, NULL, 1800000000000, 1799914842236, 'dismissed');

-- outbox_ended_alarms: until, code, since, ending, concerned, late, waiting, expired, failed, unknown, is_to_be_posted
INSERT INTO outbox_ended_alarms VALUES (1799913605446, 'rows_late', 1799827200013, 'cleared', 'campaign (disconnected), notice (disconnected)', 0, 0, 0, 0, 6, 0);
INSERT INTO outbox_ended_alarms VALUES (1799913970785, 'input_parked', 1799913604999, 'cleared', NULL, 0, 0, 0, 0, 0, 0);
INSERT INTO outbox_ended_alarms VALUES (1799913974518, 'queue_stuck', 1799913970785, 'cleared', NULL, 1, 0, 0, 0, 1, 0);
INSERT INTO outbox_ended_alarms VALUES (1799913985471, 'mails_failing', 1799744401482, 'mail_accepted', 'report_test (security_error)', 3, 0, 1, 2, 3, 0);
INSERT INTO outbox_ended_alarms VALUES (1799914232165, 'mails_expired', 1799913610326, 'dismissed', 'report_test (expired on arrival), notice (expired on arrival)', 0, 0, 0, 0, 0, 0);
INSERT INTO outbox_ended_alarms VALUES (1799914232165, 'mails_failing', 1799913988158, 'cleared', 'report (validation_error)', 0, 0, 3, 2, 3, 0);
INSERT INTO outbox_ended_alarms VALUES (1799914232165, 'requests_refused', 1799913982974, 'cleared', 'emails from the app store (sender_not_allowed)', 0, 0, 0, 1, 0, 0);
INSERT INTO outbox_ended_alarms VALUES (1799914481241, 'queue_stuck', 1799914480984, 'cleared', NULL, 0, 0, 2, 0, 0, 0);
INSERT INTO outbox_ended_alarms VALUES (1799916104652, 'sender_refused', 1799914662008, 'dismissed', 'notice (domain_not_verified)', 0, 0, 0, 1, 0, 0);
INSERT INTO outbox_ended_alarms VALUES (1799919706892, 'recipient_limit', 1799913991057, 'cleared', 'report_test', 0, 0, 0, 0, 0, 0);

-- sqlite_sequence: name, seq
INSERT INTO sqlite_sequence VALUES ('events', 437);
INSERT INTO sqlite_sequence VALUES ('suppression_history', 8);
INSERT INTO sqlite_sequence VALUES ('outbox', 162);
INSERT INTO sqlite_sequence VALUES ('operator_log', 37);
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
