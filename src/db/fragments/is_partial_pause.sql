-- Condition on a row of `pauses`: the pause is partial, which means that it holds only bulk mail and retries. In Rust
-- this is `Pause::is_partial`.
(reason IN ('refusal_unexplained', 'testing_recipient', 'provider_refuses'))
