//! Deploys a plan's stacks in a new lab, after all that their files expect to be there.

use crate::read::data;
use crate::read::file::{Stack, binds};
use crate::read::setup::Setup;
use crate::trials::testbed::Testbed;
use crate::trials::{edited, placement, proxy};
use std::collections::BTreeMap;
use terminal::Workbench;
use terminal::sh::quote;

/// What stands in a secret that the lab has made up.
const MADE_UP: &str = "exemplo";

/// What stands in any other made-up file. Most formats read it as a comment.
const EMPTY: &str = "# exemplo\n";

/// Deploys the stacks. The error is what Docker printed when it refused.
pub(crate) fn deploy(setup: &Setup, swarm: Workbench) -> Result<Testbed, String> {
    let mut testbed = Testbed::new(swarm, setup.machines.clone());
    for (at, machine) in setup.machines.iter().enumerate() {
        let labels = placement::labels(setup, at).into_iter();
        let mut options: String =
            labels.map(|label| [" --label-add ", &quote(&label)].concat()).collect();
        if setup.plan.nodes.get(at).is_some_and(|node| !node.takes_tasks) {
            options += " --availability drain";
        }
        if !options.is_empty() {
            testbed.run(&format!("docker node update{options} {machine}"))?;
        }
    }
    if !setup.variables.is_empty() {
        let lines =
            setup.variables.iter().map(|(name, value)| [name, "=", &quote(value), "\n"].concat());
        testbed.put(&setup.machines[0], "/root/variaveis.env", &lines.collect::<String>());
        testbed.run("set -a; . ./variaveis.env; set +a")?;
    }
    put_mounted(setup, &mut testbed)?;
    for (noun, name) in setup.external().into_iter().filter(|_| setup.plan.creates_external) {
        testbed.run(&match noun {
            "network" => format!("docker network create -d overlay {}", quote(&name)),
            _ => format!("printf {MADE_UP} | docker {noun} create {} -", quote(&name)),
        })?;
    }
    setup.stacks.iter().try_for_each(|stack| deploy_stack(setup, stack, &mut testbed))?;
    if proxy::is_lacking(setup) {
        let line = proxy::command(setup, &testbed);
        testbed.run(&line)?;
    }
    Ok(testbed)
}

fn deploy_stack(setup: &Setup, stack: &Stack, testbed: &mut Testbed) -> Result<(), String> {
    let mut put = |path: &str, text: &str| {
        testbed.put(&setup.machines[0], &compose::absolute(&stack.folder, path), text);
    };
    for file in &stack.files {
        let mut secrets =
            stack.project.secrets.values().filter_map(|secret| secret["file"].as_str());
        let made_up =
            if secrets.any(|path| stack.relative(path) == *file) { MADE_UP } else { EMPTY };
        put(file, stack.file(file).map_or(made_up, String::as_str));
    }
    let mut line = format!("cd {}; docker stack deploy", stack.folder);
    let files = stack.given.sources.iter().zip(edited::edited(setup, stack));
    for (at, (source, edited)) in files.enumerate() {
        let ending = if at == 0 { ".yml".to_owned() } else { format!("-{}.yml", at + 1) };
        let mut name = format!("stack{ending}");
        put(&name, &source.text);
        if let Some(text) = edited {
            name = format!("ensaio{ending}");
            put(&name, &text);
        }
        line.extend([" -c ", &name]);
    }
    let is_progress = |line: &&str| {
        ["Creating ", "Since --detach", "In a future release"]
            .iter()
            .any(|start| line.starts_with(start))
    };
    testbed
        .run(&format!("{line} {}", quote(&stack.name)))
        .map_err(|all| all.lines().filter(|line| !is_progress(line)).collect::<Vec<_>>().join("\n"))
}

/// Puts the bound files and folders on each machine.
fn put_mounted(setup: &Setup, testbed: &mut Testbed) -> Result<(), String> {
    let devices = setup.stacks.iter().flat_map(|stack| stack.devices());
    // A file has its text here, and a folder has none.
    let mut mounted: BTreeMap<String, Option<&str>> =
        devices.map(|device| (device.to_owned(), None)).collect();
    for service in &setup.services {
        for (source, target) in binds(&service.body) {
            let is_empty_file = !service.stack.has(source) && data::seems_file(service, target);
            mounted.insert(source.to_owned(), is_empty_file.then_some(""));
            for (path, text) in service.stack.files_at(source) {
                mounted.insert(compose::absolute(&service.stack.folder, path), Some(text));
            }
        }
    }
    for machine in &setup.machines {
        let mut missing = mounted.clone();
        let files = testbed
            .workbench
            .lab()
            .machine(machine)
            .and_then(|id| testbed.workbench.lab().files(id));
        missing.retain(|path, _| {
            path.starts_with('/') && files.is_some_and(|files| !files.exists(path))
        });
        let folders =
            missing.iter().filter(|(_, text)| text.is_none()).map(|(path, _)| quote(path));
        let all = folders.collect::<Vec<_>>().join(" ");
        if !all.is_empty() {
            // Nobody knows who owns the real folders, so these must stop no image's user.
            testbed.run_on(machine, &format!("mkdir -p {all} && chmod 777 {all}"))?;
        }
        for (path, text) in missing.into_iter().filter_map(|(path, text)| Some((path, text?))) {
            testbed.put(machine, &path, text);
            // A plan has the texts of files, and not their modes.
            if text.starts_with("#!") {
                testbed.run_on(machine, &format!("chmod 755 {}", quote(&path)))?;
            }
        }
    }
    Ok(())
}
