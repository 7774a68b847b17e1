//! The head of a mail, as far as its caller sets it: sender, reply addresses and further headers.

use std::collections::{BTreeMap, BTreeSet};

use serde::Deserialize;
use serde_json::{Map, Value};

use super::address::Address;
use super::fields::{self, Member, request};
use super::headers::{self, HEADERS_MAX};
use crate::mail::codes::FieldCode;
use crate::mail::problem::{Fault, Problems};

/// Reply addresses of one mail.
pub const REPLY_TO_MAX: usize = 10;

/// The names of its stored members.
const FIELDS: [&str; 3] = ["from", "replyTo", "headers"];

const REPLY_TO_TOO_MANY: Fault = Fault::new(FieldCode::RecipientsTooMany, "Send at most 10 reply addresses.");
const FIELD_TWICE: Fault = Fault::new(
    FieldCode::FieldTwice,
    "Send this field here or in content, not in both.",
);
const HEADERS_TOO_MANY: Fault = Fault::new(FieldCode::HeadersTooMany, "Send at most 20 headers.");
const HEADER_TWICE: Fault = Fault::new(
    FieldCode::HeaderTwice,
    "Send each header once; upper and lower case are the same name.",
);

request! {
    struct HeadRequest<'a> {
        from: Option<Address>,
        reply_to: Option<super::address::Addresses<REPLY_TO_MAX>>,
        #[schemars(extend("maxProperties" = HEADERS_MAX))]
        headers: Option<BTreeMap<String, String>>,
    }
}

/// What is absent comes from the family, or else from the settings.
#[derive(Clone, Default, PartialEq, Eq)]
pub struct Head {
    /// The sender.
    pub from: Option<Address>,
    /// The reply addresses.
    pub reply_to: Vec<Address>,
    /// Additional headers. No name occurs twice, whatever its case.
    pub headers: BTreeMap<String, String>,
}

impl Head {
    /// Its members as they are stored and fingerprinted; what is absent is left out.
    pub(crate) fn to_members(&self) -> Map<String, Value> {
        let reply_to = match self.reply_to.as_slice() {
            [] => None,
            [one] => Some(address_value(one)),
            several => Some(several.iter().map(address_value).collect()),
        };
        let headers = (!self.headers.is_empty()).then(|| texts_value(&self.headers));
        let members = FIELDS
            .into_iter()
            .zip([self.from.as_ref().map(address_value), reply_to, headers]);
        members
            .filter_map(|(name, value)| Some((name.to_owned(), value?)))
            .collect()
    }

    /// Takes what [`Self::to_members`] wrote out of a stored object.
    pub(super) fn take_from(members: &mut Map<String, Value>) -> Option<Self> {
        let [from, reply_to, headers] = FIELDS.map(|name| members.remove(name));
        Some(Self {
            from: from.map(Address::deserialize).transpose().ok()?,
            reply_to: stored_addresses(reply_to)?,
            headers: headers.map(BTreeMap::deserialize).transpose().ok()?.unwrap_or_default(),
        })
    }
}

/// Texts by name as they are stored.
pub(crate) fn texts_value(texts: &BTreeMap<String, String>) -> Value {
    let mut members = Map::new();
    members.extend(
        texts
            .iter()
            .map(|(name, text)| (name.clone(), Value::from(text.as_str()))),
    );
    Value::Object(members)
}

/// An address as it is stored.
pub(crate) fn address_value(address: &Address) -> Value {
    let mut members = Map::new();
    members.insert("email".to_owned(), Value::from(address.email.as_str()));
    if let Some(name) = &address.name {
        members.insert("name".to_owned(), Value::from(name.as_str()));
    }
    Value::Object(members)
}

/// Reads one stored address or a list of them.
pub(super) fn stored_addresses(value: Option<Value>) -> Option<Vec<Address>> {
    let list = match value {
        Some(Value::Array(list)) => list,
        one => Vec::from_iter(one),
    };
    list.into_iter().map(|one| Address::deserialize(one).ok()).collect()
}

impl<'a> HeadRequest<'a> {
    /// Checks the head of an intent. Each field may stand in the intent or in its `content`. `free` are reserved headers, in lower
    /// case, that this caller may set.
    pub(crate) fn check(&self, content: Option<&Self>, free: &[&str], problems: &mut Problems) -> Head {
        let mut members = self.members();
        for (member, inner) in members.iter_mut().zip(content.into_iter().flat_map(Self::members)) {
            if inner.is_sent() {
                if member.is_sent() {
                    problems.refuse(&member.place, FIELD_TWICE);
                }
                *member = inner;
            }
        }
        let [from, reply_to, headers] = members;
        Head {
            from: from.get().and_then(|_| from.address(problems)),
            reply_to: reply_to.addresses(REPLY_TO_MAX, REPLY_TO_TOO_MANY, problems),
            headers: check_headers(headers, free, problems),
        }
    }

    fn members(&self) -> [&Member<'a>; 3] {
        let Self {
            from,
            reply_to,
            headers,
        } = self;
        [from, reply_to, headers]
    }
}

fn check_headers(headers: &Member<'_>, free: &[&str], problems: &mut Problems) -> BTreeMap<String, String> {
    let Some(members) = headers.optional(problems, fields::object) else {
        return BTreeMap::new();
    };
    if members.len() > HEADERS_MAX {
        problems.refuse(&headers.place, HEADERS_TOO_MANY);
        return BTreeMap::new();
    }
    let mut seen = BTreeSet::new();
    let mut kept = BTreeMap::new();
    for (name, value) in members {
        let place = headers.place.field(name);
        problems.keep(&place, headers::check_name(name, free));
        if !seen.insert(name.to_ascii_lowercase()) {
            problems.refuse(&place, HEADER_TWICE);
        }
        let value = fields::text(value).and_then(|value| headers::check_value(name, value).map(|()| value));
        if let Some(value) = problems.keep(&place, value) {
            kept.insert(name.clone(), value.to_owned());
        }
    }
    kept
}
