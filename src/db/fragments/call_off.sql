-- Assignments that mark a mail as called off. Clocks differ, so only the claim tells which Worker has not seen that.
called_off_at = :now, called_off_claim = iif(called_off_at IS NULL, claim_token, called_off_claim)
