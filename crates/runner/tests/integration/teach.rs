//! The commands for teachers, as a person runs them: files in, files out.
#![allow(clippy::expect_used, reason = "a test that cannot go on should stop")]

mod meaning;
mod rehearse;

use crate::common;
use std::fs;
use std::io::Write;
use std::path::{Path, PathBuf};
use std::process::Stdio;

/// A folder of its own for each test.
fn folder(name: &str) -> PathBuf {
    let folder = Path::new(env!("CARGO_TARGET_TMPDIR")).join(name);
    let _ = fs::remove_dir_all(&folder);
    fs::create_dir_all(&folder).expect("a folder");
    folder
}

struct Ran {
    status: i32,
    out: String,
    err: String,
}

fn enxame(folder: &Path, args: &[&str], input: &str) -> Ran {
    let mut child = common::program()
        .args(args)
        .current_dir(folder)
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped())
        .spawn()
        .expect("the program");
    // a program that reads no input may have ended by now
    let _ = child.stdin.take().expect("its input").write_all(input.as_bytes());
    let output = child.wait_with_output().expect("its output");
    let text = |bytes: Vec<u8>| String::from_utf8(bytes).expect("text");
    Ran {
        status: output.status.code().unwrap_or(-1),
        out: text(output.stdout),
        err: text(output.stderr),
    }
}

fn good(folder: &Path, args: &[&str], input: &str) -> String {
    let ran = enxame(folder, args, input);
    assert_eq!(ran.status, 0, "{args:?}\n{}\n{}", ran.out, ran.err);
    ran.out
}

const CREATE: &str = "docker service create --name site --replicas 3 nginx\n";

#[test]
fn a_new_lesson_is_proven_played_and_graded() {
    let folder = folder("new");
    good(&folder, &["new", "aula", "--title", "Três"], "");
    assert!(good(&folder, &["check", "aula.md"], "").contains("2 passos validados"));
    assert_eq!(enxame(&folder, &["new", "aula"], "").status, 2, "it must not be overwritten");
    assert_eq!(enxame(&folder, &["check", "outra.md"], "").status, 2, "there is no such file");

    let first = good(&folder, &["play", "aula.md", "--save", "ana.json"], "docker node ls\n");
    assert!(first.contains("# Três") || first.starts_with("Três\n"), "{first}");
    assert!(first.contains("0 de 2 passos"), "{first}");
    fs::copy(folder.join("ana.json"), folder.join("beto.json")).unwrap();
    let more = ["node 2\ndocker ps\nnode 1\ndica\n", CREATE].concat();
    let second = good(&folder, &["play", "aula.md", "--save", "ana.json"], &more);
    assert!(second.contains("● Três réplicas em execução"), "{second}");
    assert!(second.contains("root@node2 $ docker ps") && second.contains("1 de 2"), "{second}");

    let named = fs::read_to_string(folder.join("ana.json")).unwrap();
    fs::write(
        folder.join("ana.json"),
        named.replace("\"passed\":1", "\"passed\":1,\"name\":\"ana\""),
    )
    .unwrap();
    let text = fs::read_to_string(folder.join("beto.json")).unwrap();
    let edited = text.replace("\"passed\":0", "\"passed\":1,\"name\":\"Beto\"");
    assert_ne!(text, edited);
    fs::write(folder.join("beto.json"), edited).unwrap();
    // Beto's file began as a copy of hers.
    let asked = enxame(&folder, &["grade", "--lessons=.", "."], "").err;
    let shared = asked.split_whitespace().find(|word| word.ends_with("=everybody")).unwrap();
    let table = enxame(&folder, &["grade", "--csv", "--lessons=.", ".", "--answer", shared], "");
    assert_eq!(table.status, 1);
    let rows: Vec<&str> = table.out.lines().collect();
    assert!(rows[1].starts_with("ana;Três;1;2;1;"), "{}", table.out);
    assert!(rows[2].starts_with("Beto;Três;0;2;0;1;"), "{}", table.out);
    assert!(rows[2].contains("o arquivo diz 1 passo, mas a correção contou 0"), "{}", table.out);

    // the page puts all lessons of a learner into one file
    let works = ["ana.json", "beto.json"].map(|f| fs::read_to_string(folder.join(f)).unwrap());
    let all = format!("{{\"enxame\":1,\"works\":[{}]}}", works.join(","));
    fs::write(folder.join("turma.json"), all).unwrap();
    let table = enxame(&folder, &["grade", "--csv", "turma.json"], "").out;
    assert_eq!(table.lines().count(), 3, "{table}");
}

