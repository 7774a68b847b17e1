//! The database in process, and a wire to it that can fail.

use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::Rc;
use std::sync::Mutex;

use rusqlite::Connection;
use rusqlite::backup::Backup;
use sealpost::db::hrana::{Hrana, Reply, Transport, TransportError};
use sealpost::db::migrations::MIGRATIONS;
use sealpost::db::migrations::migrate;
use tokio::sync::OnceCell;

use super::clock::HandClock;
use super::engine;

/// A migrated database without rows, made once for all worlds of the process.
static MIGRATED: OnceCell<Mutex<Connection>> = OnceCell::const_new();

/// What the wire does to one request.
#[derive(Clone, Debug)]
pub enum Wire {
    /// Nothing.
    Pass,
    /// It never reaches the server.
    Refuse,
    /// The server does its work and the response is lost.
    LoseResponse,
    /// The server does its work and a gateway answers 502.
    GatewayAfterCommit,
    /// The server answers with this instead, and does nothing.
    Instead(u16, String),
    /// The response is cut in half.
    Truncate,
}

#[derive(Clone)]
pub struct EngineTransport(Rc<Inner>);

struct Inner {
    database: RefCell<Connection>,
    rows_read: Cell<u64>,
    plan: RefCell<VecDeque<(Option<&'static str>, Wire)>>,
    always: RefCell<Option<Wire>>,
    requests: Cell<usize>,
    executed: Cell<usize>,
    bodies: RefCell<Vec<String>>,
    largest: Cell<usize>,
}

impl EngineTransport {
    /// An empty database.
    pub fn new() -> Self {
        Self(Rc::new(Inner {
            database: RefCell::new(engine::open()),
            rows_read: Cell::new(0),
            plan: RefCell::default(),
            always: RefCell::default(),
            requests: Cell::new(0),
            executed: Cell::new(0),
            bodies: RefCell::default(),
            largest: Cell::new(0),
        }))
    }

    /// A database with the whole schema and no rows.
    pub async fn migrated() -> Self {
        let migrated = MIGRATED.get_or_init(async || {
            let (transport, clock) = (Self::new(), HandClock::new());
            let database = Hrana::new(transport.clone(), clock.clone());
            let done = migrate(&database, MIGRATIONS, clock.now()).await;
            done.expect("the migrations apply");
            Mutex::new(transport.0.database.replace(engine::open()))
        });
        let migrated = migrated.await.lock().expect("nobody fails with it");
        let transport = Self::new();
        let copied = Backup::new(&migrated, &mut transport.0.database.borrow_mut()).and_then(|copy| copy.step(-1));
        copied.expect("a copy of the migrated database");
        transport
    }

    /// Puts a new database in the place of this one, made by a script.
    pub fn start_anew(&self, script: &str) {
        let database = engine::open();
        database.execute_batch(script).expect("the script runs");
        self.0.database.replace(database);
    }

    /// Rows that the statements of all transactions visited.
    pub fn rows_read(&self) -> u64 {
        self.0.rows_read.get()
    }

    /// The next request meets this; several calls queue up.
    pub fn next(&self, wire: Wire) {
        self.0.plan.borrow_mut().push_back((None, wire));
    }

    /// The next request whose body contains `part` meets this.
    pub fn next_with(&self, part: &'static str, wire: Wire) {
        self.0.plan.borrow_mut().push_back((Some(part), wire));
    }

    /// Every request meets this, until it is called with `None`.
    pub fn always(&self, wire: Option<Wire>) {
        self.0.always.replace(wire);
    }

    /// Requests so far; resets the count.
    pub fn take_requests(&self) -> usize {
        self.0.bodies.borrow_mut().clear();
        self.0.requests.replace(0)
    }

    /// Requests that the server has worked off since the start, whatever became of their responses.
    pub fn executed(&self) -> usize {
        self.0.executed.get()
    }

    /// The bodies of the requests since the last count.
    pub fn bodies(&self) -> Vec<String> {
        self.0.bodies.borrow().clone()
    }

    /// Runs a request that its sender has long given up.
    pub fn arrives_late(&self, body: &str) {
        engine::respond(&self.0.database.borrow(), body);
    }

    /// The bytes of the largest request with its response so far; what follows is measured anew.
    pub fn take_largest(&self) -> usize {
        self.0.largest.replace(0)
    }

    fn wire_for(&self, body: &str) -> Wire {
        let mut plan = self.0.plan.borrow_mut();
        let at = plan
            .iter()
            .position(|(part, _)| part.is_none_or(|part| body.contains(part)));
        match at.and_then(|at| plan.remove(at)) {
            Some((_, wire)) => wire,
            None => self.0.always.borrow().clone().unwrap_or(Wire::Pass),
        }
    }
}

impl Transport for EngineTransport {
    async fn post(&self, _base_url: Option<&str>, path: &str, body: String) -> Result<Reply, TransportError> {
        assert_eq!(path, "/v3/pipeline");
        self.0.requests.set(self.0.requests.get() + 1);
        let wire = self.wire_for(&body);
        // The other futures of the same event run on while a request is under way.
        tokio::task::yield_now().await;
        let run = || {
            self.0.executed.set(self.0.executed.get() + 1);
            let (text, rows_read) = engine::respond(&self.0.database.borrow(), &body);
            self.0.rows_read.set(self.0.rows_read.get() + rows_read);
            let bytes = body.len() + text.len();
            self.0.largest.set(self.0.largest.get().max(bytes));
            Reply {
                status: 200,
                body: text.into_bytes(),
            }
        };
        let reply = match wire {
            Wire::Refuse => Err(TransportError::Disconnected),
            Wire::Instead(status, text) => Ok(Reply {
                status,
                body: text.into_bytes(),
            }),
            Wire::Pass => Ok(run()),
            Wire::LoseResponse => {
                run();
                Err(TransportError::Disconnected)
            }
            Wire::GatewayAfterCommit => {
                run();
                Ok(Reply {
                    status: 502,
                    body: b"<html>bad gateway</html>".to_vec(),
                })
            }
            Wire::Truncate => {
                let mut reply = run();
                reply.body.truncate(reply.body.len() / 2);
                Ok(reply)
            }
        };
        self.0.bodies.borrow_mut().push(body);
        // The response is on its way; who dies here never reads it.
        tokio::task::yield_now().await;
        reply
    }
}

/// A wire that answers what it was told to, and keeps what it saw.
#[derive(Default)]
pub struct Script {
    replies: RefCell<VecDeque<Result<Reply, TransportError>>>,
    pub seen: RefCell<Vec<(Option<String>, serde_json::Value)>>,
}

impl Script {
    pub fn of(replies: Vec<Result<Reply, TransportError>>) -> Self {
        Self {
            replies: RefCell::new(replies.into()),
            ..Self::default()
        }
    }

    pub fn requests(&self) -> usize {
        self.seen.borrow().len()
    }
}

impl Transport for &Script {
    async fn post(&self, base_url: Option<&str>, _path: &str, body: String) -> Result<Reply, TransportError> {
        let body = serde_json::from_str(&body).expect("a request is JSON");
        self.seen.borrow_mut().push((base_url.map(str::to_owned), body));
        tokio::task::yield_now().await;
        self.replies
            .borrow_mut()
            .pop_front()
            .expect("no more requests than answers")
    }
}
