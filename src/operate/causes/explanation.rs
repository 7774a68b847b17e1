//! The texts that `GET /v1/causes` and the dashboard show operators for each group of held-up mails: a title, advice,
//! and the suggested actions (`Remedy`).
//!
//! A group has up to three codes:
//!
//! - Its `category` is the broad kind of holdup, such as `failing` or `paused`. It is matched first.
//! - Its `cause` is what last happened to the mails, such as a provider's error.
//! - Its `reason` belongs to a pause, and says why that was set, such as `payment_required`.
//!
//! A pause's *scope* is `*` for all mail, a family, or `provider:NAME`. In the texts, a provider has *taken* a mail if
//! it accepted it.

use super::Class;
use crate::db::monitoring::causes::{HeldGroup, THROTTLED};
use crate::mail::codes::provider::{ACCOUNT_CODES, ProviderCode, ends_by_itself};
use crate::mail::explain::{INVALID_DATA_CAUSES, REFUSES_ALL, REFUSES_ONE, Remedy};
use crate::mail::providers::{PAUSE_PREFIX, Providers};
use crate::mail::rates::PAUSED_FOR_RATE;
use crate::mail::wait::Wait;
use crate::provider;

/// The scope of a pause of everything.
pub(super) const EVERYTHING: &str = "*";

/// The fallback advice if the provider has none for this cause, for example after a change of `PROVIDER`.
const FIX_THE_SET_UP: &str = "Fix that at the provider, and then lift the pause.";

/// The description of one cause for an operator.
pub(super) struct Explanation {
    /// Where the fault lies. `Ours` is for the operators to fix.
    pub(super) class: Class,
    pub(super) title: &'static str,
    /// What it means, and what to do next.
    pub(super) text: &'static str,
    /// The actions that are offered.
    pub(super) may: &'static [Remedy],
}

pub(super) const fn explained_as(
    class: Class,
    title: &'static str,
    text: &'static str,
    may: &'static [Remedy],
) -> Explanation {
    Explanation {
        class,
        title,
        text,
        may,
    }
}