#[test]
fn the_way_of_a_request_is_printed_unless_it_would_be_a_clue() {
    let folder = folder("trace");
    good(&folder, &["new", "aula"], "");
    let lines = "caminho\ndocker run -d -p 80:81 nginx\ncurl node1\ncaminho\n";
    let told = good(&folder, &["play", "aula.md"], lines);
    assert!(told.contains("Ainda não há requisição"), "{told}");
    assert!(
        told.contains("2. × A requisição chegou à porta 81") && told.contains("netstat"),
        "{told}"
    );

    let text = fs::read_to_string(folder.join("aula.md")).unwrap();
    fs::write(folder.join("aula.md"), text.replacen("\ntitle:", "\nclues: no\ntitle:", 1)).unwrap();
    let hidden = good(&folder, &["play", "aula.md"], lines);
    assert!(hidden.contains("conexão recusada") && !hidden.contains("porta 81"), "{hidden}");
}

#[test]
fn a_work_that_replays_otherwise_goes_on_and_its_teacher_gets_both_results() {
    let folder = folder("otherwise");
    let play = ["play", "aula.md", "--save", "ana.json"];
    fs::write(folder.join("aula.md"), test_support::one_step_lesson("aula", "Aula")).unwrap();
    good(&folder, &play, CREATE);
    // An earlier build took a flag that this one refuses.
    let text = fs::read_to_string(folder.join("ana.json")).unwrap();
    let (head, inputs) = text.split_once("\"acts\"").unwrap();
    let text = [head, &inputs.replace("--name", "--once")].join("\"acts\"");
    let mut work = lesson::Work::from_text(&text).unwrap();
    assert_eq!(work.head.build.take(), Some(lesson::work::Build::this()));
    fs::write(folder.join("ana.json"), work.to_text()).unwrap();

    for is_first_time in [true, false] {
        let graded = enxame(&folder, &["grade", "--csv", "--lessons=.", "ana.json"], "");
        let remark =
            "o arquivo diz 1 passo, mas a correção contou 0. O trabalho é de uma versão anterior";
        assert!(graded.status == 1 && graded.out.contains(remark), "{}", graded.out);
        let played = good(&folder, &play, "");
        assert!(played.contains("1 de 1 passos"), "{played}");
        assert_eq!(played.contains("do passo em que parou"), is_first_time, "{played}");
    }
}

#[test]
fn attempts_find_the_lesson_beside_them_and_the_course() {
    let folder = folder("attempts");
    good(&folder, &["new", "aula"], "");
    let attempt = |lesson: &str, step: &str| {
        let inputs = r#"[["node2", "docker service create nginx"]]"#;
        format!("{{\"lesson\": \"{lesson}\", \"step\": \"{step}\", \"do\": {inputs}}}\n")
    };
    let lines =
        [attempt("aula", "tres-replicas"), attempt("01-primeiro-servico", "o-trabalhador-recusa")];
    fs::write(folder.join("tentativas.jsonl"), lines.concat()).unwrap();
    let told = good(&folder, &["attempts", "tentativas.jsonl"], "");
    assert!(told.ends_with("2 de 2 tentativas têm resposta\n"), "{told}");
}

#[test]
fn what_was_typed_becomes_a_lesson_that_is_proven() {
    let folder = folder("record");
    let typed = "docker servce ls\ndocker service ls\ndocker service create -l a=b -p 80:80 nginx\n\
                 root@node2 $ docker service ls\nnode 1\n\
                 docker service scale $(docker service ls -qf label=a=b)=2\n\
                 docker node update --availability drain node3\n";
    let args = ["record", "--cluster", "1 manager, 2 workers", "--title", "Drenar", "-o", "d.md"];
    good(&folder, &args, typed);
    let text = fs::read_to_string(folder.join("d.md")).unwrap();
    assert!(text.contains("node node3 availability == drain"), "{text}");
    assert!(text.contains("service {svc} replicas == 2/2"), "{text}");
    assert!(!text.contains("servce"), "a slip that was mended is no part of the way: {text}");
    assert!(good(&folder, &["check", "--quick", "d.md"], "").contains("validados"), "{text}");
}

