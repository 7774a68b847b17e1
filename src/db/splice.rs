//! Turns a SQL file into the text that is sent. `build.rs` includes this module, and runs it for each statement.
//! As a `const fn` it would take the compiler's interpreter a large part of every build.

/// Joins the lines without the comments, and replaces each `{name}` by that one of `fragments`: names with their files.
pub(crate) fn splice<T: AsRef<str>>(file: &str, fragments: &[(T, T)]) -> Result<String, String> {
    let (mut text, mut needs_space) = (String::new(), false);
    for line in file.lines().map(str::trim_ascii) {
        if line.is_empty() || line.starts_with("--") {
            continue;
        }
        // Lines are joined with a space, except after `(` and before `)`.
        if needs_space && !line.starts_with(')') {
            text.push(' ');
        }
        needs_space = !line.ends_with('(');
        let mut rest = line;
        while let Some((before, after)) = rest.split_once('{') {
            let (name, after) = after.split_once('}').ok_or("a { lacks its }")?;
            let Some((_, fragment)) = fragments.iter().find(|(known, _)| known.as_ref() == name) else {
                return Err(format!("{{{name}}} is not in src/db/fragments"));
            };
            text.push_str(before);
            text.push_str(&splice(fragment.as_ref(), fragments)?);
            rest = after;
        }
        text.push_str(rest);
    }
    Ok(text)
}
