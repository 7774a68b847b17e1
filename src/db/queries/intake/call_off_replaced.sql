-- Marks the mails that a newly recorded higher revision replaces, if cancel_replaced.sql could not cancel them and they
-- might still be sent.
WITH RECURSIVE {replaced_mails} {mark_canceled}
