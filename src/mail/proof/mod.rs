//! Keys, hashes and signatures: they detect duplicates and tampering.

pub mod canonical;
pub mod chain;
pub mod confirmation;
pub mod frozen;
pub mod identity;
pub mod keys;
pub mod mask;
pub(super) mod parts;
