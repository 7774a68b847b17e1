//! The records that the ready-made flows store together with their mails.

pub mod applications;
pub mod forms;
pub mod invitations;
