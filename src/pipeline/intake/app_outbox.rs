//! Records the rows of an outbox that an app keeps in its own database. They differ from the intents of a request in
//! two ways: each is accepted or refused by itself, and its times count from the app's commit.
//!
//! The IO steps are those of the [intake](super), once each for the cancellations, the replacements and the plain rows
//! that a request has. The app keeps a row until it has the response, so after a crash it posts the row again,
//! whose key then finds its mail or its change.

use sha2::{Digest as _, Sha256};

use super::app_rows::{Form, Wish, overtaken};
pub(crate) use super::app_rows::{Objection, Row};
use super::canceled_rows::{keep_only_key, mark_as_canceled};
use super::{
    AcceptedIntent, Conflict, Families, IntakeError, KEY_CONFLICT, Recording, changes, new_intents_without_store,
    record_rows, refusals,
};
use crate::config::{Config, Owners};
use crate::db::intake::changes::{Change, end};
use crate::db::intake::record::{NewIntent, RecordedIntent};
use crate::db::publish::MailToPublish;
use crate::mail::codes::{Cause, FieldCode, RefusalCode};
use crate::mail::intent::Intent;
use crate::mail::problem::{Fault, Pointer, Problem};
use crate::mail::sorting::StableSort as _;
use crate::mail::status::Status;
use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::DatabaseError;

/// The most tries to record a request's rows. One finds the conflicts, and another request may cause a further one.
const ROUNDS_MAX: usize = 3;
/// Two times at which a mail is due are the same if they differ by no more than this.
const SAME_TIME_MS_MAX: u64 = 60_000;
/// The length of [`settings_hash`], in hex digits.
const SETTINGS_HASH_DIGITS: usize = 16;

const KEY_CANCELED: Fault = Fault::new(
    FieldCode::KeyKnownWithOtherFingerprint,
    "The app has canceled the email with this key, so this row is not sent. If it should go out, store it with replace: true.",
);

/// What has become of a row.
pub(crate) enum Verdict {
    /// Its mail, new or known, has this id.
    Recorded(String),
    /// It has no mail: it is a cancellation, or a later row has ended it.
    Done,
    /// It is malformed or not allowed, or its key belongs to another person's mail, or to a different one that the app
    /// has canceled.
    Refused(Objection),
    /// The same for a replacement or a cancellation. A mail is then missing, or an outdated one may go out.
    RefusedChange(Objection),
    /// It repeats a canceled mail, or one to the same person with other content, as when a webhook repeats a payment.
    Repeated(Problem),
}

/// Verdicts, each with the position of its row.
type Verdicts = Vec<(usize, Verdict)>;

/// A row that asks for a mail.
struct MailRow<'a> {
    at: usize,
    row: &'a Row,
    form: Form,
}

/// A row that only ends mails.
struct EndingRow {
    at: usize,
    is_cancellation: bool,
    objection: Option<Objection>,
}

/// Returns a verdict for each row, in order, and the mails to publish after the response.
pub(crate) async fn record(
    world: &impl World,
    config: &Config,
    rows: &[Row],
) -> Result<(Vec<Verdict>, Vec<MailToPublish>), IntakeError> {
    // A row's files are small enough for the database, and an outage of the file store then holds no row back.
    let families = Families::of(world, config).without_file_store();
    let wishes = Vec::from_iter(rows.iter().map(|row| row.wish(&families, config)));
    let now = world.now();
    let are_overtaken = overtaken(rows, &wishes, now);

    let (mut verdicts, mut endings) = (Verdicts::new(), Vec::new());
    let (mut replacements, mut plain) = (Vec::new(), Vec::new());
    for (at, ((row, wish), is_overtaken)) in rows.iter().zip(wishes).zip(are_overtaken).enumerate() {
        match wish {
            _ if is_overtaken => verdicts.push((at, Verdict::Done)),
            Wish::Send(intent, form) if intent.replaces.is_some() => {
                replacements.push((MailRow { at, row, form }, *intent));
            }
            Wish::Send(intent, form) => plain.push((MailRow { at, row, form }, *intent)),
            Wish::End {
                key,
                is_cancellation,
                objection,
            } => {
                let change = Change {
                    is_open: objection.is_some(),
                    ..changes::of_row(
                        config,
                        &key.family,
                        &key.identity,
                        row.order.plausible(now),
                        &row.intent,
                    )
                };
                let ending = EndingRow {
                    at,
                    is_cancellation,
                    objection,
                };
                endings.push((ending, change));
            }
            Wish::Refused {
                objection,
                is_change: true,
            } => verdicts.push((at, Verdict::RefusedChange(objection))),
            Wish::Refused { objection, .. } => verdicts.push((at, Verdict::Refused(objection))),
        }
    }

    verdicts.extend(end_mails(world, config, endings, now).await?);
    // The plain rows that are left follow their key's change.
    let mut to_publish = Vec::new();
    for mails in [replacements, plain] {
        to_publish.extend(record_mails(world, config, mails, &mut verdicts, now).await?);
    }
    verdicts.order_by_key(|(at, _)| *at);
    Ok((verdicts.into_iter().map(|(_, verdict)| verdict).collect(), to_publish))
}

