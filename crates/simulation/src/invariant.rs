//! These are the invariants that every simulated run must keep.
//!
//! A *probe* is a trial call that tests whether a pause can end.

/// What it means that a promise is broken.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    /// Something is lost, doubled, untrue or forbidden. One case fails any run.
    Safety,
    /// Something is late or costly. Such runs are counted.
    Lateness,
}

/// The invariants ("promises") that the oracle, the simulation's checker, verifies.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Invariant {
    /// No accepted mail is lost: in the end each has a final state or waits for an operator.
    NothingLost,
    /// The provider accepts at most one mail for one business fact.
    OneMailPerFact,
    /// No mail's state claims that it was not sent if the provider may have accepted it.
    NoFalseFailure,
    /// A `sent` mail has the message id that the provider gave to that mail.
    SentHasItsMessageId,
    /// All provider requests for one mail have the same bytes and the same idempotency key.
    SameBytesOnRetry,
    /// No provider call happens outside the mail's allowed times, without a valid claim, or through the wrong account.
    OnlyPermittedCalls,
    /// No call for an address that was suppressed before the claim.
    SuppressionsRespected,
    /// Personal data appears only in the tables that are meant for it.
    NoPersonalDataLeak,
    /// A consumer that has lost its claim writes only its own attempt and the proof that the provider accepted the
    /// mail.
    OnlyClaimHolderWrites,
    /// The counts of all states add up to the mails recorded, and the event log replays to the current state.
    EventLogReplays,
    /// Each queue message is either acknowledged or retried, and is acknowledged only after the database write.
    AckAfterWrite,
    /// Mails that cannot be sent never delay mails that can.
    NoMailOverdue,
    /// Repeating a recorded request returns the first response and no refusal, even after a deployment.
    RepeatGetsFirstResponse,
    /// Once an app has corrected a renewal notice, the outdated notice is not sent, even across deployments.
    CorrectionReplacesNotice,
    /// Every call respects the rate limits of its provider, its family and its recipient's domain.
    RateLimitsRespected,
    /// Urgent mails go first, and no more bulk mails are queued than the rate limit lets through.
    PrioritiesRespected,
    /// No call is made during a pause. A single probe goes first, and lifting the pause wakes the waiting mails.
    PausesRespected,
    /// Once a pause is lifted, its mails go out within seconds, or with a tick of the relay if a probe fails.
    PromptAfterPause,
    /// Without faults, an urgent mail is sent at once despite a backlog, and a flood of urgent mails does not starve
    /// others.
    UrgentPromptAndFair,
    /// If one mail of a batched call is refused, canceled or suppressed, the others are still sent.
    BatchSurvivesOneMail,
    /// Each event reaches its app's endpoint, or is tried for a day and can be sent again.
    EventsReachApp,
    /// An event for an app is true, has one id and a valid signature, and goes to no other app.
    EventsAuthentic,
    /// The feed, from which apps poll their events, has each event once, or reports that the cursor is too old.
    FeedComplete,
    /// Without faults, the webhook posts an event within 2 s, even if other events are refused, and retries only after
    /// its back-off.
    EventsPostedInTime,
    /// No event row is written for apps unless there is a webhook or a feed reader.
    NoUnusedEventRows,
    /// A mail's polled status agrees with its last state event, and neither denies a mail that a provider accepted.
    OneStatePerId,
    /// An app that has all events of a mail, and keeps only the latest by `created_at`, agrees with polling.
    LatestEventIsTrue,
    /// No mail fails because the fallback refuses it.
    FallbackFailsNoMail,
    /// A mail uses its own provider while that works. While one provider works, no mail needlessly probes the other.
    NoNeedlessSwitch,
    /// Mails return to their own provider when it works again.
    ReturnsToPrimary,
    /// A mail fails only by a refusal that concerns that mail, and not the account.
    OnlyOwnRefusalFails,
    /// An SMTP mail counts as in doubt only from the *handover*: the database write just before the dot that ends the
    /// message.
    DoubtBeginsAtHandover,
    /// A mail that was certainly not accepted goes out soon while some provider would accept it.
    SentWhileProviderWorks,
    /// A request that shares a transaction promptly gets its own response, even if another one conflicts or crashes.
    GroupMembersIndependent,
    /// Nobody gets more mails than `max_per_recipient` allows.
    RecipientLimitKept,
    /// `max_per_recipient` stops a mail only if the recipient's limit is used up, and the response reports that.
    NoFalseRecipientLimit,
    /// No app sends more on a day than `per_day` allows.
    DailyLimitKept,
    /// Only an app's own `per_day` holds its mails, and each tick releases as many as the quota allows.
    NoFalseDailyLimit,
    /// A family is paused exactly when enough of its own mails bounce, and not again for the same ones.
    BouncesPauseOnce,
    /// Among junk addresses, loops, mailings and limits, a good urgent mail goes out within seconds while a provider
    /// would take it.
    UrgentBystanderPrompt,
    /// No protective limit or pause loses a legitimate mail. An exhausted provider quota raises an alarm and gets few
    /// calls.
    QuotaLosesNothing,
    /// The mail of a key's last row goes out, an equal one does not go out again, and a mail that was replaced or
    /// canceled gets no call from a Worker that claims it later.
    LastRowWins,
    /// Each recipient gets a wanted mail once, or is listed among those whose mail did not arrive.
    EachPersonOnce,
}

