-- Cancels the waiting mails that are about to lose their keys. They would be second mails, which no app could cancel.
WITH {returning_keys} {cancel}
