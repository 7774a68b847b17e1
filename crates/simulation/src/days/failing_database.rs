//! Days on which nine in ten calls to the database fail for 80 minutes. No Worker dies, so no mail may be blamed for
//! it.

use super::day::{Day, Family, MINUTE_MS, Provider};
use super::open_store;
use super::record::Record;

const FAILS_FROM_MS: i64 = 5 * MINUTE_MS;
const FAILS_UNTIL_MS: i64 = 85 * MINUTE_MS;
/// Each plays differently, since a day's random numbers follow from the times of its mails.
const VARIANTS: i64 = 3;

pub fn check() {
    let store = open_store();
    for provider in Provider::ALL {
        for variant in 0..VARIANTS {
            let receipts = FAILS_FROM_MS + 1_000 * (variant + 1)..FAILS_FROM_MS + 30 * MINUTE_MS;
            let day = Day {
                database_fails: FAILS_FROM_MS..FAILS_UNTIL_MS,
                watched_until: FAILS_UNTIL_MS + 15 * MINUTE_MS,
                ..Day::new("failing-database", provider).each(MINUTE_MS, Family::Receipt, receipts)
            };
            judge(&Record::play(&day, &store, true), variant);
        }
    }
}

fn judge(record: &Record, variant: i64) {
    let (day, posts) = (&record.day, &record.reports.posts);
    let name = format!("{:?} {variant}", day.provider);
    let blamed = record.trace.iter().find(|line| line.contains("claims_exhausted"));
    assert_eq!(blamed, None, "{name}");
    for (number, ending) in record.endings.iter().enumerate() {
        let copies = record.sealpost.calls_for(number).filter(|call| call.delivers()).count();
        // Only Resend recognises a repeated call. Elsewhere, a mail whose attempt has no outcome stays in doubt.
        let may_be_unknown = day.provider != Provider::Resend && ending.state == "unknown" && copies <= 1;
        let has_left = ending.state == "sent" && record.sealpost.left_at(number) <= Some(day.watched_until);
        assert!(
            may_be_unknown || (has_left && copies == 1),
            "{name}: mail {number} is {}",
            ending.state
        );
    }
    let first = posts.first().map_or("", String::as_str);
    assert!(
        first.contains("The database has probably been failing"),
        "{name}: {posts:?}"
    );
}
