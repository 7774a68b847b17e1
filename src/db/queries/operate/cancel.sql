-- Cancels the mail :id at the request of an app or an operator.
--
-- - {mail_and_resends} defines the table `mail`: the mail :id, and the mails that operators sent in its place.
-- - {cancel} is the UPDATE that cancels the unsent mails in `mail`. One that the provider may have accepted becomes
--   `unknown` instead, for an operator to resolve. It skips a mail that is being sent, or whose batch may have been
--   accepted.
WITH {mail_and_resends} {cancel}
