//! Splices the fragments into the SQL statements. For the native tests, it also compiles the kinds of mail declared in
//! `families.toml`, and their `templates/`, into JSON. A mistake in any of these stops the build.

use std::error::Error;
use std::path::{Path, PathBuf};
use std::{env, fs};

#[path = "src/db/splice.rs"]
mod splice;

type Outcome<T = ()> = Result<T, Box<dyn Error>>;

fn main() {
    if let Err(error) = generate() {
        println!("cargo::error={}", error.to_string().trim_end().replace('\n', " | "));
    }
}

fn generate() -> Outcome {
    let folder = |name: &str| {
        let path = env::var_os(name).map(PathBuf::from);
        path.ok_or_else(|| format!("{name} is not set: run this through cargo"))
    };
    let (root, out) = (folder("CARGO_MANIFEST_DIR")?, folder("OUT_DIR")?);
    #[cfg(feature = "built-in-project")]
    write_project(&root, &out)?;

    println!("cargo::rerun-if-changed=src/db/fragments");
    println!("cargo::rerun-if-changed=src/db/queries");
    let fragments = read_fragments(&root.join("src/db/fragments"))?;
    fs::write(out.join("fragments.rs"), format!("{fragments:?}"))?;
    write_statements(&root.join("src/db/queries"), &out.join("queries"), &fragments)
}

#[cfg(feature = "built-in-project")]
fn write_project(root: &Path, out: &Path) -> Outcome {
    println!("cargo::rerun-if-changed=families.toml");
    println!("cargo::rerun-if-changed=templates");
    let compiled = sealpost_templates::compile_folder(root)?;
    fs::write(out.join("families.json"), compiled.families)?;
    fs::write(out.join("templates.json"), compiled.templates)?;
    Ok(())
}

/// Each fragment's name and file.
fn read_fragments(folder: &Path) -> Outcome<Vec<(String, String)>> {
    let mut fragments = Vec::new();
    for entry in fs::read_dir(folder)? {
        let entry = entry?;
        if let Some(name) = entry.file_name().to_string_lossy().strip_suffix(".sql") {
            fragments.push((name.to_owned(), fs::read_to_string(entry.path())?));
        }
    }
    fragments.sort();
    Ok(fragments)
}

fn write_statements(from: &Path, to: &Path, fragments: &[(String, String)]) -> Outcome {
    // Code that names a deleted statement must not compile.
    if to.exists() {
        fs::remove_dir_all(to)?;
    }
    fs::create_dir(to)?;
    for entry in fs::read_dir(from)? {
        let entry = entry?;
        let (source, target) = (entry.path(), to.join(entry.file_name()));
        if source.is_dir() {
            write_statements(&source, &target, fragments)?;
        } else if source.extension().is_some_and(|extension| extension == "sql") {
            let text = splice::splice(&fs::read_to_string(&source)?, fragments);
            fs::write(target, text.map_err(|why| format!("{}: {why}", source.display()))?)?;
        }
    }
    Ok(())
}
