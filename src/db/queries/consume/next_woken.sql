-- Reads one of the mails that are woken and still wait for a consumer.
{woken_mails}
LIMIT 1
