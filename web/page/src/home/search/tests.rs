//! What a reader looks for finds its lesson among the first three results.

use super::{Entry, named_route, ranked, searched};
use course::Topics;
use lesson::Course;
use locale::Language;

/// The headings of the page "Serviço" of sposigor's course, and some commands.
const SOUGHT: [(&str, &str); 12] = [
    ("Serviço", "servicos-em-uma-hora"),
    ("Routing Mesh", "malha-todo-no-responde"),
    ("Gerente", "de-um-para-tres-gerentes"),
    ("Criando Gerentes", "de-um-para-tres-gerentes"),
    ("Raft na prática", "eleicao-do-lider"),
    ("Removendo Gerentes", "remover-gerente"),
    ("Restrição de Serviços", "constraints"),
    ("Replicas", "replicas-e-scale"),
    ("docker service scale", "replicas-e-scale"),
    ("docker node demote", "remover-gerente"),
    ("--force-new-cluster", "perder-o-quorum"),
    ("docker swarm unlock", "trancar-o-swarm"),
];

/// The lesson that teaches each term of the glossary (model-labelled).
const TAUGHT: &[(&str, &[&str])] = &[
    ("conteineres", &["contêiner", "kernel", "publicar", "log"]),
    ("imagens-e-tags", &["imagem", "tag", "registry", "camada"]),
    ("um-dockerfile", &["Dockerfile", "variável de ambiente"]),
    ("volumes-e-redes", &["volume", "bind mount", "endereço IP"]),
    ("compose", &["Compose", "YAML"]),
    ("visita-guiada", &["swarm", "nó", "serviço", "tarefa", "cluster", "orquestrador"]),
    ("init-e-o-endereco", &["daemon"]),
    ("workers-e-tokens", &["trabalhador", "token"]),
    ("run-e-service", &["contêiner avulso"]),
    ("servico-e-convergencia", &["estado desejado", "convergir", "declarativo"]),
    (
        "malha-todo-no-responde",
        &["requisição", "malha de roteamento", "ingress", "balanceamento de carga"],
    ),
    ("auto-recuperacao", &["autorrecuperação", "alta disponibilidade"]),
    ("replicas-e-scale", &["réplica", "escalar"]),
    ("primeira-stack", &["stack", "deploy"]),
    ("rolling-update", &["atualização", "rollback"]),
    ("atualizar-sem-derrubar", &["health check"]),
    ("a-imagem-certa", &["digest"]),
    ("overlay-e-dns", &["overlay", "DNS", "IP virtual", "descoberta de serviços"]),
    ("secrets-e-configs", &["secret", "config"]),
    ("drain-e-pause", &["drenar"]),
    ("servico-global", &["serviço global"]),
    ("constraints", &["restrição", "rótulo"]),
    ("quanto-cabe-em-um-no", &["reserva", "limite"]),
    ("jobs", &["job"]),
    ("de-um-para-tres-gerentes", &["gerente", "tolerância a falhas"]),
    ("eleicao-do-lider", &["líder", "Raft", "consenso"]),
    ("perder-o-quorum", &["quórum"]),
    ("backup-e-restauracao", &["backup"]),
    ("trancar-o-swarm", &["autolock"]),
    ("as-portas-do-swarm", &["firewall"]),
    ("conexao-nao-segura", &["domínio", "proxy reverso", "certificado"]),
    ("not-found-e-bad-gateway", &["router"]),
    ("atualizei-e-perdi-os-dados", &["dump"]),
    ("imagem-de-producao", &["estágio"]),
    ("antes-de-abrir-ao-publico", &["SSH", "chave SSH"]),
    ("o-servidor-sumiu", &["cron"]),
    ("saber-antes-do-cliente", &["sonda"]),
    ("projeto-final", &["ensaio"]),
    ("revisao-dos-gerentes", &["plantão"]),
];

/// The entries as the published catalogue of a language gives them.
fn entries(language: Language) -> Vec<Entry> {
    let mut all = Vec::new();
    for lesson in searched() {
        let text = course::text(&language.file(lesson.file)).unwrap();
        let unit = Course::ours(language).unit_of(lesson.file).map_or("", |unit| &unit.title);
        let (title, topics) = (course::field(text, "title").unwrap(), Topics::of(text).to_text());
        all.push(Entry::new(lesson, &title, unit, &Topics::from_text(&topics)));
    }
    all
}

/// The first three results, if the wanted lesson is not among them.
fn miss(entries: &[Entry], language: Language, sought: &str, wanted: &str) -> Option<String> {
    let found = ranked(entries, &Course::ours(language).glossary, sought);
    let first: Vec<&str> = found.iter().take(3).map(|lesson| lesson.file).collect();
    (!first.contains(&&*format!("{wanted}.md"))).then(|| format!("{sought}: {first:?}"))
}

#[test]
fn a_heading_or_a_command_finds_its_lesson_and_another_subject_finds_none() {
    let (language, entries) = (Language::Portuguese, entries(Language::Portuguese));
    let misses =
        SOUGHT.iter().filter_map(|(sought, wanted)| miss(&entries, language, sought, wanted));
    assert_eq!(Vec::from_iter(misses), [""; 0]);
    for other in ["kubernetes", "o xadrez de 1972", "?!"] {
        assert_eq!(ranked(&entries, &[], other).len(), 0, "{other}");
    }
}

#[test]
fn each_term_of_the_glossary_finds_its_lesson_in_each_language() {
    let originals = &Course::ours(Language::Portuguese).glossary;
    let mut misses = Vec::new();
    for &language in Language::ALL {
        let entries = entries(language);
        for (original, term) in originals.iter().zip(&Course::ours(language).glossary) {
            let is_form = |word: &&str| original.words.iter().any(|form| form == word);
            let row = TAUGHT.iter().find(|(_, terms)| terms.iter().any(is_form));
            let wanted = row.map_or("no row", |(lesson, _)| lesson);
            misses
                .extend(term.words.iter().find_map(|form| miss(&entries, language, form, wanted)));
        }
    }
    assert!(originals.len() > 60 && misses.is_empty(), "{}", misses.join("\n"));
}

#[test]
fn somebody_who_has_inherited_a_swarm_finds_that_route_and_a_common_word_finds_none() {
    for (language, sought) in [
        (Language::Portuguese, "herdei um swarm"),
        (Language::Portuguese, "Herdei"),
        (Language::English, "inherited swarm"),
        (Language::Spanish, "herede un swarm"),
    ] {
        let (routes, entries) = (&Course::ours(language).routes, entries(language));
        let found = named_route(routes, &entries, sought).map(|place| &*routes[place].first);
        assert_eq!(found, Some("o-servico-nao-sobe.md"), "{sought}");
        assert_eq!(named_route(routes, &entries, "swarm"), None);
    }
}
