//! Which missing mails a posted alarm tells the team of, judged by its code and its text alone.

use super::day::{Day, Family, MAILBOX_PROVIDER, Mistake, OWN_DOMAIN, Provider};
use super::growth::COUNTED_MAILS_MAX;
use super::project::{family_names, rules_of};

/// After these, a word such as `account` or `receipt` is plain English, and not a family's name.
const DETERMINERS: [&str; 9] = ["a", "an", "the", "this", "that", "each", "its", "their", "your"];
/// Only after these is `resend` or `cloudflare` a provider's name.
const BEFORE_PROVIDER: [&str; 3] = ["through", "provider", "fallback"];
/// These may stand within a list of providers.
const AMONG_PROVIDERS: [&str; 3] = ["amazon", "and", "or"];

/// The code under which a post says how many of the latest mails have not arrived.
const NOT_ARRIVING: &str = "not_arriving";

/// Where a recipient has their mailbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Place {
    LargeProvider,
    OwnDomain,
    OtherDomain,
}

/// How large a post says that its trouble is.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Size {
    Unstated,
    Mails(usize),
    /// So many of the latest mails have not arrived, whatever became of each, or so many in all.
    Share(usize),
}

impl Size {
    pub const fn is_share(self) -> bool {
        matches!(self, Self::Share(_))
    }
}

/// An entry of a post's `alarms`.
#[derive(Clone, Debug)]
pub struct Alarm {
    pub at: i64,
    pub code: String,
    /// It tells of the mails of each.
    subjects: Vec<Subject>,
    /// The first that it gives.
    pub size: Size,
    /// The words of its list of subjects and causes.
    pub listed: Vec<String>,
}

/// What one paragraph of a post is about, or one of its sentences that begin with a share.
#[derive(Clone, Debug)]
struct Subject {
    /// Those that it names. Without any, it is about all.
    families: Vec<&'static str>,
    providers: Vec<Provider>,
    /// If it names one, it is about no other recipients.
    place: Option<Place>,
    size: Size,
}

/// A mail that no provider has got, or that has not arrived.
pub struct Missing {
    family: &'static str,
    /// Its own, and the fallback if that was tried.
    providers: Vec<Provider>,
    fate: Fate,
    has_bad_sender: bool,
    place: Place,
}

/// How a mail's absence ends.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Fate {
    /// It leaves in the end, or still waits.
    Waits,
    Expires,
    Fails,
    DeadLetter,
    Unknown,
    /// The app's request was refused.
    Unrecorded,
    /// Its address is on Sealpost's suppression list.
    Blocked,
    /// The provider has accepted it, as it has the ones below.
    Bounces,
    PutOff,
    NoResult,
    Dropped,
    /// Its address is on the provider's own list.
    Listed,
}

impl Missing {
    /// A mail of this day that has ended in this state, and was tried at these providers.
    pub fn new(day: &Day, number: usize, state: &str, tried: impl IntoIterator<Item = Provider>) -> Self {
        let mail = day.mails[number];
        let mistake = day.mistake_at(mail.asked_at).filter(|_| mail.family == Family::Invoice);
        Self {
            family: rules_of(day, mail.family).name,
            providers: Vec::from_iter(tried.into_iter().chain([day.provider])),
            fate: match state {
                _ if mistake == Some(Mistake::MissingFamily) => Fate::Unrecorded,
                "expired" => Fate::Expires,
                "failed" => Fate::Fails,
                "dead_letter" => Fate::DeadLetter,
                "unknown" => Fate::Unknown,
                "suppressed" => Fate::Blocked,
                _ => Fate::Waits,
            },
            has_bad_sender: mistake == Some(Mistake::UnverifiedSender),
            place: match day.domain_of(number).as_str() {
                MAILBOX_PROVIDER => Place::LargeProvider,
                OWN_DOMAIN => Place::OwnDomain,
                _ => Place::OtherDomain,
            },
        }
    }

    /// A mail of this day that its provider has accepted.
    pub fn accepted(day: &Day, number: usize, fate: Fate) -> Self {
        Self {
            fate,
            ..Self::new(day, number, "sent", [])
        }
    }

    /// Whether an alarm with this code speaks of such a mail. Any other code, such as `provider_down` or
    /// `bounces_high`, tells of no missing mail.
    fn is_meant_by(&self, code: &str) -> bool {
        match code {
            _ if self.fate == Fate::Bounces => code == "mails_bounced",
            _ if self.fate == Fate::PutOff => code == "mails_deferred",
            _ if self.fate == Fate::NoResult => code == "results_missing",
            _ if self.fate == Fate::Dropped => code == "mails_dropped",
            // Only a share tells of these.
            _ if matches!(self.fate, Fate::Blocked | Fate::Listed) => false,
            "sending_paused" | "provider_fails" | "mails_failing" => self.fate != Fate::Unrecorded,
            "rows_late" | "queue_refuses" | "queue_stuck" => !matches!(self.fate, Fate::Fails | Fate::Unrecorded),
            "sender_refused" => self.has_bad_sender,
            "mails_expired" => self.fate == Fate::Expires,
            "dead_letters" => self.fate == Fate::DeadLetter,
            "outcomes_unknown" => self.fate == Fate::Unknown,
            "requests_refused" => self.fate == Fate::Unrecorded,
            _ => false,
        }
    }
}

