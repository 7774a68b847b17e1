//! Why a mail is in its state.

use super::codes;

/// The table of `docs/states.md` that lists a cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CauseGroup {
    /// "Causes". The text says what the cause means.
    General,
    /// "Codes of unreadable mails". The text says what to do.
    Unreadable,
    /// "Codes of attempts", together with `ProviderCode`. The text says what happens to the mail.
    Attempt,
}

codes! {
    /// A value of a mail's `cause`. The column can also hold a `ProviderCode`.
    pub enum Cause, fn group() -> CauseGroup {
        /// The usual course. A mail is also `accepted` if an event comes before the answer to its call.
        CauseGroup::General =>
            Recorded = "recorded",
            Published = "published",
            Claimed = "claimed",
            Accepted = "accepted";
        /// [Sending is paused](operating.md#pauses); `lastError` may say why.
        CauseGroup::General => Paused = "paused";
        /// What made it wait is over.
        CauseGroup::General =>
            PauseLifted = "pause_lifted",
            PauseRanOut = "pause_ran_out",
            TriedNow = "tried_now",
            Released = "released";
        /// Its family is on hold, in shadow mode, or not known to this version.
        CauseGroup::General => Held = "held";
        /// The [pace](operating.md#pace-and-bulk-mails) had no room in time.
        CauseGroup::General => Paced = "paced";
        /// Quiet hours of a recipient. It was not called, and no try is used up.
        CauseGroup::General => OutsideHours = "outside_hours";
        /// The queue gave up its message; the relay goes on.
        CauseGroup::General => QueueExhausted = "queue_exhausted";
        /// It needs a [new request](#frozen-requests).
        CauseGroup::General => FrozenAnew = "frozen_anew";
        /// The account before `PROVIDER_SCOPE` changed may have taken it; it waits for that account.
        CauseGroup::General => ProviderScopeChanged = "provider_scope_changed";
        /// It was too late for it.
        CauseGroup::General => WindowMissed = "window_missed";
        /// The recipient wants no such mails, or cannot get them.
        CauseGroup::General => RecipientSuppressed = "recipient_suppressed", Unsubscribed = "unsubscribed";
        /// [`ALLOWED_RECIPIENTS`](configuration.md#allowed-recipients) keeps it from its recipients.
        CauseGroup::General => RecipientNotAllowed = "recipient_not_allowed";
        /// Its files could not be read from R2, or the binding `FILES` is missing. It tries again, and no try is used up.
        CauseGroup::General => FilesUnavailable = "files_unavailable";
        /// Called off by the app or an operator.
        CauseGroup::General =>
            CanceledByProducer = "canceled_by_producer",
            CanceledByOperator = "canceled_by_operator",
            Purged = "purged",
            Discarded = "discarded";
        /// It was the repetition of an unknown mail that proved to have gone out.
        CauseGroup::General => FirstWasSent = "first_was_sent";
        /// Another system sends it, or has sent it.
        CauseGroup::General => ShadowMode = "shadow_mode", Backfilled = "backfilled";
        /// It may have been accepted, and the provider may have forgotten its key.
        CauseGroup::General => ProviderWindowClosed = "provider_window_closed";
        /// It ended its Worker too often (`LONE_DEATHS_MAX`). Look at the Worker's log, then retry it.
        CauseGroup::General => ClaimsExhausted = "claims_exhausted";
        /// This version does not know its family or template.
        CauseGroup::General => OutboxIdUnclaimed = "outbox_id_unclaimed";
        /// A dead letter gets new tries.
        CauseGroup::General => ReadableAgain = "readable_again", RetriedByOperator = "retried_by_operator";
        /// An event or the list of the provider proves that a mail went out whose outcome was in doubt.
        CauseGroup::General => ProvedByReceipt = "proved_by_receipt", LookUpFound = "look_up_found";
        /// The provider's message id belongs to another mail.
        CauseGroup::General => MessageIdConflict = "message_id_conflict";
        /// An operator's verdict about an unknown mail; an event disproved it.
        CauseGroup::General =>
            VerdictSent = "verdict_sent",
            VerdictNotSent = "verdict_not_sent",
            VerdictDisproved = "verdict_disproved";
        /// An operator had an unknown mail sent again. The recipient may get it twice.
        CauseGroup::General => SentAgain = "sent_again";
        /// Stored data are damaged: restore them, or cancel the mail.
        CauseGroup::Unreadable =>
            LetterMissing = "letter_missing",
            LetterUnreadable = "letter_unreadable",
            AttachmentsMissing = "attachments_missing",
            AttachmentsUnreadable = "attachments_unreadable",
            SealMissing = "seal_missing",
            SealCorrupt = "seal_corrupt";
        /// Deploy a version with the template or provider; the mails go on by themselves.
        CauseGroup::Unreadable =>
            TemplateMissing = "template_missing",
            TemplateFailed = "template_failed",
            ProviderMissing = "provider_missing";
        /// The data do not fit the template. Send the mail again with a higher `revision`, and cancel this one.
        CauseGroup::Unreadable =>
            TemplateDataIncomplete = "template_data_incomplete",
            TemplateDataInvalid = "template_data_invalid",
            SubjectInvalid = "subject_invalid",
            LetterEmpty = "letter_empty",
            LetterTooLarge = "letter_too_large",
            HeaderInvalid = "header_invalid",
            TagsInvalid = "tags_invalid";
        /// Its family has got a provider that [cannot carry it](api.md#what-a-provider-cannot-carry), or an unsubscribe link although the mail has several recipients. Undo that, and retry.
        CauseGroup::Unreadable => NotCarried = "not_carried";
        /// Correct `timeZone` in the table `letters`, and retry.
        CauseGroup::Unreadable => TimeZoneUnknown = "time_zone_unknown";
        /// Set `PUBLIC_URL`.
        CauseGroup::Unreadable => PublicUrlMissing = "public_url_missing";
        /// It was not called, and goes on soon. No try is used up. `batch_stopped` may also end as `unknown`.
        CauseGroup::Attempt =>
            BatchStopped = "batch_stopped",
            LeaseTooShort = "lease_too_short",
            ProviderBraked = "provider_braked",
            InvocationFull = "invocation_full",
            SenderChanged = "sender_changed";
        /// It waits as long as the provider says. A quota pauses everything.
        CauseGroup::Attempt =>
            ProviderRateLimited = "provider_rate_limited",
            ProviderDayQuota = "provider_day_quota",
            ProviderMonthQuota = "provider_month_quota";
        /// Another call under its key still runs. It is tried again.
        CauseGroup::Attempt => ProviderInProgress = "provider_in_progress";
        /// `unknown`: the provider knows its key with other bytes.
        CauseGroup::Attempt => PayloadConflict = "payload_conflict";
    }
}
