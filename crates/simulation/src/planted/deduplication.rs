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

pub const ALL: [&Planted; 5] = [
    &REPLAY_NAME_IN_KEY,
    &SEND_ID_OUTRANKS_KEY,
    &REVISION_GETS_NEW_LINK,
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

/// A later revision carries the link from its own request, instead of the one already sent.
static REVISION_GETS_NEW_LINK: Planted = Planted {
    name: "a resend mints a new link",
    breaks: Invariant::SameBytesOnRetry,
    sql: &[("inherited.secret IS NOT NULL AND letters.body", "0 AND letters.body")],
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
            "WHERE NOT EXISTS (SELECT 1 FROM json_each(requested.value, '$.keys') k",
            "WHERE (requested.value ->> 'status') = 'external'
             OR NOT EXISTS (SELECT 1 FROM json_each(requested.value, '$.keys') k",
        ),
        (
            "value ->> 'idempotency_key'",
            "(value ->> 'idempotency_key') || iif(value ->> 'status' = 'external', value ->> 'id', '')",
        ),
    ],
    ..BASE
};
