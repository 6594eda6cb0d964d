//! The browser at a workbench, against the lab's nginx.

#![allow(clippy::panic, reason = "a test says what went wrong by failing")]

use lab::LabConfig;
use terminal::browser::{Content, Failure, Flaw, Page};
use terminal::{Browse, Workbench, WorkbenchInput};

/// The most bytes of a page that the browser keeps.
const MAX: usize = 512 * 1024;

/// A machine whose nginx has this configuration and these pages.
fn served(config: &str, pages: &[(&str, &str)]) -> Workbench {
    let mut workbench = Workbench::new(LabConfig::with_names(1, ["node1"]));
    let config = format!("server {{ listen 80; root /site; {config} }}");
    let pages = pages.iter().map(|(name, text)| (format!("/site/{name}"), (*text).to_owned()));
    for (path, text) in pages.chain([("/conf/a.conf".to_owned(), config)]) {
        workbench.input(WorkbenchInput::SaveFile { machine: "node1".into(), path, text });
    }
    let line = "docker run -d -p 80:80 -v /site:/site -v /conf:/etc/nginx/conf.d nginx".into();
    workbench.input(WorkbenchInput::Line { machine: "node1".into(), line });
    workbench.advance(60_000_000);
    workbench
}

/// The address and the text of the page that comes, with the names of its parts.
fn browse(workbench: &mut Workbench, browse: Browse) -> Result<(String, String), Failure> {
    workbench.input(WorkbenchInput::Browse(browse));
    workbench.advance(15_000_000);
    let Page { address, loading, content, .. } = &**workbench.page();
    assert!(!loading);
    match content {
        Content::Document { file, parts, .. } => {
            let names: String = parts.iter().flat_map(|part| [" +", &part.name]).collect();
            Ok((address.clone(), String::from_utf8_lossy(&file.bytes).into_owned() + &names))
        }
        Content::Failed(failure) => Err(*failure),
        Content::Blank => panic!("nothing came"),
    }
}

#[test]
fn a_page_brings_its_parts_and_only_its_own_way_is_drawn() {
    let html = "<img src=a.png><img src=lost.png><img src=//example.com/b.png>";
    let mut workbench = served("", &[("index.html", html), ("a.png", "x")]);
    let page = browse(&mut workbench, Browse::Open("node1".into()));
    assert_eq!(page, Ok(("http://node1/".into(), format!("{html} +a.png"))));
    assert_eq!(workbench.take_replies().len(), 1);
    assert_eq!(Workbench::replay(workbench.log()).page().address, "http://node1/");
}

#[test]
fn redirections_are_followed_and_back_leads_to_the_page_before() {
    let config = "location /old { return 302 /b.html; } location /loop { return 302 /loop; }";
    let mut workbench = served(config, &[("index.html", "a"), ("b.html", "b")]);
    browse(&mut workbench, Browse::Open("node1".into())).unwrap();
    assert_eq!(browse(&mut workbench, Browse::Follow("old".into())).unwrap().1, "b");
    assert_eq!(browse(&mut workbench, Browse::Reload).unwrap().0, "http://node1/b.html");
    assert_eq!(browse(&mut workbench, Browse::Follow("loop".into())), Err(Failure::Loops));
    assert_eq!(browse(&mut workbench, Browse::Back).unwrap().1, "b");
    assert_eq!(browse(&mut workbench, Browse::Back).unwrap().1, "a");
    assert!(!workbench.page().has_back);
}

#[test]
fn a_page_that_cannot_come_says_why() {
    let mut workbench = served("", &[("index.html", &"x".repeat(MAX + 1))]);
    for (typed, failure) in [
        ("node1:81", Failure::Refused),
        ("node1:22", Failure::Empty),
        ("localhost", Failure::Outside),
        ("example.com", Failure::Outside),
        ("https://node1", Failure::Refused),
        ("node 1", Failure::NoAddress),
        ("node1", Failure::TooLarge),
    ] {
        assert_eq!(browse(&mut workbench, Browse::Open(typed.into())), Err(failure), "{typed}");
    }
}

#[test]
fn https_warns_of_the_default_certificate_until_the_name_has_its_own() {
    let mut workbench = Workbench::new(LabConfig::with_names(1, ["node1"]));
    let line = "dominio a.com.br node1; docker run -d -p 81:80 -h loja \
        -l 'traefik.http.routers.a.rule=Host(`a.com.br`) || Host(`node1`)' \
        -l traefik.http.routers.a.tls.certresolver=le \
        -l 'traefik.http.routers.a.tls.domains[0].main=a.com.br' traefik/whoami; \
        docker run -d -p 443:443 -v /var/run/docker.sock:/var/run/docker.sock traefik:v3.6 \
        --providers.docker --entrypoints.safe.address=:443 \
        --certificatesresolvers.le.acme.tlschallenge";
    workbench.input(WorkbenchInput::Line { machine: "node1".into(), line: line.into() });
    workbench.advance(60_000_000);
    let mut first_line = |to| browse(&mut workbench, to).map(|(_, text)| text[..14].to_owned());
    let open = |address: &str| Browse::Open(address.to_owned());
    assert_eq!(first_line(open("https://a.com.br")).as_deref(), Ok("Hostname: loja"));
    assert_eq!(first_line(open("https://b.com.br")), Err(Failure::Outside));
    assert_eq!(first_line(open("https://a.com.br:81")), Err(Failure::NoTls));
    assert_eq!(first_line(open("https://node1")), Err(Failure::Certificate(Flaw::SelfSigned)));
    assert_eq!(first_line(Browse::Trust).as_deref(), Ok("Hostname: loja"));
}
