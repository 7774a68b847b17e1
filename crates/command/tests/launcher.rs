//! Tests that the `sealpost` binary passes its arguments to Node.js and exits with the same code. A shell script stands
//! in for `node`.
#![cfg(unix)]
#![allow(clippy::unwrap_used, reason = "a test stops where something is not as expected")]

use std::os::unix::fs::PermissionsExt as _;
use std::process::Command;

#[test]
fn arguments_and_exit_code_pass_through() {
    let folder = tempfile::tempdir().unwrap();
    let node = folder.path().join("node");
    // The script prints each argument on its own line, and exits with an arbitrary code.
    std::fs::write(&node, "#!/bin/sh\nprintf '%s\\n' \"$@\"\nexit 6\n").unwrap();
    std::fs::set_permissions(&node, std::fs::Permissions::from_mode(0o755)).unwrap();
    let ended = Command::new(env!("CARGO_BIN_EXE_sealpost"))
        .args(["cancel", "a b"])
        .env("PATH", folder.path())
        .output()
        .unwrap();
    assert_eq!(ended.status.code(), Some(6));
    let printed = String::from_utf8(ended.stdout).unwrap();
    assert!(printed.ends_with("/npm/sealpost.mjs\ncancel\na b\n"), "{printed}");
}
