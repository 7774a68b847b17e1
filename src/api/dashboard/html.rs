//! Builds HTML piece by piece. Only static strings can be written as markup, so all outside text is escaped.

use serde_json::Value;

/// HTML under construction.
#[derive(Default)]
pub(crate) struct Html(String);

impl Html {
    /// Appends markup unescaped.
    pub(crate) fn raw(&mut self, markup: &'static str) -> &mut Self {
        self.0.push_str(markup);
        self
    }

    /// Appends escaped text, which is also safe in an attribute in double quotes.
    pub(crate) fn text(&mut self, text: &str) -> &mut Self {
        for letter in text.chars() {
            match letter {
                '&' => self.0.push_str("&amp;"),
                '<' => self.0.push_str("&lt;"),
                '>' => self.0.push_str("&gt;"),
                '"' => self.0.push_str("&quot;"),
                '\'' => self.0.push_str("&#39;"),
                other => self.0.push(other),
            }
        }
        self
    }

    /// Appends other HTML.
    pub(crate) fn append(&mut self, other: &Self) -> &mut Self {
        self.0.push_str(&other.0);
        self
    }

    /// Appends a number.
    pub(crate) fn number(&mut self, number: i64) -> &mut Self {
        self.text(&number.to_string())
    }

    /// `<a href="…">…</a>`.
    pub(crate) fn link(&mut self, address: &str, text: &str) -> &mut Self {
        self.raw("<a href=\"").text(address).raw("\">").text(text).raw("</a>")
    }

    /// Appends a hidden form field.
    pub(crate) fn hidden(&mut self, name: &str, value: &str) -> &mut Self {
        self.raw("<input type=\"hidden\" name=\"")
            .text(name)
            .raw("\" value=\"")
            .text(value)
            .raw("\">")
    }

    /// Returns the finished HTML.
    pub(crate) fn done(self) -> String {
        self.0
    }
}

/// Formats a value for a person.
pub(super) fn plain(value: &Value) -> String {
    match value {
        Value::Null => String::new(),
        Value::Bool(true) => "yes".to_owned(),
        Value::Bool(false) => "no".to_owned(),
        Value::String(text) => moment(text).unwrap_or_else(|| text.clone()),
        Value::Array(items) => items.iter().map(plain).collect::<Vec<_>>().join(", "),
        Value::Number(_) => value.to_string(),
        Value::Object(members) => {
            let line = |(name, value): (&String, &Value)| format!("{}: {}", words(name), plain(value));
            members.iter().map(line).collect::<Vec<_>>().join(", ")
        }
    }
}

/// Returns the entries of a list answer; none if the answer is an error.
pub(super) fn items(body: &Value) -> &[Value] {
    body.get("items")
        .and_then(Value::as_array)
        .map(Vec::as_slice)
        .unwrap_or_default()
}

/// Formats a member of an entry for a person; empty if the member is absent.
pub(super) fn member_text(item: &Value, name: &str) -> String {
    item.get(name).map(plain).unwrap_or_default()
}

/// Formats a member's value for a person: milliseconds become a duration, and an empty list becomes "none".
pub(super) fn member(name: &str, value: &Value) -> String {
    match value.as_i64().filter(|_| name.ends_with(MILLISECONDS)) {
        Some(ms) => duration_text(ms),
        None if value.as_array().is_some_and(Vec::is_empty) => "none".to_owned(),
        None => plain(value),
    }
}

/// The suffix of members that count milliseconds.
const MILLISECONDS: &str = "Ms";

/// Formats a duration in the unit that suits its length.
pub(super) fn duration_text(ms: i64) -> String {
    let seconds = ms / 1_000;
    match seconds {
        ..120 => format!("{seconds} s"),
        120..7_200 => format!("{} min", seconds / 60),
        7_200..172_800 => format!("{} h", seconds / 3_600),
        _ => format!("{} days", seconds / 86_400),
    }
}

/// Shortens an RFC 3339 time to `2026-01-31 09:00:00 UTC`.
fn moment(text: &str) -> Option<String> {
    let (day, time) = text.strip_suffix('Z')?.split_once('T')?;
    (day.len() == 10 && time.len() == 12).then(|| format!("{day} {} UTC", time.get(..8).unwrap_or(time)))
}

/// A name in camel or snake case as words: `last error`.
pub(super) fn words(name: &str) -> String {
    let mut words = String::new();
    for letter in name.chars() {
        match letter {
            '_' => words.push(' '),
            'A'..='Z' => {
                words.push(' ');
                words.push(letter.to_ascii_lowercase());
            }
            other => words.push(other),
        }
    }
    words
}

/// Formats one of our codes as words. Ids and other texts with digits or signs stay as they are.
pub(super) fn readable(text: &str) -> String {
    if text.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'_') {
        words(text)
    } else {
        text.to_owned()
    }
}

/// Formats a name as capitalised words, without the suffix `Ms`: the value shows its unit.
pub(super) fn title(name: &str) -> String {
    let mut title = words(name.strip_suffix(MILLISECONDS).unwrap_or(name));
    if let Some(first) = title.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    title
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn nothing_from_outside_is_markup() {
        let mut html = Html::default();
        html.raw("<p>").text("<script>\"'&").raw("</p>").link("/x?a=\"b", "<b>");
        assert_eq!(
            html.done(),
            "<p>&lt;script&gt;&quot;&#39;&amp;</p><a href=\"/x?a=&quot;b\">&lt;b&gt;</a>"
        );
    }

    #[test]
    fn values_and_names_are_readable() {
        assert_eq!(
            plain(&Value::from("2026-01-31T09:00:00.123Z")),
            "2026-01-31 09:00:00 UTC"
        );
        assert_eq!(plain(&Value::from("TLZ")), "TLZ");
        assert_eq!(words("lastSeenAt"), "last seen at");
        assert_eq!(words("dead_letters"), "dead letters");
        assert_eq!(readable("window_missed"), "window missed");
        assert_eq!(readable("ntc_1"), "ntc_1");
    }

    #[test]
    fn a_person_reads_how_long_and_not_how_many_milliseconds() {
        assert_eq!(title("pendingAgeMs"), "Pending age");
        let read = |ms: i64| member("pendingAgeMs", &Value::from(ms));
        let long = [119_999, 120_000, 7_200_000, 172_800_000].map(read);
        assert_eq!(long, ["119 s", "2 min", "2 h", "2 days"]);
        assert_eq!(member("ready", &Value::from(5_000)), "5000");
        assert_eq!(member("pendingAgeMs", &Value::Null), "");
    }
}
