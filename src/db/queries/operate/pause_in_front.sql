-- Removes waiting pauses that have expired, or that have the same reason as the pause in force.
DELETE FROM pauses_behind
WHERE scope = :scope AND (until <= :now OR reason = (SELECT reason FROM pauses WHERE scope = :scope AND until > :now))
