//! Storage for flows: ready-made endpoints that save a business record, such as a form or an invitation, in the same
//! transaction as its mails.

pub mod applications;
pub mod forms;
pub mod invitations;
