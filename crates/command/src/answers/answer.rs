//! Collects the paragraphs of an answer, and lays them out for the terminal.

use serde_json::Value;

use super::steps::command_line;
use crate::host::{Host, Stream};
use crate::invocation::Invocation;
use crate::layout::{self, wrapped};
use crate::response::time;
use crate::show::printable;
use sealpost::mail::time::Millis;
use sealpost::operate::wording::{Step, relative_time};

/// What stands before the details of a paragraph.
const INDENT: &str = "  ";

/// An answer that is being written. Each text is made printable here, so it may be anybody's.
pub(super) struct Answer {
    pub(super) now: Millis,
    width: Option<usize>,
    /// The flag with which a next step reaches the same Worker.
    target: String,
    paragraphs: Vec<String>,
}

impl Answer {
    pub(super) fn new(invocation: &Invocation<'_, impl Host>, stream: Stream) -> Self {
        Self {
            now: invocation.host.now(),
            width: invocation.host.columns(stream),
            target: invocation.settings.flag.clone(),
            paragraphs: Vec::new(),
        }
    }

    pub(super) fn into_text(self) -> String {
        self.paragraphs.join("\n\n")
    }

    /// Begins a paragraph.
    pub(super) fn say(&mut self, sentences: &str) {
        self.add(self.prose(sentences, ""));
    }

    /// Adds an indented line to the last paragraph.
    pub(super) fn detail(&mut self, sentences: &str) {
        self.extend(&self.prose(sentences, INDENT));
    }

    /// Adds somebody else's lines, each behind a mark, so that none can pass for ours.
    pub(super) fn quote(&mut self, text: &str) {
        for line in text.lines() {
            self.extend(&self.prose(line, "  > "));
        }
    }

    /// Adds labels with their values, without the empty ones.
    pub(super) fn facts(&mut self, facts: &[(&str, String)]) {
        let given = facts.iter().filter(|(_, value)| !value.is_empty());
        self.add(layout::labelled(&Vec::from_iter(
            given.map(|(label, value)| (*label, one_line(value))),
        )));
    }

    /// Adds a table. If that is too wide for the terminal, each row becomes a few lines without labels.
    pub(super) fn table<const N: usize>(&mut self, columns: [&str; N], rows: &[[String; N]]) {
        let rows = Vec::from_iter(
            rows.iter()
                .map(|row| Vec::from_iter(row.iter().map(|cell| one_line(cell)))),
        );
        let text = layout::columns(&columns, &rows, self.width).unwrap_or_else(|| {
            let lines = rows.iter().map(|row| {
                let cells = Vec::from_iter(row.iter().map(String::as_str).filter(|cell| !cell.is_empty()));
                let (first, others) = cells.split_first().unwrap_or((&"", &[]));
                format!("{first}\n{}", self.prose(&others.join(" · "), INDENT))
            });
            Vec::from_iter(lines).join("\n")
        });
        self.add(text);
    }

    /// Adds the next steps as a paragraph.
    pub(super) fn next(&mut self, steps: &[Step]) {
        self.add(self.step_lines(steps, ""));
    }

    /// Adds them to the last paragraph.
    pub(super) fn next_for_last(&mut self, steps: &[Step]) {
        self.extend(&self.step_lines(steps, INDENT));
    }

    /// A time member of the response, as in "5 min ago"; empty if there is none.
    pub(super) fn when(&self, object: &Value, name: &str) -> String {
        time(object, name).map(|at| self.at(at)).unwrap_or_default()
    }

    pub(super) fn at(&self, at: Millis) -> String {
        relative_time(at, self.now).unwrap_or_else(|| at.to_minute())
    }

    pub(super) fn is_future(&self, object: &Value, name: &str) -> bool {
        time(object, name) > Some(self.now)
    }

    /// A command line is never wrapped, so that it can be copied in one piece.
    fn step_lines(&self, steps: &[Step], indent: &str) -> String {
        let lines = steps.iter().filter_map(|step| {
            let (label, command) = command_line(step)?;
            Some(one_line(&format!("{indent}{label}: {command}{}", self.target)))
        });
        Vec::from_iter(lines).join("\n")
    }

    fn add(&mut self, paragraph: String) {
        if !paragraph.is_empty() {
            self.paragraphs.push(paragraph);
        }
    }

    fn extend(&mut self, lines: &str) {
        if let Some(last) = self.paragraphs.last_mut().filter(|_| !lines.is_empty()) {
            last.extend(["\n", lines]);
        }
    }

    fn prose(&self, sentences: &str, indent: &str) -> String {
        let width = self
            .width
            .map_or(usize::MAX, |width| width.saturating_sub(indent.len()));
        let text = wrapped(&printable(sentences), width);
        Vec::from_iter(text.lines().map(|line| format!("{indent}{line}"))).join("\n")
    }
}

fn one_line(text: &str) -> String {
    printable(text).replace('\n', " ")
}
