-- Condition on a row of `pauses`: an operator's lift of :scope is for it. Besides that scope's own pause, these are the
-- pauses for a provider's fault: all of them for '*', and for a provider those of its :families.
(
  pauses.scope = :scope
  OR (
    pauses.set_by = 'system' AND pauses.reason NOT IN {rate_reasons}
    AND (:scope = '*' OR pauses.scope IN (SELECT value FROM json_each(:families)))
  )
)
