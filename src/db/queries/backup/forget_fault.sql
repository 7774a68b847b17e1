-- Forgets a fault that paused everything when the backup was taken. If it lasts, the next mail shows that.
DELETE FROM pauses WHERE scope = '*' AND set_by = 'system'
