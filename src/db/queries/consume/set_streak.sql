-- Stores a provider's unexplained refusals. If two claims write at once, the pause begins a few refusals later.
INSERT INTO outbox_streaks (provider, since, recipients) VALUES (:provider, :since, :recipients)
ON CONFLICT (provider) DO UPDATE SET since = excluded.since, recipients = excluded.recipients
