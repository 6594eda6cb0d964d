//! Generated terms of a teacher and two students, at two devices with two tabs each, in the page's
//! own storage.
//!
//! After every move, what the home shows as ready is what the teacher counts, and nobody's grade
//! has fallen or become another's. `tests/page/scorm/texts.test.js` does the like for SCORM.

mod drafts;
mod handing_out;
mod lab;
mod releases;
mod scenes;
mod students;
mod tabs;
mod teacher;

use super::device::{BROWSER, Browser};
use super::portfolio::{InHand, Owner};
use super::{Attempts, Journal, Open, Save, Seat, Slot};
use grading::{Choice, Class, OwnFile, Report, Role};
use lab::at_once;
use lesson::work::{self, Student};
use lesson::{Lesson, Work};
use rand::{RngExt, SeedableRng};
use rand_pcg::Pcg32;
use std::collections::BTreeMap;
use teacher::{LESSONS, Teacher, Way};

const MOVES: usize = 40;

/// The steps of each lesson.
type Grades = [u32; LESSONS.len()];

fn student(who: usize) -> Student {
    [Student::new("Ana Lima", "1001"), Student::new("Bruno Reis", "1002")][who].clone()
}

#[derive(Clone, Copy, Debug)]
enum Move {
    Solve,
    Stray,
    Undo,
    Redo,
    OpenLesson,
    StartAnew,
    CorrectLesson,
    FollowLink,
    WorkBehindOldLink,
    ClaimBegunLab,
    Download,
    DropOwnFile,
    DropClassmatesFile,
    ChangeStudent,
    WorkUnderOtherName,
    Reload,
    LeaveComputer,
    FillOrFree,
}

/// Each move with its weight.
const DECK: [(Move, usize); 18] = [
    (Move::Solve, 10),
    (Move::Stray, 2),
    (Move::Undo, 3),
    (Move::Redo, 2),
    (Move::OpenLesson, 3),
    (Move::StartAnew, 3),
    (Move::CorrectLesson, 2),
    (Move::FollowLink, 3),
    (Move::WorkBehindOldLink, 1),
    (Move::ClaimBegunLab, 1),
    (Move::Download, 4),
    (Move::DropOwnFile, 5),
    (Move::DropClassmatesFile, 1),
    (Move::ChangeStudent, 2),
    (Move::WorkUnderOtherName, 3),
    (Move::Reload, 2),
    (Move::LeaveComputer, 1),
    (Move::FillOrFree, 2),
];

struct Tab {
    who: usize,
    seat: Seat,
    open: Open,
    /// The work before the last undo. It is another branch once she has typed again.
    undone: Option<Work>,
    /// Another student has come and taken his attempt away, so this tab may lead again.
    has_seen_visitor: bool,
}

#[derive(Default)]
struct Device {
    browser: Browser,
    tabs: [Option<Tab>; 2],
    tab_storages: [BTreeMap<String, String>; 2],
    /// What each student has been shown as kept on this device.
    promised: [Grades; 2],
}

struct Term {
    dice: Pcg32,
    teacher: Teacher,
    /// The files that each student has downloaded.
    files: [Vec<String>; 2],
    /// Who began each work, by its seed.
    beginners: Vec<usize>,
    story: Vec<String>,
}

fn hand_in(seat: Seat, student: &Student, in_hand: Option<InHand>) -> Vec<Work> {
    let gathered = at_once(seat.gather(student, in_hand));
    assert_eq!(gathered.missing, []);
    gathered.works
}

fn title(work: &Work) -> String {
    Lesson::header(work.head.text.as_deref().unwrap_or_default()).title
}

/// The teacher replays each work, and takes the best of a lesson.
fn counted(works: &[Work]) -> Grades {
    LESSONS.map(|lesson| {
        let own = works.iter().filter(|work| title(work) == lesson);
        own.map(|work| lab::proved(&work.inputs, work.now)).max().unwrap_or(0)
    })
}

