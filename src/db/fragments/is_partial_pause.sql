-- Condition on a row of `pauses`, each of which suspends sending: the pause is partial, so it stops only bulk mail and
-- retries. That is the case for these reasons, which all stand for refusals by a provider. In Rust this is
-- `Pause::is_partial`.
(reason IN ('refusal_unexplained', 'testing_recipient', 'provider_refuses'))
