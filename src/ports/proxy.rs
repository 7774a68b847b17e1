//! The interface for forwarding an app's request to Resend, for the parts of Resend's API that Sealpost does not
//! implement, such as contacts and domains.

/// A request that is forwarded. It has no `Debug`, because it holds Resend's API key and personal data.
#[derive(Clone, Copy)]
pub struct ProxyRequest<'a> {
    /// The method.
    pub method: &'a str,
    /// The full URL.
    pub url: &'a str,
    /// Its headers.
    pub headers: &'a [(&'static str, String)],
    /// Its body; empty if it has none.
    pub body: &'a [u8],
}

/// Resend's response.
#[derive(Clone, Default)]
pub struct ProxyResponse {
    /// The status.
    pub status: u16,
    /// The headers, with names in lower case.
    pub headers: Vec<(String, String)>,
    /// The whole body.
    pub body: Vec<u8>,
}

/// Forwards requests to Resend.
pub trait Proxy {
    /// Makes exactly one request, bounded in time and size, and follows no redirect. `None` if no whole response came; the request may
    /// have had its effect all the same.
    async fn pass(&self, request: ProxyRequest<'_>) -> Option<ProxyResponse>;
}

/// The default proxy, for which every request fails.
pub(super) struct NoProxy;

impl Proxy for NoProxy {
    async fn pass(&self, _request: ProxyRequest<'_>) -> Option<ProxyResponse> {
        None
    }
}
