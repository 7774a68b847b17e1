//! Formats amounts of money for mails, with the right number of decimals for each currency.

/// The currencies that do not have two digits after the point, by how many they have (ISO 4217, "minor unit").
const FRACTION_DIGITS: [(usize, &str); 3] = [
    (0, "BIF CLP DJF GNF ISK JPY KMF KRW PYG RWF UGX UYI VND VUV XAF XOF XPF"),
    (3, "BHD IQD JOD KWD LYD OMR TND"),
    (4, "CLF UYW"),
];
/// The number of decimals of all other currencies.
const FRACTION_DIGITS_USUAL: usize = 2;

/// Returns a currency's number of decimals. The code is case-insensitive.
pub(crate) fn fraction_digits(currency: &str) -> usize {
    let is_listed = |codes: &str| codes.split(' ').any(|code| code.eq_ignore_ascii_case(currency));
    let row = FRACTION_DIGITS.iter().find(|(_, codes)| is_listed(codes));
    row.map_or(FRACTION_DIGITS_USUAL, |(digits, _)| *digits)
}

/// Formats an amount as `EUR 1,250.50`: in groups, so that it is not taken for a telephone number, and with the
/// currency's own number of decimals.
///
/// Further decimals are kept, never rounded. `amount` is digits with an optional decimal point.
pub(crate) fn format_amount(currency: &str, amount: &str) -> String {
    let (whole, fraction) = amount.split_once('.').unwrap_or((amount, ""));
    let digits = fraction_digits(currency);
    let mut text = format!("{currency} ");
    for (place, digit) in whole.chars().enumerate() {
        if place > 0 && (whole.len() - place).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    let fraction = fraction.trim_end_matches('0');
    if digits > 0 || !fraction.is_empty() {
        // Pad the fraction with zeros to `digits` places.
        text.push_str(&format!(".{fraction:0<digits$}"));
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn money_is_written_in_groups_and_with_the_digits_of_its_currency() {
        for (currency, amount, text) in [
            ("EUR", "49.9", "EUR 49.90"),
            ("EUR", "50", "EUR 50.00"),
            ("EUR", "0.500", "EUR 0.50"),
            ("USD", "1250.50", "USD 1,250.50"),
            ("JPY", "123456789", "JPY 123,456,789"),
            ("JPY", "500.00", "JPY 500"),
            ("KWD", "12.5", "KWD 12.500"),
            ("CLF", "1", "CLF 1.0000"),
            ("EUR", "0.125", "EUR 0.125"),
            ("JPY", "49.90", "JPY 49.9"),
        ] {
            assert_eq!(format_amount(currency, amount), text);
        }
    }
}
