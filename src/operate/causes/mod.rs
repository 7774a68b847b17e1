//! `GET /v1/causes`: shows operators the list of troubles, and the mails that wait or were refused. Those are grouped
//! by cause, and each group comes with an explanation and the suggested actions.

mod explanation;
mod groups;
pub(crate) mod listed;
pub(crate) mod refused;

use futures_util::future::try_join;
use serde::{Deserialize, Serialize};

use self::explanation::{EVERYTHING, Explanation, explain_group, explained_as};
use super::handler::{Context, Failure, time};
use super::troubles::{self, Troubles};
use crate::config::Config;
use crate::db::monitoring::causes::{HeldGroup, causes};
use crate::db::monitoring::refusals::{self, Refused};
use crate::db::monitoring::troubles::Reader;
use crate::http::responses::{Time, responses};
use crate::mail::codes::provider::ends_by_itself;
use crate::mail::codes::{PASSED_ON, RefusalCode};
use crate::mail::explain::Remedy;
use crate::mail::providers::PAUSE_PREFIX;
use crate::mail::row_budget::OVER_BUDGET;
use crate::mail::sorting::StableSort;
use crate::mail::trouble::{Finding, Trouble, mail_page};
use crate::pipeline::advice::aimed;
use crate::pipeline::troubles::rules;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The kind of problem. The response is sorted in this order, with the classes that hold back the most mails first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(rename = "CauseClass"))]
#[serde(rename_all = "snake_case")]
pub enum Class {
    /// The provider gives errors, or no response.
    Provider,
    /// Sending is paused.
    Paused,
    /// Mails are late, and none of them has failed.
    Queue,
    /// The operators have to fix it.
    Ours,
    /// The mails have failed or expired at the provider, which has accepted none since.
    Lost,
    /// The mails may or may not have been sent.
    Unknown,
    /// Mails or other requests of an app were refused, so they were never recorded.
    Refused,
    /// The app's endpoint does not accept the events about them.
    App,
    /// The failure is over, and the mails wait for their next attempt.
    Recovering,
    /// A mail server puts off these recipients.
    Address,
    /// The mails wait on purpose.
    OnPurpose,
}

/// The categories of dead letters (mails that were given up until an operator acts): a fault on our side, or a mail
/// that the provider kept declining.
const DEAD_CATEGORIES: [&str; 2] = ["pipeline", "recipient"];

pub(crate) async fn respond(context: Context<'_, impl World>) -> Result<Causes, Failure> {
    let Context { world, config, .. } = context;
    let list = troubles::read(world, config, Reader::Operator).await;
    let mut items = holdups(world, config, &list).await?;
    let troubles = listed::list(&list, config);
    let alarms = list.measured?.facts.alarms;
    // Programs that know only `items` look for this trouble there.
    let unheard = Trouble::AlarmsNotDelivered;
    if let Some(finding) = list.findings.iter().find(|finding| finding.trouble == unheard) {
        let explanation = explained_as(Class::Ours, unheard.entry().title, unheard.entry().advice, &[]);
        let alarm = alarms.iter().find(|alarm| alarm.is_to_be_posted());
        items.push(base_entry(
            &explanation,
            unheard.to_string(),
            alarm.map_or(finding.since, |alarm| alarm.since),
        ));
    }
    Ok(Causes { troubles, items })
}

