-- Returns the file store keys in :keys that no attachment refers to, so that their objects can be deleted.
SELECT j.value
FROM json_each(:keys) j
WHERE NOT EXISTS (SELECT 1 FROM attachments a WHERE a.object = j.value)
