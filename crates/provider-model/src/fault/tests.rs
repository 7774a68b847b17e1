//! Tests how the fake provider's fault rules are matched, counted and validated.

use super::*;

fn read(json: &str) -> Fault {
    serde_json::from_str(json).unwrap()
}

/// Makes this many requests, and returns the fault that hit each.
fn kinds(faults: &mut Faults, requests: usize) -> Vec<Option<FaultKind>> {
    (0..requests)
        .map(|_| faults.take(Some("k"), &[]).map(|fault| fault.kind))
        .collect()
}

#[test]
fn a_rule_skips_then_hits_then_is_used_up() {
    let mut faults = Faults::default();
    faults
        .add(vec![read(r#"{"kind":"internal_error","skip":1,"count":2}"#)])
        .unwrap();
    let hit = Some(FaultKind::InternalError);
    assert_eq!(kinds(&mut faults, 4), [None, hit, hit, None]);
    let rule = &faults.rules()[0];
    assert_eq!((rule.skipped, rule.hits), (1, 2));
}

#[test]
fn a_count_of_minus_one_applies_until_the_rules_are_cleared() {
    let mut faults = Faults::default();
    faults.add(vec![read(r#"{"kind":"stall","count":-1}"#)]).unwrap();
    assert!(kinds(&mut faults, 50).iter().all(Option::is_some));
    faults.clear();
    assert_eq!(kinds(&mut faults, 1), [None]);
}

#[test]
fn the_first_matching_rule_wins_until_it_is_used_up() {
    let mut faults = Faults::default();
    faults
        .add(vec![
            Fault::once(FaultKind::RateLimit),
            Fault::once(FaultKind::NoContent),
        ])
        .unwrap();
    assert_eq!(
        kinds(&mut faults, 3),
        [Some(FaultKind::RateLimit), Some(FaultKind::NoContent), None]
    );
}

#[test]
fn a_condition_looks_for_parts_of_the_key_and_of_a_recipient() {
    let rule = read(r#"{"kind":"refuse","match":{"key":"ord_","to":"ada@"}}"#);
    let to = ["bob@acme.test".to_owned(), "ada@acme.test".to_owned()];
    assert!(rule.applies_to(Some("env.ord_1"), &to));
    assert!(!rule.applies_to(Some("env.inv_1"), &to));
    assert!(!rule.applies_to(None, &to));
    assert!(!rule.applies_to(Some("env.ord_1"), &to[..1]));
}

#[test]
fn no_rule_is_added_if_one_is_invalid() {
    let mut faults = Faults::default();
    let cases = [
        (r#"{"kind":"stall","count":0}"#, FaultError::Count),
        (r#"{"kind":"stall","count":-2}"#, FaultError::Count),
        (r#"{"kind":"slow","ms":600001}"#, FaultError::Delay),
        (r#"{"kind":"rate_limit","accepts":true}"#, FaultError::Accepts),
        (r#"{"kind":"truncated_json","accepts":false}"#, FaultError::Accepts),
        (r#"{"kind":"rate_limit","retryAfter":"a\nb"}"#, FaultError::RetryAfter),
    ];
    for (wrong, error) in cases {
        let batch = vec![Fault::once(FaultKind::Stall), read(wrong)];
        assert_eq!(faults.add(batch), Err(error), "{wrong}");
    }
    assert_eq!(
        faults.add(vec![Fault::once(FaultKind::Stall); RULES_MAX + 1]),
        Err(FaultError::TooMany)
    );
    assert!(faults.rules().is_empty());
    // Unknown fields and kinds are rejected too. The correct field name is `match`.
    assert!(serde_json::from_str::<Fault>(r#"{"kind":"stall","matches":{}}"#).is_err());
    assert!(serde_json::from_str::<Fault>(r#"{"kind":"no_such_kind"}"#).is_err());
}

#[test]
fn a_rule_can_override_whether_the_mail_is_accepted() {
    assert!(!Fault::once(FaultKind::InternalError).lets_through());
    assert!(read(r#"{"kind":"internal_error","accepts":true}"#).lets_through());
    assert!(Fault::once(FaultKind::OkWithoutId).lets_through());
    assert!(!read(r#"{"kind":"ok_without_id","accepts":false}"#).lets_through());
}
