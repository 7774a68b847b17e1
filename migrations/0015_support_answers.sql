-- What support searches and reads. It only adds, so a Worker of schema 7 goes on working.

-- Personal data: the recipients and the subject as a search compares them. It stands here and not beside the letter, whose
-- length would make a search slow. A mail without it gets it from the first search that comes by.
ALTER TABLE outbox ADD COLUMN search_text TEXT;

-- Pruning removes it in the same write, except in an earlier Worker.
CREATE TRIGGER outbox_search_text_ends AFTER UPDATE OF pruned_at, letter_gone ON outbox
WHEN NEW.search_text IS NOT NULL AND (NEW.pruned_at IS NOT NULL OR NEW.letter_gone = 1)
BEGIN
  UPDATE outbox SET search_text = NULL WHERE seq = NEW.seq;
END;

-- Personal data: what the provider or the mail server said when it did not take the mail, or not for everybody.
ALTER TABLE attempts ADD COLUMN reply TEXT;

CREATE TRIGGER outbox_replies_go_with_the_letter AFTER DELETE ON letters BEGIN
  UPDATE attempts SET reply = NULL WHERE outbox_id = OLD.outbox_id AND reply IS NOT NULL;
END;
