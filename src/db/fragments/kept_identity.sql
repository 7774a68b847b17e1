-- The columns of a mail that a restore keeps in order to recognise its request. None holds personal data.
id, created_at, family, template, revision, resend, fingerprint, fingerprint_version, fingerprint_secret_id,
recipient_hash, domain_hash, letter_bytes, priority, bulk, app, app_tokens, via_emails, not_before, not_after,
committed_at, committed_seq, timing_hash, copy_for, hidden_from
