//! Says what a student has done where the step wants another deed. Her way may still be a right
//! one, so these sentences find no fault.

use super::meant::{Meant, commands, simple};
use crate::checks::claim::Kind;
use crate::checks::eval::Scene;
use crate::coaching::failure::is_refused;
use crate::format::lesson::Step;
use crate::format::transcript::Action;
use lab::Fault;
use locale::{Text, say, text};
use shell::{DeskInput, Finished};

/// A longer command is quoted by its name alone.
const LONGEST: usize = 60;

pub(crate) const DEPLOY: &str = "docker stack deploy";

/// With one of these options a command does something else than [`effect`] says.
const OTHER_PURPOSES: [&str; 3] = ["--help", "--rotate", "--rm"];

/// The commands by which an edited file takes effect.
const APPLYING: [&str; 4] = [DEPLOY, "docker build", "docker compose", "docker restart"];

/// The sentence about a command that has brought the step no further.
pub(crate) fn of_command(last: &Finished, step: &Step, scene: &Scene<'_>) -> Option<String> {
    if is_refused(last) || last.words.iter().any(|word| OTHER_PURPOSES.contains(&word.as_str())) {
        return None;
    }
    let meant: Vec<String> = commands(step, scene).iter().map(|own| name_of(&own.words)).collect();
    let is_meant = |name: &str| meant.iter().any(|own| own.starts_with(name));
    let name = name_of(&last.words);
    if last.changed_files && !last.changes_state && APPLYING.into_iter().any(is_meant) {
        let is_next = !step
            .check
            .lines
            .iter()
            .flat_map(|line| &line.claims)
            .any(|claim| claim.kind() == Some(Kind::File) && scene.judge(claim) == Some(false));
        return is_next.then(|| say!(scene.tongue => "coach.contrast.unapplied"));
    }
    if meant.contains(&name) {
        return skipped(last, step, scene);
    }
    if let Some(sentence) = beside_file(last, step, scene) {
        return Some(sentence);
    }
    let (command, effect) = (quoted(&last.words), effect(&name)?.of(scene.tongue));
    Some(say!(scene.tongue => "coach.contrast.ran", command, effect))
}

/// The sentence about a command that changes a service which the solutions change in its file.
pub(crate) fn beside_file(last: &Finished, step: &Step, scene: &Scene<'_>) -> Option<String> {
    let is_patch = |name: &str| matches!(name, "docker service update" | "docker service scale");
    let meant: Vec<String> = commands(step, scene).iter().map(|own| name_of(&own.words)).collect();
    let is_in_file =
        meant.iter().any(|own| own == DEPLOY) && !meant.iter().any(|own| is_patch(own));
    let is_of_stack = last.words.iter().any(|word| word.contains('_'));
    let command = quoted(&last.words);
    (is_patch(&name_of(&last.words)) && is_in_file && is_of_stack)
        .then(|| say!(scene.tongue => "coach.contrast.beside-file", command))
}

/// Whether a command makes the network, the stack or the image of this name.
pub(crate) fn makes(command: &Finished, kind: Kind, name: &str) -> bool {
    let is_name = |word: &String| word == name || name.strip_suffix(":latest") == Some(word);
    match (kind, name_of(&command.words).as_str()) {
        (Kind::Network, "docker network create")
        | (Kind::Stack, DEPLOY)
        | (Kind::Image, "docker build" | "docker pull") => command.words.iter().any(is_name),
        (Kind::Image, "docker tag") => command.words.last().is_some_and(is_name),
        _ => false,
    }
}

/// The sentence about a fault from the map, if it has hit a machine otherwise than a solution does.
pub(crate) fn of_fault(step: &Step, scene: &Scene<'_>) -> Option<String> {
    let DeskInput::Fault(fault) = &scene.world.desk()?.log().inputs.last()?.input else {
        return None;
    };
    let (Fault::PowerOff(machine) | Fault::Cut(machine)) = fault else { return None };
    let (word, sentence) = match matches!(fault, Fault::Cut(_)) {
        true => ("cortar", say!(scene.tongue => "coach.contrast.cut", machine)),
        false => ("desligar", say!(scene.tongue => "coach.contrast.off", machine)),
    };
    let is_same = |meant: &Meant| name_of(&meant.words) == word && meant.words.contains(machine);
    (!commands(step, scene).iter().any(is_same)).then_some(sentence)
}

