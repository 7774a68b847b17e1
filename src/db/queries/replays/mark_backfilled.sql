-- Runs during a backfill, in which an app lists mails that another system has already sent. If our own mail for one of
-- them has failed or was canceled in bulk, an operator could still retry it, and the recipient would get it twice. This
-- statement prevents that retry.
--
-- - {known_mails} defines the table `mail`: our mails with the same deduplication keys as the listed ones, and any
--   mails that operators sent in their place.
-- - {forbid_later_send} is the UPDATE that notes a cancellation on those mails, without changing their state. The note
--   blocks any later retry.
WITH RECURSIVE {known_mails} {forbid_later_send}
