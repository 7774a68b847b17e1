//! The causes for which a guard holds back a mail that is due, each with one entry that describes it.
//!
//! Statements take their lists of causes from here. The schema cannot, so a test compares its list with this table.

use super::codes::Cause;
use super::explain::Why;
use super::facts::Pause;
use super::time::Millis;

/// What ends a wait before the time that the mail was given.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ends {
    /// Nothing does.
    Time,
    /// An operator's `try-now`.
    TryNow,
    /// `try-now`, or the end of a pause (`operate/wake_for_provider.sql`).
    Provider,
    /// The end of the pauses that hold it (`operate/wake.sql`).
    Pause,
    /// A tick that finds its reason gone (`relay/release.sql`, `daily/release.sql`).
    Relay,
}

/// All that the rest of the program knows about one cause of waiting.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    /// What is stored with the mail.
    pub cause: Cause,
    /// What `explain` says.
    pub why: Why,
    /// What ends the wait.
    pub ends: Ends,
    /// Whether the time counts towards `rows_late`. A wait that a person or a setting has asked for does not.
    pub is_late: bool,
    /// Whether each such wait makes the mail's next back-off longer.
    pub backs_off: bool,
    /// Its name in the dashboard's lists.
    pub label: &'static str,
    /// Its sentence in a mail's history.
    pub history: &'static str,
}

/// Declares [`Wait`] together with its entries, so that no variant can lack one.
macro_rules! waits {
    ($(#[doc = $text:literal] $variant:ident { $($field:ident: $value:expr,)+ })+) => {
        /// Why a mail that is due does not go out now.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum Wait {
            $(#[doc = $text] $variant,)+
        }

        impl Wait {
            const ALL: &[Self] = &[$(Self::$variant),+];

            /// Its description.
            pub const fn entry(self) -> Entry {
                match self {
                    $(Self::$variant => Entry { $($field: $value),+ },)+
                }
            }
        }
    };
}

waits! {
    /// Everything or its family is paused.
    Paused {
        cause: Cause::Paused, why: Why::Paused, ends: Ends::Pause, is_late: false, backs_off: false,
        label: "Paused", history: "It waited, because sending was paused.",
    }
    /// Every provider that could take it is paused.
    ProviderDown {
        cause: Cause::ProviderDown, why: Why::Paused, ends: Ends::Provider, is_late: true, backs_off: false,
        label: "Its provider is paused", history: "It waited, because its provider was paused.",
    }
    /// Its provider has refused several mails in a row, and it is a bulk mail or one of those.
    ProviderRefuses {
        cause: Cause::ProviderRefuses, why: Why::Paused, ends: Ends::Provider, is_late: true, backs_off: false,
        label: "The provider refuses mails", history: "It waited, because the provider had refused several mails.",
    }
    /// Its family is not live in this version, or not known.
    OnHold {
        cause: Cause::Held, why: Why::OnHold, ends: Ends::Relay, is_late: false, backs_off: true,
        label: "Its family is on hold", history: "It waited, because its family was on hold.",
    }
    /// Its frozen request is for another account, which may have accepted it.
    OtherAccount {
        cause: Cause::ProviderScopeChanged, why: Why::OtherAccount, ends: Ends::Relay, is_late: true, backs_off: true,
        label: "Waits for a former provider account", history: "It waited for a former provider account.",
    }
    /// Its app has no room for it under `per_day`.
    AppLimit {
        cause: Cause::AppLimit, why: Why::AppLimit, ends: Ends::Relay, is_late: false, backs_off: false,
        label: "Its app has reached its daily limit", history: "It waited, because its app had reached its daily limit.",
    }
    /// Its recipient is in the quiet hours of its family.
    OutsideHours {
        cause: Cause::OutsideHours, why: Why::WaitsForTry, ends: Ends::Time, is_late: false, backs_off: true,
        label: "Quiet hours of the recipient", history: "It waited for the end of the recipient's quiet hours.",
    }
    /// The rate limit has no slot for it.
    RateLimited {
        cause: Cause::RateLimited, why: Why::WaitsForTry, ends: Ends::Time, is_late: true, backs_off: true,
        label: "Waits for the rate limit", history: "It waited for its turn under the rate limit.",
    }
    /// Other large files hold the Worker's memory.
    WorkerBusy {
        cause: Cause::WorkerBusy, why: Why::WaitsForTry, ends: Ends::TryNow, is_late: true, backs_off: false,
        label: "Waits for memory for its files", history: "It waited, because other large files held the memory.",
    }
    /// The file store fails.
    FilesUnavailable {
        cause: Cause::FilesUnavailable, why: Why::WaitsForTry, ends: Ends::TryNow, is_late: true, backs_off: true,
        label: "Files unavailable", history: "It waited, because its files could not be read.",
    }
}

impl Wait {
    /// The entry of a stored cause, if it is one of waiting.
    pub fn entry_of(cause: &str) -> Option<Entry> {
        Self::ALL
            .iter()
            .map(|wait| wait.entry())
            .find(|entry| entry.cause == cause)
    }

    /// The stored causes whose entry meets a condition.
    pub fn causes(condition: fn(&Entry) -> bool) -> Vec<Cause> {
        let entries = Self::ALL.iter().map(|wait| wait.entry());
        entries.filter(condition).map(|entry| entry.cause).collect()
    }
}

impl Entry {
    /// Whether trying the mail at once would change nothing.
    pub const fn ignores_try_now(&self) -> bool {
        !matches!(self.ends, Ends::TryNow | Ends::Provider)
    }
}

/// Whether `try-now` moves a mail with this stored cause.
pub fn can_be_tried_now(cause: &str) -> bool {
    Wait::entry_of(cause).is_none_or(|entry| !entry.ignores_try_now())
}

/// The wait of one mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Waiting<'a> {
    /// Its cause.
    pub wait: Wait,
    /// When it ends by itself, if it does.
    pub until: Option<Millis>,
    /// The pause that is behind it.
    pub pause: Option<&'a Pause>,
}

impl<'a> Waiting<'a> {
    /// A wait until the relay finds its reason gone.
    pub const fn open_ended(wait: Wait) -> Self {
        Self {
            wait,
            until: None,
            pause: None,
        }
    }

    /// A wait for a pause.
    pub const fn for_pause(wait: Wait, pause: &'a Pause, until: Millis) -> Self {
        Self {
            wait,
            until: Some(until),
            pause: Some(pause),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_schema_counts_the_same_waits_as_late() {
        let schema = include_str!("../../migrations/schema.sql");
        let on_purpose = Wait::causes(|entry| !entry.is_late);
        let lists = Vec::from_iter(schema.split(['(', ')']).filter(|list| list.contains("'outside_hours'")));
        assert_eq!(lists.len(), 4);
        for list in lists {
            assert_eq!(list.split(',').count(), on_purpose.len(), "{list}");
            assert!(
                on_purpose.iter().all(|cause| list.contains(&format!("'{cause}'"))),
                "{list}"
            );
        }
    }
}
