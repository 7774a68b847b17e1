-- Expression: the scope of the provider of the column `family`. :providers has each family's, and under '*' the usual.
coalesce(:providers ->> family, :providers ->> '$."*"')
