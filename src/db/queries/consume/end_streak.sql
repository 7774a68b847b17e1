-- The provider has accepted a mail, so its unexplained refusals were about their own mails.
DELETE FROM outbox_streaks WHERE provider = :provider
