//! The catalogue of troubles, the gravest first. `Entry` explains the fields.
//!
//! Troubles that share a code share an alarm. A `///` comment is that trouble's row in `docs/monitoring.md`.

use super::entry::{Effect, Entry, Health, Post, Unit, troubles};

const WAITING: &str = "mails?which=waiting";
const UNREACHED: &str = "mails?which=unreached";
const SET_UP_FAULTS: &str = "mails?which=unreached&fault=set_up";
const RUN_RELAY: Option<(&str, &str)> = Some(("tick", "Run the relay once"));

troubles! {
    /// Correct the setting that `detail` names, and deploy.
    SettingMissing = "setting_missing", SettingInvalid = "setting_invalid",
    SettingOutOfBounds = "setting_out_of_bounds", SettingsContradict = "settings_contradict" {
        title: "A setting is wrong",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Correct the setting that /health names, and deploy.",
    }
    /// The database's [plan is used up](runbook.md#a-used-up-plan), so no mail is accepted or sent. Upgrade it, or wait until `planLimit.resetsAt`.
    DatabasePlanUsedUp = "database_plan_used_up" {
        title: "The database's plan is used up",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "What is recorded is safe. Waiting mails go on afterwards, unless they have expired.",
    }
    /// The database is busy or did not respond, which usually passes. If it does not, check the database's status and latency, and `DATABASE_TIMEOUT_MS`.
    DatabaseBusy = "database_busy", DatabaseAmbiguous = "database_ambiguous" {
        title: "The database fails",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "What is recorded is safe. If it lasts, check the database's own status and usage.",
    }
    /// The database refuses requests. Check `DATABASE_URL` and `DATABASE_TOKEN`.
    DatabaseRefused = "database_refused" {
        title: "The database fails",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "What is recorded is safe. Check DATABASE_URL and DATABASE_TOKEN.",
    }
    /// A query failed unexpectedly. Compare the database's schema with `migrations/schema.sql`, and report a bug if they match.
    DatabaseConstraint = "database_constraint", DatabaseStatementFailed = "database_statement_failed",
    DatabaseRowShape = "database_row_shape" {
        title: "A query fails",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "What is recorded is safe. Compare the database's schema with migrations/schema.sql, and report a bug if they match.",
    }
    /// The database is closed for a [move or a restore](backups.md), and takes no mail. `sealpost check` says what to do.
    DatabaseClosed = "database_closed" {
        title: "The database is closed",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "It takes no mail during a move or a restore. Run `sealpost check` to see what to do.",
    }
    /// The Durable Object is [nearly full](runbook.md#a-full-database), and refuses new mails, bulk mails first. Accepted mails go out while their outcomes fit.
    DatabaseFull = "database_full" {
        title: "The database is full",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::None,
        advice: "The database refuses new mails, bulk mails first and urgent ones last. Accepted mails go out while their outcomes can be stored, which frees space. If it lasts, set DELETE_AFTER_DAYS and deploy; on Cloudflare's free plan, that can take days. If sending has stopped too, change from the free plan to Workers Paid ($5 a month) and run `sealpost deploy`. On the paid plan, move to Turso. The waiting mails then go on.",
        effect: Effect::Delays,
    }
    /// The database's schema does not fit this Worker. Run `sealpost migrate`, or deploy the newer Worker if the database is ahead.
    SchemaMismatch = "schema_mismatch" {
        title: "The database does not fit this version",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Run `sealpost migrate`, or deploy the newer Worker. Nothing is written meanwhile.",
    }
    /// No app can send mail. Add a [token](tokens.md#tokens) for one, or name it in `BINDING_APPS`.
    AppEndpointClosed = "producer_door_closed" {
        title: "No app can send mails",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "No app has a token. Make one with `sealpost token add NAME --app`.",
    }
    /// Fix the reason for the [pause](runbook.md#pauses), and lift it. It counts at once for a used-up quota, a mistake in the set-up, [several refusals in a row](internals/sending.md#a-partial-pause) or a [pause on bounces](bulk-mail.md#a-pause-on-bounces), and after ten minutes for a temporary fault that is no stall.
    SendingPaused = "sending_paused" {
        title: "Sending is paused",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Pauses,
        advice: "The paused mails wait. Run `sealpost causes` to see what to fix, then lift the pause.",
        page: "pauses", effect: Effect::Delays, groups: &["paused"],
    }
    /// A family's provider and its fallback are both paused, for a reason that needs a person or for ten minutes. That is posted as `provider_down`.
    NoProviderLeft = "sending_paused" {
        title: "Sending is paused: no provider is left",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "A provider and its fallback are both paused, so their mails wait. Fix the reason of either pause, and lift it.",
        page: "pauses",
    }
    /// [Mail has stalled](monitoring.md#stalled-mail), because the provider returns errors or does not respond. Look at its status page. Waiting mails go out by themselves when it recovers.
    ProviderFails = "provider_fails" {
        title: "The provider fails",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "The provider gives only errors or no response. Look at its status page. If it lasts and you have no FALLBACK_PROVIDER, consider one. Waiting mails go out by themselves when it recovers, unless they expire.",
        page: WAITING, effect: Effect::Delays, may_dismiss: true, groups: &["failing", "paused"],
    }
    /// Mail has stalled, because its provider is paused and the [fallback](fallback.md#a-fallback) does not send it either. `sealpost causes` says why each is paused, and whether there is something to fix.
    BothProvidersFail = "provider_fails" {
        title: "Neither provider sends mail",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "Their provider is paused, and the fallback does not send these mails either. Run `sealpost causes`: it says why, and whether you have to fix something or they go on by themselves. Waiting mails expire at their deadlines.",
        page: "pauses", effect: Effect::Delays, may_dismiss: true, groups: &["failing", "paused"],
    }
    /// An operator has paused all mail, or has restored a backup. [Lift the pause](runbook.md#pauses) when its reason is over.
    PausedByOperator = "sending_paused" {
        title: "An operator has paused sending",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "The operator log says who, and why. If its reason is over, lift the pause.",
        page: "pauses", groups: &["paused"],
    }
    /// The queue refuses messages. Check in Cloudflare's dashboard whether it is full or deleted, or your plan's operations are used up. No mail is lost.
    QueueRefuses = "queue_refuses" {
        title: "The queue refuses messages",
        health: Health::Fails, post: Post::AfterTenMinutes, unit: Unit::None,
        advice: "The queue refuses every message. Nothing is lost: the relay queues them again. Look at the queue in the Cloudflare dashboard.",
        page: WAITING, effect: Effect::Delays,
    }
    /// Restore the binding `OUTBOX_QUEUE`, and deploy.
    QueueMissing = "queue_refuses" {
        title: "The Worker has no queue",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::None,
        advice: "Restore the binding OUTBOX_QUEUE in wrangler.toml, and deploy. Nothing is lost: the relay then queues the mails.",
        page: WAITING, effect: Effect::Delays,
    }
    /// The relay has not finished a tick for five intervals, normally five minutes. Look at the cron triggers, and in the log for `relay_tick` and `configuration_invalid`. Meanwhile, run `sealpost tick` every minute.
    RelayStopped = "relay_stopped" {
        title: "The relay has stopped",
        health: Health::Fails, post: Post::Never, unit: Unit::Time,
        advice: "New mails still go out, but bulk mail, scheduled mails and most retries do not, and no alarm is posted. Look at the Worker's cron triggers in the Cloudflare dashboard, and for relay_tick and configuration_invalid in its log. Until it is back, run `sealpost tick --yes` every minute.",
        page: WAITING, action: RUN_RELAY,
    }
    /// The relay has not run yet. After the first deployment, wait up to a quarter of an hour; then look at the Worker's cron triggers.
    RelayNeverRan = "relay_never_ran" {
        title: "The relay has not run yet",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "After the first deployment, that takes up to a quarter of an hour. Then look at the Worker's cron triggers in the Cloudflare dashboard. Bulk mail and scheduled mails wait for it.",
        action: RUN_RELAY,
    }
    /// Mail has stalled, because the provider refuses it. `sealpost mails --which unreached` lists the mails, and each one's page has the response. Fix its cause, and [send failed mails again](support.md#can-you-send-it-again).
    MailsFailing = "mails_failing" {
        title: "The provider keeps refusing mails",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Families,
        advice: "The provider has refused these mails, and accepted none like them since. Run `sealpost causes` for those that wait, and `sealpost mails --which unreached` for the others; each mail's page has the response. Fix the content or the account, and then send the failed mails again.",
        page: UNREACHED, effect: Effect::Refuses, may_dismiss: true,
    }
    /// A limit, a family's mode or a pause that needs a person holds an [urgent mail](sign-in.md#urgent-mails) until more than 30 seconds after it was due. Run `sealpost causes`.
    UrgentMailHeld = "urgent_mail_held" {
        title: "Urgent mails are held back",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "People are waiting for them. The list of waiting mails says what holds each.",
        page: WAITING,
    }
    /// A mail is more than ten minutes late. Run `sealpost causes`.
    RowsLate = "rows_late" {
        title: "Mails are late",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Time,
        advice: "Mails have been due for more than ten minutes. Run `sealpost causes` to see why: relay, queue, consumer or provider. While a provider is paused, they may be mails that the fallback refuses or cannot carry. For provider_rate_limited, have the provider raise its limit, or lower PACE_PER_SECOND.",
        page: WAITING, effect: Effect::Delays, groups: &["failing", "late"],
    }
    /// A row has waited in the [letterbox](flows.md#the-letterbox) for more than ten minutes. The log line `letters_not_adopted` says why.
    LetterboxLate = "letters_late" {
        title: "Rows in the letterbox are late",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Time,
        advice: "Rows have waited in the letterbox for more than ten minutes. See letters_not_adopted in the log.",
    }
    /// So few of [the day's rows](free-plan.md#the-days-rows) are left that only urgent mail is accepted. Wait until 00:00 UTC, or change to Workers Paid and deploy.
    DayRowsUsedUp = "day_rows_low" {
        title: "The free plan's rows for today are nearly used up",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Until 00:00 UTC, only urgent mail is accepted. Wait, or change to Workers Paid and run `sealpost deploy`.",
    }
    /// The provider refuses a sender that mails name in `from`, while other mail may flow. A mail's page shows it. Verify it at the provider, and retry the failed mails. A retry keeps the sender, so if you change that in the app instead, the app has to send them anew.
    SenderRefused = "sender_refused" {
        title: "The provider refuses a sender",
        health: Health::FailsForADay, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "The provider does not allow the sender (from) of these mails; a mail's page shows it. Verify that domain or address at the provider, or have the app use a verified one. Once it is verified, waiting mails go on with their next retry or after `sealpost try-now`, and failed ones can be retried.",
        page: SET_UP_FAULTS, effect: Effect::Refuses, may_dismiss: true,
    }
    /// An app's requests do not fit the deployed families or its `PRODUCER_RULES`, and are [refused](monitoring.md#refused-requests). Deploy what is missing or fix the app, and have it repeat the requests with the same keys. Rows of an app's outbox go on by themselves only if deploying `mail/` was the cure; otherwise [correct them](outbox.md#refused-rows).
    RequestsRefused = "requests_refused" {
        title: "An app's requests do not fit this deployment",
        health: Health::FailsForADay, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "Sealpost refuses these mails, so they are neither recorded nor sent. If the family is missing or outdated, correct it in families.toml and run `sealpost deploy`. If it or the sender is not allowed, change PRODUCER_RULES. Otherwise fix the app; `sealpost causes` names the field. Then have the app repeat the requests with the same keys. Rows of an app's outbox go on by themselves only if deploying mail/ was the cure; otherwise see Refused rows in docs/outbox.md.",
        may_dismiss: true,
    }
    /// The rows are malformed, have no recipient, or use the key of a mail to another person. They stay until you [correct them](outbox.md#refused-rows).
    RowsRefused = "requests_refused" {
        title: "Rows of an app's outbox were refused for good",
        health: Health::FailsForADay, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "These mails do not go out by themselves, and the app has seen no error. They stay in its table sealpost_outbox, each with the reason; several rows for one address may be counted as one here. Fix the app, and then correct or delete the rows: see Refused rows in docs/outbox.md. If this alarm stays after that, dismiss it.",
        may_dismiss: true,
    }
    /// The rows go out by themselves once you deploy a family, template or rule that accepts them. If their data is wrong instead, [correct them](outbox.md#refused-rows).
    RowsAwaitDeployment = "requests_refused" {
        title: "Rows of an app's outbox do not fit this deployment",
        health: Health::FailsForADay, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "These mails wait in the app's table sealpost_outbox, and the app has seen no error. Several rows for one address may be counted as one here. If the family, its template or PRODUCER_RULES is outdated, correct that and run `sealpost deploy`; they then go out by themselves. If the app's data is wrong, they stay until you correct the rows: see Refused rows in docs/outbox.md.",
        may_dismiss: true,
    }
    /// An [alarm](monitoring.md#alarms) could not be posted to `ALARM_URL`. Check that address, and run `sealpost alarms` to see what you missed.
    AlarmsNotDelivered = "alarms_unheard" {
        title: "Alarms reach nobody",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "An alarm has reached nobody: ALARM_URL refused it, or did not respond within five seconds. It is posted again each minute. Check that address; a Worker of the same zone needs the flag global_fetch_strictly_public.",
    }
    /// A [large request](attachments.md#large-requests) or mail has waited more than ten seconds for the memory of the instance that responds, or was refused with `worker_busy` in the last minute. Send fewer large attachments at once.
    MemoryShort = "memory_short" {
        title: "Large requests wait for memory",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Send fewer large attachments at once.",
    }
    /// Sealpost got input that it could not read. Look at the [unreadable input](runbook.md#unreadable-input).
    InputQuarantined = "input_parked" {
        title: "Some input could not be read",
        health: Health::Fails, post: Post::AtOnce, unit: Unit::Count("input"),
        advice: "Sealpost could not read some input. Look at it in the quarantine (`sealpost parking`), and replay or discard it.",
        page: "parking",
    }
    /// `PRODUCER_RULES` or `APP_WEBHOOK_URL` names an app that has no token and is not in `BINDING_APPS`. All apps still work, but if the name is misspelt, the real app lacks its rules or its events. Compare it with `sealpost token list`, and correct it or add the [token](tokens.md#tokens).
    AppWithoutToken = "app_without_token" {
        title: "A rule names an app that has no token",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "If that name in PRODUCER_RULES or APP_WEBHOOK_URL is misspelt, the real app lacks its rules or its events. Compare it with `sealpost token list`.",
    }
    /// `OPERATOR_RULES` names a token that does not exist. If that rule is for `viewer` or `support`, [tokens without a role](team.md#roles) are not let in, since one could be an admin by mistake. The first token from `deploy` still works. Correct the name, or add the [token](tokens.md#tokens).
    OperatorRuleWithoutToken = "operator_rule_without_token" {
        title: "A rule names an operator who has no token",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "Compare the names in OPERATOR_RULES with `sealpost token list`.",
    }
    /// Copy the webhook's signing secret into `WEBHOOK_SECRETS` again. Then have the provider send the missed events again.
    ProviderEventSecretInvalid = "receipt_secret_invalid" {
        title: "Bounces and complaints are not reported",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "WEBHOOK_SECRETS is not a list of signing secrets. Copy the secret from the provider again.",
    }
    /// The provider's events cannot arrive. For Resend, set `WEBHOOK_SECRETS` to the webhook's signing secret; for Cloudflare, set `EVENTS_QUEUE_NAME`; for SES, `SES_TOPIC_ARN`. Then have the provider send the missed events again.
    ProviderEventEndpointClosed = "receipt_door_closed" {
        title: "Bounces and complaints are not reported",
        health: Health::Fails, post: Post::Never, unit: Unit::None,
        advice: "For Resend, set WEBHOOK_SECRETS to the webhook's signing secret. For Amazon SES, set SES_TOPIC_ARN, and for Cloudflare, EVENTS_QUEUE_NAME.",
    }
    /// No consumer takes messages from the queue. Look at the queue's consumer in Cloudflare's dashboard.
    QueueStuck = "queue_stuck" {
        title: "The queue is stuck",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("message"),
        advice: "The queue holds messages that no consumer takes. Look at its consumer in the Cloudflare dashboard.",
        page: WAITING, effect: Effect::Delays,
    }
    /// An operator's pause or a family's mode has held an urgent mail for ten minutes. Lift the pause, or deploy the family as `live`.
    UrgentMailLate = "rows_late" {
        title: "Urgent mails wait for a pause or a hold",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Time,
        advice: "People have waited for them for more than ten minutes, and they may expire. Run `sealpost pauses` and lift the operator's pause if its reason is over, or set the family's mode to live and deploy.",
        page: WAITING, effect: Effect::Delays,
    }
    /// Mails that were recorded have disappeared from the database. **Compare it with a backup before you replay anything,** because Sealpost cannot recognise those mails and would send them again. Then end the alarm with `sealpost accept-missing DAY --note …`.
    RowsMissing = "rows_missing" {
        title: "Mails are missing from the database",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "Something other than Sealpost deleted mails from the outbox. Compare with a backup before any replay, then accept the loss.",
        page: "reconciliation",
    }
    /// Mails were [lost](monitoring.md#late-and-lost-mails) to their [deadline](scheduling.md#deadlines), tried or not. A mail's page says what it waited for. Fix that; only the app can send them anew.
    MailsExpired = "mails_expired" {
        title: "Mails have expired",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "These mails reached their deadlines within the last day, and only the app can send them anew. Each mail's page says what it waited for; bulk mail that was never tried may have met a pause or a hold. If one had expired on arrival, check the app's notAfter and how often it sweeps its outbox.",
        page: UNREACHED, may_dismiss: true,
    }
    /// Mails were [lost](monitoring.md#late-and-lost-mails) to a refusal, while others may flow. Fix its cause, and [send them again](support.md#can-you-send-it-again).
    MailsFailed = "mails_failing" {
        title: "The provider has refused some mails",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Families,
        advice: "They failed within the last day, and their addresses do not explain it. Each mail's page has the response. Fix the content or the account, and then send them again.",
        page: SET_UP_FAULTS, may_dismiss: true, effect: Effect::Refuses,
    }
    /// The provider has [put some mails off](monitoring.md#late-and-lost-mails) for ten minutes, in words that do not blame their addresses. Each mail's page has the response. Fix its cause, and try them now.
    MailsRefused = "mails_failing" {
        title: "The provider does not take some mails",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Families,
        advice: "It takes other mail, but has put these off for more than ten minutes, and their addresses do not explain it. Each mail's page has the response. Fix the content or the account. Then run `sealpost try-now` for those that still wait. `sealpost dead-letters` lists those whose tries are used up, and the command retry-dead with their --family sends them.",
        page: SET_UP_FAULTS, may_dismiss: true,
    }
    /// Decide about the [unknown mails](runbook.md#unknown-mails). Urgent ones that expire within half an hour do not count.
    OutcomesUnknown = "outcomes_unknown" {
        title: "Some mails have an unknown outcome",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "Nobody knows whether these mails went out. Look each up at the provider, and decide.",
        page: "unknown", groups: &["unknown"],
    }
    /// Those urgent mails are still unknown ten minutes after they were due, and so count as [lost](monitoring.md#late-and-lost-mails). They need no decision. If it recurs, consider a [fallback](fallback.md#a-fallback).
    UrgentMailsUnknown = "outcomes_unknown" {
        title: "Urgent mails may not have arrived",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "Their calls got no clear response, and no event has shown since that they went out. You need not decide about them, since people ask for new ones. If it recurs, look at the provider's status page, and consider a FALLBACK_PROVIDER.",
        page: "unknown", may_dismiss: true,
    }
    /// Fix the cause of the [dead letters](runbook.md#dead-letters), and retry or cancel them.
    DeadLetters = "dead_letters" {
        title: "Some mails cannot be sent",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "These mails cannot be sent as they are. List them with `sealpost dead-letters`, and run `sealpost explain ID` on each to see whether to retry or cancel it.",
        page: "dead_letters", groups: &["pipeline", "recipient"],
    }
    /// The provider accepted mails and then did not send them. Its dashboard says why. Fix that, and have your app send them again with a higher `revision`.
    MailsDropped = "mails_dropped" {
        title: "The provider dropped mails",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "The provider accepted these mails within the last day, but did not send them. Its events give the reason, such as a quota.",
        page: UNREACHED,
    }
    /// An app's mails wait for that limit. Raise it, or follow the steps for [a leaked token](runbook.md#a-leaked-token).
    AppLimit = "app_limit" {
        title: "An app has reached its daily limit",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("app"),
        advice: "An app's mails wait because of its per_day, and will use up the quota of the next days. If they are wanted, raise the limit; mails of a removed token need a new token and a limit. Otherwise run `sealpost purge --app NAME --note WHY`.",
        page: "mails?cause=app_limit",
    }
    /// Mails other than bulk mail have waited for ten minutes in a [quota's backlog](quotas.md#quotas). Buy more, cancel some, or let them leave in their turns.
    QuotaBacklog = "rows_late" {
        title: "A backlog waits for the provider's quota",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Time,
        advice: "New mail goes first, so these mails may take days. If that is too long, buy a larger quota or cancel some of them. `sealpost causes` counts them.",
        page: "mails?cause=quota_backlog", effect: Effect::Delays, groups: &["quota"],
    }
    /// A provider has been paused for 30 seconds, or 100 in an outage, and the [fallback](fallback.md#a-fallback) sends in its place. `sealpost causes` says whether there is something to fix. If health checks have not met the fault, the alarm lasts until a mail succeeds there, or you lift the pause.
    ProviderDown = "provider_down" {
        title: "A provider is paused",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("provider"),
        advice: "A provider is paused. Mails that it has certainly not accepted go through the other provider until it recovers, as far as that one takes them. Those that it may have accepted wait for it. Run `sealpost causes` to see whether there is something to fix.",
        page: "pauses", effect: Effect::Diverts, groups: &["paused"],
    }
    /// 0.06 % of the sent mails, and at least 2, were marked as spam. Find the family with `sealpost rates`, and pause it if its mails are unwanted.
    ComplaintsHigh = "complaints_high" {
        title: "The complaint rate is high",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "At least 0.06% of the recent mails were marked as spam, which puts the account with the provider at risk. Run `sealpost rates` to see which family it is, and pause it if its mails are unwanted.",
        page: "rates",
    }
    /// 3 % of the sent mails, and at least 3, have bounced. `sealpost rates` shows which family causes it. Check where its addresses come from.
    BouncesHigh = "bounces_high" {
        title: "The bounce rate is high",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("mail"),
        advice: "At least 3% of the recent mails have bounced, which puts the account with the provider at risk. Run `sealpost rates` to see which family it is, and check where its addresses come from.",
        page: "rates",
    }
    /// On the free plan, today's work needs more than 85 % of [the day's rows](free-plan.md#the-days-rows), or a request did not fit. It ends at 00:00 UTC.
    DayRowsLow = "day_rows_low" {
        title: "The free plan's rows for today are short",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::None,
        advice: "Today's work needs more than 85% of the database rows that Cloudflare's free plan allows in a day. Until 00:00 UTC, bulk mail and retries of events may wait, and new mail that is not urgent may be refused. The rest is kept for urgent mail; the overview shows the use. Workers Paid has no daily limit and costs $5 a month: after changing to it, run `sealpost deploy`.",
    }
    /// Your app's endpoint has not accepted [events](events.md#when-the-endpoint-fails) for ten minutes. Mail still goes out, but on the free plan the retries use [the day's rows](free-plan.md#the-days-rows).
    WebhookFails = "webhook_fails" {
        title: "The app does not accept events",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("event"),
        advice: "The app's endpoint does not accept events. Mail still goes out, but on Cloudflare's free plan the retries use rows that bulk mail then lacks. Run `sealpost undelivered-events` to see why, and `sealpost retry-events` when it works again.",
        page: "undelivered_events", groups: &["webhook"],
    }
    /// Within the last hour, [`max_per_recipient`](sign-in.md#a-limit-for-each-recipient) kept mails from somebody. Look for a loop in your app or a bot at its forms. If the mails are wanted, raise the limit and [send each again](support.md#can-you-send-it-again); `sealpost mails --which unreached` lists them. The app's repetition would only be a duplicate.
    RecipientLimit = "recipient_limit" {
        title: "A recipient has reached a family's limit",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Families,
        advice: "Within the last hour, a family's max_per_recipient has kept mails from somebody. Look for a loop in the app or a bot at one of its forms. If the mails are wanted, raise the limit and send each of them again: none goes out by itself.",
        page: UNREACHED,
    }
    /// The apps that it names have used 80% of their [`per_day`](tokens.md#a-daily-limit-for-an-app).
    AppLimitNear = "app_limit_near" {
        title: "An app has used most of its daily limit",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Count("app"),
        advice: "An app has used at least 80% of its per_day. Its bulk mails wait from now on, and at the limit urgent ones do too. Raise the limit if they are wanted; otherwise look for a loop or a leaked token.",
        page: "mails",
    }
    /// The Durable Object has reached `DATABASE_ALARM_MB`. [Free some space](runbook.md#a-full-database).
    DatabaseLarge = "database_large" {
        title: "The database is filling up",
        health: Health::Passes, post: Post::AtOnce, unit: Unit::Megabytes,
        advice: "The database has reached DATABASE_ALARM_MB. The dashboard says how long its free space lasts. Set DELETE_AFTER_DAYS or lower RETENTION_MS, and deploy. On Cloudflare's free plan, deletion uses only the rows that mail leaves over, so it can take weeks. Workers Paid ($5 a month) has ten times the space, and allows a move to Turso.",
    }
}
