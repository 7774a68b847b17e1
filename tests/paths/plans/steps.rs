//! The *tour* exercises the Worker until it has sent every SQL statement but the backup's, so that tests can check the
//! query plans and the JSON members that are read. For a new statement, add a step that makes it run.
//!
//! Most steps assert nothing. They act on `world`, the Worker with its fake services, and `collect_statements`
//! notes what has been sent since its last call.
//!
//! To *record* a mail is to submit it, and to *deliver* it is to hand its queue message to the Worker, which then tries
//! to send it. A *tick* is one run of the cron job, and the *letterbox* is a table into which apps write mail requests.

use std::collections::BTreeMap;
use std::time::Duration;

use sealpost::db::backup::{REPLACED, TABLES, load};
use sealpost::mail::family::Mode;
use sealpost::ports::file_store::FileStore as _;
use serde_json::{Value as Json, json};

use super::Tour;
use crate::flows::FORM_ORIGIN;
use sealpost_testkit::internals::trial_write;
use sealpost_testkit::{
    APP, DAY, HOUR, MINUTE, Request, TestWorld, click_unsubscribe_link, config_with, event, file,
    internals::{NewIntent, have_codes_to_repeat, note_database_failure, once, prune_early, refusals, samples},
    message_ids, notice_with_key, operator_post, policy_with, post_event, queue_message_for, queue_provider_event,
    record_bulk_mails, report_intent,
};

/// Enables public forms with Turnstile, look-ups at the provider and posted alarms, so that their statements run too.
const SETTINGS: &[(&str, &str)] = &[
    ("FORM_ORIGINS", FORM_ORIGIN),
    ("TURNSTILE_SECRET", "a secret"),
    ("RESEND_READ_KEY", "re_full"),
    ("ALARM_URL", "https://pager.example/hook"),
];

/// Runs the steps in order. They share one database, and later steps use the mails of earlier ones.
pub async fn run_tour() -> Tour {
    let world = TestWorld::with(config_with(SETTINGS)).await.with_file_store();
    let mut tour = Tour {
        world,
        seen_statements: BTreeMap::new(),
        arguments_by_statement: BTreeMap::new(),
        stored_json: BTreeMap::new(),
    };
    // `ALARM_URL` refuses the first alarms.
    tour.world.logs.refuses_alarm_posts.set(true);
    // Only while nothing is paused does a lone mail get a deferred claim.
    tour.post_as_app("/emails", crate::emails::email("lone"), 200).await;
    cover_mails(&mut tour).await;
    tour.world.logs.refuses_alarm_posts.set(false);
    cover_operators(&mut tour).await;
    tour.cover_resend_api().await;
    tour.cover_file_store_with_several_pages().await;
    tour.cover_isolated_app().await;
    tour.cover_reused_batch_key().await;
    tour.cover_resend_proxy().await;
    // Between the remaining steps, turn on pausing on bounces, a daily limit and deletion, which have their own SQL.
    tour.world.config = crate::pause_on_bounces::config_with_bounce_pause();
    tour.tick_and_deliver().await;
    tour.cover_events().await;
    tour.cover_stalled_upload().await;
    tour.cover_optional_mail_members().await;
    tour.cover_recipient_limit_and_failing_template().await;
    tour.cover_shadow_mode_and_default_deadline().await;
    tour.cover_erasure_from_letterbox().await;
    tour.world.config = crate::daily_limit::config("shop: per_day=1");
    crate::daily_limit::submit(&tour.world, "shop", 0..2).await;
    tour.world.clock.advance(DAY);
    tour.tick_and_deliver().await;
    tour.world.config = config_with(crate::deletion::SETTINGS);
    tour.tick_and_deliver().await;
    tour.cover_urgent_mails().await;
    Box::pin(tour.cover_quota()).await;
    Box::pin(tour.cover_dismissal()).await;
    Box::pin(tour.cover_arrival()).await;
    tour
}

/// Steps are grouped because each takes room in its caller's stack frame, and all in one would overflow the stack.
async fn cover_mails(tour: &mut Tour) {
    tour.cover_providers().await;
    tour.cover_sending().await;
    tour.cover_refused_calls().await;
    tour.cover_budget().await;
    tour.cover_quiet_hours().await;
    tour.cover_cancellation().await;
    tour.cover_flows().await;
    tour.cover_replays().await;
    tour.cover_unknown_mails().await;
}

