//! Generates TypeScript types for each family's intents, so that an app's compiler finds a missing or misspelt value.

use std::collections::{BTreeMap, BTreeSet};

use serde_json::{Map, Value as Json, json};

use crate::mail::family::Family;
use crate::mail::message::letter::SECRET;
use crate::render::filters::Filter;
use crate::render::source::Source;
use crate::render::tree::{Condition, Node, Part, Path};

/// The members of the interface `Families`.
pub(crate) fn members(families: &[Family], templates: &[Source]) -> String {
    let member = |family: &Family| {
        let template = family
            .template
            .and_then(|name| templates.iter().find(|template| template.name == name));
        format!("  {}: {{\n{}  }};\n", family.name, takes(family, template))
    };
    families.iter().map(member).collect()
}

/// What an intent of this family takes beside the fields that all have.
fn takes(family: &Family, template: Option<&Source>) -> String {
    let key: Vec<String> = family
        .key_fields
        .iter()
        .map(|field| format!("{field}: KeyPart"))
        .collect();
    let mut lines = vec![format!("key: {{ {} }}", key.join("; "))];
    if let Some(template) = template {
        let asked = Asked::of(template);
        lines.push(format!("data: {{ {} }}", asked.types(template).join("; ")));
        if !asked.secrets.is_empty() {
            let secrets: Vec<String> = asked.secrets.iter().map(|name| format!("{name}?: string")).collect();
            lines.push(format!("secret: {{ {} }}", secrets.join("; ")));
        }
    }
    if family.window_hours.is_some() {
        lines.push("window: true".to_owned());
    }
    if family.attachments {
        lines.push("attachments: true".to_owned());
    }
    lines.iter().map(|line| format!("    {line};\n")).collect()
}

/// The values that a template uses.
#[derive(Default)]
struct Asked {
    /// Every name, with the texts that it is compared with.
    names: BTreeMap<&'static str, BTreeSet<&'static str>>,
    /// Names of lists.
    lists: BTreeSet<&'static str>,
    /// The paths that reach into an object, from their first name on.
    members: BTreeSet<Path>,
    /// Names of one-time codes and links that it prints.
    secrets: BTreeSet<&'static str>,
}

impl Asked {
    fn of(template: &Source) -> Self {
        let mut asked = Self::default();
        for part in [&template.subject, &template.html, &template.text] {
            asked.part(part);
        }
        asked
    }

    fn part(&mut self, part: &Part) {
        self.nodes(part.frame, &mut Vec::new());
        for (_, nodes) in part.blocks {
            self.nodes(nodes, &mut Vec::new());
        }
    }

    /// `elements` are the variables of the open loops, which are not names in the data.
    fn nodes(&mut self, nodes: &'static [Node], elements: &mut Vec<&'static str>) {
        for node in nodes {
            match node {
                Node::Text(_) | Node::Block(_) => {}
                Node::Print([SECRET, name], filter) if *filter != Filter::Refuse => {
                    self.secrets.insert(name);
                }
                Node::Print(path, _) => self.path(path, elements),
                Node::If { when, then, otherwise } => {
                    self.condition(when, elements);
                    self.nodes(then, elements);
                    self.nodes(otherwise, elements);
                }
                Node::For { name, list, each, none } => {
                    self.path(list, elements);
                    if let [list] = list
                        && !elements.contains(list)
                    {
                        self.lists.insert(list);
                    }
                    self.nodes(none, elements);
                    elements.push(name);
                    self.nodes(each, elements);
                    elements.pop();
                }
            }
        }
    }

