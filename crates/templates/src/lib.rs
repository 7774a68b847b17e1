//! Compiles `families.toml` and `templates/` into the JSON that a Worker reads at start-up, so that mistakes show before a
//! deployment. The build script and the Node.js tools use this crate; the Worker does not contain it.

mod encoding;
pub mod families;
pub mod templates;

use std::collections::BTreeSet;

use families::{FILE, FileFamily, FileMode};
use serde_json::{Value as Json, json};
use sha2::{Digest, Sha256};

/// The files of one template; all three must be there: a mail without a text part reads badly and is often filtered.
const TEMPLATE_FILES: [&str; 3] = ["subject.txt", "body.html", "body.txt"];
/// The files that every template extends; a change in them is a new version of all.
const LAYOUTS: [&str; 2] = ["layout.html", "layout.txt"];
/// Characters of the hash that make a version: 64 bits tell the few versions of one template apart.
const VERSION_CHARS: usize = 16;

/// The kinds of mail and their templates, as JSON.
pub struct Compiled {
    /// What `sealpost::mail::family` reads.
    pub families: String,
    /// What `sealpost::render::template` reads.
    pub templates: String,
}

/// Gives the bytes of a file by its path below the project's folder, or says why not.
type Read<'a> = &'a dyn Fn(&str) -> Result<Vec<u8>, String>;

/// Compiles a project.
///
/// # Errors
/// A text for the person who edits the files: which one, where in it, and what is wrong.
pub fn compile(read: Read<'_>) -> Result<Compiled, String> {
    let saved = read(FILE).map_err(|error| format!("{FILE} {CANNOT_BE_READ}: {error}"))?;
    let families = families::read(&as_edited(FILE, &encoding::decode(FILE, &saved)?)?)?;
    let used: BTreeSet<&str> = families
        .iter()
        .filter_map(|(_, family)| family.template.as_deref())
        .collect();
    let layouts: Vec<templates::Layout> = if used.is_empty() {
        Vec::new()
    } else {
        let layout = |name| templates::layout(name, &template_text(read, name)?);
        LAYOUTS.into_iter().map(layout).collect::<Result<_, String>>()?
    };
    let compiled: Vec<Json> = used
        .into_iter()
        .map(|name| {
            template(read, name, &layouts).map_err(|error| {
                let wanting = families
                    .iter()
                    .find(|(_, family)| family.template.as_deref() == Some(name));
                match wanting {
                    Some((family, _)) if error.contains(CANNOT_BE_READ) => {
                        format!("{FILE}: family {family:?}: {error}")
                    }
                    Some(_) | None => error,
                }
            })
        })
        .collect::<Result<_, String>>()?;
    Ok(Compiled {
        families: Json::from_iter(families.iter().map(family)).to_string(),
        templates: Json::from(compiled).to_string(),
    })
}

fn family((name, family): &(String, FileFamily)) -> Json {
    json!({
        "name": name,
        "prefix": family.prefix,
        "template": family.template,
        "key_fields": family.key,
        "retry_limit": family.retry_limit,
        "priority": if family.urgent { 0 } else { family.priority },
        "bulk": family.bulk,
        "mode": match family.mode {
            FileMode::Live => "live",
            FileMode::Shadow => "shadow",
            FileMode::Hold => "hold",
        },
        "unsubscribe": family.unsubscribe,
        "quiet_hours": family.quiet_hours.map(|hours| [hours.from, hours.until]),
        "time_zone": family.time_zone.as_deref().unwrap_or("UTC"),
        "window_hours": family.window_hours,
        "pace_per_minute": family.pace_per_minute.unwrap_or(0),
        "batch": family.batch,
        "attachments": family.attachments,
        "from": family.from,
        "reply_to": family.reply_to.as_slice(),
        "requested": family.requested,
        "urgent": family.urgent,
    })
}

/// The phrase that marks the error for an unreadable file.
const CANNOT_BE_READ: &str = "cannot be read";

/// Reads a file of `templates/` as it is saved, with its line ends and byte order mark.
fn template_saved(read: Read<'_>, name: &str) -> Result<String, String> {
    let path = format!("templates/{name}");
    let bytes = read(&path).map_err(|error| format!("{path} {CANNOT_BE_READ}: {error}"))?;
    encoding::decode(&path, &bytes)
}

/// Reads a file of `templates/`, normalised by [`as_edited`].
fn template_text(read: Read<'_>, name: &str) -> Result<String, String> {
    as_edited(&format!("templates/{name}"), &template_saved(read, name)?)
}

