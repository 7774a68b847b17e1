//! Lists the alarms that the last tick has left standing, and dismisses a stall or a loss.

use serde::Serialize;

use super::handler::{Context, Failure, time};
use super::troubles;
use crate::db::monitoring::stalls;
use crate::db::monitoring::troubles::Reader;
use crate::http::lists::Page;
use crate::http::responses::{Items, Time, responses};
use crate::mail::codes::RefusalCode;
use crate::mail::trouble::alarm::{PostState, posted_as};
use crate::mail::trouble::{Trouble, mail_page};
use crate::pipeline::advice::aimed;
use crate::pipeline::alarms::{listed_text, main_finding};
use crate::ports::World;

pub(crate) async fn list(context: Context<'_, impl World>) -> Result<Items<RaisedAlarm>, Failure> {
    // The list has only one page, but invalid paging parameters are still refused.
    Page::of(context.request)?;
    let config = context.config;
    let (has_alarm_url, public_url) = (config.alarm_url.is_some(), config.public_url.as_deref());
    let list = troubles::read(context.world, config, Reader::Operator).await;
    let over = Vec::from_iter(list.open_and_over(config).1.into_iter().cloned());
    let mut items = Vec::new();
    for alarm in list.measured?.facts.alarms {
        let (entry, findings) = (alarm.code.entry(), posted_as(alarm.code, &list.findings));
        // An operator who has dismissed an alarm or lifted its pause need not wait for the tick that ends it.
        let may_dismiss = |trouble: &Trouble| *trouble == alarm.code.as_str() && trouble.entry().may_dismiss;
        let may_be_gone = Trouble::ALL.iter().any(may_dismiss) || entry.groups.contains(&"paused");
        if may_be_gone && !findings.iter().any(|finding| finding.is_posted) {
            continue;
        }
        let mail = main_finding(&findings).and_then(|main| main.outbox_id.as_ref());
        items.push(RaisedAlarm {
            alarm: Alarm(alarm.code),
            figure: alarm.figure,
            since: time(alarm.since),
            told_at: alarm
                .reported_at
                .filter(|_| !(has_alarm_url && alarm.is_to_be_posted()))
                .map(time),
            unheard: has_alarm_url && alarm.post_state == PostState::Failed,
            text: if findings.is_empty() {
                aimed(entry.advice, config)
            } else if findings.iter().all(|finding| over.contains(finding)) {
                "The trouble is over, and its alarm is still watched.".to_owned()
            } else {
                listed_text(&findings, config)
            },
            link: mail.map(|id| mail_page(public_url, id)),
        });
    }
    Ok(Items { items })
}

pub(crate) async fn dismiss(context: Context<'_, impl World>) -> Result<DismissedAlarm, Failure> {
    let note = context.only_note()?;
    let attribution = context.attribution(note.as_deref())?;
    let list = troubles::read(context.world, context.config, Reader::Operator).await;
    let facts = list.measured?.facts;
    let mut troubles = list.findings.iter().map(|finding| finding.trouble);
    if let Some(trouble) = troubles.find(|trouble| *trouble == context.path_parameter && trouble.entry().may_dismiss)
        && facts.alarm(trouble).is_some()
    {
        stalls::dismiss(context.world.database(), trouble.as_str(), &attribution).await?;
        return Ok(DismissedAlarm {
            dismissed: Alarm(trouble),
        });
    }
    Err(Failure::refused(
        RefusalCode::NothingToDismiss,
        "Only the alarm of a stall, or of emails that are lost, came late or do not arrive, can be dismissed, once a tick has raised it. The alarm of a pause ends when you lift it, and any other with its cause.",
    ))
}

/// The code of a trouble that is posted.
#[derive(Clone, Copy, Serialize)]
pub(crate) struct Alarm(pub(crate) Trouble);

#[cfg(feature = "schemas")]
impl schemars::JsonSchema for Alarm {
    fn schema_name() -> std::borrow::Cow<'static, str> {
        "Alarm".into()
    }

    fn json_schema(_: &mut schemars::SchemaGenerator) -> schemars::Schema {
        let posted = Trouble::ALL.into_iter().filter(|trouble| trouble.is_posted());
        schemars::json_schema!({ "type": "string", "enum": crate::mail::sorting::distinct(posted.map(Trouble::as_str)) })
    }
}

responses! {
    /// The alarm that was dismissed.
    struct DismissedAlarm {
        dismissed: Alarm,
    }

    /// Something that a person must act on.
    struct RaisedAlarm {
        alarm: Alarm,
        // The measured value: a count, or a delay in ms.
        figure: i64,
        since: Time,
        // When it was reported: posted to `ALARM_URL` if that is set, or else logged.
        told_at: Option<Time>,
        // Whether that post failed.
        unheard: bool,
        text: String,
        /// For a pause or a stall: the page with the provider's response; only its path without `PUBLIC_URL`.
        #[serde(skip_serializing_if = "Option::is_none")]
        link: Option<String>,
    }
}
