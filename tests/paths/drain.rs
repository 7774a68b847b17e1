//! Load test of a large campaign: each mail is sent once, every rate limit is kept, urgent mails are not held up, and
//! the last mails cost the database no more than the first. `release` runs the campaign and measures it.

use std::time::Duration;

use sealpost_testkit::{DOMAIN_PER_MINUTE, FAMILY_PER_MINUTE, PER_SECOND, release};

#[tokio::test]
async fn two_thousand_bulk_mails_leave_at_the_rate_limit_and_urgent_ones_overtake_them() {
    let release = release(2_000).await;
    println!("{}", release.line());
    assert_eq!((release.unsent, release.twice), (0, 0));
    // One urgent mail is submitted with each tick of the relay.
    assert_eq!(
        release.calls,
        release.rows + usize::try_from(release.ticks).expect("few"),
        "each once"
    );
    assert!(
        release.share() >= 0.95,
        "only {:.3} of the rate limit was used",
        release.share()
    );
    // These four fields are peaks: the most calls in any second or minute, overall and for one kind of mail or domain.
    assert!(release.second <= PER_SECOND, "{} calls within a second", release.second);
    assert!(release.minute <= 60 * PER_SECOND, "{} within a minute", release.minute);
    assert!(release.family <= FAMILY_PER_MINUTE, "{} of the family", release.family);
    assert!(release.domain <= DOMAIN_PER_MINUTE, "{} of a domain", release.domain);
    assert!(release.urgent <= Duration::from_secs(20), "waited {:?}", release.urgent);
    // The queue holds only about two minutes of mails.
    assert!(
        release.most_queued <= 2 * 60 * PER_SECOND + 20,
        "{} queued",
        release.most_queued
    );
    // Each part measures a tenth of the mails.
    for part in &release.parts {
        let per_100 = release.consumer_per_100(part);
        assert!(per_100 <= 6.0, "{per_100} round trips per 100 rows: {part:?}");
    }
    let [first, .., last] = release.parts.as_slice() else {
        panic!("too few parts");
    };
    // Compare the rows read, and the size of the largest database request, which may grow by 10%.
    assert!(last.visited <= first.visited, "{last:?} after {first:?}");
    assert!(last.largest * 10 <= first.largest * 11, "{last:?} after {first:?}");
}
