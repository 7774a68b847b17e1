//! Tests that every mail which an earlier release stored reaches the right state after the upgrade, and goes out at
//! most once.
//!
//! A *record* holds a release's requests and responses. It lists the mails by *stage*, a name for a mail's situation at
//! the upgrade. For example, the provider had accepted the mail `answer_lost`, but its response never arrived. After
//! the upgrade that mail must become `sent`, and the provider must still have only one copy.
//!
//! The test migrates each release's database, runs the Worker for two simulated days, and collects *faults*: messages
//! that describe what is wrong. `at_provider` is the list of mails that the fake provider has accepted by then.

use std::collections::BTreeSet;

use serde_json::{Map, Value as Json, json};

use crate::program::{Mail, Program, unix_ms};
use crate::{HOUR, apps, compare, corrected, list, members, open_unchanged, records, text};

/// The expected state two days after the upgrade, with the space-separated stages that must reach it.
///
/// The provider must have accepted each `sent` or `unknown` mail exactly once, and no other mail. A state has several
/// rows because later releases added stages. Prefixes such as `bare_`, `shop_` and `blog_` name the app.
const FINAL_STATES: &[(&str, &str)] = &[
    (
        "sent",
        "past_retention unknown_then_sent sent_again sent sent_scheduled sent_sent sent_delayed sent_delivered sent_failed \
         sent_suppressed sent_bounced sent_complained replayed demo_visitor held pledged decided invited letter_adopted \
         letter_mended campaign_one campaign_other announced one_time_code in_paused_family frozen_alone frozen_one \
         frozen_other answer_lost retry waiting waiting_for_later waiting_for_admission waiting_with_attachment \
         waiting_with_code claimed published forgotten bound_sent bound_frozen",
    ),
    (
        "sent",
        "bare_intent bare_email bare_batch_one bare_batch_other bare_pledge bare_demo bare_demo_held bare_invited \
         bare_renewal bare_renewal_waiting shop_intent shop_email shop_batch_one shop_batch_other shop_pledge shop_demo \
         shop_demo_held shop_invited shop_renewal shop_renewal_waiting blog_intent blog_email blog_batch_one \
         blog_batch_other blog_pledge blog_demo blog_demo_held blog_invited blog_renewal blog_renewal_waiting club_intent \
         club_email page_pledge after_refused last_after_refused before_invalid after_invalid two_replies email_scheduled \
         email_without_key several copy copy_of_dead shared_unknown_one large_file waiting_for_several waiting_batch_one \
         waiting_batch_other",
    ),
    (
        "sent",
        "resend_of_resend resend_waiting copy_of_copy copy_waiting counted_one counted_other bcc_left_out \
         waiting_bcc_left_out capped_one capped_other capped_email capped_intent streak_first streak_second streak_third \
         fell_back",
    ),
    (
        "sent",
        "within_pace paced_one paced_other rate_limited provider_down_tried provider_down_untried pending_bulk_one \
         pending_bulk_other",
    ),
    ("sent", "delivered_early requeued frozen_inline"),
    (
        "sent",
        "quota_refused quota_probe quota_backlog_one quota_backlog_other quota_backlog_last",
    ),
    (
        "sent",
        "among_losses after_losses put_off_for_address put_off_for_set_up put_off_for_neither",
    ),
    (
        "sent",
        "full_once full_twice full_again bounced_then_copied copy_of_bounced bounced_no_address bounced_disabled \
         bounced_full bounced_unclear bounced_authentication bounced_reputation bounced_content bounced_too_large \
         bounced_listed deferred_one deferred_other deferred_last row_late row_without_reply_to",
    ),
    ("sent", "bounced_then_canceled bounced_then_blocked"),
    ("failed", "sender_refused quota_probe_failed"),
    ("failed", "failed_for_address failed_for_set_up failed_for_neither"),
    (
        "expired",
        "dismissed_one dismissed_other dismissed_last expired_on_arrival expired_untried_one expired_untried_other",
    ),
    ("unknown", "chain chain_to_failed chain_to_waiting resend_unknown"),
    (
        "unknown",
        "unknown unknown_then_sent_again bound_unknown shared_unknown_other unknown_expired",
    ),
    ("failed", "unknown_then_not_sent failed resend_failed copy_failed"),
    ("dead_letter", "dead_recipient dead_pipeline dead_recipient_copied"),
    ("suppressed", "suppressed unsubscribed waiting_to_suppressed over_limit"),
    ("expired", "expired"),
    (
        "canceled",
        "canceled dead_recipient_chain dead_recipient_to_waiting copy_dead purged",
    ),
    ("shadowed", "shadowed"),
    ("external", "external"),
];

