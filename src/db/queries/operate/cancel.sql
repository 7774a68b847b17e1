-- Cancels the mail :id, and the mails that operators sent in its place, for an app or an operator.
WITH {mail_and_resends} {cancel}
