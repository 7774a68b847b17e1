//! Describes the result of a change: "3 emails will be retried." after a dry run, and "3 emails were retried." after the
//! real run.

use super::counted;
use crate::mail::facts::WITH_UNSUBSCRIBE;
use crate::mail::phrase::phrase;
use crate::mail::providers::PAUSE_PREFIX;
use crate::mail::status::{Phase, Status};
use crate::operate::dead_letters::STAYS_ENDED;

/// What lifting a suppression does, and does not do.
pub const AFTER_LIFTING: &str = "New emails to this recipient go out again. Emails that were suppressed meanwhile are not sent. The provider may keep a suppression list of its own.";

/// What to know before a retry of refused mails.
pub const BEFORE_RETRY_OF_FAILED: &str = "Fix the cause first. The emails go out under their own ids. If your app has sent one anew under another key, it arrives twice, unless you first run sealpost cancel for the earlier one, which works in spite of its response too_late.";
/// The same for bounced mails.
pub const BEFORE_RETRY_OF_BOUNCED: &str = "Fix the cause first, and remove the addresses from the provider's own suppression list if it has put them there. An email gets a copy if it bounced for the sender or the content, or if its bounce's suppression is lifted. If your app has sent one anew under another key, it arrives twice, unless you first run sealpost cancel for the earlier one, which works in spite of its response too_late.";

/// What to know before a retry with this `scope`; empty if there is nothing.
pub fn before_retry(scope: &str) -> &'static str {
    match scope {
        "failed" => BEFORE_RETRY_OF_FAILED,
        "bounced" => BEFORE_RETRY_OF_BOUNCED,
        _ => "",
    }
}

/// Whether a sentence is about a dry run, or about what was done.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tense {
    /// A dry run.
    Future,
    /// The real run.
    Past,
}

impl Tense {
    /// The verb for one thing.
    pub const fn was(self) -> &'static str {
        match self {
            Self::Future => "will be",
            Self::Past => "was",
        }
    }

    /// Says what becomes of a number of things.
    pub fn count(self, count: i64, thing: &str, participle: &str) -> String {
        match (count, self) {
            (0, _) => format!("There is no {thing} to be {participle}."),
            (2.., Self::Past) => format!("{} were {participle}.", counted(count, thing)),
            _ => format!("{} {} {participle}.", counted(count, thing), self.was()),
        }
    }
}

/// What an erasure means for other people: the mails that the person is `taken_out` of, and those that they lose.
pub fn erased_for_others(tense: Tense, taken_out: i64, others_lose: i64) -> String {
    let mut sentences = Vec::new();
    if taken_out > 0 {
        sentences.push(format!(
            "The person {} taken out of cc and bcc in {} to other people, who keep the text and files.",
            tense.was(),
            counted(taken_out, "email")
        ));
    }
    if others_lose > 0 {
        let lose = match tense {
            Tense::Future => "will lose",
            Tense::Past => "have lost",
        };
        sentences.push(format!(
            "Other people {lose} {} too, which nobody can read or send again afterwards.",
            counted(others_lose, "email")
        ));
    }
    sentences.join(" ")
}

/// A pause or suppression covers all mails, or one family. A pause may also cover a provider.
pub fn scope_text(scope: &str) -> String {
    match scope.strip_prefix(PAUSE_PREFIX) {
        Some(provider) => format!("the provider {provider}"),
        None if scope == "*" => "all emails".to_owned(),
        None if scope == WITH_UNSUBSCRIBE => "the families with an unsubscribe link".to_owned(),
        None => format!("the family {scope}"),
    }
}

/// The result of `send_again`. Its text has three parts, so that an address can take the place of the second.
#[derive(Clone, Copy, Debug)]
pub struct Copied {
    /// How many recipients the copy has.
    pub recipients: usize,
    /// Those of them who are not left out.
    pub reached: usize,
    /// Whether the original is a dead letter.
    pub replaces_dead_letter: bool,
}

impl Copied {
    /// The words before its recipients.
    pub fn start(self, tense: Tense) -> String {
        format!("A new email {} queued for ", tense.was())
    }

    /// Its recipients. `is_chosen` means that the operator has picked one.
    pub fn audience(self, is_chosen: bool) -> String {
        match self.recipients {
            _ if is_chosen => "one recipient".to_owned(),
            0 | 1 => "the same recipient".to_owned(),
            all => format!("{} of its {all} recipients", self.reached),
        }
    }

    /// Whether one of the original's recipients gets it. If it is addressed to them, `left_out` says whether they are
    /// left out, and whether for a suppression.
    pub const fn share(left_out: Option<(bool, bool)>) -> &'static str {
        match left_out {
            None => "does not get it.",
            Some((_, true)) => "is suppressed, and left out.",
            Some((true, false)) => "is left out by ALLOWED_RECIPIENTS.",
            Some((false, false)) => "gets it.",
        }
    }

    /// The words after its recipients. `whose` is what the operator has said about a new address.
    pub fn end(self, whose: &str) -> String {
        let mut text = ".".to_owned();
        if whose.trim().eq_ignore_ascii_case("nobody") {
            text += " It stands for none of the recipients, so whoever misses the email is still owed it.";
        }
        if self.reached == 0 && self.recipients > 0 {
            text += " ALLOWED_RECIPIENTS keeps it from them.";
        }
        if self.replaces_dead_letter {
            text += " It takes the place of the dead letter. Whoever it leaves out is still owed the email.";
        }
        text
    }
}

