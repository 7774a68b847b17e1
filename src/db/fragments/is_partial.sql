-- Condition: a pause holds only bulk mail and retries, as `Pause::is_partial` says.
(reason IN ('refusal_unexplained', 'testing_recipient', 'provider_refuses'))
