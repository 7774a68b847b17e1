-- Condition: the mail `again` is `o`, or was sent in its place. The app's id has all such mails. The id of a resend or
-- a copy has, once that has ended, its own copies and the later mails for the same person.
(again.first_id = o.first_id AND (o.first_id = o.id OR +again.seq = o.seq OR +again.copy_of = o.id
      OR (coalesce(o.settled_at, o.resolved_at) IS NOT NULL AND +again.seq > o.seq
        AND +again.recipient_hash = o.recipient_hash)))
