-- Only where nobody has taken slots behind them since.
UPDATE pace SET next_free_at = :used_until WHERE name = :provider AND next_free_at = :taken_until
