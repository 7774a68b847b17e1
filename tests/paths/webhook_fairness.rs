//! Tests that the webhook is fair to several apps. One run of the webhook has limited connections, time and
//! subrequests, and an endpoint that hangs must not use them up at the others' expense.

use std::collections::BTreeSet;
use std::time::Duration;

use futures_util::future::join;
use sealpost::pipeline::app_events::webhook::{RunState, deliver_events};
use sealpost::ports::webhook::PostError;
use sealpost_testkit::{HOUR, Posted, SECOND, TestWorld, config_with, integer, tokens_of};
use serde_json::json;

const SECRET: &str = "whsec_c2VjcmV0IG9mIHRoZSBjb21tb24gZW5kcG9pbnQ=";
/// How long the healthy endpoint takes.
const HEALTHY_LATENCY: Duration = Duration::from_millis(50);
/// The subrequests of the free plan.
const BUDGET: u32 = 50;

/// Returns a world with these apps and numbers of waiting events. An endpoint times out if its app's name contains
/// `hangs`, and takes 3 s if it contains `slow`.
async fn world_with_waiting_events(apps: &[(&str, usize)]) -> TestWorld {
    let names: Vec<&str> = apps.iter().map(|(name, _)| *name).collect();
    let setting_for_each_app =
        |entry: fn(&str) -> String| names.iter().map(|name| entry(name) + ",").collect::<String>();
    let mut world = TestWorld::with(config_with(&[
        ("PRODUCER_TOKENS", &tokens_of(&names)),
        (
            "APP_WEBHOOK_URL",
            &setting_for_each_app(|name| format!("{name}:https://{name}.example")),
        ),
        (
            "APP_WEBHOOK_SECRETS",
            &setting_for_each_app(|name| format!("{name}:{SECRET}")),
        ),
    ]))
    .await;
    for (app, events) in apps {
        send(&world, app, *events).await;
    }
    world.config.timing.subrequest_budget = BUDGET;
    world.clock.wake_in_order();
    let hangs = |post: &Posted| post.url.contains("hangs");
    world
        .app
        .responds(move |post| if hangs(post) { Err(PostError::TimedOut) } else { Ok(200) });
    world.app.latency.set(|url| {
        if url.contains("slow") {
            3 * SECOND
        } else {
            HEALTHY_LATENCY
        }
    });
    world
}

/// Sends this many mails as `app`, each of which creates one event.
async fn send(world: &TestWorld, app: &str, mails: usize) {
    let batch = json!(vec![crate::emails::email(app); mails]);
    world
        .post("/emails/batch", format!("Bearer {app}").as_str(), &batch)
        .await;
    world.consume_all_once().await;
}

/// Runs the webhook. Returns how many posts the healthy endpoint got, and when the last of them came.
async fn run_and_measure(world: &TestWorld) -> (usize, Duration) {
    let began = world.clock.now();
    let posted = world.run_webhook().await;
    let healthy: Vec<_> = posted.iter().filter(|post| post.url.contains("healthy")).collect();
    let ids: BTreeSet<_> = healthy.iter().map(|post| post.event["id"].as_str()).collect();
    assert_eq!(ids.len(), healthy.len());
    // A Worker may have six connections open at once.
    assert!(
        world.app.peak_in_flight.get() <= 6,
        "{}",
        world.app.peak_in_flight.get()
    );
    (healthy.len(), healthy.last().unwrap().at.since(began))
}

#[derive(Debug, PartialEq)]
struct Backlog {
    undelivered: i64,
    /// The undelivered events that a run has leased and not released.
    leased: i64,
}

async fn backlog(world: &TestWorld) -> Backlog {
    let rows = world
        .sql("SELECT count(*), count(lease_token) FROM outbox_deliveries", vec![])
        .await;
    Backlog {
        undelivered: integer(&rows[0][0]),
        leased: integer(&rows[0][1]),
    }
}

#[tokio::test]
async fn a_hanging_endpoint_barely_delays_a_healthy_one_with_many_events() {
    let world = world_with_waiting_events(&[("hangs", 20), ("healthy", 100)]).await;
    let (posts, elapsed) = run_and_measure(&world).await;
    assert!(posts == 100 && elapsed < 2 * SECOND, "{posts} in {elapsed:?}");
    assert_eq!(
        backlog(&world).await,
        Backlog {
            undelivered: 20,
            leased: 0
        }
    );
    world.app.responds(|_| Ok(200));
    world.clock.advance(HOUR);
    assert_eq!(
        (world.run_webhook().await.len(), backlog(&world).await),
        (
            20,
            Backlog {
                undelivered: 0,
                leased: 0
            }
        )
    );
}

