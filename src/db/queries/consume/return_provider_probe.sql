-- Gives back a probe that made no call, so that the next mail may probe. A pause that has changed since stays.
UPDATE pauses SET until = :now WHERE scope = :scope AND until = :probe_ends RETURNING 0 AS is_new