/// The result of `cancel`, which leaves the mail with this status.
pub fn canceled(tense: Tense, is_canceled: bool, status: Status) -> String {
    if is_canceled {
        format!("The email {} canceled.", tense.was())
    } else if status.phase() == Phase::Open {
        // The mail was replaced by a copy, which has not ended yet.
        "Its copy goes on. Cancel that by its own id.".to_owned()
    } else {
        format!("The email {} stopped, but it may have gone out already.", tense.was())
    }
}

/// The result of `try_now`.
pub fn woken(tense: Tense, mails: i64) -> String {
    tense.count(mails, "email", "queued for a retry")
}

/// The result of `lift_suppression`, after the word "the".
pub fn suppression_lifted(tense: Tense, family: &str, reason: &str) -> String {
    let is_their_choice = tense == Tense::Future && matches!(reason, "complained" | "unsubscribed");
    let caution = if is_their_choice {
        " That was the recipient's own choice, so lift it only if they ask for that."
    } else {
        ""
    };
    let (scope, was, reason) = (scope_text(family), tense.was(), phrase(reason));
    format!("suppression for {scope} {was} lifted. Its reason: {reason}.{caution}")
}

/// The result of `pause`. `under_way` mails are being sent.
pub fn paused(tense: Tense, scope: &str, until: &str, longer_one_stays: bool, under_way: i64) -> String {
    let mut text = format!(
        "Sending {} paused for {}, until {until}.",
        tense.was(),
        scope_text(scope)
    );
    if longer_one_stays {
        text += " That is the end of a longer pause, which stays. To shorten it, lift it first.";
    }
    if under_way > 0 {
        text.extend([
            " ",
            &counted(under_way, "email"),
            " may still go out in the next half minute.",
        ]);
    }
    text
}

/// The result of `lift_pause`. It has no `scope` if it has only released a backlog.
pub fn pause_lifted(tense: Tense, scope: Option<&str>, waiting: i64) -> String {
    let lifted = scope.map(|scope| format!("The pause for {} {} lifted.", scope_text(scope), tense.was()));
    let released = (waiting > 0 || scope.is_none()).then(|| tense.count(waiting, "waiting email", "released"));
    Vec::from_iter(lifted.into_iter().chain(released)).join(" ")
}

/// The result of `dismiss`, with the title or the code of its alarm.
pub fn dismissed(tense: Tense, alarm: &str) -> String {
    format!("The alarm “{alarm}” {} dismissed.", tense.was())
}

/// The result of `resolve`.
pub fn resolved(tense: Tense, verdict: &str, is_duplicate: bool) -> String {
    let was = tense.was();
    match verdict {
        _ if is_duplicate => "This decision was recorded before.".to_owned(),
        "send_again" => {
            format!("A new email {was} queued for the same recipients. Anybody who is suppressed is left out.")
        }
        "sent" => format!("The email {was} marked as sent."),
        _ => format!("The email {was} marked as not sent, and counts as failed."),
    }
}

/// The results of `retry_dead`.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RetryCounts {
    /// The mails that get new attempts, or a copy.
    pub retried: i64,
    /// The mails that were closed instead, because they are expired, suppressed or replaced.
    pub closed: i64,
    /// The mails that this version cannot send either.
    pub unreadable: i64,
}

impl RetryCounts {
    /// Counts the `result` of each mail.
    pub fn of<'a>(results: impl Iterator<Item = &'a str>) -> Self {
        let mut counts = Self::default();
        for result in results {
            match result {
                "retried" => counts.retried += 1,
                "still_unreadable" => counts.unreadable += 1,
                // The retry left these mails unchanged.
                "not_dead" | "not_found" | STAYS_ENDED => {}
                _ => counts.closed += 1,
            }
        }
        counts
    }

    /// Describes them, for a retry with this `scope`.
    pub fn text(self, tense: Tense, scope: &str) -> String {
        let participle = match scope {
            "purged" => "brought back",
            "bounced" => "sent again",
            _ => "retried",
        };
        let mut text = tense.count(self.retried, "email", participle);
        if self.closed > 0 {
            text.extend([
                " ",
                &tense.count(self.closed, "expired, suppressed or replaced email", "closed"),
            ]);
        }
        if self.unreadable > 0 {
            text.extend([
                " This version still cannot send ",
                &counted(self.unreadable, "email"),
                ".",
            ]);
        }
        text
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_mail_that_a_retry_leaves_unchanged_does_not_count_as_closed() {
        for (result, closed) in [("stays", 0), ("suppressed", 1)] {
            let counts = RetryCounts::of([result].into_iter());
            assert_eq!(
                (counts.retried, counts.closed, counts.unreadable),
                (0, closed, 0),
                "{result}"
            );
        }
    }
}
