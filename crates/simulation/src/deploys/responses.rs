//! Sends the requests that simulated apps repeat across deployments, and checks the responses.
//!
//! Each expected mail is a *fact*, whose row and provider calls are tracked by the oracle, the invariant checker. The
//! two apps are called the shop and the blog. These invariants are checked here:
//!
//! - A request that is already recorded gets its first response again.
//! - A renewal notice that the app has replaced by a correction is not sent.
//! - No mail is lost, or refused without a reason.
//! - A mail's content does not change. Here, it must not get the other app's secret link.

use std::cell::RefCell;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use serde_json::{Value as Json, json};

use super::requests::{APPLICATION, Request, WAYS, Way, is_unsupported_by_cloudflare};
use super::settings::ORIGIN;
use super::{Deployment, STREAM};
use crate::endpoints::{SimRequest, send_request};
use crate::invariant::Invariant::{CorrectionReplacesNotice, NothingLost, RepeatGetsFirstResponse, SameBytesOnRetry};
use crate::letterbox;
use crate::oracle::Role;
use crate::plan::{Fact, SHADOW_FAMILY, SWITCHED_FAMILY};
use crate::sim::Sim;
use crate::store::OutboxRow;

/// The most attempts that a caller makes for one request.
const ATTEMPTS_MAX: u32 = 4;

/// The HTTP status of a batch that succeeds although some of its mails are refused.
const PARTLY_REFUSED: u16 = 200;

/// Observations from earlier requests, kept for later checks.
#[derive(Default)]
pub struct EarlierResponses {
    /// The id in the link of each invitation, by its fact.
    invitations: RefCell<BTreeMap<String, Json>>,
    /// By fact, when a notice's correction was first confirmed while no consumer was already sending the notice.
    corrected: RefCell<BTreeMap<String, i64>>,
    /// The ids of letterbox rows (requests that an app writes into the database) whose mail was new when they were
    /// written.
    new_letterbox_rows: RefCell<BTreeSet<String>>,
}

impl EarlierResponses {
    /// Whether this letterbox row was for a new mail, which changed settings may rightly refuse.
    pub fn is_new_letterbox_row(&self, id: &str) -> bool {
        self.new_letterbox_rows.borrow().contains(id)
    }
}

/// How a request reaches the Worker this time. A request's `Way` says what it asks for, and never changes. For example,
/// the form `Way::Demo` may come from a browser first and from the app later, and both must lead to the same mails.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Route {
    /// The app posts it to its usual endpoint.
    Api,
    /// The app posts it to `/v1/replays`.
    Replay,
    /// A visitor's browser posts the form.
    WebPage,
    /// The app writes it into the database.
    Letterbox,
}

/// The attempt got no usable response, so the app repeats it.
struct TryAgain;

/// One attempt at a request.
struct Attempt<'a> {
    sim: &'a Sim,
    request: &'a Request,
    deployment: &'a Deployment,
    asked_at: i64,
    /// For each mail, whether it was already recorded when the attempt began.
    recorded: Vec<bool>,
}

/// Sends a request, retries it after a 5xx or a lost response, and checks the response.
pub async fn call(sim: &Rc<Sim>, request: &Request) {
    if request.mails.iter().all(|mail| is_recorded(sim, mail)) {
        let (_, coverage_name) = WAYS[request.way as usize];
        sim.oracle.report().count_situation(coverage_name);
    }
    let route = draw_route(sim, request);
    if route == Route::Letterbox {
        return write_letterbox_row(sim, &request.mails[0]).await;
    }
    // `Way::Decision` accepts a person's application to a programme, so that person's form must be submitted first.
    let mut needs_application = request.way == Way::Decision;
    for attempt in 0..ATTEMPTS_MAX {
        if needs_application && submit_application(sim, request, route).await.is_ok() {
            needs_application = false;
        }
        if !needs_application && send_and_check(sim, request, route).await.is_ok() {
            return;
        }
        sim.kernel.sleep(1_000 << attempt).await;
    }
}

fn is_recorded(sim: &Sim, mail: &Fact) -> bool {
    sim.oracle.row_of(&mail.name).is_some()
}

