-- Lifts the pauses for faults of the account (:reasons) that were met with other credentials than this Worker has, as
-- an operator would after such a deployment (operate/end_pause.sql).
UPDATE pauses
SET until = :now, strikes = 0, probe_token = NULL
WHERE credentials_hash <> :credentials_hash AND strikes > 0 AND set_by = 'system'
  AND reason IN (SELECT value FROM json_each(:reasons))
  -- An operator's shorter pause holds the mails only through this one.
  AND NOT EXISTS (SELECT 1 FROM pauses_behind behind WHERE behind.scope = pauses.scope AND behind.until > :now)
