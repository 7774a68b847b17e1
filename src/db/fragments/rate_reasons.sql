-- The reasons with which the setting `pause_on_bounces` pauses a family, as a list for IN.
('bounces_high', 'complaints_high')
