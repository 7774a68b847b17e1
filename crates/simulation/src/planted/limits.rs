//! Planted bugs in three limits. `max_per_recipient` caps the mails of one family to one person in a time window.
//! `per_day` is an app's daily quota of recipients. `pause_on_bounces` pauses a family that bounces too often.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL.

use super::{BASE, Planted, in_sql};
use crate::invariant::Invariant::{
    BouncesPauseOnce, DailyLimitKept, NoFalseDailyLimit, NoFalseRecipientLimit, RecipientLimitKept,
};
use crate::store::Rewrite;

const INCLUDE_STOPPED_RECIPIENTS: Rewrite = ("(counted.stopped_at IS NOT NULL OR outbox.doubts", "(outbox.doubts");

const IGNORE_OTHER_CLAIMS: Rewrite = ("o.claim_token <> :token AND o.doubts = 0", "false");

const COUNT_COUNTED_MAILS_AGAIN: Rewrite = ("IS NULL GROUP BY quota.key", "IS NULL OR true GROUP BY quota.key");

const NO_APP_HAS_TOKEN: Rewrite = ("THEN has_token", "THEN false");

const FIND_NO_LIFT: Rewrite = ("lift.subject = listed.value AND lift.action = 'pause_lifted'", "false");

pub static MAX_PER_RECIPIENT: [Planted; 6] = [
    // `mails` is the number of mails that `max_per_recipient` allows in one window.
    in_sql(
        "limits: one mail more for a person",
        RecipientLimitKept,
        &[("j.value ->> 'mails',", "(j.value ->> 'mails') + 1,")],
    ),
    // A mail must count at its sending time (`due_at`), and not when the app submits it.
    in_sql(
        "limits: a scheduled mail counts when it is recorded",
        NoFalseRecipientLimit,
        &[("j.value ->> 'due_at', j.value ->> 'mails'", ":now, j.value ->> 'mails'")],
    ),
    // When a provider request is discarded and rebuilt, it includes the recipients who were over their limit.
    in_sql(
        "limits: a new request forgets who was left out",
        RecipientLimitKept,
        &[INCLUDE_STOPPED_RECIPIENTS],
    ),
    in_sql(
        "limits: the window is twice as long",
        NoFalseRecipientLimit,
        &[("j.value ->> 'window_ms'", "2 * (j.value ->> 'window_ms')")],
    ),
    // A mail that ends unsent must stop counting against its recipient. The bug omits one of those states.
    Planted {
        name: "limits: a canceled mail keeps its place",
        breaks: NoFalseRecipientLimit,
        schema: &[(
            "NOT IN ('canceled', 'expired', 'suppressed'));",
            "NOT IN ('expired', 'suppressed'));",
        )],
        ..BASE
    },
    // The trigger that counts a recipient's recent mails no longer filters them by family.
    Planted {
        name: "limits: two families share a count",
        breaks: NoFalseRecipientLimit,
        schema: &[("AND c.family = NEW.family", "")],
        ..BASE
    },
];

pub static PER_DAY: [Planted; 6] = [
    // The quota that other consumers are about to use is ignored.
    in_sql(
        "limits: a claim overlooks the other claims",
        DailyLimitKept,
        &[IGNORE_OTHER_CLAIMS],
    ),
    // The quota must be charged for each recipient. This bug charges one for each mail, and the next charges only for
    // the largest of the mails that are sent together.
    in_sql(
        "limits: several recipients count as one",
        DailyLimitKept,
        &[("sum(mail.value ->> 'recipients')", "count(*)")],
    ),
    in_sql(
        "limits: a claim counts one of its mails",
        DailyLimitKept,
        &[("sum(mail.value ->> 'recipients')", "max(mail.value ->> 'recipients')")],
    ),
    // A retry uses quota again, although its mail has already been counted.
    in_sql(
        "limits: each try counts",
        NoFalseDailyLimit,
        &[COUNT_COUNTED_MAILS_AGAIN],
    ),
    // The app's usage is read from earlier days too, so its quota is not renewed at midnight.
    in_sql(
        "limits: yesterday counts today",
        NoFalseDailyLimit,
        &[("counted.day = :day", "counted.day <= :day")],
    ),
    // An app's held mails should be released when its `per_day` is removed, if its token is valid (`has_token`).
    in_sql(
        "limits: mails wait on when the limit is removed",
        NoFalseDailyLimit,
        &[NO_APP_HAS_TOKEN],
    ),
];

pub static PAUSE_ON_BOUNCES: [Planted; 3] = [
    // Bounces from before an operator lifted the pause still count.
    in_sql(
        "limits: the same bounces pause again",
        BouncesPauseOnce,
        &[FIND_NO_LIFT],
    ),
    // The bounce rate is computed over the mails of all families.
    in_sql(
        "limits: another family's mails count for a pause",
        BouncesPauseOnce,
        &[("period.since AND family = period.family", "period.since")],
    ),
    // No mail counts as reported for spam, so only bounces can pause a family.
    in_sql(
        "limits: complaints pause nothing",
        BouncesPauseOnce,
        &[(
            "'bounces_high', 'bounced', 'complained')",
            "'bounces_high', 'bounced', '')",
        )],
    ),
];
