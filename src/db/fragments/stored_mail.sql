-- The columns that Rust (`StoredMail`) needs to display the mail `o`, apart from its content. `left_out` lists the
-- positions of excluded recipients.
o.id, o.family, o.template, o.template_version, o.revision, o.left_out
