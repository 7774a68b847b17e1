-- Stores the facts by which troubles are judged, so that no rule has to infer them from a history or from another alarm.

-- When the mail was first put off against everybody's will. consume/change.sql keeps it.
ALTER TABLE outbox ADD COLUMN failing_since INTEGER;

-- When such a mail was first refused.
ALTER TABLE outbox_refused_mails ADD COLUMN first_at INTEGER;

-- The last reason that needed a person, if an error or a rate limit has taken its place since.
ALTER TABLE pauses ADD COLUMN earlier_reason TEXT;

-- A JSON object with the time of the last accepted mail of each family and app, as of `judged_at`.
ALTER TABLE relay_health ADD COLUMN last_sent TEXT;

-- Whether the stall began within an hour after the last one of its subject had ended.
ALTER TABLE outbox_stalls ADD COLUMN has_returned INTEGER NOT NULL DEFAULT 0;

-- A JSON list of the mail that the alarm has reported as stopped, and for which time. `Stop` describes an item.
ALTER TABLE alarms ADD COLUMN stops TEXT;
ALTER TABLE outbox_ended_alarms ADD COLUMN stops TEXT;

-- An outage or a pause that has been posted goes on standing for the mails that were lost in it.
UPDATE alarms SET stops = json_array(json_array('*', '', 'stall', coalesce(began_at, since), NULL))
WHERE code IN ('provider_fails', 'sending_paused');
UPDATE outbox_ended_alarms SET stops = json_array(json_array('*', '', 'stall', since, until))
WHERE code IN ('provider_fails', 'sending_paused');
