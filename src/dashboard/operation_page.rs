//! The definition of a dashboard page that presents one operation. `lists.rs` has the table of the pages that only
//! read, and `actions.rs` that of the pages that change something.

use super::fields::Fields;
use super::form_field::FormField;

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
    pub(super) fields: &'static [FormField<'static>],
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

    pub(super) const fn form(self, fields: &'static [FormField<'static>]) -> Self {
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
