//! Streams bodies to and from the platform piece by piece, so that a large body is never in memory twice.

use core::future::pending;
use core::pin::pin;

use futures_util::future::{Either, select};
use js_sys::Uint8Array;
use wasm_bindgen::{JsCast as _, JsValue};
use wasm_bindgen_futures::JsFuture;
use web_sys::{ReadableStream, ReadableStreamDefaultReader, ReadableStreamReadResult};
use worker::worker_sys::FixedLengthStream;

use sealpost::ports::{BodyParts, BrokeOff};

/// Runs `reader` with a stream of these pieces, which total `length` bytes. R2 and the providers need the length in
/// advance. Returns `None` if the stream cannot be created.
pub(super) async fn with_stream<T>(
    length: usize,
    pieces: impl Iterator<Item = impl AsRef<[u8]>>,
    reader: impl AsyncFnOnce(ReadableStream) -> T,
) -> Option<T> {
    let stream = FixedLengthStream::new(u32::try_from(length).ok()?).ok()?;
    let writer = stream.writable().get_writer().ok()?;
    // This future never completes, so that the `select` below always returns the reader's result.
    let write = async {
        for piece in pieces {
            // The write fails if the reader has given up. The reader's own result then has the reason.
            if JsFuture::from(writer.write_with_chunk(&Uint8Array::from(piece.as_ref())))
                .await
                .is_err()
            {
                return pending().await;
            }
        }
        let _ = JsFuture::from(writer.close()).await;
        pending().await
    };
    let (Either::Left((result, _)) | Either::Right((result, _))) =
        select(pin!(reader(stream.readable())), pin!(write)).await;
    Some(result)
}

/// Reads a body chunk by chunk. Unlike the `worker` crate's stream, it never releases its lock: the platform would
/// create an error with a stack trace, which costs about 7% of a mail's CPU time.
pub(super) struct Chunks {
    reader: ReadableStreamDefaultReader,
    has_ended: bool,
}

impl Chunks {
    pub(super) fn new(stream: &ReadableStream) -> Self {
        Self {
            reader: stream.get_reader().unchecked_into(),
            has_ended: false,
        }
    }

    /// The next chunk; `None` at the end.
    pub(super) async fn next(&mut self) -> Result<Option<Vec<u8>>, JsValue> {
        let read = JsFuture::from(self.reader.read()).await;
        // If the read failed, the next line returns early, and `drop` must not cancel the broken stream.
        self.has_ended = true;
        let read: ReadableStreamReadResult = read?.unchecked_into();
        let chunk = read.get_value().dyn_ref::<Uint8Array>().map(Uint8Array::to_vec);
        self.has_ended = chunk.is_none();
        Ok(chunk)
    }
}

/// The body of a request, if it has one.
pub(super) struct RequestBody(pub(super) Option<Chunks>);

impl BodyParts for RequestBody {
    async fn next(&mut self) -> Result<Option<Vec<u8>>, BrokeOff> {
        match &mut self.0 {
            Some(chunks) => chunks.next().await.map_err(|_| BrokeOff),
            None => Ok(None),
        }
    }
}

impl Drop for Chunks {
    /// Cancels a body that was not read to its end, which would otherwise keep its connection open.
    fn drop(&mut self) {
        if !self.has_ended {
            // `JsFuture` handles a rejection, which would otherwise be logged as uncaught.
            drop(JsFuture::from(self.reader.cancel()));
        }
    }
}
