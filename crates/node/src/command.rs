//! Runs the `sealpost` command under Node.js. The command does no IO itself, so this file implements its `Host` trait
//! by calling a JavaScript object for files, the terminal and HTTP.

use core::time::Duration;

use js_sys::{Array, Error, Uint8Array};
use serde_json::{Map, Value, json};
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

use sealpost::db::hrana::Reply;
use sealpost::mail::time::Millis;
use sealpost::ports::Clock;
use sealpost_command::{self as cli, Host, NoReply, Request, Stream};
use sealpost_provider_model::{sleep, wall_ms};

#[wasm_bindgen]
extern "C" {
    /// The JavaScript object that does the IO, implemented in `npm/lib/machine.mjs`.
    #[derive(Clone)]
    pub type Machine;

    // Reads an environment variable.
    #[wasm_bindgen(method)]
    fn variable(this: &Machine, name: &str) -> Option<String>;
    #[wasm_bindgen(method, catch)]
    fn read(this: &Machine, path: &str) -> Result<Option<String>, Error>;
    #[wasm_bindgen(method, catch)]
    fn save(this: &Machine, path: &str, bytes: &[u8]) -> Result<(), Error>;
    // Writes to standard error if `errors` is set, otherwise to standard output. Returns whether it is still open.
    #[wasm_bindgen(method)]
    fn write(this: &Machine, errors: bool, text: &str) -> bool;
    // The width of the terminal that shows that stream, if there is one.
    #[wasm_bindgen(method)]
    fn columns(this: &Machine, errors: bool) -> Option<usize>;
    // Prompts the user, and resolves to the typed line, or to nothing without a terminal.
    #[wasm_bindgen(method)]
    async fn ask(this: &Machine, question: &str) -> JsValue;
    // Makes one HTTP request, which is described in JSON.
    #[wasm_bindgen(method, catch)]
    async fn exchange(this: &Machine, request: &str) -> Result<JsValue, JsValue>;
    // Runs a subcommand that is written in JavaScript, and resolves to its exit code. `options` is JSON.
    #[wasm_bindgen(method)]
    async fn run(this: &Machine, verb: &str, options: &str) -> JsValue;
}

impl Clock for Machine {
    fn now(&self) -> Millis {
        Millis::new(wall_ms())
    }

    async fn sleep(&self, duration: Duration) {
        sleep(duration).await;
    }
}

// These calls are not recursive: `self.read` and the others resolve to the JavaScript methods declared above.
impl Host for Machine {
    fn variable(&self, name: &str) -> Option<String> {
        self.variable(name)
    }

    fn read(&self, path: &str) -> Result<Option<String>, String> {
        self.read(path).map_err(|error| error.message().into())
    }

    fn save(&self, path: &str, bytes: &[u8]) -> Result<(), String> {
        self.save(path, bytes).map_err(|error| error.message().into())
    }

    fn write(&self, stream: Stream, text: &str) -> bool {
        self.write(stream == Stream::Errors, text)
    }

    fn columns(&self, stream: Stream) -> Option<usize> {
        self.columns(stream == Stream::Errors)
    }

    async fn prompt(&self, question: &str) -> Option<String> {
        self.ask(question).await.as_string()
    }

    async fn exchange(&self, request: Request) -> Result<Reply, NoReply> {
        // The promise resolves to `[status, body]`, or rejects with an error code.
        match self.exchange(&json!(request).to_string()).await {
            Ok(response) => {
                let response = Array::from(&response);
                Ok(Reply {
                    status: response.get(0).as_f64().unwrap_or_default() as u16,
                    body: Uint8Array::new(&response.get(1)).to_vec(),
                })
            }
            Err(code) if code == "TIMED_OUT" => Err(NoReply::TimedOut),
            Err(code) => Err(NoReply::Disconnected(code.as_string().unwrap_or_default())),
        }
    }

    async fn run(&self, verb: &str, options: Map<String, Value>) -> u8 {
        let code = self.run(verb, &Value::Object(options).to_string()).await;
        code.as_f64().unwrap_or_default() as u8
    }
}

/// Runs the command with its arguments, and returns the exit code.
#[wasm_bindgen]
pub async fn sealpost(machine: Machine, argv: Vec<String>) -> u8 {
    let argv = std::iter::once("sealpost".to_owned()).chain(argv).collect();
    cli::run(&machine, argv).await
}
