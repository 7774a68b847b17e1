//! The command's exit codes.

pub(super) const DONE: u8 = 0;
/// The Worker or the database could not be reached, or the outcome is unknown.
pub(super) const FAILED: u8 = 1;
/// The arguments are wrong. The argument parser returns this too.
pub(super) const WRONG_ARGUMENTS: u8 = 2;
/// The Worker refused, and nothing was changed.
pub(super) const REFUSED: u8 = 3;
/// The operation was not confirmed, and nothing was changed.
pub(super) const NOT_CONFIRMED: u8 = 4;
/// The hash chain of the operator log is broken.
pub(super) const BROKEN: u8 = 5;
/// The operation ran, but had no effect on any of the mails that it named.
pub(super) const NO_EFFECT: u8 = 6;

/// The codes as the help lists them. 7 has no constant here: the subcommands that read a file of addresses return it,
/// and they are written in TypeScript.
pub(super) const EXIT_CODES: &str = "Exit codes:
  0  done
  1  the Worker could not be reached, or the outcome of a change is unknown
  2  the arguments are wrong
  3  the Worker refused, and nothing was changed
  4  the change was not confirmed, and nothing was changed
  5  the operator log has been altered
  6  the command ran, but none of the named emails is in the state you asked for
  7  some lines of the file were left out, and each is named";
