//! Look-ups: searches the provider's records for `unknown` mails, whose calls ended without a clear result. The relay
//! (the job that runs every minute) or an operator starts them.
//!
//! A look-up may prove that a mail went out, and never that it did not. The IO steps, and what a crash right after each
//! leaves behind:
//!
//! 1. *Begin* (one transaction): read the mails with their attempts and stored requests, reserve rate-limit slots for
//!    the calls, and postpone the mails' next look-up. After a crash the slots are wasted, and the look-up is repeated
//!    ten minutes later.
//! 2. *Call* the provider, one read in each slot. A crash has the same effect as after step 1.
//! 3. *Finish* (one transaction): a mail that was found becomes `sent`, the others get the time of their next look-up,
//!    and unused slots are returned. If the database's response is lost, the mail's row still shows the result.

mod search;

use core::time::Duration;

use self::search::{Search, SearchEnd, SearchResult, SearchStop};
use crate::config::Config;
use crate::db::operate::operator_log::Attribution;
use crate::db::provider_events::look_up::{BeginRequest, Finding, LookedUp, UnknownMail, UnusedSlots, begin, finish};
use crate::mail::codes::LogCode;
use crate::mail::status::Status;
use crate::mail::time::{Millis, whole_ms};
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, Field, Level, Log as _, World};

/// The most look-ups of one mail by the relay: a mail that ten look-ups over days did not find will hardly appear. A
/// look-up counts only if it asked the provider about this mail, and an operator's never does.
pub const LOOK_UPS_MAX: u32 = 10;
/// The most calls of one look-up. An operator's look-up may need them all.
///
/// Three check message ids that are already stored for the mail, five read pages of the provider's list of sent mails,
/// and ten fetch *candidates*: listed mails whose time, recipient and subject match.
pub const CALLS_MAX: u32 = 18;
/// The first wait before a row is looked up again; it doubles.
const RETRY_WAIT_BASE: Duration = Duration::from_secs(600);
/// The longest such wait.
const RETRY_WAIT_CAP: Duration = Duration::from_secs(86_400);
/// The last millisecond of the year 9999: the due time of a mail whose look-ups are used up.
const NEVER_MS: i64 = 253_402_300_799_999;

/// The initiator and the limits of a look-up.
#[derive(Clone, Copy, Debug)]
pub struct LookUpRequest<'a> {
    /// The operator who asks; `None` for the relay.
    pub attribution: Option<&'a Attribution<'a>>,
    /// The most calls for one mail; [`CALLS_MAX`] is always enough.
    pub calls_max: u32,
    /// The deadline. A call starts only if its timeout ends by then.
    pub ends_at: Millis,
}

/// The result of a look-up for one mail.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LookUpResult {
    /// The provider has the mail: the row is `sent`.
    Sent,
    /// The provider lists no such mail around the time of its attempts. That does not prove that it was not sent.
    NotFound,
    /// Some of the relevant records could not be checked.
    NotConclusive,
    /// The provider has the mail, but its message id is already stored for another mail.
    MessageIdConflict,
    /// The API key lacks permission to read mails.
    RestrictedKey,
    /// This provider has no API for look-ups.
    NotOffered,
    /// The provider did not respond, or the rate limit allowed no call.
    NotNow,
}

impl LookUpResult {
    /// The stable code.
    pub const fn code(self) -> &'static str {
        match self {
            Self::Sent => "sent",
            Self::NotFound => "not_found",
            Self::NotConclusive => "not_conclusive",
            Self::MessageIdConflict => "message_id_conflict",
            Self::RestrictedKey => "restricted_key",
            Self::NotOffered => "not_offered",
            Self::NotNow => "not_now",
        }
    }

    /// The explanation for operators.
    pub const fn why(self) -> &'static str {
        match self {
            Self::Sent => "The provider has this mail: its tags or its Message-ID name the intent.",
            Self::NotFound => {
                "No mail of the time in question is this one. That does not prove that nothing went out: a list may lack a mail."
            }
            Self::NotConclusive => {
                "Some mails that the provider lists for that period could not be checked. Nothing is proved."
            }
            Self::MessageIdConflict => "The provider has this mail, and another intent has its message id.",
            Self::RestrictedKey => "The key may not read mails. Set RESEND_READ_KEY to one with full access.",
            Self::NotOffered => {
                "This provider cannot be asked about a mail. An event may still prove it; or look into the provider's own log, and decide."
            }
            Self::NotNow => "The provider could not be asked now. Ask again later.",
        }
    }
}

