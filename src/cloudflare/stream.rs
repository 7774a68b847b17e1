//! Hands megabytes to the platform piece by piece, so that they never exist twice.

use core::future::pending;
use core::pin::pin;

use futures_util::future::{Either, select};
use js_sys::Uint8Array;
use wasm_bindgen_futures::JsFuture;
use web_sys::ReadableStream;
use worker::worker_sys::FixedLengthStream;

/// Runs `reader` with a stream of these pieces, which have `length` bytes together. Both R2 and the provider need to know the length.
/// `None` if the stream cannot be made.
pub(super) async fn with_stream<T>(
    length: usize,
    pieces: impl Iterator<Item = impl AsRef<[u8]>>,
    reader: impl AsyncFnOnce(ReadableStream) -> T,
) -> Option<T> {
    let stream = FixedLengthStream::new(u32::try_from(length).ok()?).ok()?;
    let writer = stream.writable().get_writer().ok()?;
    let write = async {
        for piece in pieces {
            // It fails if the reader has given up, and the reader's own result then says why.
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