async fn cover_operators(tour: &mut Tour) {
    tour.cover_suppressions_and_pauses().await;
    tour.cover_dead_letters().await;
    tour.cover_quarantine().await;
    tour.cover_operations().await;
    tour.cover_direct_statements().await;
}

impl Tour {
    async fn cover_arrival(&mut self) {
        let world = Box::pin(crate::arrival::world_after_an_incident()).await;
        world.clock.advance(MINUTE);
        world.tick().await;
        let usual = std::mem::replace(&mut self.world, world);
        self.collect_statements().await;
        self.world = usual;
    }

    async fn cover_dismissal(&mut self) {
        let world = Box::pin(crate::troubles::world_with_missing_family()).await;
        operator_post(&world, "/v1/alarms/requests_refused/dismiss", &json!({})).await;
        world.clock.advance(MINUTE);
        world.tick().await;
        Box::pin(crate::browser::Browser::sign_in(&world)).await;
        crate::app_outbox::hand_over(&world, MINUTE, &[report_intent("late", json!(null))]).await;
        crate::sweeps::hand_over_with(&world, "expected", 99).await;
        crate::sweeps::report(&world).await;
        crate::table_marks::shut_out(&world).await;
        let usual = std::mem::replace(&mut self.world, world);
        self.collect_statements().await;
        self.world = usual;
    }

    /// Lets the provider refuse for its quota, and gives the backlog a turn.
    async fn cover_quota(&mut self) {
        let mut world = TestWorld::with(config_with(SETTINGS)).await;
        world.config.providers.of_families.insert("notice".into(), "resend");
        world.record_notices(20).await;
        world.consume_all_once().await;
        world.mailer.fault_times("daily_quota", 2);
        world.record(&["a", "b", "c"].map(notice_with_key)).await;
        world.run_with_redelivery_for(15 * MINUTE, MINUTE).await;
        let usual = std::mem::replace(&mut self.world, world);
        self.collect_statements().await;
        self.world = usual;
    }

    /// A mail server that refuses recipients, and a provider that is paused and returns.
    async fn cover_providers(&mut self) {
        let original_config = std::mem::replace(&mut self.world.config, config_with(crate::smtp::SETTINGS));
        crate::smtp::script_unexplained_refusals(&self.world, 1);
        let id = self.world.record_one(notice_with_key("moves")).await;
        self.world.deliver_ids(&[&id]).await;
        crate::smtp::send_partly_refused_mail(&self.world).await;
        self.world.config = config_with(crate::fallback::SETTINGS);
        self.world.mailer.fault_once("invalid_key");
        self.world.clock.advance(2 * MINUTE);
        self.world.deliver_ids(&[&id]).await;
        self.world.lift_pause("provider%3Aresend").await;
        self.world.tick().await;
        self.world.deliver_ids(&[&id]).await;
        self.world.config = original_config;
        self.collect_statements().await;
    }

    /// An urgent mail that is throttled, and one that waits for a health check.
    async fn cover_urgent_mails(&mut self) {
        let mut config = config_with(&[("PACE_PER_SECOND", "8"), ("PROVIDER_WINDOW_MS", "0")]);
        config.policy = policy_with(|family| family.urgent = family.name == "notice");
        config.timing = config.timing.for_families(config.policy);
        let original_world = std::mem::replace(&mut self.world, TestWorld::with(config).await);
        self.world.mailer.fault_once("rate_limit");
        self.world.mailer.fault_once("service_unavailable");
        for key in ["throttled", "checked"] {
            self.world.record_one(notice_with_key(key)).await;
        }
        self.collect_statements().await;
        self.world = original_world;
    }

