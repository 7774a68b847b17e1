//! Planted bugs in choosing between a mail's own provider and the fallback provider, and in SMTP attempts.
//!
//! A failing provider is paused until a probe, which is a health check or a real mail, succeeds. A health check is
//! *blind* if it would pass although mails still fail.
//!
//! An attempt is a *doubt* if the provider may have accepted it, as after a timeout. The mail then keeps its stored
//! request and stays with that provider, because another could deliver a duplicate. Only the setting `at_least_once`
//! allows one such duplicate, the *second copy*.
//!
//! Each bug is introduced on purpose, to prove that the simulation detects it. `in_sql` takes the bug's name, the
//! invariant that it must violate, and (old, new) replacements in the Worker's SQL.

use super::batches::DISCARD_WITHOUT_TRIGGER;
use super::{Planted, in_sql};
use crate::invariant::Invariant::{
    DoubtBeginsAtHandover, FallbackFailsNoMail, NoNeedlessSwitch, OneMailPerFact, OnlyOwnRefusalFails, PausesRespected,
    ReturnsToPrimary, SentWhileProviderWorks,
};
use crate::store::Rewrite;

/// Multiplies the count of a mail's doubts by 0 while any provider is paused.
const NO_DOUBTS_DURING_PAUSE: Rewrite = (
    " AS doubts, o.first_copy_provider",
    " * (NOT EXISTS (SELECT 1 FROM pauses WHERE scope LIKE 'provider:%')) AS doubts, o.first_copy_provider",
);

/// The condition under which a mail with a doubt may not discard its stored request to change providers.
const MUST_KEEP_REQUEST: &str = "NOT discarded.wants_second_copy";

/// The time from which a real mail may probe a pause.
const MAIL_MAY_PROBE_FROM: &str = "iif(strikes = 0, 0, mail_probes_at)";

/// The list of new states that a consumer stores after its calls.
const RESULTS_TO_STORE: &str = "json_each(:changes) JOIN outbox o ON o.id = value ->> 'id') AS change";