pub const INVARIANTS: [Invariant; 43] = [
    Invariant::NothingLost,
    Invariant::OneMailPerFact,
    Invariant::NoFalseFailure,
    Invariant::SentHasItsMessageId,
    Invariant::SameBytesOnRetry,
    Invariant::OnlyPermittedCalls,
    Invariant::SuppressionsRespected,
    Invariant::NoPersonalDataLeak,
    Invariant::OnlyClaimHolderWrites,
    Invariant::EventLogReplays,
    Invariant::AckAfterWrite,
    Invariant::NoMailOverdue,
    Invariant::RepeatGetsFirstResponse,
    Invariant::CorrectionReplacesNotice,
    Invariant::RateLimitsRespected,
    Invariant::PrioritiesRespected,
    Invariant::PausesRespected,
    Invariant::PromptAfterPause,
    Invariant::UrgentPromptAndFair,
    Invariant::BatchSurvivesOneMail,
    Invariant::EventsReachApp,
    Invariant::EventsAuthentic,
    Invariant::FeedComplete,
    Invariant::EventsPostedInTime,
    Invariant::NoUnusedEventRows,
    Invariant::OneStatePerId,
    Invariant::LatestEventIsTrue,
    Invariant::FallbackFailsNoMail,
    Invariant::NoNeedlessSwitch,
    Invariant::ReturnsToPrimary,
    Invariant::OnlyOwnRefusalFails,
    Invariant::DoubtBeginsAtHandover,
    Invariant::SentWhileProviderWorks,
    Invariant::GroupMembersIndependent,
    Invariant::RecipientLimitKept,
    Invariant::NoFalseRecipientLimit,
    Invariant::DailyLimitKept,
    Invariant::NoFalseDailyLimit,
    Invariant::BouncesPauseOnce,
    Invariant::UrgentBystanderPrompt,
    Invariant::QuotaLosesNothing,
    Invariant::LastRowWins,
    Invariant::EachPersonOnce,
];