    /// Follows mails through a pause, a conflicting repeat, stray queue messages and an unsubscribe click.
    async fn cover_sending(&mut self) {
        let ids = self.world.record_notices(3).await;
        self.world
            .record(&[report_intent("w1", json!([file("a.pdf", 3)]))])
            .await;
        self.collect_statements().await;
        self.world.mailer.fault_once("invalid_key");
        self.world.consume_all_once().await;
        self.collect_statements().await;
        // After the pause, the first round sends one mail as a test, and the second sends the rest.
        self.world.clock.advance(HOUR);
        for _ in 0..2 {
            self.tick_and_deliver().await;
        }
        // Reuse the first mail's key with another text.
        let mut other = notice_with_key("n0");
        other["content"]["text"] = json!("Bad news.");
        self.post_as_app("/v1/intents", json!({ "intents": [other] }), 409)
            .await;
        let unusual_input = [
            queue_message_for(&ids[0]),
            queue_message_for("ntc_nobody123"),
            "what?".to_owned(),
        ];
        self.world.deliver_from_dead_letter_queue(&unusual_input).await;
        self.world.deliver_bodies(&unusual_input).await;
        self.collect_statements().await;
        self.world.get(&format!("/v1/intents/{}", ids[0]), APP).await;
        // The recipient unsubscribes, and is subscribed again.
        click_unsubscribe_link(&self.world, &ids[0]).await;
        self.post_as_app(
            "/v1/resubscribe",
            json!({ "to": "n0@example.com", "family": "notice" }),
            200,
        )
        .await;
    }

    async fn cover_budget(&mut self) {
        let refusal = crate::plan_limit::blocked("BLOCKED_BUDGET");
        self.world.transport.fault_next_containing("INTO letters", refusal);
        self.post_as_app("/emails", crate::emails::email("over-budget"), 503)
            .await;
    }

    async fn cover_refused_calls(&mut self) {
        self.advance_to_hour(10);
        record_bulk_mails(&self.world, "campaign", "c", 2).await;
        // A refused batch is split, and its mails are sent singly.
        self.world.mailer.fault_once("refuse");
        self.tick_and_deliver().await;
        self.advance_to_hour(11);
        self.tick_and_deliver().await;
        // A refusal of the retry shows that the ambiguous first call was not accepted either.
        self.world.record(&[notice_with_key("bad")]).await;
        self.world.mailer.fault_once("internal_error");
        self.world.mailer.fault_once("refuse");
        self.world.consume_all_once().await;
        self.advance_to_hour(12);
        self.tick_and_deliver().await;
    }

    async fn cover_quiet_hours(&mut self) {
        // Make a campaign mail due at night, so that the consumer has to defer it.
        self.advance_to_hour(22);
        let night_mail = record_bulk_mails(&self.world, "campaign", "night", 1).await.remove(0);
        let due = "UPDATE outbox SET not_before = NULL WHERE id = ?1";
        self.world.sql(due, vec![night_mail.as_str().into()]).await;
        self.world.deliver_ids(&[&night_mail]).await;
        self.collect_statements().await;
        assert_eq!(self.world.cause(&night_mail).await, "outside_hours");
        self.advance_to_hour(8);
    }

    async fn cover_cancellation(&mut self) {
        let row = |name: &str, value: Json| {
            let mut row = sealpost_testkit::notice_with_key("moved");
            row[name] = value;
            [row]
        };
        for (name, value) in [
            ("revision", json!(1)),
            ("replace", json!(true)),
            ("cancel", json!(true)),
        ] {
            crate::app_outbox::hand_over(&self.world, Duration::ZERO, &row(name, value)).await;
        }
        for (name, value) in [("revision", json!(1)), ("replace", json!(true))] {
            let [mut changed] = row(name, value);
            changed["content"]["subject"] = json!("Changed");
            crate::app_outbox::hand_over(&self.world, Duration::ZERO, &[changed]).await;
        }
        let keys = json!({ "keys": [{ "family": "notice", "idempotencyKey": "moved" }] });
        self.post_as_app("/v1/keys/status", keys, 200).await;
        let waiting_id = self.world.record_one(notice_with_key("waits")).await;
        self.post_as_app(&format!("/v1/intents/{waiting_id}/cancel"), json!({}), 200)
            .await;
    }

