-- Reads every provider's current streak, as part of a claim. A streak is a run of refusals for which a provider gave no
-- cause; a long streak pauses sending.
SELECT provider, since, mails, recipients FROM outbox_streaks
