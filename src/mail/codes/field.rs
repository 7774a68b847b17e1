//! The codes for an invalid field of a request, such as an address without an `@`.
//!
//! The doc comment of each row names the topic of its codes, and is printed in `docs/errors.md`.

use super::codes;

codes! {
    /// The `code` of an entry of `errors` in a problem document.
    pub enum FieldCode {
        /// The form of the JSON: a field is missing, unknown, repeated or of the wrong type, or the document is too complex
        Required = "required",
        FieldUnknown = "field_unknown",
        NameTwice = "name_twice",
        FieldTwice = "field_twice",
        StringExpected = "string_expected",
        ObjectExpected = "object_expected",
        FlagExpected = "flag_expected",
        JsonInvalid = "json_invalid",
        TooDeep = "too_deep",
        TooManyValues = "too_many_values",
        NumberInexact = "number_inexact";
        /// Email addresses: send one in each string, with a complete domain
        AddressAtMissing = "address_at_missing",
        AddressAtRepeated = "address_at_repeated",
        AddressControlCharacter = "address_control_character",
        AddressDomainInvalid = "address_domain_invalid",
        AddressDomainWithoutDot = "address_domain_without_dot",
        AddressEmpty = "address_empty",
        AddressExpected = "address_expected",
        AddressInvisibleCharacter = "address_invisible_character",
        AddressLocalCharacter = "address_local_character",
        AddressLocalDots = "address_local_dots",
        AddressLocalEmpty = "address_local_empty",
        AddressLocalNotAscii = "address_local_not_ascii",
        AddressLocalQuoted = "address_local_quoted",
        AddressLocalTooLong = "address_local_too_long",
        AddressMalformed = "address_malformed",
        AddressNameNeedsQuotes = "address_name_needs_quotes",
        AddressNameTooLong = "address_name_too_long",
        AddressSeveral = "address_several",
        AddressSpace = "address_space",
        AddressTooLong = "address_too_long",
        RecipientsTooMany = "recipients_too_many";
        /// [The rules for this token](tokens.md#isolating-apps) do not allow the family or the sender
        FamilyNotAllowed = "family_not_allowed",
        SenderNotAllowed = "sender_not_allowed";
        /// The family's [provider would refuse](providers.md#what-a-provider-cannot-carry) this part of the email
        NotCarried = "not_carried";
        /// The [family, key, revision, `replace` and `id`](idempotency.md#one-fact-one-email) that identify the email
        FamilyUnknown = "family_unknown",
        IdentityRequired = "identity_required",
        IdempotencyKeyInvalid = "idempotency_key_invalid",
        KeyNotDeclared = "key_not_declared",
        KeyPartExpected = "key_part_expected",
        KeyPartInvalid = "key_part_invalid",
        KeyKnownWithOtherFingerprint = "key_known_with_other_meaning",
        RevisionInvalid = "revision_invalid",
        ReplaceInvalid = "replace_invalid",
        SendIdInvalid = "send_id_invalid";
        /// The email's [content or template data](api.md#an-intent)
        ContentRequired = "content_required",
        ContentUnexpected = "content_unexpected",
        ContentEmpty = "content_empty",
        DataRequired = "data_required",
        DataUnexpected = "data_unexpected",
        TemplateDataIncomplete = "template_data_incomplete",
        TemplateDataInvalid = "template_data_invalid",
        SubjectInvalid = "subject_invalid",
        ContentTooLarge = "letter_too_large";
        /// [Headers](messages.md#headers-and-tags-of-an-intent) and tags; `header_not_taken` means that [the provider would refuse](providers.md#what-a-provider-cannot-carry) the header
        HeaderNameInvalid = "header_name_invalid",
        HeaderReserved = "header_reserved",
        HeaderTwice = "header_twice",
        HeaderControlCharacter = "header_control_character",
        HeaderValueEmpty = "header_value_empty",
        HeaderValueTooLong = "header_value_too_long",
        HeadersTooMany = "headers_too_many",
        HeaderNotTaken = "header_not_taken",
        TagInvalid = "tag_invalid",
        TagReserved = "tag_reserved",
        TagTooLong = "tag_too_long",
        TagsTooMany = "tags_too_many";
        /// [Attachments](attachments.md#attachments)
        AttachmentsExpected = "attachments_expected",
        AttachmentsUnexpected = "attachments_unexpected",
        AttachmentsTooLarge = "attachments_too_large",
        AttachmentEmpty = "attachment_empty",
        Base64Invalid = "base64_invalid",
        ContentIdInvalid = "content_id_invalid",
        ContentTypeInvalid = "content_type_invalid",
        FileNameInvalid = "file_name_invalid",
        FilePathInvalid = "file_path_invalid",
        FileTypeRefused = "file_type_refused";
        /// The content has a placeholder for [an unsubscribe link](bulk-mail.md#the-unsubscribe-link-and-its-page) that the email does not have.
        UnsubscribeLinkMissing = "unsubscribe_link_missing";
        /// [One-time codes](sign-in.md#one-time-codes-and-links)
        SecretsCount = "secrets_count",
        SecretInvalid = "secret_invalid",
        SecretNameInvalid = "secret_name_invalid",
        SecretInData = "secret_in_data",
        SecretNotPrinted = "secret_not_printed";
        /// The times that say [when the email goes out](scheduling.md#when-an-email-goes-out)
        TimeInvalid = "time_invalid",
        TimeOutOfRange = "time_out_of_range",
        TimeWithoutOffset = "time_without_offset",
        TimeZoneUnknown = "time_zone_unknown",
        DelayInvalid = "delay_invalid",
        DurationInvalid = "duration_invalid",
        DurationTooLong = "duration_too_long",
        BusinessAtRequired = "business_at_required",
        WindowEmpty = "window_empty";
        /// The list of intents, colleagues or notices, and the fields of a [replay](idempotency.md#replays)
        IntentsExpected = "intents_expected",
        ReplayBatchInvalid = "replay_batch_invalid",
        ReplayIntentsExpected = "replay_intents_expected",
        ReplayModeInvalid = "replay_mode_invalid",
        ColleaguesExpected = "colleagues_expected",
        NoticesExpected = "notices_expected";
        /// [Forms and flows](flows.md)
        IdInvalid = "id_invalid",
        TextEmpty = "text_empty",
        TextTooLong = "text_too_long",
        TextControlCharacter = "text_control_character",
        TextWithLink = "text_with_link",
        TextWithNumber = "text_with_number",
        MessageTooLong = "message_too_long",
        AmountInvalid = "amount_invalid",
        AmountAmbiguous = "amount_ambiguous",
        CurrencyInvalid = "currency_invalid",
        DecisionInvalid = "decision_invalid",
        LinkInvalid = "link_invalid",
        PlaceMissing = "place_missing";
    }
}
