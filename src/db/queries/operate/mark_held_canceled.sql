-- Runs with cancel.sql, and keeps the mails that it cannot cancel from being sent later. For example, a mail that has
-- already failed stays `failed`, but no operator may retry it once the app has canceled it.
--
-- - {mail_and_resends} defines the table `mail`: the mail :id, and the mails that operators sent in its place.
-- - {mark_canceled} is the UPDATE that stores the time of the cancellation (`called_off_at`) on those that an operator
--   could retry and, with :also_claimed, on those that a Worker is sending outside a batch.
WITH {mail_and_resends} {mark_canceled}
