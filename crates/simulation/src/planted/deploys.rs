//! Planted bugs in recognising a request that an app repeats after a deployment has changed the settings.
//!
//! For example, an app submits a mail and loses the response, its token gets a name, and it retries. The retry must
//! still find the first mail. Most bugs validate the request against the new settings first, or look for its
//! deduplication key only under the app's current name. In the bugs' names, "the rule" is `mails=own`, which separates
//! an app's keys from those of other apps.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL.

use super::{Planted, in_sql};
use crate::invariant::Invariant::{
    CorrectionReplacesNotice, OneMailPerFact, RepeatGetsFirstResponse, SameBytesOnRetry,
};
use crate::store::Rewrite;

/// The join condition that matches a submitted mail's key with a stored one. A request is looked up under several
/// keys, to cover earlier settings.
const KEY_MATCHES: &str = "known.key = k.value ->> 'key'";

/// Exempts `/emails` from the guard that a known key must come with the same content.
const ALLOW_CHANGED_CONTENT: Rewrite = (
    "SELECT 'meaning' FROM json_each(:intents) requested CROSS JOIN outbox existing ON ",
    "SELECT 'meaning' FROM json_each(:intents) requested CROSS JOIN outbox existing ON NOT existing.via_emails AND ",
);

/// Removes the guard that a batch is entirely known or entirely new.
const ALLOW_PARTLY_KNOWN_BATCH: Rewrite = ("WHERE known NOT IN (0, mails)", "WHERE false");

/// Before `/emails` refuses a request, it looks for a recent mail with its key. This finds none.
const FIND_NO_EARLIER_EMAIL: Rewrite = (
    "WHERE o.created_at > :recorded_until",
    "WHERE false AND :recorded_until",
);

/// The intake looks for an earlier mail before it refuses, too. This finds none.
const FIND_NO_EARLIER_INTENT: Rewrite = (
    "AS is_own FROM json_each(:intents) requested CROSS JOIN outbox existing ON ",
    "AS is_own FROM json_each(:intents) requested CROSS JOIN outbox existing ON false AND ",
);

/// Empties the list of keys that a form's mails would have if another app or a web page had submitted the form. The
/// JSON path `$.none` does not exist.
const NO_KEYS_OF_OTHER_SUBMITTERS: Rewrite = ("'$.other_route_keys'", "'$.none'");

/// Skips the keys from the time when the app still shared its keys with other apps.
const SKIP_SHARED_KEYS: Rewrite = (
    "WHERE NOT j.value ->> 'is_shared' OR ",
    "WHERE NOT j.value ->> 'is_shared' OR false AND ",
);

/// Empties the list of earlier hashes of a mail's key, by which a revision finds the secret link to reuse.
const NO_FORMER_KEY_HASHES: Rewrite = ("'$.former_secret_lookup_keys'", "'$.none'");

const ONLY_FIRST_OWN_NAME: Rewrite = (
    "json_each(:owners, '$.own')",
    "json_each(:owners, '$.own') WHERE key = 0",
);

const OWN_ONLY_MAILS_WITHOUT_APP: Rewrite = (
    "coalesce(existing.app, '') NOT IN",
    "existing.app IS NULL AND '' NOT IN",
);

/// Skips the keys that have no content hash, except those that are only looked up and never stored (`is_lookup_only`).
const SKIP_KEYS_WITHOUT_FINGERPRINT: Rewrite = (
    KEY_MATCHES,
    "known.key = k.value ->> 'key' AND coalesce(k.value ->> 'fingerprint', k.value ->> 'is_lookup_only') IS NOT NULL",
);

/// Skips the keys that are only looked up.
const SKIP_LOOKUP_ONLY_KEYS: Rewrite = (
    KEY_MATCHES,
    "known.key = k.value ->> 'key' AND k.value ->> 'is_lookup_only' IS NULL",
);

/// Disables the guard that recognises an invitation which was already recorded.
const FIND_NO_EARLIER_INVITATION: Rewrite = (
    "SELECT 'invitation' FROM json_each(:invited) requested WHERE ",
    "SELECT 'invitation' FROM json_each(:invited) requested WHERE false AND ",
);

/// Empties the list of other apps' names, one sign that a stored mail has another owner.
const NO_NAMES_OF_OTHER_APPS: Rewrite = ("'$.others'", "'$.none'");

/// Ignores the other sign: the tokens that are stored with the mail.
const IGNORE_TOKENS_OF_MAIL: Rewrite = ("existing.app_tokens IS NULL AND ", "");

pub static ALL: [Planted; 11] = [
    // If new settings refuse one mail of a repeated batch, the others shift to new positions and keys.
    in_sql(
        "deploys: a batch is numbered by what is accepted today",
        OneMailPerFact,
        &[ALLOW_CHANGED_CONTENT, ALLOW_PARTLY_KNOWN_BATCH],
    ),
    in_sql(
        "deploys: /emails refuses before it looks for the key",
        RepeatGetsFirstResponse,
        &[FIND_NO_EARLIER_EMAIL],
    ),
    in_sql(
        "deploys: the intake refuses before it looks for the key",
        RepeatGetsFirstResponse,
        &[FIND_NO_EARLIER_INTENT],
    ),
    in_sql(
        "deploys: a form's mails have the keys of their sender",
        OneMailPerFact,
        &[NO_KEYS_OF_OTHER_SUBMITTERS],
    ),
    in_sql(
        "deploys: a correction misses a notice from before the rule",
        CorrectionReplacesNotice,
        &[SKIP_SHARED_KEYS],
    ),
    in_sql(
        "deploys: a revision misses a secret from before the rule",
        SameBytesOnRetry,
        &[NO_FORMER_KEY_HASHES],
    ),
    // Of the names under which the app may have recorded mails, only the first is recognised.
    in_sql(
        "deploys: a token with a name disowns its earlier mails",
        OneMailPerFact,
        &[ONLY_FIRST_OWN_NAME, OWN_ONLY_MAILS_WITHOUT_APP],
    ),
    in_sql(
        "deploys: a token with a name forgets its earlier keys",
        OneMailPerFact,
        &[SKIP_KEYS_WITHOUT_FINGERPRINT],
    ),
    in_sql(
        "deploys: an app that loses mails=own loses its keys",
        OneMailPerFact,
        &[SKIP_LOOKUP_ONLY_KEYS],
    ),
    in_sql(
        "deploys: a colleague is invited again under a new id",
        OneMailPerFact,
        &[FIND_NO_EARLIER_INVITATION],
    ),
    in_sql(
        "deploys: an app takes another's mail for its own",
        OneMailPerFact,
        &[NO_NAMES_OF_OTHER_APPS, IGNORE_TOKENS_OF_MAIL],
    ),
];
