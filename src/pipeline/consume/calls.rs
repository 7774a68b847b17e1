//! Step 3: the provider calls of one round, made concurrently and at their slots of the pace.

use core::cell::RefCell;
use core::pin::pin;
use core::time::Duration;
use std::collections::BTreeMap;

use futures_util::StreamExt as _;
use futures_util::future::{Either, select};
use futures_util::stream::FuturesUnordered;

use super::blame::{blame_other_sender, blame_recipient, blame_sender, has_waited};
use super::fallback::{after_fallback, after_outage, is_last_way};
use super::next_state::{self, MailContext, NotCalled};
use super::pauses::{pause_of, provider_pause_of};
use super::refused_recipients::with_refused;
use super::request::ProviderRequest;
use super::send_or_wait::is_probe;
use super::suppressed_by_provider::spare_other_recipients;
use crate::config::Config;
use crate::db::consume::change::{Change, Reply};
use crate::db::consume::providers::{ProviderState, ProviderStates};
use crate::db::consume::settle::NewPause;
use crate::mail::codes::{Cause, LogCode};
use crate::mail::order::Gather;
use crate::mail::proof::frozen::Assembled;
use crate::mail::status::Status;
use crate::mail::time::pace::Lane;
use crate::mail::time::window::Repetition;
use crate::mail::time::{Millis, whole_ms};
use crate::pipeline::quiet_hours::QuietHours;
use crate::ports::{Clock as _, Field, Level, Log as _, MailAnswer, MailRequest, Mailer as _, World, random_number};
use crate::provider::answer::{Answer, ThrottleKind};
use crate::provider::{self, Provider};

/// The consumer waits out a rate limit that is at most this long. After a longer one it releases the remaining mails.
const COOLDOWN_WAIT_MAX: Duration = Duration::from_secs(2);

/// How long a mail waits if its time zone could be read at the claim and cannot be read before the call.
const ZONE_MISSING_WAIT: Duration = Duration::from_secs(60);

/// The results of a round's calls.
#[derive(Debug, Default)]
pub(super) struct CallResults {
    /// The changes to the mails' states that are not written yet.
    pub(super) changes: Vec<Change>,
    pub(super) pause: Option<NewPause>,
    /// Only where there is a fallback.
    pub(super) providers: ProviderStates,
    /// The providers that must not be called again under this claim, and why.
    pub(super) stopped: BTreeMap<&'static str, NotCalled>,
}

/// A time during which a provider is not called, because one of its answers told us to stop.
#[derive(Clone, Copy, Debug)]
struct Cooldown {
    until: Millis,
    /// Whether it is short enough to wait out.
    is_short: bool,
    /// Whether a pause is stored for it, which stops other Workers too.
    is_paused: bool,
    /// Whether that is a pause of the provider alone.
    has_fallback: bool,
}

impl Cooldown {
    const fn reason(self) -> NotCalled {
        if self.has_fallback {
            return NotCalled::ProviderDown;
        }
        NotCalled::CoolingDown {
            until: self.until,
            paused: self.is_paused,
        }
    }
}

/// The state that the calls of one round share. An answer that says "stop" prevents the calls that have not begun.
struct CallRound<'a, W> {
    world: &'a W,
    config: &'a Config,
    claim_ends: Millis,
    /// The scopes of the pauses that this claim probes.
    probed_pauses: &'a [String],
    /// The cooldown of each provider, by its name.
    cooldowns: RefCell<BTreeMap<&'static str, Cooldown>>,
    pause: RefCell<Option<NewPause>>,
    providers: RefCell<ProviderStates>,
    /// The earliest time of each provider's next call in each lane. It keeps calls apart even if earlier ones were late.
    next_call_at: RefCell<BTreeMap<(&'static str, Lane), Millis>>,
}

