-- Those of these keys in the file store that no attachment names.
SELECT j.value FROM json_each(:keys) j WHERE NOT EXISTS (SELECT 1 FROM attachments a WHERE a.object = j.value)
