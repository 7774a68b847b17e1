//! Replays the TypeScript client's recorded requests from `tests/vectors/`, and compares the responses with the
//! recorded ones. The client's tests use the same files, so both sides agree on the same bytes.

use std::path::Path;

use serde_json::{Value as Json, json};

use super::{FORM_ORIGIN, world_with_forms};
use sealpost_testkit::{Request, TestWorld};

const RENEWAL_ADVICE: &str = "If the new responses are right, record them with `SEALPOST_RENEW=1 cargo test --test paths vectors::`, then run the client's tests.";

#[tokio::test]
async fn the_routes_respond_to_the_client_as_recorded() {
    let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("tests/vectors");
    let mut files_played = 0;
    for entry in std::fs::read_dir(folder).unwrap() {
        let path = entry.unwrap().path();
        let text = std::fs::read_to_string(&path).unwrap();
        let mut steps: Vec<Json> = serde_json::from_str(&text).unwrap();
        replay_steps(&mut steps, &path.display().to_string()).await;
        if std::env::var_os("SEALPOST_RENEW").is_some() {
            let text = serde_json::to_string_pretty(&steps).unwrap();
            std::fs::write(&path, format!("{text}\n")).unwrap();
        }
        files_played += 1;
    }
    assert!(files_played > 0);
}

/// Sends the requests of one file to a new world, and checks each response. With `SEALPOST_RENEW`, stores it in `steps`
/// instead.
async fn replay_steps(steps: &mut [Json], file: &str) {
    let world = world_with_forms().await;
    // Ids are random, so each recorded id is paired with its counterpart in this run.
    let mut ids: Vec<(String, String)> = Vec::new();
    let mut letterbox_rows = 0;
    for step in steps {
        let request = step["request"].clone();
        // This step is no HTTP request: the client writes mail requests directly into the `letterbox` table.
        if let Some(texts) = request["letters"].as_array() {
            for text in texts {
                letterbox_rows += 1;
                world
                    .put_in_letterbox(&format!("letter-{letterbox_rows}"), text.as_str().unwrap())
                    .await;
            }
            continue;
        }
        let actual = send_recorded_request(&world, &request, &ids).await.to_string();
        let recorded = step["answer"].to_string();
        let old = random_ids(&recorded);
        let new = random_ids(&actual);
        // Put the recorded ids into the actual response, so that the two can be compared.
        let mut text = actual.clone();
        if old.len() == new.len() {
            for (old, new) in old.into_iter().zip(new) {
                text = text.replace(&new, &old);
                ids.push((old, new));
            }
        }
        if std::env::var_os("SEALPOST_RENEW").is_some() {
            step["answer"] = serde_json::from_str(&text).unwrap();
        } else {
            assert_eq!(text, recorded, "{file}: {}. {RENEWAL_ADVICE}", step["name"]);
        }
    }
}

/// Sends a recorded request with this run's ids, and returns the response in the recording's format.
async fn send_recorded_request(world: &TestWorld, request: &Json, ids: &[(String, String)]) -> Json {
    let with_current_ids = |text: &str| {
        ids.iter()
            .fold(text.to_owned(), |text, (old, new)| text.replace(old, new))
    };
    let url = with_current_ids(request["path"].as_str().unwrap());
    let (path, query) = url
        .split_once('?')
        .map_or((url.as_str(), None), |(path, query)| (path, Some(query)));
    let body = with_current_ids(request["body"].as_str().unwrap_or_default());
    let headers = &request["headers"];
    let authorization = headers["authorization"].as_str();
    let request = Request {
        method: request["method"].as_str().unwrap(),
        path,
        query,
        authorization,
        content_type: headers["content-type"].as_str(),
        // A request without a token is a browser's form.
        origin: authorization.is_none().then_some(FORM_ORIGIN),
        body: Some(body.as_bytes()),
        ..Request::default()
    };
    let response = world.handle(&request).await;
    let mut recording = json!({ "status": response.status, "body": response.body });
    if let Some((_, seconds)) = response.headers.iter().find(|(name, _)| *name == "retry-after") {
        recording["retryAfter"] = json!(seconds);
    }
    recording
}

/// The random ids in a text, each once, in order: a prefix, an underscore and 24 characters.
fn random_ids(text: &str) -> Vec<String> {
    let mut found: Vec<String> = Vec::new();
    for word in text.split(|c: char| !(c.is_ascii_alphanumeric() || c == '_')) {
        let random = word
            .split_once('_')
            .is_some_and(|(_, rest)| rest.len() == 24 && !rest.contains('_'));
        if random && !found.iter().any(|other| other == word) {
            found.push(word.to_owned());
        }
    }
    found
}
