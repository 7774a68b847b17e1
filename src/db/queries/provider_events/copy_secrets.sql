-- Records that the mail which is sent again carries the same facts' secrets as the original.
INSERT INTO letter_secrets (fact, outbox_id) SELECT fact, :new_id FROM letter_secrets WHERE outbox_id = :id
