-- Removes the pauses that a restore has put on families (kinds of mail), when an operator runs `lift-pause '*'`.
--
-- {restore_pauses} lists the families that a restore paused. It is empty if all mail ('*') was paused later, because
-- the operator then means that pause.
DELETE FROM pauses WHERE scope IN {restore_pauses}
