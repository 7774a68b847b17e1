//! Why an operator's retry leaves a mail alone. `why_not_owed.sql` and the statements that select mails decide that.

use super::string_enum::string_enum;

string_enum! {
    /// A reason not to send a mail again. The first three say that it is no longer owed.
    pub enum Skip {
        /// It was canceled, except by a purge, or backfilled, or its app has tried to change its recipient or time.
        /// Other content under the same key does not count: a retry sends the content that was accepted.
        CalledOff = "called_off",
        /// It is known to have arrived.
        Arrived = "arrived",
        /// Another copy has arrived or still may, or has taken its place.
        AlreadySentAgain = "already_sent_again",
        /// Its content has been deleted.
        ContentGone = "letter_gone",
        /// The provider may have accepted it after all.
        WasUnknown = "was_unknown",
        /// A later mail to its recipient has the same `id` or a higher revision, or is another urgent one of its
        /// family. Sealpost cannot tell whether that is meant to replace it.
        MaybeReplaced = "maybe_replaced",
        /// It is no longer in a state that can be retried.
        NotDead = "not_dead",
    }
}

impl Skip {
    /// What a person should know who sends such a mail again all the same.
    pub const fn warning(self) -> Option<&'static str> {
        match self {
            Self::CalledOff => {
                Some("This email was canceled, or its app has tried to change it, so it may be unwanted.")
            }
            Self::Arrived => Some("This email has arrived already, so another is a second one."),
            Self::AlreadySentAgain => {
                Some("Another copy of this email has arrived, still may, or has taken its place.")
            }
            Self::ContentGone | Self::WasUnknown | Self::MaybeReplaced | Self::NotDead => None,
        }
    }
}
