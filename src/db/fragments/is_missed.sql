-- Condition: somebody may still miss the mail `o`, which has not reached all its recipients. The copy of a mail to
-- several people may be for only one of them, so such a mail stays listed.
CASE coalesce({why_not_owed}, '')
  WHEN '' THEN true
  WHEN 'already_sent_again' THEN EXISTS (SELECT 1 FROM outbox_recipients WHERE outbox_id = o.id)
  ELSE false
END
