-- Gives back a probe that has proved nothing, so that the next mail may probe. A pause that has changed since stays.
UPDATE pauses SET until = :ran_out_at WHERE scope = :scope AND until = :probe_ends RETURNING 0 AS is_new