fn shown(seat: Seat, in_hand: Option<&InHand>) -> Grades {
    let entries = seat.list(in_hand);
    LESSONS.map(|lesson| {
        let mut steps = BTreeMap::new();
        for entry in entries.iter().filter(|entry| entry.counts && entry.summary.title == lesson) {
            let earlier = steps.insert(entry.summary.head.edition, entry.summary.passed);
            assert_eq!(earlier, None, "two attempts count at one text");
        }
        u32::try_from(steps.into_values().max().unwrap_or(0)).unwrap()
    })
}

fn raise(grades: &mut Grades, to: Grades) {
    for (grade, other) in grades.iter_mut().zip(to) {
        *grade = other.max(*grade);
    }
}

fn new_tab() {
    BROWSER.with_borrow_mut(|browser| browser.of_tab.clear());
}

/// The seat of a student who says who she is, unless the storage has no room for a new one.
fn sit_down(who: usize) -> Option<Seat> {
    new_tab();
    let seat = match Seat::must_ask() {
        true => Seat::of(&student(who)).unwrap_or_else(Seat::unused),
        false => Seat::sit_down(),
    };
    let is_named = seat.student() == Some(student(who));
    (seat.take() && (is_named || seat.name(&student(who)))).then_some(seat)
}

/// The seed and the steps of the attempt in which a new tab opens a lesson, if it has any work.
fn current(seat: Seat, file: &str) -> Option<(u64, usize)> {
    let attempt = Journal::at(seat, &Attempts { seat, file }.current()?).summary()?;
    attempt.is_begun.then_some((attempt.head.seed, attempt.passed))
}

/// Whether the page lives through this move, with room for all that it writes.
fn is_undisturbed() -> bool {
    BROWSER.with_borrow(|browser| browser.room.is_none() && browser.writes_left.is_none())
}

impl Term {
    fn below(&mut self, count: usize) -> usize {
        self.dice.random_range(0..count)
    }

    fn seed_for(&mut self, who: usize) -> u64 {
        self.beginners.push(who);
        self.beginners.len() as u64 - 1
    }

    /// The teacher's present text arrives in one of her ways.
    fn receive(&mut self, who: usize, seat: Seat, lesson: &str) -> Tab {
        let (way, seed) = (Way::ALL[self.below(Way::ALL.len())], self.seed_for(who));
        let open = self.teacher.hand_out(lesson, way, seat, seed);
        assert_eq!(open.work.head.text, Some(self.teacher.text(lesson)), "{:#?}", self.story);
        Tab { who, seat, open, undone: None, has_seen_visitor: false }
    }

    /// Opens a lesson from the home, or else as it was handed out.
    fn open_tab(&mut self, who: usize, seat: Seat, lesson: &str) -> Tab {
        match seat.latest_attempts(|_| true).iter().find(|attempt| attempt.title == lesson) {
            Some(latest) => Tab {
                who,
                seat,
                open: lab::open(seat, &latest.slot),
                undone: None,
                has_seen_visitor: false,
            },
            None => self.receive(who, seat, lesson),
        }
    }

    fn some_file(&mut self, who: usize) -> Option<Vec<Work>> {
        let place = self.below(self.files[who].len().max(1));
        let works = work::all_from_text(self.files[who].get(place)?).unwrap();
        Some(works).filter(|works| !works.is_empty())
    }

    fn download(&mut self, tab: &Tab) {
        tab.seat.name(&student(tab.who));
        let works = hand_in(tab.seat, &student(tab.who), InHand::of(&tab.open));
        self.files[tab.who].push(work::all_to_text(works));
    }

