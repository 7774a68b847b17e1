-- Records that an operator has accounted for the mails that the daily consistency check (reconciliation) found missing,
-- so that they raise no alarm. `recorded` counts the mails ever recorded, `counted` those that exist or were deleted on
-- purpose, and `accepted` the missing ones that are accounted for.
UPDATE reconciliations
SET accepted = recorded - counted
WHERE day = :day AND recorded - counted > coalesce(accepted, 0)
RETURNING accepted
