//! `GET /v1/audit`: lists the operator log, the audit trail of what operators have changed or viewed.

use super::handler::{Context, Failure, time};
use crate::db::operate::operator_log::{Linked, Start, VIEWS, lines};
use crate::http::lists::{Page, query_invalid};
use crate::http::responses::{Paged, Time, responses};
use crate::ports::World;

/// Lists the operator log. With `which=changes`, lines that only record access to personal data are left out.
pub(crate) async fn list(Context { world, request, .. }: Context<'_, impl World>) -> Result<Paged<LogEntry>, Failure> {
    let page = Page::of(request)?;
    let after_seq = page.after_seq().ok_or_else(query_invalid)?;
    let start = match request.parameter("first").as_deref() {
        None | Some("newest") => Start::Before(if page.after.is_some() { after_seq } else { i64::MAX }),
        Some("oldest") => Start::After(after_seq),
        Some(_) => return Err(query_invalid().into()),
    };
    let hidden_actions = match request.parameter("which").as_deref() {
        None | Some("all") => &[],
        Some("changes") => VIEWS,
        Some(_) => return Err(query_invalid().into()),
    };
    let log = lines(world.database(), start, hidden_actions, page.rows_max()).await?;
    Ok(page.respond(&log, |entry| entry.line.seq.to_string(), log_entry))
}

fn log_entry(entry: &Linked) -> LogEntry {
    let Linked { line, chain } = entry.clone();
    LogEntry {
        seq: line.seq,
        at: time(line.at),
        operator: line.operator,
        action: line.action,
        subject: line.subject,
        was: line.was,
        result: line.result,
        selection: line.selection,
        note: line.note,
        chain,
    }
}

responses! {
    /// One line of the operator log.
    struct LogEntry {
        seq: i64,
        at: Time,
        operator: String,
        action: String,
        // The action's target, such as a mail's id.
        subject: String,
        // The target's state before the action.
        was: Option<String>,
        result: String,
        // The filter with which the operator chose the targets, as JSON.
        selection: Option<String>,
        note: Option<String>,
        // The line's hash in the log's hash chain; `None` until a periodic job has computed it.
        chain: Option<String>,
    }
}
