//! Detects HTML elements that are hidden by CSS, such as a mail's inbox preview line, so that `plain_text.rs` leaves
//! them out of the generated text part. Only inline styles and simple class selectors are evaluated.

use std::collections::BTreeMap;

use html5gum::StartTag;

/// Elements whose content is never shown as text.
const NEVER_SHOWN: [&[u8]; 5] = [b"style", b"script", b"title", b"template", b"svg"];

/// The maximum number of selectors stored for one mail.
const SELECTORS_MAX: usize = 10_000;
/// An element with a longer name, in bytes, is not looked up as `name.class`: the name is copied for each class.
const NAME_BYTES_MAX: usize = 32;

/// The CSS properties that affect visibility.
const PROPERTIES: [&str; 13] = [
    "display",
    "visibility",
    "opacity",
    "animation",
    "height",
    "max-height",
    "width",
    "max-width",
    "overflow",
    "overflow-x",
    "overflow-y",
    "mso-hide",
    "font-size",
];

/// How much of an element is visible.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Visibility {
    All,
    Nothing,
    /// The element's own text is too small to read. Its children may set their own size, as within MJML's
    /// `font-size:0`.
    OnlyChildren,
    /// Hidden only in Outlook: either a preview line, or an element such as a button for which Outlook gets a
    /// substitute.
    NotInOutlook,
}

/// One CSS declaration, reduced to whether its value can hide an element. Some need another too: `height:0` hides only
/// with `overflow:hidden`.
#[derive(Clone, Copy)]
struct Declaration {
    hides: bool,
    is_important: bool,
}

/// The effective declaration for each of [`PROPERTIES`]. The fixed size bounds memory, however much CSS there is.
#[derive(Clone, Copy, Default)]
struct Style([Option<Declaration>; PROPERTIES.len()]);

impl Style {
    fn parse(css: &str) -> Self {
        let mut css = css.to_ascii_lowercase();
        css.retain(|character| !character.is_ascii_whitespace());
        let mut style = Self::default();
        for (name, value) in css.split(';').filter_map(|declaration| declaration.split_once(':')) {
            // Treat `-webkit-animation` and `animation-name` as `animation`.
            let name = name.trim_start_matches("-webkit-").trim_end_matches("-name");
            let (value, is_important) = (value.trim_end_matches("!important"), value.ends_with("!important"));
            let digits = value.trim_end_matches(|c: char| c.is_alphabetic() || c == '%');
            let is_zero = digits.contains('0') && digits.trim_matches(['0', '.']).is_empty();
            let hides = match name {
                // `animation:none` hides nothing itself, but leaves `opacity:0` in effect.
                "display" | "animation" => value == "none",
                "visibility" => matches!(value, "hidden" | "collapse"),
                "overflow" | "overflow-x" | "overflow-y" => matches!(value, "hidden" | "clip"),
                "mso-hide" => value == "all",
                "font-size" => is_zero || value == "1px",
                _ => is_zero,
            };
            let one = PROPERTIES.map(|known| (known == name).then_some(Declaration { hides, is_important }));
            style.apply_later_rule(Self(one));
        }
        style
    }

    /// Applies a later rule, which wins unless only the earlier one is `!important`.
    fn apply_later_rule(&mut self, later: Self) {
        self.merge(later, |old, new| new.is_important || !old.is_important);
    }

    /// Merges the style of another class of the same element. If they conflict, the visible one wins, so that no text
    /// is lost.
    fn join(&mut self, other: Self) {
        self.merge(other, |old, new| {
            if old.hides == new.hides {
                new.is_important
            } else {
                old.hides
            }
        });
    }

    /// Takes over the declarations of `other`. Where both styles declare a property, `replaces(old, new)` decides.
    fn merge(&mut self, other: Self, replaces: fn(Declaration, Declaration) -> bool) {
        for (old, new) in self.0.iter_mut().zip(other.0) {
            if let Some(new) = new
                && old.is_none_or(|old| replaces(old, new))
            {
                *old = Some(new);
            }
        }
    }