#[test]
fn a_lesson_is_recorded_step_by_step_while_another_is_played() {
    let folder = folder("record-steps");
    fs::write(folder.join("aula.md"), test_support::one_step_lesson("aula", "Aula")).unwrap();
    let typed = "docker volume create antes\ngravar inicio Aula\ndocker node promote node2\n\
                 gravar passo Promova\ngravar marcar 9\ngravar marcar 2\ngravar texto Mais um!\n\
                 root@node3 $ docker node ls\n";
    let ran = enxame(&folder, &["play", "aula.md"], typed);
    has_all(&ran.err, &["1 [x] O node2 é gerente", "de 1 a 3", "2 [x] O swarm tem 2 gerentes"]);
    let text = fs::read_to_string(folder.join("aula-2.md")).unwrap();
    has_all(&text, &["setup\nroot@node1 $ docker volume", "## 1. Promova\n\nMais um!", "failing"]);
    assert!(text.contains("count == 2") && !text.contains("node2 role"), "{text}");

    let typed = "docker volume create dados\ngravar passo Crie\ngravar texto Um volume.\n\
                 gravar voltar\ngravar passo\n";
    let ran = enxame(&folder, &["record", "--cluster", "1 machine", "-o", "rec1.md"], typed);
    has_all(&ran.err, &["exige `dados`"]);
    has_all(&fs::read_to_string(folder.join("rec1.md")).unwrap(), &["## 1. Crie\n\nUm volume."]);

    let typed = "tail -f /etc/hostname\n";
    let ran = enxame(&folder, &["record", "--cluster", "1 machine", "-o", "rec2.md"], typed);
    has_all(&ran.err, &["rec2.md:1:1: W230"]);
}

#[test]
fn pages_become_lessons() {
    let folder = folder("import");
    let pages = Path::new(env!("CARGO_MANIFEST_DIR")).join("../../tests/lessons/import");
    for page in ["servico.md", "rede.md"] {
        let from = pages.join(page).display().to_string();
        let ran = enxame(&folder, &["import", &from, "-o", page], "");
        assert_eq!(ran.status, 0, "{}", ran.err);
        let checked = enxame(&folder, &["check", "--quick", page], "");
        let text = fs::read_to_string(folder.join(page)).unwrap();
        assert_eq!(checked.status, 0, "{}\n{text}", checked.out);
        if page == "servico.md" {
            assert!(
                ran.err.contains("servico.md:145:1: I304 o laboratório não conhece o"),
                "{}",
                ran.err
            );
            assert!(text.matches("\n## ").count() >= 8, "{text}");
        }
    }
}

/// Imports a page and proves the lesson: its text, and what was said of the page.
fn imported(name: &str, page: &str) -> (String, String) {
    let folder = folder(name);
    fs::write(folder.join("p.md"), page).expect("a page");
    let ran = enxame(&folder, &["import", "p.md", "-o", "l.md"], "");
    assert_eq!(ran.status, 0, "{}", ran.err);
    good(&folder, &["check", "--quick", "l.md"], "");
    (fs::read_to_string(folder.join("l.md")).expect("a lesson"), ran.err)
}

/// Like [`imported`], for a page with a command that changes the cluster and becomes no step.
fn unresolved(name: &str, page: &str) -> (String, String) {
    let folder = folder(name);
    fs::write(folder.join("p.md"), page).expect("a page");
    let ran = enxame(&folder, &["import", "p.md", "-o", "l.md"], "");
    assert_eq!(ran.status, 1, "{}", ran.err);
    let checked = enxame(&folder, &["check", "--quick", "l.md"], "");
    assert!(checked.status == 1 && checked.out.contains("E129"), "{}", checked.out);
    (fs::read_to_string(folder.join("l.md")).expect("a lesson"), ran.err)
}

fn has_all(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part}\n{text}");
    }
}

