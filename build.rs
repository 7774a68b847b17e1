//! Compiles the kinds of mail declared in `families.toml`, and their `templates/`, into JSON that the native tests
//! embed. A mistake in either stops the build.

fn main() {
    // Without any such line, cargo would compile the library again after a change to any file of the repository.
    println!("cargo::rerun-if-changed=build.rs");
    #[cfg(feature = "built-in-project")]
    if let Err(message) = generate() {
        println!("cargo::error={}", message.trim_end().replace('\n', " | "));
    }
}

#[cfg(feature = "built-in-project")]
fn generate() -> Result<(), String> {
    use std::{env, fs, path::PathBuf};

    println!("cargo::rerun-if-changed=families.toml");
    println!("cargo::rerun-if-changed=templates");
    let folder = |name: &str| {
        let path = env::var_os(name).map(PathBuf::from);
        path.ok_or_else(|| format!("{name} is not set: run this through cargo"))
    };
    let compiled = sealpost_templates::compile_folder(&folder("CARGO_MANIFEST_DIR")?)?;
    for (name, text) in [
        ("families.json", compiled.families),
        ("templates.json", compiled.templates),
    ] {
        let path = folder("OUT_DIR")?.join(name);
        fs::write(&path, text).map_err(|error| format!("{}: {error}", path.display()))?;
    }
    Ok(())
}
