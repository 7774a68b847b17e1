//! Draws a day as a bar chart, one bar for every ten minutes. The caption serves readers who cannot see it.

use super::html::Html;
use crate::db::watch::samples::{SAMPLE_MS, Sample};
use crate::mail::time::Millis;

/// Bars of a day.
const BARS: i64 = 144;
/// The distance between bars and the chart's height, in SVG units.
const STEP: i64 = 4;
const HEIGHT: i64 = 96;

/// Draws one value of each sample.
pub(super) fn draw(title: &'static str, now: Millis, samples: &[Sample], value: fn(&Sample) -> i64, html: &mut Html) {
    let most = samples.iter().map(value).max().unwrap_or_default();
    let last = now.get().div_euclid(SAMPLE_MS);
    html.raw("<figure>\n<figcaption>")
        .raw(title)
        .raw(": at most <b>")
        .number(most)
        .raw("</b></figcaption>\n");
    html.raw("<svg viewBox=\"0 0 576 96\" role=\"img\" preserveAspectRatio=\"none\"><title>")
        .raw(title)
        .raw("</title>");
    for sample in samples {
        let place = BARS
            .saturating_sub(1)
            .saturating_sub(last.saturating_sub(sample.at.div_euclid(SAMPLE_MS)));
        // A value above zero stays visible, however small it is beside the largest.
        let height = match (value(sample), most) {
            (0, _) | (_, 0) => continue,
            (value, most) => value
                .saturating_mul(HEIGHT)
                .checked_div(most)
                .unwrap_or_default()
                .max(2),
        };
        if (0..BARS).contains(&place) {
            html.raw("<rect width=\"3\" x=\"")
                .number(place.saturating_mul(STEP))
                .raw("\" y=\"");
            html.number(HEIGHT.saturating_sub(height))
                .raw("\" height=\"")
                .number(height)
                .raw("\"/>");
        }
    }
    html.raw("</svg>\n<p class=\"axis\"><span>24 hours ago</span><span>now</span></p>\n</figure>\n");
}