/// The result for one mail, and how much was read for it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LookUpReport {
    /// The mail's id.
    pub id: String,
    /// The result.
    pub conclusion: LookUpResult,
    /// The provider's id of the mail, where it is known now.
    pub message_id: Option<String>,
    /// Pages that were read.
    pub pages: usize,
    /// Mails that were read one by one.
    pub candidates: usize,
}

/// Looks up those of these mails that are still `unknown` and unresolved. For the relay, they must also still be due.
///
/// # Errors
/// [`DatabaseError`]. If only the database's response was lost (`Ambiguous`), mails may have been marked `sent`.
pub async fn look_up<W: World>(
    world: &W,
    config: &Config,
    ids: &[&str],
    look_up_request: &LookUpRequest<'_>,
) -> Result<Vec<LookUpReport>, DatabaseError> {
    let now = world.clock().now();
    let timing = &config.timing;
    // Only Resend offers look-ups, so its rate limit applies.
    let interval = config.timing_of(crate::provider::resend::NAME).call_interval_ms();
    let request = BeginRequest {
        ids,
        due_only: look_up_request.attribution.is_none(),
        now,
        look_up_at: now.plus(RETRY_WAIT_BASE),
        lease_ms: whole_ms(timing.lease),
        call_ms: whole_ms(timing.provider_timeout.saturating_add(timing.skew)),
        calls_max: look_up_request.calls_max,
        call_interval_ms: interval,
        rate_limit_wait_ms_max: whole_ms(timing.rate_limit_wait),
    };
    let plan = begin(world.database(), &request).await?;
    if plan.mails.is_empty() {
        return Ok(Vec::new());
    }
    let mut search = Search::new(world, config, &plan, look_up_request.ends_at);
    let mut searched = Vec::with_capacity(plan.mails.len());
    for unknown in &plan.mails {
        searched.push(search.search_for(unknown, look_up_request.calls_max).await);
    }
    let now = world.clock().now();
    // The time at which the rate-limit slots of this many calls end.
    let end_of_slots = |calls: u32| {
        plan.first_slot_at
            .saturating_add(i64::from(calls).saturating_mul(interval))
    };
    let first_provider = plan.mails.first().and_then(|unknown| unknown.provider.as_deref());
    let unused = UnusedSlots {
        provider: first_provider.unwrap_or_default(),
        // The database frees the unused slots only if the rate limit is still booked until exactly this time. If none
        // were reserved, `i64::MIN` matches nothing.
        taken_until: if plan.has_slots {
            end_of_slots(search.calls_max())
        } else {
            i64::MIN
        },
        used_until: end_of_slots(search.calls()),
    };
    let findings: Vec<Finding> = plan
        .mails
        .iter()
        .zip(&searched)
        .map(|(unknown, searched)| searched.finding(unknown, look_up_request, now))
        .collect();
    // An operator looks up one mail at a time, and its result goes into the operator log.
    let result = searched.first().map_or("not_now", SearchResult::code);
    let attribution = look_up_request.attribution.map(|attribution| (attribution, result));
    let rows = finish(world.database(), now, &findings, &unused, attribution).await?;
    let reports: Vec<LookUpReport> = plan
        .mails
        .iter()
        .zip(searched)
        .map(|(unknown, searched)| searched.report(unknown, &rows))
        .collect();
    for report in &reports {
        log_report(world, report);
    }
    Ok(reports)
}

fn log_report<W: World>(world: &W, report: &LookUpReport) {
    let id = ("outboxId", Field::Id(&report.id));
    let fields = [
        id,
        ("result", Field::Code(report.conclusion.code())),
        ("pages", Field::count(report.pages)),
        ("candidates", Field::count(report.candidates)),
    ];
    world.log().write(Level::Info, LogCode::LookedUp, &fields);
    match report.conclusion {
        LookUpResult::RestrictedKey => world.log().write(Level::Warn, LogCode::LookUpRefused, &[id]),
        LookUpResult::MessageIdConflict => world.log().write(Level::Alarm, LogCode::MessageIdConflict, &[id]),
        LookUpResult::Sent
        | LookUpResult::NotFound
        | LookUpResult::NotConclusive
        | LookUpResult::NotOffered
        | LookUpResult::NotNow => {}
    }
}

