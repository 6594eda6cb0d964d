//! Steers the orders that the real engine leaves to chance: those of Go's maps, and of races.
//!
//! Only the order is taken from a recorded screen. The items themselves stay the lab's answer.

use crate::replay::recording::Step;
use lab::Machine;
use terminal::Workbench;

/// Steers the orders that a command is about to show.
pub(super) fn steer(workbench: &mut Workbench, step: &Step) {
    for (host, container, line) in last_lines(&step.screen) {
        workbench.lab_mut().redraw_outputs(host, container, line);
    }
    // The JSON of `docker info` lists the managers from a Go map, whose order is random.
    let screen = step.screen.replace('\n', "");
    if let Some((_, list)) = screen.split_once("\"RemoteManagers\":[") {
        let addrs = list.split("\"Addr\":\"").skip(1).filter_map(|rest| rest.split('"').next());
        workbench.lab_mut().steer_remotes(&step.node, &addrs.collect::<Vec<_>>());
    }
    workbench.set_client_order(stack_order(step));
    if let Some(machine) = workbench.lab().machine(&step.node) {
        workbench.lab_mut().set_map_order(machine, of_maps(step));
    }
}

/// The recorded order of pruned images and networks, or of a network's peers and tasks.
fn of_maps(step: &Step) -> Vec<String> {
    let lines = step.screen.lines();
    if step.cmd.contains(" prune") {
        return lines.map(|line| line.trim_start_matches("untagged: ").to_owned()).collect();
    }
    let listed = lines.skip_while(|line| !line.contains("\"Peers\""));
    let names = listed.filter_map(|line| match line.split('"').collect::<Vec<_>>()[..] {
        [_, "IP", _, addr, _] => Some(addr),
        [_, "Name", _, task, _] => task.rsplit_once('.').map(|(slot, _)| slot),
        _ => None,
    });
    names.map(str::to_owned).collect()
}

/// The machines in the order in which their first log lines arrived.
pub(super) fn of_logs(workbench: &Workbench, step: &Step) -> Vec<Machine> {
    let mut order = Vec::new();
    for line in step.screen.lines().filter(|_| step.cmd.contains("service logs")) {
        let host = line.split_once('|').and_then(|(head, _)| head.trim_end().rsplit_once('@'));
        let machine = host.and_then(|(_, host)| workbench.lab().machine(host));
        order.extend(machine.filter(|machine| !order.contains(machine)));
    }
    order
}

/// The texts of the lines `2/5: running` of a progress display.
pub(super) fn bars(screen: &str) -> Vec<&str> {
    screen.lines().filter_map(bar).map(|(_, text)| text).collect()
}

/// The number and the text of one line of a progress display.
pub(super) fn bar(line: &str) -> Option<(u32, &str)> {
    let (head, text) = line.split_once(':')?;
    Some((head.split_once('/')?.0.parse().ok()?, text.trim()))
}

/// The slot of each recorded bar, if the lab shows the same bars. `own` is in the order of the
/// slots.
pub(super) fn of_bars(recorded: &[&str], own: &[&str]) -> Option<Vec<String>> {
    let mut left: Vec<(u32, &&str)> = (1..).zip(own).collect();
    let slots = recorded.iter().map(|bar| {
        let at = left.iter().position(|(_, own)| *own == bar)?;
        Some(left.remove(at).0.to_string())
    });
    slots.collect()
}

/// The last line of each task in a service's logs: its node, its name as `web.1.`, and the text.
fn last_lines(screen: &str) -> Vec<(&str, &str, &str)> {
    let mut found: Vec<(&str, &str, &str)> = Vec::new();
    for line in screen.lines().rev() {
        let Some((head, text)) = line.split_once('|') else { continue };
        let head = head.trim_end().rsplit(' ').next().unwrap_or_default();
        let Some((task, host)) = head.split_once('@') else { continue };
        let Some(id) = task.rfind('.') else { continue };
        // With `--no-task-ids` the name ends with the slot.
        let bare = task.get(id + 1..).is_some_and(|last| last.len() < 12);
        let container = if bare { task } else { task.get(..=id).unwrap_or_default() };
        if !found.iter().any(|(_, known, _)| *known == container) {
            found.push((host, container, text.trim_start()));
        }
    }
    found
}

/// The objects of a stack in the order in which `stack deploy` made or changed them.
fn stack_order(step: &Step) -> Vec<String> {
    let said = step.screen.lines().filter(|_| step.cmd.contains("docker stack"));
    said.filter_map(|line| {
        let mut words = line.split(' ');
        let verb = matches!(words.next()?, "Creating" | "Updating");
        words.nth(1).filter(|_| verb).map(str::to_owned)
    })
    .collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bars_are_only_put_in_another_order() {
        let recorded = bars("overall progress: 1 out of 2 tasks\n1/2: pending\n2/2: running");
        assert_eq!(of_bars(&recorded, &["running", "pending"]).unwrap(), ["2", "1"]);
        assert_eq!(of_bars(&recorded, &["running", "running"]), None);
    }
}
