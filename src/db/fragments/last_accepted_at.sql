-- Expression: when a provider last accepted any mail, or 0.
coalesce((SELECT max(settled_at) FROM outbox INDEXED BY outbox_sent WHERE status = 'sent'), 0)
