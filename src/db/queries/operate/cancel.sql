-- Cancels a mail and its resends.
WITH RECURSIVE {mail_and_resends}
{cancel}
