//! Writes the JavaScript bindings of a Wasm file. The command `wasm-bindgen` calls the same library, but also brings a
//! test runner and a web server, which take minutes to compile.

use anyhow::{Result, bail};
use wasm_bindgen_cli_support::{Bindgen, Output};

const USAGE: &str = "usage: sealpost-bindgen worker|node FILE.wasm FOLDER";

fn main() -> Result<()> {
    let arguments = Vec::from_iter(std::env::args_os().skip(1));
    let [runtime, wasm, folder] = arguments.as_slice() else {
        bail!(USAGE);
    };
    let mut bindgen = Bindgen::new();
    match runtime.to_str() {
        // With these options, no call reaches an instance that has trapped, and the Worker can replace it.
        Some("worker") => bindgen
            .module(true)?
            .reset_state_function(true)
            .force_enable_abort_handler(true),
        Some("node") => bindgen.nodejs(true)?,
        _ => bail!(USAGE),
    };
    let mut output = bindgen.input_path(wasm).out_name("index").generate_output()?;
    put_sizes_in_names(&mut output);
    output.emit(folder)
}

/// The names of a generic function's copies differ only in a hash, which this replaces with their size. The release
/// build sorts functions by name, so similar copies end up side by side, where gzip finds what they share.
fn put_sizes_in_names(output: &mut Output) {
    let functions = &mut output.wasm_mut().funcs;
    let sizes = Vec::from_iter(functions.iter_local().map(|(id, function)| (id, function.size())));
    for (id, size) in sizes {
        let name = &mut functions.get_mut(id).name;
        if let Some((path, hash)) = name.as_deref().and_then(|name| name.rsplit_once("::h"))
            && u64::from_str_radix(hash, 16).is_ok()
        {
            *name = Some(format!("{path}::h{size:016x}"));
        }
    }
}