    /// Covers the letterbox, and the ready-made endpoints for forms, applications, renewal notices and invitations.
    async fn cover_flows(&mut self) {
        for id in ["letter-a", "letter-b"] {
            self.world.put_in_letterbox(id, &notice_with_key(id).to_string()).await;
        }
        self.world.put_in_letterbox("letter-bad", "{}").await;
        let person = |id: &str| json!({ "id": id, "name": "Ada", "email": "ada@example.com" });
        let form_with = |id: &str, more: Json| {
            let mut form = person(id);
            form.as_object_mut().unwrap().extend(more.as_object().unwrap().clone());
            form
        };
        self.post_as_app("/v1/flows/demo-requests", person("form-0001"), 202)
            .await;
        // Repeat the form with a Turnstile token that has expired meanwhile.
        let again = form_with("form-0001", json!({ "turnstileToken": "expired" })).to_string();
        let request = Request {
            method: "POST",
            path: "/v1/flows/demo-requests",
            origin: Some(FORM_ORIGIN),
            content_type: Some("application/json"),
            body: Some(again.as_bytes()),
            ..Request::default()
        };
        assert_eq!(self.world.handle(&request).await.body["duplicate"], true);
        self.collect_statements().await;
        let pledge = json!({ "amount": "5", "currency": "EUR", "beneficiary": "School" });
        self.post_as_app("/v1/flows/pledges", form_with("form-0002", pledge), 202)
            .await;
        let application = form_with("app-0001", json!({ "programme": "Mentoring" }));
        self.post_as_app("/v1/flows/applications", application, 202).await;
        let decide = "/v1/flows/applications/app-0001/decision";
        let accepted = self.post_as_app(decide, json!({ "decision": "accepted" }), 202).await;
        let reversed = json!({ "decision": "declined", "replaces": accepted["mail"]["id"] });
        self.post_as_app(decide, reversed, 202).await;
        let corrected = crate::flows::renewals::notice(1, 20);
        self.post_as_app("/v1/flows/renewal-notices", json!({ "notices": [corrected] }), 202)
            .await;
        let invited = json!({
            "programmeId": "mentoring-2027", "programme": "Mentoring", "inviterName": "Grace",
            "acceptUrl": "https://www.example.com/i/{invitation}", "colleagues": ["ada@example.com"],
        });
        let invited = self.post_as_app("/v1/flows/invitations", invited, 202).await;
        let invitation_id = invited["colleagues"][0]["invitationId"].as_str().unwrap().to_owned();
        for path in [
            "applications?state=open",
            "applications?state=all",
            "invitations?programmeId=mentoring-2027",
            &format!("invitations/{invitation_id}"),
        ] {
            self.world.get(&format!("/v1/flows/{path}"), APP).await;
            self.collect_statements().await;
        }
        self.post_as_app("/v1/wake", json!({ "ids": ["letter-a"] }), 200).await;
        self.tick_and_deliver().await;
        self.operator_post("/v1/parking/box-letter-bad/replay", json!({})).await;
    }

    /// Covers a replay (a resubmission of many mails), its dry run, and recording mails that another system has sent.
    async fn cover_replays(&mut self) {
        let mut named = notice_with_key("r1");
        named["id"] = json!("r");
        let with_code = json!({
            "family": "renewal_notice", "idempotencyKey": "renewal", "to": "ada@example.com",
            "businessAt": self.world.clock.now().plus(2 * DAY).to_string(),
            "data": { "customerName": "Ada", "plan": "Pro", "renewsOn": "1 May", "amount": "EUR 5", "manageUrl": "https://example.com/" },
            "secret": { "cancelUrl": "https://example.com/c" },
        });
        let mut without_code = with_code.clone();
        (without_code["revision"], without_code["secret"]) = (json!(1), json!(null));
        let mut body = json!({ "batch": "b", "intents": [named, with_code, without_code] });
        self.post_as_app("/v1/replays", body.clone(), 202).await;
        body["dryRun"] = json!(true);
        self.post_as_app("/v1/replays", body, 200).await;
        let sent_elsewhere = json!({ "batch": "b", "mode": "backfill", "intents": [notice_with_key("elsewhere")] });
        self.post_as_app("/v1/replays", sent_elsewhere, 200).await;
    }

