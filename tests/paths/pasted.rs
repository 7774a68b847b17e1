//! Tests that the mail search accepts what support staff paste, such as reply prefixes, quotes and `mailto:` links, and
//! that its results reveal nothing about hidden text such as one-time codes.

use sealpost_testkit::{TestWorld, config_with, notice_to, ok, operator_post, policy_with, status_and_code, tokens_of};
use serde_json::{Value as Json, json};

use crate::browser::Browser;
use crate::find::{find, found_ids};

/// A mail, and the queries that must find only this mail.
struct SearchCase {
    to: &'static str,
    subject: &'static str,
    /// `ID` in a query is replaced by the mail's id.
    queries: &'static [&'static str],
}

const MAILS: [SearchCase; 6] = [
    SearchCase {
        to: "Ada Lovelace <ada@example.com>",
        subject: "Your order #4711 has been shipped and will arrive on Monday, 5 January between 9 and 12",
        queries: &[
            "Your order #4711 has been shipped and will arrive on Monday, 5 January between 9 and 12",
            "Re: Your order #4711 has been shipped and will arrive on Monday, 5 January between 9 and 12",
            "Fwd: RE: Your order #4711",
            "AW: WG: Your order",
            "[EXTERNAL] Re[2]: Your order",
            "[Ticket #88] Re: Your order",
            "Subject: Your order",
            "Automatic reply: Your order",
            "RE\u{a0}: Your order",
            "回复：Your order",
            "“Your order #4711”",
            "'Your order'",
            "> Your order #4711 has\r\n> been shipped",
            "Your order #4711 has been shi…",
            "(4711)",
            "order#4711",
            "4711?",
            "ada@example.com.",
            "rfc822;ada@example.com",
            "Final-Recipient: RFC822; ada@example.com",
            "<ada@example.com>,",
            "mailto:ada@example.com",
            "mailto:ada%40example.com?subject=Hi",
            "To: Countess <ada@example.com>;",
            "On Monday, A. King <ada@example.com> wrote:",
            "ada@example.com<mailto:ada@example.com>",
            "[ada@example.com](mailto:ada@example.com)",
            "\u{200e}ada@exam\u{200b}ple.com\u{feff}",
            "Lovelace, Ada (ada@example.com)",
            "ada@example.com order",
            "ID",
            "`ID`.",
            "id: ID",
            "https://mail.example.com/dashboard/mail/ID?a=1",
            "<ID.production@example.com>",
            "#key-0",
            "\"key-0\"",
        ],
    },
    SearchCase {
        to: "Søren Kjær <sk@example.dk>",
        subject: "Faktura 9021",
        queries: &["soren", "SØREN", "Søren’s", "soeren kjaer", "#9021"],
    },
    SearchCase {
        to: "Łukasz Đorđević <l@example.pl>",
        subject: "Rachunek",
        queries: &["lukasz", "dordevic", "Odp: Rachunek"],
    },
    SearchCase {
        to: "Işık Yıldız <i@example.org>",
        subject: "İade",
        queries: &["isik yildiz", "IŞIK", "iade"],
    },
    SearchCase {
        to: "Jürgen Weiß <mueller@example.de>",
        subject: "Zahlungs\u{ad}erinnerung",
        queries: &["juergen weiss", "Müller", "„Zahlungserinnerung“"],
    },
    SearchCase {
        to: "Sean O’Brien <s@example.ie>",
        subject: "Booking – 3–7 May 🎉",
        queries: &["o'brien", "Booking - 3-7 May", "Booking – 3–7 May 🎉", "🎉"],
    },
];

async fn record(world: &TestWorld, key: &str, to: &str, subject: &str) -> String {
    let intent = json!({ "family": "notice", "idempotencyKey": key, "to": to, "content": { "subject": subject, "text": "Hello" } });
    world.record_one(intent).await
}

/// Overwrites the normalised text in which the search looks for this mail.
async fn store_text(world: &TestWorld, id: &str, text: &str) {
    let update = "UPDATE outbox SET search_text = ?1 WHERE id = ?2";
    world
        .sql(update, vec![text.to_owned().into(), id.to_owned().into()])
        .await;
}

