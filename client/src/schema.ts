// Written from the Worker's own tables by `SEALPOST_RENEW=1 cargo test --test docs client::`; a test compares. Do not edit it by hand.

/** What a template prints. Texts that are links begin with https:// or http://. */
export type Word = string | number | boolean;

/** One field of a business key; whole numbers beyond 2^53 as bigint. "7" and 7 are two values. */
export type KeyPart = string | number | bigint;

/** The kinds of mail. One without `data` takes `content` that is ready. */
export interface Families {
  announcement: {
    key: { reference: KeyPart };
  };
  application_decision: {
    key: { applicationId: KeyPart; decision: KeyPart };
    data: { applicantName: Word; company?: Word; companyAddress?: Word; decision: 'accepted' | 'declined' | 'waitlisted'; message?: string; nextStepUrl?: string; programme: Word };
  };
  campaign: {
    key: { campaignId: KeyPart; contactId: KeyPart };
  };
  demo_request_team: {
    key: { submissionId: KeyPart };
    data: { company?: Word; companyAddress?: Word; email: Word; leadUrl?: string; message?: string; name: Word; organisation?: Word; phone?: Word; submittedAt: Word };
  };
  demo_request_visitor: {
    key: { submissionId: KeyPart };
    data: { company?: Word; companyAddress?: Word; message?: string; name: Word; replyWithin: Word };
  };
  invitation: {
    key: { invitationId: KeyPart };
    data: { acceptUrl: string; company?: Word; companyAddress?: Word; expiresOn?: Word; inviterName: Word; note?: string; programme: Word; recipientName?: Word };
  };
  notice: {
    key: { reference: KeyPart };
  };
  pledge_receipt: {
    key: { pledgeId: KeyPart };
    data: { amount: Word; beneficiary: Word; company?: Word; companyAddress?: Word; donorName: Word; matchedBy?: Word; pledgedOn: Word; reference: Word };
  };
  renewal_notice: {
    key: { subscriptionId: KeyPart; periodStart: KeyPart; kind: KeyPart };
    data: { amount: Word; cancelBy?: Word; company?: Word; companyAddress?: Word; customerName: Word; manageUrl: string; paymentMethod?: Word; plan: Word; renewsOn: Word };
    secret: { cancelUrl?: string };
    window: true;
  };
  report: {
    key: { reportId: KeyPart; period: KeyPart; readerId: KeyPart };
    attachments: true;
  };
  report_test: {
    key: { reportId: KeyPart; testId: KeyPart };
    attachments: true;
  };
}

/** States in which a mail is still under way. */
export type OpenStatus =
  | 'pending'
  | 'enqueued'
  | 'processing'
  | 'retry';

/** States in which nothing is owed any more. */
export type SettledStatus =
  | 'sent'
  | 'failed'
  | 'suppressed'
  | 'expired'
  | 'canceled'
  | 'external'
  | 'shadowed';

/** States in which a person has to decide. */
export type AskingStatus =
  | 'dead_letter'
  | 'unknown';

/** What the provider said of a mail after it took it. */
export type Delivery =
  | 'scheduled'
  | 'sent'
  | 'delayed'
  | 'delivered'
  | 'failed'
  | 'suppressed'
  | 'bounced'
  | 'complained';

