//! `enxame rehearse`: its options, formats and exit codes.

use super::{Ran, enxame, folder};
use std::fs;

#[test]
fn a_rehearsal_names_an_unread_env_file_and_a_file_in_another_encoding() {
    let folder = folder("rehearse-files");
    let stack = "services: {a: {image: ana/a, env_file: a.env, deploy: {replicas: '${N}'}}}";
    fs::write(folder.join("a.yml"), stack).unwrap();
    fs::write(folder.join(".env"), "N=0").unwrap();
    let rehearse = || enxame(&folder, &["rehearse", "a.yml", "--cluster=1 server", "--strict"], "");
    let undecided = rehearse();
    let first = undecided.out.lines().next().unwrap();
    assert!(undecided.status == 1 && first.contains("`--env-file .env`"), "{first}");
    for (bytes, name) in [(&b"\xff\xfeA\0=\0"[..], "UTF-16"), (b"# pre\xe7o\nA=1\n", "Latin-1")] {
        fs::write(folder.join("a.env"), bytes).unwrap();
        let refused = rehearse();
        assert!(refused.status == 2 && refused.err.contains(name), "{}", refused.err);
    }
}

#[test]
fn a_rehearsal_fails_on_findings_that_are_not_accepted() {
    let folder = folder("rehearse");
    fs::write(folder.join("a.yml"), "services:\n  web:\n    image: nginx:${ETIQUETA}\n").unwrap();
    let found = enxame(&folder, &["rehearse", "a.yml", "--json"], "");
    let mut lines = found.out.lines().flat_map(serde_json::from_str::<serde_json::Value>);
    assert_eq!(lines.next().unwrap()["undecided"], true);
    let second = lines.next().unwrap();
    assert_eq!(
        (found.status, &second["service"], &second["code"]),
        (0, &"web".into(), &"single-copy".into())
    );
    assert!(found.out.contains("ETIQUETA=latest"), "{}", found.out);
    let accepting =
        |code| enxame(&folder, &["rehearse", "a.yml", "--fail-on=trade-off", "--accept", code], "");
    let open = accepting("single-copy:db");
    assert!(open.status == 1 && !open.out.contains("Nada a corrigir"), "{}", open.out);
    let accepted = accepting("single-copy");
    assert!(accepted.status == 0 && accepted.out.contains("a.yml:2: "), "{}", accepted.out);

    assert!(accepted.out.contains("três gerentes"), "{}", accepted.out);
    for (threshold, status) in [("serious", 0), ("trade-off", 1)] {
        let words = ["rehearse", "a.yml", "--accept=single-copy", "--cluster=1 manager, 2 workers"];
        let chosen = enxame(&folder, &[&words[..], &["--fail-on", threshold]].concat(), "");
        assert!(chosen.status == status && chosen.out.contains("[one-manager]"), "{}", chosen.out);
    }

    fs::write(folder.join("a.env"), "ETIQUETA=99\n").unwrap();
    let broken =
        enxame(&folder, &["rehearse", "a.yml", "--env-file", "a.env", "--cluster", "1 server"], "");
    assert!(broken.status == 1 && broken.out.contains("[never-starts]"), "{}", broken.out);
    fs::write(folder.join("a.yml"), "services:\n  web:\n    imagem: nginx\n").unwrap();
    let refused = enxame(&folder, &["rehearse", "a.yml"], "");
    assert!(refused.status == 2 && refused.err.contains("imagem"), "{}", refused.err);
}

