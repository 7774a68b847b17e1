//! Figures and alarms.

pub mod alarms;
pub mod causes;
pub mod figures;
pub mod metrics;
pub mod rates;
pub mod refusals;
pub mod samples;