/// Three times in ten, picks the alternative route to the same mail, if there is one.
fn draw_route(sim: &Sim, request: &Request) -> Route {
    let (usual, alternative) = match request.way {
        Way::Intents | Way::Revisions => (Route::Api, Route::Replay),
        Way::Pledge | Way::Demo | Way::Decision => (Route::Api, Route::WebPage),
        Way::Letterbox if is_recorded(sim, &request.mails[0]) => (Route::Letterbox, Route::Api),
        Way::Letterbox => (Route::Letterbox, Route::Letterbox),
        Way::Email | Way::StrictBatch | Way::PermissiveBatch | Way::Invitations | Way::Renewals => {
            (Route::Api, Route::Api)
        }
    };
    if sim.choices.chance(STREAM, 300) {
        alternative
    } else {
        usual
    }
}

async fn write_letterbox_row(sim: &Rc<Sim>, mail: &Fact) {
    let id = format!("letter-at-{}", sim.now());
    if !is_recorded(sim, mail) {
        sim.earlier_responses.new_letterbox_rows.borrow_mut().insert(id.clone());
    }
    letterbox::put(sim, mail, &id, false).await;
}

async fn submit_application(sim: &Rc<Sim>, request: &Request, route: Route) -> Result<(), TryAgain> {
    let form = build_post(sim, request, route, "/v1/flows/applications", &request.body);
    match send_request(sim, Role::Intake, &form).await {
        Some((202, _)) => Ok(()),
        _ => Err(TryAgain),
    }
}

async fn send_and_check(sim: &Rc<Sim>, request: &Request, route: Route) -> Result<(), TryAgain> {
    let attempt = Attempt {
        sim,
        request,
        deployment: sim.plan.deployed_at(sim.now()).expect("the run deploys"),
        asked_at: sim.now(),
        recorded: request.mails.iter().map(|mail| is_recorded(sim, mail)).collect(),
    };
    match send_request(sim, Role::Intake, &build_request(sim, request, route)).await {
        Some((..300, response)) => attempt.check_acceptance(&response),
        Some((status @ ..500, response)) => attempt.check_refusal(status, &response["code"], 0..request.mails.len()),
        _ => return Err(TryAgain),
    }
    Ok(())
}

/// Builds the HTTP request for the endpoint that `request.way` names.
fn build_request(sim: &Sim, request: &Request, route: Route) -> SimRequest {
    let to = |path: &str| build_post(sim, request, Route::Api, path, &request.body);
    let form = |path| build_post(sim, request, route, path, &request.body);
    let keyed = |path, key| SimRequest {
        idempotency_key: Some(key),
        is_permissive: request.way == Way::PermissiveBatch,
        ..to(path)
    };
    match request.way {
        Way::Intents | Way::Revisions if route == Route::Replay => {
            let replay = json!({ "batch": "again", "intents": request.body["intents"] });
            build_post(sim, request, route, "/v1/replays", &replay)
        }
        Way::Intents | Way::Revisions | Way::Letterbox => to("/v1/intents"),
        Way::Email => keyed("/emails", "one"),
        Way::StrictBatch => keyed("/emails/batch", "strict"),
        Way::PermissiveBatch => keyed("/emails/batch", "permissive"),
        Way::Pledge => form("/v1/flows/pledges"),
        Way::Demo => form("/v1/flows/demo-requests"),
        Way::Invitations => to("/v1/flows/invitations"),
        Way::Renewals => to("/v1/flows/renewal-notices"),
        Way::Decision => SimRequest {
            body: json!({ "decision": "accepted" }).to_string(),
            ..to(&format!("/v1/flows/applications/{APPLICATION}/decision"))
        },
    }
}

/// Builds a POST with the app's current token, or with a web page's origin and no token.
fn build_post(sim: &Sim, request: &Request, route: Route, path: &str, body: &Json) -> SimRequest {
    let by_page = route == Route::WebPage;
    let of_shop = sim.plan.deployed_at(sim.now()).map(Deployment::authorization);
    let token = if request.is_from_blog {
        Some("Bearer blog")
    } else {
        of_shop
    };
    SimRequest {
        method: "POST",
        path: path.to_owned(),
        body: body.to_string(),
        authorization: token.filter(|_| !by_page),
        origin: by_page.then_some(ORIGIN),
        ..SimRequest::default()
    }
}

