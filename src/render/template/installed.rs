//! Holds the templates that the running program uses. A Worker installs them at start-up; native builds have them
//! built in.

use std::sync::OnceLock;

use serde_json::Value as Json;

use super::{Context, Intl, InvalidData, RenderError, Rendered, Templates};

/// The templates compiled into the native program. A Worker installs its own.
#[cfg(feature = "built-in-project")]
pub(super) const BUILT_IN: &str = include_str!(concat!(env!("OUT_DIR"), "/templates.json"));
#[cfg(not(feature = "built-in-project"))]
pub(super) const BUILT_IN: &str = "";

static TEMPLATES: OnceLock<Templates> = OnceLock::new();

/// Installs a project's templates. Call it before the first look-up.
///
/// # Errors
/// If the JSON is invalid, or templates are already installed.
pub fn install(text: &str, intl: &'static dyn Intl) -> Result<(), String> {
    TEMPLATES
        .set(Templates::parse(text, Some(intl))?)
        .map_err(|_| "the templates were read before".to_owned())
}

/// The installed or built-in templates.
pub fn templates() -> &'static Templates {
    TEMPLATES.get_or_init(|| Templates::of(serde_json::from_str(BUILT_IN).unwrap_or_default(), None))
}

/// The version of a template: 16 hex digits that change with any file that it uses.
pub fn version_of(template: &str) -> Option<&'static str> {
    templates().find(template).map(|template| template.version.as_str())
}

/// Whether any branch of a template prints this secret. Returns true for an unknown template, because another deployed
/// version may have it.
pub fn prints_secret(template: &str, name: &str) -> bool {
    let secrets = templates()
        .find(template)
        .and_then(|template| template.secrets.as_ref());
    secrets.is_none_or(|secrets| secrets.iter().any(|secret| secret == name))
}

/// Renders an installed template.
pub fn fill(template: &str, data: &Json, context: &Context<'_>) -> Result<Rendered, InvalidData> {
    templates().fill(template, data, context)
}

/// As [`fill`], with the data alone and only the error's code. Only tests use it.
pub fn render(template: &str, data: &Json) -> Result<Rendered, RenderError> {
    fill(template, data, &Context::default()).map_err(|invalid_data| invalid_data.error)
}
