//! What a decision depends on.

use core::time::Duration;

use crate::mail::time::Millis;

/// What the mails of one request share, so that they all get the same wait.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct History {
    /// The tries that were counted before this one.
    pub(crate) attempt_count: u32,
    /// Earlier claims that counted no try and met no pause.
    pub(crate) idle_claims: u32,
    /// Whether the provider may have accepted an earlier call with this request.
    pub(crate) is_in_doubt: bool,
    /// Whether an earlier answer or an event suggests that it has.
    pub(crate) shows_acceptance: bool,
    /// When the provider may first have seen the idempotency key, this attempt included.
    pub(crate) key_first_seen_at: Millis,
    /// When the first mail of the request expires.
    pub(crate) not_after: Option<Millis>,
    pub(crate) is_a_batch: bool,
    pub(crate) now: Millis,
    pub(crate) random: u64,
}

/// All that the decision about one mail depends on, beside the response and the settings.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Case {
    pub(crate) history: History,
    pub(crate) role: Role,
    pub(crate) sender: Sender,
    pub(crate) recipients: Recipients,
    pub(crate) is_probe: bool,
    pub(crate) is_last_try: bool,
    /// Whether this provider has refused the mail before.
    pub(crate) was_refused: bool,
    /// Whether it has accepted other mail since then.
    pub(crate) was_overtaken: bool,
    /// Whether it is not at its fallback, and has one that has not refused it for good.
    pub(crate) may_fall_back: bool,
    /// How long the mail's other provider is still paused, if it has one that has never refused it.
    pub(crate) other_provider_in: Option<Duration>,
    /// Whether `at_least_once` still allows a second copy.
    pub(crate) may_go_twice: bool,
}

/// What the provider is to the mail.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Role {
    /// Its family's provider, in a deployment without a fallback.
    #[default]
    Only,
    /// Its family's provider, in a deployment with one.
    Own,
    Fallback,
    /// One that its family used earlier. Its failures pause nothing.
    Former,
}

/// The sender of the request.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Sender {
    /// That of the family or `MAIL_FROM`, or one that the provider cannot tell from them.
    #[default]
    Usual,
    /// Another one, which the mail names. Its refusal may still be about the whole account.
    Own,
    /// The same in another domain, at a provider that judges only domains.
    Foreign,
    /// One that was usual when the request was frozen.
    Former,
}

/// Whom the request names.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) enum Recipients {
    #[default]
    One,
    /// Several, all in `to`.
    Several,
    /// Several, some of them in `cc` or `bcc`.
    WithCopies,
}

impl Case {
    pub(super) fn can_move(&self) -> bool {
        self.other_provider_in == Some(Duration::ZERO)
    }
}

impl Role {
    pub(super) const fn has_fallback(self) -> bool {
        matches!(self, Self::Own | Self::Fallback)
    }
}
