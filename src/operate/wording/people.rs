//! Says what has become of a mail for each of its recipients, and what can be done for them.

/// Asked about a new address for a mail.
pub const WHOSE_ADDRESS: &str = "Whose address is it?";

/// The answers to [`WHOSE_ADDRESS`], each as a value of `whose` and its label. `addresses` has one entry for each of
/// several recipients, which is empty if it is hidden.
pub fn whose_choices<'a>(addresses: impl Iterator<Item = &'a str>) -> Vec<(String, String)> {
    let named = addresses
        .zip(1_u32..)
        .map(|(address, number)| (number.to_string(), recipient_name(number, address)));
    let mut choices = Vec::from_iter(named);
    if choices.is_empty() {
        choices.push(("1".to_owned(), "The recipient of this email".to_owned()));
    }
    choices.push(("nobody".to_owned(), "Nobody, such as my own address".to_owned()));
    choices
}

/// Names a recipient by their number from 1, and by their address unless that is empty.
pub fn recipient_name(number: u32, address: &str) -> String {
    match address {
        "" => format!("Recipient {number}"),
        address => format!("Recipient {number}, {address}"),
    }
}
