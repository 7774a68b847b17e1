//! Whose keys a request is compared with. A deployment may give an app a name or the rule `mails=own`, or take either away, and
//! the app's earlier requests must still be recognised.

use serde::Serialize;

use super::Config;

/// The names under which mails are recorded, divided into the caller's and the others.
#[derive(Clone, Debug, Default, Serialize)]
pub struct Owners {
    /// See [`App::names`](super::App::names).
    own: Vec<String>,
    /// The same for all other apps.
    others: Vec<String>,
    /// Whether the caller's keys are its own.
    #[serde(skip)]
    is_apart: bool,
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
            own: caller.names.clone(),
            others: others.flat_map(|name| config.producers.names_of(name)).collect(),
            is_apart: caller.has_own_mails,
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
        self.spaces(name, self.is_apart, Some(name))
    }

    /// The spaces of the keys of Resend's API. They always belong to their app, whatever the family.
    pub fn emails_key_spaces(&self) -> KeySpaces {
        self.spaces("", true, None)
    }

    fn spaces(&self, name: &str, is_apart: bool, shared: Option<&str>) -> KeySpaces {
        let mut own = self.own.iter().map(|app| format!("{app}/{name}"));
        match is_apart.then(|| own.next()).flatten() {
            Some(current) => KeySpaces {
                current,
                stored: own.collect(),
                sought: Vec::new(),
                shared: shared.map(str::to_owned),
            },
            None => KeySpaces {
                current: name.to_owned(),
                stored: Vec::new(),
                sought: own.collect(),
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
