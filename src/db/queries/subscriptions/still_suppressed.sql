-- Returns the reason of a suppression that still blocks the family, or all families ('*'), after a recipient has
-- resubscribed.
SELECT s.reason
FROM {subscriber} w
CROSS JOIN suppressions s ON s.recipient_hash = w.recipient_hash AND s.family IN ('*', w.family)
WHERE {suppression_in_force}
LIMIT 1
