//! Validates the `tags` of a mail request: name-value pairs that are passed on to the provider.

use std::collections::BTreeMap;

use crate::mail::message::fields::{self, Member};
use crate::mail::message::tags::{self, Spelling, TAG_CHARS_MAX, TAG_INVALID, TAGS_TOO_MANY, USER_TAGS_MAX};
use crate::mail::problem::Problems;

/// Returns the valid tags, and adds an error with its JSON path to `problems` for each invalid one. `spelling` selects
/// how tags are escaped for the provider, which affects their length.
pub(super) fn check(sent: &Member<'_>, spelling: Spelling, problems: &mut Problems) -> BTreeMap<String, String> {
    let Some(members) = sent.optional(problems, fields::object) else {
        return BTreeMap::new();
    };
    if members.len() > USER_TAGS_MAX {
        problems.refuse(&sent.path, TAGS_TOO_MANY);
        return BTreeMap::new();
    }
    let fits = |text: &str| (1..=TAG_CHARS_MAX).contains(&text.len());
    let mut tags = BTreeMap::new();
    for (name, value) in members {
        let checked = fields::valid_text(value, TAG_INVALID, |value| fits(name) && fits(value));
        if let Some(value) = problems.ok_or_record(&sent.path.field(name), checked) {
            tags.insert(name.clone(), value);
        }
    }
    // Escape the tags as a trial and discard the result, so that a reserved or overlong tag fails here and not when the
    // mail is sent.
    problems.ok_or_record(&sent.path, tags::clean_user(&tags, spelling));
    tags
}
