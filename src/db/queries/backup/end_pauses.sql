-- Removes the pauses of a restore.
DELETE FROM pauses WHERE scope IN {restore_pauses}
