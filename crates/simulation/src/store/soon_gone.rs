//! Makes a simulated mail impossible to render, by dropping a field of its data on the way into the database.

use std::borrow::Cow;

use sealpost::ports::database::{Statement, Transaction};

/// A mail with this `programme` loses that field when its content is stored. That imitates a template which has come to
/// need more data since the mail was recorded.
pub const SOON_GONE: &str = "soon gone";

/// Removes the `SOON_GONE` field from any content that the transaction inserts.
pub fn without_soon_gone(transaction: &Transaction) -> Cow<'_, Transaction> {
    // The content is JSON inside a JSON string, hence the escaped quotes. Its table is `letters`.
    let member = format!(r#",\"programme\":\"{SOON_GONE}\""#);
    let inserts_content = |statement: &Statement| statement.sql.starts_with("INSERT INTO letters ");
    let has = |arg: &libsql::Value| matches!(arg, libsql::Value::Text(text) if text.contains(&member));
    let mut transaction = Cow::Borrowed(transaction);
    if transaction
        .statements
        .iter()
        .any(|one| inserts_content(one) && one.args.iter().any(has))
    {
        for statement in transaction
            .to_mut()
            .statements
            .iter_mut()
            .filter(|one| inserts_content(one))
        {
            for arg in &mut statement.args {
                if let libsql::Value::Text(text) = arg {
                    *text = text.replace(&member, "");
                }
            }
        }
    }
    transaction
}
