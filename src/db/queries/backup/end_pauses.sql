-- Removes the pauses that a restore has put on families, when an operator runs `lift-pause '*'`.
DELETE FROM pauses WHERE scope IN {restore_pauses}
