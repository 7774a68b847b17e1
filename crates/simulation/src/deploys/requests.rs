//! Builds the requests that simulated apps repeat across deployments, for each way of submitting mail.
//!
//! There are two apps, the shop and the blog. The blog's mails are kept apart from the shop's, so it may use the same
//! idempotency keys and recipients without causing duplicates. Each expected mail is a *fact*, and has an intent. A
//! *revision* is a corrected version of a mail.
//!
//! The oracle (the invariant checker) matches a sent mail to its fact by the address. So each app and revision
//! capitalises the same address differently.

use sealpost::mail::message::attachment::{Bytes, SMALL_FILE_BYTES_MAX};
use sealpost::mail::time::Millis;
use serde_json::{Value as Json, json};

use super::STREAM;
use super::settings::team;
use crate::choices::Choices;
use crate::deduplication::{LINK, SECRET_FAMILY};
use crate::plan::{Fact, MARKER, PLAIN_FAMILY};

/// The probability in 1,000 that a run uses a given way of submitting mail, and that the blog then uses it too.
const WAY_PERMILLE: u32 = 300;
const BLOG_PERMILLE: u32 = 300;
/// The number of the first fact.
const FACTS_FROM: u32 = 700;
/// The window of a renewal notice opens this long before the charge, in ms.
const NOTICE_MS: i64 = 72 * 3_600_000;
/// The word whose capitals tell the addresses apart, for revisions 0 and 1.
const SHOP_SPELLINGS: [&str; 2] = ["person", "pErson"];
const BLOG_SPELLINGS: [&str; 2] = ["Person", "peRson"];
/// The id of the application form in the `Decision` flow.
pub const APPLICATION: &str = "7c9e6679-7425-40de-944b-e07fc1f90ae7";

/// A way of submitting mail: an endpoint, a ready-made flow such as a form, or the letterbox, a table that apps write
/// to.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Way {
    /// `/v1/intents`, or sometimes `/v1/replays`.
    Intents,
    /// Like `Intents`, with revisions of one mail that has a secret link.
    Revisions,
    /// The Resend-compatible API: one mail, an all-or-nothing batch, or a batch that may be accepted in part.
    Email,
    StrictBatch,
    PermissiveBatch,
    /// The pledge form, posted by the shop or by a web page.
    Pledge,
    Demo,
    Invitations,
    /// A decision on an application, which is submitted first.
    Decision,
    Renewals,
    Letterbox,
}

/// Each way, with the name under which the coverage report counts its repeated requests.
pub const WAYS: [(Way, &str); 11] = [
    (Way::Intents, "repeated: intents"),
    (Way::Revisions, "repeated: a revision"),
    (Way::Email, "repeated: /emails"),
    (Way::StrictBatch, "repeated: a strict batch"),
    (Way::PermissiveBatch, "repeated: a permissive batch"),
    (Way::Pledge, "repeated: a pledge"),
    (Way::Demo, "repeated: a demo request"),
    (Way::Invitations, "repeated: invitations"),
    (Way::Decision, "repeated: a decision"),
    (Way::Renewals, "repeated: a renewal notice"),
    (Way::Letterbox, "repeated: a letter"),
];

#[derive(Clone, Debug)]
pub struct Request {
    pub way: Way,
    /// Whether the blog sends the request, and not the shop.
    pub is_from_blog: bool,
    pub body: Json,
    /// The expected mails, in the order of the response.
    pub mails: Vec<Fact>,
    /// The names of the facts whose mails this request corrects.
    pub replaces: Vec<String>,
}

#[derive(Clone, Copy)]
struct MailOptions {
    from: &'static str,
    /// Whether the recipient is on the allow list.
    is_allowed: bool,
    /// Whether the mail has something that not every deployment supports: a large file if it is a report, and
    /// otherwise two reply addresses.
    has_extra: bool,
}

/// The random parameters from which requests are built. The blog reuses the shop's.
#[derive(Clone, Copy)]
struct RequestBuilder {
    way: Way,
    is_from_blog: bool,
    mails: [MailOptions; 3],
    charge_at: Millis,
}

