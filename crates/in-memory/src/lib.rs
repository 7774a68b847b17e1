//! Cloudflare's services in memory, without faults. The native tests and the simulation add their own.

pub mod files;
pub mod queue;

use sealpost::api::{BodyReader, respond};
use sealpost::config::Config;
use sealpost::http::{Request, Response};
use sealpost::ports::World;

/// Answers a request whose body has arrived whole. As in the Worker, the files are taken out of the body first.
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
