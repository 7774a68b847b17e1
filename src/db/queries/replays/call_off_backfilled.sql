-- Keeps operators from bringing back the mails that another system has sent.
WITH RECURSIVE {known_mails}
{call_off}