/// Randomly selects the ways of a run that begins at `start` (in ms), and builds their requests.
pub fn draw(choices: &Choices, start: i64) -> Vec<Request> {
    let mut requests = Vec::new();
    for (way, _) in WAYS {
        if !choices.chance(STREAM, WAY_PERMILLE) {
            continue;
        }
        let mail = |_| {
            let from = choices.one(STREAM, &["App <app@example.com>", "Shop <app@shop.example>"]);
            MailOptions {
                from,
                is_allowed: !choices.chance(STREAM, 200),
                has_extra: choices.chance(STREAM, 300),
            }
        };
        let builder = RequestBuilder {
            way,
            is_from_blog: false,
            mails: std::array::from_fn(mail),
            // The notice's window opens at once, or ten minutes into the run, so that a correction can overtake it.
            charge_at: Millis::new(start + NOTICE_MS + choices.one(STREAM, &[0, 600_000])),
        };
        requests.extend(builder.requests());
        // Forms and letterbox rows belong to no app, so the blog has no separate version of them.
        let belongs_to_no_app = [Way::Pledge, Way::Demo, Way::Decision, Way::Letterbox].contains(&way);
        if !belongs_to_no_app && choices.chance(STREAM, BLOG_PERMILLE) {
            let is_from_blog = true;
            requests.extend(
                RequestBuilder {
                    is_from_blog,
                    ..builder
                }
                .requests(),
            );
        }
    }
    requests
}

impl RequestBuilder {
    fn requests(self) -> Vec<Request> {
        match self.way {
            Way::Intents => self.overlapping_intents(),
            Way::Letterbox => vec![self.letterbox_row()],
            Way::Email => vec![self.request(self.emails_fact(0).intent, vec![self.emails_fact(0)])],
            Way::StrictBatch | Way::PermissiveBatch => {
                let mails = [0, 1, 2].map(|at| self.emails_fact(at));
                vec![self.request(intents(&mails), mails.to_vec())]
            }
            Way::Pledge => vec![self.pledge_form()],
            Way::Demo => vec![self.demo_form()],
            Way::Invitations => vec![self.invitations()],
            Way::Decision => vec![self.application_form()],
            Way::Revisions => vec![self.revision_intent(0), self.revision_intent(1)],
            Way::Renewals => vec![self.renewal_notice(0), self.renewal_notice(1)],
        }
    }

    /// Two requests that overlap in the invitation, so that one request can mix a new and a recorded mail.
    fn overlapping_intents(self) -> Vec<Request> {
        let invitation = self.intent_fact(0, "invitation");
        let report = self.intent_fact(1, "report");
        let plain = self.intent_fact(2, PLAIN_FAMILY);
        let request = |mails: Vec<Fact>| self.request(json!({ "intents": intents(&mails) }), mails);
        vec![
            request(vec![invitation.clone(), report]),
            request(vec![plain, invitation]),
        ]
    }

    fn letterbox_row(self) -> Request {
        // A mail that was drawn to have two reply addresses is a notice.
        let family = if self.mails[0].has_extra {
            "notice"
        } else {
            "invitation"
        };
        let mail = self.intent_fact(0, family);
        self.request(json!({ "intents": [mail.intent] }), vec![mail])
    }

    fn pledge_form(self) -> Request {
        let mail = self.base_fact(0, "pledge_receipt");
        let form = json!({ "id": "0f8fad5b-d9cb-469f-a165-70867728950e", "name": "Ada", "email": mail.to,
            "amount": "49.90", "currency": "EUR", "beneficiary": "The library" });
        self.request(form, vec![mail])
    }

    fn demo_form(self) -> Request {
        // The team's mail also contains the visitor's address, so it matches both facts. The oracle uses the
        // first match, so the team's fact gets index 0.
        let mut to_team = self.base_fact(0, "demo_request_team");
        let visitor = self.base_fact(1, "demo_request_visitor");
        to_team.to = team();
        let form = json!({ "id": "1b4e28ba-2fa1-41d2-883f-0016d3cca427", "name": "Ada", "email": visitor.to });
        self.request(form, vec![visitor, to_team])
    }

    fn invitations(self) -> Request {
        let mails = [0, 1].map(|at| self.base_fact(at, "invitation"));
        let body = json!({ "programmeId": "mentoring-2027", "programme": "Mentoring", "inviterName": "Grace",
            "acceptUrl": "https://example.org/{invitation}", "colleagues": [mails[0].to, mails[1].to] });
        self.request(body, mails.to_vec())
    }

    fn application_form(self) -> Request {
        let mail = self.base_fact(0, "application_decision");
        let form = json!({ "id": APPLICATION, "name": "Ada", "email": mail.to, "programme": "Mentoring" });
        self.request(form, vec![mail])
    }

    fn revision_intent(self, revision: usize) -> Request {
        let mut mail = self.revision_fact(revision);
        let mut intent = json!({ "family": SECRET_FAMILY, "to": mail.to, "revision": revision,
            "businessAt": self.charge_at.to_string(),
            "key": { "subscriptionId": "s2", "periodStart": "p1", "kind": "t72" },
            "secret": { "cancelUrl": self.secret_link(revision) },
            "data": { "customerName": "Ada", "plan": "Tea", "renewsOn": "soon", "amount": "EUR 1",
                "manageUrl": "https://example.org/manage" } });
        if revision == 1 {
            // This one has to repeat the first one's link.
            intent["secret"].take();
            mail.intent["revision"] = json!(revision);
        }
        self.request(json!({ "intents": [intent] }), vec![mail])
    }