#[test]
fn a_page_is_imported_for_the_docker_that_it_shows() {
    let page =
        |last: &str| format!("# A\n\n```\n$ docker service create --name a nginx\n{last}\n```\n");
    has_all(&imported("of-20", &page("verify: Service converged")).0, &["docker: 20.10"]);
    has_all(&imported("of-29", &page("verify: Service a converged")).0, &["docker: 29.7\n"]);
    let folder = folder("chosen");
    fs::write(folder.join("p.md"), page("")).unwrap();
    has_all(&good(&folder, &["import", "p.md", "--docker", "29"], ""), &["docker: 29\n"]);
}

#[test]
fn every_form_of_a_page_gives_steps() {
    let (text, said) = imported("forms", &input("lessons/import/formas.md"));
    has_all(
        &text,
        &[
            "root@node1 $ docker swarm init --advertise-addr 192.168.0.13",
            "root@node2 $ docker swarm join --token {worker_token} 192.168.0.13:2377",
            "service web ports ~",
            "root@node1 $ docker node inspect node2",
            "root@node1 $ docker service ps web",
            "root@node1 $ cat > senha.txt",
            "secret senha exists",
            "stack loja services == 1",
            ") cat /etc/os-release",
            "root@node2 $ docker swarm leave --force",
        ],
    );
    has_all(&said, &["/etc/hosts no editor", "não conhece o comando `cowsay`"]);
    has_all(&said, &["`docker service ps p97` virou `docker service ps web`"]);
    let adapted = said.matches(" I307").count() + said.matches(" I308").count();
    assert_eq!(said.matches(" I30").count() - adapted, 2, "{said}");
}

#[test]
fn the_authors_ids_become_the_learners() {
    let (text, said) = imported("ids", &input("page/embed/docs/autor.md"));
    assert!(!said.contains("I304") && !said.contains("I305"), "{said}");
    has_all(&text, &["scale {svc.name}=2", "drain node2", "curl -s 192.168.0.13:8080"]);
}

#[test]
fn a_name_that_a_page_leaves_open_is_given_and_an_error_is_quoted_whole() {
    let (text, said) = unresolved("names", &input("lessons/import/nomes.md"));
    has_all(&text, &["--name service-id nginx"]);
    assert_eq!(text.matches("```check").count(), 4, "{text}");
    has_all(&said, &["Can't find a suitable configuration file"]);
}

#[test]
fn a_new_lesson_may_be_named_with_its_ending() {
    let folder = folder("ending");
    good(&folder, &["new", "minha.md"], "");
    assert!(fs::read_to_string(folder.join("minha.md")).unwrap().contains("id: minha\n"));
}

#[test]
fn a_new_lesson_joins_the_course_beside_it_and_one_that_is_omitted_is_named() {
    let folder = folder("listed");
    good(&folder, &["new", "antes", "--title", "Antes"], "");
    let course = "# C\r\n## Um\r\n- [J](tarefas.md)\r\n\r\n## No fim\r\nVocê sabe.\r\n";
    fs::write(folder.join("curso.MD"), course).unwrap();
    fs::write(folder.join("notas.md"), "---\nid: notas\n---\n# Notas\n").unwrap();
    good(&folder, &["new", "depois", "--title", "Depois"], "");
    good(&folder, &["new", "tarefas"], "");
    let listed = course.replace("(tarefas.md)", "(tarefas.md)\r\n- [Depois](depois.md)");
    assert_eq!(fs::read_to_string(folder.join("curso.MD")).unwrap(), listed);

    let checked = good(&folder, &["check", "curso.MD"], "");
    has_all(&checked, &["«- [Antes](antes.md)»", "curso com 2 lições"]);
    assert_eq!(checked.matches("W416").count(), 1, "{checked}");
}

#[test]
fn a_course_link_may_have_percent_encoded_accents() {
    let folder = folder("encoded");
    good(&folder, &["new", "aula", "--title", "Aula"], "");
    fs::rename(folder.join("aula.md"), folder.join("lição 1.md")).unwrap();
    fs::write(folder.join("curso.md"), "# C\n## Um\n- [A](li%C3%A7%C3%A3o%201.md)\n").unwrap();
    let checked = good(&folder, &["check", "curso.md"], "");
    assert!(checked.contains("curso com 1 lição") && !checked.contains("W416"), "{checked}");
}

