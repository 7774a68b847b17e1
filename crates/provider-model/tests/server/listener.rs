//! Serves the fake provider over TCP connections that it can close without responding, to simulate a lost response.
//!
//! An axum handler must always return a response. So every connection has a flag, `Cut`. Once a handler sets it, every
//! read and write fails, which makes the server close the connection.

use std::io;
use std::net::SocketAddr;
use std::pin::Pin;
use std::task::{Context, Poll};

use axum::extract::connect_info::Connected;
use axum::extract::{ConnectInfo, Request};
use axum::middleware::{self, Next};
use axum::serve::{IncomingStream, Listener};
use sealpost_provider_model::cut::Cut;
use sealpost_provider_model::{Options, server};
use tokio::io::{AsyncRead, AsyncWrite, ReadBuf};
use tokio::net::{TcpListener, TcpStream};

/// Runs the fake provider on a listener until the future is dropped.
pub(super) async fn serve(listener: TcpListener, options: Options) -> io::Result<()> {
    let (app, _, post_events) = server(options);
    let with_cut = async |ConnectInfo(connection): ConnectInfo<Connection>, mut request: Request, next: Next| {
        request.extensions_mut().insert(connection.cut);
        next.run(request).await
    };
    let app = app.layer(middleware::from_fn(with_cut));
    let server = axum::serve(
        CutListener(listener),
        app.into_make_service_with_connect_info::<Connection>(),
    );
    tokio::select! {
        ended = server.into_future() => ended,
        // The event loop never returns: its output type has no values.
        never = post_events => match never {},
    }
}

/// What axum passes from a connection to each of its requests.
#[derive(Clone)]
struct Connection {
    cut: Cut,
}

/// A listener whose connections can be cut.
struct CutListener(TcpListener);

/// A connection that can be cut.
struct CutStream {
    inner: TcpStream,
    cut: Cut,
}

impl CutStream {
    /// Fails if a handler has cut the connection.
    fn check(&self) -> io::Result<()> {
        if self.cut.is_thrown() {
            Err(io::ErrorKind::ConnectionAborted.into())
        } else {
            Ok(())
        }
    }
}

impl Listener for CutListener {
    type Io = CutStream;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, Self::Addr) {
        let (inner, address) = <TcpListener as Listener>::accept(&mut self.0).await;
        // Send small responses without delay. If the option fails, they only arrive a little later.
        let _ = inner.set_nodelay(true);
        (
            CutStream {
                inner,
                cut: Cut::default(),
            },
            address,
        )
    }

    fn local_addr(&self) -> io::Result<Self::Addr> {
        self.0.local_addr()
    }
}

impl Connected<IncomingStream<'_, CutListener>> for Connection {
    fn connect_info(stream: IncomingStream<'_, CutListener>) -> Self {
        Self {
            cut: stream.io().cut.clone(),
        }
    }
}

impl AsyncRead for CutStream {
    fn poll_read(
        mut self: Pin<&mut Self>,
        context: &mut Context<'_>,
        buffer: &mut ReadBuf<'_>,
    ) -> Poll<io::Result<()>> {
        self.check()?;
        Pin::new(&mut self.inner).poll_read(context, buffer)
    }
}

impl AsyncWrite for CutStream {
    fn poll_write(mut self: Pin<&mut Self>, context: &mut Context<'_>, bytes: &[u8]) -> Poll<io::Result<usize>> {
        self.check()?;
        Pin::new(&mut self.inner).poll_write(context, bytes)
    }

    fn poll_flush(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        self.check()?;
        Pin::new(&mut self.inner).poll_flush(context)
    }

    fn poll_shutdown(mut self: Pin<&mut Self>, context: &mut Context<'_>) -> Poll<io::Result<()>> {
        Pin::new(&mut self.inner).poll_shutdown(context)
    }
}
