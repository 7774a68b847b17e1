//! Templates from their files to the message.

mod blame;
mod build;
mod language;
mod plain_text;
mod times;
mod translation;