/// Makes the calls of a round, which must be sorted by slot. They start one after the other, and as many run
/// concurrently as the configuration allows. Every mail gets a change, and a slow or failing call affects no other.
pub(super) async fn call_all<W: World>(
    world: &W,
    config: &Config,
    claim_ends: Millis,
    probed_pauses: &[String],
    round: Vec<(&ProviderRequest, Millis, Lane)>,
) -> CallResults {
    let shared = CallRound {
        world,
        config,
        claim_ends,
        probed_pauses,
        cooldowns: RefCell::default(),
        pause: RefCell::default(),
        providers: RefCell::default(),
        next_call_at: RefCell::default(),
    };
    let mut changes = Vec::new();
    let mut running = FuturesUnordered::new();
    for (request, planned_at, lane) in round {
        let is_alone = provider::named(request.provider).is_some_and(Provider::has_dialogue);
        while running.len() >= if is_alone { 1 } else { config.timing.connections() } {
            changes.extend(running.next().await.unwrap_or_default());
        }
        // An answer that arrives during the wait may delay this call further.
        while let Some(wait) = shared.wait_for_turn(request.provider, lane, planned_at) {
            let turn = pin!(world.clock().sleep(wait));
            if running.is_empty() {
                turn.await;
            } else if let Either::Right((ended, _)) = select(turn, running.next()).await {
                changes.extend(ended.unwrap_or_default());
            }
        }
        shared.take_turn(request.provider, lane);
        running.push(shared.call(request));
    }
    while let Some(ended) = running.next().await {
        changes.extend(ended);
    }
    drop(running);
    let paused = |(provider, cooldown): (_, Cooldown)| cooldown.is_paused.then_some((provider, cooldown.reason()));
    CallResults {
        changes,
        pause: shared.pause.into_inner(),
        providers: shared.providers.into_inner(),
        stopped: shared.cooldowns.into_inner().into_iter().filter_map(paused).gather(),
    }
}