/** Why a mail is in its state: docs/states.md. */
export type Cause =
  | 'accepted'
  | 'account_suspended'
  | 'answer_unreadable'
  | 'answer_without_id'
  | 'application_error'
  | 'attachments_missing'
  | 'attachments_unreadable'
  | 'backfilled'
  | 'bad_request'
  | 'batch_stopped'
  | 'canceled_by_operator'
  | 'canceled_by_producer'
  | 'claimed'
  | 'claims_exhausted'
  | 'conflict_unknown'
  | 'copies_left_out'
  | 'deferred_by_server'
  | 'discarded'
  | 'disconnected'
  | 'domain_not_verified'
  | 'endpoint_wrong'
  | 'fallback_refused'
  | 'files_unavailable'
  | 'first_was_sent'
  | 'forbidden'
  | 'frozen_anew'
  | 'gateway_error'
  | 'header_invalid'
  | 'held'
  | 'internal_server_error'
  | 'invalid_access'
  | 'invalid_api_key'
  | 'invalid_attachment'
  | 'invalid_from_address'
  | 'invalid_idempotency_key'
  | 'invalid_parameter'
  | 'invalid_region'
  | 'invocation_full'
  | 'lease_too_short'
  | 'letter_empty'
  | 'letter_missing'
  | 'letter_too_large'
  | 'letter_unreadable'
  | 'look_up_found'
  | 'message_id_conflict'
  | 'missing_api_key'
  | 'missing_required_field'
  | 'not_carried'
  | 'outbox_id_unclaimed'
  | 'outside_hours'
  | 'paced'
  | 'partly_sent_again'
  | 'pause_lifted'
  | 'pause_ran_out'
  | 'paused'
  | 'payload_conflict'
  | 'payment_required'
  | 'proved_by_receipt'
  | 'provider_braked'
  | 'provider_day_quota'
  | 'provider_down'
  | 'provider_in_progress'
  | 'provider_missing'
  | 'provider_month_quota'
  | 'provider_rate_limited'
  | 'provider_scope_changed'
  | 'provider_window_closed'
  | 'public_url_missing'
  | 'published'
  | 'purged'
  | 'queue_exhausted'
  | 'readable_again'
  | 'recipient_left_out'
  | 'recipient_not_allowed'
  | 'recipient_suppressed'
  | 'recipient_unknown'
  | 'recorded'
  | 'refused_by_server'
  | 'released'
  | 'replaced_by_copy'
  | 'request_interrupted'
  | 'request_refused'
  | 'request_too_large'
  | 'restored'
  | 'restricted_api_key'
  | 'retried_by_operator'
  | 'seal_corrupt'
  | 'seal_missing'
  | 'security_error'
  | 'sender_changed'
  | 'sending_not_ready'
  | 'sent_again'
  | 'server_error'
  | 'service_unavailable'
  | 'shadow_mode'
  | 'status_unexpected'
  | 'subject_invalid'
  | 'suppressed_by_provider'
  | 'suppressed_recipient_unclear'
  | 'suspended_api_key'
  | 'tags_invalid'
  | 'template_data_incomplete'
  | 'template_data_invalid'
  | 'template_failed'
  | 'template_missing'
  | 'testing_recipient'
  | 'time_zone_unknown'
  | 'timed_out'
  | 'tls_failed'
  | 'tried_now'
  | 'unauthorized'
  | 'unprocessable'
  | 'unreachable'
  | 'unsubscribed'
  | 'validation_error'
  | 'verdict_disproved'
  | 'verdict_not_sent'
  | 'verdict_sent'
  | 'window_missed'
  | 'worker_busy';

/** Codes of refused requests: docs/errors.md. */
export type AnswerCode =
  | 'address_invalid'
  | 'already_sent_again'
  | 'backup_replaced'
  | 'being_sent'
  | 'body_gone'
  | 'body_too_large'
  | 'body_was_cut'
  | 'called_off'
  | 'check_unavailable'
  | 'confirmation_invalid'
  | 'created_at_invalid'
  | 'cursor_expired'
  | 'database_ambiguous'
  | 'database_busy'
  | 'database_constraint'
  | 'database_in_use'
  | 'database_refused'
  | 'database_row_shape'
  | 'database_statement_failed'
  | 'decided_otherwise'
  | 'door_closed'
  | 'entry_closed'
  | 'event_not_forwarded'
  | 'family_unknown'
  | 'files_unavailable'
  | 'form_expected'
  | 'form_invalid'
  | 'form_known_with_other_words'
  | 'hidden_field_filled'
  | 'ids_invalid'
  | 'intents_invalid'
  | 'json_expected'
  | 'json_invalid'
  | 'key_known_with_other_meaning'
  | 'letter_gone'
  | 'letter_unreadable'
  | 'message_id_conflict'
  | 'message_id_invalid'
  | 'method_not_allowed'
  | 'no_letterbox'
  | 'no_such_application'
  | 'no_such_day'
  | 'no_such_door'
  | 'no_such_entry'
  | 'no_such_intent'
  | 'no_such_invitation'
  | 'no_such_letter'
  | 'no_such_pause'
  | 'no_such_queue'
  | 'no_such_replay'
  | 'no_such_suppression'
  | 'not_allowed'
  | 'not_finished'
  | 'not_sendable'
  | 'not_unknown'
  | 'note_names_somebody'
  | 'note_required'
  | 'note_too_long'
  | 'nothing_missing'
  | 'order_invalid'
  | 'order_known'
  | 'origin_not_allowed'
  | 'person_not_shown'
  | 'proof_exists'
  | 'provider_not_reached'
  | 'query_invalid'
  | 'receipt_door_closed'
  | 'receipt_secret_invalid'
  | 'recipient_required'
  | 'recipient_suppressed'
  | 'redirect_not_allowed'
  | 'resend_closed'
  | 'resend_key_missing'
  | 'resend_pace_full'
  | 'resend_rule_missing'
  | 'resend_unreachable'
  | 'resend_would_send'
  | 'restore_incomplete'
  | 'schema_mismatch'
  | 'secret_for_other_recipient'
  | 'selection_invalid'
  | 'setting_invalid'
  | 'setting_missing'
  | 'setting_out_of_bounds'
  | 'settings_contradict'
  | 'signature_expired'
  | 'signature_invalid'
  | 'signature_malformed'
  | 'signature_missing'
  | 'still_not_understood'
  | 'suppression_changed'
  | 'token_required'
  | 'too_late'
  | 'too_many_for_address'
  | 'too_many_forms'
  | 'until_invalid'
  | 'upload_too_slow'
  | 'window_closed'
  | 'worker_busy';