/// One template with its version.
fn template(read: Read<'_>, name: &str, layouts: &[templates::Layout]) -> Result<Json, String> {
    let mut hash = Sha256::new();
    let own = TEMPLATE_FILES.iter().map(|file| format!("{name}/{file}"));
    for path in own.chain(LAYOUTS.map(str::to_owned)) {
        let bytes = template_saved(read, &path)?;
        // Name and length go in too, so that text moved from one file to another is another version.
        hash.update(format!("{path}\n{}\n", bytes.len()));
        hash.update(&bytes);
    }
    let version: String = hash
        .finalize()
        .iter()
        .flat_map(|byte| [byte >> 4, byte & 15])
        .filter_map(|digit| char::from_digit(u32::from(digit), 16))
        .take(VERSION_CHARS)
        .collect();
    let [subject, html, text] = TEMPLATE_FILES.map(|file| {
        let path = format!("{name}/{file}");
        let text = template_text(read, &path)?;
        // An empty line around the subject is no part of it.
        let text = if file == "subject.txt" { text.trim() } else { &text };
        if text.is_empty() {
            return Err(format!("templates/{path}: this file is empty, and every mail needs it"));
        }
        templates::part(&path, text, layouts)
    });
    Ok(json!({ "name": name, "version": version, "subject": subject?, "html": html?, "text": text? }))
}

/// Removes the byte order mark and unifies line ends. Control characters are refused.
fn as_edited(name: &str, text: &str) -> Result<String, String> {
    let text = text.strip_prefix('\u{feff}').unwrap_or(text);
    let text = text.replace("\r\n", "\n").replace('\r', "\n");
    let is_wrong = |line: &str| line.contains(|c: char| c.is_control() && c != '\t');
    match text.lines().position(is_wrong) {
        Some(line) => Err(format!(
            "{name}: line {} has a control character, which nobody sees: remove it",
            line + 1
        )),
        None => Ok(text),
    }
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeMap;

    use super::*;

    const FAMILY: &str =
        "[family.tea]\nprefix = 'tea'\ntemplate = 'tea'\nkey = ['id']\nretry_limit = 5\npriority = 1\n";

    /// A project whose one mail says "Tea for" somebody.
    fn project(changes: &[(&str, Option<&str>)]) -> Result<Compiled, String> {
        let mut files = BTreeMap::from([
            (FILE, FAMILY),
            ("templates/layout.html", "<p>{% block a %}{% endblock %}</p>"),
            ("templates/layout.txt", "{% block a %}{% endblock %}"),
            ("templates/tea/subject.txt", "Tea"),
            ("templates/tea/body.html", "Tea for {{ name }}"),
            ("templates/tea/body.txt", "Tea for {{ name }}"),
        ]);
        for (path, text) in changes {
            match text {
                Some(text) => files.insert(path, text),
                None => files.remove(path),
            };
        }
        compile(&|path| {
            files
                .get(path)
                .map(|text| text.as_bytes().to_vec())
                .ok_or_else(|| "no such file".to_owned())
        })
    }

    #[test]
    fn a_project_is_compiled_as_its_editor_shows_it() {
        let plain = project(&[]).unwrap();
        assert!(plain.families.contains(r#""name":"tea""#), "{}", plain.families);
        let saved = project(&[
            (FILE, Some(&format!("\u{feff}{}", FAMILY.replace('\n', "\r\n")))),
            ("templates/tea/subject.txt", Some("\u{feff}\r\nTea\r\n")),
        ]);
        let saved = saved.unwrap();
        assert_eq!(saved.families, plain.families);
        assert!(
            saved.templates.contains(r#""frame":[{"Text":"Tea"}]"#),
            "{}",
            saved.templates
        );
    }

    #[test]
    fn a_mistake_is_told_with_its_file() {
        for (path, text, said) in [
            (
                "templates/tea/body.txt",
                None,
                "families.toml: family \"tea\": templates/tea/body.txt cannot be read: no such file",
            ),
            (
                "templates/tea/subject.txt",
                Some(" \n"),
                "templates/tea/subject.txt: this file is empty, and every mail needs it",
            ),
            (
                "templates/tea/body.html",
                Some("a\nb\u{7}"),
                "templates/tea/body.html: line 2 has a control character, which nobody sees: remove it",
            ),
            (FILE, None, "families.toml cannot be read: no such file"),
        ] {
            assert_eq!(project(&[(path, text)]).err().as_deref(), Some(said));
        }
    }

    #[test]
    fn a_template_that_changes_has_another_version() {
        let version = |project: Compiled| {
            let templates: Json = serde_json::from_str(&project.templates).unwrap();
            templates[0]["version"].clone()
        };
        let first = version(project(&[]).unwrap());
        assert_eq!(first, version(project(&[]).unwrap()));
        for path in ["templates/tea/body.txt", "templates/layout.txt"] {
            let text = "{% block a %}{% endblock %}!";
            let text = if path.contains("layout") { text } else { "Tea!" };
            assert_ne!(first, version(project(&[(path, Some(text))]).unwrap()), "{path}");
        }
    }
}