pub static ALL: [Planted; 16] = [
    // While a provider is paused, the consumer ignores doubts. The condition and the trigger that would still keep
    // the stored request are removed too.
    Planted {
        schema: &[DISCARD_WITHOUT_TRIGGER],
        ..in_sql(
            "fallback: a mail that may have been accepted moves",
            OneMailPerFact,
            &[NO_DOUBTS_DURING_PAUSE, (MUST_KEEP_REQUEST, "false")],
        )
    },
    // Where a consumer stores its results, a retry after the fallback's refusal is rewritten as a final failure.
    in_sql(
        "fallback: its refusal fails the mail",
        FallbackFailsNoMail,
        &[(
            RESULTS_TO_STORE,
            "(SELECT iif(value ->> 'cause' = 'fallback_refused',
                json_set(value, '$.status', 'failed', '$.next_attempt_at', NULL, '$.relay_at', NULL), value) AS value
              FROM json_each(:changes)) JOIN outbox o ON o.id = value ->> 'id') AS change",
        )],
    ),
    // The last check before a call covers pauses of all mail and of the mail's kind, but not of its provider.
    in_sql(
        "fallback: attempts are opened in a provider's pause",
        PausesRespected,
        &[(
            "p.scope IN ('*', o.family, 'provider:' || o.provider)",
            "p.scope IN ('*', o.family)",
        )],
    ),
    // The statement that deletes a pause after a successful probe skips the pauses of providers.
    in_sql(
        "fallback: a good answer does not end the pause",
        ReturnsToPrimary,
        &[(
            "DELETE FROM pauses WHERE scope IN (SELECT",
            "DELETE FROM pauses WHERE scope NOT LIKE 'provider:%' AND scope IN (SELECT",
        )],
    ),
    // An expired pause is deleted without a probe, even if it has counted failures (`strikes`).
    in_sql(
        "fallback: a pause is forgotten by time",
        NoNeedlessSwitch,
        &[(
            "(strikes = 0 AND until <= :now) OR scope NOT IN",
            "until <= :now OR scope NOT IN",
        )],
    ),
    // A pause that a mail may probe gets no health check, even that of the fallback, where no mail goes.
    in_sql(
        "fallback: its own pause waits for a mail",
        ReturnsToPrimary,
        &[(
            "(until = :until AND",
            "(coalesce(mail_probes_at > :now, true) AND until = :until AND",
        )],
    ),
    // Real mails go to the failing provider as probes from the start, instead of leaving that to health checks.
    in_sql(
        "fallback: any new mail probes",
        NoNeedlessSwitch,
        &[(MAIL_MAY_PROBE_FROM, "0")],
    ),
    // Real mails never probe, so a pause that no health check can end lasts for ever.
    in_sql(
        "fallback: no mail probes for a blind health check",
        ReturnsToPrimary,
        &[(MAIL_MAY_PROBE_FROM, "iif(strikes = 0, 0, mail_probes_at * 2)")],
    ),
    // Every pause looks like one whose fault a health check has met, so a passing check ends it.
    in_sql(
        "fallback: a blind health check ends the pause",
        NoNeedlessSwitch,
        &[(MAIL_MAY_PROBE_FROM, "iif(strikes = 0, 0, NULL)")],
    ),
    // A health check takes the probe even if the pause or another probe has not expired.
    in_sql(
        "fallback: a health check does not wait for its turn",
        PausesRespected,
        &[("(probe_token = :token OR (until", "(true OR (until")],
    ),
    // The list of providers that have refused a mail is never updated, although it decides where the mail goes next.
    in_sql(
        "fallback: a mail forgets who has refused it",
        SentWhileProviderWorks,
        &[("coalesce(change.refusals, outbox.refusals)", "outbox.refusals")],
    ),
    // A request with an unknown outcome is kept even with `at_least_once`, so the mail cannot change its provider.
    in_sql(
        "second copy: the first request is never given up",
        SentWhileProviderWorks,
        &[(MUST_KEEP_REQUEST, "true")],
    ),
    // An SMTP server cannot accept a mail before the end of its data is sent (the *handover*). Until then the attempt
    // has `ruled_out_at` set, meaning "certainly not sent". Here it is never set, so the attempt is a doubt too early.
    in_sql(
        "smtp: an attempt counts before its handover",
        DoubtBeginsAtHandover,
        &[("iif(mail.value ->> 'uses_smtp', :now, NULL)", "NULL")],
    ),
    // The handover leaves `ruled_out_at` set, so a mail that the server may have accepted counts as not sent.
    in_sql(
        "smtp: the handover stores nothing",
        DoubtBeginsAtHandover,
        &[("SET ruled_out_at = NULL", "SET ruled_out_at = ruled_out_at")],
    ),
    // The consumer forgets that the mail already has a second copy. The guards in the statement and in the schema are
    // removed too.
    Planted {
        schema: &[DISCARD_WITHOUT_TRIGGER],
        ..in_sql(
            "second copy: a third one follows",
            OneMailPerFact,
            &[
                (
                    "o.first_copy_provider, o.refusals",
                    "NULL AS first_copy_provider, o.refusals",
                ),
                (
                    " AND mail.first_copy_provider IS NULL) AS wants_second_copy",
                    ") AS wants_second_copy",
                ),
            ],
        )
    },
    // A refusal that Sealpost cannot classify ends the mail as `failed`, although it may concern the whole account.
    in_sql(
        "refusals: one in unknown words fails the mail",
        OnlyOwnRefusalFails,
        &[(
            RESULTS_TO_STORE,
            "(SELECT iif(value ->> 'cause' = 'refusal_unexplained',
                json_set(value, '$.status', 'failed', '$.next_attempt_at', NULL, '$.relay_at', NULL), value) AS value
              FROM json_each(:changes)) JOIN outbox o ON o.id = value ->> 'id') AS change",
        )],
    ),
];