/// Checks that a mail reached the state `expected_status`, and that the provider accepted it as often as that state
/// implies.
async fn check_final_state(
    program: &Program,
    at_provider: &[Mail],
    stage: &str,
    expected_status: &str,
    mail: &Json,
) -> Vec<String> {
    let id = text(&mail["id"]);
    let mut mail_state = program.get(&format!("/v1/intents/{id}")).await;
    // For a mail that was sent again, the API reports its replacement's state. Read its own from the database.
    if stage == "chain_to_waiting" || corrected::REPLACEMENTS.iter().any(|(first, _)| *first == stage) {
        assert_eq!(mail_state["status"], "sent", "the id of {stage}");
        let own_state_sql =
            format!("SELECT json_object('status', status, 'cause', cause) FROM outbox WHERE id = '{id}'");
        mail_state = program.query_json(own_state_sql).await.remove(0);
    }
    let matching: Vec<&Mail> = at_provider.iter().filter(|sent| sent.message_id.contains(id)).collect();
    // Combine the acceptances from before the upgrade with those since.
    let before = list(&mail["accepted"]).iter().map(|acceptance| text(&acceptance["id"]));
    let ids: BTreeSet<&str> = before.chain(matching.iter().map(|sent| sent.id.as_str())).collect();
    let mut faults = Vec::new();
    if mail_state["status"] != expected_status {
        faults.push(format!(
            "{stage}: it should be {expected_status}, and is {} ({})",
            mail_state["status"], mail_state["cause"]
        ));
    }
    if ids.len() != usize::from(["sent", "unknown"].contains(&expected_status)) {
        faults.push(format!("{stage}: the provider took it {} times", ids.len()));
    }
    if expected_status == "sent" && !ids.contains(mail_state["providerMessageId"].as_str().unwrap_or_default()) {
        faults.push(format!(
            "{stage}: {} is not the id of its mail",
            mail_state["providerMessageId"]
        ));
    }
    // If the release had frozen the provider request, exactly that request must have been sent.
    let frozen = &mail["frozen"];
    let is_frozen_request = |sent: &&Mail| {
        frozen["idempotencyKey"] == sent.key.as_str() && frozen["bodySha256"] == sent.body_sha256.as_str()
    };
    // `bound_` stages use Cloudflare's binding, which has no idempotency key or raw body to compare.
    // A mail server has put off the `put_off_` stages, and the recorded settings give them to Resend.
    let is_for_resend = !stage.starts_with("bound_") && !stage.starts_with("put_off_");
    if !frozen.is_null() && is_for_resend && !matching.iter().all(is_frozen_request) {
        faults.push(format!("{stage}: its request was frozen, and another one went out"));
    }
    faults
}

/// Checks that no mail went out during a pause that the release had stored.
fn check_pauses(at_provider: &[Mail], record: &Json) -> Vec<String> {
    let mut faults = Vec::new();
    let recorded_at = unix_ms(&record["recordedAt"]);
    for pause in list(&record["lists"]["/v1/pauses"]["items"]) {
        let time = recorded_at..unix_ms(&pause["until"]);
        // The mails in a pause's scope are recognised by the start of the header that has their id. Only with
        // Resend is that header a `Message-ID`, which begins with `<`.
        let prefix = match text(&pause["scope"]) {
            "*" => "",
            "invitation" => "<inv_",
            // With the recorded settings, only this family uses Cloudflare.
            "report" | "provider:cloudflare" => "rpt_",
            "report_test" => "<rpx_",
            "provider:resend" => "<",
            other => panic!("a pause of {other}"),
        };
        let is_paused = |sent: &&Mail| sent.message_id.starts_with(prefix);
        let early = at_provider
            .iter()
            .filter(is_paused)
            .filter(|sent| time.contains(&sent.at));
        faults.extend(early.map(|sent| format!("{}: it went out during the pause of {}", sent.to, pause["scope"])));
    }
    faults
}

