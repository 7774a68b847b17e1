//! The table of HTTP routes, and the lookup of a request's endpoint. Both the router and `docs/openapi.json` are built
//! from [`ROUTES`]. The operators' operations, such as `cancel`, are listed separately, in `operate::catalogue`.
//!
//! The *letterbox* is a table into which an app can insert intents directly. A *flow* is a ready-made endpoint that
//! stores a record, such as an invitation, and sends its mails.

use super::emails::Emails;
use crate::operate::catalogue::Method::{self, Get, Patch, Post};
use crate::operate::catalogue::{Operation, value_in};
use crate::provider;
use crate::provider::resend::areas::Target;
use Access::{ByHandler, Form, Operator, Producer};

/// The method of a browser's CORS preflight, which every public form accepts.
const OPTIONS: &str = "OPTIONS";
/// The possible methods, in the order of an `Allow` header. HEAD is accepted wherever GET is.
const METHODS: [&str; 4] = ["GET", "POST", "PATCH", OPTIONS];

/// The handler that a request goes to.
#[derive(Clone, Copy)]
pub(super) enum Endpoint<'a> {
    Operation(&'static Operation),
    Backup,
    Dashboard,
    Emails(Emails),
    Events,
    Flow(Flow),
    Health,
    Mcp,
    Metrics,
    /// A request that is proxied to Resend, for example one about contacts or domains.
    ResendProxy(Target<'a>),
    Preflight,
    /// A provider reports a delivery or a bounce, for example.
    ProviderEvents,
    RecordIntents,
    /// An app hands over rows of the outbox in its own database.
    RecordOutbox,
    /// An app submits a backlog of mails, or only asks how many of them would be new.
    RecordReplay,
    Resubscribe,
    StatusByKey,
    Statuses,
    Unsubscribe,
    /// An app asks for its letterbox rows to be recorded at once.
    Wake,
}

impl Endpoint<'_> {
    /// Whether an app may call this endpoint through its Cloudflare service binding.
    pub(super) const fn is_for_apps(&self, access: Access) -> bool {
        matches!(access, Producer | Form)
            || matches!(self, Self::Health)
            || matches!(self, Self::Operation(operation) if operation.for_apps)
    }
}

/// The endpoints below `/v1/flows`.
#[derive(Clone, Copy)]
pub(super) enum Flow {
    RequestDemo,
    Pledge,
    Apply,
    ListApplications,
    ShowApplication,
    Decide,
    Invite,
    ListInvitations,
    ShowInvitation,
    RenewalNotices,
}

/// Who may call a route.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Access {
    /// The router requires an app's token.
    Producer,
    /// The router requires an operator token.
    Operator,
    /// A public form, sent by a page of an allowed origin or by an app. The path also accepts `OPTIONS`.
    Form,
    /// The router requires nothing. The handler checks what it needs, such as a signature or a cookie.
    ByHandler,
}

/// One method at one path.
pub struct Route {
    /// The method.
    pub method: Method,
    /// The path, with at most one placeholder in braces.
    pub path: &'static str,
    /// Who may call it.
    pub access: Access,
    /// The HTTP status of its usual response.
    pub status: u16,
    /// Its summary in the OpenAPI document. A route with an empty summary is not listed there.
    pub about: &'static str,
    /// The parameters of its query, each with whether it is required.
    pub query: &'static [(&'static str, bool)],
    /// Whether the placeholder, which then ends the path, may hold several segments.
    takes_subpaths: bool,
    /// Validates the placeholder's value. With an invalid one, such as an unknown provider, the route does not match.
    accepts: fn(&str) -> bool,
    endpoint: Endpoint<'static>,
}

