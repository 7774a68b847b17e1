//! The error codes of HTTP requests that Sealpost refused or could not complete.
//!
//! The doc comment of each row is advice for the caller, and is printed in `docs/errors.md`.

use super::codes;

/// The prefix of the codes for requests that Sealpost only forwards to Resend, such as those for contacts.
pub const PASSED_ON: &str = "resend_";

codes! {
    /// The `code` of a problem document, with its HTTP status.
    pub enum RefusalCode, fn status() -> u16 {
        /// Send one JSON document in UTF-8.
        400 => JsonInvalid = "json_invalid";
        /// Pass on all headers of the provider's signed event unchanged.
        400 => SignatureMissing = "signature_missing", SignatureMalformed = "signature_malformed";
        /// Send a valid token. A [service binding](api.md#from-a-worker-without-a-token) needs none if it has `"entrypoint": "SealpostBinding"`.
        401 => TokenRequired = "token_required";
        /// Check the signing secret, and the sender's clock, which may be off by five minutes at most.
        401 => SignatureExpired = "signature_expired", SignatureInvalid = "signature_invalid";
        /// The endpoint is closed because a setting is missing or invalid. Add a [token](tokens.md#tokens) for an app or an operator, or set `BINDING_APPS` for an app with a service binding, `FORM_ORIGINS` and `FORM_LIMITER` for forms, or `WEBHOOK_SECRETS` for the provider's events.
        403 =>
            EndpointClosed = "door_closed",
            ProviderEventEndpointClosed = "receipt_door_closed",
            ProviderEventSecretInvalid = "receipt_secret_invalid";
        /// [The rules for this token](tokens.md#isolating-apps) forbid the request. Change the request or `PRODUCER_RULES`. Through a service binding, endpoints that are not for apps are refused too.
        403 => NotAllowed = "not_allowed";
        /// The operator's [role](team.md#roles) does not allow this. Ask an admin.
        403 => RoleTooLow = "role_too_low";
        /// The email has one-time codes or links, which its attachments may contain. They cannot be downloaded.
        403 => FileWithheld = "file_withheld";
        /// To have [contacts, domains and the like](from-resend.md#contacts-domains-and-the-rest) passed on to Resend, give the app the rule `resend=` in `PRODUCER_RULES`, and set `RESEND_ACCOUNT_KEY`. In Resend's error format, the status is 401.
        403 => ResendRuleMissing = "resend_rule_missing", ResendKeyMissing = "resend_key_missing";
        /// Use a client with Resend's own key. Keys, webhooks, logs and bodies over 8 MiB are never passed on, nor anything that can send while `ALLOWED_RECIPIENTS` is set or the app has `per_day`. In Resend's error format, the status is 401.
        403 => ResendClosed = "resend_closed", ResendWouldSend = "resend_would_send";
        /// Add the origin of the form's page to `FORM_ORIGINS`.
        403 => OriginNotAllowed = "origin_not_allowed";
        /// Have the visitor pass the Turnstile check again, and then send the form.
        403 => TurnstileFailed = "person_not_shown";
        /// Check the path: there is no such endpoint.
        404 => NoSuchEndpoint = "no_such_door";
        /// Check the id or name.
        404 =>
            NoSuchIntent = "no_such_intent",
            NoSuchApplication = "no_such_application",
            NoSuchInvitation = "no_such_invitation",
            NoSuchEntry = "no_such_entry",
            NoSuchSuppression = "no_such_suppression",
            NoSuchQueue = "no_such_queue",
            NoSuchReplay = "no_such_replay",
            NoSuchPause = "no_such_pause",
            NoSuchDay = "no_such_day";
        /// The email does not exist, or its personal data has been deleted.
        404 => NoSuchContent = "no_such_letter";
        /// Use one of the methods in the `Allow` header.
        405 => MethodNotAllowed = "method_not_allowed";
        /// Another email has this key, with other recipients, sender, reply addresses, subject, content, data, headers, tags, attachments, `notBefore` or `notAfter`. If it is recorded and you meant it, do nothing, or repeat it unchanged. To take its place, add `replace`. Only for a second email, use another key or raise `revision`.
        409 => KeyKnownWithOtherFingerprint = "key_known_with_other_meaning";
        /// A form with this `id` was recorded with other values. Load the form's page again to get a new `id`.
        409 => FormKnownWithOtherWords = "form_known_with_other_words";
        /// The application has another `decision` already. To change it, pass the `mailId` of this error as `replaces`.
        409 => DecidedOtherwise = "decided_otherwise";
        /// The [letterbox](flows.md#the-letterbox) needs Turso, because no app can write into a Durable Object. Send the intents to `/v1/intents`.
        409 => NoLetterbox = "no_letterbox";
        /// The app's outbox has [the mark](outbox.md#productions-table) of a production or an app with other keys, so its rows stay. Give this app a database of its own. `detail` says when and how to take the table over instead.
        409 => TableTaken = "table_taken";
        /// Store this response's `mark` in the app's outbox, and [repeat the request with it](outbox.md#marking-from-your-own-code). The client does that by itself.
        409 => TableUnmarked = "table_unmarked";
        /// A step of a [backup or restore](backups.md) does not fit the state of the database. `detail` says what to do.
        409 => BackupReplaced = "backup_replaced", DatabaseInUse = "database_in_use", RestoreIncomplete = "restore_incomplete";
        /// A backup or restore does not fit into [the free plan's rows for the day](free-plan.md#backups-and-restores-on-the-free-plan). `detail` says what to do.
        409 => JobOverBudget = "job_over_budget";
        /// The emails have moved to another database, and a version from before the move has responded. Wait for the new version, or after a [rollback](backups.md#a-rollback-past-a-move) deploy again.
        409 => DatabaseMoved = "database_moved";
        /// The email is being sent at this moment. Ask again in a few minutes.
        409 => BeingSent = "being_sent";
        /// The email's state no longer allows this. `intentStatus` and `cause` say where it stands.
        409 => TooLate = "too_late", NotUnknown = "not_unknown";
        /// At its new time, the email would be over [`max_per_recipient`](sign-in.md#a-limit-for-each-recipient). It keeps its time.
        409 => RecipientLimit = "recipient_limit";
        /// The email cannot be sent again, because it was canceled or its content is deleted or damaged. `proof_exists` means that the provider has accepted it, so the verdict can only be `sent`.
        409 =>
            CalledOff = "called_off",
            ContentGone = "letter_gone",
            ContentUnreadable = "letter_unreadable",
            ProofExists = "proof_exists";
        /// The email has not ended yet. Wait for it or cancel it. If its outcome is unknown, resolve it.
        409 => NotFinished = "not_finished";
        /// This dead letter was sent again before, and that email takes its place. If the recipient needs one more, send that email again.
        409 => AlreadySentAgain = "already_sent_again";
        /// The recipient is suppressed. Send the email to a corrected address, or lift the suppression.
        409 => RecipientSuppressed = "recipient_suppressed";
        /// Say in `whose` for which recipient the new address is, or `nobody`.
        422 => WhoseRequired = "whose_required";
        /// The app has to send a new email: this one is past its deadline, its one-time codes go to no other address, or it no longer fits its family.
        409 =>
            WindowClosed = "window_closed",
            SecretForOtherRecipient = "secret_for_other_recipient",
            NotSendable = "not_sendable";
        /// Check the provider's message id that you gave. It belongs to another email.
        409 => MessageIdConflict = "message_id_conflict";
        /// Do nothing. The operation with this `orderId` has been carried out already.
        409 => OperationKnown = "order_known";
        /// The confirmation has expired, or something has changed since you looked. Look again, and then decide.
        409 => ConfirmationInvalid = "confirmation_invalid", SuppressionChanged = "suppression_changed";
        /// This [unreadable input](runbook.md#unreadable-input) cannot be replayed: it is still not understood, its body is truncated or deleted, or it has been dealt with. `nothing_missing` means that the day of an `audit accept-missing` has no missing rows to accept.
        409 =>
            StillNotUnderstood = "still_not_understood",
            BodyWasCut = "body_was_cut",
            BodyGone = "body_gone",
            EntryClosed = "entry_closed",
            NothingMissing = "nothing_missing";
        /// No [stall](monitoring.md#stalled-email) or loss with this code is reported. Other alarms end only with their cause; `sealpost status` says what to do.
        409 => NothingToDismiss = "nothing_to_dismiss";
        /// Some events after this cursor have been deleted. Ask without `after`.
        410 => CursorExpired = "cursor_expired";
        /// Send fewer or smaller emails.
        413 => BodyTooLarge = "body_too_large";
        /// Send `content-type: application/json`, or a URL-encoded form in UTF-8.
        415 => JsonExpected = "json_expected", FormExpected = "form_expected";
        /// Correct the fields in `errors`.
        422 => IntentsInvalid = "intents_invalid", FormInvalid = "form_invalid";
        /// Leave the form's field `leaveEmpty` empty, and let `redirectTo` point to a site in `FORM_ORIGINS`.
        422 => HiddenFieldFilled = "hidden_field_filled", RedirectNotAllowed = "redirect_not_allowed";
        /// Send the arguments that [openapi.json](openapi.json) describes.
        422 =>
            IdsInvalid = "ids_invalid",
            OperationInvalid = "order_invalid",
            QueryInvalid = "query_invalid",
            RecipientRequired = "recipient_required",
            AddressInvalid = "address_invalid",
            FamilyUnknown = "family_unknown",
            UntilInvalid = "until_invalid",
            CreatedAtInvalid = "created_at_invalid",
            SelectionInvalid = "selection_invalid",
            MessageIdInvalid = "message_id_invalid";
        /// Give a `note` that says why, in up to 1000 characters and without an `@`.
        422 => NoteRequired = "note_required", NoteTooLong = "note_too_long", NoteNamesSomebody = "note_names_somebody";
        /// Wait, and send the form again: it has met a [limit of public forms](flows.md#protection-of-public-forms).
        429 => TooManyForAddress = "too_many_for_address", TooManyForms = "too_many_forms";
        /// Wait a second and repeat the request. It was not passed on to Resend.
        429 => ResendRateLimitFull = "resend_pace_full";
        /// The request was passed on, and Resend did not respond. It may have been carried out.
        503 => ResendUnreachable = "resend_unreachable";
        /// The provider's event is [for your app](events.md#events-about-other-email), which has not accepted it, or it may be about an email whose response Sealpost still waits for. The provider sends it again.
        503 => EventNotForwarded = "event_not_forwarded";
        /// The Worker could not get the certificate of an SNS message, or confirm a subscription. SNS sends the message again.
        503 => ProviderNotReached = "provider_not_reached";
        /// Repeat the request. Nothing was written.
        503 =>
            DatabaseBusy = "database_busy",
            CheckUnavailable = "check_unavailable",
            FilesUnavailable = "files_unavailable",
            UploadTooSlow = "upload_too_slow",
            WorkerBusy = "worker_busy";
        /// The request may have been recorded. Send exactly the same request again.
        503 => DatabaseAmbiguous = "database_ambiguous";
        /// The database's [plan is used up](runbook.md#a-used-up-plan), and `detail` says until when. The request may have been recorded. Send exactly the same request again then.
        503 => DatabasePlanUsedUp = "database_plan_used_up";
        /// Nothing was written. The database [has no space](runbook.md#a-full-database) for these emails. Repeat the request later.
        503 => DatabaseFull = "database_full";
        /// Nothing was written. The database is [closed](backups.md#a-closed-database) if `detail` says so; otherwise its schema does not fit the Worker. Repeat the request later.
        503 => SchemaMismatch = "schema_mismatch";
        /// Nothing was written. Operators find the reason in [`/health`](monitoring.md#troubles).
        503 =>
            DatabaseRefused = "database_refused",
            SettingMissing = "setting_missing",
            SettingInvalid = "setting_invalid",
            SettingOutOfBounds = "setting_out_of_bounds",
            SettingsContradict = "settings_contradict";
        /// This is a bug in Sealpost. Please report it.
        500 =>
            DatabaseConstraint = "database_constraint",
            DatabaseStatementFailed = "database_statement_failed",
            DatabaseRowShape = "database_row_shape";
    }
}

impl RefusalCode {
    /// Whether the request may have taken effect despite this error. The client's `mayHaveHappened` is derived from it.
    pub const fn may_have_written(self) -> bool {
        matches!(
            self,
            Self::ResendUnreachable
                | Self::DatabaseAmbiguous
                | Self::DatabasePlanUsedUp
                | Self::DatabaseConstraint
                | Self::DatabaseStatementFailed
                | Self::DatabaseRowShape
        )
    }
}
