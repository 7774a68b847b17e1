//! Reads the list of troubles for a request. A database that fails is one of them.

use super::plan_limit::{UsedUpPlan, used_up_plan};
use crate::config::Config;
use crate::db::monitoring::troubles::{Measured, Reader, measure};
use crate::mail::trouble::alarm::Alarm;
use crate::mail::trouble::{Facts, Finding, Trouble, judge};
use crate::pipeline::troubles::{list, rules};
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The list, and what was read for it.
pub(crate) struct Troubles {
    pub(crate) findings: Vec<Finding>,
    pub(crate) measured: Result<Measured, DatabaseError>,
    pub(crate) plan_limit: Option<UsedUpPlan>,
}

impl Troubles {
    /// The findings that need a person, and those that are over.
    pub(crate) fn open_and_over(&self, config: &Config) -> (Vec<&Finding>, Vec<&Finding>) {
        let (facts, rules) = (self.measured.as_ref().map(|measured| &measured.facts), rules(config));
        self.findings
            .iter()
            .partition(|finding| !facts.is_ok_and(|facts| facts.is_over(finding, &rules)))
    }
}

pub(crate) async fn read(world: &impl World, config: &Config, reader: Reader) -> Troubles {
    let now = world.now();
    let mut measured = measure(world.database(), config, reader, now).await;
    // An alarm that `/health` has to tell may rest on figures that are otherwise not read for a monitor.
    let is_told_here = |alarm: &Alarm| alarm.is_told_by_health(config.alarm_url.is_some(), now.get());
    if reader == Reader::Monitor
        && measured
            .as_ref()
            .is_ok_and(|read| read.facts.alarms.iter().any(is_told_here))
    {
        measured = measure(world.database(), config, Reader::Operator, now).await;
    }
    let last_tick_at = measured.as_ref().map(|measured| measured.service.last_tick_at);
    let plan_limit = used_up_plan(world, config, last_tick_at).await;
    // While nothing can be recorded, other troubles, such as a stopped relay, would mislead.
    let only = |troubles: &[Trouble]| {
        let counts = troubles
            .iter()
            .map(|trouble| Finding::new(*trouble, 1, now.get()))
            .collect();
        judge(
            &mut Facts {
                counts,
                ..Facts::default()
            },
            &rules(config),
            now.get(),
        )
    };
    let findings = match &mut measured {
        _ if plan_limit.is_some() => only(&[Trouble::DatabasePlanUsedUp]),
        Ok(measured) => list(world, config, &mut measured.facts, now),
        Err(error) => only(troubles_of(error)),
    };
    Troubles {
        findings,
        measured,
        plan_limit,
    }
}

const fn troubles_of(error: &DatabaseError) -> &'static [Trouble] {
    match error {
        DatabaseError::Busy => &[Trouble::DatabaseBusy],
        DatabaseError::Refused { .. } | DatabaseError::OverBudget => &[Trouble::DatabaseRefused],
        DatabaseError::PlanUsedUp { .. } => &[Trouble::DatabasePlanUsedUp],
        // A read fails for lack of space only if the Durable Object's migrations do not fit.
        DatabaseError::Full => &[Trouble::DatabaseFull, Trouble::SchemaMismatch],
        DatabaseError::Closed => &[Trouble::DatabaseClosed],
        DatabaseError::SchemaMismatch => &[Trouble::SchemaMismatch],
        DatabaseError::Constraint { .. } => &[Trouble::DatabaseConstraint],
        DatabaseError::Failed { .. } => &[Trouble::DatabaseStatementFailed],
        DatabaseError::Ambiguous => &[Trouble::DatabaseAmbiguous],
        DatabaseError::Shape => &[Trouble::DatabaseRowShape],
    }
}
