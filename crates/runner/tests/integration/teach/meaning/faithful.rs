//! An import follows its page's prompts, prose, comments and excerpts, in any cluster.

use super::{page, solution};
use crate::teach::{enxame, folder, has_all, imported, input};
use std::fs;

fn checks(lesson: &str) -> Vec<&str> {
    lesson.split("```check\n").skip(1).filter_map(|rest| rest.split("```").next()).collect()
}

#[test]
fn a_two_line_prompt_names_the_machine_and_the_front_matter_the_title() {
    let (lesson, _) = page("two-line-prompts");
    let machines = Vec::from_iter(solution(&lesson).iter().map(|line| &line[..5]));
    assert_eq!(machines, ["node3", "node2", "node1", "node1"], "{lesson}");
    has_all(&lesson, &["title: Três máquinas\n", "\nPrimeiro este\n", "\nDepois este\n"]);
}

#[test]
fn every_worker_joins_and_further_machines_fail_no_step() {
    let (lesson, _) = page("every-worker");
    has_all(&lesson, &["node[role == worker] count >= 4"]);
    let text = input("lessons/import/every-worker.md");
    let (one, _) = imported("one-worker", &text.replace("each worker node", "a worker"));
    has_all(&one, &["node[role == worker] count >= 1"]);
}

#[test]
fn additional_managers_make_an_odd_number() {
    let text = input("lessons/import/every-worker.md")
        .replace("each worker node", "each additional manager")
        .replace("<TOKEN>", "<MANAGER_TOKEN>");
    has_all(&imported("more-managers", &text).0, &["node[role == manager] count >= 3"]);
}

#[test]
fn a_command_gets_the_same_check_in_every_cluster() {
    let folder = folder("same-check");
    let weak = "\n```bash\ndocker swarm update --task-history-limit 2\n```\n";
    fs::write(folder.join("p.md"), input("lessons/import/a-network.md") + weak).unwrap();
    let [one, three] = ["1 manager", "3 managers as node"].map(|cluster| {
        let ran = enxame(&folder, &["import", "p.md", "--cluster", cluster], "");
        assert_eq!(ran.err.matches("I311").count(), 1, "{}", ran.err);
        ran.out
    });
    has_all(&three, &["network rede_da_loja driver == overlay"]);
    assert_eq!(checks(&one), checks(&three));
}

#[test]
fn a_comment_and_an_excerpt_stay_in_the_text() {
    let (lesson, _) = page("an-excerpt");
    has_all(&lesson, &["\nA resposta é longa\n", "```text\n\"Containers\": {\n"]);
}
