//! Tells which elements of a mail's HTML its reader does not see.

use std::collections::BTreeMap;

use html5gum::StartTag;

/// Elements whose content nobody reads.
const UNREAD: [&[u8]; 5] = [b"style", b"script", b"title", b"template", b"svg"];

/// The most that is kept of one class's rules, in bytes: they are read again for each of its elements.
const CLASS_BYTES_MAX: usize = 2_000;

/// How much of an element is seen.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Sight {
    All,
    Nothing,
    /// Its own letters are too small. Its children may have a size of their own, as within MJML's `font-size:0`.
    OnlyChildren,
    /// Only Outlook hides it: it is a preview line, or something for which Outlook gets a substitute, such as a button.
    NotInOutlook,
}

/// The declarations of each selector such as `.preheader` or `span.preheader`.
#[derive(Default)]
pub(super) struct StyleSheet(BTreeMap<String, String>);

pub(super) fn attribute(tag: &StartTag<()>, name: &str) -> Option<String> {
    let value = tag.attributes.get(name.as_bytes())?;
    Some(String::from_utf8_lossy(&value.value).trim().to_owned())
}

impl StyleSheet {
    /// Takes the rules that hold on every screen: those outside of `@media`.
    pub(super) fn read(&mut self, css: &str) {
        let pieces = css.split("*/").filter_map(|piece| piece.split("/*").next());
        let mut depth = 0_usize;
        for rule in String::from_iter(pieces).split('}') {
            if let (0, &[selectors, declarations]) = (depth, Vec::from_iter(rule.split('{')).as_slice()) {
                for selector in selectors.split([',', ';']).filter(|selector| selector.contains('.')) {
                    let known = self.0.entry(selector.trim().to_owned()).or_default();
                    if known.len() + declarations.len() <= CLASS_BYTES_MAX {
                        known.extend([declarations, ";"]);
                    }
                }
            }
            depth = (depth + rule.matches('{').count()).saturating_sub(1);
        }
    }

    pub(super) fn sight(&self, tag: &StartTag<()>) -> Sight {
        let (name, classes) = (String::from_utf8_lossy(&tag.name), attribute(tag, "class"));
        let mut style = String::new();
        for class in classes.iter().flat_map(|classes| classes.split_ascii_whitespace()) {
            let selectors = [format!(".{class}"), format!("{name}.{class}")];
            style.extend(
                selectors
                    .iter()
                    .filter_map(|selector| Some(self.0.get(selector)?.as_str())),
            );
        }
        style.extend(attribute(tag, "style"));
        style.retain(|character| !character.is_ascii_whitespace());
        style.make_ascii_lowercase();
        let declarations = Vec::from_iter(style.split(';').filter_map(|declaration| declaration.split_once(':')));
        let value = |property: &str| {
            let all = declarations.iter().filter(|(name, _)| *name == property);
            let (_, value) = all.max_by_key(|(_, value)| value.ends_with("!important"))?;
            Some(value.trim_end_matches("!important"))
        };
        let is_zero = |property: &str| {
            let digits = value(property).map(|value| value.trim_end_matches(|c: char| c.is_alphabetic() || c == '%'));
            digits.is_some_and(|digits| digits.contains('0') && digits.trim_matches(['0', '.']).is_empty())
        };
        // A table or a cell grows with its content, whatever its `height` and `width`.
        let is_flat = |side: &str| is_zero(&format!("max-{side}")) || (is_zero(side) && !name.starts_with('t'));
        let cuts = |axis: &str| matches!(value(axis).or(value("overflow")), Some("hidden" | "clip"));
        if UNREAD.contains(&tag.name.as_slice())
            || attribute(tag, "hidden").is_some()
            || value("display") == Some("none")
            || matches!(value("visibility"), Some("hidden" | "collapse"))
            || is_zero("opacity")
            || (is_flat("height") && cuts("overflow-y"))
            || (is_flat("width") && cuts("overflow-x"))
        {
            Sight::Nothing
        } else if value("mso-hide") == Some("all") {
            Sight::NotInOutlook
        } else if is_zero("font-size") || value("font-size") == Some("1px") {
            Sight::OnlyChildren
        } else {
            Sight::All
        }
    }
}
