-- Lists when a mail of each family and app was last accepted.
SELECT substr(key, 1, instr(key, ' ') - 1) AS family, substr(key, instr(key, ' ') + 1) AS app, value AS at
FROM json_each({last_sent})
