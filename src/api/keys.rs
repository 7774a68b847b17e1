//! `POST /v1/keys/status`: an app finds a mail by its family and key. It only reads, but a key may be personal data, and
//! so stays out of the URL.

use super::letterbox::states_response;
use crate::config::Config;
use crate::db::intake::known::known;
use crate::db::intake::statuses::states;
use crate::http::message::{Request, Response};
use crate::mail::intent::parse_mail_key;
use crate::operate::handler::Failure;
use crate::pipeline::intake::{Families, lookup_row};
use crate::ports::World;

/// Responds like `GET /v1/intents`, with one state or none.
pub(super) async fn respond<W: World>(world: &W, config: &Config, request: &Request<'_>) -> Result<Response, Failure> {
    request.require_json("Send the family and the key as application/json.")?;
    let body = request.require_body("Send only the family, the key and the revision.")?;
    let (key, refusal) = parse_mail_key(body, &Families::of(world, config))?;
    let (mut found, mut is_merged) = (Vec::new(), false);
    if config.caller.as_ref().is_none_or(|app| app.may_use(&key.family))
        && let Some(mail) = known(world.database(), &[lookup_row(config, &key)]).await?.first()
    {
        is_merged = mail.is_merged;
        found = states(world.database(), &[&mail.id], config.isolated_caller().as_deref()).await?;
    }
    // With it, the client finds a row of its outbox that has the key in that spelling.
    let key_field = match config.policy.family(&key.family).map(|family| family.key_fields) {
        Some([only]) => Some(*only),
        _ => None,
    };
    // A mail can outlive its family, and a canceled row can come before it.
    match refusal {
        Some(problem) if found.is_empty() => Err(problem.into()),
        _ => Ok(states_response(&found, is_merged, key_field)),
    }
}