#[tokio::test]
async fn what_people_paste_finds_its_mail_also_if_its_search_text_has_no_mark() {
    let world = TestWorld::new().await;
    let mut ids = Vec::new();
    for (at, mail) in MAILS.iter().enumerate() {
        ids.push(record(&world, &format!("key-{at}"), mail.to, mail.subject).await);
    }
    let mut browser = Browser::sign_in(&world).await;
    for is_unmarked in [false, true] {
        for (id, mail) in ids.iter().zip(MAILS) {
            for query in mail.queries.iter().map(|query| query.replace("ID", id)) {
                if is_unmarked {
                    store_text(&world, id, "outdated").await;
                }
                assert_eq!(found_ids(&world, &query).await, [id.as_str()], "{query}");
                let page = browser.submit("Search", &[("q", &query)]).await;
                assert!(page.contains(id) && !page.contains("No email"), "{query}");
            }
        }
    }
    // These resemble the queries above, but have a part that must not be ignored, so they find nothing.
    for query in [
        "ada@example.com faktura",
        "Rachunek: Your order",
        "[9021] Your order",
        "[Order #9021] Your order",
        "inv:key-0",
        "soe",
    ] {
        assert_eq!(found_ids(&world, query).await, [] as [String; 0], "{query}");
    }
}

#[tokio::test]
async fn a_subject_that_has_an_address_finds_its_mail() {
    let world = TestWorld::new().await;
    record(&world, "own", "ann@example.com", "Welcome").await;
    let mut browser = Browser::sign_in(&world).await;
    for (key, subject) in [
        ("a", "New message from Ann (ann@example.com)"),
        ("b", "Ann <ann@example.com> wrote"),
    ] {
        let id = record(&world, key, "help@example.com", subject).await;
        assert!(browser.submit("Search", &[("q", subject)]).await.contains(&id), "{key}");
    }
}

#[tokio::test]
async fn a_right_and_a_wrong_guess_at_hidden_text_get_the_same_response() {
    let mut world = TestWorld::new().await;
    // An operator must not be able to confirm a guess at the one-time code 481516, which four mails contain.
    // `code_in_key` and `code_in_old_text` are recorded before notices become `sensitive` (hidden from operators), so
    // their stored search texts have the code from the subject. `code_in_key` also has it in its idempotency key.
    let code_in_key = record(&world, "otp-481516", "ada@example.com", "Code 481516").await;
    let code_in_old_text = record(&world, "old", "ada@example.com", "Code 481516").await;
    let original_policy = std::mem::replace(
        &mut world.config.policy,
        policy_with(|family| family.sensitive = Some(family.name == "notice")),
    );
    // This notice is sensitive from the start, so its subject must stay out of its search text.
    record(&world, "new", "ada@example.com", "Code 481516").await;
    // `code_in_link` is not sensitive. It has the code in a secret link, which its idempotency key repeats.
    let mut with_secret = crate::message::mail_with_secret_link();
    with_secret["secret"]["cancelUrl"] = json!("https://example.com/481516");
    with_secret["idempotencyKey"] = json!("a https://example.com/481516");
    let code_in_link = world.record(&[with_secret]).await.remove(0);
    let restore_stale_texts = async || {
        // A search rebuilds outdated search texts, so put them back for each query. A leading U+001F marks a text that
        // was built while its mail was not sensitive. A stored text may also have no mark.
        store_text(&world, &code_in_key, "\u{1f}ada@example.com code 481516").await;
        store_text(&world, &code_in_old_text, "ada@example.com code 481516").await;
        store_text(&world, &code_in_link, "ada@example.com code 481516").await;
    };
    for path in ["/v1/mails/find", "/v1/mails/search"] {
        for guess in [
            // These would match an outdated search text: a part of the code, and all of it with the recipient.
            "48",
            "ada 481516",
            // These would match the key of `code_in_key`: as typed, and once the `#` is stripped.
            "otp-481516",
            "#otp-481516",
            // This is the key of `code_in_link` with a zero-width space. No key may find a mail that has a secret.
            "a https://example.com/48\u{200b}1516",
        ] {
            let mut responses = Vec::new();
            // The number of database requests must be equal too, or the response time would reveal the right guess.
            for query in [guess.to_owned(), guess.replace("48", "49")] {
                restore_stale_texts().await;
                world.transport.reset_round_trips();
                let response = ok(operator_post(&world, path, &json!({ "q": query, "limit": 1 })).await);
                responses.push((response, world.transport.take_round_trips()));
            }
            assert_eq!(responses[0], responses[1], "{path} {guess}");
        }
    }
    // The recipient still finds all four mails, so the responses were not equal merely because nothing can be found.
    assert_eq!(found_ids(&world, "ada").await.len(), 4);
    // Searching has also replaced the outdated search texts, so none of the stored ones has the code any more.
    assert!(
        world
            .sql("SELECT 1 FROM outbox WHERE instr(search_text, '48')", vec![])
            .await
            .is_empty()
    );
    // The code was hidden, not lost: once notices are not sensitive any more, it finds the two that were stored
    // before. It still does not find `code_in_link`, whose link stays secret.
    world.config.policy = original_policy;
    assert_eq!(found_ids(&world, "code 481516").await.len(), 2);
}

