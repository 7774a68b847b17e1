-- Condition: a purge (an operator's cancellation of many mails) can cancel the mail `o`, and the mail passes the
-- operator's filters by time and app.
(
  -- {is_purgeable} is true if the mail is unsent, is not being sent, and cannot have been accepted.
  {is_purgeable}
  AND created_at <= :recorded_until
  AND created_at >= :recorded_from
  -- {is_of_app} applies the filter by app, if there is one.
  AND {is_of_app}
)
