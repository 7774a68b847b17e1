-- Pauses everything until an operator lifts the pause.
INSERT OR REPLACE INTO pauses (scope, reason, until, strikes, set_by, created_at)
VALUES ('*', 'restored', :until, 1, 'operator', :now)
