//! Puts codes into words, for the dashboard, the alarms and the command.

use super::wait::Wait;

/// Returns the label of a cause or another code. By default it is the code as words: `wrong_content` becomes "Wrong
/// content".
pub fn phrase(code: &str) -> String {
    // The reasons for which a mail waits have their labels in a table of their own.
    if let Some(entry) = Wait::entry_of(code) {
        return entry.label.to_owned();
    }
    let fixed_label = match code {
        "recorded" => "Just recorded",
        "published" => "In the queue",
        "claimed" => "Being sent",
        "bounces_high" => "Too many bounces in the family",
        "complaints_high" => "Too many complaints in the family",
        "sender_authentication" => "The servers object to the sender's authentication (SPF, DKIM or DMARC)",
        "sender_reputation" => "The servers object to the sender's reputation, or find it on a block list",
        "mail_content" => "The servers object to the content",
        "mail_size" => "The servers object to the size",
        "server_policy" => "The servers name a policy or a limit for the sender",
        "provider_late" => "The provider is late, since its webhook still works",
        "no_events" => {
            "No event about them has arrived, so either the provider has not delivered them yet, or its events have not reached Sealpost"
        }
        "expired on arrival" => "It had expired when it came, as after a long wait in an app's outbox",
        "key_known_with_other_meaning" => "Its key belongs to another email, which may have been canceled",
        "window_closed" => "Its time to be sent is over",
        "fallback_refused" => "The fallback refused it",
        "refusal_unexplained" => "Refused, perhaps only for now",
        "second_copy" => "Its family prefers a second copy to none",
        "invalid_api_key" => "Invalid API key",
        "missing_api_key" => "Missing API key",
        "restricted_api_key" => "Restricted API key",
        "suspended_api_key" => "Suspended API key",
        "tls_failed" => "No secure connection to the mail server",
        "unreachable" => "The mail server could not be reached",
        "provider_braked" => "Waits for the rate limit",
        "frozen_anew" | "batch_stopped" => "Needs a new call to the provider",
        "lease_too_short" | "invocation_full" => "Its Worker ran out of time",
        "queue_exhausted" => "The queue gave up its message",
        "copies_left_out" => "The provider suppresses a recipient, so cc and bcc are left out",
        "suppressed_recipient_unclear" => "The provider suppresses one of its recipients",
        "window_missed" => "Its time to be sent ran out",
        "recipient_suppressed" => "The recipient is suppressed",
        "recipient_not_allowed" => "The recipient is not in ALLOWED_RECIPIENTS",
        "recipient_limit" => "The recipient had reached the limit for this kind of email",
        "recipient_left_out" => "Nobody in “to” could get it, so it did not go to cc or bcc",
        "testing_recipient" => "The provider account may not write to this recipient",
        "canceled_by_producer" => "Canceled by the app",
        "purged" => "Canceled by an operator, with other emails",
        "provider_window_closed" => "The provider's response did not arrive",
        "restored" => "The database was restored from a backup",
        "claims_exhausted" => "It crashed its Worker several times",
        "outbox_id_unclaimed" => "This version does not know its family",
        "verdict_not_sent" => "An operator found that it was not sent",
        "letter_missing" | "seal_missing" => "Its stored content is missing",
        "letter_unreadable" | "seal_corrupt" => "Its stored content is damaged",
        "letter_empty" => "It has no text",
        "letter_too_large" => "It is too large",
        "unsubscribe_link_missing" => "It has a placeholder for an unsubscribe link, and its family has no link",
        "not_carried" => "Its provider cannot send such an email",
        "payload_conflict" => "The provider knows its key with other content",
        "provider_day_quota" => "The provider's daily quota is used up",
        "provider_month_quota" => "The provider's monthly quota is used up",
        "called_off" => "Canceled or changed since",
        "arrived" => "It has arrived",
        "already_sent_again" => "Another copy has arrived, still may, or has taken its place",
        "letter_gone" => "Its content is erased",
        "maybe_replaced" => "A later email may have taken its place",
        "was_unknown" => "It may have arrived",
        "complained" => "Marked as spam",
        "webhook_fails" => "The endpoint fails",
        "receipt_unreadable" => "Not an event that this version knows",
        "manual" => "Set by an operator",
        _ => return as_words(code),
    };
    fixed_label.to_owned()
}

fn as_words(code: &str) -> String {
    let mut words = code.replace('_', " ");
    if let Some(first) = words.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    words
}