    /// Covers mails that may or may not have been sent (`unknown`) with each verdict of an operator, and provider
    /// events.
    async fn cover_unknown_mails(&mut self) {
        let intents: Vec<Json> = (0..4).map(|number| notice_with_key(&format!("u{number}"))).collect();
        let ids = self.world.record(&intents).await;
        // The responses are lost. After a day the provider has forgotten the idempotency keys, so no retry is safe.
        self.world.mailer.fault_always("accept_then_drop");
        self.world.consume_all_once().await;
        self.world.mailer.clear_faults();
        self.world.clock.advance(25 * HOUR);
        self.world
            .deliver_ids(&ids.iter().map(String::as_str).collect::<Vec<_>>())
            .await;
        self.collect_statements().await;
        for (id, verdict) in ids.iter().zip([
            json!({ "verdict": "sent", "messageId": "m1" }),
            json!({ "verdict": "not_sent" }),
            json!({ "verdict": "send_again" }),
        ]) {
            for _ in 0..2 {
                self.operator_post(&format!("/v1/unknown/{id}/resolve"), verdict.clone())
                    .await;
            }
        }
        self.operator_post(&format!("/v1/unknown/{}/look-up", ids[3]), json!({}))
            .await;
        self.tick_and_deliver().await;
        let message_id = message_ids(&self.world).remove(0);
        queue_provider_event(&self.world, &message_id, "email.delivered").await;
        self.collect_statements().await;
        let known = event(&self.world, &message_id, "email.bounced", &json!({}));
        let unusual_input = known.replace("email.bounced", "email.teleported");
        for (event_id, body) in [("evt_1", known), ("evt_2", unusual_input)] {
            post_event(&self.world, event_id, &body).await;
            self.collect_statements().await;
        }
        // Make the quarantined second event readable, as if a later version understood its type.
        let later = "UPDATE parking SET body = replace(body, 'teleported', 'delivered'),
          body_bytes = length(replace(body, 'teleported', 'delivered')) WHERE source = 'receipts'";
        self.world.sql(later, vec![]).await;
    }

    async fn cover_suppressions_and_pauses(&mut self) {
        let recipient = json!({ "address": "ada@example.com" });
        for path in ["/v1/suppressions", "/v1/suppressions/look-up", "/v1/suppressions/lift"] {
            self.operator_post(path, recipient.clone()).await;
        }
        let unsubscribed = json!({ "address": "left@example.com", "reason": "unsubscribed" });
        self.operator_post("/v1/suppressions", unsubscribed).await;
        self.operator_post("/v1/suppressions/export", json!({ "addresses": ["bo@example.com"] }))
            .await;
        for undo in [false, true] {
            let list =
                json!({ "addresses": ["bo@example.com"], "reason": "bounced", "importId": "the-list", "undo": undo });
            self.operator_post("/v1/suppressions/import", list).await;
        }
        let until = self.world.clock.now().plus(MINUTE).to_string();
        let pause = json!({ "scope": "announcement", "until": until, "reason": "manual" });
        self.operator_post("/v1/pauses", pause).await;
        self.operator_post("/v1/pauses/announcement/lift", json!({})).await;
    }

    /// Covers mails that cannot be sent.
    async fn cover_dead_letters(&mut self) {
        // Two mails cannot be rendered: one is refused at intake, and the other loses its stored content.
        let invalid_data =
            json!({ "family": "pledge_receipt", "key": { "pledgeId": "p" }, "to": "p@example.com", "data": {} });
        self.post_as_app("/v1/intents", json!({ "intents": [invalid_data] }), 422)
            .await;
        let dead = self.world.record_one(notice_with_key("dead")).await;
        self.world.lose_content(&dead).await;
        self.world.deliver_ids(&[&dead]).await;
        // This mail is given up for crashing its consumer too often, and an operator sends a copy of it.
        let replaced = self.world.record_one(notice_with_key("replaced")).await;
        let mark_as_crashing = "UPDATE outbox SET lone_deaths = 99 WHERE id = ?1";
        self.world.sql(mark_as_crashing, vec![replaced.as_str().into()]).await;
        self.world.deliver_ids(&[&replaced]).await;
        self.operator_post(&format!("/v1/intents/{replaced}/send-again"), json!({}))
            .await;
        for dead in [json!({ "limit": 1 }), json!({ "seq": 1 })] {
            self.operator_post("/v1/queues/main/retry-dead", dead).await;
        }
    }

