-- Keeps an outdated mail from being sent later, after an app has submitted a correction. For example, an app submits
-- revision 1 of a mail with the key `order-7`, and corrects it with revision 2. If a Worker is just sending revision 1,
-- or it has failed, cancel_replaced.sql cannot cancel it. This statement runs next and covers those cases.
--
-- - {replaced_mails} defines the table `mail`: the lower revisions, and any mails that operators sent in their place.
-- - {forbid_later_send} is the UPDATE that notes a cancellation on those mails, without changing their state. The note
--   blocks any later retry.
WITH RECURSIVE {replaced_mails} {forbid_later_send}
