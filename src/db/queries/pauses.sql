-- All pauses. An expired pause stays until a probe has proved that its fault is gone.
SELECT scope, reason, until, probe_token IS NOT NULL AS probing FROM pauses
