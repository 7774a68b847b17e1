-- Cancels the mails that a higher revision replaces.
WITH RECURSIVE {replaced_mails}
{cancel}