/// Chooses the explanation for a group of held-up mails, by its category and then its cause.
pub(super) fn explain_group(group: &HeldGroup, providers: &Providers) -> Explanation {
    let cause = group.cause.as_str();
    // With several providers, a recent response does not prove recovery, because it may be from another provider.
    let has_one_provider = !providers.are_several();
    // Advice differs between providers, so find the one concerned: the provider that the scope names, or else the one
    // that sends the family. `group.family` is set only if all the mails have the same.
    let family_or_scope = group.family.as_deref().or(group.scope.as_deref()).unwrap_or_default();
    let paused_provider = family_or_scope.strip_prefix(PAUSE_PREFIX);
    let is_bypassed = paused_provider.is_some() && providers.fallback.is_some();
    let provider_name = paused_provider.unwrap_or(providers.of_family(family_or_scope));
    let advice = provider_advice(group, provider_name);
    // Advice asks the operator to fix something at the provider, such as an invalid key.
    let needs_operator = advice.is_some();
    match group.category.as_str() {
        "late" if group.is_address_trouble => explained_as(
            Class::Address,
            "Check the address: the mail server puts these emails off",
            "That may be greylisting, which passes within minutes, a mistyped domain or a full mailbox. They are tried again by themselves. Each email's page has the server's reply.",
            &[Remedy::TryNow],
        ),
        "recipient" if group.is_address_trouble => explained_as(
            Class::Address,
            "Check the address: the mail server never took these emails",
            "Their tries are used up. Each email's page has the server's reply. Retry them, send them to a corrected address, or cancel them.",
            &[Remedy::RetryDead],
        ),
        "failing" if has_one_provider && group.responds_again == Some(true) => explained_as(
            Class::Recovering,
            "The provider responds again",
            "It has responded to another email since these failed. They go out with their next try, which may be an hour away: to spare them the wait, try them now.",
            &[Remedy::TryNow],
        ),
        "failing" => explain_failure(cause),
        "lost" => explained_as(
            Class::Lost,
            "The latest attempts have failed",
            "The provider did not take these emails, and has accepted none since. Each email's page has its response.",
            &[],
        ),
        // There are three cases of a pause: one that a fallback bypasses and that lacks only a successful test, any
        // other that it bypasses, and one that holds its mails.
        "paused" if is_bypassed && group.has_run_out && !needs_operator => explained_as(
            Class::Provider,
            "A paused provider has yet to show that it works",
            "Its pause has run out, and ends when a health check or an email gets through. Until then the other provider takes over, which can last long if you send few emails. If you know that it works, lift the pause.",
            &[Remedy::LiftPause],
        ),
        "paused" if is_bypassed => explained_as(
            Class::Provider,
            "A provider is paused",
            advice.unwrap_or("Emails that it has certainly not taken go through the other provider, unless that is paused too. Sealpost checks by itself whether it works again."),
            &[Remedy::LiftPause],
        ),
        "paused" => explain_pause(group, advice),
        // A family's mode is `live` (send), `hold` (keep for later) or `shadow` (only record).
        "held" => explained_as(
            Class::OnPurpose,
            "A family is on hold",
            "Its mode is hold or shadow, or this version does not know it. The emails go out when a version runs in which the family is live.",
            &[],
        ),
        "quota" => explained_as(Class::OnPurpose, "A backlog waits for the provider's quota", crate::mail::explain::QUOTA_BACKLOG, &[Remedy::LiftPause]),
        "limited" => explained_as(Class::OnPurpose, "Emails wait for their app's daily limit", "They go out in their turn after 00:00 UTC, or when per_day is raised. The alarm app_limit names the app, and purge cancels its emails.", &[]),
        "unknown" => explained_as(
            Class::Unknown,
            "Nobody knows whether these emails went out",
            "Nothing sends them again by itself. Look each up at the provider, and decide.",
            &[Remedy::LookUp, Remedy::Resolve],
        ),
        "webhook" => explained_as(
            Class::App,
            "The app does not accept events",
            "The emails are not affected, but the app has not heard what became of them. Each event is tried for a day, with growing waits. Look at the undelivered events for the reason, and retry them when the endpoint works again.",
            &[Remedy::RetryEvents],
        ),
        // The next three arms are dead letters, mails that were given up. `pipeline` is a fault on our side, and
        // `recipient` means that the provider declined the mail.
        "pipeline" => explain_dead_letters(cause),
        "recipient" if cause == "suppressed_recipient_unclear" => explained_as(
            Class::Ours,
            "The provider suppresses one of several recipients",
            "It does not say which, and nothing went out. Look for the email's recipients in the provider's suppression list. Remove the address there, or suppress it here so that it is left out. Then retry the emails.",
            &[Remedy::RetryDead],
        ),
        "recipient" => explained_as(
            Class::Ours,
            "The provider declined these emails",
            "It did so until their tries were used up, and nothing went out. Look at one: its page has the provider's response. Then retry or cancel them.",
            &[Remedy::RetryDead],
        ),
        // Only the category `late` remains. With this cause, the provider account is in test mode, and may send only to
        // some addresses.
        _ if cause == "testing_recipient" => explained_as(
            Class::Ours,
            "The provider does not let us write to these recipients",
            advice.unwrap_or(FIX_THE_SET_UP),
            &[Remedy::TryNow],
        ),
        _ => explain_lateness(cause),
    }
}

/// Explains an outage or a rate limit. Its mails take turns at being paused and tried, and must keep one text.
fn explain_failure(code: &str) -> Explanation {
    let (title, text) = if THROTTLED.contains(&code) {
        (
            "The provider refuses emails for its rate limit",
            "They are tried again by themselves. If this lasts or comes again and again, have the provider raise its limit, or lower PACE_PER_SECOND.",
        )
    } else {
        (
            "The provider fails",
            "It gives errors, or no response. The emails are tried again by themselves for almost a day, with growing waits. Look at the provider's status page. When it works again, try them now.",
        )
    };
    explained_as(Class::Provider, title, text, &[Remedy::TryNow])
}

/// Returns a provider's advice for the group's pause, or else for its cause.
fn provider_advice(group: &HeldGroup, provider_name: &str) -> Option<&'static str> {
    let pause_reason = group.reason.as_deref();
    let own_advice =
        provider::named(provider_name).and_then(|provider| provider.remedy(pause_reason.unwrap_or(&group.cause)));
    let is_unexplained = pause_reason == Some(ProviderCode::RefusalUnexplained.as_str());
    own_advice.or(is_unexplained.then_some(REFUSES_ALL))
}

