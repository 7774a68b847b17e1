//! Runs a dashboard action, such as canceling a mail, in three steps: a form asks for missing fields, a preview shows
//! the result of a dry run, and the operator's confirmation runs the operation.
//!
//! All steps use one URL, and the request's fields decide which page comes next:
//!
//! | Request                                              | Result          | Page                     |
//! |------------------------------------------------------|-----------------|--------------------------|
//! | a required field is missing                          |                 | the form                 |
//! | the operation refuses the fields                     | `Step::Refused` | the form, with the error |
//! | valid fields                                         | `Step::DryRun`  | a preview, with a token  |
//! | the same, posted with that signed token              | `Step::Done`    | the result               |
//! | the token has expired, or the result would differ    | `Step::Changed` | a new preview            |
//!
//! With the confirmation, the operator can give a *note*: their reason, for the operator log.

use maud::{Markup, html};

use super::controls::address_of;
use super::copy::{self, WHOSE};
use super::fields::{Fields, url};
use super::form_field::{FormField, Input, optional, required};
use super::format::refusal;
use super::frame::{PageContext, Visit};
use super::mails::{MailRow, mail_table};
use super::operation_page::OperationPage;
use super::outcomes::{describe, has_effect, has_more, has_warning};
use super::parts::{alert, hidden, link, mail_url, refusal_alert, search_url};
use super::people::send_after_lift;
use super::personal::Revealed;
use super::search_box::exact_search;
use super::undo;
use super::zone::ZONE;
use crate::http::lists::{note, query_invalid, required_note};
use crate::http::message::Response;
use crate::http::responses::OrNull;
use crate::mail::id::is_outbox_id;
use crate::operate::catalogue::{Need, Operation, OperationResponse};
use crate::operate::confirm::{CONFIRM, Step, step};
use crate::operate::wording::outcomes::Tense;
use crate::pipeline::advice::aimed;
use crate::ports::World;

const NOTE: &str = "note";
const KEEP_PLEDGES: &str = "keepPledges";
/// A placeholder for dry runs of operations that require a note. The operator enters the real note when confirming.
pub(super) const DRY_RUN_NOTE: &str = "dry run";
/// The most stuck mails (dead letters) that one confirmation of `retry_dead` retries.
const RETRIES_MAX: &str = "100";

/// The data from which an action's page is rendered.
struct Form<'a> {
    visit: &'a Visit<'a>,
    action: &'a OperationPage,
    operation: &'a Operation,
    /// Shows the mail or person concerned. Empty unless there is exactly one.
    target: Markup,
    /// Lists the recipients of a mail that is sent again, or the people whose bounces are undone.
    recipients: Markup,
    /// Asks whose a new address is.
    whose: Option<Markup>,
    /// Leads from a lifted suppression to a copy of the mail that it has stopped.
    send_after_lift: Markup,
}

/// Shows the next page of an action. Only a posted confirmation changes anything.
pub(super) async fn run(context: &PageContext<'_, impl World>, action: &OperationPage) -> Response {
    let (visit, params) = (&context.visit, &context.visit.params);
    let Some(operation) = Operation::named(action.name) else {
        return super::not_found();
    };
    let mut form = Form {
        visit,
        action,
        operation,
        target: html! {},
        recipients: html! {},
        whose: None,
        send_after_lift: html! {},
    };
    if action.name == "send_again" && params.has("elsewhere") {
        form.whose = Some(copy::whose_field(context, params.get("id")).await);
    }
    // An incomplete or refused form is an error only once it has been submitted.
    let refusal_status = if visit.is_posted { 422 } else { 200 };
    if form.lacks_required_field() {
        form.target = form.read_target(context).await;
        let problem = visit.is_posted.then_some("Fill in the fields below.");
        return form.page(refusal_status, &form.input_step(problem));
    }

    // `step` runs the operation if it gets a valid token, and otherwise only a dry run. A confirmation with an invalid
    // note has its token withheld, so the operator sees the preview again, with `note_error` above it.
    let is_confirmed = visit.is_posted && params.has(CONFIRM);
    let note_error = if is_confirmed { form.note_error() } else { None };
    let token = (is_confirmed && note_error.is_none()).then_some(params.get(CONFIRM));
    // The token signs the preview's arguments, and the note was typed only afterwards. So it is passed beside them.
    let note = form.note_need().is_some().then_some(params.get(NOTE));
    let (operator, arguments) = (
        &visit.session.operator,
        form.operation_fields().arguments(operation, visit.zone),
    );
    let outcome = step(
        context.world,
        visit.config,
        operator,
        operation,
        &arguments,
        token,
        note,
    );
    let outcome = Box::pin(outcome)
        .await
        .unwrap_or_else(|_| Step::Refused(query_invalid()));

    // The mail or person is read after the operation, so that the page shows the new state.
    form.target = form.read_target(context).await;
    if let Step::DryRun(dry_run, _) | Step::Changed(dry_run, _) = &outcome {
        if let OperationResponse::SendAgain(new_copy) = &dry_run.response {
            form.recipients = copy::recipients(context, new_copy).await;
        } else if let OperationResponse::LiftBounces(lifted) = &dry_run.response {
            form.recipients = undo::people(context, lifted).await;
        }
    }
    if let (Step::Done(done), Some(id)) = (&outcome, form.mail_id())
        && let OperationResponse::LiftSuppression(entry) = &done.response
    {
        form.send_after_lift = send_after_lift(context, id, &entry.recipient_hash).await;
    }
    match outcome {
        // After a temporary failure, offer the same confirmation again. Repeating it is safe, because the operation
        // runs at most once.
        Step::Refused(failed) if failed.status == 503 && token.is_some() => {
            let body = html! { (refusal_alert(&failed)) (form.confirmation_form(params.get(CONFIRM))) };
            form.page(503, &body)
        }
        Step::Refused(failed) => {
            let status = if failed.status >= 500 {
                failed.status
            } else {
                refusal_status
            };
            form.page(status, &form.input_step(Some(refusal(&failed))))
        }
        Step::Done(done) => Response {
            // Carry over the work that follows the response: queueing the mails that the operation has made due.
            to_publish: done.to_publish,
            publishes_due: done.publishes_due,
            ..form.page(200, &form.result_step(&done.response))
        },
        Step::Changed(dry_run, token) => {
            let warning =
                "Nothing was changed, because this page was too old or the result would differ by now. Check it again.";
            form.page(200, &form.preview_step(&dry_run.response, &token, Some(warning)))
        }
        Step::DryRun(dry_run, token) => {
            let warning = note_error.as_ref().map(refusal);
            let status = if warning.is_some() { refusal_status } else { 200 };
            form.page(status, &form.preview_step(&dry_run.response, &token, warning))
        }
    }
}

