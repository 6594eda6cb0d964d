//! A class shares GitHub's limits, so a clone may come in part. GitHub is a mock.

use authoring::file_import::Handed;
use authoring::file_import::github::{Failure, Fetching, Reply, completed_by_zip};
use authoring::skipped_file::Reason;
use lab::os::github::Source;
use serde_json::json;

const FILES: usize = 60;
const POINTER: &str = "version https://git-lfs.github.com/spec/v1\noid sha256:4d7a\nsize 12345\n";

fn paths() -> impl Iterator<Item = String> {
    (1..FILES).map(|number| format!("{number}.js")).chain(["stack.yml".to_owned()])
}

fn text() -> Reply {
    Reply::Body("texto\n".into())
}

fn begin(address: &str) -> Fetching {
    Fetching::new(Source::of_address(address).unwrap())
}

/// Asks as the page does, several addresses at a time.
fn clone(mut ask: impl FnMut(&str) -> Reply) -> Result<Fetching, Failure> {
    let tree = paths().map(|path| json!({ "path": path, "mode": "100644", "size": 6 }));
    let listing = json!({ "truncated": false, "tree": Vec::from_iter(tree) });
    let mut fetching = begin("https://github.com/ana/loja");
    fetching.hear(Reply::Body(listing.to_string().into()))?;
    while !fetching.addresses().is_empty() {
        for address in fetching.addresses() {
            fetching.hear(ask(&address))?;
        }
    }
    Ok(fetching)
}

#[test]
fn wherever_github_stops_the_clone_keeps_what_came_and_names_the_rest() {
    for (refusal, failure, reason) in [
        (Reply::Status(429), Failure::RateLimit, Reason::RateLimit),
        (Reply::Status(403), Failure::RateLimit, Reason::RateLimit),
        (Reply::Nothing, Failure::Offline, Reason::NoAnswer),
    ] {
        assert_eq!(clone(|_| refusal.clone()).unwrap_err(), failure);
        for granted in 1..=FILES {
            let mut asked = 0;
            let limited = |_: &str| {
                asked += 1;
                if asked <= granted { text() } else { refusal.clone() }
            };
            let fetching = clone(limited).unwrap();
            assert!(asked < granted + 24, "{asked} requests for {granted} files");
            let files = &fetching.download.files;
            assert_eq!(files.len(), granted);
            assert_eq!(files.last().unwrap().path, "stack.yml");
            let reasons = Vec::from_iter(fetching.omissions().iter().map(|(_, reason)| reason));
            assert_eq!(reasons, vec![reason; FILES - granted]);
            let told = fetching.shortfall().unwrap_or_default();
            assert_eq!(told.contains("Download ZIP"), granted < FILES, "{told}");
        }
    }
}

#[test]
fn one_missing_file_costs_no_other_and_the_zip_brings_it() {
    let in_zip = |path| Handed::new(&format!("loja-main/{path}"), Ok(Vec::new()));
    let zip = Vec::from_iter(paths().map(in_zip));
    for (reply, reason) in [
        (Reply::Status(404), Reason::Refused { status: 404 }),
        (Reply::Status(503), Reason::Refused { status: 503 }),
        (Reply::Nothing, Reason::NoAnswer),
        (Reply::TooLarge, Reason::TooLarge { most: 100_000 }),
        (Reply::Body(POINTER.into()), Reason::LfsPointer),
    ] {
        let ask = |address: &str| if address.ends_with("/1.js") { reply.clone() } else { text() };
        let fetching = clone(ask).unwrap();
        assert_eq!(Vec::from_iter(fetching.omissions().iter()), [("1.js", reason)]);
        assert_eq!(fetching.download.skipped.named, ["1.js"]);
        assert_eq!(fetching.download.files.len(), FILES - 1);
        let (whole, _) = completed_by_zip(&fetching.download, &zip).unwrap();
        assert_eq!(whole.files.len(), FILES);
        assert!(completed_by_zip(&whole, &zip).is_none());
        assert!(completed_by_zip(&fetching.download, &zip[1..]).is_none());
    }
}

#[test]
fn a_lost_request_is_sent_again() {
    let mut lost = Some(Reply::Nothing);
    let fetching = clone(|_| lost.take().unwrap_or_else(text)).unwrap();
    assert_eq!((fetching.download.files.len(), fetching.shortfall()), (FILES, None));
}

#[test]
fn links_submodules_and_a_single_pointer_are_called_so() {
    let listing = json!({ "truncated": false, "tree": [
        { "path": "link", "mode": "120000", "size": 9 },
        { "path": "tema", "mode": "160000" },
    ]});
    let mut repository = begin("https://github.com/ana/loja");
    repository.hear(Reply::Body(listing.to_string().into())).unwrap();
    let told = "Ficaram de fora: link (link simbólico); tema (submódulo do Git).";
    assert_eq!(repository.shortfall().unwrap(), told);

    let mut file = begin("https://raw.githubusercontent.com/ana/loja/main/dados.sql");
    file.hear(Reply::Body(POINTER.into())).unwrap();
    assert_eq!(file.download.files[0].body.bytes(), POINTER.as_bytes());
    assert!(file.shortfall().unwrap().contains("Git LFS"));
}
