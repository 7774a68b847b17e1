//! Tests the undo of an incident's blocks: which of them are lifted, and which mails are sent again afterwards.

use sealpost::mail::time::Millis;
use sealpost_testkit::{
    DAY, HOUR, MINUTE, TestWorld, event, list_items, message_ids, ok, operator_post, post_event, post_provider_event,
    status_and_code,
};
use serde_json::{Value as Json, json};

use crate::arrival::{DEAD, DMARC, FULL, report, send, send_and_report};
use crate::retry_bounced::retry_bounced;
use crate::silence::world_with;

const LIFT: &str = "/v1/suppressions/lift-bounces";
const ADA: &str = "ada@gmail.com";

/// Lifts all pages, by default of the last hour. Returns how many blocks were lifted, and how many kept.
pub(crate) async fn lift(world: &TestWorld, mut body: Json) -> (i64, i64) {
    world.clock.advance(MINUTE);
    if body["bouncedFrom"].is_null() {
        body["bouncedFrom"] = json!(world.clock.now().minus(HOUR).to_string());
    }
    let (mut lifted, mut kept) = (0, 0);
    loop {
        let page = ok(operator_post(world, LIFT, &body).await);
        lifted += page["lifted"].as_i64().unwrap();
        kept += page["kept"].as_i64().unwrap();
        if page["next"].is_null() {
            return (lifted, kept);
        }
        body["after"] = page["next"].clone();
    }
}

async fn gets_mail(world: &TestWorld, to: &str) -> bool {
    send(world, to).await.1.is_some()
}

#[tokio::test]
async fn only_the_blocks_of_the_span_and_the_domain_are_lifted() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, "before@gmail.com", DEAD).await;
    world.clock.advance(2 * HOUR);
    for (to, reply) in [(ADA, DEAD), ("week@gmail.com", FULL), ("bob@example.com", DEAD)] {
        send_and_report(&world, to, reply).await;
    }
    let until = world.clock.now().to_string();
    send_and_report(&world, "after@gmail.com", DEAD).await;

    let span = json!({ "bouncedUntil": until, "domain": "Gmail.com" });
    let mut dry_run = span.clone();
    dry_run["dryRun"] = json!(true);
    for (body, expected) in [(dry_run, 2), (span.clone(), 2), (span, 0)] {
        assert_eq!(lift(&world, body).await, (expected, 0));
    }
    for to in [ADA, "week@gmail.com"] {
        assert!(gets_mail(&world, to).await, "{to}");
    }
    for to in ["before@gmail.com", "bob@example.com", "after@gmail.com"] {
        assert!(!gets_mail(&world, to).await, "{to}");
    }
    let log = list_items(&world, "/v1/audit").await;
    assert_eq!(Vec::from_iter(log.iter().map(|line| &line["result"])), [&json!("2")]);
    assert!(!log[0].to_string().to_lowercase().contains("gmail"));
}

#[tokio::test]
async fn a_block_with_another_source_stays_in_either_order() {
    for (path, block) in [
        ("/v1/suppressions", json!({ "address": ADA })),
        ("/v1/suppressions", json!({ "address": ADA, "reason": "bounced" })),
        (
            "/v1/suppressions",
            json!({ "address": ADA, "until": "2999-01-01T00:00:00Z" }),
        ),
        (
            "/v1/suppressions/import",
            json!({ "addresses": [ADA], "reason": "bounced", "importId": "old-provider" }),
        ),
        (
            "/v1/suppressions/import",
            json!({ "addresses": [ADA], "reason": "unsubscribed", "family": "notice" }),
        ),
    ] {
        for is_bounce_first in [true, false] {
            let world = world_with(|_| {}).await;
            let (_, message_id) = send(&world, ADA).await;
            for is_bounce in [is_bounce_first, !is_bounce_first] {
                world.clock.advance(MINUTE);
                if is_bounce {
                    report(&world, message_id.as_ref().unwrap(), DEAD).await;
                } else {
                    ok(operator_post(&world, path, &block).await);
                }
            }
            lift(&world, json!({})).await;
            retry_bounced(&world, false).await;
            assert!(!gets_mail(&world, ADA).await, "{block} {is_bounce_first}");
            assert_eq!(message_ids(&world).len(), 1, "{block} {is_bounce_first}");
        }
    }
}