async fn end_mails(
    world: &impl World,
    config: &Config,
    endings: Vec<(EndingRow, Change)>,
    now: Millis,
) -> Result<Verdicts, DatabaseError> {
    if endings.is_empty() {
        return Ok(Vec::new());
    }
    let (rows, changes): (Vec<_>, Vec<_>) = endings.into_iter().unzip();
    let results = end(world.database(), &changes, &Owners::of_caller(config), now).await?;
    if results.len() != rows.len() {
        return Err(DatabaseError::Shape);
    }
    Ok(Vec::from_iter(rows.into_iter().zip(results).map(|(row, result)| {
        // A mail can outlive its family, so a refused cancellation may have done its job.
        let is_done = !result.is_open || (row.is_cancellation && result.has_stopped_mail);
        let objection = row.objection.filter(|_| !is_done);
        let verdict = objection.map_or(Verdict::Done, Verdict::RefusedChange);
        (row.at, verdict)
    })))
}

/// Adds the verdicts on these rows, and returns the mails to publish.
async fn record_mails(
    world: &impl World,
    config: &Config,
    mails: Vec<(MailRow<'_>, Intent)>,
    verdicts: &mut Verdicts,
    now: Millis,
) -> Result<Vec<MailToPublish>, IntakeError> {
    let (mut rows, mut intents): (Vec<_>, Vec<_>) = mails.into_iter().unzip();
    let committed_at = Vec::from_iter(rows.iter().map(|mail| mail.row.order.at));
    // The ids are drawn once, so that each row gets the same one if the Worker repeats the Durable Object's work.
    let mut new_rows = new_intents_without_store(world, config, &intents, &committed_at, now);
    for ((new, intent), MailRow { row, form, .. }) in new_rows.iter_mut().zip(&intents).zip(&rows) {
        let order = row.order.plausible(now);
        if intent.replaces.is_some() {
            let change = changes::of_row(config, &intent.family, &intent.identity, order, &row.intent);
            changes::replace_with(new, change);
        } else {
            new.commit = Some(changes::commit_of(config, intent, new, order));
        }
        if row.is_canceled {
            mark_as_canceled(new);
        }
        if *form == Form::Placeholder {
            keep_only_key(new);
        }
        new.notes = row.notes(new, now);
    }
    let by_settings = refusals(world, &intents, &new_rows).await?.into_iter();
    let mut decided = Vec::from_iter(
        by_settings.map(|problem| problem.map(|problem| Verdict::Refused(Objection::by_settings(problem.clone())))),
    );

    // `decided`, `rows`, `intents` and `new_rows` each have an item for every row that still lacks its verdict.
    let mut to_publish = Vec::new();
    for round in 0..=ROUNDS_MAX {
        let positions = Vec::from_iter(rows.iter().map(|row| row.at));
        keep_undecided(&mut rows, &decided);
        keep_undecided(&mut intents, &decided);
        keep_undecided(&mut new_rows, &decided);
        verdicts.extend((positions.into_iter().zip(decided)).filter_map(|(at, verdict)| Some((at, verdict?))));
        if intents.is_empty() {
            return Ok(to_publish);
        }
        if round == ROUNDS_MAX {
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
    Err(DatabaseError::Busy.into())
}

fn keep_undecided<T>(items: &mut Vec<T>, decided: &[Option<Verdict>]) {
    let mut decided = decided.iter();
    items.retain(|_| decided.next().is_some_and(Option::is_none));
}

/// A row for a mail that its app has canceled stays in the table, since the app may have meant to send it after all.
fn verdict_on_mail(mail: AcceptedIntent, row: &NewIntent, intent: &Intent, stored: &[RecordedIntent]) -> Verdict {
    let is_canceled = mail.stopped_by.as_deref() == Some(Cause::CanceledByProducer.as_str());
    let stored = stored.iter().find(|stored| stored.id == mail.id);
    let is_overtaken = stored.is_some_and(|stored| stored.is_overtaken);
    if !is_canceled || row.status == Status::Canceled || row.change.is_some() || is_overtaken {
        Verdict::Recorded(mail.id)
    } else if stored.is_some_and(|canceled| is_moved(row, intent, canceled)) {
        Verdict::Refused(Objection::of_form(key_problem(KEY_CANCELED)))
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
    if conflict.is_overtaken {
        Verdict::Done
    } else if conflict.has_same_recipient && !conflict.is_canceled_by_app {
        Verdict::Repeated(problem)
    } else {
        Verdict::Refused(Objection::of_form(problem))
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