#[test]
fn a_page_without_steps_says_so() {
    let folder = folder("no-steps");
    fs::write(folder.join("p.md"), "# Aula\n\ndocker service cria serviços.\n").unwrap();
    let ran = enxame(&folder, &["import", "p.md"], "");
    assert_eq!((ran.status, ran.out.as_str()), (1, ""));
    has_all(&ran.err, &["nenhum passo", "não achei comandos"]);
}

#[test]
fn a_recorded_service_is_checked_for_all_it_has() {
    let typed = "docker network create -d overlay rede\necho a | docker secret create senha -\n\
                 docker service create --name web --replicas 3 -p 8080:80 --network rede \
                 --secret senha --constraint node.role==worker nginx\ndocker exec web ls\n";
    let text = good(&folder("record-all"), &["record"], typed);
    has_all(
        &text,
        &[
            "replicas == 3/3",
            "*:8080->80/tcp*",
            "constraint ~",
            "network == rede",
            "secret == senha",
        ],
    );
    assert!(!text.contains("failing") && !text.contains("docker exec"), "{text}");
}

#[test]
fn a_lesson_goes_on_paper_and_its_errors_to_a_scanner() {
    let folder = folder("export");
    good(&folder, &["new", "aula"], "");
    let page = good(&folder, &["export", "aula.md", "--html"], "");
    assert!(page.starts_with("<!doctype html>") && page.contains(" converged"), "{page}");
    let text = fs::read_to_string(folder.join("aula.md")).unwrap();
    fs::write(folder.join("má.md"), text.replace("service site replicas", "servce site replicas"))
        .unwrap();
    let found = enxame(&folder, &["check", "--format", "github", "má.md"], "");
    assert_eq!(found.status, 1);
    assert!(found.out.starts_with("::error file=má.md,line="), "{}", found.out);
    let man = good(&folder, &["man", "play"], "");
    assert!(man.contains(".TH enxame-play 1"), "{man}");
}

#[test]
fn checks_read_the_columns_of_dockers_tables() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/lessons/columns/colunas.md");
    let text = fs::read_to_string(file).expect("the lesson");
    let typed: Vec<&str> = text.lines().filter(|line| line.starts_with("root@")).collect();
    let ran = enxame(&folder("columns"), &["play", file], &typed.join("\n"));
    assert!(ran.out.ends_with("2 de 2 passos\n"), "{}{}", ran.out, ran.err);
    assert!(ran.out.contains("node2 não responde 200"), "{}", ran.out);
}

#[test]
fn checks_visit_a_domain_try_a_command_and_rehearse_a_file() {
    let file = concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/lessons/trials/servidor.md");
    let proven = enxame(&folder("trials"), &["check", file], "");
    assert!(proven.out.ends_with("3 passos validados\n"), "{}{}", proven.out, proven.err);
    let typed = [
        "sed -i 's/tls=true/tls.certresolver=le/' stack.yml",
        "docker stack deploy -c stack.yml padaria; sleep 40",
        "docker exec $(docker ps -qf name=site) sh -c 'echo broa > /tmp/pedidos'",
        "docker stack deploy -c stack.yml padaria; sleep 70",
    ];
    let played = enxame(&folder("trials"), &["play", file], &typed.join("\n"));
    assert!(played.out.contains("encontrou `update-drops-requests`"), "{}", played.out);
}

#[test]
fn the_help_shows_the_users_commands_and_the_hidden_ones_work() {
    let folder = folder("help");
    let help = enxame(&folder, &["--help"], "").out;
    has_all(&help, &["new | record → check → site | scorm → grade", "docs/pt/primeira-licao.md"]);
    let lines = help.lines().skip_while(|line| *line != "Comandos:").skip(1);
    assert_eq!(
        Vec::from_iter(lines.map_while(|line| line.split_whitespace().next())).join(" "),
        "play new record import check attempts translate export init site scorm grade rehearse \
         man help"
    );
    assert_eq!(enxame(&folder, &["fuzz", "--help"], "").status, 2, "users get no fuzzer");
    for command in ["replay", "transcript", "cases", "coverage", "bench"] {
        let ran = enxame(&folder, &[command, "--help"], "");
        assert!(ran.status == 0 && ran.out.contains(&format!("enxame {command}")), "{command}");
    }
}

