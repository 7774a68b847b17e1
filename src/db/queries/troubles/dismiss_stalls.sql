-- Ends the stalls of the alarm :code on an operator's word. The next tick ends the alarm, and posts that.
UPDATE outbox_stalls SET ended_at = :now, ending = 'dismissed' WHERE code = :code AND ended_at IS NULL
