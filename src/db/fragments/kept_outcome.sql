-- The columns beside `status`, `cause` and the provider that say what has become of a mail that a restore keeps.
provider_message_id, first_copy_provider, attempt_count, doubts, fault, left_out, first_id,
delivery, delivery_at, delivery_rank, delivery_detail, settled_at, resolved_at, called_off_at, updated_at
