//! Planted bugs in recognising a request that an app repeats after a deployment has changed the settings.
//!
//! For example, an app submits a mail and loses the response, its token gets a name, and it retries. The retry must
//! still find the first mail. Most bugs validate the request against the new settings first, or look for its
//! deduplication key only under the app's current name. In the bugs' names, "the rule" is `mails=own`, which separates
//! an app's keys from those of other apps.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL. The invariants are:
//!
//! - I2: One business event causes at most one mail.
//! - I5: A deliberate repeat (revision) of a mail reuses the secret link that the recipient may already have.
//! - D1: A repeated request gets its first response, whatever was deployed since.
//! - D2: A waiting mail that the app has replaced by a correction does not go out, whatever was deployed since.

use super::{Planted, in_sql};
use crate::report::Invariant::{D1, D2, I2, I5};

/// The join condition that matches a submitted mail's key with a stored one.
const KEY_MATCHES: &str = "known.key = k.value ->> 'key'";

pub static ALL: [Planted; 11] = [
    // If new settings refuse one mail of a repeated batch, the others shift to new positions and keys. Two guards
    // against that are removed: a key's content must be unchanged, and a batch must be entirely known or entirely new.
    in_sql(
        "deploys: a batch is numbered by what is accepted today",
        I2,
        &[
            (
                "SELECT 'meaning' FROM json_each(:intents) j CROSS JOIN outbox existing ON ",
                "SELECT 'meaning' FROM json_each(:intents) j CROSS JOIN outbox existing ON NOT existing.via_emails AND ",
            ),
            ("WHERE known NOT IN (0, mails)", "WHERE false"),
        ],
    ),
    // This bug and the next disable the lookup that recognises a repetition which the new settings would refuse.
    in_sql(
        "deploys: /emails refuses before it looks for the key",
        D1,
        &[(
            "WHERE o.created_at > :recorded_until",
            "WHERE false AND :recorded_until",
        )],
    ),
    in_sql(
        "deploys: the intake refuses before it looks for the key",
        D1,
        &[(
            "AS is_own FROM json_each(:intents) j CROSS JOIN outbox existing ON ",
            "AS is_own FROM json_each(:intents) j CROSS JOIN outbox existing ON false AND ",
        )],
    ),
    // Here and below, `$.none` is a JSON path that does not exist, so the list that it replaces reads as empty.
    // `anybodys` lists the keys that a form's mails would have if another app or a web page had submitted the form.
    in_sql(
        "deploys: a form's mails have the keys of their sender",
        I2,
        &[("'$.anybodys'", "'$.none'")],
    ),
    // Ignores the keys from the time when the app still shared its keys with other apps (`is_shared`).
    in_sql(
        "deploys: a correction misses a notice from before the rule",
        D2,
        &[(
            "WHERE NOT j.value ->> 'is_shared' OR ",
            "WHERE NOT j.value ->> 'is_shared' OR false AND ",
        )],
    ),
    // `former_facts` lists the earlier hashes of a mail's key, by which a revision finds the secret link to reuse.
    in_sql(
        "deploys: a revision misses a secret from before the rule",
        I5,
        &[("'$.former_facts'", "'$.none'")],
    ),
    // Of the names under which the app may have recorded mails, only the first is recognised.
    in_sql(
        "deploys: a token with a name disowns its earlier mails",
        I2,
        &[
            (
                "json_each(:owners, '$.own')",
                "json_each(:owners, '$.own') WHERE key = 0",
            ),
            (
                "coalesce(existing.app, '') NOT IN",
                "existing.app IS NULL AND '' NOT IN",
            ),
        ],
    ),
    // A request is looked up under several keys, to cover earlier settings. Those marked `is_sought` are only looked
    // up, not stored. This bug skips keys with neither that mark nor a fingerprint (content hash), and the next skips
    // the marked ones.
    in_sql(
        "deploys: a token with a name forgets its earlier keys",
        I2,
        &[(
            KEY_MATCHES,
            "known.key = k.value ->> 'key' AND coalesce(k.value ->> 'fingerprint', k.value ->> 'is_sought') IS NOT NULL",
        )],
    ),
    in_sql(
        "deploys: an app that loses mails=own loses its keys",
        I2,
        &[(
            KEY_MATCHES,
            "known.key = k.value ->> 'key' AND k.value ->> 'is_sought' IS NULL",
        )],
    ),
    // Disables the guard that recognises an invitation which was already recorded.
    in_sql(
        "deploys: a colleague is invited again under a new id",
        I2,
        &[(
            "SELECT 'invitation' FROM json_each(:invited) j WHERE ",
            "SELECT 'invitation' FROM json_each(:invited) j WHERE false AND ",
        )],
    ),
    // Removes both signs that a stored mail has another owner: the list of other apps' names, and the mail's tokens.
    in_sql(
        "deploys: an app takes another's mail for its own",
        I2,
        &[("'$.others'", "'$.none'"), ("existing.app_tokens IS NULL AND ", "")],
    ),
];
