//! What a line of the log is about.

use super::codes;

codes! {
    /// The `code` of a log line, with the levels at which it is written.
    pub enum LogCode, fn levels() -> &'static str {
        /// `error`: see `/health`. `messages` of the queue wait.
        "alarm" => ConfigurationInvalid = "configuration_invalid";
        /// Why: `reason`.
        "alarm, warn" => SendingPaused = "sending_paused", SendingStillPaused = "sending_still_paused";
        /// Nobody can know whether this mail went out.
        "alarm" => OutcomeUnknown = "outcome_unknown";
        /// This mail cannot go on: `reason`.
        "alarm" => DeadLettered = "dead_lettered", RowUnreadable = "row_unreadable";
        /// Unreadable input: `reason`.
        "alarm" => InputParked = "input_parked";
        /// The provider has a second mail for this one.
        "alarm" => DuplicateSeen = "duplicate_seen";
        /// The provider has this mail's id or key for another one.
        "alarm" => MessageIdConflict = "message_id_conflict", PayloadConflict = "payload_conflict";
        /// A bounce or complaint names several recipients. Nobody is suppressed: look at the provider.
        "alarm" => ReceiptRecipientUnclear = "receipt_recipient_unclear";
        /// A message came from a queue that no setting names.
        "alarm" => QueueUnknown = "queue_unknown";
        /// The runtime refused an acknowledgement; the relay goes on.
        "alarm" => DecisionNotTaken = "decision_not_taken", MessageWithoutDecision = "message_without_decision";
        /// See [alarms](operating.md#alarms): `alarm`, `figure`.
        "alarm, warn, info" => AlarmRaised = "alarm_raised", AlarmOver = "alarm_over";
        /// Database, queue or R2 failed: `error`. It is repeated by itself.
        "warn" =>
            DatabaseFailed = "database_failed",
            PublishRefused = "publish_refused",
            MarkPublishedFailed = "mark_published_failed",
            ClaimFailed = "claim_failed",
            OpenFailed = "open_failed",
            SettleFailed = "settle_failed",
            DeadLettersFailed = "dead_letters_failed",
            ParkingFailed = "parking_failed",
            LettersNotAdopted = "letters_not_adopted",
            DayNotReconciled = "day_not_reckoned",
            LogNotLinked = "log_not_linked",
            LookUpFailed = "look_up_failed",
            PruneFailed = "prune_failed",
            FileStoreFailed = "file_store_failed";
        /// `ALARM_URL` took nothing. The next tick posts again (`saidAgain` is 1).
        "warn" => AlarmsNotCarried = "alarms_not_carried";
        /// Set `RESEND_READ_KEY` to a key with full access.
        "warn" => LookUpRefused = "look_up_refused";
        /// Turnstile did not answer; the person was asked to send the form again.
        "warn" => VisitorCheckFailed = "visitor_check_failed";
        /// Another consumer, or the relay, goes on with the mails (`rows`).
        "warn" => ClaimLost = "claim_lost", DeliveriesUsedUp = "deliveries_used_up";
        /// An event without a valid signature: `error`.
        "warn" => ReceiptRefused = "receipt_refused";
        /// An event (`news`) belongs to no mail yet. Other programs with the same account cause these.
        "info, warn" => ReceiptWaits = "receipt_waits";
        /// An event proved a mail of which nobody knew.
        "warn" => SentByReceipt = "sent_by_receipt";
        /// The provider does not know the kind of this bounce.
        "warn" => BounceUndetermined = "bounce_undetermined";
        /// An event (`news`): taken, known, or not for us (`reason`).
        "info" => ReceiptHeard = "receipt_heard", ReceiptKnown = "receipt_known", ReceiptSkipped = "receipt_skipped";
        /// `intents`, of which `duplicates`; `closedBefore` came too late.
        "info" => IntentsRecorded = "intents_recorded";
        /// `mails`, `duplicate`; `batch`, `mode`, `new`, `known`, `changed`.
        "info" => FormRecorded = "form_recorded", ReplayRecorded = "replay_recorded";
        /// `letters` of the letterbox, and how many were `refused`.
        "info, alarm" => LettersAdopted = "letters_adopted";
        /// Called off; `rows` that waited for this recipient ended.
        "info" => IntentCanceled = "intent_canceled", RecipientUnsubscribed = "recipient_unsubscribed";
        /// `rows` were tried, and `sent` of them went out.
        "info" => BatchSettled = "batch_settled";
        /// `published`, `moved`, `remaining`, and what ended it early (`stoppedBy`).
        "info, warn" => RelayTick = "relay_tick";
        /// `rows` wait for the pace, or for the end of quiet hours; the provider asked for `waitMs`.
        "info" =>
            RowsWithoutSlot = "rows_without_slot",
            RowsOutsideHours = "rows_outside_hours",
            ProviderRateLimited = "provider_rate_limited";
        /// The app's endpoint did not accept an event about the mail `outboxId`, and `error` says why. It is tried again.
        "warn" => EventNotDelivered = "event_not_delivered";
        /// The same after a day of tries. Only `sealpost retry-events` sends it again.
        "alarm" => EventGivenUp = "event_given_up";
        /// `result`, after `pages` with `candidates`.
        "info" => LookedUp = "looked_up";
    }
}
