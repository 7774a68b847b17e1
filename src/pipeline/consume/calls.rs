//! Step 3: the provider calls of one round, made concurrently and at their slots of the pace.

use core::cell::RefCell;
use core::pin::pin;
use core::time::Duration;
use std::collections::BTreeMap;

use futures_util::StreamExt as _;
use futures_util::future::{Either, select};
use futures_util::stream::FuturesUnordered;

use super::next_state::{self, MailContext, NotCalled};
use super::pauses::pause_of;
use super::request::ProviderRequest;
use super::send_or_wait::is_probe;
use super::suppressed_by_provider::spare_other_recipients;
use crate::config::Config;
use crate::db::consume::change::Change;
use crate::db::consume::settle::NewPause;
use crate::mail::codes::{Cause, LogCode};
use crate::mail::message::address;
use crate::mail::order::Gather;
use crate::mail::proof::frozen::Assembled;
use crate::mail::status::Status;
use crate::mail::time::pace::Lane;
use crate::mail::time::window::Repetition;
use crate::mail::time::{Millis, whole_ms};
use crate::pipeline::quiet_hours::QuietHours;
use crate::ports::{Clock as _, Field, Level, Log as _, MailAnswer, MailRequest, Mailer as _, World, random_number};
use crate::provider::answer::{Answer, ThrottleKind};
use crate::provider::code::ProviderCode;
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
        next_call_at: RefCell::default(),
    };
    let mut changes = Vec::new();
    let mut running = FuturesUnordered::new();
    for (request, planned_at, lane) in round {
        while running.len() >= config.timing.connections() {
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
    let paused = |(provider, cooldown): (_, Cooldown)| {
        let until = cooldown.until;
        cooldown
            .is_paused
            .then_some((provider, NotCalled::CoolingDown { until, paused: true }))
    };
    CallResults {
        changes,
        pause: shared.pause.into_inner(),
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
        let next = self.world.clock().now().plus(self.config.timing.call_distance(lane));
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
            MailAnswer::Response { status, .. } => Some(*status),
            MailAnswer::TimedOut | MailAnswer::Disconnected => None,
        };
        let family_sender = request.mails.first().and_then(|claimed| claimed.family?.from);
        let usual_senders = [Some(self.config.sender.from.as_str()), family_sender];
        let answers: Vec<Answer> = provider
            .answers(&raw_answer, request.batch_size, now)
            .into_iter()
            .map(|answer| blame_other_sender(answer, provider, request.body(), usual_senders))
            .map(|answer| blame_recipient(answer, request, self.probed_pauses))
            .collect();
        let accepted = |answer: &&Answer| matches!(answer, Answer::Accepted { .. });
        if let (Some(claimed), Some(answer)) = (
            request.mails.first(),
            answers.iter().find(accepted).or_else(|| answers.first()),
        ) {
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
        let after_answer = contexts.iter().filter_map(|context| {
            let context = MailContext {
                key_first_seen_at,
                ..*context
            };
            let change = decide(&context, answers.get(context.claimed.position)?, http_status, timing);
            let change = spare_other_recipients(change, &context, (provider, request.body()), timing);
            let is_current_provider = self.config.providers.of_family(&context.claimed.mail.family) == request.provider;
            Some(if is_current_provider {
                change
            } else {
                next_state::via_former_provider(change)
            })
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
            return Some(NotCalled::CoolingDown {
                until: cooldown.until,
                paused: cooldown.is_paused,
            });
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
        if let Some(pause) = pause_of(answer, &self.config.timing_of(provider)) {
            // A provider that no family uses any more has no scope to pause.
            let scopes = self.config.paused_with(provider);
            let cooldown = Cooldown {
                until: now.plus(Duration::from_millis(pause.base_ms.unsigned_abs())),
                is_short: false,
                is_paused: !scopes.is_empty(),
            };
            self.extend_cooldown(provider, cooldown);
            if !scopes.is_empty() {
                self.pause.replace(Some(NewPause { scopes, ..pause }));
            }
        }
    }

    /// Extends a provider's cooldown. Answers come in any order, so a shorter wait never replaces a longer one.
    fn extend_cooldown(&self, provider: &'static str, new: Cooldown) {
        let mut cooldowns = self.cooldowns.borrow_mut();
        let cooldown = cooldowns.entry(provider).or_insert(new);
        cooldown.until = cooldown.until.max(new.until);
        cooldown.is_short &= new.is_short;
        cooldown.is_paused |= new.is_paused;
    }
}

fn is_too_late(context: &MailContext<'_>, now: Millis) -> bool {
    context.claimed.mail.not_after.is_some_and(|end| end <= now.get())
}

/// Turns "domain not verified" into a refusal of this request, if one of its senders is not in the domain of
/// `MAIL_FROM` or of its family's sender. Such a sender is the mail's own or a former one of ours. The body is frozen, so no later try could
/// succeed, and a pause would stop all other mails again after each probe.
fn blame_other_sender(answer: Answer, provider: &dyn Provider, body: &str, usual_senders: [Option<&str>; 2]) -> Answer {
    if let Answer::Misconfigured {
        code: code @ ProviderCode::DomainNotVerified,
    } = answer
    {
        let mut senders = provider.summarize(body).into_iter().filter_map(|mail| mail.from);
        if senders.any(|sender| {
            usual_senders
                .iter()
                .flatten()
                .all(|usual| domain(&sender) != domain(usual))
        }) {
            return Answer::Refused { code };
        }
    }
    answer
}

/// Turns "recipient not allowed" from a fault of the account into one of this mail, unless this is the mail's first
/// claim. The provider may refuse one recipient or nearly all, so the first such answer pauses sending. A probe does
/// not renew that pause: every mail then gets its try, and those that are refused wait on their own.
fn blame_recipient(answer: Answer, request: &ProviderRequest, probed_pauses: &[String]) -> Answer {
    let code = ProviderCode::TestingRecipient;
    let has_waited = request.mails.iter().any(|claimed| claimed.mail.claim_count > 1);
    if answer == (Answer::Misconfigured { code }) && (has_waited || is_probe(request, probed_pauses)) {
        Answer::Declined { code }
    } else {
        answer
    }
}

fn domain(mailbox: &str) -> Option<String> {
    let email = address::parse(mailbox).ok()?.email;
    email.rsplit('@').next().map(str::to_owned)
}