/// Explains a pause by its reason. `advice` comes from the provider concerned.
fn explain_pause(group: &HeldGroup, advice: Option<&'static str>) -> Explanation {
    let advice = advice.unwrap_or(FIX_THE_SET_UP);
    let mut class = Class::Paused;
    let (title, text) = match group.reason.as_deref().unwrap_or_default() {
        "provider_day_quota" | "provider_month_quota" => (
            "Sending is paused: the provider's quota is used up",
            "The emails go out by themselves when the quota is renewed or raised. To send them at once, raise the quota or change PROVIDER, and then lift the pause. To keep room for urgent email on a day like this, set per_day in PRODUCER_RULES to the daily quota. A backlog then takes up to nine tenths of it at 00:00 UTC, and urgent email beyond the rest waits and may expire.",
        ),
        // `try-now` does not end a break for which the provider has asked.
        reason @ "provider_rate_limited" => {
            return Explanation {
                may: &[Remedy::LiftPause],
                ..explain_failure(reason)
            };
        }
        "missing_api_key" | "invalid_api_key" | "restricted_api_key" | "suspended_api_key" | "unauthorized" => {
            ("Sending is paused: the provider refuses our key", advice)
        }
        "domain_not_verified" => ("Sending is paused: the sender's domain is not verified", advice),
        "sending_not_ready" => ("Sending is paused: the sender's domain is not ready yet", advice),
        "testing_recipient" => (
            "Bulk emails and retries are paused: the provider lets us write to some recipients only",
            advice,
        ),
        "account_suspended" => ("Sending is paused: the provider has suspended our account", advice),
        "payment_required" => (
            "Sending is paused: the provider asks for payment",
            "Settle the account's bill at the provider, and then lift the pause.",
        ),
        "tls_failed" => (
            "Sending is paused: the connection to the mail server is not secure",
            advice,
        ),
        "forbidden" | "endpoint_wrong" => ("Sending is paused: the provider refuses our requests", advice),
        "bounces_high" => ("A family is paused: too many of its emails bounce", PAUSED_FOR_RATE),
        "complaints_high" => (
            "A family is paused: too many of its emails are marked as spam",
            PAUSED_FOR_RATE,
        ),
        "restored" => (
            "Sending is paused: the database was restored from a backup",
            "It lacks what happened since: emails, cancellations and suppressions. Make up for those that you know of, and then lift the pause.",
        ),
        reason if ends_by_itself(reason) => return explain_failure(reason),
        reason if ProviderCode::of(reason).is_some() || reason == "provider_refuses" => (
            "Bulk emails and retries are paused: the provider refuses our emails",
            REFUSES_ALL,
        ),
        _ => {
            // Pausing one family is routine. A pause of everything keeps the more prominent class.
            if group.scope.as_deref() != Some(EVERYTHING) {
                class = Class::OnPurpose;
            }
            (
                "An operator has paused sending",
                "The operator log says who, and why. The emails go out when the pause ends. If its reason is over, lift it.",
            )
        }
    };
    explained_as(class, title, text, &[Remedy::LiftPause])
}

/// Whether the cause is an account-wide refusal, such as an invalid key or an exhausted quota.
///
/// Such a refusal pauses the current provider, and its mails then have the category `paused`. So if a mail is merely
/// late with this cause, the refusal came from a provider that is no longer in use.
pub(super) fn is_account_refusal(cause: &str) -> bool {
    cause.ends_with("_quota") || ACCOUNT_CODES.contains(&cause)
}

