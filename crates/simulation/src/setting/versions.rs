//! The versions of the program that a run may have, and their settings.

use std::sync::OnceLock;

use sealpost::config::Config;
use sealpost::config::policy::{FamilyVersion, Policy};
use sealpost::mail::family::Mode;
use sealpost_testkit::config_with;

use super::{HELD_FAMILY, SHADOW_FAMILY, SWITCHED_FAMILY};
use crate::paced::{self, Pace};
use crate::times;
use crate::urgent::{URGENCIES, Urgency};
use crate::whole::REQUESTED_FAMILY;

/// A version of the program with its settings.
pub struct Version {
    pub config: Config,
}

/// Settings that the versions of a run share.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Profile {
    /// Production's own, without a pace.
    Usual,
    /// Short leases and waits, one call at a time.
    Short,
    /// A provider that keeps no keys.
    WindowZero,
    /// The provider's pace, and the free plan's budget.
    Paced,
    /// A window of ten minutes, half of it usable, so that it closes within an outage.
    ShortWindow,
    /// Cloudflare Email Service: no keys, and events that name nothing but its own id.
    Binding,
}

pub const PROFILES: [Profile; 6] = [
    Profile::Usual,
    Profile::Short,
    Profile::WindowZero,
    Profile::Paced,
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
            Self::Paced => &[
                ("PACE_PER_SECOND", "2"),
                ("PACE_WAIT_MS", "3000"),
                ("SUBREQUEST_BUDGET", "30"),
            ],
            Self::ShortWindow => &[
                ("PROVIDER_WINDOW_MS", "600000"),
                ("PROVIDER_WINDOW_MARGIN_MS", "300000"),
            ],
            Self::Binding => &[("PROVIDER", "cloudflare"), ("EMAIL", "a binding")],
        }
    }

    const fn other_provider(self) -> &'static [(&'static str, &'static str)] {
        match self {
            Self::Binding => &[("PROVIDER", "resend")],
            Self::Usual | Self::Short | Self::WindowZero | Self::Paced | Self::ShortWindow => Self::Binding.settings(),
        }
    }
}

/// Which program a version is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Program {
    /// The first.
    First,
    /// Another layout and sender, and a second key secret; one family runs in shadow that others send.
    Changed,
    /// Rolled back: it does not know invitations.
    RolledBack,
    /// The first, with another account at the provider.
    OtherAccount,
    /// The first, with another provider.
    OtherProvider,
    /// The last: every family but the shadowed one is live.
    Last,
    /// The last, with the other account.
    LastOtherAccount,
}

/// Every program.
pub const PROGRAMS: [Program; 7] = [
    Program::First,
    Program::Changed,
    Program::RolledBack,
    Program::OtherAccount,
    Program::OtherProvider,
    Program::Last,
    Program::LastOtherAccount,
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

    fn kinds(self) -> Vec<FamilyVersion> {
        let mut kinds = Policy::built_in_kinds();
        for kind in &mut kinds {
            times::change(&mut kind.family);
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
        const BOTH: (&str, &str) = ("KEY_SECRETS", "k2:bmV3LXNlY3JldC1vZi0xNg==,k1:MDEyMzQ1Njc4OWFiY2RlZg==");
        /// Mails may be left that were frozen for the other provider.
        const BINDING: (&str, &str) = ("EMAIL", "a binding");
        /// The relay looks up what nobody knows.
        const READS: (&str, &str) = ("RESEND_READ_KEY", "re_reads");
        const UUIDS: (&str, &str) = ("RESEND_IDS", "uuid");
        match self {
            Self::First | Self::RolledBack | Self::OtherProvider => &[],
            Self::Changed => &[("MAIL_FROM", "Other <other@example.net>"), BOTH, READS, UUIDS],
            Self::Last => &[("MAIL_FROM", "Other <other@example.net>"), BOTH, READS, BINDING],
            Self::OtherAccount => &[("PROVIDER_SCOPE", "other")],
            Self::LastOtherAccount => &[
                ("MAIL_FROM", "Other <other@example.net>"),
                BOTH,
                ("PROVIDER_SCOPE", "other"),
            ],
        }
    }
}

/// A version's configuration; made once.
pub fn version(
    profile: Profile,
    pace: Pace,
    urgency: Urgency,
    program: Program,
    has_fallback: bool,
) -> &'static Version {
    const POLICIES: usize = paced::PACES.len() * URGENCIES.len() * PROGRAMS.len();
    static POLICY: [OnceLock<Policy>; POLICIES] = [const { OnceLock::new() }; _];
    static VERSIONS: [OnceLock<Version>; 2 * PROFILES.len() * POLICIES] = [const { OnceLock::new() }; _];
    let policy = (pace as usize * URGENCIES.len() + urgency as usize) * PROGRAMS.len() + program as usize;
    VERSIONS[(2 * profile as usize + usize::from(has_fallback)) * POLICIES + policy].get_or_init(|| {
        let mut settings = program.settings().to_vec();
        if program == Program::OtherProvider {
            settings.extend(profile.other_provider());
        }
        if has_fallback {
            let has_the_binding = (profile == Profile::Binding) != (program == Program::OtherProvider);
            let fallback = if has_the_binding { "resend" } else { "cloudflare" };
            settings.extend([("FALLBACK_PROVIDER", fallback), ("EMAIL", "a binding")]);
        }
        // The first of a name counts.
        settings.extend(pace.settings());
        settings.extend(profile.settings());
        let mut config = config_with(&settings);
        config.policy = POLICY[policy].get_or_init(|| Policy::of(urgency.kinds(pace.kinds(program.kinds()))));
        config.timing = config.timing.for_families(config.policy);
        Version { config }
    })
}
