//! What the recorder makes of a teacher's work, and the steps that recipes add.
#![expect(clippy::unwrap_used, clippy::expect_used, reason = "a test's helpers may stop it")]

mod edits;
mod goals;

use api::Release;
use authoring::recorder::{Edit, Recording, Refusal};
use authoring::validation::{self, Extent, Validator};
use authoring::{Recipe, lint};
use lesson::format::diagnostic::Findings;
use lesson::format::grammar::Lines;
use lesson::format::transcript::transcript;
use lesson::script::step;
use lesson::script::transcript::Transcript;
use lesson::work::{Head, TimedInput, UserInput};
use lesson::{Lesson, Next, Player, Script, Work, ready_workbench};
use terminal::{Workbench, WorkbenchInput};

/// A teacher at her lab.
#[derive(Clone)]
struct Teacher {
    lab: Lesson,
    work: Work,
    workbench: Workbench,
}

/// A file of `tests/lessons/teacher`.
fn teachers_file(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../../tests/lessons/teacher/");
    std::fs::read_to_string([folder, name].concat()).unwrap()
}

fn read(text: &str) -> Transcript {
    transcript(&Lines { first_line: 1, column: 0, text }, &mut Findings::new(""))
}

impl Teacher {
    fn new(managers: u32, machines: u32) -> Self {
        Self::in_lesson(Head::free(7, (managers, machines), Release::NEWEST).free_lab())
    }

    fn in_lesson(lab: Lesson) -> Self {
        let work = Work::new("", Head { seed: 7, ..Head::default() }, Vec::new(), 0, 0);
        Self { workbench: ready_workbench(&lab, 7), lab, work }
    }

    fn input(&mut self, input: WorkbenchInput) {
        self.workbench.advance(0);
        self.work
            .inputs
            .push(TimedInput::new(&self.workbench, UserInput::Workbench(input.clone())));
        self.workbench.input(input);
    }

    fn play(&mut self, way: &Transcript) {
        let mut script = Script::new(way);
        loop {
            match script.next(&self.workbench, None) {
                Next::Input(input) => self.input(input),
                Next::Event | Next::Answer { .. } => step(&mut self.workbench),
                Next::Done => break,
            }
        }
        api::Timestamp(self.work.now) = self.workbench.now();
    }

    fn start_after(&mut self, lines: &str) -> Recording {
        self.play(&read(lines));
        Recording::start(&self.work, &self.lab).unwrap()
    }

    fn step(&mut self, recording: &mut Recording, lines: &str) -> Result<(), Refusal> {
        self.play(&read(lines));
        recording.end_step(&self.work, &self.lab)
    }
}

fn ticked(recording: &Recording, step: usize) -> Vec<&str> {
    recording.outline.steps[step].ticked().map(|offer| offer.condition.as_str()).collect()
}

/// The lesson of a text that gets no finding at all.
fn proven(text: &str, extent: Extent) -> Lesson {
    let (lesson, mut found) = lint::review("x.md", text, &|_| true);
    found.extend(Validator::new("x.md", &lesson, extent).finish());
    assert!(found.is_empty(), "{text}\n{found:#?}");
    lesson
}

/// Only the whole sweep has time to try the tricks on a lesson whose tasks keep failing.
fn affordable_extent() -> Extent {
    if test_support::sweep::Sweep::asked().tier == test_support::sweep::Tier::All {
        Extent::Whole
    } else {
        Extent::OneDraw
    }
}

/// Whether a way passes a lesson's first step.
fn passes(lesson: &Lesson, way: &str) -> bool {
    let workbench = ready_workbench(lesson, 1);
    let mut player = Player::new(lesson.clone().into());
    player.observe(&workbench, &[]);
    validation::play(&workbench, &player, &read(way), 20_000).passed.is_some()
}

#[test]
fn a_wanted_error_is_that_error_on_that_kind_of_machine() {
    let mut teacher = Teacher::new(1, 3);
    let mut recording = teacher.start_after("");
    teacher.step(&mut recording, "root@node2 $ docker node ls").unwrap();
    let lesson = proven(&recording.text(), Extent::Whole);
    assert!(passes(&lesson, "root@node3 $ docker node list"));
    assert!(!passes(&lesson, "root@node1 $ docker node ls\nroot@node2 $ docker node ls --nada"));
}

#[test]
fn an_update_that_rolls_itself_back_is_no_plain_rollback() {
    let image = "nginx:naoexiste";
    let mut teacher = Teacher::new(1, 1);
    let mut recording = teacher.start_after(
        "root@node1 $ docker service create --name loja nginx:1.25\n\
         root@node1 $ docker service update --update-failure-action rollback loja",
    );
    let update = format!("root@node1 $ docker service update --image {image} loja\n@settle");
    teacher.step(&mut recording, &update).unwrap();
    let offers = &recording.outline.steps[0].offers;
    assert!(offers.iter().any(|offer| offer.condition == "never service loja id changed"));
    let lesson = proven(&recording.text(), affordable_extent());
    assert!(passes(&lesson, &update.replace(image, "nginx:outra")));
    assert!(!passes(&lesson, "root@node1 $ docker service rollback loja"));
}

