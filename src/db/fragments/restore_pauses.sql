-- Subquery: the families that a restore has paused, and that resume when an operator lifts the pause of all mail ('*').
-- It is empty if all mail was paused after the restore, because the operator then means that later pause.
--
-- `strikes` counts a pause's consecutive failures, and is 0 once an operator has lifted the pause.
(
  SELECT scope
  FROM pauses
  WHERE reason = 'restored'
    AND scope <> '*'
    AND strikes > 0
    AND created_at >= coalesce((SELECT created_at FROM pauses WHERE scope = '*' AND strikes > 0), 0)
)
