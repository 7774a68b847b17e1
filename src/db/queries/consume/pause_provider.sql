-- Pauses a provider, or renews its pause. The length grows with the age of the outage, so a repetition, or the same
-- failure at another Worker, adds nothing.
INSERT INTO pauses (scope, reason, until, strikes, created_at) VALUES (:scope, :reason, :now + :base_ms, 1, :now)
ON CONFLICT (scope) DO UPDATE SET reason = :reason, strikes = 1, created_at = iif(strikes = 0, :now, created_at),
  until = :now + max(:base_ms, iif(strikes = 0, 0, min((:now - created_at) / :age_share, :cap_ms)))
RETURNING created_at = :now AS is_new
