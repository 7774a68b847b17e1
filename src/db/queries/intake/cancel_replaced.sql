-- Cancels outdated mails, in the transaction that stores an app's new mails. For example, an app submits revision 1 of
-- a mail with the key `order-7`, and corrects it with revision 2. If revision 1 is still waiting, it is canceled,
-- whichever of the two arrived first.
--
-- - {replaced_mails} defines the table `mail`: the lower revisions, and any mails that operators sent in their place.
-- - {cancel} is the UPDATE that cancels those of them that are unsent and that no Worker is sending.
WITH RECURSIVE {replaced_mails} {cancel}
