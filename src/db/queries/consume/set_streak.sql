-- Stores a provider's streak. A streak is a run of refusals for which a provider gave no cause; a long streak pauses
-- sending. If two consumers write at once, one overwrites the other, and the pause merely begins a few refusals later.
--
-- :since is the time of the first refusal, :mails the number of refused mails, and :recipients the hashes of their
-- first few addresses.
INSERT INTO outbox_streaks (provider, since, mails, recipients)
VALUES (:provider, :since, :mails, :recipients)
ON CONFLICT (provider) DO UPDATE
SET since = excluded.since, mails = excluded.mails, recipients = excluded.recipients
