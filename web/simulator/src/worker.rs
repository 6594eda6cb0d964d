//! Hands each order of the page to the open lab or to a tool.

use crate::host;
use crate::open_lab::OpenLab;
use crate::tools::{Tools, building, writing};
use lesson::work::UserInput;
use wire::{FromWorker, ToWorker};

/// Everything behind the page.
#[derive(Default)]
pub(crate) struct Worker {
    /// Another lab replaces this one whole.
    pub(crate) lab: OpenLab,
    /// These outlive every lab.
    tools: Tools,
}

impl Worker {
    /// Carries an order out, and gives its answer.
    pub(crate) fn run(&mut self, order: ToWorker) -> Vec<FromWorker> {
        let mut news = Vec::new();
        if self.lab.is_reopening() && order.is_time() {
            self.lab.reopen_on();
        } else {
            self.lab.give_way_to(&order);
            self.carry_out(order, &mut news);
        }
        news.extend(self.lab.take_news());
        news
    }

    fn carry_out(&mut self, order: ToWorker, news: &mut Vec<FromWorker>) {
        let Self { lab, tools } = self;
        match order {
            ToWorker::Start { work, foreign } => *lab = OpenLab::start(&work, foreign),
            ToWorker::StopHere => lab.stop_here(),
            ToWorker::Language(language) => lab.speak(language),

            ToWorker::Advance(us) => lab.pass_steadily(us),
            ToWorker::Auto(ms) => lab.pass_automatically(ms),
            ToWorker::Skip(to) => lab.hurry_to(to),
            ToWorker::NextEvent => lab.next_event(),

            ToWorker::Input(input) => lab.take_input(input),
            ToWorker::ConfirmedPaste(input) => lab.act(UserInput::Workbench(input)),
            ToWorker::Traffic(switch) => lab.act(UserInput::Traffic(switch)),
            ToWorker::Answer { id, value } => lab.act(UserInput::Answer { id, value }),
            ToWorker::Hint => lab.act(UserInput::Hint),
            ToWorker::SkipStep => lab.act(UserInput::Skip),
            ToWorker::Solution => lab.note_solution(),
            ToWorker::ShowMe => lab.show_me(),
            ToWorker::TurnPage => lab.turn_page(),
            ToWorker::Quote(message, open) => lab.quote(&message, open),
            ToWorker::Put(machine, files) => lab.put_files(&machine, files),
            ToWorker::Accept { terminal, block, what } => lab.accept(terminal, block, what),
            ToWorker::Fetched(addresses, replies) => lab.fetched(&addresses, replies),

            ToWorker::Undo => lab.undo(),
            ToWorker::Redo => lab.redo(),
            ToWorker::StepStart => lab.back_to_step(),
            ToWorker::Search => news.extend(lab.search()),
            ToWorker::GoBack => lab.go_back(),
            ToWorker::AskWayBack => lab.ask_way_back(),
            ToWorker::RecoverFiles => lab.recover_files(),
            ToWorker::Travel(to) => lab.travel(to),
            ToWorker::Choose(branch) => lab.choose(branch),
            ToWorker::Explain { prefers_request } => news.push(lab.explain(prefers_request)),

            ToWorker::Customer(of, at) => lab.show_customer(of, at),
            ToWorker::Why(picked) => lab.screen.pick(picked),
            ToWorker::Open(path) => lab.screen.open = path,
            ToWorker::Pack(folder) => host::tell(lab.packed(&folder)),
            ToWorker::Recall(sight) => lab.recall(sight),
            ToWorker::ShareSight(sight) => lab.share_sight(sight),
            ToWorker::Share(form) => lab.share(form),
            ToWorker::SaveEdits(edits, form) => lab.save_edits(edits, form),
            ToWorker::Outside => lab.outside(),

            ToWorker::Count(input) => tools.class.count(input),
            ToWorker::Export(export) => tools.class.export(export),
            ToWorker::HandOut(text) => tools.last_opened.hand_out(&text),
            ToWorker::Certify(input) => tools.class.certify(input),
            ToWorker::Revise(works) => tools.revision.collect(works),
            ToWorker::Build(own, way) => building::build(&own, way),
            ToWorker::Draft(origin) => news.push(writing::draft(origin, &lab.source)),
            ToWorker::AddStep(recipe, text) => news.push(writing::add_step(recipe, &text)),
            ToWorker::Check(file, text) => news.extend(tools.last_opened.check(&file, text)),
            ToWorker::Look(file, text) => news.push(tools.validations.look(&file, text)),
            ToWorker::Validate(file, text) => tools.validations.validate(&file, text),
            ToWorker::Import(file, text, beside) => tools.validations.import(file, &text, beside),
            ToWorker::Record(asked) => tools.recorder.answer(asked, lab, &tools.validations),
            ToWorker::Rehearse(asked) => {
                news.extend(tools.rehearser.answer(asked, lab.workbench()))
            }
        }
    }
}
