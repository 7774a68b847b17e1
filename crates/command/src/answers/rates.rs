//! Answers how much email has arrived: in a sentence, by family and by day.

use serde_json::Value;

use super::answer::Answer;
use crate::response::{list, number, text};
use crate::show::duration;
use sealpost::operate::wording::{Step, counted, grouped, percent};

pub(super) fn rates(body: &Value, answer: &mut Answer) {
    let (total, limits) = (
        body.get("total").unwrap_or_default(),
        body.get("limits").unwrap_or_default(),
    );
    let period = format!("Since {} (UTC)", text(body, "from"));
    if number(total, "sent") == 0 {
        return answer.say(&format!("{period}, no email was sent."));
    }
    let [sent, delivered, bounced, complained, _] = cells(total, true);
    let sent = if sent == "1" {
        "1 email was".to_owned()
    } else {
        counted(number(total, "sent"), "email") + " were"
    };
    let limit = |name| percent(limits.get(name).and_then(Value::as_f64).unwrap_or_default());
    let (bounces, complaints) = (limit("bouncePercent"), limit("complaintPercent"));
    let limits = match text(limits, "provider") {
        "" => format!("Keep bounces below {bounces}, and complaints below {complaints}."),
        provider => format!("{provider}'s limits are {bounces} for bounces and {complaints} for complaints."),
    };
    let families = Vec::from_iter(list(body, "items").filter(|family| number(family, "sent") > 0));
    let has_reports = |family: &Value| family.get("reportsDelivery") != Some(&Value::Bool(false));
    let to = match number(total, "recipients") {
        recipients if recipients > number(total, "sent") => format!(" to {}", counted(recipients, "recipient")),
        _ => String::new(),
    };
    answer.say(&if families.iter().any(|family| has_reports(family)) {
        format!(
            "{period}, {sent} sent{to}: {delivered} delivered, {bounced} bounced, and {complained} marked as spam. {limits}"
        )
    } else {
        format!("{period}, {sent} sent. SMTP has no reports of deliveries.")
    });

    let row = |name: &str, counts: &Value| {
        let [sent, delivered, bounced, complained, time] = cells(counts, has_reports(counts));
        [
            text(counts, name).to_owned(),
            sent,
            delivered,
            bounced,
            complained,
            time,
        ]
    };
    let columns = |first| [first, "Sent", "Delivered", "Bounced", "Marked as spam", "95% within"];
    answer.table(
        columns("Family"),
        &Vec::from_iter(families.iter().map(|family| row("family", family))),
    );
    answer.table(
        columns("Day"),
        &Vec::from_iter(list(total, "days").map(|day| row("day", day))),
    );
    if number(total, "bounced") > 0 {
        answer.next(&[Step::new(
            "See the emails that did not arrive",
            "mails",
            &[("which", "unreached")],
        )]);
    }
}

fn cells(counts: &Value, has_reports: bool) -> [String; 5] {
    let with_share = |name, share| match (number(counts, name), counts.get(share).and_then(Value::as_f64)) {
        (mails @ 1.., Some(share)) => format!("{} ({})", grouped(mails), percent(share.max(f64::MIN_POSITIVE))),
        (mails, _) => grouped(mails),
    };
    [
        grouped(number(counts, "sent")),
        if has_reports {
            grouped(number(counts, "delivered"))
        } else {
            "No reports".to_owned()
        },
        with_share("bounced", "bouncePercent"),
        with_share("complained", "complaintPercent"),
        counts
            .get("acceptP95Ms")
            .and_then(Value::as_i64)
            .map(duration)
            .unwrap_or_default(),
    ]
}