/// Reads the mails that wait and those that were refused, each group with the trouble that it shows.
pub(crate) async fn holdups(
    world: &impl World,
    config: &Config,
    list: &Troubles,
) -> Result<Vec<Holdup>, DatabaseError> {
    let (database, now, rules) = (world.database(), world.now(), rules(config));
    let (facts, findings) = (
        &list.measured.as_ref().map_err(Clone::clone)?.facts,
        list.open_and_over(config).0,
    );
    let troubled = facts.pauses.iter().filter(|stored| {
        let scope = Some(stored.shown_scope(facts, &rules));
        findings
            .iter()
            .any(|finding| finding.trouble == Trouble::SendingPaused && finding.pause == scope)
    });
    let scopes = Vec::from_iter(troubled.map(|stored| stored.pause.scope.as_str()));
    let (groups, mut refused) = try_join(
        causes(database, config.policy, &scopes, now),
        refusals::list_recent(database, now),
    )
    .await?;
    refused.retain(|refused| !facts.has_repaired(&refused.app, &refused.code, refused.count));
    let groups = groups::shown(groups, facts, &findings, &rules, now.get());
    let mut items = Vec::from_iter(groups.into_iter().map(|group| {
        Holdup {
            trouble: findings
                .iter()
                .find(|finding| shows(&group, finding))
                .map(|finding| finding.trouble),
            ..group_entry(group, config)
        }
    }));
    items.extend(refused.into_iter().map(refusal_entry));
    for holdup in &mut items {
        holdup.text = aimed(&holdup.text, config);
    }
    // The sort is stable, so causes with the same title keep the database's order, the oldest first.
    items.order_by_key(|holdup| (holdup.class, holdup.title));
    Ok(items)
}

fn shows(group: &HeldGroup, finding: &Finding) -> bool {
    let is_its_pause = match &group.reason {
        Some(reason) if Trouble::ProviderFails == finding.trouble.as_str() => {
            group.example.is_some() && ends_by_itself(reason)
        }
        Some(_) => group.scope == finding.pause,
        None => true,
    };
    finding.trouble.entry().groups.contains(&group.category.as_str()) && is_its_pause && !group.is_address_trouble
}

/// An entry with only the common fields set.
fn base_entry(explanation: &Explanation, cause: String, since: i64) -> Holdup {
    Holdup {
        cause,
        class: explanation.class,
        mails: 0,
        since: time(since),
        family: None,
        example: None,
        dead_class: None,
        title: explanation.title,
        text: explanation.text.to_owned(),
        trouble: None,
        may: explanation.may,
        paused_for: None,
        pause_reason: None,
        until: None,
        link: None,
        app: None,
        families: Vec::new(),
        explanation: None,
        requests: None,
        last_at: None,
    }
}

/// The entry for a group of stored mails.
fn group_entry(group: HeldGroup, config: &Config) -> Holdup {
    let explanation = explain_group(&group, &config.providers);
    // A scope is `*`, `provider:NAME`, or a family.
    let family_of_scope = group
        .scope
        .clone()
        .filter(|scope| scope != EVERYTHING && !scope.starts_with(PAUSE_PREFIX));
    // A family on hold has a scope too, but no reason.
    let is_pause = group.reason.is_some();
    Holdup {
        mails: group.mails,
        family: group.family.or(family_of_scope),
        example: group.example,
        dead_class: DEAD_CATEGORIES
            .contains(&group.category.as_str())
            .then_some(group.category),
        paused_for: if is_pause { group.scope } else { None },
        pause_reason: group.reason,
        until: group.until.map(time),
        link: group.caused_by.map(|id| mail_page(config.public_url.as_deref(), &id)),
        ..base_entry(&explanation, group.cause, group.since)
    }
}

