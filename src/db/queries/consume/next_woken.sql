-- Chooses the woken mail whose queue message will bring a consumer for all of them: the one that has had fewest turns.
{woken_mails}
ORDER BY claim_count
LIMIT 1
