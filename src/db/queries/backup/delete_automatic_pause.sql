-- After a restore, removes an automatic pause of all mail that the backup contained. Its cause, such as a provider's
-- outage, is probably over; if not, sending pauses again by itself.
DELETE FROM pauses WHERE scope = '*' AND set_by = 'system'
