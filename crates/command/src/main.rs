//! The `sealpost` binary for a clone of the repository. It only launches `npm/sealpost.mjs`, the same Node.js program
//! that the npm package installs.

use std::io;
use std::process::{Command, ExitCode};

fn main() -> ExitCode {
    let mut program = Command::new("node");
    program
        .arg(concat!(env!("CARGO_MANIFEST_DIR"), "/../../npm/sealpost.mjs"))
        .args(std::env::args_os().skip(1));
    match run(program) {
        Ok(code) => code,
        Err(error) => {
            eprintln!("sealpost: Node.js could not be started ({error}): install it (https://nodejs.org)");
            ExitCode::FAILURE
        }
    }
}

/// Replaces this process with the program, which then receives the signals itself.
#[cfg(unix)]
fn run(mut program: Command) -> io::Result<ExitCode> {
    use std::os::unix::process::CommandExt as _;

    Err(program.exec())
}

#[cfg(not(unix))]
fn run(mut program: Command) -> io::Result<ExitCode> {
    let code = program.status()?.code().and_then(|code| u8::try_from(code).ok());
    Ok(code.map_or(ExitCode::FAILURE, ExitCode::from))
}