    /// Covers the quarantine (`parking`), which keeps unreadable input such as these two queue messages.
    async fn cover_quarantine(&mut self) {
        self.world
            .deliver_bodies(&["what else?".to_owned(), "and now?".to_owned()])
            .await;
        self.tick_and_deliver().await;
        let entries = self.operator_get("/v1/parking").await["items"].clone();
        for entry in entries.as_array().unwrap() {
            let path = format!("/v1/parking/{}", entry["hash"].as_str().unwrap());
            self.operator_get(&path).await;
            self.operator_post(&format!("{path}/replay"), json!({})).await;
            if entry["source"] != "queue" {
                self.operator_post(&format!("{path}/discard"), json!({})).await;
            }
        }
        self.operator_post("/v1/parking/discard", json!({ "source": "queue" }))
            .await;
    }

    /// Covers the operators' lists, and their remaining operations.
    async fn cover_operations(&mut self) {
        let waiting_id = self.world.record(&["w0", "w1"].map(notice_with_key)).await.remove(0);
        self.collect_statements().await;
        let day = self.operator_get("/v1/reconciliation").await["items"][0]["day"].clone();
        let day = format!("/v1/reconciliation/{}", day.as_str().unwrap());
        for path in [
            "/health",
            "/metrics",
            "/v1/alarms",
            "/v1/audit",
            "/v1/audit?first=oldest",
            "/v1/causes",
            "/v1/mails",
            "/v1/mails?which=sent",
            "/v1/mails?which=unreached",
            "/v1/parking?state=discarded",
            "/v1/pauses",
            "/v1/queues/main/stats",
            "/v1/queues/main/dead-letters",
            "/v1/rates",
            "/v1/replays",
            "/v1/replays/b",
            "/v1/suppressions",
            "/v1/undelivered",
            "/v1/unknown",
            &day,
            &format!("/v1/explain/{waiting_id}"),
        ] {
            self.operator_get(path).await;
        }
        for action in ["reveal", "cancel", "message", "send-again"] {
            self.operator_post(&format!("/v1/intents/{waiting_id}/{action}"), json!({}))
                .await;
        }
        self.operator_post("/v1/mails/reveal", json!({ "ids": [waiting_id] }))
            .await;
        for search in [json!({}), json!({ "q": "w0@example.com" })] {
            assert_eq!(
                operator_post(&self.world, "/v1/mails/search", &search).await.status,
                200
            );
        }
        self.collect_statements().await;
        // Clear the mails' search texts, so that the next search also runs the statements that rebuild them.
        self.world.sql("UPDATE outbox SET search_text = NULL", vec![]).await;
        self.world.transport.reset_round_trips();
        self.operator_post("/v1/mails/find", json!({ "q": "w0" })).await;
        let no_file = operator_post(
            &self.world,
            &format!("/v1/intents/{waiting_id}/file"),
            &json!({ "position": 0 }),
        )
        .await;
        assert_eq!(no_file.status, 404);
        let person = &self.operator_get(&format!("/v1/explain/{waiting_id}")).await["recipientHash"];
        self.operator_post(
            "/v1/recipients/forget",
            json!({ "recipientHash": person, "cancelWaiting": true }),
        )
        .await;
        self.operator_post(&format!("{day}/accept"), json!({})).await;
        self.operator_post("/v1/queues/main/try-now", json!({})).await;
        self.operator_post("/v1/recipients/forget", json!({ "address": "w0@example.com" }))
            .await;
        self.operator_post("/v1/queues/main/retry-dead", json!({ "scope": "purged" }))
            .await;
        self.operator_post("/v1/queues/main/purge", json!({ "orderId": "only-once" }))
            .await;
    }

    /// Covers the statements that no other step reaches.
    async fn cover_direct_statements(&mut self) {
        // Call the dashboard's statements directly: read its figures, end the session "over", and check that it has
        // ended.
        let database = self.world.database();
        let now = self.world.clock.now();
        trial_write(database).await.expect("written");
        samples::since(database, now).await.expect("read");
        refusals::recipients(database, "", "", (0, 0), 1).await.expect("read");
        once::mark_used(database, "over", now).await.expect("written");
        assert_eq!(once::is_used(database, "over").await, Ok(true));
        note_database_failure(database, now).await.expect("written");
        // No built-in template needs a one-time code.
        assert_eq!(
            have_codes_to_repeat(database, &[NewIntent::default()]).await,
            Ok(vec![false])
        );
        // Only a Durable Object prunes early, so call it directly, with a cut-off older than every mail.
        assert_eq!(
            prune_early(database, now, now.minus(Duration::from_secs(1 << 30))).await,
            Ok(0)
        );
        self.collect_statements().await;
    }

