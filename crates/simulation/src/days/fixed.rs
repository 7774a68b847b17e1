//! The days of the table.

use super::day::Family::{BatchedNewsletter, Code, Newsletter, Receipt, Reset};
use super::day::Provider::{Cloudflare, Resend, Ses, Smtp};
use super::day::{Day, Failure, Fault, HOUR_MS, Limit, MINUTE_MS, Provider, SECOND_MS};

/// When each family's first mail is asked for. None coincides with a tick.
const FIRST_CODE_MS: i64 = 7 * SECOND_MS;
const FIRST_RECEIPT_MS: i64 = 16 * SECOND_MS;
const FIRST_RESET_MS: i64 = 49 * SECOND_MS;
/// When a fault or a large job begins. The next mail is a code.
const TROUBLE_AT_MS: i64 = 33 * SECOND_MS;
/// For how long mails keep coming after an outage.
const AFTERMATH_MS: i64 = 5 * MINUTE_MS;

const RECEIPTS: usize = 300;
const MAILING_MAILS: usize = 1_500;
const OUTAGES_MS: [(&str, i64); 3] = [("20s", 20 * SECOND_MS), ("3m", 3 * MINUTE_MS), ("30m", 30 * MINUTE_MS)];
const UNAVAILABLE: Failure = Failure::Status(503);

pub fn all() -> Vec<Day> {
    [limits(), single_faults(), mailings(), mistakes(), outages()].concat()
}

/// A code each 30 seconds, a receipt each minute, and a password reset every other minute.
fn usual(name: impl Into<String>, provider: Provider, until: i64) -> Day {
    Day::new(name, provider)
        .each(30 * SECOND_MS, Code, FIRST_CODE_MS..until)
        .each(MINUTE_MS, Receipt, FIRST_RECEIPT_MS + 30 * SECOND_MS..until)
        .each(2 * MINUTE_MS, Reset, FIRST_RESET_MS..until)
}

fn limits() -> Vec<Day> {
    let day = |name, provider, minutes: i64| {
        Day::new(format!("limit-{name}"), provider)
            .each(7 * SECOND_MS, Code, FIRST_CODE_MS..minutes * MINUTE_MS)
            .job(RECEIPTS, Receipt, TROUBLE_AT_MS)
    };
    vec![
        day("resend-10-a-second", Resend, 2),
        day("resend-shared-key", Resend, 3).limit(Limit::SharedKey),
        day("ses-14-a-second", Ses, 2),
        day("ses-1-a-second", Ses, 5).limit(Limit::PerSecond(1)),
        day("microsoft-3-connections", Smtp, 3).limit(Limit::Connections(3)),
        day("exchange-30-a-minute", Smtp, 5).limit(Limit::PerMinute(30)),
        day("cloudflare-60-a-minute", Cloudflare, 5).limit(Limit::PerMinute(60)),
    ]
}

fn single_faults() -> Vec<Day> {
    let once = |status| Fault::FailsOnce(TROUBLE_AT_MS, Failure::Status(status));
    vec![
        usual("one-429-resend", Resend, 2 * MINUTE_MS).fault(Fault::ThrottlesOnce(TROUBLE_AT_MS)),
        usual("one-503-ses", Ses, 2 * MINUTE_MS).fault(once(503)),
        usual("one-503-cloudflare", Cloudflare, 2 * MINUTE_MS).fault(once(503)),
        usual("one-500-resend-fallback", Resend, 35 * MINUTE_MS)
            .fault(once(500))
            .fallback(Ses),
        usual("one-500-ses-fallback", Ses, 35 * MINUTE_MS)
            .fault(once(500))
            .fallback(Resend),
    ]
}

fn mailings() -> Vec<Day> {
    let day = |name, provider, family| {
        Day::new(format!("mailing-{name}"), provider)
            .each(30 * SECOND_MS, Code, FIRST_CODE_MS..6 * MINUTE_MS)
            .each(20 * SECOND_MS, Receipt, FIRST_RECEIPT_MS..6 * MINUTE_MS)
            .job(MAILING_MAILS, family, TROUBLE_AT_MS)
    };
    vec![
        day("resend-unbatched", Resend, Newsletter),
        day("smtp-unbatched", Smtp, Newsletter),
        day("microsoft-unbatched", Smtp, Newsletter).limit(Limit::Connections(3)),
        day("ses-batch-fallback", Ses, BatchedNewsletter).fallback(Resend),
        day("ses-down-batch-fallback", Ses, BatchedNewsletter)
            .fault(Fault::Outage(0..30 * MINUTE_MS, UNAVAILABLE))
            .fallback(Resend),
        Day::new("newsletters-smtp-100-an-hour", Smtp)
            .limit(Limit::PerHour(100))
            .each(10 * MINUTE_MS, Code, FIRST_CODE_MS..HOUR_MS + 20 * MINUTE_MS)
            .job(150, Newsletter, TROUBLE_AT_MS),
    ]
}

fn mistakes() -> Vec<Day> {
    let typos = |provider: Provider| {
        usual(format!("typos-{}", provider.name()), provider, 4 * MINUTE_MS)
            .typos(5 * SECOND_MS, Code, TROUBLE_AT_MS..2 * MINUTE_MS)
            .typos(15 * SECOND_MS, Receipt, FIRST_RECEIPT_MS..2 * MINUTE_MS)
    };
    let refusal = TROUBLE_AT_MS..TROUBLE_AT_MS + 30 * MINUTE_MS;
    let password = usual("refused-password-smtp", Smtp, refusal.end + AFTERMATH_MS).fault(Fault::RefusesLogin(refusal));
    vec![typos(Resend), typos(Smtp), password]
}

fn outages() -> Vec<Day> {
    let day = |provider: Provider, (length, length_ms): (&str, i64), suffix, failure| {
        let time = TROUBLE_AT_MS..TROUBLE_AT_MS + length_ms;
        let name = format!("outage-{}-{length}{suffix}", provider.name());
        usual(name, provider, time.end + AFTERMATH_MS).fault(Fault::Outage(time, failure))
    };
    let [short, medium, long] = OUTAGES_MS;
    let mut days = Vec::new();
    for provider in Provider::ALL {
        days.extend(OUTAGES_MS.map(|length| day(provider, length, "", UNAVAILABLE)));
    }
    let night = TROUBLE_AT_MS..TROUBLE_AT_MS + 30 * MINUTE_MS;
    days.extend([
        day(Ses, long, "-checks-pass", Failure::MailsOnly),
        day(Resend, medium, "-silent", Failure::Silence),
        // No new mail reveals the recovery.
        Day::new("outage-resend-30m-no-codes", Resend)
            .each(MINUTE_MS, Receipt, FIRST_RECEIPT_MS..night.end)
            .fault(Fault::Outage(night, UNAVAILABLE)),
        day(Resend, medium, "-fallback", UNAVAILABLE).fallback(Ses),
        day(Ses, long, "-fallback", UNAVAILABLE).fallback(Resend),
        day(Cloudflare, short, "-fallback", UNAVAILABLE).fallback(Smtp),
        day(Smtp, medium, "-fallback", UNAVAILABLE).fallback(Cloudflare),
    ]);
    days
}
