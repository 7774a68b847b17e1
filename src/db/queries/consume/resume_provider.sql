-- Ends the pause of a provider that has answered as a working one does.
DELETE FROM pauses WHERE scope = :scope RETURNING 1 AS is_new
