//! The codes that identify the lines of the Worker's JSON log.
//!
//! The doc comment of each row is printed in `docs/log.md`. Its words in backticks are mostly fields of the log
//! line.

use super::codes;

codes! {
    /// The `code` of a log line, with the levels at which it is written.
    pub enum LogCode, fn levels() -> &'static str {
        /// A setting is wrong (`error`), and `/health` names it. `messages` counts the queue messages that have to wait.
        "alarm" => ConfigurationInvalid = "configuration_invalid";
        /// Sending was paused, or a pause was renewed. `reason` says why.
        "alarm, warn" => SendingPaused = "sending_paused", SendingStillPaused = "sending_still_paused";
        /// This `provider` is paused for a `reason`, and the [fallback](fallback.md#a-fallback) takes over; or it works again.
        "warn, info" => ProviderDown = "provider_down", ProviderBack = "provider_back";
        /// Nobody can know whether this email went out. It is no alarm if the email is urgent and has expired.
        "alarm, info" => OutcomeUnknown = "outcome_unknown";
        /// This email has become a dead letter; a warning if the provider kept refusing it. For `row_unreadable`, `reason` says what is wrong with it.
        "alarm, warn" => DeadLettered = "dead_lettered", RowUnreadable = "row_unreadable";
        /// Sealpost has quarantined an input that it could not read. `reason` says why.
        "alarm" => InputQuarantined = "input_parked";
        /// The provider has reported a second message for this email, so it went out twice. The second copy of `at_least_once` does not count.
        "alarm" => DuplicateSeen = "duplicate_seen";
        /// The provider's message id for this email belongs to another email, or the provider has seen its idempotency key with different content.
        "alarm" => MessageIdConflict = "message_id_conflict", PayloadConflict = "payload_conflict";
        /// A bounce or complaint does not say which of several recipients it is about. Nobody was suppressed; look it up at the provider.
        "alarm" => ProviderEventRecipientUnclear = "receipt_recipient_unclear";
        /// The Worker could not bring its Durable Object's schema up to date. It retries with each request, or on the free plan [after a wait](free-plan.md#a-migration-on-the-free-plan); `error` says what failed.
        "alarm" => MigrationFailed = "migration_failed";
        /// A message came from a queue that no setting names.
        "alarm" => QueueUnknown = "queue_unknown";
        /// Cloudflare refused to acknowledge or retry a queue message. The relay will queue the email again if needed.
        "alarm" => DecisionNotTaken = "decision_not_taken", MessageWithoutDecision = "message_without_decision";
        /// An [alarm](monitoring.md#alarms) has begun or ended. `alarm` is its name, and `figure` its size.
        "alarm, warn, info" => AlarmRaised = "alarm_raised", AlarmOver = "alarm_over";
        /// A request found [no free space](runbook.md#a-full-database) in the database.
        "warn" => DatabaseFull = "database_full";
        /// A number of finished `mails` had their content removed before `RETENTION_MS`, to [free space](runbook.md#a-full-database).
        "warn" => PrunedEarly = "pruned_early";
        /// The Durable Object has more requests than it can take. The caller gets `database_ambiguous`, and this instance of the Worker waits one to two seconds before it asks again.
        "warn" => DatabaseOverloaded = "database_overloaded";
        /// The Durable Object was restarted during a request, as at each deployment, or the connection to it broke. The request is repeated if that is safe.
        "warn" => DatabaseReset = "database_reset";
        /// The Durable Object has left this `work` to the Worker, for a [`reason`](internals/architecture.md#small-work). On the free plan it is a warning, because the Worker may [run out of CPU time](runbook.md#error-1102).
        "warn, info" => WorkDeclined = "work_declined";
        /// A request to the database, the queue or R2 failed, and `error` says how. The step is repeated automatically.
        "warn" =>
            DatabaseFailed = "database_failed",
            PublishRefused = "publish_refused",
            MarkPublishedFailed = "mark_published_failed",
            ClaimFailed = "claim_failed",
            OpenFailed = "open_failed",
            SettleFailed = "settle_failed",
            DeadLettersFailed = "dead_letters_failed",
            QuarantineFailed = "parking_failed",
            LetterboxRowsNotAdopted = "letters_not_adopted",
            DayNotReconciled = "day_not_reckoned",
            LogNotLinked = "log_not_linked",
            LookUpFailed = "look_up_failed",
            PruneFailed = "prune_failed",
            FileStoreFailed = "file_store_failed";
        /// `ALARM_URL` did not accept the alarms. The next tick posts them again (`saidAgain` is 1).
        "warn" => AlarmsNotCarried = "alarms_not_carried";
        /// The provider refused this email because one of its recipients is on the provider's own suppression list. It is [retried without `cc` and `bcc`](cloudflare-email.md#cloudflares-suppression-list).
        "warn" => CopiesLeftOut = "copies_left_out";
        /// Resend's key may not read emails. Set `RESEND_READ_KEY` to a key with full access.
        "warn" => LookUpRefused = "look_up_refused";
        /// A [large request](attachments.md#large-requests) of `app` was refused, because it arrived too slowly, or because other large requests held the memory.
        "warn" => UploadTooSlow = "upload_too_slow", WorkerBusy = "worker_busy";
        /// Sealpost has refused `count` mails or requests of `app`, and `error` has the code. They show [among the causes](monitoring.md#refused-requests).
        "warn" => AppRefused = "app_refused";
        /// A provider's event about other email or a contact has not reached the app, and `error` says why: `may_be_own_mail` means that an email of Sealpost's with the same recipient and subject is in doubt. The provider sends it again.
        "warn" => EventNotForwarded = "event_not_forwarded";
        /// Turnstile or the rate limiter did not respond, and the visitor was asked to send the form again.
        "warn" => VisitorCheckFailed = "visitor_check_failed";
        /// Another consumer has taken over this email; or the queue messages of `rows` emails have used up their retries, and the relay takes over.
        "warn" => ClaimLost = "claim_lost", DeliveriesUsedUp = "deliveries_used_up";
        /// An event was refused because it has no valid signature. `error` has the code.
        "warn" => ProviderEventRefused = "receipt_refused";
        /// An event of the type `news` matches no email yet. This is normal if other programs use the same provider account.
        "info, warn" => ProviderEventWaits = "receipt_waits";
        /// An event has proved that an email went out whose outcome was in doubt.
        "warn" => SentByProviderEvent = "sent_by_receipt";
        /// The provider does not know whether this bounce is permanent.
        "warn" => BounceUndetermined = "bounce_undetermined";
        /// An event of the type `news` was recorded, or was known already; or an event was not meant for this deployment (`reason`).
        "info" => ProviderEventRecorded = "receipt_heard", ProviderEventKnown = "receipt_known", ProviderEventSkipped = "receipt_skipped";
        /// A request had `intents` emails. `duplicates` of them were known, and `closedBefore` were past their deadline.
        "info" => IntentsRecorded = "intents_recorded";
        /// A form was recorded with `mails` emails, or was a `duplicate`. A replay logs its `batch` and `mode`, and how many intents were `new`, `known` and `changed`.
        "info" => FormRecorded = "form_recorded", ReplayRecorded = "replay_recorded";
        /// Sealpost has taken `letters` rows from the letterbox, and has `refused` others as invalid.
        "info, alarm" => LetterboxRowsAdopted = "letters_adopted";
        /// An email was canceled; or a recipient unsubscribed, which ended `rows` waiting emails.
        "info" => IntentCanceled = "intent_canceled", RecipientUnsubscribed = "recipient_unsubscribed";
        /// A consumer attempted `rows` emails, and `sent` of them went out.
        "info" => BatchSettled = "batch_settled";
        /// The relay has run. It queued `published` emails, and `moved` counts retried dead letters and rows taken from the letterbox. `remaining` emails are still due, and `stoppedBy` says why it stopped.
        "info, warn" => RelayTick = "relay_tick";
        /// `rows` emails wait for the rate limit or for the end of quiet hours; or the provider asked to wait for `waitMs`.
        "info" =>
            RowsWithoutSlot = "rows_without_slot",
            RowsOutsideHours = "rows_outside_hours",
            ProviderRateLimited = "provider_rate_limited";
        /// The app's endpoint did not accept an event about the email `outboxId`, and `error` says why. It is retried.
        "warn" => EventNotDelivered = "event_not_delivered";
        /// Sealpost has given up on an event for the app after its last retry. Only `sealpost events retry` sends it again.
        "alarm" => EventGivenUp = "event_given_up";
        /// An unknown email was looked up at the provider, with this `result`. `pages` and `candidates` say how much was searched.
        "info" => LookedUp = "looked_up";
    }
}
