//! Tests of access control: the dashboard's sessions, and how much of a request body is read for each kind of caller.

use base64::Engine as _;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use sha2::{Digest as _, Sha256};

use sealpost_testkit::internals::{BodyReader, ConfirmedRequest, confirmation};
use sealpost_testkit::{APP, HOUR, OPERATOR, Request, Response, TestWorld, config_with};

/// Sends a `POST` if there is a form, and otherwise a `GET`.
pub async fn send(world: &TestWorld, path: &str, cookie: Option<&str>, form: Option<&str>) -> Response {
    let request = Request {
        method: if form.is_some() { "POST" } else { "GET" },
        path,
        cookie,
        content_type: Some("application/x-www-form-urlencoded"),
        body: form.map(str::as_bytes),
        ..Request::default()
    };
    world.handle(&request).await
}

fn hash(token: &str) -> String {
    let digest = Sha256::digest(token.as_bytes());
    hex::encode(digest)
}

#[tokio::test]
async fn a_session_ends_with_its_token_and_cannot_be_made_without_it() {
    let mut world = TestWorld::new().await;
    let cookie = crate::pauses::sign_in(&world).await;
    let status =
        async |world: &TestWorld, cookie: &str| send(world, "/dashboard/pauses", Some(cookie), None).await.status;
    assert_eq!(status(&world, &cookie).await, 200);

    // A former admin knows the signing secret from `.sealpost/deployed.json`, and each token's hash from its listing.
    let token_hash = hash("operator");
    let name = &token_hash[..8];
    let session = ConfirmedRequest {
        operator: name,
        path: "/dashboard",
        body: &token_hash,
    };
    let proof = confirmation(&world.config.recipient_secret, &session, world.clock.now().plus(HOUR));
    let (_, masked_token) = cookie.rsplit_once('.').unwrap();
    for value in [
        format!("{name}.{proof}"),
        format!("{proof}."),
        format!("{proof}.{masked_token}"),
    ] {
        assert_eq!(status(&world, &format!("sealpost_operator={value}")).await, 401);
    }
    assert_ne!(URL_SAFE_NO_PAD.decode(masked_token).unwrap(), b"operator");

    // Replace the token by one whose hash has the same first 8 digits, and so the same name in the log.
    let other = format!("{name}{}", "0".repeat(56));
    world.config = config_with(&[("OPERATOR_TOKENS", &other)]);
    assert_eq!(status(&world, &cookie).await, 401, "the token was withdrawn");
    world.config = config_with(&[("OPERATOR_TOKENS", &format!("{other},{}", hash("operator")))]);
    assert_eq!(status(&world, &cookie).await, 200);
}

/// The limit keeps unauthenticated callers from filling the Worker's memory.
#[tokio::test]
async fn a_large_body_is_read_only_from_an_authorised_caller() {
    let world = TestWorld::new().await;
    let body_limit = |path, authorization| {
        let request = Request {
            method: "POST",
            path,
            authorization,
            content_type: Some("application/json"),
            ..Request::default()
        };
        BodyReader::new(&world.config, &request).text_bytes_max()
    };
    let mail_body_limit = body_limit("/v1/intents", Some(APP));
    assert!(mail_body_limit > 4_000_000, "{mail_body_limit}");
    // Without the right token, or on an unknown path, no byte is read.
    for (path, token) in [
        ("/v1/intents", None),
        ("/v1/intents", Some("Bearer wrong")),
        ("/no-such-path", Some(APP)),
        ("/v1/pauses", Some(APP)),
        ("/mcp", None),
    ] {
        assert_eq!(body_limit(path, token), 0, "{path} {token:?}");
    }
    // Public endpoints and operators get a small limit.
    for (path, token) in [
        ("/v1/flows/demo-requests", None),
        ("/v1/receipts/resend", None),
        ("/v1/pauses", Some(OPERATOR)),
        ("/dashboard", None),
    ] {
        assert!((1..mail_body_limit / 8).contains(&body_limit(path, token)), "{path}");
    }
}
