//! Says where one mail stands, why, and what can be done about it.

use super::Step;
use super::people::{Person, all_need_a_copy, why_suppressed};
use crate::mail::explain::{Remedy, Why};
use crate::mail::pause_end::PauseEnd;
use crate::mail::phrase::phrase;
use crate::mail::status::Status;
use crate::mail::time::Millis;

/// For a role that may not see personal data.
pub const ROLE_SHOWS_NO_CONTENT: &str = "Your role does not show recipients or content.";

/// What `explain` and the timeline say about a mail. A text that they lack is empty.
#[derive(Debug)]
#[allow(missing_docs, reason = "the other fields are those of `Explained`")]
pub struct Standing<'a> {
    pub id: &'a str,
    pub status: Status,
    pub cause: &'a str,
    pub why: Why,
    pub text: &'a str,
    pub until: Option<Millis>,
    pub stop: &'a str,
    pub paused_for: &'a str,
    pub pause_reason: &'a str,
    pub recipient_hash: &'a str,
    pub suppressed_for: &'a str,
    pub may: &'a [Remedy],
    pub state_of: &'a str,
    pub doubts: u32,
    /// How many attempts it has had.
    pub attempts: usize,
    /// The provider's word for its bounce, if that is its state.
    pub bounce: &'a str,
    /// The reason of the suppression that `suppressed_for` names.
    pub suppression_reason: &'a str,
    /// Its recipients, if each has a state of their own.
    pub people: Vec<Person<'a>>,
}

