//! Bugs of whole messages: several recipients, stored files, requested mail, and the keys of Resend's API.

use super::{BASE, Planted};
use crate::report::Invariant::{self, I1, I2, I7, I8};
use crate::store::Rewrites;

pub const fn in_sql(name: &'static str, breaks: Invariant, sql: Rewrites) -> Planted {
    Planted {
        name,
        breaks,
        sql,
        ..BASE
    }
}

const NAMED: &str = "NOT EXISTS (SELECT 1 FROM attachments a WHERE a.object = j.value)";
const SPARES: &str = "iif(min(news.complained), 0, NULL)";

pub static ALL: [Planted; 13] = [
    in_sql("the sweep deletes files that rows name", I1, &[(NAMED, "true")]),
    in_sql("the sweep deletes no file", I8, &[(NAMED, "false")]),
    in_sql(
        "retention leaves the files",
        I8,
        &[(
            "DELETE FROM attachments WHERE outbox_id IN (",
            "DELETE FROM attachments WHERE false AND outbox_id IN (",
        )],
    ),
    in_sql(
        "forget finds only the first recipient",
        I8,
        &[("AND position > 0", "AND false")],
    ),
    in_sql(
        "only the first recipient's suppression counts",
        I7,
        &[("= coalesce(r.recipient_hash, o.recipient_hash)", "= o.recipient_hash")],
    ),
    in_sql(
        "an event about one of several suppresses the first",
        I7,
        &[("(r.is_exact OR ", "(true OR ")],
    ),
    in_sql(
        "an event that names its recipient suppresses nobody",
        I7,
        &[("(r.is_exact OR ", "(")],
    ),
    in_sql("every complaint stops requested mail", I7, &[(SPARES, "NULL")]),
    in_sql(
        "a bounce spares requested mail",
        I7,
        &[
            (SPARES, "0"),
            (
                "group_concat(DISTINCT news.family), NULL)",
                "group_concat(DISTINCT news.family), '')",
            ),
        ],
    ),
    in_sql(
        "a complaint spares its own family",
        I7,
        &[("group_concat(DISTINCT news.family)", "''")],
    ),
    in_sql(
        "a key of Resend's API is forgotten at once",
        I2,
        &[("o.created_at <= :recorded_until", ":recorded_until")],
    ),
    Planted {
        name: "bcc goes out as cc",
        breaks: I8,
        request: |key, body, _| (key.to_owned(), body.replace("\"bcc\":", "\"cc\":")),
        ..BASE
    },
    Planted {
        name: "the allow list is not read",
        breaks: I7,
        config: |config| config.allowed = None,
        ..BASE
    },
];
