-- Records that an operator has accounted for the rows that were missing on a day.
UPDATE reconciliations
SET accepted = recorded - counted
WHERE day = :day AND recorded - counted > coalesce(accepted, 0)
RETURNING accepted
