-- The one word for what became of the mail `o`: one of `mail::status::STATES`.
CASE WHEN o.relay_at IS NOT NULL THEN 'waiting' WHEN o.delivery <> 'scheduled' THEN o.delivery ELSE o.status END
