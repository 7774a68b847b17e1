//! What the catalogue says about a trouble.

use super::Trouble;
use crate::mail::string_enum::string_enum;

/// Whether a trouble makes `/health` return 503.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Health {
    /// It does.
    Fails,
    /// Only with a stall, and for at most a day after its last refusal, so that a monitor can report the next fault.
    FailsForADay,
    /// It does not.
    Passes,
}

/// When a trouble is posted as an alarm.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Post {
    /// With the first tick that finds it.
    AtOnce,
    /// It often passes before then.
    AfterTenMinutes,
    /// No tick could post it, another trouble does, or whoever has caused it knows of it.
    Never,
}

/// What a trouble's figure measures. Posted troubles with one code have one unit, or none.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Unit {
    /// Nothing: the figure is 1, or 0 if its code has another unit.
    None,
    /// Things with this name, whose plural ends in s.
    Count(&'static str),
    /// Mails that are a share of the sent ones.
    Rate,
    /// A delay in ms.
    Time,
    /// A size.
    Megabytes,
}

impl Unit {
    /// The figure of two findings together.
    pub(super) fn add(self, one: i64, other: i64) -> i64 {
        match self {
            Self::None | Self::Time => one.max(other),
            Self::Count(_) | Self::Rate | Self::Megabytes => one.saturating_add(other),
        }
    }
}

string_enum! {
    /// A finding's rank within an incident. From `Queue` on, it is a stop. From `Symptom` on, the post of its end counts
    /// the mails.
    #[derive(PartialOrd, Ord)]
    pub enum Level {
        /// It is no part of another trouble, and stands for none.
        Apart = "apart",
        /// An app's sweep is overdue. Its alarm stores it like a stop, and it stands only for that app's late rows.
        Sweep = "sweep",
        /// Many of the latest mails are missing. Its alarm stores it like a stop, but it stands for no other trouble.
        Result = "result",
        /// What is left of a stall or a partial pause. It keeps its alarm standing, and raises none.
        Remainder = "remainder",
        /// Mails are late or lost.
        Symptom = "symptom",
        /// The queue fails.
        Queue = "queue",
        /// A stall, or a partial pause.
        Stall = "stall",
        /// A full pause.
        Pause = "pause",
    }
}

/// An entry of the catalogue. The first five fields are required.
#[derive(Clone, Copy, Debug)]
pub struct Entry {
    /// Its heading.
    pub title: &'static str,
    /// Whether it fails `/health`.
    pub health: Health,
    /// When it is posted.
    pub post: Post,
    /// What its figure measures.
    pub unit: Unit,
    /// What to do: for a posted trouble, one thing. Commands stand in backticks, and none may send a mail again.
    pub advice: &'static str,
    /// How its post begins, with `{}` for the number of mails and `{%}` for their rate. Without it, the post begins
    /// with the title and the size.
    pub news: &'static str,
    /// The dashboard's page with its details.
    pub page: &'static str,
    /// The page and the label of another button.
    pub action: Option<(&'static str, &'static str)>,
    /// The level of its findings.
    pub level: Level,
    /// Whether it is a stall or a past loss, which an operator can end.
    pub may_dismiss: bool,
    /// The categories of `causes.sql` whose mails show it in more detail, and stand in its place on the overview.
    pub groups: &'static [&'static str],
}

impl Entry {
    pub(super) const DEFAULT: Self = Self {
        title: "",
        health: Health::Passes,
        post: Post::Never,
        unit: Unit::None,
        advice: "",
        news: "",
        page: "",
        action: None,
        level: Level::Apart,
        may_dismiss: false,
        groups: &[],
    };
}

/// Declares [`Trouble`] together with its entries, so that no variant can lack one.
macro_rules! troubles {
    ($(#[doc = $text:literal] $($variant:ident = $code:literal),+ {
        title: $title:expr, health: $health:expr, post: $post:expr, unit: $unit:expr, advice: $advice:expr,
        $($field:ident: $value:expr,)*
    })+) => {
        $crate::mail::codes::codes! {
            /// Something that needs a person.
            #[derive(PartialOrd, Ord)]
            pub enum Trouble { $(#[doc = $text] $($variant = $code),+;)+ }
        }

        impl Trouble {
            /// Returns its entry in the catalogue.
            pub const fn entry(self) -> &'static Entry {
                match self {
                    $($(Self::$variant)|+ => &Entry {
                        title: $title, health: $health, post: $post, unit: $unit, advice: $advice,
                        $($field: $value,)*
                        ..Entry::DEFAULT
                    },)+
                }
            }
        }
    };
}
pub(super) use troubles;

impl Trouble {
    /// Whether it can raise an alarm.
    pub fn is_posted(self) -> bool {
        self.entry().post != Post::Never
    }

    /// Whether email arrives in spite of it, by its place in the catalogue.
    pub fn is_warning(self) -> bool {
        self >= Self::ProviderDown
    }

    /// Whether it is about mails that have not arrived, although most were accepted.
    pub fn is_about_arrival(self) -> bool {
        (Self::MailsDropped..=Self::NotArriving).contains(&self)
    }

    /// Whether the end of its alarm counts the recorded mails that were late or lost meanwhile.
    pub fn counts_delayed_mails(self) -> bool {
        self.entry().level > Level::Result && self != Self::RequestsRefused
    }

    /// The trouble that stands for the alarm with this code: the gravest that is posted under it.
    pub fn of_alarm(code: &str) -> Option<Self> {
        Self::ALL
            .into_iter()
            .find(|trouble| *trouble == code && trouble.is_posted())
    }
}
