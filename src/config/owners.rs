//! Whose keys a request is compared with. A deployment may give an app a name or the rule `mails=own`, or take either away, and
//! the app's earlier requests must still be recognised.

use serde::Serialize;

use super::{App, Config};

/// The names under which mails are recorded, divided into the caller's and the others.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Owners {
    /// See [`App::names`].
    own: Vec<String>,
    /// The same for all other apps.
    others: Vec<String>,
    #[serde(skip)]
    caller: Option<App>,
}

/// The names within which a request's keys are unique, now and under other settings.
#[derive(Clone, Debug)]
pub struct KeySpaces {
    /// The space in which a new mail gets its key.
    pub current: String,
    /// Where a new mail gets further keys, by which its app finds it under another name.
    pub stored: Vec<String>,
    /// Where the caller had its keys while it was kept apart. They are only looked for, and take precedence.
    pub sought: Vec<String>,
    /// Where it had its keys before it was kept apart. Other apps have theirs there too, so a mail counts only if it is the caller's.
    pub shared: Option<String>,
}

impl Owners {
    /// For the app that `config` is for, or for nobody.
    pub fn of_caller(config: &Config) -> Self {
        let Some(caller) = &config.caller else {
            return Self::default();
        };
        let others = config.producers.names().filter(|name| *name != caller.name);
        Self {
            own: caller.names(),
            others: others.flat_map(|name| config.producers.names_of(name)).collect(),
            caller: Some(caller.clone()),
        }
    }

    /// The spaces in which any app or page may have a key of this family.
    pub fn all_key_spaces(config: &Config, family: &str) -> Vec<String> {
        let names = config
            .producers
            .names()
            .flat_map(|name| config.producers.names_of(name));
        let own = names.map(|name| format!("{name}/{family}"));
        [family.to_owned()].into_iter().chain(own).collect()
    }

    /// The spaces of a family's keys, or of a programme's invitations. No app's name has a slash.
    pub fn key_spaces(&self, name: &str) -> KeySpaces {
        self.spaces(name, self.caller.as_ref().filter(|app| app.has_own_mails), Some(name))
    }

    /// The spaces of the keys of Resend's API. They always belong to their app, whatever the family.
    pub fn emails_key_spaces(&self) -> KeySpaces {
        self.spaces("", self.caller.as_ref(), None)
    }

    fn spaces(&self, name: &str, apart: Option<&App>, shared: Option<&str>) -> KeySpaces {
        let space = |owner: &String| format!("{owner}/{name}");
        match apart {
            Some(app) => KeySpaces {
                current: space(&app.name),
                stored: app.tokens.iter().map(space).collect(),
                sought: Vec::new(),
                shared: shared.map(str::to_owned),
            },
            None => KeySpaces {
                current: name.to_owned(),
                stored: Vec::new(),
                sought: self.own.iter().map(space).collect(),
                shared: None,
            },
        }
    }
}

impl KeySpaces {
    /// All spaces but the current one.
    pub fn former(&self) -> impl Iterator<Item = &str> {
        let own = self.stored.iter().chain(&self.sought);
        own.chain(&self.shared).map(String::as_str)
    }
}