impl<W: World> CallRound<'_, W> {
    /// How long the next call has to wait: for its slot, for the minimum distance to the previous call, and for the end
    /// of a short rate limit. `None` means that it may start.
    fn wait_for_turn(&self, provider: &'static str, lane: Lane, planned_at: Millis) -> Option<Duration> {
        let now = self.world.clock().now();
        let next = self.next_call_at.borrow().get(&(provider, lane)).copied();
        let turn = planned_at.max(next.unwrap_or(planned_at));
        let turn = match self.cooldowns.borrow().get(provider) {
            // Waiting is useless: the mail will be released without a call.
            Some(cooldown) if !cooldown.is_short => return None,
            Some(cooldown) => turn.max(cooldown.until),
            None => turn,
        };
        let wait = turn.since(now);
        (!wait.is_zero()).then_some(wait)
    }

    fn take_turn(&self, provider: &'static str, lane: Lane) {
        let next = self
            .world
            .clock()
            .now()
            .plus(self.config.timing_of(provider).call_distance(lane));
        self.next_call_at.borrow_mut().insert((provider, lane), next);
    }

    async fn call(&self, request: &ProviderRequest) -> Vec<Change> {
        let clock = self.world.clock();
        let timing = &self.config.timing_of(request.provider);
        let began = clock.now();
        let random = random_number(self.world.random());
        if let Some(reason) = self.reason_not_to_call(request, began) {
            let contexts = request.contexts(began, random);
            // If one mail of a batch has expired, the others go out without it after the next claim.
            let expires = matches!(reason, NotCalled::Ends(Status::Expired, _));
            let own = |context: &MailContext<'_>| {
                let goes_on = expires && !is_too_late(context, began);
                if goes_on { NotCalled::BatchStopped } else { reason }
            };
            return contexts
                .iter()
                .map(|context| next_state::not_called(context, own(context), timing))
                .collect();
        }
        let Some(provider) = provider::named(request.provider) else {
            return Vec::new();
        };
        let sent = MailRequest {
            provider: request.provider,
            body: Assembled::new(request.body(), &request.files),
            idempotency_key: &request.id,
            batch: request.batch_size.is_some(),
        };
        let raw_answer = self.world.mailer().send(sent).await;
        let now = clock.now();
        let http_status = match &raw_answer {
            MailAnswer::Response { status, .. } => Some(*status).filter(|status| *status > 0),
            MailAnswer::TimedOut | MailAnswer::Disconnected => None,
        };
        let family_sender = request.mails.first().and_then(|claimed| claimed.family?.from);
        let usual_senders = [Some(self.config.sender.from.as_str()), family_sender];
        // A mail that can still move to the fallback holds nobody back.
        let may_move = self.has_own_pause(request.provider) && !is_last_way(request, &self.config.providers);
        let may_be_the_mail = !may_move && provider.may_be_about_the_mail(&raw_answer);
        let waits_alone =
            |answer: &Answer| may_be_the_mail && matches!(answer, Answer::Declined { .. }) && has_waited(request);
        let answers: Vec<Answer> = provider
            .answers(&raw_answer, request.body(), request.batch_size, now)
            .into_iter()
            .map(|answer| blame_sender(answer, provider, &raw_answer, request.body()))
            .map(|answer| blame_other_sender(answer, provider, request.body(), usual_senders))
            .map(|answer| blame_recipient(answer, request, self.probed_pauses, may_be_the_mail))
            .collect();
        let accepted = |answer: &&Answer| matches!(answer, Answer::Accepted { .. });
        if let (Some(claimed), Some(answer)) = (
            request.mails.first(),
            answers.iter().find(accepted).or_else(|| answers.first()),
        ) && !waits_alone(answer)
        {
            self.react_to_answer(request.provider, answer, &claimed.mail.id, now);
        }
        // For a first call, the provider's window starts when the call began.
        let key_first_seen_at = request.key_first_seen_at().unwrap_or(began);
        let contexts = request.contexts(now, random);
        let decide = if is_probe(request, self.probed_pauses) {
            next_state::after_probe
        } else {
            next_state::after_answer
        };
        let (providers, refused) = (&self.config.providers, provider.refused_recipients(&raw_answer));
        // The answer to a batch may quote another person's mail.
        let reply = provider.reply(&raw_answer).filter(|_| request.batch_size.is_none());
        let after_answer = contexts.iter().filter_map(|context| {
            let context = MailContext {
                key_first_seen_at,
                ..*context
            };
            let (answer, family) = (answers.get(context.claimed.position)?, &context.claimed.mail.family);
            let mut change = decide(&context, answer, http_status, timing);
            change.reply = reply.as_deref().map(Reply::of);
            if providers.is_fallback_of(family, request.provider) {
                change = after_fallback(change, &context, timing);
            }
            let change = spare_other_recipients(change, &context, (provider, request.body()), timing);
            let change = with_refused(change, context.claimed, &refused, &self.config.recipient_secret);
            Some(
                if self.has_own_pause(request.provider)
                    && provider_pause_of(answer, timing).is_some()
                    && !waits_alone(answer)
                {
                    after_outage(change, &context, timing)
                } else if providers.ways_of(family).any(|way| way == request.provider) {
                    change
                } else {
                    next_state::via_former_provider(change)
                },
            )
        });
        after_answer.collect()
    }

    /// The last check before a call. The call is not made during a cooldown or quiet hours, if its answer could come
    /// after the claim's end, if a mail has expired, or if the provider may have forgotten its idempotency key.
    fn reason_not_to_call(&self, request: &ProviderRequest, now: Millis) -> Option<NotCalled> {
        let timing = &self.config.timing_of(request.provider);
        if let Some(cooldown) = self.cooldowns.borrow().get(request.provider)
            && (!cooldown.is_short || now < cooldown.until)
        {
            return Some(cooldown.reason());
        }
        if now.plus(timing.provider_timeout).plus(timing.skew) > self.claim_ends {
            return Some(NotCalled::LeaseTooShort);
        }
        if request.not_after().is_some_and(|end| now >= end) {
            return Some(NotCalled::Ends(Status::Expired, Cause::WindowMissed));
        }
        if request.ambiguous_attempts() > 0
            && let Some(key_first_seen_at) = request.key_first_seen_at()
            && timing.window.repetition(key_first_seen_at, now) == Repetition::Closed
        {
            return Some(NotCalled::Ends(Status::Unknown, Cause::ProviderWindowClosed));
        }
        self.wait_for_quiet_hours(request, now)
    }

    /// A recipient's quiet hours may have begun while the call waited for its slot.
    fn wait_for_quiet_hours(&self, request: &ProviderRequest, now: Millis) -> Option<NotCalled> {
        // The zone was readable at the claim. If it is not any more, the next claim reports that.
        let permitted = |hours: &QuietHours| {
            hours
                .earliest_call_at(self.world.zones(), now)
                .unwrap_or(now.plus(ZONE_MISSING_WAIT))
        };
        let hours = request.mails.iter().filter_map(|claimed| claimed.hours.as_ref());
        let permitted = hours.map(permitted).max()?;
        (permitted > now).then_some(NotCalled::Waits(Cause::OutsideHours, permitted))
    }

    /// Starts the cooldown or the pause that an answer asks for, and logs rate limits and payload conflicts.
    fn react_to_answer(&self, provider: &'static str, answer: &Answer, id: &str, now: Millis) {
        let log = self.world.log();
        if let Answer::Throttled {
            kind: ThrottleKind::Rate,
            wait,
        } = answer
        {
            let cooldown = Cooldown {
                until: now.plus(*wait),
                is_short: *wait <= COOLDOWN_WAIT_MAX,
                is_paused: false,
                has_fallback: false,
            };
            self.extend_cooldown(provider, cooldown);
            log.write(
                Level::Info,
                LogCode::ProviderRateLimited,
                &[("waitMs", Field::Number(whole_ms(*wait)))],
            );
        }
        if let Answer::PayloadConflict = answer {
            log.write(Level::Alarm, LogCode::PayloadConflict, &[("outboxId", Field::Id(id))]);
        }
        let timing = &self.config.timing_of(provider);
        if self.has_own_pause(provider) {
            let pause = provider_pause_of(answer, timing);
            if let Some(pause) = &pause {
                let cooldown = Cooldown {
                    until: now.plus(Duration::from_millis(pause.base_ms.unsigned_abs())),
                    is_short: false,
                    is_paused: true,
                    has_fallback: true,
                };
                self.extend_cooldown(provider, cooldown);
            }
            // A short rate limit shows neither an outage nor its end.
            if pause.is_some() || !matches!(answer, Answer::Throttled { .. }) {
                let state = pause.map_or(ProviderState::Works, ProviderState::Fails);
                self.providers.borrow_mut().insert(provider, state);
            }
        } else if let Some(pause) = pause_of(answer, timing) {
            // A provider that no family uses any more has no scope to pause.
            let scopes = self.config.paused_with(provider);
            let cooldown = Cooldown {
                until: now.plus(Duration::from_millis(pause.base_ms.unsigned_abs())),
                is_short: false,
                is_paused: !scopes.is_empty(),
                has_fallback: false,
            };
            self.extend_cooldown(provider, cooldown);
            if !scopes.is_empty() {
                self.pause.replace(Some(NewPause { scopes, ..pause }));
            }
        }
    }

    /// Whether a failure pauses this provider alone, and not its families: there is a fallback, and the provider is in use.
    fn has_own_pause(&self, provider: &str) -> bool {
        let providers = &self.config.providers;
        let mut in_use = providers
            .of_families
            .values()
            .chain([&providers.usual])
            .chain(&providers.fallback);
        providers.fallback.is_some() && in_use.any(|used| *used == provider)
    }

    /// Extends a provider's cooldown. Answers come in any order, so a shorter wait never replaces a longer one.
    fn extend_cooldown(&self, provider: &'static str, new: Cooldown) {
        let mut cooldowns = self.cooldowns.borrow_mut();
        let cooldown = cooldowns.entry(provider).or_insert(new);
        cooldown.until = cooldown.until.max(new.until);
        cooldown.is_short &= new.is_short;
        cooldown.is_paused |= new.is_paused;
        cooldown.has_fallback |= new.has_fallback;
    }
}

fn is_too_late(context: &MailContext<'_>, now: Millis) -> bool {
    context.claimed.mail.not_after.is_some_and(|end| end <= now.get())
}
