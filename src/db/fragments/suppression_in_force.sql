-- Condition on a row of `suppressions`: it is in force at :now. `next_step` asks the same of the rows that it has read.
(lifted_at IS NULL AND (until IS NULL OR until > :now))
