//! Converts the budget of rows between the core's types and those of `object/protocol.ts`.

use js_sys::{Object, Reflect};
use wasm_bindgen::JsValue;

use super::script::member;
use sealpost::mail::row_budget::{DayRows, RowCount};
use sealpost::ports::database::TransactionKind;

/// The transaction's `RowNeed`, or `undefined`.
pub(super) fn need_of(kind: TransactionKind) -> JsValue {
    let TransactionKind::CanWait(need) = kind else {
        return JsValue::UNDEFINED;
    };
    let object = Object::new();
    for (name, number) in [
        ("rank", f64::from(need.rank as u8)),
        ("written", need.rows.written.into()),
        ("read", need.rows.read.into()),
        ("mails", need.mails.into()),
        ("dueAt", need.due_at as f64),
    ] {
        let _ = Reflect::set(&object, &name.into(), &number.into());
    }
    object.into()
}

/// Reads the member `dayRows` of the object's response.
pub(super) fn read(report: &JsValue) -> Option<DayRows> {
    let number = |of: &JsValue, name| member(of, name).as_f64().map_or(0, az::saturating_cast::<f64, u32>);
    let rows = |of: JsValue| RowCount::new(number(&of, "written"), number(&of, "read"));
    report.is_object().then(|| DayRows {
        used: rows(member(report, "used")),
        is_low: member(report, "isLow").is_truthy(),
        bulk_mails: az::saturating_cast(number(report, "bulkMails")),
        spare_by_rank: core::array::from_fn(|rank| rows(member(&member(report, "spare"), &rank.to_string()))),
    })
}
