-- Deletes samples that are too old for the dashboard's chart.
DELETE FROM samples WHERE at < :before
