//! `cargo xtask film`: the moving picture of each README, and the docs' slides.

use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::{ENTER, RIGHT};
use serde_json::json;
use std::fs;
use std::path::{Path, PathBuf};
use std::thread::sleep;
use std::time::Duration;

const IMAGE: &str = "sposigor/app-flask-teste";
const CREATE: &str = "docker service create -q --name web -p 5000:5000";

/// The language and the picture of each README.
const READMES: [(&str, &str); 3] =
    [("en", "film.png"), ("pt", "film.pt.png"), ("es", "film.es.png")];

fn main() -> Result<()> {
    for (language, name) in READMES {
        write(name, &first_screen(language)?)?;
    }
    request()?;
    vote()?;
    two_tries()
}

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("../../..")
}

fn write(name: &str, bytes: &[u8]) -> Result<()> {
    let file = root().join("docs/pictures").join(name);
    fs::write(&file, bytes).with_context(|| format!("cannot write {}", file.display()))
}

/// Five machines on the projector.
fn projected() -> Result<Journey> {
    let journey = Journey::start()?;
    journey.viewport(1280, 720)?;
    journey.goto("?cluster=3 managers, 2 workers&lang=en")?;
    journey.see("[data-simulator=here]:has(.loading.off) #prompt")?;
    journey.click("[role=tab][data-machine=manager2]")?;
    journey.click("[data-project]")?;
    Ok(journey)
}

fn run(journey: &Journey, line: &str) -> Result<()> {
    let ended = "document.querySelectorAll('[data-exit=\"0\"]').length";
    let before = journey.script(&format!("return {ended}"), &json!([]))?;
    journey.type_into("#prompt", &format!("{line}{ENTER}"))?;
    journey.wait_until(&format!("{ended} > {before}"))
}

/// An update with a gap, and then one without.
fn two_tries() -> Result<()> {
    let journey = projected()?;
    run(&journey, &format!("{CREATE} {IMAGE}:1; curl worker1:5000"))?;
    journey.click("[data-act=traffic]")?;
    for change in
        [format!("--image {IMAGE}:2"), format!("--update-order start-first --image {IMAGE}:1")]
    {
        sleep(Duration::from_secs(6));
        run(&journey, &format!("docker service update {change} web"))?;
    }
    write("traffic.png", &journey.saved_slide("png")?)
}

/// The last step of a request that enters at a machine without a task.
fn request() -> Result<()> {
    let journey = projected()?;
    run(&journey, &format!("{CREATE} --replicas 3 --constraint node.hostname!=worker1 {IMAGE}:1"))?;
    run(&journey, "curl worker1:5000")?;
    for _ in 0..3 {
        journey.keys(&RIGHT.to_string())?;
        sleep(Duration::from_millis(2200));
    }
    write("request.png", &journey.saved_slide("png")?)
}

/// The player's frame of a vote.
fn vote() -> Result<()> {
    let journey = projected()?;
    run(&journey, "cortar manager1; sleep 45")?;
    journey.click("[data-explain]")?;
    for scene in 0..3 {
        journey.see(&format!("[data-scene='{scene}']"))?;
        journey.keys(&RIGHT.to_string())?;
    }
    journey.see("[data-scene='3']")?;
    write("player.png", &journey.picture()?)
}

/// A visitor powers off a machine, watches the repair, and runs the first command.
fn first_screen(language: &str) -> Result<Vec<u8>> {
    let journey = Journey::start()?;
    journey.viewport(1366, 650)?;
    // A still picture shows the customers' ways as lines, which say more than a few dots.
    journey.reduce_motion()?;
    journey.goto(&format!("?lang={language}"))?;
    let mut pictures = Vec::new();
    let mut shoot = |awaited: &str, wait_ms: u64, shown_ms: u16| -> Result<()> {
        journey.see(awaited)?;
        sleep(Duration::from_millis(wait_ms));
        pictures.push((journey.picture()?, shown_ms));
        Ok(())
    };
    shoot("[data-demo=calm]", 4000, 4000)?;
    journey.click("[data-demo-action]")?;
    shoot("[data-demo=failing] [data-lost]", 600, 3000)?;
    shoot("[data-demo=moving]", 300, 3500)?;
    shoot("[data-demo=recovered]", 700, 4000)?;
    journey.click("[data-demo-action]")?;
    shoot("[data-exit='0']", 700, 3500)?;

    // Where nothing moves, the first picture stands alone, and the repair's says the most.
    pictures.rotate_left(2);
    let mut film = Film::default();
    for (picture, shown_ms) in pictures {
        film.add(&picture, shown_ms)?;
    }
    Ok(film.finish())
}

/// Pictures of one size after each other, as an animated PNG (PNG specification, third edition):
/// any browser shows it, and nothing is compressed again.
#[derive(Default)]
struct Film {
    header: Vec<u8>,
    /// What stands between header and end.
    body: Vec<u8>,
    pictures: u32,
    /// Frames and their data are numbered together.
    number: u32,
}

impl Film {
    fn add(&mut self, png: &[u8], ms: u16) -> Result<()> {
        let mut chunks = Vec::new();
        let mut rest = png.get(8..).context("no PNG")?;
        while let Some((length, after)) = rest.split_first_chunk::<4>() {
            let length = u32::from_be_bytes(*length) as usize;
            let kind = after.get(..4).context("a chunk without a name")?;
            chunks.push((kind, after.get(4..4 + length).context("a chunk without its data")?));
            rest = after.get(length + 8..).unwrap_or_default();
        }
        let header = chunks.first().filter(|(kind, _)| *kind == b"IHDR").context("no header")?.1;
        ensure!(self.pictures == 0 || self.header == header, "a picture of another size");
        self.header = header.to_vec();

        let mut control = self.next_number().to_vec();
        control.extend(header.get(..8).context("a short header")?);
        control.extend([0; 8]);
        control.extend(ms.to_be_bytes());
        control.extend(1000_u16.to_be_bytes());
        control.extend([0, 0]);
        chunk(&mut self.body, b"fcTL", &control);
        for (_, data) in chunks.iter().filter(|(kind, _)| *kind == b"IDAT") {
            if self.pictures == 0 {
                chunk(&mut self.body, b"IDAT", data);
            } else {
                let data = [&self.next_number(), *data].concat();
                chunk(&mut self.body, b"fdAT", &data);
            }
        }
        self.pictures += 1;
        Ok(())
    }

    fn next_number(&mut self) -> [u8; 4] {
        self.number += 1;
        (self.number - 1).to_be_bytes()
    }

    fn finish(self) -> Vec<u8> {
        let mut out = b"\x89PNG\r\n\x1a\n".to_vec();
        chunk(&mut out, b"IHDR", &self.header);
        // Over and over again.
        chunk(&mut out, b"acTL", &[self.pictures.to_be_bytes(), [0; 4]].concat());
        out.extend(self.body);
        chunk(&mut out, b"IEND", &[]);
        out
    }
}

fn chunk(out: &mut Vec<u8>, kind: &[u8; 4], data: &[u8]) {
    out.extend(u32::try_from(data.len()).unwrap_or(0).to_be_bytes());
    let begin = out.len();
    out.extend(kind);
    out.extend(data);
    let sum = out.get(begin..).unwrap_or_default().iter().fold(u32::MAX, |sum, byte| {
        let step = |sum: u32, _| (sum >> 1) ^ (0xedb8_8320 * (sum & 1));
        (0..8).fold(sum ^ u32::from(*byte), step)
    });
    out.extend((!sum).to_be_bytes());
}
