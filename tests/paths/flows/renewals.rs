//! Tests of correcting a subscription's renewal notice. A notice with a higher `revision` cancels and replaces one that
//! is still waiting.

use serde_json::{Value as Json, json};

use sealpost_testkit::{APP, DAY, DatabaseFault, HOUR, TestWorld, config_with};

/// A notice of one subscription, which is charged on this day of January.
pub fn notice(revision: u32, day: u32) -> Json {
    json!({
        "subscriptionId": "sub_8812", "periodStart": "2026-01-01", "revision": revision, "email": "ada@example.com",
        "name": "Ada", "chargeAt": format!("2026-01-{day:02}T12:00:00Z"), "plan": "Box", "amount": "EUR 20.00",
        "manageUrl": "https://www.example.com", "cancelUrl": format!("https://www.example.com/cancel/{revision}"),
    })
}

/// Submits the notices, and returns the response's entry for the first.
pub async fn submit_notices(world: &TestWorld, notices: &[Json]) -> Json {
    let body = json!({ "notices": notices });
    let response = world.post("/v1/flows/renewal-notices", APP, &body).await;
    assert_eq!(response.status, 202, "{}", response.body);
    response.body["notices"][0].clone()
}

/// Lets every window pass, and returns the subjects of the mails that went out.
pub async fn run_and_list_subjects(world: &TestWorld) -> Vec<String> {
    world.run_without_redelivery_for(12 * DAY, 12 * HOUR).await;
    let mails = world.mailer.accepted_texts();
    mails
        .iter()
        .map(|mail| mail.lines().nth(1).unwrap().to_owned())
        .collect()
}

#[tokio::test]
async fn only_the_highest_revision_goes_out_in_whatever_order_they_come() {
    // A request is a list of (revision, day of the charge). Each case ends with the day that the one mail must name.
    type Request = &'static [(u32, u32)];
    let cases: [(&[Request], u32); 7] = [
        (&[&[(0, 6)], &[(1, 10)]], 10),
        (&[&[(0, 10)], &[(1, 6)]], 6),
        (
            &[&[(0, 6)], &[(1, 8)], &[(2, 10)], &[(0, 6)], &[(1, 8)], &[(2, 10)]],
            10,
        ),
        (&[&[(2, 10)], &[(0, 6)], &[(1, 8)]], 10),
        (&[&[(500, 6)], &[(u32::MAX, 10)], &[(9_000, 8)]], 10),
        (&[&[(900, 10), (100, 6)]], 10),
        (&[&[(100, 6)], &[(300, 8), (900, 10), (900, 10)]], 10),
    ];
    for (requests, day) in cases {
        let world = super::world_with_forms().await;
        for request in requests {
            let notices: Vec<Json> = request.iter().map(|(revision, day)| notice(*revision, *day)).collect();
            // The lost response makes each transaction run twice.
            world.transport.fault_next(DatabaseFault::LoseResponse);
            submit_notices(&world, &notices).await;
        }
        let expected = format!("Box renews on {day} January 2026");
        assert_eq!(run_and_list_subjects(&world).await, [expected], "{requests:?}");
    }
}

#[tokio::test]
async fn a_correction_has_its_own_link_and_leaves_other_notices_alone() {
    let world = super::world_with_forms().await;
    // Each of these differs in one part of the key, so none is a revision of the notice below.
    let mut others = [notice(0, 7), notice(0, 7), notice(0, 7)];
    for (other, field) in others.iter_mut().zip(["subscriptionId", "periodStart", "kind"]) {
        other[field] = json!("another");
    }
    submit_notices(&world, &others).await;
    let first = submit_notices(&world, &[notice(0, 6)]).await;
    // The first notice was never sent, so the correction stores its own secret link instead of reusing that one's.
    assert_eq!(submit_notices(&world, &[notice(1, 10)]).await["secret"], "stored");
    let state = world.state(first["id"].as_str().unwrap()).await;
    assert_eq!(state, ("canceled".to_owned(), "canceled_by_producer".to_owned()));
    let late = submit_notices(&world, &[notice(0, 6)]).await;
    assert_eq!(
        [&late["id"], &late["duplicate"], &late["status"]],
        [&first["id"], &json!(true), &json!("canceled")]
    );
    assert_eq!(run_and_list_subjects(&world).await.len(), others.len() + 1);
    assert!(world.mailer.accepted_texts().last().unwrap().contains("/cancel/1"));
}

