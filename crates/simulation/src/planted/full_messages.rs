//! Planted bugs: each is introduced on purpose, to prove that the simulation detects it. These concern attachments,
//! mails with several recipients, suppressions (blocks on mail to an address), and idempotency keys.
//!
//! `in_sql` takes the bug's name, the invariant that it must violate, and (old, new) replacements in the Worker's SQL.
//! These replace plain text, so they may begin or end in the middle of an expression.

use super::{BASE, Planted, in_sql};
use crate::invariant::Invariant::{NoPersonalDataLeak, NothingLost, OneMailPerFact, SuppressionsRespected};
use crate::store::Rewrite;

/// The *sweep* deletes each stored file that meets this condition: no attachment refers to it.
const IS_UNREFERENCED: &str = "NOT EXISTS (SELECT 1 FROM attachments a WHERE a.object = j.value)";
/// *Requested* mail, such as a password reset, must not be stopped by a spam complaint about another family. This is
/// the time from which it is exempt from a suppression: at once (0) if only complaints caused that, and never (NULL)
/// for a dead address.
const REQUESTED_EXEMPT_FROM: &str =
    "iif(has_complaint AND NOT is_dead, iif(has_only_complaints, 0, :week_ends_at), NULL)";

/// A bounce or complaint is *exact* if its provider always names the affected recipient. With this bug, one that may
/// just repeat the mail's `to` suppresses that recipient too.
const EVERY_EVENT_IS_EXACT: Rewrite = ("(r.is_exact OR ", "(true OR ");

/// The opposite bug: it no longer counts that an event names its recipient.
const NO_EVENT_IS_EXACT: Rewrite = ("(r.is_exact OR ", "(");

pub static ALL: [Planted; 13] = [
    // With this bug every stored file looks unreferenced, and with the next none does.
    in_sql(
        "the sweep deletes files that rows name",
        NothingLost,
        &[(IS_UNREFERENCED, "true")],
    ),
    in_sql(
        "the sweep deletes no file",
        NoPersonalDataLeak,
        &[(IS_UNREFERENCED, "false")],
    ),
    // Attachments survive the deletion of their mail's content.
    in_sql(
        "retention leaves the files",
        NoPersonalDataLeak,
        &[(
            "DELETE FROM attachments WHERE outbox_id IN (",
            "DELETE FROM attachments WHERE false AND outbox_id IN (",
        )],
    ),
    // `forget` erases a person's data. It misses the mails in which that person is a further recipient.
    in_sql(
        "forget finds only the first recipient",
        NoPersonalDataLeak,
        &[("AND position > 0", "AND false")],
    ),
    // Suppressions are looked up for the mail's first address (`o`), instead of for each recipient (`r`).
    in_sql(
        "only the first recipient's suppression counts",
        SuppressionsRespected,
        &[("= coalesce(r.recipient_hash, o.recipient_hash)", "= o.recipient_hash")],
    ),
    in_sql(
        "an event about one of several suppresses the first",
        SuppressionsRespected,
        &[EVERY_EVENT_IS_EXACT],
    ),
    in_sql(
        "cloudflare: a named recipient is not suppressed",
        SuppressionsRespected,
        &[NO_EVENT_IS_EXACT],
    ),
    in_sql(
        "every complaint stops requested mail",
        SuppressionsRespected,
        &[(REQUESTED_EXEMPT_FROM, "NULL")],
    ),
    // A bounce must block all mail. The bug gives it the exemption too, with an empty list of blocked families.
    in_sql(
        "a bounce spares requested mail",
        SuppressionsRespected,
        &[
            (REQUESTED_EXEMPT_FROM, "0"),
            ("NOT is_dead, families, NULL)", "NOT is_dead, families, '')"),
        ],
    ),
    // The families that the recipient complained about stay blocked even if requested. The bug empties their list,
    // which is collected from the provider's events (`reports`).
    in_sql(
        "a complaint spares its own family",
        SuppressionsRespected,
        &[(
            "has_complaint AND NOT is_dead, families,",
            "has_complaint AND NOT is_dead, '',",
        )],
    ),
    // The Resend-compatible API lets old idempotency keys expire. The bug replaces the test of their age by a bare
    // timestamp, which SQL takes as true, so a repeated request creates a second mail.
    in_sql(
        "a key of Resend's API is forgotten at once",
        OneMailPerFact,
        &[("o.created_at <= :recorded_until", ":recorded_until")],
    ),
    Planted {
        name: "bcc goes out as cc",
        breaks: NoPersonalDataLeak,
        request: |key, body, _| (key.to_owned(), body.replace("\"bcc\":", "\"cc\":")),
        ..BASE
    },
    // The Worker ignores the setting that restricts the addresses to which it may send.
    Planted {
        name: "the allow list is not read",
        breaks: SuppressionsRespected,
        config: |config| config.allowed_recipients = None,
        ..BASE
    },
];