#[tokio::test]
async fn a_healthy_endpoint_is_served_although_more_hang_than_there_are_connections() {
    let names: Vec<String> = (0..8).map(|number| format!("hangs{number}")).collect();
    let apps: Vec<_> = names.iter().map(|name| (&**name, 3)).chain([("healthy", 50)]).collect();
    let world = world_with_waiting_events(&apps).await;
    let (posts, elapsed) = run_and_measure(&world).await;
    assert!(posts == 50 && elapsed < 4 * SECOND, "{posts} in {elapsed:?}");
    // Each of the eight hanging endpoints keeps its three events.
    assert_eq!(
        backlog(&world).await,
        Backlog {
            undelivered: 24,
            leased: 0
        }
    );
    // The hanging endpoints have failed before, so the healthy one goes first.
    world.clock.advance(HOUR);
    send(&world, "healthy", 1).await;
    assert_eq!(run_and_measure(&world).await, (1, Duration::ZERO));
}

#[tokio::test]
async fn posts_that_hang_leave_connections_to_the_next_runs() {
    let names: Vec<String> = (0..8).map(|number| format!("hangs{number}")).collect();
    let apps: Vec<_> = [("healthy", 70)]
        .into_iter()
        .chain(names.iter().map(|name| (&**name, 1)))
        .collect();
    let world = world_with_waiting_events(&apps).await;
    // The healthy endpoint is so fast that it uses up the first run's subrequests before any other is seen to hang.
    world.app.latency.set(|_| Duration::from_millis(1));
    let (posts, elapsed) = run_and_measure(&world).await;
    assert!(posts == 70 && elapsed < 3 * SECOND, "{posts} in {elapsed:?}");
    assert_eq!(
        backlog(&world).await,
        Backlog {
            undelivered: 8,
            leased: 0
        }
    );
}

#[tokio::test]
async fn slow_endpoints_get_all_their_events_beside_a_healthy_one() {
    let world = world_with_waiting_events(&[("slow1", 10), ("slow2", 10), ("slow3", 10), ("healthy", 60)]).await;
    let (posts, elapsed) = run_and_measure(&world).await;
    assert!(posts == 60 && elapsed < 2 * SECOND, "{posts} in {elapsed:?}");
    assert_eq!(
        backlog(&world).await,
        Backlog {
            undelivered: 0,
            leased: 0
        }
    );
}

#[tokio::test]
async fn an_event_that_comes_while_a_run_hangs_goes_out_at_once() {
    let world = world_with_waiting_events(&[("hangs", 40), ("healthy", 1)]).await;
    let later = async {
        world.clock.sleep(3 * SECOND).await;
        send(&world, "healthy", 10).await;
        let check_delivered = async {
            world.clock.sleep(SECOND / 2).await;
            let healthy = "SELECT count(*) FROM outbox_deliveries WHERE endpoint = 'healthy'";
            assert_eq!(integer(&world.sql(healthy, vec![]).await[0][0]), 0);
        };
        join(world.run_webhook(), check_delivered).await;
    };
    join(world.run_webhook(), later).await;
}

#[tokio::test]
async fn a_run_keeps_to_its_subrequests_and_to_the_time_that_the_platform_gives_it() {
    let mut world = world_with_waiting_events(&[("hangs", 10), ("slow", 10), ("healthy", 70)]).await;
    for budget in [9, 10, 14, 20, BUDGET] {
        world.config.timing.subrequest_budget = budget;
        world.transport.reset_round_trips();
        let began = world.clock.now();
        let mut follow_up_runs = 0;
        // Make a single run. The callback would start a follow-up run, which costs a subrequest too.
        deliver_events(&world, &world.config, RunState::default(), async |_| {
            follow_up_runs += 1
        })
        .await;
        let requests = world.transport.take_round_trips();
        let posts = world.app.take_posted().len();
        assert!(
            posts >= 2 && requests + posts + follow_up_runs <= budget as usize,
            "{budget}: {requests}, {posts}"
        );
        // A run starts posts for 15 s, and each may take 10 s.
        assert!(world.clock.now().since(began) <= 25 * SECOND);
        assert_eq!(backlog(&world).await.leased, 0);
    }
}
