//! Builds the requests that simulated apps repeat across deployments, for each way of submitting mail.
//!
//! There are two apps, the shop and the blog. The blog's mails are kept apart from the shop's, so it may use the same
//! idempotency keys and recipients without causing duplicates. Each expected mail is a *fact*, and its *intent* is the
//! JSON that requests it. Each app and revision (corrected version of a mail) capitalises the address differently, so
//! that the oracle (the invariant checker) can match a sent mail to its fact.

use sealpost::mail::message::attachment::{Bytes, SMALL_FILE_BYTES_MAX};
use sealpost::mail::time::Millis;
use serde_json::{Value as Json, json};

use super::SUBJECT;
use super::settings::team;
use crate::choices::Choices;
use crate::ledger::{LINK, SECRET_FAMILY};
use crate::setting::{Fact, HELD_FAMILY, MARKER, PLAIN_FAMILY, SHADOW_FAMILY};

/// The probability in 1,000 that a run uses a given way, and that the blog then uses it too.
const WAY_PERMILLE: u32 = 300;
const BLOG_PERMILLE: u32 = 300;
/// The number of the first fact.
const FACTS_FROM: u32 = 700;
/// The window of a renewal notice opens this long before the charge, in ms.
const NOTICE_MS: i64 = 72 * 3_600_000;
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
    /// Whether the mail has a large file or two reply addresses, which not every deployment supports.
    is_special: bool,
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
        if !choices.chance(SUBJECT, WAY_PERMILLE) {
            continue;
        }
        let mail = |_| {
            let from = choices.one(SUBJECT, &["App <app@example.com>", "Shop <app@shop.example>"]);
            MailOptions {
                from,
                is_allowed: !choices.chance(SUBJECT, 200),
                is_special: choices.chance(SUBJECT, 300),
            }
        };
        let builder = RequestBuilder {
            way,
            is_from_blog: false,
            mails: std::array::from_fn(mail),
            // The notice's window opens at once, or ten minutes into the run, so that a correction can overtake it.
            charge_at: Millis::new(start + NOTICE_MS + choices.one(SUBJECT, &[0, 600_000])),
        };
        requests.extend(builder.requests());
        // Forms and letterbox rows belong to no app, so the blog has no separate version of them.
        let is_common = [Way::Pledge, Way::Demo, Way::Decision, Way::Letterbox].contains(&way);
        if !is_common && choices.chance(SUBJECT, BLOG_PERMILLE) {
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
            Way::Intents => {
                let all =
                    [(0, "invitation"), (1, "report"), (2, PLAIN_FAMILY)].map(|(at, family)| self.intent(at, family));
                let list = |mails: &[Fact]| self.request(json!({ "intents": intents(mails) }), mails.to_vec());
                // Two requests that overlap in the invitation, so that one request can mix a new and a recorded mail.
                vec![list(&all[..2]), list(&[all[2].clone(), all[0].clone()])]
            }
            Way::Letterbox => {
                // A mail that was drawn to have two reply addresses is a notice.
                let family = if self.mails[0].is_special {
                    "notice"
                } else {
                    "invitation"
                };
                let mail = self.intent(0, family);
                vec![self.request(json!({ "intents": [mail.intent] }), vec![mail])]
            }
            Way::Email => vec![self.request(self.email(0).intent, vec![self.email(0)])],
            Way::StrictBatch | Way::PermissiveBatch => {
                let mails = [0, 1, 2].map(|at| self.email(at));
                vec![self.request(intents(&mails), mails.to_vec())]
            }
            Way::Pledge => {
                let mail = self.mail(0, 0, "pledge_receipt");
                let form = json!({ "id": "0f8fad5b-d9cb-469f-a165-70867728950e", "name": "Ada", "email": mail.to,
                    "amount": "49.90", "currency": "EUR", "beneficiary": "The library" });
                vec![self.request(form, vec![mail])]
            }
            Way::Demo => {
                // A demo request causes one mail to the visitor (`SHADOW_FAMILY`) and one to the team (`HELD_FAMILY`).
                // The team's mail also contains the visitor's address, so it matches both facts. The oracle uses the
                // first match, so the team's fact gets index 0.
                let (visitor, mut to_team) = (self.mail(1, 0, SHADOW_FAMILY), self.mail(0, 0, HELD_FAMILY));
                to_team.to = team();
                let form = json!({ "id": "1b4e28ba-2fa1-41d2-883f-0016d3cca427", "name": "Ada", "email": visitor.to });
                vec![self.request(form, vec![visitor, to_team])]
            }
            Way::Invitations => {
                let mails = [0, 1].map(|at| self.mail(at, 0, "invitation"));
                let body = json!({ "programmeId": "mentoring-2027", "programme": "Mentoring", "inviterName": "Grace",
                    "acceptUrl": "https://example.org/{invitation}", "colleagues": [mails[0].to, mails[1].to] });
                vec![self.request(body, mails.to_vec())]
            }
            Way::Decision => {
                let mail = self.mail(0, 0, "application_decision");
                let form = json!({ "id": APPLICATION, "name": "Ada", "email": mail.to, "programme": "Mentoring" });
                vec![self.request(form, vec![mail])]
            }
            Way::Revisions | Way::Renewals => (0..2).map(|revision| self.notice(revision)).collect(),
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
    fn mail(self, at: usize, revision: usize, family: &'static str) -> Fact {
        let number = FACTS_FROM + 3 * self.way as u32 + at as u32;
        // Revision 0 is `person` for the shop and `Person` for the blog; revision 1 is `pErson` and `peRson`.
        let mut word = "person".to_owned();
        if let Some(capital) = (2 * revision + usize::from(self.is_from_blog)).checked_sub(1) {
            word[capital..=capital].make_ascii_uppercase();
        }
        // Only `example.org` is on the allow list.
        let domain = if self.mails[at].is_allowed { "org" } else { "net" };
        let mut fact = Fact::new(number, family);
        fact.name = format!("{:?} {at} of the {}", self.way, self.app());
        fact.to = format!("{MARKER}.{word}.{number}@example.{domain}");
        fact.intent["to"] = json!([fact.to]);
        fact
    }

    /// Builds a fact with its drawn sender, and possibly a large file or two reply addresses.
    fn intent(self, at: usize, family: &'static str) -> Fact {
        let mut fact = self.mail(at, 0, family);
        let MailOptions { from, is_special, .. } = self.mails[at];
        fact.intent["from"] = json!(from);
        if is_special && family == "report" {
            let large = Bytes::from(&[7; SMALL_FILE_BYTES_MAX + 1][..]);
            fact.intent["attachments"][0]["content"] = large.base64_pieces().collect::<String>().into();
        } else if is_special {
            fact.intent["replyTo"] = two_addresses();
        }
        fact
    }

    /// Builds a fact whose request has Resend's format.
    fn email(self, at: usize) -> Fact {
        // Only the notice's name and recipient matter here. Its family (mail type) and intent are replaced.
        let mut fact = self.mail(at, 0, "notice");
        let MailOptions { from, is_special, .. } = self.mails[at];
        fact.family = "emails";
        fact.intent = json!({ "from": from, "to": [fact.to], "subject": "News", "text": "Good news." });
        if is_special {
            fact.intent["reply_to"] = two_addresses();
        }
        fact
    }

    /// One revision of a renewal notice with a link of its own, as an intent or for the flow.
    fn notice(self, revision: usize) -> Request {
        let mut mail = self.mail(0, revision, "notice");
        let name = mail.name.clone();
        let named = |revision| format!("{name} revision {revision}");
        (mail.name, mail.family) = (named(revision), SECRET_FAMILY);
        let link = format!("{LINK}{MARKER}.{}.{revision}.", self.app());
        let (at, manage) = (self.charge_at.to_string(), "https://example.org/manage");
        if self.way == Way::Revisions {
            let intent = json!({ "family": SECRET_FAMILY, "to": mail.to, "revision": revision, "businessAt": at,
                "key": { "subscriptionId": "s2", "periodStart": "p1", "kind": "t72" }, "secret": { "cancelUrl": link },
                "data": { "customerName": "Ada", "plan": "Tea", "renewsOn": "soon", "amount": "EUR 1", "manageUrl": manage } });
            return self.request(json!({ "intents": [intent] }), vec![mail]);
        }
        let notice = json!({ "subscriptionId": "s3", "periodStart": "p1", "revision": revision, "email": mail.to,
            "name": "Ada", "chargeAt": at, "plan": "Tea", "amount": "EUR 1", "manageUrl": manage, "cancelUrl": link });
        Request {
            replaces: (0..revision).map(named).collect(),
            ..self.request(json!({ "notices": [notice] }), vec![mail])
        }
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
