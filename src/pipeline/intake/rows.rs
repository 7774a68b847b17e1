//! Turns intents into the rows that are inserted if their keys are new.

use crate::config::Config;
use crate::db::intake::record::{NewIntent, NewKey};
use crate::mail::codes::{Cause, FieldCode};
use crate::mail::family::{Family, Mode};
use crate::mail::id::outbox_id;
use crate::mail::intent::{FamilyLookup, FamilyShape, Intent, SECRET_BYTES_MAX, SECRET_NAME_BYTES_MAX, SECRETS_MAX};
use crate::mail::message::attachment::Attachment;
use crate::mail::message::letter::{Body, Letter, SECRET};
use crate::mail::problem::{Fault, FieldError, Pointer};
use crate::mail::proof::keys::{FINGERPRINT_VERSION, domain_hash, facts_for, keys_for, recipient_hash, send_id_hash};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::pipeline::quiet_hours::{QuietHours, is_zone};
use crate::ports::{World, Zones};
use crate::provider;
use crate::render::template::prints_secret;
use crate::render::{RenderError, check_data};

/// Bytes that the secret of an earlier revision may add to a letter: names, texts and the marks around them.
const SECRET_ROOM_BYTES: usize = SECRETS_MAX * (SECRET_BYTES_MAX + SECRET_NAME_BYTES_MAX + 8);
/// The priority of a row without a family: the column's own default.
const PRIORITY_DEFAULT: u8 = 5;

/// Makes a row with a new id for each intent.
pub(crate) fn new_intents<W: World>(world: &W, config: &Config, intents: &[Intent], now: Millis) -> Vec<NewIntent> {
    let grace = now.plus(config.timing.pending_grace);
    let mut new = Vec::with_capacity(intents.len());
    for intent in intents {
        let id = outbox_id(&intent.prefix, now, world.random());
        let earliest = earliest_send(world.zones(), config, intent, now);
        new.push(new_intent(config, intent, earliest, id, now, grace));
    }
    new
}

/// Marks the rows as bulk mails, whatever their family. The relay then admits them as the pace allows, so that current
/// mails do not wait behind a backlog.
pub(crate) fn mark_as_bulk(mut new: Vec<NewIntent>, now: Millis) -> Vec<NewIntent> {
    for row in new.iter_mut().filter(|row| row.status == Status::Pending) {
        row.bulk = true;
        row.publish_count = 0;
        row.relay_at = Some(row.not_before.map_or(now.get(), |at| at.max(now.get())));
    }
    new
}

/// Answers the intent parser's questions about this version's families.
pub(crate) struct Families<'a, Z> {
    shapes: Vec<FamilyShape>,
    config: &'a Config,
    zones: &'a Z,
}

impl<'a, Z> Families<'a, Z> {
    pub(crate) fn of(config: &'a Config, zones: &'a Z) -> Self {
        Self {
            shapes: config
                .policy
                .families()
                .map(|family| FamilyShape {
                    name: family.name.to_owned(),
                    prefix: family.prefix.to_owned(),
                    key_fields: family.key_fields.iter().map(|&field| field.to_owned()).collect(),
                    has_template: family.template.is_some(),
                    window_hours: family.window_hours,
                    attachments: family.attachments,
                })
                .collect(),
            config,
            zones,
        }
    }
}

impl<Z: Zones> FamilyLookup for Families<'_, Z> {
    fn shape(&self, name: &str) -> Option<&FamilyShape> {
        self.shapes.iter().find(|family| family.name == name)
    }

    fn has_zone(&self, name: &str) -> bool {
        is_zone(self.zones, name)
    }

    fn prints_secret(&self, family: &FamilyShape, name: &str) -> bool {
        let template = self
            .config
            .policy
            .family(&family.name)
            .and_then(|family| family.template);
        template.is_some_and(|template| prints_secret(template, name))
    }

    fn invalid_data(&self, family: &FamilyShape, letter: &Letter) -> Option<FieldError> {
        let data = match &letter.body {
            Body::Data(data) => data,
            Body::Content(content) => {
                let provider = provider::named(self.config.providers.of_family(&family.name))?;
                let has_link = self.config.policy.family(&family.name)?.unsubscribe;
                let (name, fault) = provider.refused_header(&content.headers, has_link)?;
                let place = Pointer::default().field("content").field("headers").field(name);
                return Some(fault.at(&place));
            }
        };
        let template = self.config.policy.family(&family.name)?.template?;
        let data = letter.template_data(data);
        let invalid_data = check_data(template, &data, &self.config.sender.company).err()?;
        let fault = fault_of(invalid_data.error)?;
        let root = Pointer::default();
        let place = match invalid_data.place.first() {
            Some(first) if first == SECRET => root,
            Some(_) | None => root.field("data"),
        };
        Some(fault.at(&invalid_data.place.iter().fold(place, |place, name| place.field(name))))
    }
}

const DATA_INCOMPLETE: Fault = Fault::new(
    FieldCode::TemplateDataIncomplete,
    "Send this value: the template of the mail prints it.",
);
const DATA_INVALID: Fault = Fault::new(
    FieldCode::TemplateDataInvalid,
    "Send what the template can print here: text, a number, or for a link a whole web address.",
);
const SUBJECT_INVALID: Fault = Fault::new(
    FieldCode::SubjectInvalid,
    "Send one line of text: it stands in the subject.",
);
const LETTER_TOO_LARGE: Fault = Fault::new(FieldCode::LetterTooLarge, "Send a letter of at most 256 KiB.");

