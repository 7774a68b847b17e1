-- All pauses. One that has run out stands there until a mail has proved that it is over.
SELECT scope, reason, until, probe_token IS NOT NULL AS probing FROM pauses
