//! Finds the mail that a provider's event (such as "delivered") is about, when the event's message id does not tell.
//!
//! That happens when a call to the provider times out: the response with the id is lost, and the mail is *ambiguous*,
//! because it may or may not have been sent. The event is then matched by recipient and subject. A match marks the mail
//! as sent, so it is made only if no other mail of ours could be meant. It can still be wrong if another program sends
//! the same subject to the same recipient from the same domain.

use core::time::Duration;

use crate::db::provider_events::ambiguous::AmbiguousMail;
use crate::mail::status::Phase;
use crate::mail::time::Millis;

/// The longest delay that has been observed between a mail's first call and an event about it.
const LATE_MAX: Duration = Duration::from_secs(7 * 86_400);

/// Which mail an event is about.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum MailMatch {
    /// The mail with this id.
    Found(String),
    /// A matching mail is still being sent, and the call's response may supply its message id.
    CallRunning,
    /// No mail matches for certain.
    Undecidable,
}

/// Compares an event that happened `at` with `candidates`, the ambiguous mails to its recipient.
///
/// A mail *fits* if it has the event's subject, and its first call to the provider came before the event. The two
/// clocks may differ by `skew`. A mail may have no subject left, as after an operator has declared it not sent. The
/// operator could be wrong, so such a mail fits every subject until `LATE_MAX` after its first call.
///
/// The first case that applies decides:
///
/// 1. A mail is already known to have the event's message id: `Found`. It was sent a second time after a timeout, so it
///    has two ids, and this is the one that its own row does not store.
/// 2. A fitting mail is not finished yet: `CallRunning`.
/// 3. Exactly one mail fits, and it has a subject: `Found`.
/// 4. None fits, several do, or only one without a subject: `Undecidable`.
pub(super) fn match_mail(candidates: Vec<AmbiguousMail>, subject: &str, at: Millis, skew: Duration) -> MailMatch {
    if let Some(known) = candidates.iter().find(|candidate| candidate.has_message_id) {
        return MailMatch::Found(known.id.clone());
    }
    let fits = |candidate: &AmbiguousMail| match (&candidate.subject, candidate.first_call_at) {
        (Some(mail_subject), Some(first_call)) => mail_subject.trim() == subject.trim() && first_call <= at.plus(skew),
        (None, Some(first_call)) => first_call <= at.plus(skew) && at.since(first_call) <= LATE_MAX,
        (_, None) => false,
    };
    let fitting: Vec<AmbiguousMail> = candidates.into_iter().filter(fits).collect();
    if fitting.iter().any(|candidate| candidate.status.phase() == Phase::Open) {
        return MailMatch::CallRunning;
    }
    match fitting.as_slice() {
        [mail] if mail.subject.is_some() => MailMatch::Found(mail.id.clone()),
        _ => MailMatch::Undecidable,
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mail::status::Status;

    fn mail(id: &str, status: Status, subject: &str) -> AmbiguousMail {
        AmbiguousMail {
            id: id.to_owned(),
            status,
            first_call_at: Some(Millis::new(1_000)),
            has_message_id: false,
            subject: Some(subject.to_owned()),
        }
    }

    fn matched(candidates: Vec<AmbiguousMail>) -> MailMatch {
        match_mail(candidates, "Hello", Millis::new(2_000), Duration::ZERO)
    }

    #[test]
    fn an_event_matches_only_if_exactly_one_mail_has_its_subject() {
        let (matching_mail, other) = (mail("a", Status::Unknown, "Hello"), mail("b", Status::Unknown, "Hello"));
        let other_subject = mail("c", Status::Processing, "Bye");
        assert_eq!(
            matched(vec![matching_mail.clone(), other_subject.clone()]),
            MailMatch::Found("a".to_owned())
        );
        assert_eq!(matched(vec![matching_mail.clone(), other]), MailMatch::Undecidable);
        assert_eq!(matched(vec![other_subject]), MailMatch::Undecidable);
        assert_eq!(
            matched(vec![matching_mail, mail("d", Status::Processing, "Hello")]),
            MailMatch::CallRunning
        );
    }

    #[test]
    fn a_mail_declared_not_sent_prevents_a_match_for_a_week() {
        let matching_mail = mail("a", Status::Unknown, "Hello");
        let declared_not_sent = AmbiguousMail {
            subject: None,
            ..mail("b", Status::Failed, "")
        };
        assert_eq!(matched(vec![declared_not_sent.clone()]), MailMatch::Undecidable);
        assert_eq!(
            matched(vec![matching_mail.clone(), declared_not_sent.clone()]),
            MailMatch::Undecidable
        );
        let days_later = Millis::new(8 * 86_400_000);
        let matched = match_mail(
            vec![matching_mail, declared_not_sent],
            "Hello",
            days_later,
            Duration::ZERO,
        );
        assert_eq!(matched, MailMatch::Found("a".to_owned()));
    }

    #[test]
    fn an_event_from_before_the_first_call_does_not_match() {
        // The event happens at 999 ms, just before the mail's first call.
        let matching_mail = mail("a", Status::Unknown, "Hello");
        assert_eq!(
            match_mail(vec![matching_mail], "Hello", Millis::new(999), Duration::ZERO),
            MailMatch::Undecidable
        );
    }
}
