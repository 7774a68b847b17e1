//! The invitation flow: an app invites up to a hundred colleagues to a programme, and gets a result for each.
//!
//! An invitation's id is a hash of the programme, the address and the app's namespace (its *key space*), so inviting
//! somebody twice gives the same id and sends one mail.
//!
//! The key space changes if the app is renamed or its access rules change. Ada, who was invited under the id A, would
//! then get the id B and a second mail. So her ids in the former key spaces are computed too, and if A is stored, it is
//! used in place of B.

use serde::Serialize;
use serde_json::{Value, json};

use super::request::{Id, Line, Message, Rule, flow_request, required, rules};
use super::{FlowMail, build_mail_results, parse_drafts, text};
use crate::config::{Config, Owners};
use crate::db::flows::invitations::{FormerInvitation, Invited, Programme, ids_in_use, invite};
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::MailToPublish;
use crate::mail::codes::{FieldCode, RefusalCode};
use crate::mail::intent::{self, Intent};
use crate::mail::json::without_nulls;
use crate::mail::message::address::Address;
use crate::mail::message::fields::{self, Member};
use crate::mail::problem::{Fault, FieldError, Problem, Problems};
use crate::mail::proof::identity::{Identity, KeyValue};
use crate::mail::proof::keys::{business_key, invitation_id};
use crate::mail::time::Millis;
use crate::pipeline::intake::{AcceptedIntent, IntakeError, new_intents, refuse_unless_duplicate};
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The most colleagues in one request: the same as the limit on mails in one API request.
pub const COLLEAGUES_MAX: usize = 100;

const COLLEAGUES_EXPECTED: Fault = Fault::new(FieldCode::ColleaguesExpected, "Send a list of 1 to 100 addresses.");
const PLACEHOLDER_MISSING: Fault = Fault::new(
    FieldCode::PlaceMissing,
    "Put {invitation} into the address: it becomes the id of each invitation.",
);
const REVISION_INVALID: Fault = Fault::new(FieldCode::RevisionInvalid, "Send a whole number from 0 to 100.");

/// The family of invitations.
const FAMILY: &str = "invitation";
/// The only field of the key by which duplicates of that mail are recognised.
const KEY_FIELD: &str = "invitationId";
/// The placeholder in `acceptUrl` for the invitation's id.
const ID_PLACEHOLDER: &str = "{invitation}";
/// A stand-in as long as an invitation's id, used while the link is checked.
const SAMPLE_ID: &str = "00000000000000000000000000000000";
/// How often one person may be reminded of one invitation.
const REVISION_MAX: u32 = 100;

/// The result for one colleague.
#[derive(Serialize)]
#[cfg_attr(feature = "schemas", derive(schemars::JsonSchema), schemars(rename = "Colleague"))]
#[serde(tag = "result", rename_all = "snake_case")]
pub enum Item {
    /// The invitation and its mail were recorded.
    Invited(Invitation),
    /// They were invited before, or are listed twice: no second mail.
    AlreadyInvited(Invitation),
    /// The address is invalid.
    Refused {
        /// What has to change.
        error: FieldError,
    },
}

/// An invitation with its mail.
#[derive(Serialize)]
#[cfg_attr(
    feature = "schemas",
    derive(schemars::JsonSchema),
    schemars(rename = "OwedInvitation")
)]
#[serde(rename_all = "camelCase")]
pub struct Invitation {
    /// The id in the link.
    pub invitation_id: String,
    /// As in the response of `/v1/intents`.
    #[serde(flatten)]
    pub accepted_intent: AcceptedIntent,
}

/// The result of a request.
pub struct Done {
    /// One for each colleague, in the order of the request.
    pub items: Vec<Item>,
    /// The mails to put into the queue after the response.
    pub to_publish: Vec<MailToPublish>,
}

// The request body. Each field's type names its validation rule, which `parse` applies.
flow_request! {
    /// Colleagues who are invited to one programme.
    #[schemars(example = json!({
        "programmeId": "programme-0001", "programme": "Tea", "inviterName": "Ada",
        "acceptUrl": "https://example.org/invitations/{invitation}", "colleagues": ["bo@example.org"],
    }))]
    struct InvitationsRequest {
        programme_id: Id,
        programme: Line,
        inviter_name: Line,
        /// A link in which `{invitation}` becomes the id of each invitation.
        accept_url: AcceptUrl,
        note: Option<Message>,
        expires_on: Option<Line>,
        /// A higher one reminds those who were invited before.
        revision: Option<Reminder>,
        /// An invalid address is refused in the response, and holds back no other.
        colleagues: Colleagues,
    }
}

