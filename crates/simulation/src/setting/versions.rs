//! The Worker configurations that a simulated run can deploy.
//!
//! A `Profile` gives the provider and timing for the whole run. A `Program` gives the differences between the versions
//! that run side by side or one after another. All versions run the same code.

use std::collections::BTreeMap;
use std::sync::Mutex;

use sealpost::config::Config;
use sealpost::config::policy::{FamilyVersion, Policy};
use sealpost::mail::family::Mode;
use sealpost_testkit::config_with;

use super::{HELD_FAMILY, SHADOW_FAMILY, SWITCHED_FAMILY};
use crate::fallback::Routes;
use crate::full_messages::REQUESTED_FAMILY;
use crate::rate_limited::Buckets;
use crate::times;
use crate::urgent::Urgency;

/// The address of the simulated mail server. No real socket is opened.
pub const SMTP_URL: &str = "smtps://user:password@mail.invalid";

/// Settings that the versions of a run share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Production settings, without a rate limit.
    Usual,
    /// Short leases, timeouts and waits, and few calls at a time.
    Short,
    /// A provider without idempotency keys.
    WindowZero,
    /// A provider rate limit, and a subrequest budget that fits Cloudflare's free plan.
    RateLimited,
    /// Idempotency keys last ten minutes, half of which is usable, so that they can expire during an outage.
    ShortWindow,
    /// Cloudflare Email Service: no idempotency keys, and events that carry only the provider's message id.
    Binding,
    /// Amazon SES: no idempotency keys.
    Ses,
    /// An SMTP server: no idempotency keys.
    Smtp,
    /// SMTP with Resend as the fallback and `at_least_once`. Used only in scripted runs.
    SecondCopy,
}

/// The profiles for Resend and Cloudflare. SES and SMTP are drawn separately.
pub const PROFILES: [Profile; 6] = [
    Profile::Usual,
    Profile::Short,
    Profile::WindowZero,
    Profile::RateLimited,
    Profile::ShortWindow,
    Profile::Binding,
];

impl Profile {
    const fn settings(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::Usual => &[("LEASE_MS", "300000")],
            Self::Short => &[
                ("CALLS_AT_ONCE", "2"),
                ("SUBREQUEST_BUDGET", "14"),
                ("PROVIDER_TIMEOUT_MS", "5000"),
                ("DATABASE_TIMEOUT_MS", "3000"),
                ("PACE_WAIT_MS", "5000"),
                ("LEASE_MS", "40000"),
                ("BACKOFF_BASE_MS", "1000"),
                ("ENQUEUED_PATIENCE_MS", "120000"),
                ("LONE_DEATHS_MAX", "2"),
            ],
            Self::WindowZero => &[
                ("PROVIDER_WINDOW_MS", "0"),
                ("CALLS_AT_ONCE", "2"),
                ("SUBREQUEST_BUDGET", "20"),
            ],
            Self::RateLimited => &[
                ("PACE_PER_SECOND", "2"),
                ("PACE_WAIT_MS", "3000"),
                ("SUBREQUEST_BUDGET", "30"),
            ],
            Self::ShortWindow => &[
                ("PROVIDER_WINDOW_MS", "600000"),
                ("PROVIDER_WINDOW_MARGIN_MS", "300000"),
            ],
            Self::Binding | Self::Ses | Self::Smtp | Self::SecondCopy => &[],
        }
    }

    pub const fn provider(self) -> &'static str {
        match self {
            Self::Binding => "cloudflare",
            Self::Ses => "ses",
            Self::Smtp | Self::SecondCopy => "smtp",
            Self::Usual | Self::Short | Self::WindowZero | Self::RateLimited | Self::ShortWindow => "resend",
        }
    }
}

/// The settings with which a provider is reached. All versions have Resend's.
fn access(provider: &str) -> &'static [(&'static str, &'static str)] {
    match provider {
        "cloudflare" => &[("EMAIL", "a binding")],
        "ses" => &[
            ("SES_REGION", "eu-west-1"),
            ("AWS_ACCESS_KEY_ID", "ID"),
            ("AWS_SECRET_ACCESS_KEY", "secret"),
        ],
        "smtp" => &[("SMTP_URL", SMTP_URL)],
        _ => &[],
    }
}

/// A version of the Worker within a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    /// The baseline version.
    First,
    /// A changed template and sender, a second entry in `KEY_SECRETS`, and one family (mail type) in shadow mode, where
    /// mails are recorded but not sent.
    Changed,
    /// An older version that lacks the family `invitation`.
    RolledBack,
    /// The first, with another account at the provider.
    OtherAccount,
    /// The first, with another provider.
    OtherProvider,
    /// Deployed after the fault phase. No family is on hold, so all mails can finish.
    Last,
    /// The last, with the other account.
    LastOtherAccount,
}

/// The versions that may run beside the first during the fault phase.
pub const SECOND_PROGRAMS: [Program; 4] = [
    Program::Changed,
    Program::RolledBack,
    Program::OtherAccount,
    Program::OtherProvider,
];

