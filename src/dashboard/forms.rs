//! Runs a dashboard action, such as canceling a mail, in three steps: a form asks for missing fields, a preview shows
//! the result of a dry run, and the operator's confirmation runs the operation.
//!
//! The preview carries a signed token (`proof`). If the token has expired or the result would differ, the confirmation
//! changes nothing and leads to a new preview. A *note* is the operator's reason, for the operator log.

use core::time::Duration;

use maud::{Markup, html};

use super::actions::{Action, Field, Input};
use super::controls::address_of;
use super::fields::{Fields, url};
use super::format::refusal;
use super::frame::{PageContext, Visit};
use super::mails::{MailRow, mail_table};
use super::outcomes::{Tense, describe, has_effect, has_more, has_warning};
use super::parts::{alert, families, hidden, input, link, mail_url, plain, select};
use super::personal::Revealed;
use crate::http::lists::{note, query_invalid, required_note};
use crate::http::message::Response;
use crate::http::responses::OrNull;
use crate::mail::id::is_outbox_id;
use crate::operate::catalogue::{Need, Operation, OperationResponse};
use crate::operate::confirm::{CONFIRM, Step, step};
use crate::operate::search::FoundMails;
use crate::ports::World;

const NOTE: &str = "note";
const KEEP_PLEDGES: &str = "keepPledges";
/// A placeholder for dry runs of operations that require a note. The operator enters the real note when confirming.
pub(super) const DRY_RUN_NOTE: &str = "dry run";
/// The most stuck mails (dead letters) that one confirmation of `retry_dead` retries.
const RETRIES_MAX: &str = "100";
/// The durations of a pause or a suppression that are offered, in hours.
const DURATIONS: [(u64, &str); 6] = [
    (1, "1 hour"),
    (6, "6 hours"),
    (24, "1 day"),
    (72, "3 days"),
    (168, "7 days"),
    (720, "30 days"),
];

/// The data from which an action's page is rendered.
struct Form<'a> {
    visit: &'a Visit<'a>,
    action: &'a Action,
    operation: &'a Operation,
    /// Shows the mail or person concerned. Empty unless there is exactly one.
    mail: Markup,
    /// Lists the recipients of a mail that is sent again.
    recipients: Markup,
}

