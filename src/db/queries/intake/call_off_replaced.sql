-- Marks the mails that a higher revision replaces, if they cannot be canceled and might still go out.
WITH RECURSIVE {replaced_mails}
{call_off}