/// All routes except the operations. They are searched in order, so the busiest is first.
#[rustfmt::skip]
pub const ROUTES: &[Route] = &[
    route(Post, "/v1/intents", Producer, 202, Endpoint::RecordIntents,
        "Records 1 to 100 intents, all or none."),
    route(Get, "/v1/intents", Producer, 200, Endpoint::Statuses,
        "Gets the state of up to 100 intents or letterbox rows.")
        .with_query(&[("ids", true)]),
    route(Post, "/v1/outbox", Producer, 200, Endpoint::RecordOutbox,
        "Records or refuses each of up to 100 rows of an app's own outbox."),
    route(Post, "/v1/keys/status", Producer, 200, Endpoint::StatusByKey,
        "Gets the id and the state of the newest email with a family, key and revision, or those of up to 200 such keys."),
    route(Post, "/emails", Producer, 200, Endpoint::Emails(Emails::Send),
        "Resend's API: records one email."),
    route(Post, "/emails/batch", Producer, 200, Endpoint::Emails(Emails::SendBatch),
        "Resend's API: records 1 to 100 emails."),
    route(Get, "/emails", Producer, 200, Endpoint::Emails(Emails::List),
        "Resend's API: lists the app's emails.")
        .with_query(&[("limit", false), ("after", false), ("before", false)]),
    route(Get, "/emails/{id}", Producer, 200, Endpoint::Emails(Emails::Get),
        "Resend's API: shows one of the app's emails.")
        .only_if(|id| id != "batch"),
    route(Patch, "/emails/{id}", Producer, 200, Endpoint::Emails(Emails::Update),
        "Resend's API: reschedules an email.")
        .only_if(|id| id != "batch"),
    route(Post, "/emails/{id}/cancel", Producer, 200, Endpoint::Emails(Emails::Cancel),
        "Resend's API: cancels an email."),
    route(Get, "/v1/events", Producer, 200, Endpoint::Events,
        "Lists the events of the app's emails, without gaps.")
        .with_query(&[("after", false), ("limit", false)]),
    route(Post, "/v1/replays", Producer, 202, Endpoint::RecordReplay,
        "Resubmits a backlog of emails, or counts the new ones."),
    route(Post, "/v1/wake", Producer, 200, Endpoint::Wake,
        "Records the waiting letterbox rows as emails at once."),
    route(Post, "/v1/resubscribe", Producer, 200, Endpoint::Resubscribe,
        "Subscribes somebody again who had unsubscribed."),
    route(Post, "/v1/flows/demo-requests", Form, 202, Endpoint::Flow(Flow::RequestDemo),
        "Records a demo request."),
    route(Post, "/v1/flows/applications", Form, 202, Endpoint::Flow(Flow::Apply),
        "Records an application."),
    route(Get, "/v1/flows/applications", Producer, 200, Endpoint::Flow(Flow::ListApplications),
        "Lists applications.")
        .with_query(&[("state", false), ("limit", false), ("after", false)]),
    route(Get, "/v1/flows/applications/{id}", Producer, 200, Endpoint::Flow(Flow::ShowApplication),
        "Shows an application."),
    route(Post, "/v1/flows/applications/{id}/decision", Producer, 202, Endpoint::Flow(Flow::Decide),
        "Decides about an application."),
    route(Post, "/v1/flows/invitations", Producer, 202, Endpoint::Flow(Flow::Invite),
        "Invites up to 100 colleagues."),
    route(Get, "/v1/flows/invitations", Producer, 200, Endpoint::Flow(Flow::ListInvitations),
        "Lists the invitations of a programme.")
        .with_query(&[("programmeId", true), ("limit", false), ("after", false)]),
    route(Get, "/v1/flows/invitations/{id}", Producer, 200, Endpoint::Flow(Flow::ShowInvitation),
        "Shows an invitation."),
    route(Post, "/v1/flows/pledges", Form, 202, Endpoint::Flow(Flow::Pledge),
        "Records a pledge and its receipt."),
    route(Post, "/v1/flows/renewal-notices", Producer, 202, Endpoint::Flow(Flow::RenewalNotices),
        "Adds renewal notices."),
    route(Post, "/v1/receipts/{provider}", ByHandler, 200, Endpoint::ProviderEvents,
        "Receives a provider event.")
        .only_if(|name| provider::named(name).is_some()),
    route(Get, "/v1/unsubscribe/{token}", ByHandler, 200, Endpoint::Unsubscribe,
        "Asks a recipient whether to unsubscribe."),
    route(Post, "/v1/unsubscribe/{token}", ByHandler, 200, Endpoint::Unsubscribe,
        "Unsubscribes the recipient."),
    route(Get, "/health", ByHandler, 200, Endpoint::Health,
        "Reports whether email goes out."),
    route(Get, "/metrics", Operator, 200, Endpoint::Metrics,
        "Gives the figures in Prometheus' text format."),
    route(Post, "/mcp", Operator, 200, Endpoint::Mcp,
        "Takes one message of the Model Context Protocol."),
    route(Post, "/v1/backup/{step}", Operator, 200, Endpoint::Backup, ""),
    route(Get, "/dashboard", ByHandler, 200, Endpoint::Dashboard,
        "Shows the overview, or asks for a token."),
    // No form posts to this path, so its usual response is the sign-in page, with status 401.
    route(Post, "/dashboard", ByHandler, 401, Endpoint::Dashboard,
        "Takes no form: responds with the sign-in page, or with an error page."),
    route(Get, "/dashboard/{page}", ByHandler, 200, Endpoint::Dashboard,
        "Shows a page of the dashboard.")
        .with_subpaths(),
    route(Post, "/dashboard/{page}", ByHandler, 200, Endpoint::Dashboard,
        "Takes a form of the dashboard.")
        .with_subpaths(),
];

