//! Embeds the SQL files in the Worker at compile time.
//!
//! Statements are files under `queries/`, with named parameters. A rule that several statements need is a file under
//! `fragments/`; a statement includes it as `{name}`. The compiler splices it in, drops the comment lines and joins the
//! other lines, so comments and layout cost nothing at run time.

/// Builds the statement in a file with its arguments: `query!("consume/claim", ids = json(&ids), now)`. As in a struct
/// literal, `now` is short for `now = now`.
///
/// An unknown fragment does not compile. A parameter that is unknown or missing fails every test that runs the
/// statement.
macro_rules! query {
    ($file:literal $(, $name:ident $(= $value:expr)?)* $(,)?) => {{
        const FILE: &str = include_str!(concat!(env!("CARGO_MANIFEST_DIR"), "/src/db/queries/", $file, ".sql"));
        const BYTES: [u8; $crate::db::query::expanded_length(FILE)] = $crate::db::query::expanded(FILE);
        const SQL: &str = $crate::db::query::as_text(&BYTES);
        $crate::ports::database::Statement {
            sql: std::borrow::Cow::Borrowed(SQL),
            names: &[$(stringify!($name)),*],
            args: vec![$($crate::ports::database::Argument::to_value(argument!($name $(= $value)?))),*],
            guard: None,
        }
    }};
}

/// Like `query!`, for a statement that writes the operator log. `by` supplies `:now`, `:operator` and `:note`.
macro_rules! log_query {
    ($file:literal, $by:ident, $($arguments:tt)*) => {
        query!($file, now = $by.now, operator = $by.operator, note = $by.note, $($arguments)*)
    };
}

/// The value of one argument of `query!`.
macro_rules! argument {
    ($name:ident) => {
        $name
    };
    ($name:ident = $value:expr) => {
        $value
    };
}

macro_rules! fragments {
    ($($name:literal),* $(,)?) => {
        &[$(($name, include_str!(concat!("fragments/", $name, ".sql")))),*]
    };
}

/// Every fragment: its name and its file.
const FRAGMENTS: &[(&str, &str)] = fragments![
    "accounts",
    "add_to_tallies",
    "ambiguous_attempts",
    "app_event",
    "applications_with_state",
    "apps_over_quota",
    "belongs_to_caller",
    "blocking_events",
    "bounce_type",
    "bucket_free_at",
    "bulk_by_domain",
    "bulk_families",
    "can_be_rendered",
    "cancel",
    "content_for_sending",
    "content_size",
    "copied_recipients",
    "counts_for_delivery",
    "daily_ceiling",
    "daily_used_before",
    "daily_weight",
    "earlier_invitation",
    "earliest_due_at",
    "earliest_due_except_expiring",
    "email",
    "entries_to_discard",
    "erase_from_requests",
    "estimated_keys",
    "event_type",
    "expired_deliveries",
    "failed_mails",
    "failed_requests",
    "failing_deliveries",
    "fault",
    "fault_continues_pause",
    "fingerprint_conflict",
    "fingerprint_differs",
    "forbid_later_send",
    "forbid_undo",
    "forms_of_person",
    "found_mail",
    "from_reported_mail",
    "has_no_holds",
    "has_search_text",
    "has_secret",
    "has_slot_in_time",
    "has_unexplained_attempt",
    "has_unknown_app",
    "hidden_recipients",
    "holds_data",
    "ids_with_batches",
    "import_stops_more",
    "imported",
    "invitations_with_state",
    "is_address_trouble",
    "is_based_on_import",
    "is_for_app",
    "is_in_no_batch_in_doubt",
    "is_in_stored_request",
    "is_mail_of_same_form",
    "is_new_with_slot",
    "is_newer_event",
    "is_of_app",
    "is_of_renamed_isolated_app",
    "is_partial_pause",
    "is_pause_unrefuted",
    "is_purgeable",
    "is_self_or_replacement",
    "is_urgent",
    "known_mails",
    "last_counted_event_seq",
    "last_expired_event",
    "last_reply",
    "last_resend",
    "last_settled_at",
    "limited_people",
    "lines",
    "listed_content",
    "listed_emails",
    "live_copies",
    "look_up_columns",
    "look_up_cursor",
    "look_up_provider",
    "mail_and_resends",
    "mail_by_former_send_id",
    "mail_by_key",
    "mail_by_send_id",
    "mail_by_shared_key",
    "mail_of_event",
    "mail_waits_for_queue",
    "mails_about_person",
    "mails_behind_a_mailing",
    "mails_of_period",
    "mails_to_forget",
    "mails_to_look_up",
    "mails_to_prune",
    "mails_to_purge",
    "mails_to_recipient",
    "mails_to_try_now",
    "mails_with_address_trouble",
    "mails_with_secret",
    "make_due",
    "matches_purge",
    "may_be_replaced",
    "message_id_conflict",
    "must_be_repeated_for_others",
    "near_limits",
    "needs_quota",
    "new_events",
    "news_after",
    "next_attempt",
    "operator_alarms",
    "other_suppression_sources",
    "own_sender",
    "passes_filter",
    "passes_list_filter",
    "provider_of_family",
    "quarantine_entry",
    "quota_backlog",
    "quota_of_mail",
    "rate_reasons",
    "recipient_is_certain",
    "recipient_outcomes",
    "recipient_reports",
    "recipients_to_leave_out",
    "replaced_mails",
    "replay_sums",
    "reported_bounce_type",
    "reported_mail_seq",
    "reserved_quota",
    "resolved_mails_to_prune",
    "restore_pauses",
    "resulting_mail",
    "revisions",
    "says_mailbox_full",
    "schema_serves_from",
    "secret_origin",
    "sending_order",
    "service_alarms",
    "shows_acceptance",
    "skips_bulk_admission",
    "state",
    "stop_sending",
    "stored_mail",
    "stored_mail_count",
    "subscriber",
    "suppression_in_force",
    "suppression_stops_intent",
    "takes_verdict",
    "team_hashes",
    "text_candidates",
    "to_recipients",
    "uncounted_rates",
    "undelivered_alarms",
    "unresolved_mails",
    "used_today",
    "wait_began_at",
    "waiting_alarms",
    "was_alarm_reported",
    "why_not_retryable",
    "without_request",
    "woken_mails",
];

