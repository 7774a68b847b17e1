-- Gives unused slots back to the pace, unless somebody has taken later ones since.
UPDATE pace SET next_free_at = :used_until WHERE name = :provider AND next_free_at = :taken_until
