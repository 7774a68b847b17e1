//! Makes a value unreadable for whoever lacks the secret, by combining it with a stream of HMACs (counter mode).

use super::keys::Secret;
use super::parts::Parts;

/// Domain separation: no other HMAC under the same secret reveals the stream.
const LABEL: &str = "sealpost/mask/1";

/// Masks `bytes`, or unmasks them. A `nonce` must serve for only one value. A changed result is not detected.
pub fn toggle_mask(secret: &Secret, nonce: &str, bytes: &[u8]) -> Vec<u8> {
    let stream = (0..bytes.len()).flat_map(|block| {
        let mut parts = Parts::new(secret, LABEL, &[nonce]);
        parts.count(block);
        parts.digest()
    });
    bytes.iter().zip(stream).map(|(byte, mask)| byte ^ mask).collect()
}