/// The entry for an app's refused requests. Codes that start with `PASSED_ON` belong to requests that Sealpost only
/// proxies to Resend, such as for contacts, so they count no mails.
fn refusal_entry(refused: Refused) -> Holdup {
    let is_about_mails = !refused.code.starts_with(PASSED_ON);
    let families = if is_about_mails {
        refused::families_in(&refused.places)
    } else {
        Vec::new()
    };
    let (title, text) = match refused.code.as_str() {
        code if code == RefusalCode::ResendRateLimitFull.as_str() => (
            "An app asks more of Resend than the rate limit allows",
            "These requests for contacts, domains or the like were refused, and the app may not have repeated them. Let it make fewer at once, or raise PACE_PER_SECOND, as far as Resend's limit allows.",
        ),
        _ if !is_about_mails => (
            "Requests of an app were not passed on to Resend",
            "The app asked for contacts, domains or the like, and may have taken the refusal for a response. Give it the rule resend= in PRODUCER_RULES and set RESEND_ACCOUNT_KEY, or let it use Resend's own key for what is never passed on.",
        ),
        code if code == RefusalCode::KeyKnownWithOtherFingerprint.as_str() => (
            "An app has used one idempotency key for different emails",
            "The first email of each key was recorded, and these were not. If they were repetitions with a changed text, header, tag, file or time, no email is lost. Only if they were other emails, give each its own key.",
        ),
        code if code == RefusalCode::FamilyUnknown.as_str() => (
            "An app uses a family that is not deployed",
            "If the family is new, add it to families.toml and run npx sealpost deploy in mail/: deploying only the app is not enough. Otherwise correct its name in the app. Emails in the app's outbox go out once the family is deployed; any others, only the app can send again.",
        ),
        // `sealpost status` has the number of the recipients whose mails were refused for the day's rows.
        OVER_BUDGET => (
            "Emails of an app did not fit the free plan's day",
            "They were not recorded, and many apps ignore the error. Emails in the app's outbox go out by themselves once there is room; any others, only the app can send again. The rows are counted anew at 00:00 UTC. Workers Paid has no daily limit: after changing to it, run npx sealpost deploy.",
        ),
        code if refused::may_end_with_deployment(code, &families) => (
            "Emails of an app do not fit their deployed family or template",
            "They were not recorded, and many apps ignore the error. If you have changed the family or its template, run npx sealpost deploy in mail/; emails in the app's outbox then go out by themselves. Otherwise correct the app or its data, and any refused rows in that outbox. Emails that are not in its outbox, only the app can send again.",
        ),
        _ => (
            "Emails of an app were refused",
            "They were not recorded, and many apps ignore the error. Correct the app or its data. Only the app can send them again. If it has an outbox, they stay in its table sealpost_outbox until you correct or delete them: see Refused rows in docs/outbox.md.",
        ),
    };
    Holdup {
        family: families
            .first()
            .filter(|_| families.len() == 1)
            .and_then(|only| only.family.clone()),
        families,
        mails: if is_about_mails { refused.count } else { 0 },
        requests: (!is_about_mails).then_some(refused.count),
        app: Some(refused.app),
        explanation: is_about_mails.then(|| refused::describe_code(&refused.code)),
        last_at: Some(time(refused.last_at)),
        ..base_entry(
            &explained_as(Class::Refused, title, text, &[]),
            refused.code,
            refused.first_at,
        )
    }
}

// In a `Holdup`, `may` lists the actions that an operator can take, `dead_class` is one of `DEAD_CATEGORIES`, and
// `paused_for` is the scope of the pause that holds the mails back.
responses! {
    #[cfg_attr(feature = "schemas", schemars(inline))]
    struct Causes {
        /// What needs a person, the gravest first.
        troubles: Vec<listed::ListedTrouble>,
        items: Vec<Holdup>,
    }

    /// The mails that one cause keeps from going out.
    struct Holdup {
        cause: String,
        class: Class,
        mails: i64,
        since: Time,
        family: Option<String>,
        /// The id of one of the mails.
        example: Option<String>,
        dead_class: Option<String>,
        title: &'static str,
        text: String,
        /// The trouble that it shows, if it needs a person.
        #[serde(skip_serializing_if = "Option::is_none")]
        trouble: Option<Trouble>,
        may: &'static [Remedy],
        paused_for: Option<String>,
        pause_reason: Option<String>,
        /// The end of an operator's pause. For a provider's fault or quota, only the time of the next probe.
        until: Option<Time>,
        /// For a pause: the dashboard's page with the provider's response; only its path without `PUBLIC_URL`.
        #[serde(skip_serializing_if = "Option::is_none")]
        link: Option<String>,
        /// For refusals: the app that got them.
        #[serde(skip_serializing_if = "Option::is_none")]
        app: Option<String>,
        /// For refused mails: their families, with the wrong fields.
        #[serde(skip_serializing_if = "Vec::is_empty")]
        families: Vec<refused::RefusedFamily>,
        /// For refused mails: a readable description of the error.
        #[serde(skip_serializing_if = "Option::is_none")]
        explanation: Option<String>,
        /// For refused requests without mails: their number.
        #[serde(skip_serializing_if = "Option::is_none")]
        requests: Option<i64>,
        /// For refusals: the time of the latest. They are listed for three days after it, or until such rows of an outbox have been recorded.
        #[serde(skip_serializing_if = "Option::is_none")]
        last_at: Option<Time>,
    }
}
