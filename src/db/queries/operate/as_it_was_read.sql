-- Guard: refuses to send a mail again whose state has changed since it was read, as by the retry of a dead letter.
INSERT INTO guards (broken) SELECT 'changed' FROM outbox WHERE id = :id AND status <> :status
