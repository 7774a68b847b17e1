-- Reads every provider's current streak, when a Worker picks up mails to send. A streak is a run of refusals for which
-- the provider gave no cause; a long streak pauses sending. Each row has the time of the first refusal, the number of
-- refused mails, and the hashes of their first few addresses.
SELECT provider, since, mails, recipients FROM outbox_streaks
