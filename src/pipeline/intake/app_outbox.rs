//! Records the rows of an outbox that an app keeps in its own database. They differ from the intents of a request in
//! two ways: each is accepted or refused by itself, and its times count from the app's commit.
//!
//! The IO steps are those of the [intake](super). The app keeps a row until it has the response, so after a crash it
//! posts the row again, whose key then finds its mail.

use core::time::Duration;

use serde_json::Value;
use sha2::{Digest as _, Sha256};

use super::canceled_rows::{keep_only_key, mark_as_canceled, placeholder};
use super::rows::REQUESTED_AT_MIN;
use super::{
    AcceptedIntent, Conflict, Families, IntakeError, KEY_CONFLICT, Recording, new_intents_without_store, record_rows,
    refusals,
};
use crate::config::Config;
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::MailToPublish;
use crate::mail::codes::{Cause, FieldCode, RefusalCode};
use crate::mail::intent::{BODY_BYTES_MAX, Checks, FamilyLookup, Intent, read_document};
use crate::mail::message::attachment::{Extractor, Upload};
use crate::mail::problem::{Fault, Pointer, Problem};
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::mail::trouble::LATE_MAX;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The most tries to record a request's rows. One finds the conflicts, and another request may cause a further one.
const ROUNDS_MAX: usize = 3;
/// A shorter wait in the app's table is usual, and not worth the rows that its place in the timeline takes.
const NOTED_WAIT_MIN: Duration = Duration::from_secs(5);
/// Two times at which a mail is due are the same if they differ by no more than this.
const SAME_TIME_MS_MAX: u64 = 60_000;
/// The length of [`settings_hash`], in hex digits.
const SETTINGS_HASH_DIGITS: usize = 16;

const KEY_CANCELED: Fault = Fault::new(
    FieldCode::KeyKnownWithOtherFingerprint,
    "The app has canceled the email with this key, so this row is not sent. If it should go out, use another key or raise the revision.",
);

/// A row of an app's outbox.
pub(crate) struct Row {
    pub(crate) committed_at: Millis,
    /// As JSON. Each row is parsed by itself, so that a malformed one fails no other.
    pub(crate) intent: String,
    /// The app has canceled it. It is recorded all the same, because a sweep may be about to post it.
    pub(crate) is_canceled: bool,
}

impl Row {
    /// Parses the intent, and decodes its files as those of a request are.
    pub(crate) fn read(&self) -> Result<(Value, Vec<Upload>), Problem> {
        let (mut extractor, mut text) = (Extractor::new(1), Vec::new());
        extractor.push(self.intent.as_bytes(), &mut text);
        Ok((read_document(&text, BODY_BYTES_MAX)?, extractor.finish()))
    }

    fn check(&self, families: &dyn FamilyLookup, config: &Config) -> Result<(Intent, Form), Problem> {
        let (document, uploads) = self.read()?;
        let checked = Checks::new(families, &uploads).committed(&document);
        if self.is_canceled
            && !checked.as_ref().is_ok_and(|intent| intent.refusal.is_none())
            && let Some(intent) = placeholder(&document, families, config)
        {
            return Ok((intent, Form::Placeholder));
        }
        let mut intent = checked?;
        // A canceled mail needs no codes.
        intent.missing_codes.take_if(|_| self.is_canceled);
        Ok((intent, Form::Mail))
    }

    /// The notes of its new mail, with those about its wait. The commit comes first, where `waiting.sql` looks for it.
    fn notes(&self, new: &NewIntent, now: Millis) -> Vec<(Cause, i64)> {
        let has_waited = (REQUESTED_AT_MIN..now.minus(NOTED_WAIT_MIN)).contains(&self.committed_at);
        let due_at = self.committed_at.max(Millis::new(new.not_before.unwrap_or_default()));
        // One that has expired on its way is lost, and not late.
        let is_late = has_waited && new.status == Status::Pending && due_at < now.minus(LATE_MAX);
        let notes = [
            has_waited.then_some((Cause::Committed, self.committed_at.get())),
            is_late.then_some((Cause::HandedOverLate, now.get())),
        ];
        notes.into_iter().flatten().chain(new.notes.iter().copied()).collect()
    }
}

/// How much of a row its mail has.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Form {
    Mail,
    /// See [`placeholder`].
    Placeholder,
}

/// What has become of a row.
pub(crate) enum Verdict {
    /// Its mail, new or known, has this id.
    Recorded(String),
    /// Another deployment may accept it, such as one that has its family.
    RefusedBySettings(Problem),
    /// It is malformed, or its key belongs to another person's mail, or to a different one that the app has canceled.
    Refused(Problem),
    /// It repeats a canceled mail, or one to the same person with other content, as when a webhook repeats a payment.
    Repeated(Problem),
}

