-- Condition on a row of `pauses`, each of which suspends sending: a new provider fault, with the code :reason, is of
-- the same sort as the one that caused this pause. An operator's pause is never continued.
set_by = 'system'
-- Both stop only bulk mail and retries, or both stop all mail.
AND {is_partial_pause} = :new_is_partial
-- Both are transient, or neither is.
AND (reason IN (SELECT value FROM json_each(:transient_reasons)))
  = (:reason IN (SELECT value FROM json_each(:transient_reasons)))
-- After a lift, an error begins a new outage. The age of the old one would make its tests rare.
AND (strikes > 0 OR reason NOT IN (SELECT value FROM json_each(:transient_reasons)))
