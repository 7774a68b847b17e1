//! The catalogue of troubles, the gravest first. `Entry` explains the fields.
//!
//! Those from `ProviderDown` on are warnings: in spite of them, email arrives.
//!
//! Troubles that share a code share an alarm, whose end has the first one's title. A `///` comment is that trouble's row in `docs/monitoring.md`.

use super::entry::{Entry, Health, Level, Post, Unit, troubles};
use super::pages::{RUN_RELAY, SEE_REFUSED, SEE_TOKENS, SET_UP_FAULTS, UNREACHED, WAITING, WITHOUT_RESULT};

troubles! {
    /// Correct the setting that `detail` names, and deploy.
    SettingMissing = "setting_missing", SettingInvalid = "setting_invalid",
    SettingOutOfBounds = "setting_out_of_bounds", SettingsContradict = "settings_contradict" {
        title: "A setting is wrong",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Correct the setting that /health names, and deploy.",
    }
    /// No email is accepted or sent. [Upgrade it](runbook.md#a-used-up-plan), or wait until `planLimit.resetsAt`.
    DatabasePlanUsedUp = "database_plan_used_up" {
        title: "The database's plan is used up",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "What is recorded is safe. Waiting emails go on afterwards, unless they have expired.",
    }
    /// It is busy or did not respond. If that lasts, check its status, its latency and `DATABASE_TIMEOUT_MS`.
    DatabaseBusy = "database_busy", DatabaseAmbiguous = "database_ambiguous" {
        title: "The database fails",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "What is recorded is safe. If it lasts, check the database's own status and usage.",
    }
    /// It refuses requests. Check `DATABASE_URL` and `DATABASE_TOKEN`.
    DatabaseRefused = "database_refused" {
        title: "The database fails",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "What is recorded is safe. Check DATABASE_URL and DATABASE_TOKEN.",
    }
    /// Compare the database's schema with `migrations/schema.sql`, and report a bug if they match.
    DatabaseConstraint = "database_constraint", DatabaseStatementFailed = "database_statement_failed",
    DatabaseRowShape = "database_row_shape" {
        title: "A query fails",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "What is recorded is safe. Compare the database's schema with migrations/schema.sql, and report a bug if they match.",
    }
    /// It takes no email during a [move or a restore](backups.md). `sealpost check` says what to do.
    DatabaseClosed = "database_closed" {
        title: "The database is closed",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "It takes no email during a move or a restore. Run `sealpost check` to see what to do.",
    }
    /// The Durable Object is [nearly full](runbook.md#a-full-database), and refuses new emails, bulk emails first. Accepted emails go out while their outcomes fit.
    DatabaseFull = "database_full" {
        title: "The database is full",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::None,
        advice: "Free space as docs/runbook.md says under A full database. Set DELETE_AFTER_DAYS and deploy, or on the free plan change to Workers Paid.",
        news: "The database is full, and refuses new emails: bulk emails first, and urgent ones last.",
        level: Level::Symptom,
    }
    /// Run `sealpost migrate`, or deploy the newer Worker if the database is ahead.
    SchemaMismatch = "schema_mismatch" {
        title: "The database does not fit this version",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Run `sealpost migrate`, or deploy the newer Worker. Nothing is written meanwhile.",
    }
    /// Add a [token](tokens.md#tokens) for one, or name it in `BINDING_APPS`.
    AppEndpointClosed = "producer_door_closed" {
        title: "No app can send emails",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "No app has a token. Make one with `sealpost token add NAME --app`.", action: SEE_TOKENS,
    }
    /// Fix the reason for the [pause](runbook.md#pauses), and lift it. It is a used-up quota, a mistake in the set-up, [several consecutive refusals](providers.md#when-a-provider-refuses) or a [pause on bounces](bulk-mail.md#a-pause-on-bounces).
    SendingPaused = "sending_paused" {
        title: "Sending is paused",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("pause"),
        advice: "Run `sealpost status` to see what to fix.",
        news: "{} cannot go out, because sending is paused.",
        level: Level::Pause, page: "pauses", groups: &["paused"],
    }
    /// A family's provider and its fallback are both paused, one of them for a reason that needs a person.
    NoProviderLeft = "sending_paused" {
        title: "Sending is paused: no provider is left",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("pause"),
        advice: "Run `sealpost status` to see what to fix.",
        news: "{} cannot go out, because their provider and its fallback are both paused.",
        level: Level::Pause, page: "pauses",
    }
    /// It returns errors or does not respond. Look at its status page. Waiting emails go out by themselves when it recovers.
    ProviderFails = "provider_fails" {
        title: "The provider fails",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Look at the provider's status page. Waiting emails go out by themselves when it recovers, unless they expire.",
        news: "{} cannot go out, because the provider fails.",
        level: Level::Stall, page: WAITING, may_dismiss: true, groups: &["failing", "paused"],
    }
    /// The provider is paused, and the [fallback](fallback.md#a-fallback) does not send either. `sealpost status` says why.
    BothProvidersFail = "provider_fails" {
        title: "Neither provider sends email",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Run `sealpost status` to see whether there is something to fix.",
        news: "{} cannot go out, because neither their provider nor the fallback sends them.",
        level: Level::Stall, page: "pauses", may_dismiss: true, groups: &["failing", "paused"],
    }
    /// An operator has paused all email, or has restored a backup. [Lift the pause](runbook.md#pauses) when its reason is over.
    PausedByOperator = "sending_paused" {
        title: "An operator has paused sending",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "The operator log says who, and why. If its reason is over, lift the pause.",
        page: "pauses", groups: &["paused"],
    }
    /// Check in Cloudflare's dashboard whether it is full or deleted, or your plan's operations are used up. No email is lost.
    QueueRefuses = "queue_refuses" {
        title: "The queue refuses messages",
        health: Health::Fails, post: Post::AfterTenMinutes, unit: Unit::None,
        advice: "Look at the queue in the Cloudflare dashboard. The emails are safe, and go out once it takes messages again.",
        news: "{} cannot go out, because the queue refuses messages.",
        level: Level::Queue, page: WAITING,
    }
    /// Restore the binding `OUTBOX_QUEUE`, and deploy.
    QueueMissing = "queue_refuses" {
        title: "The Worker has no queue",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::None,
        advice: "Restore the binding OUTBOX_QUEUE in wrangler.toml, and deploy. The emails then go out.",
        news: "{} cannot go out, because the Worker has no queue.",
        level: Level::Queue, page: WAITING,
    }
    /// Look at its consumer in Cloudflare's dashboard.
    QueueStuck = "queue_stuck" {
        title: "The queue is stuck",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("message"),
        advice: "Look at the queue's consumer in the Cloudflare dashboard.",
        news: "{} cannot go out, because no consumer takes messages from the queue.",
        level: Level::Queue, page: WAITING,
    }
    /// The relay has not finished a tick for five intervals, normally five minutes. Look at the cron triggers, and in the log for `relay_tick` and `configuration_invalid`. Meanwhile, run `sealpost tick` every minute.
    RelayStopped = "relay_stopped" {
        title: "The relay has stopped",
        health: Health::Fails, post: Post::Never, unit: Unit::Time,
        advice: "New emails still go out, but bulk email, scheduled emails and most retries do not, and no alarm is posted. Look at the Worker's cron triggers in the Cloudflare dashboard, and for relay_tick and configuration_invalid in its log. Until it is back, run `sealpost tick --yes` every minute.",
        page: WAITING, action: RUN_RELAY,
    }
    /// After the first deployment, wait up to a quarter of an hour; then look at the Worker's cron triggers.
    RelayNeverRan = "relay_never_ran" {
        title: "The relay has not run yet",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "After the first deployment, that takes up to a quarter of an hour. Then look at the Worker's cron triggers in the Cloudflare dashboard. Bulk email and scheduled emails wait for it.",
        action: RUN_RELAY,
    }
    /// `sealpost find unreached` lists the emails, and each one's page has the response. Fix its cause, and [send failed emails again](support.md#can-you-send-it-again).
    MailsFailing = "mails_failing" {
        title: "The provider keeps refusing emails",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Open an email's page, and fix what the provider's response there objects to.",
        news: "The provider has refused {}, and has accepted none like them since.",
        level: Level::Stall, page: UNREACHED, may_dismiss: true,
    }
    /// A limit, a family's mode or a pause that needs a person holds an [urgent email](sign-in.md#urgent-emails) until more than 30 seconds after it was due. Run `sealpost status`.
    UrgentMailHeld = "urgent_mail_held" {
        title: "Urgent emails are held back",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "People are waiting for them. The list of waiting emails says what holds each.", page: WAITING,
    }
    /// An email is more than ten minutes late. Run `sealpost status`.
    RowsLate = "rows_late" {
        title: "Emails are late",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Time,
        advice: "Open an email's page to see what it waits for.",
        news: "{} should have gone out more than ten minutes ago.",
        level: Level::Symptom, page: WAITING, groups: &["failing", "late"],
    }
    /// A pause after several refusals has ended. The alarm ends when the refused emails have left, have expired or are late.
    RefusedBeforePause = "sending_paused" {
        title: "Emails still wait after a pause",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("pause"),
        advice: "Open an email's page, and fix what the provider's response there objects to.",
        news: "{} still waited when the pause for the provider's refusals ended.",
        level: Level::Remainder, page: WAITING,
    }
    /// A row has waited in the [letterbox](flows.md#the-letterbox) for more than ten minutes. The log line `letters_not_adopted` says why.
    LetterboxLate = "letters_late" {
        title: "Rows in the letterbox are late",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Time,
        advice: "Look for letters_not_adopted in the Worker's log, which says why.",
    }
    /// So few of [the day's rows](free-plan.md#the-days-rows) are left that only urgent email is accepted. Wait until 00:00 UTC, or change to Workers Paid and deploy.
    DayRowsUsedUp = "day_rows_low" {
        title: "The free plan's rows for today are nearly used up",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Until 00:00 UTC, only urgent email is accepted. Wait, or change to Workers Paid and run `sealpost deploy`.",
    }
    /// An email's page shows its `from`. Verify that at the provider, and retry the failed emails. A retry keeps the sender, so if you change that in the app instead, the app has to send them anew.
    SenderRefused = "sender_refused" {
        title: "The provider refuses a sender",
        health: Health::FailsForADay, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Verify that domain or address at the provider; an email's page shows it.",
        news: "The provider has refused the sender (from) of {}.",
        level: Level::Stall, page: SET_UP_FAULTS, may_dismiss: true,
    }
    /// They are [refused](monitoring.md#refused-requests) by the deployed families or `PRODUCER_RULES`. Deploy what is missing or fix the app, and have it repeat the requests with the same keys.
    RequestsRefused = "requests_refused" {
        title: "An app's requests do not fit this deployment",
        health: Health::FailsForADay, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Deploy mail/ with `sealpost deploy` if it is behind the app, and otherwise correct the app. These emails were not recorded, so only the app can send them.",
        news: "Sealpost has refused {} that an app asked for.",
        level: Level::Symptom, action: SEE_REFUSED, may_dismiss: true,
    }
    /// The rows are malformed, have no recipient, or use the key of an email to another person. They stay until you [correct them](outbox.md#refused-rows).
    RowsRefused = "requests_refused" {
        title: "Rows of an app's outbox were refused for good",
        health: Health::FailsForADay, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Correct or delete the rows in the app's table sealpost_outbox, as docs/outbox.md says under Refused rows. They do not go out by themselves. If you delete them, dismiss this alarm.",
        news: "Sealpost has refused {} from an app's outbox for good, and the app has seen no error.",
        level: Level::Symptom, action: SEE_REFUSED, may_dismiss: true,
    }
    /// The rows go out by themselves once you deploy a family, template or rule that accepts them. If their data is wrong instead, [correct them](outbox.md#refused-rows).
    RowsAwaitDeployment = "requests_refused" {
        title: "Rows of an app's outbox do not fit this deployment",
        health: Health::FailsForADay, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Deploy a family, template or rule that accepts the rows with `sealpost deploy`; they then go out by themselves. For wrong data, see Refused rows in docs/outbox.md.",
        news: "Sealpost has refused {} from an app's outbox, and the app has seen no error.",
        level: Level::Symptom, action: SEE_REFUSED, may_dismiss: true,
    }
    /// An [alarm](monitoring.md#alarms) could not be posted to `ALARM_URL`. Check that address, and run `sealpost status` to see what you missed.
    AlarmsNotDelivered = "alarms_unheard" {
        title: "Alarms reach nobody",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "An alarm has reached nobody: ALARM_URL refused it, or did not respond within five seconds. It is posted again each minute. Check that address; a Worker of the same zone needs the flag global_fetch_strictly_public.",
    }
    /// A [large request](attachments.md#large-requests) or email has waited more than ten seconds for the memory of the instance that responds, or was refused with `worker_busy` in the last minute. Send fewer large attachments at once.
    MemoryShort = "memory_short" {
        title: "Large requests wait for memory",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Send fewer large attachments at once.",
    }
    /// Look at the [unreadable input](runbook.md#unreadable-input).
    InputQuarantined = "input_parked" {
        title: "Some input could not be read",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("input"),
        advice: "Run `sealpost quarantine` to see the unreadable input.", page: "parking",
    }
    /// A name in `PRODUCER_RULES` or `APP_WEBHOOK_URL` has no token and is not in `BINDING_APPS`. If it is misspelt, the real app lacks its rules or its events. Compare it with `sealpost token list`, and correct it or add the [token](tokens.md#tokens).
    AppWithoutToken = "app_without_token" {
        title: "A rule names an app that has no token",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "If that name in PRODUCER_RULES or APP_WEBHOOK_URL is misspelt, the real app lacks its rules or its events. Compare it with those of the tokens.", action: SEE_TOKENS,
    }
    /// `OPERATOR_RULES` names a token that does not exist. If that rule is for `viewer` or `support`, [tokens without a role](team.md#roles) are not let in, since one could be an admin by mistake. The first token from `deploy` still works. Correct the name, or add the [token](tokens.md#tokens).
    OperatorRuleWithoutToken = "operator_rule_without_token" {
        title: "A rule names an operator who has no token",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Compare the names in OPERATOR_RULES with those of the tokens.", action: SEE_TOKENS,
    }
    /// Copy the webhook's signing secret into `WEBHOOK_SECRETS` again, and have the provider repeat the missed events.
    ProviderEventSecretInvalid = "receipt_secret_invalid" {
        title: "Bounces and complaints are not reported",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "WEBHOOK_SECRETS is not a list of signing secrets. Copy the secret from the provider again.",
    }
    /// Set `WEBHOOK_SECRETS` for Resend, `EVENTS_QUEUE_NAME` for Cloudflare, or `SES_TOPIC_ARN` for SES. Then have the provider repeat the missed events.
    ProviderEventEndpointClosed = "receipt_door_closed" {
        title: "Bounces and complaints are not reported",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "For Resend, set WEBHOOK_SECRETS to the webhook's signing secret. For Amazon SES, set SES_TOPIC_ARN, and for Cloudflare, EVENTS_QUEUE_NAME.",
    }
    /// An operator's pause or a family's mode has held an urgent email for ten minutes. Lift the pause, or deploy the family as `live`.
    UrgentMailLate = "rows_late" {
        title: "Urgent emails wait for a pause or a hold",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Time,
        advice: "Lift the pause if its reason is over, or deploy the family as live if it is on hold.",
        news: "{} that people are waiting for should have gone out more than ten minutes ago.",
        level: Level::Symptom, page: WAITING,
    }
    /// **Compare it with a backup before you replay anything,** because Sealpost cannot recognise those emails and would send them again. Then end the alarm with `sealpost audit accept-missing DAY --note …`.
    RowsMissing = "rows_missing" {
        title: "Emails are missing from the database",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Compare the database with a backup before you replay anything.",
        news: "Something other than Sealpost has deleted {} from the database.", page: "reconciliation",
    }
    /// Emails were [lost](monitoring.md#late-and-lost-emails) to their [deadline](scheduling.md#deadlines), tried or not. An email's page says what it waited for. Fix that; only the app can send them anew.
    MailsExpired = "mails_expired" {
        title: "Emails have expired",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Open an email's page to see what it waited for. Only the app can send these emails anew.",
        news: "{} expired without going out.",
        level: Level::Symptom, page: UNREACHED, may_dismiss: true,
    }
    /// Emails were [lost](monitoring.md#late-and-lost-emails) to a refusal, while others may flow. Fix its cause, and [send them again](support.md#can-you-send-it-again).
    MailsFailed = "mails_failing" {
        title: "The provider has refused some emails",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Open an email's page, and fix what the provider's response there objects to.",
        news: "The provider has refused {} for good.",
        level: Level::Symptom, page: SET_UP_FAULTS, may_dismiss: true,
    }
    /// Within the last day, rows of an app's outbox were [late](monitoring.md#late-and-lost-emails) when they reached Sealpost. Check the app's [hand-over and sweep](outbox.md#sweeping), unless Sealpost was down or you have corrected those rows by hand.
    HandOverLate = "hand_over_late" {
        title: "Emails come late from an app's outbox",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Have the app call handOver after the commit, and sweep at least every five minutes. If it does, its log says why that failed.",
        news: "{} waited in an app's outbox for more than ten minutes. Likely cause, unless Sealpost was down or the rows were corrected by hand: the request did not hand them over, and the sweep came too late.",
        may_dismiss: true,
    }
    /// Check the app's [cron trigger](outbox.md#monitoring-the-sweep), and read its log.
    SweepStopped = "sweep_stopped" {
        title: "An app's sweep has stopped",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::None,
        advice: "Read the log of the app's scheduled job, and fix the error or warning there, such as a wrong token or binding. If the job does not run, restore its cron trigger, and its handler that calls outbox.sweep(). Dismiss this alarm only if each app that it names is retired or renamed, sweeps less often on purpose, or now has watchSweep: false.",
        news: "An app has stopped reporting the sweeps of its outbox. Any email that its requests fail to hand over stays there.",
        level: Level::Sweep, may_dismiss: true,
    }
    /// An app's outbox has [the mark](outbox.md#productions-table) of a production or an app with other keys, so this app's rows stay there. Give it its own table, or take that one over.
    SweepShutOut = "sweep_stopped" {
        title: "An app is shut out of its outbox",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::None,
        advice: "Read the error table_taken in the app's log, and delete no row. If this is production, check its ENVIRONMENT and ALLOWED_RECIPIENTS, and the app's binding. Otherwise give the app a table of its own.",
        news: "An app cannot hand over any email of its outbox, because the table is marked by another environment or by an app with other keys.",
        level: Level::Sweep, may_dismiss: true,
    }
    /// An app has handed emails over for 30 minutes, and has [never reported a sweep](outbox.md#monitoring-the-sweep). Give it a scheduled job that sweeps.
    SweepNeverRan = "sweep_stopped" {
        title: "An app has never swept its outbox",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::None,
        advice: "Give the app a cron trigger and a scheduled handler that calls outbox.sweep(), as in docs/guide/outbox.md, and deploy it. If it has both, read that job's log, and check that Cloudflare has taken the trigger: a free account has only five. Dismiss this alarm only if each app that it names is a Preview, which runs no cron trigger, or now has watchSweep: false.",
        news: "An app uses an outbox, but has never reported a sweep. Any email that its requests fail to hand over stays there.",
        level: Level::Sweep, may_dismiss: true,
    }
    /// Decide about the [unknown emails](runbook.md#unknown-emails). Urgent ones that expire within half an hour do not count.
    OutcomesUnknown = "outcomes_unknown" {
        title: "Some emails have an unknown outcome",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Look each up at the provider, and decide on its page.",
        news: "Nobody knows whether {} went out.",
        page: "unknown", groups: &["unknown"],
    }
    /// Those urgent emails are still unknown ten minutes after they were due, and so count as [lost](monitoring.md#late-and-lost-emails). They need no decision. If it recurs, consider a [fallback](fallback.md#a-fallback).
    UrgentMailsUnknown = "outcomes_unknown" {
        title: "Urgent emails may not have arrived",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Look at the provider's status page. These emails need no decision, since people ask for new ones.",
        news: "{} that people were waiting for may not have gone out.",
        level: Level::Symptom, page: "unknown", may_dismiss: true,
    }
    /// Fix the cause of the [dead letters](runbook.md#dead-letters), and retry or cancel them. Those whose address is to blame do not count.
    DeadLetters = "dead_letters" {
        title: "Some emails cannot be sent",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Open the list of dead letters, where each email's page says what to do.",
        news: "Sealpost has given up on {}.",
        page: "dead_letters", groups: &["pipeline", "recipient"],
    }
    /// It accepted them and then did not send them. An email's page has its reason. Fix that, and have your app send them again with a higher `revision`.
    MailsDropped = "mails_dropped" {
        title: "The provider dropped emails",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Open an email's page, and fix what the provider's reason there names.",
        news: "The provider accepted {} within the last day that it then did not send.",
        page: UNREACHED, may_dismiss: true,
    }
    /// Receiving servers have [refused the sender or the content](monitoring.md#email-that-does-not-arrive). Fix what the post names, and [send the emails again](runbook.md#bounces-for-the-sender-or-the-content).
    MailsBounced = "mails_bounced" {
        title: "Receiving servers refuse your email",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Open an email's page, and fix what the bounce message there objects to. For sending the emails again, see Bounces in docs/runbook.md.",
        news: "{} bounced, because receiving servers refuse the sender or the content.",
        page: SET_UP_FAULTS, may_dismiss: true,
    }
    /// The provider has kept trying for ten minutes. [Find out why](runbook.md#accepted-email-without-a-result).
    MailsDeferred = "mails_deferred" {
        title: "Receiving servers put off your email",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Look up one of the emails in the provider's dashboard, which has the server's reply.",
        news: "Receiving servers have put off {} for more than ten minutes.",
        page: WITHOUT_RESULT, may_dismiss: true,
    }
    /// No event has arrived for these emails within ten minutes. [Check the provider's webhook](runbook.md#accepted-email-without-a-result).
    EventsMissing = "results_missing" {
        title: "The provider has not reported on some emails",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Look up one of the emails in the provider's dashboard. If it was delivered, repair the webhook.",
        news: "Nobody knows whether {} arrived, which the provider accepted more than ten minutes ago.",
        page: WITHOUT_RESULT, may_dismiss: true,
    }
    /// The provider's events arrive, but it has [not delivered these emails](runbook.md#accepted-email-without-a-result) within ten minutes. Look at its status page.
    DeliveriesLate = "results_missing" {
        title: "The provider delivers late",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Look at the provider's status page. Do not send these emails again, since it may still deliver them.",
        news: "The provider accepted {} more than ten minutes ago, and has reported neither a delivery nor a bounce.",
        page: WITHOUT_RESULT, may_dismiss: true,
    }
    /// The post says [which](monitoring.md#email-that-does-not-arrive), what became of most, and what to do.
    NotArriving = "not_arriving" {
        title: "Much email does not arrive",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Open an email's page to see what became of it.",
        level: Level::Result, page: UNREACHED, may_dismiss: true,
    }
    /// Its emails wait. Raise the limit, or follow the steps for [a leaked token](runbook.md#a-leaked-token).
    AppLimit = "app_limit" {
        title: "An app has reached its daily limit",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("app"),
        advice: "Raise the app's per_day if its emails are wanted. If they are not, see A leaked token in docs/runbook.md.",
        news: "An app's emails wait, because it has reached its daily limit.", page: "mails?cause=app_limit",
    }
    /// Emails other than bulk email have waited for ten minutes in a [quota's backlog](quotas.md#quotas). Buy more, cancel some, or let them leave in their turns.
    QuotaBacklog = "rows_late" {
        title: "A backlog waits for the provider's quota",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Time,
        advice: "Buy a larger quota if they must not take days, since new email goes first.",
        news: "{} should have gone out more than ten minutes ago, but the provider's quota has no room.",
        level: Level::Symptom, page: "mails?cause=quota_backlog", groups: &["quota"],
    }
    /// A provider has been paused for 30 seconds, or 100 in an outage, and the [fallback](fallback.md#a-fallback) sends in its place. `sealpost status` says whether there is something to fix. If health checks have not met the fault, the alarm lasts until an email succeeds there, or you lift the pause.
    ProviderDown = "provider_down" {
        title: "A provider is paused",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("provider"),
        advice: "Run `sealpost status` to see whether there is something to fix.",
        news: "A provider is paused. Its email goes through the other provider where that is possible.",
        level: Level::Pause, page: "pauses", groups: &["paused"],
    }
    /// 0.06 % of the recipients, and at least 2, have marked an email as spam. Find the family with `sealpost rates`, and pause it if its emails are unwanted.
    ComplaintsHigh = "complaints_high" {
        title: "The complaint rate is high",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Rate,
        advice: "Run `sealpost rates` to see which family puts the account at risk.",
        news: "{} were marked as spam, which is {%} of the recent emails.", page: "rates",
    }
    /// 3 % of the recipients, and at least 3, have bounced. `sealpost rates` shows which family causes it. Unless `mails_bounced` blames the sender, check where its addresses come from.
    BouncesHigh = "bounces_high" {
        title: "The bounce rate is high",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Rate,
        advice: "Run `sealpost rates` to see which family puts the account at risk.",
        news: "{} have bounced, which is {%} of the recent emails.", page: "rates",
    }
    /// On the free plan, today's work needs more than 85 % of [the day's rows](free-plan.md#the-days-rows), or a request did not fit. It ends at 00:00 UTC.
    DayRowsLow = "day_rows_low" {
        title: "The free plan's rows for today are short",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::None,
        advice: "Change to Workers Paid ($5 a month) and run `sealpost deploy`, unless that email can wait until 00:00 UTC.",
        news: "Bulk email may wait, and email that is not urgent may be refused, because today's work needs more than 85% of the free plan's database rows.",
    }
    /// Your app's endpoint has not accepted [events](events.md#when-the-endpoint-fails) for ten minutes. Email still goes out, but on the free plan the retries use [the day's rows](free-plan.md#the-days-rows).
    WebhookFails = "webhook_fails" {
        title: "The app does not accept events",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("event"),
        advice: "Run `sealpost events` to see the endpoint's response. Email still goes out.",
        page: "undelivered_events", groups: &["webhook"],
    }
    /// Within the last hour, [`max_per_recipient`](sign-in.md#a-limit-for-each-recipient) has stopped twelve emails, or emails to three people. Look for a loop in your app or a bot at its forms. If the emails are wanted, raise the limit and [send each again](support.md#can-you-send-it-again); `sealpost find unreached` lists them. The app's repetition would only be a duplicate.
    RecipientLimit = "recipient_limit" {
        title: "A recipient has reached a family's limit",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("email"),
        advice: "Open the list of those emails to see who gets so many. None of them goes out by itself.",
        news: "Within the last hour, max_per_recipient has stopped many emails to one person, or emails to several people.",
        page: UNREACHED,
    }
    /// The apps that it names have used 80% of their [`per_day`](tokens.md#a-daily-limit-for-an-app).
    AppLimitNear = "app_limit_near" {
        title: "An app has used most of its daily limit",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("app"),
        advice: "Raise the app's per_day if its emails are wanted.",
        news: "An app has used at least 80% of its daily limit, so its bulk emails wait from now on.", page: "mails",
    }
    /// The Durable Object has reached `DATABASE_ALARM_MB`. [Free some space](runbook.md#a-full-database).
    DatabaseLarge = "database_large" {
        title: "The database is filling up",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Megabytes,
        advice: "Set DELETE_AFTER_DAYS or lower RETENTION_MS, and deploy. See A full database in docs/runbook.md.",
    }
}
