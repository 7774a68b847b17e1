//! Turns the stored groups of held-up mails into those that people see.

use super::Class;
use super::explanation::{explain_group, is_account_refusal};
use crate::db::monitoring::causes::{HeldGroup, provider_errors};
use crate::mail::codes::provider::{ProviderCode, ends_by_itself};
use crate::mail::pause_end::PauseEnd;
use crate::mail::trouble::{Facts, Fate, Finding, Level, Rules};

pub(super) fn shown(
    stored: Vec<HeldGroup>,
    facts: &Facts,
    findings: &[&Finding],
    rules: &Rules<'_>,
    now: i64,
) -> Vec<HeldGroup> {
    let mut groups = Vec::new();
    for mut group in stored {
        if let (Some(scope), Some(_)) = (&group.scope, &group.reason) {
            group.scope = facts.shown_scope(scope, rules, now);
            if group.scope.is_none() {
                continue;
            }
        }
        add(&mut groups, group);
    }
    let class_of = |group: &HeldGroup| explain_group(group, rules.providers).class;
    if rules.providers.fallback.is_none() {
        // The mail that tests a paused provider passes the queue and a Worker, and neither has made it late.
        let is_tested = groups
            .iter()
            .filter_map(|group| group.reason.as_deref())
            .any(|reason| PauseEnd::of(reason) == PauseEnd::Probe && !ProviderCode::is_partial_pause(reason));
        // The pause of an outage comes and goes with each test, and is no news without mails.
        groups.retain(|group| match &group.reason {
            Some(reason) => group.example.is_some() || !ends_by_itself(reason),
            None => !is_tested || class_of(group) != Class::Queue,
        });
    }

    // Whatever the cause is called, some entry says so while attempts fail and none succeeds.
    if groups
        .iter()
        .any(|group| matches!(class_of(group), Class::Provider | Class::Paused))
    {
        return groups;
    }
    let (listed, errors) = (groups.len(), provider_errors());
    for (mail, code) in facts.failures(rules) {
        let category = match mail.fate {
            // No provider was asked, as after a Worker has run out of time.
            _ if ProviderCode::of(code).is_none() && !code.starts_with("provider_") => continue,
            // Its pause would be listed, unless that has ended.
            _ if is_account_refusal(code) && mail.cause != code => continue,
            _ if groups.iter().take(listed).any(|group| group.cause == code) => continue,
            Fate::Waits if errors.contains(&code) => "failing",
            Fate::Waits => "late",
            Fate::Failed | Fate::Expired if findings.iter().all(|finding| finding.level < Level::Symptom) => "lost",
            Fate::Failed | Fate::Expired | Fate::Unknown | Fate::Request | Fate::RowForNow | Fate::RowForGood => {
                continue;
            }
        };
        let group = HeldGroup {
            category: category.to_owned(),
            cause: code.to_owned(),
            mails: 1,
            since: mail.failing_since.unwrap_or(mail.updated_at),
            example: mail.id.clone(),
            family: Some(mail.family.clone()),
            ..HeldGroup::default()
        };
        add(&mut groups, group);
    }
    groups
}

/// Adds a group, as a part of the one that is like it. Of two pauses, the one that was tested last has the reason.
fn add(groups: &mut Vec<HeldGroup>, mut new: HeldGroup) {
    let is_like = |other: &&mut HeldGroup| {
        (&other.category, &other.cause, &other.scope) == (&new.category, &new.cause, &new.scope)
    };
    let Some(group) = groups.iter_mut().find(is_like) else {
        return groups.push(new);
    };
    if new.until > group.until {
        core::mem::swap(group, &mut new);
    }
    if new.example.is_some() && group.family != new.family {
        group.family = new.family.filter(|_| group.example.is_none());
    }
    group.mails += new.mails;
    group.since = group.since.min(new.since);
    group.example = group.example.take().or(new.example);
}
