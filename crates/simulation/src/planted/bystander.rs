//! Planted bugs in safeguards such as pauses and limits. Each makes a safeguard stop too little, or also stop a
//! bystander: a good mail that has nothing to do with the problem.
//!
//! Two safeguards recur. An app's *daily limit* keeps its last fifth from bulk mail (a *mailing*), and its last tenth
//! for urgent mail such as sign-in codes. A *partial pause* holds only bulk mail and mails that the provider has
//! already refused.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL. The comment above a bug says what
//! goes wrong once it is planted.

use sealpost::ports::CallResult;

use super::{BASE, Planted, in_sql};
use crate::invariant::Invariant::{
    DailyLimitKept, NoFalseRecipientLimit, OnlyPermittedCalls, QuotaLosesNothing, SuppressionsRespected,
    UrgentBystanderPrompt,
};
use crate::store::Rewrite;

/// The fifth of an app's daily limit that bulk mail must leave for other mail.
const RESERVED_FROM_BULK: &str = "(quota.value ->> 'per_day') / 5";
/// The end of the statement that reads the pauses.
const PAUSES: &str = "AS probing FROM pauses";

/// The last check before a provider call looks for a pause that is `NOT {is_partial_pause}`. This makes it find every
/// pause: the fragment is 0 or 1, so `2 <> {is_partial_pause}` is always true.
const TREAT_PARTIAL_PAUSE_AS_FULL: Rewrite = (
    "p.probe_token IS NOT :token AND NOT ",
    "p.probe_token IS NOT :token AND 2 <> ",
);

pub static ALL: [Planted; 11] = [
    // A sign-in code waits for the end of a pause that was not meant for it.
    in_sql(
        "bystander: a partial pause holds every mail",
        UrgentBystanderPrompt,
        &[TREAT_PARTIAL_PAUSE_AS_FULL],
    ),
    // Cloudflare's error about one recipient looks like a lost connection, so the provider seems to be down for all.
    Planted {
        name: "bystander: a failed delivery counts as an outage",
        breaks: UrgentBystanderPrompt,
        response: |response| {
            let has_failed = matches!(&response, CallResult::Response { body: Some(body), .. }
                if String::from_utf8_lossy(body).contains("E_DELIVERY_FAILED"));
            if has_failed { CallResult::Disconnected } else { response }
        },
        ..BASE
    },
    // Bulk mail may use up the app's whole daily limit.
    in_sql(
        "bystander: a mailing takes the whole day",
        UrgentBystanderPrompt,
        &[(RESERVED_FROM_BULK, "0")],
    ),
    // Ordinary mail may use up the tenth of the daily limit that is kept for urgent mail.
    in_sql(
        "bystander: a backlog takes the whole day",
        UrgentBystanderPrompt,
        &[("(quota.value ->> 'per_day') / 10", "0")],
    ),
    // Bulk mail leaves only the urgent tenth, and nothing for ordinary mail.
    in_sql(
        "bystander: a mailing leaves room only for codes",
        DailyLimitKept,
        &[(RESERVED_FROM_BULK, "(quota.value ->> 'per_day') / 10")],
    ),
    // The limit on mails to one recipient also counts `cc` and `bcc`, so an archive that is copied on every mail
    // reaches it.
    in_sql(
        "bystander: an archive has a limit",
        NoFalseRecipientLimit,
        &[("r.outbox_id = o.id AND r.is_to))", "r.outbox_id = o.id))")],
    ),
    // The provider reports a used-up quota in words that Sealpost cannot classify. A pause follows, but no alarm.
    in_sql(
        "bystander: a limit in unknown words raises no alarm",
        QuotaLosesNothing,
        &[(
            "set_by = 'system' ORDER BY scope",
            "set_by = 'system' WHERE reason NOT IN ('provider_refuses', 'refusal_unexplained') ORDER BY scope",
        )],
    ),
    // The pause after such an unclassified refusal is never read, so the Worker keeps calling the provider.
    in_sql(
        "bystander: a mailing hammers a full account",
        QuotaLosesNothing,
        &[(PAUSES, "AS probing FROM pauses WHERE reason <> 'refusal_unexplained'")],
    ),
    // Only the end of a full pause frees the mails that it has held.
    in_sql(
        "bystander: the end of a partial pause wakes nothing",
        QuotaLosesNothing,
        &[("held WHERE NOT EXISTS", "held WHERE NOT held.value AND NOT EXISTS")],
    ),
    // A mail loses its deadline, and may be sent too late. The scenario's `expires_after` is ten minutes (600000 ms).
    in_sql(
        "bystander: expires_after sets no deadline",
        OnlyPermittedCalls,
        &[(
            "value ->> 'not_after', value ->> 'letter_bytes'",
            "nullif(value ->> 'not_after', :now + 600000), value ->> 'letter_bytes'",
        )],
    ),
    // Any refusal blocks future mail to the address, even if it does not say that the address is unknown.
    in_sql(
        "bystander: every refused recipient is suppressed",
        SuppressionsRespected,
        &[("IS NULL AND bounce.value ->> 'is_unknown'", "IS NULL")],
    ),
];
