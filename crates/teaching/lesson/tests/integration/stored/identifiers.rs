//! IDs and seeds that students have typed, or that their exams were drawn from.

use api::Release;
use lesson::format::exam::seed_of;
use lesson::ready_workbench;
use lesson::work::Head;
use terminal::{Workbench, WorkbenchInput};

/// It sets every field of an image's configuration, and uses each kind of mount that builds.
const DOCKERFILE: &str = "FROM alpine:3.20
ENV MODE=prod
LABEL team=blue
WORKDIR /app
COPY Dockerfile .
RUN MOUNTS touch made
EXPOSE 80 53/udp 9/sctp
VOLUME /data
HEALTHCHECK --interval=5s --timeout=2s --start-period=1s --retries=2 CMD true
STOPSIGNAL SIGINT
SHELL [\"/bin/sh\", \"-ec\"]
ONBUILD RUN true
USER nobody
ENTRYPOINT [\"sleep\"]
CMD [\"1\"]
";
const MOUNTS: &str = "--mount=type=cache,target=/c,mode=0755,uid=1 --mount=type=tmpfs,target=/t \
    --mount=type=bind,target=/b,rw --mount=type=secret,id=s";

fn last_row(workbench: &mut Workbench, line: &str) -> String {
    workbench.input(WorkbenchInput::Line { machine: "node1".into(), line: line.into() });
    workbench.advance(30_000_000);
    let screen = workbench.take_lines().pop().unwrap().screen;
    screen.lines().last().unwrap_or_default().to_owned()
}

fn built_id(release: Release, dockerfile: &str) -> String {
    let mut workbench = ready_workbench(&Head::free(7, (0, 1), release).free_lab(), 7);
    let (machine, path) = ("node1".into(), "/root/Dockerfile".into());
    workbench.input(WorkbenchInput::PutFile { machine, path, content: dockerfile.into() });
    last_row(&mut workbench, "docker build -q -t app . && docker images -q app")
}

#[test]
fn built_images_keep_their_ids() {
    let classic = DOCKERFILE.replace("MOUNTS ", "");
    let mounting = DOCKERFILE.replace("MOUNTS", MOUNTS);
    let script = "FROM alpine:3.20\nRUN <<EOF\n#!/bin/sh\ntouch /made\nEOF\n";
    let ids = [
        built_id(Release::V20_10, &classic),
        built_id(Release::V29, &mounting),
        built_id(Release::V29, script),
        built_id(Release::V29_7, &mounting),
    ];
    assert_eq!(ids, ["7811f7732c5f", "46b76bf1f0b5", "81a36c3462be", "30b851d9feab"]);
}

#[test]
fn a_server_keeps_its_host_key() {
    let mut workbench = ready_workbench(&Head::free(7, (0, 2), Release::NEWEST).free_lab(), 7);
    let line = "ssh -o StrictHostKeyChecking=accept-new node2 true; cat .ssh/known_hosts";
    let key = "AAAAC3NzaC1lZDI1NTE5AAAAqqwmYumUw3vr+i4/4Wb+vjsPqP2HaK2ZKEYsy71ntewJ";
    assert_eq!(last_row(&mut workbench, line), format!("node2 ssh-ed25519 {key}"));
}

#[test]
fn accented_names_keep_their_exam_seeds() {
    for (name, seed) in [
        ("João Conceição", 3_534_287_018_917_117),
        ("Joa\u{303}o Conceic\u{327}a\u{303}o", 3_534_287_018_917_117),
        ("ÂNGELA ARAÚJO", 811_181_982_023_749),
        ("Iñaki Muñoz", 6_974_300_324_753_707),
        ("Mário D’Ávila Müller", 5_480_308_239_422_635),
        ("Hélène Çelik Øst", 2_570_550_369_382_117),
        ("李明", 8_120_221_376_245_982),
    ] {
        assert_eq!(seed_of("prova", name), seed, "{name}");
    }
}
