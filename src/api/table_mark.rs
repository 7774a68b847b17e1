//! Decides who may hand over the rows of an app's outbox. Production leaves a *mark* in the table, and the client sends
//! what it has read there with each request, in the header `Sealpost-Mark`.
//!
//! A mark names the Sealpost by a hash of `RECIPIENT_SECRET`, which is never rotated and which every restore and move
//! keeps. It also names one app. Whether another has the same keys is asked of the current settings.

use serde::{Deserialize, Serialize};

use crate::config::Config;
use crate::db::monitoring::sweeps;
use crate::http::message::{Request, Response};
use crate::http::responses::ProblemDocument;
use crate::mail::codes::{LogCode, RefusalCode};
use crate::mail::proof::keys::sealpost_id;
use crate::ports::{Log as _, World};

/// The header's value for a table without a mark.
const NO_MARK: &str = "none";

const WRITE_IT: &str =
    "Nothing was recorded. Store this response's mark in sealpost_outbox, and repeat the request with it.";
const NOT_PRODUCTION: &str = "This sealpost_outbox is marked as production's, and this Sealpost is no production. The rows stay, and production sends them to their real recipients, also those that this app has stored. If this is production's app, correct its address or binding of Sealpost, or that Sealpost's ENVIRONMENT or ALLOWED_RECIPIENTS=\"*\". Otherwise give it a database of its own. Only if this is a copy of production's, take the table over with `DELETE FROM sealpost_outbox`, which deletes every email in it.";
const OTHER_SEALPOST: &str = "This sealpost_outbox is marked by a production with another RECIPIENT_SECRET. The rows stay, and that production sends them, also those that this app has stored. Check the app's database, and its address or binding of Sealpost. To take the table over on purpose, with its waiting emails, stop its owner's sweeps and run `DELETE FROM sealpost_outbox WHERE id = 'sealpost-mark'`.";
const OTHER_APP: &str = "This sealpost_outbox is marked by an app with other keys, because of mails=own. The rows stay, and that app takes them under its own keys, also those that this app has stored, so it drops any whose key it has used. Give each of the two a table of its own, or both one name. To take the table over on purpose, with its waiting emails, stop its owner's sweeps and run `DELETE FROM sealpost_outbox WHERE id = 'sealpost-mark'`.";

/// Apps' tables hold it as JSON, so its members cannot change.
#[derive(Deserialize, Serialize)]
struct Mark {
    app: String,
    sealpost: String,
}

enum Access {
    Granted,
    /// The table must get this mark first. So of two apps that find it unmarked at once, only one hands rows over.
    AfterMarking(Mark),
    Denied(&'static str),
}

/// Refuses a request for a table that is not the caller's, and notes that for the alarm. A request without the header
/// passes, as from a Durable Object, whose table nobody else can reach.
pub(super) async fn check(world: &impl World, config: &Config, request: &Request<'_>) -> Result<(), Response> {
    let (Some(app), Some(found)) = (&config.caller, request.header("sealpost-mark")) else {
        return Ok(());
    };
    match access(config, &app.name, found) {
        Access::Granted => Ok(()),
        Access::AfterMarking(mark) => Err(ProblemDocument {
            mark: serde_json::to_string(&mark).ok(),
            ..ProblemDocument::new(RefusalCode::TableUnmarked, WRITE_IT)
        }
        .into()),
        Access::Denied(reason) => {
            // Every environment notes it, since a production that has lost its name does not know that it is one. If
            // this write fails, the next sweep is refused too.
            if let Err(error) = sweeps::note_shut_out(world.database(), &app.name, world.now()).await {
                world.log().warn(LogCode::DatabaseFailed, error.code());
            }
            Err(Response::problem(RefusalCode::TableTaken, reason))
        }
    }
}

fn access(config: &Config, caller: &str, found: &str) -> Access {
    let own = Mark {
        app: caller.to_owned(),
        sealpost: sealpost_id(&config.recipient_secret),
    };
    match (config.is_production(), found) {
        (true, NO_MARK) => return Access::AfterMarking(own),
        (false, NO_MARK) => return Access::Granted,
        // It may have a copy of production's secrets.
        (false, _) => return Access::Denied(NOT_PRODUCTION),
        (true, _) => {}
    }
    let mark = serde_json::from_str::<Mark>(found).ok();
    let Some(mark) = mark.filter(|mark| mark.sealpost == own.sealpost) else {
        return Access::Denied(OTHER_SEALPOST);
    };
    if mark.app == caller {
        return Access::Granted;
    }
    // Nobody can sweep under that name any more, as after a renaming. Or it is the id of the caller's own token.
    let tokens = &config.app_tokens;
    if !tokens.usable_names().contains(&mark.app) || tokens.token_ids_of(caller).contains(&mark.app) {
        return Access::AfterMarking(own);
    }
    let isolated = config.isolated_app_names();
    if isolated.contains(&mark.app) || isolated.contains(&own.app) {
        Access::Denied(OTHER_APP)
    } else {
        Access::Granted
    }
}
