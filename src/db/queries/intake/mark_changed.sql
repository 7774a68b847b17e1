-- Keeps the mails that cancel_changed.sql could not cancel from being tried again.
WITH RECURSIVE {changed_mails} {forbid_later_send}
