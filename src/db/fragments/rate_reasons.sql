-- The reasons of the pauses that `pause_on_bounces` begins.
('bounces_high', 'complaints_high')
