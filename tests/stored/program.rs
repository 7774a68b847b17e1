//! Runs the current Sealpost on the recorded database of an earlier release, for the upgrade tests.
//!
//! No other file of this folder uses Sealpost's internals, so a refactoring has to change only this one.

use std::time::Duration;

use sealpost::db::migrations::MIGRATIONS;
use sealpost::db::migrations::migrate;
use sealpost::mail::message::attachment::Bytes;
use sealpost::mail::proof::chain::{BEGINNING, Line, link};
use sealpost::mail::time::Millis;
use sealpost_provider_model::list::Validation;
use sealpost_provider_model::model::{Call, Next};
use serde_json::{Value as Json, json};

use sealpost_testkit::{APP, OPERATOR, TestWorld, config_with, operator_get, policy_with};

/// A mail that the provider accepted.
#[derive(Debug)]
pub struct Mail {
    /// The provider's id.
    pub id: String,
    /// The idempotency key of the call.
    pub key: String,
    pub body_sha256: String,
    /// When the provider accepted it, in Unix milliseconds.
    pub at: i64,
    /// The header that has our id: `Message-ID` with Resend, `X-Sealpost-Id` with Cloudflare.
    pub message_id: String,
    pub to: String,
    /// The addresses in `cc` and `bcc`.
    pub copies: Vec<String>,
    pub text: String,
    pub files: Vec<String>,
    pub file_hashes: Vec<String>,
}

/// The current Worker with a database, and fakes of the queue and the provider.
pub struct Program {
    world: TestWorld,
}

pub fn unix_ms(time: &Json) -> i64 {
    let text = time.as_str().unwrap_or_else(|| panic!("no time: {time}"));
    Millis::parse_rfc3339(text).expect("a time").get()
}

pub fn sha256(text: &str) -> String {
    Bytes::from(text.as_bytes()).sha256_hex()
}

impl Program {
    /// Loads the SQL dump `tables`, sets the clock to the recording's time `at`, and applies the current migrations.
    pub async fn open(tables: &str, at: &Json, settings: &[(&str, &str)]) -> Self {
        let world = TestWorld::with(config_with(settings)).await.with_file_store();
        world.transport.replace_database(tables);
        let ahead = unix_ms(at) - world.clock.now().get();
        world
            .clock
            .advance(Duration::from_millis(ahead.try_into().expect("a later time")));
        migrate(world.database(), MIGRATIONS, world.clock.now())
            .await
            .expect("the migrations apply to what is stored");
        Self { world }
    }

    /// Marks the families that `urgent` lists, and sets each one's `max_per_recipient` from `limits`, an object keyed by
    /// family name. Either may be null.
    pub fn set_families(&mut self, urgent: &Json, limits: &Json) {
        self.world.config.policy = policy_with(|family| {
            family.urgent |= urgent
                .as_array()
                .is_some_and(|names| names.contains(&family.name.into()));
            family.max_per_recipient = serde_json::from_value(limits[family.name].clone()).expect("a limit or none");
        });
    }

    /// Returns the body of a GET, with an app's or an operator's token as the path requires.
    pub async fn get(&self, path: &str) -> Json {
        let is_for_apps = path.starts_with("/v1/intents") || path.starts_with("/v1/flows");
        let token = if is_for_apps { APP } else { OPERATOR };
        self.world.get(path, token).await.body
    }

    /// The response to a GET of the app with this token.
    pub async fn get_as(&self, token: &str, path: &str) -> Json {
        self.world.get(path, format!("Bearer {token}").as_str()).await.body
    }

    /// Sends a recorded request of an app, and returns the status and body.
    pub async fn request(&self, request: &Json) -> (u16, Json) {
        let token = format!("Bearer {}", request["token"].as_str().unwrap_or("producer"));
        let headers = request["headers"].as_object().into_iter().flatten();
        let headers: Vec<(&str, &str)> = headers
            .map(|(name, value)| (name.as_str(), value.as_str().expect("a text")))
            .collect();
        let path = request["path"].as_str().expect("a path");
        let response = self.world.call("POST", path, &token, &headers, &request["body"]).await;
        (response.status, response.body)
    }

    /// Puts a file that was stored into the file store.
    pub fn store_file(&self, key: &str, content: &str) {
        let mut objects = self.world.files().objects.borrow_mut();
        objects.insert(
            key.to_owned(),
            (Bytes::from(content.as_bytes()), self.world.clock.now()),
        );
    }

