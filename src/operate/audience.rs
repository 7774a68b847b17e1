//! Who gets an operator's copy of a mail, and for which of that mail's recipients it stands.

use super::sendable::{Obstacle, has_secrets};
use crate::config::Config;
use crate::db::operate::message::{CopyRow, Original};
use crate::db::operate::send_again::NOBODY;
use crate::mail::codes::RefusalCode;
use crate::mail::message::address::{self, Address};
use crate::mail::message::content::MailContent;
use crate::mail::owed::Skip;
use crate::mail::proof::keys::recipient_hash;
use crate::mail::recipient_results::RecipientResults;

const MAY_HAVE_FIRST: &str = "The first email may still reach somebody who gets this one, so it can be a second one.";
const HAS_SECRET: Obstacle = (
    RefusalCode::SecretForOtherRecipient,
    "This email has a one-time code or link, or is hidden from operators, so it goes to no other address. The app has to send a new one.",
);
const NO_RECIPIENT: Obstacle = (
    RefusalCode::OperationInvalid,
    "Send as recipientHash the hash of one of this email's recipients, and leave out to and whose.",
);
const WHOSE_ADDRESS: Obstacle = (
    RefusalCode::WhoseRequired,
    "Say whose the new address is. Send as whose that recipient's address or number, such as 1 for the first. For any other address, such as your own, send nobody: everybody is then still owed the email.",
);

/// What an operator has said about the copy's recipient.
pub(super) struct Chosen {
    pub(super) to: Option<Address>,
    pub(super) recipient_hash: Option<String>,
    pub(super) whose: Option<String>,
}

pub(super) enum Audience {
    AllRecipients,
    OnePerson {
        hash: String,
        /// `None` if the operator gave only its hash.
        address: Option<Address>,
        /// One of the original's recipients, or [`NOBODY`]. `None` if the operator has not said whose a new address is.
        stands_for: Option<String>,
    },
}

impl Audience {
    pub(super) fn of(chosen: Chosen, first: &RecipientResults, config: &Config) -> Result<Self, Obstacle> {
        let hash_of = |address: &Address| recipient_hash(&config.recipient_secret, address);
        let known = |hash: String| first.recipients.iter().any(|one| one.hash == hash).then_some(hash);
        let hash = match (&chosen.to, chosen.recipient_hash, &chosen.whose) {
            (None, None, None) => return Ok(Self::AllRecipients),
            (Some(address), None, _) => hash_of(address),
            (None, Some(hash), None) => hash.to_ascii_lowercase(),
            _ => return Err(NO_RECIPIENT),
        };
        let named = |whose: &str| match (whose.parse::<usize>(), address::parse(whose)) {
            _ if whose.eq_ignore_ascii_case("nobody") => Some(NOBODY.to_owned()),
            (Ok(number), _) => Some(first.recipients.get(number.checked_sub(1)?)?.hash.clone()),
            (_, Ok(address)) => known(hash_of(&address)),
            _ => known(whose.to_ascii_lowercase()),
        };
        let whose = chosen.whose.map(|whose| named(whose.trim()).ok_or(WHOSE_ADDRESS));
        // A recipient's own address is theirs, whatever is said.
        let stands_for = known(hash.clone()).or(whose.transpose()?);
        Ok(Self::OnePerson {
            hash,
            address: chosen.to,
            stands_for,
        })
    }

    /// The copies that reach exactly these recipients of a mail: one if they are all, and otherwise one for each.
    pub(super) fn of_all(hashes: &[String], first: &RecipientResults) -> Vec<Self> {
        if first
            .recipients
            .iter()
            .all(|one| one.is_erased || hashes.contains(&one.hash))
        {
            return vec![Self::AllRecipients];
        }
        Vec::from_iter(hashes.iter().map(|hash| Self::OnePerson {
            hash: hash.clone(),
            address: None,
            stands_for: Some(hash.clone()),
        }))
    }

    /// The hash of the recipient for whom the copy stands, [`NOBODY`], or `None` for all.
    pub(super) fn stands_for(&self) -> Option<&str> {
        match self {
            Self::AllRecipients => None,
            Self::OnePerson { stands_for, .. } => stands_for.as_deref(),
        }
    }

    /// Tells the copies apart that one request makes of this mail.
    pub(super) fn subject(&self, mail: &Original) -> String {
        [&mail.stored.id, self.stands_for().unwrap_or_default()].concat()
    }

    /// Whether an earlier copy went to exactly these people. If not, the operator has reused an `orderId` for somebody
    /// else, and a response of "duplicate" would hide that this person gets no mail.
    pub(super) fn got(&self, copy: &CopyRow, original: &Original) -> bool {
        let copy_has_several = copy.further_recipients.unwrap_or(0) > 0;
        match self {
            Self::OnePerson { hash, .. } => copy.recipient_hash == *hash && !copy_has_several,
            // `further_recipients` is `None` if the original has a single recipient.
            Self::AllRecipients => {
                copy.recipient_hash == original.recipient_hash && copy_has_several == copy.further_recipients.is_some()
            }
        }
    }

    /// Addresses the content to these people. Returns whether that is an address which it did not have.
    pub(super) fn readdress(
        &self,
        content: &mut MailContent,
        mail: &Original,
        config: &Config,
    ) -> Result<bool, Obstacle> {
        let Self::OnePerson {
            hash,
            address,
            stands_for,
        } = self
        else {
            return Ok(false);
        };
        let stored = |wanted: &str| {
            let mut addresses = content.recipients.iter().map(|(_, address)| address);
            addresses
                .find(|address| recipient_hash(&config.recipient_secret, address) == wanted)
                .cloned()
        };
        let (stored_address, person) = (stored(hash), stands_for.as_deref().and_then(stored));
        let is_new = stored_address.is_none();
        let address = match address {
            // A mail with secrets, such as a login code, goes only to the address as it is stored, because another
            // spelling with the same hash could be another mailbox.
            Some(_) if has_secrets(config, mail, content) => stored_address.ok_or(HAS_SECRET)?,
            Some(_) if stands_for.is_none() => return Err(WHOSE_ADDRESS),
            Some(given) => Address {
                name: given.name.clone().or_else(|| person?.name),
                ..given.clone()
            },
            None => stored_address.ok_or(NO_RECIPIENT)?,
        };
        content.recipients = address.into();
        Ok(is_new)
    }

    /// Why one of those for whom the copy stands is no longer owed the mail, and the warning for the operator.
    pub(super) fn objection(
        &self,
        first: &RecipientResults,
        is_left_out: impl Fn(&str) -> bool,
    ) -> (Option<Skip>, Option<&'static str>) {
        let people = first.recipients.iter().zip(&first.not_owed).filter(|(one, _)| {
            self.stands_for()
                .map_or_else(|| !one.is_erased && !is_left_out(&one.hash), |hash| hash == one.hash)
        });
        let people = Vec::from_iter(people);
        // The codes sort by their weight, as in `why_not_owed.sql`.
        let not_owed = people.iter().map(|(_, why)| why).max().and_then(|why| Skip::of(why));
        let may_arrive = people.iter().any(|(one, _)| matches!(one.state(), "sent" | "delayed"));
        (
            not_owed,
            not_owed
                .and_then(Skip::warning)
                .or(may_arrive.then_some(MAY_HAVE_FIRST)),
        )
    }
}
