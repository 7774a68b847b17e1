-- Expression: the scope of the `Subject` for the domain to which the mail `o` goes. :domains has the names of some, by
-- the start of their hashes.
('domain:' || coalesce(:domains ->> ('$.' || substr(o.domain_hash, 1, 12)), o.domain_hash, o.recipient_hash))
