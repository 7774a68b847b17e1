//! The command's exit codes.

pub(super) const DONE: u8 = 0;
/// The Worker or the database could not be reached, or the outcome is unknown.
pub(super) const FAILED: u8 = 1;
/// The Worker refused, and nothing was changed.
pub(super) const REFUSED: u8 = 3;
/// The operation was not confirmed, and nothing was changed.
pub(super) const NOT_CONFIRMED: u8 = 4;
/// The hash chain of the operator log is broken.
pub(super) const BROKEN: u8 = 5;
/// The operation ran, but had no effect on any of the mails that it named.
pub(super) const NO_EFFECT: u8 = 6;

/// The codes as the help lists them. Two have no constant here: the argument parser returns 2, and the subcommands
/// that read a file of addresses, which are written in TypeScript, return 7.
pub(super) const EXIT_CODES: &str = "Exit codes:
  0  done
  1  the Worker could not be reached, or the outcome of a change is unknown
  2  the arguments are wrong
  3  the Worker refused, and nothing was changed
  4  the change was not confirmed, and nothing was changed
  5  the operator log has been altered
  6  the command ran, but none of the named emails is in the state you asked for
  7  some lines of the file were left out, and each is named";
