-- The columns of `outbox_recipients` that say what has become of a mail for that person.
delivery, delivery_at, delivery_detail, fault, cause, unclear
