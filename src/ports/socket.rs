//! TCP connections, for a provider that is not reached over HTTP.

/// When a connection is encrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Security {
    /// From its first byte on.
    Tls,
    /// After [`Socket::start_tls`].
    StartTls,
    /// Never.
    Plain,
}

/// The connection was refused, reset or closed, or its TLS has failed. The platform does not say which.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Broken;

/// Makes connections.
pub trait Sockets {
    /// The type of a connection. Dropping it closes the connection.
    type Socket: Socket;

    /// Connects. Neither this nor any method of a socket has a time limit.
    async fn connect(&self, host: &str, port: u16, security: Security) -> Result<Self::Socket, Broken>;
}

/// An open connection.
pub trait Socket {
    /// Waits for the next bytes.
    async fn read(&mut self) -> Result<Vec<u8>, Broken>;

    /// Writes all of these bytes. After an error, any part of them may have arrived.
    async fn write(&mut self, bytes: &[u8]) -> Result<(), Broken>;

    /// Encrypts the connection, and checks the certificate against the host.
    async fn start_tls(&mut self) -> Result<(), Broken>;

    /// Writes these bytes and closes the connection, without waiting for either.
    fn close_after(self, bytes: &[u8]);
}
