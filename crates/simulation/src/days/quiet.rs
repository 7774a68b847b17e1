//! The table's days of a quiet app, where an hour can pass without a mail that shows whether the provider works.

use std::ops::Range;

use super::day::Failure::{MailsOnly, Silence, Status};
use super::day::Family::{Code, Invoice, Receipt};
use super::day::Provider::{Cloudflare, Resend, Ses, Smtp};
use super::day::{Day, Fault, HOUR_MS, MINUTE_MS, Mistake, Provider, SECOND_MS};

/// The minutes in which the day's ten codes are asked for.
const CODE_MINUTES: [i64; 10] = [5, 47, 110, 185, 200, 290, 375, 460, 545, 600];
const INVOICES: i64 = 20;

/// A time in this minute that does not coincide with a tick.
const fn at(minute: i64) -> i64 {
    minute * MINUTE_MS + 7 * SECOND_MS
}

/// A fault begins between the first two codes.
const fn broken_for(hours: i64) -> Range<i64> {
    at(30)..at(30) + hours * HOUR_MS
}

/// A day that ends after so many of its codes.
fn quiet(provider: Provider, name: &str, codes: usize) -> Day {
    let day = Day::new(format!("quiet-{}-{name}", provider.name()), provider);
    CODE_MINUTES[..codes]
        .iter()
        .fold(day, |day, minute| day.job(1, Code, at(*minute)))
}

pub fn all() -> Vec<Day> {
    let whole = |provider, name| quiet(provider, name, CODE_MINUTES.len());
    let outage = |provider, name, failure| whole(provider, name).fault(Fault::Outage(broken_for(8), failure));
    let wrong_key = |provider| Day {
        new_key_at: Some(broken_for(5).end),
        ..whole(provider, "key-5h").fault(Fault::RefusesLogin(broken_for(5)))
    };
    let typos = |provider| {
        whole(provider, "typos")
            .typos(35 * MINUTE_MS, Code, at(10)..at(550))
            .typos(3 * HOUR_MS, Receipt, at(20)..at(550))
    };
    let blip_at = at(CODE_MINUTES[1]);
    let blip =
        |provider| quiet(provider, "20s", 3).fault(Fault::Outage(blip_at..blip_at + 20 * SECOND_MS, Status(503)));
    let unverified = |name| invoices(name, Mistake::UnverifiedSender).each(2 * MINUTE_MS, Code, at(0)..at(150));
    let mut days = Vec::from(Provider::ALL.map(|provider| outage(provider, "8h", Status(503))));
    days.extend([Resend, Smtp, Cloudflare].map(|provider| outage(provider, "8h-silent", Silence)));
    days.extend([Resend, Ses, Smtp].map(|provider| outage(provider, "8h-checks-pass", MailsOnly)));
    days.extend([
        outage(Ses, "8h-fallback", Status(503)).fallback(Resend),
        quiet(Smtp, "1h", 3).fault(Fault::Outage(broken_for(1), Status(503))),
        wrong_key(Resend),
        wrong_key(Smtp),
        typos(Resend),
        typos(Smtp),
        blip(Resend),
        blip(Ses),
        unverified("unverified-subdomain"),
        unverified("unverified-subdomain-fallback").fallback(Smtp),
        // Here the invoices share their family with the codes.
        unverified("unverified-subdomain").through_emails(),
        invoices("missing-family", Mistake::MissingFamily),
    ]);
    days
}

/// Twenty invoices meet a mistake, which is corrected after a silence of over an hour. Then two more come.
fn invoices(name: &str, mistake: Mistake) -> Day {
    Day {
        mistake: Some((mistake, at(130))),
        ..quiet(Resend, name, 0)
            .each(2 * MINUTE_MS, Invoice, at(5)..at(5 + 2 * INVOICES))
            .each(6 * MINUTE_MS, Invoice, at(141)..at(150))
    }
}
