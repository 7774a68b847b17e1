//! Planted bugs in waking held mails, and in the health checks that they wait for.

use super::{Planted, in_sql};
use crate::invariant::Invariant::{NoMailOverdue, PausesRespected};

pub static ALL: [Planted; 2] = [
    // Without new mail, nothing finds out that the fault is over.
    in_sql(
        "waking: no held mail tests a pause",
        NoMailOverdue,
        &[("WHERE :wakes_probes", "WHERE false AND :wakes_probes")],
    ),
    // Any number of Workers may check at once.
    in_sql(
        "waking: a health check reserves nothing",
        PausesRespected,
        &[(
            "SET probe_token = :token, until = :probe_ends WHERE scope = :scope",
            "SET until = min(until, :probe_ends) WHERE scope = :scope",
        )],
    ),
];