impl<'a> Standing<'a> {
    /// Describes the state in a sentence. `text` is the API's sentence, which is reworded here where it mentions fields
    /// of the API. It is always kept in two cases, because the sentences below would omit a fact:
    ///
    /// - An operator has replaced the mail by a new one, and the state shown is that mail's (`state_of`).
    /// - The mail waits for a retry, but the provider may have accepted it already, as after a timeout. `doubts` counts
    ///   such attempts.
    pub fn sentence(&self) -> &'a str {
        let warns_of_possible_acceptance = self.doubts > 0 && self.why.text_if_maybe_accepted().is_some();
        let has_gone_out = matches!(
            self.why,
            Why::Taken | Why::Delivered | Why::Unwanted | Why::NotDelivered
        );
        if !self.people.is_empty() && !self.state_of.is_empty() {
            return "An operator sent it again. This is what is known of each recipient:";
        }
        if !self.people.is_empty() && has_gone_out {
            return "The provider accepted it. This is what is known of each recipient:";
        }
        if !self.state_of.is_empty() || warns_of_possible_acceptance {
            return self.text;
        }
        match self.why {
            Why::BeingSent => "It is being sent at this moment.",
            Why::ClaimLost => "Its Worker stopped while sending it. Sealpost takes it up again by itself.",
            Why::Stopped => "It must not be sent any more, and will end at its next turn.",
            Why::TooEarly => "It is scheduled for later.",
            Why::WaitsForTry => "It has not gone out yet. Sealpost tries again by itself.",
            Why::WillExpire => "It is held back for longer than it may wait, so it will expire unless that changes.",
            Why::Paused => "Sending is paused. It goes out when the pause ends or is lifted.",
            Why::WaitsForRateLimit => "It is due, and waits for its turn under the rate limit.",
            Why::ToBePublished | Why::Queued => "It is due, and about to be sent.",
            Why::Taken => "The provider has accepted it, and has not reported a delivery yet.",
            Why::Delivered => "The recipient's mail server has accepted it.",
            Why::Unwanted => "It was delivered, and the recipient marked it as spam.",
            Why::NotDelivered => "The provider accepted it, but it did not reach the recipient.",
            Why::Refused => "It was not sent, and will not be tried again.",
            Why::RecipientLimit => {
                "It was not sent, because its recipient had reached the limit for this kind of email. It goes out only if you send it again; the limit does not apply to that."
            }
            Why::Suppressed if !self.people.is_empty() => "It was not sent, because nobody in “to” may get it.",
            Why::Suppressed => "It was not sent, because its recipient must not get it.",
            Why::Expired => "It was not sent, because its time ran out first.",
            Why::Canceled => "It was canceled before it went out.",
            Why::Dead => "It was not sent, and cannot go on by itself. Fix the cause and retry it, or cancel it.",
            Why::Incomplete => {
                "It was not sent, because its data do not fit its template. Have the app send a corrected email with replace: true, which cancels this one."
            }
            Why::Unknown => {
                "Nobody knows whether it went out, and Sealpost does not send it again by itself. Find out at the provider, and record the result."
            }
            Why::SentAgain => "Nobody knows whether it went out. An operator had it sent again.",
            Why::TakenWithoutReports
            | Why::AppLimit
            | Why::OnHold
            | Why::OtherAccount
            | Why::FirstWasSent
            | Why::Replaced
            | Why::NotOurs => self.text,
        }
    }

    /// The reason for the state; empty for the normal steps of sending.
    pub fn reason(&self) -> String {
        // The most specific code wins: why the mail must not be sent any more, why it is paused, or the reason for its
        // status.
        let code = [self.stop, self.pause_reason].into_iter().find(|code| !code.is_empty());
        let code = code.unwrap_or(self.cause);
        if !self.bounce.is_empty() && self.people.is_empty() {
            format!("{} bounce", phrase(self.bounce))
        } else if self.status == Status::Sent || matches!(code, "recorded" | "published" | "claimed") {
            String::new()
        } else {
            phrase(code)
        }
    }

    /// Says why its only recipient is suppressed; empty if they are not.
    pub fn suppression(&self) -> String {
        if self.suppressed_for.is_empty() || !self.people.is_empty() {
            return String::new();
        }
        let why = why_suppressed(self.suppression_reason);
        format!("The recipient gets no email of this family now. {why}")
    }

    /// When a waiting mail gets its next attempt: a label, a text, and the time that follows the text. Other mails have
    /// neither text nor time.
    pub fn next_attempt(&self) -> (&'static str, &'static str, Option<Millis>) {
        let label = match self.attempts {
            _ if self.why == Why::WillExpire => "Expires",
            0 => "Goes out",
            _ => "Next attempt",
        };
        let pause_end = (self.why == Why::Paused).then(|| PauseEnd::of(self.pause_reason));
        let until = self.until.filter(|_| self.why != Why::BeingSent);
        let text = match (pause_end, until) {
            (Some(PauseEnd::Never), _) => return (label, "When the pause is lifted", None),
            (Some(PauseEnd::Time), Some(_)) => "When the pause is lifted, or else ",
            (Some(PauseEnd::Probe), Some(_)) => "When the provider takes email again. Next test: ",
            (None, Some(_)) => "",
            (_, None) => [
                (Why::Queued, "Within seconds"),
                (Why::ToBePublished, "Within a minute"),
                (Why::WaitsForRateLimit, "When the emails before it have gone out"),
                (Why::AppLimit, "When its app is below its limit again"),
                (Why::OnHold, "When its family is no longer on hold"),
            ]
            .into_iter()
            .find_map(|(why, text)| (why == self.why).then_some(text))
            .unwrap_or_default(),
        };
        (label, text, until)
    }

    /// The actions for one of its `people`. If everybody needs a copy, [`Self::steps`] has one for all instead.
    pub fn steps_for(&self, person: &Person<'_>, can_copy: bool, can_readdress: bool) -> Vec<Step> {
        let is_for_all = self.state_of.is_empty() && all_need_a_copy(&self.people);
        person.steps(self.id, can_copy && !is_for_all, can_readdress)
    }

    /// The actions that its state allows. `can_copy` says whether it can be sent again, and `can_readdress` whether also
    /// to another address.
    pub fn steps(&self, can_copy: bool, can_readdress: bool) -> Vec<Step> {
        let (id, ids) = (("id", self.id), ("ids", self.id));
        let mut steps = Vec::new();
        let mut add = |label, operation, arguments: &[(&str, &str)]| steps.push(Step::new(label, operation, arguments));
        // "Send again" is not offered for a dead letter, which is retried instead, for a mail that already has a
        // replacement, or for a recipient whom this deployment may not write to.
        let is_futile =
            self.status == Status::DeadLetter || !self.state_of.is_empty() || self.cause == "recipient_not_allowed";
        // A copy for all would be a second mail for some, if only the others miss it.
        let is_for_all = all_need_a_copy(&self.people) || !self.people.iter().any(Person::may_miss_it);
        if can_copy && is_for_all && self.suppressed_for.is_empty() && !is_futile {
            add("Send again", "send_again", &[id]);
        }
        if can_readdress {
            add("Send to another address", "send_again", &[id, ("elsewhere", "true")]);
        }
        for remedy in self.may {
            match remedy {
                Remedy::Cancel => add("Cancel the email", "cancel", &[id]),
                Remedy::TryNow => add("Try now", "try_now", &[ids]),
                Remedy::RetryDead => add("Retry", "retry_dead", &[ids]),
                Remedy::LookUp => add("Ask the provider", "look_up", &[id]),
                Remedy::Resolve => {
                    add("Mark as sent", "resolve", &[id, ("verdict", "sent")]);
                    add("Mark as not sent", "resolve", &[id, ("verdict", "not_sent")]);
                    add("Send again", "resolve", &[id, ("verdict", "send_again")]);
                }
                Remedy::LiftPause => add("Lift the pause", "lift_pause", &[("scope", self.paused_for)]),
                // `steps_for` has that step.
                Remedy::LiftSuppression if self.people.first().is_some_and(Person::misses_it) => {}
                Remedy::LiftSuppression => add(
                    "Lift the suppression",
                    "lift_suppression",
                    // The id leads the dashboard back to the mail.
                    &[
                        ("recipientHash", self.recipient_hash),
                        ("family", self.suppressed_for),
                        id,
                    ],
                ),
                Remedy::RetryEvents => {}
            }
        }
        steps
    }
}

/// The heading of the words of a provider or a server, by what they are `about`.
pub fn report_title(about: &str) -> &'static str {
    match about {
        "attempt" => "Response of the provider",
        "bounced" => "Bounce message",
        _ => "Report of the provider",
    }
}
