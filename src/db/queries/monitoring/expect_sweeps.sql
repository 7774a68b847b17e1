-- Begins to watch the sweeps of :app.
INSERT INTO outbox_sweeps (app, watched_since) VALUES (:app, :now)
ON CONFLICT (app) DO UPDATE SET watched_since = :now WHERE watched_since IS NULL
