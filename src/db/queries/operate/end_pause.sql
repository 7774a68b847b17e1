-- Lifts the pauses of :scope (a family, a provider, or '*' for all mail) for an operator. Each expires now, and its
-- count of consecutive failures (`strikes`) is reset. A pause that is already lifted is not changed.
--
-- Clearing `probe_token` discards the result of a running test call to the provider, which may have begun before the
-- operator fixed the cause.
UPDATE pauses
SET until = :now, strikes = 0, probe_token = NULL
WHERE {is_lifted_with_scope} AND (until > :now OR strikes > 0 OR probe_token IS NOT NULL)
RETURNING scope
