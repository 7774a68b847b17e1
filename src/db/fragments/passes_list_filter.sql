-- Condition: the mail `o` passes the filters that the lists of `GET /v1/mails` share. NULL matches every mail.
(:family IS NULL OR family = :family) AND (:bounce_type IS NULL OR {bounce_type} = :bounce_type)
