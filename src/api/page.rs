//! Pages for people who followed a link or submitted a form. They are constant, so no input can get into them.

/// A whole page with this title and these parts.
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
