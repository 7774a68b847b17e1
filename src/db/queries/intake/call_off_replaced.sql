-- Marks the mails that a higher revision replaces and that a Worker may be sending.
WITH RECURSIVE {replaced_mails}
{call_off}