impl Attempt<'_> {
    /// Checks that a successful response gives each mail its recorded id. The response has one of three shapes:
    ///
    /// - A list, with an item for each accepted mail in the order of the request.
    /// - A single item, under `mail` or at the top level.
    /// - No item, for a form that a web page posted. The id of the stored row is checked instead.
    fn check_acceptance(&self, response: &Json) {
        let (sim, request) = (self.sim, self.request);
        let is_form = [Way::Pledge, Way::Demo].contains(&request.way);
        let list = listed_mails(response);
        let omits_mails = is_form && list.is_none();
        let items = match list {
            Some(list) => list.as_slice(),
            None if omits_mails => &[],
            None => std::slice::from_ref(response.get("mail").unwrap_or(response)),
        };
        let mut items = items.iter();
        for (at, mail) in request.mails.iter().enumerate() {
            // A permissive batch accepts its valid mails even if others are refused. It lists a refused mail under
            // `errors`, and has no item for it.
            let mut errors = response["errors"].as_array().into_iter().flatten();
            if errors.any(|error| error["index"] == at) {
                self.check_refusal(PARTLY_REFUSED, &json!("an entry in errors"), at..at + 1);
                continue;
            }
            let item = items.next().unwrap_or(&Json::Null);
            let stored_row = sim.oracle.row_of(&mail.name);
            let id = match &stored_row {
                Some(row) if omits_mails => Some(row.id.as_str()),
                _ => item["id"].as_str(),
            };
            sim.oracle
                .check_returned_id(&mail.name, id.unwrap_or("nothing"), self.asked_at, sim.now());
            self.check_same_mail_as_before(mail, item);
        }
        self.check_replaced_notices();
    }

    /// Checks that a response's `item` does not report the mail as changed, and has the first response's invitation id.
    fn check_same_mail_as_before(&self, mail: &Fact, item: &Json) {
        let oracle = &self.sim.oracle;
        oracle.report().checked(RepeatGetsFirstResponse);
        if item["outcome"] != "changed" {
            let mut invitations = self.sim.earlier_responses.invitations.borrow_mut();
            let id = &item["invitationId"];
            let first_id = invitations.entry(mail.name.clone()).or_insert(id.clone());
            if first_id == id {
                return;
            }
        }
        let what = format!("{} is said to be another mail than before", mail.name);
        oracle.report_violation(RepeatGetsFirstResponse, what);
    }

    /// Checks that the notices which this request corrects no longer wait, and records the time for the final check.
    fn check_replaced_notices(&self) {
        let sim = self.sim;
        for fact in &self.request.replaces {
            let status = sim.oracle.row_of(fact).map(|row| row.status).unwrap_or_default();
            // Check now: a later repetition could still cancel the notice and hide the bug.
            if status == "pending" {
                sim.oracle.report_violation(
                    CorrectionReplacesNotice,
                    format!("{fact} still waits after its correction"),
                );
            }
            // A notice that a consumer is already sending may still go out, so it is exempt from the final check.
            if status != "processing" {
                sim.earlier_responses
                    .corrected
                    .borrow_mut()
                    .entry(fact.clone())
                    .or_insert(sim.now());
            }
        }
    }

    /// Checks the refusal of the request's mails at the positions `mails`.
    ///
    /// It is right only if one of them is new and there is a reason: the settings, a repeat of an earlier error, or a
    /// mail that not every provider supports. A conflict (409) is never right.
    fn check_refusal(&self, status: u16, code: &Json, mails: std::ops::Range<usize>) {
        let (oracle, request) = (&self.sim.oracle, self.request);
        // An app with restricting rules may not even learn that the application exists.
        if request.way == Way::Decision && status == 403 && self.deployment.hides_applications() {
            return;
        }
        oracle.report().checked(RepeatGetsFirstResponse);
        let name = &request.mails[mails.start].name;
        // A repeated permissive batch returns its original errors, whatever the settings are by then.
        let repeats_first_errors =
            status == PARTLY_REFUSED && request.mails.iter().any(|mail| oracle.row_of(&mail.name).is_some());
        // Only the shop has rules that restrict its mail types and senders.
        let is_from_shop = !request.is_from_blog;
        let has_reason = repeats_first_errors
            || self.deployment.may_refuse(is_from_shop)
            || request.mails[mails.clone()].iter().any(is_unsupported_by_cloudflare);
        let were_all_recorded = self.recorded[mails].iter().all(|was_recorded| *was_recorded);
        if were_all_recorded {
            oracle.report_violation(
                RepeatGetsFirstResponse,
                format!("{name} is recorded, and was refused with {status} {code}"),
            );
        } else if status == 409 || !has_reason {
            oracle.report_violation(
                NothingLost,
                format!("{name} is right, and was refused with {status} {code}"),
            );
        } else {
            oracle.report().count_situation("repeated: a new mail was refused");
        }
    }
}

