//! Wraps a test world so that the SQL statements it sends, and the JSON that they could read, are kept for checking.

use std::collections::{BTreeMap, BTreeSet};
use std::time::Duration;

use sealpost_testkit::{APP, TestWorld, operator_get, operator_post, text};
use serde_json::{Value as Json, json};

use crate::json_reads::JSON_COLUMNS;

/// Exercises the Worker's routes, and collects every statement that is sent to the database.
pub struct Tour {
    pub world: TestWorld,
    /// Each statement that was sent, with its number of parameters.
    pub seen_statements: BTreeMap<String, usize>,
    /// For each statement, the text values that each of its named parameters has had.
    pub arguments_by_statement: BTreeMap<String, Texts>,
    /// The texts that the columns of [`JSON_COLUMNS`] have held.
    pub stored_json: Texts,
}

/// Texts by their parameter or column.
type Texts = BTreeMap<String, BTreeSet<String>>;

impl Tour {
    /// Collects the statements sent since the last call, their arguments, and the JSON that is currently stored.
    pub async fn collect_statements(&mut self) {
        for body in self.world.transport.bodies() {
            let body: Json = serde_json::from_str(&body).unwrap();
            for step in body["requests"][0]["batch"]["steps"].as_array().into_iter().flatten() {
                self.collect_statement(&step["stmt"]);
            }
        }
        for (table, column) in JSON_COLUMNS {
            let all = format!("SELECT {column} FROM {table} WHERE json_valid({column})");
            let rows = self.world.sql(all.leak(), vec![]).await;
            let texts = self.stored_json.entry(format!("{table}.{column}")).or_default();
            texts.extend(rows.iter().map(|row| text(&row[0])));
        }
        self.world.transport.reset_round_trips();
    }

    /// Collects one statement, given in the database's wire format.
    fn collect_statement(&mut self, statement: &Json) {
        let sql = statement["sql"].as_str().unwrap();
        let ignored = ["BEGIN", "COMMIT", "ROLLBACK", "CREATE INDEX"];
        if ignored.iter().any(|word| sql.starts_with(word)) {
            return;
        }
        let named = statement["named_args"].as_array();
        let parameter_count = statement["args"].as_array().or(named).map_or(0, Vec::len);
        self.seen_statements.insert(sql.to_owned(), parameter_count);
        let arguments = self
            .arguments_by_statement
            .entry(sql.trim_end().to_owned())
            .or_default();
        for argument in named.into_iter().flatten() {
            let name = format!(":{}", argument["name"].as_str().unwrap());
            let text = argument["value"]["value"].as_str().map(str::to_owned);
            arguments.entry(name).or_default().extend(text);
        }
    }

    pub async fn operator_get(&mut self, path: &str) -> Json {
        let response = operator_get(&self.world, path).await;
        assert!([200, 503].contains(&response.status), "{path}: {}", response.body);
        self.collect_statements().await;
        response.body
    }

    pub async fn operator_post(&mut self, path: &str, mut body: Json) -> Json {
        if body["note"].is_null() && !path.ends_with("look-up") {
            body["note"] = json!("a test");
        }
        let response = operator_post(&self.world, path, &body).await;
        assert!(response.status < 500, "{path}: {}", response.body);
        self.collect_statements().await;
        response.body
    }

    /// Posts a request as an app, and asserts that its status is `expected`.
    pub async fn post_as_app(&mut self, path: &str, body: Json, expected: u16) -> Json {
        let response = self.world.post(path, APP, &body).await;
        assert_eq!(response.status, expected, "{path}: {}", response.body);
        self.collect_statements().await;
        response.body
    }

    pub async fn tick_and_deliver(&mut self) {
        self.world.tick().await;
        self.world.consume_all_once().await;
        self.collect_statements().await;
    }

    /// Lets time pass until it is this hour, by UTC.
    pub fn advance_to_hour(&self, hour: i64) {
        let until = (hour * 3_600_000 - self.world.clock.now().get()).rem_euclid(86_400_000);
        self.world.clock.advance(Duration::from_millis(until.unsigned_abs()));
    }
}
