//! Group commit: joins the items of concurrent callers into one list, which one of them (the leader) writes in one
//! transaction. [`crate::ports::groups`] decides which callers are members of a group.
//!
//! For example, one request has the mails `[a, b]` and another `[c]`. The leader writes `[a, b, c]`. Both receive the
//! whole result, and learn that their items begin at position 0 and 2.
//!
//! If a member crashes, its items are still written. If the leader crashes, or one member's items may have failed the
//! transaction, each member writes its own items again. The transaction must therefore be safe to repeat, also for a
//! part of its list.

use core::any::Any;
use std::rc::Rc;

use crate::mail::time::Millis;
use crate::ports::World;
use crate::ports::database::DatabaseError;
use crate::ports::groups::{Call, ITEM_BYTES_MIN, Turn};

/// An item of a list that callers can share.
pub(super) trait Item: Clone + 'static {
    /// Whether the caller has already sent its HTTP response, so that no client is waiting.
    const IS_IN_BACKGROUND: bool = false;

    /// The keys and ids that the item reads or writes. Callers that have one in common are never grouped.
    fn touches(&self) -> Vec<String>;

    /// The size of its long texts.
    fn bytes(&self) -> usize;
}

/// The result of a shared transaction, as one of its callers receives it.
pub(super) struct Shared<R> {
    /// The result for the whole list, from which the caller picks its own part.
    pub(super) result: Rc<R>,
    /// The position of this caller's first item.
    pub(super) first: usize,
}

/// One caller's items. Groups pass `Part` and `Outcome` around as `dyn Any`, because they serve every type of item.
struct Part<T> {
    items: Vec<T>,
    now: Millis,
}

/// What the leader hands to every member.
struct Outcome<R> {
    result: Result<Rc<R>, DatabaseError>,
    /// The position of each member's first item.
    first_positions: Vec<usize>,
}

/// Writes `items` together with those of concurrent callers who give the same `lane`: a name for the writes that may
/// share a transaction. `run` is that transaction. The leader calls it with the joined list, the latest `now`,
/// and whether the lane is crowded.
///
/// - The group's transaction succeeds: every member gets its result.
/// - It fails for a reason common to all, such as a busy database: every member gets the error.
/// - One member's items may have failed it, or the leader crashes: each member calls `run` with its own items.
/// - There is no lane, or no group can be joined: the caller simply calls `run` with its own items.
pub(super) async fn run_batched<T: Item, R: 'static>(
    world: &impl World,
    lane: Option<String>,
    items: &[T],
    now: Millis,
    run: impl AsyncFn(&[T], Millis, bool) -> Result<R, DatabaseError>,
) -> Result<Shared<R>, DatabaseError> {
    let call = lane.map(|lane| Call {
        lane,
        conflict_keys: items.iter().flat_map(T::touches).collect(),
        bytes: items.iter().map(|item| item.bytes().max(ITEM_BYTES_MIN)).sum(),
        is_in_background: T::IS_IN_BACKGROUND,
        part: Rc::new(Part {
            items: items.to_vec(),
            now,
        }),
    });
    let may_be_written = match write_in_group(world, call, now, &run).await? {
        GroupWrite::Written(shared) => return Ok(shared),
        GroupWrite::NotWritten => false,
        GroupWrite::MaybeWritten => true,
    };
    // Write alone. If the group may have committed, a failure here must not claim that nothing was written.
    match run(items, now, false).await {
        Ok(result) => Ok(Shared {
            result: Rc::new(result),
            first: 0,
        }),
        Err(error) if may_be_written => Err(error.after_lost_response()),
        Err(error) => Err(error),
    }
}

/// What became of a caller's items in its group.
enum GroupWrite<R> {
    Written(Shared<R>),
    NotWritten,
    MaybeWritten,
}

/// Joins a group, if possible, and waits for its transaction. Returns an error only if writing alone would not help.
async fn write_in_group<T: Item, R: 'static>(
    world: &impl World,
    call: Option<Call>,
    now: Millis,
    run: &impl AsyncFn(&[T], Millis, bool) -> Result<R, DatabaseError>,
) -> Result<GroupWrite<R>, DatabaseError> {
    let Some(member) = call.and_then(|call| world.join_group(call)) else {
        return Ok(GroupWrite::NotWritten);
    };
    let outcome = match member.turn(world.clock()).await {
        Turn::Leads(parts) => {
            member
                .lead(world.clock(), Box::pin(run_all(parts, now, member.is_crowded(), run)))
                .await
        }
        Turn::Served(outcome) => outcome,
        // The leader has crashed, possibly after its commit.
        Turn::LeaderLost => return Ok(GroupWrite::MaybeWritten),
    };
    // The type differs only if callers with different result types have used one lane.
    let Some(outcome) = outcome.downcast_ref::<Outcome<R>>() else {
        return Ok(GroupWrite::MaybeWritten);
    };
    let callers = outcome.first_positions.len();
    match outcome.result.clone() {
        Ok(result) => {
            let first = *outcome
                .first_positions
                .get(member.place())
                .ok_or(DatabaseError::Ambiguous)?;
            Ok(GroupWrite::Written(Shared { result, first }))
        }
        Err(error) if callers <= 1 || !may_be_caused_by_one_caller(&error) => Err(error),
        // The result could not be decoded, which happens after the commit.
        Err(DatabaseError::Shape) => Ok(GroupWrite::MaybeWritten),
        Err(_) => Ok(GroupWrite::NotWritten),
    }
}

/// The leader's work: joins the members' [`Part`]s, runs the transaction, and returns its [`Outcome`].
async fn run_all<T: Item, R: 'static>(
    parts: Vec<Rc<dyn Any>>,
    mut now: Millis,
    is_crowded: bool,
    run: &impl AsyncFn(&[T], Millis, bool) -> Result<R, DatabaseError>,
) -> Rc<dyn Any> {
    let (mut list, mut first_positions) = (Vec::new(), Vec::new());
    for part in parts.iter().map_while(|part| part.downcast_ref::<Part<T>>()) {
        first_positions.push(list.len());
        list.extend_from_slice(&part.items);
        now = now.max(part.now);
    }
    let result = run(&list, now, is_crowded).await.map(Rc::new);
    Rc::new(Outcome {
        result,
        first_positions,
    })
}

/// Whether one caller's items may have caused the error, so that the others would succeed alone. If the database is
/// down or overloaded, separate retries would only add load.
const fn may_be_caused_by_one_caller(error: &DatabaseError) -> bool {
    error.is_statement_failure()
        || matches!(
            error,
            DatabaseError::Full
                | DatabaseError::OverBudget
                | DatabaseError::Shape
                | DatabaseError::Refused { status: 400 | 413 }
        )
}
