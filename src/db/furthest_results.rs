//! Reads `furthest_results.sql`: what each of several recipients has of a mail, counting the copies that stand for them.

use crate::db::row::{Column, derive_with, row};
use crate::mail::status::Status;

/// One recipient's result.
pub struct FurthestResult {
    /// The mail that it comes from: the one in question, or a copy.
    pub id: String,
    /// That mail's status for this person.
    pub status: Status,
    /// The code of its reason.
    pub cause: String,
    /// What the provider has reported for them.
    pub delivery: Option<String>,
    /// Whether it has reported a failure that may be theirs or another's.
    pub is_unclear: bool,
}

/// The results of one mail.
#[derive_with(row)]
pub struct FurthestResults {
    /// By position. Empty if it has one recipient.
    pub results: Vec<FurthestResult>,
}

impl Column for Vec<FurthestResult> {
    fn read(value: &libsql::Value) -> Option<Self> {
        let results = Vec::<Vec<String>>::read(value)?.into_iter().map(|result| {
            let [id, status, cause, delivery, unclear] = <[String; 5]>::try_from(result).ok()?;
            Some(FurthestResult {
                id,
                status: Status::of(&status)?,
                cause,
                delivery: Some(delivery).filter(|delivery| !delivery.is_empty()),
                is_unclear: !unclear.is_empty(),
            })
        });
        results.collect()
    }
}
