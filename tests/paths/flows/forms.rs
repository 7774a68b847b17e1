//! Tests of the flows for forms, invitations and renewal notices: a repeated request creates no second mail, notices
//! leave in their window, and dates and amounts are formatted for the reader.

use serde_json::json;

use sealpost_testkit::{APP, DAY, DatabaseFault, HOUR, MINUTE};

#[tokio::test]
async fn a_repeated_submission_is_mailed_once_even_after_a_lost_response() {
    struct Case {
        path: &'static str,
        body: serde_json::Value,
        /// A demo request mails both the visitor and the team.
        mails: usize,
    }
    let notice = json!({
        "subscriptionId": "sub_8812", "periodStart": "2026-01-03", "email": "ada@example.com", "name": "Ada",
        "chargeAt": "2026-01-03T12:00:00Z", "plan": "Box of the month", "amount": "EUR 20.00",
        "manageUrl": "https://www.example.com/subscription",
    });
    let invitations = json!({
        "programmeId": "mentoring-2027", "programme": "Mentoring", "inviterName": "Grace",
        "acceptUrl": "https://www.example.com/i/{invitation}", "colleagues": ["ada@example.com", "alan@example.com"],
    });
    let cases = [
        Case {
            path: "demo-requests",
            body: json!({ "id": "form-0001", "name": "Ada", "email": "ada@example.com" }),
            mails: 2,
        },
        Case {
            path: "pledges",
            body: json!({ "id": "form-0001", "name": "Ada", "email": "ada@example.com", "amount": "5", "currency": "EUR",
                "beneficiary": "The School" }),
            mails: 1,
        },
        Case {
            path: "invitations",
            body: invitations,
            mails: 2,
        },
        Case {
            path: "renewal-notices",
            body: json!({ "notices": [notice] }),
            mails: 1,
        },
    ];
    for Case { path, body, mails } in cases {
        let world = super::world_with_forms().await;
        world.transport.fault_next(DatabaseFault::LoseResponse);
        for _ in 0..2 {
            let response = world.post(&format!("/v1/flows/{path}"), APP, &body).await;
            assert_eq!(response.status, 202, "{path}: {}", response.body);
            world.clock.advance(MINUTE);
        }
        world.run_without_redelivery_for(10 * MINUTE, 5 * MINUTE).await;
        assert_eq!(world.mailer.accepted_count(), mails, "{path}");
    }
}

#[tokio::test]
async fn a_renewal_notice_leaves_in_its_window_and_shows_the_date_in_the_readers_zone() {
    let world = super::world_with_forms().await;
    // Columns: the time of the charge, the reader's time zone, and the date in the mail. The clock starts on 1 January.
    let cases = [
        ("2026-01-11T00:00:00+02:00", None, "11 January 2026"),
        ("2026-01-10T23:00:00Z", Some("Europe/Berlin"), "11 January 2026"),
        ("2026-01-11T00:00:00+02:00", Some("America/New_York"), "10 January 2026"),
        ("2026-01-10T12:00:00Z", Some("Pacific/Auckland"), "11 January 2026"),
    ];
    let notices = cases.iter().enumerate().map(|(number, (charge_at, zone, _))| {
        let mut notice = json!({
            "subscriptionId": format!("s{number}"), "periodStart": "2026-01-11", "email": format!("s{number}@example.com"),
            "chargeAt": charge_at, "plan": "Box", "amount": "EUR 20.00", "manageUrl": "https://www.example.com",
            "name": "Ada",
        });
        if let Some(zone) = zone {
            notice["timeZone"] = json!(zone);
        }
        notice
    });
    let body = json!({ "notices": notices.collect::<Vec<_>>() });
    let response = world.post("/v1/flows/renewal-notices", APP, &body).await;
    assert_eq!(response.status, 202, "{}", response.body);
    world.run_without_redelivery_for(6 * DAY, 24 * HOUR).await;
    assert_eq!(
        world.mailer.accepted_count(),
        0,
        "not sooner than 72 hours before the charge"
    );
    world.run_without_redelivery_for(2 * DAY, 6 * HOUR).await;
    let mails = world.mailer.accepted_texts();
    assert_eq!(mails.len(), cases.len());
    for (number, (_, _, day)) in cases.iter().enumerate() {
        let mail = mails
            .iter()
            .find(|mail| mail.contains(&format!("s{number}@")))
            .expect("its email");
        assert!(mail.contains(&format!("renews on {day}")), "{day}: {mail}");
    }
}

#[tokio::test]
async fn a_receipt_has_the_name_as_typed_and_the_digits_of_its_currency() {
    let world = super::world_with_forms().await;
    let pledge = json!({
        "id": "form-0001", "name": "K.Ramesh", "email": "ramesh@example.com", "amount": "49.9", "currency": "EUR",
        "beneficiary": "\u{5d3}\u{5df} C++\u{200e}",
    });
    let response = world.post("/v1/flows/pledges", APP, &pledge).await;
    assert_eq!(response.status, 202, "{}", response.body);
    world.run_without_redelivery_for(10 * MINUTE, 5 * MINUTE).await;
    let mails = world.mailer.accepted_texts();
    for words in [
        "pledge of EUR 49.90\n",
        "Dear K.Ramesh,",
        // The right-to-left name is wrapped in Unicode's isolation marks.
        "For: \u{2068}\u{5d3}\u{5df} C++\u{200e}\u{2069}\n",
    ] {
        assert!(mails[0].contains(words), "{words}: {}", mails[0]);
    }
    // This format must not change, because a repeated form is compared with the stored text.
    let stored = world.sql("SELECT fields FROM form_submissions", vec![]).await;
    assert_eq!(
        sealpost_testkit::text(&stored[0][0]),
        "{\"amount\":\"49.9\",\"beneficiary\":\"\u{5d3}\u{5df} C++\",\"currency\":\"EUR\",\"email\":\"ramesh@example.com\",\"name\":\"K.Ramesh\"}"
    );
}
