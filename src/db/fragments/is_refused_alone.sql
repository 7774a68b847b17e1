-- Condition on a row `o` of `outbox`: the provider works, but has put off this mail. Either the server blamed its
-- recipient, or the refusal counted as an attempt, which it does only if other mail was accepted meanwhile.
(CASE {last_error} WHEN 'deferred_by_server' THEN 1 WHEN 'refusal_unexplained' THEN o.attempt_count > 0 ELSE 0 END)
