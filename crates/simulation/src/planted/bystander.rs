//! Planted bugs in safeguards such as pauses and limits. Each makes a safeguard stop too little, or also stop a
//! bystander: a good mail that has nothing to do with the problem.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL.

use sealpost::ports::CallResult;

use super::{BASE, Planted, in_sql};
use crate::invariant::Invariant::{
    DailyLimitKept, NoFalseRecipientLimit, OnlyPermittedCalls, PausesRespected, QuotaLosesNothing,
    SuppressionsRespected, UrgentBystanderPrompt,
};
use crate::store::Rewrite;

/// The fifth of an app's daily limit that bulk mail must leave for other mail.
const RESERVED_FROM_BULK: &str = "(quota.value ->> 'per_day') / 5";
/// The end of the statement that reads the pauses.
const PAUSES: &str = "AS probing FROM pauses";

/// Turns `NOT is_partial_pause` into `2 <> is_partial_pause`, which is always true.
const OBEY_PARTIAL_PAUSES: Rewrite = (
    "p.probe_token IS NOT :token AND NOT ",
    "p.probe_token IS NOT :token AND 2 <> ",
);

pub static ALL: [Planted; 11] = [
    // A partial pause should hold only bulk and refused mail.
    in_sql(
        "bystander: a partial pause holds every mail",
        UrgentBystanderPrompt,
        &[OBEY_PARTIAL_PAUSES],
    ),
    // Cloudflare's error about one recipient is turned into a lost connection.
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
    // Removes the tenth of the daily limit that is reserved for urgent mail.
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
    // The limit also counts `cc` and `bcc`, such as an archive address that gets a copy of every mail.
    in_sql(
        "bystander: an archive has a limit",
        NoFalseRecipientLimit,
        &[("r.outbox_id = o.id AND r.is_to))", "r.outbox_id = o.id))")],
    ),
    // Monitoring overlooks the pauses that follow refusals which Sealpost cannot classify.
    in_sql(
        "bystander: a limit in unknown words raises no alarm",
        QuotaLosesNothing,
        &[(
            "AND CASE WHEN scope LIKE 'provider:%' THEN created_at <= :down_since",
            "AND reason NOT IN ('provider_refuses', 'refusal_unexplained') AND CASE WHEN scope LIKE 'provider:%' THEN created_at <= :down_since",
        )],
    ),
    // Consumers overlook such a pause, and keep calling the provider.
    in_sql(
        "bystander: a mailing hammers a full account",
        QuotaLosesNothing,
        &[(PAUSES, "AS probing FROM pauses WHERE reason <> 'refusal_unexplained'")],
    ),
    // The statement that resumes waiting mails matches none if the pause covered only one family (kind of mail).
    in_sql(
        "bystander: the end of a partial pause wakes nothing",
        PausesRespected,
        &[(
            "AND (:family IS NULL OR family = :family) LIMIT :rows_max) RETURNING",
            "AND :family IS NULL LIMIT :rows_max) RETURNING",
        )],
    ),
    // Drops a deadline of exactly ten minutes, which is the one that `expires_after` sets in this scenario.
    in_sql(
        "bystander: expires_after sets no deadline",
        OnlyPermittedCalls,
        &[(
            "value ->> 'not_after', value ->> 'letter_bytes'",
            "nullif(value ->> 'not_after', :now + 600000), value ->> 'letter_bytes'",
        )],
    ),
    // Only an address that was refused as nonexistent (`is_unknown`) should be suppressed.
    in_sql(
        "bystander: every refused recipient is suppressed",
        SuppressionsRespected,
        &[("IS NULL AND bounce.value ->> 'is_unknown'", "IS NULL")],
    ),
];