// The rules that only this flow uses, as `Name(JSON type) -> validated type = validator`. With `BLANK_IS_ABSENT =
// false`, an empty string is validated instead of counting as an omitted field.
rules! {
    AcceptUrl(String) -> String = required(accept_url);
    #[schemars(range(max = REVISION_MAX))]
    Reminder(u32) -> u32 = required(reminder), BLANK_IS_ABSENT = false;
    #[schemars(length(min = 1, max = COLLEAGUES_MAX))]
    Colleagues(Vec<Address>) -> Vec<Result<Address, FieldError>> =
        |member, problems| Some(member.entries(COLLEAGUES_MAX, COLLEAGUES_EXPECTED, problems).map(address).collect());
}

/// A colleague who can be invited.
struct Colleague {
    invitation_id: String,
    address: Address,
    /// Their positions in the request, which may list them more than once.
    listed_at: Vec<usize>,
    /// The ids and mail keys that this invitation would have had in former key spaces.
    former: Vec<FormerInvitation>,
}

/// Invites colleagues. An invalid address does not hold back the others.
pub async fn invite_colleagues<W: World>(world: &W, config: &Config, request: &Value) -> Result<Done, IntakeError> {
    let now = world.now();
    let request = InvitationsRequest::parse(request)?;
    let owners = Owners::of_caller(config);
    // The programme's id within the app's current key space.
    let scoped_programme_id = owners.key_spaces(&request.programme_id).current;
    let mut colleagues = distinct_colleagues(config, &owners, &request, &scoped_programme_id);
    let programme = Programme {
        id: &request.programme_id,
        scoped_id: &scoped_programme_id,
        name: &request.programme,
        inviter: &request.inviter_name,
    };
    let (new, recorded) = record(world, config, &request, programme, &mut colleagues, now).await?;
    let (mails, to_publish) = build_mail_results(&new, &recorded, config, now)?;
    let entries = request.colleagues.into_iter().enumerate();
    let items = entries.filter_map(|(position, entry)| match entry {
        Ok(_) => result_at(position, &colleagues, &mails),
        Err(error) => Some(Item::Refused { error }),
    });
    Ok(Done {
        items: items.collect(),
        to_publish,
    })
}

/// Returns each colleague with a valid address once.
fn distinct_colleagues(
    config: &Config,
    owners: &Owners,
    request: &InvitationsRequest,
    scoped_programme_id: &str,
) -> Vec<Colleague> {
    let mut colleagues: Vec<Colleague> = Vec::new();
    for (position, entry) in request.colleagues.iter().enumerate() {
        let Ok(address) = entry else { continue };
        let invitation_id = invitation_id(&config.recipient_secret, scoped_programme_id, address);
        match colleagues.iter_mut().find(|other| other.invitation_id == invitation_id) {
            Some(colleague) => colleague.listed_at.push(position),
            None => colleagues.push(Colleague {
                invitation_id,
                address: address.clone(),
                listed_at: vec![position],
                former: former_invitations(config, owners, request, address),
            }),
        }
    }
    colleagues
}

/// Returns the result for the valid address at this position of the request. Each colleague has one of the `mails`.
fn result_at(position: usize, colleagues: &[Colleague], mails: &[FlowMail]) -> Option<Item> {
    let (colleague, mail) = colleagues
        .iter()
        .zip(mails)
        .find(|(colleague, _)| colleague.listed_at.contains(&position))?;
    let is_listed_earlier = colleague.listed_at.first() != Some(&position);
    let duplicate = mail.accepted_intent.duplicate || is_listed_earlier;
    let invitation = Invitation {
        invitation_id: colleague.invitation_id.clone(),
        accepted_intent: AcceptedIntent {
            duplicate,
            ..mail.accepted_intent.clone()
        },
    };
    Some(if duplicate {
        Item::AlreadyInvited(invitation)
    } else {
        Item::Invited(invitation)
    })
}

/// Records the invitations, and returns their mails as submitted and as stored.
///
/// Usually one call of `invite` with the current ids is enough. In two cases the stored ids have to be looked up, and
/// are written into `colleagues`:
///
/// - Somebody was invited under a former id. They must keep it, because it is in their link and in the deduplication
///   key of their mail. `invite` detects this case, writes nothing and returns `None`.
/// - The current settings refuse one of the mails. That fails the request unless the mail is a duplicate, which can
///   only be told from its stored id.
async fn record<W: World>(
    world: &W,
    config: &Config,
    request: &InvitationsRequest,
    programme: Programme<'_>,
    colleagues: &mut [Colleague],
    now: Millis,
) -> Result<(Vec<NewIntent>, Vec<RecordedIntent>), IntakeError> {
    let database = world.database();
    let rows = Rows::of(world, config, request, colleagues, now)?;
    if rows.mails.is_empty() {
        return Ok(Default::default());
    }
    let settings_allow_all = rows.intents.iter().all(|intent| intent.refusal.is_none());
    if settings_allow_all && let Some(recorded) = invite(database, programme, &rows.invited, &rows.mails, now).await? {
        return Ok((rows.mails, recorded));
    }

    let stored_ids = ids_in_use(database, programme, &rows.invited, &rows.mails).await?;
    for (colleague, id) in colleagues.iter_mut().zip(stored_ids) {
        colleague.invitation_id = id;
    }
    let rows = Rows::of(world, config, request, colleagues, now)?;
    refuse_unless_duplicate(world, &rows.intents, &rows.mails).await?;
    let recorded = invite(database, programme, &rows.invited, &rows.mails, now).await?;
    // `None` now means that a concurrent request has changed the ids in use. The caller may retry.
    Ok((rows.mails, recorded.ok_or(DatabaseError::Busy)?))
}

