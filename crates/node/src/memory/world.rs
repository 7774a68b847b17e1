//! Implements the core's IO traits (`sealpost::ports`) for `sealpost/testing`. The database, the clock and the test
//! inbox are in JavaScript; the queue and the file store are in Rust.

use core::cell::RefCell;
use core::time::Duration;

use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use sealpost::db::hrana::{Hrana, Reply, Transport, TransportError};
use sealpost::mail::codes::LogCode;
use sealpost::mail::time::Millis;
use sealpost::ports::file_store::{FileStore, StoreError};
use sealpost::ports::{
    Broker, BrokerError, CallResult, Clock, Field, Gate, Level, Log, LookUp, MailRequest, Mailer, Proof, QueueMessage,
    Random, RateLimit, World, Zones,
};
use sealpost_in_memory::files::{Bucket, Files, Objects, Operation};
use sealpost_in_memory::queue::Queue;

#[wasm_bindgen]
extern "C" {
    /// The JavaScript side, which `npm/testing/memory.ts` implements.
    ///
    /// `pass` advances the clock. `pipeline` handles a request to the database, and `accept` one to the mail provider;
    /// both take and return JSON. `zone_offset` returns how many seconds a time zone is ahead of UTC.
    #[derive(Clone)]
    pub type Host;

    #[wasm_bindgen(method)]
    pub(super) fn setting(this: &Host, name: &str) -> Option<String>;
    #[wasm_bindgen(method, js_name = nowMs)]
    fn now_ms(this: &Host) -> f64;
    #[wasm_bindgen(method)]
    fn pass(this: &Host, ms: f64);
    #[wasm_bindgen(method, js_name = fillRandom)]
    fn fill_random(this: &Host, buffer: &mut [u8]);
    #[wasm_bindgen(method, js_name = zoneOffset)]
    fn zone_offset(this: &Host, zone: &str, at: f64) -> Option<i32>;
    #[wasm_bindgen(method, catch)]
    async fn pipeline(this: &Host, body: &str) -> Result<JsValue, JsValue>;
    #[wasm_bindgen(method)]
    fn accept(this: &Host, body: &str) -> String;
}

impl Clock for Host {
    fn now(&self) -> Millis {
        Millis::new(self.now_ms() as i64)
    }

    /// Advances the test's clock instead of waiting.
    async fn sleep(&self, duration: Duration) {
        self.pass(duration.as_millis() as f64);
    }
}

impl Random for Host {
    fn fill(&self, buffer: &mut [u8]) {
        self.fill_random(buffer);
    }
}

impl Zones for Host {
    fn offset(&self, zone: &str, at: Millis) -> Option<i32> {
        self.zone_offset(zone, at.get() as f64)
    }
}

/// Runs SQL in the JavaScript database. The request and response are in Hrana, the HTTP protocol of `libSQL`.
impl Transport for Host {
    async fn post(&self, _base_url: Option<&str>, _path: &str, body: String) -> Result<Reply, TransportError> {
        let response = self
            .pipeline(&body)
            .await
            .ok()
            .and_then(|response| response.as_string());
        Ok(Reply {
            status: 200,
            body: response.ok_or(TransportError::Disconnected)?.into_bytes(),
        })
    }
}

/// Plays a provider that accepts every mail, and puts it into the test inbox.
impl Mailer for Host {
    async fn send(&self, request: MailRequest<'_>) -> CallResult {
        CallResult::Response {
            status: 200,
            headers: Vec::new(),
            body: Some(self.accept(&request.body.whole()).into_bytes()),
        }
    }

    /// No response is ever lost, so no mail is looked up.
    async fn look_up(&self, _provider: &'static str, _query: LookUp<'_>) -> CallResult {
        CallResult::Disconnected
    }
}

/// Discards the log, because tests read a mail's outcome from the API.
impl Log for Host {
    fn write(&self, _level: Level, _code: LogCode, _fields: &[(&'static str, Field<'_>)]) {}
}

/// Lets every form submission pass the rate limit and the bot check.
impl Gate for Host {
    async fn rate_limit(&self, _visitor: &str) -> RateLimit {
        RateLimit::Within
    }

    async fn is_person(&self, _proof: Proof<'_>) -> Option<bool> {
        Some(true)
    }
}

/// The attachment store.
struct HostBucket {
    clock: Host,
    objects: RefCell<Objects>,
}

impl Bucket for HostBucket {
    async fn request<T>(
        &self,
        _: Operation<'_>,
        work: impl FnOnce(&mut Objects, Millis) -> T,
    ) -> Result<T, StoreError> {
        Ok(work(&mut self.objects.borrow_mut(), self.clock.now()))
    }
}

/// All IO services of one in-memory instance. It has a file store only if the project has the `FILES` binding.
pub(super) struct MemoryWorld {
    host: Host,
    database: Hrana<Host, Host>,
    files: Option<Files<HostBucket>>,
    pub(super) queue: Queue,
}

impl MemoryWorld {
    pub(super) fn new(host: &Host) -> Self {
        Self {
            host: host.clone(),
            database: Hrana::new(host.clone(), host.clone()),
            files: host.setting("FILES").map(|_| {
                Files(HostBucket {
                    clock: host.clone(),
                    objects: RefCell::default(),
                })
            }),
            queue: Queue::default(),
        }
    }
}

impl Broker for MemoryWorld {
    async fn send_batch(&self, messages: Vec<QueueMessage>) -> Result<(), BrokerError> {
        self.queue.publish(messages, self.host.now());
        Ok(())
    }
}

impl World for MemoryWorld {
    type Database = Hrana<Host, Host>;
    type Mailer = Host;
    type Clock = Host;
    type Random = Host;
    type Log = Host;
    type Zones = Host;
    type Gate = Host;

    fn database(&self) -> &Self::Database {
        &self.database
    }

    fn mailer(&self) -> &Host {
        &self.host
    }

    fn clock(&self) -> &Host {
        &self.host
    }

    fn random(&self) -> &Host {
        &self.host
    }

    fn log(&self) -> &Host {
        &self.host
    }

    fn zones(&self) -> &Host {
        &self.host
    }

    fn gate(&self) -> &Host {
        &self.host
    }

    fn file_store(&self) -> Option<&impl FileStore> {
        self.files.as_ref()
    }
}
