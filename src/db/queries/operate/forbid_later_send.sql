-- Part of canceling the mail :id. Some mails cannot change to `canceled`, yet might still be sent later. This marks
-- them with the time of the cancellation (`called_off_at`), which forbids that:
--
-- - A mail that has failed, or that operators canceled in bulk. Without the mark, an operator could retry it.
-- - With :also_claimed, a mail that a Worker is sending right now, unless it shares a batch request with others. If
--   that Worker does not send it, the next one sees the mark and cancels it.
--
-- The statement consists of two shared fragments. {mail_and_resends} lists the mail :id and those that operators sent
-- in its place. {forbid_later_send} is the UPDATE that sets the mark.
WITH {mail_and_resends} {forbid_later_send}