/// The list of mails in a response, for which each endpoint has its own name.
fn listed_mails(response: &Json) -> Option<&Vec<Json>> {
    let names = ["intents", "data", "mails", "colleagues", "notices"];
    names.iter().find_map(|name| response[name].as_array())
}

/// Checks every recorded mail at the end of the run.
pub fn end(sim: &Sim) {
    for request in &sim.plan.deploys.requests {
        for mail in &request.mails {
            if let Some(row) = sim.oracle.row_of(&mail.name) {
                check_not_sent_after_correction(sim, mail, &row);
                check_not_dropped(sim, mail, &row);
                check_has_own_link(sim, request, mail, &row);
            }
        }
    }
}

fn check_not_sent_after_correction(sim: &Sim, mail: &Fact, row: &OutboxRow) {
    let oracle = &sim.oracle;
    if let Some(corrected_at) = sim.earlier_responses.corrected.borrow().get(&mail.name) {
        oracle.report().checked(CorrectionReplacesNotice);
        if oracle.last_call(row) > *corrected_at {
            oracle.report_violation(
                CorrectionReplacesNotice,
                format!("{} goes out after its correction", mail.name),
            );
        }
    }
}

fn check_not_dropped(sim: &Sim, mail: &Fact, row: &OutboxRow) {
    let is_lost = match row.status.as_str() {
        "canceled" => !may_be_canceled(sim, mail, row),
        // Recorded but deliberately not sent, which is configured for only these two mail types.
        "shadowed" => ![SHADOW_FAMILY, SWITCHED_FAMILY].contains(&mail.family),
        // The other states wait for an operator, or are covered by other invariants.
        _ => false,
    };
    if is_lost {
        sim.oracle.report_violation(
            NothingLost,
            format!("{} is {}, and nobody wanted that", mail.name, row.status),
        );
    }
}

/// Whether anybody may have asked for the cancellation: its cause names an operation that occurred in this run, or the
/// mail was replaced by a correction or by an operator's copy.
fn may_be_canceled(sim: &Sim, mail: &Fact, row: &OutboxRow) -> bool {
    let has_occurred = |situation| sim.oracle.report().events.contains_key(situation);
    let corrects_it = |request: &Request| request.replaces.contains(&mail.name) && is_recorded(sim, &request.mails[0]);
    let has_copy = sim
        .oracle
        .rows()
        .values()
        .any(|copy| copy.copy_of.as_ref() == Some(&row.id));
    (row.cause == "canceled_by_producer" && has_occurred("producer: cancels"))
        || (row.cause == "purged" && has_occurred("operator: purges"))
        || sim.plan.deploys.requests.iter().any(corrects_it)
        || (row.cause == "replaced_by_copy" && has_copy)
}

fn check_has_own_link(sim: &Sim, request: &Request, mail: &Fact, row: &OutboxRow) {
    let link = sim.oracle.link_of(&row.id);
    if link.is_some_and(|link| link.contains(".blog.") != request.is_from_blog) {
        sim.oracle
            .report_violation(SameBytesOnRetry, format!("{} has the other app's link", mail.name));
    }
}