#[test]
fn a_finding_keeps_the_fix_of_the_validation() {
    let mut found = Findings::new("x.md");
    for code in ["P203", "W220"] {
        found.warn(lesson::Position::of(1), code, code.to_owned(), "desired == running");
    }
    for finding in found.list() {
        assert!(authoring::recorder::worded(finding, "").contains("desired == running"));
    }
}

#[test]
fn the_mode_is_checked_only_where_a_global_service_has_as_many_tasks() {
    let mut teacher = Teacher::new(1, 2);
    let mut recording = teacher.start_after("");
    let lines = "docker service create -d --name two --replicas 2 nginx
        docker service create -d --name three --replicas 3 nginx";
    teacher.step(&mut recording, &goals::script(lines)).unwrap();
    let mut modes = ticked(&recording, 0);
    modes.retain(|condition| condition.contains(" mode "));
    assert_eq!(modes, ["service two mode == replicated"]);
}

#[test]
fn a_drain_wants_the_replicas_elsewhere() {
    let mut teacher = Teacher::new(1, 2);
    let mut recording = teacher.start_after(
        "root@node1 $ docker service create --name site --replicas 2 nginx\n\
         root@node1 $ docker service ls\nroot@node1 $ dokcer",
    );
    let drain = "root@node1 $ docker node update --availability drain node2";
    teacher.step(&mut recording, drain).unwrap();
    let lesson = proven(&recording.text(), Extent::Whole);
    assert_eq!(lesson.setup.entries.len(), 1, "a setup needs no look and no typo");
    assert!(passes(&lesson, "root@node1 $ docker node update node2 --availability=drain"));
    assert!(passes(&lesson, &format!("root@node1 $ docker service scale site=3\n{drain}")));
    assert!(!passes(&lesson, &format!("root@node1 $ docker service rm site\n{drain}")));
}

#[test]
fn a_rebalancing_wants_a_replica_on_the_node_that_came_back() {
    let mut teacher = Teacher::new(1, 2);
    let mut recording = teacher.start_after(
        "root@node1 $ docker node update --availability drain node2\n\
         root@node1 $ docker service create --name site --replicas 2 nginx",
    );
    let activate = "root@node1 $ docker node update --availability active node2\n";
    let force = "root@node1 $ docker service update --force site\n";
    let typo = "root@node1 $ docker servce ls\n";
    teacher.step(&mut recording, &[activate, typo, force].concat()).unwrap();
    assert!(
        recording.outline.steps[0].offers.iter().all(|offer| !offer.condition.ends_with("failing")),
        "a typo is offered"
    );
    let lesson = proven(&recording.text(), Extent::WithoutTricks);
    assert!(!passes(&lesson, &[force, activate].concat()));
}

/// The file is what an earlier recorder made of a drain, an election and their undoing: one step.
#[test]
fn a_work_that_undoes_its_changes_is_cut_into_steps() {
    let former = Lesson::parse("recorded.md", &teachers_file("recorded.md")).unwrap();
    let mut teacher = Teacher::in_lesson(former.clone());
    teacher.play(&former.steps[0].solutions[0]);
    let recorded = authoring::record(&teacher.work, &former, "Manutenção").unwrap();
    assert_eq!(proven(&recorded.text, Extent::Whole).steps.len(), 2);
    let (first, second) = recorded.text.split_once("## 2.").unwrap();
    assert!(first.contains("availability == drain") && first.contains("swarm leader != "));
    assert!(second.contains("status == ready") && second.contains("availability == active"));
}

#[test]
fn a_student_need_not_pause_where_the_teacher_did() {
    let mut teacher = Teacher::new(3, 3);
    let mut recording = teacher.start_after("");
    teacher.step(&mut recording, "@poweroff manager2\n@wait 40s\n@poweroff manager3").unwrap();
    teacher.step(&mut recording, "@wait 30s\n@poweron manager2").unwrap();
    assert!(ticked(&recording, 1).contains(&"within 60s swarm quorum == ok"));
    let lesson = Lesson::parse("x.md", &recording.text()).unwrap();
    assert!(passes(&lesson, "@poweroff manager3\n@poweroff manager2"));
    assert!(!passes(&lesson, "@poweroff manager2"));
}

#[test]
fn edited_files_and_requests_from_the_map_count() {
    let mut teacher = Teacher::new(1, 1);
    let mut recording = teacher.start_after("");
    teacher.input(WorkbenchInput::SaveFile {
        machine: "node1".into(),
        path: "/root/loja/s.yml".into(),
        text: "services:\n\n  web:\n    image: nginx\n    ports:\n      - \"81:80\"\n".into(),
    });
    teacher.step(&mut recording, "").unwrap();
    let deploy = "root@node1 $ cd loja\nroot@node1 $ docker stack deploy -c s.yml loja\n@settle";
    teacher.step(&mut recording, deploy).unwrap();
    for port in [81, 82] {
        teacher.input(WorkbenchInput::Request {
            host: "node1".into(),
            port,
            path: "/".into(),
            from: None,
        });
    }
    teacher.step(&mut recording, "").unwrap();
    assert!(ticked(&recording, 0)[2].ends_with("code ~ \"*81:80*\""), "{recording:#?}");
    let follows = "stack loja follows node1:/root/loja/s.yml";
    let offer = recording.outline.steps[1].offers.iter().position(|own| own.condition == follows);
    recording.outline.edit(Edit::Toggle { step: 1, offer: offer.unwrap() });
    assert!(ticked(&recording, 1).contains(&follows));
    let mut visits = ticked(&recording, 2);
    visits.sort_unstable();
    assert_eq!(visits, ["visited any:81", "visited node1:82 failing"]);
    proven(&recording.text(), Extent::Whole);
}

