-- As operate/call_off_held, for the mails that a higher revision replaces: a Worker may be sending one. If it does
-- not, the next claim ends the row.
WITH RECURSIVE {replaced_mails}
{call_off}
