-- Condition: the mail `o` could be the one to which :provider gave :message_id. It helps to find the mail that an
-- event, such as a bounce, is about. It is used only for mails that were sent again after an attempt without a clear
-- result, and so may have several message ids.
--
-- An attempt produces at most one id. So the attempts that could have produced this id must outnumber the other ids
-- that they have to account for.
--
-- Example: one attempt timed out, so we never learned its id, and it could be this one (1 > 0). If an earlier event has
-- named a different id for the mail, that explains the attempt, and the condition fails (1 > 1).
(
  -- The attempts at this provider that have no clear result, or that returned this very id.
  SELECT count(*)
  FROM attempts a
  WHERE a.outbox_id = o.id
    -- An attempt that is stored without a provider counts for the one that the mail first went to.
    AND coalesce(a.provider, o.first_copy_provider) = :provider
    AND (coalesce(a.outcome, 'ambiguous') = 'ambiguous' OR a.provider_message_id = :message_id)
) > (
  -- The mail's other ids that stored events (`receipts`) name, and that no attempt returned.
  SELECT count(DISTINCT r.message_id)
  FROM receipts r
  WHERE r.outbox_id = o.id
    AND r.provider = :provider
    AND r.message_id <> :message_id
    AND NOT EXISTS (SELECT 1 FROM attempts WHERE outbox_id = o.id AND provider_message_id = r.message_id)
)
