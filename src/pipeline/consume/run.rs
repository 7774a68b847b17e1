//! From claimed mails to settled ones: the steps of a batch, in their order.

use core::time::Duration;
use std::collections::{BTreeMap, BTreeSet};

use super::calls::{Called, call_all};
use super::decision::{self, AckOrRetry};
use super::judge::{is_probe, judge};
use super::lists::put_together;
use super::render::render;
use super::request::{Bytes, Request, requests};
use super::slots::{Pace, Slot};
use super::verdict::{NotCalled, behind_a_probe, not_called};
use super::waves;
use crate::config::Config;
use crate::config::timing::BATCH_MAX;
use crate::db::consume::change::Change;
use crate::db::consume::claim::{ClaimRequest, Claimed, claim};
use crate::db::consume::open::{OpenRequest, Opened, Opening, open};
use crate::db::consume::standing::MailState;
use crate::mail::codes::LogCode;
use crate::mail::id::claim_token;
use crate::mail::proof::frozen::freeze;
use crate::mail::status;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::database::DatabaseError;
use crate::ports::{Clock as _, Field, Level, Log as _, World, random_number};

/// Letters with their attachments, and frozen requests, that one claim brings back at most: the answer must fit into a Worker's
/// memory several times. One mail alone is never larger: 256 KiB and 2 MiB in base64, or a request made of them.
const CLAIM_BYTES_MAX: usize = 4 * 1024 * 1024;
/// Suspects that one invocation runs, each alone: each costs three round trips and a call.
const SUSPECTS_MAX: usize = 4;
/// The longest that calls are put off for the round trip before them.
const OPENING_MAX: Duration = Duration::from_millis(500);
/// Requests that a suspect needs: claim, open, call, settle.
const SUSPECT_SUBREQUESTS: usize = 4;

/// What became of a mail in this batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Fate {
    Decided(AckOrRetry),
    /// Something of ours failed before it could be known.
    NotDone,
    NoRow,
}

/// The proof of a claim, and when it ends by itself.
pub(super) struct Claim {
    pub(super) token: String,
    pub(super) ends: Millis,
    /// How long the database took for it, and may take for the next round trip.
    took: Duration,
}

/// One batch's work.
pub(super) struct Run<'a, W> {
    pub(super) world: &'a W,
    pub(super) config: &'a Config,
}

