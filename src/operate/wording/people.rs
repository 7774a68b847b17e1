//! Says what has become of a mail for each of its recipients, and what can be done for them.

use super::Step;
use super::lists::{bounce_name, state_name};
use crate::mail::phrase::phrase;

/// The label of somebody for whom a failure may have been reported, or for another.
pub const NOT_KNOWN: &str = "Not known";
/// The states of somebody who does not have the mail, the gravest first.
const MISSED: [&str; 6] = ["dead_letter", "failed", "bounced", "suppressed", "expired", "canceled"];
/// The other states, likewise.
const NOT_MISSED: [&str; 6] = ["unknown", "complained", "waiting", "delayed", "sent", "delivered"];

/// What `explain` and the timeline say about one of several recipients. A text that they lack is empty.
#[derive(Debug)]
#[allow(missing_docs, reason = "the other fields are those of `RecipientState`")]
pub struct Person<'a> {
    /// Their place in `to`, `cc` and `bcc`, from 1.
    pub number: u32,
    pub hash: &'a str,
    pub address: &'a str,
    pub state: &'a str,
    pub cause: &'a str,
    pub bounce_type: &'a str,
    pub is_left_out: bool,
    pub is_unclear: bool,
    pub is_erased: bool,
    pub not_owed: &'a str,
    pub copy_id: &'a str,
    pub copy_state: &'a str,
    /// The family and the reason of a suppression that keeps such a mail from them now.
    pub suppression: Option<(&'a str, &'a str)>,
}

impl<'a> Person<'a> {
    /// The label of their own state.
    pub fn label(&self) -> &'a str {
        match self.state {
            _ if self.is_erased => "Erased",
            _ if self.is_unclear => NOT_KNOWN,
            "suppressed" if self.is_left_out || self.cause == "recipient_left_out" => "Left out",
            state => state_name(state),
        }
    }

    /// Why the mail has not reached them, and what blocks them now. It may be empty.
    pub fn reason(&self) -> String {
        if self.is_erased {
            return String::new();
        }
        let past = match (self.state, self.cause) {
            ("suppressed", "recipient_suppressed" | "unsubscribed") if self.suppression.is_some() => None,
            ("suppressed", "recipient_suppressed") => Some("They were suppressed, and no longer are".to_owned()),
            ("suppressed", "accepted") => Some("They are on the provider's own list".to_owned()),
            ("suppressed", cause) => Some(phrase(cause)),
            _ => bounce_name(Some(self.bounce_type).filter(|name| !name.is_empty())).map(str::to_owned),
        };
        let now = self.suppression.map(|(_, reason)| why_suppressed(reason).to_owned());
        Vec::from_iter(past.map(|text| text + ".").into_iter().chain(now)).join(" ")
    }

    /// Whether they lack the mail, have no copy that counts, and may want one.
    pub fn misses_it(&self) -> bool {
        is_missed(self.state)
            && !self.is_erased
            && self.not_owed.is_empty()
            && !matches!(self.cause, "recipient_not_allowed" | "recipient_limit")
            && !matches!(self.suppression, Some((_, "unsubscribed")))
    }

    /// Whether they miss the mail, or may: a bounce names nobody, and they have no copy.
    pub fn may_miss_it(&self) -> bool {
        self.misses_it() || (self.is_unclear && !self.is_erased && self.not_owed.is_empty())
    }

    /// What can be done for them if they may miss the mail `id`. `can_copy` says whether they may get a copy alone, and
    /// `can_readdress` whether at another address.
    pub(super) fn steps(&self, id: &str, can_copy: bool, can_readdress: bool) -> Vec<Step> {
        let (id, hash, number) = (("id", id), ("recipientHash", self.hash), self.number.to_string());
        let mut steps = Vec::new();
        if !self.may_miss_it() {
            return steps;
        }
        if let Some((family, _)) = self.suppression {
            let label = format!("Lift the suppression of recipient {number}");
            steps.push(Step::new(&label, "lift_suppression", &[hash, ("family", family), id]));
        } else if can_copy {
            let label = format!("Send again to recipient {number} alone");
            steps.push(Step::new(&label, "send_again", &[id, hash]));
        }
        if can_readdress && (self.state == "bounced" || self.is_unclear || self.suppression.is_some()) {
            let label = format!("Correct the address of recipient {number}");
            steps.push(Step::new(
                &label,
                "send_again",
                &[id, ("elsewhere", "true"), ("whose", &number)],
            ));
        }
        steps
    }
}

/// Whether a copy for all would reach each of these people, and be their first.
pub fn all_need_a_copy(people: &[Person<'_>]) -> bool {
    people
        .iter()
        .all(|one| one.is_erased || (one.misses_it() && one.suppression.is_none()))
}

/// Whether somebody with this state does not have the mail.
pub fn is_missed(state: &str) -> bool {
    MISSED.contains(&state)
}

/// The state that heads a mail's page: its `own`, or once somebody has a copy, the gravest that anybody has now.
pub fn overall_state<'a>(own: &'a str, people: &[Person<'_>]) -> &'a str {
    if people.iter().all(|one| one.copy_id.is_empty()) || people.iter().any(|one| one.is_unclear) {
        return own;
    }
    let has = |one: &Person<'_>, state: &str| match one.copy_state {
        _ if one.is_erased => false,
        "" => one.state == state && (one.misses_it() || !one.is_left_out),
        copy_state => copy_state == state,
    };
    let mut states = MISSED.into_iter().chain(NOT_MISSED);
    states
        .find(|state| people.iter().any(|one| has(one, state)))
        .unwrap_or(own)
}

/// Says why somebody is suppressed.
pub fn why_suppressed(reason: &str) -> &'static str {
    match reason {
        "bounced" => "They are suppressed, because an email to them has bounced.",
        "complained" => "They are suppressed, because they have marked an email as spam.",
        "unsubscribed" => "They have unsubscribed.",
        _ => "An operator has suppressed them.",
    }
}

/// Asked about a new address for a mail.
pub const WHOSE_ADDRESS: &str = "Whose address is it?";

/// The answers to [`WHOSE_ADDRESS`], each as a value of `whose` and its label. `addresses` has one entry for each of
/// several recipients, which is empty if it is hidden.
pub fn whose_choices<'a>(addresses: impl Iterator<Item = &'a str>) -> Vec<(String, String)> {
    let named = addresses
        .zip(1_u32..)
        .map(|(address, number)| (number.to_string(), recipient_name(number, address)));
    let mut choices = Vec::from_iter(named);
    if choices.is_empty() {
        choices.push(("1".to_owned(), "The recipient of this email".to_owned()));
    }
    choices.push(("nobody".to_owned(), "Nobody, such as my own address".to_owned()));
    choices
}

/// Names a recipient by their number from 1, and by their address unless that is empty.
pub fn recipient_name(number: u32, address: &str) -> String {
    match address {
        "" => format!("Recipient {number}"),
        address => format!("Recipient {number}, {address}"),
    }
}
