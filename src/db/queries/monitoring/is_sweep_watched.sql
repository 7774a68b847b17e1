-- Has a row if the sweeps of :app are watched.
SELECT 1 FROM outbox_sweeps WHERE app = :app AND watched_since IS NOT NULL