    /// Runs the webhook until no event is due, and returns the posted events.
    pub async fn post_events(&self) -> Vec<Json> {
        let mut events = Vec::new();
        loop {
            let posted = self.world.run_webhook().await;
            if posted.is_empty() {
                return events;
            }
            events.extend(posted.into_iter().map(|post| post.event));
        }
    }

    /// Sends a POST as an operator, and returns the status and body.
    pub async fn operation(&self, path: &str, body: &Json) -> (u16, Json) {
        let response = self.world.post(path, OPERATOR, body).await;
        (response.status, response.body)
    }

    /// The value of one sample in `/metrics`.
    pub async fn metric(&self, name: &str) -> Option<f64> {
        let metrics = String::from_utf8(operator_get(&self.world, "/metrics").await.bytes()).expect("text");
        let samples = metrics.lines().filter_map(|line| line.rsplit_once(' '));
        let mut found = samples.filter(|(sample, _)| *sample == name);
        found.next().and_then(|(_, value)| value.parse().ok())
    }

    /// Runs SQL directly on the database, and parses the first column of each row as JSON.
    pub async fn query_json(&self, sql: String) -> Vec<Json> {
        let rows = self.world.sql(sql.leak(), Vec::new()).await;
        let texts = rows.iter().map(|row| sealpost_testkit::text(&row[0]));
        texts.map(|text| serde_json::from_str(&text).expect("JSON")).collect()
    }

    /// Gives the fake provider a request that was accepted before the recording, so that it recognises the idempotency
    /// key.
    pub fn seed_provider(&self, request: &Json, mail: &Json) {
        let text = |object: &Json, name: &str| {
            object[name]
                .as_str()
                .unwrap_or_else(|| panic!("{name}: {object}"))
                .to_owned()
        };
        let (key, body) = (text(request, "idempotencyKey"), text(request, "body"));
        let call = Call {
            is_binding: false,
            authorization: Some("Bearer re_test"),
            user_agent: Some("sealpost-tests"),
            idempotency_key: Some(&key),
            body: body.as_bytes(),
            batch: (request["batch"] == true).then_some(Validation::Strict),
        };
        let at = Millis::new(unix_ms(&mail["acceptedAt"]));
        let mut model = self.world.mailer.model.borrow_mut();
        let Next::Running { ticket, .. } = model.arrive(at, &call).next else {
            panic!("the provider refuses {key}");
        };
        model.finish(at, ticket, &text(mail, "id"));
    }

    /// Advances the clock by `time`. After each `step`, runs the cron job and delivers the due queue messages.
    pub async fn run_for(&self, time: Duration, step: Duration) {
        self.world.run_with_redelivery_for(time, step).await;
    }

    /// Every mail that the provider has accepted.
    pub fn mails(&self) -> Vec<Mail> {
        let model = self.world.mailer.model.borrow();
        let sent = model.ledger().sent().iter();
        sent.map(|sent| Mail {
            id: sent.id.clone(),
            key: sent.idempotency_key.clone().unwrap_or_default(),
            body_sha256: sent.body_sha256.clone(),
            at: sent.accepted_at.get(),
            message_id: ["Message-ID", "X-Sealpost-Id"]
                .iter()
                .find_map(|name| sent.mail.headers.get(*name).cloned())
                .unwrap_or_default(),
            to: sent.mail.to.join(","),
            copies: [sent.mail.cc.clone(), sent.mail.bcc.clone()].concat(),
            text: sent.mail.text.clone().unwrap_or_default(),
            files: sent.mail.attachments.iter().map(|file| file.filename.clone()).collect(),
            file_hashes: sent
                .mail
                .attachments
                .iter()
                .map(|file| file.sha256.clone().unwrap_or_default())
                .collect(),
        })
        .collect()
    }

    /// Verifies the audit log's hash chain. Returns the number of entries, or the `seq` of the first invalid one.
    pub async fn verify_log(&self) -> Result<usize, i64> {
        let page = self.get("/v1/audit?first=oldest&limit=100").await;
        let lines = page["items"].as_array().expect("a list");
        let mut chain = BEGINNING.to_owned();
        for item in lines {
            let text = |name: &str| item[name].as_str().map(str::to_owned);
            let line = Line {
                seq: item["seq"].as_i64().expect("a number"),
                at: unix_ms(&item["at"]),
                operator: text("operator").expect("a code"),
                action: text("action").expect("a code"),
                subject: text("subject").expect("a code"),
                was: text("was"),
                result: text("result").expect("a code"),
                selection: text("selection"),
                note: text("note"),
            };
            chain = link(&chain, &line);
            if item["chain"] != json!(chain) {
                return Err(line.seq);
            }
        }
        Ok(lines.len())
    }
}
