//! The definition of a dashboard page that presents one operation. `lists.rs` has the table of the pages that only
//! read, and `actions.rs` that of the pages that change something.

use core::time::Duration;

use maud::{Markup, html};

use super::fields::Fields;
use super::frame::Visit;
use super::parts::{families, input, select};
use crate::operate::catalogue::Need;

/// One operation can have several pages, such as "Retry the mail" and "Retry dead letters".
pub(super) struct OperationPage {
    /// The operation, whose name is the page's path.
    pub(super) name: &'static str,
    selector: Option<(&'static str, &'static str)>,
    /// The menu tab to highlight, as its path below `/dashboard/`.
    pub(super) tab: &'static str,
    /// The heading. For an action, it is also the text of the button that carries it out.
    pub(super) title: &'static str,
    /// The introduction below the title.
    pub(super) about: &'static str,
    pub(super) fields: &'static [Field],
}

pub(super) const fn page(
    name: &'static str,
    tab: &'static str,
    title: &'static str,
    about: &'static str,
) -> OperationPage {
    OperationPage {
        name,
        selector: None,
        tab,
        title,
        about,
        fields: &[],
    }
}

impl OperationPage {
    /// Restricts the page to requests in which `field` has this value. `*` stands for any value.
    pub(super) const fn when(mut self, field: &'static str, value: &'static str) -> Self {
        self.selector = Some((field, value));
        self
    }

    pub(super) const fn form(self, fields: &'static [Field]) -> Self {
        Self { fields, ..self }
    }

    /// Returns the first page of the operation `name` that matches the request.
    pub(super) fn find(pages: &'static [Self], name: &str, params: &Fields) -> Option<&'static Self> {
        let is_selected = |(field, value)| params.get(field) == value || (value == "*" && params.has(field));
        pages
            .iter()
            .find(|page| page.name == name && page.selector.is_none_or(is_selected))
    }
}

/// A field of an action's form.
pub(super) struct Field {
    pub(super) name: &'static str,
    pub(super) label: &'static str,
    pub(super) input: Input,
    pub(super) need: Need,
}

#[derive(Clone, Copy)]
pub(super) enum Input {
    /// An id that the link to the page normally supplies. The field is shown only if the URL lacks it.
    Reference,
    /// An HTML input with this `type`.
    Typed(&'static str),
    Checkbox,
    /// A drop-down list of these (value, label) pairs.
    Choice(&'static [(&'static str, &'static str)]),
    /// The same, followed by all families.
    Family(&'static [(&'static str, &'static str)]),
    /// A drop-down list of durations, each submitted as an end time. The string labels the empty first choice.
    End(&'static str),
}

/// The durations of a pause or a suppression that are offered, in hours.
const DURATIONS: [(u64, &str); 6] = [
    (1, "1 hour"),
    (6, "6 hours"),
    (24, "1 day"),
    (72, "3 days"),
    (168, "7 days"),
    (720, "30 days"),
];

impl Field {
    /// Renders one input. In a drop-down list, `first` is what precedes the generated choices.
    pub(super) fn render(&self, visit: &Visit<'_>) -> Markup {
        let Field { name, label, need, .. } = *self;
        let value = visit.params.get(name);
        match self.input {
            Input::Reference => input(label, name, "text", value, need),
            // A `datetime-local` input only holds the 16 characters of `2026-01-31T09:00`. It would discard a value
            // with an offset, so a longer value gets a text input.
            Input::Typed("datetime-local") if value.len() > 16 => input(label, name, "text", value, need),
            Input::Typed(kind) => input(label, name, kind, value, need),
            Input::Checkbox => {
                html! {
                    label.check { input type="checkbox" name=(name) value="true" checked[!value.is_empty()]; (label) }
                }
            }
            Input::Choice(choices) => select(label, name, choices, value, need),
            Input::Family(first) => select(label, name, &families(visit.config, first), value, need),
            // A list of durations, each submitted as its end time. An end that was chosen earlier stays in the list.
            Input::End(first) => {
                let end = |hours: u64| visit.now.plus(Duration::from_secs(hours.saturating_mul(3_600)));
                let ends = DURATIONS.map(|(hours, text)| (end(hours).to_string(), text));
                let current_label = format!("Until {}", super::format::moment(value));
                let mut choices = vec![("", first)];
                if !value.is_empty() {
                    choices.push((value, &current_label));
                }
                choices.extend(ends.iter().map(|(end, text)| (end.as_str(), *text)));
                select(label, name, &choices, value, need)
            }
        }
    }
}
