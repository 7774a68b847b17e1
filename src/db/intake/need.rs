//! Decides what recording some mails asks of the free plan's daily rows.

use super::record::NewIntent;
use crate::mail::row_budget::{Need, Rank, RowCount};

/// What recording one mail takes.
const RECORDING: RowCount = RowCount::new(20, 120);
/// A request with more mails that are not urgent counts as a mailing, whatever their family.
const FEW_MAILS: usize = 10;

/// `None` if the request must never be refused: it has a few urgent mails, and at most a few others.
pub(super) fn need_of(intents: &[NewIntent]) -> Option<Need> {
    let new = || intents.iter().filter(|intent| !intent.skips_insert);
    let is_urgent = |intent: &NewIntent| intent.priority == 0 && !intent.bulk;
    let rank = match new().filter(|intent| !is_urgent(intent)).count() {
        others if others > FEW_MAILS => Rank::Large,
        others if new().count() - others > FEW_MAILS => Rank::Ordinary,
        others if others == 0 || new().any(is_urgent) => return None,
        _ if new().all(|intent| intent.bulk) => Rank::Large,
        _ => Rank::Ordinary,
    };
    let unasked = || new().filter(|intent| !intent.bulk && intent.relay_at.is_some());
    Some(Need {
        rank,
        rows: RECORDING.times(new().count()),
        mails: az::saturating_cast(unasked().count()),
        due_at: unasked()
            .map(|intent| intent.not_before.unwrap_or(0))
            .min()
            .unwrap_or(0),
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_request_ranks_by_its_mails_and_a_code_carries_only_a_few_others() {
        let mails = |count, priority, bulk| {
            vec![
                NewIntent {
                    priority,
                    bulk,
                    relay_at: Some(1),
                    ..NewIntent::default()
                };
                count
            ]
        };
        for (urgent, ordinary, bulk, expected) in [
            (10, 0, 0, None),
            (50, 0, 0, Some((Rank::Ordinary, 50))),
            (1, 9, 1, None),
            (1, 11, 0, Some((Rank::Large, 12))),
            (0, 10, 0, Some((Rank::Ordinary, 10))),
            (0, 1, 1, Some((Rank::Ordinary, 1))),
            (0, 0, 1, Some((Rank::Large, 0))),
        ] {
            let request = [mails(urgent, 0, false), mails(ordinary, 5, false), mails(bulk, 0, true)].concat();
            assert_eq!(need_of(&request).map(|need| (need.rank, need.mails)), expected);
        }
    }
}
