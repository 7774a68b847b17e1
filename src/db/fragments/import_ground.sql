-- Expression: the entry that an import adds to a suppression's `grounds`, so that it can be undone. Under the key
-- :ground, it has the values that the row would have if this import were its only source: the reason, the end
-- (`listed.value`), and the time from which requested mail is exempt, which is 0 for always and NULL for never.
json_object(CAST(:ground AS TEXT), json_array(:reason, listed.value, iif(:exempts_requested, 0, NULL)))
