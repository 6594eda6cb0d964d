//! The network is cut at the n-th request of a first visit or of an update. When it returns, the
//! course becomes ready without a reload; and whenever the sign says so, the page starts offline.
//!
//! A run plays a sample. With `ENXAME_EVERY_CASE=1` it plays every request and every lesson.

use crate::{open, run};
use anyhow::{Context, Result, bail, ensure};
use e2e::key::CONTROL;
use e2e::{Cut, Journey};
use serde_json::json;
use std::path::{Path, PathBuf};
use std::time::Duration;
use std::{env, fs, process, thread};
use test_support::sweep::Sweep;
use xtask::page::{chunk_number, named};

pub(crate) const READY: &str = "[data-keeping=ready]";
const NEWER: &str = "html[data-newer-build]";
const OFFER: &str = ".newer button";

const WAYS_IN: [&str; 5] =
    ["", "jobs.es.html", "?cluster=1 machine", "?licao=primeira-stack", "?lang=en"];

/// Within this time, every attempt that is under way fails and the sign is drawn again.
const GAP: Duration = Duration::from_millis(1500);

/// So many cases at even distances, or all of them.
fn sample<T>(count: usize, cases: impl IntoIterator<Item = T>) -> Vec<T> {
    let cases = Vec::from_iter(cases);
    if env::var_os("ENXAME_EVERY_CASE").is_some() {
        return cases;
    }
    let distance = cases.len().div_ceil(count);
    cases.into_iter().skip(Sweep::asked().seed % distance).step_by(distance).collect()
}

/// The seed decides whether the first lost answer has begun to arrive.
fn cut_at(request: usize) -> Cut {
    Cut { request, is_midway: (request + Sweep::asked().seed).is_multiple_of(2) }
}

/// Whether the cache has an edition of the guided visit, which comes with the last request.
fn is_all_kept(journey: &Journey) -> Result<bool> {
    let script = "return Promise.all(['', '.en', '.es'].map((tag) => \
        caches.match(`lessons/edicoes/visita-guiada${tag}.1.md`))) \
        .then((all) => all.some(Boolean))";
    Ok(journey.script(script, &json!([]))? == true)
}

fn is_offered(journey: &Journey) -> Result<bool> {
    journey.has(OFFER)
}

/// Waits for the cut, or for the end of a visit that needs fewer requests, and then for a gap.
fn wait_for_cut(journey: &Journey, has_ended: fn(&Journey) -> Result<bool>) -> Result<()> {
    for _ in 0..400 {
        if journey.is_cut() || has_ended(journey)? {
            thread::sleep(GAP);
            return Ok(());
        }
        thread::sleep(GAP / 5);
    }
    bail!("the keeping stands still after {} requests", journey.requests())
}

/// A lesson that was never opened answers, with a command from the simulator's last parts.
pub(crate) fn starts_offline(journey: &Journey) -> Result<()> {
    journey.go_offline()?;
    open(journey, "?licao=overlay-e-dns")?;
    journey.see("[data-lesson='overlay-e-dns.md'] [data-step-state=current]")?;
    let mark = journey.requests();
    run(journey, &format!("echo 6 7 | awk '{{ print {mark}, $1 * $2 }}'"), &format!("{mark} 42"))?;
    journey.see(READY)
}

/// Gives the number of requests until the course was kept.
fn first_visit(way_in: &str, cut: Option<Cut>) -> Result<usize> {
    let journey = Journey::start()?;
    journey.allow_caching();
    journey.cut(cut);
    journey.goto(way_in)?;
    wait_for_cut(&journey, is_all_kept)?;
    if !journey.has(READY)? {
        journey.script("document.body.dataset.sameDocument = ''", &json!([]))?;
        journey.cut(None);
        journey.see(&format!("[data-same-document] [data-simulator=here] {READY}"))?;
    }
    ensure!(!journey.has(".crash")?, "{}", journey.text(".crash")?);
    let requests = journey.requests();
    starts_offline(&journey)?;
    Ok(requests)
}

#[test]
fn a_first_visit_outlasts_a_gap_at_any_request() -> Result<()> {
    let requests = first_visit("", None)?;
    ensure!(requests <= 60, "the course was kept with {requests} requests");
    // Without the first request, which is the document, nothing of ours runs.
    for request in sample(6, 2..=requests) {
        let way_in = WAYS_IN[(request + Sweep::asked().seed) % WAYS_IN.len()];
        first_visit(way_in, Some(cut_at(request)))
            .with_context(|| format!("cut at request {request} of `{way_in}`"))?;
    }
    Ok(())
}

