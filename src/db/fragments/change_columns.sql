-- The columns of `outbox_key_changes` beside its key.
other_keys, committed_at, committed_seq, unordered_until, request_hash, is_open, mail_id, left_id, ended_ids