impl Program {
    pub const fn name(self) -> &'static str {
        match self {
            Self::First => "first",
            Self::Changed => "changed",
            Self::RolledBack => "rolled back",
            Self::OtherAccount => "other account",
            Self::OtherProvider => "other provider",
            Self::Last => "last",
            Self::LastOtherAccount => "last, other account",
        }
    }

    /// This version's families: the built-in ones, with the options and modes that the simulation needs.
    fn kinds(self) -> Vec<FamilyVersion> {
        let mut kinds = Policy::built_in_kinds();
        for kind in &mut kinds {
            // Give one family quiet hours, and let another be sent despite complaints about other mail.
            times::set_quiet_hours(&mut kind.family);
            kind.family.requested = kind.family.name == REQUESTED_FAMILY;
            let last = matches!(self, Self::Last | Self::LastOtherAccount);
            match kind.family.name {
                HELD_FAMILY if !last => kind.family.mode = Mode::Hold,
                SHADOW_FAMILY => kind.family.mode = Mode::Shadow,
                SWITCHED_FAMILY if self == Self::Changed => kind.family.mode = Mode::Shadow,
                "invitation" if last || self == Self::Changed => kind.version = Some("changed"),
                _ => {}
            }
        }
        if self == Self::RolledBack {
            kinds.retain(|kind| kind.family.name != "invitation");
        }
        kinds
    }

    fn settings(self) -> &'static [(&'static str, &'static str)] {
        /// The secrets from which deduplication keys are derived: a new one and then the old one, as during a rotation.
        const BOTH_SECRETS: (&str, &str) = ("KEY_SECRETS", "k2:bmV3LXNlY3JldC1vZi0xNg==,k1:MDEyMzQ1Njc4OWFiY2RlZg==");
        /// Lets the last version send mails whose stored requests were prepared for Cloudflare.
        const BINDING: (&str, &str) = ("EMAIL", "a binding");
        /// Lets the cron job look up at Resend whether `unknown` mails were sent.
        const READ_KEY: (&str, &str) = ("RESEND_READ_KEY", "re_reads");
        /// Gives mails that arrive through the Resend-compatible API a UUID as their id.
        const UUIDS: (&str, &str) = ("RESEND_IDS", "uuid");
        match self {
            Self::First | Self::RolledBack | Self::OtherProvider => &[],
            Self::Changed => &[
                ("MAIL_FROM", "Other <other@example.net>"),
                BOTH_SECRETS,
                READ_KEY,
                UUIDS,
            ],
            Self::Last => &[
                ("MAIL_FROM", "Other <other@example.net>"),
                BOTH_SECRETS,
                READ_KEY,
                BINDING,
            ],
            Self::OtherAccount => &[("PROVIDER_SCOPE", "other")],
            Self::LastOtherAccount => &[
                ("MAIL_FROM", "Other <other@example.net>"),
                BOTH_SECRETS,
                ("PROVIDER_SCOPE", "other"),
            ],
        }
    }
}

/// Builds a version's configuration. It is leaked to make it `'static`, and cached so that each variant leaks only
/// once.
///
/// `routes.other` is the run's fallback provider, which this version uses only with `has_fallback`.
pub fn version(
    profile: Profile,
    rate_limit: Buckets,
    urgency: Urgency,
    program: Program,
    has_fallback: bool,
    routes: Routes,
) -> &'static Config {
    static CACHE: Mutex<BTreeMap<([u8; 5], Routes), &Config>> = Mutex::new(BTreeMap::new());
    let key = [
        profile as u8,
        rate_limit as u8,
        urgency as u8,
        program as u8,
        has_fallback.into(),
    ];
    let mut cache = CACHE.lock().expect("nothing panics with it");
    cache.entry((key, routes)).or_insert_with(|| {
        // `OtherProvider` switches the primary provider, and makes the run's usual one its fallback.
        let (primary, fallback) = match (program == Program::OtherProvider, profile.provider()) {
            (true, "resend") => ("cloudflare", "resend"),
            (true, first) => ("resend", first),
            (false, first) => (first, routes.other),
        };
        let mut settings = [
            program.settings(),
            &[("PROVIDER", primary)],
            access(primary),
            access(profile.provider()),
        ]
        .concat();
        settings.extend(has_fallback.then_some(("FALLBACK_PROVIDER", fallback)));
        // The last version needs the fallback's credentials too, for mails whose stored requests were prepared for it.
        if has_fallback || matches!(program, Program::Last | Program::LastOtherAccount) {
            settings.extend(access(routes.other));
        }
        // The first value of a setting wins, so the rate limit overrides the profile.
        settings.extend(rate_limit.settings());
        settings.extend(profile.settings());
        let mut config = config_with(&settings);
        let mut kinds = urgency.kinds(rate_limit.kinds(program.kinds()));
        for FamilyVersion { family, .. } in &mut kinds {
            family.at_least_once = routes.at_least_once_families().contains(&family.name);
        }
        config.policy = Box::leak(Box::new(Policy::of(kinds)));
        config.timing = config.timing.for_families(config.policy);
        Box::leak(Box::new(config))
    })
}
