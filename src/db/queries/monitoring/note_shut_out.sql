-- Notes that a table's mark has shut :app out, unless that was noted since :noted_since; see sweeps.sql. It begins anew
-- if the last time was before :ended_before.
INSERT INTO tallies (name, family, value, request) VALUES ('shut_out', :app, :now, :now)
ON CONFLICT (name, family) DO UPDATE SET value = :now, request = iif(value < :ended_before, :now, request)
WHERE value < :noted_since
