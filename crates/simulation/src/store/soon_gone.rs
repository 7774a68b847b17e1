//! Makes a simulated mail impossible to render, by dropping a field of its data on the way into the database.
//!
//! This imitates a deployment whose template needs a field that the mails already waiting do not have.

use std::borrow::Cow;

use sealpost::ports::database::{Statement, Transaction};

/// The value that marks such a mail. The simulated app puts it in `programme`, a field that invitations need.
pub const SOON_GONE: &str = "soon gone";

/// Removes `programme` from the mail content that the transaction inserts, wherever its value is `SOON_GONE`.
pub fn without_soon_gone(transaction: &Transaction) -> Cow<'_, Transaction> {
    // The content is JSON inside a JSON string, hence the escaped quotes. Its table is `letters`.
    let member = format!(r#",\"programme\":\"{SOON_GONE}\""#);
    let inserts_content = |statement: &Statement| statement.sql.starts_with("INSERT INTO letters ");
    let has_member = |arg: &libsql::Value| matches!(arg, libsql::Value::Text(text) if text.contains(&member));
    let needs_change = |statement: &Statement| inserts_content(statement) && statement.args.iter().any(has_member);
    if !transaction.statements.iter().any(needs_change) {
        return Cow::Borrowed(transaction);
    }
    let mut changed = transaction.clone();
    for statement in &mut changed.statements {
        if !inserts_content(statement) {
            continue;
        }
        for arg in &mut statement.args {
            if let libsql::Value::Text(text) = arg {
                *text = text.replace(&member, "");
            }
        }
    }
    Cow::Owned(changed)
}
