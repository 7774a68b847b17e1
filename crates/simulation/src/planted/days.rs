//! Planted bugs that an ordinary day beside the rival shows. Most lose no mail, but make it late or costly.

use crate::store::Rewrites;

pub struct DayBug {
    pub name: &'static str,
    /// The name of the day that shows it.
    pub day: &'static str,
    /// The id of the promise that it must break.
    pub breaks: &'static str,
    pub sql: Rewrites,
}

pub static ALL: [DayBug; 36] = [
    DayBug {
        name: "day: a lone mail waits for a batch to its domain",
        day: "crowd-resend-emails",
        breaks: "R13",
        sql: &[("iif(:is_lone, next_call_at, NULL)", "iif(:is_lone, NULL, NULL)")],
    },
    DayBug {
        name: "day: a crowd's claims keep a lone mail in the queue",
        day: "crowd-resend-emails",
        breaks: "R13",
        sql: &[("claim_token > 'lone'", "claim_token > ''")],
    },
    DayBug {
        name: "day: a refusal teaches nothing about the quota",
        day: "quota-smtp-100-an-hour",
        breaks: "R14",
        sql: &[("WHERE mails >= :mails_min", "WHERE false AND mails >= :mails_min")],
    },
    DayBug {
        name: "day: a lift leaves the quota's backlog",
        day: "quota-resend-upgrade-next-morning",
        breaks: "R15",
        sql: &[("SET known_until = 0 WHERE", "SET known_until = 0 WHERE false AND")],
    },
    DayBug {
        name: "day: no success refutes a quota",
        day: "quota-resend-bought-at-once",
        breaks: "R15",
        sql: &[("coalesce(max(settled_at), 0) AS last_at", "0 AS last_at")],
    },
    DayBug {
        name: "day: yesterday's mails refute a quota",
        day: "quota-resend-100-a-day",
        breaks: "R14",
        sql: &[(
            "settled_at >= :from AND settled_at < :until",
            "settled_at >= 0 * :from AND settled_at < :until",
        )],
    },
    DayBug {
        name: "day: a backlog never tests its quota",
        day: "quota-resend-bought-then-0",
        breaks: "R15",
        sql: &[(
            "seq DESC LIMIT :rows_max)) AS turn",
            "seq DESC LIMIT iif(:rows_max < 100, min(:rows_max, 1), :rows_max))) AS turn",
        )],
    },
    DayBug {
        name: "day: a stray refusal counts as repeated",
        day: "quota-cloudflare-stray",
        breaks: "R15",
        sql: &[(":known_until - :period_ms", ":known_until")],
    },
    DayBug {
        name: "day: a repeated refusal counts as stray",
        day: "quota-cloudflare-true-for-days",
        breaks: "R14",
        sql: &[("WHEN refused_at / 60000 <", "WHEN false AND refused_at / 60000 <")],
    },
    DayBug {
        name: "day: a few mails are spread over a day",
        day: "quota-resend-staging-15-wait",
        breaks: "R15",
        sql: &[(
            "LIMIT :waiting_max)) AS waiting",
            "LIMIT :waiting_max)) + 20 AS waiting",
        )],
    },
    DayBug {
        name: "day: a size that was too small frees a large backlog",
        day: "quota-resend-staging-90-wait",
        breaks: "R14",
        sql: &[(
            "LIMIT :waiting_max)) AS waiting",
            "LIMIT min(:waiting_max, 20))) AS waiting",
        )],
    },
    DayBug {
        name: "day: a backlog takes no rest after its test",
        day: "quota-ses-true-for-days",
        breaks: "R14",
        sql: &[(":now + :rest_ms", ":now + 0 * :rest_ms")],
    },
    DayBug {
        name: "day: a size that shrank during a lock frees the backlog",
        day: "quota-smtp-true-with-lock",
        breaks: "R14",
        // Either figure alone protects this day's backlog.
        sql: &[
            (") AS mails_before", ") * 0 AS mails_before"),
            ("LIMIT :waiting_max))", "LIMIT min(:waiting_max, 20)))"),
        ],
    },
    DayBug {
        name: "day: the chat keeps an alarm that is over",
        day: "outage-resend-3m",
        breaks: "R22",
        sql: &[(
            ":has_alarm_url AND post_state",
            ":has_alarm_url AND false AND post_state",
        )],
    },
    DayBug {
        name: "day: a quota's backlog waits in silence",
        day: "quota-resend-100-a-day",
        breaks: "R23",
        sql: &[(
            "'waits' AS fate, o.cause,",
            "'waits' AS fate, replace(o.cause, 'quota_backlog', 'outside_hours') AS cause,",
        )],
    },
    DayBug {
        name: "day: a new key lifts no pause",
        day: "key-resend",
        breaks: "R1",
        sql: &[("WHERE credentials_hash <>", "WHERE false AND credentials_hash <>")],
    },
    DayBug {
        name: "day: a partial pause outlasts the next tick",
        day: "random-764342650",
        breaks: "R8",
        sql: &[("AND mail_failed_at < :now", "AND false")],
    },
    DayBug {
        name: "day: a passed health check lets no mail try",
        day: "one-503-ses",
        breaks: "R1",
        sql: &[(
            "SET mail_probes_at = :now WHERE",
            "SET mail_probes_at = :now WHERE false AND",
        )],
    },
    DayBug {
        name: "day: no message is queued for woken mails",
        day: "outage-resend-30m-no-codes",
        breaks: "R8",
        sql: &[(
            "publish_count, claim_count LIMIT 1",
            "publish_count, claim_count LIMIT 0",
        )],
    },
    DayBug {
        name: "day: a claim does not put bulk mail last",
        day: "mailing-microsoft-unbatched",
        breaks: "R6",
        sql: &[("ORDER BY bulk, is_over_urgent_share", "ORDER BY is_over_urgent_share")],
    },
    DayBug {
        name: "day: no call gives way to a throttled code",
        day: "limit-ses-1-a-second",
        breaks: "R1",
        sql: &[("VALUES (:bucket, :until)", "VALUES (:bucket, 0 * :until)")],
    },
    DayBug {
        name: "day: no connection gives way to a throttled code",
        day: "limit-microsoft-3-connections",
        breaks: "R1",
        sql: &[("SELECT name FROM pace WHERE", "SELECT name FROM pace WHERE false AND")],
    },
    DayBug {
        name: "day: a bounce for the sender's fault blocks",
        day: "arrival-resend-asks-again",
        breaks: "R2",
        sql: &[("AND (r.fault GLOB 'set_up*') IS NOT 1", "")],
    },
    DayBug {
        name: "day: a bounce for a full mailbox blocks for good",
        day: "arrival-resend-blocks",
        breaks: "R2",
        sql: &[(
            "'address.disabled', 'unclear.unstated')",
            "'address.disabled', 'unclear.unstated', 'address.full')",
        )],
    },
    DayBug {
        name: "day: a bounce without a reason blocks for a week",
        day: "arrival-resend-blocks",
        breaks: "R27",
        sql: &[("'address.disabled', 'unclear.unstated')", "'address.disabled')")],
    },
    DayBug {
        name: "day: a second bounce blocks for a week",
        day: "arrival-resend-blocks",
        breaks: "R27",
        sql: &[("earlier.until) <= report.accepted_at", "earlier.until) <= 0")],
    },
    DayBug {
        name: "day: a bounce for the set-up is not read",
        day: "arrival-resend-dmarc-quiet-app",
        breaks: "R23",
        sql: &[(
            "'set_up*' AND outbox_id IS NOT NULL AND received_at > :day_ago",
            "'set_up*' AND outbox_id IS NOT NULL AND received_at < 0 * :day_ago",
        )],
    },
    DayBug {
        name: "day: a result that is missing is not read",
        day: "arrival-resend-disabled-quiet-app",
        breaks: "R23",
        sql: &[(
            "WHERE +o.provider = reporting.provider",
            "WHERE +o.provider = reporting.provider AND o.delivery IS 'delayed'",
        )],
    },
    DayBug {
        name: "day: a result that is put off is not read",
        day: "arrival-ses-three-receipts-put-off",
        breaks: "R23",
        sql: &[(
            "WHERE +o.provider = reporting.provider",
            "WHERE +o.provider = reporting.provider AND o.delivery IS NOT 'delayed'",
        )],
    },
    DayBug {
        name: "day: a result is awaited where none ever came",
        day: "arrival-resend-only-bounces-reported",
        breaks: "R10",
        sql: &[(
            "CROSS JOIN json_each(last_delivered)",
            "CROSS JOIN json_each(json_object('resend', 0))",
        )],
    },
    DayBug {
        name: "day: a domain has no share of its own",
        day: "arrival-resend-gmail-denies",
        breaks: "R23",
        sql: &[(r#""family", "domain"]') kind"#, r#""family"]') kind"#)],
    },
    DayBug {
        name: "day: a family has no share of its own",
        day: "arrival-resend-receipts-put-off",
        breaks: "R23",
        sql: &[(r#""family", "domain"]') kind"#, r#""domain"]') kind"#)],
    },
    DayBug {
        name: "day: a blocked mail counts as arrived",
        day: "arrival-resend-team-complains",
        breaks: "R23",
        sql: &[("'suppressed' THEN 'blocked'", "'suppressed' THEN 'arrived'")],
    },
    DayBug {
        name: "day: a mail on the provider's list counts as arrived",
        day: "arrival-resend-30-of-70-listed",
        breaks: "R23",
        sql: &[("THEN 'on_providers_list'", "THEN 'arrived'")],
    },
    DayBug {
        name: "day: a mailing's slow results are missing",
        day: "arrival-resend-slow-mailing",
        breaks: "R10",
        sql: &[("'set_up*' OR bulk = 0 AND (", "'set_up*' OR (")],
    },
    DayBug {
        name: "day: an alarm never counts as grown",
        day: "refused-password-smtp",
        breaks: "R28",
        sql: &[(
            "reported_at, reported_size, post_state, causes, stops FROM",
            "reported_at, 1000 AS reported_size, post_state, causes, stops FROM",
        )],
    },
];
