-- Expression: the code of {why_not_owed} for any recipient of the mail `o`, or NULL if each is still owed it.
(SELECT max({why_not_owed}) FROM {its_people} WHERE NOT o.is_erased)
