//! Why a request was refused, or failed.

use super::codes;

codes! {
    /// The `code` of a problem document, with its HTTP status.
    pub enum RefusalCode, fn status() -> u16 {
        /// Send one JSON document in UTF-8.
        400 => JsonInvalid = "json_invalid";
        /// Send all headers of the signed event, unchanged.
        400 => SignatureMissing = "signature_missing", SignatureMalformed = "signature_malformed";
        /// Send a valid token.
        401 => TokenRequired = "token_required";
        /// Check the clock (five minutes are allowed) and the signing secret.
        401 => SignatureExpired = "signature_expired", SignatureInvalid = "signature_invalid";
        /// Set `PRODUCER_TOKENS`, `OPERATOR_TOKENS` or `FORM_ORIGINS`; or a valid `WEBHOOK_SECRETS`.
        403 =>
            DoorClosed = "door_closed",
            ReceiptDoorClosed = "receipt_door_closed",
            ReceiptSecretInvalid = "receipt_secret_invalid";
        /// [The rules of this token](security.md#keeping-apps-apart) forbid it.
        403 => NotAllowed = "not_allowed";
        /// Name the page's origin in `FORM_ORIGINS`.
        403 => OriginNotAllowed = "origin_not_allowed";
        /// Let the person pass the check again.
        403 => PersonNotShown = "person_not_shown";
        /// Check the path: there is no such endpoint.
        404 => NoSuchDoor = "no_such_door";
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
        /// There is none, or it was removed after the retention.
        404 => NoSuchLetter = "no_such_letter";
        /// Use a method in `Allow`.
        405 => MethodNotAllowed = "method_not_allowed";
        /// This fact is recorded with another recipient, content, attachments or window. To send a second mail, raise `revision`.
        409 => KeyKnownWithOtherMeaning = "key_known_with_other_meaning";
        /// Load the form's page again.
        409 => FormKnownWithOtherWords = "form_known_with_other_words";
        /// Another `decision` stands. To take it back, name its `mailId` in `replaces`.
        409 => DecidedOtherwise = "decided_otherwise";
        /// Ask again in a few minutes.
        409 => BeingSent = "being_sent";
        /// The mail has moved on: see `intentStatus` and `cause`.
        409 => TooLate = "too_late", NotUnknown = "not_unknown";
        /// This mail cannot be sent again, or has provably gone out.
        409 =>
            CalledOff = "called_off",
            LetterGone = "letter_gone",
            LetterUnreadable = "letter_unreadable",
            ProofExists = "proof_exists";
        /// Wait for the mail or cancel it; resolve an unknown one.
        409 => NotFinished = "not_finished";
        /// Send it to a corrected address, or lift the suppression.
        409 => RecipientSuppressed = "recipient_suppressed";
        /// The app has to send a new mail: the time of this one is over, its one-time codes go to no other address, or it no longer fits its family.
        409 =>
            WindowClosed = "window_closed",
            SecretForOtherRecipient = "secret_for_other_recipient",
            NotSendable = "not_sendable";
        /// Check the message id: it belongs to another mail.
        409 => MessageIdConflict = "message_id_conflict";
        /// Nothing: the operation with this `orderId` was carried out before.
        409 => OrderKnown = "order_known";
        /// Something has changed since you looked. Look again, and decide anew.
        409 => ConfirmationInvalid = "confirmation_invalid", SuppressionChanged = "suppression_changed";
        /// See [unreadable input](operating.md#unreadable-input). The last: that day has no missing rows left to accept.
        409 =>
            StillNotUnderstood = "still_not_understood",
            BodyWasCut = "body_was_cut",
            BodyGone = "body_gone",
            EntryClosed = "entry_closed",
            NothingMissing = "nothing_missing";
        /// Events after this cursor are gone. Ask without `after`.
        410 => CursorExpired = "cursor_expired";
        /// Send fewer or smaller mails.
        413 => BodyTooLarge = "body_too_large";
        /// Send `content-type: application/json`, or a form as browsers do.
        415 => JsonExpected = "json_expected", FormExpected = "form_expected";
        /// Correct the fields in `errors`.
        422 => IntentsInvalid = "intents_invalid", FormInvalid = "form_invalid";
        /// Leave the hidden field empty; redirect to a page of `FORM_ORIGINS`.
        422 => HiddenFieldFilled = "hidden_field_filled", RedirectNotAllowed = "redirect_not_allowed";
        /// Send the arguments that [openapi.json](openapi.json) describes.
        422 =>
            IdsInvalid = "ids_invalid",
            OrderInvalid = "order_invalid",
            QueryInvalid = "query_invalid",
            RecipientRequired = "recipient_required",
            AddressInvalid = "address_invalid",
            FamilyUnknown = "family_unknown",
            UntilInvalid = "until_invalid",
            CreatedAtInvalid = "created_at_invalid",
            SelectionInvalid = "selection_invalid",
            MessageIdInvalid = "message_id_invalid";
        /// Say why, in up to 1000 characters and without an `@`.
        422 => NoteRequired = "note_required", NoteTooLong = "note_too_long", NoteNamesSomebody = "note_names_somebody";
        /// Wait: five forms an hour may name one address, and each person may send ten a minute.
        429 => TooManyForAddress = "too_many_for_address", TooManyForms = "too_many_forms";
        /// Repeat the request. Nothing was written.
        503 =>
            DatabaseBusy = "database_busy",
            CheckUnavailable = "check_unavailable",
            FilesUnavailable = "files_unavailable",
            WorkerBusy = "worker_busy";
        /// Repeat the very same request: it may have been recorded.
        503 => DatabaseAmbiguous = "database_ambiguous";
        /// Nothing was written. Operators find the reason in [`/health`](operating.md#troubles-of-health).
        503 =>
            DatabaseRefused = "database_refused",
            SchemaMismatch = "schema_mismatch",
            SettingMissing = "setting_missing",
            SettingInvalid = "setting_invalid",
            SettingOutOfBounds = "setting_out_of_bounds",
            SettingsContradict = "settings_contradict";
        /// A defect of Sealpost: report it.
        500 =>
            DatabaseConstraint = "database_constraint",
            DatabaseStatementFailed = "database_statement_failed",
            DatabaseRowShape = "database_row_shape";
    }
}

impl RefusalCode {
    /// Whether the request may have had its effect all the same. The client's `mayHaveHappened` follows from this.
    pub const fn may_have_written(self) -> bool {
        matches!(
            self,
            Self::DatabaseAmbiguous | Self::DatabaseConstraint | Self::DatabaseStatementFailed | Self::DatabaseRowShape
        )
    }
}