impl Invariant {
    /// The invariant's short label in reports. The variants above give the full statements.
    pub const fn promise(self) -> &'static str {
        let (_, promise) = self.id_and_promise();
        promise
    }

    /// An invariant that is partly about safety counts as safety.
    pub const fn class(self) -> Class {
        match self {
            Self::PrioritiesRespected
            | Self::PromptAfterPause
            | Self::UrgentPromptAndFair
            | Self::EventsPostedInTime
            | Self::NoUnusedEventRows
            | Self::NoNeedlessSwitch
            | Self::ReturnsToPrimary
            | Self::SentWhileProviderWorks
            | Self::NoFalseDailyLimit
            | Self::UrgentBystanderPrompt => Class::Lateness,
            Self::NothingLost
            | Self::OneMailPerFact
            | Self::NoFalseFailure
            | Self::SentHasItsMessageId
            | Self::SameBytesOnRetry
            | Self::OnlyPermittedCalls
            | Self::SuppressionsRespected
            | Self::NoPersonalDataLeak
            | Self::OnlyClaimHolderWrites
            | Self::EventLogReplays
            | Self::AckAfterWrite
            | Self::NoMailOverdue
            | Self::RepeatGetsFirstResponse
            | Self::CorrectionReplacesNotice
            | Self::RateLimitsRespected
            | Self::PausesRespected
            | Self::BatchSurvivesOneMail
            | Self::EventsReachApp
            | Self::EventsAuthentic
            | Self::FeedComplete
            | Self::OneStatePerId
            | Self::LatestEventIsTrue
            | Self::FallbackFailsNoMail
            | Self::OnlyOwnRefusalFails
            | Self::DoubtBeginsAtHandover
            | Self::GroupMembersIndependent
            | Self::RecipientLimitKept
            | Self::NoFalseRecipientLimit
            | Self::DailyLimitKept
            | Self::BouncesPauseOnce
            | Self::QuotaLosesNothing
            | Self::LastRowWins
            | Self::EachPersonOnce => Class::Safety,
        }
    }

    const fn id_and_promise(self) -> (&'static str, &'static str) {
        match self {
            Self::NothingLost => ("I1", "nothing accepted is lost"),
            Self::OneMailPerFact => ("I2", "one business fact, one mail"),
            Self::NoFalseFailure => ("I3", "no false failure"),
            Self::SentHasItsMessageId => ("I4", "sent has its message id"),
            Self::SameBytesOnRetry => ("I5", "the same bytes under the same key"),
            Self::OnlyPermittedCalls => ("I6", "no call outside its time, claim or account"),
            Self::SuppressionsRespected => ("I7", "no call for a suppressed address"),
            Self::NoPersonalDataLeak => ("I8", "no personal data outside its tables"),
            Self::OnlyClaimHolderWrites => ("I9", "a lost claim changes nothing"),
            Self::EventLogReplays => ("I10", "states add up and events replay"),
            Self::AckAfterWrite => ("I11", "one decision, after its write"),
            Self::NoMailOverdue => ("I12", "nobody is held back"),
            Self::RepeatGetsFirstResponse => ("D1", "a repetition gets the first answer"),
            Self::CorrectionReplacesNotice => ("D2", "a correction replaces the notice"),
            Self::RateLimitsRespected => ("P1", "no call without its slot of the pace"),
            Self::PrioritiesRespected => ("P2", "the urgent first, bulk mails as the pace drains"),
            Self::PausesRespected => ("P3", "a pause stops, probes once and wakes"),
            Self::PromptAfterPause => ("P4", "mails move again soon after the last fault"),
            Self::UrgentPromptAndFair => ("P5", "urgent mails leave at once and starve nobody"),
            Self::BatchSurvivesOneMail => ("P6", "one mail does not stop a shared call"),
            Self::EventsReachApp => ("E1", "each event reaches the app"),
            Self::EventsAuthentic => ("E2", "events are true, signed and the app's own"),
            Self::FeedComplete => ("E3", "the feed has each event once"),
            Self::EventsPostedInTime => ("E4", "events go out at once, and again after a wait"),
            Self::NoUnusedEventRows => ("E5", "no row for an app that does not listen"),
            Self::OneStatePerId => ("E6", "an id has one state"),
            Self::LatestEventIsTrue => ("E7", "the latest event agrees with polling"),
            Self::FallbackFailsNoMail => ("F1", "the fallback's refusal fails no mail"),
            Self::NoNeedlessSwitch => ("F2", "no needless move, no needless probe"),
            Self::ReturnsToPrimary => ("F3", "mails return to a provider that works again"),
            Self::OnlyOwnRefusalFails => ("A1", "only its own refusal fails a mail"),
            Self::DoubtBeginsAtHandover => ("A2", "doubt begins with the handover"),
            Self::SentWhileProviderWorks => ("A3", "a mail goes out while a provider would take it"),
            Self::GroupMembersIndependent => ("G1", "no caller of a group harms another"),
            Self::RecipientLimitKept => ("L1", "nobody gets more than their limit"),
            Self::NoFalseRecipientLimit => ("L2", "nobody is stopped below their limit"),
            Self::DailyLimitKept => ("L3", "no app sends more than its daily limit"),
            Self::NoFalseDailyLimit => ("L4", "no mail waits while its app has room"),
            Self::BouncesPauseOnce => ("L5", "its own bounces pause a family, once"),
            Self::UrgentBystanderPrompt => ("B1", "no guard holds a good urgent mail"),
            Self::QuotaLosesNothing => ("B2", "a full account: no loss, an alarm, few calls"),
            Self::LastRowWins => ("C1", "under one key, the last row wins"),
            Self::EachPersonOnce => ("C2", "each person has the mail once, or is listed"),
        }
    }
}

/// Traces, reports and saved runs name an invariant by its short id.
impl std::fmt::Debug for Invariant {
    fn fmt(&self, out: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let (id, _) = self.id_and_promise();
        out.write_str(id)
    }
}