/// Shows the next page of an action. Only a posted confirmation changes anything.
pub(super) async fn run<W: World>(context: &PageContext<'_, W>, action: &Action) -> Response {
    // `given` has the fields of the URL's query or of the posted form. Its `with` returns a copy with one field set, or
    // removed if the value is empty.
    let (visit, given, is_posted) = (&context.visit, &context.visit.given, context.visit.is_posted);
    let Some(operation) = Operation::named(action.name) else {
        return super::not_found();
    };
    let mut form = Form {
        visit,
        action,
        operation,
        mail: html! {},
        recipients: html! {},
    };
    // An incomplete form is an error only once it has been submitted.
    let refusal_status = if is_posted { 422 } else { 200 };
    let lacks_required_field = action
        .fields
        .iter()
        .any(|field| field.need == Need::Required && !given.has(field.name));
    let mut operation_fields = given.with(
        NOTE,
        if form.note() == Some(Need::Required) {
            DRY_RUN_NOTE
        } else {
            ""
        },
    );
    // Apply a default limit, unless the request has one or selects mails by id or sequence number (`seq`).
    if action.name == "retry_dead" && !["ids", "seq", "limit"].iter().any(|name| given.has(name)) {
        operation_fields = operation_fields.with("limit", RETRIES_MAX);
    }
    let is_confirmed = is_posted && given.has(CONFIRM);
    let note_error = form.check_note().filter(|_| is_confirmed);
    // If the note is invalid, withhold the token, so that the preview is shown again.
    let proof = Some(given.get(CONFIRM)).filter(|_| is_confirmed && note_error.is_none());
    let outcome = if lacks_required_field {
        None
    } else {
        let (operator, arguments) = (&context.session.operator, operation_fields.arguments(operation));
        let note = form.note().map(|_| given.get(NOTE));
        // Without a token, this does a dry run. With one, it runs the operation, unless the result would differ
        // (`Changed`).
        let outcome = step(
            context.world,
            visit.config,
            operator,
            operation,
            &arguments,
            proof,
            note,
        );
        let outcome = Box::pin(outcome).await;
        Some(outcome.unwrap_or_else(|_| Step::Refused(query_invalid())))
    };
    // Show above the form which mail the action concerns. It is found by a search, whose search term is `q`.
    if let Some(id) = form.mail_id()
        && let Ok(FoundMails { items, .. }) = context.read(&Fields::of(&[("q", id)])).await
        && let Some(mail) = items.iter().find(|mail| mail.id == id)
    {
        let revealed = Revealed::of(context, &[id]).await;
        form.mail = mail_table(visit, &[MailRow::from(mail)], &revealed, "Recorded", "");
    }
    // For an erasure (`forget`), show the person's address, if the operator has chosen to see personal data
    // (`reveals`).
    if action.name == "forget" && given.has("recipientHash") && visit.reveals.is_some() {
        let hash = given.get("recipientHash");
        let found: FoundMails = context.read(&Fields::of(&[("q", hash)])).await.unwrap_or_default();
        let revealed = Revealed::of(context, &Vec::from_iter(found.items.iter().map(|mail| &*mail.id))).await;
        form.mail = html! { @if let Some(address) = address_of(visit, &revealed.mails, hash) { h2 { (address) } } };
    }
    if let Some(Step::DryRun(done, _) | Step::Changed(done, _)) = &outcome
        && let OperationResponse::SendAgain(copy) = &done.response
    {
        form.recipients = super::copy::recipients(context, copy).await;
    }
    match outcome {
        None => form.page(
            refusal_status,
            &form.input_step(is_posted.then_some("Fill in the fields below.")),
        ),
        // After a temporary failure, offer the same confirmation again. Repeating it is safe, because the operation
        // runs at most once.
        Some(Step::Refused(failed)) if failed.status == 503 && proof.is_some() => {
            let body = html! { (alert(refusal(&failed))) (form.confirmation(given.get(CONFIRM))) };
            form.page(503, &body)
        }
        Some(Step::Refused(failed)) => {
            let status = if failed.status >= 500 {
                failed.status
            } else {
                refusal_status
            };
            form.page(status, &form.input_step(Some(refusal(&failed))))
        }
        Some(Step::Done(done)) => Response {
            // Carry over the work that follows the response: queueing the mails that the operation has made due.
            to_publish: done.to_publish,
            sweeps: done.sweeps,
            ..form.page(200, &form.done(&done.response))
        },
        Some(Step::Changed(dry_run, proof)) => {
            let warning =
                "Nothing was changed, because this page was too old or the result would differ by now. Check it again.";
            form.page(200, &form.preview_step(&dry_run.response, &proof, Some(warning)))
        }
        Some(Step::DryRun(dry_run, proof)) => {
            let warning = note_error.as_ref().map(refusal);
            let status = if warning.is_some() { refusal_status } else { 200 };
            form.page(status, &form.preview_step(&dry_run.response, &proof, warning))
        }
    }
}