#[test]
fn check_takes_the_usual_folder_and_what_is_missing_is_told_in_the_readers_language() {
    let folder = folder("missing");
    for (line, told) in [
        ("check", "não achei «lessons»"),
        ("new", "falta informar <ID>"),
        ("grade --lang es", "falta indicar <PATHS>"),
        ("new a --title", "falta o valor de --title"),
        ("--lang pt", "falta o comando"),
    ] {
        let ran = enxame(&folder, &Vec::from_iter(line.split(' ')), "");
        assert!(ran.status == 2 && ran.err.contains(told), "{line}: {}", ran.err);
    }
    fs::create_dir(folder.join("lessons")).unwrap();
    fs::write(folder.join("lessons/Curso.MD"), "## Um\n- [J](jobs.md)\n").unwrap();
    has_all(&good(&folder, &["check"], ""), &["curso com 1 lição"]);
}

/// A file of the folder `tests`.
fn input(name: &str) -> String {
    fs::read_to_string(format!("{}/../../tests/{name}", env!("CARGO_MANIFEST_DIR")))
        .expect("an input file")
}

/// A starting repository, and in it the archive of a page that has one lesson.
fn repository(name: &str) -> PathBuf {
    let folder = folder(name);
    good(&folder, &["init", "--repository", "escola/enxame", "--title", "Redes & cia"], "");
    let list = r#"{"files": ["scorm.js", "lessons/jobs.md", "lessons/en/0a.md"], "worker": ""}"#;
    let file = fs::File::create(folder.join("enxame-page.tar.gz")).expect("a file");
    let mut page = tar::Builder::new(flate2::write::GzEncoder::new(file, Default::default()));
    for (path, text) in [
        ("site.json", list),
        ("index.html", "<meta name=\"enxame-course\" content=\"\"><script></script>"),
        ("scorm.js", ""),
        ("lessons/jobs.md", course::text("jobs.md").expect("our lesson")),
        ("lessons/en/0a.md", ""),
    ] {
        let mut header = tar::Header::new_gnu();
        header.set_size(text.len() as u64);
        page.append_data(&mut header, format!("page/{path}"), text.as_bytes()).expect("room");
    }
    folder
}

#[test]
fn a_starting_repository_becomes_a_site_only_while_its_lessons_pass() {
    let folder = repository("site");
    let read = |path: &str| fs::read_to_string(folder.join(path)).unwrap();
    let release = format!("escola/enxame/releases/download/v{}", course::project::VERSION);
    assert!(read(".github/workflows/site.yml").contains(&release));
    assert_eq!(enxame(&folder, &["init", "--repository", "a/b"], "").status, 2);
    assert!(good(&folder, &["site"], "").contains("2 passos validados"));
    let index = read("site/index.html");
    let own = lesson::format::bundle::Bundle::from_link(index.split('"').nth(3).unwrap()).unwrap();
    assert!(own.course.starts_with("# Redes & cia") && own.text("minha-licao.md").is_some());
    assert_eq!(enxame(&folder, &["site", "-o", "lessons"], "").status, 2);

    let broken = read("lessons/minha-licao.md").replace("--replicas 3", "--replicas 2");
    fs::write(folder.join("lessons/minha-licao.md"), broken).unwrap();
    assert_eq!((enxame(&folder, &["site"], "").status, read("site/index.html")), (1, index));
}

#[test]
fn init_needs_no_option_and_site_finds_the_page_beside_the_program() {
    let [bare, release] = [folder("init-bare"), repository("init-release")];
    let ran = enxame(&bare, &["init"], "");
    let needs_repository = ran.err.contains("<owner>/<name> em ");
    assert_eq!((ran.status, needs_repository), (0, course::project::repository().is_none()));
    has_all(&enxame(&bare, &["site"], "").err, &["cargo xtask dist --out"]);

    let program = Path::new(env!("CARGO_BIN_EXE_enxame"));
    let installed = release.join(program.file_name().unwrap());
    fs::hard_link(program, &installed).unwrap();
    let output = std::process::Command::new(installed).arg("site").current_dir(&bare).output();
    assert!(output.unwrap().status.success() && bare.join("site/index.html").exists());
}

