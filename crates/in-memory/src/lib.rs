//! In-memory replacements for Cloudflare Queues and R2, so that the Worker's core can run outside Cloudflare. They
//! never fail by themselves; the native tests and the simulation wrap them to inject faults.

pub mod files;
pub mod queue;

use sealpost::api::{BodyReader, respond};
use sealpost::config::Config;
use sealpost::http::{Request, Response};
use sealpost::ports::World;

/// Handles a request whose body is already complete. As in the Worker, attachments are extracted from the body first.
pub async fn respond_whole(world: &impl World, config: &Config, request: &Request<'_>) -> Response {
    let mut reader = BodyReader::new(config, request);
    let body = request.body.map(|body| {
        reader.push(body);
        reader.finish()
    });
    let body = body.unwrap_or_default();
    let request = Request {
        body: body.text.as_deref(),
        uploads: &body.uploads,
        ..request.clone()
    };
    respond(world, config, &request).await
}
