//! The hash chain that makes the log of operators' actions tamper-evident. Each line's hash covers the line and the
//! previous hash, so changing or removing a line invalidates all later hashes.

use sha2::{Digest, Sha256};

/// The chain's value before the first line.
pub const BEGINNING: &str = "";

/// A line of the log, as it is hashed: `operator` applied `action` to `subject`, such as a mail, at the time `at`.
#[derive(Clone, Debug, PartialEq, Eq)]
#[allow(
    missing_docs,
    reason = "the fields are the columns of the log, documented in the migration"
)]
pub struct Line {
    pub seq: i64,
    pub at: i64,
    pub operator: String,
    pub action: String,
    pub subject: String,
    /// The subject's state before the action.
    pub was: Option<String>,
    pub result: String,
    /// The filter as JSON, if the operator chose the subjects by one.
    pub selection: Option<String>,
    pub note: Option<String>,
}

/// Returns the hash of `line` as 64 hexadecimal digits. `before` is the previous line's hash.
pub fn link(before: &str, line: &Line) -> String {
    // JSON delimits the fields unambiguously.
    let text = serde_json::json!([
        before,
        line.seq,
        line.at,
        line.operator,
        line.action,
        line.subject,
        line.was,
        line.result,
        line.selection,
        line.note,
    ])
    .to_string();
    hex::encode(Sha256::digest(text.as_bytes()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_hash_covers_the_fields_and_the_previous_hash() {
        let line = Line {
            seq: 1,
            at: 2,
            operator: "0a1b2c3d".to_owned(),
            action: "purged".to_owned(),
            subject: "ntc_1".to_owned(),
            was: Some("pending".to_owned()),
            result: "canceled".to_owned(),
            selection: None,
            note: None,
        };
        let first = link(BEGINNING, &line);
        // The value must never change, or old logs would fail to verify.
        assert_eq!(
            first,
            "773ed284ccad49034a4686a9ee397ad224ddf04c2b448ba77970fbca8f6d0596"
        );
        let others = [
            link(&first, &line),
            link(BEGINNING, &Line { seq: 2, ..line.clone() }),
            link(
                BEGINNING,
                &Line {
                    note: Some(String::new()),
                    ..line.clone()
                },
            ),
            // Moving a character from one field to the next must change the hash too.
            link(
                BEGINNING,
                &Line {
                    subject: "ntc_".to_owned(),
                    was: Some("1pending".to_owned()),
                    ..line
                },
            ),
        ];
        assert!(others.iter().all(|other| other.len() == 64 && *other != first));
    }
}
