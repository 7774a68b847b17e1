//! Planted bugs in special cases of deduplication:
//!
//! - A replay submits old requests again, under a name such as `outage-7`.
//! - A backfill records mails that another system sent, in the state `external`.
//! - A revision is a deliberate new mail for the same key.
//! - An app may give a mail a send id. While it waits, requests with that send id get this mail and create none.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `sql` lists (old, new) replacements in
//! the Worker's SQL. `breaks` is the invariant that the bug must violate.

use serde_json::json;

use super::{BASE, Planted};
use crate::invariant::Invariant;
use crate::store::Rewrite;

pub const ALL: [&Planted; 7] = [
    &REPLAY_NAME_IN_KEY,
    &SEND_ID_OUTRANKS_KEY,
    &MERGED_KEY_FORGOTTEN,
    &REVISION_LACKS_LINK,
    &REVISION_GETS_OLD_LINK,
    &LINK_LEAKED,
    &BACKFILL_OVER_KNOWN,
];

/// The replay's name (`batch`) becomes part of the key that identifies a mail, so every replayed request looks new.
static REPLAY_NAME_IN_KEY: Planted = Planted {
    name: "the replay's name enters the key",
    breaks: Invariant::OneMailPerFact,
    replayed: |batch, intent| {
        // A request has either one `idempotencyKey`, or an object of key fields.
        let value = match intent.get("idempotencyKey") {
            Some(_) => &mut intent["idempotencyKey"],
            None => {
                let first = intent["key"].as_object_mut().and_then(|key| key.values_mut().next());
                first.expect("a key")
            }
        };
        *value = json!(format!("{} {batch}", value.as_str().unwrap_or_default()));
    },
    ..BASE
};

/// Puts a new first choice into the `coalesce` that finds the mail for the response.
const PREFER_MAIL_WITH_SEND_ID: Rewrite = (
    "FROM json_each(:intents) requested JOIN outbox o ON o.id = coalesce(",
    "FROM json_each(:intents) requested JOIN outbox o ON o.id = coalesce(
           (SELECT named.id FROM outbox named WHERE named.send_id = requested.value ->> 'send_id'
            AND named.relay_at IS NOT NULL
             ORDER BY named.seq LIMIT 1), ",
);

/// A repeated request gets the id of a waiting mail with the same send id, although it already has its own mail.
static SEND_ID_OUTRANKS_KEY: Planted = Planted {
    name: "a send's name outranks the key",
    breaks: Invariant::OneMailPerFact,
    sql: &[PREFER_MAIL_WITH_SEND_ID],
    ..BASE
};

/// The key of a merged request is not stored, so its repetition becomes a mail once the first has gone out.
static MERGED_KEY_FORGOTTEN: Planted = Planted {
    name: "a merged request is forgotten",
    breaks: Invariant::OneMailPerFact,
    // Such a key is deleted when its mail ends.
    schema: &[(
        "ALTER TABLE intent_keys ADD COLUMN fingerprint TEXT;",
        "ALTER TABLE intent_keys ADD COLUMN fingerprint TEXT;
         CREATE TRIGGER planted AFTER UPDATE OF settled_at ON outbox BEGIN
           DELETE FROM intent_keys WHERE outbox_id = NEW.id AND fingerprint IS NOT NULL;
         END;",
    )],
    ..BASE
};

/// A later revision without a link goes out without one, instead of repeating the earlier one.
static REVISION_LACKS_LINK: Planted = Planted {
    name: "a resend loses its link",
    breaks: Invariant::SameBytesOnRetry,
    sql: &[("inherited.secret IS NOT NULL AND letters.body", "0 AND letters.body")],
    ..BASE
};

/// A later revision with a link of its own carries the earlier one.
static REVISION_GETS_OLD_LINK: Planted = Planted {
    name: "a revision's own link is dropped",
    breaks: Invariant::SameBytesOnRetry,
    schema: &[(
        "CREATE INDEX letter_secrets_of_row",
        "CREATE TRIGGER planted AFTER INSERT ON letter_secrets BEGIN
           UPDATE letters SET body = json_set(body, '$.secret', json((SELECT l.body -> '$.secret' FROM letter_secrets s
             JOIN letters l ON l.outbox_id = s.outbox_id WHERE s.fact = NEW.fact AND s.outbox_id <> NEW.outbox_id)))
           WHERE outbox_id = NEW.outbox_id AND (SELECT count(*) FROM letter_secrets WHERE fact = NEW.fact) > 1;
         END;
         CREATE INDEX letter_secrets_of_row",
    )],
    ..BASE
};

/// A later revision carries the first mail's link, even if that mail went to somebody else.
static LINK_LEAKED: Planted = Planted {
    name: "a link reaches another recipient",
    breaks: Invariant::SameBytesOnRetry,
    sql: &[("o.recipient_hash = requested.value ->> 'recipient_hash'", "true")],
    ..BASE
};

/// A backfill inserts a row even if a mail with the app's key exists. The second replacement alters the row's
/// `idempotency_key`, which is meant for the provider, because that column is unique and would reject the row.
static BACKFILL_OVER_KNOWN: Planted = Planted {
    name: "a backfill over a known row",
    breaks: Invariant::OneMailPerFact,
    sql: &[
        (
            "FROM json_each(:intents) requested WHERE NOT requested.value ->> 'skips_insert' AND coalesce(",
            "FROM json_each(:intents) requested WHERE (requested.value ->> 'status') = 'external'
             OR NOT requested.value ->> 'skips_insert' AND coalesce(",
        ),
        (
            "value ->> 'idempotency_key'",
            "(value ->> 'idempotency_key') || iif(value ->> 'status' = 'external', value ->> 'id', '')",
        ),
    ],
    ..BASE
};
