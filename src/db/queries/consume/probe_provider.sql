-- Keeps other mails from a provider whose pause has run out, until the answer to this probe is overdue.
UPDATE pauses SET until = :probe_ends WHERE scope = :scope AND until <= :now
