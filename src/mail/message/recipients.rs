//! Validates a mail's `to`, `cc` and `bcc`. Before sending, it also removes recipients who are *suppressed* (blocked,
//! for example after a bounce), or who are not on a test environment's allow list.

use super::address::{self, ADDRESS_EXPECTED, Address};
use super::fields::request;
use crate::mail::codes::FieldCode;
use crate::mail::problem::{Fault, Problems};

/// The maximum number of recipients in `to`, `cc` and `bcc` together, which matches the providers' limit.
pub const RECIPIENTS_MAX: usize = 50;

/// How many recipients a mail may have, and the error for more.
#[derive(Clone, Copy)]
pub(crate) struct Limit(usize, Fault);

/// The usual limit.
pub(crate) const MANY: Limit = Limit(RECIPIENTS_MAX, TOO_MANY);
/// The limit for a mail with an unsubscribe link.
pub(crate) const ONE: Limit = Limit(1, ONE_FOR_A_LINK);

const TOO_MANY: Fault = Fault::new(
    FieldCode::RecipientsTooMany,
    "Send at most 50 recipients in to, cc and bcc together.",
);
const ONE_FOR_A_LINK: Fault = Fault::new(
    FieldCode::AddressSeveral,
    "Send one email to each recipient: this family has an unsubscribe link, which belongs to one person.",
);

/// The field in which a recipient is named.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Role {
    /// `to`
    To,
    /// `cc`
    Cc,
    /// `bcc`: no other recipient may see it.
    Bcc,
}

/// The recipients of a mail, with at least one in `to`. A recipient's *position* is its index in `to`, `cc` and `bcc`
/// concatenated.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Recipients {
    first: Address,
    others: Vec<(Role, Address)>,
}

impl From<Address> for Recipients {
    fn from(first: Address) -> Self {
        Self {
            first,
            others: Vec::new(),
        }
    }
}

impl Recipients {
    /// `None` if `to` is empty.
    pub fn new(to: Vec<Address>, cc: Vec<Address>, bcc: Vec<Address>) -> Option<Self> {
        let lists = [(Role::To, to), (Role::Cc, cc), (Role::Bcc, bcc)].into_iter();
        Self::in_order(lists.flat_map(|(role, list)| list.into_iter().map(move |address| (role, address))))
    }

    /// Takes recipients that are ordered by role, so `to` is empty unless the first belongs to it.
    fn in_order(mut all: impl Iterator<Item = (Role, Address)>) -> Option<Self> {
        let (_, first) = all.next().filter(|(role, _)| *role == Role::To)?;
        Some(Self {
            first,
            others: all.collect(),
        })
    }

    /// The first one in `to`.
    pub const fn first(&self) -> &Address {
        &self.first
    }

    /// Whether there is more than one.
    pub const fn are_several(&self) -> bool {
        !self.others.is_empty()
    }

    /// All of them, by position.
    pub fn iter(&self) -> impl Iterator<Item = (Role, &Address)> {
        let others = self.others.iter().map(|(role, address)| (*role, address));
        core::iter::once((Role::To, &self.first)).chain(others)
    }

    /// Returns the recipients in one of the three fields.
    pub fn of(&self, role: Role) -> impl Iterator<Item = &Address> {
        self.iter()
            .filter(move |(its_role, _)| *its_role == role)
            .map(|(_, address)| address)
    }

    /// Drops the places of those whom an erasure has taken out, which changes the positions.
    pub fn drop_erased(&mut self) {
        self.others.retain(|(_, address)| !address.is_erased());
    }

    /// Returns the recipients who get the mail, and the positions of the omitted ones; `None` if nobody is left in
    /// `to`.
    ///
    /// Each recipient is one of these cases:
    ///
    /// - Its position is in `suppressed`, or it is erased: it is omitted.
    /// - The allow list rejects it: it is omitted. If the list has a redirect address, such as a tester's inbox, that
    ///   address takes its place. The position still counts as omitted, because this person gets nothing.
    /// - Otherwise it gets the mail.
    pub fn select(&self, suppressed: &[usize], allowed: Option<&AllowList>) -> Option<(Self, Vec<usize>)> {
        let (mut selected, mut left_out) = (Vec::<(Role, Address)>::new(), Vec::new());
        let redirect_to = allowed.and_then(|allowed| allowed.redirect_to.as_ref());
        for (position, (role, mut address)) in self.iter().enumerate() {
            if suppressed.contains(&position) || address.is_erased() {
                left_out.push(position);
                continue;
            }
            if allowed.is_some_and(|allowed| !allowed.admits(&address.email)) {
                left_out.push(position);
                let Some(replacement) = redirect_to else { continue };
                address = replacement;
            }
            let is_same = |other: &Address| other.email.eq_ignore_ascii_case(&address.email);
            // The redirect address may replace several recipients, or be one itself, but is listed only once.
            let repeats_redirect = redirect_to.is_some_and(is_same) && selected.iter().any(|(_, other)| is_same(other));
            if !repeats_redirect {
                selected.push((role, address.clone()));
            }
        }
        Some((Self::in_order(selected.into_iter())?, left_out))
    }
}

