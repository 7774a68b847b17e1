-- Records the cancellation of the mail :id and its resends where cancel.sql could not cancel them and they might still
-- be sent.
WITH {mail_and_resends} {mark_canceled}
