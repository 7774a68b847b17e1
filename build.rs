//! Compiles `families.toml` and `templates/`, so that a mistake in either stops the build.

use std::{env, fs, path::PathBuf, process::ExitCode};

fn main() -> ExitCode {
    println!("cargo::rerun-if-changed=families.toml");
    println!("cargo::rerun-if-changed=templates");
    match generate() {
        Ok(()) => ExitCode::SUCCESS,
        Err(message) => {
            println!("cargo::error={}", message.trim_end().replace('\n', " | "));
            ExitCode::FAILURE
        }
    }
}

fn generate() -> Result<(), String> {
    // A Worker is handed its project when it starts.
    if variable("CARGO_CFG_TARGET_ARCH")? == "wasm32" {
        return Ok(());
    }
    let root = PathBuf::from(variable("CARGO_MANIFEST_DIR")?);
    let out = PathBuf::from(variable("OUT_DIR")?);
    let compiled = sealpost_templates::compile_folder(&root)?;
    for (name, text) in [
        ("families.json", compiled.families),
        ("templates.json", compiled.templates),
    ] {
        let path = out.join(name);
        fs::write(&path, text).map_err(|error| format!("{}: {error}", path.display()))?;
    }
    Ok(())
}

fn variable(name: &str) -> Result<String, String> {
    env::var(name).map_err(|_| format!("{name} is not set: run this through cargo"))
}
