//! Decides which operands of a failed template expression, such as `price - discount`, may have caused the failure.
//!
//! The template compiler puts a check behind each operand: `price|_number("price #120")`. The trace has every value
//! that passed a check, with the check's argument. That argument, the *site*, consists of the operand's name, a sign
//! for the expected type, and the offset in the file.

use minijinja::Value;

use crate::mail::message::address::breaks_a_header;
use crate::render::error::RenderError;
use crate::render::trace::{Operand, Trace};

// The signs in a site.
const NUMBER: char = '#';
const NUMBER_OR_NUMERIC_STRING: char = '$';
const VALIDATED_BY_FILTER: char = '!';

/// Returns the operands that passed a check in the last evaluation of the expression, the latest first.
pub(super) fn checked_operands<'a>(trace: &'a Trace, expression: &str) -> Vec<&'a Operand> {
    let mut operands: Vec<&Operand> = Vec::new();
    for operand in trace.operands.iter().rev() {
        let is_of_earlier_iteration = operands.iter().any(|later| later.site == operand.site);
        let is_in_expression = expression.contains(&format!("\"{}\"", operand.site));
        if is_of_earlier_iteration || !is_in_expression {
            break;
        }
        operands.push(operand);
    }
    operands
}

/// Returns the invalid operands, or else those that may be invalid, or else a divisor of zero.
pub(super) fn suspects_among<'a>(
    latest_first: &[&'a Operand],
    code: RenderError,
    expression: &str,
) -> Vec<&'a Operand> {
    let judge = if code == RenderError::SubjectInvalid {
        subject_verdict
    } else {
        type_verdict
    };
    for verdict in [Verdict::Invalid, Verdict::Unknown] {
        let suspects = Vec::from_iter(latest_first.iter().copied().filter(|operand| judge(operand) == verdict));
        if !suspects.is_empty() {
            return suspects;
        }
    }
    match latest_first.first() {
        Some(divisor) if divisor.value == Value::from(0) && expression.contains(['/', '%']) => vec![divisor],
        _ => Vec::new(),
    }
}

/// Whether an operand suits its use.
#[derive(PartialEq, Eq)]
pub(super) enum Verdict {
    Valid,
    Unknown,
    Invalid,
}

/// Judges an operand by the type that its site expects.
pub(super) fn type_verdict(Operand { value, site }: &Operand) -> Verdict {
    let is_numeric_string = || value.as_str().is_some_and(|text| text.parse::<f64>().is_ok());
    match sign_in_site(site) {
        Some(NUMBER | NUMBER_OR_NUMERIC_STRING) if value.is_number() => Verdict::Valid,
        Some(NUMBER_OR_NUMERIC_STRING) if is_numeric_string() => Verdict::Valid,
        Some(NUMBER | NUMBER_OR_NUMERIC_STRING) => Verdict::Invalid,
        Some(VALIDATED_BY_FILTER) => Verdict::Valid,
        _ => Verdict::Unknown,
    }
}

/// Judges an operand of a subject, which must stay on one line.
fn subject_verdict(operand: &Operand) -> Verdict {
    match operand.value.as_str() {
        Some(text) if text.contains(breaks_a_header) => Verdict::Invalid,
        _ => Verdict::Valid,
    }
}

pub(super) fn name_in_site(site: &str) -> &str {
    site.split(' ').next().unwrap_or_default()
}

fn sign_in_site(site: &str) -> Option<char> {
    site.split(' ').nth(1)?.chars().next()
}
