//! Parses the setting `SMTP_URL` into a host, port, TLS mode and login. Only a server on this machine may be used
//! without TLS.

use percent_encoding::percent_decode_str;
use url::Url;

use crate::ports::socket::Security;

const FORM: &str = "must be smtps://user:password@host:465, or smtp://user:password@host:587 for STARTTLS, with special characters in user and password written as %40 and the like";

/// A mail server and the login there. It has no `Debug`, because of the password.
#[derive(Clone, PartialEq, Eq)]
pub struct Server {
    pub(super) host: String,
    pub(super) port: u16,
    pub(super) security: Security,
    /// User and password.
    pub(super) login: Option<(String, String)>,
}

impl Server {
    /// Reads the setting. The error is the rule that it breaks.
    pub(super) fn parse(text: &str) -> Result<Self, &'static str> {
        let url = Url::parse(text).map_err(|_| FORM)?;
        let host = url.host_str().ok_or(FORM)?.to_ascii_lowercase();
        let is_local = ["127.0.0.1", "localhost", "[::1]"].contains(&host.as_str());
        let (security, port) = match (url.scheme(), url.query()) {
            ("smtps", None) => (Security::Tls, 465),
            ("smtp", None) if is_local => (Security::Plain, 587),
            ("smtp", None | Some("starttls")) => (Security::StartTls, 587),
            _ => return Err(FORM),
        };
        // An unescaped `/` or `#` in the password ends the host early, so part of the login would be mistaken for the
        // host.
        if !matches!(url.path(), "" | "/") || url.fragment().is_some() || host.is_empty() || host.contains('%') {
            return Err(FORM);
        }
        let port = url.port().unwrap_or(port);
        if port == 25 && !is_local {
            return Err("must not have port 25, which Cloudflare blocks: take 465 or 587");
        }
        let decoded = |text| {
            percent_decode_str(text)
                .decode_utf8()
                .map(String::from)
                .map_err(|_| FORM)
        };
        let login = match (url.username(), url.password()) {
            ("", None) => None,
            ("", Some(_)) | (_, None) => return Err(FORM),
            (user, Some(password)) => Some((decoded(user)?, decoded(password)?)),
        };
        Ok(Self {
            host,
            port,
            security,
            login,
        })
    }
}