    /// The other student overlooks the name, in a new tab or behind its student's download. He does
    /// a lesson from its start, clicks "That is not me", and ticks what he has done.
    fn work_under_other_name(&mut self, tab: Tab, lesson: &str, promised: &mut Grades) -> Seat {
        let (newcomer, seat) = (1 - tab.who, tab.seat);
        if self.dice.random() {
            new_tab()
        } else {
            self.download(&tab)
        }
        let mut open = self.receive(newcomer, seat, lesson).open;
        open.leave();
        let (text, seed) = (self.teacher.text(lesson), self.seed_for(newcomer));
        open = Open::new_attempt(seat, lab::new_work(&open.work.lesson, text, seed));
        lab::solve(&mut open, self.dice.random_range(1..=lab::STEPS));
        raise(promised, counted(std::slice::from_ref(&open.work)));
        if self.dice.random() {
            lab::undo(&mut open);
        }
        at_once(seat.tidy(&|slot| slot == open.slot()));

        let mut ticked = seat.unsigned(None);
        ticked.retain(|work| work.is_of_this_visit);
        let seeds = Vec::from_iter(ticked.iter().map(|work| work.entry.summary.head.seed));
        let own = sit_down(newcomer).unwrap();
        at_once(seat.move_to(own, seat.moves_of(&seeds, None), None, &|_| false));
        own
    }

    /// Makes a move in a tab, and gives the tab unless it is gone.
    fn make(&mut self, next: Move, mut tab: Tab, promises: &mut [Grades; 2]) -> Option<Tab> {
        let promised = &mut promises[tab.who];
        let (who, seat, file) = (tab.who, tab.seat, tab.open.work.lesson.clone());
        let lesson = title(&tab.open.work);
        let any_lesson = LESSONS[self.below(LESSONS.len())];
        match next {
            Move::Solve => lab::solve(&mut tab.open, 1 + u32::from(self.dice.random_ratio(1, 3))),
            Move::Stray => {
                let before = current(seat, &file);
                let is_judged = is_undisturbed() && tab.open.journal.state() != Save::Full;
                lab::fidget(&mut tab.open, self.dice.random_range(55..70));
                lab::run(&mut tab.open, "ls");
                if is_judged && before.is_some() && !tab.has_seen_visitor {
                    assert_eq!(current(seat, &file), before, "{:#?}", self.story);
                }
            }
            Move::Undo => {
                tab.undone = Some(tab.open.work.clone());
                lab::undo(&mut tab.open);
            }
            Move::Redo => {
                if let Some(work) = tab.undone.take() {
                    lab::turn_to(&mut tab.open, work.inputs, work.now);
                }
            }
            Move::OpenLesson => tab = self.open_tab(who, seat, any_lesson),
            Move::StartAnew => {
                tab.open.leave();
                let text = tab.open.work.head.text.clone()?;
                let work = lab::new_work(&file, text, self.seed_for(who));
                (tab.open, tab.undone) = (Open::new_attempt(seat, work), None);
            }
            Move::CorrectLesson => {
                self.teacher.corrections += 1;
                tab = self.receive(who, seat, &lesson);
                if self.dice.random() {
                    tab.open = teacher::replayed(seat, &tab.open).unwrap_or(tab.open);
                }
            }
            Move::FollowLink => tab = self.receive(who, seat, any_lesson),
            Move::WorkBehindOldLink => {
                let seed = self.seed_for(who);
                let mut open = self.teacher.open_as_earlier_release(any_lesson, seat, seed);
                lab::solve(&mut open, 2);
                if is_undisturbed() {
                    raise(promised, counted(&[open.work]));
                }
                // Only the earlier release's page has ended. Ours tidies before it shows the home.
                BROWSER.with_borrow_mut(|browser| browser.writes_left = None);
                at_once(seat.tidy(&|slot| slot == tab.open.slot()));
            }
            Move::ClaimBegunLab => {
                let seed = self.seed_for(who);
                self.teacher.share_begun_lab(any_lesson, seat, seed);
                if is_undisturbed() {
                    raise(promised, LESSONS.map(|own| u32::from(own == any_lesson)));
                }
                tab = self.open_tab(who, seat, any_lesson);
            }
            Move::Download => self.download(&tab),
            Move::DropOwnFile => {
                let Some(works) = self.some_file(who) else { return Some(tab) };
                assert_eq!(seat.owner_of(&works), Owner::At(seat));
                let grades = counted(&works);
                if at_once(seat.store_as_attempts(works, &|slot| slot == tab.open.slot())) == 0 {
                    raise(promised, grades);
                }
                tab = self.open_tab(who, seat, &lesson);
            }
            Move::DropClassmatesFile => {
                let Some(works) = self.some_file(1 - who) else { return Some(tab) };
                assert_ne!(seat.owner_of(&works), Owner::At(seat));
                at_once(seat.keep_to_look_at(works));
            }
            Move::ChangeStudent => tab = self.open_tab(1 - who, sit_down(1 - who)?, any_lesson),
            // A student who is interrupted here leaves his work under her name.
            Move::WorkUnderOtherName if !is_undisturbed() => {}
            Move::WorkUnderOtherName => {
                let own = self.work_under_other_name(tab, any_lesson, &mut promises[1 - who]);
                tab = self.open_tab(1 - who, own, any_lesson);
            }
            Move::Reload if !is_undisturbed() || !tab.open.is_stored() => {}
            Move::Reload => {
                super::tab::remember(&tab.open);
                let reopened = lab::open(seat, &super::tab::attempt(seat, &file).unwrap());
                let [before, after] = [&tab.open, &reopened].map(|open| &open.work.inputs);
                assert_eq!(before, after, "a reload has opened another attempt: {:#?}", self.story);
                (tab.open, tab.undone) = (reopened, None);
            }
            Move::LeaveComputer => {
                self.download(&tab);
                *promised = Grades::default();
                at_once(seat.leave());
                return None;
            }
            Move::FillOrFree => {
                let spare = self.below(1500);
                BROWSER.with_borrow_mut(|browser| {
                    browser.room = browser.room.is_none().then_some(browser.used() + spare);
                });
            }
        }
        let is_open = |slot: &Slot| slot == tab.open.slot();
        at_once(Attempts { seat: tab.seat, file: &tab.open.work.lesson }.tidy(&is_open));
        Some(tab)
    }

