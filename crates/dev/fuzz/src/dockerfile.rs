//! Dockerfiles by the million: a third sound, a third damaged, a third hostile. Each is read and
//! its configuration worked out. Some are built on a living lab of either release, where sound
//! ones must succeed.

use super::clock::Clock;
use super::compose::Files;
use api::{Release, SECOND_US, Timestamp};
use scenarios::seeded::Draws;
use std::panic::{AssertUnwindSafe, catch_unwind};
use terminal::{Workbench, WorkbenchInput};

/// Of so many files one is built. It is no multiple of three, so each sort has its turn.
const BUILT_EVERY: u64 = 100;
/// How long a build may take before it is left to itself: a damaged `RUN` may never end.
const BUILD_S: u64 = 300;
/// Longer than this for a file is told; the page stands still meanwhile.
const SLOW_US: u128 = 1_000_000;

/// Instructions that succeed in any order, behind a `FROM` of the stage `base`.
const SOUND: &[&str] = &[
    "ADD a.tar /unpacked",
    "ARG A=1 B",
    "CMD [\"cat\", \"/a.txt\"]",
    "COPY --chown=nobody:7 sub/* [a-c].txt /many/",
    "COPY --from=base /etc /other",
    "COPY . ./",
    "COPY [\"a.txt\", \"/with blank\"]",
    "ENTRYPOINT echo $A",
    "ENV A=\"b ${B:-c}\" D='$E' F=g\\ h",
    "ENV OLD a b",
    "EXPOSE 80 53/udp 8000-8010",
    "FROM base",
    "HEALTHCHECK --interval=5s --retries=2 CMD true",
    "HEALTHCHECK NONE",
    "LABEL \"a.b\"=\"c\" \\\n# a comment\n  d=${A:+e}",
    "MAINTAINER Ana",
    "ONBUILD RUN true",
    "RUN [\"touch\", \"/t\"]",
    "SHELL [\"/bin/sh\", \"-c\"]",
    "STOPSIGNAL SIGINT",
    "USER root",
    "VOLUME [\"/v\"]",
    "WORKDIR w",
    "run echo a \\\n\n  && mkdir -p /d",
];

/// What damage puts in.
const CRUMBS: &[&str] = &[
    "\\",
    "\\\n",
    "\"",
    "'",
    "$",
    "${",
    "}",
    ":-",
    ":?",
    "[",
    "]",
    ",",
    "=",
    "--",
    "#",
    "\n",
    "\r",
    "\0",
    " ",
    "é",
    "\u{feff}",
    "*",
    "../",
    "/",
    "ONBUILD ",
    " AS ",
    "# escape=`\n",
    "99999",
    " <<EOF\n",
    "\nEOF\n",
    "%%*",
    "//",
    " --mount=type=cache,target=",
    " --chmod=",
];

/// Behind a `FROM`: a beginning, what is repeated, and an end.
const HOSTILE: &[[&str; 3]] = &[
    ["", "\n", "RUN true"],
    ["", "# comment\n", ""],
    ["", "ENV A=1\n", ""],
    ["", "FROM base\n", ""],
    ["", "ONBUILD ", "RUN true"],
    ["", "WORKDIR a/b/c/d/e/f/g/h\n", "COPY . ."],
    ["ARG A=ab\n", "ARG A=$A$A\n", ""],
    ["CMD ", "[", ""],
    ["COPY ", ". ", "/"],
    ["COPY ", "*a", " /"],
    ["COPY ", "--a ", "a b"],
    ["ENV A=", "${A:-", ""],
    ["ENV A=ab\n", "ENV A=$A$A\n", ""],
    ["ENV ", "A=1 \\\n", "B=2"],
    ["EXPOSE ", "1-65535 ", ""],
    ["RUN true", " \\\n", ""],
    ["", "FROM base AS b\nCOPY --from=base / /a\nCOPY --from=base / /b\n", ""],
    ["ONBUILD COPY --from=0 / /a\nONBUILD ENV A=$A$A.\n", "FROM base\n", ""],
    ["", "ENV A=$B$C$D\n", ""],
    ["", "RUN --mount=from=base,target=/m --mount=type=cache,target=/m/tmp true\n", ""],
    ["COPY ", "<<A ", "/\nA\n"],
    ["COPY <<EOF /a\n", "$PATH${PATH//:/$PATH}${PATH##*:}\n", "EOF"],
    ["RUN ", "--mount=type=secret,id=a ", "true"],
];

