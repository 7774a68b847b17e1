-- Whether the mail came through Resend's API. There is no row unless this app recorded it.
SELECT via_emails FROM outbox WHERE id = :id AND app = :app
