//! Quiet hours: when a family's mails must not be sent, in each recipient's time zone.

use crate::mail::family::Family;
use crate::mail::time::Millis;
use crate::mail::time::quiet::{is_zone_name, next_permitted};
use crate::ports::Zones;

/// Whether there is a zone of this name.
pub(crate) fn is_zone(zones: &impl Zones, name: &str) -> bool {
    is_zone_name(name) && zones.offset(name, Millis::new(0)).is_some()
}

/// The quiet hours of one mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct QuietHours {
    /// The local start and end of the quiet hours.
    quiet: (u16, u16),
    zone: String,
}

impl QuietHours {
    /// The family's quiet hours in the recipient's zone, or else in the family's; `None` if the family has none.
    pub(crate) fn of(family: &Family, time_zone: Option<&str>) -> Option<Self> {
        family.quiet_hours.map(|quiet| Self {
            quiet,
            zone: time_zone.unwrap_or(family.time_zone).to_owned(),
        })
    }

    /// The zone's UTC offsets at two instants. Mails of one family with equal offsets have the same quiet hours in
    /// between.
    pub(crate) fn utc_offsets(&self, zones: &impl Zones, between: (Millis, Millis)) -> [Option<i32>; 2] {
        [between.0, between.1].map(|at| zones.offset(&self.zone, at))
    }

    /// The earliest time from `at` on at which the mail may be sent; `None` if the time zone is unknown.
    pub(crate) fn earliest_call_at(&self, zones: &impl Zones, at: Millis) -> Option<Millis> {
        if !is_zone_name(&self.zone) {
            return None;
        }
        next_permitted(self.quiet, at, &|at| zones.offset(&self.zone, at))
    }
}