    fn take_turn(&mut self, device: &mut Device) -> Option<()> {
        let place = self.below(device.tabs.len());
        BROWSER.with_borrow_mut(|browser| browser.of_tab.clone_from(&device.tab_storages[place]));
        let tab = match device.tabs[place].take().filter(|tab| !tab.seat.is_left()) {
            Some(tab) => tab,
            None => {
                let who = usize::from(self.dice.random_ratio(1, 4));
                self.open_tab(who, sit_down(who)?, LESSONS[0])
            }
        };
        let deck = Vec::from_iter(DECK.iter().flat_map(|(next, weight)| vec![*next; *weight]));
        let next = deck[self.below(deck.len())];
        let most_writes = [6, 40][self.below(2)];
        let writes_left =
            self.dice.random_ratio(1, 5).then(|| self.dice.random_range(0..most_writes));
        self.story.push(format!("tab {place}, {:?}: {next:?}, ends at {writes_left:?}", tab.seat));

        BROWSER.with_borrow_mut(|browser| browser.writes_left = writes_left);
        let tab = self.make(next, tab, &mut device.promised);
        BROWSER.with_borrow_mut(|browser| browser.writes_left = None);
        let tab = tab.filter(|_| writes_left.is_none())?;
        for other in device.tabs.iter_mut().flatten() {
            other.has_seen_visitor |= matches!(next, Move::WorkUnderOtherName);
        }

        let is_full = BROWSER.with_borrow(|browser| browser.room.is_some());
        if matches!(next, Move::Solve) && (!is_full || tab.open.journal.state() == Save::Kept) {
            raise(&mut device.promised[tab.who], counted(std::slice::from_ref(&tab.open.work)));
        }
        if tab.open.journal.state() != Save::Kept {
            self.check(tab.who, tab.seat, InHand::of(&tab.open));
        }
        device.tabs[place] = Some(tab);
        device.tab_storages[place] = BROWSER.with_borrow(|browser| browser.of_tab.clone());
        Some(())
    }