/// The data to record. Each list has one entry for each colleague, in the same order.
struct Rows {
    /// The validated mail requests.
    intents: Vec<Intent>,
    /// The same mails as database rows.
    mails: Vec<NewIntent>,
    /// The invitations' rows.
    invited: Vec<Invited>,
}

impl Rows {
    fn of<W: World>(
        world: &W,
        config: &Config,
        request: &InvitationsRequest,
        colleagues: &[Colleague],
        now: Millis,
    ) -> Result<Self, IntakeError> {
        let drafts: Vec<Value> = colleagues.iter().map(|colleague| draft(request, colleague)).collect();
        let intents = parse_drafts(world, config, &drafts)?;
        let mails = new_intents(world, config, &intents, now);
        let invited = colleagues.iter().zip(&mails).map(|(colleague, mail)| Invited {
            id: colleague.invitation_id.clone(),
            email: colleague.address.lowercase(),
            name: colleague.address.name.clone(),
            key: mail.key().to_owned(),
            former: colleague.former.clone(),
        });
        Ok(Self {
            invited: invited.collect(),
            intents,
            mails,
        })
    }
}

/// Returns the id that a colleague's invitation would have in each former key space, with the deduplication keys of its
/// first mail (revision 0) and of the requested reminder.
fn former_invitations(
    config: &Config,
    owners: &Owners,
    request: &InvitationsRequest,
    address: &Address,
) -> Vec<FormerInvitation> {
    // A key space gives one scope to the programme's invitation ids, and another to the keys of their mails. Both lists
    // come from `owners` in the same order, so they can be zipped.
    let id_spaces = owners.key_spaces(&request.programme_id);
    let mail_spaces = owners.key_spaces(FAMILY);
    let reminder = request.revision.filter(|number| *number > 0);
    let invitation_in = |(id_space, mail_space)| {
        let id = invitation_id(&config.recipient_secret, id_space, address);
        let identity = Identity::Tuple(vec![(KEY_FIELD.to_owned(), KeyValue::Text(id.clone()))]);
        let mut keys = Vec::new();
        for revision in reminder.into_iter().chain([0]) {
            // A deduplication key is hashed with a secret that can be rotated, so compute it with each configured one.
            let secrets = config.keys.accepted();
            keys.extend(secrets.map(|secret| business_key(secret, mail_space, &identity, revision)));
        }
        FormerInvitation { id, keys }
    };
    id_spaces
        .former()
        .zip(mail_spaces.former())
        .map(invitation_in)
        .collect()
}

fn accept_url(value: &Value) -> Result<String, Fault> {
    let url = fields::text(value)?;
    if !url.contains(ID_PLACEHOLDER) {
        return Err(PLACEHOLDER_MISSING);
    }
    // The link is checked at the length that it will have in the mail.
    text::link(&url.replace(ID_PLACEHOLDER, SAMPLE_ID).into()).map(|_| url.to_owned())
}

fn reminder(value: &Value) -> Result<u32, Fault> {
    let revision = intent::revision(value).ok();
    revision
        .filter(|number| *number <= REVISION_MAX)
        .ok_or(REVISION_INVALID)
}

/// Validates one entry of `colleagues`, and returns its address or its first error.
fn address(entry: Member<'_>) -> Result<Address, FieldError> {
    let mut problems = Problems::default();
    let address = entry.address(&mut problems);
    let address = problems.into_value(address, RefusalCode::FormInvalid);
    let first = |problem: Problem| problem.errors.into_iter().next();
    address.map_err(|problem| first(problem).unwrap_or_else(|| COLLEAGUES_EXPECTED.at(&entry.path)))
}

/// Builds the request for a colleague's mail, as an app would submit it.
fn draft(request: &InvitationsRequest, colleague: &Colleague) -> Value {
    json!({
        "family": FAMILY,
        "key": { KEY_FIELD: colleague.invitation_id },
        "revision": request.revision.unwrap_or(0),
        "to": { "email": colleague.address.email, "name": colleague.address.name.as_deref().unwrap_or_default() },
        "data": without_nulls(json!({
            "inviterName": request.inviter_name,
            "programme": request.programme,
            "acceptUrl": request.accept_url.replace(ID_PLACEHOLDER, &colleague.invitation_id),
            "recipientName": colleague.address.name,
            "note": request.note,
            "expiresOn": request.expires_on,
        })),
    })
}
