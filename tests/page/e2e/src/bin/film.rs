//! The moving picture of the README: traffic, a leader that dies, and the recovery.
//! `cargo xtask film` makes it.

use anyhow::{Context, Result, ensure};
use e2e::Journey;
use e2e::key::ENTER;
use std::fs;
use std::path::Path;
use std::thread::sleep;
use std::time::Duration;

const COMMAND: &str =
    "docker service create -q --name web --replicas 5 -p 5000:5000 sposigor/app-flask-teste:1";

fn main() -> Result<()> {
    let journey = Journey::start()?;
    journey.viewport(1100, 690)?;
    journey.goto("?cluster=3 managers, 2 workers&lang=en")?;
    journey.see("[data-simulator=here] #prompt")?;
    journey.type_into("#prompt", &format!("{COMMAND}{ENTER}"))?;
    journey.see("[data-exit='0']")?;
    journey.click("[role=tab][data-machine=manager2]")?;
    journey.type_into("#prompt", &format!("docker service ls{ENTER}"))?;
    journey.click("[data-port='5000'][data-host=worker1]")?;
    journey.click("[data-act=traffic]")?;
    journey.wait_until("document.querySelector('[data-answers]')?.dataset.answers > 12")?;

    let mut pictures = Vec::new();
    // Takes some pictures, with a pause before each.
    let mut shoot = |count: u32, pause_ms: u64, shown_ms: u16| -> Result<()> {
        for _ in 0..count {
            sleep(Duration::from_millis(pause_ms));
            pictures.push((journey.picture()?, shown_ms));
        }
        Ok(())
    };
    journey.type_into("#prompt", "turnoff manager1")?;
    shoot(3, 400, 600)?;
    journey.type_into("#prompt", &ENTER.to_string())?;
    shoot(3, 2500, 900)?;
    for scene in [".ballot.asked", "[data-review]", ".heir"] {
        journey.see(scene)?;
        shoot(1, 1100, 1400)?;
    }
    journey.wait_for_text(".legend", "5/5")?;
    shoot(1, 1000, 3500)?;

    // Where nothing moves, the first picture stands alone, and the last one tells the whole story.
    pictures.rotate_right(1);
    let mut film = Film::default();
    for (picture, shown_ms) in pictures {
        film.add(&picture, shown_ms)?;
    }
    let file = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../docs/pictures/film.png");
    fs::write(&file, film.finish()).with_context(|| format!("cannot write {}", file.display()))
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
