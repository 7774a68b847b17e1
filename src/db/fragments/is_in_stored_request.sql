-- Condition: the request body that was stored for sending the mail `o` to the provider still contains the mail's
-- recipients and text. A batch request is a JSON array, in which an erased mail is an empty object. A body that is not
-- JSON is assumed to contain the mail.
EXISTS (
  SELECT 1
  FROM provider_requests stored
  WHERE stored.id = o.request_id
    AND iif(json_valid(stored.body), stored.body -> o.request_position IS NOT json_object(), 1)
)
