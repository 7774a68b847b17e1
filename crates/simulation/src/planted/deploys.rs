//! Bugs that are planted on purpose, to prove that the simulation detects them. These keep Sealpost from finding an
//! app's earlier mail after a deployment has changed the settings.
//!
//! For example, an app submits a mail and loses the response, a deployment gives its API token a name, and the app
//! retries. The retry must still find the first mail by its deduplication key, or the mail is sent twice.
//!
//! Apps share their keys, unless the setting `mails=own` ("the rule" in the bugs' names) keeps an app's keys under its
//! own name. A mail is therefore looked up under several keys: the current one, and those that it would have had under
//! earlier settings. Mails arrive through `/emails`, the Resend-compatible API, or through the intake, Sealpost's own.
//!
//! `in_sql` takes the bug's name, which describes its symptom, the invariant that it must violate, and (old, new)
//! replacements in the Worker's SQL. A replacement with `$.none` empties a list, because no such JSON path exists.

use super::{Planted, in_sql};
use crate::invariant::Invariant::{
    CorrectionReplacesNotice, OneMailPerFact, RepeatGetsFirstResponse, SameBytesOnRetry,
};

/// The join condition that matches `k`, one of the keys of a submitted mail, with the stored key `known`.
const KEY_MATCHES: &str = "known.key = k.value ->> 'key'";

pub static ALL: [Planted; 11] = [
    // A mail's key depends on its position in its batch. If new settings refuse one mail of a repeated batch, the later
    // ones move up and get other keys. Two guards keep them from being sent again, and this bug disables both.
    in_sql(
        "deploys: a batch is numbered by what is accepted today",
        OneMailPerFact,
        &[
            // Exempts `/emails` from the guard that a known key must come with the same content.
            (
                "SELECT 'fingerprint' FROM json_each(:intents) requested WHERE ",
                "SELECT 'fingerprint' FROM json_each(:intents) requested
                 WHERE NOT EXISTS (SELECT 1 FROM intent_keys held JOIN outbox keyed ON keyed.id = held.outbox_id
                   WHERE held.key = requested.value ->> '$.keys[0].key' AND keyed.via_emails) AND ",
            ),
            // Removes the guard that a batch is entirely known or entirely new.
            ("WHERE known NOT IN (0, mails)", "WHERE false"),
        ],
    ),
    in_sql(
        "deploys: /emails refuses before it looks for the key",
        RepeatGetsFirstResponse,
        &[
            // A retry must get its first response even if new settings would refuse it. So before `/emails` refuses a
            // request, it looks for a recent mail with its key. This makes that search find nothing.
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
            // Disables the same search in the intake.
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
            // form.
            ("'$.other_route_keys'", "'$.none'"),
        ],
    ),
    in_sql(
        "deploys: a correction misses a notice from before the rule",
        CorrectionReplacesNotice,
        &[
            // A correction must find the earlier mail that it replaces. This skips the keys from the time when the app
            // still shared its keys with other apps.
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
            // A revision (a corrected mail) reuses the one-time link of the earlier mail. This empties the list of keys
            // by which it finds a link that was stored under earlier settings.
            ("'$.former_secret_lookup_keys'", "'$.none'"),
        ],
    ),
    in_sql(
        "deploys: a token with a name disowns its earlier mails",
        OneMailPerFact,
        &[
            // `own` lists the app's name and then the ids of its tokens, under which its mails were stored before it
            // had a name. This keeps only the first entry (`key` is the index in the list).
            (
                "json_each(:owners, '$.own')",
                "json_each(:owners, '$.own') WHERE key = 0",
            ),
            // Those mails would still count as the app's, because their name is no other app's. This limits that
            // fallback to mails without any name.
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
            // Only the current key has a `fingerprint` (a hash of the content). This skips the other keys, except those
            // with `is_lookup_only`, which are left to the next bug.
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
            // Skips the keys with `is_lookup_only`, which find earlier mails but are not stored for a new one.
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
