-- The columns from which a mail `o` is shown, beside its `letter`.
o.id, o.family, o.template, o.template_version, o.revision, o.left_out