    fn condition(&mut self, condition: &'static Condition, elements: &[&'static str]) {
        match condition {
            Condition::Defined(path) | Condition::Filled(path) => self.path(path, elements),
            Condition::Is(path, text) => {
                self.path(path, elements);
                if let [name] = path
                    && let Some(choices) = self.names.get_mut(name)
                {
                    choices.insert(text);
                }
            }
            Condition::Not(condition) => self.condition(condition, elements),
            Condition::And(first, second) | Condition::Or(first, second) => {
                self.condition(first, elements);
                self.condition(second, elements);
            }
        }
    }

    fn path(&mut self, path: Path, elements: &[&'static str]) {
        let Some((name, members)) = path.split_first() else {
            return;
        };
        if *name == SECRET || elements.contains(name) {
            return;
        }
        self.names.entry(name).or_default();
        if !members.is_empty() {
            self.members.insert(path);
        }
    }

    /// Infers each name's type by rendering the template without the value, and with a number in its place.
    fn types(&self, template: &Source) -> Vec<String> {
        let mut full: Map<String, Json> = self
            .names
            .iter()
            .map(|(name, choices)| ((*name).to_owned(), self.sample(name, choices)))
            .collect();
        for path in &self.members {
            set(&mut full, path);
        }
        for name in &self.secrets {
            set(&mut full, &[SECRET, name]);
        }
        let fills = |data: Map<String, Json>| template.fill(&Json::Object(data)).is_ok();
        let one = |(name, choices): (&&'static str, &BTreeSet<&'static str>)| {
            let (mut without, mut number) = (full.clone(), full.clone());
            without.remove(*name);
            number.insert((*name).to_owned(), json!(7));
            let mark = if fills(without) { "?" } else { "" };
            let choices: Vec<String> = choices.iter().map(|choice| format!("'{choice}'")).collect();
            let word = if self.lists.contains(name) {
                "readonly unknown[]".to_owned()
            } else if self.members.iter().any(|path| path.first() == Some(name)) {
                "Record<string, unknown>".to_owned()
            } else if !choices.is_empty() {
                choices.join(" | ")
            } else if fills(number) {
                "Word".to_owned()
            } else {
                "string".to_owned()
            };
            format!("{name}{mark}: {word}")
        };
        self.names.iter().map(one).collect()
    }

    fn sample(&self, name: &'static str, choices: &BTreeSet<&'static str>) -> Json {
        if self.lists.contains(name) {
            return json!([]);
        }
        choices.first().copied().unwrap_or(SAMPLE).into()
    }
}

/// A text that every filter accepts.
const SAMPLE: &str = "https://www.example.com/";

/// Sets a sample text at a path, and creates the objects that lead to it.
fn set(data: &mut Map<String, Json>, path: &[&str]) {
    let Some((name, members)) = path.split_first() else {
        return;
    };
    let value = data.entry(*name).or_insert(Json::Null);
    if members.is_empty() {
        *value = SAMPLE.into();
        return;
    }
    if !value.is_object() {
        *value = json!({});
    }
    if let Json::Object(data) = value {
        set(data, members);
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_project_has_types_of_its_own() {
        let read = |path: &str| {
            let text = match path {
                "families.toml" => {
                    "[family.tea]\nprefix = \"tea\"\ntemplate = \"tea\"\nkey = [\"id\"]\nretry_limit = 3\npriority = 1\n"
                }
                "templates/tea/body.txt" => {
                    "{% for leaf in leaves %}{{ leaf }}{% endfor %}{{ pot.size }}{{ url|link }}
                    {% if kind == 'green' %}!{% endif %}{% if note is defined %}{{ note }}{% endif %}{{ secret.code }}"
                }
                "templates/layout.html" | "templates/layout.txt" => "{% block a %}{% endblock %}",
                _ => "Tea for {{ name }}",
            };
            Ok(text.as_bytes().to_vec())
        };
        let project = sealpost_templates::compile(&read).unwrap();
        assert_eq!(
            crate::render::template::types_of(&project.families, &project.templates).unwrap(),
            "  tea: {\n    key: { id: KeyPart };\n    data: { kind: 'green'; leaves: readonly unknown[]; name: Word; note?: Word; \
             pot: Record<string, unknown>; url: string };\n    secret: { code?: string };\n  };\n"
        );
    }
}