/// Returns a verdict for each row, in order, and the mails to publish after the response.
pub(crate) async fn record(
    world: &impl World,
    config: &Config,
    rows: &[Row],
) -> Result<(Vec<Verdict>, Vec<MailToPublish>), IntakeError> {
    // A row's files are small enough for the database, and an outage of the file store then holds no row back.
    let families = Families::of(world, config).without_file_store();
    let (mut verdicts, mut intents, mut valid_rows) = (Vec::new(), Vec::new(), Vec::new());
    for row in rows {
        match row.check(&families, config) {
            Ok((intent, form)) => {
                verdicts.push(None);
                intents.push(intent);
                valid_rows.push((row, form));
            }
            // A later release may know the field.
            Err(problem) if problem.errors.iter().all(|error| error.code == FieldCode::FieldUnknown) => {
                verdicts.push(Some(Verdict::RefusedBySettings(problem)));
            }
            Err(problem) => verdicts.push(Some(Verdict::Refused(problem))),
        }
    }
    let now = world.now();
    let committed_at = Vec::from_iter(valid_rows.iter().map(|(row, _)| row.committed_at));
    // The ids are drawn once, so that each row gets the same one if the Worker repeats the Durable Object's work.
    let mut new_rows = new_intents_without_store(world, config, &intents, &committed_at, now);
    for (new, (row, form)) in new_rows.iter_mut().zip(valid_rows) {
        if row.is_canceled {
            mark_as_canceled(new);
        }
        if form == Form::Placeholder {
            keep_only_key(new);
        }
        new.notes = row.notes(new, now);
    }
    let by_settings = refusals(world, &intents, &new_rows).await?.into_iter();
    let mut decided = Vec::from_iter(by_settings.map(|problem| problem.cloned().map(Verdict::RefusedBySettings)));

    // `decided`, `intents` and `new_rows` each have an item for every row that still lacks its verdict.
    let mut to_publish = Vec::new();
    for round in 0..=ROUNDS_MAX {
        keep_undecided(&mut intents, &decided);
        keep_undecided(&mut new_rows, &decided);
        for (open, verdict) in verdicts.iter_mut().filter(|verdict| verdict.is_none()).zip(decided) {
            *open = verdict;
        }
        if intents.is_empty() || round == ROUNDS_MAX {
            break;
        }
        decided = match record_rows(world, config, &intents, &new_rows, &[], now).await? {
            Recording::Done(accepted, stored) => {
                to_publish = accepted.to_publish;
                let mails = accepted.mails.into_iter().zip(new_rows.iter().zip(&intents));
                Vec::from_iter(mails.map(|(mail, (row, intent))| Some(verdict_on_mail(mail, row, intent, &stored))))
            }
            Recording::Conflicts(conflicts) => {
                Vec::from_iter(conflicts.into_iter().map(|conflict| conflict.map(verdict_on)))
            }
        };
    }
    // Rows are left only if other requests keep recording their keys with other content.
    let verdicts = verdicts.into_iter().collect::<Option<_>>();
    Ok((verdicts.ok_or(DatabaseError::Busy)?, to_publish))
}

fn keep_undecided<T>(items: &mut Vec<T>, decided: &[Option<Verdict>]) {
    let mut decided = decided.iter();
    items.retain(|_| decided.next().is_some_and(Option::is_none));
}

/// A row for a mail that its app has canceled stays in the table, since the app may have meant to send it after all.
fn verdict_on_mail(mail: AcceptedIntent, row: &NewIntent, intent: &Intent, stored: &[RecordedIntent]) -> Verdict {
    if mail.stopped_by.as_deref() != Some(Cause::CanceledByProducer.as_str()) || row.status == Status::Canceled {
        Verdict::Recorded(mail.id)
    } else if stored
        .iter()
        .any(|canceled| canceled.id == mail.id && is_moved(row, intent, canceled))
    {
        Verdict::Refused(key_problem(KEY_CANCELED))
    } else {
        Verdict::Repeated(key_problem(KEY_CANCELED))
    }
}

/// The fingerprint leaves `delay` out. A repeated row has the mail's delay again, or one that ends at the same time.
fn is_moved(row: &NewIntent, intent: &Intent, mail: &RecordedIntent) -> bool {
    let asked_at = mail.canceled_mail_asked_at.unwrap_or_default();
    let was_due_at = mail.not_before.unwrap_or(asked_at);
    let with_this_delay = Millis::new(asked_at).plus(intent.delay.unwrap_or_default());
    let ends = [row.not_before, Some(with_this_delay.get())];
    ends.into_iter()
        .flatten()
        .all(|end| end.abs_diff(was_due_at) > SAME_TIME_MS_MAX)
}

fn key_problem(fault: Fault) -> Problem {
    Problem {
        code: RefusalCode::KeyKnownWithOtherFingerprint,
        errors: vec![fault.at(&Pointer::default())],
    }
}

fn verdict_on(conflict: Conflict) -> Verdict {
    let problem = key_problem(if conflict.is_canceled_by_app {
        KEY_CANCELED
    } else {
        KEY_CONFLICT
    });
    if conflict.has_same_recipient && !conflict.is_canceled_by_app {
        Verdict::Repeated(problem)
    } else {
        Verdict::Refused(problem)
    }
}

/// A hash of all that [`Families`] judges by. An app offers its refused rows again when this changes.
pub(crate) fn settings_hash(config: &Config) -> String {
    let rules = config.caller.as_ref().map(|app| &app.rules);
    let settings = (config.policy, &config.providers, &config.sender, rules);
    let mut hash = hex::encode(Sha256::digest(format!("{} {settings:?}", env!("CARGO_PKG_VERSION"))));
    hash.truncate(SETTINGS_HASH_DIGITS);
    hash
}
