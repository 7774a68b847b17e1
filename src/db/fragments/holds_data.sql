-- Condition: the database is not empty. It has a mail, a letterbox row, a suppression, a form or an unsubscribe link.
(
  EXISTS (SELECT 1 FROM outbox)
  OR EXISTS (SELECT 1 FROM letterbox)
  OR EXISTS (SELECT 1 FROM suppressions)
  OR EXISTS (SELECT 1 FROM form_submissions)
  OR EXISTS (SELECT 1 FROM outbox_links)
)