/// The fault that the caller is told. `None` if the caller cannot mend it; the mail then waits for another version of
/// the program.
const fn fault_of(error: RenderError) -> Option<Fault> {
    match error {
        RenderError::DataIncomplete => Some(DATA_INCOMPLETE),
        RenderError::DataInvalid => Some(DATA_INVALID),
        RenderError::SubjectInvalid => Some(SUBJECT_INVALID),
        RenderError::LetterTooLarge => Some(LETTER_TOO_LARGE),
        RenderError::TemplateMissing
        | RenderError::TemplateFailed
        | RenderError::LetterEmpty
        | RenderError::HeaderInvalid
        | RenderError::TagsInvalid => None,
    }
}

/// The earliest time at which a new mail may be sent.
#[derive(Clone, Copy, Debug)]
struct EarliestSend {
    /// The start of its window or the end of its delay, or the end of the quiet hours that this time falls into.
    not_before: Option<Millis>,
    /// Whether its window closes before that time, so that it will never be sent.
    never: bool,
}

/// Combines window, delay and quiet hours. If the time zone cannot be read, quiet hours are left to the consumer, which
/// makes the mail a dead letter.
fn earliest_send(zones: &impl Zones, config: &Config, intent: &Intent, now: Millis) -> EarliestSend {
    let opens = intent.window.opens.max(intent.delay.map(|delay| now.plus(delay)));
    let at = opens.unwrap_or(now).max(now);
    let permitted = config
        .policy
        .family(&intent.family)
        .and_then(|family| QuietHours::of(family, intent.letter.time_zone.as_deref()))
        .and_then(|hours| hours.earliest_call_at(zones, at))
        .unwrap_or(at);
    let never = intent.window.closes.is_some_and(|end| permitted >= end);
    let not_before = if permitted > at { Some(permitted) } else { opens };
    EarliestSend {
        not_before: if never { intent.window.opens } else { not_before },
        never,
    }
}

/// The row that an intent becomes if its key is new. `grace`: when the relay takes over from the intake.
fn new_intent(
    config: &Config,
    intent: &Intent,
    earliest: EarliestSend,
    id: String,
    now: Millis,
    grace: Millis,
) -> NewIntent {
    let not_before = earliest.not_before;
    let keys: Vec<NewKey> = keys_for(&config.keys, intent)
        .into_iter()
        .map(|keys| NewKey {
            key: keys.key,
            secret_id: keys.secret_id,
            fingerprint: keys.fingerprint,
        })
        .collect();
    let (key, fingerprint, secret_id) = keys
        .first()
        .map(|mint| (mint.key.clone(), mint.fingerprint.clone(), mint.secret_id.clone()))
        .unwrap_or_default();
    let family = config.policy.family(&intent.family);
    let (status, cause) = match family.map(|family| family.mode) {
        Some(Mode::Shadow) => (Status::Shadowed, Cause::ShadowMode),
        Some(Mode::Live | Mode::Hold) | None if earliest.never => (Status::Expired, Cause::WindowMissed),
        Some(Mode::Hold) => (Status::Pending, Cause::Held),
        Some(Mode::Live) | None => (Status::Pending, Cause::Recorded),
    };
    // A mail that is due within a tick is published at once, with a delay in the queue. The relay publishes later mails
    // when they are due, and all bulk mails as the pace allows.
    let bulk = family.is_some_and(|family| family.bulk);
    let publishes_now = status == Status::Pending
        && cause == Cause::Recorded
        && !bulk
        && not_before.is_none_or(|at| at < now.plus(config.timing.tick));
    let relay_at = match (status, not_before) {
        (Status::Shadowed | Status::Expired, _) => None,
        (_, Some(at)) if !publishes_now => Some(at.max(now)),
        (Status::Pending, None) if bulk && cause == Cause::Recorded => Some(now),
        (_, Some(at)) => Some(at.plus(config.timing.pending_grace).max(grace)),
        (_, None) => Some(grace),
    };
    let letter = intent.letter.to_json();
    let facts = match family {
        Some(family) if family.template.is_some() => facts_for(&config.keys, &intent.family, &intent.identity),
        Some(_) | None => Vec::new(),
    };
    // A later revision may inherit the secret of an earlier one, whose size is not known yet.
    let room = if facts.is_empty() || intent.revision == 0 {
        0
    } else {
        SECRET_ROOM_BYTES
    };
    let attachments: Vec<String> = intent.attachments.iter().map(Attachment::to_json).collect();
    let attachment_bytes: usize = attachments.iter().map(String::len).sum();
    NewIntent {
        id,
        family: intent.family.clone(),
        template: family.and_then(|family: &Family| family.template),
        revision: intent.revision,
        fingerprint,
        fingerprint_version: FINGERPRINT_VERSION,
        fingerprint_secret_id: secret_id,
        recipient_hash: recipient_hash(&config.recipient_secret, &intent.to),
        domain_hash: domain_hash(&config.recipient_secret, &intent.to),
        priority: family.map_or(PRIORITY_DEFAULT, |family| family.priority),
        bulk,
        // The provider's key follows from the intent's key, so the provider recognises even a mail that was lost and
        // recorded again.
        idempotency_key: format!("sealpost-{key}-0"),
        status,
        cause: cause.as_str(),
        relay_at: relay_at.map(Millis::get),
        publish_count: u8::from(publishes_now),
        not_before: not_before.map(Millis::get),
        not_after: intent.window.closes.map(Millis::get),
        letter_bytes: letter.len().saturating_add(room).saturating_add(attachment_bytes),
        letter: letter.into(),
        attachments: attachments.into(),
        keys,
        send_id: intent
            .send_id
            .as_deref()
            .map(|name| send_id_hash(&config.recipient_secret, &intent.family, name)),
        facts,
        secret: intent.letter.secret_json(),
        copies: 0,
        again: false,
        contradicts: false,
    }
}