/// Explains mails that are late for a reason other than a provider outage.
fn explain_lateness(cause: &str) -> Explanation {
    match cause {
        // A mail is `published` once it is on the queue, and `claimed` once a Worker has locked it for sending.
        "published" => explained_as(
            Class::Queue,
            "Emails are late in the queue",
            "The queue has them, and no worker has taken them. If they do not become fewer, look at the queue's consumer in the Cloudflare dashboard.",
            &[],
        ),
        "claimed" => explained_as(
            Class::Queue,
            "Emails are late at a worker",
            "A worker holds them. If it died, the relay takes them up when its claim has ended: look for its last lines in the log.",
            &[],
        ),
        // In order: our rate limit, and a Worker that ran out of subrequests or of time.
        "paced" | "invocation_full" | "lease_too_short" => explained_as(
            Class::Queue,
            "More emails are due than the rate limit lets out",
            "They go out in their turn. If they do not become fewer, raise PACE_PER_SECOND, as far as the provider's limit allows.",
            &[],
        ),
        "answer_without_id" | "conflict_unknown" | "provider_in_progress" | "security_error" => explained_as(
            Class::Provider,
            "The provider does not take these emails",
            "It has responded, and has neither taken them nor refused them for good. They are tried again by themselves. Look at one to see its responses.",
            &[Remedy::TryNow],
        ),
        "provider_down" | "fallback_refused" => explained_as(
            Class::Provider,
            "Emails wait for a paused provider",
            "The fallback is paused too, or cannot take them. They go out when their own provider works again.",
            &[Remedy::TryNow],
        ),
        "files_unavailable" => explained_as(
            Class::Ours,
            "The files of these emails cannot be read",
            "R2 fails, or the Worker no longer has the binding FILES. Look at Cloudflare's status page and at wrangler.toml. When it works again, try them now.",
            &[Remedy::TryNow],
        ),
        "worker_busy" => explained_as(
            Class::Ours,
            "Emails with large files wait for memory",
            "Other large files hold the Worker's memory. These emails go out in turn by themselves, and emails without files do not wait for them.",
            &[],
        ),
        // A mail becomes `unknown`, and needs an operator's decision, if nobody can establish whether it was accepted.
        "provider_scope_changed" => explained_as(
            Class::Ours,
            "Emails wait for a former provider or account",
            "It may have taken them, so that no other may send them. They go on when its settings are there again (PROVIDER_SCOPE, its key); otherwise they become unknown.",
            &[],
        ),
        "domain_not_verified" | "sending_not_ready" => explained_as(
            Class::Ours,
            "The provider refuses the sender of these emails",
            "Look at one to see its sender and the response. Verify that domain at the provider and try them now, or cancel them.",
            &[Remedy::TryNow],
        ),
        cause if is_account_refusal(cause) => explained_as(
            Class::Ours,
            "A former provider refuses our requests",
            "It may have taken these emails, so that no other may send them. Fix its key, account or quota; otherwise they become unknown.",
            &[],
        ),
        "provider_refuses" => explained_as(
            Class::Provider,
            "Emails wait because the provider has refused several",
            REFUSES_ALL,
            &[],
        ),
        cause if ProviderCode::of(cause).is_some() => explained_as(
            Class::Provider,
            "The provider refuses these emails",
            REFUSES_ONE,
            &[Remedy::TryNow],
        ),
        _ => match Wait::entry_of(cause) {
            Some(entry) if entry.is_late => explained_as(
                Class::Ours,
                entry.label,
                "These emails go on by themselves once the cause is gone. The alarms say what to fix; also look at one of the emails.",
                &[],
            ),
            _ => explained_as(
                Class::Queue,
                "Emails have not reached the queue",
                "They are due, and the relay has not handed them to the queue. Look for relay_tick and publish_refused in the log.",
                &[],
            ),
        },
    }
}

/// Explains dead letters (mails that were given up) whose fault is on our side, which is the category `pipeline`.
fn explain_dead_letters(cause: &str) -> Explanation {
    let (text, may): (_, &[Remedy]) = match cause {
        // `outbox_id_unclaimed` means that this version does not define the mail's family.
        "template_missing" | "template_failed" | "outbox_id_unclaimed" => (
            "This version lacks their family or template, or the template is broken. Deploy one that can write them: it sends them by itself.",
            &[Remedy::RetryDead],
        ),
        "unsubscribe_link_missing" => (
            "Their content has a placeholder for an unsubscribe link. Deploy their family with unsubscribe = true, or cancel them.",
            &[Remedy::RetryDead],
        ),
        "not_carried" => (
            "Since they were recorded, their family has got a provider that cannot carry them, or an unsubscribe link although they have several recipients. Undo that, and retry them.",
            &[Remedy::RetryDead],
        ),
        "partly_sent_again" => (
            "Some of their recipients have got a copy, so a retry would email those twice. Send them again to each of the others.",
            &[],
        ),
        "claims_exhausted" => (
            "Each crashed the Worker several times. Look for its last lines in the log before you retry it.",
            &[Remedy::RetryDead],
        ),
        cause if INVALID_DATA_CAUSES.contains(&cause) => (
            "Their data do not fit their template, and no retry fixes that. Let the app send corrected ones with replace: true, which cancels these.",
            &[],
        ),
        _ => (
            "What is stored of them cannot be read, or lacks something. Look at one, fix what its cause says, and retry them.",
            &[Remedy::RetryDead],
        ),
    };
    explained_as(Class::Ours, "Emails cannot be sent as they are", text, may)
}

#[cfg(test)]
mod tests {
    use super::explain_lateness;

    #[test]
    fn a_wait_without_advice_of_its_own_is_not_blamed_on_the_queue() {
        assert_eq!(explain_lateness("database_full").title, "The database is full");
        assert_eq!(explain_lateness("recorded").title, "Emails have not reached the queue");
    }
}
