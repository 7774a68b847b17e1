-- Stores or updates the sales lead from a new demo request. For other forms, :is_lead is 0 and nothing is written. A
-- field that the form leaves out keeps its earlier value.
INSERT INTO leads (email, name, organisation, phone, first_seen_at, last_seen_at)
SELECT :email, :name, :organisation, :phone, :now, :now
-- If the submission :id is already stored, this request repeats it, and changes nothing.
WHERE :is_lead = 1 AND NOT EXISTS (SELECT 1 FROM form_submissions WHERE id = :id)
ON CONFLICT (email) DO UPDATE
SET
  name = excluded.name,
  organisation = coalesce(excluded.organisation, organisation),
  phone = coalesce(excluded.phone, phone),
  last_seen_at = max(last_seen_at, excluded.last_seen_at)
