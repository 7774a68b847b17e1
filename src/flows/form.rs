//! Declares the fields that every public form shares.
//!
//! `Form` says who submits it. `FormControls` are its technical fields, for spam protection (a honeypot, and
//! Cloudflare's CAPTCHA Turnstile) and for the redirect after submitting. Each field's type is a validation rule.

use serde_json::Value;

use super::request::{Id, Name, Rule, flow_request, rules};
use crate::mail::message::address::Address;
use crate::mail::message::fields::{self, Member};
use crate::mail::problem::Problems;

flow_request! {
    struct FormControls {
        /// A hidden field. A form with a text in it is refused.
        leave_empty: Option<TextOrIgnored>,
        /// For a page without a script: where the browser goes afterwards, within `FORM_ORIGINS`.
        redirect_to: Option<TextOrIgnored>,
        /// The token of Turnstile, where it is set up.
        turnstile_token: Option<TextOrIgnored>,
        /// The same token, as its widget names it.
        widget_token "cf-turnstile-response": Option<TextOrIgnored>,
        /// The page's character set, as a browser fills it in.
        _charset "_charset_": Option<TextOrIgnored>,
    }

    struct Form {
        .._controls: FormControls,
        /// Made by the page when it is shown. A form that is sent again under its id is recorded once.
        id: Id,
        name: Name,
        email: Address,
    }
}

impl FormControls {
    /// Reads the members that `api::forms` uses for spam protection and redirects. Invalid values are ignored.
    pub(crate) fn of(form: &Value) -> Option<Self> {
        let form = Member::<()>::root(form);
        // `|_| false`: no value is to be treated as absent.
        Self::take(&mut form.members(|_| false), &mut Problems::default())
    }
}

// This rule keeps any string that is not empty, and ignores other values without an error.
rules! {
    TextOrIgnored(Value) -> String =
        |member, _| member.get()?.as_str().filter(|text| !text.is_empty()).map(str::to_owned),
        BLANK_IS_ABSENT = false;
}
