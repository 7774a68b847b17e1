//! Time zone offsets for native tests. The Worker gets them from JavaScript's `Intl`, which is not available here.

use jiff::Timestamp;
use jiff::tz::TimeZoneDatabase;

use sealpost::mail::time::Millis;
use sealpost::ports::Zones;

/// Looks up time zones in the copy of the IANA database that `jiff` bundles.
#[derive(Clone, Copy, Debug)]
pub struct BundledZones;

impl Zones for BundledZones {
    fn offset(&self, zone: &str, at: Millis) -> Option<i32> {
        let zone = TimeZoneDatabase::bundled().get(zone).ok()?;
        let first = Timestamp::MIN.as_millisecond();
        let at = Timestamp::from_millisecond(at.get().clamp(first, Timestamp::MAX.as_millisecond())).ok()?;
        Some(zone.to_offset(at).seconds())
    }
}
