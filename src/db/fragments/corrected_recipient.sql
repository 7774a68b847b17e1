-- Expression: the address hash of the original's recipient for whom the mail `copy` stands, if it is a copy to one
-- address, which may be a corrected one. Otherwise it is NULL.
(SELECT recipient_hash FROM outbox_people WHERE id = copy.copy_of AND person = copy.copy_for)
