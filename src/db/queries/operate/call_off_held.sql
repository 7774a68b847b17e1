-- Marks a mail and its resends if a Worker may be sending them.
WITH RECURSIVE {mail_and_resends}
{call_off}
