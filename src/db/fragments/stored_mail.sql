-- The columns that Rust (`StoredMail`) needs to display the mail `o`, apart from its content. `left_out` lists, by
-- position, the recipients who do not get it, such as those whom the provider refused.
o.id, o.family, o.template, o.template_version, o.revision, o.left_out, {hidden_from} AS hidden_from