    /// Covers Resend's API with a scheduled mail that has several recipients and a file.
    async fn cover_resend_api(&mut self) {
        // A limit of nine mails for each recipient stops nothing, but makes the statements that count them run.
        self.world.config.policy = crate::recipient_limit::config_with_hourly_limit(9).policy;
        let mut mail = crate::emails::email("ada");
        mail["cc"] = json!("eve@example.com");
        mail["scheduled_at"] = json!("in 1 hour");
        mail["attachments"] = json!([file("a.pdf", 70_000)]);
        let id = self.post_as_app("/emails", mail, 200).await["id"]
            .as_str()
            .unwrap()
            .to_owned();
        for path in [
            format!("/emails/{id}"),
            "/emails".to_owned(),
            format!("/emails?before={id}"),
        ] {
            assert_eq!(self.world.get(&path, APP).await.status, 200);
        }
        let later = json!({ "scheduled_at": "in 2 hours" });
        self.world
            .call("PATCH", &format!("/emails/{id}"), APP, &[], &later)
            .await;
    }

    async fn cover_file_store_with_several_pages(&mut self) {
        for number in 0..300 {
            let store = self.world.files.as_ref().unwrap();
            store.put(&format!("test/{number}"), &Default::default()).await.unwrap();
        }
        self.tick_and_deliver().await;
    }

    /// Covers an app whose mails are kept apart from other apps' (`mails=own`).
    async fn cover_isolated_app(&mut self) {
        // An unnamed token is named by the first 8 digits of its hash.
        self.world.config = config_with(&[("PRODUCER_RULES", "d1990f97: mails=own")]);
        self.post_as_app("/v1/intents", json!({ "intents": [notice_with_key("own")] }), 202)
            .await;
        self.post_as_app("/v1/flows/invitations", crate::deployments::invitation(0), 202)
            .await;
        // Repeat the invitation without isolation.
        self.world.config = config_with(&[]);
        self.post_as_app("/v1/flows/invitations", crate::deployments::invitation(0), 202)
            .await;
    }

    async fn cover_reused_batch_key(&mut self) {
        for (to, status) in [("ada", 200), ("eve", 409)] {
            let batch = json!([to, "bo"].map(crate::emails::email));
            let response = self
                .world
                .call("POST", "/emails/batch", APP, &[("idempotency-key", "k")], &batch)
                .await;
            assert_eq!(response.status, status);
        }
    }

    async fn cover_resend_proxy(&mut self) {
        let proxy_config = crate::resend_proxy::config(&[("PACE_PER_SECOND", "8")]);
        let original_config = std::mem::replace(&mut self.world.config, proxy_config);
        assert_eq!(self.world.get("/contacts", "Bearer shop").await.status, 200);
        self.world.config = original_config;
    }

    /// Covers the feed, and a webhook whose endpoint refuses.
    async fn cover_events(&mut self) {
        assert_eq!(self.world.get("/v1/events", APP).await.status, 200);
        self.world.config = crate::webhook::config();
        self.world.app.responds(|_| Ok(500));
        self.tick_and_deliver().await;
        assert!(!self.world.run_webhook().await.is_empty());
        self.operator_get("/v1/webhook/undelivered").await;
        self.operator_post("/v1/webhook/retry", json!({})).await;
    }

    async fn cover_stalled_upload(&mut self) {
        // An upload that stalls is counted.
        self.world.memory = Some(Default::default());
        let mut stalled = crate::memory::stalled_file();
        stalled.app = "producer";
        self.world.upload(Duration::ZERO, &stalled).await;
        self.world.memory = None;
        self.collect_statements().await;
    }