/// Checks that waiting mails kept their attachments and one-time links.
fn check_contents(at_provider: &[Mail], mails: &Map<String, Json>) -> Vec<String> {
    let mut faults = Vec::new();
    let mail_to = |name: &str| {
        at_provider
            .iter()
            .rfind(|sent| sent.to == format!("{name}@example.com"))
    };
    for stage in ["waiting_with_attachment", "bound_frozen"] {
        let mail = mail_to(&stage.replace('_', "-"));
        if mails.contains_key(stage) && mail.is_none_or(|sent| sent.files != ["report.csv"]) {
            faults.push(format!("{stage}: its attachment is not in the mail"));
        }
    }
    // The waiting correction of this mail must reuse the first mail's one-time link.
    if mail_to("one-time-code")
        .is_none_or(|sent| !sent.text.contains("/cancel/first") || sent.text.contains("/cancel/second"))
    {
        faults.push("waiting_with_code: the link of the first mail is not in it".to_owned());
    }
    faults
}

/// The release left an unread mail request in the `letterbox` table, and a provider event without a matching mail.
/// Checks that both have been processed.
async fn check_unprocessed_input(program: &Program, mails: &Map<String, Json>) -> Vec<String> {
    let mut faults = Vec::new();
    let path = format!("/v1/intents?ids=letter-waiting,{}", text(&mails["answer_lost"]["id"]));
    let responses = program.get(&path).await;
    let expected =
        json!([{ "asked": "letter-waiting", "status": "sent" }, { "status": "sent", "delivery": "delivered" }]);
    compare(
        "letter_waiting and answer_lost",
        &expected,
        &responses["intents"],
        &mut faults,
    );
    faults
}

/// Gives the fake provider the frozen requests that it had accepted, so that it deduplicates their retries.
fn seed_provider(program: &Program, mails: &Map<String, Json>) {
    for mail in mails.values().filter(|mail| !mail["frozen"].is_null()) {
        list(&mail["accepted"])
            .iter()
            .for_each(|acceptance| program.seed_provider(&mail["frozen"], acceptance));
    }
}

/// The app gave this mail an `id`. While it waits, a request with that `id` is a duplicate even under another key.
async fn assert_waiting_mail_blocks_its_id(program: &Program, mails: &Map<String, Json>) {
    let mut with_same_id = mails["waiting_for_later"]["request"].clone();
    with_same_id["body"]["intents"][0]["idempotencyKey"] = "another fact".into();
    let (_, response) = program.request(&with_same_id).await;
    assert_eq!(response["intents"][0]["duplicateOf"], "id", "{response}");
}

#[tokio::test]
async fn every_stored_mail_reaches_its_expected_final_state() {
    for record in records() {
        let mails = members(&record["mails"]);
        let program = open_unchanged(&record).await;
        seed_provider(&program, mails);
        assert_waiting_mail_blocks_its_id(&program, mails).await;
        program.run_for(8 * HOUR, HOUR / 2).await;
        program.run_for(40 * HOUR, 4 * HOUR).await;
        let at_provider = program.mails();
        let (mut faults, mut checked_stages) = (Vec::new(), 0);
        for (expected_status, stages) in FINAL_STATES {
            for stage in stages.split(' ').filter(|stage| mails.contains_key(*stage)) {
                // From 0.4.0 on, the release itself has canceled the dead letter that it copied.
                let events = list(&mails[stage]["answer"]["events"]);
                let is_replaced = events.iter().any(|event| event["cause"] == "replaced_by_copy");
                let expected_status = if is_replaced { "canceled" } else { expected_status };
                faults.extend(check_final_state(&program, &at_provider, stage, expected_status, &mails[stage]).await);
                checked_stages += 1;
            }
        }
        assert_eq!(
            checked_stages,
            mails.len(),
            "every stage must be listed in FINAL_STATES"
        );
        faults.extend(check_pauses(&at_provider, &record));
        faults.extend(check_contents(&at_provider, mails));
        if apps::has_apps(&record) {
            faults.extend(apps::faults_at_provider(&at_provider, &record));
        }
        faults.extend(check_unprocessed_input(&program, mails).await);
        assert_eq!(faults, Vec::<String>::new());
    }
}
