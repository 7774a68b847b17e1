-- Runs with cancel.sql, and keeps the mails that it cannot cancel from being sent later. For example, a mail that has
-- already failed stays `failed`, but no operator may retry it once the app has canceled it.
--
-- - {mail_and_resends} defines the table `mail`: the mail :id, and the mails that operators sent in its place.
-- - {forbid_later_send} is an UPDATE that stores the time of the cancellation (`called_off_at`). It marks the mails
--   that an operator could retry. With :also_claimed, it also marks those that a Worker is sending, except in a batch.
WITH {mail_and_resends} {forbid_later_send}
