//! Tells whether a mistake in the set-up, as a provider's answer has it, is really this one request's.

use super::request::ProviderRequest;
use super::send_or_wait::is_probe;
use crate::mail::message::address;
use crate::ports::MailAnswer;
use crate::provider::Provider;
use crate::provider::answer::Answer;
use crate::provider::code::ProviderCode;

/// Turns "recipient not allowed" into "domain not verified", if the provider has one error for both and it names the sender.
pub(super) fn blame_sender(answer: Answer, provider: &dyn Provider, raw: &MailAnswer, body: &str) -> Answer {
    let misconfigured = |code| Answer::Misconfigured { code };
    if answer == misconfigured(ProviderCode::TestingRecipient) && provider.blames_sender(raw, body) {
        misconfigured(ProviderCode::DomainNotVerified)
    } else {
        answer
    }
}

/// Turns "domain not verified" into a refusal of this request, if one of its senders is not in the domain of
/// `MAIL_FROM` or of its family's sender. Such a sender is the mail's own or a former one of ours. The body is frozen, so no later try could
/// succeed, and a pause would stop all other mails again after each probe.
pub(super) fn blame_other_sender(
    answer: Answer,
    provider: &dyn Provider,
    body: &str,
    usual_senders: [Option<&str>; 2],
) -> Answer {
    if let Answer::Misconfigured {
        code: code @ ProviderCode::DomainNotVerified,
    } = answer
    {
        let senders = Vec::from_iter(provider.summarize(body).into_iter().filter_map(|mail| mail.from));
        let has_another = |part: fn(&str) -> Option<String>| {
            let is_usual = |sender| usual_senders.iter().flatten().any(|usual| part(sender) == part(usual));
            !senders.iter().all(|sender| is_usual(sender))
        };
        // The whole domain or account may be at fault there, so the mail waits, but by itself.
        if provider.judges_each_sender() && has_another(email) {
            return Answer::Declined { code };
        }
        if has_another(domain) {
            return Answer::Refused { code };
        }
    }
    answer
}

/// Turns "recipient not allowed" from a fault of the account into one of this mail, unless this is the mail's first
/// claim. The provider may refuse one recipient or nearly all, so the first such answer pauses sending. A probe does
/// not renew that pause: every mail then gets its try, and those that are refused wait on their own. The same holds for
/// any outage or mistake that `may_be_the_mail`, which one mail could cause at every probe.
pub(super) fn blame_recipient(
    answer: Answer,
    request: &ProviderRequest,
    probed_pauses: &[String],
    may_be_the_mail: bool,
) -> Answer {
    if !has_waited(request) && !is_probe(request, probed_pauses) {
        return answer;
    }
    if let Answer::Misconfigured { code } | Answer::Unavailable { code } = answer
        && (may_be_the_mail || code == ProviderCode::TestingRecipient)
        // That is about the usual sender here, which all mails have.
        && code != ProviderCode::DomainNotVerified
    {
        return Answer::Declined { code };
    }
    answer
}

/// Whether this is not the first claim of its mails.
pub(super) fn has_waited(request: &ProviderRequest) -> bool {
    request.mails.iter().any(|claimed| claimed.mail.claim_count > 1)
}

fn email(mailbox: &str) -> Option<String> {
    Some(address::parse(mailbox).ok()?.hash_input())
}

fn domain(mailbox: &str) -> Option<String> {
    email(mailbox)?.rsplit('@').next().map(str::to_owned)
}
