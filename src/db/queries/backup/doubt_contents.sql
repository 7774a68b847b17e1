-- Sets the waiting letters of the letterbox aside for an operator: they may have been sent since the backup.
UPDATE letterbox SET refused = 'restored', closed_at = :now WHERE closed_at IS NULL OR refused = 'family_unknown'