#[tokio::test]
async fn exact_and_partial_matches_are_listed_once_and_an_old_exact_match_is_on_the_first_page() {
    let world = TestWorld::new().await;
    let mut ids = Vec::new();
    // "nada@" contains "ada@", so it is a partial match.
    for (at, to) in ["ada", "nada", "ada", "ada", "nada", "ada"].iter().enumerate() {
        if at == 4 {
            // Leave a gap in the sequence numbers that is wider than one page searches.
            world.skip_sequence_numbers(250_000).await;
        }
        ids.push(record(&world, &format!("k{at}"), &format!("{to}@example.com"), "About k0").await);
    }
    assert_eq!(found_ids(&world, &ids[0]).await, ids[..1]);
    let mut browser = Browser::sign_in(&world).await;
    let page = browser.submit("Search", &[("q", "#k0")]).await;
    assert!(
        page.contains(&ids[0]) && page.contains(&ids[5]),
        "an exact match of a key must not hide matches in subjects"
    );
    ids.sort();
    for limit in 1..=7 {
        let mut listed = Vec::new();
        let mut after = Json::Null;
        while listed.is_empty() || !after.is_null() {
            let page = find(
                &world,
                json!({ "q": "ada@example.com", "limit": limit, "after": after }),
            )
            .await;
            listed.extend(
                page["items"]
                    .as_array()
                    .unwrap()
                    .iter()
                    .map(|mail| mail["id"].as_str().unwrap().to_owned()),
            );
            after = page["next"].clone();
        }
        listed.sort();
        assert_eq!(listed, ids, "{limit}");
    }
}

#[tokio::test]
async fn both_searches_and_their_pages_filter_by_app() {
    let world = TestWorld::with(config_with(&[("PRODUCER_TOKENS", &tokens_of(&["shop", "blog"]))])).await;
    for token in ["Bearer shop", "Bearer blog"] {
        let app = token.trim_start_matches("Bearer ");
        let intents = json!({ "intents": [notice_to(app, "ada@example.com")] });
        assert_eq!(world.post("/v1/intents", token, &intents).await.status, 202);
    }
    for (verb, query) in [("search", ""), ("search", "ada@example.com"), ("find", "ada")] {
        let path = format!("/v1/mails/{verb}");
        let page = ok(operator_post(&world, &path, &json!({ "q": query, "app": "shop" })).await);
        // Only the first mail, the shop's, is listed.
        assert_eq!(json!([page["items"][0]["seq"], page["items"][1]]), json!([1, null]));
        let mistyped = operator_post(&world, &path, &json!({ "q": query, "app": "shpo" })).await;
        assert_eq!(status_and_code(&mistyped), (422, "query_invalid"));
    }
    let mut browser = Browser::sign_in(&world).await;
    let page = browser.open("/dashboard/mails?app=shop").await;
    assert!(page.contains("All apps"));
    assert_eq!(page.matches("/dashboard/mail/").count(), 1);
}
