-- Whether input of this kind still waits.
SELECT EXISTS (SELECT 1 FROM parking
  WHERE state = 'parked' AND (:source IS NULL OR source = :source) AND (:reason IS NULL OR reason = :reason)) AS more
