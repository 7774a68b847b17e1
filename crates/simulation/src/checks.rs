//! Self-tests of the simulation harness, run by `cargo test`. This binary has its own `main`, so it prints their
//! results in the format of Rust's test runner.

use std::panic::catch_unwind;

/// A test's name and its function, which panics on failure.
type Check = (&'static str, fn());

const CHECKS: &[Check] = &[
    ("progress::the_line_says_how_far_it_is", super::progress::check_progress),
    ("runner::threads_change_nothing", super::runner::check_threads),
    ("runner::a_stopped_run_has_a_beginning", super::runner::check_stop),
    ("same::a_seed_always_runs_the_same", super::determinism::check_same),
    (
        "shrink::a_planted_bug_becomes_small",
        super::shrink::self_check::check_shrinks,
    ),
    ("shrink::a_panic_is_a_find", super::shrink::self_check::check_panics),
    (
        "planted::every_piece_of_every_bug_is_found",
        super::planted::check_pieces,
    ),
    ("finds::a_file_is_read_as_it_was_written", super::finds::check_text),
    ("finds::a_find_fails_until_it_is_fixed", super::finds::check_replay),
    (
        "days::the_rival_has_few_exceptions",
        super::days::self_check::check_rival,
    ),
    ("days::every_bound_can_be_broken", super::days::self_check::check_bounds),
    ("days::each_family_comes_first", super::days::self_check::check_families),
    (
        "days::outages_cost_no_more_mail",
        super::days::self_check::check_outages_cost_no_more,
    ),
    ("days::every_wait_has_a_bound", super::days::self_check::check_waits),
    (
        "days::health_can_be_wrong_both_ways",
        super::days::self_check::check_health,
    ),
    (
        "days::two_pauses_are_not_one",
        super::days::results_check::check_two_pauses,
    ),
    (
        "days::a_failing_database_is_no_crash",
        super::days::failing_database::check,
    ),
    ("days::no_view_is_silent", super::days::self_check::check_views),
    ("days::trouble_has_two_posts", super::days::self_check::check_posts),
    (
        "days::an_alarm_must_be_about_the_mail",
        super::days::self_check::check_concerns,
    ),
    (
        "days::accepted_mail_is_watched",
        super::days::arrival_check::check_arrival,
    ),
    (
        "days::half_of_the_mail_is_trouble",
        super::days::results_check::check_shares,
    ),
    (
        "days::each_subject_has_its_share",
        super::days::results_check::check_subjects,
    ),
    (
        "days::a_share_must_be_posted",
        super::days::results_check::check_share_posts,
    ),
    (
        "days::only_growth_repeats_an_alarm",
        super::days::results_check::check_repetitions,
    ),
    (
        "days::growth_must_be_posted",
        super::days::results_check::check_hidden_growth,
    ),
    (
        "days::a_server_can_deny_good_addresses",
        super::days::results_check::check_denials,
    ),
    ("days::bots_hide_no_outage", super::days::results_check::check_bots),
    (
        "days::a_high_rate_has_one_post",
        super::days::results_check::check_rates,
    ),
    ("days::a_block_has_its_length", super::days::arrival_check::check_blocks),
    ("days::an_end_can_be_early", super::days::self_check::check_early_ends),
    ("days::a_week_can_be_noisy", super::days::self_check::check_weeks),
    ("losses::figures_only_fall", super::losses::check_recording),
    ("losses::only_news_is_recorded", super::losses::check_news),
    ("ceiling::lateness_is_counted_apart", super::ceiling::check_ceiling),
    ("days::a_day_always_runs_the_same", super::days::self_check::check_same),
    (
        "exhaustive::every_path_runs",
        super::exhaustive::self_check::check_paths,
    ),
    (
        "interleave::every_pair_runs",
        super::interleave::self_check::check_pairs,
    ),
    ("command::the_words_are_understood", super::command::check_arguments),
];

/// Runs the checks whose names contain one of the filters, or all; returns whether they passed.
pub fn run(filters: &[String]) -> bool {
    let wanted = |name: &str| filters.is_empty() || filters.iter().any(|filter| name.contains(filter.as_str()));
    let (mut passed, mut failed, mut others) = (0, 0, 0);
    for (name, check) in CHECKS {
        if !wanted(name) {
            others += 1;
            continue;
        }
        let ok = catch_unwind(check).is_ok();
        println!("test {name} ... {}", if ok { "ok" } else { "FAILED" });
        if ok {
            passed += 1;
        } else {
            failed += 1;
        }
    }
    let word = if failed == 0 { "ok" } else { "FAILED" };
    println!("test result: {word}. {passed} passed; {failed} failed; 0 ignored; 0 measured; {others} filtered out");
    failed == 0
}