const fn route(
    method: Method,
    path: &'static str,
    access: Access,
    status: u16,
    endpoint: Endpoint<'static>,
    about: &'static str,
) -> Route {
    Route {
        method,
        path,
        access,
        status,
        about,
        query: &[],
        takes_subpaths: false,
        accepts: |_| true,
        endpoint,
    }
}

impl Route {
    const fn with_query(self, query: &'static [(&'static str, bool)]) -> Self {
        Self { query, ..self }
    }

    const fn with_subpaths(self) -> Self {
        Self {
            takes_subpaths: true,
            ..self
        }
    }

    const fn only_if(self, accepts: fn(&str) -> bool) -> Self {
        Self { accepts, ..self }
    }

    /// Returns the value of the placeholder in `path`, or `None` if `path` does not match this route.
    fn value_in<'a>(&self, path: &'a str) -> Option<&'a str> {
        if self.takes_subpaths {
            path.strip_prefix(self.path.split_once('{')?.0)
        } else {
            value_in(self.path, path).filter(|value| (self.accepts)(value))
        }
    }
}

/// Where a request's method and path lead.
pub(super) struct Destination<'a> {
    pub(super) endpoint: Endpoint<'a>,
    /// What the router has to check before it calls the handler.
    pub(super) access: Access,
    /// The value of the path's placeholder, such as a mail's id. It is empty if the path has none.
    pub(super) value: &'a str,
}

/// Finds the endpoint of a method and a path.
pub(super) fn endpoint<'a>(method: &str, mut path: &'a str) -> Option<Destination<'a>> {
    let to = |endpoint: Endpoint<'a>, access: Access, value: &'a str| Destination {
        endpoint,
        access,
        value,
    };
    // `Target::of` recognises the paths of Resend's API that Sealpost does not serve itself, such as `/contacts`.
    if let Some(target) = Target::of(path) {
        return Some(to(Endpoint::ResendProxy(target), Producer, ""));
    }
    // Resend's SDKs append their path to a base URL that may end in a slash.
    if let Some(rest) = path.strip_prefix('/')
        && rest.starts_with("/emails")
    {
        path = rest;
    }
    // The two endpoints that send mail also accept a trailing slash.
    if method == "POST" && matches!(path, "/emails/" | "/emails/batch/") {
        path = path.trim_end_matches('/');
    }
    if let Some((operation, value)) = Operation::at(method, path) {
        return Some(to(Endpoint::Operation(operation), ByHandler, value));
    }
    if method == OPTIONS {
        return is_public_form(path).then(|| to(Endpoint::Preflight, Form, ""));
    }
    let mut routes = ROUTES.iter().filter(|route| route.method.as_str() == method);
    routes.find_map(|route| Some(to(route.endpoint, route.access, route.value_in(path)?)))
}

/// Whether pages of other origins may post a form to this path.
pub(super) fn is_public_form(path: &str) -> bool {
    ROUTES.iter().any(|route| route.access == Form && route.path == path)
}

/// Returns the methods that a path accepts. The list is empty for an unknown path.
pub(super) fn methods(path: &str) -> Vec<&'static str> {
    METHODS
        .into_iter()
        .filter(|method| endpoint(method, path).is_some())
        .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_path_takes_the_methods_of_its_routes() {
        for (path, expected) in [
            ("/v1/intents", "GET POST"),
            ("/v1/flows/applications", "GET POST OPTIONS"),
            ("/v1/flows/pledges", "POST OPTIONS"),
            ("/v1/flows/invitations", "GET POST"),
            ("/v1/flows/applications/decision", "GET"),
            ("/v1/flows/applications/a/decision", "POST"),
            ("/v1/flows/applications/a/b", ""),
            ("/v1/receipts/resend", "POST"),
            ("/v1/receipts/nobody", ""),
            ("/v1/unsubscribe/", "GET POST"),
            ("/dashboard", "GET POST"),
            ("/dashboard/", "GET POST"),
            ("/dashboard/mail/ntc_1", "GET POST"),
            ("/dashboards", ""),
            ("/health/", ""),
            ("//emails", "GET POST"),
            ("/emails/batch", "POST"),
            ("/emails/batch/", "POST"),
            ("/emails/em_1", "GET PATCH"),
        ] {
            assert_eq!(methods(path).join(" "), expected, "{path}");
        }
    }
}
