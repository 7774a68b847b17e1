//! Lists the conditions that need an operator now, such as late mails or a paused provider, and dismisses a stall.

use super::handler::{Context, Failure, time};
use crate::db::monitoring::{alarms, stalls};
use crate::http::lists::Page;
use crate::http::responses::{Items, Time, responses};
use crate::mail::alarm::Alarm;
use crate::mail::codes::RefusalCode;
use crate::pipeline::alarms::listed_text;
use crate::ports::World;

pub(crate) async fn list(context: Context<'_, impl World>) -> Result<Items<RaisedAlarm>, Failure> {
    // The list has only one page, but invalid paging parameters are still refused.
    Page::of(context.request)?;
    let config = context.config;
    let (has_alarm_url, public_url) = (config.alarm_url.is_some(), config.public_url.as_deref());
    let raised = alarms::raised(context.world.database()).await?;
    let items = raised.iter().map(|alarm| RaisedAlarm {
        alarm: alarm.code,
        figure: alarm.figure,
        since: time(alarm.since),
        told_at: if has_alarm_url && alarm.is_to_be_posted() {
            None
        } else {
            alarm.told_at.map(time)
        },
        unheard: has_alarm_url && alarm.has_post_failed(),
        text: listed_text(alarm, config),
        link: alarm.link(public_url),
    });
    Ok(Items { items: items.collect() })
}

pub(crate) async fn dismiss(context: Context<'_, impl World>) -> Result<DismissedAlarm, Failure> {
    let note = context.only_note()?;
    let attribution = context.attribution(note.as_deref())?;
    if let Some(alarm) = Alarm::of(context.path_parameter).filter(|alarm| alarm.is_for_a_stall())
        && stalls::dismiss(context.world.database(), alarm.as_str(), &attribution).await?
    {
        return Ok(DismissedAlarm { dismissed: alarm });
    }
    Err(Failure::refused(
        RefusalCode::NothingToDismiss,
        "Only provider_fails, mails_failing, sender_refused and requests_refused can be dismissed, while they are raised. The alarm of a pause ends when you lift it, and any other with its cause.",
    ))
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
