-- The providers that have accepted nothing since an unexplained refusal.
SELECT provider, since, mails, recipients FROM outbox_streaks