#[tokio::test]
async fn somebody_who_has_complained_gets_requested_mail_again_and_nothing_else() {
    for (reply, is_imported) in [(DEAD, false), (FULL, false), (DEAD, true)] {
        let mut world = world_with(|family| family.requested = true).await;
        if is_imported {
            let list = json!({ "addresses": [ADA], "reason": "complained" });
            ok(operator_post(&world, "/v1/suppressions/import", &list).await);
        } else {
            // The complaint is about a family that she has not asked for.
            let id = send_and_report(&world, ADA, "delivered").await;
            world
                .sql("UPDATE outbox SET family = 'invitation' WHERE id = ?1", vec![id.into()])
                .await;
            report(&world, &message_ids(&world)[0], "complained").await;
        }
        world.clock.advance(30 * DAY);
        send_and_report(&world, ADA, reply).await;
        assert!(!gets_mail(&world, ADA).await);

        assert_eq!(lift(&world, json!({})).await, (1, 0));
        assert_eq!(lift(&world, json!({})).await, (0, 0));
        assert_eq!(retry_bounced(&world, false).await, ["sent_again"; 2]);
        assert!(gets_mail(&world, ADA).await);
        world.config = world_with(|_| {}).await.config;
        assert!(!gets_mail(&world, ADA).await);
    }
}

#[tokio::test]
async fn the_retry_takes_what_a_lifted_block_has_cost_and_nothing_else() {
    for is_lifted_alone in [false, true] {
        let world = world_with(|_| {}).await;
        // An operator's earlier block has stopped this mail on purpose.
        world.suppress(ADA).await;
        assert!(!gets_mail(&world, ADA).await);
        ok(operator_post(&world, "/v1/suppressions/lift", &json!({ "address": ADA })).await);

        let together = [send(&world, ADA).await, send(&world, ADA).await];
        for (_, message_id) in together {
            world.clock.advance(MINUTE);
            report(&world, &message_id.unwrap(), DEAD).await;
        }
        send(&world, ADA).await;
        let (canceled, _) = send(&world, ADA).await;
        world.cancel(&canceled).await;
        send_and_report(&world, "dead@example.com", DEAD).await;
        assert!(retry_bounced(&world, false).await.is_empty());

        if is_lifted_alone {
            ok(operator_post(&world, "/v1/suppressions/lift", &json!({ "address": ADA })).await);
        } else {
            assert_eq!(lift(&world, json!({ "domain": "gmail.com" })).await, (1, 0));
        }
        // The provider still has her on its own list.
        send_and_report(&world, ADA, "suppressed").await;
        let sent = message_ids(&world).len();
        let reasons = ["sent_again", "called_off", "sent_again", "sent_again", "sent_again"];
        assert_eq!(retry_bounced(&world, false).await, reasons);
        retry_bounced(&world, false).await;
        assert_eq!(message_ids(&world).len(), sent + 4);
    }
}

#[tokio::test]
async fn only_the_newest_code_is_sent_again() {
    let world = world_with(|family| family.urgent = true).await;
    send_and_report(&world, ADA, DEAD).await;
    for _ in 0..2 {
        assert!(!gets_mail(&world, ADA).await);
    }
    lift(&world, json!({})).await;
    let reasons = retry_bounced(&world, false).await;
    assert_eq!(reasons, ["sent_again", "maybe_replaced", "maybe_replaced"]);
}

#[tokio::test]
async fn a_dead_address_is_blocked_again_by_its_copy() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, ADA, DEAD).await;
    lift(&world, json!({})).await;
    world.clock.advance(MINUTE);
    retry_bounced(&world, false).await;
    report(&world, &message_ids(&world)[1], DEAD).await;
    assert_eq!(retry_bounced(&world, false).await, ["already_sent_again"]);
    assert!(!gets_mail(&world, ADA).await);
}

#[tokio::test]
async fn blocks_of_one_instant_are_lifted_page_by_page() {
    let world = world_with(|_| {}).await;
    let blocks = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1200)
        INSERT INTO suppressions (recipient_hash, family, reason, created_at, outbox_id)
        SELECT printf('%064d', i), '*', 'bounced', ?1, 'ntc_deleted' FROM n";
    world.sql(blocks, vec![world.clock.now().get().into()]).await;
    assert_eq!(lift(&world, json!({ "dryRun": true })).await, (1_200, 0));
    assert_eq!(lift(&world, json!({})).await, (1_200, 0));
    assert!(list_items(&world, "/v1/suppressions").await.is_empty());
    assert_eq!(list_items(&world, "/v1/audit").await.len(), 3);
}

