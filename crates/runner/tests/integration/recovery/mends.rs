//! What the student has made is mended and not removed, unless that would solve her task.

use super::rules::{asked, begin, enter, repair};
use lesson::History;
use lesson::playthrough::Way;

const HEADER: &str = "---\nid: x\ntitle: X\ncluster: 1 manager\n---\n\n";

const SERVICE: &str = "## A\n\nCrie o `web`, com `nginx:1.25`, só em gerentes.\n
```check\nstep a\nservice web image == nginx:1.25\nservice web constraint ~ \"*manager*\"\n```\n
```hint\nUse uma restrição.\n```\n
```solution
root@node1 $ docker service create -d --name web --constraint node.role==manager nginx:1.25\n```\n";

const STACK: &str = "```setup
root@node1 $ printf 'version: \"3\"\\nservices:\\n  web:\\n    image: nginx:1.25\\n' > s.yml
root@node1 $ docker stack deploy -c s.yml s\n```\n\n## A\n
```check\nstep a\nservice s_web image == nginx:1.25\nfile[path == /root/a] exists\n```\n
```solution\nroot@node1 $ touch a\n```\n";
const DEPLOY: &str = "docker stack deploy -c s.yml s";

fn after(steps: &str, lines: &[&str]) -> History {
    let mut history = begin(&[HEADER, steps].concat());
    enter(&mut history, lines);
    history
}

#[test]
fn a_slip_is_mended_and_the_task_is_left_to_the_student() {
    let slip = "docker service create -d --name web --constraint node.role==manager nginx:1.27";
    let mend = repair(&["docker service update --image nginx:1.25 web"]);
    assert_eq!(asked(&mut after(SERVICE, &[slip])), mend);

    let mut history = after(SERVICE, &["docker service create -d --name web nginx:1.25"]);
    assert_eq!(asked(&mut history), Some(Way::Return));
    let said = history.recovery().unwrap().text;
    assert!(said.contains("`docker service update`") && !said.contains("constraint"), "{said}");
}

#[test]
fn a_stack_is_mended_by_its_file() {
    let by_command = "docker service update -d --image nginx:1.27 s_web";
    assert_eq!(asked(&mut after(STACK, &[by_command])), repair(&[DEPLOY]));

    let edit = "sed -i s/1.25/1.27/ s.yml";
    let mend = "sed -i '4s|image: nginx:1.27|image: nginx:1.25|' s.yml";
    assert_eq!(asked(&mut after(STACK, &[edit, DEPLOY])), repair(&[mend, DEPLOY]));

    let mut history = after(STACK, &[edit, "echo '# fim' >> s.yml", DEPLOY]);
    assert_eq!(asked(&mut history), Some(Way::Return));
    assert!(history.recovery().unwrap().text.contains("`s.yml`"));
}
