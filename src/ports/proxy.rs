//! The port through which an app's request is passed on to Resend.

/// A request that is passed on. It has no `Debug`, because it holds a key and personal data.
#[derive(Clone, Copy)]
pub struct Passed<'a> {
    /// The method.
    pub method: &'a str,
    /// The whole address.
    pub url: &'a str,
    /// Its headers.
    pub headers: &'a [(&'static str, String)],
    /// Its body; empty if it has none.
    pub body: &'a [u8],
}

/// Resend's response.
#[derive(Clone, Default)]
pub struct Returned {
    /// The status.
    pub status: u16,
    /// The headers, with names in lower case.
    pub headers: Vec<(String, String)>,
    /// The whole body.
    pub body: Vec<u8>,
}

/// The way to Resend's account.
pub trait Proxy {
    /// Makes exactly one request, bounded in time and size, and follows no redirect. `None` if no whole response came; the request may
    /// have had its effect all the same.
    async fn pass(&self, request: Passed<'_>) -> Option<Returned>;
}

/// The proxy of a world that does not reach Resend.
pub(super) struct NoProxy;

impl Proxy for NoProxy {
    async fn pass(&self, _request: Passed<'_>) -> Option<Returned> {
        None
    }
}
