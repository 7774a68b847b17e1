//! The pledge flow: stores a promised donation from a public form, and mails the donor a receipt. Most of this file
//! parses the amount, which may be typed in any country's notation.

use serde_json::{Value, json};

use super::form::Form;
use super::request::{Name, Rule, flow_request, required, rules};
use super::{Done, parse_drafts, record_form, text};
use crate::config::Config;
use crate::db::flows::forms::{BusinessRecord, Submission};
use crate::mail::codes::FieldCode;
use crate::mail::id::request_id;
use crate::mail::message::fields::{self, Member};
use crate::mail::money;
use crate::mail::problem::{Fault, FieldError, Problems};
use crate::pipeline::intake::IntakeError;
use crate::ports::World;

/// The most digits before the decimal point: enough for a large pledge in a weak currency, but too few to smuggle a
/// telephone number into the mail.
const WHOLE_DIGITS_MAX: usize = 9;
/// Digits after it: no currency has more.
const FRACTION_DIGITS_MAX: usize = 3;
/// Either may mark thousands or the fraction, depending on the country.
const SEPARATORS: [char; 2] = ['.', ','];

const AMOUNT_INVALID: Fault = Fault::new(
    FieldCode::AmountInvalid,
    "Send an amount such as 50 or 49.90, greater than zero.",
);
const CURRENCY_INVALID: Fault = Fault::new(
    FieldCode::CurrencyInvalid,
    "Send a currency as three capital letters, such as EUR.",
);

// The request body. Each field's type names its validation rule, which `parse` applies. `..form` adds the fields that
// all forms have: id, name and email.
flow_request! {
    /// Somebody pledges money.
    #[schemars(example = json!({
        "id": "pledge-0001", "name": "Ada", "email": "ada@example.org", "amount": "49.90", "currency": "EUR", "beneficiary": "The library",
    }))]
    struct PledgeRequest {
        ..form: Form,
        /// As it was typed, such as `50` or `1.250,50`.
        amount: ClearAmount,
        /// Three capital letters.
        currency: Currency,
        beneficiary: Name,
    }
}

// The rules that only this flow uses, as `Name(JSON type) -> validated type = validator`.
rules! {
    ClearAmount(String) -> String = validate_amount;
    Currency(String) -> String = required(currency);
}

/// Records a pledge and its receipt mail.
pub async fn pledge<W: World>(world: &W, config: &Config, body: &Value) -> Result<Done, IntakeError> {
    let now = world.now();
    let PledgeRequest {
        form,
        amount,
        currency,
        beneficiary,
    } = PledgeRequest::parse(body)?;
    let Form { id, name, email, .. } = form;
    // These normalised values are stored, and compared if the same form id is submitted again.
    let fields = json!({
        "name": text::for_comparison(&name),
        "email": email.email,
        "amount": amount,
        "currency": currency,
        "beneficiary": text::for_comparison(&beneficiary),
    })
    .to_string();
    let request = request_id(world.random());
    // The mail, written as an app would request it. `family` selects the template, and `key` prevents duplicates.
    let draft = json!({
        "family": "pledge_receipt",
        "key": { "pledgeId": id },
        "to": { "email": email.email, "name": name },
        "data": {
            "donorName": name,
            "amount": money::format_amount(&currency, &amount),
            "beneficiary": beneficiary,
            // The receipt quotes our random request id. The form's id is chosen by the visitor, who could use it to
            // have any text mailed to any address.
            "reference": request,
            "pledgedOn": text::day(now),
        },
    });
    let submission = Submission {
        id: &id,
        email: &email,
        name: &name,
        fields: &fields,
        request: &request,
        record: BusinessRecord::Pledge {
            amount: &amount,
            currency: &currency,
            beneficiary: &beneficiary,
        },
        now,
    };
    let intents = parse_drafts(world, config, &[draft])?;
    record_form(world, config, &submission, &intents).await
}

/// Validates the field `amount`. An ambiguous amount is an error that suggests both readings.
fn validate_amount(member: &Member<'_>, problems: &mut Problems) -> Option<String> {
    match member.required(problems, |value| value.as_str().and_then(amount).ok_or(AMOUNT_INVALID))? {
        Amount::Unambiguous(amount) => Some(amount),
        Amount::Ambiguous([one, other]) => {
            problems.add(FieldError {
                path: member.path.as_str().to_owned(),
                code: FieldCode::AmountAmbiguous,
                detail: format!("Write {one} or {other}: what was sent can be read as both.").into(),
            });
            None
        }
    }
}

/// An amount as somebody wrote it.
#[derive(Debug, PartialEq, Eq)]
enum Amount {
    /// Digits with a point before the fraction, if there is one. Money is never a floating-point number.
    Unambiguous(String),
    /// The separator may mark thousands or a fraction. Holds both readings, each in an unambiguous spelling.
    Ambiguous([String; 2]),
}

