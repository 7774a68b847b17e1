-- Records that ALARM_URL has accepted the post about an alarm's end.
UPDATE outbox_ended_alarms SET is_to_be_posted = 0 WHERE until = :until AND code = :code
