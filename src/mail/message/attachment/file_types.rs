//! Classifies attachments by file type. Types that the provider refuses are rejected on submission, so that an accepted
//! mail does not fail later. Text files matter because their content may be sent without base64.

/// The extensions that Resend refuses, in lower case and sorted.
/// <https://resend.com/docs/knowledge-base/what-attachment-types-are-not-supported>
#[rustfmt::skip]
const REFUSED: [&str; 89] = [
    "adp", "app", "asp", "bas", "bat", "cer", "chm", "cmd", "com", "cpl", "crt", "csh", "der", "exe", "fxp", "gadget",
    "hlp", "hta", "inf", "ins", "isp", "its", "js", "jse", "ksh", "lib", "lnk", "mad", "maf", "mag", "mam", "maq",
    "mar", "mas", "mat", "mau", "mav", "maw", "mda", "mdb", "mde", "mdt", "mdw", "mdz", "msc", "msh", "msh1",
    "msh1xml", "msh2", "msh2xml", "mshxml", "msi", "msp", "mst", "ops", "pcd", "pif", "plg", "prf", "prg", "ps1",
    "ps1xml", "ps2", "ps2xml", "psc1", "psc2", "reg", "scf", "scr", "sct", "shb", "shs", "sys", "tmp", "url", "vb",
    "vbe", "vbs", "vps", "vsmacros", "vss", "vst", "vsw", "vxd", "ws", "wsc", "wsf", "wsh", "xnk",
];

/// Whether the provider refuses this extension, in either case.
pub(super) fn is_refused(ending: &str) -> bool {
    REFUSED.iter().any(|refused| refused.eq_ignore_ascii_case(ending))
}

/// Extensions of text files, in lower case.
#[rustfmt::skip]
const TEXT: [&str; 22] = [
    "csv", "eml", "htm", "html", "ical", "ics", "ini", "json", "jsonl", "log", "md", "rst", "sql", "srt", "svg", "toml",
    "tsv", "txt", "vcf", "xml", "yaml", "yml",
];

/// Whether a file is a text file, by its content type or its name.
pub(super) fn is_text(name: &str, content_type: Option<&str>) -> bool {
    let media_type = content_type.and_then(|text| text.split(';').next()).unwrap_or_default();
    let media_type = media_type.trim().to_ascii_lowercase();
    let ending = name.rsplit('.').next().unwrap_or_default();
    media_type.starts_with("text/")
        || ["/json", "+json", "/xml", "+xml", "/ics"]
            .iter()
            .any(|end| media_type.ends_with(end))
        || TEXT.iter().any(|known| known.eq_ignore_ascii_case(ending))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_list_is_sorted_and_in_lower_case() {
        assert!(REFUSED.is_sorted());
        assert!(
            REFUSED
                .iter()
                .all(|ending| ending.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9')))
        );
        assert!(is_refused("exe") && is_refused("JS") && is_refused("Ps1xml"));
        assert!(!is_refused("pdf") && !is_refused("") && !is_refused("json"));
    }
}