impl SearchResult {
    /// The code of the result, before anything is written.
    const fn code(&self) -> &'static str {
        match &self.end {
            SearchEnd::Found(_) => "found",
            SearchEnd::NotFound | SearchEnd::Incomplete | SearchEnd::Stopped(_) => self.conclusion().code(),
        }
    }

    const fn conclusion(&self) -> LookUpResult {
        match &self.end {
            // This is only used if the mail did not become `sent`, which means that another mail has the id.
            SearchEnd::Found(_) => LookUpResult::MessageIdConflict,
            SearchEnd::NotFound => LookUpResult::NotFound,
            // `UsedUp` means that the look-up ran out of calls or time.
            SearchEnd::Incomplete | SearchEnd::Stopped(SearchStop::UsedUp) => LookUpResult::NotConclusive,
            SearchEnd::Stopped(SearchStop::Restricted) => LookUpResult::RestrictedKey,
            SearchEnd::Stopped(SearchStop::NotOffered) => LookUpResult::NotOffered,
            SearchEnd::Stopped(SearchStop::Throttled(_) | SearchStop::NoResponse | SearchStop::NoSlot) => {
                LookUpResult::NotNow
            }
        }
    }

    /// Builds the update for the mail's row.
    ///
    /// A look-up does not count towards [`LOOK_UPS_MAX`] if a missing permission or a rate limit cut it short, if it
    /// made no call, or if an operator started it.
    fn finding(&self, unknown: &UnknownMail, request: &LookUpRequest<'_>, now: Millis) -> Finding {
        let made_no_call = self.calls == 0;
        // A wait of `None` selects the doubling back-off below.
        let (message_id, was_full_search, wait) = match &self.end {
            SearchEnd::Found(id) => (Some(id.clone()), true, None),
            SearchEnd::Stopped(SearchStop::UsedUp) if made_no_call => (None, false, Some(RETRY_WAIT_BASE)),
            // Too little is stored about the mail to search for it, and that will hardly change soon.
            SearchEnd::Incomplete if made_no_call => (None, false, Some(RETRY_WAIT_CAP)),
            SearchEnd::NotFound
            | SearchEnd::Incomplete
            | SearchEnd::Stopped(SearchStop::NoResponse | SearchStop::UsedUp) => (None, true, None),
            SearchEnd::Stopped(SearchStop::Throttled(wait)) => (None, false, Some(*wait)),
            SearchEnd::Stopped(SearchStop::Restricted | SearchStop::NotOffered | SearchStop::NoSlot) => {
                (None, false, Some(RETRY_WAIT_BASE))
            }
        };
        let counts = request.attribution.is_none() && was_full_search;
        let look_ups = unknown.look_ups.saturating_add(u32::from(counts));
        let wait = wait.unwrap_or_else(|| {
            RETRY_WAIT_BASE
                .saturating_mul(1 << unknown.look_ups.min(16))
                .min(RETRY_WAIT_CAP)
        });
        Finding {
            id: unknown.id.clone(),
            message_id,
            look_ups,
            look_up_at: if look_ups < LOOK_UPS_MAX {
                now.plus(wait).get()
            } else {
                NEVER_MS
            },
        }
    }

    /// The mail's row overrides the search, since somebody else may have proved it `sent` meanwhile.
    fn report(self, unknown: &UnknownMail, rows: &[LookedUp]) -> LookUpReport {
        let conclusion = self.conclusion();
        let sent = rows
            .iter()
            .find(|row| row.id == unknown.id && row.status == Status::Sent);
        let found = match self.end {
            SearchEnd::Found(id) => Some(id),
            SearchEnd::NotFound | SearchEnd::Incomplete | SearchEnd::Stopped(_) => None,
        };
        LookUpReport {
            id: unknown.id.clone(),
            conclusion: if sent.is_some() { LookUpResult::Sent } else { conclusion },
            message_id: sent.map_or(found, |row| row.provider_message_id.clone()),
            pages: self.pages,
            candidates: self.candidates,
        }
    }
}