    /// `None` where the property is not declared.
    fn hides_by(&self, property: &str) -> Option<bool> {
        let (_, declaration) = PROPERTIES.into_iter().zip(self.0).find(|(name, _)| *name == property)?;
        Some(declaration?.hides)
    }
}

/// The style of each selector such as `.preheader` or `span.preheader`.
#[derive(Default)]
pub(super) struct StyleSheet(BTreeMap<String, Style>);

/// Whether the tag is a `<style>` that applies on every screen.
pub(super) fn is_for_screens(tag: &StartTag<()>) -> bool {
    let media = || attribute(tag, "media").unwrap_or_default().to_ascii_lowercase();
    *tag.name == b"style"
        && media()
            .split(',')
            .any(|medium| matches!(medium.trim(), "" | "all" | "screen"))
}

pub(super) fn attribute(tag: &StartTag<()>, name: &str) -> Option<String> {
    let value = tag.attributes.get(name.as_bytes())?;
    Some(String::from_utf8_lossy(&value.value).trim().to_owned())
}

impl StyleSheet {
    /// Adds a style sheet's class rules, except those nested in at-rules such as `@media`.
    pub(super) fn read(&mut self, css: &str) {
        // Remove comments, and split at `}`. A piece at depth 0 with exactly one `{` is a top-level rule.
        let pieces = css.split("*/").filter_map(|piece| piece.split("/*").next());
        let mut depth = 0_usize;
        for rule in String::from_iter(pieces).split('}') {
            if let (0, &[selectors, declarations]) = (depth, Vec::from_iter(rule.split('{')).as_slice()) {
                let style = Style::parse(declarations);
                // `;` separates the first selector from a preceding statement such as `@import …;`.
                for selector in selectors
                    .split([',', ';'])
                    .map(str::trim)
                    .filter(|selector| selector.contains('.'))
                {
                    if self.0.len() < SELECTORS_MAX || self.0.contains_key(selector) {
                        self.0.entry(selector.to_owned()).or_default().apply_later_rule(style);
                    }
                }
            }
            depth = (depth + rule.matches('{').count()).saturating_sub(1);
        }
    }

    pub(super) fn visibility(&self, tag: &StartTag<()>) -> Visibility {
        let (name, classes) = (String::from_utf8_lossy(&tag.name), attribute(tag, "class"));
        let mut style = Style::default();
        for class in classes.iter().flat_map(|classes| classes.split_ascii_whitespace()) {
            // Look up both `.class` and `tag.class`.
            for start in ["", &*name].into_iter().filter(|start| start.len() <= NAME_BYTES_MAX) {
                if let Some(more) = self.0.get(&format!("{start}.{class}")) {
                    style.join(*more);
                }
            }
        }
        style.apply_later_rule(Style::parse(&attribute(tag, "style").unwrap_or_default()));
        let hides = |property: &str| style.hides_by(property) == Some(true);
        // An element with `opacity:0` and an animation other than `none` probably fades in.
        let is_animated = style.hides_by("animation") == Some(false);
        // Table elements (`table`, `tr`, `td`: names that start with `t`) grow with their content, whatever their
        // `height` and `width`.
        let has_zero_size = |side: &str| hides(&format!("max-{side}")) || (hides(side) && !name.starts_with('t'));
        let clips = |axis: &str| style.hides_by(axis).unwrap_or(hides("overflow"));
        if NEVER_SHOWN.contains(&tag.name.as_slice())
            || attribute(tag, "hidden").is_some()
            || hides("display")
            || hides("visibility")
            || (hides("opacity") && !is_animated)
            || (has_zero_size("height") && clips("overflow-y"))
            || (has_zero_size("width") && clips("overflow-x"))
        {
            Visibility::Nothing
        } else if hides("mso-hide") {
            Visibility::NotInOutlook
        } else if hides("font-size") {
            Visibility::OnlyChildren
        } else {
            Visibility::All
        }
    }
}