/// A command that the text gives above the typed one, and of whose kind none has run.
fn skipped(last: &Finished, step: &Step, scene: &Scene<'_>) -> Option<String> {
    let mut given = Vec::new();
    for entry in &step.console.entries {
        if let Action::Command { text, .. } = &entry.action {
            given
                .extend(simple("", &scene.fill(text)).into_iter().next().filter(Meant::is_literal));
        }
    }
    let place = given.iter().position(|own| own.words == last.words)?;
    let run: Vec<String> = scene.done.iter().map(|done| name_of(&done.finished.words)).collect();
    let skipped = given[..place].iter().find(|own| !run.contains(&name_of(&own.words)))?;
    Some(say!(scene.tongue => "coach.contrast.skipped", command = quoted(&skipped.words)))
}

/// A command without its arguments, the same in all its spellings.
pub(crate) fn name_of(words: &[String]) -> String {
    if let Some(parts) = docker::parts(words) {
        return format!("docker {}", docker::classic_path(parts.command));
    }
    match words {
        [program, group, ..] if program == "docker" => format!("docker {group}"),
        [program, ..] => shell::spellings(program).first().map_or(&**program, |own| own).to_owned(),
        [] => String::new(),
    }
}

fn quoted(words: &[String]) -> String {
    Some(words.join(" ")).filter(|line| line.len() <= LONGEST).unwrap_or_else(|| name_of(words))
}

/// What the commands do that students take for one another.
fn effect(name: &str) -> Option<Text> {
    Some(match name {
        "docker ps" => text!("coach.contrast.does.ps"),
        "docker images" => text!("coach.contrast.does.images"),
        "docker info" => text!("coach.contrast.does.info"),
        "docker logs" | "docker service logs" => text!("coach.contrast.does.logs"),
        "docker run" | "docker create" => text!("coach.contrast.does.run"),
        "docker start" | "docker restart" => text!("coach.contrast.does.start"),
        "docker stop" | "docker kill" => text!("coach.contrast.does.stop"),
        "docker pause" => text!("coach.contrast.does.pause"),
        "docker rm" => text!("coach.contrast.does.rm"),
        "docker rmi" => text!("coach.contrast.does.rmi"),
        "docker pull" => text!("coach.contrast.does.pull"),
        "docker tag" => text!("coach.contrast.does.tag"),
        "docker build" => text!("coach.contrast.does.build"),
        "docker node ls" => text!("coach.contrast.does.node-ls"),
        "docker node ps" => text!("coach.contrast.does.node-ps"),
        "docker node inspect" => text!("coach.contrast.does.node-inspect"),
        "docker node update" => text!("coach.contrast.does.node-update"),
        "docker node promote" => text!("coach.contrast.does.node-promote"),
        "docker node demote" => text!("coach.contrast.does.node-demote"),
        "docker node rm" => text!("coach.contrast.does.node-rm"),
        "docker service ls" | "docker stack services" => text!("coach.contrast.does.service-ls"),
        "docker service ps" | "docker stack ps" => text!("coach.contrast.does.service-ps"),
        "docker service inspect" => text!("coach.contrast.does.service-inspect"),
        "docker service create" => text!("coach.contrast.does.service-create"),
        "docker service scale" => text!("coach.contrast.does.service-scale"),
        "docker service rollback" => text!("coach.contrast.does.service-rollback"),
        "docker service rm" => text!("coach.contrast.does.service-rm"),
        "docker stack ls" => text!("coach.contrast.does.stack-ls"),
        "docker stack rm" => text!("coach.contrast.does.stack-rm"),
        "docker swarm join-token" => text!("coach.contrast.does.swarm-join-token"),
        "docker swarm leave" => text!("coach.contrast.does.swarm-leave"),
        "docker network ls" => text!("coach.contrast.does.network-ls"),
        "docker volume ls" => text!("coach.contrast.does.volume-ls"),
        "docker secret ls" => text!("coach.contrast.does.secret-ls"),
        "docker config create" => text!("coach.contrast.does.config-create"),
        "ping" => text!("coach.contrast.does.ping"),
        "desligar" | "poweroff" => text!("coach.contrast.does.turn-off"),
        "cortar" => text!("coach.contrast.does.cut"),
        "reboot" => text!("coach.contrast.does.reboot"),
        _ => return None,
    })
}
