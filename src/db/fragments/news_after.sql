-- Expression: the mails that were accepted up to this time have been noted. The two minutes before the last judgement
-- are looked at again, since a write may arrive late. The first judgement looks back a week.
coalesce((SELECT judged_at - 120000 FROM relay_health WHERE id = 1 AND last_sent IS NOT NULL), :now - 604800000)
