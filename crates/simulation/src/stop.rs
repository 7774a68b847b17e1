//! Handles Ctrl-C and SIGTERM for the simulation. After the first signal, running seeds finish and are reported. A
//! second Ctrl-C exits at once.

use std::sync::atomic::{AtomicBool, Ordering};

/// The conventional exit code after SIGINT.
pub const INTERRUPTED: u8 = 130;

/// Returns the flag that a signal sets. The first call installs the handlers.
#[cfg(unix)]
pub fn stop_flag() -> &'static AtomicBool {
    use tokio::signal::unix::{SignalKind, signal};

    static ASKED: AtomicBool = AtomicBool::new(false);
    static LISTENING: std::sync::Once = std::sync::Once::new();
    LISTENING.call_once(|| {
        std::thread::spawn(|| {
            let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
            runtime.expect("a runtime for signals").block_on(async {
                let mut interrupt = signal(SignalKind::interrupt()).expect("a handler for Ctrl-C");
                let mut terminate = signal(SignalKind::terminate()).expect("a handler for SIGTERM");
                let mut interrupts = 0;
                // One Ctrl-C can arrive twice, as SIGINT and as the parent script's SIGTERM, so only SIGINT is counted.
                loop {
                    tokio::select! {
                        _ = interrupt.recv() => interrupts += 1,
                        _ = terminate.recv() => {}
                    }
                    ASKED.store(true, Ordering::Relaxed);
                    if interrupts > 1 {
                        std::process::exit(i32::from(INTERRUPTED));
                    }
                }
            });
        });
    });
    &ASKED
}

/// On other platforms no handler is installed, so Ctrl-C ends the process at once.
#[cfg(not(unix))]
pub fn stop_flag() -> &'static AtomicBool {
    static NEVER: AtomicBool = AtomicBool::new(false);
    &NEVER
}

/// Whether a run was interrupted.
pub fn is_requested() -> bool {
    stop_flag().load(Ordering::Relaxed)
}
