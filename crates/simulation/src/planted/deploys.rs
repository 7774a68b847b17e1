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

/// The join condition that matches a submitted mail's key with a stored one. A request is looked up under several
/// keys, to cover earlier settings.
const KEY_MATCHES: &str = "known.key = k.value ->> 'key'";

pub static ALL: [Planted; 11] = [
    // If new settings refuse one mail of a repeated batch, the others shift to new positions and keys.
    in_sql(
        "deploys: a batch is numbered by what is accepted today",
        OneMailPerFact,
        &[
            // Exempts `/emails` from the guard that a known key must come with the same content.
            (
                "SELECT 'meaning' FROM json_each(:intents) requested CROSS JOIN outbox existing ON ",
                "SELECT 'meaning' FROM json_each(:intents) requested CROSS JOIN outbox existing ON \
                 NOT existing.via_emails AND ",
            ),
            // Removes the guard that a batch is entirely known or entirely new.
            ("WHERE known NOT IN (0, mails)", "WHERE false"),
        ],
    ),
    in_sql(
        "deploys: /emails refuses before it looks for the key",
        RepeatGetsFirstResponse,
        &[
            // Before `/emails` refuses a request, it looks for a recent mail with its key. This finds none.
            (
                "WHERE o.created_at > :recorded_until",
                "WHERE false AND :recorded_until",
            ),
        ],
    ),
    in_sql(
        "deploys: the intake refuses before it looks for the key",
        RepeatGetsFirstResponse,
        &[
            // The intake looks for an earlier mail before it refuses, too. This finds none.
            (
                "AS is_own FROM json_each(:intents) requested CROSS JOIN outbox existing ON ",
                "AS is_own FROM json_each(:intents) requested CROSS JOIN outbox existing ON false AND ",
            ),
        ],
    ),
    in_sql(
        "deploys: a form's mails have the keys of their sender",
        OneMailPerFact,
        &[
            // Empties the list of keys that a form's mails would have if another app or a web page had submitted the
            // form. The JSON path `$.none` does not exist.
            ("'$.other_route_keys'", "'$.none'"),
        ],
    ),
    in_sql(
        "deploys: a correction misses a notice from before the rule",
        CorrectionReplacesNotice,
        &[
            // Skips the keys from the time when the app still shared its keys with other apps.
            (
                "WHERE NOT j.value ->> 'is_shared' OR ",
                "WHERE NOT j.value ->> 'is_shared' OR false AND ",
            ),
        ],
    ),
    in_sql(
        "deploys: a revision misses a secret from before the rule",
        SameBytesOnRetry,
        &[
            // Empties the list of earlier hashes of a mail's key, by which a revision finds the secret link to reuse.
            ("'$.former_secret_lookup_keys'", "'$.none'"),
        ],
    ),
    in_sql(
        "deploys: a token with a name disowns its earlier mails",
        OneMailPerFact,
        &[
            // Of the names under which the app may have recorded mails, only the first is recognised.
            (
                "json_each(:owners, '$.own')",
                "json_each(:owners, '$.own') WHERE key = 0",
            ),
            // Nor does the app recognise a mail under a name that no other app has. Only a mail without a name passes.
            (
                "coalesce(existing.app, '') NOT IN",
                "existing.app IS NULL AND '' NOT IN",
            ),
        ],
    ),
    in_sql(
        "deploys: a token with a name forgets its earlier keys",
        OneMailPerFact,
        &[
            // Skips the keys that have no content hash, except those that are only looked up and never stored
            // (`is_lookup_only`).
            (
                KEY_MATCHES,
                "known.key = k.value ->> 'key' AND \
                 coalesce(k.value ->> 'fingerprint', k.value ->> 'is_lookup_only') IS NOT NULL",
            ),
        ],
    ),
    in_sql(
        "deploys: an app that loses mails=own loses its keys",
        OneMailPerFact,
        &[
            // Skips the keys that are only looked up.
            (
                KEY_MATCHES,
                "known.key = k.value ->> 'key' AND k.value ->> 'is_lookup_only' IS NULL",
            ),
        ],
    ),
    in_sql(
        "deploys: a colleague is invited again under a new id",
        OneMailPerFact,
        &[
            // Disables the guard that recognises an invitation which was already recorded.
            (
                "SELECT 'invitation' FROM json_each(:invited) requested WHERE ",
                "SELECT 'invitation' FROM json_each(:invited) requested WHERE false AND ",
            ),
        ],
    ),
    in_sql(
        "deploys: an app takes another's mail for its own",
        OneMailPerFact,
        &[
            // Empties the list of other apps' names, one sign that a stored mail has another owner.
            ("'$.others'", "'$.none'"),
            // Ignores the other sign: the tokens that are stored with the mail.
            ("existing.app_tokens IS NULL AND ", ""),
        ],
    ),
];
