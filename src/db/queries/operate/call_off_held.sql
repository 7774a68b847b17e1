-- Marks a mail and its resends if they cannot be canceled and might still go out.
WITH {mail_and_resends}
{call_off}
