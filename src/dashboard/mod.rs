//! `/dashboard`: the operators' web interface. This file checks the session, the CSRF token and the role, and routes to
//! a page. Pages are rendered on the server, and need JavaScript only to refresh the overview's figures and to learn
//! the browser's time zone.
//!
//! The pages run the same operations as the API and hold no rules of their own. An operation that changes something
//! gets a dry run first, and runs once the person has confirmed the result. Each operation is reached under its own
//! name, as in `/dashboard/cancel`.

mod access;
mod actions;
mod arrival;
mod attention;
mod causes;
mod chart;
mod controls;
mod copy;
mod csv;
mod ended_alarms;
mod export;
mod fields;
mod form_field;
mod format;
mod forms;
mod frame;
mod images;
mod lists;
mod logs;
mod mail;
mod mails;
mod menu;
mod message;
mod operation_page;
mod outcomes;
mod overview;
mod parts;
mod people;
mod personal;
mod rates;
mod refused;
mod search;
mod search_box;
mod session;
mod sign_in;
mod states;
mod summary;
mod troubles;
mod undo;
mod zone;

use core::cell::Cell;

use maud::html;

use crate::config::{Config, Role};
use crate::db::operate::once;
use crate::http::message::{Request, Response, is_utf8_form};
use crate::pipeline::advice::aimed;
use crate::ports::World;
use fields::{Fields, url};
use frame::{CSRF_FIELD, PageContext, Visit, notice, redirect, text_response};
use operation_page::OperationPage;

const STYLE: &str = include_str!("style.css");
const SCRIPT: &str = include_str!("live.js");

/// Handles a dashboard request. `rest` holds the segments of the path after `/dashboard`.
pub(crate) async fn respond(world: &impl World, config: &Config, request: &Request<'_>, rest: &[&str]) -> Response {
    match rest {
        ["style.css"] => return asset("text/css; charset=utf-8", STYLE),
        ["live.js"] => return asset("text/javascript; charset=utf-8", SCRIPT),
        _ => {}
    }
    let now = world.now();
    // There is no way to sign in: neither an operator token nor Cloudflare Access is configured.
    if config.operators.tokens.is_closed() && config.operators.access.is_none() {
        let text = "No operator token is configured. Make one with: sealpost token add NAME --role admin";
        return notice(403, "The dashboard is closed", &aimed(text, config));
    }
    if !is_utf8_form(request.content_type, request.body.unwrap_or_default()) {
        return notice(
            415,
            "This form is not in UTF-8",
            "Nothing was changed. Send the form in UTF-8.",
        );
    }
    let (params, is_posted) = (Fields::read(request), request.method == "POST");
    // The URL to come back to, for example after signing in. A POST cannot be repeated by a link, so it gets the
    // overview.
    let current_url = if is_posted {
        url("", &[])
    } else {
        params.url(&rest.join("/"))
    };
    if is_posted && rest == ["sign-in"] {
        return sign_in::with_token(config, &params, now);
    }
    let session = match sign_in::session(world, config, request, &current_url).await {
        Ok(session) => session,
        Err(page) => return page,
    };
    if is_posted && !session.accepts_csrf_token(params.get(CSRF_FIELD), now) {
        let text = "Nothing was changed. Open the page again, and send the form once more.";
        return notice(403, "This form is too old", text);
    }
    let (name, params) = match rest {
        [] => ("", params),
        [name] => (*name, params),
        ["mail", id] => ("mail", params.with("id", id)),
        _ => return not_found(),
    };
    let (role, cookies) = (session.operator.role, request.cookie.unwrap_or_default());
    // Pages hide personal data, such as addresses, while `reveal_note` is `None`. An operator reveals the data with a
    // note for the operator log, which a cookie then remembers. The setting `PERSONAL_DATA=shown` shows it all the
    // time, with an empty note.
    let reveal_note = if role >= Role::Support {
        session
            .reveal_note(cookies, now)
            .or_else(|| config.operators.see_personal_data.then(String::new))
    } else {
        None
    };
    let mut visit = Visit {
        config,
        now,
        zone: zone::Zone::of_reader(world.zones(), cookies),
        current_url,
        session,
        reveal_note,
        cookies,
        has_omitted_buttons: Cell::default(),
        params,
        is_posted,
    };
    let required_role = menu::role_for(name, &visit.params);
    if role < required_role {
        let body = html! {
            p.lead { "This page needs the role " (required_role.as_str()) ". Ask an admin." }
            p { (parts::link("/dashboard", "Go to the overview")) }
        };
        return visit.page(403, name, &"Your role does not allow this", &body);
    }
    // These forms ask for a mail's recipients (`reveal`), its content (`message`), or quarantined input (`parked`).
    // That is an explicit request for personal data, so it is shown in this one response.
    if is_posted && matches!(name, "reveal" | "message" | "parked") {
        visit.reveal_note = Some(visit.params.get("note").to_owned());
    }
    route(&PageContext { world, visit }, name).await
}

/// Chooses the page. `name` is the path's segment after `/dashboard`. Related operations share a page.
async fn route(context: &PageContext<'_, impl World>, name: &str) -> Response {
    let visit = &context.visit;
    match name {
        "sign-out" if visit.session.uses_cloudflare_access() => redirect(access::SIGN_OUT),
        "sign-out" if visit.is_posted => sign_out(context).await,
        // These two switch the display of personal data on and off.
        "show" if visit.is_posted => personal::show(visit),
        "hide" if visit.is_posted => personal::hide(visit),
        "" | "alarms" | "causes" | "stats" => overview::show(context).await,
        "zone" => zone::choose(visit),
        "attention" => summary::show(context).await,
        "search" | "recipient" | "reveal_mails" => search_box::submit(context).await,
        "find" => search::show_word_search(context).await,
        "refused" => refused::show(context).await,
        "export" => export::download(context).await,
        // An export needs a file of addresses, which only the command reads.
        "export_suppressions" => notice(
            200,
            "Export suppressions",
            &aimed(
                "Sealpost stores only hashes of addresses. Give a file of yours to the command sealpost suppressions --file.",
                visit.config,
            ),
        ),
        "file" => message::download_file(context).await,
        // With `which` or `cause`, the URL means one of the fixed lists below, such as the waiting mails.
        "mails" if !visit.params.has_any(&["which", "cause"]) => search::show(context).await,
        "mail" | "explain" | "intent" | "timeline" | "reveal" | "message" => mail::show(context).await,
        _ => {
            if let Some(list) = lists::find(name, &visit.params) {
                lists::show(context, list).await
            } else if let Some(action) = OperationPage::find(&actions::ACTIONS, name, &visit.params) {
                forms::run(context, action).await
            } else {
                not_found()
            }
        }
    }
}

/// Deletes the cookies, and records the sign-out so that a copy of the session cookie stops working too.
async fn sign_out(context: &PageContext<'_, impl World>) -> Response {
    let visit = &context.visit;
    match once::mark_used(context.world.database(), &visit.session.sign_out_id(), visit.now).await {
        Ok(()) => redirect("/dashboard")
            .with_header("set-cookie", session::SEARCHES.clear(visit.config))
            .with_header("set-cookie", session::SESSION.clear(visit.config)),
        Err(_) => notice(
            503,
            "You are not signed out yet",
            "The database did not respond. Send the form once more.",
        ),
    }
}

fn not_found() -> Response {
    notice(404, "There is no such page", "Check the address, or use the menu.")
}

fn asset(content_type: &'static str, text: &'static str) -> Response {
    text_response(200, content_type, text.to_owned()).with_header("cache-control", "public, max-age=300")
}