impl Form<'_> {
    fn page(&self, status: u16, body: &Markup) -> Response {
        let body = html! { p.lead { (self.action.about) } (self.mail) div.card.sheet { (body) } };
        self.visit
            .page(status, self.action.tab, &plain(self.action.title), &body)
    }

    /// Whether the operation requires a note; `None` if it has no such argument.
    fn note(&self) -> Option<Need> {
        let found = self.operation.arguments.iter().find(|argument| argument.name == NOTE);
        found.map(|argument| argument.need)
    }

    /// Returns the problem with the note that was given, if there is one.
    fn check_note(&self) -> Option<Response> {
        let text = Some(self.visit.given.get(NOTE).to_owned());
        match self.note()? {
            Need::Required => required_note(text).err(),
            Need::Optional | Need::Default(_) => note(text).err(),
        }
    }

    fn mail_id(&self) -> Option<&str> {
        let mut ids = ["id", "ids"].into_iter().map(|name| self.visit.given.get(name));
        ids.find(|id| is_outbox_id(id))
    }

    /// The page that the person came from.
    fn back(&self) -> String {
        match (self.mail_id(), self.visit.given.get("recipientHash")) {
            (Some(id), _) => mail_url(id),
            (None, hash) if self.action.name == "forget" && !hash.is_empty() => url("mails", &[("q", hash)]),
            (None, _) => format!("/dashboard{}", self.action.tab),
        }
    }

    /// The fields that the operator fills in: all but the ids (`Input::Reference`) that the link to this page supplied.
    fn visible_fields(&self) -> Vec<&Field> {
        let is_supplied_by_link =
            |field: &Field| matches!(field.input, Input::Reference) && self.visit.given.has(field.name);
        self.action
            .fields
            .iter()
            .filter(|field| !is_supplied_by_link(field))
            .collect()
    }

    /// Renders the given arguments as hidden inputs, so that they reach the next step. The fields in `shown` are left
    /// out.
    fn hidden_fields(&self, shown: &[&str]) -> Markup {
        let arguments = self.operation.arguments.iter().map(|argument| argument.name);
        // This operation has no argument `id`, but the link back to the mail needs it.
        let mail = (self.action.name == "lift_suppression").then_some("id");
        // `elsewhere` is no argument either. It selects the action "Send the mail to another address".
        let names = arguments
            .chain(["elsewhere"])
            .chain(mail)
            .filter(|name| !shown.contains(name));
        html! { @for name in names { (hidden(name, self.visit.given.get(name))) } }
    }

    /// The form that leads to a dry run.
    fn fields(&self) -> Markup {
        let visible_fields = self.visible_fields();
        let names: Vec<&str> = visible_fields.iter().map(|field| field.name).collect();
        let content = html! {
            (self.hidden_fields(&names))
            @for field in visible_fields { (self.field(field)) }
            p.buttons { button { "Preview" } small { "Nothing is changed before you confirm the preview." } }
        };
        self.visit.form(self.action.name, "stack", &content)
    }

    /// Renders one input. In a drop-down list, `first` is what precedes the generated choices.
    fn field(&self, field: &Field) -> Markup {
        let Field { name, label, need, .. } = *field;
        let value = self.visit.given.get(name);
        match field.input {
            Input::Reference => input(label, name, "text", value, need),
            // A `datetime-local` input only holds the 16 characters of `2026-01-31T09:00`. It would discard a value
            // with an offset, so a longer value gets a text input.
            Input::Typed("datetime-local") if value.len() > 16 => input(label, name, "text", value, need),
            Input::Typed(kind) => input(label, name, kind, value, need),
            Input::Checkbox => {
                html! {
                    label.check { input type="checkbox" name=(name) value="true" checked[!value.is_empty()]; (label) }
                }
            }
            Input::Choice(choices) => select(label, name, choices, value, need),
            Input::Family(first) => select(label, name, &families(self.visit.config, first), value, need),
            // A list of durations, each submitted as its end time. An end that was chosen earlier stays in the list.
            Input::End(first) => {
                let end = |hours: u64| self.visit.now.plus(Duration::from_secs(hours.saturating_mul(3_600)));
                let ends = DURATIONS.map(|(hours, text)| (end(hours).to_string(), text));
                let current_label = format!("Until {}", super::format::moment(value));
                let mut choices = vec![("", first)];
                choices.extend(Some((value, current_label.as_str())).filter(|_| !value.is_empty()));
                choices.extend(ends.iter().map(|(end, text)| (end.as_str(), *text)));
                select(label, name, &choices, value, need)
            }
        }
    }

    /// Renders the form, below an error if there is one. An action without fields only gets a link back.
    fn input_step(&self, problem: Option<&str>) -> Markup {
        html! {
            @if let Some(problem) = problem { (alert(problem)) }
            @if self.visible_fields().is_empty() { p { (link(&self.back(), "Go back")) } } @else { (self.fields()) }
        }
    }

    /// Shows the result of the dry run, with the button that carries it out unless that would change nothing.
    fn preview_step(&self, response: &OperationResponse, proof: &str, warning: Option<&str>) -> Markup {
        html! {
            @if let Some(warning) = warning { (alert(warning)) }
            p.outcome { (describe(&self.visit.given, response, Tense::Future)) }
            (self.recipients)
            @if has_effect(response) {
                @if has_more(response) {
                    p { "Too many match for one step. You can go on with the rest afterwards." }
                }
                (self.pledges(response))
                (self.confirmation(proof))
            } @else {
                (self.next_links(response))
            }
            @if !self.visible_fields().is_empty() { details { summary { "Change the details" } (self.fields()) } }
        }
    }

    /// Sealpost's donation form stores *pledges*. When erasing a person who has some, this offers to keep them.
    /// Changing the choice starts a new dry run.
    fn pledges(&self, response: &OperationResponse) -> Markup {
        let (text, value, button) = if matches!(response, OperationResponse::Forget(done) if done.removed.pledges > 0) {
            (
                "You may have to keep pledges for your bookkeeping.",
                "true",
                "Keep the pledges",
            )
        } else if self.visit.given.has(KEEP_PLEDGES) {
            ("Their pledges stay.", "", "Erase them too")
        } else {
            return html! {};
        };
        let content = html! {
            (self.hidden_fields(&[NOTE, KEEP_PLEDGES]))
            (hidden(KEEP_PLEDGES, value)) span { (text) } button.quiet { (button) }
        };
        self.visit.form(self.action.name, "note info line", &content)
    }

    /// The form that carries the operation out. It repeats the arguments and holds the confirmation token.
    fn confirmation(&self, proof: &str) -> Markup {
        let content = html! {
            (hidden(CONFIRM, proof))
            (self.hidden_fields(&[NOTE]))
            @if let Some(need) = self.note() {
                @let label = if need == Need::Required {
                    "Reason, for the operator log"
                } else { "Reason, for the operator log (optional)" };
                (input(label, NOTE, "text", self.visit.given.get(NOTE), need))
            }
            p.buttons { button { (self.action.title) } (link(&self.back(), "Go back without a change")) }
        };
        self.visit.form(self.action.name, "stack", &content)
    }

    fn done(&self, response: &OperationResponse) -> Markup {
        let tone = if has_warning(response) { "warn" } else { "good" };
        html! {
            p.note.(tone) role="status" { (describe(&self.visit.given, response, Tense::Past)) }
            (self.next_links(response))
        }
    }

    /// Renders the link back and, if more rows match than one step handles, a button that continues with the rest.
    fn next_links(&self, response: &OperationResponse) -> Markup {
        let mut next = Fields::default();
        for argument in self.operation.arguments.iter().filter(|argument| argument.name != NOTE) {
            next = next.with(argument.name, self.visit.given.get(argument.name));
        }
        // Only this operation continues from a cursor.
        if let OperationResponse::RetryDead(retried) = response
            && let Some(OrNull(Some(after))) = retried.next
        {
            next = next.with("after", &after.to_string());
        }
        html! {
            p.buttons {
                @if has_more(response) { (self.visit.button(&next.url(self.action.name), "Go on with the rest")) }
                (link(&self.back(), if self.mail_id().is_some() { "Back to the mail" } else { "Back to the list" }))
            }
        }
    }
}
