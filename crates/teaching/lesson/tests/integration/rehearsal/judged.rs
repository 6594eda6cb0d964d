//! The files in `tests/docker/stacks/judged` get the result that stands on their top.

use super::{fixed, on, stack, weighty};
use rehearsal::Cause::{self, *};
use rehearsal::Level;

/// A service, the cause of its finding, and what the lines that its fix adds must hold.
type Wanted = (&'static str, Cause, &'static [&'static str]);

const PIN: &[&str] = &["node.hostname == "];
const ONE_PINNED: &[&str] = &["replicas: 1", "node.hostname == "];

/// The file, its machines, whether it has a serious finding, and all its weighty findings.
type Row = (&'static str, (u32, u32), bool, &'static [Wanted]);

#[rustfmt::skip]
const FILES: [Row; 17] = [
    ("bad-release", (1, 3), true, &[("worker", Unguarded, &["parallelism: 1", "rollback"])]),
    ("cure-hides-a-bad-check", (1, 3), true, &[("site", WrongCheckPort, &["localhost:80\""])]),
    ("cure-lbswarm", (1, 3), false, &[
        ("chat", Gap, &["endpoint_mode: vip", "lbswarm"]),
        ("shop", Gap, &["traefik.docker.lbswarm=true"]),
    ]),
    ("cure-loosens-traefik", (1, 3), false, &[]),
    ("cure-pin-two-replicas", (1, 3), true, &[("db", Splits, ONE_PINNED)]),
    ("cure-replicas-on-nfs", (1, 3), false, &[]),
    ("cure-start-first-on-data", (1, 3), false, &[]),
    ("excused-failures", (1, 3), true, &[
        ("db", Crashes, &["db:/var/lib/postgresql"]),
        ("site", WrongCheckPort, &["localhost:80\""]),
    ]),
    ("global-database", (1, 3), true, &[("db", Splits, ONE_PINNED)]),
    ("guessed-data", (1, 3), false, &[("backup", UnknownWriters, &[])]),
    ("labels-outside-deploy", (3, 3), true, &[("site", LabelsOutside, &["      labels:"])]),
    ("one-server", (1, 1), false, &[]),
    ("paths-hide-data", (1, 3), true, &[
        ("chefs", Moves, PIN), ("dotted", Moves, PIN),
        ("plain", Moves, PIN), ("under-usr", Moves, PIN),
    ]),
    ("redirect-called-404", (3, 3), false, &[]),
    ("restart-policies", (1, 3), true, &[
        ("clean-exit", CleanExit, &["{condition: any}"]),
        ("three-lives", Attempts, &["{condition: any}"]),
    ]),
    ("sound", (1, 3), false, &[]),
    ("traefik-refuses", (3, 3), true, &[
        ("mixed", NotRouted, &[]), ("not-a-number", NotRouted, &[]),
        ("not-a-switch", NotRouted, &["traefik.enable=true"]), ("twin-a", NotRouted, &[]),
        ("twin-b", NotRouted, &[]), ("typo", NotRouted, &[]), ("url-and-port", NotRouted, &[]),
    ]),
];

#[test]
fn each_file_has_its_findings_and_their_fixes() {
    for (name, shape, fails, wanted) in test_support::sweep::each(FILES) {
        let rehearsal = fixed(on(shape, &stack(&format!("judged/{name}"))));
        let all = &rehearsal.report().findings;
        assert_eq!(all.iter().any(|it| it.fails(Level::Serious)), fails, "{name}");
        assert!(all.iter().all(|it| it.fix.is_none() || it.level <= Level::Interruption), "{name}");
        let mut found: Vec<_> = weighty(&rehearsal).collect();
        found.sort_by_key(|it| &it.service);
        let causes = found.iter().map(|it| (it.service.as_str(), it.cause));
        assert!(causes.eq(wanted.iter().map(|it| (it.0, it.1))), "{name}: {found:#?}");
        for (finding, (.., words)) in found.iter().zip(wanted) {
            let lines = finding.fix.iter().flat_map(|it| it.diff.lines());
            let added: String = lines.filter(|it| it.starts_with('+')).collect();
            assert_eq!(added.is_empty(), words.is_empty(), "{name}: {added}");
            assert!(words.iter().all(|it| added.contains(it)), "{name}: {added}");
        }
    }
}

#[test]
fn advice_that_does_harm_is_a_serious_finding_when_it_is_followed() {
    for (name, old, new, cause) in [
        (
            "cure-hides-a-bad-check",
            "replicas: 2",
            "restart_policy: {condition: none}",
            WrongCheckPort,
        ),
        (
            "cure-loosens-traefik",
            "placement: {constraints: [node.role == manager]}",
            "replicas: 2",
            OnWorker,
        ),
        (
            "cure-pin-two-replicas",
            "deploy:",
            "deploy:\n      placement: {constraints: [node.role == manager]}",
            SharesFiles,
        ),
        (
            "cure-replicas-on-nfs",
            "    image:",
            "    deploy: {replicas: 2}\n    image:",
            SharesFiles,
        ),
        (
            "cure-start-first-on-data",
            "deploy:",
            "deploy:\n      update_config: {order: start-first}",
            Overlaps,
        ),
    ] {
        let rehearsal = on((1, 3), &stack(&format!("judged/{name}")).replace(old, new));
        let serious = weighty(&rehearsal).filter(|it| it.level == Level::Serious);
        assert_eq!(Vec::from_iter(serious.map(|it| it.cause)), [cause], "{name}");
    }
}

#[test]
fn too_few_machines_are_one_entry_and_a_sound_file_has_no_other() {
    for (name, shape, wanted) in [
        ("one-server", (1, 1), &[OneServer][..]),
        ("sound", (1, 3), &[OneManager]),
        ("sound", (2, 3), &[OneManager]),
        ("sound", (3, 3), &[]),
    ] {
        let rehearsal = on(shape, &stack(&format!("judged/{name}")));
        let entries = rehearsal.report().sections().into_iter().flat_map(|it| it.entries);
        let found = entries.map(|it| it.finding).filter(|it| it.level != Level::Untested);
        assert_eq!(Vec::from_iter(found.map(|it| it.cause)), wanted);
        assert_eq!(super::found(&rehearsal).is_empty(), name == "sound");
        assert!(!rehearsal.report().findings.iter().any(|it| it.fails(Level::Interruption)));
    }
}
