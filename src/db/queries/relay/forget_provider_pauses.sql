-- Removes the pauses of providers that were lifted, or that no mail has probed for a long time. Urgent mails do not
-- probe, so they would otherwise never return.
DELETE FROM pauses WHERE scope LIKE 'provider:%' AND (strikes = 0 OR until <= :ended_by)
