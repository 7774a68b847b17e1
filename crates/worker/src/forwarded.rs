//! Reads what `object/` adds to the context of forwarded work (`WorkContext` in `object/calls.ts`). The platform's own
//! contexts have none of these members.

use core::cell::Cell;

use js_sys::Uint8Array;
use sha2::{Digest as _, Sha256};
use wasm_bindgen::{JsCast as _, JsValue};

use super::clock::EdgeRandom;
use super::script::member;
use sealpost::mail::time::Millis;
use sealpost::ports::Random;

/// How many connections the Durable Object has granted to this work; `None` in the Worker.
pub(super) fn connections(context: &JsValue) -> Option<usize> {
    member(context, "connections").as_f64().map(az::saturating_cast)
}

pub(super) fn is_in_object(context: &JsValue) -> bool {
    connections(context).is_some()
}

/// Whether the object may have recorded this request's mails, and no transaction has asked about that since.
pub(super) fn is_in_doubt(context: &JsValue) -> bool {
    member(context, "fault").is_truthy() && member(context, "idSeed").is_truthy()
}

/// The source of new mails' ids. For a forwarded request it gives the same ids in the object and in the Worker.
pub(super) struct IdSource {
    pub(super) at: Option<Millis>,
    seed: Option<Vec<u8>>,
    draws: Cell<u64>,
}

impl IdSource {
    pub(super) fn new(context: &JsValue) -> Self {
        let at = member(context, "idTime").as_f64();
        Self {
            at: at.map(|ms| Millis::new(az::saturating_cast(ms))),
            seed: member(context, "idSeed").dyn_ref().map(Uint8Array::to_vec),
            draws: Cell::new(0),
        }
    }
}

impl Random for IdSource {
    fn fill(&self, buffer: &mut [u8]) {
        let Some(seed) = &self.seed else {
            return EdgeRandom.fill(buffer);
        };
        for part in buffer.chunks_mut(Sha256::output_size()) {
            let draw = self.draws.replace(self.draws.get().wrapping_add(1));
            let hash = Sha256::new_with_prefix(seed).chain_update(draw.to_le_bytes());
            for (byte, drawn) in part.iter_mut().zip(hash.finalize()) {
                *byte = drawn;
            }
        }
    }
}
