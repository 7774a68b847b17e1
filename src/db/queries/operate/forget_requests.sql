-- Marks the letters of this person's resolved mails as gone. A frozen request is deleted with the last of its letters.
UPDATE outbox
SET letter_gone = 1
WHERE resolved_at IS NOT NULL AND letter_gone = 0
  AND id IN {mails_to_forget}