#[test]
fn a_threshold_decides_what_fails_and_the_marks_stand_at_their_lines() {
    let folder = folder("threshold");
    let site = "services:\n  web:\n    image: nginx\n    deploy:\n      replicas: 2\n";
    fs::write(
        folder.join("a, b.yml"),
        [site, "      restart_policy: {max_attempts: 1}\n"].concat(),
    )
    .unwrap();
    let run = |more: &str| {
        let words = ["rehearse", "./a, b.yml", "--lang", "en", "--no-cures"];
        enxame(&folder, &Vec::from_iter(words.into_iter().chain(more.split_whitespace())), "")
    };
    assert_eq!(run("--fail-on serious").status, 1);
    let failed = run("--accept gives-up:db");
    assert!(failed.status == 1 && failed.out.starts_with("Fix this"), "{}", failed.out);
    assert!(failed.out.lines().last().unwrap().starts_with("Not tested: "));
    assert!(failed.err.contains("gives-up:db"), "{}", failed.err);
    assert_eq!(run("--fail-on serious --accept gives-up:web --strict").status, 0);
    assert_eq!(run("--fail-on interruption --accept gives-up").status, 1);
    assert_eq!(run("--fail-on unknown").status, 2);

    let marks = run("--fail-on serious --format github").out;
    assert!(marks.starts_with("::error file=a%2C b.yml,line=6,title=web%3A "), "{marks}");
    let sarif: serde_json::Value =
        serde_json::from_str(&run("--fail-on serious --format sarif").out).unwrap();
    let result = &sarif["runs"][0]["results"][0];
    let place = &result["locations"][0]["physicalLocation"];
    assert!(result["ruleId"] == "gives-up" && result["level"] == "error", "{result}");
    assert!(
        place["artifactLocation"]["uri"] == "a%2C%20b.yml" && place["region"]["startLine"] == 6
    );

    fs::write(folder.join("a, b.yml"), site.replace("nginx", "ana/loja")).unwrap();
    assert_eq!(["", "--strict"].map(|it| run(&format!("--fail-on serious {it}")).status), [0, 1]);
}

#[test]
fn no_format_of_a_report_has_the_value_of_a_variable() {
    let folder = folder("masked");
    let service = "{image: 'redis:7', command: 'redis-server --requirepas ${PW}'}";
    fs::write(folder.join("a.yml"), format!("services:\n  a: {service}\n")).unwrap();
    fs::write(folder.join("a.env"), "PW=hunter2\n").unwrap();
    for format in ["text", "json", "sarif", "github"] {
        let words = ["rehearse", "a.yml", "--env-file=a.env", "--cluster=1 server", "--format"];
        let Ran { out, err, .. } = enxame(&folder, &[&words[..], &[format]].concat(), "");
        assert!(out.contains("${PW}") && !(out.clone() + &err).contains("hunter2"), "{out}{err}");
    }
}

#[test]
fn a_fix_is_written_into_the_file_that_has_the_mistake() {
    let folder = folder("cure");
    let sound = fs::read_to_string(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../tests/docker/stacks/sound.yml"
    ))
    .unwrap();
    let (proxy, site) = sound.split_once("  site:").unwrap();
    let base = format!(
        "networks: {{default: {{name: edge_default, external: true}}}}\nservices:\n  site:{site}"
    );
    let over = "\u{feff}services:\r\n  site:\r\n    deploy:\r\n      labels: # ours\r\n        \
                traefik.http.services.site.loadbalancer.server.port: '81'\r\n";
    for (name, text) in [("edge.yml", proxy), ("base.yml", &base), ("prod.yml", over)] {
        fs::write(folder.join(name), text).unwrap();
    }
    let run = |more: &str| {
        let line = format!(
            "rehearse -c base.yml -c prod.yml loja --beside edge.yml --fail-on serious {more}"
        );
        enxame(&folder, &Vec::from_iter(line.split_whitespace()), "")
    };
    let text = |name: &str| fs::read_to_string(folder.join(name)).unwrap();
    let found = run("--no-cures");
    assert!(found.status == 1 && found.out.contains("prod.yml:4: site: "), "{}", found.out);
    assert!(found.out.contains("edge_traefik") && text("prod.yml") == over, "{}", found.out);
    assert_eq!(run("--write").status, 0);
    assert_eq!([text("base.yml"), text("prod.yml")], [base, over.replace("81", "80")]);
}