/// Parses an amount in any country's notation; `None` if it is invalid. Spaces and apostrophes are dropped, and the
/// points and commas decide the rest:
///
/// - None, as in `1250`: a whole number.
/// - The same one repeated, as in `1.250.000`: they mark thousands.
/// - Both kinds, as in `1.250,50`: the last is the decimal mark.
/// - One that could mark thousands, as in `1.250`: ambiguous. A guess could be wrong by a factor of 1000.
/// - One that could not, as in `49,90`, `0.125` or `1250.125`: it is the decimal mark.
fn amount(text: &str) -> Option<Amount> {
    let between_thousands = |c: char| c.is_whitespace() || matches!(c, '\'' | '\u{2019}');
    let text = text.trim().replace(between_thousands, "");
    let Some(last_separator) = text.chars().rfind(|c| SEPARATORS.contains(c)) else {
        return normalise_amount(&text, None).map(Amount::Unambiguous);
    };
    let (whole, fraction) = text.rsplit_once(last_separator)?;
    let amount = if whole.contains(last_separator) {
        normalise_amount(&without_grouping(&text, &[last_separator])?, None)
    } else if whole.contains(SEPARATORS) {
        normalise_amount(&without_grouping(whole, &SEPARATORS)?, Some(fraction))
    } else if !whole.starts_with('0')
        && let Some(digits) = without_grouping(&text, &SEPARATORS)
    {
        let as_fraction = unambiguous_spelling(&normalise_amount(whole, Some(fraction))?);
        return Some(Amount::Ambiguous([normalise_amount(&digits, None)?, as_fraction]));
    } else {
        normalise_amount(whole, Some(fraction))
    };
    amount.map(Amount::Unambiguous)
}

/// Respells a fraction of three digits so that it cannot be read as thousands: `1.250` as `1.25`, `1.005` as `1.0050`.
fn unambiguous_spelling(amount: &str) -> String {
    amount.strip_suffix('0').map_or(format!("{amount}0"), str::to_owned)
}

/// Removes the separators between thousands. `None` unless the first group has one to three digits, and the others
/// three.
fn without_grouping(text: &str, separators: &[char]) -> Option<String> {
    let mut groups = text.split(separators);
    let is_grouped = (1..=3).contains(&groups.next()?.len()) && groups.all(|group| group.len() == 3);
    is_grouped.then(|| text.replace(separators, ""))
}

/// Validates and normalises the digits before and after the decimal point; `None` if they are invalid or the amount is
/// zero.
fn normalise_amount(whole: &str, fraction: Option<&str>) -> Option<String> {
    // Accept the fourth digit that `unambiguous_spelling` suggests: `1.0050` is `1.005`.
    let fraction = fraction.map(|digits| match digits.strip_suffix('0') {
        Some(shorter) if shorter.len() == FRACTION_DIGITS_MAX => shorter,
        _ => digits,
    });
    let digits = |part: &str, digits_max: usize| {
        (1..=digits_max).contains(&part.len()) && part.bytes().all(|byte| byte.is_ascii_digit())
    };
    let significant_digits = whole.trim_start_matches('0');
    let is_amount = digits(whole, usize::MAX)
        && significant_digits.len() <= WHOLE_DIGITS_MAX
        && fraction.is_none_or(|fraction| digits(fraction, FRACTION_DIGITS_MAX));
    let is_above_zero =
        !significant_digits.is_empty() || fraction.is_some_and(|fraction| fraction.contains(|c| c != '0'));
    let whole = if significant_digits.is_empty() {
        "0"
    } else {
        significant_digits
    };
    (is_amount && is_above_zero).then(|| match fraction {
        Some(fraction) => format!("{whole}.{fraction}"),
        None => whole.to_owned(),
    })
}

fn currency(value: &Value) -> Result<String, Fault> {
    let text = fields::text(value)?.trim();
    if text.len() == 3 && text.bytes().all(|byte| byte.is_ascii_uppercase()) {
        Ok(text.to_owned())
    } else {
        Err(CURRENCY_INVALID)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn amounts_in_national_notations_are_parsed() {
        for (text, expected_text) in [
            ("50", "50"),
            ("0050", "50"),
            ("0.50", "0.50"),
            ("49,90", "49.90"),
            (" 1 250 ", "1250"),
            ("1\u{a0}250,50", "1250.50"),
            ("1'250.50", "1250.50"),
            ("1,250.50", "1250.50"),
            ("1.250,50", "1250.50"),
            ("1.250.000", "1250000"),
            // The empty string stands for a rejected amount.
            ("12,34,567", ""),
            ("0.125", "0.125"),
            ("1250.125", "1250.125"),
            ("999999999", "999999999"),
        ] {
            let wanted = (!expected_text.is_empty()).then(|| Amount::Unambiguous(expected_text.to_owned()));
            assert_eq!(amount(text), wanted, "{text}");
        }
        for (text, readings) in [
            ("1.250", ["1250", "1.25"]),
            ("100,000", ["100000", "100.00"]),
            ("1.005", ["1005", "1.0050"]),
        ] {
            assert_eq!(amount(text), Some(Amount::Ambiguous(readings.map(str::to_owned))));
            // Both suggested spellings are accepted.
            assert!(
                readings
                    .iter()
                    .all(|reading| matches!(amount(reading), Some(Amount::Unambiguous(_))))
            );
        }
        for wrong in [
            "",
            "0",
            "0.00",
            "-5",
            "1e3",
            ".5",
            "5.",
            "1.00000",
            "1000000000",
            "5 EUR",
            "1.25.000",
            "1,2.50",
            ",",
            "1,250,50",
        ] {
            assert_eq!(amount(wrong), None, "{wrong}");
        }
    }
}