    fn renewal_notice(self, revision: usize) -> Request {
        let mail = self.revision_fact(revision);
        let notice = json!({ "subscriptionId": "s3", "periodStart": "p1", "revision": revision, "email": mail.to,
            "name": "Ada", "chargeAt": self.charge_at.to_string(), "plan": "Tea", "amount": "EUR 1",
            "manageUrl": "https://example.org/manage", "cancelUrl": self.secret_link(revision) });
        Request {
            replaces: (0..revision).map(|earlier| self.revision_fact(earlier).name).collect(),
            ..self.request(json!({ "notices": [notice] }), vec![mail])
        }
    }

    fn request(self, body: Json, mails: Vec<Fact>) -> Request {
        Request {
            way: self.way,
            is_from_blog: self.is_from_blog,
            body,
            mails,
            replaces: Vec::new(),
        }
    }

    const fn app(self) -> &'static str {
        if self.is_from_blog { "blog" } else { "shop" }
    }

    /// Builds the fact for this way's mail at index `at` (0 to 2). Its intent has the same key, whichever app sends it.
    fn base_fact(self, at: usize, family: &'static str) -> Fact {
        let mut fact = Fact::new(self.fact_number(at), family);
        fact.name = self.fact_name(at);
        fact.to = self.address(at, 0);
        fact.intent["to"] = json!([fact.to]);
        fact
    }

    const fn fact_number(self, at: usize) -> u32 {
        FACTS_FROM + 3 * self.way as u32 + at as u32
    }

    fn fact_name(self, at: usize) -> String {
        format!("{:?} {at} of the {}", self.way, self.app())
    }

    fn address(self, at: usize, revision: usize) -> String {
        let spellings = if self.is_from_blog {
            BLOG_SPELLINGS
        } else {
            SHOP_SPELLINGS
        };
        // Only `example.org` is on the allow list.
        let domain = if self.mails[at].is_allowed {
            "example.org"
        } else {
            "example.net"
        };
        format!("{MARKER}.{}.{}@{domain}", spellings[revision], self.fact_number(at))
    }

    /// Builds a fact with its drawn sender, and possibly a large file or two reply addresses.
    fn intent_fact(self, at: usize, family: &'static str) -> Fact {
        let mut fact = self.base_fact(at, family);
        let MailOptions { from, has_extra, .. } = self.mails[at];
        fact.intent["from"] = json!(from);
        if has_extra && family == "report" {
            let large = Bytes::from(&[7; SMALL_FILE_BYTES_MAX + 1][..]);
            fact.intent["attachments"][0]["content"] = large.base64_pieces().collect::<String>().into();
        } else if has_extra {
            fact.intent["replyTo"] = two_addresses();
        }
        fact
    }

    /// Builds a fact for `/emails`, which takes the format of the provider Resend.
    fn emails_fact(self, at: usize) -> Fact {
        // "notice" is only a stand-in, to get a fact with a name and a recipient. Its family and intent are replaced.
        let mut fact = self.base_fact(at, "notice");
        let MailOptions { from, has_extra, .. } = self.mails[at];
        fact.family = "emails";
        fact.intent = json!({ "from": from, "to": [fact.to], "subject": "News", "text": "Good news." });
        if has_extra {
            fact.intent["reply_to"] = two_addresses();
        }
        fact
    }

    /// Builds the fact for one revision of a renewal notice.
    fn revision_fact(self, revision: usize) -> Fact {
        let to = self.address(0, revision);
        // "notice" is only a stand-in: the family is replaced below, and the callers build their own request bodies.
        let mut fact = self.base_fact(0, "notice");
        fact.intent["to"] = json!([to]);
        Fact {
            name: format!("{} revision {revision}", self.fact_name(0)),
            family: SECRET_FAMILY,
            to,
            ..fact
        }
    }

    fn secret_link(self, revision: usize) -> String {
        format!("{LINK}{MARKER}.{}.{revision}.", self.app())
    }
}

fn intents(mails: &[Fact]) -> Json {
    mails.iter().map(|mail| mail.intent.clone()).collect()
}

/// Whether a body has both reply addresses. Resend can send such a mail, and Cloudflare cannot.
pub fn has_two_reply_addresses(body: &str) -> bool {
    let both = two_addresses();
    [0, 1]
        .iter()
        .all(|at| both[at].as_str().is_some_and(|address| body.contains(address)))
}

fn two_addresses() -> Json {
    json!(["help@example.com", "sales@example.com"])
}

/// Whether the mail has two reply addresses, so that a version which uses Cloudflare may refuse it.
pub fn is_unsupported_by_cloudflare(mail: &Fact) -> bool {
    mail.intent["replyTo"].is_array() || mail.intent["reply_to"].is_array()
}