fn words_of(text: &str) -> Vec<&str> {
    let words = text.split_whitespace();
    Vec::from_iter(words.map(|word| word.trim_matches(['.', ',', ':', ';', '(', ')', '`', '"'])))
}

/// The words of a text's list of subjects and causes.
fn listed_in<'a>(words: &[&'a str]) -> Vec<&'a str> {
    let listed = words.iter().skip_while(|word| **word != "concerns");
    Vec::from_iter(listed.take_while(|word| **word != "alarm").copied())
}

impl Subject {
    fn read(text: &str) -> Self {
        let words = words_of(text);
        let concerned = listed_in(&words);
        let is_named = |name: &&str| {
            // Every post counts emails, so the built-in family of that name is meant only in the list, or as a family.
            if *name == "emails" {
                return concerned.contains(name) || words.windows(2).any(|pair| pair == ["family", "emails"]);
            }
            let is_plain_english = |before: &str| DETERMINERS.contains(&before) || before.ends_with("'s");
            let mut pairs = [""].iter().chain(&words).zip(&words);
            pairs.any(|(before, word)| word == name && (name.contains('_') || !is_plain_english(before)))
        };
        let is_about_all = words.windows(2).any(|pair| pair == ["all", "email"]);
        Self {
            families: Vec::from_iter(family_names().filter(|name| !is_about_all && is_named(name))),
            providers: providers_in(&words),
            place: place_in(&words),
            size: size_in(&words),
        }
    }

    fn is_share(&self) -> bool {
        self.size.is_share()
    }

    fn covers(&self, mail: &Missing) -> bool {
        self.place.is_none_or(|place| place == mail.place)
            && (self.families.is_empty() || self.families.contains(&mail.family))
            && (self.providers.is_empty() || self.providers.iter().any(|named| mail.providers.contains(named)))
    }
}

impl Alarm {
    pub fn read(at: i64, code: &str, text: &str) -> Self {
        let text = text.to_lowercase();
        let subjects = text.split("\n\n").flat_map(|paragraph| {
            let shares = Vec::from_iter(paragraph.split(". ").map(Subject::read).filter(Subject::is_share));
            // Each subject of a share is listed, also where it has no sentence.
            let listed = paragraph.split_once("this concerns:").into_iter();
            let listed = listed.flat_map(|(_, list)| list.split("), "));
            let mut subjects = match shares.first() {
                Some(first) => {
                    let listed = listed.map(|name| Subject {
                        size: first.size,
                        ..Subject::read(&format!("concerns {name}"))
                    });
                    Vec::from_iter(shares.iter().cloned().chain(listed))
                }
                None => vec![Subject::read(paragraph)],
            };
            let in_all = paragraph
                .split_once("in all,")
                .map(|(_, rest)| size_in(&words_of(rest)));
            for subject in &mut subjects {
                if let (Size::Share(count), Some(Size::Mails(in_all))) = (&mut subject.size, in_all) {
                    *count = in_all;
                }
            }
            subjects
        });
        let words = words_of(&text);
        Self {
            at,
            code: code.to_owned(),
            subjects: subjects.collect(),
            size: size_in(&words),
            listed: Vec::from_iter(listed_in(&words).into_iter().map(str::to_owned)),
        }
    }

    /// Whether it tells of this mail. A share of the latest mails has all fates in it.
    pub fn concerns(&self, mail: &Missing) -> bool {
        self.sizes_about(mail).next().is_some()
    }

    /// The size that each subject gives, of those that count this mail.
    pub fn sizes_about(&self, mail: &Missing) -> impl Iterator<Item = Size> {
        let (is_meant, is_result) = (mail.is_meant_by(&self.code), self.code == NOT_ARRIVING);
        let subjects = self.subjects.iter();
        subjects
            .filter(move |subject| (is_meant || (is_result && subject.is_share())) && subject.covers(mail))
            .map(|subject| subject.size)
    }
}

fn place_in(words: &[&str]) -> Option<Place> {
    let says = |phrase: &[&str]| words.windows(phrase.len()).any(|some| some == phrase);
    let places = [
        (says(&["gmail"]), Place::LargeProvider),
        (says(&["to", OWN_DOMAIN]), Place::OwnDomain),
        (says(&["to", "one", "domain"]), Place::OtherDomain),
    ];
    let mut named = places
        .into_iter()
        .filter_map(|(is_named, place)| is_named.then_some(place));
    named.next().filter(|_| named.next().is_none())
}

fn size_in(words: &[&str]) -> Size {
    let size = (0..words.len()).find_map(|at| {
        let count = words[at].replace(',', "").parse().ok()?;
        match words[at + 1..] {
            ["of", "the", "last", ..] => Some(Size::Share(count)),
            // A post that says "at least" has stopped counting.
            ["emails", ..] if words[..at].ends_with(&["least"]) => Some(Size::Mails(count.max(COUNTED_MAILS_MAX))),
            ["email" | "emails", ..] => Some(Size::Mails(count)),
            _ => None,
        }
    });
    size.unwrap_or(Size::Unstated)
}

fn providers_in(words: &[&str]) -> Vec<Provider> {
    let (mut named, mut is_in_list) = (Vec::new(), false);
    for word in words {
        match Provider::ALL.into_iter().find(|provider| provider.name() == *word) {
            Some(provider) => named.extend(is_in_list.then_some(provider)),
            None => is_in_list = BEFORE_PROVIDER.contains(word) || (is_in_list && AMONG_PROVIDERS.contains(word)),
        }
    }
    named
}
