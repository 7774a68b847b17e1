-- The columns from which Rust derives the type of the event `e` for an app. `word` is the first of these that is set:
--
-- - `news`: the type of a provider event or unsubscription, such as 'bounced'.
-- - `id_status`: if an operator has sent the mail again, the new combined state of the original and its copies.
-- - `to_status`: the mail's own new state.
coalesce(e.news, nullif(e.id_status, ''), e.to_status) AS word,
e.news IS NOT NULL AS is_provider_event
