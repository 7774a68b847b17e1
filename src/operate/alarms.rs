//! `GET /v1/alarms`: lists the conditions that need an operator now, such as late mails or a paused provider.

use super::handler::{Context, Failure, time};
use crate::db::monitoring::alarms;
use crate::http::lists::Page;
use crate::http::responses::{Items, Time, responses};
use crate::mail::alarm::Alarm;
use crate::ports::World;
use crate::provider::lowest_tolerance;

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
        // Alarms about bounces and complaints quote the limits of the strictest provider.
        text: alarm.text(public_url, lowest_tolerance(config.providers.in_use())),
        link: alarm.link(public_url),
    });
    Ok(Items { items: items.collect() })
}

responses! {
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
        /// For a pause: the dashboard's page with the provider's response; only its path without `PUBLIC_URL`.
        #[serde(skip_serializing_if = "Option::is_none")]
        link: Option<String>,
    }
}
