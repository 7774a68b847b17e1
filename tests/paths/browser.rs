//! A browser without scripts, for the tests of the dashboard.

use std::collections::BTreeMap;

use sealpost_testkit::{Request, TestWorld};

/// An operator's browser: it keeps cookies, follows redirects and sends forms.
pub struct Browser<'a> {
    world: &'a TestWorld,
    pub cookies: BTreeMap<String, String>,
    pub url: String,
    pub status: u16,
    pub page: String,
}

impl<'a> Browser<'a> {
    pub async fn sign_in(world: &'a TestWorld) -> Self {
        Self::with_token(world, "operator").await
    }

    pub async fn with_token(world: &'a TestWorld, token: &str) -> Self {
        let mut browser = Self {
            world,
            cookies: BTreeMap::new(),
            url: String::new(),
            status: 0,
            page: String::new(),
        };
        browser
            .send("/dashboard/sign-in", Some(&format!("token={token}")))
            .await;
        browser
    }

    /// Posts `form`, or sends a `GET` without one. Follows redirects and returns the final page.
    pub async fn send(&mut self, url: &str, mut form: Option<&str>) -> &str {
        self.url = url.to_owned();
        loop {
            let (path, query) = self.url.split_once('?').unwrap_or((&self.url, ""));
            let cookies: Vec<String> = self
                .cookies
                .iter()
                .map(|(name, value)| format!("{name}={value}"))
                .collect();
            let request = Request {
                method: if form.is_some() { "POST" } else { "GET" },
                path,
                query: Some(query),
                cookie: Some(&cookies.join("; ")),
                // `take` leaves `None`, so that a redirect is followed with a `GET`.
                body: form.take().map(str::as_bytes),
                ..Request::default()
            };
            let response = self.world.handle(&request).await;
            let header = |name| response.headers.iter().find(|(other, _)| *other == name);
            for (_, cookie) in response.headers.iter().filter(|(name, _)| *name == "set-cookie") {
                let (name, value) = cookie.split(';').next().unwrap().split_once('=').unwrap();
                self.cookies.insert(name.to_owned(), value.to_owned());
            }
            let Some((_, location)) = header("location") else {
                self.status = response.status;
                self.page = String::from_utf8(response.bytes()).unwrap();
                return &self.page;
            };
            // No URL may contain an email address.
            assert!(!location.contains("%40") && !location.contains('@'), "{location}");
            self.url = location.clone();
        }
    }

    pub async fn open(&mut self, url: &str) -> &str {
        self.send(url, None).await
    }

    /// Follows the first link with this text.
    pub async fn click(&mut self, text: &str) -> &str {
        let (before, _) = self.page.split_once(&format!(">{text}</a>")).expect(text);
        let url = attributes(before, " href").pop().unwrap();
        self.open(&url).await
    }

    /// Sends the form that has this button, with its hidden fields and those that were typed.
    pub async fn submit(&mut self, button: &str, typed: &[(&str, &str)]) -> &str {
        let (before, _) = self.page.split_once(&format!(">{button}</button>")).expect(button);
        let (_, form) = before.rsplit_once("<form").unwrap();
        let mut fields = form_urlencoded::Serializer::new(String::new());
        for input in form.split("<input type=\"hidden\"").skip(1) {
            fields.append_pair(&attributes(input, " name")[0], &attributes(input, " value")[0]);
        }
        let action = attributes(form, " action").remove(0);
        let fields = fields.extend_pairs(typed).finish();
        self.send(&action, Some(&fields)).await
    }
}

/// The values of all attributes with this name.
pub fn attributes(page: &str, name: &str) -> Vec<String> {
    let start = format!("{name}=\"");
    let values = page.split(&start).skip(1).map(|rest| rest.split('"').next().unwrap());
    values.map(|value| value.replace("&amp;", "&")).collect()
}
