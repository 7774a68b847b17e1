-- Expression: the scope of the provider of the column `family`. :providers has it under the family, or under 'USUAL'.
coalesce(:providers ->> family, :providers ->> 'USUAL')
