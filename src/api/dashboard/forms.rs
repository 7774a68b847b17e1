//! Operations as forms: shows the form, then the dry run, and runs the operation once it is confirmed.

use serde_json::Value;

use super::super::confirm::{CONFIRM, Step, step};
use super::fields::{LIMIT, arguments, field, input};
use super::frame::{CSRF_FIELD, PageContext, page};
use super::html::{Html, title};
use super::lists;
use crate::http::message::{Request, Response};
use crate::operate::catalogue::{Effect, Need, Operation};
use crate::ports::World;

/// The cursor argument with which an operation on many rows continues.
const AFTER: &str = "after";
/// Arguments that select specific entries.
const ONE: [&str; 6] = ["id", "ids", "seq", "hash", "scope", "recipientHash"];

/// Shows an operation's form, prefilled from the URL's query.
pub(super) fn show<W: World>(
    context: &PageContext<'_, W>,
    operation: &'static Operation,
    request: &Request<'_>,
) -> Response {
    let given: Vec<(String, String)> = form_urlencoded::parse(request.query.unwrap_or_default().as_bytes())
        .into_owned()
        .collect();
    let mut html = Html::default();
    write(context, operation, &given, &mut html);
    page(200, &title(operation.name), None, Some(&context.csrf_token), &html)
}

fn write<W: World>(
    context: &PageContext<'_, W>,
    operation: &'static Operation,
    given: &[(String, String)],
    html: &mut Html,
) {
    html.raw("<p>")
        .text(operation.about)
        .raw("</p>\n<form class=\"card\" method=\"post\" action=\"/dashboard/");
    html.text(operation.name)
        .raw("\">\n")
        .hidden(CSRF_FIELD, &context.csrf_token)
        .raw("\n");
    // When the link names one entry, the other optional arguments are folded away.
    let about_one = operation
        .arguments
        .iter()
        .any(|argument| ONE.contains(&argument.name) && field(given, argument.name).is_some());
    let (first, more): (Vec<_>, Vec<_>) = operation.arguments.iter().partition(|argument| {
        let asked = argument.need == Need::Required || argument.name == "note";
        !about_one || asked || field(given, argument.name).is_some()
    });
    for argument in first {
        input(argument, field(given, argument.name), html);
    }
    if !more.is_empty() {
        html.raw("<details><summary>More choices</summary>\n");
        for argument in more {
            input(argument, field(given, argument.name), html);
        }
        html.raw("</details>\n");
    }
    html.raw(if operation.effect == Effect::Changes {
        "<button>Try it</button>\n<p class=\"soft\">Nothing is changed yet: the next page says what would be.</p>\n</form>\n"
    } else {
        "<button>Show it</button>\n</form>\n"
    });
}

/// Handles a posted form: runs the dry run, or the operation itself if the form has a confirmation token.
pub(super) async fn submit<W: World>(
    context: &PageContext<'_, W>,
    operation: &'static Operation,
    fields: &[(String, String)],
) -> Response {
    let arguments = arguments(operation, fields);
    let unfilled = || refused(context, operation, fields, "Fill in every field that is required.");
    let mut html = Html::default();
    if operation.effect != Effect::Changes {
        let Ok(call) = operation.call(&arguments) else {
            return unfilled();
        };
        let shown = context.ask(&call).await;
        if shown.status >= 400 {
            return refused(context, operation, fields, detail(&shown.body));
        }
        lists::write(&shown.body, "", &mut html);
        return page(200, &title(operation.name), None, Some(&context.csrf_token), &html);
    }
    let proof = field(fields, CONFIRM);
    let operator = &context.session.operator;
    let (dry_run, proof) = match step(context.world, context.config, operator, operation, &arguments, proof).await {
        Err(_) => return unfilled(),
        Ok(Step::Done(done)) if done.status == 503 => {
            html.raw("<p class=\"wrong\" role=\"alert\">")
                .text(detail(&done.body))
                .raw("</p>\n");
            confirm_form(
                operation,
                fields,
                &context.csrf_token,
                proof,
                "Do the same again",
                &mut html,
            );
            return page(503, &title(operation.name), None, Some(&context.csrf_token), &html);
        }
        Ok(Step::Done(done) | Step::DryRun(done, None)) if done.status >= 400 => {
            return refused(context, operation, fields, detail(&done.body));
        }
        Ok(Step::Done(done)) => {
            html.raw("<p class=\"good\" role=\"status\">Done.</p>\n");
            lists::write(&done.body, "", &mut html);
            if let Some((sentence, after)) = rest(operation, &done.body) {
                html.raw("<p>").text(&sentence).raw("</p>\n");
                continue_form(operation, fields, &context.csrf_token, after.as_deref(), &mut html);
            }
            return Response {
                to_publish: done.to_publish,
                sweeps: done.sweeps,
                ..page(200, &title(operation.name), None, Some(&context.csrf_token), &html)
            };
        }
        Ok(Step::Changed(dry_run, proof)) => {
            html.raw("<p class=\"wrong\" role=\"alert\">By now it would come to something else than you saw. Nothing has been changed.</p>\n");
            (dry_run, proof)
        }
        Ok(Step::DryRun(dry_run, proof)) => (dry_run, proof),
    };
    html.raw("<p>This is what it would come to. Nothing has been changed yet.</p>\n");
    lists::write(&dry_run.body, "", &mut html);
    if let Some((sentence, _)) = rest(operation, &dry_run.body) {
        html.raw("<p>")
            .text(&sentence)
            .raw(" You can go on with them afterwards.</p>\n");
    }
    confirm_form(
        operation,
        fields,
        &context.csrf_token,
        proof.as_deref(),
        "Do it",
        &mut html,
    );
    page(200, &title(operation.name), None, Some(&context.csrf_token), &html)
}

