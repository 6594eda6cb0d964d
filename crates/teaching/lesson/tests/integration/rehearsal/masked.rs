//! No value of a variable reaches a report or a fixed file, and the report stays readable.

use super::{deployed, first, fixed, whole};
use rehearsal::{Code, Plan, Rehearsal};

fn plan(service: &str, variables: &[(&str, &str)]) -> Plan {
    let rest = "secrets: {key: {file: key.txt}}";
    let mut plan = Plan::new(format!("services:\n  a: {{{service}}}\n{rest}\n"), (1, 1));
    plan.take_variables(variables.iter().map(|(name, value)| ((*name).into(), (*value).into())));
    plan.read_files(|_, path| {
        Some(if path == "key.txt" { "hunter2-key\n" } else { "OTHER=hunter2\n" }.to_owned())
    });
    plan
}

/// Every text of a report.
fn texts(rehearsal: &Rehearsal) -> String {
    format!("{:?}", rehearsal.report())
}

#[test]
fn a_quoted_log_has_the_name_in_place_of_the_value() {
    let long = "hunter".repeat(60);
    for (name, value) in
        [("PW", "hunter2"), ("X", "hunter"), ("X", "Hunter2 hunter3"), ("X", &long), ("PW", "hun")]
    {
        let service = format!("image: 'redis:7', command: 'redis-server --requirepas ${{{name}}}'");
        let texts = texts(&deployed(plan(&service, &[(name, value)])));
        assert!(texts.contains(&format!("${{{name}}}")), "{texts}");
        assert!(!texts.to_lowercase().contains("\"hun") && !texts.contains("unter"), "{texts}");
    }
}

#[test]
fn values_from_files_are_masked_too() {
    for (keys, word, wanted) in [
        ("env_file: a.env", "-p$$OTHER", "-p${OTHER}"),
        ("environment: {DB_PASSWORD: hunter2}", "$$DB_PASSWORD", "${DB_PASSWORD}"),
        ("environment: {URL: 'redis://a:hunter2@b'}", "$$URL", "diz: ${URL}"),
        ("secrets: [key]", "$$(cat /run/secrets/key)", "${key}"),
    ] {
        let service = format!("image: alpine, {keys}, command: [sh, -c, 'echo {word}; exit 1']");
        let texts = texts(&deployed(plan(&service, &[])));
        assert!(texts.contains(wanted) && !texts.contains("hunter2"), "{texts}");
    }
}

#[test]
fn a_password_in_a_command_is_masked() {
    let service = "image: alpine, command: [sh, -c, 'echo --password hunter2; exit 1']";
    let texts = texts(&deployed(plan(service, &[])));
    assert!(texts.contains("--password") && !texts.contains("hunter2"), "{texts}");
}

#[test]
fn a_refusal_is_masked() {
    for keys in ["image: nginx, ports: ['${X}:80']", "image: 'nginx:${X}'"] {
        let refusal = whole(plan(keys, &[("X", "Tr0ub4dor&3")])).err().expect("a refusal");
        assert!(!refusal.contains("Tr0ub4dor"), "{refusal}");
    }
}

#[test]
fn ordinary_values_change_no_sentence() {
    let service = "image: 'ana/loja:${TAG}', environment: [N, WORD, HOME_NODE], ports: ['80:80']";
    let variables = [("TAG", "latest"), ("N", "1"), ("WORD", "ensaio"), ("HOME_NODE", "node1")];
    let literal = service.replace("${TAG}", "latest").replace("N, WORD, HOME_NODE", "");
    let wanted = texts(&deployed(plan(&literal, &[])));
    assert_eq!(texts(&deployed(plan(service, &variables))), wanted);

    assert!(wanted.contains(" programa "), "{wanted}");
    let variables =
        variables.map(|(name, own)| (name, if name == "WORD" { "programa" } else { own }));
    assert_eq!(texts(&deployed(plan(service, &variables))), wanted);
}

#[test]
fn a_diff_hides_a_password_that_the_fixed_file_keeps() {
    let service = "image: nginx, environment: [DB_PASSWORD=segredo, 'API_TOKEN=${X}'], \
                   deploy: {restart_policy: {condition: none}}";
    let rehearsal = fixed(whole(plan(service, &[("X", "Tr0ub4dor")])).expect("a good file"));
    let fix = first(&rehearsal, Code::NotRestarted).fix.as_ref().expect("a fix");
    assert!(fix.diff.contains("[DB_PASSWORD=***, 'API_TOKEN=${X}']"), "{}", fix.diff);
    assert!(fix.sources[0].text.contains("[DB_PASSWORD=segredo, 'API_TOKEN=${X}']"));
}

#[test]
fn a_fix_writes_no_value_into_the_file() {
    let check = "image: nginx, healthcheck: {test: 'wget -q localhost/?t=${X}', interval: 3s}";
    let rehearsal = fixed(whole(plan(check, &[("X", "Tr0ub4dor")])).expect("a good file"));
    assert!(!texts(&rehearsal).contains("Tr0ub4dor"), "{}", texts(&rehearsal));
}
