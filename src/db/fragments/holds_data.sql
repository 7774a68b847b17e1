-- Condition: the database is not empty. It has a mail, a request for a mail that an app wrote directly (`letterbox`), a
-- blocked address, a submitted form or an unsubscribe link.
(
  EXISTS (SELECT 1 FROM outbox)
  OR EXISTS (SELECT 1 FROM letterbox)
  OR EXISTS (SELECT 1 FROM suppressions)
  OR EXISTS (SELECT 1 FROM form_submissions)
  OR EXISTS (SELECT 1 FROM outbox_links)
)