impl<W: World> Run<'_, W> {
    /// Everything that is to be done for these mails; a fate for each.
    pub(super) async fn all(&self, ids: &[&str]) -> BTreeMap<String, Fate> {
        let mut fates = BTreeMap::new();
        fates.extend(ids.iter().map(|id| ((*id).to_owned(), Fate::NotDone)));
        let timing = &self.config.timing;
        let calls_max = timing.calls_per_invocation();
        let Some((claimed, claim)) = self.claim(ids, calls_max, false).await else {
            return fates;
        };
        let suspects = self.read_standings(ids, &claimed, &mut fates);
        // What the claim took for one call may be several: one list for each time of day. A suspect keeps its place.
        let kept = if suspects.is_empty() { 0 } else { SUSPECT_SUBREQUESTS };
        let calls = self
            .send(
                claimed,
                false,
                calls_max.saturating_sub(kept).max(1),
                &claim,
                &mut fates,
            )
            .await;

        let mut left = calls_max.saturating_sub(calls) / SUSPECT_SUBREQUESTS;
        if calls == 0 {
            // What the others did not use is enough for one, on the smallest plan too.
            left = left.max(1);
        }
        for id in suspects.iter().take(left.min(SUSPECTS_MAX)) {
            if let Some((claimed, claim)) = self.claim(&[id], 1, true).await {
                self.read_standings(&[id], &claimed, &mut fates);
                self.send(claimed, true, calls_max, &claim, &mut fates).await;
            }
        }
        fates
    }

    /// Step 1.
    async fn claim(&self, ids: &[&str], calls_max: usize, alone: bool) -> Option<(Claimed<'_>, Claim)> {
        let timing = &self.config.timing;
        let now = self.world.clock().now();
        let mut claim_of = Claim {
            token: claim_token(self.world.random()),
            ends: now.plus(timing.lease),
            took: Duration::ZERO,
        };
        let calls_max = calls_max.clamp(1, BATCH_MAX);
        let request = ClaimRequest {
            ids,
            token: &claim_of.token,
            now,
            expires_at: claim_of.ends,
            relay_at: claim_of.ends.plus(timing.skew),
            calls_max,
            calls_beside_suspects: timing
                .calls_per_invocation()
                .saturating_sub(SUSPECT_SUBREQUESTS)
                .clamp(1, calls_max),
            bytes_max: CLAIM_BYTES_MAX,
            alone,
            list_families: &self.config.list_families(),
        };
        match claim(self.world.database(), &request, self.config.program()).await {
            Ok(claimed) => {
                claim_of.took = self.world.clock().now().since(now).min(OPENING_MAX);
                Some((claimed, claim_of))
            }
            Err(error) => {
                self.note_database(LogCode::ClaimFailed, &error);
                None
            }
        }
    }

    /// Decides about the mails that were not claimed; returns those that have to run alone.
    fn read_standings(&self, ids: &[&str], claimed: &Claimed<'_>, fates: &mut BTreeMap<String, Fate>) -> Vec<String> {
        let now = self.world.clock().now();
        let timing = &self.config.timing;
        fates.extend(ids.iter().map(|id| ((*id).to_owned(), Fate::NoRow)));
        // What is frozen in one request runs alone as a whole: one of its mails brings all of them.
        let (mut suspects, mut requests) = (Vec::new(), BTreeSet::new());
        for mail in &claimed.standings {
            let decision = if mail.is_ours {
                // Until it is settled: not before the claim's end.
                decision::retry_after(timing.lease.saturating_add(timing.skew))
            } else {
                decision::of(mail, now, timing)
            };
            fates.insert(mail.id.clone(), Fate::Decided(decision));
            if !mail.is_ours
                && must_run_alone(mail, now)
                && mail.request_id.as_ref().is_none_or(|request| requests.insert(request))
            {
                suspects.push(mail.id.clone());
            }
        }
        suspects
    }

    /// Steps 2 to 4, in one wave or several, with so many calls at most. Returns how many it could be.
    async fn send(
        &self,
        claimed: Claimed<'_>,
        alone: bool,
        calls_max: usize,
        claim: &Claim,
        fates: &mut BTreeMap<String, Fate>,
    ) -> usize {
        let (world, config) = (self.world, self.config);
        let now = world.clock().now();
        let requests = requests(
            claimed.mails,
            claimed.letters,
            claimed.requests,
            config,
            now,
            world.random(),
        );
        let judged = judge(requests, &claimed.surroundings, world, config, now);
        let mut before = Called {
            changes: judged.changes,
            ..Called::default()
        };
        let mut ready = self.render_all(judged.requests, &mut before.changes, now);
        if !alone {
            ready = put_together(ready, world, config, now);
        }
        let calls = ready.len().min(calls_max);
        if ready.is_empty() && before.changes.is_empty() {
            return calls;
        }
        let mut pace = Pace(claimed.free_at);
        let plan = waves::plan(ready, calls_max, now, config);
        let mut waves = plan.waves.into_iter();
        // What keeps a provider from being called any more, by its name.
        let mut stopped: BTreeMap<&'static str, NotCalled> = BTreeMap::new();
        for wave in waves.by_ref() {
            let (given_back, wave): (Vec<Request>, Vec<Request>) = wave
                .into_iter()
                .partition(|request| stopped.contains_key(request.provider));
            for request in &given_back {
                let reason = stopped.get(request.provider).copied().unwrap_or(NotCalled::NoRoom);
                before.changes.extend(self.given_back(request, reason));
            }
            if wave.is_empty() && !given_back.is_empty() {
                continue;
            }
            let now = world.clock().now();
            let latest = now.plus(config.timing.pace_wait);
            // The first call follows the next round trip. Planned for now, all would be late, and the last one would come too close
            // to the first of the next batch.
            let lead = match config.timing.pace_interval_ms() {
                0 => Duration::ZERO,
                _ => claim.took.min(config.timing.pace_wait),
            };
            let slots = pace.plan(&wave, config, now.plus(lead), latest);
            for (request, slot) in wave.iter().zip(&slots) {
                if let Slot::Later(at) = slot {
                    before.changes.extend(self.given_back(request, NotCalled::Paced(*at)));
                }
            }
            let openings: Vec<Opening<'_>> = wave
                .iter()
                .zip(&slots)
                .filter_map(|(request, slot)| match slot {
                    Slot::At(at, takes) => request.opening(*at, takes),
                    Slot::Later(_) => None,
                })
                .collect();
            let probes = wave.iter().zip(&slots).filter_map(|(request, slot)| match slot {
                Slot::At(at, _) if is_probe(request, &judged.tries_pauses) => Some(*at),
                Slot::At(_, _) | Slot::Later(_) => None,
            });
            let probe_at = probes.max().unwrap_or(now);
            let request = OpenRequest {
                token: &claim.token,
                now,
                probe_ends: probe_at.plus(config.timing.provider_timeout).plus(config.timing.skew),
                provider_scope: &config.provider_scope,
                changes: &before.changes,
                openings: &openings,
                tries_pauses: &judged.tries_pauses,
                latest,
            };
            let opened = match open(world.database(), &request).await {
                Ok(opened) => opened,
                Err(error) => {
                    self.note_database(LogCode::OpenFailed, &error);
                    break;
                }
            };
            self.note_changed(&opened.changed, &before.changes, now, fates);
            self.note_lost(&opened.standings, fates);
            let is_planned = |slot: &Slot| matches!(slot, Slot::At(_, _));
            let planned = wave.iter().zip(&slots).filter(|(_, slot)| is_planned(slot));
            let (mut called, mut late) = (Vec::new(), Vec::new());
            for (request, _) in planned {
                match opened.slot_of(request) {
                    Some(at) => called.push((request, at)),
                    // Another claim was faster, and makes the probe.
                    None if is_probe(request, &judged.tries_pauses) => {
                        late.extend(self.given_back(request, behind_a_probe(now)));
                    }
                    // Others have taken its slot, or paused it, since the claim.
                    None => late.extend(self.given_back(request, NotCalled::Paced(now))),
                }
            }
            // In the order of their slots: one that waits long for its family or domain keeps no place from the others.
            called.sort_by_key(|(_, planned_at)| *planned_at);
            let called = call_all(world, config, claim.ends, &judged.tries_pauses, called).await;
            before = Called {
                changes: called.changes.into_iter().chain(late).collect(),
                calls: called.calls,
                pause: called.pause.or(before.pause),
                stopped: BTreeMap::new(),
            };
            stopped.extend(called.stopped);
        }
        // Mails of waves that were not opened are given back: a claim that nobody works on looks like a death.
        for request in waves.flatten().chain(plan.rest) {
            let reason = stopped.get(request.provider).copied().unwrap_or(NotCalled::NoRoom);
            before.changes.extend(self.given_back(&request, reason));
        }
        if !before.changes.is_empty() {
            self.settle_halving(claim, before, fates).await;
        }
        calls
    }

    /// Writes the requests that are not frozen yet. One that cannot be written ends.
    fn render_all(&self, requests: Vec<Request>, changes: &mut Vec<Change>, now: Millis) -> Vec<Request> {
        let mut ready = Vec::new();
        for mut request in requests {
            let bytes = core::mem::replace(&mut request.bytes, Bytes::Unusable("letter_missing"));
            let (letter, held) = match (bytes, request.mails.first_mut()) {
                (Bytes::Letter(letter), Some(held)) => (letter, held),
                (bytes, _) => {
                    request.bytes = bytes;
                    ready.push(request);
                    continue;
                }
            };
            held.template_version = held
                .mail
                .template
                .as_deref()
                .and_then(|name| self.config.policy.version_of(name));
            match render(held, letter, request.provider, self.config) {
                Ok(body) => {
                    held.size = body.len();
                    request.bytes = Bytes::New(freeze(body));
                    ready.push(request);
                }
                Err(code) => {
                    let ends = NotCalled::Ends(Status::DeadLetter, code);
                    let timing = self.config.timing_of(request.provider);
                    let cases = request.cases(now, 0);
                    changes.extend(cases.iter().map(|case| not_called(case, ends, &timing)));
                }
            }
        }
        ready
    }

    fn given_back(&self, request: &Request, reason: NotCalled) -> Vec<Change> {
        let now = self.world.clock().now();
        let timing = self.config.timing_of(request.provider);
        let cases = request.cases(now, random_number(self.world.random()));
        cases.iter().map(|case| not_called(case, reason, &timing)).collect()
    }

    /// Mails that others took, or moved, while this worker slept.
    fn note_lost(&self, standings: &[MailState], fates: &mut BTreeMap<String, Fate>) {
        let now = self.world.clock().now();
        for mail in standings.iter().filter(|mail| !mail.is_ours) {
            let decision = decision::of(mail, now, &self.config.timing);
            fates.insert(mail.id.clone(), Fate::Decided(decision));
            self.world
                .log()
                .note(Level::Warn, LogCode::ClaimLost, &[("outboxId", Field::Id(&mail.id))]);
        }
    }

    pub(super) fn note_database(&self, code: LogCode, error: &DatabaseError) {
        self.world
            .log()
            .note(Level::Warn, code, &[("error", Field::Code(error.code()))]);
    }
}

impl Opened {
    /// When this request may be called; `None` where not all of its attempts are open.
    fn slot_of(&self, request: &Request) -> Option<Millis> {
        let attempt_of = |id: &str| self.attempts.iter().find(|attempt| attempt.id == id);
        let attempts: Option<Vec<_>> = request.mails.iter().map(|held| attempt_of(&held.attempt)).collect();
        attempts?.first().map(|attempt| Millis::new(attempt.planned_at))
    }
}

/// Whether a mail that could be claimed now has to be claimed alone.
fn must_run_alone(mail: &MailState, now: Millis) -> bool {
    let is_over = |at: i64| at <= now.get();
    mail.status.standing() == status::Standing::Open
        && mail.is_suspect
        && is_over(mail.due_at)
        && mail.claim_expires_at.is_none_or(is_over)
}
