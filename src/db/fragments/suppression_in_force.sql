-- Condition on a row of `suppressions`: it is in force at :now. In Rust this is `Suppression::is_in_force`.
(lifted_at IS NULL AND (until IS NULL OR until > :now))
