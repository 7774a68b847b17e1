-- "These facts' secret stands in the letters of the row, too." For the row that a person wants sent once more.
INSERT INTO letter_secrets (fact, outbox_id) SELECT fact, :new_id FROM letter_secrets WHERE outbox_id = :id
