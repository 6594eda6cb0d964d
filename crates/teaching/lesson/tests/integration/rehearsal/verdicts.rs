//! A run passes only if nothing that the lab had to assume could change that.

use super::{deployed, fixed, on, stack, summary, untested};
use rehearsal::{Level, Plan, Rehearsal, Verdict};

const POSTGRES: &str = "image: 'postgres:17', volumes: ['dados:/var/lib/postgresql/data']";

fn of_service(machines: u32, keys: &str) -> Rehearsal {
    let text = format!("services: {{a: {{{keys}}}}}\nvolumes: {{dados: {{}}}}");
    deployed(Plan::new(text, (1, machines)))
}

fn assert_verdict(rehearsal: &Rehearsal, wanted: Verdict, words: &str) {
    let (verdict, summary) = (rehearsal.report().verdict(Level::Serious), summary(rehearsal));
    assert!(verdict == wanted && summary.contains(words), "{verdict:?}, not {words}: {summary}");
}

#[test]
fn an_invented_value_is_undecided_only_where_it_decides() {
    let password = "environment: {POSTGRES_PASSWORD: '${SENHA}'}";
    let pinned =
        |node: &str| format!("deploy: {{placement: {{constraints: ['node.hostname=={node}']}}}}");
    for (keys, name) in [
        ("deploy: {replicas: '${N}'}".to_owned(), Some("N")),
        ("deploy: {mode: '${MODO}'}".to_owned(), Some("MODO")),
        (pinned("${NO}"), Some("NO")),
        (pinned("${NODE_OF_A:?}"), None),
        ("deploy: {replicas: '${N:-1}'}".to_owned(), None),
    ] {
        let text =
            format!("services: {{a: {{{POSTGRES}, {password}, {keys}}}}}\nvolumes: {{dados: }}");
        let rehearsal = deployed(Plan { fits_nodes: true, ..Plan::new(text, (1, 1)) });
        match name {
            Some(name) => assert_verdict(&rehearsal, Verdict::Undecided, &format!("`{name}`")),
            None => assert_verdict(&rehearsal, Verdict::Passed, "Nada a corrigir"),
        }
    }
    let bound = of_service(1, "image: nginx, volumes: ['${PASTA}/a:/usr/share/nginx/html']");
    assert_verdict(&bound, Verdict::Undecided, "`PASTA`");
    let refused = Plan::new("services: {a: {image: a, read_only: '${SO_LEITURA}'}}".into(), (1, 1));
    assert!(refused.needs().expect_err("no boolean").contains("o valor de `SO_LEITURA`"));
}

#[test]
fn an_own_program_passes_under_its_name_and_a_mistyped_image_does_not() {
    let own = of_service(3, "image: 'ana/loja:${TAG}', env_file: a.env, ports: ['80:80']");
    assert_verdict(&own, Verdict::Passed, "\nO programa de a não foi testado");
    assert_verdict(&of_service(1, "image: 'ngnix:1.27'"), Verdict::Undecided, "`nginx:1.27`");
    assert_verdict(&of_service(1, "image: ngnix, build: ."), Verdict::Passed, "Nada");
    let one_page = deployed(Plan::new(stack("verdicts/one-page-program"), (1, 1)));
    assert!(summary(&one_page).contains("O programa de erp não foi testado"));
}

#[test]
fn a_registry_on_localhost_is_a_question_unless_the_swarm_publishes_it() {
    let alone = stack("verdicts/registry-on-localhost");
    assert_verdict(&deployed(Plan::new(alone.clone(), (1, 3))), Verdict::Undecided, "api");
    assert_verdict(&deployed(Plan::new(alone.clone(), (1, 1))), Verdict::Passed, "api");
    let published = alone + "  other: {image: ana/registry, ports: ['5050:5000']}\n";
    assert_verdict(&deployed(Plan::new(published, (1, 3))), Verdict::Passed, "api");
}

#[test]
fn a_published_database_is_a_question_and_serious_without_a_password() {
    let postgres = |setting| format!("{POSTGRES}, ports: ['5432:5432'], environment: [{setting}]");
    let redis = |command| format!("image: redis, ports: ['6379:6379'], command: '{command}'");
    for (keys, wanted) in [
        (postgres("POSTGRES_PASSWORD=a"), Verdict::Undecided),
        (postgres("POSTGRES_HOST_AUTH_METHOD=trust"), Verdict::Problems),
        (redis("redis-server"), Verdict::Problems),
        (redis("redis-server --requirepass a"), Verdict::Undecided),
        ("image: memcached, ports: ['11211:11211']".to_owned(), Verdict::Problems),
        ("image: memcached".to_owned(), Verdict::Passed),
    ] {
        let words = if wanted == Verdict::Problems { "deploy: a expõe uma porta." } else { "" };
        assert_verdict(&of_service(1, &keys), wanted, words);
    }
}

#[test]
fn a_volume_below_the_images_own_loses_nothing() {
    let rehearsal = deployed(Plan::new(stack("verdicts/volume-below-the-images"), (1, 1)));
    assert!(!untested(&rehearsal).contains("se perde"), "{}", untested(&rehearsal));
}

#[test]
fn a_shared_block_is_fixed_once_if_all_its_users_need_that() {
    let text = stack("verdicts/shared-defaults").replace("replicas: 3", "replicas: 2");
    let rehearsal = fixed(on((1, 1), &text));
    assert_verdict(&rehearsal, Verdict::Problems, ": vitrine e painel podem ficar fora do ar.");
    let report = rehearsal.report();
    assert_eq!(report.all_fixed[0].text.matches("condition").count(), 1);
    assert_eq!(report.fix_of(0).expect("a fix").sources[0].text, text.replace("on-failure", "any"));
    let single = report.findings[0].fix.as_ref().expect("a fix");
    assert!(single.text.contains("bloco compartilhado"), "{}", single.text);
}

#[test]
fn a_fix_that_could_strand_data_says_so_until_its_comment_is_deleted() {
    let text = stack("verdicts/invented-replicas").replace("${DB_REPLICAS}", "3");
    let rehearsal = fixed(on((1, 1), &text));
    let fixed = &rehearsal.report().all_fixed[0].text;
    assert!(fixed.starts_with("services:\n  # Enxame: Rode uma réplica só."), "{fixed}");
    assert_verdict(&deployed(Plan::new(fixed.clone(), (1, 1))), Verdict::Passed, "o backup");
}
