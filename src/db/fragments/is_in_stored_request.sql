-- Condition: a stored provider request still contains the recipients and the text of the mail `o`. A mail that has been
-- erased from a batch request is an empty object there.
EXISTS (
  SELECT 1
  FROM provider_requests stored
  WHERE stored.id = o.request_id
    AND iif(json_valid(stored.body), stored.body -> o.request_position IS NOT json_object(), 1)
)
