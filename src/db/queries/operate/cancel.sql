-- Cancels a mail and its resends.
WITH {mail_and_resends}
{cancel}
