-- Discards the entries that discard_lines has logged. Nothing changes in between, so both select the same ones.
UPDATE parking
SET state = 'discarded', closed_at = :now, body = ''
WHERE hash IN (SELECT hash FROM parking
  WHERE state = 'parked' AND (:source IS NULL OR source = :source) AND (:reason IS NULL OR reason = :reason)
  ORDER BY first_seen_at, hash LIMIT :rows_max)
RETURNING hash