/// The text that is sent for a file under `queries/`. For tests that look at every statement.
pub fn statement_text(file: &str) -> String {
    let mut text = vec![0; expanded_length(file)];
    expand(file.as_bytes(), &mut text, 0);
    as_text(&text).to_owned()
}

pub(super) const fn expanded_length(file: &str) -> usize {
    expand(file.as_bytes(), &mut [], 0)
}

pub(super) const fn expanded<const LENGTH: usize>(file: &str) -> [u8; LENGTH] {
    let mut text = [0; LENGTH];
    expand(file.as_bytes(), &mut text, 0);
    text
}

pub(super) const fn as_text(bytes: &[u8]) -> &str {
    match core::str::from_utf8(bytes) {
        Ok(text) => text,
        // The Worker evaluates this at compile time only.
        Err(_) => unreachable!(),
    }
}

/// Writes a file as one line into `out` from `start` on, and returns where it ends. With an empty `out` it only measures.
const fn expand(file: &[u8], out: &mut [u8], start: usize) -> usize {
    let (mut rest, mut end, mut needs_space) = (file, start, false);
    while !rest.is_empty() {
        let (line, after_line) = split_once(rest, b'\n');
        let line = line.trim_ascii();
        rest = after_line;
        if matches!(line, [] | [b'-', b'-', ..]) {
            continue;
        }
        // Lines are joined with a space, except after `(` and before `)`.
        if needs_space && !matches!(line, [b')', ..]) {
            end = expand_line(b" ", out, end);
        }
        end = expand_line(line, out, end);
        needs_space = !matches!(line, [.., b'(']);
    }
    end
}

/// Like `expand` for a single line: copies it, with each `{name}` replaced by that fragment.
const fn expand_line(line: &[u8], out: &mut [u8], start: usize) -> usize {
    let (mut rest, mut end) = (line, start);
    loop {
        let (text, after_text) = split_once(rest, b'{');
        if !out.is_empty() {
            // This is `out[end..][..text.len()]`, which a `const fn` cannot write.
            out.split_at_mut(end).1.split_at_mut(text.len()).0.copy_from_slice(text);
        }
        end += text.len();
        if after_text.is_empty() {
            return end;
        }
        let (name, after_name) = split_once(after_text, b'}');
        end = expand(fragment(name), out, end);
        rest = after_name;
    }
}

/// The bytes before and after the first `separator`. Without one, everything is before it.
const fn split_once(text: &[u8], separator: u8) -> (&[u8], &[u8]) {
    let mut rest = text;
    while let [byte, after @ ..] = rest {
        if *byte == separator {
            return (text.split_at(text.len() - rest.len()).0, after);
        }
        rest = after;
    }
    (text, rest)
}

const fn fragment(name: &[u8]) -> &'static [u8] {
    let mut rest = FRAGMENTS;
    loop {
        assert!(
            !rest.is_empty(),
            "a statement names a fragment that is not in FRAGMENTS"
        );
        if let [(known, file), others @ ..] = rest {
            // `==` on slices is not available in a `const fn`.
            if known.as_bytes().eq_ignore_ascii_case(name) {
                return file.as_bytes();
            }
            rest = others;
        }
    }
}

/// A list as an argument that `json_each` reads.
pub(super) fn json(list: &impl serde::Serialize) -> libsql::Value {
    // Structs of strings and numbers always serialize.
    libsql::Value::Text(serde_json::to_string(list).unwrap_or_default())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_layout_are_left_out() {
        assert_eq!(
            statement_text("-- One.\nSELECT max(\r\n  1,\n\n  -- Two.\n  2\n)\nAS a\n"),
            "SELECT max(1, 2) AS a"
        );
        assert_eq!(statement_text("SELECT 1"), "SELECT 1");
    }

    #[test]
    fn fragments_are_spliced_in_without_their_comments() {
        assert_eq!(
            statement_text("-- {none}\nSELECT {suppression_in_force} AS a"),
            "SELECT (lifted_at IS NULL AND (until IS NULL OR until > :now)) AS a"
        );
        // This fragment includes another one, which must be expanded too.
        let nested = statement_text("{fingerprint_conflict}");
        assert!(nested.contains("existing.fingerprint_version") && !nested.contains(['{', '}']));
    }

    #[test]
    #[should_panic(expected = "not in FRAGMENTS")]
    fn an_unknown_fragment_is_refused() {
        statement_text("SELECT {nothing}");
    }
}
