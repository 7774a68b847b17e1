//! The layout of the HTML pages that a visitor sees after submitting a public form. It accepts only literals, so
//! nothing needs escaping.

/// Expands to a complete HTML document with this title and these pieces of HTML.
macro_rules! page {
    ($title:literal, $($part:literal),+) => {
        concat!(
            "<!doctype html>\n<html lang=\"en\">\n<head>\n<meta charset=\"utf-8\">\n",
            "<meta name=\"viewport\" content=\"width=device-width, initial-scale=1\">\n",
            "<meta name=\"color-scheme\" content=\"light dark\">\n",
            "<meta name=\"robots\" content=\"noindex\">\n",
            "<title>", $title, "</title>\n<style>\n", include_str!("page.css"), "</style>\n</head>\n<body>\n<main>\n",
            "<h1>", $title, "</h1>\n",
            $($part, "\n",)+
            "</main>\n</body>\n</html>\n"
        )
    };
}
pub(crate) use page;
