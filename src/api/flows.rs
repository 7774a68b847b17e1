//! `/v1/flows/...`: what the pages of an app ask for.

use serde_json::{Value, json};

use super::forms::{self, receive};
use crate::config::Config;
use crate::db::extras::applications::{self, Application};
use crate::db::extras::invitations::{self, Invitation};
use crate::extras::flows::applications::{Outcome, apply, decide_application};
use crate::extras::flows::demo_requests::request_demo;
use crate::extras::flows::invitations::{Item, invite_colleagues};
use crate::extras::flows::pledges::pledge;
use crate::extras::flows::renewals::owe_notices;
use crate::http::auth;
use crate::http::lists::{Page, query_invalid};
use crate::http::message::{Request, Response, is_json};
use crate::mail::codes::RefusalCode;
use crate::operate::failure::database_failed;
use crate::operate::story::time;
use crate::pipeline::intake::IntakeError;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The endpoints of the flows.
#[derive(Clone, Copy)]
pub(crate) enum Endpoint<'a> {
    DemoRequests,
    Pledges,
    Applications,
    Application(&'a str),
    Decision(&'a str),
    Invitations,
    Invitation(&'a str),
    RenewalNotices,
}

impl<'a> Endpoint<'a> {
    /// The endpoint behind the rest of the path.
    pub(crate) fn of(rest: &[&'a str]) -> Option<Self> {
        match *rest {
            ["demo-requests"] => Some(Self::DemoRequests),
            ["pledges"] => Some(Self::Pledges),
            ["applications"] => Some(Self::Applications),
            ["applications", id] => Some(Self::Application(id)),
            ["applications", id, "decision"] => Some(Self::Decision(id)),
            ["invitations"] => Some(Self::Invitations),
            ["invitations", id] => Some(Self::Invitation(id)),
            ["renewal-notices"] => Some(Self::RenewalNotices),
            _ => None,
        }
    }

    pub(crate) const fn methods(self) -> &'static [&'static str] {
        match self {
            Self::DemoRequests | Self::Pledges => &["POST", "OPTIONS"],
            Self::Applications => &["GET", "POST", "OPTIONS"],
            Self::Invitations => &["GET", "POST"],
            Self::Application(_) | Self::Invitation(_) => &["GET"],
            Self::Decision(_) | Self::RenewalNotices => &["POST"],
        }
    }
}

/// Answers a page, or the app behind it.
pub(crate) async fn answer<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    endpoint: Endpoint<'_>,
) -> Response {
    if request.method == "OPTIONS" {
        return forms::preflight(config, request);
    }
    let public = matches!(
        endpoint,
        Endpoint::DemoRequests | Endpoint::Pledges | Endpoint::Applications
    ) && request.method == "POST";
    if public {
        let form = match receive(world, config, request).await {
            Ok(form) => form,
            Err(refusal) => return refusal,
        };
        let done = match endpoint {
            Endpoint::DemoRequests => request_demo(world, config, &form.fields).await,
            Endpoint::Pledges => pledge(world, config, &form.fields).await,
            Endpoint::Applications
            | Endpoint::Application(_)
            | Endpoint::Decision(_)
            | Endpoint::Invitations
            | Endpoint::Invitation(_)
            | Endpoint::RenewalNotices => apply(world, config, &form.fields).await,
        };
        return form.answer(world, done);
    }
    if let Err(refusal) = auth::require(&config.producers, request) {
        return refusal;
    }
    let done = match endpoint {
        Endpoint::Applications => list_applications(world, request).await,
        Endpoint::Application(id) => show_application(world, id).await,
        Endpoint::Invitations if request.method == "GET" => list_invitations(world, request).await,
        Endpoint::Invitation(id) => show_invitation(world, id).await,
        Endpoint::DemoRequests
        | Endpoint::Pledges
        | Endpoint::Decision(_)
        | Endpoint::Invitations
        | Endpoint::RenewalNotices => order(world, config, request, endpoint).await,
    };
    match done {
        Ok(answer) => answer.with_header("cache-control", "no-store"),
        Err(IntakeError::Request(problem)) => Response::refused(&problem),
        Err(IntakeError::Database(error)) => database_failed(world, &error),
    }
}

/// What the app orders with a body.
async fn order<W: World>(
    world: &W,
    config: &Config,
    request: &Request<'_>,
    endpoint: Endpoint<'_>,
) -> Result<Response, IntakeError> {
    if !is_json(request.content_type) {
        return Ok(Response::problem(RefusalCode::JsonExpected, "Send application/json."));
    }
    let Some(body) = request.body else {
        return Ok(Response::problem(RefusalCode::BodyTooLarge, "Send at most 4 MiB."));
    };
    let Ok(body) = crate::mail::json::read(body) else {
        return Ok(Response::problem(
            RefusalCode::JsonInvalid,
            "Send one JSON object, each name once.",
        ));
    };
    match endpoint {
        Endpoint::Decision(id) => decide(world, config, id, &body).await,
        Endpoint::Invitations => {
            let done = invite_colleagues(world, config, &body).await?;
            let count = |wanted: fn(&Item) -> bool| done.items.iter().filter(|item| wanted(item)).count();
            let answer = json!({
                "invited": count(|item| matches!(item, Item::Invited(_))),
                "alreadyInvited": count(|item| matches!(item, Item::AlreadyInvited(_))),
                "refused": count(|item| matches!(item, Item::Refused { .. })),
                "colleagues": done.items,
            });
            Ok(Response {
                to_publish: done.to_publish,
                ..Response::json(202, answer)
            })
        }
        Endpoint::RenewalNotices => {
            let accepted = owe_notices(world, config, &body).await?;
            Ok(Response {
                to_publish: accepted.to_publish,
                ..Response::json(202, json!({ "notices": accepted.receipts }))
            })
        }
        Endpoint::DemoRequests
        | Endpoint::Pledges
        | Endpoint::Applications
        | Endpoint::Application(_)
        | Endpoint::Invitation(_) => Ok(Response::problem(
            RefusalCode::NoSuchDoor,
            "See docs/api.md for the endpoints there are.",
        )),
    }
}

async fn decide<W: World>(world: &W, config: &Config, id: &str, order: &Value) -> Result<Response, IntakeError> {
    Ok(match decide_application(world, config, id, order).await? {
        Outcome::Decided {
            decision,
            mail,
            to_publish,
        } => Response {
            to_publish,
            ..Response::json(202, json!({ "id": id, "decision": decision.as_str(), "mail": mail }))
        },
        Outcome::Unknown => no_such_application(),
        Outcome::Otherwise(before, mail) => {
            let mut answer = Response::problem(
                RefusalCode::DecidedOtherwise,
                "Another decision stands; see decision. Nothing was written. To take it back, name its mail, as mailId says it, in replaces.",
            );
            if let Value::Object(members) = &mut answer.body {
                members.insert("decision".to_owned(), before.as_str().into());
                members.insert("mailId".to_owned(), mail.into());
            }
            answer
        }
    })
}

/// The number in front of which this page begins, for a list with the newest first.
fn before(page: &Page) -> Option<i64> {
    page.after
        .as_deref()
        .map_or(Some(i64::MAX), |cursor| cursor.parse().ok())
}

async fn list_applications<W: World>(world: &W, request: &Request<'_>) -> Result<Response, IntakeError> {
    let page = match Page::of(request) {
        Ok(page) => page,
        Err(refusal) => return Ok(refusal),
    };
    let open = match request.parameter("state").as_deref() {
        None | Some("all") => Some(false),
        Some("open") => Some(true),
        Some(_) => None,
    };
    let (Some(before), Some(open)) = (before(&page), open) else {
        return Ok(query_invalid());
    };
    let rows = applications::list(world.database(), open, before, page.rows_max())
        .await
        .map_err(IntakeError::Database)?;
    Ok(page.answer(&rows, |row| row.seq.to_string(), application))
}

fn no_such_application() -> Response {
    Response::problem(RefusalCode::NoSuchApplication, "There is no application with this id.")
}

async fn show_application<W: World>(world: &W, id: &str) -> Result<Response, IntakeError> {
    let found = applications::application(world.database(), id).await;
    let found = found.map_err(IntakeError::Database)?;
    Ok(found.map_or_else(no_such_application, |row| Response::json(200, application(&row))))
}

/// Only the app is shown people: it asks with its own token for its own rows.
fn application(row: &Application) -> Value {
    json!({
        "id": row.id,
        "name": row.name,
        "email": row.email,
        "programme": row.programme,
        "message": row.message,
        "receivedAt": time(row.received_at),
        "decision": row.decision.map(applications::Decision::as_str),
        "decidedAt": row.decided_at.map(time),
        "mail": row.outbox_id.as_ref().map(|id| json!({ "id": id, "status": row.status, "delivery": row.delivery })),
    })
}

async fn list_invitations<W: World>(world: &W, request: &Request<'_>) -> Result<Response, IntakeError> {
    let page = match Page::of(request) {
        Ok(page) => page,
        Err(refusal) => return Ok(refusal),
    };
    let (Some(before), Some(programme)) = (before(&page), request.parameter("programmeId")) else {
        return Ok(query_invalid());
    };
    let rows = invitations::list(world.database(), &programme, before, page.rows_max())
        .await
        .map_err(IntakeError::Database)?;
    Ok(page.answer(&rows, |row| row.seq.to_string(), invitation))
}

fn invitation(row: &Invitation) -> Value {
    json!({
        "invitationId": row.id,
        "programme": row.programme,
        "email": row.email,
        "name": row.name,
        "inviterName": row.inviter_name,
        "invitedAt": time(row.invited_at),
        "mail": { "id": row.outbox_id, "status": row.status, "delivery": row.delivery },
    })
}

async fn show_invitation<W: World>(world: &W, id: &str) -> Result<Response, IntakeError> {
    let found: Result<_, DatabaseError> = invitations::invitation(world.database(), id).await;
    Ok(match found.map_err(IntakeError::Database)? {
        Some(row) => Response::json(200, invitation(&row)),
        None => Response::problem(RefusalCode::NoSuchInvitation, "There is no invitation with this id."),
    })
}