#[tokio::test]
async fn a_span_that_cannot_be_meant_is_refused() {
    let world = world_with(|_| {}).await;
    let (past, future) = (Millis::new(0).to_string(), world.clock.now().plus(HOUR).to_string());
    for body in [
        json!({ "bouncedFrom": future }),
        json!({ "bouncedFrom": "yesterday" }),
        json!({ "bouncedFrom": world.clock.now().to_string(), "bouncedUntil": past }),
        json!({ "bouncedFrom": past, "domain": ADA }),
        json!({ "bouncedFrom": past, "domain": "" }),
        json!({ "bouncedFrom": past, "after": "7" }),
    ] {
        let refusal = operator_post(&world, LIFT, &body).await;
        assert_eq!(status_and_code(&refusal), (422, "selection_invalid"), "{body}");
    }
}

#[tokio::test]
async fn a_bounce_for_a_second_recipient_who_has_complained_is_lifted() {
    let world = world_with(|family| family.requested = true).await;
    let list = json!({ "addresses": [ADA], "reason": "complained" });
    ok(operator_post(&world, "/v1/suppressions/import", &list).await);
    let (_, message_id) = send(&world, json!(["bob@example.com", ADA])).await;
    let bounce = json!({ "to": [ADA], "bounce": { "type": "Permanent", "diagnosticCode": [DEAD] } });
    post_provider_event(&world, "bounce", &message_id.unwrap(), "email.bounced", bounce).await;
    assert!(!gets_mail(&world, ADA).await);

    assert_eq!(lift(&world, json!({ "domain": "gmail.com" })).await, (1, 0));
    assert!(gets_mail(&world, ADA).await);
}

#[tokio::test]
async fn a_complaint_after_the_bounce_does_not_hide_it() {
    let world = world_with(|family| family.requested = true).await;
    let (newsletter, message_id) = send(&world, ADA).await;
    let move_to_campaign = "UPDATE outbox SET family = 'campaign' WHERE id = ?1";
    world.sql(move_to_campaign, vec![newsletter.into()]).await;
    send_and_report(&world, ADA, DEAD).await;
    world.clock.advance(MINUTE);
    report(&world, &message_id.unwrap(), "complained").await;

    assert_eq!(lift(&world, json!({ "domain": "gmail.com" })).await, (1, 0));
    assert_eq!(retry_bounced(&world, false).await, ["sent_again"]);
    assert!(gets_mail(&world, ADA).await);
    assert_eq!(list_items(&world, "/v1/suppressions").await[0]["reason"], "complained");
}

#[tokio::test]
async fn a_bounce_from_before_the_lift_blocks_nobody_again() {
    let world = world_with(|_| {}).await;
    let (_, slow) = send(&world, ADA).await;
    send_and_report(&world, ADA, DEAD).await;
    world.clock.advance(MINUTE);
    let bounce = json!({ "bounce": { "type": "Permanent", "diagnosticCode": [DEAD] } });
    let late = event(&world, &slow.unwrap(), "email.bounced", &bounce);
    assert_eq!(lift(&world, json!({})).await, (1, 0));
    ok(post_event(&world, "late", &late).await);
    assert!(gets_mail(&world, ADA).await);
}

#[tokio::test]
async fn the_retry_for_a_span_and_a_domain_takes_only_its_people_also_in_cc() {
    let world = world_with(|_| {}).await;
    send_and_report(&world, "before@gmail.com", DEAD).await;
    world.clock.advance(HOUR);
    let mut span = json!({ "bouncedFrom": world.clock.now().to_string(), "domain": "gmail.com" });
    for (to, reply) in [(ADA, DEAD), ("bob@example.com", DEAD), ("eve@gmail.com", DMARC)] {
        send_and_report(&world, to, reply).await;
    }
    send(&world, json!(["kim@example.com", ADA, "bob@example.com"])).await;
    let from = world.clock.now().minus(DAY).to_string();
    assert_eq!(lift(&world, json!({ "bouncedFrom": from })).await, (3, 0));

    // The operator log has the span, and the domain as its hash.
    let domain = ok(operator_post(&world, LIFT, &span).await)["domain"].take();
    span["scope"] = json!("bounced");
    for domain in [domain, json!("gmail.com")] {
        span["domain"] = domain;
        ok(operator_post(&world, "/v1/queues/main/retry-dead", &span).await);
        world.consume_all_once().await;
        let copies = world.mailer.accepted_json().split_off(5);
        assert_eq!(
            Vec::from_iter(copies.iter().map(|mail| &mail["to"])),
            [&json!([ADA]); 2]
        );
    }
}