    /// The grades of a student, which her home and her file agree on.
    fn check(&self, who: usize, seat: Seat, in_hand: Option<InHand>) -> Grades {
        let home = shown(seat, in_hand.as_ref());
        let works = hand_in(seat, &student(who), in_hand);
        assert_eq!(home, counted(&works), "the home is not the file: {:#?}", self.story);
        for work in works {
            let beginner = self.beginners[usize::try_from(work.head.seed).unwrap()];
            assert_eq!(beginner, who, "a work has become another's: {:#?}", self.story);
            assert!(work.inputs.is_sorted_by_key(|act| act.at), "{:#?}", self.story);
        }
        home
    }

    fn check_device(&self, device: &mut Device) {
        for (who, promised) in device.promised.iter_mut().enumerate() {
            let grades = Seat::of(&student(who)).map(|seat| self.check(who, seat, None));
            let grades = grades.unwrap_or_default();
            raise(promised, grades);
            assert_eq!(grades, *promised, "a grade has fallen: {:#?}", self.story);
        }
    }
}

/// Plays a term. The browser of its last move stays in place.
fn play(seed: u64) -> Term {
    let mut term = Term {
        dice: Pcg32::seed_from_u64(seed),
        teacher: Teacher { reuses_id: seed.is_multiple_of(2), corrections: 0 },
        files: Default::default(),
        beginners: Vec::new(),
        story: vec![format!("term {seed}")],
    };
    let mut devices: [Device; 2] = Default::default();
    // The devices' clocks disagree.
    devices[1].browser.now_ms = [1, 3_600_001][term.below(2)];
    for _ in 0..MOVES {
        let place = term.below(devices.len());
        let device = &mut devices[place];
        term.story.push(format!("device {place}"));
        BROWSER.set(device.browser.clone());
        term.take_turn(device);
        term.check_device(device);
        device.browser = BROWSER.with_borrow(Browser::clone);
    }
    term
}

#[test]
fn the_home_shows_what_is_handed_in_and_no_grade_falls_or_becomes_anothers() {
    // In term 1663, a full storage has room for the inputs but not for the record. In term 209,
    // a student leaves a fork in which he has undone everything.
    for seed in [1663, 209].into_iter().chain(test_support::sweep::sample(20, 0..2000)) {
        play(seed);
    }
}

/// Every text is the teacher's, and the title tells of which lesson it is a version.
fn truthfully_graded(mut class: Class) -> Report {
    loop {
        let report = class.report(&|_| None);
        let Some(question) = report.open_questions().next() else { return report };
        let title = |text: &str| text.split(['«', '»']).nth(1).map(str::to_owned);
        let asked = Vec::from_iter(question.facts.iter().chain([&question.sentence]));
        let titles = Vec::from_iter(asked.iter().filter_map(|text| title(text)));
        let own = &titles[..question.facts.len().saturating_sub(1).clamp(1, titles.len())];
        let is_current = |choice: &&Choice| {
            own.iter().all(|it| choice.label.contains(&format!("«{it}» ({it}.md)")))
        };
        let offered = |value| question.choices.iter().find(|choice| choice.value == value);
        let choice = offered("mine").or_else(|| question.choices.iter().find(is_current));
        let choice = choice.or_else(|| offered("mixed")).or_else(|| offered("separate"));
        class.answer(&question.code, &choice.unwrap().value);
    }
}

#[test]
fn the_real_grader_counts_what_the_home_shows() {
    let mut steps = 0;
    for seed in test_support::sweep::sample(3, 0..60) {
        let term = play(seed);
        let Some(seat) = Seat::of(&student(0)) else { continue };
        let mut class = Class::default();
        let file = work::all_to_text(hand_in(seat, &student(0), None));
        class.add("ana.json", Ok(file.as_bytes()));
        let file = |lesson| OwnFile::new(&format!("{lesson}.md"), &term.teacher.text(lesson));
        class.set_own_files(LESSONS.map(|it| OwnFile { role: Role::Current, ..file(it) }).into());
        let graded: usize = truthfully_graded(class).lines().iter().map(|it| it.row.passed()).sum();
        assert_eq!(graded, shown(seat, None).iter().sum::<u32>() as usize, "{:#?}", term.story);
        steps += graded;
    }
    assert!(steps > 0, "nobody has passed a step");
}
