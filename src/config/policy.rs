//! The catalogue of this deployment's families and their template versions, with the JSON lists that SQL statements
//! take as parameters.
//!
//! A family's mode is *live* (mails are sent), *hold* (they wait) or *shadow* (they are only recorded, because another
//! system sends them).

use std::sync::OnceLock;

use serde_json::json;

use crate::config::SettingError;
use crate::config::timing::interval_ms;
use crate::mail::facts::WITH_UNSUBSCRIBE;
pub use crate::mail::family::FamilyVersion;
use crate::mail::family::{Family, HiddenFrom, Mode, families};
use crate::mail::time::Millis;
use crate::render::template;

/// The families that this deployment can send. They never change while a Worker runs, but during a rollout two
/// deployments with different families may run at once.
#[derive(Clone, Debug)]
pub struct Policy {
    /// Each family, paired with the version of its template.
    versions: Vec<FamilyVersion>,
    known_templates: String,
    is_held_by_family: String,
    urgent_names: String,
}

impl Policy {
    /// Returns the policy of the families that the Worker installed at start-up, or in native tests of those compiled
    /// in.
    pub fn installed() -> &'static Self {
        static INSTALLED: OnceLock<Policy> = OnceLock::new();
        INSTALLED.get_or_init(|| Self::of(Self::installed_families()))
    }

    /// Pairs each installed family with its template's version.
    pub fn installed_families() -> Vec<FamilyVersion> {
        families()
            .iter()
            .map(|family| FamilyVersion {
                family: *family,
                version: family.template.and_then(template::version_of),
            })
            .collect()
    }

    /// Builds the policy of a deployment that has exactly these families.
    pub fn of(versions: Vec<FamilyVersion>) -> Self {
        let mut known = Vec::new();
        let mut held = serde_json::Map::new();
        for entry in &versions {
            let Family {
                name, template, mode, ..
            } = entry.family;
            if entry.can_be_rendered() {
                known.push(json!({ "family": name, "template": template, "version": entry.version }));
            }
            // Shadow counts as held: another system sends such a family, so mails recorded while it was live must not
            // go out as well.
            held.insert(name.to_owned(), json!(u8::from(mode != Mode::Live)));
        }
        let urgent = versions.iter().filter(|entry| entry.family.urgent);
        Self {
            urgent_names: json!(Vec::from_iter(urgent.map(|entry| entry.family.name))).to_string(),
            known_templates: json!(known).to_string(),
            is_held_by_family: serde_json::Value::Object(held).to_string(),
            versions,
        }
    }

    /// Every family with its template.
    pub fn versions(&self) -> &[FamilyVersion] {
        &self.versions
    }

    /// The names of the urgent families, whose mails use a reserved share of the rate limit.
    pub fn urgent_families(&self) -> impl Iterator<Item = &'static str> {
        self.families().filter(|family| family.urgent).map(|family| family.name)
    }

    /// Those names as a JSON array, for statements.
    pub fn urgent_names(&self) -> &str {
        &self.urgent_names
    }

    /// Whether this deployment has an urgent family of this name.
    pub fn is_urgent(&self, name: &str) -> bool {
        self.family(name).is_some_and(|family| family.urgent)
    }

    /// Whether an unknown mail waits for a person's decision. `unresolved_mails.sql` has the same rule.
    pub fn needs_verdict(&self, family: &str, not_after: Option<Millis>, now: Millis) -> bool {
        !self.is_urgent(family) || not_after.is_none_or(|end| end > now)
    }

    /// Every family of this deployment.
    pub fn families(&self) -> impl Iterator<Item = &Family> {
        self.versions.iter().map(|entry| &entry.family)
    }

    /// The family of this name.
    pub fn family(&self, name: &str) -> Option<&Family> {
        self.families().find(|family| family.name == name)
    }

    /// Whether there is such a family, and it has an unsubscribe link.
    pub fn has_unsubscribe_link(&self, name: &str) -> bool {
        self.family(name).is_some_and(|family| family.unsubscribe)
    }

    /// The names that stand for mail with an unsubscribe link: [`WITH_UNSUBSCRIBE`], and each family that has one.
    pub fn with_unsubscribe(&self) -> Vec<&'static str> {
        let families = self.families().filter(|family| family.unsubscribe);
        Vec::from_iter(families.map(|family| family.name).chain([WITH_UNSUBSCRIBE]))
    }

    /// Fails if one of the `names` that a setting lists is not a family's.
    pub(super) fn check_family_names<'a>(
        &self,
        setting: &'static str,
        mut names: impl Iterator<Item = &'a String>,
    ) -> Result<(), SettingError> {
        if names.any(|name| self.family(name).is_none()) {
            return Err(SettingError::invalid(
                setting,
                "names a family that families.toml does not have",
            ));
        }
        Ok(())
    }

    /// From whom a mail's whole content is hidden: what it was `stored` with, or what its family says today, whichever
    /// hides more. An unknown family counts as sensitive, because it may have been so before it was removed.
    pub fn hidden_from(&self, family: &str, stored: Option<HiddenFrom>) -> Option<HiddenFrom> {
        let today = self
            .family(family)
            .map_or(Some(HiddenFrom::Everybody), Family::hidden_from);
        today.max(stored)
    }

    /// JSON array of the names of the families that are hidden from nobody.
    pub fn readable_families(&self) -> String {
        let readable = self.families().filter(|family| family.hidden_from().is_none());
        json!(Vec::from_iter(readable.map(|family| family.name))).to_string()
    }

    /// Whether any family needs unsubscribe links. Families in shadow mode are never sent, and do not count.
    pub fn has_unsubscribe_links(&self) -> bool {
        self.families()
            .any(|family| family.unsubscribe && family.mode != Mode::Shadow)
    }

    /// Whether any live family is urgent.
    pub fn has_urgent_mails(&self) -> bool {
        self.families().any(|family| family.urgent && family.mode == Mode::Live)
    }

    /// The version of this template.
    pub fn version_of(&self, template: &str) -> Option<&'static str> {
        self.versions
            .iter()
            .find(|entry| entry.family.template == Some(template))
            .and_then(|entry| entry.version)
    }

    /// JSON array of `{family, template, version}` for each family that this deployment can render.
    pub fn known_templates(&self) -> &str {
        &self.known_templates
    }

    /// JSON object that maps each family's name to 1 if its mode is hold or shadow, and to 0 if it is live.
    pub fn is_held_by_family(&self) -> &str {
        &self.is_held_by_family
    }

    /// The time between two mails of this family, in ms; 0 if it has no rate limit of its own.
    pub(crate) fn interval_ms(&self, family: &str) -> i64 {
        self.family(family)
            .map_or(0, |family| interval_ms(60_000, family.rate_per_minute))
    }
}