const fn is_sound(seed: u64) -> bool {
    seed.is_multiple_of(3)
}

/// The file of a seed.
#[must_use]
pub fn file(seed: u64) -> Vec<u8> {
    let mut draws = Draws(seed);
    let mut text = "ARG TAG=latest\nFROM alpine:$TAG AS base\n".to_owned();
    if seed % 3 == 2 {
        let [first, again, last] = draws.pick(HOSTILE);
        // most are short, as a million of them are tried
        let most = if draws.below(200) == 0 { 200_000 } else { 1 << draws.below(11) };
        return (text + first + &again.repeat(draws.below(most) as usize) + last).into_bytes();
    }
    text += "FROM base\n";
    for _ in 0..draws.below(12) {
        text += &format!("{}\n", draws.pick(SOUND));
    }
    let mut bytes = text.into_bytes();
    if !is_sound(seed) {
        draws.damage(&mut bytes, CRUMBS);
    }
    bytes
}

/// Types a line: what was shown, and the status, if it ends.
fn type_line(workbench: &mut Workbench, line: &str) -> Option<(String, i32)> {
    workbench.input(WorkbenchInput::Line { machine: "node1".to_owned(), line: line.to_owned() });
    let until = Timestamp(workbench.now().0 + BUILD_S * SECOND_US);
    loop {
        if let Some(done) = workbench.take_lines().pop() {
            return Some((done.screen, done.exit));
        }
        if !workbench.step(until) {
            return None;
        }
    }
}

fn try_one(files: &mut Files, seed: u64, [old, new]: &[Workbench; 2]) -> Result<(), String> {
    let (content, clock) = (file(seed), Clock::start());
    files.ran += 1;
    let check = |release| lab::check_dockerfile(release, &content);
    let checked = catch_unwind(|| Release::ALL.map(check).into_iter().collect());
    match checked.map_err(|_| "broke the reader")? {
        Ok(()) => files.accepted += 1,
        Err(why) if is_sound(seed) => {
            return Err(format!("is refused: {}", api::Complaint::plain(&why)));
        }
        Err(_) => {}
    }
    if seed.is_multiple_of(BUILT_EVERY) {
        let mut workbench = if seed.is_multiple_of(2 * BUILT_EVERY) { old } else { new }.clone();
        let (machine, path) = ("node1".to_owned(), "/root/Dockerfile".to_owned());
        workbench.input(WorkbenchInput::PutFile { machine, path, content });
        let build = AssertUnwindSafe(|| type_line(&mut workbench, "docker build -t f ."));
        match catch_unwind(build).map_err(|_| "broke the lab")? {
            Some((_, 0)) => files.deployed += 1,
            other if is_sound(seed) => return Err(format!("is not built: {other:?}")),
            Some(_) | None => {}
        }
    }
    let us = clock.elapsed().as_micros();
    files.slowest = files.slowest.max((us, seed));
    if us > SLOW_US { Err(format!("took {} ms", us / 1000)) } else { Ok(()) }
}

/// Tries the files of some seeds. Those that were built count as deployed.
pub fn run(seeds: impl Iterator<Item = u64>) -> Files {
    let context = "docker pull alpine; mkdir sub; echo a > a.txt; echo b > sub/b; tar cf a.tar sub";
    let workbenches = [Release::V20_10, Release::NEWEST].map(|release| {
        let mut workbench =
            Workbench::new(lab::LabConfig { release, ..scenarios::selftest::config(1) });
        let ready = type_line(&mut workbench, context);
        assert!(matches!(ready, Some((_, 0))), "no context to build in: {ready:?}");
        workbench
    });
    let mut files = Files::default();
    for seed in seeds {
        if let Err(why) = try_one(&mut files, seed, &workbenches) {
            files.wrong.push((seed, why));
        }
    }
    files
}

/// The counts in a line, and the first seeds that went wrong.
#[must_use]
pub fn report(files: &Files) -> String {
    let Files { ran, accepted, deployed, slowest: (us, seed), wrong, .. } = files;
    let seeds: String = wrong.iter().take(20).map(|(n, why)| format!("\nseed {n} {why}")).collect();
    format!(
        "{ran} files, {accepted} accepted, {deployed} built, slowest {} ms (seed {seed}), {} \
         wrong{seeds}",
        us / 1000,
        wrong.len()
    )
}