    /// Covers the JSON members that only some mails have.
    async fn cover_optional_mail_members(&mut self) {
        self.world.config = config_with(&[("PROVIDER", "cloudflare"), ("EMAIL", "a binding")]);
        // The provider refuses a recipient, so the next request leaves out the `cc`.
        let mut mail = report_intent(
            "w2",
            json!([{ "filename": "a.png", "content": "QUJD", "contentId": "logo" }]),
        );
        mail["cc"] = json!("sales@example.com");
        mail["timeZone"] = json!("Asia/Tokyo");
        let id = self.world.record_one(mail).await;
        self.world.mailer.fail_binding_once("E_RECIPIENT_SUPPRESSED");
        for _ in 0..2 {
            self.world.deliver_ids(&[&id]).await;
            self.world.clock.advance(MINUTE);
        }
    }

    async fn cover_recipient_limit_and_failing_template(&mut self) {
        // With `max_per_recipient` set, submit a mail that has its own sender and secret link, and a corrected renewal
        // notice. Then remove a field from the first mail's data, so that its template fails.
        self.world.config = crate::recipient_limit::config_with_hourly_limit(9);
        let mail = json!({
            "family": "renewal_notice", "idempotencyKey": "fails", "to": "bo@example.com",
            "from": self.world.config.sender.from,
            "businessAt": self.world.clock.now().plus(2 * DAY).to_string(),
            "data": {
                "customerName": "Bo", "plan": "Pro", "renewsOn": "1 May", "amount": "EUR 5", "manageUrl": "https://example.com/",
                "secret": { "cancelUrl": "https://example.com/c" },
            },
        });
        let id = self.world.record_one(mail).await;
        let corrected = crate::flows::renewals::notice(2, 20);
        self.post_as_app("/v1/flows/renewal-notices", json!({ "notices": [corrected] }), 202)
            .await;
        let remove_plan = "UPDATE letters SET body = json_remove(body, '$.data.plan') WHERE outbox_id = ?1";
        self.world.sql(remove_plan, vec![id.as_str().into()]).await;
        self.world.deliver_ids(&[&id]).await;
    }

    async fn cover_shadow_mode_and_default_deadline(&mut self) {
        // A family in shadow mode, and a scheduled mail with a deadline.
        self.world.config.policy = policy_with(|family| match family.name {
            "notice" => family.mode = Mode::Shadow,
            _ => family.expires_after_s = Some(3_600),
        });
        self.world.record(&[notice_with_key("shadow")]).await;
        let mut mail = crate::emails::email("bo");
        mail["scheduled_at"] = json!("in 1 hour");
        let path = format!(
            "/emails/{}",
            self.post_as_app("/emails", mail, 200).await["id"].as_str().unwrap()
        );
        let later = json!({ "scheduled_at": "in 2 hours" });
        self.world.call("PATCH", &path, APP, &[], &later).await;
        self.collect_statements().await;
    }

    async fn cover_erasure_from_letterbox(&mut self) {
        // A refused letterbox row mentions a person whose data is then erased.
        self.world
            .put_in_letterbox("letter-eve", r#"{"to":"eve@example.com"}"#)
            .await;
        self.post_as_app("/v1/wake", json!({ "ids": ["letter-eve"] }), 200)
            .await;
        self.operator_post("/v1/recipients/forget", json!({ "address": "eve@example.com" }))
            .await;
        // Another mail has her in `cc` and `bcc`, where an erasure reads addresses and names.
        let mut mail = notice_with_key("with-eve");
        mail["cc"] = json!("Eve <eve@example.com>");
        mail["bcc"] = json!("Eve <eve@example.com>");
        self.world.record_one(mail).await;
        self.collect_statements().await;
    }

    /// Sends the statement that a restore puts together. The database refuses it, because no restore has begun.
    pub async fn cover_restore(&mut self) {
        let contents = TABLES.iter().find(|table| table.name == "letters").unwrap();
        let columns = ["outbox_id", "body"].map(String::from);
        let row = vec![json!("id"), json!("{}")];
        let database = self.world.database();
        let loaded = load::insert(database, "bkp_1", None, contents, &columns, vec![row], false).await;
        assert_eq!(loaded.unwrap_err().refused_by(), Some(REPLACED));
        self.collect_statements().await;
    }
}
