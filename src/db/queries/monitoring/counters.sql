-- What is counted of each family since the beginning.
SELECT name, family, value FROM tallies ORDER BY name, family LIMIT :rows_max
