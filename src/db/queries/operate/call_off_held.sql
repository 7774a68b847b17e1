-- Its worker may be sending it. If it does not, the next claim ends the row.
WITH RECURSIVE {mail_and_resends}
{call_off}
