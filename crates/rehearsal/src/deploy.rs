//! Deploys a stack in a new lab, after all that its file expects to be there.

use crate::file::{HOME, Reason, Stack, is_file_like};
use crate::proxy;
use crate::stage::{Stage, quoted};
use compose::value::text;
use lab::registry::Reference;
use shell::Desk;

/// What stands in a file or a secret that the lab has made up.
const MADE_UP: &str = "exemplo";

/// Deploys the stack. The error is what Docker printed when it refused.
pub(crate) fn deploy(stack: &mut Stack, swarm: Desk) -> Result<Stage, String> {
    let mut stage = Stage::new(swarm, stack.machine_names());
    let unknown: Vec<String> = stack
        .services()
        .filter(|(_, it)| is_unknown(&stage, text(it, "image")))
        .map(|it| it.0.clone())
        .collect();
    stack.stand_ins.extend(unknown.into_iter().map(|name| (name, Reason::UnknownImage)));
    let unread: Vec<String> =
        proxy::own(stack).filter(|name| stack.lacks_configuration(name)).cloned().collect();
    stack.stand_ins.extend(unread.into_iter().map(|name| (name, Reason::NoConfiguration)));
    put_files(stack, &mut stage)?;
    if stack.plan.creates_external {
        for (noun, name) in stack.external() {
            stage.run(&match noun {
                "network" => format!("docker network create -d overlay {}", quoted(&name)),
                _ => format!("printf {MADE_UP} | docker {noun} create {} -", quoted(&name)),
            })?;
        }
    }
    let labels = stack.wishes().into_iter().filter(|_| stack.plan.fits_nodes);
    for wish in labels {
        if let Some(key) = wish.key.strip_prefix("node.labels.") {
            let (label, machine) =
                (quoted(&format!("{key}={}", wish.value)), &stage.machines[wish.machine]);
            stage.run(&format!("docker node update --label-add {label} {machine}"))?;
        }
    }
    let lab_has_proxy = proxy::is_lacking(stack);
    let first = stage.machines[0].clone();
    stage.put(&first, &format!("{HOME}/stack.yml"), &stack.plan.text);
    let mut file = "stack.yml";
    if let Some(text) = stack.edited(lab_has_proxy) {
        file = "ensaio.yml";
        stage.put(&first, &format!("{HOME}/{file}"), &text);
    }
    let said = stage.run(&format!("docker stack deploy -c {file} {}", stack.name));
    let is_progress = |line: &&str| {
        ["Creating ", "Since --detach", "In a future release"].iter().any(|it| line.starts_with(it))
    };
    said.map_err(|all| {
        all.lines().filter(|line| !is_progress(line)).collect::<Vec<_>>().join("\n")
    })?;
    if lab_has_proxy {
        let line = proxy::command(stack, &stage);
        stage.run(&line)?;
    }
    Ok(stage)
}

/// Whether the lab cannot tell what an image does. It knows the tags of official images, so one
/// that it lacks among those does not exist. Nor does an image that is gone.
fn is_unknown(stage: &Stage, image: &str) -> bool {
    let Ok(reference) = Reference::parse(image) else { return false };
    let latest = Reference { tag: None, digest: None, ..reference.clone() };
    let lab = stage.desk.lab();
    let is_known = |it| lab.has_image(it) || lab.gone_image(it).is_some();
    let is_official =
        reference.path.starts_with("library/") && reference.digest.is_none() && is_known(&latest);
    !is_official && !is_known(&reference)
}

/// Puts the variables and the files beside the stack file, and the mounted folders on each machine.
fn put_files(stack: &Stack, stage: &mut Stage) -> Result<(), String> {
    let machines = stage.machines.clone();
    let is_secret = |file: &str| {
        stack
            .project
            .secrets
            .values()
            .any(|it| it["file"].as_str().is_some_and(|own| own.ends_with(file)))
    };
    for file in &stack.files {
        let made_up = if is_secret(file) { MADE_UP } else { "# exemplo\n" };
        stage.put(
            &machines[0],
            &compose::absolute(HOME, file),
            stack.plan.files.get(file).map_or(made_up, String::as_str),
        );
    }
    if !stack.variables.is_empty() {
        let lines: String =
            stack.variables.iter().map(|(name, it)| format!("{name}={}\n", quoted(it))).collect();
        stage.put(&machines[0], &format!("{HOME}/variaveis.env"), &lines);
        stage.run("set -a; . ./variaveis.env; set +a")?;
    }
    let mounted =
        stack.services().flat_map(|(_, service)| Stack::binds(service)).chain(stack.devices());
    let mut mounted: Vec<&str> = mounted.filter(|path| path.starts_with('/')).collect();
    mounted.sort_unstable();
    mounted.dedup();
    for machine in &machines {
        let files = stage.desk.lab().machine(machine).and_then(|it| stage.desk.lab().files(it));
        let missing = mounted.iter().filter(|path| files.is_some_and(|it| !it.exists(path)));
        let (files, folders): (Vec<&str>, Vec<&str>) = missing.partition(|path| is_file_like(path));
        if !folders.is_empty() {
            // Nobody knows who owns the real folders, so these must stop no image's user.
            let all = folders.into_iter().map(quoted).collect::<Vec<_>>().join(" ");
            stage.run_on(machine, &format!("mkdir -p {all} && chmod 777 {all}"))?;
        }
        files.into_iter().for_each(|path| stage.put(machine, path, ""));
    }
    Ok(())
}
