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
  CONSTRAINT members_have_a_place CHECK ((request_position IS NULL) = (request_id IS NULL)), goes_alone INTEGER NOT NULL DEFAULT 0 CHECK (goes_alone IN (0, 1)), called_off_at INTEGER, claims_before INTEGER NOT NULL DEFAULT 0, kept_until INTEGER NOT NULL DEFAULT 0,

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
, replay_batch TEXT) STRICT;
CREATE TABLE suppressions (
  recipient_hash TEXT NOT NULL,
  -- '*' for every family.
  family TEXT NOT NULL,
  reason TEXT NOT NULL,
  until INTEGER,
  lifted_at INTEGER,
  created_at INTEGER NOT NULL, fact_at INTEGER, news_at INTEGER, outbox_id TEXT,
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
  processed_at INTEGER,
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
  body TEXT NOT NULL,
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

-- schema_migrations: version, name, sha256, serves_from, applied_at
INSERT INTO schema_migrations VALUES (1, '0001_outbox', 'a530ef61710f1c9ef7e415d926735e3ea533d5f51e770d5f71a754f98ced5467', 1, 1798237366353);
INSERT INTO schema_migrations VALUES (2, '0002_hearing_back', 'ead6fd3bb5bc81424fafaad4c67b7a60297a8e7abe3d5c3821887c8766254491', 1, 1798237366353);
INSERT INTO schema_migrations VALUES (3, '0003_time_and_identity', '5addb77ae807fe60030c8a76a31c936b0410a2658089e08da9b6fdb5d637caee', 1, 1798237366353);
INSERT INTO schema_migrations VALUES (4, '0004_flows', '3d03b8377341ab5a222e184a7f8f4b83a93f6f7f9a41e8a303aad2d7c1332e84', 1, 1798237366353);
INSERT INTO schema_migrations VALUES (5, '0005_operate', '64463ef7d4fef757f1ce8bdaf81f8972475d5e00dd79d55f2af8c8053b36e938', 1, 1798237366353);
INSERT INTO schema_migrations VALUES (6, '0006_look_for', '210cf8cdebd80f396446525603d006642392967f39ba77afa6db6004875a2aca', 1, 1798237366353);
INSERT INTO schema_migrations VALUES (7, '0007_requests', '91ec0edbdb04ad6a44d3118d0748f88414edaf1439b35e475449af67f3624ed8', 7, 1798237366353);

-- outbox: seq, id, family, template, template_version, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id, recipient_hash, idempotency_key, status, cause, dead_class, delivery, claim_token, claim_expires_at, claim_count, suspect, lone_claim, lone_deaths, attempt_count, publish_count, relay_at, next_attempt_at, not_before, not_after, doubts, window_anchor_at, letter_bytes, request_sha256, request_bytes, provider, provider_scope, provider_message_id, last_error, created_at, updated_at, settled_at, pruned_at, delivery_at, delivery_rank, delivery_detail, resend_of, resolved_at, look_up_at, look_ups, letter_gone, priority, bulk, domain_hash, send_id, replay_batch, request_id, request_position, goes_alone, called_off_at, claims_before, kept_until
INSERT INTO outbox VALUES (1, 'ntc_dcqq807r256kqbs7rmg79x1a', 'notice', NULL, NULL, 0, 0, '97f9d0f17f2e978897312a7ed9634387003210b8fe87b1b157d57c804f51278f', 1, 'k1', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1798272000828, 123, '25d15393666115f03fbe3e00f6f9a840a72bcb95824cf016bd0c09d3c1670f44', 325, 'resend', 'main', '89e6d7b6-e14b-4c05-a108-f0f34581196b', NULL, 1798272000629, 1799049601966, 1798272000877, 1798963200736, 1799100005931, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (2, 'ntc_dcx0004e6527ny4pca9dwmsq', 'notice', NULL, NULL, 0, 0, 'bce4efaefd6c7625e1310a56dc3435030f71837c6e7658d16c4cd7d3cec880d6', 1, 'k1', '60b5c00f7d9b3ef189e9b98d3936dd1319e5a93b71bde6e37986af26695eb420', 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 'unknown', 'provider_window_closed', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1798963200993, 109, '1d28d6cd7cf6e88d28eb7385f833f27b1cf61381ce7b028219d855bfd0b76a91', 311, 'resend', 'main', NULL, 'provider_window_closed', 1798963200833, 1799049601659, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (3, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'notice', NULL, NULL, 0, 0, '43cd5d694be9706a8c19d417a8ab54ec1e6d10dc796b6d245d86a591d8562ba3', 1, 'k1', '948c4967e464bd6aea3d84c1a7d5d79d1b06825ec6f6fe6dcc4b2f3afd2fedb1', 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 'sent', 'verdict_sent', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1798963200993, 129, 'd4585bcee616a4dd7504917c21b8866dc8bb0082083de0fc338231af6f091a02', 331, 'resend', 'main', 'a66cbe9b-6fd0-4684-956a-4468934d87bb', NULL, 1798963200868, 1799049601992, 1799049601992, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (4, 'ntc_dcx0000w017zk67a8qarvk6w', 'notice', NULL, NULL, 0, 0, 'a0dfd36baa1f84001376ca9dc4afd008c2251c633c369378385fcd399a4cfcc4', 1, 'k1', '8a0b66fe631446237492bb7714f433bb8710fe4331fa8b1ed73a9a716dada763', 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 'failed', 'verdict_not_sent', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 0, 1798963200993, 137, 'eeae4b420a2106a35b8ecbb3802cb820c4d006660bca3bf01183088608b00594', 339, 'resend', 'main', NULL, 'verdict_not_sent', 1798963200892, 1799049602008, 1799049602008, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (5, 'ntc_dcx00061592n65nsf4jz6f5c', 'notice', NULL, NULL, 0, 0, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 'unknown', 'sent_again', NULL, NULL, NULL, NULL, 6, 0, 0, 0, 5, 6, NULL, NULL, NULL, NULL, 5, 1798963200993, 141, '284538c1fadbfb5d35f33076d1b300770f39770705b92c9fa9869af0af2884fa', 343, 'resend', 'main', NULL, 'provider_window_closed', 1798963200918, 1799049602021, NULL, NULL, NULL, NULL, NULL, NULL, 1799049602021, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (6, 'rpx_dcx0004t0dgq5v3dt32ghght', 'report_test', NULL, NULL, 0, 0, '54e735c93a4205381a9cbf2e6d47cd53947a25ab728cf7b25f3e00302352b1e3', 1, 'k1', 'c4beec390f6ce23db4914721055dce697227b4fc5e06d7d5248d72fe793b0bec', 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 'dead_letter', 'security_error', 'recipient', NULL, NULL, NULL, 5, 0, 0, 0, 5, 5, NULL, NULL, NULL, NULL, 0, 1798963200993, 241, 'c6b88d880fefcf2b46395c607766ecf5391808b2493be6a2f527e9cb1258042c', 445, 'resend', 'main', NULL, 'security_error', 1798963200936, 1798992005901, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (7, 'rpt_dcxn304em69z54yd09ajt490', 'report', NULL, NULL, 0, 0, '5a9fef0d7ad76438dd5efed8e198095001c5aef373bddf3dd5c2829e700a0b47', 1, 'k2', '3144ba13184c3aa5624ed3507089bfaa4bee006feef5875a09b3b0a00e1799d8', 'sealpost-88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947-0', 'shadowed', 'shadow_mode', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 229, NULL, NULL, NULL, NULL, NULL, NULL, 1799049600679, 1799049600679, 1799049600679, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (8, 'ntc_dcxn30p88e5xr67bjbym8phy', 'notice', NULL, NULL, 0, 1, 'ea7b8997b3887f673d53dfec800c69bbebfcfc2953122684e9551865050650d3', 1, 'k1', '2fa50173b70eeef67c2351b051f4f0d24cce9ab404a8a9e3ab4b27829a95fc20', 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049602161, 141, 'a034ccd14f426b44f5a3f93929e4fac02e3013a17c1c0eb4ed7b12cb92931214', 343, 'resend', 'main', '36c065fe-a6d8-4b84-89c1-d34a039810f8', NULL, 1799049602021, 1799049602185, 1799049602185, NULL, NULL, NULL, NULL, 'ntc_dcx00061592n65nsf4jz6f5c', NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (9, 'ntc_dcxn30p5cb310pedsd7st5ct', 'notice', NULL, NULL, 0, 0, 'd46c06958e36402b5d9c9e8805d45b2ddfcbafa9e023a24f0f32e416997dc767', 1, 'k2', '9f520f495c1c1e97ade7f3dab340faf9b48a528b0d59667d2f15e7857d827c93', 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049602456, 103, 'cbe6dedf9a97096b436340f68b7da2e2b83333563f52fe2abae4e9c58772489b', 305, 'resend', 'main', '0adcc5f5-2f9f-48d5-b16e-539599c79fb3', NULL, 1799049602310, 1799049603495, 1799049603495, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (10, 'ntc_dcxn30p3289qzg28ra47xxs7', 'notice', NULL, NULL, 0, 0, '1469386818d63f383efda5499f16ee7a5d4c86d8a77978da78479cbb869b80c4', 1, 'k2', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 'sent', 'accepted', NULL, 'scheduled', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049602456, 123, 'eb459f677d6ff00636a7626e9e4846a9fbee64987ca754574f6e4dd28f6b0ffc', 325, 'resend', 'main', 'c90f9dd3-1c86-4651-8bfa-7be1769b9536', NULL, 1799049602329, 1799049603667, 1799049603495, NULL, 1799049603663, 0, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (11, 'ntc_dcxn30gxn9e031hxpxeq2k1d', 'notice', NULL, NULL, 0, 0, 'ab62562cc6f8b36d94929511826210c3402a699be2af182abafdd82a4c081419', 1, 'k2', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 'sent', 'accepted', NULL, 'sent', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049602456, 113, '1486e39c9bb1bd5c96b771b90ea5a854aaee389427d27e276792a3b075411eb4', 315, 'resend', 'main', '03cd7e35-5813-44da-8597-13b037363550', NULL, 1799049602343, 1799049603711, 1799049603495, NULL, 1799049603708, 1, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (12, 'ntc_dcxn30m38xve0fh860xznw7g', 'notice', NULL, NULL, 0, 0, 'a159584c4ef4168b3c19fa4f20912013ab9602ba14e9abf06e1a577732416688', 1, 'k2', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 'sent', 'accepted', NULL, 'delayed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049602456, 119, '5d46f9cf58641d8e638de66684b7dd2e17db419eee1dedff15df40ec2450e951', 321, 'resend', 'main', 'f4cd0f0c-9733-4fe2-b70e-7ab0a43b4b8d', NULL, 1799049602359, 1799049603761, 1799049603495, NULL, 1799049603758, 2, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (13, 'ntc_dcxn30j23sb298m66szk3bc5', 'notice', NULL, NULL, 0, 0, 'd7364433b83c517bc23e65f1c833b58a76fdd8c0e526a79d1bb8057635c54d8e', 1, 'k2', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 'sent', 'accepted', NULL, 'delivered', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049602456, 123, '4cffa465be1eff239b3a5c6c6af98abf75f63da773d6b4efe392e69040965b29', 325, 'resend', 'main', '69d94d67-10e3-4dbd-b088-8ec9dbbc809d', NULL, 1799049602379, 1799049603809, 1799049603495, NULL, 1799049603807, 3, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (14, 'ntc_dcxn30n5mywqv0fvqj5hj6e0', 'notice', NULL, NULL, 0, 0, '84eeb35cb7ee6eaa00aa5fd3c42e08cb4fb64735fcbaa9e25dc1364828bc683f', 1, 'k2', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 'sent', 'accepted', NULL, 'failed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049602456, 117, '3b03c8a1deed377c1dfb504816fd6fce2d5c6c60445e7ba966a332759c2a0565', 319, 'resend', 'main', '0c0a88aa-eddd-42ba-811d-ac381a54ef3b', NULL, 1799049602405, 1799049603850, 1799049603495, NULL, 1799049603846, 4, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (15, 'ntc_dcxn30n7p9xewsw13v99pf40', 'notice', NULL, NULL, 0, 0, 'b1841ab78cf06a5dfa523e59ea3db216368a57e59523126e2d3841d505dfe963', 1, 'k2', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 'sent', 'accepted', NULL, 'suppressed', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049603647, 125, '68dbdb5c2a2b1162852630c8c6e2ac34bf9e4937d65a0f3f9916aa3066331bf8', 327, 'resend', 'main', 'cfc2bf05-1ae7-4bc5-9297-989580103b41', NULL, 1799049602427, 1799049604230, 1799049604089, NULL, 1799049604227, 5, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (16, 'ntc_dcxn30k6a66750dx9wnn9va9', 'notice', NULL, NULL, 0, 0, 'ed52d25def269b909dc2d38108518c97976250903c59daee480f63f686d03652', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 'sent', 'accepted', NULL, 'bounced', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049603647, 119, 'a40a0354cc9fc8cc64ef47105e0180fd8d03674804aacb6f648c2970c2cabd89', 321, 'resend', 'main', 'd86f2532-3f29-45ae-a2a9-7a64be4f086a', NULL, 1799049602449, 1799049604314, 1799049604089, NULL, 1799049604310, 6, 'permanent', NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (17, 'ntc_dcxn30m9a9ww0ak41hs5pjab', 'notice', NULL, NULL, 0, 0, '0ed67fb435cff8d8e02745e9a265204f12c4ef89b1346c0cc5090efaffa885fe', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 'sent', 'accepted', NULL, 'complained', NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049603647, 125, 'bd84136d02e84f1b86924a27348f8138eae1105f166a20bb3a83d05798fa3668', 327, 'resend', 'main', '25affdfe-80ac-4d57-9267-8950d254de9c', NULL, 1799049602470, 1799049604367, 1799049604089, NULL, 1799049604361, 7, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (18, 'ntc_dcxn311f30rcxj4jh99yf22d', 'notice', NULL, NULL, 0, 0, '8fac583c00f0653a65a4cfbeb9c55e4e0fa447e360adccc1de48e9ee0b37ca64', 1, 'k2', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 'sealpost-a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 117, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799049604393, 1799049604516, 1799049604516, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (19, 'ntc_dcxn311q4gedjqgnjhc0dxxz', 'notice', NULL, NULL, 0, 0, '56436a858f5d4bf81963ac42aa179a7308758950de59aa85df6a830b48fb0f45', 1, 'k2', '717b226947327217d78859f83f0428908b679c5ef034367154232a8691c2cec7', 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 'failed', 'validation_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049604713, 107, '53dd1596af031a2221fb1e0b6b5335227e0ad631f2246a80678893b308d90251', 309, 'resend', 'main', NULL, 'validation_error', 1799049604588, 1799049604740, 1799049604740, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (20, 'ntc_dcxn315pf1hj5q1q4vrjkzxw', 'notice', NULL, NULL, 0, 0, 'f171d3cb8bb3a390fdfc03dcdc9fe234db99a617159094313e8d5a42c9214a96', 1, 'k2', '31681278b47ec728cbc8f735c89836b21028bfa8c2f6fba1d266c34de8c934ad', 'sealpost-f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e-0', 'expired', 'window_missed', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, 1799046004847, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799049604849, 1799049604849, 1799049604849, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (21, 'ntc_dcxn316fygrgk8wvm4ypc9gp', 'notice', NULL, NULL, 0, 0, '86c219beb5fa0a2a9ac3d7eb305ddf0639156d45f6bf14730d668a2c415f1844', 1, 'k2', '33d4e9ca062131df3aa7e5a421717d5d3f456f7acd5b2c9c69b3e168aafd182f', 'sealpost-2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8-0', 'canceled', 'canceled_by_producer', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, 1799136004865, NULL, 0, NULL, 111, NULL, NULL, NULL, NULL, NULL, NULL, 1799049604871, 1799049604884, 1799049604884, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (22, 'ntc_dcxn3104vpd1smdzvykjymmy', 'notice', NULL, NULL, 0, 0, '', 0, 'k2', '72efe52a8f4b9607300f37b67890309f9ea9b06c0909805dc4f5d4559afb5d75', 'sealpost-165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce-0', 'external', 'backfilled', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, NULL, NULL, NULL, NULL, 0, NULL, 1, NULL, NULL, NULL, NULL, NULL, NULL, 1799049604889, 1799049604889, 1799049604889, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'old-system', NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (23, 'ntc_dcxn312j74mh9xrsqzrv3rxw', 'notice', NULL, NULL, 0, 0, '191e250b76e8073b180efb7784754ab517e1f2a12113a61810bba4921870e944', 1, 'k2', 'fe1d186a523ac1c808660a33398a861cf2149e2c06c373145de5b55fbca44d4f', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049965073, 111, '8ba2d316dc1a2dc30fedcd32163d388841639bd3a00c3ca230caf52e51ff1fb8', 313, 'resend', 'main', '28359f77-a21f-4f6c-84d5-8d247e06afda', NULL, 1799049604901, 1799049965099, 1799049965099, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, 'backlog', 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0', 0, 0, NULL, 0, 1799049964956);
INSERT INTO outbox VALUES (24, 'ntc_dcxn314er5x469vxzhdp1r3z', 'notice', NULL, NULL, 0, 0, '4bfd75eb17c5bdd4e02d06bc5eb8359a58a3727eb441886267857722220787ac', 1, 'k2', '48fe98f20b2261184e9d62d89a121b82ffc2f058a9207bdcdd51d81290743b13', 'sealpost-882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2-0', 'dead_letter', 'letter_unreadable', 'pipeline', NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, 1799049664920, NULL, 0, NULL, 121, NULL, NULL, NULL, NULL, NULL, 'letter_unreadable', 1799049604920, 1799049965073, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (25, 'ntc_dcxn5vbzwzjqc5de6h46dn1f', 'notice', NULL, NULL, 0, 0, 'fe49565e652603c74fbd7ea5c0f7da5f3424396e85c5d92417f692ae7e6568ee', 1, 'k2', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049965262, 113, '10fba0d336524057fb0f9d335f9c4cd53c20e63e633f69b84562c7456e7cf3ad', 315, 'resend', 'main', '30bebff8-3b5a-4aa8-a821-913c966d2927', NULL, 1799049965141, 1799049965291, 1799049965291, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (26, 'rpt_dcxn5v9kbaq2rhc4z1mj67bm', 'report', NULL, NULL, 0, 0, 'eeb8ac8036c95ac2bbbef0210b9b45e5f4eae111ae6761e4181c87b84afccfb0', 1, 'k2', 'a110d5ce281dab49e1ed9f0161d5ccfdfc47b07438c200fad471432d2af7ccf5', 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049965531, 233, '10563b0d284c352d2e0c46f3d6946bf9207ba13f867722495d6662e4f7e55f0e', 346, 'cloudflare', 'main', 'ec575bd6-ae40-4b33-b5d6-fb5ffb0cf643', NULL, 1799049965412, 1799049965551, 1799049965551, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (27, 'rpt_dcxn5veyxg7wtpss6tgrs12v', 'report', NULL, NULL, 0, 0, 'c55eab58a04068e71278bfcecc919e2b214fc48bbce0bcd9da81dfa344ccc7ff', 1, 'k2', '28f29a8ea6f3f87193de2ac420b793e6e0b03810e98e566c3418097b0bd774f3', 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 'unknown', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 1, 1799049965813, 239, '1c5ab9ebeccd282f9c0fdb2306fd9e5e0853771f888487c7b8a69384e499a971', 352, 'cloudflare', 'main', NULL, 'disconnected', 1799049965681, 1799049965836, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (28, 'drv_dcxn5vdka20n680r0tbdyf23', 'demo_request_visitor', 'demo_request_visitor', '67d120ad739e0983', 0, 0, 'b635b78e7e496d9c61a47325cf4975bbbb1e9b0265198ccdb23a9aae4d89c001', 1, 'k2', 'a83f75ceb65b5822e9f5b04febcb402d2a088187e44c58956cba519e00f9a074', 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049966084, 116, '371f0b561e043089e84660237640dbc279559bff886645852829402ae558352b', 2437, 'resend', 'main', '9eadea4a-3c3f-416b-ae50-d7163776bb69', NULL, 1799049965943, 1799049966705, 1799049966705, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 1, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (29, 'drt_dcxn5vfybpg1t8y5me2cydq4', 'demo_request_team', 'demo_request_team', NULL, 0, 0, 'ba60daaf94cefd967f8523d2ef291231d6a08037d70ab0c9cf54f501b1ef2a00', 1, 'k2', '0cf2ca4a493c46bcefc13d187be62ac9b834fd99f7732e07c65c04b966bb7a39', 'sealpost-ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005-0', 'retry', 'held', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799057168826, 1799057168826, NULL, NULL, 0, NULL, 274, NULL, NULL, NULL, NULL, NULL, NULL, 1799049965943, 1799053568826, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799053568716);
INSERT INTO outbox VALUES (30, 'plg_dcxn5v9g03s2fj58t1kxg919', 'pledge_receipt', 'pledge_receipt', '490f44272ee5f3e1', 0, 0, 'cde3be2aa18313ddccb0ddf5ec097aab08e87661f74cdd9fbb1237a6a7de113d', 1, 'k2', '14dbec867eeed211c4c7d13c5a2f933b5c61702f1b7a36dba8979c29d2c8ec02', 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049966084, 207, '13f35970dd9a3ed679b70ec2dccedba4e47127c1e3731f0a44cc6edb0504ce77', 3569, 'resend', 'main', 'b0185d42-1185-49de-9607-caec04295881', NULL, 1799049965975, 1799049966705, 1799049966705, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (31, 'dec_dcxn5vjn92fws76g3rdgz6nf', 'application_decision', 'application_decision', 'bf87445927fd8e79', 0, 0, '6d843e15c7b7cdc8d863580fba997701257ef885478b07d7134c75181fb8ea46', 1, 'k2', 'a13c4e64bb61edef04f0cb62e4ed0a7608c46b752a9dd0e07725503165c43ac6', 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049966084, 155, 'ff8199ec8dc16d708b7db84e0671c52b531ffe0cdd8451b2172aa7c9b8c57789', 2265, 'resend', 'main', 'ac3d36d5-7743-4bcf-8127-cb22c3c38dc8', NULL, 1799049966035, 1799049966705, 1799049966705, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (32, 'inv_dcxn5vms09tyxk748p9ksyda', 'invitation', 'invitation', '8938c78a186c8520', 0, 0, '90308edbcfe339f6345c0787197e2029e51db3885d08ad81e7cfcf5c3b9ee53e', 1, 'k2', '7fc93a3f690ec130c89c2aaf803fdf96359ab7e73d2e46c2166b6d65ee3bd4ec', 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049966084, 217, '248841919b8d7df552ddb62a108f8eb60e340d069e9d23e3710565120bdedf44', 2875, 'resend', 'main', '9dbfc80f-f462-4621-93f1-b85f0cce3ebc', NULL, 1799049966050, 1799049966705, 1799049966705, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (33, 'ntc_dcxn5vg49m4ey500mr3tsqhn', 'notice', NULL, NULL, 0, 0, 'dab144a1ad30333476f0edd942da7f1dfa4a5898b159f932ec73816e0f4deebd', 1, 'k2', '7c1a6bd1f7131654506bafc264bd1b3fa884334d4ac46a4e9d3b0bb7cb25f920', 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049966921, 123, '8112dcba7b70840ef103418824e8e1aa0dd42529f7083ba9cca898f0fe68de74', 325, 'resend', 'main', 'e0e342f2-5334-4040-a4c3-aa0865b2e91f', NULL, 1799049966802, 1799049966942, 1799049966942, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (34, 'ntc_dcxn5vx9ry81vvq9v7m0gj76', 'notice', NULL, NULL, 0, 0, 'bc2582c8bd8dcce6d15f75e9839661386bb4236e400818f4271f5e08e7bd0c26', 1, 'k2', 'd1a62f1ff9bcc304fe05259b0cdf4d2b77c55a0dc5a7f5f164c207c62f77f949', 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049967314, 121, '109a815860d59d0e69a2a57f5a7eca75853105cab192df1f5f004771c91dbedf', 323, 'resend', 'main', '384f8c24-8f27-4555-8c8b-aa19c188b697', NULL, 1799049967178, 1799049967328, 1799049967328, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (35, 'cmp_dcxn5vs6h8qqza3gsy1wgdyq', 'campaign', NULL, NULL, 0, 0, '80417afbfe840726fface1972407408cabc47585a63d11408da71ed1980e2191', 1, 'k2', 'bccb60edd1240771a9af8f7b5607c5c95d312202b2151552d2ceb6bbf6a682f0', 'sealpost-a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049967634, 101, '07c3c2ae63dfc7bc942534be01a5693c90ad2a356e5e4c7d11eb040d0f13967f', 471, 'resend', 'main', '51604edd-f8c4-495f-8f15-834d6b1b6ab5', NULL, 1799049967421, 1799049968075, 1799049968075, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_cn45hpqaagcmy73kfth5ymrpf0', 0, 0, NULL, 0, 1799049967519);
INSERT INTO outbox VALUES (36, 'cmp_dcxn5vsw8857a6he1n8qzg8m', 'campaign', NULL, NULL, 0, 0, 'b1b9d5d375ec20939296dac05728ae68decd331960af7e4280b2d563a42ae6fe', 1, 'k2', '46953b8016d2178adc0c5d51a07b1895c5b09b8372891809e784d828c0761560', 'sealpost-b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049967634, 103, '07c3c2ae63dfc7bc942534be01a5693c90ad2a356e5e4c7d11eb040d0f13967f', 473, 'resend', 'main', '00000001-f8c4-495f-8f15-834d6b1b6ab5', NULL, 1799049967421, 1799049968075, 1799049968075, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_cn45hpqaagcmy73kfth5ymrpf0', 1, 0, NULL, 0, 1799049967519);
INSERT INTO outbox VALUES (37, 'ann_dcxn5vrjgdcxhs2cm8wc9w80', 'announcement', NULL, NULL, 0, 0, 'f539042e5100284449693a3fdf69239dc4c896aec3397b074223e03a7462d486', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, NULL, NULL, 0, 1799049967634, 113, '21654914e9a56921786f2f4d3785cc8297ac7ddb3295a17cd9661487dc538a93', 483, 'resend', 'main', '4a62cf32-79a4-4ee2-ac78-a89af021bbca', NULL, 1799049967479, 1799049968075, 1799049968075, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0', 0, 0, NULL, 0, 1799049967519);
INSERT INTO outbox VALUES (38, 'rnw_dcxn5vrzmpxbv63h5g46fzmg', 'renewal_notice', 'renewal_notice', '44aaca10dcb93413', 0, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 'sent', 'accepted', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, NULL, NULL, 1799006767417, 1799179567417, 0, 1799049967634, 250, '43af3db4236e686b384a1528c7b6a6e98de1004a6eb23127b9b15e3fc643a63e', 4075, 'resend', 'main', '85842470-c250-434c-a767-aecf86cb3528', NULL, 1799049967496, 1799049968075, 1799049968075, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0', 0, 0, NULL, 0, 1799049967519);
INSERT INTO outbox VALUES (39, 'ann_dcxn5w2hdq2wp563zm8hk950', 'announcement', NULL, NULL, 0, 0, '588dc3e22d49e7cb86b67fdde5253552e133fc642df9069e102370e0f5cfd4eb', 1, 'k2', 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'sealpost-528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade-0', 'suppressed', 'recipient_suppressed', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, NULL, NULL, NULL, NULL, 0, NULL, 116, NULL, NULL, NULL, NULL, NULL, 'recipient_suppressed', 1799049968321, 1799049968448, 1799049968448, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 1799049968336);
INSERT INTO outbox VALUES (40, 'inv_dcxn5w3z8p14w5exf5529w0v', 'invitation', 'invitation', NULL, 0, 0, 'd4fa9a123590d112922ad660975a0ac37c4c42bad6d6f7a815d498cdb4b0eb2d', 1, 'k2', '1fe46e57cddb3f59caffe94178b5879cadbf22da1a13b699897ca7a72b4844a6', 'sealpost-6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799067968498, 1799067968498, NULL, NULL, 0, NULL, 226, NULL, NULL, NULL, NULL, NULL, NULL, 1799049968513, 1799049968641, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 2, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (41, 'ntc_dcxn5w5049es63yc4pg89z8v', 'notice', NULL, NULL, 0, 0, '261a98606a2ffb533d3aaf959ecfef08ce7f234ab2a4731f325167c139c16dfe', 1, 'k2', '9c057fa722e8a720888c22e1abc6c4f4ac0b103051aca9f3b76ac58f25667efc', 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 'processing', 'claimed', NULL, NULL, 'clm_cyhx2w7p44nqpca7axgce6psb8', 1799053868817, 1, 0, 0, 0, 0, 2, 1799053870817, NULL, NULL, NULL, 1, 1799053568826, 119, 'f40977d4e57ff17826d3826f230cf87496668fc55c59848305f747bffe2eecbc', 321, 'resend', 'main', NULL, NULL, 1799049968665, 1799053568826, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (42, 'cmp_dcxn5w0h8tp2mer86fbm4hxm', 'campaign', NULL, NULL, 0, 0, 'b9ce4af796331034fbbcbdd729119861e80bf27bcbf3dcbdd0134ccf373b1e3e', 1, 'k2', 'd563bf7ef25a4396a28dbecdfed7b56dd26ea0394f18c2c16e1114b575d9baea', 'sealpost-8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526-0', 'processing', 'claimed', NULL, NULL, 'clm_cyhx2w7p44nqpca7axgce6psb8', 1799053868817, 1, 0, 0, 0, 0, 1, 1799053870817, NULL, NULL, NULL, 1, 1799053568826, 99, '0e31b25d3ec8b5b8382f19d3f97bce6b72555756cfef5cab5de0f2aba68720b3', 469, 'resend', 'main', NULL, NULL, 1799049968684, 1799053568826, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_scza1c3zb02vk0p0ysshy5ym9c', 0, 0, NULL, 0, 1799053568716);
INSERT INTO outbox VALUES (43, 'cmp_dcxn5w1fn1zbp57tgh5d34f7', 'campaign', NULL, NULL, 0, 0, '88451749bd33ce136e7d32a38415000304409d4286a88acbfb7fa49c85184126', 1, 'k2', '01e69025672d0a0e8045cf66c652f9528fab885274edb5134d16122dea052214', 'sealpost-23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84-0', 'processing', 'claimed', NULL, NULL, 'clm_cyhx2w7p44nqpca7axgce6psb8', 1799053868817, 1, 0, 0, 0, 0, 1, 1799053870817, NULL, NULL, NULL, 1, 1799053568826, 101, '0e31b25d3ec8b5b8382f19d3f97bce6b72555756cfef5cab5de0f2aba68720b3', 471, 'resend', 'main', NULL, NULL, 1799049968684, 1799053568826, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 9, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'bat_scza1c3zb02vk0p0ysshy5ym9c', 1, 0, NULL, 0, 1799053568716);
INSERT INTO outbox VALUES (44, 'ntc_dcxp20cqgcg609aqvy2kg1kz', 'notice', NULL, NULL, 0, 0, 'c38a7ef6e7c82389685dda72fc1a3ee70a94ea5656df24c68599f09be6713c2e', 1, 'k2', '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 'retry', 'disconnected', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799053906769, 1799053906769, NULL, NULL, 1, 1799053569788, 117, 'd501ac42e18246e14eb37ee9d0937de6f88269887f983c4b744ebae5dd32e0c3', 319, 'resend', 'main', NULL, 'disconnected', 1799053569616, 1799053570005, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (45, 'ntc_dcxp20a58qvds7m8ctpw748t', 'notice', NULL, NULL, 0, 0, 'a26ac509c4cb755856777426cdb112bc82aa13d41e371ab81c4ff531ecb06354', 1, 'k2', '1e2898bf193e5b395e2a2e27875bcdb9598fdfb70eaf892d352ffd43a9555eca', 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 'retry', 'security_error', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 1, 1, 1799053976868, 1799053976868, NULL, NULL, 0, 1799053569788, 105, 'eb10e38e836f1ec11d3f13dbcdba59c6fd746ef7a337e6525788013cde11acf0', 307, 'resend', 'main', NULL, 'security_error', 1799053569682, 1799053570005, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (46, 'rpt_dcxp20n9cnbqvn76vxprbsxf', 'report', NULL, NULL, 0, 0, 'd55cb8f9cb7843177a317d0c83044944c6bb68fc01866619f90e5989c164e77d', 1, 'k2', 'bbbe3af5411b81ee8c215c198fa0bc596d49671a8eb1b7d60cefb154b71cd339', 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 'retry', 'paused', NULL, NULL, NULL, NULL, 1, 0, 0, 0, 0, 1, 1799054006831, 1799054006831, NULL, NULL, 0, NULL, 237, '91aeab806158ad573bc569b4802444e934b2d3d666d0cc35a0e860ecb0b9dd31', 350, 'cloudflare', 'main', NULL, 'domain_not_verified', 1799053570065, 1799053570220, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 0, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (47, 'ntc_dcxp4tktamj82d2f7n3bey3r', 'notice', NULL, NULL, 0, 0, '0f300e237a32f008c10fc015b1f9a591626c0f4a05a8fd4d62860086eba97767', 1, 'k2', '5c596361fc6cfe0ad8c0bd1f5f60fe59adefff64083e584e25d8d71e5b2c40f9', 'sealpost-d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799053960372, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799053930372, 1799053930372, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (48, 'ntc_dcxp4tjwskq9h83jzpn54dt2', 'notice', NULL, NULL, 0, 0, '34ce402be6fede12dcffdf4e947ba35d39df1fc28a2696b318a5b9e884ec4126', 1, 'k2', '2b3755d85f318c1ebe822e523d68f454fcad32aadf5a4c734599c0dffe5ecc34', 'sealpost-08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799140330383, NULL, 1799140330383, NULL, 0, NULL, 129, NULL, NULL, NULL, NULL, NULL, NULL, 1799053930385, 1799053930385, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', '75e9500562fe21e7c7dd8aabe3d09821375f4a7afbf5e642817406df70f2552c', NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (49, 'ann_dcxp4tk3nwzh6h1w8qn3kh5s', 'announcement', NULL, NULL, 0, 0, '8eeb3f33bb6e912d5e84b5c5d9b832846e60156df544066ba4b2f78f5d65d32e', 1, 'k2', '8885c6c9e30582c3915779fa045c90c70255779ac030a809de55e69cf6272f2d', 'sealpost-dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799053930397, NULL, NULL, NULL, 0, NULL, 137, NULL, NULL, NULL, NULL, NULL, NULL, 1799053930397, 1799053930397, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 8, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (50, 'rpx_dcxp4tj1qqb6tg916ytp5c74', 'report_test', NULL, NULL, 0, 0, '401c00d7b2722f688384b1ca8be3a65d5423d0fe22b099d4b4f81a096ee4de19', 1, 'k2', '65fdcc8fd496e2e607436b82e221cf737fbf992fd0fd72905e9bc9a4cd750b04', 'sealpost-7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799053960409, NULL, NULL, NULL, 0, NULL, 259, NULL, NULL, NULL, NULL, NULL, NULL, 1799053930409, 1799053930409, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 3, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (51, 'rnw_dcxp4tj02a8md3ttfsxq94xy', 'renewal_notice', 'renewal_notice', NULL, 1, 0, '645d4af4d31575664fbfab6bb322bdcbe2a88ff768f23800a9891b44e4068877', 1, 'k2', 'd000af2dcc8db3c6395c4ca8272b550ebbc2a8051389e82d5fafdd345088d21c', 'sealpost-07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 0, 1799053930425, NULL, 1799006767417, 1799179567417, 0, NULL, 4731, NULL, NULL, NULL, NULL, NULL, NULL, 1799053930425, 1799053930425, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 4, 1, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (52, 'ntc_dcxp4tnp5jcr5b4spk506x4n', 'notice', NULL, NULL, 0, 0, 'a5556952de496759ad30e903e28f6e0b2ee115bf8507da85bdd0b30756b4f7fc', 1, 'k2', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 'sealpost-743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d-0', 'pending', 'recorded', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799053960437, NULL, NULL, NULL, 0, NULL, 131, NULL, NULL, NULL, NULL, NULL, NULL, 1799053930437, 1799053930437, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (53, 'ntc_dcxp4tqv770qwxt32ty42tmp', 'notice', NULL, NULL, 0, 0, '4d8850dc22a4a92de3d70b5c91eff85482786233ab66f12240bc2e704268e337', 1, 'k2', 'f7aafcbb295394d8915eea51703727e8d1c306b0bad5e058483ef43728908cfa', 'sealpost-190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d-0', 'processing', 'claimed', NULL, NULL, 'clm_tjka0hyxfanjgnr0gm521ep7xm', 1799054230575, 1, 0, 0, 0, 0, 1, 1799054232575, NULL, NULL, NULL, 0, NULL, 109, NULL, NULL, NULL, NULL, NULL, NULL, 1799053930459, 1799053930575, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);
INSERT INTO outbox VALUES (54, 'ntc_dcxp4tge0nvcpmg4017x2333', 'notice', NULL, NULL, 0, 0, 'f826986884406f928d25a0d45dac1f6a083614447fc9edaf1f0019d60658711c', 1, 'k2', '1ac7ad28ccc4f925080ada92905f260ca573516f87ea420214098f2f18f99a71', 'sealpost-7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444-0', 'enqueued', 'published', NULL, NULL, NULL, NULL, 0, 0, 0, 0, 0, 1, 1799054530616, NULL, NULL, NULL, 0, NULL, 113, NULL, NULL, NULL, NULL, NULL, NULL, 1799053930605, 1799053930616, NULL, NULL, NULL, NULL, NULL, NULL, NULL, NULL, 0, 0, 5, 0, 'aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', NULL, NULL, NULL, NULL, 0, NULL, 0, 0);

-- intent_keys: key, secret_id, outbox_id
INSERT INTO intent_keys VALUES ('0050df34d4d7d437b30dc9d3dcc7f0a5aab176a7d803e8aee96a5b31fb151d2c', 'k1', 'ntc_dcxn311q4gedjqgnjhc0dxxz');
INSERT INTO intent_keys VALUES ('01d8508f1bc1072debd8038cf9e76ff447c15b05508f29fd67eeb7e536bcd8bb', 'k1', 'ntc_dcxp20cqgcg609aqvy2kg1kz');
INSERT INTO intent_keys VALUES ('0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839', 'k2', 'ntc_dcxn30j23sb298m66szk3bc5');
INSERT INTO intent_keys VALUES ('07eaa80d0d05af6fff1a64d0fd29ff7722f01a6d378f5d43919cba0a02c189a7', 'k2', 'rnw_dcxp4tj02a8md3ttfsxq94xy');
INSERT INTO intent_keys VALUES ('0881aa7f8197065111da959575d8dba269d82e186704d41b4ba6e7c547459917', 'k1', 'ntc_dcxn3104vpd1smdzvykjymmy');
INSERT INTO intent_keys VALUES ('08d6b5fa3b341e2cb8ff12ef772c989a480d0b033aeaca2a623855d6a696b906', 'k2', 'ntc_dcxp4tjwskq9h83jzpn54dt2');
INSERT INTO intent_keys VALUES ('0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22', 'k2', 'ntc_dcxn30n7p9xewsw13v99pf40');
INSERT INTO intent_keys VALUES ('0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e', 'k2', 'ntc_dcxn30k6a66750dx9wnn9va9');
INSERT INTO intent_keys VALUES ('108c3738dbdbb9e249bda0e78066eafc8a19f864ad7e8c1456f4c0d387410cc8', 'k1', 'drv_dcxn5vdka20n680r0tbdyf23');
INSERT INTO intent_keys VALUES ('165d5a9352dcb401a95f0ef3b8cefa99fb1073287797cd5644f793c7d0bb95ce', 'k2', 'ntc_dcxn3104vpd1smdzvykjymmy');
INSERT INTO intent_keys VALUES ('190448678c0420de4c5afa4e57309d1abd8bc9adfd76f137afedf35ae24fc96d', 'k2', 'ntc_dcxp4tqv770qwxt32ty42tmp');
INSERT INTO intent_keys VALUES ('190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56', 'k2', 'ntc_dcxn311q4gedjqgnjhc0dxxz');
INSERT INTO intent_keys VALUES ('1a92a92119d2a9c9c8b6e4acaf4ca882131176e1099711290321805a5d6c9f93', 'k1', 'inv_dcxn5w3z8p14w5exf5529w0v');
INSERT INTO intent_keys VALUES ('1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe', 'k2', 'ntc_dcxn312j74mh9xrsqzrv3rxw');
INSERT INTO intent_keys VALUES ('230db8e3ef80213cf13ef2aa998211ed8cbbe52e69eb013ce5fa4f1d8b8efe0a', 'k1', 'ann_dcxn5w2hdq2wp563zm8hk950');
INSERT INTO intent_keys VALUES ('23478e1a2d31a59685644740f187e6904cf87b02d529d8535a919ef9033ffd84', 'k2', 'cmp_dcxn5w1fn1zbp57tgh5d34f7');
INSERT INTO intent_keys VALUES ('2456afe2462cc8d5585f5d3f8098d54c627629d62d604743f71eb2a382d281ba', 'k1', 'ntc_dcxn311f30rcxj4jh99yf22d');
INSERT INTO intent_keys VALUES ('263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12', 'k2', 'ntc_dcxp20a58qvds7m8ctpw748t');
INSERT INTO intent_keys VALUES ('2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b', 'k2', 'dec_dcxn5vjn92fws76g3rdgz6nf');
INSERT INTO intent_keys VALUES ('29fe3f99e9f674761db1f6a4e63777d8ce050ce9657522fabe863c150d9b9bf3', 'k1', 'ntc_dcxn5vg49m4ey500mr3tsqhn');
INSERT INTO intent_keys VALUES ('2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f', 'k1', 'ntc_dcx0000w017zk67a8qarvk6w');
INSERT INTO intent_keys VALUES ('2c53b13bf6504294e4f53669dbc370f5f7bd9e2b929ee829f48727f767c25da8', 'k2', 'ntc_dcxn316fygrgk8wvm4ypc9gp');
INSERT INTO intent_keys VALUES ('2d65001be747b65437db1bd62be44b4c0e1920506b1d33f7183eb3ca7bad91c3', 'k1', 'ntc_dcxp4tjwskq9h83jzpn54dt2');
INSERT INTO intent_keys VALUES ('2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06', 'k2', 'ntc_dcxn30m38xve0fh860xznw7g');
INSERT INTO intent_keys VALUES ('2de565a4dfdfc0b4c793b0e4951591e2ba6db98f628506c3ab1944247d5a8d6c', 'k1', 'rpt_dcxp20n9cnbqvn76vxprbsxf');
INSERT INTO intent_keys VALUES ('2f9b49d7dd320d9429debf334d85d08431784d03098c22fe00a7b86479ac9e7b', 'k1', 'plg_dcxn5v9g03s2fj58t1kxg919');
INSERT INTO intent_keys VALUES ('2fd218ae53c13457b89ed23ce4ec2d189b6ad3441485e1ec3f0378ae1ddd42ef', 'k1', 'rnw_dcxn5vrzmpxbv63h5g46fzmg');
INSERT INTO intent_keys VALUES ('30ed824bcb27572a2e87be94d676081b430f1b7778c74453d0badec3cd4e83d6', 'k1', 'rnw_dcxp4tj02a8md3ttfsxq94xy');
INSERT INTO intent_keys VALUES ('3127529d4143f6ab50dc16751e366cfcccc7a3f30ed56ee02d17105db50790d7', 'k1', 'ntc_dcxp4tnp5jcr5b4spk506x4n');
INSERT INTO intent_keys VALUES ('32e6238438c7e3eb0671ac7b8de16a8c5516a196276c8751dd20595bb8fba295', 'k1', 'cmp_dcxn5w0h8tp2mer86fbm4hxm');
INSERT INTO intent_keys VALUES ('384fe3319ebaa5329f71eb91f1c81566fa5638c09af3153232d40286a41bab29', 'k1', 'ntc_dcxn312j74mh9xrsqzrv3rxw');
INSERT INTO intent_keys VALUES ('408032fd2317503d3635032befd34da32fcde6531757de72c74fe692295b4bc7', 'k1', 'ntc_dcxn5w5049es63yc4pg89z8v');
INSERT INTO intent_keys VALUES ('4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7', 'k2', 'ntc_dcxp20cqgcg609aqvy2kg1kz');
INSERT INTO intent_keys VALUES ('4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e', 'k2', 'inv_dcxn5vms09tyxk748p9ksyda');
INSERT INTO intent_keys VALUES ('45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2', 'k2', 'ntc_dcxn30p3289qzg28ra47xxs7');
INSERT INTO intent_keys VALUES ('455bad5485d24afad74c47793fdebeb0290e5b098630344b557540118960b3d5', 'k1', 'ntc_dcxn5vbzwzjqc5de6h46dn1f');
INSERT INTO intent_keys VALUES ('4b63d8536d11f9966661b6ad8e0ccd34281993aaafa5f08a7daeaf25a0057c5a', 'k1', 'rpt_dcxn5veyxg7wtpss6tgrs12v');
INSERT INTO intent_keys VALUES ('4bd549430509d49a7e4e71bd92a706d4a91bc874b0b57855e81ddba97c3c67ff', 'k1', 'ntc_dcxp4tge0nvcpmg4017x2333');
INSERT INTO intent_keys VALUES ('528ba921b7267bb3ae5c9c76564e9df2e845bc9728d3ce83f133d59798b46ade', 'k2', 'ann_dcxn5w2hdq2wp563zm8hk950');
INSERT INTO intent_keys VALUES ('5359677b50cc39cb8b42322fa9407b5affbae6964ff8403f394d57f0cff23cf4', 'k1', 'ntc_dcxn30p3289qzg28ra47xxs7');
INSERT INTO intent_keys VALUES ('55146faf26e64c72a5da7663103cbe6c25b35ee17076d6c6524ab648d2162800', 'k1', 'ntc_dcxn316fygrgk8wvm4ypc9gp');
INSERT INTO intent_keys VALUES ('569bae4b9e9d61c6ad0128ad8a0a34d569aa2fe933f08f36b96a521c323621fd', 'k1', 'cmp_dcxn5vs6h8qqza3gsy1wgdyq');
INSERT INTO intent_keys VALUES ('58703e70ed1d857891f6f4e5e08fc4f7127251435502cdc484358aaec5f2b7a1', 'k2', 'ntc_dcx0007cr25btvsn4a3dcwfc');
INSERT INTO intent_keys VALUES ('5ba23a26316089bbc41d6887529eb5486367cb7b6bd76ad0bb33ad56b62a1e13', 'k1', 'ann_dcxn5vrjgdcxhs2cm8wc9w80');
INSERT INTO intent_keys VALUES ('651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2', 'k2', 'ntc_dcxn30gxn9e031hxpxeq2k1d');
INSERT INTO intent_keys VALUES ('68e270b5311f3f5a254843ed21dc59a6f7e444d3f7ab1eb95c4d5b7aade2c67c', 'k1', 'ntc_dcxn30m38xve0fh860xznw7g');
INSERT INTO intent_keys VALUES ('6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8', 'k2', 'ntc_dcxn30n5mywqv0fvqj5hj6e0');
INSERT INTO intent_keys VALUES ('6dfde026138b369e1ac4e6261972bbc25e9a260712b4b27d3b56c16d76b48c66', 'k2', 'inv_dcxn5w3z8p14w5exf5529w0v');
INSERT INTO intent_keys VALUES ('702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b', 'k1', 'ntc_dcx00061592n65nsf4jz6f5c');
INSERT INTO intent_keys VALUES ('740ec97a247981519adb058153c2c7851238c924333494f4a8af114d6607cd3a', 'k1', 'dec_dcxn5vjn92fws76g3rdgz6nf');
INSERT INTO intent_keys VALUES ('743706557eeee6b197516f0f1a366b306b3c17a604d2ea4f9c555577734f338d', 'k2', 'ntc_dcxp4tnp5jcr5b4spk506x4n');
INSERT INTO intent_keys VALUES ('7827306667928e9779a161d02504c8945b5a1ffbec9d06217225f6543345c9d9', 'k2', 'rpx_dcxp4tj1qqb6tg916ytp5c74');
INSERT INTO intent_keys VALUES ('7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29', 'k2', 'ntc_dcxn30m9a9ww0ak41hs5pjab');
INSERT INTO intent_keys VALUES ('7a0910306ee8119871f14559406ffd289aed216ec166b9e27f1c3965eb875444', 'k2', 'ntc_dcxp4tge0nvcpmg4017x2333');
INSERT INTO intent_keys VALUES ('806a52982e57c07b293d7a4502325c91e60f1519f12cd2f9fc3f349e193bfb01', 'k1', 'ntc_dcxp4tktamj82d2f7n3bey3r');
INSERT INTO intent_keys VALUES ('81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32', 'k1', 'ntc_dcx0007cr25btvsn4a3dcwfc');
INSERT INTO intent_keys VALUES ('8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c', 'k1', 'ntc_dcx0004e6527ny4pca9dwmsq');
INSERT INTO intent_keys VALUES ('86fb2aa603d1c2e6c1c51c05d8a67a6f6617d281d75df89c225bfcf33d308da2', 'k2', 'ntc_dcx00061592n65nsf4jz6f5c');
INSERT INTO intent_keys VALUES ('882759efe4458172bfb559ad5f9723b842772be6fe8dc9a1f7c6f521af7632a2', 'k2', 'ntc_dcxn314er5x469vxzhdp1r3z');
INSERT INTO intent_keys VALUES ('88658e1a9554c2ba98ba7b35ef934c7639ee3f0ddd814469868e6fb46401b947', 'k2', 'rpt_dcxn304em69z54yd09ajt490');
INSERT INTO intent_keys VALUES ('8adf88179098d196c1cb385ae3e0e4aa30545ce5249c338ab3191d9b73cf6924', 'k2', 'ntc_dcx0004e6527ny4pca9dwmsq');
INSERT INTO intent_keys VALUES ('8b899537e5bff0e5b99175546b25d2d8120d2f79ede1e82b617bdabca1c9efe4', 'k1', 'ntc_dcxn314er5x469vxzhdp1r3z');
INSERT INTO intent_keys VALUES ('8c7e0f781292b5117a369a5b4df9f4da8865cbcd3578e4c9518c8cb26bc0b526', 'k2', 'cmp_dcxn5w0h8tp2mer86fbm4hxm');
INSERT INTO intent_keys VALUES ('8f76a9b2d017dfaad375d661d27c75ce7cbddb5abe52afde2135b6f2116aa2c4', 'k1', 'ann_dcxp4tk3nwzh6h1w8qn3kh5s');
INSERT INTO intent_keys VALUES ('90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151', 'k2', 'rpt_dcxn5veyxg7wtpss6tgrs12v');
INSERT INTO intent_keys VALUES ('958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935', 'k2', 'rpt_dcxp20n9cnbqvn76vxprbsxf');
INSERT INTO intent_keys VALUES ('967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df', 'k2', 'ann_dcxn5vrjgdcxhs2cm8wc9w80');
INSERT INTO intent_keys VALUES ('96b69458e17d9d77c4e2353514f473893b6b8708f3fe94db7378ccaca96cf387', 'k1', 'ntc_dcxn5vx9ry81vvq9v7m0gj76');
INSERT INTO intent_keys VALUES ('9f8c67ee6aec08a586e0f595971efded76d0060afec5f1c55e2375c0cea25e24', 'k1', 'ntc_dcxn30n7p9xewsw13v99pf40');
INSERT INTO intent_keys VALUES ('a04d9ddb31be1e3017b8e2668ca3cbc35e723c94cea7a430d41ae4b226c58f99', 'k1', 'ntc_dcxn30gxn9e031hxpxeq2k1d');
INSERT INTO intent_keys VALUES ('a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685', 'k2', 'rpt_dcxn5v9kbaq2rhc4z1mj67bm');
INSERT INTO intent_keys VALUES ('a6ff81f9c03b3d08182b7f4cfe372f5cdf6cc4c91cf75be0dac3564bad09ef9c', 'k2', 'ntc_dcxn311f30rcxj4jh99yf22d');
INSERT INTO intent_keys VALUES ('a75d277988b796401b75f04ce0726fb737969498a6a04ea93c9cb000a613abe1', 'k2', 'cmp_dcxn5vs6h8qqza3gsy1wgdyq');
INSERT INTO intent_keys VALUES ('aa7de2d3ba8aeabb193c3081ad7b9e8d0a7e12f542d801bbf17434c2a75d0a20', 'k1', 'rpx_dcxp4tj1qqb6tg916ytp5c74');
INSERT INTO intent_keys VALUES ('b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b', 'k2', 'drv_dcxn5vdka20n680r0tbdyf23');
INSERT INTO intent_keys VALUES ('b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff', 'k2', 'ntc_dcxn5vg49m4ey500mr3tsqhn');
INSERT INTO intent_keys VALUES ('b477fe84b128184270eb72408163fcbff3025ccba0680acff54bc56e5a3bea78', 'k1', 'cmp_dcxn5w1fn1zbp57tgh5d34f7');
INSERT INTO intent_keys VALUES ('b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619', 'k2', 'plg_dcxn5v9g03s2fj58t1kxg919');
INSERT INTO intent_keys VALUES ('b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12', 'k2', 'ntc_dcxn5w5049es63yc4pg89z8v');
INSERT INTO intent_keys VALUES ('b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce', 'k2', 'ntc_dcxn5vbzwzjqc5de6h46dn1f');
INSERT INTO intent_keys VALUES ('b9fe8f20f4768731a8170691e9526b28be19ecd3cfb98ed8c6ce8bc4cd0b1b66', 'k2', 'cmp_dcxn5vsw8857a6he1n8qzg8m');
INSERT INTO intent_keys VALUES ('ba611950c4dc144109d0b28582069d0ea2fa13ec2cf524eab191dbf1528487c3', 'k2', 'rpx_dcx0004t0dgq5v3dt32ghght');
INSERT INTO intent_keys VALUES ('c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc', 'k2', 'ntc_dcxn30p5cb310pedsd7st5ct');
INSERT INTO intent_keys VALUES ('c82c6af348b88b61d1690c2ad3611947e05beca4330d480517506d838e965a80', 'k1', 'drt_dcxn5vfybpg1t8y5me2cydq4');
INSERT INTO intent_keys VALUES ('ca52a99f620ad8fc746919859a057fd3511c09e5f7cfd29808fb5d499dcdd005', 'k2', 'drt_dcxn5vfybpg1t8y5me2cydq4');
INSERT INTO intent_keys VALUES ('ce3f8217688da0b3954501fe42ac452dab96aaf53d5c19b52c2414e42380962e', 'k1', 'ntc_dcxp20a58qvds7m8ctpw748t');
INSERT INTO intent_keys VALUES ('cf12f8617c33c586dc7c488790682053d17e06c10dc4f32a49dc3f551af64710', 'k1', 'cmp_dcxn5vsw8857a6he1n8qzg8m');
INSERT INTO intent_keys VALUES ('d16c11a59f882077e20053bf37a1ef434dc05a6fa5f3cafba5a59bf823b56c4c', 'k1', 'inv_dcxn5vms09tyxk748p9ksyda');
INSERT INTO intent_keys VALUES ('d6dc304b9080a610d3a742363a97825192b43e2b826be9ef1416e69371dd5a2c', 'k1', 'ntc_dcqq807r256kqbs7rmg79x1a');
INSERT INTO intent_keys VALUES ('d9d5cbbc30b7c09b4e820b629116c7432afcfb7ef980bdd0b8a036940e88efd3', 'k2', 'ntc_dcxp4tktamj82d2f7n3bey3r');
INSERT INTO intent_keys VALUES ('da0aa9080f4b9fcbbe964a80beb9c3c97fa30cac5f3192bfaffa32aa5b9951c0', 'k1', 'ntc_dcxn30m9a9ww0ak41hs5pjab');
INSERT INTO intent_keys VALUES ('dfd732a6b5e14d61443da3e005712ecce99669bc484359a2889575f63ed5947e', 'k2', 'ann_dcxp4tk3nwzh6h1w8qn3kh5s');
INSERT INTO intent_keys VALUES ('e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a', 'k1', 'rpx_dcx0004t0dgq5v3dt32ghght');
INSERT INTO intent_keys VALUES ('e30f479a5f10624c36f02b2b5c3d61bba56c8bae0d8e31639e42fe1303ccaa19', 'k1', 'ntc_dcxn30p5cb310pedsd7st5ct');
INSERT INTO intent_keys VALUES ('ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5', 'k2', 'rnw_dcxn5vrzmpxbv63h5g46fzmg');
INSERT INTO intent_keys VALUES ('ebef718a3d4d53732cea76420b8391af9db3c9ab0571ff7f1829e40304ba82a0', 'k1', 'rpt_dcxn304em69z54yd09ajt490');
INSERT INTO intent_keys VALUES ('ecfb38719188de907a9efdf93637545c8507c33d8e0eb63e87d73226320b9ccf', 'k2', 'ntc_dcx0000w017zk67a8qarvk6w');
INSERT INTO intent_keys VALUES ('ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6', 'k2', 'ntc_dcxn5vx9ry81vvq9v7m0gj76');
INSERT INTO intent_keys VALUES ('f019f1759bd34946881d3a263b7fbf46d6237b719754793792f0b1041c436678', 'k1', 'ntc_dcxp4tqv770qwxt32ty42tmp');
INSERT INTO intent_keys VALUES ('f6d719df96948fe003ea731f17f66d1659cff16bd1df87bd5415724eb9527c6a', 'k1', 'ntc_dcxn30k6a66750dx9wnn9va9');
INSERT INTO intent_keys VALUES ('f8e4701d70b6ec0a9c5a5e12fa39b544f1f437d6734e58a2245e5e768c49ef3e', 'k2', 'ntc_dcxn315pf1hj5q1q4vrjkzxw');
INSERT INTO intent_keys VALUES ('fb24f6a6a73d26561f3f15de269e91204eaba6b1630494736af9632cb432dcac', 'k1', 'rpt_dcxn5v9kbaq2rhc4z1mj67bm');
INSERT INTO intent_keys VALUES ('fb94810c954d4c58a90c161b3b34863e5f3f03784d18b2417c0f5c397bf69c56', 'k1', 'ntc_dcxn30j23sb298m66szk3bc5');
INSERT INTO intent_keys VALUES ('fd174ea9bfba7892a0e01f6589af09961250bc2efe6ba97744e1ac1693fb6234', 'k1', 'ntc_dcxn315pf1hj5q1q4vrjkzxw');
INSERT INTO intent_keys VALUES ('fe047fe95317acf3ed2d00d0948957914c1dd77a1160f6899d42bac95f982599', 'k1', 'ntc_dcxn30n5mywqv0fvqj5hj6e0');

-- letters: outbox_id, body
INSERT INTO letters VALUES ('ntc_dcx0004e6527ny4pca9dwmsq', '{"content":{"subject":"The mail \"unknown\"","text":"Good news."},"to":{"email":"unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcx0007cr25btvsn4a3dcwfc', '{"content":{"subject":"The mail \"unknown_then_sent\"","text":"Good news."},"to":{"email":"unknown-then-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcx0000w017zk67a8qarvk6w', '{"content":{"subject":"The mail \"unknown_then_not_sent\"","text":"Good news."},"to":{"email":"unknown-then-not-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcx00061592n65nsf4jz6f5c', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dcx0004t0dgq5v3dt32ghght', '{"attachments":1,"content":{"subject":"The report \"dead_recipient\"","text":"See the attachment."},"to":{"email":"dead-recipient@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dcxn304em69z54yd09ajt490', '{"attachments":1,"content":{"subject":"The report \"shadowed\"","text":"See the attachment."},"to":{"email":"shadowed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30p88e5xr67bjbym8phy', '{"content":{"subject":"The mail \"unknown_then_sent_again\"","text":"Good news."},"to":{"email":"unknown-then-sent-again@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30p5cb310pedsd7st5ct', '{"content":{"subject":"The mail \"sent\"","text":"Good news."},"to":{"email":"sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30p3289qzg28ra47xxs7', '{"content":{"subject":"The mail \"sent_scheduled\"","text":"Good news."},"to":{"email":"sent-scheduled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30gxn9e031hxpxeq2k1d', '{"content":{"subject":"The mail \"sent_sent\"","text":"Good news."},"to":{"email":"sent-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30m38xve0fh860xznw7g', '{"content":{"subject":"The mail \"sent_delayed\"","text":"Good news."},"to":{"email":"sent-delayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30j23sb298m66szk3bc5', '{"content":{"subject":"The mail \"sent_delivered\"","text":"Good news."},"to":{"email":"sent-delivered@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30n5mywqv0fvqj5hj6e0', '{"content":{"subject":"The mail \"sent_failed\"","text":"Good news."},"to":{"email":"sent-failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30n7p9xewsw13v99pf40', '{"content":{"subject":"The mail \"sent_suppressed\"","text":"Good news."},"to":{"email":"sent-suppressed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30k6a66750dx9wnn9va9', '{"content":{"subject":"The mail \"sent_bounced\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn30m9a9ww0ak41hs5pjab', '{"content":{"subject":"The mail \"sent_complained\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn311f30rcxj4jh99yf22d', '{"content":{"subject":"The mail \"suppressed\"","text":"Good news."},"to":{"email":"sent-bounced@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn311q4gedjqgnjhc0dxxz', '{"content":{"subject":"The mail \"failed\"","text":"Good news."},"to":{"email":"failed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn315pf1hj5q1q4vrjkzxw', '{"content":{"subject":"The mail \"expired\"","text":"Good news."},"to":{"email":"expired@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn316fygrgk8wvm4ypc9gp', '{"content":{"subject":"The mail \"canceled\"","text":"Good news."},"to":{"email":"canceled@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn312j74mh9xrsqzrv3rxw', '{"content":{"subject":"The mail \"replayed\"","text":"Good news."},"to":{"email":"replayed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn314er5x469vxzhdp1r3z', '{}');
INSERT INTO letters VALUES ('rpt_dcxn5v9kbaq2rhc4z1mj67bm', '{"attachments":1,"content":{"subject":"The report \"bound_sent\"","text":"See the attachment."},"to":{"email":"bound-sent@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dcxn5veyxg7wtpss6tgrs12v', '{"attachments":1,"content":{"subject":"The report \"bound_unknown\"","text":"See the attachment."},"to":{"email":"bound-unknown@example.com"},"v":1}');
INSERT INTO letters VALUES ('drv_dcxn5vdka20n680r0tbdyf23', '{"data":{"name":"Ada","replyWithin":"one working day"},"to":{"email":"demo-visitor@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('drt_dcxn5vfybpg1t8y5me2cydq4', '{"data":{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234","submittedAt":"4 January 2027, 08:06 UTC"},"replyTo":{"email":"demo-visitor@example.com","name":"Ada"},"to":{"email":"team@example.com"},"v":1}');
INSERT INTO letters VALUES ('plg_dcxn5v9g03s2fj58t1kxg919', '{"data":{"amount":"EUR 49.90","beneficiary":"The library","donorName":"Ada","pledgedOn":"4 January 2027","reference":"req_vd0ee2a1mywy1hzgdkmb6f671g"},"to":{"email":"pledged@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('dec_dcxn5vjn92fws76g3rdgz6nf', '{"data":{"applicantName":"Ada","decision":"accepted","message":"Welcome.","programme":"Mentoring"},"to":{"email":"decided@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('inv_dcxn5vms09tyxk748p9ksyda', '{"data":{"acceptUrl":"https://www.example.org/invitations/cf2b536d11276de05a2749f0d649d19c","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"invited@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn5vg49m4ey500mr3tsqhn', '{"content":{"subject":"The mail \"letter_adopted\"","text":"Good news."},"to":{"email":"letter-adopted@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn5vx9ry81vvq9v7m0gj76', '{"content":{"subject":"The mail \"letter_mended\"","text":"Good news."},"to":{"email":"letter-mended@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcxn5vs6h8qqza3gsy1wgdyq', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcxn5vsw8857a6he1n8qzg8m', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"campaign-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dcxn5vrjgdcxhs2cm8wc9w80', '{"content":{"subject":"The mail \"announced\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcxn5vrzmpxbv63h5g46fzmg', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dcxn5w2hdq2wp563zm8hk950', '{"content":{"subject":"The mail \"unsubscribed\"","text":"Good news."},"to":{"email":"announced@example.com"},"v":1}');
INSERT INTO letters VALUES ('inv_dcxn5w3z8p14w5exf5529w0v', '{"data":{"acceptUrl":"https://www.example.org/invitations/a1f992b708f1e4072310d69c3f26b0fc","inviterName":"Grace","programme":"Mentoring","recipientName":"Ada"},"to":{"email":"in-paused-family@example.com","name":"Ada"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxn5w5049es63yc4pg89z8v', '{"content":{"subject":"The mail \"frozen_alone\"","text":"Good news."},"to":{"email":"frozen-alone@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcxn5w0h8tp2mer86fbm4hxm', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-one@example.com"},"v":1}');
INSERT INTO letters VALUES ('cmp_dcxn5w1fn1zbp57tgh5d34f7', '{"content":{"subject":"Spring","text":"It is here."},"to":{"email":"frozen-other@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxp20cqgcg609aqvy2kg1kz', '{"content":{"subject":"The mail \"answer_lost\"","text":"Good news."},"to":{"email":"answer-lost@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxp20a58qvds7m8ctpw748t', '{"content":{"subject":"The mail \"retry\"","text":"Good news."},"to":{"email":"retry@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpt_dcxp20n9cnbqvn76vxprbsxf', '{"attachments":1,"content":{"subject":"The report \"bound_frozen\"","text":"See the attachment."},"to":{"email":"bound-frozen@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxp4tktamj82d2f7n3bey3r', '{"content":{"subject":"The mail \"waiting\"","text":"Good news."},"to":{"email":"waiting@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxp4tjwskq9h83jzpn54dt2', '{"content":{"subject":"The mail \"waiting_for_later\"","text":"Good news."},"to":{"email":"waiting-for-later@example.com"},"v":1}');
INSERT INTO letters VALUES ('ann_dcxp4tk3nwzh6h1w8qn3kh5s', '{"content":{"subject":"The mail \"waiting_for_admission\"","text":"Good news."},"to":{"email":"waiting-for-admission@example.com"},"v":1}');
INSERT INTO letters VALUES ('rpx_dcxp4tj1qqb6tg916ytp5c74', '{"attachments":1,"content":{"subject":"The report \"waiting_with_attachment\"","text":"See the attachment."},"to":{"email":"waiting-with-attachment@example.com"},"v":1}');
INSERT INTO letters VALUES ('rnw_dcxp4tj02a8md3ttfsxq94xy', '{"data":{"amount":"EUR 9","company":"Example","customerName":"Ada","manageUrl":"https://www.example.org/m","plan":"Tea","renewsOn":"soon"},"secret":{"cancelUrl":"https://www.example.org/cancel/first"},"to":{"email":"one-time-code@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxp4tnp5jcr5b4spk506x4n', '{"content":{"subject":"The mail \"waiting_to_suppressed\"","text":"Good news."},"to":{"email":"sent-complained@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxp4tqv770qwxt32ty42tmp', '{"content":{"subject":"The mail \"claimed\"","text":"Good news."},"to":{"email":"claimed@example.com"},"v":1}');
INSERT INTO letters VALUES ('ntc_dcxp4tge0nvcpmg4017x2333', '{"content":{"subject":"The mail \"published\"","text":"Good news."},"to":{"email":"published@example.com"},"v":1}');

-- attempts: id, outbox_id, claim_token, opened_at, planned_at, closed_at, outcome, http_status, error, provider_message_id, ruled_out_at, request_id
INSERT INTO attempts VALUES ('att_dcx000051m01gszc17x5te5ybm', 'rpx_dcx0004t0dgq5v3dt32ghght', 'clm_pcs4nwkjpbb5e2h4qp7s8wyt90', 1798963200993, 1798963201009, 1798963201819, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcx00021rqmkvrxa9fk25gqsw8', 'ntc_dcx0004e6527ny4pca9dwmsq', 'clm_pcs4nwkjpbb5e2h4qp7s8wyt90', 1798963200993, 1798963201209, 1798963201819, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcx00027zq9vdjnbgzhewnypng', 'ntc_dcx00061592n65nsf4jz6f5c', 'clm_pcs4nwkjpbb5e2h4qp7s8wyt90', 1798963200993, 1798963201809, 1798963201819, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcx00041z035d87mn3vj57r2er', 'ntc_dcx0000w017zk67a8qarvk6w', 'clm_pcs4nwkjpbb5e2h4qp7s8wyt90', 1798963200993, 1798963201609, 1798963201819, 'ambiguous', NULL, 'disconnected', NULL, 1799049602008, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcx00071txz6m0kpf5d01x9610', 'ntc_dcx0007cr25btvsn4a3dcwfc', 'clm_pcs4nwkjpbb5e2h4qp7s8wyt90', 1798963200993, 1798963201409, 1798963201819, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcx1r8garxapya7ngcagnkzvnm', 'ntc_dcx0004e6527ny4pca9dwmsq', 'clm_seg58bpmxpcqrakc191a6p4hmg', 1798970402107, 1798970402318, 1798970402923, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcx1r8hq5qxg6d64xhkb4y0sy8', 'ntc_dcx0007cr25btvsn4a3dcwfc', 'clm_seg58bpmxpcqrakc191a6p4hmg', 1798970402107, 1798970402518, 1798970402923, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcx1r8pqx9nq7m6djj4mcvhxdc', 'ntc_dcx0000w017zk67a8qarvk6w', 'clm_seg58bpmxpcqrakc191a6p4hmg', 1798970402107, 1798970402718, 1798970402923, 'ambiguous', NULL, 'disconnected', NULL, 1799049602008, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcx1r8qn25ym1msd9t8a7fg9tm', 'rpx_dcx0004t0dgq5v3dt32ghght', 'clm_seg58bpmxpcqrakc191a6p4hmg', 1798970402107, 1798970402118, 1798970402923, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcx1r8qrvg4vcmmnxp8hcxn3jw', 'ntc_dcx00061592n65nsf4jz6f5c', 'clm_seg58bpmxpcqrakc191a6p4hmg', 1798970402107, 1798970402918, 1798970402923, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcx3ggtbmfx2h1hjefcdf5jkdw', 'ntc_dcx00061592n65nsf4jz6f5c', 'clm_hvqhsxtv71g40cnm0etbghwv5c', 1798977603074, 1798977603885, 1798977603889, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcx3ggv1xvrnne6z407dvz8avg', 'rpx_dcx0004t0dgq5v3dt32ghght', 'clm_hvqhsxtv71g40cnm0etbghwv5c', 1798977603074, 1798977603085, 1798977603889, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcx3ggvt4h4hxfgx1z2pjszhx4', 'ntc_dcx0004e6527ny4pca9dwmsq', 'clm_hvqhsxtv71g40cnm0etbghwv5c', 1798977603074, 1798977603285, 1798977603889, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcx3ggwh9adp0s768ws80yzx7g', 'ntc_dcx0000w017zk67a8qarvk6w', 'clm_hvqhsxtv71g40cnm0etbghwv5c', 1798977603074, 1798977603685, 1798977603889, 'ambiguous', NULL, 'disconnected', NULL, 1799049602008, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcx3ggz07n478w34yxzg031gfw', 'ntc_dcx0007cr25btvsn4a3dcwfc', 'clm_hvqhsxtv71g40cnm0etbghwv5c', 1798977603074, 1798977603485, 1798977603889, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcx58s0hd6c39n4k0zsvmr68v4', 'ntc_dcx0004e6527ny4pca9dwmsq', 'clm_5xzc26dt6gm925cyqrsxw37r3w', 1798984804064, 1798984804275, 1798984804879, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcx58s16pd72q6b1zbfjrktqcm', 'rpx_dcx0004t0dgq5v3dt32ghght', 'clm_5xzc26dt6gm925cyqrsxw37r3w', 1798984804064, 1798984804075, 1798984804879, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcx58s2hnb0k2q5ybmd6ee2mb4', 'ntc_dcx0000w017zk67a8qarvk6w', 'clm_5xzc26dt6gm925cyqrsxw37r3w', 1798984804064, 1798984804675, 1798984804879, 'ambiguous', NULL, 'disconnected', NULL, 1799049602008, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcx58s3vmammzqxdb3gxj97df4', 'ntc_dcx00061592n65nsf4jz6f5c', 'clm_5xzc26dt6gm925cyqrsxw37r3w', 1798984804064, 1798984804875, 1798984804879, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcx58s7sqzh8qmqxbmbbxfpg04', 'ntc_dcx0007cr25btvsn4a3dcwfc', 'clm_5xzc26dt6gm925cyqrsxw37r3w', 1798984804064, 1798984804475, 1798984804879, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcx7118gn0dc8h6f997jy01g7w', 'ntc_dcx0007cr25btvsn4a3dcwfc', 'clm_dsw114t8qtzv4ph7rstzp0z64g', 1798992005079, 1798992005497, 1798992005901, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-81d5bdaca117b1768868c64c0def224b42b2ea81b86f9a1de83ecc67da551a32-0');
INSERT INTO attempts VALUES ('att_dcx711b8ek2g2jrjjrzvektmyg', 'ntc_dcx00061592n65nsf4jz6f5c', 'clm_dsw114t8qtzv4ph7rstzp0z64g', 1798992005079, 1798992005897, 1798992005901, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0');
INSERT INTO attempts VALUES ('att_dcx711dt6etwhycv50y0sykrk0', 'ntc_dcx0004e6527ny4pca9dwmsq', 'clm_dsw114t8qtzv4ph7rstzp0z64g', 1798992005079, 1798992005297, 1798992005901, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0');
INSERT INTO attempts VALUES ('att_dcx711dxafx1vbahmeb1f4sh50', 'rpx_dcx0004t0dgq5v3dt32ghght', 'clm_dsw114t8qtzv4ph7rstzp0z64g', 1798992005079, 1798992005097, 1798992005901, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0');
INSERT INTO attempts VALUES ('att_dcx711eerrna122erkcwj6m7c8', 'ntc_dcx0000w017zk67a8qarvk6w', 'clm_dsw114t8qtzv4ph7rstzp0z64g', 1798992005079, 1798992005697, 1798992005901, 'ambiguous', NULL, 'disconnected', NULL, 1799049602008, 'sealpost-2a8755ef377bb6896cb6d7a1db85c9f4dc9700da7f11b109a224f5225bc2ba8f-0');
INSERT INTO attempts VALUES ('att_dcxn30gh4webp41259j6yjf2pr', 'ntc_dcxn30n5mywqv0fvqj5hj6e0', 'clm_mxpnggg9hgkm0zj5aa2gxchhac', 1799049602456, 1799049603485, 1799049603495, 'accepted', 200, 'accepted', '0c0a88aa-eddd-42ba-811d-ac381a54ef3b', NULL, 'sealpost-6c00c72875e2d1de9b6d7daae267b3ea1a56abd305022e2302c89b0c50c2f0f8-0');
INSERT INTO attempts VALUES ('att_dcxn30h2ejsmgd7w8p0v3vc4h0', 'ntc_dcxn30p3289qzg28ra47xxs7', 'clm_mxpnggg9hgkm0zj5aa2gxchhac', 1799049602456, 1799049602685, 1799049603495, 'accepted', 200, 'accepted', 'c90f9dd3-1c86-4651-8bfa-7be1769b9536', NULL, 'sealpost-45528591f0874b6e0758470fa2a5de2a6ff9260d643e04276b815c012a4297b2-0');
INSERT INTO attempts VALUES ('att_dcxn30ha0w7g13pv0cgqavzq8w', 'ntc_dcxn30p5cb310pedsd7st5ct', 'clm_mxpnggg9hgkm0zj5aa2gxchhac', 1799049602456, 1799049602485, 1799049603495, 'accepted', 200, 'accepted', '0adcc5f5-2f9f-48d5-b16e-539599c79fb3', NULL, 'sealpost-c42e4fa2edd3bddb5028a672926b41a3d2cab0bb5d77d5eb7073ce4309b117bc-0');
INSERT INTO attempts VALUES ('att_dcxn30keykh9zfq9knc3dn4nsc', 'ntc_dcxn30j23sb298m66szk3bc5', 'clm_mxpnggg9hgkm0zj5aa2gxchhac', 1799049602456, 1799049603285, 1799049603495, 'accepted', 200, 'accepted', '69d94d67-10e3-4dbd-b088-8ec9dbbc809d', NULL, 'sealpost-0684b3bd8bd7277832615b441852b060fc2bb295c7e8f01eb568c1555bfba839-0');
INSERT INTO attempts VALUES ('att_dcxn30mqc63fvqsfhhs22n17w0', 'ntc_dcxn30gxn9e031hxpxeq2k1d', 'clm_mxpnggg9hgkm0zj5aa2gxchhac', 1799049602456, 1799049602885, 1799049603495, 'accepted', 200, 'accepted', '03cd7e35-5813-44da-8597-13b037363550', NULL, 'sealpost-651d79aca9e4ae3d3e120b899913760e02cfe12ae36173fc8b548007a5d066a2-0');
INSERT INTO attempts VALUES ('att_dcxn30pbb01ywfc8dxnjk542d8', 'ntc_dcxn30p88e5xr67bjbym8phy', 'clm_md918sqchvtks950ty417d4pk8', 1799049602161, 1799049602178, 1799049602185, 'accepted', 200, 'accepted', '36c065fe-a6d8-4b84-89c1-d34a039810f8', NULL, 'sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-1');
INSERT INTO attempts VALUES ('att_dcxn30qkmw6wxxye08qspr53r0', 'ntc_dcxn30m38xve0fh860xznw7g', 'clm_mxpnggg9hgkm0zj5aa2gxchhac', 1799049602456, 1799049603085, 1799049603495, 'accepted', 200, 'accepted', 'f4cd0f0c-9733-4fe2-b70e-7ab0a43b4b8d', NULL, 'sealpost-2d73fcb063f7370f2b89093ccd63ecd460fc9036bcf46342f63c731251d49c06-0');
INSERT INTO attempts VALUES ('att_dcxn30rf756chs32tqz9088j8m', 'ntc_dcxn30m9a9ww0ak41hs5pjab', 'clm_xrq63dp7ky71zgqgmzcpp9q4fw', 1799049603647, 1799049604085, 1799049604089, 'accepted', 200, 'accepted', '25affdfe-80ac-4d57-9267-8950d254de9c', NULL, 'sealpost-7972350effb56b286a95556e3dacc09c1aab1cc6af0b3d5d3bb1fb1ed8b16d29-0');
INSERT INTO attempts VALUES ('att_dcxn30vjpbzqk60dse0myenenw', 'ntc_dcxn30k6a66750dx9wnn9va9', 'clm_xrq63dp7ky71zgqgmzcpp9q4fw', 1799049603647, 1799049603885, 1799049604089, 'accepted', 200, 'accepted', 'd86f2532-3f29-45ae-a2a9-7a64be4f086a', NULL, 'sealpost-0d8ad97095a3244a65e12ae38d534faf1065e9a0f1cd6ab3cfa173df4a2e389e-0');
INSERT INTO attempts VALUES ('att_dcxn30x35wz8bebq43ka89fchw', 'ntc_dcxn30n7p9xewsw13v99pf40', 'clm_xrq63dp7ky71zgqgmzcpp9q4fw', 1799049603647, 1799049603685, 1799049604089, 'accepted', 200, 'accepted', 'cfc2bf05-1ae7-4bc5-9297-989580103b41', NULL, 'sealpost-0982a58cd4e3fa2552d5d9624f746c6f25ffa9d37c20cb5aa57b81d8081aba22-0');
INSERT INTO attempts VALUES ('att_dcxn314t9vkp3bw7d9zbx0pyzr', 'ntc_dcxn311q4gedjqgnjhc0dxxz', 'clm_tjej97pcxw3txw5eccx35rrs7r', 1799049604713, 1799049604729, 1799049604740, 'refused', 422, 'validation_error', NULL, NULL, 'sealpost-190c639eb5065d89c6e05964ea8cde5101c7008846905f7b84da2ce239bead56-0');
INSERT INTO attempts VALUES ('att_dcxn5v8w45r14brka22m06hgf8', 'ntc_dcxn5vbzwzjqc5de6h46dn1f', 'clm_2dcb11w29keawvjc3hcmh6j6fw', 1799049965262, 1799049965288, 1799049965291, 'accepted', 200, 'accepted', '30bebff8-3b5a-4aa8-a821-913c966d2927', NULL, 'sealpost-b8b08e3211d12010a3733d4adeb19088a050532300965e09cbeeac8aaada90ce-0');
INSERT INTO attempts VALUES ('att_dcxn5vayw828w77teygcjejh3w', 'rpt_dcxn5v9kbaq2rhc4z1mj67bm', 'clm_4x422pm9a8m6wv06m5df81t80w', 1799049965531, 1799049965540, 1799049965551, 'accepted', 200, 'accepted', 'ec575bd6-ae40-4b33-b5d6-fb5ffb0cf643', NULL, 'sealpost-a304b6fc7abe832642b8bc04d296b1a9ce804f331bce69cbfa580bb14ec06685-0');
INSERT INTO attempts VALUES ('att_dcxn5vefm1yfwr789zecnydzqw', 'ntc_dcxn312j74mh9xrsqzrv3rxw', 'clm_dg40qah1m83c8w8ddszeqpkwr0', 1799049965073, 1799049965088, 1799049965099, 'accepted', 200, 'accepted', '28359f77-a21f-4f6c-84d5-8d247e06afda', NULL, 'sealpost-1c7d5bd7544fd99a11f3531758a4a6ce2dc4b60fe9285470c091af00112baebe-0');
INSERT INTO attempts VALUES ('att_dcxn5vez1w99k0y9gxy6jtqakm', 'rpt_dcxn5veyxg7wtpss6tgrs12v', 'clm_ed2he9ft9ffnwbsprht4e71p88', 1799049965813, 1799049965830, 1799049965836, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0');
INSERT INTO attempts VALUES ('att_dcxn5vgaye211ymn06fvqa5ac8', 'inv_dcxn5vms09tyxk748p9ksyda', 'clm_jq7bscv1n816kefk331qyzkpj4', 1799049966084, 1799049966698, 1799049966705, 'accepted', 200, 'accepted', '9dbfc80f-f462-4621-93f1-b85f0cce3ebc', NULL, 'sealpost-4473c3bc7853a18633f945322d8f9409fab04895e420df2bfb03c74da6b1be7e-0');
INSERT INTO attempts VALUES ('att_dcxn5vkrzrcp3ent7p2374rk2m', 'ntc_dcxn5vg49m4ey500mr3tsqhn', 'clm_0ey7420rbm2g1y7vh7nhzc6bkw', 1799049966921, 1799049966926, 1799049966942, 'accepted', 200, 'accepted', 'e0e342f2-5334-4040-a4c3-aa0865b2e91f', NULL, 'sealpost-b3a62a6dd777dc89f950ca3aaa08d90f8c5f061e560739ee067604fa704355ff-0');
INSERT INTO attempts VALUES ('att_dcxn5vks3f22c05771h15p5418', 'drv_dcxn5vdka20n680r0tbdyf23', 'clm_jq7bscv1n816kefk331qyzkpj4', 1799049966084, 1799049966098, 1799049966705, 'accepted', 200, 'accepted', '9eadea4a-3c3f-416b-ae50-d7163776bb69', NULL, 'sealpost-b031710c646e5a66c48dcb7ce3bc5d599b2cee0d43620f573387376d4de4b71b-0');
INSERT INTO attempts VALUES ('att_dcxn5vn2d6460yx071ym19nkkc', 'dec_dcxn5vjn92fws76g3rdgz6nf', 'clm_jq7bscv1n816kefk331qyzkpj4', 1799049966084, 1799049966498, 1799049966705, 'accepted', 200, 'accepted', 'ac3d36d5-7743-4bcf-8127-cb22c3c38dc8', NULL, 'sealpost-2755de6ad4b68105b368d426c8b37478d9f2fba34e52574e0568247e5e0f0d2b-0');
INSERT INTO attempts VALUES ('att_dcxn5vqzfwdvnpcpcm4y5tfvqm', 'plg_dcxn5v9g03s2fj58t1kxg919', 'clm_jq7bscv1n816kefk331qyzkpj4', 1799049966084, 1799049966298, 1799049966705, 'accepted', 200, 'accepted', 'b0185d42-1185-49de-9607-caec04295881', NULL, 'sealpost-b545009cc83b40650f35e6cd7aab589a946e62acd11caf645192ab3c38c8d619-0');
INSERT INTO attempts VALUES ('att_dcxn5vr15p1jaswjnwpg2r8edm', 'cmp_dcxn5vsw8857a6he1n8qzg8m', 'clm_5nh55m47p3a52m1q5mnffas4f4', 1799049967634, 1799049968045, 1799049968075, 'accepted', 200, 'accepted', '00000001-f8c4-495f-8f15-834d6b1b6ab5', NULL, 'bat_cn45hpqaagcmy73kfth5ymrpf0');
INSERT INTO attempts VALUES ('att_dcxn5vtdnnrp3mbt418s8md2sg', 'ann_dcxn5vrjgdcxhs2cm8wc9w80', 'clm_5nh55m47p3a52m1q5mnffas4f4', 1799049967634, 1799049967845, 1799049968075, 'accepted', 200, 'accepted', '4a62cf32-79a4-4ee2-ac78-a89af021bbca', NULL, 'sealpost-967feb2c4cc59fcc80e400b4585fcc25967e479d486c573f324e60af46f3a9df-0');
INSERT INTO attempts VALUES ('att_dcxn5vtj7x02k6ez3qrahyb3hg', 'ntc_dcxn5vx9ry81vvq9v7m0gj76', 'clm_0wkxq95ysjttffqer1jzdqa6n0', 1799049967314, 1799049967320, 1799049967328, 'accepted', 200, 'accepted', '384f8c24-8f27-4555-8c8b-aa19c188b697', NULL, 'sealpost-ee6d19ec50869fd06db48859cc7e77717e2f1ccd72030218e04345b39fad7de6-0');
INSERT INTO attempts VALUES ('att_dcxn5vz3255gf9eekgpa7qn6ag', 'cmp_dcxn5vs6h8qqza3gsy1wgdyq', 'clm_5nh55m47p3a52m1q5mnffas4f4', 1799049967634, 1799049968045, 1799049968075, 'accepted', 200, 'accepted', '51604edd-f8c4-495f-8f15-834d6b1b6ab5', NULL, 'bat_cn45hpqaagcmy73kfth5ymrpf0');
INSERT INTO attempts VALUES ('att_dcxn5vzvxqwzz087xafgfp1qz0', 'rnw_dcxn5vrzmpxbv63h5g46fzmg', 'clm_5nh55m47p3a52m1q5mnffas4f4', 1799049967634, 1799049967645, 1799049968075, 'accepted', 200, 'accepted', '85842470-c250-434c-a767-aecf86cb3528', NULL, 'sealpost-ea88f5c5461d9880192c24f359adb273b366e73e4c853575faf8b4f383aec4d5-0');
INSERT INTO attempts VALUES ('att_dcxp200kjmkt1qnrrn7rft5hnm', 'ntc_dcxn5w5049es63yc4pg89z8v', 'clm_cyhx2w7p44nqpca7axgce6psb8', 1799053568826, 1799053568835, NULL, NULL, NULL, NULL, NULL, NULL, 'sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0');
INSERT INTO attempts VALUES ('att_dcxp20255tgcd2m9snzgwkt5t0', 'cmp_dcxn5w1fn1zbp57tgh5d34f7', 'clm_cyhx2w7p44nqpca7axgce6psb8', 1799053568826, 1799053569035, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_scza1c3zb02vk0p0ysshy5ym9c');
INSERT INTO attempts VALUES ('att_dcxp2061bgc9gty1a5fkytwgag', 'cmp_dcxn5w0h8tp2mer86fbm4hxm', 'clm_cyhx2w7p44nqpca7axgce6psb8', 1799053568826, 1799053569035, NULL, NULL, NULL, NULL, NULL, NULL, 'bat_scza1c3zb02vk0p0ysshy5ym9c');
INSERT INTO attempts VALUES ('att_dcxp20csrwwt9c83za2ez2bnj4', 'ntc_dcxp20a58qvds7m8ctpw748t', 'clm_2fk9x3pchvendfv47kyn9zagvg', 1799053569788, 1799053569996, 1799053570005, 'refused', 451, 'security_error', NULL, NULL, 'sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0');
INSERT INTO attempts VALUES ('att_dcxp20fqrwk6cc2mjj5a0m398r', 'ntc_dcxp20cqgcg609aqvy2kg1kz', 'clm_2fk9x3pchvendfv47kyn9zagvg', 1799053569788, 1799053569796, 1799053570005, 'ambiguous', NULL, 'disconnected', NULL, NULL, 'sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0');
INSERT INTO attempts VALUES ('att_dcxp20nhpww0svh2esasaerar4', 'rpt_dcxp20n9cnbqvn76vxprbsxf', 'clm_e9w5933dgdbm9y9ym737bemc18', 1799053570192, 1799053570201, 1799053570220, 'not_sent', 400, 'domain_not_verified', NULL, NULL, 'sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0');

-- events: seq, outbox_id, from_status, to_status, cause, at, replay_batch
INSERT INTO events VALUES (4, 'ntc_dcqq807r256kqbs7rmg79x1a', 'processing', 'sent', 'accepted', 1798272000877, NULL);
INSERT INTO events VALUES (5, 'ntc_dcx0004e6527ny4pca9dwmsq', NULL, 'pending', 'recorded', 1798963200833, NULL);
INSERT INTO events VALUES (6, 'ntc_dcx0004e6527ny4pca9dwmsq', 'pending', 'enqueued', 'published', 1798963200856, NULL);
INSERT INTO events VALUES (7, 'ntc_dcx0007cr25btvsn4a3dcwfc', NULL, 'pending', 'recorded', 1798963200868, NULL);
INSERT INTO events VALUES (8, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'pending', 'enqueued', 'published', 1798963200885, NULL);
INSERT INTO events VALUES (9, 'ntc_dcx0000w017zk67a8qarvk6w', NULL, 'pending', 'recorded', 1798963200892, NULL);
INSERT INTO events VALUES (10, 'ntc_dcx0000w017zk67a8qarvk6w', 'pending', 'enqueued', 'published', 1798963200907, NULL);
INSERT INTO events VALUES (11, 'ntc_dcx00061592n65nsf4jz6f5c', NULL, 'pending', 'recorded', 1798963200918, NULL);
INSERT INTO events VALUES (12, 'ntc_dcx00061592n65nsf4jz6f5c', 'pending', 'enqueued', 'published', 1798963200928, NULL);
INSERT INTO events VALUES (13, 'rpx_dcx0004t0dgq5v3dt32ghght', NULL, 'pending', 'recorded', 1798963200936, NULL);
INSERT INTO events VALUES (14, 'rpx_dcx0004t0dgq5v3dt32ghght', 'pending', 'enqueued', 'published', 1798963200954, NULL);
INSERT INTO events VALUES (15, 'ntc_dcx0004e6527ny4pca9dwmsq', 'enqueued', 'processing', 'claimed', 1798963200971, NULL);
INSERT INTO events VALUES (16, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'enqueued', 'processing', 'claimed', 1798963200971, NULL);
INSERT INTO events VALUES (17, 'ntc_dcx0000w017zk67a8qarvk6w', 'enqueued', 'processing', 'claimed', 1798963200971, NULL);
INSERT INTO events VALUES (18, 'ntc_dcx00061592n65nsf4jz6f5c', 'enqueued', 'processing', 'claimed', 1798963200971, NULL);
INSERT INTO events VALUES (19, 'rpx_dcx0004t0dgq5v3dt32ghght', 'enqueued', 'processing', 'claimed', 1798963200971, NULL);
INSERT INTO events VALUES (20, 'ntc_dcx0004e6527ny4pca9dwmsq', 'processing', 'retry', 'disconnected', 1798963201819, NULL);
INSERT INTO events VALUES (21, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'processing', 'retry', 'disconnected', 1798963201819, NULL);
INSERT INTO events VALUES (22, 'ntc_dcx0000w017zk67a8qarvk6w', 'processing', 'retry', 'disconnected', 1798963201819, NULL);
INSERT INTO events VALUES (23, 'ntc_dcx00061592n65nsf4jz6f5c', 'processing', 'retry', 'disconnected', 1798963201819, NULL);
INSERT INTO events VALUES (24, 'rpx_dcx0004t0dgq5v3dt32ghght', 'processing', 'retry', 'security_error', 1798963201819, NULL);
INSERT INTO events VALUES (25, 'ntc_dcx0004e6527ny4pca9dwmsq', 'retry', 'enqueued', 'published', 1798970401994, NULL);
INSERT INTO events VALUES (26, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'retry', 'enqueued', 'published', 1798970401994, NULL);
INSERT INTO events VALUES (27, 'ntc_dcx0000w017zk67a8qarvk6w', 'retry', 'enqueued', 'published', 1798970401994, NULL);
INSERT INTO events VALUES (28, 'ntc_dcx00061592n65nsf4jz6f5c', 'retry', 'enqueued', 'published', 1798970401994, NULL);
INSERT INTO events VALUES (29, 'rpx_dcx0004t0dgq5v3dt32ghght', 'retry', 'enqueued', 'published', 1798970401994, NULL);
INSERT INTO events VALUES (30, 'ntc_dcx0004e6527ny4pca9dwmsq', 'enqueued', 'processing', 'claimed', 1798970402096, NULL);
INSERT INTO events VALUES (31, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'enqueued', 'processing', 'claimed', 1798970402096, NULL);
INSERT INTO events VALUES (32, 'ntc_dcx0000w017zk67a8qarvk6w', 'enqueued', 'processing', 'claimed', 1798970402096, NULL);
INSERT INTO events VALUES (33, 'ntc_dcx00061592n65nsf4jz6f5c', 'enqueued', 'processing', 'claimed', 1798970402096, NULL);
INSERT INTO events VALUES (34, 'rpx_dcx0004t0dgq5v3dt32ghght', 'enqueued', 'processing', 'claimed', 1798970402096, NULL);
INSERT INTO events VALUES (35, 'ntc_dcx0004e6527ny4pca9dwmsq', 'processing', 'retry', 'disconnected', 1798970402923, NULL);
INSERT INTO events VALUES (36, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'processing', 'retry', 'disconnected', 1798970402923, NULL);
INSERT INTO events VALUES (37, 'ntc_dcx0000w017zk67a8qarvk6w', 'processing', 'retry', 'disconnected', 1798970402923, NULL);
INSERT INTO events VALUES (38, 'ntc_dcx00061592n65nsf4jz6f5c', 'processing', 'retry', 'disconnected', 1798970402923, NULL);
INSERT INTO events VALUES (39, 'rpx_dcx0004t0dgq5v3dt32ghght', 'processing', 'retry', 'security_error', 1798970402923, NULL);
INSERT INTO events VALUES (40, 'ntc_dcx0004e6527ny4pca9dwmsq', 'retry', 'enqueued', 'published', 1798977602962, NULL);
INSERT INTO events VALUES (41, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'retry', 'enqueued', 'published', 1798977602962, NULL);
INSERT INTO events VALUES (42, 'ntc_dcx0000w017zk67a8qarvk6w', 'retry', 'enqueued', 'published', 1798977602962, NULL);
INSERT INTO events VALUES (43, 'ntc_dcx00061592n65nsf4jz6f5c', 'retry', 'enqueued', 'published', 1798977602962, NULL);
INSERT INTO events VALUES (44, 'rpx_dcx0004t0dgq5v3dt32ghght', 'retry', 'enqueued', 'published', 1798977602962, NULL);
INSERT INTO events VALUES (45, 'ntc_dcx0004e6527ny4pca9dwmsq', 'enqueued', 'processing', 'claimed', 1798977603063, NULL);
INSERT INTO events VALUES (46, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'enqueued', 'processing', 'claimed', 1798977603063, NULL);
INSERT INTO events VALUES (47, 'ntc_dcx0000w017zk67a8qarvk6w', 'enqueued', 'processing', 'claimed', 1798977603063, NULL);
INSERT INTO events VALUES (48, 'ntc_dcx00061592n65nsf4jz6f5c', 'enqueued', 'processing', 'claimed', 1798977603063, NULL);
INSERT INTO events VALUES (49, 'rpx_dcx0004t0dgq5v3dt32ghght', 'enqueued', 'processing', 'claimed', 1798977603063, NULL);
INSERT INTO events VALUES (50, 'ntc_dcx0004e6527ny4pca9dwmsq', 'processing', 'retry', 'disconnected', 1798977603889, NULL);
INSERT INTO events VALUES (51, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'processing', 'retry', 'disconnected', 1798977603889, NULL);
INSERT INTO events VALUES (52, 'ntc_dcx0000w017zk67a8qarvk6w', 'processing', 'retry', 'disconnected', 1798977603889, NULL);
INSERT INTO events VALUES (53, 'ntc_dcx00061592n65nsf4jz6f5c', 'processing', 'retry', 'disconnected', 1798977603889, NULL);
INSERT INTO events VALUES (54, 'rpx_dcx0004t0dgq5v3dt32ghght', 'processing', 'retry', 'security_error', 1798977603889, NULL);
INSERT INTO events VALUES (55, 'ntc_dcx0004e6527ny4pca9dwmsq', 'retry', 'enqueued', 'published', 1798984803951, NULL);
INSERT INTO events VALUES (56, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'retry', 'enqueued', 'published', 1798984803951, NULL);
INSERT INTO events VALUES (57, 'ntc_dcx0000w017zk67a8qarvk6w', 'retry', 'enqueued', 'published', 1798984803951, NULL);
INSERT INTO events VALUES (58, 'ntc_dcx00061592n65nsf4jz6f5c', 'retry', 'enqueued', 'published', 1798984803951, NULL);
INSERT INTO events VALUES (59, 'rpx_dcx0004t0dgq5v3dt32ghght', 'retry', 'enqueued', 'published', 1798984803951, NULL);
INSERT INTO events VALUES (60, 'ntc_dcx0004e6527ny4pca9dwmsq', 'enqueued', 'processing', 'claimed', 1798984804053, NULL);
INSERT INTO events VALUES (61, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'enqueued', 'processing', 'claimed', 1798984804053, NULL);
INSERT INTO events VALUES (62, 'ntc_dcx0000w017zk67a8qarvk6w', 'enqueued', 'processing', 'claimed', 1798984804053, NULL);
INSERT INTO events VALUES (63, 'ntc_dcx00061592n65nsf4jz6f5c', 'enqueued', 'processing', 'claimed', 1798984804053, NULL);
INSERT INTO events VALUES (64, 'rpx_dcx0004t0dgq5v3dt32ghght', 'enqueued', 'processing', 'claimed', 1798984804053, NULL);
INSERT INTO events VALUES (65, 'ntc_dcx0004e6527ny4pca9dwmsq', 'processing', 'retry', 'disconnected', 1798984804879, NULL);
INSERT INTO events VALUES (66, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'processing', 'retry', 'disconnected', 1798984804879, NULL);
INSERT INTO events VALUES (67, 'ntc_dcx0000w017zk67a8qarvk6w', 'processing', 'retry', 'disconnected', 1798984804879, NULL);
INSERT INTO events VALUES (68, 'ntc_dcx00061592n65nsf4jz6f5c', 'processing', 'retry', 'disconnected', 1798984804879, NULL);
INSERT INTO events VALUES (69, 'rpx_dcx0004t0dgq5v3dt32ghght', 'processing', 'retry', 'security_error', 1798984804879, NULL);
INSERT INTO events VALUES (70, 'ntc_dcx0004e6527ny4pca9dwmsq', 'retry', 'enqueued', 'published', 1798992004958, NULL);
INSERT INTO events VALUES (71, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'retry', 'enqueued', 'published', 1798992004958, NULL);
INSERT INTO events VALUES (72, 'ntc_dcx0000w017zk67a8qarvk6w', 'retry', 'enqueued', 'published', 1798992004958, NULL);
INSERT INTO events VALUES (73, 'ntc_dcx00061592n65nsf4jz6f5c', 'retry', 'enqueued', 'published', 1798992004958, NULL);
INSERT INTO events VALUES (74, 'rpx_dcx0004t0dgq5v3dt32ghght', 'retry', 'enqueued', 'published', 1798992004958, NULL);
INSERT INTO events VALUES (75, 'ntc_dcx0004e6527ny4pca9dwmsq', 'enqueued', 'processing', 'claimed', 1798992005060, NULL);
INSERT INTO events VALUES (76, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'enqueued', 'processing', 'claimed', 1798992005060, NULL);
INSERT INTO events VALUES (77, 'ntc_dcx0000w017zk67a8qarvk6w', 'enqueued', 'processing', 'claimed', 1798992005060, NULL);
INSERT INTO events VALUES (78, 'ntc_dcx00061592n65nsf4jz6f5c', 'enqueued', 'processing', 'claimed', 1798992005060, NULL);
INSERT INTO events VALUES (79, 'rpx_dcx0004t0dgq5v3dt32ghght', 'enqueued', 'processing', 'claimed', 1798992005060, NULL);
INSERT INTO events VALUES (80, 'ntc_dcx0004e6527ny4pca9dwmsq', 'processing', 'retry', 'disconnected', 1798992005901, NULL);
INSERT INTO events VALUES (81, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'processing', 'retry', 'disconnected', 1798992005901, NULL);
INSERT INTO events VALUES (82, 'ntc_dcx0000w017zk67a8qarvk6w', 'processing', 'retry', 'disconnected', 1798992005901, NULL);
INSERT INTO events VALUES (83, 'ntc_dcx00061592n65nsf4jz6f5c', 'processing', 'retry', 'disconnected', 1798992005901, NULL);
INSERT INTO events VALUES (84, 'rpx_dcx0004t0dgq5v3dt32ghght', 'processing', 'dead_letter', 'security_error', 1798992005901, NULL);
INSERT INTO events VALUES (85, 'rpt_dcxn304em69z54yd09ajt490', NULL, 'shadowed', 'shadow_mode', 1799049600679, NULL);
INSERT INTO events VALUES (86, 'ntc_dcx0004e6527ny4pca9dwmsq', 'retry', 'enqueued', 'published', 1799049601523, NULL);
INSERT INTO events VALUES (87, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'retry', 'enqueued', 'published', 1799049601523, NULL);
INSERT INTO events VALUES (88, 'ntc_dcx0000w017zk67a8qarvk6w', 'retry', 'enqueued', 'published', 1799049601523, NULL);
INSERT INTO events VALUES (89, 'ntc_dcx00061592n65nsf4jz6f5c', 'retry', 'enqueued', 'published', 1799049601523, NULL);
INSERT INTO events VALUES (90, 'ntc_dcx0004e6527ny4pca9dwmsq', 'enqueued', 'processing', 'claimed', 1799049601632, NULL);
INSERT INTO events VALUES (91, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'enqueued', 'processing', 'claimed', 1799049601632, NULL);
INSERT INTO events VALUES (92, 'ntc_dcx0000w017zk67a8qarvk6w', 'enqueued', 'processing', 'claimed', 1799049601632, NULL);
INSERT INTO events VALUES (93, 'ntc_dcx00061592n65nsf4jz6f5c', 'enqueued', 'processing', 'claimed', 1799049601632, NULL);
INSERT INTO events VALUES (94, 'ntc_dcx0004e6527ny4pca9dwmsq', 'processing', 'unknown', 'provider_window_closed', 1799049601659, NULL);
INSERT INTO events VALUES (95, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'processing', 'unknown', 'provider_window_closed', 1799049601659, NULL);
INSERT INTO events VALUES (96, 'ntc_dcx0000w017zk67a8qarvk6w', 'processing', 'unknown', 'provider_window_closed', 1799049601659, NULL);
INSERT INTO events VALUES (97, 'ntc_dcx00061592n65nsf4jz6f5c', 'processing', 'unknown', 'provider_window_closed', 1799049601659, NULL);
INSERT INTO events VALUES (98, 'ntc_dcqq807r256kqbs7rmg79x1a', 'sent', 'sent', 'delivery_delivered', 1799049601966, NULL);
INSERT INTO events VALUES (99, 'ntc_dcx0007cr25btvsn4a3dcwfc', 'unknown', 'sent', 'verdict_sent', 1799049601992, NULL);
INSERT INTO events VALUES (100, 'ntc_dcx0000w017zk67a8qarvk6w', 'unknown', 'failed', 'verdict_not_sent', 1799049602008, NULL);
INSERT INTO events VALUES (101, 'ntc_dcxn30p88e5xr67bjbym8phy', NULL, 'pending', 'sent_again', 1799049602021, NULL);
INSERT INTO events VALUES (102, 'ntc_dcx00061592n65nsf4jz6f5c', 'unknown', 'unknown', 'sent_again', 1799049602021, NULL);
INSERT INTO events VALUES (103, 'ntc_dcxn30p88e5xr67bjbym8phy', 'pending', 'enqueued', 'published', 1799049602034, NULL);
INSERT INTO events VALUES (104, 'ntc_dcxn30p88e5xr67bjbym8phy', 'enqueued', 'processing', 'claimed', 1799049602138, NULL);
INSERT INTO events VALUES (105, 'ntc_dcxn30p88e5xr67bjbym8phy', 'processing', 'sent', 'accepted', 1799049602185, NULL);
INSERT INTO events VALUES (106, 'ntc_dcxn30p5cb310pedsd7st5ct', NULL, 'pending', 'recorded', 1799049602310, NULL);
INSERT INTO events VALUES (107, 'ntc_dcxn30p5cb310pedsd7st5ct', 'pending', 'enqueued', 'published', 1799049602322, NULL);
INSERT INTO events VALUES (108, 'ntc_dcxn30p3289qzg28ra47xxs7', NULL, 'pending', 'recorded', 1799049602329, NULL);
INSERT INTO events VALUES (109, 'ntc_dcxn30p3289qzg28ra47xxs7', 'pending', 'enqueued', 'published', 1799049602339, NULL);
INSERT INTO events VALUES (110, 'ntc_dcxn30gxn9e031hxpxeq2k1d', NULL, 'pending', 'recorded', 1799049602343, NULL);
INSERT INTO events VALUES (111, 'ntc_dcxn30gxn9e031hxpxeq2k1d', 'pending', 'enqueued', 'published', 1799049602351, NULL);
INSERT INTO events VALUES (112, 'ntc_dcxn30m38xve0fh860xznw7g', NULL, 'pending', 'recorded', 1799049602359, NULL);
INSERT INTO events VALUES (113, 'ntc_dcxn30m38xve0fh860xznw7g', 'pending', 'enqueued', 'published', 1799049602372, NULL);
INSERT INTO events VALUES (114, 'ntc_dcxn30j23sb298m66szk3bc5', NULL, 'pending', 'recorded', 1799049602379, NULL);
INSERT INTO events VALUES (115, 'ntc_dcxn30j23sb298m66szk3bc5', 'pending', 'enqueued', 'published', 1799049602398, NULL);
INSERT INTO events VALUES (116, 'ntc_dcxn30n5mywqv0fvqj5hj6e0', NULL, 'pending', 'recorded', 1799049602405, NULL);
INSERT INTO events VALUES (117, 'ntc_dcxn30n5mywqv0fvqj5hj6e0', 'pending', 'enqueued', 'published', 1799049602420, NULL);
INSERT INTO events VALUES (118, 'ntc_dcxn30n7p9xewsw13v99pf40', NULL, 'pending', 'recorded', 1799049602427, NULL);
INSERT INTO events VALUES (119, 'ntc_dcxn30p5cb310pedsd7st5ct', 'enqueued', 'processing', 'claimed', 1799049602427, NULL);
INSERT INTO events VALUES (120, 'ntc_dcxn30p3289qzg28ra47xxs7', 'enqueued', 'processing', 'claimed', 1799049602427, NULL);
INSERT INTO events VALUES (121, 'ntc_dcxn30gxn9e031hxpxeq2k1d', 'enqueued', 'processing', 'claimed', 1799049602427, NULL);
INSERT INTO events VALUES (122, 'ntc_dcxn30m38xve0fh860xznw7g', 'enqueued', 'processing', 'claimed', 1799049602427, NULL);
INSERT INTO events VALUES (123, 'ntc_dcxn30j23sb298m66szk3bc5', 'enqueued', 'processing', 'claimed', 1799049602427, NULL);
INSERT INTO events VALUES (124, 'ntc_dcxn30n5mywqv0fvqj5hj6e0', 'enqueued', 'processing', 'claimed', 1799049602427, NULL);
INSERT INTO events VALUES (125, 'ntc_dcxn30n7p9xewsw13v99pf40', 'pending', 'enqueued', 'published', 1799049602439, NULL);
INSERT INTO events VALUES (126, 'ntc_dcxn30k6a66750dx9wnn9va9', NULL, 'pending', 'recorded', 1799049602449, NULL);
INSERT INTO events VALUES (127, 'ntc_dcxn30k6a66750dx9wnn9va9', 'pending', 'enqueued', 'published', 1799049602464, NULL);
INSERT INTO events VALUES (128, 'ntc_dcxn30m9a9ww0ak41hs5pjab', NULL, 'pending', 'recorded', 1799049602470, NULL);
INSERT INTO events VALUES (129, 'ntc_dcxn30m9a9ww0ak41hs5pjab', 'pending', 'enqueued', 'published', 1799049602477, NULL);
INSERT INTO events VALUES (130, 'ntc_dcxn30p5cb310pedsd7st5ct', 'processing', 'sent', 'accepted', 1799049603495, NULL);
INSERT INTO events VALUES (131, 'ntc_dcxn30p3289qzg28ra47xxs7', 'processing', 'sent', 'accepted', 1799049603495, NULL);
INSERT INTO events VALUES (132, 'ntc_dcxn30gxn9e031hxpxeq2k1d', 'processing', 'sent', 'accepted', 1799049603495, NULL);
INSERT INTO events VALUES (133, 'ntc_dcxn30m38xve0fh860xznw7g', 'processing', 'sent', 'accepted', 1799049603495, NULL);
INSERT INTO events VALUES (134, 'ntc_dcxn30j23sb298m66szk3bc5', 'processing', 'sent', 'accepted', 1799049603495, NULL);
INSERT INTO events VALUES (135, 'ntc_dcxn30n5mywqv0fvqj5hj6e0', 'processing', 'sent', 'accepted', 1799049603495, NULL);
INSERT INTO events VALUES (136, 'ntc_dcxn30n7p9xewsw13v99pf40', 'enqueued', 'processing', 'claimed', 1799049603625, NULL);
INSERT INTO events VALUES (137, 'ntc_dcxn30k6a66750dx9wnn9va9', 'enqueued', 'processing', 'claimed', 1799049603625, NULL);
INSERT INTO events VALUES (138, 'ntc_dcxn30m9a9ww0ak41hs5pjab', 'enqueued', 'processing', 'claimed', 1799049603625, NULL);
INSERT INTO events VALUES (139, 'ntc_dcxn30p3289qzg28ra47xxs7', 'sent', 'sent', 'delivery_scheduled', 1799049603667, NULL);
INSERT INTO events VALUES (140, 'ntc_dcxn30gxn9e031hxpxeq2k1d', 'sent', 'sent', 'delivery_sent', 1799049603711, NULL);
INSERT INTO events VALUES (141, 'ntc_dcxn30m38xve0fh860xznw7g', 'sent', 'sent', 'delivery_delayed', 1799049603761, NULL);
INSERT INTO events VALUES (142, 'ntc_dcxn30j23sb298m66szk3bc5', 'sent', 'sent', 'delivery_delivered', 1799049603809, NULL);
INSERT INTO events VALUES (143, 'ntc_dcxn30n5mywqv0fvqj5hj6e0', 'sent', 'sent', 'delivery_failed', 1799049603850, NULL);
INSERT INTO events VALUES (144, 'ntc_dcxn30n7p9xewsw13v99pf40', 'processing', 'sent', 'accepted', 1799049604089, NULL);
INSERT INTO events VALUES (145, 'ntc_dcxn30k6a66750dx9wnn9va9', 'processing', 'sent', 'accepted', 1799049604089, NULL);
INSERT INTO events VALUES (146, 'ntc_dcxn30m9a9ww0ak41hs5pjab', 'processing', 'sent', 'accepted', 1799049604089, NULL);
INSERT INTO events VALUES (147, 'ntc_dcxn30n7p9xewsw13v99pf40', 'sent', 'sent', 'delivery_suppressed', 1799049604230, NULL);
INSERT INTO events VALUES (148, 'ntc_dcxn30k6a66750dx9wnn9va9', 'sent', 'sent', 'delivery_bounced', 1799049604314, NULL);
INSERT INTO events VALUES (149, 'ntc_dcxn30m9a9ww0ak41hs5pjab', 'sent', 'sent', 'delivery_complained', 1799049604367, NULL);
INSERT INTO events VALUES (150, 'ntc_dcxn311f30rcxj4jh99yf22d', NULL, 'pending', 'recorded', 1799049604393, NULL);
INSERT INTO events VALUES (151, 'ntc_dcxn311f30rcxj4jh99yf22d', 'pending', 'enqueued', 'published', 1799049604404, NULL);
INSERT INTO events VALUES (152, 'ntc_dcxn311f30rcxj4jh99yf22d', 'enqueued', 'processing', 'claimed', 1799049604505, NULL);
INSERT INTO events VALUES (153, 'ntc_dcxn311f30rcxj4jh99yf22d', 'processing', 'suppressed', 'recipient_suppressed', 1799049604516, NULL);
INSERT INTO events VALUES (154, 'ntc_dcxn311q4gedjqgnjhc0dxxz', NULL, 'pending', 'recorded', 1799049604588, NULL);
INSERT INTO events VALUES (155, 'ntc_dcxn311q4gedjqgnjhc0dxxz', 'pending', 'enqueued', 'published', 1799049604595, NULL);
INSERT INTO events VALUES (156, 'ntc_dcxn311q4gedjqgnjhc0dxxz', 'enqueued', 'processing', 'claimed', 1799049604697, NULL);
INSERT INTO events VALUES (157, 'ntc_dcxn311q4gedjqgnjhc0dxxz', 'processing', 'failed', 'validation_error', 1799049604740, NULL);
INSERT INTO events VALUES (158, 'ntc_dcxn315pf1hj5q1q4vrjkzxw', NULL, 'expired', 'window_missed', 1799049604849, NULL);
INSERT INTO events VALUES (159, 'ntc_dcxn316fygrgk8wvm4ypc9gp', NULL, 'pending', 'recorded', 1799049604871, NULL);
INSERT INTO events VALUES (160, 'ntc_dcxn316fygrgk8wvm4ypc9gp', 'pending', 'canceled', 'canceled_by_producer', 1799049604884, NULL);
INSERT INTO events VALUES (161, 'ntc_dcxn3104vpd1smdzvykjymmy', NULL, 'external', 'backfilled', 1799049604889, 'old-system');
INSERT INTO events VALUES (162, 'ntc_dcxn312j74mh9xrsqzrv3rxw', NULL, 'pending', 'recorded', 1799049604901, 'backlog');
INSERT INTO events VALUES (163, 'ntc_dcxn314er5x469vxzhdp1r3z', NULL, 'pending', 'recorded', 1799049604920, NULL);
INSERT INTO events VALUES (164, 'ntc_dcxn312j74mh9xrsqzrv3rxw', 'pending', 'enqueued', 'published', 1799049964956, NULL);
INSERT INTO events VALUES (165, 'ntc_dcxn314er5x469vxzhdp1r3z', 'pending', 'enqueued', 'published', 1799049964956, NULL);
INSERT INTO events VALUES (166, 'ntc_dcxn312j74mh9xrsqzrv3rxw', 'enqueued', 'processing', 'claimed', 1799049965058, NULL);
INSERT INTO events VALUES (167, 'ntc_dcxn314er5x469vxzhdp1r3z', 'enqueued', 'processing', 'claimed', 1799049965058, NULL);
INSERT INTO events VALUES (168, 'ntc_dcxn314er5x469vxzhdp1r3z', 'processing', 'dead_letter', 'letter_unreadable', 1799049965073, NULL);
INSERT INTO events VALUES (169, 'ntc_dcxn312j74mh9xrsqzrv3rxw', 'processing', 'sent', 'accepted', 1799049965099, NULL);
INSERT INTO events VALUES (170, 'ntc_dcxn5vbzwzjqc5de6h46dn1f', NULL, 'pending', 'recorded', 1799049965141, NULL);
INSERT INTO events VALUES (171, 'ntc_dcxn5vbzwzjqc5de6h46dn1f', 'pending', 'enqueued', 'published', 1799049965147, NULL);
INSERT INTO events VALUES (172, 'ntc_dcxn5vbzwzjqc5de6h46dn1f', 'enqueued', 'processing', 'claimed', 1799049965251, NULL);
INSERT INTO events VALUES (173, 'ntc_dcxn5vbzwzjqc5de6h46dn1f', 'processing', 'sent', 'accepted', 1799049965291, NULL);
INSERT INTO events VALUES (174, 'rpt_dcxn5v9kbaq2rhc4z1mj67bm', NULL, 'pending', 'recorded', 1799049965412, NULL);
INSERT INTO events VALUES (175, 'rpt_dcxn5v9kbaq2rhc4z1mj67bm', 'pending', 'enqueued', 'published', 1799049965419, NULL);
INSERT INTO events VALUES (176, 'rpt_dcxn5v9kbaq2rhc4z1mj67bm', 'enqueued', 'processing', 'claimed', 1799049965521, NULL);
INSERT INTO events VALUES (177, 'rpt_dcxn5v9kbaq2rhc4z1mj67bm', 'processing', 'sent', 'accepted', 1799049965551, NULL);
INSERT INTO events VALUES (178, 'rpt_dcxn5veyxg7wtpss6tgrs12v', NULL, 'pending', 'recorded', 1799049965681, NULL);
INSERT INTO events VALUES (179, 'rpt_dcxn5veyxg7wtpss6tgrs12v', 'pending', 'enqueued', 'published', 1799049965694, NULL);
INSERT INTO events VALUES (180, 'rpt_dcxn5veyxg7wtpss6tgrs12v', 'enqueued', 'processing', 'claimed', 1799049965796, NULL);
INSERT INTO events VALUES (181, 'rpt_dcxn5veyxg7wtpss6tgrs12v', 'processing', 'unknown', 'disconnected', 1799049965836, NULL);
INSERT INTO events VALUES (182, 'drv_dcxn5vdka20n680r0tbdyf23', NULL, 'pending', 'recorded', 1799049965943, NULL);
INSERT INTO events VALUES (183, 'drt_dcxn5vfybpg1t8y5me2cydq4', NULL, 'pending', 'held', 1799049965943, NULL);
INSERT INTO events VALUES (184, 'drv_dcxn5vdka20n680r0tbdyf23', 'pending', 'enqueued', 'published', 1799049965967, NULL);
INSERT INTO events VALUES (185, 'plg_dcxn5v9g03s2fj58t1kxg919', NULL, 'pending', 'recorded', 1799049965975, NULL);
INSERT INTO events VALUES (186, 'plg_dcxn5v9g03s2fj58t1kxg919', 'pending', 'enqueued', 'published', 1799049965983, NULL);
INSERT INTO events VALUES (187, 'dec_dcxn5vjn92fws76g3rdgz6nf', NULL, 'pending', 'recorded', 1799049966035, NULL);
INSERT INTO events VALUES (188, 'dec_dcxn5vjn92fws76g3rdgz6nf', 'pending', 'enqueued', 'published', 1799049966047, NULL);
INSERT INTO events VALUES (189, 'inv_dcxn5vms09tyxk748p9ksyda', NULL, 'pending', 'recorded', 1799049966050, NULL);
INSERT INTO events VALUES (190, 'inv_dcxn5vms09tyxk748p9ksyda', 'pending', 'enqueued', 'published', 1799049966060, NULL);
INSERT INTO events VALUES (191, 'drv_dcxn5vdka20n680r0tbdyf23', 'enqueued', 'processing', 'claimed', 1799049966068, NULL);
INSERT INTO events VALUES (192, 'plg_dcxn5v9g03s2fj58t1kxg919', 'enqueued', 'processing', 'claimed', 1799049966068, NULL);
INSERT INTO events VALUES (193, 'dec_dcxn5vjn92fws76g3rdgz6nf', 'enqueued', 'processing', 'claimed', 1799049966068, NULL);
INSERT INTO events VALUES (194, 'inv_dcxn5vms09tyxk748p9ksyda', 'enqueued', 'processing', 'claimed', 1799049966068, NULL);
INSERT INTO events VALUES (195, 'drv_dcxn5vdka20n680r0tbdyf23', 'processing', 'sent', 'accepted', 1799049966705, NULL);
INSERT INTO events VALUES (196, 'plg_dcxn5v9g03s2fj58t1kxg919', 'processing', 'sent', 'accepted', 1799049966705, NULL);
INSERT INTO events VALUES (197, 'dec_dcxn5vjn92fws76g3rdgz6nf', 'processing', 'sent', 'accepted', 1799049966705, NULL);
INSERT INTO events VALUES (198, 'inv_dcxn5vms09tyxk748p9ksyda', 'processing', 'sent', 'accepted', 1799049966705, NULL);
INSERT INTO events VALUES (199, 'ntc_dcxn5vg49m4ey500mr3tsqhn', NULL, 'pending', 'recorded', 1799049966802, NULL);
INSERT INTO events VALUES (200, 'ntc_dcxn5vg49m4ey500mr3tsqhn', 'pending', 'enqueued', 'published', 1799049966815, NULL);
INSERT INTO events VALUES (201, 'ntc_dcxn5vg49m4ey500mr3tsqhn', 'enqueued', 'processing', 'claimed', 1799049966916, NULL);
INSERT INTO events VALUES (202, 'ntc_dcxn5vg49m4ey500mr3tsqhn', 'processing', 'sent', 'accepted', 1799049966942, NULL);
INSERT INTO events VALUES (203, 'ntc_dcxn5vx9ry81vvq9v7m0gj76', NULL, 'pending', 'recorded', 1799049967178, NULL);
INSERT INTO events VALUES (204, 'ntc_dcxn5vx9ry81vvq9v7m0gj76', 'pending', 'enqueued', 'published', 1799049967202, NULL);
INSERT INTO events VALUES (205, 'ntc_dcxn5vx9ry81vvq9v7m0gj76', 'enqueued', 'processing', 'claimed', 1799049967307, NULL);
INSERT INTO events VALUES (206, 'ntc_dcxn5vx9ry81vvq9v7m0gj76', 'processing', 'sent', 'accepted', 1799049967328, NULL);
INSERT INTO events VALUES (207, 'cmp_dcxn5vs6h8qqza3gsy1wgdyq', NULL, 'pending', 'recorded', 1799049967421, NULL);
INSERT INTO events VALUES (208, 'cmp_dcxn5vsw8857a6he1n8qzg8m', NULL, 'pending', 'recorded', 1799049967421, NULL);
INSERT INTO events VALUES (209, 'ann_dcxn5vrjgdcxhs2cm8wc9w80', NULL, 'pending', 'recorded', 1799049967479, NULL);
INSERT INTO events VALUES (210, 'rnw_dcxn5vrzmpxbv63h5g46fzmg', NULL, 'pending', 'recorded', 1799049967496, NULL);
INSERT INTO events VALUES (211, 'cmp_dcxn5vs6h8qqza3gsy1wgdyq', 'pending', 'enqueued', 'published', 1799049967519, NULL);
INSERT INTO events VALUES (212, 'cmp_dcxn5vsw8857a6he1n8qzg8m', 'pending', 'enqueued', 'published', 1799049967519, NULL);
INSERT INTO events VALUES (213, 'ann_dcxn5vrjgdcxhs2cm8wc9w80', 'pending', 'enqueued', 'published', 1799049967519, NULL);
INSERT INTO events VALUES (214, 'rnw_dcxn5vrzmpxbv63h5g46fzmg', 'pending', 'enqueued', 'published', 1799049967519, NULL);
INSERT INTO events VALUES (215, 'cmp_dcxn5vs6h8qqza3gsy1wgdyq', 'enqueued', 'processing', 'claimed', 1799049967621, NULL);
INSERT INTO events VALUES (216, 'cmp_dcxn5vsw8857a6he1n8qzg8m', 'enqueued', 'processing', 'claimed', 1799049967621, NULL);
INSERT INTO events VALUES (217, 'ann_dcxn5vrjgdcxhs2cm8wc9w80', 'enqueued', 'processing', 'claimed', 1799049967621, NULL);
INSERT INTO events VALUES (218, 'rnw_dcxn5vrzmpxbv63h5g46fzmg', 'enqueued', 'processing', 'claimed', 1799049967621, NULL);
INSERT INTO events VALUES (219, 'cmp_dcxn5vs6h8qqza3gsy1wgdyq', 'processing', 'sent', 'accepted', 1799049968075, NULL);
INSERT INTO events VALUES (220, 'cmp_dcxn5vsw8857a6he1n8qzg8m', 'processing', 'sent', 'accepted', 1799049968075, NULL);
INSERT INTO events VALUES (221, 'ann_dcxn5vrjgdcxhs2cm8wc9w80', 'processing', 'sent', 'accepted', 1799049968075, NULL);
INSERT INTO events VALUES (222, 'rnw_dcxn5vrzmpxbv63h5g46fzmg', 'processing', 'sent', 'accepted', 1799049968075, NULL);
INSERT INTO events VALUES (223, 'ann_dcxn5w2hdq2wp563zm8hk950', NULL, 'pending', 'recorded', 1799049968321, NULL);
INSERT INTO events VALUES (224, 'ann_dcxn5w2hdq2wp563zm8hk950', 'pending', 'enqueued', 'published', 1799049968336, NULL);
INSERT INTO events VALUES (225, 'ann_dcxn5w2hdq2wp563zm8hk950', 'enqueued', 'processing', 'claimed', 1799049968438, NULL);
INSERT INTO events VALUES (226, 'ann_dcxn5w2hdq2wp563zm8hk950', 'processing', 'suppressed', 'recipient_suppressed', 1799049968448, NULL);
INSERT INTO events VALUES (227, 'inv_dcxn5w3z8p14w5exf5529w0v', NULL, 'pending', 'recorded', 1799049968513, NULL);
INSERT INTO events VALUES (228, 'inv_dcxn5w3z8p14w5exf5529w0v', 'pending', 'enqueued', 'published', 1799049968529, NULL);
INSERT INTO events VALUES (229, 'inv_dcxn5w3z8p14w5exf5529w0v', 'enqueued', 'processing', 'claimed', 1799049968631, NULL);
INSERT INTO events VALUES (230, 'inv_dcxn5w3z8p14w5exf5529w0v', 'processing', 'retry', 'paused', 1799049968641, NULL);
INSERT INTO events VALUES (231, 'ntc_dcxn5w5049es63yc4pg89z8v', NULL, 'pending', 'recorded', 1799049968665, NULL);
INSERT INTO events VALUES (232, 'cmp_dcxn5w0h8tp2mer86fbm4hxm', NULL, 'pending', 'recorded', 1799049968684, NULL);
INSERT INTO events VALUES (233, 'cmp_dcxn5w1fn1zbp57tgh5d34f7', NULL, 'pending', 'recorded', 1799049968684, NULL);
INSERT INTO events VALUES (234, 'drt_dcxn5vfybpg1t8y5me2cydq4', 'pending', 'enqueued', 'published', 1799053568716, NULL);
INSERT INTO events VALUES (235, 'ntc_dcxn5w5049es63yc4pg89z8v', 'pending', 'enqueued', 'published', 1799053568716, NULL);
INSERT INTO events VALUES (236, 'cmp_dcxn5w0h8tp2mer86fbm4hxm', 'pending', 'enqueued', 'published', 1799053568716, NULL);
INSERT INTO events VALUES (237, 'cmp_dcxn5w1fn1zbp57tgh5d34f7', 'pending', 'enqueued', 'published', 1799053568716, NULL);
INSERT INTO events VALUES (238, 'drt_dcxn5vfybpg1t8y5me2cydq4', 'enqueued', 'processing', 'claimed', 1799053568817, NULL);
INSERT INTO events VALUES (239, 'ntc_dcxn5w5049es63yc4pg89z8v', 'enqueued', 'processing', 'claimed', 1799053568817, NULL);
INSERT INTO events VALUES (240, 'cmp_dcxn5w0h8tp2mer86fbm4hxm', 'enqueued', 'processing', 'claimed', 1799053568817, NULL);
INSERT INTO events VALUES (241, 'cmp_dcxn5w1fn1zbp57tgh5d34f7', 'enqueued', 'processing', 'claimed', 1799053568817, NULL);
INSERT INTO events VALUES (242, 'drt_dcxn5vfybpg1t8y5me2cydq4', 'processing', 'retry', 'held', 1799053568826, NULL);
INSERT INTO events VALUES (243, 'ntc_dcxp20cqgcg609aqvy2kg1kz', NULL, 'pending', 'recorded', 1799053569616, NULL);
INSERT INTO events VALUES (244, 'ntc_dcxp20cqgcg609aqvy2kg1kz', 'pending', 'enqueued', 'published', 1799053569664, NULL);
INSERT INTO events VALUES (245, 'ntc_dcxp20a58qvds7m8ctpw748t', NULL, 'pending', 'recorded', 1799053569682, NULL);
INSERT INTO events VALUES (246, 'ntc_dcxp20a58qvds7m8ctpw748t', 'pending', 'enqueued', 'published', 1799053569692, NULL);
INSERT INTO events VALUES (247, 'ntc_dcxp20cqgcg609aqvy2kg1kz', 'enqueued', 'processing', 'claimed', 1799053569771, NULL);
INSERT INTO events VALUES (248, 'ntc_dcxp20a58qvds7m8ctpw748t', 'enqueued', 'processing', 'claimed', 1799053569771, NULL);
INSERT INTO events VALUES (249, 'ntc_dcxp20cqgcg609aqvy2kg1kz', 'processing', 'retry', 'disconnected', 1799053570005, NULL);
INSERT INTO events VALUES (250, 'ntc_dcxp20a58qvds7m8ctpw748t', 'processing', 'retry', 'security_error', 1799053570005, NULL);
INSERT INTO events VALUES (251, 'rpt_dcxp20n9cnbqvn76vxprbsxf', NULL, 'pending', 'recorded', 1799053570065, NULL);
INSERT INTO events VALUES (252, 'rpt_dcxp20n9cnbqvn76vxprbsxf', 'pending', 'enqueued', 'published', 1799053570079, NULL);
INSERT INTO events VALUES (253, 'rpt_dcxp20n9cnbqvn76vxprbsxf', 'enqueued', 'processing', 'claimed', 1799053570182, NULL);
INSERT INTO events VALUES (254, 'rpt_dcxp20n9cnbqvn76vxprbsxf', 'processing', 'retry', 'paused', 1799053570220, NULL);
INSERT INTO events VALUES (255, 'ntc_dcxp4tktamj82d2f7n3bey3r', NULL, 'pending', 'recorded', 1799053930372, NULL);
INSERT INTO events VALUES (256, 'ntc_dcxp4tjwskq9h83jzpn54dt2', NULL, 'pending', 'recorded', 1799053930385, NULL);
INSERT INTO events VALUES (257, 'ann_dcxp4tk3nwzh6h1w8qn3kh5s', NULL, 'pending', 'recorded', 1799053930397, NULL);
INSERT INTO events VALUES (258, 'rpx_dcxp4tj1qqb6tg916ytp5c74', NULL, 'pending', 'recorded', 1799053930409, NULL);
INSERT INTO events VALUES (259, 'rnw_dcxp4tj02a8md3ttfsxq94xy', NULL, 'pending', 'recorded', 1799053930425, NULL);
INSERT INTO events VALUES (260, 'ntc_dcxp4tnp5jcr5b4spk506x4n', NULL, 'pending', 'recorded', 1799053930437, NULL);
INSERT INTO events VALUES (261, 'ntc_dcxp4tqv770qwxt32ty42tmp', NULL, 'pending', 'recorded', 1799053930459, NULL);
INSERT INTO events VALUES (262, 'ntc_dcxp4tqv770qwxt32ty42tmp', 'pending', 'enqueued', 'published', 1799053930472, NULL);
INSERT INTO events VALUES (263, 'ntc_dcxp4tqv770qwxt32ty42tmp', 'enqueued', 'processing', 'claimed', 1799053930575, NULL);
INSERT INTO events VALUES (264, 'ntc_dcxp4tge0nvcpmg4017x2333', NULL, 'pending', 'recorded', 1799053930605, NULL);
INSERT INTO events VALUES (265, 'ntc_dcxp4tge0nvcpmg4017x2333', 'pending', 'enqueued', 'published', 1799053930616, NULL);

-- suppressions: recipient_hash, family, reason, until, lifted_at, created_at, fact_at, news_at, outbox_id
INSERT INTO suppressions VALUES ('19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'complained', NULL, NULL, 1799049604367, 1799049604361, 1799049604361, 'ntc_dcxn30m9a9ww0ak41hs5pjab');
INSERT INTO suppressions VALUES ('2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'manual', 1801641604550, 1799049604567, 1799049604552, 1799049604552, NULL, NULL);
INSERT INTO suppressions VALUES ('9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'manual', 1801641604536, NULL, 1799049604539, 1799049604539, NULL, NULL);
INSERT INTO suppressions VALUES ('c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'unsubscribed', NULL, NULL, 1799049968315, 1799049968315, NULL, 'ann_dcxn5vrjgdcxhs2cm8wc9w80');
INSERT INTO suppressions VALUES ('dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'bounced', NULL, NULL, 1799049604314, 1799049604310, 1799049604310, 'ntc_dcxn30k6a66750dx9wnn9va9');

-- pauses: scope, reason, until, strikes, probe_token, created_at, set_by
INSERT INTO pauses VALUES ('*', 'maintenance', 1799061131237, 1, NULL, 1799053931283, 'operator');
INSERT INTO pauses VALUES ('invitation', 'wrong_content', 1799067968498, 1, NULL, 1799049968503, 'operator');
INSERT INTO pauses VALUES ('report', 'domain_not_verified', 1799053690220, 2, NULL, 1799049965836, 'system');

-- pace: name, next_free_at
INSERT INTO pace VALUES ('resend', 1799053570123);
INSERT INTO pace VALUES ('cloudflare', 1799053570328);
INSERT INTO pace VALUES ('domain:aa61c3f0091fc3f0ad4684b7c90f21495e499a9474f5cf443859b4d64af010b7', 1799053570401);

-- parking: hash, source, reason, body, body_bytes, times, first_seen_at, last_seen_at, origin, state, closed_at
INSERT INTO parking VALUES ('7d540734cecd0bdfeaf4a6ac906a68aa8c302d25b5c343fb8e093152d896a565', 'receipts', 'receipt_time_invalid', '', 239, 1, 1798992005940, 1798992005940, 'msg_1', 'replayed', 1799049601962);
INSERT INTO parking VALUES ('row-ntc_dcxn314er5x469vxzhdp1r3z', 'outbox', 'letter_unreadable', '', 0, 1, 1799049965073, 1799049965073, 'ntc_dcxn314er5x469vxzhdp1r3z', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-refused', 'letterbox', 'address_at_missing', '', 0, 1, 1799049967072, 1799049967072, 'letter-refused', 'parked', NULL);
INSERT INTO parking VALUES ('box-letter-discarded', 'letterbox', 'address_at_missing', '', 0, 1, 1799049967098, 1799049967098, 'letter-discarded', 'discarded', 1799049967139);
INSERT INTO parking VALUES ('box-letter-mended', 'letterbox', 'address_at_missing', '', 0, 1, 1799049967118, 1799049967118, 'letter-mended', 'replayed', 1799049967178);
INSERT INTO parking VALUES ('7edb72264a9479687ade70a6ca84e217b4df6ab97262b0fe472b1944db25406f', 'queue', 'envelope_unreadable', 'no envelope', 11, 1, 1799049967300, 1799049967300, NULL, 'parked', NULL);
INSERT INTO parking VALUES ('33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'queue', 'envelope_kind_unknown', '', 29, 1, 1799049967300, 1799049967300, NULL, 'discarded', 1799049967371);
INSERT INTO parking VALUES ('adc70a1c0d687851c1cfe44b634149b504e58fcd7af077ae7a93cbedcd55f1b1', 'receipts', 'receipt_type_unknown', '{"type":"email.of_a_new_kind","created_at":"2027-01-04T08:06:07.387Z","data":{"email_id":"0adcc5f5-2f9f-48d5-b16e-539599c79fb3","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dcxn30p5cb310pedsd7st5ct"}}}', 233, 1, 1799049967391, 1799049967391, 'msg_10', 'parked', NULL);
INSERT INTO parking VALUES ('bd67dcfbce236a36839b1a85544223c990658457df0a76eaa015aa58c3de14e0', 'receipts', 'receipt_time_invalid', '{"type":"email.delivered","created_at":"2027-01-05T14:06:07.408Z","data":{"email_id":"0adcc5f5-2f9f-48d5-b16e-539599c79fb3","to":["sent@example.com"],"tags":{"sealpost_env":"stored","sealpost_id":"ntc_dcxn30p5cb310pedsd7st5ct"}}}', 229, 1, 1799049967413, 1799049967413, 'msg_11', 'parked', NULL);

-- relay_health: id, last_tick_at, published, settled, remaining, broker_error
INSERT INTO relay_health VALUES (1, 1799053568731, 4, 0, 0, NULL);

-- receipts: event_id, news, detail, at, received_at, provider, provider_scope, message_id, tagged_id, recipient_hash, of_the_row, outbox_id, processed_at
INSERT INTO receipts VALUES ('msg_1', 'delivered', NULL, 1799100005931, 1799049601966, 'resend', 'main', '89e6d7b6-e14b-4c05-a108-f0f34581196b', 'ntc_dcqq807r256kqbs7rmg79x1a', 'cbbc185263a2c9758537ab06413b71bc79deefc3faf8a247c7ee1d922ff3b538', 0, 'ntc_dcqq807r256kqbs7rmg79x1a', 1799049601966);
INSERT INTO receipts VALUES ('msg_12', 'delivered', NULL, 1799053570342, 1799053570348, 'resend', 'main', '049e424f-e462-4074-8786-d2e34dfe182b', NULL, '1538f1313c52e176d7e4673cd8f8c925a5f11a5653d2ec2b42ad2cb528ee66a9', 0, NULL, NULL);
INSERT INTO receipts VALUES ('msg_2', 'scheduled', NULL, 1799049603663, 1799049603667, 'resend', 'main', 'c90f9dd3-1c86-4651-8bfa-7be1769b9536', 'ntc_dcxn30p3289qzg28ra47xxs7', 'dc690f928714bdbe84336bbd75852c779a6856fa612b62919e5323890667a72f', 0, 'ntc_dcxn30p3289qzg28ra47xxs7', 1799049603667);
INSERT INTO receipts VALUES ('msg_3', 'sent', NULL, 1799049603708, 1799049603711, 'resend', 'main', '03cd7e35-5813-44da-8597-13b037363550', 'ntc_dcxn30gxn9e031hxpxeq2k1d', 'fcde7692a368b75fbed8febbf2d949880618ebbebdc04a26c5d89d91509c48a6', 0, 'ntc_dcxn30gxn9e031hxpxeq2k1d', 1799049603711);
INSERT INTO receipts VALUES ('msg_4', 'delayed', NULL, 1799049603758, 1799049603761, 'resend', 'main', 'f4cd0f0c-9733-4fe2-b70e-7ab0a43b4b8d', 'ntc_dcxn30m38xve0fh860xznw7g', 'fe261792104ca4b3263f8c6982a96accdbf8f5b2985b909ec8fc9088fe8677ed', 0, 'ntc_dcxn30m38xve0fh860xznw7g', 1799049603761);
INSERT INTO receipts VALUES ('msg_5', 'delivered', NULL, 1799049603807, 1799049603809, 'resend', 'main', '69d94d67-10e3-4dbd-b088-8ec9dbbc809d', 'ntc_dcxn30j23sb298m66szk3bc5', '8dd9b5832d61a86842fe7e5a5756f7aec0c1c11951bd3d33fbf8d2b4940db87b', 0, 'ntc_dcxn30j23sb298m66szk3bc5', 1799049603809);
INSERT INTO receipts VALUES ('msg_6', 'failed', NULL, 1799049603846, 1799049603850, 'resend', 'main', '0c0a88aa-eddd-42ba-811d-ac381a54ef3b', 'ntc_dcxn30n5mywqv0fvqj5hj6e0', '295b376cb0d2d8331374e1332e634789c026607671508e780fc3940d22eb0469', 0, 'ntc_dcxn30n5mywqv0fvqj5hj6e0', 1799049603850);
INSERT INTO receipts VALUES ('msg_7', 'suppressed', NULL, 1799049604227, 1799049604230, 'resend', 'main', 'cfc2bf05-1ae7-4bc5-9297-989580103b41', 'ntc_dcxn30n7p9xewsw13v99pf40', '4f5774b16b3968d226f535b64ab6e91fdf2844d1ad38de977f6b6e98e348d195', 0, 'ntc_dcxn30n7p9xewsw13v99pf40', 1799049604230);
INSERT INTO receipts VALUES ('msg_8', 'bounced', 'permanent', 1799049604310, 1799049604314, 'resend', 'main', 'd86f2532-3f29-45ae-a2a9-7a64be4f086a', 'ntc_dcxn30k6a66750dx9wnn9va9', 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', 0, 'ntc_dcxn30k6a66750dx9wnn9va9', 1799049604314);
INSERT INTO receipts VALUES ('msg_9', 'complained', NULL, 1799049604361, 1799049604367, 'resend', 'main', '25affdfe-80ac-4d57-9267-8950d254de9c', 'ntc_dcxn30m9a9ww0ak41hs5pjab', '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', 0, 'ntc_dcxn30m9a9ww0ak41hs5pjab', 1799049604367);

-- suppression_history: seq, recipient_hash, family, change, reason, until, outbox_id, at
INSERT INTO suppression_history VALUES (1, 'dfb48654549a81c10ed275dad6d8343f59f7ddce1eb0d2184188ca15d8afa7d5', '*', 'suppressed', 'bounced', NULL, 'ntc_dcxn30k6a66750dx9wnn9va9', 1799049604314);
INSERT INTO suppression_history VALUES (2, '19f3cfcdbada316318234717c3105ccb5210358c92df8b2cf73304691b8c2004', '*', 'suppressed', 'complained', NULL, 'ntc_dcxn30m9a9ww0ak41hs5pjab', 1799049604367);
INSERT INTO suppression_history VALUES (3, '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'suppressed', 'manual', 1801641604536, NULL, 1799049604539);
INSERT INTO suppression_history VALUES (4, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'suppressed', 'manual', 1801641604550, NULL, 1799049604552);
INSERT INTO suppression_history VALUES (5, '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'lifted', 'manual', 1801641604550, NULL, 1799049604567);
INSERT INTO suppression_history VALUES (6, 'c22ed70c8f2844c9653dbe991366feeb194f3909c0888c950c168b920c5ba425', 'announcement', 'suppressed', 'unsubscribed', NULL, 'ann_dcxn5vrjgdcxhs2cm8wc9w80', 1799049968315);

-- operator_log: seq, at, operator, action, subject, result, note, was, selection, chain
INSERT INTO operator_log VALUES (1, 1799049601962, '06e55b63', 'parking_replayed', '7d540734cecd0bdfeaf4a6ac906a68aa8c302d25b5c343fb8e093152d896a565', 'replayed', 'its time has come', 'parked', NULL, '70a06c1050b8fe545b779043e7caf7386e9d2d22b35aedd04cef2b4753a65493');
INSERT INTO operator_log VALUES (2, 1799049601992, '06e55b63', 'unknown_resolve', 'ntc_dcx0007cr25btvsn4a3dcwfc', 'sent', 'seen at the provider', 'unknown', NULL, 'fb4e672c2a10e3ccd6f06e6b14f8c3ee7d0a9b757bbb2c9c609b15f2cc6a094d');
INSERT INTO operator_log VALUES (3, 1799049602008, '06e55b63', 'unknown_resolve', 'ntc_dcx0000w017zk67a8qarvk6w', 'not_sent', 'seen at the provider', 'unknown', NULL, 'a71b970a3d516dec30e3c335b6f72f68bce779492963d72d5a08844000d5b74e');
INSERT INTO operator_log VALUES (4, 1799049602021, '06e55b63', 'unknown_resolve', 'ntc_dcx00061592n65nsf4jz6f5c', 'send_again', 'seen at the provider', 'unknown', NULL, 'e12a427fbe90feacda87059295297752a5b47da41b91590f39a56d1c1a131478');
INSERT INTO operator_log VALUES (5, 1799049604539, '06e55b63', 'recipient_suppressed', '9df611ddad95ed4add3c56e9182038e58b8016c23f328718edf1047836b9402b', '*', 'asked by phone', NULL, NULL, 'c8d1ba72b170c8ce1bb2c7d4bdb3651bbda672c7c8f93d45d3a36337a9757013');
INSERT INTO operator_log VALUES (6, 1799049604552, '06e55b63', 'recipient_suppressed', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked by phone', NULL, NULL, 'c32dcb42829c2eeee2dac12012bb5fc26919305625fcaa0172c3ee3b0e96853f');
INSERT INTO operator_log VALUES (7, 1799049604567, '06e55b63', 'suppression_lifted', '2e0a2e21def84772225b9eb30202c62c848d12e145ee481f471283b2b03b0439', '*', 'asked again', 'manual', NULL, 'b2ff9f720fd1e1fff17eed36e32a06cbc8a2bc35c7defe3cb2e1a02a602ebfec');
INSERT INTO operator_log VALUES (8, 1799049965389, '06e55b63', 'person_forgotten', 'c9c44cb4def3691926dc75a9572bd04e493904b0e5351b985fe85d619b84a02f', 'forgotten', 'asked by phone', NULL, NULL, '66219b8cc210be1b44133479306450998296db64206805081d88c920337872c6');
INSERT INTO operator_log VALUES (9, 1799049965930, '06e55b63', 'pause_lifted', 'report', 'runs_out', NULL, 'disconnected', NULL, 'c218b0e0987c5cf17b8cf5aad2becbf5fd227794afeea7fa7b352ef3c23742c3');
INSERT INTO operator_log VALUES (10, 1799049967139, '06e55b63', 'parking_discarded', 'box-letter-discarded', 'discarded', 'not needed', 'parked', NULL, '42b9b0a4e9080fb0bc7d0bf2a963e1c12962fb7bba3cf7140a41276b4c826e6f');
INSERT INTO operator_log VALUES (11, 1799049967153, '06e55b63', 'parking_replayed', 'box-letter-mended', 'read_again', NULL, 'parked', NULL, '82c91fa8de4b4dc4f8c0ea6b85de3294ce3f7035e8dde08674070298e99c9fc8');
INSERT INTO operator_log VALUES (12, 1799049967371, '06e55b63', 'parking_discarded', '33c1b5f42ee20aaef4336b8cd067227f4db3a4f092161075b17c62875131598b', 'discarded', 'it was a test', 'parked', NULL, 'eb6781e116326ee8141713fb878b4ff9ada1d4be04f6836d66b7273ac6e657cd');
INSERT INTO operator_log VALUES (13, 1799049968503, '06e55b63', 'pause_set', 'invitation', 'wrong_content', 'a wrong link', NULL, '{"until":"2027-01-04T13:06:08.498Z"}', 'ea0e832abf4fd609d10326d3524a5b797d7a44164101f116a0196a11c15d076f');
INSERT INTO operator_log VALUES (14, 1799053931283, '06e55b63', 'pause_set', '*', 'maintenance', NULL, NULL, '{"until":"2027-01-04T11:12:11.237Z"}', NULL);
INSERT INTO operator_log VALUES (15, 1799053931300, '06e55b63', 'pause_set', '*', 'reputation', NULL, 'maintenance', '{"until":"2027-01-04T10:12:11.297Z"}', NULL);

-- letter_secrets: fact, outbox_id
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dcxn5vrzmpxbv63h5g46fzmg');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dcxn5vrzmpxbv63h5g46fzmg');
INSERT INTO letter_secrets VALUES ('43f4416a590f33ede76e336ae1707e57e7980ee11b136c6176c9c5e40422ff0c', 'rnw_dcxp4tj02a8md3ttfsxq94xy');
INSERT INTO letter_secrets VALUES ('db5ec21fd2e008e7acc76710a3c2ffd14cd3adbb38ed6654e7eb92f3d1061af8', 'rnw_dcxp4tj02a8md3ttfsxq94xy');

-- replays: seq, request, batch, mode, fresh, known, changed, at
INSERT INTO replays VALUES (1, 'ntc_dcxn3104vpd1smdzvykjymmy', 'old-system', 'backfill', 1, 0, 0, 1799049604889);
INSERT INTO replays VALUES (2, 'ntc_dcxn312j74mh9xrsqzrv3rxw', 'backlog', 'send', 1, 1, 0, 1799049604901);

-- tallies: name, family, value, request
INSERT INTO tallies VALUES ('duplicate', 'notice', 1, 'ntc_dcxn312j74mh9xrsqzrv3rxw');
INSERT INTO tallies VALUES ('expired', 'notice', 1, 'ntc_dcxn315pf1hj5q1q4vrjkzxw');
INSERT INTO tallies VALUES ('suppressed', 'announcement', 1, 'ann_dcxn5w2hdq2wp563zm8hk950');
INSERT INTO tallies VALUES ('suppressed', 'notice', 1, 'ntc_dcxn311f30rcxj4jh99yf22d');

-- attachments: outbox_id, position, body
INSERT INTO attachments VALUES ('rpt_dcxn304em69z54yd09ajt490', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}');
INSERT INTO attachments VALUES ('rpt_dcxn5v9kbaq2rhc4z1mj67bm', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}');
INSERT INTO attachments VALUES ('rpt_dcxn5veyxg7wtpss6tgrs12v', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}');
INSERT INTO attachments VALUES ('rpt_dcxp20n9cnbqvn76vxprbsxf', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}');
INSERT INTO attachments VALUES ('rpx_dcx0004t0dgq5v3dt32ghght', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}');
INSERT INTO attachments VALUES ('rpx_dcxp4tj1qqb6tg916ytp5c74', 0, '{"content":"ZGF5LG1haWxzCk1vbmRheSwzCg==","contentType":"text/csv","filename":"report.csv"}');

-- leads: email, name, organisation, phone, first_seen_at, last_seen_at
INSERT INTO leads VALUES ('demo-visitor@example.com', 'Ada', 'Example Ltd', '+49 30 1234', 1799049965943, 1799049965943);

-- form_submissions: id, form, email, fields, received_at, request
INSERT INTO form_submissions VALUES ('form-demo-visitor', 'demo_request', 'demo-visitor@example.com', '{"email":"demo-visitor@example.com","message":"Next week?","name":"Ada","organisation":"Example Ltd","phone":"+49 30 1234"}', 1799049965943, 'req_e7naskg5273mzaynthhmwchxa8');
INSERT INTO form_submissions VALUES ('form-pledged', 'pledge', 'pledged@example.com', '{"amount":"49.90","beneficiary":"The library","currency":"EUR","email":"pledged@example.com","name":"Ada"}', 1799049965975, 'req_vd0ee2a1mywy1hzgdkmb6f671g');
INSERT INTO form_submissions VALUES ('form-undecided', 'application', 'undecided@example.com', '{"email":"undecided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799049965992, 'req_xa7sfxrkwedvpzrfc9mzs3rdsr');
INSERT INTO form_submissions VALUES ('form-decided', 'application', 'decided@example.com', '{"email":"decided@example.com","message":"I would like to.","name":"Ada","programme":"Mentoring"}', 1799049966006, 'req_3xac2wskjsxp7w7df0tm38pz1g');

-- applications: seq, id, email, name, programme, message, received_at, decision, round, decided_at, outbox_id
INSERT INTO applications VALUES (1, 'form-undecided', 'undecided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799049965992, NULL, 0, NULL, NULL);
INSERT INTO applications VALUES (2, 'form-decided', 'decided@example.com', 'Ada', 'Mentoring', 'I would like to.', 1799049966006, 'accepted', 1, 1799049966035, 'dec_dcxn5vjn92fws76g3rdgz6nf');

-- invitations: seq, id, programme_id, programme, email, name, inviter_name, invited_at, outbox_id
INSERT INTO invitations VALUES (1, 'cf2b536d11276de05a2749f0d649d19c', 'programme-invited', 'Mentoring', 'invited@example.com', 'Ada', 'Grace', 1799049966050, 'inv_dcxn5vms09tyxk748p9ksyda');
INSERT INTO invitations VALUES (2, 'a1f992b708f1e4072310d69c3f26b0fc', 'programme-in_paused_family', 'Mentoring', 'in-paused-family@example.com', 'Ada', 'Grace', 1799049968513, 'inv_dcxn5w3z8p14w5exf5529w0v');

-- pledges: id, email, name, amount, currency, beneficiary, recorded_at, outbox_id
INSERT INTO pledges VALUES ('form-pledged', 'pledged@example.com', 'Ada', '49.90', 'EUR', 'The library', 1799049965975, 'plg_dcxn5v9g03s2fj58t1kxg919');

-- letterbox: seq, id, intent, created_at, closed_at, outbox_id, secret, refused, edits
INSERT INTO letterbox VALUES (1, 'letter-adopted', '', 1799049966791, 1799049966802, 'ntc_dcxn5vg49m4ey500mr3tsqhn', NULL, NULL, 0);
INSERT INTO letterbox VALUES (2, 'letter-refused', '{"family":"notice","idempotencyKey":"letter_refused","to":"nobody","content":{"subject":"The mail \"letter_refused\"","text":"Good news."}}', 1799049967060, 1799049967072, NULL, NULL, 'address_at_missing', 0);
INSERT INTO letterbox VALUES (3, 'letter-discarded', '', 1799049967086, 1799049967098, NULL, NULL, 'address_at_missing', 1);
INSERT INTO letterbox VALUES (4, 'letter-mended', '', 1799049967108, 1799049967178, 'ntc_dcxn5vx9ry81vvq9v7m0gj76', NULL, NULL, 1);
INSERT INTO letterbox VALUES (5, 'letter-waiting', '{"family":"notice","idempotencyKey":"letter_waiting","to":"letter-waiting@example.com","content":{"subject":"The mail \"letter_waiting\"","text":"Good news."}}', 1799053931304, NULL, NULL, NULL, NULL, 0);

-- alarms: code, figure, since, seen_at, told_at, told_figure, unheard
INSERT INTO alarms VALUES ('outcomes_unknown', 2, 1799049601729, 1799053568731, 1799049967529, 2, 0);
INSERT INTO alarms VALUES ('mails_dropped', 1, 1799049964972, 1799053568731, 1799049964972, 1, 0);
INSERT INTO alarms VALUES ('dead_letters', 1, 1799049965116, 1799053568731, 1799049965116, 1, 0);
INSERT INTO alarms VALUES ('input_parked', 4, 1799049967529, 1799053568731, 1799049967529, 4, 0);
INSERT INTO alarms VALUES ('rows_late', 3600066, 1799053568731, 1799053568731, 1799053568731, 3600066, 0);

-- reconciliations: day, at, recorded, counted, sent, heard, strays, owed, accepted
INSERT INTO reconciliations VALUES (1798848000000, 1798963200736, 1, 1, 0, 0, 0, 0, NULL);
INSERT INTO reconciliations VALUES (1798934400000, 1799049601544, 7, 7, 0, 0, 0, 4, NULL);

-- pauses_behind: scope, reason, until, created_at
INSERT INTO pauses_behind VALUES ('*', 'reputation', 1799057531297, 1799053931300);

-- operator_orders: id, at, changes
INSERT INTO operator_orders VALUES ('pause-invitations', 1799049968503, 1183);

-- samples: at, seen_at, late_ms, sent
INSERT INTO samples VALUES (1798963200000, 1798963200736, 0, 0);
INSERT INTO samples VALUES (1798970400000, 1798970402005, 7201172, 0);
INSERT INTO samples VALUES (1798977600000, 1798977602970, 14402137, 0);
INSERT INTO samples VALUES (1798984800000, 1798984803972, 21603139, 0);
INSERT INTO samples VALUES (1798992000000, 1798992004985, 28804152, 0);
INSERT INTO samples VALUES (1799049600000, 1799049968473, 86400711, 24);
INSERT INTO samples VALUES (1799053200000, 1799053568731, 3600066, 0);

-- provider_requests: id, mails, body, created_at
INSERT INTO provider_requests VALUES ('sealpost-e02bbf6ab30d80b85b7138c0beb7fda083ec7dcba00841da0e45ea0f8857a74a-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"dead-recipient@example.com","subject":"The report \"dead_recipient\"","text":"See the attachment.","headers":{"Message-ID":"<rpx_dcx0004t0dgq5v3dt32ghght.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"rpx_dcx0004t0dgq5v3dt32ghght"}],"attachments":[{"filename":"report.csv","content_type":"text/csv","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1798963200993);
INSERT INTO provider_requests VALUES ('sealpost-8244a15df67d2b3ac8adb9ecb2d9fff05c0cc6b792f551ac1a666ad49136437c-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown@example.com","subject":"The mail \"unknown\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcx0004e6527ny4pca9dwmsq.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcx0004e6527ny4pca9dwmsq"}]}', 1798963200993);
INSERT INTO provider_requests VALUES ('sealpost-702e2e1148fda31b91c57677a2be0a3dbf270fb34e2d9b0196271e07703efe0b-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"unknown-then-sent-again@example.com","subject":"The mail \"unknown_then_sent_again\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcx00061592n65nsf4jz6f5c.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcx00061592n65nsf4jz6f5c"}]}', 1798963200993);
INSERT INTO provider_requests VALUES ('sealpost-90b87ef6bf78e40bd71ed668e8ea84a1873aa779f6917e028eb32dbe150fb151-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-unknown@example.com","subject":"The report \"bound_unknown\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dcxn5veyxg7wtpss6tgrs12v.stored"},"attachments":[{"filename":"report.csv","type":"text/csv","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799049965813);
INSERT INTO provider_requests VALUES ('sealpost-b761d17c0216b1d87df18ad8fd2a96508ef00da78a7d110e3111e58e084fea12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-alone@example.com","subject":"The mail \"frozen_alone\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcxn5w5049es63yc4pg89z8v.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcxn5w5049es63yc4pg89z8v"}]}', 1799053568826);
INSERT INTO provider_requests VALUES ('bat_scza1c3zb02vk0p0ysshy5ym9c', 2, '[{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-one@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dcxn5w0h8tp2mer86fbm4hxm.QIXGaIJsTMp0d3CWB-43hA>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dcxn5w0h8tp2mer86fbm4hxm.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dcxn5w0h8tp2mer86fbm4hxm"}]},{"from":"\"Sealpost\" <mail@example.org>","to":"frozen-other@example.com","subject":"Spring","text":"It is here.","headers":{"List-Unsubscribe":"<https://mail.example.org/v1/unsubscribe/cmp_dcxn5w1fn1zbp57tgh5d34f7.eFXaT5usC0348__FoI4k4g>","List-Unsubscribe-Post":"List-Unsubscribe=One-Click","Message-ID":"<cmp_dcxn5w1fn1zbp57tgh5d34f7.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"cmp_dcxn5w1fn1zbp57tgh5d34f7"}]}]', 1799053568826);
INSERT INTO provider_requests VALUES ('sealpost-4301fe170df12afde6b6eb36eae556ee5b113e937606ac787de32f51582acee7-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"answer-lost@example.com","subject":"The mail \"answer_lost\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcxp20cqgcg609aqvy2kg1kz.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcxp20cqgcg609aqvy2kg1kz"}]}', 1799053569788);
INSERT INTO provider_requests VALUES ('sealpost-263b816ad20196f7b79f34a8f96f9c811768d360d5556f1432cbe648c6170a12-0', 1, '{"from":"\"Sealpost\" <mail@example.org>","to":"retry@example.com","subject":"The mail \"retry\"","text":"Good news.","headers":{"Message-ID":"<ntc_dcxp20a58qvds7m8ctpw748t.stored@example.org>"},"tags":[{"name":"sealpost_env","value":"stored"},{"name":"sealpost_id","value":"ntc_dcxp20a58qvds7m8ctpw748t"}]}', 1799053569788);
INSERT INTO provider_requests VALUES ('sealpost-958a538f68926fc01b0f3b6ee5bf65558e14f814ec25b14c7e2cbd4310bbf935-0', 1, '{"from":{"email":"mail@example.org","name":"Sealpost"},"to":"bound-frozen@example.com","subject":"The report \"bound_frozen\"","text":"See the attachment.","headers":{"X-Sealpost-Id":"rpt_dcxp20n9cnbqvn76vxprbsxf.stored"},"attachments":[{"filename":"report.csv","type":"text/csv","disposition":"attachment","content":"ZGF5LG1haWxzCk1vbmRheSwzCg=="}]}', 1799053570192);

-- sqlite_sequence: name, seq
INSERT INTO sqlite_sequence VALUES ('events', 265);
INSERT INTO sqlite_sequence VALUES ('outbox', 54);
INSERT INTO sqlite_sequence VALUES ('suppression_history', 6);
INSERT INTO sqlite_sequence VALUES ('operator_log', 15);
INSERT INTO sqlite_sequence VALUES ('replays', 2);
INSERT INTO sqlite_sequence VALUES ('applications', 2);
INSERT INTO sqlite_sequence VALUES ('invitations', 2);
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
CREATE INDEX outbox_waiting ON outbox (recipient_hash, family) WHERE relay_at IS NOT NULL;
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
