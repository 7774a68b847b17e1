-- Stores a provider's unexplained refusals. If two claims write at once, the pause begins a few refusals later.
INSERT INTO outbox_streaks (provider, since, mails, recipients) VALUES (:provider, :since, :mails, :recipients)
ON CONFLICT (provider) DO UPDATE SET since = excluded.since, mails = excluded.mails, recipients = excluded.recipients