#[test]
fn the_lines_at_a_containers_prompt_become_one_command() {
    let mut teacher = Teacher::new(0, 1);
    let mut recording = teacher.start_after("root@node1 $ docker run -d --name web nginx");
    for text in ["docker exec -it web sh\n", "echo $((6 * 7))\n"] {
        teacher.input(WorkbenchInput::Text { machine: "node1".into(), text: text.into() });
        teacher.workbench.advance(2_000_000);
    }
    teacher.step(&mut recording, "").unwrap();
    assert_eq!(recording.outline.steps[0].offers[1].condition, "shown \"*42*\"");
    proven(&recording.text(), Extent::Whole);
}

#[test]
fn a_line_that_begins_with_clear_is_recorded() {
    let mut teacher = Teacher::new(0, 1);
    let mut recording = teacher.start_after("");
    teacher.step(&mut recording, "root@node1 $ clear; docker volume create um").unwrap();
    assert!(recording.text().contains("$ clear; docker volume create um"));
}

#[test]
fn a_solution_does_only_what_is_ticked() {
    let mut teacher = Teacher::new(1, 1);
    let mut recording = teacher.start_after("");
    let lines = "root@node1 $ docker volume create um\nroot@node1 $ docker volume create dois";
    teacher.step(&mut recording, lines).unwrap();
    assert_eq!(ticked(&recording, 0), ["volume dois exists", "volume um exists"]);
    recording.outline.edit(Edit::Toggle { step: 0, offer: 0 });
    assert!(!recording.text().contains("dois"));
    proven(&recording.text(), Extent::Whole);

    // A student who leaves that volume out could not do the next step, and the validation says so.
    teacher.step(&mut recording, "root@node1 $ docker volume inspect dois").unwrap();
    assert_eq!(Vec::from_iter(recording.lesson().found.iter().map(|found| found.code)), ["P204"]);
}

#[test]
fn what_cannot_be_repeated_is_told() {
    let mut teacher = Teacher::new(0, 1);
    let mut recording = teacher.start_after("");
    teacher.input(WorkbenchInput::Fault(lab::Fault::RegistryOff));
    let lines = "root@node1 $ tail -f /etc/hostname\nroot@node1 $ docker volume create um";
    teacher.step(&mut recording, lines).unwrap();
    let found = recording.lesson().found;
    assert_eq!(Vec::from_iter(found.iter().map(|found| found.code)), ["W230"; 2], "{found:#?}");
    assert!(found[1].message.contains("tail -f"));
}

#[test]
fn a_step_ends_only_behind_the_last_one_and_in_its_own_lab() {
    let mut teacher = Teacher::new(0, 1);
    let mut recording = teacher.start_after("root@node1 $ touch a");
    assert_eq!(teacher.step(&mut recording, ""), Err(Refusal::NothingToCheck(Vec::new())));
    let mut undone = teacher.clone();
    teacher.step(&mut recording, "root@node1 $ touch b").unwrap();
    assert_eq!(Teacher::new(0, 1).step(&mut recording, ""), Err(Refusal::OtherLab));
    assert_eq!(undone.step(&mut recording, "@wait 1s\nroot@node1 $ touch c"), Err(Refusal::Undone));
    recording.reopen_step();
    undone.step(&mut recording, "").unwrap();
    assert_eq!(ticked(&recording, 0), ["file[name == /root/c, node == node1] exists"]);
}

#[test]
fn all_recipes_fit_into_one_lesson_before_its_closing() {
    let header =
        "---\nid: x\ntitle: X\ncluster: 3 managers, 1 worker\ndocker: 29.7\nseed: 1\n---\n";
    let [first, others @ ..] = Recipe::ALL;
    let (mut text, _) = first.add_to(header).unwrap();
    text.push_str("\nFim.\n");
    for recipe in others {
        let (longer, place) = recipe.add_to(&text).unwrap();
        let heading = longer.lines().nth(place.line as usize - 1).unwrap();
        assert!(heading.ends_with(recipe.title().read()), "{heading}");
        text = longer;
    }
    assert!(text.ends_with("\nFim.\n"));
    assert_eq!(proven(&text, Extent::Whole).steps.len(), 10);
    assert!(first.add_to(&text).unwrap_err().contains("step crie-um-servico"));
    let alone = header.replace(", 1 worker", "");
    assert!(Recipe::Drain.add_to(&alone).unwrap_err().contains("«cluster: 3 managers, 2 workers»"));
}