#[tokio::test]
async fn a_refused_correction_cancels_nothing() {
    let world = super::world_with_forms().await;
    submit_notices(&world, &[notice(0, 6)]).await;
    // The second entry changes revision 0, a conflict that refuses the whole request.
    let body = json!({ "notices": [notice(1, 10), notice(0, 7)] });
    assert_eq!(world.post("/v1/flows/renewal-notices", APP, &body).await.status, 409);
    assert_eq!(run_and_list_subjects(&world).await, ["Box renews on 6 January 2026"]);
}

#[tokio::test]
async fn a_notice_without_a_fact_key_is_found_under_an_older_secret() {
    let mut world = TestWorld::with(config_with(&[("KEY_SECRETS", "a:AAAAAAAAAAAAAAAAAAAAAAAA")])).await;
    // The "fact key" links all revisions of a notice. A mail submitted directly has none, like a notice from an earlier
    // version, so it must be found by the keys of lower revisions, hashed with each secret.
    let intent = json!({
        "family": "renewal_notice", "revision": 3, "to": "ada@example.com", "businessAt": "2026-01-06T12:00:00Z",
        "key": { "subscriptionId": "sub_8812", "periodStart": "2026-01-01", "kind": "renewal" },
        "data": { "customerName": "Ada", "plan": "Box", "amount": "EUR 20.00", "renewsOn": "6 January 2026",
            "manageUrl": "https://www.example.com" },
    });
    world.record(&[intent]).await;
    world.config = config_with(&[("KEY_SECRETS", "b:BBBBBBBBBBBBBBBBBBBBBBBB,a:AAAAAAAAAAAAAAAAAAAAAAAA")]);
    submit_notices(&world, &[notice(5, 10)]).await;
    assert_eq!(run_and_list_subjects(&world).await, ["Box renews on 10 January 2026"]);
}

#[tokio::test]
async fn a_notice_claimed_by_a_crashed_consumer_is_not_sent_after_its_correction() {
    let world = super::world_with_forms().await;
    let first = submit_notices(&world, &[notice(0, 3)]).await;
    let id = first["id"].as_str().unwrap();
    world.tick().await;
    // Lease the mail as a consumer does, and never finish.
    assert_eq!(world.claim(&[id], "clm_dead").await, [id]);
    submit_notices(&world, &[notice(1, 10)]).await;
    assert_eq!(run_and_list_subjects(&world).await, ["Box renews on 10 January 2026"]);
    assert_eq!(world.status(id).await, "canceled");
}

#[tokio::test]
async fn a_correction_replaces_the_copy_of_a_dead_letter_that_is_stored_as_open() {
    let world = super::world_with_forms().await;
    let first = submit_notices(&world, &[notice(0, 6)]).await;
    // Make the notice a dead letter (a mail that could not go out), and copy it. Then make the original a dead letter
    // again, as it may be stored.
    crate::copies::reopen_as_dead_letter(&world).await;
    let copy = crate::send_again::request_copy(&world, first["id"].as_str().unwrap(), json!({})).await;
    assert_eq!(copy.status, 202, "{}", copy.body);
    crate::copies::reopen_as_dead_letter(&world).await;
    submit_notices(&world, &[notice(1, 10)]).await;
    assert_eq!(run_and_list_subjects(&world).await, ["Box renews on 10 January 2026"]);
}
