-- Ends a provider's streak once it has accepted a mail, which shows that the provider works. A streak is a run of
-- refusals for which a provider gave no cause; a long streak pauses sending.
DELETE FROM outbox_streaks WHERE provider = :provider
