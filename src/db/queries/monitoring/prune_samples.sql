-- Deletes samples that are too old to be shown. A sample is one point of the dashboard's chart, and covers ten minutes.
DELETE FROM samples WHERE at < :before
