//! Implements the TCP connections for SMTP, by calling the class `Connection` in `socket.ts`.

use js_sys::{Promise, Uint8Array};
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;

use super::script;
use sealpost::ports::socket::{Broken, Security, Socket, Sockets};

pub(super) struct EdgeSockets;

pub(super) struct EdgeSocket {
    connection: JsValue,
    /// The last bytes to write when the socket is dropped.
    final_bytes: Vec<u8>,
}

impl Sockets for EdgeSockets {
    type Socket = EdgeSocket;

    async fn connect(&self, host: &str, port: u16, security: Security) -> Result<EdgeSocket, Broken> {
        let transport = match security {
            Security::Tls => "on",
            Security::StartTls => "starttls",
            Security::Plain => "off",
        };
        let connection = script::call("connectSocket", &[host.into(), port.into(), transport.into()]).await;
        let socket = EdgeSocket {
            connection: connection.map_err(|_| Broken)?,
            final_bytes: Vec::new(),
        };
        // Wait until the connection is established.
        socket.call("opened", &[]).await?;
        Ok(socket)
    }
}

impl EdgeSocket {
    /// Starts a method of the JavaScript connection, without awaiting it.
    fn start_call(&self, method: &str, bytes: &[u8]) -> Result<Promise, Broken> {
        script::start_method(&self.connection, method, &[Uint8Array::from(bytes).into()]).map_err(|_| Broken)
    }

    async fn call(&self, method: &str, bytes: &[u8]) -> Result<JsValue, Broken> {
        JsFuture::from(self.start_call(method, bytes)?)
            .await
            .map_err(|_| Broken)
    }
}

impl Socket for EdgeSocket {
    async fn read(&mut self) -> Result<Vec<u8>, Broken> {
        let bytes = self.call("read", &[]).await?;
        bytes.dyn_ref().map(Uint8Array::to_vec).ok_or(Broken)
    }

    async fn write(&mut self, bytes: &[u8]) -> Result<(), Broken> {
        self.call("write", bytes).await.map(drop)
    }

    async fn start_tls(&mut self) -> Result<(), Broken> {
        self.call("startTls", &[]).await.map(drop)
    }

    /// Consumes the socket, so `drop` runs next: it writes these bytes and closes the connection.
    fn close_after(mut self, bytes: &[u8]) {
        self.final_bytes = bytes.to_vec();
    }
}

impl Drop for EdgeSocket {
    fn drop(&mut self) {
        drop(self.start_call("close", &self.final_bytes));
    }
}
