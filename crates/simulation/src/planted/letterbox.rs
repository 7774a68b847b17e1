//! Bugs of the letterbox.

use super::{BASE, Planted};
use crate::report::Invariant;

pub const ALL: [&Planted; 2] = [&NOBODY_LOOKS, &NOBODY_IS_TOLD];

/// The relay never checks the letterbox, so letters are adopted only if the app wakes the Worker.
static NOBODY_LOOKS: Planted = Planted {
    name: "nobody looks into the letterbox",
    breaks: Invariant::I1,
    sql: &[(
        "WHERE closed_at IS NULL AND seq > 0 LIMIT 1",
        "WHERE closed_at IS NULL AND false LIMIT 1",
    )],
    ..BASE
};

/// A letter that cannot be an intent is closed and forgotten.
static NOBODY_IS_TOLD: Planted = Planted {
    name: "a refused letter is parked nowhere",
    breaks: Invariant::I1,
    schema: &[(
        "AFTER UPDATE OF refused ON letterbox WHEN NEW.refused IS NOT NULL",
        "AFTER UPDATE OF refused ON letterbox WHEN false",
    )],
    ..BASE
};