/// `ALLOWED_RECIPIENTS` and `REDIRECT_TO`: the only people whom this environment may mail.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AllowList {
    /// The addresses that are allowed.
    pub addresses: Vec<Address>,
    /// The domains that are allowed, in lower-case ASCII. Their subdomains are not.
    pub domains: Vec<String>,
    /// The address that receives mail in place of recipients who are not allowed.
    pub redirect_to: Option<Address>,
}

impl AllowList {
    /// Whether this address, without a name, may be mailed.
    pub fn admits(&self, email: &str) -> bool {
        let domain = email.rsplit('@').next().unwrap_or_default();
        let mut addresses = self.addresses.iter().chain(&self.redirect_to);
        addresses.any(|allowed| allowed.email.eq_ignore_ascii_case(email))
            || self.domains.iter().any(|allowed| allowed.eq_ignore_ascii_case(domain))
    }

    /// Whether a header is safe to send: it cannot add a recipient, or its value is a single allowed address.
    pub fn admits_header(&self, name: &str, value: &str) -> bool {
        !super::headers::may_name_recipients(name, value)
            || address::from_parts(value, None).is_ok_and(|address| self.admits(&address.email))
    }
}

// Declares the OpenAPI schema, and a struct of unvalidated fields. Each is one address or a list.
request! {
    struct RecipientsRequest<'a> {
        to: address::Addresses<RECIPIENTS_MAX>,
        cc: Option<address::Addresses<RECIPIENTS_MAX>>,
        bcc: Option<address::Addresses<RECIPIENTS_MAX>>,
    }
}

impl RecipientsRequest<'_> {
    /// Validates the three fields, which share one limit, and adds any errors to `problems`.
    pub(crate) fn check(&self, Limit(mut capacity, fault): Limit, problems: &mut Problems) -> Option<Recipients> {
        self.to.required(problems, |value| {
            let names_somebody = !value.is_null() && value.as_array().is_none_or(|list| !list.is_empty());
            names_somebody.then_some(()).ok_or(ADDRESS_EXPECTED)
        });
        let [to, cc, bcc] = [&self.to, &self.cc, &self.bcc].map(|member| {
            let list = member.addresses(capacity, fault, problems);
            // `addresses` applies the limit only to a list, so a single address can still exceed it.
            if list.len() > capacity {
                problems.refuse(&member.path, fault);
            }
            capacity = capacity.saturating_sub(list.len());
            list
        });
        Recipients::new(to, cc, bcc)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::mail::message::address::parse;

    /// Recipients as `to / cc / bcc`.
    fn recipients(text: &str) -> Recipients {
        let mut lists = text
            .split('/')
            .map(|list| list.split_whitespace().map(|one| parse(one).unwrap()).collect());
        let mut next = || lists.next().unwrap_or_default();
        Recipients::new(next(), next(), next()).unwrap()
    }

    fn staging(redirect_to: Option<&str>) -> AllowList {
        AllowList {
            addresses: vec![parse("Tester@out.example").unwrap()],
            domains: vec!["team.example".to_owned()],
            redirect_to: redirect_to.map(|address| parse(address).unwrap()),
        }
    }

    #[test]
    fn suppressed_recipients_are_omitted_and_one_must_remain_in_to() {
        let all = recipients("a@x.example b@x.example / c@x.example / d@x.example");
        // The numbers are positions (a is 0, d is 3): the suppressed ones in the argument, the omitted ones in the
        // result.
        assert_eq!(all.select(&[], None), Some((all.clone(), vec![])));
        assert_eq!(
            all.select(&[0, 2], None),
            Some((recipients("b@x.example // d@x.example"), vec![0, 2]))
        );
        assert_eq!(all.select(&[0, 1], None), None);
    }

    #[test]
    fn only_listed_addresses_and_domains_are_allowed() {
        let list = staging(None);
        for email in ["tester@out.example", "a@team.example", "A@TEAM.example"] {
            assert!(list.admits(email), "{email}");
        }
        for email in [
            "tester+1@out.example",
            "a@sub.team.example",
            "a@myteam.example",
            "a@team.example.net",
            "",
        ] {
            assert!(!list.admits(email), "{email}");
        }
    }

    #[test]
    fn disallowed_recipients_are_redirected_once_or_omitted() {
        let select = |text, redirect_to| recipients(text).select(&[], Some(&staging(redirect_to)));
        let all = "a@x.example b@x.example / c@team.example / d@x.example";
        assert_eq!(select(all, None), None);
        assert_eq!(
            select(all, Some("r@r.example")),
            Some((recipients("r@r.example / c@team.example"), vec![0, 1, 3]))
        );
        let with_bcc = "a@team.example // d@x.example";
        assert_eq!(select(with_bcc, None), Some((recipients("a@team.example"), vec![1])));
        assert_eq!(
            select(with_bcc, Some("r@r.example")),
            Some((recipients("a@team.example // r@r.example"), vec![1]))
        );
        let twice = "a@x.example / r@r.example";
        assert_eq!(
            select(twice, Some("r@r.example")),
            Some((recipients("r@r.example"), vec![0]))
        );
    }
}