/** Codes of refused fields: docs/errors.md. */
export type FieldCode =
  | 'address_at_missing'
  | 'address_at_repeated'
  | 'address_control_character'
  | 'address_domain_invalid'
  | 'address_domain_without_dot'
  | 'address_empty'
  | 'address_expected'
  | 'address_invisible_character'
  | 'address_local_character'
  | 'address_local_dots'
  | 'address_local_empty'
  | 'address_local_not_ascii'
  | 'address_local_quoted'
  | 'address_local_too_long'
  | 'address_malformed'
  | 'address_name_needs_quotes'
  | 'address_name_too_long'
  | 'address_several'
  | 'address_space'
  | 'address_too_long'
  | 'amount_ambiguous'
  | 'amount_invalid'
  | 'attachment_empty'
  | 'attachments_expected'
  | 'attachments_too_large'
  | 'attachments_unexpected'
  | 'base64_invalid'
  | 'business_at_required'
  | 'colleagues_expected'
  | 'content_empty'
  | 'content_id_invalid'
  | 'content_nul'
  | 'content_required'
  | 'content_type_invalid'
  | 'content_unexpected'
  | 'currency_invalid'
  | 'data_required'
  | 'data_unexpected'
  | 'decision_invalid'
  | 'delay_invalid'
  | 'duration_invalid'
  | 'duration_too_long'
  | 'family_not_allowed'
  | 'family_unknown'
  | 'field_twice'
  | 'field_unknown'
  | 'file_name_invalid'
  | 'file_path_invalid'
  | 'file_type_refused'
  | 'flag_expected'
  | 'header_control_character'
  | 'header_name_invalid'
  | 'header_not_taken'
  | 'header_reserved'
  | 'header_twice'
  | 'header_value_empty'
  | 'header_value_too_long'
  | 'headers_too_many'
  | 'id_invalid'
  | 'idempotency_key_invalid'
  | 'identity_required'
  | 'intents_expected'
  | 'json_invalid'
  | 'key_known_with_other_meaning'
  | 'key_not_declared'
  | 'key_part_expected'
  | 'key_part_invalid'
  | 'letter_too_large'
  | 'link_invalid'
  | 'locale_invalid'
  | 'message_too_long'
  | 'name_twice'
  | 'not_carried'
  | 'notices_expected'
  | 'number_inexact'
  | 'object_expected'
  | 'place_missing'
  | 'recipients_too_many'
  | 'replay_batch_invalid'
  | 'replay_intents_expected'
  | 'replay_mode_invalid'
  | 'required'
  | 'revision_invalid'
  | 'secret_in_data'
  | 'secret_invalid'
  | 'secret_name_invalid'
  | 'secret_needs_template'
  | 'secret_not_printed'
  | 'secrets_count'
  | 'send_id_invalid'
  | 'sender_not_allowed'
  | 'string_expected'
  | 'subject_invalid'
  | 'tag_invalid'
  | 'tag_reserved'
  | 'tag_too_long'
  | 'tags_too_many'
  | 'template_data_incomplete'
  | 'template_data_invalid'
  | 'text_control_character'
  | 'text_empty'
  | 'text_too_long'
  | 'text_with_link'
  | 'text_with_number'
  | 'time_invalid'
  | 'time_out_of_range'
  | 'time_without_offset'
  | 'time_zone_unknown'
  | 'too_deep'
  | 'too_many_values'
  | 'window_empty';

/** Failures of the service after which it is known that nothing was written. */
export const NOTHING_WRITTEN: readonly string[] = ['check_unavailable', 'database_busy', 'database_refused', 'event_not_forwarded', 'files_unavailable', 'provider_not_reached', 'schema_mismatch', 'setting_invalid', 'setting_missing', 'setting_out_of_bounds', 'settings_contradict', 'upload_too_slow', 'worker_busy'];
