//! Planted bugs in a mail's identity: the deduplication key that recognises an app's repeated request, the idempotency
//! key that the provider gets, and the bytes that are sent under it.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `sql` and `schema` list (old, new)
//! replacements in the Worker's SQL. `breaks` is the invariant that the bug must violate.

use sealpost::ports::database::Transaction;

use super::{BASE, Parts, Planted};
use crate::invariant::Invariant;
use crate::store::Rewrite;

pub const ALL: [&Planted; 6] = [
    &KEY_FROM_RANDOM_ID,
    &ONE_SPELLING,
    &KEY_BEFORE_ROW,
    &FRESH_KEY,
    &RENDERED_AGAIN,
    &WITHOUT_A_FILE,
];

/// The deduplication key includes the mail's random id, so a repeated request creates a second mail. The idempotency
/// key is changed likewise, because its uniqueness would reject that mail.
static KEY_FROM_RANDOM_ID: Planted = Planted {
    name: "the key is made of a random id",
    breaks: Invariant::OneMailPerFact,
    sql: &[
        (
            "k.value ->> 'key'",
            "((requested.value ->> 'id') || (k.value ->> 'key'))",
        ),
        (
            "hashed.value ->> 'key'",
            "((requested.value ->> 'id') || (hashed.value ->> 'key'))",
        ),
        ("value ->> 'idempotency_key'", "'sealpost-' || (value ->> 'id')"),
    ],
    ..BASE
};

/// Only the request's own spelling of the key is looked up, so `7` does not find `"7"`.
static ONE_SPELLING: Planted = Planted {
    name: "another spelling is another key",
    breaks: Invariant::OneMailPerFact,
    sql: &[("known.key = spelling.value", "false")],
    ..BASE
};

/// The deduplication key is written first, in its own transaction, and a key alone counts as a recorded mail. After a
/// crash in between, the app's retry is confirmed although no mail exists.
static KEY_BEFORE_ROW: Planted = Planted {
    name: "the key is written before its row",
    breaks: Invariant::NothingLost,
    parts: key_before_row,
    sql: &[
        IGNORE_OWN_KEY,
        INSERT_KEY_WITHOUT_MAIL,
        RESPOND_FROM_KEY,
        RESPOND_WITHOUT_STATE,
        RESPOND_WITHOUT_MAIL,
    ],
    ..BASE
};

/// The mail is still inserted if the only stored key is the one that this request has just written.
const IGNORE_OWN_KEY: Rewrite = (
    "FROM json_each(:intents) requested WHERE NOT requested.value ->> 'skips_insert' AND coalesce(",
    "FROM json_each(:intents) requested WHERE NOT requested.value ->> 'skips_insert'
       AND EXISTS (SELECT 1 FROM intent_keys own
         WHERE own.key = requested.value ->> '$.keys[0].key' AND own.outbox_id = requested.value ->> 'id')
       AND NOT EXISTS (SELECT 1 FROM outbox WHERE id = requested.value ->> 'id')
       OR NOT requested.value ->> 'skips_insert' AND coalesce(",
);

/// The key is inserted although its mail does not exist yet.
const INSERT_KEY_WITHOUT_MAIL: Rewrite = (
    "hashed.value ->> 'secret_id', existing.id FROM json_each(:intents) requested CROSS JOIN",
    "hashed.value ->> 'secret_id', coalesce((SELECT known.outbox_id FROM json_each(requested.value, '$.keys') other
               JOIN intent_keys known ON known.key = other.value ->> 'key' LIMIT 1), requested.value ->> 'id')
             FROM json_each(:intents) requested LEFT JOIN",
);

/// The response takes the mail's id from the key, and invents the rest.
const RESPOND_FROM_KEY: Rewrite = (
    "SELECT requested.key AS position, o.id, o.seq, reported.status, reported.cause",
    "SELECT requested.key AS position,
               (SELECT known.outbox_id FROM intent_keys known
                WHERE known.key = requested.value ->> '$.keys[0].key') AS id,
               coalesce(o.seq, 0) AS seq, coalesce(reported.status, 'pending') AS status, coalesce(reported.cause, '')",
);

/// The query for the response returns a row even if it finds no state to report.
const RESPOND_WITHOUT_STATE: Rewrite = (
    "LIMIT 1)) CROSS JOIN outbox reported",
    "LIMIT 1)) LEFT JOIN outbox reported",
);

/// The query for the response returns a row even if the key's mail does not exist.
const RESPOND_WITHOUT_MAIL: Rewrite = (
    "FROM json_each(:intents) requested JOIN outbox o ON o.id = coalesce(",
    "FROM json_each(:intents) requested LEFT JOIN outbox o ON o.id = coalesce(",
);

/// Splits the transaction in two, each given as the indexes of its statements. The first writes the deduplication keys.
fn key_before_row(transaction: &Transaction) -> Option<Parts> {
    let keys = transaction
        .statements
        .iter()
        .position(|statement| statement.sql.starts_with("INSERT INTO intent_keys"))?;
    let rest = (2..transaction.statements.len()).filter(|at| *at != keys).collect();
    // Statements 0 and 1 are guards, which must run before the keys are written.
    Some(vec![vec![0, 1, keys], rest])
}

/// Each attempt has a new idempotency key, so the provider cannot recognise a retry.
static FRESH_KEY: Planted = Planted {
    name: "a fresh key for each attempt",
    breaks: Invariant::OneMailPerFact,
    request: |key, body, invocation| (format!("{key}-{invocation}"), body.to_owned()),
    ..BASE
};

/// A retry must send the bytes that were stored for the first attempt. Here it renders the mail again, so a deployment
/// in between can change them.
static RENDERED_AGAIN: Planted = Planted {
    name: "rendered again on each retry",
    breaks: Invariant::SameBytesOnRetry,
    sql: &[
        // The mail seems to have no stored request.
        (
            "o.request_id, o.request_position, o.request_sha256, o.provider",
            "NULL AS request_id, NULL AS request_position, NULL AS request_sha256, o.provider",
        ),
        // Its content is loaded for rendering, as for a first attempt.
        ("iif(outbox.request_sha256 IS NULL, ", "iif(true, "),
        // A mail that has a request may be given another.
        (
            "WHERE o.claim_token IS NOT :token OR o.request_sha256 IS NOT NULL)",
            "WHERE o.claim_token IS NOT :token)",
        ),
        // The new request overwrites the stored one.
        (
            "AND o.claim_token = :token) ON CONFLICT (id) DO NOTHING",
            "AND o.claim_token = :token) ON CONFLICT (id) DO UPDATE SET body = excluded.body",
        ),
    ],
    // The trigger that protects the stored request's hash never fires.
    schema: &[(
        "WHEN OLD.request_sha256 IS NOT NULL\n",
        "WHEN false AND OLD.request_sha256 IS NOT NULL\n",
    )],
    ..BASE
};

/// Only the first attachment is read. The content's count of attachments is lowered to match, so that the Worker does
/// not notice.
static WITHOUT_A_FILE: Planted = Planted {
    name: "a mail goes out without its second attachment",
    breaks: Invariant::NothingLost,
    sql: &[
        (
            "CROSS JOIN attachments a ON a.outbox_id = o.id WHERE o.claim_token",
            "CROSS JOIN attachments a ON a.outbox_id = o.id AND a.position = 0 WHERE o.claim_token",
        ),
        (
            "iif(outbox.request_sha256 IS NULL, l.body, NULL) AS content",
            "iif(outbox.request_sha256 IS NULL, replace(l.body, '\"attachments\":2', '\"attachments\":1'), NULL) AS content",
        ),
    ],
    ..BASE
};
