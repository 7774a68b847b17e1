//! Quiet hours: the time of day, such as 22:00 to 07:00 in the recipient's time zone, at which the mails of a family
//! must not be sent.

use crate::mail::family::Family;
use crate::mail::time::Millis;
use crate::mail::time::quiet::{is_zone_name, next_permitted};
use crate::ports::Zones;

/// Whether there is a time zone of this name. A zone that exists has an offset at any instant, so time 0 will do.
pub(crate) fn is_zone(zones: &impl Zones, name: &str) -> bool {
    is_zone_name(name) && zones.offset(name, Millis::new(0)).is_some()
}

/// The quiet hours of one mail.
pub(crate) struct QuietHours {
    /// The local start and end of the quiet hours, in minutes since midnight.
    quiet: (u16, u16),
    zone: String,
}

impl QuietHours {
    /// The family's quiet hours in the recipient's zone, or else in the family's; `None` if the family has none.
    pub(crate) fn of(family: &Family, time_zone: Option<&str>) -> Option<Self> {
        family.quiet_hours.map(|quiet| Self {
            quiet,
            zone: time_zone.or(family.time_zone).unwrap_or("UTC").to_owned(),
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