/// A host's folder, and another build that can take its place.
struct Host {
    folder: PathBuf,
}

impl Host {
    fn with_two_builds() -> Result<Self> {
        let folder = env::temp_dir().join(format!("enxame-gaps-{}", process::id()));
        Journey::copy_page(&folder.join("served"))?;
        Journey::copy_page(&folder.join("other"))?;
        make_newer(&folder.join("other"))?;
        Ok(Self { folder })
    }

    fn swap_builds(&self) -> Result<()> {
        for (from, to) in [("served", "aside"), ("other", "served"), ("aside", "other")] {
            fs::rename(self.folder.join(from), self.folder.join(to))?;
        }
        Ok(())
    }
}

/// Changes a file of each kind, and so many lessons that they come as a pack.
fn make_newer(page: &Path) -> Result<()> {
    let mut document = fs::read_to_string(page.join("index.html"))?;
    for entry in fs::read_dir(page)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if let (Some(0 | 3), Some(fingerprint)) = (chunk_number(&name), named(&name)) {
            let other = name.replace(fingerprint, "00000000000000aa");
            fs::rename(page.join(&name), page.join(&other))?;
            document = document.replace(&name, &other);
        }
    }
    fs::write(page.join("index.html"), document.replacen("<html", "<html data-newer-build", 1))?;
    let others = ["texts/pt.txt", "editor.js", "lessons/edicoes/jobs.1.md"].map(String::from);
    let lessons = Journey::lessons()?.into_iter().map(|lesson| format!("lessons/{lesson}.md"));
    for file in lessons.chain(others).map(|name| page.join(name)) {
        fs::write(&file, fs::read_to_string(&file)? + "\n")?;
    }
    xtask::offline::write(page)
}

/// Gives the number of requests until the newer build was offered.
fn update(host: &Host, cut: Option<Cut>) -> Result<usize> {
    let journey = Journey::start_on(&host.folder.join("served"))?;
    journey.allow_caching();
    open(&journey, "?licao=jobs")?;
    run(&journey, "echo antes$?", "antes0")?;
    wait_for_cut(&journey, is_all_kept)?;
    host.swap_builds()?;
    let before = journey.requests();
    journey.cut(cut);
    open(&journey, "")?;
    wait_for_cut(&journey, is_offered)?;
    let requests = journey.requests() - before;

    let first_tab = journey.another_tab()?;
    starts_offline(&journey)?;
    ensure!(!journey.has(NEWER)?, "the page was swapped without a question");
    journey.goto("manifest.webmanifest")?;
    journey.switch_to(&first_tab)?;
    journey.cut(None);
    journey.see(OFFER)?;
    journey.go_offline()?;
    journey.click(OFFER)?;
    journey.see(&format!("{NEWER} {READY}"))?;
    journey.wait_for_text("[role=log]", "antes0")?;
    starts_offline(&journey)?;
    host.swap_builds()?;
    Ok(requests)
}

#[test]
fn an_update_outlasts_a_gap_at_any_request() -> Result<()> {
    let host = Host::with_two_builds()?;
    let requests = update(&host, None)?;
    ensure!(requests <= 15, "the update took {requests} requests");
    for request in sample(2, 1..=requests) {
        update(&host, Some(cut_at(request)))
            .with_context(|| format!("cut at request {request}"))?;
    }
    Ok(fs::remove_dir_all(host.folder)?)
}

#[test]
fn each_lesson_and_incident_answers_offline_as_soon_as_the_course_is_ready() -> Result<()> {
    let journey = Journey::start()?;
    open(&journey, "")?;
    journey.see(READY)?;
    journey.go_offline()?;
    for (file, _) in sample(6, course::lessons()) {
        open(&journey, &format!("?licao={}", file.trim_end_matches(".md")))?;
        journey.see(&format!("[data-lesson='{file}'] [data-step-state=current]"))?;
        // A click lands in the middle of a long command that waits at the prompt.
        journey.click("[data-terminal-input]")?;
        journey.chord(&[CONTROL, 'k'])?;
        run(&journey, "docker --version", "Docker version").context(file)?;
        ensure!(!journey.has(".crash, [data-simulator-failed]")?, "{file}");
    }
    Ok(())
}
