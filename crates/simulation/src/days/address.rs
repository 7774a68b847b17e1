//! What can be wrong with a recipient's address, and how real mail servers word their refusals.

use super::day::MINUTE_MS;

/// For how long after its first attempt a mail is greylisted. It is postgrey's default.
pub const GREYLISTED_MS: i64 = 5 * MINUTE_MS;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Address {
    Good,
    /// It is so mistyped that every provider refuses it. An API accepts the ones below, and reports on them later.
    Invalid,
    /// Its mistyped domain does not exist.
    NoDomain,
    /// Its mistyped domain has name servers that do not respond.
    DeadDomain,
    NoUser,
    Full,
    /// Its mailbox is full, and the provider calls that bounce permanent.
    OverQuota,
    /// The provider reports a permanent bounce, and no reason.
    Unexplained,
    Greylisted,
    /// Its company's filter refuses the mail.
    Filtered,
    /// The mail arrives, and its reader reports it as spam.
    Complains,
}

/// The software of the team's mail server.
///
/// It judges every recipient during the dialogue. Most real ones do that only for the domain and for their own
/// mailboxes, and report the rest by mail, which Sealpost never sees. So these days are on the noisy side.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Server {
    /// With postgrey, and Dovecot's check of quotas.
    Postfix,
    /// Exim as cPanel sets it up.
    WebHost,
}

impl Server {
    /// Its reply to `RCPT TO` for an address that is not good.
    pub fn refusal(self, address: Address, to: &str) -> String {
        let postfix = |code: &str, why: &str| format!("{code} <{to}>: Recipient address rejected: {why}");
        let unroutable = |code: u16| {
            format!(
                "{code}-The mail server could not deliver mail to {to}.\r\n\
                 {code}-The account or domain may not exist, they may be blacklisted, or missing\r\n\
                 {code} the proper dns entries."
            )
        };
        let domain = to.rsplit('@').next().unwrap_or_default();
        match (self, address) {
            (_, Address::Good | Address::Invalid | Address::OverQuota | Address::Unexplained | Address::Complains) => {
                unreachable!("{address:?} has no words of its own")
            }
            (Self::Postfix, Address::NoDomain | Address::DeadDomain) => postfix("450 4.1.2", "Domain not found"),
            (Self::Postfix, Address::NoUser) => postfix("550 5.1.1", "User unknown in virtual mailbox table"),
            (Self::Postfix, Address::Full) => postfix("452 4.2.2", "Mailbox is full"),
            (Self::Postfix, Address::Greylisted) => postfix(
                "450 4.2.0",
                &format!("Greylisted, see http://postgrey.schweikert.ch/help/{domain}.html"),
            ),
            (Self::Postfix, Address::Filtered) => postfix("554 5.7.1", "Access denied"),
            (Self::WebHost, Address::Filtered) => "550 Administrative prohibition".to_owned(),
            (Self::WebHost, Address::NoDomain) => unroutable(550),
            (Self::WebHost, Address::DeadDomain) => unroutable(451),
            (Self::WebHost, Address::NoUser) => "550 No Such User Here".to_owned(),
            (Self::WebHost, Address::Full) => {
                "550 Mailbox is full / Blocks limit exceeded / Inode limit exceeded".to_owned()
            }
            (Self::WebHost, Address::Greylisted) => {
                "451 Temporarily unable to process your email. Please try again later.".to_owned()
            }
        }
    }

    /// The command at which it throttles a client, and its reply. Exim does so in place of its greeting.
    pub const fn throttling(self) -> (Stage, &'static str) {
        match self {
            Self::Postfix => (Stage::Sender, "450 4.7.1 Error: too much mail from 192.0.2.1"),
            Self::WebHost => (
                Stage::Greeting,
                "421 Too many concurrent SMTP connections; please try again later.",
            ),
        }
    }

    /// The same for a passing error of its own.
    pub const fn error(self) -> (Stage, &'static str) {
        match self {
            Self::Postfix => (Stage::Text, "451 4.3.0 Error: queue file write error"),
            Self::WebHost => (Stage::Recipient, "451 Temporary local problem - please try later"),
        }
    }
}

/// What a mail server replies to: the connection, `MAIL FROM`, `RCPT TO` or the final dot.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Stage {
    Greeting,
    Sender,
    Recipient,
    Text,
}