#[test]
fn a_package_counts_the_lessons_of_its_course_its_route_or_one_alone() {
    let folder = repository("scorm");
    let course = "# A & B\n- [Curta](jobs.md)\n## Um\n- [M](minha-licao.md)\n- [J](jobs.md)\n";
    fs::write(folder.join("lessons/curso.md"), course).unwrap();
    let counted = |args: &[&str]| {
        good(&folder, &[&["scorm", "--force"], args].concat(), "");
        let zip = fs::read(folder.join("scorm.zip")).unwrap();
        let files = authoring::archive::unpack(&zip, |_| true).unwrap();
        let text = |name| {
            let (_, bytes) = files.iter().find(|it| it.0 == name).unwrap();
            String::from_utf8(bytes.clone().unwrap()).unwrap()
        };
        let manifest = text("imsmanifest.xml");
        assert_eq!(manifest.matches("<file ").count(), files.len() - 1);
        assert!(!manifest.contains("0a.md") && !manifest.contains(" & "), "{manifest}");
        Vec::from_iter(text("scorm.html").split("&quot;").filter(|it| it.contains(".md"))).join(" ")
    };
    assert_eq!(counted(&["lessons"]), "a---b--minha-licao.md jobs.md");
    assert_eq!(counted(&["lessons", "--route", "1"]), "jobs.md");
    assert_eq!(counted(&["jobs", "--lang", "en"]), "jobs.md");
    assert!(enxame(&folder, &["scorm", "lessons", "--route", "2"], "").err.contains("1 Curta"));
    assert_eq!(enxame(&folder, &["scorm", "compose"], "").status, 1, "this page lacks it");
}

#[test]
fn the_labs_words_act_in_a_pipe() {
    let folder = folder("words");
    fs::write(folder.join("aula.md"), test_support::one_step_lesson("aula", "Aula"))
        .expect("the lesson");
    let play = |lines: &str| good(&folder, &["play", "aula.md"], lines);
    for (words, passed) in [("undo", 0), ("restart", 0), ("undo\nredo", 1), ("ls\ndesfazer", 1)] {
        let told = play(&format!("{CREATE}{words}\n"));
        assert!(told.ends_with(&format!("{passed} de 1 passos\n")), "{words}: {told}");
    }
    let told = play("cat > a <<E\nb\nE\nundo\necho \"[$(ls)]\"\n");
    assert!(told.contains("\n[]\n"), "{told}");
    let told = play("undo\nredo\nstep\nhint\nshare\n");
    assert_eq!(told.matches("Peça três réplicas").count(), 2, "{told}");
    for said in ["nada para desfazer", "nada para refazer", "O número de", "só existe na página"]
    {
        assert!(told.contains(said), "{said}: {told}");
    }
}

#[test]
fn a_printed_solution_can_be_typed() {
    let folder = folder("solution");
    let more = "```solution\n@poweroff node2\n@wait 20s\nroot@node1 $ cat > a <<E\n> b\n> E\n";
    let text = test_support::one_step_lesson("aula", "Aula").replace("```solution\n", more);
    fs::write(folder.join("aula.md"), text).expect("the lesson");
    let told = good(&folder, &["play", "aula.md"], "solution\n");
    let (_, printed) = told.split_once("$ solution\n").expect("the word");
    assert!(printed.starts_with("@poweroff node2\n@wait 20s\nroot@node1 $ cat"), "{printed}");
    let again = good(&folder, &["play", "aula.md"], printed.trim_end_matches("0 de 1 passos\n"));
    assert!(again.ends_with("1 de 1 passos\n"), "{again}");
}

#[test]
fn a_transcripts_fault_on_an_unknown_machine_gets_a_warning() {
    let folder = folder("missed-fault");
    fs::write(folder.join("t.txt"), "@poweroff worker1\n@cut node2\n").unwrap();
    let ran = enxame(&folder, &["transcript", "t.txt"], "");
    assert_eq!((ran.status, ran.out.as_str()), (0, "@poweroff worker1\n@cut node2\n"));
    assert_eq!(
        ran.err,
        "enxame: warning: t.txt: @poweroff worker1 did nothing: no machine worker1\n"
    );
}

#[test]
fn a_closed_pipe_ends_a_command_quietly() {
    let (reader, writer) = std::io::pipe().unwrap();
    drop(reader);
    let ended = common::program().arg("man").stdout(writer).output().unwrap();
    assert_eq!(String::from_utf8_lossy(&ended.stderr), "");
    assert_eq!(ended.status.code(), Some(2));
}