impl Form<'_> {
    fn lacks_required_field(&self) -> bool {
        self.action
            .fields
            .iter()
            .any(|field| field.need == Need::Required && !self.visit.params.has(field.name))
    }

    /// Returns the fields that become the operation's arguments. They must be the same for the preview and its
    /// confirmation, so they never have the operator's note: a required one is replaced by `DRY_RUN_NOTE`.
    fn operation_fields(&self) -> Fields {
        let needs_note = self.note_need() == Some(Need::Required);
        let fields = self.visit.params.with(NOTE, if needs_note { DRY_RUN_NOTE } else { "" });
        // Apply a default limit, unless the request has one or selects mails by id or sequence number.
        if self.action.name == "retry_dead" && !fields.has_any(&["ids", "seq", "limit"]) {
            return fields.with("limit", RETRIES_MAX);
        }
        fields
    }

    /// Looks up and renders the mail that the action concerns, or the address of the person whose data it erases.
    async fn read_target(&self, context: &PageContext<'_, impl World>) -> Markup {
        let visit = self.visit;
        let mut target = html! {};
        if let Some(id) = self.mail_id()
            && let Ok(found) = exact_search(context, id).await
            && let Some(mail) = found.items.iter().find(|mail| mail.id == id)
        {
            let revealed = Revealed::of(context, &[id]).await;
            target = mail_table(visit, &[MailRow::from(mail)], &revealed, "Recorded", "");
        }
        // `reveal_note` is set only while the operator has chosen to see personal data.
        if let Some(hash) = self.recipient_to_erase()
            && visit.reveal_note.is_some()
        {
            let found = exact_search(context, hash).await.unwrap_or_default();
            let revealed = Revealed::of(context, &Vec::from_iter(found.items.iter().map(|mail| &*mail.id))).await;
            target = html! { @if let Some(address) = address_of(visit, &revealed.mails, hash) { h2 { (address) } } };
        }
        target
    }

    /// The hash of the recipient whose data the action erases.
    fn recipient_to_erase(&self) -> Option<&str> {
        let hash = self.visit.params.get("recipientHash");
        (self.action.name == "forget" && !hash.is_empty()).then_some(hash)
    }

    fn page(&self, status: u16, body: &Markup) -> Response {
        let body =
            html! { p.lead { (aimed(self.action.about, self.visit.config)) } (self.target) div.card.sheet { (body) } };
        self.visit.page(status, self.action.tab, &self.action.title, &body)
    }

    /// Whether the operation requires a note; `None` if it has no such argument.
    fn note_need(&self) -> Option<Need> {
        let note = self.operation.arguments.iter().find(|argument| argument.name == NOTE)?;
        Some(note.need)
    }

    /// Returns the problem with the note that was given, if there is one.
    fn note_error(&self) -> Option<Response> {
        let text = Some(self.visit.params.get(NOTE).to_owned());
        match self.note_need()? {
            Need::Required => required_note(text).err(),
            Need::Optional | Need::Default(_) => note(text).err(),
        }
    }

    fn mail_id(&self) -> Option<&str> {
        let mut ids = ["id", "ids"].into_iter().map(|name| self.visit.params.get(name));
        ids.find(|id| is_outbox_id(id))
    }

    /// The page that the operator came from.
    fn back_url(&self) -> String {
        match (self.mail_id(), self.recipient_to_erase()) {
            (Some(id), _) => mail_url(id),
            (None, Some(hash)) => search_url(hash),
            (None, None) => url(self.action.tab, &[]),
        }
    }

    /// The fields that the operator fills in: all but the ids (`Input::Reference`) that the link to this page supplied.
    fn visible_fields(&self) -> Vec<&FormField<'_>> {
        let is_supplied_by_link =
            |field: &FormField| matches!(field.input, Input::Reference) && self.visit.params.has(field.name);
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
        html! {
            @for name in names { (hidden(name, self.visit.params.get(name))) }
            (hidden(ZONE, self.visit.form_zone()))
        }
    }

    /// The form that leads to a dry run.
    fn input_form(&self) -> Markup {
        let visible_fields = self.visible_fields();
        let mut names: Vec<&str> = visible_fields.iter().map(|field| field.name).collect();
        names.extend(self.whose.is_some().then_some(WHOSE));
        let content = html! {
            (self.hidden_fields(&names))
            @for field in visible_fields { (field.render(self.visit)) }
            @if let Some(whose) = &self.whose { (whose) }
            p.buttons { button { "Preview" } small { "Nothing is changed before you confirm the preview." } }
        };
        self.visit.form(self.action.name, "stack", &content)
    }

    /// Renders the form, below an error if there is one. An action without fields only gets a link back.
    fn input_step(&self, problem: Option<&str>) -> Markup {
        html! {
            @if let Some(problem) = problem { (alert(problem)) }
            @if self.visible_fields().is_empty() {
                p { (link(&self.back_url(), "Go back")) }
            } @else {
                (self.input_form())
            }
        }
    }

    /// Shows the result of the dry run, with the button that carries it out unless that would change nothing.
    fn preview_step(&self, response: &OperationResponse, token: &str, warning: Option<&str>) -> Markup {
        html! {
            @if let Some(warning) = warning { (alert(warning)) }
            p.outcome { (describe(self.visit, response, Tense::Future)) }
            (self.recipients)
            @if has_effect(response) {
                @if has_more(response) {
                    p { "Too many match for one step. You can go on with the rest afterwards." }
                }
                (self.keep_pledges_form(response))
                (self.confirmation_form(token))
            } @else {
                (self.next_links(response))
            }
            @if !self.visible_fields().is_empty() { details { summary { "Change the details" } (self.input_form()) } }
        }
    }

    /// Sealpost's donation form stores *pledges*. When erasing a person who has some, this offers to keep them.
    /// Changing the choice starts a new dry run.
    fn keep_pledges_form(&self, response: &OperationResponse) -> Markup {
        let (text, value, button) = if matches!(response, OperationResponse::Forget(done) if done.removed.pledges > 0) {
            (
                "You may have to keep pledges for your bookkeeping.",
                "true",
                "Keep the pledges",
            )
        } else if self.visit.params.has(KEEP_PLEDGES) {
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
    fn confirmation_form(&self, token: &str) -> Markup {
        let content = html! {
            (hidden(CONFIRM, token))
            (self.hidden_fields(&[NOTE]))
            @match self.note_need() {
                Some(Need::Required) => (required(NOTE, "Reason, for the operator log", Input::Text).render(self.visit)),
                Some(_) => (optional(NOTE, "Reason, for the operator log (optional)", Input::Text).render(self.visit)),
                None => {}
            }
            p.buttons { button { (self.action.title) } (link(&self.back_url(), "Go back without a change")) }
        };
        self.visit.form(self.action.name, "stack", &content)
    }

    fn result_step(&self, response: &OperationResponse) -> Markup {
        let tone = if has_warning(response) { "warn" } else { "good" };
        html! {
            p.note.(tone) role="status" { (describe(self.visit, response, Tense::Past)) }
            (self.next_links(response))
        }
    }

    /// Renders the link back and, if more rows match than one step handles, a button that continues with the rest.
    fn next_links(&self, response: &OperationResponse) -> Markup {
        let mut next = Fields::one(ZONE, self.visit.params.get(ZONE));
        for argument in self.operation.arguments.iter().filter(|argument| argument.name != NOTE) {
            next = next.with(argument.name, self.visit.params.get(argument.name));
        }
        // Only these operations continue from a cursor.
        if let OperationResponse::RetryDead(retried) = response
            && let Some(OrNull(Some(after))) = retried.next
        {
            next = next.with("after", &after.to_string());
        } else if let OperationResponse::LiftBounces(lifted) = response
            && let Some(after) = &lifted.next
        {
            next = next.with("after", after);
        }
        html! {
            p.buttons {
                @if has_more(response) { (self.visit.button(&next.url(self.action.name), "Go on with the rest")) }
                (self.send_after_lift)
                @if let OperationResponse::Purge(done) = response {
                    @if done.undo.is_some() { (undo::button(self.visit, done.at, next.get("family"), next.get("app"))) }
                }
                (link(&self.back_url(), if self.mail_id().is_some() { "Back to the email" } else { "Back to the list" }))
            }
        }
    }
}
