-- Cancels the waiting mails that give way to a kept one. They would be second mails.
WITH {returning_keys} {cancel}
