//! The causes: codes that are stored beside a mail's state and give the reason for it, such as `paused` for a mail in
//! `retry`.
//!
//! The doc comment of each row is printed in `docs/states.md`. In those texts, "it" is the mail.

use self::CauseGroup::{Attempt, General, Unreadable};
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
        /// These are the normal steps of an email. The cause is also `accepted` if the provider's event arrives before its response.
        General =>
            Recorded = "recorded",
            Published = "published",
            Claimed = "claimed",
            Accepted = "accepted";
        /// Only in an email's history: the app committed it to its [outbox](outbox.md) at this time, more than five seconds before Sealpost got it.
        General => Committed = "committed";
        /// Only in an email's history: it was more than ten minutes late when it came from the app's outbox.
        General => HandedOverLate = "handed_over_late";
        /// Only in an email's history: the app committed it with an invalid address in `cc`, `bcc` or `replyTo`, which was left out.
        General => CcLeftOut = "cc_left_out", BccLeftOut = "bcc_left_out", ReplyToLeftOut = "reply_to_left_out";
        /// Only in an email's history: its subject was cut to 998 bytes.
        General => SubjectCut = "subject_cut";
        /// Only in an email's history: its `locale` or `timeZone` [could not be read](api.md#languages-and-time-zones-from-a-browser), so it got the default.
        General => LocaleLeftOut = "locale_left_out", TimeZoneLeftOut = "time_zone_left_out";
        /// [Sending is paused](runbook.md#pauses); `lastError` may say why.
        General => Paused = "paused";
        /// It is due again, because its pause ended or an operator ran `try-now`. `released` means that it has its turn under a quota, its app is below its limit, its family is live, or its provider account is configured again.
        General =>
            PauseLifted = "pause_lifted",
            PauseRanOut = "pause_ran_out",
            TriedNow = "tried_now",
            Released = "released";
        /// Its provider is paused. It goes out through the [fallback](fallback.md#a-fallback) with its next attempt, or waits if that is paused too or cannot carry it.
        General => ProviderDown = "provider_down";
        /// The provider has [refused several consecutive emails](providers.md#when-a-provider-refuses), so bulk emails and retries take turns at trying again.
        General => ProviderRefuses = "provider_refuses";
        /// The fallback has refused it, so it waits for its own provider.
        General => FallbackRefused = "fallback_refused";
        /// Its provider may have accepted it, and its family has [`at_least_once`](fallback.md#a-second-copy). It goes out once more.
        General => SecondCopy = "second_copy";
        /// Its family is on hold or in shadow mode, or the deployed version does not have that family.
        General => Held = "held";
        /// It waits because its app has reached its [`per_day`](tokens.md#a-daily-limit-for-an-app). This uses up no retry.
        General => AppLimit = "app_limit";
        /// It is part of [a backlog](quotas.md#quotas), and waits for its turn under the provider's quota. This uses up no retry.
        General => QuotaBacklog = "quota_backlog";
        /// It waits for the [rate limit](bulk-mail.md#rate-limits-and-bulk-emails).
        General => RateLimited = "paced";
        /// It is tried again in a moment, and uses up no retry. Another consumer has just taken its slot or probe, or begun a pause; its place in `per_day` has to be counted again; or the Worker's clock has gone back.
        General =>
            TurnTaken = "turn_taken",
            QuotaRecounted = "quota_recounted",
            ClockBehind = "clock_behind";
        /// It waits because a recipient is in the family's quiet hours. This uses up no retry.
        General => OutsideHours = "outside_hours";
        /// Its queue message has used up its retries. The relay will queue the email again.
        General => QueueExhausted = "queue_exhausted";
        /// Its stored request no longer fits, so it gets a [new one](#frozen-requests).
        General => FrozenAnew = "frozen_anew";
        /// `PROVIDER_SCOPE` has changed, and the previous account may have accepted the email. It waits until that account is configured again.
        General => ProviderScopeChanged = "provider_scope_changed";
        /// Its deadline passed before it could be sent.
        General => WindowMissed = "window_missed";
        /// The recipient is [suppressed](suppressions.md#recipients), or has unsubscribed from this family.
        General => RecipientSuppressed = "recipient_suppressed", Unsubscribed = "unsubscribed";
        /// [`ALLOWED_RECIPIENTS`](configuration.md#allowed-recipients) does not allow its recipients.
        General => RecipientNotAllowed = "recipient_not_allowed";
        /// Only for a recipient in `cc` or `bcc`: the email went to nobody, because everybody in `to` was suppressed.
        General => RecipientLeftOut = "recipient_left_out";
        /// The recipient had reached the family's [`max_per_recipient`](sign-in.md#a-limit-for-each-recipient).
        General => RecipientLimit = "recipient_limit";
        /// Its attachments could not be read from R2, or the binding `FILES` is missing. It waits, and uses up no retry.
        General => FilesUnavailable = "files_unavailable";
        /// Other large attachments hold the Worker's memory. It waits a second, keeps its turn, and uses up no retry.
        General => WorkerBusy = "worker_busy";
        /// The database is [too full](runbook.md#a-full-database) to store an outcome. It waits, and uses up no retry.
        General => DatabaseFull = "database_full";
        /// The app canceled it, or an operator canceled, purged or discarded it.
        General =>
            CanceledByProducer = "canceled_by_producer",
            CanceledByOperator = "canceled_by_operator",
            Purged = "purged",
            Discarded = "discarded";
        /// It was made to replace an unknown email, and that email turned out to have been sent.
        General => FirstWasSent = "first_was_sent";
        /// It was a dead letter, and an operator [sent it again](support.md#can-you-send-it-again) as a new email, which takes its place.
        General => ReplacedByCopy = "replaced_by_copy";
        /// This dead letter was sent again to only some of its recipients, so a retry would email those twice. [Send it again](support.md#can-you-send-it-again) to each of the others.
        General => PartlySentAgain = "partly_sent_again";
        /// Another system sends it, or has sent it.
        General => ShadowMode = "shadow_mode", Backfilled = "backfilled";
        /// The provider may have accepted it, and may have forgotten its idempotency key by now. Another call could send it twice.
        General => ProviderWindowClosed = "provider_window_closed";
        /// The Worker crashed too often while it ran this email (`LONE_DEATHS_MAX`). Look at the Worker's log, and then retry the email.
        General => ClaimsExhausted = "claims_exhausted";
        /// The deployed version does not have its family or template.
        General => OutboxIdUnclaimed = "outbox_id_unclaimed";
        /// It was a dead letter, and is retried after a deployment or by an operator. An operator also gives it all its retries back.
        General => ReadableAgain = "readable_again", RetriedByOperator = "retried_by_operator";
        /// Its outcome was in doubt, until an event from the provider or a look-up there proved that it went out.
        General => ProvedByProviderEvent = "proved_by_receipt", LookUpFound = "look_up_found";
        /// The provider returned a message id that belongs to another email.
        General => MessageIdConflict = "message_id_conflict";
        /// An operator decided that this unknown email was sent, or was not. `verdict_disproved` means that a later event showed the operator's message id to belong to another email.
        General =>
            VerdictSent = "verdict_sent",
            VerdictNotSent = "verdict_not_sent",
            VerdictDisproved = "verdict_disproved";
        /// It was still to be sent when a backup was taken, and that backup was [restored](backups.md#restore). It may have gone out in between.
        General => Restored = "restored";
        /// An operator had an unknown email sent again. The recipient may get it twice.
        General => SentAgain = "sent_again";
        /// The email's stored content, attachments or request are missing or damaged. Restore them from a backup, or cancel the email.
        Unreadable =>
            ContentMissing = "letter_missing",
            ContentUnreadable = "letter_unreadable",
            AttachmentsMissing = "attachments_missing",
            AttachmentsUnreadable = "attachments_unreadable",
            SealMissing = "seal_missing",
            SealCorrupt = "seal_corrupt";
        /// Deploy a version that has the provider and a working template. The emails then continue by themselves.
        Unreadable =>
            TemplateMissing = "template_missing",
            TemplateFailed = "template_failed",
            ProviderMissing = "provider_missing";
        /// The email's data does not fit its template. Have the app send a corrected one with `replace`, which cancels this one.
        Unreadable =>
            TemplateDataIncomplete = "template_data_incomplete",
            TemplateDataInvalid = "template_data_invalid",
            SubjectInvalid = "subject_invalid",
            ContentEmpty = "letter_empty",
            ContentTooLarge = "letter_too_large",
            HeaderInvalid = "header_invalid",
            TagsInvalid = "tags_invalid";
        /// After the email was recorded, its family got a provider that [cannot carry it](providers.md#what-a-provider-cannot-carry), or got an unsubscribe link although the email has several recipients. Undo that change, and retry the email.
        Unreadable => NotCarried = "not_carried";
        /// Its content has a placeholder for an unsubscribe link, and its family has none. Deploy the family with `unsubscribe = true`.
        Unreadable => UnsubscribeLinkMissing = "unsubscribe_link_missing";
        /// Correct the email's `timeZone` in the table `letters`, and retry it.
        Unreadable => TimeZoneUnknown = "time_zone_unknown";
        /// The email needs an unsubscribe link. Set `PUBLIC_URL`.
        Unreadable => PublicUrlMissing = "public_url_missing";
        /// No call was made, because another email stopped its batch, the consumer ran out of time or subrequests, the provider had just asked to stop, or `MAIL_FROM` has changed. The email continues soon, and no retry is used up. If the provider may have accepted a stopped batch before, the email becomes `unknown`.
        Attempt =>
            BatchStopped = "batch_stopped",
            LeaseTooShort = "lease_too_short",
            ProviderCooldown = "provider_braked",
            InvocationFull = "invocation_full",
            SenderChanged = "sender_changed";
        /// After a rate limit, the email waits as long as the provider says. A used-up quota pauses all emails of that provider, for five minutes at a time.
        Attempt =>
            ProviderRateLimited = "provider_rate_limited",
            ProviderDayQuota = "provider_day_quota",
            ProviderMonthQuota = "provider_month_quota";
        /// One of the email's recipients is on [the provider's own suppression list](cloudflare-email.md#cloudflares-suppression-list), so nothing went out. The email is retried without `cc` and `bcc`.
        Attempt => CopiesLeftOut = "copies_left_out";
        /// One of several recipients in `to` is on that list, and the provider does not say which. The email is a dead letter. Find the address in the list, remove it there or suppress it in Sealpost, and retry the email.
        Attempt => SuppressedRecipientUnclear = "suppressed_recipient_unclear";
        /// The provider is still handling an earlier call with the same idempotency key. The email is retried.
        Attempt => ProviderInProgress = "provider_in_progress";
        /// The provider has seen the same idempotency key with different content. The email becomes `unknown`.
        Attempt => PayloadConflict = "payload_conflict";
    }
}
