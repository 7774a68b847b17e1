-- Condition: the database has a mail, a letter, a suppression or a form.
(EXISTS (SELECT 1 FROM outbox) OR EXISTS (SELECT 1 FROM letterbox) OR EXISTS (SELECT 1 FROM suppressions)
  OR EXISTS (SELECT 1 FROM form_submissions))
