-- If pause_bouncing, which runs just before, has paused a family, an alarm about earlier pauses is reported again.
UPDATE alarms SET told_at = NULL WHERE code = 'sending_paused' AND changes() > 0