/// Writes the form that confirms a dry run. It repeats the arguments and holds the confirmation token.
fn confirm_form(
    operation: &Operation,
    fields: &[(String, String)],
    csrf_token: &str,
    proof: Option<&str>,
    button: &'static str,
    html: &mut Html,
) {
    html.raw("<form class=\"act\" method=\"post\" action=\"/dashboard/")
        .text(operation.name)
        .raw("\">\n");
    html.hidden(CSRF_FIELD, csrf_token);
    html.hidden(CONFIRM, proof.unwrap_or_default());
    for argument in operation.arguments {
        if let Some(value) = field(fields, argument.name) {
            html.hidden(argument.name, value);
        }
    }
    html.raw("<button>")
        .raw(button)
        .raw("</button> <a href=\"/dashboard\">Leave everything as it is</a>\n</form>\n");
}

/// Returns a sentence about the rows that an operation left because of its limit, and the cursor to continue from if it needs one.
fn rest(operation: &Operation, body: &Value) -> Option<(String, Option<String>)> {
    if !operation.arguments.iter().any(|argument| argument.name == LIMIT) {
        return None;
    }
    if let Some(others) = body
        .get("remaining")
        .and_then(Value::as_i64)
        .filter(|others| *others > 0)
    {
        return Some((format!("{others} more match: this takes no more at a time."), None));
    }
    let after = body.get("next").and_then(Value::as_i64).map(|next| next.to_string());
    let more = after.is_some() || body.get("more") == Some(&Value::Bool(true));
    more.then(|| ("More match: this takes no more at a time.".to_owned(), after))
}

/// Writes the form that starts a dry run of the same operation on the next rows.
fn continue_form(
    operation: &Operation,
    fields: &[(String, String)],
    csrf_token: &str,
    after: Option<&str>,
    html: &mut Html,
) {
    html.raw("<form class=\"act\" method=\"post\" action=\"/dashboard/")
        .text(operation.name)
        .raw("\">\n");
    html.hidden(CSRF_FIELD, csrf_token);
    for argument in operation.arguments {
        let given = if argument.name == AFTER && after.is_some() {
            after
        } else {
            field(fields, argument.name)
        };
        if let Some(value) = given {
            html.hidden(argument.name, value);
        }
    }
    html.raw("<button>Go on with the next ones</button>\n</form>\n");
}

fn detail(body: &Value) -> &str {
    body.get("detail")
        .and_then(Value::as_str)
        .unwrap_or("It did not work. Try again.")
}

fn refused<W: World>(
    context: &PageContext<'_, W>,
    operation: &'static Operation,
    fields: &[(String, String)],
    why: &str,
) -> Response {
    let mut html = Html::default();
    html.raw("<p class=\"wrong\" role=\"alert\">").text(why).raw("</p>\n");
    write(context, operation, fields, &mut html);
    page(422, &title(operation.name), None, Some(&context.csrf_token), &html)
}
