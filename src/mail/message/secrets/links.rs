//! Guesses which parts of a secret link are *tokens*: the random parts that grant access. A text may quote a token
//! without its link, so it must be hidden too. Harmless parts, such as an order number, should stay readable.

use url::Url;

/// The minimum length of a token. A part without a digit needs twice this length.
const TOKEN_BYTES_MIN: usize = 6;
/// Up to this length, a part of a link may be a harmless id, such as an order number, that should stay readable in
/// subjects and tags.
const ID_BYTES_MAX: usize = 19;
/// Query parameters whose values are treated as tokens, never as harmless ids.
const TOKEN_NAMES: [&str; 4] = ["code", "token", "otp", "pin"];

/// Returns the tokens among a link's path segments and parameter values.
///
/// The *main token* is the longest parameter value that may be a token, or else the last such path segment. Other parts
/// count too if they are too long for an id, or look random and are at least as long as the main token.
///
/// - `/orders/100234?key=x7Kp92mQ4z` gives `x7Kp92mQ4z`. The order number is shorter, and stays readable.
/// - `/reset/x7Kp92mQ4z?user=100234` gives both. The user's id is taken for the main token, so the real one would stay
///   readable if no other part counted.
pub(super) fn likely_tokens(url: &Url) -> Vec<&str> {
    let segments = Vec::from_iter(path_candidates(url));
    let values = Vec::from_iter(parameter_candidates(url).filter(|value| !is_url_or_path(value) && !is_name(value)));
    let Some(&main_token) = values.iter().max_by_key(|value| value.len()).or(segments.last()) else {
        return Vec::new();
    };
    let mut tokens = [segments, values].concat();
    tokens.retain(|part| part.len() > ID_BYTES_MAX || (looks_random(part) && part.len() >= main_token.len()));
    tokens.push(main_token);
    tokens
}

/// Returns the tokens inside the percent-decoded values of a link's parameters, such as the token of a return URL.
pub(super) fn decoded_tokens(url: &Url) -> Vec<String> {
    // A fragment may have parameters too, as in `#/verify?code=482913`.
    let fragment_query = url
        .fragment()
        .and_then(|text| text.rsplit('?').next())
        .unwrap_or_default();
    let mut tokens = Vec::new();
    for (name, value) in url
        .query_pairs()
        .chain(form_urlencoded::parse(fragment_query.as_bytes()))
    {
        let has_token_name = TOKEN_NAMES.iter().any(|known| name.eq_ignore_ascii_case(known));
        for part in value.split(['/', '?', '&', '=']) {
            // A part with a dot is taken for a host or file name.
            let looks_like_token = part.len() > ID_BYTES_MAX && !part.contains('.');
            if may_be_token(part) && (has_token_name || looks_like_token) {
                tokens.push(part.to_owned());
            }
        }
    }
    tokens
}

/// Returns the path segments that may be tokens, including those of a route in the fragment, such as `#/reset/abc123`.
pub(super) fn path_candidates(url: &Url) -> impl Iterator<Item = &str> {
    let route = url
        .fragment()
        .and_then(|text| text.split(['?', '=']).next())
        .filter(|text| text.contains('/'));
    [url.path()]
        .into_iter()
        .chain(route)
        .flat_map(|path| path.split('/'))
        .filter(|part| may_be_token(part))
}

/// Returns the parameter values of the query and the fragment that may be tokens. They are not decoded.
pub(super) fn parameter_candidates(url: &Url) -> impl Iterator<Item = &str> {
    url.query()
        .into_iter()
        .chain(url.fragment())
        .flat_map(|text| text.split(['&', ';']))
        .map(|pair| pair.split_once('=').map_or(pair, |(_, value)| value))
        .filter(|part| may_be_token(part))
}

/// Whether a part of a link is long enough for a token, and is not a mail address (`%40` is an encoded `@`).
fn may_be_token(part: &str) -> bool {
    let bytes_min = TOKEN_BYTES_MIN * if part.contains(char::is_numeric) { 1 } else { 2 };
    part.len() >= bytes_min && !part.contains('@') && !part.contains("%40")
}

fn looks_random(part: &str) -> bool {
    part.contains(|c: char| c.is_numeric() || c.is_uppercase())
}

/// Whether a value is a readable name such as `password_reset`. Hiding it would also hide those words in the mail.
fn is_name(value: &str) -> bool {
    value.len() <= ID_BYTES_MAX && value.contains(['-', '_']) && !looks_random(value)
}

/// Whether a parameter's value is a URL or a path, such as a return URL.
fn is_url_or_path(value: &str) -> bool {
    let value = value.to_ascii_lowercase().replace("%2f", "/").replace("%3a", ":");
    value.starts_with('/') || value.contains("://")
}
