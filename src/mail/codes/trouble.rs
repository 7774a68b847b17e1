//! What `/health` reports.

use super::codes;

codes! {
    /// An entry of `troubles`. Those of the database and the settings are also the codes of refusals.
    pub enum Trouble {
        /// Wait up to a quarter of an hour after the first deployment, then look at the Worker's cron triggers.
        RelayNeverRan = "relay_never_ran";
        /// No tick has ended for five intervals. Look at the cron triggers, and in the log for `relay_tick` and `configuration_invalid`.
        RelayStopped = "relay_stopped";
        /// A mail has been owed for more than ten minutes. Read the causes.
        RowsLate = "rows_late";
        /// The same for the [letterbox](flows.md#the-letterbox); `letters_not_adopted` in the log says why.
        LettersLate = "letters_late";
        /// Look at the queue in Cloudflare's dashboard: operations used up, full, or deleted. Nothing is lost.
        QueueRefuses = "queue_refuses";
        /// Mend what the [pause](operating.md#pauses) names, or lift it.
        SendingPaused = "sending_paused";
        /// Look at the [unreadable input](operating.md#unreadable-input).
        InputParked = "input_parked";
        /// `ALARM_URL` does not take an [alarm](operating.md#alarms). Check that address, and read `sealpost alarms`.
        AlarmsUnheard = "alarms_unheard";
        /// Set `PRODUCER_TOKENS`.
        ProducerDoorClosed = "producer_door_closed";
        /// Set `WEBHOOK_SECRETS` to the webhook's signing secret (with Cloudflare: `EVENTS_QUEUE_NAME`), then let the provider send the missed events again.
        ReceiptDoorClosed = "receipt_door_closed", ReceiptSecretInvalid = "receipt_secret_invalid";
        /// Run `sealpost migrate`; if the database is newer, deploy the newer Worker.
        SchemaMismatch = "schema_mismatch";
        /// Usually passes. Otherwise look at the database's status, latency and `DATABASE_TIMEOUT_MS`.
        DatabaseBusy = "database_busy", DatabaseAmbiguous = "database_ambiguous";
        /// Check `DATABASE_URL`, `DATABASE_TOKEN` and the usage of your Turso plan.
        DatabaseRefused = "database_refused";
        /// Compare the schema with `migrations/schema.sql`, then report a defect.
        DatabaseConstraint = "database_constraint",
        DatabaseStatementFailed = "database_statement_failed",
        DatabaseRowShape = "database_row_shape";
        /// Correct the setting that `detail` names, and deploy.
        SettingMissing = "setting_missing",
        SettingInvalid = "setting_invalid",
        SettingOutOfBounds = "setting_out_of_bounds",
        SettingsContradict = "settings_contradict";
    }
}
