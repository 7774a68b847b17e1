//! A next step, which the dashboard shows as a button and the command as a command line.

/// Something that a person can do next.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    /// What it does, as in "Lift the pause".
    pub label: String,
    /// The dashboard's page below `/dashboard/`, with its query. Pages are named after operations.
    pub page: String,
}

impl Step {
    /// An operation with these arguments, of which the empty ones are left out.
    pub fn new(label: &str, operation: &str, arguments: &[(&str, &str)]) -> Self {
        let mut query = form_urlencoded::Serializer::new(String::new());
        query.extend_pairs(arguments.iter().filter(|(_, value)| !value.is_empty()));
        let query = query.finish();
        let mark = if query.is_empty() { "" } else { "?" };
        Self {
            label: label.to_owned(),
            page: format!("{operation}{mark}{query}"),
        }
    }

    /// Looks at one mail.
    pub fn open_mail(label: &str, id: &str) -> Self {
        Self::new(label, &format!("mail/{id}"), &[])
    }

    /// Whether only a dry run can tell if it works. The verdict "sent" cannot be tried, because the operator has yet to
    /// enter the provider's id.
    pub fn needs_trial(&self) -> bool {
        let (operation, arguments) = self.call();
        let is_sent = arguments
            .iter()
            .any(|(name, value)| name == "verdict" && value == "sent");
        operation == "retry_dead" || (operation == "resolve" && !is_sent)
    }

    /// The name of its operation, and its arguments.
    pub fn call(&self) -> (&str, Vec<(String, String)>) {
        if let Some(id) = self.page.strip_prefix("mail/") {
            return ("explain", vec![("id".to_owned(), id.to_owned())]);
        }
        // Without a filter, this page lists all mails, but its operation the waiting ones.
        let page = if self.page == "mails" {
            "mails?which=sent"
        } else {
            &self.page
        };
        let (operation, query) = page.split_once('?').unwrap_or((page, ""));
        (
            operation,
            form_urlencoded::parse(query.as_bytes()).into_owned().collect(),
        )
    }
}
