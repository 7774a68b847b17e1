//! What the documents tell a newcomer to send is taken, and goes out.

use serde_json::Value as Json;

use sealpost_testkit::{PRODUCER, TestWorld};

/// The requests in the README and on the page of the API: bodies of commands, and blocks of JSON that are no responses.
fn requests() -> Vec<Json> {
    // Not included, or each change of a page would compile all these tests again.
    let readme = ["README.md", "docs/api.md"]
        .map(|page| std::fs::read_to_string(page).expect("a page"))
        .concat();
    let of_commands = readme
        .split("-d '")
        .skip(1)
        .filter_map(|rest| rest.split_once('\'').map(|(body, _)| body));
    let blocks = readme
        .split("```json\n")
        .skip(1)
        .filter_map(|rest| rest.split_once("```").map(|(block, _)| block));
    of_commands
        .chain(blocks)
        .map(|text| serde_json::from_str(text).unwrap_or_else(|error| panic!("{error}: {text}")))
        .filter(|body: &Json| body["intents"][0]["family"].is_string())
        .collect()
}

#[tokio::test]
async fn its_requests_are_accepted_and_their_mails_are_sent() {
    let requests = requests();
    assert!(requests.len() >= 3, "{requests:?}");
    let world = TestWorld::new().await;
    for body in &requests {
        let response = world.post("/v1/intents", PRODUCER, body).await;
        assert_eq!(response.status, 202, "{body}: {}", response.body);
    }
    world
        .run_for(std::time::Duration::from_secs(120), std::time::Duration::from_secs(60))
        .await;
    let all = i64::try_from(requests.len()).expect("a few");
    assert_eq!(world.count("sent").await, all, "{}", world.notes.text());
}
