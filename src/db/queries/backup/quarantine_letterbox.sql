-- After restoring an outdated backup, quarantines the waiting rows of the letterbox (the table into which apps write
-- mail requests), because they may have been sent since. Rows with an unknown family (kind of mail) are still waiting
-- too.
UPDATE letterbox SET refused = 'restored', closed_at = :now WHERE closed_at IS NULL OR refused = 'family_unknown'
